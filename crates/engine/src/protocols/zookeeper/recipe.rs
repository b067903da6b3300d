//! The client's recipe: create an ephemeral sequential znode, then lead or watch the predecessor (K-1 to K-7).

use super::client::Client;
use super::data_tree::Znode;
use super::message::ClientRequest;
use super::process::Fx;
use super::rule_switches::Switch;
use super::server::rule;
use crate::sim::{Note, Reason};

/// A client's current step in ZooKeeper's leader election recipe.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Step {
    Idle,
    /// The client has asked to create its election znode and is waiting for the reply.
    Creating,
    /// The client awaits a sync reply, so it can check whether an unanswered request created its znode.
    Syncing,
    /// Waiting for the list of children, which are the znodes of all clients in the election.
    Listing,
    /// Waiting for the server to confirm a watch on the znode with this sequence number.
    SettingWatch(u32),
    /// The client is waiting for the watched znode ahead of its own, with this sequence number, to be deleted.
    Waiting(u32),
    Leading,
    /// The client is giving up leadership and is waiting for its own znode to be deleted.
    Resigning,
    /// The client has resigned and will not rejoin the election.
    Resigned,
}

impl Client {
    /// Starts or resumes the election recipe after connecting. Earlier requests may or may not have succeeded (K-1,
    /// K-6). `same_session` is true if the client kept its previous session.
    pub(super) fn resume_recipe(&mut self, same_session: bool, fx: &mut Fx<'_>) {
        fx.because(rule(1));
        match self.step {
            Step::Waiting(_) if same_session && fx.settings.switches.contains(Switch::SkipWatchRestore) => {}
            Step::Resigned => fx.ignore(Reason("has_resigned")),
            Step::Resigning => match self.own_znode {
                Some(own) => self.delete_znode(own, fx),
                None => self.send(ClientRequest::Sync, fx),
            },
            _ if self.own_znode.is_none() && self.guid.is_none() => self.create_znode(fx),
            Step::Creating if fx.settings.switches.contains(Switch::SkipGuidLookup) => self.create_znode(fx),
            _ if self.own_znode.is_none() => {
                // The create may have succeeded or may still be in flight (K-1).
                self.step = Step::Syncing;
                self.send(ClientRequest::Sync, fx);
            }
            _ => self.get_children(fx),
        }
    }

    fn create_znode(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(1));
        let guid = fx.random_between(1, u64::from(u32::MAX));
        self.guid = Some(guid);
        self.step = Step::Creating;
        self.send(ClientRequest::Create { guid }, fx);
    }

    pub(super) fn on_synced(&mut self, fx: &mut Fx<'_>) {
        match self.step {
            Step::Syncing => self.get_children(fx),
            Step::Resigning if self.own_znode.is_none() => self.send(ClientRequest::GetChildren, fx),
            _ => fx.ignore(Reason("not_asked_for")),
        }
    }

    pub(super) fn on_created(&mut self, znode: Znode, fx: &mut Fx<'_>) {
        if !matches!(self.step, Step::Creating | Step::Resigning) || self.guid != Some(znode.guid) {
            return fx.ignore(Reason("not_asked_for"));
        }
        self.own_znode = Some(znode);
        fx.note(Note::JoinedQueue { sequence: znode.sequence.into(), czxid: znode.czxid });
        match self.step {
            Step::Resigning => self.delete_znode(znode, fx),
            _ => self.get_children(fx),
        }
    }

    fn get_children(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(2));
        self.step = Step::Listing;
        self.watched_znode = None;
        self.send(ClientRequest::GetChildren, fx);
    }

    pub(super) fn on_children(&mut self, znodes: Vec<Znode>, fx: &mut Fx<'_>) {
        if self.step == Step::Resigning && self.own_znode.is_none() {
            // The client resigned before the reply to its create, so the znode may not exist.
            self.own_znode = self.find_own_znode(&znodes);
            return match self.own_znode {
                Some(own) => self.delete_znode(own, fx),
                None => self.finish_resigning(fx),
            };
        }
        if self.step != Step::Listing {
            return fx.ignore(Reason("not_asked_for"));
        }
        self.leader = znodes.iter().min_by_key(|znode| znode.sequence).map(|znode| znode.client);
        if self.own_znode.is_none() {
            // The reply to the create was lost, so look for the znode by its GUID (K-1).
            fx.because(rule(1));
            self.own_znode = self.find_own_znode(&znodes);
            if self.own_znode.is_none() {
                return self.create_znode(fx);
            }
            fx.note(Note::OwnZnodeFound);
        }
        let Some(own) = self.own_znode else { return };
        if !znodes.contains(&own) {
            fx.because(rule(5));
            return self.rejoin_queue(Reason("own_znode_gone"), fx);
        }
        if Some(own.owner) != self.session && !fx.settings.switches.contains(Switch::SkipOwnerCheck) {
            fx.because(rule(6));
            return self.rejoin_queue(Reason("znode_of_another_session"), fx);
        }
        self.lead_or_watch(own, znodes, fx);
    }

    /// Finds this client's znode among `znodes` by the unique ID (GUID) that the client created it with.
    fn find_own_znode(&self, znodes: &[Znode]) -> Option<Znode> {
        znodes.iter().find(|znode| Some(znode.guid) == self.guid).copied()
    }

    /// Becomes leader if `own` is the lowest znode, and otherwise watches its predecessor (K-2, K-3).
    fn lead_or_watch(&mut self, own: Znode, mut znodes: Vec<Znode>, fx: &mut Fx<'_>) {
        if fx.settings.switches.contains(Switch::SortByName) {
            znodes.sort_by_key(|znode| (znode.guid, znode.sequence));
        } else {
            znodes.sort_by_key(|znode| znode.sequence);
        }
        let position = znodes.iter().position(|znode| *znode == own).unwrap_or(0);
        if position == 0 {
            return self.become_leader(fx);
        }
        fx.because(rule(3));
        self.stop_leading(Reason("not_the_lowest"), fx);
        let watched = znodes[if fx.settings.herd { 0 } else { position - 1 }];
        self.watched_znode = Some(watched);
        self.step = Step::SettingWatch(watched.sequence);
        self.send(ClientRequest::Watch { sequence: watched.sequence }, fx);
    }

    pub(super) fn on_watching(&mut self, sequence: u32, exists: bool, fx: &mut Fx<'_>) {
        if self.step != Step::SettingWatch(sequence) {
            return fx.ignore(Reason("not_asked_for"));
        }
        fx.because(rule(3));
        if exists || fx.settings.switches.contains(Switch::SkipExistsCheck) {
            self.step = Step::Waiting(sequence);
        } else {
            // The znode was deleted between the listing and the watch.
            self.get_children(fx);
        }
    }

    /// Handles the deletion of the watched znode, numbered `sequence`. Lists the competing znodes again, because the
    /// deletion doesn't imply that this client is now the leader (K-4).
    pub(super) fn on_watch_event(&mut self, sequence: u32, fx: &mut Fx<'_>) {
        if self.step != Step::Waiting(sequence) {
            return fx.ignore(Reason("waits_for_another"));
        }
        fx.because(rule(4));
        fx.note(Note::WatchFired { sequence: sequence.into() });
        if fx.settings.switches.contains(Switch::LeadOnWatchEvent) {
            return self.become_leader(fx);
        }
        self.get_children(fx);
    }

    fn become_leader(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(2));
        self.step = Step::Leading;
        self.watched_znode = None;
        if !self.is_leader {
            self.is_leader = true;
            fx.note(Note::StartedLeading { term: self.own_znode.map_or(0, |own| own.czxid) });
        }
    }

    pub(super) fn stop_leading(&mut self, reason: Reason, fx: &mut Fx<'_>) {
        if self.is_leader {
            self.is_leader = false;
            fx.note(Note::StoppedLeading);
            fx.ignore(reason);
        }
    }

    /// Creates a new znode because the old one is gone or belongs to another session (K-5).
    fn rejoin_queue(&mut self, reason: Reason, fx: &mut Fx<'_>) {
        self.stop_leading(reason, fx);
        fx.ignore(reason);
        self.own_znode = None;
        self.guid = None;
        self.create_znode(fx);
    }

    /// Deletes the client's znode, retrying until that is confirmed (K-7). An outstanding create is resolved first.
    pub(super) fn resign(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(7));
        match self.step {
            Step::Idle if !fx.settings.requeue => return self.finish_resigning(fx),
            Step::Idle | Step::Resigned => return fx.ignore(Reason("has_no_znode")),
            _ => {}
        }
        self.stop_leading(Reason("ordered_to"), fx);
        self.step = Step::Resigning;
        self.watched_znode = None;
        if let Some(own) = self.own_znode
            && self.is_connected()
        {
            self.delete_znode(own, fx);
        }
    }

    fn delete_znode(&self, own: Znode, fx: &mut Fx<'_>) {
        fx.because(rule(7));
        self.send(ClientRequest::Delete { sequence: own.sequence }, fx);
    }

    pub(super) fn on_deleted(&mut self, sequence: u32, fx: &mut Fx<'_>) {
        if self.step != Step::Resigning || self.own_znode.is_none_or(|own| own.sequence != sequence) {
            return fx.ignore(Reason("not_asked_for"));
        }
        self.finish_resigning(fx);
    }

    pub(super) fn finish_resigning(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(7));
        fx.note(Note::LeftQueue);
        self.own_znode = None;
        self.guid = None;
        if fx.settings.requeue {
            self.create_znode(fx);
        } else {
            self.step = Step::Resigned;
        }
    }
}
