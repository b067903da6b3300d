### System design walkthroughs.

design-part-of = Part { $number } of { $total }
design-how = Answer each question out loud, against the clock. The drawing then gains the boxes of the model answer, and you can test each option against the same fault. Your place is saved.
design-answer-aloud = Answer out loud, and sketch what you would add to the drawing.
design-draw = Draw:
design-fault = Test:
design-try = Try it
design-playing = Playing…
design-skip = Skip to the result
design-say = Say it like this
design-hide-drawing = Hide the drawing to read
design-show-drawing = Show the drawing
design-full-answer = Full answer
design-follow-ups = The interviewer follows up
design-key-points = Check off the points you covered
design-simplified = What this model simplifies
design-draw-from-memory = Draw the system from memory
design-narrate = Then narrate this failure:
design-reveal = Check my drawing
design-points-to-cover = Points to cover
design-answers = What to say
design-controls = Walkthrough controls
design-start = Start
design-show-answer = Show the answer
design-next = Next
design-back = Back
design-finish = Finish
design-done = Done
design-restart = Start over
design-play = Play
design-pause = Pause
design-replay = Replay
design-break = Break it yourself
design-gestures = { $click } a node to crash or pause it. Drag it away to partition it, or swipe across a link to cut it.
design-reset = Reset
design-return = Back to the walkthrough

## Breaking a design

design-stop-before = To aim a fault, stop just before:
design-step =
    { $step ->
        [claim] Claiming
        [send] Sending
        [charge] Charging
       *[record] Recording
    }
design-safety =
    { $holds ->
        [true] Correct so far.
       *[false] Damage.
    }
design-progress =
    { $holds ->
        [true] Working.
       *[false] Stalled.
    }
design-orders-safe = No confirmed order is lost or duplicated.
design-orders-lost =
    { $count ->
        [one] The database has lost { $count } confirmed order.
       *[other] The database has lost { $count } confirmed orders.
    }
design-orders-duplicated =
    { $count ->
        [one] A retry without an ID placed { $count } order twice.
       *[other] Retries without an ID placed { $count } orders twice.
    }
design-orders-flowing = The app has seen no outage.
design-orders-resumed = Orders resumed after { $time }.
design-orders-stalled =
    { $cause ->
        [primary] No node takes writes.
        [commit] The primary can't confirm writes.
       *[route] The app's orders don't reach the primary.
    }
design-charges-safe = No customer was billed twice.
design-repeat =
    { $verdict ->
        [unique] The unique key rejected { $node }'s claim to { $item }.
        [keyed] { $node } repeated { $item }, and the idempotency key made that harmless.
        [fenced] The ledger rejected { $node }'s old token for { $item }.
        [unkeyed] { $node } repeated { $item }, and no idempotency key stopped it.
       *[unfenced] { $node } repeated { $item }, and no fencing token stopped it.
    }
design-run-skipped = Run { $number } was claimed but not sent, and this design doesn't retry.
design-charges-flowing =
    { $is_payment ->
        [true] Payments go through.
       *[false] Invoices go out.
    }
design-stalled-store =
    { $blocks_others ->
        [true] { $node } can't write to the store, and no other node takes over while it keeps renewing.
       *[false] No running node can write to the store.
    }
design-stalled-all = No node is running.
design-stalled-election =
    { $is_payment ->
        [true] Payments wait until a running worker holds the lock.
       *[false] Invoices wait until a running scheduler holds the lease.
    }
