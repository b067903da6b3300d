//! Maps URLs to pages, and loads the code that each page needs.

use crate::ui::browser::history::{self, Occasion};
use crate::ui::browser::languages;
use crate::ui::browser::loading::chunk_macro::{ChunkLoadError, chunk};
use crate::ui::browser::loading::protocols::load_all_protocols;
use crate::ui::features::answers::record_actions;
use crate::ui::features::log_import::log_detection::listen_for_dropped_logs;
use crate::ui::features::url_loading::load_engines;
use crate::ui::pages::play::controls::load_controls;
use crate::ui::pages::play::page::DefaultPage;
use crate::ui::pages::{compare, embed, lab, learn, logs, play, search};
use conclave_formats::url::{Page, PageKind};
use conclave_text::t;
use leptos::prelude::*;

/// Loads the page that the URL names. The page calls `reopen` if it can't follow a later URL by itself.
pub async fn load_page(reopen: Callback<()>) -> ViewFn {
    try_load_page(reopen).await.unwrap_or_else(|_| ViewFn::from(LoadFailedPage))
}

async fn try_load_page(reopen: Callback<()>) -> Result<ViewFn, ChunkLoadError> {
    let page = if history::is_default_route() { PageKind::Play } else { resolve_page().await? };
    history::set_current_page(page);
    // The default URL needs no URL parser.
    if history::is_default_route() {
        let controls = load_controls().await?;
        return Ok(ViewFn::from(move || view! { <DefaultPage controls reopen/> }));
    }
    if matches!(page, PageKind::Play | PageKind::Embed | PageKind::Logs) && !load_engines(Occasion::Startup).await? {
        return Ok(ViewFn::default());
    }
    if page == PageKind::Play && has_two_runs().await? {
        history::set_current_page(PageKind::Compare);
        return load_view(PageKind::Compare, reopen).await;
    }
    load_view(page, reopen).await
}

/// Downloads a page's code without showing it.
pub async fn download_page(page: PageKind) -> Result<(), ChunkLoadError> {
    load_view(page, Callback::new(drop)).await.map(drop)
}

async fn load_view(page: PageKind, reopen: Callback<()>) -> Result<ViewFn, ChunkLoadError> {
    if matches!(page, PageKind::Compare | PageKind::Lab | PageKind::Learn) {
        load_all_protocols().await?;
    }
    match page {
        PageKind::Compare => compare::page::load_page().await,
        PageKind::Embed => embed::page::load_page().await,
        PageKind::Lab => lab::page::load_page().await,
        PageKind::Learn => learn::page::load_page().await,
        PageKind::Logs => logs::page::load_page().await,
        PageKind::Play => {
            // Play works without these, and asks for them again.
            drop(record_actions().await);
            play::deep_link::load_page(load_controls().await?, reopen).await
        }
        PageKind::Search => search::page::load_page().await,
    }
}

chunk! { address:
    /// Returns the page to open.
    fn resolve_page() -> PageKind {
        // Deferred history state may point to a different page than the URL does.
        history::apply_deferred_state();
        redirect_to_language();
        let page = history::requested_page();
        // The other pages have their own drop handlers.
        if matches!(page, PageKind::Learn | PageKind::Lab | PageKind::Search) {
            listen_for_dropped_logs();
        }
        page
    }
}

chunk! { address:
    /// Whether the URL holds a comparison's link, which can be decoded only after its protocols have loaded.
    fn has_two_runs() -> bool {
        matches!(history::current_route().page, Page::Compare(..))
    }
}

pub fn redirect_to_language() {
    if let Some(code) = history::current_route().view.language {
        languages::redirect_to(&code);
    }
}

/// Takes the place of a page whose download failed.
#[component]
fn LoadFailedPage() -> impl IntoView {
    view! {
        <main class="load-failed-page">
            <h1>{t!("notice-load-failed")}</h1>
            <button class="btn primary" on:click=|_| drop(window().location().reload())>{t!("notice-retry")}</button>
        </main>
    }
}
