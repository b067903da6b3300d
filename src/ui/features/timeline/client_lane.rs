//! Lazy loading of the timeline's client lane.

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::session::Session;
use conclave_render::timeline::{CLIENT_LANE, register_client_lane};
use leptos::prelude::*;

/// Loads the timeline's lane for client requests after the first one. If loading fails, the lane is omitted.
#[component]
pub fn LazyClientLane(session: Session, is_visible: Signal<bool>) -> impl IntoView {
    let load_failed = StoredValue::new(false);
    let when = Signal::derive(move || {
        session.panel_tick().track();
        !load_failed.get_value() && session.has_client_requests() && is_visible.get()
    });
    let on_error = Callback::new(move |()| load_failed.set_value(true));
    view! { <Lazy when on_error load=move || load_client_lane(session)/> }
}

chunk! { clients:
    /// Registers the painter for the timeline's client lane. Returns an empty view, as the lane is on a canvas.
    fn load_client_lane(session: Session) -> ViewFn {
        register_client_lane(CLIENT_LANE);
        // Force a repaint, in case playback is paused.
        session.panel_tick().notify();
        ViewFn::default()
    }
}
