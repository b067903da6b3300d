### The scorecard of a system design. $kind is order, message, invoice or payment.

scorecard-title = Scorecard
scorecard-design = Other designs
scorecard-your-design = Your design
scorecard-results = Results
scorecard-running = Running the failures…
scorecard-verdict = It passes { $passed } of { $total } failures
scorecard-misses = Missed targets: { $targets }
scorecard-misses-nothing = It meets every target.
scorecard-misses-trade-offs = It meets every target, apart from the trade-offs.
scorecard-failure = What goes wrong
scorecard-was = was { $value }
scorecard-met = Met
scorecard-missed = Missed
scorecard-waived = Trade-off
scorecard-trade-off = A trade-off:
scorecard-method = Each cell is the worst of { $count } simulated timings. That is a test, not a proof.
scorecard-watch = Watch it
scorecard-worst-run = This is the worst of { $count } timings for this target. Other cells can come from other timings.
scorecard-which-fix = Which choice fixes this?
scorecard-searching = Trying the other choices…
scorecard-no-single-fix = No single change fixes this.
scorecard-apply = Use { $changes }
scorecard-quoted = "{ $label }"
scorecard-fix-side-effect = This causes new misses for { $targets }.
scorecard-to-walkthrough = Walkthrough
scorecard-return = Back to the scorecard
scorecard-price = The price:
scorecard-restarts = Changing a switch starts the run again.
scorecard-unavailable =
    { $switch }: { $values } { $count ->
        [one] is
       *[other] are
    } disabled. { $reason }
scorecard-no-time = None
scorecard-until-repaired = Until repaired
scorecard-so-far = { $time } so far
scorecard-rising = { $count } and rising
scorecard-target =
    { $is_time ->
        [true] Target: { $bound }
       *[false] Target: { $bound } at most
    }
scorecard-target-none =
    { $is_time ->
        [true] Target: never
       *[false] Target: 0
    }
scorecard-price-latency = a write takes { $time }.
scorecard-price-needs =
    { $count ->
        [0] it needs no extra infrastructure.
       *[other] it needs { $needs }.
    }
scorecard-price-changed =
    a write takes { $time }, { $is_up ->
        [true] up
       *[false] down
    } from { $was }.
scorecard-takeover =
    { $is_again ->
        [true] { $node } { $kind ->
            [order] is the primary again.
            [payment] holds the lock again.
           *[other] is the leader again.
        }
       *[false] { $node } { $kind ->
            [order] becomes the primary.
            [payment] gets the lock.
           *[other] becomes the leader.
        }
    }

## Links and saved choices

scorecard-unknown-switch = This design has no switch "{ $name }". Its switches are { $known }.
scorecard-unknown-value = "{ $value }" is not a value of "{ $name }", whose values are { $known }. { $fallback }
scorecard-unknown-cell = This link names a failure or a target that the scorecard doesn't have.
scorecard-fallback = "{ $switch }" is set to "{ $value }" instead.
scorecard-detached = This isn't your saved design, so changes here aren't saved.
scorecard-adopt = Save as my design
scorecard-open-saved = Open my design
scorecard-versions = Other versions of your design ({ $count })

## Why a run got its score

scorecard-items =
    { $count } { $kind ->
        [order] { $count ->
            [one] order
           *[other] orders
        }
       *[message] { $count ->
            [one] message
           *[other] messages
        }
    }
scorecard-item =
    { $kind ->
        [order] order
        [message] message
        [invoice] invoice
       *[payment] payment
    } { $number }
scorecard-why-took-over =
    { $is_same ->
        [true] { $successor } lost its disk, and then became the leader again.
       *[false] { $successor } took over.
    }
scorecard-why-lost =
    { $is_same ->
        [true] The partition lost { $items } that { $node } had confirmed earlier, including any that its followers had copied.
       *[false] However, it lacks { $items } that { $node } confirmed.
    }
scorecard-why-lost-only-copy = With a minimum ISR of 1, a leader can confirm messages that no follower has.
scorecard-why-lost-late = { $node } confirmed { $count } of them after it had been replaced.
scorecard-why-out-of-reach =
    No confirmed order is lost yet, but { $count ->
        [one] { $count } is
       *[other] { $count } are
    } only on machines that are down.
scorecard-why-lost-uncommitted = With acks=1, a leader confirms a message before it is committed.
scorecard-why-lost-with-disk = { $node } confirmed { $items }, and then lost its disk. No other node has a copy.
scorecard-why-nothing-lost =
    { $kind ->
        [order] No confirmed order is lost.
       *[message] No acknowledged message is lost.
    }
scorecard-why-saved-twice =
    { $kind ->
        [order] The database saved { $item }, but no reply reached the app in time. The app sent the order again without an ID, so it was saved again.
       *[message] The leader appended { $item }, but no acknowledgment reached the producer in time. Without idempotence, its retry was appended too.
    }
scorecard-why-retry-recognized =
    { $kind ->
        [order] The app sent { $item } again, and the database recognized its ID.
       *[message] The producer sent { $item } again, and the leader recognized its sequence number.
    }
scorecard-why-nothing-twice =
    { $kind ->
        [order] No order is saved twice.
        [message] No message is written twice.
        [invoice] No invoice is sent twice.
       *[payment] No card is charged twice.
    }
scorecard-why-failed =
    { $kind ->
        [order] The app
       *[message] The producer
    } gave up on { $items }, { $retries ->
        [true] because the outage outlasted its retries.
       *[false] because it doesn't retry.
    }
scorecard-why-failed-unknown = For { $count } of them, it can't tell whether the write took effect.
scorecard-why-stranded =
    { $items } { $count ->
        [one] is
       *[other] are
    } still waiting, and will fail without a repair.
scorecard-why-nothing-failed =
    { $kind ->
        [order] The app didn't give up on any order.
       *[message] The producer didn't give up on any message.
    }
scorecard-why-no-outage = Writes are confirmed without interruption.
scorecard-why-outage = No write was confirmed for { $time }: { $phases }.
scorecard-why-blocked =
    { $missing ->
        [in_sync_replica] With acks=all, writes wait for every member of the ISR, including one that has stopped fetching.
        [min_isr] The leader refused writes while the ISR was below its minimum.
       *[standby] Commits waited for a synchronous standby.
    }
scorecard-why-down =
    { $cause ->
        [nodes] No node is running.
        [leader] { $is_kafka ->
            [true] The partition has no working leader yet.
           *[false] There is no primary yet.
        }
        [in_sync_replica] Writes wait for a member of the ISR that has stopped fetching.
        [min_isr] The ISR is below its minimum, so the leader refuses writes with acks=all.
        [standby] The primary has no synchronous standby, so it confirms nothing.
       *[route] Writes don't reach the node that could confirm them.
    }
scorecard-why-one-leader = At no time do two databases accept writes.
scorecard-why-two-leaders = After { $new } had taken over, { $old } also accepted writes for { $time }.
scorecard-why-two-leaders-still = { $new } has taken over, but { $old } still accepts writes too.
scorecard-why-charged-twice =
    { $kind ->
        [invoice] { $first } sent { $item }, and { $node } sent it again. Without an idempotency key, billing accepted both.
       *[payment] { $first } charged { $item }, and { $node } charged it again. Without an idempotency key, the provider accepted both.
    }
scorecard-why-repeat-ignored = { $node } repeated { $item }, and the idempotency key made that harmless.
scorecard-why-claim-rejected = The unique key rejected { $node }'s claim to { $item }.
scorecard-why-missed = { $node } claimed the run for { $item } and never sent it. This design skips unfinished runs.
scorecard-why-nothing-missed = No invoice is skipped.
scorecard-why-one-call = Billing gets one call for each invoice.
scorecard-why-all-call = Without a unique key, every claim succeeds. Each running machine does every run, and calls billing for it.
scorecard-why-repeated-call = { $node } called billing for { $item }, and couldn't tell that it had already gone out.
scorecard-why-overwritten =
    { $node } overwrote { $other }'s ledger entry for { $item } with data that it had read earlier. { $cause ->
        [same] The lock service had forgotten its counter and issued both the same token, so the ledger accepted both.
        [higher] The ledger accepted the write, because it had seen no higher token.
       *[unfenced] Without a fencing token, the ledger accepts a write from any worker.
    }
scorecard-why-fenced = The ledger rejected { $node }'s old token for { $item }.
scorecard-why-nothing-overwritten = No worker overwrites another's ledger entry.
scorecard-why-delay =
    { $is_ongoing ->
        [true] { $item } is still waiting after { $time }.
       *[false] { $item } had the longest wait, { $time }.
    }
scorecard-why-delay-leaderless =
    { $kind ->
        [invoice] For { $time } of that, no scheduler was working under the lease.
       *[payment] For { $time } of that, no worker was working under the lock.
    }
scorecard-why-delay-expiry =
    { $new } could take over only after { $old }'s { $kind ->
        [invoice] lease
       *[payment] lock
    } had expired.
scorecard-why-delay-held = { $node } had claimed it, and no other machine took it over.
scorecard-why-delay-alone = No other machine can take over.
scorecard-why-delay-claim = { $node } took it over once the first claim had expired.
