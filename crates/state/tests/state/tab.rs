//! A stand-in for the storage of several tabs.

use conclave_state::work_storage::Storage;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

pub type Items = BTreeMap<String, String>;

#[derive(Default)]
pub struct Tab {
    pub shared: Rc<RefCell<Items>>,
    pub unsaved: RefCell<Items>,
    pub is_full: Cell<bool>,
}

impl Tab {
    pub fn pair() -> (Tab, Tab) {
        let tab = Tab::default();
        (Tab { shared: tab.shared.clone(), ..Tab::default() }, tab)
    }

    /// A tab with the storage that an earlier release wrote.
    pub fn from_release() -> Tab {
        let json = include_str!("../../../../tests/compat/fixtures/f00c62f/browser/local-storage.json");
        let items: Items = serde_json::from_str(json).expect("a JSON object");
        let items = items.into_iter().map(|(key, value)| (key.replacen("conclave.", "", 1), value)).collect();
        Tab { shared: Rc::new(RefCell::new(items)), ..Tab::default() }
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
