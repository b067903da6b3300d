//! Fencing controls: toggle fencing during a run, or replay the run with different fencing.

use crate::ui::session::{Session, autosave};
use conclave_engine::sim::{Fault, FencingMode, SettingScope, StoreConfig, Value};
use conclave_learn::fencing_replay::{FencingChange, FencingReplay};
use conclave_render::story::SPEEDS;
use conclave_text::t;
use leptos::prelude::*;

/// Turns fencing on from the current time on, or off if the store is fenced, as a recorded action.
pub fn toggle_fencing(session: Session) {
    if !session.with_sim(|sim| sim.has_workload()) {
        session.show_notice(t!("store-needs-workload").into());
        return;
    }
    let next = if session.with_sim(|sim| sim.is_store_fenced()) { FencingMode::Off } else { FencingMode::On };
    session.apply_action(Fault::ChangeSetting(
        SettingScope::Store,
        StoreConfig::FENCING_KEY,
        Value::Choice(next as u8),
    ));
}

/// The replay with different fencing that suits the run so far. Subscribes the caller to changes of the run.
pub fn offered_replay(session: Session) -> Option<FencingChange> {
    let stats = session.with_sim_tracked(|sim| sim.store().stats);
    session.with_recording(|recording, _| FencingChange::offered(recording, &stats))
}

pub fn replay_label(change: FencingChange) -> &'static str {
    match change {
        FencingChange::TurnOn => t!("store-replay-fencing-on"),
        FencingChange::IssueTokens => t!("store-replay-issued-tokens"),
        FencingChange::FenceFirst => t!("store-replay-fence-first"),
        FencingChange::Correct => t!("store-replay-correct-fencing"),
        FencingChange::TurnOff => t!("store-replay-fencing-off"),
    }
}

/// Replays the run with `change`, from shortly before the first stale write.
pub fn start_replay(session: Session, change: FencingChange) {
    let speed = SPEEDS[session.speed().get_untracked()];
    let FencingReplay { recording, from } =
        session.with_recording(|recording, now| change.plan(recording, now.at, speed));
    autosave::with_history_entry(session, || session.replay_variant(recording, from));
    session.play();
}
