//! Bridges the simulation and the stage: copies simulation state into signals, notifying only on change.

use super::frame_painter::FramePainter;
use crate::ui::reactive::SetIfChanged;
use conclave_engine::sim::network::message::Shape;
use conclave_engine::sim::{Changes, FlightState, Inspection, Micros, Simulation, Status, TimerProgress};
use conclave_render::stage::layout::{Layout, StageConfig};
use conclave_render::stage::scene::{all_processes, link_models, node_model, partition_model};
use conclave_render::stage::{LinkModel, NodeModel, PartitionModel, Point, Rect, StageFeatures, fmt_num, motion};
use leptos::prelude::*;
use std::ops::Deref;

/// Reactive state of one stage (the drawing of the cluster). Call `draw` once per frame.
#[derive(Clone, Copy)]
pub struct StageSignals(&'static SignalsInner);

impl Deref for StageSignals {
    type Target = SignalsInner;

    fn deref(&self) -> &SignalsInner {
        self.0
    }
}

pub struct SignalsInner {
    /// Number of cluster nodes, and number of servers in the coordination service (zero if there is none).
    pub(super) topology: RwSignal<(u8, u8)>,
    /// The display state of each node. The signals are reference-counted, because `draw` creates them under whichever
    /// reactive owner happens to be current.
    pub(super) nodes: RwSignal<Vec<ArcRwSignal<NodeModel>>>,
    pub(super) links: RwSignal<Vec<LinkModel>>,
    pub(super) partition: RwSignal<PartitionModel>,
    /// Areas that other elements must avoid: a network partition's label, if any, and its dividing line.
    pub(super) partition_obstacles: RwSignal<(Option<Rect>, Vec<Rect>)>,
    pub(super) ensemble_expanded: RwSignal<bool>,
    /// Which visual elements the protocol uses, such as votes and term colors. These determine the legend's entries.
    pub(super) features: RwSignal<StageFeatures>,
    /// Minimum width of the cluster view at which the status headline is placed inside it, beside the nodes.
    pub headline_min_width: RwSignal<f64>,
    /// Always show the legend, for views that have no way to toggle it.
    pub force_legend: RwSignal<bool>,
    /// Positions of all elements, in units of 1/16 rem. `headline` and `store` are `None` when they do not fit, and
    /// then go above and below the stage.
    pub layout: RwSignal<Layout>,
    /// How far the user has dragged each node from its default position, by process index. Empty until a node is moved.
    pub(super) node_offsets: RwSignal<Vec<Point>>,
    pub(super) frame: StoredValue<FrameState, LocalStorage>,
}

/// Recomputes the vote tallies. A callback, because the tally code loads after the first paint.
pub(super) type TallyUpdater = Box<dyn Fn(&dyn Simulation, &[Inspection])>;

/// Data that the stage keeps from one animation frame to the next, such as its painter and each process's last known
/// state. Changing it triggers no reactive updates.
#[derive(Default)]
pub(super) struct FrameState {
    pub painter: FramePainter,
    tally_updater: Option<TallyUpdater>,
    inspections: Vec<Inspection>,
    grants_hash: u32,
    /// Number of actions as of the last frame. Links are updated when it changes, as only actions affect them.
    action_count: usize,
}

impl Default for StageSignals {
    fn default() -> StageSignals {
        StageSignals::new()
    }
}

impl StageSignals {
    pub fn new() -> StageSignals {
        let (width, height) = (936.0, 488.0);
        let config = StageConfig { width, height, nodes: 5, store: true, headline: true, ..StageConfig::default() };
        StageSignals(Box::leak(Box::new(SignalsInner {
            topology: RwSignal::new((5, 0)),
            nodes: RwSignal::new(Vec::new()),
            links: RwSignal::new(Vec::new()),
            partition: RwSignal::new(PartitionModel::default()),
            partition_obstacles: RwSignal::new((None, Vec::new())),
            ensemble_expanded: RwSignal::new(false),
            features: RwSignal::new(StageFeatures::default()),
            headline_min_width: RwSignal::new(f64::MAX),
            force_legend: RwSignal::new(false),
            layout: RwSignal::new(Layout::new(config)),
            node_offsets: RwSignal::new(Vec::new()),
            frame: StoredValue::new_local(FrameState::default()),
        })))
    }

    /// Updates the stage to time `now`, given the `changes` since the last call. Pass `Changes::all()` after a
    /// seek, an undo or a new run. With no changes, only rings and messages move.
    pub fn draw(&self, sim: &dyn Simulation, now: Micros, changes: Changes) {
        let topology = sim.kernel().topology;
        let is_new_topology = self.nodes.with_untracked(Vec::len) != topology.process_count()
            || self.topology.get_untracked() != (topology.nodes, topology.servers);
        let changes = if is_new_topology { Changes::all() } else { changes };
        self.frame.update_value(|frame| {
            // Between events, only the time advances.
            if changes == Changes::default() {
                return frame.painter.paint(now);
            }
            self.features.set_if_changed(StageFeatures::from_sim(sim));
            let action_count = sim.history().actions.len();
            let has_new_actions = action_count != frame.action_count || changes.slots == u64::MAX;
            frame.action_count = action_count;
            let inspected = self.refresh_nodes(frame, sim, &changes, is_new_topology, has_new_actions);
            if has_new_actions {
                self.links.set_if_changed(link_models(sim));
                self.partition.set_if_changed(partition_model(sim));
                frame.painter.is_partitioned = !sim.kernel().network.groups.is_empty();
            }
            // Tallies show both received and in-flight grants.
            let grants_hash = if changes.network { hash_grants_in_flight(sim) } else { frame.grants_hash };
            if inspected || grants_hash != frame.grants_hash || changes.role_states || has_new_actions {
                frame.grants_hash = grants_hash;
                if let Some(update_tallies) = &frame.tally_updater {
                    update_tallies(sim, &frame.inspections);
                }
            }
            if changes.network {
                let kernel = sim.kernel();
                motion::collect_visible_messages(kernel, now, &mut frame.painter.messages);
                // In a large cluster, replies would obscure the requests and double the drawing time.
                if topology.nodes > 9 {
                    frame.painter.messages.retain(|message| message.shape != Shape::Reply);
                }
                frame.painter.messages_changed = true;
                frame.painter.kinds = sim.message_kinds();
            }
            frame.painter.paint(now);
        });
    }

    /// Updates each node's display state. Returns whether the protocol state of any process had to be read again.
    fn refresh_nodes(
        &self,
        frame: &mut FrameState,
        sim: &dyn Simulation,
        changes: &Changes,
        is_new_topology: bool,
        has_new_actions: bool,
    ) -> bool {
        let topology = sim.kernel().topology;
        if is_new_topology {
            frame.inspections = vec![Inspection::default(); topology.process_count()];
            frame.painter.rings = vec![None::<TimerProgress>; topology.process_count()];
        }
        let mut inspected = false;
        let mut new_nodes: Vec<ArcRwSignal<NodeModel>> = Vec::new();
        for (slot, process) in all_processes(sim).enumerate() {
            // A node's appearance also depends on other nodes' roles and links (its followers, whether it is isolated).
            let is_changed = changes.contains_slot(slot);
            let is_paused = sim.kernel().statuses[slot] == Status::Paused;
            if !is_changed && !changes.role_states && !has_new_actions && !is_paused {
                continue;
            }
            if is_changed {
                inspected = true;
                frame.inspections[slot] = sim.inspect(process);
                frame.painter.rings[slot] = frame.inspections[slot].timer_progress;
            }
            let model = node_model(sim, process, &frame.inspections[slot]);
            if is_new_topology {
                new_nodes.push(ArcRwSignal::new(model));
                continue;
            }
            self.nodes.with_untracked(|nodes| nodes[slot].set_if_changed(model));
        }
        if is_new_topology {
            self.topology.set((topology.nodes, topology.servers));
            self.nodes.set(new_nodes);
            self.node_offsets.set_if_changed(Vec::new());
        }
        inspected
    }

    /// Registers the callback that recomputes the vote tallies, and runs it once immediately.
    pub(super) fn set_tally_updater(&self, sim: &dyn Simulation, tally_updater: TallyUpdater) {
        self.frame.update_value(|frame| {
            tally_updater(sim, &frame.inspections);
            frame.tally_updater = Some(tally_updater);
        });
    }

    pub(super) fn view_box(&self) -> String {
        self.layout.with(|layout| format!("0 0 {} {}", fmt_num(layout.config.width), fmt_num(layout.config.height)))
    }

    /// A node's drag offset from its default position on the ring.
    pub(super) fn node_offset(&self, slot: usize) -> Point {
        self.node_offsets.with_untracked(|offsets| offsets.get(slot).copied().unwrap_or_default())
    }

    pub(super) fn move_node(&self, slot: usize, offset: Point) {
        self.node_offsets.update(|offsets| {
            if offsets.len() <= slot {
                offsets.resize(slot + 1, Point::default());
            }
            offsets[slot] = offset;
        });
    }

    /// Time left on the timer of the process with index `slot`, as of the last painted frame.
    pub(super) fn time_left(&self, slot: usize) -> Option<Micros> {
        self.frame.with_value(|frame| {
            let ring = (*frame.painter.rings.get(slot)?)?;
            Some(ring.due_at.saturating_sub(frame.painter.now))
        })
    }
}

/// A hash of the in-flight messages that grant a request, such as a vote. It changes whenever one is sent or delivered.
fn hash_grants_in_flight(sim: &dyn Simulation) -> u32 {
    let flights = sim.kernel().flights.iter();
    let grants = flights.filter(|flight| flight.state == FlightState::InFlight && flight.shape == Shape::Grant);
    grants.fold(0, |hash, flight| {
        hash ^ (u32::from(flight.message.from.code()) << 16 | u32::from(flight.message.to.code()))
            .wrapping_mul(flight.message.nth | 1)
    })
}
