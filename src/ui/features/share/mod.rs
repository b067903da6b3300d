//! The Share dialog: links, embeds, figures, images and the offline file.

mod authoring;
pub mod background;
mod base_url;
mod choices;
pub mod dialog;
mod embed_size;
mod embed_tab;
mod gif;
mod image_job;
mod image_options;
mod image_tab;
mod link_tab;
mod moment;
pub mod offline_export;
mod press_option;
mod range_fields;
pub mod run_links;
mod start_position;

pub use authoring::run_figure_job;
pub use image_job::run_image_job;
