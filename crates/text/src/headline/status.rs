//! The title that says who leads or what the nodes are doing. Like the picture, it goes by each node's standing.

use crate::failover::service_kind;
use crate::formatting::{format_node_set, spell_count};
use crate::lookup::Words;
use crate::t;
use conclave_engine::accounts::failover::{Activity, Defeat, Failover, Obstacle, Problem};
use conclave_engine::sim::facts::{Missing, Standing, Writability};
use conclave_engine::sim::{Node, ProcessId, QuorumKind, Simulation};

/// The title, with the default names of the nodes.
pub fn status_title(words: &Words, sim: &dyn Simulation) -> String {
    let facts = sim.facts();
    let leaders = facts.acting_leaders();
    if sim.nodes().all(Node::is_down) {
        return t!("headline-all-down").into();
    }
    if leaders.len() > 1 {
        return t!("headline-multiple-leaders", count = spell_count(leaders.len()), leaders = format_node_set(leaders));
    }
    let open = sim.accounts().latest_failover().filter(|failover| failover.win.is_none());
    let election = match open {
        Some(failover) => election_title(words, sim, failover),
        None => sim.accounts().challenger().map(|candidacy| campaign_title(words, candidacy.node, candidacy.asks_for)),
    };
    // A leader that an earlier failover replaced isn't the news while another one is under way.
    let is_news = |&node: &ProcessId| {
        sim.node(node).standing() != Standing::ReplacedLeader || open.is_none_or(|it| it.previous == Some(node))
    };
    let leader = leaders.nodes().next().or(sim.leader()).filter(is_news);
    election.or_else(|| Some(leader_title(words, sim, leader?))).unwrap_or_else(|| vacancy_title(sim, open))
}

/// The title for a node that considers itself leader.
pub fn leader_title(words: &Words, sim: &dyn Simulation, node: ProcessId) -> String {
    let database = sim.replication().is_some();
    let is_stalled = |it: Writability| it.leader == Some(node) && it.missing.is_some_and(|it| it != Missing::Leader);
    match sim.node(node).standing() {
        Standing::ReplacedLeader => t!("headline-replaced", node),
        Standing::SuspendedLeader => t!("headline-suspended", node),
        Standing::PausedLeader => t!("headline-paused", node, database),
        Standing::LeaderWithoutQuorum => t!("headline-cannot-commit", node, database),
        Standing::LeaderWithoutService => t!(
            "headline-without-service",
            node,
            database,
            service = t!("failover-service-object", service = service_kind(sim))
        ),
        _ if sim.facts().writability().is_some_and(is_stalled) => t!("headline-cannot-commit", node, database),
        _ if sim
            .accounts()
            .latest_failover()
            .is_some_and(|it| it.win.is_none() && matches!(it.cause.problem, Problem::CutOff(_))) =>
        {
            t!("headline-leader-cut-off", node)
        }
        _ if database => t!("headline-primary", node),
        _ => words.describe_leader(node, sim.node(node).term()),
    }
}

fn election_title(words: &Words, sim: &dyn Simulation, failover: &Failover) -> Option<String> {
    Some(match sim.accounts().activity(failover)? {
        Activity::Blocked(Obstacle::AbsentWinner { winner, .. }) => t!("headline-awaiting", node = winner),
        Activity::Blocked(Obstacle::Backoff) => t!("headline-awaiting-tcp").into(),
        Activity::Blocked(_) | Activity::Vacancy | Activity::Turn(_) | Activity::Idle => return None,
        Activity::Campaign(attempt) => campaign_title(words, attempt.node, attempt.asks_for),
        Activity::WithoutQuorum(nodes) => t!("headline-without-quorum", nodes = format_node_set(nodes)),
        Activity::Defeated(attempt, Defeat::SplitVote(_)) => {
            t!("headline-split-vote", in_term = words.in_term(attempt.term))
        }
        Activity::Defeated(attempt, _) => t!("headline-cannot-win", node = attempt.node),
        Activity::SharedElection => t!("headline-election").into(),
        Activity::Synchronization(node) => t!("headline-synchronizing", node),
    })
}

fn campaign_title(words: &Words, node: ProcessId, asks_for: Option<QuorumKind>) -> String {
    match asks_for.unwrap_or(QuorumKind::Votes) {
        QuorumKind::PreVotes => t!("headline-pre-vote", node),
        kind => t!("headline-asking", node, unit = words.name("bench", kind.id())),
    }
}

fn vacancy_title(sim: &dyn Simulation, failover: Option<&Failover>) -> String {
    let database = sim.replication().is_some();
    let obstacle = failover.and_then(Failover::current_stall).map(|stall| stall.obstacle);
    let crashed = failover.filter(|it| it.cause.problem == Problem::Crashed).and_then(|it| it.previous);
    // A database keeps confirming writes until its agent has stopped it.
    if let Some(node) = sim.facts().confirming_leaders().nodes().find(|&node| database && !sim.node(node).is_leader()) {
        return t!("headline-demoting", node);
    }
    match (obstacle, crashed.filter(|&leader| sim.node(leader).is_down())) {
        (Some(Obstacle::NoQuorum { .. } | Obstacle::NoJointQuorum | Obstacle::NoValidQuorum), _) => {
            t!("headline-no-quorum").into()
        }
        (_, Some(leader)) => t!("headline-leader-crashed", leader, database),
        _ if sim.facts().has_had_leader() => t!("headline-no-leader", database),
        _ => t!("headline-no-leader-yet", count = spell_count(sim.topology().nodes.into())),
    }
}
