//! The bar at the bottom of the page: playback buttons, the clock and the run's timeline.

use super::diagram_tools::DiagramTools;
use super::{Timeline, lane_count};
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::playback::clock::Clock;
use crate::ui::features::playback::speed_menu::SpeedSelect;
use crate::ui::session::Session;
use crate::ui::session::open_run::story;
use crate::ui::widgets::playback_buttons::PlaybackButtons;
use conclave_text::t;
use leptos::prelude::*;

chunk! { panels:
    fn load_diagram(session: Session, has_lanes: bool) -> ViewFn {
        ViewFn::from(move || {
            let is_open = Overlays::from_context().panels.diagram;
            let shows_heartbeats = RwSignal::new(false);
            let on_change = move |event| shows_heartbeats.set(event_target_checked(&event));
            view! {
                <Show when=move || is_open.get()>
                    <label class="diagram-heartbeats" hidden=!has_lanes>
                        <input type="checkbox" prop:checked=shows_heartbeats on:change=on_change/>
                        {t!("timeline-heartbeats")}
                    </label>
                    <DiagramTools session/>
                    {has_lanes.then(|| view! { <Timeline session shows_heartbeats/> })}
                </Show>
            }
        })
    }
}

/// The timeline of `session` and its twin, if it has one. `children` are their overview sliders. With a twin, the page
/// places the message diagrams itself, and `on_step` moves both runs.
#[component]
pub fn TimelineBar(
    session: Session,
    #[prop(optional)] on_step: Option<Callback<bool>>,
    children: Children,
) -> impl IntoView {
    let is_single = session.with_twin().count() == 1;
    let panels = Overlays::from_context().panels;
    let on_error = Callback::new(move |()| panels.show_diagram(false));
    let on_step = on_step.unwrap_or_else(|| Callback::new(move |is_forward| story::step(session, is_forward)));
    view! {
        <section
            class="timeline-bar"
            class:expanded=move || panels.diagram.get()
            class:single=is_single
            style=move || format!("--lanes:{}", session.setup().with(lane_count))
            aria-label=t!("playback-controls")
        >
            <PlaybackButtons playing=session.playing() on_toggle=Callback::new(move |()| session.toggle_playback()) on_step/>
            <SpeedSelect session/>
            <Clock session/>
            <div class="timeline-overview">{children()}</div>
            <Lazy when=panels.diagram on_error load=move || load_diagram(session, is_single)/>
        </section>
    }
    .into_any()
}
