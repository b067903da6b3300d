//! The kinds of task that a worker runs. A task is a JavaScript object with a `kind` and that kind's own fields.

use js_sys::{Object, Reflect};
use wasm_bindgen::JsValue;

const KIND_FIELD: &str = "kind";

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum TaskKind {
    /// A batch of an experiment's trials.
    Trials,
    /// A round of the counterexample search.
    Search,
    /// A job of "Find my bug" or of a coding task's check.
    Script,
    Logs,
    /// An export in Share's Image tab.
    Image,
    /// The preview or the HTML in Share's Figure tab.
    Figure,
    /// A scenario in a documentation site. `npm/engine.mjs` sends it.
    Site,
}

impl TaskKind {
    fn name(self) -> &'static str {
        match self {
            TaskKind::Trials => "trials",
            TaskKind::Search => "search",
            TaskKind::Script => "script",
            TaskKind::Logs => "logs",
            TaskKind::Image => "image",
            TaskKind::Figure => "figure",
            TaskKind::Site => "site",
        }
    }

    pub fn of(task: &JsValue) -> Option<TaskKind> {
        let name = Reflect::get(task, &KIND_FIELD.into()).ok()?.as_string()?;
        let all = [Self::Trials, Self::Search, Self::Script, Self::Logs, Self::Image, Self::Figure, Self::Site];
        all.into_iter().find(|kind| kind.name() == name)
    }

    /// A task of this kind.
    pub fn with(self, fields: &[(&str, JsValue)]) -> JsValue {
        let task = js_object(fields);
        let _ = Reflect::set(&task, &KIND_FIELD.into(), &self.name().into());
        task
    }
}

pub(super) fn js_object(fields: &[(&str, JsValue)]) -> JsValue {
    let object = Object::new();
    for (name, value) in fields {
        let _ = Reflect::set(&object, &(*name).into(), value);
    }
    object.into()
}
