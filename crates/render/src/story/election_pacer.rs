//! Slows playback during elections, so that each round of messages is on screen long enough to read.
//!
//! Pacing only decides how much simulated time passes per unit of real time. It never changes a run's history.

use super::holds::{Hold, Outcomes, is_first_stale_write_in_flight};
use super::write_pacer::WritePacer;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::to_sim_time;
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::network::message::Purpose;
use conclave_engine::sim::{Changes, Flight, MILLISECOND, Micros, ProcessId, SECOND, Simulation};
use conclave_text::headline::reachable_voters;

/// In slow motion, the real time that an election message of average latency takes to arrive.
pub const ROUND_DURATION: Micros = 1_200 * MILLISECOND;
/// Most real time spent in slow motion per fault, so that endless elections return to the normal speed.
pub const MAX_SLOW_TIME: Micros = 30 * SECOND;
/// Most real time per fault spent on elections that cannot reach a quorum: enough to watch one attempt fail.
pub const MAX_SLOW_TIME_WITHOUT_QUORUM: Micros = 4 * SECOND;
/// Real time for which a new leader must last before the next election is slowed again without another fault.
const STABLE_TENURE: Micros = 5 * SECOND;
/// Limits the work per frame when the network's latency is tiny compared with the simulated time in a frame.
const MAX_SLICES_PER_FRAME: u64 = 256;

/// Whether the nodes that are holding an election can win it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Election {
    WithoutQuorum,
    Winnable,
}

/// Plays one run in real time, in slow motion while election messages are in flight.
#[derive(Clone, Debug)]
pub struct ElectionPacer {
    needs_quorum: bool,
    /// The remaining budget of real time for slow motion, for elections without a quorum and for winnable ones. Indexed
    /// by `Election`.
    allowance: [Micros; 2],
    /// The (number of faults, number of leader tenures) in the run when the slow-motion budget was last refilled.
    renewed_at: (usize, usize),
    /// Simulated time at the end of the previous frame. An earlier time means that the user rewound.
    played_until: Micros,
    is_slowed: bool,
    /// Simulated times, in order, that count as key moments.
    pauses: Vec<Micros>,
    /// `None` if writes play at the normal speed.
    writes: Option<WritePacer>,
}

impl ElectionPacer {
    /// Creates the pacer for a new run. A plain cluster elects its first leader at the normal speed, because the user
    /// has nothing to do until then. That election is slowed too if the user rewinds to it.
    pub fn new(scenario: &Scenario) -> ElectionPacer {
        let is_plain = !scenario.is_single_decree()
            && scenario.title.is_empty()
            && scenario.script.is_empty()
            && scenario.initial.is_empty();
        ElectionPacer {
            needs_quorum: scenario.algorithm.requires_majority(),
            allowance: if is_plain { [0; 2] } else { [MAX_SLOW_TIME_WITHOUT_QUORUM, MAX_SLOW_TIME] },
            renewed_at: (0, 0),
            played_until: 0,
            is_slowed: false,
            pauses: Vec::new(),
            writes: None,
        }
    }

    /// Slows the first election even in a plain cluster.
    #[must_use]
    pub fn slowing_first_election(self) -> ElectionPacer {
        ElectionPacer { allowance: [MAX_SLOW_TIME_WITHOUT_QUORUM, MAX_SLOW_TIME], ..self }
    }

    /// Slows the user's writes like elections.
    #[must_use]
    pub fn slowing_writes(self) -> ElectionPacer {
        ElectionPacer { writes: Some(WritePacer::default()), ..self }
    }

    /// Makes `advance_to_hold` also stop at these simulated times, which must be in order.
    #[must_use]
    pub fn pausing_at(self, pauses: Vec<Micros>) -> ElectionPacer {
        ElectionPacer { pauses, ..self }
    }

    /// Whether the latest frame ended in slow motion.
    pub fn is_slowed(&self) -> bool {
        self.is_slowed
    }

    /// Plays one frame that lasts `real_time`. Outside elections, the ratio of simulated to real time is `speed`.
    pub fn advance(&mut self, player: &mut Player, real_time: Micros, speed: (u32, u32)) -> Changes {
        self.play(player, real_time, speed, false).0
    }

    /// Like `advance`, but also slows the first stale write, and ends the frame exactly at a key moment.
    pub fn advance_to_hold(
        &mut self,
        player: &mut Player,
        real_time: Micros,
        speed: (u32, u32),
    ) -> (Changes, Option<Hold>) {
        self.play(player, real_time, speed, true)
    }

    fn play(
        &mut self,
        player: &mut Player,
        real_time: Micros,
        speed: (u32, u32),
        holds: bool,
    ) -> (Changes, Option<Hold>) {
        self.renew_allowance(player.sim(), speed);
        if let Some(writes) = &mut self.writes {
            writes.renew(player.sim(), player.now() < self.played_until);
        }
        // A rate is (simulated time, real time).
        let normal_rate = (u64::from(speed.0), u64::from(speed.1));
        let (fastest, slowest) = player.sim().network().config.latency;
        let latency = fastest.midpoint(slowest);
        let can_slow = latency > 0 && latency < to_sim_time(ROUND_DURATION, speed);
        // A whole election can fit into one frame, so look for its start several times per message.
        let max_slice = (latency / 16).max(to_sim_time(real_time, speed) / MAX_SLICES_PER_FRAME).max(1);
        let (mut changes, mut remaining, mut hold) = (Changes::default(), real_time, None);
        while remaining > 0 && hold.is_none() {
            let election = can_slow.then(|| self.election_to_slow(player.sim(), holds)).flatten();
            let writes = self
                .writes
                .as_mut()
                .filter(|writes| can_slow && election.is_none() && writes.wants_slow_motion(player.sim()));
            self.is_slowed = election.is_some() || writes.is_some();
            let (simulated, real) = if self.is_slowed { (latency, ROUND_DURATION) } else { normal_rate };
            let wanted = (remaining * simulated / real).max(1);
            let slice = wanted.min(max_slice);
            let spent = if slice == wanted { remaining } else { (slice * real / simulated).clamp(1, remaining) };
            if let Some(election) = election {
                let allowance = &mut self.allowance[election as usize];
                *allowance = allowance.saturating_sub(spent);
            }
            if let Some(writes) = writes {
                writes.spend(spent);
            }
            if holds {
                let before = Outcomes::of(player.sim());
                let now = player.now();
                let pause = self.pauses.iter().copied().find(|&at| at > now);
                let slice = pause.map_or(slice, |at| slice.min(at - now));
                changes.merge(player.advance_until(slice, &|sim| Outcomes::of(sim) != before));
                hold = before.hold(player);
                if hold.is_none() && pause == Some(player.now()) {
                    hold = Some(Hold::Planned);
                }
            } else {
                changes.merge(player.advance(slice));
            }
            remaining -= spent;
        }
        self.played_until = player.now();
        (changes, hold)
    }

    /// Allows slow motion again after a fault, a rewind, or an election that produced a lasting leader.
    fn renew_allowance(&mut self, sim: &dyn Simulation, speed: (u32, u32)) {
        let tenures = sim.facts().tenures();
        // Without a leader, it is a client's request that starts a ballot.
        let actions = sim.history().actions.iter();
        let faults = actions.filter(|action| !action.fault.is_client_request() || !sim.elects_leader()).count();
        let has_lasting_leader = tenures.last().is_some_and(|tenure| {
            tenure.until.is_none() && sim.now() >= tenure.from + to_sim_time(STABLE_TENURE, speed)
        });
        let (known_faults, known_tenures) = self.renewed_at;
        let has_settled = has_lasting_leader && tenures.len() != known_tenures;
        if faults != known_faults || sim.now() < self.played_until || has_settled {
            self.allowance = [MAX_SLOW_TIME_WITHOUT_QUORUM, MAX_SLOW_TIME];
            self.renewed_at = (faults, tenures.len());
        }
    }

    /// Whether the election in progress is winnable or lacks a quorum. `None` if there is no election, or if its
    /// slow-motion budget is used up. With `slows_stale_write`, the first stale write counts as a winnable election.
    fn election_to_slow(&self, sim: &dyn Simulation, slows_stale_write: bool) -> Option<Election> {
        let classify = |flight: &Flight| {
            let lacks_quorum = self.needs_quorum && reachable_voters(sim, flight.message.from) < sim.members().quorum();
            if lacks_quorum { Election::WithoutQuorum } else { Election::Winnable }
        };
        let elections = sim.messages_in_flight().filter(|flight| is_election_step(sim, flight)).map(classify);
        let stale_write = (slows_stale_write && is_first_stale_write_in_flight(sim)).then_some(Election::Winnable);
        elections.chain(stale_write).filter(|&election| self.allowance[election as usize] > 0).max()
    }
}

/// Whether a message in flight helps to choose a leader or announces the winner.
fn is_election_step(sim: &dyn Simulation, flight: &Flight) -> bool {
    // A message that is held up on a slow link is readable at the normal speed.
    if sim.now() > flight.sent_at + sim.network().config.latency.1 {
        return false;
    }
    // Writes to the store have kinds that the protocol doesn't list.
    let Some(kind) = sim.message_kinds().get(usize::from(flight.message.kind)) else { return false };
    let (from, to) = (flight.message.from, flight.message.to);
    if [from, to].iter().any(|&process| !sim.node(process).is_up()) {
        return false;
    }
    let state = |process: ProcessId| sim.node(process).role_state();
    let is_leader = |node: ProcessId| node.is_node() && state(node).role == Role::Leader;
    let latest_tenure = sim.facts().tenures().last();
    if latest_tenure.is_some_and(|tenure| tenure.process == from && tenure.from == flight.sent_at) {
        return true;
    }
    if kind.has_purpose(Purpose::Routine) || kind.has_purpose(Purpose::Heartbeat) {
        // Kafka's controller announces its choice in a routine message with a new epoch.
        return kind.has_purpose(Purpose::Election) && flight.term > state(to).term;
    }
    // A leader renews its lease with the same messages that acquired it.
    if is_leader(from) || is_leader(to) {
        return false;
    }
    let is_candidate = |node: ProcessId| node.is_node() && state(node).role == Role::Candidate;
    kind.has_purpose(Purpose::Election) || is_candidate(from) || is_candidate(to)
}
