//! What a link to a page leaves out, on the pages where Share copies the URL.

use conclave_formats::url::{AppRoute, LearnPage, Page, Url};
use conclave_learn::design::{DesignRoute, DesignView};

/// The part of a page that is only in the user's browser.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Omission {
    Report,
    Scenes,
    /// Progress, answers, typed text and actions on a run.
    Work,
}

/// `None` if the link `url` opens what is on screen.
pub fn omission(url: &str) -> Option<Omission> {
    let page = match AppRoute::parse(url).page {
        Page::Logs => return Some(Omission::Report),
        Page::Learn { page, .. } => page,
        _ => return None,
    };
    match page {
        LearnPage::SceneEditor | LearnPage::Scenes(None) | LearnPage::Handout(None) => Some(Omission::Scenes),
        LearnPage::MockInterview(_) if DesignRoute::parse(&Url::parse(url)).view == DesignView::Scorecard => None,
        LearnPage::Answer { .. }
        | LearnPage::CheatSheet
        | LearnPage::Handout(_)
        | LearnPage::Lecture
        | LearnPage::Systems
        | LearnPage::Teachers
        | LearnPage::TeachingNotes(_) => None,
        _ => Some(Omission::Work),
    }
}
