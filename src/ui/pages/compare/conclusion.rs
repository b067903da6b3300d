//! Says what explains the two results, and offers the next step: the same faults with fencing changed on both sides.

use super::session_pair::SessionPair;
use crate::ui::browser::media::prefers_reduced_motion;
use conclave_engine::sim::{EventKind, FencingMode, MILLISECOND, Micros, Simulation};
use conclave_text::comparison::conclusion;
use conclave_text::{format_duration, t};
use leptos::prelude::*;

/// The runs restart this long before their first fault.
const LEAD_IN: Micros = 100 * MILLISECOND;

/// Whether a closed connection, rather than a timeout, made a node start an election.
fn has_skipped_timeout(sim: &dyn Simulation) -> bool {
    let mut triggers = sim.facts().candidacies().recent().iter().filter_map(|one| sim.history().event(one.step));
    triggers.any(|event| matches!(event.kind, EventKind::LinkChanged { peer, up: false } if peer.is_node()))
}

#[component]
pub fn Conclusion(pair: SessionPair) -> impl IntoView {
    let text = Memo::new(move |_| {
        let text = conclusion(&pair.results());
        let [left, right] = pair.sides().map(|side| side.setup().with(|setup| setup.algorithm().id()));
        let is_uneven = left != right && pair.is_fenced(0) != pair.is_fenced(1);
        if text.is_empty() && is_uneven { t!("compare-fencing-differs").to_owned() } else { text }
    });
    let caveat = move || {
        let [left, right] = pair.sides().map(|side| side.setup().with(|setup| setup.scenario.detection_timeout()));
        let [left, right] = [left?, right?].map(format_duration);
        (left != right).then(|| t!("compare-timeouts-differ", left, right))
    };
    let shortcut = move || {
        let side = pair.sides().into_iter().find(|side| side.with_sim_tracked(has_skipped_timeout))?;
        let algorithm = side.words().algorithm_name(side.setup().with(|setup| setup.algorithm().id()));
        Some(t!("compare-skips-timeout", algorithm))
    };
    let is_fenced = Memo::new(move |_| pair.is_fenced(0) && pair.is_fenced(1));
    // The generation of the run that the button has started, until it has stopped at its result.
    let restarted = StoredValue::new(None::<u32>);
    Effect::new(move |_| {
        let stats = pair.sides().map(|side| side.with_sim_tracked(|sim| sim.store().stats));
        let has_result = stats.iter().all(|stats| stats.conflicts() + stats.rejected > 0);
        if has_result && restarted.get_value() == Some(pair.sides()[0].generation().get_untracked()) {
            restarted.set_value(None);
            pair.sides()[0].pause();
        }
    });
    let switch_fencing = move |_| {
        let left = pair.sides()[0];
        let first_fault = left.with_sim(|sim| sim.history().actions.first().map_or(0, |action| action.at));
        let fencing = if is_fenced.get_untracked() { FencingMode::Off } else { FencingMode::On };
        pair.set_fencing([fencing; 2]);
        left.seek(first_fault.saturating_sub(LEAD_IN));
        restarted.set_value(Some(left.generation().get_untracked()));
        left.set_playing(!prefers_reduced_motion());
    };
    // The faults of a shared link can't be played with other settings.
    let can_switch = move || !text.with(String::is_empty) && pair.comparison().schedule.is_some();
    view! {
        <div class="conclusion" hidden=move || pair.rule_label(0).is_some()>
            <p role="status">{text}" "<small>{caveat}" "{shortcut}</small></p>
            <button class="btn" class:primary=move || !is_fenced.get() hidden=move || !can_switch() on:click=switch_fencing>
                {move || if is_fenced.get() { t!("compare-unfence-both") } else { t!("compare-fence-both") }}
            </button>
        </div>
    }
}
