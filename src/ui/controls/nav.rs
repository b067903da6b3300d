//! The navigation links in every page's header.

use crate::ui::piece::{Piece, html};
use crate::ui::routing::router;
use conclave_formats::url::PageKind;
use conclave_text::t;

/// The ID, label and URL of each top-level page.
fn links() -> [(PageKind, &'static str, &'static str); 4] {
    [
        (PageKind::Play, t!("nav-play"), "#/play/raft"),
        (PageKind::Compare, t!("nav-compare"), "#/compare/raft+bully/minority"),
        (PageKind::Learn, t!("nav-learn"), "#/learn"),
        (PageKind::Lab, t!("nav-lab"), "#/lab"),
    ]
}

pub fn page_nav() -> Piece {
    let current = router::current_page();
    let nav_link = |(id, label, url): (PageKind, &'static str, &'static str)| {
        let link = html("a", "").with("href", url).text(label);
        if current == id { link.with("aria-current", "page") } else { link }
    };
    html("nav", "pages").with("aria-label", t!("nav-pages")).put_all(links().into_iter().map(nav_link))
}
