//! Finds the protocol rule to cite for a state. Unlike events, states do not record a rule.

use super::explainer::Explainer;
use conclave_engine::sim::Rule;

/// A topic, such as winning an election, for which an explanation can cite the current protocol's rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum RuleTopic {
    /// Selects the protocol rule that says how a node becomes leader.
    Winning,
    /// Selects the protocol rule that says when a node grants its vote or promise.
    Voting,
    /// Selects the protocol rule that says how candidates are compared.
    Ranking,
    /// Selects the protocol rule that says when a leader keeps or gives up leadership.
    StayingLeader,
    /// Selects the protocol rule that makes a leader step down when it sees a higher term.
    SteppingDown,
    /// Selects the protocol rule that says when a log entry is committed.
    Committing,
    /// Selects the protocol rule that says when a node starts an election.
    StartingElection,
}

impl RuleTopic {
    fn id(self) -> &'static str {
        match self {
            RuleTopic::Winning => "rule_on.winning",
            RuleTopic::Voting => "rule_on.voting",
            RuleTopic::Ranking => "rule_on.ranking",
            RuleTopic::StayingLeader => "rule_on.staying",
            RuleTopic::SteppingDown => "rule_on.yielding",
            RuleTopic::Committing => "rule_on.committing",
            RuleTopic::StartingElection => "rule_on.running",
        }
    }
}

impl Explainer<'_> {
    /// The protocol's rule for this topic, if it has one.
    pub(super) fn rule_for(&self, topic: RuleTopic) -> Option<Rule> {
        let (prefix, number) = self.words.find(topic.id())?.split_once('-')?;
        Some(Rule::new(prefix.chars().next()?, number.parse().ok()?))
    }
}
