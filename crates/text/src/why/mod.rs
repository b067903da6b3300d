//! Answers "Why?" questions about a run with a chain of causes taken from its history.
//! Each event records its cause and the rule that applied. States, such as "no leader" or "not committed", are
//! explained from the requests, replies and network faults that led to them. Nothing here is specific to one scenario.

mod causes;
mod commits;
mod decision;
mod eligibility;
mod explainer;
mod failover;
mod invariants;
mod non_leaders;
mod partitions;
mod question;
mod rejections;
mod stale_reads;
mod state_rules;
mod summary;

pub use explainer::{Explanation, Section, Step};
pub use failover::explain_answer;
pub use invariants::describe_checks;
pub use question::{Question, explain, node_questions, question_text, run_question};
