//! Reserves the row below each node that shows its last values.

use super::{Place, StageLayout};
use crate::model::Rect;

/// How far a row reaches into the scallops of a leader's badge.
const OVERLAP_PX: f64 = 3.0;

/// How a stage that follows writes is divided.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(in crate::picture) struct ValuesPlace {
    /// The part that the client and the board leave for the cluster.
    pub room: Rect,
    pub client: Option<Rect>,
    /// The width and height of each node's row.
    pub row_size: Option<(f64, f64)>,
    /// The width of a small value when this place was chosen.
    pub chip_width: f64,
    /// Whether the nodes would have no room for rows even without the board.
    pub needs_board: bool,
}

impl StageLayout {
    fn value_row_size(&self) -> Option<(f64, f64)> {
        self.arrangement.values?.row_size
    }

    pub fn has_value_rows(&self) -> bool {
        self.value_row_size().is_some()
    }

    /// Zero if the nodes have no rows.
    pub(super) fn value_row_height(&self) -> f64 {
        self.value_row_size().map_or(0.0, |(_, height)| height)
    }

    pub fn value_row(&self, place: &Place) -> Option<Rect> {
        let (width, height) = self.value_row_size().filter(|_| place.process.is_node())?;
        Some(Rect::new(place.center.x - width / 2.0, place.center.y + place.outer_radius - OVERLAP_PX, width, height))
    }

    /// Whether every row is inside its group's area, and clear of the other nodes and their rows.
    pub(super) fn value_rows_fit(&self) -> bool {
        self.places.iter().all(|place| {
            let Some(row) = self.value_row(place) else { return true };
            let is_clear_of = |other: &Place| {
                other.process == place.process
                    || !row.intersects_circle(other.center, other.outer_radius + 6.0)
                        && self.value_row(other).is_none_or(|other| !other.intersects(row.inflate(3.0)))
            };
            self.areas[place.group].inflate(2.0).contains(row) && self.places.iter().all(is_clear_of)
        })
    }
}
