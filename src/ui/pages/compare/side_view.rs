//! One side of a comparison: its algorithm picker, headline, stage and timeline.

use super::rule_effect::RuleEffect;
use super::session_pair::SessionPair;
use crate::ui::features::headline::is_alarming;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::stage::session_stage::{SessionStage, StageMode};
use crate::ui::features::timeline::Timeline;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::FencingMode;
use conclave_text::comparison::{side_title, verdict};
use conclave_text::{Words, t};
use leptos::prelude::*;

#[component]
pub fn SideView(pair: SessionPair, side: usize) -> impl IntoView {
    let session = pair.sides()[side];
    let headline = session.headline();
    let on_algorithm_change = move |event| {
        if let Some(algorithm) = Algorithm::by_id(&event_target_value(&event)) {
            pair.set_algorithm(side, algorithm);
        }
    };
    let on_fencing_change = move |event| {
        let mut fencing = untrack(|| pair.comparison().sides.map(|(_, fencing)| fencing));
        fencing[side] = FencingMode::by_id(&event_target_value(&event)).unwrap_or_default();
        pair.set_fencing(fencing);
    };
    // A store that gets tokens is fenced under `auto` too, so the picker shows that mode only if it gets none.
    let shown_fencing = Memo::new(move |_| {
        let stats = pair.stats(side);
        if stats.lacks_tokens {
            FencingMode::Auto
        } else if stats.is_fenced {
            FencingMode::On
        } else {
            FencingMode::Off
        }
    });
    let result = Memo::new(move |_| verdict(&pair.stats(side)));
    let title = Memo::new(move |_| match pair.unchanged_question() {
        Some(question) => side_title(question, &pair.stats(side)),
        None => headline.with(|headline| headline.title.clone()),
    });
    let option = |algorithm: Algorithm| {
        let name = Words::for_algorithm(algorithm.id()).algorithm_name(algorithm.id());
        view! { <option value=algorithm.id()>{name}</option> }
    };
    let (side_id, stage_id) = if side == 0 { ("left", "stage") } else { ("right", "stage-right") };
    let side_label = if side == 0 { t!("compare-left") } else { t!("compare-right") };
    let panels = Overlays::from_context().panels;
    let timeline_label = if side == 0 { t!("compare-timeline-left") } else { t!("compare-timeline-right") };
    view! {
        <section class="compared-run" aria-label=t!("compare-side", side = side_label) data-side=side_id>
            <div class="simulation" class:alarmed=move || is_alarming(headline)>
                <div class="story">
                    <div class="pickers">
                    <select
                        class="picker"
                        data-act="Family"
                        aria-label=t!("compare-side-algorithm", side = side_label)
                        prop:value=move || pair.comparison().sides[side].0.id()
                        on:change=on_algorithm_change
                    >
                        {Algorithm::all().map(option).collect_view()}
                    </select>
                    <select
                        class="picker"
                        data-act="Fenced"
                        aria-label=t!("compare-side-fencing", side = side_label)
                        hidden=move || pair.rule_label(side).is_some()
                        prop:value=move || shown_fencing.get().id()
                        on:change=on_fencing_change
                    >
                        <option value="on">{t!("compare-fencing-on")}</option>
                        <option value="off">{t!("compare-fencing-off")}</option>
                        <option value="auto" hidden disabled>{t!("compare-fencing-no-tokens")}</option>
                    </select>
                        {move || pair.rule_label(side).map(|label| view! { <b class="rule-label">{label}</b> })}
                    </div>
                    <div class="headline">
                        <h2 class="headline-title">{title}</h2>
                        <p class="headline-why">{move || headline.with(|headline| headline.details.clone())}</p>
                    </div>
                </div>
                <SessionStage session mode=StageMode::Interactive id=stage_id/>
            </div>
            <p class="verdict">{result}</p>
            {(side == 1).then(|| view! { <RuleEffect pair/> })}
            <p class="run-note" role="status">{move || pair.note(side)}</p>
            <Show when=move || panels.diagram.get() && pair.question().is_none()>
                <Timeline session label=timeline_label side_by_side=true/>
            </Show>
        </section>
    }
}
