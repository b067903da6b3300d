//! What goes wrong in a counterexample, and which view of the cluster shows it.

use conclave_engine::search::Goal;
use conclave_engine::sim::{ProcessId, Simulation, WorkerStage};
use conclave_text::{format_instant, format_node_set, t, with_names};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Harm {
    /// The run reaches a search goal, such as an invariant violation.
    Goal(Goal),
    Symptom(Symptom),
}

/// Harm that no invariant covers, such as lost availability. A symptom counts only if the same run with the rule
/// enabled doesn't show it at the same time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Symptom {
    NoLeader,
    TwoLeaders,
    /// There is a leader, but a running node doesn't follow it.
    NodeLeftOut,
    /// A node follows another that is stopped or doesn't consider itself elected.
    FollowsNonLeader,
    /// The run's first leader lost its leadership.
    LeaderDeposed,
    /// Clients sent writes, and none has been acknowledged.
    WriteStalled,
    /// The store rejects the current leader's fencing token.
    LeaderFenced,
}

/// The part of the cluster's state that shows a counterexample's harm.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum HarmView {
    /// Each node's role, term and vote.
    Votes,
    Logs,
    /// The value that each acceptor has accepted in each slot.
    Values,
    Store,
}

/// The invariants that are about leaders and votes. All others are about replicated data.
const LEADERSHIP_INVARIANTS: [&str; 16] = [
    "one_leader_per_term",
    "one_vote_per_term",
    "terms_never_fall",
    "promises_survive_crashes",
    "one_leader_per_epoch",
    "epochs_never_fall",
    "highest_live_wins",
    "one_leader",
    "highest_wins",
    "leases_do_not_overlap",
    "every_holder_has_its_number",
    "turns_in_order",
    "lowest_leads",
    "leads_by_its_own_session",
    "one_znode_per_session",
    "watches_fire",
];

/// The invariants that are violated by conflicting values, which a table of ballots or terms can't show.
const VALUE_INVARIANTS: [&str; 4] =
    ["one_value_chosen", "one_value_per_ballot", "accepted_is_safe", "learned_is_chosen"];

impl Harm {
    /// Selects the part of the cluster's state, such as the votes, to display as evidence of this harm. `violated` is
    /// the ID of the invariant that the run violates, if any.
    pub fn view(self, violated: Option<&str>) -> HarmView {
        match (self, violated) {
            (Harm::Symptom(Symptom::LeaderFenced), _) | (_, Some("store_tokens_never_go_back")) => HarmView::Store,
            (Harm::Goal(goal), _) if goal.needs_workload() => HarmView::Store,
            (Harm::Symptom(Symptom::WriteStalled) | Harm::Goal(Goal::LostWrite | Goal::StaleRead), _) => HarmView::Logs,
            (_, Some(id)) if VALUE_INVARIANTS.contains(&id) => HarmView::Values,
            (_, Some(id)) if !LEADERSHIP_INVARIANTS.contains(&id) => HarmView::Logs,
            _ => HarmView::Votes,
        }
    }
}

impl Symptom {
    const IDS: [(&str, Symptom); 7] = [
        ("no_leader", Symptom::NoLeader),
        ("two_leaders", Symptom::TwoLeaders),
        ("node_left_out", Symptom::NodeLeftOut),
        ("follows_non_leader", Symptom::FollowsNonLeader),
        ("leader_deposed", Symptom::LeaderDeposed),
        ("write_stalled", Symptom::WriteStalled),
        ("leader_fenced", Symptom::LeaderFenced),
    ];

    pub(super) fn by_id(id: &str) -> Option<Symptom> {
        Symptom::IDS.iter().find(|(known, _)| *known == id).map(|&(_, symptom)| symptom)
    }

    /// A title for a run with this symptom, and the name of the property that such a run lacks.
    pub fn title_and_property(self) -> (&'static str, &'static str) {
        match self {
            Symptom::NoLeader => (t!("symptom-no-leader"), t!("symptom-no-leader-property")),
            Symptom::TwoLeaders => (t!("symptom-two-leaders"), t!("symptom-two-leaders-property")),
            Symptom::NodeLeftOut => (t!("symptom-left-out"), t!("symptom-left-out-property")),
            Symptom::FollowsNonLeader => (t!("symptom-wrong-leader"), t!("symptom-left-out-property")),
            Symptom::LeaderDeposed => (t!("symptom-deposed"), t!("symptom-deposed-property")),
            Symptom::WriteStalled => (t!("symptom-stalled"), t!("symptom-stalled-property")),
            Symptom::LeaderFenced => (t!("symptom-fenced"), t!("symptom-fenced-property")),
        }
    }

    /// A sentence that describes the symptom in the simulation's current state, or `None` if the state doesn't show it.
    pub fn describe(self, sim: &dyn Simulation) -> Option<String> {
        let state = |node: ProcessId| sim.node(node).role_state();
        let is_up = |node: &ProcessId| sim.node(*node).is_up();
        let mut running = sim.topology().nodes().filter(is_up);
        let leaders = sim.facts().running_leaders();
        let text = match self {
            Symptom::NoLeader => leaders.is_empty().then(|| t!("symptom-no-leader-details").into()),
            Symptom::TwoLeaders => {
                (leaders.len() > 1).then(|| t!("symptom-two-leaders-details", nodes = format_node_set(leaders)))
            }
            Symptom::NodeLeftOut => {
                let leader = leaders.nodes().next()?;
                let node = running.find(|&node| node != leader && state(node).leader != Some(leader))?;
                Some(t!("symptom-left-out-details", node, leader))
            }
            Symptom::FollowsNonLeader => running.find_map(|node| {
                let other = state(node).leader.filter(|other| !is_up(other) || state(*other).leader != Some(*other))?;
                Some(t!("symptom-wrong-leader-details", node, other))
            }),
            Symptom::LeaderDeposed => {
                let tenure = sim.facts().tenures().first()?;
                Some(t!("symptom-deposed-details", ms = format_instant(tenure.until?), leader = tenure.process))
            }
            Symptom::WriteStalled => {
                let writes = sim.clients().write_counts();
                (writes.written == 0 && writes.unanswered > 0).then(|| t!("symptom-stalled-details").into())
            }
            Symptom::LeaderFenced => {
                let leader = sim.leader()?;
                let is_fenced = sim.node(leader).work().stage() == WorkerStage::Fenced;
                is_fenced.then(|| t!("symptom-fenced-details", leader))
            }
        };
        text.map(|text| with_names(sim, text))
    }
}
