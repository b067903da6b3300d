//! The form for "Who can be elected?": each node's log, and whether the node is down.

use super::draft::Draft;
use super::fields::text_field;
use super::sections::{derive, node_count, warnings};
use crate::ui::browser::dom::{focus, query};
use crate::ui::browser::reactive::render_effect;
use crate::ui::browser::storage::storage_key;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::{Session, autosave};
use crate::ui::widgets::dialog::Dialog;
use conclave_engine::sim::{Node, NodeSet, ProcessId};
use conclave_formats::{FormInput, Setup};
use conclave_state::exam_question::{handout_url, initial_form, question};
use conclave_text::t;
use leptos::prelude::*;
use web_sys::SubmitEvent;

#[component]
pub fn ExamDialog(session: Session) -> impl IntoView {
    let overlays = Overlays::from_context();
    let draft = session.setup().with_untracked(|setup| Draft::new(setup, storage_key!("exam-form")));
    let down = RwSignal::new(NodeSet::default());
    let asked = Memo::new(move |_| {
        let setup = session.setup().with(|setup| setup.asks_who_can_win().then(|| setup.clone()))?;
        Some((setup, session.with_sim_tracked(|sim| sim.nodes_where(Node::is_down))))
    });
    render_effect(move || {
        asked.with(|_| ());
        let (form, crashed) = session.with_run(initial_form);
        down.set(draft.start_from(form).and_then(|marked| marked.first().copied()).unwrap_or(crashed));
    });
    draft.keep(move || vec![down.get()]);
    let result = Memo::new(move |_| Some(question(draft.result.get().ok()?, down.get())));
    let problem = move || Some(result.get()?.err()?.to_string());
    let was_rejected = RwSignal::new(false);
    let submit = move || {
        let setup = result.get_untracked().and_then(Result::ok);
        was_rejected.set(setup.is_none());
        match &setup {
            Some(setup) => show_question(session, overlays, setup.clone()),
            None => focus(query(".cluster-form [aria-invalid=true]")),
        }
        setup
    };
    let on_submit = move |event: SubmitEvent| {
        event.prevent_default();
        submit();
    };
    // The question opens first, so that Back returns to it.
    let print = move |_| {
        if let Some(setup) = submit() {
            let _ = window().location().set_hash(&handout_url(setup.scenario));
        }
    };
    let count = derive(draft, |form| form.topology().nodes);
    let nodes = move || (1..=count.get()).map(ProcessId::Node);
    view! {
        <Dialog open=overlays.exam title=t!("nav-exam")>
            <form class="cluster-form exam-form" class:rejected=was_rejected novalidate=true on:submit=on_submit>
                <p class="hint">{t!("cluster-logs-hint")}</p>
                <div class="cluster-grid">{node_count(draft)}</div>
                <table class="cluster-table">
                    <thead><tr><td></td><th scope="col">{t!("cluster-log")}</th><th scope="col">{t!("exam-down")}</th></tr></thead>
                    <tbody><For each=nodes key=|node| node.number() children=move |node| node_row(draft, down, node)/></tbody>
                </table>
                {warnings(draft)}
                <p class="cluster-problem" role="alert">{problem}</p>
                <div class="dialog-foot">
                    <button type="button" class="btn" on:click=print>{t!("hint-print-handout")}</button>
                    <button type="submit" class="btn primary">{t!("exam-ask")}</button>
                </div>
            </form>
        </Dialog>
    }
}

fn node_row(draft: Draft, down: RwSignal<NodeSet>, node: ProcessId) -> impl IntoView {
    let name = derive(draft, move |form| form.name(node));
    let label = move |column: &'static str| Signal::derive(move || format!("{column}, {}", name.get()));
    let on_change = move |event| {
        let others = down.get_untracked() - node.into();
        down.set(if event_target_checked(&event) { others | node.into() } else { others });
    };
    view! {
        <tr>
            <th scope="row">{name}</th>
            <td class="cluster-log">{text_field(draft, FormInput::Log(node), label(t!("cluster-log")))}</td>
            <td>
                <label class="cluster-check">
                    <input type="checkbox" prop:checked=move || down.get().contains(node) on:change=on_change/>
                    <span>{label(t!("exam-down"))}</span>
                </label>
            </td>
        </tr>
    }
}

/// Starts the run, and closes everything that could cover the logs or the question.
fn show_question(session: Session, overlays: Overlays, setup: Setup) {
    overlays.exam.set(false);
    overlays.partition.set(None);
    overlays.question.set(None);
    overlays.panels.close_tab();
    overlays.panels.choose_board(None);
    autosave::with_history_entry(session, || session.change(|run| run.ask_who_can_win(setup)));
    session.announcer().announce(t!("hint-who-can-win"));
}
