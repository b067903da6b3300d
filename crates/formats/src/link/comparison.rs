//! Combines the two runs of a comparison into one share link.

use super::{ShareLink, SharedRun};
use conclave_engine::playback::UserAction;
use conclave_engine::playback::player::Moment;
use conclave_engine::sim::{Fault, MessageSelector};

impl ShareLink {
    /// Combines two single-run links into a side-by-side comparison link, positioned at the left run's time. The hashes
    /// that detect a diverging replay are kept only if the runs' user actions match and both runs have processed every
    /// event due by then (`is_settled`).
    pub fn from_pair(left: ShareLink, right: ShareLink, is_settled: bool) -> Option<ShareLink> {
        let (SharedRun::Single(one), SharedRun::Single(other)) = (left.shared, right.shared) else { return None };
        let (actions, are_identical) = merge_user_actions(&one.actions, &other.actions);
        let all_due = |at| Moment { at, steps: u64::MAX };
        let replay_checks = left.replay_checks.into_iter().chain(right.replay_checks);
        Some(ShareLink {
            shared: SharedRun::Pair(Box::new([one.scenario, other.scenario]), actions),
            moment: all_due(left.moment.at),
            furthest: all_due(left.furthest.at.max(right.furthest.at)),
            selection: left.selection,
            engine_revision: left.engine_revision,
            replay_checks: replay_checks.filter(|_| are_identical && is_settled).collect(),
            retired: left.retired,
        })
    }
}

/// Merges the user actions of two side-by-side runs into one list, and also returns whether the two lists were
/// identical. An action that one run skipped has no effect there on replay. An action that targets a single message is
/// dropped unless both runs have it.
fn merge_user_actions(left: &[UserAction], right: &[UserAction]) -> (Vec<UserAction>, bool) {
    let (mut actions, mut are_identical) = (Vec::new(), true);
    let (mut a, mut b) = (left.iter().peekable(), right.iter().peekable());
    loop {
        let action = match (a.peek(), b.peek()) {
            (None, None) => return (actions, are_identical),
            (Some(one), Some(other)) if one.at == other.at && one.fault == other.fault => {
                actions.push(UserAction { after_steps: one.after_steps.max(other.after_steps), ..(*one).clone() });
                a.next();
                b.next();
                continue;
            }
            (Some(one), other) if other.is_none_or(|other| one.at <= other.at) => a.next(),
            _ => b.next(),
        };
        are_identical = false;
        actions.extend(action.filter(|action| !targets_single_message(&action.fault)).cloned());
    }
}

fn targets_single_message(fault: &Fault) -> bool {
    matches!(
        fault,
        Fault::Drop(MessageSelector::One(_))
            | Fault::Duplicate(MessageSelector::One(_))
            | Fault::Delay(MessageSelector::One(_), _)
            | Fault::Deliver(MessageSelector::One(_))
    )
}
