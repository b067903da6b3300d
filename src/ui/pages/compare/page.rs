//! The Compare page: two clusters that share a clock and the same faults, with metrics for each.

use super::actions::CompareActionBar;
use super::conclusion::Conclusion;
use super::question_answer::QuestionAnswer;
use super::question_player::{QuestionPlayer, confine_to_question};
use super::question_tabs::{OtherFaults, QuestionTabs};
use super::results_table::ResultsTable;
use super::schedule_picker::SchedulePicker;
use super::session_pair::{CompareRequest, SessionPair};
use super::side_view::SideView;
use super::stepping::step_both;
use super::url_sync;
use crate::ui::browser::history;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::preferences::Preferences;
use crate::ui::features::fencing::loader::LazyFencingTab;
use crate::ui::features::header::site_header::SiteHeader;
use crate::ui::features::import_export::{AlertBar, DropOverlay, ImportTarget, Importer};
use crate::ui::features::keyboard::shortcuts::{self, ShortcutSet};
use crate::ui::features::live_regions::LiveRegions;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::overlays::open_panels::Tab;
use crate::ui::features::playback::fast_forward::FastForwardIndicator;
use crate::ui::features::playback::work_progress::WorkProgress;
use crate::ui::features::run_dialogs::{LazyShortcuts, LazyStageMenus};
use crate::ui::features::side_panel::tabs::SidePanel;
use crate::ui::features::timeline::Scrubber;
use crate::ui::features::timeline::timeline_bar::TimelineBar;
use crate::ui::session::Session;
use crate::ui::session::{frame_loop, panic_report, url_options};
use crate::ui::widgets::alert_bar::Alerts;
use conclave_formats::url::{AppRoute, Page};
use conclave_text::t;
use leptos::prelude::*;

chunk! { compare:
    pub fn load_page() -> ViewFn {
        ViewFn::from(|| build_page(history::current_route()))
    }
}

fn build_page(route: AppRoute) -> AnyView {
    let (Page::Compare(comparison, link), view) = (route.page.clone(), route.view.clone()) else {
        return ().into_any();
    };
    history::mark_active();
    let is_playing = !prefers_reduced_motion() || view.start.is_some() || link.is_some();
    let session = Session::new(comparison.setup(0), is_playing);
    let (alerts, preferences) = (Alerts::default(), Preferences::load(view.theme, view.presentation, true));
    alerts.page.set(url_options::apply_route(session, &route));
    provide_context(preferences);
    provide_context(alerts);
    // Fault shortcuts are disabled, because they would affect only one side.
    shortcuts::listen(session, Overlays::provide(), preferences, ShortcutSet::Compare, true);
    panic_report::track_run(session);
    frame_loop::start(session, "stage");
    let request = CompareRequest { comparison, link, view };
    view! {
        <div class="held"><ComparePage session request/></div>
        <LiveRegions announcer=session.announcer()/>
    }
    .into_any()
}

#[component]
fn ComparePage(session: Session, request: CompareRequest) -> impl IntoView {
    document().set_title(&t!("learn-tab-title", heading = t!("compare-title")));
    let pair = SessionPair::new(session, request, Alerts::from_context());
    confine_to_question(pair);
    url_sync::sync_url(pair);
    url_sync::copy_url_on_share(Overlays::from_context().share, pair);
    let is_question = Memo::new(move |_| pair.question().is_some());
    let own_fault_controls = move || view! { <Conclusion pair/><SchedulePicker pair/><CompareActionBar pair/> };
    let ledger = move |side: usize, name: &'static str| {
        view! {
            <h3>{move || pair.side_name(side)}</h3>
            <LazyFencingTab session=pair.sides()[side] locked=true can_restart=false name/>
        }
    };
    let content = Callback::new(move |tab| {
        Some(match tab {
            Tab::Fencing => (ledger(0, t!("stage-store-label")), ledger(1, t!("stage-store-label-right"))).into_any(),
            _ => view! { <ResultsTable pair/> }.into_any(),
        })
    });
    // A tab that was left open on Play would squeeze both runs.
    Overlays::from_context().panels.close_tab();
    let scrubber_row = move |side: usize| {
        let label = if side == 0 { t!("compare-overview-left") } else { t!("compare-overview-right") };
        view! {
            <div class="overview-row">
                <b>{move || pair.side_name(side)}</b>
                <Scrubber session=pair.sides()[side] label side_by_side=true/>
            </div>
        }
    };
    view! {
        <div class="frame compare" class:asking=is_question>
            <SiteHeader session shares_run=true/>
            <AlertBar/>
            <main class="workspace">
                <div class="comparison">
                    <h1 class="sr">{t!("compare-title")}</h1>
                    <QuestionTabs pair/>
                    <div class="compared-runs"><SideView pair side=0/><SideView pair side=1/></div>
                    <Show when=move || is_question.get() fallback=own_fault_controls>
                        <QuestionAnswer pair/>
                        <OtherFaults pair/>
                        <QuestionPlayer pair/>
                    </Show>
                </div>
                <SidePanel tabs=vec![Tab::Result, Tab::Fencing] content/>
            </main>
            <Show when=move || !is_question.get()>
                <TimelineBar session on_step=step_both(pair.sides())>
                    {scrubber_row(0)}
                    {scrubber_row(1)}
                    <FastForwardIndicator sessions=pair.sides().to_vec()/>
                </TimelineBar>
            </Show>
        </div>
        <DropOverlay importer=Importer::new(session, ImportTarget::PlayPage)/>
        <WorkProgress session/>
        <LazyShortcuts is_compare_page=true/>
        <LazyStageMenus session/>
    }
    .into_any()
}
