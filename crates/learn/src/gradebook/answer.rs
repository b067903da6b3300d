//! Finds the runs in one cell. A run is a Play link, an exercise's answer link or a scenario file, and it may be
//! surrounded by other text.

use super::table::Cell;
use crate::exercise::submission::{SubmissionError, parse_submission};
use conclave_engine::playback::Recording;
use conclave_formats::document::retired_notice_in;
use conclave_formats::link::base64_checksum::trim_envelope;
use conclave_formats::link::{ShareLink, link_payload};
use conclave_formats::url::{Url, is_invisible};
use conclave_text::t;

/// Text that marks a word as a link to the web app, in lowercase. Mail gateways percent-encode the `#`.
const LINK_MARKERS: [&str; 9] = ["#/", "#s=", "%23/", "%23%2f", "%23s", "%2523", "?s=1.", "&s=1.", "answer=1."];
/// The maximum number of links that the grader decodes in one spreadsheet cell.
const MAX_LINKS_PER_CELL: usize = 30;
/// The maximum number of lines to join when reassembling a link that an email client wrapped.
const MAX_WRAPPED_LINES: usize = 100;
/// When a link that was wrapped across lines is reassembled, a piece shorter than this is taken to be its last line.
const MIN_WRAPPED_LINE_CHARS: usize = 12;

/// The exercise that a link names.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ExerciseLink {
    /// The id of a built-in exercise.
    Builtin(String),
    /// A custom exercise, encoded as in the `e` parameter.
    Custom(String),
}

#[derive(Clone, Debug)]
pub(super) struct Answer {
    pub run: Recording,
    /// The run as encoded in the student's link, which also holds the playback position.
    pub payload: Option<String>,
    /// The exercise that an answer link names. The student controls it, so it never overrides the teacher's choice.
    pub exercise: Option<ExerciseLink>,
    /// The seed that was assigned to the student.
    pub seed: Option<u64>,
    /// The notice about retired settings, if the answer is a scenario file.
    pub file_notice: Option<String>,
}

/// What a cell contains, from the grader's point of view.
#[derive(Clone, Debug)]
pub(super) enum Content {
    Empty,
    /// Text that isn't meant as a run, such as a name, a comment or a link to another site.
    Text,
    /// A link or scenario that doesn't open.
    Unreadable(Box<AnswerError>),
    /// The cell holds one or more distinct runs that a student submitted.
    Runs(Vec<Answer>),
}

#[derive(Clone, Debug, thiserror::Error)]
pub(super) enum AnswerError {
    #[error(transparent)]
    Submission(#[from] SubmissionError),
    #[error("{}", t!("gradebook-exercise-link-only"))]
    ExerciseWithoutRun,
}

impl Content {
    pub fn read(cell: &Cell) -> Content {
        match (read_text(&cell.text), cell.hyperlink.as_deref().map(read_text)) {
            (runs @ Content::Runs(_), _) => runs,
            (_, Some(linked)) if linked.is_answer() => linked,
            (content, _) => content,
        }
    }

    pub fn runs(&self) -> &[Answer] {
        if let Content::Runs(runs) = self { runs } else { &[] }
    }

    /// Whether the student meant this cell as an answer: it holds a link or scenario, even one that can't be decoded.
    pub fn is_answer(&self) -> bool {
        matches!(self, Content::Runs(_) | Content::Unreadable(_))
    }
}

impl Answer {
    /// Whether the submitted run has any user or scripted actions. If not, it may just be the starting point of an
    /// exercise.
    pub fn has_actions(&self) -> bool {
        !self.run.actions.is_empty() || !self.run.scenario.script.is_empty()
    }

    /// How today's run differs from the one that the student saw. Retired settings may be the teacher's, so they are
    /// mentioned only if they could explain a failure.
    pub fn notice(&self, has_failed: bool) -> Option<String> {
        let Some(payload) = &self.payload else { return self.file_notice.clone().filter(|_| has_failed) };
        let link = ShareLink::parse(payload).ok()?;
        let divergence = link.find_divergence();
        if has_failed { link.notice(divergence) } else { divergence }
    }
}

fn read_text(text: &str) -> Content {
    // Moodle writes a dash for a question that was skipped.
    if matches!(text, "" | "-") {
        return Content::Empty;
    }
    // A scenario comes first, because its description may contain a link.
    let file = find_scenario(text);
    let mut error = match file.map(parse_submission) {
        Some(Ok(run)) => {
            let file_notice = file.and_then(retired_notice_in).map(|notice| notice.message);
            return Content::Runs(vec![Answer { run, payload: None, exercise: None, seed: None, file_notice }]);
        }
        Some(Err(error)) => Some(error.into()),
        None => None,
    };
    let text = unescape(text);
    let words = split_words(&text);
    let mut answers: Vec<Answer> = Vec::new();
    let mut unread = words.as_slice();
    for _ in 0..MAX_LINKS_PER_CELL {
        let Some(start) = unread.iter().position(|word| is_link(word)) else { break };
        let (answer, length) = read_wrapped_link(&unread[start..]);
        unread = &unread[start + length..];
        match answer {
            Ok(answer) if answers.iter().all(|other| other.run != answer.run) => answers.push(answer),
            Ok(_) | Err(AnswerError::Submission(SubmissionError::NotALink)) => {}
            Err(AnswerError::ExerciseWithoutRun) if error.is_some() => {}
            Err(reason) => error = Some(reason),
        }
    }
    match error {
        _ if !answers.is_empty() => Content::Runs(answers),
        Some(error) => Content::Unreadable(Box::new(error)),
        None => Content::Text,
    }
}

/// The JSON or YAML scenario in `text`, recognized by its `algorithm` field, without any code fence or prose around it.
fn find_scenario(text: &str) -> Option<&str> {
    let is_field = |&(at, word): &(usize, &str)| {
        let before = text[..at].trim_end_matches([' ', '\t', '"', '\'', '“']);
        let after = text[at + word.len()..].trim_start_matches([' ', '"', '\'', '”']);
        let starts_entry = before.ends_with(['\n', '{']) || before.ends_with(',') && before.contains('{');
        after.starts_with(':') && (before.is_empty() || starts_entry)
    };
    let (field, _) = text.match_indices("algorithm").find(is_field)?;
    if let Some((_, fenced)) = text[..field].contains("```").then(|| text.split_once("```")).flatten() {
        let body = fenced.trim_start_matches(|c: char| c.is_ascii_alphabetic());
        return body.split("```").next();
    }
    let is_in_braces = text[..field].matches('{').count() > text[..field].matches('}').count();
    match (text.find('{'), text.rfind('}')) {
        (Some(start), Some(end)) if is_in_braces && end > field => Some(&text[start..=end]),
        _ => Some(text),
    }
}

/// Undoes the HTML escaping of rich text fields and the quoted-printable encoding of email.
fn unescape(text: &str) -> String {
    const HTML: [(&str, &str); 8] = [
        ("<wbr>", ""),
        ("&amp;", "&"),
        ("&nbsp;", " "),
        ("&quot;", "\""),
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&#61;", "="),
        ("&#160;", " "),
    ];
    let mut text = text.to_owned();
    if text.contains(['&', '<']) {
        text = HTML.iter().fold(text, |text, (escaped, plain)| text.replace(escaped, plain));
    }
    if text.contains("=3D") {
        text = text.replace("=\r\n", "").replace("=\n", "").replace("=3D", "=");
    }
    text.retain(|c| c.is_whitespace() || !is_invisible(c));
    text
}

/// Splits text wherever a link could start or end.
fn split_words(text: &str) -> Vec<&str> {
    let is_boundary = |c: char| !c.is_ascii_graphic() || "<>\"'()[]{}|`".contains(c);
    let mut words = Vec::new();
    for mut word in text.split(is_boundary).filter(|word| !word.is_empty()) {
        // Two links may be separated by nothing but a comma or semicolon.
        while let Some(end) = [",http", ";http"].iter().filter_map(|separator| word.find(separator)).min() {
            words.push(&word[..end]);
            word = &word[end + 1..];
        }
        words.push(word);
    }
    words
}

fn is_link(word: &str) -> bool {
    let is_payload = || {
        let mut parts = word.strip_prefix("s=").unwrap_or(word).split('.');
        let has_version = parts.next().is_some_and(|version| version.len() < 3 && version.parse::<u8>().is_ok());
        has_version && parts.next().is_some_and(|body| body.len() > 20) && !word.contains(['@', '/'])
    };
    let lowercase = word.to_ascii_lowercase();
    LINK_MARKERS.iter().any(|marker| lowercase.contains(marker)) || is_payload()
}

/// Opens the link that starts at the first word. An email client may have wrapped it, so later words are appended until
/// the link holds a complete run. Also returns the number of words that the link spans.
fn read_wrapped_link(words: &[&str]) -> (Result<Answer, AnswerError>, usize) {
    let is_complete = |answer: &Result<Answer, AnswerError>| answer.as_ref().is_ok_and(|it| it.payload.is_some());
    let first = read_link(words[0]);
    if is_complete(&first) {
        return (first, 1);
    }
    let mut link = words[0].to_owned();
    let rest = words[1..].iter().take(MAX_WRAPPED_LINES).take_while(|word| !word.contains("://"));
    for (word, length) in rest.zip(2..) {
        link += word;
        let answer = read_link(&link);
        if is_complete(&answer) {
            return (answer, length);
        }
        if word.len() < MIN_WRAPPED_LINE_CHARS {
            break;
        }
    }
    (first, 1)
}

fn read_link(link: &str) -> Result<Answer, AnswerError> {
    let url = Url::parse(link);
    let exercise = exercise_of(&url);
    if let Some(payload) = parameter(&url, "answer").map(|payload| trim_envelope(&payload)) {
        let seed = parameter(&url, "seed").and_then(|seed| seed.parse().ok());
        let run = parse_submission(&format!("#/play?s={payload}"))?;
        return Ok(Answer { run, payload: Some(payload), exercise, seed, file_notice: None });
    }
    if exercise.is_some() {
        return Err(AnswerError::ExerciseWithoutRun);
    }
    Ok(Answer {
        run: parse_submission(link)?,
        payload: link_payload(&url),
        exercise: None,
        seed: None,
        file_notice: None,
    })
}

fn parameter(url: &Url, key: &str) -> Option<String> {
    url.parameters.iter().rev().find(|parameter| parameter.key == key).map(|parameter| parameter.value())
}

fn exercise_of(url: &Url) -> Option<ExerciseLink> {
    let path: Vec<&str> = url.path.iter().map(String::as_str).collect();
    match path[..] {
        ["learn", "exercises", "own"] => Some(ExerciseLink::Custom(trim_envelope(&parameter(url, "e")?))),
        ["learn", "exercises", id] if id != "new" => Some(ExerciseLink::Builtin(id.to_owned())),
        _ => None,
    }
}

/// The exercise that the first exercise link or answer link in `text` names.
pub fn find_exercise_link(text: &str) -> Option<ExerciseLink> {
    split_words(&unescape(text))
        .into_iter()
        .filter(|word| is_link(word))
        .find_map(|word| exercise_of(&Url::parse(word)))
}

/// Whether `text` appears to be a link to the web app and nothing else.
pub(super) fn is_lone_link(text: &str) -> bool {
    !text.contains(char::is_whitespace) && is_link(text)
}

/// The byte offset of the first link to the web app in a line of text.
pub(super) fn link_start(line: &str) -> Option<usize> {
    let word = split_words(line).into_iter().find(|word| is_link(word))?;
    Some(line.find(word)? + word.find("http").filter(|&at| !word[..at].contains('=')).unwrap_or(0))
}
