//! A multiple-choice question about what happens next. After the user chooses, the run plays on to reveal the answer.

use super::player::LessonPlayer;
use crate::ui::pages::learn::entry_state;
use crate::ui::widgets::rule_link::RuleLink;
use conclave_engine::sim::EventId;
use conclave_learn::prediction::{Choice, Question};
use conclave_render::model::escape_xml;
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

const STATE_NAME: &str = "prediction";

#[component]
pub fn Prediction(
    player: LessonPlayer,
    /// Tells the question apart from the others on this page, so that a reload can restore its answer.
    id: String,
    question: Question,
    /// Called as soon as the user answers the prediction question, with `true` if the answer was correct.
    on_answer: Callback<bool>,
) -> impl IntoView {
    let selected = Memo::new(move |_| player.answer());
    let correct = question.correct;
    let is_revealed = Memo::new(move |_| player.is_revealed());
    let feedback_box: NodeRef<html::Div> = NodeRef::new();
    Effect::new(move |_| {
        if let Some(element) = feedback_box.get() {
            element.scroll_into_view_with_bool(false);
            // Restore focus if the focused button has been removed.
            if document().active_element().is_none_or(|element| element.tag_name() == "BODY") {
                let _ = element.focus();
            }
        }
    });
    let question = StoredValue::new(question);
    let id = StoredValue::new(id);
    Effect::new(move |_| untrack(|| restore_answer(player, &id.get_value(), &question.get_value())));
    let choose = move |index: usize| {
        if selected.get_untracked().is_some() {
            return;
        }
        question.with_value(|question| player.choose(question, index));
        entry_state::save(STATE_NAME, &(id.get_value(), index));
        on_answer.run(index == correct);
    };
    let render_choice = move |(index, choice): (usize, Choice)| {
        let mark = move || match (is_revealed.get(), index == correct, selected.get() == Some(index)) {
            (true, true, _) => Some(("quiz-choice correct", t!("learn-correct-answer"))),
            (_, _, true) => Some(("quiz-choice picked", t!("learn-your-answer"))),
            _ => None,
        };
        let class = move || mark().map_or("quiz-choice", |(class, _)| class);
        let badge = move || mark().map(|(_, badge)| view! { <em>{badge}</em> });
        let detail = (!choice.detail.is_empty()).then(|| view! { <small>{choice.detail.clone()}</small> });
        view! {
            <button class=class data-act="Answer" aria-disabled=move || selected.get().is_some().to_string() on:click=move |_| choose(index)>
                <span><b>{choice.label.clone()}</b>{detail}</span>
                {badge}
            </button>
        }
    };
    let feedback = move || {
        let answer = selected.get().filter(|_| is_revealed.get())?;
        question.with_value(|question| {
            let is_correct = answer == question.correct;
            let feedback_for =
                |index: usize| question.choices.get(index).map(|choice| choice.feedback.clone()).unwrap_or_default();
            let title = if is_correct { t!("learn-correct") } else { t!("learn-incorrect") };
            let own_feedback =
                (!is_correct && feedback_for(answer) != feedback_for(question.correct)).then(|| feedback_for(answer));
            let event_text = (!question.event_text.is_empty()).then(|| question.event_text.clone());
            let rule = question.rule;
            let causes = question.causes.clone();
            let render_cause = move |(event, text): (Option<EventId>, String)| match event {
                Some(event) => view! {
                    <li>
                        <button class="linkish" on:click=move |_| player.session().go_to_event(event)>{text}</button>
                    </li>
                }
                .into_any(),
                None => view! { <li>{text}</li> }.into_any(),
            };
            player.session().announcer().announce(&format!("{title} {}", feedback_for(question.correct)));
            Some(view! {
                <div node_ref=feedback_box class="feedback" tabindex="-1" data-right=is_correct.to_string()>
                    <p><b>{title}</b>" "{feedback_for(question.correct)}</p>
                    {own_feedback.map(|own_feedback| view! { <p>{own_feedback}</p> })}
                    {(event_text.is_some() || rule.is_some() || !causes.is_empty()).then(|| view! {
                        <details>
                            <summary>{t!("learn-why")}</summary>
                            {event_text.map(|event_text| view! { <p>{t!("learn-deciding-event")}{event_text}</p> })}
                            {rule.map(|rule| view! { <p>{rule.text}<RuleLink rule=Some(rule)/></p> })}
                            <ol class="bullets">{causes.into_iter().map(render_cause).collect_view()}</ol>
                        </details>
                    })}
                </div>
            })
        })
    };
    let cue = move || {
        let text = player.answer_cue().unwrap_or_else(|| t!("learn-watch-for-answer").to_owned());
        player.is_answer_pending().then(|| view! { <p class="watch-cue">{text}</p> })
    };
    let (prompt, choices) = question.with_value(|question| (question.prompt.clone(), question.choices.clone()));
    let facts = question.with_value(|question| question.facts.join(" "));
    let facts =
        (!facts.is_empty()).then(|| view! { <p class="quiz-facts" data-words="4" inner_html=escape_xml(&facts)></p> });
    let are_short = choices.len() == 4 && choices.iter().all(|choice| choice.label.chars().count() < 30);
    view! {
        <fieldset class="quiz" class:answered=move || selected.get().is_some()>
            <legend>{prompt}</legend>
            {facts}
            <div class="quiz-choices" class:short=are_short>{choices.into_iter().enumerate().map(render_choice).collect_view()}</div>
            {cue}
            {feedback}
        </fieldset>
    }
}

/// Shows the answer that the user gave before a reload or Back. It has already been counted.
fn restore_answer(player: LessonPlayer, id: &str, question: &Question) {
    let Some((saved_id, choice)) = entry_state::load::<(String, usize)>(STATE_NAME) else { return };
    if saved_id == id && choice < question.choices.len() && player.answer().is_none() {
        player.choose(question, choice);
        player.reveal_answer();
    }
}
