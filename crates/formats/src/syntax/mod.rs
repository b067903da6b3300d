//! Text decoding, and JSON and YAML parsing and writing. Both formats parse into the same tree, with line numbers.

pub mod encoding_and_file_type;
pub mod error_recovery;
pub mod json_compact;
pub mod json_conversions;
pub mod json_parser;
pub mod json_pretty;
pub mod parser;
pub mod pasted_text;
pub mod yaml_parser;
pub mod yaml_scalar;
pub mod yaml_writer;
