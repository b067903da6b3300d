//! Loads protocols and style sheets on demand, so that the first render doesn't wait for them.
//!
//! Code moves into a chunk only if nothing outside the chunk uses it, so a chunk pays off when it shares little code.

use super::chunk_macro::{ChunkLoadError, chunk};
use crate::ui::session::Session;
use crate::ui::widgets::dom;
use conclave_engine::scenarios::algorithm_registry::{self, Algorithm};
use conclave_render::stage::layout::row;
use conclave_render::stage::ranking_table;
use conclave_text::{narrators, t};
use js_sys::{Promise, Reflect};
use leptos::task::spawn_local;
use std::pin::Pin;
use wasm_bindgen_futures::JsFuture;

/// Registers the drawing code that a protocol needs beyond Raft's.
macro_rules! register_drawing {
    (zab) => {
        ranking_table::register()
    };
    ($id:ident) => {
        row::register()
    };
}

macro_rules! protocol_chunks {
    ($first:ident $first_key:literal $first_module:ident::$first_process:ident;
     $($id:ident $key:literal $module:ident::$process:ident;)*) => {
        $(chunk! { $id:
            fn $id() -> () {
                algorithm_registry::register::<conclave_engine::protocols::$module::$process>(stringify!($id));
                narrators::register(stringify!($id), narrators::$module::narrator());
                register_drawing!($id);
            }
        })*

        /// Downloads the simulation code and the UI text for `algorithm`, unless they are already loaded.
        pub async fn load_protocol(algorithm: Algorithm) -> Result<(), ChunkLoadError> {
            match algorithm.id() {
                _ if algorithm.is_loaded() => Ok(()),
                $(stringify!($id) => $id().await,)*
                _ => Err(ChunkLoadError),
            }
        }
    };
}
conclave_engine::for_all_protocols!(protocol_chunks);

/// Calls `on_ready` once the protocol has loaded. Shows a notice if loading fails.
pub fn with_protocol(session: Session, algorithm: Algorithm, on_ready: impl FnOnce() + 'static) {
    if algorithm.is_loaded() {
        return on_ready();
    }
    spawn_local(async move {
        match load_protocol(algorithm).await {
            Ok(()) => on_ready(),
            Err(ChunkLoadError) => session.show_notice(t!("notice-load-failed").into()),
        }
    });
}

/// Loads every protocol, for input that may name any of them.
pub async fn load_all_protocols() -> Result<(), ChunkLoadError> {
    // Start all downloads before awaiting any. Use the browser's executor, because workers have no other.
    Algorithm::all()
        .for_each(|algorithm| wasm_bindgen_futures::spawn_local(async move { drop(load_protocol(algorithm).await) }));
    for algorithm in Algorithm::all() {
        load_protocol(algorithm).await?;
    }
    Ok(())
}

/// Activates a deferred style sheet (`LATER` in scripts/parts.mjs). Also resolves if loading fails, because an unstyled
/// page is better than none.
pub fn load_style(sheet: &str) -> Pin<Box<dyn Future<Output = ()>>> {
    let link = dom::query(&format!("link[href^='./{sheet}-']"));
    // In a build without code splitting, the sheet is already active.
    let pending_link = link.filter(|link| Reflect::get(link, &"sheet".into()).is_ok_and(|sheet| sheet.is_null()));
    let loaded = pending_link.map(|link| {
        let loaded = Promise::new(&mut |resolve, _| {
            let _ = link.add_event_listener_with_callback("load", &resolve);
            let _ = link.add_event_listener_with_callback("error", &resolve);
        });
        let _ = link.set_attribute("rel", "stylesheet");
        loaded
    });
    Box::pin(async move {
        if let Some(loaded) = loaded {
            let _ = JsFuture::from(loaded).await;
        }
    })
}
