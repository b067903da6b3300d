### Text that only dialogs, panels and reports show. Embeds don't load it.

## What each Raft rule that can be disabled ensures

raft-for-forget_vote = A restarted server never votes twice in the same term.
raft-for-vote_before_writing = A vote that has been counted survives a crash of the voter.
raft-for-no_log_check = A server that is missing committed entries can't be elected.
raft-for-compare_length_only = A longer log never counts as more up to date if its last entry has an older term.
raft-for-count_old_terms = A later leader never overwrites a committed entry.
raft-for-plurality = Only one side of a network partition can elect a leader.
raft-for-accept_stale_append = A delayed message from a stale leader never removes committed entries.
raft-for-truncate_always = A delayed AppendEntries never removes matching entries.
raft-for-commit_to_own_end = A follower never applies an uncommitted entry.
raft-for-count_stale_votes = A delayed vote from an earlier term can't elect a second leader.
raft-for-count_duplicates = A duplicated vote can't elect a second leader.
raft-for-cling_to_office = A stale leader steps down as soon as it sees a higher term.
raft-for-no_noop = A new leader knows which entries are committed before it serves a read.
raft-for-restart_timer_anyway = A candidate with an outdated log doesn't delay the election of an up-to-date server.
raft-for-silent_to_stale_leader = A server with a higher term can rejoin the cluster.
raft-for-no_force = During a leadership transfer, followers vote for the target even though the leader is healthy.
raft-for-silent_to_low_pre_vote = The server with the most up-to-date log learns the current term, so it can win an election.
raft-for-lead_before_writing = A server that crashes and restarts can't be elected twice in the same term.
raft-for-changes_overlap = Any two quorums overlap, even during a membership change.
raft-for-change_in_old_term = An earlier leader's unfinished membership change can't cause data loss.
raft-for-count_the_removed = A departing leader needs a majority of the remaining members to commit.
raft-for-new_majority_alone = Servers that still use the old configuration can't elect a separate leader.
raft-for-deaf_while_loading = A slow snapshot installation doesn't trigger an election.
raft-for-members_once_committed = A restarted server requests votes from the current members rather than from an outdated set of members.
raft-for-cut_uncommitted = A snapshot never includes entries that could still be overwritten.
raft-for-answer_before_applied = A follower read reflects every write that completed before the read began.

## The setup dialog

cluster-patroni = Patroni
cluster-patroni-summary = PostgreSQL failover with etcd
cluster-patroni-open-summary = Regions, etcd members, lag and synchronous mode
cluster-members = Members of the coordination service
cluster-members-named = Members of { $service }
cluster-members-in = Members in { $region }
cluster-lag = Lag (bytes)
cluster-patroni-hint = Without synchronous_mode, the replica with the least lag takes over, and failover_priority breaks a tie. With it, Patroni picks the replica with the least lag as the standby, which then catches up.
cluster-region-failures = If a region fails
cluster-id = ID
cluster-ids-hint = The highest ID wins. The IDs can be in any order, such as 7, 90, 3 and 25.
cluster-id-taken = { $node } already has this ID. Two nodes with the same ID could both win.
cluster-names-are-not-ids = The numbers in the names are not IDs, so the last node ranks highest. To use them as IDs, enter { $ids } in the ID column.
cluster-log = Log
cluster-log-empty = empty
cluster-logs-hint = Enter the term of each entry in each Raft node's log, such as 1 1 2 4. Conclave checks Log Matching, but not whether each past leader could have won.
exam-down = Down
exam-ask = Show the question
exam-no-entries = Enter at least one log entry.
exam-all-down = At least one node must be running.
cluster-log-invalid = Enter terms from 1 to { $max }, separated by spaces or commas, such as 1 1 2 4.
cluster-log-decreases = Terms never decrease in a log, but entry { $index } has term { $term } after term { $previous }.
cluster-log-too-long = Enter at most { $max } entries.
cluster-log-removes-script = Starting with other logs removes this scenario's script and captions.

## What the loss of a region means

region-loss-service =
    { $total ->
        [one] The service would stop, because its only member is here.
       *[other] The service would lose its majority, because this region has { $count } of its { $total } members.
    }
region-loss-failsafe = The service would lose its majority. The primary continues in failsafe mode, but can't fail over.
region-loss-once-healthy = This assumes that the other regions are healthy.
region-loss-min-isr = Without this region, fewer than { $minimum } replicas (min.insync.replicas) remain, so writes would fail.
region-loss-standby = Only the synchronous standby, { $node }, can take over, and it is here too.
region-loss-no-candidate = No replica in another region may be promoted.
region-loss-primary-stays = { $node } remains the primary.
region-loss-commits-wait = { $node } remains the primary, but commits wait until Patroni replaces or drops the synchronous standby, { $standby }.
region-loss-standby-takes-over = The synchronous standby, { $node }, takes over and has every acknowledged write.
region-loss-takeover =
    { $count ->
        [one] { $nodes } takes over.
       *[other] { $nodes } are equally good candidates, and the first to claim the leader key takes over.
    }
region-loss-asynchronous = Writes that haven't been replicated yet are lost.
region-loss-lag = It is { $lag } behind, so acknowledged writes are lost.
region-service-unplaced = The service is in no region and is assumed to stay up.
region-service-placed =
    { $total ->
        [one] The service has a single member: { $shares }.
       *[other] The service needs a majority of its { $total } members: { $shares }.
    }
region-service-share = { $count } in { $region }
region-service-elsewhere = { $count } elsewhere, assumed to stay up

## Lease rules

rule-l1 = Every candidate polls the lease record, and the holder renews the lease periodically.
rule-l1-source = Kubernetes leader election
rule-l2 = A candidate uses its own clock to measure how long ago it last saw the record change. The candidate ignores the timestamp in the record.
rule-l2-source = Kubernetes leader election
rule-l3 = Any candidate may acquire a lease that has not been renewed for its full duration. The first compare-and-set wins.
rule-l3-source = Kubernetes leader election
rule-l4 = The holder renews the lease by writing the next version of the record.
rule-l4-source = Kubernetes leader election (renewal); Conclave itself (the deadline)
rule-l5 = A holder that misses its renew deadline steps down before another candidate can acquire the lease.
rule-l5-source = Kubernetes leader election
rule-l6 = A holder that resigns clears the record, so that other candidates do not have to wait for the lease to expire.
rule-l6-source = Kubernetes leader election
rule-l7 = An expired lease cannot be acquired until the lock delay has passed.
rule-l7-source = Chubby paper, §2.4; Consul sessions
rule-l8 = A holder whose lease may have expired remains leader for a grace period, in case the service was only briefly unavailable.
rule-l8-source = Chubby paper, §2.8
rule-l9 = With server-side expiry, the service notifies the waiting candidates as soon as a lease expires.
rule-l9-source = Consul sessions; Patroni on etcd; Chubby paper, §2.8
rule-l10 = If a maximum lag is configured, a candidate whose replication lag exceeds that limit does not acquire the lease.
rule-l10-source = Patroni, ha.py
rule-l11 = A Patroni replica yields to any replica that answers it and has more WAL, or as much WAL and a higher priority.
rule-l11-source = Patroni, ha.py
rule-l12 = In synchronous mode, the only replica that may acquire the lease is the synchronous standby on record.
rule-l12-source = Patroni, ha.py
rule-l13 = In failsafe mode, a primary that cannot renew its lease keeps running as long as all other members answer it.
rule-l13-source = Patroni, ha.py
rule-l14 = Each Patroni agent keeps a member key alive in the service. A node whose key has expired is not chosen as the standby. A replica that is about to acquire a free lease first compares WAL positions with the members that it saw while the lease was last held, even if their keys have expired since.
rule-l14-source = Patroni, ha.py
rule-l15 = A replica receives WAL only while it streams from the primary. A node without data releases the lease, and can't be promoted until its agent has cloned the primary's database.
rule-l15-source = Patroni, ha.py
rule-l16 = A node that has WAL that the primary lacks cannot follow that primary until it is rewound, but it can still be promoted.
rule-l16-source = Patroni, ha.py
rule-l17 = Demotion takes time. A primary that loses its lease accepts writes until it has stopped, whereas a switchover stops it before the lease is released.
rule-l17-source = Patroni, ha.py
rule-l18 = A Patroni agent answers no requests until it has reached the service for the first time since it started.
rule-l18-source = Patroni's startup

## Lease settings

lease-setting-lease_duration-hint = How long the lease lasts without a renewal, before another candidate may acquire it.
lease-setting-renew_deadline-hint = The holder steps down if it cannot renew within this time. The deadline must be shorter than the lease duration.
lease-setting-retry_period-hint = How often the holder renews the lease, and how often the other candidates check it.
lease-setting-jitter-hint = The maximum random delay added between lease checks, as a percentage of the retry period. The delay keeps the candidates' requests from all arriving at once.
lease-setting-lock_delay-hint = How long candidates must wait before acquiring an expired lease. The delay allows the old holder's in-flight writes to arrive first.
lease-setting-release-hint = A holder that resigns clears the lease record.
lease-setting-sequencer-hint = The holder sends its lease number with every write as a fencing token. Turning fencing on has the same effect.
lease-setting-knows_itself-hint = When this is off, a restarted process gets a new identity and must wait for its previous lease to expire.
lease-setting-renews_in_rounds-hint = The renew deadline timer is reset at the start of each round of renewal attempts. The holder steps down only when a whole round fails.
lease-setting-service_ends_leases-hint = The service expires leases and notifies the waiting candidates. When this is off, each candidate relies on its own clock.
lease-setting-grace-hint = How long a holder remains leader when its lease may have expired. This lets it survive a brief outage of the lease service.
lease-setting-lag-hint = How far a node's data lags behind that of the previous lease holder.
lease-setting-maximum_lag-hint = A node that lags by more than this many bytes does not acquire the lease. Set to 0 for no limit.
lease-setting-retry_policy-hint = Which client's rules decide when the holder retries an unanswered renewal, and whether a late reply counts. Patroni and session clients retry every second.
lease-setting-ttl-hint = How long the leader key lasts without a renewal. Set to 0 to use the lease duration.
lease-setting-loop_wait-hint = How often the primary renews the leader key. Set to 0 to use the retry period.
lease-setting-retry_timeout-hint = How long the primary retries a renewal before it demotes itself. Set to 0 to use the renew deadline minus the retry period.
lease-setting-maximum_lag_on_failover-hint = A replica that lags by more than this many bytes isn't promoted, and 0 allows no lag. While this has Patroni's default of 1048576, maximum_lag applies instead.
lease-setting-session_ttl-hint = The holder renews after half of this time and gives up after all of it. The service waits twice as long. Set to 0 to use the lease duration, renew deadline and retry period.
lease-setting-lock_retry_time-hint = How soon a candidate tries again after the lock delay has blocked it. Set to 0 to wait for the next poll.
lease-setting-compare_wal-hint = Each node is a Patroni agent with a database. Before it acquires the lease, a replica asks the others for their WAL position and yields to one that is ahead.
lease-setting-synchronous_mode-hint = Commits wait for one synchronous standby, and no other replica can be promoted.
lease-setting-synchronous_mode_strict-hint = In synchronous mode, commits block while no replica is streaming. When this is off, the primary continues alone.
lease-setting-failsafe_mode-hint = A primary that can't reach the service keeps running as long as every member answers it.
lease-setting-failover_priority-hint = Of two replicas with the same lag, the one with the higher priority is promoted. A replica with priority 0 never is.
lease-setting-nofailover-hint = The node is never promoted.
lease-setting-pause_in_jeopardy-hint = A holder starts no work during its grace period, and continues once a renewal succeeds.
lease-setting-wal_sender_timeout-hint = How long the primary keeps a silent replication connection open. Set to 0 for no limit.
lease-setting-wal_rate-hint = How fast the primary writes WAL, and so how fast a replica falls behind while it isn't streaming.
lease-setting-use_pg_rewind-hint = A node whose timeline has diverged discards its extra WAL, so that it can follow the new primary.

## Who can be elected, and the outcomes of Figure 8

hint-who-can-win = Who can be elected? Choose a candidate to see how the others vote.
hint-candidates = Candidates
hint-show-answers = Show answers
hint-hide-answers = Hide answers
hint-print-handout = Print a handout
hint-edit-logs = Edit logs
hint-outcomes = Continue from (c) with
hint-outcome-d = (d) overwritten
hint-outcome-e = (e) committed
log-question-create = Print a handout: who can be elected?
