//! The interface to a JavaScript engine that has evaluated `prelude.js`.

use std::sync::OnceLock;

/// Why the engine didn't finish a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Abort {
    /// The request used up its 20 polls of the interrupt handler. Holds the exception's stack trace, which may be empty.
    Interrupted(String),
    /// The heap is full.
    OutOfMemory,
    /// The engine's own stack overflowed.
    StackOverflow,
    /// The watchdog stopped the request, usually inside a built-in function, where QuickJS doesn't poll for interrupts.
    TooSlow,
}

/// Passes a request to the function that `prelude.js` evaluates to, and returns its reply. After an `Abort`, the
/// sandbox may start over with a new engine.
pub type Sandbox = fn(&str) -> Result<String, Abort>;

static SANDBOX: OnceLock<Sandbox> = OnceLock::new();

/// Sets the engine that runs all scripts. Only the first call has an effect.
pub fn install(sandbox: Sandbox) {
    SANDBOX.get_or_init(|| sandbox);
}

pub(crate) fn installed() -> Option<Sandbox> {
    SANDBOX.get().copied()
}
