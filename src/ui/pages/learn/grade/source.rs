//! The ways to open a class's answers, and the bar that names what is open.

use super::drop_and_paste::open_pasted;
use super::exercise_picker::{OwnExercise, TeacherExercise};
use super::select::FileButton;
use super::state::GradeState;
use crate::ui::browser::dom;
use crate::ui::browser::storage::{storage_key, tab_work};
use conclave_learn::gradebook::{MAX_FILE_BYTES, MAX_ROWS};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

const PASTED_KEY: &str = storage_key!("pasted-answers");

#[component]
pub fn SourcePicker(state: GradeState) -> impl IntoView {
    let pasted = RwSignal::new(tab_work::read(PASTED_KEY).unwrap_or_default());
    let on_input = move |event| {
        let text = event_target_value(&event);
        if text.is_empty() {
            tab_work::write(PASTED_KEY, None);
        } else {
            tab_work::keep_in_memory(PASTED_KEY, &text);
        }
        pasted.set(text);
    };
    let on_submit = move |event: web_sys::SubmitEvent| {
        event.prevent_default();
        tab_work::write(PASTED_KEY, None);
        open_pasted(state, pasted.get_untracked());
    };
    view! {
        <div class="grade-start">
            <section class="grade-drop">
                <h2>{t!("gradebook-drop")}</h2>
                <p>{t!("gradebook-formats", megabytes = MAX_FILE_BYTES >> 20, thousands = MAX_ROWS / 1_000)}</p>
                <div class="grade-actions">
                    <FileButton label=t!("gradebook-choose-file") act="AnswersFile" accept=".csv,.tsv,.txt,.xlsx" primary=true on_pick=Callback::new(move |file| state.open_file(file))/>
                    <button type="button" class="btn" data-act="Sample" on:click=move |_| state.open_sample()>{t!("gradebook-try-sample")}</button>
                </div>
                <p><b>{t!("gradebook-privacy")}</b></p>
            </section>
            <form class="grade-paste" on:submit=on_submit>
                <label class="grade-field"><span>{t!("gradebook-paste-label")}</span>
                    <textarea data-act="Pasted" rows="5" wrap="off" spellcheck="false" prop:value=pasted on:input=on_input></textarea>
                </label>
                <button type="submit" class="btn" data-act="GradePasted">{t!("gradebook-grade-pasted")}</button>
            </form>
        </div>
        <section class="grade-card">
            <TeacherExercise state/>
            <OwnExercise state/>
        </section>
    }
}

#[component]
pub fn SourceBar(state: GradeState) -> impl IntoView {
    let name = move || state.setup().source().map(|source| source.name.clone());
    let count = move || state.setup().sheet().map(|sheet| t!("gradebook-row-count", count = sheet.student_count()));
    // The control that opened the file is gone, so keyboard users continue from here.
    let summary = NodeRef::<html::P>::new();
    Effect::new(move |_| summary.get().map(|summary| summary.focus()));
    let close = move |_| {
        state.close();
        dom::focus_after_render(".grade-drop input");
    };
    view! {
        <div class="grade-source">
            <p node_ref=summary tabindex="-1"><b>{name}</b><span>{count}</span><span>{t!("gradebook-privacy")}</span></p>
            <button type="button" class="btn" data-act="Close" on:click=close>{t!("gradebook-start-over")}</button>
        </div>
    }
}
