//! The buttons that continue Figure 8 of the Raft paper from panel (c), with either of its outcomes.

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::session::Session;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_formats::{FIGURE_8_OUTCOMES, Setup};
use conclave_text::t;
use leptos::prelude::*;

chunk! { panels:
    pub fn load_outcome_picker(session: Session) -> ViewFn {
        ViewFn::from(move || view! { <OutcomePicker session/> })
    }
}

#[component]
fn OutcomePicker(session: Session) -> impl IntoView {
    let fork = Memo::new(move |_| session.setup().with(Setup::figure_8_fork));
    let is_before_fork = move || fork.get().is_none_or(|fork| session.now().get() < fork);
    let button = move |(id, label): (&'static str, &'static str)| {
        let on_click = move |_| {
            let (Some(builtin), Some(fork)) = (BuiltinScenario::by_id(id), fork.get_untracked()) else { return };
            let setup = Setup::from_builtin(builtin);
            let next_panel =
                setup.panel_ends().into_iter().find(|&end| end > fork).filter(|_| prefers_reduced_motion());
            session.start_run(setup);
            session.seek(next_panel.unwrap_or(fork));
            session.set_playing(next_panel.is_none());
        };
        view! { <button class="btn" on:click=on_click>{label}</button> }
    };
    let outcomes = FIGURE_8_OUTCOMES.into_iter().zip([t!("hint-outcome-d"), t!("hint-outcome-e")]);
    view! {
        <div class="hint-choices" role="group" aria-labelledby="outcomes-title" hidden=is_before_fork>
            <span id="outcomes-title">{t!("hint-outcomes")}</span>
            {outcomes.map(button).collect_view()}
        </div>
    }
}
