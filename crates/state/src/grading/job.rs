//! Grades the answers for one revision of the setup.

use super::setup::GradingSetup;
use conclave_learn::gradebook::{Assignment, GradedAnswer, Library, Sheet, grade_rows};
use std::sync::Arc;

pub struct GradingJob {
    pub(super) revision: u32,
    sheet: Arc<Sheet>,
    library: Arc<Library>,
    name_columns: Vec<usize>,
    assignments: Vec<Assignment>,
}

impl GradingJob {
    pub(super) fn new(setup: &GradingSetup, revision: u32) -> Option<GradingJob> {
        let (sheet, name_columns) = setup.gradable()?;
        Some(GradingJob {
            revision,
            sheet,
            library: setup.library(),
            name_columns,
            assignments: setup.assignments().to_vec(),
        })
    }

    /// Grades one student's answers for each item.
    pub fn rows(&self) -> impl Iterator<Item = Vec<GradedAnswer>> {
        grade_rows(&self.sheet, &self.library, &self.name_columns, &self.assignments)
    }
}
