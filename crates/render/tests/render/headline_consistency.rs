//! The stage and the headline never contradict each other, whichever faults occur.

use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{
    Fault, FencingMode, Initiator, Job, MILLISECOND, ProcessId, ResumeOrder, Simulation, Status, Target,
};
use conclave_formats::Setup;
use conclave_render::model::scene::Scene;
use conclave_render::model::{NodeModel, build_tally};
use conclave_text::Words;
use conclave_text::headline::{Severity, headline};

/// Picks a fault that a user might inject, based on the random number `bits`.
fn random_fault(sim: &dyn Simulation, bits: u64) -> Fault {
    let nodes: Vec<ProcessId> = sim.topology().nodes().collect();
    let target = Target::Process(nodes[(bits / 8) as usize % nodes.len()]);
    let side = nodes.iter().take(1 + (bits / 64) as usize % nodes.len()).map(|&node| Target::Process(node)).collect();
    match bits % 8 {
        0 => Fault::Crash(target),
        1 => Fault::Restart(target),
        2 => Fault::Pause(target),
        3 => Fault::Resume(target, ResumeOrder::TimersFirst),
        4 => Fault::Isolate(target),
        5 => Fault::Partition(vec![Vec::new(), side]),
        6 => Fault::TimeoutNow(target),
        _ => Fault::Heal,
    }
}

fn assert_consistent(sim: &dyn Simulation, words: &Words, context: &str) {
    let (head, scene) = (headline(words, sim), Scene::from_sim(sim));
    let context = format!("{context}, {} ms: {} {}", sim.now() / MILLISECOND, head.title, head.details);
    let is_leader = |node: &&NodeModel| node.status != Status::Down && node.role_state.role == Role::Leader;
    let nodes = || scene.nodes.iter().filter(|node| node.process.is_some_and(ProcessId::is_node));
    let leaders = nodes().filter(is_leader).count();
    match head.severity {
        Severity::SplitBrain => assert!(leaders > 1, "only {leaders} on the stage; {context}"),
        Severity::Normal if head.title.starts_with("Fencing stopped") => assert!(sim.store().stats.rejected > 0),
        Severity::Normal => {
            assert!(leaders < 2 || head.title.contains(" leaders: "), "{leaders} on the stage; {context}")
        }
        _ => {}
    }
    assert!(head.severity != Severity::Corruption || sim.store().stats.corrupted > 0, "{context}");
    let network = sim.network();
    let tally_of = |node: &NodeModel| {
        let process = node.process.filter(|_| node.status != Status::Down)?;
        let inspection = sim.inspect(process);
        inspection.quorum.as_ref().map(|votes| build_tally(sim, process, &inspection, votes))
    };
    for (node, tally) in nodes().filter_map(|node| Some((node, tally_of(node)?))) {
        let (by, is_up) = (node.process.expect("a node"), node.status == Status::Up);
        let reported = head.details.split_once(&format!("{by} has ")).map(|(_, reported)| reported);
        let reported =
            reported.and_then(|reported| reported.split(|ch: char| !ch.is_ascii_digit()).next()?.parse().ok());
        assert!(
            reported.is_none_or(|reported: usize| reported == tally.granted()),
            "{} votes on the stage; {context}",
            tally.granted()
        );
        if is_leader(&node) && is_up && head.details.contains("can reach a quorum") {
            assert_eq!(
                head.details.contains(&format!("Only {by} can reach")),
                !tally.lacks_quorum,
                "tally of {by}; {context}"
            );
        }
    }
    for link in scene.links.iter().filter(|link| link.a.is_node() && link.b.is_node()) {
        let side = |process| network.groups.iter().position(|group| group.contains(&process));
        if let (Some(side_a), Some(side_b)) = (side(link.a), side(link.b)) {
            assert!(
                side_a == side_b || link.cut_a_to_b && link.cut_b_to_a,
                "{link:?} crosses the partition; {context}"
            );
        }
    }
    for node in nodes() {
        let process = node.process.expect("a node");
        for &follower in node.followers.iter().flatten() {
            assert!(!network.is_cut(process, follower), "{follower} cannot follow {process}; {context}");
            let status = sim.node(follower).status();
            assert!(status != Status::Down, "{follower} is down and follows {process}; {context}");
        }
        if head.title == format!("No node hears from {process}") && node.status != Status::Down {
            assert!(node.followers.as_ref().is_none_or(Vec::is_empty), "{:?}; {context}", node.followers);
        }
        if let Some(tally) = tally_of(node) {
            let counted = node.tally.map(|(taken, needed)| (usize::from(taken), needed));
            if is_leader(&node) {
                // A leader's seats omit the followers that it can no longer reach.
                assert!(counted.is_some_and(|(taken, _)| taken >= tally.granted()), "tally of {process}; {context}");
                assert!(!tally.lacks_quorum || tally.granted() < tally.needed.into(), "tally of {process}; {context}");
            } else {
                assert_eq!(counted, Some((tally.granted(), tally.needed)), "tally of {process}; {context}");
            }
        }
    }
}

#[test]
fn stage_and_headline_agree_in_random_runs() {
    for algorithm in Algorithm::all() {
        let words = Words::for_algorithm(algorithm.id());
        for seed in 1..=7 {
            // Three to nine nodes. In every other run, leaders write to a store, with or without fencing.
            let setup =
                Setup { scenario: Scenario { seed, nodes: 2 + seed as u8, ..Scenario::new(algorithm) }, builtin: None };
            let setup = if seed % 2 == 0 { setup.with_job(Job::Database) } else { setup };
            let mut scenario = setup.scenario;
            if seed % 4 == 0 {
                scenario.store.fencing = FencingMode::Off;
            }
            let mut sim = scenario.open_with_history(1).expect("valid scenario");
            let mut rng = seed.wrapping_mul(0x9E37_79B9_7F4A_7C15);
            for _ in 0..40 {
                rng = rng.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
                let until = sim.now() + (20 + (rng >> 40) % 400) * MILLISECOND;
                sim.run_until(until);
                assert_consistent(sim.as_ref(), &words, &format!("{}, seed {seed}", algorithm.id()));
                let fault = random_fault(sim.as_ref(), rng >> 20);
                sim.inject(Initiator::User, &fault);
                assert_consistent(sim.as_ref(), &words, &format!("{}, seed {seed}, after {fault:?}", algorithm.id()));
            }
        }
    }
}
