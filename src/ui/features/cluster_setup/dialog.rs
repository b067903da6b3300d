//! The setup dialog. Nothing changes until the user restarts the run with it.

use super::draft::Draft;
use super::timing_status::{TimingNote, check_timing};
use super::{sections, service};
use crate::ui::browser::dom::{focus, query};
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::reactive::render_effect;
use crate::ui::browser::storage::storage_key;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::session::setup_changes::start_run;
use crate::ui::widgets::dialog::Dialog;
use conclave_formats::ClusterForm;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::SubmitEvent;

#[component]
pub fn ClusterDialog(session: Session) -> impl IntoView {
    let open = Overlays::from_context().cluster;
    let draft = session.setup().with_untracked(|setup| Draft::new(setup, storage_key!("cluster-form")));
    render_effect(move || drop(draft.start_from(session.setup().with(ClusterForm::new))));
    draft.keep(Vec::new);
    let was_rejected = RwSignal::new(false);
    let on_submit = move |event: SubmitEvent| {
        event.prevent_default();
        let result = draft.result.get_untracked();
        was_rejected.set(result.is_err());
        let Ok(setup) = result else { return focus(query(".cluster-form [aria-invalid=true]")) };
        open.set(false);
        draft.forget();
        start_run(session, move |_| {
            session.set_playing(!prefers_reduced_motion() && !setup.asks_who_can_win());
            setup
        });
        session.announcer().announce(t!("announce-new-run"));
    };
    let on_cancel = move |_| {
        draft.discard();
        open.set(false);
    };
    let form = move || {
        let timing = Memo::new(move |_| {
            draft.result.with(|result| check_timing(result.as_ref().ok()?.scenario.open().ok()?.as_ref()))
        });
        view! {
            <form class="cluster-form" class:rejected=move || was_rejected.get() novalidate=true on:submit=on_submit>
                {sections::size_and_layout(draft)}
                {service::members(draft)}
                {service::patroni(draft, session.words())}
                {service::region_failures(draft)}
                {sections::region_delays(draft)}
                {sections::nodes(draft, session.words())}
                {sections::transport(draft)}
                {sections::link_delays(draft)}
                {sections::names(draft)}
                <div class="dialog-foot">
                    <TimingNote timing/>
                    <button type="button" class="btn" on:click=on_cancel>{t!("cluster-cancel")}</button>
                    <button type="submit" class="btn primary">{t!("cluster-start")}</button>
                </div>
            </form>
        }
    };
    view! { <Dialog open title=t!("cluster-title")>{untrack(form)}</Dialog> }
}
