//! The pseudocode panel on the Learn pages.

use super::guide::{Guide, GuideMode};
use crate::ui::pseudocode::{LazyPseudocode, PseudocodeAccess};
use conclave_formats::url::LearnPage;
use leptos::prelude::*;

/// The pseudocode panel on Learn pages. In a walkthrough, clicking a line or disabling a rule starts free play.
/// Exercises and practice questions have no walkthrough steps and don't allow disabling rules. A practice question also
/// allows no jumps to a line that would reveal its answer.
#[component]
pub fn LearnPseudocode(guide: Guide, locked: bool, location: Memo<LearnPage>) -> impl IntoView {
    let is_open = PseudocodeAccess::on_play_page(locked).is_shown;
    let offers_free_play = move || !locked && guide.stops.with(|stops| !stops.is_empty());
    let enter_free_play = move |()| {
        if guide.mode.get_untracked() != GuideMode::Free {
            guide.toggle_free_play();
        }
    };
    let access = PseudocodeAccess {
        is_shown: Signal::derive(move || is_open.get() && location.with(LearnPage::has_stage)),
        can_close: true,
        can_seek: Signal::derive(move || offers_free_play() || guide.mode.get() == GuideMode::Free),
        can_disable_rules: Signal::derive(offers_free_play),
        on_take_control: Some(Callback::new(enter_free_play)),
    };
    view! { <LazyPseudocode session=guide.session access/> }
}
