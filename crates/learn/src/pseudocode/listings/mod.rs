//! The listing of each algorithm. The text follows the code in `conclave_engine::protocols`, and uses the variable names
//! of the algorithm's paper or system. Like source code, it isn't translated.
//!
//! Values spell out the comparison that a line's conditions imply, so the tests can check it against the run.

mod bully;
mod kafka;
mod lease;
mod paxos;
mod raft;
mod ring;
mod zab;
mod zookeeper;

use super::listing::Listing;

pub(super) static ALL: [&Listing; 8] = [
    &raft::LISTING,
    &paxos::LISTING,
    &zab::LISTING,
    &bully::LISTING,
    &zookeeper::LISTING,
    &lease::LISTING,
    &kafka::LISTING,
    &ring::LISTING,
];
