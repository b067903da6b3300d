//! The status of an observed run at one moment, as reported to a page that embeds the web app.

use super::member_state::MemberState;
use super::observed_run::ObservedRun;
use conclave_engine::sim::Micros;
use conclave_formats::embed::{Leader, RejectedWrite, RunStatus};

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

    /// Always `None`, because rejected writes appear only in the storage service's own logs.
    fn last_rejected_write(&self) -> Option<RejectedWrite> {
        None
    }
}
