//! Stage 3, lines to log events: detects the system, runs its parser and separates members that share a file.

pub mod context;
pub mod event;
pub mod member_names;
pub mod mixed_files;
pub mod parsed_logs;
pub mod patterns;
pub mod registry;
pub mod simulation_profiles;
pub mod source;
pub mod system;
pub mod systems;
