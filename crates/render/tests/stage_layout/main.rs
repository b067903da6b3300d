//! No label on the stage overlaps another label, a node or a link. Nothing leaves the stage, and every message ends at
//! something visible.
//!
//! This is a separate test program with one test, because the language is global. Set `RUNS=20` to check more random
//! runs of each algorithm.
#![allow(clippy::disallowed_methods, reason = "reads the lessons and the RUNS environment variable")]

mod checks;
mod systems;
mod values;

use conclave_engine::playback::player::Moment;
use conclave_engine::playback::{Recording, Scheduler, SeekTarget, headless};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::scenarios::{Figure, StageLayer};
use conclave_engine::scenarios::{Layout, Scenario};
use conclave_engine::sim::{
    Fault, Initiator, Job, LinkConfig, MILLISECOND, ResumeOrder, SECOND, Simulation, Target, field_by_id,
};
use conclave_formats::Setup;
use conclave_formats::document::{deserialize_content, parse_scenario};
use conclave_formats::replay::replay_until;
use conclave_learn::content::parse_json;
use conclave_learn::lesson::walkthrough::Walkthrough;
use conclave_render::figure::{FIGURE_WIDTH_PX, FigureStage, NARROW_FIGURE_WIDTH_PX};
use conclave_render::model::motion::collect_visible_messages;
use conclave_render::picture::{Boxes, Layers, Picture, StageOptions, StageState};
use conclave_test_support::{repo, sweep};
use conclave_text::catalog;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// A phone, a laptop with the side panel open, and a large display.
const SIZES: [(f64, f64); 3] = [(375.0, 432.0), (580.0, 570.0), (1_240.0, 800.0)];
/// Sizes that random runs are also checked at: a small phone, a phone held sideways, an embed, and half of Compare on a
/// phone.
const AWKWARD_SIZES: [(f64, f64); 4] = [(320.0, 300.0), (812.0, 260.0), (640.0, 380.0), (375.0, 210.0)];
/// Play's picture on a phone, on a small one and in landscape.
const PHONE_SIZES: [(f64, f64); 3] = [(390.0, 299.0), (360.0, 224.0), (319.0, 295.0)];
/// The stage of a lesson on a laptop and on a phone.
const LESSON_SIZES: [(f64, f64); 2] = [(875.0, 660.0), (375.0, 350.0)];
/// The most moments checked in one scripted run.
const MAX_MOMENTS: usize = 30;

#[derive(Default)]
struct Sweep {
    pictures: usize,
    problems: Vec<String>,
}

impl Sweep {
    fn check(&mut self, run: &str, sim: &dyn Simulation, sizes: &[(f64, f64)], options: &StageOptions) {
        let (mut state, mut messages) = (StageState::from_sim(sim), Vec::new());
        let boxes = Boxes::ALL.and(options.boxes);
        boxes.capture_values(sim, &mut state);
        collect_visible_messages(sim, sim.now(), &mut messages);
        for &(width, height) in sizes {
            let picture = Picture::new(state.clone(), &StageOptions { width, height, boxes, ..options.clone() });
            self.pictures += 1;
            let problems = checks::problems(&picture, &messages, sim.now());
            let locate = |problem| format!("{problem}: {run} at {} ms, {width} x {height}", sim.now() / MILLISECOND);
            self.problems.extend(problems.first().map(locate));
        }
    }

    /// Checks a run whenever its roles, statuses, links or rejected writes are in a combination not seen before.
    fn check_recording(&mut self, run: &str, recording: &Recording) {
        let mut sim = recording.scenario.open().expect("a valid scenario");
        let (options, mut seen) = (options_for(recording), BTreeSet::new());
        headless::run(sim.as_mut(), &mut Scheduler::new(recording), &recording.actions, 30 * SECOND, |sim| {
            let processes = sim.topology().all().map(|process| sim.node(process));
            let roles: Vec<_> = processes.map(|process| (process.role(), process.status() as u8)).collect();
            let stats = sim.store().stats;
            if seen.insert((roles, sim.network().cut_count, stats.rejected > 0, stats.corrupted > 0)) {
                self.check(run, sim, &SIZES, &options);
            }
            seen.len() < MAX_MOMENTS && sim.step_count() < 4_000
        });
    }

    /// Checks each step of a walkthrough at the exact moment where it pauses.
    fn check_steps(&mut self, file: &str, walkthrough: &Walkthrough) {
        for (number, stop) in (1..).zip(walkthrough.resolve_stops().expect(file)) {
            let recording = walkthrough.recording_at(number - 1);
            let moment = SeekTarget::Moment(Moment { at: stop.at, steps: stop.done });
            let player = replay_until(recording, moment).expect(file);
            self.check(&format!("{file}, step {number}"), player.sim(), &SIZES, &options_for(recording));
            let (step, usual) = (&walkthrough.steps[number - 1], options_for(recording));
            let own =
                StageOptions { layers: step.layers.unwrap_or(usual.layers), board_topic: step.board_topic, ..usual };
            self.check(&format!("{file}, step {number}"), player.sim(), &LESSON_SIZES, &own);
            self.problems.extend(check_presented(
                &format!("{file}, step {number}"),
                player.sim(),
                &options_for(recording),
            ));
        }
    }

    fn check_random_run(&mut self, algorithm: Algorithm, seed: u64) {
        let mut random = Random(seed * 977 + u64::from(algorithm.key()));
        let nodes = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 16, 25][(seed as usize * 5 + usize::from(algorithm.key())) % 12];
        let job = Job::BASIC[random.below(4)];
        let mut setup = Setup::default_for(algorithm).with_nodes(nodes).with_seed(seed).with_job(job);
        if seed.is_multiple_of(2) {
            setup.scenario.labels.nodes = (1..=nodes).map(|number| format!("zookeeper-{number}")).collect();
        }
        if seed % 4 >= 2 {
            add_custom_timing(&mut setup.scenario, seed);
        }
        let mut sim = setup.scenario.open().expect("a valid scenario");
        let options = StageOptions {
            layers: if seed.is_multiple_of(3) { Layers::ALL } else { Layers::default() },
            ..StageOptions::default()
        };
        let run = format!("{} with {nodes} nodes, seed {seed}", algorithm.id());
        let show = StageLayer::ALL.iter().map(|&(layer, _)| layer).filter(|_| random.below(4) > 0).collect();
        setup.scenario.figure = Some(Figure { show: Some(show), ..Figure::default() });
        let figure = FigureStage::new(&setup.scenario);
        let figure_sizes = [FIGURE_WIDTH_PX, NARROW_FIGURE_WIDTH_PX].map(|width| (width, figure.height()));
        sim.run_until(setup.first_election_time() + 20 * MILLISECOND);
        for _ in 0..8 {
            self.check(&format!("a figure of {run}"), sim.as_ref(), &figure_sizes, &figure.options(0.0, Boxes::NONE));
            self.check(&run, sim.as_ref(), &[&SIZES[..], &AWKWARD_SIZES].concat(), &options);
            self.check(&run, sim.as_ref(), &PHONE_SIZES, &StageOptions { is_phone: true, ..options.clone() });
            let fault = random.fault(sim.as_ref());
            sim.inject(Initiator::User, &fault);
            sim.run_until(sim.now() + random.below(700) as u64 * MILLISECOND);
        }
    }

    fn check_regions(&mut self) {
        let names = ["scheduler-primary-a", "scheduler-primary-b", "東京データベース", "Zürich", "db"];
        let system = |id, preset| Scenario { preset, ..Scenario::new(Algorithm::by_id(id).expect("an algorithm")) };
        let mut clusters = Vec::from([3, 5, 6, 9].map(|nodes| Scenario { nodes, ..Scenario::new(Algorithm::first()) }));
        for (id, preset, nodes) in
            [("lease", "patroni", 3), ("lease", "patroni", 5), ("zookeeper", "quick", 4), ("appointed", "quick", 8)]
        {
            clusters.push(Scenario { nodes, ..system(id, preset) });
        }
        for (layout, cluster) in
            sweep::sample(Layout::ALL.into_iter().flat_map(|layout| clusters.iter().map(move |one| (layout, one))), 11)
        {
            let (mut scenario, nodes) = (cluster.clone(), cluster.nodes);
            scenario.labels.nodes = names.into_iter().take(nodes.into()).map(String::from).collect();
            let scenario = layout.apply(&scenario).expect("enough nodes");
            let mut sim = scenario.open().expect("a valid scenario");
            let first = scenario.labels.regions.first().map_or(Target::Leader, |region| Target::Region(region.nodes));
            for fault in [Fault::Heal, Fault::Isolate(first), Fault::Rejoin(first), Fault::Crash(first)] {
                sim.inject(Initiator::User, &fault);
                for _ in 0..4 {
                    sim.run_until(sim.now() + 97 * MILLISECOND);
                    self.check(&format!("{layout:?}, {nodes} nodes"), sim.as_ref(), &SIZES, &StageOptions::default());
                }
            }
        }
    }
}

/// Gives some directed links their own delay, and the first node a timeout of its own.
fn add_custom_timing(scenario: &mut Scenario, seed: u64) {
    let (mut random, topology) = (Random(seed), scenario.topology());
    for _ in 0..6 {
        let [from, to] = [(); 2].map(|()| topology.process_at(random.below(topology.process_count())));
        let delay = (1 + random.below(120) as u64) * MILLISECOND;
        for (from, to) in [(from, to), (to, from)].into_iter().take(1 + random.below(2)).filter(|_| from != to) {
            scenario.set_link(from, to, LinkConfig { latency: Some((delay, delay)), loss: None });
        }
    }
    if let Some(field) = field_by_id(scenario.algorithm.fields(), "election_timeout") {
        let timeout = conclave_engine::sim::Value::Range(SECOND, 2 * SECOND);
        scenario.set_process_setting(topology.process_at(0), field.key, Some(timeout));
    }
}

/// Checks that a step that is presented on a 1920 x 1080 screen has no text under 28 px.
fn check_presented(run: &str, sim: &dyn Simulation, options: &StageOptions) -> Option<String> {
    const STAGE_PX: (f64, f64) = (1_330.0, 800.0);
    let options = StageOptions { width: STAGE_PX.0, height: STAGE_PX.1, boxes: Boxes::ALL, ..options.clone() };
    let picture = Picture::new(StageState::from_sim(sim), &options.for_presentation(1_920.0));
    let markup = picture.render(&[], sim.now());
    let sizes = markup.split("font-size=\"").skip(1).filter_map(|rest| rest.split('"').next()?.parse::<f64>().ok());
    let smallest = sizes.fold(f64::MAX, f64::min) * STAGE_PX.0 / picture.layout.bounds.w;
    let problem = (smallest < 28.0).then(|| format!("text of {smallest} px"));
    problem.or(checks::problems(&picture, &[], sim.now()).pop()).map(|problem| format!("{problem}: {run}, presented"))
}

fn options_for(recording: &Recording) -> StageOptions {
    let layers = if recording.scenario.involves_logs() { Layers::ALL } else { Layers::default() };
    StageOptions { layers, ..StageOptions::default() }
}

struct Random(u64);

impl Random {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % limit
    }

    fn fault(&mut self, sim: &dyn Simulation) -> Fault {
        let topology = sim.topology();
        let [one, other] = [(); 2].map(|()| Target::Process(topology.process_at(self.below(topology.process_count()))));
        match self.below(12) {
            0 => Fault::Crash(Target::Leader),
            1 => Fault::Crash(one),
            2 => Fault::Pause(Target::Leader),
            3 => Fault::Resume(Target::OldLeader, ResumeOrder::TimersFirst),
            4 => Fault::Isolate(one),
            5 => Fault::CutLink { from: one, to: other, both: self.below(2) == 0 },
            6 => Fault::Drift(one, 200_000),
            7 | 8 => Fault::Heal,
            _ => {
                let mut sides = vec![Vec::new(); 2 + self.below(2)];
                for slot in 0..topology.process_count() {
                    let side = self.below(sides.len());
                    sides[side].push(Target::Process(topology.process_at(slot)));
                }
                Fault::Partition(sides)
            }
        }
    }
}

/// Collects every object in a content file that has a scenario in its `run` field.
fn collect_runs<'a>(json: &'a Value, runs: &mut Vec<&'a Value>) {
    match json {
        Value::Object(fields) => {
            runs.extend(json["run"].is_object().then_some(json));
            fields.values().for_each(|value| collect_runs(value, runs));
        }
        Value::Array(items) => items.iter().for_each(|item| collect_runs(item, runs)),
        _ => {}
    }
}

/// The objects that have a `run` in the content files of `folder`, each with the path of its file.
fn content_runs(folder: &str) -> Vec<(String, Value)> {
    let mut found = Vec::new();
    for entry in repo::entries(folder) {
        let file = format!("{folder}/{}", entry.file_name().to_string_lossy());
        let (json, mut runs) = (serde_json::from_str(&repo::read(&file)).expect("JSON"), Vec::new());
        collect_runs(&json, &mut runs);
        found.extend(runs.into_iter().map(|run| (file.clone(), run.clone())));
    }
    found
}

fn lesson_recordings() -> Vec<(String, Recording)> {
    let runs: BTreeSet<(String, String)> =
        content_runs("assets/lessons").into_iter().map(|(file, json)| (file, json["run"].to_string())).collect();
    assert!(runs.len() > 25, "only {} runs were found in the lessons", runs.len());
    runs.iter().map(|(file, run)| (file.clone(), parse_scenario(run).expect(file))).collect()
}

/// The walkthroughs of the lessons, the lecture, the interview cards and the real systems.
fn walkthroughs() -> Vec<(String, Walkthrough)> {
    let mut walkthroughs = Vec::new();
    for (file, json) in ["assets/lessons", "assets/interview", "assets/wild"].into_iter().flat_map(content_runs) {
        let Some(steps) = json.get("steps").or(json.get("slides")) else { continue };
        let text = json!({ "run": json["run"], "steps": steps }).to_string();
        let walkthrough = deserialize_content(&parse_json(&text).expect("JSON")).expect(&file);
        walkthroughs.push((file, walkthrough));
    }
    assert!(walkthroughs.len() > 50, "only {} walkthroughs were found", walkthroughs.len());
    walkthroughs
}

#[test]
fn nothing_overlaps_in_any_run_size_or_language() {
    let runs: u64 = std::env::var("RUNS").map_or(sweep::size(1, 4), |runs| runs.parse().expect("RUNS is a number"));
    let builtins = BuiltinScenario::all().map(|entry| (entry.id.to_owned(), Recording::new(entry.scenario())));
    let homework = ("homework".to_owned(), parse_scenario(&repo::read("docs/examples/homework.yaml")).expect("a run"));
    let recordings: Vec<(String, Recording)> = builtins.chain(lesson_recordings()).chain([homework]).collect();
    let mut sim = Scenario::new(Algorithm::first()).open().expect("a valid scenario");
    sim.run_until(SECOND);
    checks::assert_detects_problems(&Picture::new(
        StageState::from_sim(sim.as_ref()),
        &StageOptions::sized(760.0, 570.0),
    ));
    let (walkthroughs, mut sweep) = (walkthroughs(), Sweep::default());
    for (round, language) in (0..).zip(["en", "de"]) {
        for name in catalog::NAMES {
            catalog::install(language, repo::read(&format!("locales/{language}/{name}.ftl")));
        }
        sweep::sample(&recordings, 20).for_each(|(name, recording)| sweep.check_recording(name, recording));
        sweep::sample(&walkthroughs, 10).for_each(|(file, walkthrough)| sweep.check_steps(file, walkthrough));
        for algorithm in sweep::sample(Algorithm::all(), 3) {
            (1..=runs).for_each(|seed| sweep.check_random_run(algorithm, round * runs + seed));
        }
        sweep.check_regions();
        sweep.check_designs();
        sweep.check_lock_servers();
        sweep.check_kafka();
        sweep.check_scorecards();
        sweep.check_values();
        sweep.check_random_systems();
    }
    assert!(sweep.pictures > sweep::size(200, 5_000), "only {} pictures were checked", sweep.pictures);
    let Sweep { pictures, problems } = sweep;
    let sample: Vec<&str> = problems.iter().step_by(problems.len() / 60 + 1).map(String::as_str).collect();
    assert!(
        problems.is_empty(),
        "{} of {pictures} pictures have problems, such as:\n{}",
        problems.len(),
        sample.join("\n")
    );
}
