//! Words every request for a log, so that the report never asks for one that it has.

use super::reporter::Reporter;
use crate::parse::{MemberId, Quirk, SymptomKind, System};
use conclave_text::t;
use std::collections::BTreeSet;

/// The size of the smallest usual cluster.
const MIN_MEMBERS: usize = 3;

/// A sentence that asks for more logs, and the members that it names.
pub(super) struct LogRequest {
    pub text: String,
    pub members: Vec<MemberId>,
}

impl LogRequest {
    pub fn about(member: MemberId, text: String) -> LogRequest {
        LogRequest { text, members: vec![member] }
    }

    pub fn general(text: impl Into<String>) -> LogRequest {
        LogRequest { text: text.into(), members: Vec::new() }
    }
}

impl Reporter<'_> {
    /// The members without a log.
    pub(super) fn absent_members(&self) -> Vec<MemberId> {
        let mut members = BTreeSet::from_iter(self.log.members.iter().copied());
        // The members that complete a cluster may appear only in warnings.
        if members.len() == MIN_MEMBERS - 1 {
            let silent =
                self.symptoms_since(self.log.first).filter(|(_, symptom)| symptom.kind == SymptomKind::NoContact);
            members.extend(silent.filter_map(|(_, symptom)| symptom.peer));
        }
        members.into_iter().filter(|&id| !self.log.has_log(id)).collect()
    }

    /// `request`, unless the input has or may have the log of `member`.
    pub(super) fn request_log(&self, member: MemberId, request: String) -> LogRequest {
        let who = self.name(member);
        let text = if self.log.has_log(member) {
            t!("diagnosis-missing-context", who)
        } else if self.log.may_have_log(member) {
            t!("diagnosis-missing-unmatched", names = who, count = 1)
        } else {
            request
        };
        LogRequest::about(member, text)
    }

    /// Asks for the logs of those `members` that have none.
    pub(super) fn request_logs(&self, members: impl IntoIterator<Item = MemberId>) -> LogRequest {
        let absent: Vec<MemberId> = members.into_iter().filter(|&id| !self.log.has_log(id)).collect();
        let is_uncertain = absent.iter().any(|&id| self.log.may_have_log(id));
        let text = match (absent.len(), self.list(absent.clone())) {
            (0, _) => return self.request_unnamed(t!("diagnosis-missing-others")),
            (count, names) if is_uncertain => t!("diagnosis-missing-unmatched", names, count),
            (count, names) => t!("diagnosis-missing-members", names, count),
        };
        LogRequest { text, members: absent }
    }

    /// `request`, which names no member, unless the input may have every member's log.
    pub(super) fn request_unnamed(&self, request: &str) -> LogRequest {
        let log = self.log;
        // Redis also has sentinels or replicas.
        let expected = if log.system.has_sentinels || log.system.is_sharded { 2 * MIN_MEMBERS } else { MIN_MEMBERS };
        let has_enough = log.members.iter().filter(|&&id| log.has_log(id)).count() >= expected;
        let has_all = has_enough && log.members.iter().all(|&id| log.has_log(id) || log.may_have_log(id));
        LogRequest::general(if has_all { t!("diagnosis-missing-lines") } else { request })
    }

    /// Whether the input includes logs of the service that holds the lease, lock or session.
    pub(super) fn has_store_logs(&self) -> bool {
        self.log
            .groups
            .iter()
            .any(|group| group.system != self.log.system.id && System::of(group.system).has(Quirk::ServesAsStore))
    }

    /// `request`, unless the input has the logs of a usual set of sentinels.
    pub(super) fn request_sentinel_logs(&self, request: &str) -> LogRequest {
        let sentinels = || self.log.members.iter().filter(|&&id| self.is_sentinel(id));
        let has_all = sentinels().filter(|&&id| self.log.has_log(id)).count() >= MIN_MEMBERS;
        if has_all { LogRequest::general(t!("diagnosis-missing-lines")) } else { self.request_unnamed(request) }
    }
}
