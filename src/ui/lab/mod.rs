//! The Lab page, which runs experiments in web workers and plots the results.
//!
//! The URL holds the experiment, its changed settings and the seeds, so a link reproduces the results exactly.

pub mod bench;
pub mod controls;
pub mod crew;
pub mod entry;
pub mod found;
mod kept;
pub mod knob_field;
pub mod knobs;
pub mod library;
pub mod loaded;
pub mod measured;
pub mod open_run;
pub mod own_form;
pub mod picture;
pub mod plots;
pub mod results;
pub mod save;
pub mod slide;
pub mod table;
pub mod work;
