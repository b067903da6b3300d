//! Works out which modules of the web app import which.
#![allow(clippy::disallowed_methods, reason = "reads the source files")]

use crate::imports::paths_in;
use crate::sources::rust_files;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// A file or folder directly inside a layer, such as `features/stage`. The name is empty for the layer's `mod.rs`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Module {
    pub layer: String,
    pub name: String,
}

impl Module {
    fn containing(path: &[String]) -> Module {
        let segment = |index: usize| path.get(index).cloned().unwrap_or_default();
        Module { layer: segment(0), name: segment(1) }
    }
}

pub type Imports = BTreeMap<Module, BTreeSet<Module>>;

/// For each module in `src/ui`, the other modules that it imports.
pub fn read_imports() -> Imports {
    let mut imports = Imports::new();
    for file in rust_files("src/ui").into_iter().filter(|file| file != Path::new("src/ui/mod.rs")) {
        let segments = file.with_extension("");
        let segments = segments.iter().skip(2).map(|segment| segment.to_string_lossy().into_owned());
        let location: Vec<String> = segments.filter(|segment| segment != "mod").collect();
        let source = fs::read_to_string(&file).expect("readable source");
        imports.entry(Module::containing(&location)).or_default().extend(imported_modules(&location, &source));
    }
    let modules: BTreeSet<Module> = imports.keys().cloned().collect();
    for (module, imported) in &mut imports {
        let resolve = |other: &Module| if modules.contains(other) { other.clone() } else { defining_module(other) };
        *imported = imported.iter().map(resolve).filter(|other| other != module).collect();
    }
    imports
}

/// The module that defines an item which its layer re-exports, such as `session::Session`.
fn defining_module(Module { layer, name }: &Module) -> Module {
    let source = fs::read_to_string(format!("src/ui/{layer}/mod.rs")).expect("a layer");
    let paths = paths_in(source.parse().expect("Rust source"), &[]);
    let path = paths.iter().find(|path| path.len() > 1 && path.last() == Some(name));
    let path = path.unwrap_or_else(|| panic!("import a module of `{layer}` instead of `{layer}::{name}`"));
    Module { layer: layer.clone(), name: path[0].clone() }
}

fn imported_modules(location: &[String], source: &str) -> BTreeSet<Module> {
    let paths = paths_in(source.parse().expect("Rust source"), &[]);
    let absolute = paths.into_iter().filter(|path| path.len() > 1).filter_map(|path| {
        let supers = path.iter().take_while(|segment| *segment == "super").count();
        if supers > 0 {
            return Some([&location[..location.len().saturating_sub(supers)], &path[supers..]].concat());
        }
        (path[..2] == ["crate", "ui"]).then(|| path[2..].to_vec())
    });
    let modules: BTreeSet<Module> = absolute.map(|path| Module::containing(&path)).collect();
    assert!(modules.iter().all(|module| !module.name.is_empty()), "{location:?} imports a whole layer");
    modules
}

#[test]
fn finds_imports_in_groups_relative_paths_and_macros() {
    let source = r#"
        use crate::ui::{browser::{dom, storage::Area}, widgets::icon::*};
        use super::super::share;
        // use crate::ui::app::router;
        pub(super) fn link(page: crate::ui::pages::lab::Page) {
            view! { <a href="https://crate::ui::app::root">{crate::ui::session::autosave::url()}</a> }
        }
    "#;
    let modules = imported_modules(&["features", "stage", "view"].map(String::from), source);
    let names: Vec<_> = modules.iter().map(|module| format!("{}/{}", module.layer, module.name)).collect();
    assert_eq!(
        names,
        ["browser/dom", "browser/storage", "features/share", "pages/lab", "session/autosave", "widgets/icon"]
    );
}
