//! The simulation pane that all Learn pages share: headline, stage, timeline and playback controls.

use super::exercises::toolbar::LearnActionBar;
use super::lesson::player::LessonPlayer;
use super::lesson::step_navigation::FreePlayButton;
use super::lesson::step_scrubber::StepScrubber;
use super::phone_controls::PhoneControls;
use super::steps::LearnSteps;
use crate::ui::browser::history;
use crate::ui::browser::media::has_phone_layout;
use crate::ui::browser::reactive::render_effect;
use crate::ui::features::headline::is_alarming;
use crate::ui::features::playback::fast_forward::FastForwardIndicator;
use crate::ui::features::pseudocode::PseudocodeAccess;
use crate::ui::features::side_panel::run_panel::RunPanel;
use crate::ui::features::stage::StageSignals;
use crate::ui::features::stage::session_stage::{SessionStage, StageMode};
use crate::ui::features::timeline::Scrubber;
use crate::ui::features::timeline::timeline_bar::TimelineBar;
use conclave_render::picture::{BoardTopic, SystemView};
use conclave_state::lesson::LessonMode;
use conclave_text::t;
use leptos::prelude::*;

/// The pane as a figure within a page's text, which supplies its own caption.
#[component]
pub fn InlineStage(player: LessonPlayer) -> impl IntoView {
    let locked = history::current_route().view.locked;
    let signals = StageSignals::new();
    if has_phone_layout() {
        signals.system.set(SystemView::responsive());
    }
    view! { <StagePane signals player locked hides_headline=true.into() has_stage=true/> }
}

#[component]
pub fn StagePane(
    signals: StageSignals,
    player: LessonPlayer,
    locked: bool,
    hides_headline: Signal<bool>,
    #[prop(into)] has_stage: Signal<bool>,
) -> impl IntoView {
    let session = player.session();
    let is_free_play = move || player.mode() == LessonMode::Free;
    // Offer fast-forward during free play in a walkthrough, but not in an exercise, which has no stops.
    let show_fast_forward = Memo::new(move |_| is_free_play() && player.has_steps());
    let step = Memo::new(move |_| player.directing_step());
    // UI elements that the step highlights. Processes are highlighted by selecting them instead.
    let highlights = move || step.with(|step| step.as_ref().map(|step| step.highlights.join(" ")));
    // The headline's explanation and some of the stage's labels could give away the answer.
    let is_question_open = Memo::new(move |_| player.is_question_open() && signals.system.read().parts.is_none());
    let layers = Memo::new(move |_| step.with(|step| step.as_ref()?.layers));
    let board_topic = Memo::new(move |_| match step.with(|step| step.as_ref().map(|step| step.board_topic)) {
        // The majorities illustrate the caption, so they wait for it.
        Some(BoardTopic::Majorities) if player.is_approaching() => BoardTopic::Voters,
        topic => topic.unwrap_or_default(),
    });
    render_effect(move || signals.board_topic.set(board_topic.get()));
    render_effect(move || signals.layers.set(layers.get().unwrap_or_default()));
    // A class may want to work out for itself who can win with the initial logs.
    let shows_initial_logs =
        Memo::new(move |_| session.now().get() == 0 && session.setup().with(|setup| setup.scenario.is_about_logs()));
    render_effect(move || signals.hides_outcome.set(is_question_open.get() || shows_initial_logs.get()));
    view! {
        <section class="workspace learn-stage" class:simplified=move || layers.get().is_some() data-look=highlights aria-label=t!("learn-simulation")>
            <div class="simulation" class:alarmed=move || is_alarming(session.headline())>
                <div class="story" hidden=hides_headline>
                    <div class="learn-line">
                        <p>
                            <b>{move || session.headline().with(|headline| format!("{}. ", headline.title))}</b>
                            <span class:away=move || is_question_open.get()>{move || session.headline().with(|headline| headline.details.clone())}</span>
                        </p>
                        <FreePlayButton player locked/>
                    </div>
                </div>
                <SessionStage session signals mode=StageMode::from_locked(locked)/>
                <LearnSteps player stage=signals locked/>
                <Show when=move || !locked && is_free_play()><LearnActionBar session/></Show>
            </div>
            <Show when=move || has_stage.get()>
                <RunPanel session pseudocode=pseudocode_access(player, locked) locked/>
            </Show>
        </section>
        <div class="learn-time">
            <StepScrubber player/>
            <TimelineBar session>
                <Scrubber session/>
                <Show when=move || show_fast_forward.get()><FastForwardIndicator sessions=vec![session]/></Show>
            </TimelineBar>
        </div>
        <Show when=is_free_play><PhoneControls session/></Show>
    }
}

/// In a walkthrough, clicking a line or disabling a rule starts free play. Exercises and practice questions have no
/// steps and don't allow disabling rules. A practice question also allows no jump that would reveal its answer.
fn pseudocode_access(player: LessonPlayer, locked: bool) -> PseudocodeAccess {
    let offers_free_play = move || !locked && player.has_steps();
    PseudocodeAccess {
        can_seek: Signal::derive(move || offers_free_play() || player.mode() == LessonMode::Free),
        can_disable_rules: Signal::derive(offers_free_play),
        on_take_control: Some(Callback::new(move |()| player.take_control())),
    }
}
