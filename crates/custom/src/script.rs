//! Loads a script: evaluates its top level, and records the message types and timers that it declares.

use crate::failure::{ErrorReport, Failure};
use crate::sandbox::{self, Abort, Sandbox};
use crate::shared_text::hash_text;
use conclave_engine::scenarios::custom_code::{CodeError, MAX_CODE_BYTES};
use conclave_engine::sim::Micros;
use conclave_engine::sim::network::message::{MessageKind, Purpose, Shape};
use conclave_engine::sim::protocol::ScriptNames;
use conclave_text::t;
use serde::Deserialize;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, OnceLock, PoisonError};

/// The timer that the stage draws as a ring and that `timeout_now` fires.
pub const ELECTION_TIMER: &str = "election";
/// The prelude's reply to a call of a script that it doesn't have, because the engine is new or has evicted it.
const UNKNOWN_SCRIPT: &str = "?";

static SCRIPTS: Mutex<Vec<&'static Script>> = Mutex::new(Vec::new());

#[derive(Debug)]
pub struct Script {
    pub code: &'static str,
    pub hash: u64,
    pub names: ScriptNames,
    /// The symbol for each message kind.
    pub shapes: Vec<Shape>,
    pub election_timer: Option<u8>,
    sandbox: Sandbox,
    /// Caches the result of `timeout_range`.
    pub election_timeout: OnceLock<(Micros, Micros)>,
    /// Set once the watchdog has stopped a call. Later calls then fail at once, instead of blocking for a second each.
    is_too_slow: AtomicBool,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum LoadReply {
    Loaded { messages: Vec<(String, Symbol)>, timers: Vec<String> },
    Failed(ErrorReport),
}

/// A value in the script's `messages`.
#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Symbol {
    Ask,
    Vote,
    Beat,
    Reply,
    Order,
}

impl Symbol {
    fn shape_and_purposes(self) -> (Shape, &'static [Purpose]) {
        match self {
            Symbol::Ask => (Shape::Request, &[Purpose::Election, Purpose::Candidacy]),
            Symbol::Vote => (Shape::Grant, &[Purpose::Election, Purpose::Vote]),
            Symbol::Beat => (Shape::Heartbeat, &[Purpose::Heartbeat]),
            Symbol::Reply => (Shape::Reply, &[Purpose::Routine]),
            Symbol::Order => (Shape::Command, &[Purpose::Election]),
        }
    }
}

/// Evaluates the top level of `code`, keeps the script for `Script::find`, and returns the names that it declares.
pub fn evaluate(code: &'static str) -> Result<ScriptNames, CodeError> {
    if code.len() > MAX_CODE_BYTES {
        return Err(Failure::limit(t!("custom-error-code_size")).into());
    }
    let (sandbox, hash) = (sandbox::installed().ok_or(CodeError::NotAllowed)?, hash_text(code));
    let reply = sandbox(&load_request(hash, code)).map_err(|abort| Failure::from_abort(&abort))?;
    let (messages, timers) = match serde_json::from_str(&reply) {
        Ok(LoadReply::Loaded { messages, timers }) => (messages, timers),
        Ok(LoadReply::Failed(report)) => return Err(Failure::from_report(&report, code).into()),
        Err(_) => return Err(Failure::limit(t!("custom-error-reply")).into()),
    };
    let shapes = messages.iter().map(|(_, symbol)| symbol.shape_and_purposes().0).collect();
    let to_kind = |(name, symbol): (String, Symbol)| MessageKind {
        id: name.leak(),
        fields: &["term", "granted"],
        purposes: symbol.shape_and_purposes().1,
    };
    let timers: &[&str] = timers.into_iter().map(|name| &*name.leak()).collect::<Vec<_>>().leak();
    let routine_timers = timers.iter().copied().filter(|name| name.to_ascii_lowercase().contains("beat"));
    let names = ScriptNames {
        message_kinds: messages.into_iter().map(to_kind).collect::<Vec<_>>().leak(),
        timers,
        routine_timers: routine_timers.collect::<Vec<_>>().leak(),
    };
    let election_timer = timers.iter().position(|name| *name == ELECTION_TIMER).map(|index| index as u8);
    let (election_timeout, is_too_slow) = (OnceLock::new(), AtomicBool::new(false));
    let script = Script { code, hash, names, shapes, election_timer, sandbox, election_timeout, is_too_slow };
    SCRIPTS.lock().unwrap_or_else(PoisonError::into_inner).push(Box::leak(Box::new(script)));
    Ok(names)
}

fn load_request(hash: u64, code: &str) -> String {
    format!("load\n{hash}\n{}", serde_json::Value::from(code))
}

impl Script {
    /// The loaded script with this text, which must come from `Algorithm::code`.
    pub fn find(code: &'static str) -> Option<&'static Script> {
        let scripts = SCRIPTS.lock().unwrap_or_else(PoisonError::into_inner);
        scripts.iter().rev().copied().find(|script| std::ptr::eq(script.code, code))
    }

    /// Sends the prelude a request that refers to this script.
    pub fn request(&self, request: &str) -> Result<String, Abort> {
        if self.is_too_slow.load(Ordering::Relaxed) {
            return Err(Abort::TooSlow);
        }
        let mut reply = (self.sandbox)(request);
        if reply.as_deref() == Ok(UNKNOWN_SCRIPT) {
            reply = (self.sandbox)(&load_request(self.hash, self.code)).and_then(|_| (self.sandbox)(request));
        }
        self.is_too_slow.fetch_or(reply == Err(Abort::TooSlow), Ordering::Relaxed);
        reply
    }
}
