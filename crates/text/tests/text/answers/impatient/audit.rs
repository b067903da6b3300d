//! Reads the rows of a story as a user would, and looks up their nodes, times and claims among the events.

use crate::failover::helpers::words;
use conclave_engine::accounts::Entry;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::cluster::term_and_role::RoleState;
use conclave_engine::sim::journal::Mark;
use conclave_engine::sim::{Event, EventKind, Fault, Micros, Note, ProcessId, Role, Simulation};
use conclave_text::answers::{earlier_accounts, tell_entry};
use conclave_text::failover::{Row, RowKind};
use conclave_text::{format_duration, printed_span};

const WINS: [&str; 6] = [" won", " took over", " was promoted", " acquired ", " was appointed", " was next in the"];
const KEEPS: [&str; 3] = [" kept ", " stayed ", " carried on"];

/// One row of an account that began at `start`.
struct Claim<'a> {
    sim: &'a dyn Simulation,
    row: &'a Row,
    start: Mark,
    at: Micros,
}

fn nodes_in(text: &str) -> Vec<ProcessId> {
    let numbers = text.split([' ', ',', '.', '\'']).filter_map(|word| word.strip_prefix('N')?.parse().ok());
    numbers.map(ProcessId::Node).collect()
}

pub fn is_win(event: &Event) -> bool {
    matches!(event.kind, EventKind::RoleChanged(state) if state.role == Role::Leader)
}

fn is_delivery(event: &Event) -> bool {
    matches!(event.kind, EventKind::Delivered { .. })
}

/// Each check returns `None` if the row makes no such claim.
impl Claim<'_> {
    /// The nodes that the title names before the first of these `phrases` that it has.
    fn subjects(&self, phrases: &[&str]) -> Option<Vec<ProcessId>> {
        let (before, _) = phrases.iter().find_map(|phrase| self.row.title.split_once(phrase))?;
        Some(nodes_in(before)).filter(|nodes| !nodes.is_empty() && !before.contains("You "))
    }

    /// From the account's start to the row's time.
    fn events_of(&self, node: ProcessId) -> impl DoubleEndedIterator<Item = &Event> {
        let is_within = |it: &Event| it.id >= self.start.event && it.at <= self.at;
        self.sim.history().events().filter(move |it| it.process == node && is_within(it))
    }

    fn has_event_now(&self, node: ProcessId, fits: impl Fn(&Event) -> bool) -> bool {
        self.events_of(node).any(|it| it.at == self.at && fits(it))
    }

    /// After the last event that `is_past`. `None` while the node is down.
    fn role(&self, node: ProcessId, is_past: impl Fn(&Event) -> bool) -> Option<RoleState> {
        self.sim.history().events().rev().filter(|it| it.process == node && is_past(it)).find_map(|it| {
            match it.kind {
                EventKind::RoleChanged(state) => Some(Some(state)),
                EventKind::Crashed => Some(None),
                _ => None,
            }
        })?
    }

    fn led_at_start(&self, node: ProcessId) -> bool {
        self.role(node, |it| it.id < self.start.event).is_some_and(|state| state.role == Role::Leader)
    }

    fn time_counts_from_the_start(&self) -> Option<bool> {
        let (_, time) = self.row.title.rsplit_once(" after ").filter(|(_, time)| time.starts_with(char::is_numeric))?;
        Some(time == format_duration(printed_span(self.start.at, self.at)))
    }

    fn action_came_then(&self) -> Option<bool> {
        let (time, _) = self.row.text.strip_prefix("That was ")?.split_once(" into the ")?;
        let mut actions = self.sim.history().actions.iter().filter(|it| it.at >= self.start.at);
        Some(actions.any(|it| format_duration(printed_span(self.start.at, it.at)) == time))
    }

    fn winner_became_leader(&self) -> Option<bool> {
        let node = *self.subjects(&WINS)?.last()?;
        let term = self.role(node, |it| it.at <= self.at).and_then(|state| state.term);
        let stated = self.row.title.split_once(" won term ").and_then(|(_, number)| number.parse().ok());
        let has_won = self.sim.history().events().any(|it| (it.process, it.at) == (node, self.at) && is_win(it));
        Some(has_won && stated.is_none_or(|it| Some(it) == term.map(|term| term.number)))
    }

    fn leader_never_lost_its_role(&self) -> Option<bool> {
        let node = self.subjects(&KEEPS)?[0];
        let is_loss = |it: &Event| matches!(it.kind, EventKind::Crashed | EventKind::RoleChanged(_)) && !is_win(it);
        Some(self.led_at_start(node) && !self.events_of(node).any(is_loss))
    }

    fn node_stepped_down(&self) -> Option<bool> {
        let node = self.subjects(&[" stepped down", " stopped leading"])?[0];
        Some(self.has_event_now(node, |it| matches!(it.kind, EventKind::RoleChanged(_)) && !is_win(it)))
    }

    fn node_noticed(&self) -> Option<bool> {
        let node = self.subjects(&[" noticed ", " timed out "])?[0];
        Some(self.sim.history().events().any(|it| (it.process, it.at) == (node, self.at)))
    }

    fn nodes_heard_of_the_leader(&self) -> Option<bool> {
        let nodes = self.subjects(&[" was back with", " found the lea"])?;
        let leader = *nodes_in(&self.row.text).last()?;
        let follows = |&node| {
            self.sim.has_service() || self.role(node, |it| it.at <= self.at).is_some_and(|it| it.leader == Some(leader))
        };
        let is_running = self.role(leader, |it| it.at <= self.at).is_some();
        Some(is_running && nodes.iter().all(follows) && nodes.iter().any(|&node| self.has_event_now(node, is_delivery)))
    }

    fn clients_reached_zookeeper(&self) -> Option<bool> {
        let is_connection =
            |it: &&Event| matches!(it.note(), Some(Note::SessionOpened { .. } | Note::Reconnected { .. }));
        // A client that never noticed the gap has no new connection.
        let first_contact =
            |&node| self.events_of(node).find(is_connection).or(self.events_of(node).find(|it| is_delivery(it)));
        let contacts: Option<Vec<&Event>> =
            self.subjects(&[" connected to ZooKeeper"])?.iter().map(first_contact).collect();
        Some(contacts.is_some_and(|contacts| contacts.iter().map(|it| it.at).max() == Some(self.at)))
    }

    fn loser_campaigned_in_vain(&self) -> Option<bool> {
        let node = self.subjects(&[" failed to win term "])?[0];
        let term: u64 = self.row.title.rsplit(' ').next()?.parse().ok()?;
        let has_role = |role| {
            let is_match = |state: RoleState| state.role == role && state.term.is_some_and(|it| it.number == term);
            let mut own = self.sim.history().events().filter(|it| it.process == node);
            own.any(|it| matches!(it.kind, EventKind::RoleChanged(state) if is_match(state)))
        };
        let has_campaigned = self.events_of(node).any(|it| matches!(it.kind, EventKind::Sent { .. }));
        Some(has_campaigned && (!has_role(Role::Leader) || !has_role(Role::Candidate)))
    }

    fn waiter_was_running(&self) -> Option<bool> {
        let (waiter, _) = self.row.text.split_once(" gave up on")?;
        let is_status =
            |it: &&Event| matches!(it.kind, EventKind::Crashed | EventKind::Paused { .. }) || is_delivery(it);
        Some(self.events_of(*nodes_in(waiter).last()?).rfind(is_status).is_none_or(is_delivery))
    }

    fn client_got_its_answer(&self) -> Option<bool> {
        self.row.title.strip_prefix("The client got ")?;
        let mut events = self.sim.history().events();
        Some(events.any(|it| it.at == self.at && matches!(it.kind, EventKind::ClientResponse { .. })))
    }

    fn target_had_that_role(&self) -> Option<bool> {
        let text = &self.row.text;
        let is_leader = [(" was the leader.", true), (" wasn't the leader.", false)];
        let (node, was_leader) = is_leader.iter().find_map(|&(end, was)| Some((text.strip_suffix(end)?, was)))?;
        Some(self.led_at_start(*nodes_in(node).first()?) == was_leader)
    }

    fn check(&self) -> Result<(), &'static str> {
        let claims = [
            ("wrong time", self.time_counts_from_the_start()),
            ("no action at that time", self.action_came_then()),
            ("no such win", self.winner_became_leader()),
            ("it lost its role", self.leader_never_lost_its_role()),
            ("no such step-down", self.node_stepped_down()),
            ("no such detection", self.node_noticed()),
            ("it didn't hear of that leader then", self.nodes_heard_of_the_leader()),
            ("it connected at another time", self.clients_reached_zookeeper()),
            ("no such defeat", self.loser_campaigned_in_vain()),
            ("it had stopped", self.waiter_was_running()),
            ("no such answer", self.client_got_its_answer()),
            ("wrong role", self.target_had_that_role()),
        ];
        claims.iter().find(|(_, holds)| *holds == Some(false)).map_or(Ok(()), |&(fault, _)| Err(fault))
    }
}

/// The nodes that an earlier fault had taken away, and that the account's actions brought back.
fn repaired_nodes(sim: &dyn Simulation, entry: &Entry) -> Vec<ProcessId> {
    let actions = entry.actions();
    let repaired = actions.all().iter().filter_map(|it| {
        let fault = &sim.history().actions[it.index.checked_sub(1)?];
        match (&fault.fault, &it.action.fault) {
            (Fault::Isolate(_), Fault::Heal) => fault.target,
            (_, Fault::Restart(_) | Fault::Resume(..)) => it.action.target,
            _ => None,
        }
    });
    repaired.collect()
}

fn check_account(sim: &dyn Simulation, entry: &Entry, rows: &[Row], is_settled: bool) -> Result<(), String> {
    let start = rows[0].mark.unwrap_or(entry.began());
    for row in rows {
        let Some(Mark { at, .. }) = row.mark else { continue };
        Claim { sim, row, start, at }.check().map_err(|fault| format!("{fault}: {}", row.in_full()))?;
    }
    let is_healthy =
        sim.facts().acting_leaders().len() == 1 && sim.network().cut_count == 0 && sim.nodes().all(|node| node.is_up());
    let is_waiting = |row: &Row| row.title.starts_with("Waiting");
    let Entry::Action(account) = entry else {
        let is_open = matches!(entry, Entry::Failover(failover) if failover.ended.is_none());
        return if is_settled && is_healthy && is_open { Err("it never ends".into()) } else { Ok(()) };
    };
    let results: Vec<String> = rows[1..].iter().map(Row::in_full).collect();
    let is_ignored = |node: &ProcessId| !nodes_in(&results.join(" ")).contains(node);
    if results.is_empty() || is_settled && results.iter().any(|it| it.starts_with("Too early")) {
        return Err("no result".into());
    }
    if account.is_fault_or_repair() && sim.elects_leader() && repaired_nodes(sim, entry).iter().any(is_ignored) {
        return Err("it ignores the repaired node".into());
    }
    if is_settled && is_healthy && rows.iter().any(is_waiting) { Err("it is still waiting".into()) } else { Ok(()) }
}

pub fn check_story(player: &Player, is_settled: bool) -> Result<(), String> {
    let (sim, words) = (player.sim(), words(player));
    let entries = sim.accounts().entries();
    let told =
        entries.iter().enumerate().map(|(index, it)| tell_entry(&words, sim, it, index + 1 == entries.len()).rows);
    let accounts: Vec<Vec<Row>> = told.collect();
    let folded = earlier_accounts(&words, sim, 50).accounts;
    let last_action = sim.history().actions.last().map_or(0, |action| action.at);
    let answers_last_action = |entry: &Entry| {
        let rows = accounts.last().into_iter().flatten();
        entry.began().at >= last_action
            || entry.actions().all().iter().any(|it| it.mark.at == last_action)
            || rows.filter(|it| it.kind == RowKind::Meanwhile).any(|it| it.mark.is_some_and(|it| it.at == last_action))
    };
    let verdict = if folded.iter().any(|it| it.result.is_empty()) {
        Err("a folded line has no result".into())
    } else if !folded.is_sorted_by_key(|it| it.rows[0].mark) || !entries.last().is_none_or(answers_last_action) {
        Err("out of order".into())
    } else {
        entries.iter().zip(&accounts).try_for_each(|(entry, rows)| check_account(sim, entry, rows, is_settled))
    };
    verdict.map_err(|fault| {
        let actions = sim.history().actions.iter().map(|it| format!("  {} {:?}", it.at, it.fault));
        let rows = accounts.iter().flatten().map(|row| format!("  {:?} {}", row.mark.map(|it| it.at), row.in_full()));
        format!("{fault}\n{}", actions.chain(rows).collect::<Vec<_>>().join("\n"))
    })
}
