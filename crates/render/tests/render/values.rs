//! The stage follows a write from the client to its commit.

use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{
    DEFAULT_CAPACITY, Fault, Initiator, MILLISECOND, ProcessId, SECOND, ShortText, Simulation, Target,
};
use conclave_formats::{ClusterForm, Setup};
use conclave_render::picture::{Boxes, Layers, Mark, Picture, StageOptions, StageState, labels_in, render_marks};

const LAPTOP: (f64, f64) = (848.0, 612.0);
const PHONE: (f64, f64) = (375.0, 390.0);

fn setup(id: &str) -> Setup {
    let setup = Setup::default_for(Algorithm::by_id(id).expect("an algorithm"));
    if id != "lease" {
        return setup;
    }
    let mut form = ClusterForm::new(&setup);
    form.use_patroni(setup.algorithm());
    form.build().expect("a valid form")
}

fn start(setup: &Setup) -> Box<dyn Simulation> {
    let mut sim = setup.scenario.open_with_history(DEFAULT_CAPACITY).expect("a valid scenario");
    sim.run_until(setup.preview_time() + SECOND);
    sim
}

fn act(sim: &mut dyn Simulation, fault: Fault, then_ms: u64) {
    sim.inject(Initiator::User, &fault);
    sim.run_until(sim.now() + then_ms * MILLISECOND);
}

fn write(value: &str, node: ProcessId) -> Fault {
    Fault::Write(ShortText::new(value).expect("a short value"), Target::Process(node))
}

fn draw_with(sim: &dyn Simulation, (width, height): (f64, f64), layers: Layers) -> Picture {
    let boxes = Boxes::ALL.and(Boxes::VALUES);
    let mut state = StageState::from_sim(sim);
    boxes.capture_values(sim, &mut state);
    Picture::new(
        state,
        &StageOptions { boxes, layers, explains_dashed_lines: true, ..StageOptions::sized(width, height) },
    )
}

fn draw(sim: &dyn Simulation, size: (f64, f64)) -> Picture {
    draw_with(sim, size, Layers::default())
}

fn texts(marks: &[Mark]) -> String {
    labels_in(marks).iter().map(|label| label.text.as_str()).collect::<Vec<_>>().join(" ")
}

/// The values of a node. A dashed one is in parentheses, and one that is struck out is between tildes.
fn values_of(picture: &Picture, node: ProcessId) -> String {
    let view = picture.nodes.iter().find(|view| view.place.process == node).expect("a node");
    let describe = |chip: &Mark| {
        let chip = std::slice::from_ref(chip);
        match (render_marks(chip), texts(chip)) {
            (markup, text) if markup.contains("<path") => format!("~{text}~"),
            (markup, text) if markup.contains("st-no-vote") => format!("({text})"),
            (_, text) => text,
        }
    };
    view.values.iter().map(describe).collect::<Vec<_>>().join(" ")
}

fn legend(picture: &Picture) -> Vec<String> {
    picture.legend().entries.into_iter().filter(|entry| entry.is_temporary).map(|entry| entry.name).collect()
}

fn names_dashed_values_now(picture: &Picture) -> bool {
    picture.current_marks().iter().any(|entry| entry.name == "Not known to be committed")
}

#[test]
fn a_write_changes_only_a_stage_that_asks_for_values() {
    let mut sim = start(&setup("raft"));
    let plain = |sim: &dyn Simulation| {
        let options = StageOptions { boxes: Boxes::ALL, ..StageOptions::sized(LAPTOP.0, LAPTOP.1) };
        Picture::new(StageState::from_sim(sim), &options).parts(0)
    };
    assert_eq!(draw(sim.as_ref(), LAPTOP).parts(0), plain(sim.as_ref()));
    let leader = sim.leader().expect("a leader");
    act(sim.as_mut(), write("x=1", leader), 500);
    assert!(plain(sim.as_ref()).iter().all(|part| !part.markup.contains("x=1")));
}

#[test]
fn every_node_gets_a_confirmed_value_on_a_laptop_and_on_a_phone() {
    for id in ["raft", "paxos", "zab", "appointed", "lease"] {
        let mut sim = start(&setup(id));
        let leader = sim.leader().expect("a leader");
        for value in ["x=1", "x=2", "x=3"] {
            act(sim.as_mut(), write(value, leader), 3_000);
        }
        for size in [LAPTOP, PHONE] {
            let picture = draw(sim.as_ref(), size);
            assert!(texts(&picture.client).ends_with("x=2 confirmed x=3 confirmed"), "{id}");
            sim.topology().nodes().for_each(|node| assert_eq!(values_of(&picture, node), "… x=2 x=3", "{id}"));
            assert_eq!(legend(&picture), ["Not known to be committed"]);
            assert!(!names_dashed_values_now(&picture), "{id}");
        }
    }
}

#[test]
fn a_value_from_the_majority_replaces_one_from_the_minority() {
    for id in ["raft", "paxos"] {
        let mut sim = start(&setup(id));
        let old = sim.leader().expect("a leader");
        let follower = sim.topology().nodes().find(|&node| node != old).expect("a follower");
        act(sim.as_mut(), Fault::Partition(vec![Vec::new(), [old, follower].map(Target::Process).into()]), 20_000);
        let new = sim.leader().filter(|&new| new != old).expect("a new leader");
        act(sim.as_mut(), write("x=1", old), 0);
        act(sim.as_mut(), write("x=2", new), 20_000);
        let picture = draw(sim.as_ref(), LAPTOP);
        assert_eq!(texts(&picture.client), format!("Client x=1 waiting for {old} x=2 confirmed"), "{id}");
        assert!(render_marks(&picture.client).contains("st-stroke"), "{id}: no arrow");
        assert_eq!([old, follower, new].map(|node| values_of(&picture, node)), ["(x=1)", "(x=1)", "x=2"], "{id}");
        assert!(picture.nodes.iter().any(|node| texts(&node.note) == "2 copies, needs 3"), "{id}");
        assert_eq!(legend(&picture), ["Network partition", "Not known to be committed"]);
        assert!(names_dashed_values_now(&picture), "{id}");

        act(sim.as_mut(), Fault::Heal, 5_000);
        assert_eq!(values_of(&draw(sim.as_ref(), LAPTOP), old), "~x=1~ x=2", "{id}");
        act(sim.as_mut(), Fault::Crash(Target::Process(follower)), 0);
        assert_eq!(values_of(&draw(sim.as_ref(), LAPTOP), old), "x=2", "{id}");
    }
}

#[test]
fn an_isolated_patroni_primary_confirms_a_write_that_is_then_lost() {
    let mut sim = start(&setup("lease"));
    let primary = sim.leader().expect("a leader");
    act(sim.as_mut(), Fault::Isolate(Target::Process(primary)), 0);
    act(sim.as_mut(), write("x=1", primary), 100);
    assert_eq!(texts(&draw(sim.as_ref(), LAPTOP).client), "Client x=1 confirmed");
    sim.run_until(sim.now() + 90 * SECOND);
    act(sim.as_mut(), write("x=2", primary), 100);
    let picture = draw(sim.as_ref(), LAPTOP);
    assert_eq!(texts(&picture.client), "Client x=1 lost x=2 refused");
    assert_eq!(values_of(&picture, primary), "~x=1~");
}

#[test]
fn kafka_counts_its_in_sync_replicas() {
    let mut sim = start(&setup("appointed"));
    let leader = sim.leader().expect("a leader");
    let follower = sim.topology().nodes().find(|&node| node != leader).expect("a follower");
    act(sim.as_mut(), Fault::Crash(Target::Process(follower)), 0);
    act(sim.as_mut(), write("x=1", leader), 300);
    let notes: Vec<String> = draw(sim.as_ref(), LAPTOP).nodes.iter().map(|node| texts(&node.note)).collect();
    assert!(notes.contains(&"4 copies, needs 5".to_owned()), "{notes:?}");
}

#[test]
fn a_large_cluster_shows_its_values_on_the_board_where_a_no_op_stands_out() {
    for (nodes, needs_board) in [(7, false), (8, true)] {
        let mut sim = start(&setup("raft").with_nodes(nodes));
        let leader = sim.leader().expect("a leader");
        act(sim.as_mut(), write("x=1", leader), 1_000);
        for layers in [Layers::default(), Layers::ALL] {
            let picture = draw_with(sim.as_ref(), LAPTOP, layers);
            assert_eq!(picture.needs_board_for_values(), needs_board, "{nodes} nodes");
            assert_eq!(texts(&picture.client), "Client x=1 confirmed");
        }
        let board = texts(&draw_with(sim.as_ref(), LAPTOP, Layers::ALL).board);
        assert!(board.contains(" - 1 x=1") && board.contains("no-op"), "{board}");
    }
}

#[test]
fn the_legend_explains_a_link_while_it_is_cut() {
    let mut sim = start(&setup("raft"));
    let [from, to] = [2, 4].map(|node| Target::Process(ProcessId::Node(node)));
    act(sim.as_mut(), Fault::CutLink { from, to, both: true }, 0);
    assert_eq!(legend(&draw(sim.as_ref(), LAPTOP)), ["Cut link"]);
    act(sim.as_mut(), Fault::Heal, 0);
    assert_eq!(legend(&draw(sim.as_ref(), LAPTOP)), [""; 0]);
}
