//! The rows of `run --text` about the times in which writes were blocked, or in which no node or several nodes led.

use super::{Row, describe_period};
use conclave_engine::sim::facts::{Missing, Period};
use conclave_engine::sim::{Micros, NodeSet, Simulation};
use conclave_text::writes::describe_writability;
use conclave_text::{format_instant, format_node_set, format_number, printed_span};

/// Of more periods than this, only the longest and the current one are listed.
const MAX_PERIODS: usize = 4;

/// The rows with which the report begins. Empty unless the nodes replicate writes.
pub(super) fn writability_rows(sim: &dyn Simulation) -> Vec<Row> {
    let Some(status) = describe_writability(sim) else { return Vec::new() };
    let outages = sim.facts().write_outages();
    let name_reasons = |period: Period| {
        let outage = &outages[outages.partition_point(|it| it.period.from < period.from)];
        let names: Vec<&str> = outage.reasons(sim.now()).into_iter().map(|it| name_missing(sim, it)).collect();
        format!(" ({})", names.join(", "))
    };
    let periods: Vec<Period> = outages.iter().map(|it| it.period).collect();
    let blocked = describe_periods(&periods, sim.now(), &name_reasons);
    let mut rows = Vec::from_iter(blocked.map(|text| ("Unavailable", format!("No write could commit for {text}."))));
    rows.push(("Final status", status));
    rows
}

fn name_missing(sim: &dyn Simulation, missing: Missing) -> &'static str {
    match missing {
        Missing::Leader if sim.replication().is_some() => "no primary",
        Missing::Leader => "no leader",
        Missing::Majority => "no majority",
        Missing::InSyncReplica => "waiting for an in-sync replica",
        Missing::MinIsr => "ISR below its minimum",
        Missing::Standby => "waiting for the synchronous standby",
    }
}

pub(super) fn leadership_rows(sim: &dyn Simulation) -> Vec<Row> {
    let facts = sim.facts();
    let describe = |periods: Vec<Period>| describe_periods(&periods, sim.now(), &|_| String::new());
    let mut rows = Vec::new();
    if !sim.replicates_writes() {
        let problem = if sim.has_node_quorums() { "No leader had a quorum" } else { "No node acted as leader" };
        let outages = describe(facts.outage_periods().lasting().collect());
        rows.push((
            "Unavailable",
            outages.map_or("never without a leader".into(), |it| format!("{problem} for {it}.")),
        ));
    }
    let name_leaders = |period: Period| {
        let tenures = facts.tenures().iter().filter(|tenure| {
            period.until.is_none_or(|until| tenure.from < until) && tenure.until.is_none_or(|until| until > period.from)
        });
        let leaders: NodeSet = tenures.map(|tenure| tenure.process).collect();
        format!(" ({}{})", if leaders.len() > 2 { "at least two of " } else { "" }, format_node_set(leaders))
    };
    let overlaps: Vec<Period> = facts.overlaps().lasting().collect();
    rows.extend(describe_periods(&overlaps, sim.now(), &name_leaders).map(|text| ("With several leaders", text)));
    let store = facts.store_outages();
    if store.lasting().any(|period| period.until.is_none_or(|until| printed_span(period.from, until) > 0)) {
        let label = match (facts.app(), sim.is_client_targeted()) {
            (Some(_), _) => "App down",
            (None, true) => "Client down",
            (None, false) => "Store down",
        };
        rows.extend(describe(store.lasting().collect()).map(|text| (label, text)));
    }
    rows
}

/// The total length of `periods`, and when they were. `None` if there is none.
fn describe_periods(periods: &[Period], now: Micros, remark: &dyn Fn(Period) -> String) -> Option<String> {
    let length = |period: &Period| printed_span(period.from, period.until.unwrap_or(now));
    let total = format_instant(periods.iter().map(length).sum()) + " ms";
    let describe = |period: &Period| {
        format!("{} ms from {}{}", format_instant(length(period)), describe_period(*period), remark(*period))
    };
    let longest = periods.iter().max_by_key(|period| period.length(now))?;
    Some(match periods.len() {
        1 => describe(longest),
        ..=MAX_PERIODS => format!("{total} in total: {}", periods.iter().map(describe).collect::<Vec<_>>().join("; ")),
        count => {
            let current = periods.last().filter(|&last| last.until.is_none() && last != longest);
            let current = current.map(|period| format!("; the last, {}", describe(period))).unwrap_or_default();
            format!("{total} in {} periods: the longest, {}{current}", format_number(count as u64), describe(longest))
        }
    })
}
