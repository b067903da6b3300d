//! Lists a module's largest functions by crate.

use anyhow::Result;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::path::Path;
use walrus::Module;

const LISTED_CRATES: usize = 12;
const LISTED_FUNCTIONS: usize = 8;

/// A function's size includes all its generic instances, and the code that was inlined into them.
pub fn print_sizes(module: &Path) -> Result<()> {
    let module = Module::from_file(module)?;
    let mut crates: BTreeMap<String, BTreeMap<String, usize>> = BTreeMap::new();
    for (id, function) in module.funcs.iter_local() {
        let symbol = module.funcs.get(id).name.as_deref().unwrap_or_default();
        let name = format!("{:#}", rustc_demangle::demangle(symbol));
        let bytes = function.original_range.as_ref().map_or(0, |range| range.len());
        *crates.entry(crate_of(&name).to_owned()).or_default().entry(name).or_default() += bytes;
    }
    let totals = crates.iter().map(|(name, functions)| (name, functions.values().sum()));
    for (name, bytes) in largest(totals, LISTED_CRATES) {
        println!("{name}: {} KiB", bytes.div_ceil(1024));
        for (function, bytes) in largest(crates[name].iter().map(|(name, &bytes)| (name, bytes)), LISTED_FUNCTIONS) {
            println!("{:6} {function}", bytes.div_ceil(1024));
        }
    }
    Ok(())
}

/// The first crate that a function's name mentions, such as `core` in `<T as core::fmt::Debug>::fmt`.
fn crate_of(name: &str) -> &str {
    let Some((start, _)) = name.split_once("::") else { return "other" };
    let word = start.rsplit(|c: char| !c.is_alphanumeric() && c != '_').next();
    // The methods of primitive types have names such as `<char>::is_alphanumeric`.
    word.filter(|word| !word.is_empty()).unwrap_or("core")
}

fn largest<'a>(sizes: impl Iterator<Item = (&'a String, usize)>, count: usize) -> Vec<(&'a String, usize)> {
    let mut sizes: Vec<_> = sizes.collect();
    sizes.sort_by_key(|&(_, bytes)| Reverse(bytes));
    sizes.truncate(count);
    sizes
}
