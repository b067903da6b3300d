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
use conclave_engine::sim::{EventId, Simulation};
use conclave_state::selection::Selection;
use conclave_text::headline::Headline;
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
    Effect::new(move |_| {
        if let Some(question) = overlays.question.get() {
            session.announcer().announce(&session.with_sim(|sim| question_text(&session.words(), sim, question)));
        }
    });
    // An account follows the run, but stays as it is while the user seeks through its events.
    let progress = Memo::new(move |shown: Option<&EventId>| {
        let is_account = matches!(overlays.question.get(), Some(Question::Headline | Question::Failover));
        let rows = |headline: &Headline| headline.account.as_ref()?.rows.iter().filter_map(|row| row.mark).max();
        let latest_row = || session.headline().with(rows).map_or(0, |mark| mark.event);
        let current = if is_account { session.with_sim_tracked(progress_of).max(latest_row()) } else { 0 };
        shown.filter(|_| is_account && !session.playing().get()).map_or(current, |&shown| current.max(shown))
    });
    let footer = move |explanation: &Explanation| follow_ups(session, &explanation.question).into_any();
    view! { <ExplanationPanel run=SimulatedRun::new(session) progress footer/> }
}

/// The latest event that changed the account of a failover.
fn progress_of(sim: &dyn Simulation) -> EventId {
    let Some(failover) = sim.accounts().latest_failover() else { return 0 };
    let cost = sim.accounts().cost(failover);
    let writes = cost.corruption.iter().chain(&cost.rejection).map(|write| write.event);
    let attempts = failover.attempts.iter().map(|attempt| attempt.defeat.map_or(attempt.began, |(mark, _)| mark).event);
    let last_change = sim.accounts().last_change().map_or(0, |mark| mark.event);
    writes.chain(attempts).chain(cost.step_down.map(|it| it.step)).fold(last_change, EventId::max)
}

/// Shows the explanation for the open question, with `footer` below the steps.
#[component]
pub fn ExplanationPanel<A: EventProvider>(
    run: A,
    /// The explanation is computed again when this changes.
    #[prop(optional)]
    progress: Option<Memo<EventId>>,
    footer: impl Fn(&Explanation) -> AnyView + Copy + Send + 'static,
) -> impl IntoView {
    let question = Memo::new(move |_| run.open_question());
    move || {
        let question = question.get()?;
        let explanation = Memo::new(move |_| {
            let _ = progress.map(|progress| progress.get());
            run.explain(question)
        });
        let footer = (move || footer(&explanation.get())).into_any();
        Some(view! { <ExplanationDialog run explanation footer/> })
    }
}

#[component]
fn ExplanationDialog<A: EventProvider>(run: A, explanation: Memo<Explanation>, footer: AnyView) -> impl IntoView {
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
    view! {
        <section class="why-panel" role="dialog" aria-labelledby="why-title" on:keydown=on_key>
            <div class="why-head">
                <h2 id="why-title" node_ref=title tabindex="-1">{move || explanation.with(|it| it.question.clone())}</h2>
                <button class="btn icon quiet" aria-label=t!("panel-why-close") on:click=move |_| close()><Icon glyph=Glyph::Close/></button>
            </div>
            <div class="why-chain why-answer" role="group" tabindex="0" aria-labelledby="why-title">{move || answer(run, explanation.get())}</div>
            {footer}
        </section>
    }
}

fn answer<A: EventProvider>(run: A, explanation: Explanation) -> AnyView {
    let step = move |step: Step| {
        let content = view! { <span class="ev-at">{run.format_time(step.at)}</span><span>{step.text()}</span> };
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
    if explanation.sections.is_empty() {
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
