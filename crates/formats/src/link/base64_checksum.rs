//! The text envelope of a share link: `<version>.<base64url>.<checksum>`.

use super::LinkError;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

/// The format version that this build writes, and the newest that it reads.
pub(crate) const VERSION: u32 = 1;

pub const MAX_LINK_CHARS: usize = 65_536;

/// Length of the checksum at the end of a link. Five base64 characters hold 30 bits.
const CHECKSUM_CHARS: usize = 5;

pub fn encode_envelope(bytes: &[u8]) -> String {
    let text = format!("{VERSION}.{}", encode_base64(bytes));
    let suffix = checksum(&text);
    text + "." + &suffix
}

/// Encodes `bytes` as base64url, without padding.
pub fn encode_base64(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

/// Decodes `<version>.<base64url>.<checksum>` into its payload, verifying the checksum and version.
///
/// # Errors
/// Fails if the text is too long, corrupted or from a newer version.
pub fn decode_envelope(text: &str) -> Result<Vec<u8>, LinkError> {
    decode_envelope_with_limit(text, MAX_LINK_CHARS)
}

/// Decodes `<version>.<base64url>.<checksum>`, at most `max_len` characters long, into its payload.
///
/// # Errors
/// Fails if the text is too long, corrupted or from a newer version.
pub fn decode_envelope_with_limit(text: &str, max_len: usize) -> Result<Vec<u8>, LinkError> {
    if text.len() > max_len {
        return Err(LinkError::TooLong);
    }
    let (checked, suffix) = text.rsplit_once('.').ok_or(LinkError::Corrupted)?;
    let (version, body) = checked.split_once('.').ok_or(LinkError::Corrupted)?;
    if suffix != checksum(checked) {
        return Err(LinkError::Corrupted);
    }
    match version.parse::<u32>() {
        Ok(VERSION) => URL_SAFE_NO_PAD.decode(body).map_err(|_| LinkError::Corrupted),
        Ok(version) if version > VERSION => Err(LinkError::UnsupportedVersion(version)),
        _ => Err(LinkError::Corrupted),
    }
}

/// Strips the punctuation around a pasted link payload: any before the version, and any after the checksum along with
/// the text that follows.
pub fn trim_envelope(text: &str) -> String {
    let text = text.trim_start_matches(|c: char| !c.is_ascii_alphanumeric());
    let checksum_start = text.match_indices('.').nth(1).map_or(text.len(), |(at, _)| at + 1);
    let end = (checksum_start + CHECKSUM_CHARS).min(text.len());
    let has_trailing_junk =
        text.get(end..).is_some_and(|rest| !rest.starts_with(|next: char| next.is_ascii_alphanumeric()));
    if has_trailing_junk { text[..end].to_owned() } else { text.to_owned() }
}

/// The checksum of `text` for a share link: the top 30 bits of its CRC-32 (IEEE), in base64url.
fn checksum(text: &str) -> String {
    encode_base64(&crc32fast::hash(text.as_bytes()).to_be_bytes())[..CHECKSUM_CHARS].to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn payloads_of_every_length_round_trip() {
        for length in 0..40u8 {
            let bytes: Vec<u8> = (0..length).map(|byte| byte.wrapping_mul(91)).collect();
            assert_eq!(decode_envelope(&encode_envelope(&bytes)), Ok(bytes));
        }
    }

    #[test]
    fn any_changed_character_or_truncation_is_detected() {
        let encoded = encode_envelope(b"a run of some length");
        for at in 0..encoded.len() {
            let mut chars: Vec<char> = encoded.chars().collect();
            chars[at] = if chars[at] == 'x' { 'y' } else { 'x' };
            assert_eq!(decode_envelope(&chars.iter().collect::<String>()), Err(LinkError::Corrupted), "at {at}");
            assert_eq!(decode_envelope(&encoded[..at]), Err(LinkError::Corrupted), "cut at {at}");
        }
    }

    #[test]
    fn newer_version_is_distinguished_from_corruption() {
        let newer = "2.AAAA";
        assert_eq!(decode_envelope(&format!("{newer}.{}", checksum(newer))), Err(LinkError::UnsupportedVersion(2)));
        assert_eq!(decode_envelope("2.AAAA.AAAAA"), Err(LinkError::Corrupted));
        assert_eq!(decode_envelope(&"1".repeat(MAX_LINK_CHARS + 1)), Err(LinkError::TooLong));
    }
}
