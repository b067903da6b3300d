//! A small made-up form export, with which a teacher can try out grading.

use super::answer::Answer;
use super::library::{Library, LibraryEntry, Origin};
use conclave_engine::playback::Recording;
use conclave_engine::sim::{Fault, MILLISECOND, Target};
use conclave_text::t;

#[derive(Clone, Copy)]
enum Attempt {
    /// A sample student submits the exercise's own solution, delayed by this many milliseconds.
    Solution(u64),
    /// A sample student submits the solution with each fault replaced by the isolation of a follower.
    WrongFault,
    /// A sample student submits the solution without its last action.
    Unfinished,
    TruncatedLink,
    Skipped,
}

const CLASS: [(&str, [Attempt; 2]); 6] = [
    ("Ada Okafor", [Attempt::Solution(0), Attempt::Solution(0)]),
    ("Ben Weber", [Attempt::WrongFault, Attempt::Solution(250)]),
    ("Chen Li", [Attempt::Solution(400), Attempt::Unfinished]),
    ("Dana Cohen", [Attempt::Solution(400), Attempt::Skipped]),
    ("Emil Novak", [Attempt::TruncatedLink, Attempt::Solution(700)]),
    ("Farah Aziz", [Attempt::Solution(900), Attempt::Solution(900)]),
];

/// A CSV file in which six students answer the first two built-in exercises. Its links start with `app_url`.
pub fn sample_csv(library: &Library, app_url: &str) -> String {
    let is_usable =
        |entry: &&LibraryEntry| matches!(entry.origin, Origin::Builtin(_)) && entry.exercise.solution.is_some();
    let entries: Vec<&LibraryEntry> = library.entries().iter().filter(is_usable).take(2).collect();
    let mut csv = format!("{}\n", t!("gradebook-sample-header"));
    for (minute, (name, attempts)) in (10..).zip(CLASS) {
        let cells = entries.iter().zip(attempts).map(|(entry, attempt)| link(entry, attempt, app_url));
        csv += &format!(
            "2026-10-05 14:{minute},{name},{}\n",
            cells.map(Option::unwrap_or_default).collect::<Vec<_>>().join(",")
        );
    }
    csv
}

fn link(entry: &LibraryEntry, attempt: Attempt, app_url: &str) -> Option<String> {
    let mut run: Recording = entry.exercise.solution_run()?;
    match attempt {
        Attempt::Solution(delay) => run.actions.iter_mut().for_each(|action| action.at += delay * MILLISECOND),
        Attempt::WrongFault => run.actions.iter_mut().for_each(|it| it.fault = Fault::Isolate(Target::Follower)),
        Attempt::Unfinished => drop(run.actions.pop()),
        Attempt::TruncatedLink => {}
        Attempt::Skipped => return None,
    }
    let mut fragment =
        entry.answer_fragment(&Answer { run, payload: None, exercise: None, seed: None, file_notice: None });
    if matches!(attempt, Attempt::TruncatedLink) {
        fragment.truncate(fragment.len() - 9);
    }
    Some(format!("\"{app_url}{fragment}\""))
}
