//! Divides the stage between the cluster and the board, and chooses the sizes of the board's rows and text.

use super::{all_nodes, voters};
use crate::model::Rect;
use crate::picture::layout::{Arrangement, BoardPlace};
use crate::picture::text::MIN_FONT_PX;
use crate::picture::{BoardTopic, StageOptions, StageState};

pub(super) const MIN_ROW_PX: f64 = 17.0;
const MARGIN_PX: f64 = 6.0;
/// The least height of a small ring of nodes that show only their names.
const BARE_RING_PX: f64 = 132.0;
const MAX_SHRINK: f64 = 1.15;
/// A narrower board has small text.
const WIDE_PX: f64 = 540.0;
/// From this width, a board with height to spare has medium text.
const MEDIUM_PX: f64 = 410.0;
/// From this width, a landscape stage has its board beside the cluster.
const SIDE_BY_SIDE_PX: f64 = 780.0;
/// The least width that holds 12 entries between a name and a note.
const MIN_WIDTH_PX: f64 = 338.0;
/// The room between a figure's board and its caption.
const CAPTION_GAP_PX: f64 = 10.0;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Subject {
    Logs,
    LogsAndVoters,
    /// The voter lists alone, in a lesson about them or during joint consensus.
    Voters,
    Acceptors,
}

impl Subject {
    pub fn of(state: &StageState, topic: BoardTopic) -> Subject {
        let mut known = state.facts.iter().filter_map(|facts| facts.board.members);
        match () {
            () if state.is_single_decree() => Subject::Acceptors,
            () if topic != BoardTopic::Everything => Subject::Voters,
            () if known.any(|members| !members.outgoing_voters.is_empty()) => Subject::Voters,
            () if state.facts.iter().any(|facts| facts.board.members.is_some()) => Subject::LogsAndVoters,
            () => Subject::Logs,
        }
    }
}

#[derive(Clone, Copy)]
pub(super) struct Sizes {
    pub font: f64,
    /// The height of a line of text.
    pub line: f64,
    /// The greatest height of a node's row.
    pub row: f64,
    /// The lines that are kept for the sentences below a table.
    pub footer_lines: usize,
}

impl Sizes {
    fn large(row: f64) -> Sizes {
        Sizes { font: 15.0, line: 19.0, row, footer_lines: 3 }
    }

    fn small(row: f64) -> Sizes {
        Sizes { font: MIN_FONT_PX, line: 14.5, row, footer_lines: 3 }
    }

    fn roomy(width: f64) -> Sizes {
        match width {
            WIDE_PX.. => Sizes::large(36.0),
            MEDIUM_PX.. => Sizes { font: 14.0, line: 19.0, row: 38.0, footer_lines: 6 },
            _ => Sizes { footer_lines: 4, ..Sizes::small(26.0) },
        }
    }

    /// Large text if every node then still has a comfortable row.
    pub fn fitting(subject: Subject, nodes: usize, rect: Rect) -> Sizes {
        let is_large = rect.w >= WIDE_PX && rect.h >= Sizes::large(20.0).height(subject, nodes);
        let has_room = rect.h >= Sizes::roomy(rect.w).height(subject, nodes) - 3.0 * nodes as f64;
        match is_large {
            true => Sizes::large(36.0),
            false if has_room => Sizes::roomy(rect.w),
            false => Sizes::small(26.0),
        }
    }

    /// The same text with more room between the lines.
    pub fn spacious(self) -> Sizes {
        Sizes { line: 1.25 * self.line, ..self }
    }

    pub fn gap(self) -> f64 {
        0.4 * self.line
    }

    pub fn voter_row(self) -> f64 {
        1.6 * self.line
    }

    /// The height of the voter lists with their title and two sentences, of which one may wrap on a narrow board.
    pub fn voters_height(self) -> f64 {
        let lines = if self.font >= 15.0 { 3.0 } else { 4.0 };
        lines * self.line + 2.0 * self.voter_row() + 3.0 * self.gap()
    }

    fn height(self, subject: Subject, rows: usize) -> f64 {
        let table = |lines: usize| (1 + lines) as f64 * self.line + rows as f64 * self.row + self.gap();
        match subject {
            Subject::Logs => table(self.footer_lines),
            Subject::LogsAndVoters => self.voters_height() + self.gap() + table(1),
            Subject::Voters if self.row > 22.0 => self.spacious().voters_height(),
            Subject::Voters => self.voters_height(),
            Subject::Acceptors => table(2) + 2.0 * self.gap(),
        }
    }
}

/// The height that a figure keeps for its board. `changes_members` is whether voter lists may appear later in its run.
pub(in crate::picture) fn figure_board_height(state: &StageState, changes_members: bool) -> f64 {
    let subject = match Subject::of(state, BoardTopic::Everything) {
        Subject::Logs if changes_members => Subject::LogsAndVoters,
        subject => subject,
    };
    (Sizes::small(22.0).height(subject, all_nodes(state).len().min(9)) + CAPTION_GAP_PX).ceil()
}

/// Gives the board its place in `arrangement`, and takes the nodes that have left for good off the stage.
pub(in crate::picture) fn reserve(state: &StageState, options: &StageOptions, arrangement: &mut Arrangement) {
    let (subject, nodes) = (Subject::of(state, options.board_topic), all_nodes(state));
    // The board takes the room that the regions below a service would need.
    arrangement.sites.clear();
    let bounds = arrangement.view_box();
    arrangement.board = if options.is_figure {
        let room = Rect { h: state.cluster_height(options.layers), ..bounds };
        let board = Rect::new(1.0, room.h, bounds.w - 2.0, (bounds.h - room.h - CAPTION_GAP_PX).max(0.0));
        Some(BoardPlace { bounds, room, board })
    } else {
        beside(subject, nodes.len(), arrangement).or_else(|| below(subject, nodes.len(), arrangement))
    };
    let removed = voters::absent_nodes(&nodes, options.board_topic);
    let has_voters = matches!(subject, Subject::LogsAndVoters | Subject::Voters) && arrangement.board.is_some();
    if has_voters && !arrangement.has_regions && removed.len() < nodes.len() {
        arrangement.groups.iter_mut().for_each(|group| group.retain(|&process| !removed.contains(process)));
        arrangement.groups.retain(|group| !group.is_empty());
    }
}

/// A place to the right of the cluster, if the stage is wide, or has room there but not for a row per node below it.
fn beside(subject: Subject, nodes: usize, arrangement: &Arrangement) -> Option<BoardPlace> {
    let bounds = arrangement.view_box();
    let needs_width = arrangement.has_hub || arrangement.has_store || arrangement.is_crowded();
    let is_wide = bounds.w >= SIDE_BY_SIDE_PX.max(1.2 * bounds.h);
    let width = (bounds.w * if needs_width && is_wide { 0.4 } else { 0.5 }).clamp(MIN_WIDTH_PX, 640.0);
    let gap = if is_wide { 2.0 * MARGIN_PX } else { 0.0 };
    let room = Rect { w: bounds.w - width - gap - MARGIN_PX, ..bounds };
    let fits_below = Sizes::small(MIN_ROW_PX).height(subject, nodes) + arrangement.min_height() + 30.0 <= bounds.h;
    let height = Sizes::roomy(width).height(subject, nodes).min(bounds.h - 2.0 * MARGIN_PX);
    let board = Rect::new(room.w + gap, (bounds.h - height) / 2.0, width, height);
    ((is_wide || !fits_below) && room.w >= if needs_width { 340.0 } else { 300.0 }).then_some(BoardPlace {
        bounds,
        room,
        board,
    })
}

/// A place below the cluster. `None` if the stage is too low for both, as it is above an open panel on a phone.
fn below(subject: Subject, nodes: usize, arrangement: &Arrangement) -> Option<BoardPlace> {
    let has_boxes = arrangement.has_store || arrangement.has_hub || arrangement.has_ranking;
    let is_bare_ring = arrangement.groups.len() == 1 && !has_boxes && nodes <= 7;
    let least_cluster = if is_bare_ring { BARE_RING_PX } else { arrangement.min_height() + MARGIN_PX };
    let tight = Sizes::small(MIN_ROW_PX);
    let least_board = match subject {
        Subject::Logs => Sizes { footer_lines: 0, ..tight }.height(subject, nodes.min(3)),
        Subject::LogsAndVoters | Subject::Voters => tight.voters_height(),
        Subject::Acceptors => tight.height(subject, nodes.min(3)),
    };
    // As a last resort, the whole stage shrinks a little.
    let bounds = arrangement.view_box();
    let scale = ((least_cluster + least_board) / bounds.h).max(1.0);
    if scale > MAX_SHRINK {
        return None;
    }
    let bounds = Rect::new(0.0, 0.0, bounds.w * scale, bounds.h * scale);
    let width = bounds.w - 2.0 * MARGIN_PX;
    let boxes = 120.0 * f64::from(u8::from(arrangement.has_store)) + 70.0 * f64::from(u8::from(arrangement.has_hub));
    let fair_share = (0.56 * bounds.h).min(bounds.h - least_cluster - 50.0 - boxes);
    let rows = nodes.min(if subject == Subject::LogsAndVoters { 4 } else { 9 });
    let needed = tight.height(subject, rows).min(bounds.h - least_cluster);
    let height = Sizes::roomy(width).height(subject, nodes).min(fair_share.max(needed));
    let top = bounds.h - height - MARGIN_PX / 2.0;
    let gap = if top > 320.0 && !arrangement.has_store { 14.0 } else { MARGIN_PX / 2.0 };
    let board = Rect::new(MARGIN_PX, top, width, height);
    Some(BoardPlace { bounds, room: Rect { h: top - gap, ..bounds }, board })
}
