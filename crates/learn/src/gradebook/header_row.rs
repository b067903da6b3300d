//! Decides which row of a table is the header, if any.

use super::answer::is_lone_link;
use super::header_labels::{exact_label, label};
use super::sheet::SheetRow;
use super::table::most_common;

/// How many leading rows may be the header, which can follow a title or other notes.
pub(super) const MAX_HEADER_ROWS: usize = 20;

/// The kind of value in a cell, such as an email address or a number, which can be recognized in any language.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Shape {
    Text,
    Email,
    Url,
    Time,
    Number,
}

impl Shape {
    pub fn of(text: &str) -> Shape {
        let is_word = !text.contains(char::is_whitespace);
        let digits = text.chars().filter(char::is_ascii_digit).count();
        let has_time_of_day = text
            .as_bytes()
            .windows(4)
            .any(|window| window[1] == b':' && [window[0], window[2], window[3]].iter().all(u8::is_ascii_digit));
        let date_parts = text.split(['/', '-', '.']).filter(|part| (1..=4).contains(&part.len()));
        let is_date = text.len() <= 10 && date_parts.filter(|part| part.parse::<u16>().is_ok()).count() == 3;
        match text.split_once('@') {
            _ if text.contains("://") => Shape::Url,
            Some((user, host)) if is_word && !user.is_empty() && host.contains('.') => Shape::Email,
            _ if is_date || has_time_of_day && digits >= 3 && text.len() < 60 => Shape::Time,
            _ if digits > 0 && !text.contains(char::is_alphabetic) => Shape::Number,
            _ => Shape::Text,
        }
    }
}

/// The index of the header row. It is the row above the first answer that looks most like a list of labels.
pub(super) fn detect_header(rows: &[SheetRow]) -> Option<usize> {
    // A header can contain a link too, as in "Open https://... and paste your answer".
    let is_lone_answer = |row: &SheetRow, column: usize| {
        let (cell, mut runs) = (&row.cells[column], row.content(column).runs().iter());
        runs.any(|answer| is_lone_link(&cell.text) || cell.hyperlink.is_some() && answer.has_actions())
    };
    let has_lone_answer = |row: &SheetRow| (0..row.cells.len()).any(|column| is_lone_answer(row, column));
    let candidates = rows.iter().take(MAX_HEADER_ROWS).take_while(|row| !has_lone_answer(row));
    let mut best: Option<(usize, (bool, usize))> = None;
    for (index, row) in candidates.enumerate() {
        let score = header_score(row, &rows[index + 1..]);
        // A title has only one cell.
        let rank = (row.texts().count() > 1, score);
        if score >= 2 && best.is_none_or(|(_, best)| rank > best) {
            best = Some((index, rank));
        }
        if row.contents.iter().flat_map(|content| content.runs()).any(|answer| answer.has_actions()) {
            break;
        }
    }
    best.map(|(index, _)| index)
}

/// The evidence that `row` is a header. A known label counts 2, and so does text above a column of times, numbers or
/// email addresses. A cell that only mentions a label counts 1.
fn header_score(row: &SheetRow, below: &[SheetRow]) -> usize {
    const SAMPLE_ROWS: usize = 30;
    let (mut labels, mut mentions, mut contrasts, mut data) = (0, 0, 0, 0);
    for (column, text) in row.texts() {
        let shapes = below.iter().take(SAMPLE_ROWS).map(|row| row.text(column)).filter(|text| !text.is_empty());
        let usual = most_common(shapes.map(Shape::of)).map_or(Shape::Text, |(shape, _)| shape);
        let is_typed = matches!(usual, Shape::Email | Shape::Time | Shape::Number);
        match Shape::of(text) {
            Shape::Email | Shape::Time if is_typed => return 0,
            Shape::Number => data += usize::from(is_typed),
            _ if exact_label(text).is_some() && !is_repeated_value(text, column, below) => labels += 1,
            Shape::Text if is_typed => contrasts += 1,
            // "Student 1" and "Team A" mention a label too, but they resemble the cells below them.
            _ => mentions += usize::from(label(text).is_some() && !resembles_next(text, column, below)),
        }
    }
    let has_answer = row.contents.iter().any(|content| content.is_answer());
    match () {
        () if labels == 0 && (data > 0 || has_answer && contrasts == 0) => 0,
        // The header of a list without delimiters is a single cell, as in "Name Link".
        () if row.texts().count() == 1 && row.texts().all(|(_, text)| is_label_list(text)) => 2,
        () => 2 * (labels + contrasts) + mentions,
    }
}

fn is_repeated_value(text: &str, column: usize, below: &[SheetRow]) -> bool {
    below.first().is_some_and(|next| next.text(column) == text && next.contents.iter().any(|it| it.is_answer()))
}

fn resembles_next(text: &str, column: usize, below: &[SheetRow]) -> bool {
    below.first().is_some_and(|next| next.text(column).split(' ').next() == text.split(' ').next())
}

fn is_label_list(text: &str) -> bool {
    let mut words = text.split_whitespace();
    words.all(|word| exact_label(word).is_some() || word == "your" || word == "Your")
}
