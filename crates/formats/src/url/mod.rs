//! The web app's routes and URL parameters: the page, the run, the playback position and the display options.
//! The web app, the embedded player and the CLI all use this module. See `docs/links.md` and `docs/embedding.md`.

mod compare;
mod error;
mod lab;
mod learn;
pub mod playback_parameters;
mod run_parameters;
mod safe_link;
mod view_options;

pub use crate::syntax::url_tokenizer::{Url, is_invisible, percent_encode};
pub use compare::Comparison;
pub use error::RouteError;
pub use lab::{CUSTOM_EXPERIMENT_ID, LabRoute, MAX_WEB_TRIALS, SPURIOUS_LIMITS, TrialId};
pub use learn::LearnPage;
pub use run_parameters::{RunSpec, fits_short_url, short_url};
pub use safe_link::safe_link;
pub use view_options::{Controls, SharedTab, ViewOptions};

use crate::link::{ShareLink, SharedRun, link_payload};
use conclave_engine::protocols::URL_ALIASES;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use std::fmt;

/// A parsed URL of the web app.
#[derive(Clone, PartialEq, Debug)]
pub struct AppRoute {
    pub page: Page,
    pub view: ViewOptions,
    /// The invalid parts of the URL. Each was replaced by its default.
    pub errors: Vec<RouteError>,
}

#[derive(Clone, PartialEq, Debug)]
#[allow(clippy::large_enum_variant, reason = "only one value exists at a time")]
pub enum Page {
    Play(RunSpec),
    Embed(RunSpec),
    /// Two runs side by side. The link holds both runs and their user actions. Without a link, both runs start fresh.
    Compare(Comparison, Option<ShareLink>),
    /// A page of the Learn section. `step` is the lesson step, starting at 1.
    Learn {
        page: LearnPage,
        step: usize,
    },
    Lab(LabRoute),
    /// The log analyzer. Logs stay on the user's device, so the URL has no parameters for them.
    Logs,
    /// The site search, with its query.
    Search(String),
}

/// The page that the first path segment selects.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum PageKind {
    #[default]
    Play,
    Embed,
    Compare,
    Learn,
    Lab,
    Logs,
    Search,
}

impl PageKind {
    const ALL: [(&str, PageKind); 7] = [
        ("play", PageKind::Play),
        ("embed", PageKind::Embed),
        ("compare", PageKind::Compare),
        ("learn", PageKind::Learn),
        ("lab", PageKind::Lab),
        ("logs", PageKind::Logs),
        ("search", PageKind::Search),
    ];

    /// The page that the URL's path names, or `Play` if the path is empty or names an unknown page.
    pub fn from_url(url: &Url) -> PageKind {
        PageKind::parse(url).unwrap_or_default()
    }

    /// Whether the path starts with the name of a known page.
    pub fn is_explicit(url: &Url) -> bool {
        !url.path.is_empty() && PageKind::parse(url).is_some()
    }

    fn parse(url: &Url) -> Option<PageKind> {
        let name = url.path.first().map_or("play", String::as_str);
        PageKind::ALL.iter().find(|(known, _)| *known == name).map(|(_, page)| *page)
    }
}

impl AppRoute {
    /// Parses a full URL, a URL without a host, a fragment or a bare share link payload.
    pub fn parse(text: &str) -> AppRoute {
        let mut url = Url::parse(text);
        let mut errors = Vec::new();
        let kind = PageKind::parse(&url).unwrap_or_else(|| {
            errors.push(RouteError::UnknownPage(error::truncate_value(&url.path[0])));
            // The rest of the path means nothing without a known page.
            url.path.clear();
            PageKind::Play
        });
        let page = match kind {
            PageKind::Learn => {
                let (page, step) = LearnPage::parse(&url);
                Page::Learn { page, step }
            }
            PageKind::Lab => Page::Lab(LabRoute::parse(&url, &mut errors)),
            PageKind::Logs => Page::Logs,
            PageKind::Search => Page::Search(url.parameter("q").map(|q| q.form_value()).unwrap_or_default()),
            _ => parse_run_page(kind, &url, &mut errors),
        };
        let view = ViewOptions::parse(&url, kind, &mut errors);
        AppRoute { page, view, errors }
    }

    /// The custom code that must be loaded before the URL is parsed again. Until then, `page` holds a placeholder run.
    ///
    /// For a bare `#/play/custom`, this is the empty script, which links never contain. The caller supplies the code, and
    /// the placeholder has the URL's cluster size and seed.
    pub fn pending_code(&self) -> Option<Algorithm> {
        self.errors.iter().find_map(RouteError::pending_code)
    }

    /// A route to `page` with the default view options.
    pub fn new(page: Page) -> AppRoute {
        AppRoute { page, view: ViewOptions::default(), errors: Vec::new() }
    }
}

/// Looks up an algorithm by its id or by the name of a system that uses it, such as `etcd`.
fn find_algorithm(name: &str) -> Option<Algorithm> {
    let id = URL_ALIASES.iter().find(|(known, _)| *known == name).map_or(name, |(_, id)| id);
    Algorithm::by_id(id)
}

fn parse_run_page(kind: PageKind, url: &Url, errors: &mut Vec<RouteError>) -> Page {
    let link = link_payload(url).map(|payload| ShareLink::parse(&payload));
    let link = link.and_then(|link| link.map_err(|error| errors.push(RouteError::Link(error))).ok());
    let is_pair = link.as_ref().map(|link| matches!(link.shared, SharedRun::Pair(..)));
    match (kind, is_pair) {
        (PageKind::Compare, Some(false)) => {
            errors.push(RouteError::NotAPair);
            Page::Compare(Comparison::parse(url, errors), None)
        }
        (PageKind::Compare, None) => Page::Compare(Comparison::parse(url, errors), None),
        // Only the Compare page can show two runs.
        (PageKind::Compare | PageKind::Play, Some(true)) => {
            let comparison = link.as_ref().and_then(Comparison::from_link);
            Page::Compare(comparison.unwrap_or_else(|| Comparison::parse(url, errors)), link)
        }
        (PageKind::Embed, _) => {
            if is_pair == Some(true) {
                errors.push(RouteError::PairInEmbed);
            }
            Page::Embed(RunSpec::parse(url, link, errors))
        }
        _ => Page::Play(RunSpec::parse(url, link, errors)),
    }
}

impl fmt::Display for AppRoute {
    /// Writes the URL fragment, including the `#`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (path, mut query) = match &self.page {
            Page::Play(run) => (format!("play/{}", run.algorithm().id()), run.to_query()),
            Page::Embed(run) => (format!("embed/{}", run.algorithm().id()), run.to_query()),
            Page::Compare(comparison, None) => (comparison.path(), comparison.to_query()),
            Page::Compare(comparison, Some(link)) => (comparison.path(), format!("s={}", link.encode())),
            Page::Learn { page, step } => (page.path(*step), page.to_query()),
            Page::Lab(lab) => (format!("lab/{}", lab.experiment), lab.to_query()),
            Page::Logs => ("logs".into(), String::new()),
            Page::Search(query) if query.is_empty() => ("search".into(), String::new()),
            Page::Search(query) => ("search".into(), format!("q={}", percent_encode(query))),
        };
        for (key, value) in self.view.parameters() {
            query += if query.is_empty() { "" } else { "&" };
            query += &format!("{key}={}", percent_encode(&value));
        }
        let separator = if query.is_empty() { "" } else { "?" };
        write!(f, "#/{path}{separator}{query}")
    }
}
