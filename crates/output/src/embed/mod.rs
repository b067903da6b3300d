//! Turns a scenario in a code block into HTML, with a still image or a recorded figure. See `docs/embedding.md`.

mod block_options;
mod figure;
mod figure_html;
mod recorded;
mod scenario_html;
mod site_job;
mod still;

pub use block_options::{BlockOptions, OPTIONS_LINE};
pub use recorded::opening::{OpeningJob, record_opening};
pub use scenario_html::{Block, Checked, recording_warning};
pub use site_job::run_site_job;
pub use still::{Embed, Still};
