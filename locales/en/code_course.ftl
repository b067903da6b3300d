### "Find my bug", and the guided path to writing an election.

## Bugs

bug-title-error = Runtime error
bug-title-two-leaders = Two leaders in one term
bug-title-no-leader = No leader is elected
bug-error = The code failed on { $node }. { $error }
bug-two-leaders = { $first } and { $second } both became leader in term { $term }. Election Safety allows at most one leader per term.
bug-no-leader = { $running } of the { $nodes } nodes were running on a healthy network, but they elected no leader in { $duration }.
bug-no-leader-stale = { $node } still acts as leader of an old term, which no quorum can follow.
bug-no-leader-elections = The nodes keep starting elections, and no candidate wins.
bug-no-leader-idle = No timer is running and no message is in flight, so nothing will ever happen again.
bug-no-leader-waiting = Timers still fire, but no node starts a new term.

## Searching

find-button = Find my bug
find-button-hint = Search runs with random faults for a runtime error, two leaders in one term, or failure to elect
find-stop = Stop
find-starting = Starting the search…
find-progress = Searching… Runs so far: { $runs }
find-progress-label = Search progress
find-nothing = No violation found in { $runs } runs
find-nothing-detail = The runs had 3 or 5 nodes and random crashes, partitions and message faults. A search can miss rare bugs.
find-stopped = Stopped. Runs without a violation: { $runs }
find-longer = Search longer
find-failed = The search failed. { $error }
find-no-workers = Its web workers could not run. Check your connection and try again.
find-still-fails = The last counterexample still fails.
find-now-passes = The last counterexample no longer fails.
find-found-in = Found in run { $runs } and minimized.
find-setup = This run has { $nodes } nodes and { $faults ->
        [0] no faults
        [one] one fault
       *[other] { $faults } faults
    }.
find-outdated = You have edited the code since this run. Search again to see whether it still fails.
find-omitted = Later votes and role changes not listed: { $count }
find-replay = Replay
find-replay-end = The replay ends here.
find-close = Close the result

## Unmet requirements

unmet-title = A requirement isn't met yet
unmet-not-loaded = The code could not be loaded.
unmet-term = { $node } reports no term. status() must return the node's current term.
unmet-follower = { $node } didn't start as a follower. A node must wait for its election timeout first.
unmet-request = { $node } heard from no leader for { $duration }, but didn't ask each of its peers for a vote.
unmet-retry = { $node } requested votes and got no reply, but didn't try again within { $duration }.
unmet-candidate = In { $duration }, no node reported the role "candidate" in a higher term than it started with.
unmet-own-vote = { $node } became a candidate but didn't vote for itself. The votedFor that status() returns must be its own ID.
unmet-random = All three nodes timed out at the same instant, so they will split the vote. Randomize the election timeout.
unmet-vote = No vote was granted in { $duration }. A voter must do two things: set votedFor to the candidate, and send it a reply.
unmet-double-vote = { $voter } voted for both { $first } and { $second } in term { $term }. A node has one vote per term, even if it restarts.
unmet-new-vote = After its first vote, no node ever voted for a different candidate. A node must be free to vote again in each new term.
unmet-leader = { $running } of the { $nodes } nodes were running, which is a majority, but none became leader in { $duration }.
unmet-majority = { $node } became leader with only { $running } of the { $nodes } nodes running, which is not a majority.
unmet-stable = { $count } leaders in a row lost their leadership on a healthy network. Heartbeats must keep the followers from timing out.
unmet-follows = { $leader } has been leader for several election timeouts, but { $node } is still not a follower.
unmet-failover = Leader { $leader } was isolated, but the other nodes elected no new leader in { $duration }.
unmet-step-down = { $leader } was replaced during a partition, but still acted as leader { $duration } after the network healed.

## The guided path

path-title = Write an election in JavaScript
path-about = Debug five broken versions of Raft's election, then write your own. Your code runs in the simulator, which searches for a run that breaks it.
path-progress = { $finished } of { $total } tasks solved
path-exercises = Find the bug
path-steps = Write it yourself
path-editor = Open the code editor
path-exercise = Bug { $number } of { $total }
path-step = Step { $number } of { $total }
path-solved = Solved
path-not-saved = This browser can't save your solved tasks, because its storage is full or blocked.
unreadable-work = Couldn't read some of your saved progress or code. The raw data is kept, and new work is saved as usual.
unreadable-export = Export raw data
unreadable-discard = Delete raw data
path-check = Check
path-hint = Show a hint
path-hint-text = Hint { $number }: { $hint }
path-passed = Check passed
path-source = Further reading:
path-next = Next: { $title }
path-all = All tasks
path-invitation = Build an election step by step, or find a bug in one.
path-unknown = This link names a task that doesn't exist.

## Tasks. Each line of the instructions is one item in a list.

task-source-paper = The Raft paper, section 5.2
task-bug1-title = The cluster that never starts
task-bug1-instructions =
    This cluster never elects a leader, even on a healthy network.
    Choose Check to get a failing run. Fix the code, and check again.
task-bug1-hint1 = Watch the timer rings. When does each node become a candidate, and whom does it vote for?
task-bug1-hint2 = Look at resetElectionTimer. node.setTimer also accepts a minimum and a maximum duration.
task-bug1-explanation = With equal timeouts, all nodes become candidates at once and vote for themselves, so every term ends in a split vote. Raft randomizes the timeout, which usually lets one node collect a majority before the next one times out.
task-bug2-title = The cluster that sometimes hangs
task-bug2-instructions =
    This cluster usually elects a leader, but sometimes stays without one forever.
    Choose Check to get a failing run. Fix the code, and check again.
task-bug2-hint1 = Go to the end of the failing run. What is each node waiting for?
task-bug2-hint2 = A timer fires only once. Which timers are running after startElection returns?
task-bug2-explanation = An election can end without a winner, because the vote splits or messages are lost. A candidate must therefore restart its election timer, and start another election in a higher term when it expires.
task-bug3-title = Two majorities in one term
task-bug3-instructions =
    Two candidates can each win a majority in the same term.
    Choose Check to get a failing run. Fix the code, and check again.
task-bug3-hint1 = Any two majorities share a node. What happens to that node between its two votes?
task-bug3-hint2 = node.memory is empty after a restart. Which state must be in node.disk?
task-bug3-explanation = A node that forgets its vote in a crash can vote again in the same term. Raft therefore persists both the term and the vote before it sends a message. A report against raft-java describes an election that persisted neither.
task-bug4-title = Safe with three nodes, but not with five
task-bug4-instructions =
    This election is safe with three nodes. With five, it can elect two leaders in one term.
    Choose Check to get a failing run. Fix the code, and check again.
task-bug4-hint1 = Select each leader and inspect memory.votes. Which nodes voted for it?
task-bug4-hint2 = The network can deliver a message twice. What does onVote do with the second copy?
task-bug4-explanation = A majority means distinct voters, so a candidate must ignore a second vote from the same node. With three nodes the bug is hidden, because the first vote from a peer already wins the election. The same bug was reported in akka-raft.
task-bug5-title = Two leaders without a crash
task-bug5-instructions =
    Every node votes only once per term, and still two nodes can lead the same term.
    Choose Check to get a failing run. Fix the code, and check again.
task-bug5-hint1 = Find the vote that makes each candidate a leader. When was it sent?
task-bug5-hint2 = A reply can arrive after the candidate has started its next election. Compare the terms in onVote.
task-bug5-explanation = A vote is valid for one term only. If a candidate counts a late vote from an earlier term, that voter is still free to elect another node in the current term. Always compare a reply's term with the current term before acting on it.
task-write1-title = Time out and request votes
task-write1-instructions =
    Start the election timer with a random timeout, such as 150 to 300 ms.
    When it fires, increment the term, become a candidate and vote for yourself.
    Send RequestVote with the term to all peers, and restart the timer.
task-write1-hint1 = node.setTimer("election", 150, 300) picks a random duration. Call it in onStart and after each timeout.
task-write1-hint2 = Set disk.term, disk.votedFor, memory.role and memory.votes. Then pass node.broadcast an object with the type "RequestVote" and the term.
task-write1-explanation = A follower can't tell a crashed leader from a slow one, so it suspects the leader after a timeout. Each election gets a new term, which serves as a logical clock.
task-write2-title = Grant votes
task-write2-instructions =
    If any message has a higher term, adopt that term, clear your vote and become a follower.
    Grant a RequestVote of the current term unless you have voted for another node. Record the vote and restart the election timer.
    Reply with a Vote that has the fields term and granted.
task-write2-hint1 = Compare the terms at the top of onMessage, before you look at the message's type.
task-write2-hint2 = Grant the vote if message.term equals disk.term, and disk.votedFor is null or already the sender.
task-write2-explanation = Each node has one vote per term, and keeps it on disk. Any two majorities share a node, so at most one candidate can win a term.
task-write3-title = Count votes and lead
task-write3-instructions =
    As a candidate, count the granted votes of the current term, including your own.
    With votes from a majority of the nodes, become leader and stop the election timer.
task-write3-hint1 = Messages can be late or duplicated. Keep the voters' IDs in memory.votes, and reset the list for each election.
task-write3-hint2 = Ignore a Vote if you aren't a candidate, it isn't granted, its term differs or its sender is already counted. A majority is more than node.size / 2.
task-write3-explanation = Your cluster now elects at most one leader per term. No leader lasts yet, because the followers don't hear from it and time out again.
task-write4-title = Send heartbeats and step down
task-write4-instructions =
    As leader, send a Heartbeat with your term to all peers at once, and then about every 50 ms.
    On a Heartbeat of the current term, follow its sender and restart the election timer. Ignore older terms.
    A leader that sees a higher term stops its heartbeats and restarts its election timer.
task-write4-hint1 = A timer fires only once, so set the heartbeat timer again each time it fires.
task-write4-hint2 = Write one function for becoming a follower that also clears the heartbeat timer. Use it for higher terms and for heartbeats, but clear the vote only in a new term.
task-write4-explanation = That is Raft's election. A partitioned leader can still believe that it leads, but only in an older term. Full Raft adds one rule for voting: a node refuses a candidate whose log is less up to date than its own.
