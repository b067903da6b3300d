//! Loads the glossary (`locales/*/glossary.ftl`) and finds its terms in a text.

use crate::catalog::{self, Message};
use crate::t;
use conclave_engine::sim::CompactSort;
use std::ops::Range;

/// One term and its definition.
#[derive(Debug)]
pub struct Entry {
    pub name: &'static str,
    pub definition: &'static str,
    /// The words and phrases that get a tooltip, with ASCII letters in lower case. Empty for very common terms.
    pub forms: Vec<String>,
    /// A line that lists what other systems call the concept.
    pub equivalents: Option<String>,
}

#[derive(Debug)]
pub struct Glossary {
    pub entries: Vec<Entry>,
}

impl Glossary {
    /// Reads the catalog. There are no entries until it is installed.
    pub fn load() -> Glossary {
        let entry = |id: &str| {
            let stem = id.strip_suffix("-name")?;
            let part = |part: &str| catalog::find(&format!("{stem}-{part}")).map(Message::text);
            let forms = part("forms").into_iter().flat_map(|forms| forms.split(','));
            Some(Entry {
                name: part("name")?,
                definition: part("definition")?,
                forms: forms.map(|form| form.trim_ascii().to_ascii_lowercase()).collect(),
                equivalents: part("equivalents").map(|terms| t!("glossary-equivalents", terms)),
            })
        };
        Glossary { entries: catalog::ids("glossary-").into_iter().filter_map(entry).collect() }
    }

    /// Finds the glossary entry for a word or phrase, which may be any listed form of the entry's term.
    pub fn find(&self, form: &str) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.forms.iter().any(|candidate| candidate.eq_ignore_ascii_case(form)))
    }

    /// The first mention of each entry, as byte ranges in reading order. Where phrases overlap, the earlier one wins,
    /// then the longer one.
    pub fn mentions(&self, text: &str) -> Vec<(Range<usize>, &Entry)> {
        let lower = text.to_ascii_lowercase();
        let mut matches = Vec::new();
        for (index, entry) in self.entries.iter().enumerate() {
            for form in entry.forms.iter().filter(|form| !form.is_empty()) {
                let ranges = lower.match_indices(form.as_str()).map(|(start, _)| (start, start + form.len()));
                let whole = ranges.filter(|&(start, end)| is_whole_word(text, start, end));
                matches.extend(whole.map(|(start, end)| (start, end, index)));
            }
        }
        matches.sort_compactly_by_key(|&(start, end, _)| (start, text.len() - end));

        let mut mentions = Vec::new();
        let mut mentioned = vec![false; self.entries.len()];
        let mut covered = 0;
        for (start, end, index) in matches {
            if start < covered {
                continue;
            }
            covered = end;
            if !std::mem::replace(&mut mentioned[index], true) {
                mentions.push((start..end, &self.entries[index]));
            }
        }
        mentions
    }
}

fn is_whole_word(text: &str, start: usize, end: usize) -> bool {
    !text[..start].ends_with(char::is_alphanumeric) && !text[end..].starts_with(char::is_alphanumeric)
}
