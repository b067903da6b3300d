### Counterexamples, and the titles of the rules that can be disabled.

## The result

counterexample-property = Violated property: { $property }
counterexample-disabled = Disabled: { $rule }
counterexample-rule-applies =
    { $count ->
        [one] The disabled rule would have applied here: { $rules }.
       *[other] The disabled rules would have applied here: { $rules }.
    }
# $events is one or two sentences.
counterexample-without-rule = Without the rule: { $events }
counterexample-with-rule = With the rule: { $events }
counterexample-event-because = { $event } Reason: { $reason }.
counterexample-nothing-because = Nothing happens, because { $reason }.
counterexample-prevented = With the rule enabled, the same faults don't cause this.
counterexample-not-prevented = This also happens with all rules enabled.
counterexample-builtin = This built-in example uses its own cluster and settings.
counterexample-compare = Compare with the rule enabled
counterexample-first-step = First step
counterexample-step-time = { $ms } ms
counterexample-scenario = Counterexample
counterexample-runs-diverge = The runs diverge at { $ms } ms: { $events }
counterexample-no-violation = The violation doesn't happen in this run.
counterexample-view-values = Accepted values
counterexample-column-accepted = Slot: ballot and value
counterexample-view-store = Fencing tokens at the store
counterexample-column-token = Token
counterexample-column-store = Store
counterexample-token-accepted = accepts writes
counterexample-token-rejected = rejects the token
counterexample-needs-one-rule = A built-in example needs exactly one disabled rule.
counterexample-none-exists = This rule has no counterexample here, because the simulated leader always resends a follower's missing entries along with the commit index. The rule matters in implementations that don't.
counterexample-cli-advice = To see the built-in counterexample for this rule, replace --for with --example.
counterexample-vote-forgotten = { $node } restarts and has forgotten its vote for { $candidate }.

## The rules to disable first

counterexample-starters = Good rules to start with
counterexample-play = Show what goes wrong
counterexample-other-rules = Other rules ({ $count })

## The visible damage that follows a violation

consequence-lost-write = Data loss: a client was told that its write "{ $value }" was committed, and that write is now gone.
consequence-conflicting-writes = One client was told that "{ $first }" is committed at index { $index }, and another that "{ $second }" is.
consequence-conflicting-decisions = { $first } decided on "{ $first_value }" for slot { $slot }, but { $second } decided on "{ $second_value }". Clients now get different answers from them.
consequence-diverged = { $first } and { $second } have applied different entries at index { $index }, so their copies of the data differ.
consequence-leaders-in-one-term = Split brain: { $nodes } are acting as leader at the same time, in { $term_word } { $term }.
consequence-two-leaders = Split brain: { $nodes } are acting as leader at the same time.
consequence-wrong-leader = { $leader } is acting as leader, although { $node } is running and has a higher ID.
consequence-outage = Outage: the cluster has had no leader for { $duration }.

## Harm that no safety property covers. Each has a title, the property that the run lacks, and a description.

symptom-no-leader = A prolonged outage
symptom-no-leader-property = Availability (a leader is elected promptly)
symptom-no-leader-details = The cluster still has no leader.
symptom-two-leaders = A stale leader that doesn't step down
symptom-two-leaders-property = Liveness (a replaced leader steps down)
symptom-two-leaders-details = { $nodes } both still act as leader.
symptom-left-out = A node locked out of the cluster
symptom-left-out-property = Liveness (every running node joins the leader)
symptom-left-out-details = { $node } still hasn't joined leader { $leader }.
symptom-wrong-leader = A follower waiting for the wrong leader
symptom-wrong-leader-details = { $node } is still trying to follow { $other }, which isn't leading.
symptom-deposed = An unnecessary election
symptom-deposed-property = Availability (a healthy leader stays leader)
symptom-deposed-details = { $leader } was healthy, but it had to step down at { $ms } ms.
symptom-stalled = Stalled writes
symptom-stalled-property = Liveness (writes complete)
symptom-stalled-details = No write has completed yet.
symptom-fenced = A legitimate leader locked out of the store
symptom-fenced-property = Each new leader has a higher token
symptom-fenced-details = { $leader } is the current leader, but the store rejects its token because an earlier leader had a higher one.

## Titles of counterexamples, by the ID of the violated property. Each is a noun phrase that says what goes wrong.

common-harm-one_leader_per_term = Two leaders elected in one term
common-harm-leader_append_only = A leader that overwrites its own log
common-harm-logs_agree = Diverging logs
common-harm-committed_survive = Loss of a committed entry
common-harm-same_applied = Different entries applied at one index
common-harm-one_vote_per_term = Two votes from one server in one term
common-harm-terms_never_fall = A forgotten term
common-harm-commit_never_falls = A decreasing commit index
common-harm-commit_has_quorum = A commit without a quorum
common-harm-fresh_reads = A stale read
common-harm-reads_are_fresh = A stale read
common-harm-one_value_chosen = Two values chosen for one slot
common-harm-promises_survive_crashes = A forgotten promise
common-harm-accepted_is_safe = An unsafe proposal
common-harm-one_value_per_ballot = Two values in one ballot
common-harm-chosen_was_asked_for = A value that no client proposed
common-harm-learned_is_chosen = A value learned but never chosen
common-harm-one_leader_per_epoch = Two leaders in one epoch
common-harm-epochs_never_fall = A forgotten epoch
common-harm-same_history = Diverging histories
common-harm-nothing_committed_is_lost = Loss of committed data
common-harm-one_transaction_per_zxid = Two transactions with one zxid
common-harm-order_of_the_leader = Transactions logged out of order
common-harm-committed_by_a_quorum = A commit without a quorum
common-harm-answered_writes_stay = An acknowledged but uncommitted write
common-harm-answered_writes_are_committed = An acknowledged but uncommitted write
common-harm-primary_integrity = Delivery of a transaction that the leader lacked
common-harm-highest_live_wins = The wrong coordinator
common-harm-one_leader = Disagreement about the leader
common-harm-highest_wins = The wrong leader
common-harm-leases_do_not_overlap = Two lease holders at once
common-harm-every_holder_has_its_number = A reused lease number
common-harm-servers_agree = Diverging servers
common-harm-turns_in_order = A new leader with a lower token
common-harm-lowest_leads = A leader that skipped the queue
common-harm-leads_by_its_own_session = A leader with an old session's znode
common-harm-one_znode_per_session = An orphaned znode
common-harm-watches_fire = A watch that never fires
common-harm-store_tokens_never_go_back = A stale write accepted by the store

## Titles of the rule switches. Each says what the rule requires. The ID describes the behavior without the rule.

raft-switch-forget_vote = Persist each vote
raft-switch-vote_before_writing = Persist a vote before sending it
raft-switch-no_log_check = Vote only for an up-to-date log
raft-switch-compare_length_only = Compare last terms before log lengths
raft-switch-count_old_terms = Commit only current-term entries by counting replicas
raft-switch-plurality = Require votes from a majority of all servers
raft-switch-accept_stale_append = Reject AppendEntries from a stale leader
raft-switch-truncate_always = Truncate the log only on a conflict
raft-switch-commit_to_own_end = Commit only entries that match the leader's log
raft-switch-count_stale_votes = Ignore votes from earlier terms
raft-switch-count_duplicates = Count each server's vote once
raft-switch-cling_to_office = Step down on seeing a higher term
raft-switch-no_noop = Commit a no-op entry before serving reads
raft-switch-restart_timer_anyway = Keep the election timer running after denying a vote
raft-switch-silent_to_stale_leader = Reply to a stale leader with the current term
raft-switch-no_force = Flag the RequestVote of a leadership transfer
raft-switch-silent_to_low_pre_vote = Reply to a PreVote from a lower term
raft-switch-lead_before_writing = Persist the term and vote before leading
raft-switch-changes_overlap = Allow one membership change at a time
raft-switch-change_in_old_term = Commit in the current term before changing membership
raft-switch-count_the_removed = Exclude a removed leader from the quorum
raft-switch-new_majority_alone = Require both majorities during joint consensus
raft-switch-deaf_while_loading = Handle heartbeats while installing a snapshot
raft-switch-members_once_committed = Use a configuration as soon as it is in the log
raft-switch-cut_uncommitted = Include only committed entries in a snapshot
raft-switch-answer_before_applied = Apply the read index before serving a follower read

paxos-switch-promises_forgotten = Persist each promise
paxos-switch-accepted_forgotten = Persist accepted values
paxos-switch-nothing_adopted = Adopt a previously accepted value
paxos-switch-lowest_adopted = Adopt the value with the highest ballot
paxos-switch-any_ballot_accepted = Reject ballots lower than the promised one
paxos-switch-ballots_shared = Make ballots unique to each proposer
paxos-switch-counted_by_value = Count Accepted messages per ballot
paxos-switch-ballots_forgotten = Persist the last ballot used
paxos-switch-reported_from_own_end = Report chosen slots in a Promise
paxos-switch-holes_left = Fill gaps in the log with no-ops
paxos-switch-lease_from_receipt = Start the lease when the request is sent
paxos-switch-lease_forgotten = Wait for granted leases to expire after a restart
paxos-switch-no_back_off = Back off before retrying
paxos-switch-new_voters_alone = Require both majorities during a membership change

zab-switch-server_id_only = Compare epoch and zxid before the server ID
zab-switch-zxid_before_epoch = Compare the epoch before the zxid
zab-switch-no_finalize_wait = Wait for a better vote before finalizing
zab-switch-epochs_not_durable = Persist epochs
zab-switch-epoch_before_history = Persist the history before the epoch
zab-switch-no_leader_check = Join only a server that reports LEADING
zab-switch-no_round_check = Lead only on votes from the current round
zab-switch-keep_old_vote = Discard adopted votes in a new round
zab-switch-epoch_alone = Consult a quorum before choosing an epoch
zab-switch-no_truncation = Truncate transactions that the leader doesn't have
zab-switch-serve_before_quorum = Synchronize a quorum before serving clients
zab-switch-zombie_leader = Step down after losing quorum
zab-switch-settled_by_every_field = Match final votes by leader and epoch only
zab-switch-never_yields = Reject followers with a newer history
zab-switch-observers_count = Exclude observers from the quorum

bully-switch-no_answer = Reply OK to an Election message
bully-switch-no_starting_over = Restart the election if no Coordinator message arrives
bully-switch-any_claim = Reject a coordinator with a lower ID
bully-switch-short_answer_timeout = Wait a full round trip for an OK
bully-switch-no_attempt_number = Ignore replies to earlier attempts
bully-switch-no_incarnation = Ignore replies from before a restart

zookeeper-switch-lead_on_event = Check the queue again when a watch fires
zookeeper-switch-no_recheck = Check that the watched znode exists
zookeeper-switch-ignore_disconnect = Step down when disconnected
zookeeper-switch-no_owner_test = Check that the current session owns the znode
zookeeper-switch-sort_by_name = Sort znodes by sequence number
zookeeper-switch-no_guid = Look for an existing znode before retrying a create
zookeeper-switch-no_rearm = Restore the watch after reconnecting
zookeeper-switch-suffix_token = Use the zxid, not the sequence number, as the token
zookeeper-switch-session_token = Use the zxid, not the session ID, as the token

lease-switch-last_writer_wins = Check the record's version on every write
lease-switch-take_what_is_held = Wait for the current lease to expire
lease-switch-count_from_the_answer = Start the renew deadline when the request is sent
lease-switch-never_give_up = Step down at the renew deadline

appointed-switch-same_epoch = Increment the leader epoch for each new leader
appointed-switch-commit_alone = Commit a record only when the whole ISR has it
appointed-switch-no_truncation = Truncate a diverged log
appointed-switch-anybody_is_in_sync = Appoint leaders only from the ISR

ring-switch-no_replacing = Replace a lower ID with the node's own
ring-switch-no_stopping = Discard a lower ID after sending a higher one
ring-switch-no_skipping = Skip a neighbor that is down
ring-switch-no_returning = Keep contacting skipped nodes
ring-switch-no_end = Discard an ID after one trip around the ring
ring-switch-no_starting_over = Restart an election that produces no leader
