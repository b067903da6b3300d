//! What the grading page grades: the open file, and the detected or chosen sheet, columns and exercises.

use super::source::Source;
use conclave_learn::gradebook::{
    Assignment, Basis, ExerciseError, Library, NameColumns, Sheet, Target, assign_exercise, detect_assignments,
    detect_name_columns, sheets_with_answers,
};
use std::sync::Arc;

/// The inputs of grading. The large ones are shared, so a clone is cheap.
#[derive(Clone)]
pub struct GradingSetup {
    library: Arc<Library>,
    teacher_exercise: Option<usize>,
    source: Option<Arc<Source>>,
    /// The graded sheet and its index in the source.
    sheet: Option<(usize, Arc<Sheet>)>,
    names: NameColumns,
    assignments: Vec<Assignment>,
}

impl GradingSetup {
    pub fn new(library: Library) -> GradingSetup {
        GradingSetup {
            library: Arc::new(library),
            teacher_exercise: None,
            source: None,
            sheet: None,
            names: NameColumns::Chosen(Vec::new()),
            assignments: Vec::new(),
        }
    }

    pub fn library(&self) -> Arc<Library> {
        Arc::clone(&self.library)
    }

    /// The exercise that the teacher named before opening a file, or added last.
    pub fn teacher_exercise(&self) -> Option<usize> {
        self.teacher_exercise
    }

    pub fn source(&self) -> Option<Arc<Source>> {
        self.source.clone()
    }

    /// The sheet that is graded, with the teacher's choice of header row.
    pub fn sheet(&self) -> Option<Arc<Sheet>> {
        self.sheet.clone().map(|(_, sheet)| sheet)
    }

    pub fn sheet_index(&self) -> Option<usize> {
        self.sheet.as_ref().map(|&(index, _)| index)
    }

    pub fn names(&self) -> NameColumns {
        self.names.clone()
    }

    /// The columns that form a student's name, unless the teacher has yet to choose them.
    pub fn name_columns(&self) -> Option<Vec<usize>> {
        match self.names() {
            NameColumns::Chosen(columns) => Some(columns),
            NameColumns::Ambiguous(_) => None,
        }
    }

    pub fn assignments(&self) -> &[Assignment] {
        &self.assignments
    }

    /// The sheet and its name columns, once the teacher has no choice left to make.
    pub fn gradable(&self) -> Option<(Arc<Sheet>, Vec<usize>)> {
        if self.assignments.is_empty() || self.assignments.iter().any(|it| it.target.is_none()) {
            return None;
        }
        Some((self.sheet()?, self.name_columns()?))
    }

    /// Opens `source`. If several of its sheets have answers, the teacher has to choose one.
    pub fn open(&mut self, source: Source) {
        let candidates = sheets_with_answers(&source.sheets);
        self.source = Some(Arc::new(source));
        match candidates[..] {
            [index] => self.choose_sheet(index),
            _ => self.sheet = None,
        }
    }

    pub fn close(&mut self) {
        (self.source, self.sheet) = (None, None);
        self.assignments.clear();
    }

    pub fn choose_sheet(&mut self, index: usize) {
        if let Some(source) = self.source() {
            self.detect_columns(index, source.sheets[index].clone());
        }
    }

    pub fn choose_header_row(&mut self, number: Option<usize>) {
        if let Some((index, sheet)) = self.sheet.take() {
            let mut sheet = Arc::unwrap_or_clone(sheet);
            sheet.set_header_row(number);
            self.detect_columns(index, sheet);
        }
    }

    fn detect_columns(&mut self, index: usize, sheet: Sheet) {
        Arc::make_mut(&mut self.library).add_linked_exercises(&sheet);
        self.assignments = detect_assignments(&sheet, &self.library);
        let is_sample = self.source.as_ref().is_some_and(|source| source.is_sample);
        if let Some(exercise) = self.teacher_exercise.filter(|_| !is_sample) {
            assign_exercise(&mut self.assignments, &sheet, &self.library, exercise);
        }
        self.names = detect_name_columns(&sheet);
        self.sheet = Some((index, Arc::new(sheet)));
    }

    /// Sets or clears the first (`position` 0) or the second name column.
    pub fn choose_name_column(&mut self, position: usize, column: Option<usize>) {
        let current = self.name_columns().unwrap_or_default();
        let mut columns = [current.first().copied(), current.get(1).copied()];
        columns[position] = column;
        let mut columns: Vec<usize> = columns.into_iter().flatten().collect();
        columns.dedup();
        self.names = NameColumns::Chosen(columns);
    }

    /// Names the exercise for the next file. With `None`, it is detected.
    pub fn choose_teacher_exercise(&mut self, exercise: Option<usize>) {
        self.teacher_exercise = exercise;
    }

    /// Calls `add` to put the teacher's exercise into the library, and assigns it to the column that fits it.
    ///
    /// # Errors
    /// `add` fails.
    pub fn use_exercise(
        &mut self,
        add: impl FnOnce(&mut Library) -> Result<usize, ExerciseError>,
    ) -> Result<usize, ExerciseError> {
        let exercise = add(Arc::make_mut(&mut self.library))?;
        if let Some((_, sheet)) = &self.sheet {
            assign_exercise(&mut self.assignments, sheet, &self.library, exercise);
        }
        self.teacher_exercise = Some(exercise);
        Ok(exercise)
    }

    /// Grades one more column: the last unused one, if there is any.
    pub fn add_assignment(&mut self) {
        let Some(sheet) = self.sheet() else { return };
        let is_used = |column: usize| self.assignments.iter().any(|it| it.column == column);
        let columns = sheet.columns();
        if let Some(&column) = columns.iter().rev().find(|&&column| !is_used(column)).or(columns.last()) {
            self.assignments.push(Assignment::detect(&sheet, &self.library, column));
        }
    }

    pub fn remove_assignment(&mut self, index: usize) {
        self.assignments.remove(index);
    }

    /// Moves an assignment to `column`. Its exercise is detected again, unless the teacher chose it.
    pub fn choose_answer_column(&mut self, index: usize, column: usize) {
        let Some(sheet) = self.sheet() else { return };
        let assignment = &mut self.assignments[index];
        if assignment.basis == Basis::Teacher {
            assignment.column = column;
        } else {
            *assignment = Assignment::detect(&sheet, &self.library, column);
        }
    }

    pub fn choose_target(&mut self, index: usize, target: Target) {
        let assignment = &mut self.assignments[index];
        (assignment.target, assignment.basis) = (Some(target), Basis::Teacher);
    }
}
