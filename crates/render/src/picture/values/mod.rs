//! Follows each write from the client to its commit: the client's card, the latest values below each node, and the
//! leader's count of copies.
//!
//! The rest of the picture reaches this code only through `Boxes`.

mod arrow;
mod chips;
mod client;
mod copy_count;
mod description;
mod placement;
mod state;

pub(super) use placement::{figure_height, reserve};
pub(super) use state::{Values, capture, capture_from_start};

use super::Picture;
use super::legend::LegendEntry;
use super::mark::Mark;
use crate::model::{Point, Rect};
use conclave_engine::sim::Term;
use conclave_text::t;
use state::Look;

pub(super) fn draw(picture: &mut Picture) {
    let Some(values) = picture.state.values.clone() else { return };
    for index in 0..picture.nodes.len() {
        let place = picture.nodes[index].place;
        let count = values.counts.iter().find(|count| count.leader == place.process);
        let label = count.map(|count| copy_count::label(picture.context(), &place, count));
        let node = &mut picture.nodes[index];
        node.values = chips::node_row(&picture.layout, &place, &values);
        if let Some(label) = label {
            (node.votes, node.note) = label;
        }
    }
    picture.client = client::draw(picture, &values);
}

/// Explains the dashed values, if the nodes show any values.
pub(super) fn legend_entry(picture: &Picture, color: Option<Term>) -> Option<LegendEntry> {
    let icon = Mark::Box(Rect::from_center(Point::default(), 23.0, 16.0), 4.0, chips::DASHED_CLASS);
    let entry = || LegendEntry::temporary(t!("values-legend-dashed"), vec![Mark::Colored(color, vec![icon])]);
    let has_dashes = picture.state.values.iter().flat_map(|it| &it.copies).any(|(_, chip)| chip.look == Look::Pending);
    picture.layout.has_value_rows().then(|| entry().drawn_if(has_dashes))
}

impl Picture {
    /// Whether the nodes have no room for their values, so that the board should show them instead. On a phone, the
    /// board would leave the nodes too small to tap.
    pub fn needs_board_for_values(&self) -> bool {
        !self.options.is_phone && self.layout.arrangement.values.is_some_and(|place| place.needs_board)
    }
}
