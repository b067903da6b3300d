### Raft vocabulary.

## Roles

raft-term = term
raft-title-follower = follower
raft-title-pre_candidate = pre-candidate
raft-title-candidate = candidate
raft-title-leader = leader
raft-title-learner = learner
raft-title-outside = non-member

## What a quorum meter counts, as in "2 of 5 votes, 3 needed"

raft-bench-votes = votes
raft-bench-pre_votes = pre-votes
raft-bench-heard = nodes responding
raft-bench-holds = nodes with the new configuration

## Rule numbers that explanations cite. Do not translate.

raft-rule_on-winning = R-7
raft-rule_on-staying = R-21
raft-rule_on-yielding = R-1
raft-rule_on-committing = R-14
raft-rule_on-running = R-4
raft-rule_on-voting = R-5

## Why the leader won

raft-won =
    { $start ->
        [timeout] { $node } timed out first and got { $count } of { $total } votes, a majority.
        [later] { $rival } started an election first, but { $node } got the majority: { $count } of { $total } votes.
       *[other] { $node } was the first candidate and got { $count } of { $total } votes, a majority.
    }

## Messages

raft-message-vote_request = RequestVote
raft-message-vote_request-sent = { $from } sends RequestVote to { $to } for term { $term }.
raft-message-vote_request-delivered = { $to } receives RequestVote from { $from } for term { $term }.
raft-message-vote = RequestVote reply
raft-message-vote-sent =
    { $granted ->
        [1] { $from } grants its vote to { $to } in term { $term }.
       *[0] { $from } rejects { $to }'s RequestVote in term { $term }.
    }
raft-message-vote-delivered =
    { $granted ->
        [1] { $to } receives { $from }'s vote for term { $term }.
       *[0] { $to } learns that { $from } rejected its RequestVote (term { $term }).
    }
raft-message-pre_vote_request = PreVote
raft-message-pre_vote_request-sent = { $from } sends PreVote to { $to } to check whether it could win term { $term }.
raft-message-pre_vote_request-delivered = { $to } receives PreVote from { $from } for term { $term }.
raft-message-pre_vote = PreVote reply
raft-message-pre_vote-sent =
    { $granted ->
        [1] { $from } grants { $to }'s PreVote (term { $term }).
       *[0] { $from } rejects { $to }'s PreVote (term { $term }).
    }
raft-message-pre_vote-delivered =
    { $granted ->
        [1] { $to } learns that { $from } granted its PreVote (term { $term }).
       *[0] { $to } learns that { $from } rejected its PreVote (term { $term }).
    }
raft-message-append = AppendEntries
raft-message-append-sent =
    { $entries ->
        [one] { $from } sends AppendEntries to { $to } in term { $term }, with { $entries } entry after index { $prev_index }.
       *[other] { $from } sends AppendEntries to { $to } in term { $term }, with { $entries } entries after index { $prev_index }.
    }
raft-message-append-delivered =
    { $entries ->
        [one] { $to } receives AppendEntries from { $from }, with { $entries } entry after index { $prev_index }.
       *[other] { $to } receives AppendEntries from { $from }, with { $entries } entries after index { $prev_index }.
    }
raft-message-heartbeat = heartbeat
raft-message-heartbeat-sent = { $from } sends a heartbeat to { $to } in term { $term }.
raft-message-heartbeat-delivered = { $to } receives a heartbeat from { $from } for term { $term }.
raft-message-append_reply = AppendEntries reply
raft-message-append_reply-sent = { $from } replies to { $to }'s AppendEntries in term { $term }. The last entry that their logs share is at index { $index } or earlier.
raft-message-append_reply-delivered = { $to } receives { $from }'s AppendEntries reply (term { $term }, index { $index }).
raft-message-timeout_now = TimeoutNow
raft-message-timeout_now-sent = { $from } sends TimeoutNow to { $to } to trigger an immediate election.
raft-message-timeout_now-delivered = { $to } receives TimeoutNow from { $from }, which triggers an immediate election.
raft-message-snapshot = InstallSnapshot
raft-message-snapshot-sent = { $from } sends InstallSnapshot to { $to }, covering the log up to index { $last_index } (term { $last_term }).
raft-message-snapshot-delivered = { $to } receives InstallSnapshot from { $from }, covering the log up to index { $last_index } (term { $last_term }).
raft-message-read_index = ReadIndex
raft-message-read_index-sent = { $from } sends ReadIndex to { $to } to get the commit index for read { $request }.
raft-message-read_index-delivered = { $to } receives ReadIndex from { $from } for read { $request }.
raft-message-read_index_reply = ReadIndex reply
raft-message-read_index_reply-sent = { $from } has confirmed its leadership and sends read index { $index } to { $to } for read { $request }.
raft-message-read_index_reply-delivered = { $to } receives { $from }'s ReadIndex reply and can serve read { $request } once its own commit index reaches { $index }.

## Timers

raft-timer-election = election timeout
raft-timer-election-fired = { $at }'s election timeout expires.
raft-timer-heartbeat = heartbeat timer
raft-timer-heartbeat-fired = { $at }'s heartbeat timer fires.
raft-timer-heard = leader stickiness timer
raft-timer-heard-fired = { $at } hasn't heard from its leader for the minimum election timeout.
raft-timer-quorum_check = CheckQuorum timer
raft-timer-quorum_check-fired = { $at } checks whether a quorum is still responding.
raft-timer-transfer = leadership transfer timeout
raft-timer-transfer-fired = { $at }'s leadership transfer times out.
raft-timer-snapshot = snapshot installation timer
raft-timer-snapshot-fired = { $at } finishes installing the snapshot.
raft-timer-read_index = ReadIndex retry timer
raft-timer-read_index-fired = { $at } times out waiting for the leader's ReadIndex reply.

## Protocol events

raft-report-committed = { $at } advances its commit index to { $n0 } (term { $n1 }).
raft-report-truncated = { $at } deletes entries { $n0 } through { $n1 } because they conflict with the leader's log.
raft-report-leader_is = { $at } redirects the client to N{ $n0 }, its last known leader.
raft-report-handing_over = { $at } starts transferring leadership to N{ $n0 } and stops accepting writes.
raft-report-handover_failed = The transfer to N{ $n0 } timed out, so { $at } remains the leader.
raft-report-quorum_lost = { $at } has lost quorum and steps down. It can reach { $n0 } of the { $n1 } servers it needs, including itself.
raft-report-resigned = { $at } steps down as the leader of term { $n0 }.
raft-report-fenced = { $at } steps down after learning from the store that a leader was elected in term { $n0 }.
raft-report-member_joins = { $at } adds N{ $n0 } as a voter. The quorum is now { $n2 } of { $n1 }.
raft-report-learner_joins = { $at } adds N{ $n0 } as a learner, which replicates the log but doesn't vote.
raft-report-learner_votes = { $at } promotes N{ $n0 } to a voter. The quorum is now { $n2 } of { $n1 }.
raft-report-member_leaves = { $at } removes N{ $n0 } from the cluster. The quorum is now { $n2 } of { $n1 }.
raft-report-member_listens = { $at } demotes N{ $n0 } to a learner, which still replicates the log. The quorum is now { $n2 } of { $n1 }.
raft-report-two_majorities = { $at } enters joint consensus. Until the change completes, decisions need majorities of both the old and the new voters.
raft-report-one_majority = { $at } leaves joint consensus. The quorum is now { $n2 } of { $n1 }.
raft-report-members_forced =
    { $n1 ->
        [one] { $at } is forcibly reconfigured to have { $n1 } voter. Entries committed by other servers may be lost.
       *[other] { $at } is forcibly reconfigured to have { $n1 } voters. Entries committed by other servers may be lost.
    }
raft-report-removed_itself = { $at } is no longer a voter and steps down as the leader of term { $n0 }.
raft-report-log_cut = { $at } compacts its log, replacing the entries up to index { $n0 } (term { $n1 }) with a snapshot.
raft-report-loads_snapshot = { $at } starts installing a snapshot that covers the log up to index { $n0 } (term { $n1 }).

## Warnings about settings

raft-doubt-no_spread = All nodes have the same "election_timeout", so they become candidates together and may split the vote forever. Use a range, such as ["1000ms", "1900ms"].
raft-doubt-timeout_below_heartbeat = "election_timeout" is not longer than "heartbeat", so followers start elections before the next heartbeat arrives. Set "election_timeout" to several heartbeat intervals.
raft-doubt-lease_without_loyalty = Lease reads require "check_quorum". Without that setting, a new leader can be elected while the old leader still holds its lease and serves stale reads.

## Reasons. These clauses follow a colon or stand alone as sentences; "it" is the node.

raft-reason-old_term = the message is from an earlier term
raft-reason-old_reply = the reply is for an outdated request
raft-reason-not_a_candidate_any_more = it is no longer a candidate
raft-reason-not_leading_any_more = it is no longer the leader
raft-reason-counted_already = this vote has already been counted
raft-reason-needs_more_votes = it doesn't have a majority yet
raft-reason-own_vote_not_durable = it hasn't persisted its own vote yet
raft-reason-refused = the vote was denied
raft-reason-voted_already = it has already voted for another candidate in this term
raft-reason-log_not_up_to_date = the candidate's log is less up to date than its own
raft-reason-has_higher_priority = it has a higher priority than the candidate, and its log is at least as long
raft-reason-hears_a_leader = it has recently heard from a leader
raft-reason-leads_already = it is already the leader
raft-reason-term_not_higher = the proposed term is not higher than its own, and it has already voted for or followed another server in that term
raft-reason-previous_entry_differs = the consistency check failed because the preceding entry is missing or has a different term
raft-reason-quorum_heard = a quorum has responded
raft-reason-own_term_not_committed = it hasn't committed an entry from its current term yet
raft-reason-nothing_to_do = there is nothing to do
raft-reason-handing_over = a leadership transfer is in progress
raft-reason-handing_over_already = it is already transferring leadership to that server
raft-reason-not_a_voter = that server is not a voting member
raft-reason-not_the_leader = it is not the leader
raft-reason-no_leader_known = it doesn't know of a leader
raft-reason-lost_leadership = it lost leadership before the request completed
raft-reason-not_following = it is not following a leader
raft-reason-disk_is_busy = its previous heartbeat is still blocked on a disk write
raft-reason-no_longer_heard = it can now vote for another candidate
raft-reason-reads_ask_nobody = servers serve reads from local state without contacting a quorum
raft-reason-reads_trust_clocks = lease reads assume that clock drift is bounded and that followers remember recent contact with the leader
raft-reason-change_not_committed = the previous membership change isn't committed yet
raft-reason-a_member_already = that server is already a member
raft-reason-not_a_member = that server is not a member
raft-reason-not_a_learner = that server is not a learner
raft-reason-majority_overruled = an operator forced a membership change without a quorum
raft-risk-majority_overruled = an operator forced a membership change without a quorum
raft-reason-nobody_left = the cluster would have no voters left
raft-reason-loading = it is still installing a snapshot
raft-reason-loyalty_is_needed = lease reads are safe only if followers remember their leader and refuse to vote for other candidates
raft-reason-leader_changed = the leader has changed since the ReadIndex request was sent
raft-reason-asked_already = it has already received this request and is waiting for a quorum
raft-reason-not_yet_applied = it hasn't caught up to the read index yet

## Node state

raft-row-members = Voters
raft-row-members_before = Old voters (joint consensus)
raft-row-learners = Learners
raft-row-snapshot = Snapshot index
raft-row-loading = Installing snapshot up to index
raft-row-term = Term
raft-row-vote = Voted for
raft-row-log = Log (term of each entry)
raft-row-commit = Commit index
raft-row-last_index = Last log index
raft-row-leader = Known leader
raft-row-term_in_memory = Term (not yet persisted)
raft-row-vote_in_memory = Vote (not yet persisted)
raft-row-log_in_memory = Log (not yet persisted)
raft-row-votes = Votes received
raft-row-pre_votes = Pre-votes received
raft-row-refused = Rejected by
raft-row-next = nextIndex per server
raft-row-match = matchIndex per server
raft-row-transfer = Transferring leadership to
raft-row-writes_pending = Uncommitted writes
raft-row-reads_pending = Pending reads

## Safety properties. The names stay in English; each "broken" message describes a violation.

raft-property-one_leader_per_term = Election Safety
raft-property-one_leader_per_term-violated =
    { $nodes ->
        [one] { $a } was elected leader twice in term { $n0 }.
       *[other] { $a } and { $b } were both elected leader in term { $n0 }.
    }
raft-property-leader_append_only = Leader Append-Only
raft-property-leader_append_only-violated = { $a } overwrote or deleted entry { $n1 } in its own log while it was the leader of term { $n0 }.
raft-property-logs_agree = Log Matching
raft-property-logs_agree-violated = { $a } and { $b } both have an entry with index { $n0 } and term { $n1 }, but their logs aren't identical up to that index.
raft-property-committed_survive = Leader Completeness
raft-property-committed_survive-violated = { $a } won term { $n1 } without committed entry { $n0 }.
raft-property-same_applied = State Machine Safety
raft-property-same_applied-violated = { $a } and { $b } applied different entries at index { $n0 }.
raft-property-one_vote_per_term = One vote per term
raft-property-one_vote_per_term-violated = { $a } voted for both { $b } and N{ $n1 } in term { $n0 }.
raft-property-terms_never_fall = Monotonic terms
raft-property-terms_never_fall-violated = { $a }'s term decreased from { $n0 } to { $n1 }.
raft-property-commit_never_falls = Monotonic commit index
raft-property-commit_never_falls-violated =
    { $n2 ->
        [one] { $a }'s commit index went from { $n0 } to { $n1 }, and its log has { $n2 } entry.
       *[other] { $a }'s commit index went from { $n0 } to { $n1 }, and its log has { $n2 } entries.
    }
raft-property-commit_has_quorum = Quorum durability
raft-property-commit_has_quorum-violated = { $a } committed entry { $n0 } when only { $n1 } of the required { $n2 } servers had persisted it.
raft-property-fresh_reads = Linearizable reads
raft-property-fresh_reads-violated = { $a } served a stale read at index { $n0 } after the write at index { $n1 } had been acknowledged.
raft-property-one_believes = Only one node acts as leader

## Settings

raft-setting-election_timeout = Election timeout
raft-setting-election_timeout-hint = How long a follower waits to hear from a leader before starting an election. Each timeout is chosen at random from this range.
raft-setting-heartbeat = Heartbeat interval
raft-setting-heartbeat-hint = How often the leader sends heartbeats. This interval should be at most half the minimum election timeout.
raft-setting-tick = Tick interval
raft-setting-tick-hint = Timeouts are measured in whole ticks. Set to 0 to disable ticks.
raft-setting-tick_phase = Tick offset
raft-setting-tick_phase-hint = The offset of this server's ticks within the tick interval. If this is 0, ticks are counted from the moment each timer starts.
raft-setting-pre_vote = PreVote
raft-setting-pre_vote-hint = Before incrementing its term, a server checks that it could win an election.
raft-setting-check_quorum = CheckQuorum
raft-setting-check_quorum-hint = A leader steps down if it can't reach a quorum. Followers ignore RequestVote while they are in contact with a leader.
raft-setting-reset_on_step_down = Reset election timer on step-down
raft-setting-reset_on_step_down-hint = If this is off, a server resets its election timer only when it grants a vote or hears from the leader.
raft-setting-refused_by_quorum_steps_back = Concede lost elections
raft-setting-refused_by_quorum_steps_back-hint = If this is off, a candidate waits for its election timeout to expire even when it can no longer win.
raft-setting-write_before_asking = Persist vote before RequestVote
raft-setting-write_before_asking-hint = A candidate writes its own vote to disk before it sends RequestVote.
raft-setting-tell_commits_at_once = Broadcast commits immediately
raft-setting-tell_commits_at_once-hint = If this is off, followers learn the new commit index from the next AppendEntries.
raft-setting-etcd_rules = etcd/raft library behavior
raft-setting-etcd_rules-hint = Servers reply to a stale leader only if PreVote or CheckQuorum is on, and never reply to a stale candidate. Timeouts are re-randomized only when the role or term changes.
raft-setting-etcd_server = etcd server event loop
raft-setting-etcd_server-hint = A slow disk also delays heartbeats. The first election timeout after startup is much shorter than usual.
raft-setting-reads = Read mode
raft-setting-reads-hint = ReadIndex confirms leadership with a quorum for every read. Lease reads skip that check while the lease is valid. Local reads never check.
raft-choice-read_index = ReadIndex
raft-choice-lease = lease reads
raft-choice-local = local reads
raft-setting-follower_reads = Follower reads
raft-setting-follower_reads-hint = A follower gets the read index from the leader and serves the read after catching up. If this is off, the follower redirects the client.
raft-setting-priority = Election priority
raft-setting-priority-hint = A server votes for a lower-priority candidate only if the candidate's log is longer than its own.
raft-setting-members = Initial voters
raft-setting-members-hint = The number of nodes that start as voters, counting from N1. The remaining nodes can be added later. Set to 0 to make every node a voter.
raft-setting-learners = Initial learners
raft-setting-learners-hint = The number of nodes that replicate the log but don't vote. Their node IDs come after the voters' IDs.
raft-setting-snapshot_every = Snapshot threshold
raft-setting-snapshot_every-hint = The number of entries that a server commits before it compacts its log into a snapshot. Set to 0 to disable snapshots.
raft-setting-snapshot_time = Snapshot installation time
raft-setting-snapshot_time-hint = How long a lagging server takes to install a snapshot from the leader.

## Presets

raft-preset-paper = Raft paper
raft-preset-etcd = etcd
raft-preset-wide = Wide area
raft-preset-raft_rs = raft-rs
raft-preset-tikv = TiKV
raft-preset-cockroachdb = CockroachDB

## Rules

rule-r1 = A server that sees a higher term adopts it, clears its vote and its known leader, and becomes a follower.
rule-r1-source = Raft paper, §5.1
rule-r2 = A server rejects a request from a lower term and replies with its own term. The server ignores replies from lower terms.
rule-r2-source = Raft paper, §5.1
rule-r3 = A candidate counts only votes from its current term, and counts each voter once.
rule-r3-source = Raft paper, §5.2
rule-r4 = A server that doesn't hear from a leader within its election timeout increments its term, votes for itself and sends RequestVote to all other servers.
rule-r4-source = Raft paper, §5.2
rule-r5 = In each term, a server votes for the first candidate whose log is at least as up to date as its own. Logs are compared by the term of the last entry, then by length.
rule-r5-source = Raft paper, §5.2, §5.4.1
rule-r5b = With election priorities, a server votes for a lower-priority candidate only if the candidate's log is longer than its own.
rule-r5b-source = raft-rs, src/raft.rs
rule-r6 = A server persists its term and vote before it replies to RequestVote. If the request is repeated, the server sends the same reply.
rule-r6-source = Raft paper, Figure 2
rule-r6b = A candidate counts its own vote only after persisting it, and can't become the leader before then.
rule-r6b-source = Raft paper, Figure 2; etcd/raft
rule-r6c = The etcd server handles ticks, messages and disk writes in a single loop, so a slow disk also delays the leader's heartbeats.
rule-r6c-source = etcd, server/etcdserver/raft.go
rule-r7 = A candidate becomes the leader when it receives votes from a majority of the full cluster. A candidate that hears from the leader of its term becomes a follower.
rule-r7-source = Raft paper, §5.2
rule-r8 = A server can vote for a candidate that is not in its own configuration.
rule-r8-source = Raft thesis, §4.1
rule-r9 = A new leader appends a no-op entry for its term and replicates the entry to all followers immediately.
rule-r9-source = Raft paper, §5.3, §8
rule-r10 = A follower accepts new entries only if the entry just before them matches the leader's log. Otherwise, the follower rejects the entries and indicates where the logs diverge.
rule-r10-source = Raft paper, §5.3
rule-r11 = A follower truncates its log only at a conflicting entry. A delayed AppendEntries never removes matching entries.
rule-r11-source = Raft paper, §5.3
rule-r12 = A follower advances its commit index to the leader's commit index, but never past the last entry that is known to match the leader's log.
rule-r12-source = Raft paper, §5.3, Figure 2
rule-r13 = Committed entries stay committed, so the commit index never decreases.
rule-r13-source = Raft paper, §5.3
rule-r14 = The leader commits an entry from its current term once a majority has persisted it. Entries from earlier terms are committed only indirectly, when an entry from the current term is committed.
rule-r14-source = Raft paper, §5.4.2
rule-r15 = A leader only appends to its own log, and it keeps sending AppendEntries until every follower has caught up.
rule-r15-source = Raft paper, §5.3
rule-r16 = The leader serves a read only after it has committed an entry in its term. After the read arrives, the leader must also confirm with a majority that it is still the leader.
rule-r16-source = Raft thesis, §6.4
rule-r16b = With lease reads, the leader serves reads without contacting a quorum. The lease expires shortly before the followers are allowed to vote for another candidate.
rule-r16b-source = Raft thesis, §6.4.1; etcd/raft
rule-r16c = With local reads, any server responds from its own committed state, which may be stale.
rule-r16c-source = etcd, api/etcdserverpb/rpc.proto
rule-r16d = Before serving a read, a follower gets the read index from the leader and waits until it has committed up to that index.
rule-r16d-source = Raft thesis, §6.4; etcd, server/etcdserver/v3_server.go
rule-r17 = Before incrementing its term, a server sends PreVote to check whether it could win. PreVote doesn't change any server's term or vote.
rule-r17-source = Raft thesis, §9.6
rule-r18 = A server grants a pre-vote if the proposed term is higher and the candidate's log is up to date. With CheckQuorum, the server rejects the PreVote if it has recently heard from a leader.
rule-r18-source = Raft thesis, §9.6; etcd/raft
rule-r19 = A pre-vote is not binding, so a server can grant pre-votes to several candidates.
rule-r19-source = Raft thesis, §9.6
rule-r20 = A server that rejects a PreVote replies with its own term, so that a sender with an older term can catch up.
rule-r20-source = etcd/raft
rule-r21 = A leader steps down if it doesn't hear from a majority within an election timeout.
rule-r21-source = Raft thesis, §6.2; etcd/raft
rule-r22 = A server that has recently heard from a leader ignores any RequestVote with a higher term and keeps its current term.
rule-r22-source = Raft thesis, §4.2.3; etcd/raft
rule-r23 = With PreVote or CheckQuorum, a server replies to a stale leader with its own, higher term. Without this reply, the server with the higher term could never rejoin the cluster.
rule-r23-source = etcd/raft
rule-r24 = To transfer leadership, the leader stops accepting writes, brings the target up to date and sends it TimeoutNow. Followers vote in the resulting election even though they have a leader.
rule-r24-source = Raft thesis, §3.10
rule-r25 = If a leadership transfer doesn't complete within an election timeout, the leader aborts the transfer and resumes normal operation.
rule-r25-source = Raft thesis, §3.10
rule-r26 = Servers are added or removed one at a time. Each server uses the latest configuration in its log, whether or not that configuration is committed.
rule-r26-source = Raft thesis, §4.1
rule-r27 = A leader starts a membership change only after it has committed both the previous change and an entry from its own term.
rule-r27-source = Raft thesis, §4.1; raft-dev, 2015
rule-r28 = A leader that removes itself from the cluster remains leader until the change is committed, then steps down. In the meantime, it doesn't count itself toward a majority.
rule-r28-source = Raft thesis, §4.2.2
rule-r29 = Changing several members at once requires joint consensus. Until the change completes, every decision needs majorities of both the old and the new configuration.
rule-r29-source = Raft paper, §6
rule-r30 = Once enough entries are committed, a snapshot replaces them. The snapshot contains the resulting state, the cluster configuration, and the last included index and term.
rule-r30-source = Raft paper, §7
rule-r31 = If a follower needs entries that the leader has compacted, the leader sends InstallSnapshot. The follower keeps processing heartbeats while it installs the snapshot.
rule-r31-source = Raft paper, §7

## Rules that can be disabled. "without" describes the behavior with the rule disabled; "for" states what the rule ensures.

raft-without-forget_vote = Servers don't persist their votes.
raft-for-forget_vote = A restarted server never votes twice in the same term.
raft-without-vote_before_writing = Servers send their votes before persisting them.
raft-for-vote_before_writing = A vote that has been counted survives a crash of the voter.
raft-without-no_log_check = Servers vote without checking the candidate's log.
raft-for-no_log_check = A server that is missing committed entries can't be elected.
raft-without-compare_length_only = Voters compare logs by length and ignore the terms.
raft-for-compare_length_only = A longer log never counts as more up to date if its last entry has an older term.
raft-without-count_old_terms = The leader commits entries from earlier terms by counting replicas.
raft-for-count_old_terms = A later leader never overwrites a committed entry.
raft-without-plurality = A candidate wins if a majority of the replies received so far grant it a vote.
raft-for-plurality = Only one side of a network partition can elect a leader.
raft-without-accept_stale_append = Followers accept AppendEntries from a stale leader.
raft-for-accept_stale_append = A delayed message from a stale leader never removes committed entries.
raft-without-truncate_always = Followers always truncate their logs after the last entry in an AppendEntries message.
raft-for-truncate_always = A delayed AppendEntries never removes matching entries.
raft-without-commit_to_own_end = A follower can advance its commit index to the end of its own log.
raft-for-commit_to_own_end = A follower never applies an uncommitted entry.
raft-without-count_stale_votes = Candidates count votes from earlier terms.
raft-for-count_stale_votes = A delayed vote from an earlier term can't elect a second leader.
raft-without-count_duplicates = Candidates count duplicate votes from the same server.
raft-for-count_duplicates = A duplicated vote can't elect a second leader.
raft-without-cling_to_office = A leader doesn't step down when it sees a higher term.
raft-for-cling_to_office = A stale leader steps down as soon as it sees a higher term.
raft-without-no_noop = A new leader skips the no-op entry and serves reads without waiting for a commit in its term.
raft-for-no_noop = A new leader knows which entries are committed before it serves a read.
raft-without-restart_timer_anyway = Denying a vote or seeing a higher term resets the election timer.
raft-for-restart_timer_anyway = A candidate with an outdated log doesn't delay the election of an up-to-date server.
raft-without-silent_to_stale_leader = Servers don't reply to a leader from an earlier term.
raft-for-silent_to_stale_leader = A server with a higher term can rejoin the cluster.
raft-without-no_force = RequestVote doesn't indicate that a leadership transfer triggered the election.
raft-for-no_force = During a leadership transfer, followers vote for the target even though the leader is healthy.
raft-without-silent_to_low_pre_vote = Servers don't reply to a PreVote from a lower term.
raft-for-silent_to_low_pre_vote = The server with the most up-to-date log learns the current term, so it can win an election.
raft-without-lead_before_writing = A candidate becomes the leader before persisting its term and vote.
raft-for-lead_before_writing = A server that crashes and restarts can't be elected twice in the same term.
raft-without-changes_overlap = A membership change can start before the previous one is committed.
raft-for-changes_overlap = Any two quorums overlap, even during a membership change.
raft-without-change_in_old_term = A leader changes membership before committing an entry from its own term.
raft-for-change_in_old_term = An earlier leader's unfinished membership change can't cause data loss.
raft-without-count_the_removed = A leader still counts toward the majority after removing itself from the cluster.
raft-for-count_the_removed = A departing leader needs a majority of the remaining members to commit.
raft-without-new_majority_alone = During joint consensus, a majority of the new configuration is enough.
raft-for-new_majority_alone = Servers that still use the old configuration can't elect a separate leader.
raft-without-deaf_while_loading = A server ignores all messages while it installs a snapshot.
raft-for-deaf_while_loading = A slow snapshot installation doesn't trigger an election.
raft-without-members_once_committed = A server uses a new configuration only once it knows that the change is committed.
raft-for-members_once_committed = A restarted server requests votes from the current members rather than from an outdated set of members.
raft-without-cut_uncommitted = Snapshots include uncommitted entries.
raft-for-cut_uncommitted = A snapshot never includes entries that could still be overwritten.
raft-without-answer_before_applied = A follower serves a read without catching up to the read index.
raft-for-answer_before_applied = A follower read reflects every write that completed before the read began.
