//! Why a lease expires, and who gets it next.

use super::{Explained, Rules, Waited, has_same_term, is_on, setting};
use crate::accounts::blame::{Blame, Wait};
use crate::accounts::failover::{Choice, Failover, Means, Obstacle, PhaseKind, Problem, Silence, Stall};
use crate::accounts::strategies::{Service, reader};
use crate::sim::facts::Step;
use crate::sim::journal::Reader;
use crate::sim::{DatabaseReplica, Micros, NodeSet, ProcessId, Promotion, Simulation, Value};

impl Explained for crate::protocols::lease::Process {
    fn accounts() -> Box<dyn Reader> {
        reader::<Service>(Rules { explain_timeout, wait, choice, obstacle, ..Rules::DEFAULT })
    }
}

/// A standby sees the leader's renewals only through the service.
fn explain_timeout(wait: Wait, leader: ProcessId) -> Option<Blame> {
    let service = ProcessId::Server(1);
    // The leader's own wait covers the rest of that link, but not how rarely a slow clock lets it renew.
    let is_relevant = |it: &Blame| wait.waiter != leader || it.silence == Silence::Clock(leader);
    let renewals = Wait { waiter: service, ..wait }.for_renewals(leader).filter(is_relevant);
    Blame::along([renewals, wait.for_replies(service).filter(|_| wait.waiter != service)])
}

fn wait(sim: &dyn Simulation, step: &Step, failover: &Failover, silent: NodeSet) -> Option<Waited> {
    let node = step.process.filter(|&node| !sim.node(node).is_leader())?;
    if step.is_timer(sim, "status") {
        return Some((PhaseKind::Unanswered(silent), step.timer_set.at));
    }
    // A replica notices that it may compete again only in its next cycle.
    if let Some(&Stall { obstacle: Obstacle::Deferred(nodes), ended: Some(ended), .. }) = failover.stalls.last()
        && nodes.contains(node)
        && step.sent.iter().any(|&(.., to)| to.is_node())
        && step.delivery.is_some_and(|it| !it.message.from.is_node())
    {
        return Some((PhaseKind::Poll, ended.at));
    }
    failover.detection.filter(|it| it.mark.at == sim.now() && it.process == node)?;
    if failover.cause.problem == Problem::Handover && is_on(sim, "compare_wal") {
        return Some((PhaseKind::Service, failover.began.at));
    }
    let (_, expired_at) = sim.inspect(node).leader_expiry?;
    Some((PhaseKind::Poll, expired_at + lock_delay(sim)?))
}

fn lock_delay(sim: &dyn Simulation) -> Option<Micros> {
    if let Value::Duration(delay) = setting(sim, "lock_delay")? { Some(delay) } else { None }
}

fn choice(sim: &dyn Simulation, failover: &Failover, node: ProcessId) -> Option<Choice> {
    let state = sim.replication();
    // The leader's step-down remains the detection only if no other process has found the lease expired.
    let holds_lease = failover
        .detection
        .is_some_and(|it| it.process == node && matches!(it.means, Means::OwnLease | Means::SteppedDown(_)));
    if state.as_ref().map_or(holds_lease || has_same_term(sim), |state| state.has_kept_key) {
        return Some(Choice::KeptKey);
    }
    if failover.previous == Some(node) {
        let has_waited = failover.detection.is_some_and(|detection| detection.means.timeout().is_some());
        let was_ready = sim.node(node).started_at() >= failover.began.at && state.is_none();
        return Some(if has_waited && was_ready { Choice::OutwaitedOwnLease } else { Choice::FirstToAcquire });
    }
    let promotion = state.as_ref().and_then(|state| state.promotions.last()).filter(|one| one.winner.node == node);
    Some(promotion.map_or(Choice::FirstToAcquire, compare_replicas))
}

fn compare_replicas(promotion: &Promotion) -> Choice {
    let winner = promotion.winner;
    let rivals = promotion.others.iter().filter(|other| promotion.answered.contains(other.node) && other.may_compete());
    match rivals.clone().max_by_key(|rival| rival.rank()) {
        _ if promotion.was_named => Choice::Named,
        _ if winner.is_synchronous => Choice::SynchronousStandby,
        None => Choice::OnlyReplica,
        Some(rival) if rival.position() < winner.position() => {
            Choice::MostWal(rival.node, winner.position().abs_diff(rival.position()))
        }
        Some(rival) if rival.priority < winner.priority => Choice::Priority(rival.node),
        Some(_) => Choice::FirstOfEquals {
            tied: rivals
                .clone()
                .filter(|rival| rival.position() >= winner.position())
                .map(|rival| rival.node)
                .collect(),
            lagging: rivals.filter(|rival| rival.position() < winner.position()).map(|rival| rival.node).collect(),
        },
    }
}

fn obstacle(sim: &dyn Simulation, failover: &Failover) -> Option<Obstacle> {
    if let (Some(delay), Some(detection)) = (lock_delay(sim), failover.detection)
        && matches!(detection.means, Means::Expired(_))
        && sim.now() < detection.mark.at + delay
        // The service forgets the delay when it restarts.
        && sim.node(ProcessId::Server(1)).started_at() < detection.mark.at
    {
        return Some(Obstacle::LockDelay(delay));
    }
    let state = sim.replication().filter(|_| failover.previous.is_some())?;
    if state.is_in_failsafe {
        return Some(Obstacle::Failsafe);
    }
    let standing = |replica: &&DatabaseReplica| (replica.exclusion.is_none(), replica.rank());
    let best = state.connected(sim).max_by_key(standing)?;
    if state.can_promote(sim) {
        let favorites: NodeSet =
            state.connected(sim).filter(|it| standing(it) == standing(&best)).map(|it| it.node).collect();
        let has_expired = failover.detection.is_some_and(|it| matches!(it.means, Means::Expired(_)));
        return (has_expired && (favorites - state.deferring).is_empty()).then_some(Obstacle::Deferred(favorites));
    }
    let alike = state.connected(sim).filter(|replica| replica.exclusion == best.exclusion);
    Some(match best.exclusion {
        Some(exclusion) => Obstacle::Excluded(alike.map(|replica| replica.node).collect(), exclusion),
        None => Obstacle::Yields { node: best.node, rival: state.better_rival(sim, best)? },
    })
}
