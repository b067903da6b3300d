//! What each built-in experiment claims, and the results that must bear the claim out. A claim finds its cases by their
//! scenarios, because their names are translated and their order means nothing.

use super::readings::{ALL_RUNS, Readings, elector};
use super::verdict::Verdict;
use conclave_engine::lab::{Case, Metric, sorted_values};
use conclave_engine::sim::{Fault, MILLISECOND, Micros, Target, Value};
use conclave_text::comparison::Elector;
use conclave_text::messages::format_share;
use conclave_text::{format_duration, t};

/// The default retry timers of Paxos, Bully and Ring assume at most this one-way latency.
const MAX_FAIR_LATENCY: Micros = 50 * MILLISECOND;
/// Below this timeout, the jitter is so small that Raft's split votes decide its results.
pub const MIN_FAIR_TIMEOUT: Micros = 500 * MILLISECOND;

/// The claim of the experiment `id`, if it has one and the results support it.
pub(super) fn claim(id: &str, readings: Readings<'_>) -> Option<Verdict> {
    let value = |include: &dyn Fn(&Case) -> bool| readings.bounds(include).map(|(low, _)| low);
    let ascending = |[low, middle, high]: [Option<u64>; 3]| {
        let values = [low?, middle?, high?];
        (values.is_sorted() && low < high).then(|| values.map(|value| readings.format(value)))
    };
    let with_timeout = |(low, high): (u64, u64)| {
        value(&|case| setting(case, "election_timeout") == Some(Value::Range(low * MILLISECOND, high * MILLISECOND)))
    };
    let (headline, details) = match id {
        "safety" | "algorithms" | "failover" | "message-count"
            if !readings.experiment.cases.iter().all(suits_every_algorithm) =>
        {
            let [latency, timeout] = [MAX_FAIR_LATENCY, MIN_FAIR_TIMEOUT].map(format_duration);
            (t!("lab-verdict-unsuited"), t!("lab-verdict-unsuited-details", latency, timeout))
        }
        "safety" | "algorithms" if !readings.experiment.cases.iter().all(has_time_for_damage) => {
            let limit = format_duration(readings.experiment.cases.first()?.plan.limit);
            (t!("lab-verdict-unsuited"), t!("lab-verdict-too-slow-details", limit))
        }
        "safety" => return safest_algorithm(readings),
        "algorithms" => return damaging_faults(readings),
        "failover" => return failover_follows_timeout(readings),
        "cheat-sheet" => return equal_timeouts(readings),
        "lost-majority" => return safest_recovery(readings),
        "figure-16" => {
            let [wide, narrow, fixed] = ascending([(150, 300), (150, 151), (150, 150)].map(with_timeout))?;
            (t!("lab-verdict-random"), t!("lab-verdict-random-details", wide, narrow, fixed))
        }
        "figure-16-range" => {
            let [short, medium, long] = ascending([(12, 24), (50, 100), (150, 300)].map(with_timeout))?;
            (t!("lab-verdict-short"), t!("lab-verdict-short-details", short, medium, long))
        }
        "wide-area" => {
            let [none, one, two] = ascending([0, 1, 2].map(|down| value(&|case| nodes_down(case) == down)))?;
            (t!("lab-verdict-wide-area"), t!("lab-verdict-wide-area-details", none, one, two))
        }
        "split-votes" => {
            let x = |case: &Case| readings.experiment.points[case.point].x;
            let rate = |(down, percent): (usize, u64)| {
                value(&|case| (case.scenario.nodes, nodes_down(case), x(case)) == (5, down, Some(percent * 10_000)))
            };
            let [fast, slow, degraded] = ascending([(1, 1), (1, 20), (2, 20)].map(rate))?;
            (t!("lab-verdict-split"), t!("lab-verdict-split-details", fast, slow, degraded))
        }
        "messages" => {
            let (best, worst) = readings.bounds(|case| runs(case, "bully") && case.scenario.nodes == 11)?;
            let is_plain = |case: &Case| setting(case, "pre_vote") == Some(Value::Bool(false));
            let raft = value(&|case| runs(case, "raft") && is_plain(case) && case.scenario.nodes == 11);
            let [best, raft, worst] = ascending([Some(best), raft, Some(worst)])?;
            (t!("lab-verdict-messages"), t!("lab-verdict-messages-details", best, raft, worst))
        }
        "message-count" => {
            let count = |(id, nodes): (&str, u8)| value(&|case| runs(case, id) && case.scenario.nodes == nodes);
            let [small, raft, bully] = ascending([("raft", 3), ("raft", 11), ("bully", 11)].map(count))?;
            let zab = readings.format(count(("zab", 11))?);
            (t!("lab-verdict-count"), t!("lab-verdict-count-details", small, raft, bully, zab))
        }
        _ => return None,
    };
    Some(Verdict { headline: headline.into(), details })
}

fn runs(case: &Case, algorithm: &str) -> bool {
    case.scenario.algorithm.id() == algorithm
}

fn setting(Case { scenario, .. }: &Case, id: &str) -> Option<Value> {
    scenario.setting(scenario.algorithm.fields().iter().find(|field| field.id == id)?.key)
}

fn nodes_down(case: &Case) -> usize {
    case.scenario.initial.iter().filter(|node| node.down).count()
}

pub(super) fn injects(case: &Case, is_match: impl Fn(&Fault) -> bool) -> bool {
    case.scenario.script.iter().any(|entry| is_match(&entry.action))
}

pub(super) fn crashes(case: &Case) -> bool {
    injects(case, |fault| matches!(fault, Fault::Crash(_)))
}

/// Whether the followers notice a crash by its closed connections.
pub(super) fn skips_timeout(case: &Case) -> bool {
    crashes(case) && runs(case, "zab")
}

fn suits_every_algorithm(Case { scenario, .. }: &Case) -> bool {
    scenario.network.latency.1 <= MAX_FAIR_LATENCY && scenario.detection_timeout() >= Some(MIN_FAIR_TIMEOUT)
}

/// Whether the measurement lasts long enough for a slow failover and the new leader's first sale.
fn has_time_for_damage(Case { scenario, plan, .. }: &Case) -> bool {
    2 * scenario.detection_timeout().unwrap_or(0) + scenario.workload.duration < plan.limit
}

/// Whether `case` cuts off some followers, and leaves the leader with the others.
pub fn cuts_followers(case: &Case) -> bool {
    injects(case, |fault| matches!(fault, Fault::Partition(sides) if !sides.concat().contains(&Target::Leader)))
}

/// Whether cut-off followers raise the metric above 0 in exactly those algorithms that need no majority or service.
fn needs_an_elector(readings: Readings<'_>) -> Option<bool> {
    let among = |neighbors: bool| {
        readings.bounds(|case| cuts_followers(case) && (elector(case) == Some(Elector::Neighbors)) == neighbors)
    };
    Some(among(true)?.0 > 0 && among(false)?.1 == 0)
}

/// Whether a pause damages the store in every algorithm without fencing, and in none with it.
fn needs_fencing(readings: Readings<'_>) -> Option<bool> {
    let is_paused = |case: &Case| injects(case, |fault| matches!(fault, Fault::Pause(_)));
    let paused = |is_fenced| readings.bounds(|case| is_paused(case) && case.scenario.is_store_fenced() == is_fenced);
    Some(paused(false)?.0 > 0 && paused(true)?.1 == 0)
}

/// Whether the results of the experiment `safety` support its claim.
pub fn confirms_safety_claim(readings: Readings<'_>) -> bool {
    let is_fair = |case: &Case| suits_every_algorithm(case) && has_time_for_damage(case);
    readings.experiment.cases.iter().all(is_fair) && safest_algorithm(readings).is_some()
}

fn safest_algorithm(readings: Readings<'_>) -> Option<Verdict> {
    let is_true = needs_an_elector(readings.of_metric(Metric::HadTwoLeaders)?)?
        && needs_an_elector(readings.of_metric(Metric::RejectedWrites)?)?
        && needs_fencing(readings)?;
    Verdict::if_true(is_true, t!("lab-verdict-algorithms"), t!("lab-verdict-safety-details").into())
}

fn damaging_faults(readings: Readings<'_>) -> Option<Verdict> {
    let overlaps = readings.of_metric(Metric::TwoLeaders)?;
    let cuts_leader =
        |case: &Case| injects(case, |fault| matches!(fault, Fault::Partition(_))) && !cuts_followers(case);
    let overlap = |has_timer: bool| {
        let is_match =
            |case: &Case| runs(case, "raft") && setting(case, "check_quorum") == Some(Value::Bool(has_timer));
        Some(overlaps.bounds(|case| cuts_leader(case) && is_match(case))?.0)
    };
    let (without, with) = (overlap(false)?, overlap(true)?);
    let is_true = needs_an_elector(readings)? && needs_fencing(readings)? && with < without;
    let [without, with] = [without, with].map(|time| overlaps.format(time));
    Verdict::if_true(is_true, t!("lab-verdict-faults"), t!("lab-verdict-algorithms-details", without, with))
}

fn failover_follows_timeout(readings: Readings<'_>) -> Option<Verdict> {
    let timeouts = || readings.experiment.cases.iter().filter_map(|case| case.scenario.detection_timeout());
    let (short_timeout, long_timeout) = (timeouts().min()?, timeouts().max()?);
    let times = |timeout| readings.bounds(|case| case.scenario.detection_timeout() == Some(timeout));
    let (short, long) = (times(short_timeout)?, times(long_timeout)?);
    let is_near = |(low, high): (u64, u64), timeout: u64| high < 2 * timeout && high - low < timeout;
    let is_true = is_near(short, short_timeout) && is_near(long, long_timeout);
    let is_far_apart = short.0.abs_diff(long.0) > 2 * (short.1 - short.0);
    let headline = if is_far_apart { t!("lab-verdict-failover") } else { t!("lab-verdict-about-timeout") };
    let [short_timeout, long_timeout] = [short_timeout, long_timeout].map(format_duration);
    let [short, long] = [short, long].map(|bounds| readings.format_bounds(bounds));
    let details = t!("lab-verdict-failover-details", short_timeout, short, long_timeout, long);
    Verdict::if_true(is_true, headline, [details].into_iter().chain(slow_tail(readings)).collect::<Vec<_>>().join("\n"))
}

/// Names the case with the most runs that take half as long again as its median, because the median hides them.
fn slow_tail(readings: Readings<'_>) -> Option<String> {
    let slow_runs = |(case, median): (usize, u64)| {
        let sorted = sorted_values(readings.results[case].values(readings.metric_index));
        let count = sorted.iter().filter(|&&time| time > median.saturating_add(median / 2)).count();
        (count > 0).then_some((count as u64 * ALL_RUNS / sorted.len() as u64, *sorted.last()?, case))
    };
    let (share, slowest, case) = readings.values().filter_map(slow_runs).max()?;
    let case = &readings.experiment.cases[case];
    let (name, timeout) =
        (&readings.experiment.series[case.series].name, format_duration(case.scenario.detection_timeout()?));
    let (share, slowest) = (format_share(share), readings.format(slowest));
    let tail = t!("lab-verdict-failover-tail", name, timeout, share, slowest);
    Some(if runs(case, "raft") { format!("{tail} {}", t!("lab-verdict-failover-jitter")) } else { tail })
}

fn equal_timeouts(readings: Readings<'_>) -> Option<Verdict> {
    let after_crash = |is_zab: bool| readings.bounds(|case| crashes(case) && runs(case, "zab") == is_zab);
    let (zab, others) = (after_crash(true)?, after_crash(false)?);
    let is_true = zab.1 < others.0 && others.1 - others.0 < others.0 / 2;
    let [zab, others] = [zab, others].map(|bounds| readings.format_bounds(bounds));
    Verdict::if_true(is_true, t!("lab-verdict-equal"), t!("lab-verdict-equal-details", zab, others))
}

fn safest_recovery(readings: Readings<'_>) -> Option<Verdict> {
    let keeps_disk = |case: &Case| !injects(case, |fault| matches!(fault, Fault::Wipe(_)));
    let loss = |restarts: bool, new_voters: Option<usize>| {
        let voters = |case: &Case| {
            let mut faults = case.scenario.script.iter().map(|entry| &entry.action);
            faults.find_map(|fault| {
                if let Fault::SetVoters(_, voters, _) = fault { Some(voters.nodes().count()) } else { None }
            })
        };
        let has_restart = |case: &Case| injects(case, |fault| matches!(fault, Fault::Restart(_)));
        Some(readings.bounds(|case| keeps_disk(case) && has_restart(case) == restarts && voters(case) == new_voters)?.1)
    };
    // A backup is restored on one node, and a forced cluster consists of the two survivors.
    let (with_disk, forced, backup) = (loss(true, None)?, loss(false, Some(2))?, loss(true, Some(1))?);
    let is_true = with_disk == 0 && forced <= backup && backup > 0;
    let [forced, backup] = [forced, backup].map(|share| readings.format(share));
    Verdict::if_true(is_true, t!("lab-verdict-recovery"), t!("lab-verdict-recovery-details", forced, backup))
}
