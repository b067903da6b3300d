//! The stage: a picture of the cluster in which everything has a reserved place.
//!
//! The picture is a pure function of a `StageState`, some `StageOptions` and the installed language. It is built in
//! three steps, each of which is needed more often than the one before:
//!
//! 1. `StageLayout` reserves the places. It changes only with the size, the layers, the nodes or a partition.
//! 2. `Picture` fills them in after an event. Its `parts` are SVG fragments with stable keys, so a caller can replace
//!    only those that changed.
//! 3. Timers, the countdown and each message's `Sprite` depend on the time, and are the only work in most frames.
//!
//! The picture reads only the typed fields of each process's `Inspection`, never its inspector rows or translated text.
//! Text is measured with a table of character widths, so no browser is needed. Text that doesn't fit its place at the
//! minimum size of 12 px is shortened or omitted. `tests/stage_layout` checks for overlaps at several sizes and in both
//! languages.
//!
//! The caller passes in the code that draws the board, store, service and regions (`StageOptions::boxes`), which keeps
//! that code out of the web app's first load. Play passes `Boxes::VALUES`, which draws the client and its
//! values. A figure gets them by listing the `values` layer.
//! `system` draws a run that has an app, invoices or payments, and is reachable only through the `system` chunk.

mod backdrop;
mod board;
mod boxes;
mod description;
mod drawing;
mod figure_height;
mod glyphs;
mod hotspots;
mod hub_card;
mod inline_marks;
mod layout;
mod lease_countdowns;
mod legend;
mod links;
mod mark;
mod node_label;
mod node_view;
mod notes;
mod options;
mod regions;
mod route;
mod sides;
mod sites;
mod sprite;
mod state;
mod store_card;
mod store_items;
mod store_state;
mod store_verdict;
mod system;
mod targets;
mod text;
mod timing;
mod timing_labels;
mod touch;
mod values;
mod vote_boxes;
mod zab_ranking;

pub use crate::layers::Layers;
pub use boxes::{Boxes, register_values};
pub use drawing::{Part, PartKey, render_timer, timer_dashes};
pub use glyphs::render_symbol;
pub use hotspots::{FaultSubject, Hotspot};
pub use inline_marks::inline_marks;
pub use layout::{Arrangement, Place, Slot, StageLayout};
pub use legend::{LEGEND_HEIGHT_PX, Legend, LegendEntry};
pub use links::LinkView;
pub use mark::{Mark, labels_in, render_marks};
pub use node_view::NodeView;
pub use options::{BoardTopic, Prospects, StageOptions};
pub use route::Route;
pub use sides::connected_groups;
pub use sprite::Sprite;
pub use state::StageState;
pub use system::{ServiceInterior, SystemPart, SystemView, register_system};
pub use targets::Target;
pub(crate) use text::Font;
pub use text::Label;
pub use timing::{CustomTiming, Delay};
pub use touch::{Gesture, Hit, LineKind, LineTarget, MessageTarget, Pointer, StoreReach};

use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::ProcessId;
use conclave_engine::sim::cluster::term_and_role::Role;
use state::ServiceKind;

/// A lower stage leaves out Zab's ranking, which the headline also gives.
const MIN_HEIGHT_WITH_RANKING_PX: f64 = 280.0;

/// Everything on the stage between two events.
#[derive(Clone, PartialEq, Debug)]
pub struct Picture {
    pub layout: StageLayout,
    /// The sides of a partition or the regions, with their titles.
    pub backdrop: Vec<Mark>,
    pub links: Vec<LinkView>,
    pub nodes: Vec<NodeView>,
    pub hub: Vec<Mark>,
    pub store: Vec<Mark>,
    /// The boxes around the cluster, and the labels of their arrows.
    pub system: Vec<Mark>,
    pub ranking: Vec<Mark>,
    pub board: Vec<Mark>,
    /// The labels of custom link delays, and their footnote.
    pub timing: Vec<Mark>,
    /// The client that sends writes, and its arrows.
    pub client: Vec<Mark>,
    state: StageState,
    options: StageOptions,
    /// The nodes whose messages matter most: the selected node, or else the leaders and the leading candidate.
    focus: Vec<ProcessId>,
}

impl Picture {
    pub fn new(state: StageState, options: &StageOptions) -> Picture {
        Picture::after(None, state, options)
    }

    /// Like `new`, but reuses the layout of the `previous` picture if it still applies.
    pub fn after(previous: Option<&Picture>, state: StageState, options: &StageOptions) -> Picture {
        Picture::with_layout(previous.map(|previous| &previous.layout), state, options)
    }

    fn with_layout(previous: Option<&StageLayout>, state: StageState, options: &StageOptions) -> Picture {
        let options = options.clone();
        let mut arrangement = arrange(&state, &options);
        options.boxes.reserve_board(&state, &options, &mut arrangement);
        options.boxes.reserve_values(previous, &state, &options, &mut arrangement);
        let system = state.system.is_some().then(system::renderers);
        let fixed = system.and_then(|system| (system.lay_out)(&state, &options, &arrangement));
        let layout = fixed.unwrap_or_else(|| match previous {
            Some(layout) if layout.arrangement == arrangement && !layout.is_fixed() => layout.clone(),
            _ => StageLayout::new(arrangement),
        });
        let focus: Vec<ProcessId> = match options.selected.filter(|process| process.is_node()) {
            Some(selected) => vec![selected],
            None => state.with_role(Role::Leader).chain(state.leading_candidate()).collect(),
        };
        let context = Context { state: &state, options: &options, layout: &layout };
        let [hub, store, ranking, regions] = options.boxes.draw(context);
        let mut backdrop = backdrop::backdrop(context);
        backdrop.extend(regions);
        let mut picture = Picture {
            backdrop,
            links: links::link_views(context, &focus),
            nodes: layout.places.iter().filter_map(|place| NodeView::new(context, place)).collect(),
            hub,
            store,
            system: Vec::new(),
            ranking,
            board: options.boxes.draw_board(context),
            timing: Vec::new(),
            client: Vec::new(),
            layout,
            state,
            options,
            focus,
        };
        if let Some(system) = system {
            (system.draw)(&mut picture);
        }
        picture.options.boxes.label_timing(&mut picture);
        picture.options.boxes.draw_values(&mut picture);
        picture
    }

    /// The same state with another size, selection or set of layers.
    pub fn with_options(self, options: &StageOptions) -> Picture {
        Picture::with_layout(Some(&self.layout), self.state, options)
    }

    /// Brings the picture up to date. Returns whether any part changed, apart from the timers and the countdown. Most
    /// events, such as heartbeats, only reset a timer, and then nothing is rebuilt.
    pub fn update(&mut self, state: StageState, options: &StageOptions) -> bool {
        let scene = &mut self.state.scene;
        scene.rings.clone_from(&state.scene.rings);
        scene.service.countdown = state.scene.service.countdown;
        if self.state != state || self.options != *options {
            *self = Picture::after(Some(self), state, options);
            return true;
        }
        for node in self.nodes.iter_mut().filter(|node| node.timer.is_some()) {
            node.timer = state.timer(node.place.process);
        }
        false
    }

    /// The name that a process has on the stage, before any shortening.
    pub fn name(&self, process: ProcessId) -> String {
        self.state.names.of(process)
    }

    fn context(&self) -> Context<'_> {
        Context { state: &self.state, options: &self.options, layout: &self.layout }
    }
}

/// The inputs from which each part of the picture is built.
#[derive(Clone, Copy)]
struct Context<'a> {
    state: &'a StageState,
    options: &'a StageOptions,
    layout: &'a StageLayout,
}

impl Context<'_> {
    fn name(&self, process: ProcessId) -> String {
        self.state.names.of(process)
    }

    fn shows(&self, layer: StageLayer) -> bool {
        self.options.shows(layer)
    }

    fn is_fencing(&self) -> bool {
        self.state.store.as_ref().is_some_and(|store| store.is_fencing)
    }

    /// Whether nodes and writes show their tokens. The full stage leaves them out until the store checks them.
    fn shows_tokens(&self) -> bool {
        self.shows(StageLayer::Tokens) && (self.is_fencing() || !self.options.is_full_stage())
    }
}

fn arrange(state: &StageState, options: &StageOptions) -> Arrangement {
    let has_hub = state.service.is_some() && options.shows(StageLayer::Service);
    let is_drawn = |process: &ProcessId| process.is_node() || has_hub;
    let all: Vec<ProcessId> = state.processes().map(|(process, ..)| process).filter(is_drawn).collect();
    let sides = state.sides.iter().map(|side| side.members.iter().copied().filter(is_drawn).collect::<Vec<_>>());
    let sides: Vec<Vec<ProcessId>> = sides.filter(|side| !side.is_empty()).collect();
    let regions = state.region_groups();
    // If there are too many sides for a column each, their links are drawn as broken.
    let max_groups = if options.width < 520.0 { 3 } else { 5 } - usize::from(has_hub);
    // Four or more regions of one node each are easier to read as a ring.
    let is_mesh = regions.len() > 3 && regions.len() == all.len();
    let has_regions = (2..=max_groups).contains(&regions.len()) && !has_hub && !is_mesh;
    let sites = if has_hub { state.site_groups(options) } else { Vec::new() };
    // A figure with few links shows a partition by breaking them.
    let has_sides = sites.is_empty() && (!options.is_figure || all.len() > 2 && !has_hub);
    let has_ranking_room = options.is_figure || options.height >= MIN_HEIGHT_WITH_RANKING_PX;
    Arrangement {
        is_figure: options.is_figure,
        prefers_large_nodes: options.is_phone,
        width: options.width,
        height: options.height,
        nodes: all.iter().filter(|process| process.is_node()).count(),
        groups: match sides.len() {
            _ if has_regions => regions,
            count if (2..=max_groups).contains(&count) && has_sides => sides,
            _ => vec![all],
        },
        has_regions,
        side_positions: options.side_positions.clone(),
        is_compared: options.is_compared,
        sites,
        has_hub,
        has_peer_links: matches!(state.service, None | Some(ServiceKind::Controller(..))),
        has_store: state.has_store_place(options.layers),
        has_ranking: state.ranking.is_some() && options.shows(StageLayer::Votes) && has_ranking_room,
        board: None,
        values: None,
        is_ring: state.is_ring,
        has_votes: !has_hub && options.explains(StageLayer::Votes),
    }
}
