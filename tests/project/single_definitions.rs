//! Values that must not drift apart are written in only one place.
#![allow(clippy::disallowed_methods, reason = "reads the source files")]

use crate::sources::{code_lines, rust_files};
use std::fs;
use std::path::PathBuf;

const STORAGE_PREFIX: &str = "\"conclave.";

#[test]
fn the_storage_prefix_is_defined_once() {
    let has_prefix = |path: &PathBuf| code_lines(path).iter().any(|line| line.contains(STORAGE_PREFIX));
    let files: Vec<PathBuf> = rust_files("src/ui").into_iter().filter(has_prefix).collect();
    assert_eq!(files, [PathBuf::from("src/ui/browser/storage/mod.rs")]);
}

/// These scripts run without the WebAssembly module, so they have to spell out the keys that they share with it.
#[test]
fn scripts_use_only_storage_keys_that_the_app_defines() {
    let app: String = rust_files("src/ui").iter().flat_map(|path| code_lines(path)).collect();
    for script in ["src/js/pages.js", "assets/rescue.js"] {
        let text = fs::read_to_string(script).expect("the script");
        let names: Vec<&str> = text.split(STORAGE_PREFIX).skip(1).filter_map(|rest| rest.split('"').next()).collect();
        assert!(!names.is_empty(), "{script} no longer uses the prefix");
        for name in names {
            assert!(app.contains(&format!("storage_key!(\"{name}\")")), "{script} uses the unknown key {name}");
        }
    }
}
