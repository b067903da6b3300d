//! Loads protocols, UI and style sheets on demand, so that the first render doesn't wait for them.
//!
//! Code moves into a chunk only if nothing outside the chunk uses it, so a chunk pays off when it shares little code.

use super::chunk_macro::{ChunkLoadError, part};
use crate::ui::fact::Fact;
use crate::ui::piece::{Piece, html, keep};
use crate::ui::session::Session;
use conclave_engine::playback::recording::Recording;
use conclave_engine::scenarios::algorithm_registry::{self, Algorithm};
use conclave_engine::scenarios::scenario::Scenario;
use conclave_formats::url::parser::Url;
use conclave_render::stage::layout::row;
use conclave_text::headline::notes;
use conclave_text::t;
use js_sys::{Promise, Reflect};
use leptos::prelude::*;
use leptos::reactive::computed::ScopedFuture;
use leptos::task::spawn_local;
use std::pin::Pin;
use wasm_bindgen_futures::JsFuture;

macro_rules! engines {
    ($first:ident $first_key:literal $first_module:ident::$first_process:ident;
     $($id:ident $key:literal $module:ident::$process:ident;)*) => {
        $(part! { $id:
            fn $id() -> () {
                algorithm_registry::register::<conclave_engine::protocols::$module::$process>(stringify!($id));
                row::register();
                notes::install(&notes::NOTES);
            }
        })*

        part! { rules:
            /// Loads the default protocol's full engine, which can disable rules and change membership.
            pub fn rules() -> () {
                notes::install(&notes::NOTES);
            }
        }

        /// Loads a protocol's engine and text.
        pub async fn family(algorithm: Algorithm) -> Result<(), ChunkLoadError> {
            match algorithm.id() {
                _ if algorithm.is_loaded() => Ok(()),
                $(stringify!($id) => $id().await,)*
                _ => Err(ChunkLoadError),
            }
        }
    };
}
conclave_engine::for_all_protocols!(engines);

/// Calls `on_ready` once the protocol has loaded. Shows a notice if loading fails.
pub fn with_protocol(session: Session, algorithm: Algorithm, on_ready: impl FnOnce() + 'static) {
    if algorithm.is_loaded() {
        return on_ready();
    }
    spawn_local(async move {
        match family(algorithm).await {
            Ok(()) => on_ready(),
            Err(ChunkLoadError) => session.show_notice(t!("notice-load-failed").into()),
        }
    });
}

/// Loads every protocol, for input that may name any of them.
pub async fn load_all_protocols() -> Result<(), ChunkLoadError> {
    // Start all downloads before awaiting any. Use the browser's executor, because workers have no other.
    Algorithm::all()
        .for_each(|algorithm| wasm_bindgen_futures::spawn_local(async move { drop(family(algorithm).await) }));
    for algorithm in Algorithm::all() {
        family(algorithm).await?;
    }
    Ok(())
}

/// Loads every protocol and the full engine, as needed to parse an arbitrary import.
pub async fn load_all_engines() -> Result<(), ChunkLoadError> {
    rules().await?;
    load_all_protocols().await
}

/// Loads every protocol, plus the full engine if the experiment's text mentions a feature that needs it.
pub async fn load_engines_for(experiment: &str) -> Result<(), ChunkLoadError> {
    let full_engine_keywords =
        ["without", "read", "priority", "member", "learner", "\"add\"", "promote", "remove", "voters", "snapshot"];
    if full_engine_keywords.iter().any(|keyword| experiment.contains(keyword)) || Url::looks_like_url(experiment) {
        rules().await?;
    }
    load_all_protocols().await
}

/// Whether the engines loaded so far can run this scenario.
pub fn can_play(scenario: &Scenario) -> bool {
    Recording::new(scenario.clone()).validate().is_ok() && scenario.open().is_ok()
}

/// Calls `on_ready` once an engine that can run the scenario has loaded. Shows a notice if loading fails.
pub fn with_engine(session: Session, scenario: &Scenario, on_ready: impl FnOnce() + 'static) {
    if can_play(scenario) {
        return on_ready();
    }
    spawn_local(async move {
        match rules().await {
            Ok(()) => on_ready(),
            Err(ChunkLoadError) => session.show_notice(t!("notice-load-failed").into()),
        }
    });
}

/// Resolves to an element once its chunk has loaded.
pub type ElementFuture = Pin<Box<dyn Future<Output = Result<Piece, ChunkLoadError>>>>;

/// Starts loading an element's chunk.
pub type ElementLoader = Box<dyn Fn(Session) -> ElementFuture>;

/// Loads a style sheet in parallel with an element, and resolves when both are ready.
pub fn with_style(sheet: &'static str, future: ElementFuture) -> ElementFuture {
    let style_loaded = load_style(sheet);
    Box::pin(async move {
        let element = future.await?;
        style_loaded.await;
        Ok(element)
    })
}

/// Activates a deferred style sheet (`LATER` in scripts/parts.mjs). Also resolves if loading fails, because an unstyled
/// page is better than none.
pub fn load_style(sheet: &str) -> Pin<Box<dyn Future<Output = ()>>> {
    let link = document().query_selector(&format!("link[href^='./{sheet}-']")).ok().flatten();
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

/// Loads an element when `should_load` first returns true, and leaves it mounted. Calls `on_failure` if loading fails.
pub fn lazy(
    session: Session,
    should_load: Box<dyn Fn() -> bool>,
    on_failure: Box<dyn Fn()>,
    load: ElementLoader,
) -> Piece {
    lazy_in(html("div", "held"), session, should_load, on_failure, load)
}

/// Like `lazy`, but mounts the element in `container`.
pub fn lazy_in(
    container: Piece,
    session: Session,
    should_load: Box<dyn Fn() -> bool>,
    on_failure: Box<dyn Fn()>,
    load: ElementLoader,
) -> Piece {
    let (parent, owner) = (container.clone(), Owner::current().unwrap_or_default());
    let on_failure = StoredValue::new_local(on_failure);
    let is_requested = StoredValue::new_local(false);
    keep(move || {
        if !should_load() || is_requested.get_value() {
            return;
        }
        is_requested.set_value(true);
        let future = owner.with(|| ScopedFuture::new(load(session)));
        let parent = parent.clone();
        spawn_local(async move {
            match future.await {
                Ok(element) => drop(parent.put(element)),
                Err(ChunkLoadError) => {
                    is_requested.set_value(false);
                    on_failure.with_value(|on_failure| on_failure());
                    session.show_notice(t!("notice-load-failed").into());
                }
            }
        });
    });
    container
}

/// Loads an overlay when it first opens, and closes it again if loading fails.
pub fn lazy_overlay(session: Session, overlay: Fact<bool>, load: fn(Session) -> ElementFuture) -> Piece {
    lazy(session, Box::new(move || overlay.get()), Box::new(move || overlay.set(false)), Box::new(load))
}
