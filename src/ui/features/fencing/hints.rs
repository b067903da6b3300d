//! The hints of the fencing demonstration.

use super::switch::offered_replay;
use crate::ui::session::Session;
use conclave_learn::fencing_replay::FencingChange;
use conclave_learn::suggestion::{PAUSE_ONLY_HINT, Suggestion};
use conclave_text::t;

pub fn store_hint(session: Session, suggestion: Suggestion) -> &'static str {
    match suggestion {
        Suggestion::Pause => session.words().find(PAUSE_ONLY_HINT).unwrap_or(t!("controls-try-pause")),
        Suggestion::Resume => t!("store-hint-resume"),
        Suggestion::ResumeAndRetry => t!("controls-try-resume-and-retry"),
        Suggestion::EnableFencing => replay_hint(session),
        // The remaining suggestions need no hint.
        _ => "",
    }
}

fn replay_hint(session: Session) -> &'static str {
    let is_fenced = session.with_sim(|sim| sim.is_store_fenced());
    match offered_replay(session) {
        Some(FencingChange::TurnOn | FencingChange::IssueTokens) if is_fenced => t!("hint-replay-too-late"),
        Some(FencingChange::TurnOn) => t!("hint-replay"),
        Some(FencingChange::IssueTokens) => t!("hint-replay-issued-tokens"),
        Some(FencingChange::FenceFirst | FencingChange::Correct) => t!("hint-replay-faulty"),
        Some(FencingChange::TurnOff) | None => "",
    }
}
