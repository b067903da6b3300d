//! Network partitions: cuts and heals links, isolates processes and splits the cluster into groups.

use super::ActionResult;
use super::refusals::{ALL_ON_ONE_SIDE, NO_SUCH_TARGET};
use super::service_members::side_of;
use crate::sim::journal::Effect;
use crate::sim::protocol::Protocol;
use crate::sim::world::World;
use crate::sim::{CompactSort, ProcessId, Target};

impl<P: Protocol> World<P> {
    pub(super) fn set_link_cut(&mut self, from: ProcessId, to: ProcessId, cut: bool) {
        if from == to {
            return;
        }
        self.kernel.set_impaired((from, to), Effect::Cut, cut);
        if !self.kernel.network.set_cut(from, to, cut) {
            return;
        }
        self.kernel.changes.network = true;
        if !cut && self.kernel.network.next_retransmission(from, to).is_none() {
            self.kernel.release_backlog(from, to);
        }
    }

    pub(super) fn set_cut(&mut self, from: Target, to: Target, both: bool, cut: bool) -> ActionResult {
        for (from, to) in self.resolve_links(from, to, both)? {
            self.set_link_cut(from, to, cut);
        }
        self.clear_groups_if_healed();
        Ok(())
    }

    pub(super) fn set_isolated(&mut self, target: Target, cut: bool) -> ActionResult {
        let process = self.resolve(target)?;
        for other in self.kernel.topology.all() {
            self.set_link_cut(process, other, cut);
            self.set_link_cut(other, process, cut);
        }
        let isolated = &mut self.kernel.network.isolated;
        isolated.retain(|&(other, _)| other != process);
        if cut {
            isolated.push((process, self.kernel.role_states[self.kernel.topology.slot(process)].role));
        }
        self.clear_groups_if_healed();
        Ok(())
    }

    /// Cuts all links between the groups. Links that are already cut stay cut.
    pub(super) fn partition(&mut self, groups: &[Vec<Target>]) -> ActionResult {
        let mut sides: Vec<Vec<ProcessId>> = Vec::new();
        for group in groups {
            let mut side = Vec::new();
            for &target in group {
                match target {
                    Target::Region(nodes) => side.extend(self.processes_in(nodes)),
                    _ => side.push(self.resolve(target)?),
                }
            }
            // A role may resolve to a process that is already in an earlier group.
            side.retain(|process| !sides.iter().flatten().any(|other| other == process));
            sides.push(side);
        }
        if sides.is_empty() {
            return Err(NO_SUCH_TARGET);
        }
        // Unlisted processes join the first group, but a server stays with its region. An unlisted store keeps its links.
        for process in self.kernel.topology.processes() {
            if !sides.iter().any(|side| side.contains(&process)) {
                let is_placed = P::USES_SERVICE && self.kernel.topology.servers > 1 && !process.is_node();
                let region = self.kernel.labels.regions.iter().find(|region| is_placed && region.contains(process));
                let side = region.and_then(|region| side_of(region, groups, &sides));
                sides[side.unwrap_or(0)].push(process);
            }
        }
        let splits_service = self.has_placed_server() && self.partition_members(groups, &mut sides);
        if sides.iter().filter(|side| !side.is_empty()).count() < 2 && !splits_service {
            return Err(ALL_ON_ONE_SIDE);
        }
        for (index, side) in sides.iter().enumerate() {
            for other in sides[..index].iter().chain(&sides[index + 1..]) {
                for &from in side {
                    other.iter().for_each(|&to| self.set_link_cut(from, to, true));
                }
            }
        }
        for side in &mut sides {
            side.sort_compactly();
        }
        self.kernel.network.groups = sides;
        Ok(())
    }

    pub(super) fn heal(&mut self) -> ActionResult {
        for from in self.kernel.topology.all() {
            for to in self.kernel.topology.all() {
                self.set_link_cut(from, to, false);
            }
        }
        let drops = std::mem::take(&mut self.kernel.drop_filters).into_iter().map(|filter| filter.action);
        let delays = std::mem::take(&mut self.kernel.delay_filters).into_iter().map(|filter| filter.action);
        drops.chain(delays).for_each(|fault| self.kernel.journal_reversal(fault));
        self.kernel.network.isolated.clear();
        self.clear_groups_if_healed();
        Ok(())
    }

    pub(super) fn clear_groups_if_healed(&mut self) {
        if self.kernel.network.cut_count == 0 {
            self.kernel.network.groups.clear();
        }
    }
}
