//! Reads the lines of a text through a small buffer, in any order.

use super::blob::{Blob, BlobReader};
use crate::limits::MAX_LINE_BYTES;
use std::io::{self, Read, Seek, SeekFrom};

/// The buffer holds one aligned block, so reading backward is as cheap as reading forward.
const BLOCK_BYTES: u64 = 32 << 10;

pub struct LineReader<'a> {
    reader: BlobReader<'a>,
    terminator: u8,
    block: Vec<u8>,
    block_start: u64,
    /// The offset of the next line. Set it to an earlier value to read that line again.
    pub offset: u64,
    /// A line that spans several blocks.
    joined: Vec<u8>,
}

impl<'a> LineReader<'a> {
    pub fn new(blob: &Blob<'a>, terminator: u8) -> io::Result<LineReader<'a>> {
        let reader = blob.reader()?;
        Ok(LineReader { reader, terminator, block: Vec::new(), block_start: 0, offset: 0, joined: Vec::new() })
    }

    /// The next line without its ending and padding, cut at `MAX_LINE_BYTES`.
    pub fn next_line(&mut self) -> io::Result<Option<&[u8]>> {
        self.joined.clear();
        loop {
            let start = self.load_block()?;
            let rest = self.block.len().saturating_sub(start);
            if rest == 0 {
                return Ok((!self.joined.is_empty()).then(|| trim(&self.joined)));
            }
            let found = memchr::memchr(self.terminator, &self.block[start..]);
            let len = found.unwrap_or(rest);
            self.offset += (len + usize::from(found.is_some())) as u64;
            if found.is_some() && self.joined.is_empty() {
                return Ok(Some(trim(&self.block[start..start + len])));
            }
            let room = MAX_LINE_BYTES - self.joined.len();
            self.joined.extend_from_slice(&self.block[start..start + len.min(room)]);
            if found.is_some() {
                return Ok(Some(trim(&self.joined)));
            }
        }
    }

    /// Loads the block that contains `offset`, and returns that position within the block.
    fn load_block(&mut self) -> io::Result<usize> {
        if !(self.block_start..self.block_start + self.block.len() as u64).contains(&self.offset) {
            self.block_start = self.offset - self.offset % BLOCK_BYTES;
            self.reader.seek(SeekFrom::Start(self.block_start))?;
            // Without optimization, `resize` would write one byte at a time.
            self.block = vec![0; BLOCK_BYTES as usize];
            let mut filled = 0;
            while let count @ 1.. = self.reader.read(&mut self.block[filled..])? {
                filled += count;
            }
            self.block.truncate(filled);
        }
        Ok((self.offset - self.block_start) as usize)
    }
}

/// Removes a byte order mark, which concatenation can leave on any line, the zeros that a crash or `copytruncate` leaves
/// before a line, and the spaces with which terminals and tables pad it.
fn trim(line: &[u8]) -> &[u8] {
    let line = line.strip_prefix(b"\xef\xbb\xbf").unwrap_or(line);
    line[line.iter().take_while(|&&byte| byte == 0).count()..].trim_ascii_end()
}
