//! The review view of Practice: the next review, progress totals, and export, import and deletion of the data.

use super::tabs::PracticeTabs;
use super::undo::UndoButton;
use super::{backup, storage};
use crate::ui::browser::decoding::read_file_text;
use crate::ui::browser::scope::{finish_for_app, spawn};
use crate::ui::pages::learn::eviction_note::EvictionNote;
use crate::ui::pages::learn::review::notice::ReviewNotice;
use conclave_state::progress_store::Deletion;
use conclave_text::messages::trainer;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::HtmlInputElement;

#[component]
pub fn TrainerPage() -> impl IntoView {
    let progress = Memo::new(|_| storage::watch());
    let status = RwSignal::new(String::new());
    let render_row = move |(prefix, name): (&'static str, &'static str)| {
        move || {
            let (seen, correct, missed) = progress.read().totals(prefix);
            view! { <tr><th scope="row">{name}</th><td>{seen}</td><td>{correct}</td><td>{missed}</td></tr> }
        }
    };
    let is_new = move || trainer::rows().into_iter().all(|(prefix, _)| progress.read().totals(prefix).0 == 0);
    let on_import = move |event: web_sys::Event| {
        let input: HtmlInputElement = event_target(&event);
        let Some(file) = input.files().and_then(|files| files.get(0)) else { return };
        let message = finish_for_app(async move {
            match read_file_text(&file).await {
                Ok(text) => backup::import(&text),
                Err(error) => error.to_string(),
            }
        });
        spawn(async move { status.set(message.await) });
        // Clear the input so that selecting the same file again fires a change event.
        input.set_value("");
    };
    let on_delete = move |_| {
        storage::delete(&Deletion::All, std::mem::take);
        status.set(t!("trainer-deleted").into());
    };
    let on_undo = Callback::new(move |()| status.set(t!("trainer-restored").into()));
    let on_forget = move |_| {
        storage::forget_deleted();
        status.set(t!("trainer-forgotten").into());
    };
    view! {
        <article class="learn-paper trainer">
            <p class="crumb"><a href="#/learn">{t!("learn-title")}</a></p>
            <h1>{t!("learn-practice")}</h1>
            <PracticeTabs is_review=true/>
            <ReviewNotice/>
            <p>{t!("trainer-intro")}</p>
            <h2 hidden=is_new>{t!("trainer-progress")}</h2>
            <table hidden=is_new>
                <thead><tr>{trainer::columns().map(|name| view! { <th scope="col">{name}</th> }).into_iter().collect_view()}</tr></thead>
                <tbody>{trainer::rows().into_iter().map(render_row).collect_view()}</tbody>
            </table>
            <h2>{t!("trainer-data")}</h2>
            <p>{t!("trainer-privacy")}</p>
            <Show when=backup::has_work><EvictionNote/></Show>
            <div class="go">
                <button class="btn" data-act="Save" on:click=|_| backup::export()>{t!("trainer-export")}</button>
                <label class="btn file-pick">{t!("trainer-import")}<input type="file" accept=".json,application/json" on:change=on_import/></label>
                <button class="btn quiet" data-act="Erase" on:click=on_delete>{t!("trainer-delete")}</button>
            </div>
            <p role="status">{status}</p>
            <Show when=|| storage::can_undo(&Deletion::All)>
                <p>{t!("trainer-deleted-kept")}</p>
                <p class="go">
                    <UndoButton deletion=Deletion::All on_undo/>
                    <button class="linkish" on:click=on_forget>{t!("trainer-forget")}</button>
                </p>
            </Show>
        </article>
    }
}
