//! Checks what a story says while its episode is still open, against the events before and after that moment.

use super::super::helpers::{earlier, story};
use super::audit::is_win;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Micros, Simulation};

/// The story and its folded lines at one moment after the last action.
pub struct Forecast {
    at: Micros,
    text: String,
    /// Whether a node has won since the last action, and still leads.
    has_winner: bool,
}

impl Forecast {
    pub fn of(player: &Player) -> Forecast {
        let sim = player.sim();
        let last_action = sim.history().actions.last().map_or(0, |action| action.at);
        let mut wins = sim.history().events().filter(|it| it.at > last_action && is_win(it));
        Forecast {
            at: sim.now(),
            text: format!("{}\n{}", earlier(player).join("\n"), story(player)),
            has_winner: wins.any(|it| sim.node(it.process).is_leader() && sim.node(it.process).is_up()),
        }
    }

    /// `sim` has run on without any further action.
    pub fn check(&self, sim: &dyn Simulation) -> Result<(), String> {
        let says = |phrases: &[&str]| phrases.iter().any(|phrase| self.text.contains(phrase));
        let has_committed = sim.accounts().writes().all(|write| write.committed.is_some());
        let fault = if has_committed && says(&["It can't commit.", "won't confirm a write"]) {
            "it committed"
        } else if self.has_winner && says(&["The leadership is still open", "No winner yet"]) {
            "a node had won"
        } else {
            return Ok(());
        };
        Err(format!("{fault}, but the story at {} was:\n{}", self.at, self.text))
    }
}
