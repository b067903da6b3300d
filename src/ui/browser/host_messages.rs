//! Exchanges messages with the page that embeds the app. Only valid commands from the direct parent are accepted.

use super::listeners::add_listener;
use super::timers::wall_clock_ms;
use conclave_formats::embed::{Command, CommandMessage, Event, FIELDS, MAX_COMMANDS_PER_SECOND, NAMESPACE, VERSION};
use js_sys::{Array, JSON, Object, Reflect};
use leptos::prelude::*;
use std::cell::Cell;
use std::fmt::Display;
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, Window};

/// The parent window, if the app is running in an iframe.
pub fn host_window() -> Option<Window> {
    let parent = window().parent().ok().flatten()?;
    (!Object::is(&parent, &window())).then_some(parent)
}

/// Passes each command from the host to `handler`, with a flag that says whether it is within the rate limit. Over the
/// limit, only seeks are passed on.
pub fn listen_for_commands<E: Display>(host: Window, handler: impl Fn(Command, bool) -> Result<(), E> + 'static) {
    // The start of the one-second window, its counts of other commands and of seeks, and whether the previous window
    // exceeded the limit.
    let rate_window = Cell::new((0.0, [0_u32; 2], false));
    add_listener(&window(), "message", move |message: MessageEvent| {
        let is_from_host = message.source().is_some_and(|source| Object::is(&source, &host));
        let data = message.data();
        if !is_from_host || !data.is_object() || field(&data, NAMESPACE).as_f64() != Some(f64::from(VERSION)) {
            return;
        }
        let (mut window_start, mut counts, mut was_limited) = rate_window.get();
        let now = wall_clock_ms();
        if now - window_start > 1_000.0 {
            was_limited = counts.iter().any(|&count| count > MAX_COMMANDS_PER_SECOND);
            (window_start, counts) = (now, [0; 2]);
        }
        let name = field(&data, "command").as_string().unwrap_or_default();
        // Seeks are counted separately and coalesced, so that dragging a slider doesn't block other commands.
        let is_seek = name == "seek";
        let count = &mut counts[usize::from(is_seek)];
        *count += 1;
        let count = *count;
        rate_window.set((window_start, counts, was_limited));
        if count > MAX_COMMANDS_PER_SECOND && !is_seek {
            return;
        }
        let command = match field(&data, "trace").as_string().filter(|_| name == "load") {
            Some(trace) => Ok(Command::LoadTrace(trace)),
            None => Command::parse(&parse_message(&data)),
        };
        let failure = match command {
            Ok(command) => handler(command, count <= MAX_COMMANDS_PER_SECOND).err().map(|error| error.to_string()),
            Err(error) => Some(error.to_string()),
        };
        // During a flood, report errors only at its start.
        if let Some(message) = failure
            && count <= MAX_COMMANDS_PER_SECOND
            && !was_limited
        {
            post_event(&Event::Error { message });
        }
    });
}

fn field(data: &JsValue, key: &str) -> JsValue {
    Reflect::get(data, &JsValue::from_str(key)).unwrap_or(JsValue::UNDEFINED)
}

/// Extracts the embed API's command fields from `postMessage` data. Data that can't be serialized as JSON yields an
/// empty message.
fn parse_message(data: &JsValue) -> CommandMessage {
    let allowed: Array = FIELDS.iter().map(|name| JsValue::from_str(name)).collect();
    let text = JSON::stringify_with_replacer(data, &allowed).ok().and_then(|text| text.as_string());
    text.and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default()
}

/// Posts an event to the host page. Events contain nothing secret, so any origin may receive them.
pub fn post_event(event: &Event) {
    let Some(host) = host_window() else { return };
    if let Ok(message) = JSON::parse(&event.to_json()) {
        let _ = host.post_message(&message, "*");
    }
}

/// Posts the preferred height, also as the LTI resize message that learning management systems understand.
pub fn post_height(height: u32) {
    post_event(&Event::Resize { height });
    let Some(host) = host_window() else { return };
    let message = Object::new();
    let _ = Reflect::set(&message, &"subject".into(), &"lti.frameResize".into());
    let _ = Reflect::set(&message, &"height".into(), &JsValue::from(height));
    let _ = host.post_message(&message, "*");
}
