//! Describes accounts and single events for screen readers.

use super::{OpenRun, Outcome};
use conclave_engine::playback::{Milestone, MilestoneKind};
use conclave_engine::sim::{EventId, MILLISECOND};
use conclave_text::failover::{Row, RowKind, tell, tell_stall};
use conclave_text::headline::Headline;
use conclave_text::{describe_event, t, with_names};
use std::ops::Range;

impl OpenRun {
    pub fn describe_last_event(&self) -> Option<String> {
        let sim = self.sim();
        let event = sim.history().events().rev().find(|event| event.starts_step)?;
        let line = describe_event(&self.words(), sim, event);
        Some(t!("announce-event", ms = sim.now() / MILLISECOND, event = line.text))
    }

    /// Announces each row of a failover or a stall once, or each ballot in a run without a leader.
    pub(super) fn announce_progress(&mut self) {
        let unannounced = self.announced_until..self.sim().event_count();
        self.announced_until = unannounced.start.max(unannounced.end);
        if unannounced.is_empty() || self.is_captioned {
            return;
        }
        let sentences = if self.sim().elects_leader() {
            self.describe_new_rows(unannounced.start)
        } else {
            self.describe_ballots(unannounced)
        };
        if !sentences.is_empty() {
            self.update.outcomes.push(Outcome::Announcement(sentences.join(" ")));
        }
    }

    /// Announces the rows that the `next` headline adds to the answer to an action, and its title once it has one.
    pub(super) fn announce_answer(&mut self, next: &Headline) {
        let Some(account) = next.account.as_ref().filter(|it| it.is_answer()) else { return };
        let shown = self
            .headline
            .account
            .as_ref()
            .filter(|it| it.rows.first().map(|row| row.mark) == Some(account.rows[0].mark));
        let is_known = |row: &Row| {
            shown.is_some_and(|shown| {
                shown
                    .rows
                    .iter()
                    .any(|it| it.kind == row.kind && (it.title == row.title || row.kind == RowKind::Stored))
            })
        };
        let mut sentences: Vec<String> = account.rows.iter().filter(|row| !is_known(row)).map(Row::in_full).collect();
        let is_new_title = shown.is_none_or(|shown| shown.outcome != account.outcome);
        sentences.extend(account.outcome.as_ref().filter(|_| is_new_title).map(|title| format!("{title}.")));
        if !sentences.is_empty() && (self.is_playing || account.rows[0].mark.is_some_and(|mark| mark.at == self.now()))
        {
            self.announce(sentences.join(" "));
        }
    }

    fn describe_new_rows(&self, since: EventId) -> Vec<String> {
        let sim = self.sim();
        if sim.accounts().last_change().is_none_or(|mark| mark.event < since) {
            return Vec::new();
        }
        if let Some(stall) = sim.accounts().current_stall() {
            let is_new = |row: &&Row| row.mark.is_some_and(|mark| mark.event >= since);
            return tell_stall(&self.words(), sim, stall).rows.iter().filter(is_new).map(Row::in_full).collect();
        }
        let Some(failover) = sim.accounts().latest_failover().filter(|it| !it.is_stall) else { return Vec::new() };
        let is_new = |row: &&Row| row.mark.is_some_and(|mark| mark.max(failover.began).event >= since);
        let is_told = |row: &&Row| failover.is_eventful() || row.kind == RowKind::Win;
        tell(&self.words(), sim, failover).rows.iter().filter(is_new).filter(is_told).map(Row::in_full).collect()
    }

    fn describe_ballots(&self, events: Range<EventId>) -> Vec<String> {
        let is_ballot =
            |milestone: &&Milestone| milestone.kind == MilestoneKind::Election && events.contains(&milestone.event);
        let describe = |ballot: &Milestone| {
            t!("announce-ballot", node = ballot.process, in_term = self.words().in_term(ballot.term))
        };
        self.player
            .milestones()
            .iter()
            .filter(is_ballot)
            .map(|ballot| with_names(self.sim(), describe(ballot)))
            .collect()
    }

    /// Lets screen readers be told again about events after the current one, because the run diverges here.
    pub(super) fn rewind_announcements(&mut self) {
        self.announced_until = self.announced_until.min(self.sim().event_count());
    }
}
