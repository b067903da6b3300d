//! Keeps an embed's commands in order while a run is loading.
//!
//! Only the newest load is in progress, so a slow download or an open request for consent never holds up a later one.
//! A failed load keeps the previous run, so the load that it interrupted is resumed.

use conclave_formats::embed::Command;

/// The loads that haven't finished, oldest first, each with the commands that came after it.
pub struct LoadQueue<Load> {
    pending: Vec<(Load, Vec<Command>)>,
}

impl<Load> Default for LoadQueue<Load> {
    fn default() -> Self {
        LoadQueue { pending: Vec::new() }
    }
}

impl<Load> LoadQueue<Load> {
    pub fn push(&mut self, load: Load) {
        self.pending.push((load, Vec::new()));
    }

    /// The load that should be in progress.
    pub fn current(&self) -> Option<&Load> {
        self.pending.last().map(|(load, _)| load)
    }

    /// Returns the command if it can run now, and otherwise holds it for the run that is loading.
    pub fn admit(&mut self, command: Command) -> Option<Command> {
        let Some((_, held)) = self.pending.last_mut() else { return Some(command) };
        if command.is_seek() {
            held.pop_if(|last| last.is_seek());
        }
        held.push(command);
        None
    }

    /// Ends the current load, and returns the commands to run now.
    pub fn finish(&mut self, has_opened: bool) -> Vec<Command> {
        let held = self.pending.pop().map(|(_, held)| held).unwrap_or_default();
        if has_opened {
            self.pending.clear();
        }
        held.into_iter().filter_map(|command| self.admit(command)).collect()
    }
}
