//! Exercise goals and their syntax: `two leaders`, `never leaderless`, `failover under 5s`, `lost_writes >= 1`.

use super::metric_check::MetricCheck;
use conclave_engine::scenarios::{Condition, normalize_name};
use conclave_engine::sim::Micros;
use conclave_formats::document::{
    ConditionError, ValueError, condition_to_string, duration_to_string, parse_condition, parse_duration,
};
use conclave_text::messages::exercise_goals::{self, describe_condition};
use conclave_text::t;
use std::fmt;

/// A single requirement in an exercise's goal, such as a stale read or a failover within a time limit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Criterion {
    Condition(Condition, Timing),
    /// At least this many acknowledged writes were lost.
    LostWrites(u64),
    /// A read returned a value that had already been overwritten.
    StaleRead,
    /// The cluster regained a leader with majority support after each of this many faults that affected it.
    SurvivesFaults(u64),
    /// At least this many times, the leader failed and a majority then followed a different node.
    Failovers(u64),
    /// At least this many times after the first fault, a majority followed a different leader than before. Unlike in a
    /// failover, the old leader may be healthy.
    LeaderChanges(u64),
    /// After the first election, no leader could reach a quorum, continuously for at least this duration.
    Unavailable(Micros),
    /// At the end of the run, no leader can reach a quorum.
    UnavailableAtEnd,
    /// At least this many different nodes crashed.
    CrashedNodes(u64),
    /// At the end of the run, exactly one node acts as leader, and a majority follows it.
    OneLeaderAtEnd,
    /// The answer uses no more than this many faults in total.
    AtMostFaults(u64),
    /// No fault is injected and no setting is changed after this time.
    NoFaultsAfter(Micros),
    /// At least one failover happened, and every failover took less than this.
    FailoverUnder(Micros),
    /// A leader was replaced although it was running and could reach a majority.
    UnnecessaryLeaderChange,
    NoUnnecessaryLeaderChange,
    /// Requires a field of the run's final summary to satisfy a comparison, such as `store.corrupted >= 1`.
    Metric(MetricCheck),
}

/// When a goal's condition (written in scenario script syntax) must hold for the goal to be met.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timing {
    /// The goal's condition must hold at some point in the run, continuously for at least this duration.
    Once(Micros),
    Never,
    AtEnd,
}

/// What a student's run must achieve in an exercise: a list of clauses that must all be met. Each clause is a list of
/// alternative criteria, and is met if any of them is.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Goal(pub Vec<Vec<Criterion>>);

/// Examples of goals that are not script conditions, listed in error messages.
const PHRASES: [&str; 13] = [
    "lost write",
    "stale read",
    "available through 3 faults",
    "2 failovers",
    "1 leader change",
    "unavailable for 1s",
    "2 crashed nodes",
    "one leader at the end",
    "at most 1 fault",
    "no faults after 40s",
    "failover under 5s",
    "no unnecessary leader change",
    "unnecessary leader change",
];

const NUMBER_WORDS: [&str; 11] = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum GoalError {
    #[error(transparent)]
    Duration(#[from] ValueError),
    #[error("{}", t!("grade-file-bad-comparison"))]
    IncompleteComparison,
    /// The goal uses `quiet for` (no node changes state), which is valid only as a script condition.
    #[error("{}", t!("grade-file-quiet-goal"))]
    Quiet,
    #[error("{}", t!("grade-file-mixed-operators"))]
    MixedOperators,
    #[error("{}", t!("grade-file-unknown-goal", error = .0, goals = PHRASES.join(", ")))]
    Unknown(ConditionError),
}

impl Criterion {
    /// Parses criteria separated by `or`.
    ///
    /// # Errors
    /// A criterion is invalid. For an unknown one, the message lists the valid goals.
    pub(crate) fn parse_alternatives(text: &str) -> Result<Vec<Criterion>, GoalError> {
        split_on_word(text, "or").iter().map(|alternative| Criterion::parse(alternative)).collect()
    }

    fn parse(text: &str) -> Result<Criterion, GoalError> {
        let name = normalize_name(text);
        let name = name.trim_end_matches('.');
        if let Some(criterion) = parse_phrase(name) {
            return Ok(criterion);
        }
        if let Some(metric) = MetricCheck::parse(text)? {
            return Ok(Criterion::Metric(metric));
        }
        let (condition, timing) = if let Some(rest) = name.strip_prefix("never ") {
            (rest, Timing::Never)
        } else if let Some(rest) = name.strip_suffix(" at the end") {
            (rest, Timing::AtEnd)
        } else if let Some((rest, duration)) = name.rsplit_once(" for ").filter(|(rest, _)| *rest != "quiet") {
            (rest, Timing::Once(parse_spelled_duration(duration)?))
        } else {
            (name, Timing::Once(0))
        };
        match parse_condition(condition) {
            Ok(Condition::Quiet(_)) => Err(GoalError::Quiet),
            Ok(condition) => Ok(Criterion::Condition(condition, timing)),
            Err(error) => Err(GoalError::Unknown(error)),
        }
    }
}

/// Parses a goal written as a fixed phrase, such as `stale read`, `2 lost writes` or `failover under 1s`.
fn parse_phrase(name: &str) -> Option<Criterion> {
    let name = name.replace("failover", "fail over");
    match name.as_str() {
        "unnecessary leader change" | "deposed for nothing" | "somebody deposed for nothing" => {
            return Some(Criterion::UnnecessaryLeaderChange);
        }
        "no unnecessary leader change"
        | "never unnecessary leader change"
        | "nobody deposed for nothing"
        | "nobody is deposed for nothing"
        | "never deposed for nothing" => return Some(Criterion::NoUnnecessaryLeaderChange),
        "lost write" | "lost writes" | "a lost write" => return Some(Criterion::LostWrites(1)),
        "stale read" | "stale reads" | "a stale read" => return Some(Criterion::StaleRead),
        "one leader at the end" => return Some(Criterion::OneLeaderAtEnd),
        "unavailable" => return Some(Criterion::Unavailable(0)),
        "unavailable at the end" => return Some(Criterion::UnavailableAtEnd),
        _ => {}
    }
    if let Some(duration) = name.strip_prefix("unavailable for ") {
        return parse_spelled_duration(duration).ok().map(Criterion::Unavailable);
    }
    if let Some(count) = parse_counted(&name, "leader change").filter(|&count| count > 0) {
        return Some(Criterion::LeaderChanges(count));
    }
    if let Some(count) = parse_counted(&name, "fail over").filter(|&count| count > 0) {
        return Some(Criterion::Failovers(count));
    }
    if let Some(count) = parse_counted(&name, "crashed node").filter(|&count| count > 0) {
        return Some(Criterion::CrashedNodes(count));
    }
    if let Some(rest) = name.strip_prefix("at most ") {
        return parse_counted(rest, "fault").map(Criterion::AtMostFaults);
    }
    if let Some(time) = name.strip_prefix("no faults after ") {
        return parse_spelled_duration(time).ok().map(Criterion::NoFaultsAfter);
    }
    if let Some(count) = name.strip_suffix(" lost writes").and_then(parse_count).filter(|&count| count > 0) {
        return Some(Criterion::LostWrites(count));
    }
    if let Some(rest) = name.strip_prefix("available through ") {
        let count = rest.strip_suffix(" faults").or_else(|| rest.strip_suffix(" fault")).unwrap_or(rest);
        return parse_count(count).map(Criterion::SurvivesFaults);
    }
    let rest = name.strip_prefix("fail over ")?;
    let limit = ["under ", "in under ", "within ", "below ", "< "].iter().find_map(|word| rest.strip_prefix(word))?;
    parse_spelled_duration(limit).ok().map(Criterion::FailoverUnder)
}

/// Parses a count followed by `noun` in the singular or the plural, such as `2 faults`.
fn parse_counted(text: &str, noun: &str) -> Option<u64> {
    parse_count(text.strip_suffix('s').unwrap_or(text).strip_suffix(noun)?.trim_end())
}

fn parse_count(text: &str) -> Option<u64> {
    let word = NUMBER_WORDS.iter().position(|word| *word == text).map(|number| number as u64);
    word.or_else(|| text.parse().ok())
}

/// Parses a duration whose unit may be spelled out, as in `5 seconds`.
fn parse_spelled_duration(text: &str) -> Result<Micros, ValueError> {
    let abbreviated =
        text.replace("milliseconds", "ms").replace("seconds", "s").replace("second", "s").replace("minutes", "min");
    parse_duration(&abbreviated)
}

fn split_on_word<'a>(text: &'a str, word: &str) -> Vec<&'a str> {
    text.split(&format!(" {word} ")).map(str::trim).collect()
}

impl Goal {
    /// Parses clauses joined by `and`, or a single clause of alternatives joined by `or`.
    ///
    /// # Errors
    /// A criterion is invalid, or the text mixes `and` with `or`.
    pub fn parse(text: &str) -> Result<Vec<Vec<Criterion>>, GoalError> {
        let clauses = split_on_word(text, "and");
        if clauses.len() > 1 && clauses.iter().any(|clause| split_on_word(clause, "or").len() > 1) {
            return Err(GoalError::MixedOperators);
        }
        clauses.iter().map(|clause| Criterion::parse_alternatives(clause)).collect()
    }

    /// Formats each clause of the goal (a list of alternative criteria, joined by `or`) in exercise file syntax.
    pub(crate) fn clause_texts(&self) -> impl Iterator<Item = String> {
        self.0.iter().map(|alternatives| alternatives.iter().map(ToString::to_string).collect::<Vec<_>>().join(" or "))
    }
}

impl Criterion {
    /// A localized description of this requirement of an exercise's goal, worded to fit inside a sentence.
    pub(crate) fn describe(&self) -> String {
        match self {
            Criterion::Condition(condition, timing) => match *timing {
                Timing::Once(0) => describe_condition(*condition),
                Timing::Once(duration) => exercise_goals::for_duration(&describe_condition(*condition), duration),
                Timing::Never => exercise_goals::describe_never(*condition),
                Timing::AtEnd => t!("goal-at-end", goal = describe_condition(*condition)),
            },
            Criterion::LostWrites(count) => t!("goal-lost-writes", count = *count),
            Criterion::StaleRead => t!("goal-stale-read").into(),
            Criterion::SurvivesFaults(count) => t!("goal-recovers", faults = *count),
            Criterion::Failovers(count) => t!("goal-failovers", count = *count),
            Criterion::LeaderChanges(count) => t!("goal-leader-changes", count = *count),
            Criterion::Unavailable(0) => t!("goal-unavailable").into(),
            Criterion::Unavailable(duration) => exercise_goals::for_duration(t!("goal-unavailable"), *duration),
            Criterion::UnavailableAtEnd => t!("goal-at-end", goal = t!("goal-unavailable")),
            Criterion::CrashedNodes(count) => t!("goal-crashed-nodes", count = *count),
            Criterion::OneLeaderAtEnd => t!("goal-one-leader").into(),
            Criterion::AtMostFaults(count) => t!("goal-at-most-faults", count = *count),
            Criterion::NoFaultsAfter(time) => exercise_goals::no_faults_after(*time),
            Criterion::FailoverUnder(limit) => exercise_goals::failover_within(*limit),
            Criterion::UnnecessaryLeaderChange => t!("goal-deposed").into(),
            Criterion::NoUnnecessaryLeaderChange => t!("goal-never-deposed").into(),
            Criterion::Metric(metric) => metric.describe(),
        }
    }

    /// A localized description of one clause of an exercise's goal: its alternative criteria, joined by "or".
    pub fn describe_alternatives(alternatives: &[Criterion]) -> String {
        exercise_goals::any_of(&alternatives.iter().map(Criterion::describe).collect::<Vec<_>>())
    }
}

impl fmt::Display for Criterion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Criterion::Condition(condition, timing) => {
                let condition = condition_to_string(*condition);
                match *timing {
                    Timing::Never => write!(f, "never {condition}"),
                    Timing::AtEnd => write!(f, "{condition} at the end"),
                    Timing::Once(0) => f.write_str(&condition),
                    Timing::Once(duration) => write!(f, "{condition} for {}", duration_to_string(duration)),
                }
            }
            Criterion::LostWrites(1) => f.write_str("lost write"),
            Criterion::LostWrites(count) => write!(f, "{count} lost writes"),
            Criterion::StaleRead => f.write_str("stale read"),
            Criterion::SurvivesFaults(1) => f.write_str("available through 1 fault"),
            Criterion::SurvivesFaults(count) => write!(f, "available through {count} faults"),
            Criterion::Failovers(1) => f.write_str("1 failover"),
            Criterion::Failovers(count) => write!(f, "{count} failovers"),
            Criterion::LeaderChanges(1) => f.write_str("1 leader change"),
            Criterion::LeaderChanges(count) => write!(f, "{count} leader changes"),
            Criterion::Unavailable(0) => f.write_str("unavailable"),
            Criterion::Unavailable(duration) => write!(f, "unavailable for {}", duration_to_string(*duration)),
            Criterion::UnavailableAtEnd => f.write_str("unavailable at the end"),
            Criterion::CrashedNodes(1) => f.write_str("1 crashed node"),
            Criterion::CrashedNodes(count) => write!(f, "{count} crashed nodes"),
            Criterion::OneLeaderAtEnd => f.write_str("one leader at the end"),
            Criterion::AtMostFaults(1) => f.write_str("at most 1 fault"),
            Criterion::AtMostFaults(count) => write!(f, "at most {count} faults"),
            Criterion::NoFaultsAfter(time) => write!(f, "no faults after {}", duration_to_string(*time)),
            Criterion::FailoverUnder(limit) => write!(f, "failover under {}", duration_to_string(*limit)),
            Criterion::UnnecessaryLeaderChange => f.write_str("unnecessary leader change"),
            Criterion::NoUnnecessaryLeaderChange => f.write_str("no unnecessary leader change"),
            Criterion::Metric(metric) => metric.fmt(f),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn goals_round_trip_and_accept_loose_spellings() {
        for text in [
            "two leaders",
            "two leaders for 2s",
            "never leaderless",
            "followed at the end",
            "at work after 3 writes",
            "lost write",
            "2 lost writes",
            "stale read",
            "available through 3 faults",
            "1 failover",
            "2 failovers",
            "1 leader change",
            "2 leader changes",
            "unavailable",
            "unavailable for 1s",
            "unavailable at the end",
            "2 crashed nodes",
            "one leader at the end",
            "at most 1 fault",
            "at most 3 faults",
            "no faults after 40s",
            "failover under 5s",
            "no unnecessary leader change",
            "unnecessary leader change",
            "store.corrupted >= 1",
            "leaderless_us < 1s",
            "two leaders or lost write",
        ] {
            let clauses = Goal::parse(text).unwrap_or_else(|error| panic!("{text}: {error}"));
            assert_eq!(Goal(clauses).clause_texts().collect::<Vec<_>>(), [text]);
        }
        for (input, canonical) in [
            ("Two_leaders", "two leaders"),
            ("Available through three faults", "available through 3 faults"),
            ("failover within 5 seconds", "fail-over under 5s"),
            ("a lost write", "lost write"),
        ] {
            assert_eq!(Goal::parse(input), Goal::parse(canonical), "{input}");
        }
        assert_eq!(Goal::parse("two leaders and lost write").expect("a valid goal").len(), 2);
    }

    #[test]
    fn invalid_goals_are_rejected_with_suggestions() {
        let error = Goal::parse("three leaders").expect_err("an unknown condition");
        assert!(error.to_string().contains("failover under 5s"));
        assert!(Goal::parse("quiet for 1s").is_err() && Goal::parse("two leaders for long").is_err());
        assert!(Goal::parse("leader and followed or leaderless").is_err());
    }
}
