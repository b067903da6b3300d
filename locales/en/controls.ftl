## Inspect menu

menu-events = Events
menu-settings = Settings
playback-step-by-step = Step by step

## Common buttons

controls-undo = Undo
controls-more = More

## Suggestions outside the Play page

controls-paused-before-write = Paused { $node } just before its next write.
hint-click = Click
hint-tap = Tap

## Playback

playback-play = Play
playback-next = Next
playback-previous-change = Previous change
playback-next-change = Next change
playback-working = Simulating…
playback-working-cancel = Cancel
playback-pause = Pause
playback-speed = Speed
playback-speed-tooltip = Simulation speed relative to real time
playback-controls = Playback controls
playback-step-back = Step back one event
playback-step-forward = Step forward one event
playback-simulated-time = Simulated time
playback-simulated-time-value = Simulated time: { $ms } ms
playback-ms-suffix = {" "}ms
playback-seek = Jump to a specific time
playback-seek-input = Time to jump to, in milliseconds
playback-fast-forward = Fast-forwarding { $factor }× while idle
playback-slowed = Slow motion
playback-speed-auto = Auto
playback-speed-auto-tooltip = Auto slows down during elections and your writes, and stops at key moments. Any other setting is a fixed speed relative to real time.

## Settings

settings-algorithm = Algorithm
settings-cluster = Cluster
settings-cluster-summary =
    { $nodes ->
        [one] { $algorithm }, { $nodes } node
       *[other] { $algorithm }, { $nodes } nodes
    }

## Side panels

panel-side = Side panel
# The tabs of the side panel. Each has room for about ten letters.
tab-fencing = Fencing
tab-pseudocode = Pseudocode
tab-log = Log
tab-inspect = Inspect
tab-result = Result
tab-report = Report
tab-input = Input
panel-close = Close the { $panel } panel

## Screen reader announcements

announce-playing = Playing at { $speed }.
announce-speed-multiple =
    { $factor ->
        [1] real-time speed
       *[other] { $factor } times real-time speed
    }
announce-speed-fraction = { $numerator }/{ $denominator } of real-time speed
# $action is in the past tense: "crashed N1".
announce-user-action = You { $action }.
announce-live = Back at the latest point in the run.
announce-undone = Action undone.
announce-redone = Action redone.

## Notices

notice-run-branched = Acting after a rewind started a new run. The original is under More, as { $name }.
notice-full-screen-blocked = The browser blocked full-screen mode.
# Completes "using ..." after an invalid speed in a URL.
notice-default-speed = the default speed
# Included in a crash report.
notice-crash-context = algorithm { $algorithm }, { $nodes } nodes, seed { $seed }, preset { $preset }, at { $ms } ms
notice-run-ends-early = warning: the run ends at { $end }, but the script has an action at { $last }; use --until to run longer

## Faults and actions

faults-toolbar = Faults and actions
faults-partition = Partition
faults-split-vote = Split the vote
faults-no-candidates = No node can start an election right now.
faults-select-node-first = Select a node first.
# A button that has no node to act on. $verb is its label, such as Crash or Pause.
faults-on-node = { $verb } node
faults-links = Links…
faults-undo = Undo: { $action }
faults-undo-several = Undo: the last { $count } actions
faults-undo-text-edit = Undo the text edit
gesture-no-effect = That changes no link in this run.

## Import and export

files-drop = Drop the file to import it
files-more-errors =
    { $count ->
        [one] There is { $count } more problem.
       *[other] There are { $count } more problems.
    }
files-source-left =
    { $actions ->
        [0] This new run starts without your scenario file. The browser's Back button returns to it.
       *[other] This new run starts without your scenario file and your actions. The browser's Back button returns to them.
    }
files-dismiss = Dismiss

## Runs in this session

# $label is A, B, ... Z, A2, B2, ...
files-run-default-name = Run { $label }

## Embedded player

embed-open-in-conclave = Open in Conclave
embed-full-screen = Full screen
embed-skipping-idle-time = Skipping idle time

## Timeline labels and markers

timeline-overview = Run overview
timeline-zoom = Timeline zoom
timeline-zoom-out = Zoom out
timeline-zoom-out-hint = Zoom out (minus key or scroll wheel)
timeline-zoom-in = Zoom in
timeline-zoom-in-hint = Zoom in (plus key or scroll wheel)
timeline-position = Playback position
timeline-position-long = Timeline: playback position
timeline-position-value = { $milliseconds } milliseconds. { $headline }
timeline-lane-service = Service
timeline-lane-store = Store
timeline-lane-clients = Clients
timeline-read = read
timeline-read-value = read { $value }
timeline-marker-action = Action
# $action is a past-tense phrase, such as "crashed N1".
timeline-marker-your-action = You { $action }
timeline-marker-elected = { $node } elected
timeline-marker-more = { $label } (and { $count } more)
timeline-marker-candidate = { $node } starts election
timeline-marker-proposer = { $node } sends Prepare
timeline-marker-decision = Value chosen
timeline-marker-steps-down = { $node } steps down
timeline-marker-pauses = { $node } pauses
timeline-marker-rejects = { $node } rejects
timeline-marker-committed = Committed { $number }
timeline-marker-write-rejected = Write rejected
timeline-marker-outcome-unknown = Outcome unknown
timeline-marker-corruption = Corruption
timeline-marker-write-lost = Write lost
timeline-marker-violation = Violation
