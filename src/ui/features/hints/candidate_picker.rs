//! The hint for a cluster that starts with logs, as in Figure 7 of the Raft paper. One button per node shows the election
//! that it would get.

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use conclave_engine::playback::Recording;
use conclave_engine::sim::ProcessId;
use conclave_formats::link::ShareLink;
use conclave_formats::url::LearnPage;
use conclave_text::t;
use leptos::prelude::*;

chunk! { panels:
    pub fn load_candidate_picker(session: Session) -> ViewFn {
        ViewFn::from(move || view! { <CandidatePicker session/> })
    }
}

#[component]
fn CandidatePicker(session: Session) -> impl IntoView {
    let shows_answers = Overlays::from_context().shows_answers;
    let scenario = Memo::new(move |_| session.setup().with(|setup| setup.scenario.clone()));
    // Each new question starts without its answers.
    Effect::new(move |_| scenario.with(|_| shows_answers.set(false)));
    on_cleanup(move || _ = shows_answers.try_set(false));
    let question = move || match scenario.with(|scenario| scenario.description.clone()) {
        description if description.is_empty() => t!("hint-who-can-win").into(),
        description => session.with_names(description),
    };
    let button = move |node: ProcessId| {
        let name = session.with_names(node.to_string());
        view! { <button class="btn" on:click=move |_| session.try_candidate(node)>{name}</button> }
    };
    let buttons = move || {
        let scenario = scenario.get();
        let voters = scenario.open().ok()?.kernel().members.voters;
        let is_up = |&node: &ProcessId| !scenario.initial.iter().any(|initial| initial.process == node && initial.down);
        Some(voters.nodes().filter(is_up).map(button).collect_view())
    };
    let toggle_answers = move |_| {
        // The answers are about the logs before any election.
        if !shows_answers.get_untracked() {
            session.pause();
            session.reset();
        }
        shows_answers.update(|is_shown| *is_shown = !*is_shown);
    };
    let handout_url = move || {
        let link = ShareLink::from_recording(Recording::new(scenario.get()), 0);
        LearnPage::LogQuestion(link.encode()).to_fragment()
    };
    view! {
        <p class="hint-text">{question}</p>
        <div class="hint-choices" role="group" aria-label=t!("hint-candidates")>{buttons}</div>
        <div class="hint-choices">
            <button class="btn" on:click=toggle_answers>
                {move || if shows_answers.get() { t!("hint-hide-answers") } else { t!("hint-show-answers") }}
            </button>
            <a href=handout_url>{t!("hint-print-handout")}</a>
        </div>
    }
}
