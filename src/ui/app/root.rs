//! The root component, which starts the router once the first catalogs have loaded.

use super::router;
use crate::ui::browser::loading::catalogs;
use crate::ui::browser::scope::spawn;
use crate::ui::browser::storage::leave_guard;
use crate::ui::session::undo::provide_edit_history;
use leptos::html;
use leptos::prelude::*;

#[component]
pub fn App() -> impl IntoView {
    provide_edit_history();
    leave_guard::install();
    let container = NodeRef::<html::Div>::new();
    spawn(async move {
        if catalogs::load_startup().await.is_err() {
            // Without a catalog there is no text for the error. src/js/boot has its own.
            let _ = web_sys::Event::new("conclave-load-failed").map(|event| window().dispatch_event(&event));
        } else if let Some(container) = container.get_untracked() {
            router::start(container.into());
        }
    });
    view! { <div class="held" node_ref=container></div> }
}
