//! The controller: tracks broker sessions, maintains the ISR and appoints the leader.

use super::disk::{Disk, PartitionState, Record, Registration};
use super::message::Message;
use super::process::{Fx, Timer, rule};
use super::rule_switches::Switch;
use super::settings::KafkaSettings;
use crate::sim::protocol::WriteId;
use crate::sim::{MILLISECOND, Micros, Note, ProcessId, Reason, SECOND};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Controller {
    pub(super) partition: PartitionState,
    /// Disk write of the latest partition state or registration. Messages to brokers wait until it is durable.
    last_write: WriteId,
    /// Each broker's session, indexed by broker id. Index 0 is unused.
    sessions: Vec<Session>,
}

/// A broker's session with the controller. Only the registration is durable.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Session {
    /// When the broker's last heartbeat arrived, on the controller's clock.
    last_heartbeat: Micros,
    /// When the controller started, from which its periodic checks count.
    checked_from: Micros,
    registration: Registration,
    /// The incarnation that last asked for a controlled shutdown. A delayed heartbeat can't renew its session.
    shut_down: Option<Micros>,
}

/// ZooKeeper's tick time. Sessions expire only at multiples of it.
const ZOOKEEPER_TICK: Micros = 3 * SECOND;
/// In ZooKeeper mode, time from controller start to the first attempt to move leadership back to broker 1.
const FIRST_REBALANCE_DELAY: Micros = 5 * SECOND;
/// Kafka 4.1, `QuorumController.maybeFenceStaleBrokerPeriodNs`.
const CHECKS_PER_TIMEOUT: u64 = 8;

impl Session {
    /// The time at which the controller considers the broker dead, unless another heartbeat arrives first.
    fn expires_at(&self, settings: &KafkaSettings) -> Micros {
        let deadline = self.last_heartbeat + settings.session_timeout;
        if settings.zookeeper_mode {
            (deadline / ZOOKEEPER_TICK + 1) * ZOOKEEPER_TICK
        } else if settings.periodic_checks {
            let period = settings.session_timeout / CHECKS_PER_TIMEOUT;
            deadline + period - (deadline - self.checked_from) % period
        } else {
            deadline + 1
        }
    }
}

impl Controller {
    /// Restores the registrations, and gives each unfenced broker a full session timeout (Kafka,
    /// `ClusterControlManager.activate`).
    pub(super) fn boot(disk: &Disk, fx: &mut Fx<'_>) -> Controller {
        let (partition, broker_count) = (disk.partition, fx.topology.nodes);
        let restore = |broker| {
            let saved = disk.registrations.get(&broker);
            Session {
                last_heartbeat: fx.now,
                checked_from: fx.now,
                registration: saved.copied().unwrap_or_default(),
                shut_down: None,
            }
        };
        let sessions = (0..=broker_count).map(restore).collect();
        let mut controller = Controller { partition, last_write: WriteId(0), sessions };
        let is_first_boot = partition.controller_epoch == 0;
        controller.partition.controller_epoch += 1;
        controller.partition.apply_elr_settings(fx);
        if is_first_boot {
            controller.partition.isr = (1..=broker_count).fold(0, |isr, broker| isr | 1 << broker);
            controller.elect_leader(fx);
        } else {
            fx.because(rule(1));
            controller.publish(fx);
        }
        controller.schedule_expiry(fx);
        if fx.settings.zookeeper_mode {
            fx.set_timer(Timer::Rebalance, FIRST_REBALANCE_DELAY);
        } else if fx.settings.periodic_checks {
            fx.set_timer(Timer::Rebalance, fx.settings.rebalance_interval);
        }
        controller
    }

    /// Publishes a change to the settings on which the ELR depends.
    pub(super) fn apply_settings(&mut self, fx: &mut Fx<'_>) {
        if self.partition.apply_elr_settings(fx) {
            fx.because(rule(12));
            self.publish(fx);
        }
    }

    fn is_alive(&self, broker: u8, fx: &Fx<'_>) -> bool {
        let is_valid = |session: &Session| !session.registration.fenced && fx.now < session.expires_at(fx.settings);
        self.sessions.get(usize::from(broker)).is_some_and(is_valid)
    }

    /// Updates a broker's registration, and persists it if it has changed.
    fn register(&mut self, broker: u8, registration: Registration, fx: &mut Fx<'_>) {
        let previous = std::mem::replace(&mut self.sessions[usize::from(broker)].registration, registration);
        if previous != registration {
            self.last_write = fx.persist(Record::Register(broker, registration));
        }
    }

    /// The times of the leader's last heartbeat and of its session expiry, or `None` if the partition has no leader.
    pub(super) fn leader_session_window(&self, settings: &KafkaSettings) -> Option<(Micros, Micros)> {
        let session = self.sessions.get(usize::from(self.partition.leader)).filter(|_| self.partition.leader != 0)?;
        Some((session.last_heartbeat, session.expires_at(settings)))
    }

    /// Sets the timer for the earliest session expiry.
    fn schedule_expiry(&self, fx: &mut Fx<'_>) {
        let expiries = self.sessions.iter().skip(1).map(|session| session.expires_at(fx.settings));
        if let Some(next) = expiries.filter(|&expiry| expiry > fx.now).min() {
            fx.set_timer(Timer::Heartbeat, (next - fx.now).max(MILLISECOND));
        }
    }

    /// Persists the partition state under a new version, then sends it to every broker.
    fn publish(&mut self, fx: &mut Fx<'_>) {
        self.partition.version += 1;
        self.last_write = fx.persist(Record::UpdatePartition(self.partition));
        for broker in fx.topology.nodes() {
            self.send_state(broker, fx);
        }
        let preferred_leads = self.partition.leader == 1;
        if fx.settings.auto_rebalance && !preferred_leads && !fx.is_running(Timer::Rebalance) {
            fx.set_timer(Timer::Rebalance, fx.settings.rebalance_interval);
        }
    }

    fn send_state(&self, to: ProcessId, fx: &mut Fx<'_>) {
        let incarnation = self.sessions[usize::from(to.number())].registration.incarnation;
        let dead = (1..=fx.topology.nodes).filter(|&broker| !self.is_alive(broker, fx));
        let fenced = dead.fold(0, |mask, broker| mask | 1 << broker);
        fx.send_after(self.last_write, to, Message::LeaderAndIsr { partition: self.partition, incarnation, fenced });
    }

    pub(super) fn on_message(&mut self, from: ProcessId, message: &Message, fx: &mut Fx<'_>) {
        match *message {
            Message::Heartbeat { partition, incarnation, wants_shutdown, clean_shutdown } => {
                // The settings may have changed while the controller was paused.
                self.apply_settings(fx);
                if self.admit(from, incarnation, clean_shutdown, fx) {
                    match wants_shutdown || self.sessions[usize::from(from.number())].shut_down == Some(incarnation) {
                        true => self.shut_down_broker(from, incarnation, fx),
                        false => self.on_heartbeat(from, partition, incarnation, fx),
                    }
                }
            }
            Message::AlterIsr { leader_epoch, version, isr } => self.on_alter_isr(from, leader_epoch, version, isr, fx),
            _ => fx.ignore(Reason("not_for_the_controller")),
        }
    }

    /// Whether a heartbeat from the broker that booted at `incarnation` counts. A restarted broker can't register until
    /// its previous session has ended, and leaves the ELR unless that session ended in a clean shutdown.
    fn admit(&mut self, from: ProcessId, incarnation: Micros, clean_shutdown: Option<Micros>, fx: &mut Fx<'_>) -> bool {
        fx.because(rule(1));
        let session = self.sessions[usize::from(from.number())];
        let registered = session.registration.incarnation;
        if registered.is_some_and(|registered| registered != incarnation) {
            let outlasts_shutdown = fx.settings.periodic_checks
                && session.shut_down == registered
                && fx.now <= session.last_heartbeat + fx.settings.session_timeout;
            if outlasts_shutdown || self.is_alive(from.number(), fx) {
                fx.ignore(Reason("its_earlier_life_is_registered"));
                return false;
            }
            self.expire_sessions(fx);
            if clean_shutdown != registered && self.partition.remove_from_elr(from.number(), fx) {
                self.publish(fx);
            }
            fx.because(rule(1));
        }
        true
    }

    /// Fences a broker that wants to shut down, without waiting for its session to expire.
    fn shut_down_broker(&mut self, from: ProcessId, incarnation: Micros, fx: &mut Fx<'_>) {
        fx.because(rule(11));
        let (broker, version) = (from.number(), self.partition.version);
        self.sessions[usize::from(broker)].shut_down = Some(incarnation);
        if fx.settings.periodic_checks {
            self.sessions[usize::from(broker)].last_heartbeat = fx.now;
        }
        let registration = Registration { incarnation: Some(incarnation), fenced: true };
        let previous = std::mem::replace(&mut self.sessions[usize::from(broker)].registration, registration);
        self.remove_dead_brokers(fx);
        // As in `expire_sessions`, the partition state goes to disk first.
        if previous != registration {
            self.last_write = fx.persist(Record::Register(broker, registration));
        }
        if self.partition.version == version {
            self.send_state(from, fx);
        }
    }

    /// Renews a broker's session and elects a leader if there is none. `reported` is the broker's latest
    /// partition state, and `incarnation` is its boot time.
    fn on_heartbeat(&mut self, from: ProcessId, reported: PartitionState, incarnation: Micros, fx: &mut Fx<'_>) {
        let was_fenced = !self.is_alive(from.number(), fx);
        self.sessions[usize::from(from.number())].last_heartbeat = fx.now;
        self.register(from.number(), Registration { incarnation: Some(incarnation), fenced: false }, fx);
        if !fx.is_running(Timer::Heartbeat) {
            self.schedule_expiry(fx);
        }
        if reported.revision() > self.partition.revision() {
            // The controller lost its disk, so recover the partition state from the broker.
            self.partition = PartitionState { controller_epoch: reported.controller_epoch + 1, ..reported };
            return self.publish(fx);
        }
        self.send_state(from, fx);
        if self.partition.leader == 0 {
            self.elect_leader(fx);
        } else if was_fenced && self.partition.leader != from.number() {
            // The leader may now add this broker to the ISR.
            self.send_state(ProcessId::Node(self.partition.leader), fx);
        }
    }

    /// Handles a leader's request to set the ISR to `isr`, a bit mask of broker ids. `leader_epoch` and `version`
    /// must be current. Even a rejected `isr` then bumps the version, which invalidates older requests.
    fn on_alter_isr(&mut self, from: ProcessId, leader_epoch: u32, version: u64, isr: u32, fx: &mut Fx<'_>) {
        fx.because(rule(6));
        let current = (self.partition.leader, self.partition.leader_epoch, self.partition.version);
        if current != (from.number(), leader_epoch, version) {
            fx.ignore(Reason("decided_otherwise_since"));
            return self.send_state(from, fx);
        }
        let all_alive = (1..=fx.topology.nodes).all(|broker| isr & 1 << broker == 0 || self.is_alive(broker, fx));
        if all_alive && isr & 1 << from.number() != 0 {
            self.partition.set_isr(isr);
        } else {
            fx.ignore(Reason("a_member_is_dead"));
        }
        self.publish(fx);
    }

    /// Fences the brokers whose sessions have expired.
    pub(super) fn expire_sessions(&mut self, fx: &mut Fx<'_>) {
        self.schedule_expiry(fx);
        fx.because(rule(2));
        self.remove_dead_brokers(fx);
        // The partition state goes to disk first, so a restarted controller never finds a fenced leader.
        for broker in 1..=fx.topology.nodes {
            if !self.is_alive(broker, fx) {
                let registration = self.sessions[usize::from(broker)].registration;
                self.register(broker, Registration { fenced: true, ..registration }, fx);
            }
        }
    }

    /// Removes brokers without a session from the ISR and replaces a dead leader.
    fn remove_dead_brokers(&mut self, fx: &mut Fx<'_>) {
        let leader = self.partition.leader;
        let dead_followers: Vec<u8> = (1..=fx.topology.nodes)
            .filter(|&broker| self.partition.is_in_sync(broker) && broker != leader && !self.is_alive(broker, fx))
            .collect();
        let leader_is_dead = leader != 0 && !self.is_alive(leader, fx);
        for &broker in &dead_followers {
            // Keep the last ISR member, unless the ELR records that it has every committed record.
            if self.partition.isr.count_ones() > 1 || self.partition.tracks_elr() {
                self.partition.set_isr(self.partition.isr & !(1 << broker));
            }
        }
        if fx.settings.zookeeper_mode && leader != 0 && !leader_is_dead && !dead_followers.is_empty() {
            // Kafka 3.9, `ZkReplicaStateMachine.doRemoveReplicasFromIsr`.
            self.partition.leader_epoch += dead_followers.len() as u32;
            self.partition.shrink_epochs += dead_followers.len() as u32;
            fx.note(Note::EpochRaised { epoch: self.partition.leader_epoch.into() });
        }
        if leader_is_dead {
            if self.partition.tracks_elr() {
                self.partition.set_isr(self.partition.isr & !(1 << leader));
            }
            return self.elect_leader(fx);
        }
        if !dead_followers.is_empty() && leader != 0 {
            self.publish(fx);
        }
    }

    /// Moves leadership back to the preferred leader, broker 1, if it is alive and in the ISR, or retries later.
    pub(super) fn rebalance(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(3));
        let is_eligible = self.partition.is_in_sync(1) && self.is_alive(1, fx);
        if fx.settings.auto_rebalance && is_eligible && !matches!(self.partition.leader, 0 | 1) {
            self.elect_leader(fx);
        }
        if fx.settings.has_schedule() || fx.settings.auto_rebalance && self.partition.leader != 1 {
            fx.set_timer(Timer::Rebalance, fx.settings.rebalance_interval);
        }
    }

    /// Appoints the first live ISR member, ELR member or last known leader. Without one, holds an
    /// unclean election or goes offline.
    fn elect_leader(&mut self, fx: &mut Fx<'_>) {
        let broker_count = fx.topology.nodes;
        let old_leader = self.partition.leader;
        let is_eligible =
            |broker: u8| self.partition.is_in_sync(broker) || fx.settings.switches.contains(Switch::SkipIsrCheck);
        let clean_choice = (1..=broker_count).find(|&broker| is_eligible(broker) && self.is_alive(broker, fx));
        let unclean_choice =
            (1..=broker_count).find(|&broker| self.is_alive(broker, fx)).filter(|_| fx.settings.unclean_election);
        let fallbacks = if self.partition.isr == 0 { self.partition.fallback_leaders() } else { 0 };
        let fallback_choice =
            (1..=broker_count).find(|&broker| fallbacks & 1 << broker != 0 && self.is_alive(broker, fx));
        let next = clean_choice.or(fallback_choice).or(unclean_choice).unwrap_or(0);
        if next == 0 && old_leader == 0 {
            return fx.ignore(Reason("nobody_in_sync_lives"));
        }
        self.partition.leader = next;
        self.partition.last_leader = if next == 0 && self.partition.tracks_elr() { old_leader } else { 0 };
        self.partition.leader_epoch +=
            u32::from(!fx.settings.switches.contains(Switch::ReuseLeaderEpoch) || old_leader == 0);
        if clean_choice.is_some() {
            fx.because(rule(3));
            // Remove the dead leader from the ISR, which still contains its successor.
            if old_leader != 0 && old_leader != next && !self.is_alive(old_leader, fx) {
                self.partition.set_isr(self.partition.isr & !(1 << old_leader));
            }
        } else if fallback_choice.is_some() {
            let (leader, epoch) = (ProcessId::Node(next), self.partition.leader_epoch.into());
            if self.partition.is_in_elr(next) {
                fx.because(rule(12));
                fx.note(Note::AppointedFromElr { leader, epoch });
            } else {
                fx.because(rule(13));
                fx.note(Note::AppointedLastKnown { leader, epoch });
            }
            self.partition.set_isr(1 << next);
        } else if next != 0 {
            fx.because(rule(4));
            (self.partition.isr, self.partition.elr) = (1 << next, 0);
            self.partition.unclean_elections += 1;
            fx.note(Note::AppointedUncleanly {
                leader: ProcessId::Node(next),
                epoch: self.partition.leader_epoch.into(),
            });
        } else {
            fx.because(rule(5));
        }
        let epoch = self.partition.leader_epoch.into();
        match next {
            0 => fx.note(Note::AppointedNobody { epoch }),
            _ => fx.note(Note::Appointed { leader: ProcessId::Node(next), epoch }),
        }
        self.publish(fx);
    }

    /// Handles an operator's request to move leadership to `to`, or to any other live ISR member.
    pub(super) fn transfer_leadership(&mut self, to: Option<ProcessId>, fx: &mut Fx<'_>) {
        let is_eligible = |broker: &u8| self.partition.is_in_sync(*broker) && self.is_alive(*broker, fx);
        let target = match to {
            Some(node) => Some(node.number()).filter(is_eligible),
            None => (1..=fx.topology.nodes).filter(is_eligible).find(|&broker| broker != self.partition.leader),
        };
        let Some(next) = target else { return fx.ignore(Reason("nobody_in_sync_lives")) };
        if next == self.partition.leader {
            return fx.ignore(Reason("leads_already"));
        }
        fx.because(rule(3));
        self.partition.leader = next;
        self.partition.leader_epoch += 1;
        fx.note(Note::Appointed { leader: ProcessId::Node(next), epoch: self.partition.leader_epoch.into() });
        self.publish(fx);
    }
}
