//! Finds the part of a diagnosis that the web app shows as its heading.

use super::trace_schema::ObservedDiagnosis;
use conclave_text::t;

impl ObservedDiagnosis {
    /// Splits the text into its lead and the details. The lead ends with the likely cause, or else is the first sentence.
    pub fn split_lead(&self) -> (&str, &str) {
        let sample = t!("diagnosis-likely-cause", cause = "|");
        let start = sample.split_once('|').and_then(|(label, _)| self.text.find(label)).unwrap_or(0);
        // In a German date, the period after the day doesn't end the sentence.
        let is_day = |end: usize| matches!(self.text[..end].rsplit(' ').next().map(str::parse), Some(Ok(1..=31)));
        let mut ends = self.text.match_indices(". ").map(|(end, _)| end);
        let end = ends.find(|&end| end > start && !is_day(end));
        self.text.split_at(end.map_or(self.text.len(), |end| end + 1))
    }
}
