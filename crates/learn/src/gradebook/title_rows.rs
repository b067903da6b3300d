//! Tells the title above a table without a header from a student who gave no answer.

use super::header_labels::normalize;
use super::header_row::{MAX_HEADER_ROWS, Shape};
use super::sheet::SheetRow;
use super::table::most_common;

/// Lowercase words that titles contain and names don't.
const TITLE_WORDS: &str = "homework,assignment,exercise,exercises,quiz,exam,lab,week,course,class,semester,answers,\
    responses,results,submissions,report,export,exported,sheet,systems,election,hausaufgabe,hausaufgaben,aufgabe,\
    übung,übungsblatt,blatt,woche,kurs,klausur,antworten,ergebnisse,abgaben,systeme";
/// A name may have this many words even if the other names are shorter.
const MAX_NAME_WORDS: usize = 5;
const TITLE_SIGNS: [fn(&str) -> bool; 4] = [has_title_word, has_digit, has_separator, is_long];

/// How many of the leading rows are a title or notes. They come before the first answer, and none of their cells
/// resembles the values in its column.
pub(super) fn count_title_rows(rows: &[SheetRow]) -> usize {
    let Some(first_answer) = rows.iter().position(|row| row.first_answer().is_some()) else { return 0 };
    let (leading, students) = rows.split_at(first_answer);
    let is_title = |row: &&SheetRow| !row.texts().any(|(column, text)| fits_column(text, column, students));
    leading.iter().take(MAX_HEADER_ROWS).take_while(is_title).count()
}

fn fits_column(text: &str, column: usize, students: &[SheetRow]) -> bool {
    let values = || students.iter().map(|row| row.text(column)).filter(|value| !value.is_empty());
    let Some((usual, _)) = most_common(values().map(Shape::of)) else { return false };
    let shape = Shape::of(text);
    if shape != Shape::Text {
        // A student may give an email address or a student number instead of a name.
        return shape == usual || matches!(shape, Shape::Email | Shape::Number);
    }
    if usual == Shape::Url {
        return false;
    }
    let is_unlike_values = |test: fn(&str) -> bool| test(text) && !values().any(test);
    !TITLE_SIGNS.into_iter().any(is_unlike_values)
}

fn has_title_word(text: &str) -> bool {
    normalize(text).split(' ').any(|word| TITLE_WORDS.split(',').any(|known| known == word))
}

fn has_digit(text: &str) -> bool {
    text.contains(|c: char| c.is_ascii_digit())
}

fn has_separator(text: &str) -> bool {
    text.contains([':', '–', '—']) || text.contains(" - ")
}

fn is_long(text: &str) -> bool {
    text.split_whitespace().count() > MAX_NAME_WORDS
}
