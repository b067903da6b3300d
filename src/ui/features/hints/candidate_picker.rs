//! The hint for Figure 7 of the Raft paper: one button per node, which shows the election that it would get.

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::session::Session;
use conclave_engine::sim::{Fault, ProcessId, Target};
use conclave_text::t;
use leptos::prelude::*;

chunk! { panels:
    pub fn load_candidate_picker(session: Session) -> ViewFn {
        ViewFn::from(move || view! { <CandidatePicker session/> })
    }
}

#[component]
fn CandidatePicker(session: Session) -> impl IntoView {
    let button = move |node: ProcessId| {
        let try_candidate = move |_| {
            session.reset();
            session.apply_action(Fault::TimeoutNow(Target::Process(node)));
            // All replies have arrived after one round trip.
            session.seek(session.with_sim(|sim| 2 * sim.kernel().network.config.latency.1));
            session.announcer().announce(&session.headline().with_untracked(|headline| headline.title.clone()));
        };
        let name = session.with_names(node.to_string());
        view! { <button class="btn" on:click=try_candidate>{name}</button> }
    };
    let nodes: Vec<ProcessId> = session.with_sim(|sim| sim.kernel().topology.nodes().collect());
    let description = session.setup().with_untracked(|setup| setup.scenario.description.clone());
    view! {
        <p class="hint-text">{description}</p>
        <div class="candidate-picker" role="group" aria-label=t!("hint-candidates")>
            {nodes.into_iter().map(button).collect_view()}
        </div>
    }
}
