//! The metrics of a run. Each value is an integer: microseconds, a count or a boolean.

/// Placeholder metric value for a run that hit its time limit before the measured event. Sorts after every real value.
pub const CENSORED: u64 = u64::MAX;
/// Placeholder metric value for a run that never reached the script entry that starts measurement.
pub const NOT_STARTED: u64 = u64::MAX - 1;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unit {
    /// A duration in microseconds.
    Time,
    Count,
    /// A yes-or-no outcome, stored as 1 or 0.
    Boolean,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Metric {
    /// Failure detection time: from the start of measurement until any node becomes a candidate or a new leader.
    Detected,
    /// Time from the start of measurement until a new leader is elected.
    NewLeader,
    /// Time from the start of measurement until a quorum of nodes follows a newly elected leader.
    QuorumFollows,
    /// Time from the start of measurement until the shared store accepts a write from a new leader.
    FirstWrite,
    /// Number of terms (or ballots or epochs) started.
    Terms,
    /// Whether electing a leader took more than one term.
    SplitVote,
    /// Number of protocol messages sent, of the kinds in `MeasurementPlan::kind_mask`. Excludes store traffic.
    Messages,
    /// Time without a running leader that a quorum follows.
    Leaderless,
    /// Total length of the outages, as `Availability::outages` defines them.
    Unavailable,
    /// Time during which at least two live nodes acted as leader.
    TwoLeaders,
    /// Whether two live nodes ever acted as leader at once.
    HadTwoLeaders,
    /// Number of times that a node became leader.
    Leaders,
    /// Number of elections. Unlike `Leaders`, it includes those of Bully and Ring in which the leader keeps its role.
    Elections,
    /// Number of writes by leaders that the shared store accepted.
    AcceptedWrites,
    /// Number of writes by leaders that the shared store rejected because of their fencing token.
    RejectedWrites,
    /// Number of writes that the store accepted although they were stale or overwrote another leader's work.
    CorruptedWrites,
    /// Whether two leaders did the same work in the store, such as selling one seat.
    DuplicatedWork,
    /// Time during which a client write was pending and nothing was committed.
    Uncommitted,
    /// Number of client writes that the cluster acknowledged.
    AckedRequests,
    /// Number of client writes that the cluster rejected.
    RejectedRequests,
    /// Number of client writes with an indeterminate outcome: they may or may not have taken effect.
    UnknownRequests,
    /// Number of client writes that got no response.
    UnansweredRequests,
    /// Number of client writes that were acknowledged and then lost.
    LostWrites,
    /// Number of client reads that returned stale data, violating linearizability.
    StaleReads,
}

impl Metric {
    pub const ALL: [Metric; 24] = [
        Metric::Detected,
        Metric::NewLeader,
        Metric::QuorumFollows,
        Metric::FirstWrite,
        Metric::Terms,
        Metric::SplitVote,
        Metric::Messages,
        Metric::Leaderless,
        Metric::Unavailable,
        Metric::TwoLeaders,
        Metric::HadTwoLeaders,
        Metric::Leaders,
        Metric::Elections,
        Metric::AcceptedWrites,
        Metric::RejectedWrites,
        Metric::CorruptedWrites,
        Metric::DuplicatedWork,
        Metric::Uncommitted,
        Metric::AckedRequests,
        Metric::RejectedRequests,
        Metric::UnknownRequests,
        Metric::UnansweredRequests,
        Metric::LostWrites,
        Metric::StaleReads,
    ];

    /// Stable ID used in experiment files, URLs and text lookups.
    pub fn id(self) -> &'static str {
        match self {
            Metric::Detected => "detected",
            Metric::NewLeader => "new_leader",
            Metric::QuorumFollows => "followed",
            Metric::FirstWrite => "first_write",
            Metric::Terms => "reigns",
            Metric::SplitVote => "split",
            Metric::Messages => "messages",
            Metric::Leaderless => "leaderless",
            Metric::Unavailable => "unavailable",
            Metric::TwoLeaders => "two_leaders",
            Metric::HadTwoLeaders => "two_led",
            Metric::Leaders => "leaders",
            Metric::Elections => "elections",
            Metric::AcceptedWrites => "accepted_writes",
            Metric::RejectedWrites => "refused_writes",
            Metric::CorruptedWrites => "corrupted_writes",
            Metric::DuplicatedWork => "duplicated_work",
            Metric::Uncommitted => "uncommitted",
            Metric::AckedRequests => "written_requests",
            Metric::RejectedRequests => "refused_requests",
            Metric::UnknownRequests => "unknown_requests",
            Metric::UnansweredRequests => "unanswered_requests",
            Metric::LostWrites => "lost_writes",
            Metric::StaleReads => "stale_reads",
        }
    }

    /// Looks up a metric by ID. Accepts `terms` as an alias for `reigns`.
    pub fn by_id(id: &str) -> Option<Metric> {
        let id = if id == "terms" { Metric::Terms.id() } else { id };
        Metric::ALL.into_iter().find(|metric| metric.id() == id)
    }

    pub fn unit(self) -> Unit {
        use Metric::*;
        match self {
            Detected | NewLeader | QuorumFollows | FirstWrite | Leaderless | Unavailable | Uncommitted | TwoLeaders => {
                Unit::Time
            }
            SplitVote | HadTwoLeaders | DuplicatedWork => Unit::Boolean,
            _ => Unit::Count,
        }
    }

    /// Whether the metric records something that can be rare and still matter, so that a median would hide it.
    pub fn is_incident(self) -> bool {
        self.unit() == Unit::Boolean
            || matches!(self, Metric::CorruptedWrites | Metric::LostWrites | Metric::StaleReads)
    }

    /// Whether the metric is only meaningful when clients send requests.
    pub fn is_client_metric(self) -> bool {
        use Metric::*;
        let counts_requests = matches!(self, AckedRequests | RejectedRequests | UnknownRequests | UnansweredRequests);
        counts_requests || matches!(self, Uncommitted | LostWrites | StaleReads)
    }

    /// Whether the metric is the time until an event, which a run may not reach within its time limit.
    pub fn can_be_censored(self) -> bool {
        matches!(self, Metric::Detected | Metric::NewLeader | Metric::QuorumFollows | Metric::FirstWrite)
    }
}
