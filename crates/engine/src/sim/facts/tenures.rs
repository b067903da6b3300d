//! Who has led, when, and with which fencing tokens.

use super::Facts;
use crate::sim::cluster::term_and_role::{FencingToken, Role, RoleState, Term};
use crate::sim::{Micros, ProcessId};

/// A period during which one node considered itself the leader of one term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Tenure {
    /// The leader.
    pub process: ProcessId,
    /// `None` if the algorithm has no terms.
    pub term: Option<Term>,
    /// When the node became leader. Its followers learn of that later.
    pub from: Micros,
    /// When the node crashed, stepped down or changed its term. `None` while it lasts, even after it is replaced.
    pub until: Option<Micros>,
}

/// A fencing token that the election or the store issued to a leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct IssuedToken {
    pub at: Micros,
    pub process: ProcessId,
    pub token: FencingToken,
}

/// # Tenures
impl<'a> Facts<'a> {
    /// Every tenure, in the order in which they began. They overlap while several nodes claim to lead.
    pub fn tenures(self) -> &'a [Tenure] {
        &self.kernel.leadership.tenures
    }

    /// The tenures that haven't ended, earliest first.
    pub fn open_tenures(self) -> impl DoubleEndedIterator<Item = &'a Tenure> {
        self.kernel.leadership.open_tenures.iter().map(move |&index| &self.tenures()[index])
    }

    /// The tenure of `node` that ended exactly at the time `at`.
    pub fn tenure_ended_at(self, node: ProcessId, at: Micros) -> Option<&'a Tenure> {
        self.tenures().iter().rfind(|tenure| tenure.process == node && tenure.until == Some(at))
    }

    /// Whether any node has become leader yet.
    pub fn has_had_leader(self) -> bool {
        !self.tenures().is_empty()
    }

    /// The node that became leader most recently, whether or not it still leads.
    pub fn last_elected(self) -> Option<ProcessId> {
        self.tenures().last().map(|tenure| tenure.process)
    }

    /// When the last tenure ended. `None` before the first one, and while any node claims to lead.
    pub fn vacant_since(self) -> Option<Micros> {
        self.tenures().iter().filter_map(|tenure| tenure.until).max().filter(|_| self.claimed_leaders().is_empty())
    }

    /// Each tenure, and for how long it overlapped with other nodes' later tenures.
    pub fn stale_times(self) -> impl Iterator<Item = (&'a Tenure, Micros)> {
        let tenures = self.tenures();
        let now = self.kernel.now;
        (1..).zip(tenures).map(move |(next, tenure)| (tenure, overlap(tenure, &tenures[next..], now)))
    }

    /// The total of the [`stale_times`](Self::stale_times) of one node.
    pub fn stale_time_of(self, node: ProcessId) -> Micros {
        self.stale_times().filter(|(tenure, _)| tenure.process == node).map(|(_, time)| time).sum()
    }

    /// Stands in for the term in Bully and Ring: the position, counted from 1, of the tenure that `node` follows or
    /// competes for while it is in `role_state`.
    pub fn tenure_number(self, node: ProcessId, role_state: RoleState) -> Option<Term> {
        let tenures = self.tenures();
        // A candidate that can hear a running leader has already lost that leader's election.
        let is_decided = tenures.last().is_some_and(|tenure| {
            tenure.until.is_none()
                && self.kernel.is_up(tenure.process)
                && !self.kernel.network.is_blocked(tenure.process, node)
        });
        let index = match role_state.role {
            Role::Candidate => tenures.len() - usize::from(is_decided),
            _ => tenures.iter().rposition(|tenure| Some(tenure.process) == role_state.leader)?,
        };
        Some(Term::new(index as u64 + 1))
    }

    /// Every fencing token, in the order in which they were issued.
    pub fn issued_tokens(self) -> &'a [IssuedToken] {
        &self.kernel.leadership.tokens
    }
}

fn overlap(tenure: &Tenure, later_tenures: &[Tenure], now: Micros) -> Micros {
    let until = tenure.until.unwrap_or(now);
    let mut total = 0;
    // Count the time only once where later tenures overlap each other.
    let mut counted_until = tenure.from;
    let concurrent = later_tenures.iter().take_while(|later| later.from < until);
    for later in concurrent.filter(|later| later.process != tenure.process) {
        let end = later.until.unwrap_or(now).min(until);
        total += end.saturating_sub(later.from.max(counted_until));
        counted_until = counted_until.max(end);
    }
    total
}
