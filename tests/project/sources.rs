//! Lists the Rust files of the workspace, for tests that scan the source.
#![allow(clippy::disallowed_methods, reason = "reads the source files")]

use std::fs;
use std::path::{Path, PathBuf};

/// The Rust files in and below a directory, sorted. Panics if there are none, so that a scan cannot pass by accident.
pub fn rust_files(dir: impl AsRef<Path>) -> Vec<PathBuf> {
    let (mut files, mut pending) = (Vec::new(), vec![dir.as_ref().to_owned()]);
    while let Some(path) = pending.pop() {
        if path.is_dir() {
            pending.extend(fs::read_dir(path).expect("a directory").flatten().map(|entry| entry.path()));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            files.push(path);
        }
    }
    assert!(!files.is_empty(), "{} has no Rust files", dir.as_ref().display());
    files.sort();
    files
}

/// The Rust files of the product: every crate's `src`, except the test helpers.
pub fn product_files() -> Vec<PathBuf> {
    let is_product =
        |path: &PathBuf| path.iter().nth(2) == Some("src".as_ref()) && !path.starts_with("crates/test-support");
    rust_files("crates").into_iter().filter(is_product).chain(rust_files("src")).collect()
}

/// The lines of a file, without comments.
pub fn code_lines(path: &Path) -> Vec<String> {
    let text = fs::read_to_string(path).expect("readable source");
    text.lines().map(|line| line.split("//").next().unwrap_or("").to_owned()).collect()
}
