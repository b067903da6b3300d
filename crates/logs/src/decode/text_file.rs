//! A decoded input file, whose lines the later stages can read repeatedly.

use super::blob::Blob;
use super::line_reader::LineReader;
use super::spool::CHUNK_BYTES;
use crate::input_problems::InputError;
use crate::limits::{MAX_LINE_BYTES, MAX_LINES};
use std::io::{self, Cursor, Read};
use std::ops::ControlFlow;
use std::rc::Rc;

pub struct TextFile<'a> {
    pub name: String,
    pub(super) blob: Blob<'a>,
    pub(super) shape: TextShape,
    /// For an export or a repaired file, the line of the original file that each line came from. Empty for other files.
    pub(super) original_lines: Vec<u32>,
}

impl<'a> TextFile<'a> {
    pub(super) fn new(name: &str, blob: Blob<'a>) -> Result<TextFile<'a>, InputError> {
        let shape = TextShape::measure(&blob).map_err(|error| InputError::read(name, &error))?;
        Ok(TextFile { name: name.into(), blob, shape, original_lines: Vec::new() })
    }

    /// A file in memory that consists of `lines`, each with its number in the original file.
    pub fn from_lines(name: &str, lines: &[(u32, String)]) -> Result<TextFile<'a>, InputError> {
        let bytes: Rc<[u8]> = lines.iter().flat_map(|(_, text)| text.bytes().chain(*b"\n")).collect();
        let blob = Blob::new(bytes.len() as u64, move || Ok(Box::new(Cursor::new(Rc::clone(&bytes)))));
        Ok(TextFile { original_lines: lines.iter().map(|&(number, _)| number).collect(), ..TextFile::new(name, blob)? })
    }

    pub fn byte_count(&self) -> u64 {
        self.blob.len
    }

    pub fn line_count(&self) -> usize {
        self.shape.lines
    }

    pub fn is_blank(&self) -> bool {
        !self.shape.has_content
    }

    /// The number by which the user knows the line at `index`.
    pub fn line_number(&self, index: usize) -> u32 {
        self.original_lines.get(index).copied().unwrap_or(index as u32 + 1)
    }

    pub fn reader(&self) -> Result<LineReader<'a>, InputError> {
        LineReader::new(&self.blob, self.shape.terminator).map_err(|error| InputError::read(&self.name, &error))
    }

    /// Calls `visit` with the index and the bytes of each line, until it breaks.
    pub fn scan(&self, mut visit: impl FnMut(usize, &[u8]) -> ControlFlow<()>) -> Result<(), InputError> {
        let mut reader = self.reader()?;
        for index in 0..self.shape.lines {
            let line = reader.next_line().map_err(|error| InputError::read(&self.name, &error))?;
            if visit(index, line.unwrap_or_default()).is_break() {
                break;
            }
        }
        Ok(())
    }

    /// The first `count` lines.
    pub fn first_lines(&self, count: usize) -> Result<Vec<String>, InputError> {
        let mut lines = Vec::new();
        self.scan(|_, line| {
            lines.push(String::from_utf8_lossy(line).into_owned());
            if lines.len() < count { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
        })?;
        Ok(lines)
    }
}

#[derive(Default)]
pub(super) struct TextShape {
    /// The byte that ends a line: LF, or CR in a file without any LF.
    pub terminator: u8,
    /// The number of lines. Counting stops soon after `MAX_LINES`.
    pub lines: usize,
    has_content: bool,
    /// The number of lines that exceed `MAX_LINE_BYTES`, and the index of the first.
    pub long_lines: usize,
    pub first_long_line: usize,
}

impl TextShape {
    fn measure(blob: &Blob) -> io::Result<TextShape> {
        let shape = TextShape::measure_with(blob, b'\n')?;
        if shape.lines > 1 { Ok(shape) } else { TextShape::measure_with(blob, b'\r') }
    }

    fn measure_with(blob: &Blob, terminator: u8) -> io::Result<TextShape> {
        let mut shape = TextShape { terminator, ..TextShape::default() };
        let (mut reader, mut chunk) = (blob.reader()?, vec![0; CHUNK_BYTES]);
        let (mut chunk_start, mut line_start) = (0, 0);
        while shape.lines <= MAX_LINES
            && let count @ 1.. = reader.read(&mut chunk)?
        {
            let bytes = &chunk[..count];
            shape.has_content |= !bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes).trim_ascii_start().is_empty();
            for end in memchr::memchr_iter(terminator, bytes).map(|at| chunk_start + at as u64) {
                shape.add_line(end - line_start);
                line_start = end + 1;
            }
            chunk_start += count as u64;
        }
        if line_start < chunk_start {
            shape.add_line(chunk_start - line_start);
        }
        Ok(shape)
    }

    fn add_line(&mut self, len: u64) {
        if len > MAX_LINE_BYTES as u64 {
            if self.long_lines == 0 {
                self.first_long_line = self.lines;
            }
            self.long_lines += 1;
        }
        self.lines += 1;
    }
}
