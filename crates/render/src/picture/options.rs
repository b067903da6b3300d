//! What a caller chooses about the picture: its size, its layers and the selection.

use super::{Boxes, SystemView};
use crate::layers::Layers;
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::ProcessId;

/// The width of the whole screen in presentation mode, in the units of the picture.
const PRESENTED_SCREEN_WIDTH_PX: f64 = 816.0;

/// What the board says about which nodes' logs could win an election.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, serde::Serialize, serde::Deserialize)]
pub enum Prospects {
    /// Explains them where the logs differ. A crashed node could restart and vote.
    #[default]
    Explained,
    /// Nothing, because the user is being asked who can be elected.
    Asked,
    /// Answers that question with the votes of the running nodes, for every candidate.
    Answered,
}

/// What a lesson limits the board to. A stage that is limited to the voters also leaves out the spare nodes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum BoardTopic {
    #[default]
    Everything,
    Voters,
    /// The voters and, during a change, an old and a new majority that have as few nodes in common as possible.
    Majorities,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub struct StageOptions {
    /// The space available, in sixteenths of a rem. It excludes the legend.
    pub width: f64,
    pub height: f64,
    pub layers: Layers,
    pub boxes: Boxes,
    /// Whether the stage is a figure, which is more compact and draws only what its layers explain.
    pub is_figure: bool,
    /// Whether the stage is Play's on a phone. Its nodes show their roles and terms, at the cost of the labels around them.
    pub is_phone: bool,
    /// Whether a question is open. The stage then shows the facts, but not what follows from them, such as "can't commit".
    pub hides_outcome: bool,
    pub prospects: Prospects,
    pub board_topic: BoardTopic,
    pub system: SystemView,
    /// The x coordinates at which a gesture left the processes. The sides of a partition keep that order.
    pub side_positions: Vec<(ProcessId, f64)>,
    /// Whether the run is one of two on the Compare page. The sides of a partition then go from small to large, so that
    /// both runs look alike.
    pub is_compared: bool,
    /// Whether the legend explains dashed lines while there are any. Otherwise it never changes during a run.
    pub explains_dashed_lines: bool,
    pub selected: Option<ProcessId>,
    pub selected_link: Option<(ProcessId, ProcessId)>,
}

impl StageOptions {
    pub fn sized(width: f64, height: f64) -> StageOptions {
        StageOptions { width, height, ..StageOptions::default() }
    }

    /// Enlarges the picture for a projector, by giving it less room to fill. Its smallest text is then 28 px high on a
    /// screen that is 1,920 px wide. `screen_width` is in the same unit as `width`.
    pub fn for_presentation(self, screen_width: f64) -> StageOptions {
        let zoom = (screen_width / PRESENTED_SCREEN_WIDTH_PX).min(self.width / 380.0).min(self.height / 260.0).max(1.0);
        StageOptions { width: self.width / zoom, height: self.height / zoom, ..self }
    }

    pub(super) fn is_full_stage(&self) -> bool {
        !self.is_figure && self.layers.is_full()
    }

    pub(super) fn shows(&self, layer: StageLayer) -> bool {
        self.layers.shows(layer)
    }

    /// Whether a candidate looks different from a follower. In a figure, that needs the votes.
    pub(super) fn shows_candidates(&self) -> bool {
        !self.is_figure || self.shows(StageLayer::Votes)
    }

    /// Whether to draw a detail that a reader understands only with `layer`. The full stage draws all such details.
    pub(super) fn explains(&self, layer: StageLayer) -> bool {
        self.is_full_stage() || self.shows(layer)
    }
}
