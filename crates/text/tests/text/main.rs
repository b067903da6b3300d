//! Tests of headlines, explanations and the glossary.

mod answers {
    mod cases;
    mod helpers;
    mod impatient;
    mod interruptions;
    mod menus;
    mod open_episodes;
    mod random_runs;
    mod second_faults;
}
mod failover {
    mod activity;
    mod cases;
    mod combined_faults;
    mod evidence;
    pub mod helpers;
    mod later_failovers;
    mod pace;
    mod replay;
    mod services;
    mod tcp;
    mod unannounced_leaders;
    mod waits;
    mod writes;
    mod zab_votes;
}
mod glossary;
mod headline;
mod questions;
mod routine_events;
mod why {
    mod helpers;
    mod leadership;
    mod violations;
}
