//! Reads files of the repository. Cargo runs each test in its own crate's directory, so relative paths would not work.
#![allow(clippy::disallowed_methods, reason = "tests read fixtures")]

use std::fs::DirEntry;
use std::path::{Path, PathBuf};

/// The absolute form of a path that is relative to the repository root.
pub fn path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(relative)
}

/// The text of a file, given its path from the repository root.
#[track_caller]
pub fn read(relative: &str) -> String {
    std::fs::read_to_string(path(relative)).unwrap_or_else(|error| panic!("{relative}: {error}"))
}

/// The entries of a directory in name order, without hidden files such as Finder's `.DS_Store` and editors' swap files.
/// A relative `directory` starts at the repository root.
pub fn entries(directory: impl AsRef<Path>) -> std::vec::IntoIter<DirEntry> {
    let directory = path("").join(directory);
    let all = std::fs::read_dir(&directory).unwrap_or_else(|error| panic!("{}: {error}", directory.display()));
    let mut entries: Vec<DirEntry> = all.map(|entry| entry.expect("a directory entry")).collect();
    entries.retain(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    entries.sort_by_key(DirEntry::file_name);
    entries.into_iter()
}
