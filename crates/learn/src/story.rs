//! Finds the moments at which a run's headline changes, for the Next and Back buttons. Searching leaves the player
//! where it was.

use conclave_engine::playback::player::{Moment, Player};
use conclave_engine::sim::{Micros, SECOND};
use conclave_text::Words;
use conclave_text::failover::Counter;
use conclave_text::headline::Describe;

/// How much simulated time one search covers. It includes a failover in every algorithm's default cluster.
const SEARCH_SPAN: Micros = 8 * SECOND;
/// The same for Patroni, whose leader key takes 30 s to expire.
const DATABASE_SEARCH_SPAN: Micros = 90 * SECOND;
/// Bounds the work of one search in a run with very many events.
const MAX_STEPS: usize = 10_000;

fn search_span(player: &Player) -> Micros {
    if player.sim().replication().is_some() { DATABASE_SEARCH_SPAN } else { SEARCH_SPAN }
}

/// The moment just after the next event that changes the headline. `None` in a steady state.
pub fn next_change(describe: Describe, words: &Words, player: &mut Player) -> Option<Moment> {
    let (from, mut next) = (player.moment(), None);
    let until = from.at + search_span(player);
    visit_changes(describe, words, player, from, until, &mut |change| {
        next = Some(change);
        false
    });
    next
}

/// The latest moment before the current one at which the headline changed. The start of the run counts as a change.
pub fn previous_change(describe: Describe, words: &Words, player: &mut Player) -> Option<Moment> {
    let (current, span) = (player.moment(), search_span(player));
    // After a long steady state, the last change is near the last milestone.
    let milestone = player.milestones().iter().rev().find(|milestone| milestone.at < current.at);
    let after_milestone = milestone.map_or(0, |milestone| milestone.at) + span / 2;
    [current.at, after_milestone.min(current.at)].into_iter().find_map(|until| {
        let at = until.saturating_sub(span);
        let from = Moment { at, steps: if at == 0 { 0 } else { u64::MAX } };
        let mut previous = (at == 0 && from < current).then_some(from);
        let is_complete = visit_changes(describe, words, player, from, until, &mut |change| {
            if change < current {
                previous = Some(change);
            }
            change < current
        });
        previous.filter(|_| is_complete)
    })
}

/// Passes each change between `from` and `until` to `visit`, for as long as it returns true. Returns false if the
/// search exceeded `MAX_STEPS`.
fn visit_changes(
    describe: Describe,
    words: &Words,
    player: &mut Player,
    from: Moment,
    until: Micros,
    visit: &mut dyn FnMut(Moment) -> bool,
) -> bool {
    let mut last = None;
    let mut steps = 0;
    player.scan(from, until, &mut |player| {
        let headline = describe(words, player.sim());
        let answer = headline.account.filter(|account| account.is_answer()).map(|account| account.outcome);
        let details = (headline.counter != Some(Counter::Countdown)).then_some(headline.details);
        let text = Some((headline.title, answer, details));
        let is_change = steps > 0 && text != last;
        last = text;
        steps += 1;
        steps <= MAX_STEPS && (!is_change || visit(player.moment()))
    });
    steps <= MAX_STEPS
}
