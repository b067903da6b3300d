//! Draws the voter lists as one node sees them, each with a tally of the voters that the node can reach.

use super::majorities::{from_old_to_new, furthest_apart};
use super::placement::Sizes;
use super::text_block::{Phrase, paragraph};
use super::{Node, name_list};
use crate::anchor::Anchor;
use crate::model::{Membership, Point, Rect};
use crate::picture::mark::Mark;
use crate::picture::text::{Font, MIN_FONT_PX};
use crate::picture::{BoardTopic, Context};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Members, NodeSet, ProcessId, Status};
use conclave_text::t;

/// The nodes to leave off the stage. They are on nobody's list and, unless the `topic` is the voters, have left for good.
pub(super) fn absent_nodes(nodes: &[Node], topic: BoardTopic) -> NodeSet {
    let listed = |node: &Node| {
        let changing = node.facts.voter_change.map(|change| change.old | change.new).unwrap_or_default();
        node.facts.members.map(Members::all_nodes).unwrap_or_default() | changing
    };
    let listed = nodes.iter().map(listed).fold(NodeSet::default(), |all, nodes| all | nodes);
    let has_left =
        |node: &&Node| node.is_down() && node.model.membership == Membership::NonMember && !node.log().is_empty();
    nodes
        .iter()
        .filter(|node| topic != BoardTopic::Everything || has_left(node))
        .map(|node| node.process)
        .collect::<NodeSet>()
        - listed
}

struct List {
    title: &'static str,
    nodes: NodeSet,
    /// Whether the viewer needs a majority of this list.
    counts: bool,
    tally: Phrase,
}

/// The membership according to the node that matters most: one that is making a change, or else the leader.
struct View<'a> {
    viewer: Node<'a>,
    members: Members,
    reached: NodeSet,
    /// The old and the new majority to compare.
    majorities: Option<[NodeSet; 2]>,
}

impl<'a> View<'a> {
    fn new(context: Context, nodes: &[Node<'a>]) -> Option<View<'a>> {
        let informed = nodes.iter().rev().filter(|node| node.facts.members.is_some());
        let viewer = *informed.max_by_key(|node| {
            let (is_active, is_changing) = (node.role() != Role::Follower, node.facts.voter_change.is_some());
            (is_active && is_changing, node.role(), is_changing, node.model.role_state.term)
        })?;
        let is_reached = |node: &&Node| {
            let link = context.state.link(viewer.process, node.process);
            node.model.status == Status::Up && link.is_none_or(|link| !link.cut_a_to_b && !link.cut_b_to_a)
        };
        let reached = nodes.iter().filter(is_reached).map(|node| node.process).collect::<NodeSet>();
        let compared = viewer.facts.voter_change.filter(|_| context.options.board_topic == BoardTopic::Majorities);
        Some(View {
            viewer,
            majorities: compared.map(furthest_apart),
            members: viewer.facts.members?,
            reached: reached | viewer.process.into(),
        })
    }

    fn lists(&self, context: Context) -> Vec<List> {
        let list = |title, nodes: NodeSet, otherwise: &str| {
            let counts = nodes == self.members.voters || nodes == self.members.outgoing_voters;
            let share = t!("stage-side-share", count = (nodes & self.reached).len(), total = nodes.len());
            let tally = match 2 * (nodes & self.reached).len() > nodes.len() {
                _ if !counts => Phrase::plain([otherwise]),
                _ if context.options.hides_outcome => Phrase::default(),
                true => Phrase::plain([&t!("board-majority", share), &share]),
                false => Phrase::strong([&t!("board-no-majority", share), &share]),
            };
            List { title, nodes, counts, tally }
        };
        let mut lists = match self.viewer.facts.voter_change {
            Some(change) => vec![
                list(t!("board-old-voters"), change.old, t!("board-no-longer-counts")),
                list(t!("board-new-voters"), change.new, t!("board-not-yet-counted")),
            ],
            None => vec![
                list(t!("board-voters"), self.members.voters, ""),
                list(t!("board-learners"), self.members.learners, t!("board-no-vote")),
            ],
        };
        for (list, majority) in lists.iter_mut().zip(self.majorities.into_iter().flatten()) {
            let share = t!("stage-side-share", count = majority.len(), total = list.nodes.len());
            list.tally = Phrase::plain([&t!("board-majority", share), &share]);
            list.counts = true;
        }
        lists.retain(|list| !list.nodes.is_empty());
        lists
    }

    fn sentences(&self, context: Context, nodes: &[Node]) -> Vec<Phrase> {
        if let Some([old, new]) = self.majorities {
            return vec![match (old & new).is_empty() {
                true => Phrase::strong([t!("board-majorities-apart")]),
                false => {
                    Phrase::strong([&t!("board-majorities-overlap", nodes = name_list(context, (old & new).nodes()))])
                }
            }];
        }
        let is_lesson = context.options.board_topic != BoardTopic::Everything;
        let (node, is_joint) = (context.name(self.viewer.process), !self.members.outgoing_voters.is_empty());
        let verdict = match (self.members.is_majority(self.reached), self.viewer.role(), is_joint) {
            _ if context.options.hides_outcome => None,
            (false, Role::Leader, true) => {
                Some(Phrase::strong([&t!("board-joint-no-commit", node), &t!("board-joint-no-commit-short", node)]))
            }
            (false, Role::Leader, false) => Some(Phrase::strong([&t!("board-no-commit", node)])),
            (_, _, true) => Some(Phrase::strong([t!("board-joint-rule")])),
            (true, Role::Leader, false) if is_lesson => Some(Phrase::strong([&t!("board-can-commit", node)])),
            _ => None,
        };
        verdict.into_iter().chain(self.awareness(context, nodes).filter(|_| !is_lesson)).collect()
    }

    /// Which of the running voters know of the change.
    fn awareness(&self, context: Context, nodes: &[Node]) -> Option<Phrase> {
        let change = self.viewer.facts.voter_change?;
        let knows = |node: &Node| {
            node.facts.voter_change == Some(change)
                || node.facts.members.is_some_and(|members| members.voters == change.new)
        };
        let concerned =
            || nodes.iter().filter(|node| !node.is_down() && (change.old | change.new).contains(node.process));
        let aware: NodeSet = concerned().filter(|node| knows(node)).map(|node| node.process).collect();
        let unaware = concerned().map(|node| node.process).collect::<NodeSet>() - aware;
        if unaware.is_empty() {
            return Some(Phrase::plain([t!("board-all-know")]));
        }
        let [nodes, others] = [aware, unaware].map(|nodes| name_list(context, nodes.nodes()));
        let count = unaware.len();
        let sentence = t!("board-who-knows", known = aware.len(), nodes, count, others);
        Some(Phrase::plain([&sentence, &t!("board-who-doesnt-know", count, others)]))
    }
}

pub(super) fn draw(context: Context, nodes: &[Node], rect: Rect, sizes: Sizes) -> Vec<Mark> {
    let Some(view) = View::new(context, nodes) else { return Vec::new() };
    let card = Rect::from_center(rect.center(), rect.w.min(660.0), rect.h);
    let inner =
        Rect::from_center(card.center(), card.w - if card.w < 420.0 { 12.0 } else { 40.0 }, card.h - 2.0 * sizes.gap());
    let title = match view.majorities {
        Some(_) => Phrase::plain([t!("board-majorities")]),
        None => Phrase::plain([&t!("board-reach", node = context.name(view.viewer.process))]),
    };
    let mut marks = vec![
        Mark::Box(card, 14.0, "st-area"),
        title.line(sizes.font, Point::new(inner.x, inner.y + sizes.line / 2.0), inner.w),
    ];
    let (lists, row) = (view.lists(context), sizes.voter_row());
    let title_width = 7.0 * sizes.font;
    let listed: Vec<ProcessId> = match view.majorities.and(view.viewer.facts.voter_change) {
        Some(change) => from_old_to_new(change),
        None => lists.iter().fold(NodeSet::default(), |all, list| all | list.nodes).nodes().collect(),
    };
    let widest = listed.iter().map(|&process| Font::bold(sizes.font).width(&context.name(process))).fold(0.0, f64::max);
    let room = inner.w - title_width - 9.6 * sizes.font;
    let pitch = (room / listed.len() as f64).min(widest + 1.6 * sizes.font);
    let color = context.state.find(view.viewer.process).and_then(|(_, facts)| facts.color);
    for (position, list) in lists.iter().enumerate() {
        let y = inner.y + sizes.line + sizes.gap() / 2.0 + row * (position as f64 + 0.5);
        let title = Phrase { is_strong: list.counts && !context.options.hides_outcome, ..Phrase::plain([list.title]) };
        marks.push(title.line(sizes.font, Point::new(inner.x, y), title_width - 2.0));
        if let Some(majority) = view.majorities.map(|majorities| majorities[position]) {
            let first = listed.iter().take_while(|&&process| !majority.contains(process)).count();
            let (x, width) = (inner.x + title_width + pitch * first as f64, pitch * majority.len() as f64);
            marks.push(Mark::Box(Rect::new(x, y - row / 2.0 + 1.5, width, row - 3.0), row / 2.0 - 1.5, "st-break"));
        }
        // Each node keeps its column, which shows who stays, who leaves and who joins.
        let members = listed.iter().enumerate().filter(|(_, process)| list.nodes.contains(**process));
        let chips = members.flat_map(|(column, &process)| {
            let center = Point::new(inner.x + title_width + pitch * (column as f64 + 0.5), y);
            let cell = Rect::from_center(center, pitch * 0.88, (row - 4.0).min(0.88 * pitch));
            let cell = cell.inflate(if view.majorities.is_some() { -2.5 } else { 0.0 });
            chip(context, process, cell, view.reached.contains(process), sizes.font)
        });
        marks.push(Mark::Colored(color.filter(|_| list.counts), chips.collect()));
        let x = inner.x + title_width + pitch * listed.len() as f64 + 0.5 * sizes.font;
        marks.push(list.tally.line(sizes.font, Point::new(x, y), inner.right() - x));
    }
    let y = inner.y + sizes.line + 2.0 * row + sizes.gap();
    marks.extend(paragraph(None, &view.sentences(context, nodes), Rect { y, h: inner.bottom() - y, ..inner }, sizes));
    marks
}

/// A voter with its name, or else its number, if that fits.
fn chip(context: Context, process: ProcessId, cell: Rect, is_reached: bool, font_size: f64) -> Vec<Mark> {
    let (fill, ink) = if is_reached { ("st-solid", "st-on-term") } else { ("st-rim", "st-soft") };
    let names = [context.name(process), process.number().to_string()];
    let name = Font::bold(font_size).pick_or_shrink(&names, cell.w - 2.0).filter(|_| cell.h >= MIN_FONT_PX);
    let label = name.map(|(font, name)| Mark::Text(font.label(name, cell.center(), Anchor::Middle, ink)));
    [Mark::Box(cell, cell.w.min(cell.h) / 2.0, fill)].into_iter().chain(label).collect()
}

pub(super) fn describe(context: Context, nodes: &[Node]) -> Vec<String> {
    let Some(view) = View::new(context, nodes) else { return Vec::new() };
    let node = context.name(view.viewer.process);
    let describe_list = |list: &List| {
        let (title, tally, nodes) = (list.title, list.tally.full(), name_list(context, list.nodes.nodes()));
        if tally.is_empty() {
            format!("{title}: {nodes}.")
        } else if list.counts && view.majorities.is_none() {
            t!("board-spoken-voters", title, nodes, node, tally)
        } else {
            format!("{title}: {nodes} ({tally}).")
        }
    };
    let sentences = view.sentences(context, nodes);
    view.lists(context).iter().map(describe_list).chain(sentences.iter().map(|text| text.full().to_owned())).collect()
}
