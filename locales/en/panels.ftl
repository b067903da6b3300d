### Text of the menus, side panel tabs and dialogs, which load when they first open.

## Main menu

menu-import-export = Import or export
nav-steps-about = Choose which message arrives or is lost
nav-steps = Step by step
nav-exam = Who can be elected?
nav-exam-about = Enter each node's log for an exam question
nav-compare = Compare
nav-compare-about = Two algorithms under the same faults
nav-lab = Lab
nav-lab-about = Choose an algorithm or a timeout
nav-scorecard = Test a design
nav-scorecard-about = Run failures against your own choices
nav-editor = Code editor
nav-editor-about = Write and test your own election
nav-incident = Incident analysis
nav-incident-about = Replay what a real cluster recorded
menu-edit-as-text = Edit as text
menu-presentation-mode = Presentation mode
menu-leave-presentation-mode = Leave presentation mode
menu-this-page = This page
menu-run = This run
menu-other-actions = Other actions
menu-recover = Restart or resume
menu-network = Network and elections
menu-break-rules = Break the rules
search-disable-rule = Disable a rule
menu-show-diagram = Show the message diagram
menu-hide-diagram = Hide the message diagram
menu-keyboard-shortcuts = Keyboard shortcuts
menu-theme =
    { $name ->
        [light] Theme: light
        [dark] Theme: dark
       *[other] Theme: auto
    }

## The tools above the stage

tools-add-node = Add node
add-node-limit = You can add nodes until the cluster has { $count }.
add-node-needs-leader = Only the leader can add a node. Wait until one is elected.
add-node-invalid-scenario = This scenario doesn't work with one more node.
add-node-joining = The leader is adding { $node } as a voter.
add-node-restarted = This algorithm has no membership changes in Conclave, so a new run started with { $count } nodes.
store-dialog-about = Give the leader work to do in an external store, then partition or pause it. A stale leader can corrupt the store unless fencing is on, which makes the store reject writes that carry an old token.
store-dialog-choose = Choose a workload. This starts a new run with fencing off.
store-dialog-remove = Remove the store

## Milestone filter

playback-filter = Milestone type
playback-filter-tooltip = Choose the type of event that the milestone buttons and Shift + arrow keys jump to
playback-filter-all = All
# Also a heading in the list of built-in scenarios.
playback-filter-elections = Elections
playback-filter-leader-changes = Leader changes
playback-filter-faults = Faults
playback-filter-rejections = Rejections
playback-filter-commits = Commits
playback-filter-corruption = Data corruption
playback-filter-violations = Safety violations

## Descriptions of Raft's settings. Their names are in raft.ftl.

raft-setting-election_timeout-hint = How long a follower waits to hear from a leader before starting an election. Each timeout is chosen at random from this range.
raft-setting-heartbeat-hint = How often the leader sends heartbeats. This interval should be at most half the minimum election timeout.
raft-setting-tick-hint = Timeouts are measured in whole ticks. Set to 0 to disable ticks.
raft-setting-tick_phase-hint = The offset of this server's ticks within the tick interval. If this is 0, ticks are counted from the moment each timer starts.
raft-setting-pre_vote-hint = Before incrementing its term, a server checks that it could win an election.
raft-setting-check_quorum-hint = A leader steps down if it can't reach a quorum. Followers ignore RequestVote while they are in contact with a leader.
raft-setting-reset_on_step_down-hint = A server also resets its election timer when it sees a higher term. If this is off, only granting a vote or hearing from the leader resets it.
raft-setting-refused_by_quorum_steps_back-hint = A candidate that a majority has refused becomes a follower at once. If this is off, it waits for its election timeout.
raft-setting-write_before_asking-hint = A candidate writes its own vote to disk before it sends RequestVote.
raft-setting-tell_commits_at_once-hint = The leader announces each commit at once. If this is off, followers learn of it from the next AppendEntries.
raft-setting-etcd_rules-hint = Servers reply to a stale leader only if PreVote or CheckQuorum is on, and never reply to a stale candidate. Timeouts are re-randomized only when the role or term changes.
raft-setting-etcd_server-hint = A slow disk also delays heartbeats. The first election timeout after startup is much shorter than usual.
raft-setting-reads-hint = ReadIndex confirms leadership with a quorum for every read. Lease reads skip that check while the lease is valid. Local reads never check.
raft-setting-follower_reads-hint = A follower gets the read index from the leader and serves the read after catching up. If this is off, the follower redirects the client.
raft-setting-priority-hint = A server votes for a lower-priority candidate only if the candidate's log is longer than its own.
raft-setting-members-hint = The number of nodes that start as voters, counting from N1. The remaining nodes can be added later. Set to 0 to make every node a voter.
raft-setting-learners-hint = The number of nodes that replicate the log but don't vote. Their node IDs come after the voters' IDs.
raft-setting-snapshot_every-hint = The number of entries that a server commits before it compacts its log into a snapshot. Set to 0 to disable snapshots.
raft-setting-snapshot_time-hint = How long a lagging server takes to install a snapshot from the leader.
raft-setting-trailing_entries-hint = How many entries a server keeps in its log after a snapshot covers them. A follower that is no further behind catches up without a snapshot.
raft-setting-wait_for_install-hint = A server doesn't start an election until it has finished installing a snapshot.
raft-setting-heartbeat_timeout-hint = As in hashicorp/raft, a follower checks at random intervals whether the leader has been silent for this long. Only candidates then use the election timeout. 0 turns this off.
raft-setting-leader_lease_timeout-hint = A leader steps down once it has heard from no quorum for this long, with or without CheckQuorum. 0 turns this off.
raft-setting-learner_first-hint = An added server joins as a learner. The leader makes it a voter once it has caught up.
raft-setting-max_entries-hint = The most entries that one AppendEntries carries.
raft-setting-pause_for_snapshot-hint = After sending a snapshot, the leader sends that follower only heartbeats until it acknowledges the snapshot. Unresponsive followers get no snapshots.
raft-setting-apply_changes_on_commit-hint = A membership change takes effect only after the old voters have committed it. If this is off, the change takes effect as soon as it is in the log.
raft-setting-reconfig_check-hint = The leader refuses membership changes that the chosen system considers unsafe, such as removing a healthy voter while another is down.
raft-setting-forward_proposals-hint = A follower forwards writes and membership changes to the leader. If this is off, the follower rejects them.
raft-setting-hold_proposals-hint = With proposal forwarding, a server that knows no leader holds a write until it learns of one or the request times out.
raft-setting-piggyback_commit-hint = Servers also learn the commit index from vote requests, vote rejections and ReadIndex replies.
raft-setting-delay_votes_after_restart-hint = A restarted server ignores vote requests for the minimum election timeout, because the leader's lease may still rely on that server.
raft-setting-after_timeout_now-hint = TimeoutNow can arrive after a leadership transfer has been aborted. A leader that still trusts its lease can then serve stale reads.

## Cluster setup

cluster-layout = Layout
cluster-layout-one-site = One site
cluster-layout-two-sites = Two sites
cluster-layout-tiebreaker = Two sites and a tiebreaker
cluster-layout-three-regions = Three regions
cluster-layout-custom = Custom
cluster-layout-tip = To change the delays, open the same menu again and choose "Set up the cluster".
cluster-open = Set up the cluster…
election-cases-title = Count an election's messages
election-case-best = Best case
election-case-worst = Worst case
election-cases-choose = Who starts?
election-menu-item = Choose who starts an election…
election-dialog-title = Who starts the election?
election-crashed = Crashed
election-starts = Starts
election-all-start = (all)
election-formulas = Messages for n nodes
election-run = Run the election
election-plan-no-starter = Choose at least one running node that starts the election.
cluster-open-summary = Names, logs, IDs, timeouts and link delays
cluster-app =
    { $has_app ->
        [true] Remove the app
       *[false] Add an app
    }
cluster-app-summary = A client that writes, times out and retries
cluster-title = Set up the cluster
cluster-region-delays = Delays between regions
cluster-one-way = One way
cluster-round-trip = Round trip
cluster-name = Name
cluster-region = Region
cluster-no-region = No region
# $setting is a name such as "Election timeout".
cluster-default-timeout = { $setting } (default)
cluster-link-delays = Link delays
cluster-link-delays-hint = Each delay is one-way. An empty field uses the value shown in gray.
cluster-default-delay = Default delay
cluster-tcp = Send messages over TCP, without reconnecting
cluster-local-delay = Delay within a region
cluster-regions = Regions
cluster-regions-hint = The nodes of a region can fail together. An empty region is removed.
cluster-region-number = Name of region { $number }
cluster-add-region = Add a region
cluster-other-names = Other names
cluster-store = Store
cluster-service = Coordination service
cluster-cancel = Cancel
cluster-start = Start the run
cluster-invalid-range = Enter a time from { $low } to { $high }, such as 150 ms, or a range such as 150-300 ms.
cluster-invalid-time = Enter a time from { $low } to { $high }, such as 500 ms.
cluster-invalid-count = Enter a whole number from { $low } to { $high }.
cluster-region-in-script = The scenario has an action on this region, so the region needs at least one node.
cluster-too-many-members = The service can have at most { $limit } members in all.
cluster-patroni-tip = To add regions, lag or synchronous mode, open the menu next to "Patroni" and choose "Set up the cluster".
settings-setup-hint = The run is at 0 ms, so changes apply from the start, including to the first election.
settings-restart-with = Restart with these settings

## Regions in Inspect

panel-region-survived =
    { $count ->
        [one] 1 node. The cluster survives losing this region.
       *[other] { $count } nodes. The cluster survives losing this region.
    }
panel-region-needed =
    { $count ->
        [one] 1 node. Without this region, no leader can be elected.
       *[other] { $count } nodes. Without this region, no leader can be elected.
    }
panel-commit = Commit
panel-commit-round-trip = { $time } round trip from leader { $leader } to { $follower }, whose reply completes the quorum. Disk writes add to this.
panel-commit-no-quorum = Leader { $leader } can't reach a quorum.
panel-commit-no-leader = There is no leader.

## Timing check

# Follows the result if the nodes have different timeouts or links.
settings-timing-node = These are the values for { $node }, which is most at risk.
settings-warning-prefix = Warning:{" "}
settings-timing-heartbeat-too-slow = The election timeout is too short. Heartbeats can be up to { $gap } apart, but followers time out after { $timeout }. Healthy leaders will be deposed repeatedly, unless you shorten the heartbeat interval.
settings-timing-votes-too-slow = The election timeout is too short. Collecting votes takes up to { $round_trip }, but a candidate times out after { $timeout }.
settings-timing-split-votes = There is a risk of split votes. Collecting votes takes up to { $round_trip }, a large fraction of the { $timeout } election timeout.
settings-timing-lost-heartbeat = Expect spurious elections. A single lost heartbeat can cause the { $timeout } election timeout to expire.
settings-timing-ok = These settings meet the timing requirement. Collecting votes takes up to { $round_trip }, well under the minimum election timeout of { $timeout }.

## Events panel and event log

panel-events-empty = No events yet. Press Play to start.
panel-events-only-heartbeats = No recent events other than heartbeats.
panel-events-no-recent = No recent events.
panel-event-log = All events
panel-event-number = event { $number }
panel-filter = Filter
panel-filter-actions = Actions
panel-filter-leadership = Leadership
panel-filter-clients = Clients
panel-filter-timers = Timers and disks
panel-filter-routine = Heartbeats and routine events
panel-log-search = Search the events
panel-log-search-placeholder = Search (e.g., N3)
panel-log-only-routine = This list keeps only recent events. Right now, it contains only routine events, such as heartbeats. Use the timeline to go further back.
panel-log-no-matches = No events match the filter.
panel-log-one-event = 1 event. Select it to jump to that point in the run.
panel-log-all-events = { $count } events, newest first. Select one to jump to that point in the run.
panel-log-recent-events = Showing the last { $count } matching events, newest first. Select one to jump to that point in the run.
panel-log-show-older = Show older events
panel-now = now

## Node table

panel-column-node = Node
panel-column-state = State
panel-column-follows = Follows
panel-column-timer = Timer
# The votes or acknowledgments that a node has collected.
panel-column-tally = Tally
panel-column-on-disk = On disk

## Explanations

panel-why-label = Why? { $subject }
panel-why-leader = Why is it the leader?
panel-why-not-leader = Why isn't it the leader?
panel-why-sent = Why was this message sent?
panel-explain-event = Explain
panel-explain-message = Why sent?
panel-why-close = Close the explanation
panel-why-related = Related questions
panel-why-replay-all-rules = Replay with all rules enabled
panel-why-hint = Times are in ms. Select an event to jump to it.
panel-why-events = What happened
panel-why-rules = Rules and sources
# For example: Raft paper, §5.2 · rule R-5
panel-rule-source = { $source } · rule { $rule }

## Safety properties panel

panel-safety-holding =
    { $count ->
        [one] { $count } property holds, checked after every event
       *[other] { $count } properties hold, checked after every event
    }
panel-safety-violated-count = { $count } violated
# The next three may be followed by a time, such as "at 500 ms".
panel-safety-violated = violated{" "}
panel-safety-suspended = not currently guaranteed{" "}
panel-safety-disk-lost = not guaranteed since { $node } lost its disk{" "}
panel-safety-not-guaranteed = not guaranteed
panel-at-time = at { $ms } ms
panel-safety-checks =
    { $count ->
        [one] { $count } check
       *[other] { $count } checks
    }
panel-safety-checks-thousands = { $count }k checks

## Membership changes

faults-add-voter = Add as a voter
faults-add-learner = Add as a learner
faults-promote = Promote to voter
faults-remove-member = Remove from cluster
faults-sole-voter = Make the only voter
faults-demote = Demote to non-voter
settings-single-decree = Single-decree Paxos
settings-single-decree-summary = Proposers compete for one value
propose-title = Propose a value
propose-submit = Propose
propose-node = Proposer
propose-value = Value
propose-limit = A value is any text of up to 8 characters. Accented letters and emoji count as two or more.
propose-too-late = A value is already chosen, so no other value can win in this run.
propose-error-empty = Type a value.
propose-error-too-long = This value is too long.
propose-error-unprintable = A value can't contain control characters.
propose-first-example = apple
propose-second-example = pear
duel-title = Stage a duel
duel-own-values = Stage a duel with your own values
duel-about = Starts a new run. The second proposer sends Prepare just before the first one's Accept arrives.
duel-simultaneous = Start both at the same time (the other value may win)
duel-first = First proposal
duel-second = Second proposal
duel-submit = Start the duel
duel-error-same-node = A duel takes two different proposers.
faults-replace-member = Replace { $node } with this node
# An operator reconfigures a cluster that has lost its quorum.
faults-force-reconfigure = Force-remove unavailable nodes

## Partitions and gestures on the stage

faults-partition-title = Partition the network
faults-partition-empty = All nodes are on the same side, so there is nothing to partition.
partition-choose = Select the nodes to cut off.
partition-store = Store reachable from
partition-service = Service reachable from
partition-named = { $name } reachable from
partition-both-sides = both sides
partition-selected = the selected
partition-others = the others
partition-cut = Cut
partition-cancel = Cancel
gesture-drop-cut-off = Drop to cut { $node } off
gesture-drop-join = Drop to join this side
gesture-drop-join-node = Drop to join { $node }
gesture-drop-heal = Drop to heal the partition
gesture-swipe-hint = Swipe across links to cut them
gesture-swipe-tip = Or swipe across links to cut them.
gesture-release-cut =
    Release to cut { $count ->
        [one] 1 link
       *[other] { $count } links
    }
gesture-release-cut-off = Release to cut off { $nodes }
gesture-release-cut-off-many = Release to cut off { $count } nodes
gesture-partition = Network partition
gesture-move-to-side = Move to { $node }'s side
gesture-dropped = Dropped: { $message }
gesture-one-run = This affects only this run.

## Network links

faults-link-choice = Link
faults-link-status = Status: { $state }
faults-no-links = A single node has no links.
faults-link-name = Link between { $from } and { $to }
faults-link-cut-both = Cut both ways
faults-link-cut-one-way = Cut { $from } to { $to }
faults-link-slow = Slow (120 ms)
faults-link-lossy = Lossy (30%)
faults-link-restore = Restore
faults-link-state-healthy = healthy
faults-link-state-cut = cut in both directions
faults-link-state-one-way = { $from } cannot reach { $to }
faults-link-state-latency = { $time } one way
faults-link-state-directed = { $time } from { $from } to { $to }
faults-link-state-lossy = { $percent } packet loss

## Messages in flight

faults-message-drop = Drop
faults-message-delay = Delay 100 ms
faults-message-duplicate = Duplicate
faults-message-deliver = Deliver
faults-message-yes = yes
faults-message-no = no

## Keyboard shortcuts: key names

keys-name-space = Space
keys-name-arrows = Left, Right
keys-name-shift-arrows = Shift + Left, Shift + Right
keys-name-home-end = Home, End
keys-name-digits = 1 to 9
keys-name-undo-redo = Ctrl + Z, Ctrl + Shift + Z

## Keyboard shortcuts: actions

keys-enable-letters = Enable single-letter shortcuts
keys-play = Play or pause
keys-step = Step back or forward one event
keys-milestone = Go to the previous or next milestone of the selected type
keys-zoom = Zoom in, zoom out or fit the whole run in the timeline
keys-start-end = Jump to the start or end of the timeline
keys-speed = Slow down or speed up
keys-select = Select a node (Escape to deselect)
keys-crash = Crash or restart the selected node (the leader by default)
keys-pause = Pause or resume the node
keys-isolate = Isolate or reconnect the node
keys-timeout = Force the node to time out
keys-write = Send a write to the leader
keys-read = Send a read to the leader
keys-fencing = Turn fencing on or off at the store
keys-heal = Heal all links
keys-split-vote = Split the vote by making all followers start elections at the same time
keys-why = Explain the current state step by step
keys-undo-redo = Undo or redo
keys-theme = Switch theme (auto, light, dark)
keys-search = Search the guide, lessons and answers
keys-help = Show this list

## Text editor

editor-hint = Your actions are listed under "interventions", and "title" sets the caption. Edits are validated as you type. Applying your edits doesn't change the playback position.
editor-current = This is the file for the current run.
editor-draft-of-other-run = The run has changed since you wrote your draft. This is its current file.
editor-draft = Draft: not applied yet
editor-discard = Discard draft
editor-earlier-draft = Restore earlier draft
editor-label = Scenario file for this run
editor-apply = Apply
editor-copy = Copy
editor-no-errors = No errors found.
editor-line = Line { $number }
editor-applied = Changes applied. The run is at { $ms } ms.
editor-undone = Restored the previous run.
editor-redone = Restored the edited run.

## Messages of Learn, Lab and Share that other pages use too

# The title of the browser tab.
learn-tab-title = { $heading } | Conclave
scenes-limit-reached = You've reached the limit of 100 scenes. You can export your scenes under Learn › My scenes.
scenes-not-saved = Your latest changes to My scenes are only in this tab, because browser storage is full or blocked. Export them under Learn › My scenes before you close it.
scenes-added =
    Scene added. You now have { $count ->
        [one] 1 scene
       *[other] { $count } scenes
    } under Learn › My scenes.
scenes-storage-unreadable = Couldn't read your saved scenes. See Learn › My scenes for details.
scenes-add-moment = Add this moment to My scenes
exercise-create-from-run = Create an exercise from this run
homework-create = Print as homework: who wins, and when?
share-copy-manually = Press Ctrl+C to copy
share-copied = Copied
share-copy-failed = The browser blocked copying
lab-error-no-workers = The Lab needs web workers, which this browser doesn't allow.
lab-error-no-module = The Lab can't start because it couldn't locate its WebAssembly module.

## Fencing tab

store-no-writes = {" "}No writes yet.
store-writes-label = Writes, newest first
# $stale_leader is empty or a sentence with a leading space.
store-summary = { $accepted } accepted, { $rejected } rejected, { $damage }.{ $stale_leader }
store-no-corruption = no corruption
store-fencing-label = Fencing
store-spoken-token = , token { $token }
store-spoken-no-token = , no token
store-spoken-accepted = , accepted
store-jump-to-write = Jump to this write
store-replay-issued-tokens = Replay with store-issued tokens
store-replay-fencing-on = Replay with fencing on
store-replay-fence-first = Replay with fencing before reads
store-replay-correct-fencing = Replay with correct fencing
store-replay-fencing-off = Replay with fencing off
store-workload = Workload
store-fencing-about = With fencing on, the store rejects a write whose token is lower than one that it has seen.
store-workload-hint = Choose what the leader writes to the store (starts a new run)
ledger-workload-none = No workload
ledger-workload-database = Seat sales (database)
ledger-workload-scheduler = Job scheduler
ledger-workload-invoices = Invoices
ledger-workload-payments = Payments
ledger-total-payments = { $count } paid twice
ledger-workload-partition = Log partition
ledger-about-database = The leader looks up the last seat sold, then sells the next one.
ledger-about-scheduler = Each job should start exactly once and run to completion.
ledger-about-partition = The leader appends one record at each offset.
# These five follow the name of the writer: "N1 sells to Ada".
ledger-writes = writes
ledger-sells = sells to { $customer }
ledger-starts = starts { $job }
ledger-finishes = finishes { $job }
ledger-appends = appends { $node }-{ $offset }
ledger-rejected = rejected
ledger-rejected-because = rejected: token { $comparison }
ledger-stale = stale
ledger-stale-because = stale: token { $token } arrived after { $highest }
ledger-conflict = conflict
ledger-token-unseen = token { $token } not seen yet
ledger-retry = duplicate retry
ledger-unfinished = unfinished
ledger-overwritten-by = overwritten by { $node }
ledger-rerun-by = rerun by { $node }
ledger-diverges-from = conflicts with { $node }'s record
ledger-highest-token = Highest token seen
ledger-highest-token-value = Highest token seen: { $token }
ledger-total-seats =
    { $count ->
        [one] { $count } seat sold twice
       *[other] { $count } seats sold twice
    }
ledger-total-offsets =
    { $count ->
        [one] { $count } offset with conflicting records
       *[other] { $count } offsets with conflicting records
    }
ledger-total-duplicate-jobs =
    { $count ->
        [one] { $count } job ran twice
       *[other] { $count } jobs ran twice
    }
ledger-total-unfinished-jobs = { $count } never finished
ledger-stale-leader = After being replaced, { $node } still thought it was the leader for { $duration }.

## Inspect menu

menu-safety-properties = Safety properties
menu-messages = Messages
menu-toggle-panels = Open or close Inspect
menu-node-table = Node table
menu-compare-logs = Show or hide the logs
menu-links = Links
menu-event-log = All events

## Common buttons

controls-redo = Redo

## Suggestions for new users

notice-workload-started = Started a new run, in which the leader writes to a store.

## Playback

playback-to-start = Go to the start
playback-previous-milestone = Previous milestone
playback-next-milestone = Next milestone
playback-go-live = Jump to live

## Settings

settings-write-your-own = Write your own
settings-nodes = Nodes
settings-timing = Timing
settings-scenario = Scenario
settings-no-scenario = No scenario
settings-untitled-scenario = Untitled scenario
settings-more-scenarios = More…
settings-scenarios-membership = Membership, logs and reads
settings-scenarios-fencing = Split brain and fencing
settings-seed = Seed
# The accessible name of the "+1" button. It must contain "+1", outside parentheses.
settings-next-seed = Start a new run with the current seed +1
settings-reset = Start the run again
settings-advanced = Advanced settings
settings-changes-hint = Changes take effect immediately and can be undone.
# Followed by a list with "all nodes", N1, N2 and so on.
settings-scope = Settings for
settings-scope-all = all nodes
# Appended to the description of a setting.
settings-per-node-hint = {" "}This is a per-node setting. Select a node above to change it.
settings-group-protocol = Protocol
settings-group-network = Network and disks
settings-group-pauses = Random process pauses
settings-group-workload = Leader workload
settings-group-store = Store
settings-group-changed = Changed from the defaults
settings-group-variant = Algorithm variant
settings-group-detection = Timeouts and failure detection
settings-group-election = Leader election
settings-group-leases = Leases and sessions
settings-group-retries = Retries and backoff
settings-group-replication = Log replication
settings-group-clients = Client interaction
settings-group-membership = Cluster membership
settings-group-compaction = Log compaction and snapshots
settings-group-implementation = Implementation details
settings-filter = Filter settings
settings-no-match = No settings match this filter.
settings-default-value = Default: { $value }
settings-range-minimum = { $setting } (minimum)
settings-range-maximum = { $setting } (maximum)
# The accessible name of the text field next to a slider.
settings-text-input = { $setting } (exact value)
settings-invalid-value = Enter a value within the allowed range, such as 500 ms, 1.5 s, 150-300 ms, 5% or 1 MB.
settings-cluster-size =
    { $failures ->
        [0] A { $nodes }-node cluster needs a quorum of { $quorum } and cannot tolerate any failures.
        [one] A { $nodes }-node cluster needs a quorum of { $quorum } and tolerates { $failures } failure.
       *[other] A { $nodes }-node cluster needs a quorum of { $quorum } and tolerates { $failures } failures.
    }
settings-cluster-size-service = The nodes need no quorum of their own, because the coordination service decides who leads.
settings-cluster-size-any = One running node is enough to lead, so each side of a partition gets its own leader.
settings-cluster-size-unreachable = The quorum setting is larger than this { $nodes }-node cluster, so no node can lead.
settings-cluster-size-even =
    { $failures ->
        [one] A { $nodes }-node cluster needs a quorum of { $quorum }, so it tolerates only { $failures } failure.
       *[other] A { $nodes }-node cluster needs a quorum of { $quorum }, so it tolerates only { $failures } failures.
    }

## Side panels

panel-links = Links
panel-links-healthy = All links are healthy.

## Selected node or message

panel-selection = Selection
panel-select-hint = Select a node to inspect its state.
panel-deselect = Deselect
panel-on-disk = on disk
panel-crashed = crashed
panel-paused = { $role }, paused
panel-clock = Clock
panel-disk = Disk
# The value of the "Disk" row.
panel-disk-wiped = wiped earlier in this run
panel-time-left = { $time } left
panel-time-left-of = { $time } of { $total } left
panel-message-delivered = Delivered message
panel-message-route = { $from } to { $to }
panel-message-sent = Sent
panel-message-arrived = Delivered
panel-message-lost = Lost
panel-message-arrives = Arrives
# The next three are values of the "Arrives" row.
panel-message-arrives-at = at { $ms } ms (in { $time })
panel-message-arrives-after-heal = when the link is restored
panel-message-arrives-after-retransmission = after a TCP retransmission (the next is at { $time } ms)
panel-message-arrives-after-resume = when the receiver resumes

## Screen reader announcements

announce-event = { $ms } ms: { $event }
announce-new-run = Started a new run.

## Faults and actions

faults-menu = Actions for { $target }
faults-wipe-warning = All of these algorithms assume stable storage. Wiping a disk violates that assumption.
faults-transfer-leadership = Transfer leadership to { $node }
faults-nothing-to-undo = Nothing to undo

## Import and export

files-heading = Scenario file
files-export = Export
files-import = Import
files-hint = The exported file includes all your actions and can also be run with conclave-cli. To import a file, drop it anywhere on the page.
files-imported-with-warnings =
    Imported { $name } with { $count ->
        [one] a warning
       *[other] { $count } warnings
    }.
files-fixed-seed = After your changes, "first_leader" no longer gives this run. The file now has a "seed", and keeps the old field as "x-first_leader".
files-fixed-waits = After your changes, a "wait" no longer gives this run. Its entry now has a fixed time, and keeps the old field as "x-wait".
files-regenerated = Your changes didn't fit into the file as you wrote it, so it was regenerated. Comments and fields such as "wait" may be missing. Undo your changes to get the original back.
files-draft-left-out = This export leaves out your draft in Edit as text. Apply or export the draft there.
files-link-length = This page's URL also encodes the run. The URL is { $length } characters long.
files-link-too-long = The link to this run is { $length } characters long. Some chat apps truncate links longer than { $limit } characters, so export a file instead.
files-history-heading = Event history so far
files-export-json-lines = Export as JSON Lines
files-export-shiviz = Export for ShiViz
files-history-hint = The history lists every event with its cause and the rule that applied. ShiViz uses vector clocks to draw the history as a space-time diagram.
files-history-truncated = This format is limited to { $limit } events, so later events were not exported.
files-saved = Saved as { $name }.
files-imported = Imported { $name }.
# Takes the place of a file name.
files-pasted-text = pasted text
files-save-blocked = The browser blocked the download.
files-too-large = { $name } is too large to import. The limit is 4 MB.
files-unreadable = Could not read { $name }.

## Runs in this session

files-runs-heading = Runs in this session
files-runs-hint = If you rewind and take an action, a new run starts from that point. The original run stays in this list.
files-run-name = Name of { $run }
files-run-summary = played to { $ms } ms, { $actions }
files-run-summary-branched = branched at { $branch_ms } ms, played to { $ms } ms, { $actions }
files-run-actions =
    { $count ->
        [0] no actions
        [one] { $count } action
       *[other] { $count } actions
    }
files-run-switch = Switch
files-run-switch-to = Switch to { $run }
files-run-current = current run

## Embedded player

embed-replay = Replay
menu-back-to-run = Back to { $run }
menu-saved-runs = Earlier runs

## What the chosen timeout costs

timeout-costs-failover = Typical failover
timeout-costs-false-alarms = False alarms per minute
timeout-costs-no-failover = No new leader
timeout-costs-no-leader = No stable leader
timeout-costs-measuring = A false alarm is an election despite a healthy leader. Measuring…
timeout-costs-basis =
    A false alarm is an election despite a healthy leader. Based on { $runs ->
        [one] one run
       *[other] { $runs } runs
    } with a crash and { $runs } without.
timeout-costs-lab = Compare timeouts in the Lab

## The Timeout menu

timeout-detection = Failure detection timeout
timeout-loss = Packet loss
timeout-note =
    { $has_faults ->
        [true] Each change replays your faults against whichever node then leads.
       *[false] Each change restarts the run.
    }
timeout-skipped =
    { $count ->
        [one] One of your actions has
       *[other] { $count } of your actions have
    } no counterpart in this replay. Go back for the original run.
timeout-before = Before this change: { $outcome }.
timeout-now = Now: { $outcome }.

## Exported images and diagrams

picture-heartbeats-omitted =
    { $count ->
        [one] 1 heartbeat is not shown.
       *[other] { $count } heartbeats and heartbeat replies are not shown.
    }
picture-sent-earlier = earlier
picture-still-in-flight = , still in flight
picture-alt-text =
    { $count ->
        [one] { $algorithm }, { $count } node. { $title }. { $details }
       *[other] { $algorithm }, { $count } nodes. { $title }. { $details }
    }
picture-events-omitted =
    { $count ->
        [one] 1 routine event is not shown.
       *[other] { $count } routine events are not shown.
    }
# $disabled is empty, or picture-rule-disabled or picture-rules-disabled from stage.ftl.
picture-signature = Conclave, { $algorithm }, seed { $seed }{ $disabled }
picture-time = at { $time } ms
picture-playback-speed = { $length } of simulated time, played in { $seconds } s
picture-time-range = from { $from } to { $to } ms
picture-recent-events = Recent events (ms)
picture-open-link = Open in Conclave

## Values in the inspector

inspect-value-tally = { $count } of { $total } { $unit }, { $needed } needed
inspect-value-none = none
inspect-value-yes = yes
inspect-value-no = no

## A violation in one line

headline-violation-line = { $property } violated: { $details }
headline-violation-line-quoted = “{ $property }” was violated: { $details }

## Notices and the timeline

notice-actions-left = This new run starts without your actions. The browser's Back button returns to them.
timeline-heartbeats = Heartbeats
