### Kafka: a controller appoints the partition leader from the in-sync replicas (ISR).

## Rules

rule-a1 = Brokers send heartbeats to the controller. The controller tells them the current leader and in-sync replicas (ISR).
rule-a1-source = Kafka, BrokerHeartbeatManager (heartbeats); Conclave itself (the reply)
rule-a2 = A broker that sends no heartbeat within the session timeout is considered dead. The controller removes the broker from the ISR, but keeps the last member unless it tracks eligible leader replicas (ELR).
rule-a2-source = Kafka, ReplicationControlManager
rule-a3 = The controller appoints the first broker in the replica list that is alive and in the ISR, and increments the leader epoch.
rule-a3-source = Kafka, PartitionChangeBuilder
rule-a4 = If no ISR or ELR member is alive and unclean leader election is enabled, any live broker can become leader. Any records missing from that broker's log are lost.
rule-a4-source = Kafka, PartitionChangeBuilder
rule-a5 = If unclean leader election is disabled, the partition has no leader until an ISR or ELR member comes back, or the last known leader if both sets are empty (A-13).
rule-a5-source = Kafka, PartitionChangeBuilder
rule-a6 = Only the controller changes the ISR. It accepts an AlterPartition request only from a leader that has seen the latest partition state.
rule-a6-source = Kafka, Partition
rule-a7 = Brokers ignore outdated partition state. They also ignore messages from an earlier controller.
rule-a7-source = Kafka, ReplicaManager
rule-a8 = A broker rejects a Fetch request that carries an older leader epoch, including one that is still waiting for records when the epoch ends.
rule-a8-source = Kafka, Partition; Kafka, DelayedFetch
rule-a9 = Followers fetch records from the leader. A record is committed once every ISR member has it, provided that the ISR meets the minimum size.
rule-a9-source = Kafka, Partition
rule-a10 = If a follower's log diverges from the leader's, the follower truncates its log where the leader epochs first differ, never at the high watermark.
rule-a10-source = Kafka, AbstractFetcherThread
rule-a11 = In a controlled shutdown, the controller moves leadership away from a broker and removes it from the ISR before the broker stops.
rule-a11-source = Kafka, BrokerHeartbeatManager; Kafka, ReplicationControlManager
rule-a12 = A broker that leaves the ISR becomes an eligible leader replica (ELR) if the remaining ISR is below its minimum size. If the ISR is empty, the controller appoints the first live ELR member.
rule-a12-source = Kafka, Eligible Leader Replicas
rule-a13 = A broker that restarts after a crash leaves the ELR. If the ISR and the ELR are both empty, the controller appoints the last known leader.
rule-a13-source = Kafka, Eligible Leader Replicas; Kafka, ReplicationControlManager

## Overview

appointed-doubt-late_heartbeat = "session_timeout" is not longer than "heartbeat", so the controller will keep declaring healthy brokers dead and replacing the leader. Set "session_timeout" to several times the heartbeat interval.
# Rule numbers that the "Why?" panel cites. Do not translate.
appointed-rule_on-winning = A-3
appointed-rule_on-running = A-3
appointed-rule_on-staying = A-7
appointed-rule_on-committing = A-9
# The name of this algorithm's counterpart to a term.
appointed-term = epoch
appointed-algorithm-shared_timeout = The controller applies the same session timeout to every broker.
appointed-algorithm-assumes = A controller appoints the leader. The controller's own election is not simulated, and a restarted controller counts as a new one.
appointed-headline-waits = The controller can appoint a broker once it receives its heartbeats.
appointed-headline-before = The controller appoints a leader from the in-sync replicas (ISR).

## Messages

appointed-message-beat = BrokerHeartbeat
appointed-message-beat-sent = { $from } sends a heartbeat to the controller.
appointed-message-beat-delivered = The controller receives a heartbeat from { $from }.
appointed-message-state = leader and ISR update
appointed-message-state-sent = The controller ({ $from }) tells { $to } that N{ $leader } is the leader in epoch { $epoch }.
appointed-message-state-delivered = { $to } learns from the controller that N{ $leader } is the leader in epoch { $epoch }.
appointed-message-state-sent-without = The controller ({ $from }) tells { $to } that the partition has no leader.
appointed-message-state-delivered-without = { $to } learns that the partition has no leader.
appointed-message-alter_isr = AlterPartition
appointed-message-alter_isr-sent = { $from } sends AlterPartition to the controller, requesting a change to the ISR.
appointed-message-alter_isr-delivered = The controller receives AlterPartition from { $from }.
appointed-message-fetch = Fetch request
appointed-message-fetch-sent = { $from } sends a Fetch request to { $to }, starting at offset { $offset }.
appointed-message-fetch-delivered = { $to } receives a Fetch request showing that { $from } has every record before offset { $offset }.
appointed-message-records = Fetch response
appointed-message-records-sent =
    { $count ->
        [one] { $from } sends { $to } a Fetch response with { $count } record.
       *[other] { $from } sends { $to } a Fetch response with { $count } records.
    }
appointed-message-records-delivered =
    { $count ->
        [one] { $to } receives { $count } record from { $from }.
       *[other] { $to } receives { $count } records from { $from }.
    }
appointed-message-diverged = Fetch response (diverging epoch)
appointed-message-diverged-sent = { $from } tells { $to } that their logs diverge at offset { $offset }.
appointed-message-diverged-delivered = { $to } learns that it must truncate its log at offset { $offset }.
appointed-message-fenced = Fetch response (fenced epoch)
appointed-message-fenced-sent = { $from } rejects { $to }'s Fetch request as stale, because the leader epoch is now { $epoch }.
appointed-message-fenced-delivered = { $to } learns that the leader epoch is now { $epoch }.

## Timers

# Brokers use this timer to send heartbeats, and the controller uses it to expire sessions.
appointed-timer-beat = heartbeat timer
appointed-timer-beat-fired =
    { $at ->
        [S1] The controller ({ $at }) checks for expired broker sessions.
       *[other] { $at } is due to send its next heartbeat.
    }
appointed-timer-fetch = fetch timer
appointed-timer-fetch-fired = A Fetch request times out at { $at } with no new records.
appointed-timer-lag = lag check timer
appointed-timer-lag-fired = { $at } checks for lagging followers.
appointed-timer-balance = leader rebalance timer
appointed-timer-balance-fired = The controller checks whether the preferred replica can become leader again.

## Roles

appointed-title-leader = leader
appointed-title-in_sync = in sync
appointed-title-eligible = eligible (ELR)
appointed-title-out_of_sync = out of sync
appointed-title-controller = controller

## Events

# Says nothing about durability, which depends on the settings.
appointed-event-written = { $at } acknowledges the write (record { $index }).
appointed-report-appointed = The controller appoints N{ $n0 } as leader in epoch { $n1 }.
appointed-report-appointed_nobody = The controller finds no eligible broker, so epoch { $n0 } has no leader.
appointed-report-appointed_uncleanly = No ISR member is alive, so an unclean election makes N{ $n0 } leader in epoch { $n1 }, even though that broker may lack committed records.
appointed-report-recognized_retry = { $at } already has this record at offset { $n0 }, so it doesn't append it again.
appointed-report-appointed_from_elr = The ISR is empty, so N{ $n0 }, an eligible leader replica (ELR), becomes leader in epoch { $n1 }.
appointed-report-appointed_last_known = The ISR and the ELR are both empty, so N{ $n0 }, the last known leader, becomes leader in epoch { $n1 }.
appointed-report-left_elr = The controller removes N{ $n0 } from the ELR, because a broker can lose unflushed records in a crash.
appointed-report-epoch_raised = { $at } moves to epoch { $n0 }, because a dead follower has left the ISR. The leader stays the same.
appointed-report-leads = { $at } receives its appointment for epoch { $n0 } from the controller.
appointed-report-leads_no_more = { $at } is no longer the leader.
appointed-report-requested_shutdown = { $at } asks the controller for a controlled shutdown.
appointed-report-shut_down = { $at } completes its controlled shutdown.
appointed-report-started_again = { $at } starts again after its controlled shutdown.
appointed-report-truncated =
    { $n0 ->
        [one] { $at } truncates { $n0 } record from its log.
       *[other] { $at } truncates { $n0 } records from its log.
    }

## Reasons
## Clauses without a final period that are embedded in other sentences. "It" is the node that acted.

appointed-reason-not_for_the_controller = the controller does not handle this type of message
appointed-reason-decided_otherwise_since = the partition state has changed since the request was sent
appointed-reason-a_member_is_dead = the proposed ISR includes a dead broker
appointed-reason-its_earlier_life_is_registered = the broker's session from before the crash has not expired yet
appointed-reason-meant_for_an_earlier_life = the message belongs to the broker's session from before the crash
appointed-reason-leads_already = that broker is already the leader
appointed-reason-nobody_in_sync_lives = no in-sync replica is available
appointed-reason-not_asked_for = it was not expecting this message
appointed-reason-epoch_is_over = the leader epoch is stale
appointed-reason-epoch_not_known_yet = it is not the leader in that epoch or has not yet learned of its appointment
appointed-reason-not_the_controller = it is not the controller
appointed-reason-older_decision = it already has newer partition state
appointed-reason-outcome_unknown = it is no longer the leader, so the write may or may not survive
appointed-reason-not_the_leader = it is not the leader
appointed-reason-too_few_in_sync = there are not enough in-sync replicas
appointed-reason-only_the_controller_appoints = only the controller can appoint a leader
appointed-reason-unsupported_by_controller = the controller doesn't support this command
appointed-reason-is_shutting_down = it has already begun a controlled shutdown
appointed-reason-has_shut_down = it has shut down
appointed-reason-appointed_out_of_sync = an unclean election made an out-of-sync replica the leader
appointed-reason-answered_by_the_leader_alone = the leader acknowledges writes without waiting for followers (acks=1)

## Node state

appointed-row-leader = Leader
appointed-row-epoch = Leader epoch
appointed-row-in_sync = ISR
appointed-row-elr = Eligible leader replicas (ELR)
appointed-row-min_insync = Minimum ISR size
appointed-row-last_leader = Last known leader
appointed-row-version = Partition epoch
appointed-row-commit = High watermark
appointed-row-log_in_memory = Log end offset
appointed-row-log = Log (epoch of each record)
appointed-row-controller_epoch = Controller epoch
appointed-row-unclean = Unclean elections

## Safety properties

appointed-property-one_leader_per_epoch = One leader per epoch
appointed-property-one_leader_per_epoch-violated = { $a } and { $b } were both leaders in epoch { $n0 }.
appointed-property-nothing_committed_is_lost = Committed records are never lost
appointed-headline-nothing_committed_is_lost = A committed record was lost
appointed-property-nothing_committed_is_lost-violated = { $a } became leader in epoch { $n1 } without committed record { $n0 }.
appointed-property-answered_writes_are_committed = Acknowledged writes are committed
appointed-headline-answered_writes_are_committed = An uncommitted write was acknowledged
appointed-property-answered_writes_are_committed-violated = { $a } acknowledged record { $n1 } to a client before the record was committed.
appointed-property-one_believes_it_leads = Only one broker acts as leader
appointed-property-one_believes_it_leads-violated = An isolated broker does not find out that it has been replaced.

## Settings

appointed-setting-session_timeout = Session timeout
appointed-setting-session_timeout-hint = The controller considers a broker dead after this long without a heartbeat.
appointed-setting-beat = Heartbeat interval
appointed-setting-beat-hint = How often brokers send heartbeats.
appointed-setting-lag_time = Maximum replica lag
appointed-setting-lag_time-hint = A follower that lags for this long is removed from the ISR. The leader checks for lagging followers only twice per period, so removal can take up to 50% longer.
appointed-setting-fetch_wait = Maximum fetch wait
appointed-setting-fetch_wait-hint = The leader answers a Fetch request as soon as new records are available, or after this much time if none arrive.
appointed-setting-min_insync = Minimum ISR size
appointed-setting-min_insync-hint = Writes with acks=all are rejected when the ISR is smaller than this value (min.insync.replicas).
appointed-setting-acks_all = Wait for the ISR (acks=all)
appointed-setting-acks_all-hint = When this is off, the leader acknowledges writes without waiting for followers, so acknowledged writes can be lost.
appointed-setting-unclean = Unclean leader election
appointed-setting-unclean-hint = If no ISR member is alive, the controller appoints an out-of-sync replica. The partition stays available, but records are lost.
appointed-setting-preferred = Preferred leader election
appointed-setting-preferred-hint = Leadership returns to the preferred replica (the first broker) once that replica rejoins the ISR.
appointed-setting-balance_every = Leader rebalance interval
appointed-setting-balance_every-hint = How often the controller checks whether it can move leadership back to the preferred replica.
appointed-setting-through_zookeeper = ZooKeeper sessions
appointed-setting-through_zookeeper-hint = Brokers send their heartbeats to ZooKeeper, which expires sessions only once per tick (every 3 s).
appointed-setting-checkpoint_interval = High watermark checkpoint interval
appointed-setting-checkpoint_interval-hint = How often a broker saves its high watermark, so that committed records are still readable after a restart. Set to 0 to never save it.
appointed-setting-controlled_shutdown = Controlled shutdown
appointed-setting-controlled_shutdown-hint = A broker that is told to step down hands over leadership and leaves the ISR. It rejoins after one session timeout.
appointed-setting-elr = Eligible leader replicas (ELR)
appointed-setting-elr-hint = Brokers whose departure leaves the ISR below its minimum size still have every committed record, so they can lead if the ISR is empty. Use it with a minimum ISR size of 2 or more.
appointed-preset-quick = Fast (demo)
appointed-preset-kraft = Kafka 3.9 with KRaft (one controller)
appointed-preset-kafka_zookeeper = Kafka with ZooKeeper
appointed-preset-kafka_4 = Kafka 4.1 with ELR (one controller)

## Rules that can be disabled
## "without" describes the behavior when the rule is disabled, and "for" describes what the rule ensures.

appointed-without-same_epoch = A new leader keeps the previous leader's epoch.
appointed-for-same_epoch = Brokers can tell the old leader's messages from the new leader's.
appointed-without-commit_alone = A record counts as committed as soon as the leader has it.
appointed-for-commit_alone = Acknowledged writes survive a leader failure.
appointed-without-no_truncation = A follower whose log has diverged keeps its conflicting records.
appointed-for-no_truncation = Every ISR member has the same committed records.
appointed-without-anybody_is_in_sync = Every live broker counts as in sync.
appointed-for-anybody_is_in_sync = A broker that missed the latest writes cannot become leader.
