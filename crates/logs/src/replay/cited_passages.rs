//! Combines the lines that a statement cites with the lines around them.

use super::observed_run::ObservedRun;
use crate::limits::CONTEXT_LINES;
use crate::report::Citation;

/// Consecutive lines of one file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CitedPassage {
    pub file: String,
    pub lines: Vec<PassageLine>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PassageLine {
    pub number: u32,
    pub text: String,
    /// Whether the statement cites this line. The other lines are context.
    pub is_cited: bool,
}

impl ObservedRun {
    /// The `citations` of one statement with their context, if the trace has it. Overlapping passages are merged.
    pub fn cited_passages(&self, citations: &[Citation]) -> Vec<CitedPassage> {
        let mut passages: Vec<CitedPassage> = Vec::new();
        for cited in citations {
            let to_line = |line: &Citation| PassageLine {
                number: line.line,
                text: line.text.clone().unwrap_or_default(),
                is_cited: citations.iter().any(|cited| is_same_line(cited, line)),
            };
            let context = self.context_of(cited).unwrap_or(std::slice::from_ref(cited));
            let lines = context.iter().map(to_line);
            let last_number = |passage: &CitedPassage| passage.lines.last().map_or(0, |last| last.number);
            let is_continued = |passage: &&mut CitedPassage| {
                let numbers = passage.lines[0].number..=last_number(passage).saturating_add(1);
                passage.file == cited.file && numbers.contains(&context[0].line)
            };
            match passages.last_mut().filter(is_continued) {
                Some(passage) => {
                    let last = last_number(passage);
                    passage.lines.extend(lines.filter(|line| line.number > last));
                }
                None => passages.push(CitedPassage { file: cited.file.clone(), lines: lines.collect() }),
            }
        }
        passages
    }

    /// The line `cited` and its neighbors.
    fn context_of(&self, cited: &Citation) -> Option<&[Citation]> {
        self.context.iter().find_map(|passage| {
            let index = passage.iter().position(|line| is_same_line(cited, line))?;
            Some(&passage[index.saturating_sub(CONTEXT_LINES)..passage.len().min(index + CONTEXT_LINES + 1)])
        })
    }
}

/// Two files can have the same name, so the text must match too, if the citation has one.
fn is_same_line(cited: &Citation, line: &Citation) -> bool {
    (cited.line, &cited.file) == (line.line, &line.file) && (cited.text.is_none() || cited.text == line.text)
}
