//! Whether a write could commit now, what is missing if it couldn't, and the periods in which none could.

use super::{Facts, Period, Periods, Standing};
use crate::sim::journal::Mark;
use crate::sim::{CommitRule, CompactSort, Micros, NodeSet, ProcessId, SECOND, Simulation, WritePath};

/// What keeps every write from committing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Missing {
    /// No running node accepts writes, or a new leader has yet to reach its followers.
    Leader,
    Majority,
    /// A member of Kafka's ISR doesn't fetch.
    InSyncReplica,
    /// The ISR is smaller than `min.insync.replicas`.
    MinIsr,
    /// A synchronous standby doesn't stream or, in strict mode, no replica does.
    Standby,
}

impl Missing {
    /// Its ID in the JSON summary and in the catalogs.
    pub fn id(self) -> &'static str {
        ["leader", "majority", "in_sync_replica", "min_isr", "standby"][self as usize]
    }
}

/// Whether a write could commit now, from [`Facts::writability`].
///
/// A write can commit if a client that sends it to the right node gets a confirmation without any repair or election.
/// Slow links, slow disks and partial packet loss only make that take longer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Writability {
    /// `None` if a write could commit.
    pub missing: Option<Missing>,
    /// The node that would confirm the write, or else the current leader.
    pub leader: Option<ProcessId>,
    /// `Majority` if there is no leader.
    pub rule: CommitRule,
    /// The margin by that rule: the voters reached, the size of the ISR or the standbys that stream.
    pub has: usize,
    pub needs: usize,
    /// The nodes that would count toward the rule, but don't now.
    pub absent: NodeSet,
}

impl Writability {
    const LEADERLESS: Writability = Writability {
        missing: Some(Missing::Leader),
        leader: None,
        rule: CommitRule::Majority,
        has: 0,
        needs: 0,
        absent: NodeSet::up_to(0),
    };

    pub fn can_commit(self) -> bool {
        self.missing.is_none()
    }

    /// Whether writes can commit, but would stop if one more of the leader's replicas failed.
    pub fn has_no_margin(self) -> bool {
        self.can_commit() && self.needs > 0 && self.has == self.needs
    }

    /// Applies the `rule` of `leader`, whose writes these nodes would acknowledge.
    pub(super) fn judge(
        sim: &dyn Simulation,
        leader: ProcessId,
        rule: CommitRule,
        acknowledgers: NodeSet,
    ) -> Writability {
        let (missing, has, needs, absent) = match rule {
            CommitRule::Majority => {
                let members = sim.members_of(leader);
                // During joint consensus, the half with the smaller margin counts.
                let halves = [members.voters, members.outgoing_voters].into_iter().filter(|half| !half.is_empty());
                let margin = |half: NodeSet| ((acknowledgers & half).len(), half.len() / 2 + 1);
                let half = halves.min_by_key(|&half| margin(half).0 as i32 - margin(half).1 as i32).unwrap_or_default();
                let (has, needs) = margin(half);
                let missing = (!sim.is_quorum(leader, acknowledgers)).then_some(Missing::Majority);
                (missing, has, needs, half - acknowledgers)
            }
            CommitRule::InSync { isr, minimum, .. } if isr.len() < minimum => {
                (Some(Missing::MinIsr), isr.len(), minimum, NodeSet::up_to(sim.topology().nodes) - isr)
            }
            CommitRule::InSync { isr, awaited, minimum, .. } => {
                let absent = awaited - acknowledgers;
                ((!absent.is_empty()).then_some(Missing::InSyncReplica), isr.len(), minimum, absent)
            }
            CommitRule::Standbys(standbys) => {
                let absent = standbys - acknowledgers;
                let missing = (!absent.is_empty()).then_some(Missing::Standby);
                (missing, standbys.len() - absent.len(), standbys.len(), absent)
            }
            CommitRule::AnyReplica => {
                (Some(Missing::Standby), 0, 1, NodeSet::up_to(sim.topology().nodes) - leader.into())
            }
            CommitRule::Alone => (None, 0, 0, NodeSet::default()),
            CommitRule::Handover(target) => (Some(Missing::Leader), 0, 0, target.into()),
        };
        Writability { missing, leader: Some(leader), rule, has, needs, absent }
    }

    /// Without a leader, the best-connected node may lack a majority too.
    fn without_leader(sim: &dyn Simulation) -> Writability {
        let members = sim.members();
        let reach = |node| sim.node(node).connected_nodes();
        if !sim.has_node_quorums() || sim.topology().nodes().any(|node| sim.facts().can_compete(node)) {
            return Writability::LEADERLESS;
        }
        let best = members.voters.nodes().map(|node| reach(node) & members.voters).max_by_key(|group| group.len());
        let best = best.filter(|group| group.len() < members.quorum());
        best.map_or(Writability::LEADERLESS, |group| Writability {
            missing: Some(Missing::Majority),
            has: group.len(),
            needs: members.quorum(),
            absent: members.voters - group,
            ..Writability::LEADERLESS
        })
    }
}

/// A period in which no write could commit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WriteOutage {
    pub period: Period,
    /// What was missing, and from when. The first is from the start of the period.
    pub stages: Vec<(Micros, Missing)>,
    /// The step that ended it.
    pub resumed: Option<Mark>,
}

impl WriteOutage {
    /// What was missing for the longest time, up to `now` if the outage lasts.
    pub fn reason(&self, now: Micros) -> Missing {
        self.reasons(now)[0]
    }

    /// Everything that was missing, for the longest time first.
    pub fn reasons(&self, now: Micros) -> Vec<Missing> {
        let mut times = [0; 5];
        let mut reasons = Vec::new();
        let mut until = self.period.until.unwrap_or(now);
        for &(from, missing) in self.stages.iter().rev() {
            times[missing as usize] += until - from;
            until = from;
            if !reasons.contains(&missing) {
                reasons.push(missing);
            }
        }
        reasons.sort_compactly_by_key(|&missing| std::cmp::Reverse(times[missing as usize]));
        reasons
    }
}

/// # Can a write commit?
impl<'a> Facts<'a> {
    /// `None` unless the nodes replicate writes, as in Raft, Multi-Paxos, Zab, Kafka and Patroni.
    pub fn writability(self) -> Option<Writability> {
        self.sim.replicates_writes().then(|| self.kernel.facts.write_outages.judge(self.sim).0)
    }

    /// The periods in which no write could commit, in order, starting with the wait for the first leader. They never
    /// touch. Empty without a history or a [`writability`](Self::writability).
    pub fn write_outages(self) -> &'a [WriteOutage] {
        &self.kernel.facts.write_outages.list
    }

    /// Whether a write outage ended recently: after the latest action, and within its own length or a second. The wait
    /// for the first leader doesn't count.
    pub fn have_writes_just_resumed(self) -> bool {
        let Some(Period { from, until: Some(until) }) = self.write_outages().last().map(|it| it.period) else {
            return false;
        };
        let is_latest = self.sim.history().actions.last().is_none_or(|action| action.at <= until);
        from > 0 && is_latest && self.sim.now() - until <= (until - from).max(SECOND)
    }

    /// The write outages that share some time with the span from `from` to `until`, or begin at its end.
    pub fn write_outages_during(self, from: Micros, until: Micros) -> &'a [WriteOutage] {
        let all = self.write_outages();
        let first = all.partition_point(|it| it.period.until.is_some_and(|end| end <= from));
        &all[first..first.max(all.partition_point(|it| it.period.from <= until))]
    }

    /// The periods in which several running nodes accepted writes, whether or not they could confirm them. Unlike their
    /// roles, this includes a database that has given up its role but has yet to stop. Empty without a history.
    pub fn rival_writer_periods(self) -> &'a Periods {
        &self.kernel.facts.write_outages.rival_writers
    }

    /// The nodes that would confirm a write, including leaders that have been replaced.
    pub fn confirming_leaders(self) -> NodeSet {
        self.sim.topology().nodes().filter(|&node| self.would_confirm(node) == Some(true)).collect()
    }

    /// Whether `node` would confirm a write, even if another leader has replaced it. `None` if the nodes replicate none.
    pub(super) fn would_confirm(self, node: ProcessId) -> Option<bool> {
        let confirms = |path: WritePath| Writability::judge(self.sim, node, path.rule, path.acknowledgers).can_commit();
        self.sim.replicates_writes().then(|| self.sim.write_path(node).is_some_and(confirms))
    }
}

#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct WriteOutages {
    list: Vec<WriteOutage>,
    /// The latest verdict, while an outage lasts.
    ongoing: Option<Writability>,
    rival_writers: Periods,
}

impl WriteOutages {
    pub(super) fn is_ongoing(&self) -> bool {
        self.ongoing.is_some()
    }

    pub(in crate::sim) fn has_rival_writers(&self) -> bool {
        self.rival_writers.is_ongoing()
    }

    pub(in crate::sim) fn set_writers(&mut self, now: Micros, count: usize) {
        self.rival_writers.set(now, count > 1);
    }

    /// The best verdict, and how many nodes accept writes.
    fn judge(&self, sim: &dyn Simulation) -> (Writability, usize) {
        let mut writers = 0;
        let verdicts =
            sim.topology().nodes().filter_map(|node| Some(self.judge_leader(sim, node, sim.write_path(node)?)));
        let is_current = |node| sim.node(node).is_leader() && sim.node(node).standing() != Standing::ReplacedLeader;
        let best = verdicts
            .inspect(|_| writers += 1)
            .filter(|it| it.can_commit() || it.leader.is_some_and(is_current))
            .max_by_key(|it| {
                (it.can_commit(), it.leader.map(|node| (sim.node(node).is_leader(), sim.node(node).term())))
            });
        (best.unwrap_or_else(|| Writability::without_leader(sim)), writers)
    }

    fn judge_leader(&self, sim: &dyn Simulation, leader: ProcessId, path: WritePath) -> Writability {
        let verdict = Writability::judge(sim, leader, path.rule, path.acknowledgers);
        let has_joined = || Writability::judge(sim, leader, path.rule, path.acknowledgers - path.joining).can_commit();
        match self.ongoing.filter(|_| verdict.can_commit() && !has_joined()) {
            Some(earlier) if earlier.leader == Some(leader) => earlier,
            Some(_) => Writability { leader: Some(leader), ..Writability::LEADERLESS },
            None => verdict,
        }
    }

    pub(in crate::sim) fn update(&mut self, sim: &dyn Simulation) {
        let now = sim.now();
        let (verdict, writers) = self.judge(sim);
        self.set_writers(now, writers);
        let was_ongoing = std::mem::replace(&mut self.ongoing, Some(verdict).filter(|it| !it.can_commit())).is_some();
        let Some(missing) = verdict.missing else {
            if was_ongoing {
                self.end(Mark::now(sim));
            }
            return;
        };
        if self.list.last().is_none_or(|last| last.period.until.is_some_and(|until| until < now)) {
            self.list.push(WriteOutage {
                period: Period { from: now, until: None },
                stages: Vec::new(),
                resumed: None,
            });
        }
        let Some(outage) = self.list.last_mut() else { return };
        (outage.period.until, outage.resumed) = (None, None);
        outage.stages.pop_if(|(from, _)| *from == now);
        if outage.stages.last().is_none_or(|&(_, last)| last != missing) {
            outage.stages.push((now, missing));
        }
    }

    fn end(&mut self, mark: Mark) {
        let now = mark.at;
        if self.list.pop_if(|outage| outage.period.from == now).is_none()
            && let Some(outage) = self.list.last_mut()
        {
            (outage.period.until, outage.resumed) = (Some(now), Some(mark));
            outage.stages.pop_if(|(from, _)| *from == now);
        }
    }
}
