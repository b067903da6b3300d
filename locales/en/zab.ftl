### Zab vocabulary.

## Server states and phases

zab-term = epoch
zab-step_down-too_few_followers_in_sync = it lost its quorum of followers
zab-title-looking = LOOKING
zab-title-following = FOLLOWING
zab-title-leading = LEADING
zab-title-observing = OBSERVING
zab-value-looking = LOOKING
zab-value-discovery = discovery
zab-value-synchronization = synchronization
zab-value-broadcast = broadcast
zab-value-diff = DIFF
zab-value-trunc = TRUNC
zab-value-snap = SNAP

## What a quorum meter counts, as in "2 of 5 matching votes, 3 needed"

zab-bench-same_votes = matching votes
zab-bench-promised = epoch acknowledgments
zab-bench-synced = synced servers

## Headlines, hints and actions

zab-algorithm-only_a_pause = A paused leader can't step down. What happens to its next write?
zab-algorithm-assumes = Zab assumes that connections are FIFO and that a majority of servers keep their data on disk.
zab-headline-runs = { $node } starts an election when its connection to the leader fails, or after another { $span } of silence.
zab-headline-before = The servers exchange votes until a quorum agrees on a leader.
zab-action-remove = demoted { $who } to an observer

## Rule numbers that explanations cite. Do not translate.

zab-rule_on-winning = Z-19
zab-rule_on-ranking = Z-1
zab-rule_on-staying = Z-23
zab-rule_on-committing = Z-22
zab-rule_on-running = Z-2

## Messages. A zxid is written as (epoch,counter).

zab-message-looking_vote = LOOKING notification
zab-message-looking_vote-sent = { $from } is LOOKING and notifies { $to } that it is voting for N{ $leader }.
zab-message-looking_vote-delivered = { $to } receives a notification that { $from } is voting for N{ $leader } in round { $round }.
zab-message-following_vote = FOLLOWING notification
zab-message-following_vote-sent = { $from } notifies { $to } that it is FOLLOWING N{ $leader }.
zab-message-following_vote-delivered = { $to } receives a notification that { $from } is FOLLOWING N{ $leader }.
zab-message-leading_vote = LEADING notification
zab-message-leading_vote-sent = { $from } notifies { $to } that it is LEADING.
zab-message-leading_vote-delivered = { $to } receives a LEADING notification directly from { $from }.
zab-message-follower_info = FOLLOWERINFO
zab-message-follower_info-sent = { $from } connects to { $to } and sends FOLLOWERINFO with accepted epoch { $epoch }.
zab-message-follower_info-delivered = { $to } receives FOLLOWERINFO from { $from } with accepted epoch { $epoch }.
zab-message-refused = connection refusal
zab-message-refused-sent = { $from } is not LEADING, so it refuses the connection from { $to }.
zab-message-refused-delivered = { $to }'s connection is refused because { $from } is not LEADING yet.
zab-message-leader_info = LEADERINFO
zab-message-leader_info-sent = { $from } sends LEADERINFO to { $to }, proposing epoch { $epoch }.
zab-message-leader_info-delivered = { $to } receives LEADERINFO, which proposes epoch { $epoch }.
zab-message-ack_epoch = ACKEPOCH
zab-message-ack_epoch-sent = { $from } accepts the new epoch and sends ACKEPOCH with its last zxid to { $to }.
zab-message-ack_epoch-delivered = { $to } receives ACKEPOCH from { $from }, whose last zxid is ({ $zxid_epoch },{ $zxid_counter }).
zab-message-diff = DIFF
zab-message-diff-sent = { $from } sends DIFF to { $to }, followed by any transactions that { $to } is missing.
zab-message-diff-delivered = { $to } receives DIFF and will catch up without a full snapshot.
zab-message-trunc = TRUNC
zab-message-trunc-sent = { $from } sends TRUNC, telling { $to } to discard all transactions after zxid ({ $zxid_epoch },{ $zxid_counter }).
zab-message-trunc-delivered = { $to } receives TRUNC and must discard all transactions after zxid ({ $zxid_epoch },{ $zxid_counter }).
zab-message-snap = SNAP
zab-message-snap-sent = { $from } sends SNAP to { $to } with a full snapshot of its state.
zab-message-snap-delivered = { $to } receives SNAP and replaces its state with { $from }'s snapshot.
zab-message-proposal = PROPOSAL
zab-message-proposal-sent = { $from } sends PROPOSAL to { $to } for zxid ({ $zxid_epoch },{ $zxid_counter }).
zab-message-proposal-delivered = { $to } receives PROPOSAL for zxid ({ $zxid_epoch },{ $zxid_counter }).
zab-message-commit = COMMIT
zab-message-commit-sent = { $from } sends COMMIT to { $to } for zxid ({ $zxid_epoch },{ $zxid_counter }).
zab-message-commit-delivered = { $to } receives COMMIT for zxid ({ $zxid_epoch },{ $zxid_counter }).
zab-message-inform = INFORM
zab-message-inform-sent = { $from } sends INFORM to observer { $to } with committed transaction ({ $zxid_epoch },{ $zxid_counter }).
zab-message-inform-delivered = { $to } receives INFORM with committed transaction ({ $zxid_epoch },{ $zxid_counter }).
zab-message-voters = configuration update
zab-message-voters-sent =
    { $count ->
        [one] { $from } tells { $to } that the ensemble now has { $count } voter.
       *[other] { $from } tells { $to } that the ensemble now has { $count } voters.
    }
zab-message-voters-delivered =
    { $count ->
        [one] { $to } learns that the ensemble now has { $count } voter.
       *[other] { $to } learns that the ensemble now has { $count } voters.
    }
zab-message-new_leader = NEWLEADER
zab-message-new_leader-sent = { $from } finishes sending its history to { $to } and sends NEWLEADER for epoch { $epoch }.
zab-message-new_leader-delivered = { $to } receives NEWLEADER for epoch { $epoch } and persists the leader's history.
zab-message-ack = ACK
zab-message-ack-sent = { $from } has persisted everything up to zxid ({ $zxid_epoch },{ $zxid_counter }) and sends ACK.
zab-message-ack-delivered = { $to } receives ACK from { $from } for zxid ({ $zxid_epoch },{ $zxid_counter }).
zab-message-up_to_date = UPTODATE
zab-message-up_to_date-sent = { $from } sends UPTODATE, telling { $to } to start serving clients.
zab-message-up_to_date-delivered = { $to } receives UPTODATE and starts serving clients.
zab-message-ping = PING
zab-message-ping-sent = { $from } sends PING to { $to }.
zab-message-ping-delivered = { $to } receives PING from { $from }.
zab-message-pong = PING reply
zab-message-pong-sent = { $from } replies to { $to }'s PING.
zab-message-pong-delivered = { $to } receives { $from }'s PING reply.
zab-message-request = REQUEST
zab-message-request-sent = { $from } forwards a client's write to { $to }.
zab-message-request-delivered = { $to } receives a client's write forwarded by { $from }.
zab-message-closed = disconnect notification
zab-message-closed-sent = { $from } closes its connection to { $to }.
zab-message-closed-delivered = { $to } detects that { $from } has closed the connection.

## Timers

zab-timer-resend = notification timeout
zab-timer-resend-fired = { $at } times out waiting for notifications and resends its vote.
zab-timer-settle = finalization timer
zab-timer-settle-fired = { $at } stops waiting for a better vote, because none has arrived.
zab-timer-tick = ping timer
zab-timer-tick-fired = { $at } pings its followers.
zab-timer-silence = leader timeout
zab-timer-silence-fired = { $at } times out waiting for its leader.
zab-timer-limit = initial sync timeout (initLimit)
zab-timer-limit-fired = { $at } fails to gather a quorum of followers within initLimit.
zab-timer-open = leader startup delay
zab-timer-open-fired = { $at } opens its quorum port so that followers can connect.
zab-timer-retry = connection retry timer
zab-timer-retry-fired = { $at } tries again to connect to the elected leader.

## Protocol events

zab-event-elected = { $at } is elected and waits for followers to connect.
zab-event-written = { $at } tells the client that the write is committed.
zab-report-settled = { $at } finalizes its vote for N{ $n0 } in round { $n1 }.
zab-report-epoch_proposed = { $at } proposes epoch { $n0 }.
zab-report-established =
    { $n1 ->
        [one] { $at } is established as the leader of epoch { $n0 } now that { $n1 } server has its history.
       *[other] { $at } is established as the leader of epoch { $n0 } now that { $n1 } servers have its history.
    }
zab-report-committed = { $at } commits transaction { $n0 } with zxid ({ $n1 },{ $n2 }).
zab-report-truncated =
    { $n0 ->
        [one] { $at } discards { $n0 } transaction after zxid ({ $n1 },{ $n2 }).
       *[other] { $at } discards { $n0 } transactions after zxid ({ $n1 },{ $n2 }).
    }
zab-report-snapshot_taken =
    { $n0 ->
        [one] { $at } takes a snapshot and purges { $n0 } old transaction from its log.
       *[other] { $at } takes a snapshot and purges { $n0 } old transactions from its log.
    }
zab-report-closed_on = { $at } closes its connection to N{ $n0 }, which hasn't responded in time.
zab-report-gave_up = { $at } steps down and returns to LOOKING.
zab-report-lost_leader = { $at } loses contact with leader N{ $n0 } and returns to LOOKING.
zab-report-voters_change = { $at } proposes a new configuration with a quorum of { $n1 } out of { $n0 }. Until the configuration is committed, a quorum of the old voters must also agree.

## Reasons. These clauses follow a colon or stand alone as sentences; "it" is the server.

zab-reason-observes = the sender is an observer, so its vote doesn't count
zab-reason-knows_the_voters = it already has this configuration or is not taking part in an election
zab-reason-majority_decides = in Zab, only a quorum can change the set of voters
zab-reason-change_not_committed = the previous reconfiguration isn't committed yet
zab-reason-same_voters = the set of voters would stay the same
zab-reason-new_voters_not_in_sync = too few of the new voters are in sync to form a quorum
zab-reason-has_no_vote = it is no longer a voting member
zab-reason-not_a_voter = the vote is for a server that is not a voting member
zab-reason-not_better_while_settling = the vote is no better than the one that already has a quorum
zab-reason-only_lookers_are_answered = it replies only to servers that are LOOKING
zab-reason-older_round = the vote is from an earlier round
zab-reason-no_settled_quorum_yet = that leader doesn't have a quorum yet or hasn't confirmed that it is LEADING
zab-reason-connection_closed_before = the message belongs to a closed connection
zab-reason-not_the_leader = it is not the leader
zab-reason-not_a_follower_of_yours = it is not following the sender
zab-reason-not_leading = it is not LEADING
zab-reason-leader_not_leading_yet = the elected server is not LEADING yet, so the follower will retry shortly
zab-reason-too_few_followers_yet = not enough followers have connected yet
zab-reason-promised_a_newer_epoch = it has already accepted a higher epoch
zab-reason-a_follower_is_ahead = a follower has a more recent history
zab-reason-no_quorum_in_time = it timed out waiting for a quorum
zab-reason-too_few_followers_in_sync = too few followers are in sync to form a quorum
zab-reason-counter_used_up = the zxid counter for this epoch is exhausted
zab-reason-logged_before = it has already logged that proposal
zab-reason-gap_in_proposals = an earlier proposal is missing
zab-reason-not_serving = it is not currently serving clients
zab-reason-outcome_unknown = it stopped leading or following, and the write may or may not be committed
zab-reason-ordered_to = an operator requested it
zab-reason-fenced = the store has seen a higher fencing token
zab-reason-zab_hands_nothing_over = Zab has no leadership transfer, so only an election can change the leader

## Node state

zab-row-phase = Phase
zab-row-round = Election round
zab-row-vote = Voting for
zab-row-vote_epoch = Candidate's epoch
zab-row-vote_zxid = Candidate's last zxid
zab-row-epoch = Current epoch
zab-row-accepted_epoch = Accepted epoch
zab-row-zxid = Last zxid
zab-row-log = History (epoch of each transaction)
zab-row-in_snapshot = Snapshot-only transactions
zab-row-commit = Delivered transactions
zab-row-settling = Waiting for a better vote
zab-row-votes = Votes in this round
zab-row-settled_votes = Votes from non-LOOKING servers
zab-row-sync = Sync mode
zab-row-sync_by = Sync mode per follower
zab-row-leader = Leader
zab-row-members = Voters
zab-row-members_before = Old voters (still required)
zab-row-learners = Observers
zab-row-connected = Connected
zab-row-promised = Acknowledged the epoch
zab-row-synced = In sync

## Safety properties. The names stay in English; each "broken" message describes a violation.

zab-property-one_leader_per_epoch = One leader per epoch
zab-property-one_leader_per_epoch-violated = { $a } and { $b } were both established as the leader of epoch { $n0 }.
zab-property-epochs_never_fall = Monotonic epochs
zab-property-epochs_never_fall-violated = { $a } reverted to an earlier epoch (accepted epoch { $n0 }, current epoch { $n1 }).
zab-property-same_history = Total Order
zab-property-same_history-violated = { $a } delivered zxid ({ $n0 },{ $n1 }) at a position where another server delivered a different transaction.
zab-property-nothing_committed_is_lost = Leader Completeness
zab-property-nothing_committed_is_lost-violated = { $a } became the leader of epoch { $n2 } but is missing transaction ({ $n0 },{ $n1 }), which had already been delivered.
zab-property-one_transaction_per_zxid = Unique zxids
zab-property-one_transaction_per_zxid-violated = Two different transactions have zxid ({ $n0 },{ $n1 }).
zab-property-order_of_the_leader = Primary Order
zab-property-order_of_the_leader-violated = { $a } logged zxid ({ $n0 },{ $n1 }) out of order.
zab-property-committed_by_a_quorum = Quorum durability
zab-property-committed_by_a_quorum-violated = { $a } delivered zxid ({ $n0 },{ $n1 }) before a quorum had persisted it.
zab-property-answered_writes_stay = Durability of acknowledged writes
zab-property-answered_writes_stay-violated = { $a } acknowledged write { $n0 } to a client, but the write is not committed.
zab-property-primary_integrity = Primary Integrity
zab-property-primary_integrity-violated = { $a } delivered zxid ({ $n0 },{ $n1 }), which the leader of epoch { $n2 } didn't have when that epoch began.
zab-property-one_believes_it_leads = Only one server acts as leader
zab-property-one_believes_it_leads-violated = A stale leader may not know yet that it has been replaced.
zab-property-reads_are_fresh = Linearizable reads
zab-property-reads_are_fresh-violated = Every server serves reads from its local state, which may be stale.

## Settings

zab-setting-tick_time = Tick time
zab-setting-tick_time-hint = The time unit for initLimit and syncLimit (tickTime). The leader pings its followers every half tick.
zab-setting-init_limit = Init limit (ticks)
zab-setting-init_limit-hint = The discovery phase and the synchronization phase must each finish within this time (initLimit).
zab-setting-sync_limit = Sync limit (ticks)
zab-setting-sync_limit-hint = The leader or a follower closes the connection if it receives no messages for this long (syncLimit).
zab-setting-finalize_wait = Finalize wait
zab-setting-finalize_wait-hint = How long a server waits for a better vote after a quorum has agreed on a candidate.
zab-setting-notification_interval = Minimum notification interval
zab-setting-notification_interval-hint = A server resends its vote if it receives no notifications for this long. The interval doubles after each resend.
zab-setting-max_notification_interval = Maximum notification interval
zab-setting-max_notification_interval-hint = The maximum time a server waits before resending its vote.
zab-setting-connect_retry = Connection retry delay
zab-setting-connect_retry-hint = How long a follower waits before reconnecting if the elected server is not LEADING yet.
zab-setting-connect_tries = Connection attempts
zab-setting-connect_tries-hint = How many times a follower tries to connect before it returns to LOOKING.
zab-setting-weighted = Servers with voting weight
zab-setting-weighted-hint = The number of servers that count toward a quorum and can be elected. They are counted from N1. Set to 0 to include all servers.
zab-setting-log_kept = Transactions retained in the log
zab-setting-log_kept-hint = A follower that falls behind by more than this many transactions gets a full snapshot (SNAP) instead of a DIFF.
zab-setting-memory_kept = Transactions cached in memory
zab-setting-memory_kept-hint = If a follower needs transactions that are no longer cached, the leader reads them from the on-disk log.
zab-setting-members = Initial voters
zab-setting-members-hint = The number of initial voters, starting with N1. The remaining servers are observers. Set to 0 to make every server a voter.
zab-setting-counter_limit = Maximum transactions per epoch
zab-setting-counter_limit-hint = After this many transactions in one epoch, the zxid counter overflows and forces a new election.
zab-setting-opens_after = Leader startup delay
zab-setting-opens_after-hint = How long a new leader takes to open its quorum port. Until then, it refuses connections, and followers retry after a delay.
zab-setting-old_format = Legacy notification format
zab-setting-old_format-hint = Simulates a rolling upgrade. When formats are mixed, votes from FOLLOWING and LEADING servers are compared only by leader ID.

## Presets

zab-preset-quick = Fast (for demos)
zab-preset-zookeeper = ZooKeeper sample configuration
zab-preset-zookeeper_fast = ZooKeeper (10% of the default tickTime)

## Rules

rule-z1 = Votes are compared by epoch, then by last zxid, then by server ID. The higher value wins.
rule-z1-source = ZooKeeper, Fast Leader Election
rule-z2 = A server that enters LOOKING starts a new election round, votes for itself and notifies all other servers.
rule-z2-source = ZooKeeper, Fast Leader Election
rule-z3 = A server adopts and rebroadcasts any vote that is better than its own. The server joins any newer round that it sees and ignores votes from older rounds.
rule-z3-source = ZooKeeper, Fast Leader Election
rule-z4 = Once a quorum agrees on a vote, a server waits briefly for a better vote. If none arrives, the agreed vote is final.
rule-z4-source = ZooKeeper, Fast Leader Election
rule-z5 = Votes from servers that are already FOLLOWING or LEADING also count, even if they are from a different round.
rule-z5-source = ZooKeeper, Fast Leader Election
rule-z6 = A server joins an existing leader only if that leader itself reports that it is LEADING.
rule-z6-source = ZooKeeper, Fast Leader Election
rule-z7 = Votes from FOLLOWING or LEADING servers match if they have the same leader and epoch.
rule-z7-source = ZooKeeper, Fast Leader Election
rule-z8 = A FOLLOWING or LEADING server replies to LOOKING servers with its vote. If a LOOKING server hears from a server in an older round, it replies with its own round number.
rule-z8-source = ZooKeeper, Fast Leader Election
rule-z9 = After an election, servers update the epoch in their final votes, so a server that joins later sees the same epoch in every vote.
rule-z9-source = ZooKeeper, Fast Leader Election
rule-z10 = During the finalize wait, a server that receives a vote no better than its own discards that vote and restarts the wait.
rule-z10-source = ZooKeeper, Fast Leader Election
rule-z11 = A follower connects to the elected server and sends FOLLOWERINFO with the highest epoch that the follower has accepted.
rule-z11-source = Zab.tla, discovery; ZooKeeper, Leader
rule-z12 = The new epoch is one higher than the highest accepted epoch reported by a quorum.
rule-z12-source = Zab.tla, discovery; ZooKeeper, Leader
rule-z13 = A follower persists a higher epoch before acknowledging it, and never returns to a lower epoch.
rule-z13-source = Zab.tla, discovery; ZooKeeper, Leader
rule-z14 = A prospective leader doesn't accept a follower whose history is more recent than its own.
rule-z14-source = Zab.tla, discovery; ZooKeeper, Leader
rule-z15 = Once a quorum has replied with ACKEPOCH, the leader makes the new epoch its current epoch.
rule-z15-source = Zab.tla, discovery; ZooKeeper, Leader
rule-z16 = The leader syncs each follower by sending missing transactions (DIFF), having the follower discard extra transactions (TRUNC) or sending a full snapshot (SNAP).
rule-z16-source = Zab.tla, synchronization; ZooKeeper, LearnerHandler
rule-z17 = While a follower is syncing, the leader queues new proposals and sends them after the missing transactions.
rule-z17-source = Zab.tla, synchronization; ZooKeeper, LearnerHandler
rule-z18 = A follower persists the leader's history first and the current epoch second. Only then does the follower acknowledge NEWLEADER.
rule-z18-source = Zab.tla, synchronization; ZooKeeper, LearnerHandler
rule-z19 = Once a quorum has the leader's history, that entire history is committed and the leader is established.
rule-z19-source = Zab.tla, synchronization; ZooKeeper, LearnerHandler
rule-z20 = The leader assigns consecutive zxids to transactions and proposes them to all followers.
rule-z20-source = Zab.tla, broadcast; ZooKeeper, Leader
rule-z21 = A follower logs proposals in order and acknowledges each one after logging it.
rule-z21-source = Zab.tla, broadcast; ZooKeeper, Leader
rule-z22 = The leader commits proposals in zxid order. Each proposal is committed once a quorum has logged it.
rule-z22-source = Zab.tla, broadcast; ZooKeeper, Leader
rule-z23 = A leader returns to LOOKING when the servers in sync with it no longer form a quorum. A follower returns to LOOKING when it loses its leader.
rule-z23-source = Zab.tla, broadcast; ZooKeeper, Leader
rule-z24 = When the zxid counter for an epoch is exhausted, the leader forces a new election.
rule-z24-source = Zab.tla, broadcast; ZooKeeper, Leader
rule-z25 = An observer doesn't vote or count toward a quorum. It receives only committed transactions.
rule-z25-source = ZooKeeper, Fast Leader Election; ZooKeeper, Leader
rule-z26 = Until a reconfiguration is committed, every decision needs quorums of both the old and the new voters.
rule-z26-source = ZooKeeper, Leader

## Rules that can be disabled. "without" describes the behavior with the rule disabled; "for" states what the rule ensures.

zab-without-server_id_only = Votes are compared only by server ID.
zab-for-server_id_only = The server with the most recent history is elected.
zab-without-zxid_before_epoch = Votes are compared by zxid first, then by epoch.
zab-for-zxid_before_epoch = A new leader has delivered all committed transactions from earlier epochs.
zab-without-no_finalize_wait = Servers finalize their votes without waiting for a better vote.
zab-for-no_finalize_wait = Followers don't try to connect to a server that has just changed its vote.
zab-without-epochs_not_durable = Servers don't persist their epochs.
zab-for-epochs_not_durable = Each epoch has at most one leader, even if servers restart.
zab-without-epoch_before_history = Followers persist the current epoch before they persist the leader's history.
zab-for-epoch_before_history = A server that has persisted an epoch also has the history of that epoch's leader.
zab-without-no_leader_check = Servers don't check that the elected server is LEADING.
zab-for-no_leader_check = A server doesn't join a leader that has crashed since its election.
zab-without-no_round_check = A server becomes the leader when other servers vote for it, regardless of the round.
zab-for-no_round_check = Votes from an outdated round never make a server the leader.
zab-without-keep_old_vote = Servers carry their old votes over into a new round.
zab-for-keep_old_vote = A vote for a crashed server doesn't carry over into the next round.
zab-without-epoch_alone = The leader picks the new epoch without consulting a quorum.
zab-for-epoch_alone = An epoch is never used twice.
zab-without-no_truncation = Followers keep transactions that the leader doesn't have.
zab-for-no_truncation = A former leader that rejoins discards transactions that no other server has.
zab-without-serve_before_quorum = Followers serve clients before a quorum has the leader's history.
zab-for-serve_before_quorum = Clients never see transactions that the next election could discard.
zab-without-zombie_leader = A leader doesn't step down when it loses its followers.
zab-for-zombie_leader = An isolated leader steps down, which limits how long it can serve stale reads.
zab-without-settled_by_every_field = Votes from FOLLOWING or LEADING servers must match in every field.
zab-for-settled_by_every_field = A server that starts late can still join the ensemble.
zab-without-never_yields = A leader accepts followers whose history is more recent than its own.
zab-for-never_yields = A leader elected with an outdated history never truncates transactions that may have been committed.
zab-without-observers_count = Observers count toward the quorum.
zab-for-observers_count = Every committed transaction is stored on a majority of the servers that elect the next leader.
zab-failover-progress = The servers vote for the newest log, then the highest ID, and wait briefly for late votes.
