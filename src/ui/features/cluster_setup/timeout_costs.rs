//! The failover time and the false alarms that the Timeout menu shows for the chosen value.

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::reactive::render_effect;
use crate::ui::browser::scope::spawn;
use crate::ui::browser::timers::{sleep, wall_clock_ms};
use crate::ui::session::Session;
use conclave_state::lab::cluster_timeouts;
use conclave_state::timeout_costs::{CostBatch, TimeoutCosts, healthy_cluster};
use conclave_state::timeout_tuning::Timeout;
use conclave_text::{format_number, format_rounded, t};
use leptos::prelude::*;

/// The time for which the batch runs before the page gets a turn.
const TIME_SLICE_MS: f64 = 6.0;

chunk! { timeout:
    /// `choice` is the timeout and the packet loss, in parts per million.
    pub fn load_costs(session: Session, choice: Signal<(Timeout, u32)>) -> ViewFn {
        ViewFn::from(move || view! { <Costs session choice/> })
    }
}

#[component]
fn Costs(session: Session, choice: Signal<(Timeout, u32)>) -> impl IntoView {
    let scenario = session.recording().scenario;
    let cluster = session.with_sim(|sim| healthy_cluster(&scenario, sim));
    let costs = RwSignal::new(None);
    let lab_url = RwSignal::new(String::new());
    render_effect(move || {
        let (timeout, loss) = choice.get();
        let mut cluster = timeout.apply(&cluster);
        cluster.network.loss = loss;
        lab_url.set(cluster_timeouts::url(&cluster));
        costs.set(None);
        if let Some(batch) = CostBatch::new(&cluster, &timeout) {
            // The task belongs to this run of the effect, so the next choice cancels it.
            spawn(async move { costs.set(Some(measure(batch).await)) });
        }
    });
    let failover = move || costs.get().map_or_else(|| "…".into(), format_failover);
    let false_alarms = move || costs.get().map_or_else(|| "…".into(), format_false_alarms);
    let basis = move || match costs.get() {
        Some(costs) => t!("timeout-costs-basis", runs = costs.runs),
        None => t!("timeout-costs-measuring").into(),
    };
    view! {
        <div role="status" aria-busy=move || costs.with(Option::is_none).to_string()>
            <p><span>{t!("timeout-costs-failover")}</span><b>{failover}</b></p>
            <p><span>{t!("timeout-costs-false-alarms")}</span><b>{false_alarms}</b></p>
            <small>{basis}</small>
        </div>
        <a href=lab_url>{t!("timeout-costs-lab")}</a>
    }
}

async fn measure(mut batch: CostBatch) -> TimeoutCosts {
    loop {
        sleep(0).await;
        let deadline = wall_clock_ms() + TIME_SLICE_MS;
        while wall_clock_ms() < deadline {
            if let Some(costs) = batch.advance() {
                return costs;
            }
        }
    }
}

fn format_failover(costs: TimeoutCosts) -> String {
    costs.failover.map_or_else(|| t!("timeout-costs-no-failover").into(), format_rounded)
}

fn format_false_alarms(costs: TimeoutCosts) -> String {
    let Some(rate) = costs.false_alarms_per_minute else { return t!("timeout-costs-no-leader").into() };
    let tenths = (rate * 10.0).round() as u64;
    let point = t!("number-decimal-point");
    match tenths {
        0 if rate > 0.0 => format!("< 0{point}1"),
        1..100 => format!("{}{point}{}", tenths / 10, tenths % 10),
        _ => format_number(rate.round() as u64),
    }
}
