//! Draws the system around an election: the app and its proxy, or the table of runs, the billing service and the ledger.
//!
//! A small cluster with a service gets a fixed layout, as on a whiteboard. Any other keeps its usual layout, with the
//! results in the store's place. The rest of the picture reaches this code only through `Renderers`.

mod app;
mod arrows;
mod brokers;
mod cards;
mod charges;
mod description;
mod plan;
mod results;
mod service;

use super::state::ServiceKind;
use super::{Arrangement, Mark, Picture, StageLayout, StageOptions, StageState};
use arrows::Arrow;
use cards::Card;
use conclave_engine::sim::Simulation;
use conclave_text::t;
use plan::Plan;
use results::Results;
use std::sync::{Arc, OnceLock};

/// A part of the drawing other than a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SystemPart {
    App,
    Proxy,
    Service,
    /// The table of runs, or the ledger.
    Store,
    /// The billing service, or the payment provider.
    Billing,
    /// The table of jobs, and the API that fills it. They take the place of a service that is not used.
    Jobs,
    Api,
    /// The row of requests, invoices or payments.
    Results,
}

/// The servers that a lock service's box shows. The simulation treats them as one service.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum ServiceInterior {
    #[default]
    Plain,
    /// Redis with asynchronous replication.
    PrimaryAndReplica,
    /// Redlock.
    FiveMasters,
}

/// What a walkthrough chooses about the drawing.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SystemView {
    /// The parts to draw. The others keep their places. `None` draws all.
    pub parts: Option<Vec<SystemPart>>,
    /// How many results the run will have, if that is known.
    pub result_count: Option<usize>,
    pub service: ServiceInterior,
    /// Whether a small stage packs the drawing more tightly, and writes long names below their nodes.
    pub can_be_compact: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct SystemState {
    cards: Vec<Card>,
    arrows: Vec<Arrow>,
    results: Results,
    /// False if the nodes work whoever is elected.
    uses_election: bool,
    /// What the coordination service is in this system.
    pub service_role: &'static str,
}

pub(super) struct Renderers {
    pub capture: fn(&dyn Simulation, &mut StageState),
    pub lay_out: fn(&StageState, &StageOptions, &Arrangement) -> Option<StageLayout>,
    pub draw: fn(&mut Picture),
}

static RENDERERS: OnceLock<Renderers> = OnceLock::new();

/// With the `on-demand` feature, this links the drawing code into the calling chunk and enables it.
pub fn register_system() {
    RENDERERS.get_or_init(|| Renderers {
        capture,
        lay_out: |state, options, arrangement| Some(Plan::new(state, options, arrangement)?.to_layout(arrangement)),
        draw,
    });
}

pub(super) fn renderers() -> &'static Renderers {
    #[cfg(not(feature = "on-demand"))]
    register_system();
    RENDERERS.get().expect("the `system` chunk should have registered its drawing code")
}

impl SystemView {
    /// The whole drawing, for a page that has a phone layout.
    pub fn responsive() -> SystemView {
        SystemView { can_be_compact: true, ..SystemView::default() }
    }

    fn shows(&self, part: SystemPart) -> bool {
        self.parts.as_ref().is_none_or(|parts| parts.contains(&part))
    }
}

fn capture(sim: &dyn Simulation, state: &mut StageState) {
    let system = match sim.facts().app() {
        Some(facts) => app::capture(sim, facts, state),
        None => charges::capture(sim, state),
    };
    state.system = Some(Arc::new(system));
}

fn draw(picture: &mut Picture) {
    let Some(system) = picture.state.system.clone() else { return };
    let view = picture.options.system.clone();
    let Some(plan) = Plan::new(&picture.state, &picture.options, &picture.layout.arrangement) else {
        let links = arrows::store_links(picture.context(), &system.arrows);
        picture.links.retain(|old| links.iter().all(|new| (new.model.a, new.model.b) != (old.model.a, old.model.b)));
        picture.links.extend(links);
        if let Some(card) = picture.layout.store {
            picture.store = vec![Mark::Box(card, 14.0, "st-card")];
            picture.store.extend(system.results.draw(card.inflate(-(0.1 * card.h).max(5.0)), &view));
        }
        return;
    };
    picture.backdrop = cards::panels(picture.context(), &plan);
    (picture.links, picture.system) = arrows::draw(picture.context(), &plan, &system.arrows);
    picture.system.extend(cards::names(picture.context(), &plan));
    // Without the cards, the service's place stays empty.
    if let Some(hub) = service::draw(picture.context(), view.service).filter(|_| !picture.hub.is_empty()) {
        picture.hub = hub;
    }
    let is_kafka_walkthrough =
        view.parts.is_some() && matches!(picture.state.service, Some(ServiceKind::Controller(..)));
    for mut card in system.cards.iter().cloned() {
        // The other pages that have a producer use Kafka's own word, "record".
        if is_kafka_walkthrough && card.part == SystemPart::App {
            card.job[0] = t!("system-producer-job-messages").into();
        }
        picture.system.extend(plan.rect(card.part).into_iter().flat_map(|rect| card.draw(rect)));
    }
    picture.store = plan.rect(SystemPart::Results).map(|rect| system.results.draw(rect, &view)).unwrap_or_default();
}
