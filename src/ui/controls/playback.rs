//! Playback controls: play and pause, stepping, milestone navigation and speed.

use super::clock::Clock;
use super::milestone_filter::MilestoneFilterSelect;
use crate::ui::app::open_panels::Panel;
use crate::ui::app::overlays::Overlays;
use crate::ui::routing::router;
use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_formats::SPEEDS;
use conclave_formats::url::PageKind;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn PlayButton(session: Session) -> impl IntoView {
    let is_playing = move || session.playing.get();
    let name = move || if is_playing() { t!("playback-pause") } else { t!("playback-play") };
    let title = move || if is_playing() { t!("playback-pause-tooltip") } else { t!("playback-play-tooltip") };
    let glyph = Signal::derive(move || if is_playing() { Glyph::PauseBars } else { Glyph::Play });
    view! {
        <button
            class="btn play-button"
            data-act="Play"
            aria-label=name
            title=title
            aria-keyshortcuts="Space"
            on:click=move |_| session.toggle_playback()
        >
            <Icon glyph/>
            <span class="play-text">{name}</span>
        </button>
    }
}

#[component]
pub fn SpeedSelect(session: Session) -> impl IntoView {
    let option = |(index, (numerator, denominator)): (usize, (u32, u32))| {
        let text = match (numerator, denominator) {
            (1, 1) => "1".into(),
            (numerator, 1) => format!("{numerator}\u{d7}"),
            (_, denominator) => format!("1/{denominator}"),
        };
        view! { <option value=index.to_string()>{text}</option> }
    };
    let on_change = move |event| match event_target_value(&event).parse() {
        Ok(index) => session.set_speed(index),
        Err(_) => session.use_default_speed(&session.setup.get_untracked()),
    };
    // Only the Play page has both this control and slow motion.
    let has_auto = router::current_page() == PageKind::Play;
    let speed = move || match session.speed.get() {
        _ if has_auto && !session.is_speed_fixed.get() => "auto".into(),
        index => index.to_string(),
    };
    let tooltip = if has_auto { t!("playback-speed-auto-tooltip") } else { t!("playback-speed-tooltip") };
    view! {
        <label class="field speed" title=tooltip>
            <span class="field-name">{t!("playback-speed")}</span>
            <select class="pick" data-act="Speed" prop:value=speed on:change=on_change>
                {has_auto.then(|| view! { <option value="auto">{t!("playback-speed-auto")}</option> })}
                {SPEEDS.into_iter().enumerate().map(option).collect_view()}
            </select>
        </label>
    }
}

#[component]
pub fn PlaybackControls(session: Session) -> impl IntoView {
    let panels = Overlays::from_context().panels;
    let is_live = move || session.coarse_now.get() >= session.latest_time.get();
    let shows_timeline = move || panels.is_open(Panel::Messages);
    let chevron = Signal::derive(move || if shows_timeline() { Glyph::ChevronDown } else { Glyph::ChevronUp });
    view! {
        <div class="transport" role="group" aria-label=t!("playback-controls")>
            <div class="time-main">
                <button
                    class="btn"
                    data-act="StepBack"
                    title=t!("playback-step-back")
                    aria-keyshortcuts="ArrowLeft"
                    on:click=move |_| session.step_back()
                >
                    <Icon glyph=Glyph::StepBack/>
                    {t!("playback-back")}
                </button>
                <PlayButton session/>
                <button
                    class="btn"
                    data-act="Step"
                    title=t!("playback-step-forward")
                    aria-keyshortcuts="ArrowRight"
                    on:click=move |_| session.step()
                >
                    {t!("playback-next")}
                    <Icon glyph=Glyph::StepForward/>
                </button>
            </div>
            <div class="time-more">
                <SpeedSelect session/>
                <Clock session/>
                <button
                    class="btn live"
                    class:away=is_live
                    data-act="Live"
                    title=t!("playback-go-live-tooltip")
                    aria-label=t!("playback-go-live")
                    aria-hidden=move || is_live().to_string()
                    tabindex=move || if is_live() { "-1" } else { "0" }
                    on:click=move |_| session.seek_to_latest()
                >
                    {t!("playback-live")}
                </button>
                <button
                    class="btn quiet"
                    data-act="Messages"
                    aria-expanded=move || shows_timeline().to_string()
                    on:click=move |_| panels.toggle(Panel::Messages)
                >
                    {t!("menu-messages")}
                    <Icon glyph=chevron/>
                </button>
            </div>
            <div class="time-walk" class:closed=move || !shows_timeline()>
                <JumpButton
                    action_id="Start"
                    label=t!("playback-to-start")
                    glyph=Glyph::ToStart
                    shortcut="Home"
                    jump=Callback::new(move |()| session.seek(0))
                />
                <JumpButton
                    action_id="PreviousMilestone"
                    label=t!("playback-previous-milestone")
                    glyph=Glyph::PreviousMilestone
                    shortcut="Shift+ArrowLeft"
                    jump=Callback::new(move |()| session.previous_milestone())
                />
                <MilestoneFilterSelect session/>
                <JumpButton
                    action_id="Milestone"
                    label=t!("playback-next-milestone")
                    glyph=Glyph::NextMilestone
                    shortcut="Shift+ArrowRight"
                    jump=Callback::new(move |()| session.next_milestone())
                />
            </div>
        </div>
    }
}

#[component]
fn JumpButton(
    action_id: &'static str,
    label: &'static str,
    glyph: Glyph,
    shortcut: &'static str,
    jump: Callback<()>,
) -> impl IntoView {
    view! {
        <button
            class="btn icon quiet"
            data-act=action_id
            aria-label=label
            title=label
            aria-keyshortcuts=shortcut
            on:click=move |_| jump.run(())
        >
            <Icon glyph/>
        </button>
    }
}
