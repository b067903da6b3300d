//! The panel's frame: its title, the node picker, and the status lines above and below the listing.

use super::PseudocodeAccess;
use super::lines::Lines;
use super::trace::Trace;
use crate::ui::features::counterexamples::dialog_state::RulesDialogState;
use crate::ui::session::Session;
use conclave_engine::sim::{DISABLED_RULES_KEY, Fault, ProcessId, Status};
use conclave_state::selection::Selection;
use conclave_text::{format_instant, t};
use leptos::prelude::*;

#[component]
pub fn PseudocodePanel(session: Session, access: PseudocodeAccess) -> impl IntoView {
    let trace = Trace::start(session, access);
    let algorithm = Memo::new(move |_| session.setup().with(|setup| setup.algorithm().id()));
    let title = move || {
        let id = algorithm.get();
        t!("pseudocode-title", algorithm = session.words().algorithm_name(id))
    };
    let lines = move || {
        algorithm.track();
        view! { <Lines session trace/> }
    };
    let rules_button = move || {
        let dialog = RulesDialogState::from_context().filter(|_| access.can_disable_rules.get())?;
        let open = move |_| {
            access.on_take_control.into_iter().for_each(|take_control| take_control.run(()));
            dialog.0.set(true);
        };
        Some(view! { " "<button class="linkish" on:click=open>{t!("search-disable-rule")}</button> })
    };
    let hint = move || match (access.can_seek.get(), access.can_disable_rules.get()) {
        (true, true) => t!("pseudocode-hint-switches"),
        (true, false) => t!("pseudocode-hint"),
        (false, _) => "",
    };
    view! {
        <section class="pseudocode" aria-labelledby="pseudocode-title">
            <div class="pseudocode-head">
                <h2 id="pseudocode-title">{title}</h2>
                <NodePicker session trace/>
            </div>
            <p class="pseudocode-status">{move || describe_decision(session, trace)}</p>
            {lines}
            <p class="pseudocode-routine">{move || describe_routine(trace).map(|text| session.with_names(text))}</p>
            <p class="pseudocode-hint">{hint}{rules_button}</p>
        </section>
    }
}

/// A drop-down list that chooses whose pseudocode to show. It also selects that process on the stage, so that the stage
/// and the panel always agree.
#[component]
fn NodePicker(session: Session, trace: Trace) -> impl IntoView {
    let processes = Memo::new(move |_| {
        session.generation().track();
        session.with_sim(|sim| sim.topology().processes().collect::<Vec<_>>())
    });
    let on_change = move |event| {
        let name = event_target_value(&event);
        let process = processes.get_untracked().into_iter().find(|process| process.to_string() == name);
        session.select(process.map(Selection::Process));
    };
    let option = move |process: ProcessId| {
        view! { <option value=process.to_string() prop:selected=move || trace.selected() == Some(process)>{session.with_names(process.to_string())}</option> }
    };
    view! {
        <select class="pick" data-act="PseudocodeNode" aria-label=t!("pseudocode-node") on:change=on_change>
            <option value="" prop:selected=move || trace.selected().is_none()>{t!("pseudocode-follow")}</option>
            {move || processes.get().into_iter().map(option).collect_view()}
        </select>
    }
}

/// Says whose decision is highlighted, and when it was made.
fn describe_decision(session: Session, trace: Trace) -> String {
    let Some(process) = trace.process.get() else { return t!("pseudocode-waiting").into() };
    let node = session.with_names(process.to_string());
    let Some(at) = trace.activity.with(|activity| activity.decision.as_ref().map(|decision| decision.at)) else {
        return t!("pseudocode-undecided", node);
    };
    let time = format_instant(at);
    let status = session.with_sim_tracked(|sim| sim.find_node(process).map(|node| node.status()));
    let decision = match status {
        Some(Status::Down) => t!("pseudocode-decided-down", node, time),
        Some(Status::Paused) => t!("pseudocode-decided-paused", node, time),
        _ if trace.selected().is_some() || trace.clicked_line.get().is_some() => t!("pseudocode-decided", node, time),
        _ => t!("pseudocode-following", node, time),
    };
    let have_rules_changed = session.with_sim(|sim| {
        let mut later_actions = sim.history().actions.iter().rev().take_while(|action| action.at >= at);
        later_actions.any(|action| matches!(action.fault, Fault::ChangeSetting(_, DISABLED_RULES_KEY, _)))
    });
    if have_rules_changed { t!("pseudocode-before-rule-change", decision) } else { decision }
}

/// Describes the routine work that the process has done since its decision, such as handling a heartbeat.
fn describe_routine(trace: Trace) -> Option<String> {
    let node = trace.process.get()?.to_string();
    trace.activity.with(|activity| {
        let lines = &activity.routine.as_ref()?.lines;
        Some(match lines.iter().rev().find_map(|(index, values)| Some((index, values.as_ref()?))) {
            Some((index, values)) => {
                let line = trace.line_number(*index)?;
                t!("pseudocode-routine-values", node, line, values = values.as_str())
            }
            None => {
                let line = trace.line_number(lines.last()?.0)?;
                t!("pseudocode-routine", node, line)
            }
        })
    })
}
