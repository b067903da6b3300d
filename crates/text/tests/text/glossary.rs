//! The glossary catalog is complete, and docs/glossary.md is generated from it.

use conclave_test_support::golden::assert_golden;
use conclave_text::{Glossary, catalog};
use std::collections::BTreeSet;

const INTRODUCTION: &str = "\
# Glossary

These are the terms used in Conclave and in the literature on leader election. Systems often have different names for the
same idea: a Raft term is an epoch in Zab and a ballot in Paxos. In the web app, click a word with a dotted underline to
see its definition.

<!-- Generated from locales/en/glossary.ftl. Edit that file, then run `make golden`. -->
";

#[test]
fn the_docs_page_matches_the_catalog() {
    let mut entries = Glossary::load().entries;
    entries.sort_by_key(|entry| entry.name.to_lowercase());
    let mut page = INTRODUCTION.to_owned();
    for entry in entries {
        page += &format!("\n## {}\n\n{}\n", entry.name, entry.definition);
        if let Some(equivalents) = entry.equivalents {
            page += &format!("\n{equivalents}\n");
        }
    }
    assert_golden("docs/glossary.md", &page);
}

#[test]
fn every_message_belongs_to_an_entry() {
    let entries = Glossary::load().entries;
    let optional = entries.iter().map(|entry| usize::from(!entry.forms.is_empty()) + entry.equivalents.iter().count());
    // Each entry has a name and a definition. One more message introduces the equivalents.
    assert_eq!(catalog::ids("glossary-").len(), 2 * entries.len() + optional.sum::<usize>() + 1);
}

#[test]
fn no_word_triggers_two_entries() {
    let mut seen = BTreeSet::new();
    for form in Glossary::load().entries.into_iter().flat_map(|entry| entry.forms) {
        assert!(!form.is_empty() && seen.insert(form.clone()), "{form:?}");
    }
}

/// The marked words of a text, each with the name of its entry.
fn marked(text: &str) -> Vec<(&str, &'static str)> {
    let glossary = Glossary::load();
    glossary.mentions(text).into_iter().map(|(range, entry)| (&text[range], entry.name)).collect()
}

#[test]
fn only_whole_words_are_marked() {
    assert_eq!(marked("Voters determine who wins term 2."), [("term", "Term")]);
    assert_eq!(marked("Please release the terminal, términ or termé."), []);
    assert_eq!(marked("“Quorum”"), [("Quorum", "Quorum")]);
    assert_eq!(marked(""), []);
}

#[test]
fn the_longest_phrase_wins_and_each_entry_is_marked_once() {
    assert_eq!(
        marked("A fencing token enables fencing, because each token is higher."),
        [("fencing token", "Fencing token"), ("fencing", "Fencing")]
    );
}
