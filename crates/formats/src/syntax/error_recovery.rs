//! Repairs obvious syntax errors, preserving line numbers, so that the parser can go on to report later ones.

use super::parser::SyntaxError;
use conclave_text::t;

/// The maximum number of syntax errors to repair in one input. Each repair parses the input again, so the input size is
/// limited too.
pub const MAX_REPAIRS: usize = 20;
const MAX_REPAIRABLE_BYTES: usize = 64 << 10;

fn splice(text: &str, from: usize, until: usize, replacement: &str) -> Option<String> {
    (text.len() <= MAX_REPAIRABLE_BYTES).then(|| [&text[..from], replacement, &text[until..]].concat())
}

/// Returns `text` with a comma inserted at byte `at` if a field or item follows, or a stray `,` or `=` fixed.
pub fn insert_comma(text: &str, at: usize) -> Option<String> {
    let rest = text[at..].trim_start();
    let starts_item = match rest.chars().next()? {
        '{' | '[' => true,
        quote @ ('"' | '\'') => {
            let after = rest[1..].find(quote).map(|end| rest[end + 2..].trim_start());
            after.is_some_and(|after| after.starts_with([':', ',', ']']))
        }
        _ => false,
    };
    if starts_item { splice(text, at, at, ",") } else { fix_stray_punctuation(text, at) }
}

/// Returns `text` with a colon inserted at byte `at` if a value follows, or put in place of an `=` there.
pub fn insert_colon(text: &str, at: usize) -> Option<String> {
    let rest = text[at..].trim_start();
    let is_value = !rest.is_empty() && !rest.starts_with([',', '}', ']']);
    if rest.starts_with('=') { fix_stray_punctuation(text, at) } else { splice(text, at, at, ":").filter(|_| is_value) }
}

/// Returns `text` with a duplicate comma at byte `at` removed, or an `=` there replaced with a colon.
pub fn fix_stray_punctuation(text: &str, at: usize) -> Option<String> {
    let at = text.len() - text[at..].trim_start().len();
    match text[at..].chars().next()? {
        ',' => splice(text, at, at + 1, " "),
        '=' => splice(text, at, at + 1, ":"),
        _ => None,
    }
}

/// Quotes unquoted values, so that the JSON parser can find the errors in input that isn't valid YAML either.
pub fn quote_bare_words(text: &str) -> Option<String> {
    let is_json = |word: &str| ["true", "false", "null"].contains(&word) || word.parse::<f64>().is_ok();
    let mut out = String::with_capacity(text.len() + text.len() / 4);
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let length = match first {
            '"' | '\'' => rest[1..].find([first, '\n']).map_or(rest.len(), |end| end + 2),
            '/' | '#' => rest.find('\n').unwrap_or(rest.len()),
            ':' | ',' | '[' => {
                let start = rest.len() - rest[1..].trim_start_matches([' ', '\t']).len();
                let end = rest[start..].find(|c| ",:}]{[\"'\n#".contains(c)).map_or(rest.len(), |end| start + end);
                let words = rest[start..end].split(" //").next().unwrap_or("").trim_end();
                // A word before a colon is a key.
                if !words.is_empty() && !words.starts_with('/') && !is_json(words) && !rest[end..].starts_with(':') {
                    out += &format!("{}\"{}\"", &rest[..start], words.replace('\\', "\\\\"));
                    rest = &rest[start + words.len()..];
                    continue;
                }
                start
            }
            _ => first.len_utf8(),
        };
        out += &rest[..length];
        rest = &rest[length..];
    }
    (text.len() <= MAX_REPAIRABLE_BYTES).then_some(out)
}

/// A common YAML error that has an obvious fix.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum YamlTypo {
    SlashComment,
    NoSpaceAfterColon,
    TabIndentation,
}

impl YamlTypo {
    pub fn at_line(self, line: u32) -> SyntaxError {
        let message = match self {
            YamlTypo::SlashComment => t!("error-yaml-comment"),
            YamlTypo::NoSpaceAfterColon => t!("error-yaml-colon-space"),
            YamlTypo::TabIndentation => t!("error-yaml-tabs"),
        };
        SyntaxError { line, message: message.into(), typo: Some(self) }
    }
}

/// Returns `text` with the typo behind `error` fixed, or `None` if there is no obvious fix (`YamlTypo`).
pub fn repair_yaml(text: &str, error: &SyntaxError) -> Option<String> {
    let typo = error.typo.filter(|_| text.len() <= MAX_REPAIRABLE_BYTES)?;
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    // A file with one tab usually has many, so fix every line.
    if typo == YamlTypo::TabIndentation {
        for line in &mut lines {
            let indent = line.len() - line.trim_start().len();
            *line = line[..indent].replace('\t', "  ") + &line[indent..];
        }
    } else {
        let (from, to) = if typo == YamlTypo::SlashComment { ("//", "# ") } else { (":", ": ") };
        let line = lines.get_mut((error.line as usize).checked_sub(1)?)?;
        *line = line.replacen(from, to, 1);
    }
    Some(lines.join("\n") + "\n").filter(|repaired| repaired.trim_end() != text.trim_end())
}

/// Whether a YAML line is missing the space after its key's colon, as in `nodes:5`.
pub fn lacks_space_after_colon(line: &str) -> bool {
    let entry = line.trim().trim_start_matches("- ");
    let name = entry.split(|c: char| !c.is_alphanumeric() && c != '_' && c != '-').next().unwrap_or("");
    let value = entry[name.len()..].strip_prefix(':');
    !name.is_empty() && value.is_some_and(|value| !value.is_empty() && !value.starts_with([' ', '/']))
}
