//! Play's action bar on a phone: pause, Undo, the two likeliest actions and More.

use super::fault_bar::{FaultButton, FaultButtons, buttons_with_write, describe_undo, has_cut_link};
use super::node_actions::ButtonAction;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::action_bar::{ActionBar, BarButton, ButtonState};
use crate::ui::widgets::playback_buttons::PlayButton;
use conclave_text::t;
use leptos::prelude::*;

/// The buttons that write. There are two while two leaders accept writes, the older leader's first.
fn write_buttons(session: Session) -> Vec<FaultButton> {
    if session.with_sim(|sim| sim.replicates_writes()) {
        return buttons_with_write(session).into_iter().filter(|it| !FaultButton::DEFAULTS.contains(it)).collect();
    }
    let has_board = Overlays::from_context().panels.has_board.get();
    if has_board { vec![FaultButton::Node(ButtonAction::Write)] } else { Vec::new() }
}

fn likeliest_buttons(session: Session) -> Vec<FaultButton> {
    let [crash, _, network] = FaultButton::DEFAULTS;
    match write_buttons(session).first() {
        Some(&write) if has_cut_link(session) => vec![network, write],
        Some(&write) => vec![crash, write],
        None => vec![crash, network],
    }
}

/// The buttons of a laptop's bar that this one has no room for.
pub fn omitted_buttons(session: Session) -> Vec<FaultButton> {
    let shown = likeliest_buttons(session);
    write_buttons(session).into_iter().chain(FaultButton::DEFAULTS).filter(|it| !shown.contains(it)).collect()
}

#[component]
pub fn PhoneBar(session: Session) -> impl IntoView {
    let last_action = Signal::derive(move || describe_undo(session).unwrap_or_default());
    let undo = Signal::derive(move || ButtonState {
        is_enabled: !last_action.read().is_empty(),
        ..ButtonState::new(t!("controls-undo"), None)
    });
    let shown = Memo::new(move |_| {
        session.selected().track();
        session.panel_tick().track();
        likeliest_buttons(session)
    });
    view! {
        <ActionBar last_action>
            <PlayButton playing=session.playing() on_toggle=Callback::new(move |()| session.toggle_playback())/>
            <BarButton state=undo on_press=Callback::new(move |()| session.undo())/>
            <FaultButtons session shown/>
        </ActionBar>
    }
}
