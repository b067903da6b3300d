//! The list of all algorithms, and the registry through which scenarios look them up.
//!
//! With the `on-demand` feature, every protocol but the first is in a lazily loaded chunk. Until `register` is called for
//! it, `Algorithm::is_loaded` is false and its scenarios fail to open.

use super::scenario::{Scenario, ScenarioError};
use crate::accounts::Explained;
use crate::protocols::SHORT_IDS;
use crate::sim::network::message::{Message, MessageKind};
use crate::sim::protocol::{Disk, Protocol, ProtocolSettings};
use crate::sim::{
    DISABLED_RULES_KEY, DataValue, DisableableRule, DiskConfig, FIRST_STORE_KIND, Fault, Field, ProcessId, Routing,
    STORE_KINDS, SettingScope, Settings, Simulation, Topology, ValidationError, Value, World, WorldConfig,
    election_issues_tokens,
};
use std::fmt;
use std::sync::OnceLock;

/// Invokes the given macro with the list of all protocols, in menu order. Each line has:
/// - the id used in scenario files and URLs, which also names the protocol's catalog and lazy chunk
/// - the number used in links, which is never reused
/// - the process type
///
/// The first protocol is the default and is part of the web app's first load.
#[macro_export]
macro_rules! for_all_protocols {
    ($callback:ident) => {
        $callback! {
            raft 1 raft::Raft;
            paxos 3 paxos::Paxos;
            zab 4 zab::Zab;
            bully 2 bully::Bully;
            zookeeper 5 zookeeper::Process;
            lease 6 lease::Process;
            appointed 7 kafka::Process;
            ring 8 ring::Ring;
        }
    };
}

/// Type-erased registry entry for a protocol.
pub struct Registration {
    /// Stable ID used in scenario files and URLs, such as `"raft"`.
    pub id: &'static str,
    /// The stable number that identifies this algorithm in share links. Never reuse a number.
    pub key: u8,
    /// Builds the table of the protocol's metadata and entry points. `None` if the protocol's code is loaded on demand.
    init: Option<fn() -> ProtocolVtable>,
    vtable: OnceLock<ProtocolVtable>,
    /// The source text, if the algorithm is a user's script.
    code: Option<&'static str>,
}

/// A protocol's metadata and entry points, with its types erased.
#[derive(Clone, Copy)]
struct ProtocolVtable {
    fields: &'static [Field],
    switches: &'static [DisableableRule],
    requires_majority: bool,
    supports_membership_changes: bool,
    supports_removal: bool,
    compares_ids: bool,
    compares_logs: bool,
    message_kinds: &'static [MessageKind],
    presets: fn() -> Vec<&'static str>,
    preset_value: fn(&str, u8) -> Option<Value>,
    preset_uses_tcp: fn(&str) -> bool,
    servers: fn(&Scenario) -> u8,
    has_tokens: fn(&Scenario) -> bool,
    is_textbook_election: fn(&Scenario) -> bool,
    app_routing: fn(&Scenario) -> Option<Routing>,
    config_warning: fn(&Scenario) -> Option<&'static str>,
    open: fn(&Scenario) -> Result<Box<dyn Simulation>, ScenarioError>,
}

impl ProtocolVtable {
    fn new<P: Explained>() -> ProtocolVtable {
        ProtocolVtable {
            fields: P::Settings::FIELDS,
            switches: P::Settings::SWITCHES,
            requires_majority: P::REQUIRES_MAJORITY,
            supports_membership_changes: P::SUPPORTS_MEMBERSHIP_CHANGES,
            supports_removal: P::SUPPORTS_MEMBER_REMOVAL,
            compares_ids: P::COMPARES_IDS,
            compares_logs: P::COMPARES_LOGS,
            message_kinds: P::Message::KINDS,
            presets: || P::Settings::PRESETS.iter().map(|&(name, _)| name).collect(),
            preset_value: |name, key| find_preset::<P::Settings>(name).map(|settings| settings.value(key)),
            preset_uses_tcp: P::Settings::preset_uses_tcp,
            servers: |scenario| resolve_settings::<P>(scenario).map_or(0, |settings| settings.server_count()),
            has_tokens: |scenario| {
                resolve_settings::<P>(scenario)
                    .is_ok_and(|settings| election_issues_tokens::<P>(&settings, scenario.store))
            },
            is_textbook_election: |scenario| {
                P::COMPARES_IDS && resolve_settings::<P>(scenario).is_ok_and(|settings| settings.is_textbook_election())
            },
            app_routing: |scenario| resolve_settings::<P>(scenario).ok()?.app_routing(),
            config_warning: |scenario| world_config::<P>(scenario).ok().and_then(|config| config_warning(&config)),
            open: |scenario| Ok(Box::new(World::<P>::new(world_config(scenario)?).with_reader(P::accounts))),
        }
    }
}

impl Registration {
    pub const fn new<P: Explained>(id: &'static str, key: u8) -> Registration {
        // The unit tests open no scenario, and would take five times as long to compile with the protocols.
        let is_linked = !cfg!(test) && (key == DEFAULT_KEY || cfg!(not(feature = "on-demand")));
        let init: Option<fn() -> ProtocolVtable> = if is_linked { Some(ProtocolVtable::new::<P>) } else { None };
        Registration { id, key, init, vtable: OnceLock::new(), code: None }
    }

    /// An entry for a user's script. It has no metadata until `Algorithm::register_script` is called.
    pub(super) fn for_code(id: &'static str, key: u8, code: &'static str) -> Registration {
        Registration { id, key, init: None, vtable: OnceLock::new(), code: Some(code) }
    }

    /// The protocol's metadata and entry points, or `None` while its code has not been loaded yet.
    fn vtable(&self) -> Option<&ProtocolVtable> {
        match self.init {
            Some(init) => Some(self.vtable.get_or_init(init)),
            None => self.vtable.get(),
        }
    }
}

/// Handle to a registered protocol.
#[derive(Clone, Copy)]
pub struct Algorithm(pub &'static Registration);

impl Algorithm {
    /// The eight built-in algorithms.
    pub fn all() -> impl Iterator<Item = Algorithm> + Clone {
        REGISTRY.iter().map(Algorithm)
    }

    /// Looks up `raft`, `paxos`, `zab`, `bully`, `ring`, `zookeeper`, `lease` or `appointed`, which is Kafka.
    pub fn by_id(id: &str) -> Option<Algorithm> {
        let canonical = SHORT_IDS.iter().find(|(alias, _)| *alias == id).map_or(id, |(_, canonical)| canonical);
        Algorithm::all().find(|algorithm| algorithm.0.id == canonical)
    }

    /// The default algorithm.
    pub fn first() -> Algorithm {
        Algorithm(&REGISTRY[0])
    }

    pub fn by_key(key: u8) -> Option<Algorithm> {
        Algorithm::all().find(|algorithm| algorithm.0.key == key)
    }

    pub fn id(self) -> &'static str {
        self.0.id
    }

    pub fn key(self) -> u8 {
        self.0.key
    }

    /// The source text, if the algorithm is a user's script.
    pub fn code(self) -> Option<&'static str> {
        self.0.code
    }

    /// Makes a script runnable, with `P` as the protocol that executes it and the message kinds that it declares.
    pub fn register_script<P: Explained>(self, message_kinds: &'static [MessageKind]) {
        self.0.vtable.get_or_init(|| ProtocolVtable { message_kinds, ..ProtocolVtable::new::<P>() });
    }

    /// The algorithm's setting definitions. Empty until its lazily loaded code has been registered.
    pub fn fields(self) -> &'static [Field] {
        self.0.vtable().map_or(&[], |vtable| vtable.fields)
    }

    /// The protocol rules that can be disabled. Empty until the algorithm's lazily loaded code has been registered.
    pub fn switches(self) -> &'static [DisableableRule] {
        self.0.vtable().map_or(&[], |vtable| vtable.switches)
    }

    /// Whether a leader needs the support of a majority of the nodes. True until the algorithm's code is loaded.
    pub fn requires_majority(self) -> bool {
        self.0.vtable().is_none_or(|vtable| vtable.requires_majority)
    }

    pub fn supports_membership_changes(self) -> bool {
        self.0.vtable().is_some_and(|vtable| vtable.supports_membership_changes)
    }

    /// Whether nodes can be removed entirely, and the survivors can force a new configuration after losing quorum.
    pub fn supports_removal(self) -> bool {
        self.0.vtable().is_some_and(|vtable| vtable.supports_removal)
    }

    /// See `Protocol::COMPARES_IDS`.
    pub fn compares_ids(self) -> bool {
        self.0.vtable().is_some_and(|vtable| vtable.compares_ids)
    }

    /// See `Protocol::COMPARES_LOGS`.
    pub fn compares_logs(self) -> bool {
        self.0.vtable().is_some_and(|vtable| vtable.compares_logs)
    }

    /// Checks that `mask` names only rules that can be disabled. Bit `i` stands for entry `i` of `switches`.
    ///
    /// # Errors
    /// Fails if `mask` includes an unknown rule.
    pub(crate) fn check_disabled_rules(self, mask: u64) -> Result<(), ScenarioError> {
        if mask >> self.switches().len() == 0 { Ok(()) } else { Err(cannot_disable_error(self.switches())) }
    }

    /// The algorithm's message kinds. Empty until its lazily loaded code has been registered.
    pub fn message_kinds(self) -> &'static [MessageKind] {
        self.0.vtable().map_or(&[], |vtable| vtable.message_kinds)
    }

    /// Looks up a message kind by number. Numbers from `FIRST_STORE_KIND` up belong to the store's messages.
    pub fn message_kind(self, number: u8) -> Option<&'static MessageKind> {
        match number.checked_sub(FIRST_STORE_KIND) {
            Some(store_index) => STORE_KINDS.get(usize::from(store_index)),
            None => self.message_kinds().get(usize::from(number)),
        }
    }

    pub fn is_loaded(self) -> bool {
        self.0.vtable().is_some()
    }

    /// Preset names, starting with the default.
    pub fn presets(self) -> Vec<&'static str> {
        self.0.vtable().map_or_else(Vec::new, |vtable| (vtable.presets)())
    }

    /// The value of setting `key` in a preset, or `None` if the preset does not exist.
    pub fn preset_value(self, preset: &str, key: u8) -> Option<Value> {
        self.0.vtable().and_then(|vtable| (vtable.preset_value)(preset, key))
    }

    pub(super) fn preset_uses_tcp(self, preset: &str) -> bool {
        self.0.vtable().is_some_and(|vtable| (vtable.preset_uses_tcp)(preset))
    }

    pub(super) fn servers(self, scenario: &Scenario) -> u8 {
        self.0.vtable().map_or(0, |vtable| (vtable.servers)(scenario))
    }

    pub(super) fn has_tokens(self, scenario: &Scenario) -> bool {
        self.0.vtable().is_some_and(|vtable| (vtable.has_tokens)(scenario))
    }

    pub(super) fn is_textbook_election(self, scenario: &Scenario) -> bool {
        self.0.vtable().is_some_and(|vtable| (vtable.is_textbook_election)(scenario))
    }

    pub(super) fn app_routing(self, scenario: &Scenario) -> Option<Routing> {
        self.0.vtable().and_then(|vtable| (vtable.app_routing)(scenario))
    }

    pub(super) fn config_warning(self, scenario: &Scenario) -> Option<&'static str> {
        self.0.vtable().and_then(|vtable| (vtable.config_warning)(scenario))
    }

    pub(super) fn open(self, scenario: &Scenario) -> Result<Box<dyn Simulation>, ScenarioError> {
        let not_loaded =
            || ScenarioError::new("algorithm", ValidationError::AlgorithmNotLoaded { algorithm: self.id() });
        (self.0.vtable().ok_or_else(not_loaded)?.open)(scenario)
    }
}

impl PartialEq for Algorithm {
    fn eq(&self, other: &Algorithm) -> bool {
        std::ptr::eq(self.0, other.0)
    }
}

impl Eq for Algorithm {}

impl fmt::Debug for Algorithm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0.id)
    }
}

fn cannot_disable_error(switches: &[DisableableRule]) -> ScenarioError {
    ScenarioError::new(
        "without",
        if switches.is_empty() {
            ValidationError::RulesCannotBeDisabled
        } else {
            ValidationError::UnknownDisabledRules
        },
    )
}

fn find_preset<S: Settings>(name: &str) -> Option<S> {
    S::PRESETS.iter().find(|&&(candidate, _)| candidate == name).map(|(_, build)| build())
}

fn resolve_settings<P: Protocol>(scenario: &Scenario) -> Result<P::Settings, ScenarioError> {
    let mut settings = find_preset::<P::Settings>(scenario.preset).ok_or_else(|| {
        ScenarioError::new("settings.preset", ValidationError::NoSuchPreset { name: scenario.preset.into() })
    })?;
    settings.use_code(scenario.algorithm.code());
    settings.use_ids(&scenario.labels.ids);
    apply_overrides(&mut settings, &scenario.settings, "settings", P::Settings::set)?;
    Ok(settings)
}

/// Validates each (setting key, value) pair against the protocol's field definitions and applies it to `settings`.
fn apply_overrides<S: Settings>(
    settings: &mut S,
    overrides: &[(u8, Value)],
    path: &str,
    set: fn(&mut S, u8, Value),
) -> Result<(), ScenarioError> {
    for &(key, value) in overrides {
        if key == DISABLED_RULES_KEY {
            if !S::is_valid_rule_mask(value) {
                return Err(cannot_disable_error(S::SWITCHES));
            }
            set(settings, key, value);
            continue;
        }
        let field = S::FIELDS.iter().find(|field| field.key == key);
        let field = field.ok_or_else(|| ScenarioError::new(path, ValidationError::NoSuchSetting { key }))?;
        if !field.kind.accepts(value) {
            return Err(ScenarioError::new(format!("{path}.{}", field.id), ValidationError::OutOfRange));
        }
        set(settings, key, value);
    }
    Ok(())
}

fn config_warning<P: Protocol>(config: &WorldConfig<P>) -> Option<&'static str> {
    let override_for =
        |node| config.setting_overrides.iter().find(|&&(process, _)| process == node).map(|(_, settings)| settings);
    let settings_for = |node| override_for(ProcessId::Node(node)).unwrap_or(&config.settings).clone();
    let node_settings: Vec<P::Settings> = (1..=config.nodes).map(settings_for).collect();
    let round_trip = 2 * config.network.latency.0;
    let always_times_out =
        |settings: &P::Settings| settings.vote_timeout().is_some_and(|timeout| timeout <= round_trip);
    let has_uniform_links = config.nodes > 1 && config.links.is_empty();
    P::Settings::warning(&node_settings)
        .or_else(|| (has_uniform_links && node_settings.iter().all(always_times_out)).then_some("slow_wires"))
}

fn missing_process_error(process: ProcessId) -> ValidationError {
    match process {
        ProcessId::Node(number) => ValidationError::NoSuchNode { number },
        ProcessId::Server(number) => ValidationError::NoSuchServer { number },
        ProcessId::Store => ValidationError::NoStore,
    }
}

fn world_config<P: Protocol>(scenario: &Scenario) -> Result<WorldConfig<P>, ScenarioError> {
    let settings = resolve_settings::<P>(scenario)?;
    let topology = Topology { nodes: scenario.nodes, servers: settings.server_count() };
    let mut config = WorldConfig::<P>::new(scenario.nodes, scenario.seed, settings.clone());
    config.network = scenario.resolved_network();
    config.pauses = scenario.pauses;
    config.workload = scenario.workload;
    config.store = scenario.store;
    config.app = scenario.app;
    config.links.clone_from(&scenario.links);
    config.labels = scenario.labels.clone().into();
    for initial in &scenario.initial {
        let process = initial.process;
        let path = format!("initial.{}", super::target_names::process_key(process));
        if !topology.contains(process) || process == ProcessId::Store {
            return Err(ScenarioError::new(path, missing_process_error(process)));
        }
        if initial.down {
            config.down.push(process);
        }
        if initial.disk_override != DiskConfig::default() {
            config.disk_configs.push((process, initial.disk_override));
        }
        if !initial.settings.is_empty() {
            let mut process_settings = settings.clone();
            apply_overrides(&mut process_settings, &initial.settings, &path, P::Settings::set_for_node)?;
            config.setting_overrides.push((process, process_settings));
        }
        let mut disk = P::Disk::default();
        let mut seed_field = |(field, value): &(String, DataValue)| {
            disk.set_initial_field(topology, process, field, value)
                .map_err(|error| ScenarioError::new(format!("{path}.{field}"), error))
        };
        // A field may depend on a later one, so failed fields are retried at the end.
        let failed: Vec<_> = initial.disk.iter().filter(|field| seed_field(field).is_err()).collect();
        failed.into_iter().try_for_each(seed_field)?;
        config.disks.push((process, disk));
    }
    P::Disk::reconcile(&mut config.disks);
    for fault in scenario.opening_actions() {
        apply_before_boot(&mut config, fault);
    }
    Ok(config)
}

/// Applies a `tune` of one of the protocol's times, because a process sets its first timers as soon as it starts.
fn apply_before_boot<P: Protocol>(config: &mut WorldConfig<P>, fault: &Fault) {
    let &Fault::ChangeSetting(scope, key, value) = fault else { return };
    let field = P::Settings::FIELDS.iter().find(|field| field.key == key);
    let Some(field) = field.filter(|field| value.is_time() && field.kind.accepts(value)) else { return };
    let topology = Topology { nodes: config.nodes, servers: config.settings.server_count() };
    let overrides = &mut config.setting_overrides;
    match scope {
        SettingScope::Protocol => {
            config.settings.set(key, value);
            overrides.iter_mut().for_each(|(_, settings)| settings.set(key, value));
        }
        SettingScope::Node(process)
            if topology.processes().any(|it| it == process) && P::Settings::is_read_by(field.id, process) =>
        {
            let own = overrides.iter().rfind(|(other, _)| *other == process);
            let mut settings = own.map_or(&config.settings, |(_, settings)| settings).clone();
            settings.set_for_node(key, value);
            overrides.retain(|(other, _)| *other != process);
            overrides.push((process, settings));
        }
        _ => {}
    }
}

#[cfg(feature = "on-demand")]
fn register_protocol<P: Explained>(id: &str) {
    if let Some(Algorithm(registration)) = Algorithm::by_id(id) {
        registration.vtable.get_or_init(ProtocolVtable::new::<P>);
    }
}

macro_rules! define_registry {
    ($($id:ident $key:literal $module:ident::$process:ident;)*) => {
        /// All protocols, in menu order.
        pub static REGISTRY: [Registration; [$($key),*].len()] =
            [$(Registration::new::<crate::protocols::$module::$process>(stringify!($id), $key)),*];

        const DEFAULT_KEY: u8 = [$($key),*][0];

        /// One function for each algorithm, which links its code into the calling chunk and enables it. They aren't
        /// generic, so that the protocols are compiled with the engine's optimization level.
        #[cfg(feature = "on-demand")]
        pub mod register {
            $(pub fn $id() {
                super::register_protocol::<crate::protocols::$module::$process>(stringify!($id));
            })*
        }
    };
}
for_all_protocols!(define_registry);
