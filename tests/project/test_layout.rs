//! Every test is in a place where `cargo test` compiles it.
#![allow(clippy::disallowed_methods, reason = "reads the manifests")]

use crate::sources::{code_lines, product_files, rust_files};
use conclave_test_support::repo;
use std::fs;
use std::path::{Path, PathBuf};

fn files_with_tests(dir: impl AsRef<Path>) -> Vec<PathBuf> {
    let is_test = |line: &String| line.contains("#[test]") || line.contains("cfg(test)");
    rust_files(dir).into_iter().filter(|path| code_lines(path).iter().any(is_test)).collect()
}

#[test]
fn the_web_app_has_no_unit_tests() {
    assert_eq!(files_with_tests("src/ui"), Vec::<PathBuf>::new(), "these never run, so move the logic to a crate");
}

/// `make test` skips or samples these, and the `long` stage runs only integration tests.
#[test]
fn no_unit_test_is_long_or_a_sweep() {
    let is_slow = |line: &String| line.contains("mod long") || line.contains("sweep::");
    let files = product_files().into_iter().filter(|path| code_lines(path).iter().any(is_slow));
    assert_eq!(files.collect::<Vec<_>>(), Vec::<PathBuf>::new(), "move these tests to the crate's tests folder");
}

/// Each test target costs a compile, even if it is empty.
#[test]
fn crates_build_unit_tests_and_doctests_only_if_they_have_some() {
    for entry in repo::entries("crates") {
        let dir = entry.path();
        let manifest = fs::read_to_string(dir.join("Cargo.toml")).expect("a manifest");
        let is_built = |target: &str| !manifest.contains(&format!("\n{target} = false\n"));
        let has_unit_tests = !files_with_tests(dir.join("src")).is_empty();
        assert_eq!(is_built("test"), has_unit_tests, "`test` in the manifest of {}", dir.display());
        let has_doctests = rust_files(dir.join("src")).iter().any(|path| has_doctest(path));
        assert_eq!(is_built("doctest"), has_doctests, "`doctest` in the manifest of {}", dir.display());
    }
}

fn has_doctest(path: &Path) -> bool {
    let source = fs::read_to_string(path).expect("readable source");
    let fences = source.lines().filter_map(|line| {
        let line = line.trim_start();
        line.strip_prefix("/// ```").or_else(|| line.strip_prefix("//! ```"))
    });
    // Every second fence closes a block.
    fences.step_by(2).any(|language| ["", "rust", "no_run", "should_panic", "compile_fail"].contains(&language))
}
