### Text that only the full app shows, and no embed

## Suggestions for new users

controls-try-crash = Which node takes over?
controls-try-region = Does the cluster survive?
controls-try-partition = Can there be two leaders?
controls-try-split-vote = Which node wins if all followers time out at once?
controls-try-heal = Which node leads then?
controls-try-heal-writes = Which value survives?
controls-try-heal-links = Part of the network is down.
controls-try-store = What harm can two leaders do? Find out in a new run, in which the leader sells concert seats.
controls-try-restart = The cluster needs a node that isn't running.
controls-try-restart-region = Failover has to wait until a majority is back.
controls-try-tiebreaker = Would a third site keep the majority? Find out in a new run.
hint-hide = Hide the hints
hint-introduction-title = Five servers must agree on one leader.
hint-introduction = { $click } the leader and crash it to see which node takes over.
hint-guide = New to this? Read the guide
hint-course = Or take the course
hint-finished = The election chose a leader, but fencing protected the store. Is that true of other algorithms too?
hint-compare = Compare two algorithms
hint-watch = Watch what happens.
hint-watch-fencing = Fencing is on. Watch the store.
hint-play = The run is paused.
hint-explore = You can also swipe across links to cut them.
hint-gesture-node = { $click } { $node } and choose { $action }.
hint-gesture-region = { $click } a region to crash it.
hint-gesture-drag = Drag { $node } away from the others.
hint-gesture-drag-back = Drag the nodes back together.
hint-gesture-heal = { $click } the dashed line to heal the partition.
hint-gesture-heal-link = { $click } a cut link and choose Heal.
hint-gesture-message = { $click } a message to read it or drop it.
hint-add-store = Let the leader sell seats
hint-add-app = Add an app
controls-try-app = What does a failover look like to an app that keeps writing?
hint-continue = Continue
hint-crash = Crash the leader
hint-crash-region = Crash the leader's region
hint-partition = Cut off the leader
hint-split-vote = Force a split vote
hint-write-both = Write on both sides
hint-write-other = Write on the other side
hint-heal = Heal the network
hint-restart = Bring a node back
hint-restart-region = Bring a region back
hint-add-tiebreaker = Add a tiebreaker
hint-pause = Pause the leader
hint-resume = Resume the old leader
controls-try-pause = What happens to its next write?
controls-try-resume-and-retry = The paused leader has no conflicting write waiting, so this needs another try.
hint-replay = With fencing, the store rejects writes from a replaced leader.
hint-replay-issued-tokens = Fencing needs tokens. This algorithm has none, so the store has to issue them.
hint-replay-too-late = Fencing can't undo the damage. It has to be on before the stale write arrives.
hint-replay-faulty = Fencing is on, but it isn't implemented correctly here.

## Notices and pickers

notice-no-milestone = No matching milestone was found. The search covers only the next two minutes of the run.
settings-node-count =
    { $count ->
        [one] 1 node
       *[other] { $count } nodes
    }
settings-region-count = { $count } regions
timeout-picker = Timeout
store-hint-resume = What happens to the write that it was about to send?

## The labels and controls of an account's rows

failover-label-cause = What broke
failover-label-meanwhile = Meanwhile
failover-label-detection = Who noticed
failover-label-setbacks = What failed
failover-label-win = Who won
failover-label-missing = What is missing
failover-label-cost = What it cost
failover-label-impact = Further cost
failover-label-phases = Where the time went
account-label-action = What was done
account-label-result = The result
account-label-margin = The margin left
account-label-learned = What it learned
account-label-data = The data
account-label-stored = Who got a copy
account-label-client = What the client heard
account-label-pending = What is still open
stall-label-lack = What was missing
stall-label-outlook = What would end it
stall-label-end = What ended it
account-rows = The action, step by step
failover-rows = The failover, step by step
stall-rows = The stall, step by step
failover-rewind = Rewind to here
failover-show-all = All steps
failover-show-less = Less
