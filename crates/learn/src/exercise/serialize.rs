//! Serializes an exercise to a file or a URL.

use super::allowance::Allowance;
use super::grading::Exercise;
use conclave_engine::playback::Recording;
use conclave_formats::RunSource;
use conclave_formats::document::{BoundedInt, DurationValue, ExerciseDocument, aliases, scenario_to_json};
use conclave_formats::link::{LinkError, base64_checksum};
use conclave_formats::syntax::json_pretty;
use conclave_formats::syntax::parser::{Json, Member};

impl Exercise {
    /// Serializes the exercise as a JSON exercise file, including the solution.
    pub fn to_json(&self) -> String {
        let solution = self.solution_run().map(|run| RunSource::from_recording(run).url);
        self.format_file(scenario_to_json(&Recording::new(self.base.clone())), solution)
    }

    /// The value of the `e=` parameter in a URL for students. The solution is left out.
    pub fn to_url_payload(&self) -> String {
        let base = RunSource::from_recording(Recording::new(self.base.clone())).url;
        base64_checksum::encode_envelope(self.format_file(base.into(), None).as_bytes())
    }

    /// Decodes the output of `to_url_payload` into the text of an exercise file.
    ///
    /// # Errors
    /// The payload is damaged or comes from a newer version.
    pub fn decode_url_payload(payload: &str) -> Result<String, LinkError> {
        let bytes = base64_checksum::decode_envelope(&base64_checksum::trim_envelope(payload))?;
        String::from_utf8(bytes).map_err(|_| LinkError::Corrupted)
    }

    fn format_file(&self, base: Json, solution: Option<String>) -> String {
        let to_member = |Allowance { name, max }: &Allowance| match max {
            Some(max) => Member::new(aliases::standard_path(name), u64::from(*max)),
            None => Member::new(aliases::standard_path(name), true),
        };
        let allow = self.allow.as_ref().map(|allow| allow.iter().map(to_member).collect::<Vec<Member>>());
        json_pretty::format_exercise(&ExerciseDocument {
            title: self.title.clone(),
            about: self.about.clone(),
            level: Some(BoundedInt(self.level)),
            base,
            allow: allow.map(Json::from).unwrap_or_default(),
            par: self.par.map(|par| BoundedInt(par.into())),
            until: Some(DurationValue(self.until)),
            hints: if self.hints.is_empty() { Json::default() } else { Json::list(self.hints.clone()) },
            solution: solution.map(Json::from).unwrap_or_default(),
            goal: Json::list(self.goal.clause_texts()),
        })
    }
}
