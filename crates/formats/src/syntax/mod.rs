//! Text decoding, URL tokenizing, and JSON and YAML parsing and writing. JSON and YAML parse into the same tree, with
//! line numbers.

mod comments;
mod json_compact;
mod json_conversions;
mod json_parser;
pub mod json_pretty;
pub mod parser;
mod pasted_text;
mod text_update;
mod unicode;
pub(crate) mod url_tokenizer;
mod yaml_parser;
mod yaml_scalar;
mod yaml_writer;

pub(crate) use comments::keep_comments;
pub use json_compact::OrderedMap;
pub use json_compact::{RawNumber, append_json_line, to_json_line};
pub(crate) use pasted_text::{extract_fenced_block, unwrap_pasted_text};
pub(crate) use text_update::update_text;
pub use unicode::{NotUnicode, decode_text};
pub(crate) use yaml_writer::to_yaml;
