//! Follows the URL, and replaces the page when the URL names a different one.

use super::outlet::Outlet;
use super::routes::{download_page, load_page, redirect_to_language};
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::retry;
use crate::ui::browser::scope::{BoxedFuture, LatestTask};
use crate::ui::browser::{dom, history};
use conclave_formats::url::PageKind;
use leptos::prelude::*;
use web_sys::Element;

#[derive(Clone, Copy)]
struct Router {
    outlet: Outlet,
    /// The move to the latest URL, while the old page is still shown.
    navigation: LatestTask,
    original_title: StoredValue<String>,
}

/// Shows the page that the URL names in `container`, and follows the URL from then on.
pub fn start(container: Element) {
    let router = Router {
        outlet: Outlet::new(container),
        navigation: LatestTask::default(),
        original_title: StoredValue::new(document().title()),
    };
    add_window_listener("hashchange", move || router.on_url_change());
    router.show_page();
}

impl Router {
    fn show_page(self) {
        self.outlet.show(async move {
            let page = load_page(Callback::new(move |()| self.navigation.start(self.reopen()))).await;
            // The recorded opening takes this as its cue to hand over (src/js/boot/opening).
            dom::query("#loading").iter().for_each(Element::remove);
            page
        });
    }

    fn on_url_change(self) {
        if !self.outlet.has_page() || dom::query(".load-failed-page").is_some() {
            retry::dismiss();
            return self.replace_page();
        }
        if history::current_page() == PageKind::Play && history::is_default_route() {
            return self.navigation.cancel();
        }
        self.navigation.start(async move {
            match needs_new_page().await {
                Ok(true) => self.reopen().await,
                Ok(false) => {}
                Err(_) => history::revert(),
            }
        });
    }

    /// Opens the page that the URL names. The old page stays until the new one's code has arrived.
    async fn reopen(self) {
        match start_opening(self).await {
            Ok(opening) => opening.await,
            Err(_) => history::revert(),
        }
    }

    async fn open_requested_page(self) {
        let page = history::requested_page();
        // An embed stays connected to its host page for as long as its document exists.
        if [page, history::current_page()].contains(&PageKind::Embed) || dom::query(".framed").is_some() {
            return drop(window().location().reload());
        }
        retry::dismiss();
        match download_page(page).await {
            // The old page has written its own URL in the meantime.
            _ if page != history::requested_page() => {}
            Ok(()) => self.replace_page(),
            Err(_) => history::revert(),
        }
    }

    fn replace_page(self) {
        self.outlet.clear();
        history::leave_page();
        document().set_title(&self.original_title.get_value());
        window().scroll_to_with_x_and_y(0.0, 0.0);
        self.show_page();
    }
}

chunk! { address:
    /// Keeps the URL parser out of the first load.
    fn start_opening(router: Router) -> BoxedFuture<()> { Box::pin(router.open_requested_page()) }
}

chunk! { address:
    /// Whether the current page can't follow the new URL by itself.
    fn needs_new_page() -> bool {
        redirect_to_language();
        let page = history::requested_page();
        page != history::current_page() || matches!(page, PageKind::Compare | PageKind::Embed | PageKind::Lab)
    }
}
