//! The stage says what is happening, and its places stay put.

use conclave_engine::scenarios::StageLayer;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{MILLISECOND, Micros, ProcessId, SECOND, Simulation};
use conclave_formats::document::parse_scenario;
use conclave_render::model::motion::{VisibleMessage, collect_visible_messages};
use conclave_render::picture::{Boxes, Layers, Mark, Picture, StageOptions, StageState, labels_in, render_marks};
use conclave_test_support::scenario_run::{ScenarioRun, builtin_scenario, ms, n};

pub fn laptop() -> StageOptions {
    StageOptions { boxes: Boxes::ALL, ..StageOptions::sized(760.0, 570.0) }
}

pub fn run(scenario: &str, until: Micros) -> ScenarioRun {
    let mut run = ScenarioRun::new(&parse_scenario(scenario).expect("a valid scenario").scenario);
    run.run_until(until);
    run
}

pub fn picture(sim: &dyn Simulation, options: &StageOptions) -> Picture {
    Picture::new(StageState::from_sim(sim), options)
}

pub fn messages(sim: &dyn Simulation) -> Vec<VisibleMessage> {
    let mut messages = Vec::new();
    collect_visible_messages(sim, sim.now(), &mut messages);
    messages
}

pub fn texts(marks: &[Mark]) -> Vec<&str> {
    labels_in(marks).into_iter().map(|label| label.text.as_str()).collect()
}

fn note(picture: &Picture, process: ProcessId) -> Vec<&str> {
    texts(&picture.nodes.iter().find(|node| node.place.process == process).expect("that node").note)
}

#[test]
fn a_partition_shows_both_leaders_and_which_one_has_a_quorum() {
    let mut run = ScenarioRun::builtin("raft-minority-writes");
    run.run_until(ms(1_700));
    for options in [laptop(), StageOptions::sized(375.0, 432.0)] {
        let picture = picture(run.sim.as_ref(), &options);
        assert_eq!(texts(&picture.backdrop), ["Minority: 2 of 5", "Majority: 3 of 5"]);
        assert_eq!(note(&picture, n(1)), ["still thinks it leads", "can't commit"]);
        assert_eq!(note(&picture, n(5)), ["has a quorum"], "tokens appear only with fencing");
        let writers = picture.links.iter().filter(|link| link.model.b == ProcessId::Store).map(|link| link.model.a);
        assert_eq!(writers.collect::<Vec<_>>(), [n(1), n(5)]);
    }
}

/// The number of filled and of empty vote boxes.
fn vote_boxes(marks: &[Mark]) -> (usize, usize) {
    let markup = render_marks(marks);
    (markup.matches(" st-vote").count(), markup.matches("st-no-vote").count())
}

#[test]
fn a_vote_box_fills_when_its_vote_arrives() {
    let (mut run, mut seen) = (run("{algorithm: raft, script: [{at: 10ms, timeout_now: 1}]}", ms(11)), Vec::new());
    while run.leaders().is_empty() {
        seen.push(vote_boxes(&picture(run.sim.as_ref(), &laptop()).nodes[0].votes));
        run.sim.step();
    }
    seen.dedup();
    assert_eq!(seen, [(1, 2), (2, 1)]);
}

#[test]
fn only_the_links_of_the_leader_are_dark() {
    let run = run("{algorithm: raft, script: [{at: 10ms, timeout_now: 1}, {at: 500ms, crash: 5}]}", SECOND);
    let picture = picture(run.sim.as_ref(), &laptop());
    let dark = picture.links.iter().filter(|link| !render_marks(&link.marks).contains("st-idle"));
    assert_eq!(dark.map(|link| (link.model.a, link.model.b)).collect::<Vec<_>>(), [2, 3, 4].map(|b| (n(1), n(b))));
    assert!(picture.links.len() == 10 && picture.links.iter().all(|link| link.is_lit));
}

#[test]
fn every_candidate_in_a_nine_way_split_has_its_own_count() {
    let run = run("{algorithm: raft, nodes: 9, settings: {election_timeout: [150ms, 150ms]}}", ms(160));
    let picture = picture(run.sim.as_ref(), &laptop());
    for node in &picture.nodes {
        assert!(matches!(texts(&node.note)[..], ["1 of the 5 votes needed" | "has 1, needs 5"]), "{:?}", node.note);
        assert_eq!(vote_boxes(&node.votes), (1, 4), "{}", node.place.process);
    }
}

#[test]
fn joint_consensus_shows_a_count_for_each_configuration() {
    let has_both_counts = |sim: &dyn Simulation| {
        let picture = picture(sim, &laptop());
        let mut notes = picture.nodes.iter().map(|node| texts(&node.note));
        notes.any(|note| matches!(note[..], [old, new] if old.starts_with("old: ") && new.starts_with("new: ")))
    };
    assert!(ScenarioRun::builtin("raft-two-majorities").ever_holds(ms(4_500), has_both_counts));
}

#[test]
fn interleaved_sides_are_separated_and_healing_restores_every_place() {
    let mut run =
        run("{algorithm: raft, script: [{at: 1s, partition: [[1, 3], [2, 4], [5]]}, {at: 2s, heal: true}]}", ms(900));
    let whole = picture(run.sim.as_ref(), &laptop()).layout;
    let split = picture(run.run_until(ms(1_500)).sim.as_ref(), &laptop());
    let side = |number| {
        split
            .layout
            .walls
            .iter()
            .filter(|&&wall| wall < split.layout.place(n(number)).expect("a place").center.x)
            .count()
    };
    assert_eq!([5, 2, 4, 1, 3].map(side), [0, 1, 1, 2, 2]);
    assert_eq!(texts(&split.backdrop), ["No majority: 2 of 5", "No majority: 2 of 5", "No majority: 1 of 5"]);
    assert!(split.links.iter().all(|link| side(link.model.a.number()) == side(link.model.b.number())));
    assert_eq!(picture(run.run_until(ms(2_500)).sim.as_ref(), &laptop()).layout, whole);
}

#[test]
fn a_blocked_message_dies_at_the_wall() {
    let mut run = run("{algorithm: raft, script: [{at: 1s, isolate: leader}]}", ms(1_001));
    assert!(run.ever_holds(2 * SECOND, |sim| {
        let picture = picture(sim, &laptop());
        picture.sprites(&messages(sim)).iter().any(|sprite| {
            sprite.lost_at.is_some_and(|at| (sprite.position(at + SECOND).x - picture.layout.walls[0]).abs() < 14.0)
        })
    }));
}

#[test]
fn a_blocked_message_avoids_its_senders_label() {
    let script = "[{at: 10ms, timeout_now: 5}, {at: 1s, partition: [[1, 2], [3, 4, 5]]}]";
    let mut run = run(&format!("{{algorithm: raft, script: {script}}}"), ms(1_001));
    let options = StageOptions::sized(672.0, 310.0);
    assert!(run.ever_holds(ms(1_100), |sim| {
        let picture = picture(sim, &options);
        let slot = picture.layout.place(n(5)).and_then(|place| place.slot).expect("a slot").rect;
        let mut sprites = picture.sprites(&messages(sim));
        sprites.retain(|sprite| sprite.lost_at.is_some());
        assert!(sprites.iter().all(|sprite| !sprite.route.crosses(slot)), "{slot:?}: {sprites:?}");
        !sprites.is_empty()
    }));
}

#[test]
fn sides_are_named_by_whether_they_reach_the_service() {
    for algorithm in ["zookeeper", "lease", "appointed"] {
        let run = run(&format!("{{algorithm: {algorithm}, script: [{{at: 1s, isolate: 2}}]}}"), ms(1_100));
        let picture = picture(run.sim.as_ref(), &laptop());
        assert_eq!(texts(&picture.backdrop), ["Reaches the service", "Can't reach the service"], "{algorithm}");
    }
}

#[test]
fn every_process_can_be_selected() {
    for (algorithm, count) in [("raft", 5), ("lease", 6), ("zookeeper", 8)] {
        let run = run(&format!("{{algorithm: {algorithm}}}"), SECOND);
        let targets = picture(run.sim.as_ref(), &laptop()).targets();
        assert_eq!(targets.len(), count, "{algorithm}");
        assert!(
            targets.iter().all(|target| target.description.starts_with(&target.process.to_string())),
            "{algorithm}"
        );
    }
}

#[test]
fn a_cut_that_is_no_partition_is_a_broken_link() {
    let run = run("{algorithm: raft, script: [{at: 1s, cut: {from: 3, to: 5}}]}", ms(1_100));
    let picture = picture(run.sim.as_ref(), &laptop());
    let is_broken = |marks: &[Mark]| marks.iter().any(|mark| matches!(mark, Mark::Path(_, "st-break")));
    let broken: Vec<_> =
        picture.links.iter().filter(|link| is_broken(&link.marks)).map(|link| (link.model.a, link.model.b)).collect();
    assert_eq!((broken, picture.links.len(), picture.layout.walls.len()), (vec![(n(3), n(5))], 10, 0));
}

#[test]
fn each_layer_can_be_hidden_by_itself() {
    let scenarios = ["raft-minority-writes", "recipe-paused-scheduler"].map(builtin_scenario);
    for (layer, name) in StageLayer::ALL.into_iter().filter(|&(layer, _)| Layers::ALL.shows(layer)) {
        let render = |sim: &dyn Simulation, layers| {
            let picture = picture(sim, &StageOptions { layers, ..laptop() });
            picture.render(&picture.sprites(&messages(sim)), sim.now())
        };
        let differs = |sim: &dyn Simulation| render(sim, Layers::ALL) != render(sim, Layers::ALL.with(layer, false));
        let scenario = &scenarios[usize::from(layer == StageLayer::Service)];
        assert!(ScenarioRun::new(scenario).ever_holds(SECOND, differs), "{name}");
    }
    let mut run = ScenarioRun::new(&scenarios[0]);
    let bare = picture(run.run_until(SECOND).sim.as_ref(), &StageOptions { layers: Layers::NONE, ..laptop() });
    assert!(bare.nodes.iter().all(|node| texts(&node.text).len() == 1 && node.note.is_empty() && node.timer.is_none()));
    assert!(bare.store.is_empty() && bare.sprites(&messages(run.sim.as_ref())).is_empty());
}

#[test]
fn an_updated_picture_equals_a_new_one_and_heartbeats_rebuild_nothing() {
    for algorithm in ["raft", "zab", "ring", "zookeeper", "lease"] {
        let mut run = run(&format!("{{algorithm: {algorithm}, script: [{{at: 1s, crash: leader}}]}}"), 0);
        let (mut kept, mut rebuilds) = (picture(run.sim.as_ref(), &laptop()), 0);
        for step in 1..=150 {
            let sim = run.run_until(step * 20 * MILLISECOND).sim.as_ref();
            rebuilds += usize::from(kept.update(StageState::from_sim(sim), &laptop()));
            assert!(kept == picture(sim, &laptop()), "{algorithm} at step {step}");
        }
        assert!((1..50).contains(&rebuilds), "{algorithm}: {rebuilds} rebuilds");
    }
}

#[test]
fn the_legend_is_fixed_for_each_algorithm() {
    let script = "[{at: 2s, isolate: leader}, {at: 4s, heal: true}, {at: 5s, crash: leader}]";
    for algorithm in Algorithm::all() {
        let mut run = run(&format!("{{algorithm: {}, work: {{job: database}}, script: {script}}}", algorithm.id()), 0);
        let mut names_at = |at| {
            let entries = picture(run.run_until(at).sim.as_ref(), &laptop()).legend().entries;
            entries.into_iter().map(|entry| entry.name).collect::<Vec<_>>()
        };
        let first = names_at(0);
        assert!(first.len() <= 8 && first[first.len() - 1] == "Store write", "{first:?}");
        (1..40).for_each(|step| assert_eq!(names_at(step * ms(170)), first));
    }
}

#[test]
fn the_legend_follows_the_layers_and_takes_the_newest_color() {
    let run = run("{algorithm: raft, script: [{at: 1s, crash: leader}]}", 3 * SECOND);
    let layers = Layers::NONE.with(StageLayer::Messages, true);
    let entries = picture(run.sim.as_ref(), &StageOptions { layers, ..laptop() }).legend().entries;
    assert!(entries.len() == 1 && entries[0].name == "Heartbeat", "{entries:?}");
    assert!(matches!(entries[0].icon[..], [Mark::Colored(Some(term), _)] if term.number == run.highest_term()));
}

#[test]
fn a_small_stage_leaves_out_detail_instead_of_shrinking_its_text() {
    for algorithm in Algorithm::all() {
        let fields = "nodes: 5, work: {job: database}, script: [{at: 2s, isolate: leader}]";
        let run = run(&format!("{{algorithm: {}, {fields}}}", algorithm.id()), 3 * SECOND);
        for (width, height) in [(375.0, 210.0), (375.0, 260.0), (320.0, 300.0), (420.0, 330.0)] {
            let picture = picture(run.sim.as_ref(), &StageOptions { width, height, ..laptop() });
            assert_eq!(picture.layout.bounds.w, width, "{}", algorithm.id());
            let markup = picture.render(&picture.sprites(&messages(run.sim.as_ref())), run.sim.now());
            let mut sizes = markup.split("font-size=\"").skip(1).filter_map(|rest| rest.split('"').next());
            assert!(sizes.all(|size| size.parse::<f64>().is_ok_and(|size| size >= 12.0)) && !markup.contains("style="));
        }
    }
}

#[test]
fn a_learner_is_a_voter_once_its_own_configuration_says_so() {
    let script = "[{at: 10ms, timeout_now: 1}, {at: 500ms, add: 4, learner: true}, \
        {at: 1s, partition: [[1, 4], [2, 3]]}, {at: 1s, voters: [1, 2, 3, 4]}]";
    let scenario = format!("{{algorithm: raft, nodes: 4, settings: {{members: 3}}, script: {script}}}");
    for (time, is_learner) in [(900 * MILLISECOND, true), (3 * SECOND, false)] {
        let picture = picture(run(&scenario, time).sim.as_ref(), &laptop());
        assert_eq!(note(&picture, n(4)).contains(&"doesn't vote"), is_learner, "at {time}");
    }
}

#[test]
fn boxes_keep_their_space_until_their_drawing_code_is_loaded() {
    let runs = [ScenarioRun::builtin("raft-minority-writes"), run("{algorithm: lease}", 0)];
    for mut run in runs {
        let sim = run.run_until(SECOND).sim.as_ref();
        let (mut bare, full) =
            (picture(sim, &StageOptions { boxes: Boxes::NONE, ..laptop() }), picture(sim, &laptop()));
        assert!(
            bare.needs_boxes() && bare.hub.is_empty() && bare.store.is_empty() && bare.countdown(SECOND).is_empty()
        );
        assert!(bare.describe_boxes().is_empty() && !full.describe_boxes().is_empty());
        assert_eq!(bare.layout, full.layout);
        assert!(bare.update(StageState::from_sim(sim), &laptop()) && bare == full);
    }
    assert!(!picture(run("{algorithm: raft}", SECOND).sim.as_ref(), &laptop()).needs_boxes());
}

#[test]
fn a_tooltip_names_the_message_and_says_why_it_is_lost() {
    let script = "[{at: 10ms, timeout_now: 1}, {at: 1s, crash: 2}, {at: 1s, isolate: 3}]";
    for expected in ["from N1 to N4", "from N1 to N2, lost: N2 is down", "from N1 to N3, lost: link down"] {
        let is_described = |sim: &dyn Simulation| {
            let picture = picture(sim, &laptop());
            messages(sim).iter().any(|message| picture.describe_message(message) == format!("Heartbeat {expected}"))
        };
        let mut run = run(&format!("{{algorithm: raft, script: {script}}}"), SECOND);
        assert!(run.ever_holds(ms(1_200), is_described), "{expected}");
    }
}

#[test]
fn screen_readers_get_the_record_of_each_service() {
    let description = |algorithm: &str| {
        let run = run(&format!("{{ algorithm: {algorithm}, settings: {{ preset: quick }} }}"), 3 * SECOND);
        let text = picture(run.sim.as_ref(), &laptop()).describe_boxes();
        (1..=5).fold(text, |text, number| text.replace(&format!("N{number}"), "NODE"))
    };
    let lease = description("lease");
    assert!(lease.starts_with("Lease: held by NODE. History: acquired 1×, written "), "{lease}");
    let queue = description("zookeeper");
    assert!(queue.starts_with("Queue: NODE owns znode 0; NODE owns znode 1 and watches NODE's znode"), "{queue}");
}

#[test]
fn five_nodes_show_their_roles_and_terms_on_a_phone() {
    let run = run("{algorithm: raft, nodes: 5, first_leader: N1}", 2_000_000);
    for (width, height) in [(390.0, 299.0), (360.0, 224.0), (319.0, 295.0)] {
        let picture = picture(run.sim.as_ref(), &StageOptions { is_phone: true, ..StageOptions::sized(width, height) });
        let texts =
            |node: usize| labels_in(&picture.nodes[node].text).iter().map(|it| it.text.clone()).collect::<Vec<_>>();
        assert_eq!(texts(0), ["Leader", "term 1", "N1"], "{width} x {height}");
        assert_eq!(texts(1), ["Follower", "term 1", "N2"], "{width} x {height}");
    }
}
