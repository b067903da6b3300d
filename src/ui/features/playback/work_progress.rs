//! Shows the progress of a long seek or search, and lets the user cancel it.

use crate::ui::session::Session;
use conclave_state::open_run::OpenRun;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn WorkProgress(session: Session) -> impl IntoView {
    let progress = session.work_progress();
    view! {
        <Show when=move || progress.read().is_some()>
            <div class="work-progress">
                <label>
                    {t!("playback-working")}
                    <progress max="100" value=move || progress.get().unwrap_or_default()></progress>
                </label>
                <button class="btn" on:click=move |_| session.change(OpenRun::cancel_work)>
                    {t!("playback-working-cancel")}
                </button>
            </div>
        </Show>
    }
}
