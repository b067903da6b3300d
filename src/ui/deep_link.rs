//! Opens the page and run that a non-default URL names.

use super::address;
use super::bookmark;
use super::compare::pair::CompareRequest;
use super::frame;
use super::keyboard;
use super::navigation::{self, Alerts};
use super::overlays::Overlays;
use super::pages::compare::lazy_compare_page;
use super::pages::embed::lazy_embed_page;
use super::pages::lab;
use super::pages::logs::lazy_logs_page;
use super::pages::play::{PlayOptions, play_page};
use super::panels::announcer::live_regions;
use super::parts::part;
use super::piece::Piece;
use super::preferences::{Preferences, prefers_reduced_motion};
use super::rescue;
use super::session::Session;
use crate::share::address::{AppRoute, Page, RunSpec};
use crate::share::theme::Theme;
use leptos::prelude::*;

part! { address:
    /// Builds the page for the current URL and opens its run. The engines that it needs must be loaded.
    pub fn open_page() -> Vec<Piece> {
        address::apply_deferred_state();
        build_page(address::current_route())
    }
}

fn build_page(route: AppRoute) -> Vec<Piece> {
    // A lab trial loads asynchronously, and its URL must not be overwritten until then.
    if !matches!(route.page, Page::Play(RunSpec::Trial(..))) {
        address::mark_active();
    }
    let (is_embed, is_play) = (matches!(route.page, Page::Embed(_)), matches!(route.page, Page::Play(_)));
    let (setup, is_shared) = match &route.page {
        Page::Play(run) | Page::Embed(run) => (run.setup(), matches!(run, RunSpec::Shared(_))),
        Page::Compare(comparison, link) => (comparison.setup(0), link.is_some()),
        // The root component mounts these pages directly.
        Page::Learn { .. } | Page::Lab(_) => return Vec::new(),
        Page::Logs => return vec![lazy_logs_page()],
    };
    let view = route.view.clone();
    let autoplay = !prefers_reduced_motion() && (!is_embed || view.autoplay);
    let session = Session::new(setup, autoplay || view.start.is_some() || is_shared);
    // Enable the timeline before seeking, so that it covers the skipped events.
    session.enable_timeline();
    let alerts = Alerts::new();
    let is_restored = is_play && bookmark::restore_after_reload(session);
    if !is_restored {
        alerts.page.set(navigation::apply_route(session, &route));
        if view.autoplay && autoplay {
            session.playing.set(true);
        }
    }
    // An embed ignores the user's saved theme.
    let theme = view.theme.or(is_embed.then_some(Theme::Auto));
    let preferences = Preferences::load(theme, view.presentation, !is_embed);
    if let Page::Play(run) = route.page {
        match run {
            RunSpec::Trial(_, lab, trial) if !is_restored => lab::open_trial(session, lab, trial),
            _ => address::mark_active(),
        }
        let (appearance_query, locked) = (navigation::appearance_query(&view), view.locked);
        return play_page(
            session,
            PlayOptions { preferences, alerts, appearance_query, locked, is_default_route: false },
        );
    }
    let overlays = Overlays::new();
    provide_context(overlays);
    provide_context(preferences);
    provide_context(alerts);
    navigation::listen(session, alerts, false);
    // Disable fault shortcuts in a comparison, where they would affect only one side.
    keyboard::listen(session, overlays, preferences, view.locked || !is_embed);
    rescue::track_run(session);
    let page = match route.page {
        Page::Compare(comparison, link) => lazy_compare_page(session, CompareRequest { comparison, link, view }),
        _ => lazy_embed_page(session, view),
    };
    frame::start(session, "stage");
    std::iter::once(page).chain(live_regions(session.announcer)).collect()
}
