//! Links from earlier releases open whole, because their numbers are frozen.

use crate::share_links::{open_link, raft};
use conclave_engine::playback::ENGINE_REVISION;
use conclave_engine::protocols::RETIRED_SETTINGS;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::link::ShareLink;
use conclave_formats::url::{AppRoute, Page};

/// The golden links come from earlier releases. Never change one; add a line when the format gains a feature.
#[test]
fn links_from_earlier_versions_replay_the_same_run() {
    let golden = include_str!("../../../../tests/golden/links.txt");
    let lines: Vec<&str> = golden.lines().filter(|line| !line.starts_with('#')).collect();
    assert!(lines.len() >= 3);
    for (index, line) in lines.into_iter().enumerate() {
        let (player, link) = open_link(line);
        let difference = link.divergence_message(0, player.recording(), player.sim());
        match index {
            // This link assigns a workload mid-run, which existing leaders ignored in engine revision 1.
            2 => assert!(
                difference.is_some_and(|text| text.contains("diverges from the original at 4,540 ms")),
                "{line}"
            ),
            _ => assert_eq!(difference, None, "{line}"),
        }
        assert_eq!(link.encode(), line);
    }
}

/// Links refer to items by number, so these lists may only be extended, or old links would change meaning.
#[test]
fn presets_keys_and_numbers_are_frozen() {
    let mut current = Vec::new();
    for algorithm in Algorithm::all() {
        let (key, id) = (algorithm.key(), algorithm.id());
        current.push(format!("{key} {id}"));
        current.push(format!("{id} presets: {}", algorithm.presets().join(" ")));
        let retired = RETIRED_SETTINGS.iter().filter(|(owner, ..)| *owner == id).map(|&(_, key, name)| (key, name));
        let mut settings: Vec<_> =
            algorithm.fields().iter().map(|field| (field.key, field.id)).chain(retired).collect();
        settings.sort_unstable();
        let settings: Vec<String> = settings.iter().map(|(key, name)| format!("{key}.{name}")).collect();
        current.push(format!("{id} settings: {}", settings.join(" ")));
        let kinds: Vec<&str> = algorithm.message_kinds().iter().map(|kind| kind.id).collect();
        current.push(format!("{id} messages: {}", kinds.join(" ")));
        let rules: Vec<&str> = algorithm.switches().iter().map(|rule| rule.id).collect();
        current.push(format!("{id} without: {}", rules.join(" ")));
    }
    let Scenario { network, pauses, workload, store, .. } = Scenario::new(raft());
    // The file has the former name of the mode that checks whatever tokens it gets.
    let fencing = format!("{:?}", store.fencing).replace("Auto", "On");
    current.extend([
        format!(
            "Wires {{ latency: {:?}, tail_chance: {}, tail_latency: {:?}, loss: {}, duplicate: {}, disk: {:?} }}",
            network.latency,
            network.tail_probability,
            network.tail_latency,
            network.loss,
            network.duplicate,
            network.disk_latency
        ),
        format!("Pauses {{ every: {}, length: {:?} }}", pauses.interval, pauses.duration),
        format!(
            "Work {{ job: {:?}, pace: {}, takes: {}, raise_fence: {}, clock_token: {} }}",
            workload.job, workload.interval, workload.duration, workload.raise_fence, workload.clock_token
        ),
        format!("Guard {{ fencing: {fencing}, grants_tokens: {} }}", store.grants_tokens),
    ]);
    for frozen in include_str!("../../../../tests/golden/link_numbers.txt").lines() {
        let extends_frozen = |line: &String| {
            line.strip_prefix(frozen).is_some_and(|suffix| suffix.is_empty() || suffix.starts_with([' ', ',']))
        };
        assert!(
            current.iter().any(extends_frozen),
            "links rely on this:\n{frozen}\ncurrent values:\n{}",
            current.join("\n")
        );
    }
}

/// The notice about a link from an older engine, up to the time at which the run diverges.
pub fn older_engine_notice(revision: u32) -> String {
    format!(
        "This link was created with an older simulation engine (revision {revision}; this is revision {ENGINE_REVISION}). \
         The run diverges from the original at "
    )
}

/// Each golden link is from engine revision 6. It crashes the leader at 20 s and opens at 60 s.
#[test]
fn old_preset_links_open_and_report_any_divergence() {
    let prefix = older_engine_notice(6);
    let golden = include_str!("../../../../tests/golden/links_of_presets.txt");
    for line in golden.lines().filter(|line| !line.starts_with('#')) {
        let (player, link) = open_link(line);
        let difference = link.divergence_message(0, player.recording(), player.sim());
        assert!(difference.as_ref().is_none_or(|notice| notice.starts_with(&prefix)), "{difference:?}: {line}");
    }
    assert_eq!(golden.lines().filter(|line| !line.starts_with('#')).count(), 24);
}

#[test]
fn old_comparison_link_keeps_its_fault_schedule() {
    let Page::Compare(comparison, _) = AppRoute::parse("#/compare/zab+bully/crash?sync=0").page else {
        panic!("a comparison")
    };
    let side =
        |side| ShareLink { engine_revision: 10, ..ShareLink::from_recording(comparison.setup(side).recording(), 0) };
    let link = ShareLink::from_pair(side(0), side(1), true).expect("two runs");
    let route = AppRoute::parse(&format!("#/compare?s={}", link.encode()));
    assert!(matches!(route.page, Page::Compare(restored, Some(_)) if restored == comparison));
}

#[test]
fn old_link_without_checksums_opens_with_todays_preset_and_no_notice() {
    let golden = include_str!("../../../../tests/golden/links_of_corrections.txt");
    let lines: Vec<&str> = golden.lines().filter(|line| !line.starts_with('#')).collect();
    assert!(lines.len() >= 19);
    for line in lines {
        let link = ShareLink::parse(line).expect("a valid link");
        let today = ShareLink { engine_revision: ENGINE_REVISION, ..link.clone() }.encode();
        assert_eq!(ShareLink::parse(&today).expect("a valid link").recordings(), link.recordings(), "{line}");
        assert_eq!(link.encode(), line);
        assert_eq!(link.notice(link.find_divergence()), None, "{line}");
    }
}
