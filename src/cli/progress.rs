//! Progress bars on standard error. They are hidden unless it is a terminal, and disappear when dropped.

use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};

/// A bar that counts up to `total`. `counter` is an indicatif template for the text after the bar.
pub fn progress_bar(total: u64, counter: &str) -> ProgressBar {
    let style = ProgressStyle::with_template(&format!("[{{bar:30}}] {counter}")).expect("a valid template");
    ProgressBar::new(total).with_style(style.progress_chars("=> ")).with_finish(ProgressFinish::AndClear)
}
