//! Describes what an app saw, and what became of invoices and payments.

use crate::formatting::{format_number, format_rounded, rounding_unit};
use crate::t;
use conclave_engine::accounts::failover::Failover;
use conclave_engine::sim::facts::{ChargeFate, RequestFate};
use conclave_engine::sim::{AppOutage, Job, Repeat, Routing, Safeguard, Simulation};
use std::sync::OnceLock;

/// What a failover cost the system around the cluster.
#[derive(Default)]
pub(crate) struct SystemCost {
    pub damage: Option<String>,
    pub outage: Option<String>,
}

static REGISTERED: OnceLock<fn(&dyn Simulation, &Failover) -> SystemCost> = OnceLock::new();

/// With the `split` feature, this links the code that describes a failover's cost into the calling chunk and enables it.
pub fn register() {
    REGISTERED.get_or_init(|| describe_cost);
}

pub(crate) fn cost(sim: &dyn Simulation, failover: &Failover) -> SystemCost {
    if !sim.has_system() {
        return SystemCost::default();
    }
    #[cfg(not(feature = "split"))]
    register();
    let describe = REGISTERED.get().expect("the `system` chunk should have registered its text");
    describe(sim, failover)
}

fn describe_cost(sim: &dyn Simulation, failover: &Failover) -> SystemCost {
    let facts = sim.facts();
    let next = sim.accounts().failovers().iter().find(|other| other.began > failover.began);
    let aftermath = failover.began.at..next.map_or(u64::MAX, |next| next.began.at);
    let Some(app) = facts.app() else {
        // The store itself reports a repeated write.
        let is_damage = |one: &&Repeat| one.stopped_by.is_none() && aftermath.contains(&one.at);
        let repeat = facts.repeats().iter().rfind(is_damage).filter(|_| sim.workload().calls_billing());
        let item = repeat.map(|one| crate::item_name(sim.workload().named_job(), one.number));
        return SystemCost { damage: item.map(|item| t!("system-cost-invoice", item)), outage: None };
    };
    let requests = app.requests();
    let duplicates = requests.iter().filter(|one| one.fate == RequestFate::Duplicated);
    let count = duplicates.filter(|one| aftermath.contains(&one.finished_at.unwrap_or(sim.now()))).count();
    let end = failover.ended.map_or(sim.now(), |ended| ended.at);
    let spans_end = |one: &AppOutage| one.period.from <= end && one.period.until.is_some_and(|until| until >= end);
    let length = app.outages().into_iter().find(spans_end).map(|outage| outage.period.length(sim.now()));
    SystemCost {
        damage: (count > 0).then(|| t!("system-cost-duplicates", count)),
        outage: length.map(|length| t!("system-cost-outage", time = format_rounded(length))),
    }
}

/// A long and a short version of a text such as "3 confirmed, then lost".
pub fn count_requests(fate: RequestFate, count: usize) -> [String; 2] {
    let count = format_number(count as u64);
    [t!("system-requests", count, fate = fate.id()), t!("system-requests-short", count, fate = fate.id())]
}

/// Such as "1 sent more than once".
pub fn count_charges(job: Job, fate: ChargeFate, count: usize) -> String {
    let verb = if job == Job::Invoices { t!("system-sent") } else { t!("system-paid") };
    t!("system-charges", verb, count = format_number(count as u64), fate = fate.id())
}

/// A long and a short version of a sum such as "19 s without a primary + 2 s for health checks". It adds up to the
/// outage's length as `format_rounded` prints that.
pub fn describe_app_outage(routing: Routing, outage: AppOutage) -> [String; 2] {
    let (leaderless, discovery) = match routing {
        Routing::Proxy => ("primary", "checks"),
        Routing::Metadata => ("leader", "metadata"),
        Routing::Redirects => ("leader", "search"),
    };
    let phases = [
        ("stalled", outage.stalled),
        (leaderless, outage.leaderless),
        (discovery, outage.discovery),
        ("retry", outage.retry),
    ];
    let unit = rounding_unit(phases.iter().map(|(_, time)| time).sum());
    let round = |time: u64| (time + unit / 2) / unit * unit;
    let mut elapsed = 0;
    let mut terms = [Vec::new(), Vec::new()];
    for (phase, duration) in phases {
        let printed = round(elapsed + duration) - round(elapsed);
        elapsed += duration;
        if printed > 0 {
            let time = format_rounded(printed);
            terms[0].push(t!("system-phase", phase, time));
            terms[1].push(t!("system-phase-short", phase, time));
        }
    }
    terms.map(|terms| terms.join(" + "))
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
