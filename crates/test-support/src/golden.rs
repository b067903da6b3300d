//! Compares test output with golden files, such as transcripts, images and measured tables. After an intended change,
//! `make golden` regenerates the files and lists those that changed.
#![allow(clippy::disallowed_methods, reason = "reads and regenerates golden files")]

use crate::repo;
use std::fs;
use std::io::Write;

/// Asserts that the file at `path` (from the repository root) equals `text`. Under `make golden`, overwrites the file
/// instead, and appends its path to the file that `GOLDEN_CHANGES` names.
#[track_caller]
pub fn assert_golden(path: &str, text: &str) {
    let golden = fs::read_to_string(repo::path(path)).unwrap_or_default();
    if golden == text {
        return;
    }
    let matching_lines = golden.lines().zip(text.lines()).take_while(|(old, new)| old == new).count();
    let line_number = matching_lines + 1;
    if let Some(changes) = std::env::var_os("GOLDEN_CHANGES") {
        fs::write(repo::path(path), text).unwrap_or_else(|error| panic!("{path} cannot be written: {error}"));
        let mut changes = fs::File::options().append(true).open(changes).expect("the list of changes opens");
        // One write keeps the line whole while other tests append theirs.
        changes.write_all(format!("  {path}, from line {line_number}\n").as_bytes()).expect("the change is listed");
        return;
    }
    let line = |text: &str| text.lines().nth(matching_lines).unwrap_or("nothing").to_owned();
    let (old, new) = (line(&golden), line(text));
    panic!("{path}, line {line_number}:\n  golden {old}\n  now    {new}\nIf this change is intended, run make golden");
}
