//! Plays a scenario and exposes its state for assertions.

use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Recording, Scheduler, headless};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::cluster::term_and_role::RoleState;
use conclave_engine::sim::{
    DisplayValue, EventKind, Members, Micros, Node, ProcessId, Simulation, Tenure, Value, Verdict,
};
use conclave_formats::document::parse_scenario;

pub use crate::cluster::{ms, n};

/// A simulation together with the scheduler that runs its script.
pub struct ScenarioRun {
    pub sim: Box<dyn Simulation>,
    pub scheduler: Scheduler,
}

impl ScenarioRun {
    pub fn new(scenario: &Scenario) -> ScenarioRun {
        let sim = scenario.open_with_history(1 << 20).unwrap();
        ScenarioRun { sim, scheduler: Scheduler::new(&Recording::new(scenario.clone())) }
    }

    pub fn builtin(id: &str) -> ScenarioRun {
        ScenarioRun::new(&builtin_scenario(id))
    }

    pub fn run_until(&mut self, at: Micros) -> &mut ScenarioRun {
        headless::run(self.sim.as_mut(), &mut self.scheduler, &[], at, |_| true);
        self
    }

    /// Runs to `until` and returns whether `condition` held at any step.
    pub fn ever_holds(&mut self, until: Micros, condition: impl Fn(&dyn Simulation) -> bool) -> bool {
        let mut seen = false;
        headless::run(self.sim.as_mut(), &mut self.scheduler, &[], until, |sim| {
            seen |= condition(sim);
            true
        });
        seen
    }

    pub fn tenures(&self) -> &[Tenure] {
        self.sim.facts().tenures()
    }

    /// The nodes that currently consider themselves leader.
    pub fn leaders(&self) -> Vec<ProcessId> {
        self.tenures().iter().filter(|tenure| tenure.until.is_none()).map(|tenure| tenure.process).collect()
    }

    pub fn highest_term(&self) -> u64 {
        self.sim.facts().highest_term().unwrap().number
    }

    pub fn inspect_value(&self, process: ProcessId, id: &str) -> DisplayValue {
        let inspection = self.sim.inspect_in_full(process);
        inspection.rows.iter().find(|row| row.id == id).map(|row| row.value.clone()).unwrap()
    }

    pub fn log_terms(&self, process: ProcessId) -> Vec<u64> {
        match self.inspect_value(process, "log") {
            DisplayValue::Numbers(terms) => terms,
            other => panic!("expected a list of terms, got {other:?}"),
        }
    }

    pub fn commit_index(&self, process: ProcessId) -> u64 {
        match self.inspect_value(process, "commit") {
            DisplayValue::Number(index) => index,
            other => panic!("expected a commit index, got {other:?}"),
        }
    }

    pub fn note_count(&self, id: &str) -> usize {
        let events = self.sim.history().events();
        events.filter(|event| matches!(event.kind, EventKind::Note(note) if note.id() == id)).count()
    }

    /// The simulated time of the action at `index` among those performed so far. `None` if there are too few.
    pub fn action_time(&self, index: usize) -> Option<Micros> {
        self.sim.history().actions.get(index).map(|action| action.at)
    }

    pub fn invariants_hold(&self) -> bool {
        self.sim.invariants().iter().all(|status| !matches!(status.verdict, Verdict::Violated(_)))
    }

    pub fn assert_no_violations(&self) {
        assert!(self.invariants_hold(), "{:?}", self.sim.invariants());
    }

    pub fn members(&self) -> Members {
        self.sim.members()
    }
}

pub fn builtin_scenario(id: &str) -> Scenario {
    BuiltinScenario::by_id(id).unwrap_or_else(|| panic!("no built-in scenario {id}")).scenario()
}

pub fn raft_scenario() -> Scenario {
    Scenario::new(Algorithm::by_id("raft").unwrap())
}

pub fn with_setting(mut scenario: Scenario, id: &str, value: Value) -> Scenario {
    let field = scenario.algorithm.fields().iter().find(|field| field.id == id).unwrap();
    scenario.settings.push((field.key, value));
    scenario
}

/// Each node's role, term and known leader, for comparing two runs.
pub fn role_states(sim: &dyn Simulation) -> Vec<RoleState> {
    sim.nodes().map(Node::role_state).collect()
}

/// A player at the start of the scenario file `document`.
pub fn open_document(document: &str) -> Player {
    let recording = parse_scenario(document).unwrap_or_else(|problems| panic!("{document}\n{problems:?}"));
    Player::without_timeline(recording).expect("valid scenario")
}
