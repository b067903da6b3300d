//! Reads the JavaScript of a custom algorithm: a scenario's `code_file`, or a `.js` file given in place of a scenario.

use conclave_engine::scenarios::custom_code::{CUSTOM_ID, MAX_CODE_BYTES};
use conclave_formats::document::{
    CodeFile, CodeProblem, DocumentError, code_too_long_message, inline_code_file, parse_document_with,
};
use conclave_formats::syntax::decode_text;
use conclave_formats::syntax::parser::{Json, Member};
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;

/// The size of the longest valid code in UTF-16, with a byte order mark and Windows line endings.
const MAX_FILE_BYTES: usize = 4 * MAX_CODE_BYTES + 2;

pub fn is_script(file: &str) -> bool {
    Path::new(file).extension().is_some_and(|extension| extension.eq_ignore_ascii_case("js"))
}

/// Parses `text`, the contents of `file`, and passes the document to `convert` with its `code_file` read. A JavaScript
/// file stands for a custom scenario with the default settings.
pub fn parse_with_code_file<T>(
    file: &str,
    text: &str,
    convert: impl Fn(&Json) -> Result<T, Vec<DocumentError>>,
) -> Result<T, Vec<DocumentError>> {
    if is_script(file) {
        let scenario = Json::from(vec![Member::new("algorithm", CUSTOM_ID), Member::new("code_file", file)]);
        return convert(&inline_code_file(&scenario, &|_| Ok(CodeFile { path: file.into(), text: text.into() }))?);
    }
    // For standard input, this is the empty path, which stands for the working directory.
    let directory = Path::new(file).parent().unwrap_or(Path::new(""));
    parse_document_with(text, |json| convert(&inline_code_file(json, &|name| read_code_file(&directory.join(name)))?))
}

fn read_code_file(path: &Path) -> Result<CodeFile, DocumentError> {
    let name = path.display().to_string();
    let bytes =
        read_regular_file(path).map_err(|error| DocumentError::at_line(1, format!("cannot read {name}: {error}")))?;
    let text = match bytes.len() > MAX_FILE_BYTES {
        true => Err(DocumentError::at_line(1, code_too_long_message())),
        false => decode_text(&bytes).map_err(DocumentError::from),
    };
    match text {
        Ok(text) => Ok(CodeFile { path: name, text }),
        Err(error) => Err(DocumentError { code: Some(CodeProblem::InFile(name)), ..error }),
    }
}

/// Reads at most one byte past the limit. Devices and pipes are refused, because opening or reading them can block.
fn read_regular_file(path: &Path) -> io::Result<Vec<u8>> {
    if !fs::metadata(path)?.is_file() {
        return Err(io::Error::other("not a regular file"));
    }
    let mut bytes = Vec::new();
    File::open(path)?.take(MAX_FILE_BYTES as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}
