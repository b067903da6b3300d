## A failover is told in rows, each with a title and one sentence

# $service is "queue" (ZooKeeper), "partition" (Kafka), "lock" (a lease), "database" (Patroni) or "none".
failover-service =
    { $service ->
        [queue] ZooKeeper
        [partition] the controller
        [lock] the lease service
       *[other] the service
    }
failover-service-object =
    { $service ->
        [queue] ZooKeeper
        [partition] the controller
        [lock] the lease service
       *[other] the service
    }
failover-store-object = the store
failover-details = Details
failover-at-once = at once
failover-after = after { $time }
failover-after-origin = { $time } after { $origin }
failover-right-after = right after { $origin }
failover-origin-fault = the fault
failover-origin-failover = the previous failover
failover-origin-takeover = { $node }'s takeover
failover-origin-wait = { $node } began to wait
failover-origin-reunion = the leaders met
failover-origin-detection = { $node } noticed
failover-origin-start = the failover began
failover-origin-action =
    { $id ->
        [crash] the crash
        [power_off] the power loss
        [pause] the pause
        [isolate] the isolation
        [partition] the partition
        [cut] the cut
        [link] the link change
        [drop] the drop
        [heal] the heal
        [mend] the heal
        [rejoin] the heal
        [restart] the restart
       *[other] the action at { $time } ms
    }
failover-origin-last =
    the last { $id ->
        [crash] crash
        [power_off] power loss
        [pause] pause
        [isolate] isolation
        [cut] cut
       *[other] of those actions
    }
# $after is one of the three phrases above.
failover-outcome = { $node } took over { $after }
failover-outcome-first = { $node } was established as leader { $after }
failover-outcome-again = { $node } leads again { $after }
failover-outcome-reunited = { $node } prevailed { $after }

## What broke

# $did is a list of actions, such as "crashed N2 and paused N3".
failover-faults =
    { $by_user ->
        [true] { $is_first ->
            [true] You { $did }
           *[false] and you { $did }
        }
       *[false] The scenario { $did }
    }
failover-many-faults = injected { $count } faults
failover-the-leader =
    { $service ->
        [database] primary { $node }
       *[other] leader { $node }
    }
failover-dropped-messages = dropped { $count } messages
failover-cut-links = cut { $count } links
failover-split-network = split the network into { $count } groups
failover-cut-off = cut off { $nodes }
failover-cut-from-service = cut { $node } off from { $service }
failover-started = The cluster started
failover-random-pause = { $node } stalled for a while
failover-packet-loss = The network lost packets
failover-false-alarm = The timeout was too short
failover-lost-place = { $leader } lost the leadership
failover-problem-startup = It had no leader yet.
failover-problem-stopped =
    { $service ->
        [lock] { $leader } stopped renewing its lease.
        [database] { $leader } stopped renewing the leader key.
       *[other] { $leader }'s heartbeats stopped.
    }
failover-problem-paused =
    { $service ->
        [lock] While paused, { $leader } couldn't renew its lease.
        [database] While paused, { $leader } couldn't renew the leader key.
       *[other] While paused, { $leader } couldn't send heartbeats.
    }
failover-problem-frozen = The agent could neither renew the leadership nor stop the node's work.
failover-problem-no-quorum = { $leader } was left with { $reached } of { $total } voters, too few to commit new writes.
failover-problem-cut-off = { $leader }'s heartbeats could no longer reach { $nodes }.
failover-problem-no-service =
    { $service ->
        [queue] { $leader } could no longer reach ZooKeeper.
        [partition] { $leader } could no longer reach the controller.
        [database] { $leader } could no longer renew the leader key.
       *[lock] { $leader } could no longer renew its lease.
    }
failover-problem-rival =
    { $is_repair ->
        [true] Leaders { $leader } and { $rival } came into contact.
       *[false] { $leader } and { $rival } both led until one heard from the other.
    }
failover-problem-former-rival = { $rival } had stopped leading, but its old messages still reached { $leader }.
failover-problem-handover =
    { $has_successor ->
        [true] This was a planned handover.
       *[false] No successor was in place.
    }
failover-problem-reconfigured = The new membership interrupted { $leader }'s leadership.
failover-problem-forced = { $leader } was still running, but that started an election.
failover-problem-joined = { $leader } was still running, but { $node } sought the leadership as soon as it started.
failover-problem-returned = { $node } had timed out meanwhile, and came back to challenge { $leader }.
failover-problem-unheard =
    { $has_closed ->
        [true] { $node } lost its connection to { $leader }
       *[false] { $node } didn't hear from { $leader } in time
    }
failover-problem-unanswered =
    { $service ->
        [queue] { $leader } lost contact with ZooKeeper
       *[other] { $leader } got no answer in time
    }
failover-problem-not-preferred = { $leader } was still running, but wasn't the preferred leader.
failover-problem-unknown = { $leader } was running and connected at the time.
failover-problem-outdated = { $node } acted on an old message that had been held up.
failover-problem-unannounced = { $node } didn't get the last election's result in time
failover-problem-removed = { $node } never learned of its removal, and timed out without heartbeats.
failover-problem-skipped = { $leader }'s election had ended without { $node }
failover-meanwhile =
    That was { $time } into the { $is_first ->
        [true] run
       *[false] failover
    }.
failover-later = { $time } later
failover-gave-up =
    { $service ->
        [database] { $problem }, and it began to demote itself { $after }.
       *[other] { $problem }, and it stepped down on its own { $after }.
    }
# $why is one of the silences below.
failover-because = { $clause }, because { $why }.
failover-silence-cut = a link had been cut
failover-silence-stopped = { $node } wasn't running
failover-silence-lost =
    { $count ->
        [one] a message was lost
       *[other] { $count } messages were lost
    }
failover-silence-retransmitted = lost packets had to be resent
failover-silence-late = the next message came too late
failover-silence-delayed = the network delayed the messages
failover-silence-disk = { $node } was waiting for its disk
failover-silence-clock = { $node }'s clock ran at the wrong rate

## Who noticed

failover-noticed = { $node } noticed { $after }
failover-stopped-leading = { $node } stopped leading { $after }
failover-waited = { $node } timed out after waiting { $time }
failover-went-first = { $node } acted after { $time }
failover-gave-way = { $node } gave way { $after }
failover-timed-out = { $node } timed out { $after }
failover-timed-out-earlier = { $node } had already timed out at { $time } ms
failover-reacted = { $node } reacted first
failover-continued = An election was already under way
failover-acted = { $node } didn't wait for a timeout
failover-reached-service = { $node } reached the service { $after }
failover-ordered = { $node } went first
failover-ordered-together = { $count } nodes started together
failover-others-timed-out =
    { $nodes } timed out too, and started { $count ->
        [one] its own election
       *[other] their own elections
    }.
failover-means-shortest = Its random timeout was the shortest.
failover-timeout-length =
    The { $service ->
        [lock] lease
        [database] leader key
       *[other] session
    } lasts { $timeout }.
failover-means-first-timeout = Its timer ran out while it had no leader.
failover-means-timeout =
    { $has_connection ->
        [true] The connection stayed open but silent, until its timer ran out.
       *[false] Its timer ran out before it saw another heartbeat.
    }
failover-means-connection = Its connection to { $peer } closed, so it needed no timeout.
failover-means-message = A message from { $peer } made it give up on the old leader.
failover-means-yielded = It heard { $rival } claim the leadership too.
failover-means-challenged = It heard that { $rival } leads with a lower ID, and started an election.
failover-means-started = It begins an election as soon as it starts.
failover-means-ordered = No timeout had to run out first.
failover-means-stepped-down = It stepped down: { $reason }.
failover-means-expired =
    { $service ->
        [database] The leader key expired.
        [lock] The lease expired.
        [queue] { $leader }'s session expired, and the next periodic check deleted its znode.
       *[partition] { $leader }'s session expired.
    }
failover-means-old-session =
    { $service ->
        [queue] { $leader } had restarted, but its old znode stayed first until the old session expired.
       *[other] { $leader } had restarted, but its old session had to expire first.
    }
failover-means-lapsed = { $node } counted the lease down on its own clock, and then waited for its next check.
failover-countdown =
    The last { $service ->
        [lock] lease update
        [database] renewal
        [none] sign of life from the leader
       *[other] heartbeat
    } reached { $node } { $time } { $is_earlier ->
        [true] before
       *[false] after
    } { $origin }.
failover-countdown-session =
    The session was last extended { $time } { $is_earlier ->
        [true] before
       *[false] after
    } { $origin }.
failover-already-looking = { $node } was already looking for a new leader
failover-missed-earlier = { $node } had already missed messages from { $leader }
failover-countdown-skewed =
    the countdown ended { $is_fast ->
        [true] early
       *[false] late
    }
failover-countdown-restarted = the countdown started over { $time } into the failover
failover-means-vacant =
    { $service ->
        [queue] { $leader }'s znode was deleted, so no session had to expire.
        [database] It found the leader key free.
       *[other] It found the lease free.
    }
failover-means-own-lease = It found that the record still named it.
failover-means-rebalance = It checks regularly whether the preferred leader leads.
failover-means-electing = It had begun before the leader was lost.
failover-awaits-heartbeat = The leaders will learn of each other from their next messages.
failover-awaits-expiry =
    { $service ->
        [lock] { $leader }'s { $timeout } lease has to end first.
        [database] { $leader }'s { $timeout } leader key has to expire or be released first.
        [queue] { $leader }'s session has to end first: { $timeout }, rounded up to the next periodic check.
       *[other] { $leader }'s { $timeout } session has to end first.
    }
failover-awaits-lapse = Each standby counts down { $timeout } from the last renewal that it saw, and acts at its next check.
failover-awaits-silence = { $leader }'s last heartbeats can still reach the followers.

## What failed, and what is missing

failover-attempts-failed = { $count } attempts failed
failover-failed-to-win = { $node } failed to win { $term }
failover-lost-turn =
    { $node } { $service ->
        [queue] was next in line
       *[other] was chosen
    }, but lost its turn
failover-led-briefly = { $node }'s win didn't last
failover-election-restarted = The election had to start again
failover-blocked = No takeover was possible for { $time }
failover-blocked-until =
    No takeover was possible for { $time }, { $is_prompt ->
        [true] until
       *[false] until after
    } { $by_user ->
        [true] you
       *[false] the scenario
    } { $did }
failover-blocked-and-failed =
    { $count ->
        [0] { $blocked }
        [one] { $blocked }, and one attempt failed
       *[other] { $blocked }, and { $count } attempts failed
    }
failover-stalled = No node can take over for now
# $clause is a defeat or an obstacle. Without faults, it is a sentence of its own.
failover-result-of = { $faults }, so { $clause }.
failover-lost-messages =
    { $kind ->
        [messages] election messages for { $nodes }
        [promises] { $count ->
            [one] { $nodes }'s promise
           *[other] the promises of { $nodes }
        }
       *[votes] { $count ->
            [one] { $nodes }'s vote
           *[other] the votes of { $nodes }
        }
    }
failover-defeat-lost =
    { $by ->
        [user] You dropped
        [script] The scenario dropped
       *[network] The network lost
    } { $what }, so { $node } { $needed ->
        [0] timed out
       *[other] couldn't get { $needed } { $unit }
    }.
failover-defeat-unavailable =
    { $service ->
        [none] { $node } couldn't finish its election
        [lock] the lease granted to { $node } had to expire too
        [partition] { $node } stayed appointed{ $in_term } until its session expired too
        [database] { $node }'s key had to expire too
       *[other] { $node }'s session had to expire too
    }
failover-defeat-old-session = { $node }'s session from before its restart was next in line, and had to expire too.
failover-defeat-stale-log =
    { $voters } refused, because { $node }'s log { $lag ->
        [term] ends in an older term
        [length] is shorter
       *[both] is less up to date
    }
failover-defeat-outvoted = { $nodes } fell short{ $in_term }, because too many votes went to rivals
failover-defeat-split = { $rivals } split the vote{ $in_term }, so no candidate got { $needed }
failover-defeat-preempted = a higher { $term_word } overtook { $node }'s
failover-defeat-all-preempted = { $nodes } were each overtaken by a higher { $term_word }
failover-defeat-refused =
    { $node } asked, but { $voters } { $count ->
        [one] refused
       *[other] each refused
    }: { $reason }
failover-defeat-unfinished = { $node } gave up on the unfinished election
failover-defeat-unseated =
    { $has_rival ->
        [true] { $node } won, but a rival's higher { $term_word } unseated it
       *[false] { $node } won, but lost the leadership before the cluster had settled
    }
failover-defeat-no-quorum =
    { $nodes } { $count ->
        [one] was
       *[other] were each
    } connected to only { $reached } of the { $needed } voters needed
failover-obstacle-none-running =
    no node { $past ->
        [true] was
       *[false] is
    } running
failover-obstacle-no-quorum =
    the largest connected group { $past ->
        [true] had
       *[false] has
    } { $reached } of { $total } voters, and a leader needs { $needed }
failover-obstacle-no-valid-quorum =
    no node { $past ->
        [true] reached
       *[false] reaches
    } the voters that its membership requires
failover-obstacle-service-down =
    { $members ->
        [1] every takeover { $past ->
            [true] had
           *[false] has
        } to wait for { $service } to run again
       *[other] { $service } { $past ->
            [true] had
           *[false] has
        } no majority of its { $members } members
    }
failover-obstacle-service-unreachable =
    no running node { $past ->
        [true] could
       *[false] can
    } reach { $service }
failover-obstacle-favorite =
    { $past ->
        [true] the servers kept choosing { $node }, which ranked highest but couldn't
       *[false] the servers keep choosing { $node }, which ranks highest but can't
    } reach a quorum
failover-obstacle-unconfirmed =
    { $nodes } { $past ->
        [true] couldn't
       *[false] can't
    } follow { $node }: each server must see a quorum of votes itself
failover-obstacle-absent =
    { $past ->
        [true] the nodes that expected { $node } to lead were left waiting
       *[false] the nodes that expect { $node } to lead will wait until they give up
    }
failover-obstacle-backoff =
    { $past ->
        [true] after healing, TCP's backoff delayed its next retransmission
       *[false] the links have healed, but TCP's backoff delays its next retransmission
    }
failover-obstacle-lock-delay = the service grants no lease during the lock delay of { $delay }
failover-obstacle-failsafe = failsafe mode keeps { $node } running while every member answers it
failover-obstacle-deferred = { $nodes } answered { $leader }'s failsafe check, which rules out competing for one more ttl
failover-obstacle-offline =
    the partition { $past ->
        [true] had
       *[false] has
    } to wait for { $nodes }, because other brokers may lack committed records
failover-obstacle-excluded =
    { $nodes } { $past ->
        [true] couldn't
       *[false] can't
    } be promoted { $reason ->
        [nofailover] with the nofailover tag
        [not_synchronous] without being the synchronous standby on record
        [lagging] with more lag than maximum_lag_on_failover
        [no_data] without any data
       *[unlisted] without being on the failsafe list
    }
failover-obstacle-yields =
    { $past ->
        [true] { $node } yielded to { $rival }, a better candidate that couldn't
       *[false] { $node } yields to { $rival }, a better candidate that can't
    } take over
failover-obstacle-no-joint-quorum =
    no node { $past ->
        [true] reached
       *[false] reaches
    } a majority of both the old and the new voters
failover-obstacle-bypassed =
    { $past ->
        [true] the ring skipped { $node } at a cut link, and the highest ID never completed its round
       *[false] the ring skips { $node } at a cut link, and the highest ID never completes its round
    }
failover-obstacle-circling =
    { $past ->
        [true] { $node }'s ID kept circling the ring: only { $node } could
       *[false] { $node }'s ID keeps circling the ring: only { $node } can
    } end its round

## Who won

failover-won = { $node } won
failover-won-first = { $node } won first
failover-won-term =
    { $service ->
        [queue] { $node } was next in the queue
        [partition] { $node } was appointed for { $term }
        [lock] { $node } acquired { $term }
        [database] { $node } was promoted
       *[none] { $node } won { $term }
    }
failover-kept = { $node } kept the leadership
failover-resumed-leading = { $node } resumed leading
failover-chosen = { $node } was chosen
failover-undecided =
    { $is_reunion ->
        [true] Not settled yet
       *[false] No winner yet
    }
failover-choice-repaired = { $faults } before another node took over.
failover-choice-recovered = No other node took over in the meantime.
failover-choice-failsafe = Failsafe mode kept it running, because every member answered it.
failover-choice-remaining = It was already leading, so no election was needed.
failover-head-first = It asked first
failover-head-next = It asked first in the deciding round
failover-head-ordered = It was told to ask
failover-head-faster = It reached the voters first
failover-head-higher = It had the higher { $term_word }
failover-head-only = It alone could reach enough voters
failover-head-higher-id = It had the higher ballot (same number, higher ID)
failover-choice-votes = { $head }, and won once it had a majority: { $count } of { $total } { $unit }.
failover-choice-epoch = Its history was the newest: epoch { $own }, against { $rival }'s { $other }.
failover-choice-zxid = Its last transaction was the newest: zxid { $own }, against { $rival }'s { $other }.
failover-choice-server-id = Among the servers it reached during the vote, it tied for the newest log and had the highest ID.
failover-choice-highest-id =
    { $higher ->
        [0] It has the highest ID.
       *[other] It had the highest ID of those that took part.
    }
failover-choice-discovered = It ranked highest among the nodes that answered a round of pings.
failover-choice-standby = It was first in line, and appointed itself without asking any other node.
failover-choice-queue =
    { $was_notified ->
        [true] A watch told it that the znode ahead was gone, so its own znode was first.
       *[false] Its znode had the lowest sequence number ({ $sequence }).
    }
failover-choice-kept-session = It reconnected before its session expired.
failover-choice-acquired =
    Its request for the { $service ->
        [database] leader key
       *[other] lease
    } was the first to reach the service.
failover-choice-own-lease = It had restarted with a new identity, so it had to wait for its own old lease to expire.
failover-choice-appointed =
    { $rule ->
        [from_elr] No in-sync replica was alive, but as an eligible leader replica (ELR) it had every committed record.
        [last_known] No other broker was eligible, and it was the last known leader.
        [unclean] No in-sync replica was alive, so an unclean election took the first live broker.
        [preferred] It is the preferred leader, and was in sync again.
        [requested] It was in sync, so the controller granted the request.
       *[first_in_sync] Of the in-sync replicas (ISR), it came first in the partition's replica list.
    }
failover-choice-synchronous = It was the synchronous standby.
failover-choice-kept-key =
    { $was_reset ->
        [true] Its leader key had not expired, because the service restarts every countdown when it comes back.
       *[false] Its leader key had not yet expired, so no replica could compete.
    }
failover-choice-kept-lease = The lease still named it, and no standby had taken it over.
failover-choice-named = The switchover named it as the candidate.
failover-choice-only-replica = No other replica competed.
failover-choice-most-wal = It had the most data: { $lead } more of the write-ahead log (WAL) than { $rival }.
failover-choice-priority = It had as much data as { $rival }, and a higher failover_priority.
failover-choice-first-of-equals = It had as much data as { $rivals }, and its claim to the leader key was handled first.
failover-choice-unstated = It declared itself the leader.
failover-choice-first-to-notice = It was the first to check the lease after its own countdown had ended.
failover-passed-over =
    { $reason ->
        [nofailover] { $node } had more data but is tagged nofailover.
        [unregistered] { $node } wasn't asked, because its member key had expired.
       *[unreachable] { $node } had more data but didn't answer.
    }
failover-absent-divided = no other node could have won
failover-absent-skipped = the election went ahead without { $nodes }
failover-slow-takeover = the takeover took longer
failover-winner-returned =
    { $is_heal ->
        [true] { $node }'s messages got through again
       *[false] { $node } could take part again
    }
failover-absent =
    { $choice ->
        [first_in_sync] { $nodes } had left the ISR.
        [highest_id] It couldn't reach { $nodes }.
       *[other] { $nodes } couldn't win.
    }
failover-absence =
    { $nodes } ({ $state ->
        [down] down
        [paused] paused
        [no_service] cut off from { $service }
        [lagging] lagging behind
        [skipped] no answer in time
        [out_of_sync] out of sync
       *[cut_off] cut off
    })
failover-progress-turn =
    { $is_available ->
        [true] { $node } doesn't know yet that it won.
       *[false] { $node } is unavailable, and may have to time out too.
    }
failover-progress-persisting = { $node } has enough votes, but its own counts only once it is on disk.
failover-progress-synchronizing = { $node } won the vote, and must bring a quorum up to date before it may lead.
failover-progress-service =
    { $service ->
        [queue] The first client in the queue has to reconnect, or its session has to expire.
        [partition] The controller is looking for an in-sync replica.
        [database] The replicas compare their data, and the best one claims the leader key.
       *[lock] The first claim to reach the service will get the lease.
    }

## What it cost. The first sentence that applies becomes the title

failover-cost-lost = Acknowledged writes were lost.
failover-cost-unreplicated = { $leader } acknowledged background writes for { $time } that never reached { $node }.
failover-cost-lag = { $node } was { $lag } behind.
failover-cost-patroni-demotion = PostgreSQL on { $leader } kept committing until Patroni had demoted it.
failover-cost-patroni-diverged = { $node } couldn't follow { $leader }, because its timeline had diverged and it hadn't been rewound (use_pg_rewind).
failover-cost-patroni-earlier = { $node } also lacked { $time } of writes from earlier primaries.
failover-cost-corrupted = The store was corrupted.
failover-cost-fenced = Fencing prevented any damage.
failover-cost-split-brain = More than one leader can write.
failover-cost-outage = The cluster was leaderless for { $time }.
failover-messages =
    { $count ->
        [one] The election took 1 message
       *[other] The election took { $count } messages
    }
failover-messages-so-far =
    { $count ->
        [one] 1 message so far
       *[other] { $count } messages so far
    }
failover-messages-kinds = { $sent }.
failover-messages-to-crashed =
    { $count ->
        [one] { $sent }, including { $crashed } sent to a crashed node.
       *[other] { $sent }, including { $crashed } sent to crashed nodes.
    }
failover-messages-uncounted = Heartbeats and acknowledgments aren't counted.
failover-cost-writes =
    { $outages ->
        [earlier] No new write could commit for { $time }, counting the outage just before.
        [several] No new write could commit for { $time } in total.
       *[one] No new write could commit for { $time }.
    }
failover-cost-writes-continue = Writes were still blocked when the next failover began.
failover-cost-stalled = Writes have not resumed.
failover-cost-stall = For the last { $time }, { $leader } led but couldn't commit: { $margin }.
failover-cost-missed-runs =
    { $count ->
        [one] one scheduled run was missed
       *[other] { $count } scheduled runs were missed
    }
failover-cost-outage-and-missed = { $outage }, and { $missed }.
failover-cost-no-outage = There was no outage.
failover-cost-overwritten =
    { $count ->
        [1] { $node }'s entry { $first } was overwritten.
        [2] { $node }'s entries { $first } and { $last } were overwritten.
       *[other] { $node }'s entries { $first } to { $last } were overwritten.
    }
failover-cost-discarded =
    { $node } had to discard { $count ->
        [one] one log entry
       *[other] { $count } log entries
    }.
failover-cost-nothing-lost =
    { $reason ->
        [synchronous] No acknowledged write was lost.
        [shutdown] No acknowledged write was lost, because { $previous } shut down cleanly and sent { $node } the rest of its log.
       *[luck] No acknowledged write was lost, but only because { $node } had no lag.
    }
failover-cost-lingers =
    { $state ->
        [paused] { $leader } is paused, and doesn't know that it was replaced.
        [backoff] { $leader } still thinks it leads: its links have healed, but TCP has yet to retransmit.
        [writing] { $leader } still acts as leader, and no fencing stops it.
        [fenced] { $leader } still thinks it leads, but fencing stops its writes.
        [unique] { $leader } still thinks it leads, but the unique key stops it from repeating a run.
        [idempotent] { $leader } still thinks it leads, but the idempotency key stops a second charge.
        [rejected] { $leader } is rejected by { $nodes }, but steps down only if a majority rejects it.
       *[powerless] { $leader } still thinks it leads, but can't commit.
    }
failover-cost-lingered = { $leader } stepped down { $time } after that win: { $reason }.
failover-cost-overlap = Two nodes claimed the leadership for { $time }.
failover-cost-other-winners = { $nodes } each claimed the win
failover-cost-late-outage = The cluster was leaderless for the last { $time }.

## Where the time went

failover-phase-short =
    { $phase ->
        [tcp_backoff] TCP
        [announcement] Heartbeat
        [still_leading] Still active
        [unanswered] No reply
        [blocked] No takeover
        [failed_attempt] Failed
        [election] Election
        [notification] Watch
        [synchronization] Sync
       *[other] Waiting
    }
failover-phase =
    { $phase ->
        [tcp_backoff] TCP backoff
        [still_leading] Old leader still active
        [led] A leader was active
        [expiry] Waiting for expiry
        [timeout] Waiting for a timeout
        [rivalry] Two leaders
        [settling] Settling on one
        [handover] Handover
        [lock] Waiting for the lease
        [startup] Starting up
        [service] Waiting for the service
        [tick] Check and deletion
        [poll] Until its next check
        [blocked] Takeover blocked
        [failsafe] Waiting out the failsafe check
        [failed_attempt] Failed attempt
        [retries] Failed attempts and waits
        [retry] Waiting for an election
        [notification] Watch notification
        [unanswered] Waiting for { $nodes }
        [status] No status from { $nodes }
        [finalization] Wait for late votes
        [demotion] Demotion
        [synchronization] Syncing logs
        [announcement] First heartbeat
        [takeover] Takeover
        [election] Election
        [unnoticed] Unnoticed
       *[detection] No takeover yet
    }
failover-lingering = { $node } still thinks it leads
failover-lingering-short = also { $node }
failover-not-to-scale = not to scale
timeline-writes-blocked = Writes blocked
timeline-writes-blocked-for = Writes blocked: { $time }

## A stall: the leader stays, but no write can commit

stall-outcome = Writes resumed after { $time }
stall-leader-stayed =
    { $database ->
        [true] That left the primary, { $leader }, unable to commit new writes.
       *[false] That left the leader, { $leader }, unable to commit new writes.
    }
stall-rule =
    { $kind ->
        [majority] A write commits only when a majority has stored it.
        [in_sync_replica] With acks=all, a write commits only when every in-sync replica (ISR) has fetched it.
        [min_isr] With fewer in-sync replicas than min.insync.replicas, the leader rejects writes.
        [standby] In synchronous mode, a write commits only when the standby has it.
        [any_replica] In strict mode, a write commits only when a replica has it.
       *[leader] A leader rejects writes during a handover.
    }
stall-outlook =
    { $kind ->
        [majority] Writes resume when a leader reaches a majority.
        [in_sync_replica] { $nodes } must fetch again, or be removed from the ISR.
        [last_replica] A replica must fetch again, because the ISR would be below its minimum without { $nodes }.
        [min_isr] Enough replicas must catch up and rejoin the ISR.
        [standby] { $nodes } must stream again, or Patroni must replace or drop it.
        [strict_standby] { $nodes } must stream again, or Patroni must replace it with another replica.
        [any_replica] A replica must stream again.
       *[leader] { $nodes } must take over, or the handover must time out.
    }
stall-returned =
    { $kind ->
        [in_sync_replica] { $nodes } began to fetch again
        [min_isr] { $nodes } rejoined the ISR
        [standby] { $nodes } began to stream again
       *[majority] { $leader } could reach { $nodes } again
    }
stall-dropped =
    { $kind ->
        [in_sync_replica] The controller removed { $nodes } from the ISR
        [standby] Patroni dropped { $nodes } as the standby
        [leader] { $leader } gave up the handover
       *[other] { $leader } no longer needed { $nodes }
    }
stall-left-isr =
    { $lagged ->
        [true] { $leader } asked for that when replica.lag.time.max.ms ran out.
       *[false] It does that when a broker's session ends.
    }
stall-after-repairs = { $repairs }, which made that possible.
stall-new-standby = { $nodes } took its place.
stall-no-standby = { $leader } went on without a synchronous standby.
stall-leader-lost = A failover began before writes resumed
stall-waiting = Waiting for writes to resume
