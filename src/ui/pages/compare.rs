//! The Compare page: two clusters that share a clock and the same faults, with metrics for each.

use super::lazy_dialogs::lazy_menu_and_shortcuts;
use crate::ui::app::open_panels::Panel;
use crate::ui::app::overlays::Overlays;
use crate::ui::compare::actions::CompareActionBar;
use crate::ui::compare::results_table::ResultsTable;
use crate::ui::compare::session_pair::{CompareRequest, SessionPair};
use crate::ui::compare::side_view::SideView;
use crate::ui::compare::url_sync;
use crate::ui::controls::fast_forward::fast_forward;
use crate::ui::controls::header::header;
use crate::ui::controls::playback::playback_controls;
use crate::ui::files::{alert_bar, drop_overlay};
use crate::ui::loading::chunk_macro::part;
use crate::ui::loading::lazy_chunks::{lazy, with_style};
use crate::ui::panels::toast::toast;
use crate::ui::piece::{Piece, held};
use crate::ui::routing::navigation::Alerts;
use crate::ui::session::Session;
use crate::ui::timeline::scrubber;
use conclave_engine::scenarios::comparison::{FAULT_SCHEDULES, FaultSchedule};
use conclave_formats::url::Comparison;
use conclave_text::messages::compare_page;
use conclave_text::t;
use leptos::prelude::*;

part! { compare: fn load_page(session: Session, request: CompareRequest) -> Piece { held(view! { <ComparePage session request/> }.into_any()) } }

/// The Compare page, loaded on demand.
pub fn lazy_compare_page(session: Session, request: CompareRequest) -> Piece {
    lazy(
        session,
        Box::new(|| true),
        Box::new(|| ()),
        Box::new(move |session| with_style("compare", Box::pin(load_page(session, request.clone())))),
    )
}

#[component]
fn ComparePage(session: Session, request: CompareRequest) -> impl IntoView {
    document().set_title(&t!("learn-tab-title", heading = t!("compare-title")));
    let (pair, warnings) = SessionPair::new(session, request);
    Alerts::from_context().page.update(|lines| lines.extend(warnings));
    url_sync::sync_url(pair);
    url_sync::copy_url_on_share(Overlays::from_context().share, pair);
    let on_plan_change = move |event| {
        if let Some(plan) = FaultSchedule::by_id(&event_target_value(&event)) {
            pair.restart(Comparison { schedule: Some(plan), ..pair.comparison.get_untracked() });
        }
    };
    // A shared link can bring its own faults instead of a preset plan.
    let custom_option = move || {
        let is_custom = pair.comparison.with(|comparison| comparison.schedule.is_none());
        is_custom.then(|| view! { <option value="">{t!("compare-scenario-from-link")}</option> })
    };
    let option =
        |plan: &FaultSchedule| view! { <option value=plan.id>{compare_page::scenario_label(plan.id)}</option> };
    let panels = Overlays::from_context().panels;
    let scrubber_row = move |side: usize| {
        let name = if side == 0 { t!("compare-overview-left") } else { t!("compare-overview-right") };
        let bar = scrubber(pair.sides[side]).with("aria-label", name);
        view! { <div class="band"><b>{move || pair.side_name(side)}</b>{bar.view()}</div> }
    };
    view! {
        {alert_bar().view()}
        {drop_overlay(session).view()}
        <div class="compare">
            <div class="compare-run" class:with-lanes=move || panels.is_open(Panel::Messages)>
                {header().view()}
                <main class="lanes-room">
                    <h1 class="sr">{t!("compare-title")}</h1>
                    <SideView pair side=0/>
                    <SideView pair side=1/>
                    {toast(session).view()}
                </main>
                <section class="compare-acts" aria-label=t!("compare-faults")>
                    <label class="field">
                        <span class="field-name">{t!("compare-scenario")}</span>
                        <select
                            class="pick"
                            data-act="Ordeal"
                            prop:value=move || pair.comparison.with(|comparison| comparison.schedule.map_or("", |plan| plan.id))
                            on:change=on_plan_change
                        >
                            {custom_option}
                            {FAULT_SCHEDULES.iter().map(option).collect_view()}
                        </select>
                    </label>
                    <CompareActionBar pair/>
                </section>
                <section class="compare-time" aria-label=t!("compare-playback")>
                    <div class="trans">{playback_controls(session).view()}</div>
                    <div class="bands">{scrubber_row(0)}{scrubber_row(1)}</div>
                    {fast_forward(pair.sides.to_vec()).view()}
                </section>
            </div>
            <ResultsTable pair/>
        </div>
        {lazy_menu_and_shortcuts(session).view()}
    }
    .into_any()
}
