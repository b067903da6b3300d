//! The configuration of a run before any user action, as chosen in the setup bar or in a URL.

use crate::id_rules::takes_ids;
use crate::name_rules::check_labels;
use crate::timeout_setting::timeout_field;
use conclave_engine::playback::headless::run;
use conclave_engine::playback::{Recording, Scheduler};
use conclave_engine::protocols::{PATRONI_PRESET, PATRONI_SERVICE};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::scenarios::{Condition, Entry, InitialState, Scenario, Trigger};
use conclave_engine::sim::{
    AppConfig, ClusterLabels, Fault, Job, MILLISECOND, Micros, ProcessId, Routing, SECOND, ShortText, Simulation,
    Target, Value, WorkloadConfig,
};
use conclave_text::localized_scenario;

pub const SINGLE_DECREE_PRESET: &str = "single_decree";

/// With equal delays, Patroni's first node becomes the first primary, and a ring's messages stay in order. In other
/// algorithms, they would cause exact ties.
pub(crate) const EQUAL_LATENCY: (Micros, Micros) = (10 * MILLISECOND, 10 * MILLISECOND);

/// Single-decree Paxos elects no leader, so its speed suits a short duel instead.
const DUEL_DURATION: Micros = 150 * MILLISECOND;

/// The default run uses the seed from 1 to this number that elects a leader soonest.
const CANDIDATE_SEEDS: u64 = 24;
/// How long to simulate while waiting for the first leader.
const ELECTION_WAIT_LIMIT: Micros = 10 * SECOND;
/// Simulated time from the first election to the moment that a paused preview of the run shows.
const PREVIEW_DELAY: Micros = 400 * MILLISECOND;
/// The wait for the first leader ends after this many simulation steps, in case a scenario has very many events.
const MAX_STEPS: u64 = 50_000;

/// The values that `with_leader_writes` sends, one to each successive leader.
const LEADER_WRITES: [&str; 9] = ["x=1", "x=2", "x=3", "x=4", "x=5", "x=6", "x=7", "x=8", "x=9"];

/// The built-in scenarios for the outcomes (d) and (e) of the Raft paper's Figure 8.
pub const FIGURE_8_OUTCOMES: [&str; 2] = ["raft-figure-8", "raft-figure-8-e"];

/// The common cluster sizes. Add node stops at the largest.
pub const CLUSTER_SIZES: [u8; 6] = [3, 4, 5, 6, 7, 9];

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Setup {
    pub scenario: Scenario,
    /// The id of the built-in scenario that this setup came from.
    pub builtin: Option<&'static str>,
}

impl Setup {
    /// The scenario, preset and seed that a new user starts with for `algorithm`.
    pub fn default_for(algorithm: Algorithm) -> Setup {
        Setup::default_with_preset(algorithm, Scenario::default_view(algorithm).preset)
    }

    pub(crate) fn default_with_preset(algorithm: Algorithm, preset: &'static str) -> Setup {
        Setup { scenario: Scenario::new(algorithm), builtin: None }.with_preset(preset).with_fastest_seed()
    }

    pub fn algorithm(&self) -> Algorithm {
        self.scenario.algorithm
    }

    pub fn is_patroni(&self) -> bool {
        self.scenario.preset == PATRONI_PRESET
    }

    pub fn recording(&self) -> Recording {
        Recording::new(self.scenario.clone())
    }

    /// Changes the cluster size. The remaining nodes keep their names, IDs, regions, links and settings.
    pub fn with_nodes(mut self, nodes: u8) -> Setup {
        let had_id_names = self.has_id_names();
        self.scenario.nodes = nodes;
        self.scenario.labels.resize(nodes);
        if had_id_names {
            self.scenario.labels.nodes = self.id_names();
        }
        let exists = |process: ProcessId| !process.is_node() || process.number() <= nodes;
        self.scenario.links.retain(|&(from, to, _)| exists(from) && exists(to));
        self.scenario.initial.retain(|initial| exists(initial.process));
        self.keeping_node_settings()
    }

    pub fn with_seed(mut self, seed: u64) -> Setup {
        self.scenario.seed = seed;
        self
    }

    fn with_fastest_seed(self) -> Setup {
        let fastest = (1..=CANDIDATE_SEEDS).min_by_key(|&seed| self.clone().with_seed(seed).first_election_time());
        self.with_seed(fastest.unwrap_or(1))
    }

    /// The time of the first election, or `ELECTION_WAIT_LIMIT` if no leader is elected by then.
    pub fn first_election_time(&self) -> Micros {
        let Ok(mut sim) = self.scenario.open() else { return ELECTION_WAIT_LIMIT };
        sim.set_invariant_checks(false);
        let keep_running = |sim: &dyn Simulation| !sim.facts().has_had_leader() && sim.step_count() < MAX_STEPS;
        run(sim.as_mut(), &mut Scheduler::new(&self.recording()), &[], ELECTION_WAIT_LIMIT, keep_running);
        if sim.facts().has_had_leader() { sim.now() } else { ELECTION_WAIT_LIMIT }
    }

    /// The simulated time that the default playback speed must suit, which is usually that of the first election.
    pub fn time_scale(&self) -> Micros {
        if self.scenario.is_single_decree() {
            return DUEL_DURATION;
        }
        // Patroni elects its first primary at once, but everything after that takes seconds.
        if self.is_patroni() { ELECTION_WAIT_LIMIT } else { self.first_election_time() }
    }

    /// The time to show in a paused preview: shortly after the first election, or just before the script's first action
    /// if that is earlier. A script that starts in the first second counts as setup and is ignored.
    pub fn preview_time(&self) -> Micros {
        let first_fault = match self.scenario.script.first() {
            Some(Entry { trigger: Trigger::At(at, _), .. }) if *at >= SECOND => at - PREVIEW_DELAY / 10,
            _ => ELECTION_WAIT_LIMIT,
        };
        (self.first_election_time() + PREVIEW_DELAY).min(first_fault)
    }

    /// Whether Play skips the first election, in which every node of Bully or Ring takes part at once. A scenario that
    /// has its own story starts at its beginning.
    pub fn starts_settled(&self) -> bool {
        let scenario = &self.scenario;
        let has_story = !scenario.script.is_empty() || !scenario.captions.is_empty() || self.builtin.is_some();
        scenario.is_textbook_election() && !has_story
    }

    /// The same cluster without a script, and with the one delay for all messages that textbooks assume. A random delay
    /// lets a ring's messages overtake each other, so that a late ID can start a second election.
    ///
    /// If the cluster has IDs but no names, each node is named after its ID, so that "N7" can't be mistaken for ID 7.
    pub fn as_in_textbooks(mut self) -> Setup {
        let latency = &mut self.scenario.network.latency;
        latency.1 = latency.0;
        let labels = &self.scenario.labels;
        let has_own_ids = (1..).zip(&labels.ids.0).any(|(number, &id)| id != number);
        if has_own_ids && labels.nodes.is_empty() && labels.store.is_none() && labels.regions.is_empty() {
            self.scenario.labels.nodes = self.id_names();
        }
        self.keeping_node_settings()
    }

    /// Removes the names that [`Setup::as_in_textbooks`] has made from the IDs, so that the IDs can change.
    pub fn without_id_names(mut self) -> Setup {
        if self.has_id_names() {
            self.scenario.labels.nodes.clear();
        }
        self
    }

    fn id_names(&self) -> Vec<String> {
        self.scenario.labels.ids.0.iter().map(|id| format!("P{id}")).collect()
    }

    fn has_id_names(&self) -> bool {
        !self.scenario.labels.nodes.is_empty() && self.scenario.labels.nodes == self.id_names()
    }

    /// Switches to a preset, with a network latency that suits it.
    pub fn with_preset(mut self, preset: &'static str) -> Setup {
        self.scenario.preset = preset;
        self.scenario.settings.clear();
        self.scenario.network.latency = match preset {
            "wide" => (30 * MILLISECOND, 40 * MILLISECOND),
            _ => (10 * MILLISECOND, 20 * MILLISECOND),
        };
        self.scenario.app = self.scenario.app.filter(|_| self.scenario.app_routing().is_some());
        self.without_script().without_unused_ids()
    }

    /// Switches to another algorithm, keeping the cluster size, seed, network and workload. A cluster of the user's
    /// own also keeps the links between its nodes, and its names and regions unless the new algorithm reserves one.
    pub fn with_algorithm(self, algorithm: Algorithm) -> Setup {
        let (was_patroni, was_paper_figure) = (self.is_patroni(), self.is_paper_figure());
        let needed_equal_delays = was_patroni || self.scenario.is_textbook_election();
        let Scenario { preset, nodes, seed, mut network, workload, store, mut labels, mut links, .. } = self.scenario;
        labels.service.take_if(|name| was_patroni && name == PATRONI_SERVICE);
        let next = Setup::default_for(algorithm);
        let keeps_preset = algorithm.presets().contains(&preset) && !was_patroni && preset != SINGLE_DECREE_PRESET;
        let next = if keeps_preset { next.with_preset(preset) } else { next };
        let mut next = next.with_nodes(nodes).with_seed(seed);
        if needed_equal_delays && network.latency == EQUAL_LATENCY {
            network.latency = next.scenario.network.latency;
        }
        (next.scenario.network, next.scenario.workload, next.scenario.store) = (network, workload, store);
        links.retain(|(from, to, _)| self.builtin.is_none() && from.is_node() && to.is_node());
        (next.scenario.labels, next.scenario.links) = (labels, links);
        let mut next = next.without_unused_ids();
        if check_labels(&next.scenario).is_err() {
            next.scenario.labels.unplace_service();
        }
        if was_paper_figure || check_labels(&next.scenario).is_err() {
            next.scenario.labels = ClusterLabels::default();
        }
        next
    }

    /// Sets the kind of work that leaders do against the store, such as database updates or scheduled jobs.
    pub fn with_job(mut self, job: Job) -> Setup {
        if self.scenario.workload.job.charges_customers() {
            self.scenario.workload = WorkloadConfig::default();
        }
        let is_new = self.scenario.workload.job == Job::None;
        self.scenario.app = None;
        self.scenario.workload.job = job;
        if is_new {
            (self.scenario.workload.interval, self.scenario.workload.duration) = (200 * MILLISECOND, 60 * MILLISECOND);
        }
        self.keeping_node_settings()
    }

    /// Whether Play offers an app for this cluster, as it does for Patroni and Kafka.
    pub fn offers_app(&self) -> bool {
        self.scenario.app_routing().is_some_and(|routing| routing != Routing::Redirects)
    }

    /// Adds an app in place of any workload, at a pace that suits the failure detection timeout. Kafka gets its own
    /// producer.
    pub fn with_app(mut self) -> Setup {
        let interval = match timeout_field(self.algorithm().fields()).and_then(|field| self.scenario.setting(field.key))
        {
            Some(Value::Duration(timeout)) => (timeout / 10).clamp(MILLISECOND, 2 * SECOND),
            _ => SECOND,
        };
        let timeout = (2 * interval).max(AppConfig::default().timeout);
        self.scenario.workload = WorkloadConfig::default();
        self.scenario.app = self.scenario.app_routing().map(|routing| match routing {
            Routing::Metadata => AppConfig { interval, ..AppConfig::kafka_producer() },
            Routing::Proxy | Routing::Redirects => AppConfig { interval, timeout, ..AppConfig::default() },
        });
        self.keeping_node_settings()
    }

    /// Replaces the script with one that sends a client write to each of the first nine leaders once it is elected.
    pub fn with_leader_writes(self) -> Setup {
        let mut setup = self.without_script();
        let write = |text| Some(Entry::when(Condition::Elected, Fault::Write(ShortText::new(text)?, Target::Leader)));
        setup.scenario.script = LEADER_WRITES.into_iter().filter_map(write).collect();
        setup
    }

    /// Whether the script only sends one client write to each new leader, like the one from `with_leader_writes`. Such
    /// a script suits any cluster size and preset.
    pub fn has_leader_writes(&self) -> bool {
        has_only_leader_writes(&self.scenario)
    }

    /// Whether this is a figure of the Raft paper. It opens paused, and its node names make sense nowhere else.
    pub fn is_paper_figure(&self) -> bool {
        self.builtin.is_some_and(|id| id.starts_with("raft-figure-"))
    }

    /// Whether the run asks who can be elected: the nodes start with Raft logs, and no script decides what happens.
    pub fn asks_who_can_win(&self) -> bool {
        let scenario = &self.scenario;
        let is_open = scenario.script.is_empty() && scenario.captions.is_empty() && scenario.disabled_rule_mask() == 0;
        let has_own_story = self.builtin.is_some() && !self.is_paper_figure();
        scenario.algorithm.compares_logs() && scenario.is_about_logs() && is_open && !has_own_story
    }

    /// The end of panel (c), where the two outcomes of the Raft paper's Figure 8 part. `None` for any other run.
    pub fn figure_8_fork(&self) -> Option<Micros> {
        self.builtin.filter(|id| FIGURE_8_OUTCOMES.contains(id))?;
        self.panel_ends().get(2).copied()
    }

    /// The times at which a paper figure's panels are complete: just before the next caption, and soon after the last
    /// action. Empty for any other run.
    pub fn panel_ends(&self) -> Vec<Micros> {
        let time = |trigger: Trigger| if let Trigger::At(at, _) = trigger { Some(at) } else { None };
        let Some(last) = self.scenario.script.last().filter(|_| self.is_paper_figure()) else { return Vec::new() };
        let starts = self.scenario.captions.iter().skip(1).filter_map(|caption| time(caption.trigger));
        let end = time(last.trigger).map(|at| at + 100 * MILLISECOND);
        starts.map(|at| at.saturating_sub(MILLISECOND)).chain(end).collect()
    }

    pub fn from_builtin(builtin: &'static BuiltinScenario) -> Setup {
        Setup { scenario: localized_scenario(builtin), builtin: Some(builtin.id) }
    }

    /// Wraps a scenario, and detects whether it is a built-in one.
    pub fn from_scenario(scenario: Scenario) -> Setup {
        let may_be_builtin = !scenario.script.is_empty() || !scenario.initial.is_empty();
        let builtin = BuiltinScenario::all().find(|builtin| may_be_builtin && localized_scenario(builtin) == scenario);
        Setup { scenario, builtin: builtin.map(|builtin| builtin.id) }
    }

    fn without_unused_ids(mut self) -> Setup {
        if !takes_ids(&self.scenario) {
            self.scenario.labels.ids.0.clear();
        }
        self
    }

    /// Like `without_script`, but the nodes of the user's own cluster keep their settings.
    fn keeping_node_settings(mut self) -> Setup {
        let mut initial = std::mem::take(&mut self.scenario.initial);
        initial.retain(|state| self.builtin.is_none() && !state.settings.is_empty());
        let mut setup = self.without_script();
        let settings_only =
            |state: InitialState| InitialState { settings: state.settings, ..InitialState::new(state.process) };
        setup.scenario.initial.extend(initial.into_iter().map(settings_only));
        setup
    }

    /// Detaches the setup from its built-in scenario by clearing the texts, figure, script and initial state. Keeps
    /// the writes from `with_leader_writes`.
    fn without_script(mut self) -> Setup {
        if self.is_paper_figure() {
            self.scenario.labels = ClusterLabels::default();
        }
        self.builtin = None;
        self.scenario.title.clear();
        self.scenario.description.clear();
        self.scenario.clear_figure();
        if !self.has_leader_writes() {
            self.scenario.script.clear();
        }
        self.scenario.initial.clear();
        self
    }
}

pub(crate) fn has_only_leader_writes(scenario: &Scenario) -> bool {
    let is_write = |entry: &Entry| {
        matches!(entry, Entry { trigger: Trigger::When(Condition::Elected), action: Fault::Write(_, Target::Leader) })
    };
    scenario.script.len() == LEADER_WRITES.len() && scenario.script.iter().all(is_write)
}
