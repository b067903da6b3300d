//! Stage 3, lines to log events: pattern helpers, the registry of supported systems and one parser per system.

pub mod event;
pub mod patterns;
pub mod registry;
pub mod simulation_profiles;
pub mod systems;
