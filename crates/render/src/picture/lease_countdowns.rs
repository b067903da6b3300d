//! Where the service doesn't expire a lease, each standby counts it down on its own clock. During a failover, the
//! standbys show these countdowns, because they decide which one may take over.

use super::Context;
use super::mark::Mark;
use super::node_label::label_marks;
use super::notes::notes;
use super::timing::add_timeout_note;
use conclave_engine::sim::{Micros, ProcessId};
use conclave_text::messages::captions::countdown;
use conclave_text::t;

/// Each standby that is counting, with the time that it has left.
fn remaining_times(context: Context<'_>, now: Micros) -> impl Iterator<Item = (ProcessId, Micros)> {
    let is_shown = !context.options.is_figure && !context.options.hides_outcome;
    let nodes = context.state.processes().filter(move |_| is_shown);
    nodes.filter_map(move |(node, _, facts)| Some((node, facts.lease_expiry?.saturating_sub(now))))
}

/// Says for how many standbys the lease has expired, unless they all agree.
pub(super) fn describe_partial_expiry(context: Context, now: Micros) -> Option<String> {
    let total = remaining_times(context, now).count();
    let count = remaining_times(context, now).filter(|&(_, remaining)| remaining == 0).count();
    (count < total).then(|| t!("stage-lease-partly-expired", count, total))
}

/// A label for each standby that has no other.
pub(super) fn marks(context: Context, now: Micros) -> Vec<Mark> {
    let label = |(process, remaining): (ProcessId, Micros)| {
        let (node, facts) = context.state.find(process)?;
        let place = context.layout.place(process)?;
        let mut others = notes(context, process, node, facts);
        add_timeout_note(context, process, false, &mut others);
        if !others.is_empty() {
            return None;
        }
        let versions = if remaining == 0 {
            vec![t!("stage-note-lease-over").into(), t!("stage-note-lease-over-short").into()]
        } else {
            let (_, time) = countdown(process, remaining, true);
            vec![t!("stage-note-lease-left", time), time]
        };
        let (_, mut label) = label_marks(context, place, &[versions], (None, None));
        let Mark::Colored(_, mut lines) = label.pop()? else { return None };
        for line in &mut lines {
            if let Mark::Text(text) = line {
                text.at = text.at.offset(place.center.x, place.center.y);
            }
        }
        Some(lines)
    };
    remaining_times(context, now).filter_map(label).flatten().collect()
}
