//! Steps between the moments at which a run's headline changes.

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::session::Session;
use conclave_state::open_run::step_story;

/// Moves to the next or the previous change in any of `sessions`, which share a clock. If there is none, moves by one
/// event.
pub fn step(sessions: &[Session], is_forward: bool) {
    if sessions[0].try_whole_step(is_forward) {
        return;
    }
    sessions[0].set_playing(false);
    let sessions = sessions.to_vec();
    sessions[0].spawn(async move { drop(seek_change(sessions, is_forward).await) });
}

chunk! { controls:
    fn seek_change(sessions: Vec<Session>, is_forward: bool) -> () {
        match sessions[..] {
            [session] => session.change(|run| run.step_to_change(is_forward)),
            _ => {
                sessions[0].cancel_work();
                step_now(&sessions, is_forward);
            }
        }
    }
}

/// Like `step`, for callers that are already in a chunk. Returns whether there was a change.
pub fn step_now(sessions: &[Session], is_forward: bool) -> bool {
    let Some(headline) = Session::change_all(sessions, |runs| step_story(runs, is_forward)) else { return false };
    sessions[0].announcer().announce(&headline);
    true
}
