//! Splits the web app into its main module and one piece for each set of chunks that share code.

use anyhow::{Result, anyhow};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use wasm_split_cli_support::{Options, transform};

/// Writes `main.wasm`, the pieces, and `chunks.json`, which maps each chunk to the file stems of its pieces.
pub fn split(module: &Path, folder: &Path) -> Result<()> {
    let input = fs::read(module)?;
    let main = folder.join("main.wasm");
    let mut options = Options::new(&input);
    options.output_dir = folder;
    options.main_out_path = &main;
    options.link_name = "./chunk-loader.js";
    let output = transform(options).map_err(|error| anyhow!("could not split the module: {error:#}"))?;
    let pieces_by_chunk: BTreeMap<_, _> = output.prefetch_map.into_iter().collect();
    Ok(fs::write(folder.join("chunks.json"), serde_json::to_string(&pieces_by_chunk)?)?)
}
