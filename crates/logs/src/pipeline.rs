//! Drives the pipeline: decodes files, detects the system that wrote them and runs its parser on every line.

use crate::analyze::cluster_log::ClusterLog;
use crate::decode::encoding::{decode_file, decode_line, lines};
use crate::decode::json_exports::unwrap_export;
use crate::parse::event::LogEvent;
use crate::parse::patterns::contains;
use crate::parse::registry::{LogSource, ParseContext, SYSTEMS, System};
use crate::split::file_names::{are_rotations, file_label, parse_file_header};
use crate::split::member_names::MemberNames;
use crate::split::mixed_files::{Attribution, WriterHints, attribute_lines};
use crate::split::ordering::{RawLine, clamp_coarse_time, ordered_lines};
use crate::split::prefixes::{LogLine, normalize_text, strip_prefixes};
use crate::split::timestamp::{LogTime, SECOND};
use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// Detection stops after this many lines of a file, once any of them has matched.
const DETECTION_LINES: usize = 2000;

/// How many unparsed lines are kept as samples.
const MAX_UNPARSED_SAMPLES: usize = 40;
const MAX_SAMPLE_CHARS: usize = 240;

/// Systems log their version within this many lines, if at all.
const VERSION_SEARCH_LINES: usize = 60;

const PROGRESS_STEP_BYTES: usize = 1 << 18;

/// The OS error text, without its first letter so that either case matches.
const DISK_FULL: &str = "o space left on device";

pub struct LogFile<'a> {
    pub name: &'a str,
    pub bytes: &'a [u8],
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LogError {
    UnknownFormat,
    /// The named system was detected, but no line has a timestamp.
    NoTimestamps(&'static str),
    /// The named system was detected, but no line concerns leadership.
    NoLeadership(&'static str),
}

/// Parses the log files of one cluster. `now` supplies the year for timestamps that lack one.
///
/// # Errors
/// Fails if the format is unknown, or if the files have no timestamps or no leadership events.
pub fn parse_logs(files: &[LogFile], now: LogTime) -> Result<ClusterLog, LogError> {
    parse_logs_with_progress(files, now, &mut |_, _| ())
}

/// Like `parse_logs`, but periodically calls `on_progress` with the bytes processed and the total.
///
/// # Errors
/// See `parse_logs`.
pub fn parse_logs_with_progress(
    files: &[LogFile],
    now: LogTime,
    on_progress: &mut dyn FnMut(usize, usize),
) -> Result<ClusterLog, LogError> {
    let texts: Vec<_> = files.iter().map(|file| unwrap_export(decode_file(file.bytes))).collect();
    let system = detect_system(&texts, now).ok_or(LogError::UnknownFormat)?;
    // Every file is scanned twice: once for ordering and once for parsing.
    let total_bytes = 2 * texts.iter().map(|text| text.len()).sum::<usize>();
    let mut parser = LogParser {
        system,
        now,
        names: MemberNames::default(),
        sources: Vec::new(),
        events: Vec::new(),
        unparsed: (0, Vec::new()),
        version: None,
        bytes_read: 0,
        on_progress: &mut |bytes_read| on_progress(bytes_read, total_bytes),
    };
    let names: Vec<&str> = files.iter().map(|file| file.name).collect();
    for (index, name) in names.iter().enumerate() {
        let is_part = |&other: &usize| other == index || are_rotations(name, names[other]);
        let mut parts: Vec<usize> = (0..names.len()).filter(is_part).collect();
        // Rotated files are parsed together when the first of them comes up.
        if parts[0] < index {
            continue;
        }
        if parts.len() > 1 {
            parts.sort_by_cached_key(|&part| (first_timestamp(&texts[part], now), Reverse(names[part])));
        }
        let parts: Vec<&[u8]> = parts.iter().map(|&part| &*texts[part]).collect();
        parser.parse_file(index, &file_label(name, &names), &parts);
    }
    if parser.sources.iter().all(|source| source.lines.is_empty()) {
        return Err(LogError::NoTimestamps(system.id));
    }
    let version = parser.version;
    let mut log = ClusterLog::new(system, parser.names, parser.sources, parser.events, parser.unparsed);
    log.version = version;
    match log.events.is_empty() {
        true => Err(LogError::NoLeadership(system.id)),
        false => Ok(log),
    }
}

/// The system with the highest total score over the sampled lines.
fn detect_system(texts: &[impl AsRef<[u8]>], now: LogTime) -> Option<&'static System> {
    let mut scores = vec![0_u64; SYSTEMS.len()];
    for file in texts {
        let before: u64 = scores.iter().sum();
        for (number, line) in lines(file.as_ref()).enumerate() {
            if number > DETECTION_LINES && scores.iter().sum::<u64>() > before {
                break;
            }
            let line = decode_line(line);
            let line = normalize_text(&line);
            let line = strip_prefixes(&line, now);
            for (score, system) in scores.iter_mut().zip(SYSTEMS) {
                *score += u64::from((system.score)(&line));
            }
        }
    }
    let best = scores.iter().copied().max().filter(|&best| best > 1)?;
    SYSTEMS.iter().zip(&scores).find(|&(_, &score)| score == best).map(|(system, _)| system)
}

fn first_timestamp(bytes: &[u8], now: LogTime) -> LogTime {
    lines(bytes).find_map(|line| strip_prefixes(&normalize_text(&decode_line(line)), now).at).unwrap_or(LogTime::MAX)
}

/// Extracts a version such as `3.5.1` from a startup line.
fn parse_version(system: &System, text: &str) -> Option<String> {
    let (_, rest) = system.version_prefixes.iter().find_map(|prefix| text.split_once(prefix))?;
    let end = rest.find(|ch: char| !ch.is_ascii_digit() && ch != '.').unwrap_or(rest.len());
    Some(rest[..end].trim_end_matches('.').to_owned()).filter(|version| (1..12).contains(&version.len()))
}

/// Adds `length` to the byte count and reports progress every `PROGRESS_STEP_BYTES`.
fn advance_progress(bytes_read: &mut usize, length: usize, on_progress: &mut dyn FnMut(usize)) {
    let before = *bytes_read / PROGRESS_STEP_BYTES;
    *bytes_read += length;
    if *bytes_read / PROGRESS_STEP_BYTES > before {
        on_progress(*bytes_read);
    }
}

struct LogParser<'a> {
    system: &'static System,
    now: LogTime,
    names: MemberNames,
    sources: Vec<LogSource>,
    events: Vec<LogEvent>,
    /// The number of unparsed lines, and the first few as samples.
    unparsed: (u64, Vec<String>),
    version: Option<String>,
    bytes_read: usize,
    on_progress: &'a mut dyn FnMut(usize),
}

impl LogParser<'_> {
    /// Parses one log, given as its rotated `parts`, oldest first. Starts over if it turns out to have several writers.
    fn parse_file(&mut self, file: usize, label: &str, parts: &[&[u8]]) {
        let mut lines = Vec::new();
        for bytes in parts {
            lines.extend(ordered_lines(bytes, self.system, self.now, &mut |length| {
                advance_progress(&mut self.bytes_read, length, self.on_progress)
            }));
        }
        let checkpoint =
            (self.names.clone(), self.sources.len(), self.events.len(), self.unparsed.clone(), self.bytes_read);
        let hints = self.parse_lines(file, label, &lines, &[]);
        let mixed =
            (checkpoint.1..self.sources.len()).filter(|&source| self.sources[source].has_several_writers(&self.names));
        if !self.system.is_complete
            && let Some(attributions) = attribute_lines(&hints, mixed.collect(), &self.names)
        {
            self.names = checkpoint.0;
            self.sources.truncate(checkpoint.1);
            self.events.truncate(checkpoint.2);
            (self.unparsed, self.bytes_read) = (checkpoint.3, checkpoint.4);
            self.parse_lines(file, label, &lines, &attributions);
        }
    }

    /// `attributions` gives each line's writer on the second pass over a mixed file, and is empty otherwise.
    fn parse_lines(
        &mut self,
        file: usize,
        label: &str,
        lines: &[RawLine],
        attributions: &[Attribution],
    ) -> Vec<Option<WriterHints>> {
        let first = self.sources.len();
        let mut by_key: BTreeMap<(String, Attribution), usize> = BTreeMap::new();
        let mut hints = Vec::new();
        let mut key = (String::new(), Attribution::Sole);
        // The source of the previous line, if it had one.
        let mut current_source = None;
        let mut header: Option<String> = None;
        for (number, line) in lines.iter().enumerate() {
            hints.push(None);
            advance_progress(&mut self.bytes_read, line.bytes.len() + 1, self.on_progress);
            if line.bytes.trim_ascii().is_empty() {
                continue;
            }
            let is_recognized = line.is_recognized;
            let text = if line.parsed.is_none() { decode_line(line.bytes) } else { Cow::Borrowed("") };
            let text = normalize_text(&text);
            let line = line.parsed.unwrap_or_else(|| strip_prefixes(&text, self.now));
            if !is_recognized {
                if let Some(file) = parse_file_header(line.text) {
                    header = Some(file.into());
                    continue;
                }
                current_source = current_source.filter(|_| is_continuation(line.text));
                match current_source {
                    None => self.record_unparsed(&line),
                    // Of an exception's lines, only the one with the error message matters.
                    Some(index) if contains(DISK_FULL, line.text) => drop(self.parse_line(index, line)),
                    Some(_) => {}
                }
                continue;
            }
            key.0.clear();
            let (host, program) = line.process.unzip();
            for part in [header.as_deref(), line.container, host, program] {
                key.0.push_str(part.unwrap_or_default());
                key.0.push(' ');
            }
            key.1 = attributions.get(number).copied().unwrap_or(Attribution::Sole);
            let index = match by_key.get(&key) {
                Some(&index) => index,
                None => {
                    let name = line.container.or(header.as_deref()).unwrap_or(label);
                    let index = self.add_source(file, name, &line, key.1);
                    by_key.insert(key.clone(), index);
                    index
                }
            };
            current_source = Some(index);
            hints[number] = self.parse_line(index, line);
        }
        if self.sources.len() == first {
            self.add_source(file, label, &LogLine::default(), Attribution::Sole);
        }
        hints
    }

    fn record_unparsed(&mut self, line: &LogLine) {
        self.unparsed.0 += 1;
        if self.unparsed.1.len() < MAX_UNPARSED_SAMPLES {
            self.unparsed.1.push(line.text.chars().take(MAX_SAMPLE_CHARS).collect());
        }
    }

    fn add_source(&mut self, file: usize, label: &str, line: &LogLine, attribution: Attribution) -> usize {
        let mut source = LogSource::new(self.names.new_id(), file, label);
        source.process = line.process.map(|(host, program)| (host.into(), program.into()));
        if let Attribution::Process(pid) = attribution {
            source.process.get_or_insert_with(|| (String::new(), format!("[{pid}]")));
        }
        source.is_mixed = matches!(attribution, Attribution::Member(_) | Attribution::Unknown);
        source.is_unattributed = attribution == Attribution::Unknown;
        source.is_leader_only = matches!(attribution, Attribution::CurrentLeader(_));
        if source.is_leader_only {
            // A new leader's term is at least the highest one seen so far.
            source.term = self.sources.iter().filter(|other| other.file == file).filter_map(|other| other.term).max();
        }
        self.sources.push(source);
        self.sources.len() - 1
    }

    fn parse_line(&mut self, index: usize, line: LogLine) -> Option<WriterHints> {
        let source = &mut self.sources[index];
        // A line without a timestamp inherits the previous line's.
        let last = source.lines.last().map(|&(at, _)| at);
        let Some(at) = line.at.map(|at| last.map_or(at, |last| clamp_coarse_time(last, at))).or(last) else {
            self.record_unparsed(&line);
            return None;
        };
        if self.version.is_none() && source.lines.len() < VERSION_SEARCH_LINES {
            self.version = parse_version(self.system, line.text);
        }
        if last.is_some_and(|last| at < last - SECOND) {
            source.backward_jumps.push((self.events.len(), source.lines.len()));
        } else if last.is_some_and(|last| at > last + SECOND) {
            source.silences.push((self.events.len(), source.lines.len()));
        }
        source.lines.push((at, source.writer));
        if let Some((pid, false)) = line.pid()
            && source.pid.replace(pid).is_some_and(|previous| previous != pid)
        {
            source.process_starts.push((at, source.writer));
        }
        let (names, events) = (&mut self.names, &mut self.events);
        let mut cx = ParseContext {
            at,
            line,
            source_index: index,
            source,
            names,
            events,
            names_writer: false,
            is_other_writer: false,
            leader_hint: None,
        };
        if contains(DISK_FULL, line.text) {
            cx.emit_fatal_error(true);
        }
        (self.system.parse)(&mut cx);
        let (names_writer, is_other_writer) = (cx.names_writer, cx.is_other_writer);
        let leader_hint = cx.leader_hint;
        let source_writer = source.writer;
        let is_uncertain = source.is_mixed && !names_writer;
        let writer = if is_other_writer || is_uncertain { self.names.unknown_member() } else { source_writer };
        if let Some(last) = source.lines.last_mut() {
            last.1 = writer;
        }
        let named_writer = names_writer.then_some(source_writer);
        Some(WriterHints { source: index, at, pid: line.pid(), writer: named_writer, leader_hint })
    }
}

/// Whether a line continues the previous one, as in a stack trace.
fn is_continuation(text: &str) -> bool {
    text.starts_with([' ', '\t'])
        || ["Exception", "Caused by", "Traceback", "Error: "].iter().any(|part| text.contains(part))
}
