//! The Play page, where the user injects faults into one cluster and moves through time.
//!
//! The stage renders first. The surrounding controls load in the background and replace their placeholders.

use super::navigation;
use crate::ui::browser::history;
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::media::{prefers_reduced_motion, watch_phone_layout};
use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::browser::scope::spawn;
use crate::ui::features::answers::load_answers;
use crate::ui::features::cluster_setup::election_cases::LazyElectionCases;
use crate::ui::features::cluster_setup::pickers::{AlgorithmPicker, Pickers};
use crate::ui::features::code_editor::{CodePanelOutput, LazyCodePanel};
use crate::ui::features::counterexamples::dialog_state::{RulesDialogState, SearchDialogState};
use crate::ui::features::failover::FailoverRows;
use crate::ui::features::faults::fault_bar::FaultBar;
use crate::ui::features::faults::phone_bar::PhoneBar;
use crate::ui::features::header::site_header::SiteHeader;
use crate::ui::features::headline::{HeadlineView, is_alarming};
use crate::ui::features::hints::hint::Hint;
use crate::ui::features::import_export::import::{ImportSource, import};
use crate::ui::features::import_export::{AlertBar, DropOverlay, ImportTarget, Importer};
use crate::ui::features::keyboard::shortcuts::{self, ShortcutSet};
use crate::ui::features::live_regions::LiveRegions;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::playback::fast_forward::FastForwardIndicator;
use crate::ui::features::playback::slow_motion::SlowMotionIndicator;
use crate::ui::features::pseudocode::PseudocodeAccess;
use crate::ui::features::run_dialogs::{LazyDialogs, LazySubtitle};
use crate::ui::features::side_panel::run_panel::RunPanel;
use crate::ui::features::stage::session_stage::{SessionStage, StageMode};
use crate::ui::features::stage::{StageLegend, StageSignals, WriteLayer, inline_marks};
use crate::ui::features::steps::load_step_panels;
use crate::ui::features::timeline::Scrubber;
use crate::ui::features::timeline::timeline_bar::TimelineBar;
use crate::ui::features::why::buttons::WhyHeadlineButton;
use crate::ui::session::autosave::{self, early_actions};
use crate::ui::session::{Session, frame_loop, panic_report};
use crate::ui::widgets::alert_bar::Alerts;
use crate::ui::widgets::glossary_tooltips::GlossaryTooltips;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::Setup;
use conclave_state::open_run::OpenRun;
use leptos::either::Either;
use leptos::prelude::*;

/// The page of the default URL, which shows a running cluster using only the initial download.
#[component]
pub fn DefaultPage(reopen: Callback<()>) -> impl IntoView {
    let session = Session::new(Setup::default_for(Algorithm::first()), !prefers_reduced_motion());
    let preferences = Preferences::load(None, false, true);
    view! { <PlayPage session preferences alerts=Alerts::default() reopen is_default_route=true/> }
}

#[component]
pub fn PlayPage(
    session: Session,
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
    let signals = StageSignals::new();
    provide_context(signals);
    let marks = inline_marks(session, signals);
    let has_coding_task = RwSignal::new(false);
    let controls = RwSignal::new(None::<Callback<Region, AnyView>>);
    let region = move |region: Region| {
        move || match controls.get() {
            Some(controls) => Either::Left(untrack(|| controls.run(region))),
            None => Either::Right(region.placeholder()),
        }
    };
    let row_marks = marks.clone();
    spawn(async move {
        let loading =
            load_controls(session, row_marks, has_coding_task, reopen, appearance_query, locked, is_default_route);
        controls.set(loading.await.ok());
    });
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

/// An area of the Play page that is filled in once the lazily loaded `controls` code has arrived.
#[derive(Clone, Copy)]
enum Region {
    /// The algorithm picker, where a phone has it.
    Algorithm,
    Alerts,
    Editor,
    Pickers,
    Failover,
    Hint,
    Actions,
    SidePanel,
    Timeline,
    Dialogs,
}

impl Region {
    /// An empty element that reserves the region's space, so that the layout doesn't shift when the chunk arrives.
    fn placeholder(self) -> impl IntoView {
        let panels = Overlays::from_context().panels;
        let class = match self {
            Region::Pickers => "pickers",
            Region::Hint => "hint-card",
            Region::Actions => "action-bar",
            Region::SidePanel if panels.tab.get_untracked().is_some() => "panel-tabs open",
            Region::SidePanel => "panel-tabs",
            Region::Timeline if panels.diagram.get_untracked() => "timeline-bar expanded",
            Region::Timeline => "timeline-bar",
            Region::Algorithm | Region::Alerts | Region::Editor | Region::Failover | Region::Dialogs => "held",
        };
        view! { <div class=class data-coming=""></div> }
    }
}

chunk! { keeping:
    /// Returns a view that renders nothing and exists only to start autosaving the session.
    fn load_autosave(session: Session, is_default_route: bool) -> ViewFn {
        ViewFn::from(move || {
            if is_default_route {
                early_actions::restore(session);
                autosave::start_on_interaction(session);
            } else {
                autosave::start(session);
            }
        })
    }
}

chunk! { controls:
    /// Installs the page's event listeners, and returns the callback that renders each `Region` of the page.
    fn load_controls(
        session: Session,
        marks: ViewFn,
        has_coding_task: RwSignal<bool>,
        reopen: Callback<()>,
        appearance_query: String,
        locked: bool,
        is_default_route: bool
    ) -> Callback<Region, AnyView> {
        let (overlays, alerts) = (Overlays::from_context(), Alerts::from_context());
        let keys = ShortcutSet::Full { has_action_bar: Signal::stored(true) };
        shortcuts::listen(session, overlays, Preferences::from_context(), keys, locked);
        panic_report::track_run(session);
        session.change(OpenRun::prefer_settled_start);
        if !locked {
            session.offer_steps();
        }
        let shows_steps = Signal::derive(move || !locked && session.stepping().get());
        navigation::listen(session, alerts, reopen);
        if (is_default_route || history::has_active_fragment()) && history::is_navigation_pending() {
            // The URL changed while this chunk was loading.
            reopen.run(());
        }
        autosave::set_appearance_query(session, appearance_query);
        // The untouched default run needs no autosave, so load it at the first sign of interaction.
        let needs_autosave = RwSignal::new(!is_default_route || early_actions::save_on_unload(session));
        for event in ["pointerover", "keydown", "click"] {
            add_window_listener(event, move || needs_autosave.set_if_changed(true));
        }
        let needs_answers = Signal::derive(move || needs_autosave.get() || session.undoable_action().with(Option::is_some));
        RulesDialogState::provide();
        SearchDialogState::provide();
        let importer = Importer::new(session, ImportTarget::CurrentRun);
        let on_open_file = Callback::new(move |file| import(importer, ImportSource::File(file)));
        let code = CodePanelOutput { has_task: has_coding_task, result: RwSignal::new(None) };
        let (hint_has_replay, set_hint_has_replay) = signal(false);
        let stage = expect_context::<StageSignals>();
        let shows_answers = stage.shows_answers;
        let is_phone = watch_phone_layout();
        Callback::new(move |region| match region {
            Region::Algorithm => view! { <Show when=move || is_phone.get()><AlgorithmPicker session/></Show> }.into_any(),
            Region::Alerts => view! { <AlertBar/> }.into_any(),
            Region::Editor => view! { <LazyCodePanel session on_open_file output=code/> }.into_any(),
            Region::Pickers => view! {
                <Show when=move || !is_phone.get()><Pickers session/></Show>
                <Lazy when=needs_answers load=move || load_answers(session)/>
            }
            .into_any(),
            Region::Failover => view! { <FailoverRows session is_folded=is_phone marks=marks.clone()/> }.into_any(),
            Region::Hint => view! {
                <Hint session introduces=is_default_route has_replay=set_hint_has_replay shows_answers is_phone/>
                {(!locked).then(|| view! { <LazyElectionCases session/> })}
            }
            .into_any(),
            Region::Actions => view! {
                <Lazy when=shows_steps load=move || load_step_panels(session, stage, true) on_error=Callback::new(move |()| session.set_stepping(false))/>
                <Show when=move || is_phone.get() fallback=move || view! { <FaultBar session follows_writes=true/> }>
                    <PhoneBar session/>
                </Show>
                <WriteLayer session signals=stage/>
            }
            .into_any(),
            Region::SidePanel => view! {
                <RunPanel
                    session
                    pseudocode=PseudocodeAccess::fixed(true, !locked)
                    locked
                    has_coding_task
                    code_result=code.result
                    hides_replay=hint_has_replay
                />
            }
            .into_any(),
            Region::Timeline => view! {
                <LazySubtitle session/>
                {move || is_phone.with(|&is_phone| untrack(|| timeline(session, is_default_route, is_phone)))}
            }
            .into_any(),
            Region::Dialogs => view! {
                <div class="held">
                    <LazyDialogs session importer shows_answers/>
                    <DropOverlay importer/>
                    <Lazy when=needs_autosave load=move || load_autosave(session, is_default_route)/>
                    <GlossaryTooltips track_text=move || session.headline().track()/>
                </div>
            }
            .into_any(),
        })
    }
}

/// A phone has its timeline in More, but the indicators stay, because they also set the pace of playback.
fn timeline(session: Session, introduces: bool, is_phone: bool) -> AnyView {
    let indicators = view! {
        <SlowMotionIndicator session introduces holds=true/>
        <FastForwardIndicator sessions=vec![session]/>
    };
    if is_phone {
        return view! { <div hidden>{indicators}</div> }.into_any();
    }
    view! { <TimelineBar sessions=vec![session]><Scrubber session numbers_rows=true/>{indicators}</TimelineBar> }
        .into_any()
}
