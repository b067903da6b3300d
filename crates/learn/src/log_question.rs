//! Turns the logs that a Raft cluster starts with into a question for paper: who can be elected?

use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::{ProcessId, Status};
use conclave_formats::log_matching_warnings;
use conclave_text::{Names, format_list, t};

/// The question and its answer key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogQuestion {
    pub nodes: Vec<NodeLog>,
    /// What students need to know besides the logs.
    pub givens: String,
    /// Names the nodes that can be elected.
    pub answer: String,
    /// Why no real run could produce these logs, if none could.
    pub warnings: Vec<String>,
    /// One for each running voter.
    pub candidates: Vec<Candidate>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NodeLog {
    pub name: String,
    /// The term of each entry.
    pub terms: Vec<u64>,
    /// Why the node neither votes nor starts an election, if it doesn't.
    pub absence: Option<&'static str>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Candidate {
    pub name: String,
    /// The number of votes that it can get, including its own.
    pub votes: usize,
    pub can_win: bool,
    pub verdict: String,
    /// Each other voter's decision, with its reason.
    pub reasons: Vec<String>,
}

impl NodeLog {
    /// The last entry's term and index, in the order in which Raft compares them.
    fn end(&self) -> (u64, usize) {
        (self.terms.last().copied().unwrap_or(0), self.terms.len())
    }

    fn describe_vote(&self, candidate: &NodeLog) -> String {
        let (voter, (term, length), (other_term, other_length)) = (&self.name, self.end(), candidate.end());
        match () {
            () if term > other_term && other_length == 0 => t!("log-question-no-empty", voter),
            () if term > other_term => t!("log-question-no-term", voter, own = term, other = other_term),
            () if term < other_term && length == 0 => t!("log-question-yes-empty", voter),
            () if term < other_term => t!("log-question-yes-term", voter, own = term, other = other_term),
            () if length > other_length => t!("log-question-no-length", voter, own = length, other = other_length),
            () if length < other_length => t!("log-question-yes-length", voter, own = length, other = other_length),
            () => t!("log-question-yes-same", voter),
        }
    }
}

impl LogQuestion {
    /// `None` unless `scenario` is a valid Raft scenario in which a node starts with a log and every rule is enabled.
    pub fn new(scenario: &Scenario) -> Option<LogQuestion> {
        let sim = scenario
            .open()
            .ok()
            .filter(|_| scenario.algorithm.compares_logs() && scenario.disabled_rule_mask() == 0)?;
        let names = Names::from_sim(sim.as_ref());
        let node_log = |node: ProcessId| {
            let entries = sim.node(node).log().into_iter().flat_map(|log| log.entries());
            let absence = match sim.node(node).status() {
                Status::Down => Some(t!("log-question-crashed")),
                _ => (!sim.members().voters.contains(node)).then(|| t!("log-question-not-a-voter")),
            };
            NodeLog {
                name: names.of(node),
                terms: entries.filter_map(|entry| Some(entry.term?.number)).collect(),
                absence,
            }
        };
        let nodes: Vec<NodeLog> = sim.topology().nodes().map(node_log).collect();
        if nodes.iter().all(|node| node.terms.is_empty()) {
            return None;
        }
        let total = sim.members().voters.len();
        let quorum = sim.members().quorum();
        let voters = || nodes.iter().filter(|node| node.absence.is_none());
        let candidate = |node: &NodeLog| {
            let votes = voters().filter(|voter| voter.end() <= node.end()).count();
            let (name, can_win) = (node.name.clone(), votes >= quorum);
            let verdict = match can_win {
                true => t!("log-question-can-win", node = name, count = votes, total),
                false => t!("log-question-cannot-win", node = name, count = votes, total),
            };
            let reasons = voters().filter(|voter| voter.name != name).map(|voter| voter.describe_vote(node)).collect();
            Candidate { name, votes, can_win, verdict, reasons }
        };
        let candidates: Vec<Candidate> = voters().map(candidate).collect();
        let winners: Vec<String> = candidates.iter().filter(|one| one.can_win).map(|one| one.name.clone()).collect();
        let answer = match winners.len() {
            0 => t!("log-question-no-winner").into(),
            count => t!("log-question-answer", nodes = format_list(&winners), count),
        };
        let answer = format!("{answer} {}", t!("log-question-quorum", quorum, total));
        let warnings = log_matching_warnings(scenario).into_iter().map(|(_, warning)| format!("{warning}.")).collect();
        Some(LogQuestion { givens: t!("log-question-intro", total), answer, warnings, candidates, nodes })
    }
}
