//! The status of an observed run at one moment, as reported to a page that embeds the web app.

use super::known::MemberState;
use super::run::ObservedRun;
use crate::share::account::{Leader, RejectedWrite, RunStatus};
use crate::sim::time::Micros;

pub struct ObservedStatus<'a> {
    pub run: &'a ObservedRun,
    pub states: &'a [MemberState],
    pub now: Micros,
}

impl RunStatus for ObservedStatus<'_> {
    fn now(&self) -> Micros {
        self.now
    }

    fn leaders(&self) -> Option<Vec<Leader>> {
        if self.states.iter().all(|member| member.role.is_none()) {
            return None;
        }
        let members = self.states.iter().zip(&self.run.members);
        let leader = |(member, name): (&MemberState, &String)| Leader {
            name: name.clone(),
            term: member.term.map(|term| term.to_string()),
        };
        Some(members.filter(|(member, _)| member.is_leader()).map(leader).collect())
    }

    fn expects_single_leader(&self) -> bool {
        !self.run.is_sharded()
    }

    /// Rejected writes appear only in the storage service's own logs.
    fn last_rejected_write(&self) -> Option<RejectedWrite> {
        None
    }
}
