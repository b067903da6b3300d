//! The scorecard's main view: the switches beside the table.

use super::bench::Bench;
use super::saved_design::OtherVersions;
use super::switches::{Problems, Switches};
use super::table::Table;
use crate::ui::pages::learn::content_loader::{LoadState, fetch};
use crate::ui::pages::learn::design::page::{OpenDesign, Simplifications};
use conclave_learn::design::DesignView;
use conclave_learn::design::scorecard::TIMING_COUNT;
use conclave_learn::interview::{DesignSummary, parse_index};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn Overview(bench: Bench) -> impl IntoView {
    let open = bench.open;
    Effect::new(move |_| {
        untrack(|| {
            open.player.session().pause();
            open.player.reset();
        });
    });
    let title = open.design.read_value().title.clone();
    let price = move || {
        let previous = bench.previous.read();
        bench.results.read().as_ref().map(|results| results.price.describe(previous.as_ref().map(|it| &it.price)))
    };
    view! {
        <article class="scorecard">
            <header class="scorecard-heading">
                <h1>{title}</h1>
                <OtherDesigns open/>
                <h2>{t!("scorecard-your-design")}</h2>
            </header>
            <Verdict bench/>
            <section class="scorecard-choices" aria-label=t!("scorecard-your-design")>
                <Problems bench/>
                <Switches bench/>
                <p class="scorecard-price"><b>{t!("scorecard-price")}</b>" "{price}</p>
                <OtherVersions bench/>
            </section>
            <section class="scorecard-results" aria-busy=move || (!bench.is_current()).to_string() aria-label=t!("scorecard-results")>
                <Table bench/>
                <p class="scorecard-method">{open.design.read_value().scorecard.given.clone()}</p>
                <p class="scorecard-method">{t!("scorecard-method", count = TIMING_COUNT)}</p>
                <Simplifications open/>
            </section>
            <nav class="pager design-controls" aria-label=t!("design-controls")>
                <a class="btn" href=open.walkthrough_url()>{t!("scorecard-to-walkthrough")}</a>
                <a class="btn" data-act="Take" hidden=open.is_locked() href=move || bench.url(DesignView::FreePlay)>{t!("design-break")}</a>
            </nav>
        </article>
    }
}

#[component]
fn Verdict(bench: Bench) -> impl IntoView {
    let texts = Memo::new(move |_| match &*bench.results.read() {
        Some(results) => bench.open.design.read_value().scorecard.describe(&results.rows),
        None => (t!("scorecard-running").into(), String::new()),
    });
    view! { <div class="scorecard-verdict" role="status"><h2>{move || texts.get().0}</h2><p>{move || texts.get().1}</p></div> }
}

/// Leads to the scorecards of the other designs.
#[component]
fn OtherDesigns(open: OpenDesign) -> impl IntoView {
    let index = fetch("interview/index.json".into(), parse_index);
    let link = move |other: &DesignSummary| {
        let route = open.route.read_untracked().design.leading_to(DesignView::Scorecard, Vec::new());
        view! { <li><a href=route.url(&other.id)>{other.title.clone()}</a></li> }
    };
    let links = move || {
        let LoadState::Ready(index) = index.get() else { return None };
        Some(index.mocks.iter().filter(|other| other.id != open.design.read_value().id).map(link).collect_view())
    };
    view! { <details><summary>{t!("scorecard-design")}</summary><ul>{links}</ul></details> }
}
