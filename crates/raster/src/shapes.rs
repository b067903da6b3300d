//! Takes a frame's markup apart into shapes that can be drawn separately, and then stacked.
//!
//! The markup escapes all text and attribute values, so every `<` starts a tag.

use std::ops::Range;

/// A group with less markup than this stays in one piece, as a message does.
const MIN_DIVIDED_GROUP_BYTES: usize = 600;

struct Element {
    start_tag: Range<usize>,
    parent: Option<usize>,
    /// How many shapes came before it.
    first_shape: usize,
}

/// The shapes from back to front, each inside copies of its groups. Equal markup therefore looks the same.
pub(crate) fn split_into_shapes(markup: &str) -> Vec<String> {
    let mut elements: Vec<Element> = Vec::new();
    // Each shape's place in `markup`, and its parent.
    let mut shapes: Vec<(Range<usize>, Option<usize>)> = Vec::new();
    let mut open: Option<usize> = None;
    for (start, _) in markup.match_indices('<') {
        let end = markup[start..].find('>').map_or(markup.len(), |offset| start + offset + 1);
        let tag = &markup[start..end];
        if tag.ends_with("/>") {
            shapes.push((start..end, open));
        } else if !tag.starts_with("</") {
            elements.push(Element { start_tag: start..end, parent: open, first_shape: shapes.len() });
            open = Some(elements.len() - 1);
        } else if let Some(Element { start_tag, parent, first_shape }) = open.map(|index| &elements[index]) {
            let whole = start_tag.start..end;
            // A translucent group must be drawn as a whole, or its children would shine through each other.
            if tag != "</g>" || whole.len() < MIN_DIVIDED_GROUP_BYTES || markup[start_tag.clone()].contains(" opacity=")
            {
                shapes.truncate(*first_shape);
                shapes.push((whole, *parent));
            }
            open = *parent;
        }
    }

    let with_groups = |(range, mut parent): (Range<usize>, Option<usize>)| {
        let mut shape = String::with_capacity(2 * range.len());
        shape += &markup[range];
        while let Some(group) = parent.map(|index| &elements[index]) {
            shape.insert_str(0, &markup[group.start_tag.clone()]);
            shape += "</g>";
            parent = group.parent;
        }
        shape
    };
    shapes.into_iter().map(with_groups).collect()
}
