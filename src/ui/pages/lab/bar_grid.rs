//! Draws a table whose cells are bars. Each bar links to a run.

use conclave_text::t;
use leptos::prelude::*;

#[derive(Default)]
pub struct Bar {
    pub text: String,
    /// The length, from 0 to 1.
    pub fraction: f64,
    pub is_harm: bool,
    pub url: Option<String>,
    pub note: String,
}

pub struct BarRow {
    pub name: String,
    pub is_recommended: bool,
    pub bars: Vec<Bar>,
}

pub struct BarGrid {
    pub title: String,
    /// The heading above the rows' names.
    pub corner: &'static str,
    /// Each column's heading, and a second line.
    pub columns: Vec<(String, String)>,
    /// The rows, in groups that may have a heading.
    pub groups: Vec<(Option<&'static str>, Vec<BarRow>)>,
}

impl BarGrid {
    pub fn view(self) -> AnyView {
        let span = self.columns.len() + 1;
        let names =
            self.columns.into_iter().map(|(name, note)| view! { <th scope="col">{name}" "<small>{note}</small></th> });
        let header = (span > 2).then(|| view! { <thead><tr><td>{self.corner}</td>{names.collect_view()}</tr></thead> });
        let group = |(heading, rows): (Option<&'static str>, Vec<BarRow>)| {
            let heading = heading.map(|heading| view! { <tr><th scope="rowgroup" colspan=span>{heading}</th></tr> });
            view! { <tbody>{heading}{rows.into_iter().map(row).collect_view()}</tbody> }
        };
        view! {
            <figure class="lab-bars">
                <figcaption><b>{self.title}</b>" "{t!("lab-bars-hint")}</figcaption>
                <table>{header}{self.groups.into_iter().map(group).collect_view()}</table>
            </figure>
        }
        .into_any()
    }
}

fn row(BarRow { name, is_recommended, bars }: BarRow) -> impl IntoView {
    let cell = |Bar { text, fraction, is_harm, url, note }| {
        view! {
            <td class:harm=is_harm>
                <a href=url><b style=format!("--fill:{}%", (100.0 * fraction).ceil() as u32)>{text}</b></a>
                <small>{note}</small>
            </td>
        }
    };
    view! {
        <tr class:recommended=is_recommended>
            <th scope="row">{name}" "<small>{is_recommended.then(|| t!("lab-plot-recommended"))}</small></th>
            {bars.into_iter().map(cell).collect_view()}
        </tr>
    }
}
