//! The lease presets handle slow and lost requests, and their own settings, as client-go, Patroni and Consul do.

use conclave_engine::protocols::lease::LeaseSettings;
use conclave_engine::sim::protocol::ProtocolSettings;
use conclave_engine::sim::{MILLISECOND, SECOND};
use conclave_test_support::run_summary::{SummaryJson, play};

fn lease(settings: &str, script: &str, until_s: u64) -> SummaryJson {
    play(&format!("{{ algorithm: lease, nodes: 3, settings: {{ {settings} }}, script: [{script}] }}"), until_s * 1_000)
}

fn has_one_tenure(run: &SummaryJson) -> bool {
    run.assert_no_violations().leader_history().len() == 1 && run.get("leaders.0.until_us") == "null"
}

fn slow_network(round_trip_ms: u64) -> String {
    format!("{{ at: 30s, tune: {{ network.latency: {}ms }} }}", round_trip_ms / 2)
}

fn outage(from_ms: u64, length_ms: u64) -> String {
    format!("{{ at: {from_ms}ms, crash: S1 }}, {{ after: {length_ms}ms, restart: S1 }}")
}

/// client-go, tools/leaderelection: `renew` waits for each attempt, and `NewFromKubeconfig` in
/// resourcelock/interface.go times a request out after half the renew deadline.
#[test]
fn kubernetes_holder_waits_five_seconds_for_a_slow_api_server() {
    for round_trip_ms in [2_020, 2_400, 4_900] {
        assert!(has_one_tenure(&lease("preset: kubernetes", &slow_network(round_trip_ms), 300)), "{round_trip_ms}");
    }
    assert!(has_one_tenure(&lease("preset: kubernetes", "{ at: 30s, slow_disk: S1, time: 2500ms }", 300)));
    assert!(!has_one_tenure(&lease("preset: kubernetes", &slow_network(5_100), 300)));
    assert!(!has_one_tenure(&lease("preset: kubernetes, retry_policy: next_poll", &slow_network(2_400), 300)));
}

/// client-go's `acquire` waits for each attempt too.
#[test]
fn kubernetes_fails_over_through_a_slow_api_server() {
    let run = lease("preset: kubernetes", &format!("{}, {{ at: 60s, crash: leader }}", slow_network(4_600)), 200);
    assert_eq!((run.assert_no_violations().leader_history().len(), run.get("leaders.1.until_us")), (2, "null".into()));
}

/// client-go's `renew` starts the next round after the response, so a slow one uses up the safety margin.
#[test]
fn overlap_after_a_slow_kubernetes_renewal_suspends_the_invariant() {
    let overlaps = (0..14).filter(|step| {
        let script = format!(
            "{{ at: 20s, link: {{ from: S1, to: leader, one_way: true, latency: 4900ms }} }},
            {{ at: {}ms, cut: {{ from: leader, to: S1, one_way: true }} }}",
            40_000 + 7_000 * step
        );
        let run = lease("preset: kubernetes, jitter: 0", &script, 70 + 7 * step);
        let overlapped = run.assert_no_violations().number("multi_leader_us") > 0;
        assert_eq!(run.get("suspended").contains("renewal_was_slow"), overlapped, "{script}");
        overlapped
    });
    assert!(overlaps.count() > 0);
}

/// openshift/cluster-config-operator#213: these timeouts are meant to survive a 78 s outage of the API server.
#[test]
fn openshift_timeouts_survive_an_api_outage() {
    let settings = "preset: kubernetes, lease_duration: 137s, renew_deadline: 107s, retry_period: 26s";
    for from_s in 100..126 {
        assert!(has_one_tenure(&lease(settings, &outage(from_s * 1_000, 78_000), 400)), "{from_s}");
    }
}

/// Patroni, docs/dynamic_configuration.rst: outages shorter than `retry_timeout` don't demote the leader. Consul,
/// api/session.go: `RenewPeriodic` retries every second until the TTL has passed.
#[test]
fn holder_retries_through_a_short_outage() {
    for (settings, longest_ms) in [
        ("preset: patroni", 8_900),
        ("preset: patroni, ttl: 60s, retry_timeout: 20s", 18_900),
        ("preset: consul", 6_900),
    ] {
        for from_ms in (55_000..65_000).step_by(250) {
            for length_ms in [1_000, longest_ms] {
                let run = lease(settings, &outage(from_ms, length_ms), 150);
                assert!(has_one_tenure(&run), "{settings}: {length_ms} ms from {from_ms}");
            }
        }
    }
    assert!(!has_one_tenure(&lease("preset: patroni", &outage(59_500, 11_000), 150)));
    assert!(!has_one_tenure(&lease("preset: patroni, retry_policy: next_poll", &outage(59_500, 1_000), 150)));
}

#[test]
fn one_percent_loss_never_unseats_a_holder() {
    for preset in ["kubernetes", "patroni", "consul", "chubby"] {
        let document =
            format!("{{ algorithm: lease, nodes: 3, settings: {{ preset: {preset} }}, network: {{ loss: 1% }} }}");
        assert!(has_one_tenure(&play(&document, 3_600_000)), "{preset}");
    }
}

/// Patroni, patroni/dcs/etcd.py: `_calculate_timeouts` gives each request a third of `retry_timeout`. Consul's
/// `RenewPeriodic` has no request timeout.
#[test]
fn holder_accepts_slow_responses_until_they_time_out() {
    assert!(has_one_tenure(&lease("preset: patroni", &slow_network(3_200), 300)));
    assert!(!has_one_tenure(&lease("preset: patroni", &slow_network(3_500), 300)));
    assert!(has_one_tenure(&lease("preset: consul", &slow_network(7_000), 300)));
    assert!(has_one_tenure(&lease("preset: chubby", &slow_network(7_000), 300)));
}

/// The holder's last renewal is at time 0. Returns the seconds until it steps down and until a successor leads.
fn seconds_after_last_renewal(settings: &str) -> (u64, u64) {
    let run = lease(settings, "{ at: 500ms, isolate: leader }", 300);
    (run.assert_no_violations().number("leaders.0.until_us") / SECOND, run.number("leaders.1.from_us") / SECOND)
}

/// Patroni, patroni/ha.py and patroni/dcs/etcd.py: the primary demotes itself `loop_wait + retry_timeout` after its
/// last renewal, whatever the `ttl`. `_validate_and_adjust_timeouts` in patroni/config.py corrects invalid values.
#[test]
fn patroni_timeouts_mean_what_they_mean_in_patroni() {
    for (timeouts, (demotion, expiry)) in [
        ("ttl: 30s, loop_wait: 10s, retry_timeout: 10s", (20, 30)),
        ("ttl: 60s", (20, 60)),
        ("ttl: 40s, loop_wait: 20s, retry_timeout: 10s", (30, 40)),
        ("loop_wait: 5s", (15, 30)),
        ("retry_timeout: 3s", (13, 30)),
        ("loop_wait: 20s", (20, 30)),
        ("retry_timeout: 30s", (15, 30)),
        ("ttl: 5s", (10, 20)),
    ] {
        let settings = format!("preset: patroni, {timeouts}");
        // The successor waits for the isolated primary's status for 2 s, or one `loop_wait` if that is shorter.
        let wait = if timeouts == "retry_timeout: 30s" || timeouts == "ttl: 5s" { 1 } else { 2 };
        assert_eq!(seconds_after_last_renewal(&settings), (demotion, expiry + wait), "{timeouts}");
        assert!(has_one_tenure(&lease(&settings, "", 300)), "{timeouts}");
    }
}

/// Consul: the client gives up after one TTL (api/session.go), and the server after two
/// (agent/consul/session_ttl.go). The lock delay adds 15 s.
#[test]
fn session_ttl_means_what_it_means_in_consul() {
    for (ttl, expected) in [("session_ttl: 15s", (15, 45)), ("session_ttl: 10s", (10, 35)), ("ttl: 60s", (60, 135))] {
        let settings = format!("preset: consul, {ttl}");
        assert_eq!(seconds_after_last_renewal(&settings), expected, "{ttl}");
        assert!(has_one_tenure(&lease(&settings, "", 300)), "{ttl}");
    }
}

#[test]
fn healthy_holder_keeps_a_lease_of_only_two_retry_periods() {
    let patroni = "preset: patroni, lease_duration: 40s, retry_period: 20s, renew_deadline: 10s";
    for settings in [patroni, "preset: consul, lease_duration: 15s"] {
        assert!(has_one_tenure(&lease(settings, "", 300)), "{settings}");
        assert!(!has_one_tenure(&lease(&format!("{settings}, retry_policy: next_poll"), "", 300)), "{settings}");
    }
}

/// Consul, api/lock.go: `Lock` tries again `DefaultLockRetryTime` after the lock delay has blocked it.
#[test]
fn consul_candidate_retries_every_five_seconds_during_the_lock_delay() {
    assert_eq!(seconds_after_last_renewal("preset: consul, lock_delay: 16s").1, 50);
    assert_eq!(seconds_after_last_renewal("preset: consul, lock_delay: 16s, lock_retry_time: 0s").1, 52);
    for crash_ms in (20_000..28_000).step_by(500) {
        let run = lease("preset: consul", &format!("{{ at: {crash_ms}ms, crash: leader }}"), 100);
        let failover = run.number("leaders.1.from_us") - crash_ms * MILLISECOND;
        assert!((37 * SECOND..46 * SECOND).contains(&failover), "{failover}");
    }
}

/// Patroni, patroni/ha.py: `is_lagging` compares the lag with the limit, even if the limit is 0.
#[test]
fn patroni_lag_limit_of_zero_allows_no_lag() {
    let elects = |settings: &str| !lease(&format!("preset: patroni, {settings}"), "", 60).leader_history().is_empty();
    assert!(!elects("maximum_lag_on_failover: 0, lag: 1"));
    assert!(elects("maximum_lag_on_failover: 0, lag: 0"));
    assert!(elects("maximum_lag_on_failover: 9000000, lag: 5000000"));
    assert!(elects("maximum_lag: 0, lag: 5000000"));
}

/// client-go's `NewLeaderElector` refuses a renew deadline of at most 1.2 retry periods.
#[test]
fn warns_about_settings_that_the_real_system_refuses_or_adjusts() {
    let (kubernetes, patroni, consul) = (LeaseSettings::kubernetes, LeaseSettings::patroni, LeaseSettings::consul);
    for (settings, warning) in [
        (LeaseSettings { renew_deadline: 2_400 * MILLISECOND, ..kubernetes() }, Some("short_deadline")),
        (LeaseSettings { renew_deadline: 2_401 * MILLISECOND, ..kubernetes() }, None),
        (LeaseSettings { ttl: 40 * SECOND, loop_wait: 20 * SECOND, ..patroni() }, None),
        (LeaseSettings { loop_wait: 20 * SECOND, ..patroni() }, Some("patroni_adjusts")),
        (LeaseSettings { ttl: 30 * SECOND, ..LeaseSettings::quick() }, Some("needs_patroni")),
        (LeaseSettings { session_ttl: 15 * SECOND, ..patroni() }, Some("needs_consul")),
        (LeaseSettings { session_ttl: 15 * SECOND, ..consul() }, None),
        (LeaseSettings { lease_duration: 5 * SECOND, renew_deadline: SECOND, ..consul() }, Some("short_lease")),
        (LeaseSettings::chubby(), None),
    ] {
        assert_eq!(LeaseSettings::warning(std::slice::from_ref(&settings)), warning, "{settings:?}");
    }
}

/// Burrows, Chubby (2006), 2.8: an application that learns of jeopardy stops until its session is safe again.
#[test]
fn chubby_holder_stops_working_in_jeopardy() {
    let writes_between = |settings: &str, from_s: u64, to_s: u64| {
        let fields = format!("algorithm: lease, nodes: 3, work: {{ job: database }}, settings: {{ {settings} }}");
        let run = |until_s| play(&format!("{{ {fields}, script: [{}] }}", outage(10_000, 40_000)), until_s * 1_000);
        assert!(has_one_tenure(&run(to_s)));
        run(to_s).number("store.accepted") - run(from_s).number("store.accepted")
    };
    for settings in ["preset: chubby", "preset: chubby, sequencer: false"] {
        assert_eq!(writes_between(settings, 23, 50), 0, "{settings}");
        assert!(writes_between(settings, 50, 55) > 0, "{settings}");
    }
    assert!(writes_between("preset: chubby, pause_in_jeopardy: false", 23, 50) > 0);
}
