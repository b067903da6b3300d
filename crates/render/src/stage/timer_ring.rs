//! The ring around a node that empties as its timer, such as the election timeout, runs down.

use super::layout::Layout;
use super::{NodeModel, fmt_num};
use conclave_engine::sim::{Micros, Status, TimerProgress};

/// The number of steps in which the countdown ring around a node empties. The ring is redrawn once per step.
pub const RING_STEPS: u64 = 300;

/// The time left on a timer, in steps from 0 to `RING_STEPS`, and whether less than 20% remains.
pub fn ring_remaining(ring: &TimerProgress, now: Micros) -> (u64, bool) {
    let total = ring.due_at.saturating_sub(ring.set_at).max(1);
    let remaining = ring.due_at.saturating_sub(now).min(total);
    let steps = (u128::from(remaining) * u128::from(RING_STEPS)).div_ceil(u128::from(total)) as u64;
    (steps, steps * 5 < RING_STEPS)
}

/// The SVG `stroke-dasharray` that fills `steps` out of `RING_STEPS` of a node's countdown ring, whose `pathLength` is
/// 100.
pub fn ring_dasharray(steps: u64) -> String {
    let tenths = steps * 1_000 / RING_STEPS;
    format!("{}.{} 200", tenths / 10, tenths % 10)
}

pub(crate) fn has_ring(node: &NodeModel) -> bool {
    node.timer.is_some() && node.status != Status::Down
}

/// Draws the ring around a node that shows its timer's remaining time, over a gray circle. `attrs` is added to the
/// ring.
pub(crate) fn render_timer_ring(
    timer: Option<&TimerProgress>,
    now: Micros,
    layout: &Layout,
    slot: usize,
    attrs: &str,
) -> String {
    let Some(spot) = layout.spots.get(slot) else { return String::new() };
    let radius = fmt_num(spot.radius + 8.0);
    let (steps, is_low) = timer.map_or((0, false), |ring| ring_remaining(ring, now));
    let class = if is_low && attrs.is_empty() { "ring low" } else { "ring" };
    let track = format!("<circle class=\"ring-t\" r=\"{radius}\" fill=\"none\"/>");
    if steps == 0 && attrs.is_empty() {
        return track;
    }
    let dash = ring_dasharray(steps);
    format!(
        "{track}<circle class=\"{class}\" r=\"{radius}\" pathLength=\"100\" transform=\"rotate(-90)\" stroke-dasharray=\"{dash}\" {attrs}/>"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ring_shows_remaining_time() {
        let ring = TimerProgress { timer: 0, set_at: 0, due_at: 1_000 };
        assert_eq!(ring_remaining(&ring, 0), (300, false));
        assert_eq!(ring_remaining(&ring, 500), (150, false));
        assert_eq!(ring_remaining(&ring, 810), (57, true));
        assert_eq!(ring_remaining(&ring, 2_000), (0, true));
        assert_eq!((ring_dasharray(300), ring_dasharray(150)), ("100.0 200".to_owned(), "50.0 200".to_owned()));
    }
}
