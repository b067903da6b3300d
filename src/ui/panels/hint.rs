//! A dismissible hint below the headline that suggests what to try next.

use crate::ui::fact::Fact;
use crate::ui::faults::suggestion::{next_suggestion, store_hint};
use crate::ui::loading::chunk_macro::part;
use crate::ui::loading::lazy_chunks::{ElementFuture, lazy};
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::stage::StageSignals;
use crate::ui::widgets::button::link_button;
use conclave_learn::suggestion::Suggestion;
use conclave_text::headline::{Headline, Severity};
use conclave_text::t;

/// Area needed for the title, two lines of explanation and the hint, in square layout units.
const MIN_HEADLINE_AREA: f64 = 27_000.0;

/// Whether `headline` is short enough to leave space for the scenario's description. Title characters count double, and
/// a warning badge takes a line.
fn fits_description(headline: &Headline) -> bool {
    let badge_chars = if headline.severity > Severity::Normal { 30 } else { 0 };
    2 * headline.title.len() + headline.details.len() + badge_chars < 130
}

pub fn lazy_hint(session: Session, signals: StageSignals) -> Piece {
    let make = move |_| -> ElementFuture { Box::pin(hint(session, signals)) };
    lazy(session, Box::new(|| true), Box::new(|| ()), Box::new(make))
}

part! { controls:
    fn hint(session: Session, signals: StageSignals) -> Piece {
        let dismissed = Fact::new(false);
        let description = move || session.setup.with(|setup| setup.scenario.description.clone());
        let text = move || match next_suggestion(session) {
            // Show the scenario's description until the user acts, unless the headline needs the space.
            _ if session.undoable_action.with(Option::is_none) && !description().is_empty() => {
                if session.headline.with(fits_description) { description() } else { String::new() }
            }
            // A user who disabled a rule needs no suggestion, and the headline is longer then.
            _ if !session.disabled_rules_suffix().is_empty() => String::new(),
            Suggestion::Crash => t!("controls-try-crash").into(),
            Suggestion::Partition => t!("controls-try-partition").into(),
            Suggestion::SplitVote => t!("controls-try-split-vote").into(),
            Suggestion::Heal => t!("controls-try-heal").into(),
            Suggestion::Restart => t!("controls-try-restart").into(),
            Suggestion::Watch if session.undoable_action.with(Option::is_some) || session.leader().is_some() => String::new(),
            Suggestion::Watch => session.words().find("headline.before").unwrap_or_default().to_owned(),
            suggestion => store_hint(session, suggestion).into(),
        };
        let has_space = move || signals.layout.with(|layout| layout.headline.is_none_or(|rect| rect.w * rect.h >= MIN_HEADLINE_AREA));
        html("p", "first-hint")
            .class_while("gone", move || dismissed.get() || text().is_empty())
            .only_while("hidden", move || !has_space())
            .put(html("span", "").says(text))
            .text(" ")
            .put(link_button("Hint", t!("controls-hide-hint"), move || dismissed.set(true)))
    }
}
