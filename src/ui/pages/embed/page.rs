//! The Embed page: a player or a figure in an iframe on another site. It never takes focus and never scrolls.

use super::commands::Commands;
use super::opening::Load;
use super::player::EmbeddedRun;
use super::state::{Content, Embed};
use super::{controls, host_page, post_message};
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::{history, host_messages, languages};
use crate::ui::features::keyboard::shortcuts::{self, ShortcutSet};
use crate::ui::features::overlays::Overlays;
use crate::ui::session::{Session, frame_loop, panic_report};
use crate::ui::widgets::alert_bar::Alerts;
use conclave_formats::embed::Event;
use conclave_formats::url::{AppRoute, Page, Url};
use conclave_render::Theme;
use conclave_text::t;
use leptos::prelude::*;

/// The run plays only while the element with this ID is on screen.
const SENTINEL_ID: &str = "embed-sentinel";

chunk! { embed:
    /// Builds the page for the current URL. The code for its protocols must already be loaded.
    pub fn load_page() -> ViewFn { ViewFn::from(|| build_page(history::current_route())) }
}

fn build_page(route: AppRoute) -> AnyView {
    // The host must not talk to a page that is about to be replaced by its translation.
    let is_leaving = languages::alternatives().into_iter().any(|other| route.view.language == Some(other.code));
    let (Page::Embed(run), false) = (&route.page, is_leaving) else { return ().into_any() };
    history::mark_active();
    let url = Url::parse(&history::hash());
    let has = |key: &str, value: &str| url.parameter(key).is_some_and(|parameter| parameter.trimmed_value() == value);
    // A session that starts paused would simulate its run up to the preview.
    let session = Session::new(run.setup(), true);
    session.set_playing(false);
    let embed = Embed::new(session, &route, has("host", "element"));
    // An embed ignores the user's saved theme.
    let preferences = Preferences::load(route.view.theme.or(Some(Theme::Auto)), route.view.presentation, false);
    let (overlays, alerts) = (Overlays::provide(), Alerts::default());
    provide_context(preferences);
    provide_context(alerts);

    shortcuts::listen(session, overlays, preferences, ShortcutSet::Embed, route.view.locked);
    panic_report::track_run(session);
    controls::pass_wheel_to_host();
    controls::enable_shortcuts_on_click(preferences);
    host_page::return_keys(embed);
    let commands = Commands::new(embed, preferences);
    post_message::connect(embed, commands);
    frame_loop::start(session, SENTINEL_ID);
    Effect::new(move |_| embed.has_run().then(|| document().set_title(&embed.title())));
    match has("wait", "1") {
        true => host_messages::post_event(&Event::Waiting),
        false => commands.load(Load::OwnUrl),
    }
    let content = move || {
        let content = embed.content();
        untrack(|| render_content(embed, content))
    };
    view! { <div class="held">{content}</div><div id=SENTINEL_ID></div> }.into_any()
}

fn render_content(embed: Embed, content: Content) -> AnyView {
    match content {
        Content::Waiting => ().into_any(),
        Content::Failed(message) => view! {
            <main class="embed-error"><div role="alert"><h1>{t!("embed-cannot-load")}</h1><p>{message}</p></div></main>
        }
        .into_any(),
        Content::Run { stop } => view! { <EmbeddedRun embed stop/> }.into_any(),
        Content::Figure(figure) => figure.run(),
    }
}
