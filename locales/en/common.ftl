### Vocabulary shared by all algorithms. An algorithm overrides a "common-" message by defining it with its own prefix.

## Algorithms

common-algorithm-raft = Raft
common-algorithm-paxos = Paxos
common-algorithm-zab = Zab
common-algorithm-bully = Bully
common-algorithm-zookeeper = ZooKeeper recipe
common-algorithm-lease = Lease
common-algorithm-appointed = Kafka
common-algorithm-ring = Ring

## Captions next to the algorithm names

common-algorithm-ring-summary = Highest ID, passed around a ring
common-algorithm-bully-summary = Highest ID wins
common-algorithm-appointed-summary = Appointed by a controller
common-algorithm-lease-summary = Expiring lock (Kubernetes, Consul)
common-algorithm-zookeeper-summary = First in a queue (Curator)
common-algorithm-zab-summary = Latest history (ZooKeeper servers)
common-algorithm-paxos-summary = Highest ballot (Chubby, Spanner)
common-algorithm-raft-summary = Majority vote (etcd, Consul)

## Leadership

# Fallback for algorithms that have no word of their own, such as "epoch" or "ballot".
common-term = term
# Appended to a sentence. $term is a phrase such as "term 8".
tenure-in-term = {" "}in { $term }
# $preposition comes from the algorithm's catalog: "with" in "with token 8".
tenure-with-token = {" "}{ $preposition } { $token }
tenure-leader = { $leader } is the leader
tenure-leader-in-term = { $leader } is the leader in { $term }

## Headlines

common-headline-waits = { $node } will time out first.
common-headline-runs = { $node } will start an election in { $span } unless a message resets its timer.
common-headline-before = Every node starts with an election timer. The first node to time out requests votes.

## Default roles

common-title- = follower
common-title-follower = follower
common-title-candidate = candidate
common-title-leader = leader

## Fencing rules

rule-f1 = The store accepts a write whose fencing token is at least as high as every token seen so far, and records that token.
rule-f1-source = Kleppmann, How to do distributed locking
rule-f2 = The store rejects a write with a lower token and leaves the stored data unchanged. The sender must step down.
rule-f2-source = Kleppmann, How to do distributed locking
rule-f4 = A new leader registers its token with the store before reading, so a stale write can't arrive between the new leader's read and its first write.
rule-f4-source = Follows from F-1

## Warnings about settings

common-doubt-slow_wires = Latency is so high that candidates time out before any reply arrives, so no leader can be elected. Lower "network.latency" or increase the algorithm's timeouts.

## Events. $at is the node where the event happens.

common-event-booted = { $at } starts.
common-event-booted_again = { $at } restarts and recovers its state from disk.
common-event-crashed = { $at } crashes and loses its in-memory state. Its disk is intact.
common-event-wiped = { $at } loses all data on its disk.
common-event-paused = { $at } is paused.
common-event-paused_by_chance = { $at } is paused at random.
common-event-resumed-timers_first = { $at } resumes and handles its expired timers first.
common-event-resumed-inbox_first = { $at } resumes and handles its queued messages first.
# $message is a message name with its article; $name is the bare name.
common-event-sent = { $from } sends { $message } to { $to }.
common-event-delivered = { $to } receives { $message } from { $from }.
common-event-waits = { $message } from { $from } is queued because { $to } is paused.
common-event-lost-dropped = The { $name } from { $from } to { $to } is dropped.
common-event-lost-receiver_down = The { $name } from { $from } is lost because { $to } is down.
common-event-lost-connection_broke = The { $name } from { $from } is lost because the connection failed.
event-tcp =
    { $outcome ->
        [retransmitted] { $node }'s TCP retransmission to { $peer } gets through, so the waiting messages follow.
        [retransmission_lost] { $node }'s TCP retransmission to { $peer } goes unacknowledged.
       *[connection_timed_out] { $node }'s TCP connection to { $peer } times out.
    }
common-event-timer = { $at }'s { $timer } expires.
common-event-saved = { $at } finishes writing to disk.
common-event-link_up = { $at } is now connected to { $peer }.
common-event-link_down = { $at } loses its connection to { $peer }.
# $in_term is empty or a phrase with a leading space, such as " in term 8".
common-event-leader = { $at } becomes the leader{ $in_term }.
common-event-still_leader = { $at } continues as the leader{ $in_term }.
common-event-follows = { $at } becomes a follower of { $leader }{ $in_term }.
# $title is a role from one of the "title" messages. English needs an article before the roles that are nouns.
common-event-became =
    { $title ->
        [follower] { $at } becomes a follower{ $in_term }.
        [pre-candidate] { $at } becomes a pre-candidate{ $in_term }.
        [candidate] { $at } becomes a candidate{ $in_term }.
        [learner] { $at } becomes a learner{ $in_term }.
        [non-member] { $at } becomes a non-member{ $in_term }.
        [acceptor] { $at } becomes an acceptor{ $in_term }.
        [participant] { $at } becomes a participant{ $in_term }.
        [controller] { $at } becomes the controller{ $in_term }.
        [coordinator] { $at } becomes the coordinator{ $in_term }.
        [holder] { $at } becomes the lease holder{ $in_term }.
        [service] { $at } starts acting as the lease service{ $in_term }.
        [preparing] { $at } starts phase 1 (Prepare){ $in_term }.
        [proposing] { $at } starts phase 2 (Accept){ $in_term }.
        [resigned] { $at } resigns{ $in_term }.
       *[other] { $at } is now { $title }{ $in_term }.
    }
common-event-applies = { $at } applies the write. It checked the write's token earlier.
common-event-asked_write = A client asks { $at } to write "{ $value }".
common-event-asked_read = A client asks { $at } to read "{ $value }".
common-event-asked_read_any = A client asks { $at } for the latest write.
common-event-written = { $at } tells the client that the write is committed at index { $index }.
common-event-read = { $at } serves the read as of commit index { $index }.
common-event-found = { $at } serves the read as of commit index { $index }: { $found }.
# $why is one of the "reason" messages.
common-event-refused = { $at } rejects the client's request: { $why }.
common-event-unknown = { $at } tells the client that the outcome is unknown: { $why }.
common-event-write_lost = The write "{ $value }" is lost. The client received an acknowledgment, but no node has the write anymore.
common-event-write_lost-led = The write "{ $value }" is lost. The client received an acknowledgment, but leader { $at } doesn't have the write.
common-event-write_discarded = The write "{ $value }" is discarded. No confirmation of it reached the app.
common-event-write_found = The lost write "{ $value }" reappears because the new leader, { $at }, still has a copy.

## The leader's workload

common-works-idle = { $at } stops running the leader's workload.
common-works-raising_fence = { $at } asks the store to reject lower fencing tokens.
common-works-reading = { $at } reads the current state from the store.
common-works-ready = { $at } starts working on { $item }.
common-works-acting = { $at } finishes its work on { $item }.
common-works-waiting = { $at } has no answer yet to its write for { $item }.
common-works-refused = { $at } stops its workload because the store rejected its token.

## Messages to and from the store

common-message-store_read = read request
common-message-store_read-sent = { $from } sends a read request to the store.
common-message-store_read-delivered = The store receives a read request from { $from }.
common-message-raise_fence = fencing request
common-message-raise_fence-sent = { $from } asks the store to register its fencing token.
common-message-raise_fence-delivered = The store receives a request to register { $from }'s fencing token.
common-message-store_write = write request
common-message-store_write-sent = { $from } sends a write with token { $token } to the store.
common-message-store_write-sent-without = { $from } sends the store a write that has no fencing token.
common-message-store_write-delivered = The store receives a write from { $from } with token { $token }.
common-message-store_write-delivered-without = The store receives a write from { $from } without a fencing token.
common-message-store_state = read reply
common-message-store_state-sent = The store sends its current state to { $to }.
common-message-store_state-delivered = { $to } receives the store's current state.
common-message-store_accepted = acknowledgment
common-message-store_accepted-delivered = { $to } learns that the store accepted its request.
common-message-store_fenced = rejection
common-message-store_fenced-sent = The store has already seen token { $seen }, so it rejects { $to }'s request.
common-message-store_fenced-delivered = { $to } learns that its request was rejected because the store has already seen token { $seen }.

## The store's safety property

common-property-store_tokens_never_go_back = Monotonic fencing tokens
common-property-store_tokens_never_go_back-violated = { $a } wrote with token { $n0 } after the store had seen token { $n1 }.
common-risk-fencing_is_off = fencing is off, so the store accepts any token

## Why a message was not delivered. These clauses follow a semicolon or a label.

common-loss-cut = the link is down
common-loss-chance = the message is lost in transit
common-loss-dropped = the message is dropped
common-loss-receiver_down = the recipient is down
common-loss-connection_broke = the connection has failed

## Why an action had no effect. These clauses follow a colon or stand alone as sentences.

common-reason-nobody_fits = no node currently matches that target
common-reason-already_down = it is already down
common-reason-already_up = it is already running
common-reason-not_running = the node is not running
common-reason-not_paused = the node is not paused
common-reason-members_stay = this algorithm doesn't support membership changes
common-reason-all_on_one_side = all nodes would be on the same side of the partition
common-reason-no_such_message = no such message is in flight
common-reason-not_a_process = this action applies only to a node or a server
common-reason-not_a_node = the member or successor that it names is not a node
common-reason-no_running_timer = the node has no timer running
common-reason-no_such_traffic = no such messages travel over the simulated network
common-reason-client_down = the client is down
common-reason-client_cut_off = the client is cut off from the node
common-reason-setting_is_fixed = that setting can't change during this run
common-reason-setting_is_unused = the target doesn't use that setting
common-reason-nothing_to_heal = there is no broken link for it to heal
common-reason-already_cut = those links are already cut
common-reason-already_set = that value is already set
common-reason-no_such_link = there is no link between those two ends
common-reason-no_disk = that node's disk is not simulated in this algorithm
common-reason-no_pending_write = the node has no pending disk write
common-reason-message_stalled = the message is stuck on a stalled connection
common-reason-discards_duplicates = a TCP connection discards duplicates
common-reason-too_many_messages = too many messages are in flight
common-reason-bad_value = that value is out of range

## Actions. These complete a sentence that starts with "You" or "The scenario".

# $who is a node name or a phrase such as "the leader" (in German, in the accusative).
common-action-crash = crashed { $who }
common-action-power_off = powered off { $who }
common-action-restart = restarted { $who }
common-action-wipe = crashed { $who } and wiped its disk
common-action-pause = paused { $who }
common-action-freeze_agent = froze the agent on { $who }
common-action-resume = resumed { $who }
common-action-cut = cut the link { $ends }
common-action-mend = restored the link { $ends }
common-action-isolate = isolated { $who }
common-action-rejoin = reconnected { $who }
common-action-partition = partitioned the network ({ $groups })
common-action-heal = healed the network
common-action-link = changed the link { $ends } ({ $wires })
common-action-drop = dropped { $message }
common-action-duplicate = duplicated { $message }
common-action-delay = delayed { $message } by { $span }
common-action-deliver = delivered { $message } immediately
common-action-hold = waited for { $span }
common-action-expire = made the timer of { $who } expire
common-action-flush = let { $who } finish writing to disk
common-action-drift = set the clock on { $who } to run { $drift }
common-action-slow_disk = changed the disk latency on { $who } ({ $disk })
common-action-request = asked { $who } to write "{ $value }"
common-action-requests =
    { $times ->
        [one] sent { $times } client write to { $who }
       *[other] sent { $times } client writes to { $who }
    }
common-action-read = asked { $who } to read "{ $value }"
common-action-read_any = asked { $who } for the latest write
common-action-timeout_now = forced { $who } to time out
common-action-transfer = told { $who } to transfer leadership to { $to }
common-action-resign = told { $who } to step down
common-action-forget_leader = made { $who } forget its leader
# $how and $where are empty or start with a space.
common-action-add = added { $who }{ $how }
common-action-promote = promoted { $who } to a voting member
common-action-remove = removed { $who } from the cluster
common-action-voters = changed the voting members to { $nodes }{ $how }
common-action-tune = set “{ $setting }” to { $value }{ $where }

## Parts of actions

common-link-both_ways = between { $from } and { $to }
common-link-one_way = from { $from } to { $to } (one way)
common-disk-own = writes take { $time }
common-disk-as_everywhere = writes take the default time
common-disk-stalls = , and { $chance } of them stall
common-disk-stalls_for = , and { $chance } of them take { $stall }

## Action buttons. The "whom" variants name the target.

common-button-crash = Crash
common-button-crash-whom = Crash { $who }
common-button-power_off = Power off the machine
common-button-power_off-whom = Power off { $who }
common-button-restart = Restart
common-button-restart-whom = Restart { $who }
common-button-pause = Pause
common-button-pause-whom = Pause { $who }
common-button-freeze_agent = Freeze the agent only
common-button-resume = Resume
common-button-resume-whom = Resume { $who }
common-button-isolate = Isolate
common-button-isolate-whom = Isolate { $who }
common-button-rejoin = Reconnect
common-button-rejoin-whom = Reconnect { $who }
common-button-timeout_now = Time out now
common-button-request = Write
common-button-request-whom = Write to { $who }
common-button-heal = Heal
common-button-heal-whom = Heal the network
common-button-read = Read
common-button-read-whom = Read from { $who }
common-button-transfer = Hand over
common-button-transfer-whom = Hand over from { $who }
common-button-resign = Step down
common-button-forget_leader = Forget leader
common-button-clock_fast = Clock 20% fast
common-button-clock_slow = Clock 20% slow
common-button-clock_right = Reset clock rate
common-button-slow_disk = Slow disk (100 ms)
common-button-disk_right = Reset disk latency
common-button-wipe = Wipe disk
common-button-wipe-whom = Wipe disk on { $who }

## Network, disk and pause settings

common-setting-latency = One-way latency
common-setting-latency-hint = How long a message takes to reach its recipient.
common-setting-tail_chance = Slow messages
common-setting-tail_chance-hint = The percentage of messages that take much longer than usual.
common-setting-tail_latency = Tail latency
common-setting-loss = Packet loss
common-setting-duplicate = Duplicate messages
common-setting-disk = Disk write latency
common-setting-disk-hint = Votes and log entries take effect only after they have been written to disk.
common-setting-transport = Transport
common-setting-transport-hint = TCP resends lost packets in order and needs both directions of a link. Its backoff delays recovery after a partition heals. Only the etcd preset uses it by default.
common-choice-preset = As in the preset
common-choice-datagram = Datagrams
common-choice-tcp = TCP
common-setting-every = Average time between pauses
common-setting-every-hint = Simulates process pauses, such as GC pauses. Set this to 0 to disable pauses.
common-setting-length = Pause duration

## Workload and fencing settings

common-setting-job = Leader workload
common-setting-pace = Work interval
common-setting-takes = Write delay
common-setting-takes-hint = How long the leader takes to send a write after deciding to make it. A pause in this window can cause a stale write.
common-setting-raise_fence = Register token before reading
common-setting-raise_fence-hint = If this is off, a stale write can arrive between a new leader's read and its first write (F-4).
common-setting-clock_token = Use timestamps as tokens
common-setting-clock_token-hint = Deliberately unsafe. Because of clock skew, a stale leader can have a later timestamp than its successor.
common-setting-fencing = Fencing
common-setting-fencing-hint = Whether the store rejects stale tokens. “On” also gives every leader a token, whereas “auto” checks only those that the system sends.
common-setting-grants_tokens = Store issues tokens
common-setting-grants_tokens-hint = The store issues a token to any leader that doesn't have one. In effect, the store chooses the leader.
common-choice-off = off (accepts any token)
common-choice-auto = auto (checks tokens if there are any)
common-choice-on = on (rejects stale tokens)
common-choice-in_memory = buggy (token not persisted)
common-choice-strict = buggy (rejects equal tokens)
common-choice-check_then_apply = buggy (non-atomic check)
common-choice-none = no workload
common-choice-database = database primary
common-choice-scheduler = job scheduler
common-choice-partition = log partition

## Values inserted into captions

common-value-on = on
common-value-off = off
common-value-up = up
common-value-paused = paused
common-value-down = down
common-value-kept = satisfied
common-value-broken = violated
common-value-withdrawn = no longer guaranteed
common-value-suspended = not currently guaranteed

## Message fields. Each label is followed by a number.

# The labels for term, ballot and epoch must match the `term` message of the algorithms that use them.
common-field-term = term
common-field-ballot = ballot
common-field-epoch = epoch
common-field-accepted_ballot = accepted ballot
common-field-accepted_by = proposer of accepted ballot
common-field-accepted_slots = accepted slots
common-field-alive = alive
common-field-attempt = attempt
common-field-beat = heartbeat number
common-field-by = proposer
common-field-candidate = candidate
common-field-chosen = chosen up to slot
common-field-commit = commit index
common-field-count = count
common-field-entries = entries
common-field-exists = exists
common-field-finishes = marks completion
common-field-follows = follows
common-field-granted = vote granted
common-field-hint_term = conflicting term
common-field-hops = hops
common-field-incarnation = incarnation
common-field-index = index
common-field-last_index = last log index
common-field-last_term = last log term
common-field-leader = leader
common-field-leased = lease active
common-field-newest = latest write
common-field-number = number
common-field-offset = offset
common-field-prev_index = previous log index
common-field-prev_term = previous log term
common-field-promised = promised ballot
common-field-promised_by = proposer of promised ballot
common-field-request = request
common-field-seen = highest token seen
common-field-sequence = sequence number
common-field-session = session
common-field-sessions = sessions
common-field-slot = slot
common-field-success = success
common-field-token = token
common-field-value = value
common-field-version = version
common-field-zxid = zxid
common-field-zxid_counter = counter
common-field-zxid_epoch = epoch

## Display names for ids that have no other name: message types, fields, settings and choices

name-accept = Accept
name-accepted = Accepted
name-ack = ACK
name-ack_epoch = ACKEPOCH
name-alive = heartbeat
name-alter_isr = AlterPartition
name-append = AppendEntries
name-append_reply = AppendEntries reply
name-beat = heartbeat
name-beat_reply = heartbeat reply
name-bye = disconnect
name-children = getChildren reply
name-chosen = chosen values
name-claim = leadership claim
name-clock_token = timestamp tokens
name-close_session = closeSession
name-closed = connection close
name-commit = COMMIT
name-conflict = conflict
name-connect = connect request
name-connected = connect reply
name-coordinator = Coordinator
name-create = create request
name-created = create reply
name-delete = delete request
name-deleted = delete reply
name-diff = DIFF
name-disk = disk write latency
name-diverged = diverging epoch
name-done = update reply
name-downwards = descending
name-duplicate = duplicate messages
name-elected = Elected
name-election = Election
name-event = watch event
name-every = interval
name-expired = session expiry
name-fenced = fencing error
name-fetch = Fetch
name-follower_info = FOLLOWERINFO
name-following_vote = FOLLOWING notification
name-forward = forwarded proposal
name-get = get request
name-get_children = getChildren
name-grant = grant
name-heartbeat = heartbeat
name-heartbeat_reply = heartbeat reply
name-here = heartbeat reply
name-higher = any higher node
name-holder = holder
name-idle = no-leader reply
name-inform = INFORM
name-install = snapshot
name-job = type
name-join = leader query
name-latency = latency
name-leader_info = LEADERINFO
name-leading_vote = LEADING notification
name-length = duration
name-logged = ACK
name-looking_vote = LOOKING notification
name-loss = packet loss
name-multi = Multi-Paxos
name-nack = Nack
name-new_leader = NEWLEADER
name-not_below_present = current coordinator or higher
name-ok = OK
name-pace = interval
name-pauses = pauses
name-ping = PING
name-pong = PING reply
name-pre_vote = PreVote reply
name-pre_vote_request = PreVote
name-prepare = Prepare
name-probe = probe
name-probe_reply = probe reply
name-promise = Promise
name-proposal = PROPOSAL
name-propose = PROPOSAL
name-put = update request
name-raise_fence = token registration
name-read_index = ReadIndex
name-read_index_reply = ReadIndex reply
name-record = lease record
name-records = Fetch response
name-refused = rejection
name-request = request
name-single = single-decree Paxos
name-snap = SNAP
name-snapshot = InstallSnapshot
name-state = Leader and ISR
name-submit = forwarded request
name-sync = sync request
name-synced = sync reply
name-tail_chance = slow messages
name-tail_latency = tail latency
name-takes = write delay
name-timeout_now = TimeoutNow
name-transitions = lease transitions
name-trunc = TRUNC
name-up_to_date = UPTODATE
name-upwards = ascending
name-validate = session check
name-validated = session check reply
name-vote = RequestVote reply
name-vote_request = RequestVote
name-voters = voter list
name-watch = watch request
name-watching = watch reply
name-wires = network
name-work = workload

## Descriptions of actions

# $action is a past-tense phrase, such as "crashed N1". The other messages in this section are parts of such phrases.
action-by-user = You { $action }.
action-by-scenario = The scenario { $action }.
action-unnamed = performed an action
action-enabled-all-rules = re-enabled all rules
action-disabled-rules =
    { $count ->
        [one] disabled a rule
       *[other] disabled { $count } rules
    }
# $effects says how nodes behave without the rules.
action-disabled-rules-named =
    { $count ->
        [one] disabled a rule, so { $effects }
       *[other] disabled { $count } rules ({ $effects })
    }
action-target-leader = the leader
action-target-old-leader = the old leader
action-target-candidate = the candidate
action-target-follower = a follower
action-target-most-followed = the node with the most followers
action-target-best-successor = the best successor
action-target-others = all other nodes
action-as-learner = {" "}as a learner
action-forced = {" "}(forced)
action-on-node = {" "}on { $node }
action-link-defaults = default settings
action-link-latency = { $latency } one-way latency
action-link-loss = { $loss } packet loss
action-link-latency-and-loss = { $latency } one-way latency, { $loss } packet loss
action-one-message = a message from { $from } to { $to }
action-any-messages =
    { $every ->
        [true] every message
       *[false] the next message
    }
action-named-messages =
    { $every ->
        [true] every { $name }
       *[false] the next { $name }
    }
action-messages-from = { $messages } from { $node }
action-messages-to = { $messages } to { $node }
action-clock-normal = at normal speed
action-clock-drift =
    { $fast ->
        [true] { $percent } fast
       *[false] { $percent } slow
    }
action-value-on = on
action-value-off = off
