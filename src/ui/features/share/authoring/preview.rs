//! The preview: the `<leader-election>` element with a recording of the draft, as readers will get it.
//!
//! The preview shows the session's current moment. While it plays, the session follows it instead. A series of
//! steps has its own captions, and leaves the session where it is.

use super::draft::Draft;
use super::figure_job::{FigureJob, RecordedFigure};
use crate::ui::browser::dom;
use crate::ui::browser::history::app_base_url;
use crate::ui::browser::listeners::add_listener;
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::browser::scope::Scope;
use crate::ui::features::share::background::{Background, JobProgress};
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_text::t;
use js_sys::{Function, Reflect};
use leptos::html;
use leptos::prelude::*;
use std::ops::Range;
use wasm_bindgen::prelude::*;
use web_sys::{Element, Event};

/// The attributes that describe the run.
const RUN_ATTRIBUTES: [&str; 3] = ["link", "start", "recording"];

/// What is known about the element.
#[derive(Clone, Default)]
struct ElementState {
    /// The scenario file that it was last given.
    text: String,
    /// The time from which that was recorded, if it isn't the default.
    start: Option<Micros>,
    /// The recorded times before the branch point.
    span: Range<Micros>,
    is_loading: bool,
    is_playing: bool,
    /// Whether it should play its story from the start, instead of showing the current moment.
    should_play: bool,
}

#[derive(Clone, Copy)]
pub struct Preview {
    draft: Draft,
    container: NodeRef<html::Div>,
    /// It joins the page with its first recording, because it reports an error if it has no run.
    element: StoredValue<Option<Element>, LocalStorage>,
    text: Memo<String>,
    state: StoredValue<ElementState>,
    background: Background,
    /// The scenario file that is being recorded.
    recording: RwSignal<Option<String>>,
    /// Why there is no preview, or what is wrong with the figure.
    problem: RwSignal<String>,
    /// Whether the element last said that it plays.
    is_moving: RwSignal<bool>,
}

impl Preview {
    pub fn new(draft: Draft) -> Preview {
        Preview {
            draft,
            container: NodeRef::new(),
            element: StoredValue::new_local(None),
            text: draft.text(),
            state: StoredValue::new(ElementState::default()),
            background: Background::new(draft.session()),
            recording: RwSignal::new(None),
            problem: RwSignal::new(String::new()),
            is_moving: RwSignal::new(false),
        }
    }

    /// Whether there can be a preview. The offline page lacks the element's script.
    pub fn is_available() -> bool {
        !app_base_url().starts_with("file:")
    }

    /// Moves the session and the preview to this time, or to the figure's end if that is earlier.
    pub fn go_to(self, at: Micros) {
        let at = untrack(|| self.draft.until()).map_or(at, |until| at.min(until));
        self.draft.session().seek_bounded(SeekTarget::At(at));
        self.show_moment();
    }

    /// Stops the preview at the session's current moment.
    pub fn show_moment(self) {
        self.state.update_value(|state| (state.should_play, state.is_playing) = (false, false));
        self.update();
    }

    pub fn play_from_start(self) {
        self.state.update_value(|state| state.should_play = true);
        self.update();
    }

    pub fn is_moving(self) -> bool {
        self.is_moving.get()
    }

    pub fn pause(self) {
        self.call("pause", &JsValue::UNDEFINED);
    }

    fn element(self) -> Option<Element> {
        self.element.get_value()
    }

    /// Brings the element up to date. After a new recording, its `ready` event leads back here.
    fn update(self) {
        let (text, state) = (self.text.get_untracked(), self.state.get_value());
        let is_recording = self.recording.with_untracked(|recording| recording.as_ref() == Some(&text));
        if self.element().is_none() || state.is_loading || is_recording || self.draft.session().is_working() {
            return;
        }
        let moment = untrack(|| self.draft.moment());
        let has_steps = untrack(|| self.draft.ends_in_steps());
        let is_at_end = untrack(|| self.draft.until()).is_some_and(|until| moment >= until);
        // The author may look at a moment that the story leaves out.
        let wanted = (!has_steps && !is_at_end && !state.should_play).then_some(moment);
        let has_wanted = state.start == wanted || wanted.is_some_and(|moment| state.span.contains(&moment));
        if state.text != text || !has_wanted {
            return self.record(FigureJob { text, site: String::new(), moment: wanted });
        }
        self.background.cancel();
        self.recording.set_if_changed(None);
        let seek = |at: Micros| self.call("seek", &(at as f64 / MILLISECOND as f64).into());
        if state.should_play {
            self.state.update_value(|state| state.should_play = false);
            seek(state.span.start);
            self.call("play", &JsValue::UNDEFINED);
        } else {
            self.pause();
            if !has_steps {
                seek(moment);
            }
        }
    }

    fn record(self, job: FigureJob) {
        let text = job.text.clone();
        self.recording.set(Some(text.clone()));
        self.background.start(job, move |figure| {
            self.recording.set(None);
            match figure {
                Ok(figure) => self.show(text, figure),
                Err(error) => self.problem.set(error.0),
            }
        });
    }

    /// Gives the element a new run.
    fn show(self, text: String, figure: RecordedFigure) {
        let Some((element, container)) = self.element().zip(self.container.get_untracked()) else { return };
        let RecordedFigure { attributes, start, span, warning, .. } = figure;
        self.problem.set(warning);
        self.state.update_value(|it| (it.text, it.start, it.span, it.is_loading) = (text, start, span, true));
        for name in RUN_ATTRIBUTES {
            let _ = match attributes.iter().find(|(known, _)| known == name) {
                Some((_, value)) => element.set_attribute(name, value),
                None => element.remove_attribute(name),
            };
        }
        if !element.is_connected() {
            let _ = container.append_child(&element);
        }
    }

    fn receive(self, event: &Event) {
        let detail = Reflect::get(event, &"detail".into()).unwrap_or_default();
        let field = |name: &str| Reflect::get(&detail, &name.into()).unwrap_or_default();
        let was_playing = self.state.with_value(|state| state.is_playing && !state.is_loading);
        if let Some(ms) = field("ms").as_f64().filter(|_| was_playing && !untrack(|| self.draft.ends_in_steps())) {
            self.draft.session().seek_bounded(SeekTarget::At(ms as Micros * MILLISECOND));
        }
        match event.type_().as_str() {
            "ready" => {
                self.is_moving.set(false);
                self.state.update_value(|state| (state.is_loading, state.is_playing) = (false, false));
                self.update();
            }
            "error" => self.state.update_value(|state| state.is_loading = false),
            "statechange" => {
                let is_playing = field("playing").is_truthy();
                self.state.update_value(|state| state.is_playing = is_playing);
                self.is_moving.set(is_playing);
            }
            _ => {}
        }
    }

    /// Calls a method of the element, unless its script is still loading.
    fn call(self, method: &str, argument: &JsValue) {
        let Some(element) = self.element() else { return };
        if let Ok(method) = Reflect::get(&element, &method.into()).and_then(JsCast::dyn_into::<Function>) {
            let _ = method.call1(&element, argument);
        }
    }

    /// Creates the element, and loads the script that defines it.
    fn create_element(self) -> Result<(), JsValue> {
        let element = document().create_element("leader-election")?;
        element.set_attribute("autoplay", "false")?;
        element.set_attribute("theme", "page")?;
        for event in ["ready", "error", "statechange", "time"] {
            add_listener(&element, event, move |event: Event| self.receive(&event));
        }
        self.element.set_value(Some(element));
        if let (None, Some(head)) = (dom::query("script[src='embed.js']"), dom::query("head")) {
            let script = document().create_element("script")?;
            script.set_attribute("src", "embed.js")?;
            head.append_child(&script)?;
        }
        Ok(())
    }
}

#[component]
pub fn PreviewFrame(preview: Preview) -> impl IntoView {
    let scope = Scope::current();
    let is_working = Memo::new(move |_| preview.draft.session().work_progress().read().is_some());
    Effect::new(move |_| {
        preview.text.track();
        if !Preview::is_available() {
            return preview.problem.set(t!("share-no-preview").into());
        }
        if preview.element().is_none() {
            scope.run(|| preview.create_element());
        }
        untrack(|| preview.update());
    });
    // A distant moment is reached later than it was chosen.
    Effect::new(move |_| {
        if !is_working.get() && !preview.state.read_value().is_playing {
            untrack(|| preview.update());
        }
    });
    view! {
        <div class="author-preview" role="group" aria-label=t!("share-preview")>
            <div node_ref=preview.container></div>
            <Show when=move || preview.recording.read().is_some()><JobProgress/></Show>
            <p class="hint" class:gone=move || preview.problem.with(String::is_empty)>{preview.problem}</p>
        </div>
    }
}
