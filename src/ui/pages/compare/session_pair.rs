//! Two sessions on a shared clock: advancing or seeking one also moves the other.

use super::rule_effect::play_past_earlier_violations;
use crate::ui::browser::history;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::session::{Session, url_options};
use crate::ui::widgets::alert_bar::Alerts;
use conclave_engine::playback::SeekTarget;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{FaultSchedule, Question};
use conclave_engine::sim::{Fault, FencingMode, MILLISECOND, Micros, Simulation, Target};
use conclave_formats::link::ShareLink;
use conclave_formats::url::{AppRoute, Comparison, Page, ViewOptions};
use conclave_state::open_run::OpenRun;
use conclave_text::comparison::{ComparisonStats, Side};
use conclave_text::messages::describe_scenario_error;
use conclave_text::{Words, t};
use leptos::prelude::*;

/// The simulated time at which a comparison opens if it starts paused (for reduced motion). It is late enough for the
/// faults to have had an effect.
const PAUSED_START_TIME: Micros = 3_600 * MILLISECOND;

/// Questions play at this ratio of simulated time to real time.
const QUESTION_SPEED: (u64, u64) = (1, 2);

/// The two runs that a URL asks the Compare page to show side by side, and the view options.
#[derive(Clone)]
pub struct CompareRequest {
    pub comparison: Comparison,
    /// Recordings of both runs, including user actions, to open instead of new runs.
    pub link: Option<ShareLink>,
    pub view: ViewOptions,
}

#[derive(Clone, Copy)]
pub struct SessionPair {
    sides: [Session; 2],
    notes: [RwSignal<String>; 2],
    comparison: RwSignal<Comparison>,
}

impl SessionPair {
    /// Sets up the requested comparison in the page's session (`left`) and a new one. Problems with the URL go
    /// to `alerts`.
    pub fn new(left: Session, request: CompareRequest, alerts: Alerts) -> SessionPair {
        let comparison = request.comparison;
        let [left_setup, right_setup] = comparison.setups();
        let right = Session::new(right_setup.clone(), false);
        left.pair_with(right);
        left.start_run(left_setup);
        right.start_run(right_setup);
        let pair = SessionPair {
            sides: [left, right],
            notes: [RwSignal::new(String::new()), RwSignal::new(String::new())],
            comparison: RwSignal::new(comparison),
        };
        if let Some(question) = comparison.question() {
            pair.play_question(question);
        }
        let mut notices = Vec::new();
        pair.sides.iter().for_each(|side| side.work_in_slices(alerts));
        let at = request.view.start;
        if let Some(link) = &request.link {
            for (side, session) in pair.sides.iter().enumerate() {
                let opened = session.open_side(link, side, at);
                notices.extend(opened.unwrap_or_else(|error| vec![describe_scenario_error(&error)]));
            }
            right.select(None);
            notices.dedup();
        } else if let Some(at) = at {
            if !left.seek_bounded(at) {
                notices.push(t!("url-seek-too-far").into());
            }
        } else if !left.playing().get_untracked() && comparison.question().is_none() {
            left.seek(PAUSED_START_TIME);
        }
        if let Some(speed) = request.view.speed {
            left.set_nearest_speed(speed);
        }
        if let Some(stop) = request.view.stop {
            url_options::pause_at(left, stop);
            if untrack(|| pair.rule_label(0)).is_some() {
                play_past_earlier_violations(left, stop);
            }
        }
        if request.view.autoplay && !prefers_reduced_motion() {
            left.play();
        }
        right.follow(left);
        left.follow(right);
        // A session throttles its updates only while playing, so mirror the playing state.
        Effect::new(move |_| match (left.playing().get(), right.playing().get_untracked()) {
            (true, false) => right.set_playing(true),
            // Pausing also publishes the updates that were held back.
            (false, true) => right.pause(),
            _ => {}
        });
        Effect::new(move |_| right.set_speed(left.speed().get()));
        alerts.page.write().extend(notices);
        pair
    }

    /// The left and the right session.
    pub fn sides(&self) -> [Session; 2] {
        self.sides
    }

    pub fn comparison(&self) -> Comparison {
        self.comparison.get()
    }

    pub fn question(&self) -> Option<Question> {
        self.comparison.with(Comparison::question)
    }

    /// The question, unless the user has added faults to it.
    pub fn unchanged_question(&self) -> Option<Question> {
        self.sides.iter().for_each(|side| side.panel_tick().track());
        self.question().filter(|_| self.sides.iter().all(|side| side.action_count() == 0))
    }

    /// The reason that the last action had no effect on `side`, or an empty string.
    pub fn note(&self, side: usize) -> String {
        self.notes[side].get()
    }

    /// A label that says whether the run on `side` (0 is left, 1 is right) has a rule disabled or enabled. `None` if
    /// both runs have the same rules.
    pub fn rule_label(&self, side: usize) -> Option<&'static str> {
        let mask = |side: usize| self.sides[side].setup().with(|setup| setup.scenario.disabled_rule_mask());
        let (own, other) = (mask(side), mask(1 - side));
        (own != other).then(|| if own & !other != 0 { t!("compare-rule-disabled") } else { t!("compare-rule-enabled") })
    }

    /// A side's display name: its `rule_label`, or else the algorithm, plus the fencing setting if the sides differ
    /// only in that.
    pub fn side_name(&self, side: usize) -> String {
        if let Some(label) = self.rule_label(side) {
            return label.into();
        }
        self.comparison.with(|comparison| {
            let (algorithm, fencing) = comparison.sides[side];
            let (other_algorithm, other_fencing) = comparison.sides[1 - side];
            let algorithm_name = Words::for_algorithm(algorithm.id()).algorithm_name(algorithm.id());
            if algorithm != other_algorithm || fencing == other_fencing {
                return algorithm_name;
            }
            let is_fenced = |side: usize| comparison.setup(side).scenario.is_store_fenced();
            let fenced = is_fenced(side);
            if fenced == is_fenced(1 - side) {
                return algorithm_name;
            }
            t!("compare-side-name", algorithm = algorithm_name, fenced)
        })
    }

    /// The results so far on `side`. Subscribes the caller to changes of that run.
    pub fn stats(&self, side: usize) -> ComparisonStats {
        let (session, question) = (self.sides[side], self.question());
        session
            .setup()
            .with(|setup| session.with_sim_tracked(|sim| ComparisonStats::new(sim, &setup.scenario, question)))
    }

    pub fn results(&self) -> [Side; 2] {
        [0, 1].map(|side| Side { name: self.side_name(side), stats: self.stats(side) })
    }

    /// Whether the store on `side` checks tokens, and the leaders have some.
    pub fn is_fenced(&self, side: usize) -> bool {
        self.stats(side).is_fenced
    }

    pub fn set_algorithm(&self, side: usize, algorithm: Algorithm) {
        let mut comparison = self.comparison.get_untracked();
        comparison.sides[side].0 = algorithm;
        self.restart(comparison);
    }

    pub fn ask(&self, question: Question) {
        self.restart(Comparison::for_question(question, self.comparison.get_untracked().algorithms()));
    }

    fn play_question(&self, question: Question) {
        let (left, is_still) = (self.sides[0], prefers_reduced_motion());
        left.set_nearest_speed(QUESTION_SPEED);
        left.seek(if is_still { question.end() } else { Question::START });
        left.set_playing(!is_still);
    }

    pub fn set_schedule(&self, schedule: FaultSchedule) {
        let previous = self.comparison.get_untracked();
        self.restart(Comparison { schedule: Some(schedule), ..previous });
        if previous.question().is_some() {
            self.sides[0].use_default_speed();
            self.sides[0].seek(PAUSED_START_TIME);
            self.sides[0].set_playing(!prefers_reduced_motion());
        }
    }

    pub fn set_fencing(&self, fencing: [FencingMode; 2]) {
        let comparison = self.comparison.get_untracked();
        self.restart(Comparison { sides: [0, 1].map(|side| (comparison.sides[side].0, fencing[side])), ..comparison });
    }

    /// Restarts both runs with a new comparison. If that discards faults of the user's or a link's, Back restores them.
    fn restart(&self, comparison: Comparison) {
        let comparison = Comparison { is_synchronized: true, ..comparison };
        let fragment = AppRoute::new(Page::Compare(comparison, None)).to_string();
        let has_actions = self.sides.iter().any(|side| side.action_count() > 0);
        if has_actions || self.comparison.get_untracked().schedule.is_none() {
            history::replace(&self.url_fragment());
            history::push(&fragment);
            self.sides[0].show_notice(t!("compare-restarted").into());
        } else {
            history::replace(&fragment);
        }
        self.comparison.set(comparison);
        for (side, setup) in comparison.setups().into_iter().enumerate() {
            self.sides[side].start_run(setup);
            self.notes[side].set(String::new());
        }
        if let Some(question) = comparison.question() {
            self.play_question(question);
        }
    }

    /// Injects a fault into both runs. A side on which `fault` finds no target shows `no_target_note` instead.
    pub fn inject(&self, no_target_note: &'static str, fault: impl Fn(&dyn Simulation) -> Option<Fault>) {
        self.sides[0].cancel_work();
        for (session, note) in self.sides.iter().zip(self.notes) {
            match session.with_sim(|sim| fault(sim).filter(|fault| has_target(sim, fault))) {
                Some(fault) => {
                    note.set(String::new());
                    session.apply_action(fault);
                }
                None => note.set(no_target_note.to_owned()),
            }
        }
        if untrack(|| self.question() != self.unchanged_question()) {
            self.sides[0].set_playing(!prefers_reduced_motion());
        }
    }

    /// Undoes the most recent user action in whichever of the two compared runs it was applied to.
    pub fn undo(&self) {
        let last = self.sides.map(|session| session.recording().actions.last().map(|action| action.at));
        let latest = last.into_iter().max().flatten();
        for (session, last) in self.sides.iter().zip(last) {
            if last.is_some() && last == latest {
                session.undo();
            }
        }
    }

    /// The URL fragment for the current state: `#/compare/raft+bully/minority?sync=1&fencing=on,on&t=2300`, or
    /// `#/compare/raft+bully/minority?s=1...` with both recordings.
    pub fn url_fragment(&self) -> String {
        let comparison = self.comparison.get_untracked();
        let [left, right] = self.sides;
        let at = left.with_run(OpenRun::destination_time);
        if untrack(|| self.unchanged_question())
            .is_some_and(|question| at >= question.end() || left.playing().get_untracked())
        {
            return AppRoute::new(Page::Compare(comparison, None)).to_string();
        }
        let is_instant_complete = self.sides.iter().all(|session| {
            session.is_working() || session.with_sim(|sim| sim.next_event_at().is_none_or(|next| next > at))
        });
        let is_unmodified =
            comparison.schedule.is_some() && self.sides.iter().all(|session| session.action_count() == 0);
        let route = match ShareLink::from_pair(left.link(), right.link(), is_instant_complete) {
            Some(link) if !(is_unmodified && at.is_multiple_of(MILLISECOND) && is_instant_complete) => {
                AppRoute::new(Page::Compare(comparison, Some(link)))
            }
            _ => {
                let start = Some(SeekTarget::At(at / MILLISECOND * MILLISECOND));
                let view = ViewOptions { start, ..ViewOptions::default() };
                AppRoute { view, ..AppRoute::new(Page::Compare(comparison, None)) }
            }
        };
        route.to_string()
    }
}

fn has_target(sim: &dyn Simulation, fault: &Fault) -> bool {
    let exists = |target: Target| sim.resolve(target).is_some();
    match fault {
        Fault::Partition(groups) => groups.iter().flatten().copied().all(exists),
        fault => fault.target().is_none_or(exists),
    }
}
