//! Records the figure, for its preview or its HTML.

use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::workers::task::TaskKind;
use crate::ui::features::share::background::{Job, serve};
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_formats::document::parse_scenario;
use conclave_output::embed::Block;
use conclave_render::story::Story;
use serde::{Deserialize, Serialize};
use std::ops::Range;
use wasm_bindgen::JsValue;

chunk! { authoring:
    pub fn run_figure_job(task: JsValue) -> Result<JsValue, JsValue> { serve::<FigureJob>(&task) }
}

#[derive(Serialize, Deserialize)]
pub(super) struct FigureJob {
    /// The scenario file.
    pub text: String,
    /// The URL from which the page loads the element's script. It is empty for the page's own directory.
    pub site: String,
    /// A time that the recording must include, even if the story leaves it out.
    pub moment: Option<Micros>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct RecordedFigure {
    pub html: String,
    pub attributes: Vec<(String, String)>,
    /// The time from which it was recorded, if that isn't the default.
    pub start: Option<Micros>,
    /// The recorded times before the branch point.
    pub span: Range<Micros>,
    /// The first warning, or an empty string.
    pub warning: String,
}

impl Job for FigureJob {
    const KIND: TaskKind = TaskKind::Figure;
    type Output = Result<RecordedFigure, ErrorMessage>;

    fn run(&self) -> Self::Output {
        let figure = parse_scenario(&self.text)?;
        let span_from = |start: Option<Micros>| {
            let story = Story::plan(&figure, start, figure.scenario.until);
            story.map_or(0..0, |story| story.span().from..story.span().to)
        };
        let default_span = span_from(None);
        let start = self.moment.filter(|moment| !default_span.contains(moment));
        let options = start.map(|at| format!("start={}ms", at / MILLISECOND)).unwrap_or_default();
        let block = Block { text: &self.text, options: &options };
        let (embed, warnings) = block.recorded(&self.site, None)?;
        Ok(RecordedFigure {
            html: embed.html(block.listing()),
            attributes: embed.attributes.into_iter().map(|(name, value)| (name.into(), value)).collect(),
            start,
            span: if start.is_some() { span_from(start) } else { default_span },
            warning: warnings.into_iter().next().map(|warning| warning.message).unwrap_or_default(),
        })
    }
}
