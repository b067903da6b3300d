//! The Play page's controls. They are a chunk of their own, because an embed doesn't need them.

use super::navigation;
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::media::watch_phone_layout;
use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::features::answers::load_answers;
use crate::ui::features::cluster_setup::election_cases::LazyElectionCases;
use crate::ui::features::cluster_setup::pickers::{AlgorithmPicker, Pickers};
use crate::ui::features::code_editor::{CodePanelOutput, LazyCodePanel};
use crate::ui::features::counterexamples::dialog_state::{RulesDialogState, SearchDialogState};
use crate::ui::features::failover::FailoverRows;
use crate::ui::features::faults::fault_bar::FaultBar;
use crate::ui::features::faults::phone_bar::PhoneBar;
use crate::ui::features::hints::hint::Hint;
use crate::ui::features::import_export::import::{ImportSource, import};
use crate::ui::features::import_export::{AlertBar, DropOverlay, ImportTarget, Importer};
use crate::ui::features::keyboard::shortcuts::{self, ShortcutSet};
use crate::ui::features::overlays::Overlays;
use crate::ui::features::playback::fast_forward::FastForwardIndicator;
use crate::ui::features::playback::slow_motion::SlowMotionIndicator;
use crate::ui::features::pseudocode::PseudocodeAccess;
use crate::ui::features::run_dialogs::{LazyDialogs, LazySubtitle};
use crate::ui::features::side_panel::run_panel::RunPanel;
use crate::ui::features::stage::{StageSignals, WriteLayer};
use crate::ui::features::steps::load_step_panels;
use crate::ui::features::timeline::Scrubber;
use crate::ui::features::timeline::timeline_bar::TimelineBar;
use crate::ui::session::autosave::{self, early_actions};
use crate::ui::session::{Session, panic_report};
use crate::ui::widgets::alert_bar::Alerts;
use crate::ui::widgets::glossary_tooltips::GlossaryTooltips;
use conclave_state::open_run::OpenRun;
use leptos::prelude::*;

/// The code of the controls, once it has loaded.
#[derive(Clone, Copy)]
pub struct Controls(fn(PageContext) -> Callback<Region, AnyView>);

impl Controls {
    /// Installs the page's event listeners, and returns the callback that renders each region.
    pub(super) fn install(self, page: PageContext) -> Callback<Region, AnyView> {
        self.0(page)
    }
}

chunk! { controls:
    pub fn load_controls() -> Controls { Controls(install) }
}

/// What the controls need from their page.
pub(super) struct PageContext {
    pub session: Session,
    pub marks: ViewFn,
    pub has_coding_task: RwSignal<bool>,
    pub reopen: Callback<()>,
    pub appearance_query: String,
    pub locked: bool,
    pub is_default_route: bool,
}

/// An area of the Play page that the controls fill.
#[derive(Clone, Copy)]
pub(super) enum Region {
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

fn install(page: PageContext) -> Callback<Region, AnyView> {
    let PageContext { session, marks, has_coding_task, reopen, appearance_query, locked, is_default_route } = page;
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
    autosave::set_appearance_query(session, appearance_query);
    // The untouched default run needs no autosave, so load it at the first sign of interaction.
    let needs_autosave = RwSignal::new(!is_default_route || early_actions::save_on_unload(session));
    for event in ["pointermove", "pointerdown", "keydown", "click"] {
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
    Callback::new(move |region| {
        match region {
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
    }
    })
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
    view! { <TimelineBar session><Scrubber session numbers_rows=true/>{indicators}</TimelineBar> }.into_any()
}
