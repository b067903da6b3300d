//! The "Why?" buttons. The panel that they open is loaded on first use.

use crate::ui::app::overlays::Overlays;
use crate::ui::piece::Piece;
use crate::ui::session::Session;
use crate::ui::widgets::button::button;
use conclave_engine::sim::checks::leadership_metrics::Status;
use conclave_engine::sim::cluster::process_id::ProcessId;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_text::t;
use conclave_text::why::Question;

fn why_button(action_id: &str, question: impl Fn() -> Option<Question> + 'static) -> Piece {
    let overlays = Overlays::from_context();
    button("linkish why-ask", action_id, move || overlays.question.set(question()))
}

/// A button that explains the headline.
pub fn why_headline_button() -> Piece {
    why_button("WhyRun", || Some(Question::Headline)).with("aria-keyshortcuts", "Q").text(t!("panel-why"))
}

/// A button that explains an event. Hidden while `event` returns `None`.
pub fn why_event_button(event: impl Fn() -> Option<u64> + Copy + 'static) -> Piece {
    why_button("WhyEvent", move || event().map(Question::Event))
        .only_while("hidden", move || event().is_none())
        .text(t!("panel-why"))
}

/// A button that explains why a node is or is not the leader. Returns `None` for other processes.
pub fn why_leader_button(session: Session, process: ProcessId) -> Option<Piece> {
    let is_leader = move || {
        session.with_sim_tracked(|sim| {
            let slot = sim.kernel().topology.slot(process);
            sim.kernel().statuses[slot] != Status::Down && sim.kernel().role_states[slot].role == Role::Leader
        })
    };
    let question = move || Some(if is_leader() { Question::Leader(process) } else { Question::NotLeader(process) });
    let text = move || if is_leader() { t!("panel-why-leader") } else { t!("panel-why-not-leader") }.into();
    process.is_node().then(|| why_button("WhyPlace", question).says(text))
}
