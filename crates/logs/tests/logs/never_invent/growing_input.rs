//! Property tests: more input never removes a diagnosis that it doesn't contradict, and a report never asks for a log
//! that it has. `PARTS=N` cuts each recording into N periods.

use super::excerpt::{TimedLog, add_times, join_lines};
use super::truth::{Recording, Truth};
use super::{chosen_recordings, is_sample, setting};
use crate::recorded::{Logs, parse_files};
use conclave_logs::analyze::find_tenures;
use conclave_logs::report::build_report;
use conclave_text::message_trace::{TracedMessage, trace_messages};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The periods `from..until` of the logs whose bits are set in `logs`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Input {
    logs: usize,
    from: usize,
    until: usize,
}

impl Input {
    /// Whether this input is `other` with further logs, later lines or both.
    fn extends(self, other: Input) -> bool {
        self.logs & other.logs == other.logs && self.from == other.from && self.until >= other.until
    }
}

#[derive(Default)]
struct Outcome {
    /// The IDs of the diagnosed causes, except `unknown`.
    causes: Vec<String>,
    has_leader: bool,
    /// The members whose logs are in the input.
    writers: Vec<String>,
    messages: Vec<TracedMessage>,
    text: String,
}

type Outcomes = BTreeMap<Input, Outcome>;

static OUTCOMES: LazyLock<Vec<(Outcomes, Recording)>> = LazyLock::new(|| {
    let recordings = chosen_recordings().into_iter();
    recordings.map(|recording| (analyze_parts(&add_times(&recording.logs)), recording)).collect()
});

/// Analyzes every run of periods in each log, each pair of logs and all logs.
fn analyze_parts(logs: &[TimedLog]) -> Outcomes {
    let parts = setting("PARTS").unwrap_or(if is_sample() { 2 } else { 3 });
    let mut times: Vec<i64> = logs.iter().flat_map(|(_, lines)| lines).map(|line| line.0).collect();
    times.sort_unstable();
    times.dedup_by_key(|at| *at / 100_000);
    let bound = |part: usize| times.get(times.len() * part / parts).copied().unwrap_or(i64::MAX);
    let all = (1_usize << logs.len()) - 1;
    let max_logs = if is_sample() { 1 } else { 2 };
    let mut outcomes = Outcomes::new();
    for mask in (1..=all).filter(|&mask| mask.count_ones() <= max_logs || mask == all) {
        for (from, until) in (0..parts).flat_map(|from| (from + 1..=parts).map(move |until| (from, until))) {
            let period = bound(from)..bound(until);
            let chosen = logs.iter().enumerate().filter(|(index, _)| mask >> index & 1 == 1);
            let files = chosen.filter_map(|(_, (name, lines))| {
                let lines: Vec<_> = lines.iter().copied().filter(|line| period.contains(&line.0)).collect();
                (!lines.is_empty()).then(|| ((*name).to_owned(), join_lines(&lines)))
            });
            outcomes.insert(Input { logs: mask, from, until }, analyze(&files.collect()));
        }
    }
    outcomes
}

fn analyze(files: &Logs) -> Outcome {
    let inputs: Vec<(&str, &[u8])> = files.iter().map(|(name, text)| (name.as_str(), text.as_bytes())).collect();
    let Ok(log) = parse_files(&inputs) else { return Outcome::default() };
    let tenures = find_tenures(&log);
    let (report, mut messages) = trace_messages(|| build_report(&log, &tenures));
    let text = report.brief_lines(&log).join(" ");
    messages.retain(|message| text.contains(&message.text));
    let causes = report
        .diagnosis
        .iter()
        .flat_map(|main| [&main.cause].into_iter().chain(main.also.iter().map(|other| &other.cause)));
    let used = files.iter().filter(|(name, _)| log.unused_files.iter().all(|file| file.name != *name));
    Outcome {
        causes: causes.filter(|cause| *cause != "unknown").cloned().collect(),
        has_leader: !tenures.is_empty(),
        writers: used.map(|(name, _)| name.trim_end_matches(".gz").trim_end_matches(".log").to_owned()).collect(),
        messages,
        text,
    }
}

/// Whether `larger` keeps `cause`, replaces it with another true one, or contradicts it.
fn accounts_for(larger: &Outcome, cause: &str, truth: &Truth) -> bool {
    // These say only that an election has no winner yet.
    let is_pending = ["no_leader", "failover_started"].contains(&cause);
    is_pending && larger.has_leader || larger.causes.iter().any(|other| other == cause || truth.has_cause(other))
}

#[test]
fn more_input_never_removes_a_diagnosis_that_it_does_not_contradict() {
    let (mut checked, mut lost) = (0, Vec::new());
    for (outcomes, Recording { name, truth, .. }) in OUTCOMES.iter() {
        for (&input, outcome) in outcomes {
            let Some(cause) = outcome.causes.first() else { continue };
            checked += 1;
            let mut extensions = outcomes.iter().filter(|(other, _)| other.extends(input));
            if let Some((other, larger)) = extensions.find(|(_, larger)| !accounts_for(larger, cause, truth)) {
                lost.push(format!("LOST {name} {cause}\n  {input:?}: {}\n  {other:?}: {}", outcome.text, larger.text));
            }
        }
    }
    assert!(checked > OUTCOMES.len() * if is_sample() { 1 } else { 5 }, "only {checked} inputs had a diagnosis");
    assert!(lost.is_empty(), "{} of {checked} diagnoses were lost:\n{}", lost.len(), lost.join("\n"));
}

/// Whether the input has a log that `message` asks for. `None` if the message doesn't ask for a member's log.
fn has_requested_log(message: &TracedMessage, outcome: &Outcome, recording: &Recording) -> Option<bool> {
    let is_request = ["add the log", "add the patroni log", "add the complete log", "add its log for"];
    is_request.iter().find(|words| message.text.to_lowercase().contains(**words))?;
    let Some(names) = ["who", "peer", "names"].iter().find_map(|name| message.arguments.get(*name)) else {
        return Some(outcome.writers.len() == recording.logs.len());
    };
    let mut members =
        names.split(", ").flat_map(|part| part.split(" and ")).filter_map(|name| recording.truth.member(name));
    Some(members.any(|member| outcome.writers.iter().any(|writer| writer == member)))
}

#[test]
fn a_report_never_asks_for_a_log_that_it_has() {
    let (mut checked, mut needless) = (0, Vec::new());
    for (outcomes, recording) in OUTCOMES.iter() {
        for (input, outcome) in outcomes {
            for message in &outcome.messages {
                let Some(has_log) = has_requested_log(message, outcome, recording) else { continue };
                checked += 1;
                needless.extend(
                    has_log
                        .then(|| format!("NEEDLESS {} {}\n  {input:?}: {}", recording.name, message.id, outcome.text)),
                );
            }
        }
    }
    assert!(checked > if is_sample() { 0 } else { OUTCOMES.len() }, "only {checked} reports asked for a log");
    assert!(needless.is_empty(), "{} of {checked} requests were needless:\n{}", needless.len(), needless.join("\n"));
}
