//! URL parameters that control how a run is displayed: start position, speed, theme, controls and panels.

use super::PageKind;
use super::error::RouteError;
use super::playback_parameters::{format_position, format_url_time, parse_position, parse_speed, parse_time};
use crate::syntax::url_tokenizer::Url;
use crate::theme::Theme;
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::Micros;
use conclave_text::t;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Controls {
    /// The player shows all playback controls: the step and play buttons, the timeline and the clock.
    #[default]
    Full,
    /// The player shows only the play button and the clock.
    Minimal,
    /// The embedded player shows no playback controls, and the host page drives playback.
    None,
}

impl Controls {
    const NAMES: [(&str, Self); 4] =
        [("full", Self::Full), ("minimal", Self::Minimal), ("play", Self::Minimal), ("none", Self::None)];

    pub fn name(self) -> &'static str {
        Controls::NAMES.iter().find(|(_, controls)| *controls == self).map_or("", |(name, _)| name)
    }
}

/// A tab of the Play page that a link can open.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SharedTab {
    Fencing,
    Pseudocode,
    /// Shows the logs on the stage, so it can be open along with another tab.
    Log,
    Inspect,
}

impl SharedTab {
    const ALL: [Self; 4] = [Self::Fencing, Self::Pseudocode, Self::Log, Self::Inspect];

    fn name(self) -> &'static str {
        match self {
            Self::Fencing => "fencing",
            Self::Pseudocode => "pseudocode",
            Self::Log => "log",
            Self::Inspect => "inspect",
        }
    }
}

/// The embedded player's optional panels, by the names that the `show=` URL parameter uses.
pub const EMBED_PANELS: [&str; 6] = ["store", "key", "log", "timeline", "say", "code"];

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ViewOptions {
    pub start: Option<SeekTarget>,
    /// The time at which playback pauses.
    pub stop: Option<Micros>,
    /// Whether playback restarts from the beginning when it reaches the `stop` time.
    pub looping: bool,
    /// The playback speed: the ratio of simulated time to real time, as (numerator, denominator).
    pub speed: Option<(u64, u64)>,
    pub autoplay: bool,
    /// Whether the URL has `autoplay=0`, which keeps a figure from playing by itself.
    pub no_autoplay: bool,
    pub theme: Option<Theme>,
    /// Presentation mode, with larger text for a projector.
    pub presentation: bool,
    /// Allow playback but no fault injection.
    pub locked: bool,
    pub controls: Controls,
    /// A caption to display in place of the scenario's title.
    pub caption: Option<String>,
    /// Which of the `EMBED_PANELS` to show. With `None`, the player's size decides.
    pub panels: Option<[bool; EMBED_PANELS.len()]>,
    /// The tabs to open on the Play page.
    pub tabs: Vec<SharedTab>,
    /// Skip the questions in a lesson.
    pub skip_questions: bool,
    /// The UI language that the URL requests, as a BCP 47 tag. The web app, not this crate, knows whether it has that
    /// translation.
    pub language: Option<String>,
}

pub const MAX_CAPTION_CHARS: usize = 120;

impl ViewOptions {
    pub(super) fn parse(url: &Url, page: PageKind, errors: &mut Vec<RouteError>) -> ViewOptions {
        let mut view = ViewOptions::default();
        for parameter in &url.parameters {
            let (key, value) = (parameter.key.as_str(), parameter.trimmed_value());
            let mut reject = |fallback: &str| errors.push(RouteError::invalid_parameter(key, &value, fallback));
            match key {
                "t" => view.start = parse_position(&value).ok_or_else(|| reject(t!("url-fallback-start"))).ok(),
                "stop" => view.stop = parse_time(&value).ok_or_else(|| reject(t!("url-fallback-none"))).ok(),
                "speed" => view.speed = parse_speed(&value).ok_or_else(|| reject(t!("notice-default-speed"))).ok(),
                "theme" => view.theme = Theme::from_name(&value).ok_or_else(|| reject(Theme::Auto.name())).ok(),
                "controls" => match Controls::NAMES.iter().find(|(name, _)| *name == value) {
                    Some((_, controls)) => view.controls = *controls,
                    None => reject(Controls::Full.name()),
                },
                "lang" if is_language_tag(&value) => view.language = Some(value.clone()),
                "lang" => reject("en"),
                "loop" => view.looping = value == "1",
                "autoplay" => (view.autoplay, view.no_autoplay) = (value == "1", value == "0"),
                "present" => view.presentation = value == "1",
                "lock" => view.locked = value == "1",
                "ask" => view.skip_questions = value == "0",
                "caption" => view.caption = sanitize_caption(&parameter.form_value()),
                "show" => view.panels = Some(parse_panels(&parameter.form_value(), errors)),
                "tab" => view.tabs = parse_tabs(&value, errors),
                _ => {}
            }
        }
        if page == PageKind::Embed && view.looping && view.stop.is_none() {
            view.looping = false;
            errors.push(RouteError::LoopWithoutStop);
        }
        view
    }

    pub fn shows(&self, panel: &str, default: bool) -> bool {
        let position = EMBED_PANELS.iter().position(|&known| known == panel);
        self.panels.zip(position).map_or(default, |(panels, index)| panels[index])
    }

    /// The options that differ from their defaults, as names and values.
    pub fn parameters(&self) -> Vec<(&'static str, String)> {
        let mut pairs = Vec::new();
        let mut add = |key: &'static str, value: Option<String>| pairs.extend(value.map(|value| (key, value)));
        let flag = |is_set: bool| is_set.then(|| "1".to_owned());
        add("t", self.start.map(format_position));
        add("stop", self.stop.map(format_url_time));
        add("loop", flag(self.looping));
        add("speed", self.speed.map(|(numerator, denominator)| format!("{numerator}/{denominator}")));
        add("controls", (self.controls != Controls::Full).then(|| self.controls.name().to_owned()));
        add("theme", self.theme.map(|theme| theme.name().to_owned()));
        add("present", flag(self.presentation));
        add("autoplay", flag(self.autoplay).or_else(|| self.no_autoplay.then(|| "0".to_owned())));
        add("lock", flag(self.locked));
        add("caption", self.caption.clone());
        let list_panels = |panels: [bool; EMBED_PANELS.len()]| {
            let shown = EMBED_PANELS.into_iter().zip(panels).filter_map(|(name, is_shown)| is_shown.then_some(name));
            // A lone comma is the empty list, which hides every panel.
            if panels.contains(&true) { shown.collect::<Vec<_>>().join(",") } else { ",".into() }
        };
        add("show", self.panels.map(list_panels));
        let tabs: Vec<_> = self.tabs.iter().map(|tab| tab.name()).collect();
        add("tab", (!tabs.is_empty()).then(|| tabs.join(",")));
        add("ask", self.skip_questions.then(|| "0".to_owned()));
        add("lang", self.language.clone());
        pairs
    }

    /// The `parameters` as the end of a query, such as `&theme=dark`. Values aren't escaped, so this suits no caption.
    pub fn query_suffix(&self) -> String {
        self.parameters().iter().map(|(key, value)| format!("&{key}={value}")).collect()
    }
}

/// Whether the text starts like a language tag: `de`, `pt-br`.
fn is_language_tag(text: &str) -> bool {
    let primary = text.split('-').next().unwrap_or_default();
    (2..=3).contains(&primary.len()) && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
}

fn sanitize_caption(text: &str) -> Option<String> {
    let visible = || text.chars().filter(|c| !c.is_control());
    let is_cut = visible().count() > MAX_CAPTION_CHARS;
    let line: String = visible().take(MAX_CAPTION_CHARS - usize::from(is_cut)).chain(is_cut.then_some('…')).collect();
    Some(line.trim().to_owned()).filter(|line| !line.is_empty())
}

fn parse_panels(list: &str, errors: &mut Vec<RouteError>) -> [bool; EMBED_PANELS.len()] {
    let mut panels = [false; EMBED_PANELS.len()];
    for name in list.split(|c: char| !c.is_alphanumeric()).filter(|name| !name.is_empty()) {
        match EMBED_PANELS.iter().position(|known| *known == name) {
            Some(index) => panels[index] = true,
            None => errors.push(RouteError::invalid_parameter("show", name, t!("url-fallback-remaining"))),
        }
    }
    panels
}

fn parse_tabs(list: &str, errors: &mut Vec<RouteError>) -> Vec<SharedTab> {
    let mut tabs = Vec::new();
    for name in list.split(|c: char| !c.is_alphanumeric()).filter(|name| !name.is_empty()) {
        match SharedTab::ALL.into_iter().find(|tab| tab.name() == name) {
            Some(tab) => tabs.push(tab),
            None => errors.push(RouteError::invalid_parameter("tab", name, t!("url-fallback-remaining"))),
        }
    }
    tabs
}
