//! Says why a Patroni replica was promoted or why none can be, and whether acknowledged writes were lost.

use super::Win;
use super::state::{SERVICE, has_yet_to_lead};
use crate::formatting::{append_sentence, format_bytes, format_duration, format_nodes};
use crate::headline_text::{Headline, normal_headline};
use crate::t;
use conclave_engine::sim::{
    CoordinationState, DatabaseReplica, Exclusion, ProcessId, Promotion, Replication, Simulation, Status,
};

/// A report lists this many of the latest promotions.
const REPORTED_PROMOTIONS: usize = 10;

/// The headline while there is at most one primary. `None` before the first, or if the nodes aren't a database.
pub(super) fn headline(sim: &dyn Simulation) -> Option<Headline> {
    let state = sim.replication().filter(|_| sim.disabled_rules() == 0)?;
    let last = sim.facts().last_elected()?;
    if let Some(node) = sim.leader() {
        let mut details = match sim.node(node).status() {
            Status::Paused if sim.node(node).is_agent_frozen() => t!("lease-patroni-frozen", node),
            Status::Paused => t!("lease-patroni-paused", node),
            _ if state.is_in_failsafe => t!("lease-patroni-failsafe", node),
            _ if !sim.node(node).reaches_service() => t!("lease-patroni-cannot-renew", node),
            _ => String::new(),
        };
        let has_retaken_key = match sim.facts().tenures()[..] {
            [.., old, new] => old.process == new.process && old.until != Some(new.from),
            _ => false,
        };
        let promotion = state.promotions.last().filter(|promotion| promotion.winner.node == node && !has_retaken_key);
        append_sentence(&mut details, &promotion.map(describe_promotion).unwrap_or_default());
        if details.is_empty() || state.is_synchronous {
            append_sentence(&mut details, &describe_replication(&state));
        }
        let title = match state.awaited_standby.is_some() {
            true => t!("lease-patroni-stalled", node),
            false => t!("lease-patroni-primary", node),
        };
        return Some(normal_headline(&title, &details));
    }
    if let Some(obstacle) = describe_obstacle(sim, &state) {
        return Some(normal_headline(t!("lease-patroni-no-candidate"), &obstacle));
    }
    let title = match sim.node(last).status() {
        Status::Down => t!("lease-patroni-crashed", node = last),
        _ => t!("lease-patroni-no-primary").into(),
    };
    let details = match sim.inspect(SERVICE).coordination? {
        CoordinationState::Lease { holder: Some(node), transitions, .. } if has_yet_to_lead(sim, node, transitions) => {
            t!("lease-handover-granted", node)
        }
        CoordinationState::Lease { holder: Some(node), .. } => t!("lease-patroni-waiting", node),
        _ if state.is_synchronous => t!("lease-patroni-racing-synchronous").into(),
        _ => t!("lease-patroni-racing").into(),
    };
    Some(normal_headline(&title, &details))
}

/// The promotion that `win` was. `None` for a cluster's first primary.
pub(super) fn promotion_of(win: &Win<'_>) -> Option<Promotion> {
    let promotion = win.sim.replication()?.promotions.last()?.clone();
    (promotion.winner.node == win.node && win.predecessor != Some(win.node)).then_some(promotion)
}

/// Explains two primaries, if the old one's agent is frozen.
pub(super) fn split_brain(sim: &dyn Simulation, leaders: &[ProcessId]) -> Option<String> {
    let promotions = sim.replication()?.promotions;
    let promotion = promotions.last()?;
    let node = *leaders.iter().find(|&&node| sim.node(node).is_agent_frozen())?;
    let cause = match promotion.winner.is_synchronous {
        true => t!("lease-patroni-frozen-synchronous", node),
        false => t!("lease-patroni-frozen", node),
    };
    Some(format!("{cause} {}", describe_promotion(promotion)))
}

/// The rows that `run --text` adds for Patroni, as labels and values.
pub fn report_rows(sim: &dyn Simulation) -> Vec<(&'static str, String)> {
    let Some(state) = sim.replication() else { return Vec::new() };
    let omitted = state.promotions.len().saturating_sub(REPORTED_PROMOTIONS);
    let mut rows = Vec::from_iter((omitted > 0).then(|| ("Earlier promotions", omitted.to_string())));
    let row = |one: &Promotion| ("Promotion", format!("At {}: {}", format_duration(one.at), describe_promotion(one)));
    rows.extend(state.promotions[omitted..].iter().map(row));
    if sim.leader().is_some() && state.is_synchronous {
        rows.push(("Replication", describe_replication(&state)));
    }
    rows.extend(
        state
            .primary
            .filter(|&node| state.is_in_failsafe && sim.node(node).is_up())
            .map(|node| ("Failsafe mode", t!("lease-patroni-failsafe", node))),
    );
    let losses = match state.promotions.iter().any(|promotion| promotion.lost_bytes > 0) {
        _ if !state.replicas.iter().any(has_data) => "all were lost, because every disk was wiped",
        true => "some were lost in a failover",
        false if state.promotions.iter().any(Promotion::loses_writes) => {
            "any that a replaced primary didn't replicate are lost"
        }
        false => "none lost",
    };
    rows.push(("Acknowledged writes", losses.into()));
    rows
}

fn has_data(replica: &DatabaseReplica) -> bool {
    replica.exclusion != Some(Exclusion::NoData)
}

fn describe_replication(state: &Replication<'_>) -> String {
    if let Some(node) = state.awaited_standby {
        return t!("lease-patroni-commits-wait", node);
    }
    match state.standby() {
        Some(node) => t!("lease-patroni-standby", node),
        None if state.is_synchronous => t!("lease-patroni-no-standby-now").into(),
        None => t!("lease-patroni-asynchronous").into(),
    }
}

/// Why the winner won, and what that cost.
fn describe_promotion(promotion: &Promotion) -> String {
    format!("{} {}", describe_choice(promotion), describe_cost(promotion))
}

pub(super) fn describe_choice(promotion: &Promotion) -> String {
    let (winner, node) = (promotion.winner, promotion.winner.node);
    let has_competed =
        |other: &&DatabaseReplica| promotion.answered.contains(other.node) && other.priority > 0 && has_data(other);
    match promotion.others.iter().filter(has_competed).max_by_key(|other| other.rank()) {
        _ if winner.is_synchronous => t!("lease-patroni-won-synchronous", node),
        None => t!("lease-patroni-won-alone", node, previous = promotion.previous),
        Some(rival) if rival.lag > winner.lag => {
            t!("lease-patroni-won-ahead", node, rival = rival.node, lead = format_bytes(rival.lag - winner.lag))
        }
        Some(rival) if rival.priority < winner.priority => t!("lease-patroni-won-priority", node, rival = rival.node),
        Some(rival) => t!("lease-patroni-won-race", node, rival = rival.node),
    }
}

pub(super) fn describe_cost(promotion: &Promotion) -> String {
    let Promotion { winner, previous, .. } = *promotion;
    let node = winner.node;
    let is_unregistered = |other: &DatabaseReplica| promotion.unregistered.contains(other.node);
    let is_better = |other: &&DatabaseReplica| {
        has_data(other)
            && !winner.is_synchronous
            && (other.lag < winner.lag || is_unregistered(other) && other.rank() > winner.rank())
    };
    let passed_over = promotion.others.iter().filter(is_better).min_by_key(|other| other.lag);
    let sentences = [
        passed_over.map(|other| match other.exclusion {
            Some(Exclusion::NoFailover) => t!("lease-patroni-ahead-nofailover", node = other.node),
            _ if is_unregistered(other) => t!("lease-patroni-unregistered", node = other.node),
            _ => t!("lease-patroni-ahead-unreachable", node = other.node),
        }),
        (promotion.lost_bytes > 0)
            .then(|| t!("lease-patroni-lost-lag", node, lag = format_bytes(promotion.lost_bytes))),
        (promotion.unreplicated > 0)
            .then(|| t!("lease-patroni-lost-time", node, previous, time = format_duration(promotion.unreplicated))),
        (!promotion.loses_writes()).then(|| t!("lease-patroni-lost-nothing", previous)),
        (!promotion.loses_writes() && !winner.is_synchronous).then(|| t!("lease-patroni-not-guaranteed").into()),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

/// Why no node can become the primary until something changes. `None` if one can.
fn describe_obstacle(sim: &dyn Simulation, state: &Replication<'_>) -> Option<String> {
    if !sim.node(SERVICE).is_up() {
        return Some(t!("lease-patroni-no-service").into());
    }
    let running = || state.replicas.iter().filter(|replica| sim.node(replica.node).is_up());
    // A replica yields to a better one that answers it, even if that one can't reach the service.
    let better = |replica: &DatabaseReplica| {
        let reached = sim.node(replica.node).connected_nodes() & replica.rivals;
        let beats = |other: &&DatabaseReplica| {
            other.lag < replica.lag || Some(other.node) != state.primary && other.rank() > replica.rank()
        };
        let mut rivals =
            running().filter(|other| reached.contains(other.node) && other.priority > 0 && has_data(other));
        rivals.find(beats).map(|other| other.node)
    };
    let contenders =
        || running().filter(|replica| replica.exclusion.is_none() && sim.node(replica.node).reaches_service());
    if contenders().any(|replica| better(replica).is_none()) {
        return None;
    }
    let mut text = match contenders().max_by_key(|replica| replica.rank()) {
        Some(replica) => match (replica.node, better(replica)?) {
            (node, rival) if sim.node(rival).reaches_service() => t!("lease-patroni-yields-to-excluded", node, rival),
            (node, rival) => t!("lease-patroni-yields", node, rival),
        },
        None => String::new(),
    };
    for exclusion in [
        Exclusion::NoData,
        Exclusion::NotSynchronous,
        Exclusion::Lag,
        Exclusion::NoFailover,
        Exclusion::NotInFailsafeList,
    ] {
        let excluded = running().filter(|replica| replica.exclusion == Some(exclusion));
        let excluded: Vec<ProcessId> = excluded.map(|replica| replica.node).collect();
        let (nodes, count) = (format_nodes(&excluded), excluded.len());
        let sentence = match (exclusion, state.standby()) {
            _ if count == 0 => continue,
            (Exclusion::NotSynchronous, Some(node)) => t!("lease-patroni-only-standby", node, nodes),
            (Exclusion::NotSynchronous, None) => t!("lease-patroni-no-standby").into(),
            (Exclusion::NoData, _) => t!("lease-patroni-no-data", nodes, count),
            (Exclusion::NotInFailsafeList, _) => t!("lease-patroni-unlisted", nodes, count),
            (Exclusion::Lag, _) => t!("lease-patroni-lagging", nodes, count),
            (Exclusion::NoFailover, _) => t!("lease-patroni-nofailover", nodes, count),
        };
        append_sentence(&mut text, &sentence);
    }
    Some(if text.is_empty() { t!("lease-patroni-none-available").into() } else { text })
}
