//! Explains a comparison of a run that has rules disabled (left) with the same run with them enabled (right).

use super::session_pair::SessionPair;
use crate::ui::session::Session;
use conclave_engine::sim::{Micros, SECOND};
use conclave_formats::counterexample::RuleStep;
use conclave_text::headline::Severity;
use conclave_text::{format_instant, t};
use leptos::prelude::*;

/// The most simulated time that is replayed to find where the runs diverge.
const MAX_REPLAY: Micros = 20 * SECOND;

fn is_violated(session: Session) -> bool {
    session.headline().with(|headline| headline.severity == Severity::Violation)
}

/// Says what the enabled rule is for, how it changed the right run, and that it prevented the left run's violation.
#[component]
pub fn RuleEffect(pair: SessionPair) -> impl IntoView {
    let [left, right] = pair.sides();
    let (words, generation) = (right.words(), right.generation().get_untracked());
    let (disabled, enabled) = (left.recording().scenario, right.recording().scenario);
    let until = left.link().furthest.at.min(MAX_REPLAY);
    let step = RuleStep::first_between(&words, &disabled, &enabled, until)?;
    let purpose = match step.rules[..] {
        [rule] => Some(words.name("for", rule)),
        _ => None,
    };
    let at = step.trigger.at;
    let divergence = step.with_rule.map(|events| t!("counterexample-runs-diverge", ms = format_instant(at), events));
    let text = Memo::new(move |_| {
        // The explanation describes only the original runs.
        let has_actions = pair.sides().iter().any(|side| side.undoable_action().with(Option::is_some));
        if has_actions || right.generation().get() != generation {
            return String::new();
        }
        let cause = divergence.as_deref().filter(|_| right.now().get() >= at).or(purpose.as_deref());
        let verdict = (is_violated(left) && !is_violated(right)).then(|| t!("counterexample-no-violation"));
        right.with_names(cause.into_iter().chain(verdict).collect::<Vec<_>>().join(" "))
    });
    Some(view! { <p class="rule-effect">{move || text.get()}</p> })
}

/// Resumes playback when a violation pauses it before `stop`, the time of the violation that the comparison is about.
pub fn play_past_earlier_violations(session: Session, stop: Micros) {
    let generation = session.generation().get_untracked();
    Effect::new(move |was_playing_safely: Option<bool>| {
        let (is_violated, is_playing) = (is_violated(session), session.playing().get());
        let is_early = session.now().get_untracked() < stop && session.generation().get_untracked() == generation;
        if was_playing_safely == Some(true) && is_violated && is_early && session.action_count() == 0 {
            session.play();
        }
        is_playing && !is_violated
    });
}
