//! The recent events panel: the last few non-routine events and the rule behind the newest one.

use crate::ui::features::overlays::Overlays;
use crate::ui::features::why::buttons::WhyEventButton;
use crate::ui::session::Session;
use crate::ui::widgets::rule_link::RuleLink;
use conclave_text::messages::panels;
use conclave_text::{EventLine, describe_event, format_instant, t};
use leptos::prelude::*;

/// Maximum number of recent events that the sidebar lists.
const MAX_LINES: usize = 4;
/// How many of the latest events are searched for non-routine ones to list.
const MAX_SCANNED_EVENTS: usize = 400;

#[component]
pub fn RecentEventsPanel(session: Session) -> impl IntoView {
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
    let hint = move || match session.panel_tick().get() {
        _ if lines.with(|lines| !lines.is_empty()) => String::new(),
        0 if !session.playing().get() => t!("panel-events-empty").into(),
        _ if !session.elects_leader() => t!("panel-events-no-recent").into(),
        _ => t!("panel-events-only-heartbeats").into(),
    };
    let row = move |index: usize| {
        let text_of = move |get: fn(&EventLine) -> String| {
            move || lines.with(|lines| lines.get(index).map(get).unwrap_or_default())
        };
        let on_click = move |_| {
            if let Some(event) = lines.with_untracked(|lines| Some(lines.get(index)?.event)) {
                session.go_to_event(event);
            }
        };
        let text = text_of(|line| line.text.clone());
        let is_newest = move || lines.with(Vec::len) == index + 1;
        view! {
            <li>
                <button class="ev" class:now=is_newest title=text on:click=on_click>
                    <span class="ev-at">{text_of(|line| format_instant(line.at))}</span>
                    <span class="ev-text">{text}</span>
                </button>
            </li>
        }
        .into_any()
    };
    view! {
        <header>
            <h2 id="events-title">{t!("menu-events")}</h2>
            <span class="aside">{move || panels::event_number(session.with_sim_tracked(|sim| sim.event_count()))}</span>
            <WhyEventButton event=Signal::derive(newest) text=t!("panel-explain-event") label=Signal::derive(why_label)/>
            <button class="linkish" data-act="Log" aria-keyshortcuts="E" on:click=move |_| overlays.event_log.set(true)>
                {t!("panel-event-log")}
            </button>
        </header>
        <ol class="recent-events">
            <li class="hint" hidden=move || hint().is_empty()>{hint}</li>
            <For each=move || 0..lines.with(Vec::len) key=|index| *index children=row/>
        </ol>
        <div class="event-rule-room">
            <div class="event-rule" tabindex="0" hidden=move || rule().is_none()>
                <p>{move || rule().map_or("", |rule| rule.text)}</p>
                <RuleLink rule=Signal::derive(rule)/>
            </div>
        </div>
    }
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
