//! The form for an election of Bully or Ring: each node's ID, whether it has crashed, and whether it notices first.

use super::draft::Draft;
use super::election_cases::stage_election;
use super::fields::text_field;
use super::sections::{derive, node_count_among, warnings};
use crate::ui::browser::dom::{focus, query};
use crate::ui::browser::reactive::render_effect;
use crate::ui::browser::storage::storage_key;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::dialog::Dialog;
use conclave_engine::sim::{MAX_NODES, NodeSet, ProcessId};
use conclave_formats::{ClusterForm, FormInput};
use conclave_state::election_plan::{Case, ElectionPlan, decreasing_ids};
use conclave_text::t;
use leptos::prelude::*;
use web_sys::SubmitEvent;

/// Each case, with the catalog IDs of its description and its formula. An algorithm has the cases that its catalog describes.
const CASES: [(Case, &str, &str); 3] = [
    (Case::Best, "case.best", "case.best.count"),
    (Case::Worst, "case.worst", "case.worst.count"),
    (Case::AllStart, "case.all", "case.all.count"),
];

#[component]
pub fn ElectionDialog(session: Session) -> impl IntoView {
    let is_open = Overlays::from_context().election;
    // The draft outlives the dialog, so that the user can vary one question.
    let draft = session.setup().with_untracked(|setup| Draft::new(setup, storage_key!("election-form")));
    let plan = RwSignal::new(ElectionPlan::default());
    let setup = Memo::new(move |_| session.setup().get().without_id_names());
    let algorithm = Memo::new(move |_| setup.read().algorithm());
    let marked_nodes = StoredValue::new(None);
    render_effect(move || marked_nodes.set_value(draft.start_from(setup.with(ClusterForm::new))));
    render_effect(move || {
        algorithm.with(|_| ());
        plan.set(setup.with_untracked(|setup| ElectionPlan::for_case(setup, Case::Worst)));
    });
    let latest_valid = StoredValue::new(setup.get_untracked());
    render_effect(move || {
        let Ok(after) = draft.result.get() else { return };
        plan.update(|plan| *plan = latest_valid.with_value(|before| plan.follow_change(before, &after)));
        latest_valid.set_value(after);
    });
    if let Some(&[crashed, starters]) = marked_nodes.get_value().as_deref() {
        plan.set(ElectionPlan { crashed, starters });
    }
    draft.keep(move || plan.with(|plan| vec![plan.crashed, plan.starters]));
    let count = derive(draft, |form| form.topology().nodes);
    let was_rejected = RwSignal::new(false);
    let on_submit = move |event: SubmitEvent| {
        event.prevent_default();
        let question =
            draft.result.get_untracked().ok().zip(plan.get_untracked().for_nodes(count.get_untracked()).ok());
        was_rejected.set(question.is_none());
        let Some((setup, plan)) = question else { return focus(query(".election-form [aria-invalid=true]")) };
        is_open.set(false);
        stage_election(session, setup, plan);
    };
    let problem = move || plan.get().for_nodes(count.get()).err().map(|error| error.to_string());
    let text = move |id: &str| algorithm.with(|_| session.words().find(id));
    let nodes = move || (1..=count.get()).map(ProcessId::Node);
    let formula = move |(case, description, count): (Case, &str, &str)| {
        let button = view! {
            <button type="button" class="linkish" on:click=move |_| fill_in(draft, plan, case)>{text(description)?}</button>
        };
        Some(view! { <dt>{button}</dt><dd>{text(count)?}</dd> })
    };
    let formulas = move || CASES.into_iter().filter_map(formula).collect_view();
    let start_all = move |_| plan.update(|plan| plan.starters = NodeSet::up_to(count.get_untracked()));
    view! {
        <Dialog open=is_open title=t!("election-dialog-title")>
            <form class="cluster-form election-form" class:rejected=was_rejected novalidate=true on:submit=on_submit>
                <p class="hint">{move || text("case.introduction")}</p>
                <div class="cluster-grid">{node_count_among(draft, (2..=MAX_NODES).collect())}</div>
                <table class="cluster-table">
                    <thead>
                        <tr>
                            <td></td>
                            <th scope="col">{t!("cluster-id")}</th>
                            <th scope="col">{t!("election-crashed")}</th>
                            <th scope="col">
                                {t!("election-starts")}" "
                                <button type="button" class="linkish" on:click=start_all>{t!("election-all-start")}</button>
                            </th>
                        </tr>
                    </thead>
                    <tbody><For each=nodes key=|node| node.number() children=move |node| node_row(draft, plan, node)/></tbody>
                </table>
                {warnings(draft)}
                <p class="cluster-problem" role="alert">{problem}</p>
                <h3>{t!("election-formulas")}</h3>
                <dl class="election-formulas">{formulas}</dl>
                <p class="hint">{move || text("case.differences")}</p>
                <div class="dialog-foot"><button type="submit" class="btn primary">{t!("election-run")}</button></div>
            </form>
        </Dialog>
    }
}

fn fill_in(draft: Draft, plan: RwSignal<ElectionPlan>, case: Case) {
    let Ok(setup) = draft.result.get_untracked() else { return };
    if case == Case::AllStart {
        let ids = decreasing_ids(&setup);
        draft.form.update(|form| ids.iter().for_each(|&(node, id)| form.set(FormInput::Id(node), &id.to_string())));
    }
    plan.set(ElectionPlan::for_case(&setup, case));
}

fn node_row(draft: Draft, plan: RwSignal<ElectionPlan>, node: ProcessId) -> impl IntoView {
    let position = derive(draft, move |form| form.name(node));
    let name = Memo::new(move |_| {
        let staged = draft.result.get().ok().map(|setup| setup.as_in_textbooks().scenario);
        staged.and_then(|scenario| scenario.labels.name(node, scenario.topology())).unwrap_or_else(|| position.get())
    });
    let id_label = Signal::derive(move || format!("{}, {}", t!("cluster-id"), position.get()));
    let label = move |column: &'static str| Signal::derive(move || format!("{column}, {}", name.get()));
    let is_crashed = Signal::derive(move || plan.get().crashed.contains(node));
    let is_starter = Signal::derive(move || plan.get().starters.contains(node) && !is_crashed.get());
    let checkbox = move |column, is_checked: Signal<bool>, is_disabled: Signal<bool>, nodes: NodesOf| {
        let on_change = move |event| {
            plan.update(|plan| {
                let others = *nodes(plan) - node.into();
                *nodes(plan) = if event_target_checked(&event) { others | node.into() } else { others };
            });
        };
        view! {
            <td>
                <label class="cluster-check">
                    <input type="checkbox" prop:checked=is_checked disabled=is_disabled on:change=on_change/>
                    <span>{label(column)}</span>
                </label>
            </td>
        }
    };
    view! {
        <tr>
            <th scope="row">{name}</th>
            <td>{text_field(draft, FormInput::Id(node), id_label)}</td>
            {checkbox(t!("election-crashed"), is_crashed, Signal::stored(false), |plan| &mut plan.crashed)}
            {checkbox(t!("election-starts"), is_starter, is_crashed, |plan| &mut plan.starters)}
        </tr>
    }
}

type NodesOf = fn(&mut ElectionPlan) -> &mut NodeSet;
