//! Finds a PostgreSQL replica that can't follow its primary's timeline, and the loss of data if it's promoted anyway.

use super::Evidence;
use super::finding::Finding;
use super::notices::Stated;
use super::warnings::MAX_EXCERPT_SPAN;
use crate::analyze::Tenure;
use crate::parse::{Notice, Quirk, SymptomKind};

impl Evidence<'_> {
    pub(super) fn explain_diverged_timelines(&self) -> Vec<Finding> {
        if !self.log.system.has(Quirk::ManagesDatabase) {
            return Vec::new();
        }
        let promotions = (0..self.tenures.len())
            .filter_map(|index| self.diverged_promotion(&self.tenures[index], self.tenures[..index].last()));
        let mut replicas = self.stated(self.log.first, self.log.last, |_, notice| notice == Notice::Diverged);
        replicas.retain(|stated| {
            let leads_later = |tenure: &Tenure| tenure.leader == stated.member && tenure.last_seen.at > stated.last;
            !self.has_synced_since(stated) && !self.tenures.iter().any(leads_later)
        });
        promotions.chain(replicas).map(Stated::into_finding).collect()
    }

    fn diverged_promotion(&self, tenure: &Tenure, previous: Option<&Tenure>) -> Option<Stated> {
        let at = tenure.from.filter(|_| !tenure.resumed)?;
        // PostgreSQL repeats the message every few seconds. After a longer pause, the lines about a rewind may be missing.
        let since = previous.and_then(|previous| previous.from).unwrap_or(self.log.first).max(at - MAX_EXCERPT_SPAN);
        let states = self.symptoms(since, at).filter(|(event, symptom)| {
            event.member == tenure.leader
                && matches!(symptom.kind, SymptomKind::Synced | SymptomKind::Notice(Notice::Diverged))
        });
        let (fork, _) = states.last().filter(|(_, symptom)| symptom.kind != SymptomKind::Synced)?;
        let primary = previous.map(|previous| previous.leader).filter(|&leader| leader != tenure.leader);
        Some(Stated::lasting(
            Notice::PromotedDiverged,
            tenure.leader,
            primary,
            at..=at,
            vec![fork.line, tenure.first_seen.line],
        ))
    }
}
