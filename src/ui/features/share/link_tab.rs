//! The Link tab, which shares the run as a URL or as a single offline file.

use super::base_url::BaseUrl;
use super::offline_export::OfflineExport;
use super::run_links::run_query;
use super::start_position::{EventField, StartPosition, start_options};
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::copy_button::CopyField;
use conclave_formats::link::LONG_LINK_CHARS;
use conclave_formats::url::ViewOptions;
use conclave_text::messages::share_dialog;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn LinkTab(session: Session, base_url: BaseUrl) -> impl IntoView {
    let start = StartPosition::new(session, "link-start", "link-event");
    let protocol = session.setup().with_untracked(|setup| setup.algorithm().id());
    let query = run_query(session);
    let payload = session.link().encode();
    let (exercise_url, homework_url) =
        (format!("#/learn/exercises/new?s={payload}"), format!("#/learn/homework?s={payload}"));
    let limit_error = session.link().check_limits().err();
    let tabs = untrack(|| Overlays::from_context().panels.shared_tabs());
    let tabs = ViewOptions { tabs, ..ViewOptions::default() }.query_suffix();
    let url = Memo::new(move |_| {
        let moment = start.parameter(&query).map_or_else(String::new, |moment| format!("&t={moment}"));
        format!("{}#/play/{protocol}?{query}{moment}{tabs}", base_url.url.get())
    });
    let fragment = Signal::derive(move || url.with(|url| url[url.find('#').unwrap_or(url.len())..].to_owned()));
    let radio = move |(id, name): (&'static str, &'static str)| {
        view! {
            <label class="check"><input type="radio" name="start" data-start=name prop:checked=move || *start.mode.read() == id on:change=move |_| start.mode.set(id.to_owned())/>{name}</label>
        }
    };
    view! {
        <p class="hint">{t!("share-link-hint")}</p>
        <fieldset class="checks">
            <legend>{t!("share-start-at")}</legend>
            {start_options().into_iter().map(radio).collect_view()}
            <EventField start/>
        </fieldset>
        <CopyField text=url label=share_dialog::tabs()[0]/>
        <p class="hint" hidden=move || !session.has_code()>{t!("share-link-code-hint")}</p>
        <p class="hint" hidden=session.with_run(|run| run.source().is_none())>{t!("share-link-file-hint")}</p>
        <p class="hint" data-what="length">{move || share_dialog::link_length_label(url.with(String::len))}</p>
        {limit_error.map(|error| view! { <p class="hint wrong" role="alert">{error.to_string()}</p> })}
        <p class="hint">{move || url.with(|url| if url.len() > LONG_LINK_CHARS && limit_error.is_none() { t!("share-link-too-long") } else { "" })}</p>
        <p class="hint" hidden=move || session.has_code()><a href=exercise_url>{t!("exercise-create-from-run")}</a></p>
        <p class="hint" hidden=move || session.has_code()><a href=homework_url>{t!("homework-create")}</a></p>
        <OfflineExport fragment hint=t!("share-offline-hint")/>
    }
}
