//! A printable question about a run's first election.

use super::question_sheet::{no_question, question_page, question_sheet};
use crate::ui::pages::learn::content_loader::{load_local, render_loaded};
use crate::ui::pages::learn::figure::{AnswerLines, FigureView, load_styles};
use conclave_engine::playback::Recording;
use conclave_learn::exercise::submission::parse_submission;
use conclave_learn::homework::Homework;
use conclave_text::t;
use leptos::prelude::*;

/// `run` is a share link's payload.
#[component]
pub fn HomeworkPage(run: String) -> impl IntoView {
    let styles = load_styles();
    render_loaded(load_local(move || parse_submission(&run)), move |run: Recording| {
        render_loaded(styles, move |styles| {
            let sheet = match Homework::new(&run, styles.sheets()) {
                Ok(homework) => view! { <HomeworkSheet homework/> }.into_any(),
                Err(error) => no_question(t!("homework-title"), error.to_string()),
            };
            question_page(&run, sheet)
        })
    })
}

#[component]
fn HomeworkSheet(homework: Homework) -> impl IntoView {
    let Homework { figure, answer, timeline, warning } = homework;
    let render_row = |(time, text): (String, String)| view! { <tr><th scope="row">{time}</th><td>{text}</td></tr> };
    let question = view! {
        <p>{t!("homework-intro")}</p>
        <FigureView figure/>
        <p><b>{t!("homework-question")}</b></p>
        <AnswerLines count=14/>
    };
    let key = view! {
        <p><b>{answer}</b></p>
        {warning.clone().map(|warning| view! { <p>{warning}</p> })}
        <table><tbody>{timeline.into_iter().map(render_row).collect_view()}</tbody></table>
    };
    view! {
        {warning.map(|warning| view! { <p class="homework-warning no-print" role="alert">{warning}</p> })}
        {question_sheet(t!("homework-title"), question.into_any(), key.into_any(), true)}
    }
}
