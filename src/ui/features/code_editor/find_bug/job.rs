//! The messages between the page and the workers that search for a bug.

use crate::ui::browser::workers::task::TaskKind;
use conclave_custom::bug_search::BugKind;
use conclave_custom::course::{CheckOutcome, Finding, Task};
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::Scenario;
use conclave_formats::document::{format_scenario_json, parse_scenario};
use js_sys::Reflect;
use wasm_bindgen::JsValue;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Job {
    /// Injects the faults of an earlier counterexample.
    Rerun(Box<Scenario>),
    Round(u64),
    /// One part of a task's check.
    Check(Task, u64),
}

impl Job {
    pub fn to_message(&self, code: &str) -> JsValue {
        let (name, text, number) = match self {
            Job::Rerun(scenario) => ("rerun", format_document(scenario), 0),
            Job::Round(round) => ("round", String::new(), *round),
            Job::Check(task, part) => ("check", task.id(), *part),
        };
        let number = (number as f64).into();
        TaskKind::Script.with(&[
            ("action", name.into()),
            ("code", code.into()),
            ("text", text.into()),
            ("number", number),
        ])
    }

    /// The job and its script.
    pub fn from_message(message: &JsValue) -> Option<(Job, String)> {
        let field = |name: &str| Reflect::get(message, &name.into()).unwrap_or_default();
        let (text, number) = (field("text").as_string()?, field("number").as_f64()? as u64);
        let job = match field("action").as_string()?.as_str() {
            "rerun" => Job::Rerun(Box::new(parse_scenario(&text).ok()?.scenario)),
            "round" => Job::Round(number),
            _ => Job::Check(Task::by_id(&text)?, number),
        };
        Some((job, field("code").as_string()?))
    }
}

/// The number of runs, then any finding with one field per line and its scenario file last.
pub fn format_reply(CheckOutcome { runs, finding }: &CheckOutcome) -> String {
    let Some(Finding { kind, description, scenario, at, line }) = finding else { return runs.to_string() };
    let (kind, line, description) = (kind.map_or("", BugKind::id), line.unwrap_or(0), description.replace('\n', " "));
    format!("{runs}\n{kind}\n{at}\n{line}\n{description}\n{}", format_document(scenario))
}

pub fn parse_reply(reply: &str) -> Option<CheckOutcome> {
    let (runs, finding) = match *reply.splitn(6, '\n').collect::<Vec<_>>() {
        [runs] => (runs, None),
        [runs, kind, at, line, description, document] => {
            let finding = Finding {
                kind: BugKind::ALL.into_iter().find(|known| known.id() == kind),
                description: description.into(),
                scenario: parse_scenario(document).ok()?.scenario,
                at: at.parse().ok()?,
                line: line.parse().ok().filter(|&line| line > 0),
            };
            (runs, Some(finding))
        }
        _ => return None,
    };
    Some(CheckOutcome { runs: runs.parse().ok()?, finding })
}

fn format_document(scenario: &Scenario) -> String {
    format_scenario_json(&Recording::new(scenario.clone()))
}
