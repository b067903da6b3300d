//! "What happens next?": the messages in flight, the timeouts, and waiting.

use super::message_rows::MessageRows;
use crate::ui::browser::dom::{focus, query, target_element};
use crate::ui::browser::listeners::add_listener;
use crate::ui::browser::timers::Timer;
use crate::ui::features::stage::StageSignals;
use crate::ui::session::Session;
use conclave_engine::sim::{Fault, MessageSelector, ProcessId};
use conclave_render::export::TermColors;
use conclave_state::step_choices::StepChoices;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::{Event, KeyboardEvent};

type NodeChoice = (ProcessId, Option<Fault>);

#[component]
pub fn StepList(session: Session, stage: StageSignals, colors: Signal<TermColors>) -> impl IntoView {
    let choices = Memo::new(move |_| {
        session.panel_tick().track();
        session.step_choices()
    });
    add_listener(&document(), "keydown", move |event: KeyboardEvent| {
        let is_for_page = target_element(&event).is_some_and(|target| target.matches("body, main").unwrap_or(false));
        if let Some(id) =
            choices.with_untracked(StepChoices::next_message).filter(|_| is_for_page && event.key() == "Enter")
        {
            event.prevent_default();
            session.take_step(Fault::Deliver(MessageSelector::One(id)));
        }
    });
    on_cleanup(move || stage.mark_message(None));
    // The pressed button may be gone after its step, and Enter should deliver the next message.
    let refocus = Timer::default();
    let after_step = move |event: Event| {
        if target_element(&event).is_some_and(|target| matches!(target.closest("[data-step]"), Ok(Some(_)))) {
            stage.mark_message(None);
            refocus.start(0, || focus(query(".step-list .primary").or_else(|| query(".step-wait"))));
        }
    };
    let proposals = Memo::new(move |_| choices.with(|choices| choices.proposals.clone()));
    let timeouts = Memo::new(move |_| choices.with(|choices| choices.timeouts.clone()));
    view! {
        <section class="step-list" aria-labelledby="step-list-title" on:click=move |event| after_step(event.into())>
            <MessageRows session stage choices colors/>
            <div class="step-others">
                <NodeButtons session label=t!("steps-propose") nodes=proposals/>
                <NodeButtons session label=t!("steps-time-out") nodes=timeouts/>
                <button class="btn step-wait" data-step title=t!("steps-wait-hint") on:click=move |_| session.wait_for_event()>
                    {t!("steps-wait")}
                </button>
            </div>
        </section>
    }
}

/// One button for each node. A node that can't take this step keeps its place.
#[component]
fn NodeButtons(session: Session, label: &'static str, nodes: Memo<Vec<NodeChoice>>) -> impl IntoView {
    let button = move |(node, fault): NodeChoice| {
        let name = session.with_names(node.to_string());
        let description = match &fault {
            Some(Fault::Write(value, _)) => t!("steps-propose-node", node = name, value),
            _ => format!("{label} {name}"),
        };
        let is_disabled = fault.is_none();
        let on_click = move |_| fault.clone().into_iter().for_each(|fault| session.take_step(fault));
        view! {
            <button class="btn" data-step title=description.clone() aria-label=description disabled=is_disabled on:click=on_click>
                <span>{name}</span>
            </button>
        }
    };
    view! {
        <div class="step-nodes" hidden=move || nodes.with(Vec::is_empty)>
            <span class="step-nodes-label" aria-hidden="true">{label}</span>
            {move || nodes.get().into_iter().map(button).collect_view()}
        </div>
    }
}
