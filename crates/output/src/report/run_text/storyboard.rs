//! The output of `check --captions`: each caption with the state that readers see above it.

use super::database_rows::data_loss_row;
use super::write_rows::outcome_rows;
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::{
    CoordinationState, LogEntry, MILLISECOND, Micros, NodeSet, RequestOutcome, ShortText, Simulation,
};
use conclave_formats::RunSource;
use conclave_formats::replay::{ReplayError, player_at};
use conclave_render::figure::{FIGURE_WIDTH_PX, FigureStage};
use conclave_render::picture::{Boxes, Layers, Picture, StageOptions, StageState};
use conclave_render::story::Story;
use conclave_text::headline::headline;
use conclave_text::{Words, format_node_set, printable, with_names};

/// Of a longer log, only the end is listed.
const MAX_ENTRIES: usize = 8;

/// Covers every option of a figure's choices, and the press of its button.
///
/// # Errors
/// Fails if a story takes too long to reach.
pub fn describe_captions(source: &RunSource) -> Result<String, ReplayError> {
    if let Some(choices) = source.choices() {
        let describe = |(label, option): &(String, RunSource)| {
            Ok(format!("-- Option \"{}\"\n\n{}", printable(label), describe_captions(option)?))
        };
        return choices.options.iter().map(describe).collect();
    }
    let recording = &source.recordings[0];
    let (mut text, end) = describe_story(recording, None, source.figure_end())?;
    if let Some(button) = recording.scenario.button() {
        let (pressed, _) = describe_story(&recording.with_press_at(end), Some(end), None)?;
        text += &format!("-- After a press of \"{}\"\n\n{pressed}", printable(&button.label));
    }
    Ok(text)
}

/// Also returns the time at which the story ends.
fn describe_story(
    recording: &Recording,
    from: Option<Micros>,
    to: Option<Micros>,
) -> Result<(String, Micros), ReplayError> {
    let story = Story::plan(recording, from, to)?;
    let words = Words::for_algorithm(recording.scenario.algorithm.id());
    let options = FigureStage::new(&recording.scenario).options(FIGURE_WIDTH_PX, Boxes::ALL);
    let (mut player, mut text) = (player_at(recording, story.span().from)?, String::new());
    for (span, caption) in story.caption_spans() {
        text += &format!("\"{}\"\n", printable(caption));
        let [first, mut last] = [span.from, span.to].map(|at| {
            player.seek(at);
            describe_state(&words, player.sim(), &options)
        });
        if last == first {
            last = vec!["No change".into()];
        }
        for (word, at, lines) in [("from", span.from, first), ("to", span.to, last)] {
            let mut label = format!("{word} {}", format_exact_instant(at));
            for line in lines {
                text += &format!("{:>19}  {line}\n", std::mem::take(&mut label));
            }
        }
        text += "\n";
    }
    if text.is_empty() {
        text += "No captions\n\n";
    }
    if story.cut().is_some() && recording.scenario.is_narrated() {
        text += "The rest of the story is too long to list.\n\n";
    }
    Ok((text, story.span().to))
}

/// The time as `export --at` takes it. A rounded time could show the previous caption, or a later state.
fn format_exact_instant(at: Micros) -> String {
    format!("{}.{:03}ms", at / MILLISECOND, at % MILLISECOND)
}

fn describe_state(words: &Words, sim: &dyn Simulation, options: &StageOptions) -> Vec<String> {
    let picture = Picture::new(StageState::for_options(sim, options), options);
    let mut lines = vec![headline(words, sim).title];
    let names = |nodes: NodeSet| with_names(sim, format_node_set(nodes));
    lines.extend(
        node_groups(sim, &picture, options.layers)
            .into_iter()
            .map(|(nodes, state)| format!("{}: {state}", names(nodes))),
    );
    if let Some(CoordinationState::Partition { in_sync, .. }) = sim.service_record() {
        lines.push(format!("ISR: {}", names(in_sync.into_iter().collect())));
    }
    lines.extend(picture.describe_surroundings(sim.now()));
    if sim.has_workload() {
        let stats = sim.store().stats;
        lines.push(format!("Writes that the store has accepted: {}", stats.accepted));
        lines.push(format!("Stale writes to the store: {} rejected, {} accepted", stats.rejected, stats.corrupted));
    }
    let rows = outcome_rows(sim).into_iter().chain(data_loss_row(sim));
    lines.extend(rows.map(|(label, value)| format!("{label}: {}", with_names(sim, value))));
    if let Some((_, read)) = sim.clients().all().filter(|(_, request)| request.is_read).last() {
        let result = match read.outcome {
            RequestOutcome::Read { found: Some(value) } => format!("returned \"{}\"", ShortText::from_u64(value)),
            RequestOutcome::Read { found: None } => "answered".into(),
            RequestOutcome::Rejected => "rejected".into(),
            _ => "unanswered".into(),
        };
        lines.push(format!("Latest read: {result}"));
    }
    lines.iter().map(|line| printable(line)).collect()
}

/// The nodes, grouped by their role, term, label and log.
fn node_groups(sim: &dyn Simulation, picture: &Picture, drawn: Layers) -> Vec<(NodeSet, String)> {
    let mut groups: Vec<(NodeSet, String)> = Vec::new();
    for node in sim.topology().nodes() {
        let mut state = picture.describe_node(node);
        if let Some(log) = sim.node(node).log().filter(|log| !log.is_empty()) {
            let mut entries: Vec<_> = log.entries().collect();
            // A crash erases the commit index, but a figure still draws the committed entries as such.
            if sim.node(node).is_down()
                && let Some(last) = sim.facts().commits().last_in(log, 0)
            {
                entries[..=last].iter_mut().for_each(|entry| entry.is_committed = true);
            }
            state += &format!(", log [{}]", describe_log(&entries));
            if !drawn.shows(StageLayer::Log) {
                state += " (not drawn)";
            }
        }
        match groups.iter_mut().find(|(_, other)| *other == state) {
            Some((nodes, _)) => *nodes = *nodes | node.into(),
            None => groups.push((node.into(), state)),
        }
    }
    groups
}

/// An entry is its value, or else its term. A question mark says that the node doesn't know it to be committed.
fn describe_log(entries: &[LogEntry]) -> String {
    let describe = |entry: &LogEntry| {
        let term = || entry.term.map_or("-".into(), |term| term.number.to_string());
        entry.value.map_or_else(term, |value| value.to_string()) + if entry.is_committed { "" } else { "?" }
    };
    let hidden = entries.len().saturating_sub(MAX_ENTRIES);
    let earlier = (hidden > 0).then(|| format!("{hidden} earlier"));
    earlier.into_iter().chain(entries[hidden..].iter().map(describe)).collect::<Vec<_>>().join(", ")
}
