//! A printable question about a run's first election, with an answer key on a separate page.

use crate::ui::pages::learn::content_loader::{load_local, render_loaded};
use crate::ui::pages::learn::figure::{AnswerLines, FigureView, SheetHeading, load_styles};
use crate::ui::pages::learn::lesson::teacher_notes::print;
use conclave_engine::playback::Recording;
use conclave_formats::link::ShareLink;
use conclave_learn::exercise::submission::parse_submission;
use conclave_learn::homework::Homework;
use conclave_learn::scenes::MAX_TITLE_CHARS;
use conclave_text::t;
use leptos::prelude::*;

/// `run` is a share link's payload.
#[component]
pub fn HomeworkPage(run: String) -> impl IntoView {
    let styles = load_styles();
    render_loaded(load_local(move || parse_submission(&run)), move |run: Recording| {
        render_loaded(styles, move |styles| {
            let play_url = format!("#/play?s={}", ShareLink::from_recording(run.clone(), 0).encode());
            let sheet = match Homework::new(&run, styles.sheets()) {
                Ok(homework) => view! { <HomeworkSheet homework/> }.into_any(),
                Err(error) => {
                    view! { <h1>{t!("homework-title")}</h1><p role="alert">{error.to_string()}</p> }.into_any()
                }
            };
            view! {
                <article class="learn-paper worksheet homework">
                    <p class="crumb no-print"><a href=play_url>{t!("homework-back")}</a></p>
                    {sheet}
                </article>
            }
            .into_any()
        })
    })
}

#[component]
fn HomeworkSheet(homework: Homework) -> impl IntoView {
    let Homework { figure, answer, timeline, warning } = homework;
    let (title, with_answers) = (RwSignal::new(t!("homework-title").to_owned()), RwSignal::new(true));
    let render_row = |(time, text): (String, String)| view! { <tr><th scope="row">{time}</th><td>{text}</td></tr> };
    view! {
        {warning.clone().map(|warning| view! { <p class="homework-warning no-print" role="alert">{warning}</p> })}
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
        <p>{t!("homework-intro")}</p>
        <FigureView figure/>
        <p><b>{t!("homework-question")}</b></p>
        <AnswerLines count=14/>
        <section class="homework-key" hidden=move || !with_answers.get()>
            <h2>{move || t!("worksheet-answer-key", lesson = title.get())}</h2>
            <p><b>{answer}</b></p>
            {warning.map(|warning| view! { <p>{warning}</p> })}
            <table><tbody>{timeline.into_iter().map(render_row).collect_view()}</tbody></table>
        </section>
    }
}
