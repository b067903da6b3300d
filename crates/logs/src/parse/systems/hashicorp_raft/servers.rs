//! Reads the servers that a hashicorp/raft line mentions, in each of the forms that the library prints.

use crate::parse::context::ParseContext;
use crate::parse::patterns::match_pattern;
use crate::parse::{MemberId, NameOrigin};
use serde_json::Value;
use std::borrow::Cow;

/// Records the writer of a line that says `Node at ADDRESS [Role]`: in the message, from which `address` was captured,
/// or in the field `name`.
pub fn identify_writer(cx: &mut ParseContext, address: &str, name: &str) {
    let field = cx.line.field(name);
    let in_field = field.as_deref().and_then(|node| match_pattern("Node at {} ", node));
    let [address] = in_field.unwrap_or([address]);
    if !address.is_empty() {
        cx.set_writer(address);
    }
}

/// The field `name` as the text layout prints it: an address, or `{Voter n1 10.0.0.1:8300}`. JSON logs have objects
/// for both.
pub fn address_field<'a>(cx: &ParseContext<'a>, name: &str) -> Option<Cow<'a, str>> {
    let field = cx.line.field(name)?;
    let Ok(object @ Value::Object(_)) = serde_json::from_str(&field) else { return Some(field) };
    match (object["ID"].as_str(), object["Address"].as_str(), object["IP"].as_str()) {
        (Some(id), Some(address), _) => Some(format!("{{Voter {id} {address}}}").into()),
        (.., Some(ip)) => Some(format!("{ip}:{}", object["Port"]).into()),
        _ => None,
    }
}

/// Records and returns the peer that the line is about. Older versions name it in the message, after `peer` or `to`.
pub fn mentioned_peer(cx: &mut ParseContext) -> Option<MemberId> {
    let message = cx.line.message();
    let field = address_field(cx, "peer").or_else(|| address_field(cx, "target"));
    let in_message = || {
        let before_error = message.split(": ").next()?;
        let after_to = || before_error.rsplit_once(" to ").filter(|(verb, _)| !verb.eq_ignore_ascii_case("failed"));
        before_error.split_once("peer ").or_else(after_to).map(|(_, rest)| rest)
    };
    let text = field.as_deref().or_else(in_message)?;
    let peer = match match_pattern("{{} {} {}", text) {
        Some([_, id, address]) => link_server(cx, id, address),
        None => {
            let word = text.split(' ').next()?.trim_end_matches([':', ',']);
            cx.names.intern(Some(word).filter(|word| !matches!(*word, "" | "has") && !word.starts_with('{'))?)
        }
    };
    cx.add_peer(peer);
    Some(peer)
}

/// Records the ID and address of each server in a list such as `[{Suffrage:Voter ID:n1 Address:10.0.0.1:8300}]`.
pub fn link_servers(cx: &mut ParseContext) {
    let list = cx.line.field("servers").unwrap_or_else(|| cx.line.message());
    cx.source.servers.clear();
    for server in list.split('{').skip(1) {
        if let Some([_, id, address]) = match_pattern("Suffrage:{} ID:{} Address:{}", server) {
            let server = link_server(cx, id, address);
            cx.source.servers.push(server);
        }
    }
}

fn link_server(cx: &mut ParseContext, id: &str, address: &str) -> MemberId {
    let member = cx.names.intern(id);
    cx.add_alias(member, address);
    let is_readable = id.len() < 36 && !id.contains(':');
    if is_readable {
        cx.names.set_name(member, NameOrigin::Stated, id);
    }
    member
}
