//! Summarizes the current state of a run as a title and a short explanation, using only facts that the run shows.

mod elections;
mod faults;
pub mod notes;
mod refusals;
mod regions;
mod store;
mod violations;

pub use regions::describe_region_failures;
pub use violations::describe_violation;

use crate::formatting::{format_duration, format_nodes, spell_count};
use crate::lookup::Words;
use crate::names::{Names, with_names};
use crate::narrators::win_reason;
use crate::t;
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::{Inspection, Micros, NodeSet, ProcessId, QuorumKind, Simulation, Status, Target};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum Severity {
    #[default]
    Normal,
    /// Two or more nodes act as leader.
    SplitBrain,
    /// A leader overwrote another leader's data in the store.
    Corruption,
    /// An invariant was violated.
    Violation,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Headline {
    pub severity: Severity,
    pub title: String,
    pub details: String,
}

/// The headline shown above a run. If several apply, the most severe one wins.
pub fn headline(words: &Words, sim: &dyn Simulation) -> Headline {
    let cluster = ClusterView::new(words, sim);
    let key_moment =
        cluster.invariant_violation().or_else(|| cluster.corrupted_store()).or_else(|| cluster.fenced_write());
    let is_key_moment = key_moment.is_some();
    if !is_key_moment && let Some(mut result) = words.narrator().and_then(|narrator| (narrator.leaderless)(sim)) {
        append_sentence(&mut result.details, &with_names(sim, cluster.fault_notes()));
        append_sentence(&mut result.details, &notes::disabled_rules(words, sim));
        return result;
    }
    let (mut result, reports_no_quorum) = key_moment.map_or_else(|| cluster.leadership(), |moment| (moment, false));
    if !is_key_moment && let Some(mut step_down) = cluster.recent_step_down() {
        append_sentence(&mut step_down, &result.details);
        result.details = step_down;
    }
    if result.severity < Severity::Corruption
        && let Some(mut failures) = regions::describe_failures(sim, !reports_no_quorum)
    {
        append_sentence(&mut failures, &regions::describe_write_latency(sim));
        append_sentence(&mut failures, &result.details);
        result.details = failures;
    }
    if !is_key_moment {
        if let Some(rejection) = cluster.recent_rejection() {
            result.details = format!("{rejection} {}", result.details);
        }
        append_sentence(&mut result.details, &cluster.fault_notes());
    }
    if result.severity < Severity::Corruption {
        append_sentence(&mut result.details, &notes::cluster_notes(sim, &cluster.inspections));
        append_sentence(&mut result.details, &notes::read_note(words, sim).unwrap_or_default());
    }
    append_sentence(&mut result.details, &notes::disabled_rules(words, sim));
    if result.severity < Severity::Corruption && sim.kernel().store.stats.corrupted > 0 {
        append_sentence(&mut result.details, &cluster.recent_damage().unwrap_or_default());
        append_sentence(&mut result.details, t!("headline-store-still-corrupted"));
    }
    let lost = sim.kernel().clients.write_counts().lost;
    if lost > 0 {
        append_sentence(&mut result.details, &t!("headline-acknowledged-writes-lost", count = lost));
    }
    let names = Names::from_sim(sim);
    Headline { title: names.apply(result.title), details: names.apply(result.details), ..result }
}

/// Says who leads, or why no node does, and which links are cut. Unlike `headline`, it leaves out the past, any damage
/// and the list of stopped servers. Pass its text through `with_names`.
pub fn leadership_headline(words: &Words, sim: &dyn Simulation) -> Headline {
    let cluster = ClusterView { lists_stopped_services: false, ..ClusterView::new(words, sim) };
    let (mut result, _) = cluster.leadership();
    append_sentence(&mut result.details, &cluster.network_notes());
    result
}

/// Whether the headline is about an election among the nodes, even if an old leader has yet to step down.
pub(crate) fn reports_election(words: &Words, sim: &dyn Simulation) -> bool {
    let has_own_headline = || words.narrator().is_some_and(|narrator| (narrator.election)(sim).is_some());
    sim.has_node_quorums() && (has_own_headline() || ClusterView::new(words, sim).election().is_some())
}

/// Adds a sentence to a text, with a space between them. Either may be empty.
pub(crate) fn append_sentence(text: &mut String, sentence: &str) {
    if !text.is_empty() && !sentence.is_empty() {
        text.push(' ');
    }
    text.push_str(sentence);
}

struct ClusterView<'a> {
    words: &'a Words,
    sim: &'a dyn Simulation,
    nodes: Vec<ProcessId>,
    inspections: Vec<Inspection>,
    lists_stopped_services: bool,
}

impl<'a> ClusterView<'a> {
    fn new(words: &'a Words, sim: &'a dyn Simulation) -> ClusterView<'a> {
        let nodes: Vec<ProcessId> = sim.kernel().topology.nodes().collect();
        let inspections = nodes.iter().map(|&node| sim.inspect(node)).collect();
        ClusterView { words, sim, nodes, inspections, lists_stopped_services: true }
    }

    fn status(&self, process: ProcessId) -> Status {
        self.sim.kernel().statuses[self.sim.kernel().topology.slot(process)]
    }

    fn inspection(&self, node: ProcessId) -> &Inspection {
        &self.inspections[self.sim.kernel().topology.slot(node)]
    }

    /// The size of a majority of the voters.
    fn quorum(&self) -> usize {
        self.sim.kernel().members.quorum()
    }

    fn voter_count(&self) -> usize {
        self.sim.kernel().members.voters.len()
    }

    /// The headline's word for `count` voters: "nodes" if every node votes, otherwise "voters".
    fn voter_noun(&self, count: usize) -> &'static str {
        if count == self.nodes.len() { t!("headline-nodes") } else { t!("headline-voters") }
    }

    fn live_nodes_with_role(&self, role: Role) -> Vec<ProcessId> {
        let has_role =
            |&node: &ProcessId| self.status(node) != Status::Down && self.inspection(node).role_state.role == role;
        self.nodes.iter().copied().filter(has_role).collect()
    }

    fn is_running_voter(&self, node: ProcessId) -> bool {
        self.status(node) == Status::Up && self.sim.kernel().members.may_vote(node)
    }

    /// With voting weights, a minority of the nodes can be enough.
    fn reaches_quorum(&self, node: ProcessId) -> bool {
        self.sim.members_of(node).may_vote(node) && has_quorum(self.sim, node)
    }

    fn running_voters(&self) -> usize {
        let voters = self.sim.kernel().members.voters;
        self.nodes.iter().filter(|&&node| self.status(node) == Status::Up && voters.contains(node)).count()
    }

    fn term(&self, node: ProcessId) -> Option<Term> {
        self.inspection(node).role_state.term
    }

    fn in_term(&self, term: Option<Term>) -> String {
        self.words.in_term(term)
    }

    /// The headline about who leads, and whether it says that there is no quorum.
    fn leadership(&self) -> (Headline, bool) {
        let mut reports_no_quorum = false;
        let headline = self
            .all_nodes_down()
            .or_else(|| self.multiple_leaders())
            .or_else(|| (self.words.narrator()?.election)(self.sim))
            .or_else(|| self.election())
            .or_else(|| self.single_leader())
            .or_else(|| self.no_quorum().inspect(|_| reports_no_quorum = true))
            .or_else(|| self.conceded_election())
            .unwrap_or_else(|| self.no_leader());
        (headline, reports_no_quorum)
    }

    fn all_nodes_down(&self) -> Option<Headline> {
        let all_down = self.nodes.iter().all(|&node| self.status(node) == Status::Down);
        all_down.then(|| normal_headline(t!("headline-all-down"), t!("headline-all-down-hint")))
    }

    fn multiple_leaders(&self) -> Option<Headline> {
        let leaders: Vec<ProcessId> = self.sim.kernel().leaders().nodes().collect();
        if leaders.len() < 2 {
            return None;
        }
        let title =
            t!("headline-multiple-leaders", count = spell_count(leaders.len()), leaders = format_nodes(&leaders));
        let cause = self.words.narrator().and_then(|narrator| (narrator.split_brain)(self.sim, &leaders));
        let mut details = cause.unwrap_or_else(|| self.describe_quorums(&leaders));
        append_sentence(&mut details, &self.describe_store_risk(&leaders));
        Some(Headline { severity: Severity::SplitBrain, title, details })
    }

    fn describe_quorums(&self, leaders: &[ProcessId]) -> String {
        let terms: Vec<Option<Term>> = leaders.iter().map(|&node| self.term(node)).collect();
        let term_word = self.words.term_word();
        let two = leaders.len() == 2;
        let mut text = match terms.first() {
            Some(Some(term)) if terms.iter().all(|other| *other == Some(*term)) => {
                t!("headline-same-term", two, term_word, term = *term)
            }
            _ => String::new(),
        };
        if !self.sim.requires_majority() {
            let kernel = self.sim.kernel();
            match leaders.iter().find(|&&node| two && !kernel.is_working(kernel.topology.slot(node))) {
                Some(node) => append_sentence(&mut text, &t!("headline-rival-paused", node)),
                None => append_sentence(&mut text, t!("headline-no-quorum-required")),
            }
            return text;
        }
        let with_quorum: Vec<ProcessId> = leaders.iter().copied().filter(|&node| has_quorum(self.sim, node)).collect();
        let quorum_note = match with_quorum.as_slice() {
            [] if two => t!("headline-neither-has-quorum").into(),
            [] => t!("headline-none-has-quorum").into(),
            [one] => t!("headline-only-one-has-quorum", node = one),
            _ => {
                // Several leaders can reach a quorum, but the highest term wins as soon as its messages arrive.
                let newest = self.sim.kernel().resolve(Target::Leader).filter(|_| text.is_empty());
                newest.map_or_else(String::new, |node| t!("headline-highest-term-wins", node, term_word))
            }
        };
        append_sentence(&mut text, &quorum_note);
        text
    }

    fn single_leader(&self) -> Option<Headline> {
        let leader = self.sim.kernel().leaders().nodes().next()?;
        let role_state = self.inspection(leader).role_state;
        let default_title = self.words.describe_leader(leader, role_state.term);
        if self.status(leader) == Status::Paused {
            let details = t!("headline-leader-paused", next = self.handover().unwrap_or_else(|| self.next_timeout()));
            return Some(normal_headline(&default_title, details.trim_end()));
        }
        let own = self.sim.members_of(leader);
        let count = |directions| count_connected(self.sim, leader, own.voters, directions);
        let (reachable, outbound_count, inbound_count) =
            (count([true, true]), count([true, false]), count([false, true]));
        // During joint consensus, a separate note explains both quorums.
        if self.sim.requires_majority()
            && own.outgoing_voters.is_empty()
            && !self.reaches_quorum(leader)
            && reachable < own.quorum()
        {
            let (total, quorum) = (own.voters.len(), own.quorum());
            let members = self.voter_noun(total);
            let inbound = outbound_count > inbound_count && inbound_count == reachable;
            let details = t!("headline-leader-lacks-quorum", inbound, count = reachable, total, members, quorum);
            let title = match (outbound_count, inbound_count) {
                _ if !own.voters.contains(leader) => default_title,
                (1, _) => t!("headline-leader-unreachable", leader, all_vote = total == self.nodes.len()),
                (_, 1) => t!("headline-leader-receives-nothing", leader),
                _ => default_title,
            };
            return Some(normal_headline(&title, &details));
        }
        let mut details = self
            .describe_late_write(leader)
            .or_else(|| win_reason(self.words, self.sim, leader))
            .unwrap_or_else(|| self.describe_followers(leader));
        if self.lists_stopped_services {
            append_sentence(&mut details, &self.describe_stopped_services());
        }
        append_sentence(&mut details, &self.describe_unreached_followers(leader));
        // A failed PreVote round changes nothing else that the headline reports.
        let is_in_pre_vote = |&node: &ProcessId| {
            self.inspection(node).quorum.as_ref().is_some_and(|tally| tally.kind == QuorumKind::PreVotes)
        };
        for node in self.live_nodes_with_role(Role::Candidate).into_iter().filter(is_in_pre_vote) {
            let refusals = self.describe_refusals(node);
            let is_ignored = refusals.is_empty() && has_quorum(self.sim, node);
            append_sentence(&mut details, &if is_ignored { t!("headline-pre-vote-pending", node) } else { refusals });
        }
        // An isolated candidate with a higher term will depose the leader once it reconnects.
        let is_disruptive = |&node: &ProcessId| {
            let is_isolated = self.status(node) == Status::Up && is_isolated_candidate(self.sim, node);
            is_isolated && self.term(node) > role_state.term
        };
        if let Some(node) = self.live_nodes_with_role(Role::Candidate).into_iter().find(is_disruptive) {
            let in_term = self.in_term(self.term(node));
            append_sentence(&mut details, &t!("headline-isolated-candidate", node, in_term));
        }
        Some(normal_headline(&default_title, &details))
    }

    /// Lists the nodes that follow `leader` or are queued behind it.
    fn describe_followers(&self, leader: ProcessId) -> String {
        // The stage still shows these nodes as followers, so a list without them would contradict it.
        if !self.unreached_followers(leader).is_empty() {
            return String::new();
        }
        let has_service = self.sim.kernel().topology.servers > 0;
        // Learners get a note of their own.
        let own = self.sim.members_of(leader);
        let others =
            self.nodes.iter().filter(|&&node| node != leader && self.status(node) == Status::Up && own.may_vote(node));
        let (following, pending): (Vec<ProcessId>, Vec<ProcessId>) =
            others.partition(|&&node| self.inspection(node).role_state.leader == Some(leader));
        // Without quorums, a node leads before the others know of it.
        if !has_service && !self.sim.requires_majority() && !pending.is_empty() {
            return t!("headline-not-following", nodes = format_nodes(&pending));
        }
        let queue = self.words.narrator().and_then(|narrator| (narrator.queue)(self.sim, leader));
        let followers = queue.unwrap_or(following);
        if followers.is_empty() {
            // A new leader has no followers until its first messages arrive, which is not worth reporting.
            let is_alone = count_connected(self.sim, leader, self.sim.members_of(leader).voters, [true, false]) <= 1;
            let common = if is_alone { t!("headline-no-followers") } else { "" };
            return self.words.find("algorithm.no_followers").unwrap_or(common).into();
        }
        match self.words.message("algorithm.followers") {
            Some(message) => message.format(|_| Some(format_nodes(&followers))),
            None => {
                let mut text = t!("headline-followers", nodes = format_nodes(&followers), count = followers.len());
                append_sentence(&mut text, &self.describe_uninformed(leader, pending));
                text
            }
        }
    }

    /// Names those of the `pending` nodes that won't learn of `leader`, because all of its messages to them are dropped.
    fn describe_uninformed(&self, leader: ProcessId, mut pending: Vec<ProcessId>) -> String {
        let kernel = self.sim.kernel();
        let covers = |end: Option<Target>, node| end.is_none_or(|end| kernel.resolve(end) == Some(node));
        pending.retain(|&node| {
            let mut lasting = kernel.drop_filters.iter().filter(|filter| !filter.once && filter.kind.is_none());
            lasting.any(|filter| covers(filter.from, leader) && covers(filter.to, node))
        });
        match pending.len() {
            0 => String::new(),
            count => t!("headline-uninformed", nodes = format_nodes(&pending), count),
        }
    }

    fn no_quorum(&self) -> Option<Headline> {
        if !self.sim.requires_majority() || self.nodes.iter().any(|&node| self.reaches_quorum(node)) {
            return None;
        }
        let (total, quorum, up) = (self.voter_count(), self.quorum(), self.running_voters());
        if up < quorum {
            let details = t!("headline-too-few-up", up, total, members = self.voter_noun(total), quorum);
            return Some(normal_headline(t!("headline-no-quorum"), &details));
        }
        let best = self.nodes.iter().map(|&node| reachable_voters(self.sim, node)).max().unwrap_or(0);
        let details =
            || t!("headline-too-few-connected", count = best, total, members = self.voter_noun(total), quorum);
        (best < quorum).then(|| normal_headline(t!("headline-no-quorum"), &details()))
    }

    fn no_leader(&self) -> Headline {
        let followed = self.sim.kernel().resolve(Target::MostFollowed);
        // Followers wait for a crashed leader only if no other leader has replaced it since.
        let last = self.sim.kernel().metrics.tenures.last().map(|tenure| tenure.process);
        if let Some(crashed) = followed.filter(|&crashed| self.status(crashed) == Status::Down && last == Some(crashed))
        {
            let has_noticed = |&node: &ProcessId| {
                self.status(node) == Status::Up && self.inspection(node).role_state.leader != Some(crashed)
            };
            let details = self.handover().unwrap_or_else(|| match self.nodes.iter().any(has_noticed) {
                true => self.next_timeout(),
                false => t!("headline-crash-undetected", next = self.next_timeout()),
            });
            return normal_headline(&t!("headline-leader-crashed", leader = crashed), details.trim_end());
        }
        let had_leader = !self.sim.kernel().metrics.tenures.is_empty();
        let title = match had_leader {
            true => t!("headline-no-leader").into(),
            false => t!("headline-no-leader-yet", count = spell_count(self.nodes.len())),
        };
        let details = self.handover().unwrap_or_else(|| self.next_timeout());
        normal_headline(&title, if details.is_empty() { t!("headline-no-timers") } else { &details })
    }

    /// Describes the current step of a handover through a service, if one is in progress.
    fn handover(&self) -> Option<String> {
        (self.words.narrator()?.handover)(self.sim)
    }

    /// Describes the next timeout among the running nodes, or why no timeout can help. Empty if no timer is pending.
    fn next_timeout(&self) -> String {
        let servers = self.sim.kernel().topology.servers;
        let stopped: Vec<ProcessId> =
            (1..=servers).map(ProcessId::Server).filter(|&server| self.status(server) != Status::Up).collect();
        if servers > 0 && 2 * stopped.len() >= servers.into() {
            return t!("headline-service-stopped", servers = format_nodes(&stopped), count = stopped.len());
        }
        let now = self.sim.now();
        let waiting = self.nodes.iter().copied().filter(|&node| self.is_running_voter(node));
        // A candidate's timer may end its election instead of starting one.
        let mut candidates = self.live_nodes_with_role(Role::Candidate);
        candidates.retain(|&node| servers == 0 && self.is_running_voter(node));
        if !candidates.is_empty() {
            return t!("headline-candidates", nodes = format_nodes(&candidates), count = candidates.len());
        }
        let deadlines =
            waiting.filter_map(|node| self.inspection(node).timer_progress.map(|timer| (timer.due_at, node)));
        match deadlines.filter(|&(due, _)| due >= now).min() {
            Some((due, node)) => describe_next_timeout(self.words, self.sim, node, due - now),
            None => String::new(),
        }
    }
}

/// Says that `node` times out in `remaining`. Once a leader has been elected, the wording is conditional, because a
/// heartbeat may be in flight.
pub(crate) fn describe_next_timeout(words: &Words, sim: &dyn Simulation, node: ProcessId, remaining: Micros) -> String {
    if sim.now() < words.last_scripted_timeout {
        return t!("headline-scripted-timeout").into();
    }
    let id = if sim.kernel().metrics.tenures.is_empty() { "waits" } else { "runs" };
    words.sentence("headline", id, |key| match key {
        "node" => Some(node.to_string()),
        "span" => Some(format_duration(remaining)),
        _ => None,
    })
}

/// The number of running voters connected to `node` in both directions, including itself.
pub fn reachable_voters(sim: &dyn Simulation, node: ProcessId) -> usize {
    count_connected(sim, node, sim.kernel().members.voters, [true, true])
}

/// Whether `node` is running and connected to a quorum, by its own membership.
fn has_quorum(sim: &dyn Simulation, node: ProcessId) -> bool {
    sim.is_quorum(node, sim.kernel().connected_nodes(node))
}

/// The number of running `voters`, including `node`, that it can send to (`outbound`), receive from (`inbound`) or both.
fn count_connected(sim: &dyn Simulation, node: ProcessId, voters: NodeSet, [outbound, inbound]: [bool; 2]) -> usize {
    let kernel = sim.kernel();
    let is_up = |process: ProcessId| kernel.statuses[kernel.topology.slot(process)] == Status::Up;
    let is_cut = |other: ProcessId| {
        outbound && kernel.network.is_cut(node, other) || inbound && kernel.network.is_cut(other, node)
    };
    voters.nodes().filter(|&other| other == node || is_up(other) && !is_cut(other)).count()
}

/// Whether a candidate cannot reach a quorum while another node leads one, so its election is irrelevant. Only outbound
/// links count: a candidate that can send but not receive still deposes the leader.
pub fn is_isolated_candidate(sim: &dyn Simulation, node: ProcessId) -> bool {
    let own = sim.members_of(node);
    sim.kernel().metrics.has_quorum_leader() && count_connected(sim, node, own.voters, [true, false]) < own.quorum()
}

pub(crate) fn normal_headline(title: &str, details: &str) -> Headline {
    Headline { severity: Severity::Normal, title: title.into(), details: details.into() }
}
