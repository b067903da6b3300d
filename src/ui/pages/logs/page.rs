//! The Logs page, which reconstructs an incident from a real cluster's logs.

use super::embed;
use super::import::listen_for_drop_and_paste;
use super::playback::PlaybackControls;
use super::sidebar::Sidebar;
use super::stage::IncidentStage;
use super::start_screen::{ParseProgress, StartScreen};
use super::state::{LoadState, LogViewer};
use super::timeline::LeadershipTimeline;
use crate::ui::browser::history;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::preferences::Preferences;
use crate::ui::features::header::search_field::SearchShortcut;
use crate::ui::features::header::site_header::SiteHeader;
use crate::ui::features::log_import::handover::can_analyze_logs;
use crate::ui::features::overlays::Overlays;
use crate::ui::widgets::alert_bar::{AlertBar, Alerts};
use conclave_text::t;
use leptos::prelude::*;
use std::sync::Arc;

chunk! { logs:
    pub fn load_page() -> ViewFn {
        if can_analyze_logs() { ViewFn::from(LogsPage) } else { ViewFn::from(UnavailablePage) }
    }
}

#[component]
fn UnavailablePage() -> impl IntoView {
    provide_context(Preferences::load(history::current_route().view.theme, false, true));
    Overlays::provide();
    history::mark_active();
    view! {
        <SiteHeader/>
        <main class="load-failed-page" id="logs-main" tabindex="-1"><h1>{t!("logs-not-offline")}</h1></main>
    }
}

#[component]
fn LogsPage() -> impl IntoView {
    let preferences = Preferences::load(history::current_route().view.theme, false, true);
    provide_context(preferences);
    document().set_title(t!("logs-page-title"));
    let is_embedded = embed::is_embedded();
    history::mark_active();
    let alerts = Alerts::default();
    provide_context(alerts);
    let viewer = LogViewer::new(is_embedded, Overlays::provide(), alerts);
    let search_shortcut = if is_embedded { SearchShortcut::Off } else { SearchShortcut::HeaderField };
    let is_dragging = RwSignal::new(false);
    if is_embedded {
        embed::connect(viewer, preferences);
    } else {
        listen_for_drop_and_paste(viewer, is_dragging);
    }
    // Memoized, so that progress updates don't rebuild the screen.
    let screen = Memo::new(move |_| {
        viewer.with_state(|state| match state {
            LoadState::Empty | LoadState::Failed(_) => (None, None),
            LoadState::Parsing(description, _) => (Some(description.clone()), None),
            LoadState::Loaded(incident) => (None, Some(Arc::clone(incident))),
        })
    });
    let content = move || match screen.get() {
        (_, Some(incident)) => view! {
            <main class="workspace" id="logs-main" tabindex="-1">
                <IncidentStage viewer incident=Arc::clone(&incident)/>
                <Sidebar viewer incident=Arc::clone(&incident)/>
            </main>
            <section class="timeline-bar" aria-label=t!("playback-controls")>
                <PlaybackControls viewer incident=Arc::clone(&incident)/>
                <div class="logs-lanes"><LeadershipTimeline viewer incident/></div>
            </section>
        }
        .into_any(),
        (Some(description), None) => view! { <ParseProgress description viewer/> }.into_any(),
        (None, None) if is_embedded => {
            let error = move || viewer.error();
            view! { <main class="logs-reading"><p role="alert">{error}</p></main> }.into_any()
        }
        (None, None) => view! { <StartScreen viewer/> }.into_any(),
    };
    view! {
        <div class="frame logs" class:framed=is_embedded>
            <SiteHeader search_shortcut/>
            <AlertBar/>
            {content}
            <div class="drop-veil" aria-hidden="true" hidden=move || !is_dragging.get()><p>{t!("logs-drop")}</p></div>
        </div>
    }
}
