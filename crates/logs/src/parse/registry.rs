//! Lists the supported systems and detects which of them wrote a set of logs.

use super::header_recovery::HeaderRecovery;
use super::system::System;
use super::{systems, unsupported};
use crate::SystemId;
use crate::decode::TextFile;
use crate::input_problems::InputError;
use crate::split::{LogLine, normalize_text, strip_prefixes};
use crate::time::LogTime;
use std::cmp::Reverse;
use std::ops::ControlFlow;

impl System {
    pub const fn of(id: SystemId) -> &'static System {
        match id {
            SystemId::Etcd => &systems::etcd::SYSTEM,
            SystemId::ZooKeeper => &systems::zookeeper::SYSTEM,
            SystemId::HashicorpRaft => &systems::hashicorp_raft::SYSTEM,
            SystemId::RedisSentinel => &systems::redis_sentinel::SYSTEM,
            SystemId::RedisCluster => &systems::redis_cluster::SYSTEM,
            SystemId::NatsJetStream => &systems::nats_jetstream::SYSTEM,
            SystemId::Kafka => &systems::kafka::SYSTEM,
            SystemId::KafkaKraft => &systems::kafka_kraft::SYSTEM,
            SystemId::Patroni => &systems::patroni::SYSTEM,
            SystemId::KubernetesLease => &systems::kubernetes_lease::SYSTEM,
            SystemId::EtcdRaftTrace => &systems::etcd_raft_trace::SYSTEM,
            SystemId::Conclave => &systems::conclave::SYSTEM,
        }
    }
}

/// All supported systems, in the order of `SystemId::ALL`.
pub const SYSTEMS: [&System; SystemId::ALL.len()] = {
    let mut systems = [System::of(SystemId::Conclave); SystemId::ALL.len()];
    let mut index = 0;
    while index < systems.len() {
        systems[index] = System::of(SystemId::ALL[index]);
        index += 1;
    }
    systems
};

/// System detection stops reading a file after this many lines, once any line has matched a supported system.
const DETECTION_LINES: usize = 2000;

/// From this score on, a line is evidence of its system. A line with a lower score could come from many programs.
pub const STRONG_SCORE: u32 = 2;

/// How well the start of each file matches each system.
pub struct Detection {
    /// For each file, one entry per system in `SYSTEMS`.
    files: Vec<Vec<Evidence>>,
    /// For each file, the name of the unsupported system that wrote some of its lines, if any.
    pub unsupported: Vec<Option<&'static str>>,
    /// For each file, how to find the messages behind an unknown header.
    pub(super) headers: Vec<HeaderRecovery>,
}

#[derive(Clone, Copy, Default)]
struct Evidence {
    total_score: u64,
    has_strong_match: bool,
}

impl Detection {
    pub fn sample(files: &[TextFile], now: LogTime) -> Result<Detection, InputError> {
        let infer_header = |file: &TextFile| {
            let texts = file.first_lines(DETECTION_LINES)?;
            let texts: Vec<_> = texts.iter().map(|text| normalize_text(text)).collect();
            Ok(HeaderRecovery::infer(&texts.iter().map(|text| strip_prefixes(text, now)).collect::<Vec<_>>()))
        };
        let headers: Vec<HeaderRecovery> = files.iter().map(infer_header).collect::<Result<_, InputError>>()?;
        let sample_file = |(file, header): (&TextFile, &HeaderRecovery)| {
            let mut evidence = vec![Evidence::default(); SYSTEMS.len()];
            let mut unsupported = None;
            file.scan(|index, line| {
                let line = String::from_utf8_lossy(line);
                let line = normalize_text(&line);
                let other = unsupported::recognize(&line);
                unsupported = unsupported.or(other);
                let line = header.apply(strip_prefixes(&line, now));
                for (evidence, system) in evidence.iter_mut().zip(SYSTEMS).filter(|_| other.is_none()) {
                    let score = system.rate(&line);
                    evidence.total_score += u64::from(score);
                    evidence.has_strong_match |= score >= STRONG_SCORE;
                }
                let is_known = unsupported.is_some() || evidence.iter().any(|evidence| evidence.total_score > 0);
                let is_done = index >= DETECTION_LINES && is_known;
                if is_done { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
            })?;
            Ok((evidence, unsupported))
        };
        let (files, unsupported) = files.iter().zip(&headers).map(sample_file).collect::<Result<_, InputError>>()?;
        Ok(Detection { files, unsupported, headers })
    }

    /// The system whose patterns score highest over all files, if any.
    pub fn main_system(&self) -> Option<&'static System> {
        let total = |index: usize| self.files.iter().map(|file| file[index].total_score).sum::<u64>();
        let best = (0..SYSTEMS.len()).min_by_key(|&index| Reverse(total(index)))?;
        (total(best) > 1).then(|| SYSTEMS[best])
    }

    /// Records that a later line of `file` is clearly from the system with this index in `SYSTEMS`.
    pub(super) fn add_strong_match(&mut self, file: usize, system: usize) {
        self.files[file][system].has_strong_match = true;
    }

    fn evidence(&self, file: usize) -> impl Iterator<Item = (&'static System, Evidence)> {
        SYSTEMS.into_iter().zip(self.files[file].iter().copied())
    }

    /// The system other than `system` that most likely wrote `file`.
    pub(super) fn other_system(&self, file: usize, system: &System) -> Option<&'static System> {
        let others = self.evidence(file).filter(|(other, evidence)| evidence.has_strong_match && other.id != system.id);
        others.min_by_key(|(_, evidence)| Reverse(evidence.total_score)).map(|(other, _)| other)
    }

    /// The score that a line of `file` needs to count as `system`'s. In another system's file, a weak match is chance.
    pub(super) fn min_score(&self, file: usize, system: &System) -> u32 {
        let own = self.evidence(file).find(|(other, _)| other.id == system.id).map(|(_, own)| own).unwrap_or_default();
        let is_outscored = || self.evidence(file).any(|(_, other)| other.total_score > own.total_score);
        if !own.has_strong_match && is_outscored() { STRONG_SCORE } else { 1 }
    }
}

/// The index in `SYSTEMS` of the system that clearly wrote the line, if any.
pub(super) fn strong_match(line: &LogLine) -> Option<usize> {
    let scores = SYSTEMS.iter().map(|system| system.rate(line)).enumerate();
    scores.filter(|&(_, score)| score >= STRONG_SCORE).min_by_key(|&(_, score)| Reverse(score)).map(|(index, _)| index)
}
