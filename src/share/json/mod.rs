//! Text decoding, and JSON and YAML parsing and writing. Both formats parse into the same tree, in which every value
//! has a line number.

mod commented;
mod core_schema;
pub mod layout;
pub mod line;
pub mod pasted;
pub mod plainly;
pub mod reader;
mod slips;
mod tree;
mod yaml;
