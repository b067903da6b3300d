//! Runs tasks in web workers, each with its own instance of the app's WebAssembly module.
//!
//! `pool` is the page's side. `assets/lab-worker.js` receives its messages and passes each task to `app::worker_entry`.

pub mod pool;
pub mod runner;
pub mod task;
