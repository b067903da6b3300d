//! The board: a table of the state that decides the outcome, with one row for each node.
//!
//! It shows the replicated logs, with the voter lists if they aren't simply all nodes, or else the acceptors of
//! single-decree Paxos. Apart from `facts` and `log_outline`, this code is reached only through `Boxes::BOARD`.

mod acceptors;
mod cells;
mod columns;
mod facts;
mod log_outline;
mod log_table;
mod majorities;
mod message_tags;
mod node_status;
mod placement;
mod rows;
mod safety;
mod text_block;
mod voters;

pub(super) use facts::BoardFacts;
pub(super) use message_tags::message_tag;
pub(super) use placement::{figure_board_height, reserve};

use super::mark::Mark;
use super::{Context, StageState};
use crate::model::{NodeModel, Rect, format_term};
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::{LogKind, ProcessId, Status};
use conclave_text::format_list;
use log_outline::LogOutline;
use placement::{Sizes, Subject};

/// Everything that the board knows about one node.
#[derive(Clone, Copy)]
struct Node<'a> {
    process: ProcessId,
    model: &'a NodeModel,
    facts: &'a BoardFacts,
}

impl<'a> Node<'a> {
    fn log(self) -> &'a LogOutline {
        self.facts.log.as_ref().unwrap_or(LogOutline::EMPTY)
    }

    /// The term of the entry at `index`, which counts from 1.
    fn term_at(self, index: usize) -> Option<Term> {
        self.log().at(index.checked_sub(1)?)?.entry.term
    }

    /// The last entry's term and index, in the order in which Raft compares them.
    fn log_end(self) -> (u64, u64) {
        (self.term_at(self.log().len()).map_or(0, |term| term.number), self.log().len() as u64)
    }

    fn is_down(self) -> bool {
        self.model.status == Status::Down
    }

    /// The role of a node that hasn't crashed. A crashed node counts as a follower.
    fn role(self) -> Role {
        self.model.role_state.role
    }
}

fn all_nodes(state: &StageState) -> Vec<Node<'_>> {
    let nodes = state.processes().filter(|(process, ..)| process.is_node());
    nodes.map(|(process, model, facts)| Node { process, model, facts: &facts.board }).collect()
}

/// The nodes that are on the stage.
fn shown_nodes(context: Context<'_>) -> Vec<Node<'_>> {
    let mut nodes = all_nodes(context.state);
    nodes.retain(|node| context.layout.place(node.process).is_some());
    nodes
}

fn log_kind(state: &StageState) -> Option<LogKind> {
    Some(state.facts.first()?.board.log.as_ref()?.kind)
}

fn name_list(context: Context, processes: impl Iterator<Item = ProcessId>) -> String {
    format_list(&processes.map(|process| context.name(process)).collect::<Vec<_>>())
}

/// A ballot as the nodes write it. It has no room for a proposer's own name.
fn format_ballot(context: Context, ballot: Term) -> String {
    if context.state.labels.nodes.is_empty() { ballot.to_string() } else { format_term(Some(ballot)) }
}

pub(super) fn draw(context: Context) -> Vec<Mark> {
    let (Some(rect), Some(kind)) = (context.layout.board, log_kind(context.state)) else { return Vec::new() };
    let (subject, nodes) = (Subject::of(context.state, context.options.board_topic), shown_nodes(context));
    let sizes = Sizes::fitting(subject, nodes.len(), rect);
    match subject {
        Subject::Acceptors => acceptors::draw(context, &nodes, rect, sizes),
        Subject::Logs => log_table::draw(context, kind, &nodes, rect, sizes),
        Subject::Voters => {
            let sizes = if sizes.spacious().voters_height() <= rect.h + 0.01 { sizes.spacious() } else { sizes };
            voters::draw(context, &nodes, Rect { h: sizes.voters_height().min(rect.h), ..rect }, sizes)
        }
        Subject::LogsAndVoters => {
            let height = sizes.voters_height().min(rect.h);
            let mut marks = voters::draw(context, &nodes, Rect { h: height, ..rect }, sizes);
            let rest = Rect { y: rect.y + height + sizes.gap(), h: rect.h - height - sizes.gap(), ..rect };
            marks.extend(log_table::draw(context, kind, &nodes, rest, Sizes { footer_lines: 1, ..sizes }));
            marks
        }
    }
}

/// The whole board as sentences for screen readers, including what the drawing has no room for.
pub(super) fn describe(context: Context) -> Vec<String> {
    let (Some(_), Some(kind)) = (context.layout.board, log_kind(context.state)) else { return Vec::new() };
    let nodes = shown_nodes(context);
    match Subject::of(context.state, context.options.board_topic) {
        Subject::Acceptors => acceptors::describe(context, &nodes),
        Subject::Logs => log_table::describe(context, kind, &nodes),
        Subject::LogsAndVoters | Subject::Voters => {
            [voters::describe(context, &nodes), log_table::describe(context, kind, &nodes)].concat()
        }
    }
}
