//! Which faults the account of a failover names.

mod events;
mod examples;
mod later_failovers;
mod replay;
