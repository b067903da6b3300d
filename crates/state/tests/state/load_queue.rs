//! An embed's commands apply to the run that was loaded before them.

use conclave_formats::embed::Command::{Pause, Play, Seek};
use conclave_state::load_queue::LoadQueue;

fn two_loads() -> LoadQueue<&'static str> {
    let mut queue = LoadQueue::default();
    queue.push("first");
    assert_eq!(queue.admit(Play), None);
    queue.push("second");
    assert_eq!([Seek(1), Seek(2)].map(|command| queue.admit(command)), [None, None]);
    queue
}

#[test]
fn the_last_load_wins_and_gets_the_later_commands() {
    let mut queue = two_loads();
    assert_eq!(queue.current(), Some(&"second"));
    assert_eq!(queue.finish(true), [Seek(2)]);
    assert_eq!(queue.admit(Pause), Some(Pause));
}

#[test]
fn a_failed_load_gives_way_to_the_one_that_it_interrupted() {
    let mut queue = two_loads();
    assert_eq!(queue.finish(false), []);
    assert_eq!(queue.current(), Some(&"first"));
    assert_eq!(queue.finish(true), [Play, Seek(2)]);
}
