//! What a fault costs in writes.

mod accounts;
mod app_events;
mod database_requests;
mod probes;
