//! The pictures that have an app, invoices or payments.

use crate::{AWKWARD_SIZES, Random, SIZES, Sweep};
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Initiator, SECOND};
use conclave_formats::document::parse_scenario;
use conclave_learn::design::Design;
use conclave_render::figure::{FIGURE_WIDTH_PX, FigureStage, NARROW_FIGURE_WIDTH_PX};
use conclave_render::picture::{Boxes, Picture, ServiceInterior, StageOptions, StageState, SystemView, labels_in};
use conclave_test_support::scenario_run::open_document;
use conclave_test_support::{repo, sweep};
use conclave_text::{Names, t};

/// A design's stage in windows of 390 x 664, 1024 x 640 and 1280 x 800.
const ROOMY_SIZES: [(f64, f64); 3] = [(390.0, 312.0), (640.0, 540.0), (860.0, 700.0)];
/// Also in windows of 360 x 560, 664 x 340 and 640 x 400, where the service may have no room for its countdown.
const WINDOW_SIZES: [(f64, f64); 6] =
    [ROOMY_SIZES[0], ROOMY_SIZES[1], ROOMY_SIZES[2], (360.0, 290.0), (344.0, 295.0), (340.0, 355.0)];

const CLUSTERS: [&str; 7] = [
    "algorithm: lease, settings: { preset: patroni }",
    "algorithm: lease, settings: { preset: patroni }, app: true",
    "algorithm: kafka, app: true",
    "algorithm: raft, app: true",
    "algorithm: zab, app: true",
    "algorithm: lease, work: { job: invoices, pace: 1s }",
    "algorithm: zookeeper, work: { job: payments }",
];

impl Sweep {
    /// Every beat has the fixed layout, and none of its text or names is shortened.
    pub fn check_designs(&mut self) {
        for id in ["fail-over", "scheduler", "lock-service", "kafka"] {
            let design = Design::parse(&repo::read(&format!("assets/designs/{id}.en.json"))).unwrap();
            for (index, part) in design.parts.iter().enumerate() {
                for option in 0..part.options.len() {
                    let trial = design.trial(index, option).unwrap();
                    let mut player = Player::without_timeline(trial.recording).unwrap();
                    for stop in trial.beats.iter().chain([&trial.end]) {
                        player.advance(stop.at - player.now());
                        self.check_beat(
                            &format!("{id}, part {index}, option {option}"),
                            &player,
                            &WINDOW_SIZES,
                            part.service_interior(option),
                        );
                    }
                }
            }
        }
    }

    /// The box shows the servers and their note, and still has the holder and the countdown.
    pub fn check_lock_servers(&mut self) {
        let design = Design::parse(&repo::read("assets/designs/lock-service.en.json")).unwrap();
        let cases = [
            (ServiceInterior::PrimaryAndReplica, vec![t!("system-service-primary"), t!("system-service-replica")]),
            (ServiceInterior::FiveMasters, vec![t!("system-service-masters"), "1", "2", "3", "4", "5"]),
        ];
        for (part, (service, servers)) in cases.into_iter().enumerate() {
            let trial = design.trial(part, 0).unwrap();
            let mut player = Player::without_timeline(trial.recording).unwrap();
            for stop in trial.beats.iter().chain([&trial.end]) {
                player.advance(stop.at - player.now());
                for picture in self.check_beat(&format!("{service:?}"), &player, &ROOMY_SIZES, service) {
                    let labels = labels_in(&picture.hub);
                    let has = |text: &str| labels.iter().any(|label| label.text == text);
                    let holders = ["worker-1", "worker-2"].map(|node| t!("stage-lease-held", node));
                    let is_held = holders.iter().any(|holder| has(holder));
                    assert!(
                        servers.iter().all(|server| has(server)) && has(t!("system-service-simulated")),
                        "{labels:?}"
                    );
                    assert!(is_held || has(t!("stage-lease-free")), "{labels:?}");
                    assert!(!is_held || !labels_in(&picture.countdown(player.now())).is_empty(), "{labels:?}");
                    assert!(labels.iter().all(|label| label.font.size >= 12.0), "{labels:?}");
                }
            }
        }
    }

    /// No broker's label is left out for lack of room.
    pub fn check_kafka(&mut self) {
        let scripts = [
            "{ at: 9s, power_off: 1 }",
            "{ at: 9s, pause: 1 }",
            "{ at: 9s, partition: [[], [1]] }",
            "{ at: 9s, power_off: 2 }, { at: 9s, pause: 3 }",
            "{ at: 9s, partition: [[], [2, 3]] }, { at: 31s, power_off: 1 }, { at: 32s, heal: true }",
        ];
        let settings = ["min_insync: 2", "min_insync: 3", "min_insync: 1, unclean: true", "acks_all: false"];
        for (script, settings) in sweep::sample(scripts.into_iter().flat_map(|it| settings.map(|other| (it, other))), 3)
        {
            let run = format!(
                "{{ algorithm: kafka, nodes: [broker-1, broker-2, broker-3], settings: {{ preset: kafka_4, {settings} }},
                  network: {{ latency: 1ms }}, app: {{ preset: kafka, pace: 2s, timeout: 5s }}, script: [{script}] }}"
            );
            let mut player = open_document(&run);
            for _ in 0..8 {
                player.advance(7 * SECOND);
                for picture in self.check_beat(&run, &player, &WINDOW_SIZES, ServiceInterior::Plain) {
                    for node in &picture.nodes {
                        let is_stopped = !player.sim().node(node.place.process).is_up();
                        assert!(labels_in(&node.note).len() >= 2 - usize::from(is_stopped), "{:?}: {run}", node.note);
                    }
                }
            }
        }
    }

    /// The worst runs of each scorecard, with the recommended design and with one choice changed.
    pub fn check_scorecards(&mut self) {
        for id in ["fail-over", "scheduler", "lock-service", "kafka"] {
            let design = Design::parse(&repo::read(&format!("assets/designs/{id}.en.json"))).unwrap();
            let scorecard = &design.scorecard;
            let designs = scorecard.single_changes(&scorecard.recommended());
            let cases = designs.iter().flat_map(|choices| scorecard.failures.iter().map(move |it| (choices, it)));
            for (choices, failure) in sweep::sample(cases, 4) {
                let cell = design.row(choices, failure).unwrap().cells[0];
                let trial = design.worst_run(choices, failure, &scorecard.targets[0], cell).unwrap();
                let run = format!("{id}, {}, {:?}", failure.id, scorecard.ids(choices));
                let mut player = Player::without_timeline(trial.recording).unwrap();
                for beat in trial.beats.iter().chain([&trial.end]) {
                    player.advance(beat.at - player.now());
                    self.check_beat(&run, &player, &WINDOW_SIZES, scorecard.service_interior(choices));
                }
            }
        }
    }

    /// Returns the picture at each of the `sizes`.
    fn check_beat(
        &mut self,
        run: &str,
        player: &Player,
        sizes: &[(f64, f64)],
        service: ServiceInterior,
    ) -> Vec<Picture> {
        let system = SystemView { service, ..SystemView::responsive() };
        let options = StageOptions { boxes: Boxes::ALL, system, ..StageOptions::default() };
        self.check(run, player.sim(), sizes, &options);
        let mut pictures = Vec::new();
        for &(width, height) in sizes {
            let options = StageOptions { width, height, ..options.clone() };
            let picture = Picture::new(StageState::from_sim(player.sim()), &options);
            assert!(picture.layout.is_fixed(), "{run}, {width} x {height}");
            let labels =
                [&picture.system, &picture.store, &picture.backdrop].into_iter().flat_map(|marks| labels_in(marks));
            let shortened = labels.filter(|label| label.text.contains('…'));
            self.problems.extend(shortened.map(|label| format!("{:?} is shortened: {run}, {width}", label.text)));
            for node in &picture.nodes {
                let name = Names::from_sim(player.sim()).of(node.place.process);
                let mut labels = labels_in(&node.text).into_iter().chain(labels_in(&picture.system));
                if !labels.any(|label| label.text == name) {
                    self.problems.push(format!("{name} lacks its whole name: {run}, {width}"));
                }
            }
            pictures.push(picture);
        }
        pictures
    }

    pub fn check_random_systems(&mut self) {
        let cases = CLUSTERS.into_iter().flat_map(|cluster| [1, 2, 3, 4, 5, 7].map(|nodes| (cluster, nodes)));
        for (cluster, nodes) in sweep::sample(cases, 5) {
            let run = format!("{{ {cluster}, nodes: {nodes} }}");
            let scenario = parse_scenario(&run).unwrap().scenario;
            let figure = FigureStage::new(&scenario);
            let figure_sizes = [FIGURE_WIDTH_PX, NARROW_FIGURE_WIDTH_PX].map(|width| (width, figure.height()));
            let mut sim = scenario.open_with_history(100).unwrap();
            let mut random = Random(nodes);
            for _ in 0..6 {
                sim.run_until(sim.now() + (1 + random.below(20) as u64) * SECOND);
                self.check(&run, sim.as_ref(), &[&SIZES[..], &AWKWARD_SIZES].concat(), &StageOptions::default());
                self.check(
                    &format!("a figure of {run}"),
                    sim.as_ref(),
                    &figure_sizes,
                    &figure.options(0.0, Boxes::NONE),
                );
                let fault = random.fault(sim.as_ref());
                sim.inject(Initiator::User, &fault);
            }
        }
    }
}
