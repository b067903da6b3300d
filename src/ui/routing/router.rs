//! Chooses the page from the URL, and reloads when the URL names a different page.

use super::browser_url;
use super::reload::reload_if_online;
use crate::ui::files::log_detection;
use crate::ui::loading::chunk_macro::{ChunkLoadError, chunk};
use crate::ui::loading::languages;
use crate::ui::widgets::dom::add_window_listener;
use conclave_formats::url::{PageKind, Url};
use leptos::task::spawn_local;
use std::cell::Cell;

thread_local! {
    static CURRENT_PAGE: Cell<PageKind> = const { Cell::new(PageKind::Play) };
}

pub fn current_page() -> PageKind {
    CURRENT_PAGE.get()
}

/// The page that the URL names.
pub fn requested_page() -> PageKind {
    PageKind::from_url(&Url::parse(&browser_url::hash()))
}

chunk! { address:
    /// Returns the page that the URL names, and reloads the app if that differs from `current`, the page being shown
    /// (`None` at startup).
    fn resolve_page(current: Option<PageKind>) -> PageKind {
        // After a reload, deferred history state may point to a different page than the URL does.
        if current.is_none() {
            browser_url::apply_deferred_state();
        }
        let page = requested_page();
        if let Some(code) = browser_url::current_route().view.language {
            languages::redirect_to(&code);
        }
        match current {
            Some(current) if current != page => reload_if_online(),
            // The other pages have their own drop handlers.
            None if matches!(page, PageKind::Learn | PageKind::Lab) => log_detection::listen_for_dropped_logs(),
            _ => {}
        }
        page
    }
}

/// Returns the page to mount and starts watching the URL. Switching pages reloads the app, to start with clean state.
pub async fn start() -> Result<PageKind, ChunkLoadError> {
    let page = if browser_url::is_default_route() { PageKind::Play } else { resolve_page(None).await? };
    CURRENT_PAGE.set(page);
    add_window_listener("hashchange", move || {
        spawn_local(async move {
            if page != PageKind::Play || !browser_url::is_default_route() {
                drop(resolve_page(Some(page)).await);
            }
        });
    });
    Ok(page)
}
