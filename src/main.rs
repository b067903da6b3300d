//! Mounts the browser app.

use conclave::ui::app::app;
use leptos::prelude::*;

fn main() {
    // Lab workers load this same module only to call its functions, and have no DOM to mount into.
    if !conclave::ui::lab::entry::is_main_thread() {
        return;
    }
    conclave::ui::rescue::install_panic_hook();
    mount_to_body(|| app().view());
}
