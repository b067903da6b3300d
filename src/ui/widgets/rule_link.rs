//! A citation that links to a protocol rule in the rule book.

use crate::ui::piece::{Piece, html};
use conclave_text::rule_text::RuleText;
use conclave_text::t;

/// A link such as `Raft paper 5.2 · rule R-5`. Opens in a new tab, so that the run is preserved.
pub fn rule_link(rule: impl Fn() -> Option<RuleText> + Copy + 'static) -> Piece {
    html("a", "src")
        .with("target", "_blank")
        .with("rel", "noopener")
        .keep("href", move || rule().map_or_else(String::new, |rule| rule.url()))
        .says(move || {
            rule().map_or_else(String::new, |rule| t!("panel-rule-source", source = rule.source, rule = rule.rule))
        })
}
