//! The buttons above the headline that name the algorithm and the cluster, and open their menus.

use crate::ui::session::Session;
use crate::ui::widgets::menu_button::{Menu, MenuButton};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn Pickers(session: Session) -> impl IntoView {
    let algorithm = Signal::derive(move || {
        let (id, preset) = session.setup().with(|setup| (setup.algorithm().id(), setup.scenario.preset));
        t!("settings-algorithm-picker", algorithm = session.words().preset_algorithm_name(id, preset))
    });
    let cluster = Signal::derive(move || {
        session.setup().with(|setup| match setup.scenario.labels.regions.len() {
            0 | 1 => t!("settings-node-count", count = setup.scenario.nodes),
            count => t!("settings-region-count", count),
        })
    });
    view! {
        <div class="pickers">
            <Show when=move || !session.has_code()><MenuButton menu=Menu::Algorithm label=algorithm class="picker"/></Show>
            <MenuButton menu=Menu::Cluster label=cluster class="picker"/>
        </div>
    }
}
