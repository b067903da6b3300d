//! CSV that is safe to open in a spreadsheet, and that can be read again after the spreadsheet has saved it.

/// Puts an apostrophe before text that a spreadsheet would evaluate as a formula. That includes text after a semicolon,
/// because spreadsheets in many locales split cells there.
pub fn escape_formula(cell: &str) -> String {
    let escape = |part: &str| {
        let is_formula = part.trim_start_matches([' ', '"']).starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
        if is_formula { format!("'{part}") } else { part.to_owned() }
    };
    cell.split(';').map(escape).collect::<Vec<_>>().join(";")
}

/// Prepares user text for a CSV field: on one line, and guarded against evaluation.
pub(super) fn safe_cell(text: &str) -> String {
    escape_formula(&conclave_text::printable(text))
}

/// Whether `cell` is what `safe_cell` wrote for `text`, allowing for the changes that a spreadsheet makes on saving.
pub(super) fn cell_matches(cell: &str, text: &str) -> bool {
    if cell == text {
        return true;
    }
    let normalize = |text: &str| -> String {
        let is_kept = |c: &char| *c != '\'' && !c.is_whitespace();
        let text: String = conclave_text::printable(text).to_lowercase().chars().filter(is_kept).collect();
        normalize_number(&text).unwrap_or(text)
    };
    normalize(cell) == normalize(text)
}

/// Writes a decimal number or percentage in its shortest form, so that `5,00%` equals `5%`. `None` for other text.
fn normalize_number(text: &str) -> Option<String> {
    let (number, unit) = text.strip_suffix('%').map_or((text, ""), |number| (number, "%"));
    let (whole, fraction) = number.split_once(['.', ',']).unwrap_or((number, ""));
    let is_number = !whole.is_empty() && whole.bytes().chain(fraction.bytes()).all(|byte| byte.is_ascii_digit());
    is_number.then(|| format!("{}.{}{unit}", whole.trim_start_matches('0'), fraction.trim_end_matches('0')))
}

/// Parses a whole number, which may have zeros as decimals. Rejects `1.000`, which could also mean a thousand.
pub(super) fn parse_integer(cell: &str) -> Option<u64> {
    let (whole, zeros) = cell.split_once(['.', ',']).unwrap_or((cell, ""));
    whole.parse().ok().filter(|_| zeros.len() != 3 && zeros.bytes().all(|byte| byte == b'0'))
}

/// Splits CSV text into rows of trimmed cells, each with its line number. Skips blank rows, Excel's `sep=` line, and
/// empty cells at the end of a row. The delimiter is the first comma, semicolon, tab or vertical bar in the text.
pub(super) fn read_rows(text: &str) -> impl Iterator<Item = (u32, Vec<String>)> {
    let delimiter = text.bytes().find(|byte| b",;\t|".contains(byte)).unwrap_or(b',');
    let mut builder = csv::ReaderBuilder::new();
    let reader = builder.has_headers(false).flexible(true).delimiter(delimiter).from_reader(text.as_bytes());
    // The input is valid UTF-8 in memory, and rows may have any length, so reading can't fail.
    reader.into_records().flatten().filter_map(|record| {
        let mut cells: Vec<String> = record.iter().map(|cell| cell.trim().to_owned()).collect();
        cells.truncate(cells.iter().rposition(|cell| !cell.is_empty())? + 1);
        let position = record.position()?;
        let blank_lines = text.as_bytes()[position.byte() as usize..].iter().take_while(|&&byte| byte == b'\n').count();
        (!cells[0].starts_with("sep=")).then_some((position.line() as u32 + blank_lines as u32, cells))
    })
}
