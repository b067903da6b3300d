### Ring election (Chang and Roberts).

## Rules

rule-c1 = A node that detects that there is no leader becomes a participant and sends its own ID to its neighbor in an Election message.
rule-c1-source = Chang and Roberts algorithm
rule-c2 = A node that receives an ID higher than its own forwards that ID and becomes a participant.
rule-c2-source = Chang and Roberts algorithm
rule-c3 = A node that is not yet a participant replaces a lower incoming ID with its own.
rule-c3-source = Chang and Roberts algorithm
rule-c4 = A participant discards any ID lower than its own, because it has already sent a higher ID.
rule-c4-source = Chang and Roberts algorithm
rule-c5 = A node that receives its own ID becomes leader, because the ID has circled the ring without reaching a node with a higher ID.
rule-c5-source = Chang and Roberts algorithm
rule-c6 = The new leader sends an Elected message around the ring. Each node records the leader and forwards the message.
rule-c6-source = Chang and Roberts algorithm
rule-c7 = If a neighbor does not acknowledge a message, the sender skips that neighbor and resends the message to the next node.
rule-c7-source = Chang and Roberts algorithm
rule-c8 = The leader sends heartbeats around the ring. Heartbeats also go to skipped nodes, in case those nodes have recovered.
rule-c8-source = Conclave itself (the original algorithm assumes no failures)
rule-c9 = An ID is discarded if it circles the ring without reaching its owner. A participant that times out restarts the election.
rule-c9-source = Conclave itself (the original algorithm assumes no failures)

## Overview

ring-doubt-late_heartbeat = "timeout" is not longer than "heartbeat", so nodes will time out between heartbeats and keep starting elections. Set "timeout" to several times the heartbeat interval.
# Rule numbers that the "Why?" panel cites. Do not translate.
ring-rule_on-winning = C-5
ring-rule_on-staying = C-8
ring-rule_on-running = C-1
ring-algorithm-assumes = The ring algorithm assumes that messages are never delayed or lost and that nodes never pause. If these assumptions fail, the algorithm provides no guarantees.
ring-headline-before = The first node to time out sends its ID around the ring.
ring-case-introduction = Enter the IDs in the order of the ring. The nodes that start send their IDs at the same instant. Every message takes the same time.
ring-case-heading = Count the messages with one starter
ring-case-best = Best case: the highest ID starts
ring-case-best-count = 2n
ring-case-worst = Worst case for one starter: the node after the highest ID starts
ring-case-worst-count = 3n − 1
ring-case-all = Worst case overall: all nodes start, and the IDs decrease along the ring
ring-case-all-count = n(n + 1)/2 + n
ring-case-differences = Here, n is the number of running nodes, and each count includes the n Elected messages. The textbook ring has no failures. In this one, a message to a crashed node is sent again to the next node, so subtract those to get the textbook's count.

## Messages

ring-message-election = Election message
ring-message-election-short = Election
ring-message-election-sent = { $from } sends Election with ID { $candidate } to { $to }.
ring-message-election-delivered = { $to } receives Election with ID { $candidate } from { $from }.
ring-message-elected = Elected message
ring-message-elected-short = Elected
ring-message-elected-sent = { $from } sends Elected to { $to }, announcing N{ $leader } as the leader.
ring-message-elected-delivered = { $to } receives Elected from { $from }, which names N{ $leader } as the leader.
ring-message-alive = heartbeat
ring-message-alive-sent = { $from } sends { $to } a heartbeat that names N{ $leader } as the leader.
ring-message-alive-delivered = { $to } receives a heartbeat from { $from } that names N{ $leader } as the leader.
ring-message-ack = acknowledgment
ring-message-ack-sent = { $from } acknowledges { $to }'s message.
ring-message-ack-delivered = { $to } receives an acknowledgment from { $from }.

## Events

ring-report-skips = { $at } assumes that N{ $n0 } has failed and skips it.

## Reasons
## Clauses without a final period that are embedded in other sentences. "It" is the node that acted.

ring-reason-election_runs = it is already participating in an election
ring-reason-takes_no_part = it has restarted since sending its ID and is no longer a participant
ring-reason-higher_id_on_its_way = it has already sent a higher ID
ring-reason-went_all_round = the message has gone all the way around the ring
ring-reason-follows_a_higher_one = it follows a leader with a higher ID, whose heartbeats will also reach the other leader
ring-reason-follows_nobody = it is not following a leader
ring-reason-highest_id_cannot_yield = the node with the highest ID always wins, so the leader cannot step down or transfer leadership
ring-reason-has_no_token = the ring algorithm has no fencing token, so the node cannot tell that it is stale
ring-reason-keeps_no_log = the ring algorithm only elects a leader and has no log to write to
ring-reason-message_lost = a message was lost
ring-reason-message_late = a message took longer than the timeouts allow
ring-reason-node_pauses = a node was paused
ring-reason-clock_drifts = a clock is running fast or slow
ring-reason-timeouts_do_not_fit = the timeouts are too short for a ring of this size

## Roles

ring-event-booted_again = { $at } restarts.
ring-title-follower = follower
ring-title-participant = participant
ring-title-leader = leader

## Timers

ring-timer-patience = heartbeat timeout
ring-timer-patience-fired = { $at } times out waiting to hear from a leader.
ring-timer-election = election timeout
ring-timer-election-fired = { $at } times out waiting for the election result.
ring-timer-answer = acknowledgment timeout
ring-timer-answer-fired = { $at } times out waiting for its neighbor's acknowledgment.
ring-timer-heartbeat = heartbeat timer
ring-timer-heartbeat-fired = { $at }'s next heartbeat is due.

## Node state

ring-row-id = ID
ring-row-leader = Leader
ring-row-neighbour = Neighbor
ring-row-skipped = Skipped nodes
ring-bench-none = The ring algorithm does not count votes. The reachable node with the highest ID wins.

## Safety properties

ring-property-one_leader = All nodes agree on one leader (if no message is delayed or lost)
ring-headline-one_leader = The nodes disagree about the leader
ring-property-one_leader-violated = { $a } and { $b } disagree about which node is the leader.
ring-property-highest_wins = Highest ID in the ring wins (if no message is delayed or lost)
ring-headline-highest_wins = The highest ID didn't win
ring-property-highest_wins-violated = { $a } won even though { $b }, which has a higher ID, was in the ring.
ring-property-partition_or_pause = Safety during partitions or pauses
ring-property-partition_or_pause-violated = The ring algorithm does not guarantee safety during partitions or pauses.

## Settings

ring-setting-patience = Heartbeat timeout
ring-setting-patience-hint = A node starts an election if it hasn't heard from a leader for this long. The timeout is chosen at random each time.
ring-setting-election = Election timeout
ring-setting-election-hint = How long a participant waits for a result before it restarts the election.
ring-setting-answer = Acknowledgment timeout
ring-setting-answer-hint = A node skips its neighbor if no acknowledgment arrives within this time. Set this timeout to twice the maximum latency.
ring-setting-heartbeat = Heartbeat interval
ring-setting-heartbeat-hint = How often the leader sends a heartbeat around the ring.
ring-setting-direction = Ring direction
ring-setting-direction-hint = Whether messages travel toward higher or lower node numbers. With the default IDs, the lower direction takes the most messages.
ring-choice-upwards = N1, N2, N3 …
ring-choice-downwards = … N3, N2, N1
ring-preset-lan = Local network
ring-preset-wan = Wide area network

## Rules that can be disabled
## "without" describes the behavior when the rule is disabled, and "for" describes what the rule ensures.

ring-without-no_replacing = A node that is not yet a participant forwards a lower ID instead of replacing it with its own.
ring-for-no_replacing = The node with the highest ID wins, no matter which node starts the election.
ring-without-no_stopping = A participant forwards a lower ID even after sending a higher one.
ring-for-no_stopping = An ID that cannot win is discarded before it circles the ring.
ring-without-no_skipping = A node does not skip a neighbor that is down.
ring-for-no_skipping = An election finishes even if a node is down.
ring-without-no_returning = A skipped node is never contacted again.
ring-for-no_returning = A node that recovers rejoins the ring.
ring-without-no_end = The ID of a crashed node circles the ring forever.
ring-for-no_end = The ID of a crashed node is discarded after one trip around the ring.
ring-without-no_starting_over = Participants do not restart an election that produces no leader.
ring-for-no_starting_over = An election that produces no leader is retried.
ring-failover-timeout = Its timer ran out, and only that starts an election: a node that finds its neighbor silent just skips it.
ring-failover-progress = The highest ID is passed on until it returns to its owner.
ring-failover-highest_id = Its ID was the highest on the part of the ring that it reached.
ring-headline-runs = The ring skips silent nodes, but only a timeout starts an election: { $node }'s is due in { $span }, unless a heartbeat arrives.
