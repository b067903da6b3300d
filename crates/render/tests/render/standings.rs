//! The picture shows the same standings as the story.

use crate::picture::{laptop, picture, run};
use conclave_engine::sim::SECOND;
use conclave_render::picture::{Mark, labels_in};
use conclave_test_support::scenario_run::ms;

fn text(marks: &[Mark]) -> String {
    labels_in(marks).iter().map(|label| label.text.as_str()).collect()
}

#[test]
fn a_leader_with_a_paused_majority_cannot_commit() {
    let run = run(
        "{algorithm: raft, first_leader: 1, script: [{at: 1s, pause: 2}, {at: 1s, pause: 3}, {at: 1s, pause: 4}]}",
        2 * SECOND,
    );
    let leader = &picture(run.sim.as_ref(), &laptop()).nodes[0];
    assert!(text(&leader.note).contains("can't commit"), "{:?}", leader.note);
    assert!(format!("{:?}", leader.body).contains("st-tinted"));
}

#[test]
fn a_vote_is_shown_only_while_its_candidate_is_in_that_term() {
    let mut run = run("{algorithm: raft, network: {loss: 50%}}", 0);
    let mut votes = 0;
    for time in (0..6_000).step_by(20) {
        let sim = run.run_until(ms(time)).sim.as_ref();
        for node in picture(sim, &laptop()).nodes.iter().filter(|node| text(&node.note).contains("voted for")) {
            let vote = sim.inspect(node.place.process).vote.unwrap();
            assert_eq!(sim.node(vote.candidate).term(), Some(vote.term), "{time} ms");
            votes += 1;
        }
    }
    assert!(votes > 20);
}

#[test]
fn groups_are_a_majority_only_where_a_quorum_matters() {
    for (algorithm, has_quorums) in [("raft", true), ("bully", false), ("ring", false)] {
        let run = run(
            &format!("{{algorithm: {algorithm}, script: [{{at: 1s, partition: [[1, 2], [3, 4, 5]]}}]}}"),
            2 * SECOND,
        );
        let state = format!("{:?}", conclave_render::picture::StageState::from_sim(run.sim.as_ref()));
        assert_eq!([state.contains("Majority: 3"), state.contains("Minority: 2")], [has_quorums; 2], "{algorithm}");
    }
}

#[test]
fn two_leaders_look_alarming_only_if_both_can_write() {
    for (algorithm, expected) in [("raft", 0), ("bully", 2), ("ring", 2)] {
        let run = run(&format!("{{algorithm: {algorithm}, script: [{{at: 3s, isolate: leader}}]}}"), 9 * SECOND);
        assert_eq!(run.sim.nodes().filter(|node| node.is_leader()).count(), 2, "{algorithm}");
        let nodes = picture(run.sim.as_ref(), &laptop()).nodes;
        let outlined = nodes.iter().filter(|node| format!("{:?}", node.body).contains("st-rival"));
        assert_eq!(outlined.count(), expected, "{algorithm}");
    }
}
