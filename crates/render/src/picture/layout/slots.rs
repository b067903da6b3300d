//! Reserves one slot for each node's label, on the node's outer side.
//!
//! A slot is a band of fixed height above, below or beside its node. The band ends where it meets another node, any
//! link that the layout can show, or the edge of its group. Text is then fitted to the slot, never the reverse.

use super::{Place, StageLayout};
use crate::anchor::Anchor;
use crate::model::Rect;
use crate::picture::route::Route;

/// A slot of this width holds any label in full.
const FULL_WIDTH_PX: f64 = 176.0;
/// A narrower slot holds nothing useful.
const MIN_WIDTH_PX: f64 = 36.0;
const CLEARANCE_PX: f64 = 2.5;

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Slot {
    pub rect: Rect,
    /// How text is aligned. `Middle` means above or below the node.
    pub anchor: Anchor,
}

impl StageLayout {
    pub(super) fn reserve_slots(&mut self) {
        if self.arrangement.is_crowded() {
            return;
        }
        let links = self.possible_links();
        let mut slots: Vec<Option<Slot>> = self.places.iter().map(|place| self.slot_for(place, &links)).collect();
        for second in 0..slots.len() {
            for first in 0..second {
                let is_ordered = self.places[first].center.x <= self.places[second].center.x;
                let (left, right) = if is_ordered { (first, second) } else { (second, first) };
                let middle = (self.places[left].center.x + self.places[right].center.x) / 2.0;
                if let Ok([Some(left), Some(right)]) = slots.get_disjoint_mut([left, right]) {
                    share(&mut left.rect, &mut right.rect, middle);
                }
            }
        }
        for (place, slot) in self.places.iter_mut().zip(slots) {
            place.slot = slot.filter(|slot| slot.rect.w >= MIN_WIDTH_PX);
        }
    }

    /// The slot above or below the node, or the one beside it.
    fn slot_for(&self, place: &Place, links: &[Route]) -> Option<Slot> {
        if place.is_in_hub {
            return None;
        }
        let (at, height, middle) = (place.center, self.label_height(), self.inner_area(place.group).center());
        let is_in_row = self.hub_group == Some(place.group);
        let is_single_row = self.arrangement.is_single_row();
        let is_above = is_single_row || !is_in_row && at.y < middle.y + 1.0;
        let below = self.value_row(place).map_or(at.y + place.outer_radius, Rect::bottom);
        let top = if is_above { at.y - place.outer_radius - height } else { below };
        let band = Rect::new(at.x - 0.7 * FULL_WIDTH_PX, top, 1.4 * FULL_WIDTH_PX, height);
        let stacked = Slot { rect: self.clip(band, at.x, place, links), anchor: Anchor::Middle };
        if is_in_row || is_single_row {
            return Some(stacked);
        }
        // The upper node of a slanted pair has the most room toward the middle.
        let count = self.arrangement.groups[place.group].len();
        let faces_inward = count == 2 && at.y < middle.y - 1.0;
        let (anchor, x) = match (at.x < middle.x - 1.0) != faces_inward {
            true => (Anchor::End, at.x - place.outer_radius - 5.0),
            false => (Anchor::Start, at.x + place.outer_radius + 5.0),
        };
        // The top node's links leave downward on both sides.
        let lift = if faces_inward || (at.x - middle.x).abs() < 1.0 && at.y < middle.y - 1.0 {
            0.3 * place.radius
        } else {
            0.0
        };
        let band = Rect::new(anchor.left(x, FULL_WIDTH_PX), at.y - height / 2.0 - lift, FULL_WIDTH_PX, height);
        let beside = Slot { rect: self.clip(band, x, place, links), anchor };
        // On the flanks of a large ring, a label above or below would stand between two nodes.
        let is_on_flank = count > 6 && (at.x - middle.x).abs() > (at.y - middle.y).abs();
        // A label right below a side's title would read as its subtitle.
        let touches_title = self.areas.len() > 1 && top < self.inner_area(place.group).y + 12.0;
        let wanted = match is_on_flank || self.is_wide(place.group, place.outer_radius) {
            true => 0.51 * FULL_WIDTH_PX,
            false if touches_title => 0.62 * FULL_WIDTH_PX,
            false => f64::MAX,
        };
        let is_cramped = stacked.rect.w < 0.84 * FULL_WIDTH_PX && beside.rect.w > stacked.rect.w;
        Some(if beside.rect.w >= wanted || is_cramped { beside } else { stacked })
    }

    /// The free part of `band` around `x`.
    fn clip(&self, band: Rect, x: f64, owner: &Place, links: &[Route]) -> Rect {
        let area = self.inner_area(owner.group);
        let hits_hub = self.hub_group == Some(owner.group) && self.hub.is_some_and(|hub| hub.intersects(band));
        if band.y < area.y - 0.5 || band.bottom() > area.bottom() + self.value_row_height() + 0.5 || hits_hub {
            return Rect { w: 0.0, ..band };
        }
        let node_span = |other: &Place| {
            let dy = other.center.y - other.center.y.clamp(band.y, band.bottom());
            let square = other.outer_radius * other.outer_radius - dy * dy;
            (square > 0.0).then(|| (other.center.x - square.sqrt(), other.center.x + square.sqrt()))
        };
        let nodes = self.places.iter().filter(|other| other.process != owner.process).filter_map(node_span);
        let lines = links.iter().flat_map(|link| link.spans_between(band.y + 2.0, band.bottom() - 2.0));
        let rows = self.places.iter().filter_map(|place| self.value_row(place));
        let rows = rows.filter(|row| row.intersects(band.inflate(-0.5))).map(|row| (row.x, row.right()));
        let (mut left, mut right) = (band.x.max(area.x), band.right().min(area.right()));
        for (start, end) in nodes.chain(lines).chain(rows) {
            if (start + end) / 2.0 < x {
                left = left.max(end + CLEARANCE_PX);
            } else {
                right = right.min(start - CLEARANCE_PX);
            }
        }
        // A slot that doesn't reach its node would seem to belong to another.
        let is_attached = left <= x + 0.3 * owner.radius && right >= x - 0.3 * owner.radius;
        Rect { x: left, w: if is_attached { (right - left).max(0.0) } else { 0.0 }, ..band }
    }
}

/// Divides the overlap of two slots, as close to `middle` as possible.
fn share(left: &mut Rect, right: &mut Rect, middle: f64) {
    if left.w <= 0.0 || right.w <= 0.0 || !left.intersects(*right) {
        return;
    }
    let border = middle.max(right.x).min(left.right());
    left.w = border - CLEARANCE_PX - left.x;
    *right = Rect { x: border + CLEARANCE_PX, w: right.right() - border - CLEARANCE_PX, ..*right };
}
