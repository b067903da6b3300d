//! Opens recordings and links, creates links, and saves and switches between the session's branches.

use crate::ui::session::Session;
use crate::ui::session::selection::Selection;
use conclave_engine::playback::player::{Moment, Player};
use conclave_engine::playback::{Branch, Recording, RoleChange, SeekTarget};
use conclave_engine::scenarios::{Caption, Figure, ScenarioError};
use conclave_engine::sim::{Changes, Micros, ProcessId};
use conclave_formats::Setup;
use conclave_formats::link::{ShareLink, SharedRun, SharedSelection};
use conclave_formats::url::playback_parameters::nearest_speed;
use conclave_render::story::SPEEDS;
use conclave_text::messages::captions::disabled_rules_note;
use conclave_text::messages::run_status::run_name;
use conclave_text::t;
use leptos::prelude::*;

/// An entry in the list of runs: the current run or a branch that the user left.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RunSummary {
    pub number: u32,
    pub name: String,
    /// When this run diverged from the one that replaced it. `None` for the current run.
    pub branched_at: Option<Micros>,
    /// The furthest simulated time that playback has reached in this run.
    pub latest_time: Micros,
    pub action_count: usize,
}

/// A run as saved by autosave.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SavedRun {
    pub number: u32,
    pub name: String,
    pub link: ShareLink,
}

/// The state that a reload needs in addition to the URL.
pub struct SavedSession {
    /// Every run of the session, starting with the current one.
    pub runs: Vec<SavedRun>,
    /// The user's undone actions (the redo stack), if any, encoded in the share link format.
    pub undone: Option<ShareLink>,
}

impl Session {
    /// The scenario and the user's actions, which together reproduce the run exactly.
    pub fn recording(&self) -> Recording {
        self.player().with_value(|player| player.recording().clone())
    }

    /// Reads the recording and the playback position without copying the recording.
    pub fn with_recording<R>(&self, f: impl FnOnce(&Recording, Moment) -> R) -> R {
        self.player().with_value(|player| f(player.recording(), player.moment()))
    }

    /// Replaces the scenario's captions and figure. They don't affect the simulation, so the run stays where it is.
    pub fn set_figure(&self, captions: Vec<Caption>, figure: Option<Figure>) {
        self.player().update_value(|player| player.set_figure(captions, figure));
        self.setup().set(Setup::from_scenario(self.with_recording(|recording, _| recording.scenario.clone())));
    }

    /// The exact playback position: the simulated time and the number of scheduler steps executed.
    pub fn moment(&self) -> Moment {
        self.player().with_value(Player::moment)
    }

    /// The number of user actions in the run.
    pub fn action_count(&self) -> usize {
        self.player().with_value(|player| player.recording().actions.len())
    }

    /// The current run's number within the session.
    pub fn run_number(&self) -> u32 {
        self.player().with_value(Player::branch_number)
    }

    /// Text that describes the disabled protocol rules, to append where a run appears without its status headline.
    pub fn disabled_rules_suffix(&self) -> String {
        self.undoable_action().track();
        self.setup().track();
        disabled_rules_note(&self.words(), &self.player().with_value(|player| player.recording().disabled_rules()))
    }

    /// Opens a recording, paused at `at`. Returns whether it got there, because seeking gives up on very long or busy
    /// runs.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, leaving the current run unchanged.
    pub fn open_recording(&self, recording: Recording, at: SeekTarget) -> Result<bool, ScenarioError> {
        self.open_at(recording, &[at])
    }

    fn open_at(&self, recording: Recording, stops: &[SeekTarget]) -> Result<bool, ScenarioError> {
        let setup = Setup::from_scenario(recording.scenario.clone());
        let mut player = Player::new(recording)?;
        let mut arrived = true;
        for &stop in stops {
            arrived = player.seek_bounded(stop);
        }
        self.playing().set(false);
        self.use_default_speed(&setup);
        self.replace_run(player, setup);
        self.is_own_run().set_value(false);
        Ok(arrived)
    }

    /// Pauses playback and seeks to `at`, with a limit on how much it simulates. Returns false if the target is too far
    /// away to reach within that limit.
    pub fn seek_bounded(&self, at: SeekTarget) -> bool {
        self.playing().set(false);
        let mut arrived = false;
        self.update_player(|player| arrived = player.seek_bounded(at));
        arrived
    }

    /// Selects the available speed that is closest to this ratio of simulated time to real time.
    pub fn set_nearest_speed(&self, speed: (u64, u64)) {
        self.set_speed(nearest_speed(speed, &SPEEDS));
    }

    /// The next time a node starts an election, becomes leader or steps down, if that happens soon.
    pub fn next_leadership_event(&self) -> Option<RoleChange> {
        let speed = SPEEDS[self.speed().get_untracked()];
        self.player().try_update_value(|player| player.next_role_change(speed)).flatten()
    }

    /// A link to the current run, including the playback position and the selection.
    pub fn link(&self) -> ShareLink {
        let chosen = self.selected().get_untracked().and_then(|selection| match selection {
            Selection::Process(process) => Some(SharedSelection::Process(process)),
            Selection::Link(a, b) => Some(SharedSelection::Link(a, b)),
            Selection::Message(name) => Some(SharedSelection::Message(name)),
            Selection::Region(_) => None,
        });
        self.player().with_value(|player| ShareLink::from_player(player, chosen))
    }

    /// Opens a link, paused at `start` or else at the link's own position. Returns warnings if the run differs from the
    /// one that was shared or the position is too far away.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, leaving the current run unchanged.
    pub fn open_link(&self, link: &ShareLink, start: Option<SeekTarget>) -> Result<Vec<String>, ScenarioError> {
        self.open_side(link, 0, start)
    }

    /// Opens side 0 or 1 of a comparison link, paused at `start` or else at the link's own position. Returns warnings
    /// if the run differs from the one that was shared or the position is too far away.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, leaving the current run unchanged.
    pub fn open_side(
        &self,
        link: &ShareLink,
        side: usize,
        start: Option<SeekTarget>,
    ) -> Result<Vec<String>, ScenarioError> {
        let recording = link.recordings().swap_remove(side);
        let moment = SeekTarget::Moment(link.moment);
        let arrived = self.open_at(recording.clone(), &[SeekTarget::Moment(link.furthest), moment])?;
        let mut warnings = Vec::new();
        if arrived {
            warnings.extend(self.with_sim(|sim| link.divergence_message(side, &recording, sim)));
        }
        let arrived = start.map_or(arrived, |start| self.seek_bounded(start));
        if !arrived {
            warnings.push(t!("url-seek-too-far").into());
        }
        self.select(link.selection.map(to_selection).filter(|&chosen| self.exists(chosen)));
        Ok(warnings)
    }

    /// Whether the processes that `selection` refers to exist in this cluster and, for a pair, are distinct.
    fn exists(&self, selection: Selection) -> bool {
        let has = |process: ProcessId| self.with_sim(|sim| sim.kernel().topology.contains(process));
        match selection {
            Selection::Process(process) => has(process),
            Selection::Link(a, b) => a < b && has(a) && has(b),
            Selection::Message(name) => name.from != name.to && has(name.from) && has(name.to),
            Selection::Region(_) => false,
        }
    }

    /// The current run, followed by the other branches from newest to oldest.
    pub fn runs(&self) -> Vec<RunSummary> {
        self.player().with_value(|player| {
            let current = RunSummary {
                number: player.branch_number(),
                name: run_name(player.branch_name(), player.branch_number()),
                branched_at: None,
                latest_time: player.furthest_time(),
                action_count: player.recording().actions.len(),
            };
            let summarize = |fork: &Branch| RunSummary {
                number: fork.number,
                name: run_name(&fork.name, fork.number),
                branched_at: Some(fork.at),
                latest_time: fork.furthest.at,
                action_count: fork.actions.len(),
            };
            std::iter::once(current).chain(player.branches().iter().rev().map(summarize)).collect()
        })
    }

    /// Renames the session's run with this number. An empty name restores its default one-letter name.
    pub fn rename_run(&self, number: u32, name: &str) {
        self.player().update_value(|player| player.rename_branch(number, name));
    }

    /// Switches to the session's run with this number. Each run is one branch of the session's history.
    pub fn switch_to_run(&self, run: u32) {
        self.update_player(|player| {
            player.switch_branch(run);
        });
        self.rewind_announcements();
        let name = self.player().with_value(|player| run_name(player.branch_name(), player.branch_number()));
        self.show_notice(t!("url-switched-run", run = name));
    }

    /// Captures all of the session's runs and its redo stack for autosave.
    pub fn save(&self) -> SavedSession {
        self.player().with_value(|player| {
            let mut runs =
                vec![SavedRun { number: player.branch_number(), name: player.branch_name().into(), link: self.link() }];
            let recording_with =
                |interventions| Recording { scenario: player.recording().scenario.clone(), actions: interventions };
            runs.extend(player.branches().iter().map(|fork| {
                let mut link = ShareLink::from_recording(recording_with(fork.actions.clone()), fork.at);
                // Links encode the furthest step count relative to this one.
                link.moment.steps = 0;
                link.furthest = fork.furthest;
                SavedRun { number: fork.number, name: fork.name.clone(), link }
            }));
            // Links store actions in time order, and the action undone last is the earliest.
            let undone: Vec<_> = player.redo_stack().iter().rev().cloned().collect();
            let undone = (!undone.is_empty()).then(|| ShareLink::from_recording(recording_with(undone), 0));
            SavedSession { runs, undone }
        })
    }

    /// Restores the branches and redo stack from `save`. The current run must already be open.
    pub fn restore(&self, saved: SavedSession) {
        self.player().update_value(|player| {
            if let Some(SharedRun::Single(recording)) = saved.undone.map(|link| link.shared) {
                player.restore_redo_stack(recording.actions.into_iter().rev().collect());
            }
            let mut runs = saved.runs.into_iter();
            let Some(current) = runs.next() else { return };
            let to_fork = |run: SavedRun| match run.link.shared {
                SharedRun::Single(recording) if recording.scenario == player.recording().scenario => Some(Branch {
                    number: run.number,
                    at: run.link.moment.at,
                    actions: recording.actions,
                    furthest: run.link.furthest,
                    name: run.name,
                }),
                _ => None,
            };
            let forks = runs.filter_map(to_fork).collect();
            player.restore_branches(current.number, forks);
            player.rename_branch(current.number, &current.name);
        });
        self.publish(Changes::default());
    }
}

fn to_selection(chosen: SharedSelection) -> Selection {
    match chosen {
        SharedSelection::Process(process) => Selection::Process(process),
        SharedSelection::Link(a, b) => Selection::Link(a, b),
        SharedSelection::Message(name) => Selection::Message(name),
    }
}
