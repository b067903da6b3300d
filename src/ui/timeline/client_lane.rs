//! Lazy loading of the timeline's client lane.

use crate::ui::loading::chunk_macro::part;
use crate::ui::loading::lazy_chunks::{ElementFuture, lazy, rules};
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use conclave_render::timeline::client_lane::CLIENT_LANE;
use conclave_render::timeline::client_lane_registry::register_client_lane;
use leptos::prelude::*;

/// Loads the client lane's renderer after the first client request. If loading fails, the lane is omitted.
pub fn lazy_client_lane(session: Session, is_visible: impl Fn() -> bool + 'static) -> Piece {
    let load_failed = StoredValue::new(false);
    let is_needed = move || {
        session.panel_tick.track();
        !load_failed.get_value() && session.has_client_requests() && is_visible()
    };
    let make = |session| -> ElementFuture {
        Box::pin(async move {
            // Only the full engine records the results of reads.
            rules().await?;
            load_client_lane(session).await
        })
    };
    lazy(session, Box::new(is_needed), Box::new(move || load_failed.set_value(true)), Box::new(make))
}

part! { clients:
    fn load_client_lane(session: Session) -> Piece {
        session.switch_to_full_engine();
        register_client_lane(CLIENT_LANE);
        // Force a repaint, in case playback is paused.
        session.panel_tick.update(|_| ());
        html("div", "held")
    }
}
