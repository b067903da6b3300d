//! Finds captions that describe something which doesn't happen while they are shown, such as a commit or a step-down.

use super::claims::{LEADS, WINS};
use super::wording::{clauses, find_claim, has_phrase, mentions, without_punctuation};
use super::{Checker, ShownCaption, StorySchedule, format_time};
use crate::document::DocumentError;
use crate::replay::player_at;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::ScriptLine;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::facts::{AppFacts, Fate, Write};
use conclave_engine::sim::{MILLISECOND, Micros, NodeSet, ProcessId, RequestOutcome, Simulation, Tenure};
use conclave_text::t;
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;

/// Phrases that follow a node's name.
const STAYS: &str = "stays leader,stays the leader,remains leader,remains the leader,stays primary,stays the primary,\
    remains primary,remains the primary,keeps the lease,keeps the lock,bleibt leader";
const STILL_LEADS: &str = "still leads,keeps leading,is still leader,is still the leader,is still the primary";
const STEPS_DOWN: &str = "steps down,demotes itself,resigns,tritt zurück";
const FOLLOWS: &str = "has stepped down,is demoted,is deposed,follows,becomes a follower,rejoins as,\
    returns as a,comes back as a,folgt";
const CAMPAIGNS: &str = "times out first,starts an election,asks for votes,becomes a candidate,beginnt eine wahl";
const CATCHES_UP: &str = "catches up,has caught up,holt auf";
const LEAVES_ISR: &str = "drops out of the isr,falls out of the isr,leaves the isr,is removed from the isr";
const JOINS_ISR: &str = "rejoins the isr,is back in the isr";
/// Phrases in a clause that has the value of a write.
const COMMITTED: &str = "commits,is committed,are committed,is acknowledged,are acknowledged,acknowledges,is chosen,\
    is confirmed,are confirmed,confirms,a confirmation,an acknowledgment,an acknowledgement,\
    succeeds,succeed,goes through";
const STUCK: &str = "never commit,never commits,can't commit,cannot commit,is rejected,is refused,are rejected";
const LOST: &str = "is lost,are lost,is gone,are gone";
const DISCARDED: &str = "is overwritten,are overwritten,is truncated,is discarded,are discarded";
const SURVIVES: &str = "survives,survive,is safe,are safe";
/// Phrases about the whole cluster.
const FAILOVER: &str = "elects a new leader,a new leader is elected,a new leader takes over,a replica is promoted";
const NO_FAILOVER: &str = "nobody is promoted,there is no failover,there is no election";
pub(super) const NEGATIONS: &str = "no,not,never,nobody,nothing,neither,none,only";
/// A caption may report a step-down this long after it.
const STEP_DOWN_GRACE: Micros = 500 * MILLISECOND;

/// What happens while one caption is shown.
pub(super) struct Stretch<'a> {
    pub from: Micros,
    /// The time of the previous action or caption. A caption can report anything that has happened since.
    news_from: Micros,
    /// The state just before the caption goes.
    pub sim: &'a dyn Simulation,
    /// Whether the app is in an outage at the start, and then each change of that, with the times.
    pub app_stalls: Vec<(Micros, bool)>,
    /// The nodes that the app's writes went to, directly or through a follower.
    pub app_targets: NodeSet,
    /// The roles that running nodes had.
    roles: BTreeSet<(ProcessId, Role)>,
    /// The successive values of Kafka's ISR.
    isrs: Vec<NodeSet>,
}

impl Checker<'_> {
    /// The warnings for the captions of `story` that have no other warning.
    pub(super) fn outcome_warnings(&self, story: &StorySchedule) -> Vec<DocumentError> {
        let Ok(mut player) = player_at(self.recording, story.from) else { return Vec::new() };
        let check = |shown: &ShownCaption| {
            let index = (0..self.lines.len()).rfind(|&it| !self.is_action(it) && self.time(it) == Some(shown.from))?;
            let ScriptLine::Caption(caption) = self.lines[index] else { return None };
            let news_from =
                self.trace.lines.iter().filter_map(|it| it.at).filter(|&at| at < shown.from).max().unwrap_or(0);
            let stretch = Stretch::play(&mut player, shown, news_from);
            let not_shown = |claim: String| {
                let [from, to] = [shown.from, shown.to].map(format_time);
                t!("error-caption-not-shown", claim = without_punctuation(&claim), from, to)
            };
            let claim = self.false_outcome(&shown.text, &stretch);
            let claim = claim.or_else(|| self.false_system_claim(&shown.text, &stretch));
            let message = claim.map(not_shown).or_else(|| self.early_app_claim(index, &shown.text, &stretch))?;
            let is_new = self.false_claim(index, &caption.text, shown.from).is_none();
            is_new.then(|| self.places[index].warn(message))
        };
        story.captions.iter().filter_map(check).collect()
    }

    /// The words of `text` that `stretch` contradicts.
    fn false_outcome(&self, text: &str, stretch: &Stretch) -> Option<String> {
        let sim = stretch.sim;
        let about_node = |node: ProcessId| {
            let mut untrue = stretch.facts(node).into_iter().filter(|&(_, is_true)| !is_true);
            untrue.find_map(|(phrases, _)| find_claim(text, &self.name(node), phrases))
        };
        let about_term = |clause: &String| {
            let terms = sim.facts().tenures().iter().map(|tenure| tenure.term).chain([sim.facts().highest_term()]);
            // A pre-candidate asks for the next term.
            let has_candidate = stretch.roles.iter().any(|&(_, role)| role == Role::Candidate);
            let highest = terms.max().flatten().map(|term| term.number + u64::from(has_candidate));
            let is_token =
                |number| sim.facts().tenures().iter().any(|it| it.term.is_some_and(|it| it.number == number));
            let is_wrong = |&(noun, named): &(&str, u64)| {
                highest.is_some_and(|it| named > it || noun == "token" && !is_token(named))
            };
            self.named_terms(&clause.to_lowercase()).iter().any(is_wrong)
        };
        let writes = stretch.sim.facts().writes().requests;
        let own = writes.iter().rfind(|it| sim.clients().request(it.id).is_some_and(|it| it.invoked.0 == stretch.from));
        let wrong_node = sim.topology().nodes().filter(|_| stretch.sim.elects_leader()).find_map(about_node);
        wrong_node.or_else(|| self.false_isr_claim(text, &stretch.isrs)).or_else(|| {
            clauses(text)
                .into_iter()
                .find(|it| about_term(it) || stretch.misstates_election(it) || misstates_write(it, &writes, own))
        })
    }
}

/// `own` is the write that is sent together with the caption.
fn misstates_write(clause: &str, writes: &[Write], own: Option<&Write>) -> bool {
    let mut values: Vec<String> = writes.iter().map(|write| write.value.to_string()).collect();
    // A bare number is more likely an index or a count.
    values.retain(|value| value.contains(char::is_alphabetic));
    let value = match (&mentions(clause, &values)[..], own) {
        (&[named], _) => values.swap_remove(named),
        ([], Some(own)) if has_phrase(clause, "a write,the write,writes") => own.value.to_string(),
        _ => return false,
    };
    let any = |test: fn(&Write) -> bool| writes.iter().any(|it| it.value.to_string() == value && test(it));
    let is_kept = any(|write| write.fate == Fate::Committed);
    let is_gone = !any(|write| matches!(write.fate, Fate::Committed | Fate::Stored));
    let was_committed = is_kept || any(|write| matches!(write.outcome, RequestOutcome::Written { .. }));
    let is_stored = any(|write| write.fate == Fate::Stored);
    let is_awaited = any(|write| write.fate == Fate::Stored && write.outcome == RequestOutcome::Pending);
    // A retry may have stored the value again.
    let was_dropped = any(|write| matches!(write.fate, Fate::Absent | Fate::Lost));
    let says = |phrases| has_phrase(clause, phrases);
    let affirms = |phrases| says(phrases) && !says(NEGATIONS);
    affirms(COMMITTED) && !was_committed
        || says(STUCK) && is_kept && !says("yet,alone,without")
        || affirms(LOST) && (is_kept || is_awaited) && !was_dropped
        || affirms(DISCARDED) && (is_kept || is_stored) && !was_dropped
        || affirms(SURVIVES) && is_gone
}

impl Stretch<'_> {
    fn play<'a>(
        player: &'a mut Player,
        &ShownCaption { from, to, .. }: &ShownCaption,
        news_from: Micros,
    ) -> Stretch<'a> {
        let app_stalls = RefCell::new(Vec::new());
        let app_targets = Cell::new(NodeSet::default());
        let roles = RefCell::new(BTreeSet::new());
        player.seek(from);
        let isrs = RefCell::new(Vec::from_iter(player.sim().facts().isr()));
        let observe = |sim: &dyn Simulation| {
            let changed = isrs.borrow().last().and_then(|last| sim.facts().isr().filter(|isr| isr != last));
            isrs.borrow_mut().extend(changed);
            if let Some(is_stalled) = sim.facts().app().map(AppFacts::is_stalled)
                && app_stalls.borrow().last().is_none_or(|&(_, was_stalled)| was_stalled != is_stalled)
            {
                app_stalls.borrow_mut().push((sim.now(), is_stalled));
            }
            if let Some(app) = sim.facts().app() {
                let forwarded = app.forwarding().into_iter().map(|(_, leader)| leader).collect::<NodeSet>();
                app_targets.set(app_targets.get() | app.targets() | forwarded);
            }
            let live = sim.nodes().filter(|node| !node.is_down());
            roles.borrow_mut().extend(live.map(|node| (node.id(), node.role())));
            false
        };
        observe(player.sim());
        player.advance_until(to - from, &observe);
        observe(player.sim());
        Stretch {
            from,
            news_from,
            sim: player.sim(),
            app_stalls: app_stalls.into_inner(),
            app_targets: app_targets.get(),
            roles: roles.into_inner(),
            isrs: isrs.into_inner(),
        }
    }

    fn misstates_election(&self, clause: &str) -> bool {
        let tenures = self.sim.facts().tenures();
        has_phrase(clause, FAILOVER) && !has_phrase(clause, NEGATIONS) && tenures.len() < 2
            || has_phrase(clause, NO_FAILOVER) && tenures.iter().skip(1).any(|tenure| tenure.from > self.from)
    }

    /// Each group of phrases, and whether it is true of `node`.
    fn facts(&self, node: ProcessId) -> [(&'static str, bool); 10] {
        let sim = self.sim;
        let tenures = || self.sim.facts().tenures().iter().filter(|it| it.until.is_none_or(|until| until >= self.from));
        let leads = tenures().any(|tenure| tenure.process == node);
        let is_won = |tenure: &&Tenure| tenure.from >= self.from;
        let winners: Vec<ProcessId> = tenures().filter(is_won).map(|tenure| tenure.process).collect();
        let latest_winner = sim.facts().tenures().iter().rfind(|tenure| tenure.from <= self.from);
        let has_just_won = latest_winner.is_some_and(|tenure| tenure.process == node && tenure.from > self.news_from);
        let was = |role| self.roles.contains(&(node, role));
        let length = |node| sim.node(node).log().map(|log| log.len());
        let is_in_sync = self.isrs.last().map(|isr| isr.contains(node));
        let follows = was(Role::Follower) || was(Role::Candidate);
        let just_ended =
            |it: &Tenure| it.process == node && it.until.is_some_and(|at| at + STEP_DOWN_GRACE >= self.from);
        // A Zab server wins the vote well before it leads.
        let has_won_vote = sim.node(node).proposed_leader().is_some_and(|vote| vote.binding && vote.candidate == node);
        [
            (LEADS, leads),
            (STILL_LEADS, leads),
            (WINS, has_won_vote || winners.contains(&node) || leads && (winners.is_empty() || has_just_won)),
            (STAYS, self.sim.facts().acting_leaders().contains(node)),
            (STEPS_DOWN, follows && self.sim.facts().tenures().iter().any(just_ended)),
            (FOLLOWS, follows),
            (CAMPAIGNS, was(Role::Candidate) || leads),
            (CATCHES_UP, self.sim.leader().is_none_or(|leader| length(leader) == length(node))),
            (LEAVES_ISR, is_in_sync != Some(true)),
            (JOINS_ISR, is_in_sync != Some(false)),
        ]
    }
}
