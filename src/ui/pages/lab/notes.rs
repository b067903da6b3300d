//! The small print below an experiment's results.

use super::state::LabState;
use crate::ui::widgets::linked_text::render_segments;
use conclave_engine::lab::{Experiment, ReferencePoints};
use conclave_learn::link_citations;
use conclave_text::messages::{CITATION_URLS, lab_page};
use conclave_text::{Words, rule_effects, t};
use leptos::prelude::*;

/// Describes the protocol rules that the experiment disables, grouping configurations that disable the same ones.
fn describe_disabled_rules(experiment: &Experiment) -> Vec<String> {
    let mut groups: Vec<(Vec<String>, Vec<String>)> = Vec::new();
    for case in 0..experiment.cases.len() {
        let words = Words::for_algorithm(experiment.cases[case].scenario.algorithm.id());
        let effects = rule_effects(&words, &experiment.disabled_rules(case)).unwrap_or_default();
        let name = experiment.case_name(case);
        match groups.iter_mut().find(|(other, _)| *other == effects) {
            Some((_, names)) => names.push(name),
            None => groups.push((effects, vec![name])),
        }
    }
    let all_same = groups.len() == 1;
    groups.retain(|(effects, _)| !effects.is_empty());
    let describe = |(effects, names): (Vec<String>, Vec<String>)| {
        lab_page::disabled_rules(if all_same { &[] } else { &names }, &effects)
    };
    groups.into_iter().map(describe).collect()
}

/// The sources of published and measured numbers.
fn describe_sources(experiment: &Experiment) -> Option<impl IntoView + use<>> {
    let mut sources: Vec<String> = Vec::new();
    for reference in &experiment.display.references {
        let line = match &reference.points {
            ReferencePoints::Formula(_) => format!("{} ({})", reference.name, reference.source),
            _ => reference.source.clone(),
        };
        if !sources.contains(&line) {
            sources.push(line);
        }
    }
    let links = (!sources.is_empty()).then(|| render_segments(link_citations(&sources.join("; "), CITATION_URLS)))?;
    Some(view! { <p class="lab-source">{t!("lab-reference-label")}{links}"."</p> })
}

/// Disabled rules and sources, and on request the method and the model's simplifications.
#[component]
pub fn Notes(lab: LabState) -> impl IntoView {
    let paragraphs = |lines: Vec<String>| lines.into_iter().map(|line| view! { <p>{line}</p> }).collect_view();
    view! {
        <div class="lab-notes">
            {move || lab.with_experiment(describe_disabled_rules).map(paragraphs)}
            {move || lab.with_experiment(describe_sources)}
            <details>
                <summary>{t!("lab-notes")}</summary>
                {move || lab.with_experiment(|experiment| experiment.display.notes.clone()).map(paragraphs)}
                <p class="lab-source">{t!("lab-method")}</p>
            </details>
        </div>
    }
}
