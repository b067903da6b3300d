### Most messages in this file follow a file name, line number or field path, as in "nodes: must be from 1 to 9".

## JSON and YAML syntax

error-input-empty = the input is empty
error-input-too-large = is too large; the limit is { $megabytes } MB
error-nested-too-deep = values are nested more than { $limit } levels deep
error-trailing-content = unexpected content after the end of the document; a file can contain only one document
error-missing-braces = comma-separated fields must be enclosed in braces, as in {"{"} "algorithm": "raft" {"}"}
error-expected-value = expected a value, found { $found }
error-expected-list-separator = expected ',' or ']' in a list, found { $found }
error-expected-field-name = expected a field name, found { $found }
error-expected-colon = expected ':' after the field name, found { $found }
error-expected-field-value = expected ':' and a value after "{ $name }"
error-missing-comma = expected a comma before { $found }; if this text is part of a string, put the string in quotes
# These two are inserted as $found above.
error-found-end = the end of the input
error-found-control-character = a control character (U+{ $code })
error-unclosed-bracket = the { $bracket } opened here is never closed
error-unclosed-bracket-or-comma = a closing bracket or a comma is missing before this point
error-unterminated-string = the string is missing its closing quote
error-incomplete-escape = incomplete escape sequence; write \\ for a literal backslash
error-invalid-escape = \{ $character } is not a valid escape sequence
error-short-unicode-escape = \u must be followed by four hexadecimal digits
error-unpaired-surrogate = the \u escape is an unpaired surrogate
error-duplicate-field = duplicate field "{ $name }"
error-yaml-comment = YAML comments start with #; if // is part of a string, put the string in quotes
error-yaml-merge-key = the merge key << takes an object or a list of objects, as in <<: *name
error-yaml-alias-size = aliases expand to more than { $megabytes } MB of text
error-yaml-trailing-comma = trailing commas are allowed only inside brackets; remove the comma, or put the string in quotes
error-yaml-tabs = use spaces for indentation, not tabs
error-yaml-colon-space = add a space after the colon, as in "nodes: 5"
error-yaml-colon-in-string = unexpected colon; quote strings that contain ": ", and put each field on its own line, aligned with its siblings
error-yaml-field-name = field names must be strings
error-yaml-special-characters = the string contains special characters; put the whole string in quotes
error-yaml-indentation = the indentation does not match the surrounding lines
error-yaml-unknown-anchor = unknown alias; define the anchor &name before using *name
error-yaml-recursive-alias = an alias cannot refer to the value that contains it
error-yaml-alias-limit = aliases (*name) expand to more than { $limit } values
error-yaml-invalid = is not valid YAML; check the quotes and indentation

## Value types, inserted as $found below

error-type-boolean = a boolean
error-type-number = a number
error-type-string = a string
error-type-list = a list
error-type-object = an object

## Wrong type or value

error-must-be = must be { $expected }
error-expected-object = must be an object
error-expected-object-found = must be an object, not { $found }
error-expected-object-example = must be an object such as {"{"} { $example } {"}"}, not { $found }
error-expected-list-found = must be a list, not { $found }
error-expected-string-found = must be a string, not { $found }
error-quote-number = must be a string, not a number; write "{ $number }" in quotes
error-expected-boolean-found = must be true or false, not { $found }
error-boolean-spelling = must be true or false; write { $expected } instead of "{ $written }"
error-value-spelling = write "{ $expected }" instead of "{ $written }"
error-expected-integer = must be an integer { $range }
# These two are inserted as $range above.
error-range-minimum = greater than or equal to { $min }
error-range-between = from { $min } to { $max }
error-nonzero-too-short = must be 0s or at least { $min }
error-out-of-bounds = must be between { $min } and { $max }
error-out-of-range = is out of range
error-empty = must not be empty
error-specified-twice = is specified more than once
error-conflicting-fields = specify either { $fields }, not both
error-or = or

## Durations, probabilities and rates

error-expected-duration = must be a duration such as "150ms"; valid units are us, ms, s, min and h
error-expected-duration-found = must be a duration such as "150ms", not { $found }
error-duration-precision = must be a duration in whole microseconds, such as "150ms" or "1.075s"
error-duration-unit = the duration needs a unit, as in "{ $number }ms"
error-duration-unit-choice = the duration needs a unit, as in "{ $number }ms" or "{ $number }s"
error-duration-too-long = exceeds the maximum length of a run ({ $limit })
error-expected-duration-range = must be a duration or a range such as ["150ms", "300ms"]
error-range-syntax = write the range as a list: ["{ $min }", "{ $max }"]
error-range-reversed = the second duration must not be shorter than the first
error-expected-probability = must be a probability from "0%" to "100%", in steps of 0.0001%
error-expected-probability-found = must be a probability such as "0.1%", not { $found }
error-expected-drift-rate = must be a drift rate from "-90%" to "900%"; parts per million are also accepted, as in "-300ppm"

## Unknown names

error-unknown-name = unknown { $kind } "{ $name }"; expected one of: { $known }
error-unknown-name-suggestion = unknown { $kind } "{ $name }"; did you mean "{ $suggestion }"?
# The error-kind-* messages are inserted as $kind above.
error-kind-action = action
error-kind-trigger = trigger
error-kind-value = value
error-kind-field = field
error-kind-layer = layer
error-kind-setting = setting
error-kind-rule = rule name
error-kind-message-type = message type
error-kind-algorithm = algorithm
error-kind-preset = preset
error-kind-node-or-role = node or role
error-field-renamed = unknown field "{ $name }"; use "{ $field }" instead
error-field-outside-settings = "{ $name }" is not a setting; use "{ $field }" at the same level as "settings"
error-setting-of-other-algorithm = "{ $name }" does not apply to this algorithm; the setting "{ $setting }" requires "algorithm": "{ $algorithm }"

## Algorithms, settings and rules

error-missing-algorithm = missing field "algorithm"; expected one of: { $algorithms }
error-code-missing = a custom algorithm needs its JavaScript in either "code" or "code_file"
error-code-twice = use either "code" or "code_file", not both
error-code-with-builtin = this field requires "algorithm": "custom"
error-code-settings = a custom algorithm has no settings; define timeouts in its code
error-code-file-unavailable = only the CLI commands run, check, link, search and export read "code_file"; put the JavaScript in "code" instead
error-code-too-long = the code is longer than the limit of { $kilobytes } KB
error-code-at-line = line { $line } of the code: { $message }
error-code-not-allowed = This run contains custom code, which is not enabled here.
error-code-needs-feature = Custom code requires the Cargo feature "custom" of the conclave crate.
error-code-unsupported = Custom code is not supported in comparisons, experiments, exercises or scenes.
error-algorithm-as-field = is not a field; write "algorithm": "{ $algorithm }"
error-system-not-simulated = Conclave does not simulate leader election in { $system }, but "conclave-cli log FILE" can analyze its logs
error-system-is-preset = to simulate "{ $name }", write "algorithm": "{ $algorithm }", "settings": {"{"} "preset": "{ $preset }" {"}"}
error-system-without-preset = Conclave has no preset for "{ $name }" and does not model its timeouts or extensions; the closest algorithm is "{ $algorithm }"
error-system-consul = write "settings": {"{"} "preset": "consul" {"}"} with "algorithm": "raft" to simulate Consul's servers, or with "algorithm": "lease" to simulate a Consul lock
error-system-kraft = KRaft's controller quorum is not simulated; to simulate a Kafka partition under one fixed controller, write "algorithm": "{ $algorithm }", "settings": {"{"} "preset": "{ $preset }" {"}"}
error-system-elasticsearch = the elections of Elasticsearch 7 and later are not simulated; to simulate the earlier Zen discovery, write "algorithm": "{ $algorithm }", "settings": {"{"} "preset": "{ $preset }" {"}"}
error-system-patroni = to simulate PostgreSQL managed by Patroni, write "algorithm": "{ $algorithm }", "settings": {"{"} "preset": "{ $preset }" {"}"}
error-raft-multiplier = "{ $name }" is not a setting; the Raft preset "hashicorp_raft" has multiplier 1 and "consul" has 5. For another value, scale "election_timeout", "heartbeat_timeout" and "leader_lease_timeout"
error-preset-needs-object = must be an object; to use a preset, write {"{"} "preset": "{ $preset }" {"}"}
error-expected-settings = must be an object such as {"{"} "pre_vote": true {"}"}
error-no-settings = must contain at least one setting
error-setting-not-per-node = cannot be set per node; remove "of"
error-run-length = the run length is set with the field until, as in until: 20s, or with --until on the command line
error-rules-cannot-be-disabled = rules cannot be disabled on this page; use "conclave-cli run" for this scenario
error-rule-of-other-algorithm = the rule "{ $name }" requires "algorithm": "{ $algorithm }"
error-stall-probability-missing = also requires "{ $field }", the fraction of writes that take this long

## Nodes, links and messages

error-target-unavailable = this scenario has no { $target }
# These three are inserted as $target above.
error-target-node = node { $number }
error-target-server = server { $number }
error-target-store = store
error-no-such-node = node { $number } does not exist
error-expected-node-number = "{ $name }" is not a node; use a node number such as "1"
error-expected-node-or-role = must be a node number or a role such as "leader", not { $found }
error-role-not-allowed = must be a specific node, not a role; write a node number such as 2
error-role-before-start = must list specific nodes, because roles are not assigned until the run starts
error-single-target = must be a single node or role; to target several nodes, add one entry for each, and give the later ones "wait": "0s"
error-too-many-links = the entries add up to more than { $limit } links
error-node-name-count = must list 1 to { $max } names
error-node-names-misplaced = takes only "store" and "service"; to name the nodes, list their names under "nodes"
error-name-empty = a name can't be empty
error-name-too-long = a name can have at most { $limit } characters
error-name-unprintable = a name can't contain control characters or line breaks, or start or end with a space
error-name-reserved = "{ $name }" already has a meaning in scenario files; choose another name
error-name-duplicate = the name "{ $name }" is already in use; names that differ only in case, spaces, _ or - count as the same
error-too-many-captions = exceeds the limit of { $limit } captions
error-caption-too-long = a caption can have at most { $limit } characters, but this one has { $length }; split it in two
error-label-too-long = a label can have at most { $limit } characters, but this one has { $length }
error-text-unprintable = a caption or a label can't contain control characters
error-text-needs-quotes = ends at its first comma; put the whole text in quotes
error-caption-misplaced = captions are entries of "script", such as "at": "1s", "caption": "The leader crashes."
error-expected-caption = must have a trigger and a caption, such as "after": "1s", "caption": "The leader is down."
error-expected-figure = must be an object with the optional fields "show", "button" and "choices"; write { "{}" } for the defaults
error-one-button = a figure can have only one "button"
error-button-label-missing = a button needs a "label", such as "Crash the leader"
error-button-action = a button needs one action, such as "crash": "leader"
error-button-trigger = a button acts when the reader presses it, so it can't have "at", "after" or "when"
error-button-both-captions = a button can have "caption" or "captions", but not both
error-button-and-choices = a figure can have a "button" or "choices", but not both
error-expected-choices = "choices" needs a list of "options", each with a "label" and the fields that it overrides
error-option-count = a figure's choices need { $min } to { $max } options, but there are { $count }
error-option-label-missing = an option needs a "label", followed by the fields that it overrides
error-option-label-repeated = two options have the label "{ $label }"
error-option-two-defaults = only one option can be the default
error-option-shared-field = an option can't override this field; move it to the top level
error-option-figure = an option can override only "show" in "figure"
error-in-option = in the option "{ $label }": { $message }
error-first-leader-not-a-node = must be one of the cluster's nodes
error-first-leader-seed = with seed { $seed }, { $winner } wins the first election, not { $node }; remove "seed", and "first_leader" picks one
error-first-leader-no-election = { $node } can't win, because this scenario never elects a leader
error-first-leader-down = { $node } can't win the first election, because it starts down
error-first-leader-loses = { $node } can't win the first election: { $seeds } seeds elected only { $winners }; { $advice }
error-first-leader-swap = swap { $node } and { $winner } in "nodes"
error-first-leader-use = choose { $winner } instead
error-first-leader-check-start = check whether "initial", "links" or the order of "nodes" favors another node
error-first-leader-options = no single seed makes this node win in every option; give the options their own "seed"
error-expected-regions = must list each region's nodes, such as "us-east": [1, 2]
error-region-empty = a region needs at least one node
error-region-member = a region can contain only nodes of this cluster and members of its service
error-region-without-nodes = only one region can have members of the service but no nodes
error-service-members = the service can have at most { $limit } members
error-ids-algorithm = only ring and bully elect the highest ID; remove this field or change the algorithm
error-ids-count = expected one ID for each node ({ $nodes }), but found { $count }
error-ids-duplicate = two nodes have the ID { $id }; each node needs its own
error-region-overlap = this node is already in the region "{ $region }"
error-region-not-allowed = "{ $name }" is a region, but this field takes a single node
error-no-such-region = an action targets a region that the scenario doesn't have
error-expected-distinct-nodes = must be a list of distinct nodes, such as [1, 4, 5]
error-expected-initial-state = must be an object such as {"{"} "1": {"{"} "down": true {"}"} {"}"}
error-link-missing-field = the link is missing "{ $field }"
error-link-same-ends = a link must connect two different nodes
error-nth-missing-field = selecting a message by "nth" also requires "{ $field }"
error-nth-extra-field = "nth" can be combined only with "from" and "to"

## Scripts

error-expected-script = must be a list such as [{"{"} "at": "2s", "crash": "leader" {"}"}], not { $found }
error-script-too-long = exceeds the limit of { $limit } entries
error-until-nested = is valid only at the top level of a file; move it there or remove it
error-until-zero = must be greater than zero
error-entry-missing-time = requires one of "at", "after", "wait" or "when"
error-entry-multiple-times = an entry can have only one of "at", "after", "wait" and "when"
error-entry-missing-at = missing field "at"
error-entry-out-of-order = is earlier than the previous entry; list entries in chronological order
error-entry-missing-action = has a trigger, but nothing happens then; add a "caption", or an action such as "crash": "leader"
error-entry-multiple-actions = an entry can have only one action; put "{ $first }" and "{ $second }" in separate entries
error-action-as-value = use the action as the field name, as in "{ $action }": 1
error-action-takes-true = must be written as "{ $action }": true
error-option-not-for-action = is not an option of "{ $action }"
error-action-duration = this action does not take a duration; end it with a later entry, such as {"{"} "after": "5s", "{ $action }": ... {"}"}
error-stray-value = is a value without a field name; enclose lists in [ ], and use a separate entry for each node that an action targets
error-no-repetition = scripts do not support repetition; add an entry for each occurrence
error-comment-field = is not a valid field; comments start with #
error-trigger-as-time = is a trigger, not a time; write "when": "{ $trigger }"
error-trigger-has-no-node = applies only to these triggers: { $triggers }
error-trigger-needs-nodes = expected a node, a region or a list of nodes
error-trigger-needs-kind = add the "kind" of message to wait for: { $kinds }
error-trigger-needs-leader = "{ $trigger }" needs a leader, and single-decree Paxos has none
error-trigger-needs-votes = "{ $trigger }" needs an algorithm whose nodes vote: raft, paxos or zab; use "elected"
error-trigger-needs-replicas = "{ $trigger }" needs followers that replicate data: raft, paxos (not single-decree), zab, kafka, or lease with the patroni preset
error-trigger-needs-isr = "{ $trigger }" needs in-sync replicas, which only kafka has
error-trigger-needs-app = "{ $trigger }" needs an app; add "app": true to the scenario
error-trigger-needs-log = "{ $trigger }" needs a cluster that takes a "request": raft, paxos, zab, kafka, or lease with the patroni preset
error-wait-too-late = timing the "wait" entries takes more than { $limit } simulation steps; use "after" or "at" from here on
error-wait-in-experiment = an experiment can't wait for captions; remove them, or use "after"
error-at-work-syntax = expected "at work" or a write count, as in "at work after 3 writes"
error-quiet-duration-missing = expected a duration, as in "quiet for 500ms"
error-quiet-duration-invalid = invalid duration after "quiet for": { $reason }
error-delay-missing = requires "by", the length of the delay
error-drift-rate-missing = "drift" requires a clock drift "rate", such as "+20%" or "-300ppm"
error-expected-resume-order = must be "inbox first", "timers first" or "either"
error-value-too-long = must be at most 8 bytes (8 ASCII characters)
error-partition-groups = requires at least two groups, such as [[1, 2], [3, 4, 5]]; to cut the leader off from all other nodes, use "isolate": "leader"
error-partition-member = must be a single node or role; list each node, or use "isolate": "leader" to cut the leader off from all other nodes
error-partition-duplicate = appears in the partition more than once
error-membership-unsupported = "{ $algorithm }" does not support membership changes; use one of these algorithms: { $supported }

## Experiments and exercises

error-expected-overrides = must be an object such as {"{"} "settings.heartbeat": "75ms" {"}"}
error-expected-axis-value = must be an integer, a duration such as "150ms" or a probability such as "1%"

## Scenarios that cannot be run

error-above-maximum = must be at most { $max }
error-not-below-limit = must be less than { $limit }
error-expected-non-negative = must be a non-negative integer
error-expected-list = must be a list
error-node-out-of-range = must be a node from 1 to { $max }
error-node-count = must be from 1 to { $max }
error-link-endpoints = must connect two different nodes that exist in this scenario
error-no-such-server = server { $number } does not exist
error-no-store = this scenario has no store
error-no-app = an app needs a cluster that takes writes: raft, paxos (not single-decree), zab, kafka, or lease with the patroni preset
error-app-or-work = a scenario can have "app" or "work", but not both
error-name-app-or-work = a scenario with "work" has a store instead of an app; use "store"
error-name-app-or-store = a scenario with an app has no store; remove this name
error-needs-proxy = only the patroni preset has a proxy with health checks
error-needs-kafka = only Kafka has a producer with "idempotence" and "metadata_max_age". Other algorithms deduplicate with "request_ids"
error-idempotence-needs-acks = idempotence needs acks=all. Turn on "acks_all" in "settings", or remove "idempotence"
error-too-many-attempts = with these retries, the app could make { $rate } attempts per second, and the limit is { $max }; raise the pace or the backoff, or lower the retries
error-needs-invoices = this setting needs "job: invoices"
error-needs-payments = this setting needs "job: payments" or "job: invoices"
error-needs-billing = this setting needs "job: invoices" or "provider: true"
error-no-such-preset = unknown preset "{ $name }"
error-no-such-setting = unknown setting key { $key }
error-script-changes-membership = contains a membership change, which this algorithm does not support
error-unknown-disabled-rules = disables rules that this version of Conclave does not recognize
error-algorithm-not-loaded = "{ $algorithm }" has not been loaded yet

## Initial state of a node

error-initial-terms = must list terms of 1 or greater in non-decreasing order
error-initial-epochs = must list epochs of 1 or greater in non-decreasing order
error-initial-raft-field = unknown field; a Raft node's disk holds "term", "vote", "log" and "snapshot"
error-initial-snapshot = must be the [index, term] of the snapshot's last entry, with an index of at most { $max }; the log starts after that entry
error-initial-controller-field = unknown field; the controller starts with an empty disk
error-initial-broker-field = unknown field; a broker accepts only "log"
error-initial-bully-field = unknown field "{ $name }"; a Bully node persists only "incarnation"
error-initial-lease-candidate-field = unknown field; only the lease service (S1) has persistent state
error-initial-lease-field = unknown field; the lease service accepts only "transitions"
error-initial-script-field = unknown field "{ $name }"; with custom code, set the initial state in onStart
error-initial-ring-field = unknown field "{ $name }"; ring nodes have no persistent state
error-initial-paxos-field = unknown field "{ $name }"; a Paxos node persists "promised", "accepted" and "used"
error-initial-slot-range = slot numbers must be from 1 to { $max }
error-initial-slot-number = "{ $name }" is not a slot number
error-initial-accepted-pair = an accepted proposal must be [ballot, value]
error-initial-accepted-entry = each entry must be [slot, ballot, value]
error-initial-ballot = a ballot must be [counter, node number]
error-initial-ballot-node = the second element of a ballot must be a node number
error-initial-value-too-long = a value must be at most 8 bytes
error-initial-zab-field = unknown field; a Zab node accepts "accepted_epoch", "current_epoch", "zxid", "log" and "in_snapshot"
error-initial-zxid-and-log = duplicates the node's history; specify either "zxid" or "log", not both
error-initial-zxid = must be [epoch, counter], with a counter of at most { $max }
error-initial-beyond-history = must be at most { $max }, the number of transactions in the node's history
error-initial-too-many-entries = must have at most { $max } entries
error-initial-transaction-order = must list transactions in ascending order
error-initial-zab-log = must contain epochs or [epoch, counter] pairs
error-initial-zookeeper-client-field = unknown field; clients have no persistent state, only settings such as "session_timeout". Servers (S1, S2, S3) accept "created", "zxid" and "epoch"
error-initial-zookeeper-server-field = unknown field; a server accepts "created", "zxid" and "epoch"

## Shared links

url-checksum-mismatch = This link has an invalid checksum, so it may have been truncated when it was copied.
url-too-long = This link is too long. A Conclave link holds at most { $limit } characters.
url-invalid-run = This link is intact, but the run it contains cannot be opened: { $reason }.
# Inserted as $reason above.
url-undecodable = the data does not describe a valid run
url-invalid-code = The custom code in this link doesn't load: { $reason }
url-missing-code = This URL contains no code. Use a share link, or a scenario file with "code" or "code_file".
url-newer-format = This link was created by a newer version of Conclave (format { $format }). This version supports format { $supported }.
# Follows an error about a link.
url-showing-default = Showing the default scenario instead.
url-seek-too-far = Reaching the requested time would take too long, so the simulation stopped early. A replay is limited to about a million steps, or fewer if the script is long.
url-older-engine = This link was created with an older simulation engine (revision { $created }; this is revision { $current }).
url-newer-engine = This link was created with a newer simulation engine (revision { $created }; this is revision { $current }).
url-history-mismatch = The replay does not match the history recorded in this link.
url-diverges-at-start = The run diverges from the original at the very beginning.
url-diverges-at = The run diverges from the original at { $ms } ms.
url-retired-settings =
    { $count ->
        [one] The setting { $names } no longer exists and was ignored.
       *[other] The settings { $names } no longer exist and were ignored.
    }
url-first-of-two = This link compares two runs, and only the first is shown here. Open the link on the Compare page to see both runs.
url-not-a-comparison = This link contains a single run, but a comparison needs two. Open the link on the Play page instead.

## URL parameters

url-unknown-page = There is no page named "{ $name }". Showing the Play page instead.
url-invalid-parameter = { $key }={ $value } is not valid
url-invalid-parameter-fallback = { $key }={ $value } is not valid; using { $fallback } instead.
# These three are inserted as $fallback above.
url-fallback-none = no value
url-fallback-question = the question's own setting
url-fallback-start = the start of the run
url-fallback-remaining = the remaining values
url-loop-needs-stop = loop=1 requires a stop parameter, which sets the time at which the run restarts.
url-invalid-seed-range = seeds={ $value } is not a valid seed range. Use a range such as 1..1000.
url-no-trial = The URL does not identify a run in this experiment.

## Importing the wrong kind of file

# The messages in this section follow a file name.
files-not-a-scenario = isn't a Conclave file; a minimal scenario is {"{"} "algorithm": "raft" {"}"}
files-is-experiment = is a lab experiment, not a scenario; run it with "conclave-cli lab"
files-is-exercise = is an exercise; grade answers with "conclave-cli grade", or run the scenario in its "base" field
files-is-scene-list = is a list of scenes for a class; open it in the web app under Learn > My scenes
files-is-scenario = is a scenario; run it with "conclave-cli run" or import it on the Play page
files-scenario-not-exercise = is a scenario, not an exercise; to create an exercise, put the scenario under "base" and add a "goal" such as "two leaders"
files-scenario-not-experiment = is a scenario, not an experiment; run it with "conclave-cli run", or use it as the "base" of an experiment
files-is-trainer-progress = contains saved Trainer progress, not a scenario; import it in the web app under Learn > Trainer
files-is-lesson = is a built-in lesson file, not a scenario; run its "run" or "base" section, or validate the file with "cargo test --test learn"

## Errors of an embed. Command and parameter names are not translated.

embed-command-not-string = The command must be a string.
embed-unknown-command = Unknown command "{ $name }".
embed-seek-invalid = seek requires "ms" (a number from 0 to 3600000) or "event" (an event number).
embed-speed-missing = setSpeed requires a "speed" value, such as 1/50.
embed-speed-unsupported = setSpeed: this speed is not supported.
embed-theme-invalid = setTheme requires "theme" to be auto, light or dark.
embed-load-missing = load requires "scenario" (the name of a built-in scenario), "link" (a URL) or "document" (the text of a scenario file).
embed-load-invalid-link = load: the URL is not a Conclave link.
embed-cannot-load = The simulation could not be loaded
embed-unknown-scenario = There is no built-in scenario named "{ $name }".
embed-no-run = No run has been loaded.
embed-figure-too-long = This figure is too long to pace, so it plays at a constant speed. Shorten it with start and stop.
embed-style-invalid = setStyle requires colors in the form #rrggbb, and a "font" that is a list of font families of at most { $limit } bytes.
embed-load-invalid-document = load: "document" must be a string of at most { $limit } bytes.
embed-load-needs-trace-element = load: only an element with a "trace" attribute can show a trace.
embed-load-failed = load: { $reason }
# The next two are inserted as $reason above.
embed-link-not-a-run = The link does not point to a single run.
