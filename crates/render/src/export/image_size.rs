//! The dimensions of exported images. Phones get their own size, because a scaled-down desktop image is unreadable.

use super::snapshot::HEADER_HEIGHT_PX;
use super::stage_area::{STAGE_HEIGHT_PX, STAGE_WIDTH_PX};
use super::svg_document::FOOTER_HEIGHT_PX;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, serde::Serialize, serde::Deserialize)]
pub enum ImageSize {
    /// An image laid out like the web app at 1280 × 800, with the recent events beside the stage.
    #[default]
    Desktop,
    /// An image laid out like the web app on a phone.
    Phone,
    /// Like `Phone` but without the store and the legend, so that two worksheet questions fit on a page.
    Print,
}

impl ImageSize {
    pub(crate) fn width(self) -> f64 {
        self.choose(STAGE_WIDTH_PX, 375.0)
    }

    pub(crate) fn header_height(self) -> f64 {
        self.choose(HEADER_HEIGHT_PX, 118.0)
    }

    pub(crate) fn stage_height(self) -> f64 {
        if self == ImageSize::Print { 290.0 } else { self.choose(STAGE_HEIGHT_PX, 440.0) }
    }

    /// Extra height below the stage for an animation's clock.
    pub(crate) fn clock_height(self) -> f64 {
        self.choose(0.0, 30.0)
    }

    pub(crate) fn footer_height(self) -> f64 {
        self.choose(FOOTER_HEIGHT_PX, 66.0)
    }

    /// Limits for wrapping the headline in an exported image, as (characters per title line, characters per explanation
    /// line, total number of lines).
    pub(crate) fn headline_limits(self) -> (usize, usize, usize) {
        match self {
            ImageSize::Desktop => (usize::MAX, 128, 3),
            ImageSize::Phone | ImageSize::Print => (22, 42, 5),
        }
    }

    fn choose(self, desktop: f64, phone: f64) -> f64 {
        if self == ImageSize::Desktop { desktop } else { phone }
    }
}
