//! What the pipeline needs to know about a supported system. Each file in `systems` defines one.

use super::context::ParseContext;
use super::registry::STRONG_SCORE;
use super::simulation_profiles::SimulationProfile;
use super::symptoms;
use crate::split::LogLine;

/// A system whose logs can be parsed.
pub struct System {
    pub id: &'static str,
    /// Rates how likely it is that this system wrote a line, for format detection. 0 means no match.
    pub score: fn(&LogLine) -> u32,
    pub parse: fn(&mut ParseContext),
    /// The text that precedes the version number in startup lines.
    pub version_prefixes: &'static [&'static str],
    /// Each shard has its own leader.
    pub is_sharded: bool,
    /// Whether separate monitoring processes, such as Redis Sentinel, choose the leader without ever leading.
    pub has_sentinels: bool,
    /// A leader needs a majority of all members.
    pub uses_quorum: bool,
    /// Each leader has a higher term than the previous one.
    pub uses_terms: bool,
    /// The holder of a lock or lease is the leader.
    pub uses_lock: bool,
    /// Members resend identical messages, so a line about receiving one may be matched with the wrong copy.
    pub resends_messages: bool,
    /// Every startup is soon followed by a line that names the writer.
    pub names_writer_at_startup: bool,
    /// Most lines about leadership don't say which member wrote them, and have no process ID either.
    pub has_anonymous_lines: bool,
    /// A leader logs that it stepped down before it logs anything as a follower or a candidate.
    pub logs_step_downs: bool,
    /// A member that starts logs all past membership changes again.
    pub replays_membership: bool,
    /// The logs record the end of every leadership explicitly, so no outages or step-downs need to be inferred.
    pub is_complete: bool,
    /// How to simulate the system, if any algorithm fits.
    pub simulation: Option<SimulationProfile>,
}

impl System {
    /// Like `score`, but also recognizes the system by the symptoms that it logs.
    pub fn rate(&self, line: &LogLine) -> u32 {
        match (self.score)(line) {
            ..STRONG_SCORE if symptoms::is_from(self.id, line) => STRONG_SCORE,
            score => score,
        }
    }

    /// A system with every flag off and no simulation, for use with struct update syntax.
    pub const fn new(id: &'static str, score: fn(&LogLine) -> u32, parse: fn(&mut ParseContext)) -> System {
        System {
            id,
            score,
            parse,
            version_prefixes: &[],
            is_sharded: false,
            has_sentinels: false,
            uses_quorum: false,
            uses_terms: false,
            uses_lock: false,
            resends_messages: false,
            names_writer_at_startup: false,
            has_anonymous_lines: false,
            logs_step_downs: false,
            replays_membership: false,
            is_complete: false,
            simulation: None,
        }
    }
}
