//! The figure that is being written. It is stored in the run's scenario, so autosave, links and files all keep it.

use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::browser::timers::Timer;
use crate::ui::session::Session;
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::{Figure, Scenario};
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_formats::check_figure;
use conclave_formats::document::ScenarioText;
use conclave_formats::figure_draft::{actions_as_script, as_figure, caption_times, figure_text};
use conclave_text::{format_instant, printable, t};
use leptos::prelude::*;

/// The preview and the output follow an edit once the author has stopped typing for this long.
const SETTLE_MS: u32 = 350;

#[derive(Clone, Copy)]
pub struct Draft {
    session: Session,
    figure: Memo<Recording>,
    file: Memo<ScenarioText>,
    text: Memo<String>,
    times: Memo<Vec<Option<Micros>>>,
    settled: Trigger,
    is_settling: RwSignal<bool>,
    timer: Timer,
}

impl Draft {
    pub fn new(session: Session) -> Draft {
        let settled = Trigger::new();
        let script = Memo::new(move |_| {
            session.generation().track();
            actions_as_script(&session.recording())
        });
        let figure = Memo::new(move |_| {
            session.generation().track();
            settled.track();
            script.with(|script| as_figure(&session.recording(), script.as_deref()))
        });
        let file = Memo::new(move |_| {
            session.generation().track();
            figure.with(|figure| session.with_run(|run| figure_text(figure, run.source())))
        });
        let text = Memo::new(move |_| file.read().text.clone());
        let times = Memo::new(move |_| {
            session.setup().track();
            caption_times(&session.recording())
        });
        Draft {
            session,
            figure,
            file,
            text,
            times,
            settled,
            is_settling: RwSignal::new(false),
            timer: Timer::default(),
        }
    }

    pub fn session(self) -> Session {
        self.session
    }

    /// The finished figure, with the user's actions in its script.
    pub fn figure(self) -> Memo<Recording> {
        self.figure
    }

    /// The finished figure as a scenario file.
    pub fn text(self) -> Memo<String> {
        self.text
    }

    /// Whether `figure` and `text` have yet to follow an edit.
    pub fn is_settling(self) -> bool {
        self.is_settling.get()
    }

    /// What `text` had to change in the author's file.
    pub fn rewrite_notice(self) -> Option<String> {
        self.file.read().notice()
    }

    /// The time at which the figure ends, if its file says so.
    pub fn until(self) -> Option<Micros> {
        self.with_scenario(|scenario| scenario.until)
    }

    /// Whether the figure is a series of steps, which the time controls can't tell apart.
    pub fn ends_in_steps(self) -> bool {
        self.figure.with(|figure| figure.steps_end().is_some())
    }

    /// When each of the scenario's captions appears.
    pub fn times(self) -> Memo<Vec<Option<Micros>>> {
        self.times
    }

    /// Reads the scenario, and subscribes the caller to edits.
    pub fn with_scenario<R>(self, read: impl FnOnce(&Scenario) -> R) -> R {
        self.session.setup().with(|setup| read(&setup.scenario))
    }

    /// The current moment, rounded up to a whole millisecond so that it includes the latest event. If the run has
    /// played past the figure's end, it is that end.
    pub fn moment(self) -> Micros {
        let now = self.session.now().get().next_multiple_of(MILLISECOND);
        self.until().map_or(now, |until| now.min(until))
    }

    /// Changes the captions or the figure. If the result is invalid, nothing changes and `error` says why. Returns
    /// whether the change was made.
    pub fn edit(self, error: RwSignal<String>, change: impl FnOnce(&mut Scenario)) -> bool {
        let mut scenario = untrack(|| self.with_scenario(Scenario::clone));
        change(&mut scenario);
        let checked = check_figure(&scenario);
        error.set_if_changed(checked.as_ref().err().map(ToString::to_string).unwrap_or_default());
        if checked.is_ok() {
            self.save(scenario);
        }
        checked.is_ok()
    }

    /// Like `edit`, for the `figure` section.
    pub fn edit_figure(self, error: RwSignal<String>, change: impl FnOnce(&mut Figure)) {
        self.edit(error, |scenario| change(scenario.figure.get_or_insert_default()));
    }

    fn save(self, scenario: Scenario) {
        self.session.set_figure(scenario.captions, scenario.figure);
        self.is_settling.set_if_changed(true);
        self.timer.start(SETTLE_MS, move || {
            self.settled.notify();
            self.is_settling.set(false);
        });
    }
}

/// Typed text as one line of a caption or a label.
pub fn single_line(text: &str) -> String {
    printable(&text.replace(['\r', '\n', '\t'], " ")).trim().to_owned()
}

pub fn format_time(at: Micros) -> String {
    t!("authoring-time", ms = format_instant(at))
}
