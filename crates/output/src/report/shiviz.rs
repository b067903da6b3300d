//! Writes logs for ShiViz (<https://bestchai.bitbucket.io/shiviz/>), in which every event has a vector clock. Each
//! event merges the clock of the event that caused it.

use conclave_engine::playback::Recording;
use conclave_engine::sim::{Event, ProcessId, Simulation, Topology};
use conclave_formats::syntax::to_json_line;
use conclave_text::{Words, describe_disabled_rules, describe_event, printable};
use std::fmt::Write;

/// An export stops after this many events, which is already more than the ShiViz visualizer can draw.
pub const MAX_SHIVIZ_EVENTS: u64 = 100_000;

/// ShiViz reads the first line as the parsing regex and the second, empty here, as the delimiter between executions.
const HEADER: &str = "(?<host>\\S*) (?<clock>{.*})\\n(?<at>\\S+ ms) (?<event>.*)\n\n";

/// Tracks vector clocks and writes events in ShiViz format.
pub struct ShivizWriter {
    words: Words,
    topology: Topology,
    /// The name of each process, without the spaces that would end it.
    hosts: Vec<String>,
    disabled_rule_ids: Vec<&'static str>,
    /// The vector clock after each event, flattened into one row per event.
    event_clocks: Vec<u32>,
    /// The current vector clock of each process.
    process_clocks: Vec<Vec<u32>>,
}

impl ShivizWriter {
    pub fn new(recording: &Recording) -> ShivizWriter {
        let topology = recording.scenario.topology();
        let slot_count = topology.slot_count();
        let name =
            |process: ProcessId| recording.scenario.labels.name(process, topology).unwrap_or(process.to_string());
        ShivizWriter {
            hosts: topology.all().map(|process| name(process).replace(char::is_whitespace, "_")).collect(),
            words: Words::for_algorithm(recording.scenario.algorithm.id()),
            topology,
            disabled_rule_ids: recording.disabled_rules(),
            event_clocks: Vec::new(),
            process_clocks: vec![vec![0; slot_count]; slot_count],
        }
    }

    pub fn header() -> String {
        HEADER.into()
    }

    /// Writes an event as two lines. Must be called for every event in order. Returns false at the limit.
    pub fn write_event(&mut self, event: &Event, simulation: &dyn Simulation, out: &mut String) -> bool {
        if event.id >= MAX_SHIVIZ_EVENTS {
            return false;
        }
        let slot_count = self.topology.slot_count();
        let slot = self.topology.slot(event.process);
        let clock = &mut self.process_clocks[slot];
        let cause = event.cause.and_then(|cause| usize::try_from(cause).ok());
        let row = cause.map(|cause| cause * slot_count..(cause + 1) * slot_count);
        if let Some(cause_clock) = row.and_then(|row| self.event_clocks.get(row)) {
            clock.iter_mut().zip(cause_clock).for_each(|(mine, theirs)| *mine = (*mine).max(*theirs));
        }
        clock[slot] += 1;
        let _ = write!(out, "{} {{", self.hosts[slot]);
        let mut comma = "";
        for (other, &count) in clock.iter().enumerate().filter(|&(_, &count)| count > 0) {
            let _ = write!(out, "{comma}{}:{count}", to_json_line(&self.hosts[other]));
            comma = ",";
        }
        self.event_clocks.extend_from_slice(clock);
        let mut text = printable(&describe_event(&self.words, simulation, event).text);
        if event.id == 0 && !self.disabled_rule_ids.is_empty() {
            text += &format!(" ({})", describe_disabled_rules(&self.words, &self.disabled_rule_ids));
        }
        let _ = writeln!(out, "}}\n{}.{:03} ms {text}", event.at / 1_000, event.at % 1_000);
        true
    }
}
