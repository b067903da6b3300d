//! User-visible text belongs in `locales/` and `assets/`. UI components contain none.
#![allow(clippy::disallowed_methods, reason = "reads source files")]

use crate::sources::rust_files;
use std::fs;

/// Literals that look like prose but are not: scenario file keywords, font names, CSS classes and similar.
const NOT_PROSE: &[&str] = &[
    "btn icon quiet",
    "const timers",
    "old leader",
    "system-ui, sans-serif",
    "Plus Minus 0",
    "Atkinson Hyperlegible Next",
    "Leader Follower scheduler-a token 12",
];
/// These report a missing catalog, so they cannot come from one.
const CATALOG_ERRORS: &[&str] =
    &["The message {id} is not in any loaded catalog.", "part of the app could not be loaded"];
const PRODUCT_NAME: &str = "Conclave";

/// The string literals outside comments and tests, as (line number, preceding code, literal).
fn string_literals(text: &str) -> Vec<(usize, String, String)> {
    let mut literals = Vec::new();
    for (number, line) in text.lines().enumerate() {
        if line.contains("#[cfg(test)]") {
            break;
        }
        if line.trim_start().starts_with("//") {
            continue;
        }
        let mut before = String::new();
        let mut current: Option<String> = None;
        let mut chars = line.chars().peekable();
        while let Some(ch) = chars.next() {
            match (&mut current, ch) {
                (None, '"') => current = Some(String::new()),
                (None, '/') if chars.peek() == Some(&'/') => break,
                (None, _) => before.push(ch),
                (Some(literal), '\\') => {
                    literal.push(' ');
                    chars.next();
                }
                (Some(literal), '"') => {
                    literals.push((number + 1, before.clone(), literal.clone()));
                    before.push_str("\"\"");
                    current = None;
                }
                (Some(literal), _) => literal.push(ch),
            }
        }
    }
    literals
}

/// Whether `text` looks like a word in a sentence: two or more letters, with no capital after the first.
fn is_word(text: &str) -> bool {
    let text = text.trim_matches(|ch: char| ".,:;!?()".contains(ch));
    text.len() > 1
        && text.chars().all(|ch| ch.is_ascii_alphabetic() || ch == '\'')
        && text.chars().skip(1).all(|ch| !ch.is_ascii_uppercase())
}

/// Removes the `{...}` placeholders from a format string.
fn strip_placeholders(text: &str) -> String {
    let mut depth = 0;
    let keep = |ch: &char| {
        depth += i32::from(*ch == '{') - i32::from(*ch == '}');
        depth == 0 && *ch != '}'
    };
    text.chars().filter(keep).collect()
}

fn is_english(before: &str, literal: &str) -> bool {
    if literal == PRODUCT_NAME
        || CATALOG_ERRORS.contains(&literal)
        || NOT_PROSE.iter().any(|known| literal.contains(known))
    {
        return false;
    }
    let before = before.trim_end();
    // Panic messages and lint reasons are for developers. Classes, attributes and SVG paths are not prose.
    if [".expect(", "panic!(", "disallowed_methods, reason ="].iter().any(|call| before.ends_with(call)) {
        return false;
    }
    let code_attributes =
        ["class=", "data-act=", "data-key=", "d=", "viewBox=", "aria-keyshortcuts=", "allow=", "sandbox="];
    if code_attributes.iter().any(|attribute| before.ends_with(attribute)) {
        return false;
    }
    let text = strip_placeholders(literal);
    let words = text.split_whitespace().filter(|word| is_word(word)).count();
    let is_capitalized = text.starts_with(|ch: char| ch.is_ascii_uppercase());
    let is_text_node = before.ends_with('>') && !before.ends_with("=>");
    let is_label =
        ["title=", "aria-label=", "placeholder=", "label=", "alt="].iter().any(|name| before.ends_with(name));
    words >= 2 && (is_capitalized || words >= 3) || words >= 1 && (is_text_node || is_label)
}

#[test]
fn components_contain_no_hardcoded_english() {
    let mut problems = Vec::new();
    for path in rust_files("src/ui").into_iter().chain(rust_files("crates/state/src")) {
        let name = path.to_string_lossy().replace('\\', "/");
        let text = fs::read_to_string(&path).expect("readable source");
        let english = string_literals(&text).into_iter().filter(|(_, before, literal)| is_english(before, literal));
        problems.extend(english.map(|(line, _, literal)| format!("{name}:{line}: \"{literal}\"")));
    }
    assert!(problems.is_empty(), "move these to a catalog in locales/:\n{}", problems.join("\n"));
}

#[test]
fn english_is_distinguished_from_identifiers() {
    assert!(is_english("<h2>", "Keys"));
    assert!(is_english("x.map(", "No message is under way."));
    assert!(is_english("format!(", "Cut {a} to {b}, both ways"));
    assert!(is_english("<button title=", "Redo"));
    assert!(!is_english("<p class=", "btn quiet wide-only"));
    assert!(!is_english("format!(", "#/learn/{id}/1"));
    assert!(!is_english("key == ", "PageDown"));
    assert!(!is_english("Owner::current().expect(", "views are made by an owner"));
}
