//! Tests that run the `conclave-cli` binary.
#![cfg(feature = "cli")]

mod aliases;
mod broken_pipe;
mod custom_code;
mod export;
mod export_raster;
mod figures;
mod grade;
mod lab;
mod limits;
mod link_targets;
mod log_input;
mod mdbook;
mod names_and_regions;
mod readable_output;
mod run_causes;
mod run_check_link;
mod run_facts;
mod run_failovers;
mod run_patroni;
mod run_reports;
mod run_rivals;
mod run_systems;
mod run_writes;
mod search;
mod standard_names;
mod strict_check;
mod user_text;
