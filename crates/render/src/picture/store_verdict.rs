//! Words the store's one line about the write that matters most.

use super::Context;
use super::store_state::StoreState;
use crate::model::format_term;
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::{Job, LedgerEntry, WriteOutcome};
use conclave_text::messages::store_writes::customer_name;
use conclave_text::{display_number, item_name, t};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Tone {
    Routine,
    Rejected,
    Damage,
}

/// The tone of the line and versions of its text, longest first.
pub(super) fn verdict(context: Context, store: &StoreState) -> (Tone, Vec<String>) {
    match (store.notable_write(), &store.verdict) {
        (Some(write), _) if write.outcome == WriteOutcome::Rejected => {
            (Tone::Rejected, rejection(context, store.job, write))
        }
        (Some(write), _) => (Tone::Damage, damage(context, store.job, write)),
        (None, Some(write)) => (
            Tone::Routine,
            interruption(context, store.job, write).unwrap_or_else(|| routine(context, store.job, write)),
        ),
        // A phone may have no room for the store's title, and its client's writes go elsewhere.
        (None, None) if context.options.is_phone => (Tone::Routine, vec![t!("picture-store-empty").to_owned()]),
        (None, None) => (Tone::Routine, vec![t!("picture-no-writes").to_owned()]),
    }
}

/// Says that the last writer is paused in the middle of its next task, which its last write would hide.
fn interruption(context: Context, job: Job, last: &LedgerEntry) -> Option<Vec<String>> {
    let number = display_number(job, context.state.find(last.writer)?.0.task?);
    let (node, item) = (context.name(last.writer), item_name(job, number));
    if last.finishes {
        return Some(vec![t!("stage-store-not-started", node, item), t!("stage-store-not-started-short", item)]);
    }
    Some(vec![t!("stage-store-interrupted", node, item), t!("stage-store-interrupted-short", item)])
}

fn routine(context: Context, job: Job, entry: &LedgerEntry) -> Vec<String> {
    let (node, number) = (context.name(entry.writer), display_number(job, entry.number));
    let write = match job {
        Job::None | Job::Database => t!("stage-store-sold", node, number),
        Job::Scheduler if entry.finishes => t!("stage-store-finished", node, number),
        Job::Scheduler | Job::Invoices | Job::Payments => t!("stage-store-started", node, number),
        Job::Partition => t!("stage-store-appended", node, number),
    };
    let has_token = entry.token.is_some() && context.shows_tokens();
    let full = has_token.then(|| t!("stage-store-with-token", token = format_term(entry.token), write));
    full.into_iter().chain([write]).collect()
}

fn rejection(context: Context, job: Job, write: &LedgerEntry) -> Vec<String> {
    let (node, number) = (context.name(write.writer), display_number(job, write.number));
    let full = match job {
        Job::None | Job::Database => t!("stage-store-rejected-sale", node, number),
        _ => t!("stage-store-rejected-item", node, item = item_name(job, number)),
    };
    let (short, shortest) = (t!("stage-store-rejected-write", node), t!("stage-store-rejected").to_owned());
    if !context.shows(StageLayer::Tokens) || write.token.is_none() || write.newer_token.is_none() {
        return vec![full, short, shortest];
    }
    let (token, highest) = (format_term(write.token), format_term(write.newer_token));
    let is_equal = write.token == write.newer_token;
    let reason = t!("stage-store-token-lower", token, highest, is_equal);
    let formula = t!("stage-store-token-less", token, highest, is_equal);
    vec![
        format!("{full}: {reason}"),
        format!("{short}: {reason}"),
        format!("{short}: {formula}"),
        format!("{shortest}: {reason}"),
        format!("{shortest}: {formula}"),
        shortest,
    ]
}

fn damage(context: Context, job: Job, write: &LedgerEntry) -> Vec<String> {
    let (node, number) = (context.name(write.writer), display_number(job, write.number));
    let Some(victim) = write.conflict else {
        let item = item_name(job, number);
        return vec![t!("stage-store-stale", node, item), t!("stage-store-stale-short").to_owned()];
    };
    let first = context.name(victim.writer);
    match job {
        Job::None | Job::Database => {
            let (first_customer, customer) =
                (customer_name(victim.writer, victim.number), customer_name(write.writer, write.number));
            vec![
                t!("stage-store-sold-again", first, number, first_customer, node, customer),
                t!("stage-store-both-sold", first, node, number),
                t!("stage-store-sold-twice", number),
            ]
        }
        Job::Scheduler | Job::Invoices | Job::Payments => {
            vec![t!("stage-store-both-ran", first, node, number), t!("stage-store-ran-twice", number)]
        }
        Job::Partition => {
            vec![t!("stage-store-both-wrote", first, node, number), t!("stage-store-written-twice", number)]
        }
    }
}
