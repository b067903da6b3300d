//! Collects the input files, and turns each into text files or a reason why it can't be used.

use super::archives::{Packing, detect_packing};
use super::blob::{Blob, ReadSeek};
use super::exports::{Export, unwrap_export};
use super::joined_records::separate_records;
use super::spool::{Scratch, Spool};
use super::text_file::TextFile;
use crate::file_names::is_metadata;
use crate::input_problems::{InputError, InputWarning, UnusedFile, UnusedReason};
use crate::limits::{MAX_FILES, MAX_LINES, MAX_NESTING, MAX_UNPACKED_BYTES_IN_MEMORY};
use encoding_rs::{Encoding, UTF_8};
use encoding_rs_io::DecodeReaderBytes;
use std::io::{self, Cursor, Read};

/// How much of a file is inspected to determine its type.
const HEAD_BYTES: u64 = 4096;

/// The files to analyze. Archives are unpacked as they are added.
pub struct LogInput<'a> {
    pub(crate) files: Vec<TextFile<'a>>,
    pub(crate) unused_files: Vec<UnusedFile>,
    pub(crate) warnings: Vec<InputWarning>,
    pub(super) spool: Spool,
    line_count: usize,
}

impl<'a> LogInput<'a> {
    /// An input that keeps up to `limit` bytes of unpacked data in `scratch`.
    pub fn new(scratch: Box<dyn Scratch>, limit: u64) -> LogInput<'a> {
        let spool = Spool::new(scratch, limit);
        LogInput { files: Vec::new(), unused_files: Vec::new(), warnings: Vec::new(), spool, line_count: 0 }
    }

    /// An input that keeps unpacked data in memory.
    pub fn in_memory() -> LogInput<'a> {
        LogInput::new(Box::new(Cursor::new(Vec::new())), MAX_UNPACKED_BYTES_IN_MEMORY)
    }

    /// Adds a file that is in memory.
    ///
    /// # Errors
    /// Fails if the input exceeds a limit.
    pub fn add_bytes(&mut self, name: &str, bytes: &'a [u8]) -> Result<(), InputError> {
        self.add_blob(name, Blob::from_bytes(bytes), 0)
    }

    /// Adds the first `len` bytes of a file, which `open` opens whenever it needs to be read.
    ///
    /// # Errors
    /// Fails if the file can't be read or the input exceeds a limit.
    pub fn add_file(
        &mut self,
        name: &str,
        len: u64,
        open: impl Fn() -> io::Result<Box<dyn ReadSeek>> + 'static,
    ) -> Result<(), InputError> {
        self.add_blob(name, Blob::new(len, open), 0)
    }

    /// Adds a stream that can be read only once, such as standard input.
    ///
    /// # Errors
    /// Fails if the stream can't be read or the input exceeds a limit.
    pub fn add_stream(&mut self, name: &str, stream: &mut dyn Read) -> Result<(), InputError> {
        match self.spool.copy(name, stream)? {
            (blob, None) => self.add_blob(name, blob, 0),
            (_, Some(error)) => Err(InputError::read(name, &error)),
        }
    }

    /// Records a file that can't be used, so that the report names it.
    ///
    /// # Errors
    /// Fails if the input has too many files.
    pub fn add_unused(&mut self, name: &str, reason: UnusedReason) -> Result<(), InputError> {
        if !is_metadata(name) {
            self.unused_files.push(UnusedFile { name: name.into(), reason });
        }
        self.check_file_count()
    }

    fn check_file_count(&self) -> Result<(), InputError> {
        if self.files.len() + self.unused_files.len() > MAX_FILES { Err(InputError::TooManyFiles) } else { Ok(()) }
    }

    /// Adds a file that was found inside `depth` layers of archives and compression.
    pub(super) fn add_blob(&mut self, name: &str, blob: Blob<'a>, depth: u8) -> Result<(), InputError> {
        if is_metadata(name) {
            return Ok(());
        }
        let head = blob.head(HEAD_BYTES).map_err(|error| InputError::read(name, &error))?;
        match detect_packing(&head) {
            Some(Packing::Unsupported { format, command }) => {
                self.add_unused(name, UnusedReason::UnsupportedCompression { format, command })
            }
            Some(_) if depth >= MAX_NESTING => self.add_unused(name, UnusedReason::NestedTooDeeply),
            Some(Packing::Gzip) => self.add_gzip(name, &blob, depth + 1),
            Some(Packing::Tar) => self.add_tar(name, &blob, depth + 1),
            Some(Packing::Zip) => self.add_zip(name, &blob, depth + 1),
            // UTF-8 is read in place.
            None if Encoding::for_bom(&head).is_some_and(|(encoding, _)| encoding != UTF_8) => {
                let reader = blob.reader().map_err(|error| InputError::read(name, &error))?;
                match self.spool.copy(name, &mut DecodeReaderBytes::new(reader))? {
                    (converted, None) => self.add_text(name, converted),
                    (_, Some(error)) => Err(InputError::read(name, &error)),
                }
            }
            None => self.add_text(name, blob),
        }
    }

    fn add_text(&mut self, name: &str, blob: Blob<'a>) -> Result<(), InputError> {
        let original = TextFile::new(name, blob)?;
        // This keeps a database or an executable in a support bundle from counting toward the limits.
        if original.first_lines(1)?.iter().any(|line| line.contains('\0')) {
            return self.add_unused(name, UnusedReason::NotText);
        }
        self.check_line_count(&original)?;
        let file = match unwrap_export(&original, &mut self.spool)? {
            Export::None => original,
            Export::TooLarge => return self.add_unused(name, UnusedReason::DocumentTooLarge),
            Export::Records(file) => {
                self.warn_about_long_lines(&original);
                file
            }
            Export::Document(file) => file,
        };
        self.warn_about_long_lines(&file);
        let file = separate_records(&file, &mut self.spool)?.unwrap_or(file);
        self.check_line_count(&file)?;
        self.line_count += file.line_count();
        self.files.push(file);
        self.check_file_count()
    }

    fn check_line_count(&self, file: &TextFile) -> Result<(), InputError> {
        match self.line_count + file.line_count() {
            ..=MAX_LINES => Ok(()),
            _ => Err(InputError::TooManyLines { file: file.name.clone() }),
        }
    }

    fn warn_about_long_lines(&mut self, file: &TextFile) {
        let (line, count) = (file.line_number(file.shape.first_long_line), file.shape.long_lines);
        let warning = InputWarning::LongLines { file: file.name.clone(), line, count };
        if count > 0 && self.warnings.last() != Some(&warning) {
            self.warnings.push(warning);
        }
    }
}
