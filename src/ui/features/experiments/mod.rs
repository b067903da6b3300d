//! Loads experiments for the Lab, and opens their trials on Play.

pub mod loader;
mod measurements;
pub mod open_trial;
