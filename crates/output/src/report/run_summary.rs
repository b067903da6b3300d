//! Summarizes a run as one JSON object: leaders, availability, message counts, violations and each process's state.

use super::facts_json::FactsJson;
use super::json_types::{AsString, ProcessField, ProcessJson, RoleStateJson, TermJson, read_result};
use super::system_json::SystemJson;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{
    ClientHistory, DisplayValue, EventId, FIRST_STORE_KIND, LinearizabilityReport, Micros, ProcessId, Promotion,
    RequestId, RequestOutcome, STORE_KINDS, ShortText, Simulation, StaleRead, Status, Tenure, Verdict, Violation,
    check_linearizability, disabled_rule_ids,
};
use conclave_formats::syntax::OrderedMap;
use conclave_text::describe_stale_read;
use serde::{Serialize, Serializer};

type Counts = OrderedMap<&'static str, u64>;

#[derive(Serialize)]
pub struct RunSummary {
    kind: &'static str,
    algorithm: &'static str,
    seed: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    without: Option<Vec<&'static str>>,
    at_us: Micros,
    leaders: Vec<LeaderTenure>,
    leaderless_us: Micros,
    majority_leaderless_us: Micros,
    multi_leader_us: Micros,
    /// Client writes, counted by outcome.
    requests: Counts,
    /// Total time during which client writes were pending but none committed, in microseconds.
    uncommitted_us: Micros,
    lost_writes: u64,
    /// Patroni's failovers.
    #[serde(skip_serializing_if = "Option::is_none")]
    promotions: Option<Vec<PromotionJson>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    synchronous_standby: Option<u8>,
    /// For how long the primary's commits waited for a synchronous standby that wasn't streaming.
    #[serde(skip_serializing_if = "Option::is_none")]
    commits_blocked_us: Option<Micros>,
    reads: Counts,
    linearizable: Option<bool>,
    stale_reads: Vec<StaleReadJson>,
    tokens: Vec<IssuedToken>,
    /// The leaders' writes to the store, counted by outcome. All zero if there is no workload.
    store: Counts,
    messages: OrderedMap<&'static str, MessageCounts>,
    #[serde(flatten)]
    facts: FactsJson,
    #[serde(flatten)]
    system: SystemJson,
    /// The first violation of each invariant, whether or not it was guaranteed at the time.
    violations: Vec<ViolatedInvariant>,
    /// The violations of invariants that were guaranteed.
    broken: Vec<ViolatedInvariant>,
    withdrawn: Vec<WithdrawnInvariant>,
    suspended: Vec<SuspendedInvariant>,
    nodes: Vec<ProcessSummary>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    servers: Vec<ProcessSummary>,
    events: EventId,
    #[serde(skip_serializing_if = "Option::is_none")]
    wall_ms: Option<u64>,
}

impl RunSummary {
    /// Summarizes a run with a history, whose clock has been advanced to its end time. `wall_ms` is the real time that it took.
    pub fn new(simulation: &dyn Simulation, algorithm: Algorithm, wall_ms: Option<u64>) -> RunSummary {
        let facts = simulation.facts();
        let clients = simulation.clients();
        let writes = clients.write_counts();
        let LinearizabilityReport { stale_reads: stale, incomplete } = check_linearizability(clients);
        let (mut broken, mut withdrawn, mut suspended) = (Vec::new(), Vec::new(), Vec::new());
        let details = |violation| ViolationDetails::new(violation, simulation);
        for status in simulation.invariants() {
            let invariant = status.invariant.id;
            match status.verdict {
                Verdict::Violated(violation) => {
                    broken.push(ViolatedInvariant { invariant, violation: details(violation) })
                }
                Verdict::Voided { at, process, violation } => {
                    let then = violation.map(details);
                    withdrawn.push(WithdrawnInvariant { invariant, at_us: at, process: process.into(), then });
                }
                Verdict::Suspended { at, reason, violation } => {
                    let then = violation.map(details);
                    suspended.push(SuspendedInvariant { invariant, at_us: at, reason, then });
                }
                _ => {}
            }
        }
        let violations = facts.violations().iter().filter_map(|status| {
            Some(ViolatedInvariant { invariant: status.invariant.id, violation: details(status.verdict.violation()?) })
        });
        let replication = simulation.replication();
        let summarize = |process| ProcessSummary::new(simulation, process);
        RunSummary {
            kind: "summary",
            algorithm: algorithm.id(),
            seed: simulation.seed(),
            without: (simulation.disabled_rules() != 0)
                .then(|| disabled_rule_ids(simulation.switches(), simulation.disabled_rules()).collect()),
            at_us: simulation.now(),
            leaders: facts.stale_times().map(|(tenure, stale_time)| LeaderTenure::new(tenure, stale_time)).collect(),
            leaderless_us: facts.time_without_running_leader(),
            majority_leaderless_us: facts.time_without_followed_leader(),
            multi_leader_us: facts.time_with_rival_claims(),
            requests: OrderedMap(vec![
                ("written", writes.written),
                ("refused", writes.rejected),
                ("unknown", writes.unknown),
                ("unanswered", writes.unanswered),
            ]),
            uncommitted_us: clients.stall_time(simulation.now()),
            lost_writes: facts.lost_writes().len() as u64,
            promotions: replication.as_ref().map(|state| state.promotions.iter().map(PromotionJson::new).collect()),
            commits_blocked_us: replication
                .as_ref()
                .map(|state| state.blocked_commits.total_between(0, simulation.now())),
            synchronous_standby: replication.and_then(|state| state.standby()).map(ProcessId::number),
            reads: read_counts(clients),
            linearizable: if incomplete && stale.is_empty() { None } else { Some(stale.is_empty()) },
            stale_reads: stale.iter().filter_map(|read| StaleReadJson::new(clients, read)).collect(),
            tokens: issued_tokens(simulation),
            store: store_counts(simulation),
            messages: message_counts(simulation, algorithm),
            system: SystemJson::new(simulation),
            facts: FactsJson::new(simulation),
            violations: violations.collect(),
            broken,
            withdrawn,
            suspended,
            nodes: simulation.topology().nodes().map(summarize).collect(),
            servers: simulation.topology().servers().map(summarize).collect(),
            events: simulation.event_count(),
            wall_ms,
        }
    }
}

#[derive(Serialize)]
struct LeaderTenure {
    #[serde(flatten)]
    process: ProcessField,
    #[serde(rename = "reign")]
    term: Option<TermJson>,
    from_us: Micros,
    until_us: Option<Micros>,
    zombie_us: Micros,
}

impl LeaderTenure {
    fn new(tenure: &Tenure, stale_time: Micros) -> LeaderTenure {
        LeaderTenure {
            process: tenure.process.into(),
            term: tenure.term.map(TermJson::from),
            from_us: tenure.from,
            until_us: tenure.until,
            zombie_us: stale_time,
        }
    }
}

#[derive(Serialize)]
struct PromotionJson {
    node: u8,
    previous: u8,
    at_us: Micros,
    loses_writes: bool,
    lost_bytes: u64,
    unreplicated_us: Micros,
    diverged: bool,
}

impl PromotionJson {
    fn new(promotion: &Promotion) -> PromotionJson {
        PromotionJson {
            node: promotion.winner.node.number(),
            previous: promotion.previous.number(),
            at_us: promotion.at,
            loses_writes: promotion.loses_writes(),
            lost_bytes: promotion.lost_bytes,
            unreplicated_us: promotion.unreplicated + promotion.earlier_unreplicated,
            diverged: promotion.winner.is_diverged(),
        }
    }
}

fn read_counts(clients: &ClientHistory) -> Counts {
    let count_reads = |predicate: fn(RequestOutcome) -> bool| {
        clients.all().filter(|(_, request)| request.is_read && predicate(request.outcome)).count() as u64
    };
    OrderedMap(vec![
        ("answered", count_reads(|outcome| matches!(outcome, RequestOutcome::Read { .. }))),
        ("refused", count_reads(|outcome| matches!(outcome, RequestOutcome::Rejected | RequestOutcome::Unknown))),
        ("unanswered", count_reads(|outcome| matches!(outcome, RequestOutcome::Pending | RequestOutcome::Unanswered))),
    ])
}

/// A read whose result isn't linearizable.
#[derive(Serialize)]
struct StaleReadJson {
    request: RequestId,
    #[serde(flatten)]
    process: ProcessField,
    asked_us: Micros,
    answered_us: Micros,
    #[serde(skip_serializing_if = "Option::is_none")]
    found: Option<Option<AsString<ShortText>>>,
    against: Option<RequestId>,
    #[serde(rename = "why")]
    reason: String,
}

impl StaleReadJson {
    fn new(clients: &ClientHistory, read: &StaleRead) -> Option<StaleReadJson> {
        let request = clients.request(read.read)?;
        let found = if let RequestOutcome::Read { found } = request.outcome { found } else { None };
        Some(StaleReadJson {
            request: read.read,
            process: request.process.into(),
            asked_us: request.invoked.0,
            answered_us: request.completed.map_or(0, |(at, _)| at),
            found: found.map(read_result),
            against: read.witness,
            reason: describe_stale_read(clients, read),
        })
    }
}

/// A fencing token that was issued to a leader, and when the store first saw it.
#[derive(Serialize)]
struct IssuedToken {
    #[serde(flatten)]
    process: ProcessField,
    token: TermJson,
    from_us: Micros,
    store_us: Option<Micros>,
}

fn issued_tokens(sim: &dyn Simulation) -> Vec<IssuedToken> {
    let first_seen = |issued| sim.store().tokens.iter().find(|(_, token)| *token == issued).map(|&(at, _)| at);
    let issued = sim.facts().issued_tokens().iter().map(|issue| IssuedToken {
        process: issue.process.into(),
        token: issue.token.into(),
        from_us: issue.at,
        store_us: first_seen(issue.token),
    });
    issued.collect()
}

fn store_counts(sim: &dyn Simulation) -> Counts {
    let stats = sim.store().stats;
    OrderedMap(vec![
        ("accepted", stats.accepted),
        ("refused", stats.rejected),
        ("corrupted", stats.corrupted),
        ("lost_updates", stats.lost_updates),
        ("double_runs", stats.duplicate_runs),
        ("missed_runs", sim.facts().missed_runs()),
        ("half_runs", stats.unfinished_runs),
        ("diverged", stats.diverged),
    ])
}

#[derive(Serialize)]
struct MessageCounts {
    sent: u64,
    delivered: u64,
    lost: u64,
}

/// Counts for every message type of the protocol, even unused ones. Store messages are included if there is a workload.
fn message_counts(sim: &dyn Simulation, algorithm: Algorithm) -> OrderedMap<&'static str, MessageCounts> {
    let has_workload = sim.has_workload();
    let protocol = (0..algorithm.message_kinds().len()).map(|index| index as u8);
    let store = (0..STORE_KINDS.len()).map(|index| FIRST_STORE_KIND + index as u8).filter(|_| has_workload);
    let counts_of = |number| {
        let counts = sim.message_counts(number);
        let counts = MessageCounts { sent: counts.sent, delivered: counts.delivered, lost: counts.lost };
        Some((algorithm.message_kind(number)?.id, counts))
    };
    OrderedMap(protocol.chain(store).filter_map(counts_of).collect())
}

#[derive(Serialize)]
struct ViolationDetails {
    at_us: Micros,
    event: EventId,
    #[serde(rename = "places")]
    processes: Vec<ProcessJson>,
    numbers: [u64; 3],
    /// The description of an error in custom code.
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
    /// The line of that error, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u64>,
}

impl ViolationDetails {
    fn new(violation: Violation, simulation: &dyn Simulation) -> ViolationDetails {
        let Violation { at, event, numbers, .. } = violation;
        let processes = violation.processes.into_iter().flatten().map(ProcessJson).collect();
        let text = simulation.text(numbers[2]);
        let line = Some(numbers[0]).filter(|&line| text.is_some() && line > 0);
        ViolationDetails { at_us: at, event, processes, numbers, text, line }
    }
}

#[derive(Serialize)]
struct ViolatedInvariant {
    #[serde(rename = "promise")]
    invariant: &'static str,
    #[serde(flatten)]
    violation: ViolationDetails,
}

/// An invariant that is no longer guaranteed because a disk was lost. `then` is the violation that followed, if any.
#[derive(Serialize)]
struct WithdrawnInvariant {
    #[serde(rename = "promise")]
    invariant: &'static str,
    at_us: Micros,
    #[serde(flatten)]
    process: ProcessField,
    then: Option<ViolationDetails>,
}

/// An invariant that isn't guaranteed while one of the algorithm's assumptions doesn't hold.
#[derive(Serialize)]
struct SuspendedInvariant {
    #[serde(rename = "promise")]
    invariant: &'static str,
    at_us: Micros,
    #[serde(rename = "why")]
    reason: &'static str,
    then: Option<ViolationDetails>,
}

/// The final status, role and protocol state of a process.
#[derive(Serialize)]
struct ProcessSummary {
    #[serde(flatten)]
    process: ProcessField,
    status: &'static str,
    #[serde(flatten)]
    role_state: RoleIfUp,
    #[serde(flatten)]
    state: OrderedMap<&'static str, StateValue>,
}

#[derive(Serialize)]
#[serde(untagged)]
enum RoleIfUp {
    Down { role: () },
    Up(RoleStateJson),
}

impl ProcessSummary {
    fn new(simulation: &dyn Simulation, process: ProcessId) -> ProcessSummary {
        let status = simulation.node(process).status();
        // Reserve only the key that identifies this process, because a node's state may have a `server` field.
        let process_key = if process.is_node() { "node" } else { "server" };
        let mut used_keys = vec![process_key, "status", "role", "title", "reign", "follows"];
        let mut state = Vec::new();
        for row in simulation.inspect_in_full(process).rows {
            if !used_keys.contains(&row.id) {
                used_keys.push(row.id);
                state.push((row.id, StateValue(row.value)));
            }
        }
        ProcessSummary {
            process: process.into(),
            status: match status {
                Status::Up => "up",
                Status::Paused => "paused",
                Status::Down => "down",
            },
            role_state: match status {
                Status::Down => RoleIfUp::Down { role: () },
                _ => RoleIfUp::Up(simulation.node(process).role_state().into()),
            },
            state: OrderedMap(state),
        }
    }
}

struct StateValue(DisplayValue);

impl Serialize for StateValue {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match &self.0 {
            DisplayValue::Number(number) => number.serialize(serializer),
            DisplayValue::Numbers(numbers) | DisplayValue::PerNode(numbers) => numbers.serialize(serializer),
            DisplayValue::Process(process) => ProcessJson(*process).serialize(serializer),
            DisplayValue::Processes(processes) => serializer.collect_seq(processes.iter().copied().map(ProcessJson)),
            DisplayValue::Term(term) => TermJson::from(*term).serialize(serializer),
            DisplayValue::Bool(flag) => flag.serialize(serializer),
            DisplayValue::CatalogId(text) => text.serialize(serializer),
            DisplayValue::Text(text) => text.serialize(serializer),
            DisplayValue::Empty => serializer.serialize_none(),
        }
    }
}
