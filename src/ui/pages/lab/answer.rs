//! The answer at the top of the Lab page.

use super::recommendation::{SpuriousLimit, TradeOff};
use super::state::{LabState, Status};
use crate::ui::features::header::menus::{LAB_URL, TRADE_OFFS_URL};
use conclave_engine::lab::Plot;
use conclave_engine::lab::job_scheduler::{Phase, Progress};
use conclave_state::lab::claims::confirms_safety_claim;
use conclave_state::lab::readings::{Readings, has_unequal_timeout};
use conclave_state::lab::verdict::Verdict;
use conclave_text::{format_number, t};
use leptos::prelude::*;

#[component]
pub fn AnswerCard(lab: LabState) -> impl IntoView {
    let is_rough = move || lab.progress().phase != Phase::Done;
    let is_trade_off = move || lab.with_experiment(|experiment| experiment.display.plot) == Some(Plot::TradeOff);
    let verdict = Memo::new(move |_| {
        lab.track_results();
        let loaded = lab.loaded()?;
        let experiment = &loaded.experiment;
        lab.with_visible_results(|results| match experiment.display.plot {
            Plot::TradeOff => TradeOff::new(lab, experiment, results).verdict(experiment, is_rough()),
            _ => Verdict::new(&loaded.id, Readings::new(experiment, results), &loaded.measured),
        })
    });
    let headline = move || verdict.get().map_or_else(|| t!("lab-answer-pending").into(), |it| it.headline);
    let why_pending = move || {
        if lab.status() == Status::Rejected { t!("lab-answer-rejected") } else { t!("lab-answer-pending-details") }
    };
    let details = move || verdict.get().map_or_else(|| why_pending().into(), |it| it.details);
    let points = move || details().lines().map(|line| view! { <li>{line.to_owned()}</li> }).collect_view();
    let basis = move || {
        let Progress { done, total, .. } = lab.progress();
        let [done, total] = [done, total].map(format_number);
        if is_rough() { t!("lab-answer-rough-basis", done, total) } else { t!("lab-answer-basis", runs = done) }
    };
    let advice = move || {
        let loaded = lab.loaded()?;
        let is_confirmed =
            || lab.with_visible_results(|results| confirms_safety_claim(Readings::new(&loaded.experiment, results)));
        let (text, reason, url, label) = match loaded.id.as_str() {
            "safety" if verdict.with(Option::is_some) && is_confirmed() => {
                (t!("lab-advice"), t!("lab-advice-reason"), TRADE_OFFS_URL, t!("lab-open-trade-offs"))
            }
            "messages" => ("", "", "#/lab/message-count", t!("lab-open-fair-comparison")),
            _ if has_unequal_timeout(&loaded.experiment, 0) => ("", "", LAB_URL, t!("lab-open-fair-comparison")),
            _ => return None,
        };
        Some(view! { <p class="lab-answer-details"><b>{text}</b>" "{reason}" "<a href=url>{label}</a></p> })
    };
    view! {
        <Show when=move || lab.loaded().is_some()>
            <section class="lab-answer" class:rough=is_rough aria-label=t!("lab-answer")>
                <div class="lab-answer-summary">
                    <h2>{headline}</h2>
                    <p class="lab-answer-basis">{move || verdict.with(Option::is_some).then(basis)}</p>
                </div>
                <ul class="lab-answer-details">{points}</ul>
                {advice}
                <Show when=is_trade_off><SpuriousLimit lab/></Show>
                // Screen readers announce only the final answer, not each estimate.
                <p class="sr" role="status">{move || (!is_rough()).then(headline)}</p>
            </section>
        </Show>
    }
}
