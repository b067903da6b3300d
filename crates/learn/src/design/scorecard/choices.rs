//! The positions of a scorecard's switches.

use super::{Scorecard, Switch, SwitchValue};
use crate::design::{Design, parse_scenario};
use conclave_formats::document::with_overrides;
use conclave_formats::syntax::parser::Json;
use conclave_render::picture::ServiceInterior;
use conclave_text::{format_list, t};
use std::collections::BTreeMap;

/// The IDs of values, by the IDs of their switches, as files and saved progress have them.
pub type ChoiceIds = BTreeMap<String, String>;

/// The index of each switch's value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Choices(Vec<usize>);

/// A message repeats at most this many characters of a name or value from a link.
const MAX_QUOTED_CHARS: usize = 30;

impl Choices {
    pub fn value(&self, switch: usize) -> usize {
        self.0[switch]
    }

    #[must_use]
    pub fn with(&self, switch: usize, value: usize) -> Choices {
        let mut changed = self.clone();
        changed.0[switch] = value;
        changed
    }

    /// The switches that have another value in `other`.
    pub fn differences(&self, other: &Choices) -> Vec<usize> {
        (0..self.0.len()).filter(|&switch| self.0[switch] != other.0[switch]).collect()
    }
}

impl Switch {
    fn describe_fallback(&self, value: usize) -> String {
        t!("scorecard-fallback", switch = self.label, value = self.values[value].label)
    }
}

impl Scorecard {
    /// Reads choices from a link or from saved progress, with a message for each one that had to be replaced.
    pub fn resolve<'a>(&self, ids: impl IntoIterator<Item = (&'a String, &'a String)>) -> (Choices, Vec<String>) {
        let quote = |text: &str| text.chars().take(MAX_QUOTED_CHARS).collect::<String>();
        let mut choices = Choices(vec![0; self.switches.len()]);
        let mut problems = Vec::new();
        for (name, id) in ids {
            let Some(index) = self.switch_index(name) else {
                let known: Vec<String> = self.switches.iter().map(|switch| switch.id.clone()).collect();
                problems.push(t!("scorecard-unknown-switch", name = quote(name), known = format_list(&known)));
                continue;
            };
            let switch = &self.switches[index];
            if let Some(value) = switch.values.iter().position(|value| value.id.eq_ignore_ascii_case(id)) {
                choices.0[index] = value;
            } else {
                let known = format_list(&switch.values.iter().map(|value| value.id.clone()).collect::<Vec<_>>());
                let fallback = switch.describe_fallback(choices.0[index]);
                problems.push(t!("scorecard-unknown-value", name, value = quote(id), known, fallback));
            }
        }
        for note in &self.notes {
            let yielding = note.rejects.as_ref().and_then(|id| self.switch_index(id));
            if let Some(index) = yielding.filter(|_| self.has(&choices, &note.when)) {
                choices.0[index] = 0;
                problems.push(format!("{} {}", note.text, self.switches[index].describe_fallback(0)));
            }
        }
        (choices, problems)
    }

    pub fn recommended(&self) -> Choices {
        self.resolve(&self.recommended).0
    }

    /// The IDs of each switch and its value, in the order of the switches.
    pub fn ids(&self, choices: &Choices) -> Vec<(String, String)> {
        let pairs = self.switches.iter().zip(&choices.0);
        pairs.map(|(switch, &value)| (switch.id.clone(), switch.values[value].id.clone())).collect()
    }

    /// Names every choice, as part of a sentence.
    pub fn list_choices(&self, choices: &Choices) -> String {
        format_list(&self.chosen(choices).map(|value| value.phrase.clone()).collect::<Vec<_>>())
    }

    /// The notes about these choices, and the reason for each value that can't be chosen next.
    pub fn remarks(&self, choices: &Choices) -> Vec<String> {
        let notes = self.notes.iter().filter(|note| self.has(choices, &note.when));
        let mut remarks: Vec<String> = notes.map(|note| note.text.clone()).collect();
        for (index, switch) in self.switches.iter().enumerate() {
            let reason_for = |value| self.rejection(&choices.with(index, value));
            let Some(reason) = (0..switch.values.len()).find_map(reason_for) else { continue };
            let disabled = switch.values.iter().enumerate().filter(|&(value, _)| reason_for(value).is_some());
            let labels: Vec<String> = disabled.map(|(_, value)| t!("scorecard-quoted", label = value.label)).collect();
            let values = format_list(&labels);
            remarks.push(t!("scorecard-unavailable", switch = switch.label, values, count = labels.len(), reason));
        }
        remarks
    }

    /// Why the real system rejects these choices, if it does.
    pub fn rejection(&self, choices: &Choices) -> Option<&str> {
        self.notes.iter().find(|note| note.rejects.is_some() && self.has(choices, &note.when)).map(|note| &*note.text)
    }

    /// The combinations that differ from `choices` in one switch, and aren't rejected.
    pub fn single_changes(&self, choices: &Choices) -> Vec<Choices> {
        let switches = self.switches.iter().enumerate();
        let all =
            switches.flat_map(|(index, switch)| (0..switch.values.len()).map(move |value| choices.with(index, value)));
        all.filter(|other| other != choices && self.rejection(other).is_none()).collect()
    }

    /// Every combination that isn't rejected.
    pub fn combinations(&self) -> Vec<Choices> {
        let mut all = vec![Choices(vec![0; self.switches.len()])];
        for (index, switch) in self.switches.iter().enumerate() {
            all = all
                .iter()
                .flat_map(|choices| (0..switch.values.len()).map(|value| choices.with(index, value)))
                .collect();
        }
        all.retain(|choices| self.rejection(choices).is_none());
        all
    }

    pub fn switch_index(&self, id: &str) -> Option<usize> {
        self.switches.iter().position(|switch| switch.id == id)
    }

    /// The value of each switch.
    pub(super) fn chosen<'a>(&'a self, choices: &'a Choices) -> impl Iterator<Item = &'a SwitchValue> {
        self.switches.iter().zip(&choices.0).map(|(switch, &value)| &switch.values[value])
    }

    pub fn service_interior(&self, choices: &Choices) -> ServiceInterior {
        self.chosen(choices).find_map(|value| value.service).unwrap_or_default()
    }

    /// Whether `choices` include all of the `wanted` values.
    pub(super) fn has(&self, choices: &Choices, wanted: &ChoiceIds) -> bool {
        let ids = self.ids(choices);
        wanted.iter().all(|(switch, value)| ids.iter().any(|chosen| chosen.0 == *switch && chosen.1 == *value))
    }
}

impl Design {
    /// The scenario of these choices, without a fault.
    pub(super) fn document(&self, choices: &Choices) -> Json {
        let base = with_overrides(self.run.clone(), &self.scorecard.run);
        self.scorecard.chosen(choices).fold(base, |document, value| with_overrides(document, &value.run))
    }

    /// The choices that give the system of a part's option. A switch that its run doesn't decide has the recommended
    /// value.
    pub fn choices_in_option(&self, part: usize, option: usize) -> Choices {
        let mut ids = self.scorecard.recommended.clone();
        for (index, switch) in self.scorecard.switches.iter().enumerate() {
            if let Some(value) = self.value_in_option(index, part, option) {
                ids.insert(switch.id.clone(), switch.values[value].id.clone());
            }
        }
        ids.extend(self.parts[part].options[option].sets.clone());
        self.scorecard.resolve(&ids).0
    }

    /// The value that a switch has in the run of a part's option. `None` if that run matches no value.
    pub fn value_in_option(&self, switch: usize, part: usize, option: usize) -> Option<usize> {
        let document = self.option_document(part, option);
        let recording = parse_scenario(&document).ok()?;
        let changes_nothing =
            |run| parse_scenario(&with_overrides(document.clone(), run)).is_ok_and(|it| it == recording);
        self.scorecard.switches[switch].values.iter().position(|value| changes_nothing(&value.run))
    }
}
