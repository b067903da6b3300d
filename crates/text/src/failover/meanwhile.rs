//! The row for the faults that came during a failover, and that no other row names.

use super::{Account, FaultNamer, Row, RowKind};
use crate::formatting::{format_duration, printed_span};
use crate::lookup::Words;
use crate::names::with_names;
use crate::t;
use conclave_engine::accounts::failover::Failover;
use conclave_engine::sim::Simulation;

impl Account {
    /// Adds that row at the time of the latest fault. Only the views that have the accounts of actions need it.
    pub(crate) fn with_meanwhile(mut self, words: &Words, sim: &dyn Simulation, failover: &Failover) -> Account {
        let faults = sim.accounts().faults_during(failover);
        let title = FaultNamer { words, sim, leader: failover.previous }.name(&faults);
        let Some((title, mark)) = title.zip(faults.all().last().map(|it| it.mark)) else { return self };
        let text = match printed_span(failover.since.at, mark.at) {
            time if time == 0 || faults.all()[0].mark.at < mark.at => String::new(),
            time => t!("failover-meanwhile", is_first = failover.previous.is_none(), time = format_duration(time)),
        };
        let position = self.rows.iter().take_while(|row| row.mark.is_some_and(|it| it <= mark)).count();
        self.rows.insert(position, Row::new(RowKind::Meanwhile, Some(mark), with_names(sim, title), vec![text]));
        self
    }
}
