//! A switch that makes a lease holder send its lease number as a fencing token.

use super::switch::sequencer_key;
use crate::ui::session::Session;
use conclave_engine::sim::{Fault, SettingScope, Value};
use leptos::prelude::*;

/// A switch that makes the lease holder send its lease number as a fencing token (the `sequencer` setting) from the
/// current time on. Shown only if the algorithm has that setting.
#[component]
pub fn SequencerSwitch(session: Session) -> impl IntoView {
    let key = Memo::new(move |_| sequencer_key(session));
    let is_on = move || session.with_sim_tracked(|sim| sim.election_issues_tokens());
    move || {
        let key = key.get()?;
        let on_change = move |event| {
            let value = Value::Bool(event_target_checked(&event));
            session.apply_action(Fault::ChangeSetting(SettingScope::Protocol, key, value));
        };
        Some(view! {
            <label class="ledger-grants">
                <input type="checkbox" role="switch" data-act="Sequencer" prop:checked=is_on on:change=on_change/>
                <span>{session.words().find("algorithm.send_token")}</span>
            </label>
        })
    }
}
