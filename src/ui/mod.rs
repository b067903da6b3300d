//! The web app, and the only code that uses Leptos and browser APIs. Components receive a `Session`, which owns the
//! current run, and act through its methods.

pub mod app;
pub mod autosave;
pub mod compare;
pub mod controls;
pub mod embed;
pub mod error_message;
pub mod faults;
pub mod files;
pub mod lab;
pub mod learn;
pub mod loading;
pub mod logs;
pub mod pages;
pub mod panels;
pub mod reactive;
pub mod routing;
pub mod search;
pub mod session;
pub mod share;
pub mod stage;
pub mod store;
pub mod timeline;
pub mod widgets;
