//! The small symbols that stand for messages. The shape shows the kind, and the color shows the term.

use super::mark::{Mark, check_path, cross_path, render_marks};
use super::text::{Font, MIN_FONT_PX};
use crate::anchor::Anchor;
use crate::model::{Point, Rect};
use conclave_engine::sim::network::message::Shape;

const TAG_FONT: Font = Font::bold(MIN_FONT_PX + 1.0);
const MAX_TAG_TEXT_PX: f64 = 64.0;
const QUESTION_MARK: &str = "M-3.2-2.8a3.2 3.2 0 1 1 4.7 2.8q-1.5.8-1.5 1.8M0 5.6v.1";
const ORIGIN: Point = Point::new(0.0, 0.0);

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Glyph {
    Shape(Shape),
    /// A write to the store whose token is not shown.
    StoreWrite,
    /// A message that carries a short text: the candidate that it names, or a fencing token.
    Tag {
        text: String,
        is_filled: bool,
    },
    /// A shape with the ballot and the value that the message carries. Its marks leave room for the shape.
    Tagged(Shape, String),
    /// A message that would crowd out more important ones.
    Minor,
    Lost,
}

impl Glyph {
    /// The glyph's marks, centered on the origin.
    pub fn marks(&self) -> Vec<Mark> {
        let disc = |radius, class| Mark::Circle(ORIGIN, radius, class);
        let path = |data: &str, class| Mark::Path(data.to_owned(), class);
        let square = |class| Mark::Box(Rect::from_center(ORIGIN, 20.0, 20.0), 5.0, class);
        match self {
            Glyph::Shape(Shape::Heartbeat) => vec![disc(7.5, "st-solid")],
            Glyph::Shape(Shape::Reply) => vec![disc(4.5, "st-outline")],
            Glyph::Shape(Shape::Request) => vec![disc(11.0, "st-outline"), path(QUESTION_MARK, "st-stroke")],
            Glyph::Shape(Shape::Grant) => vec![disc(11.0, "st-solid"), Mark::Path(check_path(ORIGIN), "st-stroke-on")],
            Glyph::Shape(Shape::Reject) => {
                vec![disc(10.0, "st-outline"), Mark::Path(cross_path(ORIGIN, 3.5), "st-stroke")]
            }
            Glyph::Shape(Shape::Entries) => vec![disc(11.0, "st-solid"), path("M-4-4h8M-4 0h8M-4 4h4", "st-stroke-on")],
            Glyph::Shape(Shape::Command) => vec![path("M0-11L11 0L0 11L-11 0z", "st-solid")],
            Glyph::Shape(Shape::Write) => vec![square("st-outline"), path("M-4 0h8M0-4v8", "st-stroke")],
            Glyph::StoreWrite => vec![square("st-solid")],
            Glyph::Tag { text, is_filled } => {
                let font = TAG_FONT;
                let text = font.pick_or_shorten(&[text], MAX_TAG_TEXT_PX);
                let rect = Rect::from_center(ORIGIN, (font.width(&text) + 9.0).max(22.0), 22.0);
                let (corner, fill, ink) =
                    if *is_filled { (5.5, "st-solid", "st-on-term") } else { (11.0, "st-outline", "st-term") };
                vec![Mark::Box(rect, corner, fill), Mark::Text(font.label(text, ORIGIN, Anchor::Middle, ink))]
            }
            Glyph::Tagged(_, text) => {
                let rect = Rect::from_center(ORIGIN, TAG_FONT.width(text) + 33.0, 22.0);
                let label = TAG_FONT.label(text, Point::new(rect.x + 26.0, 0.0), Anchor::Start, "st-term");
                vec![Mark::Box(rect, 11.0, "st-tinted"), Mark::Text(label)]
            }
            Glyph::Minor => vec![disc(3.0, "st-term st-faint")],
            Glyph::Lost => vec![Mark::Path(cross_path(ORIGIN, 5.5), "st-lost")],
        }
    }
}

/// A node's name, shortened to fit on a tag.
pub(super) fn tag_name(name: &str) -> String {
    TAG_FONT.shorten_name(name, MAX_TAG_TEXT_PX)
}

/// The markup of a message's symbol, centered on the origin.
pub fn render_symbol(shape: Shape) -> String {
    render_marks(&Glyph::Shape(shape).marks())
}
