//! Steps between the moments at which a run's headline changes.

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::session::Session;

/// Moves to the next or the previous change. If there is none, moves by one event.
pub fn step(session: Session, is_forward: bool) {
    if session.try_whole_step(is_forward) {
        return;
    }
    session.set_playing(false);
    session.spawn(async move { drop(seek_change(session, is_forward).await) });
}

chunk! { controls:
    fn seek_change(session: Session, is_forward: bool) -> () {
        session.change(|run| run.step_to_change(is_forward));
    }
}

/// Like `step`, for callers that are already in a chunk and need the result. Returns whether there was a change.
pub fn step_now(session: Session, is_forward: bool) -> bool {
    let Some(headline) = session.change(|run| run.step_to_change_now(is_forward)) else { return false };
    session.announcer().announce(&headline);
    true
}
