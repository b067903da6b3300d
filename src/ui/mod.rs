//! The web app, and the only code that uses Leptos and browser APIs.
//!
//! Its layers are `app`, `pages`, `features`, `session`, `widgets` and `browser`. Each imports only from the later ones.

pub mod app;
mod browser;
mod features;
mod pages;
mod session;
mod widgets;
