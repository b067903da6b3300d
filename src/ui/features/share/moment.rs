//! Lets the user choose the part of the run that an image shows.

use super::choices::Choices;
use super::range_fields::TypedRange;
use crate::ui::session::Session;
use conclave_engine::playback::Recording;
use conclave_render::export::{Episode, SpanKind, Subject, TimeSpan, latest_spans, recent_spans};
use conclave_text::{format_instant, t};
use leptos::prelude::*;

/// The list offers this many of the latest elections, and as many writes.
const MAX_LISTED: usize = 8;
const LATEST: &str = "latest";
const CURRENT: &str = "current";
const KEY: &str = "key";
const TYPED: &str = "typed";

#[derive(Clone, Copy)]
pub struct Moment {
    session: Session,
    /// One of the constants, or the ID of an episode. It is empty until the user chooses.
    choice: RwSignal<String>,
    default: Signal<&'static str>,
    /// Newest first.
    episodes: StoredValue<Vec<Episode>>,
    pub range: TypedRange,
}

impl Moment {
    pub fn new(session: Session, recording: &Recording, is_diagram: Signal<bool>) -> Moment {
        let episodes = listed_episodes(session);
        let is_narrated = recording.scenario.is_narrated();
        let has_episodes = !episodes.is_empty();
        // A diagram of a whole story is too long to read.
        let default = move || if !is_narrated || is_diagram.get() && has_episodes { LATEST } else { KEY };
        Moment {
            session,
            choice: Choices::from_context().for_this_run("image-moment", String::new()),
            default: Signal::derive(default),
            episodes: StoredValue::new(episodes),
            range: TypedRange::new("image-range"),
        }
    }

    fn chosen(self) -> String {
        Some(self.choice.get()).filter(|choice| !choice.is_empty()).unwrap_or_else(|| self.default.get().into())
    }

    /// Whether a still image shows the key moment instead of the current one.
    pub fn is_key(self) -> bool {
        self.chosen() == KEY
    }

    /// Whether an image of a time span shows the key moment, which only a replay finds.
    pub fn is_key_span(self) -> bool {
        self.is_key() && self.range.span().is_none()
    }

    /// The time spans to export, best first. For the key moment, they apply if the run has none.
    pub fn spans(self, kind: SpanKind) -> Vec<TimeSpan> {
        if let Some(typed) = self.range.span() {
            return vec![typed];
        }
        if let Some(episode) = self.episode() {
            return episode.spans(kind);
        }
        match self.chosen().as_str() {
            KEY | CURRENT => self.session.with_sim(recent_spans),
            _ => self.session.with_sim(|sim| latest_spans(sim, kind)),
        }
    }

    /// The chosen episode, unless the run has been rewound to before it.
    fn episode(self) -> Option<Episode> {
        let choice = self.choice.get();
        self.episodes.with_value(|episodes| episodes.iter().find(|episode| episode_id(episode) == choice).copied())
    }

    /// The ID and the name of each option.
    fn options(self, is_still: bool) -> Vec<(String, String)> {
        let option = |id: &str, name: &str| (id.to_owned(), name.to_owned());
        let mut options = vec![option(CURRENT, t!("share-moment-current")), option(KEY, t!("share-moment-key"))];
        if is_still {
            return options;
        }
        options.insert(0, option(LATEST, t!("share-moment-latest")));
        for episode in self.episodes.get_value() {
            options.push((episode_id(&episode), episode_name(self.session, &episode)));
        }
        if self.range.span().is_some() {
            options.push(option(TYPED, t!("share-moment-typed")));
        }
        options
    }
}

#[component]
pub fn MomentField(moment: Moment, is_still: Signal<bool>, hidden: Signal<bool>) -> impl IntoView {
    // If no option matches, the browser selects the first, which is also what the image falls back to.
    let options = move || {
        let is_typed = !is_still.get() && moment.range.span().is_some();
        let selected = if is_typed { TYPED.to_owned() } else { moment.chosen() };
        let option = |(id, name): (String, String)| {
            let is_selected = id == selected;
            view! { <option value=id prop:selected=is_selected>{name}</option> }.into_any()
        };
        moment.options(is_still.get()).into_iter().map(option).collect_view()
    };
    let choose = move |event| {
        moment.choice.set(event_target_value(&event));
        moment.range.clear();
    };
    view! {
        <label class="field" class:gone=hidden>{t!("share-moment")}
            <select class="pick" data-act="Moment" on:change=choose>{options}</select>
        </label>
    }
}

fn listed_episodes(session: Session) -> Vec<Episode> {
    let mut episodes = session.with_sim(Episode::all);
    episodes.reverse();
    let mut counts = [0, 0];
    episodes.retain(|episode| {
        let count = &mut counts[usize::from(episode.is_election())];
        *count += 1;
        *count <= MAX_LISTED
    });
    episodes
}

fn episode_id(episode: &Episode) -> String {
    format!("{}-{}", if episode.is_election() { "election" } else { "write" }, episode.at)
}

fn episode_name(session: Session, episode: &Episode) -> String {
    let ms = format_instant(episode.at);
    match episode.subject {
        Subject::Election { winner: Some(node), is_failover: true } => {
            session.with_names(t!("share-moment-failover", node, ms))
        }
        Subject::Election { winner: Some(node), .. } => session.with_names(t!("share-moment-election", node, ms)),
        Subject::Election { winner: None, .. } => t!("share-moment-undecided", ms),
        Subject::Write(value) => t!("share-moment-write", value, ms),
        Subject::StoreWrite(node) => session.with_names(t!("share-moment-store-write", node, ms)),
    }
}
