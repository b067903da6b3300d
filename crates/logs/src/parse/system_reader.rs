//! Reads the input as the logs of one system, and assigns each line to the process that wrote it.
//!
//! A log is first parsed as it was written. Only if that pass shows its lines to be out of order, concatenated or
//! interleaved are the results discarded and the log read again.

use super::arrangement::{Arrangement, arrange};
use super::groups::GroupMarks;
use super::mixed_files::{Attribution, WriterHints, attribute_lines};
use super::parsed_logs::ParsedLogs;
use super::registry::{Detection, STRONG_SCORE, strong_match};
use super::system::System;
use super::systems::{conclave, kafka};
use super::unsupported;
use crate::decode::TextFile;
use crate::file_names::parse_file_header;
use crate::input_problems::{InputError, LineProblem};
use crate::line_ref::{LineRef, LineSet};
use crate::parse::Quirk;
use crate::progress::Progress;
use crate::split::{FileGroup, LinePlace, LogLine, is_omission, is_separator, normalize_text};
use std::collections::{BTreeMap, BTreeSet};

/// How many invalid lines are described. The rest are only counted.
const MAX_INVALID_LINES: usize = 5;

/// What to read.
#[derive(Clone, Copy)]
pub struct ReadScope<'r> {
    pub files: &'r [TextFile<'r>],
    pub logs: &'r [FileGroup<'r, 'r>],
    pub detection: &'r Detection,
    /// Lines that are known to be another system's.
    pub foreign: &'r LineSet,
    /// Lines of the system that belong to other groups.
    pub excluded: &'r LineSet,
}

/// The result of reading the input as one system's logs.
pub struct SystemReader {
    pub parsed: ParsedLogs,
    pub marks: GroupMarks,
    /// The lines that are clearly this system's.
    pub claimed: LineSet,
    /// The files with lines of this system, even if they lack a timestamp.
    pub matched_files: BTreeSet<usize>,
    /// The other systems that lines clearly belong to, as (file, index in `SYSTEMS`).
    pub other_systems: BTreeSet<(usize, usize)>,
    /// The first few invalid lines, and the number of all.
    pub invalid_lines: Vec<(LineRef, LineProblem)>,
    pub invalid_count: usize,
}

/// The state of one pass over a log.
struct Pass<'p> {
    log: &'p FileGroup<'p, 'p>,
    arrangement: Option<&'p Arrangement>,
    /// Each line's writer, if the log is known to interleave several.
    attributions: &'p [Attribution],
    /// One entry for each line read so far.
    hints: Vec<Option<WriterHints>>,
    /// The positions of the empty lines and other separators in `hints`.
    blank_lines: Vec<u32>,
    sources: BTreeMap<SourceKey, usize>,
    /// The key of the latest line that had a source.
    key: SourceKey,
    above: LineAbove,
    /// The file named in the latest header that `tail` wrote.
    header: Option<String>,
}

/// A line's prefixes, its stretch in the `Arrangement` and its writer.
type SourceKey = (String, usize, Attribution);

/// What the next continuation line would continue.
#[derive(Clone, Copy)]
enum LineAbove {
    Source(usize),
    Excluded,
    Unparsed,
}

impl SystemReader {
    pub fn read(
        system: &'static System,
        scope: ReadScope,
        progress: &mut Progress,
    ) -> Result<SystemReader, InputError> {
        let mut reader = SystemReader {
            parsed: ParsedLogs::new(system),
            marks: GroupMarks::default(),
            claimed: LineSet::default(),
            matched_files: BTreeSet::new(),
            other_systems: BTreeSet::new(),
            invalid_lines: Vec::new(),
            invalid_count: 0,
        };
        for log in scope.logs {
            let source_count = reader.parsed.sources.len();
            reader.read_log(log, scope, progress)?;
            // A killed leader may leave an empty log, whose file name is the only clue to the member's name.
            let may_be_silent_member = |file: usize| {
                let is_own_log = scope.files[file].name.contains(".log")
                    && scope.detection.unsupported[file].is_none()
                    && scope.detection.min_score(file, system) == 1;
                scope.files[file].is_blank() || is_own_log && !scope.excluded.has_lines_of(file)
            };
            if reader.parsed.sources.len() == source_count && log.files().all(may_be_silent_member) {
                reader.parsed.add_source(log.file, &log.label, &LogLine::default(), Attribution::Sole);
            }
        }
        Ok(reader)
    }

    fn read_log(&mut self, log: &FileGroup, scope: ReadScope, progress: &mut Progress) -> Result<(), InputError> {
        let parsed = &self.parsed;
        let (names, source_count, event_count) = (parsed.names.clone(), parsed.sources.len(), parsed.events.len());
        let (unparsed_lines, sample_count) = (parsed.unparsed_lines, parsed.unparsed_samples.len());
        let (marks, invalid_count) = (self.marks.len(), self.invalid_count);
        let start_over = |reader: &mut SystemReader| {
            let parsed = &mut reader.parsed;
            (parsed.names, parsed.unparsed_lines) = (names.clone(), unparsed_lines);
            parsed.sources.truncate(source_count);
            parsed.events.truncate(event_count);
            parsed.unparsed_samples.truncate(sample_count);
            reader.marks.truncate(marks);
            reader.invalid_lines.truncate(invalid_count);
            reader.invalid_count = invalid_count;
        };

        let Pass { mut hints, blank_lines, .. } = self.run_pass(log, None, &[], scope, Some(progress))?;
        let arrangement =
            arrange(log, &hints, &blank_lines, &self.parsed, source_count, event_count, scope.logs.len() == 1);
        if arrangement.is_some() {
            drop(hints);
            start_over(self);
            hints = self.run_pass(log, arrangement.as_ref(), &[], scope, None)?.hints;
        }
        let ParsedLogs { system, sources, names, .. } = &self.parsed;
        let mixed = (source_count..sources.len()).filter(|&source| sources[source].has_several_writers(names));
        if !system.is_complete
            && let Some(attributions) = attribute_lines(&hints, mixed.map(|source| source as u32).collect(), names)
        {
            drop(hints);
            start_over(self);
            self.run_pass(log, arrangement.as_ref(), &attributions, scope, None)?;
        }
        Ok(())
    }

    /// Parses a log's lines and returns the finished pass, which has each line's clues about its writer.
    fn run_pass<'p>(
        &mut self,
        log: &'p FileGroup,
        arrangement: Option<&'p Arrangement>,
        attributions: &'p [Attribution],
        scope: ReadScope,
        mut progress: Option<&mut Progress>,
    ) -> Result<Pass<'p>, InputError> {
        let mut pass = Pass {
            log,
            arrangement,
            attributions,
            hints: Vec::with_capacity(log.line_count()),
            blank_lines: Vec::new(),
            sources: BTreeMap::new(),
            key: (String::new(), 0, Attribution::Sole),
            above: LineAbove::Unparsed,
            header: None,
        };
        log.read(arrangement.map(|arrangement| arrangement.order.as_slice()), &mut |place, bytes| {
            if let Some(progress) = &mut progress {
                progress.count_line(bytes);
            }
            let hints = if bytes.is_empty() { None } else { self.read_line(&mut pass, scope, place, bytes) };
            if is_separator(bytes) {
                pass.blank_lines.push(pass.hints.len() as u32);
            }
            pass.hints.push(hints);
        })?;
        Ok(pass)
    }

    fn read_line(&mut self, pass: &mut Pass, scope: ReadScope, place: LinePlace, bytes: &[u8]) -> Option<WriterHints> {
        let LinePlace { line_ref, clock } = place;
        if scope.excluded.contains(line_ref) {
            pass.above = LineAbove::Excluded;
            return None;
        }
        if scope.foreign.contains(line_ref) {
            pass.above = LineAbove::Unparsed;
            self.parsed.record_unparsed(|| String::from_utf8_lossy(bytes));
            return None;
        }
        let text = String::from_utf8_lossy(bytes);
        let text = normalize_text(&text);
        if scope.detection.unsupported[line_ref.file as usize].is_some() && unsupported::recognize(&text).is_some() {
            pass.above = LineAbove::Unparsed;
            self.parsed.record_unparsed(|| &*text);
            return None;
        }
        let line = scope.detection.headers[line_ref.file as usize].apply(clock.read_line(&text));
        if line.at.is_none() && is_omission(line.text) {
            self.parsed.omissions.insert(line_ref);
            return None;
        }
        if line.is_continuation {
            match pass.continued_source(&line) {
                LineAbove::Source(index) => {
                    self.parsed.parse_continuation(index, &line, line_ref);
                    return None;
                }
                LineAbove::Excluded => return None,
                LineAbove::Unparsed => {}
            }
        }
        let (system, file) = (self.parsed.system, line_ref.file as usize);
        let score =
            system.rate(&line).max(u32::from(kafka::is_zookeeper_client(&line) && system.has(Quirk::UsesSessions)));
        if score >= STRONG_SCORE {
            self.claimed.insert(line_ref);
        } else if score == 0 || score < scope.detection.min_score(file, system) {
            match parse_file_header(&text) {
                Some(name) => pass.header = Some(name.into()),
                None => {
                    let other = strong_match(&line);
                    // An indented line of a longer message isn't marked as a continuation if it contains a date.
                    let is_detail = text.starts_with([' ', '\t']) && line.level.is_none() && other.is_none();
                    if is_detail && matches!(pass.above, LineAbove::Source(_)) {
                        return None;
                    }
                    self.other_systems.extend(other.map(|other| (file, other)));
                    self.parsed.record_unparsed(|| line.text);
                }
            }
            pass.above = LineAbove::Unparsed;
            return None;
        }
        self.matched_files.insert(file);
        if system.is_complete && line.at.is_none() {
            self.record_invalid(&line, line_ref, conclave::time_problem(line.text));
            return None;
        }
        let index = pass.source_of(&line, &mut self.parsed);
        let Some((hints, findings)) = self.parsed.parse_line(index, &line, line_ref) else {
            pass.above = LineAbove::Unparsed;
            self.parsed.record_unparsed(|| line.text);
            return None;
        };
        pass.above = LineAbove::Source(index);
        if let Some(group) = findings.group {
            self.marks.add(index, self.parsed.sources[index].lines.len() - 1, group);
        }
        if let Some(problem) = findings.problem {
            self.record_invalid(&line, line_ref, problem);
        }
        Some(hints)
    }

    fn record_invalid(&mut self, line: &LogLine, line_ref: LineRef, problem: LineProblem) {
        self.parsed.record_unparsed(|| line.text);
        self.invalid_count += 1;
        if self.invalid_count <= MAX_INVALID_LINES {
            self.invalid_lines.push((line_ref, problem));
        }
    }
}

impl Pass<'_> {
    fn write_prefixes(&self, line: &LogLine, out: &mut String) {
        // In an arranged log, the headers no longer precede their lines, and the stretches take their place.
        let header = self.header.as_deref().filter(|_| self.arrangement.is_none());
        let (host, program) = line.process.unzip();
        out.clear();
        for part in [header, line.container, host, program] {
            out.push_str(part.unwrap_or_default());
            out.push(' ');
        }
    }

    /// The index of the line's source, which is created on first use.
    fn source_of(&mut self, line: &LogLine, parsed: &mut ParsedLogs) -> usize {
        let position = self.hints.len();
        let stretch = self.arrangement.map(|arrangement| arrangement.stretch_at(position));
        let mut prefixes = std::mem::take(&mut self.key.0);
        self.write_prefixes(line, &mut prefixes);
        let attribution = match stretch {
            Some(stretch) if stretch.is_unattributed => Attribution::Unknown,
            _ => self.attributions.get(position).copied().unwrap_or(Attribution::Sole),
        };
        self.key = (prefixes, stretch.map_or(0, |stretch| stretch.start), attribution);
        if let Some(&index) = self.sources.get(&self.key) {
            return index;
        }
        let label = stretch.map(|stretch| stretch.label.as_str()).or(line.container).or(self.header.as_deref());
        let label = label.unwrap_or(&self.log.label);
        let index = parsed.add_source(self.log.file, label, line, attribution);
        if let Some(part) = stretch.and_then(|stretch| stretch.part) {
            parsed.sources[index].is_part = stretch.is_some_and(|stretch| !stretch.is_paste);
            // This names the member if nothing else does.
            let name = format!("{}#{part}", label.trim_start_matches('-'));
            parsed.sources[index].process.get_or_insert((String::new(), name));
        }
        self.sources.insert(self.key.clone(), index);
        index
    }

    /// What a continuation line continues: the line above it, or the latest line with the same prefixes.
    fn continued_source(&self, line: &LogLine) -> LineAbove {
        if !matches!(self.above, LineAbove::Source(_)) || line.container.is_none() && line.process.is_none() {
            return self.above;
        }
        let mut key = (String::new(), self.key.1, self.key.2);
        self.write_prefixes(line, &mut key.0);
        self.sources.get(&key).map_or(LineAbove::Unparsed, |&index| LineAbove::Source(index))
    }
}
