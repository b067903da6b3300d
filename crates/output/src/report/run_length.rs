//! Tells the user in advance that a report will take long.

use conclave_engine::playback::headless::run;
use conclave_engine::playback::{Recording, Scheduler};
use conclave_engine::sim::{MINUTE, Micros};
use conclave_text::{format_number, t};

/// The estimate extrapolates from this many steps.
const SAMPLE_STEPS: u64 = 20_000;
const LONG_RUN_MILLIONS: u64 = 20;

/// A note if simulating up to the time `until` takes very many steps.
pub fn long_run_note(recording: &Recording, until: Micros) -> Option<String> {
    if until <= MINUTE {
        return None;
    }
    let mut sim = recording.scenario.open().ok()?;
    run(sim.as_mut(), &mut Scheduler::new(recording), &recording.actions, until, |sim| sim.step_count() < SAMPLE_STEPS);
    let millions = sim.step_count() * until / sim.now().max(1) / 1_000_000;
    (millions >= LONG_RUN_MILLIONS).then(|| t!("notice-long-run", millions = format_number(millions)))
}
