//! Finds the placeholders that a reader would see unfilled.

use super::{Place, format_time};
use crate::document::error::{DocumentError, ErrorList, Located};
use crate::document::fields::expect_list;
use crate::document::scenario::triggers::transition_list;
use crate::syntax::parser::{Json, Value};
use conclave_engine::playback::{CaptionValues, Placeholder};
use conclave_engine::sim::Micros;
use conclave_text::t;

/// What authors may write between braces when they mean a placeholder, in lowercase and without separators.
const GUESSES: [(&str, Placeholder); 3] = [
    ("leader newleader winner primary newprimary", Placeholder::Leader),
    ("oldleader previousleader oldprimary", Placeholder::OldLeader),
    ("term epoch ballot token", Placeholder::Term),
];

/// The warning for a caption that appears at the time `at`.
pub(super) fn problem(text: &str, values: &CaptionValues, at: Micros) -> Option<String> {
    let used: Vec<Placeholder> = Placeholder::find_all(text).map(|(_, placeholder)| placeholder).collect();
    // Together with the old leader, "{leader}" means its successor.
    let lacks_successor = values.leader == values.old_leader && used.contains(&Placeholder::OldLeader);
    let is_missing = |&&it: &&Placeholder| values.get(it).is_none() || it == Placeholder::Leader && lacks_successor;
    let Some(missing) = used.iter().find(is_missing) else { return misspelling(text) };
    let cause = match missing {
        Placeholder::OldLeader => t!("error-cause-no-old-leader", other = Placeholder::Leader.text()),
        Placeholder::Node if values.node.is_some() => t!("error-cause-not-a-node").into(),
        Placeholder::Node => t!("error-cause-no-node", triggers = transition_list()),
        Placeholder::Term if values.leader.is_some() && !values.has_terms() => t!("error-cause-no-terms").into(),
        _ => t!("error-cause-nobody-leads").into(),
    };
    Some(t!("error-placeholder-unfilled", placeholder = missing.text(), time = format_time(at), cause))
}

fn misspelling(text: &str) -> Option<String> {
    text.split('{').skip(1).find_map(|piece| {
        let (inside, _) = piece.split_once('}').filter(|(_, rest)| !rest.starts_with('}'))?;
        let word = inside.to_lowercase().replace([' ', '_', '-'], "");
        let (_, meant) = GUESSES.iter().find(|(words, _)| words.split(' ').any(|guess| guess == word))?;
        let written = format!("{{{inside}}}");
        (written != meant.text()).then(|| t!("error-placeholder-misspelled", written, placeholder = meant.text()))
    })
}

/// The warnings about placeholders in the title and the labels, which have no moment to take a value from.
pub fn label_warnings(json: &Json) -> Vec<DocumentError> {
    let root = Located::root(json);
    let control = |name: &str| root.child("figure")?.child(name);
    let options = control("choices").and_then(|it| expect_list(&it.child("options")?, &mut ErrorList::default()));
    let labeled = control("button").into_iter().chain(control("choices")).chain(options.unwrap_or_default());
    let warn = |label: Located<'_>| {
        let Value::String(text) = &label.json.value else { return None };
        let (_, found) = Placeholder::find_all(text).next()?;
        Some(Place::of(&label).warn(t!("error-placeholder-in-label", placeholder = found.text())))
    };
    root.child("title").into_iter().chain(labeled.filter_map(|it| it.child("label"))).filter_map(warn).collect()
}
