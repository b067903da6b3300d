//! Turns the bytes of a file into text.

use conclave_text::t;
use encoding_rs::{Encoding, UTF_8, UTF_16BE};

/// A file is binary, or is text in an encoding other than UTF-8 or UTF-16 with a byte order mark.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", t!("files-not-unicode"))]
pub struct NotUnicode {
    /// The line of the first invalid byte in UTF-8, or else 1.
    pub line: u32,
}

/// Decodes a file as UTF-8, or as UTF-16 if its byte order mark says so. The mark is removed.
///
/// # Errors
/// Fails if the bytes are invalid in that encoding or contain a null character, which text never does.
pub fn decode_text(bytes: &[u8]) -> Result<String, NotUnicode> {
    // `UTF_8.decode` would add the tables of every legacy encoding to the web app's Share and Learn downloads.
    let (encoding, mark_len) = Encoding::for_bom(bytes).unwrap_or((UTF_8, 0));
    let bytes = &bytes[mark_len..];
    let text = if encoding == UTF_8 {
        let line_at = |offset| 1 + bytes[..offset].iter().filter(|&&byte| byte == b'\n').count() as u32;
        Some(str::from_utf8(bytes).map_err(|error| NotUnicode { line: line_at(error.valid_up_to()) })?.to_owned())
    } else {
        let to_unit = if encoding == UTF_16BE { u16::from_be_bytes } else { u16::from_le_bytes };
        let (pairs, rest) = bytes.as_chunks();
        let units: Vec<u16> = pairs.iter().copied().map(to_unit).collect();
        String::from_utf16(&units).ok().filter(|_| rest.is_empty())
    };
    text.filter(|text| !text.contains('\0')).ok_or(NotUnicode { line: 1 })
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "title: Łódź\r\nnodes: 3";

    fn utf16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(to_bytes).collect()
    }

    #[test]
    fn unicode_is_decoded_without_its_byte_order_mark() {
        let marked = format!("\u{feff}{TEXT}");
        for bytes in [TEXT.into(), utf16(&marked, u16::to_le_bytes), utf16(&marked, u16::to_be_bytes), marked.into()] {
            assert_eq!(decode_text(&bytes).as_deref(), Ok(TEXT));
        }
    }

    #[test]
    fn anything_else_is_refused() {
        assert_eq!(decode_text(b"a: 1\nb: \xe9"), Err(NotUnicode { line: 2 }));
        let without_mark = utf16("Łukasz", u16::to_le_bytes);
        for bytes in [&without_mark[..], b"\xff\xfea\0b", b"\xff\xfe\0\xd8", b"\xff\xfe\0\0a\0\0\0", b"\x89PNG\r\n"] {
            assert_eq!(decode_text(bytes), Err(NotUnicode { line: 1 }), "{bytes:?}");
        }
    }
}
