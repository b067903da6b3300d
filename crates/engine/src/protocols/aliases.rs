//! Maps the names of real systems and their settings to protocols, presets and settings. Preset names need no entry,
//! and neither do spelling variants such as `tickTime` for `tick_time`.

/// (alias, algorithm id) pairs: standard names that scenario files accept in place of the id.
pub const ALGORITHM_ALIASES: [(&str, &str); 1] = [("kafka", "appointed")];

/// (system name, protocol id) pairs: names that URLs accept in place of the id. A name that is also one of the
/// protocol's presets selects it.
pub const URL_ALIASES: [(&str, &str); 3] = [("kafka", "appointed"), ("kubernetes", "lease"), ("etcd", "raft")];

/// (system name, protocol id, preset) for the systems that a preset models. Names are lowercase, without punctuation.
pub const SYSTEMS: &[(&str, &str, &str)] = &[
    ("kafka", "appointed", "kafka_4"),
    ("apachekafka", "appointed", "kafka_4"),
    ("k8s", "lease", "kubernetes"),
    ("kube", "lease", "kubernetes"),
    ("kubescheduler", "lease", "kubernetes"),
    ("kubecontrollermanager", "lease", "kubernetes"),
    ("clientgo", "lease", "kubernetes"),
    ("postgres", "lease", "patroni"),
    ("postgresql", "lease", "patroni"),
    ("cockroach", "raft", "cockroachdb"),
    ("crdb", "raft", "cockroachdb"),
    ("etcdraft", "raft", "etcd"),
    ("etcd3", "raft", "etcd"),
    ("hashicorp", "raft", "hashicorp_raft"),
    ("hdfs", "zookeeper", "hdfs"),
    ("hadoop", "zookeeper", "hdfs"),
    ("hbase", "zookeeper", "hbase"),
    ("changroberts", "ring", "lan"),
    ("changandroberts", "ring", "lan"),
    ("tidb", "raft", "tikv"),
    ("riak", "paxos", "riak_ensemble"),
    ("multipaxos", "paxos", "lan"),
    ("basicpaxos", "paxos", "single_decree"),
    ("curator", "zookeeper", "curator"),
    ("apachezookeeper", "zab", "zookeeper"),
    ("elastic", "bully", "elasticsearch"),
    ("zendiscovery", "bully", "elasticsearch"),
];

/// (system name, closest protocol id) for systems that no preset models. A hint must not offer them a preset.
pub const SYSTEMS_WITHOUT_PRESET: &[(&str, &str)] = &[
    ("dockerswarm", "raft"),
    ("swarm", "raft"),
    ("rqlite", "raft"),
    ("dqlite", "raft"),
    ("nats", "raft"),
    ("jetstream", "raft"),
    ("mongodb", "raft"),
    ("mongo", "raft"),
    ("redpanda", "raft"),
    ("rabbitmq", "raft"),
    ("quorumqueues", "raft"),
    ("clickhousekeeper", "raft"),
    ("scylladb", "raft"),
    ("yugabytedb", "raft"),
    ("spanner", "paxos"),
    ("solr", "zookeeper"),
];

/// Systems whose elections match no protocol here (lowercase, without punctuation).
pub const UNSUPPORTED_SYSTEMS: &[&str] = &["redis", "redissentinel", "sentinel", "rediscluster", "valkey"];

/// Prefixes that systems put on setting names, as in `ETCD_HEARTBEAT_INTERVAL`.
pub const SETTING_PREFIXES: &[&str] =
    &["etcd", "raft", "kafka", "consul", "patroni", "zookeeper", "cockroachraft", "cockroach", "nomad", "vault"];

/// (real name, protocol id, setting id). Real names are lowercase, without punctuation, unit or system prefix.
pub const SETTING_ALIASES: &[(&str, &str, &str)] = &[
    ("heartbeatinterval", "raft", "heartbeat"),
    ("election", "raft", "election_timeout"),
    ("timeout", "raft", "election_timeout"),
    ("electionrtt", "raft", "election_timeout"),
    ("heartbeatrtt", "raft", "heartbeat"),
    ("clusternodetimeout", "raft", "election_timeout"),
    ("downafter", "raft", "election_timeout"),
    ("clusterelectioninitialtimeout", "raft", "election_timeout"),
    ("clusterfaultdetectionleadercheckinterval", "raft", "heartbeat"),
    ("heartbeattick", "raft", "heartbeat"),
    ("heartbeatticks", "raft", "heartbeat"),
    ("electiontick", "raft", "election_timeout"),
    ("electionticks", "raft", "election_timeout"),
    ("electiontimeoutticks", "raft", "election_timeout"),
    ("electiontimeoutmin", "raft", "election_timeout"),
    ("electiontimeoutmax", "raft", "election_timeout"),
    ("controllerquorumelectiontimeout", "raft", "election_timeout"),
    ("controllerquorumfetchtimeout", "raft", "election_timeout"),
    ("tickinterval", "raft", "tick"),
    ("storelivenessheartbeatinterval", "raft", "heartbeat"),
    ("storelivenesssupportduration", "raft", "election_timeout"),
    ("basetickinterval", "raft", "tick"),
    ("leasettl", "lease", "lease_duration"),
    ("lockttl", "lease", "session_ttl"),
    ("leaderelectleaseduration", "lease", "lease_duration"),
    ("leaderelectrenewdeadline", "lease", "renew_deadline"),
    ("leaderelectretryperiod", "lease", "retry_period"),
    ("releaseoncancel", "lease", "release"),
    ("mininsyncreplicas", "appointed", "min_insync"),
    ("uncleanleaderelection", "appointed", "unclean"),
    ("uncleanleaderelectionenable", "appointed", "unclean"),
    ("replicalagtimemax", "appointed", "lag_time"),
    ("replicafetchwaitmax", "appointed", "fetch_wait"),
    ("brokersessiontimeout", "appointed", "session_timeout"),
    ("brokerheartbeatinterval", "appointed", "beat"),
    ("heartbeatinterval", "appointed", "beat"),
    ("zookeepersessiontimeout", "appointed", "session_timeout"),
    ("acks", "appointed", "acks_all"),
    ("autoleaderrebalanceenable", "appointed", "preferred"),
    ("leaderimbalancecheckinterval", "appointed", "balance_every"),
    ("replicahighwatermarkcheckpointinterval", "appointed", "checkpoint_interval"),
    ("controlledshutdownenable", "appointed", "controlled_shutdown"),
    ("eligibleleaderreplicas", "appointed", "elr"),
    ("eligibleleaderreplicasversion", "appointed", "elr"),
    ("hazookeepersessiontimeout", "zookeeper", "session_timeout"),
    ("curatordefaultsessiontimeout", "zookeeper", "session_timeout"),
    ("zookeepersessiontimeout", "zookeeper", "session_timeout"),
    ("minimummasternodes", "bully", "quorum"),
    ("discoveryzenminimummasternodes", "bully", "quorum"),
    ("discoveryzenpingtimeout", "bully", "answer"),
    ("discoveryzenfdpinginterval", "bully", "heartbeat"),
    ("readonlyoption", "raft", "reads"),
    ("replicaread", "raft", "follower_reads"),
    ("snapshotcount", "raft", "snapshot_every"),
    ("snapshotthreshold", "raft", "snapshot_every"),
    ("snapshotcatchupentries", "raft", "trailing_entries"),
    ("trailinglogs", "raft", "trailing_entries"),
    ("strictreconfigcheck", "raft", "reconfig_check"),
    ("proposalforwarding", "raft", "forward_proposals"),
    ("electionpriority", "raft", "priority"),
    ("followerread", "raft", "follower_reads"),
];

const KAFKA: &[&str] = &["kraft", "kafka_zookeeper", "kafka_4"];

/// The names of settings in real systems, as (presets that model the system, Conclave's setting id, exact name in the
/// system).
const UPSTREAM_NAMES: &[(&[&str], &str, &str)] = &[
    (&["etcd", "etcd_server"], "heartbeat", "--heartbeat-interval"),
    (&["etcd", "etcd_server"], "election_timeout", "--election-timeout"),
    (&["etcd"], "reconfig_check", "--strict-reconfig-check"),
    (&["etcd"], "trailing_entries", "--snapshot-catchup-entries"),
    (&["hashicorp_raft", "consul", "vault", "nomad"], "election_timeout", "ElectionTimeout"),
    (&["hashicorp_raft", "consul", "vault", "nomad"], "heartbeat_timeout", "HeartbeatTimeout"),
    (&["hashicorp_raft", "consul", "vault", "nomad"], "leader_lease_timeout", "LeaderLeaseTimeout"),
    (&["hashicorp_raft", "consul", "vault", "nomad"], "trailing_entries", "TrailingLogs"),
    (&["tikv"], "tick", "raft-base-tick-interval"),
    (&["tikv"], "heartbeat", "raft-heartbeat-ticks"),
    (&["tikv"], "election_timeout", "raft-election-timeout-ticks"),
    (&["cockroachdb"], "tick", "COCKROACH_RAFT_TICK_INTERVAL"),
    (&["cockroachdb"], "heartbeat", "COCKROACH_STORE_LIVENESS_HEARTBEAT_INTERVAL"),
    (&["cockroachdb"], "election_timeout", "COCKROACH_STORE_LIVENESS_SUPPORT_DURATION"),
    (&["elasticsearch"], "quorum", "discovery.zen.minimum_master_nodes"),
    (&["elasticsearch"], "answer", "discovery.zen.ping_timeout"),
    (&["elasticsearch"], "heartbeat", "discovery.zen.fd.ping_interval"),
    (&["kubernetes"], "lease_duration", "--leader-elect-lease-duration"),
    (&["kubernetes"], "renew_deadline", "--leader-elect-renew-deadline"),
    (&["kubernetes"], "retry_period", "--leader-elect-retry-period"),
    (&["consul"], "session_ttl", "TTL"),
    (&["consul"], "lock_delay", "LockDelay"),
    (&["kraft", "kafka_4"], "session_timeout", "broker.session.timeout.ms"),
    (&["kraft", "kafka_4"], "beat", "broker.heartbeat.interval.ms"),
    (&["kafka_zookeeper"], "session_timeout", "zookeeper.session.timeout.ms"),
    (KAFKA, "lag_time", "replica.lag.time.max.ms"),
    (KAFKA, "fetch_wait", "replica.fetch.wait.max.ms"),
    (KAFKA, "min_insync", "min.insync.replicas"),
    (KAFKA, "acks_all", "acks=all"),
    (KAFKA, "unclean", "unclean.leader.election.enable"),
    (KAFKA, "preferred", "auto.leader.rebalance.enable"),
    (KAFKA, "balance_every", "leader.imbalance.check.interval.seconds"),
    (KAFKA, "checkpoint_interval", "replica.high.watermark.checkpoint.interval.ms"),
    (KAFKA, "controlled_shutdown", "controlled.shutdown.enable"),
    (&["kafka_4"], "elr", "eligible.leader.replicas.version"),
    (&["hbase"], "session_timeout", "zookeeper.session.timeout"),
    (&["hdfs"], "session_timeout", "ha.zookeeper.session-timeout.ms"),
    (&["curator"], "session_timeout", "curator-default-session-timeout"),
    (&["zookeeper", "zookeeper_fast"], "tick_time", "tickTime"),
    (&["zookeeper", "zookeeper_fast"], "init_limit", "initLimit"),
    (&["zookeeper", "zookeeper_fast"], "sync_limit", "syncLimit"),
    (&["zookeeper"], "min_session_timeout", "minSessionTimeout"),
    (&["zookeeper"], "max_session_timeout", "maxSessionTimeout"),
];

/// A setting's name in the system that `preset` models, such as `replica.lag.time.max.ms` for Kafka's `lag_time`.
pub fn upstream_name(preset: &str, setting: &str) -> Option<&'static str> {
    UPSTREAM_NAMES.iter().find(|(presets, id, _)| presets.contains(&preset) && *id == setting).map(|(.., name)| *name)
}

/// A preset that a scenario file may name as its algorithm, and the algorithm that has it.
pub const STANDBY_PRESET: &str = "standby";
pub const STANDBY_ALGORITHM: &str = "bully";

/// A preset that the algorithm picker lists by its own name, the algorithm that has it, and the name of its service.
pub const PATRONI_PRESET: &str = "patroni";
/// The algorithm that has a single-decree mode.
pub const SINGLE_DECREE_ALGORITHM: &str = "paxos";

pub const PATRONI_ALGORITHM: &str = "lease";
pub const PATRONI_SERVICE: &str = "etcd";
