//! A scenario holds everything that determines a run, except the user's actions.

use super::algorithm_registry::Algorithm;
use super::figure::{Caption, Figure};
use super::script::{Entry, Trigger};
use crate::sim::MAX_NODES;
use crate::sim::{
    AppConfig, ClusterLabels, DISABLED_RULES_KEY, DataValue, DiskConfig, Fault, FencingMode, FieldKind, Job,
    LinkConfig, MAX_ATTEMPTS_PER_SECOND, MILLISECOND, Micros, NetworkConfig, PauseConfig, ProcessId, Routing, Settings,
    Simulation, StoreConfig, Target, Topology, ValidationError, Value, WorkloadConfig, is_system_loaded,
};

/// A cluster, its settings and a script. Create one with [`new`](Self::new), and run it with
/// [`open_with_history`](Self::open_with_history).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Scenario {
    pub title: String,
    /// One line that tells the user what to look for.
    pub description: String,
    pub algorithm: Algorithm,
    /// Name of one of the algorithm's presets.
    pub preset: &'static str,
    /// Protocol settings that differ from the preset, as pairs of a setting's number (`Field::key`) and its value.
    pub settings: Vec<(u8, Value)>,
    pub nodes: u8,
    /// The names of the processes, the nodes' IDs and the regions.
    pub labels: ClusterLabels,
    pub seed: u64,
    pub network: NetworkConfig,
    pub pauses: PauseConfig,
    /// The kind and timing of the writes that leaders send to the store.
    pub workload: WorkloadConfig,
    pub store: StoreConfig,
    /// A client that writes to the cluster. It takes the place of the store.
    pub app: Option<AppConfig>,
    /// Network overrides for directed links, as (from, to, settings).
    pub links: Vec<(ProcessId, ProcessId, LinkConfig)>,
    pub initial: Vec<InitialState>,
    pub script: Vec<Entry>,
    /// The captions in the script, in the order in which they are written.
    pub captions: Vec<Caption>,
    pub figure: Option<Figure>,
    /// Where the story ends, if its author says so. The simulation can run on past it.
    pub until: Option<Micros>,
}

/// Overrides for the initial state of one process.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct InitialState {
    pub process: ProcessId,
    /// Whether the process starts out crashed.
    pub down: bool,
    /// Overrides the speed of the process's disk.
    pub disk_override: DiskConfig,
    /// Initial disk contents as (field name, value) pairs. The fields depend on the protocol, like Raft's `log`.
    pub disk: Vec<(String, DataValue)>,
    /// Protocol settings for this process only, as pairs of a setting's number (`Field::key`) and its value.
    pub settings: Vec<(u8, Value)>,
}

impl InitialState {
    pub fn new(process: ProcessId) -> InitialState {
        Self { process, down: false, disk_override: DiskConfig::default(), disk: Vec::new(), settings: Vec::new() }
    }
}

/// The reason that a scenario cannot be opened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScenarioError {
    /// Path of the invalid field in a scenario file, such as `initial.1.vote`.
    pub path: String,
    pub cause: ValidationError,
}

impl ScenarioError {
    pub fn new(path: impl Into<String>, cause: ValidationError) -> ScenarioError {
        ScenarioError { path: path.into(), cause }
    }
}

impl Scenario {
    /// Whether node logs are worth showing: a disk starts with data, clients write, or the membership changes.
    pub fn involves_logs(&self) -> bool {
        let writes = |entry: &Entry| entry.action.is_write();
        let has_data = self.initial.iter().any(|initial| !initial.disk.is_empty());
        has_data || self.script.iter().any(writes) || self.changes_members()
    }

    /// Whether the logs are the point of the scenario: it spells some out, or changes the membership.
    pub fn is_about_logs(&self) -> bool {
        let mut fields = self.initial.iter().flat_map(|initial| &initial.disk);
        fields.any(|(field, _)| field == "log") || self.changes_members()
    }

    /// The script's actions that run at 0 ms with every seed.
    pub(super) fn opening_actions(&self) -> Vec<&Fault> {
        let mut actions = Vec::new();
        let mut is_at_start = true;
        for entry in &self.script {
            is_at_start = entry.trigger == Trigger::At(0, 0) || is_at_start && entry.trigger == Trigger::After(0, 0);
            if is_at_start {
                actions.push(&entry.action);
            }
        }
        actions
    }

    pub fn changes_members(&self) -> bool {
        self.script.iter().any(|entry| matches!(entry.action, Fault::ChangeMember(..) | Fault::SetVoters(..)))
    }

    /// Five nodes with the algorithm's default preset, a cold start and no script.
    pub fn new(algorithm: Algorithm) -> Scenario {
        Scenario {
            title: String::new(),
            description: String::new(),
            algorithm,
            preset: algorithm.presets().first().copied().unwrap_or(""),
            settings: Vec::new(),
            nodes: 5,
            labels: ClusterLabels::default(),
            seed: 1,
            network: NetworkConfig::default(),
            pauses: PauseConfig::default(),
            workload: WorkloadConfig::default(),
            store: StoreConfig::default(),
            app: None,
            links: Vec::new(),
            initial: Vec::new(),
            script: Vec::new(),
            captions: Vec::new(),
            figure: None,
            until: None,
        }
    }

    /// The scenario that the web app opens with: five nodes and no script, on a WAN if the algorithm has a `wide`
    /// preset.
    pub fn default_view(algorithm: Algorithm) -> Scenario {
        let mut scenario = Scenario::new(algorithm);
        if let Some(wide) = algorithm.presets().into_iter().find(|&preset| preset == "wide") {
            scenario.preset = wide;
            // The preset's timeouts assume this latency.
            scenario.network.latency = (30 * MILLISECOND, 40 * MILLISECOND);
        }
        scenario
    }

    pub fn topology(&self) -> Topology {
        Topology { nodes: self.nodes, servers: self.algorithm.servers(self) }
    }

    /// The network that the run starts with, in which an unset transport follows the preset.
    pub fn resolved_network(&self) -> NetworkConfig {
        NetworkConfig { preset_uses_tcp: self.algorithm.preset_uses_tcp(self.preset), ..self.network }
    }

    /// Whether every region that `action` targets is one of this scenario's.
    pub fn has_regions_of(&self, action: &Fault) -> bool {
        let exists = |target| !matches!(target, Target::Region(nodes) if self.labels.region_with(nodes).is_none());
        match *action {
            Fault::CutLink { from, to, .. }
            | Fault::HealLink { from, to, .. }
            | Fault::ConfigureLink { from, to, .. } => exists(from) && exists(to),
            Fault::Partition(ref groups) => groups.iter().flatten().copied().all(exists),
            _ => action.target().is_none_or(exists),
        }
    }

    /// The initial value of the setting numbered `key`: the scenario's, or else the preset's. Ignores per-node values.
    pub fn setting(&self, key: u8) -> Option<Value> {
        let changed = self.settings.iter().rev().find(|&&(changed, _)| changed == key).map(|&(_, value)| value);
        changed.or_else(|| self.algorithm.preset_value(self.preset, key))
    }

    /// Whether the run starts as single-decree Paxos, which chooses one value and elects no leader.
    pub fn is_single_decree(&self) -> bool {
        self.algorithm.fields().iter().any(|field| {
            matches!(field.kind, FieldKind::Choice(["single", ..])) && self.setting(field.key) == Some(Value::Choice(0))
        })
    }

    /// The rules that are disabled from the start, with one bit per entry of `Algorithm::switches`.
    pub fn disabled_rule_mask(&self) -> u64 {
        let setting = self.settings.iter().rev().find(|&&(key, _)| key == DISABLED_RULES_KEY);
        if let Some(&(_, Value::Count(mask))) = setting { mask } else { 0 }
    }

    /// Disables each protocol rule whose bit is set in `mask` (bit i is `SWITCHES[i]`) and enables all others.
    pub fn set_disabled_rules(&mut self, mask: u64) {
        self.settings.retain(|&(key, _)| key != DISABLED_RULES_KEY);
        if mask != 0 {
            self.settings.push((DISABLED_RULES_KEY, Value::Count(mask)));
        }
    }

    /// Whether the algorithm gives its leaders fencing tokens, as Lease does once fencing is on.
    pub fn has_tokens(&self) -> bool {
        self.algorithm.has_tokens(self)
    }

    /// Whether the store issues the fencing tokens, because the algorithm has none.
    pub fn store_issues_tokens(&self) -> bool {
        (self.store.grants_tokens || self.store.fencing.supplies_tokens()) && !self.has_tokens()
    }

    /// Whether the run starts with leaders that have fencing tokens, and a store that checks them.
    pub fn is_store_fenced(&self) -> bool {
        self.store.fencing != FencingMode::Off && (self.has_tokens() || self.store_issues_tokens())
    }

    /// Whether this is Bully or Ring as a textbook describes it, and not a preset that elects differently.
    pub fn is_textbook_election(&self) -> bool {
        self.algorithm.is_textbook_election(self)
    }

    /// The ID of a localized warning if the settings are valid but unlikely to work, and otherwise `None`.
    pub fn config_warning(&self) -> Option<&'static str> {
        self.algorithm.config_warning(self)
    }

    /// Enables correct fencing: the store rejects tokens below its highest (F-1, F-2), and leaders register a monotonic
    /// token before reading (F-4).
    pub fn with_correct_fencing(mut self) -> Scenario {
        self.store.fencing = FencingMode::On;
        (self.workload.raise_fence, self.workload.clock_token) = (true, false);
        self
    }

    /// The key of the setting that makes a lease holder send its lease number as a token, if the algorithm has one.
    pub fn sequencer_key(&self) -> Option<u8> {
        self.algorithm.fields().iter().find(|field| field.id == "sequencer").map(|field| field.key)
    }

    /// Creates a faster simulation that records no events, outages or elections.
    ///
    /// # Errors
    /// Fails if a value is out of range or refers to something that does not exist.
    pub fn open(&self) -> Result<Box<dyn Simulation>, ScenarioError> {
        self.open_with_history(0)
    }

    /// Creates the simulation and records its facts and events, retaining the last `history_limit` events.
    ///
    /// # Errors
    /// Fails if a value is out of range or refers to something that does not exist.
    pub fn open_with_history(&self, history_limit: usize) -> Result<Box<dyn Simulation>, ScenarioError> {
        self.open_tracking(history_limit, false)
    }

    /// Like `open_with_history`, for timing the captions.
    pub(crate) fn open_for_captions(&self, history_limit: usize) -> Result<Box<dyn Simulation>, ScenarioError> {
        let mut captions = self.captions.iter().chain(self.button().map_or(&[][..], |button| &button.captions));
        self.open_tracking(history_limit, captions.any(|caption| caption.trigger.transition().is_some()))
    }

    fn open_tracking(
        &self,
        history_limit: usize,
        needs_transitions: bool,
    ) -> Result<Box<dyn Simulation>, ScenarioError> {
        self.check_ranges()?;
        self.check_system()?;
        let mut simulation = self.algorithm.open(self)?;
        if needs_transitions || self.script.iter().any(|entry| entry.trigger.transition().is_some()) {
            simulation.track_transitions();
        } else if history_limit == 0 {
            return Ok(simulation);
        }
        simulation.enable_history(history_limit);
        simulation.restart(self.seed);
        Ok(simulation)
    }

    /// How an app would find the leader. `None` if this cluster can't have one.
    pub fn app_routing(&self) -> Option<Routing> {
        self.algorithm.app_routing(self)
    }

    fn check_system(&self) -> Result<(), ScenarioError> {
        let job = self.workload.job;
        if (self.app.is_some() || job.charges_customers()) && !is_system_loaded() {
            return Err(ScenarioError::new(
                "algorithm",
                ValidationError::AlgorithmNotLoaded { algorithm: self.algorithm.id() },
            ));
        }
        if self.workload.has_provider && !job.charges_customers() {
            return Err(ScenarioError::new("work.provider", ValidationError::NeedsPayments));
        }
        if self.workload.has_idempotency_key && !self.workload.calls_billing() {
            return Err(ScenarioError::new("work.idempotency_key", ValidationError::NeedsBilling));
        }
        if job != Job::Invoices {
            let unchecked = WorkloadConfig { has_provider: false, has_idempotency_key: false, ..self.workload };
            check_unused(&unchecked, WorkloadConfig::FIRST_INVOICE_FIELD, "work", ValidationError::NeedsInvoices)?;
        }
        let Some(app) = &self.app else { return Ok(()) };
        check_fields(app, "app")?;
        let rate = app.worst_attempt_rate();
        if rate > MAX_ATTEMPTS_PER_SECOND {
            let error = ValidationError::TooManyAttempts { rate, max: MAX_ATTEMPTS_PER_SECOND };
            return Err(ScenarioError::new("app", error));
        }
        match self.app_routing() {
            None => Err(ScenarioError::new("app", ValidationError::NoApp)),
            Some(_) if job != Job::None => Err(ScenarioError::new("app", ValidationError::AppOrWork)),
            Some(routing) if (app.is_idempotent || app.metadata_max_age > 0) && routing != Routing::Metadata => {
                Err(ScenarioError::new("app", ValidationError::NeedsKafka))
            }
            Some(Routing::Proxy) => Ok(()),
            Some(_) => check_unused(app, AppConfig::FIRST_PROXY_FIELD, "app", ValidationError::NeedsProxy),
        }
    }

    fn check_ranges(&self) -> Result<(), ScenarioError> {
        if self.nodes == 0 || self.nodes > MAX_NODES {
            return Err(ScenarioError::new("nodes", ValidationError::NodeCount { max: MAX_NODES }));
        }
        check_fields(&self.network, "wires")?;
        check_fields(&self.pauses, "pauses")?;
        check_fields(&self.workload, "work")?;
        check_fields(&self.store, "store")?;
        let topology = self.topology();
        for (index, &(from, to, link)) in self.links.iter().enumerate() {
            let path = format!("links[{index}]");
            if !topology.contains(from) || !topology.contains(to) || from == to {
                return Err(ScenarioError::new(path, ValidationError::LinkEndpoints));
            }
            check_fields(&link_config(link), &path)?;
        }
        Ok(())
    }
}

/// Applies a link's overrides to the default network config, so that they can be validated the same way.
fn link_config(link: LinkConfig) -> NetworkConfig {
    let defaults = NetworkConfig::default();
    let latency = link.latency.unwrap_or(defaults.latency);
    NetworkConfig { latency, loss: link.loss.unwrap_or(defaults.loss), ..defaults }
}

fn check_fields<S: Settings>(settings: &S, path: &str) -> Result<(), ScenarioError> {
    match S::FIELDS.iter().find(|field| !field.kind.accepts(settings.value(field.key))) {
        Some(field) => Err(ScenarioError::new(format!("{path}.{}", field.id), ValidationError::OutOfRange)),
        None => Ok(()),
    }
}

/// Checks that the settings from the position `first` on, which would have no effect, have their default values.
fn check_unused<S: Settings>(
    settings: &S,
    first: usize,
    path: &str,
    cause: ValidationError,
) -> Result<(), ScenarioError> {
    match S::FIELDS[first..].iter().find(|field| settings.value(field.key) != S::default().value(field.key)) {
        Some(field) => Err(ScenarioError::new(format!("{path}.{}", field.id), cause)),
        None => Ok(()),
    }
}
