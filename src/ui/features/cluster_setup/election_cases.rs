//! The buttons that play the best or the worst case of an election in Bully or Ring, or let the user choose who starts it.

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::{Session, autosave};
use conclave_formats::Setup;
use conclave_state::election_plan::{Case, ElectionPlan};
use conclave_text::t;
use leptos::prelude::*;

/// Empty for any other algorithm, and for a scenario that has its own story.
#[component]
pub fn LazyElectionCases(session: Session) -> impl IntoView {
    let is_offered = Memo::new(move |_| session.setup().with(Setup::starts_settled));
    move || is_offered.get().then(|| view! { <Lazy load=move || load_election_cases(session)/> })
}

chunk! { cases:
    fn load_election_cases(session: Session) -> ViewFn {
        ViewFn::from(move || view! { <ElectionCases session/> })
    }
}

#[component]
fn ElectionCases(session: Session) -> impl IntoView {
    let overlays = Overlays::from_context();
    let phrase = move |key: &'static str| move || session.setup().with(|_| session.words().find(key));
    let button = move |case: Case, label: &'static str, description: &'static str| {
        let on_click = move |_| {
            let setup = session.setup().get_untracked();
            let plan = ElectionPlan::for_case(&setup, case);
            overlays.menu.set(None);
            stage_election(session, setup, plan);
        };
        view! { <button class="btn" title=phrase(description) on:click=on_click>{label}</button> }
    };
    view! {
        <div class="election-cases" role="group" aria-label=t!("election-cases-title")>
            <span aria-hidden="true">{phrase("case.heading")}</span>
            {button(Case::Best, t!("election-case-best"), "case.best")}
            {button(Case::Worst, t!("election-case-worst"), "case.worst")}
            <button class="btn" aria-haspopup="dialog" on:click=move |_| overlays.election.set(true)>{t!("election-cases-choose")}</button>
        </div>
    }
}

/// Plays the election of `plan` in a new run. The browser's Back button returns to the previous run.
pub(super) fn stage_election(session: Session, setup: Setup, plan: ElectionPlan) {
    let is_animated = !prefers_reduced_motion();
    autosave::with_history_entry(session, || session.change(|run| run.stage_election(setup, plan, is_animated)));
}
