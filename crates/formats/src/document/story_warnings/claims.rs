//! Finds captions that name the wrong node or term at the instant when they appear.

use super::wording::{find_claim, mentions, numbered};
use super::{Checker, format_time};
use crate::document::scenario::first_leader::process_name;
use conclave_engine::playback::{CaptionValues, Placeholder};
use conclave_engine::scenarios::{Condition, ScriptLine, Trigger};
use conclave_engine::sim::facts::{Transition, TransitionKind};
use conclave_engine::sim::{Fault, Micros, ProcessId, Target};
use conclave_text::t;

/// Phrases in English and German, separated by commas. They say that a node leads, has just won or has failed.
pub(super) const LEADS: &str = "leads,is leader,is the leader,is our leader,is the first leader,is primary,is the primary,is active,\
    is the active,is the coordinator,is the master,is in charge,holds the lease,holds the lock,has the lease,has the lock,\
    renews its lease,renews the lease,runs the jobs,ist leader,ist der leader,hält die lease,hält den lease";
pub(super) const WINS: &str = "wins,is elected,takes over,takes the lease,takes the lock,gets the lease,\
    acquires the lease,acquires the lock,becomes leader,becomes the leader,is promoted,becomes primary,\
    becomes the primary,becomes the new,is the new leader,is the new primary,becomes coordinator,\
    becomes the coordinator,gewinnt die wahl,übernimmt,wird leader";
const CRASHES: &str = "crashes,has crashed,dies,is down,is gone,stürzt ab";
const PAUSES: &str = "pauses,is paused,freezes,pausiert,stalls";
const IS_ISOLATED: &str = "is cut off,is isolated,is partitioned,ist abgeschnitten";
const TERM_NOUNS: [&str; 4] = ["term", "epoch", "epoche", "token"];

impl Checker<'_> {
    /// The warning for the caption `index`, which appears at the time `at`, if the picture contradicts its `text`.
    pub(super) fn false_claim(&self, index: usize, text: &str, at: Micros) -> Option<String> {
        let values = CaptionValues::at(self.trace.sim.as_ref(), at, self.trace.lines[index].transition);
        let filled = &values.fill(text);
        super::placeholders::problem(text, &values, at)
            .or_else(|| self.wrong_subject(index, filled, &values))
            .or_else(|| self.wrong_leader(index, filled, at))
            .or_else(|| self.wrong_target(index, filled))
            .or_else(|| self.wrong_returner(index, text, &values))
            .or_else(|| self.wrong_term(index, filled, at))
            .or_else(|| self.wrong_number(index, filled, at))
    }

    pub(super) fn name(&self, node: ProcessId) -> String {
        process_name(node, &self.recording.scenario)
    }

    fn subjects(&self, text: &str, phrases: &str) -> Vec<ProcessId> {
        let nodes = self.recording.scenario.topology().nodes();
        nodes.filter(|&node| find_claim(text, &self.name(node), phrases).is_some()).collect()
    }

    pub(super) fn named_nodes(&self, text: &str) -> Vec<ProcessId> {
        let scenario = &self.recording.scenario;
        let nodes: Vec<ProcessId> = scenario.topology().nodes().collect();
        // The name of a region, a server or the store may contain a node's name.
        let others = scenario.topology().all().filter(|process| !process.is_node());
        let names = nodes.iter().copied().chain(others).map(|process| self.name(process));
        let names: Vec<String> = names.chain(scenario.labels.regions.iter().map(|it| it.name.clone())).collect();
        mentions(text, &names).into_iter().filter_map(|index| nodes.get(index).copied()).collect()
    }

    /// The action that runs together with the caption `index`.
    pub(super) fn own_action(&self, index: usize) -> Option<usize> {
        index.checked_sub(1).filter(|&action| self.is_action(action) && self.time(action) == self.time(index))
    }

    fn follows_election(&self, index: usize) -> bool {
        let waits = |line: usize| self.lines[line].trigger() == Trigger::When(Condition::Elected);
        waits(index) || self.own_action(index).is_some_and(waits)
    }

    /// A node that the caption of an election names without naming the winner. It may name the old leader, and the
    /// nodes that its own action is about.
    fn named_loser(&self, index: usize, text: &str, at: Micros) -> Option<ProcessId> {
        let (action, named) = (self.own_action(index), self.named_nodes(text));
        if let Some(ScriptLine::Action(entry)) = action.map(|action| self.lines[action])
            && ["cut", "partition"].contains(&entry.action.id())
        {
            return None;
        }
        let tenures = self.trace.sim.facts().tenures().iter();
        let mut leaders = tenures.rev().filter(|tenure| tenure.from <= at).map(|tenure| tenure.process);
        let winner = leaders.next().filter(|winner| !named.contains(winner))?;
        let excused = [leaders.find(|&node| node != winner), action.and_then(|action| self.trace.lines[action].target)];
        named.into_iter().find(|&node| !excused.contains(&Some(node)))
    }

    /// Which node times out or wins is random, so a caption that waits for either may name the wrong one.
    fn wrong_subject(&self, index: usize, text: &str, values: &CaptionValues) -> Option<String> {
        let Transition { kind, process, .. } = self.trace.lines[index].transition?;
        let named = self.named_nodes(text);
        let is_random = matches!(kind, TransitionKind::Detected | TransitionKind::VoteWon) && process.is_node();
        if !is_random || named.contains(&process) || self.own_action(index).is_some() {
            return None;
        }
        let other = named.into_iter().find(|&node| ![values.leader, values.old_leader].contains(&Some(node)))?;
        let [named, node] = [other, process].map(|it| self.name(it));
        Some(t!("error-caption-wrong-node", named, node, trigger = kind.name(), placeholder = Placeholder::Node.text()))
    }

    /// The caption of an election may give the winner's term, or else only the terms of earlier leaders.
    fn wrong_term(&self, index: usize, text: &str, at: Micros) -> Option<String> {
        let (sim, text) = (self.trace.sim.as_ref(), text.to_lowercase());
        let values = self.follows_election(index).then(|| CaptionValues::at(sim, at, None))?;
        let (winner, actual) = (values.leader?, values.term?.number);
        let terms = self.named_terms(&text);
        let had_leader = |number: u64| {
            sim.facts().tenures().iter().any(|it| it.from <= at && it.term.is_some_and(|it| it.number == number))
        };
        let is_winners = |number: u64| {
            let name = self.name(winner).to_lowercase();
            let claim = find_claim(&text, &name, &[WINS, LEADS, "gets"].join(",")).unwrap_or_default();
            self.named_terms(&claim).iter().any(|&(_, named)| named == number)
        };
        let &(noun, named) = terms.iter().find(|&&(_, number)| !had_leader(number) || is_winners(number))?;
        let names_actual = terms.iter().any(|&(_, number)| number == actual);
        (!names_actual).then(|| t!("error-caption-wrong-term", noun, named, actual, placeholder = "{term}"))
    }

    /// The terms in a lowercase `text`. A fencing token is the term, unless the store grants it.
    pub(super) fn named_terms<'a>(&self, text: &'a str) -> Vec<(&'a str, u64)> {
        let mut terms = numbered(text, &TERM_NOUNS);
        terms.retain(|&(noun, _)| noun != "token" || !self.trace.sim.store_issues_tokens());
        terms
    }

    fn wrong_leader(&self, index: usize, text: &str, at: Micros) -> Option<String> {
        let tenures = self.trace.sim.facts().tenures();
        // A caption before the first election speaks of its winner.
        let begun = tenures.get(..tenures.partition_point(|tenure| tenure.from <= at).max(1))?;
        let latest = begun.last()?;
        let follows_election = self.follows_election(index);
        if !follows_election && latest.until.is_some_and(|until| until <= at) {
            return None;
        }
        let has_never_led = |node: &ProcessId| begun.iter().all(|tenure| tenure.process != *node);
        let winner = self.subjects(text, WINS).into_iter().find(|&node| follows_election && node != latest.process);
        let winner = winner.or_else(|| self.named_loser(index, text, at).filter(|_| follows_election));
        let named = self.name(winner.or_else(|| self.subjects(text, LEADS).into_iter().find(has_never_led))?);
        let leader = self.name(latest.process);
        Some(match begun.len() {
            1 => t!("error-caption-wrong-first-leader", named, leader),
            _ => t!(
                "error-caption-wrong-leader",
                named,
                leader,
                time = format_time(latest.from),
                placeholder = "{leader}"
            ),
        })
    }

    /// In Bully, a restarted node may lead again at once, which makes `{old_leader}` its stand-in.
    fn wrong_returner(&self, index: usize, text: &str, values: &CaptionValues) -> Option<String> {
        let action = self.own_action(index)?;
        let is_restart = matches!(self.lines[action], ScriptLine::Action(entry) if entry.action.id() == "restart");
        let target = self.trace.lines[action].target.filter(|&node| is_restart && Some(node) == values.leader)?;
        let named = values.old_leader.filter(|_| text.contains(Placeholder::OldLeader.text()))?;
        (!self.named_nodes(&values.fill(text)).contains(&target))
            .then(|| t!("error-caption-wrong-returner", named = self.name(named), target = self.name(target)))
    }

    /// A caption that comes with the crash or pause of a role such as `leader` may name a node that doesn't have it.
    fn wrong_target(&self, index: usize, text: &str) -> Option<String> {
        let action = self.own_action(index)?;
        let ScriptLine::Action(entry) = self.lines[action] else { return None };
        let phrases = match entry.action {
            Fault::Crash(_) | Fault::PowerOff(_) => CRASHES,
            Fault::Pause(_) | Fault::FreezeAgent(_) => PAUSES,
            Fault::Isolate(_) => IS_ISOLATED,
            _ => return None,
        };
        let was_hit =
            |node: &ProcessId| self.trace.lines.iter().any(|it| it.target == Some(*node) && it.at <= self.time(index));
        let target = self.trace.lines[action].target.filter(|_| entry.action.target().is_some_and(is_one_node))?;
        let named = self.subjects(text, phrases).into_iter().find(|node| !was_hit(node))?;
        let names_target = self.named_nodes(text).contains(&target);
        (!names_target).then(|| t!("error-caption-wrong-target", named = self.name(named), target = self.name(target)))
    }
}

fn is_one_node(target: Target) -> bool {
    !matches!(target, Target::Region(_))
}
