### The Lab: experiments that repeat a simulation with many seeds.

## Metrics: a column heading and its tooltip

lab-metric-detected = Detection time
lab-metric-detected-hint = Time until a node starts an election or takes over directly.
lab-metric-new-leader = Time to new leader
lab-metric-new-leader-hint = Time until a different live node becomes leader.
lab-metric-followed = Time to quorum
lab-metric-followed-hint = Time until a majority follows a newly elected leader.
lab-metric-first-write = Time to first write
lab-metric-first-write-hint = Time until the store accepts a write from a newly elected leader.
lab-metric-terms = Terms started
lab-metric-terms-hint = Number of terms, ballots or epochs started.
lab-metric-split = Split votes
lab-metric-split-hint = Whether the election took more than one term, ballot or epoch.
lab-metric-messages = Messages
lab-metric-messages-hint = Number of messages sent, excluding traffic to and from the store.
lab-metric-unavailable = Time unavailable
lab-metric-unavailable-hint = In Raft, Paxos and Zab, the time in which no leader could reach a quorum of its followers. Elsewhere, the time in which no node acted as leader.
lab-metric-leaderless = Time without a leader
lab-metric-leaderless-hint = Total time during which no running leader had the support of a majority. A paused leader doesn't count.
lab-metric-two-leaders-time = Time with two leaders
lab-metric-two-leaders-time-hint = Total time during which two or more live nodes considered themselves leader.
lab-metric-two-leaders = Runs with two leaders
lab-metric-two-leaders-hint = Runs in which two live nodes considered themselves leader at the same time.
lab-metric-leaders = Leaders elected
lab-metric-leaders-hint = Number of times a node became leader.
lab-metric-elections = Elections
lab-metric-elections-hint = Number of elections, even if the leader won again.
lab-metric-accepted = Accepted store writes
lab-metric-accepted-hint = Writes that the store accepted.
lab-metric-fenced = Fenced writes
lab-metric-fenced-hint = Writes that the store rejected because it had seen a higher fencing token.
lab-metric-corrupting = Corrupting writes
lab-metric-corrupting-hint = Writes that overwrote another leader's data or arrived after a newer leader's write.
lab-metric-duplicated = Duplicated work
lab-metric-duplicated-hint = Runs in which two leaders did the same work in the store, such as selling the same seat.
lab-metric-commit-stall = Time without a commit
lab-metric-commit-stall-hint = Total time during which a client write was pending and nothing was committed.
lab-metric-acknowledged = Acknowledged writes
lab-metric-acknowledged-hint = Client writes that were acknowledged as successful.
lab-metric-rejected = Rejected writes
lab-metric-rejected-hint = Client writes that were rejected.
lab-metric-indeterminate = Indeterminate writes
lab-metric-indeterminate-hint = Client writes whose outcome was reported as unknown.
lab-metric-unanswered = Unanswered writes
lab-metric-unanswered-hint = Client writes that got no response.
lab-metric-lost = Lost writes
lab-metric-lost-hint = Client writes that were acknowledged and later lost.
lab-metric-stale-reads = Stale reads
lab-metric-stale-reads-hint = Client reads that violate linearizability: no ordering of the earlier operations explains the result.

## Values and summaries

lab-value-over-limit = over time limit
lab-value-not-started = never started
lab-value-yes = yes
lab-value-no = no
lab-value-unknown = unknown
lab-range = { $low } to { $high }
# Puts the name of a case before one of the summaries below.
lab-summary-named = { $name }: { $summary }
lab-summary-no-runs = no runs.
lab-summary-share = { $share } of { $runs } runs.
lab-summary-median = median { $median }.
lab-summary-median-p99 = median { $median }, p99 { $tail }.
lab-summary-no-median = the median is unknown.
lab-summary-with-interval = { $median } (95% CI: { $low } to { $high })
lab-summary-over-limit = { $count } of { $runs } runs didn't finish within { $limit }.
lab-summary-distance =
    The Kolmogorov-Smirnov distance is { $distance }. The gap is widest at { $at }, where the { $simulation_ahead ->
        [true] simulation
       *[false] real cluster
    } has the larger share of finished runs.
lab-summary-significance =
    The difference { $significant ->
        [true] is
       *[false] isn't
    } statistically significant at the 5% level (critical value { $critical }).
# $effects says how the nodes behave without each rule, as in "servers vote without checking the candidate's log".
lab-disabled-rules-all =
    { $count ->
        [one] One rule is disabled in all runs, so { $effects }.
       *[other] { $count } rules are disabled in all runs: { $effects }.
    }
lab-disabled-rules-some =
    { $count ->
        [one] One rule is disabled for { $cases }, so { $effects }.
       *[other] { $count } rules are disabled for { $cases }: { $effects }.
    }

## Choosing and running an experiment

lab-experiment = Experiment
lab-picker = Experiment
lab-picker-placeholder = More
lab-group-published = Reproduce published results
lab-pick-randomized-timeouts = Raft Fig. 16: random timeouts
lab-pick-short-timeouts = Raft Fig. 16: short timeouts
lab-pick-wide-area = Elections over a wide-area network
lab-pick-split-votes = Split vote rate
lab-group-trade-offs = Trade-offs
lab-pick-timeout-trade-off = Which timeout?
lab-pick-messages = Messages per failover
lab-pick-algorithms = Which algorithm?
lab-pick-faults = Which faults damage the store?
lab-pick-failover = How fast is failover?
lab-pick-quorum-loss = Recovering from quorum loss
lab-group-real-clusters = Compare with real clusters
lab-pick-etcd-fast = etcd with short timeouts
lab-pick-recipe = ZooKeeper recipe
lab-group-custom = Custom
lab-settings = Settings
lab-reset = Reset to original settings
lab-runs-per-case = Runs per case
lab-first-seed = First seed
lab-slider = { $setting } slider
lab-slider-minimum = { $setting }, minimum
lab-slider-maximum = { $setting }, maximum
lab-run-count =
    { $cases ->
        [one] 1 case
       *[other] { $cases } cases
    } × { $trials ->
        [one] 1 run
       *[other] { $trials } runs
    } = { $total }
lab-start =
    { $count ->
        [one] Start { $runs } run
       *[other] Start { $runs } runs
    }
lab-stop = Stop
lab-loading = Loading
lab-nothing-to-run = Nothing to run
lab-start-when-valid = Fix the setting to start
lab-progress = Runs completed
lab-progress-idle = No runs yet.
lab-progress-count = { $done } of { $total }
lab-progress-seconds-left = { $progress }, about { $seconds } s left
lab-progress-nearly-done = { $progress }, less than a second left
lab-progress-stopped = Stopped after { $progress } runs.
lab-progress-done =
    Finished { $runs ->
        [one] 1 run
       *[other] { $runs } runs
    } in { $milliseconds } ms.

## Custom experiments

lab-custom = Custom experiment
lab-custom-about = Each combination of the options you choose is run with the same seeds. Export the experiment to run it from the command line.
lab-custom-algorithm = Algorithm
lab-custom-compare = Compare with
lab-custom-none = None
lab-custom-nodes = Nodes
lab-custom-fault = Fault
lab-custom-fault-time = Fault time
lab-custom-parameter = Parameter to vary
lab-custom-metric = Metric
lab-custom-from = From
lab-custom-to = To
lab-custom-steps = Steps
lab-custom-range-hint = This setting is a range. The values you enter set its lower bound, and the upper bound increases along with it.

## Results

lab-results = Results
lab-empty-plot =
    Start the experiment to fill this plot ({ $cases ->
        [one] { $runs } runs
       *[other] { $cases } cases, { $runs } runs each
    }).
lab-show-plot = Show the chart
lab-show-table = Show all numbers
lab-copy-link = Copy link
lab-export-csv = Export CSV
lab-export-csv-running = Stop the experiment or let it finish first
lab-export-png = Export PNG
lab-export-experiment = Export experiment
lab-export-experiment-hint = Export a file that you can run with conclave-cli lab
lab-findings = Summary
lab-notes = How this was measured
lab-reference-label = Reference data:{" "}
lab-method = Every case uses the same seeds. While the experiment is running, the plot shows the first 2,000 runs of each case. Runs that hit the time limit are still counted. If the median falls among those runs, it is reported as unknown. All intervals are 95% confidence intervals. You can run the same experiments from the command line with conclave-cli lab.

## Results table

lab-table = Results table
lab-column-case = Case
lab-column-runs = Runs
lab-column-interval = 95% CI
lab-column-wilson-hint = Wilson score interval
lab-column-median = Median
lab-column-median-interval-hint = Confidence interval for the median, based on order statistics
lab-column-max = Max
lab-column-mean = Mean
lab-column-over-limit = Over time limit
lab-column-over-limit-hint = Runs that didn't finish within the time limit
lab-column-distance = KS distance
lab-column-distance-hint = Kolmogorov-Smirnov distance: the largest gap between the two cumulative distributions
lab-column-measured = Measured median
lab-column-measured-hint = Measured on a real cluster
lab-column-formula = Formula
lab-column-published = Published median
lab-column-failover = Median time to a new leader
lab-column-two-leaders = Second leader elected
lab-column-followers-cut = Two followers cut off
lab-column-sold-twice = Seat sold twice
lab-column-timeout = Timeout
lab-column-false-elections = Spurious elections per hour

## Plots

# Marks the timeout that lab-answer-timeout names.
lab-plot-recommended = recommended
lab-cluster-timeouts-about = This chart uses your run's settings and network ({ $algorithm }, cluster size { $nodes }). A short timeout can replace a crashed leader sooner, but it also replaces healthy leaders more often.
lab-cluster-timeouts-note = Every election in a run in which no node crashes counts as spurious, even if the leader wins it again. These are the false alarms of the Timeout menu, per hour instead of per minute. Zab notices a crash when the leader's connections close, so its failover time doesn't depend on the timeout.
lab-timeouts-title = What each timeout costs
lab-limit-label = Your limit on spurious elections per hour
lab-plot-time = time
lab-plot-share-finished = share of runs finished
lab-plot-legend-formula = dots: simulated, dotted lines: formula
lab-plot-legend-published = circles: published results
lab-plot-legend-measured = dotted steps: measured
lab-plot-legend = { $references }; lines: simulated
lab-plot-median = median { $median }
lab-plot-named-median = { $name }: median { $median }
# $name is empty or ends in a colon and a space.
lab-plot-within = { $name }{ $share } within { $time }
lab-plot-over-limit = { $share } took longer than { $time }
lab-plot-click-to-open = { $point }. Click to open run { $run } in Play.
lab-open-run = Open run { $run } in Play
lab-run-title = { $title } ({ $case }), run { $run }
lab-run-measured = { $title }. The Lab counts the { $time } until a new leader is elected. The outage can last longer, until that leader can start working.

## The answer to the timeout question

lab-answer-question = Which election timeout should I choose?
lab-answer = Answer
lab-answer-timeout = Choose { $name }
lab-answer-details = This is the shortest timeout within your limit, with { $rate } spurious elections per hour and a median failover of { $failover }.
lab-answer-assumption = The answer depends on your network and on how long a node can freeze, as in a garbage collection pause. Here that is up to { $pause }.
lab-answer-few-runs = Spurious elections are rare, so with this few runs, their rates are only rough.
lab-answer-basis =
    Based on { $runs ->
        [one] 1 run
       *[other] { $runs } runs
    }
lab-answer-rough-basis = Rough answer after { $done } of { $total } runs
lab-answer-rough-timeout = About { $name }
lab-answer-rough-range = Between { $shortest } and { $longest }
lab-answer-rough-minimum = At least { $name }
lab-answer-rough-details = This is an estimate of the shortest timeout within your limit. It gets more precise with more runs.
lab-no-stable-leader = No stable leader
lab-answer-none = None of these timeouts
lab-answer-none-details = In these runs, even the longest one exceeded your limit. Use a longer timeout: at least 10 times the latency, and longer than any pause.
lab-answer-pending = No answer yet
lab-answer-pending-details = A rough answer appears as soon as every case has been tried.
lab-answer-rejected = A setting is invalid. The experiment runs as soon as you correct it.
lab-open-trade-offs = See when to use each algorithm
lab-open-fair-comparison = See all algorithms on equal terms
lab-bars-hint = Select a bar to watch one of its runs.
lab-elector-majority = A majority elects the leader
lab-elector-service = A separate service picks the leader
lab-elector-neighbors = The highest reachable ID leads (the store issues the fencing tokens)
lab-reading-share = { $metric } (share of runs)
lab-reading-median = { $metric } (median)
lab-reading-over = over { $limit }
lab-reading-worst = { $share }, up to { $count } per run
lab-caveat-timeout = { $timeout } timeout
lab-caveat-no-tokens = no tokens, so not fenced
lab-caveat-store-tokens = store-issued tokens
lab-verdict-algorithms = Elect by majority or through a service like ZooKeeper, and add fencing
lab-verdict-safety-details =
    Without a majority or a service, cut-off followers elect a second leader. With fencing, no seat is sold twice and sales go on, but both keep leading and some of their writes are rejected.
    A majority doesn't stop an old leader that is paused or cut off. With any algorithm, a paused leader can wake up and sell a seat twice.
    Fencing stops that: the store rejects writes from a replaced leader.
lab-verdict-faults = Without fencing, every algorithm can sell a seat twice
lab-verdict-algorithms-details =
    Followers cut off: only Bully and Ring elect a second leader.
    Leader cut off: it keeps selling, unless a timer makes it step down in time. A slow sale can outlast the timer.
    Raft's step-down timer is often too late, but cuts the time with two leaders from { $without } to { $with }.
    Leader paused: no timer helps. Only fencing does.
lab-advice = For a job scheduler, use a lease (a lock that expires) with fencing.
lab-advice-reason = Read "seat" as "job". A lease is as safe as Raft here and far less code to write, but it stops without a healthy service such as etcd, and it needs a store that checks tokens. Keep jobs idempotent, because a successor may repeat an unfinished one.
lab-verdict-failover = The timeout matters far more than the algorithm
lab-verdict-about-timeout = Failover takes about as long as the timeout
lab-verdict-unsuited = These settings don't give a fair comparison
lab-verdict-unsuited-details = Use a timeout of at least { $timeout } and a latency of at most { $latency }. Beyond that, each algorithm's jitter and retry timers need their own tuning.
lab-verdict-too-slow-details = Each run is measured for { $limit } from the fault. A failover and a sale no longer fit into that time, so these numbers miss damage that comes later. Use a shorter sale.
lab-verdict-failover-details = With a { $short_timeout } timeout, every algorithm's median is { $short }. With { $long_timeout }, it is { $long }. Most of that time is spent waiting for the timeout, and the small differences aren't a ranking.
lab-verdict-failover-tail = Some runs are much slower. With { $timeout }, { $share } of { $name }'s runs take at least 50% longer than its median, and the slowest takes { $slowest }.
lab-verdict-failover-jitter = That is mostly because its timeouts vary by only 20% here. They usually vary by 100%, which makes split votes rarer and the median a little longer.
lab-verdict-equal = With equal timeouts, failover times are similar
lab-verdict-equal-details = The medians after a crash are { $others }. Zab takes { $zab }, because the crash closes its connections and it skips the timeout.
lab-verdict-random = Randomize the election timeout
lab-verdict-random-details = The median failover takes { $fixed } with a fixed timeout of 150 ms, { $narrow } with 150–151 ms, and { $wide } with 150–300 ms.
lab-verdict-short = On this network, even 12–24 ms speeds up failover
lab-verdict-short-details = The median is { $long } with a timeout of 150–300 ms, { $medium } with 50–100 ms, and { $short } with 12–24 ms. The price is more spurious elections, which this experiment doesn't measure.
lab-verdict-wide-area = Each failed server slows down the election
lab-verdict-wide-area-details = The median is { $none } with all five servers up, { $one } with one down, and { $two } with two down.
lab-verdict-split = Latency and failed servers make split votes more likely
lab-verdict-split-details = With 4 of 5 servers up, the rate rises from { $fast } to { $slow } as latency grows from 1% to 20% of the timeout range. With only 3 up, it reaches { $degraded }.
lab-verdict-messages = Bully can need fewer messages than Raft, or many more
lab-verdict-messages-details = With 11 nodes, Raft's median is { $raft }. Bully needs { $best } at best and { $worst } at worst. The ZooKeeper recipe's count leaves out the ensemble's own messages, and Zab's is for a cold start. The times aren't comparable, because Bully is told of the crash at once.
lab-verdict-count = In a large cluster, Raft needs fewer messages than Bully
lab-verdict-count-details = Raft's median grows from { $small } with 3 nodes to { $raft } with 11, where Bully needs { $bully } and Zab { $zab }, partly because their nodes all time out at once. Failovers are rare, so this seldom decides the choice.
lab-table-since-fault = All columns count from the fault, but a lost write may have been acknowledged before it.
lab-caveat-worst = up to { $count } per run
lab-verdict-recovery = Bring back a failed node with its disk, if you can
lab-verdict-recovery-details =
    That lost no acknowledged write. Forcing a new cluster lost some in { $forced } of runs, and restoring a backup did in { $backup }. Doing nothing loses no data, but the cluster stays down. This is the worst case: the leader is in the failing site and commits until it goes down.
    After forcing a new cluster, wipe the failed nodes. If they return with their disks, every write since then is lost too.
    The counts per run don't rank the options: clients write 20 times a second around the failure, but only every 2 s afterward.
lab-verdict-real = The simulated medians are within { $gap } of the real ones
lab-verdict-unlike-real = With these settings, the simulation is far from the real cluster
lab-verdict-real-details = The gap is largest for "{ $name }": { $simulated } simulated and { $real } measured. The slowest runs can differ much more.
lab-verdict-extremes = The result is lowest for "{ $lowest }" and highest for "{ $highest }".
lab-verdict-unequal = The timeouts differ, so these results don't rank the algorithms
lab-unlike = These numbers describe each preset, but don't rank the two algorithms
lab-unlike-no-reads = A custom experiment sends no reads, so it can't find stale ones
lab-unlike-clients = An algorithm that only elects a leader serves no client writes, so it neither acknowledges nor loses any.
lab-unlike-outages = Algorithms differ in how long an isolated leader still counts as a leader.
lab-unlike-counts = Not every algorithm has terms, and heartbeats, polls and a service's traffic count as messages.
lab-unlike-faults = Here a crash kills only the process, which Zab notices without a timeout.
lab-condition-isolated = The isolated leader can't reach the store either. If it could, it might do more damage.
lab-condition-fenced = Fencing is on, so the store rejects a stale leader's writes. Without fencing, those writes would do damage.
lab-condition-fenced-if-tokens = The store rejects a stale leader's writes only if they carry a fencing token, and not every preset sends one.
lab-condition-store-tokens = If an algorithm has no tokens, the store issues them, and rival leaders block each other.
lab-condition-unfenced = Fencing is off.
lab-condition-short-fault = The fault lasts { $duration }. With a longer timeout, the leader is never replaced.
lab-condition-no-stale-leader = Neither a crash nor a run without faults tests what a stale leader can damage. Pause the leader for that.
lab-verdict-timeouts = The failure detection timeouts are { $timeouts }.
lab-verdict-unmeasured = No run reached the start of the measurement

## Errors

lab-error-not-found = Experiment not found
lab-error-no-case = This case isn't part of the experiment.
lab-error-timeout = Enter a timeout with its unit, from 500ms to 4s.
lab-error-count = { $field }: must be a whole number from { $min } to { $max }
# $example is what the user has to type, so it stays in English.
lab-error-range = write the range as "{ $example }"
lab-error-run-failed = A run failed: { $error }
lab-error-not-json = { $field }: "{ $value }" isn't valid JSON
lab-error-file-not-found = The file { $url } doesn't exist. Choose another experiment.
lab-error-load-failed = Couldn't load { $url }. Check your connection and reload the page.
