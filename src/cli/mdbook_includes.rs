//! Expands mdBook's `{{#include}}` directives, and remembers which file and line each resulting line came from.
//!
//! mdBook runs its preprocessors in alphabetical order, so `conclave` sees a chapter before `links` has expanded them.

use crate::input::read_bytes;
use conclave_formats::document::DocumentError;
use conclave_formats::syntax::decode_text;
use std::ops::Range;
use std::path::{Path, PathBuf};

/// How deeply includes may be nested. This is mdBook's own limit.
const MAX_DEPTH: usize = 10;

/// A line in one of the book's files.
#[derive(Clone, Debug)]
pub struct Location {
    /// The path relative to the book's root directory.
    pub file: PathBuf,
    /// The line number, starting at 1.
    pub line: u32,
}

#[derive(Debug, thiserror::Error)]
#[error("{}:{}: cannot include {target}: {cause}", at.file.display(), at.line)]
pub struct IncludeError {
    at: Location,
    target: String,
    cause: Box<Cause>,
}

#[derive(Debug, thiserror::Error)]
enum Cause {
    #[error(transparent)]
    Io(#[from] std::io::Error),
    #[error(transparent)]
    NotText(DocumentError),
    #[error("the file has no such lines or anchor")]
    NothingSelected,
    #[error("includes are nested more than {MAX_DEPTH} levels deep")]
    TooDeep,
}

/// Text that may have been assembled from several files.
pub struct SourceText {
    pub text: String,
    /// The origin of each line of `text`. There is always at least one entry.
    locations: Vec<Location>,
}

impl SourceText {
    pub fn new(text: &str, file: &Path) -> SourceText {
        let locations = text.split('\n').zip(1..).map(|(_, line)| Location { file: file.into(), line }).collect();
        SourceText { text: text.into(), locations }
    }

    /// The origin of the line with this zero-based index, or of the last line if the index is past the end.
    pub fn location(&self, index: usize) -> &Location {
        &self.locations[index.min(self.locations.len() - 1)]
    }

    /// The zero-based index of the line that contains the byte at `offset`.
    pub fn line_at(&self, offset: usize) -> usize {
        self.text[..offset].matches('\n').count()
    }

    /// Attaches locations to `content`, the text of the code block whose opening fence is at the byte `offset`.
    pub fn code_block(&self, offset: usize, content: &str) -> SourceText {
        let first = self.line_at(offset) + 1;
        let locations = (0..content.split('\n').count()).map(|index| self.location(first + index).clone()).collect();
        SourceText { text: content.into(), locations }
    }

    /// Expands every include. `root` is the book's root directory.
    pub fn expand_all(self, root: &Path) -> Result<SourceText, IncludeError> {
        self.expand_nested(root, 0)
    }

    /// Expands the includes whose content satisfies `is_wanted`, directly or through further includes. The others,
    /// including broken ones, stay in the text.
    pub fn expand_if(self, root: &Path, is_wanted: &dyn Fn(&str) -> bool) -> SourceText {
        self.expand_nested_if(root, is_wanted, 0)
    }

    /// The text in `range`, with the path in each remaining directive made relative to the file `chapter`. mdBook
    /// resolves these directives later, and can't know that some of them came from a file in another directory.
    pub fn relative_to(&self, chapter: &Path, range: Range<usize>) -> String {
        let mut text = self.text[range.clone()].to_owned();
        for directive in find_directives(&text, &["#include", "#rustdoc_include", "#playground"]).into_iter().rev() {
            let origin = &self.location(self.line_at(range.start + directive.range.start)).file;
            if let Ok(path) = directory(origin).strip_prefix(directory(chapter)) {
                let target = path.join(&text[directive.target.clone()]);
                text.replace_range(directive.target, &target.to_string_lossy());
            }
        }
        text
    }

    fn expand_nested(mut self, root: &Path, depth: usize) -> Result<SourceText, IncludeError> {
        for (range, included) in self.load_includes(root, depth) {
            self.splice(range, included?.expand_nested(root, depth + 1)?);
        }
        Ok(self)
    }

    fn expand_nested_if(mut self, root: &Path, is_wanted: &dyn Fn(&str) -> bool, depth: usize) -> SourceText {
        for (range, included) in self.load_includes(root, depth) {
            let included = included.map(|included| included.expand_nested_if(root, is_wanted, depth + 1));
            if let Some(included) = included.ok().filter(|included| is_wanted(&included.text)) {
                self.splice(range, included);
            }
        }
        self
    }

    /// The byte range and the content of each include. They are in reverse order, so that replacing one keeps the
    /// remaining ranges valid.
    fn load_includes(&self, root: &Path, depth: usize) -> Vec<(Range<usize>, Result<SourceText, IncludeError>)> {
        let load_one = |Directive { range, target }| {
            let included = load(root, self.location(self.line_at(range.start)), &self.text[target], depth);
            (range, included)
        };
        find_directives(&self.text, &["#include"]).into_iter().rev().map(load_one).collect()
    }

    fn splice(&mut self, range: Range<usize>, included: SourceText) {
        let lines = self.line_at(range.start)..=self.line_at(range.end);
        self.locations.splice(lines, included.locations);
        self.text.replace_range(range, &included.text);
    }
}

/// The byte ranges of a directive such as `{{#include run.yaml:2:5}}`.
#[derive(Debug, PartialEq)]
struct Directive {
    range: Range<usize>,
    /// The path and the line selector.
    target: Range<usize>,
}

/// The directives that have one of these names and are not escaped with a backslash.
fn find_directives(text: &str, names: &[&str]) -> Vec<Directive> {
    let parse = |(start, _): (usize, &str)| {
        let rest = &text[start + 2..];
        let length = rest.find('}').filter(|&length| rest[length..].starts_with("}}"))?;
        let (name, arguments) = rest[..length].trim_start().split_once(char::is_whitespace)?;
        let is_match = names.contains(&name) && !text[..start].ends_with('\\');
        let target = arguments.split_whitespace().next().filter(|target| is_match && !target.contains("{{"))?;
        let end = start + 2 + length;
        let target_start = end - arguments.trim_start().len();
        Some(Directive { range: start..end + 2, target: target_start..target_start + target.len() })
    };
    text.match_indices("{{").filter_map(parse).collect()
}

fn directory(file: &Path) -> &Path {
    file.parent().unwrap_or(Path::new(""))
}

/// Reads the lines that `target` selects, for a directive at the location `at` that is `depth` includes deep.
fn load(root: &Path, at: &Location, target: &str, depth: usize) -> Result<SourceText, IncludeError> {
    let error = |cause| IncludeError { at: at.clone(), target: target.into(), cause: Box::new(cause) };
    if depth == MAX_DEPTH {
        return Err(error(Cause::TooDeep));
    }
    let (path, selector) = target.split_once(':').unwrap_or((target, ""));
    let file = directory(&at.file).join(path);
    let bytes = read_bytes(&root.join(&file).to_string_lossy()).map_err(|cause| error(cause.into()))?;
    let text = decode_text(&bytes).map_err(|cause| error(Cause::NotText(cause.into())))?;
    let (lines, locations): (Vec<&str>, Vec<Location>) = select_lines(&text, selector)
        .into_iter()
        .map(|(content, line)| (content, Location { file: file.clone(), line }))
        .unzip();
    if text.is_empty() {
        return Ok(SourceText::new("", &file));
    }
    if lines.is_empty() {
        return Err(error(Cause::NothingSelected));
    }
    Ok(SourceText { text: lines.join("\n"), locations })
}

/// The lines that `selector` picks, with their numbers. It is empty, `N`, `N:`, `:M`, `N:M` or the name of an anchor.
fn select_lines<'a>(text: &'a str, selector: &str) -> Vec<(&'a str, u32)> {
    let lines = text.split_terminator('\n').map(|line| line.trim_end_matches('\r')).zip(1..);
    let (from, to) = selector.split_once(':').unwrap_or((selector, selector));
    if from.is_empty() || from.parse::<u32>().is_ok() {
        let numbers = from.parse().unwrap_or(1)..=to.parse().unwrap_or(u32::MAX);
        return lines.filter(|(_, number)| numbers.contains(number)).collect();
    }
    lines
        .skip_while(|(line, _)| anchor_name(line, "ANCHOR:") != Some(from))
        .take_while(|(line, _)| anchor_name(line, "ANCHOR_END:") != Some(from))
        .filter(|(line, _)| anchor_name(line, "ANCHOR:").or(anchor_name(line, "ANCHOR_END:")).is_none())
        .collect()
}

/// The name that follows `marker` in a line such as `# ANCHOR: script`.
fn anchor_name<'a>(line: &'a str, marker: &str) -> Option<&'a str> {
    let rest = line.split_once(marker)?.1.trim_start();
    rest.split(|c: char| !c.is_alphanumeric() && c != '_' && c != '-').next().filter(|name| !name.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn selectors_pick_the_same_lines_as_mdbook() {
        let text = "a\n# ANCHOR: all\nb\n# ANCHOR: all-inner\nc\n# ANCHOR_END: all-inner\n# ANCHOR_END: all\nd\n";
        let numbers = |selector| select_lines(text, selector).into_iter().map(|(_, line)| line).collect::<Vec<_>>();
        assert_eq!(numbers(""), [1, 2, 3, 4, 5, 6, 7, 8]);
        assert_eq!(numbers("3"), [3]);
        assert_eq!(numbers("7:"), [7, 8]);
        assert_eq!(numbers(":2"), [1, 2]);
        assert_eq!(numbers("3:5"), [3, 4, 5]);
        assert_eq!(numbers("all"), [3, 5]);
        assert_eq!(numbers("all-inner"), [5]);
        assert!(numbers("missing").is_empty());
    }

    #[test]
    fn escaped_and_other_directives_are_not_includes() {
        let text = "{{ #include a.yaml:2 }} \\{{#include b}} {{#title c}} {{#include}} {{#include d}";
        assert_eq!(find_directives(text, &["#include"]), [Directive { range: 0..23, target: 12..20 }]);
    }
}
