//! Finds the captions with which people label each member's part of a paste, such as `node 1:` or `$ kubectl logs db-0`.

use super::paste::{LineKind, PastedLine};
use super::prefixes::is_name;
use crate::file_names::{file_stem, parse_file_header};

/// The words below are separated by spaces. These nouns name a member if a number or a letter follows.
const MEMBER_NOUNS: &str = "node server pod host member instance machine vm peer broker controller replica slave master \
    sentinel etcd zookeeper zk consul vault nomad redis nats kafka patroni";
const ROLES: &str = "leader follower master slave primary secondary replica standby active sentinel";
const ROLE_QUALIFIERS: &str = "old new former previous current";
/// The other words that a caption may have.
const FILLERS: &str = "log logs output of from on for in at the a and here is are this these full container";
/// Words that take a number, but don't name a member.
const OTHER_NUMBERED: &str = "v version test run attempt try step case example scenario part day term epoch log edit \
    update issue error line port pid rke ec ipv";

/// The options of `kubectl logs` and `docker logs` whose value may look like a name.
const OPTIONS_WITH_VALUE: &str = "-n --namespace -c --container --context -l --selector --since --tail";

fn is_one_of(words: &str, word: &str) -> bool {
    words.split(' ').any(|known| known.eq_ignore_ascii_case(word))
}

/// The index of each caption, and the member that it names. Empty unless every record is below such a caption, because a
/// caption that isn't understood may introduce another member's lines.
pub fn find_captions(lines: &[PastedLine]) -> Vec<(usize, String)> {
    let mut captions: Vec<(usize, String)> = Vec::new();
    // The last caption since the last record, and whether there is one that names no member.
    let (mut pending, mut has_unknown) = (None, false);
    for (index, line) in lines.iter().enumerate() {
        let text = line.text.trim_start_matches(['>', ' ']);
        match line.kind {
            LineKind::Text if parse_file_header(text).is_some() => return Vec::new(),
            LineKind::Text => match caption_name(text) {
                Some(name) => pending = Some((index, name)),
                None => has_unknown |= introduces_lines(text),
            },
            LineKind::Record if pending.is_none() && (has_unknown || captions.is_empty()) => return Vec::new(),
            LineKind::Record => {
                captions.extend(pending.take().map(|(index, name): (usize, String)| {
                    let earlier = captions.iter().find(|(_, other)| other.eq_ignore_ascii_case(&name));
                    (index, earlier.map_or(name, |(_, other)| other.clone()))
                }));
                has_unknown = false;
            }
            LineKind::Other => {}
        }
    }
    // A role only helps to tell members apart.
    let is_one_role = captions.iter().all(|(_, name)| name.starts_with('"') && *name == captions[0].1);
    if is_one_role { Vec::new() } else { captions }
}

/// The member that `text` names, if it is a caption.
pub fn caption_name(text: &str) -> Option<String> {
    name_in_command(text).or_else(|| name_in_label(text))
}

/// Whether a person may have written `text` to introduce the lines below it.
fn introduces_lines(text: &str) -> bool {
    let is_program_output = text.starts_with("==> ");
    let has_keyword = || text.split(|ch: char| !ch.is_alphabetic()).any(|word| is_one_of("logs other another", word));
    !is_program_output && (text.ends_with(':') || text.starts_with(['#', '*', '$']) || has_keyword())
}

/// Whether `word` looks like the name of a host or a pod, such as `db-0` or `10.0.0.1`.
fn is_member_name(word: &str) -> bool {
    let host = word.split_once(':').map_or(word, |(host, _)| host);
    let Some(digit) = host.find(|ch: char| ch.is_ascii_digit()).filter(|_| is_name(host)) else { return false };
    match host[..digit].trim_end_matches(['-', '_', '.']) {
        "" => host.parse::<std::net::Ipv4Addr>().is_ok(),
        stem => !is_one_of(OTHER_NUMBERED, stem) && !is_one_of("k3s k8s k0s", host) && host.matches('.').count() != 2,
    }
}

/// The pod, container, file or host in a shell command that prints a log.
fn name_in_command(text: &str) -> Option<String> {
    let words: Vec<&str> = text.trim_matches('`').split(" | ").next()?.split_ascii_whitespace().collect();
    let is_reader = |word: &&str| is_one_of("kubectl k oc docker podman cat tail head grep less journalctl", word);
    let (prompt, command) = words.split_at(words.iter().position(is_reader)?);
    if prompt.last().is_some_and(|word| !word.ends_with(['$', '#', '%', '>', '❯']) && *word != "sudo") {
        return None;
    }
    let operands =
        command.windows(2).filter(|pair| !is_one_of(OPTIONS_WITH_VALUE, pair[0]) && !pair[1].starts_with('-'));
    let mut operands = operands.map(|pair| pair[1]);
    let name = if command.contains(&"logs") {
        operands.skip_while(|&word| word != "logs").nth(1).map(|pod| pod.trim_start_matches("pod/"))
    } else {
        let host = || prompt.iter().find_map(|word| word.split_once('@')?.1.split([':', ']', '$', '#']).next());
        let file = operands.rfind(|word| word.contains(".log")).map(file_stem);
        file.filter(|stem| is_member_name(stem)).or_else(host)
    };
    // A pod or a host often runs both a Redis server and a sentinel.
    let is_sentinel = command.iter().any(|word| word.contains("sentinel"));
    name.filter(|name| is_member_name(name)).map(|name| qualify(name, is_sentinel))
}

fn qualify(name: &str, is_sentinel: bool) -> String {
    let needs_suffix = is_sentinel && !name.to_ascii_lowercase().contains("sentinel");
    if needs_suffix { format!("{name} sentinel") } else { name.into() }
}

/// The member in a label such as `**Logs of node 2 (leader):**`. A role without a name is returned in quotes.
fn name_in_label(text: &str) -> Option<String> {
    let text = text.strip_prefix("<summary>").and_then(|text| text.strip_suffix("</summary>")).unwrap_or(text);
    let is_marked = text.ends_with([':', '：']) || text.starts_with(['#', '*', '=', '-', '[', '`', '_']);
    let without_remark = text.split_once('(').map_or(text, |(label, _)| label);
    let tokens = without_remark.split_whitespace().map(|word| word.trim_matches(|ch: char| !ch.is_alphanumeric()));
    let all: Vec<&str> = tokens.map(|word| word.trim_end_matches("'s")).filter(|word| !word.is_empty()).collect();
    let is_index = |word: &str| word.parse::<u8>().is_ok() || matches!(word.as_bytes(), [b'A'..=b'E']);
    let numbered = all.windows(2).position(|pair| is_one_of(MEMBER_NOUNS, pair[0]) && is_index(pair[1]));
    let name =
        numbered.map(|at| at..at + 2).or_else(|| all.iter().position(|word| is_member_name(word)).map(|at| at..at + 1));
    let others = all.iter().enumerate().filter(|(at, _)| name.as_ref().is_none_or(|name| !name.contains(at)));
    let others: Vec<&str> = others.map(|(_, word)| *word).collect();
    let is_known =
        |word: &&str| [FILLERS, MEMBER_NOUNS, ROLES, ROLE_QUALIFIERS].iter().any(|list| is_one_of(list, word));
    // Programs also print a bare host name.
    let is_label = is_marked || numbered.is_some() || others.iter().any(|word| is_one_of("log logs", word));
    if !is_label || !others.iter().all(is_known) {
        return None;
    }
    if let Some(name) = name {
        return Some(qualify(&all[name].join(" "), others.iter().any(|word| is_one_of("sentinel", word))));
    }
    let role: Vec<&str> =
        others.into_iter().filter(|word| is_one_of(ROLES, word) || is_one_of(ROLE_QUALIFIERS, word)).collect();
    role.last().filter(|word| is_one_of(ROLES, word)).map(|_| format!("\"{}\"", role.join(" ").to_lowercase()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_names_from_labels_and_commands() {
        for (caption, expected) in [
            ("node 1:", "node 1"),
            ("Server #2", "Server 2"),
            ("# etcd-2", "etcd-2"),
            ("**sentinel-0 log**", "sentinel-0"),
            ("Logs from `db1` (the old leader):", "db1"),
            ("kv-0 sentinel logs", "kv-0 sentinel"),
            ("--- 10.0.0.7:6379 ---", "10.0.0.7:6379"),
            ("Old master logs:", "\"old master\""),
            ("$ kubectl logs vault-1", "vault-1"),
            ("kubectl -n prod2 logs -f --tail 50 pod/kv-1 -c sentinel | grep n7", "kv-1 sentinel"),
            ("[root@db2 ~]# journalctl -u patroni", "db2"),
            ("me@laptop1:~$ tail -n 20 logs/n3.log", "n3"),
        ] {
            assert_eq!(caption_name(caption).as_deref(), Some(expected));
        }
    }

    #[test]
    fn other_text_names_no_member() {
        for text in [
            "Test 1:",
            "# run2",
            "Logs for v3.5.1:",
            "k3s logs:",
            "After restarting node 2:",
            "node1 and node2:",
            "db-0",
            "Logs:",
            "me@laptop1:~$ kubectl logs deploy/operator",
            "I ran kubectl logs db-0 and then looked at another pod:",
        ] {
            assert_eq!(caption_name(text), None, "{text}");
        }
    }
}
