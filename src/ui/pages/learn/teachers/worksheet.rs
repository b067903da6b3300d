//! A lesson's printable worksheet, with an optional answer key on a separate page.

use super::question_sheet::answer_key_choice;
use crate::ui::pages::learn::content_loader::{LoadState, fetch, render_loaded};
use crate::ui::pages::learn::figure::{AnswerLines, FigureView, SheetHeading, load_styles};
use crate::ui::pages::learn::lesson::teacher_notes::print;
use conclave_learn::lesson::parse_lesson;
use conclave_learn::practice::parse_situations;
use conclave_learn::prediction::Choice;
use conclave_learn::worksheet::{PredictionTask, Worksheet, parse_plans};
use conclave_text::t;
use leptos::prelude::*;

const LETTERS: [&str; 4] = ["A", "B", "C", "D"];

#[component]
pub fn WorksheetPage(id: String) -> impl IntoView {
    let lesson = fetch(format!("lessons/{id}.json"), parse_lesson);
    let plans = fetch("lessons/worksheets.json".into(), parse_plans);
    let practice = fetch("lessons/practice.json".into(), parse_situations);
    let styles = load_styles();
    let id = StoredValue::new(id);
    render_loaded(lesson, move |lesson| {
        let lesson = StoredValue::new(lesson);
        render_loaded(plans, move |plans| {
            let plans = StoredValue::new(plans);
            render_loaded(practice, move |practice| {
                render_loaded(styles, move |styles| {
                    let (id, lesson) = (id.get_value(), lesson.get_value());
                    let sheet = plans.with_value(|plans| plans.build(&id, &lesson, &practice, styles.sheets()));
                    render_loaded(RwSignal::new(LoadState::from(sheet)), move |sheet| {
                        view! { <WorksheetView id=id.clone() title=lesson.title.clone() sheet/> }.into_any()
                    })
                })
            })
        })
    })
}

#[component]
fn WorksheetView(id: String, title: String, sheet: Worksheet) -> impl IntoView {
    let with_answers = answer_key_choice(false);
    let answer_key = view! { <AnswerKey title=title.clone() sheet=sheet.clone()/> };
    let render_open =
        |(question, _): (String, String)| view! { <li><p><b>{question}</b></p><AnswerLines count=2/></li> };
    view! {
        <article class="learn-paper worksheet" class:with-answers=with_answers>
            <p class="crumb no-print"><a href="#/learn/teachers">{t!("teachers-title")}</a></p>
            <div class="go no-print">
                <button class="btn primary" data-act="Print" on:click=|_| print()>{t!("learn-print")}</button>
                <a class="btn" href=format!("#/learn/{id}/1")>{t!("learn-open-lesson")}</a>
                <label class="point"><input type="checkbox" data-act="Answers" prop:checked=with_answers on:change=move |event| with_answers.set(event_target_checked(&event))/><span>{t!("worksheet-include-answers")}</span></label>
            </div>
            <SheetHeading title/>
            <p class="sheet-legend">{t!("worksheet-instructions")}" "{t!("worksheet-legend")}</p>
            <ol class="tasks">
                {sheet.predictions.into_iter().map(|task| view! { <PredictionItem task/> }).collect_view()}
                {sheet.open_questions.into_iter().map(render_open).collect_view()}
            </ol>
            {answer_key}
        </article>
    }
}

#[component]
fn PredictionItem(task: PredictionTask) -> impl IntoView {
    let render_choice = |(letter, choice): (&'static str, Choice)| {
        view! { <li><span><b>{letter}". "{choice.label}</b><small>{choice.detail}</small></span></li> }
    };
    view! {
        <li>
            <p>{task.intro}</p>
            <FigureView figure=task.figure/>
            <p><b>{task.question.prompt}</b></p>
            <ul class="boxes">{LETTERS.into_iter().zip(task.question.choices).map(render_choice).collect_view()}</ul>
        </li>
    }
}

#[component]
fn AnswerKey(title: String, sheet: Worksheet) -> impl IntoView {
    let render_prediction = |PredictionTask { question, explanation, link, .. }| {
        let label = question.answer().label.clone();
        view! {
            <li>
                <p>{question.prompt}</p>
                <p><b>{LETTERS[question.correct]}". "{label}"."</b>" "{explanation}</p>
                <p class="no-print"><a href=format!("#/play?s={}", link.encode())>{t!("worksheet-watch")}</a></p>
            </li>
        }
    };
    let render_open = |(question, answer): (String, String)| view! { <li><p><b>{question}</b></p><p>{answer}</p></li> };
    view! {
        <section class="answers">
            <h2>{t!("worksheet-answer-key", lesson = title)}</h2>
            <ol class="tasks">
                {sheet.predictions.into_iter().map(render_prediction).collect_view()}
                {sheet.open_questions.into_iter().map(render_open).collect_view()}
            </ol>
        </section>
    }
}
