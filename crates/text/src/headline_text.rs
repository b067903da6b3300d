//! The title, details and severity of a headline, which `headline` and the narrators both write.

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum Severity {
    #[default]
    Normal,
    /// Two or more nodes act as leader.
    SplitBrain,
    /// A leader overwrote another leader's data in the store.
    Corruption,
    /// An invariant was violated.
    Violation,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Headline {
    pub severity: Severity,
    pub title: String,
    pub details: String,
}

pub(crate) fn normal_headline(title: &str, details: &str) -> Headline {
    Headline { severity: Severity::Normal, title: title.into(), details: details.into() }
}
