//! A dialog that lists the algorithm's rules, each with a switch to disable it. Toggling one is an ordinary action.
//! Three rules for beginners come first, and the others are collapsed.

use super::dialog_state::{RulesDialogState, SearchDialogState};
use super::saved_result::{EXAMPLE_GOAL, open_result};
use crate::ui::session::Session;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::rule_link::RuleLink;
use conclave_engine::sim::{DISABLED_RULES_KEY, DisableableRule, Fault, ProcessId, SettingScope, Simulation, Value};
use conclave_formats::counterexample::starter_rules;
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
    let algorithm = session.setup().with_untracked(|setup| setup.algorithm());
    let rules = session.with_sim(|sim| sim.switches());
    let starters = starter_rules(algorithm);
    let others: Vec<usize> = (0..rules.len()).filter(|index| !starters.contains(index)).collect();
    let is_other_disabled = others.iter().any(|index| disabled.get_untracked() >> index & 1 == 1);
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
                search.open_and_start();
            } else if let Err(error) = open_result(session, search, EXAMPLE_GOAL, &rules.to_string()) {
                return problem.set(Some(error.to_string()));
            }
            dialog.0.set(false);
        };
        let none_disabled = move || disabled.get() == 0;
        view! { <button class="btn primary" data-act="FindWithout" hidden=none_disabled on:click=start_search>{t!("search-title")}</button> }
    };
    let search = SearchDialogState::from_context();
    let starter_row = move |index: usize| {
        let on_play = search.map(|search| {
            Callback::new(move |()| match open_result(session, search, EXAMPLE_GOAL, &(1_u64 << index).to_string()) {
                Ok(()) => dialog.0.set(false),
                Err(error) => problem.set(Some(error.to_string())),
            })
        });
        view! { <RuleRow session disabled index rule=&rules[index] on_play/> }
    };
    let other_row = move |index: usize| view! { <RuleRow session disabled index rule=&rules[index] on_play=None/> };
    view! {
        <p>{t!("search-rules-intro", algorithm = session.words().algorithm_name(algorithm.id()))}</p>
        <h3 class="rule-group-title" id="starter-rules-title">{t!("counterexample-starters")}</h3>
        <ul class="rule-list" aria-labelledby="starter-rules-title">{starters.into_iter().map(starter_row).collect_view()}</ul>
        <details class="other-rules" open=is_other_disabled>
            <summary class="rule-group-title">{t!("counterexample-other-rules", count = others.len())}</summary>
            <ul class="rule-list">{others.into_iter().map(other_row).collect_view()}</ul>
        </details>
        <div class="rule-list-footer">
            <p role="status">{move || problem.get().unwrap_or_else(|| t!("search-disabled-count", count = disabled.get().count_ones()))}</p>
            {search.map(search_button)}
        </div>
    }
}

/// A rule's switch and purpose. With `on_play`, the row also has a button that plays the rule's counterexample.
#[component]
fn RuleRow(
    session: Session,
    disabled: Memo<u64>,
    index: usize,
    rule: &'static DisableableRule,
    on_play: Option<Callback<()>>,
) -> impl IntoView {
    let words = session.words();
    let is_disabled = move || disabled.get() >> index & 1 == 1;
    let on_toggle = move |event| {
        let others = disabled.get_untracked() & !(1 << index);
        let mask = if event_target_checked(&event) { others } else { others | 1 << index };
        session.apply_action(Fault::ChangeSetting(SettingScope::Protocol, DISABLED_RULES_KEY, Value::Count(mask)));
    };
    let label_id = format!("rule-label-{}", rule.id);
    let described_by = label_id.clone();
    let play_button = on_play.map(|on_play| {
        view! { <button class="btn" data-example=rule.id aria-describedby=described_by on:click=move |_| on_play.run(())>{t!("counterexample-play")}</button> }
    });
    let rule_text = words.rule(rule.rule);
    view! {
        <li class:disabled=is_disabled>
            <label id=label_id>
                <input type="checkbox" role="switch" data-rule=rule.id prop:checked=move || !is_disabled() on:change=on_toggle/>
                {words.name("switch", rule.id)}
            </label>
            <p class="rule-purpose">{words.name("for", rule.id)}" "<RuleLink rule=rule_text/></p>
            <p class="rule-effect" hidden=move || !is_disabled()>{t!("search-rule-disabled", effect = words.name("without", rule.id))}</p>
            {play_button}
        </li>
    }
}
