//! Finds the moments at which a run's headline changes, for the Next and Back buttons. Searching leaves the player
//! where it was.

use conclave_engine::playback::player::{Moment, Player};
use conclave_engine::playback::{Allowance, Progress, Scout, percent};
use conclave_engine::sim::{Micros, SECOND, Simulation};
use conclave_text::Words;
use conclave_text::failover::Counter;
use conclave_text::headline::Describe;

/// How much simulated time one search covers. It includes a failover in every algorithm's default cluster.
const SEARCH_SPAN: Micros = 8 * SECOND;
/// The same for Patroni, whose leader key takes 30 s to expire.
const DATABASE_SEARCH_SPAN: Micros = 90 * SECOND;
/// Bounds the work of one search in a run with very many events.
const MAX_STEPS: usize = 10_000;
/// Writing a headline takes about as long as simulating this many events.
const HEADLINE_EVENTS: u64 = 64;

/// The moment just after the next event that changes the headline. `None` in a steady state.
pub fn next_change(describe: Describe, words: &Words, player: &mut Player) -> Option<Moment> {
    ChangeSearch::new(describe, *words, player, true).finish(player)
}

/// The latest moment before the current one at which the headline changed. The start of the run counts as a change.
pub fn previous_change(describe: Describe, words: &Words, player: &mut Player) -> Option<Moment> {
    ChangeSearch::new(describe, *words, player, false).finish(player)
}

/// The search of [`next_change`] or [`previous_change`], in slices.
///
/// In a steady state, it reads the headline only once per round of heartbeats. If that has changed, a second pass over
/// the round finds the step.
pub struct ChangeSearch {
    describe: Describe,
    words: Words,
    is_forward: bool,
    /// The parts of the run that are left to search, the next one last.
    stretches: Vec<Stretch>,
    pass: Option<Pass>,
}

#[derive(Clone, Copy)]
struct Stretch {
    from: Moment,
    end: Moment,
    /// The most steps between two readings of the headline.
    stride: usize,
    /// Whether `from` is the start of the run, and counts as a change.
    starts_with_change: bool,
}

/// The parts of a headline whose change is worth a stop: the title, an answer's outcome and the details.
type Text = (String, Option<Option<String>>, Option<String>);

/// One pass over a `Stretch`.
struct Pass {
    stretch: Stretch,
    scout: Scout,
    /// The latest reading, from the start of the stretch on.
    reading: Option<(Moment, Text)>,
    steps: usize,
    unread_steps: usize,
    /// The readings before and after the change that was found last.
    change: Option<(Moment, Moment)>,
}

impl ChangeSearch {
    pub fn new(describe: Describe, words: Words, player: &Player, is_forward: bool) -> ChangeSearch {
        let current = player.moment();
        let span = if player.sim().replication().is_some() { DATABASE_SEARCH_SPAN } else { SEARCH_SPAN };
        let stride = 2 * usize::from(player.sim().topology().nodes);
        let ahead = Stretch { from: current, end: end_of(current.at + span), stride, starts_with_change: false };
        let back_from = |until: Micros| {
            let at = until.saturating_sub(span);
            let from = if at == 0 { Moment::default() } else { end_of(at) };
            let end = end_of(until).min(just_before(current));
            Stretch { from, end, stride, starts_with_change: at == 0 && from < current }
        };
        // After a long steady state, the last change is near the last milestone.
        let milestone = player.milestones().iter().rev().find(|milestone| milestone.at < current.at);
        let after_milestone = milestone.map_or(0, |milestone| milestone.at) + span / 2;
        let stretches = if is_forward {
            vec![ahead]
        } else {
            vec![back_from(after_milestone.min(current.at)), back_from(current.at)]
        };
        ChangeSearch { describe, words, is_forward, stretches, pass: None }
    }

    /// Searches until the `allowance` is spent. `player` must still have the same run.
    pub fn resume(&mut self, player: &mut Player, allowance: &mut Allowance) -> Progress<Option<Moment>> {
        loop {
            let mut pass = match (self.pass.take(), self.stretches.last()) {
                (Some(pass), _) => pass,
                (None, Some(&stretch)) => Pass::new(stretch, player),
                (None, None) => return Progress::Break(None),
            };
            if !self.advance(&mut pass, allowance) {
                let done = percent(pass.stretch.from.at, pass.scout.sim().now(), pass.stretch.end.at);
                self.pass = Some(pass);
                return Progress::Continue(done);
            }
            self.stretches.pop();
            // Going back, only a complete pass knows the last change.
            if !self.is_forward && pass.steps > MAX_STEPS {
                continue;
            }
            match pass.change {
                Some((from, end)) if end.steps > from.steps + 1 => {
                    self.stretches.push(Stretch { from, end, stride: 1, starts_with_change: false });
                }
                Some((_, change)) => return Progress::Break(Some(change)),
                None if pass.stretch.starts_with_change => return Progress::Break(Some(pass.stretch.from)),
                None => {}
            }
        }
    }

    fn finish(mut self, player: &mut Player) -> Option<Moment> {
        self.resume(player, &mut { Allowance::UNLIMITED }).break_value().flatten()
    }

    /// Returns whether the pass is over.
    fn advance(&self, pass: &mut Pass, allowance: &mut Allowance) -> bool {
        while !allowance.is_spent() {
            let is_over = if pass.reading.is_none() {
                if pass.scout.step_within(pass.stretch.from, allowance).is_some() {
                    continue;
                }
                pass.scout.wait_until(pass.stretch.from.at);
                false
            } else if let Some(changes) = pass.scout.step_within(pass.stretch.end, allowance) {
                pass.steps += 1;
                pass.unread_steps += 1;
                if pass.unread_steps < pass.stretch.stride && pass.scout.is_steady(changes) {
                    continue;
                }
                pass.steps > MAX_STEPS
            } else {
                true
            };
            allowance.spend(HEADLINE_EVENTS);
            pass.record(self.read(pass.scout.sim()));
            if is_over || self.is_forward && pass.change.is_some() {
                return true;
            }
        }
        false
    }

    fn read(&self, sim: &dyn Simulation) -> Text {
        let headline = (self.describe)(&self.words, sim);
        let answer = headline.account.filter(|account| account.is_answer()).map(|account| account.outcome);
        let details = (headline.counter != Some(Counter::Countdown)).then_some(headline.details);
        (headline.title, answer, details)
    }
}

impl Pass {
    fn new(stretch: Stretch, player: &mut Player) -> Pass {
        Pass { stretch, scout: player.scout(stretch.from), reading: None, steps: 0, unread_steps: 0, change: None }
    }

    fn record(&mut self, text: Text) {
        let now = self.scout.moment();
        if let Some((before, _)) = self.reading.take().filter(|(_, earlier)| *earlier != text) {
            self.change = Some((before, now));
        }
        self.reading = Some((now, text));
        self.unread_steps = 0;
    }
}

/// The moment after every step at the time `at`.
fn end_of(at: Micros) -> Moment {
    Moment { at, steps: u64::MAX }
}

/// The latest moment that is earlier than `moment`, except at the start of the run.
fn just_before(moment: Moment) -> Moment {
    Moment { steps: moment.steps.saturating_sub(1), ..moment }
}
