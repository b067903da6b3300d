//! Helpers for the Share dialog's tabs: copying text, downloading files and building URLs.

use crate::ui::session::Session;
use conclave_engine::sim::MILLISECOND;
use conclave_formats::embed::EmbedConfig;
use conclave_formats::url::playback_parameters::format_url_time;
use conclave_formats::url::{fits_short_url, short_url};
use conclave_text::messages::share_dialog;
use conclave_text::t;
use gloo_timers::callback::Timeout;
use leptos::html;
use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos::wasm_bindgen::JsCast;
use wasm_bindgen::prelude::*;

/// A read-only text field with a Copy button.
#[component]
pub fn CopyField(
    #[prop(into)] text: Signal<String>,
    label: &'static str,
    #[prop(default = 3)] rows: u32,
) -> impl IntoView {
    let field: NodeRef<html::Textarea> = NodeRef::new();
    view! {
        <div class="copied">
            <textarea node_ref=field readonly rows=rows aria-label=label spellcheck="false" prop:value=text></textarea>
            <CopyButton text label=t!("share-copy") primary=true field/>
        </div>
    }
}

/// Copies text to the clipboard. If the browser refuses, selects the text in `field` instead.
#[component]
pub fn CopyButton(
    #[prop(into)] text: Signal<String>,
    label: &'static str,
    #[prop(default = false)] primary: bool,
    #[prop(optional)] field: NodeRef<html::Textarea>,
) -> impl IntoView {
    let feedback = RwSignal::new(None::<&'static str>);
    let reset_timer = StoredValue::new_local(None::<Timeout>);
    let copy = move |_| {
        let text = text.get_untracked();
        spawn_local(async move {
            let outcome = write_clipboard(&text).await;
            if let (Err(_), Some(field)) = (&outcome, field.get_untracked()) {
                field.select();
            }
            feedback.set(Some(if outcome.is_ok() { t!("share-copied") } else { t!("share-copy-manually") }));
            reset_timer.set_value(Some(Timeout::new(2_500, move || feedback.set(None))));
        });
    };
    view! {
        <button class="btn" class:primary=primary data-act="Copy" on:click=copy>
            <span aria-live="polite">{move || feedback.get().unwrap_or(label)}</span>
        </button>
    }
}

/// Writes text to the clipboard.
///
/// # Errors
/// Fails if the browser denies clipboard access.
pub async fn write_clipboard(text: &str) -> Result<JsValue, JsValue> {
    let clipboard = window().navigator().clipboard();
    if clipboard.is_undefined() {
        return Err(JsValue::NULL);
    }
    wasm_bindgen_futures::JsFuture::from(clipboard.write_text(text)).await
}

/// Downloads a data URL as a file.
pub fn download_url(url: &str, name: &str) {
    let element = document().create_element("a").ok().and_then(|link| link.dyn_into::<web_sys::HtmlElement>().ok());
    let Some(link) = element else { return };
    let _ = link.set_attribute("href", url);
    let _ = link.set_attribute("download", name);
    link.click();
}

pub fn svg_data_url(svg: &str) -> String {
    format!("data:image/svg+xml,{}", js_sys::encode_uri_component(svg))
}

/// The name for exported files, without an extension, such as `conclave-raft-seed-7`.
pub fn file_stem(session: Session) -> String {
    session.setup.with_untracked(|setup| format!("conclave-{}-seed-{}", setup.algorithm().id(), setup.scenario.seed))
}

/// The URL of the app's directory, or of the file itself if the app was opened from disk.
pub fn app_base_url() -> String {
    let location = window().location();
    let origin = location.origin().unwrap_or_default();
    let path = location.pathname().unwrap_or_default();
    if origin == "null" || origin == "file://" {
        return format!("file://{path}");
    }
    let folder = path.rfind('/').map_or("/", |end| &path[..=end]);
    format!("{origin}{folder}")
}

/// The URL query that reproduces the current run: readable parameters such as `n=5&seed=17` if they describe it fully,
/// and otherwise `s=` followed by the encoded run.
pub fn run_query(session: Session) -> String {
    let has_no_actions = session.action_count() == 0;
    let short_query = session.setup.with_untracked(|setup| {
        let fragment = (has_no_actions && fits_short_url(setup)).then(|| short_url(setup))?;
        let query = fragment.split_once('?')?.1.to_owned();
        // A built-in scenario's ID is enough only if the seed is unchanged.
        let builtin = setup.builtin.map(|builtin| format!("scene={builtin}"));
        let definition = setup.builtin.and_then(conclave_engine::scenarios::builtin::BuiltinScenario::by_id);
        let has_default_seed = definition.is_some_and(|builtin| builtin.scenario().seed == setup.scenario.seed);
        Some(builtin.filter(|_| has_default_seed).unwrap_or(query))
    });
    short_query.unwrap_or_else(|| format!("s={}", session.link().encode()))
}

/// An embed of the current run with the default size and options.
pub fn default_embed(session: Session) -> EmbedConfig {
    let words = session.words();
    session.setup.with_untracked(|setup| {
        let (protocol, scenario) = (setup.algorithm().id(), &setup.scenario);
        EmbedConfig {
            base_url: app_base_url(),
            algorithm_id: protocol.to_owned(),
            run_query: run_query(session),
            options: Vec::new(),
            width: 640,
            height: 400,
            title: share_dialog::frame_title(&scenario.title, &words.algorithm_name(protocol), scenario.nodes),
            image_file: file_stem(session) + ".svg",
        }
    })
}

/// The current position as a `t` parameter: a time, or an event number if more events are due at the same instant.
pub fn time_parameter(session: Session) -> String {
    let now = session.now.get_untracked();
    match session.with_sim(|sim| (sim.next_event_at(), sim.event_count())) {
        (Some(due), events) if due <= now && events > 0 => format!("e{}", events - 1),
        _ => format_url_time(now),
    }
}

/// The current simulated time in whole milliseconds.
pub fn now_ms(session: Session) -> u64 {
    session.now.get_untracked() / MILLISECOND
}
