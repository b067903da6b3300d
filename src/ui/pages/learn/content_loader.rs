//! Fetches Learn content on demand from the app's own origin, and renders its loading and error states.

use super::passage;
use crate::ui::browser::fetch::{FetchError, fetch_text};
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::scope::spawn;
use crate::ui::browser::timers::on_next_frame;
use conclave_text::t;
use js_sys::Promise;
use leptos::prelude::*;
use std::fmt::Display;
use wasm_bindgen_futures::JsFuture;

/// The state of content that loads asynchronously.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LoadState<T> {
    Loading,
    Ready(T),
    /// The download failed. It is retried when the browser comes back online.
    Retrying,
    /// Loading failed permanently with this message.
    Failed(String),
}

impl<T, E: Display> From<Result<T, E>> for LoadState<T> {
    fn from(parsed: Result<T, E>) -> Self {
        parsed.map_or_else(|error| Self::Failed(error.to_string()), Self::Ready)
    }
}

/// Fetches and parses `url`.
pub fn fetch<T: Send + Sync + 'static, E: Display + 'static>(
    url: String,
    parse: fn(&str) -> Result<T, E>,
) -> RwSignal<LoadState<T>> {
    let state = RwSignal::new(LoadState::Loading);
    spawn(async move {
        loop {
            let outcome = match fetch_text(&url).await {
                Ok(text) => parse(&text).into(),
                Err(FetchError::NotFound(_)) => LoadState::Failed(t!("learn-no-such-page").into()),
                Err(FetchError::Failed(_)) => LoadState::Retrying,
            };
            let should_retry = matches!(outcome, LoadState::Retrying);
            state.set(outcome);
            if !should_retry {
                return;
            }
            wait_until_online().await;
            state.set(LoadState::Loading);
        }
    });
    state
}

/// The event that triggers a retry. The browser fires it on reconnecting, and the retry button fires it too.
const ONLINE_EVENT: &str = "online";

async fn wait_until_online() {
    let online =
        Promise::new(&mut |resolve, _| add_window_listener(ONLINE_EVENT, move || drop(resolve.call0(&window()))));
    let _ = JsFuture::from(online).await;
}

fn retry() {
    if let Ok(event) = web_sys::Event::new(ONLINE_EVENT) {
        let _ = window().dispatch_event(&event);
    }
}

/// Calls `parse` for content that needs no download, and returns a signal with the result. The call is deferred, as
/// with a download, so that the page resets the previous run first.
pub fn load_local<T: Send + Sync + 'static, E: Display>(
    parse: impl FnOnce() -> Result<T, E> + 'static,
) -> RwSignal<LoadState<T>> {
    let state = RwSignal::new(LoadState::Loading);
    spawn(async move { state.set(parse().into()) });
    state
}

/// Renders the content once it has loaded, and a loading or error message until then.
pub fn render_loaded<T: Clone + Send + Sync + 'static>(
    state: RwSignal<LoadState<T>>,
    render: impl Fn(T) -> AnyView + Send + Sync + 'static,
) -> AnyView {
    (move || match state.get() {
        LoadState::Loading => view! { <p class="learn-wait" role="status">{t!("learn-loading")}</p> }.into_any(),
        LoadState::Retrying => view! {
            <div class="learn-column">
                <p role="alert">{t!("learn-load-failed")}</p>
                <p><button type="button" class="btn primary" on:click=|_| retry()>{t!("notice-retry")}</button></p>
            </div>
        }
        .into_any(),
        LoadState::Failed(message) => render_not_found(message),
        LoadState::Ready(content) => {
            on_next_frame(passage::reveal);
            render(content)
        }
    })
    .into_any()
}

/// Renders a "not found" page with `message` and a link to the lesson index.
pub fn render_not_found(message: String) -> AnyView {
    view! {
        <div class="learn-column">
            <h1>{t!("learn-not-found")}</h1>
            <p role="alert">{message}</p>
            <p><a href="#/learn">{t!("learn-all-lessons")}</a></p>
        </div>
    }
    .into_any()
}
