//! The legend that explains the stage's shapes and symbols.

use crate::ui::fact::Fact;
use crate::ui::loading::chunk_macro::part;
use crate::ui::piece::{Piece, html, svg};
use conclave_render::stage::features::StageFeatures;
use conclave_render::stage::legend::legend_entries;
use conclave_text::t;

part! { panels:
    pub(super) fn legend_panel(features: Fact<StageFeatures>) -> Piece {
        let item = |(markup, label): (String, &str)| {
            let symbol = svg("svg", "").with("viewBox", "1 3 32 24").with("aria-hidden", "true").markup(&markup);
            html("li", "").put(symbol).put(html("span", "").text(label))
        };
        let list = html("ul", "").holds(move || legend_entries(features.get()).into_iter().map(item).collect());
        html("section", "key").with("aria-label", t!("legend-title")).put(html("h2", "").text(t!("legend-title"))).put(list)
    }
}
