//! Keeps the versions of an answer or a new exercise in storage. `conclave_state::unfinished` makes the decisions.

use crate::ui::browser::storage::{Area, saved_work, storage_key};
use conclave_state::unfinished::{TabVersion, Versions, Work};
use conclave_text::t;
use leptos::prelude::*;

/// Starts the key of each list of versions.
pub const KEY_PREFIX: &str = storage_key!("exercise.");
/// Starts the session storage key of the version that this tab shows. The list's key follows it.
const TAB_KEY_PREFIX: &str = storage_key!("shown:");

pub struct KeptWork<T> {
    key: StoredValue<String>,
    tab: RwSignal<TabVersion<T>>,
}

impl<T> Clone for KeptWork<T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T> Copy for KeptWork<T> {}

impl<T: Work + Send + Sync + 'static> KeptWork<T> {
    pub fn open(key: String) -> Self {
        let stored = Area::Session.get(&[TAB_KEY_PREFIX, &key].concat());
        // Without a list, the work has been deleted.
        let stored = stored.filter(|_| saved_work::read(&key).is_some());
        let tab = TabVersion::open(stored.as_deref(), &Versions::parse(saved_work::copies(&key)));
        KeptWork { key: StoredValue::new(key), tab: RwSignal::new(tab) }
    }

    pub fn current(self) -> Option<T> {
        self.tab.with(|tab| tab.work().cloned())
    }

    pub fn set_aside(self) {
        self.tab.update(TabVersion::set_aside);
    }

    /// `work` is `None` if the page is untouched.
    pub fn save(self, work: Option<T>) {
        if work.is_none() && untrack(|| self.current()).is_none() {
            return;
        }
        let key = self.key.get_value();
        let before = self.versions();
        let mut versions = before.clone();
        self.tab.update(|tab| tab.save(&mut versions, work));
        // The list has the work, so nothing is lost if this fails.
        let tab_key = [TAB_KEY_PREFIX, &key].concat();
        if !Area::Session.set(&tab_key, &self.tab.with_untracked(TabVersion::to_json)) {
            Area::Session.remove(&tab_key);
        }
        match versions.serialize() {
            text if text.is_empty() => saved_work::remove(&key),
            text if versions != before => _ = saved_work::write(&key, &text),
            _ => {}
        }
    }

    fn versions(self) -> Versions<T> {
        Versions::parse(saved_work::copies(&self.key.read_value()))
    }

    /// Warns while storage rejects the work, and lists its other versions under `heading`.
    pub fn render_status(self, heading: &'static str, describe: fn(&T) -> String, on_open: Callback<T>) -> AnyView {
        let is_unsaved = move || {
            saved_work::track(KEY_PREFIX);
            saved_work::unsaved(&self.key.read_value()).is_some()
        };
        let others = Memo::new(move |_| {
            saved_work::track(KEY_PREFIX);
            let tab = self.tab.read();
            self.versions().newest_first().filter(|work| !tab.shows(work)).cloned().collect::<Vec<T>>()
        });
        let render_version = move |work: T| {
            let label = describe(&work);
            view! { <li><button class="linkish" on:click=move |_| on_open.run(work.clone())>{label}</button></li> }
        };
        view! {
            <Show when=is_unsaved><p class="feedback" data-right="false" role="alert">{t!("exercise-not-saved")}</p></Show>
            <Show when=move || !others.read().is_empty()>
                <section class="other-versions" aria-label=heading>
                    <h2>{heading}</h2>
                    <ul class="bullets">{move || others.get().into_iter().map(render_version).collect_view()}</ul>
                </section>
            </Show>
        }
        .into_any()
    }
}
