//! Strips what other tools add to a log line: color codes, container, pod and host names, and extra timestamps.

use super::timestamp::parse_timestamp;
use crate::strings::{field_value, find_byte_where, split_around};
use crate::time::{LogTime, SECOND};
use std::borrow::Cow;

/// The end of the year 9999. Later timestamps are invalid.
const MAX_TIME: LogTime = 253_402_300_800_000_000;

/// Entities found in logs copied from HTML source.
const HTML_ENTITIES: [(&str, &str); 6] =
    [("&quot;", "\""), ("&#34;", "\""), ("&#39;", "'"), ("&lt;", "<"), ("&gt;", ">"), ("&amp;", "&")];

/// Characters that chat apps and word processors substitute for ASCII.
const TYPOGRAPHIC_CHARS: [(&str, &str); 7] = [
    ("\u{a0}", " "),
    ("\u{2013}", "-"),
    ("\u{2014}", "-"),
    ("\u{2018}", "'"),
    ("\u{2019}", "'"),
    ("\u{201c}", "\""),
    ("\u{201d}", "\""),
];

/// A log line split into its prefixes and its text.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct LogLine<'a> {
    pub at: Option<LogTime>,
    /// The container or pod that wrote the line.
    pub container: Option<&'a str>,
    /// The host, and the program with its PID, such as `zookeeper[1180]`.
    pub process: Option<(&'a str, &'a str)>,
    /// The token before the program's own timestamp: `14469:M` (Redis), `[30965]` (NATS) or `raft` (etcd).
    pub tag: &'a str,
    pub text: &'a str,
}

impl LogLine<'_> {
    /// The PID in the line's `tag`, and whether it belongs to a forked helper process (Redis role `C`).
    pub(crate) fn pid(&self) -> Option<(u32, bool)> {
        if self.tag.is_empty() {
            return None;
        }
        let tag = self.tag.trim_matches(['[', ']']);
        let (pid, role) = tag.split_once(':').unwrap_or((tag, ""));
        Some((pid.parse().ok()?, role == "C"))
    }
}

/// Removes ANSI color codes and converts HTML entities and typographic characters back to ASCII.
pub fn normalize_text(line: &str) -> Cow<'_, str> {
    // Fast path: everything that gets replaced starts with one of these bytes.
    if ![0xc2, 0xe2, b'&', 0x1b].iter().any(|byte| line.as_bytes().contains(byte)) {
        return Cow::Borrowed(line);
    }
    let occurs = |(encoded, _): &&(&str, &str)| line.contains(*encoded);
    let replacements: Vec<&(&str, &str)> = TYPOGRAPHIC_CHARS.iter().chain(&HTML_ENTITIES).filter(occurs).collect();
    if replacements.is_empty() {
        return strip_ansi(line);
    }
    let normalized = replacements.iter().fold(line.to_owned(), |line, (encoded, plain)| line.replace(encoded, plain));
    Cow::Owned(strip_ansi(&normalized).into_owned())
}

fn strip_ansi(line: &str) -> Cow<'_, str> {
    if !line.contains('\u{1b}') {
        return Cow::Borrowed(line);
    }
    let mut out = String::with_capacity(line.len());
    let mut parts = line.split('\u{1b}');
    out.push_str(parts.next().unwrap_or_default());
    for part in parts {
        let is_parameter = |ch: char| ch.is_ascii_digit() || matches!(ch, ';' | ':' | '?');
        let rest =
            part.strip_prefix('[').map_or(Some(part), |command| command.trim_start_matches(is_parameter).get(1..));
        out.push_str(rest.unwrap_or_default());
    }
    Cow::Owned(out)
}

/// Splits off a line's prefixes. The program's own timestamp takes precedence over one added in front of it.
pub fn strip_prefixes(line: &str, now: LogTime) -> LogLine<'_> {
    if line.starts_with('{') {
        return LogLine { at: json_time(line, now), text: line, ..LogLine::default() };
    }
    let mut parsed = LogLine { text: strip_line_number(strip_quote_marker(line), now), ..LogLine::default() };
    let prefix = split_compose_prefix(parsed.text)
        .or_else(|| split_kubectl_prefix(parsed.text))
        .or_else(|| split_stern_prefix(parsed.text, now));
    if let Some((container, rest)) = prefix.or_else(|| split_grep_prefix(parsed.text)) {
        (parsed.container, parsed.text) = (Some(container), strip_line_number(rest, now));
    }
    for _ in 0..3 {
        // Consul indents its lines.
        let (tag, text) = split_tag(parsed.text.trim_start());
        let Some((at, rest)) = parse_timestamp(text, now) else { break };
        let rest = rest.trim_start_matches([' ', ':', '\t']);
        // Prefer a more precise outer timestamp that falls in the same second.
        let finer = parsed.at.filter(|outer| at % SECOND == 0 && (at..at + SECOND).contains(outer));
        parsed.at = Some(finer.unwrap_or(at));
        parsed.tag = if tag.is_empty() { klog_pid(text, rest) } else { tag };
        parsed.text = rest.strip_prefix("stdout F ").or_else(|| rest.strip_prefix("stderr F ")).unwrap_or(rest);
        if parsed.process.is_none()
            && let Some((process, rest)) = split_syslog_prefix(parsed.text)
        {
            (parsed.process, parsed.text) = (Some(process), rest);
        }
    }
    let text = parsed.text.trim_start();
    if text.starts_with('{') {
        (parsed.text, parsed.at) = (text, json_time(text, now).or(parsed.at));
    }
    parsed
}

fn json_time(text: &str, now: LogTime) -> Option<LogTime> {
    let field = ["ts", "@timestamp", "at_unix", "time", "timestamp"].iter().find_map(|name| field_value(name, text));
    let timestamp = field.and_then(|text| parse_timestamp(&text, now).map(|(at, _)| at));
    timestamp.or_else(|| field_value("at_us", text)?.parse().ok().filter(|at| (0..MAX_TIME).contains(at)))
}

/// Strips the `> ` that issue trackers put before quoted lines.
fn strip_quote_marker(line: &str) -> &str {
    let line = line.trim_start_matches('\u{feff}');
    line.strip_prefix("> ").unwrap_or(line)
}

/// Strips code block indentation and line numbers from `grep -n` or `cat -n`. Applies only if a log line follows,
/// because stack traces are indented too.
fn strip_line_number(line: &str, now: LogTime) -> &str {
    let code = line.trim_start();
    let digits = find_byte_where(code, |byte| !byte.is_ascii_digit()).unwrap_or(code.len());
    let numbered = code[digits..].strip_prefix([':', '\t']);
    let starts_log_line = |text: &&str| text.starts_with("{\"") || parse_timestamp(split_tag(text).1, now).is_some();
    let inner = numbered.into_iter().chain([code]);
    inner.filter(|inner| inner.len() < line.len()).find(starts_log_line).unwrap_or(line)
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.'))
}

/// Splits `n2  | text` (`docker compose logs`) or `shop_n2.1.x8s7d6@host  | text` (`docker service logs`).
fn split_compose_prefix(line: &str) -> Option<(&str, &str)> {
    let is_prefix_byte = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.' | b'@' | b' ');
    let (name, rest) = line.split_at(find_byte_where(line, |byte| !is_prefix_byte(byte))?);
    let rest = rest.strip_prefix('|')?;
    let name = match name.trim_end().split_once('@') {
        // Drop the task id, which changes on restart.
        Some((task, host)) if is_name(host) => task.rsplit_once('.')?.0,
        _ => name.trim_end(),
    };
    is_name(name).then(|| (name, rest.strip_prefix(' ').unwrap_or(rest)))
}

/// Splits `[pod/etcd-0/etcd] text` (`kubectl logs --prefix`).
fn split_kubectl_prefix(line: &str) -> Option<(&str, &str)> {
    let (name, rest) = line.strip_prefix("[pod/")?.split_once(']')?;
    Some((name.split('/').next()?, rest.strip_prefix(' ').unwrap_or(rest)))
}

/// Splits `etcd-0 etcd text` (stern), or `[etcd-0] text` and `[etcd-0 etcd] text` (kubetail).
fn split_stern_prefix(line: &str, now: LogTime) -> Option<(&str, &str)> {
    if !line.trim_start_matches('[').starts_with(|first: char| first.is_ascii_lowercase()) {
        return None;
    }
    let (pod, container, rest) = match line.strip_prefix('[') {
        Some(line) => {
            let (names, rest) = line.split_once("] ")?;
            let (pod, container) = names.split_once(' ').unwrap_or((names, "it"));
            (pod, container, rest)
        }
        None => {
            let mut parts = line.splitn(3, ' ');
            (parts.next()?, parts.next()?, parts.next()?)
        }
    };
    let is_pod = is_name(pod) && pod.contains('-');
    let is_container = is_name(container) && !container.starts_with(|c: char| c.is_ascii_digit());
    let is_line = || rest.starts_with(['{', '[']) || parse_timestamp(split_tag(rest).1, now).is_some();
    (is_pod && is_container && is_line()).then_some((pod, rest))
}

/// Splits a line of multi-file `grep` output, such as `logs/n1.log:text`, into `n1` and `text`.
fn split_grep_prefix(line: &str) -> Option<(&str, &str)> {
    let (file, rest) = line.split_once(':')?;
    let name = file.rsplit('/').next()?.strip_suffix(".log")?;
    (is_name(name) && !file.contains(' ')).then_some((name, rest))
}

/// Splits `host zookeeper[1180]: text`, which follows a journalctl or syslog timestamp.
fn split_syslog_prefix(text: &str) -> Option<((&str, &str), &str)> {
    if text.starts_with(['[', '{', ' ']) {
        return None;
    }
    let (head, rest) = split_around(": ", text).or_else(|| text.strip_suffix(':').map(|head| (head, "")))?;
    let (host, program) = head.split_once(' ')?;
    let (name, pid) = program.strip_suffix(']')?.split_once('[')?;
    let is_process = is_name(host) && is_name(name) && pid.bytes().all(|byte| byte.is_ascii_digit());
    is_process.then_some(((host, program), rest))
}

/// Splits off `14469:M`, `[30965]` or a word attached to the timestamp, as in `raft2026/12/23 14:20:55 INFO: ..`.
fn split_tag(text: &str) -> (&str, &str) {
    let word = text.bytes().take_while(u8::is_ascii_lowercase).count();
    if (1..9).contains(&word) && text[word..].starts_with(|next: char| next.is_ascii_digit()) {
        return text.split_at(word);
    }
    let Some((tag, rest)) = text.split_once(' ') else { return ("", text) };
    let inner = tag.strip_prefix('[').and_then(|tag| tag.strip_suffix(']')).unwrap_or(tag);
    let (pid, role) = inner.split_once(':').unwrap_or((inner, ""));
    let is_tag = !pid.is_empty() && pid.bytes().all(|byte| byte.is_ascii_digit()) && role.len() < 2;
    if is_tag && (inner.len() < tag.len() || !role.is_empty()) { (tag, rest) } else { ("", text) }
}

/// The PID in a klog line: `30739` in `I1218 23:35:45.119000   30739 leaderelection.go:257] ..`.
fn klog_pid<'a>(line: &str, rest: &'a str) -> &'a str {
    let is_klog = line.starts_with(['I', 'W', 'E', 'F']) && line[1..].starts_with(|next: char| next.is_ascii_digit());
    let process = rest.split_once(' ').filter(|(pid, _)| is_klog && pid.bytes().all(|byte| byte.is_ascii_digit()));
    process.map_or("", |(pid, _)| pid)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strips_container_syslog_and_timestamp_prefixes() {
        let now = 1_797_700_000_000_000;
        let at = Some(1_797_636_945_119_000);
        let inner = "2026-12-18 23:35:45,119 [myid:1] - INFO";
        let text = "[myid:1] - INFO";
        let line = LogLine { at, text, ..LogLine::default() };
        assert_eq!(strip_prefixes(inner, now), line);
        for (prefix, container) in [
            ("zk1  | ", "zk1"),
            ("zk-1_1| ", "zk-1_1"),
            ("[pod/zk-0/zookeeper] ", "zk-0"),
            ("zk-0 zookeeper ", "zk-0"),
            ("[zk-0] ", "zk-0"),
            ("[zk-0 zookeeper] ", "zk-0"),
            ("shop_zk.1.x8s7d6@host-2    | ", "shop_zk.1"),
            ("logs/zk1.log:", "zk1"),
            ("zk1.log:12:", "zk1"),
        ] {
            let wrapped = format!("{prefix}{inner}");
            assert_eq!(strip_prefixes(&wrapped, now), LogLine { container: Some(container), ..line }, "{wrapped}");
        }
        let journal = format!("Dec 18 23:35:45 host zookeeper[1180]: {inner}");
        assert_eq!(strip_prefixes(&journal, now), LogLine { process: Some(("host", "zookeeper[1180]")), ..line });
        let stamped = format!("zk1 | 2026-12-18T23:35:46.000000001Z {inner}");
        assert_eq!(strip_prefixes(&stamped, now), LogLine { container: Some("zk1"), ..line });
        assert_eq!(strip_prefixes(&format!("Dec 18 23:35:45 host zookeeper[1180]:     {inner}"), now).at, at);
        for prefix in ["    ", "\t", "12:", "     7\t", "2026-12-18T23:35:46Z\t"] {
            assert_eq!(strip_prefixes(&format!("{prefix}{inner}"), now), line, "{prefix:?}");
        }
        let trace = "    at org.apache.zookeeper.server.quorum.QuorumPeer.run";
        assert_eq!(strip_prefixes(trace, now).text, trace);
        let json = "{\"ts\":\"2026-12-18T23:35:45.119Z\"}";
        assert_eq!(strip_prefixes(json, now), LogLine { at, text: json, ..LogLine::default() });
        let journal = format!("Dec 18 23:35:45 host consul[1180]:     {json}");
        let process = Some(("host", "consul[1180]"));
        assert_eq!(strip_prefixes(&journal, now), LogLine { at, process, text: json, ..LogLine::default() });
        let redis = LogLine { at, tag: "14469:M", text: "* Ready", ..LogLine::default() };
        assert_eq!(strip_prefixes("14469:M 18 Dec 2026 23:35:45.119 * Ready", now), redis);
        let klog = LogLine { at, tag: "30739", text: "30739 a.go:257] Ready", ..LogLine::default() };
        assert_eq!(strip_prefixes("I1218 23:35:45.119000   30739 a.go:257] Ready", now), klog);
        let nats = LogLine { at, tag: "[309]", text: "[INF] Ready", ..LogLine::default() };
        assert_eq!(strip_prefixes("[309] 2026/12/18 23:35:45.119000 [INF] Ready", now), nats);
    }

    #[test]
    fn normalizes_entities_typography_and_color_codes() {
        assert_eq!(normalize_text("{&quot;a&quot;:&quot;&amp;gt;&quot;}"), "{\"a\":\"&gt;\"}");
        assert_eq!(normalize_text("myid=1]\u{a0}\u{2013} \u{201c}LEADING\u{201d}"), "myid=1] - \"LEADING\"");
        assert_eq!(normalize_text("\u{1b}[33mn2  | \u{1b}[0mLEA\u{1b}[01;31m\u{1b}[KDING"), "n2  | LEADING");
    }
}
