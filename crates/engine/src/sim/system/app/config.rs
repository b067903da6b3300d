//! The app's settings.

use crate::settings_table;
use crate::sim::{HOUR, MILLISECOND, Micros, SECOND, Settings};

/// A scenario is refused if its timeouts could make the app send more attempts than this.
pub const MAX_ATTEMPTS_PER_SECOND: u64 = 5_000;

const MAX_RETRIES: u32 = 200;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct AppConfig {
    /// The time between two new requests, whether or not the earlier ones have finished.
    pub interval: Micros,
    /// How long one attempt waits for its response.
    pub timeout: Micros,
    pub retries: u32,
    /// The wait before a retry.
    pub backoff: Micros,
    /// Whether a request has an ID, by which the cluster applies it only once.
    pub has_request_ids: bool,
    /// The wait doubles with each retry up to this. 0 keeps it constant.
    pub max_backoff: Micros,
    /// How long the app keeps trying a request in all. 0 means until it runs out of retries.
    pub delivery_timeout: Micros,
    /// Whether a Kafka leader recognizes a retry and doesn't append it again. This has no effect without `acks=all`.
    pub is_idempotent: bool,
    /// How often a Kafka producer asks for the leader even without an error. 0 means never.
    pub metadata_max_age: Micros,
    /// The time between the proxy's health checks.
    pub check_interval: Micros,
    /// How many checks in a row a node must pass to get traffic, and fail to lose it.
    pub rise: u32,
    pub fall: u32,
}

impl AppConfig {
    /// The settings from this position in `FIELDS` on belong to the proxy.
    pub const FIRST_PROXY_FIELD: usize = 9;

    /// The defaults of Kafka's Java producer (ProducerConfig.java). Its retries are unlimited, and these outlast the
    /// delivery timeout.
    pub fn kafka_producer() -> AppConfig {
        AppConfig {
            timeout: 30 * SECOND,
            retries: MAX_RETRIES,
            max_backoff: SECOND,
            delivery_timeout: 120 * SECOND,
            is_idempotent: true,
            metadata_max_age: 300 * SECOND,
            ..AppConfig::default()
        }
    }

    /// Lowers the producer's unlimited retries until a fast pace stays within `MAX_ATTEMPTS_PER_SECOND`.
    pub fn limit_retries(&mut self) {
        while self.retries > AppConfig::default().retries && self.worst_attempt_rate() > MAX_ATTEMPTS_PER_SECOND {
            self.retries -= 1;
        }
    }

    /// The wait before the next attempt at a request that has had this many.
    pub(crate) fn backoff_after(&self, attempts: u32) -> Micros {
        let doubled = self.backoff.saturating_mul(2_u64.saturating_pow(attempts.saturating_sub(1)));
        doubled.min(self.max_backoff).max(self.backoff)
    }

    /// How many attempts the requests of one second make within a second each, if all of them time out.
    pub(crate) fn worst_attempt_rate(&self) -> u64 {
        let attempts = SECOND.div_ceil(self.timeout + self.backoff).min(u64::from(self.retries) + 1);
        attempts * SECOND / self.interval
    }
}

impl Default for AppConfig {
    /// The health checks are those of the haproxy.cfg in Patroni's repository.
    fn default() -> AppConfig {
        AppConfig {
            interval: 250 * MILLISECOND,
            timeout: SECOND,
            retries: 2,
            backoff: 100 * MILLISECOND,
            has_request_ids: false,
            max_backoff: 0,
            delivery_timeout: 0,
            is_idempotent: false,
            metadata_max_age: 0,
            check_interval: 3 * SECOND,
            rise: 2,
            fall: 3,
        }
    }
}

impl Settings for AppConfig {
    const PRESETS: &'static [(&'static str, fn() -> Self)] =
        &[("steady", AppConfig::default), ("kafka", AppConfig::kafka_producer)];

    settings_table! {
        [0, "pace"] interval: Duration(MILLISECOND..=HOUR);
        [1, "timeout"] timeout: Duration(MILLISECOND..=HOUR);
        [2, "retries"] retries: Count(0..=MAX_RETRIES as u64);
        [3, "backoff"] backoff: Duration(0..=HOUR);
        [4, "request_ids"] has_request_ids: Bool;
        [8, "max_backoff"] max_backoff: Duration(0..=HOUR);
        [9, "delivery_timeout"] delivery_timeout: Duration(0..=HOUR);
        [10, "idempotence"] is_idempotent: Bool;
        [11, "metadata_max_age"] metadata_max_age: Duration(0..=HOUR);
        [5, "health_check"] check_interval: Duration(10 * MILLISECOND..=HOUR);
        [6, "rise"] rise: Count(1..=100);
        [7, "fall"] fall: Count(1..=100);
    }
}

/// How an app finds the leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Routing {
    /// It follows a node's hint, or else tries the next node.
    Redirects,
    /// It asks a running broker, as a Kafka producer does.
    Metadata,
    /// It writes through a proxy, whose health checks ask each node whether it is the primary.
    Proxy,
}
