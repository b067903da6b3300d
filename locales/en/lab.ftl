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
lab-metric-accepted = Accepted store writes
lab-metric-accepted-hint = Writes that the store accepted.
lab-metric-fenced = Fenced writes
lab-metric-fenced-hint = Writes that the store rejected because it had seen a higher fencing token.
lab-metric-corrupting = Corrupting writes
lab-metric-corrupting-hint = Writes that overwrote another leader's data or arrived after a newer leader's write.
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
lab-heading = Run an experiment
lab-intro = The Lab uses the same simulator as the Play page and repeats each run with many different seeds.
lab-picker = Experiment
lab-picker-placeholder = Choose an experiment
lab-group-published = Reproduce published results
lab-pick-randomized-timeouts = Raft Fig. 16: random timeouts
lab-pick-short-timeouts = Raft Fig. 16: short timeouts
lab-pick-wide-area = Elections over a wide-area network
lab-pick-split-votes = Split vote rate
lab-group-trade-offs = Trade-offs
lab-pick-timeout-trade-off = Which timeout should I choose?
lab-pick-messages = Messages per failover
lab-pick-algorithms = Seven approaches under the same faults
lab-pick-quorum-loss = Recovering from quorum loss
lab-pick-cheat-sheet = Cheat sheet: equal timeouts
lab-pick-cheat-sheet-defaults = Cheat sheet: default settings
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
lab-show-plot = Show as plot
lab-show-table = Show as table
lab-copy-link = Copy link
lab-copied = Copied
lab-export-csv = Export CSV
lab-export-png = Export PNG
lab-export-experiment = Export experiment
lab-export-experiment-hint = Export a file that you can run with conclave-cli lab
lab-findings = Summary
lab-notes = Notes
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
lab-column-false-elections = Spurious elections per hour (no crash)

## Plots

# Marks the timeout that lab-answer-timeout names.
lab-plot-recommended = shortest within the limit
lab-plot-limit = your limit
lab-limit-label = Acceptable spurious elections per hour
lab-plot-time = time
lab-plot-share-finished = share of runs finished
lab-plot-legend-formula = dots: simulated, dotted lines: formula
lab-plot-legend-published = circles: published results
lab-plot-legend-measured = dotted steps: measured
lab-plot-legend = { $references }; lines: simulated
lab-plot-median = median { $median }
lab-plot-named-median = { $name }: median { $median }
# Labels a point with no spurious elections.
lab-plot-none = { $name }: none
lab-plot-trade-off-summary = Each dot is labeled with its election timeout. A longer timeout means fewer spurious elections, but a slower failover.
lab-plot-trade-off =
    { $name }: median { $failover }, { $elections ->
        [one] 1 spurious election
       *[other] { $elections } spurious elections
    } per hour
# $name is empty or ends in a colon and a space.
lab-plot-within = { $name }{ $share } within { $time }
lab-plot-over-limit = { $share } took longer than { $time }
lab-plot-click-to-open = { $point }. Click to open run { $run } in Play.
lab-open-run = Open run { $run } in Play
lab-run-title = { $title } ({ $case }), run { $run }

## The answer to the timeout question

lab-answer-question = Which election timeout should I choose?
lab-answer = Answer
lab-answer-timeout = Choose { $name }
lab-answer-details = This is the shortest timeout within your limit on spurious elections, which are elections that start although the leader hasn't crashed. It has { $rate } of them per hour, and a median failover time of { $failover }.
lab-answer-basis =
    Based on { $runs ->
        [one] 1 run
       *[other] { $runs } runs
    }
lab-answer-rough-basis = Rough answer after { $done } of { $total } runs
lab-answer-rough-timeout = About { $name }
lab-answer-rough-range = Between { $shortest } and { $longest }
lab-answer-rough-minimum = At least { $name }
lab-answer-rough-details = This is an estimate of the shortest timeout within your limit on spurious elections, which are elections that start although the leader hasn't crashed. It gets more precise with more runs.
lab-answer-none = None of these timeouts
lab-answer-none-details = Even the longest timeout causes too many spurious elections. Raise the limit, or reduce the pauses and the latency.
lab-answer-pending = No answer yet
lab-answer-pending-details = A rough answer appears as soon as every timeout has been tried.

## Errors

lab-error-not-found = Experiment not found
lab-error-no-case = This case isn't part of the experiment.
lab-error-run-failed = A run failed: { $error }
lab-error-not-integer = "{ $text }" isn't a whole number
lab-error-not-json = { $field }: "{ $value }" isn't valid JSON
lab-error-file-not-found = The file { $url } doesn't exist. Choose another experiment.
lab-error-load-failed = Couldn't load { $url }. Check your connection and reload the page.
