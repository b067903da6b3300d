//! Steps between the moments at which a run's headline changes.

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::session::Session;
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::Micros;
use conclave_formats::Setup;
use conclave_learn::story::{next_change, previous_change};
use leptos::prelude::*;

/// Moves to the next or the previous change in any of `sessions`, which share a clock. If there is none, moves by one
/// event.
pub fn step(sessions: &[Session], is_forward: bool) {
    sessions[0].playing().set(false);
    let sessions = sessions.to_vec();
    sessions[0].spawn(async move { drop(seek_change(sessions, is_forward).await) });
}

chunk! { controls:
    fn seek_change(sessions: Vec<Session>, is_forward: bool) -> () { step_now(&sessions, is_forward) }
}

/// Like `step`, for callers that are already in a chunk.
pub fn step_now(sessions: &[Session], is_forward: bool) {
    if let [session] = sessions
        && let Some(at) = adjacent_panel(*session, is_forward)
    {
        session.seek(at);
        return;
    }
    let find = if is_forward { next_change } else { previous_change };
    // A custom algorithm may be slow or fail, so it runs only as far as the user plays it.
    let changes = sessions.iter().filter(|session| !untrack(|| session.has_code())).filter_map(|&session| {
        let words = session.words();
        let moment = session.player().try_update_value(|player| find(&words, player)).flatten()?;
        Some((session, moment))
    });
    match changes.min_by_key(|(_, moment)| moment.at.abs_diff(sessions[0].now().get_untracked())) {
        Some((session, moment)) => {
            session.update_player(|player| {
                player.seek_bounded(SeekTarget::Moment(moment));
            });
            let text =
                session.headline().with_untracked(|headline| format!("{}. {}", headline.title, headline.details));
            sessions[0].announcer().announce(&text);
        }
        None if is_forward => sessions[0].step(),
        None => sessions[0].step_back(),
    }
}

/// The end of the next or the previous panel of a paper figure, as long as the user hasn't changed its run.
fn adjacent_panel(session: Session, is_forward: bool) -> Option<Micros> {
    let (ends, now) = (session.setup().with_untracked(Setup::panel_ends), session.now().get_untracked());
    if ends.is_empty() || session.action_count() > 0 {
        None
    } else if is_forward {
        ends.into_iter().find(|&at| at > now)
    } else {
        Some(ends.into_iter().rfind(|&at| at < now).unwrap_or(0))
    }
}
