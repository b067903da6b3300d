### Compare page

compare-title = Compare
# These two are inserted as $side below.
compare-left = left
compare-right = right
compare-side = Run on the { $side }
compare-side-algorithm = Algorithm on the { $side }
compare-side-fencing = Fencing on the { $side }
compare-fencing-on = Fencing on
compare-fencing-off = Fencing off
compare-fencing-no-tokens = No tokens
# Names a side when the two runs differ in their disabled rules.
compare-rule-disabled = Rule disabled
compare-rule-enabled = Rule enabled
# Names a side when both sides run the same algorithm.
compare-side-name =
    { $fenced ->
        [true] { $algorithm } with fencing
       *[false] { $algorithm } without fencing
    }
compare-timeline-left = Timeline of the left run
compare-timeline-right = Timeline of the right run
compare-overview-left = Overview of the left run
compare-overview-right = Overview of the right run

## Faults applied to both runs

compare-faults = Faults for both runs
compare-scenario = Scenario for both runs
compare-scenario-from-link = From the shared link
compare-scenario-minority = Partition off the leader and one follower
compare-scenario-pause = Pause the leader, then resume it
compare-scenario-crash = Crash the leader
compare-scenario-isolate = Isolate the leader
compare-scenario-none = No scripted faults
# $target is a node name or the text of compare-target-leader.
compare-crash = Crash { $target }
compare-pause = Pause { $target }
compare-isolate = Isolate { $target }
compare-target-leader = leader
compare-crash-candidate = Crash candidate
compare-resume = Resume
compare-restart = Restart
compare-heal = Heal
compare-undo = Undo
compare-no-such-node = This run has no such node, so the action was skipped.
compare-no-leader = This run has no leader, so the action was skipped.
compare-no-candidate = This run has no candidate, so the action was skipped.
compare-none-paused = This run has no paused nodes, so the action was skipped.
compare-none-crashed = This run has no crashed nodes, so the action was skipped.
compare-nothing-to-heal = This run has no links to heal, so the action was skipped.

## Results table

compare-results-heading = Since the fault
compare-metric-leaderless = Time without a leader that can commit
compare-metric-leaders = Nodes that now act as leader
compare-metric-messages = Election messages sent
compare-metric-two-leaders = Time with two leaders, even if one is paused
compare-metric-step-down = Old leader stepped down
compare-metric-rejected = Stale writes rejected by the store
compare-metric-timeout = Failure detection timeout
compare-metric-failover = Time until another node led
compare-metric-seats = Seats sold twice
compare-value-none = –
compare-value-timer = on a timer
compare-value-fenced = when fenced
compare-value-told = when told
compare-one-run = These numbers come from one run per side.
compare-open-lab = See many runs in the Lab
compare-value-duration =
    { $ongoing ->
        [true] { $time } so far
       *[false] { $time }
    }

## Summary

compare-verdict-seats =
    { $count ->
        [one] { $count } seat was sold twice { $cause }.
       *[other] { $count } seats were sold twice { $cause }.
    }
compare-verdict-fenced =
    { $count ->
        [one] Fencing rejected { $count } write from a stale leader.
       *[other] Fencing rejected { $count } writes from a stale leader.
    }
compare-verdict-two-leaders = The cluster has more than one leader.
compare-verdict-leaderless = The cluster has no leader.
compare-verdict-healthy = No seat has been sold twice.
compare-verdict-failover = Failover took { $time } with a { $timeout } timeout.
compare-timeouts-differ = The timeouts differ ({ $left } and { $right }), so times and counts aren't comparable.
compare-fencing-differs = Only one store is fenced, so the damage isn't comparable.
compare-skips-timeout = { $algorithm } didn't wait for its timeout: only the leader's process died, so its connections closed at once.
compare-without-fencing = without fencing
compare-despite-fencing = despite fencing
compare-cause-unfenced = Neither election protects the store, because neither store checks fencing tokens.
compare-cause-no-tokens = The writes carry no fencing token in either run, so the stores can't tell which are stale.
compare-cause-one-without-tokens = In { $name }, the writes carry no fencing token, so the store can't tell which are stale.
compare-cause-one-stale-leader = Neither store checks fencing tokens. So far, only the old leader in { $name } has done damage.
compare-cause-fenced = The token check protects the store in both runs.
compare-cause-fencing-differs = Only the store in { $name } checks fencing tokens. The check makes the difference, not the algorithm.
compare-cause-one-fenced-safe = The token check rejected a write in { $name }. In { $other }, no seat was sold twice even without it.
compare-cause-one-fenced = The token check protects the store in { $name }. In { $other }, it hasn't had to reject a write.
compare-cause-fence-unused = Only the store in { $name } checks fencing tokens, but it hasn't had to reject a write.
compare-cause-new-tokens = In { $name }, the store issues the tokens. A rejected leader gets a new one, so the rival leaders block each other and the split brain goes on.
compare-cause-rejection = In { $name }, the store's rejection makes the old leader step down, which cuts the time with two leaders.
compare-cause-keeps-leading = In { $name }, the resumed leader doesn't step down, so it resells more seats.
compare-cause-timer =
    { $can_add_timer ->
        [true] Only the leader in { $name } steps down on a timer. Real { $other } systems often add one, such as CheckQuorum.
       *[false] Only the leader in { $name } steps down on a timer, which cuts the time with two leaders.
    }
compare-fence-both = Turn fencing on for both
compare-unfence-both = Turn fencing off for both

## Questions

compare-what-if = What if
compare-if-followers-cut = two followers are cut off
compare-if-crash = three nodes crash
compare-if-leader-cut = the leader is cut off
compare-if-paused = the leader is paused
compare-if-fenced = …with fencing on
compare-more-pause = What if the leader is paused?
compare-more-cut = What if the leader is cut off?
compare-more-own = Other scenarios, with default timeouts
compare-more-table = Which one should I use?
compare-more-timeouts = Compare timeouts in the Lab
compare-restarted = Both runs started over. To return to the previous faults, use your browser's Back button.
compare-ask-followers-cut = N1 and N2 lose contact with the others. Will they elect their own leader?
compare-ask-crash = The leader crashes, and then two more nodes do. Which cluster keeps going?
compare-ask-leader-cut = The leader is cut off from its peers, but still reaches the store. Will it stop selling?
compare-ask-paused = The leader freezes just before a sale, and wakes up after it has been replaced.
compare-ask-fenced = Now each new leader gets a higher number, its fencing token, and the store rejects lower ones.
compare-setup = A leader sells seats in an external store. Both sides have the same network and a { $timeout } timeout.
compare-changed = You changed the faults in both runs.
compare-start-over = Restart the question
compare-skip = Skip to the result
compare-replay = Replay
compare-numbers = See the numbers
compare-hide-numbers = Hide the numbers
compare-position = Time in both runs
compare-before-fault = before the fault
compare-after-fault = { $time } after the fault
compare-next-crash = Next: crash three nodes
compare-next-cut = Next: cut off the leader
compare-next-pause = Next: pause the leader
compare-next-fence = Next: turn fencing on
compare-state-leads = { $node } is the leader
compare-state-followers-cut = N1 and N2 are cut off
compare-state-split-brain = Each side has a leader
compare-state-minority-stuck = The minority can't elect a leader
compare-state-service-decides = N1 and N2 can't take over
compare-state-crashed = Leader { $node } has crashed
compare-state-took-over = { $node } took over after { $time }
compare-state-more-crashed = Two more nodes have crashed
compare-state-no-majority = The last 2 nodes can't elect a leader
compare-state-survivor-leads = { $node } leads with 2 of 5 nodes left
compare-state-leader-cut = Leader { $node } is cut off
compare-state-cannot-commit =
    { $count ->
        [one] { $node } can't commit, but sold a seat twice
       *[other] { $node } can't commit, but sold { $count } seats twice
    }
compare-state-paused = { $node } is paused before its write
compare-state-resumed = { $node } has resumed
compare-state-stepped-down = { $node } stepped down in time
compare-state-rejected = The store rejected { $node }'s old token
compare-state-fenced = { $node } was fenced and stepped down
compare-state-fencing-each-other = Two leaders keep fencing each other
compare-state-sold-twice =
    { $count ->
        [one] Two leaders sold the same seat
       *[other] Two leaders sold { $count } seats twice
    }
compare-answer-majority-prevents = Only { $split } elects a second leader, because { $safe } requires a majority and { $split } doesn't.
compare-answer-service-prevents = Only { $split } elects a second leader, because { $safe } leaves that choice to one coordination service.
compare-answer-both-split = Both elect a second leader, because neither requires a majority.
compare-answer-majorities-prevent = Neither elects a second leader, because both require a majority: 3 of the 5 nodes.
compare-answer-services-prevent = Neither elects a second leader, because both leave that choice to one coordination service.
compare-answer-each-prevents = Neither elects a second leader: { $other } requires a majority, and { $service } a coordination service.
compare-answer-one-continues = Both replace the leader, but after two more crashes only { $name } continues without a majority.
compare-answer-service-continues = Both recover from one crash, and { $name } survives three because its service runs on other machines.
compare-answer-both-continue = Both survive three crashes, because neither needs a majority of these five nodes.
compare-answer-both-stop = Both recover from one crash, and both stop once the majority is gone.
compare-answer-both-sell-twice = Both sell a seat twice, because no election keeps an old leader out of an external store.
compare-answer-one-sells-twice = In this run, only { $name } sells a seat twice.
compare-answer-one-steps-down = Only { $other } sells a seat twice in this run, because a timer makes the { $safe } leader step down in time.
compare-answer-one-is-fenced = Neither sells a seat twice: the store rejects old tokens in { $other }, and the { $safe } leader steps down in time.
compare-answer-both-step-down = Neither sells a seat twice in this run, because both leaders step down in time.
compare-answer-fencing-protects = Neither sells a seat twice, because the store rejects writes with an old fencing token.
compare-note-split-brain = In { $name }, this split brain has sold { $count } seats twice.
compare-note-failover = The first failover took { $left_time } in { $left } and { $right_time } in { $right }, mostly waiting for the { $timeout } timeout.
compare-note-service = A real service needs a majority of its own servers.
compare-note-own-log = { $name } needs a majority to change (commit) its own data, but not to sell a seat.
compare-note-step-down-timer = This { $name } leader has no step-down timer. Real ones often have one, such as CheckQuorum, which limits the damage.
compare-note-service-log = { $name }'s own log stays safe.
compare-note-timing = A slow or paused leader can step down too late.
compare-note-pause = N5 was paused just before a write, so no timer could stop it.
compare-note-keeps-leading = In { $name }, it has the highest ID and never steps down, so it resells more seats.
compare-note-learns-late = In { $name }, it starts another sale before it notices the new leader.
compare-note-store-tokens = { $name } has no terms, so the store issues its tokens, and rival leaders block each other.
compare-note-split-brain-goes-on = { $name }'s split brain goes on, because each rejected leader gets a new token from the store.
compare-note-own-token =
    { $algorithm ->
        [paxos] Paxos uses its ballot as the token.
        [zab] Zab uses its epoch as the token.
        [zookeeper] The ZooKeeper recipe uses the znode's zxid as the token.
        [lease] Lease uses the lease number as the token.
        [appointed] Kafka uses its leader epoch as the token.
       *[raft] Raft uses its term as the token, which grows with each leader.
    }
