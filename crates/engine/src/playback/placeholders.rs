//! Fills in the placeholders of a caption: `{leader}`, `{old_leader}`, `{term}` and `{node}`.

use crate::sim::cluster::term_and_role::Term;
use crate::sim::facts::{Transition, TransitionKind};
use crate::sim::{Micros, ProcessId, Simulation};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Placeholder {
    Leader,
    OldLeader,
    Term,
    Node,
}

impl Placeholder {
    /// Those that can have a value whatever the caption's trigger.
    pub const GENERAL: [Placeholder; 3] = [Placeholder::Leader, Placeholder::OldLeader, Placeholder::Term];

    /// The placeholder as an author writes it.
    pub fn text(self) -> &'static str {
        ["{leader}", "{old_leader}", "{term}", "{node}"][self as usize]
    }

    /// The placeholders in `text` with their offsets. Double braces belong to template languages, and stay text.
    pub fn find_all(text: &str) -> impl Iterator<Item = (usize, Placeholder)> {
        text.match_indices('{').filter_map(|(start, _)| {
            let mut all = Placeholder::GENERAL.into_iter().chain([Placeholder::Node]);
            let found = all.find(|it| text[start..].starts_with(it.text()))?;
            let is_doubled = text[..start].ends_with('{') && text[start + found.text().len()..].starts_with('}');
            (!is_doubled).then_some((start, found))
        })
    }

    /// Replaces each placeholder that has a `value`.
    pub fn fill(text: &str, value: &dyn Fn(Placeholder) -> Option<String>) -> String {
        let (mut filled, mut copied) = (String::new(), 0);
        for (start, placeholder) in Placeholder::find_all(text) {
            if let Some(value) = value(placeholder) {
                filled += &text[copied..start];
                filled += &value;
                copied = start + placeholder.text().len();
            }
        }
        filled + &text[copied..]
    }
}

/// What the placeholders stand for when a caption appears.
pub struct CaptionValues<'a> {
    sim: &'a dyn Simulation,
    /// The newest of the current leaders, or the winner of the awaited vote. It may crash or step down at that very instant.
    pub leader: Option<ProcessId>,
    /// The latest leader that has been replaced or has stopped leading.
    pub old_leader: Option<ProcessId>,
    pub term: Option<Term>,
    /// The process that the caption's trigger refers to.
    pub node: Option<ProcessId>,
}

impl CaptionValues<'_> {
    /// There are no values if `sim` hasn't reached the time `at`.
    pub fn at(sim: &dyn Simulation, at: Micros, transition: Option<Transition>) -> CaptionValues<'_> {
        let is_known = sim.next_event_at().is_none_or(|next| next > at);
        let begun = || sim.facts().tenures().iter().rev().filter(|tenure| is_known && tenure.from <= at);
        let current = begun().find(|tenure| tenure.until.is_none_or(|until| until >= at));
        let winner = transition.filter(|it| it.kind == TransitionKind::VoteWon).map(|it| it.process);
        let current = current.filter(|tenure| winner.is_none_or(|winner| winner == tenure.process));
        let lasting = current.filter(|tenure| tenure.until != Some(at)).map(|tenure| tenure.process);
        CaptionValues {
            sim,
            node: transition.map(|it| it.process),
            leader: winner.or(current.map(|tenure| tenure.process)),
            old_leader: begun().map(|tenure| tenure.process).find(|&node| Some(node) != lasting),
            term: current.and_then(|tenure| tenure.term).filter(|_| sim.has_terms()),
        }
    }

    pub fn has_terms(&self) -> bool {
        self.sim.has_terms()
    }

    /// The value as the stage writes it.
    pub fn get(&self, placeholder: Placeholder) -> Option<String> {
        let labels = self.sim.labels();
        let topology = self.sim.topology();
        let name = |node: ProcessId| labels.name(node, topology).unwrap_or_else(|| node.to_string());
        match placeholder {
            Placeholder::Leader => self.leader.map(name),
            Placeholder::Node => self.node.filter(|process| process.is_node()).map(name),
            Placeholder::OldLeader => self.old_leader.map(name),
            Placeholder::Term => self.term.map(|term| match term.node > 0 && !labels.nodes.is_empty() {
                true => format!("{}·{}", term.number, term.node),
                false => term.to_string(),
            }),
        }
    }

    pub fn fill(&self, text: &str) -> String {
        Placeholder::fill(text, &|placeholder| self.get(placeholder))
    }
}
