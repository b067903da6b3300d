//! The Play page, where the user injects faults into one cluster and moves through time.
//!
//! The stage renders first. The surrounding controls load in the background and replace their placeholders.

use super::lazy_dialogs::{lazy_counterexample, lazy_dialogs, lazy_explanation, lazy_node_views, lazy_subtitle};
use super::mount_stage::{StageMode, mount_stage};
use crate::ui::app::glossary_tooltips::glossary_tooltips;
use crate::ui::app::open_panels::Panel;
use crate::ui::app::overlays::Overlays;
use crate::ui::app::preferences::Preferences;
use crate::ui::app::{crash_screen, frame_loop, keyboard_shortcuts};
use crate::ui::autosave::{self, early_actions};
use crate::ui::controls::fast_forward::fast_forward;
use crate::ui::controls::header::header;
use crate::ui::controls::playback::playback_controls;
use crate::ui::controls::setup_panel::setup_summary;
use crate::ui::fact::Fact;
use crate::ui::faults::network_toolbar::network_toolbar;
use crate::ui::files::{alert_bar, drop_overlay};
use crate::ui::loading::chunk_macro::part;
use crate::ui::loading::lazy_chunks::{ElementFuture, lazy, load_style};
use crate::ui::panels::announcer::live_regions;
use crate::ui::panels::headline::session_headline;
use crate::ui::panels::sidebar::lazy_sidebar;
use crate::ui::panels::toast::toast;
use crate::ui::piece::{Piece, html};
use crate::ui::routing::browser_url;
use crate::ui::routing::navigation::{self, Alerts};
use crate::ui::session::Session;
use crate::ui::stage::StageSignals;
use crate::ui::timeline::{lane_count, scrubber, timeline};
use conclave_text::headline::Severity;
use conclave_text::t;
use leptos::prelude::*;
use leptos::task::spawn_local_scoped;
use wasm_bindgen::prelude::*;

/// Everything that the Play page needs besides its session.
pub struct PlayOptions {
    pub preferences: Preferences,
    pub alerts: Alerts,
    /// URL parameters for autosave to preserve, such as `&theme=dark`.
    pub appearance_query: String,
    /// Disables the shortcuts that change the run.
    pub locked: bool,
    pub is_default_route: bool,
}

pub fn play_page(session: Session, options: PlayOptions) -> Vec<Piece> {
    let overlays = Overlays::new();
    let preferences = options.preferences;
    provide_context(overlays);
    provide_context(preferences);
    provide_context(options.alerts);
    let signals = StageSignals::new();
    signals.headline_min_width.set(0.0);
    let has_warning = move || session.headline.with(|headline| headline.severity > Severity::Normal);
    // Placeholders for the elements that `load_controls` returns.
    let placeholder = |tag, class| html(tag, class).with("data-coming", "");
    let placeholders = [
        placeholder("div", "complaints"),
        placeholder("div", "setup"),
        placeholder("div", "held"),
        placeholder("div", "network"),
        placeholder("aside", "rail"),
        placeholder("div", "held"),
        placeholder("section", "trans"),
        placeholder("section", "scrub"),
        placeholder("section", "time"),
        placeholder("div", "held"),
    ];
    let [alert_slot, setup, stage_overlays, network, sidebar, side_panels, playback, seek_bar, lanes, dialogs] =
        placeholders.clone();
    let [cluster, store] = mount_stage(session, signals, StageMode::Draggable, "stage");
    let stage = html("main", "stage-area")
        .class_while("alarmed", has_warning)
        .class_while("roomy", move || signals.layout.with(|layout| layout.config.has_margins()))
        .put(setup)
        .put(session_headline(session, signals))
        .put(cluster.put(toast(session)))
        .put(store)
        .put(network)
        .put(stage_overlays);
    let page = html("div", "play")
        .keep("style", move || format!("--lanes:{}", session.setup.with(lane_count)))
        .class_while("projecting", move || preferences.presentation.get())
        .class_while("with-lanes", move || overlays.panels.is_open(Panel::Messages))
        .class_while("with-store", move || signals.layout.with(|layout| layout.store.is_some()))
        .class_while("with-panels", move || overlays.panels.any_open())
        .keep("data-tab", move || overlays.tab.get().id().into())
        .put(header())
        .put(stage)
        .put(sidebar)
        .put(side_panels)
        .put(playback)
        .put(seek_bar)
        .put(lanes);
    spawn_local_scoped(async move {
        let elements = load_controls(session, signals, options).await;
        load_style("controls").await;
        match elements {
            Ok(elements) => {
                placeholders.iter().zip(&elements).for_each(|(placeholder, element)| placeholder.make_way_for(element))
            }
            Err(_) => session.show_notice(t!("notice-load-failed").into()),
        }
    });
    frame_loop::start(session, "stage");
    [alert_slot, page, dialogs].into_iter().chain(live_regions(session.announcer)).collect()
}

part! { keeping:
    /// Starts autosave. The returned element is empty.
    fn start_autosave(session: Session, is_default_route: bool) -> Piece {
        if is_default_route {
            early_actions::restore(session);
            autosave::start_on_interaction(session);
        } else {
            autosave::start(session);
        }
        html("div", "held")
    }
}

part! { controls:
    /// Builds the controls around the stage, in the order of their placeholders.
    fn load_controls(session: Session, signals: StageSignals, options: PlayOptions) -> [Piece; 10] {
        let overlays = Overlays::from_context();
        keyboard_shortcuts::listen(session, overlays, options.preferences, options.locked);
        crash_screen::track_run(session);
        navigation::listen(session, options.alerts, true);
        if options.is_default_route && !browser_url::is_default_route() {
            // The URL changed while this chunk was loading.
            let _ = window().location().reload();
        }
        autosave::set_appearance_query(options.appearance_query);
        // The untouched default run needs no autosave, so load it at the first sign of interaction.
        let is_default_route = options.is_default_route;
        let needs_autosave = Fact::new(!is_default_route || early_actions::save_on_unload(session));
        let on_interaction = Closure::<dyn FnMut()>::new(move || needs_autosave.renew(true));
        for event in ["pointerover", "keydown", "click"] {
            let _ = window().add_event_listener_with_callback(event, on_interaction.as_ref().unchecked_ref());
        }
        on_interaction.forget();
        let should_load = move || needs_autosave.get();
        let load_autosave = move |session| -> ElementFuture { Box::pin(start_autosave(session, is_default_route)) };
        let autosave = lazy(session, Box::new(should_load), Box::new(|| ()), Box::new(load_autosave));
        let group = |elements: Vec<Piece>| html("div", "held").put_all(elements);
        [
            alert_bar(),
            setup_summary(session),
            group(vec![lazy_subtitle(session), lazy_node_views(session)]),
            network_toolbar(session, signals),
            lazy_sidebar(session),
            group(vec![lazy_explanation(session), lazy_counterexample(session), fast_forward(vec![session])]),
            html("section", "trans").with("aria-label", t!("stage-controls-label")).put(playback_controls(session)),
            scrubber(session),
            timeline(session, t!("timeline-title"), false),
            group(vec![lazy_dialogs(session), drop_overlay(session), autosave, glossary_tooltips(move || session.headline.track())]),
        ]
    }
}
