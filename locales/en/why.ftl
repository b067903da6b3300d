## Questions

why-question-event = Why? { $event }
why-question-generic = Why did this happen?
why-question-store-corrupted = Why is the store corrupted?
why-question-no-leader = Why is there no leader?
why-question-multiple-leaders = Why is there more than one leader?
why-question-leader = Why is { $node } the leader?
why-question-stale-leader = Why does { $node } still think it's the leader?
why-question-not-leader = Why isn't { $node } the leader?
why-question-not-leader-yet = Why isn't { $node } the leader yet?
why-question-became-leader = Why did { $node } become leader?
why-question-started-election = Why did { $node } start an election?
why-question-last-rejection = Why did { $node } reject a request?
why-question-rejection = Why did { $node } reject { $sender }'s request?
why-question-store-rejected = Why did the store reject { $node }'s write?
why-question-write-rejected = Why was { $node }'s write rejected?
why-question-not-committed = Why isn't entry { $index } committed?
why-question-commit-unknown = Why doesn't { $node } know that entry { $index } is committed?
why-question-property-holds = Does “{ $property }” hold?
why-question-property-violated = Why was “{ $property }” violated?
why-question-property-not-guaranteed = Why isn't “{ $property }” guaranteed?
why-question-unknown-property = Which safety property?

## Remarks on an event

# Each of these follows the sentence that describes an event.
why-timer-started = This event starts the timer, which then runs for { $duration } without being reset.
why-one-more-lost = One later message was also lost.
why-more-lost = { $count } later messages were also lost.
why-arrives-in = The message arrives in { $duration }.
why-message-fields = The message contained { $fields }.
why-request-rejected = { $node } rejected the request. { $reason }
why-disk-write-finished = Finally, the node waited for its own disk write to finish.

## Missing history

why-history-truncated = The cause predates the oldest retained event. Rewind the run and ask again.
why-history-no-election = The retained history has no record of { $node } starting an election.
why-history-no-rejection = The retained history has no record of { $node } rejecting a request.
why-history-no-store-rejection = The retained history has no record of the store rejecting a write from { $node }.
why-history-no-crash = Either { $node } has been down since the run began, or it stopped before the oldest retained event.

## Why a node is not the leader

why-down-cannot-lead = { $node } is down, so it can't be the leader.
why-paused-until-resumed = { $node } is paused and can't do anything until it resumes.
# $in_term is empty or a phrase with a leading space, such as " in term 8".
why-follows-leader = { $node } follows { $leader }{ $in_term }.
why-waits-for-predecessor = It is waiting for { $node }, which is ahead of it in the queue.
why-node-waits-for = { $node } is waiting for { $other }.
why-candidate-waits-for = It is waiting for { $node }.
why-no-known-leader = { $node } doesn't know of a leader and isn't currently a candidate.
why-timer-expires = Its { $timer } expires in { $duration } unless it is reset first.
# $unit is what the candidate counts: "votes", "promises".
why-vote-count = { $node } has { $count } of the { $needed } { $unit } it needs.
why-phase = { $phase }: { $details }
why-votes-for = { $node } is voting for { $candidate }.
why-election-in-progress = { $node }'s election is still in progress.
why-own-vote-not-persisted = Its own vote hasn't been written to disk yet.
why-no-reply = { $node } either hasn't been asked or hasn't replied.
why-node-down = { $node } is down.
why-node-paused = { $node } is paused.

## Stale and multiple leaders

why-multiple-leaders = { $count } nodes think they are the leader: { $nodes }. { $details }
why-at-most-one-leader = At most one node currently thinks it's the leader.
why-unaware-of-new-leader = { $node } hasn't learned that { $leader } has also become leader.
why-paused-unaware = { $node } is paused, so it can't process messages or timeouts.
why-unreachable = No running node can reach { $node }.
why-still-reachable = { $node } can still receive messages from { $others }.
why-check-quorum-off = CheckQuorum is off, so the leader never checks whether a majority is still responding.
why-check-quorum-on = CheckQuorum is on, so the leader steps down if it doesn't hear from a majority within an election timeout.

## No leader

# $members is "nodes" or "voters".
why-too-few-up =
    { $up ->
        [one] Only { $up } of { $total } { $members } is up, and a quorum requires { $quorum }.
       *[other] Only { $up } of { $total } { $members } are up, and a quorum requires { $quorum }.
    }
why-too-few-connected = Counting itself, each node can reach at most { $count } of the { $total } voters. A quorum requires { $quorum }.
why-no-candidate-yet = No node has started an election yet. { $next }
why-no-candidate-or-timer = No election is in progress, and no timeout is pending.
why-leader-paused = { $node } thinks it's the leader, but it is paused.
why-no-leader-so-far = No leader has been elected in this run yet.

## Uncommitted entries

# $term and $leader_term include their unit, as in "term 8" or "epoch 3". $term_word is the unit alone.
why-entry-replicas = Entry { $index } from { $term } is stored on { $nodes } ({ $count } of { $total }). A quorum requires { $quorum }.
why-entry-from-earlier-term = The entry is from an earlier { $term_word }. { $node } will commit it together with the first entry of { $leader_term }.
why-entry-gone = { $node } no longer has entry { $index }.
why-entry-committed = { $node } knows that entry { $index } is committed.
why-commit-not-propagated = { $other } already knows that the entry is committed, but { $node } hasn't been notified yet.
why-follower-learns-commit = { $node } relies on the leader to tell it which entries are committed.
why-too-few-acks = { $node } is still waiting for enough nodes to confirm that they have written the entry to disk.
why-link-cut = The link from { $from } to { $to } is cut.
why-entry-not-replicated = { $node } doesn't have the entry yet.

## The store

why-store-intact = The store hasn't lost any data.
why-store-saw-token = This is when the store first saw token { $token }.
why-writer-unaware = { $node } hadn't learned that it was no longer the leader.

## Safety properties

why-property-unchecked = No event in this run has triggered a check of this property yet.
why-property-checked-once = This property has been checked once in this run, and it held.
why-property-checked = This property has been checked { $count } times in this run, and it held every time.
why-property-never-guaranteed = Contrary to a common assumption, the algorithm doesn't guarantee this property.
why-property-needs-durability = This property assumes durable storage, but { $node }'s disk was wiped.
why-property-suspended = This property isn't currently guaranteed: { $reason }.
