//! The text decoder for all inputs (UTF-8, UTF-16 and Windows-1252). Also identifies unsupported file types for error
//! messages.

use conclave_text::t;
use std::borrow::Cow;

/// Common binary formats, each as its display name and the magic numbers that its files start with.
fn binary_signatures() -> [(&'static str, &'static [&'static [u8]]); 8] {
    [
        (t!("files-format-image"), &[b"\x89PNG", b"\xff\xd8\xff", b"GIF8", b"BM", b"II*\0", b"MM\0*", b"\0\0\x01\0"]),
        (t!("files-format-media"), &[b"RIFF", b"OggS", b"ID3"]),
        (t!("files-format-pdf"), &[b"%PDF"]),
        (t!("files-format-compressed"), &[b"\x1f\x8b", b"BZh", b"\xfd7zXZ", b"\x28\xb5\x2f\xfd", b"7z\xbc\xaf"]),
        (t!("files-format-zip"), &[b"PK\x03\x04"]),
        (t!("files-format-office"), &[b"\xd0\xcf\x11\xe0"]),
        (t!("files-format-executable"), &[b"\x7fELF", b"MZ", b"\0asm", b"\xcf\xfa\xed\xfe"]),
        (t!("files-format-database"), &[b"SQLite format 3"]),
    ]
}

/// Describes a binary file's format, if its magic number is known.
pub fn detect_binary_format(bytes: &[u8]) -> Option<&'static str> {
    // Text can start with a two-byte signature such as `BM`, so those also require binary content.
    let has_prefix = |signature: &&[u8]| bytes.starts_with(signature) && (signature.len() > 2 || is_binary(bytes));
    binary_signatures().into_iter().find(|(_, signatures)| signatures.iter().any(has_prefix)).map(|(format, _)| format)
}

fn is_binary(bytes: &[u8]) -> bool {
    bytes.iter().take(1_000).any(|&byte| byte < 9)
}

/// A file isn't text in a supported encoding.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{} (line {})", self.message(), self.line())]
pub enum DecodeError {
    Binary { format: &'static str },
    NotUtf8 { line: u32 },
    InvalidUtf16,
}

impl DecodeError {
    pub(crate) fn line(self) -> u32 {
        if let DecodeError::NotUtf8 { line } = self { line } else { 1 }
    }

    pub(crate) fn message(self) -> String {
        match self {
            DecodeError::Binary { format } => t!("files-not-a-scenario", format),
            DecodeError::NotUtf8 { .. } => t!("files-not-utf8").into(),
            DecodeError::InvalidUtf16 => t!("files-invalid-utf16").into(),
        }
    }
}

/// Decodes a file as UTF-8 or UTF-16, with or without a byte order mark.
///
/// # Errors
/// Fails if the file is binary or its encoding is invalid.
pub fn decode_text(bytes: Vec<u8>) -> Result<String, DecodeError> {
    if let Some(format) = detect_binary_format(&bytes) {
        return Err(DecodeError::Binary { format });
    }
    if matches!(bytes.as_slice(), [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..]) {
        return Err(DecodeError::NotUtf8 { line: 1 });
    }
    if let Some(encoding) = Utf16::detect(&bytes) {
        let text: Option<String> = encoding.decode(bytes.into_iter()).collect();
        return text.ok_or(DecodeError::InvalidUtf16);
    }
    if is_binary(&bytes) {
        return Err(DecodeError::Binary { format: t!("files-format-binary") });
    }
    String::from_utf8(bytes).map_err(|error| {
        let valid = &error.as_bytes()[..error.utf8_error().valid_up_to()];
        DecodeError::NotUtf8 { line: 1 + valid.iter().filter(|&&byte| byte == b'\n').count() as u32 }
    })
}

/// The text of a file that may be in a legacy encoding.
#[derive(PartialEq, Eq, Debug)]
pub struct DecodedText {
    pub text: String,
    /// The file is not valid Unicode, so it was read as Windows-1252.
    pub is_legacy_encoding: bool,
}

/// Decodes a file as UTF-8 or UTF-16 if possible, and otherwise as Windows-1252, which spreadsheets often save.
///
/// # Errors
/// Fails if the file is binary or invalid UTF-16. The error is never `NotUtf8`.
pub fn decode_text_or_legacy(bytes: &[u8]) -> Result<DecodedText, DecodeError> {
    match decode_text(bytes.to_vec()) {
        Ok(text) => Ok(DecodedText { text, is_legacy_encoding: false }),
        Err(DecodeError::NotUtf8 { .. }) if bytes.contains(&0) => {
            Err(DecodeError::Binary { format: t!("files-format-binary") })
        }
        Err(DecodeError::NotUtf8 { .. }) => {
            Ok(DecodedText { text: decode_utf8_or_legacy(bytes).into_owned(), is_legacy_encoding: true })
        }
        Err(error) => Err(error),
    }
}

/// Decodes a piece of text, such as one line of a log, as UTF-8 if it is valid, and otherwise as Windows-1252.
pub fn decode_utf8_or_legacy(bytes: &[u8]) -> Cow<'_, str> {
    let decode_legacy = |_| encoding_rs::WINDOWS_1252.decode_without_bom_handling(bytes).0;
    std::str::from_utf8(bytes).map_or_else(decode_legacy, Cow::Borrowed)
}

/// The byte order of a UTF-16 file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Utf16 {
    LittleEndian,
    BigEndian,
}

impl Utf16 {
    /// Recognizes UTF-16 from the start of a file: a byte order mark, or two Latin characters.
    pub fn detect(head: &[u8]) -> Option<Utf16> {
        match *head {
            [0xff, 0xfe, 0, 0, ..] => None,
            [0xff, 0xfe, ..] | [1..=255, 0, 1..=255, 0, ..] => Some(Utf16::LittleEndian),
            [0xfe, 0xff, ..] | [0, 1..=255, 0, 1..=255, ..] => Some(Utf16::BigEndian),
            _ => None,
        }
    }

    /// Decodes a stream of bytes. An incomplete character yields `None`.
    pub fn decode(self, mut bytes: impl Iterator<Item = u8>) -> impl Iterator<Item = Option<char>> {
        const UNPAIRED_SURROGATE: u16 = 0xd800;
        let units = std::iter::from_fn(move || {
            let first = bytes.next()?;
            Some(bytes.next().map_or(UNPAIRED_SURROGATE, |second| match self {
                Utf16::LittleEndian => u16::from_le_bytes([first, second]),
                Utf16::BigEndian => u16::from_be_bytes([first, second]),
            }))
        });
        char::decode_utf16(units).map(Result::ok)
    }
}

/// Text formats other than JSON and YAML, each as its display name and the prefixes that identify it.
fn text_prefixes() -> [(&'static str, &'static [&'static str]); 11] {
    const SOURCE_KEYWORDS: &[&str] =
        &["const ", "export ", "import ", "package ", "module.exports", "function ", "func ", "fn ", "def ", "class "];
    [
        (t!("files-format-html"), &["<!doctype html", "<html"]),
        (t!("files-format-xml"), &["<"]),
        (t!("files-format-script"), &["#!"]),
        (t!("files-format-rtf"), &["{\\rtf"]),
        (t!("files-format-cli-output"), &["{\"kind\":", "{\"at_us\":"]),
        (t!("files-format-escaped"), &["{\\\"", "\"{\\\""]),
        (t!("files-format-source"), SOURCE_KEYWORDS),
        (t!("files-format-diff"), &["diff --git ", "--- a/", "@@ "]),
        (t!("files-format-diagram"), &["sequencediagram", "flowchart ", "graph ", "digraph ", "statediagram"]),
        (t!("files-format-email"), &["from: ", "subject: ", "to: ", "received: "]),
        (t!("files-format-table"), &["|"]),
    ]
}

/// Guesses from the first lines whether a text is in another format, such as HTML, INI or a log.
pub fn detect_text_format(text: &str) -> Option<&'static str> {
    let lines = || text.trim_start_matches('\u{feff}').lines().map(str::trim).filter(|line| !line.is_empty());
    let mut content = lines().filter(|line| !line.starts_with('#') || line.starts_with("#!"));
    let (first, second) = (content.next()?, content.next().unwrap_or(""));
    let has_prefix = |prefix: &&str| first.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix));
    if let Some((description, _)) = text_prefixes().into_iter().find(|(_, prefixes)| prefixes.iter().any(has_prefix)) {
        return Some(description);
    }
    let is_object = first.starts_with('{') && first.ends_with('}');
    let has_log_fields = ["\"level\":", "\"msg\":", "\"message\":"].iter().any(|field| first.contains(field));
    Some(match first {
        _ if is_object && second.starts_with('{') => t!("files-format-json-lines"),
        _ if is_object && has_log_fields || lines().take(3).any(is_log_line) => t!("files-format-log"),
        _ if first.starts_with('[') && first.ends_with(']') && is_assignment(second) => t!("files-format-ini"),
        _ if is_assignment(first) => t!("files-format-ini"),
        _ if lines().any(|line| line.starts_with("```")) => t!("files-format-markdown"),
        _ => return None,
    })
}

/// Whether a line starts with a timestamp, an IP address or a log level, or has a time of day near its start.
fn is_log_line(line: &str) -> bool {
    const LEVELS: [&str; 8] = ["TRACE", "DEBUG", "INFO", "WARN", "WARNING", "ERROR", "FATAL", "level"];
    let start = line.trim_start_matches(['[', '(', '<', '"']);
    let shape: String = start.chars().take(60).map(|c| if c.is_ascii_digit() { '0' } else { c }).collect();
    let has_prefix = |shapes: &[&str]| shapes.iter().any(|known| shape.starts_with(known));
    if has_prefix(&["0000-00-00", "0000/00/00", "00:00:00", "I0000 ", "W0000 ", "E0000 ", "0000000000"]) {
        return true;
    }
    // `title: at 10:00:00` is a YAML field.
    let is_field =
        line.split(' ').next().is_some_and(|word| word.ends_with(':') && word.starts_with(char::is_alphabetic));
    if line.starts_with(['#', '/', '"', '{', '-']) || is_field && !line.starts_with("INFO:") {
        return false;
    }
    let first_word = line.split(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty());
    let ip_octets = line.split(' ').next().unwrap_or("").split('.').filter(|part| part.parse::<u8>().is_ok());
    shape.contains("00:00:00") || ip_octets.count() == 4 || first_word.is_some_and(|word| LEVELS.contains(&word))
}

/// Whether a line has the form `name = value`, such as `heartbeat = 100`.
fn is_assignment(line: &str) -> bool {
    let name = line.split('=').next().unwrap_or("").trim();
    line.contains('=') && !name.is_empty() && name.chars().all(|c| c.is_alphanumeric() || "_-.".contains(c))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decodes_utf8_and_utf16_with_or_without_bom() {
        let text = "title: é\r\nnodes: 3";
        let units: Vec<u16> = text.encode_utf16().collect();
        let little: Vec<u8> = units.iter().flat_map(|unit| unit.to_le_bytes()).collect();
        let big: Vec<u8> = units.iter().flat_map(|unit| unit.to_be_bytes()).collect();
        for bytes in [
            text.as_bytes().to_vec(),
            little.clone(),
            big.clone(),
            [b"\xff\xfe".to_vec(), little].concat(),
            [b"\xfe\xff".to_vec(), big].concat(),
        ] {
            assert_eq!(decode_text(bytes).expect("valid text").trim_start_matches('\u{feff}'), text);
        }
        assert_eq!(decode_text(b"a: 1\nb: \xe9".to_vec()), Err(DecodeError::NotUtf8 { line: 2 }));
    }

    #[test]
    fn falls_back_to_windows_1252_only_for_text() {
        let legacy = DecodedText { text: "Zoë: 5 €".into(), is_legacy_encoding: true };
        assert_eq!(decode_text_or_legacy(b"Zo\xeb: 5 \x80"), Ok(legacy));
        assert_eq!(decode_utf8_or_legacy("Zoë".as_bytes()), "Zoë");
        assert_eq!(decode_text_or_legacy(b"\xff\xfea\0b"), Err(DecodeError::InvalidUtf16));
        assert!(matches!(decode_text_or_legacy(b"\xff\xfe\0\0a\0\0\0"), Err(DecodeError::Binary { .. })));
    }

    #[test]
    fn identifies_other_file_formats() {
        for (bytes, description) in [
            (b"\x89PNG\r\n\x1a\n\0\0".as_slice(), t!("files-format-image")),
            (b"\x1f\x8b\x08\0\0\0", t!("files-format-compressed")),
            (b"MZ\x90\0\x03\0", t!("files-format-executable")),
            (b"\x05\x06\x07", t!("files-format-binary")),
        ] {
            assert!(decode_text(bytes.to_vec()).expect_err(description).to_string().contains(description));
        }
        for (text, description) in [
            ("\n<!DOCTYPE html><p>", Some(t!("files-format-html"))),
            ("2024-05-01T10:00:00Z INFO raft: became leader", Some(t!("files-format-log"))),
            ("Jan 02 15:04:05 host etcd[1]: x", Some(t!("files-format-log"))),
            ("127.0.0.1 - - [10/Oct/2000:13:55:36] \"GET /\"", Some(t!("files-format-log"))),
            ("I0102 15:04:05.0 leaderelection.go:250] x", Some(t!("files-format-log"))),
            ("{\"level\":\"info\"}\n{\"level\":\"info\"}", Some(t!("files-format-json-lines"))),
            ("[raft]\nheartbeat = 3", Some(t!("files-format-ini"))),
            ("heartbeat=3", Some(t!("files-format-ini"))),
            ("Why\n\n```yaml\na: 1\n```\n```\n```", Some(t!("files-format-markdown"))),
            ("# The defaults\ntickTime=2000\ninitLimit=10", Some(t!("files-format-ini"))),
            ("[1] 2024/05/01 10:00:00.000000 [INF] Starting", Some(t!("files-format-log"))),
            ("1234:M 01 May 2024 10:00:00.000 * Ready", Some(t!("files-format-log"))),
            ("const run = { algorithm: 'raft' };", Some(t!("files-format-source"))),
            ("title: at 10:00:00", None),
            ("algorithm: raft", None),
            ("{ \"algorithm\": \"raft\" }", None),
            ("title: \"a=b\"", None),
            ("[ERROR] no leader", Some(t!("files-format-log"))),
            ("# WARNING: slow\ntitle: an ERROR", None),
            ("title: ERROR on a level", None),
        ] {
            assert_eq!(detect_text_format(text), description, "{text}");
        }
    }
}
