//! A phone's card names each mark of the picture the first time that it matters.

use conclave_engine::sim::{Fault, MILLISECOND, SECOND, Target};
use conclave_render::picture::{Picture, StageOptions, StageState};
use conclave_state::first_marks::FirstMarks;
use conclave_test_support::scenario_run::open_document;

#[test]
fn marks_are_named_as_they_come_up_and_not_again_after_the_next_action() {
    let mut player = open_document("{algorithm: raft, nodes: 5, first_leader: N1}");
    let mut marks = FirstMarks::default();
    let mut named_in_turn = |actions: usize| {
        if actions > 0 {
            player.apply_action(Fault::Crash(Target::Leader));
        }
        let until = player.now() + SECOND;
        let mut lines = Vec::new();
        while player.now() < until {
            player.advance(5 * MILLISECOND);
            let picture = Picture::new(StageState::from_sim(player.sim()), &StageOptions::sized(390.0, 299.0));
            let names: Vec<_> =
                marks.select(picture.current_marks(), (0, actions)).into_iter().map(|it| it.name).collect();
            lines.push(names.join(", "));
        }
        lines.dedup();
        lines
    };
    assert_eq!(named_in_turn(0), ["Election timer", "Vote request, Vote", "Heartbeat"]);
    assert_eq!(named_in_turn(1), [""]);
}
