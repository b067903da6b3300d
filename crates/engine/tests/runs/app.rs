//! The app: each request's fate, and where the time of an outage goes.

use conclave_engine::playback::player::Player;
use conclave_engine::sim::facts::{AppRequest, RequestFate};
use conclave_engine::sim::{AppOutage, MAX_SYSTEM_ITEMS, Pcg, SECOND};
use conclave_test_support::scenario_run::{ms, open_document};

const PATRONI: &str = "algorithm: lease\nsettings: { preset: patroni }";
const SYNCHRONOUS: &str = "algorithm: lease\nsettings: { preset: patroni, synchronous_mode: true }";
const RAFT: &str = "algorithm: raft";
const KAFKA: &str = "algorithm: kafka\nsettings: { min_insync: 2 }";
const SAFE_CLUSTERS: [&str; 5] = [RAFT, "algorithm: paxos", "algorithm: zab", KAFKA, SYNCHRONOUS];

fn play(cluster: &str, app: &str, script: &str, seconds: u64) -> Player {
    let network = "network: { latency: [9ms, 11ms] }";
    let mut player =
        open_document(&format!("{cluster}\nnodes: 3\n{network}\napp: {{ preset: steady, {app} }}\nscript: [{script}]"));
    player.advance(seconds * SECOND);
    player
}

pub fn requests(player: &Player) -> Vec<AppRequest> {
    player.sim().facts().app().unwrap().requests()
}

pub fn count(player: &Player, fate: RequestFate) -> usize {
    requests(player).iter().filter(|request| request.fate == fate).count()
}

fn outages(player: &Player) -> Vec<AppOutage> {
    player.sim().facts().app().unwrap().outages()
}

#[test]
fn a_healthy_cluster_confirms_every_request() {
    for cluster in SAFE_CLUSTERS {
        let player = play(cluster, "", "", 10);
        let confirmed = count(&player, RequestFate::Confirmed);
        assert!(confirmed >= 30 && confirmed + 2 >= requests(&player).len(), "{cluster}: {confirmed}");
        assert_eq!(outages(&player), [], "{cluster}");
    }
}

#[test]
fn the_app_finds_the_next_leader_later_than_the_cluster_does() {
    for cluster in SAFE_CLUSTERS {
        let player = play(cluster, "pace: 500ms", "{ at: 15400ms, crash: leader }", 60);
        let [outage] = outages(&player)[..] else { panic!("{cluster}: {:?}", outages(&player)) };
        let own = player.sim().facts().outages().last().unwrap().period;
        let last_confirmation =
            requests(&player).iter().filter_map(|it| it.finished_at).filter(|&at| at < own.from).max();
        assert_eq!((Some(outage.period.from), outage.leaderless), (last_confirmation, own.length(0)), "{cluster}");
        assert!(outage.period.until > own.until && outage.retry > 0, "{cluster}: {outage:?}");
        assert_eq!(count(&player, RequestFate::Lost), 0, "{cluster}");
    }
}

#[test]
fn the_proxy_routes_to_a_new_primary_after_enough_health_checks() {
    for (app, expected) in [("health_check: 1s, rise: 1", 0..1), ("health_check: 4s, rise: 3", 8..12)] {
        let discovery = outages(&play(PATRONI, app, "{ at: 15s, crash: leader }", 60))[0].discovery;
        assert!(expected.contains(&(discovery / SECOND)), "{app}: {discovery}");
    }
}

#[test]
fn a_lost_response_leaves_the_outcome_unknown_and_only_an_id_makes_the_retry_safe() {
    let script = "{ at: 14900ms, cut: { from: leader, to: app, one_way: true } }, { at: 15800ms, heal: true }";
    for cluster in SAFE_CLUSTERS {
        let affected = |app: &str| {
            let player = play(cluster, &format!("pace: 5s, {app}"), script, 19);
            let request = *requests(&player).last().unwrap();
            (request.fate, request.commits)
        };
        assert_eq!(affected("retries: 0"), (RequestFate::Unknown, 1), "{cluster}");
        assert_eq!(affected("retries: 5"), (RequestFate::Duplicated, 2), "{cluster}");
        assert_eq!(affected("retries: 5, request_ids: true"), (RequestFate::Confirmed, 2), "{cluster}");
    }
}

#[test]
fn a_request_that_timed_out_at_a_paused_leader_can_still_apply() {
    let player = play(PATRONI, "pace: 5s, retries: 0", "{ at: 14s, pause: leader }, { at: 17s, resume: leader }", 19);
    let request = *requests(&player).last().unwrap();
    assert_eq!((request.fate, request.commits), (RequestFate::Unknown, 1));
}

#[test]
fn a_partitioned_leader_that_confirms_alone_loses_those_requests() {
    let script = "{ at: 15s, partition: [[], [leader]] }";
    for cluster in [PATRONI, "algorithm: kafka\nsettings: { acks_all: false }"] {
        assert!(count(&play(cluster, "", script, 60), RequestFate::Lost) > 5, "{cluster}");
    }
    for cluster in SAFE_CLUSTERS {
        let player = play(cluster, "", script, 60);
        assert_eq!(count(&player, RequestFate::Lost), 0, "{cluster}");
        assert!(outages(&player).last().unwrap().period.until.is_some(), "{cluster}");
    }
}

#[test]
fn a_blocked_commit_is_an_outage_only_for_the_app() {
    let player = play(SYNCHRONOUS, "", "{ at: 15s, pause: follower }, { after: 0s, pause: follower }", 70);
    let outage = outages(&player)[0];
    assert!(outage.stalled > 10 * SECOND && outage.leaderless == 0 && outage.discovery == 0, "{outage:?}");
}

#[test]
fn random_faults_never_contradict_what_the_app_was_told() {
    for (seed, cluster) in (0..25).zip(SAFE_CLUSTERS.into_iter().cycle()) {
        let mut rng = Pcg::new(seed, 1);
        let fault = |_| {
            let kinds = [("crash", "restart"), ("pause", "resume"), ("isolate", "rejoin")];
            let (fault, repair) = kinds[rng.between(0, 2) as usize];
            let node = rng.between(1, 3);
            format!("{{ after: [1s, 4s], {fault}: {node} }}, {{ after: [1ms, 6s], {repair}: {node} }}")
        };
        let script: Vec<String> = (0..4).map(fault).collect();
        let mut player = play(&format!("{cluster}\nseed: {seed}"), "timeout: 400ms", &script.join(", "), 0);
        while player.now() < 45 * SECOND {
            player.advance(ms(130));
            let periods: Vec<_> = outages(&player).iter().map(|outage| outage.period).collect();
            assert!(periods.is_sorted_by_key(|period| period.from), "{cluster} {seed}");
        }
        for request in requests(&player).iter().filter(|request| request.issued_at < 42 * SECOND) {
            let possible = match request.fate {
                RequestFate::Confirmed => 1..=1,
                RequestFate::Failed => 0..=0,
                RequestFate::Unknown => 0..=1,
                RequestFate::Duplicated => 2..=request.attempts,
                fate => panic!("{cluster} {seed}: {fate:?}"),
            };
            assert!(possible.contains(&request.commits), "{cluster} {seed}: {request:?}");
        }
    }
}

#[test]
fn a_lossy_network_never_makes_the_app_misjudge_a_request() {
    for (seed, cluster) in (1..=15).zip(SAFE_CLUSTERS.iter().cycle()) {
        let script = "{ at: 3s, tune: { network.loss: 15%, network.duplicate: 10%, network.tail_chance: 10% } }, \
            { at: [5s, 9s], drop: { to: app, every: true } }, { after: [1ms, 2s], heal: true }, \
            { at: [9s, 12s], delay: { from: app, every: true, by: 350ms } }, { at: [4s, 12s], crash: leader }";
        let mut player = play(&format!("{cluster}\nseed: {seed}"), "timeout: 400ms", script, 0);
        while player.now() < 16 * SECOND {
            player.advance(ms(130));
            assert!(outages(&player).is_sorted_by_key(|outage| outage.period.from), "{cluster} {seed}");
        }
        assert_eq!(count(&player, RequestFate::Lost), 0, "{cluster} {seed}");
    }
}

#[test]
fn rewinding_restores_the_app() {
    let mut player = play(KAFKA, "", "{ at: 5s, crash: leader }", 20);
    let before = (requests(&player), outages(&player));
    player.seek(6 * SECOND);
    assert!(requests(&player).len() < before.0.len());
    player.seek(20 * SECOND);
    assert_eq!((requests(&player), outages(&player)), before);
}

#[test]
fn the_app_stops_at_its_limit() {
    let player = play(PATRONI, "pace: 1ms", "", 12);
    assert_eq!(count(&player, RequestFate::Confirmed) as u64, MAX_SYSTEM_ITEMS);
}
