//! Playback controls: play and pause, stepping, milestone navigation and speed.

use super::clock::clock;
use super::milestone_filter::milestone_filter_select;
use crate::ui::app::open_panels::Panel;
use crate::ui::app::overlays::Overlays;
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::widgets::button::{button, icon_button};
use crate::ui::widgets::icon::{Glyph, dynamic_icon, icon};
use crate::ui::widgets::select::{control, select_box, select_option};
use conclave_formats::setup::SPEEDS;
use conclave_text::t;

pub fn play_button(session: Session) -> Piece {
    let is_playing = move || session.playing.get();
    let name = move || if is_playing() { t!("playback-pause") } else { t!("playback-play") };
    let title = move || if is_playing() { t!("playback-pause-tooltip") } else { t!("playback-play-tooltip") };
    button("btn play-button", "Play", move || session.toggle_playback())
        .keep("aria-label", move || name().into())
        .keep("title", move || title().into())
        .with("aria-keyshortcuts", "Space")
        .put(dynamic_icon(move || if is_playing() { Glyph::PauseBars } else { Glyph::Play }))
        .put(html("span", "play-text").says(move || name().into()))
}

pub fn speed_select(session: Session) -> Piece {
    let option = |(index, (numerator, denominator)): (usize, (u32, u32))| {
        let text = match (numerator, denominator) {
            (1, 1) => "1".into(),
            (numerator, 1) => format!("{numerator}\u{d7}"),
            (_, denominator) => format!("1/{denominator}"),
        };
        select_option(&index.to_string(), &text)
    };
    let on_change = move |value: String| {
        if let Ok(index) = value.parse() {
            session.set_speed(index);
        }
    };
    let speeds = select_box("pick", "Speed", on_change)
        .put_all(SPEEDS.into_iter().enumerate().map(option))
        .keep_value(move || session.speed.get().to_string());
    control("field speed", t!("playback-speed"), speeds).with("title", t!("playback-speed-tooltip"))
}

pub fn playback_controls(session: Session) -> Piece {
    let panels = Overlays::from_context().panels;
    let jump_button = |name, glyph, key, action_id, on_click: fn(&Session)| {
        icon_button("btn icon quiet", action_id, name, glyph, move || on_click(&session)).with("aria-keyshortcuts", key)
    };
    let step_button = |action_id, key, name: &'static str, on_click: fn(&Session)| {
        button("btn", action_id, move || on_click(&session)).with("title", name).with("aria-keyshortcuts", key)
    };
    let is_behind_live = move || session.coarse_now.get() < session.latest_time.get();
    let live = button("btn live", "Live", move || session.seek_to_latest())
        .with("title", t!("playback-go-live-tooltip"))
        .with("aria-label", t!("playback-go-live"))
        .flag("aria-hidden", move || !is_behind_live())
        .tab_stop(is_behind_live)
        .class_while("away", move || !is_behind_live())
        .text(t!("playback-live"));
    let shows_timeline = move || panels.is_open(Panel::Messages);
    let timeline_toggle = button("btn quiet", "Messages", move || panels.toggle(Panel::Messages))
        .flag("aria-expanded", shows_timeline)
        .text(t!("menu-messages"))
        .put(dynamic_icon(move || if shows_timeline() { Glyph::ChevronDown } else { Glyph::ChevronUp }));
    let main = html("div", "time-main")
        .put(
            step_button("StepBack", "ArrowLeft", t!("playback-step-back"), Session::step_back)
                .put(icon(Glyph::StepBack))
                .text(t!("playback-back")),
        )
        .put(play_button(session))
        .put(
            step_button("Step", "ArrowRight", t!("playback-step-forward"), Session::step)
                .text(t!("playback-next"))
                .put(icon(Glyph::StepForward)),
        );
    let milestone_group = html("div", "time-walk")
        .class_while("closed", move || !shows_timeline())
        .put(jump_button(t!("playback-to-start"), Glyph::ToStart, "Home", "Start", |session| session.seek(0)))
        .put(jump_button(
            t!("playback-previous-milestone"),
            Glyph::PreviousMilestone,
            "Shift+ArrowLeft",
            "PreviousMilestone",
            Session::previous_milestone,
        ))
        .put(milestone_filter_select(session))
        .put(jump_button(
            t!("playback-next-milestone"),
            Glyph::NextMilestone,
            "Shift+ArrowRight",
            "Milestone",
            Session::next_milestone,
        ));
    let secondary_group =
        html("div", "time-more").put(speed_select(session)).put(clock(session)).put(live).put(timeline_toggle);
    html("div", "transport")
        .with("role", "group")
        .with("aria-label", t!("playback-controls"))
        .put(main)
        .put(secondary_group)
        .put(milestone_group)
}
