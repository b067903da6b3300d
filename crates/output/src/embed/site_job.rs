//! The jobs that the npm package gives the WebAssembly module. `npm/engine.mjs` describes their fields and results.

use super::block_options::option_problem;
use super::scenario_html::{Block, Checked, recording_warning};
use super::still::Still;
use crate::button_press::{press_button, unpressed_button_note};
use crate::export_span::{SpanRequest, still_player};
use crate::report::{describe_captions, describe_controls, describe_run, long_run_note, story_end};
use conclave_engine::playback::player::Moment;
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_formats::RunSource;
use conclave_formats::document::{DocumentError, parse_duration, remove_dismissed};
use conclave_formats::syntax::decode_text;
use conclave_render::Theme;
use conclave_render::export::{
    BUNDLED_STYLESHEETS, ExportContext, ImageSize, SpanKind, export_animation, export_snapshot,
};
use conclave_text::messages::describe_scenario_error;
use serde::{Deserialize, Serialize};
use std::fmt::Display;

#[derive(Deserialize, Default)]
#[serde(default)]
struct Job {
    output: Output,
    site: String,
    options: String,
    at: Option<String>,
    from: Option<String>,
    to: Option<String>,
    choice: Option<String>,
    stills: Vec<StillOptions>,
    record: bool,
    press: bool,
}

#[derive(Deserialize, Default)]
#[serde(rename_all = "lowercase")]
enum Output {
    #[default]
    Html,
    Parts,
    Link,
    Svg,
    Animation,
    Text,
    Captions,
    Check,
    Length,
}

#[derive(Deserialize, Default)]
#[serde(default)]
struct StillOptions {
    theme: Option<String>,
    phone: bool,
}

impl StillOptions {
    fn theme(&self) -> Option<Theme> {
        self.theme.as_deref().and_then(Theme::from_name)
    }

    fn size(&self) -> ImageSize {
        if self.phone { ImageSize::Phone } else { ImageSize::Desktop }
    }
}

#[derive(Serialize)]
struct Outcome {
    /// `None` if the input is invalid.
    value: Option<Value>,
    /// The warnings if there is a value, and the errors otherwise.
    problems: Vec<Problem>,
}

#[derive(Serialize)]
#[serde(untagged, rename_all_fields = "camelCase")]
enum Value {
    Text(String),
    Parts {
        attributes: Vec<(&'static str, String)>,
        href: String,
        ms: u64,
        alt: String,
        caption: String,
        is_figure: bool,
        stills: Vec<Still>,
        #[serde(skip_serializing_if = "Option::is_none")]
        html: Option<String>,
    },
}

#[derive(Serialize)]
struct Problem {
    line: u32,
    path: String,
    message: String,
}

/// Runs a job on the bytes of a scenario file, a link or the ID of a built-in scenario. The job and its outcome are JSON.
///
/// # Errors
/// Fails if the job is malformed. An invalid scenario is part of the outcome.
pub fn run_site_job(job: &str, scenario: Vec<u8>) -> serde_json::Result<String> {
    let job: Job = serde_json::from_str(job)?;
    let text = decode_text(&scenario).map_err(|error| vec![DocumentError::from(error)]);
    let (value, problems) = match text.and_then(|text| job.run(&text)) {
        Ok((value, warnings)) => (Some(value), warnings),
        Err(errors) => (None, errors),
    };
    let problem = |DocumentError { line, path, message, .. }| Problem { line, path, message };
    serde_json::to_string(&Outcome { value, problems: problems.into_iter().map(problem).collect() })
}

impl Job {
    fn run(&self, text: &str) -> Checked<Value> {
        let block = Block { text, options: &self.options };
        let at = parse_time("at", self.at.as_deref())?;
        match self.output {
            Output::Html => block.html(&self.site).map(|(html, warnings)| (Value::Text(html), warnings)),
            Output::Parts => self.parts(block, at),
            Output::Link => {
                let source = block.source()?;
                source.checked_url().map_err(|error| vec![DocumentError::at_line(1, error)])?;
                Ok((Value::Text(source.absolute_url(&self.site)), source.warnings))
            }
            Output::Svg | Output::Animation => {
                let mut source = self.chosen_source(block)?;
                if self.press {
                    press_button(&mut source).map_err(failure)?;
                }
                self.svg(&source, at)
            }
            Output::Check => {
                let (_, mut warnings) = block.embed("", None)?;
                warnings.extend(recording_warning(&block.source()?));
                remove_dismissed(&mut warnings, text);
                Ok((Value::Text(String::new()), warnings))
            }
            Output::Length => {
                let source = RunSource::parse(text).map_err(failure)?;
                let until = parse_time("until", self.to.as_deref())?.or(source.figure_end());
                let note = until.and_then(|until| long_run_note(&source.recordings[0], until));
                Ok((Value::Text(note.unwrap_or_default()), Vec::new()))
            }
            Output::Captions => {
                let source = block.source()?;
                Ok((Value::Text(describe_captions(&source).map_err(failure)?), source.warnings))
            }
            Output::Text => text_report(self.chosen_source(block)?, parse_time("until", self.to.as_deref())?),
        }
    }

    fn chosen_source(&self, block: Block) -> Result<RunSource, Vec<DocumentError>> {
        block
            .source()?
            .choose(self.choice.as_deref())
            .map_err(|error| vec![option_problem("choice", &error.to_string())])
    }

    fn parts(&self, block: Block, at: Option<Micros>) -> Checked<Value> {
        let (embed, warnings) = if self.record { block.recorded(&self.site, at) } else { block.embed(&self.site, at) }?;
        let draw = |still: &StillOptions| embed.still(still.theme().unwrap_or(embed.theme), still.size());
        let parts = Value::Parts {
            ms: embed.time() / MILLISECOND,
            alt: embed.alt_text(),
            caption: embed.caption().into(),
            is_figure: embed.is_figure(),
            stills: self.stills.iter().map(draw).collect(),
            html: self.record.then(|| embed.html(block.listing())),
            attributes: embed.attributes,
            href: embed.href,
        };
        Ok((parts, warnings))
    }

    /// The same image as from `conclave-cli export --svg` or `--animated-svg`.
    fn svg(&self, source: &RunSource, at: Option<Micros>) -> Checked<Value> {
        let (recording, still) = (&source.recordings[0], self.stills.first());
        let url = source.checked_url();
        let notes = url.as_ref().err().map(ToString::to_string).into_iter().chain(unpressed_button_note(source));
        let warnings = notes.flat_map(failure).collect();
        let link = RunSource::resolve_url(url.unwrap_or_default(), &self.site);
        let theme = still.and_then(StillOptions::theme).or(source.view.theme).unwrap_or_default();
        let context = ExportContext {
            image_size: still.map(StillOptions::size).unwrap_or_default(),
            ..ExportContext::new(recording, &link, BUNDLED_STYLESHEETS, theme)
        };
        let svg = match self.output {
            Output::Animation => {
                let (from, to) = (parse_time("from", self.from.as_deref())?, parse_time("to", self.to.as_deref())?);
                let request = SpanRequest { kind: SpanKind::Animation, at, from, to };
                request.export(source, export_animation, &context).map_err(failure)?
            }
            _ => export_snapshot(still_player(source, recording, at).map_err(failure)?.sim(), &context),
        };
        Ok((Value::Text(svg), warnings))
    }
}

/// The same report as from `conclave-cli run --text`.
fn text_report(source: RunSource, until: Option<Micros>) -> Checked<Value> {
    let mut reports = Vec::new();
    for recording in &source.recordings {
        let end = until.map_or_else(|| story_end(&source, recording), |at| Ok(Moment { at, steps: u64::MAX }));
        let report = describe_run(recording, end.map_err(failure)?);
        let (report, _) = report.map_err(|error| failure(describe_scenario_error(&error)))?;
        reports.push(if until.is_some() { report } else { report + &describe_controls(&source, recording) });
    }
    Ok((Value::Text(reports.join("\n")), source.warnings))
}

fn parse_time(option: &str, text: Option<&str>) -> Result<Option<Micros>, Vec<DocumentError>> {
    text.map(parse_duration).transpose().map_err(|error| vec![option_problem(option, &error.to_string())])
}

fn failure(error: impl Display) -> Vec<DocumentError> {
    vec![DocumentError::at_line(1, error)]
}
