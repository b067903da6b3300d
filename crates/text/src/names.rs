//! Puts a scenario's own names in place of N1, S1 and "the store".
//!
//! Catalogs and code always write the default names. Functions that describe a simulation replace them as their last
//! step, so machine-readable output can use the same text without names.

use crate::lookup::{Words, sentence_case};
use crate::t;
use conclave_engine::sim::{Job, ProcessId, Simulation};

/// The names of a run's processes. The default replaces nothing.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Names {
    /// Each default name or phrase, with its replacement.
    replacements: Vec<(String, String)>,
}

/// `text` with the names of the processes in `sim`.
pub fn with_names(sim: &dyn Simulation, text: impl Into<String>) -> String {
    Names::from_sim(sim).apply(text)
}

/// What takes the store's place in a system: the app, the table of runs, the ledger or the script's client.
fn system_store_name(sim: &dyn Simulation) -> Option<&'static str> {
    let key = match sim.workload().named_job() {
        _ if sim.is_client_targeted() => return Some(t!("names-client")),
        _ if !sim.has_system() => return None,
        Job::Invoices => "names.invoices",
        Job::Payments => "names.payments",
        _ => "names.app",
    };
    Words::for_algorithm("").find(key)
}

impl Names {
    pub fn from_sim(sim: &dyn Simulation) -> Names {
        let labels = sim.labels();
        let topology = sim.topology();
        let mut names = Names::default();
        for process in topology.all() {
            if let Some(name) = labels.name(process, topology) {
                names.add(process.to_string(), &name);
            }
        }
        if let Some(store) = &labels.store {
            names.add_phrases(t!("names-store-phrases"), store);
            if sim.facts().app().is_some() {
                names.add_phrases(Words::for_algorithm("").find("names.app_phrases").unwrap_or(store), store);
            }
        } else if let Some(name) = system_store_name(sim) {
            names.add(ProcessId::Store.to_string(), name);
            for phrase in t!("names-store-phrases").split('|') {
                names.add(phrase.into(), name);
                names.add(sentence_case(phrase), &sentence_case(name));
            }
        }
        if let Some(service) = labels.service.as_ref().filter(|_| topology.servers > 0) {
            names.add_phrases(t!("names-service-phrases"), service);
        }
        for region in &labels.regions {
            names.add(region.name.clone(), &region.name);
        }
        names
    }

    /// Gives `process` a name, for a cluster that is not simulated.
    pub fn insert(&mut self, process: ProcessId, name: &str) {
        self.add(process.to_string(), name);
    }

    fn add(&mut self, default: String, name: &str) {
        self.replacements.push((default, name.into()));
    }

    fn add_phrases(&mut self, phrases: &str, name: &str) {
        for phrase in phrases.split('|') {
            self.add(phrase.into(), name);
            self.add(sentence_case(phrase), name);
        }
    }

    /// The name of a process, or else its default name.
    pub fn of(&self, process: ProcessId) -> String {
        let default = process.to_string();
        self.replacements.iter().find(|(known, _)| *known == default).map_or(default, |(_, name)| name.clone())
    }

    /// Replaces the default names in `text`. Names that are already there stay as they are, so applying this to a text
    /// twice is harmless.
    pub fn apply(&self, text: impl Into<String>) -> String {
        let text = text.into();
        if self.replacements.is_empty() {
            return text;
        }
        let (mut out, mut rest, mut is_in_word) = (String::new(), text.as_str(), false);
        while let Some(first) = rest.chars().next() {
            let found = if is_in_word { None } else { self.longest_match(rest) };
            let (length, replacement) = found.unwrap_or((first.len_utf8(), &rest[..first.len_utf8()]));
            out.push_str(replacement);
            (rest, is_in_word) = (&rest[length..], first.is_alphanumeric());
        }
        out
    }

    /// Capitalizes the first letter, unless it is part of a name.
    pub fn sentence_case(&self, text: &str) -> String {
        if self.longest_match(text).is_some() { text.into() } else { sentence_case(text) }
    }

    /// The length of the default name, phrase or name that `text` starts with, and the name to write in its place.
    fn longest_match(&self, text: &str) -> Option<(usize, &str)> {
        let mut longest = None;
        for (default, name) in &self.replacements {
            for pattern in [default, name] {
                let is_match =
                    text.strip_prefix(pattern.as_str()).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric));
                if is_match && pattern.len() > longest.map_or(0, |(length, _)| length) {
                    longest = Some((pattern.len(), name.as_str()));
                }
            }
        }
        longest
    }
}
