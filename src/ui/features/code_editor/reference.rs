//! A short reference of the script API.

use conclave_text::t;
use leptos::prelude::*;

/// The name, parameters and description of each member of `node`.
pub fn node_members() -> [(&'static str, &'static str, &'static str); 10] {
    [
        ("id", "", t!("code-api-id")),
        ("size", "", t!("code-api-size")),
        ("peers", "", t!("code-api-peers")),
        ("disk", "", t!("code-api-disk")),
        ("memory", "", t!("code-api-memory")),
        ("send", "(to, message)", t!("code-api-send")),
        ("broadcast", "(message)", t!("code-api-broadcast")),
        ("setTimer", "(name, ms, maxMs)", t!("code-api-set-timer")),
        ("clearTimer", "(name)", t!("code-api-clear-timer")),
        ("log", "(text)", t!("code-api-log")),
    ]
}

#[component]
pub fn ApiReference() -> impl IntoView {
    let definitions = [
        ("const messages = { Vote: \"vote\" }", t!("code-api-messages")),
        ("const timers = [\"election\"]", t!("code-api-timers")),
        ("onStart(node)", t!("code-api-on-start")),
        ("onMessage(node, from, message)", t!("code-api-on-message")),
        ("onTimer(node, name)", t!("code-api-on-timer")),
        ("status(node)", t!("code-api-status")),
    ];
    let members = node_members().map(|(name, parameters, text)| (format!("node.{name}{parameters}"), text));
    let entries = definitions.map(|(code, text)| (code.to_owned(), text)).into_iter().chain(members);
    view! {
        <details class="code-reference">
            <summary>{t!("code-api")}</summary>
            <div tabindex="0" role="region" aria-label=t!("code-api")>
                <dl>{entries.map(|(code, text)| view! { <dt>{code}</dt><dd>{text}</dd> }).collect_view()}</dl>
                <p>{t!("code-api-state")}" "{t!("code-keys")}</p>
            </div>
        </details>
    }
}
