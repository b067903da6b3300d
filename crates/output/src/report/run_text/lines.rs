//! Holds the lines of a run's timeline in bounded memory.

use conclave_engine::sim::{Micros, ProcessId};
use conclave_text::{Names, format_instant, format_number, printable};

/// Number of lines that a long timeline keeps from its start, and again from its end. Of the middle, only captions stay.
const LINES_PER_END: u64 = 22;

#[derive(Default)]
pub(super) struct Lines {
    /// Earlier lines are ignored.
    from: Micros,
    names: Names,
    kept: Vec<Line>,
    count: u64,
    /// The kinds of the lines that have been folded since the last ordinary line, and the numbers of their first lines.
    folds: Vec<(FoldKind, u64)>,
}

/// What makes lines repeats of each other: the kind of event, and its process.
pub(super) type FoldKind = (&'static str, ProcessId);

struct Line {
    /// Counted from 1, including the lines that were left out.
    number: u64,
    at: Micros,
    text: String,
    is_caption: bool,
    /// How many lines have been folded into this one, and the time of the last.
    repeats: (u64, Micros),
}

impl Lines {
    pub fn new(from: Micros, names: Names) -> Lines {
        Lines { from, names, ..Lines::default() }
    }

    /// Whether lines for the time `at` are listed.
    pub fn lists(&self, at: Micros) -> bool {
        at >= self.from
    }

    /// The number of the latest line.
    pub fn count(&self) -> u64 {
        self.count
    }

    pub fn push(&mut self, at: Micros, text: &str) {
        self.folds.clear();
        self.add(at, text.into(), false);
    }

    /// Adds a line, or counts it toward an earlier one of the same kind.
    pub fn push_folded(&mut self, at: Micros, text: &str, kind: FoldKind) {
        let first = self.folds.iter().find(|(other, _)| *other == kind).map(|&(_, number)| number);
        if let Some(line) = self.kept.iter_mut().rfind(|line| Some(line.number) == first) {
            line.repeats = (line.repeats.0 + 1, at);
        } else if self.lists(at) {
            self.add(at, text.into(), false);
            self.folds.push((kind, self.count));
        }
    }

    pub fn push_caption(&mut self, at: Micros, text: String) {
        self.add(at, text, true);
    }

    /// Replaces the text of a line, unless the line has been left out.
    pub fn rewrite(&mut self, number: u64, text: String) {
        if let Some(line) = self.kept.iter_mut().rfind(|line| line.number == number) {
            line.text = text;
        }
    }

    fn add(&mut self, at: Micros, text: String, is_caption: bool) {
        if !self.lists(at) {
            return;
        }
        self.count += 1;
        self.kept.push(Line { number: self.count, at, text, is_caption, repeats: (0, at) });
        self.kept
            .retain(|line| line.is_caption || line.number <= LINES_PER_END || line.number + LINES_PER_END > self.count);
    }

    pub fn finish(self) -> String {
        let (mut output, mut expected) = (String::new(), 1);
        for Line { number, at, text, is_caption, repeats } in self.kept {
            if number > expected {
                let count = format_number(number - expected);
                output += &format!("{:>12}  (lines left out: {count}; use --events to see every event)\n", "...");
            }
            let mut text = if is_caption { text } else { self.names.apply(text) };
            if let (count @ 1.., last) = repeats {
                let until = if last > at { format!(", until {} ms", format_instant(last)) } else { String::new() };
                text += &format!(" ({} more like this{until}.)", format_number(count));
            }
            output += &format!("{:>9} ms  {}\n", format_instant(at), printable(&text));
            expected = number + 1;
        }
        output
    }
}
