//! Finds the lines that may explain a leader change, such as warnings about a slow disk or a failed TLS handshake.
//!
//! The scan runs on every line. Nearly all templates therefore start with literal text, which rules out a message after
//! comparing its first eight bytes.

pub(super) mod etcd;
mod failure;
pub(super) mod hashicorp_raft;
pub(super) mod java;
pub(super) mod leases;
pub(super) mod nats;
mod notice;
mod recorder;
pub(super) mod redis;
mod symptom;

pub(crate) use failure::Failure;
pub(crate) use notice::{Ineligibility, Notice, Operation};
pub(crate) use recorder::SymptomState;
pub(crate) use symptom::{Epochs, StallKind, Symptom, SymptomKind};

use super::context::ParseContext;
use super::patterns::{dispatch, find_pattern, match_pattern};
use crate::parse::{Quirk, System};
use crate::split::LogLine;
use crate::strings::contains;

/// Whether the line's message alone shows that `system` wrote it, for log collectors that drop the rest of the line.
pub fn is_from(system: &System, line: &LogLine) -> bool {
    system.has(Quirk::HasDistinctiveSymptoms)
        && find_pattern(system.symptoms, &line.message()).is_some_and(|(pattern, _)| !pattern.template.is_generic)
}

/// Emits the symptom that the current line reports, if any. Runs after the system's parser has identified the writer.
pub fn scan(system: &System, cx: &mut ParseContext) {
    if system.symptoms.is_empty() {
        return;
    }
    // Depending on the layout, this exception is a message of its own or the end of a stack trace.
    if system.uses_lock && contains("EtcdKeyNotFound", cx.line.text) && contains("/leader", cx.line.text) {
        cx.emit_symptom(SymptomKind::LockMissing, None);
    }
    let message = cx.line.message();
    if cx.line.is_continuation {
        return scan_exception(cx, &message);
    }
    (cx.source.symptoms.awaited, cx.source.symptoms.conditional) = (None, None);
    if let Some(text) = (system.symptom_text)(&message) {
        dispatch(system.symptoms, cx, text);
    }
}

/// Reads a line of a stack trace, which may say why the connection in the message above it failed.
fn scan_exception(cx: &mut ParseContext, text: &str) {
    if text.starts_with("at ") || text.starts_with("File ") {
        return java::scan_frame(cx, text);
    }
    if contains("java.lang.OutOfMemoryError", text) {
        cx.emit_symptom(SymptomKind::OutOfMemory, None);
    } else if contains("zxid lower 32 bits have rolled over", text) {
        cx.emit_symptom(SymptomKind::ZxidRollover, None);
    } else if let Some([leader, own]) = match_pattern("..Leaders epoch, {} is less than accepted epoch, {}", text) {
        java::emit_epoch_mismatch(cx, leader, own, false);
    } else if let Some((_, notice)) =
        java::EXCEPTIONS.iter().chain(&cx.source.symptoms.conditional).find(|(start, _)| text.starts_with(start))
    {
        cx.emit_notice(*notice);
    } else {
        cx.refine_failure(text);
    }
}
