//! Encodes a story's frames as stretches in which simulated time passes at a constant speed.

use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_render::story::{Pace, PlannedFrame};
use serde_json::{Value, json};

/// Frames share a stretch if their steps differ by at most this fraction.
const SPEED_TOLERANCE: u64 = 50;

struct Stretch {
    real: Micros,
    simulated: Micros,
    /// The simulated time that passes in its first frame, or `None` if it skips idle time.
    step: Option<Micros>,
}

pub(super) fn encode(frames: &[PlannedFrame]) -> Value {
    let mut stretches: Vec<Stretch> = Vec::new();
    let mut add = |real, simulated: Micros, is_skipped: bool| {
        let is_similar = |step: Micros| !is_skipped && step.abs_diff(simulated) <= step / SPEED_TOLERANCE;
        match stretches.last_mut().filter(|last| last.step.is_some_and(is_similar)) {
            Some(last) => (last.real, last.simulated) = (last.real + real, last.simulated + simulated),
            None => stretches.push(Stretch { real, simulated, step: (!is_skipped).then_some(simulated) }),
        }
    };
    for (index, frame) in frames.iter().enumerate() {
        if frame.hold() > 0 {
            add(frame.hold(), 0, false);
        }
        if let Some(next) = frames.get(index + 1) {
            add(frame.duration - frame.hold(), next.at - frame.at, next.pace == Pace::FastForward);
        }
    }
    let column = |value: fn(&Stretch) -> u64| stretches.iter().map(value).collect::<Vec<u64>>();
    json!({
        "real": column(|stretch| stretch.real.div_ceil(MILLISECOND)),
        "simulated": column(|stretch| stretch.simulated),
        "skips": column(|stretch| stretch.step.is_none().into()),
    })
}
