//! Opens another run on the Play page when the URL changes.

use crate::ui::browser::history::{self, Occasion};
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::scope::LatestTask;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::url_loading;
use crate::ui::session::url_options::apply_route;
use crate::ui::session::{Session, autosave};
use crate::ui::widgets::alert_bar::Alerts;
use conclave_formats::url::{Page, RunSpec};
use conclave_state::teaching_tool::TeachingTool;
use leptos::prelude::*;

/// Opens each new Play URL in place. A lab trial or a tool needs a new page, so it calls `reopen`. A URL can name a far
/// position, so the session works in slices from now on.
pub fn listen(session: Session, alerts: Alerts, reopen: Callback<()>) {
    session.work_in_slices(alerts);
    let navigation = LatestTask::default();
    add_window_listener("hashchange", move || {
        navigation.start(async move {
            let outcome = match url_loading::load_engines(Occasion::Navigation).await {
                Ok(true) => navigate(session, alerts, reopen).await,
                outcome => outcome.map(drop),
            };
            if outcome.is_err() {
                history::revert();
            }
        });
    });
}

chunk! { address:
    fn navigate(session: Session, alerts: Alerts, reopen: Callback<()>) -> () {
        open_current_url(session, alerts, reopen);
    }
}

fn open_current_url(session: Session, alerts: Alerts, reopen: Callback<()>) {
    let route = history::current_route();
    let has_tool = TeachingTool::from_url(&history::hash()).is_some();
    let run = match &route.page {
        Page::Play(run) if !has_tool && !matches!(run, RunSpec::Trial(..)) => run,
        _ => return reopen.run(()),
    };
    autosave::save_to_storage(session);
    history::mark_active();
    session.dismiss_notice();
    Overlays::from_context().panels.open_shared_tabs(&route.view.tabs);
    if autosave::restore_from_history(session) {
        return alerts.page.set(Vec::new());
    }
    history::claim_entry();
    if let RunSpec::New(setup) = run {
        session.start_run(setup.clone());
    }
    alerts.page.set(apply_route(session, &route));
}
