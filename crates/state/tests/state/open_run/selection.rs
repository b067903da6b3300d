//! Selecting processes, links and regions.

use super::*;
use conclave_engine::sim::NodeSet;
use conclave_engine::sim::ProcessId::{Node, Store};
use conclave_formats::link::SharedSelection;
use conclave_state::selection::Selection;

#[test]
fn a_link_is_the_same_selection_from_either_end() {
    assert_eq!(Selection::link(Node(3), Node(1)), Selection::Link(Node(1), Node(3)));
}

#[test]
fn actions_target_the_selected_node_or_else_the_leader() {
    let mut run = raft();
    for (selection, target) in [
        (Some(Selection::Process(Node(3))), 3),
        (Some(Selection::Process(Store)), 1),
        (Some(Selection::link(Node(2), Node(3))), 1),
        (None, 1),
    ] {
        run.select(selection);
        assert_eq!(run.target(), Some(Node(target)), "{selection:?}");
    }
}

#[test]
fn the_selection_survives_seeking_but_not_a_new_run() {
    let mut run = raft();
    run.select(Some(Selection::Process(Node(3))));
    run.seek(0);
    assert!(run.selected().is_some());
    run.reset();
    assert_eq!(run.selected(), None);
}

#[test]
fn share_links_carry_the_selection_unless_it_is_a_region() {
    for (selection, is_kept) in [
        (Selection::Process(Node(3)), true),
        (Selection::link(Node(2), Node(3)), true),
        (Selection::Region(NodeSet::default()), false),
    ] {
        let (mut sender, mut receiver) = (raft(), raft());
        sender.select(Some(selection));
        receiver.open_link(&sender.link(), 0, None).unwrap();
        assert_eq!(receiver.selected(), is_kept.then_some(selection));
    }
}

#[test]
fn a_shared_selection_that_does_not_exist_is_dropped() {
    use SharedSelection::{Link, Process};
    for selection in [Process(Node(9)), Link(Node(1), Node(9)), Link(Node(2), Node(2)), Link(Node(3), Node(2))] {
        let mut run = raft();
        let mut link = run.link();
        link.selection = Some(selection);
        run.open_link(&link, 0, None).unwrap();
        assert_eq!(run.selected(), None, "{selection:?}");
    }
}
