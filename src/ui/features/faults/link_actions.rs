//! Faults that apply to one network link, and a description of the link's state.

use crate::ui::session::Session;
use conclave_engine::sim::{Fault, LinkConfig, MILLISECOND, ProcessId, Simulation, Target};
use conclave_text::{format_percent, format_range, t, with_names};
use leptos::prelude::*;

/// One-way latency of a slow link, in microseconds.
const SLOW_LATENCY_US: u64 = 120 * MILLISECOND;
/// Loss rate of a lossy link, in parts per million.
const LOSSY_RATE_PPM: u32 = 300_000;

/// An action on the link between `a` and `b`. Variant names appear in the `data-link-act` attribute.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkAction {
    CutBoth,
    /// Cuts a link in one direction only, dropping messages from its first endpoint to its second.
    CutThere,
    CutBack,
    Slow,
    Lossy,
    Restore,
}

impl LinkAction {
    pub const ALL: [LinkAction; 6] =
        [Self::CutBoth, Self::CutThere, Self::CutBack, Self::Slow, Self::Lossy, Self::Restore];

    pub fn label(self, a: ProcessId, b: ProcessId) -> String {
        match self {
            LinkAction::CutBoth => t!("faults-link-cut-both").into(),
            LinkAction::CutThere => t!("faults-link-cut-one-way", from = a, to = b),
            LinkAction::CutBack => t!("faults-link-cut-one-way", from = b, to = a),
            LinkAction::Slow => t!("faults-link-slow").into(),
            LinkAction::Lossy => t!("faults-link-lossy").into(),
            LinkAction::Restore => t!("faults-link-restore").into(),
        }
    }

    /// The faults that apply this action to the link between `a` and `b`. Its other settings are reset.
    pub fn faults(self, session: Session, a: ProcessId, b: ProcessId) -> Vec<Fault> {
        let (from, to) = (Target::Process(a), Target::Process(b));
        let initial = session.setup().with_untracked(|setup| [setup.scenario.link(a, b), setup.scenario.link(b, a)]);
        let reconfigure = |change: fn(LinkConfig) -> LinkConfig| {
            let [there, back] = initial.map(change);
            let mut faults = vec![Fault::ConfigureLink { from, to, both: there == back, config: there }];
            faults.extend((there != back).then_some(Fault::ConfigureLink {
                from: to,
                to: from,
                both: false,
                config: back,
            }));
            faults
        };
        match self {
            LinkAction::CutBoth => vec![Fault::CutLink { from, to, both: true }],
            LinkAction::CutThere => vec![Fault::CutLink { from, to, both: false }],
            LinkAction::CutBack => vec![Fault::CutLink { from: to, to: from, both: false }],
            LinkAction::Slow => {
                reconfigure(|link| LinkConfig { latency: Some((SLOW_LATENCY_US, SLOW_LATENCY_US)), ..link })
            }
            LinkAction::Lossy => reconfigure(|link| LinkConfig { loss: Some(LOSSY_RATE_PPM), ..link }),
            LinkAction::Restore => [vec![Fault::HealLink { from, to, both: true }], reconfigure(|link| link)].concat(),
        }
    }
}

/// Every pair of processes, excluding the store, with the lower ID first.
pub fn all_links(sim: &dyn Simulation) -> Vec<(ProcessId, ProcessId)> {
    let all: Vec<ProcessId> = sim.topology().processes().collect();
    all.iter().enumerate().flat_map(|(index, &a)| all[index + 1..].iter().map(move |&b| (a, b))).collect()
}

/// Describes a link's cuts and its own latency and loss, or else calls it healthy.
pub fn describe_link(sim: &dyn Simulation, a: ProcessId, b: ProcessId) -> String {
    describe_faults(sim, a, b).unwrap_or_else(|| t!("faults-link-state-healthy").into())
}

/// The cuts, latency and loss that set a link apart. `None` if it is healthy.
pub fn describe_faults(sim: &dyn Simulation, a: ProcessId, b: ProcessId) -> Option<String> {
    let network = sim.network();
    let mut states = Vec::new();
    match (network.is_cut(a, b), network.is_cut(b, a)) {
        (true, true) => states.push(t!("faults-link-state-cut").to_owned()),
        (true, false) => states.push(t!("faults-link-state-one-way", from = a, to = b)),
        (false, true) => states.push(t!("faults-link-state-one-way", from = b, to = a)),
        _ => {}
    }
    let [there, back] = [network.link(a, b).overrides, network.link(b, a).overrides];
    let latency = |from, to| format_range(network.latency(from, to));
    if there.latency != back.latency {
        let directed = |(from, to)| t!("faults-link-state-directed", time = latency(from, to), from, to);
        states.extend([(a, b), (b, a)].map(directed));
    } else if there.latency.is_some() {
        states.push(t!("faults-link-state-latency", time = latency(a, b)));
    }
    if let Some(loss) = there.loss.max(back.loss).filter(|&loss| loss > 0) {
        states.push(t!("faults-link-state-lossy", percent = format_percent(loss)));
    }
    (!states.is_empty()).then(|| with_names(sim, states.join(", ")))
}
