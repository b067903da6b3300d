//! A dialog that lists the links, for touch, keyboard and screen reader users.

use super::link_actions::{LinkAction, all_links, describe_link};
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::dialog::Dialog;
use conclave_engine::sim::ProcessId;
use conclave_state::selection::Selection;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn LinksDialog(session: Session) -> impl IntoView {
    let overlays = Overlays::from_context();
    view! {
        <Dialog open=overlays.network title=t!("menu-links") class="wide">
            <section aria-labelledby="links-title">
                <h3 id="links-title">{move || t!("faults-link-count", count = sorted_links(session).len())}</h3>
                <ul class="rows">{sorted_links(session).into_iter().map(|(a, b)| view! { <LinkRow session a b/> }).collect_view()}</ul>
            </section>
        </Dialog>
    }
}

/// All links, starting with those of the selected node.
fn sorted_links(session: Session) -> Vec<(ProcessId, ProcessId)> {
    let mut links = session.with_sim(all_links);
    if let Some(Selection::Process(selected)) = session.selected().get_untracked() {
        links.sort_by_key(|&(a, b)| a != selected && b != selected);
    }
    links
}

#[component]
fn LinkRow(session: Session, a: ProcessId, b: ProcessId) -> impl IntoView {
    let state = move || session.with_sim_tracked(|sim| describe_link(sim, a, b));
    let button = move |action: LinkAction| {
        let on_click = move |_| action.faults(session, a, b).into_iter().for_each(|fault| session.apply_action(fault));
        let label = session.with_names(action.label(a, b));
        let name = session.with_names(t!("faults-link-action", action = label, from = a, to = b));
        view! { <button class="btn" data-link-act=format!("{action:?}") aria-label=name on:click=on_click>{label}</button> }
    };
    view! {
        <li class="row" data-link-row=format!("{a}-{b}")>
            <span class="row-name">{session.with_names(format!("{a} \u{2013} {b}"))}</span>
            <span class="row-state">{state}</span>
            <span class="row-acts">{LinkAction::ALL.map(button).collect_view()}</span>
        </li>
    }
}
