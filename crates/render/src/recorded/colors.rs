//! Relates the colors of `style/tokens.css` to those of a host page.

use crate::export::theme_colors;
use crate::stylesheet::BUNDLED_STYLESHEETS;
use conclave_formats::Theme;
use std::collections::BTreeMap;

/// The channels of a gray differ by less than this.
const MAX_GRAY_SPREAD: u8 = 32;
/// The share of a color in its wash, in percent.
pub(super) const WASH_PERCENT: u32 = 15;
/// The share of a page's term color in that term's lines and labels, in percent. The rest is the text color.
pub(super) const INK_PERCENT: u32 = 60;

/// The gray tokens, each with the share of the text color, in percent, that makes it when mixed into the background.
pub(super) fn gray_shares() -> BTreeMap<String, u32> {
    let colors = theme_colors(&BUNDLED_STYLESHEETS, Theme::Light);
    let darkness = |channels: &[u8; 3]| channels.iter().map(|&channel| u32::from(!channel)).sum::<u32>();
    let ink = colors.get("ink").map_or(1, darkness);
    let is_gray = |name: &str, [red, green, blue]: [u8; 3]| {
        let spread = red.max(green).max(blue) - red.min(green).min(blue);
        // Text on a colored fill must suit that fill, not the page.
        let belongs_to_color = name.starts_with("term") || name.ends_with("wash") || name == "on-damage";
        spread < MAX_GRAY_SPREAD && !belongs_to_color
    };
    let grays = colors.iter().filter(|(name, channels)| is_gray(name, **channels));
    grays.map(|(name, channels)| (name.clone(), (100 * darkness(channels) / ink).min(100))).collect()
}
