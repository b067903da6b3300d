//! The row that says who won and why.

use super::{Row, RowKind, Teller, service_name};
use crate::formatting::{format_bytes, format_list, format_node_set, format_zxid};
use crate::t;
use conclave_engine::accounts::failover::{Absence, Choice, Faults, Head, Means, PhaseKind, Win};
use conclave_engine::sim::{NodeSet, ProcessId};

impl Teller<'_> {
    pub(super) fn win(&self) -> Option<Row> {
        let win = self.failover.win.as_ref()?;
        let node = win.node;
        let title = match (&win.choice, win.term) {
            (Choice::Recovered(_), _) => t!("failover-kept", node),
            _ if win.has_led_throughout && self.failover.is_reunion() => t!("failover-kept", node),
            (Choice::KeptSession, _) => t!("failover-resumed-leading", node),
            _ if !self.failover.other_winners.is_empty() => t!("failover-won-first", node),
            (_, Some(term)) => t!("failover-won-term", node, term = self.words.term(term), service = self.service),
            (_, None) => t!("failover-won", node),
        };
        let slowdowns = self.name_later_faults(&self.untold(&win.slowed_by));
        let wait = slowdowns.map(|faults| t!("failover-result-of", faults, clause = t!("failover-slow-takeover")));
        let choice = self.describe_choice(win);
        let promotion = self.sim.accounts().cost(self.failover).promotion;
        // A better replica that was passed over qualifies the comparison, so both share a sentence.
        let sentences = match promotion.and_then(|promotion| promotion.passed_over()) {
            Some((node, reason)) => {
                let passed_over = t!("failover-passed-over", node, reason);
                vec![format!("{}; {passed_over}", choice.trim_end_matches('.')), wait.unwrap_or_default()]
            }
            None => vec![choice, wait.unwrap_or_default(), self.describe_others(win)],
        };
        Some(Row::new(RowKind::Win, Some(win.mark), title, sentences))
    }

    /// The `faults` that no setback has named.
    fn untold(&self, faults: &Faults) -> Faults {
        let defeats = self.failover.defeats().map(|(attempt, ..)| &attempt.faults);
        defeats
            .chain(self.failover.stalls.last().map(|it| &it.repairs))
            .fold(faults.clone(), |faults, told| faults.without(told))
    }

    /// The comparison that decided.
    fn describe_choice(&self, win: &Win) -> String {
        match win.choice {
            Choice::Recovered(_) if self.failover.previous != Some(win.node) => t!("failover-choice-remaining").into(),
            _ if win.has_led_throughout && self.failover.is_reunion() && self.failover.detection.is_none() => {
                t!("failover-choice-remaining").into()
            }
            Choice::Recovered(_) if self.failover.was_averted_by_failsafe() => t!("failover-choice-failsafe").into(),
            Choice::Recovered(ref repairs) => match self.name_faults(repairs) {
                Some(faults) => t!("failover-choice-repaired", faults),
                None => t!("failover-choice-recovered").into(),
            },
            Choice::Votes { voters, total, head } => {
                let head = match head {
                    Head::Only => t!("failover-head-only").into(),
                    Head::First => t!("failover-head-first").into(),
                    Head::Next => t!("failover-head-next").into(),
                    Head::Ordered => t!("failover-head-ordered").into(),
                    Head::Faster => t!("failover-head-faster").into(),
                    Head::HigherId => t!("failover-head-higher-id").into(),
                    Head::Higher => t!("failover-head-higher", term_word = self.words.term_word()),
                };
                let unit = self.unit(self.failover.leading_attempt().and_then(|attempt| attempt.asks_for));
                t!("failover-choice-votes", head, count = voters.len(), total, unit)
            }
            Choice::Rank { own, runner_up } if own.epoch != runner_up.epoch => {
                t!("failover-choice-epoch", own = own.epoch, rival = runner_up.server, other = runner_up.epoch)
            }
            Choice::Rank { own, runner_up } if own.zxid != runner_up.zxid => {
                t!(
                    "failover-choice-zxid",
                    own = format_zxid(&own),
                    rival = runner_up.server,
                    other = format_zxid(&runner_up)
                )
            }
            Choice::Rank { .. } => t!("failover-choice-server-id").into(),
            Choice::HighestId(higher) if !higher.is_empty() && !self.failover.is_reunion() => {
                self.words.name("failover", "highest_id")
            }
            Choice::HighestId(higher) => t!("failover-choice-highest-id", higher = higher.len()),
            Choice::Discovered => t!("failover-choice-discovered").into(),
            Choice::Standby => t!("failover-choice-standby").into(),
            Choice::FirstInQueue(sequence) => {
                let was_notified = self.failover.waits.iter().any(|wait| wait.kind == PhaseKind::Notification);
                t!("failover-choice-queue", sequence, was_notified)
            }
            Choice::KeptSession => t!("failover-choice-kept-session").into(),
            Choice::FirstToAcquire
                if self
                    .failover
                    .detection
                    .is_some_and(|it| it.process == win.node && matches!(it.means, Means::LeaseLapsed(_))) =>
            {
                t!("failover-choice-first-to-notice").into()
            }
            Choice::FirstToAcquire => t!("failover-choice-acquired", service = self.service),
            Choice::OutwaitedOwnLease => t!("failover-choice-own-lease").into(),
            Choice::Appointed(..) => t!("failover-choice-appointed", rule = win.choice.id()),
            Choice::KeptKey if self.sim.replication().is_none() => t!("failover-choice-kept-lease").into(),
            Choice::KeptKey => {
                let restarted_at = self.sim.node(ProcessId::Server(1)).started_at();
                t!(
                    "failover-choice-kept-key",
                    was_reset = (self.failover.began.at..=win.mark.at).contains(&restarted_at)
                )
            }
            Choice::Named => t!("failover-choice-named").into(),
            Choice::SynchronousStandby => t!("failover-choice-synchronous").into(),
            Choice::OnlyReplica => t!("failover-choice-only-replica").into(),
            Choice::MostWal(rival, lead) => t!("failover-choice-most-wal", rival, lead = format_bytes(lead)),
            Choice::Priority(rival) => t!("failover-choice-priority", rival),
            Choice::FirstOfEquals { tied, .. } => t!("failover-choice-first-of-equals", rivals = format_node_set(tied)),
            Choice::Unstated => t!("failover-choice-unstated").into(),
        }
    }

    /// Why the nodes that might have won instead didn't. Empty if there are none.
    fn describe_others(&self, win: &Win) -> String {
        let absent = |absence| -> NodeSet { win.absent.iter().filter(|it| it.1 == absence).map(|it| it.0).collect() };
        if let Some(faults) = self.name_later_faults(&self.untold(&win.faults)) {
            let skipped = absent(Absence::Skipped);
            let clause = if !skipped.is_empty() {
                t!("failover-absent-skipped", nodes = format_node_set(skipped))
            } else if matches!(win.choice, Choice::Votes { head: Head::Only, .. }) {
                t!("failover-absent-divided").into()
            } else {
                let is_heal = win.faults.all().iter().any(|it| it.action.target.is_none());
                t!("failover-winner-returned", node = win.node, is_heal)
            };
            return t!("failover-result-of", faults, clause);
        }
        let states = [
            (Absence::Down, "down"),
            (Absence::Paused, "paused"),
            (Absence::CutOff, "cut_off"),
            (Absence::NoService, "no_service"),
            (Absence::OutOfSync, "out_of_sync"),
            (Absence::Lagging, "lagging"),
            (Absence::Skipped, "skipped"),
        ];
        let describe = |(absence, state)| {
            let nodes = absent(absence);
            (!nodes.is_empty()).then(|| {
                t!("failover-absence", nodes = format_node_set(nodes), state, service = service_name(self.sim))
            })
        };
        let groups: Vec<String> = states.into_iter().filter_map(describe).collect();
        if groups.is_empty() {
            String::new()
        } else {
            t!("failover-absent", nodes = format_list(&groups), choice = win.choice.id())
        }
    }
}
