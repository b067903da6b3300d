//! How Zab chooses a leader.

use super::{Explained, Rules, Waited};
use crate::accounts::failover::{Choice, Failover, Obstacle, PhaseKind};
use crate::accounts::strategies::{Quorum, reader};
use crate::sim::facts::Step;
use crate::sim::journal::{Mark, Reader};
use crate::sim::{Node, NodeSet, Note, ProcessId, Simulation};

impl Explained for crate::protocols::zab::Zab {
    fn accounts() -> Box<dyn Reader> {
        reader::<Quorum>(Rules {
            restarts,
            chooses,
            wait,
            obstacle: |sim, failover| hopeless_favorite(sim, failover).or_else(|| absent_winner(sim)),
            ..Rules::DEFAULT
        })
    }
}

fn restarts(sim: &dyn Simulation, step: &Step) -> bool {
    step.notes.iter().any(|&note| match note {
        Note::LeaderLost { leader } => {
            let has_other_winner =
                sim.nodes().any(|it| it.is_up() && it.id() != leader && it.known_leader() == Some(it.id()));
            !has_other_winner && (sim.facts().last_elected() != Some(leader) || has_voted_since_last_tenure(sim, step))
        }
        Note::LeadershipAbandoned { .. } => {
            sim.facts().step_downs().last().is_none_or(|it| it.step != Mark::now(sim).event)
        }
        _ => false,
    })
}

/// A server that gives up on the old leader after such a vote has chosen a leader that is gone.
fn has_voted_since_last_tenure(sim: &dyn Simulation, step: &Step) -> bool {
    let Some(end) = sim.facts().tenures().last().and_then(|it| it.until) else { return false };
    let mut since = sim.journal().reactions().rev().take_while(|it| it.mark.at >= end);
    since.any(|it| Some(it.node) == step.process && it.leader.is_some())
}

fn settled_vote(step: &Step) -> Option<ProcessId> {
    step.notes.iter().find_map(|&note| if let Note::VoteSettled { leader, .. } = note { Some(leader) } else { None })
}

fn wait(sim: &dyn Simulation, step: &Step, failover: &Failover, _: NodeSet) -> Option<Waited> {
    let node = step.process?;
    let leader = settled_vote(step)?;
    if leader == node {
        return step.is_timer(sim, "settle").then_some((PhaseKind::Finalization, step.timer_set.at));
    }
    // The winner can't synchronize until a quorum has joined it.
    let chosen = failover.chosen.filter(|chosen| chosen.at + 2 * sim.network().config.latency.1 < sim.now())?;
    let joined = sim.nodes_where(|other| other.id() == leader || other.is_up() && other.known_leader() == Some(leader));
    (!sim.is_quorum(leader, joined - node.into())).then_some((PhaseKind::Unanswered(node.into()), chosen.at))
}

/// Compares the winner of a vote with the best server that it beat.
fn chooses(sim: &dyn Simulation, step: &Step) -> Option<(ProcessId, Choice)> {
    let node = settled_vote(step).filter(|&it| step.process == Some(it))?;
    let own = sim.inspect(node).rank?;
    // A server can be cut off after its vote has arrived.
    let reached = sim.node(node).connected_nodes();
    let voters = sim.members_of(node).voters;
    let beaten = voters.nodes().filter_map(|voter| sim.inspect(voter).rank).filter(|&rank| rank < own);
    // A server with a higher ID would have won a tie, so the comparison with it is the one that decided.
    let runner_up = beaten.max_by_key(|&rank| (reached.contains(rank.server), rank.server > node, rank))?;
    Some((node, Choice::Rank { own, runner_up }))
}

/// A server that joins the winner of a vote doesn't vote again until it gives up, which can leave too few for a quorum.
fn absent_winner(sim: &dyn Simulation) -> Option<Obstacle> {
    let awaited = |node: Node| {
        let leader = node.known_leader().filter(|&leader| sim.facts().last_elected() != Some(leader))?;
        (node.is_up() && !node.connected_nodes().contains(leader) && node.reaches_quorum()).then_some(leader)
    };
    let winner = sim.nodes().find_map(awaited)?;
    let waiting = sim.nodes_where(|node| awaited(node) == Some(winner));
    let has_quorum = |node: Node| sim.is_quorum(node.id(), node.connected_nodes() - waiting);
    (!sim.nodes().any(has_quorum)).then_some(Obstacle::AbsentWinner { winner, waiting })
}

/// The votes converge on the server that ranks highest, even if no quorum can join it.
fn hopeless_favorite(sim: &dyn Simulation, failover: &Failover) -> Option<Obstacle> {
    if sim.network().cut_count == 0 {
        return None;
    }
    let able = sim.nodes_where(|node| sim.members().may_vote(node.id()) && node.reaches_quorum());
    let vote_of = |node| sim.node(node).proposed_leader();
    // Each server counts the votes itself, so it joins a winner only if it has heard from a quorum too.
    let undecided = |favorite| -> NodeSet {
        let has_decided = |node| vote_of(node).is_some_and(|vote| vote.binding && vote.candidate == favorite);
        (sim.node(favorite).connected_nodes() - able).nodes().filter(|&node| !has_decided(node)).collect()
    };
    let can_lead =
        |node| able.contains(node) && sim.is_quorum(node, sim.node(node).connected_nodes() - undecided(node));
    let is_hopeless = |&node: &ProcessId| !can_lead(node) && !(sim.node(node).connected_nodes() & able).is_empty();
    // Each new round starts with other votes, but ends the same way unless a server settles on one that can win.
    let earlier = failover.current_stall().and_then(|stall| stall.obstacle.favorite());
    let settled: NodeSet = sim.nodes().filter_map(Node::known_leader).collect();
    let earlier = earlier.filter(|_| !settled.nodes().any(can_lead));
    let choice_of = |node| vote_of(node).map(|vote| vote.candidate);
    let current = choice_of(able.nodes().next()?).filter(|&it| able.nodes().all(|node| choice_of(node) == Some(it)));
    let favorite = earlier.into_iter().chain(current).filter(is_hopeless).max_by_key(|&node| sim.inspect(node).rank)?;
    Some(if able.contains(favorite) {
        Obstacle::UnconfirmedFavorite { favorite, undecided: undecided(favorite) }
    } else {
        Obstacle::UnreachableFavorite(favorite)
    })
}
