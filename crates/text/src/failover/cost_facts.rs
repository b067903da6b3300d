//! Chooses which of an account's costs get a row, and which go to Details.

use super::{Row, RowKind};
use conclave_engine::accounts::failover::Mark;

/// What a sentence about a cost says, gravest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CostFact {
    /// Data was lost, corrupted or duplicated.
    Damage,
    Fenced,
    SplitBrain,
    /// It qualifies another fact, and is never the title.
    OtherWinners,
    Outage,
    OpenStall,
    /// The app's outage, or late invoices.
    Delay,
    Overwritten,
    /// For how long the old leader lingered.
    Overlap,
    OldLeader,
    Latency,
    NoLoss,
}

impl CostFact {
    pub fn is_alarming(self) -> bool {
        matches!(self, CostFact::Damage | CostFact::SplitBrain)
    }

    fn is_news(self) -> bool {
        self.is_alarming() || matches!(self, CostFact::Fenced | CostFact::OpenStall | CostFact::Overwritten)
    }

    fn has_time(self) -> bool {
        matches!(self, CostFact::Outage | CostFact::Delay | CostFact::Overlap | CostFact::Latency)
    }
}

#[derive(Default)]
pub(super) struct CostFacts(Vec<(CostFact, String)>);

impl CostFacts {
    pub fn add(&mut self, fact: CostFact, sentences: impl IntoIterator<Item = String>) {
        for sentence in sentences {
            self.0.insert(self.0.partition_point(|&(other, _)| other <= fact), (fact, sentence));
        }
    }

    pub fn has(&self, fits: impl Fn(CostFact) -> bool) -> bool {
        self.0.iter().any(|&(fact, _)| fits(fact))
    }

    fn take(&mut self, fits: impl Fn(CostFact) -> bool) -> Option<(CostFact, String)> {
        Some(self.0.remove(self.0.iter().position(|&(fact, _)| fits(fact))?))
    }

    /// The gravest fact is the title, and a row has at most one time. A second row keeps damage from hiding the outage.
    pub fn into_rows(mut self, mark: Mark) -> Vec<Row> {
        let (is_alarming, is_routine) = (self.has(CostFact::is_alarming), !self.has(CostFact::is_news));
        let shows_outage = is_alarming && !self.has(|fact| fact == CostFact::Delay);
        let Some((first, title)) = self.take(|fact| fact != CostFact::OtherWinners) else { return Vec::new() };
        let text = self.take(|fact| !first.has_time() || !fact.has_time()).map(|(_, text)| text);
        let impact = self.take(|fact| match fact {
            CostFact::Outage | CostFact::OpenStall => shows_outage,
            _ => matches!(fact, CostFact::Delay | CostFact::Latency),
        });
        let row = |kind, title: String, text| Row::new(kind, Some(mark), title.trim_end_matches('.').to_owned(), text);
        let more = self.0.into_iter().map(|(_, sentence)| sentence).collect();
        let cost = Row { is_alarming, is_routine, more, ..row(RowKind::Cost, title, Vec::from_iter(text)) };
        let impact = impact.map(|(_, title)| Row { is_routine: true, ..row(RowKind::Impact, title, Vec::new()) });
        [cost].into_iter().chain(impact).collect()
    }
}
