//! Post-processes WebAssembly modules for the web app.
//!
//! ```text
//! conclave-module bind MODULE FOLDER NAME   writes NAME.js and NAME_bg.wasm with wasm-bindgen
//! conclave-module split MODULE FOLDER       writes main.wasm (not yet bound), the chunks' pieces and chunks.json
//! conclave-module merge OUTPUT PIECE...     merges pieces into one module; `merge --names` keeps function names
//! conclave-module meter MODULE OUTPUT       adds a fuel counter to QuickJS
//! conclave-module sizes MODULE              lists the largest functions by crate
//! ```
#![expect(clippy::disallowed_methods, reason = "a tool reads its arguments and files")]

#[cfg(feature = "split")]
mod merge;
mod meter;
mod sizes;
#[cfg(feature = "split")]
mod split;

use anyhow::{Result, bail};
// Cargo.toml says why this is a dependency.
use hashbrown as _;
use std::path::Path;
use walrus::{ConstExpr, Element, ElementItems, Module};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match arguments[..] {
        ["bind", module, folder, name] => bind(Path::new(module), Path::new(folder), name),
        #[cfg(feature = "split")]
        ["split", module, folder] => split::split(Path::new(module), Path::new(folder)),
        #[cfg(feature = "split")]
        ["merge", "--names", output, ref pieces @ ..] => merge::merge(Path::new(output), pieces, true),
        #[cfg(feature = "split")]
        ["merge", output, ref pieces @ ..] => merge::merge(Path::new(output), pieces, false),
        ["meter", module, output] => meter::meter(Path::new(module), Path::new(output)),
        ["sizes", module] => sizes::print_sizes(Path::new(module)),
        _ => bail!("Usage: conclave-module bind|split|merge|meter|sizes ARGUMENT..."),
    }
}

fn bind(module: &Path, folder: &Path, name: &str) -> Result<()> {
    // Chunks use the linker's exports to share the main module's memory and function table. Demangling the names
    // of a development build would take seconds.
    let mut output = Bindgen::new()
        .input_path(module)
        .out_name(name)
        .web(true)?
        .typescript(false)
        .demangle(false)
        .keep_lld_exports(true)
        .generate_output()?;
    remove_placeholders(output.wasm_mut());
    output.emit(folder)
}

/// The splitter fills each piece's table slots with nulls, so that wasm-bindgen leaves them alone. Slots are null by default.
fn remove_placeholders(module: &mut Module) {
    let is_placeholder = |segment: &&Element| match &segment.items {
        ElementItems::Expressions(_, items) => items.iter().all(|item| matches!(item, ConstExpr::RefNull(_))),
        ElementItems::Functions(_) => false,
    };
    let placeholders: Vec<_> = module.elements.iter().filter(is_placeholder).map(Element::id).collect();
    for id in placeholders {
        module.elements.delete(id);
        for table in module.tables.iter_mut() {
            table.elem_segments.remove(&id);
        }
    }
}
