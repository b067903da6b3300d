//! A table whose cells have been opened as runs, and whose header row is known.

use super::answer::Content;
use super::header_labels::{Label, label};
use super::header_row::{MAX_HEADER_ROWS, detect_header};
use super::table::{Cell, Table, excerpt, most_common, single_line};
use super::title_rows::count_title_rows;
use conclave_text::t;

#[derive(Clone, Debug)]
pub struct Sheet {
    /// The name of the workbook's sheet. Empty for a text file.
    pub name: String,
    rows: Vec<SheetRow>,
    /// The index of the header in `rows`.
    header: Option<usize>,
    /// How many leading rows are skipped as a title, in a table without a header.
    title_rows: usize,
    /// The indexes in `rows` of the students' rows.
    students: Vec<usize>,
}

#[derive(Clone, Debug)]
pub(super) struct SheetRow {
    /// The row number that a spreadsheet shows, starting at 1.
    pub number: usize,
    pub cells: Vec<Cell>,
    /// Each cell's classification for grading, such as plain text, a run or a damaged link.
    pub contents: Vec<Content>,
}

/// Finds the students' answer links in an uploaded spreadsheet, which turns a `Table` of text into a `Sheet`. It works
/// row by row, so that the web app can stay responsive in between.
pub struct SheetReader {
    name: String,
    unread: std::vec::IntoIter<super::table::Row>,
    rows: Vec<SheetRow>,
}

impl SheetReader {
    pub fn new(table: Table) -> SheetReader {
        SheetReader { name: table.name, unread: table.rows.into_iter(), rows: Vec::new() }
    }

    /// Reads the next row and decodes any runs in its cells. Returns false if no row is left.
    pub fn read_row(&mut self) -> bool {
        let Some(row) = self.unread.next() else { return false };
        let contents = row.cells.iter().map(Content::read).collect();
        self.rows.push(SheetRow { number: row.number, cells: row.cells, contents });
        true
    }

    /// Reads the remaining rows and detects the header.
    pub fn finish(mut self) -> Sheet {
        while self.read_row() {}
        let header = detect_header(&self.rows);
        let title_rows = if header.is_none() { count_title_rows(&self.rows) } else { 0 };
        let mut sheet = Sheet { name: self.name, rows: self.rows, header: None, title_rows, students: Vec::new() };
        sheet.set_header(header);
        sheet.rejoin_split_names();
        sheet
    }
}

impl Sheet {
    /// The number of the header row.
    pub fn header_row(&self) -> Option<usize> {
        self.header.map(|index| self.rows[index].number)
    }

    /// Makes the row with this number the header, or with `None`, makes every row a student's. Returns false if that
    /// row is blank or doesn't exist.
    pub fn set_header_row(&mut self, number: Option<usize>) -> bool {
        let index = number.and_then(|number| self.rows.iter().position(|row| row.number == number));
        let exists = index.is_some() || number.is_none();
        if exists {
            self.title_rows = 0;
            self.set_header(index);
        }
        exists
    }

    fn set_header(&mut self, header: Option<usize>) {
        // Exports that were concatenated repeat the header.
        let is_header = |index: &usize| header.is_some_and(|header| self.rows[header].cells == self.rows[*index].cells);
        let first = header.map_or(self.title_rows, |header| header + 1);
        self.students = (first..self.rows.len()).filter(|index| !is_header(index)).collect();
        self.header = header;
    }

    /// The number and the first words of each row that could be the header.
    pub fn leading_rows(&self) -> Vec<(usize, String)> {
        self.rows.iter().take(MAX_HEADER_ROWS).map(|row| (row.number, row.preview())).collect()
    }

    /// The number and the first words of each row that is skipped as a title.
    pub fn title_rows(&self) -> Vec<(usize, String)> {
        self.rows[..self.title_rows].iter().map(|row| (row.number, row.preview())).collect()
    }

    pub fn student_count(&self) -> usize {
        self.students.len()
    }

    /// Whether any cell in the students' rows holds a valid run, as a link or a scenario.
    pub fn has_runs(&self) -> bool {
        self.students().flat_map(|row| &row.contents).any(|content| !content.runs().is_empty())
    }

    pub(super) fn students(&self) -> impl Iterator<Item = &SheetRow> + Clone {
        self.students.iter().map(|&index| &self.rows[index])
    }

    /// The columns that have a header or a value.
    pub fn columns(&self) -> Vec<usize> {
        let rows = &self.rows[self.header.unwrap_or(self.title_rows)..];
        let width = rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
        let is_used = |&column: &usize| rows.iter().any(|row| !matches!(row.content(column), Content::Empty));
        (0..width).filter(is_used).collect()
    }

    /// The text of a column's header, or an empty string.
    pub(super) fn header(&self, column: usize) -> &str {
        self.header.map_or("", |index| self.rows[index].text(column))
    }

    pub(super) fn label(&self, column: usize) -> Option<Label> {
        label(self.header(column))
    }

    /// Describes a column by its letter and its header, or its first value if it has no header: `C (Your link)`.
    pub fn describe_column(&self, column: usize) -> String {
        let letter = column_letter(column);
        let first_value = self.students().map(|row| row.text(column)).find(|text| !text.is_empty());
        match (self.header(column), first_value) {
            ("", None) => letter,
            ("", Some(value)) => t!("gradebook-column-by-value", letter, value = excerpt(value)),
            (header, _) => t!("gradebook-column", letter, header = excerpt(header)),
        }
    }

    /// The columns that `reference` could mean. It is a header, a letter, a number from 1, or a part of a header.
    pub fn find_columns(&self, reference: &str) -> Vec<usize> {
        let wanted = single_line(reference).to_lowercase();
        let header = |column: usize| single_line(self.header(column)).to_lowercase();
        let is_position = wanted.len() <= 2 && wanted.is_ascii() || wanted.parse::<usize>().is_ok();
        let tests: [&dyn Fn(usize) -> bool; 3] = [
            &|column| header(column) == wanted,
            &|column| column_letter(column).eq_ignore_ascii_case(&wanted) || wanted.parse() == Ok(column + 1),
            &|column| !is_position && header(column).contains(&wanted),
        ];
        let columns = self.columns();
        let matches = tests.iter().map(|test| columns.iter().copied().filter(|&column| test(column)).collect());
        matches.into_iter().find(|found: &Vec<usize>| !found.is_empty()).unwrap_or_default()
    }

    /// Repairs rows in which an unquoted comma split a name, as in `Doe, Jane,https://...`. Such a row has more cells
    /// than the others, and its answer is further to the right.
    fn rejoin_split_names(&mut self) {
        let usual_width = || most_common(self.students().map(|row| row.cells.len())).map_or(0, |(width, _)| width);
        let width = self.header.map_or_else(usual_width, |index| self.rows[index].cells.len());
        let regular_rows = self.students().filter(|row| row.cells.len() <= width);
        let labeled = || (0..width).find(|&column| self.label(column) == Some(Label::Answer));
        let usual = most_common(regular_rows.filter_map(SheetRow::first_answer)).map(|(column, _)| column);
        let Some(answer_column) = usual.or_else(labeled).filter(|&column| column > 0) else { return };
        let is_name = |&column: &usize| matches!(self.label(column), Some(Label::Name | Label::FullName));
        let name = (0..answer_column).find(is_name).unwrap_or(answer_column - 1);
        for &index in &self.students {
            let row = &mut self.rows[index];
            let shift = row.first_answer().map_or(0, |column| column.saturating_sub(answer_column));
            if shift > 0 && row.cells.len() >= width + shift && !row.text(name + shift).is_empty() {
                let parts: Vec<&str> = (name..=name + shift).map(|column| row.text(column)).collect();
                let joined = Cell::new(parts.join(", ").trim_matches('"'));
                row.cells.splice(name..=name + shift, [joined]);
                row.contents.splice(name..=name + shift, [Content::Text]);
            }
        }
    }
}

impl SheetRow {
    pub fn text(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", |cell| &cell.text)
    }

    pub fn content(&self, column: usize) -> &Content {
        self.contents.get(column).unwrap_or(&Content::Empty)
    }

    /// The column and the text of each cell that isn't empty.
    pub fn texts(&self) -> impl Iterator<Item = (usize, &str)> {
        self.cells.iter().map(|cell| cell.text.as_str()).enumerate().filter(|(_, text)| !text.is_empty())
    }

    fn preview(&self) -> String {
        excerpt(&self.texts().map(|(_, text)| text).collect::<Vec<_>>().join(", "))
    }

    pub fn first_answer(&self) -> Option<usize> {
        self.contents.iter().position(Content::is_answer)
    }
}

/// A column's name in a spreadsheet: A to Z, then AA.
pub(super) fn column_letter(column: usize) -> String {
    let last = char::from(b'A' + (column % 26) as u8);
    if column < 26 { last.into() } else { format!("{}{last}", column_letter(column / 26 - 1)) }
}
