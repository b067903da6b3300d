//! The table of numbers on the Compare page.

use super::{ComparisonStats, Elector, Side, StepDownTrigger};
use crate::formatting::format_duration;
use crate::lookup::Words;
use crate::t;
use conclave_engine::sim::Micros;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ResultRow {
    Timeout,
    Failover,
    Leaders,
    Unavailable,
    TwoLeaders,
    StepDown,
    SeatsSoldTwice,
    RejectedWrites,
    ElectionMessages,
}

impl ResultRow {
    /// The rows that mean the same for both sides.
    pub fn comparable(sides: &[Side; 2]) -> Vec<ResultRow> {
        use ResultRow::*;
        let count = |elector| sides.iter().filter(|side| side.stats.elector == elector).count();
        let is_comparable = |row: &ResultRow| match row {
            // Elsewhere, a cut-off leader counts as working until it notices, which would reward not noticing.
            Unavailable => count(Elector::Majority) == 2,
            // A service's own messages aren't part of the election.
            ElectionMessages => count(Elector::Service) == 0,
            RejectedWrites => sides.iter().any(|side| side.stats.is_fenced),
            StepDown => sides.iter().any(|side| side.stats.step_down_trigger.is_some()),
            _ => true,
        };
        let rows = [
            Timeout,
            Failover,
            Leaders,
            Unavailable,
            TwoLeaders,
            StepDown,
            SeatsSoldTwice,
            RejectedWrites,
            ElectionMessages,
        ];
        rows.into_iter().filter(is_comparable).collect()
    }

    pub fn label(self) -> &'static str {
        match self {
            ResultRow::Timeout => t!("compare-metric-timeout"),
            ResultRow::Failover => t!("compare-metric-failover"),
            ResultRow::Leaders => t!("compare-metric-leaders"),
            ResultRow::Unavailable => t!("compare-metric-leaderless"),
            ResultRow::TwoLeaders => t!("compare-metric-two-leaders"),
            ResultRow::StepDown => t!("compare-metric-step-down"),
            ResultRow::SeatsSoldTwice => t!("compare-metric-seats"),
            ResultRow::RejectedWrites => t!("compare-metric-rejected"),
            ResultRow::ElectionMessages => t!("compare-metric-messages"),
        }
    }

    pub fn value(self, stats: &ComparisonStats) -> String {
        let duration = |time: Option<Micros>| time.map_or_else(|| t!("compare-value-none").into(), format_duration);
        match self {
            ResultRow::Timeout => duration(stats.timeout),
            ResultRow::Failover => duration(stats.failover),
            ResultRow::Leaders => stats.leaders.len().to_string(),
            ResultRow::Unavailable => format_duration(stats.unavailable),
            ResultRow::TwoLeaders => {
                t!(
                    "compare-value-duration",
                    time = format_duration(stats.two_leaders),
                    ongoing = stats.leaders.len() > 1
                )
            }
            ResultRow::StepDown => String::from(match stats.step_down_trigger {
                Some(StepDownTrigger::Timer) => t!("compare-value-timer"),
                Some(StepDownTrigger::Store) => t!("compare-value-fenced"),
                Some(StepDownTrigger::Message) => t!("compare-value-told"),
                None => t!("compare-value-none"),
            }),
            ResultRow::SeatsSoldTwice => stats.seats_sold_twice.to_string(),
            ResultRow::RejectedWrites if stats.lacks_tokens => t!("compare-fencing-no-tokens").into(),
            ResultRow::RejectedWrites if !stats.is_fenced => t!("compare-fencing-off").into(),
            ResultRow::RejectedWrites => stats.rejected.to_string(),
            ResultRow::ElectionMessages => stats.election_messages.to_string(),
        }
    }
}

/// What each algorithm, or its simulation, assumes.
pub fn model_notes(sides: &[Side; 2]) -> Vec<String> {
    let mut algorithms: Vec<&str> = sides.iter().map(|side| side.stats.algorithm.id()).collect();
    algorithms.dedup();
    algorithms
        .into_iter()
        .filter_map(|id| Words::for_algorithm(id).find("algorithm.assumes"))
        .map(String::from)
        .collect()
}
