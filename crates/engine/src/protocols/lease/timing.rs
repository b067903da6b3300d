//! The durations that a candidate uses, derived from the general settings or from Patroni's and Consul's own.

use super::settings::{LeaseSettings, RetryPolicy};
use crate::sim::{Micros, SECOND};

/// How soon Patroni and Consul's client retry a failed renewal (patroni/dcs/etcd.py; api/session.go, RenewPeriodic).
pub(super) const FAST_RETRY: Micros = SECOND;

/// How soon a Patroni replica tries the service again, after it has had no answer for the time `unanswered`. It gives
/// each of three etcd members a second, and then pauses for one (patroni/dcs/etcd3.py, KVCache.run).
pub(super) fn time_to_next_attempt(unanswered: Micros) -> Micros {
    let next = unanswered / FAST_RETRY + 1;
    let is_pause = next % 4 == 3;
    (next + u64::from(is_pause)) * FAST_RETRY - unanswered
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Timing {
    pub lease_duration: Micros,
    pub renew_deadline: Micros,
    pub retry_period: Micros,
    /// How long a holder trusts its lease after a renewal.
    pub validity: Micros,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct PatroniTimeouts {
    ttl: Micros,
    loop_wait: Micros,
    retry_timeout: Micros,
}

impl PatroniTimeouts {
    /// The values that Patroni runs with. It enforces minimums and `loop_wait + 2 * retry_timeout <= ttl`
    /// (patroni/config.py, _validate_and_adjust_timeouts).
    pub(super) fn adjusted(self) -> PatroniTimeouts {
        let ttl = self.ttl.max(20 * SECOND);
        let longest_retry = (ttl - SECOND) / (2 * SECOND) * SECOND;
        if self.retry_timeout > (ttl - SECOND) / 2 {
            return PatroniTimeouts { ttl, loop_wait: SECOND, retry_timeout: longest_retry };
        }
        let retry_timeout = self.retry_timeout.max(3 * SECOND);
        PatroniTimeouts { ttl, loop_wait: self.loop_wait.clamp(SECOND, ttl - 2 * retry_timeout), retry_timeout }
    }
}

impl LeaseSettings {
    pub(super) fn timing(&self) -> Timing {
        if let Some(ttl) = self.consul_ttl() {
            // The client renews after half the TTL and gives up after a whole one. The server waits twice as long
            // (api/session.go, RenewPeriodic; agent/consul/session_ttl.go, createSessionTimer).
            let half = ttl.div_ceil(2);
            return Timing { lease_duration: 2 * ttl, renew_deadline: half, retry_period: half, validity: ttl };
        }
        if let Some(timeouts) = self.patroni_timeouts() {
            let PatroniTimeouts { ttl, loop_wait, retry_timeout } = timeouts.adjusted();
            let validity = loop_wait + retry_timeout;
            let renew_deadline = if self.renews_in_rounds { retry_timeout } else { validity };
            return Timing { lease_duration: ttl, renew_deadline, retry_period: loop_wait, validity };
        }
        let &LeaseSettings { lease_duration, renew_deadline, retry_period, .. } = self;
        Timing { lease_duration, renew_deadline, retry_period, validity: self.general_validity() }
    }

    /// The TTL of a Consul session, if the settings give one. Consul's API calls it `TTL`, so `ttl` works too.
    pub(super) fn consul_ttl(&self) -> Option<Micros> {
        let ttl = if self.retry_policy == RetryPolicy::Session { self.ttl } else { 0 };
        [self.session_ttl, ttl].into_iter().find(|&ttl| ttl > 0)
    }

    /// Patroni's timeouts as entered, if the settings give any. The general settings supply the rest.
    pub(super) fn patroni_timeouts(&self) -> Option<PatroniTimeouts> {
        let is_used = self.ttl + self.loop_wait + self.retry_timeout > 0 && self.consul_ttl().is_none();
        let or = |own: Micros, general: Micros| if own > 0 { own } else { general };
        is_used.then(|| PatroniTimeouts {
            ttl: or(self.ttl, self.lease_duration),
            loop_wait: or(self.loop_wait, self.retry_period),
            retry_timeout: or(self.retry_timeout, self.renew_deadline.saturating_sub(self.retry_period)),
        })
    }

    /// A holder trusts its lease until the next round of retries has failed. Without `renews_in_rounds`, that ends one
    /// retry period before expiry at the latest, but never before `renew_deadline`.
    fn general_validity(&self) -> Micros {
        let round_end = self.retry_period + self.renew_deadline;
        if self.renews_in_rounds {
            return round_end;
        }
        let validity = round_end.min(self.lease_duration.saturating_sub(self.retry_period)).max(self.renew_deadline);
        // A holder that retries every second doesn't give up its whole retry window for that margin.
        if validity <= self.retry_period && self.retries_quickly() {
            return round_end.min(self.lease_duration);
        }
        validity
    }

    pub(super) fn retries_quickly(&self) -> bool {
        matches!(self.retry_policy, RetryPolicy::Patroni | RetryPolicy::Session)
    }

    /// How long a holder waits for a response before it sends another renewal.
    pub(super) fn renewal_retry_interval(&self) -> Micros {
        let retry_period = self.timing().retry_period;
        if self.retries_quickly() { retry_period.min(FAST_RETRY) } else { retry_period }
    }

    /// How long a candidate accepts the response to a request. `None` means until its next request.
    pub(super) fn request_timeout(&self) -> Option<Micros> {
        let timing = self.timing();
        match self.retry_policy {
            RetryPolicy::NextPoll => None,
            // client-go, tools/leaderelection/resourcelock/interface.go, NewFromKubeconfig.
            RetryPolicy::ClientGo => Some((timing.renew_deadline / 2).max(SECOND)),
            // Patroni divides `retry_timeout` among three etcd members (patroni/dcs/etcd.py, _calculate_timeouts).
            RetryPolicy::Patroni => Some((timing.validity.saturating_sub(timing.retry_period) / 3).max(SECOND)),
            RetryPolicy::Session => Some(self.step_down_after()),
        }
    }

    /// Maximum time from the last renewal until a holder that can't renew steps down.
    pub(super) fn step_down_after(&self) -> Micros {
        self.timing().validity + if self.is_failsafe() { self.status_timeout() } else { self.grace_period }
    }

    /// How long a Patroni agent waits for another agent's reply (patroni/ha.py, fetch_node_status).
    pub(super) fn status_timeout(&self) -> Micros {
        self.timing().retry_period.min(2 * SECOND)
    }

    /// The time between failsafe checks. Each cycle spends `retry_timeout` on the service, and one that overruns
    /// `loop_wait` is followed by the next at once (patroni/__main__.py, schedule_next_run).
    pub(super) fn failsafe_interval(&self) -> Micros {
        let Timing { validity, retry_period, .. } = self.timing();
        retry_period.max(validity.saturating_sub(retry_period))
    }

    /// Minimum time from the last renewal until another candidate may acquire the lease.
    pub(super) fn free_after(&self) -> Micros {
        self.timing().lease_duration + self.lock_delay
    }

    /// Maximum time between polls by a candidate that doesn't hold the lease.
    pub(super) fn max_poll_interval(&self) -> Micros {
        let retry_period = self.timing().retry_period;
        retry_period + retry_period * self.jitter_percent / 100
    }
}
