//! The "Why?" buttons. The panel that they open is loaded on first use.

use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use conclave_engine::sim::ProcessId;
use conclave_text::t;
use conclave_text::why::Question;
use leptos::prelude::*;

/// The Details button, which explains how the cluster reached the state that the headline describes.
#[component]
pub fn WhyHeadlineButton() -> impl IntoView {
    let question = Overlays::from_context().question;
    let ask = move |_| question.set(Some(Question::Headline));
    view! {
        <button class="linkish why-ask" data-act="WhyRun" aria-keyshortcuts="Q" on:click=ask>{t!("failover-details")}</button>
    }
}

/// A button that explains an event. Hidden while `event` is `None`.
#[component]
pub fn WhyEventButton(
    event: Signal<Option<u64>>,
    text: &'static str,
    /// Says which event the button explains.
    #[prop(into)]
    label: Signal<String>,
) -> impl IntoView {
    let question = Overlays::from_context().question;
    view! {
        <button
            class="linkish why-ask"
            data-act="WhyEvent"
            aria-label=move || format!("{text} ({})", label.get())
            hidden=move || event.get().is_none()
            on:click=move |_| question.set(event.get().map(Question::Event))
        >
            {text}
        </button>
    }
}

/// A button that explains why a node is or is not the leader.
#[component]
pub fn WhyLeaderButton(session: Session, process: ProcessId) -> impl IntoView {
    let question = Overlays::from_context().question;
    let is_leader = move || session.with_sim_tracked(|sim| sim.find_node(process).is_some_and(|node| node.is_leader()));
    let ask = move |_| {
        question.set(Some(if is_leader() { Question::Leader(process) } else { Question::NotLeader(process) }));
    };
    let text = move || if is_leader() { t!("panel-why-leader") } else { t!("panel-why-not-leader") };
    view! { <button class="linkish why-ask" data-act="WhyPlace" on:click=ask>{text}</button> }
}
