//! The regions as interactive controls. Each opens the menu of its region.

use super::pointer_input::StageContext;
use crate::ui::browser::dom::target_element;
use conclave_engine::sim::Region;
use conclave_render::model::{Rect, fmt_num};
use conclave_render::picture::Picture;
use conclave_state::selection::Selection;
use leptos::prelude::*;
use web_sys::{KeyboardEvent, MouseEvent};

#[component]
pub(super) fn RegionControls(ctx: StageContext) -> impl IntoView {
    let areas = Memo::new(move |_| {
        ctx.signals.parts.track();
        ctx.signals.frame.with_value(|frame| frame.picture.as_ref().map(Picture::region_areas).unwrap_or_default())
    });
    let control = move |(region, area): (Region, Rect)| region_control(ctx, region, area);
    view! { <g>{move || (!ctx.locked).then(|| areas.get().into_iter().map(control).collect_view())}</g> }
}

fn region_control(ctx: StageContext, region: Region, area: Rect) -> impl IntoView {
    let selection = Selection::Region(region.nodes);
    let activate = move |position: (i32, i32)| {
        ctx.select(Some(selection));
        ctx.open_menu(selection, position);
    };
    let on_click = move |event: MouseEvent| {
        event.stop_propagation();
        activate((event.client_x(), event.client_y()));
    };
    let on_key = move |event: KeyboardEvent| {
        let Some(element) = target_element(&event).filter(|_| matches!(event.key().as_str(), "Enter" | " ")) else {
            return;
        };
        event.prevent_default();
        event.stop_propagation();
        let rect = element.get_bounding_client_rect();
        activate((rect.left() as i32, rect.top() as i32));
    };
    let has_menu = move || ctx.overlays.context_menu.get().is_some_and(|(target, _)| target == selection);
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
            aria-expanded=move || has_menu().to_string()
            on:click=on_click
            on:keydown=on_key
        />
    }
}
