//! What an embed shows, and how it reports problems.

use super::incremental_seek::IncrementalSeek;
use crate::ui::browser::host_messages::post_event;
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::session::Session;
use conclave_engine::sim::Micros;
use conclave_formats::embed::Event;
use conclave_formats::url::{AppRoute, RouteError, ViewOptions};
use conclave_text::t;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;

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
    session: Session,
    content: RwSignal<Content>,
    view: StoredValue<ViewOptions>,
    asks_for_loop: bool,
    /// Whether the host is the custom element. It logs problems itself, with the names of its attributes.
    is_in_element: bool,
    seek: IncrementalSeek,
    size: RwSignal<(f64, f64)>,
}

impl Embed {
    /// An embed that is waiting for its run.
    pub fn new(session: Session, route: &AppRoute, is_in_element: bool) -> Embed {
        let size = RwSignal::new(frame_size());
        add_window_listener("resize", move || size.set_if_changed(frame_size()));
        Embed {
            session,
            content: RwSignal::new(Content::Waiting),
            view: StoredValue::new(route.view.clone()),
            asks_for_loop: route.view.looping || route.errors.contains(&RouteError::LoopWithoutStop),
            is_in_element,
            seek: IncrementalSeek::new(session),
            size,
        }
    }

    pub fn session(&self) -> Session {
        self.session
    }

    pub fn content(&self) -> Content {
        self.content.get()
    }

    /// The options in the iframe's URL.
    pub fn view(&self) -> ViewOptions {
        self.view.get_value()
    }

    /// Whether the URL has `loop=1`. `view` drops it without a `stop`, which a figure or a file's `until` replaces.
    pub fn asks_for_loop(&self) -> bool {
        self.asks_for_loop
    }

    pub fn seek(&self) -> IncrementalSeek {
        self.seek
    }

    /// The iframe's width and height.
    pub fn size(&self) -> (f64, f64) {
        self.size.get()
    }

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

    /// Removes the player or the figure.
    pub fn clear(&self) {
        self.content.set(Content::Waiting);
    }

    /// Shows the session's run in the player. A player with the same stop time stays in place.
    pub fn show_player(&self, stop: Option<Micros>) {
        if !self.content.with_untracked(|content| matches!(content, Content::Run { stop: shown } if *shown == stop)) {
            self.content.set(Content::Run { stop });
        }
    }

    pub fn show_figure(&self, figure: ViewFn) {
        self.content.set(Content::Figure(figure));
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

fn frame_size() -> (f64, f64) {
    let dimension = |value: Result<JsValue, JsValue>| value.ok().and_then(|value| value.as_f64()).unwrap_or(0.0);
    (dimension(window().inner_width()), dimension(window().inner_height()))
}
