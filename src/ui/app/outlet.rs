//! Mounts one page at a time. Each page has its own reactive owner, whose cleanup ends everything that the page started.

use crate::ui::browser::listeners::add_capturing_listener;
use crate::ui::browser::scope::Scope;
use leptos::prelude::*;
use leptos::tachys::view::any_view::AnyViewState;
use web_sys::{Element, Event};

#[derive(Clone, Copy)]
pub struct Outlet {
    container: StoredValue<Element, LocalStorage>,
    /// The page's owner, which exists while the page is still loading.
    owner: StoredValue<Owner>,
    view: StoredValue<Option<AnyViewState>, LocalStorage>,
}

impl Outlet {
    pub fn new(container: Element) -> Outlet {
        Outlet {
            container: StoredValue::new_local(container),
            owner: StoredValue::new(Owner::new()),
            view: StoredValue::new_local(None),
        }
    }

    pub fn has_page(self) -> bool {
        self.view.with_value(Option::is_some)
    }

    /// Removes the page, or stops loading it.
    pub fn clear(self) {
        let owner = self.owner.get_value();
        // Removing a field commits its text, and the page would then overwrite the new URL.
        owner.with(|| add_capturing_listener(&window(), "change", |event: Event| event.stop_propagation()));
        // Removing the focused element fires other events, whose handlers still need the signals.
        let mut view = self.view.write_value().take();
        view.iter_mut().for_each(Mountable::unmount);
        owner.cleanup();
        // An owner keeps its contexts after a cleanup, so the next page needs a new one.
        self.owner.set_value(Owner::new());
    }

    /// Loads `page` and mounts it in the empty outlet.
    pub fn show(self, page: impl Future<Output = ViewFn> + 'static) {
        self.owner.get_value().with(Scope::current).spawn(async move {
            let mut view = page.await.run().build();
            view.mount(&self.container.get_value(), None);
            self.view.set_value(Some(view));
        });
    }
}
