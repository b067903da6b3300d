//! Decodes a file into lines of text, handling gzip, UTF-16 and any line ending.

use flate2::read::MultiGzDecoder;
use std::borrow::Cow;
use std::io::{BufRead, Read};

/// Size limit per file after decompression. The excess is ignored.
pub const MAX_FILE_BYTES: usize = 256 << 20;
/// Maximum length of a log line. Longer lines are truncated.
pub const MAX_LINE_BYTES: usize = 16 << 10;

/// Decompresses gzip and converts UTF-16 with a BOM to UTF-8. A truncated archive yields its readable part.
pub fn decode_file(bytes: &[u8]) -> Cow<'_, [u8]> {
    if let Some(rest) = bytes.strip_prefix(&[0xff, 0xfe]) {
        return Cow::Owned(from_utf16(rest, u16::from_le_bytes));
    }
    if let Some(rest) = bytes.strip_prefix(&[0xfe, 0xff]) {
        return Cow::Owned(from_utf16(rest, u16::from_be_bytes));
    }
    if !bytes.starts_with(&[0x1f, 0x8b]) {
        return Cow::Borrowed(&bytes[..bytes.len().min(MAX_FILE_BYTES)]);
    }
    let mut text = Vec::new();
    // An error means that the archive is truncated. Keep what was read.
    let _ = MultiGzDecoder::new(bytes).take(MAX_FILE_BYTES as u64).read_to_end(&mut text);
    let is_utf16 = text.starts_with(&[0xff, 0xfe]) || text.starts_with(&[0xfe, 0xff]);
    Cow::Owned(if is_utf16 { decode_file(&text).into_owned() } else { text })
}

fn from_utf16(bytes: &[u8], to_code_unit: fn([u8; 2]) -> u16) -> Vec<u8> {
    let units = bytes[..bytes.len().min(MAX_FILE_BYTES)].chunks_exact(2).map(|pair| to_code_unit([pair[0], pair[1]]));
    char::decode_utf16(units).map(|ch| ch.unwrap_or(char::REPLACEMENT_CHARACTER)).collect::<String>().into()
}

pub fn line_terminator(bytes: &[u8]) -> u8 {
    if bytes.contains(&b'\n') { b'\n' } else { b'\r' }
}

/// Splits text at LF, CRLF or CR, dropping the line endings and a UTF-8 BOM.
pub fn lines(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    let terminator = line_terminator(bytes);
    let mut rest = Some(bytes);
    std::iter::from_fn(move || {
        let remaining = rest.take()?;
        let mut after = remaining;
        let len = after.skip_until(terminator).unwrap_or(remaining.len());
        let line = match remaining[..len].strip_suffix(&[terminator]) {
            Some(line) => {
                rest = Some(after);
                line
            }
            None => remaining,
        };
        // Terminals and tables pad lines with spaces.
        Some(line[..line.len().min(MAX_LINE_BYTES)].trim_ascii_end())
    })
}

pub fn decode_line(line: &[u8]) -> Cow<'_, str> {
    // Most lines are valid UTF-8, and validation is much faster than lossy conversion.
    std::str::from_utf8(line).map_or_else(|_| String::from_utf8_lossy(line), Cow::Borrowed)
}
