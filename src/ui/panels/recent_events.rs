//! The recent events panel: the last few non-routine events and the rule behind the newest one.

use super::why_buttons::why_event_button;
use crate::ui::app::overlays::Overlays;
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::widgets::button::link_button;
use crate::ui::widgets::rule_link::rule_link;
use conclave_text::event_text::{EventLine, describe_event};
use conclave_text::formatting::format_instant;
use conclave_text::messages::panels;
use conclave_text::t;
use leptos::prelude::*;

/// Number of lines that fit in the sidebar.
const MAX_LINES: usize = 4;
/// Number of events to scan for non-routine ones.
const MAX_SCANNED_EVENTS: usize = 400;

pub fn recent_events_panel(session: Session) -> Piece {
    let overlays = Overlays::from_context();
    let lines = Memo::new(move |_| recent_event_lines(session, MAX_LINES));
    let newest = move || lines.with(|lines| lines.last().map(|line| line.event));
    let rule = move || {
        let newest = newest()?;
        session.with_sim(|sim| {
            let event = sim.history().event(newest)?;
            let rule = event.rule.or_else(|| sim.history().event(event.cause?)?.rule)?;
            session.words().rule(rule)
        })
    };
    let why_label = move || {
        lines.with(|lines| lines.last().map_or_else(String::new, |line| t!("panel-why-label", subject = line.text)))
    };
    let hint = move || match session.panel_tick.get() {
        _ if lines.with(|lines| !lines.is_empty()) => String::new(),
        0 if !session.playing.get() => t!("panel-events-empty").into(),
        _ => t!("panel-events-only-heartbeats").into(),
    };
    let row = move |index: usize| {
        let text_of = move |get: fn(&EventLine) -> String| {
            move || lines.with(|lines| lines.get(index).map(get).unwrap_or_default())
        };
        let on_click = move || {
            if let Some(event) = lines.with_untracked(|lines| Some(lines.get(index)?.event)) {
                session.go_to_event(event);
            }
        };
        let button = html("button", "ev")
            .class_while("now", move || lines.with(|lines| lines.len() == index + 1))
            .keep("title", text_of(|line| line.text.clone()))
            .put(html("span", "ev-at").says(text_of(|line| format_instant(line.at))))
            .put(html("span", "ev-text").says(text_of(|line| line.text.clone())))
            .on_click(on_click);
        html("li", "").put(button)
    };
    let header = html("header", "")
        .put(html("h2", "").with("id", "events-title").text(t!("menu-events")))
        .put(
            html("span", "aside").says(move || panels::event_number(session.with_sim_tracked(|sim| sim.event_count()))),
        )
        .put(why_event_button(newest).keep("aria-label", why_label))
        .put(
            link_button("Log", t!("panel-event-log"), move || overlays.event_log.set(true))
                .with("aria-keyshortcuts", "E"),
        );
    let rule_view = html("div", "why")
        .only_while("hidden", move || rule().is_none())
        .put(html("p", "").says(move || rule().map_or("", |rule| rule.text).into()))
        .put(rule_link(rule));
    html("section", "panel events")
        .with("data-panel", "events")
        .with("aria-labelledby", "events-title")
        .put(header)
        .put(
            html("ol", "ev-list")
                .put(html("li", "hint").only_while("hidden", move || hint().is_empty()).says(hint))
                .rows(move || lines.with(Vec::len), row),
        )
        .put(html("div", "why-room").put(rule_view))
}

/// The last `count` non-routine events, oldest first.
pub fn recent_event_lines(session: Session, count: usize) -> Vec<EventLine> {
    let words = session.words();
    session.with_sim_tracked(|sim| {
        let newest = sim.history().events().rev().take(MAX_SCANNED_EVENTS);
        let notable = newest.map(|event| describe_event(&words, sim, event)).filter(|line| !line.routine);
        let mut lines: Vec<EventLine> = notable.take(count).collect();
        lines.reverse();
        lines
    })
}
