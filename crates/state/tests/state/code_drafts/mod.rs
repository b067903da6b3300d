//! Tests of the code drafts, with a stand-in for the storage of several tabs.

mod backup;
mod one_tab;
mod two_tabs;

use conclave_state::code_drafts::{Draft, Storage};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

type Items = BTreeMap<String, String>;

#[derive(Default)]
struct Tab {
    shared: Rc<RefCell<Items>>,
    unsaved: RefCell<Items>,
    is_full: Cell<bool>,
}

impl Tab {
    fn pair() -> (Tab, Tab) {
        let tab = Tab::default();
        (Tab { shared: tab.shared.clone(), ..Tab::default() }, tab)
    }

    /// A tab with the storage that an earlier release wrote.
    fn from_release() -> Tab {
        let json = include_str!("../../../../../tests/compat/fixtures/f00c62f/browser/local-storage.json");
        let items: Items = serde_json::from_str(json).expect("a JSON object");
        let items = items.into_iter().map(|(key, value)| (key.replacen("conclave.", "", 1), value)).collect();
        Tab { shared: Rc::new(RefCell::new(items)), ..Tab::default() }
    }

    fn open_task(&self) -> Draft {
        Draft::saved_or_new(self, "bug-2", "starter")
    }

    fn edit_task(&self, text: &str) -> Draft {
        let mut draft = self.open_task();
        draft.set_text(self, text.into());
        draft
    }
}

impl Storage for Tab {
    fn saved(&self, key: &str) -> Option<String> {
        self.shared.borrow().get(key).cloned()
    }

    fn unsaved(&self, key: &str) -> Option<String> {
        self.unsaved.borrow().get(key).cloned()
    }

    fn write(&self, key: &str, value: &str) -> bool {
        self.unsaved.borrow_mut().remove(key);
        let items = if self.is_full.get() { &self.unsaved } else { &*self.shared };
        items.borrow_mut().insert(key.into(), value.into());
        !self.is_full.get()
    }

    fn remove(&self, key: &str) {
        self.shared.borrow_mut().remove(key);
        self.unsaved.borrow_mut().remove(key);
    }

    fn keys_after(&self, prefix: &str) -> Vec<String> {
        let (shared, unsaved) = (self.shared.borrow(), self.unsaved.borrow());
        shared.keys().chain(unsaved.keys()).filter_map(|key| key.strip_prefix(prefix)).map(String::from).collect()
    }
}
