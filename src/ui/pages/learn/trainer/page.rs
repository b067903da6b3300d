//! The review view of Practice: questions due for review, progress totals, and export, import and deletion of the data.

use super::tabs::PracticeTabs;
use super::{backup, storage};
use crate::ui::browser::scope::{finish_for_app, spawn};
use crate::ui::pages::learn::content_loader::{fetch, render_loaded};
use conclave_learn::interview::{InterviewIndex, parse_index};
use conclave_text::messages::trainer;
use conclave_text::t;
use leptos::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlInputElement;

const INTERVIEW_PREFIX: &str = "interview/";
const PRACTICE_PREFIX: &str = "practice/";

#[component]
pub fn TrainerPage() -> impl IntoView {
    let index = fetch("interview/index.json".into(), parse_index);
    render_loaded(index, |index| view! { <TrainerView index/> }.into_any())
}

#[component]
fn TrainerView(index: InterviewIndex) -> impl IntoView {
    let progress = Memo::new(|_| storage::watch());
    let status = RwSignal::new(String::new());
    let index = StoredValue::new(index);
    let card_title = move |id: &str| {
        let card_id = id.trim_start_matches(INTERVIEW_PREFIX).to_owned();
        index.with_value(|index| index.questions.iter().find(|card| card.id == card_id).map(|card| card.title.clone()))
    };
    let render_due = move || {
        let progress = progress.get();
        let due = progress.due(INTERVIEW_PREFIX, storage::now_s());
        let items: Vec<_> = due.iter().filter_map(|id| Some((format!("#/learn/{id}"), card_title(id)?))).collect();
        let practice_count = progress.due(PRACTICE_PREFIX, storage::now_s()).len();
        if items.is_empty() && practice_count == 0 {
            return view! { <p>{t!("trainer-nothing-due")}</p> }.into_any();
        }
        let render_item = |(href, title): (String, String)| view! { <li><a href=href>{title}</a></li> };
        view! {
            <ol class="question-list">
                {items.into_iter().map(render_item).collect_view()}
                {(practice_count > 0).then(|| view! { <li><a href="#/learn/practice">{t!("trainer-due-practice", count = practice_count)}</a></li> })}
            </ol>
        }
        .into_any()
    };
    let scheduled_text = move || {
        let (progress, now) = (progress.get(), storage::now_s());
        trainer::due_later(progress.scheduled("").filter(|&(at, _)| at > now).count())
    };
    let render_row = move |(prefix, name): (&'static str, &'static str)| {
        let totals = move || progress.with(|progress| progress.totals(prefix));
        view! { <tr><th scope="row">{name}</th><td>{move || totals().0}</td><td>{move || totals().1}</td><td>{move || totals().2}</td></tr> }
    };
    let is_new = move || trainer::rows().into_iter().all(|(prefix, _)| progress.read().totals(prefix).0 == 0);
    let on_import = move |event: web_sys::Event| {
        let input: HtmlInputElement = event_target(&event);
        let Some(file) = input.files().and_then(|files| files.get(0)) else { return };
        let message = finish_for_app(async move {
            let text = JsFuture::from(file.text()).await.ok().and_then(|text| text.as_string()).unwrap_or_default();
            backup::import(&text)
        });
        spawn(async move { status.set(message.await.into()) });
        // Clear the input so that selecting the same file again fires a change event.
        input.set_value("");
    };
    let on_delete = move |_| {
        storage::clear();
        status.set(t!("trainer-deleted").into());
    };
    view! {
        <article class="learn-paper trainer">
            <p class="crumb"><a href="#/learn">{t!("learn-title")}</a></p>
            <h1>{t!("learn-practice")}</h1>
            <PracticeTabs is_review=true/>
            <p>{t!("trainer-intro")}</p>
            <h2>{t!("trainer-due")}</h2>
            {render_due}
            <p>{scheduled_text}</p>
            <h2 hidden=is_new>{t!("trainer-progress")}</h2>
            <table hidden=is_new>
                <thead><tr>{trainer::columns().map(|name| view! { <th scope="col">{name}</th> }).into_iter().collect_view()}</tr></thead>
                <tbody>{trainer::rows().into_iter().map(render_row).collect_view()}</tbody>
            </table>
            <h2>{t!("trainer-data")}</h2>
            <p>{t!("trainer-privacy")}</p>
            <div class="go">
                <button class="btn" data-act="Save" on:click=|_| backup::export()>{t!("trainer-export")}</button>
                <label class="btn file-pick">{t!("trainer-import")}<input type="file" accept=".json,application/json" on:change=on_import/></label>
                <button class="btn quiet" data-act="Erase" on:click=on_delete>{t!("trainer-delete")}</button>
            </div>
            <p role="status">{status}</p>
        </article>
    }
}
