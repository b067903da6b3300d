//! The Timeout menu: two sliders that replay the user's faults with another timeout or packet loss.

use super::timeout_costs::load_costs;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::scope::scoped;
use crate::ui::session::{Session, autosave};
use conclave_engine::sim::Simulation;
use conclave_state::timeout_tuning::{Timeout, replay};
use conclave_text::failover::tell;
use conclave_text::{format_exact_range, format_percent, t};
use leptos::prelude::*;

/// The packet loss slider's stops, in percent.
const LOSSES: [u32; 9] = [0, 1, 5, 10, 20, 30, 40, 50, 60];

#[component]
pub fn TimeoutSliders(session: Session) -> impl IntoView {
    // Every replay starts from the same run, so that moving a slider back restores it.
    let original = session.recording();
    let current = session.with_sim(Timeout::of)?;
    let timeouts = current.choices(&original.scenario);
    let current_loss = session.with_sim(|sim| sim.network().config.loss);
    let mut losses = Vec::from(LOSSES.map(|percent| percent * 10_000));
    losses.insert(losses.partition_point(|&loss| loss < current_loss), current_loss);
    losses.dedup();
    let start = (timeouts.iter().position(|choice| *choice == current)?, losses.binary_search(&current_loss).ok()?);
    let timeout = RwSignal::new(start.0);
    let loss = RwSignal::new(start.1);
    let timeout_stops = timeouts.iter().map(|choice| format_exact_range(choice.range)).collect();
    let loss_stops = losses.iter().map(|&loss| format_percent(loss)).collect();
    let has_faults = !original.actions.is_empty();
    let before = session.with_sim(|sim| last_outcome(session, sim));
    let comparison = move || {
        let outcome = before.clone().filter(|_| (timeout.get(), loss.get()) != start)?;
        let now = session.with_sim_tracked(|sim| last_outcome(session, sim));
        let now = now.map(|outcome| t!("timeout-now", outcome) + " ").unwrap_or_default();
        Some(format!("{} {now}", t!("timeout-before", outcome)))
    };
    let choice = Signal::derive(move || (timeouts[timeout.get()].clone(), losses[loss.get()]));
    let on_change = Callback::new(move |()| {
        let chosen = (timeout.get_untracked(), loss.get_untracked());
        let (timeout, loss) = choice.get_untracked();
        let Some(replay) = session.with_run(|run| replay(&original, run.source(), &timeout, loss)) else { return };
        let recording = if chosen == start { original.clone() } else { replay.recording };
        autosave::with_history_entry(session, || session.replay_variant(recording, replay.from));
        session.set_playing(!prefers_reduced_motion());
        if replay.skipped > 0 && chosen != start {
            session.show_notice(t!("timeout-skipped", count = replay.skipped));
        }
    });
    Some(view! {
        <Slider label=t!("timeout-detection") stops=timeout_stops position=timeout on_change/>
        <Slider label=t!("timeout-loss") stops=loss_stops position=loss on_change/>
        <div class="timeout-costs"><Lazy load=move || load_costs(session, choice)/></div>
        <p class="menu-note">{comparison}{t!("timeout-note", has_faults)}</p>
    })
}

/// The result of the latest failover that a fault caused. A short timeout adds others, which are no fair comparison.
fn last_outcome(session: Session, sim: &dyn Simulation) -> Option<String> {
    let failover = sim.accounts().failovers().iter().rfind(|it| !it.is_stall && !it.cause.faults.is_empty())?;
    tell(&session.words(), sim, failover).outcome
}

#[component]
fn Slider(
    label: &'static str,
    stops: Vec<String>,
    position: RwSignal<usize>,
    on_change: Callback<()>,
) -> impl IntoView {
    let last = stops.len() - 1;
    let value = Memo::new(move |_| stops[position.get()].clone());
    view! {
        <label class="menu-slider">
            <span>{label}</span>
            <b aria-hidden="true">{value}</b>
            <input
                type="range"
                max=last.to_string()
                value=position.get_untracked().to_string()
                aria-valuetext=value
                on:input=move |event| position.set(event_target_value(&event).parse().unwrap_or(0).min(last))
                on:change=scoped(move |_| on_change.run(()))
            />
        </label>
    }
}
