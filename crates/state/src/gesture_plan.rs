//! Turns a gesture on the stage into the actions that buttons and scripts use.

use conclave_engine::sim::{Fault, ProcessId, Region, Simulation, Target};
use conclave_render::picture::{Gesture, StoreReach, connected_groups};

/// A link in one direction.
type Link = (ProcessId, ProcessId);

/// The ways to carry out `gesture`, best first. An exercise may allow only some of them. Empty if the gesture would
/// change nothing, or names a process that the run lacks.
pub fn plans(sim: &dyn Simulation, gesture: &Gesture) -> Vec<Vec<Fault>> {
    let groups = connected_groups(sim);
    let group_of = |process: ProcessId| groups.iter().position(|group| group.contains(&process));
    let distinct_groups = |a, b| group_of(a).zip(group_of(b)).filter(|(a, b)| a != b);
    match *gesture {
        Gesture::Apply(ref faults) => vec![faults.clone()],
        Gesture::CutOff(ref side, store) => cut_off(sim, &groups, side, store),
        Gesture::Merge(a, b) => {
            distinct_groups(a, b).map_or_else(Vec::new, |(a, b)| merge(sim, &groups[a], &groups[b]))
        }
        Gesture::Join { process, host } => match distinct_groups(process, host) {
            None => Vec::new(),
            Some((from, to)) if groups[from].len() == 1 => merge(sim, &groups[from], &groups[to]),
            Some((from, to)) => {
                let mut moved = groups.clone();
                moved[from].retain(|&other| other != process);
                moved[to].insert(groups[to].partition_point(|&other| other < process), process);
                let heals = heal_links(sim, &links_to_heal(sim, &[process], &groups[to]), &moved[to]);
                let cuts = cut_links(sim, &[process], &moved[from]);
                vec![[heals.clone(), vec![partition(moved)]].concat(), [heals, cuts].concat()]
            }
        },
    }
}

fn cut_off(sim: &dyn Simulation, groups: &[Vec<ProcessId>], side: &[ProcessId], store: StoreReach) -> Vec<Vec<Fault>> {
    let parts = |is_in_side: bool| -> Vec<Vec<ProcessId>> {
        let part = |group: &Vec<ProcessId>| -> Vec<ProcessId> {
            group.iter().copied().filter(|process| side.contains(process) == is_in_side).collect()
        };
        groups.iter().map(part).filter(|part| !part.is_empty()).collect()
    };
    let (mut inside, mut outside) = (parts(true), parts(false));
    let with_store = match store {
        StoreReach::Both => None,
        StoreReach::CutOffSide => inside.iter_mut().max_by_key(|part| part.len()),
        StoreReach::OtherSide => outside.iter_mut().max_by_key(|part| part.len()),
    };
    if let Some(part) = with_store {
        part.push(ProcessId::Store);
    }
    let cuts = cut_links(sim, &inside.concat(), &outside.concat());
    if cuts.is_empty() {
        return Vec::new();
    }
    let mut plans = vec![vec![partition([outside, inside].concat())]];
    if let &[process] = side {
        plans.push(vec![Fault::Isolate(Target::Process(process))]);
    }
    plans.push(cuts);
    plans
}

fn partition(mut groups: Vec<Vec<ProcessId>>) -> Fault {
    // The members of a service that are in no region stay with the first group.
    if let Some(index) = groups.iter().position(|group| group.contains(&ProcessId::Server(1))) {
        groups.swap(0, index);
    }
    Fault::Partition(groups.into_iter().map(|group| group.into_iter().map(Target::Process).collect()).collect())
}

/// Heals the links between two sides. If those are the network's only faults, that is a single Heal.
fn merge(sim: &dyn Simulation, one: &[ProcessId], other: &[ProcessId]) -> Vec<Vec<Fault>> {
    let links = links_to_heal(sim, one, other);
    let all: Vec<ProcessId> = sim.topology().all().collect();
    let has_other_cuts = pairs(&all, &all).any(|(a, b)| sim.network().is_cut(a, b) && !links.contains(&(a, b)));
    let heals = heal_links(sim, &links, &[one, other].concat());
    if has_other_cuts || sim.has_message_filters() { vec![heals] } else { vec![vec![Fault::Heal], heals] }
}

/// The links that join two sides to each other, and to the store if either reaches it. A link that was cut by itself
/// stays cut, unless such cuts are all that separates the sides.
fn links_to_heal(sim: &dyn Simulation, one: &[ProcessId], other: &[ProcessId]) -> Vec<Link> {
    let network = sim.network();
    let kept = individual_cuts(sim);
    let mut links: Vec<Link> = pairs(one, other).chain(pairs(other, one)).collect();
    if links.iter().any(|link| !kept.contains(link)) {
        links.retain(|link| !kept.contains(link));
    }
    let (members, store) = ([one, other].concat(), [ProcessId::Store]);
    if members.iter().any(|&member| !network.is_cut(member, ProcessId::Store)) {
        links.extend(pairs(&members, &store).chain(pairs(&store, &members)).filter(|link| !kept.contains(link)));
    }
    links.retain(|&(from, to)| network.is_cut(from, to));
    links
}

/// The links that a Cut action named, and that no action has healed since.
fn individual_cuts(sim: &dyn Simulation) -> Vec<Link> {
    let links = |from: Target, to: Target, both: bool| -> Vec<Link> {
        let [from, to] = [from, to].map(|target| match target {
            Target::Process(process) => vec![process],
            Target::Region(nodes) => nodes.nodes().collect(),
            _ => Vec::new(),
        });
        pairs(&from, &to).chain(pairs(&to, &from).filter(|_| both)).collect()
    };
    let mut cuts = Vec::new();
    for action in &sim.history().actions {
        match action.fault {
            Fault::CutLink { from, to, both } => cuts.extend(links(from, to, both)),
            Fault::HealLink { from, to, both } => cuts.retain(|link| !links(from, to, both).contains(link)),
            Fault::Rejoin(_) => cuts.retain(|&(from, to)| !action.applies_to(from) && !action.applies_to(to)),
            Fault::Heal => cuts.clear(),
            _ => {}
        }
    }
    cuts
}

/// The actions that heal `links`, after which `side` is connected.
fn heal_links(sim: &dyn Simulation, links: &[Link], side: &[ProcessId]) -> Vec<Fault> {
    let mut faults = reconnect_service_members(sim, side);
    for &(from, to) in links {
        let both = links.contains(&(to, from));
        if from < to || !both {
            faults.push(Fault::HealLink { from: Target::Process(from), to: Target::Process(to), both });
        }
    }
    faults
}

/// Reconnects the regions within `side`, if a service has members in them. Only an action on regions reaches those.
fn reconnect_service_members(sim: &dyn Simulation, side: &[ProcessId]) -> Vec<Fault> {
    if sim.topology().servers != 1 || sim.service_quorum().is_none() {
        return Vec::new();
    }
    let is_within = |region: &&Region| {
        let has_nodes = !region.nodes.is_empty();
        region.nodes.nodes().all(|node| side.contains(&node)) && (has_nodes || side.contains(&ProcessId::Server(1)))
    };
    let regions: Vec<Target> =
        sim.labels().regions.iter().filter(is_within).map(|region| Target::Region(region.nodes)).collect();
    let links = pairs(&regions, &regions).filter(|(from, to)| from < to);
    links.map(|(from, to)| Fault::HealLink { from, to, both: true }).collect()
}

fn cut_links(sim: &dyn Simulation, one: &[ProcessId], other: &[ProcessId]) -> Vec<Fault> {
    let network = sim.network();
    let working = pairs(one, other).filter(|&(a, b)| !network.is_cut(a, b) || !network.is_cut(b, a));
    working.map(|(a, b)| Fault::CutLink { from: Target::Process(a), to: Target::Process(b), both: true }).collect()
}

fn pairs<T: Copy>(one: &[T], other: &[T]) -> impl Iterator<Item = (T, T)> {
    one.iter().flat_map(move |&a| other.iter().map(move |&b| (a, b)))
}
