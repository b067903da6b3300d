//! Selecting processes, links and regions.

use conclave_engine::sim::ProcessId::Node;
use conclave_state::selection::Selection;

#[test]
fn a_link_is_the_same_selection_from_either_end() {
    assert_eq!(Selection::link(Node(3), Node(1)), Selection::Link(Node(1), Node(3)));
}
