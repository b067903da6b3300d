//! Helps a user who breaks a system design: where to aim a fault, and what it did to the customers.

use conclave_engine::playback::player::Player;
use conclave_engine::sim::facts::{AppFacts, ChargeFate, RequestFate, Standing};
use conclave_engine::sim::{
    Job, MILLISECOND, Micros, Node, ProcessId, Repeat, SECOND, Safeguard, Simulation, WorkerStage, WorkloadConfig,
};
use conclave_text::{format_rounded, item_name, t, with_names};

/// A step of the work on one invoice or payment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WorkStep {
    Claim,
    Send,
    Charge,
    Record,
}

impl WorkStep {
    /// The steps of `work`, in order.
    pub fn all(work: &WorkloadConfig) -> &'static [WorkStep] {
        match work.job {
            Job::Invoices if work.has_provider => &[WorkStep::Claim, WorkStep::Charge, WorkStep::Record],
            Job::Invoices => &[WorkStep::Claim, WorkStep::Send, WorkStep::Record],
            Job::Payments if work.has_provider => &[WorkStep::Charge, WorkStep::Record],
            Job::Payments => &[WorkStep::Record],
            _ => &[],
        }
    }

    pub fn label(self) -> String {
        t!("design-step", step = ["claim", "send", "charge", "record"][self as usize])
    }

    /// Plays on until a running node is about to take this step, and returns that node. Gives up after a minute.
    pub fn play_until(self, player: &mut Player) -> Option<ProcessId> {
        const STRIDE: Micros = 50 * MILLISECOND;
        (0..60 * SECOND / STRIDE).find_map(|_| {
            player.advance(STRIDE);
            let job = player.sim().workload().job;
            let mut running = player.sim().nodes().filter(|node| node.is_up());
            running.find(|node| self.follows(node.work().stage(), job)).map(|node| node.id())
        })
    }

    fn follows(self, stage: WorkerStage, job: Job) -> bool {
        match stage {
            WorkerStage::Billing { .. } => matches!(self, WorkStep::Send | WorkStep::Charge),
            WorkerStage::Processing { finishes: false, .. } if job == Job::Invoices => self == WorkStep::Claim,
            WorkerStage::Processing { .. } => self == WorkStep::Record,
            _ => false,
        }
    }
}

/// The answer to one of the two questions about a system under a fault.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Finding {
    pub holds: bool,
    pub reason: String,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outcome {
    /// Whether nothing has been lost or repeated.
    pub safety: Finding,
    /// Whether work gets done now.
    pub progress: Finding,
}

impl Outcome {
    pub fn of(sim: &dyn Simulation) -> Outcome {
        let findings = match sim.facts().app() {
            Some(app) => [order_safety(app), order_progress(sim, app)],
            None => [charge_safety(sim), charge_progress(sim)],
        };
        let [safety, progress] = findings.map(|(holds, reason)| Finding { holds, reason: with_names(sim, reason) });
        Outcome { safety, progress }
    }
}

fn order_safety(app: AppFacts) -> (bool, String) {
    let requests = app.requests();
    let with_fate = |fate| requests.iter().filter(|request| request.fate == fate).count();
    match (with_fate(RequestFate::Lost), with_fate(RequestFate::Duplicated)) {
        (0, 0) => (true, t!("design-orders-safe").into()),
        (0, count) => (false, t!("design-orders-duplicated", count)),
        (count, _) => (false, t!("design-orders-lost", count)),
    }
}

fn order_progress(sim: &dyn Simulation, app: AppFacts) -> (bool, String) {
    let Some(outage) = app.latest_outage() else { return (true, t!("design-orders-flowing").into()) };
    let time = format_rounded(outage.period.length(sim.now()));
    if outage.period.until.is_some() {
        return (true, t!("design-orders-resumed", time));
    }
    let databases = sim.replication().map(|state| state.databases).unwrap_or_default();
    let cause = match databases.iter().filter(|one| one.is_writable).map(|one| one.acknowledges_writes).max() {
        None => "primary",
        Some(false) => "commit",
        Some(true) => "route",
    };
    (false, t!("design-orders-stalled", cause))
}

fn charge_safety(sim: &dyn Simulation) -> (bool, String) {
    let work = sim.workload();
    let repeats = sim.facts().repeats();
    let describe = |repeat: &Repeat, verdict| {
        t!("design-repeat", verdict, node = repeat.node, item = item_name(work.named_job(), repeat.number))
    };
    if let Some(repeat) = repeats.iter().rfind(|repeat| repeat.stopped_by.is_none()) {
        return (false, describe(repeat, if work.calls_billing() { "unkeyed" } else { "unfenced" }));
    }
    if let Some(index) = sim.facts().charges().iter().rposition(|(_, fate)| *fate == ChargeFate::Never) {
        return (false, t!("design-run-skipped", number = index + 1));
    }
    // In a pool of workers, rejected claims are routine.
    let is_news = |repeat: &&Repeat| !work.runs_everywhere || repeat.stopped_by != Some(Safeguard::UniqueKey);
    let Some(latest) = repeats.iter().rfind(is_news) else { return (true, t!("design-charges-safe").into()) };
    let stopped = repeats.iter().filter(is_news).filter(|one| (one.node, one.number) == (latest.node, latest.number));
    let mut reasons: Vec<String> = stopped
        .filter_map(|one| Some(describe(one, ["unique", "keyed", "fenced"][one.stopped_by? as usize])))
        .collect();
    reasons.dedup();
    (true, reasons.join(" "))
}

fn charge_progress(sim: &dyn Simulation) -> (bool, String) {
    let work = sim.workload();
    let is_in_charge = |node: &Node| node.is_leader() && node.standing() != Standing::ReplacedLeader;
    let workers = || sim.nodes().filter(|node| node.is_up() && (work.runs_everywhere || is_in_charge(node)));
    let reaches_store =
        |node: &Node| sim.node(ProcessId::Store).is_up() && sim.network().is_linked(node.id(), ProcessId::Store);
    if workers().any(|node| reaches_store(&node) && node.work().stage() != WorkerStage::Fenced) {
        return (true, t!("design-charges-flowing", is_payment = work.named_job() == Job::Payments));
    }
    let reason = match workers().next() {
        Some(node) => t!("design-stalled-store", node = node.id(), blocks_others = !work.runs_everywhere),
        None if work.runs_everywhere => t!("design-stalled-all").into(),
        None => t!("design-stalled-election", is_payment = work.named_job() == Job::Payments),
    };
    (false, reason)
}
