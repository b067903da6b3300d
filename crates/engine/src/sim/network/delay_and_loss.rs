//! The network model: decides the latency, loss and duplication of each message on each link.

use super::tcp::{Backoff, MIN_RTO};
use crate::settings_table;
use crate::sim::cluster::term_and_role::Role;
use crate::sim::faults::slow_disk::DISK_LATENCY_BOUNDS;
use crate::sim::protocol::Transport;
use crate::sim::rng::link_stream;
use crate::sim::{HOUR, LinkConfig, LossReason, MILLISECOND, Micros, Pcg, ProcessId, SECOND, Settings, Topology};

/// Default latency and failure rates for all links and disks.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct NetworkConfig {
    /// Inclusive bounds of the uniformly distributed one-way latency, which is at least 1 µs.
    pub latency: (Micros, Micros),
    /// Probability, in parts per million, that a message takes `tail_latency` instead of `latency`.
    pub tail_probability: u32,
    pub tail_latency: (Micros, Micros),
    pub loss: u32,
    pub duplicate: u32,
    /// Bounds of the disk write latency. `(0, 0)` makes writes instant.
    pub disk_latency: (Micros, Micros),
    pub transport: NetworkTransport,
    /// Whether `NetworkTransport::Preset` means TCP. A scenario sets this when it opens.
    pub preset_uses_tcp: bool,
}

/// How the protocol's messages travel.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NetworkTransport {
    /// Each link uses the `Transport` that the protocol asks for, and works again as soon as it heals.
    Datagram,
    Tcp,
    /// As the protocol's preset says.
    Preset,
}

impl NetworkConfig {
    /// Whether all the protocol's messages travel over TCP, whichever `Transport` the protocol asks for.
    #[inline]
    pub fn is_tcp(&self) -> bool {
        self.transport == NetworkTransport::Tcp || self.transport == NetworkTransport::Preset && self.preset_uses_tcp
    }

    /// The key of the `loss` setting.
    pub const LOSS_KEY: u8 = 3;
    pub(crate) const LATENCY_KEY: u8 = 0;
    pub(crate) const TAIL_KEY: u8 = 1;
    pub(crate) const DISK_KEY: u8 = 5;
}

impl Default for NetworkConfig {
    fn default() -> NetworkConfig {
        NetworkConfig {
            latency: (10 * MILLISECOND, 20 * MILLISECOND),
            tail_probability: 0,
            tail_latency: (200 * MILLISECOND, 400 * MILLISECOND),
            loss: 0,
            duplicate: 0,
            disk_latency: (0, 0),
            transport: NetworkTransport::Preset,
            preset_uses_tcp: false,
        }
    }
}

impl Settings for NetworkConfig {
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[("near", NetworkConfig::default)];

    settings_table! {
        [0, "latency"] latency: Range(1..=60 * SECOND);
        [1, "tail_chance"] tail_probability: Probability;
        [2, "tail_latency"] tail_latency: Range(1..=HOUR);
        [3, "loss"] loss: Probability;
        [4, "duplicate"] duplicate: Probability;
        [5, "disk"] disk_latency: Range(DISK_LATENCY_BOUNDS);
        [6, "transport"] transport: Choice(
            &["datagram", "tcp", "preset"],
            [NetworkTransport::Datagram, NetworkTransport::Tcp, NetworkTransport::Preset]
        );
    }
}

/// A directed link between two processes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Link {
    pub(super) rng: Pcg,
    /// Number of messages sent on this link.
    pub sent: u32,
    pub cut: bool,
    pub overrides: LinkConfig,
    /// The latest arrival scheduled on the connection. Later messages can't arrive before it.
    last_arrival: Micros,
    pub(super) backoff: Option<Backoff>,
    pub(super) peak_backlog: u16,
    /// The longest transit that the journal has seen since a latency last changed. Shorter ones tell it nothing new.
    pub(in crate::sim) journaled_transit: Micros,
}

/// The network's decision on whether and when one message arrives.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Delivery {
    Arrives(Micros),
    /// The message arrives, after its connection has resent a lost packet.
    Resent(Micros),
    /// The message arrives twice, at these times.
    Duplicated(Micros, Micros),
    Lost(LossReason),
    /// The message is held until its link heals or TCP retransmits it.
    Stalled,
}

impl Link {
    /// Decides whether and when a message sent at `now` arrives. `now` includes any injected delay.
    fn plan_delivery(&mut self, config: &NetworkConfig, transport: Transport, now: Micros) -> Delivery {
        let latency = self.overrides.latency.unwrap_or(config.latency);
        let loss = self.overrides.loss.unwrap_or(config.loss);
        match transport {
            Transport::Datagram => {
                if self.cut {
                    return Delivery::Lost(LossReason::LinkCut);
                }
                if self.rng.bernoulli(loss) {
                    return Delivery::Lost(LossReason::Random);
                }
                let first = now + sample_latency(&mut self.rng, latency, config);
                if self.rng.bernoulli(config.duplicate) {
                    return Delivery::Duplicated(first, now + sample_latency(&mut self.rng, latency, config));
                }
                Delivery::Arrives(first)
            }
            Transport::Connection => {
                if self.cut || self.backoff.is_some() {
                    return Delivery::Stalled;
                }
                let arrives_at = now + sample_latency(&mut self.rng, latency, config);
                if !config.is_tcp() && self.rng.bernoulli(loss) {
                    return Delivery::Resent(self.arrive_in_order(arrives_at + MIN_RTO, config));
                }
                Delivery::Arrives(self.arrive_in_order(arrives_at, config))
            }
        }
    }

    /// Over TCP, no two messages share an arrival time, so their order never depends on the event queue's.
    fn arrive_in_order(&mut self, earliest: Micros, config: &NetworkConfig) -> Micros {
        self.last_arrival = earliest.max(self.last_arrival + Micros::from(config.is_tcp()));
        self.last_arrival
    }
}

/// The directed links between all processes.
#[derive(Clone, Debug)]
pub struct Network {
    pub topology: Topology,
    pub config: NetworkConfig,
    links: Vec<Link>,
    /// The groups of the latest partition, for rendering. Empty once all links are healed.
    pub groups: Vec<Vec<ProcessId>>,
    /// Isolated processes and their roles at the time, in the order in which they were isolated.
    pub isolated: Vec<(ProcessId, Role)>,
    /// Number of directed links that are cut.
    pub cut_count: u32,
    /// The sum of each link's longest TCP backlog so far.
    pub(super) peak_backlog: usize,
}

impl Network {
    pub fn new(topology: Topology, config: NetworkConfig, seed: u64) -> Network {
        let mut network = Network {
            topology,
            config,
            links: Vec::new(),
            groups: Vec::new(),
            isolated: Vec::new(),
            cut_count: 0,
            peak_backlog: 0,
        };
        network.reset(seed);
        network
    }

    pub(crate) fn reset(&mut self, seed: u64) {
        let topology = self.topology;
        self.links.clear();
        for from in topology.all() {
            self.links.extend(topology.all().map(|to| Link {
                rng: link_stream(seed, from.code(), to.code()),
                sent: 0,
                cut: false,
                overrides: LinkConfig::default(),
                last_arrival: 0,
                backoff: None,
                peak_backlog: 0,
                journaled_transit: 0,
            }));
        }
        self.groups.clear();
        self.isolated.clear();
        self.cut_count = 0;
        self.peak_backlog = 0;
    }

    pub(crate) fn reseed(&mut self, seed: u64) {
        let topology = self.topology;
        let endpoints = topology.all().flat_map(|from| topology.all().map(move |to| (from, to)));
        for ((from, to), link) in endpoints.zip(&mut self.links) {
            link.rng = link_stream(seed, from.code(), to.code());
        }
    }

    fn index(&self, from: ProcessId, to: ProcessId) -> usize {
        self.topology.slot(from) * self.topology.slot_count() + self.topology.slot(to)
    }

    pub fn link(&self, from: ProcessId, to: ProcessId) -> &Link {
        &self.links[self.index(from, to)]
    }

    pub(in crate::sim) fn forget_journaled_transits(&mut self) {
        self.links.iter_mut().for_each(|link| link.journaled_transit = 0);
    }

    pub(crate) fn link_mut(&mut self, from: ProcessId, to: ProcessId) -> &mut Link {
        let index = self.index(from, to);
        &mut self.links[index]
    }

    /// The shortest and longest one-way latency of a directed link, apart from latency spikes.
    pub fn latency(&self, from: ProcessId, to: ProcessId) -> (Micros, Micros) {
        self.link(from, to).overrides.latency.unwrap_or(self.config.latency)
    }

    /// Whether the link is cut in this direction.
    pub fn is_cut(&self, from: ProcessId, to: ProcessId) -> bool {
        self.link(from, to).cut
    }

    /// Whether a cut keeps messages from passing in this direction. Over TCP, so does a cut in the other direction, and
    /// a healed one until the next retransmission.
    pub fn is_blocked(&self, from: ProcessId, to: ProcessId) -> bool {
        self.is_severed(from, to) || self.link(from, to).backoff.is_some_and(|backoff| backoff.follows_cut)
    }

    /// Whether messages can pass between two processes in both directions.
    #[inline]
    pub fn is_linked(&self, one: ProcessId, other: ProcessId) -> bool {
        let is_open = |link: &Link| !link.cut && link.backoff.is_none_or(|backoff| !backoff.follows_cut);
        is_open(self.link(one, other)) && is_open(self.link(other, one))
    }

    /// Whether neither direction of a link is cut.
    pub fn is_intact(&self, one: ProcessId, other: ProcessId) -> bool {
        !self.is_cut(one, other) && !self.is_cut(other, one)
    }

    /// Whether `process` is cut off from the rest of `group` in both directions. False if it is the only member.
    pub fn separates(&self, process: ProcessId, group: impl Iterator<Item = ProcessId>) -> bool {
        let mut others = group.filter(|&other| other != process).peekable();
        others.peek().is_some() && others.all(|other| self.is_cut(process, other) && self.is_cut(other, process))
    }

    /// Whether a directed link is cut or has 100% packet loss.
    pub(crate) fn drops_everything(&self, from: ProcessId, to: ProcessId) -> bool {
        self.is_cut(from, to) || self.loss_rate(from, to) >= 1_000_000
    }

    /// The share of this link's packets that are lost at random, in parts per million.
    pub(crate) fn loss_rate(&self, from: ProcessId, to: ProcessId) -> u32 {
        self.link(from, to).overrides.loss.unwrap_or(self.config.loss)
    }

    /// Cuts or restores a directed link. Returns true if its state changed.
    pub(crate) fn set_cut(&mut self, from: ProcessId, to: ProcessId, cut: bool) -> bool {
        let link = self.link_mut(from, to);
        if link.cut == cut {
            return false;
        }
        link.cut = cut;
        self.cut_count = if cut { self.cut_count + 1 } else { self.cut_count - 1 };
        true
    }

    /// Decides whether and when a message arrives, and also returns its sequence number on the link. `now` includes any
    /// injected delay.
    pub(crate) fn plan_delivery(
        &mut self,
        from: ProcessId,
        to: ProcessId,
        via: Transport,
        now: Micros,
    ) -> (Delivery, u32) {
        let index = self.index(from, to);
        let link = &mut self.links[index];
        link.sent += 1;
        (link.plan_delivery(&self.config, via, now), link.sent)
    }

    /// Draws whether a link loses one message, for the app, which schedules its own.
    pub(in crate::sim) fn loses_message(&mut self, from: ProcessId, to: ProcessId) -> bool {
        let loss = self.loss_rate(from, to);
        self.is_cut(from, to) || self.link_mut(from, to).rng.bernoulli(loss)
    }

    /// Draws the latency of such a message, if it meets a latency spike.
    pub(in crate::sim) fn latency_spike(&mut self, from: ProcessId, to: ProcessId) -> Option<Micros> {
        let NetworkConfig { tail_probability, tail_latency: (low, high), .. } = self.config;
        let rng = &mut self.link_mut(from, to).rng;
        rng.bernoulli(tail_probability).then(|| rng.between(low, high))
    }

    /// Draws whether such a message arrives twice.
    pub(in crate::sim) fn duplicates_message(&mut self, from: ProcessId, to: ProcessId) -> bool {
        let probability = self.config.duplicate;
        self.link_mut(from, to).rng.bernoulli(probability)
    }

    /// Picks the arrival time of the next message on a connection, preserving FIFO order.
    pub(crate) fn reserve_arrival(&mut self, from: ProcessId, to: ProcessId, now: Micros) -> Micros {
        let config = self.config;
        let link = self.link_mut(from, to);
        let latency = link.overrides.latency.unwrap_or(config.latency);
        let arrives_at = now + sample_latency(&mut link.rng, latency, &config);
        link.arrive_in_order(arrives_at, &config)
    }

    /// Prevents later messages on a connection from arriving before `at`.
    pub(crate) fn hold_until(&mut self, from: ProcessId, to: ProcessId, at: Micros) {
        let link = self.link_mut(from, to);
        link.last_arrival = link.last_arrival.max(at);
    }
}

/// The directed links from each of `senders` to each of `receivers`, and back if `both` is set. No link is listed
/// twice, and none leads from a process to itself.
pub fn links_between(senders: &[ProcessId], receivers: &[ProcessId], both: bool) -> Vec<(ProcessId, ProcessId)> {
    let mut links = Vec::new();
    for &from in senders {
        for &to in receivers.iter().filter(|&&to| to != from) {
            links.push((from, to));
            let is_listed_anyway = senders.contains(&to) && receivers.contains(&from);
            if both && !is_listed_anyway {
                links.push((to, from));
            }
        }
    }
    links
}

fn sample_latency(rng: &mut Pcg, latency: (Micros, Micros), config: &NetworkConfig) -> Micros {
    let (low, high) = if rng.bernoulli(config.tail_probability) { config.tail_latency } else { latency };
    rng.between(low, high).max(1)
}
