//! Splits a URL into its path and parameters. It tolerates what happens to shared links: repeated percent-encoding,
//! line wrapping, trailing punctuation and `.url` files.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// A parsed URL: the path after the `#`, and the parameters from both the query string and the fragment.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Url {
    /// The path segments, such as `play` and `raft`.
    pub path: Vec<String>,
    pub parameters: Vec<Parameter>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Parameter {
    pub key: String,
    raw: String,
}

/// The characters to percent-encode in a value. Common punctuation is left alone to keep URLs readable.
const ENCODE_SET: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~').remove(b'/').remove(b',').remove(b':');

/// Text such as `n=3&seed=4` counts as a URL if it uses one of these keys. Other keys suggest a config file.
const RUN_PARAMETERS: [&str; 10] = ["s", "n", "seed", "scene", "scenario", "alg", "timing", "job", "writes", "fencing"];

/// Maximum number of times to percent-decode a URL. Legitimate links are never encoded more often than this.
const MAX_DECODE_PASSES: usize = 3;

impl Parameter {
    fn new(key: &str, raw: &str) -> Parameter {
        Parameter { key: percent_decode(key), raw: raw.to_owned() }
    }

    /// The decoded value without invisible characters or trailing punctuation. Use this for ids and numbers.
    pub fn trimmed_value(&self) -> String {
        trim_value(&percent_decode(&self.raw))
    }

    /// The parameter's percent-decoded value, without trimming and without reading `+` as a space.
    pub fn value(&self) -> String {
        percent_decode(&self.raw)
    }

    /// The decoded value with `+` read as a space, as in an HTML form.
    pub(crate) fn form_value(&self) -> String {
        percent_decode(&self.raw.replace('+', " "))
    }
}

impl Url {
    /// Parses a URL with or without a host. A share link payload may also stand alone: `s=1...` or `1...`.
    pub fn parse(text: &str) -> Url {
        let mut text = unwrap_url(text);
        for _ in 0..MAX_DECODE_PASSES {
            if has_encoded_delimiters(&text) {
                text = percent_decode(&text);
            }
        }
        let (before, fragment) = match text.split_once('#') {
            Some(parts) => parts,
            None if is_bare_payload(&text) => {
                return Url { path: Vec::new(), parameters: vec![Parameter::new("s", &text)] };
            }
            None if text.contains("://") || text.starts_with('?') => (text.as_str(), ""),
            None => ("", text.as_str()),
        };
        let search = before.split_once('?').map_or("", |(_, search)| search);
        let (path, query) = match fragment.find(['?', '&', '=']) {
            // The short form `#s=...` has no path.
            Some(at) if fragment[at..].starts_with('=') => ("", fragment),
            Some(at) => (&fragment[..at], &fragment[at + 1..]),
            None => (fragment, ""),
        };
        let path =
            path.trim_matches('/').split('/').map(|segment| trim_value(&percent_decode(segment))).collect::<Vec<_>>();
        let pairs = search.split('&').chain(query.split('&')).filter_map(|pair| pair.split_once('='));
        // A URL that was copied from HTML source has `&amp;` for `&`.
        let parameters = pairs.map(|(key, value)| Parameter::new(key.trim_start_matches("amp;"), value));
        Url { path: if path == [""] { Vec::new() } else { path }, parameters: parameters.collect() }
    }

    /// Whether `text` looks like a URL rather than the contents of a file, such as a scenario.
    pub fn looks_like_url(text: &str) -> bool {
        let text = unwrap_url(text);
        let is_one_word = !text.is_empty() && !text.contains(['{', '[']) && !text.contains(char::is_whitespace);
        let has_run_parameter = || {
            let key = text.split('=').next().and_then(|before| before.rsplit(['?', '&', '#', '"', '\'']).next());
            text.contains('=') && key.is_some_and(|key| RUN_PARAMETERS.contains(&key))
        };
        let has_url_syntax =
            text.contains("#/") || text.contains("://") || has_run_parameter() || has_encoded_delimiters(&text);
        is_one_word && (has_url_syntax || text.starts_with('#') && !text.starts_with("#!") || is_bare_payload(&text))
    }

    /// Finds the only URL of the web app in an email, HTML source or macOS shortcut. Comment lines are ignored.
    pub fn find_in_text(text: &str) -> Option<String> {
        let lines = text.lines().filter(|line| !line.trim_start().starts_with(['#', '/']));
        let words = lines.flat_map(|line| line.split(|c: char| c.is_whitespace() || "<>\"'()[]{}|".contains(c)));
        let is_app_url = |word: &&str| {
            word.contains("://") && ["#/", "#s=", "%23/", "%23%2F"].iter().any(|marker| word.contains(marker))
        };
        let mut found = words.filter(is_app_url).map(|word| trim_value(&word.replace("&amp;", "&")));
        let first = found.next()?;
        found.all(|other| other == first).then_some(first)
    }

    /// The last parameter with this key.
    pub fn parameter(&self, key: &str) -> Option<&Parameter> {
        self.parameters.iter().rev().find(|parameter| parameter.key == key)
    }
}

/// Encodes text for use as a parameter value.
pub fn percent_encode(text: &str) -> String {
    utf8_percent_encode(text, ENCODE_SET).to_string()
}

/// Decodes `%XX` escapes. Returns the text unchanged if the result isn't valid UTF-8.
fn percent_decode(text: &str) -> String {
    percent_decode_str(text).decode_utf8().map_or_else(|_| text.to_owned(), |text| text.into_owned())
}

/// Extracts a single-line URL from a `.url` file or from a message that wrapped or quoted it.
fn unwrap_url(text: &str) -> String {
    let text = if text.contains("=3D") { decode_quoted_printable(text) } else { text.to_owned() };
    let shortcut_url = text.lines().find_map(|line| line.trim().strip_prefix("URL="));
    let is_quoting = |c: char| c == '>' || is_invisible(c);
    let line = |line: &str| line.trim_start_matches(is_quoting).trim_end_matches(is_invisible).to_owned();
    let joined: String = shortcut_url.map_or_else(|| text.lines().map(line).collect(), |url| url.trim().to_owned());
    let joined: String = joined.chars().filter(|&c| !is_zero_width(c)).collect();
    // Proofpoint URL Defense wraps the URL in its own markers and replaces `#` with `*`.
    match joined.split_once("/v3/__").and_then(|(_, guarded)| guarded.split_once("__;")) {
        Some((url, _)) => url.replacen('*', "#", 1),
        None => joined,
    }
}

/// Undoes the parts of the quoted-printable email encoding that affect URLs: `=3D` and soft line breaks.
fn decode_quoted_printable(text: &str) -> String {
    text.replace("=\r\n", "").replace("=\n", "").replace("=3D", "=")
}

/// Whether the URL's own delimiters, such as `#`, `/` and `=`, are percent-encoded.
fn has_encoded_delimiters(text: &str) -> bool {
    let has = |text: &str, codes: &[&str]| codes.iter().any(|code| text.to_ascii_uppercase().contains(code));
    match text.split_once('#') {
        Some((_, fragment)) => {
            let path = fragment.split(['?', '&']).next().unwrap_or("");
            !path.contains('=') && has(path, &["%2F", "%3F", "%3D", "%25"])
        }
        None => {
            has(text, &["%23/", "%23%2F", "%2523", "%23S"]) || !text.contains('=') && has(text, &["%2F", "%3D", "%25"])
        }
    }
}

/// Whether `text` looks like a share link's encoded run with no URL around it: `1.<payload>.<checksum>`.
fn is_bare_payload(text: &str) -> bool {
    let text = text.trim_start_matches(|c: char| !c.is_ascii_alphanumeric());
    text.starts_with(|first: char| first.is_ascii_digit()) && text.split('.').count() > 2 && !text.contains(['/', '='])
}

fn trim_value(text: &str) -> String {
    let visible: String = text.chars().filter(|&c| !is_invisible(c)).collect();
    visible.trim_end_matches(is_trailing_punctuation).to_owned()
}

/// Whether `c` can follow a URL in a sentence but can't end an id or a number.
fn is_trailing_punctuation(c: char) -> bool {
    ".,;:!?)]}>\"'`*”’»…".contains(c)
}

/// Whether `c` is whitespace, a control character or a zero-width character.
pub fn is_invisible(c: char) -> bool {
    c.is_whitespace() || c.is_control() || is_zero_width(c)
}

fn is_zero_width(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
}
