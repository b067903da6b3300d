//! Handles lines that lost their start or their end when the log was copied.

use super::captions::caption_name;
use super::paste::{LineKind, PastedLine, USUAL_WIDTHS, count_shapes, max_width};
use super::prefixes::{is_name_byte, strip_prefixes};
use super::timestamp::parse_timestamp;
use crate::time::{LogTime, SECOND};
use std::collections::BTreeSet;
use std::net::Ipv4Addr;

/// A shorter word, such as a small number, identifies something only together with the word before it.
const MIN_DISTINCT_BYTES: usize = 4;

/// `systemctl status` replaces text with an ellipsis within this distance of a line's end.
const ELLIPSIS_RANGE: usize = 24;

/// The first of `lines` with the missing part of its date taken from the second, as in `016/05/02 00:59:56`. `None`
/// unless its time of day is intact and falls in the hour before the second line.
pub fn restore_first_line(lines: &[String], now: LogTime) -> Option<String> {
    let (first, second) = (lines.first()?.trim_ascii_start(), lines.get(1)?.trim_ascii_start());
    let line = strip_prefixes(first, now);
    if line.at.is_some() && !line.lacks_date {
        return None;
    }
    let (next_at, _) = parse_timestamp(second, now)?;
    let missing = second.find(':')?.checked_sub(first.find(':').filter(|&colon| colon >= 2)?)?;
    let restored = format!("{}{first}", second.get(..missing)?);
    let (at, _) = parse_timestamp(&restored, now)?;
    (-SECOND..3600 * SECOND).contains(&(next_at - at)).then_some(restored)
}

/// The lines that may end in the middle of a name or a number, by index, each without its last word.
pub fn drop_clipped_words(lines: &[PastedLine]) -> Vec<(usize, String)> {
    let width = max_width(lines);
    let records = || lines.iter().enumerate().filter(|(_, line)| line.kind == LineKind::Record);
    let widest = || records().map(|(_, line)| line).filter(|line| line.width == width);
    let min_shapes = if USUAL_WIDTHS.contains(&width) && widest().count() > 2 { 2 } else { 3 };
    let is_paged = widest().count() > 1 && widest().all(|line| line.text.ends_with('>'));
    let is_cut_to_width = is_paged || count_shapes(widest()) >= min_shapes;
    let last_record = records().next_back().map(|(index, _)| index);
    let mut vocabulary = None;
    let shorten = |(index, line): (usize, &PastedLine)| {
        let text = line.text.as_str();
        let rest =
            lines.get(index + 1).filter(|next| next.kind == LineKind::Text && caption_name(&next.text).is_none());
        // A comment that follows the last record has several words.
        let is_broken = rest.is_some_and(|rest| Some(index) != last_record || !rest.text.contains(' '));
        let is_at_edge = line.width == width && (is_cut_to_width || is_broken);
        // An incomplete JSON field is ignored anyway.
        if line.width < width && rest.is_none() && Some(index) != last_record || text.contains("{\"") {
            return None;
        }
        let end = match truncation_mark(text).filter(|_| is_at_edge) {
            Some(mark) => mark,
            None => {
                let vocabulary = vocabulary.get_or_insert_with(|| Vocabulary::new(lines));
                let (before, word) = word_pairs(text).last().filter(|(_, word)| text.ends_with(word))?;
                let (is_known, has_longer) = vocabulary.look_up(before, word);
                let is_doubtful = match is_at_edge {
                    true => has_longer || !is_known,
                    false => {
                        !is_known
                            && (is_partial_address(word)
                                || has_longer && (rest.is_some() || Some(index) == last_record))
                    }
                };
                is_doubtful.then_some(text.len())?
            }
        };
        Some((index, text[..text[..end].rfind([' ', '\t'])?].to_owned()))
    };
    records().filter_map(shorten).collect()
}

/// Whether `word` is only the start of a private IP address.
fn is_partial_address(word: &str) -> bool {
    ["10.", "127.", "172.", "192."].iter().any(|network| word.starts_with(network))
        && word.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.')
        && word.trim_end_matches('.').parse::<Ipv4Addr>().is_err()
}

/// The position of the ellipsis or the pager's `>` with which `text` was shortened.
fn truncation_mark(text: &str) -> Option<usize> {
    let ellipsis = text.rfind("...").or_else(|| text.rfind('…')).filter(|at| text.len() - at <= ELLIPSIS_RANGE);
    ellipsis.or_else(|| text.strip_suffix('>').map(str::len))
}

/// Each word, name, address or number in `text`, with the one before it.
fn word_pairs(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let is_separator = |ch: char| !u8::try_from(ch).is_ok_and(|byte| is_name_byte(byte) || byte == b':');
    let words = text.split(is_separator).filter(|word| !word.is_empty());
    words.clone().zip(words.skip(1))
}

/// The words of a paste, each with the word before it and whether it is known to be complete.
struct Vocabulary<'l>(BTreeSet<(&'l str, &'l str, bool)>);

impl<'l> Vocabulary<'l> {
    fn new(lines: &'l [PastedLine]) -> Vocabulary<'l> {
        let (width, mut words) = (max_width(lines), BTreeSet::new());
        for (index, line) in lines.iter().enumerate().filter(|(_, line)| line.kind == LineKind::Record) {
            let is_whole = line.width < width && lines.get(index + 1).is_some_and(|next| next.kind == LineKind::Record);
            let mut pairs = word_pairs(&line.text).peekable();
            while let Some((before, word)) = pairs.next() {
                words.insert((word.trim_end_matches(['.', ':']), before, is_whole || pairs.peek().is_some()));
            }
        }
        Vocabulary(words)
    }

    /// Whether other lines have `word`, and whether they have a longer word that it may be the start of.
    fn look_up(&self, before: &str, word: &str) -> (bool, bool) {
        let is_distinct = word.len() >= MIN_DISTINCT_BYTES;
        let (mut is_known, mut has_longer) = (false, false);
        for &(other, other_before, is_complete) in
            self.0.range((word, "", false)..).take_while(|(other, ..)| other.starts_with(word))
        {
            let rest = &other[word.len()..];
            // Elsewhere in a sentence, a name may well have a domain or a port, and a word may have a suffix.
            let continues_name = !rest.starts_with(['.', ':']) && other.contains(|ch: char| ch.is_ascii_digit());
            is_known |= is_complete && rest.is_empty() && (other_before == before || is_distinct);
            has_longer |= !rest.is_empty() && (other_before == before || is_distinct && continues_name);
        }
        (is_known, has_longer)
    }
}
