//! The action bar's More menu. In Play on a phone, it also has the timeline, the settings and the panels.

use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::media::is_play_on_phone;
use crate::ui::features::answers::load_answers;
use crate::ui::features::cluster_setup::election_cases::LazyElectionCases;
use crate::ui::features::cluster_setup::pickers::{cluster_label, has_timeout};
use crate::ui::features::faults::fault_bar::{FaultButton, describe_undo, has_cut_link};
use crate::ui::features::faults::more_items::more_sections;
use crate::ui::features::faults::node_actions::{ButtonAction, status_of};
use crate::ui::features::faults::phone_bar::omitted_buttons;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::side_panel::tabs::tab_items;
use crate::ui::features::stage::{StageLegend, StageSignals};
use crate::ui::features::timeline::Scrubber;
use crate::ui::features::timeline::timeline_bar::TimelineBar;
use crate::ui::session::Session;
use crate::ui::widgets::menu::{ButtonMenu, disabled_item, item};
use crate::ui::widgets::menu_button::Menu;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn MoreMenu(session: Session) -> impl IntoView {
    let content = move || {
        if is_play_on_phone() {
            return view! { <MoreSheet session/> }.into_any();
        }
        more_sections(session).into_any()
    };
    view! {
        <ButtonMenu menu=Menu::More label=t!("controls-more") class="more-menu">{content()}</ButtonMenu>
        <ButtonMenu menu=Menu::Legend label=t!("legend-title")>
            {use_context::<StageSignals>().map(|signals| view! { <StageLegend signals/> })}
        </ButtonMenu>
    }
}

#[component]
fn MoreSheet(session: Session) -> impl IntoView {
    // The run goes on behind the sheet, and its timeline can move to another state.
    let situation = Memo::new(move |_| {
        session.panel_tick().track();
        let statuses: Vec<_> = session.with_sim(|sim| sim.topology().all().map(|it| status_of(sim, it)).collect());
        let target = ButtonAction::CrashOrRestart.target(session);
        (statuses, target, session.leader(), has_cut_link(session), describe_undo(session), omitted_buttons(session))
    });
    let first_items = move || situation.with(|(.., buttons)| untrack(|| first_items(session, buttons)));
    let sections = move || situation.with(|_| untrack(|| more_sections(session)));
    view! {
        <TimelineBar session><Scrubber session numbers_rows=true/></TimelineBar>
        <LazyElectionCases session/>
        <div class="menu-section">{first_items}</div>
        {sections}
        <Lazy load=move || load_answers(session)/>
    }
}

fn first_items(session: Session, buttons: &[FaultButton]) -> Vec<AnyView> {
    let overlays = Overlays::from_context();
    let action = |&button: &FaultButton| {
        let state = button.state(session);
        if !state.is_enabled {
            return disabled_item(state.text);
        }
        item(state.text, state.shortcut, move || button.press(session, overlays))
    };
    let opens = |label: String, menu: Menu| item(label, None, move || overlays.menu.set(Some(menu)));
    let mut items: Vec<_> = buttons.iter().map(action).collect();
    items.push(opens(cluster_label(session), Menu::Cluster));
    if has_timeout(session) {
        items.push(opens(t!("timeout-picker").into(), Menu::Timeout));
    }
    items.extend(tab_items());
    items.push(opens(t!("legend-title").into(), Menu::Legend));
    items
}
