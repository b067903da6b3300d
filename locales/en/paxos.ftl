### Paxos vocabulary.

## Roles

paxos-term = ballot
paxos-title-follower = follower
paxos-title-asking = probing for a leader
paxos-title-waiting = waiting to campaign
paxos-title-acceptor = acceptor
paxos-title-learner = learner
paxos-title-preparing = preparing
paxos-title-accepting = proposing
paxos-title-leader = leader

## What a quorum meter counts, as in "2 of 5 promises, 3 needed"

paxos-bench-promises = promises
paxos-bench-accepts = Accepted replies
paxos-bench-heard = nodes responding
paxos-bench-answers = replies

## Headlines and actions

# The timer is the lease that the node granted, if any, and otherwise its leader timeout.
paxos-headline-runs = { $node } will time out in { $span }, unless a message resets its timer.
paxos-headline-before = Every node waits to hear from a leader. The first node to time out sends Prepare.
paxos-action-remove = demoted { $who } to a learner

## The headline of single-decree Paxos. $value and $wanted are the user's text.

paxos-decree-none = No value is chosen yet
paxos-decree-none-details = Any node can propose a value. It is chosen once { $quorum } acceptors accept it in the same ballot.
paxos-decree-no-quorum = Choosing a value takes { $quorum } acceptors, but a proposer can reach at most { $count }.
paxos-decree-prepares = { $node } asks for promises
paxos-decree-proposes = { $node } proposes “{ $value }”
paxos-decree-adopts = { $node } must adopt “{ $value }”
paxos-decree-blocks = { $node }'s higher ballot blocks { $other }
paxos-decree-backs-off = { $node } backs off
paxos-decree-preparing = { $node } wants “{ $wanted }” and has { $count } of the { $needed } promises needed for ballot { $ballot }.
paxos-decree-accepting = { $node } has sent Accept with “{ $value }” in ballot { $ballot }.
paxos-decree-adopting = A Promise reported “{ $value }”, so { $node } has sent Accept with that value in ballot { $ballot }.
paxos-decree-waiting = { $node } still wants “{ $wanted }” and will retry with a higher ballot.
paxos-decree-no-value = { $node } has started ballot { $ballot }, but has no value of its own.
paxos-decree-chosen = “{ $value }” is chosen
paxos-decree-chosen-details = A majority accepted it in ballot { $ballot }.
paxos-decree-overruled = { $node } wanted “{ $wanted }”, but every later ballot must carry “{ $value }”.
paxos-decree-had-to-adopt = { $node } wanted “{ $wanted }”, but had to adopt “{ $value }” because a Promise reported it as accepted.
paxos-decree-unknown = No node knows that yet.
paxos-decree-unaware =
    { $count ->
        [one] { $nodes } hasn't learned it yet.
       *[other] { $nodes } haven't learned it yet.
    }

## In single-decree Paxos, "paxos-single-ID" replaces "paxos-ID", "common-ID" or a label of the web app.

paxos-single-algorithm-paxos = Single-decree Paxos
paxos-single-button-request = Propose…
paxos-single-button-request-whom = Propose…
paxos-single-button-timeout_now = Send Prepare now
paxos-single-action-request = asked { $who } to propose "{ $value }"
paxos-single-event-asked_write = A client asks { $at } to propose "{ $value }".
paxos-single-event-written = { $at } tells the client that its value is chosen.
paxos-single-message-prepare-sent = { $from } sends Prepare to { $to } for ballot { $ballot }.
paxos-single-message-prepare-delivered = { $to } receives Prepare for ballot { $ballot }.
paxos-single-message-promise-sent =
    { $accepted_slots ->
        [0] { $from } sends Promise to { $to } for ballot { $ballot }, reporting no accepted value.
       *[other] { $from } sends Promise to { $to } for ballot { $ballot }, reporting the value that it accepted in ballot { $accepted_ballot }.
    }
paxos-single-message-promise-delivered =
    { $accepted_slots ->
        [0] { $to } receives { $from }'s Promise for ballot { $ballot }, which reports no accepted value.
       *[other] { $to } receives { $from }'s Promise for ballot { $ballot }, which reports the value accepted in ballot { $accepted_ballot }.
    }
paxos-single-message-accept-sent = { $from } sends Accept with "{ $value }" to { $to } in ballot { $ballot }.
paxos-single-message-accept-delivered = { $to } receives Accept with "{ $value }" from { $from } in ballot { $ballot }.
paxos-single-message-accepted-sent = { $from } sends Accepted with "{ $value }" to { $to } in ballot { $ballot }.
paxos-single-message-accepted-delivered = { $to } receives Accepted with "{ $value }" from { $from } in ballot { $ballot }.
paxos-single-report-chosen = { $at } learns the chosen value, because a majority has accepted it in the same ballot.
paxos-single-report-adopted = { $at } adopts the value that a Promise reported.
paxos-single-headline-before = Watch which proposer gets a majority to accept its value.
paxos-single-setting-disk-hint = Promises and accepted values take effect only after they have been written to disk.
paxos-single-hint-heal = Which value is chosen then?
paxos-single-hint-duel = What happens if two nodes propose different values at almost the same time?
paxos-single-hint-stage-duel = Stage a duel…
paxos-single-menu-network = Network
paxos-single-filter-ballots = Ballots
paxos-single-row-chosen = Chosen value

## Rule numbers that explanations cite. Do not translate.

paxos-rule_on-winning = P-8
paxos-rule_on-voting = P-2
paxos-rule_on-staying = P-11
paxos-rule_on-yielding = P-11
paxos-rule_on-committing = P-5
paxos-rule_on-running = P-12

## Messages. A ballot is written as its number and its proposer: 3·N2.

paxos-message-prepare = Prepare
paxos-message-prepare-sent = { $from } sends Prepare to { $to } for ballot { $ballot }, starting at slot { $slot }.
paxos-message-prepare-delivered = { $to } receives Prepare for ballot { $ballot }, starting at slot { $slot }.
paxos-message-promise = Promise
paxos-message-promise-sent =
    { $accepted_slots ->
        [0] { $from } sends Promise to { $to } for ballot { $ballot }, reporting no accepted values.
        [one] { $from } sends Promise to { $to } for ballot { $ballot }, reporting an accepted value for { $accepted_slots } slot.
       *[other] { $from } sends Promise to { $to } for ballot { $ballot }, reporting accepted values for { $accepted_slots } slots.
    }
paxos-message-promise-delivered =
    { $accepted_slots ->
        [0] { $to } receives { $from }'s Promise for ballot { $ballot }, which reports no accepted values.
        [one] { $to } receives { $from }'s Promise for ballot { $ballot }, which reports an accepted value for { $accepted_slots } slot.
       *[other] { $to } receives { $from }'s Promise for ballot { $ballot }, which reports accepted values for { $accepted_slots } slots.
    }
paxos-message-accept = Accept
paxos-message-accept-sent = { $from } sends Accept to { $to } for slot { $slot } in ballot { $ballot }.
paxos-message-accept-delivered = { $to } receives Accept from { $from } for slot { $slot } in ballot { $ballot }.
paxos-message-accepted = Accepted
paxos-message-accepted-sent = { $from } sends Accepted to { $to } for slot { $slot } in ballot { $ballot }.
paxos-message-accepted-delivered = { $to } receives Accepted from { $from } for slot { $slot } in ballot { $ballot }.
paxos-message-nack = Nack
paxos-message-nack-sent = { $from } sends Nack to { $to } for ballot { $ballot } because it has promised ballot { $promised }.
paxos-message-nack-sent-leased = { $from } sends Nack to { $to } for ballot { $ballot } because it has granted a lease to another node.
paxos-message-nack-delivered = { $to } receives Nack for ballot { $ballot } from { $from }, which has promised ballot { $promised }.
paxos-message-nack-delivered-leased = { $to } receives Nack for ballot { $ballot } from { $from }, which has granted a lease to another node.
paxos-message-heartbeat = heartbeat
paxos-message-heartbeat-sent = { $from } sends a heartbeat to { $to } for ballot { $ballot }.
paxos-message-heartbeat-delivered = { $to } receives a heartbeat from { $from } for ballot { $ballot }.
paxos-message-heartbeat_reply = heartbeat reply
paxos-message-heartbeat_reply-sent =
    { $chosen ->
        [one] { $from } replies to { $to }'s heartbeat, reporting that it has learned the value of { $chosen } slot.
       *[other] { $from } replies to { $to }'s heartbeat, reporting that it has learned the values of { $chosen } slots.
    }
paxos-message-heartbeat_reply-delivered =
    { $chosen ->
        [one] { $to } receives a heartbeat reply from { $from }, which has learned the value of { $chosen } slot.
       *[other] { $to } receives a heartbeat reply from { $from }, which has learned the values of { $chosen } slots.
    }
paxos-message-chosen = catch-up message
paxos-message-chosen-short = catch-up
paxos-message-chosen-sent =
    { $count ->
        [one] { $from } sends { $count } chosen value to { $to } for slot { $slot }.
       *[other] { $from } sends { $count } chosen values to { $to }, starting at slot { $slot }.
    }
paxos-message-chosen-delivered =
    { $count ->
        [one] { $to } learns { $count } chosen value for slot { $slot }.
       *[other] { $to } learns { $count } chosen values, starting at slot { $slot }.
    }
paxos-message-probe = probe
paxos-message-probe-sent = { $from } sends a probe to ask whether { $to } has heard from a leader.
paxos-message-probe-delivered = { $to } receives a probe from { $from }, which is checking for a live leader.
paxos-message-probe_reply = probe reply
paxos-message-probe_reply-sent = { $from } replies to { $to }'s probe, reporting whether it has heard from a leader.
paxos-message-probe_reply-delivered = { $to } receives { $from }'s probe reply.

## Timers

paxos-timer-heartbeat = heartbeat timer
paxos-timer-heartbeat-fired = { $at }'s heartbeat timer fires.
paxos-timer-window = leader timeout
paxos-timer-window-fired = { $at } times out waiting to hear from a leader.
paxos-timer-round = round timeout
paxos-timer-round-fired = { $at } times out waiting for a majority to reply.
paxos-timer-back_off = backoff timer
paxos-timer-back_off-fired = { $at } retries after its backoff.
paxos-timer-lease = lease
paxos-timer-lease-fired = { $at }'s lease expires.
paxos-timer-grant = lease grant
paxos-timer-grant-fired = Any lease that { $at } granted has now expired.
paxos-timer-election = election timeout
paxos-timer-election-fired = { $at }'s election timeout expires before any other node has started an election.

## Protocol events

paxos-report-chosen = { $at } sees that a majority has accepted a value for slot { $n0 } in ballot { $n1 }, so that value is chosen.
paxos-report-adopted = { $at } adopts the previously accepted value for slot { $n0 }.
paxos-report-hole_filled = { $at } fills the gap at slot { $n0 } with a no-op.
paxos-report-lease_ended = { $at } can no longer serve reads locally because its lease has expired.
paxos-report-lease_from_answer = { $at } renews its lease based on a delayed reply and resumes serving reads locally.
paxos-report-voters_change = { $at } proposes a new configuration with a quorum of { $n1 } out of { $n0 }. Until the configuration is chosen, a majority of the old voters must also agree.

## Warnings about settings

paxos-doubt-late_heartbeat = "timeout" is not longer than "heartbeat", so followers start elections before the next heartbeat arrives and leadership is never stable. Set "timeout" to several heartbeat intervals.

## Reasons. These clauses follow a colon or stand alone as sentences; "it" is the node.

paxos-reason-promised_a_higher_ballot = it has promised a higher ballot
paxos-reason-lease_granted = a leader's lease may not have expired yet
paxos-reason-not_preparing = it is not in the Prepare phase
paxos-reason-promises_another_ballot = the Promise is for a different ballot
paxos-reason-counted_already = the sender's reply has already been counted
paxos-reason-nothing_to_propose = it has no value to propose yet
paxos-reason-refuses_an_earlier_ballot = the Nack is for an earlier ballot
paxos-reason-already_promised = it already has promises from a majority
paxos-reason-already_chosen = a value has already been chosen
paxos-reason-older_than_known = it has already seen this Accepted message or a newer one
paxos-reason-accepts_another_ballot = the Accepted message is for a different ballot
paxos-reason-answers_another_ballot = the reply is for a different ballot
paxos-reason-asks_no_more = it is no longer probing for a leader
paxos-reason-no_majority_answered = its last heartbeat was not acknowledged by a majority
paxos-reason-not_the_leader = it is not the leader
paxos-reason-already_leads = it is already the leader
paxos-reason-already_proposes = it is already proposing another value
paxos-reason-another_value_chosen = a different value was chosen
paxos-reason-one_decision_no_reads = single-decree Paxos chooses only one value and doesn't support reads
paxos-reason-outcome_unknown = it lost leadership, so the outcome of the write is unknown
paxos-reason-follows_nobody = it is not following a leader
paxos-reason-paxos_hands_nothing_over = Paxos doesn't support leadership transfer, but another node takes over if the leader steps down
paxos-reason-clocks_are_apart = clock drift exceeds the bound that the leases assume
paxos-reason-majority_decides = in Paxos, only a majority can change the set of voters
paxos-reason-one_decision_same_voters = single-decree Paxos doesn't support membership changes
paxos-reason-change_not_chosen = the previous membership change hasn't been chosen yet
paxos-reason-same_voters = the set of voters would stay the same
paxos-reason-nobody_left = the cluster would have no voters left
paxos-reason-has_no_vote = it is not a voting member

## Node state

paxos-row-members = Voters
paxos-row-members_before = Old voters (still required)
paxos-row-learners = Learners
paxos-row-ballot = Current ballot
paxos-row-seen = Highest ballot seen
paxos-row-commit = Chosen up to slot
paxos-row-chosen = Chosen values
paxos-row-wish = Value to propose
paxos-row-next = Next free slot
paxos-row-open = Pending slots
paxos-row-granted = Lease granted to
paxos-row-promised = Promised
paxos-row-used = Last ballot used
paxos-row-accepted = Accepted

## Safety properties. The names stay in English; each "broken" message describes a violation.

paxos-property-one_value_chosen = Agreement
paxos-property-one_value_chosen-violated = Two different values were chosen for slot { $n0 }. Each was accepted by a majority.
paxos-property-promises_survive_crashes = Durable promises
paxos-property-promises_survive_crashes-violated = { $a } fell back to a lower ballot than it had promised.
paxos-property-accepted_is_safe = Safe proposals
paxos-property-accepted_is_safe-violated = { $b } accepted a new value for slot { $n0 }, although { $a }'s value from a lower ballot was chosen or still could be.
paxos-property-one_value_per_ballot = One value per ballot
paxos-property-one_value_per_ballot-violated =
    { $nodes ->
        [one] { $a } accepted two different values for slot { $n0 } in ballot { $n1 }.
       *[other] { $a } and { $b } accepted different values for slot { $n0 } in ballot { $n1 }.
    }
paxos-property-chosen_was_asked_for = Validity
paxos-property-chosen_was_asked_for-violated = Slot { $n0 } holds a value that no client proposed.
paxos-property-learned_is_chosen = Learner safety
paxos-property-learned_is_chosen-violated = { $a } learned a value for slot { $n0 } that wasn't the first to be chosen.
paxos-property-reads_are_fresh = Linearizable reads
paxos-property-reads_are_fresh-violated = { $a } served a stale read at slot { $n0 } after the write at slot { $n1 } had completed.
paxos-property-progress_of_duels = Liveness with dueling proposers
paxos-property-progress_of_duels-violated = Paxos doesn't guarantee progress when proposers compete.

## Settings

paxos-setting-mode = Paxos variant
paxos-setting-mode-hint = In single-decree Paxos, any node can propose a value, and only one value is chosen. Multi-Paxos elects a leader and chooses a sequence of values.
paxos-choice-single = single-decree Paxos
paxos-choice-multi = Multi-Paxos
paxos-setting-heartbeat = Heartbeat interval
paxos-setting-heartbeat-hint = How often the leader sends heartbeats.
paxos-setting-window = Leader timeout
paxos-setting-window-hint = How long a follower waits to hear from a leader before starting an election.
paxos-setting-slack = Jitter
paxos-setting-slack-hint = The maximum random delay added to the leader timeout. The delay makes simultaneous elections less likely.
paxos-setting-deference = Hold-off time
paxos-setting-deference-hint = How long a node postpones its own election after seeing another node's Prepare.
paxos-setting-round = Round timeout
paxos-setting-round-hint = How long a proposer waits for a majority before it retries.
paxos-setting-back_off = Backoff
paxos-setting-back_off-hint = How long a proposer waits after a failed attempt. If the minimum and maximum are equal, dueling proposers can livelock.
paxos-setting-growing = Exponential backoff
paxos-setting-growing-hint = The backoff doubles after each consecutive failure.
paxos-setting-leases = Leader leases
paxos-setting-leases-hint = Followers reject other proposers for the duration of the lease, so the leader can serve reads locally.
paxos-setting-lease = Lease duration
paxos-setting-lease-hint = How long a lease remains valid after it is granted.
paxos-setting-drift = Maximum clock drift
paxos-setting-drift-hint = The leader shortens its lease by this percentage in case its clock runs slow.
paxos-setting-margin = Lease safety margin
paxos-setting-margin-hint = The leader shortens its lease by this fixed amount, in addition to the allowance for clock drift.
paxos-setting-election = Election timeout
paxos-setting-election-hint = How long a node waits between probing for a leader and starting an election. Set to 0 to skip the probe and start immediately.
paxos-setting-members = Initial voters
paxos-setting-members-hint = The number of initial voters, starting with N1. The remaining nodes are learners. Set to 0 to make every node a voter.
paxos-setting-steps_down = Step down on quorum loss
paxos-setting-steps_down-hint = The leader steps down unless a majority acknowledges each heartbeat before the next one is due.
paxos-setting-tolerate_nacks = Tolerate a minority of Nacks
paxos-setting-tolerate_nacks-hint = A rejected leader keeps leading while the other acceptors could form a majority. This has no effect with leases.

## Presets

paxos-preset-lan = Local network
paxos-preset-cocagne = cocagne/paxos
paxos-preset-riak_ensemble = riak_ensemble
paxos-preset-single_decree = Single-decree

## Rules

rule-p1 = A proposer picks a ballot higher than any it has used or seen.
rule-p1-source = Paxos.tla, Phase1a
rule-p2 = An acceptor promises a ballot only if that ballot is higher than any it has promised before. The Promise reports any values that the acceptor has already accepted.
rule-p2-source = Paxos.tla, Phase1b
rule-p3 = Once a majority has promised, the proposer must propose the reported value with the highest ballot. The proposer can propose its own value only if none was reported.
rule-p3-source = Paxos.tla, Phase2a
rule-p4 = An acceptor accepts a proposal unless it has promised a higher ballot. The acceptor persists the proposal before replying with Accepted.
rule-p4-source = Paxos.tla, Phase2b
rule-p5 = A value is chosen once a majority of acceptors has accepted it in the same ballot.
rule-p5-source = Voting.tla, ChosenAt
rule-p6 = Once a value is chosen, every proposal with a higher ballot must carry that value, so no other value can be chosen.
rule-p6-source = Voting.tla
rule-p7 = After a failed attempt, a proposer retries after a random backoff that grows with each attempt.
rule-p7-source = cocagne/multi-paxos-example
rule-p8 = A proposer becomes the leader by completing a single Prepare phase for all open slots.
rule-p8-source = MultiPaxos-SMR.tla
rule-p9 = A new leader re-proposes the reported values with its own ballot and fills any gaps with no-ops.
rule-p9-source = Paxos Made Simple, §3
rule-p10 = With a stable leader, choosing a value takes one round trip. Heartbeats tell the followers how much of the log is chosen.
rule-p10-source = Paxos Made Simple, §3 (one round trip); Conclave itself (the heartbeats)
rule-p11 = A proposer that sees a higher ballot gives up its own.
rule-p11-source = cocagne/paxos
rule-p12 = A node starts an election if it doesn't hear from a leader within the leader timeout. The node holds off if another node has already started an election.
rule-p12-source = cocagne/paxos
rule-p13 = An acceptor that grants a lease makes no promises to other proposers until the lease expires. The leader measures the lease from the time it sent the request.
rule-p13-source = riak_ensemble; Chubby paper, §2.2
rule-p14 = The leader uses its ballot as the fencing token.
rule-p14-source = Follows from P-2
rule-p15 = A leader steps down unless a majority acknowledges each heartbeat before the next one is due.
rule-p15-source = riak_ensemble, leader_tick
rule-p16 = Before starting an election, a node probes a majority for a live leader. If no leader is found, the node waits for an election timeout before proceeding.
rule-p16-source = riak_ensemble, probe and election
rule-p17 = The set of voters is stored in the log. Until a new set is chosen, every decision needs majorities of both the old and the new set.
rule-p17-source = riak_ensemble, views

## Rules that can be disabled. "without" describes the behavior with the rule disabled; "for" states what the rule ensures.

paxos-without-promises_forgotten = Acceptors don't persist their promises.
paxos-for-promises_forgotten = A preempted proposer is still rejected after acceptors restart.
paxos-without-accepted_forgotten = Acceptors don't persist the values they accept.
paxos-for-accepted_forgotten = A chosen value survives acceptor restarts.
paxos-without-nothing_adopted = Proposers ignore the accepted values reported in promises.
paxos-for-nothing_adopted = Once a value is chosen, no other value can be chosen.
paxos-without-lowest_adopted = Proposers adopt the value from the lowest ballot reported in the promises.
paxos-for-lowest_adopted = When acceptors report different values, the proposer keeps the one that may have been chosen.
paxos-without-any_ballot_accepted = Acceptors accept any ballot, regardless of their promises.
paxos-for-any_ballot_accepted = A delayed Accept from a preempted proposer can't get a value chosen.
paxos-without-ballots_shared = Ballots don't include the proposer's ID, and acceptors promise the same ballot to several proposers.
paxos-for-ballots_shared = Two proposers never use the same ballot for different values.
paxos-without-counted_by_value = Learners count Accepted messages by value and ignore the ballot.
paxos-for-counted_by_value = A learner never learns a value that wasn't chosen.
paxos-without-ballots_forgotten = Proposers don't persist the ballots they have used.
paxos-for-ballots_forgotten = A restarted proposer never reuses a ballot for a different value.
paxos-without-reported_from_own_end = If an acceptor knows that a slot's value is chosen, it omits that slot from its Promise.
paxos-for-reported_from_own_end = A new leader that has fallen behind learns the values that are already chosen.
paxos-without-holes_left = A new leader doesn't fill gaps in the log.
paxos-for-holes_left = A gap in the log doesn't block later slots.
paxos-without-lease_from_receipt = The leader starts its lease timer when the reply arrives, not when the request is sent.
paxos-for-lease_from_receipt = A leader stops serving local reads before another node can replace it.
paxos-without-lease_forgotten = After a restart, an acceptor doesn't wait for the leases it granted to expire.
paxos-for-lease_forgotten = A restarted acceptor doesn't help elect a new leader while an earlier lease may still be valid.
paxos-without-no_back_off = A rejected proposer retries immediately.
paxos-for-no_back_off = Dueling proposers don't preempt each other forever.
paxos-without-new_voters_alone = During a membership change, a majority of the new voters is enough.
paxos-for-new_voters_alone = Nodes that still use the old configuration can't choose a conflicting value.
