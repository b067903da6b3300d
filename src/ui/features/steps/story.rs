//! Explains the current step, in place of the headline.

use crate::ui::features::headline::is_alarming;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::why::buttons::WhyEventButton;
use crate::ui::session::Session;
use conclave_text::steps::{StepRow, StepStory, describe_standing};
use conclave_text::t;
use leptos::prelude::*;

/// Import and export lists all of the runs.
const MAX_OTHER_RUNS: usize = 3;

#[component]
pub fn StepStoryView(session: Session) -> impl IntoView {
    let current = Memo::new(move |_| {
        session.panel_tick().track();
        session.with_player(|player| {
            let step = player.played_steps().pop()?;
            Some((step.number, StepStory::new(&session.words(), player.sim(), &step)))
        })
    });
    let row_detail = move || {
        current.track();
        session.with_player(|it| Some(StepRow::new(&session.words(), it.sim(), &it.played_steps().pop()?).detail))
    };
    let overlays = Overlays::from_context();
    let has_step = move || current.with(Option::is_some);
    let story = Memo::new(move |_| {
        let introduction = || StepStory {
            title: t!("steps-start-title").into(),
            details: t!("steps-start-details").into(),
            event: None,
        };
        current.get().map_or_else(introduction, |(_, story)| story)
    });
    let title = Signal::derive(move || story.get().title);
    let headline = session.headline();
    let other_runs = Memo::new(move |_| {
        session.panel_tick().track();
        let others = session.runs().into_iter().filter(|run| run.branched_at.is_some() && run.action_count > 0);
        others.take(MAX_OTHER_RUNS).map(|run| (run.number, run.name)).collect::<Vec<_>>()
    });
    let run_button = move |(number, name): (u32, String)| {
        let switch = move |_| {
            session.switch_to_run(number);
            session.seek_to_latest();
        };
        view! { <button class="linkish" on:click=switch>{t!("steps-switch-run", name)}</button> }
    };
    let has_recorded_steps = Memo::new(move |_| {
        session.panel_tick().track();
        !session.playing().get() && session.with_player(|player| player.next_step().is_some())
    });
    let can_replay = move || {
        let has_several = current.with(|current| current.as_ref().is_some_and(|&(number, _)| number > 1));
        has_several && !has_recorded_steps.get() && !session.playing().get() && session.is_among_steps()
    };
    view! {
        <div class="step-story" class:stepped=has_step>
            <div aria-live="polite">
                <h1 class="headline-title">{title}</h1>
                <p class="headline-why">
                    <span class="step-sentences">{move || story.get().details}</span>
                    <span class="step-brief">{row_detail}</span>
                    " "
                    <WhyEventButton event=Signal::derive(move || story.get().event) text=t!("panel-why") label=title/>
                </p>
            </div>
            <p class="step-runs">
                <button class="linkish" hidden=move || !has_step() on:click=move |_| overlays.share.set(true)>{t!("steps-export")}</button>
                <button class="linkish" hidden=move || !has_recorded_steps.get() on:click=move |_| session.play()>{t!("steps-play-recorded")}</button>
                <button class="linkish" hidden=move || !can_replay() on:click=move |_| session.replay_steps()>{t!("steps-replay")}</button>
                {move || other_runs.get().into_iter().map(run_button).collect_view()}
            </p>
        </div>
        <p class="step-status" class:alarming=move || is_alarming(headline)>
            {move || session.with_sim_tracked(|sim| describe_standing(&session.words(), sim))}
        </p>
    }
}
