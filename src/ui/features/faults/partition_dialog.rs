//! The partition dialog: choose the nodes on one side, apply a preset, or switch to drawing a line on the stage.

use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::dialog::Dialog;
use conclave_engine::sim::{Fault, Job, ProcessId, Status, Target};
use conclave_state::selection::Selection;
use conclave_text::{format_nodes, t};
use leptos::prelude::*;

/// All nodes, followed by the coordination service's servers.
fn all_processes(session: Session) -> Vec<ProcessId> {
    let topology = session.with_sim(|sim| sim.kernel().topology);
    (0..topology.process_count()).map(|slot| topology.process_at(slot)).collect()
}

/// Partitions the network between `first` and all other processes. `store_with_first` puts the store on the side of
/// `first` (`true`), on the other side (`false`) or within reach of both (`None`).
pub fn apply_partition(session: Session, first: &[ProcessId], store_with_first: Option<bool>) {
    let (mut first, mut second): (Vec<ProcessId>, Vec<ProcessId>) =
        all_processes(session).into_iter().partition(|process| first.contains(process));
    if first.is_empty() || second.is_empty() {
        return session.show_notice(t!("faults-partition-empty").into());
    }
    if let Some(is_with_first) = store_with_first {
        if is_with_first { &mut first } else { &mut second }.push(ProcessId::Store);
    }
    let to_targets = |group: Vec<ProcessId>| group.into_iter().map(Target::Process).collect();
    session.apply_action(Fault::Partition(vec![to_targets(first), to_targets(second)]));
}

#[component]
pub fn PartitionDialog(session: Session) -> impl IntoView {
    let overlays = Overlays::from_context();
    view! {
        <Dialog open=overlays.partition title=t!("faults-partition-title") class="narrow">
            <PartitionForm session/>
        </Dialog>
    }
}

#[component]
fn PartitionForm(session: Session) -> impl IntoView {
    let overlays = Overlays::from_context();
    let all = all_processes(session);
    let nodes: Vec<ProcessId> = all.iter().copied().filter(|process| process.is_node()).collect();
    let leader = session.target().or(nodes.first().copied());
    // The service stays on the other side, because a leader that can still reach it is unaffected.
    let left = RwSignal::new(leader.into_iter().collect::<Vec<ProcessId>>());
    let mut others: Vec<ProcessId> = nodes.iter().copied().filter(|node| Some(*node) != leader).collect();
    // Presets prefer nodes that are up.
    others.sort_by_key(|&node| {
        session.with_sim(|sim| sim.kernel().statuses[sim.kernel().topology.slot(node)] != Status::Up)
    });
    let others = StoredValue::new(others);
    let preset = move |extra: usize| {
        move |_| left.set(leader.into_iter().chain(others.get_value().into_iter().take(extra)).collect())
    };
    let half = nodes.len() / 2;
    let name = leader.map_or_else(String::new, |leader| session.with_names(leader.to_string()));
    let toggle = move |process: ProcessId, on: bool| {
        left.update(|left| {
            left.retain(|other| *other != process);
            if on {
                left.push(process);
                left.sort_unstable();
            }
        });
    };
    let checkbox = move |process: ProcessId| {
        view! {
            <label class="check">
                <input
                    type="checkbox"
                    prop:checked=move || left.with(|left| left.contains(&process))
                    on:change=move |event| toggle(process, event_target_checked(&event))
                />
                {session.with_names(if process.is_node() { process.to_string() } else { t!("faults-partition-server", server = process) })}
            </label>
        }
    };
    let processes = StoredValue::new(all.clone());
    let summary = move || {
        let mut right = processes.get_value();
        left.with(|left| right.retain(|process| !left.contains(process)));
        let first = left.with(|left| format_nodes(left));
        session.with_names(t!("faults-partition-summary", first, second = format_nodes(&right)))
    };
    let store_with_first = RwSignal::new(None::<bool>);
    let on_store_change = move |event| {
        store_with_first.set(match event_target_value(&event).as_str() {
            "this" => Some(true),
            "other" => Some(false),
            _ => None,
        });
    };
    let has_store = session.with_sim(|sim| sim.kernel().workload.job != Job::None);
    let on_apply = move |_| {
        overlays.partition.set(false);
        apply_partition(session, &left.get_untracked(), store_with_first.get_untracked());
    };
    let on_draw = move |_| {
        overlays.partition.set(false);
        overlays.drawing_partition.set(true);
        session.show_notice(t!("faults-partition-draw-hint").into());
    };
    let names_node =
        matches!(session.selected().get_untracked(), Some(Selection::Process(_))) || session.leader().is_none();
    view! {
        <fieldset class="checks">
            <legend>{t!("faults-partition-this-side")}</legend>
            {all.into_iter().map(checkbox).collect_view()}
        </fieldset>
        <div class="acts" role="group" aria-label=t!("faults-partition-presets")>
            <button class="btn" on:click=preset(0)>{if names_node { t!("faults-partition-node-only", node = name) } else { t!("faults-partition-leader-only").into() }}</button>
            <button class="btn" on:click=preset(1)>{if names_node { format!("{name} + 1") } else { t!("faults-partition-leader-plus-one").into() }}</button>
            <button class="btn" on:click=preset(half.saturating_sub(1))>{t!("faults-partition-halves")}</button>
        </div>
        <p class="hint" aria-live="polite">{summary}</p>
        {has_store.then(|| view! {
            <label class="field">
                <span class="field-name">{t!("faults-partition-store")}</span>
                <select class="pick" data-act="Reach" on:change=on_store_change>
                    <option value="both">{t!("faults-partition-store-both")}</option>
                    <option value="this">{t!("faults-partition-store-this")}</option>
                    <option value="other">{t!("faults-partition-store-other")}</option>
                </select>
            </label>
        })}
        <div class="dialog-foot">
            <button class="btn" on:click=on_draw>{t!("faults-partition-draw")}</button>
            <button class="btn primary" data-act="Split" on:click=on_apply>{t!("faults-partition-apply")}</button>
        </div>
    }
}
