//! A toast that shows the session's current notice for a few seconds.

use crate::ui::piece::{Piece, html, keep};
use crate::ui::session::Session;
use gloo_timers::callback::Timeout;

const TOAST_DURATION_MS: u32 = 4_000;

pub fn toast(session: Session) -> Piece {
    let mut _timer = None::<Timeout>;
    keep(move || {
        let is_shown = session.notice.with(Option::is_some);
        _timer = is_shown.then(|| Timeout::new(TOAST_DURATION_MS, move || session.notice.set(None)));
    });
    let text = move || session.notice.get().unwrap_or_default();
    html("p", "notice").only_while("hidden", move || session.notice.with(Option::is_none)).says(text)
}
