//! Keeps what the user types and chooses in the Share dialog, across its tabs and across a reload.

use crate::ui::browser::storage::{Area, storage_key};
use crate::ui::session::Session;
use conclave_state::share_choices::{Reach, ShareChoices};
use leptos::prelude::*;
use std::str::FromStr;

const STORAGE_KEY: &str = storage_key!("share");

#[derive(Clone, Copy)]
pub struct Choices {
    session: Session,
    stored: StoredValue<ShareChoices>,
}

impl Choices {
    pub fn provide(session: Session) {
        let stored = Area::Session.get(STORAGE_KEY).and_then(|text| ShareChoices::from_json(&text));
        provide_context(Choices { session, stored: StoredValue::new(stored.unwrap_or_default()) });
    }

    pub fn from_context() -> Choices {
        expect_context()
    }

    /// The value of a field that applies to every run.
    pub fn for_all_runs<T: Choice>(self, field: &'static str, default: T) -> RwSignal<T> {
        self.signal(Reach::AllRuns, field, default)
    }

    /// The value of a field that applies only to the current run.
    pub fn for_this_run<T: Choice>(self, field: &'static str, default: T) -> RwSignal<T> {
        self.signal(self.session.setup().with_untracked(|setup| Reach::run(&setup.scenario)), field, default)
    }

    fn signal<T: Choice>(self, reach: Reach, field: &'static str, default: T) -> RwSignal<T> {
        let stored = self.stored.with_value(|stored| stored.get(&reach, field)?.parse().ok());
        let value = RwSignal::new(stored.unwrap_or(default));
        // A default isn't stored, so that it can still follow the run.
        let is_initial = StoredValue::new(true);
        // A field may change just before its tab is removed, which would cancel an ordinary effect.
        ImmediateEffect::new_scoped(move || {
            let text = value.with(T::to_string);
            if !is_initial.get_value() {
                self.store(&reach, field, text);
            }
        });
        is_initial.set_value(false);
        value
    }

    fn store(self, reach: &Reach, field: &str, text: String) {
        self.stored.update_value(|stored| {
            stored.set(reach, field, text);
            Area::Session.set(STORAGE_KEY, &stored.to_json());
        });
    }
}

pub trait Choice: FromStr + ToString + Send + Sync + 'static {}

impl<T: FromStr + ToString + Send + Sync + 'static> Choice for T {}

/// A labeled drop-down list. `options` holds the ID and the name of each option.
#[component]
pub fn Select(
    label: &'static str,
    test_id: &'static str,
    options: Vec<(&'static str, &'static str)>,
    value: RwSignal<String>,
    #[prop(into, default = Signal::stored(false))] hidden: Signal<bool>,
) -> impl IntoView {
    let option = move |(id, name): (&'static str, &'static str)| {
        view! { <option value=id prop:selected=move || *value.read() == id>{name}</option> }
    };
    view! {
        <label class="field" class:gone=hidden>{label}
            <select class="pick" data-act=test_id on:change=move |event| value.set(event_target_value(&event))>
                {options.into_iter().map(option).collect_view()}
            </select>
        </label>
    }
}
