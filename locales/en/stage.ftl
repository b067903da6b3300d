## Stage and timeline controls

stage-label =
    { $count ->
        [one] Cluster view, { $count } node
       *[other] Cluster view, { $count } nodes
    }
stage-store-label = Shared store
stage-store-label-right = Shared store, right side
stage-ensemble = ZooKeeper
stage-close = Close
stage-keys = Arrow keys move, Enter opens the actions
timeline-title = Timeline

## Legend and roles

legend-title = Legend
stage-role-follower = follower
stage-role-candidate = candidate
stage-role-leader = leader
stage-role-proposer = proposer
stage-role-acceptor = acceptor
stage-role-learner = learner
stage-learner-observing = observer
stage-learner-looking = observer
stage-role-non-member = non-member
stage-node-crashed = crashed
stage-node-powered-off = powered off

## Message tooltips

stage-tooltip-message = { $name } from { $from } to { $to }
stage-tooltip-queued = { $message }, queued until a retransmission gets through
stage-messages-control = Messages in flight. Use the arrow keys to go through them.
stage-undelivered-link-down = link down
stage-undelivered-packet-loss = packet loss
stage-undelivered-dropped = dropped by you
stage-undelivered-connection-lost = connection lost
stage-undelivered-receiver-down = { $node } is down

## Text inside a node

# There is room for about 10 characters. $value can be empty.
stage-line-term = term { $value }
stage-line-term_asked = term { $value }?
stage-line-epoch = epoch { $value }
stage-line-controller_epoch = controller epoch { $value }
stage-line-ballot = ballot { $value }
stage-line-asked = asked { $value }
stage-line-asking = probing
stage-line-preparing = Prepare { $value }
stage-line-accepting = Accept { $value }
stage-line-promised = promised { $value }
stage-line-unpromised = no promise
stage-line-learned = learned { $value }
stage-line-follows = follows { $value }
stage-line-follows_nobody = no leader
stage-line-coordinates = leader
stage-line-leads = leader
stage-line-waits_for = awaits { $value }
stage-line-holder = holder { $value }
stage-line-no_holder = no holder
stage-line-checking = checking
stage-line-session_state = { $value }
stage-line-takes_part = participant
stage-line-czxid = token { $value }
stage-line-zxid = zxid { $value }
stage-value-diff = DIFF
stage-value-trunc = TRUNC
stage-value-snap = SNAP
stage-value-waits = waiting
stage-value-in_jeopardy = jeopardy
stage-value-no_session = no session
stage-value-connected = connected
stage-value-disconnected = disconnected
stage-yes = yes
stage-no = no

## Text next to a node

stage-vote-for = for { $node }
stage-caption-round = LOOKING, round { $value }
stage-caption-settling = awaiting better votes
stage-caption-wants_followers = awaiting followers
stage-caption-asks = joining { $value }
stage-caption-takes = syncing via { $value }
stage-caption-new_epoch = new epoch { $value }
stage-node-isolated = isolated
stage-node-no-followers = no followers
stage-node-followers = followed by { $nodes }
stage-node-disk-wiped = disk wiped
stage-node-token = token { $token }
stage-node-id = ID { $id }
stage-node-clock-drift = clock { $sign }{ $drift }

## Node roles in each protocol's own words

stage-role-down = Down
stage-role-standby = Standby
stage-role-primary = Primary
stage-role-replica = Replica
stage-candidate-pre_candidate = Pre-candidate
stage-candidate-looking = Looking
stage-candidate-preparing = Proposer
stage-candidate-accepting = Proposer
stage-leader-coordinator = Coordinator
stage-leader-coordinator-short = Coord.

## Node labels

# A label has two lines of about 20 characters. A "-short" variant has about 10, for small screens.
stage-note-was-leader = was the leader
stage-note-was-leader-short = ex-leader
stage-note-was-primary = was the primary
stage-note-was-primary-short = ex-primary
stage-note-crashed-short = down
stage-note-paused = paused
stage-note-agent-frozen = agent frozen
stage-note-lag = lag { $lag }
stage-note-synchronous = sync standby
stage-note-lost-writes = holds lost writes
stage-note-lost-writes-short = lost writes
stage-note-diverged = diverged
stage-legend-replication = Replication
stage-countdown-lock = The lock expires in{" "}
stage-note-synchronous-short = sync
stage-note-over-limit = over the limit
stage-note-priority = priority { $priority }
stage-note-queued =
    { $count } unread { $count ->
        [one] message
       *[other] messages
    }
stage-note-stale = still thinks it leads
stage-note-stale-short = stale leader
stage-note-stale-shortest = stale
stage-note-cannot-commit = can't commit
stage-note-cannot-commit-short = no commits
stage-note-has-quorum = has a quorum
stage-note-heartbeats = sends heartbeats
stage-note-holds-lease = holds the lease
stage-note-holds-lease-short = has lease
stage-note-holds-key = holds the leader key
stage-note-holds-key-short = has key
stage-note-first-znode = first in the queue
stage-note-first-znode-short = first
stage-note-appointed = appointed
stage-note-in-sync = in sync
stage-note-eligible = eligible (ELR)
stage-note-out-of-sync = not in the ISR
stage-note-out-of-sync-short = not in ISR
stage-note-watches = watches { $node }
stage-note-watches-short = after { $node }
stage-note-waits-for = waits for { $node }
stage-note-voted-for = voted for { $node }
stage-note-votes-for = votes for { $node }
stage-note-votes-for-itself = votes for itself
stage-note-promised = promised { $node }
stage-note-no-vote = doesn't vote
stage-note-asks-higher = asks the higher IDs
stage-note-electing = runs an election
stage-note-electing-short = electing
# $unit is one of the names under "Vote counts".
stage-note-tally = { $count } of the { $needed } { $unit } needed
stage-note-tally-short = has { $count }, needs { $needed }
stage-note-accepted = accepted { $ballot }
stage-note-late-write = sends a late write
stage-note-late-write-short = late write

## The sides of a partition

stage-side-majority = Majority
stage-side-minority = Minority
stage-side-no-majority = No majority
stage-side-old-majority = Majority of the old voters only
stage-side-old-majority-short = Old majority
stage-side-new-majority = Majority of the new voters only
stage-side-new-majority-short = New majority
stage-side-title-voters = { $side }: { $share } voters
stage-side-no-voters = No voters
stage-side-share = { $count } of { $total }
stage-side-running = { $count } running
stage-side-title = { $side }: { $share }
stage-side-reaches-service = Reaches the service
stage-side-reaches-service-short = Connected
stage-side-cut-off = Can't reach the service
stage-side-cut-off-short = Cut off
stage-side-no-clients = No client reaches the service
stage-side-no-service-quorum = No service quorum
stage-region-down = { $region } is down
stage-region-down-below-name = is down
stage-region-down-short = down
stage-region-cut-off = { $region } is cut off
stage-region-cut-off-below-name = is cut off
stage-region-cut-off-short = cut off
# Follows the latency between two regions.
stage-one-way = one way
stage-other-links = Other links: { $time }
stage-other-links-short = Others: { $time }
stage-all-links = Links: { $time }
stage-note-timeout = timeout { $time }
stage-timeout-ticks = { $count } × tickTime
# $timeouts is a list such as "N1 150 ms, N2 170 ms".
stage-timeouts = Timeouts: { $timeouts }
stage-timeouts-and-more = Timeouts: { $timeouts } and { $more } more

## The store, the service and the ranking on the stage

stage-store-title = External store
stage-store-title-named = External store: { $name }
stage-store-highest = highest token seen: { $token }
stage-store-highest-label = highest token seen
stage-store-fencing-off = fencing is off
stage-store-no-tokens = no fencing tokens
stage-store-fencing-on = fencing is on
stage-store-seat = seat { $number }
stage-store-job = job { $number }
stage-store-run = run { $number }
stage-store-payment = payment { $number }
stage-store-offset = offset { $number }
stage-store-sold = { $node } sold seat { $number }
stage-store-started = { $node } started job { $number }
stage-store-finished = { $node } finished job { $number }
stage-store-appended = { $node } wrote offset { $number }
stage-store-with-token = { $write } with token { $token }
# $item is a seat, a job or an offset with its number.
stage-store-interrupted = { $node } was paused while working on { $item }
stage-store-interrupted-short = Paused while working on { $item }
stage-store-not-started = { $node } was paused before its write for { $item }
stage-store-not-started-short = Paused at { $item }
stage-store-rejected-sale = Rejected { $node }'s sale of seat { $number }
stage-store-rejected-item = Rejected { $node }'s write for { $item }
stage-store-rejected-write = Rejected { $node }'s write
stage-store-token-lower =
    { $is_equal ->
        [true] token { $token } is not above { $highest }
       *[false] token { $token } is lower than { $highest }
    }
stage-store-token-less =
    { $is_equal ->
        [true] token { $token } = { $highest }
       *[false] token { $token } < { $highest }
    }
stage-store-stale = Accepted { $node }'s stale write for { $item }
stage-store-stale-short = Accepted a stale write
stage-store-sold-again = { $first } sold seat { $number } to { $first_customer }, and { $node } sold it again to { $customer }
stage-store-both-sold = { $first } and { $node } both sold seat { $number }
stage-store-sold-twice = Seat { $number } was sold twice
stage-store-both-ran = { $first } and { $node } both ran job { $number }
stage-store-ran-twice = Job { $number } ran twice
stage-store-both-wrote = { $first } and { $node } both wrote offset { $number }
stage-store-written-twice = Offset { $number } was written twice
stage-store-rejected = Rejected
stage-hub-servers = servers
stage-hub-in-sync = In sync (ISR)
stage-hub-lease = Lease service
stage-hub-members = { $count } of { $total } members
stage-hub-no-majority = Unavailable: no majority
stage-site-members = { $service }: { $count } of { $total } members
stage-site-members-down = { $service }: { $count } of { $total } down
stage-site-down = { $share } down
stage-hub-no-quorum = Unavailable: no ensemble leader
stage-hub-queue = Queue
zab-ranking-title = Highest rank wins
zab-ranking-epoch = epoch
zab-ranking-zxid = zxid
zab-ranking-id = ID
stage-ranking-order = { $title }: { $order }
stage-ranking-reason = { $node } beats { $rival } on { $field }: { $value } > { $rival_value }

## The legend

stage-legend-heartbeat = Heartbeat
stage-legend-vote_request = Vote request
stage-legend-vote = Vote
stage-legend-vote_refused = Refusal
stage-legend-reply = Reply
stage-legend-entries = Log entries
stage-legend-election = Election
stage-legend-ok = OK (a higher ID is alive)
stage-legend-coordinator = Coordinator
stage-legend-elected = Elected
stage-legend-ack = Acknowledgment
stage-legend-ping = Ping
stage-legend-minor = Other message
stage-legend-prepare = Prepare: asks for a promise
stage-legend-promise = Promise
stage-legend-accept = Accept: a proposal
stage-legend-accepted = Accepted
stage-legend-nack = Nack: a rejection
stage-legend-nomination = Vote for this server
stage-legend-instruction = Instruction
stage-legend-lease_read = Read the lease
stage-legend-lease_write = Take or renew the lease
stage-legend-lease_granted = Lease granted
stage-legend-key_read = Read the key
stage-legend-key_write = Take or renew the key
stage-legend-key_granted = Key granted
stage-legend-queue_read = Request to ZooKeeper
stage-legend-watch_event = Watch notification
stage-legend-appointment = Leader and ISR
stage-legend-fetch = Fetch from the leader
stage-legend-cut_link = Cut link
stage-legend-partition = Network partition
stage-legend-store_write = Store write
stage-legend-election_timer = Election timer
stage-legend-takeover_timer = Takeover timer
stage-legend-poll_timer = Next check
stage-legend-reconnect_timer = Reconnect timer
stage-legend-heartbeat_timer = Heartbeat timer
stage-link-healthy = Link between { $a } and { $b }
stage-wall = Partition that separates { $a } from { $b }

## Vote counts

stage-unit-votes = votes
stage-unit-same_votes = votes
stage-unit-pre_votes = pre-votes
stage-unit-heard = replies
stage-unit-answers = replies
stage-unit-holds = acks
stage-unit-promises = promises
stage-unit-promised = acks
stage-unit-accepts = replies
stage-unit-synced = acks
# Joint consensus counts the old and the new configuration separately.
stage-tally-old = old
stage-tally-new = new
stage-note-joint-votes = { $configuration }: has { $count }, needs { $needed }
stage-role-old-leader = Old leader
stage-role-old-leader-short = Stale
stage-note-fencing-token = fencing token { $token }
stage-tally-no-quorum = no quorum
stage-tally-quorum = quorum

## Partitions and links

stage-link-cut = Link between { $a } and { $b }, cut in both directions
stage-link-cut-one-way = Link between { $a } and { $b }, { $from } cannot reach { $to }
stage-link-slow = Link between { $a } and { $b }, high latency
stage-link-lossy = Link between { $a } and { $b }, packet loss
stage-link-stalled = Link between { $a } and { $b }, waiting for TCP to retransmit

## Screen reader descriptions of nodes

stage-spoken-crashed-wiped = crashed, disk wiped
stage-spoken-paused = paused
stage-spoken-late-write = still sending a write from its time as the leader
stage-spoken-voted-for-itself = voted for itself
stage-spoken-voted-for = voted for { $node }
stage-spoken-votes = { $count } of { $needed } votes
stage-spoken-timeout = times out in { $milliseconds } milliseconds

## ZooKeeper ensemble

stage-znodes-empty = The queue is empty.
stage-znodes-list = Queue: { $znodes }.
# $watch is empty or the next message.
stage-znode-owner = { $node } owns znode { $number }{ $watch }
stage-znode-watch = {" "}and watches { $node }'s znode

## Lease service and Kafka controller

stage-lease = Lease
stage-lease-free = not held
stage-lease-held = held by { $node }
stage-lease-history = History
stage-lease-counts = acquired { $holders }×, written { $writes }×
stage-controller = Controller
stage-controller-leader = leader { $node }, epoch { $epoch }
stage-controller-no-leader = no leader, epoch { $epoch }
stage-controller-isr = ISR
stage-controller-elr = ELR
stage-controller-empty = empty
stage-controller-brokers = { $count } brokers
# The remaining time follows each of the next two messages: "The lease expires in 5.9 s".
stage-countdown-renew = The lease expires in{" "}
stage-countdown-key = The leader key expires in{" "}
stage-countdown-heartbeat = { $node }'s session expires in{" "}
stage-lease-expired = { $node }'s lease has expired
stage-service-unavailable = Not responding

## Exported images and diagrams

picture-rule-disabled = {" "}(one rule disabled, so { $effect })
picture-rules-disabled =
    { $count ->
        [one] {" "}(one rule disabled)
       *[other] {" "}({ $count } rules disabled)
    }
# Not displayed. "yes" lowercases the first letter of a sentence that is embedded in another, such as $effect above.
picture-lowercase-embedded = yes
picture-message-lost = { $message }, lost: { $reason }
picture-no-writes = No writes yet.
picture-store-empty = The store is still empty.
picture-store = Store

## Store panel

store-title = Shared store
store-all-writes = All writes
store-hide-writes = Hide writes
store-no-token = No token seen yet
store-needs-workload = Fencing needs a store to protect. Add a workload first.

## Workloads

ledger-title-database = Seat bookings
ledger-title-scheduler = Job history
ledger-title-partition = Partition log
# Exactly nine short first names, separated by spaces.
ledger-customers = Ada Ben Cleo Dev Eva Finn Gia Hugo Ida
ledger-job-invoices = invoicing
ledger-job-reminders = reminders
ledger-job-payroll = payroll
ledger-job-backup = backup

## Writes to the store

ledger-token-lower = { $token } is lower than { $highest }
ledger-token-not-higher = { $token } is not higher than { $highest }

## Store corruption

ledger-damage-stale-job = { $node } kept working on job { $number } after the store had seen token { $token }.
ledger-damage-stale-write = { $node } made a stale write after the store had seen token { $token }.
ledger-damage-newer-data = { $node } overwrote newer data.
ledger-damage-overwrite = { $node } overwrote the data that { $first } wrote at { $time } ms.
ledger-damage-seat = Seat { $number } was sold twice: { $first } sold it to { $first_customer } at { $time } ms, and then { $node } sold it again to { $customer }.
ledger-damage-job = Job { $number } ({ $job }) ran twice: { $first } started it at { $time } ms, and then { $node } started it again.
ledger-damage-offset = Offset { $number } has conflicting records: { $first } wrote { $first }-{ $number } at { $time } ms, and then { $node } wrote { $node }-{ $number }.

## Fencing modes

ledger-fencing-no-tokens = Writes carry no fencing token, so the store accepts them all.
ledger-fencing-off = Fencing is off, so the store accepts every write.
ledger-fencing-store-tokens = The store issues the tokens, so it effectively chooses the leader. Rival leaders block each other, because each rejected one gets a new token.
ledger-fencing-on = The store rejects tokens lower than the highest it has seen.
ledger-fencing-in-memory = Deliberate bug: a crash makes the store forget the highest token.
ledger-fencing-strict = Deliberate bug: the store rejects even the current leader's token.
ledger-fencing-not-atomic = Deliberate bug: the token check and the write are not atomic.
ledger-fencing-wrong-resource = Deliberate bug: the new leader fences the wrong resource.

## Actions

action-value-range = { $low } to { $high }

## Events

event-line-unknown-action = An action was performed.
# $vowel is true when the name of the message starts with a vowel.
event-line-message =
    { $vowel ->
        [true] an { $name }
       *[false] a { $name }
    }

## Screen reader announcements

spoken-milliseconds = milliseconds
spoken-microseconds = microseconds
# Replaces the bar between the sides of a partition.
spoken-partition-separator = separated from
spoken-more-events = { $count } more events. { $latest }

## Numbers and lists

number-decimal-point = {"."}
number-group-separator = {","}
number-percent = { $number }%
# An empty list of nodes.
number-no-nodes = no node
number-list-and = { $first } and { $last }
# Counts at the start of a sentence.
number-word-0 = No
number-word-1 = One
number-word-2 = Two
number-word-3 = Three
number-word-4 = Four
number-word-5 = Five
number-word-6 = Six
number-word-7 = Seven
number-word-8 = Eight
number-word-9 = Nine
action-refused = The action had no effect: { $reason }.
action-refused-by = The action had no effect on { $node }: { $reason }.
stage-side-nodes =
    { $count ->
        [one] 1 node
       *[other] { $count } nodes
    }
stage-note-queued-short = { $count } unread
stage-lease-partly-expired = Expired for { $count } of { $total } standbys
stage-note-lease-left = waits { $time }
stage-note-lease-over = may take over
stage-note-lease-over-short = ready
