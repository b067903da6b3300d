//! Typed settings and initial data from scenario files, and their validation errors.

pub mod data_value;
pub mod settings;
pub mod validation_error;
