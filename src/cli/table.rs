//! Aligns text in columns for the terminal.

use crate::output::sanitize;

/// Formats rows as lines with two spaces between columns. Columns from `first_numeric` on are right-aligned.
pub fn format_table(rows: &[Vec<String>], first_numeric: usize) -> String {
    let width_of = |column: usize| rows.iter().filter_map(|row| row.get(column)).map(|cell| cell.chars().count()).max();
    let widths: Vec<usize> = (0..).map_while(width_of).collect();
    let format_row = |row: &Vec<String>| {
        let pad = |(column, (cell, &width)): (usize, (&String, &usize))| match sanitize(cell) {
            cell if column < first_numeric => format!("{cell:width$}"),
            cell => format!("{cell:>width$}"),
        };
        row.iter().zip(&widths).enumerate().map(pad).collect::<Vec<_>>().join("  ").trim_end().to_owned() + "\n"
    };
    rows.iter().map(format_row).collect()
}
