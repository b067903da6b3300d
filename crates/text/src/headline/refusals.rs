//! Headlines for refused votes and lost elections. Next change stops wherever these texts change.

use super::{ClusterView, Headline};
use crate::formatting::append_sentence;
use crate::headline_text::normal_headline;
use crate::{format_node_set, t};
use conclave_engine::sim::facts::Candidacy;
use conclave_engine::sim::{ProcessId, Reason, Status, VoterStatus};

const LOG_NOT_UP_TO_DATE: Reason = Reason("log_not_up_to_date");

impl ClusterView<'_> {
    /// The headline for a lone candidate that so many voters have refused that it can't win.
    pub(super) fn lost_election(&self, candidates: &[ProcessId]) -> Option<Headline> {
        let &[node] = candidates else { return None };
        Some(normal_headline(&t!("headline-election-lost", node), &self.describe_defeat(node)?))
    }

    /// Says that the candidate `node` can no longer win. `None` if it can, or if no voter has refused.
    pub(super) fn describe_defeat(&self, node: ProcessId) -> Option<String> {
        let (tally, candidacy) =
            (self.inspection(node).quorum.as_ref()?, self.sim.facts().candidacies().latest_of(node)?);
        let may_count = |&&(voter, vote): &&(ProcessId, VoterStatus)| {
            let is_open = self.status(voter) != Status::Down && !candidacy.refusers().contains(voter);
            vote == VoterStatus::Counted || candidacy.granted.contains(voter) || is_open
        };
        if tally.voters.iter().filter(may_count).count() >= usize::from(tally.needed) {
            return None;
        }
        let (refusals, unit) = (name_refusers(candidacy)?, self.words.name("bench", tally.kind.id()));
        Some(t!("headline-election-lost-details", refusals, node, needed = tally.needed, unit))
    }

    /// The headline after a refusal has made the latest candidate give up, until another election starts.
    pub(super) fn conceded_election(&self) -> Option<Headline> {
        let candidacy = self.sim.facts().candidacies().recent().last()?;
        let has_winner = self.sim.facts().tenures().last().is_some_and(|tenure| tenure.from >= candidacy.from);
        if candidacy.is_open || has_winner || self.status(candidacy.node) != Status::Up {
            return None;
        }
        Some(normal_headline(&t!("headline-election-lost", node = candidacy.node), &name_refusers(candidacy)?))
    }

    /// Names the voters that have refused the candidate `node`. Empty if there are none.
    pub(super) fn describe_refusals(&self, node: ProcessId) -> String {
        self.sim.facts().candidacies().latest_of(node).and_then(name_refusers).unwrap_or_default()
    }
}

fn name_refusers(candidacy: &Candidacy) -> Option<String> {
    let voters = Some(candidacy.refusers()).filter(|voters| !voters.is_empty())?;
    let mut text = t!("headline-refused", nodes = format_node_set(voters), node = candidacy.node);
    if candidacy.refusals.iter().all(|&(_, reason)| reason == LOG_NOT_UP_TO_DATE) {
        append_sentence(&mut text, &t!("headline-refused-for-log", count = voters.len()));
    }
    Some(text)
}
