//! Tracks which members of a coordination service can still form a majority, if regions contain them.
//!
//! An ensemble's servers are processes, so they fail and are cut off like nodes. A service that is simulated as one
//! server has members only here. `World` stops that server while they have no majority.

use super::{Kernel, NodeSet, ProcessId, Region, Status};

/// The faults of a single server's members.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct MemberFaults {
    pub(super) down: NodeSet,
    /// The pairs of sites that can't reach each other, lower index first. A site is a region, or everything else.
    cuts: Vec<(usize, usize)>,
    /// The nodes whose link to the server is cut because they can't reach the members that have a majority.
    pub(super) stranded: NodeSet,
    /// Whether the server is down for lack of a majority, and so starts again when there is one.
    pub(super) has_stopped_server: bool,
}

impl MemberFaults {
    pub(super) fn set_cut(&mut self, a: usize, b: usize, is_cut: bool) {
        let pair = (a.min(b), a.max(b));
        self.cuts.retain(|&other| other != pair);
        self.cuts.extend((is_cut && a != b).then_some(pair));
    }

    pub(super) fn heal(&mut self) {
        self.cuts.clear();
    }

    fn is_cut(&self, a: usize, b: usize) -> bool {
        self.cuts.contains(&(a.min(b), a.max(b)))
    }
}

/// The size of the largest group of members that are up and connected.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ServiceQuorum {
    pub available: usize,
    pub total: usize,
}

impl ServiceQuorum {
    pub fn has_majority(self) -> bool {
        2 * self.available > self.total
    }
}

/// The current condition of a region.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RegionState {
    /// Whether all its nodes and its members of the service have crashed.
    pub is_down: bool,
    /// Whether no link joins it to a node outside it. False if there is no such node.
    pub is_cut_off: bool,
    /// Whether its nodes reach a majority of the service. False if no region contains a member.
    pub reaches_service: bool,
}

impl Kernel {
    /// The number of the service's members. 0 if no region contains one.
    pub fn service_size(&self) -> u8 {
        self.labels.service_size(self.topology)
    }

    /// `None` if no region contains a member of the service.
    pub fn service_quorum(&self) -> Option<ServiceQuorum> {
        let available = self.members_of_service().map(|member| self.service_peers(member).count()).max()?;
        Some(ServiceQuorum { available, total: self.service_size().into() })
    }

    /// Whether the node's link to the service is cut only because of where the service's members are.
    pub fn is_stranded(&self, node: ProcessId) -> bool {
        node.is_node() && self.member_faults.stranded.contains(node)
    }

    /// The number of pairs of sites between which a single server's members are cut off.
    pub(crate) fn site_cut_count(&self) -> usize {
        self.member_faults.cuts.len()
    }

    /// Whether any process or member of the service is stopped, or any link is cut.
    pub fn is_degraded(&self) -> bool {
        self.network.cut_count > 0
            || self.site_cut_count() > 0
            || !self.member_faults.down.is_empty()
            || self.topology.processes().any(|process| !self.is_up(process))
    }

    pub fn region_state(&self, region: &Region) -> RegionState {
        RegionState {
            is_down: self.is_region_down(region),
            is_cut_off: self.is_region_cut_off(region),
            reaches_service: region.nodes.nodes().any(|node| self.reaches_service_majority(node)),
        }
    }

    fn is_region_down(&self, region: &Region) -> bool {
        let is_down = |process| self.statuses[self.topology.slot(process)] == Status::Down;
        let has_servers = self.topology.servers > 1;
        region.nodes.nodes().all(is_down)
            && region.servers().all(|one| if has_servers { is_down(one) } else { !self.is_member_up(one) })
    }

    fn is_region_cut_off(&self, region: &Region) -> bool {
        let outside = NodeSet::up_to(self.topology.nodes) - region.nodes;
        let is_cut_off = |other| match region.nodes.is_empty() {
            true => region.servers().all(|member| !self.is_linked_to_member(other, member)),
            false => region.nodes.nodes().all(|one| self.network.is_cut(one, other) && self.network.is_cut(other, one)),
        };
        !outside.is_empty() && outside.nodes().all(is_cut_off)
    }

    /// Whether `node` reaches a member that is part of a majority.
    pub(super) fn reaches_service_majority(&self, node: ProcessId) -> bool {
        self.members_of_service().any(|member| {
            2 * self.service_peers(member).count() > self.service_size().into()
                && self.service_peers(member).any(|peer| self.is_linked_to_member(node, peer))
        })
    }

    fn members_of_service(&self) -> impl Iterator<Item = ProcessId> + use<> {
        (1..=self.service_size()).map(ProcessId::Server)
    }

    /// The running members that `member` is connected to, including itself. Empty if it isn't running.
    fn service_peers(&self, member: ProcessId) -> impl Iterator<Item = ProcessId> {
        self.members_of_service().filter(move |&peer| {
            self.is_member_up(member) && self.is_member_up(peer) && self.is_linked_to_member(member, peer)
        })
    }

    fn is_member_up(&self, member: ProcessId) -> bool {
        if self.topology.servers > 1 { self.is_up(member) } else { !self.member_faults.down.contains(member) }
    }

    fn is_linked_to_member(&self, process: ProcessId, member: ProcessId) -> bool {
        match self.topology.servers {
            1 => !self.member_faults.is_cut(self.labels.site_of(process), self.labels.site_of(member)),
            _ => !self.network.is_cut(process, member) && !self.network.is_cut(member, process),
        }
    }
}
