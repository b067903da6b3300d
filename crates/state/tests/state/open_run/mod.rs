//! Tests of the open run, and the runs that they start from.

mod actions;
mod answers;
mod candidates;
mod election_counts;
mod fast_forward;
mod gestures;
mod holds;
mod many_writes;
mod opening;
mod playback;
mod saving;
mod seeking;
mod selection;
mod sliced_work;
mod source;
mod step_animations;
mod step_diagram;
mod steps;
mod text_edits;

use conclave_engine::sim::{Fault, MILLISECOND, Micros, ProcessId, SECOND, Target};
use conclave_formats::Setup;
use conclave_formats::url::{AppRoute, Page};
use conclave_state::open_run::{OpenRun, Outcome, Pacer};

pub const FRAME: Micros = 20 * MILLISECOND;
const FIGURE_8: &str = "raft?scenario=raft-figure-8";
/// The index in `SPEEDS` at which simulated time is real time.
const REAL_TIME: usize = 10;

/// The setup at the URL `#/play/{path}`.
fn setup(path: &str) -> Setup {
    let route = AppRoute::parse(&format!("#/play/{path}"));
    assert!(route.errors.is_empty(), "{path}: {:?}", route.errors);
    let Page::Play(run) = route.page else { panic!("{path} is not a run") };
    run.setup()
}

pub fn paused_at(path: &str, at: Micros) -> OpenRun {
    let mut run = OpenRun::new(setup(path), true);
    run.pause();
    run.seek(at);
    run.take_update();
    run
}

/// The default run, paused after one second. N1 leads it.
pub fn raft() -> OpenRun {
    paused_at("raft", SECOND)
}

pub fn crash(node: u8) -> Fault {
    Fault::Crash(Target::Process(ProcessId::Node(node)))
}

/// A run that crashed N2 at two seconds, was rewound to one second, and crashed N3 there instead.
fn branched() -> OpenRun {
    let mut run = paused_at("raft", 2 * SECOND);
    run.apply_action(crash(2));
    run.seek(SECOND);
    run.apply_action(crash(3));
    run
}

fn faults(run: &OpenRun) -> Vec<Fault> {
    run.recording().actions.iter().map(|action| action.fault.clone()).collect()
}

/// Plays until the time `until`, or until playback stops by itself. Returns whether any frame was slowed.
fn play_until(run: &mut OpenRun, mut pacer: Option<&mut Pacer>, until: Micros) -> bool {
    run.play();
    let (mut elapsed, mut was_slowed) = (0, false);
    while run.is_playing() && run.now() < until {
        elapsed += FRAME;
        run.advance(FRAME, elapsed / (100 * MILLISECOND) + 1, pacer.as_deref_mut());
        was_slowed |= run.is_slowed();
    }
    was_slowed
}

/// Takes the pending update, and lists its outcomes one per line.
fn told(run: &mut OpenRun) -> String {
    let describe = |outcome| match outcome {
        Outcome::Notice(text) => format!("notice: {text}"),
        Outcome::Alert(text) => format!("alert: {text}"),
        Outcome::Announcement(text) => text,
        Outcome::ReachedEvent => "event".into(),
    };
    let lines: Vec<_> = run.take_update().outcomes.into_iter().map(describe).collect();
    lines.join("\n").replace(['\u{a0}', '\u{202f}'], " ")
}

#[track_caller]
pub fn assert_told(run: &mut OpenRun, expected: &str) {
    let text = told(run);
    assert!(text.contains(expected), "expected {expected:?} in:\n{text}");
}
