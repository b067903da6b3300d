//! Gestures on the stage, from pointer positions to the links that end up cut.

use super::{assert_told, faults, paused_at, raft};
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::Layout;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::ProcessId::{self, Node, Server, Store};
use conclave_engine::sim::network::message::Shape;
use conclave_engine::sim::{Fault, MessageId, MessageSelector, SECOND, Target};
use conclave_formats::ClusterForm;
use conclave_learn::exercise::parse_exercise;
use conclave_render::model::Point;
use conclave_render::model::motion::collect_visible_messages;
use conclave_render::picture::{
    Boxes, Gesture, Hit, LineKind, MessageTarget, Picture, Pointer, StageOptions, StageState, StoreReach,
    connected_groups, labels_in,
};
use conclave_state::open_run::{GestureCheck, OpenRun};
use conclave_test_support::sweep;

type Size = (f64, f64);
const DESKTOP: Size = (850.0, 600.0);
const PHONE: Size = (375.0, 360.0);

fn picture(run: &OpenRun, (width, height): Size) -> Picture {
    Picture::new(
        StageState::from_sim(run.sim()),
        &StageOptions { boxes: Boxes::ALL, ..StageOptions::sized(width, height) },
    )
}

fn center(picture: &Picture, node: u8) -> Point {
    picture.layout.place(Node(node)).unwrap().center
}

#[track_caller]
fn drag_onto(run: &mut OpenRun, size: Size, node: u8, host: u8) {
    let picture = picture(run, size);
    assert!(run.apply_gesture(&picture.drag_gesture(Node(node), center(&picture, host)).unwrap(), None));
}

fn cut_off(nodes: &[u8]) -> Gesture {
    Gesture::CutOff(nodes.iter().copied().map(Node).collect(), StoreReach::Both)
}

fn link(a: u8, b: u8) -> (Target, Target) {
    (Target::Process(Node(a)), Target::Process(Node(b)))
}

/// The numbers of the nodes on each side, such as `12|345`.
fn sides(run: &OpenRun) -> String {
    let numbers =
        |side: Vec<ProcessId>| side.iter().filter(|one| one.is_node()).map(|one| one.number().to_string()).collect();
    connected_groups(run.sim()).into_iter().map(numbers).collect::<Vec<String>>().join("|")
}

fn cuts(run: &OpenRun) -> Vec<(ProcessId, ProcessId)> {
    let sim = run.sim();
    let links = sim.topology().all().flat_map(|from| sim.topology().all().map(move |to| (from, to)));
    links.filter(|&(from, to)| sim.network().is_cut(from, to)).collect()
}

fn every_stage() -> impl Iterator<Item = (OpenRun, Size)> {
    Algorithm::all().flat_map(|algorithm| [DESKTOP, PHONE].map(|size| (paused_at(algorithm.id(), 5 * SECOND), size)))
}

#[test]
fn dragging_partitions_regroups_and_heals_in_every_algorithm() {
    for (mut run, size) in every_stage() {
        let whole = picture(&run, size);
        assert_eq!(whole.drag_gesture(Node(1), center(&whole, 1).offset(0.0, 20.0)), None, "a short drag cancels");
        assert_eq!(whole.drag_gesture(Node(1), center(&whole, 2)), None, "N2 is on the same side");
        for degrees in [90.0, 180.0, 270.0] {
            let at = center(&whole, 1).on_ellipse(60.0, 60.0, degrees);
            assert_eq!(whole.drag_gesture(Node(1), at), Some(cut_off(&[1])));
        }
        run.apply_gesture(&cut_off(&[1]), None);
        assert!(!cuts(&run).contains(&(Node(1), Store)));
        assert_eq!(cuts(&run).contains(&(Node(1), Server(1))), run.sim().has_service());
        drag_onto(&mut run, size, 2, 1);
        assert_eq!(sides(&run), "12|345");
        drag_onto(&mut run, size, 1, 3);
        assert_eq!(sides(&run), "1345|2");
        drag_onto(&mut run, size, 2, 3);
        assert_eq!(faults(&run).last(), Some(&Fault::Heal));
    }
}

#[test]
fn a_swipe_through_the_cluster_is_one_partition_which_its_line_heals() {
    for (mut run, size) in every_stage() {
        let whole = picture(&run, size);
        let x = size.0 / 2.0 + 20.0;
        run.apply_gesture(&whole.swipe_gesture(&[Point::new(x, size.1), Point::new(x, 0.0)]).unwrap(), None);
        assert_eq!(sides(&run), if whole.layout.hub.is_some() { "123|45" } else { "145|23" });
        assert!(matches!(faults(&run)[..], [Fault::Partition(_)]));
        let wall = picture(&run, size).lines().remove(0);
        assert_eq!(wall.kind, LineKind::Wall);
        run.apply_gesture(&wall.heal(), None);
        assert_eq!(cuts(&run), []);
    }
}

#[test]
fn a_short_swipe_cuts_only_what_it_crosses() {
    let whole = picture(&raft(), DESKTOP);
    let middle = center(&whole, 3).lerp(center(&whole, 4), 0.5);
    let swipe = |from: f64, to: f64| whole.swipe_gesture(&[middle.offset(0.0, from), middle.offset(0.0, to)]);
    assert_eq!(swipe(30.0, -30.0), Some(Gesture::cut(&[link(3, 4)])));
    assert_eq!([swipe(5.0, -5.0), swipe(60.0, 20.0)], [None, None]);

    let mut run = paused_at("zookeeper", 5 * SECOND);
    let whole = picture(&run, DESKTOP);
    let middle = whole.lines()[0].route.point_at(0.5);
    run.apply_gesture(&whole.swipe_gesture(&[middle.offset(-20.0, 0.0), middle.offset(20.0, 0.0)]).unwrap(), None);
    assert_eq!(cuts(&run)[..3], [1, 2, 3].map(|server| (Node(1), Server(server))));
    assert_eq!(cuts(&run).len(), 6);
}

#[test]
fn a_drag_says_what_it_will_do_inside_the_stage() {
    let whole = picture(&raft(), PHONE);
    for (x, y) in [(-50.0, -50.0), (500.0, 10.0), (0.0, 500.0)] {
        let marks = whole.drag_preview(Node(5), Point::new(x, y));
        let labels = labels_in(&marks);
        let texts: Vec<&str> = labels.iter().map(|label| label.text.as_str()).collect();
        assert_eq!(texts, ["Drop to cut N5 off", "No majority: 1 of 5"]);
        assert!(labels.iter().all(|label| whole.layout.bounds.contains(label.bounds())));
    }
}

#[test]
fn regrouping_keeps_other_faults() {
    let mut run = raft();
    let (from, to) = link(1, 2);
    run.apply_action(Fault::CutLink { from, to, both: false });
    run.apply_gesture(&Gesture::cut(&[link(3, 4)]), None);
    let before = cuts(&run);
    run.apply_action(Fault::Isolate(from));
    drag_onto(&mut run, DESKTOP, 3, 1);
    assert_eq!(sides(&run), "13|245");
    run.apply_gesture(&Gesture::Merge(Node(1), Node(2)), None);
    assert_eq!(cuts(&run), before);

    let mut run = raft();
    run.apply_action(Fault::Drop(MessageSelector::All { kind: None, from: Some(to), to: None }));
    run.apply_gesture(&cut_off(&[1]), None);
    drag_onto(&mut run, DESKTOP, 1, 2);
    assert_eq!((cuts(&run).len(), run.sim().has_message_filters()), (0, true));
}

#[test]
fn every_cut_can_be_healed_on_the_stage_in_any_layout() {
    for (mut run, size) in sweep::sample(every_stage(), 7) {
        let form = ClusterForm::new(run.setup());
        for layout in Layout::ALL {
            for groups in [&[&[1][..]][..], &[&[1, 2]], &[&[1, 2], &[5]], &[&[1], &[2], &[3], &[4]]] {
                let mut form = form.clone();
                form.set_layout(layout);
                run.start_run(form.build().ok().unwrap());
                for nodes in groups {
                    run.apply_gesture(&cut_off(nodes), None);
                }
                assert_ne!(cuts(&run), []);
                for _ in 0..6 {
                    if let Some(line) = picture(&run, size).lines().iter().find(|line| line.cuts > 0) {
                        run.apply_gesture(&line.heal(), None);
                    } else if !cuts(&run).is_empty() {
                        // With the service down, only the regions' titles show the cuts, and their menus heal them.
                        for (region, _) in picture(&run, size).region_areas() {
                            if run.sim().region(&region).is_cut_off {
                                run.apply_action(Fault::Rejoin(Target::Region(region.nodes)));
                            }
                        }
                    }
                }
                assert_eq!(cuts(&run), [], "{} {size:?} {layout:?} {groups:?}", run.setup().algorithm().id());
            }
        }
    }
}

#[test]
fn each_gesture_is_one_undo_step_even_at_one_instant_and_after_a_reload() {
    let mut run = raft();
    run.apply_gesture(&Gesture::cut(&[link(1, 2), link(1, 3)]), None);
    run.apply_gesture(&Gesture::cut(&[link(2, 4), link(2, 5), link(3, 5)]), None);
    let mut reloaded = raft();
    assert!(reloaded.restore(&run.serialize("#"), "#", false));
    for mut run in [run, reloaded] {
        let counts = [OpenRun::undo, OpenRun::undo, OpenRun::redo, OpenRun::redo, OpenRun::undo].map(|command| {
            command(&mut run);
            cuts(&run).len() / 2
        });
        assert_eq!(counts, [2, 0, 2, 5, 2]);
        run.apply_action(super::crash(1));
        run.apply_action(super::crash(2));
        run.undo();
        assert_eq!(run.action_count(), 3, "these actions only took the place of a gesture");
    }
}

fn exercise(text: &str) -> (OpenRun, Box<GestureCheck>) {
    let (exercise, mut run) = (parse_exercise(text).unwrap(), raft());
    run.open_recording(Recording::new(exercise.base.clone()), SeekTarget::At(3 * SECOND)).unwrap();
    (run, Box::new(move |before, after| exercise.refusal(before, after)))
}

#[test]
fn an_exercise_refuses_a_gesture_whole() {
    let (mut run, check) = exercise(include_str!("../../../../../assets/exercises/half-deaf.en.json"));
    assert!(!run.apply_gesture(&Gesture::cut(&[link(1, 2), link(1, 3)]), Some(&check)));
    assert_told(&mut run, "only once, so nothing was changed");
    assert!(!run.apply_gesture(&cut_off(&[1]), Some(&check)));
    assert_told(&mut run, "doesn't allow the action “partition the network”");
    assert_eq!(faults(&run), []);
    assert!(run.apply_gesture(&Gesture::cut(&[link(1, 2)]), Some(&check)));
    run.seek(SECOND);
    assert!(run.apply_gesture(&Gesture::cut(&[link(1, 3)]), Some(&check)), "this replaces the later cut");
}

#[test]
fn a_drag_isolates_the_node_if_the_exercise_allows_only_that() {
    let (mut run, check) = exercise(include_str!("../../../../../assets/exercises/shouting-node.en.json"));
    run.apply_gesture(&cut_off(&[2]), Some(&check));
    run.apply_gesture(&Gesture::Join { process: Node(2), host: Node(1) }, Some(&check));
    assert_eq!(faults(&run), [Fault::Isolate(Target::Process(Node(2))), Fault::Heal]);
}

#[test]
fn deliver_and_drop_act_at_once_while_paused() {
    let mut run = raft();
    run.apply_action(Fault::TimeoutNow(Target::Process(Node(2))));
    let request_to = |run: &OpenRun, to: u8| {
        let mut flights = run.sim().messages_in_flight();
        let message = flights.find(|flight| (flight.message.from, flight.message.to) == (Node(2), Node(to)))?.message;
        Some(MessageId { from: message.from, to: message.to, nth: message.nth })
    };
    while request_to(&run, 3).is_none() {
        run.step();
    }
    let (now, dropped) = (run.now(), request_to(&run, 4).unwrap());
    run.apply_action(Fault::Deliver(MessageSelector::One(request_to(&run, 3).unwrap())));
    assert_eq!((run.now(), run.sim().inspect(Node(3)).role_state.term.unwrap().number), (now, 2));

    run.apply_action(Fault::Drop(MessageSelector::One(dropped)));
    let mut messages = Vec::new();
    collect_visible_messages(run.sim(), now, &mut messages);
    let message = messages.iter().find(|message| message.id == dropped).unwrap();
    assert!(picture(&run, DESKTOP).sprite(message).unwrap().is_lost(now));
}

#[test]
fn touch_targets_are_44_pixels_wide_and_the_nearest_wins() {
    let tap = |picture: &Picture, at: Point, messages: &[MessageTarget]| {
        picture.hit(Pointer { at, pixel: 1.0, is_touch: true }, &picture.lines(), messages, false)
    };
    let crowded = picture(&paused_at("raft?n=25", SECOND), PHONE);
    assert!(crowded.layout.places[0].outer_radius < 21.0);
    assert_eq!(tap(&crowded, center(&crowded, 1).offset(0.0, -21.9), &[]), Some(Hit::Process(Node(1))));

    let whole = picture(&raft(), DESKTOP);
    let middle = center(&whole, 3).lerp(center(&whole, 4), 0.5);
    let line = whole.lines().iter().position(|line| line.ends == (Node(3), Node(4))).map(Hit::Line);
    assert_eq!([21.9, 23.0].map(|dy| tap(&whole, middle.offset(0.0, dy), &[])), [line, None]);
    let [first, second] = [1, 2].map(|nth| MessageId { from: Node(3), to: Node(4), nth });
    let messages =
        [(first, middle), (second, middle.offset(20.0, 0.0))].map(|(id, at)| MessageTarget { id, at, trail: None });
    let hits = [-21.9, 9.0, 11.0].map(|dx| tap(&whole, middle.offset(dx, 0.0), &messages));
    assert_eq!(hits, [first, first, second].map(|id| Some(Hit::Message(id))));
}

#[test]
fn a_click_behind_a_moving_vote_selects_the_vote() {
    let (mut run, mut messages) = (raft(), Vec::new());
    run.apply_action(super::crash(1));
    let vote = loop {
        run.step();
        collect_visible_messages(run.sim(), run.now(), &mut messages);
        if let Some(&vote) = messages.iter().find(|message| message.shape == Shape::Grant) {
            break vote;
        }
    };
    let (stage, now) = (picture(&run, DESKTOP), vote.arrives_at - 1);
    let sprite = stage.sprite(&vote).unwrap();
    let targets = [sprite.target(&vote, sprite.position(now), now).unwrap()];
    let pointer = Pointer { at: sprite.route.point_at(0.3), pixel: 1.0, is_touch: false };
    assert_eq!(stage.hit(pointer, &stage.lines(), &targets, true), Some(Hit::Message(vote.id)));
    assert!(matches!(stage.hit(pointer, &stage.lines(), &targets, false), Some(Hit::Line(_))));
}

#[test]
fn a_dropped_node_stays_on_the_side_where_it_landed() {
    for x in [50.0, 800.0] {
        let mut run = raft();
        let side_positions = picture(&run, DESKTOP).side_positions(Some((Node(1), Point::new(x, 50.0))));
        run.apply_gesture(&cut_off(&[1]), None);
        let split =
            picture(&run, DESKTOP).with_options(&StageOptions { side_positions, ..StageOptions::sized(850.0, 600.0) });
        assert_eq!(center(&split, 1).x < split.layout.walls[0], x < 425.0);
    }
}

#[test]
fn a_side_has_no_majority_if_it_needs_a_crashed_node_for_one() {
    let mut run = raft();
    run.apply_action(super::crash(1));
    run.apply_gesture(&cut_off(&[4, 5]), None);
    let split = picture(&run, DESKTOP);
    let titles: Vec<&str> = labels_in(&split.backdrop).iter().map(|label| label.text.as_str()).collect();
    assert_eq!(titles, ["No majority: 2 running", "No majority: 2 of 5"]);
}
