//! Post-processes the compiler's wasm output for the browser.
//!
//! ```text
//! conclave-module bind MODULE FOLDER NAME   writes NAME.js and NAME_bg.wasm, by wasm-bindgen
//! conclave-module cut MODULE FOLDER NAME    writes NAME.wasm (not yet bound) and its lazily loaded chunks
//! ```
#![expect(clippy::disallowed_methods, reason = "a tool reads its arguments and files")]

use anyhow::{Result, bail};
use std::path::Path;
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match words[..] {
        ["bind", module, folder, name] => bind(Path::new(module), Path::new(folder), name),
        #[cfg(feature = "cut")]
        ["cut", module, folder, name] => cut(Path::new(module), Path::new(folder), name),
        _ => bail!("conclave-module bind|cut MODULE FOLDER NAME"),
    }
}

fn bind(module: &Path, folder: &Path, name: &str) -> Result<()> {
    // Chunks use the linker's exports to share the main module's memory and function table.
    Bindgen::new()
        .input_path(module)
        .out_name(name)
        .web(true)?
        .typescript(false)
        .keep_lld_exports(true)
        .generate(folder)
}

#[cfg(feature = "cut")]
fn cut(module: &Path, folder: &Path, name: &str) -> Result<()> {
    let (input, main) = (std::fs::read(module)?, folder.join(format!("{name}.wasm")));
    let script = format!("./{name}.js");
    let mut options = wasm_split_cli_support::Options::new(&input);
    options.output_dir = folder;
    options.main_out_path = &main;
    options.main_module = &script;
    match wasm_split_cli_support::transform(options) {
        Ok(_) => Ok(()),
        Err(error) => bail!("the module could not be cut: {error:#}"),
    }
}
