//! The navigation links in every page's header.

use crate::ui::routing::router;
use conclave_formats::url::PageKind;
use conclave_text::t;
use leptos::prelude::*;

/// The kind, label and URL of each top-level page except Logs, which has a shorter label on narrow screens.
fn links() -> [(PageKind, &'static str, &'static str); 4] {
    [
        (PageKind::Play, t!("nav-play"), "#/play/raft"),
        (PageKind::Compare, t!("nav-compare"), "#/compare/raft+bully/minority"),
        (PageKind::Learn, t!("nav-learn"), "#/learn"),
        (PageKind::Lab, t!("nav-lab"), "#/lab"),
    ]
}

#[component]
pub fn PageNav() -> impl IntoView {
    let current = router::current_page();
    let link = |(page, label, url): (PageKind, &'static str, &'static str)| {
        view! { <a href=url aria-current=(page == current).then_some("page")>{label}</a> }
    };
    view! {
        <nav class="pages" aria-label=t!("nav-pages")>
            {links().map(link).collect_view()}
            <a class="logs-link" href="#/logs" aria-current=(current == PageKind::Logs).then_some("page")>
                <span>{t!("nav-logs")}</span>
                <span>{t!("nav-logs-short")}</span>
            </a>
        </nav>
    }
}
