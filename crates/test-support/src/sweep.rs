//! Sizes the tests that repeat one check over many seeds or inputs. `cargo test` runs a fixed sample of each sweep, and
//! `cargo test-full` runs all of it.
#![allow(clippy::disallowed_methods, reason = "reads its setting from the environment")]

/// Whether sweeps run whole. Guard an assertion with this if only the whole sweep can meet it.
pub fn is_full() -> bool {
    std::env::var_os("FULL_SWEEPS").is_some()
}

/// The size of a sweep, such as its number of seeds.
pub fn size<T>(sample: T, full: T) -> T {
    if is_full() { full } else { sample }
}

/// All of `items` in a whole sweep, and otherwise the first and every `stride`th one after it.
pub fn sample<I: IntoIterator>(items: I, stride: usize) -> impl Iterator<Item = I::Item> {
    items.into_iter().step_by(size(stride, 1))
}
