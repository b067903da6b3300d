//! The fields of a run's summary about its app, invoices or payments.

use conclave_engine::sim::facts::{AppFacts, ChargeFate, RequestFate};
use conclave_engine::sim::{AppOutage, MAX_SYSTEM_ITEMS, Micros, Simulation};
use conclave_formats::syntax::OrderedMap;
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct SystemJson {
    #[serde(skip_serializing_if = "Option::is_none")]
    app: Option<AppJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    charges: Option<ChargesJson>,
}

#[derive(Serialize)]
struct ChargesJson {
    #[serde(flatten)]
    fates: Fates,
    late: usize,
}

#[derive(Serialize)]
struct Fates {
    #[serde(flatten)]
    counts: OrderedMap<&'static str, usize>,
    reached_limit: bool,
}

#[derive(Serialize)]
struct AppJson {
    #[serde(flatten)]
    fates: Fates,
    outages: Vec<OutageJson>,
}

#[derive(Serialize)]
struct OutageJson {
    from_us: Micros,
    until_us: Option<Micros>,
    stalled_us: Micros,
    leaderless_us: Micros,
    discovery_us: Micros,
    retry_us: Micros,
}

impl SystemJson {
    pub(super) fn new(sim: &dyn Simulation) -> SystemJson {
        let charges = || sim.facts().charges().iter().map(|(_, fate)| fate.id()).collect();
        SystemJson {
            app: sim.facts().app().map(AppJson::new),
            charges: sim.workload().job.charges_customers().then(|| ChargesJson {
                fates: Fates::new(&ChargeFate::ALL.map(ChargeFate::id), charges()),
                late: sim.facts().late_invoices().len(),
            }),
        }
    }
}

impl Fates {
    fn new(ids: &[&'static str], fates: Vec<&str>) -> Fates {
        let counts = ids.iter().map(|&id| (id, fates.iter().filter(|&&fate| fate == id).count())).collect();
        Fates { counts: OrderedMap(counts), reached_limit: fates.len() as u64 == MAX_SYSTEM_ITEMS }
    }
}

impl AppJson {
    fn new(app: AppFacts) -> AppJson {
        let outage = |outage: AppOutage| OutageJson {
            from_us: outage.period.from,
            until_us: outage.period.until,
            stalled_us: outage.stalled,
            leaderless_us: outage.leaderless,
            discovery_us: outage.discovery,
            retry_us: outage.retry,
        };
        let fates = app.requests().iter().map(|request| request.fate.id()).collect();
        AppJson {
            fates: Fates::new(&RequestFate::ALL.map(RequestFate::id), fates),
            outages: app.outages().into_iter().map(outage).collect(),
        }
    }
}
