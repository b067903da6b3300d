//! Shows the progress of a long seek or search, and lets the user cancel it.

use crate::ui::session::Session;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn WorkProgress(session: Session) -> impl IntoView {
    let progress = Memo::new(move |_| session.with_twin().filter_map(|side| side.work_progress().get()).min());
    view! {
        <Show when=move || progress.read().is_some()>
            <div class="work-progress">
                <label>
                    {t!("playback-working")}
                    <progress max="100" value=move || progress.get().unwrap_or_default()></progress>
                </label>
                <button class="btn" on:click=move |_| session.cancel_work()>
                    {t!("playback-working-cancel")}
                </button>
            </div>
        </Show>
    }
}
