//! The rows of `run --text` about the outcome: who leads, the outages, what was lost, and the safety verdicts.

use super::Row;
use super::availability::leadership_rows;
use super::database_rows::database_rows;
use super::recap::Recap;
use super::single_decree::decree_rows;
use super::write_rows::write_rows;
use conclave_engine::lab::{commit_round_trip, survives_region_failures};
use conclave_engine::sim::{FencingMode, Job, ProcessId, Simulation, Status, Verdict, check_linearizability};
use conclave_text::headline::{
    describe_cuts, describe_region_failures, describe_violation, headline, leader_title, status_title,
};
use conclave_text::messages::store_writes::{describe_fencing, summarize_corruption};
use conclave_text::region_loss::{describe_service_placement, explain_region_loss};
use conclave_text::{
    Words, describe_stale_read, format_instant, format_list, format_node_set, format_number, format_range,
};

pub(super) fn outcome_rows(words: &Words, simulation: &dyn Simulation, recap: &Recap) -> Vec<Row> {
    let mut rows = Vec::new();
    if simulation.elects_leader() {
        rows.extend(leadership(words, simulation));
        rows.extend(stopped_processes(simulation));
        rows.extend(leadership_rows(simulation));
        rows.extend(write_rows(words, simulation));
        rows.extend(background(simulation, recap));
    } else {
        rows.push(("At the end", headline(words, simulation).title));
        rows.extend(decree_rows(simulation));
    }
    rows.extend(database_rows(simulation));
    rows.extend(safety(words, simulation));
    rows.extend(rival_memberships(simulation).unwrap_or_else(|| placement(simulation)));
    rows
}

fn leadership(words: &Words, simulation: &dyn Simulation) -> Vec<Row> {
    let title = match simulation.facts().acting_leaders().nodes().collect::<Vec<_>>()[..] {
        [] => "No leader".into(),
        [leader] => leader_title(words, simulation, leader),
        _ => status_title(words, simulation),
    };
    let mut rows = vec![("At the end", title)];
    rows.extend(describe_cuts(simulation).map(|text| ("Network", text)));
    rows
}

fn stopped_processes(simulation: &dyn Simulation) -> Option<Row> {
    let describe = |process: ProcessId| {
        let name = if process == ProcessId::Store { "the store".into() } else { process.to_string() };
        match simulation.node(process).status() {
            Status::Up => None,
            Status::Paused if simulation.node(process).is_agent_frozen() => Some(format!("{name}'s agent (frozen)")),
            Status::Paused => Some(format!("{name} (paused)")),
            Status::Down => Some(format!("{name} (down)")),
        }
    };
    let stopped: Vec<String> = simulation.topology().all().filter_map(describe).collect();
    (!stopped.is_empty()).then(|| ("Not running", format_list(&stopped)))
}

/// How the run got to its outcome.
fn background(simulation: &dyn Simulation, recap: &Recap) -> Vec<Row> {
    let facts = simulation.facts();
    let mut rows = vec![recap.action_row()];
    let winners = || facts.elections().all().filter_map(|election| election.winner);
    let count = |kept_session| winners().filter(|winner| winner.kept_session == kept_session).count() as u64;
    let remark = match count(true) {
        0 => String::new(),
        1 => " (not counting 1 reconnection)".into(),
        count => format!(" (not counting {} reconnections)", format_number(count)),
    };
    rows.push(("Leaders elected", format_number(count(false)) + &remark));
    rows.retain(|(_, text)| !text.is_empty());
    rows
}

fn safety(words: &Words, simulation: &dyn Simulation) -> Vec<Row> {
    let mut rows = Vec::new();
    let mut add = |label, value: String| rows.push((label, value));
    let stats = simulation.store().stats;
    if simulation.has_workload() {
        let [accepted, rejected, corrupted] = [stats.accepted, stats.rejected, stats.corrupted].map(format_number);
        add("Store writes", format!("{accepted} accepted ({corrupted} corrupting), {rejected} fenced"));
        let damage = summarize_corruption(simulation.workload().job, &stats);
        if stats.conflicts() > 0 {
            add("Store damage", damage);
        }
        if simulation.workload().job == Job::Scheduler {
            add("Missed runs", format_number(simulation.facts().missed_runs()));
        }
        if stats.unfinished_runs > 0 {
            add(
                "Unfinished jobs",
                format!("{}, although later jobs have started", format_number(stats.unfinished_runs)),
            );
        }
    }
    let stale_reads = check_linearizability(simulation.clients()).stale_reads;
    if let Some(read) = stale_reads.first() {
        add("Stale read", describe_stale_read(simulation.clients(), read));
    }
    let mut violations = simulation.facts().violations().iter().filter_map(|status| {
        let at = format_instant(status.verdict.violation()?.at);
        let excuse = match status.verdict {
            Verdict::Suspended { at, reason, .. } => format!(
                " The guarantee had lapsed at {} ms, when an assumption first failed: {}.",
                format_instant(at),
                words.suspension_reason(reason)
            ),
            Verdict::Voided { process, .. } => format!(" It wasn't guaranteed: {process} lost its disk."),
            _ => String::new(),
        };
        Some(format!("{} (First at {at} ms.){excuse}", describe_violation(words, simulation, status)?))
    });
    let damage = if stats.corrupted > 0 { ", but the store was corrupted" } else { "" };
    add("Protocol safety", violations.next().unwrap_or_else(|| format!("no violations{damage}")));
    violations.for_each(|violation| add("Protocol safety", violation));
    if stats.rejected > 0 && simulation.store().config.fencing == FencingMode::Strict {
        add(
            "Fencing",
            "The store also rejects a token that equals the highest one, which stops the current leader.".into(),
        );
    } else if stats.rejected > 0 && stats.corrupted == 0 && !simulation.workload().clock_token {
        let writes = if stats.rejected == 1 { "write" } else { "writes" };
        add("Fencing", format!("The store rejected the stale {writes}, so no data was corrupted."));
    }
    let is_correctly_fenced = matches!(simulation.store().config.fencing, FencingMode::Auto | FencingMode::On);
    if simulation.has_workload() && is_correctly_fenced && simulation.store_issues_tokens() {
        add("Fencing tokens", describe_fencing(simulation).into());
    }
    for status in simulation.invariants() {
        let reason = match status.verdict {
            Verdict::Voided { process, violation: None, .. } => format!("{process} lost its disk"),
            Verdict::Suspended { reason, violation: None, .. } => words.suspension_reason(reason),
            _ => continue,
        };
        let property = words.name("property", status.invariant.id);
        let is_disproved = matches!(status.invariant.id, "fresh_reads" | "reads_are_fresh") && !stale_reads.is_empty();
        let remark = if is_disproved { " (see the stale read above)" } else { "" };
        add("Not guaranteed", format!("“{property}” may not hold, because {reason}{remark}"));
    }
    rows
}

/// Each leader's voters, if the leaders disagree about them. No verdict on the regions then holds for all of them.
fn rival_memberships(simulation: &dyn Simulation) -> Option<Vec<Row>> {
    let describe = |leader| {
        let reaches = if simulation.node(leader).reaches_quorum() { "can" } else { "can't" };
        let voters = format_node_set(simulation.members_of(leader).voters);
        ("Voters", format!("{voters}, according to {leader}, which {reaches} reach a quorum"))
    };
    let leaders = simulation.facts().acting_leaders();
    leaders
        .nodes()
        .any(|leader| simulation.members_of(leader) != simulation.members())
        .then(|| leaders.nodes().map(describe).collect())
}

/// What the regions mean for availability and commit latency. Empty if the cluster has none.
fn placement(simulation: &dyn Simulation) -> Vec<Row> {
    let outcomes = survives_region_failures(simulation);
    let mut rows: Vec<_> = describe_region_failures(simulation).map(|text| ("Regions", text)).into_iter().collect();
    let condition = if simulation.is_degraded() { ", once all regions are healthy" } else { "" };
    for (label, survives) in [("Tolerates losing", true), ("Can't tolerate losing", false)] {
        let regions = outcomes.iter().filter(|outcome| outcome.1 == survives).map(|(region, _)| region.name.clone());
        match regions.collect::<Vec<_>>().as_slice() {
            [] => {}
            [region] => rows.push((label, format!("{region}{condition}"))),
            regions => rows.push((label, format!("any one of {}{condition}", format_list(regions)))),
        }
    }
    for (region, _) in &outcomes {
        rows.extend(
            explain_region_loss(simulation, region)
                .map(|text| ("If a region fails", format!("{}{condition}: {text}", region.name))),
        );
    }
    rows.extend(describe_service_placement(simulation).map(|text| ("Service", text)));
    if let Some(leader) = simulation.leader().filter(|_| !outcomes.is_empty())
        && let Some(trip) = commit_round_trip(simulation, leader)
    {
        let time = format_range((trip.shortest, trip.longest));
        rows.push(("Commit round trip", format!("{time}, from {leader} to {} and back", trip.last_to_reply)));
    }
    rows
}
