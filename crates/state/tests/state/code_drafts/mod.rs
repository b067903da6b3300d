//! Tests of the code drafts.

mod backup;
mod one_tab;
mod two_tabs;

use crate::tab::Tab;
use conclave_state::code_drafts::Draft;

impl Tab {
    fn open_task(&self) -> Draft {
        Draft::saved_or_new(self, "bug-2", "starter")
    }

    fn edit_task(&self, text: &str) -> Draft {
        let mut draft = self.open_task();
        draft.set_text(self, text.into());
        draft
    }
}
