### The Bully algorithm.

## Rules

rule-b1 = A node starts an election when it starts up, recovers from a crash or suspects that the coordinator has failed.
rule-b1-source = Bully algorithm
rule-b2 = A node starts an election by sending Election to every node with a higher ID and waiting for an OK. The node with the highest ID skips this step.
rule-b2-source = Bully algorithm
rule-b3 = A node that receives Election from a node with a lower ID immediately replies OK, then starts its own election.
rule-b3-source = Bully algorithm
rule-b4 = A node ignores an Election message from a node with a higher ID, because Election should be sent only to nodes with higher IDs.
rule-b4-source = Bully algorithm
rule-b5 = A node that receives no OK before the timeout becomes coordinator and sends Coordinator to every node with a lower ID.
rule-b5-source = Bully algorithm
rule-b6 = After receiving an OK, a node waits for a peer with a higher ID to take over. If no Coordinator message arrives in time, the waiting node restarts the election.
rule-b6-source = Bully algorithm
rule-b7 = A node accepts a coordinator with a higher ID than its own. If the coordinator's ID is lower, the node “bullies” that coordinator by starting an election.
rule-b7-source = Bully algorithm
rule-b8 = When the node with the highest ID recovers, it immediately declares itself coordinator, even if the current coordinator is healthy.
rule-b8-source = Bully algorithm
rule-b9 = A node runs one election at a time and ignores messages that belong to an earlier attempt.
rule-b9-source = Stoller's revision of Bully
rule-b10 = If a quorum is configured, a node can be coordinator only while it can reach at least that many nodes, including itself.
rule-b10-source = Elasticsearch, Zen discovery
rule-b11 = With Zen discovery, a node first asks its peers for their coordinator and joins it. Only if there is none does it join the highest node that replied.
rule-b11-source = Elasticsearch, ZenDiscovery.java
rule-b12 = A standby appoints itself primary when it has heard no heartbeat for a timeout. The first node starts as the primary, and there is no election.
rule-b12-source = Conclave itself

## Overview

bully-doubt-late_heartbeat = "timeout" is not longer than "heartbeat", so followers will keep suspecting a healthy coordinator. Set "timeout" to several times the heartbeat interval.
# Rule numbers that the "Why?" panel cites. Do not translate.
bully-rule_on-winning = B-2
bully-rule_on-staying = B-7
bully-rule_on-running = B-1
bully-algorithm-assumes = Bully assumes that messages are never delayed or lost and that nodes never pause. If these assumptions don't hold, the algorithm provides no guarantees.
bully-preset_title-standby = Primary and standby
bully-headline-before = The first node to time out sends an Election message to every node with a higher ID.
bully-case-introduction = The nodes that you mark as crashed stop together. The ones that start notice at once, before any other node does. Every message takes the same time.
bully-case-heading = Count an election's messages
bully-case-best = Best case: the coordinator crashes, and the second-highest ID notices
bully-case-best-count = n − 1
bully-case-worst = Worst case: the coordinator crashes, and the lowest ID notices
bully-case-worst-count = n² − n − 1
bully-case-differences = Here, n includes the crashed coordinator, and a node sends Election to every higher ID, even the one that it suspects. Textbooks that leave out messages to the crashed coordinator get n − 2 for the best case and n² − 2n for the worst.

## Messages

bully-message-election = Election message
bully-message-election-short = Election
bully-message-election-sent = { $from } sends Election to { $to }.
bully-message-election-delivered = { $to } receives Election from { $from }, which has a lower ID.
bully-message-ok = OK message
bully-message-ok-short = OK
bully-message-ok-sent = { $from } replies OK to { $to }, because it has the higher ID.
bully-message-ok-delivered = { $to } receives OK from { $from } and learns that a node with a higher ID is alive.
bully-message-coordinator = Coordinator message
bully-message-coordinator-short = Coordinator
bully-message-coordinator-sent = { $from } sends Coordinator to { $to } to announce that it has won the election.
bully-message-coordinator-delivered = { $to } receives Coordinator from { $from }.
bully-message-heartbeat = heartbeat
bully-message-heartbeat-sent = { $from } sends a heartbeat to { $to }.
bully-message-heartbeat-delivered = { $to } receives a heartbeat from coordinator { $from }.
bully-message-here = acknowledgment
bully-message-here-sent = { $from } sends an acknowledgment to { $to } to show that it is reachable.
bully-message-here-delivered = { $to } counts { $from } toward its quorum.
bully-message-ping = ping
bully-message-ping-sent = { $from } pings { $to } to ask whether it has a coordinator.
bully-message-ping-delivered = { $to } receives a ping from { $from }, which is looking for a coordinator.
bully-message-ping_reply = ping reply
bully-message-ping_reply-sent = { $from } tells { $to } that its coordinator is N{ $leader }.
bully-message-ping_reply-delivered = { $to } learns that { $from }'s coordinator is N{ $leader }.
bully-message-ping_reply-sent-without = { $from } tells { $to } that it has no coordinator.
bully-message-ping_reply-delivered-without = { $to } learns that { $from } has no coordinator.
bully-message-join_request = join request
bully-message-join_request-sent = { $from } asks to join { $to } as a follower.
bully-message-join_request-delivered = { $to } receives a join request from { $from }.

## Events

bully-report-too_few = { $at } steps down because it can reach only { $n0 } of the { $n1 } nodes required for a quorum. That count includes the node itself.
bully-report-found_rival = { $at } steps down because N{ $n0 } is also a coordinator and its cluster state takes precedence.

## Reasons
## Clauses without a final period that are embedded in other sentences. "It" is the node that acted.

bully-reason-too_few_answer = too few nodes responded to form a quorum, so it tries again
bully-reason-election_runs = it is already running an election
bully-reason-still_starting = it has not yet saved its new incarnation number to disk
bully-reason-follows_nobody = it is not following a coordinator
bully-reason-highest_id_cannot_yield = the live node with the highest ID is always coordinator, so the coordinator cannot step down or transfer leadership
bully-reason-has_no_token = Bully has no fencing token, so the node cannot tell that it has been replaced
bully-reason-keeps_no_log = Bully only elects a coordinator and has no log to write to
bully-reason-asked_by_a_higher_node = the sender has a higher ID and needs no reply
bully-reason-answers_an_earlier_attempt = the OK is a reply to an earlier election attempt
bully-reason-election_is_over = its election has already ended
bully-reason-announced_to_an_earlier_attempt = the Coordinator message is from an earlier election
bully-reason-below_the_present_coordinator = it already follows a coordinator with a higher ID
bully-reason-follows_a_higher_one = it follows a coordinator with a higher ID, and the sender will also hear from that coordinator
bully-reason-announcement_under_way = it has just sent its own Coordinator message, which will resolve the conflict
bully-reason-message_lost = a message was lost
bully-reason-message_late = a message took longer than the timeouts allow
bully-reason-node_pauses = a node was paused
bully-reason-clock_drifts = a clock is running fast or slow
bully-reason-timeouts_do_not_fit = some timeouts are too short relative to the others
bully-reason-chose_another = it has already chosen another node as its coordinator
bully-reason-older_cluster_state = its own cluster state takes precedence, so the sender will step down
bully-reason-elections_differ = only some of the nodes use Zen discovery
bully-reason-no_elections = it is a primary or a standby, and takes no part in elections
bully-reason-nothing_to_do = there is nothing to do
bully-reason-listed_first = it is listed before the sender, so the sender will step down
bully-reason-standby_in_use = a standby appoints itself without an election

## Roles

bully-title-follower = follower
bully-title-electing = electing
bully-title-waiting = waiting
bully-title-coordinator = coordinator
bully-title-standby = standby
bully-title-primary = primary

## Timers

bully-timer-answer = OK timeout
bully-timer-answer-fired = { $at } times out without receiving an OK from a node with a higher ID.
bully-timer-coordinator = coordinator timeout
bully-timer-coordinator-fired = { $at } times out waiting for a Coordinator message after receiving an OK.
bully-timer-heartbeat = heartbeat timer
bully-timer-heartbeat-fired = { $at }'s next heartbeat is due.
bully-timer-silence = heartbeat timeout
bully-timer-silence-fired = { $at } times out waiting for a heartbeat from the coordinator.
bully-timer-settling = announcement timer
bully-timer-settling-fired = { $at } assumes that its Coordinator message has been delivered.
bully-timer-quorum = quorum check timer
bully-timer-quorum-fired = { $at } checks whether it still has a quorum.

## Node state

bully-row-id = ID
bully-row-coordinator = Coordinator
bully-row-asked = Election sent to
bully-row-highest_answer = Highest ID that replied
bully-row-present = Reachable nodes
bully-row-attempt = Election attempt
bully-row-incarnation = Incarnation
bully-bench-none = Bully does not count votes. Of the nodes that respond, the one with the highest ID wins.

## Safety properties

bully-property-highest_live_wins = Highest live ID wins (if no message is delayed or lost)
bully-headline-highest_live_wins = The highest live ID didn't win
bully-property-highest_live_wins-violated = { $a } and { $b } disagree about which node is the coordinator.
bully-property-partition_or_pause = Safety during partitions or pauses
bully-property-partition_or_pause-violated = Bully does not guarantee this.

## Settings

bully-setting-answer = OK timeout
bully-setting-answer-hint = How long to wait for an OK from a node with a higher ID. Allow twice the maximum latency, plus processing time.
bully-setting-coordinator = Coordinator timeout
bully-setting-coordinator-hint = How long to wait for a Coordinator message after an OK. Set this to at least twice the OK timeout.
bully-setting-heartbeat = Heartbeat interval
bully-setting-heartbeat-hint = How often the coordinator sends heartbeats.
bully-setting-silence = Heartbeat timeout
bully-setting-silence-hint = A follower suspects that the coordinator has failed after this long without a heartbeat.
bully-setting-acceptance = Accept as coordinator
bully-setting-acceptance-hint = In standard Bully, a node accepts a Coordinator message from any higher ID, and challenges a lower one. In the variant, it ignores a sender whose ID is below its current coordinator's.
bully-choice-higher = Any higher node
bully-choice-not_below_present = Current coordinator or higher (variant)
bully-setting-quorum = Quorum
bully-setting-quorum-hint = The number of nodes that a coordinator must reach, including itself. Textbook Bully has no such check, as with 0 or 1.
bully-setting-zen_discovery = Zen discovery
bully-setting-zen_discovery-hint = A node joins the existing coordinator, whatever its ID, and holds an election only if no peer reports one. When this is off, a higher node always takes over.
bully-setting-standby = Naive standby
bully-setting-standby-hint = There is no election. The first node starts as the primary, and a standby appoints itself when the heartbeats stop.
bully-preset-lan = Local network
bully-preset-wan = Wide area network
bully-preset-elasticsearch = Elasticsearch before 7.0
bully-preset-standby = Primary and standby

## Rules that can be disabled
## "without" describes the behavior when the rule is disabled, and "for" describes what the rule ensures.

bully-without-no_answer = Nodes with higher IDs do not send OK in response to an Election message.
bully-for-no_answer = When several nodes detect a failure, only the node with the highest ID becomes coordinator.
bully-without-no_starting_over = A node does not restart the election if the Coordinator message never arrives.
bully-for-no_starting_over = A coordinator is elected even if the node that replied OK crashes.
bully-without-any_claim = A node accepts a Coordinator message even from a node with a lower ID.
bully-for-any_claim = A delayed message cannot make the node with the highest ID follow a node with a lower ID.
bully-without-short_answer_timeout = The OK timeout is long enough for a one-way trip, but not for a round trip.
bully-for-short_answer_timeout = No node becomes coordinator while an OK is still in flight.
bully-without-no_attempt_number = A node accepts replies to earlier election attempts.
bully-for-no_attempt_number = A delayed OK cannot leave a node waiting for a peer that has crashed.
bully-without-no_incarnation = A restarted node accepts replies to messages that it sent before the crash.
bully-for-no_incarnation = A restarted node is not held up by a reply to an Election message that it sent before crashing.
bully-failover-progress = Each candidate sends Election to the higher IDs, and the one that gets no OK wins.
bully-failover-highest_id = It sent Election to the higher IDs, and got no OK in time.
