//! The form's fields for the logs that Raft nodes start with.

use super::{ClusterForm, FormInput, FormProblem};
use crate::id_rules::join_numbers;
use crate::initial_logs::initial_log;
use conclave_engine::scenarios::{InitialState, Scenario};
use conclave_engine::sim::{DataValue, MAX_NODES, ProcessId};
use conclave_text::t;

const MAX_ENTRIES: usize = 60;
/// Low enough to catch a log that was typed without spaces.
const MAX_TERM: u64 = 99;

#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
enum LogError {
    #[error("{}", t!("cluster-log-invalid", max = MAX_TERM))]
    NotATerm,
    #[error("{}", t!("cluster-log-decreases", index = .index, term = .term, previous = .previous))]
    Decreases { index: usize, term: u64, previous: u64 },
    #[error("{}", t!("cluster-log-too-long", max = MAX_ENTRIES))]
    TooLong,
}

/// Parses the terms of a log, such as `1 1 2 4` or `[1, 1, 2, 4]`. No text or a dash is an empty log.
fn parse_log(text: &str) -> Result<Vec<u64>, LogError> {
    let words = text.split(|c: char| c.is_whitespace() || ",;|[](){}".contains(c)).filter(|word| !word.is_empty());
    let mut log: Vec<u64> = Vec::new();
    for word in words.filter(|word| !["-", "–", "—", "∅"].contains(word)) {
        let term = word.parse().ok().filter(|term| (1..=MAX_TERM).contains(term));
        let term = term.ok_or(LogError::NotATerm)?;
        if let Some(&previous) = log.last().filter(|&&previous| previous > term) {
            return Err(LogError::Decreases { index: log.len() + 1, term, previous });
        }
        log.push(term);
    }
    if log.len() > MAX_ENTRIES { Err(LogError::TooLong) } else { Ok(log) }
}

impl ClusterForm {
    /// Whether the form has a log for each node. It can't show snapshots.
    pub fn has_logs(&self) -> bool {
        self.topology().nodes().all(|node| initial_log(&self.base.scenario, node).is_some())
    }

    pub(super) fn read_logs(&mut self) {
        for node in self.topology().nodes().filter(|_| self.has_logs()).collect::<Vec<_>>() {
            self.set(FormInput::Log(node), &self.original_log(node));
        }
    }

    fn original_log(&self, node: ProcessId) -> String {
        join_numbers(&initial_log(&self.base.scenario, node).unwrap_or_default(), " ")
    }

    /// An untouched log is valid even if a file has made it longer than the form allows.
    fn log(&self, node: ProcessId) -> Result<Vec<u64>, LogError> {
        let text = self.text(FormInput::Log(node));
        let original = initial_log(&self.base.scenario, node).filter(|_| text == self.original_log(node));
        original.map_or_else(|| parse_log(text), Ok)
    }

    pub(super) fn has_changed_logs(&self) -> bool {
        self.has_logs()
            && self.topology().nodes().any(|node| self.log(node).ok() != initial_log(&self.base.scenario, node))
    }

    /// Empties the logs if they only serve the scenario's story, which a new cluster size removes.
    pub(super) fn clear_story_logs(&mut self) {
        if !self.base.asks_who_can_win() && !self.has_changed_logs() {
            (1..=MAX_NODES).for_each(|number| self.set(FormInput::Log(ProcessId::Node(number)), ""));
        }
    }

    /// Writes the logs if any has changed, and removes the story that was told about the old ones. All nodes start in
    /// the highest term of any log, so that only its log can cost a candidate a vote.
    pub(super) fn write_logs(&self, scenario: &mut Scenario, problems: &mut Vec<FormProblem>) {
        if !self.has_changed_logs() {
            return;
        }
        let log_or_problem = |node| {
            let report = |error: LogError| {
                problems.push(FormProblem { input: FormInput::Log(node), message: error.to_string() })
            };
            (node, self.log(node).map_err(report).unwrap_or_default())
        };
        let logs: Vec<_> = self.topology().nodes().map(log_or_problem).collect();
        let term = logs.iter().filter_map(|(_, log)| log.last().copied()).max();
        scenario.script.clear();
        scenario.clear_figure();
        if self.base.builtin.is_some() {
            (scenario.title, scenario.description) = (String::new(), String::new());
        }
        let previous = std::mem::take(&mut scenario.initial);
        for (node, log) in logs {
            let mut initial =
                previous.iter().find(|initial| initial.process == node).cloned().unwrap_or(InitialState::new(node));
            let log = DataValue::List(log.into_iter().map(DataValue::Number).collect());
            initial.disk = term
                .map(|term| vec![("term".into(), DataValue::Number(term)), ("log".into(), log)])
                .unwrap_or_default();
            // A built-in scenario's script would have restarted the node.
            initial.down &= self.base.builtin.is_none();
            scenario.initial.extend((initial != InitialState::new(node)).then_some(initial));
        }
    }
}
