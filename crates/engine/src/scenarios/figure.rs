//! An author's captions and figure settings. They change how a run is shown, but never its history.

use super::scenario::Scenario;
use super::script::{Entry, Trigger};
use crate::sim::{Fault, Job, Micros};

/// A line of text that is shown from its trigger until the next caption's. An empty text clears the caption.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Caption {
    /// The number of script entries that are written before this caption. It is 0 for a button's captions.
    pub position: usize,
    /// `After` and `When` refer to the previous line of the script, which may be an action or a caption.
    pub trigger: Trigger,
    pub text: String,
}

impl Caption {
    pub fn at(at: Micros, text: impl Into<String>) -> Caption {
        Caption { position: 0, trigger: Trigger::At(at, at), text: text.into() }
    }
}

/// A part of the stage that can be shown or hidden.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StageLayer {
    Roles,
    Terms,
    Timers,
    Votes,
    Messages,
    Store,
    Tokens,
    Log,
    Service,
    /// The client that sends the script's writes, and the latest values on each node.
    Values,
}

impl StageLayer {
    /// Every layer, with its name in scenario files. Links store a layer as its index, so only append to this list.
    pub const ALL: [(StageLayer, &str); 10] = [
        (StageLayer::Roles, "roles"),
        (StageLayer::Terms, "terms"),
        (StageLayer::Timers, "timers"),
        (StageLayer::Votes, "votes"),
        (StageLayer::Messages, "messages"),
        (StageLayer::Store, "store"),
        (StageLayer::Tokens, "tokens"),
        (StageLayer::Log, "log"),
        (StageLayer::Service, "service"),
        (StageLayer::Values, "values"),
    ];

    pub fn name(self) -> &'static str {
        StageLayer::ALL[self as usize].1
    }
}

/// Shows a run as the stage alone, with the author's captions.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Figure {
    /// The layers to show, or `None` for those that suit the scenario.
    pub show: Option<Vec<StageLayer>>,
    pub button: Option<FigureButton>,
    pub choices: Option<FigureChoices>,
}

/// Alternative runs that the reader picks from. The scenario that holds them is the default option.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FigureChoices {
    /// What the reader chooses, such as "Fencing". It may be empty.
    pub label: String,
    pub default_label: String,
    /// The number of `others` that are listed before the default option.
    pub default_index: usize,
    pub others: Vec<FigureOption>,
}

/// An option other than the default one. Its scenario is a figure without choices.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FigureOption {
    pub label: String,
    pub scenario: Scenario,
}

/// The one action that a figure offers its reader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FigureButton {
    pub label: String,
    /// A press applies these as user actions. There are several only if the button changes several settings.
    pub actions: Vec<Fault>,
    /// If there are any, they replace the script's remaining captions. Their times count from the press.
    pub captions: Vec<Caption>,
}

/// An item of a script as its author wrote it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ScriptLine<'a> {
    Action(&'a Entry),
    Caption(&'a Caption),
}

impl ScriptLine<'_> {
    pub fn trigger(self) -> Trigger {
        match self {
            ScriptLine::Action(entry) => entry.trigger,
            ScriptLine::Caption(caption) => caption.trigger,
        }
    }
}

impl Scenario {
    /// The script's actions and captions, in the order in which they are written.
    pub fn script_lines(&self) -> Vec<ScriptLine<'_>> {
        let (mut lines, mut captions) = (Vec::new(), self.captions.iter().peekable());
        for (index, entry) in self.script.iter().enumerate() {
            while let Some(caption) = captions.next_if(|caption| caption.position <= index) {
                lines.push(ScriptLine::Caption(caption));
            }
            lines.push(ScriptLine::Action(entry));
        }
        lines.extend(captions.map(ScriptLine::Caption));
        lines
    }

    /// Adds a caption at a fixed time. It goes before the first line with a later fixed time, or else at the end, so
    /// that the other captions keep their times.
    pub fn add_caption_at(&mut self, at: Micros, text: impl Into<String>) {
        let lines = self.script_lines();
        let is_not_later = |line: &&ScriptLine<'_>| !matches!(line.trigger(), Trigger::At(time, _) if time > at);
        let earlier = lines.iter().take_while(is_not_later);
        let position = earlier.clone().filter(|line| matches!(line, ScriptLine::Action(_))).count();
        let index = earlier.count() - position;
        self.captions.insert(index, Caption { position, ..Caption::at(at, text) });
    }

    /// Whether the scenario has captions or is a figure.
    pub fn is_narrated(&self) -> bool {
        !self.captions.is_empty() || self.figure.is_some()
    }

    pub fn button(&self) -> Option<&FigureButton> {
        self.figure.as_ref()?.button.as_ref()
    }

    pub fn choices(&self) -> Option<&FigureChoices> {
        self.figure.as_ref()?.choices.as_ref()
    }

    /// The options of the figure's choices, apart from this scenario itself.
    pub fn other_options(&self) -> &[FigureOption] {
        self.choices().map_or(&[], |choices| &choices.others)
    }

    /// The layers that the figure lists. By default, the store, the log and the service appear only if the run uses
    /// them, and the values never do.
    pub fn figure_layers(&self) -> Vec<StageLayer> {
        let is_used = |layer: &StageLayer| match layer {
            StageLayer::Store | StageLayer::Tokens => self.workload.job != Job::None,
            StageLayer::Log => self.involves_logs() || self.button_actions().iter().any(Fault::is_write),
            StageLayer::Service => self.topology().servers > 0,
            StageLayer::Values => false,
            _ => true,
        };
        let listed = self.figure.as_ref().and_then(|figure| figure.show.clone());
        listed.unwrap_or_else(|| StageLayer::ALL.iter().map(|&(layer, _)| layer).filter(is_used).collect())
    }

    /// Whether the figure, or one of its options, lists the layer with the client and its values.
    pub fn shows_values(&self) -> bool {
        let listed = self.figure.as_ref().and_then(|figure| figure.show.as_deref()).unwrap_or_default();
        listed.contains(&StageLayer::Values) || self.other_options().iter().any(|it| it.scenario.shows_values())
    }

    /// Whether that layer has anything to show: the script or the button sends a write, and the nodes replicate it.
    /// Beside an app, the layer's client would look like a second app.
    pub fn has_values(&self) -> bool {
        let mut actions = self.script.iter().map(|entry| &entry.action).chain(self.button_actions());
        self.app.is_none() && self.app_routing().is_some() && actions.any(Fault::is_write)
    }

    /// Removes the captions, the figure and the end, for a run that is no longer the one that they describe.
    pub fn clear_figure(&mut self) {
        (self.captions, self.figure, self.until) = (Vec::new(), None, None);
    }

    pub fn button_actions(&self) -> &[Fault] {
        self.button().map_or(&[], |button| &button.actions)
    }
}
