//! Groups rotated files, such as `n1.log` and `n1.log.1`, into one log, and reads that log's lines.

use super::captions::find_captions;
use super::clipped_lines::{drop_clipped_words, restore_first_line};
use super::file_clock::{FileClock, KnownDate, TimeBasis, share_clocks};
use super::normalize_text;
use super::paste::read_paste;
use crate::decode::{LineReader, TextFile};
use crate::file_names::{file_label, format_file_header, rotation_base};
use crate::input_problems::InputError;
use crate::line_ref::LineRef;
use crate::time::LogTime;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;

/// How many lines at the start of a file are searched for a year and a time zone.
const CLOCK_SEARCH_LINES: usize = 1000;

/// A log file together with its older, rotated files. Its lines are indexed from 0 across all of them.
pub struct FileGroup<'f, 'a> {
    /// The index of the group's first file in the input.
    pub file: usize,
    /// The member name that the file name suggests.
    pub label: String,
    /// The files, oldest first.
    parts: Vec<Part<'f, 'a>>,
}

/// The text to read in place of clipped lines and captions, by index in the file.
type Replacements = BTreeMap<usize, String>;

struct Part<'f, 'a> {
    index: usize,
    text: &'f TextFile<'a>,
    /// The index of the file's first line within the group.
    first_line: usize,
    clock: FileClock,
    basis: TimeBasis,
    replacements: Replacements,
}

/// Where a line is.
#[derive(Clone, Copy)]
pub struct LinePlace {
    pub line_ref: LineRef,
    pub clock: FileClock,
}

impl Part<'_, '_> {
    fn place(&self, index_in_file: usize) -> LinePlace {
        let line_ref = LineRef { file: self.index as u32, line: self.text.line_number(index_in_file) };
        LinePlace { line_ref, clock: self.clock }
    }

    fn restore<'l>(&'l self, index_in_file: usize, line: &'l [u8]) -> &'l [u8] {
        self.replacements.get(&index_in_file).map_or(line, String::as_bytes)
    }
}

impl FileGroup<'_, '_> {
    pub fn line_count(&self) -> usize {
        self.parts.iter().map(|part| part.text.line_count()).sum()
    }

    /// The indices of the group's files in the input.
    pub fn files(&self) -> impl Iterator<Item = usize> {
        self.parts.iter().map(|part| part.index)
    }

    fn part_at(&self, index: usize) -> usize {
        self.parts.partition_point(|part| part.first_line <= index) - 1
    }

    pub fn place(&self, index: usize) -> LinePlace {
        let part = &self.parts[self.part_at(index)];
        part.place(index - part.first_line)
    }

    /// Calls `visit` for the lines whose indices are in `order`, or for all lines as they were written.
    pub fn read(&self, order: Option<&[u32]>, visit: &mut dyn FnMut(LinePlace, &[u8])) -> Result<(), InputError> {
        let Some(order) = order else {
            return self.parts.iter().try_for_each(|part| {
                part.text.scan(|index, line| {
                    visit(part.place(index), part.restore(index, line));
                    ControlFlow::Continue(())
                })
            });
        };
        let offsets = self.line_offsets()?;
        let mut open: Option<(usize, LineReader)> = None;
        for index in order.iter().map(|&index| index as usize) {
            let number = self.part_at(index);
            let part = &self.parts[number];
            let (_, reader) = match &mut open {
                Some(current) if current.0 == number => current,
                open => open.insert((number, part.text.reader()?)),
            };
            reader.offset = offsets[index];
            let line = reader.next_line().map_err(|error| InputError::read(&part.text.name, &error))?;
            let index = index - part.first_line;
            visit(part.place(index), part.restore(index, line.unwrap_or_default()));
        }
        Ok(())
    }

    fn line_offsets(&self) -> Result<Vec<u64>, InputError> {
        let mut offsets = Vec::with_capacity(self.line_count());
        for Part { text, .. } in &self.parts {
            let mut reader = text.reader()?;
            for _ in 0..text.line_count() {
                offsets.push(reader.offset);
                reader.next_line().map_err(|error| InputError::read(&text.name, &error))?;
            }
        }
        Ok(offsets)
    }
}

/// What the timestamps state in the files whose indices satisfy `is_used`.
pub fn time_basis(logs: &[FileGroup], is_used: impl Fn(usize) -> bool) -> TimeBasis {
    let bases = || logs.iter().flat_map(|log| &log.parts).filter(|part| is_used(part.index)).map(|part| &part.basis);
    let mut offsets: BTreeSet<LogTime> = bases().flat_map(|basis| &basis.offsets).copied().collect();
    // A file without a zone is read as UTC.
    if !offsets.is_empty() && bases().any(|basis| basis.offsets.is_empty()) {
        offsets.insert(0);
    }
    TimeBasis { date: bases().map(|basis| basis.date).max().unwrap_or(KnownDate::Full), offsets }
}

/// Groups each log file with its rotated files, keeping the input order.
pub fn group_rotations<'f, 'a>(files: &'f [TextFile<'a>], now: LogTime) -> Result<Vec<FileGroup<'f, 'a>>, InputError> {
    let names: Vec<&str> = files.iter().map(|file| file.name.as_str()).collect();
    let mut groups: Vec<FileGroup> = Vec::new();
    let mut by_base: BTreeMap<&str, usize> = BTreeMap::new();
    let (mut clocks, mut replacements) = (Vec::new(), Vec::new());
    for file in files {
        let lines = file.first_lines(CLOCK_SEARCH_LINES)?;
        let lines: Vec<String> = lines.iter().map(|line| normalize_text(line).into_owned()).collect();
        clocks.push(FileClock::infer(&lines, now));
        replacements.push(find_replacements(file, &lines, now)?);
    }
    share_clocks(&mut clocks);
    for (index, ((clock, basis), replacements)) in clocks.into_iter().zip(replacements).enumerate() {
        let text = &files[index];
        let part = Part { index, text, first_line: 0, clock, basis, replacements };
        let known = rotation_base(&text.name).map(|base| *by_base.entry(base).or_insert(groups.len()));
        // Files with the very same name come from different folders, whose names a browser doesn't reveal.
        let is_rotation = |group: &&mut FileGroup| group.parts.iter().all(|other| other.text.name != text.name);
        match known.and_then(|group| groups.get_mut(group)).filter(is_rotation) {
            Some(group) => group.parts.push(part),
            None => groups.push(FileGroup { file: index, label: file_label(&text.name, &names), parts: vec![part] }),
        }
    }
    for group in groups.iter_mut().filter(|group| group.parts.len() > 1) {
        let start_time = |part: &Part| Ok((part.index, first_timestamp(part)?));
        let starts: BTreeMap<usize, LogTime> = group.parts.iter().map(start_time).collect::<Result<_, InputError>>()?;
        group.parts.sort_by_key(|part| (starts[&part.index], Reverse(names[part.index])));
        let mut line_count = 0;
        for part in &mut group.parts {
            part.first_line = line_count;
            line_count += part.text.line_count();
        }
    }
    Ok(groups)
}

/// Repairs the clipped lines of `file`, which begins with `start`, and turns its captions into `tail`'s file headers.
fn find_replacements(file: &TextFile, start: &[String], now: LogTime) -> Result<Replacements, InputError> {
    let lines = read_paste(file, now)?;
    let headers = find_captions(&lines).into_iter().map(|(index, name)| (index, format_file_header(&name)));
    let first_line = restore_first_line(start, now).map(|line| (0, line));
    Ok(drop_clipped_words(&lines).into_iter().chain(headers).chain(first_line).collect())
}

fn first_timestamp(part: &Part) -> Result<LogTime, InputError> {
    let mut first = None;
    part.text.scan(|_, line| {
        first = part.clock.read_line(&normalize_text(&String::from_utf8_lossy(line))).at;
        if first.is_some() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    })?;
    Ok(first.unwrap_or(LogTime::MAX))
}
