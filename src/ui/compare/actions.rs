//! Fault buttons for the Compare page. Each injects one fault into both runs, targeting a role or the selected node.

use super::session_pair::SessionPair;
use crate::ui::session::Session;
use crate::ui::session::selection::Selection;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::sim::{Fault, MessageId, MessageSelector, ProcessId, ResumeOrder, Simulation, Status, Target};
use conclave_text::t;
use leptos::prelude::*;

/// The node selected in either of the two compared runs. Actions then target that node in both runs.
fn selected_node(pair: SessionPair) -> Option<ProcessId> {
    pair.sides.iter().find_map(|session| match session.selected.get() {
        Some(Selection::Process(process)) if process != ProcessId::Store => Some(process),
        _ => None,
    })
}

fn first_with_status(sim: &dyn Simulation, status: Status) -> Option<Target> {
    let kernel = sim.kernel();
    let has_status = |&node: &ProcessId| kernel.statuses[kernel.topology.slot(node)] == status;
    kernel.topology.nodes().find(has_status).map(Target::Process)
}

#[component]
pub fn CompareActionBar(pair: SessionPair) -> impl IntoView {
    let selected = Memo::new(move |_| selected_node(pair));
    let target_name =
        move || selected.get().map_or_else(|| t!("compare-target-leader").to_owned(), |process| process.to_string());
    let no_target_note =
        move || if selected.get_untracked().is_some() { t!("compare-no-such-node") } else { t!("compare-no-leader") };
    let current_target = move || selected.get_untracked().map_or(Target::Leader, Target::Process);
    let isolate = |target: Target| Fault::Partition(vec![Vec::new(), vec![target]]);
    // Hide buttons that apply to neither run.
    let on_neither_side = move |predicate: fn(&dyn Simulation) -> bool| {
        move || !pair.sides.iter().any(|session| session.with_sim_tracked(predicate))
    };
    let no_candidate = on_neither_side(|sim| sim.kernel().resolve(Target::Candidate).is_some());
    let none_paused = on_neither_side(|sim| first_with_status(sim, Status::Paused).is_some());
    let none_crashed = on_neither_side(|sim| first_with_status(sim, Status::Down).is_some());
    let nothing_to_undo = move || pair.sides.iter().all(|session| session.undoable_action.with(Option::is_none));
    view! {
        <div class="act-bar" role="group" aria-label=t!("compare-faults")>
            <button class="btn" data-act="CrashBoth" on:click=move |_| pair.inject(no_target_note(), |_| Some(Fault::Crash(current_target())))>
                <Icon glyph=Glyph::Crash/>{move || t!("compare-crash", target = target_name())}
            </button>
            <button class="btn" data-act="PauseBoth" on:click=move |_| pair.inject(no_target_note(), |_| Some(Fault::Pause(current_target())))>
                <Icon glyph=Glyph::Pause/>{move || t!("compare-pause", target = target_name())}
            </button>
            <button class="btn" data-act="CutBoth" on:click=move |_| pair.inject(no_target_note(), |_| Some(isolate(current_target())))>
                <Icon glyph=Glyph::Isolate/>{move || t!("compare-isolate", target = target_name())}
            </button>
            <button class="btn" data-act="TimeOutBoth" hidden=no_candidate on:click=move |_| pair.inject(t!("compare-no-candidate"), |_| Some(Fault::Crash(Target::Candidate)))>
                <Icon glyph=Glyph::Crash/>{t!("compare-crash-candidate")}
            </button>
            <button class="btn" data-act="WakeBoth" hidden=none_paused on:click=move |_| pair.inject(t!("compare-none-paused"), |sim| {
                first_with_status(sim, Status::Paused).map(|target| Fault::Resume(target, ResumeOrder::TimersFirst))
            })>
                <Icon glyph=Glyph::Play/>{t!("compare-resume")}
            </button>
            <button class="btn" data-act="RestartBoth" hidden=none_crashed on:click=move |_| pair.inject(t!("compare-none-crashed"), |sim| first_with_status(sim, Status::Down).map(Fault::Restart))>
                <Icon glyph=Glyph::Restart/>{t!("compare-restart")}
            </button>
            <button class="btn" data-act="HealBoth" on:click=move |_| pair.inject(t!("compare-nothing-to-heal"), |_| Some(Fault::Heal))>
                <Icon glyph=Glyph::Heal/>{t!("compare-heal")}
            </button>
            <button class="btn" data-act="UndoBoth" hidden=nothing_to_undo on:click=move |_| pair.undo()>
                <Icon glyph=Glyph::Undo/>{t!("compare-undo")}
            </button>
        </div>
    }
}

/// Actions for the selected message, which affect only that message's run.
#[component]
pub fn SelectedMessageActions(session: Session) -> impl IntoView {
    let message = Memo::new(move |_| match session.selected.get() {
        Some(Selection::Message(id)) => Some(id),
        _ => None,
    });
    let drop_message = move |id: MessageId| {
        session.apply_action(Fault::Drop(MessageSelector::One(id)));
        session.select(None);
    };
    move || {
        message.get().map(|id| {
            view! {
                <p class="one-sided">
                    {t!("compare-message-one-side", from = id.from, to = id.to)}
                    <button class="linkish" data-act="DropHere" on:click=move |_| drop_message(id)>{t!("compare-drop-message")}</button>
                </p>
            }
        })
    }
}
