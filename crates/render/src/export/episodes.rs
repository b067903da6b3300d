//! Finds the elections and writes of a run, and chooses the time span that an export shows by default.

use crate::span::{ExportError, TimeSpan};
use conclave_engine::sim::facts::{Election, Fate};
use conclave_engine::sim::{MILLISECOND, Micros, ProcessId, SECOND, ShortText, Simulation, WriteOutcome};

/// On a time axis, a longer wait before an election would leave no room for its messages.
const MAX_WAIT_TO_SCALE: Micros = SECOND / 2;
/// The most that is shown of a write without an answer, or of the time after an action.
const MAX_AFTERMATH: Micros = 3 * SECOND;
const MIN_RECENT_LENGTH: Micros = 300 * MILLISECOND;
const ACTION_LEAD_IN: Micros = 50 * MILLISECOND;

/// How a format shows time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SpanKind {
    Animation,
    /// A diagram with a time axis.
    ToScale,
    /// Events in order, without gaps for idle time.
    List,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Subject {
    Election {
        winner: Option<ProcessId>,
        is_failover: bool,
    },
    Write(ShortText),
    /// The latest write that the store rejected, or that corrupted it.
    StoreWrite(ProcessId),
}

/// An election or a write, from its cause to the messages that spread its result.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Episode {
    pub subject: Subject,
    /// When the election began, or the write arrived.
    pub at: Micros,
    span: TimeSpan,
}

impl Episode {
    /// The episodes of the run up to its current time, oldest first. The app's steady writes aren't among them.
    pub fn all(sim: &dyn Simulation) -> Vec<Episode> {
        let mut episodes: Vec<Episode> = sim.facts().elections().all().map(|it| Episode::election(sim, it)).collect();
        episodes.extend(Episode::writes(sim));
        episodes.extend(Episode::store_write(sim));
        episodes.sort_by_key(|episode| episode.at);
        episodes
    }

    pub fn is_election(&self) -> bool {
        matches!(self.subject, Subject::Election { .. })
    }

    /// The spans that show this episode, longest first. They keep the end of an election and the start of a write.
    pub fn spans(&self, kind: SpanKind) -> Vec<TimeSpan> {
        let mut span = self.span;
        if kind == SpanKind::ToScale {
            span.from = span.from.max(floor_ms(self.at.saturating_sub(MAX_WAIT_TO_SCALE)));
        }
        if self.is_election() {
            return with_later_starts(span);
        }
        shrinking_lengths(span).map(|length| TimeSpan { to: span.from + length, ..span }).collect()
    }

    /// Adds the time for one message before `from`, and for two round trips after `to`.
    fn new(sim: &dyn Simulation, subject: Subject, at: Micros, (from, to): (Micros, Micros)) -> Episode {
        let latency = sim.network().config.latency.1;
        let span = in_whole_ms(from.saturating_sub(latency), (to + 4 * latency).min(sim.now()));
        Episode { subject, at, span }
    }

    fn election(sim: &dyn Simulation, election: &Election) -> Episode {
        let decided_at = election.decided_at.unwrap_or(sim.now());
        let failover = sim.accounts().failovers().iter().rfind(|failover| {
            failover.since.at <= decided_at && failover.ended.is_none_or(|ended| election.from <= ended.at)
        });
        let from = failover.map_or(election.from, |failover| failover.since.at.min(election.from));
        let subject = Subject::Election {
            winner: election.winner.map(|winner| winner.node),
            is_failover: failover.is_some_and(|failover| failover.previous.is_some()),
        };
        Episode::new(sim, subject, election.from, (from, decided_at))
    }

    /// The writes that a node accepted. Concurrent writes are one episode.
    fn writes(sim: &dyn Simulation) -> Vec<Episode> {
        let mut episodes: Vec<Episode> = Vec::new();
        for write in sim.facts().writes().requests.iter().filter(|write| write.fate != Fate::Rejected) {
            let Some(request) = sim.clients().request(write.id) else { continue };
            let (at, _) = request.invoked;
            let to = request.completed.map_or(at + MAX_AFTERMATH, |(completed_at, _)| completed_at);
            let episode = Episode::new(sim, Subject::Write(write.value), at, (at, to));
            match episodes.last_mut().filter(|last| last.at == at) {
                Some(last) => last.span.to = last.span.to.max(episode.span.to),
                None => episodes.push(episode),
            }
        }
        episodes
    }

    fn store_write(sim: &dyn Simulation) -> Option<Episode> {
        let write = sim.store().ledger.iter().rfind(|write| write.outcome > WriteOutcome::Duplicate)?;
        let from = write.at.saturating_sub(MIN_RECENT_LENGTH);
        Some(Episode::new(sim, Subject::StoreWrite(write.writer), write.at, (from, write.at)))
    }
}

/// The spans that an export of the run so far shows by default, best first. A diagram shows the latest episode. An
/// animation skips idle time, so it starts at the latest failover and includes what has happened since.
pub fn latest_spans(sim: &dyn Simulation, kind: SpanKind) -> Vec<TimeSpan> {
    let episodes = Episode::all(sim);
    let Some(latest) = episodes.last() else { return recent_spans(sim) };
    if kind != SpanKind::Animation {
        return latest.spans(kind);
    }
    let is_failover = |episode: &&Episode| matches!(episode.subject, Subject::Election { is_failover: true, .. });
    let first = episodes.iter().rfind(is_failover).unwrap_or(latest);
    let later_action = last_action_time(sim).filter(|&at| at > latest.span.to);
    let to = later_action.map_or(latest.span.to, |at| (at + MAX_AFTERMATH).min(sim.now()));
    let mut spans = vec![in_whole_ms(first.span.from, to.max(first.span.to))];
    spans.extend(first.spans(kind));
    spans.dedup();
    spans
}

/// Short spans that end now, longest first. The first includes the last action if that was recent.
pub fn recent_spans(sim: &dyn Simulation) -> Vec<TimeSpan> {
    let now = floor_ms(sim.now());
    if now == 0 {
        return with_later_starts(TimeSpan { from: 0, to: SECOND });
    }
    let action = last_action_time(sim).filter(|&at| now.saturating_sub(at) <= MAX_AFTERMATH);
    let from = action.map_or(now, |at| at.saturating_sub(ACTION_LEAD_IN));
    with_later_starts(in_whole_ms(from.min(now.saturating_sub(MIN_RECENT_LENGTH)), now))
}

/// `span` in whole milliseconds, and then ever shorter spans with the same end.
pub fn with_later_starts(span: TimeSpan) -> Vec<TimeSpan> {
    let span = in_whole_ms(span.from, span.to);
    shrinking_lengths(span).map(|length| TimeSpan { from: span.to - length, ..span }).collect()
}

/// Exports the first of `spans` that isn't too long, or else fails with the last one.
pub fn export_first_fitting(
    spans: &[TimeSpan],
    export: &dyn Fn(TimeSpan) -> Result<String, ExportError>,
) -> (TimeSpan, Result<String, ExportError>) {
    let mut outcome = (TimeSpan { from: 0, to: 0 }, Err(ExportError::EmptySpan));
    for &span in spans {
        outcome = (span, export(span));
        if !matches!(outcome.1, Err(ExportError::SpanTooLong { .. })) {
            break;
        }
    }
    outcome
}

fn last_action_time(sim: &dyn Simulation) -> Option<Micros> {
    sim.history().actions.last().map(|action| action.at)
}

fn shrinking_lengths(span: TimeSpan) -> impl Iterator<Item = Micros> {
    let shorter = |length: &Micros| Some(floor_ms(length * 2 / 3)).filter(|&length| length > 0);
    std::iter::successors(Some(span.to - span.from), shorter)
}

/// Widens a span to whole milliseconds, as the web app's fields show it. The result is never empty.
fn in_whole_ms(from: Micros, to: Micros) -> TimeSpan {
    let from = floor_ms(from);
    TimeSpan { from, to: to.next_multiple_of(MILLISECOND).max(from + MILLISECOND) }
}

fn floor_ms(at: Micros) -> Micros {
    at / MILLISECOND * MILLISECOND
}
