//! Labels on the stage and the timeline.

use crate::t;

/// Formats a vote count during joint consensus: `count` of `needed`, in the old configuration if `is_old` and otherwise
/// the new one. `unit` is the word for what is counted. Returns three versions, longest first, so that the caller can
/// pick one that fits.
pub fn joint_tally(is_old: bool, count: usize, needed: u8, unit: &str) -> [String; 3] {
    let configuration = if is_old { t!("stage-tally-old") } else { t!("stage-tally-new") };
    [
        t!("stage-tally-joint", configuration, count, needed, unit),
        t!("stage-tally-joint-short", configuration, count, needed),
        configuration.into(),
    ]
}

pub fn link_cut_one_way(a: &str, b: &str, [from, to]: [&str; 2]) -> String {
    t!("stage-link-cut-one-way", a, b, from, to)
}
