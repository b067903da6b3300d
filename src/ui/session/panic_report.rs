//! Reports panics to `assets/rescue.js`, which shows the crash screen without using WebAssembly.

use super::Session;
use crate::ui::browser::dom::set_root_attribute;
use crate::ui::browser::reactive::render_effect;
use conclave_engine::scenarios::Scenario;
use conclave_text::t;
use leptos::prelude::*;
use std::cell::RefCell;

thread_local! {
    /// A description of the run for the crash report.
    static RUN_CONTEXT: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Installs a hook that passes panics to `rescue.js` as a DOM event. The run's description is prepared in advance,
/// because the session is unusable after a panic.
pub fn install_panic_hook() {
    std::panic::set_hook(Box::new(|panic| {
        let context = RUN_CONTEXT.with(|text| text.try_borrow().map(|text| text.clone()).unwrap_or_default());
        set_root_attribute("data-failure", &format!("{panic}\n{context}"));
        if let Ok(event) = web_sys::Event::new("conclave-failed") {
            let _ = window().dispatch_event(&event);
        }
    }));
}

/// Keeps the crash report's description of the run up to date.
pub fn track_run(session: Session) {
    render_effect(move || {
        let time_ms = session.panel_tick().get() / 1_000;
        let text = session.setup().with(|setup| {
            let (algorithm, Scenario { nodes, seed, preset, .. }) = (setup.algorithm().id(), &setup.scenario);
            t!("notice-crash-context", algorithm, nodes = *nodes, seed = *seed, preset = *preset, ms = time_ms)
        });
        set_root_attribute("data-at", &time_ms.to_string());
        RUN_CONTEXT.set(text);
    });
}
