//! Tries each action on each kind of target. It must change what the cluster does, or be refused with a reason.

use conclave_engine::accounts::actions::ActionKind;
use conclave_engine::sim::faults::descriptions::{ACTIONS, FieldRef};
use conclave_engine::sim::{
    EventKind, Fault, Initiator, LinkConfig, LossReason, MessageSelector, Micros, NodeSet, Note, ProcessId, Reason,
    ResumeOrder, SettingScope, ShortText, Simulation, Target, Value,
};
use conclave_formats::document::parse_scenario;
use conclave_test_support::scenario_run::{ms, n};
use conclave_text::Words;
use std::collections::BTreeSet;

/// The store, the app with its proxy, or the client, whichever the scenario has.
const OUTSIDER: Target = Target::Process(ProcessId::Store);
/// The region that has a member of the service, but no node.
const WITNESS: Target = Target::Region(NodeSet::up_to(0));
const CLIENT: &str = "";
const STORE: &str = "work: { job: database }";
const APP: &str = "app: { pace: 100ms }";
const PROBE_STAGES: usize = 5;

/// A cluster that has a leader, with messages in flight.
struct Cluster {
    sim: Box<dyn Simulation>,
    words: Words,
    leader: ProcessId,
    timeout: Micros,
}

impl Cluster {
    fn open(document: &str) -> Cluster {
        let scenario = parse_scenario(document).unwrap().scenario;
        let mut sim = scenario.open_with_history(1 << 16).unwrap();
        let timeout = sim.failover_rules().timeout;
        sim.run_until(ms(1_500).max(2 * timeout));
        let starts_exchange = |sim: &dyn Simulation| match sim.history().events().next_back().unwrap().kind {
            EventKind::Note(Note::AppSent { .. }) => true,
            EventKind::Sent { message, .. } => {
                scenario.app.is_none() && (!sim.has_workload() || message.to == ProcessId::Store)
            }
            _ => false,
        };
        while !starts_exchange(sim.as_ref()) {
            sim.step();
        }
        let leader = sim.leader().unwrap();
        Cluster { sim, words: Words::for_algorithm(scenario.algorithm.id()), leader, timeout }
    }

    fn targets(&self) -> Vec<Target> {
        let processes = self.sim.topology().processes().chain([n(9), ProcessId::Server(9)]).map(Target::Process);
        let regions = self.sim.labels().regions.iter().map(|region| Target::Region(region.nodes));
        let roles = [Target::Leader, Target::Follower, Target::Candidate, Target::OldLeader, Target::MostFollowed];
        processes.chain(regions).chain(roles).chain([OUTSIDER]).collect()
    }

    /// The far end of a link from `target` that carries messages.
    fn partner(&self, target: Target) -> Target {
        if matches!(target, Target::Region(_)) {
            let mut regions = self.sim.labels().regions.iter().map(|region| Target::Region(region.nodes));
            return regions.find(|&other| other != target).unwrap();
        }
        let process = self.sim.resolve(target);
        let latest_sender = self.sim.history().events().rev().find_map(|event| match event.kind {
            EventKind::Delivered { message } if Some(message.to) == process => Some(message.from),
            _ => None,
        });
        Target::Process(latest_sender.unwrap_or(self.leader))
    }

    /// `template` aimed at `target`. Links and messages have several variants.
    fn aim(&self, template: &Fault, target: Target, variant: usize) -> Fault {
        let mut fault = template.clone();
        let mut has_subject = false;
        for field in fault.describe().fields {
            match field.value {
                FieldRef::Target(_) if has_subject => {}
                FieldRef::Target(_) if variant == 1 && matches!(template, Fault::Transfer { .. }) => {}
                FieldRef::Target(subject) => {
                    *subject = target;
                    has_subject = true;
                }
                FieldRef::Successor(to) => *to = (variant == 1).then_some(target),
                FieldRef::Endpoints(from, to, _) => {
                    *from = target;
                    *to = if variant == 2 { target } else { self.partner(target) };
                }
                FieldRef::LinkConfig(config) if variant == 0 => config.loss = Some(900_000),
                FieldRef::LinkConfig(config) => *config = LinkConfig { latency: Some((ms(70), ms(70))), loss: None },
                FieldRef::Groups(groups) => *groups = vec![Vec::new(), vec![target]],
                FieldRef::Messages(selector, can_last) => {
                    let (from, to) =
                        if variant.is_multiple_of(2) { (Some(target), None) } else { (None, Some(target)) };
                    *selector = if can_last && variant >= 2 {
                        MessageSelector::All { kind: None, from, to }
                    } else {
                        MessageSelector::Matching { kind: None, from, to }
                    };
                }
                FieldRef::Delay(delay) => *delay = ms(70),
                FieldRef::Text(text) => *text = ShortText::new("x").unwrap(),
                FieldRef::Nodes(nodes) => *nodes = NodeSet::up_to(2),
                FieldRef::Setting(scope, key, value) => {
                    *scope = if let Target::Process(one) = target {
                        SettingScope::Node(one)
                    } else {
                        SettingScope::Protocol
                    };
                    (*key, *value) = self.halved_timeout();
                }
                FieldRef::DriftRate(_)
                | FieldRef::Disk(_)
                | FieldRef::Count(_)
                | FieldRef::ResumeOrder(_)
                | FieldRef::Alternative(..) => {}
            }
        }
        fault
    }

    fn halved_timeout(&self) -> (u8, Value) {
        let ids = self.sim.failover_rules().timeout_settings;
        let mut fields = self.sim.setting_fields().iter().filter(|field| ids.contains(&field.id));
        let halved = fields.find_map(|field| match self.sim.setting(n(1), field.key) {
            Value::Duration(time @ 1..) => Some((field.key, Value::Duration(time / 2))),
            Value::Range(low, high @ 1..) => Some((field.key, Value::Range(low / 2, high / 2))),
            _ => None,
        });
        halved.unwrap()
    }

    fn copy_after(&mut self, earlier: Option<&Fault>) -> Box<dyn Simulation> {
        let mut sim = self.sim.checkpoint();
        sim.enable_history(1 << 16);
        sim.inject(Initiator::User, &write_to(Target::Leader));
        if let Some(fault) = earlier {
            sim.inject(Initiator::User, fault);
        }
        sim
    }

    /// Runs one stage of a script that uses every process, link, disk and timer, and returns what the cluster did.
    fn probe(&self, sim: &mut dyn Simulation, stage: usize, since: &mut u64) -> Vec<(Micros, ProcessId, String)> {
        let all: Vec<Target> = sim.topology().processes().map(Target::Process).collect();
        let each = |action: fn(Target) -> Fault| all.iter().copied().map(action).collect::<Vec<_>>();
        let (faults, duration) = match stage {
            0 => (each(write_to), ms(100)),
            1 => (
                [each(|it| Fault::Resume(it, ResumeOrder::InboxFirst)), each(Fault::Restart), each(write_to)].concat(),
                2 * self.timeout,
            ),
            2 => (vec![Fault::PowerOff(Target::Leader)], 4 * self.timeout),
            _ => (
                [each(Fault::Crash), each(Fault::Restart), vec![Fault::Isolate(all[stage - 2])]].concat(),
                4 * self.timeout,
            ),
        };
        for fault in &faults {
            sim.inject(Initiator::User, fault);
        }
        sim.run_until(sim.now() + duration);
        let events =
            (std::mem::replace(since, sim.event_count())..sim.event_count()).filter_map(|id| sim.history().event(id));
        let deeds = events.filter_map(|event| {
            let deed = match event.kind {
                EventKind::Delivered { message } => format!("{} {}", message.from, message.kind),
                EventKind::Sent { loss: Some(LossReason::Dropped), .. } => "dropped".to_owned(),
                EventKind::Note(note) => note.id().to_owned(),
                EventKind::TimerFired { timer } => timer.to_string(),
                EventKind::RoleChanged(state) => format!("{state:?}"),
                EventKind::ClientRequest { .. } | EventKind::Persisted { .. } => String::new(),
                _ => return None,
            };
            Some((event.at, event.process, deed))
        });
        deeds.collect()
    }

    /// Whether the cluster may rightly carry on as it would without `fault`, so that a change of its state is enough.
    fn may_go_unnoticed(&self, earlier: Option<&Fault>, fault: &Fault) -> bool {
        let is_vacant = |role: Option<Target>| role.is_some_and(|role| self.sim.resolve(role).is_none());
        match *fault {
            _ if earlier.is_some_and(|earlier| earlier.crashes() || earlier == fault) => true,
            // A service's majority hides a fault in one region, and its clients don't talk to each other.
            _ if matches!(fault.target(), Some(Target::Region(_))) => self.sim.has_service(),
            Fault::Partition(ref groups) => groups[1] == [WITNESS],
            Fault::Heal => earlier == Some(&Fault::Isolate(WITNESS)),
            // It waits for a node to take the role.
            Fault::Drop(MessageSelector::Matching { from, to, .. } | MessageSelector::All { from, to, .. })
            | Fault::Delay(MessageSelector::All { from, to, .. }, _) => is_vacant(from) || is_vacant(to),
            // A process may not get to use its clock or its timeout.
            Fault::Drift(Target::Process(ProcessId::Server(_)), _)
            | Fault::ChangeSetting(SettingScope::Node(_), ..) => self.sim.has_service(),
            _ => false,
        }
    }

    /// Why `fault` is refused after the action `earlier`, or else whether it does what its account says.
    fn try_action(&mut self, earlier: Option<&Fault>, fault: &Fault) -> Result<bool, Reason> {
        let mut with = self.copy_after(earlier);
        let first_event = with.event_count();
        with.inject(Initiator::User, fault);
        let is_declined = with.event_count() == first_event + 1;
        let reason = with.history().event(first_event).unwrap().reason;
        if let Some(reason) = reason.filter(|_| is_declined || with.current_action().is_none()) {
            return Err(reason);
        }
        let mut without = self.copy_after(earlier);
        if self.may_go_unnoticed(earlier, fault) && state_of(with.as_ref()) != state_of(without.as_ref()) {
            return Ok(true);
        }
        let mut positions = [first_event; 2];
        Ok((0..PROBE_STAGES).any(|stage| {
            self.probe(with.as_mut(), stage, &mut positions[0])
                != self.probe(without.as_mut(), stage, &mut positions[1])
        }))
    }
}

fn write_to(target: Target) -> Fault {
    Fault::Write(ShortText::new("p=1").unwrap(), target)
}

/// The fault that `repair` undoes.
fn damage_for(repair: &Fault, target: Target) -> Option<Fault> {
    match *repair {
        Fault::Resume(..) => Some(Fault::Pause(target)),
        Fault::Rejoin(_) | Fault::Heal => Some(Fault::Isolate(target)),
        Fault::HealLink { from, to, both } => Some(Fault::CutLink { from, to, both }),
        Fault::Drift(_, 0) => Some(Fault::Drift(target, 200_000)),
        _ => None,
    }
}

/// Checks the whole matrix in one scenario, and returns the IDs of the actions that had an effect on `OUTSIDER`.
fn check_scenario(document: &str) -> BTreeSet<&'static str> {
    let mut cluster = Cluster::open(document);
    let mut problems = Vec::new();
    let mut effective = BTreeSet::new();
    for target in cluster.targets() {
        for template in ACTIONS {
            let mut faults: Vec<Fault> = (0..4).map(|variant| cluster.aim(&template.fault, target, variant)).collect();
            faults.dedup();
            for fault in &faults {
                let damages = [damage_for(fault, target), Some(Fault::Crash(target)), Some(fault.clone())];
                for earlier in [None].into_iter().chain(damages.iter().flatten().map(Some)) {
                    match cluster.try_action(earlier, fault) {
                        Ok(true) => effective.extend((target == OUTSIDER).then_some(fault.id())),
                        Ok(false) if is_true_anyway(earlier, fault) => {}
                        Ok(false) => {
                            problems.push(format!("{fault:?} after {earlier:?} is accepted, but does nothing"))
                        }
                        Err(reason) if cluster.words.find(&format!("reason.{}", reason.0)).is_some() => {}
                        Err(reason) => problems.push(format!("{fault:?} is refused without a text for {reason:?}")),
                    }
                }
            }
        }
    }
    assert!(problems.is_empty(), "{document}\nleader {}\n{}", cluster.leader, problems.join("\n"));
    effective
}

/// Everything that an action can change directly.
fn state_of(sim: &dyn Simulation) -> String {
    let topology = sim.topology();
    let links = topology.all().flat_map(|from| topology.all().map(move |to| sim.network().link(from, to)));
    let links: Vec<_> = links.map(|link| (link.cut, link.overrides)).collect();
    let describe_process = |process| {
        let node = sim.node(process);
        let settings: Vec<_> = sim.setting_fields().iter().map(|field| sim.setting(process, field.key)).collect();
        (node.status(), node.clock_drift_ppm(), node.disk().config, settings)
    };
    let processes: Vec<_> = topology.processes().map(describe_process).collect();
    let arrivals: Vec<_> = sim.undelivered_messages().map(|flight| flight.arrives_at).collect();
    let wipes = sim.history().events().filter(|event| event.kind == EventKind::Wiped).count();
    let service = (sim.service_quorum(), sim.is_degraded());
    format!("{links:?} {processes:?} {arrivals:?} {wipes} {service:?} {}", sim.has_message_filters())
}

/// Whether the account of `fault` is true even if nothing changes.
fn is_true_anyway(earlier: Option<&Fault>, fault: &Fault) -> bool {
    match fault {
        // Its account says only that time passed.
        Fault::Hold(_) => true,
        // The cut links of a service's member that has crashed can't be observed.
        _ if earlier == Some(&Fault::Crash(WITNESS)) => ActionKind::of(fault) == ActionKind::Break,
        // These state a result, which the same action has just brought about.
        Fault::ChangeSetting(..) | Fault::Drop(_) | Fault::Delay(MessageSelector::All { .. }, _) => {
            earlier == Some(fault)
        }
        Fault::Deliver(_) | Fault::Expire(_) | Fault::Flush(_) | Fault::Wipe(_) => earlier == Some(fault),
        _ => false,
    }
}

fn check(algorithm: &str, outsiders: &[&str]) {
    for &outsider in outsiders {
        let regions = if ["lease", "kafka", "zookeeper"].iter().any(|id| algorithm.starts_with(id)) {
            "{ east: [1, S1], west: [2, 3, S2], witness: [S3] }"
        } else {
            "{ east: [1], west: [2, 3] }"
        };
        let cluster = format!("algorithm: {algorithm}\nnodes: 3\nregions: {regions}\nnetwork: {{ disk: [2ms, 3ms] }}");
        let effective = check_scenario(&format!("{cluster}\n{outsider}"));
        let mut expected =
            vec!["crash", "power_off", "restart", "isolate", "rejoin", "partition", "heal", "cut", "mend"];
        if outsider != CLIENT {
            expected.extend(["link", "drop", "delay", "duplicate", "deliver"]);
        }
        expected.retain(|id| !effective.contains(id));
        assert!(expected.is_empty(), "{algorithm} {outsider}: {expected:?} never apply to the store's place");
    }
}

#[test]
fn raft() {
    check("raft", &[CLIENT, STORE, APP]);
}

#[test]
fn paxos() {
    check("paxos", &[CLIENT, APP]);
}

#[test]
fn zab() {
    check("zab", &[CLIENT, APP]);
}

#[test]
fn bully() {
    check("bully", &[STORE]);
}

#[test]
fn ring() {
    check("ring", &[STORE]);
}

#[test]
fn zookeeper() {
    check("zookeeper", &[STORE]);
}

#[test]
fn lease() {
    check("lease", &[STORE]);
}

#[test]
fn patroni() {
    check("lease\nsettings: { preset: patroni }", &[CLIENT, "app: { pace: 3s }"]);
}

#[test]
fn kafka() {
    check("kafka", &[CLIENT, APP]);
}
