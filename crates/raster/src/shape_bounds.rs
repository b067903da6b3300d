//! Finds a box that contains a shape. It works without the style sheet and the fonts, so it errs on the large side.

use conclave_render::export::{SvgElement, SvgNode, label_width, parse_svg};
use kurbo::{Affine, BezPath, Rect, Vec2};

/// How far a stroke may reach beyond its outline. The widest one in the style sheets is 6 px wide.
const STROKE_REACH_PX: f64 = 4.0;
/// The size of the largest text that gets its size from the style sheet.
const MAX_FONT_PX: f64 = 22.0;
/// How many times wider than Conclave's font another one may be, for Latin text and for any other.
const WIDTH_FACTORS: (f64, f64) = (1.4, 3.0);
/// The bounds of a shape that this module doesn't understand.
const EVERYWHERE: Rect = Rect::new(-1e6, -1e6, 1e6, 1e6);

/// The bounds of `shape` in the frame's coordinates.
pub(crate) fn bounds(shape: &str) -> Rect {
    bounds_of_all(&parse_svg(shape)).unwrap_or(EVERYWHERE)
}

fn bounds_of_all(nodes: &[SvgNode]) -> Option<Rect> {
    let elements =
        nodes.iter().filter_map(|node| if let SvgNode::Element(element) = node { Some(element) } else { None });
    elements.map(|element| element_bounds(element).unwrap_or(EVERYWHERE)).reduce(|a, b| a.union(b))
}

fn element_bounds(element: &SvgElement) -> Option<Rect> {
    let number = |name| element.get(name).map_or(Some(0.0), |value| value.parse::<f64>().ok());
    let with_stroke = |outline: Rect| outline.inflate(STROKE_REACH_PX, STROKE_REACH_PX);
    let bounds = match element.tag.as_str() {
        "g" | "a" => bounds_of_all(&element.children).unwrap_or_default(),
        "rect" => {
            with_stroke(Rect::from_origin_size((number("x")?, number("y")?), (number("width")?, number("height")?)))
        }
        "circle" => {
            let diameter = 2.0 * number("r")?;
            with_stroke(Rect::from_center_size((number("cx")?, number("cy")?), (diameter, diameter)))
        }
        "path" => with_stroke(BezPath::from_svg(element.get("d")?).ok()?.control_box()),
        "text" => text_bounds(element)? + Vec2::new(number("x")?, number("y")?),
        _ => return None,
    };
    let Some(transform) = element.get("transform") else { return Some(bounds) };
    let svgtypes::Transform { a, b, c, d, e, f } = transform.parse().ok()?;
    Some(Affine::new([a, b, c, d, e, f]).transform_rect_bbox(bounds))
}

/// The bounds of a line of text, relative to its anchor.
fn text_bounds(element: &SvgElement) -> Option<Rect> {
    let text = match &element.children[..] {
        [] => "",
        [SvgNode::Text(text)] => text,
        _ => return None,
    };
    let size = element.get("font-size").map_or(Some(MAX_FONT_PX), |size| size.parse().ok())?;
    let is_latin = text.chars().all(|c| matches!(c, ..'\u{250}' | '\u{2010}'..='\u{2027}'));
    let factor = if is_latin { WIDTH_FACTORS.0 } else { WIDTH_FACTORS.1 };
    let width = factor * label_width(element).unwrap_or(size * text.chars().count() as f64);
    let has_class = |names: &[&str]| element.classes().any(|class| names.contains(&class));
    let left = if has_class(&["st-mid", "mid", "seal-number"]) {
        -width / 2.0
    } else if has_class(&["st-end", "end"]) {
        -width
    } else {
        0.0
    };
    let margin = size * factor / 4.0;
    Some(Rect::new(left, -0.6 * size * factor, left + width, 0.0).inflate(margin, margin))
}
