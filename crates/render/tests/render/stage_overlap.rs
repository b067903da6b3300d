//! Stage elements never overlap, for any protocol, fault or window size.
//!
//! Set `RUNS=200` to check more random runs.
#![allow(clippy::disallowed_methods, reason = "reads the RUNS environment variable")]

use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::network::message::MessageKind;
use conclave_engine::sim::{Fault, Initiator, Job, MILLISECOND, ProcessId, ResumeOrder, Target};
use conclave_formats::Setup;
use conclave_render::stage::layout::{Layout, NodeSpot, StageConfig};
use conclave_render::stage::motion::{VisibleMessage, collect_visible_messages};
use conclave_render::stage::scene::Scene;
use conclave_render::stage::{
    MessageSprite, Obstacles, PartitionModel, Point, Rect, layout_partition, place_tallies, recovery_button_rect,
    render_node_body, tally_rects,
};
use conclave_test_support::cluster::ms;
use conclave_test_support::scenario_run::ScenarioRun;

/// Stage sizes in the Play view, from a phone to a large display, in sixteenths of a rem.
const STAGE_SIZES: [(f64, f64); 15] = [
    (320.0, 250.0),
    (360.0, 300.0),
    (375.0, 345.0),
    (430.0, 420.0),
    (485.0, 373.0),
    (600.0, 330.0),
    (640.0, 430.0),
    (768.0, 560.0),
    (812.0, 280.0),
    (1_024.0, 470.0),
    (1_180.0, 430.0),
    (1_280.0, 588.0),
    (1_440.0, 690.0),
    (1_920.0, 640.0),
    (1_920.0, 868.0),
];

fn next_random(rng: &mut u64) -> u64 {
    *rng = rng.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
    *rng >> 33
}

/// Samples points along the lines and curves of an SVG path. An arc contributes only its endpoints.
fn sample_path(path: &str) -> Vec<Point> {
    let mut points: Vec<Point> = Vec::new();
    for pair in path.split_inclusive(|ch: char| ch.is_ascii_alphabetic()).collect::<Vec<_>>().windows(2) {
        let command = pair[0].chars().next_back().unwrap_or(' ');
        let numbers: Vec<f64> =
            pair[1].trim_end_matches(char::is_alphabetic).split_whitespace().filter_map(|n| n.parse().ok()).collect();
        match (command, &numbers[..]) {
            ('M', [x, y]) => points.push(Point::new(*x, *y)),
            ('L', [x, y]) => {
                let (from, to) = (*points.last().expect("a start"), Point::new(*x, *y));
                points.extend((1..=12).map(|step| from.lerp(to, f64::from(step) / 12.0)));
            }
            ('A', [.., x, y]) => points.push(Point::new(*x, *y)),
            ('C', [ax, ay, bx, by, x, y]) => {
                let (from, a, b, to) =
                    (*points.last().expect("a start"), Point::new(*ax, *ay), Point::new(*bx, *by), Point::new(*x, *y));
                points.extend((1..=12).map(|step| {
                    let t = f64::from(step) / 12.0;
                    let (p0, p1, p2) = (from.lerp(a, t), a.lerp(b, t), b.lerp(to, t));
                    p0.lerp(p1, t).lerp(p1.lerp(p2, t), t)
                }));
            }
            _ => {}
        }
    }
    points
}

fn stage_configs(nodes: u8, servers: u8) -> impl Iterator<Item = StageConfig> {
    STAGE_SIZES.into_iter().flat_map(move |(width, height)| {
        [(false, false), (true, false), (false, true)].map(|(store, projector)| StageConfig {
            width,
            height,
            nodes,
            servers,
            store,
            projector,
            legend: true,
            headline: true,
            ..StageConfig::default()
        })
    })
}

/// Fails if there are any overlaps, and lists the first 40.
fn assert_no_overlaps(problems: &[String]) {
    let first = problems.iter().take(40).cloned().collect::<Vec<_>>().join("\n");
    assert!(problems.is_empty(), "{} overlaps:\n{first}", problems.len());
}

#[test]
fn partition_lines_avoid_nodes_and_the_headline() {
    let mut problems = Vec::new();
    for nodes in 3..=9_u8 {
        for config in stage_configs(nodes, 0) {
            let layout = Layout::new(config);
            for mask in 1..1_u32 << (nodes - 1) {
                let (left, right): (Vec<ProcessId>, Vec<ProcessId>) =
                    (1..=nodes).map(ProcessId::Node).partition(|process| mask & 1 << (process.number() - 1) != 0);
                let context = format!("{} x {}, {nodes} nodes, {left:?}", config.width, config.height);
                let divider = layout_partition(&PartitionModel { groups: vec![left, right], since: Some(1) }, &layout);
                let line: Vec<Point> = divider.paths.iter().flat_map(|path| sample_path(path)).collect();
                let in_node =
                    |at: &Point| layout.spots.iter().any(|spot| spot.center.distance(*at) < spot.radius + 2.0);
                let in_headline = |at: &Point| layout.headline.is_some_and(|rect| rect.intersects_circle(*at, 1.0));
                problems.extend(line.is_empty().then(|| format!("no line: {context}")));
                problems
                    .extend(line.iter().find(|at| in_node(at)).map(|at| format!("through a node: {context}, {at:?}")));
                problems.extend(
                    line.iter().find(|at| in_headline(at)).map(|at| format!("through the headline: {context}, {at:?}")),
                );
            }
        }
    }
    assert_no_overlaps(&problems);
}

#[test]
fn recovery_button_stays_on_stage_and_clear_of_nodes_and_labels() {
    let mut problems = Vec::new();
    for (nodes, servers) in (3..=9_u8).flat_map(|nodes| [(nodes, 0), (nodes, 1), (nodes, 3)]) {
        for config in stage_configs(nodes, servers) {
            let layout = Layout::new(config);
            for slot in 0..usize::from(nodes) {
                let Some(rect) = recovery_button_rect(&layout, slot) else { continue };
                let context = format!("{} x {}, {nodes} nodes, N{}", config.width, config.height, slot + 1);
                let others = || layout.spots.iter().enumerate().filter(|(other, _)| *other != slot);
                let covers = others().any(|(_, other)| rect.intersects_circle(other.center, other.radius));
                problems.extend(covers.then(|| format!("on another node: {context}")));
                // With more than six nodes, only the selected node has a label beside it.
                let labeled = layout.spots.iter().enumerate().filter(|(other, _)| *other == slot || nodes < 7);
                let label =
                    labeled.filter_map(|(_, spot)| spot.block).find(|(label, _)| label.intersects(rect.inflate(4.0)));
                problems
                    .extend(label.map(|(label, _)| format!("{rect:?} is close to the label in {label:?}: {context}")));
                problems.extend((rect.bottom() > config.height).then(|| format!("below the stage: {context}")));
            }
        }
    }
    assert_no_overlaps(&problems);
}

fn random_fault(nodes: u8, rng: &mut u64) -> Fault {
    let target = Target::Process(ProcessId::Node(1 + (next_random(rng) % u64::from(nodes)) as u8));
    // A random subset of the nodes forms one side. The service processes stay with the other side.
    let mask = next_random(rng);
    let side =
        (1..=nodes).filter(|node| mask >> node & 1 == 1).map(|node| Target::Process(ProcessId::Node(node))).collect();
    match next_random(rng) % 9 {
        0 => Fault::Crash(target),
        1 => Fault::Restart(target),
        2 => Fault::Pause(target),
        3 => Fault::Resume(target, ResumeOrder::TimersFirst),
        4 => Fault::Isolate(target),
        5 => Fault::Partition(vec![Vec::new(), vec![target, Target::Leader]]),
        6 => Fault::TimeoutNow(target),
        7 => Fault::Partition(vec![Vec::new(), side]),
        _ => Fault::Heal,
    }
}

/// The width and height of a message's speech bubble, if it has one.
fn bubble_size(glyph: &str) -> Option<(f64, f64)> {
    let number_after = |marker: &str| glyph.split_once(marker)?.1.split(['"', ')']).next()?.parse::<f64>().ok();
    let scale = glyph.starts_with("<g class=\"speech").then(|| number_after("scale("))??;
    Some((number_after(" width=\"")? * scale, 32.0 * scale))
}

/// Finds tallies, messages and labels that overlap a node, the headline or each other, and node text that had to be
/// squeezed.
fn find_overlaps(
    scene: &Scene,
    in_flight: &[VisibleMessage],
    kinds: &'static [MessageKind],
    config: StageConfig,
) -> Vec<String> {
    let mut layout = Layout::new(config);
    let bodies = scene.nodes.iter().zip(&layout.spots).map(|(node, spot)| render_node_body(node, spot));
    let mut problems: Vec<String> = bodies.filter(|body| body.contains("textLength")).collect();
    let mut occupied: Vec<Rect> = Vec::new();
    let mut occupy = |rect: Rect, name: &str| {
        let node = layout.spots.iter().position(|spot| rect.intersects_circle(spot.center, spot.radius));
        problems.extend(node.map(|slot| format!("{name} on node {}", slot + 1)));
        problems.extend(
            layout.headline.filter(|headline| headline.intersects(rect)).map(|_| format!("{name} on the headline")),
        );
        problems.extend(occupied.iter().any(|other| other.intersects(rect)).then(|| format!("{name} on other text")));
        occupied.push(rect);
    };
    let divider = layout_partition(&scene.partition, &layout);
    let placed_tallies =
        scene.tallies.as_ref().map_or(Vec::new(), |tallies| place_tallies(tallies, &layout, &divider.obstacles()));
    placed_tallies.iter().for_each(|placed| occupy(placed.rect, &placed.labels.join("; ")));
    let line: Vec<Point> = divider.paths.iter().flat_map(|path| sample_path(path)).collect();
    let on_line = placed_tallies.iter().filter(|tally| line.iter().any(|at| tally.rect.intersects_circle(*at, 1.0)));
    problems.extend(on_line.map(|tally| format!("the partition line runs behind {:?}", tally.labels)));
    layout.tally_rects = placed_tallies.iter().map(|tally| tally.rect).collect();
    let mut labels: Vec<Rect> = Vec::new();
    for message in in_flight {
        let sprite = MessageSprite::new(message, in_flight, &layout, &labels, kinds);
        labels.extend(sprite.label);
        let point_at = |step: i32| sprite.track.point_at(f64::from(step) / 20.0);
        let ends = [message.id.from, message.id.to];
        let crossed = scene.nodes.iter().zip(&layout.spots).find(|(node, spot)| {
            node.process.is_some_and(|process| process.is_node() && !ends.contains(&process))
                && (1..20).any(|step| point_at(step).distance(spot.center) < spot.radius)
        });
        problems.extend(crossed.map(|(node, _)| format!("{} to {} through {:?}", ends[0], ends[1], node.process)));
        if let Some((width, height)) = bubble_size(&sprite.glyph) {
            let bubble_at = |step: i32| {
                let at = sprite.track.point_at(sprite.clamp_to_bubble_range(f64::from(step) / 16.0));
                Rect::from_center(at, width, height)
            };
            let covered =
                |rect: Rect| layout.spots.iter().position(|spot| rect.intersects_circle(spot.center, spot.radius));
            let covered = (0..=16).map(bubble_at).find_map(covered);
            let hits_tally =
                (0..=16).map(bubble_at).any(|rect| placed_tallies.iter().any(|tally| tally.rect.intersects(rect)));
            problems.extend(hits_tally.then(|| format!("{} to {} has its bubble behind a tally", ends[0], ends[1])));
            problems
                .extend(covered.map(|slot| format!("{} to {} has its bubble on node {}", ends[0], ends[1], slot + 1)));
        }
        let in_headline =
            (1..20).any(|step| layout.headline.is_some_and(|rect| rect.intersects_circle(point_at(step), 1.0)));
        problems.extend(in_headline.then(|| format!("{} to {} through the headline", ends[0], ends[1])));
    }
    let mut indexed = labels.iter().enumerate();
    let is_disjoint = indexed.all(|(index, label)| !labels[..index].iter().any(|other| other.intersects(*label)));
    problems.extend((!is_disjoint).then(|| "message labels overlap".to_owned()));
    let on_node = |label: &&Rect| layout.spots.iter().any(|spot| label.intersects_circle(spot.center, spot.radius));
    problems.extend(labels.iter().find(on_node).map(|label| format!("message label on a node: {label:?}")));
    problems
}

#[test]
fn joint_consensus_tally_is_beside_its_node_or_names_it() {
    let mut run = ScenarioRun::builtin("raft-two-majorities");
    let (mut problems, mut checked) = (Vec::new(), 0);
    for at_ms in (2_000..4_500).step_by(50) {
        run.run_until(ms(at_ms));
        let Some(tallies) = Scene::from_sim(run.sim.as_ref()).tallies else { continue };
        for config in stage_configs(5, 0).flat_map(|config| [config, StageConfig { logs: true, ..config }]) {
            let layout = Layout::new(config);
            for placed in place_tallies(&tallies, &layout, &Obstacles::default()) {
                let own = &layout.spots[usize::from(placed.owner().number()) - 1];
                let touches =
                    |rect: Rect, spot: &NodeSpot| rect.intersects_circle(spot.center, spot.outer_radius() + 10.0);
                let touches_other = |spot: &NodeSpot| spot != own && touches(placed.seats_rect(), spot);
                let is_beside = touches(placed.rect, own) && !layout.spots.iter().any(touches_other);
                let is_named = placed.labels.iter().any(|words| words.contains(&placed.owner().to_string()));
                checked += 1;
                problems.extend((!is_beside && !is_named).then(|| {
                    format!(
                        "{} x {} at {at_ms}: {:?} of {}",
                        config.width,
                        config.height,
                        placed.labels,
                        placed.owner()
                    )
                }));
            }
        }
    }
    assert!(checked > 1_000, "{checked} tallies");
    assert_no_overlaps(&problems);
}

#[test]
fn at_least_one_concurrent_vote_request_has_a_speech_bubble() {
    let mut problems = Vec::new();
    for (seed, candidates) in (1..=3).flat_map(|seed| (2..=5_u8).map(move |candidates| (seed, candidates))) {
        let scenario = Scenario { seed, ..Scenario::new(Algorithm::by_id("raft").expect("raft")) };
        let mut sim = scenario.open().expect("valid scenario");
        for node in (0..candidates).map(|node| ProcessId::Node(1 + (node + seed as u8) % 5)) {
            sim.inject(Initiator::User, &Fault::TimeoutNow(Target::Process(node)));
        }
        sim.run_until(sim.now() + 2 * MILLISECOND);
        let tallies = Scene::from_sim(sim.as_ref()).tallies.expect("tallies");
        let mut in_flight = Vec::new();
        collect_visible_messages(sim.kernel(), sim.now(), &mut in_flight);
        for config in stage_configs(5, 0) {
            let mut layout = Layout::new(config);
            layout.tally_rects = tally_rects(&tallies, &layout, &Obstacles::default());
            let has_bubble = |message| {
                bubble_size(&MessageSprite::new(message, &in_flight, &layout, &[], sim.message_kinds()).glyph).is_some()
            };
            let context = format!("{candidates} candidates in {} x {}, seed {seed}", config.width, config.height);
            problems.extend((!in_flight.iter().any(has_bubble)).then_some(context));
        }
    }
    assert_no_overlaps(&problems);
}

#[test]
fn random_runs_have_no_overlapping_text() {
    let runs = std::env::var("RUNS").ok().and_then(|runs| runs.parse().ok()).unwrap_or(1);
    let mut problems = Vec::new();
    for algorithm in Algorithm::all() {
        for (seed, nodes) in (1..=runs).flat_map(|seed| (3..=9_u8).map(move |nodes| (seed, nodes))) {
            let setup = Setup { scenario: Scenario { seed, nodes, ..Scenario::new(algorithm) }, builtin: None };
            let setup = if nodes % 2 == 1 { setup.with_job(Job::Database) } else { setup };
            let mut sim = setup.scenario.open().expect("valid scenario");
            let mut rng = seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) + u64::from(nodes);
            for _ in 0..8 {
                let until = sim.now() + (20 + next_random(&mut rng) % 400) * MILLISECOND;
                sim.run_until(until);
                sim.inject(Initiator::User, &random_fault(nodes, &mut rng));
                sim.run_until(until + 12 * MILLISECOND);
                let scene = Scene::from_sim(sim.as_ref());
                let mut in_flight = Vec::new();
                collect_visible_messages(sim.kernel(), sim.now(), &mut in_flight);
                // Check each moment in every seventh stage configuration.
                let first = next_random(&mut rng) as usize % 7;
                for config in stage_configs(nodes, sim.kernel().topology.servers).skip(first).step_by(7) {
                    let context =
                        format!("{}, seed {seed}, {nodes} nodes, {} x {}", algorithm.id(), config.width, config.height);
                    let overlaps = find_overlaps(&scene, &in_flight, sim.message_kinds(), config);
                    problems.extend(overlaps.into_iter().map(|overlap| format!("{context}: {overlap}")));
                }
            }
        }
    }
    assert_no_overlaps(&problems);
}
