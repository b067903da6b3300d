//! The faults that apply to a whole region.

use super::node_actions::Apply;
use crate::ui::session::Session;
use crate::ui::widgets::menu::item;
use conclave_engine::sim::{Fault, Region, Simulation, Target};
use conclave_text::{Words, fill_template};
use leptos::prelude::*;

pub(super) fn region_items(session: Session, region: &Region, apply: Apply) -> Vec<AnyView> {
    let actions = session.with_sim(|sim| region_actions(&session.words(), sim, region));
    actions.map(|(label, fault)| item(label, None, move || apply(session, fault.clone()))).into()
}

/// Crash or Restart, and Isolate or Reconnect, each with its label.
fn region_actions(words: &Words, sim: &dyn Simulation, region: &Region) -> [(String, Fault); 2] {
    let target = Target::Region(region.nodes);
    let state = sim.region(region);
    let actions = [
        if state.is_down { ("restart", Fault::Restart(target)) } else { ("crash", Fault::Crash(target)) },
        if state.is_cut_off { ("rejoin", Fault::Rejoin(target)) } else { ("isolate", Fault::Isolate(target)) },
    ];
    actions.map(|(id, fault)| {
        let template = words.find(&format!("button.{id}.whom")).unwrap_or_default();
        (fill_template(template, |_: &str| Some(region.name.clone())), fault)
    })
}
