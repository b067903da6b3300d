//! The ShiViz export has the format that ShiViz expects, and its vector clocks respect causality.

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{EventKind, SECOND};
use conclave_output::report::export_shiviz;
use std::collections::BTreeMap;

type VectorClock = BTreeMap<String, u32>;

fn parse_clock(text: &str) -> VectorClock {
    let inside = text.trim_start_matches('{').trim_end_matches('}');
    let entry = |entry: &str| {
        let (name, count) = entry.split_once(':').expect("a pair");
        (name.trim_matches('"').to_owned(), count.parse().expect("a number"))
    };
    inside.split(',').map(entry).collect()
}

#[test]
fn vector_clocks_increment_and_merge_on_delivery() {
    for algorithm in Algorithm::all() {
        let mut player = Player::new(Recording::new(Scenario::default_view(algorithm))).expect("a valid scenario");
        player.seek(3 * SECOND);
        let log = export_shiviz(player.recording(), player.moment()).expect("a valid scenario");
        assert!(log.is_complete);
        let mut lines = log.text.lines();
        assert_eq!(lines.next(), Some("(?<host>\\S*) (?<clock>{.*})\\n(?<at>\\S+ ms) (?<event>.*)"));
        assert_eq!(lines.next(), Some(""));
        let events: Vec<(String, VectorClock, String)> = std::iter::from_fn(|| {
            let (host, text) = lines.next()?.split_once(' ')?;
            Some((host.to_owned(), parse_clock(text), lines.next()?.to_owned()))
        })
        .collect();
        assert_eq!(events.len() as u64, player.sim().event_count());
        let mut counts = VectorClock::new();
        let mut messages = 0;
        for (event, (host, clock, text)) in player.sim().history().events().zip(&events) {
            let count = counts.entry(host.clone()).or_default();
            *count += 1;
            assert_eq!((clock[host], host), (*count, &event.process.to_string()), "{text}");
            // No clock entry exceeds the number of events on that process so far.
            assert!(clock.iter().all(|(process, seen)| *seen <= counts.get(process).copied().unwrap_or(0)), "{text}");
            if let EventKind::Delivered { .. } = event.kind {
                let sent = &events[event.cause.expect("a send event") as usize];
                assert!(sent.1.iter().all(|(process, seen)| clock[process] >= *seen), "{text}");
                messages += 1;
            }
        }
        assert!(messages > 10, "{}", algorithm.id());
    }
}
