//! Fetches Learn content on demand from the app's own origin, and renders its loading and error states.

use conclave_text::t;
use js_sys::Promise;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;

/// The state of content that loads asynchronously.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LoadState<T> {
    Loading,
    Ready(T),
    /// The download failed with this message. It is retried when the browser comes back online.
    Retrying(&'static str),
    /// Loading failed permanently with this message.
    Failed(String),
}

enum FetchError {
    /// The download failed, but a retry may succeed.
    Transient(&'static str),
    /// The file doesn't exist or can't be parsed.
    Permanent(String),
}

impl From<String> for FetchError {
    fn from(message: String) -> FetchError {
        FetchError::Permanent(message)
    }
}

/// Fetches and parses `url`. The result is dropped if the user has left the page by then.
pub fn fetch<T: Clone + Send + Sync + 'static>(
    url: String,
    parse: fn(&str) -> Result<T, String>,
) -> RwSignal<LoadState<T>> {
    let state = RwSignal::new(LoadState::Loading);
    leptos::task::spawn_local(async move {
        loop {
            let (outcome, should_retry) = match fetch_text(&url).await.and_then(|text| Ok(parse(&text)?)) {
                Ok(content) => (LoadState::Ready(content), false),
                Err(FetchError::Permanent(message)) => (LoadState::Failed(message), false),
                Err(FetchError::Transient(message)) => (LoadState::Retrying(message), true),
            };
            if state.try_set(outcome).is_some() || !should_retry {
                return;
            }
            wait_until_online().await;
            if state.try_set(LoadState::Loading).is_some() {
                return;
            }
        }
    });
    state
}

/// The event that triggers a retry. The browser fires it on reconnecting, and the retry button fires it too.
const ONLINE_EVENT: &str = "online";

async fn wait_until_online() {
    let online =
        Promise::new(&mut |resolve, _| drop(window().add_event_listener_with_callback(ONLINE_EVENT, &resolve)));
    let _ = JsFuture::from(online).await;
}

fn retry() {
    if let Ok(event) = web_sys::Event::new(ONLINE_EVENT) {
        let _ = window().dispatch_event(&event);
    }
}

/// Parses content that needs no download. Like `fetch`, it finishes only after the page has reset the previous run.
pub fn load_local<T: Clone + Send + Sync + 'static>(
    parse: impl FnOnce() -> Result<T, String> + 'static,
) -> RwSignal<LoadState<T>> {
    let state = RwSignal::new(LoadState::Loading);
    leptos::task::spawn_local(async move {
        let outcome = parse().map_or_else(LoadState::Failed, LoadState::Ready);
        let _ = state.try_set(outcome);
    });
    state
}

async fn fetch_text(url: &str) -> Result<String, FetchError> {
    let transient = || FetchError::Transient(t!("learn-load-failed"));
    let response = JsFuture::from(window().fetch_with_str(url)).await.map_err(|_| transient())?;
    let response: web_sys::Response = response.dyn_into().map_err(|_| transient())?;
    if response.status() == 404 {
        return Err(FetchError::Permanent(t!("learn-no-such-page").into()));
    }
    if !response.ok() {
        return Err(transient());
    }
    let text = JsFuture::from(response.text().map_err(|_| transient())?).await.map_err(|_| transient())?;
    text.as_string().ok_or_else(transient)
}

/// Renders the content once it has loaded, and a loading or error message until then.
pub fn render_loaded<T: Clone + Send + Sync + 'static>(
    state: RwSignal<LoadState<T>>,
    render: impl Fn(T) -> AnyView + Send + Sync + 'static,
) -> AnyView {
    (move || match state.get() {
        LoadState::Loading => view! { <p class="learn-wait" role="status">{t!("learn-loading")}</p> }.into_any(),
        LoadState::Retrying(message) => view! {
            <div class="learn-column">
                <p role="alert">{message}</p>
                <p><button type="button" class="btn primary" on:click=|_| retry()>{t!("learn-try-again")}</button></p>
            </div>
        }
        .into_any(),
        LoadState::Failed(message) => render_not_found(message),
        LoadState::Ready(content) => render(content),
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
