### The warnings and errors that embeds never show, and so don't load. The other errors are in errors.ftl.

error-no-leader-elected = no leader is elected in the first { $time }; check the timeouts, the network latency and which nodes are down
error-text-ends-at-hash = this text ends after "{ $kept }", because # starts a comment in YAML; put the whole text in quotes
error-action-never-runs = "{ $action }" never runs, nor does any entry that waits for it, because "{ $condition }" never happens: { $cause }
error-action-no-effect = "{ $action }" has no effect at { $time }: { $cause }
error-action-before-caption = this action runs at { $time }, before the caption "{ $other }" appears at { $caption_time }: { $cause }
error-after-until = this entry comes at { $time }, but "until" ends the story at { $until }; remove "until" or raise it to { $last }
error-caption-never-appears = this caption never appears, because "{ $condition }" never happens: { $cause }
error-caption-replaced = this caption never appears, because the caption "{ $other }" replaces it at the same instant ({ $time }); join the two, or delay that entry with "after"
error-caption-wrong-first-leader = this caption names { $named }, but { $leader } wins the first election; add first_leader: { $named }
error-caption-wrong-leader = this caption names { $named }, but { $leader } is elected at { $time }; write { $placeholder } for the winner
error-caption-wrong-node = this caption names { $named }, but "{ $trigger }" refers to { $node } here; write { $placeholder } for that node
error-caption-wrong-term = this caption says "{ $noun } { $named }", but the new leader has { $noun } { $actual }; write { $placeholder } for the number
error-caption-not-shown = this caption says "{ $claim }", but the run doesn't show that while the caption is up ({ $from } to { $to }); "check --captions" lists what it shows
error-caption-too-early = this caption says "{ $claim }" at { $time }, but "{ $trigger }" happens only at { $actual }; write when: { $trigger }
error-values-without-writes = the "values" layer shows nothing here; it needs a "request" in raft, paxos (not single-decree), zab, kafka, or lease with the patroni preset
error-values-with-app = the writes of an "app" have no values to show; remove "app" and send each value with a "request" (names.app then names the client), or remove the "values" layer
error-name-needs-app = the scenario has no app to name; add "app": true, or show a client with the "values" layer
error-caption-overtakes = this caption appears at { $time }, before the caption "{ $other }" above it ({ $other_time }); use "after", or swap the two
error-placeholder-unfilled = { $placeholder } has no value at { $time }: { $cause }
error-placeholder-misspelled = { $written } is not a placeholder, so it stays text; did you mean { $placeholder }?
error-placeholder-in-label = { $placeholder } stays text here, because only captions have placeholders
error-cause-nobody-leads = no leader is known at that time; show the caption with when: elected
error-cause-no-old-leader = no leader has been replaced or has stopped leading yet; write { $other } for the current one
error-cause-no-terms = this cluster has no terms, epochs or fencing tokens
error-caption-wrong-returner = { $target } leads as soon as it restarts, so the old leader here is { $named }; write the name instead
error-caption-wrong-target = this caption names { $named }, but the action hits { $target }; name the node in the action, or set "first_leader"
error-caption-wrong-paused-item = this caption says "{ $item } { $named }", but the leader is paused before its write for { $item } { $actual }; write that number, or none
error-caption-wrong-written-item = this caption says "{ $item } { $named }", but the stale write is for { $item } { $actual }; write that number, or none
# The error-cause-* messages are inserted as $cause above.
error-cause-never-true = it is false from { $from } to { $to }, where the check ends
error-cause-no-node = only these triggers refer to a node: { $triggers }
error-cause-not-a-node = here the trigger refers to the service or the store, not to a node
error-cause-transition-passed = it last happens at { $time } ({ $node }), but this entry only starts waiting at { $from }
error-cause-transition-elsewhere = after { $from }, it happens only to { $nodes }; choose the node to wait for with "node"
error-cause-no-work = leaders write nothing to the store; add work: { "{" } job: scheduler { "}" }
error-cause-no-invoices = no scheduler sends invoices; add work: { "{" } job: invoices { "}" }
error-cause-fencing-off = the store accepts every write; set store: { "{" } fencing: on { "}" }, or wait for "store corrupted"
error-cause-fencing-on = the store rejects the stale write; set store: { "{" } fencing: off { "}" }, or wait for "write rejected"
error-cause-no-tokens = the writes carry no fencing token; set store: { "{" } fencing: on { "}" }
error-cause-still-paused = the old leader { $node } stays paused, so it never sends its write; add a "resume"
error-cause-cut-from-store = the old leader { $node } is cut off from the store too; use "cut" or "partition", which spare the store
error-cause-only-one-leader = { $node } is the only leader in this run, so no write is stale
error-cause-no-stale-write = no old leader's write arrives after its successor's; pause the leader with "when": "at work", and resume it after the new leader has written
error-cause-already-happened = it has already happened by { $time }, and only writes after the previous "at" or "when" entry count; move this entry up
error-cause-never-a-leader = no leader is ever elected
error-cause-still-leader = it waits for a new election, and { $node } stays the leader from { $time } on
error-cause-elected-at-once = { $node } leads as soon as it starts; wait for "followed" or "steps down"
error-cause-diverged = { $node } has diverged from the primary, and can't follow it without the setting use_pg_rewind: true
error-cause-no-new-leader = no new leader is elected after { $time }; check that enough nodes are running and connected
error-cause-action-too-soon = the next action, "{ $action }", runs first, at { $time }, and prevents it; { $advice }
error-cause-at-skips-captions = "at" ignores the entries above it; use "wait", or swap the two
error-cause-move-action = without that action, the caption appears at { $time }
error-cause-after-counts-from-action = an action's "after" counts from the previous action ("{ $action }"), not from a caption; write wait: { $value }
error-cause-after-counts-from-start = the first action's "after" counts from the start, not from a caption; write wait: { $value }
error-cause-when-skips-captions = an action's "when" ignores the captions above it, and its condition is already true; use "wait" instead
error-cause-no-leader = there is no leader then; use "when": "elected" or a later time, or name a node
error-cause-unsupported = this algorithm doesn't support it, or its target has nothing to do
error-cause-crashed = { $node } has crashed, and only a paused node can resume; use "restart"
error-cause-paused = { $node } is paused, and only a crashed node can restart; use "resume"
error-cause-needs-action = "{ $condition }" doesn't happen without this action or a later one, so a delay won't help; move the caption below the action that causes it
error-cause-cut-from-service = { $cause }. Note that { $nodes } can't reach { $service }: a partition puts it in the first group, unless you list it in another
error-names-are-not-ids = the numbers in the names are not IDs, so the last node in the list ranks highest; to use them as IDs, add ids: [{ $ids }]
error-partition-leader-not-alone = unlisted nodes join the first group, so they stay connected to the leader; to cut the leader off from all other nodes, use "isolate": "leader"
error-partition-no-effect = has no effect, because unlisted nodes join the first group; to cut the leader off from all other nodes, use "isolate": "leader"

## Wrong type or value

error-expected-pair = must be a list of two values
error-listed-twice = is listed more than once
error-missing-field = missing field "{ $field }"

## Unknown names

error-kind-stop-condition = stop condition
error-kind-formula = formula
error-kind-choice = option
error-kind-metric = metric
error-kind-goal = goal
error-kind-option = option

## The options of a Markdown code block

error-option-invalid = invalid value "{ $value }"; expected a value such as: { $examples }
error-option-needs-value = needs a value, such as: { $examples }
error-option-too-long = is longer than the limit of { $limit } characters
error-option-unclosed-quote = the closing quotation mark is missing
error-option-start-after-stop = must be earlier than "stop" or the scenario's "until"
error-option-needs-stop = needs the option "stop" or the scenario's field "until"

## Algorithms, settings and rules

error-code-needs-cli = the npm package can't run custom code; use conclave-cli, or set the plugin's option "command" to "conclave-cli"

## Nodes, links and messages

error-no-choices = this scenario has no "choices"
error-first-leader-in-experiment = an experiment tries many seeds, so it can't fix the first leader
error-detection-timeout-range = this timeout is too short or too long for { $algorithm }
error-detection-timeout-conflict = the settings or the preset of { $algorithm } already give it another timeout; remove one of the two
error-log-matching = { $first } and { $second } both have an entry from term { $term } at index { $index }, but differ at index { $earlier } (terms { $first_term } and { $second_term }); this breaks Log Matching, so Raft can't produce these logs
error-log-term-start = term { $term } starts at index { $first_index } in { $first }'s log but at index { $second_index } in { $second }'s; a term has only one leader, so Raft can't produce these logs

## Scripts

error-split-vote-count = expected a count, as in "split vote twice" or "split vote 3 times"

## Experiments and exercises

error-missing-base = missing field "base" (the scenario to run)
error-base-has-interventions = must not contain "interventions"; move actions that apply to every run into "script"
error-no-metrics = must list at least one metric
error-too-many-cases = exceeds the limit of { $limit } cases
error-points-and-vary = specify either "points" or "vary", not both
error-expected-vary = must be an object such as {"{"} "nodes": [3, 5, 7] {"}"}
error-vary-single-parameter = can vary only one parameter; use "points" to vary several at once
error-since-without-script = must be "start" because the scenario has no script
error-reference-missing = requires one of "points", "formula" or "measured"
error-measurement-file-missing = requires "file", the name of a file that contains measured times

## Field paths

error-path-invalid = "{ $path }" is not a valid field path; use a path such as "settings.heartbeat" or "script[0].at"
error-path-not-object = cannot set "{ $name }" in "{ $path }" because the parent field is { $found }, not an object
error-path-index-range = the index in "{ $path }" is out of range for a list of length { $count }
error-path-not-list = "{ $path }" indexes a value that is not a list
error-path-unclosed = "{ $path }" is missing a closing ]
error-path-index-invalid = the index "{ $index }" in "{ $path }" is not a number
error-path-trailing = "{ $path }" has unexpected characters after ]

## Shared links

url-over-limit = The link would have { $length } characters, but the limit is { $limit }. Share a file instead.
url-partition-too-large = In a link, a network partition is limited to { $limit } groups of { $limit } members each. Share a file instead.
error-replay-too-far = the run doesn't reach the requested position within the replay limit of 1,000,000 simulation steps (fewer if the script is long); choose an earlier position
error-replay-overloaded = the run exceeds the replay limit of 200,000 pending messages or timers; choose an earlier position
picture-range-too-long = this time range has more than { $limit } { $items }, the limit for this export; choose a shorter range, such as { $from } to { $to }
picture-range-too-dense = the first millisecond of this time range already has more than { $limit } { $items }, the limit for this export; choose a later start
picture-limit-messages = messages
picture-limit-events = events
picture-limit-rows = rows
picture-caption = Caption: { $caption }
picture-listed-partition = Partition: { $sides }
picture-listed-cut = Cut link between { $ends }
picture-listed-cut-not-drawn = Cut link between { $ends } (not drawn)
picture-listed-cut-off = Cut links from { $name } to { $nodes }
picture-repeats-omitted =
    { $count ->
        [one] 1 repeated routine message is not shown.
       *[other] { $count } repeated routine writes and other messages are not shown.
    }
picture-range-empty = the end of the time range must be after its start
url-web-app-only = This URL can be opened only in the web app.
url-copy-blocked = The browser blocked clipboard access. Copy the link from the address bar instead.
url-page-copied = Copied the link to this page.
url-page-copied-without-report = Copied the link, which doesn't include your logs or report. To share the report, use Copy report.
url-page-copied-without-scenes = Copied the link, which doesn't include your scenes. To share them, use the buttons in My scenes.
url-page-copied-without-work = Copied the link to this page. It doesn't include your progress, answers or changes.
url-comparison-copied = Copied a link to both runs, including their faults.
url-comparison-too-long = The link is { $length } characters long, and some chat apps truncate links longer than { $limit } characters. Send the link in a text file, which Conclave can also import.
url-switched-run = Switched to { $run }.

## Exercise and scene files

grade-file-trivial-goal = warning: { $file }: the goal is met without any faults, so every answer will pass
# Fills the gap in an "unknown ..." error.
grade-file-fault-or-setting = fault or setting
grade-file-missing-goal = needs a "goal", such as "two leaders"
grade-file-quiet-goal = "quiet" can be used only in scripts; a goal must be an outcome, such as "two leaders"
grade-file-mixed-operators = can't mix "and" with "or"; write a list of goals and use "or" within each goal
grade-file-bad-comparison = must compare a summary field with a value, such as "lost_writes >= 1"
grade-file-unknown-goal = { $error }; exercises also accept these goals: { $goals }
grade-file-unknown-field = "{ $field }" is not a field in the run summary
grade-file-until-too-long = can be at most one hour
scenes-file-newer = was saved by a newer version of Conclave; reload the page or update the CLI, then try again
scenes-file-missing-scenes = needs a "scenes" list
scenes-file-missing-run = needs a "run" field with a link or a scenario
scenes-file-too-many = has more than { $limit } scenes; split it into several files
scenes-file-text-too-long = is longer than { $limit } characters
grade-two-runs = This link compares two runs, but an answer must be a single run.
scenes-two-runs = This link compares two runs, but a scene can show only one.

## Importing the wrong kind of file

files-not-unicode = isn't readable as Unicode text; save the file with UTF-8 encoding

## Errors of an embed. Command and parameter names are not translated.

embed-speed-in-trace = setSpeed is not available for traces, which fast-forward through idle periods automatically.
embed-traces-only = this frame shows a trace, so it can load only traces.

## Experiment results (CSV)

error-results-empty = the file contains no rows
error-results-not-unicode = this isn't readable as Unicode text; save the rows as "CSV UTF-8"
error-results-columns = the row does not match this experiment; expected the columns { $header }
error-results-order = expected the row for seed { $seed }, { $case }
error-results-value = "{ $value }" is not a valid seed or measurement; expected a whole number without thousands separators
error-results-incomplete = some rows for the last seed are missing
