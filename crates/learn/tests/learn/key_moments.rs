//! A viewer who follows the hints at Auto speed sees playback stop at the damage, and the replay stop at the rejection.

use conclave_engine::playback::player::Player;
use conclave_engine::playback::to_sim_time;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::{
    Fault, FencingMode, Job, MILLISECOND, Micros, ResumeOrder, SECOND, SettingScope, Target, Value, WriteStats,
};
use conclave_formats::Setup;
use conclave_formats::counterexample::builtin_example;
use conclave_learn::fencing_replay::{FencingChange, FencingReplay};
use conclave_learn::stale_write::advance_to_next_write;
use conclave_learn::suggestion::{Suggestion, suggest_next};
use conclave_output::report::CounterexampleReport;
use conclave_render::picture::{Boxes, Mark, Picture, StageOptions, StageState, labels_in};
use conclave_render::story::{ElectionPacer, Hold, SPEEDS, default_speed};
use conclave_test_support::sweep;
use conclave_text::Words;
use conclave_text::headline::{Headline, headline};

const FRAME: Micros = 100 * MILLISECOND;
const MAX_WATCH_TIME: Micros = 300 * SECOND;

struct Viewer {
    player: Player,
    pacer: ElectionPacer,
    speed: (u32, u32),
    words: Words,
    context: String,
}

impl Viewer {
    fn new(setup: &Setup, context: String) -> Viewer {
        let player = Player::without_timeline(setup.recording()).expect("a valid scenario");
        let (pacer, words) = (ElectionPacer::new(&setup.scenario), Words::for_algorithm(setup.algorithm().id()));
        Viewer { player, pacer, speed: SPEEDS[default_speed(setup)], words, context }
    }

    fn with_workload(algorithm: Algorithm, job: Job, seed: u64) -> Viewer {
        let mut setup = Setup::default_for(algorithm).with_job(job).with_seed(seed);
        setup.scenario.store.fencing = FencingMode::Off;
        let mut viewer = Viewer::new(&setup, format!("{}, {job:?}, seed {seed}", algorithm.id()));
        viewer.player.advance(setup.preview_time());
        viewer
    }

    /// Plays until a hold, until `is_done` or for `limit` of real time. Returns the hold and the real time.
    fn watch(&mut self, limit: Micros, is_done: impl Fn(&Viewer) -> bool) -> (Option<Hold>, Micros) {
        let mut real_time = 0;
        while real_time < limit && !is_done(self) {
            real_time += FRAME;
            if let (_, Some(hold)) = self.pacer.advance_to_hold(&mut self.player, FRAME, self.speed) {
                return (Some(hold), real_time);
            }
        }
        (None, real_time)
    }

    fn suggestion(&self) -> Suggestion {
        suggest_next(self.player.sim())
    }

    /// Follows each hint after reading it for `reading_time`, until playback stops.
    fn follow_hints(&mut self, reading_time: Micros) -> Hold {
        let is_actionable = |it: &Viewer| !matches!(it.suggestion(), Suggestion::Watch | Suggestion::EnableFencing);
        for _ in 0..4 {
            let hold = self.watch(MAX_WATCH_TIME, is_actionable).0.or_else(|| self.watch(reading_time, |_| false).0);
            let hold = hold.filter(|&hold| hold != Hold::OverdueWrite);
            if let Some(hold) = hold.or_else(|| self.watch(MAX_WATCH_TIME, is_actionable).0) {
                return hold;
            }
            let resolve = |target| self.player.sim().resolve(target).expect("such a node");
            let fault = match self.suggestion() {
                Suggestion::Resume => Fault::Resume(
                    Target::Process(self.player.sim().facts().earliest_rival().expect("two leaders")),
                    ResumeOrder::TimersFirst,
                ),
                Suggestion::Pause => {
                    let leader = resolve(Target::Leader);
                    advance_to_next_write(&mut self.player, leader);
                    Fault::Pause(Target::Process(leader))
                }
                other => panic!("{}: {other:?}", self.context),
            };
            self.player.apply_action(fault);
        }
        panic!("{}: playback never stopped", self.context)
    }

    fn switch_fencing_on(&mut self) {
        self.player.apply_action(Fault::ChangeSetting(SettingScope::Store, 0, Value::Choice(FencingMode::On as u8)));
    }

    /// Presses the Replay button, and checks that the replay starts before any stale write and soon stops at `expected`.
    fn replay_until(&mut self, expected: Hold) {
        let change = FencingChange::offered(self.player.recording(), &self.stats());
        let change = change.unwrap_or_else(|| panic!("{}: no replay is offered", self.context));
        let FencingReplay { recording, from } = change.plan(self.player.recording(), self.player.now(), self.speed);
        self.pacer = ElectionPacer::new(&recording.scenario);
        self.player = Player::without_timeline(recording).expect("a valid scenario");
        self.player.seek(from);
        assert_eq!(self.stats().corrupted + self.stats().rejected, 0, "{}", self.context);
        let (hold, real_time) = self.watch(MAX_WATCH_TIME, |_| false);
        assert_eq!(hold, Some(expected), "{}", self.context);
        assert!((SECOND / 2..10 * SECOND).contains(&real_time), "{}: {real_time} µs", self.context);
        self.assert_at_latest_write();
    }

    fn assert_at_latest_write(&self) {
        let write = self.player.sim().store().ledger.back().expect("a write");
        assert_eq!(write.at, self.player.now(), "{}", self.context);
    }

    /// The seat, job or offset of the latest write.
    fn latest_number(&self) -> u64 {
        self.player.sim().store().ledger.back().expect("a write").number
    }

    fn stats(&self) -> WriteStats {
        self.player.sim().store().stats
    }

    fn headline(&self) -> Headline {
        headline(&self.words, self.player.sim())
    }
}

fn every_workload() -> impl Iterator<Item = (Algorithm, Job)> {
    Algorithm::all().flat_map(|algorithm| Job::BASIC[1..].iter().map(move |&job| (algorithm, job)))
}

#[test]
fn playback_stops_at_the_damage_and_the_replay_at_the_rejection() {
    for ((algorithm, job), seed) in
        sweep::sample(every_workload().flat_map(|case| (1..=4).map(move |seed| (case, seed))), 13)
    {
        let mut viewer = Viewer::with_workload(algorithm, job, seed);
        let context = viewer.context.clone();
        assert_eq!(viewer.follow_hints([0, 3, 10, 17][seed as usize - 1] * SECOND), Hold::Damage, "{context}");
        viewer.assert_at_latest_write();
        let (title, damaged) = (viewer.headline().title, viewer.latest_number());
        assert!(title.ends_with(" twice") && viewer.stats().conflicts() == 1, "{context}: {title}");
        assert_eq!(viewer.suggestion(), Suggestion::EnableFencing, "{context}");

        // The viewer lets the run go on, in the last case for longer than the store's ledger reaches back.
        assert_eq!(viewer.watch(5 * SECOND, |_| false).0, None, "{context}");
        viewer.player.advance([0, 1, 10, 90][seed as usize - 1] * SECOND);
        viewer.replay_until(Hold::Rejection);
        assert_eq!((viewer.stats().rejected, viewer.stats().corrupted), (1, 0), "{context}");
        assert_eq!(viewer.latest_number(), damaged, "{context}: the pause held back another write");
        let Headline { title, details, .. } = viewer.headline();
        assert!(title.starts_with("Fencing stopped the ") && details.contains("is lower than"), "{context}: {title}");

        viewer.player.advance(to_sim_time(10 * SECOND, viewer.speed));
        viewer.replay_until(Hold::Damage);
    }
}

#[test]
fn the_replay_is_still_offered_after_the_fencing_switch() {
    for (algorithm, job) in every_workload() {
        let mut viewer = Viewer::with_workload(algorithm, job, 1);
        viewer.follow_hints(10 * SECOND);
        viewer.switch_fencing_on();
        viewer.player.advance(5 * SECOND);
        assert_eq!(viewer.suggestion(), Suggestion::EnableFencing, "{}", viewer.context);
        viewer.replay_until(Hold::Rejection);
        assert_eq!(viewer.stats().corrupted, 0, "{}", viewer.context);
    }
}

#[test]
fn with_the_switch_on_in_time_playback_stops_at_the_rejection() {
    for (algorithm, job) in every_workload() {
        let mut viewer = Viewer::with_workload(algorithm, job, 1);
        viewer.switch_fencing_on();
        assert_eq!(viewer.follow_hints(10 * SECOND), Hold::Rejection, "{}", viewer.context);
        assert!(viewer.headline().title.starts_with("Fencing stopped the "), "{}", viewer.context);
    }
}

#[test]
fn a_lease_is_replayed_with_its_own_number_as_the_token() {
    let mut viewer = Viewer::with_workload(Algorithm::by_id("lease").expect("an algorithm"), Job::Database, 1);
    viewer.follow_hints(0);
    viewer.replay_until(Hold::Rejection);
    let sim = viewer.player.sim();
    assert!(sim.election_issues_tokens() && !sim.store().config.grants_tokens);
}

#[test]
fn pacing_without_holds_plays_through_the_damage() {
    let setup = Setup::from_builtin(BuiltinScenario::by_id("raft-minority-writes").expect("a scenario"));
    let mut viewer = Viewer::new(&setup, String::new());
    viewer.pacer.advance(&mut viewer.player, 120 * SECOND, viewer.speed);
    assert!(viewer.stats().conflicts() > 1);
}

#[test]
fn a_counterexample_starts_before_its_cause_and_playback_stops_at_its_violation() {
    let mut violations = 0;
    for algorithm in Algorithm::all() {
        for rule in 0..algorithm.switches().len() {
            let Ok(example) = builtin_example(algorithm, 1 << rule) else { continue };
            let report = CounterexampleReport::new(&example, "").expect("a valid scenario");
            let context = format!("{}, rule {rule}", algorithm.id());
            let cause = report.rule_step.as_ref().map_or(report.end, |step| step.trigger.at);
            assert!(report.cause_time() < cause.max(1) && report.cause_time() < report.end, "{context}");
            let mut viewer = Viewer::new(&Setup::from_scenario(example.scenario), context);
            let mut hold = None;
            while viewer.player.now() <= report.end && hold != Some(Hold::Violation) {
                hold = viewer.pacer.advance_to_hold(&mut viewer.player, FRAME, (1, 1)).1;
            }
            if hold == Some(Hold::Violation) {
                violations += 1;
                assert_eq!(viewer.player.sim().last_step().at, viewer.player.now(), "{}", viewer.context);
            }
        }
    }
    assert!(violations > 10, "{violations}");
}

#[test]
fn the_replay_rejects_the_seat_that_was_sold_twice_and_shows_it_sold_once() {
    let preset = |id, preset| Setup::default_for(Algorithm::by_id(id).expect("an algorithm")).with_preset(preset);
    for setup in sweep::sample(Algorithm::all(), 8)
        .map(Setup::default_for)
        .chain([preset("bully", "standby").with_nodes(2), preset("lease", "patroni")])
    {
        for (seed, seconds) in
            [(setup.scenario.seed, 0), (setup.scenario.seed, 60), (2, 0), (3, 0), (4, 1), (5, 60), (6, 300)]
        {
            let mut setup = setup.clone().with_job(Job::Database).with_seed(seed);
            setup.scenario.store.fencing = FencingMode::Off;
            let context = format!("{}, seed {seed}, {seconds} s per hint", setup.algorithm().id());
            let mut viewer = Viewer::new(&setup, context.clone());
            assert_eq!(viewer.follow_hints(seconds * SECOND), Hold::Damage, "{context}");
            let seat = (viewer.latest_number() + 1).to_string();
            assert_eq!(viewer.headline().title.replace(',', ""), format!("Seat {seat} was sold twice"), "{context}");
            viewer.replay_until(Hold::Rejection);
            let Headline { title, details, .. } = viewer.headline();
            assert_eq!(title, "Fencing stopped the double sale", "{context}");
            assert!(details.contains(" is lower than "), "{context}: {details}");
            for width in [375.0, 760.0] {
                let options = StageOptions { boxes: Boxes::ALL, ..StageOptions::sized(width, 570.0) };
                let store = Picture::new(StageState::from_sim(viewer.player.sim()), &options).store;
                let is_sold_once = |mark: &Mark| match mark {
                    Mark::Colored(_, marks) if matches!(marks[0], Mark::Path(_, "st-solid")) => {
                        labels_in(marks).iter().any(|label| label.text == seat)
                    }
                    _ => false,
                };
                assert!(store.iter().any(is_sold_once), "{context}");
            }
        }
    }
}

#[test]
fn the_headline_moves_on_after_a_hold() {
    for algorithm in Algorithm::all() {
        let mut viewer = Viewer::with_workload(algorithm, Job::Database, 1);
        viewer.follow_hints(SECOND);
        viewer.player.advance(SECOND);
        let Headline { title, details, .. } = viewer.headline();
        assert!(
            !title.contains("twice") && (details.contains("sold it too") || details.contains("sold twice")),
            "{}: {title}",
            viewer.context
        );
        viewer.replay_until(Hold::Rejection);
        viewer.player.advance(SECOND);
        let Headline { title, details, .. } = viewer.headline();
        assert!(
            !title.contains("Fencing")
                && (details.contains("Fencing prevented") || details.contains("The store rejected")),
            "{}: {title}",
            viewer.context
        );
    }
}
