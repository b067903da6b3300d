//! Starts the app, maps URLs to pages, and dispatches worker tasks.

mod outlet;
mod root;
pub mod router;
mod routes;
mod site_build;
mod worker_entry;

use super::browser::thread::is_main_thread;
use crate::ui::browser::executor;
use crate::ui::session::panic_report;
use leptos::prelude::*;

pub fn start() {
    // Web workers load this same module only to call its functions, and have no DOM to mount into.
    if !is_main_thread() {
        return;
    }
    panic_report::install_panic_hook();
    executor::install();
    mount_to_body(root::App);
}
