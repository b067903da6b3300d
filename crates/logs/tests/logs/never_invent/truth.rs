//! Recorded clusters, and what really happened in them. Times are Unix seconds.
#![allow(clippy::disallowed_methods, reason = "reads the recordings")]

use crate::recorded::Logs;
use conclave_test_support::repo;
use flate2::read::GzDecoder;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::io::read_to_string;
use std::path::Path;

/// A process logs its startup within this time of being started.
const STARTUP_TIME: f64 = 2.0;

pub struct Recording {
    pub name: String,
    pub logs: Logs,
    pub truth: Truth,
}

#[derive(Deserialize)]
pub struct Truth {
    pub system: String,
    pub members: Vec<String>,
    pub leaders: Vec<Leader>,
    #[serde(default)]
    pub clock_ahead_ms: BTreeMap<String, f64>,
    window_unix: (f64, f64),
    what_was_done: Vec<Fault>,
    #[serde(default)]
    ports: BTreeMap<String, u16>,
    /// Includes the tables that map IDs, addresses and pod names to members.
    #[serde(flatten)]
    other: BTreeMap<String, Value>,
}

#[derive(Deserialize)]
pub struct Leader {
    pub member: String,
    pub term: Option<u64>,
    pub from_unix: Option<f64>,
    pub until_unix: Option<f64>,
}

impl Leader {
    pub fn from(&self) -> f64 {
        self.from_unix.unwrap_or(f64::MIN)
    }

    pub fn until(&self) -> f64 {
        self.until_unix.unwrap_or(f64::MAX)
    }
}

#[derive(Deserialize)]
struct Fault {
    unix: f64,
    what: String,
    member: Option<String>,
}

impl Truth {
    /// The member that a report calls `name`, or `None` if the name is that of a file with several members' lines.
    pub fn member(&self, name: &str) -> Option<&str> {
        let name = name.trim_start_matches("Server ");
        // Reports abbreviate long IDs to eight characters.
        let is_id = |id: &str| id == name || name.len() == 8 && id.len() >= 36 && id.starts_with(name);
        let ids = self.other.values().filter_map(|table| table.as_object()).flatten();
        let by_id = ids.filter(|(id, _)| is_id(id)).filter_map(|(_, member)| member.as_str());
        let by_port =
            self.ports.iter().filter(|(_, port)| name.ends_with(&format!(":{port}"))).map(|(name, _)| &**name);
        let zookeeper = format!("zk{name}");
        let mut names = [name, &zookeeper].into_iter().chain(by_id).chain(by_port);
        names.find_map(|name| self.members.iter().find(|member| *member == name)).map(String::as_str)
    }

    fn may_be(&self, name: &str, member: &str) -> bool {
        self.member(name).is_none_or(|resolved| resolved == member)
    }

    /// How far a reported time may be from the recorded one: the polling interval, logging delays and clock skew.
    pub fn tolerance(&self) -> f64 {
        0.6 + self.clock_ahead_ms.values().sum::<f64>() / 1000.0
    }

    /// How far a time that is estimated from a timeout or from periodic lines may be from the recorded one.
    pub fn estimate_tolerance(&self) -> f64 {
        self.tolerance() + if matches!(&*self.system, "nats-jetstream" | "patroni") { 3.0 } else { 1.0 }
    }

    pub fn tenures<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a Leader> {
        self.leaders.iter().filter(move |leader| self.may_be(name, &leader.member))
    }

    pub fn leads(&self, name: &str, at: f64) -> bool {
        self.tenures(name)
            .any(|leader| leader.from() - self.tolerance() <= at && at - self.tolerance() <= leader.until())
    }

    /// Whether a tenure of the member had ended by `at`, or within the margin of an estimate.
    pub fn has_lost_leadership(&self, name: &str, at: f64) -> bool {
        self.tenures(name).any(|leader| self.serves_until(leader) <= at + self.estimate_tolerance())
    }

    /// When `leader` stopped being able to serve. A partitioned leader keeps its role for a while after that.
    pub fn serves_until(&self, leader: &Leader) -> f64 {
        let is_cut_off = |fault: &&Fault| fault.what == "partitioned" && fault.member.as_ref() == Some(&leader.member);
        let partitions = self.what_was_done.iter().filter(is_cut_off).map(|fault| fault.unix);
        partitions.filter(|&at| at > leader.from()).fold(leader.until(), f64::min)
    }

    /// Whether another member had taken over from this one by `at`.
    pub fn is_replaced(&self, name: &str, at: f64) -> bool {
        let later = |leader: &Leader, next: &Leader| (leader.from()..at + self.tolerance()).contains(&next.from());
        self.tenures(name)
            .any(|leader| self.leaders.iter().any(|next| next.member != leader.member && later(leader, next)))
    }

    /// Whether a fault whose description contains one of `kinds` affected the member at about the time `at`.
    fn is_faulty(&self, name: &str, kinds: &[&str], at: f64, margin: f64) -> bool {
        self.what_was_done.iter().enumerate().any(|(index, fault)| {
            let repair = self.what_was_done[index + 1..].iter().find(|next| next.member == fault.member);
            let until = repair.map_or(f64::MAX, |repair| repair.unix + STARTUP_TIME);
            kinds.iter().any(|kind| fault.what.contains(kind))
                && fault.member.as_ref().is_none_or(|member| self.may_be(name, member))
                && (fault.unix - margin..=until).contains(&at)
        })
    }

    pub fn is_down(&self, name: &str, at: f64) -> bool {
        let is_starting = (at - self.window_unix.0).abs() < STARTUP_TIME && self.leaders[0].from_unix.is_some();
        is_starting || self.is_faulty(name, &["SIGKILL", "SIGTERM"], at, self.estimate_tolerance())
    }

    pub fn is_shut_down(&self, name: &str, at: f64) -> bool {
        self.is_faulty(name, &["SIGTERM"], at, self.tolerance())
    }

    pub fn is_paused(&self, name: &str, at: f64) -> bool {
        self.is_faulty(name, &["SIGSTOP"], at, self.estimate_tolerance())
    }

    pub fn is_partitioned(&self, name: &str, at: f64) -> bool {
        self.is_faulty(name, &["partitioned"], at, self.estimate_tolerance())
    }

    pub fn is_ever_partitioned(&self, name: &str) -> bool {
        self.what_was_done.iter().any(|fault| self.is_partitioned(name, fault.unix))
    }

    /// Whether a sentinel had reason to start a failover at the time `at`.
    pub fn starts_failover(&self, at: f64) -> bool {
        let is_master_lost = self.leaders.iter().any(|leader| self.is_unavailable(&leader.member, at));
        self.system == "redis-sentinel" && (is_master_lost || self.has_handover())
    }

    pub fn is_unavailable(&self, name: &str, at: f64) -> bool {
        self.is_down(name, at) || self.is_paused(name, at) || self.is_partitioned(name, at)
    }

    pub fn is_store_failing(&self, at: f64) -> bool {
        self.is_faulty("", &["503"], at, self.tolerance())
    }

    /// Whether any fault has a description that contains one of `kinds`.
    pub fn has_fault(&self, kinds: &[&str]) -> bool {
        self.what_was_done.iter().any(|fault| kinds.iter().any(|kind| fault.what.contains(kind)))
    }

    pub fn has_handover(&self) -> bool {
        let hands_over_on_shutdown = matches!(&*self.system, "etcd" | "nats-jetstream");
        self.has_fault(&["moved", "switchover", "FAILOVER"])
            || hands_over_on_shutdown
                && self.leaders.iter().any(|leader| self.is_shut_down(&leader.member, leader.until()))
    }

    pub fn restarts(&self, name: &str, at: f64) -> bool {
        self.what_was_done.iter().any(|fault| {
            fault.what == "started again"
                && fault.member.as_ref().is_some_and(|member| self.may_be(name, member))
                && (-self.tolerance()..STARTUP_TIME + self.tolerance()).contains(&(at - fault.unix))
        })
    }

    /// Whether the member restarted in the 30 s before `at`. An excerpt may lack the first lines of the new process.
    pub fn is_restarted_by(&self, name: &str, at: f64) -> bool {
        (0..=30).any(|age| self.restarts(name, at - f64::from(age)))
    }

    /// Whether the diagnosis with the ID `cause` describes something that happened.
    pub fn has_cause(&self, cause: &str) -> bool {
        let has_failure = self.has_fault(&["SIGKILL", "SIGSTOP", "SIGTERM", "partitioned"]);
        let loses_leader =
            self.leaders.iter().any(|leader| self.is_unavailable(&leader.member, self.serves_until(leader)));
        match cause {
            "unknown" | "no_leader" | "higher_term" => true,
            "leader_down" | "unresponsive_leader" => loses_leader,
            "pause" | "overload" => self.has_fault(&["SIGSTOP"]),
            "shutdown" => {
                self.has_handover()
                    || self.leaders.iter().any(|leader| self.is_shut_down(&leader.member, leader.until()))
            }
            "restart" => loses_leader && self.has_fault(&["SIGKILL", "SIGTERM"]),
            "planned_transfer" => self.has_handover(),
            "lease_renewal" | "store_unreachable" => self.has_fault(&["503", "SIGSTOP"]),
            "lost_quorum" => {
                self.has_fault(&["SIGSTOP", "partitioned"])
                    || self.what_was_done.iter().any(|fault| self.lacks_quorum(fault.unix))
            }
            "unreachable_peers" | "disruptive_member" => has_failure,
            "peer_lost" => has_failure,
            "no_leader_contact" => has_failure || self.has_handover(),
            // A Patroni replica declines the lock whenever another one is ahead of it.
            "no_eligible_replica" => self.system == "patroni" && (loses_leader || self.has_handover()),
            "partition" | "isolated_follower" => self.has_fault(&["partitioned"]),
            "lock_vacant" | "failover_started" | "demoted" => loses_leader || self.has_handover(),
            _ => false,
        }
    }

    /// Adds the Redis Cluster nodes that begin as masters without slots, which the polling left out.
    fn with_initial_masters(mut self) -> Truth {
        if self.system == "redis-cluster" {
            // They become replicas shortly after the other nodes get their slots.
            let (from, until) = (Some(self.window_unix.0), Some(self.leaders[0].from() + STARTUP_TIME));
            let replicas = self.members.iter().skip(self.members.len() / 2).cloned();
            self.leaders.extend(replicas.map(|member| Leader {
                member,
                term: None,
                from_unix: from,
                until_unix: until,
            }));
        }
        self
    }

    pub fn lacks_quorum(&self, at: f64) -> bool {
        2 * self.members.iter().filter(|member| self.is_unavailable(member, at)).count() > self.members.len()
    }

    /// The time from the end of each tenure to the start of the next.
    pub fn gaps(&self) -> Vec<f64> {
        let gap_after = |end: f64| {
            let later = self.leaders.iter().map(Leader::from).filter(|&from| from > end);
            Some(later.reduce(f64::min)? - end)
        };
        self.leaders.iter().filter_map(|leader| gap_after(self.serves_until(leader))).collect()
    }

    /// The longest time for which two members led at once. A paused leader counts until it steps down.
    pub fn longest_overlap(&self) -> f64 {
        let end = |leader: &Leader| match self.is_paused(&leader.member, leader.until()) {
            true => self.tenures(&leader.member).map(Leader::until).fold(self.what_was_done[1].unix, f64::max),
            false => leader.until(),
        };
        let pairs = self.leaders.iter().flat_map(|one| self.leaders.iter().map(move |other| (one, other)));
        let pairs = pairs.filter(|(one, other)| one.member != other.member);
        pairs.map(|(one, other)| end(one).min(end(other)) - one.from().max(other.from())).fold(0.0, f64::max)
    }
}

/// Loads each `NAME.json` in `directory` together with the logs in `NAME/`.
pub fn load_recordings(directory: &Path) -> Vec<Recording> {
    let list = |directory: &Path| repo::entries(directory).map(|entry| entry.path()).collect::<Vec<_>>();
    let name_of = |path: &Path| path.file_name().and_then(|name| name.to_str()).expect("a name").to_owned();
    let read_log = |path: &Path| match name_of(path).strip_suffix(".gz") {
        Some(name) => {
            (name.to_owned(), read_to_string(GzDecoder::new(fs::File::open(path).expect("a file"))).expect("gzip"))
        }
        None => (name_of(path), fs::read_to_string(path).expect("UTF-8")),
    };
    let load = |path: &Path| Recording {
        name: name_of(&path.with_extension("")),
        logs: list(&path.with_extension("")).iter().map(|path| read_log(path)).collect(),
        truth: serde_json::from_str(&fs::read_to_string(path).expect("UTF-8"))
            .map(Truth::with_initial_masters)
            .expect("a record"),
    };
    let records =
        list(directory).into_iter().filter(|path| path.extension().is_some_and(|extension| extension == "json"));
    records.map(|path| load(&path)).collect()
}
