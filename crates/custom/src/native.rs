//! The native sandbox. QuickJS runs on its own thread, so that the caller can abandon a request that doesn't return.

use crate::sandbox::{self, Abort};
use conclave_engine::scenarios::custom_code::set_code_loader;
use rquickjs::{Context, Ctx, Function, Runtime, context::EvalOptions};
use std::cell::RefCell;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::time::Duration;

const PRELUDE: &str = include_str!("prelude.js");
const HEAP_BYTES: usize = 16 << 20;
const STACK_BYTES: usize = 128 << 10;
/// QuickJS polls the interrupt handler after every 10,000 calls and jumps.
const POLLS_PER_REQUEST: u32 = 20;
/// The watchdog waits in several steps, so that a stall of the whole machine uses up only one.
const WATCHDOG_STEP: Duration = Duration::from_millis(100);
const WATCHDOG_STEPS: u32 = 12;

/// Lets `Algorithm::load_code` load any script.
pub fn install() {
    sandbox::install(send_request);
    set_code_loader(crate::load);
}

/// The caller's end of an engine thread. The thread ends once this is dropped and its current request returns.
struct Engine {
    requests: Sender<String>,
    replies: Receiver<Result<String, Abort>>,
}

impl Engine {
    #[allow(clippy::disallowed_methods, reason = "the caller waits for each reply, so the order is fixed")]
    fn start() -> Engine {
        let ((requests, inbox), (outbox, replies)) = (mpsc::channel(), mpsc::channel());
        std::thread::spawn(move || serve(&inbox, &outbox));
        // The first reply says that the prelude has been evaluated, which doesn't count toward the time limit.
        let _ = replies.recv();
        Engine { requests, replies }
    }

    fn request(&self, request: &str) -> Result<String, Abort> {
        self.requests.send(request.into()).map_err(|_| Abort::OutOfMemory)?;
        for _ in 0..WATCHDOG_STEPS {
            match self.replies.recv_timeout(WATCHDOG_STEP) {
                Ok(reply) => return reply,
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return Err(Abort::OutOfMemory),
            }
        }
        Err(Abort::TooSlow)
    }
}

fn send_request(request: &str) -> Result<String, Abort> {
    thread_local! {
        static ENGINE: RefCell<Option<Engine>> = const { RefCell::new(None) };
    }
    ENGINE.with_borrow_mut(|engine| {
        let reply = engine.get_or_insert_with(Engine::start).request(request);
        if matches!(reply, Err(Abort::TooSlow | Abort::OutOfMemory)) {
            *engine = None;
        }
        reply
    })
}

fn serve(requests: &Receiver<String>, replies: &Sender<Result<String, Abort>>) -> rquickjs::Result<()> {
    let runtime = Runtime::new()?;
    runtime.set_memory_limit(HEAP_BYTES);
    runtime.set_max_stack_size(STACK_BYTES);
    let polls_left = Arc::new(AtomicU32::new(u32::MAX));
    let budget = Arc::clone(&polls_left);
    let take_poll = move || budget.try_update(Ordering::Relaxed, Ordering::Relaxed, |left| left.checked_sub(1));
    runtime.set_interrupt_handler(Some(Box::new(move || take_poll().is_err())));
    Context::full(&runtime)?.with(|context| {
        let mut options = EvalOptions::default();
        options.filename = Some("prelude".into());
        let handle: Function = context.eval_with_options(PRELUDE, options)?;
        let _ = replies.send(Ok(String::new()));
        for request in requests {
            polls_left.store(POLLS_PER_REQUEST, Ordering::Relaxed);
            let reply = handle.call((request,)).map_err(|_| classify_exception(&context));
            if replies.send(reply).is_err() {
                break;
            }
        }
        Ok(())
    })
}

/// The prelude catches every exception that can be caught, unless there is no memory left to describe it.
fn classify_exception(context: &Ctx<'_>) -> Abort {
    match context.catch().into_exception() {
        Some(error) if error.message().as_deref() == Some("interrupted") => {
            Abort::Interrupted(error.stack().unwrap_or_default())
        }
        _ => Abort::OutOfMemory,
    }
}
