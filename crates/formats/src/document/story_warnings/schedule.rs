//! What the checks need to know about the pacing of a story. Pacing belongs to the renderer, so the caller supplies it.

use conclave_engine::playback::Recording;
use conclave_engine::sim::Micros;

/// Plans the story of a run between optional bounds. `None` if the run can't be replayed.
pub type StoryPlanner = fn(&Recording, from: Option<Micros>, to: Option<Micros>) -> Option<StorySchedule>;

/// The simulated time that a story covers, and its captions.
pub struct StorySchedule {
    pub from: Micros,
    pub to: Micros,
    pub captions: Vec<ShownCaption>,
}

/// A caption, with the first and the last simulated time at which the story shows it.
pub struct ShownCaption {
    pub from: Micros,
    pub to: Micros,
    pub text: String,
}
