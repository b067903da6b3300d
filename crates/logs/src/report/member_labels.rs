//! How the report's sentences refer to members.

use super::reporter::Reporter;
use super::statement::STANDARD_INPUT;
use crate::analyze::ClusterLog;
use crate::file_names::file_stem;
use crate::parse::{LogEvent, LogEventKind, MemberId, NameOrigin};
use conclave_text::t;
use std::collections::{BTreeMap, BTreeSet};

/// How many characters of a long ID the sentences keep.
const SHORT_ID_LENGTH: usize = 8;

/// Labels for the members whose names would read badly in a sentence: bare numbers, long IDs, and the name of the only
/// file.
pub(crate) fn label_members(log: &ClusterLog) -> BTreeMap<MemberId, String> {
    let names: Vec<&str> = log.members.iter().map(|&id| full_name(log, id)).collect();
    let is_unique = |short: &&str| names.iter().filter(|name| name.starts_with(*short)).count() == 1;
    let addresses = log.names.logged_ids().filter(|(text, _)| text.contains(':'));
    let addresses: BTreeMap<MemberId, &str> = addresses.map(|(text, id)| (log.names.resolve(id), text)).collect();
    let label = |id: MemberId| match full_name(log, id) {
        STANDARD_INPUT => t!("report-member-unnamed").to_owned(),
        name if abbreviate(name).is_some()
            && let Some(&address) = addresses.get(&id) =>
        {
            address.into()
        }
        name => label_number(log, name).unwrap_or_else(|| abbreviate(name).filter(is_unique).unwrap_or(name).into()),
    };
    let peers = log.symptoms.iter().filter_map(|event| match event.kind {
        LogEventKind::Symptom(symptom) => symptom.peer,
        _ => None,
    });
    let ids: BTreeSet<MemberId> = log.members.iter().copied().chain(peers).collect();
    ids.into_iter().map(|id| (id, label(id))).collect()
}

/// Whether nothing names a member, because its log came from standard input.
pub(crate) fn is_unnamed(log: &ClusterLog, member: MemberId) -> bool {
    full_name(log, member) == STANDARD_INPUT
}

fn full_name(log: &ClusterLog, member: MemberId) -> &str {
    stated_identity(log, member).unwrap_or_else(|| log.name(member))
}

/// The start of `name` if it is a UUID or a 40-digit Redis ID.
fn abbreviate(name: &str) -> Option<&str> {
    let is_long_id = matches!(name.len(), 36 | 40) && name.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
    is_long_id.then(|| &name[..SHORT_ID_LENGTH])
}

/// The ID or host that the lines give for a member that wrote the only file and is named after it. The name of a lone
/// file, such as `paste.txt`, rarely says anything about its writer.
fn stated_identity(log: &ClusterLog, member: MemberId) -> Option<&str> {
    let [file] = &log.files[..] else { return None };
    let is_named_after_file = match log.names.origin(member) {
        Some(NameOrigin::Stated) => false,
        // For standard input, the program and its PID stand in for the file's name.
        _ => log.name(member) == file_stem(file) || log.name(member).ends_with(']'),
    };
    let is_alone = log.members.iter().all(|&other| other == member || !log.has_log(other));
    let id = Some(log.names.logged_id(member)).filter(|id| !id.is_empty());
    let is_unique = |name: &&str| log.members.iter().all(|&other| log.name(other) != *name);
    id.or(log.hosts.get(&member).map(String::as_str)).filter(|name| is_named_after_file && is_alone && is_unique(name))
}

/// Turns a numeric ID into a label such as `Broker 1`. `None` for any other ID.
fn label_number(log: &ClusterLog, number: &str) -> Option<String> {
    number.parse::<u32>().ok().filter(|_| !log.system.is_complete)?;
    Some((log.system.id.vocabulary().label_number)(number))
}

impl Reporter<'_> {
    /// A member's name, followed by what else identifies it: `n1 (ID 8e9e05c52164694d, host db-1)`.
    pub(super) fn introduce(&self, member: MemberId) -> String {
        let (log, name) = (self.log, self.name(member));
        let (id, is_stated) = (log.names.logged_id(member), log.names.origin(member) == Some(NameOrigin::Stated));
        let id = Some(id).filter(|id| !is_stated && !id.is_empty() && *id != log.name(member));
        let id = id.map(|id| match id.contains([':', '.']) {
            true => id.to_owned(),
            false => label_number(log, id).unwrap_or_else(|| t!("report-member-id", id)),
        });
        let id = match full_name(log, member) {
            full if abbreviate(full).is_some() && full != name => Some(t!("report-member-id", id = full)),
            _ => id.filter(|_| stated_identity(log, member).is_none()),
        };
        let host = log.hosts.get(&member).filter(|host| !name.starts_with(host.as_str()));
        let host = host.map(|host| t!("report-member-host", host = host.as_str()));
        let role = self.is_sentinel(member).then(|| t!("report-member-sentinel").to_owned());
        let details: Vec<String> = [role, id, host].into_iter().flatten().collect();
        if details.is_empty() { name.into() } else { format!("{name} ({})", details.join(", ")) }
    }

    /// Whether the lines show that `member` is a sentinel rather than a Redis server.
    pub(super) fn is_sentinel(&self, member: MemberId) -> bool {
        let shows_sentinel = |event: &LogEvent| match event.kind {
            LogEventKind::Voted { candidate, .. } => candidate == member || event.member == member,
            LogEventKind::BecameCandidate { .. }
            | LogEventKind::MonitoringStarted
            | LogEventKind::LeaderChanged { .. } => event.member == member,
            _ => false,
        };
        self.log.system.has_sentinels && self.log.events.iter().any(shows_sentinel)
    }
}
