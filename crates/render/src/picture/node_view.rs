//! Draws a node: its shape, the text inside it and its votes.

use super::Context;
use super::layout::Place;
use super::mark::Mark;
use super::node_label::label_marks;
use super::notes::{Note, is_late_writer, is_powerless, is_stale, notes, shown_tally};
use super::state::ServiceKind;
use super::text::{Font, MIN_FONT_PX};
use super::timing::add_timeout_note;
use crate::anchor::Anchor;
use crate::model::{
    Membership, NodeModel, Point, Tally, fmt_num, format_term, label_with_value, node_subtitle, role_label, seal_path,
    stage_message, truncate_start,
};
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{DisplayValue, ProcessId, Status, SubtitleKind, TimerProgress};
use conclave_text::{sentence_case, t};

const ORIGIN: Point = Point::new(0.0, 0.0);
const MIN_RADIUS_FOR_ROLE_PX: f64 = 25.0;
const MIN_RADIUS_FOR_LONG_NAME_AND_TERM_PX: f64 = 38.0;

/// The drawing of one process. Its marks are relative to the center of its place.
#[derive(Clone, PartialEq, Debug)]
pub struct NodeView {
    pub place: Place,
    /// The highlight behind a selected node.
    pub halo: Vec<Mark>,
    /// The shape, which changes only with the role, the standing and a leader's or candidate's term.
    pub body: Vec<Mark>,
    pub timer: Option<TimerProgress>,
    pub text: Vec<Mark>,
    /// A candidate's vote boxes.
    pub votes: Vec<Mark>,
    pub note: Vec<Mark>,
    /// The last values that the node has stored.
    pub values: Vec<Mark>,
}

/// How a node looks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Look {
    Plain,
    Candidate,
    Leader,
    /// A leader that is paused, has been replaced or has no quorum.
    PowerlessLeader,
    Down,
}

impl NodeView {
    pub(super) fn new(context: Context, place: &Place) -> Option<NodeView> {
        let (node, facts) = context.state.find(place.process)?;
        let is_leader = node.role_state.role == Role::Leader || node.leads_service || is_late_writer(context, node);
        let shows_candidates = context.options.shows_candidates();
        let look = match node.status {
            Status::Down => Look::Down,
            _ if !context.shows(StageLayer::Roles) => Look::Plain,
            Status::Paused if is_leader => Look::PowerlessLeader,
            _ if is_leader && is_powerless(context, node, facts) => Look::PowerlessLeader,
            _ if is_leader => Look::Leader,
            _ if node.role_state.role == Role::Candidate && shows_candidates => Look::Candidate,
            _ => Look::Plain,
        };
        let has_timer = context.shows(StageLayer::Timers)
            && matches!(look, Look::Plain | Look::Candidate)
            && (shows_candidates || context.state.has_terms || node.role_state.role != Role::Candidate)
            && place.process.is_node()
            && !context.layout.is_fixed();
        let timer = context.state.timer(place.process).filter(|_| has_timer && node.status == Status::Up);
        let color = facts.color.filter(|_| !matches!(look, Look::Plain | Look::Down));
        let tally = shown_tally(context, node, facts);
        let colored = |marks: Vec<Mark>| if marks.is_empty() { marks } else { vec![Mark::Colored(color, marks)] };
        let (text, name) = (inner_text(context, node, place, look, tally), context.name(place.process));
        // A figure has no tooltips, so its label spells out a name that doesn't fit inside the node.
        let is_shortened = |mark: &Mark| matches!(mark, Mark::Text(label) if label.text != name);
        let full_name = (context.options.is_figure && text.last().is_some_and(is_shortened)).then(|| vec![name]);
        let mut notes: Vec<Note> = full_name.into_iter().chain(notes(context, place.process, node, facts)).collect();
        if look != Look::Down {
            add_timeout_note(context, place.process, tally.is_some(), &mut notes);
        }
        let mut text = colored(text);
        text.extend((node.status == Status::Paused).then(|| pause_badge(place.radius)).into_iter().flatten());
        let is_selected = context.options.selected == Some(place.process);
        let (votes, note) = label_marks(context, place, &notes, (color, tally));
        let mut body = colored(body(node.membership, place.radius, look, timer.is_some()));
        if facts.is_rival_writer && context.options.is_full_stage() && !context.options.hides_outcome {
            body.push(seal(place.radius, "st-rival"));
        }
        Some(NodeView {
            place: *place,
            halo: is_selected
                .then_some(Mark::Circle(ORIGIN, place.outer_radius + 3.0, "st-halo"))
                .into_iter()
                .collect(),
            body,
            timer,
            text,
            votes,
            note,
            values: Vec::new(),
        })
    }
}

fn seal(radius: f64, class: &'static str) -> Mark {
    Mark::Path(seal_path(ORIGIN, radius, if radius < 24.0 { 12 } else { 18 }), class)
}

pub(super) fn body(membership: Membership, radius: f64, look: Look, has_timer: bool) -> Vec<Mark> {
    let rim = match () {
        () if has_timer && radius < 24.0 => "st-track st-thin",
        () if has_timer => "st-track",
        () if membership != Membership::Voter => "st-rim st-dashed",
        () => "st-rim",
    };
    match look {
        Look::Leader => vec![seal(radius, "st-solid")],
        Look::PowerlessLeader => vec![seal(radius, "st-tinted")],
        Look::Down => vec![Mark::Circle(ORIGIN, radius, "st-down")],
        Look::Candidate => {
            ["st-body", "st-fill st-faintest", rim].map(|class| Mark::Circle(ORIGIN, radius, class)).to_vec()
        }
        Look::Plain => vec![Mark::Circle(ORIGIN, radius, "st-body"), Mark::Circle(ORIGIN, radius, rim)],
    }
}

pub(super) fn pause_icon(at: Point, radius: f64) -> [Mark; 2] {
    let bar = |side: f64| format!("M{}v{}", at.offset(0.27 * radius * side, -0.33 * radius), fmt_num(0.66 * radius));
    [Mark::Circle(at, radius, "st-badge"), Mark::Path(bar(-1.0) + &bar(1.0), "st-badge-icon")]
}

pub(super) fn pause_badge(radius: f64) -> [Mark; 2] {
    pause_icon(ORIGIN.on_ellipse(radius + 2.0, radius + 2.0, -58.0), (0.27 * radius).max(7.5))
}

/// The words for a node's role, longest first.
fn role_words(context: Context, node: &NodeModel, look: Look) -> Vec<String> {
    let is_unknown = node.observed.as_ref().is_some_and(|member| !member.has_role);
    let is_client = matches!(context.state.service, Some(ServiceKind::Lease | ServiceKind::ZnodeQueue));
    let is_replaced = node.process.and_then(|process| Some(is_stale(context, node, context.state.find(process)?.1)));
    let protocol_word = |role| stage_message(role, node.role_state.label_id).map(|word| word.text());
    let own_word = match node.role_state.role {
        _ if look == Look::Down => return vec![t!("stage-role-down").to_owned()],
        _ if !context.shows(StageLayer::Roles) || !node.process.is_some_and(ProcessId::is_node) => return Vec::new(),
        _ if is_unknown => return vec!["?".to_owned()],
        _ if let Some(word) = node.process.and_then(|it| context.state.find(it)?.1.role_word) => {
            return vec![sentence_case(word)];
        }
        _ if is_replaced == Some(true) => {
            return vec![t!("stage-role-old-leader").to_owned(), t!("stage-role-old-leader-short").to_owned()];
        }
        _ if node.is_proposer.is_some() => None,
        Role::Leader if node.replica.is_some() => Some(t!("stage-role-primary")),
        _ if node.replica.is_some() => Some(t!("stage-role-replica")),
        role if !context.options.shows_candidates() => match role {
            Role::Leader => Some(t!("stage-role-leader")),
            _ if is_client => Some(t!("stage-role-standby")),
            _ => Some(t!("stage-role-follower")),
        },
        Role::Follower => is_client.then(|| t!("stage-role-standby")),
        Role::Candidate => protocol_word("candidate"),
        Role::Leader => protocol_word("leader"),
    };
    // A small node abbreviates the protocol's word, so that the role keeps its name.
    let short_word = stage_message("leader", &format!("{}-short", node.role_state.label_id));
    let fallback =
        short_word.filter(|_| context.options.shows_candidates()).map_or(role_label(node), |word| word.text());
    own_word.into_iter().chain([fallback]).map(sentence_case).collect()
}

/// Versions of the line below the role, longest first. A bare ballot or zxid is recognizable, but a bare name is not.
fn subtitles(context: Context, node: &NodeModel) -> Vec<String> {
    let (names, full) = (&context.state.names, node_subtitle(node, false));
    match &node.subtitle {
        Some((id, DisplayValue::Term(ballot))) if ballot.node > 0 => {
            // A ballot has no room for a proposer's own name.
            let value =
                if context.state.labels.nodes.is_empty() { ballot.to_string() } else { format_term(Some(*ballot)) };
            vec![label_with_value("line", id, &value), t!("stage-line-ballot", value), value]
        }
        _ if full.is_empty() => Vec::new(),
        _ if node.subtitle_kind == SubtitleKind::Zxid => vec![full, node_subtitle(node, true)],
        _ => vec![names.apply(full)],
    }
}

/// The name, the ID, the role and the term, as far as they fit.
fn inner_text(context: Context, node: &NodeModel, place: &Place, look: Look, tally: Option<&Tally>) -> Vec<Mark> {
    let radius = place.radius;
    let (strong, soft) = match look {
        Look::Leader => ("st-on-term", "st-on-term"),
        Look::PowerlessLeader => ("st-term", "st-term"),
        Look::Down => ("st-muted", "st-muted"),
        Look::Plain | Look::Candidate => ("st-ink", "st-muted"),
    };
    let width_at = |y: f64, font: Font| inner_width(radius, y, font);
    let mut rows: Vec<(Vec<String>, Font, &'static str)> = Vec::new();
    if !context.layout.arrangement.is_crowded() && radius >= MIN_RADIUS_FOR_ROLE_PX {
        let words = role_words(context, node, look);
        // A late writer's subtitle belongs to the role that it has taken since.
        let has_subtitle = node.subtitle_kind != SubtitleKind::Role
            && !is_late_writer(context, node)
            && (!context.layout.is_fixed() || node.replica.is_none() && context.state.store.is_none());
        // A figure has no tooltip for the term, so it packs its lines more tightly if the name still fits.
        let has_short_name = || Font::bold(MIN_FONT_PX).width(&context.name(place.process)) <= 1.35 * radius;
        // A system's captions and boxes call a node by its name, so that matters more than its term.
        let min_radius =
            if context.layout.is_fixed() && !has_short_name() { MIN_RADIUS_FOR_LONG_NAME_AND_TERM_PX } else { 31.0 };
        let has_room = radius >= min_radius || context.options.is_figure && radius >= 27.0 && has_short_name();
        let has_term = context.shows(StageLayer::Terms) && has_subtitle && (has_room || words.is_empty());
        let subtitles = if has_term { subtitles(context, node) } else { Vec::new() };
        rows.extend((!words.is_empty()).then(|| (words, Font::bold((0.3 * radius).max(MIN_FONT_PX)), strong)));
        let font = Font::regular((0.28 * radius).max(MIN_FONT_PX));
        rows.extend((!subtitles.is_empty()).then_some((subtitles, font, soft)));
    }
    // A small leader has room for one line. Its shape already shows its role, so the line gives its fencing token.
    let has_token =
        node.token.is_some() && context.is_fencing() && context.shows_tokens() && context.shows(StageLayer::Store);
    let is_badge = matches!(look, Look::Leader | Look::PowerlessLeader);
    let has_token_line = has_token && is_badge && !context.layout.is_fixed() && (22.0..31.0).contains(&radius);
    if has_token_line {
        let mut choices = vec![t!("stage-node-token", token = format_term(node.token))];
        choices.extend(role_words(context, node, look));
        rows = vec![(choices, Font::regular(MIN_FONT_PX), strong)];
    }
    let scallops = if has_token_line { 8.0 } else { 0.0 };
    // A candidate without room for vote boxes counts its votes inside.
    if let Some(tally) = tally.filter(|_| place.slot.is_none() && radius >= 19.0) {
        rows = vec![(vec![format!("{}/{}", tally.granted(), tally.needed)], Font::bold(MIN_FONT_PX), "st-term")];
    }
    // The ID decides the election, so it takes the place of the last row, unless the node's own name ends in it.
    let name = context.name(place.process);
    let id = context.state.labels.ids.given(place.process).map(|id| id.to_string());
    if let Some(id) = id.filter(|id| id != trailing_digits(&name) || name == place.process.to_string()) {
        rows.truncate(usize::from(radius >= 31.0));
        rows.insert(0, (vec![t!("stage-node-id", id), id], Font::bold((0.3 * radius).max(MIN_FONT_PX)), strong));
    }
    let step = row_step(radius);
    // A row that doesn't fit gives its place to the others.
    let mut marks = Vec::new();
    while marks.len() < rows.len() {
        let (choices, font, class) = &rows[marks.len()];
        let y = name_y(radius, rows.len()) + 1.1 * step + (step - 1.0) * marks.len() as f64;
        let fit = |font: Font| font.pick_or_shrink(choices, width_at(y, font) + scallops);
        match fit(*font).or_else(|| fit(Font::regular(MIN_FONT_PX))) {
            Some((font, text)) => marks.push(Mark::Text(font.label(text, Point::new(0.0, y), Anchor::Middle, class))),
            None => {
                rows.remove(marks.len());
                marks.clear();
            }
        }
    }
    let name_size = if rows.is_empty() { 0.72 * radius } else { (0.44 * radius).max(15.0) }.clamp(MIN_FONT_PX, 22.0);
    let name_y = name_y(radius, rows.len());
    let name = if context.layout.has_names_below { node_number(&name, place.process) } else { name };
    let (font, name) = fit_name(name, place.process, name_size, |font| width_at(name_y, font));
    marks.push(Mark::Text(font.label(name, Point::new(0.0, name_y), Anchor::Middle, strong)));
    marks
}

/// The width of a line of text at `y` inside a node.
fn inner_width(radius: f64, y: f64, font: Font) -> f64 {
    let depth = y.abs() + 0.3 * font.size;
    let margin = if radius < 16.0 { 1.0 } else { (0.3 * radius - 5.0).max(4.0) };
    2.0 * (radius * radius - depth * depth).max(0.0).sqrt() - margin
}

fn row_step(radius: f64) -> f64 {
    (0.37 * radius).max(13.5)
}

/// Where the name is if `rows` more lines follow it.
fn name_y(radius: f64, rows: usize) -> f64 {
    [0.0, -0.5, -1.05][rows] * row_step(radius)
}

/// Whether a node in a fixed layout has room for all of `name`.
pub(super) fn holds_name(radius: f64, name: &str) -> bool {
    let rows = [MIN_RADIUS_FOR_ROLE_PX, MIN_RADIUS_FOR_LONG_NAME_AND_TERM_PX].iter().filter(|&&min| radius >= min);
    let font = Font::bold(MIN_FONT_PX);
    font.width(name) <= inner_width(radius, name_y(radius, rows.count()), font)
}

/// The number that a name ends in, or else the number of its process.
fn node_number(name: &str, process: ProcessId) -> String {
    let digits = trailing_digits(name);
    if digits.is_empty() { process.number().to_string() } else { digits.to_owned() }
}

fn trailing_digits(name: &str) -> &str {
    &name[name.trim_end_matches(|ch: char| ch.is_ascii_digit()).len()..]
}

/// Shrinks a name to fit, and then drops its start, because names tend to differ at the end. The last resort is a number.
fn fit_name(name: String, process: ProcessId, size: f64, width: impl Fn(Font) -> f64) -> (Font, String) {
    let size = (size * width(Font::bold(size)) / Font::bold(size).width(&name)).clamp(MIN_FONT_PX, size);
    let font = Font::bold(size);
    let number = node_number(&name, process);
    let mut choices: Vec<String> = (if name.is_ascii() { 4 } else { 3 }..name.chars().count().min(16))
        .rev()
        .map(|count| truncate_start(&name, count))
        .collect();
    choices.insert(0, name);
    (
        font,
        font.pick(&choices, width(font) + 0.1).unwrap_or_else(|| number[number.len().saturating_sub(2)..].to_owned()),
    )
}
