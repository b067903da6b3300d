//! Turns the bytes of a file into text.

use conclave_text::t;
use encoding_rs::UTF_8;

/// A file is binary, or is text in an encoding other than UTF-8 or UTF-16 with a byte order mark.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", t!("files-not-unicode"))]
pub struct NotUnicode {
    /// The line of the first invalid byte.
    pub line: u32,
}

/// Decodes a file as UTF-8, or as UTF-16 if its byte order mark says so. The mark is removed.
///
/// # Errors
/// Fails if the bytes are invalid in that encoding or contain a null character, which text never does.
pub fn decode_text(bytes: &[u8]) -> Result<String, NotUnicode> {
    let (text, _, is_malformed) = UTF_8.decode(bytes);
    // A null character is valid UTF-8, but only a binary file has one.
    let invalid = text.find(|letter| letter == '\0' || is_malformed && letter == char::REPLACEMENT_CHARACTER);
    match invalid {
        Some(offset) => Err(NotUnicode { line: 1 + text[..offset].matches('\n').count() as u32 }),
        None => Ok(text.into_owned()),
    }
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
