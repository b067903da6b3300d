//! Answers "Why?" questions about a run with a chain of causes taken from its history.
//! Each event records its cause and the rule that applied. States, such as "no leader" or "not committed", are
//! explained from the requests, replies and network faults that led to them. Nothing here is specific to one scenario.

mod case;
mod causes;
mod decisions;
mod held_back;
mod leadership;
mod promises;
mod question;
mod reads;
mod refusals;
mod standing_rules;

pub use case::{Explanation, Step};
pub use promises::describe_checks;
pub use question::{Question, explain, node_questions, question_text, run_question};
