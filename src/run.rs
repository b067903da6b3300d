//! The public API for running scenarios from Rust.

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Moment;
use conclave_engine::sim::{END_OF_TIME, Micros};
use conclave_formats::document::DocumentError;
use conclave_formats::syntax::to_json_line;
use conclave_formats::{RunSource, RunSourceError};
use conclave_output::report::run_summary::RunSummary;
use conclave_output::report::{export_json_lines_up_to, replay_to};
use conclave_render::Theme;
use conclave_render::export::{BUNDLED_STYLESHEETS, ExportContext, export_snapshot};
use conclave_text::t;
use std::fmt;
use std::time::Duration;

/// A cluster, its faults and the simulated duration. A run gives identical results on every platform and in later
/// releases, unless a release corrects the simulation.
#[derive(Clone, Debug)]
pub struct Run {
    recording: Recording,
    url: String,
    until: Moment,
}

/// The input does not describe a valid run. Displays one line per problem.
///
/// ```
/// let error = conclave::Run::read("algorithm: raft\nnodes: many\nseeed: 7").unwrap_err();
/// assert_eq!((error.line(), error.path()), (Some(2), Some("nodes")));
///
/// let typo = &error.problems()[1];
/// assert_eq!((typo.line(), typo.path()), (Some(3), Some("seeed")));
/// println!("{}", typo.message());
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Error(Vec<Problem>);

/// One problem in the input. Displays the message together with its field path and line, if it has them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Problem {
    line: Option<u32>,
    path: String,
    message: String,
}

impl Run {
    /// Parses the text of a scenario file (not its path), a link, a URL of the web app, or the name of a built-in scenario
    /// such as `raft-split-vote`. For a comparison link, returns the first run.
    ///
    /// The run ends at the time given in the link, the URL or the file's `until` field, or else after ten seconds.
    ///
    /// A scenario with `algorithm: custom` needs the Cargo feature `custom`, and its JavaScript in `code`. Reading it
    /// evaluates that code in a sandbox.
    ///
    /// # Errors
    /// The text is in none of these formats, the scenario is invalid, or the URL names an event that the
    /// run doesn't reach.
    pub fn read(text: &str) -> Result<Run, Error> {
        #[cfg(feature = "custom")]
        conclave_custom::native::install();
        let source = RunSource::parse(text).map_err(Error::new)?;
        let recording = source.recordings[0].clone();
        let until = source.end_moment(&recording).map_err(|error| Error(vec![Problem::in_url(error.to_string())]))?;
        Ok(Run { until, url: source.checked_url().unwrap_or_default().to_owned(), recording })
    }

    /// Sets the random seed.
    #[must_use]
    pub fn with_seed(mut self, seed: u64) -> Run {
        self.recording.scenario.seed = seed;
        // The original link no longer describes this run.
        self.url.clear();
        self
    }

    /// Sets the simulated duration, up to a million seconds.
    #[must_use]
    pub fn until(mut self, end: Duration) -> Run {
        let at = Micros::try_from(end.as_micros()).unwrap_or(END_OF_TIME).min(END_OF_TIME);
        self.until = Moment { at, steps: u64::MAX };
        self
    }

    /// All events, one JSON object per line, as printed by `conclave-cli run --events`. A million events take about
    /// 200 MB.
    pub fn events(&self) -> String {
        export_json_lines_up_to(&self.recording, self.until, u64::MAX).expect(CHECKED).text
    }

    /// The JSON summary that `conclave-cli run` prints, without the wall-clock time. It covers leaders, leaderless time,
    /// message counts, safety violations and the final state.
    pub fn summary(&self) -> String {
        let simulation = replay_to(&self.recording, self.until, 1).expect(CHECKED);
        let summary = RunSummary::new(simulation.as_ref(), self.recording.scenario.algorithm, None);
        to_json_line(&summary)
    }

    /// The final state of the cluster as a self-contained SVG image.
    pub fn picture(&self) -> String {
        let simulation = replay_to(&self.recording, self.until, conclave_engine::sim::DEFAULT_CAPACITY).expect(CHECKED);
        let context = ExportContext::new(&self.recording, &self.url, BUNDLED_STYLESHEETS, Theme::Auto);
        export_snapshot(simulation.as_ref(), &context)
    }
}

/// Parsing already opened the scenario once, so opening it again cannot fail.
const CHECKED: &str = "the scenario was validated during parsing";

impl Error {
    /// The problems in the input, ordered by line. There is always at least one.
    pub fn problems(&self) -> &[Problem] {
        &self.0
    }

    /// The [line](Problem::line) of the first problem.
    pub fn line(&self) -> Option<u32> {
        self.0.first()?.line()
    }

    /// The [field path](Problem::path) of the first problem.
    pub fn path(&self) -> Option<&str> {
        self.0.first()?.path()
    }

    // Not a `From` impl, which would expose an internal type in the public API.
    fn new(error: RunSourceError) -> Error {
        let in_document = |DocumentError { line, path, message, .. }| Problem { line: Some(line), path, message };
        Error(match error {
            _ if cfg!(not(feature = "custom")) && error.pending_code().is_some() => {
                vec![Problem::in_url(t!("error-code-needs-feature").into())]
            }
            RunSourceError::Document(errors) => errors.into_iter().map(in_document).collect(),
            other => other.messages().into_iter().map(Problem::in_url).collect(),
        })
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.iter().map(Problem::to_string).collect::<Vec<_>>().join("\n"))
    }
}

impl std::error::Error for Error {}

impl Problem {
    /// The line of the input, starting at 1. `None` for a problem in a link or URL.
    pub fn line(&self) -> Option<u32> {
        self.line
    }

    /// The path of the invalid field, such as `script[0].at`. `None` if the problem concerns no particular field, as
    /// with a syntax error or a URL.
    pub fn path(&self) -> Option<&str> {
        (!self.path.is_empty()).then_some(&self.path)
    }

    /// What is wrong, without the line and field path. The wording may change between releases.
    pub fn message(&self) -> &str {
        &self.message
    }

    fn in_url(message: String) -> Problem {
        Problem { line: None, path: String::new(), message }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.clone() {
            Problem { line: Some(line), path, message } => DocumentError { line, path, message, code: None }.fmt(f),
            Problem { message, .. } => f.write_str(&message),
        }
    }
}
