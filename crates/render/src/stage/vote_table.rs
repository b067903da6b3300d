//! Draws the table of votes that a Zab server has received during an election.

use super::geometry::{Rect, fmt_num};
use super::layout::Layout;
use super::store_ledger::render_text;
use super::tally::Tallies;
use conclave_engine::sim::{ProcessId, ReceivedVote};
use conclave_text::t;
use std::fmt::Write;

const ROW_HEIGHT_PX: f64 = 16.0;
const WIDTH_PX: f64 = 146.0;
/// Clearance around the table.
const MARGIN_PX: f64 = 6.0;
/// Maximum height of a warning headline: an icon, up to three lines and a link.
const WARNING_HEIGHT_PX: f64 = 118.0;
/// Height of the headline in the left margin, including the suggestion below it (`.roomy .headline` in
/// style/panels.css).
const MARGIN_HEADLINE_HEIGHT_PX: f64 = 240.0;
/// The right edge of each vote field, measured from the table's left edge. The check mark follows the last.
const COLUMN_ENDS_PX: [f64; 4] = [46.0, 75.0, 104.0, 132.0];

/// Draws the votes that one Zab server has received: the selected server if it has a vote table, or else the server
/// whose tally is shown, or else the first.
pub fn render_vote_table(tallies: &Tallies, layout: &Layout, selected: Option<ProcessId>) -> String {
    let table_of = |process: Option<ProcessId>| tallies.vote_tables.iter().find(|(owner, _)| Some(*owner) == process);
    let tally_owner = tallies.items.first().map(|tally| tally.owner);
    let chosen = table_of(selected).or_else(|| table_of(tally_owner)).or_else(|| tallies.vote_tables.first());
    let Some((owner, table)) = chosen else { return String::new() };
    // Reserve a row for every node so that the table does not move as it fills.
    let rows = usize::from(layout.config.nodes);
    // The legend needs one more row, and is omitted if only the table fits.
    match place_table(layout, rows + 1) {
        Some(rect) => render_table(*owner, table, rect, true),
        None => place_table(layout, rows).map_or_else(String::new, |rect| render_table(*owner, table, rect, false)),
    }
}

fn render_table(owner: ProcessId, table: &[ReceivedVote], rect: Rect, with_legend: bool) -> String {
    let title = render_text("votes-of", rect.x, rect.y + 12.0, &t!("stage-votes-received", node = owner));
    let mut svg = format!("<g class=\"votes\">{title}");
    for (row, vote) in table.iter().enumerate() {
        let y = rect.y + ROW_HEIGHT_PX * (row + 1) as f64 + 14.0;
        let class = if vote.in_quorum { "counts" } else { "other" };
        let (left, baseline) = (fmt_num(rect.x), fmt_num(y));
        let _ = write!(svg, "<g class=\"{class}\"><text x=\"{left}\" y=\"{baseline}\">{}</text>", vote.from);
        for ((letter, number), column) in vote.parts.iter().zip(COLUMN_ENDS_PX) {
            svg.push_str(&render_text("part-of-vote", rect.x + column, y, &format!("{letter} {number}")));
        }
        if vote.in_quorum {
            let _ = write!(svg, "<path d=\"M{} {}l3 3.5l5 -8\"/>", fmt_num(rect.x + 137.0), fmt_num(y - 4.0));
        }
        svg.push_str("</g>");
    }
    if with_legend {
        let (x, y) = (fmt_num(rect.x), fmt_num(rect.y + ROW_HEIGHT_PX * (table.len() + 1) as f64 + 14.0));
        let _ = write!(svg, "<text class=\"votes-key\" x=\"{x}\" y=\"{y}\">{}</text>", t!("stage-votes-key"));
    }
    svg + "</g>"
}

/// Finds a free position for the vote table: on the left below the headline, or else right of the ring.
fn place_table(layout: &Layout, rows: usize) -> Option<Rect> {
    if layout.config.is_compact() || layout.config.is_dense() {
        return None;
    }
    let height = ROW_HEIGHT_PX * (rows + 1) as f64 + 4.0;
    // Stay out of the side column, where the web app puts panels that the layout does not know about.
    let right = layout.config.area_width() - WIDTH_PX - 8.0;
    let column_at = |x: f64| (0..64).map(move |step| Rect::new(x, 24.0 + 8.0 * f64::from(step), WIDTH_PX, height));
    // A warning can be taller than the space that the layout reserves for the headline.
    let min_height = if layout.config.has_margins() { MARGIN_HEADLINE_HEIGHT_PX } else { WARNING_HEIGHT_PX };
    let warning = layout
        .headline
        .map(|headline| Rect::new(headline.x, headline.y, headline.w.min(272.0), headline.h.max(min_height)));
    let is_clear = |rect: &Rect| !warning.is_some_and(|area| area.intersects(*rect));
    let mut candidates = column_at(20.0).chain(column_at(right)).chain(column_at(8.0));
    candidates.find(|rect| is_clear(rect) && layout.is_free(rect.inflate(MARGIN_PX), None))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::layout::{StageConfig, side_column_width};

    fn layout(width: f64, height: f64, nodes: u8) -> Layout {
        Layout::new(StageConfig { width, height, nodes, store: true, headline: true, ..StageConfig::default() })
    }

    fn vote(from: u8, leader: u64, in_quorum: bool) -> ReceivedVote {
        ReceivedVote { from: ProcessId::Node(from), parts: [('e', 4), ('z', 12), ('s', leader), ('r', 2)], in_quorum }
    }

    #[test]
    fn draws_selected_servers_table_with_a_check_per_counted_vote() {
        let table = |owner: u8| (ProcessId::Node(owner), vec![vote(1, 3, true), vote(2, 2, false), vote(3, 3, true)]);
        let tallies = Tallies { items: Vec::new(), vote_tables: vec![table(1), table(3)] };
        let svg = render_vote_table(&tallies, &layout(936.0, 498.0, 3), Some(ProcessId::Node(3)));
        assert!(svg.contains("votes received by N3") && svg.contains(">z 12<") && svg.contains(">r 2<"), "{svg}");
        assert_eq!(svg.matches("<path").count(), 2);
        assert!(render_vote_table(&tallies, &layout(936.0, 498.0, 3), None).contains("votes received by N1"));
    }

    #[test]
    fn table_finds_free_space_at_common_stage_sizes() {
        for nodes in 3..=7 {
            for (width, height) in [(936.0, 498.0), (936.0, 456.0), (1_280.0, 560.0)] {
                let layout = layout(width, height, nodes);
                let rect = place_table(&layout, usize::from(nodes));
                assert!(rect.is_some_and(|rect| layout.is_free(rect, None)), "{nodes} nodes in {width} x {height}");
                let warning =
                    layout.headline.map(|headline| Rect::new(headline.x, headline.y, headline.w.min(272.0), 118.0));
                assert!(
                    !rect.zip(warning).is_some_and(|(rect, area)| rect.intersects(area)),
                    "{nodes} below a warning"
                );
            }
        }
        let large = layout(1_280.0, 644.0, 5);
        let (headline, at) = (large.headline.expect("a headline"), place_table(&large, 5).expect("room"));
        assert!(
            at.x > headline.right() || at.y >= headline.y + 232.0,
            "the table must be below the suggestion: {at:?}"
        );
        for nodes in 3..=7 {
            let mut config = layout(724.0, 470.0, nodes).config;
            config.store = false;
            let overlaps_side_column = |rect: Rect| rect.right() > config.width - side_column_width(&config);
            assert!(
                !place_table(&Layout::new(config), usize::from(nodes)).is_some_and(overlaps_side_column),
                "the table covers the side column"
            );
        }
        assert_eq!(place_table(&layout(375.0, 330.0, 5), 5), None, "phones show the table in a panel");
    }
}
