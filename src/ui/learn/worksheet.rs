//! A printable worksheet with a lesson's questions, and an optional answer key on a separate page.

use super::content_loader::{fetch, render_loaded};
use super::teacher_notes::print;
use conclave_learn::lesson::{Lesson, parse_lesson};
use conclave_learn::prediction::{self, Moment};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn WorksheetPage(id: String) -> impl IntoView {
    let lesson = fetch(format!("lessons/{id}.json"), parse_lesson);
    render_loaded(lesson, move |lesson| view! { <WorksheetView id=id.clone() lesson/> }.into_any())
}

/// One worksheet question. `choices` is empty for an open question.
struct Task {
    /// The introductory text that gives the context for this worksheet question.
    intro: String,
    prompt: String,
    choices: Vec<String>,
    answer: String,
}

fn collect_tasks(lesson: &Lesson) -> Vec<Task> {
    let stops = lesson.walkthrough.resolve_stops().unwrap_or_default();
    let predictions = lesson.walkthrough.steps.iter().zip(&stops).filter_map(|(step, stop)| {
        let moment = Moment { at: stop.at, events: stop.events };
        let question =
            prediction::build_question(&lesson.walkthrough.recording, moment, step.question_kind.as_ref()?).ok()?;
        let correct = question.choices.get(question.correct)?;
        Some(Task {
            intro: stop.caption.clone(),
            prompt: question.prompt,
            answer: format!("{}. {}", correct.label, correct.feedback),
            choices: question.choices.iter().map(|choice| choice.label.clone()).collect(),
        })
    });
    let open_questions = lesson.teacher.questions.iter().map(|(prompt, answer)| Task {
        intro: String::new(),
        prompt: prompt.clone(),
        choices: Vec::new(),
        answer: answer.clone(),
    });
    predictions.chain(open_questions).collect()
}

#[component]
fn WorksheetView(id: String, lesson: Lesson) -> impl IntoView {
    let with_answers = RwSignal::new(false);
    let tasks = collect_tasks(&lesson);
    let task = |task: &Task| {
        let lines_class = if task.choices.is_empty() { "lines" } else { "lines none" };
        view! {
            <li>
                <p>{task.intro.clone()}</p>
                <p><b>{task.prompt.clone()}</b></p>
                <ul class="boxes">{task.choices.iter().map(|choice| view! { <li>{choice.clone()}</li> }).collect_view()}</ul>
                <div class=lines_class></div>
            </li>
        }
    };
    let render_answer =
        |task: &Task| view! { <li><p><b>{task.prompt.clone()}</b></p><p>{task.answer.clone()}</p></li> };
    view! {
        <article class="learn-paper worksheet" class:with-answers=with_answers>
            <p class="crumb no-print"><a href=format!("#/learn/{id}/1")>{t!("learn-open-lesson")}</a>" "<button class="linkish" on:click=|_| print()>{t!("learn-print")}</button></p>
            <p class="no-print"><label class="point"><input type="checkbox" data-act="Answers" on:change=move |event| with_answers.set(event_target_checked(&event))/><span>{t!("worksheet-include-answers")}</span></label></p>
            <h1>{lesson.title.clone()}</h1>
            <p class="name-line">{t!("worksheet-name-and-date")}</p>
            <ol class="states tasks">{tasks.iter().map(task).collect_view()}</ol>
            <section class="answers">
                <h2>{t!("worksheet-answer-key", lesson = lesson.title)}</h2>
                <ol class="states">{tasks.iter().map(render_answer).collect_view()}</ol>
            </section>
        </article>
    }
}
