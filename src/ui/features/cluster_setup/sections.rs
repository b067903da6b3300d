//! The sections of the setup form.

use super::draft::Draft;
use super::fields::{check_field, select_field, text_field};
use super::picker_menus::{NODE_COUNTS, layout_name};
use conclave_engine::scenarios::Layout;
use conclave_engine::sim::ProcessId;
use conclave_formats::{ClusterForm, FormInput};
use conclave_text::{Words, t};
use leptos::prelude::*;

/// A value that is computed from the form. It notifies only when it changes, so typing never rebuilds a field.
pub fn derive<T: PartialEq + Send + Sync + 'static>(
    draft: Draft,
    compute: impl Fn(&ClusterForm) -> T + Send + Sync + 'static,
) -> Signal<T> {
    Memo::new(move |_| draft.form.with(&compute)).into()
}

pub fn fixed(text: impl Into<String>) -> Signal<String> {
    Signal::stored(text.into())
}

pub fn region_name(form: &ClusterForm, index: usize) -> String {
    form.text(FormInput::RegionName(index)).to_owned()
}

pub fn node_count(draft: Draft) -> AnyView {
    node_count_among(draft, NODE_COUNTS.into())
}

/// The list also has the current number of nodes.
pub fn node_count_among(draft: Draft, offered: Vec<u8>) -> AnyView {
    let counts = derive(draft, move |form| {
        let mut counts = offered.clone();
        if let Err(index) = counts.binary_search(&form.topology().nodes) {
            counts.insert(index, form.topology().nodes);
        }
        counts.iter().map(|count| (count.to_string(), count.to_string())).collect()
    });
    let count = derive(draft, |form| form.topology().nodes.to_string());
    let on_count = move |value: String| {
        if let Ok(count) = value.parse() {
            draft.form.update(|form| form.set_node_count(count));
        }
    };
    select_field(fixed(t!("settings-nodes")), counts, count, on_count)
}

pub fn size_and_layout(draft: Draft) -> impl IntoView {
    let layouts = derive(draft, |form| {
        let custom = form.layout().is_none().then(|| (String::new(), t!("cluster-layout-custom").to_owned()));
        Layout::ALL
            .map(|layout| (format!("{layout:?}"), layout_name(layout).to_owned()))
            .into_iter()
            .chain(custom)
            .collect()
    });
    let layout = derive(draft, |form| form.layout().map(|layout| format!("{layout:?}")).unwrap_or_default());
    let on_layout = move |value: String| {
        if let Some(layout) = Layout::ALL.into_iter().find(|layout| format!("{layout:?}") == value) {
            draft.form.update(|form| form.set_layout(layout));
        }
    };
    view! {
        <section class="cluster-pair">
            {node_count(draft)}
            {select_field(fixed(t!("cluster-layout")), layouts, layout, on_layout)}
        </section>
    }
}

/// The delays between regions. Empty unless two regions have nodes.
pub fn region_delays(draft: Draft) -> impl IntoView {
    let regions =
        derive(draft, |form| (0..form.region_count()).filter(|&index| form.has_nodes(index)).collect::<Vec<_>>());
    let row = move |(a, b): (usize, usize)| {
        let ends = derive(draft, move |form| format!("{} \u{2013}\n{}", region_name(form, a), region_name(form, b)));
        let label = move |column: &'static str| Signal::derive(move || format!("{column}, {}", ends.get()));
        view! {
            <tr>
                <th scope="row">{ends}</th>
                <td>{text_field(draft, FormInput::RegionDelay(a, b), label(t!("cluster-one-way")))}</td>
                <td>{text_field(draft, FormInput::RoundTrip(a, b), label(t!("cluster-round-trip")))}</td>
            </tr>
        }
    };
    move || {
        let regions = Some(regions.get()).filter(|regions| regions.len() > 1)?;
        let pairs = regions.iter().flat_map(|&a| regions.iter().filter(move |&&b| a < b).map(move |&b| (a, b)));
        Some(view! {
            <section>
                <h3>{t!("cluster-region-delays")}</h3>
                <table class="cluster-table">
                    <thead><tr><td></td><th scope="col">{t!("cluster-one-way")}</th><th scope="col">{t!("cluster-round-trip")}</th></tr></thead>
                    <tbody>{pairs.map(row).collect_view()}</tbody>
                </table>
            </section>
        })
    }
}

pub fn nodes(draft: Draft, words: Words) -> impl IntoView {
    let setting_name =
        |input| draft.form.with_untracked(|form| form.field(input)).map(|field| words.name("setting", field.id));
    let timeout = StoredValue::new(setting_name(FormInput::NodeTimeout(ProcessId::Node(1))));
    let has_ids = derive(draft, ClusterForm::has_ids);
    let has_regions = derive(draft, |form| form.region_count() > 0);
    let regions = derive(draft, |form| {
        let regions = (0..form.region_count()).map(|index| (index.to_string(), region_name(form, index)));
        regions.chain([(String::new(), t!("cluster-no-region").to_owned())]).collect()
    });
    let row = move |node: ProcessId| {
        let label = move |column: &str| fixed(format!("{column}, {node}"));
        let region = derive(draft, move |form| form.region_of(node).map(|index| index.to_string()).unwrap_or_default());
        let on_region = move |value: String| draft.form.update(|form| form.move_node(node, value.parse().ok()));
        view! {
            <tr>
                <td>{text_field(draft, FormInput::Name(node), label(t!("cluster-name")))}</td>
                {move || has_ids.get().then(|| view! { <td>{text_field(draft, FormInput::Id(node), label(t!("cluster-id")))}</td> })}
                <td hidden=move || !has_regions.get()>{select_field(label(t!("cluster-region")), regions, region, on_region)}</td>
                {timeout.get_value().map(|name| view! { <td>{text_field(draft, FormInput::NodeTimeout(node), label(&name))}</td> })}
            </tr>
        }
    };
    let count = derive(draft, |form| form.topology().nodes);
    let shared = [FormInput::Timeout, FormInput::Heartbeat].map(|input| {
        let name = setting_name(input)?;
        let label = if input == FormInput::Timeout { t!("cluster-default-timeout", setting = name) } else { name };
        Some(text_field(draft, input, fixed(label)))
    });
    view! {
        <section>
            <h3>{t!("settings-nodes")}</h3>
            {move || has_ids.get().then(|| view! { <p class="hint">{t!("cluster-ids-hint")}</p> })}
            <table class="cluster-table">
                <thead>
                    <tr>
                        <th scope="col">{t!("cluster-name")}</th>
                        {move || has_ids.get().then(|| view! { <th scope="col" class="cluster-id">{t!("cluster-id")}</th> })}
                        <th scope="col" hidden=move || !has_regions.get()>{t!("cluster-region")}</th>
                        {timeout.get_value().map(|name| view! { <th scope="col">{name}</th> })}
                    </tr>
                </thead>
                <tbody><For each=move || (1..=count.get()).map(ProcessId::Node) key=|node| node.number() children=row/></tbody>
            </table>
            {warnings(draft)}
            <div class="cluster-pair">{shared.into_iter().flatten().collect_view()}</div>
            {draft.form.with_untracked(ClusterForm::shared_timeout_reason).map(|reason| view! { <p class="hint">{reason}</p> })}
        </section>
    }
}

/// The likely mistakes in the logs and IDs.
pub fn warnings(draft: Draft) -> impl IntoView {
    let warnings = Memo::new(move |_| {
        draft.result.with(|result| Some(draft.form.read().warnings(result.as_ref().ok()?))).unwrap_or_default()
    });
    view! {
        <div class="cluster-warnings" aria-live="polite">
            {move || warnings.get().into_iter().map(|warning| view! { <p>{warning}</p> }).collect_view()}
        </div>
    }
}

pub fn link_delays(draft: Draft) -> impl IntoView {
    let has_regions = derive(draft, |form| form.region_count() > 0);
    let inputs = derive(draft, ClusterForm::link_inputs);
    let field = move |input: FormInput| {
        let label = derive(draft, move |form| match input {
            FormInput::Link(a, b) => format!("{} \u{2013} {}", form.name(a), form.name(b)),
            FormInput::DirectedLink(from, to) => t!("panel-message-route", from = form.name(from), to = form.name(to)),
            _ => String::new(),
        });
        text_field(draft, input, label)
    };
    view! {
        <section>
            <h3>{t!("cluster-link-delays")}</h3>
            <p class="hint">{t!("cluster-link-delays-hint")}</p>
            <div class="cluster-pair">
                {text_field(draft, FormInput::DefaultDelay, fixed(t!("cluster-default-delay")))}
                {move || has_regions.get().then(|| text_field(draft, FormInput::LocalDelay, fixed(t!("cluster-local-delay"))))}
            </div>
            <div class="cluster-grid"><For each=move || inputs.get() key=|input| *input children=field/></div>
        </section>
    }
}

pub fn transport(draft: Draft) -> impl IntoView {
    view! {
        <section>
            <h3>{t!("common-setting-transport")}</h3>
            {check_field(draft, FormInput::Tcp, fixed(t!("cluster-tcp")))}
            <p class="hint">{t!("common-setting-transport-hint")}</p>
        </section>
    }
}

/// The names of the regions, the store and the service.
pub fn names(draft: Draft) -> impl IntoView {
    let count = derive(draft, ClusterForm::region_count);
    let is_full = derive(draft, |form| {
        form.region_count() >= usize::from(form.topology().nodes + u8::from(form.topology().servers > 0))
    });
    let region = move |index: usize| {
        text_field(draft, FormInput::RegionName(index), fixed(t!("cluster-region-number", number = index + 1)))
    };
    let has_service =
        draft.form.with_untracked(|form| form.topology().servers > 0 || !form.text(FormInput::ServiceName).is_empty());
    let add_region = move |_| {
        if !is_full.get_untracked() {
            draft.form.update(ClusterForm::add_region);
        }
    };
    view! {
        <section>
            <h3>{t!("cluster-regions")}</h3>
            <p class="hint">{t!("cluster-regions-hint")}</p>
            <div class="cluster-grid"><For each=move || 0..count.get() key=|index| *index children=region/></div>
            <button type="button" class="btn" aria-disabled=move || is_full.get().to_string() on:click=add_region>{t!("cluster-add-region")}</button>
        </section>
        <section>
            <h3>{t!("cluster-other-names")}</h3>
            <div class="cluster-pair">
                {text_field(draft, FormInput::Name(ProcessId::Store), fixed(t!("cluster-store")))}
                {has_service.then(|| text_field(draft, FormInput::ServiceName, fixed(t!("cluster-service"))))}
            </div>
        </section>
    }
}
