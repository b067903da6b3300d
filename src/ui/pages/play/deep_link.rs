//! Opens the Play page with the run that a non-default URL names.

use super::controls::Controls;
use super::page::PlayPage;
use crate::ui::browser::history;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::protocols::load_all_protocols;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::preferences::Preferences;
use crate::ui::features::experiments::open_trial;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::{Session, autosave, url_options};
use crate::ui::widgets::alert_bar::Alerts;
use conclave_formats::url::{AppRoute, LabRoute, Page, RunSpec, TrialId};
use conclave_state::teaching_tool::TeachingTool;
use leptos::prelude::*;

chunk! { address:
    /// Builds the page for the current URL and opens its run. The code for its protocols must already be loaded.
    pub fn load_page(controls: Controls, reopen: Callback<()>) -> ViewFn {
        ViewFn::from(move || build_page(history::current_route(), controls, reopen))
    }
}

fn build_page(route: AppRoute, controls: Controls, reopen: Callback<()>) -> AnyView {
    let (Page::Play(run), view) = (&route.page, &route.view) else { return ().into_any() };
    let tool = TeachingTool::from_url(&history::hash()).filter(|_| !view.locked);
    let autoplay = !prefers_reduced_motion();
    let has_own_start = view.start.is_some() || matches!(run, RunSpec::Shared(_)) || tool == Some(TeachingTool::Steps);
    let session = Session::new(run.setup(), autoplay || has_own_start);
    let alerts = Alerts::default();
    session.work_in_slices(alerts);
    let is_restored = autosave::restore_after_reload(session);
    if !is_restored {
        alerts.page.set(url_options::apply_route(session, &route));
        if view.autoplay && autoplay {
            session.set_playing(true);
        }
    }
    if tool == Some(TeachingTool::Steps) {
        session.offer_steps();
        session.enter_steps();
    }
    match run.clone() {
        // A lab trial loads asynchronously, and its URL must not be overwritten until then.
        RunSpec::Trial(_, lab, trial) if !is_restored => open_trial(session, lab, trial),
        _ => history::mark_active(),
    }
    let preferences = Preferences::load(view.theme, view.presentation, true);
    let (appearance_query, locked) = (url_options::appearance_query(view), view.locked);
    let tabs = view.tabs.clone();
    let open_overlays: Box<dyn FnOnce(Overlays)> = Box::new(move |overlays| {
        overlays.exam.set(tool == Some(TeachingTool::Exam));
        overlays.panels.open_shared_tabs(&tabs);
    });
    view! { <PlayPage controls session preferences alerts reopen appearance_query locked open_overlays/> }.into_any()
}

chunk! { lab:
    fn load_trial(session: Session, lab: LabRoute, trial: TrialId) -> () { open_trial::open_trial(session, lab, trial); }
}

/// Opens a lab trial on the Play page.
fn open_trial(session: Session, lab: LabRoute, trial: TrialId) {
    session.spawn(async move {
        // The experiment may use any protocol.
        if load_all_protocols().await.is_err() || load_trial(session, lab, trial).await.is_err() {
            history::mark_active();
        }
    });
}
