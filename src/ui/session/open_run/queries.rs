//! Reads the run. A read doesn't subscribe the caller unless it says so, and its callback must not change the run.

use super::Session;
use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Moment;
use conclave_engine::sim::{ProcessId, Simulation};
use conclave_formats::link::ShareLink;
use conclave_state::open_run::{OpenRun, RunSummary};
use conclave_text::messages::captions::disabled_rules_note;
use conclave_text::{Words, with_names};
use leptos::prelude::*;

impl Session {
    pub fn with_sim<R>(&self, f: impl FnOnce(&dyn Simulation) -> R) -> R {
        self.with_run(|run| f(run.sim()))
    }

    /// Reads the simulation and subscribes the caller to `panel_tick`.
    pub fn with_sim_tracked<R>(&self, f: impl FnOnce(&dyn Simulation) -> R) -> R {
        self.panel_tick().track();
        self.with_sim(f)
    }

    /// Reads the recording and the playback position without copying the recording.
    pub fn with_recording<R>(&self, f: impl FnOnce(&Recording, Moment) -> R) -> R {
        self.with_run(|run| f(run.recording(), run.player().moment()))
    }

    pub fn words(&self) -> Words {
        self.with_run(OpenRun::words)
    }

    pub fn leader(&self) -> Option<ProcessId> {
        self.with_run(OpenRun::leader)
    }

    pub fn target(&self) -> Option<ProcessId> {
        self.with_run(OpenRun::target)
    }

    pub fn is_live(&self) -> bool {
        self.with_run(OpenRun::is_live)
    }

    pub fn fixed_speed(&self) -> Option<usize> {
        self.with_run(OpenRun::fixed_speed)
    }

    pub fn action_count(&self) -> usize {
        self.with_run(OpenRun::action_count)
    }

    pub fn undo_size(&self) -> usize {
        self.with_run(OpenRun::undo_size)
    }

    pub fn link(&self) -> ShareLink {
        self.with_run(OpenRun::link)
    }

    pub fn runs(&self) -> Vec<RunSummary> {
        self.with_run(OpenRun::runs)
    }

    pub fn recording(&self) -> Recording {
        self.with_run(|run| run.recording().clone())
    }

    /// The exact playback position: the simulated time and the number of scheduler steps executed.
    pub fn moment(&self) -> Moment {
        self.with_run(|run| run.player().moment())
    }

    /// The current branch's number within the session.
    pub fn run_number(&self) -> u32 {
        self.with_run(|run| run.player().branch_number())
    }

    /// Whether the recording has user actions after the current moment.
    pub fn has_future_actions(&self) -> bool {
        self.with_run(|run| run.player().has_pending_actions())
    }

    /// `text` with the run's own names in place of N1, S1 and so on.
    pub fn with_names(&self, text: String) -> String {
        self.with_sim(|sim| with_names(sim, text))
    }

    /// False in single-decree Paxos. Subscribes the caller to changes of the setup.
    pub fn elects_leader(&self) -> bool {
        self.setup().with(|setup| !setup.scenario.is_single_decree())
    }

    /// Whether the run uses a custom algorithm. Subscribes the caller to changes of the setup.
    pub fn has_code(&self) -> bool {
        self.setup().with(|setup| setup.algorithm().code().is_some())
    }

    /// Describes the disabled rules, for where a run appears without its headline. Subscribes the caller to them.
    pub fn disabled_rules_suffix(&self) -> String {
        self.undoable_action().track();
        self.setup().track();
        self.with_run(|run| disabled_rules_note(&run.words(), &run.recording().disabled_rules()))
    }
}
