//! A dismissible bar that shows errors in the URL, a link or a file.

use crate::ui::piece::{Piece, html};
use crate::ui::routing::navigation::Alerts;
use crate::ui::widgets::button::icon_button;
use crate::ui::widgets::icon::Glyph;
use conclave_text::t;

/// Further errors are shown only as a count.
const MAX_LINES: usize = 6;

/// The bar is always mounted, even when empty, so that screen readers announce new errors.
pub fn alert_bar() -> Piece {
    let messages = Alerts::from_context().page;
    let line = |text: &str| html("p", "").text(text);
    let content = move || {
        messages.with(|lines| {
            if lines.is_empty() {
                return Vec::new();
            }
            let shown = html("div", "complaints-lines").put_all(lines.iter().take(MAX_LINES).map(|text| line(text)));
            let overflow =
                (lines.len() > MAX_LINES).then(|| line(&t!("files-more-errors", count = lines.len() - MAX_LINES)));
            let dismiss = move || messages.set(Vec::new());
            let close = icon_button("btn icon quiet", "CloseComplaints", t!("files-dismiss"), Glyph::Close, dismiss);
            vec![shown.put_all(overflow), close]
        })
    };
    html("div", "complaints").with("role", "alert").holds(content)
}
