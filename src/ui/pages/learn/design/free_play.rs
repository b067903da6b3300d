//! The text while the user breaks a system: how to do so, and then the outcome and the rows of the failover.

use super::walk::Walk;
use crate::ui::browser::media::has_touch_screen;
use crate::ui::features::failover::FailoverRows;
use crate::ui::features::headline::WritesLine;
use conclave_learn::design_faults::{Outcome, WorkStep};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn FreePlay(walk: Walk) -> impl IntoView {
    let session = walk.player.session();
    let faults = Memo::new(move |_| session.with_sim_tracked(|sim| sim.history().actions.len()));
    // A run that stopped for the user to aim continues with their fault.
    let is_aiming = StoredValue::new(false);
    Effect::new(move |_| {
        faults.track();
        if is_aiming.get_value() {
            is_aiming.set_value(false);
            untrack(|| session.set_playing(true));
        }
    });
    let aim = move |step| {
        walk.stop_before(step);
        is_aiming.set_value(true);
    };
    let hint = || {
        let click = if has_touch_screen() { t!("hint-tap") } else { t!("hint-click") };
        view! { <h2 class="design-question">{t!("design-break")}</h2><p>{t!("design-gestures", click)}</p> }
    };
    let work = session.with_sim(|sim| sim.workload());
    let steps = WorkStep::all(&work);
    let button = |&step: &WorkStep| view! { <button class="btn" on:click=move |_| aim(step)>{step.label()}</button> };
    view! {
        <Show when=move || faults.get() != 0 fallback=hint>
            <Findings walk/>
            {(!work.runs_everywhere).then(|| view! { <Election walk/> })}
        </Show>
        <div class="design-steps" role="group" aria-labelledby="design-steps" hidden=steps.is_empty()>
            <p id="design-steps">{t!("design-stop-before")}</p>
            {steps.iter().map(button).collect_view()}
        </div>
    }
}

#[component]
fn Findings(walk: Walk) -> impl IntoView {
    let outcome = Memo::new(move |_| walk.player.session().with_sim_tracked(Outcome::of));
    let rows = move || {
        let Outcome { safety, progress } = outcome.get();
        let titles = [t!("design-safety", holds = safety.holds), t!("design-progress", holds = progress.holds)];
        let rows = titles.into_iter().zip([safety, progress]);
        rows.map(|(title, it)| view! { <p><b class:harmful=!it.holds>{title}</b>" "{it.reason}</p> }).collect_view()
    };
    view! { <div class="design-outcome" role="status">{rows}</div> }
}

#[component]
fn Election(walk: Walk) -> impl IntoView {
    let session = walk.player.session();
    let headline = session.headline();
    let details = move || headline.with(|headline| headline.account.is_none().then(|| headline.details.clone()));
    view! {
        <h2 class="design-question">{move || headline.with(|headline| headline.story_title().to_owned())}</h2>
        <WritesLine headline/>
        <FailoverRows session/>
        <p>{details}</p>
    }
}
