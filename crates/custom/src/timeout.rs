//! Works out a script's election timeout by calling its `onStart` handler.

use crate::call::{Call, Trigger};
use crate::outcome::Effect;
use crate::script::Script;
use crate::shared_text::SharedText;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{MILLISECOND, Micros};

/// The election timeout that is assumed for a script whose `onStart` sets no timer.
const DEFAULT_TIMEOUT: (Micros, Micros) = (150 * MILLISECOND, 300 * MILLISECOND);

/// The shortest and the longest election timeout of a loaded script, judging by the timers that `onStart` sets.
pub fn election_timeout(algorithm: Algorithm) -> (Micros, Micros) {
    algorithm.code().and_then(Script::find).map_or(DEFAULT_TIMEOUT, timeout_range)
}

/// See `election_timeout`. Without a timer named `election`, each node's longest timer stands in for it.
pub fn timeout_range(script: &Script) -> (Micros, Micros) {
    const SIZE: u8 = 5;
    let timeout_of = |node: u8| {
        let (disk, memory) = (SharedText::empty_object(), SharedText::empty_object());
        let outcome = Call { node, size: SIZE, disk, memory, trigger: Trigger::Start }.run(script);
        let timers = outcome.as_ref().as_ref().ok()?.effects.iter().filter_map(|effect| match *effect {
            Effect::SetTimer(timer, low, high) => Some((Some(timer) == script.election_timer, (low, high))),
            _ => None,
        });
        timers.max().map(|(_, range)| range)
    };
    let widest = |one: (Micros, Micros), other: (Micros, Micros)| (one.0.min(other.0), one.1.max(other.1));
    *script.election_timeout.get_or_init(|| (1..=SIZE).filter_map(timeout_of).reduce(widest).unwrap_or(DEFAULT_TIMEOUT))
}
