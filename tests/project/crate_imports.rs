//! Works out which top-level modules of a crate import which.
#![allow(clippy::disallowed_methods, reason = "reads the source files")]

use crate::imports::paths_in;
use crate::sources::rust_files;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// For each top-level module, the others that it imports.
type Imports = BTreeMap<String, BTreeSet<String>>;

struct SourceFile {
    /// The file's module path, which is empty for the crate root.
    location: Vec<String>,
    text: String,
}

impl SourceFile {
    fn new(relative_path: &Path, text: String) -> SourceFile {
        let path = relative_path.with_extension("");
        if path == Path::new("lib") || path == Path::new("main") {
            return SourceFile { location: Vec::new(), text };
        }
        let segments = path.iter().map(|segment| segment.to_string_lossy().into_owned());
        SourceFile { location: segments.filter(|segment| segment != "mod").collect(), text }
    }

    fn paths(&self) -> impl Iterator<Item = Vec<String>> {
        paths_in(self.text.parse().expect("Rust source"), &[]).into_iter().filter(|path| path.len() > 1)
    }

    fn exported_macros(&self) -> impl Iterator<Item = &str> {
        let definitions = self.text.split("#[macro_export]").skip(1);
        definitions.filter_map(|rest| rest.split_once("macro_rules!")?.1.split_whitespace().next())
    }
}

/// The imports of the crate whose root file is in `dir`. A name that the root re-exports counts as its defining module.
pub fn read_crate_imports(dir: &Path) -> Imports {
    let mut files = Vec::new();
    for path in rust_files(dir) {
        let text = fs::read_to_string(&path).expect("readable source");
        files.push(SourceFile::new(path.strip_prefix(dir).expect("inside the crate"), text));
    }
    imports_of(&files)
}

fn imports_of(files: &[SourceFile]) -> Imports {
    let origins = root_names(files);
    let mut imports: Imports = origins.values().map(|origin| (origin.clone(), BTreeSet::new())).collect();
    for file in files {
        let Some(module) = file.location.first() else { continue };
        for path in file.paths() {
            let supers = path.iter().take_while(|segment| *segment == "super").count();
            let origin = if path[0] == "crate" {
                let name = &path[1];
                assert!(origins.contains_key(name), "in `{module}`, import `crate::{name}` from a module");
                origins.get(name)
            } else if supers >= file.location.len() {
                // In an inline module, the path may stop short of the root, so the name may be unknown.
                path.get(supers).and_then(|name| origins.get(name))
            } else {
                None
            };
            if let Some(origin) = origin
                && origin != module
            {
                imports.entry(module.clone()).or_default().insert(origin.clone());
            }
        }
    }
    imports
}

/// The module or other crate that each name at the crate root comes from.
fn root_names(files: &[SourceFile]) -> BTreeMap<String, String> {
    let mut origins = BTreeMap::new();
    let root = files.iter().find(|file| file.location.is_empty()).expect("a crate root");
    for mut path in root.paths() {
        path.retain(|segment| segment != "crate" && segment != "self");
        if let [origin, .., name] = path.as_slice() {
            origins.insert(name.clone(), origin.clone());
        }
    }
    for file in files {
        let Some(module) = file.location.first() else { continue };
        origins.insert(module.clone(), module.clone());
        origins.extend(file.exported_macros().map(|name| (name.to_owned(), module.clone())));
    }
    origins
}

#[test]
fn resolves_reexports_exported_macros_and_relative_paths() {
    let files = [
        ("lib.rs", "pub use lookup::{Words, fallback_name}; pub use crate::names::Names;"),
        ("catalog.rs", "#[macro_export] macro_rules! t { () => {} }"),
        ("lookup.rs", ""),
        ("names/mod.rs", ""),
        ("steps.rs", ""),
        ("why/causes.rs", "use crate::{Words, t, why::Cause}; use super::{steps, super::Names};"),
    ];
    let imports = imports_of(&files.map(|(path, text)| SourceFile::new(Path::new(path), text.into())));
    assert_eq!(Vec::from_iter(&imports["why"]), ["catalog", "lookup", "names"]);
}
