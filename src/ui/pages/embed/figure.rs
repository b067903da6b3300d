//! A figure: the stage alone, the author's caption and at most one button.

use super::figure_playback::FigurePlayback;
use super::pacing::{current_caption, is_skipping};
use super::state::Embed;
use crate::ui::browser::host_messages::post_height;
use crate::ui::browser::listeners::observe_size;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::features::stage::{StageSignals, StaticStage};
use crate::ui::widgets::toast::Toast;
use conclave_engine::playback::Placeholder;
use conclave_engine::scenarios::Scenario;
use conclave_formats::url::Controls;
use conclave_render::export::is_right_to_left;
use conclave_render::figure::{FIGURE_WIDTH_PX, FigureStage};
use conclave_render::picture::{Boxes, register_values};
use conclave_state::figure_playback::{ButtonState, FigureRange};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

chunk! { figure:
    pub fn preload() -> () {}
}

chunk! { figure_values:
    /// Call this before opening a figure that lists the `values` layer, or a run whose writes the player follows.
    pub fn load_values() -> () { register_values() }
}

chunk! { figure:
    /// Returns the view of the session's run, which must be a figure.
    pub fn load_view(embed: Embed, range: FigureRange) -> ViewFn {
        ViewFn::from(move || view! { <Figure embed range/> })
    }
}

#[component]
fn Figure(embed: Embed, range: FigureRange) -> impl IntoView {
    let session = embed.session();
    let playback = FigurePlayback::start(embed, range);
    let (stage, texts) =
        session.setup().with_untracked(|setup| (FigureStage::new(&setup.scenario), caption_texts(&setup.scenario)));
    let signals = StageSignals::new();
    signals.boxes.set(stage.options(FIGURE_WIDTH_PX, Boxes::NONE).boxes);
    let options = Memo::new(move |_| {
        // A frame in a hidden tab or slide has no width.
        let width = Some(embed.size().0).filter(|&width| width > 1.0).unwrap_or(FIGURE_WIDTH_PX);
        stage.options(width, Boxes::CARDS.and(signals.boxes.get()))
    });
    let caption = current_caption(session);
    let footer = NodeRef::<html::Div>::new();
    let footer_height = observe_height(footer, Signal::derive(move || embed.size()));
    Effect::new(move |_| footer_height.get().map(|height| post_height(stage.height().ceil() as u32 + height)));
    let has_button = embed.view().controls != Controls::None;
    let clickable = Memo::new(move |_| if has_button { playback.button_subjects() } else { Vec::new() });
    let on_click = Callback::new(move |()| playback.press());
    let picture = view! { <StaticStage signals options clickable on_click/> }.into_any();
    session.subscribe(move |sim, changes| signals.draw(sim, sim.now(), changes));
    view! {
        <div class="figure-page" class:skipping=move || is_skipping(session, playback.pace())>
            {picture}
            <div node_ref=footer class="figure-footer">
                <p class="figure-captions">
                    <span role="status" dir=move || if caption.get().is_some_and(|text| is_right_to_left(&text)) { "rtl" } else { "ltr" }>{move || caption.get().unwrap_or_default()}</span>
                    // These reserve the room for the longest caption.
                    {texts.into_iter().map(|text| view! { <span aria-hidden="true">{text}</span> }).collect_view()}
                </p>
                {has_button.then(|| view! { <FigureButton playback/> })}
            </div>
            <Toast notice=session.notice() on_expire=move || session.dismiss_notice()/>
            <p class="sr" role="alert">{move || session.notice().get()}</p>
        </div>
    }
}

#[component]
fn FigureButton(playback: FigurePlayback) -> impl IntoView {
    let label = move || match playback.button_state() {
        ButtonState::Action(label) | ButtonState::Busy(label) => label,
        ButtonState::Play => t!("playback-play").into(),
        ButtonState::Pause => t!("playback-pause").into(),
        ButtonState::Replay => t!("embed-replay").into(),
    };
    let class = move || match playback.button_state() {
        ButtonState::Action(_) => "figure-button main-action",
        ButtonState::Pause => "figure-button plain",
        _ => "figure-button",
    };
    let is_busy = move || matches!(playback.button_state(), ButtonState::Busy(_)).then_some("true");
    view! {
        <button class=class data-act="FigureButton" aria-disabled=is_busy on:click=move |_| playback.press()>
            <span>{label}</span>
        </button>
    }
}

/// Every caption, with the longest node name in place of each placeholder.
fn caption_texts(scenario: &Scenario) -> Vec<String> {
    let longest_name = |_| scenario.labels.nodes.iter().max_by_key(|name| name.len()).cloned();
    let after_press = scenario.button().into_iter().flat_map(|button| &button.captions);
    scenario.captions.iter().chain(after_press).map(|caption| Placeholder::fill(&caption.text, &longest_name)).collect()
}

/// The element's height in pixels, once it is mounted.
fn observe_height(element: NodeRef<html::Div>, frame_size: Signal<(f64, f64)>) -> RwSignal<Option<u32>> {
    let height = RwSignal::new(None);
    let measure = move || {
        let element = element.get_untracked().filter(|element| element.offset_width() > 0);
        if let Some(element) = element {
            height.set_if_changed(Some(element.offset_height().unsigned_abs()));
        }
    };
    // Browsers don't run the observers of a frame that isn't visible yet.
    Effect::new(move |_| {
        frame_size.track();
        element.track();
        measure();
    });
    render_effect(move || {
        let Some(element) = element.get() else { return };
        observe_size(&element, move |_| measure());
    });
    height
}
