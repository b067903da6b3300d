//! Opens recordings and links, and creates links.

use super::OpenRun;
use crate::selection::Selection;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::ScenarioError;
use conclave_formats::Setup;
use conclave_formats::link::{ShareLink, SharedSelection};
use conclave_text::t;

impl OpenRun {
    /// A link to the run, including the playback position and the selection.
    pub fn link(&self) -> ShareLink {
        let selection = self.selected.and_then(|selection| match selection {
            Selection::Process(process) => Some(SharedSelection::Process(process)),
            Selection::Link(a, b) => Some(SharedSelection::Link(a, b)),
            Selection::Message(message) => Some(SharedSelection::Message(message)),
            Selection::Region(_) => None,
        });
        ShareLink::from_player(&self.player, selection)
    }

    /// Opens a recording, paused at `at`. Returns whether it got there, because seeking gives up on very long or busy
    /// runs.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, leaving the current run unchanged.
    pub fn open_recording(&mut self, recording: Recording, at: SeekTarget) -> Result<bool, ScenarioError> {
        self.open_at(recording, &[at])
    }

    /// Opens a link, paused at `start` or else at the link's own position. `side` is 0, or 1 for the second run of a
    /// comparison. Returns warnings if the run differs from the one that was shared or the position is too far away.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, leaving the current run unchanged.
    pub fn open_link(
        &mut self,
        link: &ShareLink,
        side: usize,
        start: Option<SeekTarget>,
    ) -> Result<Vec<String>, ScenarioError> {
        let recording = link.recordings().swap_remove(side);
        let stops = [SeekTarget::Moment(link.furthest), SeekTarget::Moment(link.moment)];
        let mut has_arrived = self.open_at(recording.clone(), &stops)?;
        let divergence = has_arrived.then(|| link.divergence_message(side, &recording, self.sim())).flatten();
        let mut warnings = Vec::from_iter(link.notice(divergence));
        if let Some(start) = start {
            has_arrived = self.seek_bounded(start);
        }
        if !has_arrived {
            warnings.push(t!("url-seek-too-far").into());
        }
        self.selected = link.selection.and_then(|selection| self.find_selection(selection));
        Ok(warnings)
    }

    fn open_at(&mut self, recording: Recording, stops: &[SeekTarget]) -> Result<bool, ScenarioError> {
        let setup = Setup::from_scenario(recording.scenario.clone());
        let mut player = Player::new(recording)?;
        let mut has_arrived = true;
        for &stop in stops {
            has_arrived = player.seek_bounded(stop);
        }
        self.set_playing(false);
        self.close_file_for(&setup.scenario);
        self.replace_run(player, setup);
        self.use_default_speed();
        self.treat_as_shared();
        Ok(has_arrived)
    }

    /// A link's selection, if its processes exist in this cluster and, for a pair, are distinct.
    fn find_selection(&self, shared: SharedSelection) -> Option<Selection> {
        let has = |process| self.sim().topology().contains(process);
        match shared {
            SharedSelection::Process(process) if has(process) => Some(Selection::Process(process)),
            SharedSelection::Link(a, b) if a < b && has(a) && has(b) => Some(Selection::Link(a, b)),
            SharedSelection::Message(id) if id.from != id.to && has(id.from) && has(id.to) => {
                Some(Selection::Message(id))
            }
            _ => None,
        }
    }
}
