//! The part of a design's URL that follows the `?`.

use crate::trainer_progress::Screen;
use conclave_formats::url::{LearnPage, Url, percent_encode};

/// The parameters that select the view.
const VIEW_KEYS: [&str; 5] = ["part", "screen", "watch", "target", "break"];
/// The parameters of every Learn page that stay in the URL when the view changes.
const KEPT_KEYS: [&str; 7] = ["plan", "theme", "lang", "present", "lock", "controls", "ask"];

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum DesignView {
    /// The walkthrough, at the furthest screen that the user has reached.
    #[default]
    Resume,
    Intro,
    /// A part of the walkthrough, counted from 0.
    Part(usize, Screen),
    Summary,
    Scorecard,
    /// The worst run of one cell of the scorecard, by the IDs of its row and column.
    WorstRun {
        failure: String,
        target: String,
    },
    FreePlay,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct DesignRoute {
    pub view: DesignView,
    /// The IDs of switches and their values, which may be unknown.
    pub choices: Vec<(String, String)>,
    kept: Vec<(String, String)>,
}

impl DesignView {
    pub fn is_walkthrough(&self) -> bool {
        matches!(self, DesignView::Resume | DesignView::Intro | DesignView::Part(..) | DesignView::Summary)
    }

    fn parse(url: &Url) -> DesignView {
        let value = |key| url.parameter(key).map(|parameter| parameter.trimmed_value());
        let part = value("part").unwrap_or_default();
        if let Some(index) = part.parse::<usize>().ok().and_then(|number| number.checked_sub(1)) {
            let screen = match value("screen").as_deref() {
                Some("choose") => Screen::Choose,
                Some("watch") => Screen::Watch,
                _ => Screen::Say,
            };
            return DesignView::Part(index, screen);
        }
        match value("watch") {
            _ if part.eq_ignore_ascii_case("intro") => DesignView::Intro,
            _ if part.eq_ignore_ascii_case("summary") => DesignView::Summary,
            _ if !part.eq_ignore_ascii_case("scorecard") => DesignView::Resume,
            Some(failure) => DesignView::WorstRun { failure, target: value("target").unwrap_or_default() },
            None if value("break").is_some_and(|flag| flag == "1") => DesignView::FreePlay,
            None => DesignView::Scorecard,
        }
    }

    fn parameters(&self) -> Vec<(&'static str, String)> {
        let scorecard = ("part", "scorecard".to_owned());
        let part = |index: &usize| ("part", (index + 1).to_string());
        match self {
            DesignView::Resume => Vec::new(),
            DesignView::Intro => vec![("part", "intro".into())],
            DesignView::Summary => vec![("part", "summary".into())],
            DesignView::Part(index, Screen::Choose) => vec![part(index), ("screen", "choose".into())],
            DesignView::Part(index, Screen::Watch) => vec![part(index), ("screen", "watch".into())],
            DesignView::Part(index, Screen::Say) => vec![part(index)],
            DesignView::Scorecard => vec![scorecard],
            DesignView::WorstRun { failure, target } => {
                vec![scorecard, ("watch", failure.clone()), ("target", target.clone())]
            }
            DesignView::FreePlay => vec![scorecard, ("break", "1".into())],
        }
    }
}

impl DesignRoute {
    pub fn parse(url: &Url) -> DesignRoute {
        let mut route = DesignRoute { view: DesignView::parse(url), ..DesignRoute::default() };
        for parameter in &url.parameters {
            let key = parameter.key.as_str();
            // Sites add parameters such as utm_source and fbclid to the links that they share.
            let is_tracking = key.starts_with("utm_") || key.ends_with("clid");
            if KEPT_KEYS.contains(&key) {
                route.kept.push((key.to_owned(), parameter.trimmed_value()));
            } else if !VIEW_KEYS.contains(&key) && key != "find" && !is_tracking {
                route.choices.push((key.to_owned(), parameter.trimmed_value()));
            }
        }
        route
    }

    /// Another view of the same design.
    #[must_use]
    pub fn leading_to(&self, view: DesignView, choices: Vec<(String, String)>) -> DesignRoute {
        DesignRoute { view, choices, kept: self.kept.clone() }
    }

    /// The URL fragment, including the `#`.
    pub fn url(&self, design_id: &str) -> String {
        let mut url = LearnPage::MockInterview(design_id.into()).to_fragment();
        let view = self.view.parameters();
        let view = view.iter().map(|(key, value)| (*key, value));
        let others = self.choices.iter().chain(&self.kept).map(|(key, value)| (key.as_str(), value));
        for (index, (key, value)) in view.chain(others).enumerate() {
            url.push(if index == 0 { '?' } else { '&' });
            url += &format!("{}={}", percent_encode(key), percent_encode(value));
        }
        url
    }
}
