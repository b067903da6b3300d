//! The plot component. It redraws when the results, size or theme change, and opens the trial behind a clicked point.

use super::plots::canvas::PlotCanvas;
use super::plots::{Hotspot, cdf, line_chart};
use super::state::LabState;
use crate::ui::browser::listeners::observe_size;
use crate::ui::browser::preferences::Preferences;
use conclave_engine::lab::Plot;
use conclave_formats::url::TrialId;
use conclave_text::messages::lab_page;
use leptos::html;
use leptos::prelude::*;

const HIT_RADIUS_PX: f64 = 28.0;

/// The plot point under the pointer: its tooltip text, its position and the trial that a click opens.
#[derive(Clone, PartialEq, Debug)]
struct HoveredPoint {
    text: String,
    trial: Option<TrialId>,
    x: f64,
    y: f64,
}

#[component]
pub fn PlotView(lab: LabState, canvas: NodeRef<html::Canvas>, #[prop(into)] summary: Signal<String>) -> impl IntoView {
    let preferences = Preferences::from_context();
    let hotspots: StoredValue<Vec<Hotspot>, LocalStorage> = StoredValue::new_local(Vec::new());
    let hovered: RwSignal<Option<HoveredPoint>> = RwSignal::new(None);
    let resized = Trigger::new();
    Effect::new(move |_| {
        if let Some(canvas) = canvas.get() {
            observe_size(&canvas, move |_| resized.notify());
        }
    });
    Effect::new(move |_| {
        preferences.track_colors();
        resized.track();
        lab.track_results();
        let loaded = lab.loaded();
        let (Some(canvas), Some(loaded)) = (canvas.get(), loaded) else { return };
        let Some(plot) = PlotCanvas::new(&canvas) else { return };
        let drawn = lab.with_visible_results(|results| match loaded.experiment.display.plot {
            Plot::Cdf => cdf::draw(&plot, &loaded, results),
            Plot::Curve => line_chart::draw(&plot, &loaded, results),
            Plot::TradeOff | Plot::Table => Vec::new(),
        });
        hotspots.set_value(drawn);
        hovered.set(None);
    });
    let nearest = move |event: &web_sys::MouseEvent| {
        let (x, y) = (f64::from(event.offset_x()), f64::from(event.offset_y()));
        let distance = |hotspot: &Hotspot| (hotspot.x - x).hypot(hotspot.y - y);
        hotspots.with_value(|hotspots| {
            let closest = hotspots.iter().min_by(|a, b| distance(a).total_cmp(&distance(b)));
            let hotspot = closest.filter(|hotspot| distance(hotspot) < HIT_RADIUS_PX)?;
            let seed = lab.with_results(|results| results.get(hotspot.case)?.find_seed(hotspot.metric, hotspot.value));
            let trial = seed.map(|seed| TrialId { case: hotspot.case, seed });
            Some(HoveredPoint { text: hotspot.description.clone(), trial, x: hotspot.x, y: hotspot.y })
        })
    };
    let on_mouse_move = move |event: web_sys::MouseEvent| {
        let next = nearest(&event);
        if next != hovered.get_untracked() {
            hovered.set(next);
        }
    };
    let on_click = move |event: web_sys::MouseEvent| {
        if let Some(trial) = nearest(&event).and_then(|hovered| hovered.trial) {
            let _ = window().location().set_href(&lab.trial_url(trial));
        }
    };
    let marker_style = move || hovered.get().map(|hovered| format!("left:{}px;top:{}px", hovered.x, hovered.y));
    view! {
        <div class="lab-canvas" class:over-point=move || hovered.with(Option::is_some)>
            <canvas node_ref=canvas role="img" aria-label=summary on:mousemove=on_mouse_move on:mouseleave=move |_| hovered.set(None) on:click=on_click data-act="Plot"></canvas>
            <span class="lab-point-marker" style=marker_style aria-hidden="true"></span>
        </div>
        <p class="lab-readout">
            {move || match hovered.get() {
                Some(HoveredPoint { text, trial: Some(trial), .. }) => lab_page::click_to_open(&text, trial.seed),
                Some(hovered) => hovered.text,
                None => summary.get(),
            }}
        </p>
    }
}
