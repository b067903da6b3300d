//! The captions of the gallery's figures are true, in every language.
#![allow(clippy::disallowed_methods, reason = "lists the gallery's files")]

use crate::caption_claims::{CaptionClaims, check_button_captions, check_captions, parse};
use conclave_engine::playback::Recording;
use conclave_test_support::repo;

const GALLERY: [(&str, &[CaptionClaims<'_>]); 11] = [
    (
        "heartbeat",
        &[
            ("every 75 ms", "leader: N1, setting.heartbeat.ms: 75"),
            ("no new election", "leader: N1, followers: 2, elections: 1, delivered.heartbeat: '>= 4'"),
        ],
    ),
    (
        "failover",
        &[
            ("db-1 is the leader in term 1", "leader: N1, N1.term: 1"),
            ("db-1 crashes", "N1.status: down, N2.follows: N1, N3.follows: N1"),
            ("db-2 times out first", "candidates.list: N2, N2.term: 2, flying.vote_request: '>= 1'"),
            ("Two of three votes", "leader: N2, up: 2, quorum: 2"),
        ],
    ),
    (
        "split-vote",
        &[
            ("A and C time out", "candidates: 2, N1.role: candidate, N3.role: candidate"),
            ("two votes and needs three", "N1.votes: 2, N3.votes: 2, quorum: 3, leaders: 0"),
            ("D starts the next election alone", "N4.role: candidate, N4.term: 2, elections: 3"),
            ("leads term 2", "leader: N4, N4.term: 2"),
        ],
    ),
    (
        "minority-partition",
        &[
            ("A leads a cluster of five in term 1", "leader: N1, N1.term: 1, nodes: 5"),
            ("leaves A with only B", "leader: N1, acts: 1"),
            ("elects C in term 2", "leader: N3, N3.term: 2, N1.role: leader, N1.term: 1"),
            ("heals", "acts: 2, leaders: 2"),
            ("follows C", "N1.follows: N3, N1.term: 2, leaders: 1"),
        ],
    ),
    ("standby", &[("server-a is the primary", "leader: N1, N2.follows: N1")]),
    (
        "split-brain",
        &[
            ("Only the leader sells", "leaders.list: N1, N2.follows: N1, store.N2.accepted: 0"),
            ("The link breaks", "acts: 1, up: 2, leaders: 1"),
            ("split brain", "N1.role: leader, N2.role: leader, store.corrupted: 0"),
            ("sold twice", "leaders: 2, store.lost_updates: 1"),
        ],
    ),
    (
        "lease-expiry",
        &[
            ("pod-a holds a 3-second lease", "leader: N1, setting.lease_duration.ms: 3000"),
            ("loses its connection", "leader: N1, target: N1"),
            ("steps down before the lease expires", "leaders: 0, S1.holder: N1, now: '< 3500'"),
            ("never led at the same time", "leader: N2, S1.holder: N2, two_leaders.ms: 0"),
        ],
    ),
    (
        "fenced-write",
        &[
            ("fencing token 1", "leader: N1, N1.token: 1"),
            ("pause stops it", "N1.status: paused, store.accepted: '>= 1'"),
            ("scheduler-b gets token 2", "leader: N2, N2.token: 2, N1.status: paused"),
            ("resumes", "N1.status: up, store.highest: 2, store.refused: 0"),
            (
                "rejects the write",
                "store.last: refused, store.last.writer: N1, store.last.token: 1, store.corrupted: 0",
            ),
        ],
    ),
    (
        "zookeeper-queue",
        &[
            (
                "app-1 has the lowest number",
                "leader: N1, S1.queue.length: 3, N1.czxid: '< N2.czxid', N2.czxid: '< N3.czxid'",
            ),
            ("Its znode stays", "N1.status: down, S1.queue.length: 3"),
            ("app-2 is next in line", "leader: N2, told.session_expired: '>= 1', S1.queue.length: 2"),
        ],
    ),
    (
        "region-failure",
        &[
            ("db-1 leads", "leader: N1, nodes: 5"),
            ("still a quorum", "N1.status: down, N2.status: down, up: 3, quorum: 3"),
            ("db-3 wins with all three votes", "leader: N3, N4.voted_for: N3, N5.voted_for: N3, up: '= quorum'"),
        ],
    ),
    (
        "bully",
        &[
            ("N4 has the highest ID", "leader: N4, highest: N4"),
            ("N4 crashes", "N4.status: down"),
            ("The others time out", "candidates: 3, flying.election: '>= 3'"),
            ("N3 becomes the coordinator", "leader: N3, highest: N3"),
            ("takes over at once", "N4.role: leader, winner: N4"),
        ],
    ),
];

fn read_figure(id: &str) -> String {
    repo::read(&format!("assets/figures/{id}.yaml"))
}

#[test]
fn every_caption_is_true_when_it_appears() {
    let problems: Vec<String> =
        GALLERY.iter().flat_map(|(id, claims)| check_captions(&read_figure(id), claims)).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn the_heartbeat_button_tells_the_truth_whenever_it_is_pressed() {
    let claims =
        [("leader is down", "N1.status: down, leaders: 0"), ("won the election", "leaders: 1, leader: '!= N1'")];
    for press_ms in (220..2_000).step_by(97) {
        assert_eq!(check_button_captions(&read_figure("heartbeat"), press_ms, &claims), [""; 0], "at {press_ms} ms");
    }
}

#[test]
fn the_standby_button_tells_the_truth_whenever_it_is_pressed() {
    let claims = [
        ("The heartbeats stop", "N1.status: down, leaders: 0"),
        ("appoints itself", "leader: N2, setting.silence.ms: 500"),
    ];
    for press_ms in (50..1_000).step_by(97) {
        assert_eq!(check_button_captions(&read_figure("standby"), press_ms, &claims), [""; 0], "at {press_ms} ms");
    }
}

#[test]
fn the_index_lists_every_file_and_each_has_claims() {
    let ids: Vec<String> = serde_json::from_str(&repo::read("assets/figures/index.json")).expect("a list");
    assert_eq!(ids, GALLERY.map(|(id, _)| id));
    let files = repo::entries("assets/figures").count();
    assert_eq!(files, ids.len() + 1);
}

/// Takes the text out of a figure, leaving what a translation must not change.
fn take_text(figure: &mut Recording) -> Vec<String> {
    let scenario = &mut figure.scenario;
    let mut texts = vec![&mut scenario.description];
    texts.extend(scenario.captions.iter_mut().map(|caption| &mut caption.text));
    if let Some(button) = &mut scenario.figure.as_mut().expect("a figure section").button {
        texts.push(&mut button.label);
        texts.extend(button.captions.iter_mut().map(|caption| &mut caption.text));
    }
    // Some titles are the same in both languages.
    assert_ne!(std::mem::take(&mut scenario.title), "");
    texts.into_iter().map(std::mem::take).collect()
}

#[test]
fn translations_change_all_of_the_text_and_nothing_else() {
    let digits = |text: &str| {
        text.matches(|c: char| c.is_ascii_digit())
            .collect::<std::collections::BTreeSet<_>>()
            .into_iter()
            .collect::<String>()
    };
    for (id, _) in GALLERY {
        let mut english = parse(&read_figure(id));
        let mut german = parse(&repo::read(&format!("locales/de/content/figures/{id}.yaml")));
        for (english, german) in take_text(&mut english).into_iter().zip(take_text(&mut german)) {
            assert_ne!(english, german, "{id}");
            assert_eq!(digits(&english), digits(&german), "{id}: {german}");
        }
        assert_eq!(english, german, "{id}");
    }
}
