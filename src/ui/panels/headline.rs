//! The headline: a run's state in one sentence, with a one-line explanation. Used for simulations and for imported
//! logs.

use super::hint::lazy_hint;
use super::why_buttons::why_headline_button;
use crate::ui::fact::Fact;
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::stage::{StageSignals, position_style};
use crate::ui::widgets::icon::{Glyph, icon};
use conclave_render::stage::layout::Layout;
use conclave_text::headline::{Headline, Severity};
use conclave_text::t;

/// The headline's container, placed on the stage if it fits and above the stage otherwise.
pub fn headline_container(layout: Fact<Layout>) -> Piece {
    let rect = move || layout.with(|layout| layout.headline);
    html("div", "headline")
        .class_while("above", move || rect().is_none())
        .keep("style", move || rect().map_or_else(String::new, |rect| position_style(rect) + ";max-width:none"))
}

pub fn session_headline(session: Session, signals: StageSignals) -> Piece {
    headline_view(session.headline, signals.layout, why_headline_button()).put(lazy_hint(session, signals))
}

/// Renders `headline`, with `why_button` after the explanation.
pub fn headline_view(headline: Fact<Headline>, layout: Fact<Layout>, why_button: Piece) -> Piece {
    let severity = move || headline.with(|headline| headline.severity);
    let badge = move || {
        let text = match severity() {
            Severity::Normal => "",
            Severity::SplitBrain => t!("panel-badge-split-brain"),
            Severity::Corruption => t!("panel-badge-corruption"),
            Severity::Violation => t!("panel-badge-violation"),
        };
        text.into()
    };
    let title = move || headline.with(|headline| headline.title.clone());
    let explanation = move || headline.with(|headline| headline.details.clone());
    headline_container(layout)
        .keep("data-gravity", move || format!("{:?}", severity()))
        .put(
            html("p", "bang")
                .only_while("hidden", move || severity() == Severity::Normal)
                .put(icon(Glyph::Alarm))
                .put(html("span", "").says(badge)),
        )
        .put(html("h1", "").says(title))
        .put(
            html("p", "headline-why")
                .put(html("span", "").with("data-words", "").says(explanation))
                .text(" ")
                .put(why_button),
        )
}
