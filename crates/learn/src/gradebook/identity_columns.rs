//! Chooses the columns that help a teacher match the results to a gradebook, such as email addresses and timestamps.

use super::answer_columns::answer_columns;
use super::header_labels::Label;
use super::name_columns::is_brief;
use super::sheet::Sheet;

/// The columns that say who answered and when. A column with an unknown header counts if most of its values are short,
/// because schools have their own names for a student ID.
pub(super) fn identity_columns(sheet: &Sheet) -> Vec<usize> {
    let answers = answer_columns(sheet);
    let is_identifying = |&column: &usize| match sheet.label(column) {
        Some(Label::Answer | Label::Comment) => false,
        Some(_) => true,
        None => {
            let values = sheet.students().map(|row| row.text(column)).filter(|text| !text.is_empty());
            2 * values.clone().filter(|text| is_brief(text)).count() > values.count()
        }
    };
    sheet.columns().into_iter().filter(|column| !answers.contains(column)).filter(is_identifying).collect()
}
