//! The data needed to draw lanes, from either a simulation or the logs of a real cluster.

use super::layout::TimelineLayout;
use conclave_engine::playback::timeline::{LaneState, Lanes, Span};
use conclave_engine::sim::Micros;

pub trait LaneSource {
    fn layout(&self) -> &TimelineLayout;

    /// The x coordinate at which the timeline's data ends, such as the latest simulated time.
    fn known_x(&self) -> f64;

    fn lanes(&self) -> &Lanes;

    /// The state to draw in a process's lane before its first recorded state, or `None` if it is unknown.
    fn initial_state(&self) -> Option<LaneState>;

    fn lane_name(&self, row: usize) -> String;

    /// Whether this lane is labeled first when the lanes are too short to label them all.
    fn has_label_priority(&self, _row: usize) -> bool {
        false
    }

    /// The labels for the bar that shows the leadership period `span` in lane `row`: a full one, then a shorter one for
    /// narrow bars.
    fn bar_labels(&self, row: usize, span: &Span) -> [String; 2];

    /// The wall-clock time at the start of the run. Axis ticks fall on round wall-clock times.
    fn clock_offset(&self) -> Micros {
        0
    }

    /// Formats the axis label at `at`, for ticks that are `step` apart.
    fn format_tick(&self, at: Micros, step: Micros) -> String;
}
