//! Which faults the account of a failover names.

mod examples;
mod random_faults;
mod replay;
