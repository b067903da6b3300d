//! Moves a player in one go where the web app would work in slices.

use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Allowance, MilestoneFilter};

/// Seeks to the next milestone that matches `filter`. Returns whether there is one.
pub fn seek_next(player: &mut Player, filter: impl Into<Option<MilestoneFilter>>) -> bool {
    seek_milestone(player, filter.into(), true)
}

/// Seeks to the previous milestone that matches `filter`. Returns whether there is one.
pub fn seek_previous(player: &mut Player, filter: impl Into<Option<MilestoneFilter>>) -> bool {
    seek_milestone(player, filter.into(), false)
}

/// Switches to a branch, which must exist.
pub fn switch_branch(player: &mut Player, number: u32) {
    let seek = player.switch_branch(number).expect("a branch");
    assert!(player.continue_seek(seek, &mut { Allowance::UNLIMITED }).is_break());
}

fn seek_milestone(player: &mut Player, filter: Option<MilestoneFilter>, is_forward: bool) -> bool {
    let found = player.find_milestone(filter, is_forward).resume(&mut { Allowance::UNLIMITED });
    found.break_value().flatten().map(|event| player.seek_event(event)).is_some()
}
