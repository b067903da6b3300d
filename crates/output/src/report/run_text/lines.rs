//! Holds the lines of a run's timeline in bounded memory.

use conclave_engine::sim::Micros;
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
}

struct Line {
    /// Counted from 1, including the lines that were left out.
    number: u64,
    at: Micros,
    text: String,
    is_caption: bool,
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
        self.add(at, text.into(), false);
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
        self.kept.push(Line { number: self.count, at, text, is_caption });
        self.kept
            .retain(|line| line.is_caption || line.number <= LINES_PER_END || line.number + LINES_PER_END > self.count);
    }

    pub fn finish(self) -> String {
        let (mut output, mut expected) = (String::new(), 1);
        for Line { number, at, text, is_caption } in self.kept {
            if number > expected {
                let count = format_number(number - expected);
                output += &format!("{:>12}  (lines left out: {count}; use --events to see every event)\n", "...");
            }
            let text = if is_caption { text } else { self.names.apply(text) };
            output += &format!("{:>9} ms  {}\n", format_instant(at), printable(&text));
            expected = number + 1;
        }
        output
    }
}
