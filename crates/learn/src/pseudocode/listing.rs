//! A pseudocode listing, and the builder with which `listings` defines its lines.

use super::condition::{Condition, is_rule};
use super::step::Step;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::Rule;

/// The spaces in a line's source that make one level of indentation.
const INDENT: usize = 2;

/// The election logic of one algorithm. Each unindented line is a heading for the indented lines below it.
pub struct Listing {
    pub(super) algorithm: &'static str,
    pub lines: &'static [Line],
}

impl Listing {
    pub fn for_algorithm(algorithm: Algorithm) -> Option<&'static Listing> {
        super::listings::ALL.into_iter().find(|listing| listing.algorithm == algorithm.id())
    }

    /// The indexes of the lines that `step` ran, in listing order. A line whose rule is disabled never runs.
    pub(super) fn lines_run(&self, step: &Step<'_>) -> Vec<usize> {
        let mut run = Vec::new();
        // The heading of the current block, or `None` if the step didn't enter that block.
        let mut heading = None;
        for (index, line) in self.lines.iter().enumerate() {
            if line.is_heading() {
                heading = line.matches(step).then_some(index);
            } else if let Some(heading) = heading
                && line.matches(step)
                && !line.switch.is_some_and(|switch| step.is_disabled(switch))
            {
                if run.last().is_none_or(|&last| last < heading) {
                    run.push(heading);
                }
                run.push(index);
            }
        }
        run
    }
}

/// A function that formats the values to show next to a pseudocode line that ran, such as the terms that it compared.
/// It returns `None` if they aren't known.
type Values = fn(&Step<'_>) -> Option<String>;

#[derive(Clone, Copy)]
pub struct Line {
    source: &'static str,
    /// The IDs of the rules in docs/protocols that this line implements, separated by spaces.
    pub rules: &'static str,
    /// The ID of the switch (`DisableableRule`) that removes this line from the algorithm.
    pub switch: Option<&'static str>,
    /// The pseudocode line counts as executed in a step that meets all of these conditions, or all of those in
    /// `alternative`.
    conditions: &'static [Condition],
    alternative: Option<&'static [Condition]>,
    pub(super) values: Values,
    /// Whether running the line is a decision that stays highlighted, as opposed to routine work such as a heartbeat.
    pub(super) is_decision: fn(&Step<'_>) -> bool,
    /// Whether the line begins a new election at its process, which makes the values of earlier decisions obsolete.
    pub(super) begins_election: bool,
}

/// Creates a pseudocode line with no conditions of its own, so it runs whenever its heading applies. Indent `source` by
/// two spaces per level.
pub(super) const fn line(source: &'static str) -> Line {
    Line {
        source,
        rules: "",
        switch: None,
        conditions: &[],
        alternative: None,
        values: |_| None,
        is_decision: |_| true,
        begins_election: false,
    }
}

impl Line {
    /// The text without its indentation.
    pub fn text(&self) -> &'static str {
        self.source.trim_start()
    }

    pub fn depth(&self) -> usize {
        (self.source.len() - self.text().len()) / INDENT
    }

    pub fn is_heading(&self) -> bool {
        !self.source.starts_with(' ')
    }

    pub fn implements(&self, rule: Rule) -> bool {
        self.rules.split(' ').any(|id| is_rule(rule, id))
    }

    fn matches(&self, step: &Step<'_>) -> bool {
        let all_hold = |conditions: &[Condition]| conditions.iter().all(|condition| condition.holds(step));
        all_hold(self.conditions) || self.alternative.is_some_and(all_hold)
    }

    pub(super) const fn rules(self, rules: &'static str) -> Line {
        Line { rules, ..self }
    }

    pub(super) const fn switch(self, switch: &'static str) -> Line {
        Line { switch: Some(switch), ..self }
    }

    pub(super) const fn when(self, conditions: &'static [Condition]) -> Line {
        Line { conditions, ..self }
    }

    pub(super) const fn or(self, conditions: &'static [Condition]) -> Line {
        Line { alternative: Some(conditions), ..self }
    }

    pub(super) const fn shows(self, values: Values) -> Line {
        Line { values, ..self }
    }

    /// Makes the line routine work, which doesn't replace the highlighted decision.
    pub(super) const fn routine(self) -> Line {
        self.routine_unless(|_| false)
    }

    pub(super) const fn routine_unless(self, is_decision: fn(&Step<'_>) -> bool) -> Line {
        Line { is_decision, ..self }
    }

    pub(super) const fn begins_election(self) -> Line {
        Line { begins_election: true, ..self }
    }
}
