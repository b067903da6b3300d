//! Decides which marks of the picture a phone's card names, since it has no room for the legend.

use conclave_render::picture::LegendEntry;

/// Which run is open, and how many actions it has.
pub type Turn = (u32, usize);

/// Remembers when each mark first mattered. A mark is named during that turn, until the user acts again.
#[derive(Default)]
pub struct FirstMarks {
    first_turns: Vec<(String, Turn)>,
}

impl FirstMarks {
    /// Those of the `current` marks that didn't matter in any other turn before.
    pub fn select(&mut self, mut current: Vec<LegendEntry>, turn: Turn) -> Vec<LegendEntry> {
        current.retain(|mark| match self.first_turns.iter().find(|(name, _)| *name == mark.name) {
            Some(&(_, first)) => first == turn,
            None => {
                self.first_turns.push((mark.name.clone(), turn));
                true
            }
        });
        current
    }
}
