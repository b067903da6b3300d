//! Reads delimited text: CSV with any common delimiter, pasted spreadsheet cells, Markdown tables and plain lists.

use super::answer::{is_lone_link, link_start};
use super::table::{Cell, MAX_CELLS, MAX_COLUMNS, MAX_ROWS, Row, Table, TableError, excerpt, most_common};

/// Cell delimiters to try, in order of preference.
const DELIMITERS: [u8; 6] = *b"\t,;|^~";
/// Number of rows that are examined to choose the delimiter.
const SAMPLE_ROWS: usize = 200;

/// Parses CSV, TSV or a pasted list of links into a table, detecting the delimiter.
///
/// # Errors
/// The text has an unclosed quotation mark, or too many rows, columns or cells.
pub(super) fn read_table(text: &str) -> Result<Table, TableError> {
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let (declared, text) = declared_delimiter(&text);
    let rows: Vec<Row> = match declared.or_else(|| detect_delimiter(text)) {
        Some(delimiter) => {
            let mut cells = 0;
            let check = |(row, is_well_quoted): (Row, bool)| {
                cells += row.cells.len();
                match row.cells.len() {
                    _ if !is_well_quoted => Err(unclosed_quote(&row)),
                    width if width > MAX_COLUMNS => Err(TableError::TooManyColumns),
                    _ if cells > MAX_CELLS => Err(TableError::TooManyCells),
                    _ => Ok(row),
                }
            };
            records(text, delimiter).take(MAX_ROWS + 1).map(check).collect::<Result<_, _>>()?
        }
        None => list_rows(text).take(MAX_ROWS + 1).collect(),
    };
    if rows.len() > MAX_ROWS {
        return Err(TableError::TooManyRows);
    }
    Ok(Table { name: String::new(), rows })
}

fn unclosed_quote(row: &Row) -> TableError {
    let start = row.cells.first().and_then(|cell| cell.text.lines().next()).unwrap_or("");
    TableError::UnclosedQuote { row: row.number, start: excerpt(start) }
}

/// The delimiter declared by an Excel-style first line such as `sep=;`, if any, and the text without that line.
fn declared_delimiter(text: &str) -> (Option<u8>, &str) {
    let (first, rest) = text.split_once('\n').unwrap_or((text, ""));
    let first = first.trim_matches('"');
    match first.strip_prefix("sep=").or_else(|| first.strip_prefix("SEP=")).map(str::as_bytes) {
        Some(&[delimiter]) => (Some(delimiter), rest),
        _ => (None, text),
    }
}

/// The delimiter that best splits the rows into equally many cells and leaves links in cells of their own. Returns
/// `None` if no delimiter splits a significant share of the rows.
fn detect_delimiter(text: &str) -> Option<u8> {
    // The semicolon in a link that was copied from HTML is no evidence of a delimiter.
    let text = &text.replace("&amp;", "&");
    let score = |delimiter: u8| {
        let rows: Vec<Row> = records(text, delimiter).take(SAMPLE_ROWS).map(|(row, _)| row).collect();
        let split_rows = || rows.iter().filter(|row| row.cells.len() > 1);
        let regular = most_common(split_rows().map(|row| row.cells.len())).map_or(0, |(_, count)| count);
        let is_clean = |cell: &Cell| is_lone_link(&cell.text) && !cell.text.contains([',', ';', '|']);
        let with_link = split_rows().filter(|row| row.cells.iter().any(is_clean)).count();
        let percent = 100 * (regular + with_link) / rows.len().max(1);
        (with_link > 0 || percent >= 50).then_some((percent, delimiter))
    };
    let present = DELIMITERS.into_iter().rev().filter(|delimiter| text.as_bytes().contains(delimiter));
    present.filter_map(score).max_by_key(|&(percent, _)| percent).map(|(_, delimiter)| delimiter)
}

/// Parses delimited text into its non-blank rows. Each row's `bool` says whether its multi-line cells are quoted
/// correctly.
fn records(text: &str, delimiter: u8) -> impl Iterator<Item = (Row, bool)> {
    let mut reader =
        csv::ReaderBuilder::new().has_headers(false).flexible(true).delimiter(delimiter).from_reader(text.as_bytes());
    let (mut record, mut number) = (csv::StringRecord::new(), 0);
    let next = move || {
        let start = reader.position().byte() as usize;
        reader.read_record(&mut record).ok().filter(|&has_record| has_record)?;
        let source = text.get(start..reader.position().byte() as usize).unwrap_or("");
        // The reader skips empty lines, but a spreadsheet numbers them.
        number += 1 + source.bytes().take_while(|&byte| byte == b'\n').count();
        // After a stray quotation mark, the reader puts the following rows into one cell instead of failing.
        let is_closed = |cell: &str| {
            let is_quoted = |text: &str| source.contains(&format!("\"{}\"", text.replace('"', "\"\"")));
            is_quoted(cell) || is_quoted(cell.trim_end_matches(' '))
        };
        let is_well_quoted = record.iter().filter(|cell| cell.contains('\n')).all(is_closed);
        let cells = record.iter().take(MAX_COLUMNS + 1).map(unquoted_cell).collect();
        Some((Row { number, cells }, is_well_quoted))
    };
    std::iter::from_fn(next).filter(|(row, _)| !is_blank(row))
}

/// Removes the quotes that the reader keeps when a space follows the delimiter, as in `Ann, "link"`.
fn unquoted_cell(text: &str) -> Cell {
    Cell::new(text.strip_prefix(" \"").and_then(|text| text.strip_suffix('"')).unwrap_or(text))
}

/// Whether a row is empty, a `# comment`, a code fence or a rule, such as the line under the header of a Markdown table.
fn is_blank(row: &Row) -> bool {
    let is_comment = ["# ", "```"].iter().any(|start| row.cells[0].text.starts_with(start))
        && row.cells[1..].iter().all(Cell::is_empty);
    is_comment && link_start(&row.cells[0].text).is_none()
        || row.cells.iter().all(|cell| cell.text.trim_matches(['-', ':', '=', '+', ' ']).is_empty())
}

/// Reads text without a delimiter, in which each line has a link and may have a name: `Ann: https://...`.
fn list_rows(text: &str) -> impl Iterator<Item = Row> {
    // A single column has no delimiter, but its cells may be quoted.
    let lines = || records(text, 0).map(|(row, _)| (row.number, row.cells[0].text.clone()));
    let name_of = |line: &str| {
        let is_separator = |c: char| c.is_whitespace() || ":-–—*•<([\"'".contains(c);
        Cell::new(line[..link_start(line).unwrap_or(line.len())].trim_matches(is_separator))
    };
    let sample: Vec<String> =
        lines().map(|(_, line)| line).filter(|line| link_start(line).is_some()).take(SAMPLE_ROWS).collect();
    let has_names = 2 * sample.iter().filter(|line| !name_of(line).is_empty()).count() > sample.len();
    let has_trailing_names = 2 * sample.iter().filter_map(|line| split_after_link(line)).count() > sample.len();
    lines().map(move |(number, line)| {
        let cells = match link_start(&line) {
            _ if !has_names => match split_after_link(&line).filter(|_| has_trailing_names) {
                Some((link, name)) => vec![Cell::new(link), name_of(name.trim_end_matches(')'))],
                None => vec![Cell::new(&line)],
            },
            Some(start) => vec![name_of(&line), Cell::new(&line[start..])],
            None => {
                let parts = [":", " - ", "  "].iter().find_map(|separator| line.split_once(separator));
                let (name, rest) = parts.unwrap_or((&line, ""));
                vec![name_of(name), Cell::new(rest)]
            }
        };
        Row { number, cells }
    })
}

/// Splits a line such as `https://... (Ann)` into its link and the words that follow.
fn split_after_link(line: &str) -> Option<(&str, &str)> {
    line.split_once(' ').filter(|(link, rest)| is_lone_link(link) && link_start(rest).is_none())
}
