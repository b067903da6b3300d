//! The one-sentence summary of a protocol rule.

use crate::catalog;
use conclave_engine::sim::Rule;

/// A rule in one sentence, and its source ("Raft paper, §5.2").
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RuleText {
    pub rule: Rule,
    pub text: &'static str,
    pub source: &'static str,
}

impl RuleText {
    /// Looks up a rule's text and source, such as the messages `rule-r5` and `rule-r5-source`.
    pub fn find(rule: Rule) -> Option<RuleText> {
        let id = format!("rule-{}", rule.to_string().replace('-', "").to_ascii_lowercase());
        let (text, source) = (catalog::find(&id)?.text(), catalog::find(&format!("{id}-source"))?.text());
        Some(RuleText { rule, text, source })
    }

    /// The rule's URL in the rule reference, which scripts/rules.mjs builds from docs/protocols.
    pub fn url(&self) -> String {
        format!("rules.html#{}", self.rule).to_ascii_lowercase()
    }
}
