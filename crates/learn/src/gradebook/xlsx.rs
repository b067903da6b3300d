//! Reads the visible sheets of an xlsx workbook, including the targets of hyperlinks.

use super::table::{Cell, MAX_CELLS, MAX_COLUMNS, MAX_ROWS, MAX_UNPACKED_BYTES, Row, Table, TableError, single_line};
use calamine::{DataRef, Hyperlink, Reader, SheetType, SheetVisible, Xlsx, XlsxError};
use std::collections::BTreeMap;
use std::io::Cursor;
use zip::ZipArchive;

type Workbook<'a> = Xlsx<Cursor<&'a [u8]>>;

impl From<XlsxError> for TableError {
    fn from(_: XlsxError) -> TableError {
        TableError::UnreadableWorkbook
    }
}

/// How many more rows, cells and bytes of text can be read from a workbook before it exceeds the size limits.
struct Budget {
    rows: usize,
    cells: usize,
    bytes: usize,
}

impl Budget {
    fn spend_bytes(&mut self, bytes: usize) -> Result<(), TableError> {
        self.bytes = self.bytes.checked_sub(bytes).ok_or(TableError::UnpackedTooLarge)?;
        Ok(())
    }
}

/// Reads an xlsx workbook into one table per visible worksheet.
///
/// # Errors
/// The file is not an intact xlsx workbook, or it exceeds a limit.
pub(super) fn read_workbook(bytes: &[u8]) -> Result<Vec<Table>, TableError> {
    if unpacked_size(bytes).ok_or(TableError::UnreadableWorkbook)? > MAX_UNPACKED_BYTES as u64 {
        return Err(TableError::UnpackedTooLarge);
    }
    let mut workbook = Xlsx::new(Cursor::new(bytes))?;
    let sheets = workbook.sheets_metadata().iter();
    let visible = sheets.filter(|sheet| sheet.typ == SheetType::WorkSheet && sheet.visible == SheetVisible::Visible);
    let names: Vec<String> = visible.map(|sheet| sheet.name.clone()).collect();
    if names.is_empty() {
        return Err(TableError::UnreadableWorkbook);
    }
    let mut budget = Budget { rows: MAX_ROWS, cells: MAX_CELLS, bytes: MAX_UNPACKED_BYTES };
    names.iter().map(|name| read_sheet(&mut workbook, name, &mut budget)).collect()
}

fn unpacked_size(bytes: &[u8]) -> Option<u64> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
    (0..archive.len()).try_fold(0u64, |sum, index| Some(sum.saturating_add(archive.by_index_raw(index).ok()?.size())))
}

/// Reads the worksheet `name` into a table and deducts its size from `budget`. Reads cell by cell, because one stray
/// cell far from the others would make a rectangular range huge.
fn read_sheet(workbook: &mut Workbook<'_>, name: &str, budget: &mut Budget) -> Result<Table, TableError> {
    let hyperlinks = workbook.hyperlinks_by_sheet_name(name)?;
    let mut reader = workbook.worksheet_cells_reader(name)?;
    let mut rows: BTreeMap<u32, Vec<Cell>> = BTreeMap::new();
    let mut width = 0;
    while let Some(record) = reader.next_cell_with_formula()? {
        let hyperlink = record.formula.as_deref().and_then(formula_target);
        let cell = Cell { hyperlink, ..Cell::new(&format_value(&record.value)) };
        if cell.is_empty() {
            continue;
        }
        let (row, column) = (record.pos.0, record.pos.1 as usize);
        if column >= MAX_COLUMNS {
            return Err(TableError::TooManyColumns);
        }
        if !rows.contains_key(&row) {
            budget.rows = budget.rows.checked_sub(1).ok_or(TableError::TooManyRows)?;
        }
        budget.spend_bytes(cell.text.len())?;
        width = width.max(column + 1);
        if (rows.len() + usize::from(!rows.contains_key(&row))) * width > budget.cells {
            return Err(TableError::TooManyCells);
        }
        let cells = rows.entry(row).or_default();
        cells.resize(cells.len().max(column + 1), Cell::default());
        cells[column] = cell;
    }
    for hyperlink in &hyperlinks {
        let (Some(url), start, end) = (hyperlink_url(hyperlink), hyperlink.range.start, hyperlink.range.end) else {
            continue;
        };
        for (_, cells) in rows.range_mut(start.0..=end.0.max(start.0)) {
            let linked = cells.iter_mut().take(end.1 as usize + 1).skip(start.1 as usize);
            // A hyperlink stays behind when the text of its cell is deleted.
            for cell in linked.filter(|cell| !cell.is_empty()) {
                budget.spend_bytes(url.len())?;
                cell.hyperlink = Some(url.clone());
            }
        }
    }
    budget.cells -= rows.len() * width;
    let to_row = |(index, mut cells): (u32, Vec<Cell>)| {
        cells.resize(width, Cell::default());
        Row { number: index as usize + 1, cells }
    };
    Ok(Table { name: single_line(name), rows: rows.into_iter().map(to_row).collect() })
}

/// The full URL of a cell's hyperlink. Excel stores the part after the `#` separately, and that is the part that holds
/// the run.
fn hyperlink_url(hyperlink: &Hyperlink) -> Option<String> {
    let target = hyperlink.target.as_ref()?;
    Some(match &hyperlink.location {
        Some(fragment) if !target.contains('#') => format!("{target}#{fragment}"),
        _ => target.clone(),
    })
}

/// The URL in a formula such as `HYPERLINK("https://...", "My run")`. A long URL may be written as `"..." & "..."`.
fn formula_target(formula: &str) -> Option<String> {
    let (_, arguments) = formula.split_once("HYPERLINK(")?;
    let parts: Vec<&str> = arguments.split('"').collect();
    let literals = parts.as_chunks::<2>().0.iter().take_while(|pair| matches!(pair[0].trim(), "" | "&"));
    Some(literals.map(|pair| pair[1]).collect::<String>()).filter(|url| !url.is_empty())
}

fn format_value(value: &DataRef<'_>) -> String {
    match value {
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => text.clone(),
        DataRef::SharedString(text) => (*text).to_owned(),
        DataRef::Int(number) => number.to_string(),
        DataRef::Float(number) => number.to_string(),
        DataRef::Bool(flag) => flag.to_string(),
        DataRef::DateTime(time) => {
            let (year, month, day, hour, minute, second, _) = time.to_ymd_hms_milli();
            format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}")
        }
        DataRef::Error(_) | DataRef::Empty => String::new(),
    }
}
