//! Draws the arrows of both sequence diagrams. A message in flight is dashed, and only a lost one ends in a cross.

use crate::model::{Point, atan2_degrees, fmt_num, term_class};
use conclave_engine::sim::cluster::term_and_role::Term;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    Delivered,
    Lost,
    InFlight,
}

/// Gives each term the color that it has on the stage, unless a rival ballot or an earlier term has taken that color.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct TermColors(Vec<(Term, u64)>);

const COLOR_COUNT: u64 = 6;

impl TermColors {
    /// The CSS class for `term`, which stays the same in later calls.
    pub fn class(&mut self, term: Option<Term>) -> &'static str {
        let Some(term) = term.filter(|term| term.number > 0) else { return term_class(None) };
        let known = self.0.iter().find(|(other, _)| *other == term).map(|&(_, color)| color);
        let color = known.unwrap_or_else(|| {
            let is_free = |color: &u64| term.node == 0 || self.0.iter().all(|(_, taken)| taken != color);
            // The next round's color is the last choice.
            let mut colors = [0, 2, 4, 3, 5, 1].into_iter().map(|offset| (term.number - 1 + offset) % COLOR_COUNT);
            colors.find(is_free).unwrap_or(self.0.len() as u64 % COLOR_COUNT)
        });
        self.0.extend(known.is_none().then_some((term, color)));
        term_class(Some(Term::new(color + 1)))
    }
}

/// Draws a message from `start` to `tip`, in the color of the CSS class `color`.
pub(super) fn render_arrow(start: Point, tip: Point, fate: Fate, color: &str) -> String {
    let (dashes, end) = match fate {
        Fate::Delivered => ("", render_arrowhead(start, tip)),
        Fate::Lost => ("", format!("<path class=\"seq-cross\" d=\"M{}l10 10m0-10l-10 10\"/>", tip.offset(-5.0, -5.0))),
        Fate::InFlight => {
            let [x, y] = [tip.x, tip.y].map(fmt_num);
            (" seq-dashed", format!("<circle class=\"seq-open\" cx=\"{x}\" cy=\"{y}\" r=\"3.5\"/>"))
        }
    };
    format!("<g class=\"{color}\"><path class=\"seq-arrow{dashes}\" d=\"M{start}L{tip}\"/>{end}</g>")
}

fn render_arrowhead(start: Point, tip: Point) -> String {
    let degrees = atan2_degrees(tip.x - start.x, tip.y - start.y);
    let back = tip.on_ellipse(9.0, 9.0, degrees + 180.0);
    let (left, right) = (back.on_ellipse(4.0, 4.0, degrees - 90.0), back.on_ellipse(4.0, 4.0, degrees + 90.0));
    format!("<path class=\"seq-head\" d=\"M{tip}L{left}L{right}z\"/>")
}
