//! The label of a leader that waits for copies of a write. It looks like the votes of a candidate.

use super::state::CopyCount;
use crate::picture::mark::Mark;
use crate::picture::node_label::label_marks;
use crate::picture::notes::vote_note;
use crate::picture::{Context, Place};
use conclave_text::t;

/// The boxes and the text, relative to the center of the leader.
pub(super) fn label(
    context: Context,
    place: &Place,
    CopyCount { leader, tally }: &CopyCount,
) -> (Vec<Mark>, Vec<Mark>) {
    let count = tally.granted();
    let needed = tally.needed;
    let note = if tally.joint_voters.is_some() {
        vote_note(tally)
    } else {
        vec![t!("values-copies", count, needed), t!("values-copies-short", count, needed), format!("{count}/{needed}")]
    };
    let color = context.state.find(*leader).and_then(|(_, facts)| facts.color);
    label_marks(context, place, &[note], (color, Some(tally)))
}
