//! Text on the stage: labels, captions, screen reader descriptions and formatting helpers.

use super::geometry::fmt_num;
use super::members::{Membership, NodeModel};
use crate::layers::Layers;
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::network::message::MessageKind;
use conclave_engine::sim::{
    DisplayValue, Exclusion, FIRST_STORE_KIND, LossReason, Micros, ProcessId, STORE_KINDS, Status,
};
use conclave_text::catalog::{self, Message};
use conclave_text::{fallback_name, format_bytes, format_instant, t};

/// The CSS class that sets a term's color, or gray without a term. The six colors repeat, with dashed lines on every
/// second cycle.
pub fn term_class(term: Option<Term>) -> &'static str {
    const CLASSES: [&str; 12] =
        ["r1", "r2", "r3", "r4", "r5", "r6", "r1 again", "r2 again", "r3 again", "r4 again", "r5 again", "r6 again"];
    match term {
        Some(term) if term.number > 0 => CLASSES[((term.number - 1) % 12) as usize],
        _ => "rn",
    }
}

/// Formats a term as `7`, or a ballot and its proposer as `7·4`.
pub fn format_term(term: Option<Term>) -> String {
    match term {
        None => String::new(),
        Some(Term { number, node: 0 }) => number.to_string(),
        Some(Term { number, node: by }) => format!("{number}·{by}"),
    }
}

/// Escapes text for XML or HTML, and replaces the control characters that XML forbids.
pub fn escape_xml(text: &str) -> String {
    let allowed = |c| if matches!(c, '\n' | '\t') { c } else { conclave_text::printable_char(c) };
    html_escape::encode_double_quoted_attribute(text).chars().map(allowed).collect()
}

/// An SVG `<text>` element with escaped content.
pub fn render_text(class: &str, x: f64, y: f64, text: &str) -> String {
    format!("<text class=\"{class}\" x=\"{}\" y=\"{}\">{}</text>", fmt_num(x), fmt_num(y), escape_xml(text))
}

pub fn format_processes(processes: &[ProcessId]) -> String {
    processes.iter().map(ProcessId::to_string).collect::<Vec<_>>().join(", ")
}

/// The string id of message kind number `kind`, among the protocol's `kinds` and the store's. `"message"` if unknown.
pub fn kind_id(kinds: &'static [MessageKind], kind: u8) -> &'static str {
    let store_kind = kind.checked_sub(FIRST_STORE_KIND).and_then(|store_kind| STORE_KINDS.get(usize::from(store_kind)));
    store_kind.or_else(|| kinds.get(usize::from(kind))).map_or("message", |kind| kind.id)
}

/// Shortens a name to `max_chars` by dropping its start, since long names tend to differ at the end.
pub fn truncate_start(name: &str, max_chars: usize) -> String {
    let excess = name.chars().count().saturating_sub(max_chars.max(3));
    let start = name.char_indices().nth(excess + 1).filter(|_| excess > 0);
    name_from(name, start.map_or(0, |(start, _)| start))
}

/// `name` with an ellipsis in place of its first `start` bytes, and of the rest of that word if another follows.
pub fn name_from(name: &str, start: usize) -> String {
    let (dropped, end) = name.split_at(start);
    let end = end.split_once(' ').filter(|_| !dropped.ends_with(' ')).map_or(end, |(_, words)| words);
    match end.chars().next() {
        _ if start == 0 => name.to_owned(),
        // The right-to-left mark keeps the ellipsis on the side where a Hebrew or Arabic name starts.
        Some('\u{590}'..='\u{8ff}') => ["\u{200f}…", end].concat(),
        _ => ["…", end].concat(),
    }
}

/// Looks up the translated text `stage-GROUP-ID`. The groups are `legend`, `line` (inside a node), `caption` (next to a
/// node), `value`, `unit` (what a vote count counts), and `candidate`, `leader` and `learner` (a protocol's own words for
/// those roles).
pub fn stage_message(group: &str, id: &str) -> Option<Message> {
    catalog::find(&["stage-", group, "-", id].concat())
}

/// The translated label `stage-GROUP-ID`, which takes no variables, or a name derived from `id` if there is none.
pub fn stage_label(group: &str, id: &str) -> String {
    stage_message(group, id).map_or_else(|| fallback_name(id), |message| message.text().into())
}

/// Formats a time in whole milliseconds, such as `1,520 ms`.
pub fn format_ms(at: Micros) -> String {
    format_instant(at) + " ms"
}

pub fn format_value(value: &DisplayValue) -> String {
    match value {
        DisplayValue::Number(number) => number.to_string(),
        DisplayValue::Numbers(numbers) | DisplayValue::PerNode(numbers) => {
            numbers.iter().map(u64::to_string).collect::<Vec<_>>().join(", ")
        }
        DisplayValue::Process(process) => process.to_string(),
        DisplayValue::Processes(processes) => format_processes(processes),
        DisplayValue::Term(term) => term.to_string(),
        DisplayValue::Bool(flag) => if *flag { t!("stage-yes") } else { t!("stage-no") }.to_owned(),
        DisplayValue::CatalogId(id) => stage_label("value", id),
        DisplayValue::Text(text) => text.clone(),
        DisplayValue::Empty => String::new(),
    }
}

/// The second line inside a node, such as `term 8`. A small node shows only the value.
pub fn node_subtitle(node: &NodeModel, is_small: bool) -> String {
    let Some((id, value)) = &node.subtitle else { return String::new() };
    // Do not repeat the node's own name.
    if is_small && node.process.is_some_and(|process| *value == DisplayValue::Process(process)) {
        return String::new();
    }
    let value = format_value(value);
    if is_small && !value.is_empty() { value } else { label_with_value("line", id, &value) }
}

/// The translated label `stage-GROUP-ID` with `value` filled in. `value` may be empty.
pub(crate) fn label_with_value(group: &str, id: &str, value: &str) -> String {
    let mut text = match stage_message(group, id) {
        Some(message) => message.format(|_| Some(value.into())),
        None => format!("{} {value}", fallback_name(id)),
    };
    text.truncate(text.trim_end().len());
    text
}

pub fn role_label(node: &NodeModel) -> &'static str {
    match node.role_state.role {
        _ if node.is_proposer == Some(true) => t!("stage-role-proposer"),
        _ if node.is_proposer == Some(false) => t!("stage-role-acceptor"),
        Role::Follower if node.membership == Membership::Learner => {
            stage_message("learner", node.role_state.label_id).map_or(t!("stage-role-learner"), |name| name.text())
        }
        Role::Follower if node.membership == Membership::NonMember => t!("stage-role-non-member"),
        Role::Follower => t!("stage-role-follower"),
        Role::Candidate => t!("stage-role-candidate"),
        Role::Leader => t!("stage-role-leader"),
    }
}

/// A connected replica's lag, and what else decides whether it is promoted. Each has versions, longest first.
pub(crate) fn replica_labels(node: &NodeModel) -> Vec<Vec<String>> {
    let is_replica = node.status != Status::Down && !node.isolated && node.role_state.role != Role::Leader;
    let Some(replica) = node.replica.filter(|_| is_replica) else { return Vec::new() };
    let lag = format_bytes(replica.lag);
    let lag = vec![t!("stage-note-lag", lag), lag];
    let standing = match replica.exclusion {
        Some(Exclusion::NoData) => return Vec::new(),
        _ if replica.is_synchronous => {
            return vec![vec![t!("stage-note-synchronous").into(), t!("stage-note-synchronous-short").into()], lag];
        }
        Some(Exclusion::NoFailover) => "nofailover".to_owned(),
        Some(Exclusion::Lag) => t!("stage-note-over-limit").into(),
        _ if replica.priority != 1 => t!("stage-note-priority", priority = replica.priority),
        _ => return vec![lag],
    };
    vec![lag, vec![standing]]
}

/// The length of a text in Latin characters. A Chinese, Japanese or Korean character or an emoji counts as two.
pub fn text_columns(text: &str) -> usize {
    text.chars().map(|ch| if ch >= '\u{2e80}' { 2 } else { 1 }).sum()
}

/// Wraps text into at most `max_lines` lines of `max_chars` columns, ending with an ellipsis if it does not fit. A word
/// that is longer than a line loses its start.
pub fn wrap_text(text: &str, max_chars: usize, max_lines: usize) -> Vec<String> {
    let mut lines: Vec<String> = vec![String::new()];
    for word in text.split(' ') {
        let mut shortened = (3..=max_chars).rev().map(|count| truncate_start(word, count));
        let word = &shortened.find(|word| text_columns(word) <= max_chars).unwrap_or_default();
        let last = lines.len() - 1;
        let fits = text_columns(&lines[last]) + 1 + text_columns(word) <= max_chars;
        if lines[last].is_empty() {
            lines[last].push_str(word);
        } else if fits {
            lines[last].push(' ');
            lines[last].push_str(word);
        } else if lines.len() == max_lines {
            lines[last].push('…');
            return lines;
        } else {
            lines.push(word.to_owned());
        }
    }
    lines
}

/// Describes a node for screen readers: "N4, candidate, term 8, voted for itself, 2 of 3 votes". `remaining` is the
/// time left on the node's timer, which is mentioned if given.
pub fn describe_node(node: &NodeModel, remaining: Option<Micros>, layers: Layers) -> String {
    let Some(process) = node.process else { return String::new() };
    [vec![process.to_string()], describe_node_state(node, remaining, layers)].concat().join(", ")
}

/// The phrases that follow the node's name in `describe_node`.
pub fn describe_node_state(node: &NodeModel, remaining: Option<Micros>, layers: Layers) -> Vec<String> {
    let mut parts = Vec::new();
    match node.status {
        Status::Down if node.wiped => parts.push(t!("stage-spoken-crashed-wiped").to_owned()),
        Status::Down if node.is_powered_off => parts.push(t!("stage-node-powered-off").to_owned()),
        Status::Down => parts.push(t!("stage-node-crashed").to_owned()),
        Status::Paused if node.is_agent_frozen => parts.push(t!("stage-note-agent-frozen").to_owned()),
        Status::Paused => parts.push(t!("stage-spoken-paused").to_owned()),
        Status::Up => {}
    }
    if node.status != Status::Down && layers.shows(StageLayer::Roles) {
        parts.push(role_label(node).to_owned());
    }
    if node.is_late_writer && layers.shows(StageLayer::Store) {
        parts.push(t!("stage-spoken-late-write").to_owned());
    }
    let subtitle = node_subtitle(node, false);
    if !subtitle.is_empty() && layers.shows(StageLayer::Terms) {
        parts.push(subtitle);
    }
    if let Some(slip) =
        node.slip.filter(|slip| slip.binding).or(node.proposed_leader).filter(|_| layers.shows(StageLayer::Votes))
    {
        parts.push(if Some(slip.candidate) == node.process {
            t!("stage-spoken-voted-for-itself").to_owned()
        } else {
            t!("stage-spoken-voted-for", node = slip.candidate)
        });
    }
    match (&node.joint_tally, node.tally, node.role_state.role) {
        _ if !layers.shows(StageLayer::Votes) => {}
        (Some(joint_tally), ..) => parts.push(joint_tally.clone()),
        (None, Some((count, needed)), _) if node.is_proposer.is_some() => {
            parts.push(t!("stage-note-tally", count, needed, unit = t!("stage-unit-answers")));
        }
        (None, Some((votes, needed)), Role::Candidate) => parts.push(t!("stage-spoken-votes", count = votes, needed)),
        _ => {}
    }
    parts.extend(replica_labels(node).into_iter().map(|mut versions| versions.swap_remove(0)));
    if node.isolated {
        parts.push(t!("stage-node-isolated").to_owned());
    }
    parts.extend(node.caption.iter().map(|(id, value)| label_with_value("caption", id, &format_value(value))));
    if let (Some(remaining), true) = (remaining, node.status != Status::Down) {
        parts.push(t!("stage-spoken-timeout", milliseconds = remaining / 1_000));
    }
    parts
}

/// Says why a message to the process named `to` was lost.
pub fn loss_label(reason: LossReason, to: &str) -> String {
    match reason {
        LossReason::LinkCut => t!("stage-undelivered-link-down").to_owned(),
        LossReason::Random => t!("stage-undelivered-packet-loss").to_owned(),
        LossReason::Dropped => t!("stage-undelivered-dropped").to_owned(),
        LossReason::ReceiverDown => t!("stage-undelivered-receiver-down", node = to),
        LossReason::ConnectionReset => t!("stage-undelivered-connection-lost").to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use conclave_engine::sim::CastVote;

    fn candidate() -> NodeModel {
        let mut node = NodeModel { process: Some(ProcessId::Node(4)), ..NodeModel::default() };
        node.role_state.role = Role::Candidate;
        node.subtitle = Some(("term", DisplayValue::Number(8)));
        node.slip = Some(CastVote { candidate: ProcessId::Node(4), term: Term::new(8), binding: true });
        node.tally = Some((2, 3));
        node
    }

    #[test]
    fn ballot_is_formatted_as_a_pair() {
        assert_eq!(format_term(Some(Term::new(7))), "7");
        assert_eq!(format_term(Some(Term { number: 7, node: 4 })), "7·4");
    }

    #[test]
    fn node_description_lists_role_term_vote_and_timeout() {
        let text = "N4, candidate, term 8, voted for itself, 2 of 3 votes, times out in 322 milliseconds";
        assert_eq!(describe_node(&candidate(), Some(322_400), Layers::default()), text);
    }

    #[test]
    fn term_colors_repeat_every_six_terms() {
        let classes = [1, 2, 6, 7, 13].map(|number| term_class(Some(Term::new(number))));
        assert_eq!(classes, ["r1", "r2", "r6", "r1 again", "r1"]);
        assert_eq!(term_class(None), "rn");
    }

    #[test]
    fn long_text_wraps_and_ends_with_ellipsis() {
        assert_eq!(wrap_text("one two three", 7, 2), ["one two", "three"]);
        assert_eq!(wrap_text("one two three four", 7, 2), ["one two", "three…"]);
        assert_eq!(wrap_text("a 東京 大阪 scheduler-b", 7, 3), ["a 東京", "大阪", "…uler-b"]);
    }
}
