//! Remembers which consecutive actions came from one gesture, so that undo and redo treat them as one.

use conclave_engine::sim::Micros;
use std::ops::Range;

/// The time of each gesture with several actions, and the indexes of those actions in the recording. The time tells
/// the gestures of different branches apart.
#[derive(Default)]
pub(super) struct UndoGroups(Vec<(Micros, Range<usize>)>);

impl UndoGroups {
    /// Records that `actions` were applied together, in place of any that had their position.
    pub fn record(&mut self, at: Micros, actions: Range<usize>) {
        self.0.retain(|(other_at, other)| *other_at != at || other.end <= actions.start);
        if actions.len() > 1 {
            self.0.push((at, actions));
        }
    }

    /// The actions that belong together with the one at `index`, which was applied at the time `at`.
    pub fn around(&self, at: Micros, index: usize) -> Range<usize> {
        let group = self.0.iter().find(|(other_at, actions)| *other_at == at && actions.contains(&index));
        group.map_or(index..index + 1, |(_, actions)| actions.clone())
    }

    /// Three space-separated numbers for each group: its time, its start and its end. `None` if there is no group.
    pub fn serialize(&self) -> Option<String> {
        let groups = self.0.iter().map(|(at, actions)| format!("{at} {} {}", actions.start, actions.end));
        groups.reduce(|text, group| text + " " + &group)
    }

    pub fn parse(text: &str) -> UndoGroups {
        let numbers: Vec<u64> = text.split(' ').map_while(|number| number.parse().ok()).collect();
        UndoGroups(
            numbers.as_chunks::<3>().0.iter().map(|group| (group[0], group[1] as usize..group[2] as usize)).collect(),
        )
    }
}
