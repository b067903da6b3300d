//! The faults and other actions that buttons, scripts, links and tests inject. `world::actions` applies them.

pub mod descriptions;
pub(crate) mod random_pauses;
pub(crate) mod slow_disk;
mod targets;

use super::request::ShortText;
use super::time::Micros;
use super::{MembershipChange, NodeSet, ProcessId, Value};
use slow_disk::DiskConfig;

/// The process that an action applies to. Roles are resolved when the action runs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Target {
    Process(ProcessId),
    /// The live node that believes it is the leader in the highest term.
    Leader,
    /// A live node other than `Leader` that still believes it is the leader.
    OldLeader,
    /// The lowest-numbered live candidate.
    Candidate,
    /// The lowest-numbered live follower.
    Follower,
    /// The node that most live nodes consider the leader, even if it is down.
    MostFollowed,
}

/// Identifies the `nth` message sent on a directed link, starting at 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct MessageId {
    pub from: ProcessId,
    pub to: ProcessId,
    pub nth: u32,
}

/// Selects the messages that an action applies to.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum MessageSelector {
    /// A single message in flight.
    One(MessageId),
    /// The matching messages in flight (`None` matches any). If there are none, a drop hits the next match.
    Matching { kind: Option<u8>, from: Option<Target>, to: Option<Target> },
    /// Every message with this kind, sender and receiver (`None` matches any) until the network is healed.
    All { kind: Option<u8>, from: Option<Target>, to: Option<Target> },
}

/// Whether a resumed process handles its queued messages or its expired timers first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ResumeOrder {
    /// The seeded RNG decides whether queued messages or expired timers run first.
    Random,
    InboxFirst,
    TimersFirst,
}

/// The group of settings that a `Fault::ChangeSetting` applies to.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum SettingScope {
    /// Protocol settings on all processes.
    Protocol,
    /// Protocol settings on one process.
    Node(ProcessId),
    Network,
    Pauses,
    Workload,
    Store,
}

/// Overrides for one directed link. `None` uses the value from `NetworkConfig`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct LinkConfig {
    pub latency: Option<(Micros, Micros)>,
    /// Loss probability in parts per million.
    pub loss: Option<u32>,
}

/// An action injected into a run: a fault, a recovery, a client request or an admin command.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Fault {
    /// Crashes a process, which loses its memory and unfinished disk writes. Durable state survives.
    Crash(Target),
    /// Starts a crashed process from its durable state.
    Restart(Target),
    /// Crashes the process and erases its disk. No protocol here is safe if the node then rejoins under the same ID.
    Wipe(Target),
    /// Freezes the process without losing state. Expired timers and incoming messages wait until it resumes.
    Pause(Target),
    /// Ends a pause.
    Resume(Target, ResumeOrder),
    /// Cuts a directed link, and the reverse direction too if `both` is set.
    CutLink { from: Target, to: Target, both: bool },
    /// Restores a cut directed link, and the reverse direction too if `both` is set.
    HealLink { from: Target, to: Target, both: bool },
    /// Cuts all links to and from a process.
    Isolate(Target),
    /// Restores all links to and from a process.
    Rejoin(Target),
    /// Cuts all links between the groups. Unlisted processes join the first group, except for the store, which stays
    /// reachable from every group unless it is listed.
    Partition(Vec<Vec<Target>>),
    /// Restores all links and removes drop and delay filters. `LinkConfig` overrides remain.
    Heal,
    /// Overrides a link's latency or loss. An empty `config` restores the defaults.
    ConfigureLink { from: Target, to: Target, both: bool, config: LinkConfig },
    /// Drops the selected messages. On a TCP-like connection, this also resets the connection.
    Drop(MessageSelector),
    /// Delivers the selected messages twice. This affects only datagrams: connections discard duplicates.
    Duplicate(MessageSelector),
    /// Postpones delivery by the given duration.
    Delay(MessageSelector, Micros),
    /// Delivers the messages immediately.
    Deliver(MessageSelector),
    /// Sets the clock drift in parts per million. Positive values make the clock run fast.
    Drift(Target, i32),
    /// Overrides a process's disk latency. An empty `DiskConfig` restores the default.
    SlowDisk(Target, DiskConfig),
    /// A client writes a value, such as `x=1`.
    Write(ShortText, Target),
    /// The given number of clients write at the same instant.
    ConcurrentWrites(u16, Target),
    /// A client reads a key.
    Read(ShortText, Target),
    /// Expires the election timer immediately.
    TimeoutNow(Target),
    /// Transfers leadership to `to`, or to a successor that the protocol chooses.
    Transfer { from: Target, to: Option<Target> },
    /// Makes a leader step down.
    Resign(Target),
    /// Makes a follower forget its leader, like etcd's `ForgetLeader`.
    ForgetLeader(Target),
    /// Adds, promotes or removes the first target. The second target receives the request.
    ChangeMember(MembershipChange, Target, Target),
    /// Replaces the set of voters. The target receives the request.
    SetVoters(MembershipChange, NodeSet, Target),
    /// Changes a setting during the run, given as (group of settings, the setting's `Field::key`, new value).
    ChangeSetting(SettingScope, u8, Value),
}

/// Whether an action was injected by the scenario's script or by the user.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Initiator {
    Script,
    User,
}
