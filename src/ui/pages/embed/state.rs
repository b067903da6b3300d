//! What an embed shows, and how it reports problems.

use crate::ui::browser::host_messages::post_event;
use crate::ui::session::Session;
use conclave_engine::sim::Micros;
use conclave_formats::embed::Event;
use conclave_formats::url::ViewOptions;
use conclave_text::t;
use leptos::prelude::*;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = console, js_name = error)]
    fn console_error(message: &str);

    #[wasm_bindgen(js_namespace = console, js_name = warn)]
    fn console_warn(message: &str);
}

#[derive(Clone)]
pub enum Content {
    /// The run hasn't arrived yet. The session holds a placeholder, which is never played, drawn or announced.
    Waiting,
    Failed(String),
    /// `stop` is the URL's stop time, or else the file's `until`.
    Run {
        stop: Option<Micros>,
    },
    Figure(ViewFn),
}

#[derive(Clone, Copy)]
pub struct Embed {
    pub session: Session,
    pub content: RwSignal<Content>,
    /// The options in the iframe's URL.
    pub view: StoredValue<ViewOptions>,
    /// Whether the URL has `loop=1`. `view` drops it if there is no `stop`, which a figure or a file's `until` replaces.
    pub asks_for_loop: bool,
    /// Whether the host is the custom element. It logs problems itself, with the names of its attributes.
    pub is_in_element: bool,
    /// The iframe's width and height.
    pub size: RwSignal<(f64, f64)>,
}

impl Embed {
    pub fn has_run(&self) -> bool {
        self.content.with(|content| matches!(content, Content::Run { .. } | Content::Figure(_)))
    }

    pub fn is_player(&self) -> bool {
        self.content.with_untracked(|content| matches!(content, Content::Run { .. }))
    }

    pub fn is_figure(&self) -> bool {
        self.content.with_untracked(|content| matches!(content, Content::Figure(_)))
    }

    pub fn title(&self) -> String {
        let session = self.session;
        let default_title = session.setup().with(|setup| {
            if !setup.scenario.title.is_empty() {
                return setup.scenario.title.clone();
            }
            let algorithm = session.words().algorithm_name(setup.algorithm().id());
            t!("settings-cluster-summary", algorithm, nodes = setup.scenario.nodes)
        });
        self.view.with_value(|view| view.caption.clone()).unwrap_or(default_title) + &session.disabled_rules_suffix()
    }

    /// Reports a run that can't be opened. The error stays on screen, unless an earlier run is still there.
    pub fn fail(&self, reason: String) {
        if untrack(|| self.has_run()) {
            return post_event(&Event::Error { message: t!("embed-load-failed", reason) });
        }
        if !self.is_in_element {
            console_error(&format!("Conclave: {reason}"));
        }
        post_event(&Event::Error { message: reason.clone() });
        self.content.set(Content::Failed(reason));
    }

    /// Reports a problem that doesn't prevent the run, such as an invalid option.
    pub fn warn(&self, message: String) {
        if !self.is_in_element {
            console_warn(&format!("Conclave: {message}"));
        }
        post_event(&Event::Warning { message });
    }
}
