//! Fencing controls: toggle fencing during a run, or replay the run with different fencing.

use crate::ui::browser::history;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::session::{Session, autosave};
use conclave_engine::sim::{Fault, FencingMode, Job, SettingScope, Value};
use conclave_formats::url::PageKind;
use conclave_learn::fencing_replay::{FencingChange, FencingReplay};
use conclave_render::story::SPEEDS;
use conclave_text::t;
use leptos::prelude::*;

const FENCING_KEY: u8 = 0;
const ISSUE_TOKENS_KEY: u8 = 1;

/// Toggles fencing from the current time on, as a recorded action. If the run has no tokens yet, also turns them on.
pub fn toggle_fencing(session: Session) {
    let (workload, config, can_fence) =
        session.with_sim(|sim| (sim.workload().job, sim.store().config, sim.leaders_have_tokens()));
    if workload == Job::None {
        session.show_notice(t!("store-needs-workload").into());
        return;
    }
    let is_intact = session.with_sim(|sim| sim.store().stats.corrupted == 0);
    if !can_fence {
        match sequencer_key(session) {
            Some(key) => session.apply_action(Fault::ChangeSetting(SettingScope::Protocol, key, Value::Bool(true))),
            None if is_intact && history::current_page() == PageKind::Play => {
                return session.spawn(async move { drop(issue_tokens_from_start(session).await) });
            }
            None => set_issues_tokens(session, true),
        }
    }
    let next = if config.fencing == FencingMode::Off || !can_fence { FencingMode::On } else { FencingMode::Off };
    if next != config.fencing {
        session.apply_action(Fault::ChangeSetting(SettingScope::Store, FENCING_KEY, Value::Choice(next as u8)));
    }
}

chunk! { store:
    /// The store issues a token only to a new leader, so the current one would go on writing without any.
    fn issue_tokens_from_start(session: Session) -> () {
        let recording = FencingChange::IssueTokens.apply(&session.recording());
        autosave::with_history_entry(session, || session.replay_variant(recording, session.now().get_untracked()));
        session.show_notice(t!("notice-tokens-from-start").into());
    }
}

/// The key of the setting that makes a lease holder send its lease number as a token, if the algorithm has it.
pub(super) fn sequencer_key(session: Session) -> Option<u8> {
    session.setup().with(|setup| setup.scenario.sequencer_key())
}

/// Sets whether the store issues its own fencing tokens.
pub fn set_issues_tokens(session: Session, on: bool) {
    session.apply_action(Fault::ChangeSetting(SettingScope::Store, ISSUE_TOKENS_KEY, Value::Bool(on)));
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
