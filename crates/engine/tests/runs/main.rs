//! Tests of whole runs: built-in scenarios, scripts, playback, experiments and the search.

mod action_effects;
mod action_matrix;
mod app;
mod bounded_seek;
mod builtin_scenarios;
mod causes;
mod facts;
mod fast_forward;
mod fencing_scenarios;
mod invoices;
mod job_scheduler;
mod kafka_producer;
mod lab;
mod leaderless_goal;
mod leadership_facts;
mod playback;
mod power_off;
mod random_faults;
mod scripts;
mod search;
mod timing_check;
mod trials;
mod writes;
