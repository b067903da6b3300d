//! A dialog that lists the algorithm's rules, each with a switch to disable it. Toggling one is an ordinary action.

use super::dialog_state::{RulesDialogState, SearchDialogState};
use super::saved_result::{EXAMPLE_GOAL, open_result};
use crate::ui::session::Session;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::rule_link::RuleLink;
use conclave_engine::sim::{DISABLED_RULES_KEY, DisableableRule, Fault, ProcessId, SettingScope, Simulation, Value};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn RulesDialog(session: Session, dialog: RulesDialogState) -> impl IntoView {
    view! { <Dialog open=dialog.0 title=t!("search-disable-rule") class="wide"><RuleList session dialog/></Dialog> }
}

/// Returns a mask with one bit set for each disabled rule.
fn disabled_mask(sim: &dyn Simulation) -> u64 {
    match sim.setting(ProcessId::Node(1), DISABLED_RULES_KEY) {
        Value::Count(mask) => mask,
        _ => 0,
    }
}

#[component]
fn RuleList(session: Session, dialog: RulesDialogState) -> impl IntoView {
    let disabled = Memo::new(move |_| session.with_sim_tracked(disabled_mask));
    let algorithm = session.words().algorithm_name(session.setup.with_untracked(|setup| setup.algorithm().id()));
    let rules = session.with_sim(|sim| sim.switches());
    let rows = rules.iter().enumerate().map(|(index, rule)| view! { <RuleRow session disabled index rule/> });
    // Why the disabled rule has no counterexample. It is cleared when the switches change.
    let problem = RwSignal::new(None::<String>);
    Effect::new(move |_| {
        disabled.track();
        problem.set(None);
    });
    let search_button = move |search: SearchDialogState| {
        // A single rule has a built-in example. A combination of rules needs a search.
        let start_search = move |_| {
            let rules = disabled.get_untracked();
            if rules.count_ones() > 1 {
                search.auto_start.set(true);
                search.open.set(true);
            } else if let Err(error) = open_result(session, search, EXAMPLE_GOAL, &rules.to_string()) {
                return problem.set(Some(error.to_string()));
            }
            dialog.0.set(false);
        };
        let none_disabled = move || disabled.get() == 0;
        view! { <button class="btn primary" data-act="FindWithout" hidden=none_disabled on:click=start_search>{t!("search-title")}</button> }
    };
    view! {
        <p>{t!("search-rules-intro", algorithm)}</p>
        <ul class="removable">{rows.collect_view()}</ul>
        <div class="removed">
            <p role="status">{move || problem.get().unwrap_or_else(|| t!("search-disabled-count", count = disabled.get().count_ones()))}</p>
            {SearchDialogState::from_context().map(search_button)}
        </div>
    }
}

#[component]
fn RuleRow(session: Session, disabled: Memo<u64>, index: usize, rule: &'static DisableableRule) -> impl IntoView {
    let words = session.words();
    let is_disabled = move || disabled.get() >> index & 1 == 1;
    let on_toggle = move |event| {
        let others = disabled.get_untracked() & !(1 << index);
        let mask = if event_target_checked(&event) { others } else { others | 1 << index };
        session.apply_action(Fault::ChangeSetting(SettingScope::Protocol, DISABLED_RULES_KEY, Value::Count(mask)));
    };
    let rule_text = words.rule(rule.rule);
    view! {
        <li class:out=is_disabled>
            <label>
                <input type="checkbox" role="switch" data-rule=rule.id prop:checked=move || !is_disabled() on:change=on_toggle/>
                {words.name("switch", rule.id)}
            </label>
            <RuleLink rule=rule_text/>
            <p class="rule-purpose">{words.name("for", rule.id)}</p>
            <p hidden=move || !is_disabled()>{t!("search-rule-disabled", effect = words.name("without", rule.id))}</p>
        </li>
    }
}
