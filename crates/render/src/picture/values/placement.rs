//! Finds room for the client and for the nodes' values. The client comes first, because the board can show the values.

use super::chips::ChipSize;
use super::client::{LOW_CARD_PX, TALL_CARD_PX};
use super::state::Values;
use crate::model::Rect;
use crate::picture::layout::ValuesPlace;
use crate::picture::{Arrangement, StageLayout, StageOptions, StageState, system};

const MAX_NODES_WITH_VALUES: usize = 7;
const MAX_CARD_WIDTH_PX: f64 = 420.0;
const MARGIN_PX: f64 = 6.0;
/// The board opens by itself only if the stage has this much height to spare, or is this wide. Otherwise, it would
/// push out the client.
const BOARD_AND_CLIENT_PX: f64 = 130.0;
const BOARD_BESIDE_PX: f64 = 690.0;

/// One way to show the layer.
#[derive(Clone, Copy)]
struct Choice {
    card_height: f64,
    /// The room for the arrow between the card and the cluster.
    lane: f64,
    chips: Option<ChipSize>,
    /// The choice is too costly if it leaves the nodes smaller than this.
    min_radius: f64,
}

/// From the most to the least desirable.
const CHOICES: [Choice; 5] = [
    Choice { card_height: TALL_CARD_PX, lane: 8.0, chips: Some(ChipSize::LARGE), min_radius: 39.0 },
    Choice { card_height: LOW_CARD_PX, lane: 6.0, chips: Some(ChipSize::SMALL), min_radius: 31.0 },
    Choice { card_height: LOW_CARD_PX, lane: 0.0, chips: Some(ChipSize::SMALL), min_radius: 16.0 },
    Choice { card_height: TALL_CARD_PX, lane: 8.0, chips: None, min_radius: 33.0 },
    Choice { card_height: LOW_CARD_PX, lane: 0.0, chips: None, min_radius: 10.0 },
];

/// The height that the layer adds to a figure: the client's low card, and the values below two rows of nodes.
pub(in crate::picture) fn figure_height() -> f64 {
    MARGIN_PX + LOW_CARD_PX + CHOICES[1].lane + 2.0 * ChipSize::SMALL.height
}

/// Gives the layer its place in `arrangement`. The search lays the stage out several times, so it reuses the result
/// of the `previous` layout if that still applies.
pub(in crate::picture) fn reserve(
    previous: Option<&StageLayout>,
    state: &StageState,
    options: &StageOptions,
    arrangement: &mut Arrangement,
) {
    let Some(values) = &state.values else { return };
    let chip_width = ChipSize::SMALL.width(values);
    if let Some(previous) = previous.map(|layout| &layout.arrangement)
        && previous.values.is_some_and(|place| place.chip_width == chip_width)
        && (Arrangement { values: None, ..previous.clone() }) == *arrangement
    {
        arrangement.values = previous.values;
        return;
    }
    let search = Search { state, options, values, chip_width };
    let place = search.best_place(arrangement);
    // The board takes room from the nodes, so it mustn't be the reason for showing it.
    let without_board = match arrangement.board {
        Some(_) => search.best_place(&Arrangement { board: None, ..arrangement.clone() }),
        None => place,
    };
    let has_logs = state.facts.first().is_some_and(|facts| facts.board.log.is_some());
    let bounds = arrangement.view_box();
    let fits_board = bounds.h >= arrangement.min_height() + BOARD_AND_CLIENT_PX || bounds.w >= BOARD_BESIDE_PX;
    arrangement.values =
        Some(ValuesPlace { needs_board: has_logs && fits_board && without_board.row_size.is_none(), ..place });
}

struct Search<'a> {
    state: &'a StageState,
    options: &'a StageOptions,
    values: &'a Values,
    chip_width: f64,
}

impl Search<'_> {
    fn best_place(&self, arrangement: &Arrangement) -> ValuesPlace {
        let room = arrangement.room();
        let nowhere =
            ValuesPlace { room, client: None, row_size: None, chip_width: self.chip_width, needs_board: false };
        let is_fixed = self.fixed_layout(arrangement).is_some();
        let has_rows = !is_fixed && arrangement.nodes <= MAX_NODES_WITH_VALUES;
        for choice in CHOICES.into_iter().filter(|choice| has_rows || choice.chips.is_none()) {
            // Below a service, the arrow reaches the nodes without passing its box.
            let is_below = arrangement.has_hub && !arrangement.has_store;
            let (client, room) = divide(room, choice, is_below);
            let row_size = choice.chips.map(|chips| chips.row(self.values));
            let place = ValuesPlace { room, client: Some(client), row_size, ..nowhere };
            let trial = Arrangement { values: Some(place), ..arrangement.clone() };
            let fits = if is_fixed { self.fixed_layout(&trial).is_some() } else { has_room(trial, choice) };
            if fits {
                return place;
            }
        }
        nowhere
    }

    fn fixed_layout(&self, arrangement: &Arrangement) -> Option<StageLayout> {
        self.state.system.as_ref().and_then(|_| (system::renderers().lay_out)(self.state, self.options, arrangement))
    }
}

/// The client's card, and the part of `room` that it leaves.
fn divide(room: Rect, choice: Choice, is_below: bool) -> (Rect, Rect) {
    let margin = if choice.lane > 0.0 { MARGIN_PX } else { 2.0 };
    let band = margin + choice.card_height + choice.lane;
    let width = (room.w - 2.0 * MARGIN_PX).min(MAX_CARD_WIDTH_PX);
    let card = Rect::new(room.center().x - width / 2.0, room.y + margin, width, choice.card_height);
    let rest = Rect { h: room.h - band, ..room };
    if is_below {
        (Rect { y: room.bottom() - margin - card.h, ..card }, rest)
    } else {
        (card, Rect { y: room.y + band, ..rest })
    }
}

fn has_room(arrangement: Arrangement, choice: Choice) -> bool {
    let layout = StageLayout::new(arrangement);
    let is_large_enough = layout.places.first().is_some_and(|place| place.radius >= choice.min_radius);
    layout.has_room_for_nodes && is_large_enough && (choice.card_height == LOW_CARD_PX || !layout.is_compact())
}
