//! The stage's symbols as small images, which authors set inline in their text. `assets/marks` has them as files.

use super::glyphs::Glyph;
use super::legend::timer_icon;
use super::links::stub;
use super::mark::{Mark, render_marks};
use super::node_view::{Look, body, pause_icon};
use super::route::Route;
use super::store_card::shield;
use super::store_items::{ItemState, item};
use crate::model::{Membership, Point, Rect};
use crate::stylesheet::{BUNDLED_STYLESHEETS, build_stylesheet, parse_rules};
use crate::svg_tree::{SvgNode, parse_svg, write_svg};
use conclave_engine::sim::Job;
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::network::message::Shape;
use conclave_formats::Theme;

const ORIGIN: Point = Point::new(0.0, 0.0);
/// The width and height of an image, which suit text of 16 to 20 pixels.
const IMAGE_PX: u32 = 22;
/// How much of the stage an image covers, for messages and for anything larger.
const SMALL_VIEW_PX: i32 = 26;
const LARGE_VIEW_PX: i32 = 36;

/// Each mark's name and its SVG document. The colors are those of a first failover: term 1 for the first leader and
/// its messages, and term 2 for the election that replaces it.
pub fn inline_marks() -> Vec<(&'static str, String)> {
    let in_term = |term, marks| vec![Mark::Colored(Some(Term::new(term)), marks)];
    let small = |marks: Vec<Mark>| document(&marks, SMALL_VIEW_PX);
    let large = |marks: Vec<Mark>| document(&marks, LARGE_VIEW_PX);
    let node = |term, look| large(in_term(term, body(Membership::Voter, 16.0, look, false)));
    let message = |term, glyph: Glyph| small(in_term(term, glyph.marks()));
    let seat = |state| large(without_text(item(Job::Database, Rect::from_center(ORIGIN, 33.0, 30.0), 1, state)));
    let link = Route::straight(Point::new(-17.0, 0.0), Point::new(17.0, 0.0));
    vec![
        ("leader", node(1, Look::Leader)),
        ("new-leader", node(2, Look::Leader)),
        ("old-leader", node(1, Look::PowerlessLeader)),
        ("candidate", node(2, Look::Candidate)),
        ("follower", node(1, Look::Plain)),
        ("down", node(1, Look::Down)),
        ("paused", small(pause_icon(ORIGIN, 12.0).into())),
        ("timer", small(timer_icon())),
        ("heartbeat", message(1, Glyph::Shape(Shape::Heartbeat))),
        ("vote-request", message(2, Glyph::Shape(Shape::Request))),
        ("vote", message(2, Glyph::Shape(Shape::Grant))),
        ("vote-refused", message(2, Glyph::Shape(Shape::Reject))),
        ("lost-message", message(1, Glyph::Lost)),
        ("cut-link", large([link, link.reversed()].map(|half| stub(half, 0.5, "st-link")).concat())),
        ("slow-link", small(vec![Mark::Path(link.trim(6.0, 5.0).wavy_path(), "st-link st-slow")])),
        ("write", message(1, Glyph::StoreWrite)),
        ("token", message(1, Glyph::Tag { text: "1".into(), is_filled: true })),
        ("write-rejected", large(shield(ORIGIN).into())),
        ("seat", seat(ItemState::Done(Some(Term::new(1))))),
        ("seat-sold-twice", seat(ItemState::Damaged(2))),
    ]
}

/// In a sentence, a seat's number would be read as part of the text.
fn without_text(marks: Vec<Mark>) -> Vec<Mark> {
    let keep = |mark| match mark {
        Mark::Text(_) => None,
        Mark::Colored(term, inner) => Some(Mark::Colored(term, without_text(inner))),
        shape => Some(shape),
    };
    marks.into_iter().filter_map(keep).collect()
}

fn document(marks: &[Mark], view: i32) -> String {
    let markup = render_marks(marks);
    let [light, css] = [Theme::Light, Theme::Auto].map(|theme| build_stylesheet(&markup, &BUNDLED_STYLESHEETS, theme));
    let mut nodes = parse_svg(&markup);
    copy_to_attributes(&parse_rules(&light), &mut nodes);
    let (markup, corner) = (write_svg(&nodes), -view / 2);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage\" width=\"{IMAGE_PX}\" height=\"{IMAGE_PX}\" \
         viewBox=\"{corner} {corner} {view} {view}\">\n<style>\n{css}</style>\n{markup}\n</svg>\n"
    )
}

/// Repeats the rules as presentation attributes, because a Content Security Policy may block an image's style sheet.
/// A mark has only one term, so the last part of a selector decides where its rule applies.
fn copy_to_attributes(rules: &[(String, String)], nodes: &mut [SvgNode]) {
    for node in nodes {
        let SvgNode::Element(element) = node else { continue };
        for (selectors, body) in rules {
            let targets = || selectors.split(',').filter_map(|selector| selector.rsplit(' ').next()?.strip_prefix('.'));
            if targets().any(|target| target.split('.').all(|name| element.classes().any(|class| class == name))) {
                for (property, value) in body.split(';').filter_map(|declaration| declaration.split_once(':')) {
                    element.set(property, value);
                }
            }
        }
        copy_to_attributes(rules, &mut element.children);
    }
}
