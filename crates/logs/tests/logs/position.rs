//! Stepping and playing through an observed run.

use conclave_engine::sim::{MILLISECOND, SECOND};
use conclave_logs::pipeline::{LogFile, render_annotated_trace};
use conclave_logs::replay::{ObservedEvent, ObservedKind, ObservedRun, Position};

/// Ten seconds with two events at 500 ms, a routine event at 600 ms and a last event nine seconds later.
fn observed_run() -> ObservedRun {
    let file = LogFile { name: "trace.jsonl", bytes: include_bytes!("../../../../docs/examples/trace.jsonl") };
    let trace = render_annotated_trace(&[file], 0, None, &mut |_, _| {}).expect("a trace");
    let mut run = ObservedRun::parse(&trace).expect("a run");
    let (notable, routine) = (ObservedKind::Down, ObservedKind::FoundPeer);
    let events = [(500, notable), (500, notable), (600, routine), (9_600, notable)];
    run.events = events.map(|(ms, kind)| ObservedEvent { at: ms * MILLISECOND, kind, ..run.events[0].clone() }).into();
    run.length = 10 * SECOND;
    run
}

#[test]
fn steps_separate_simultaneous_events_and_skip_routine_ones() {
    let run = observed_run();
    let mut position = Position::at(&run, 0);
    let mut step = |is_forward| {
        position = position.step(&run, is_forward);
        (position.now / MILLISECOND, position.event_count)
    };
    assert_eq!([true; 4].map(&mut step), [(500, 1), (500, 2), (9_600, 4), (10_000, 4)]);
    assert_eq!([false; 3].map(&mut step), [(500, 2), (500, 1), (0, 0)]);
}

#[test]
fn playback_is_in_real_time_except_in_long_gaps() {
    let run = observed_run();
    let advance = |ms: u64, frame_ms| Position::at(&run, ms * MILLISECOND).advance(&run, frame_ms).now / MILLISECOND;
    assert_eq!(advance(0, 16.0), 16);
    assert_eq!(advance(1_000, 16.0), 1_160);
    assert_eq!(advance(0, 5_000.0), 100, "a stalled frame");
    assert_eq!(advance(9_990, 16.0), 10_000, "the end");
}
