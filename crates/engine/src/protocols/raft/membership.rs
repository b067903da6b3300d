//! Membership changes, one server at a time or by joint consensus (R-26 to R-29, thesis 4).

use super::log::{Command, Log};
use super::message::Proposal;
use super::role::{Leader, Progress, Role, progress_index};
use super::rule_switches::Switch;
use super::rules::{self, reason};
use super::server::{Fx, Raft};
use super::settings::Settings;
use super::timer::Timer;
use crate::sim::{Members, MembershipChange, NodeSet, Note, ProcessId, Reason, Topology};

/// One server's view of the cluster configuration.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Membership {
    /// The bootstrap configuration, which applies until the log contains one.
    initial: Members,
    current: Members,
    /// A cluster membership that an operator forced to recover from quorum loss, and that is not in the log yet.
    forced: Option<Members>,
    /// Whether an operator has forced a configuration since the server last started.
    was_forced: bool,
    /// The log index of a forced configuration, which is in effect even before it is committed, or 0.
    forced_index: u64,
    /// Whether configurations take effect when they are committed (R-26b).
    applies_on_commit: bool,
}

impl Membership {
    pub(super) fn new(settings: &Settings, topology: Topology, log: &Log, commit_index: u64) -> Membership {
        let voters = match settings.members {
            0 => topology.nodes.saturating_sub(settings.learners),
            members => members.min(topology.nodes),
        };
        let all_members = NodeSet::up_to(voters.saturating_add(settings.learners).min(topology.nodes));
        let voters = NodeSet::up_to(voters);
        let initial = Members { voters, learners: all_members - voters, ..Members::default() };
        let limit = if uses_committed_config(settings) { commit_index } else { u64::MAX };
        let current = log.config_up_to(limit).map_or(initial, |(_, members)| members);
        let applies_on_commit = settings.apply_changes_on_commit;
        Membership { initial, current, forced: None, was_forced: false, forced_index: 0, applies_on_commit }
    }
}

/// Whether servers ignore uncommitted configurations, by design (R-26b) or because R-26 is disabled.
fn uses_committed_config(settings: &Settings) -> bool {
    settings.apply_changes_on_commit || settings.switches.contains(Switch::UseCommittedConfig)
}

impl Raft {
    /// The configuration that this server uses for quorums.
    pub fn members(&self) -> Members {
        self.membership.current
    }

    /// The cluster membership: an operator's override, else the log's latest (even uncommitted), else the initial.
    #[inline]
    pub(super) fn configuration(&self) -> Members {
        self.membership.forced.unwrap_or_else(|| self.configuration_up_to(u64::MAX))
    }

    /// The membership that this server, as leader, maintains: the applied configuration (R-26b), or else the latest.
    #[inline]
    pub(super) fn cluster_members(&self) -> Members {
        if self.membership.applies_on_commit { self.members() } else { self.configuration() }
    }

    /// Whether an operator has forced a configuration since this server last started.
    pub(super) fn was_forced(&self) -> bool {
        self.membership.was_forced
    }

    #[inline]
    pub(super) fn configuration_up_to(&self, index: u64) -> Members {
        self.log.config_up_to(index).map_or(self.membership.initial, |(_, members)| members)
    }

    pub(super) fn has_config_entry(&self) -> bool {
        self.log.config_index() > 0
    }

    /// Whether `nodes` form a quorum. Joint consensus requires a majority of both the old and the new voters. `extra`
    /// adds votes that count only when a rule is disabled, such as duplicates, and is otherwise 0.
    pub(super) fn is_quorum(&self, nodes: NodeSet, extra: usize) -> bool {
        let members = self.members();
        let has_majority = |voters: NodeSet| (nodes & voters).len() + extra > voters.len() / 2;
        has_majority(members.voters) && (members.outgoing_voters.is_empty() || has_majority(members.outgoing_voters))
    }

    /// Whether this server may start an election. Learners and non-members may not, but a voter that is being removed
    /// may be needed until its removal is committed (thesis 4.2.2).
    #[inline]
    pub(super) fn can_campaign(&self) -> bool {
        self.members().may_vote(self.me) || self.was_voter_before_pending_change()
    }

    /// Whether this server was a voter before a configuration that is not committed yet.
    #[cold]
    fn was_voter_before_pending_change(&self) -> bool {
        let config_index = self.log.config_index();
        config_index > self.commit_index && self.configuration_up_to(config_index - 1).may_vote(self.me)
    }

    /// Translation key for the role of a follower that cannot start an election: a learner or a non-member.
    pub(super) fn non_voter_label_id(&self) -> &'static str {
        if self.members().learners.contains(self.me) { "learner" } else { "outside" }
    }

    pub(super) fn voting_peers(&self, fx: &Fx<'_>) -> impl Iterator<Item = ProcessId> + use<> {
        let members = self.members();
        fx.peers().filter(move |&peer| members.may_vote(peer))
    }

    /// The peers that a leader replicates to: all members, and removed servers until their removal is committed.
    pub(super) fn replication_targets(&self, fx: &Fx<'_>) -> impl Iterator<Item = ProcessId> + use<> {
        let config_index = self.log.config_index();
        let mut targets = self.cluster_members().all_nodes();
        if config_index > self.commit_index {
            targets = targets | self.configuration_up_to(config_index - 1).all_nodes();
        }
        fx.peers().filter(move |&peer| targets.contains(peer))
    }

    /// Recomputes the configuration after the log or commit index changes, and starts or stops the election timer.
    pub(super) fn refresh_membership(&mut self, fx: &mut Fx<'_>) {
        let mut current = self.configuration();
        self.membership.applies_on_commit = fx.settings.apply_changes_on_commit;
        if uses_committed_config(fx.settings) && self.membership.forced.is_none() {
            current = self.configuration_up_to(self.commit_index.max(self.membership.forced_index));
        }
        if fx.settings.switches.contains(Switch::SkipJointConsensus) {
            current.outgoing_voters = NodeSet::default();
        }
        if !self.has_config_entry() && current == self.members() {
            return;
        }
        self.membership.current = current;
        if !self.can_campaign() {
            fx.cancel_timer(Timer::Election);
        } else if !self.is_leader() && !fx.is_running(Timer::Election) {
            self.start_election_timer_as_voter(fx);
        }
    }

    /// Overrides the configuration after a quorum is permanently lost, like etcd's force-new-cluster or Consul's
    /// peers.json, and starts an election among `voters`.
    fn force_members(&mut self, voters: NodeSet, fx: &mut Fx<'_>) {
        if !voters.contains(self.me) {
            return fx.ignore(reason::NOT_A_MEMBER);
        }
        if self.is_leader() {
            self.become_follower(None, fx);
        }
        self.membership.forced = Some(Members { voters, ..Members::default() });
        self.membership.was_forced = true;
        fx.note(Note::MembersForced { voters: voters.len() as u64, quorum: voters.len() as u64 / 2 + 1 });
        self.refresh_membership(fx);
        self.campaign(true, fx);
    }

    /// Appends the forced configuration, if any, to a new leader's log.
    pub(super) fn append_forced_members(&mut self, fx: &mut Fx<'_>) {
        if let Some(members) = self.take_forced_members() {
            if fx.settings.apply_changes_on_commit {
                // The old voters could never commit this entry.
                self.membership.forced_index = self.log.last_index() + 1;
            }
            self.append_members(members, fx);
        }
    }

    /// Removes and returns the configuration that an operator forced, if any. Also called on hearing from a leader,
    /// which shows that the cluster recovered.
    pub(super) fn take_forced_members(&mut self) -> Option<Members> {
        self.membership.forced_index = 0;
        self.membership.forced.take()
    }

    /// Starts a membership change. R-27: the leader refuses until the previous change and an entry from its current
    /// term are committed.
    pub(super) fn change_members(&mut self, step: MembershipChange, nodes: NodeSet, fx: &mut Fx<'_>) {
        if step == MembershipChange::ForceReplace {
            return self.force_members(nodes, fx);
        }
        let Role::Leader(leader) = &self.role else {
            if !self.forward(Proposal::Change(step, nodes), fx) {
                fx.ignore(reason::NOT_LEADER);
            }
            return;
        };
        let current = self.configuration();
        let is_staged =
            step == MembershipChange::Add && fx.settings.learner_first && (nodes & current.voters).is_empty();
        if is_staged && (nodes - current.learners).is_empty() {
            return self.set_pending_promotion(nodes, true);
        }
        let step = if is_staged { MembershipChange::AddLearner } else { step };
        let next = match apply_change(current, step, nodes) {
            Ok(next) => next,
            Err(reason) => return fx.ignore(reason),
        };
        // a change that immediately takes away the transfer target's vote is allowed, and aborts the transfer.
        let is_deferred = fx.settings.apply_changes_on_commit;
        if leader.transfer_target.is_some_and(|target| is_deferred || next.voters.contains(target)) {
            return fx.ignore(reason::TRANSFER_IN_PROGRESS);
        }
        fx.because(rules::ONE_CHANGE_AT_A_TIME);
        let is_changing = self.log.config_index() > self.commit_index || !current.outgoing_voters.is_empty();
        if is_changing && !fx.settings.switches.contains(Switch::AllowConcurrentChanges) {
            return fx.ignore(reason::CHANGE_NOT_COMMITTED);
        }
        let is_up_to_date = self.has_committed_in_term() || self.may_change_members_early(fx);
        if !is_up_to_date && !fx.settings.switches.contains(Switch::ChangeBeforeTermCommit) {
            return fx.ignore(reason::NO_COMMIT_IN_TERM);
        }
        if let Some(reason) = self.reconfig_rejection(leader, step, nodes, next, fx) {
            fx.because(rules::RECONFIG_CHECK);
            return fx.ignore(reason);
        }
        self.set_pending_promotion(nodes, is_staged);
        self.propose_members(step, nodes, next, fx);
    }

    fn set_pending_promotion(&mut self, nodes: NodeSet, is_pending: bool) {
        let Role::Leader(Leader { pending_promotions: pending, .. }) = &mut self.role else { return };
        *pending = if is_pending { *pending | nodes } else { *pending - nodes };
    }

    /// Promotes a learner that was added with `learner_first`, once it has acknowledged the latest configuration and
    /// that configuration is committed (CockroachDB, replica_command.go, ChangeReplicas).
    pub(super) fn promote_if_caught_up(&mut self, node: ProcessId, fx: &mut Fx<'_>) {
        let Role::Leader(leader) = &self.role else { return };
        if leader.pending_promotions.contains(node)
            && leader.progress[progress_index(node)].match_index.min(self.commit_index) >= self.log.config_index()
        {
            self.change_members(MembershipChange::Promote, node.into(), fx);
        }
    }

    /// Reports the change `step` and appends the resulting configuration, `next`.
    fn propose_members(&mut self, step: MembershipChange, nodes: NodeSet, next: Members, fx: &mut Fx<'_>) {
        if fx.settings.apply_changes_on_commit {
            fx.because(rules::APPLIED_CONFIG);
            fx.note(Note::ChangeProposed { index: self.log.last_index() + 1 });
        } else {
            fx.because(if step == MembershipChange::Replace { rules::JOINT_CONSENSUS } else { rules::LATEST_CONFIG });
            note_change(step, nodes, self.configuration(), next, fx);
        }
        self.append_members(next, fx);
    }

    /// Appends a configuration, which takes effect immediately or once it is committed (R-26b).
    fn append_members(&mut self, next: Members, fx: &mut Fx<'_>) {
        let old = self.configuration();
        self.append_as_leader(Command::Members(next), fx);
        if !fx.settings.apply_changes_on_commit {
            self.track_members(old, next, fx);
        }
        self.refresh_membership(fx);
        self.broadcast_append(fx);
        // Pending reads may have been waiting for a server that is no longer a member.
        self.serve_reads(fx);
    }

    /// Updates the leader's state when the configuration `new` replaces `old`.
    pub(super) fn track_members(&mut self, old: Members, new: Members, fx: &mut Fx<'_>) {
        let Role::Leader(leader) = &mut self.role else { return };
        let added = new.all_nodes() - old.all_nodes();
        // A returning member may have lost its log, so reset its progress.
        let progress = Progress::new(self.log.last_index(), leader.heartbeats_per_timeout, fx.now);
        added.nodes().for_each(|node| leader.progress[progress_index(node)] = progress);
        // New members count as active, so that CheckQuorum doesn't fail before they can reply (etcd-io/raft,
        // confchange, initProgress).
        leader.recently_active = leader.recently_active | added;
        let transfer_voters =
            if fx.settings.apply_changes_on_commit { new.outgoing_voters | new.voters } else { new.voters };
        if leader.transfer_target.is_some_and(|target| !transfer_voters.contains(target)) {
            leader.transfer_target = None;
            fx.cancel_timer(Timer::Transfer);
        }
    }

    /// Continues a membership change once its entry is committed: leaves joint consensus, notifies removed
    /// servers, and steps down if the leader itself is no longer a voter. `old_commit` is the commit index
    /// before it last advanced.
    pub(super) fn finish_membership_change(&mut self, old_commit: u64, fx: &mut Fx<'_>) {
        let config_index = self.log.config_index();
        if config_index == 0 || config_index > self.commit_index {
            return;
        }
        let members = self.configuration();
        if !members.outgoing_voters.is_empty() {
            let next = Members { outgoing_voters: NodeSet::default(), ..members };
            return self.propose_members(MembershipChange::Replace, members.voters, next, fx);
        }
        if config_index <= old_commit {
            return;
        }
        let removed = self.configuration_up_to(config_index - 1).all_nodes() - members.all_nodes();
        (removed - self.me.into()).nodes().for_each(|node| self.send_append(node, fx));
        if !members.voters.contains(self.me) {
            fx.because(rules::REMOVED_LEADER);
            fx.note(Note::RemovedItself { term: self.current_term });
            self.broadcast_append(fx);
            self.become_follower(None, fx);
        }
    }

    /// 1 if this leader was removed from the voters but still counts itself toward the commit quorum, which happens
    /// only if R-28 is disabled. Otherwise 0.
    pub(super) fn removed_leader_count(&self, fx: &Fx<'_>) -> usize {
        let is_removed = !self.members().may_vote(self.me);
        usize::from(is_removed && fx.settings.switches.contains(Switch::CountRemovedLeader))
    }
}

/// Adds the event for a change that takes effect, replacing the configuration `old` with `new`, to the history.
pub(super) fn note_change(step: MembershipChange, nodes: NodeSet, old: Members, new: Members, fx: &mut Fx<'_>) {
    let node = nodes.nodes().next().unwrap_or(ProcessId::Node(0));
    let (voters, quorum) = (new.voters.len() as u64, new.quorum() as u64);
    fx.note(match step {
        MembershipChange::AddLearner if !(nodes & old.voters).is_empty() => Note::VoterDemoted { node, voters, quorum },
        MembershipChange::Add => Note::VoterAdded { node, voters, quorum },
        MembershipChange::AddLearner => Note::LearnerAdded { node, voters, quorum },
        MembershipChange::Promote => Note::LearnerPromoted { node, voters, quorum },
        MembershipChange::Remove => Note::MemberRemoved { node, voters, quorum },
        _ if new.outgoing_voters.is_empty() => Note::JointConsensusLeft { voters, quorum },
        _ => Note::JointConsensusEntered { node, voters, quorum },
    });
}

/// Returns the configuration that results from applying `step` (such as add, promote or remove) to `nodes`, or the
/// reason why the change is invalid.
fn apply_change(current: Members, step: MembershipChange, nodes: NodeSet) -> Result<Members, Reason> {
    let Members { voters, learners, .. } = current;
    let next = match step {
        MembershipChange::Add if !(nodes & voters).is_empty() => return Err(reason::ALREADY_MEMBER),
        MembershipChange::AddLearner if !(nodes & learners).is_empty() => return Err(reason::ALREADY_MEMBER),
        MembershipChange::Promote if !(nodes - learners).is_empty() => return Err(reason::NOT_A_LEARNER),
        MembershipChange::Remove if !(nodes - current.all_nodes()).is_empty() => return Err(reason::NOT_A_MEMBER),
        MembershipChange::Replace if nodes == voters => return Err(reason::ALREADY_MEMBER),
        MembershipChange::AddLearner => Members { voters: voters - nodes, learners: learners | nodes, ..current },
        MembershipChange::Add | MembershipChange::Promote => {
            Members { voters: voters | nodes, learners: learners - nodes, ..current }
        }
        MembershipChange::Remove => Members { voters: voters - nodes, learners: learners - nodes, ..current },
        MembershipChange::Replace | MembershipChange::ForceReplace => {
            Members { voters: nodes, outgoing_voters: voters, learners: learners - nodes }
        }
    };
    if next.voters.is_empty() { Err(reason::NO_VOTERS_LEFT) } else { Ok(next) }
}
