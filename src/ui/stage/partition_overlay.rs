//! Shows an active partition: the line between its sides and a label that heals it. Loaded on the first partition.

use super::pointer_input::StageContext;
use super::positioning::position_style;
use crate::ui::loading::chunk_macro::chunk;
use crate::ui::loading::lazy_view::Lazy;
use crate::ui::reactive::{SetIfChanged, render_effect};
use conclave_render::stage::{PartitionLine, layout_partition};
use leptos::prelude::*;

/// The SVG layer that draws a network partition as a line between the groups. Its code loads at the first partition.
#[component]
pub(super) fn LazyPartitionLine(ctx: StageContext) -> impl IntoView {
    view! {
        <g class="partition" aria-hidden="true">
            <Lazy session=ctx.session when=is_partitioned(ctx) load=move || load_line(ctx)/>
        </g>
    }
}

/// The partition line's label, a button that heals the partition. Its code loads at the first partition.
#[component]
pub(super) fn LazyHealButton(ctx: StageContext) -> impl IntoView {
    view! {
        <div class="held"><Lazy session=ctx.session when=is_partitioned(ctx) load=move || load_heal_button(ctx)/></div>
    }
}

fn is_partitioned(ctx: StageContext) -> Signal<bool> {
    Signal::derive(move || ctx.signals.partition.with(|model| !model.groups.is_empty()))
}

chunk! { parted: fn load_line(ctx: StageContext) -> ViewFn { ViewFn::from(move || view! { <Line ctx/> }) } }
chunk! { parted:
    fn load_heal_button(ctx: StageContext) -> ViewFn { ViewFn::from(move || view! { <HealButton ctx/> }) }
}

fn partition_line(ctx: StageContext) -> PartitionLine {
    ctx.signals.layout.with(|layout| ctx.signals.partition.with(|model| layout_partition(model, layout)))
}

#[component]
fn Line(ctx: StageContext) -> impl IntoView {
    let to_markup = |d: &String| format!("<path class=\"part-clear\" d=\"{d}\"/><path class=\"part\" d=\"{d}\"/>");
    let markup = move || partition_line(ctx).paths.iter().map(to_markup).collect::<String>();
    view! { <g inner_html=markup/> }
}

#[component]
fn HealButton(ctx: StageContext) -> impl IntoView {
    let line = Memo::new(move |_| partition_line(ctx));
    render_effect(move || ctx.signals.partition_obstacles.set_if_changed(line.with(PartitionLine::obstacles)));
    let text = move || line.with(|line| line.label.as_ref().map(|(_, text)| text.clone()).unwrap_or_default());
    let rect = move || line.with(|line| line.obstacles().0);
    view! {
        <button
            class="part-tag"
            hidden=move || rect().is_none()
            style=move || position_style(rect())
            on:click=move |_| ctx.heal()
        >
            {text}
        </button>
    }
}
