## The account of an action. Each row is a title and one sentence.

# $past is true once another account has followed. $service is as in failover.ftl. $count is the number of $nodes.
answer-quoted = “{ $value }”
answer-many-values = { $count } writes
answer-violation = A safety property was violated
answer-decree = Where the decision stands
# $id is the action's name in a scenario file.
answer-no-leader = There was no leader.
answer-tried =
    { $by_user ->
        [true] You
       *[false] The scenario
    } tried “{ $id }”
answer-tried-on =
    { $by_user ->
        [true] You
       *[false] The scenario
    } tried “{ $id }” on { $node }
answer-refused = Nothing changed
answer-refused-row = It had no effect
answer-refused-result = It was refused.

## Earlier accounts, in one line each

answer-earlier = Earlier actions
answer-overlapping = Also: { $action } { $result }
answer-show-all = All { $count }
answer-show-fewer = Show fewer
answer-omitted = The timeline shows the { $count } before these.
answer-damage = Data lost or corrupted.
answer-result-data-lost = Data was lost.
answer-result-failover =
    { $node } { $result ->
        [first] won
        [kept] carried on
        [again] won again
       *[takeover] took over
    }
answer-result-no-takeover = No other node has taken over
answer-result-survived = { $leader } carried on.
answer-result-blocked = Writes were blocked.
answer-result-stall =
    { $has_resumed ->
        [true] Writes stalled, then resumed.
       *[false] Writes stalled.
    }
answer-result-discarded =
    { $values } { $count ->
        [one] was
       *[other] were
    } discarded.
answer-result-write =
    { $fate ->
        [committed] It committed.
        [unheard] It committed, but the client got no confirmation.
        [confirmed] It was confirmed.
        [lost] It was lost.
        [refused] It was refused.
        [discarded] It was discarded.
        [blocked] It can't commit.
        [unknown] Its fate is unknown.
       *[pending] It isn't confirmed yet.
    }

## A fault that the leader survived

answer-still-leads =
    { $leader } still { $past ->
        [true] led
       *[false] leads
    }
answer-overtaken = { $leader } remained the leader for the moment
answer-carries-on =
    { $leader } { $past ->
        [true] carried
       *[false] carries
    } on
answer-carries-on-with =
    { $leader } { $past ->
        [true] carried
       *[false] carries
    } on with { $has } of { $total }
answer-blocked =
    Writes { $past ->
        [true] were
       *[false] are
    } blocked
answer-group =
    { $is_enough ->
        [true] A majority was still connected
       *[false] No majority was connected
    }
answer-group-size = The largest group had { $has } of { $total } acceptors, and choosing a value takes { $needs }.
answer-voters =
    The voters { $past ->
        [true] were then
       *[false] are
    } { $nodes }.
answer-cut-from-service = { $nodes } could no longer reach { $service }.
answer-cut-from-leader = { $leader } could no longer exchange messages with { $nodes }.
answer-cut-from-store =
    { $has_app ->
        [true] The app could no longer get a response from { $leader }.
       *[false] { $leader } could no longer reach the store.
    }
answer-not-the-leader =
    { $count ->
        [one] { $nodes } wasn't the leader.
       *[other] None of them was the leader.
    }
answer-spares-leader = No link that { $leader } needs was affected.
answer-challenged = { $nodes } began to look for a new leader
answer-hopeless =
    { $count ->
        [one] It couldn't reach a quorum, so it couldn't win.
       *[other] They couldn't reach a quorum, so none of them could win.
    }
answer-vote-refused = { $voter } refused its vote: { $reason }.
answer-returned =
    { $count ->
        [one] It
       *[other] They
    } then followed { $leader } again.
answer-awaits-timeout = Waiting for { $nodes } to time out
answer-may-campaign =
    { $count ->
        [one] It no longer hears { $leader }, and may start an election.
       *[other] They no longer hear { $leader }, and may start an election.
    }
answer-awaits-effect = Too early to tell
answer-may-depose =
    { $is_command ->
        [true] The command may not have had its full effect yet.
       *[false] The next messages and timeouts will show whether { $leader } stays the leader.
    }
answer-kept-majority = { $leader } kept its majority
answer-kept =
    { $service ->
        [lock] { $leader } kept its lease
        [database] { $leader } kept the leader key
        [queue] { $leader } stayed first in the queue
       *[other] { $leader } stayed the leader
    }
answer-in-time =
    { $service ->
        [lock] It renewed the lease in time.
        [database] It renewed the key in time.
        [none] Its heartbeats kept arriving in time.
       *[other] Its heartbeats arrived before its session could expire.
    }
answer-rule-majority = It needs only { $needs } of the { $total } voters, counting itself.
answer-rule-isr = A write waits only for the in-sync replicas (ISR): { $nodes }.
answer-rule-standby = A write waits only for the synchronous standby, { $nodes }.
answer-rule-service =
    { $service ->
        [queue] It needs only its own session, and no other client.
        [partition] It needs only its session with the controller, and waits for no replica.
        [database] It needs only the service to renew the key, and waits for no replica.
       *[lock] It needs only the lease service to renew it, and no other node.
    }
answer-rule-highest-id = It has the highest ID of the nodes that it reaches, and needs none of them.
# $what is "follower", "replica" or "member". $count is $spare as a word.
answer-room =
    { $spare ->
        [0] No { $what ->
            [replica] in-sync replica
            [member] service member
           *[follower] follower
        } to spare
        [one] One { $what ->
            [replica] in-sync replica
            [member] service member
           *[follower] follower
        } to spare
       *[other] { $count } { $what ->
            [replica] in-sync replicas
            [member] service members
           *[follower] followers
        } to spare
    }
answer-margin-service =
    { $service } { $past ->
        [true] had
       *[false] has
    } { $has } of its { $total } members, and needs { $needs }.
answer-margin-majority =
    { $replicates ->
        [true] With fewer than { $needs } voters, { $leader } couldn't commit a write.
       *[false] With fewer than { $needs } voters, { $leader } would have no quorum.
    }
answer-margin-isr = Below min.insync.replicas ({ $minimum }), the leader refuses writes.
answer-margin-standby = Only a synchronous standby may be promoted.
answer-margin-highest-id = Its ID is the highest among the other running nodes.
answer-no-successor =
    No other node { $past ->
        [true] could have taken
       *[false] could take
    } over
answer-successors =
    { $nodes } { $past ->
        [true] could have taken
       *[false] could take
    } over
answer-next-in-line =
    { $nodes } { $past ->
        [true] was
       *[false] is
    } next in line

## A recovery

answer-rejoined = { $nodes } rejoined
answer-rejoined-and-discarded = { $nodes } rejoined and discarded { $values }
answer-not-back-yet =
    { $nodes } { $past ->
        [true] hadn't
       *[false] { $count ->
            [one] hasn't
           *[other] haven't
        }
    } rejoined yet
answer-interrupted = The next fault came before { $nodes } had rejoined
answer-came-back =
    { $node } came back and { $again ->
        [true] won again
       *[false] took over
    }
answer-won = { $node } won { $after }
answer-follows-lower-id = { $node } was skipped when { $leader } was elected, so its higher ID counts only in the next election.
answer-stepped-down = { $node } stepped down { $after }
answer-stepped-down-too-late = { $node } stepped down too late to stop its write
answer-found-leader =
    { $count ->
        [one] { $nodes }
       *[other] The last of { $nodes }
    } { $service ->
        [queue] connected to ZooKeeper
        [lock] found the lease taken
        [database] found the leader key taken
       *[other] was back with the leader
    } { $after }
answer-learned =
    { $service ->
        [queue] { $leader } was first in the queue.
        [lock] The record named { $leader } as the holder.
        [database] The key named { $leader } as the primary.
       *[other] { $leader } was leading{ $in_term }.
    }
answer-queued =
    { $count ->
        [one] It then waited in the queue, because its znode wasn't the first.
       *[other] They then waited in the queue, because their znodes weren't the first.
    }
answer-discarded = { $nodes } discarded { $values }
answer-discarded-entries =
    { $node } discarded { $count ->
        [one] a log entry
       *[other] { $count } log entries
    }
answer-discarded-confirmed = A client had a confirmation, but { $leader } never got the write.
answer-never-committed =
    { $count ->
        [one] It
       *[other] They
    } had never committed, and { $leader }'s history prevails.
answer-conflicted =
    { $leader }'s history didn't include { $count ->
        [one] it
       *[other] them
    }.
answer-fetched = { $nodes } fetched { $values }
answer-up-to-date =
    { $nodes } { $past ->
        [true] { $count ->
            [one] was then
           *[other] were then
        }
       *[false] { $count ->
            [one] is
           *[other] are
        }
    } up to date
answer-has-data =
    { $service ->
        [partition] The controller { $past ->
            [true] counted
           *[false] counts
        } { $count ->
            [one] it
           *[other] them
        } as in sync.
        [database] { $leader } { $past ->
            [true] streamed
           *[false] streams
        } its write-ahead log to { $count ->
            [one] it
           *[other] them
        }.
       *[none] No committed entry { $past ->
            [true] was
           *[false] is
        } missing.
    }
answer-left-over =
    { $nodes } still { $count ->
        [one] holds
       *[other] hold
    } { $values }, uncommitted
answer-until-overwritten = A later write to { $leader } will replace such a value by taking its slot.
answer-awaits-leader = The leadership is still open.
answer-awaits-nodes =
    { $has_found ->
        [true] Waiting for { $nodes } to catch up
       *[false] Waiting for { $nodes } to rejoin
    }
answer-awaits-tcp = The links have healed, but TCP has yet to retransmit.
answer-still-cut-off = { $nodes } still can't reach { $peer }.
answer-unaware = { $node } doesn't know yet that { $leader } has replaced it.
answer-cannot-rejoin =
    { $nodes } { $past ->
        [true] couldn't
       *[false] can't
    } rejoin
answer-diverged = { $nodes } had diverged from { $leader }
answer-needs-rewind = The writes that { $leader } lacks would have to be discarded, but the setting use_pg_rewind is off.

## A write

answer-write =
    { $fate ->
        [committed] { $value } committed
        [confirmed] { $value } was confirmed
        [lost] { $value } was lost
        [refused] { $node } refused { $value }
        [discarded] { $value } was discarded
        [blocked] { $value } can't commit
        [unknown] The fate of { $value } is unknown
       *[pending] { $value } isn't confirmed yet
    }
answer-sent =
    { $by_user ->
        [true] You
       *[false] The scenario
    } sent { $value } to { $node }
answer-to-leader =
    { $node } was the { $database ->
        [true] primary
       *[false] leader
    }.
answer-to-old-leader = { $node } didn't know that { $successor } had replaced it.
answer-forwarded = { $node } was a follower, and passed it on to { $leader }.
answer-to-follower =
    { $database ->
        [true] { $node } was a replica of { $leader }.
       *[false] { $node } was a follower of { $leader }.
    }
answer-to-replica = { $node } wasn't the primary.
answer-to-leaderless = { $node } knew of no leader.
answer-stored =
    { $is_short ->
        [true] Only { $nodes } got a copy
       *[false] { $nodes } got a copy
    }
answer-adopted = { $node } proposed { $value } instead
answer-promise-reported = A promise reported that value as accepted, so it might already have been chosen.
answer-stored-by-all = All { $count } nodes got a copy
answer-needs-majority = To commit, it must be stored by { $needs } of the { $total } voters.
answer-needs-isr = With acks=all, it needs a copy on every replica that { $leader } counts as in sync: { $nodes }.
answer-needs-standby = In synchronous mode, it needs a copy on the standby, { $nodes }.
answer-needs-replica = In strict mode, it needs a copy on a replica.
answer-needs-nobody =
    { $service ->
        [partition] With acks=1, the leader confirms it without waiting for a follower.
       *[other] The primary confirms it without waiting for a replica.
    }
answer-client-waits = The client is still waiting
answer-wont-confirm = { $leader } won't confirm a write that could be lost.
answer-client-confirmed = The client got a confirmation { $after }
answer-waited-for-majority = { $node } answered once a majority had acknowledged it.
answer-waited-for-isr = { $node } answered once every in-sync replica had fetched it.
answer-waited-for-removal = { $node } had to wait for the removal of { $nodes } from the ISR.
answer-waited-for-standby = { $node } answered once the standby had acknowledged it.
answer-only-copy = By then, only { $node } had a copy.
answer-still-stored =
    { $nodes } still { $count ->
        [one] has
       *[other] have
    } a copy
answer-may-survive = No leader has committed the write.
answer-client-refused = The client got an error from { $node }
answer-client-unsure = The client doesn't know the outcome
answer-gave-up = { $node } couldn't confirm it: { $reason }.
answer-crashed-first = { $node } crashed before it answered.
answer-lost = A confirmed write was lost
answer-leader-lacks = The new leader, { $leader }, didn't have it.
answer-no-copy-left = No node has a copy any more.
answer-dropped-copies = { $nodes } discarded it
answer-no-promise = The client never had a confirmation, so no confirmed data was lost.
answer-committed-anyway = It committed all the same
answer-batch = Writes: { $parts }
answer-batch-part =
    { $count } { $status ->
        [confirmed] confirmed
        [lost] lost
        [refused] refused
        [unknown] unknown
       *[waiting] waiting
    }

## A read

answer-watermark-stalled = The high watermark couldn't advance
answer-short-isr = With an ISR of { $count } and min.insync.replicas at { $minimum }, consumers see no new record.
answer-read-waits = The read is waiting for { $node }
answer-read-failed = { $node } never answered the read
answer-read-refused = { $node } refused the read
answer-read-returned = { $node } returned { $value }
answer-read-answered = { $node } answered the read
