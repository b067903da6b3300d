//! The text of each step of the tour: the gesture to try, and the question that it answers.

use crate::ui::browser::media::has_touch_screen;
use crate::ui::features::faults::node_actions::action_for;
use crate::ui::features::fencing::hints::store_hint;
use crate::ui::features::fencing::loader::has_workload;
use crate::ui::session::Session;
use conclave_engine::sim::Target;
use conclave_learn::partition_writes::{PartitionWrites, partition_writes};
use conclave_learn::suggestion::{Suggestion, is_partitioned};
use conclave_render::picture::connected_groups;
use conclave_text::t;
use leptos::prelude::*;

pub(super) fn click_verb() -> &'static str {
    if has_touch_screen() { t!("hint-tap") } else { t!("hint-click") }
}

/// A phone has room only for the question, which the hint's button follows.
pub(super) fn step_text(session: Session, suggestion: Suggestion, is_untouched: bool, is_phone: bool) -> String {
    let question = question(session, suggestion, is_untouched);
    let Some(gesture) = gesture(session, suggestion, is_untouched).filter(|_| !is_phone) else {
        return question.into();
    };
    // These steps first say what has happened.
    let is_statement = match suggestion {
        Suggestion::Restart | Suggestion::ResumeAndRetry | Suggestion::Watch => true,
        Suggestion::Heal => !session.with_sim(is_partitioned),
        _ => false,
    };
    session.with_names(if is_statement { format!("{question} {gesture}") } else { format!("{gesture} {question}") })
}

/// How to take the step on the stage. `None` if only the hint's button can.
fn gesture(session: Session, suggestion: Suggestion, is_untouched: bool) -> Option<String> {
    let (click, has_regions) = (click_verb(), has_regions(session));
    match suggestion {
        Suggestion::Crash if has_regions => Some(t!("hint-gesture-region", click)),
        Suggestion::Partition => Some(t!("hint-gesture-drag", node = session.leader()?)),
        Suggestion::Heal
            if has_regions || session.with_sim(|sim| !is_partitioned(sim) || sim.has_system() && sim.has_service()) =>
        {
            Some(t!("hint-gesture-heal-link", click))
        }
        // With many sides, the stage has no room for a line between each two.
        Suggestion::Heal if session.with_sim(connected_groups).len() > 2 => Some(t!("hint-gesture-drag-back").into()),
        Suggestion::Heal => Some(t!("hint-gesture-heal", click)),
        Suggestion::Watch if is_exploring(session) => None,
        Suggestion::Watch if !is_untouched && !has_workload(session) => Some(t!("hint-gesture-message", click)),
        _ => session.with_sim(|sim| {
            let (action, node) = action_for(suggestion, sim)?;
            Some(t!("hint-gesture-node", click, node = node?, action = action.label(&session.words(), sim, node).verb))
        }),
    }
}

fn has_regions(session: Session) -> bool {
    session.with_sim(|sim| sim.labels().regions.len() > 1)
}

/// Whether there is no election and no write to wait for.
fn is_exploring(session: Session) -> bool {
    let is_calm = session.with_sim(|sim| sim.network().cut_count == 0 && sim.resolve(Target::Candidate).is_none());
    is_calm && session.leader().is_some() && !has_workload(session)
}

fn question(session: Session, suggestion: Suggestion, is_untouched: bool) -> &'static str {
    let has_leader = session.leader().is_some();
    let watch = match session.playing().get() {
        false => t!("hint-play"),
        true if has_workload(session) && session.with_sim(|sim| sim.is_store_fenced()) => t!("hint-watch-fencing"),
        true => t!("hint-watch"),
    };
    match suggestion {
        Suggestion::Crash if has_regions(session) => t!("controls-try-region"),
        Suggestion::Crash => t!("controls-try-crash"),
        Suggestion::Partition => t!("controls-try-partition"),
        Suggestion::SplitVote => t!("controls-try-split-vote"),
        Suggestion::StartWorkload => t!("controls-try-store"),
        Suggestion::AddApp => t!("controls-try-app"),
        Suggestion::Heal if !session.with_sim(is_partitioned) => t!("controls-try-heal-links"),
        Suggestion::Heal if session.with_sim(partition_writes) == Some(PartitionWrites::Competing) => {
            t!("controls-try-heal-writes")
        }
        Suggestion::Heal => session.words().find("hint.heal").unwrap_or(t!("controls-try-heal")),
        Suggestion::Duel => session.words().find("hint.duel").unwrap_or_default(),
        Suggestion::Restart => t!("controls-try-restart"),
        Suggestion::RestartRegion => t!("controls-try-restart-region"),
        Suggestion::AddTiebreaker => t!("controls-try-tiebreaker"),
        Suggestion::Watch if !has_leader && is_untouched => session.words().find("headline.before").unwrap_or(watch),
        Suggestion::Watch if is_exploring(session) => t!("hint-explore"),
        Suggestion::Watch => watch,
        suggestion => store_hint(session, suggestion),
    }
}
