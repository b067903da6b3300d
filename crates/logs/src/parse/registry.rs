//! Lists the supported systems and detects which of them wrote a set of logs.

use super::system::System;
use crate::decode::{decode_line, lines};
use crate::split::{normalize_text, strip_prefixes};
use crate::time::LogTime;

/// All supported systems. The earlier one wins a tie in detection.
pub const SYSTEMS: &[System] = &[
    super::systems::SYSTEM,
    super::systems::zookeeper::SYSTEM,
    super::systems::hashicorp_raft::SYSTEM,
    super::systems::redis_sentinel::SYSTEM,
    super::systems::redis_cluster::SYSTEM,
    super::systems::nats_jetstream::SYSTEM,
    super::systems::patroni::SYSTEM,
    super::systems::kubernetes_lease::SYSTEM,
    super::systems::etcd_raft_trace::SYSTEM,
    super::systems::conclave::SYSTEM,
];

/// System detection stops reading a file after this many lines, once any line has matched a supported system.
const DETECTION_LINES: usize = 2000;

/// Detects which system wrote the logs: the one whose patterns score highest over the sampled lines, if any.
pub fn detect_system(texts: &[impl AsRef<[u8]>], now: LogTime) -> Option<&'static System> {
    let mut scores = vec![0_u64; SYSTEMS.len()];
    for file in texts {
        let before: u64 = scores.iter().sum();
        for (number, line) in lines(file.as_ref()).enumerate() {
            if number > DETECTION_LINES && scores.iter().sum::<u64>() > before {
                break;
            }
            let line = decode_line(line);
            let line = normalize_text(&line);
            let line = strip_prefixes(&line, now);
            for (score, system) in scores.iter_mut().zip(SYSTEMS) {
                *score += u64::from((system.score)(&line));
            }
        }
    }
    let best = scores.iter().copied().max().filter(|&best| best > 1)?;
    SYSTEMS.iter().zip(&scores).find(|&(_, &score)| score == best).map(|(system, _)| system)
}
