//! Checks a run's facts against its events, for every algorithm, under seeded random faults.

use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::cluster::term_and_role::{Role, RoleState};
use conclave_engine::sim::facts::{Election, Fate, StepDownCause};
use conclave_engine::sim::network::message::Purpose;
use conclave_engine::sim::{
    Event, EventKind, Fault, Initiator, MILLISECOND, Micros, NodeSet, Note, Pcg, ProcessId, RequestOutcome,
    ResumeOrder, SECOND, Simulation, Target,
};
use std::collections::{BTreeMap, BTreeSet};

const SEEDS: u64 = 12;
const ACTIONS: usize = 80;

fn random_action(sim: &dyn Simulation, rng: &mut Pcg) -> Fault {
    let topology = sim.topology();
    let mut pick =
        || Target::Process(topology.process_at(rng.between(0, topology.process_count() as u64 - 1) as usize));
    let (one, other) = (pick(), pick());
    let victim = if rng.bernoulli(500_000) { Target::Leader } else { one };
    match rng.between(0, 15) {
        0 => Fault::Crash(victim),
        1 => Fault::Pause(victim),
        2 => Fault::Isolate(victim),
        3 => Fault::CutLink { from: victim, to: other, both: rng.bernoulli(500_000) },
        4 => Fault::CutLink { from: other, to: victim, both: false },
        5 => Fault::Resign(victim),
        6 => Fault::TimeoutNow(one),
        7..=9 => Fault::Heal,
        _ => Fault::ConcurrentWrites(1, victim),
    }
}

/// Calls `observe` after each step and action.
pub fn play(
    algorithm: Algorithm,
    seed: u64,
    capacity: usize,
    mut observe: impl FnMut(&dyn Simulation),
) -> Box<dyn Simulation> {
    let scenario = Scenario { seed, nodes: 3 + (seed % 3) as u8, ..Scenario::new(algorithm) };
    let (mut sim, mut rng) = (scenario.open_with_history(capacity).expect("a valid scenario"), Pcg::new(seed, 7));
    observe(sim.as_ref());
    for _ in 0..ACTIONS {
        let longest = if rng.bernoulli(500_000) { 30 * MILLISECOND } else { 2 * SECOND };
        let until = sim.now() + rng.between(1, longest);
        while sim.next_event_at().is_some_and(|at| at <= until) {
            sim.step();
            observe(sim.as_ref());
        }
        sim.advance_to(until);
        let mut actions = vec![random_action(sim.as_ref(), &mut rng)];
        if actions[0] == Fault::Heal {
            let processes = sim.topology().all().map(Target::Process);
            actions.extend(processes.flat_map(|one| [Fault::Restart(one), Fault::Resume(one, ResumeOrder::Random)]));
        }
        for action in actions {
            sim.inject(Initiator::Script, &action);
            observe(sim.as_ref());
        }
    }
    sim
}

const WHOLE_HISTORY: usize = 1 << 22;

/// Runs `check` with each algorithm and seed. It returns how many cases it found, and some must occur in `expected` algorithms.
pub fn for_each_run(expected: usize, check: impl Fn(Algorithm, u64, &str) -> usize) {
    let has_cases = |&algorithm: &Algorithm| {
        (1..=SEEDS).map(|seed| check(algorithm, seed, &format!("{}, seed {seed}", algorithm.id()))).sum::<usize>() >= 10
    };
    assert_eq!(Algorithm::all().filter(has_cases).count(), expected);
}

/// The state of the nodes, according to the events alone.
#[derive(Default)]
struct Cluster {
    roles: BTreeMap<ProcessId, RoleState>,
    paused: BTreeSet<ProcessId>,
}

impl Cluster {
    fn apply(&mut self, event: &Event) {
        match event.kind {
            EventKind::RoleChanged(state) => _ = self.roles.insert(event.process, state),
            EventKind::Paused { .. } => _ = self.paused.insert(event.process),
            EventKind::Resumed { .. } | EventKind::Started { .. } => _ = self.paused.remove(&event.process),
            EventKind::Crashed => _ = self.roles.remove(&event.process),
            _ => {}
        }
    }

    fn leaders(&self) -> NodeSet {
        self.roles.iter().filter(|(_, state)| state.role == Role::Leader).map(|(&node, _)| node).collect()
    }

    fn is_available(&self, sim: &dyn Simulation) -> bool {
        let network = sim.network();
        self.leaders().nodes().filter(|leader| !self.paused.contains(leader)).any(|leader| {
            let followers = self.roles.iter().filter(|&(&node, state)| {
                let is_reached =
                    !self.paused.contains(&node) && !network.is_cut(leader, node) && !network.is_cut(node, leader);
                is_reached && state.leader == Some(leader) && state.term == self.roles[&leader].term
            });
            !sim.has_node_quorums() || followers.count() >= sim.topology().quorum()
        })
    }
}

#[test]
fn an_election_ends_at_its_first_win() {
    for_each_run(8, |algorithm, seed, run| {
        let sim = play(algorithm, seed, WHOLE_HISTORY, |_| {});
        let (mut cluster, mut wins) = (Cluster::default(), Vec::<(ProcessId, Micros)>::new());
        for event in sim.history().events() {
            let leads = matches!(event.kind, EventKind::RoleChanged(state) if state.role == Role::Leader);
            if leads
                && !(cluster.leaders().contains(event.process) && wins.last().is_some_and(|win| win.0 == event.process))
            {
                wins.push((event.process, event.at));
            }
            cluster.apply(event);
        }
        let elections = || sim.facts().elections().all();
        let reported: Vec<_> = elections().filter_map(|one| Some((one.winner?.node, one.decided_at?))).collect();
        assert_eq!(reported, wins, "{run}");
        for election in elections() {
            let end = election.decided_at.unwrap_or(Micros::MAX);
            assert!(election.from <= end && election.settled_at.is_none_or(|at| at >= end), "{run}: {election:?}");
            // A rival can win while the votes for this winner are on their way.
            let has_votes = election.winner.is_some_and(|winner| !winner.votes.is_empty());
            let is_outside = |&(_, at): &(ProcessId, Micros)| at <= election.from || at >= end;
            assert!(has_votes || wins.iter().all(is_outside), "{run}: {election:?}");
        }
        wins.len()
    });
}

#[test]
fn votes_and_refusals_are_those_in_the_events() {
    for_each_run(2, |algorithm, seed, run| {
        let sim = play(algorithm, seed, WHOLE_HISTORY, |_| {});
        let mut answers = BTreeSet::new();
        for event in sim.history().events() {
            if let EventKind::Delivered { message } = event.kind
                && sim.message_kinds()[usize::from(message.kind)].has_purpose(Purpose::Candidacy)
            {
                answers.insert((message.from, message.values[0], message.to, event.reason));
            }
        }
        let mut refusals = 0;
        for one in sim.facts().candidacies().recent().iter().filter(|one| one.asks_for.is_some()) {
            let term = one.proposed_term().expect("a term").number;
            let given = answers.iter().filter(|answer| (answer.0, answer.1) == (one.node, term));
            let granted = one.granted.nodes().map(|voter| (voter, None));
            let reported: BTreeSet<_> =
                granted.chain(one.refusals.iter().map(|&(voter, why)| (voter, Some(why)))).collect();
            assert_eq!(reported, given.map(|answer| (answer.2, answer.3)).collect(), "{run}: {one:?}");
            assert_eq!(one.votes - one.granted, one.node.into(), "{run}: {one:?}");
            refusals += one.refusals.len();
        }
        for winner in sim.facts().elections().all().filter_map(|election| election.winner).filter(|_| refusals > 0) {
            assert!(sim.members().is_majority(winner.votes), "{run}: {winner:?}");
        }
        refusals
    });
}

#[test]
fn a_vote_counts_toward_the_election_that_asked_for_it() {
    for_each_run(2, |algorithm, seed, run| {
        let (request, reply) = match algorithm.id() {
            "raft" => ("vote_request", "vote"),
            "paxos" => ("prepare", "promise"),
            _ => return 0,
        };
        let sim = play(algorithm, seed, 1, |_| {});
        let elections = || sim.facts().elections().all();
        let count = |election: &Election, id| election.messages.iter().find(|one| one.0 == id).map_or(0, |one| one.1);
        for election in elections() {
            let votes = election.winner.map_or(0, |winner| winner.votes.len() as u64 - 1);
            assert!((votes..=count(election, request)).contains(&count(election, reply)), "{run}: {election:?}");
        }
        for (number, kind) in (0..).zip(sim.message_kinds()).filter(|(_, kind)| [request, reply].contains(&kind.id)) {
            let total: u64 = elections().map(|election| count(election, kind.id)).sum();
            assert_eq!(total, sim.message_counts(number).sent, "{run}: {}", kind.id);
        }
        elections().count()
    });
}

#[test]
fn only_a_served_client_divides_an_outage() {
    for_each_run(8, |algorithm, seed, run| {
        let sim = play(algorithm, seed, 1, |_| {});
        let outages = sim.facts().outage_periods().all();
        for pair in outages.windows(2).filter(|pair| pair[0].until == Some(pair[1].from)) {
            let mut responses = sim.clients().all().filter_map(|(_, request)| request.completed);
            assert!(responses.any(|(at, _)| at == pair[1].from), "{run}: {pair:?}");
        }
        outages.len()
    });
}

#[test]
fn outages_and_overlaps_follow_their_definitions() {
    for_each_run(8, |algorithm, seed, run| {
        let (mut cluster, mut next, mut time, mut downtime, mut was_available) = (Cluster::default(), 0, 0, 0, false);
        let sim = play(algorithm, seed, WHOLE_HISTORY, |sim| {
            (next..sim.event_count()).filter_map(|id| sim.history().event(id)).for_each(|event| cluster.apply(event));
            downtime += if was_available { 0 } else { sim.now() - time };
            (next, time, was_available) = (sim.event_count(), sim.now(), cluster.is_available(sim));
            assert_eq!(sim.facts().outage_periods().is_ongoing(), !was_available, "{run} at {time}");
            assert_eq!(sim.facts().overlaps().is_ongoing(), cluster.leaders().len() > 1, "{run} at {time}");
        });
        let outages = sim.facts().outage_periods();
        assert_eq!(outages.total_between(0, time / 2) + outages.total_between(time / 2, time), downtime, "{run}");
        for (_, request) in sim.clients().all() {
            let (RequestOutcome::Written { .. }, Some((committed, _))) = (request.outcome, request.completed) else {
                continue;
            };
            let mut earlier = outages.lasting().filter(|outage| outage.from < request.invoked.0);
            assert!(earlier.all(|outage| outage.until.is_some_and(|end| end <= committed)), "{run}: {request:?}");
        }
        outages.lasting().skip(1).count()
    });
}

#[test]
fn a_committed_write_is_never_later_uncommitted() {
    for_each_run(4, |algorithm, seed, run| {
        let (mut committed, mut actions) = (BTreeSet::new(), 0);
        let mut check = |sim: &dyn Simulation| {
            if std::mem::replace(&mut actions, sim.history().actions.len()) == actions {
                return;
            }
            let writes = sim.facts().writes();
            for write in writes.requests {
                if write.fate == Fate::Committed || matches!(write.outcome, RequestOutcome::Written { .. }) {
                    committed.insert(write.value);
                }
                let is_listed = writes.uncommitted.iter().any(|entry| entry.value == Some(write.value));
                let is_final = matches!(write.fate, Fate::Committed | Fate::Lost) && !is_listed;
                assert_eq!(committed.contains(&write.value), is_final, "{run} at {}: {write:?}", sim.now());
            }
        };
        let mut sim = play(algorithm, seed, 1, &mut check);
        for fault in [Fault::Crash, Fault::Wipe] {
            for node in sim.topology().nodes() {
                sim.inject(Initiator::Script, &fault(Target::Process(node)));
                check(sim.as_ref());
            }
        }
        assert!(sim.facts().writes().requests.iter().all(|write| write.fate != Fate::Committed), "{run}");
        committed.len()
    });
}

/// Whether the latest session of the client in `event` had expired or been closed by then.
fn has_session_ended(sim: &dyn Simulation, event: &Event) -> bool {
    let (mut current, mut has_ended) = (None, false);
    for earlier in sim.history().events().take_while(|earlier| earlier.id < event.id) {
        let is_own = earlier.process == event.process;
        match earlier.kind {
            EventKind::Note(Note::SessionOpened { session, .. }) if is_own => {
                (current, has_ended) = (Some(session), false)
            }
            EventKind::Note(Note::SessionExpired { session }) => has_ended |= current == Some(session),
            EventKind::Sent { message, .. } if is_own => {
                has_ended |= sim.message_kinds()[usize::from(message.kind)].id == "close_session"
            }
            _ => {}
        }
    }
    has_ended
}

#[test]
fn every_step_down_has_the_cause_that_the_events_show() {
    for_each_run(8, |algorithm, seed, run| {
        let (sim, mut cluster) = (play(algorithm, seed, WHOLE_HISTORY, |_| {}), Cluster::default());
        for event in sim.history().events() {
            let led = cluster.roles.get(&event.process).copied().filter(|state| state.role == Role::Leader);
            cluster.apply(event);
            let EventKind::RoleChanged(state) = event.kind else { continue };
            let step_down = sim.facts().step_down_in(event);
            assert_eq!(step_down.is_some(), led.is_some() && state.role != Role::Leader, "{run}: {event:?}");
            let (Some(step_down), Some(led)) = (step_down, led) else { continue };
            let trigger = sim.history().event(step_down.step).expect("an event");
            let agrees = match (step_down.cause, trigger.kind) {
                (StepDownCause::HigherTerm { from, term }, EventKind::Delivered { message }) => {
                    from == message.from && Some(term) > led.term
                }
                (StepDownCause::Message { from, kind }, EventKind::Delivered { message }) => {
                    (from, kind) == (message.from, message.kind)
                }
                (StepDownCause::Replaced(leader), EventKind::Delivered { message }) => {
                    !message.from.is_node() && leader != Some(event.process)
                }
                (StepDownCause::SessionEnded, EventKind::Delivered { .. }) => has_session_ended(sim.as_ref(), trigger),
                (StepDownCause::Stated(reason), _) => trigger.reason == Some(reason),
                (StepDownCause::Ordered, EventKind::Action { .. }) => true,
                _ => false,
            };
            assert!(agrees, "{run}: {step_down:?} after {trigger:?}");
        }
        sim.facts().step_downs().len()
    });
}

fn recorded_facts(sim: &dyn Simulation) -> String {
    let facts = sim.facts();
    let outages: Vec<_> = facts.outages().collect();
    let periods = [facts.outage_periods(), facts.periods_without_majority(), facts.overlaps(), facts.store_outages()];
    let elections = (facts.elections(), facts.candidacies(), facts.step_downs());
    format!("{outages:?} {periods:?} {elections:?} {:?} {:?}", facts.commits(), facts.violations())
}

#[test]
fn facts_need_a_history_but_not_a_long_one() {
    for algorithm in Algorithm::all() {
        let [none, short, whole] = [0, 1, WHOLE_HISTORY].map(|capacity| play(algorithm, 1, capacity, |_| {}));
        assert_eq!(recorded_facts(short.as_ref()), recorded_facts(whole.as_ref()));
        assert_eq!((none.facts().elections().all().count(), none.event_count()), (0, whole.event_count()));
    }
}
