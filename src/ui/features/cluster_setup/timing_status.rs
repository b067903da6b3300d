//! Says whether the election timeout suits the heartbeat interval and the network.

use conclave_engine::lab::{Timing, TimingProblem};
use conclave_engine::sim::Simulation;
use conclave_text::{format_duration, t, with_names};
use leptos::prelude::*;

/// The timing of the node that is most at risk, and that node's name if the nodes differ.
pub type TimingCheck = Option<(Timing, Option<String>)>;

pub fn check_timing(sim: &dyn Simulation) -> TimingCheck {
    let timing = Timing::of(sim)?;
    let nodes = || sim.topology().nodes();
    let has_timing = |node| Timing::of_node(sim, node) == Some(timing);
    let node = nodes().find(|&node| has_timing(node)).filter(|_| !nodes().all(has_timing));
    Some((timing, node.map(|node| with_names(sim, node.to_string()))))
}

#[component]
pub fn TimingNote(timing: Memo<TimingCheck>) -> impl IntoView {
    let message = move || {
        timing.get().map(|(timing, node)| {
            let is_warning = timing.problem().is_some();
            let prefix = if is_warning { t!("settings-warning-prefix") } else { "" };
            let node = node.map(|node| format!(" {}", t!("settings-timing-node", node)));
            view! { <p class="timing-rule" class:warns=is_warning role="status">{prefix}{describe(timing)}{node}</p> }
        })
    };
    view! { <div class="timing-room">{message}</div> }
}

fn describe(timing: Timing) -> String {
    let [timeout, gap, round_trip] = [timing.timeout, timing.heartbeat_gap, timing.round_trip].map(format_duration);
    match timing.problem() {
        Some(TimingProblem::HeartbeatTooSlow) => t!("settings-timing-heartbeat-too-slow", gap, timeout),
        Some(TimingProblem::VotesTooSlow) => t!("settings-timing-votes-too-slow", round_trip, timeout),
        Some(TimingProblem::SplitVotesLikely) => t!("settings-timing-split-votes", round_trip, timeout),
        Some(TimingProblem::SensitiveToLoss) => t!("settings-timing-lost-heartbeat", timeout),
        None => t!("settings-timing-ok", round_trip, timeout),
    }
}
