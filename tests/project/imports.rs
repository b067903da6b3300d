//! Finds the paths in Rust source, and follows imports from module to module.

use proc_macro2::{Delimiter, TokenStream, TokenTree};
use std::collections::{BTreeMap, BTreeSet};

/// Every path in `tokens`, including those in macros, with `use` groups expanded.
pub fn paths_in(tokens: TokenStream, prefix: &[String]) -> Vec<Vec<String>> {
    let (mut paths, mut colons) = (Vec::<Vec<String>>::new(), 0);
    for token in tokens {
        let continues = colons == 2;
        colons = if matches!(&token, TokenTree::Punct(punct) if punct.as_char() == ':') { colons + 1 } else { 0 };
        match token {
            TokenTree::Ident(name) => {
                let start = if continues { paths.pop().unwrap_or_default() } else { prefix.to_vec() };
                paths.push([start, vec![name.to_string()]].concat());
            }
            TokenTree::Group(group) => {
                let is_use_group = continues && group.delimiter() == Delimiter::Brace;
                let start = if is_use_group { paths.pop().unwrap_or_default() } else { Vec::new() };
                paths.extend(paths_in(group.stream(), &start));
            }
            _ => {}
        }
    }
    paths
}

/// Whether a chain of imports leads from `from` to `to`.
pub fn reaches<M: Ord>(imports: &BTreeMap<M, BTreeSet<M>>, from: &M, to: &M) -> bool {
    let (mut seen, mut pending) = (BTreeSet::new(), vec![from]);
    while let Some(module) = pending.pop() {
        pending.extend(imports[module].iter().filter(|&imported| seen.insert(imported)));
    }
    seen.contains(to)
}
