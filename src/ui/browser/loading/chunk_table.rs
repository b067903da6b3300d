//! Reads `assets/chunks.txt`, which lists the catalogs and style sheets of each chunk.

const TABLE: &str = include_str!("../../../../assets/chunks.txt");

pub fn catalogs(chunk: &str) -> impl Iterator<Item = &'static str> {
    cell(chunk, 2)
}

pub fn styles(chunk: &str) -> impl Iterator<Item = &'static str> {
    cell(chunk, 3)
}

fn cell(chunk: &str, column: usize) -> impl Iterator<Item = &'static str> {
    let row = TABLE.lines().find(|row| row.split('|').next().map(str::trim_ascii) == Some(chunk));
    row.and_then(|row| row.split('|').nth(column)).unwrap_or_default().split_ascii_whitespace()
}
