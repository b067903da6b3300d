//! The live pseudocode panel: its loader and what each page lets the user do in it.

mod lines;
mod panel;
mod trace;

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::session::Session;
use leptos::prelude::*;
use panel::PseudocodePanel;

/// What the user may do in the pseudocode.
#[derive(Clone, Copy)]
pub struct PseudocodeAccess {
    /// Whether clicking a line moves the run to that line's next execution.
    pub can_seek: Signal<bool>,
    pub can_disable_rules: Signal<bool>,
    /// Called before the panel moves or changes the run.
    pub on_take_control: Option<Callback<()>>,
}

impl PseudocodeAccess {
    pub fn fixed(can_seek: bool, can_disable_rules: bool) -> PseudocodeAccess {
        PseudocodeAccess {
            can_seek: can_seek.into(),
            can_disable_rules: can_disable_rules.into(),
            on_take_control: None,
        }
    }
}

#[component]
pub fn LazyPseudocode(session: Session, access: PseudocodeAccess) -> impl IntoView {
    view! { <Lazy load=move || load_panel(session, access)/> }
}

chunk! { pseudocode:
    fn load_panel(session: Session, access: PseudocodeAccess) -> ViewFn {
        // Custom code has no pseudocode.
        ViewFn::from(move || view! { <Show when=move || !session.has_code()><PseudocodePanel session access/></Show> })
    }
}
