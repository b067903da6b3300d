//! The "Why?" panel: a short answer, and below it the events and the rules behind it.

use crate::ui::browser::dom::focus;
use crate::ui::browser::scope::spawn_for_app;
use crate::ui::browser::timers::next_frame;
use crate::ui::features::counterexamples::dialog_state::SearchDialogState;
use crate::ui::features::event_log::event_provider::EventProvider;
use crate::ui::features::event_log::simulated_run::SimulatedRun;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::{Session, autosave};
use crate::ui::widgets::icon::{Glyph, Icon};
use crate::ui::widgets::rule_link::RuleLink;
use conclave_engine::playback::SeekTarget;
use conclave_state::selection::Selection;
use conclave_text::why::{Explanation, Question, Section, Step, node_questions, question_text, run_question};
use conclave_text::{RuleText, t};
use leptos::html;
use leptos::prelude::*;

/// The "Why?" panel for a simulated run, with related questions.
#[component]
pub fn WhyPanel(session: Session) -> impl IntoView {
    let overlays = Overlays::from_context();
    // Close the panel when a new run starts, because its event IDs no longer apply.
    Effect::new(move |previous: Option<u32>| {
        let run = session.generation().get();
        if previous.is_some_and(|previous| previous != run) {
            overlays.question.set(None);
        }
        run
    });
    let footer = move |explanation: &Explanation| {
        session.announcer().announce(&explanation.question);
        follow_ups(session, &explanation.question).into_any()
    };
    view! { <ExplanationPanel run=SimulatedRun::new(session) footer/> }
}

/// Shows the explanation for the open question, with `footer` below the steps. The explanation is computed once, so
/// that it stays the same while the user seeks through its steps.
#[component]
pub fn ExplanationPanel<A: EventProvider>(
    run: A,
    footer: impl Fn(&Explanation) -> AnyView + Send + 'static,
) -> impl IntoView {
    let explanation = Memo::new(move |_| run.open_question().map(|question| run.explain(question)));
    move || {
        explanation.get().map(|explanation| {
            let footer = footer(&explanation);
            view! { <CausalChain run explanation footer/> }
        })
    }
}

#[component]
fn CausalChain<A: EventProvider>(run: A, explanation: Explanation, footer: AnyView) -> impl IntoView {
    let title: NodeRef<html::H2> = NodeRef::new();
    let opener = StoredValue::new_local(document().active_element());
    Effect::new(move |_| focus(title.get().map(Into::into)));
    let close = move || {
        let opener = opener.get_value();
        run.set_question(None);
        // The opener may be in the tab that this panel covers.
        spawn_for_app(async move {
            next_frame().await;
            focus(opener.filter(|element| element.is_connected()));
        });
    };
    let on_key = move |event: web_sys::KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            event.stop_propagation();
            close();
        }
    };
    let step = move |step: Step| {
        let content = view! { <span class="ev-at">{run.format_time(step.at)}</span><span>{step.text}</span> };
        let body = match step.event {
            Some(event) => {
                let current = move || (run.event_count() == event + 1).then_some("step");
                view! { <button class="why-step" aria-current=current on:click=move |_| run.go_to_event(event)>{content}</button> }
                    .into_any()
            }
            None => view! { <p class="why-step">{content}</p> }.into_any(),
        };
        view! { <li>{body}</li> }
    };
    let section = move |section: Section| {
        let rules: Vec<_> = section.steps.iter().filter_map(|step| step.rule).map(rule_citation).collect();
        let has_rules = !rules.is_empty();
        view! {
            <h3>{section.label}</h3>
            <p class="why-summary">{section.text}</p>
            <ol>{section.steps.into_iter().map(step).collect_view()}</ol>
            <details class="why-rules" hidden=!has_rules>
                <summary>{t!("panel-why-rules")}</summary>
                {rules}
            </details>
        }
    };
    let answer = if explanation.sections.is_empty() {
        let details = explanation.details();
        let rules: Vec<_> = explanation.steps.iter().filter_map(|step| step.rule).map(rule_citation).collect();
        let has_details = !details.is_empty();
        let has_rules = !rules.is_empty();
        view! {
            <p class="why-summary">{explanation.summary.join(" ")}</p>
            <h3 hidden=!has_details>{t!("panel-why-events")}</h3>
            <ol>{details.into_iter().map(step).collect_view()}</ol>
            <h3 hidden=!has_rules>{t!("panel-why-rules")}</h3>
            {rules}
        }
        .into_any()
    } else {
        explanation.sections.into_iter().map(section).collect_view().into_any()
    };
    view! {
        <section class="why-panel" role="dialog" aria-labelledby="why-title" on:keydown=on_key>
            <div class="why-head">
                <h2 id="why-title" node_ref=title tabindex="-1">{explanation.question}</h2>
                <button class="btn icon quiet" aria-label=t!("panel-why-close") on:click=move |_| close()><Icon glyph=Glyph::Close/></button>
            </div>
            <div class="why-chain why-answer" role="group" tabindex="0" aria-labelledby="why-title">{answer}</div>
            {footer}
        </section>
    }
}

/// Renders links to related "Why?" questions and, if a rule is disabled, a button to replay with all rules.
fn follow_ups(session: Session, question: &str) -> impl IntoView {
    let overlays = Overlays::from_context();
    let question_link = move |(question, text): (Question, String)| {
        view! { <button class="linkish" data-act="WhyElse" on:click=move |_| overlays.question.set(Some(question))>{text}</button> }
    };
    // A disabled rule is often the entire explanation.
    let replay_button = move |_: SearchDialogState| {
        let play = move |_| {
            overlays.question.set(None);
            let recording = session.recording().with_all_rules();
            let opened = autosave::with_history_entry(session, || session.open_recording(recording, SeekTarget::START));
            session.set_playing(opened.is_ok());
        };
        view! { <p class="why-foot"><button class="btn" data-act="WithEveryRule" on:click=play>{t!("panel-why-replay-all-rules")}</button></p> }
    };
    let replay_button =
        SearchDialogState::from_context().filter(|_| !session.disabled_rules_suffix().is_empty()).map(replay_button);
    view! {
        <div class="why-asks" role="group" aria-label=t!("panel-why-related")>{related_questions(session, question).into_iter().map(question_link).collect_view()}</div>
        {replay_button}
        <p class="why-foot">{t!("panel-why-hint")}</p>
    }
}

fn rule_citation(rule: RuleText) -> impl IntoView {
    view! { <p class="why-rule">{rule.text}<RuleLink rule=Some(rule)/></p> }
}

/// The "Why?" questions about the selected node, or about the run if no node is selected, each with its display text.
/// Omits the question whose text is `except`.
fn related_questions(session: Session, except: &str) -> Vec<(Question, String)> {
    let words = session.words();
    session.with_sim(|sim| {
        let questions = match session.selected().get_untracked() {
            Some(Selection::Process(process)) => node_questions(&words, sim, process),
            _ => vec![run_question(sim)],
        };
        let labeled = questions.into_iter().map(|question| (question, question_text(&words, sim, question)));
        labeled.filter(|(_, text)| text != except).collect()
    })
}
