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


## Messages

raft-message-vote_request = RequestVote
raft-message-vote_request-sent = { $from } sends RequestVote to { $to } for term { $term }.
raft-message-vote_request-delivered = { $to } receives RequestVote from { $from } for term { $term }.
raft-message-vote = RequestVote reply
raft-message-vote-granted = Vote granted
raft-message-vote-denied = Vote denied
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
raft-message-pre_vote-granted = PreVote granted
raft-message-pre_vote-denied = PreVote denied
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
raft-message-forward = forwarded proposal
raft-message-forward-sent = { $from } forwards a proposal to { $to }, its last known leader.
raft-message-forward-delivered = { $to } receives a proposal that { $from } forwarded.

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
raft-timer-proposal = request timeout
raft-timer-proposal-fired = { $at } checks whether a write that it forwarded has timed out.

## Protocol events

raft-report-committed = { $at } advances its commit index to { $n0 } (term { $n1 }).
raft-report-truncated = { $at } deletes entries { $n0 } through { $n1 } because they conflict with the leader's log.
raft-report-leader_is = { $at } redirects the client to N{ $n0 }, its last known leader.
raft-report-holds_write = { $at } holds the write until it knows a leader.
raft-report-handing_over = { $at } starts transferring leadership to N{ $n0 } and stops accepting writes.
raft-report-handover_failed = The transfer to N{ $n0 } timed out, so { $at } remains the leader.
raft-report-quorum_lost = { $at } has lost quorum and steps down. It can reach { $n0 } of the { $n1 } servers it needs, including itself.
raft-report-resigned = { $at } steps down as the leader of term { $n0 }.
raft-report-fenced = { $at } steps down after learning from the store that a leader was elected in term { $n0 }.
raft-report-change_proposed = { $at } proposes a membership change at index { $n0 }. The change takes effect once the current voters commit it.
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
raft-report-log_cut =
    { $n2 ->
        [0] { $at } compacts its log, replacing the entries up to index { $n0 } (term { $n1 }) with a snapshot.
       *[other] { $at } takes a snapshot up to index { $n0 } (term { $n1 }) and keeps { $n2 } of those entries for lagging followers.
    }
raft-report-loads_snapshot = { $at } starts installing a snapshot that covers the log up to index { $n0 } (term { $n1 }).

## Warnings about settings

raft-doubt-no_spread = All nodes have the same "election_timeout", so they become candidates together and may split the vote forever. Use a range, such as ["1000ms", "1900ms"].
raft-doubt-expires_between_heartbeats = "heartbeat_timeout" or "leader_lease_timeout" is no longer than "heartbeat", so a healthy leader can lose its leadership between two heartbeats.
raft-doubt-leader_lease_too_long = "leader_lease_timeout" is longer than "heartbeat_timeout", so an isolated leader can overlap with its successor. hashicorp/raft rejects this combination.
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
raft-reason-voted_already = it has already voted in this term
raft-reason-log_not_up_to_date = the candidate's log is less up to date than its own
raft-reason-has_higher_priority = it has a higher priority than the candidate, and its log is at least as long
raft-reason-hears_a_leader = it hasn't timed out on its leader yet or is the leader itself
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
raft-reason-reads_trust_clocks = lease reads assume bounded clock drift, no late TimeoutNow, and followers that remember recent contact with the leader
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
raft-reason-unhealthy_cluster = too few voters have been connected for the last 5 s to form a quorum after the change
raft-reason-too_many_learners = the cluster already has a learner, and etcd allows only one
raft-reason-learner_not_ready = the learner has less than 90% of the leader's log
raft-reason-removes_leader = the leader must transfer leadership before it can be removed or demoted
raft-reason-too_many_slow_voters = too few voters would be responsive after the change
raft-reason-request_timed_out = the forwarded write timed out, but it may still commit
raft-reason-no_leader_in_time = the write timed out while waiting for a leader
raft-reason-just_restarted = it restarted less than an election timeout ago
raft-reason-snapshot_pending = the snapshot that it sent may still be in transit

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

## Settings. Their descriptions are in controls.ftl, which keeps them out of the first load.

raft-setting-election_timeout = Election timeout
raft-setting-heartbeat = Heartbeat interval
raft-setting-tick = Tick interval
raft-setting-tick_phase = Tick offset
raft-setting-pre_vote = PreVote
raft-setting-check_quorum = CheckQuorum
raft-setting-reset_on_step_down = Reset election timer on step-down
raft-setting-refused_by_quorum_steps_back = Concede lost elections
raft-setting-write_before_asking = Persist vote before RequestVote
raft-setting-tell_commits_at_once = Broadcast commits immediately
raft-setting-etcd_rules = etcd/raft library behavior
raft-setting-heartbeat_timeout = Heartbeat timeout
raft-setting-leader_lease_timeout = Leader lease timeout
raft-setting-learner_first = Add voters as learners first
raft-setting-max_entries = Entries per message
raft-setting-etcd_server = etcd server event loop
raft-setting-reads = Read mode
raft-choice-read_index = ReadIndex
raft-choice-lease = lease reads
raft-choice-local = local reads
raft-setting-follower_reads = Follower reads
raft-setting-priority = Election priority
raft-setting-members = Initial voters
raft-setting-learners = Initial learners
raft-setting-snapshot_every = Snapshot threshold
raft-setting-snapshot_time = Snapshot installation time
raft-setting-trailing_entries = Trailing log entries
raft-setting-wait_for_install = No elections during snapshot installation
raft-setting-pause_for_snapshot = Pause replication during a snapshot
raft-setting-apply_changes_on_commit = Apply membership changes on commit
raft-setting-reconfig_check = Membership change checks
raft-choice-none = none
raft-choice-etcd = etcd
raft-choice-tikv = TiKV
raft-setting-forward_proposals = Proposal forwarding
raft-setting-hold_proposals = Hold writes without a leader
raft-setting-piggyback_commit = Piggyback the commit index
raft-setting-delay_votes_after_restart = Delay votes after a restart
raft-setting-after_timeout_now = After sending TimeoutNow
raft-choice-keep_lease = keep the lease
raft-choice-suspect_lease = distrust the lease
raft-choice-step_down = step down

## Presets

raft-preset-paper = Raft paper
raft-preset-etcd = etcd
raft-preset-wide = Wide area
raft-preset-raft_rs = raft-rs
raft-preset-tikv = TiKV
raft-preset-cockroachdb = CockroachDB
raft-preset-hashicorp_raft = hashicorp/raft
raft-preset-consul = Consul servers
raft-preset-vault = Vault
raft-preset-nomad = Nomad

## Rules that can be disabled. Each message describes the behavior with the rule disabled.

raft-without-forget_vote = Servers don't persist their votes.
raft-without-vote_before_writing = Servers send their votes before persisting them.
raft-without-no_log_check = Servers vote without checking the candidate's log.
raft-without-compare_length_only = Voters compare logs by length and ignore the terms.
raft-without-count_old_terms = The leader commits entries from earlier terms by counting replicas.
raft-without-plurality = A candidate wins if a majority of the replies received so far grant it a vote.
raft-without-accept_stale_append = Followers accept AppendEntries from a stale leader.
raft-without-truncate_always = Followers always truncate their logs after the last entry in an AppendEntries message.
raft-without-commit_to_own_end = A follower can advance its commit index to the end of its own log.
raft-without-count_stale_votes = Candidates count votes from earlier terms.
raft-without-count_duplicates = Candidates count duplicate votes from the same server.
raft-without-cling_to_office = A leader doesn't step down when it sees a higher term.
raft-without-no_noop = A new leader skips the no-op entry and serves reads without waiting for a commit in its term.
raft-without-restart_timer_anyway = Denying a vote or seeing a higher term resets the election timer.
raft-without-silent_to_stale_leader = Servers don't reply to a leader from an earlier term.
raft-without-no_force = RequestVote doesn't indicate that a leadership transfer triggered the election.
raft-without-silent_to_low_pre_vote = Servers don't reply to a PreVote from a lower term.
raft-without-lead_before_writing = A candidate becomes the leader before persisting its term and vote.
raft-without-changes_overlap = A membership change can start before the previous one is committed.
raft-without-change_in_old_term = A leader changes membership before committing an entry from its own term.
raft-without-count_the_removed = A leader still counts toward the majority after removing itself from the cluster.
raft-without-new_majority_alone = During joint consensus, a majority of the new configuration is enough.
raft-without-deaf_while_loading = A server ignores all messages while it installs a snapshot.
raft-without-members_once_committed = A server uses a new configuration only once it knows that the change is committed.
raft-without-cut_uncommitted = Snapshots include uncommitted entries.
raft-without-answer_before_applied = A follower serves a read without catching up to the read index.
