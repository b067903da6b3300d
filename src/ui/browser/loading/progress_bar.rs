//! The bar at the top of the window that shows while the user waits for a download. `style/loading.css` draws it.

use crate::ui::browser::thread::is_main_thread;
use leptos::prelude::*;
use std::cell::Cell;

thread_local! {
    static DOWNLOAD_COUNT: Cell<i32> = const { Cell::new(0) };
}

/// Shows the bar until it is dropped.
pub struct ProgressBar(());

impl ProgressBar {
    pub fn show() -> ProgressBar {
        count_downloads(1);
        ProgressBar(())
    }
}

impl Drop for ProgressBar {
    fn drop(&mut self) {
        count_downloads(-1);
    }
}

fn count_downloads(change: i32) {
    DOWNLOAD_COUNT.set(DOWNLOAD_COUNT.get() + change);
    if is_main_thread()
        && let Some(root) = document().document_element()
    {
        let _ = root.toggle_attribute_with_force("data-downloading", DOWNLOAD_COUNT.get() > 0);
    }
}
