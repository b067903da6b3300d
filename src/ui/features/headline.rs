//! The headline: the state of a simulation or of imported logs in one sentence, with its reason.

use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_render::model::escape_xml;
use conclave_text::headline::{Headline, Severity};
use conclave_text::t;
use leptos::prelude::*;

/// Whether the headline warns of split brain, corruption or a violation.
pub fn is_alarming(headline: ReadSignal<Headline>) -> bool {
    headline.with(|headline| headline.severity > Severity::Normal)
}

/// The page's main heading and its explanation, with `why_button` after it.
#[component]
pub fn HeadlineView(
    headline: ReadSignal<Headline>,
    why_button: AnyView,
    /// Whether the glossary terms in the text offer their definitions.
    defines_terms: impl Fn() -> bool + Copy + Send + 'static,
    /// Names the marks of the picture, after the explanation.
    #[prop(optional, into)]
    marks: Option<ViewFn>,
    /// The rows of a failover, which hide the explanation while they are shown.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let max_terms = move |count| move || headline.with(|_| if defines_terms() { count } else { "0" });
    let badge = move || match headline.with(|headline| headline.severity) {
        Severity::Normal => "",
        Severity::SplitBrain => t!("panel-badge-split-brain"),
        Severity::DataLoss => t!("panel-badge-data-loss"),
        Severity::Corruption => t!("panel-badge-corruption"),
        Severity::Violation => t!("panel-badge-violation"),
    };
    // The label stays whole while a phone's panel covers the title and hides its glossary term.
    let title = move || headline.with(|headline| headline.story_title().to_owned());
    view! {
        <div class="headline">
            <p class="warning-badge" hidden=move || !is_alarming(headline)>
                <Icon glyph=Glyph::Alarm/>
                <span>{badge}</span>
            </p>
            <h1 class="headline-title" aria-label=title data-words=max_terms("1") inner_html=move || escape_xml(&title())></h1>
            <div class="headline-body">
                <WritesLine headline/>
                {children.map(|children| children())}
                <p class="headline-why">
                    <span data-words=max_terms("2") inner_html=move || headline.with(|headline| escape_xml(&headline.details))></span>
                    " "
                    {marks.map(|marks| marks.run())}
                    {why_button}
                </p>
            </div>
        </div>
    }
}

/// Whether a write could commit now, and by what margin, while that is news.
#[component]
pub fn WritesLine(headline: ReadSignal<Headline>) -> impl IntoView {
    let writes = Memo::new(move |_| headline.with(|headline| headline.writes.clone()));
    move || writes.get().map(|it| view! { <p class="headline-writes" class:blocked=!it.can_commit>{it.text}</p> })
}
