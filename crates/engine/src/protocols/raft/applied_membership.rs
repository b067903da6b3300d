//! Membership changes that take effect when they are applied, as in etcd-io/raft and raft-rs (R-26b). A server applies
//! an entry as soon as it is committed, so it can never campaign with a committed change still unapplied.

use super::reconfig_check::ReconfigCheck;
use super::role::Role;
use super::rule_switches::Switch;
use super::rules;
use super::server::{Fx, Raft};
use super::settings::Settings;
use crate::sim::{Members, MembershipChange};

/// Whether servers keep their commit index on disk, so that they still know their configuration after a restart.
pub(super) fn persists_commit(settings: &Settings) -> bool {
    settings.apply_changes_on_commit && !settings.switches.contains(Switch::UseCommittedConfig)
}

impl Raft {
    /// Whether this server has committed a configuration entry since its commit index was `old_commit`.
    pub(super) fn has_committed_config_since(&self, old_commit: u64) -> bool {
        self.log.config_index() > old_commit
            && self.log.config_up_to(self.commit_index).is_some_and(|(index, _)| index > old_commit)
    }

    /// Whether this leader may change the membership before its no-op entry is committed. The libraries allow it once
    /// all entries of earlier terms are applied (raft-rs, src/raft.rs, has_pending_conf), but TiKV doesn't.
    pub(super) fn may_change_members_early(&self, fx: &Fx<'_>) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let Settings { etcd_rules, apply_changes_on_commit, reconfig_check, .. } = *fx.settings;
        let is_allowed = etcd_rules && apply_changes_on_commit && reconfig_check != ReconfigCheck::Tikv;
        is_allowed && self.commit_index + 1 >= leader.term_start_index
    }

    /// Reports the change from the `old` configuration that the leader has just applied, and starts replicating to any
    /// new members.
    pub(super) fn on_members_applied(&mut self, old: Members, fx: &mut Fx<'_>) {
        let new = self.members();
        let (new_voters, new_learners) = (new.voters - old.voters, new.learners - old.learners);
        let (step, nodes) = if new.outgoing_voters != old.outgoing_voters {
            (MembershipChange::Replace, new.voters)
        } else if !new_learners.is_empty() {
            (MembershipChange::AddLearner, new_learners)
        } else if new_voters.is_empty() {
            (MembershipChange::Remove, old.all_nodes() - new.all_nodes())
        } else if (new_voters & old.learners).is_empty() {
            (MembershipChange::Add, new_voters)
        } else {
            (MembershipChange::Promote, new_voters)
        };
        fx.because(rules::APPLIED_CONFIG);
        super::membership::note_change(step, nodes, old, new, fx);
        self.track_members(old, new, fx);
    }
}
