//! Checks that data saved with earlier releases keeps working. See `fixtures/README.md`.
#![allow(clippy::disallowed_methods, reason = "reads fixtures and runs the CLI")]

#[cfg(feature = "cli")]
mod cli;
#[cfg(feature = "cli")]
mod contents;
mod library;
#[cfg(feature = "cli")]
mod migrations;
#[cfg(feature = "cli")]
mod notices;
#[cfg(feature = "cli")]
mod output_fields;
mod recorded;
