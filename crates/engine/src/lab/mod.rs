//! Monte Carlo experiments: runs scenarios with many seeds and summarizes their metrics.
//!
//! The web app, the CLI and the tests share this code, so the same seeds give the same numbers everywhere.

pub mod batch;
pub mod display_config;
pub mod experiment;
pub mod formulas;
pub mod metric;
pub mod samples;
pub mod statistics;
pub mod summary;
pub mod trial;
