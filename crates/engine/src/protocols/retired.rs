//! Settings that stored files and links may still name. Readers drop them.

/// (algorithm ID, key, name). Links identify a setting by its key, so a protocol must never use these keys again.
pub const RETIRED_SETTINGS: [(&str, u8, &str); 12] = [
    ("raft", 28, "etcd_edge_cases"),
    ("zab", 15, "durable_log_only"),
    ("bully", 6, "per_node_timeout"),
    ("lease", 26, "track_replicas"),
    ("lease", 29, "track_lifecycle"),
    ("lease", 31, "accept_requests"),
    ("lease", 33, "track_delays"),
    ("appointed", 10, "fence_waiting_fetches"),
    ("appointed", 11, "durable_registrations"),
    ("appointed", 14, "skip_fenced_followers"),
    ("appointed", 16, "periodic_checks"),
    ("appointed", 17, "bump_epoch_on_shrink"),
];
