//! A custom algorithm's code in a link: its length in bytes, followed by the text as raw DEFLATE (RFC 1951).

use super::LinkError;
use super::codec::{Decoder, Encoder};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::custom_code::{CodeError, MAX_CODE_BYTES};
use conclave_text::t;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_slice_iter_to_slice;

/// Leaves room for the block headers of code that doesn't compress.
const MAX_DEFLATED_BYTES: usize = MAX_CODE_BYTES + 1024;
const COMPRESSION_LEVEL: u8 = 9;

pub fn write_code(code: &str, encoder: &mut Encoder) {
    encoder.write_varint(code.len() as u64);
    encoder.write_bytes(&compress_to_vec(code.as_bytes(), COMPRESSION_LEVEL));
}

/// Reads the code without evaluating it. Inflating stops at the declared length, which is checked first.
pub fn read_code(decoder: &mut Decoder<'_>) -> Option<Algorithm> {
    let mut code = vec![0; decoder.read_varint_up_to(MAX_CODE_BYTES as u64) as usize];
    let deflated = decoder.read_bytes(MAX_DEFLATED_BYTES);
    let length = decompress_slice_iter_to_slice(&mut code, std::iter::once(deflated), false, true).ok()?;
    let code = std::str::from_utf8(&code).ok().filter(|code| length > 0 && length == code.len())?;
    Some(Algorithm::with_code(code))
}

/// Evaluates the code of a custom algorithm, if that is allowed.
pub fn load_code(algorithm: Algorithm) -> Result<(), LinkError> {
    algorithm.load_code().map_err(|error| match error {
        CodeError::NotAllowed => LinkError::NeedsCode(algorithm),
        CodeError::Invalid { line: None, message } => LinkError::InvalidCode(message),
        CodeError::Invalid { line: Some(line), message } => {
            LinkError::InvalidCode(t!("error-code-at-line", line, message))
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(declared_length: usize, deflated: &[u8]) -> Option<&'static str> {
        let mut encoder = Encoder::default();
        encoder.write_varint(declared_length as u64);
        encoder.write_bytes(deflated);
        read_code(&mut Decoder::new(&encoder.bytes)).and_then(Algorithm::code)
    }

    #[test]
    fn compressed_and_stored_code_round_trips() {
        for code in ["x", "// grüß\r\n", &"ab".repeat(MAX_CODE_BYTES / 2)] {
            assert_eq!(read(code.len(), &compress_to_vec(code.as_bytes(), 9)), Some(code));
            assert_eq!(read(code.len(), &compress_to_vec(code.as_bytes(), 0)), Some(code));
        }
    }

    #[test]
    fn oversized_or_malformed_code_is_rejected() {
        let spaces = |length| compress_to_vec(&vec![b' '; length], 9);
        assert_eq!(read(MAX_CODE_BYTES + 1, &spaces(MAX_CODE_BYTES + 1)), None);
        assert_eq!(read(100, &spaces(10 << 20)), None);
        assert_eq!(read(100, &spaces(99)), None);
        assert_eq!(read(0, &spaces(0)), None);
        assert_eq!(read(1, &compress_to_vec(b"\xff", 0)), None);
        assert_eq!(read(3, &compress_to_vec(b"abc", 0)[..7]), None);
    }
}
