//! The text envelope of a share link: `<version>.<base64url>.<checksum>`.

use super::LinkError;

/// The format version that this build writes, and the newest that it reads.
pub(crate) const VERSION: u32 = 1;

pub const MAX_LINK_CHARS: usize = 65_536;

const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// Length of the checksum at the end of a link. Five base64 characters hold 30 bits.
const CHECKSUM_CHARS: usize = 5;

pub fn encode_envelope(bytes: &[u8]) -> String {
    let text = format!("{VERSION}.{}", encode_base64(bytes));
    let suffix = checksum(&text);
    text + "." + &suffix
}

/// Encodes `bytes` as base64url, without padding.
pub fn encode_base64(bytes: &[u8]) -> String {
    let mut text = String::new();
    for group in bytes.chunks(3) {
        let bits = group.iter().fold(0u32, |bits, &byte| bits << 8 | u32::from(byte)) << (8 * (3 - group.len()));
        (0..=group.len()).for_each(|index| text.push(base64_char(bits >> (18 - 6 * index))));
    }
    text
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
        Ok(VERSION) => decode_base64(body).ok_or(LinkError::Corrupted),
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

fn base64_char(bits: u32) -> char {
    char::from(ALPHABET[(bits & 63) as usize])
}

fn decode_base64(body: &str) -> Option<Vec<u8>> {
    let mut out = Vec::with_capacity(body.len() * 3 / 4);
    for group in body.as_bytes().chunks(4) {
        let mut bits = 0u32;
        for index in 0..4 {
            let value = group.get(index).map_or(Some(0), |c| ALPHABET.iter().position(|known| known == c))?;
            bits = bits << 6 | value as u32;
        }
        let bytes = [(bits >> 16) as u8, (bits >> 8) as u8, bits as u8];
        let (used, unused) = bytes.split_at(group.len().checked_sub(1).filter(|&used| used > 0)?);
        // Padding bits must be zero, so that each payload has exactly one encoding.
        if unused.iter().any(|&byte| byte != 0) {
            return None;
        }
        out.extend_from_slice(used);
    }
    Some(out)
}

/// The checksum of `text` for a share link: the top 30 bits of its CRC-32 (IEEE), in base64url.
fn checksum(text: &str) -> String {
    let mut crc = u32::MAX;
    for &byte in text.as_bytes() {
        crc ^= u32::from(byte);
        for _ in 0..8 {
            crc = crc >> 1 ^ if crc & 1 == 1 { 0xedb8_8320 } else { 0 };
        }
    }
    (0..CHECKSUM_CHARS).map(|index| base64_char(!crc >> (26 - 6 * index))).collect()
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
