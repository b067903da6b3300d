//! Checks on the repository as a whole: docs, citations, catalogs, layering and the public API.

mod architecture;
mod catalogs;
mod citations;
mod crate_imports;
#[cfg(all(feature = "cli", unix))]
mod doc_examples;
mod imports;
mod no_hardcoded_text;
mod protocol_docs;
mod protocol_text;
mod public_api;
#[cfg(feature = "cli")]
mod reference_tables;
mod scenario_schema;
mod sentence_length;
mod settings_docs;
mod single_definitions;
mod sources;
mod test_layout;
mod ui_imports;
