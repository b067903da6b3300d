//! Text for the Compare page.

use crate::t;
use conclave_engine::scenarios::Question;

/// The label of the fault scenario `id`, such as `crash`, that the Compare page applies to both runs.
pub fn scenario_label(id: &str) -> &'static str {
    match id {
        "minority" => t!("compare-scenario-minority"),
        "pause" => t!("compare-scenario-pause"),
        "crash" => t!("compare-scenario-crash"),
        "alone" => t!("compare-scenario-isolate"),
        _ => t!("compare-scenario-none"),
    }
}

/// The words for a question.
pub struct QuestionText {
    /// Continues "What if".
    pub label: &'static str,
    /// What to watch for while the runs play.
    pub prompt: &'static str,
}

pub fn question_text(question: Question) -> QuestionText {
    let (label, prompt) = match question {
        Question::FollowersCut => (t!("compare-if-followers-cut"), t!("compare-ask-followers-cut")),
        Question::LeaderCrashes => (t!("compare-if-crash"), t!("compare-ask-crash")),
        Question::LeaderCut { is_fenced: false } => (t!("compare-if-leader-cut"), t!("compare-ask-leader-cut")),
        Question::LeaderCut { .. } => (t!("compare-if-fenced"), t!("compare-ask-fenced")),
        Question::LeaderPaused { is_fenced: false } => (t!("compare-if-paused"), t!("compare-ask-paused")),
        Question::LeaderPaused { .. } => (t!("compare-if-fenced"), t!("compare-ask-fenced")),
    };
    QuestionText { label, prompt }
}

/// The label of the button that leads from `current` to `next`.
pub fn next_label(current: Question, next: Question) -> &'static str {
    match next {
        _ if next.is_fenced() && !current.is_fenced() => t!("compare-next-fence"),
        Question::LeaderPaused { .. } => t!("compare-next-pause"),
        Question::LeaderCut { .. } => t!("compare-next-cut"),
        Question::FollowersCut | Question::LeaderCrashes => t!("compare-next-crash"),
    }
}
