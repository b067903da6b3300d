//! Decides whether opening the presenter window continues a talk or begins one.

/// A longer break that ends on the first scene separates two talks, such as a rehearsal and the lecture.
const MAX_BREAK_MS: u64 = 10 * 60 * 1_000;

/// A clock that has run before. Times are in milliseconds since 1970.
#[derive(Clone, Copy)]
pub struct TalkClock {
    pub start_ms: u64,
    /// When the presenter window last showed it.
    pub shown_ms: Option<u64>,
}

impl TalkClock {
    /// Whether the clock continues if the window opens at `now_ms` on the zero-based `scene`.
    pub fn continues(self, now_ms: u64, scene: usize) -> bool {
        scene > 0 || self.shown_ms.is_none_or(|shown_ms| now_ms.saturating_sub(shown_ms) <= MAX_BREAK_MS)
    }
}
