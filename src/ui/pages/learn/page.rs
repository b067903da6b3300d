//! The Learn page: interactive lessons, interview questions and real-world systems, all sharing one stage.

use super::cheat_sheet::page::CheatSheetPage;
use super::design::LazyDesignPage;
use super::exercises::editor::NewExercisePage;
use super::exercises::list::ExerciseListPage;
use super::exercises::page::ExercisePage;
use super::exercises::toolbar::ActiveExercise;
use super::full_screen::sync_full_screen;
use super::grade::LazyGradePage;
use super::incidents::IncidentPage;
use super::index::IndexPage;
use super::interview::card::InterviewCardPage;
use super::interview::overview::InterviewIndexPage;
use super::interview::plan::StudyPlanPage;
use super::interview::plan_navigation::{ActivePlan, PlanControls};
use super::lesson::keys;
use super::lesson::page::{LessonPage, lesson_moment};
use super::lesson::player::LessonPlayer;
use super::lesson::teacher_notes::TeacherNotesPage;
use super::practice::PracticePage;
use super::real_systems::{SystemListPage, SystemPage};
use super::review::page::ReviewPage;
use super::route;
use super::scenes::page::LazyScenesPage;
use super::stage_pane::StagePane;
use super::stage_toggle::{StageCollapse, StageToggle};
use super::tab_title::update_tab_title;
use super::teachers::LazyTeachersPage;
use super::trainer::backup::UnsavedWarning;
use super::trainer::page::TrainerPage;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::media::has_phone_layout;
use crate::ui::browser::preferences::Preferences;
use crate::ui::features::counterexamples::dialog_state::RulesDialogState;
use crate::ui::features::header::site_header::SiteHeader;
use crate::ui::features::import_export::{ImportTarget, Importer};
use crate::ui::features::keyboard::shortcuts::{self, ShortcutSet};
use crate::ui::features::live_regions::LiveRegions;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::overlays::open_panels::Tab;
use crate::ui::features::run_dialogs::LazyDialogs;
use crate::ui::features::stage::StageSignals;
use crate::ui::features::unreadable_work::UnreadableWork;
use crate::ui::session::{Session, frame_loop, panic_report};
use crate::ui::widgets::alert_bar::Alerts;
use crate::ui::widgets::glossary_tooltips::GlossaryTooltips;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::Setup;
use conclave_formats::url::{LearnPage, ViewOptions};
use conclave_render::picture::SystemView;
use conclave_state::lesson::LessonMode;
use conclave_text::t;
use leptos::prelude::*;

chunk! { learn: pub fn load_page() -> ViewFn { ViewFn::from(LearnApp) } }

#[component]
fn LearnApp() -> impl IntoView {
    let Some(algorithm) = Algorithm::all().next() else {
        return view! { <p class="empty">{t!("learn-no-algorithms")}</p> }.into_any();
    };
    let route = route::watch();
    let ViewOptions { theme, presentation, locked, .. } = route.with_untracked(|route| route.view.clone());
    let setup = Setup { scenario: conclave_engine::scenarios::Scenario::new(algorithm), builtin: None };
    // Start paused at time zero, so that nothing is announced. Each lesson loads its own run.
    let session = Session::new(setup, true);
    session.set_playing(false);
    let preferences = Preferences::load(theme, presentation, true);
    let overlays = Overlays::provide();
    // The other tabs could give away the answer to a question, so only the pseudocode reopens by itself.
    if overlays.panels.tab.get_untracked() != Some(Tab::Pseudocode) {
        overlays.panels.close_tab();
    }
    overlays.panels.show_diagram(false);
    let player = LessonPlayer::new(session);
    provide_context(Alerts::default());
    provide_context(preferences);
    RulesDialogState::provide();
    ActiveExercise::provide();
    keys::listen(player, route, preferences);
    let has_action_bar = Signal::derive(move || !locked && player.mode() == LessonMode::Free);
    shortcuts::listen(session, overlays, preferences, ShortcutSet::Full { has_action_bar }, locked);
    panic_report::track_run(session);
    sync_full_screen(session, preferences);
    // Watch the whole page rather than the stage, because a lesson waits on the run even when the stage is out of view.
    frame_loop::start(session, "learn");
    let location = Memo::new(move |_| route.with(|route| route.page.clone()));
    // Stop playback on pages that may open without a stage.
    Effect::new(move |_| {
        if location.with(|page| !page.has_stage() || page.has_inline_stage()) {
            session.pause();
        }
        // On a phone, a panel would cover the new page's text.
        if has_phone_layout() {
            overlays.panels.close_tab();
        }
        player.reset();
        session.announcer().clear();
    });
    Effect::new(move |_| {
        location.track();
        update_tab_title();
    });
    ActivePlan::provide(route);
    Effect::new(move |_| overlays.offers_settings.set(!matches!(*location.read(), LearnPage::MockInterview(_))));
    let stage = StageCollapse::provide(location);
    let signals = StageSignals::new();
    signals.system.set(SystemView::responsive());
    let render_page = move |page| match page {
        LearnPage::Index => view! { <IndexPage/> }.into_any(),
        LearnPage::Lesson(id) => view! { <LessonPage id player route locked/> }.into_any(),
        LearnPage::TeachingNotes(id) => view! { <TeacherNotesPage id/> }.into_any(),
        LearnPage::Practice => view! { <PracticePage player/> }.into_any(),
        LearnPage::Questions => view! { <InterviewIndexPage/> }.into_any(),
        LearnPage::Question(id) => view! { <InterviewCardPage id player route/> }.into_any(),
        LearnPage::MockInterview(id) => view! { <LazyDesignPage id player drawing=signals.system route/> }.into_any(),
        LearnPage::StudyPlan(id) => view! { <StudyPlanPage id/> }.into_any(),
        LearnPage::CheatSheet => view! { <CheatSheetPage route/> }.into_any(),
        LearnPage::Systems => view! { <SystemListPage/> }.into_any(),
        LearnPage::System(id) => view! { <SystemPage id player/> }.into_any(),
        LearnPage::Exercises => view! { <ExerciseListPage/> }.into_any(),
        page @ (LearnPage::Exercise(..) | LearnPage::SharedExercise(..) | LearnPage::Answer { .. }) => {
            view! { <ExercisePage page player/> }.into_any()
        }
        LearnPage::NewExercise(run) => view! { <NewExercisePage run player/> }.into_any(),
        LearnPage::Grade { id, payload } => view! { <LazyGradePage id payload/> }.into_any(),
        LearnPage::Trainer => view! { <TrainerPage/> }.into_any(),
        LearnPage::Review => view! { <ReviewPage player/> }.into_any(),
        LearnPage::Incident(id) => view! { <IncidentPage id player/> }.into_any(),
        location @ (LearnPage::Teachers
        | LearnPage::Lecture
        | LearnPage::Worksheet(_)
        | LearnPage::Homework(_)
        | LearnPage::LogQuestion(_)) => view! { <LazyTeachersPage page=location/> }.into_any(),
        location @ (LearnPage::SceneEditor | LearnPage::Scenes(_) | LearnPage::Handout(_)) => {
            view! { <LazyScenesPage player route page=location/> }.into_any()
        }
    };
    let page = move || {
        let page = location.get();
        untrack(|| render_page(page))
    };
    let is_lesson =
        Memo::new(move |_| location.with(|location| matches!(location, LearnPage::Lesson(_) | LearnPage::Scenes(_))));
    let is_design = Memo::new(move |_| location.with(|location| matches!(location, LearnPage::MockInterview(_))));
    let hides_headline = Signal::derive(move || is_lesson.get() || is_design.get());
    let has_system = Memo::new(move |_| !is_design.get() && session.with_sim_tracked(|sim| sim.has_system()));
    let has_stage = Memo::new(move |_| route.read().has_stage());
    let has_inline_stage = Memo::new(move |_| location.with(LearnPage::has_inline_stage));
    let layout = move || if has_stage.get() && !has_inline_stage.get() { "walk" } else { "paper" };
    let is_projecting = Memo::new(move |_| preferences.presentation.get() && has_stage.get());
    // Presentation mode and Step by step have layouts of their own.
    let has_card = move || !is_projecting.get() && !session.stepping().get();
    let track_text = move || {
        session.headline().track();
        player.track_position();
    };
    view! {
        <div
            class="learn"
            id="learn"
            data-shape=layout
            data-controls=move || route.with(|route| route.view.controls.name())
            class:projecting=is_projecting
            class:has-card=has_card
            class:in-lesson=is_lesson
            class:has-system=has_system
            class:in-design=is_design
            class:stage-collapsed=stage.is_collapsed
            class:free=move || player.mode() == LessonMode::Free
        >
            <SiteHeader session lesson=lesson_moment(player, location)/>
            <main class="learn-text" id="learn-text" tabindex="-1">
                <div class="learn-bar no-print"><PlanControls/><StageToggle/></div>
                <UnsavedWarning/>
                <UnreadableWork class="unsaved-warning no-print"/>
                {page}
            </main>
            <Show when=move || !has_inline_stage.get()><StagePane signals player locked hides_headline has_stage/></Show>
            <LazyDialogs session importer=Importer::new(session, ImportTarget::CurrentRun)/>
            <GlossaryTooltips track_text/>
        </div>
        <LiveRegions announcer=session.announcer()/>
    }
    .into_any()
}
