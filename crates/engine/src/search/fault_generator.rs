//! Generates the random faults that a search injects, singly or in combinations.

use super::target_selection::{pick, pick_in_flight, pick_leaders, pick_node, pick_process, pick_subset, pick_victim};
use crate::sim::{
    DiskConfig, Fault, FlightState, Kernel, MILLISECOND, MembershipChange, MessageSelector, Micros, Pcg, ProcessId,
    ResumeOrder, ShortText, Status, Target,
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Pattern {
    Campaign,
    Crash,
    Restart,
    /// Crashes and immediately restarts a node, which loses its volatile state.
    Reboot,
    /// Reboots a node and makes it start an election.
    RebootAndCampaign,
    /// Reboots several nodes at once.
    RebootMany,
    Write,
    /// Sends a leader more client writes than fit in one replication message, often after isolating it.
    WriteBurst,
    Read,
    ReadAnyNode,
    Partition,
    /// Partitions the cluster and makes one node start an election.
    PartitionAndCampaign,
    /// Isolates the leader, reboots all other nodes and makes one of them start an election.
    DeposeLeader,
    CutOneWay,
    Heal,
    Delay,
    Duplicate,
    Drop,
    /// Delays all future messages to one process.
    DelayInbound,
    /// Isolates a node that has messages in flight to it, and may delay those messages.
    IsolateReceiver,
    SlowDisk,
    /// Makes every process's disk slow or, if any disk is slow already, restores normal write latency on all.
    SlowDisks,
    Pause,
    Resume,
    StepDown,
    Transfer,
    ClockDrift,
    AddMember,
    RemoveMember,
    /// Adds and removes several voters at once.
    ReplaceVoters,
}

/// The kinds of fault that the search draws from, in groups: (probability in ppm that a search round uses the group,
/// [(kind of fault, relative weight)]). Omitting groups (swarm testing) finds bugs that only show on a calm network or
/// with slow disks, for example.
const PATTERN_GROUPS: &[(u32, &[(Pattern, u32)])] = {
    use Pattern::*;
    &[
        (1_000_000, &[(Campaign, 4), (Crash, 3), (Restart, 4), (Reboot, 3), (RebootAndCampaign, 2), (RebootMany, 1)]),
        (800_000, &[(Write, 5), (Read, 3)]),
        (300_000, &[(WriteBurst, 4)]),
        (650_000, &[(Partition, 4), (PartitionAndCampaign, 6), (DeposeLeader, 2), (CutOneWay, 2), (Heal, 3)]),
        (450_000, &[(Delay, 5), (Duplicate, 2), (Drop, 3), (DelayInbound, 2), (IsolateReceiver, 3)]),
        (350_000, &[(SlowDisk, 3), (SlowDisks, 2)]),
        (300_000, &[(Pause, 3), (Resume, 4)]),
        (200_000, &[(StepDown, 2), (Transfer, 2)]),
        (100_000, &[(ClockDrift, 2)]),
    ]
};

/// The membership changes (add, remove or replace) that the search can inject, each with its relative weight in the
/// random draw. Used in every search round if membership changes are enabled.
const MEMBERSHIP_PATTERNS: &[(Pattern, u32)] =
    &[(Pattern::AddMember, 5), (Pattern::RemoveMember, 4), (Pattern::ReplaceVoters, 2)];

/// Lets the search send a client read to any node. The number is the read's relative weight in the random draw. Used in
/// every search round if followers may serve reads.
const FOLLOWER_READ_PATTERNS: &[(Pattern, u32)] = &[(Pattern::ReadAnyNode, 3)];

/// The ID of the only action that the search injects only on request: erasing a disk, which few guarantees survive.
const OPT_IN_ACTION: &str = "wipe";
/// IDs of the actions that every counterexample search may inject: client requests and healing the network.
const ALWAYS_ALLOWED: [&str; 4] = ["request", "requests", "read", "heal"];
/// Number of concurrent client writes in a burst.
const BURST_SIZE: u16 = 70;
/// If the search is restricted to at most this many actions (not counting `ALWAYS_ALLOWED`), every round uses all of
/// `PATTERN_GROUPS`, not a random subset.
const SMALL_ACTION_SET: usize = 8;
/// Maximum attempts to draw a fault pattern that consists only of allowed actions. After that, no fault is injected.
const MAX_DRAWS: usize = 8;

/// Draws random faults for one search round from a weighted set of fault patterns.
#[derive(Clone, Debug)]
pub struct FaultGenerator {
    patterns: Vec<Pattern>,
    /// IDs of the allowed actions. Empty means all but `OPT_IN_ACTION`.
    allowed: Vec<&'static str>,
}

impl FaultGenerator {
    pub fn new(allowed: &[&'static str], change_members: bool, follower_reads: bool, rng: &mut Pcg) -> FaultGenerator {
        let mut patterns = Vec::new();
        let mut add = |group: &[(Pattern, u32)]| {
            group.iter().for_each(|&(pattern, weight)| patterns.extend(std::iter::repeat_n(pattern, weight as usize)));
        };
        let chosen = allowed.iter().filter(|action| !ALWAYS_ALLOWED.contains(action)).count();
        let use_all_groups = !allowed.is_empty() && chosen <= SMALL_ACTION_SET;
        for (probability_ppm, group) in PATTERN_GROUPS {
            if rng.bernoulli(*probability_ppm) || use_all_groups {
                add(group);
            }
        }
        if change_members {
            add(MEMBERSHIP_PATTERNS);
        }
        if follower_reads {
            add(FOLLOWER_READ_PATTERNS);
        }
        FaultGenerator { patterns, allowed: allowed.to_vec() }
    }

    /// Faults to inject at time zero: usually slow disks if this search round uses them, and otherwise none.
    pub(crate) fn initial_faults(&self, kernel: &Kernel, rng: &mut Pcg) -> Vec<Fault> {
        let slow_disks = self.patterns.contains(&Pattern::SlowDisks) && rng.bernoulli(700_000);
        self.filter_allowed(if slow_disks { expand(Pattern::SlowDisks, kernel, rng) } else { None })
    }

    /// Draws the next faults to inject together. Empty if the drawn pattern does not apply to the current state.
    pub(crate) fn next_faults(&self, kernel: &Kernel, rng: &mut Pcg) -> Vec<Fault> {
        let draws = if self.allowed.is_empty() { 1 } else { MAX_DRAWS };
        let mut drawn = (0..draws).map(|_| {
            let pattern = self.patterns[rng.between(0, self.patterns.len() as u64 - 1) as usize];
            self.filter_allowed(expand(pattern, kernel, rng))
        });
        drawn.find(|faults| !faults.is_empty()).unwrap_or_default()
    }

    fn filter_allowed(&self, faults: Option<Vec<Fault>>) -> Vec<Fault> {
        faults.filter(|faults| faults.iter().all(|fault| self.allows(fault.id()))).unwrap_or_default()
    }

    fn allows(&self, action: &str) -> bool {
        match self.allowed.as_slice() {
            [] => action != OPT_IN_ACTION,
            allowed => allowed.contains(&action) || ALWAYS_ALLOWED.contains(&action),
        }
    }
}

/// Turns `pattern`, a kind of fault such as "reboot a node", into concrete faults with randomly chosen targets. Returns
/// `None` if there is no suitable target.
fn expand(pattern: Pattern, kernel: &Kernel, rng: &mut Pcg) -> Option<Vec<Fault>> {
    let is_up = |process| kernel.is_up(process);
    let has_status = |status| move |process| kernel.statuses[kernel.topology.slot(process)] == status;
    let reboot = |target| [Fault::Crash(target), Fault::Restart(target)];
    let read = |target| Fault::Read(ShortText::new("x").unwrap_or_default(), target);
    let slow_disk =
        |process, latency| Fault::SlowDisk(Target::Process(process), DiskConfig { latency, ..Default::default() });
    let to_target = |process: Option<ProcessId>| process.map(Target::Process);
    Some(match pattern {
        Pattern::Campaign => vec![Fault::TimeoutNow(to_target(pick_node(kernel, rng, is_up))?)],
        Pattern::Crash => vec![Fault::Crash(to_target(pick_victim(kernel, rng))?)],
        Pattern::Restart => vec![Fault::Restart(to_target(pick_node(kernel, rng, has_status(Status::Down)))?)],
        Pattern::Reboot => reboot(to_target(pick_victim(kernel, rng))?).into(),
        Pattern::RebootAndCampaign => {
            let target = to_target(pick_victim(kernel, rng))?;
            vec![Fault::Crash(target), Fault::Restart(target), Fault::TimeoutNow(target)]
        }
        Pattern::RebootMany => pick_subset(kernel, rng).into_iter().flat_map(reboot).collect(),
        Pattern::Write => {
            let value = ShortText::new(&format!("w{}", kernel.clients.count() + 1)).unwrap_or_default();
            pick_leaders(kernel, rng).into_iter().map(|process| Fault::Write(value, Target::Process(process))).collect()
        }
        Pattern::WriteBurst => {
            let target = to_target(pick_leaders(kernel, rng).pop())?;
            let burst = Fault::ConcurrentWrites(BURST_SIZE, target);
            if rng.bernoulli(500_000) { heal_then(kernel, [Fault::Isolate(target), burst]) } else { vec![burst] }
        }
        Pattern::Read => pick_leaders(kernel, rng).into_iter().map(Target::Process).map(read).collect(),
        Pattern::ReadAnyNode => vec![read(to_target(pick_node(kernel, rng, is_up))?)],
        Pattern::Partition => heal_then(kernel, [Fault::Partition(vec![Vec::new(), pick_subset(kernel, rng)])]),
        Pattern::PartitionAndCampaign => {
            let separated = pick_subset(kernel, rng);
            let target = pick_node(kernel, rng, |node| is_up(node) && !separated.contains(&Target::Process(node)));
            heal_then(kernel, [Fault::Partition(vec![Vec::new(), separated]), Fault::TimeoutNow(to_target(target)?)])
        }
        Pattern::DeposeLeader => {
            let old_leader = pick_leaders(kernel, rng).pop()?;
            let others = kernel.topology.nodes().filter(|&node| node != old_leader);
            let target = pick_node(kernel, rng, |process| process != old_leader)?;
            let reboots = others.map(Target::Process).flat_map(reboot);
            let isolation = [Fault::Isolate(Target::Process(old_leader))];
            heal_then(kernel, isolation.into_iter().chain(reboots).chain([Fault::TimeoutNow(Target::Process(target))]))
        }
        Pattern::CutOneWay => {
            let from = pick_node(kernel, rng, |_| true)?;
            let to = pick_process(kernel, rng).filter(|&to| to != from)?;
            vec![Fault::CutLink { from: Target::Process(from), to: Target::Process(to), both: false }]
        }
        Pattern::Heal => Some(heal_then(kernel, [])).filter(|healing| !healing.is_empty())?,
        Pattern::Delay => {
            let delay = random_duration(100 * MILLISECOND, 6, rng);
            let selector = pick_in_flight(kernel, rng)?;
            match selector {
                // Sometimes delay all future messages of this kind on the link.
                MessageSelector::Matching { kind, from, to } if rng.bernoulli(200_000) => {
                    vec![Fault::Delay(MessageSelector::All { kind, from, to }, delay)]
                }
                selector => vec![Fault::Delay(selector, delay)],
            }
        }
        Pattern::DelayInbound => {
            let to = to_target(pick_victim(kernel, rng))?;
            let delay = random_duration(100 * MILLISECOND, 5, rng);
            vec![Fault::Delay(MessageSelector::All { kind: None, from: None, to: Some(to) }, delay)]
        }
        Pattern::IsolateReceiver => {
            let in_flight = kernel.flights.iter().filter(|flight| flight.state == FlightState::InFlight);
            let receivers: Vec<ProcessId> =
                in_flight.map(|flight| flight.message.to).filter(|to| to.is_node()).collect();
            // Prefer the leader, which keeps acting on the last messages that it received.
            let leader = pick_leaders(kernel, rng).pop().filter(|leader| receivers.contains(leader));
            let target = to_target(leader.filter(|_| rng.bernoulli(500_000)).or_else(|| pick(&receivers, rng)))?;
            let inbound = MessageSelector::Matching { kind: None, from: None, to: Some(target) };
            let delay = Fault::Delay(inbound, random_duration(100 * MILLISECOND, 5, rng));
            let is_delayed = rng.bernoulli(500_000);
            is_delayed.then_some(delay).into_iter().chain([Fault::Isolate(target)]).collect()
        }
        Pattern::Duplicate => vec![Fault::Duplicate(pick_in_flight(kernel, rng)?)],
        Pattern::Drop => vec![Fault::Drop(pick_in_flight(kernel, rng)?)],
        Pattern::SlowDisk => {
            let target = pick_process(kernel, rng)?;
            let is_slow = kernel.runtimes[kernel.topology.slot(target)].disk.latency.is_some();
            let time = (!is_slow).then(|| random_duration(10 * MILLISECOND, 5, rng)).map(|time| (time, time));
            vec![slow_disk(target, time)]
        }
        Pattern::SlowDisks => {
            let is_slow = kernel.runtimes.iter().any(|runtime| runtime.disk.latency.is_some());
            let time = (!is_slow).then(|| random_duration(10 * MILLISECOND, 4, rng)).map(|time| (time, time));
            kernel.topology.processes().map(|process| slow_disk(process, time)).collect()
        }
        Pattern::Pause => {
            let target = to_target(pick_victim(kernel, rng))?;
            // If isolated, the process sees only old messages when it resumes.
            let isolation = rng.bernoulli(400_000).then_some(Fault::Isolate(target));
            [Fault::Pause(target)].into_iter().chain(isolation).collect()
        }
        Pattern::Resume => {
            let order = if rng.bernoulli(500_000) { ResumeOrder::InboxFirst } else { ResumeOrder::TimersFirst };
            let target = to_target(pick_node(kernel, rng, has_status(Status::Paused)))?;
            // An immediate read exposes stale state.
            let read = rng.bernoulli(500_000).then(|| read(target));
            [Fault::Resume(target, order)].into_iter().chain(read).collect()
        }
        Pattern::StepDown => vec![Fault::Resign(to_target(pick_leaders(kernel, rng).pop())?)],
        Pattern::Transfer => {
            let from = to_target(pick_leaders(kernel, rng).pop())?;
            vec![Fault::Transfer { from, to: to_target(pick_node(kernel, rng, is_up)) }]
        }
        Pattern::AddMember => {
            let target = to_target(pick_node(kernel, rng, |process| !kernel.members.may_vote(process)))?;
            let via = to_target(pick(&pick_leaders(kernel, rng), rng))?;
            let change = if rng.bernoulli(800_000) { MembershipChange::Add } else { MembershipChange::AddLearner };
            vec![Fault::ChangeMember(change, target, via)]
        }
        Pattern::RemoveMember => {
            let is_voter = |process: ProcessId| kernel.members.may_vote(process);
            let victim = pick_victim(kernel, rng).filter(|&process| is_voter(process));
            let target = to_target(victim.or_else(|| pick_node(kernel, rng, is_voter)))?;
            let via = to_target(pick(&pick_leaders(kernel, rng), rng))?;
            vec![Fault::ChangeMember(MembershipChange::Remove, target, via)]
        }
        Pattern::ReplaceVoters => {
            let nodes = pick_subset(kernel, rng).into_iter().filter_map(|target| kernel.resolve(target)).collect();
            vec![Fault::SetVoters(MembershipChange::Replace, nodes, to_target(pick(&pick_leaders(kernel, rng), rng))?)]
        }
        Pattern::ClockDrift => {
            let rate = if rng.bernoulli(500_000) { 200_000 } else { -200_000 };
            vec![Fault::Drift(to_target(pick_node(kernel, rng, |_| true))?, rate)]
        }
    })
}

/// Returns `actions`, preceded by `Fault::Heal` if any link is cut or messages are being dropped or delayed.
fn heal_then(kernel: &Kernel, actions: impl IntoIterator<Item = Fault>) -> Vec<Fault> {
    let is_healthy = kernel.network.cut_count == 0 && kernel.drop_filters.is_empty() && kernel.delay_filters.is_empty();
    (!is_healthy).then_some(Fault::Heal).into_iter().chain(actions).collect()
}

/// Draws a roughly log-uniform duration between `min` and `min << (doublings + 1)`.
pub fn random_duration(min: Micros, doublings: u64, rng: &mut Pcg) -> Micros {
    let scale = min << rng.between(0, doublings);
    let duration = rng.between(scale, 2 * scale);
    // Whole milliseconds keep the script readable.
    duration / MILLISECOND * MILLISECOND
}
