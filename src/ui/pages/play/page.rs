//! The layout of the Play page.

use super::controls::{Controls, PageContext, Region};
use super::opening::Opening;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::preferences::Preferences;
use crate::ui::features::header::site_header::SiteHeader;
use crate::ui::features::headline::{HeadlineView, is_alarming};
use crate::ui::features::live_regions::LiveRegions;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::stage::session_stage::{SessionStage, StageMode};
use crate::ui::features::stage::{StageLegend, StageSignals, inline_marks};
use crate::ui::features::why::buttons::WhyHeadlineButton;
use crate::ui::session::{Session, frame_loop};
use crate::ui::widgets::alert_bar::Alerts;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::Setup;
use leptos::prelude::*;

/// The page of the default URL. It continues the recorded opening, if that is playing.
#[component]
pub fn DefaultPage(controls: Controls, reopen: Callback<()>) -> impl IntoView {
    let is_playing = !prefers_reduced_motion();
    let session = Session::new(Setup::default_for(Algorithm::first()), is_playing);
    let signals = StageSignals::new();
    if let Some(opening) = Opening::current() {
        if is_playing {
            session.change(|run| run.sync_to(opening.now, 0));
        }
        signals.recorded_size.set(Some(opening.picture_size));
    }
    let preferences = Preferences::load(None, false, true);
    view! { <PlayPage controls session signals preferences alerts=Alerts::default() reopen is_default_route=true/> }
}

#[component]
pub fn PlayPage(
    controls: Controls,
    session: Session,
    #[prop(optional)] signals: StageSignals,
    preferences: Preferences,
    alerts: Alerts,
    /// Replaces the page with a new one for the current URL.
    reopen: Callback<()>,
    /// URL parameters for autosave to preserve, such as `&theme=dark`.
    #[prop(optional)]
    appearance_query: String,
    /// Disables the shortcuts that change the run.
    #[prop(optional)]
    locked: bool,
    /// Opens the tabs and dialogs that the URL asks for.
    #[prop(optional)]
    open_overlays: Option<Box<dyn FnOnce(Overlays)>>,
    #[prop(optional)] is_default_route: bool,
) -> impl IntoView {
    let overlays = Overlays::provide();
    if let Some(open) = open_overlays {
        open(overlays);
    }
    provide_context(preferences);
    provide_context(alerts);
    provide_context(signals);
    let marks = inline_marks(session, signals);
    let has_coding_task = RwSignal::new(false);
    let context = PageContext {
        session,
        marks: marks.clone(),
        has_coding_task,
        reopen,
        appearance_query,
        locked,
        is_default_route,
    };
    let regions = controls.install(context);
    let region = move |region: Region| regions.run(region);
    frame_loop::start(session, "stage");
    // The board also opens by itself if it has room, which must not change that room in turn.
    let is_about_board = move || {
        let is_wanted = session.setup().with(|it| it.scenario.is_about_logs() || it.scenario.is_single_decree());
        overlays.panels.board_choice.get().unwrap_or(is_wanted)
    };
    // The first screen has as few controls as possible.
    let defines_terms = move || !is_default_route || session.with_sim(|sim| !sim.history().actions.is_empty());
    view! {
        <div class="frame play" class:about-board=is_about_board class:projecting=move || preferences.presentation.get()>
            <SiteHeader session shares_run=true has_coding_task>{region(Region::Algorithm)}</SiteHeader>
            {region(Region::Alerts)}
            {region(Region::Editor)}
            <main class="workspace">
                <div class="simulation" class:alarmed=move || is_alarming(session.headline())>
                    <div class="story">
                        {region(Region::Pickers)}
                        <HeadlineView headline=session.headline() why_button=WhyHeadlineButton().into_any() defines_terms marks>
                            {region(Region::Failover)}
                        </HeadlineView>
                        {region(Region::Hint)}
                        <StageLegend signals is_constant=true/>
                    </div>
                    <SessionStage session signals mode=StageMode::Play/>
                    {region(Region::Actions)}
                </div>
                {region(Region::SidePanel)}
            </main>
            {region(Region::Timeline)}
        </div>
        {region(Region::Dialogs)}
        <LiveRegions announcer=session.announcer()/>
    }
}
