//! Labels on the stage and the timeline.

use crate::t;

/// Formats a vote count (`count` of `needed`) for the old or new configuration during joint consensus. Returns three
/// versions, longest first, so that the caller can pick one that fits.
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
