//! The state of an open scorecard: the user's choices, and the results that follow them.

use crate::ui::browser::history;
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::browser::scope::spawn;
use crate::ui::browser::timers::{sleep, wall_clock_ms};
use crate::ui::pages::learn::design::page::OpenDesign;
use conclave_learn::design::scorecard::{Choices, Price, Row};
use conclave_learn::design::{DesignView, TrialError};
use conclave_learn::mock_attempt::DesignVersion;
use conclave_render::picture::{SystemPart, SystemView};
use leptos::prelude::*;

/// The runs hand the page back to the browser after this long.
const SLICE_MS: f64 = 16.0;

#[derive(Clone, PartialEq)]
pub struct Results {
    pub choices: Choices,
    /// One for each failure.
    pub rows: Vec<Row>,
    pub price: Price,
}

/// A cell of the table. Without a target, the row's `main_target` is selected.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Selection {
    pub failure: usize,
    pub target: Option<usize>,
}

#[derive(Clone, Copy)]
pub struct Bench {
    pub open: OpenDesign,
    pub choices: RwSignal<Choices>,
    /// Whether the choices aren't those of the saved design, which they then leave as it is.
    pub is_detached: RwSignal<bool>,
    /// What was wrong with the choices in the link or the saved progress.
    pub problems: RwSignal<Vec<String>>,
    /// The latest complete table. It lags behind `choices` while the next one is computed.
    pub results: RwSignal<Option<Results>>,
    /// The table that `results` replaced.
    pub previous: RwSignal<Option<Results>>,
    pub selection: RwSignal<Option<Selection>>,
}

impl Bench {
    pub fn new(open: OpenDesign) -> Bench {
        let (choices, problems) = untrack(|| read_choices(open));
        let bench = Bench {
            open,
            choices: RwSignal::new(choices),
            is_detached: RwSignal::new(false),
            problems: RwSignal::new(problems),
            results: RwSignal::new(None),
            previous: RwSignal::new(None),
            selection: RwSignal::new(None),
        };
        let page = open.route.read_untracked().page.clone();
        Effect::new(move |is_later: Option<()>| {
            open.view.track();
            if is_later.is_some() {
                bench.problems.set(Vec::new());
            }
        });
        Effect::new(move |_| {
            let route = open.route.get();
            if route.page == page && !route.design.view.is_walkthrough() {
                untrack(|| bench.follow_url(&route.design.choices));
            }
        });
        // Another tab may change the saved design.
        Effect::new(move |_| {
            if bench.differs_from_saved() {
                bench.is_detached.set_if_changed(true);
            }
        });
        // A rerun of the effect cancels its task, so the last change wins.
        Effect::new(move |_| spawn(bench.update_results(bench.choices.get())));
        bench
    }

    fn follow_url(self, linked: &[(String, String)]) {
        if linked == self.ids() {
            return;
        }
        let (choices, problems) = read_choices(self.open);
        self.choices.set_if_changed(choices);
        self.is_detached.set_if_changed(self.differs_from_saved());
        self.problems.set(problems);
        if linked.is_empty() {
            self.write_url();
        }
    }

    fn differs_from_saved(self) -> bool {
        self.open.attempt().has_other_design(&self.open.design.read_value(), &self.choices.read_untracked())
    }

    pub fn choose(self, choices: Choices) {
        if !self.is_detached.get_untracked() {
            self.open.save(&|attempt, design, _, now| attempt.set_switches(design, &choices, now));
        }
        self.show(choices);
    }

    /// Makes the choices on screen the saved design. The one that they replace is kept as another version.
    pub fn adopt_choices(self) {
        let version = self.open.attempt().with_switches(&self.open.design.read_value(), &self.choices.read());
        self.switch_to(&version);
    }

    pub fn switch_to(self, version: &DesignVersion) {
        self.open.save(&|attempt, _, _, now| attempt.add_version(version.clone(), now));
        let design = self.open.design.read_value();
        self.is_detached.set(false);
        self.show(design.scorecard.resolve(&self.open.attempt().choice_ids(&design)).0);
    }

    fn show(self, choices: Choices) {
        self.choices.set(choices);
        self.problems.set(Vec::new());
        self.write_url();
    }

    fn write_url(self) {
        let view = self.open.view.get_untracked();
        let ids = untrack(|| self.ids());
        history::replace(&self.open.url(view.clone(), ids.clone()));
        self.open.route.update(|route| route.design = route.design.leading_to(view, ids));
    }

    fn ids(self) -> Vec<(String, String)> {
        self.open.design.read_value().scorecard.ids(&self.choices.read())
    }

    /// A link to another view with the same choices.
    pub fn url(self, view: DesignView) -> String {
        self.open.url(view, self.ids())
    }

    /// Whether the table is that of the current choices.
    pub fn is_current(self) -> bool {
        self.results.read().as_ref().is_some_and(|results| results.choices == *self.choices.read())
    }

    /// Shows every box of the design, and a row with room for `result_count` results.
    pub fn draw_system(self, result_count: Option<usize>) {
        let design = self.open.design.read_value();
        let boxes = design.parts.last().map(|part| part.boxes.clone()).unwrap_or_default();
        let parts = Some([boxes, vec![SystemPart::Results]].concat());
        let service = design.scorecard.service_interior(&self.choices.read_untracked());
        self.open.drawing.set_if_changed(SystemView { parts, result_count, service, ..SystemView::responsive() });
    }

    async fn update_results(self, choices: Choices) {
        match self.evaluate(choices).await {
            Ok(results) if self.results.read_untracked().as_ref() == Some(&results) => {}
            Ok(results) => {
                self.previous.set(self.results.get_untracked());
                self.results.set(Some(results));
            }
            Err(error) => self.problems.set(vec![error.to_string()]),
        }
    }

    async fn evaluate(self, choices: Choices) -> Result<Results, TrialError> {
        let mut slice = TimeSlice::default();
        let mut rows = Vec::new();
        for failure in 0..self.open.design.with_value(|design| design.scorecard.failures.len()) {
            rows.push(self.row(&choices, failure, &mut slice).await?);
        }
        let price = self.open.design.read_value().price(&choices)?;
        Ok(Results { choices, rows, price })
    }

    /// Runs one failure at each of its timings, without blocking the page.
    pub async fn row(self, choices: &Choices, failure: usize, slice: &mut TimeSlice) -> Result<Row, TrialError> {
        let design = self.open.design;
        let runs = design.with_value(|design| design.failure_runs(choices, &design.scorecard.failures[failure]))?;
        let mut row = Row::default();
        for run in runs {
            slice.pause_if_spent().await;
            design.with_value(|design| row.record(&run, &design.scorecard.targets))?;
        }
        Ok(row)
    }
}

/// The choices of the URL, or else the saved ones.
fn read_choices(open: OpenDesign) -> (Choices, Vec<String>) {
    let design = open.design.read_value();
    let linked = open.route.read().design.choices.clone();
    let ids = if linked.is_empty() { open.attempt().choice_ids(&design).into_iter().collect() } else { linked };
    design.scorecard.resolve(ids.iter().map(|(switch, value)| (switch, value)))
}

/// Lets the browser handle input and paint during a long computation. The first pause comes at once.
#[derive(Default)]
pub struct TimeSlice {
    ends_at_ms: f64,
}

impl TimeSlice {
    async fn pause_if_spent(&mut self) {
        if wall_clock_ms() >= self.ends_at_ms {
            sleep(0).await;
            self.ends_at_ms = wall_clock_ms() + SLICE_MS;
        }
    }
}
