//! Tells a read: who was asked, and what the client heard.

use super::{Teller, Told, waiting_row};
use crate::client_reads::{describe_stale_read, read_value};
use crate::failover::{Row, RowKind};
use crate::headline::has_checked_reads;
use crate::t;
use crate::user_text::printable;
use conclave_engine::accounts::failover::Mark;
use conclave_engine::sim::{ClientRequest, Reason, RequestId, RequestOutcome, check_linearizability};

impl Teller<'_> {
    pub(super) fn tell_read(&self, request: RequestId, reason: Option<Reason>) -> Told {
        let row = self.sim.clients().request(request).map(|read| self.read_row(request, read, reason));
        let title = row.as_ref().map(|row| row.title.clone());
        let result = title.as_ref().map(|title| format!("{title}.")).unwrap_or_default();
        let short_isr = self.account.situation.short_isr.filter(|_| row.as_ref().is_some_and(|row| row.is_alarming));
        let cause = short_isr.map(|(count, minimum)| {
            let text = t!("answer-short-isr", count, minimum);
            Row::new(RowKind::Data, Some(self.account.began), t!("answer-watermark-stalled").into(), vec![text])
        });
        Told { title, result, rows: [self.action_row(String::new())].into_iter().chain(cause).chain(row).collect() }
    }

    fn read_row(&self, request: RequestId, read: &ClientRequest, reason: Option<Reason>) -> Row {
        let node = read.process;
        let mark = Some(read.completed.map_or(self.account.began, |(at, event)| Mark { at, event }));
        let row = |title, text| Row::new(RowKind::Client, mark, title, vec![text]);
        let why = reason.map(|reason| self.describe_reason(reason)).unwrap_or_default();
        match read.outcome {
            RequestOutcome::Pending => waiting_row(t!("answer-read-waits", node), String::new()),
            RequestOutcome::Unanswered => row(t!("answer-read-failed", node), t!("answer-crashed-first", node)),
            RequestOutcome::Rejected | RequestOutcome::Unknown => row(t!("answer-read-refused", node), why),
            RequestOutcome::Read { .. } | RequestOutcome::Written { .. } => {
                let title = match read_value(read) {
                    Some(value) => t!("answer-read-returned", node, value = printable(&value)),
                    None => t!("answer-read-answered", node),
                };
                let clients = self.sim.clients();
                let stale_reads = has_checked_reads(self.sim).then(|| check_linearizability(clients).stale_reads);
                let stale = stale_reads.iter().flatten().find(|stale| stale.read == request);
                let text = stale.map(|stale| describe_stale_read(clients, stale));
                Row { is_alarming: text.is_some(), ..row(title, text.unwrap_or_default()) }
            }
        }
    }
}
