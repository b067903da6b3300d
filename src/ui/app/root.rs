//! The root component, which mounts the page that the URL names.
//!
//! Most visits use the default URL, which shows a running cluster using only the initial download. Any other URL needs
//! the lazily loaded `deep_link` module.

use super::preferences::{Preferences, prefers_reduced_motion};
use crate::ui::loading::{catalogs, chunk_macro, lazy_chunks};
use crate::ui::pages::play::{PlayOptions, play_page};
use crate::ui::pages::{lab, learn};
use crate::ui::piece::{Piece, html};
use crate::ui::routing::navigation::Alerts;
use crate::ui::routing::{browser_url, deep_link, router};
use crate::ui::session::Session;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::setup::Setup;
use conclave_formats::url::PageKind;
use conclave_text::t;
use leptos::prelude::*;
use leptos::task::spawn_local_scoped;

/// Creates the root element. The page is mounted in it once its code and catalogs have loaded.
pub fn app() -> Piece {
    let root = html("div", "held");
    let container = root.clone();
    spawn_local_scoped(async move {
        if catalogs::load_startup().await.is_err() {
            // Without a catalog there is no text for the error. assets/boot.js has its own.
            let _ = web_sys::Event::new("conclave-load-failed").map(|event| window().dispatch_event(&event));
            return;
        }
        let children = load_page().await.unwrap_or_else(|_| vec![html("p", "empty").text(t!("notice-load-failed"))]);
        let _ = container.put_all(children);
        // Remove the static image of a cluster that was shown during loading.
        if let Some(placeholder) = document().get_element_by_id("still") {
            placeholder.remove();
        }
    });
    root
}

/// Loads the chunks that the current route needs and builds its page.
async fn load_page() -> Result<Vec<Piece>, chunk_macro::ChunkLoadError> {
    let style_loaded = lazy_chunks::load_style("controls");
    let page = router::start().await?;
    if browser_url::is_default_route() {
        return Ok(default_page());
    }
    style_loaded.await;
    match page {
        PageKind::Play | PageKind::Embed | PageKind::Logs => browser_url::load_engines().await?,
        _ => lazy_chunks::load_all_protocols().await?,
    }
    match page {
        PageKind::Learn => Ok(vec![lazy_chunks::with_style("learn", Box::pin(learn::load_page())).await?]),
        PageKind::Lab => Ok(vec![lab::load_page().await?]),
        _ => deep_link::open_page().await,
    }
}

fn default_page() -> Vec<Piece> {
    let algorithm = Algorithm::all().next().expect("at least one algorithm is registered");
    let session = Session::new(Setup::default_for(algorithm), !prefers_reduced_motion());
    let preferences = Preferences::load(None, false, true);
    play_page(
        session,
        PlayOptions {
            preferences,
            alerts: Alerts::new(),
            appearance_query: String::new(),
            locked: false,
            is_default_route: true,
        },
    )
}
