//! How long a text must stay on screen to be read, in a figure, a lesson or a system design.

use crate::model::text_columns;
use conclave_engine::sim::{MILLISECOND, Micros, SECOND};
use conclave_text::failover::Counter;
use conclave_text::headline::Headline;
use std::collections::BTreeSet;

const TIME_TO_NOTICE: Micros = 500 * MILLISECOND;
/// 20 characters per second. Counting words would fail for languages that are written without spaces.
const TIME_PER_COLUMN: Micros = 50 * MILLISECOND;
const MIN_TIME: Micros = 1_200 * MILLISECOND;
/// A headline's later sentences are secondary, so a story doesn't wait for all of them.
const MAX_HEADLINE_TIME: Micros = 3 * SECOND;

/// The real time needed to read `text`.
pub fn reading_time(text: &str) -> Micros {
    match text_columns(text) as u64 {
        0 => 0,
        columns => (TIME_TO_NOTICE + columns * TIME_PER_COLUMN).max(MIN_TIME),
    }
}

/// Identifies the details of a headline. A counter is read only once, whatever its numbers.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Details {
    Counter(Counter),
    Text(String),
}

/// Tracks what the viewer of one story has read so far.
#[derive(Default)]
pub struct Reader {
    title: String,
    details: Option<Details>,
    already_read: BTreeSet<Details>,
}

impl Reader {
    /// Shows an author's caption. Returns the real time needed to read it, or `None` if it is already shown.
    pub fn read_caption(&mut self, caption: &str) -> Option<Micros> {
        if self.title == caption {
            return None;
        }
        self.title = caption.into();
        self.details = None;
        Some(reading_time(caption))
    }

    /// Shows a headline. Returns the real time needed to read what is new in it, or `None` if it is already shown.
    pub fn read(&mut self, headline: &Headline) -> Option<Micros> {
        let details = headline.counter.map_or_else(|| Details::Text(headline.details.clone()), Details::Counter);
        let has_new_title = headline.title != self.title;
        if !has_new_title && self.details.as_ref() == Some(&details) {
            return None;
        }
        self.title.clone_from(&headline.title);
        self.details = Some(details.clone());
        let mut unread = if has_new_title { headline.title.clone() } else { String::new() };
        if self.already_read.insert(details) {
            unread += &headline.details;
        }
        Some(reading_time(&unread).min(MAX_HEADLINE_TIME))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_read_at_20_columns_per_second() {
        assert_eq!(reading_time(""), 0);
        assert_eq!(reading_time("N1"), 1_200 * MILLISECOND);
        assert_eq!(reading_time(&"x".repeat(100)), 5_500 * MILLISECOND);
        assert_eq!(reading_time(&"選".repeat(50)), 5_500 * MILLISECOND);
    }

    #[test]
    fn only_unread_text_takes_time() {
        let mut reader = Reader::default();
        let mut read = |title: &str, details: &str, counter| {
            reader.read(&Headline { title: title.into(), details: details.into(), counter, ..Headline::default() })
        };
        let countdown = Some(Counter::Countdown);
        assert_eq!(read("No leader", "N1 times out in 12 s.", countdown), Some(2 * SECOND));
        assert_eq!(read("No leader", "N2 times out in 80 ms.", countdown), None);
        assert_eq!(read("No leader", "N3 isn't running.", None), Some(1_350 * MILLISECOND));
        assert_eq!(read("No leader", "N2 times out in 60 ms.", countdown), Some(0));
        assert_eq!(read("No quorum", "N3 isn't running.", None), Some(MIN_TIME));
        assert_eq!(read("No quorum", &"word ".repeat(40), None), Some(MAX_HEADLINE_TIME));
    }
}
