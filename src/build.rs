//! Embeds the built-in exercises and experiments in the CLI, and makes the linker keep the relocations that
//! scripts/.wasm-tool needs to split the wasm module into chunks.

#![allow(clippy::disallowed_methods, reason = "Cargo passes the enabled features in the environment")]

use std::path::Path;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo:rerun-if-changed=src/build.rs");
    if env::var_os("CARGO_FEATURE_SPLIT").is_some() {
        println!("cargo:rustc-link-arg-bins=--emit-relocs");
    }
    let is_web_app =
        env::var_os("CARGO_FEATURE_UI").is_some() && env::var("TARGET").is_ok_and(|name| name.starts_with("wasm"));
    if is_web_app {
        // wasm-bindgen reads this section, which stripping the development build would remove.
        println!("cargo:rustc-link-arg-bins=--keep-section=target_features");
    }
    if is_web_app && env::var_os("CARGO_CFG_ERASE_COMPONENTS").is_none() {
        println!("cargo:warning=Add `--cfg erase_components` to RUSTFLAGS, or the web app will be much larger.");
    }
    if env::var_os("CARGO_FEATURE_CLI").is_some() {
        write_file_list("exercises", ".en.json")?;
        write_file_list("lab", ".json")?;
    }
    Ok(())
}

/// Writes the list of (id, file contents) for a folder in `assets`, which src/cli/builtin.rs includes.
fn write_file_list(folder: &str, suffix: &str) -> io::Result<()> {
    println!("cargo:rerun-if-changed=assets/{folder}");
    let mut items = Vec::new();
    for file in fs::read_dir(format!("assets/{folder}"))? {
        let name = file?.file_name().to_string_lossy().into_owned();
        if let Some(id) = name.strip_suffix(suffix).filter(|&id| id != "index") {
            let path = format!("concat!(env!(\"CARGO_MANIFEST_DIR\"), \"/assets/{folder}/{name}\")");
            items.push(format!("({id:?}, include_str!({path}))"));
        }
    }
    items.sort();
    let directory = env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR");
    fs::write(Path::new(&directory).join(format!("{folder}.rs")), format!("&[{}]", items.join(",\n")))
}
