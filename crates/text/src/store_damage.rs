//! Describes a write that corrupted the store, or that fencing rejected: a title, and two sentences.

use crate::formatting::format_number;
use crate::lookup::Words;
use crate::messages::store_writes::{compare_tokens, describe_corruption, describe_fencing};
use crate::store_writes::{display_number, repeated_write};
use crate::t;
use conclave_engine::sim::{FencingMode, Job, LedgerEntry, Simulation};

pub(crate) fn damage_title(job: Job, write: &LedgerEntry) -> String {
    let number = format_number(display_number(job, write.number));
    match (job, write.conflict) {
        (Job::None | Job::Invoices, _) | (_, None) => t!("headline-damage-stale-write", node = write.writer),
        (Job::Database, _) => t!("headline-damage-seat", number),
        (Job::Scheduler, _) => t!("headline-damage-job", number),
        (Job::Payments, _) => t!("headline-damage-payment", number),
        (Job::Partition, _) => t!("headline-damage-offset", number),
    }
}

/// Who did the damage, and why the store allowed it.
pub(crate) fn describe_damage(sim: &dyn Simulation, write: &LedgerEntry) -> [String; 2] {
    let deed = describe_rivals(sim, write).or_else(|| describe_corruption(sim.workload().job, write));
    let cause = match sim.store().config.fencing {
        FencingMode::Off => t!("headline-damage-unchecked"),
        _ if write.token.is_none() => t!("headline-damage-no-token"),
        FencingMode::Auto | FencingMode::On => "",
        _ => describe_fencing(sim),
    };
    [deed.unwrap_or_default(), cause.into()]
}

fn describe_rivals(sim: &dyn Simulation, write: &LedgerEntry) -> Option<String> {
    let rivals = [write.writer, write.conflict?.writer];
    let tenures = sim.facts().tenures();
    let new = tenures.iter().rfind(|tenure| tenure.from <= write.at && rivals.contains(&tenure.process))?.process;
    let old = rivals[usize::from(rivals[0] == new)];
    let job = sim.workload().job;
    let number = format_number(display_number(job, write.number));
    match job {
        Job::None | Job::Invoices => None,
        Job::Payments => Some(t!("headline-rivals-payment", old, new, number)),
        Job::Database => Some(t!("headline-rivals-seat", old, new, number)),
        Job::Scheduler => Some(t!("headline-rivals-job", old, new, number)),
        Job::Partition => Some(t!("headline-rivals-offset", old, new, number)),
    }
}

pub(crate) fn rejection_title(sim: &dyn Simulation, write: &LedgerEntry) -> &'static str {
    match repeated_write(sim, write).map(|_| sim.workload().job) {
        Some(Job::Database) => t!("headline-fenced-seat"),
        Some(Job::Scheduler) => t!("headline-fenced-job"),
        Some(Job::Partition) => t!("headline-fenced-offset"),
        Some(Job::None | Job::Invoices | Job::Payments) | None => t!("headline-fenced-write"),
    }
}

/// Where the tokens come from, and how the store compared them.
pub(crate) fn describe_rejection(words: &Words, sim: &dyn Simulation, write: &LedgerEntry) -> [String; 2] {
    let source = if sim.workload().clock_token {
        String::new()
    } else if sim.store_issues_tokens() {
        t!("headline-token-from-store").into()
    } else if words.find("term.held").is_some() {
        t!("headline-token-grows").into()
    } else {
        t!("headline-token-is-term", term_word = words.term_word())
    };
    let comparison = write.token.zip(write.newer_token).map(|(token, highest)| compare_tokens(token, highest));
    [
        source,
        comparison.map(|comparison| t!("headline-store-rejected", node = write.writer, comparison)).unwrap_or_default(),
    ]
}
