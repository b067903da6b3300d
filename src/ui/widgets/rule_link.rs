//! A citation that links to a protocol rule in the rule book.

use conclave_text::{RuleText, t};
use leptos::prelude::*;

/// A link such as `Raft paper 5.2 · rule R-5`. Opens in a new tab, so that the run is preserved.
#[component]
pub fn RuleLink(#[prop(into)] rule: Signal<Option<RuleText>>) -> impl IntoView {
    let url = move || rule.get().map_or_else(String::new, |rule| rule.url());
    let citation = move || rule.get().map(|rule| t!("panel-rule-source", source = rule.source, rule = rule.rule));
    view! { <a class="src" target="_blank" rel="noopener" href=url>{citation}</a> }
}
