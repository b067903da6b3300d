//! Detects which columns of a submissions table hold the names and the links.

use crate::submissions::Submission;
use conclave_learn::exercise::submission::looks_like_run;
use std::collections::BTreeSet;

/// Headers that identify the student name column in a table of submissions, in order of preference.
const NAME_HEADERS: &[&str] = &[
    "name",
    "full name",
    "student",
    "student name",
    "names",
    "students",
    "participant",
    "learner",
    "pupil",
    "candidate",
    "who",
    "team",
    "group",
    "display name",
    "username",
    "user",
    "login",
    "nom",
    "nom complet",
    "nombre",
    "nome",
    "naam",
    "namn",
    "navn",
    "imię i nazwisko",
    "имя",
    "фио",
    "姓名",
    "名前",
    "氏名",
    "이름",
    "schüler",
    "schülerin",
    "teilnehmer",
    "étudiant",
    "élève",
    "alumno",
    "studente",
    "étudiante",
];
const FIRST_NAME_HEADERS: &[&str] =
    &["first name", "given name", "forename", "firstname", "vorname", "prénom", "nome", "nombre"];
const LAST_NAME_HEADERS: &[&str] = &[
    "last name",
    "surname",
    "family name",
    "lastname",
    "nachname",
    "nom de famille",
    "cognome",
    "apellido",
    "apellidos",
];
const LINK_HEADERS: &[&str] = &[
    "link",
    "links",
    "answer",
    "answers",
    "url",
    "address",
    "solution",
    "response",
    "submission",
    "run",
    "antwort",
    "lösung",
    "abgabe",
    "adresse",
    "lien",
    "réponse",
    "enlace",
    "respuesta",
    "risposta",
    "collegamento",
    "länk",
    "odkaz",
    "ссылка",
    "ответ",
    "链接",
    "リンク",
];
/// How many leading rows to search for the header, which may follow a title.
const MAX_HEADER_ROWS: usize = 20;

pub struct Columns {
    /// Number of rows before the first submission.
    header_rows: usize,
    /// The indexes of the columns with the student's name: one, two for a first and a last name, or none.
    names: Vec<usize>,
    link: usize,
}

impl Columns {
    pub fn detect(rows: &[Vec<String>]) -> Columns {
        let preamble = rows.iter().take(MAX_HEADER_ROWS).take_while(|row| !row.iter().any(|cell| looks_like_run(cell)));
        let first_submission = rows.iter().find(|row| row.iter().any(|cell| looks_like_run(cell)));
        let is_header_row = |row: &[String]| {
            is_header(row) || first_submission.is_some_and(|submission| is_form_header(row, submission))
        };
        let candidates: Vec<(usize, usize)> =
            preamble.enumerate().filter(|(_, row)| is_header_row(row)).map(|(index, row)| (index, row.len())).collect();
        // Prefer a row with several cells, because a title has only one.
        let header = candidates.iter().find(|(_, cells)| *cells > 1).or(candidates.first()).map(|&(index, _)| index);
        let header_rows = header.map_or(0, |header| header + 1);
        let headers: Vec<String> =
            header.map(|header| rows[header].iter().map(|cell| normalize_header(cell)).collect()).unwrap_or_default();
        let rows = &rows[header_rows..];
        let link = link_column(rows, &headers);
        Columns { header_rows, names: name_columns(rows, &headers, link), link }
    }

    pub fn submissions(&self, rows: &[Vec<String>]) -> Vec<Submission> {
        rows[self.header_rows..].iter().map(|row| self.submission(row)).collect()
    }

    fn submission(&self, row: &[String]) -> Submission {
        let cell = |column: usize| row.get(column).map_or("", String::as_str);
        let is_link = |column: &usize| looks_like_run(cell(*column));
        // An unquoted comma in a name shifts the remaining cells to the right.
        let shifted = (self.link + 1..row.len()).find(is_link).filter(|_| !is_link(&self.link));
        let link = shifted.unwrap_or(self.link);
        let offset = link - self.link;
        let name = match self.names.as_slice() {
            [name] if offset > 0 && *name < self.link => row[*name..=*name + offset].join(", "),
            names => names.iter().map(|&name| cell(name)).filter(|name| !name.is_empty()).collect::<Vec<_>>().join(" "),
        };
        Submission { name, link: cell(link).to_owned() }
    }
}

/// Normalizes a header for matching, so that `Your name:` becomes `name`.
fn normalize_header(cell: &str) -> String {
    let normalized = cell.to_lowercase().replace(['_', '-'], " ");
    let normalized = normalized.trim_matches(|c: char| !c.is_alphanumeric());
    let normalized =
        ["your ", "the ", "student's "].iter().find_map(|word| normalized.strip_prefix(word)).unwrap_or(normalized);
    normalized.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn is_header(row: &[String]) -> bool {
    let known = [NAME_HEADERS, FIRST_NAME_HEADERS, LAST_NAME_HEADERS, LINK_HEADERS].concat();
    row.iter().any(|cell| known.contains(&normalize_header(cell).as_str()))
}

/// Recognizes a form's header row by a label above a timestamp or number: `Timestamp` above `2026/12/01 9:00:00`.
fn is_form_header(row: &[String], submission: &[String]) -> bool {
    let starts_with_digit = |cell: &String| cell.starts_with(|first: char| first.is_ascii_digit());
    let has_digit = |cell: &String| cell.contains(|c: char| c.is_ascii_digit());
    let has_label = row.first().is_some_and(|cell| !cell.is_empty() && !has_digit(cell));
    let has_number = submission.first().is_some_and(|cell| starts_with_digit(cell) && !looks_like_run(cell));
    has_label && has_number && row.iter().filter(|cell| !cell.is_empty()).count() > 1
}

/// The column with the most links. A matching header breaks ties.
fn link_column(rows: &[Vec<String>], headers: &[String]) -> usize {
    let columns = rows.iter().map(Vec::len).max().unwrap_or(0).max(headers.len());
    let has_link_header = |column: usize| {
        headers.get(column).is_some_and(|header| header.split(' ').any(|word| LINK_HEADERS.contains(&word)))
    };
    let link_count =
        |column: usize| rows.iter().filter(|row| row.get(column).is_some_and(|cell| looks_like_run(cell))).count();
    // If nothing else decides, assume that the links follow the names in the second column.
    let rank = |column: usize| (link_count(column), has_link_header(column), column == 1, std::cmp::Reverse(column));
    (0..columns).max_by_key(|&column| rank(column)).unwrap_or(1)
}

fn name_columns(rows: &[Vec<String>], headers: &[String], link: usize) -> Vec<usize> {
    let find_header = |known: &[&str]| {
        known.iter().find_map(|name| headers.iter().position(|header| header == name)).filter(|&column| column != link)
    };
    let mut parts: Vec<usize> =
        [find_header(FIRST_NAME_HEADERS), find_header(LAST_NAME_HEADERS)].into_iter().flatten().collect();
    parts.dedup();
    if parts.len() == 2 {
        parts.sort_unstable();
        return parts;
    }
    if let Some(name) = find_header(NAME_HEADERS).or(parts.first().copied()) {
        return vec![name];
    }
    // Fall back to the column with the most distinct values that are not numbers, times, email addresses or links.
    let columns = rows.iter().map(Vec::len).max().unwrap_or(0);
    let distinct = |column: usize| {
        rows.iter().filter_map(|row| row.get(column)).filter(|cell| is_name(cell)).collect::<BTreeSet<_>>().len()
    };
    // Matches form questions such as `What is your name?`.
    let asks_for_name =
        |column: usize| headers.get(column).is_some_and(|header| header.split(' ').any(|word| word == "name"));
    let best = (0..columns)
        .filter(|&column| column != link)
        .max_by_key(|&column| (distinct(column), asks_for_name(column), std::cmp::Reverse(column)));
    best.into_iter().collect()
}

fn is_name(cell: &str) -> bool {
    let digits = cell.chars().filter(char::is_ascii_digit).count();
    let is_mostly_text = cell.chars().any(char::is_alphabetic) && digits * 2 < cell.chars().count();
    is_mostly_text && !cell.contains('@') && !looks_like_run(cell)
}
