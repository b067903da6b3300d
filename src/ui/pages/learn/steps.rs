//! Offers Step by step during free play in a scene, and in an exercise that was made that way.

use super::exercises::toolbar::ActiveExercise;
use super::lesson::player::LessonPlayer;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::features::stage::StageSignals;
use crate::ui::features::steps::load_step_panels;
use conclave_state::lesson::LessonMode;
use conclave_state::open_run::OpenRun;
use leptos::prelude::*;

#[component]
pub fn LearnSteps(player: LessonPlayer, stage: StageSignals, locked: bool) -> impl IntoView {
    let session = player.session();
    let exercise: ActiveExercise = expect_context();
    let is_offered = Memo::new(move |_| {
        player.track_steps();
        !locked && player.mode() == LessonMode::Free && (player.has_scenes() || exercise.is_step_by_step())
    });
    Effect::new(move |_| session.change(if is_offered.get() { OpenRun::offer_steps } else { OpenRun::withdraw_steps }));
    let on_error = Callback::new(move |()| session.set_stepping(false));
    view! {
        <Show when=move || is_offered.get()>
            <Lazy when=session.stepping() load=move || load_step_panels(session, stage, false) on_error/>
        </Show>
    }
}
