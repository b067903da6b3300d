//! Describes what an app saw, and what became of invoices and payments.

use crate::formatting::{format_list, format_number, format_rounded, rounding_unit};
use crate::t;
use conclave_engine::accounts::Scope;
use conclave_engine::accounts::failover::Failover;
use conclave_engine::sim::facts::{AppRequest, ChargeFate, Period, RequestFate};
use conclave_engine::sim::{AppOutage, Job, Repeat, Routing, Safeguard, Simulation};
use std::collections::BTreeSet;
use std::sync::OnceLock;

/// Of more double charges than this, only the count is given.
const MAX_LISTED_CHARGES: usize = 6;

/// What a failover or a stall cost the system around the cluster.
#[derive(Default)]
pub(crate) struct SystemCost {
    pub damage: Option<String>,
    /// The app's outage and its unconfirmed requests, or the late invoices.
    pub delays: Vec<String>,
}

type DescribeCost = fn(&dyn Simulation, Scope, Option<&Failover>) -> SystemCost;

static REGISTERED: OnceLock<DescribeCost> = OnceLock::new();

/// With the `on-demand` feature, this links the code that describes a failover's cost into the calling chunk and enables it.
pub fn register() {
    REGISTERED.get_or_init(|| describe_cost);
}

/// `failover` is the one that has this `scope`, or `None` for a stall.
pub(crate) fn cost(sim: &dyn Simulation, scope: Scope, failover: Option<&Failover>) -> SystemCost {
    if !sim.has_system() {
        return SystemCost::default();
    }
    #[cfg(not(feature = "on-demand"))]
    register();
    let describe = REGISTERED.get().expect("the `system` chunk should have registered its text");
    describe(sim, scope, failover)
}

fn describe_cost(sim: &dyn Simulation, scope: Scope, failover: Option<&Failover>) -> SystemCost {
    let Some(app) = sim.facts().app() else {
        let count = sim.accounts().late_invoices(scope);
        return SystemCost {
            damage: failover.and_then(|failover| describe_double_charges(sim, failover)),
            delays: Vec::from_iter((count > 0).then(|| t!("system-cost-late", count))),
        };
    };
    let outages: Vec<Period> = app.outages().iter().map(|it| it.period).filter(|&it| scope.owns(it)).collect();
    let is_own = |request: &&AppRequest| {
        let end = request.finished_at.unwrap_or(sim.now());
        let is_in = |outage: &Period| request.issued_at < outage.until.unwrap_or(u64::MAX) && outage.from < end;
        scope.owns(Period { from: request.issued_at, until: request.finished_at })
            || (scope.from..scope.next).contains(&end) && outages.iter().any(is_in)
    };
    let requests = app.requests();
    let duplicates = requests.iter().filter(|it| it.fate == RequestFate::Duplicated).filter(is_own).count();
    let given_up = requests.iter().filter(|it| it.is_abandoned()).filter(is_own).count();
    let length = outages.iter().filter_map(|outage| Some(outage.until? - outage.from)).max();
    SystemCost {
        damage: (duplicates > 0).then(|| t!("system-cost-duplicates", count = duplicates)),
        delays: Vec::from_iter(length.map(|it| t!("system-cost-outage", time = format_rounded(it), count = given_up))),
    }
}

/// Everything that was charged again between `failover` and the next one. The store itself reports a repeated write.
fn describe_double_charges(sim: &dyn Simulation, failover: &Failover) -> Option<String> {
    let work = sim.workload();
    let next = sim.accounts().failover_after(failover.began);
    let aftermath = failover.began.at..next.map_or(u64::MAX, |next| next.began.at);
    let repeats = sim.facts().repeats().iter().filter(|it| it.stopped_by.is_none() && aftermath.contains(&it.at));
    let numbers: BTreeSet<u64> = repeats.map(|repeat| repeat.number).collect();
    let list = format_list(&numbers.iter().take(MAX_LISTED_CHARGES).map(u64::to_string).collect::<Vec<_>>());
    (!numbers.is_empty() && work.calls_billing() && !work.runs_everywhere).then(|| {
        let is_listed = numbers.len() <= MAX_LISTED_CHARGES;
        t!(
            "system-cost-charges",
            count = numbers.len(),
            is_invoice = work.named_job() == Job::Invoices,
            is_listed,
            list
        )
    })
}

/// A long and a short version of a text such as "3 confirmed, then lost", for the `requests` that had this `fate`.
pub fn count_requests(requests: &[AppRequest], fate: RequestFate) -> [String; 2] {
    let matching = requests.iter().filter(|it| it.fate == fate);
    let abandoned = matching.clone().filter(|it| it.is_abandoned()).count();
    let retried = matching.clone().filter(|it| it.is_retried).count();
    let (count, fate) = (format_number(matching.count() as u64), fate.id());
    [t!("system-requests", count, fate, abandoned, retried), t!("system-requests-short", count, fate)]
}

/// Such as "5 confirmed".
pub fn count_confirmed(count: usize) -> String {
    t!(
        "system-requests",
        count = format_number(count as u64),
        fate = RequestFate::Confirmed.id(),
        abandoned = 0_usize,
        retried = 0_usize
    )
}

/// Such as "1 sent more than once".
pub fn count_charges(job: Job, fate: ChargeFate, count: usize) -> String {
    let verb = if job == Job::Invoices { t!("system-sent") } else { t!("system-paid") };
    t!("system-charges", verb, count = format_number(count as u64), fate = fate.id())
}

/// A long and a short version of a sum such as "19 s without a primary + 2 s for health checks". It adds up to the
/// outage's length as `format_rounded` prints that.
pub fn describe_app_outage(routing: Routing, outage: AppOutage) -> [String; 2] {
    let mut terms = [Vec::new(), Vec::new()];
    for (phase, printed) in outage_phases(routing, outage) {
        if printed > 0 {
            let time = format_rounded(printed);
            terms[0].push(t!("system-phase", phase, time));
            terms[1].push(t!("system-phase-short", phase, time));
        }
    }
    terms.map(|terms| terms.join(" + "))
}

/// The shortest version of that sum, in which the time to find the leader and the time between attempts are one term.
pub fn summarize_app_outage(routing: Routing, outage: AppOutage) -> String {
    let [stalled, leaderless, (_, discovery), (_, retry)] = outage_phases(routing, outage);
    let phases = [stalled, leaderless, ("rest", discovery + retry)].into_iter().filter(|&(_, time)| time > 0);
    let terms = phases.map(|(phase, time)| t!("system-phase-short", phase, time = format_rounded(time)));
    terms.collect::<Vec<_>>().join(" + ")
}

/// The ID and the rounded length of each phase.
fn outage_phases(routing: Routing, outage: AppOutage) -> [(&'static str, u64); 4] {
    let (leaderless, discovery) = match routing {
        Routing::Proxy => ("primary", "checks"),
        Routing::Metadata => ("leader", "metadata"),
        Routing::Redirects if outage.lacked_majority => ("majority", "search"),
        Routing::Redirects => ("leader", "search"),
    };
    // A follower may forward the write, so only the confirmation tells when the app had found its way to the leader.
    let is_search_open = routing == Routing::Redirects && outage.period.until.is_none();
    let [search, rest] = if is_search_open {
        [(discovery, 0), ("rest", outage.discovery + outage.retry)]
    } else {
        [(discovery, outage.discovery), ("retry", outage.retry)]
    };
    let stall = (if outage.was_slow { "slow" } else { "stalled" }, outage.stalled);
    let phases = [stall, (leaderless, outage.leaderless), search, rest];
    let rounded = round_parts(phases.map(|(_, time)| time));
    std::array::from_fn(|index| (phases[index].0, rounded[index]))
}

/// Rounds up the parts with the largest remainders, until they add up to their rounded total.
fn round_parts(parts: [u64; 4]) -> [u64; 4] {
    let total: u64 = parts.iter().sum();
    let unit = rounding_unit(total);
    let mut rounded = parts.map(|part| part / unit * unit);
    while rounded.iter().sum::<u64>() + unit <= total + unit / 2 {
        let largest = (0..parts.len()).max_by_key(|&at| parts[at].saturating_sub(rounded[at]));
        rounded[largest.unwrap_or_default()] += unit;
    }
    rounded
}

/// Versions of a text such as "invoice 3: repeat ignored", longest first.
pub fn describe_repeat(sim: &dyn Simulation, repeat: &Repeat) -> Vec<String> {
    let verdict = match repeat.stopped_by {
        Some(Safeguard::UniqueKey) if sim.workload().has_provider => "claimed",
        Some(Safeguard::UniqueKey) => "unique",
        Some(Safeguard::IdempotencyKey) if sim.workload().has_provider => "ignored",
        Some(Safeguard::IdempotencyKey) => "idempotent",
        Some(Safeguard::FencingToken) => "fenced",
        None if sim.workload().named_job() == Job::Invoices => "invoice",
        None => "payment",
    };
    let mut versions = vec![t!("system-repeat", verdict, number = repeat.number)];
    match repeat.stopped_by {
        Some(Safeguard::UniqueKey) => versions.push(t!("system-repeat-rejected").into()),
        Some(Safeguard::IdempotencyKey) => versions.push(t!("system-repeat-ignored").into()),
        Some(Safeguard::FencingToken) | None => {}
    }
    versions
}
