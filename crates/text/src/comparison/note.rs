//! The facts that qualify the verdict on a comparison. A fact that holds for both runs is told once.

use crate::t;
use conclave_engine::scenarios::algorithm_registry::Algorithm;

/// A `&str` is the name of the run that the fact is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Note<'a> {
    /// Two leaders sold this many seats twice.
    SplitBrain(&'a str, u64),
    SplitBrainGoesOn(&'a str),
    Service,
    OwnLog(&'a str),
    ServiceLog(&'a str),
    Timing,
    Pause,
    KeepsLeading(&'a str),
    LearnsLate(&'a str),
    StoreTokens(&'a str),
    OwnToken(Algorithm),
}

impl Note<'_> {
    pub fn describe(self) -> String {
        match self {
            Note::SplitBrain(name, count) => t!("compare-note-split-brain", name, count),
            Note::SplitBrainGoesOn(name) => t!("compare-note-split-brain-goes-on", name),
            Note::Service => t!("compare-note-service").into(),
            Note::OwnLog(name) => t!("compare-note-own-log", name),
            Note::ServiceLog(name) => t!("compare-note-service-log", name),
            Note::Timing => t!("compare-note-timing").into(),
            Note::Pause => t!("compare-note-pause").into(),
            Note::KeepsLeading(name) => t!("compare-note-keeps-leading", name),
            Note::LearnsLate(name) => t!("compare-note-learns-late", name),
            Note::StoreTokens(name) => t!("compare-note-store-tokens", name),
            Note::OwnToken(algorithm) => t!("compare-note-own-token", algorithm = algorithm.id()),
        }
    }
}
