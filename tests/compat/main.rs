//! Checks that data saved with earlier releases keeps working. See `fixtures/README.md`.
//!
//! These tests use only the CLI and `conclave::Run`, and never compare wording.
#![allow(clippy::disallowed_methods, reason = "reads fixtures and runs the CLI")]

#[cfg(feature = "cli")]
mod cli;
mod library;
mod recorded;
#[cfg(feature = "cli")]
mod release_0fa1ffc3;
#[cfg(feature = "cli")]
mod release_bab27fa;
#[cfg(feature = "cli")]
mod release_bab8b34;
#[cfg(feature = "cli")]
mod release_de7134c9;
#[cfg(feature = "cli")]
mod release_f00c62f;
#[cfg(feature = "cli")]
mod revisions;
