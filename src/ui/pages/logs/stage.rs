//! Draws the cluster and the headline for the current moment of an incident.

use super::state::{Incident, LogViewer};
use crate::ui::browser::dom;
use crate::ui::browser::listeners::observe_size;
use crate::ui::browser::media::root_font_size;
use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::features::headline::{HeadlineView, is_alarming};
use conclave_text::headline::Headline;
use conclave_text::t;
use conclave_text::why::Question;
use leptos::html;
use leptos::prelude::*;
use std::sync::Arc;
use wasm_bindgen::prelude::*;
use web_sys::Element;

/// A signal that tracks an element's width and height, in sixteenths of a rem.
pub fn track_size<E: html::ElementType>(element: NodeRef<E>, initial: (f64, f64)) -> RwSignal<(f64, f64)>
where
    E::Output: JsCast + Clone + 'static + AsRef<Element>,
{
    let size = RwSignal::new(initial);
    Effect::new(move |_| {
        let Some(element) = element.get() else { return };
        let target: Element = AsRef::<Element>::as_ref(&element).clone();
        observe_size(&target.clone(), move |_| {
            let unit = root_font_size() / 16.0;
            let new_size = (f64::from(target.client_width()) / unit, f64::from(target.client_height()) / unit);
            if new_size.0 > 1.0 {
                size.set_if_changed(new_size);
            }
        });
    });
    size
}

#[component]
pub fn IncidentStage(viewer: LogViewer, incident: Arc<Incident>) -> impl IntoView {
    let element: NodeRef<html::Section> = NodeRef::new();
    let size = track_size(element, (864.0, 470.0));
    let states = Memo::new(move |_| viewer.member_states());
    let shared = Arc::clone(&incident);
    let markup = move || states.with(|states| shared.run.render_stage(states, size.get())).concat();
    let view_box = move || {
        let (width, height) = size.get();
        format!("0 0 {} {}", width as u32, height as u32)
    };
    let shared = Arc::clone(&incident);
    let headline = RwSignal::new(Headline::default());
    render_effect(move || headline.set_if_changed(states.with(|states| shared.run.headline(states, viewer.now()))));
    let explain = move |_| viewer.ask(Some(Question::Headline));
    let why_button =
        view! { <button class="linkish why-ask" data-act="Why" on:click=explain>{t!("logs-why")}</button> }.into_any();
    // On a page that scrolls, keep the stage in view while the user steps through an explanation.
    Effect::new(move |_| {
        if let Some(main) = dom::query(".simulation").filter(|_| viewer.question().is_some()) {
            main.scroll_into_view();
        }
    });
    let has_diagnosis = incident.run.diagnosis.is_some();
    let headline = headline.read_only();
    let aria_label = move || headline.with(|headline| headline.title.clone());
    view! {
        <section class="simulation" aria-label=t!("logs-stage") class:secondary=has_diagnosis class:alarmed=move || is_alarming(headline)>
            <div class="story">
                <p class="logs-what">{incident.run.describe_cluster()}</p>
                <HeadlineView headline why_button defines_terms=|| true/>
            </div>
            <div class="stage-room">
                <section class="stage" node_ref=element>
                    <svg class="scene" role="img" aria-label=aria_label viewBox=view_box inner_html=markup></svg>
                </section>
            </div>
        </section>
    }
}
