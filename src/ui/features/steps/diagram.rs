//! The diagram of the steps. With a board or on a small screen, it takes turns with the cluster.

use crate::ui::browser::listeners::observe_size;
use crate::ui::browser::reactive::render_effect;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::features::overlays::Overlays;
use conclave_render::export::Blackboard;
use conclave_render::model::{fmt_num, to_rem};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

/// The lines run this far past the last event, so that they fill the widest screen.
const EXTRA_LINE_PX: f64 = 2_000.0;

#[component]
pub fn StepDiagram(board: Memo<Blackboard>) -> impl IntoView {
    let panels = Overlays::from_context().panels;
    let (is_chosen, hides_board) = (RwSignal::new(false), RwSignal::new(false));
    let uses_board = move || panels.has_board.get() || hides_board.get();
    let choose = move |wants_diagram: bool| {
        is_chosen.set(wants_diagram);
        if untrack(uses_board) {
            hides_board.set(wants_diagram);
            panels.choose_board(Some(!wants_diagram));
        }
    };
    render_effect(move || {
        if panels.has_board.get() {
            is_chosen.set(false);
            hides_board.set(false);
        }
    });
    let scroller = NodeRef::<html::Div>::new();
    let show_latest = move || {
        let Some(element) = scroller.get_untracked() else { return };
        let share = board.with_untracked(|board| board.latest_y / board.size.1);
        element.set_scroll_left(element.scroll_width());
        element.set_scroll_top((share * f64::from(element.scroll_height())) as i32 - element.client_height() / 2);
    };
    render_effect(move || {
        board.track();
        on_next_frame(show_latest);
    });
    render_effect(move || {
        scroller.get().into_iter().for_each(|element| observe_size(&element, move |_| show_latest()))
    });
    let picture = move |class: &'static str, width: f64, height: f64, markup: String| {
        let view_box = format!("0 0 {} {}", fmt_num(width), fmt_num(height));
        let size = format!("width:{};height:{}", to_rem(width), to_rem(height));
        view! { <svg class=class aria-hidden="true" viewBox=view_box style=size inner_html=markup></svg> }
    };
    let pictures = move || {
        board.with(|board| {
            let (width, height) = board.size;
            let events = board.render_lines(width + EXTRA_LINE_PX) + &board.markup;
            (
                picture("step-names", board.names_width(), height, board.render_names()),
                picture("step-events", width, height, events),
            )
        })
    };
    view! {
        <div class="step-views" class:with-board=uses_board role="group" aria-label=t!("steps-view")>
            <button class="btn" aria-pressed=move || (!is_chosen.get()).to_string() on:click=move |_| choose(false)>
                {move || if uses_board() { t!("steps-board") } else { t!("steps-cluster") }}
            </button>
            <button class="btn" aria-pressed=move || is_chosen.get().to_string() on:click=move |_| choose(true)>{t!("steps-diagram")}</button>
        </div>
        <div
            node_ref=scroller
            class="step-diagram"
            class:chosen=move || is_chosen.get()
            class:behind-board=move || panels.has_board.get()
            role="img"
            tabindex="0"
            aria-label=t!("steps-diagram-label")
        >
            <div class="step-sheet">{pictures}</div>
        </div>
    }
}
