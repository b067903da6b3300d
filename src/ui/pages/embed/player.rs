//! The embedded player: the stage with a title, a headline and playback controls.

use super::controls::{self, FullScreenButton, PlayButton, RecentEvents};
use super::pacing::{PaceIndicator, current_caption, is_skipping, run_version};
use super::state::Embed;
use super::suggestion_button::SuggestionButton;
use crate::ui::browser::host_messages::post_height;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::features::fencing::loader::{LedgerToggle, has_workload};
use crate::ui::features::headline::is_alarming;
use crate::ui::features::live_regions::LiveRegions;
use crate::ui::features::playback::clock::Clock;
use crate::ui::features::playback::fast_forward::FastForwardIndicator;
use crate::ui::features::playback::slow_motion::SlowMotionIndicator;
use crate::ui::features::pseudocode::{LazyPseudocode, PseudocodeAccess};
use crate::ui::features::run_dialogs::LazyStageMenus;
use crate::ui::features::stage::session_stage::{SessionStage, StageMode};
use crate::ui::features::stage::{StageSignals, WriteLayer};
use crate::ui::features::timeline::{Scrubber, Timeline, lane_count};
use crate::ui::session::{Session, autosave};
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::Micros;
use conclave_formats::embed::preferred_height;
use conclave_formats::url::{Controls, SharedTab, short_url};
use conclave_render::story::Pace;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::MouseEvent;

/// Above this width and height, the timeline and legend are shown by default.
const LARGE_SIZE_PX: (f64, f64) = (900.0, 640.0);

chunk! { keeping:
    /// The URL fragment that opens the run in the full app at its current position.
    fn current_fragment(session: Session) -> String { autosave::url_fragment(session) }
}

chunk! { diagram:
    /// Returns the timeline view of an embedded simulation. It is hidden while `is_shown` is false.
    fn load_timeline(session: Session, is_shown: Memo<bool>) -> ViewFn {
        ViewFn::from(move || view! {
            <div class="embed-lanes" hidden=move || !is_shown.get()><Timeline session/></div>
        })
    }
}

/// The author's caption, while the run is the one that it describes. The reader's first action brings back the headline.
fn shown_caption(session: Session) -> Memo<Option<String>> {
    let (version, caption) = (run_version(session), current_caption(session));
    let original = Memo::new(move |_| {
        session.generation().track();
        version.get_untracked()
    });
    let is_original = Memo::new(move |_| version.get() == original.get());
    let shown = Memo::new(move |_| is_original.get().then(|| caption.get()).flatten());
    Effect::new(move |_| {
        session.generation().track();
        session.set_captioned(shown.with(Option::is_some));
    });
    Effect::new(move |_| {
        if let Some(text) = shown.get().filter(|text| !text.is_empty()) {
            session.announcer().announce(&text);
        }
    });
    shown
}

#[component]
pub fn EmbeddedRun(embed: Embed, stop: Option<Micros>) -> impl IntoView {
    let session = embed.session();
    let view = embed.view();
    let locked = view.locked;
    let shows_logs = view.tabs.contains(&SharedTab::Log);
    let title = Memo::new(move |_| embed.title());
    let caption = shown_caption(session);
    controls::enforce_stop_time(session, stop, embed.asks_for_loop());
    // A custom algorithm may be slow or fail, so its story isn't planned ahead.
    let has_code = Memo::new(move |_| session.has_code());
    let pace = RwSignal::new(Pace::Normal);
    let pace_indicator = move || match has_code.get() {
        true => view! { <SlowMotionIndicator session/> }.into_any(),
        false => view! { <PaceIndicator session pace stop/> }.into_any(),
    };
    let fast_forward = move || has_code.get().then(|| view! { <FastForwardIndicator sessions=vec![session]/> });
    let headline = move || match caption.get() {
        Some(text) => (text, String::new()),
        None => session.headline().with(|headline| (headline.title.clone(), headline.details.clone())),
    };

    let setup_url = move || session.setup().with(short_url);
    // Open the full app at the embed's current position.
    let open_full_app = move |event: MouseEvent| {
        event.prevent_default();
        session.pause();
        session.spawn(async move {
            let url = current_fragment(session).await.unwrap_or_else(|_| setup_url());
            let _ = window().open_with_url_and_target_and_features(&url, "_blank", "noopener");
        });
    };
    let signals = StageSignals::new();
    let show_legend = [view.shows("key", false), view.shows("key", true)];
    let (controls, shows) = (view.controls, move |panel: &str, default: bool| view.shows(panel, default));
    let height = Memo::new(move |_| {
        let (width, _) = embed.size();
        (width > 0.0).then(|| preferred_height(width, controls))
    });
    Effect::new(move |_| height.get().map(post_height));
    let (show_store, show_log, show_headline) = (shows("store", true), shows("log", false), shows("say", true));
    let pseudocode = shows("code", false).then(|| PseudocodeAccess::fixed(controls == Controls::Full, !locked));
    let is_large = move || embed.size().0 > LARGE_SIZE_PX.0 && embed.size().1 > LARGE_SIZE_PX.1;
    render_effect(move || signals.shows_legend.set_if_changed(show_legend[usize::from(is_large())]));
    let show_timeline = Memo::new(move |_| shows("timeline", is_large()));
    signals.layers.update(|layers| *layers = layers.with(StageLayer::Store, show_store));
    if shows_logs {
        signals.layers.update(|layers| *layers = layers.with(StageLayer::Log, true));
    }
    let class = format!("embed controls-{}", controls.name());
    let lane_style = move || format!("--lanes:{}", session.setup().with(lane_count));
    view! {
        <div class="embed-page" class:skipping=move || !has_code.get() && is_skipping(session, pace.get())>
        <div class=class style=lane_style>
            <header class="embed-top">
                <h1 title=title>{title}</h1>
                <a href=setup_url target="_blank" rel="noopener" aria-label=t!("embed-open-in-conclave") on:click=open_full_app>
                    <span class="embed-open">{t!("embed-open-in-conclave")}</span>
                    <Icon glyph=Glyph::Open/>
                </a>
            </header>
            <main class="simulation" class:alarmed=move || is_alarming(session.headline())>
                {show_headline.then(|| view! {
                    <div class="story headline" class:captioned=move || caption.with(Option::is_some)>
                        <p class="headline-title">{move || headline().0}</p>
                        <p class="headline-why">{move || headline().1}</p>
                    </div>
                })}
                <SessionStage session signals mode=StageMode::from_locked(locked) follows_writes=true>
                    <WriteLayer session signals/>
                    <Show when=move || show_store && has_workload(session)><LedgerToggle session/></Show>
                    {pace_indicator}
                </SessionStage>
            </main>
            {show_log.then(|| view! { <RecentEvents session/> })}
            {(controls != Controls::None).then(|| view! {
                <section class="embed-time" aria-label=t!("playback-controls")>
                    {(controls == Controls::Full && !locked).then(|| view! { <SuggestionButton session/> })}
                    <button class="btn icon quiet embed-step embed-back" data-act="StepBack" aria-label=t!("playback-step-back") on:click=move |_| session.step_back()><Icon glyph=Glyph::StepBack/></button>
                    <PlayButton session/>
                    <button class="btn embed-step" data-act="Step" title=t!("playback-step-forward") on:click=move |_| session.step()>{t!("playback-next")}<Icon glyph=Glyph::StepForward/></button>
                    <Scrubber session>{fast_forward}</Scrubber>
                    <Clock session/>
                    <FullScreenButton session/>
                </section>
            })}
            <div class="held">
                <Lazy when=show_timeline load=move || load_timeline(session, show_timeline)/>
            </div>
        </div>
        {pseudocode.map(|access| view! { <LazyPseudocode session access/> })}
        </div>
        <div class="held"><LazyStageMenus session/></div>
        <LiveRegions announcer=session.announcer()/>
    }
}
