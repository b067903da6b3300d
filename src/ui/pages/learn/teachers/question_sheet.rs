//! The frame of a printable question about a run, with an answer key on a separate page.

use crate::ui::browser::history;
use crate::ui::browser::storage::{storage_key, tab_work};
use crate::ui::pages::learn::figure::SheetHeading;
use crate::ui::pages::learn::lesson::teacher_notes::print;
use conclave_engine::playback::Recording;
use conclave_formats::link::ShareLink;
use conclave_learn::scenes::MAX_TITLE_CHARS;
use conclave_text::t;
use leptos::prelude::*;

/// The page around `sheet`, with a link back to `run`.
pub fn question_page(run: &Recording, sheet: AnyView) -> AnyView {
    let play_url = format!("#/play?s={}", ShareLink::from_recording(run.clone(), 0).encode());
    view! {
        <article class="learn-paper worksheet homework">
            <p class="crumb no-print"><a href=play_url>{t!("homework-back")}</a></p>
            {sheet}
        </article>
    }
    .into_any()
}

/// Says why a run has no such question.
pub fn no_question(title: &'static str, reason: String) -> AnyView {
    view! { <h1>{title}</h1><p role="alert">{reason}</p> }.into_any()
}

/// Whether the sheet on this page includes its answer key.
pub fn answer_key_choice(default: bool) -> RwSignal<bool> {
    tab_work::value([storage_key!("sheet-answers"), &history::hash()].concat(), default)
}

/// The teacher can change the `title`. `includes_key` says whether the sheet opens with its answer key.
pub fn question_sheet(title: &str, question: AnyView, key: AnyView, includes_key: bool) -> AnyView {
    let title = tab_work::field([storage_key!("sheet-title"), &history::hash()].concat(), title);
    let with_answers = answer_key_choice(includes_key);
    view! {
        <div class="go no-print">
            <button class="btn primary" data-act="Print" on:click=|_| print()>{t!("learn-print")}</button>
            <label class="homework-title">
                {t!("exercise-new-title")}
                <input class="pick" type="text" maxlength=MAX_TITLE_CHARS prop:value=title on:input=move |event| title.set(event_target_value(&event))/>
            </label>
            <label class="point">
                <input type="checkbox" data-act="Answers" prop:checked=with_answers on:change=move |event| with_answers.set(event_target_checked(&event))/>
                <span>{t!("worksheet-include-answers")}</span>
            </label>
        </div>
        {move || view! { <SheetHeading title=title.get()/> }}
        {question}
        <section class="homework-key" hidden=move || !with_answers.get()>
            <h2>{move || t!("worksheet-answer-key", lesson = title.get())}</h2>
            {key}
        </section>
    }
    .into_any()
}
