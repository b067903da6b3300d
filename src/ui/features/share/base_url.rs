//! The base URL for shared links, which the user can change if the app is published somewhere else.

use super::choices::Choices;
use crate::ui::browser::history::app_base_url;
use conclave_text::t;
use leptos::prelude::*;

/// The URL of the app that generated links and embeds point to. All tabs of the Share dialog use this setting.
#[derive(Clone, Copy)]
pub struct BaseUrl {
    /// The URL of the app's directory, with a trailing slash. Shared links start with it.
    pub url: RwSignal<String>,
    is_invalid: RwSignal<bool>,
}

impl BaseUrl {
    #[allow(clippy::new_without_default)]
    pub fn new() -> BaseUrl {
        BaseUrl {
            url: Choices::from_context().for_all_runs("base-url", app_base_url()),
            is_invalid: RwSignal::new(false),
        }
    }

    fn set_from_input(&self, input: &str) {
        let url = conclave_state::base_url::parse(input, &app_base_url());
        self.is_invalid.set(url.is_none());
        if let Some(url) = url {
            self.url.set(url);
        }
    }
}

#[component]
pub fn BaseUrlField(base_url: BaseUrl) -> impl IntoView {
    let is_file = app_base_url().starts_with("file:");
    let hint = move || match base_url.is_invalid.get() {
        true => t!("share-base-url-invalid"),
        false if is_file && base_url.url.with(|url| url.starts_with("file:")) => t!("share-base-url-local"),
        false => "",
    };
    view! {
        <div class="share-published">
            <label class="field">{t!("share-base-url")}
                <input class="pick" data-act="Published" inputmode="url" spellcheck="false" autocapitalize="off" aria-invalid=move || base_url.is_invalid.get().to_string() prop:value=base_url.url on:change=move |event| base_url.set_from_input(&event_target_value(&event))/>
            </label>
            <p class="hint" role="status">{hint}</p>
        </div>
    }
}

/// Warns that a snippet points to an address which readers can't reach.
#[component]
pub fn LocalUrlWarning(base_url: BaseUrl) -> impl IntoView {
    move || {
        let url = base_url.url.get();
        conclave_state::base_url::is_local(&url)
            .then(|| view! { <p class="hint wrong">{t!("share-snippet-local", url)}</p> })
    }
}
