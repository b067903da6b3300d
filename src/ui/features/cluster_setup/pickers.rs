//! The buttons that open the menus for the algorithm, the cluster and the timeout.

use crate::ui::session::Session;
use crate::ui::widgets::menu_button::{Menu, MenuButton};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn Pickers(session: Session) -> impl IntoView {
    let cluster = Signal::derive(move || cluster_label(session));
    view! {
        <div class="pickers">
            <AlgorithmPicker session/>
            <MenuButton menu=Menu::Cluster label=cluster class="picker"/>
            <Show when=move || has_timeout(session)><MenuButton menu=Menu::Timeout label=t!("timeout-picker") class="picker"/></Show>
        </div>
    }
}

#[component]
pub fn AlgorithmPicker(session: Session) -> impl IntoView {
    let algorithm = Signal::derive(move || {
        let (id, preset) = session.setup().with(|setup| (setup.algorithm().id(), setup.scenario.preset));
        session.words().preset_algorithm_name(id, preset)
    });
    view! { <Show when=move || !session.has_code()><MenuButton menu=Menu::Algorithm label=algorithm class="picker"/></Show> }
}

/// Such as "5 nodes" or "3 regions".
pub fn cluster_label(session: Session) -> String {
    session.setup().with(|setup| match setup.scenario.labels.regions.len() {
        0 | 1 => t!("settings-node-count", count = setup.scenario.nodes),
        count => t!("settings-region-count", count),
    })
}

pub fn has_timeout(session: Session) -> bool {
    session.setup().with(|setup| !setup.scenario.is_single_decree()) && !session.has_code()
}
