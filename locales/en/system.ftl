### The system around an election: the app, its proxy, invoices and payments.

## Boxes

system-app = App
system-app-job = writes orders
system-producer = Producer
system-producer-job = sends records
system-producer-job-messages = sends messages
system-proxy = Proxy
system-service-consensus = consensus store
system-service-lock = lock service
system-service-lease = lease
system-service-primary = primary
system-service-replica = replica
system-service-masters = masters
system-service-simulated = simulated as one service
system-proxy-routes =
    { $count ->
        [0] all health checks fail
        [1] health checks pick { $nodes }
       *[other] routes to { $nodes }
    }
system-proxy-checks =
    { $passes ->
        [true] { $node } passed { $count } of { $needed } checks
       *[false] { $node } failed { $count } of { $needed } checks
    }
system-proxy-checks-short =
    { $passes ->
        [true] { $node } passed { $count }/{ $needed }
       *[false] { $node } failed { $count }/{ $needed }
    }
system-table = Table of runs
system-table-job =
    { $is_unique ->
        [true] unique key per run
       *[false] no unique key
    }
system-table-row =
    { $state ->
        [done] run { $number }: done
        [stuck] run { $number }: claimed, stuck
       *[claimed] run { $number }: claimed
    }
system-billing = Billing service
system-billing-job =
    { $has_key ->
        [true] checks idempotency keys
       *[false] no idempotency key
    }
system-billing-sent = sent invoice { $number }
system-provider = Payment provider
system-provider-charged = charged payment { $number }
system-ledger = Ledger
system-ledger-job =
    { $is_fenced ->
        [true] rejects tokens below { $token }
       *[false] accepts any write
    }
system-ledger-paid = recorded payment { $number }
system-ledger-overwritten = payment { $number } overwritten
system-ledger-claims =
    { $is_unique ->
        [true] one owner per payment
       *[false] accepts any claim
    }
system-ledger-row =
    { $state ->
        [done] payment { $number }: paid
        [stuck] payment { $number }: stuck
       *[claimed] payment { $number }: processing
    }
system-api = API
system-api-job = adds jobs
system-jobs = Table of jobs
system-jobs-job = indexed by next run time
system-jobs-job-short = schedules
system-repeat =
    { $verdict ->
        [unique] run { $number }: 2nd claim rejected
        [idempotent] invoice { $number }: repeat ignored
        [claimed] rejected a 2nd claim
        [ignored] payment { $number }: repeat ignored
        [fenced] rejected an old token
        [invoice] sent invoice { $number } again
       *[payment] made payment { $number } again
    }
system-repeat-rejected = 2nd claim rejected
system-repeat-ignored = repeat ignored
system-site = { $site }: { $count } of { $total } { $service } members
system-site-short = { $site }: { $service } ×{ $count }

## Arrows

system-flow-writes = writes
system-flow-forwards = forwards
system-flow-replicates = replicates
system-flow-replicates-short = log
system-flow-key = renews the key
system-flow-lease = renews the lease
system-flow-lock = renews the lock
system-flow-renews = renews
system-flow-heartbeats = heartbeats
system-flow-payment = payment
system-flow-payment-token = payment + token
system-flow-claim = claim
system-flow-register = register + read
system-flow-register-short = register
system-flow-due = due jobs
system-flow-record = record
system-flow-record-token = record + token
system-flow-charge = charge
system-flow-charge-key = charge + key
system-flow-invoice = invoice
system-flow-invoice-key = invoice + key

## Nodes

system-role-active = Active
system-role-holder = Holder
system-role-worker = Waiting
system-note-lost =
    { $count ->
        [one] holds { $count } lost write
       *[other] holds { $count } lost writes
    }
system-note-lost-short = { $count } lost
system-note-unreplicated =
    { $count ->
        [one] { $count } write only here
       *[other] { $count } writes only here
    }
system-note-unreplicated-short = { $count } at risk
system-note-database =
    { $state ->
        [crashed] crashed
        [powered_off] powered off
        [frozen] agent frozen
        [paused] paused
        [confirming] confirms writes
        [blocked] can't commit
        [diverged] diverged
        [demoted] read-only
        [synchronous] synchronous
       *[asynchronous] asynchronous
    }
system-note-database-short =
    { $state ->
        [crashed] down
        [powered_off] off
        [frozen] frozen
        [paused] paused
        [confirming] writable
        [blocked] blocked
        [diverged] diverged
        [demoted] read-only
        [synchronous] sync
       *[asynchronous] async
    }
system-note-behind =
    { $count ->
        [0] up to date
        [one] { $count } write behind
       *[other] { $count } writes behind
    }
system-note-step =
    { $step ->
        [pay] on payment { $number }
        [reserve] claiming no. { $number }
        [idle] waits for work
        [charge] charging no. { $number }
        [book] recording no. { $number }
        [claim] claiming run { $number }
        [bill] sending invoice { $number }
        [record] recording run { $number }
        [late] writes too late
        [lock] waits for the lock
        [hold] holds the lock
        [standby] waits to lead
        [stale] thinks it has the lock
       *[wait] waits for next run
    }
system-note-paused-token = paused, token { $token }

## Kafka's brokers

system-broker-confirms = confirms messages
system-broker-confirms-short = confirms
system-broker-refuses = refuses messages
system-broker-refuses-short = refuses writes
system-broker-waits =
    { $count ->
        [one] waits for { $node }
       *[other] waits for { $count } followers
    }
system-broker-waits-short = waits for the ISR
system-broker-acks-one = alone (acks=1)
system-broker-minimum = { $size } in ISR, minimum { $minimum }
system-broker-minimum-short = { $size } in ISR, min. { $minimum }
system-broker-below-minimum = ISR { $size } < minimum { $minimum }
system-broker-below-minimum-short = ISR { $size } < min. { $minimum }
system-broker-isr =
    { $is_in_isr ->
        [true] in the ISR
       *[false] not in the ISR
    }
system-broker-isr-short =
    { $is_in_isr ->
        [true] in ISR
       *[false] not in ISR
    }
system-broker-behind =
    { $count ->
        [0] up to date
        [one] { $count } message behind
       *[other] { $count } messages behind
    }
system-broker-behind-short = { $count } behind
system-broker-lost =
    { $count ->
        [one] { $count } lost message
       *[other] { $count } lost messages
    }
system-broker-unreplicated =
    { $count ->
        [one] { $count } message only here
       *[other] { $count } messages only here
    }
system-broker-unreplicated-short = { $count } only here

## Results

system-results-app = What the app saw
system-results-producer = What the producer saw
system-results-invoices = Invoices
system-results-payments = Payments
system-results-empty = none yet
system-results-in-flight = { $count } under way
system-outage =
    { $kind ->
        [open] outage so far: { $time }
        [longest] longest outage: { $time }
       *[only] outage: { $time }
    }
system-delay =
    { $is_payment ->
        [true] longest stall: { $time }
       *[false] up to { $time } late
    }
system-share =
    { $is_again ->
        [true] { $count } after { $node } led again
       *[false] { $count } by { $node }
    }
system-sent = sent
system-paid = paid
system-requests =
    { $fate ->
        [confirmed] { $count } confirmed
        [lost] { $count } confirmed, then lost
        [duplicated] { $count } applied more than once{ $abandoned ->
            [0] { "" }
           *[other] { " " }({ $abandoned } never confirmed)
        }
        [unknown] { $count } unknown
        [failed] { $count } failed
       *[pending] { $count } waiting{ $retried ->
            [0] { "" }
           *[other] { " " }({ $retried } retrying)
        }
    }
system-requests-short =
    { $fate ->
        [confirmed] { $count } OK
        [lost] { $count } lost
        [duplicated] { $count } repeated
        [unknown] { $count } unknown
        [failed] { $count } failed
       *[pending] { $count } waiting
    }
system-charges =
    { $fate ->
        [once] { $count } { $verb } once
        [repeated] { $count } { $verb } more than once
        [never] { $count } never { $verb }
       *[pending] { $count } due
    }
system-phase =
    { $phase ->
        [stalled] { $time } with the leader blocked or unreachable
        [slow] { $time } waiting for a degraded disk or link
        [primary] { $time } without a primary
        [leader] { $time } without a working leader
        [majority] { $time } without a majority
        [checks] { $time } to reroute the app
        [metadata] { $time } to refresh metadata
        [search] { $time } to find the leader
        [rest] { $time } trying to get through
       *[retry] { $time } between attempts
    }
system-phase-short =
    { $phase ->
        [stalled] { $time } stuck
        [slow] { $time } too slow
        [primary] { $time } no primary
        [leader] { $time } no leader
        [majority] { $time } no majority
        [checks] { $time } rerouting
        [metadata] { $time } metadata
        [search] { $time } search
        [rest] { $time } other
       *[retry] { $time } idle
    }
system-cost-charges =
    { $is_invoice ->
        [true] { $count ->
            [one] One invoice was sent
           *[other] { $count } invoices were sent
        }
       *[false] { $count ->
            [one] One payment was charged
           *[other] { $count } payments were charged
        }
    } more than once{ $is_listed ->
        [true] { " " }(no. { $list }).
       *[false] .
    }
system-cost-late =
    { $count ->
        [one] One invoice was late.
       *[other] { $count } invoices were late.
    }
system-cost-duplicates =
    { $count ->
        [one] A retry applied { $count } write more than once.
       *[other] Retries applied { $count } writes more than once.
    }
system-cost-outage =
    { $count ->
        [0] The app got no confirmation for { $time }.
        [one] The app got no confirmation for { $time }, and gave up on one request.
       *[other] The app got no confirmation for { $time }, and gave up on { $count } requests.
    }

## Events

common-names-app = the app
common-names-app_phrases = the app|the producer
common-names-invoices = the table
common-names-payments = the ledger
common-works-billing = { $at } makes the external call for { $item }.
common-report-app_sent = The app sends request { $n0 } to N{ $n1 } (attempt { $n2 }).
common-report-app_unrouted = The app has no node to send request { $n0 } to.
common-report-app_arrived = The app's request { $n0 } reaches N{ $n1 }.
common-report-app_ignored = N{ $n1 }'s response to request { $n0 } is discarded, because the app is no longer waiting for it.
common-report-app_commit_due = N{ $n1 } is due to commit request { $n0 }.
common-report-app_confirmed = The app receives N{ $n1 }'s confirmation of request { $n0 }.
common-report-app_failed =
    { $n2 ->
        [1] Request { $n0 } fails at N{ $n1 }, and has no effect.
       *[other] Request { $n0 } fails at N{ $n1 }, and its outcome is unknown.
    }
common-report-app_timed_out = Request { $n0 } to N{ $n1 } times out, so its outcome is unknown.
common-report-proxy_checked = The proxy asks each node whether it is the primary.
common-report-proxy_added = The proxy starts routing to N{ $n0 }.
common-report-proxy_removed = The proxy stops routing to N{ $n0 }.
common-report-claim_rejected = The unique key rejects N{ $n1 }'s claim to run { $n0 }.
common-report-charged =
    { $n1 ->
        [1] { $at }'s call bills customer { $n0 }.
       *[other] { $at }'s call bills customer { $n0 } again.
    }
common-report-charge_deduplicated = The idempotency key stops { $at } from billing customer { $n0 } again.

## Settings

common-choice-invoices = invoices
common-choice-payments = payments
common-setting-on_every_node = Send invoices from every node
common-setting-unique_key = Unique key for each run
common-setting-idempotency_key = Idempotency key for each call
common-setting-retry_unfinished = Retry unfinished runs
common-setting-provider = Charge through a payment provider
