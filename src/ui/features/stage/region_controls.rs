//! The regions as interactive controls. Each opens the menu of its region.

use super::context::StageContext;
use crate::ui::browser::dom::on_assistive_click;
use crate::ui::features::overlays::stage_menu::Trigger;
use conclave_engine::sim::Region;
use conclave_render::model::{Point, Rect, fmt_num};
use conclave_render::picture::{Hit, Picture};
use conclave_state::selection::Selection;
use leptos::prelude::*;
use web_sys::KeyboardEvent;

#[component]
pub(super) fn RegionControls(ctx: StageContext) -> impl IntoView {
    let areas = Memo::new(move |_| {
        ctx.signals.parts.track();
        ctx.with_picture(Picture::region_areas).unwrap_or_default()
    });
    let control = move |(region, area): (Region, Rect)| region_control(ctx, region, area);
    view! { <g>{move || (!ctx.locked).then(|| areas.get().into_iter().map(control).collect_view())}</g> }
}

fn region_control(ctx: StageContext, region: Region, area: Rect) -> impl IntoView {
    let nodes = region.nodes;
    let activate = move || ctx.activate(Hit::Region(nodes), Point::new(area.x, area.y), Trigger::Keyboard);
    let on_key = move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            event.stop_propagation();
            activate();
        }
    };
    view! {
        <rect
            class="region-target"
            x=fmt_num(area.x)
            y=fmt_num(area.y)
            width=fmt_num(area.w)
            height=fmt_num(area.h)
            rx="20"
            role="button"
            tabindex="0"
            aria-label=region.name
            aria-haspopup="menu"
            aria-expanded=move || ctx.has_menu_for(Selection::Region(nodes)).to_string()
            on:click=on_assistive_click(activate)
            on:keydown=on_key
        />
    }
}
