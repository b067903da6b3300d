//! Lets a program leave out the code that draws the board, the written values and the cards: the store, the
//! coordination service, Zab's ranking, the titles and links of regions, and custom link delays.

use super::legend::LegendEntry;
use super::mark::{Mark, labels_in};
use super::{
    Arrangement, Context, Picture, StageLayout, StageOptions, StageState, backdrop, board, hub_card, regions, sites,
    store_card, timing_labels, values,
};
use crate::model::motion::VisibleMessage;
use conclave_engine::accounts::actions;
use conclave_engine::sim::{Micros, Simulation, Term};
use std::sync::OnceLock;

/// Which boxes a picture can draw. The space of the cards is reserved either way.
///
/// Only code that names one of the constants links its drawing code, so the web app can keep it out of its first load.
/// With gzip, that saves about 23 KiB for the cards and 35 KiB for the board. The value has the same effect in every
/// build: a picture without it draws no such box.
#[derive(Clone, Copy, Debug, Default)]
pub struct Boxes {
    cards: Option<Renderers>,
    board: Option<BoardRenderers>,
    values: Option<&'static ValueRenderers>,
}

#[derive(Debug)]
struct ValueRenderers {
    capture: fn(&dyn Simulation, &mut StageState),
    reserve: fn(Option<&StageLayout>, &StageState, &StageOptions, &mut Arrangement),
    draw: fn(&mut Picture),
    legend_entry: fn(&Picture, Option<Term>) -> Option<LegendEntry>,
}

#[derive(Clone, Copy, Debug)]
struct BoardRenderers {
    reserve: fn(&StageState, &StageOptions, &mut Arrangement),
    draw: fn(Context) -> Vec<Mark>,
    describe: fn(Context) -> Vec<String>,
    message_tag: fn(Context, &VisibleMessage) -> Option<String>,
}

#[derive(Clone, Copy, Debug)]
struct Renderers {
    draw: fn(Context) -> [Vec<Mark>; 4],
    countdown: fn(Context, Micros) -> Vec<Mark>,
    describe: fn(&Picture) -> String,
    label_timing: fn(&mut Picture),
}

static FIGURE_VALUES: OnceLock<Boxes> = OnceLock::new();

/// With the `on-demand` feature, this links a figure's `values` layer into the calling chunk and enables it. Call it before
/// the run opens, because the layer needs the accounts of its writes.
pub fn register_values() {
    actions::register();
    FIGURE_VALUES.get_or_init(|| Boxes::FIGURE_VALUES);
}

impl Boxes {
    pub const NONE: Boxes = Boxes { cards: None, board: None, values: None };
    pub const CARDS: Boxes = Boxes {
        cards: Some(Renderers {
            draw,
            countdown: hub_card::countdown_marks,
            describe,
            label_timing: timing_labels::label_timing,
        }),
        ..Boxes::NONE
    };
    pub const BOARD: Boxes = Boxes {
        board: Some(BoardRenderers {
            reserve: board::reserve,
            draw: board::draw,
            describe: board::describe,
            message_tag: board::message_tag,
        }),
        ..Boxes::NONE
    };
    /// The client and the nodes' values. The picture's state must go through `capture_values`.
    pub const VALUES: Boxes = Boxes {
        values: Some(&ValueRenderers {
            capture: values::capture,
            reserve: values::reserve,
            draw: values::draw,
            legend_entry: values::legend_entry,
        }),
        ..Boxes::NONE
    };
    /// Like `VALUES`, but the client is there before its first write, so that a figure's layout stays the same.
    const FIGURE_VALUES: Boxes = Boxes {
        values: Some(&ValueRenderers {
            capture: values::capture_from_start,
            reserve: values::reserve,
            draw: values::draw,
            legend_entry: values::legend_entry,
        }),
        ..Boxes::NONE
    };
    /// The cards and the board. A caller has to ask for `VALUES`.
    pub const ALL: Boxes = Boxes { cards: Boxes::CARDS.cards, ..Boxes::BOARD };

    /// The boxes for a figure's `values` layer. With the `on-demand` feature, there are none before `register_values`.
    pub(crate) fn figure_values() -> Boxes {
        #[cfg(not(feature = "on-demand"))]
        register_values();
        FIGURE_VALUES.get().copied().unwrap_or_default()
    }

    pub fn and(self, other: Boxes) -> Boxes {
        Boxes {
            cards: self.cards.or(other.cards),
            board: self.board.or(other.board),
            values: self.values.or(other.values),
        }
    }

    /// Adds the latest writes of `sim` to its `state`.
    pub fn capture_values(self, sim: &dyn Simulation, state: &mut StageState) {
        if let Some(values) = self.values {
            (values.capture)(sim, state);
        }
    }

    pub(super) fn reserve_values(
        self,
        previous: Option<&StageLayout>,
        state: &StageState,
        options: &StageOptions,
        arrangement: &mut Arrangement,
    ) {
        if let Some(values) = self.values {
            (values.reserve)(previous, state, options, arrangement);
        }
    }

    pub(super) fn draw_values(self, picture: &mut Picture) {
        if let Some(values) = self.values {
            (values.draw)(picture);
        }
    }

    pub(super) fn value_legend_entry(self, picture: &Picture, color: Option<Term>) -> Option<LegendEntry> {
        (self.values?.legend_entry)(picture, color)
    }

    pub(super) fn reserve_board(self, state: &StageState, options: &StageOptions, arrangement: &mut Arrangement) {
        if let Some(board) = self.board.filter(|_| state.has_board(options.layers)) {
            (board.reserve)(state, options, arrangement);
        }
    }

    pub(super) fn draw_board(self, context: Context) -> Vec<Mark> {
        self.board.map(|board| (board.draw)(context)).unwrap_or_default()
    }

    /// The text that a message carries while the board is shown.
    pub(super) fn message_tag(self, context: Context, message: &VisibleMessage) -> Option<String> {
        (self.board.filter(|_| context.layout.board.is_some())?.message_tag)(context, message)
    }

    /// The marks of the service, the store, the ranking and the regions.
    pub(super) fn draw(self, context: Context) -> [Vec<Mark>; 4] {
        self.cards.map(|renderers| (renderers.draw)(context)).unwrap_or_default()
    }

    pub(super) fn label_timing(self, picture: &mut Picture) {
        if let Some(renderers) = self.cards {
            (renderers.label_timing)(picture);
        }
    }
}

impl PartialEq for Boxes {
    fn eq(&self, other: &Boxes) -> bool {
        let present = |boxes: &Boxes| (boxes.cards.is_some(), boxes.board.is_some(), boxes.values.is_some());
        present(self) == present(other)
    }
}

impl Picture {
    /// Whether the layout has a place for a card, which stays empty without `Boxes::CARDS`.
    pub fn needs_boxes(&self) -> bool {
        self.layout.hub.or(self.layout.store).or(self.layout.ranking).is_some()
            || self.layout.arrangement.has_regions
            || self.has_timing_labels()
    }

    pub(super) fn has_timing_labels(&self) -> bool {
        let timing = &self.state.timing;
        let lacks_slots = self.layout.places.iter().any(|place| place.slot.is_none());
        self.options.is_full_stage()
            && !self.layout.is_fixed()
            && (!timing.delays.is_empty() || !timing.timeouts.is_empty() && lacks_slots)
    }

    /// Whether the picture has a board, given `Boxes::BOARD`.
    pub fn needs_board(&self) -> bool {
        self.state.has_board(self.options.layers)
    }

    /// Describes the board for screen readers.
    pub fn describe_board(&self) -> String {
        self.options.boxes.board.map(|board| (board.describe)(self.context()).join(" ")).unwrap_or_default()
    }

    /// The bar that counts down to the end of the leader's lease or session.
    pub fn countdown(&self, now: Micros) -> Vec<Mark> {
        self.options.boxes.cards.map(|renderers| (renderers.countdown)(self.context(), now)).unwrap_or_default()
    }

    /// Describes the service, the store and the ranking for screen readers.
    pub fn describe_boxes(&self) -> String {
        self.options.boxes.cards.map(|renderers| (renderers.describe)(self)).unwrap_or_default()
    }
}

fn draw(context: Context) -> [Vec<Mark>; 4] {
    [
        hub_card::hub_card(context),
        if context.state.system.is_none() { store_card::store_card(context) } else { Vec::new() },
        backdrop::ranking(context),
        [regions::region_marks(context), sites::site_marks(context)].concat(),
    ]
}

fn describe(picture: &Picture) -> String {
    let service = picture.layout.hub.map(|_| picture.state.names.apply(picture.state.scene.service.describe()));
    let texts = |marks| labels_in(marks).into_iter().map(|label| label.text.clone());
    let mut sentences = Vec::from_iter(service);
    if picture.state.system.is_some() {
        // The signs inside the results' symbols are counted in their key.
        sentences.extend(texts(&picture.system).chain(texts(&picture.store)).filter(|text| text.len() > 1));
    } else {
        sentences.extend(store_card::describe_store(picture.context()));
    }
    sentences.extend(texts(&picture.ranking));
    sentences.join(", ")
}
