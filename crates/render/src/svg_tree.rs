//! Reads this crate's own SVG markup into a tree. That markup quotes every attribute and escapes all text, so this is
//! not a general XML parser.

use std::fmt::Write;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SvgNode {
    Element(SvgElement),
    /// Still escaped.
    Text(String),
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SvgElement {
    pub tag: String,
    /// The values are still escaped.
    pub attributes: Vec<(String, String)>,
    pub children: Vec<SvgNode>,
}

impl SvgElement {
    pub fn get(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    pub fn set(&mut self, name: &str, value: impl Into<String>) {
        self.remove(name);
        self.attributes.push((name.to_owned(), value.into()));
    }

    pub fn remove(&mut self, name: &str) {
        self.attributes.retain(|(known, _)| known != name);
    }

    pub fn classes(&self) -> impl Iterator<Item = &str> {
        self.get("class").unwrap_or_default().split_whitespace()
    }
}

pub fn parse_svg(markup: &str) -> Vec<SvgNode> {
    read_children(&mut { markup })
}

/// Reads nodes up to and including the parent's end tag.
fn read_children(rest: &mut &str) -> Vec<SvgNode> {
    let mut nodes = Vec::new();
    loop {
        let (text, after) = rest.split_once('<').unwrap_or((rest, ""));
        let (tag, after) = after.split_once('>').unwrap_or(("/", ""));
        *rest = after;
        if !text.is_empty() {
            nodes.push(SvgNode::Text(text.to_owned()));
        }
        if tag.starts_with('/') {
            return nodes;
        }
        let (name, attributes) = tag.split_at(tag.find([' ', '/']).unwrap_or(tag.len()));
        let pieces: Vec<&str> = attributes.split('"').collect();
        let pair = |&[name, value]: &[&str; 2]| (name.trim_matches([' ', '=']).to_owned(), value.to_owned());
        nodes.push(SvgNode::Element(SvgElement {
            tag: name.to_owned(),
            attributes: pieces.as_chunks::<2>().0.iter().map(pair).collect(),
            children: if tag.ends_with('/') { Vec::new() } else { read_children(rest) },
        }));
    }
}

/// Writes every end tag, so that the result is also valid for HTML tools that don't know SVG.
pub fn write_svg(nodes: &[SvgNode]) -> String {
    let mut markup = String::new();
    for node in nodes {
        match node {
            SvgNode::Text(text) => markup.push_str(text),
            SvgNode::Element(SvgElement { tag, attributes, children }) => {
                let attributes: String =
                    attributes.iter().flat_map(|(name, value)| [" ", name, "=\"", value, "\""]).collect();
                let _ = write!(markup, "<{tag}{attributes}>{}</{tag}>", write_svg(children));
            }
        }
    }
    markup
}

/// The inverse of `escape_xml`.
pub fn unescape_xml(text: &str) -> String {
    text.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&amp;", "&")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::escape_xml;

    #[test]
    fn markup_survives_parsing_and_writing() {
        let name = "a &lt; \"b\" </text>";
        let text = format!("<text class=\"a b\" x=\"1\">{}</text>", escape_xml(name));
        let nodes = parse_svg(&format!("<g><path d=\"M0 0\"/>{text}</g><g/>"));
        assert_eq!(write_svg(&nodes), format!("<g><path d=\"M0 0\"></path>{text}</g><g></g>"));
        assert_eq!(unescape_xml(&escape_xml(name)), name);
    }
}
