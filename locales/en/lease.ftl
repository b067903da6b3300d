### Leader election with a lease record that is updated by compare-and-set.

## Overview

lease-doubt-late_renewal = "retry_period" is longer than "renew_deadline", so the holder will give up its lease before it tries to renew. Set "retry_period" to a fraction of the deadline.
lease-doubt-late_deadline = "renew_deadline" is not shorter than "lease_duration", so the old holder may still be leading when another candidate acquires the lease. Shorten the deadline.
lease-doubt-short_deadline = "renew_deadline" is not longer than 1.2 times "retry_period", so client-go would refuse to start. Lengthen the deadline or shorten the retry period.
lease-doubt-short_lease = The holder will give up its lease before it can renew it. Lengthen "lease_duration" and "renew_deadline", or shorten "retry_period".
lease-doubt-needs_patroni = "ttl", "loop_wait" and "retry_timeout" are Patroni's settings, but this run doesn't use Patroni's retry policy. Use the "patroni" preset to get Patroni's behavior.
lease-doubt-needs_consul = "session_ttl" is Consul's setting, but this run doesn't use Consul's retry policy. Use the "consul" preset to get Consul's behavior.
lease-doubt-needs_compare_wal = "synchronous_mode", "failsafe_mode" and "failover_priority" have no effect without "compare_wal". Use the "patroni" preset.
lease-doubt-needs_synchronous_mode = "synchronous_mode_strict" has no effect without "synchronous_mode" and the "patroni" preset.
lease-doubt-patroni_adjusts = Patroni would adjust these timeouts, and so does the simulation. "ttl" must be at least 20 s, "loop_wait" at least 1 s and "retry_timeout" at least 3 s. "loop_wait" plus twice "retry_timeout" must not exceed "ttl".
# Rule numbers that the "Why?" panel cites. Do not translate.
lease-rule_on-winning = L-3
lease-rule_on-running = L-3
lease-rule_on-staying = L-5
# The name of this algorithm's counterpart to a term, and the preposition before it: "with lease 3".
lease-term = lease
lease-term-held = with
lease-event-follows = { $at } learns that { $leader } holds the lease.
lease-algorithm-only_a_pause = A paused leader can't step down. What happens to its next write?
lease-algorithm-assumes = Leases assume that clocks run at about the same rate and that the holder is never paused. The lease service is simulated as a single server.
lease-headline-waits = { $node } will be the next to check the lease, in { $span }.
lease-headline-before = Each candidate reads the lease record and tries to acquire the lease if it is free.

## Patroni's headline

lease-preset_title-patroni = Patroni
lease-property-leases_do_not_overlap-violated-database = { $a } and { $b } both acted as primary at the same time.

## Messages

lease-message-get = lease read
lease-message-get-sent = { $from } reads the lease record.
lease-message-get-delivered = The lease service ({ $to }) receives { $from }'s request for the lease record.
lease-message-put = compare-and-set
lease-message-put-sent = { $from } sends a compare-and-set request to write version { $version } of the lease record.
lease-message-put-delivered = The lease service ({ $to }) receives { $from }'s compare-and-set request to write version { $version }.
lease-message-record = lease record
lease-message-record-sent = The lease service ({ $from }) sends version { $version } of the lease record to { $to }.
lease-message-record-delivered = { $to } receives version { $version } of the lease record.
lease-message-done = compare-and-set reply
lease-message-done-sent = The lease service ({ $from }) confirms to { $to } that version { $version } was written.
lease-message-done-delivered = { $to } learns that its write of version { $version } succeeded.
lease-message-conflict = conflict error
lease-message-conflict-sent = The lease service ({ $from }) rejects { $to }'s write because the record is at version { $version }.
lease-message-conflict-delivered = { $to } learns that its write was rejected because the record had already changed.
lease-message-get_status = status request
lease-message-get_status-sent = { $from } asks { $to } for its status.
lease-message-get_status-delivered = { $to } receives { $from }'s status request.
lease-message-member_status = status
lease-message-member_status-sent = { $from } tells { $to } that its lag is { $lag } bytes.
lease-message-member_status-delivered = { $to } learns that { $from }'s lag is { $lag } bytes.

## Timers

lease-timer-poll = retry timer
lease-timer-poll-fired = { $at } is due to check or renew the lease.
lease-timer-deadline = renew deadline
lease-timer-deadline-fired = { $at } fails to renew the lease before the deadline.
lease-timer-expiry = lease timer
lease-timer-expiry-fired = The lease expires because it was not renewed in time.
lease-timer-status = status timeout
lease-timer-status-fired = { $at } stops waiting for status replies.
lease-timer-demotion = demotion timer
lease-timer-demotion-fired = PostgreSQL on { $at } no longer runs as a primary.

## Roles

lease-value-waits = waiting
lease-event-booted_again = { $at } restarts.
lease-title-holder = holder
lease-title-in_jeopardy = holder in jeopardy
lease-title-candidate = candidate
lease-title-service = service
lease-button-transfer = Switch over
lease-button-transfer-whom = Switch over from { $who }

## Events

# Omits the lease number, because "a candidate with lease 1" would imply that the candidate holds the lease.
lease-event-became =
    { $title ->
        [follower] { $at } becomes a follower.
        [candidate] { $at } becomes a candidate.
        [holder] { $at } becomes the lease holder.
        [service] { $at } starts acting as the lease service.
       *[other] { $at } is now { $title }.
    }
lease-report-took_lease = { $at } acquires lease { $n0 }.
lease-report-lost_lease = { $at } no longer holds the lease.
lease-report-in_jeopardy = { $at } cannot tell whether it still holds the lease, so it waits for the service to respond.
lease-report-ended_lease = The lease service ({ $at }) marks N{ $n0 }'s lease as expired.
lease-event-in_jeopardy = { $at }'s session is in jeopardy, so it stops working.
lease-report-chose_standby = { $at } records N{ $n0 } as its synchronous standby.
lease-report-has_no_standby = { $at } continues without a synchronous standby.
lease-report-has_no_replica = { $at } has no replica left, so strict mode blocks its commits.
lease-report-standby_acknowledged = { $at }'s synchronous standby acknowledges a write.
lease-report-in_failsafe = { $at } remains the primary in failsafe mode, because every member answered.

## Reasons
## Clauses without a final period that are embedded in other sentences. "It" is the node that acted.

lease-reason-not_asked_for = it was not expecting this message
lease-reason-version_has_moved = the record has changed since the sender read it
lease-reason-lease_is_held = the lease is still held
lease-reason-lock_delay = the lease has expired, but the lock delay has not yet passed
lease-reason-lags_too_far = its data lags too far behind the previous holder's
lease-reason-has_nofailover = it is tagged nofailover
lease-reason-not_in_failsafe_list = it is not on the failsafe list
lease-reason-has_no_data = its data directory is empty
lease-reason-is_demoting = its database is still shutting down
lease-reason-no_switchover_candidate = a switchover needs a reachable replica that can be promoted
lease-reason-is_already_primary = it is already the primary
lease-reason-successor_is_not_standby = in synchronous mode, only the synchronous standby can take over
lease-reason-successor_is_unfit = the candidate is unreachable or can't be promoted
lease-reason-another_was_named = the switchover names another replica
lease-reason-has_not_reached_service = it has not reached the lease service since it started
lease-reason-not_synchronous = it is not the synchronous standby
lease-reason-another_is_ahead = another replica has more WAL
lease-reason-another_has_priority = another replica has as much WAL and a higher failover_priority
lease-reason-primary_is_alive = the primary is still running
lease-reason-failsafe_failed = the lease was not renewed in time, and not every replica confirmed the primary
lease-reason-primary_is_in_failsafe = the primary is running without the lease in failsafe mode
lease-reason-older_record = it has already seen a newer version of the record
lease-reason-old_answer = the reply belongs to an earlier request
lease-reason-answered_too_late = the reply arrived so late that the lease may have expired
lease-reason-another_holds_it = it no longer holds the lease
lease-reason-not_renewed_in_time = the lease was not renewed in time
lease-reason-tries_until_its_deadline = it no longer holds the lease, but keeps trying to renew until its deadline
lease-reason-holds_no_lease = it does not hold the lease
lease-reason-ordered_to = it was told to step down
lease-reason-keeps_no_values = data is kept in the store, not on the candidates
lease-reason-is_read_only = its database is read-only
lease-reason-outcome_unknown = it stopped being the primary before its standby had acknowledged the write
lease-reason-reads_not_simulated = reads from the database are not simulated
lease-reason-nothing_to_do = there is nothing to do
lease-reason-somebody_is_paused = a node is paused or has only just resumed
lease-reason-clocks_differ_too_much = clock drift exceeds the lease's safety margin
lease-reason-holders_give_up_too_late = with these settings, a holder steps down only after its lease has expired
lease-reason-renewal_was_slow = the reply to the last renewal took longer than the lease's safety margin

## Node state

lease-row-holder = Holder
lease-row-transitions = Lease transitions
lease-row-version = Version
lease-row-seen_at = Last change observed (ms, local clock)

## Safety properties

lease-property-leases_do_not_overlap = Mutual exclusion
lease-property-leases_do_not_overlap-violated = { $a } and { $b } both considered themselves the leader at the same time.
lease-property-every_holder_has_its_number = Each new holder increments the lease number
lease-headline-every_holder_has_its_number = The lease number didn't increase
lease-property-every_holder_has_its_number-violated = The holder changed, but the lease number went from { $n1 } to { $n0 }.
lease-property-one_holder_even_if_paused = Mutual exclusion during pauses
lease-property-one_holder_even_if_paused-violated = A paused holder cannot notice that its lease has expired.

## Settings

lease-setting-lease_duration = Lease duration
lease-setting-renew_deadline = Renew deadline
lease-setting-retry_period = Retry period
lease-setting-jitter = Jitter (%)
lease-setting-lock_delay = Lock delay
lease-setting-release = Release on resignation
lease-setting-sequencer = Sequencer
lease-setting-knows_itself = Keep identity on restart
lease-setting-renews_in_rounds = Renew in rounds
lease-setting-service_ends_leases = Server-side expiry
lease-setting-grace = Grace period
lease-setting-lag = Replication lag (bytes)
lease-setting-maximum_lag = Maximum lag (bytes)
lease-setting-retry_policy = Retry policy
lease-choice-next_poll = At the next poll, ignoring late replies
lease-choice-client_go = Kubernetes (client-go)
lease-choice-patroni = Patroni
lease-choice-session = Session (Consul, Chubby)
lease-setting-ttl = Patroni: ttl
lease-setting-loop_wait = Patroni: loop_wait
lease-setting-retry_timeout = Patroni: retry_timeout
lease-setting-maximum_lag_on_failover = Patroni: maximum_lag_on_failover
lease-setting-session_ttl = Consul: session TTL
lease-setting-lock_retry_time = Lock retry time
lease-setting-compare_wal = Compare WAL positions
lease-setting-synchronous_mode = Patroni: synchronous_mode
lease-setting-synchronous_mode_strict = Patroni: synchronous_mode_strict
lease-setting-failsafe_mode = Patroni: failsafe_mode
lease-setting-failover_priority = Patroni: failover_priority
lease-setting-nofailover = Patroni: nofailover
lease-setting-pause_in_jeopardy = Pause in jeopardy
lease-setting-wal_sender_timeout = PostgreSQL: wal_sender_timeout
lease-setting-wal_rate = WAL rate (bytes/s)
lease-setting-use_pg_rewind = Patroni: use_pg_rewind
lease-preset-quick = Fast (demo)
lease-preset-kubernetes = Kubernetes (15, 10, 2 s)
lease-preset-patroni = Patroni (30, 10, 10 s)
lease-preset-consul = Consul lock
lease-preset-chubby = Chubby client

## Rules that can be disabled
## "without" describes the behavior when the rule is disabled, and "for" describes what the rule ensures.

lease-without-last_writer_wins = The service accepts every write without checking the record's version.
lease-for-last_writer_wins = When several candidates race for a free lease, only one acquires it.
lease-without-take_what_is_held = A candidate takes over without waiting for the current lease to expire.
lease-for-take_what_is_held = A valid lease cannot be taken from its holder.
lease-without-count_from_the_answer = The holder starts the renew deadline timer when the reply arrives, not when the request is sent.
lease-for-count_from_the_answer = The holder steps down before another candidate can take over.
lease-without-never_give_up = A holder that cannot renew its lease keeps acting as leader.
lease-for-never_give_up = A holder that cannot renew its lease steps down before its successor takes over.
