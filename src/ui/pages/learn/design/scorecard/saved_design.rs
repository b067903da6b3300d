//! How the choices on screen relate to the saved design and its other versions.

use super::bench::Bench;
use conclave_learn::mock_attempt::DesignVersion;
use conclave_text::t;
use leptos::prelude::*;

/// Says that the choices come from elsewhere, such as a link, and asks before they replace the saved design.
#[component]
pub fn DetachedNote(bench: Bench) -> impl IntoView {
    let open = bench.open;
    let saved_url = move || open.url(open.view.get(), Vec::new());
    view! {
        <Show when=move || bench.is_detached.get()>
            <p class="design-departure" role="status">
                {t!("scorecard-detached")}" "
                <button class="linkish" on:click=move |_| bench.adopt_choices()>{t!("scorecard-adopt")}</button>" · "
                <a href=saved_url>{t!("scorecard-open-saved")}</a>
            </p>
        </Show>
    }
}

/// The designs that an import or a link would otherwise have replaced.
#[component]
pub fn OtherVersions(bench: Bench) -> impl IntoView {
    let versions = Memo::new(move |_| bench.open.attempt().other_versions());
    let item = move |version: DesignVersion| {
        let design = bench.open.design.read_value();
        let (choices, _) = design.scorecard.resolve(&version.choice_ids(&design));
        let label = t!("scorecard-apply", changes = design.scorecard.list_choices(&choices));
        view! { <li><button class="linkish" on:click=move |_| bench.switch_to(&version)>{label}</button></li> }
    };
    view! {
        <details class="design-limits scorecard-versions" hidden=move || versions.read().is_empty()>
            <summary>{move || t!("scorecard-versions", count = versions.read().len())}</summary>
            <ul>{move || versions.get().into_iter().map(item).collect_view()}</ul>
        </details>
    }
}
