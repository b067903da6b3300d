## Share dialog

share-title = Share or embed
share-tab-link = Link
share-tab-embed = Embed
share-tab-figure = Figure
share-tab-image = Image
share-copy = Copy
share-preview = Preview
share-base-url = Conclave URL
share-base-url-invalid = Enter a valid URL, such as https://docs.example/conclave/. Until then, the previous URL is used.
share-snippet-local = This code points to { $url }, a local address that your readers can't reach. Enter a public Conclave URL above.
share-base-url-local = This page is a local file, so its links won't work for other people. Enter the URL where Conclave is hosted.

## Link tab

share-link-hint = The link includes all your actions. The run opens at the point you choose, with playback paused.
share-link-file-hint = The link holds the run, but not the text of your scenario file. To pass that on with its comments, export it.
share-link-code-hint = The link contains the code that is running, without any edits that you haven't run yet.
share-start-at = Start at
share-start-now = Current time
share-start-beginning = Beginning
share-start-event = Event
share-event-number = Event number
share-link-length = { $count } characters
share-link-too-long = Some chat apps truncate links longer than 2,000 characters. To share a run this long, use Menu > Import or export.
share-offline-save = Save for offline use
share-offline-hint = Saves the simulator and this run as a single HTML file that works without a network connection. For a file with the lessons too, go to Learn > Plan a class.
share-offline-preparing = Preparing the file…
share-offline-saved = Saved
share-offline-failed = Part of the app failed to load

## Embed tab

share-stop-at = Stop at (ms)
share-stop-invalid = Enter a stop time, such as 1400 or 2.5s.
share-stop-too-early = The stop time must be after the start ({ $ms } ms), so the code leaves it out. Enter a later time, or change "Start at".
share-loop-needs-stop = Looping requires a stop time.
share-caption = Caption
share-size = Size
share-size-custom = Custom
share-width = Width in pixels
share-height = Height in pixels
share-controls = Controls
share-controls-full = Full
share-controls-minimal = Minimal
share-controls-none = None
share-theme = Theme
share-theme-auto = Auto
share-theme-light = Light
share-theme-dark = Dark
share-lock-faults = Disable fault injection
share-autoplay = Autoplay
share-loop = Loop
share-show-store = Show the store
share-show-status = Show the status line
share-show-pseudocode = Show the pseudocode
share-format = Format
share-format-custom-element = Custom element
share-markdown-hint = Use this code on sites that strip scripts. The code embeds an image that links to the run. Download the image from the Image tab and put it in the same folder as your Markdown file.
share-no-preview = The preview is unavailable because browsers block frames in local files. The embed code will work wherever Conclave is hosted.

## Image tab

share-image-type = Export type
share-image-still = Still image
share-image-animation = Animation
share-image-gif = GIF
share-image-sequence = Sequence diagram
share-image-space-time = Space-time diagram
share-image-transcript = Transcript
share-animation-hint = The animation needs no JavaScript, so it works in a README. Readers who turn on the reduced motion setting see a still image.
share-moment = Moment
share-press-button = Include a press of “{ $label }”
share-moment-key = Key moment
share-moment-current = Current moment
share-moment-latest = Latest events
share-moment-typed = Custom range
share-moment-failover = Failover to { $node } at { $ms } ms
share-moment-election = Election of { $node } at { $ms } ms
share-moment-undecided = Election without a winner at { $ms } ms
share-moment-write = Write of “{ $value }” at { $ms } ms
share-moment-store-write = { $node }'s write to the store at { $ms } ms
share-range = Time range (ms)
share-range-start = Start time in milliseconds
share-range-end = End time in milliseconds
share-range-invalid = Enter the start and end times in whole milliseconds.
share-image-desktop = Desktop
share-image-phone = Phone
share-save-svg = Save SVG
share-save-png = Save PNG
share-save-transcript = Save transcript
share-copy-mermaid = Copy as Mermaid
share-image-failed = Could not create the image: { $reason }.

## GIF export

share-gif-width = Width
share-gif-pixels = { $count } px
share-gif-hint = The GIF plays for { $seconds } s. It slows down for elections and pauses so that viewers can read each caption.
share-gif-shortened = The run is too long for one GIF, so the suggested time range covers only part of it.
share-gif-save = Save GIF
share-gif-cancel = Cancel
share-gif-progress = Creating the GIF…
share-gif-saved = Saved the GIF ({ $kilobytes } kB).
share-gif-canceled = Export canceled.
# These three are inserted into share-image-failed.
share-gif-too-long = this time range would play for more than { $seconds } seconds, which is the limit for a GIF; choose a shorter range
share-gif-too-many-events = this time range has more than { $limit } events, which is the limit for a GIF; choose a shorter range
share-gif-browser-failed = the browser blocked access to the canvas or ran out of memory
# These two appear next to the clock in the GIF.
share-gif-slow-motion = Slow motion
share-gif-fast-forward = Fast-forward

## Disabling rules

search-rules-intro = { $algorithm } relies on the rules below. Disable one to see what goes wrong without it.
# $effect is a sentence that describes the behavior without the rule.
search-rule-disabled = Disabled. { $effect }
search-disabled-count =
    { $count ->
        [0] All rules are enabled.
        [one] { $count } rule is disabled. The run is labeled as modified wherever it appears.
       *[other] { $count } rules are disabled. The run is labeled as modified wherever it appears.
    }

## Counterexample search

search-title = Find a counterexample
# $cluster is "Raft, 5 nodes". $modified is empty or describes the disabled rules.
search-intro = { $cluster }{ $modified }. The search tries many runs, each with different faults and a different seed.
search-goal = Search for
search-goal-violation = Safety violation
search-goal-two-writers = Two leaders writing
search-goal-lost-write = Loss of an acknowledged write
search-goal-split-votes = Two split votes
search-goal-leaderless = No leader for 5 seconds
search-goal-custom = Custom goal…
# The examples are input syntax and are not translated.
search-goal-custom-hint = Enter a goal, such as "leaderless for 8s", "split vote 3 times" or "two leaders"
search-faults-all = Faults to inject: all
search-faults-some = Faults to inject: custom
search-fault-crashes = Crashes and restarts
search-fault-partitions = Network partitions
search-fault-messages = Delayed, lost or duplicated messages
search-fault-timeouts = Early timeouts
search-fault-pauses = Process pauses
search-fault-disks = Slow disks
search-fault-drift = Clock drift
search-fault-transfers = Leadership transfers
search-start = Search
search-continue = Keep searching
search-stop = Stop
search-searching = Searching…
search-progress = Tried { $runs } runs in { $seconds } s
search-minimizing = Found a counterexample. Minimizing it…
search-not-found = No counterexample found in { $runs } runs ({ $seconds } s). Some rules protect availability rather than safety. To see what one of them prevents, disable only that rule under "Disable a rule".
search-impossible = That can't happen with this algorithm: { $reason }.
search-no-workers = The search is unavailable because the browser could not start a web worker. Use "conclave-cli search" instead.

## Counterexample walkthrough

# $goal is a search goal. $effects has one sentence for each disabled rule, describing the behavior without it.
search-result-title =
    { $count ->
        [one] { $goal } with one rule disabled. { $effects }
       *[other] { $goal } with { $count } rules disabled. { $effects }
    }
search-close-result = Close the counterexample
search-next-step = Next step
search-replay = Replay
search-curve-legend = For each point in time, the curve shows how likely the run is to end this way if no more faults are injected.
search-avoidable-until = This outcome was still avoidable until { $ms } ms.
search-unavoidable = This outcome was unavoidable from the start.
search-similar-events =
    { $count ->
        [one] { $event } ({ $count } similar event omitted.)
       *[other] { $event } ({ $count } similar events omitted.)
    }

## Search on the command line

search-cli-progress = Searching: { $rounds } rounds in { $time }.
search-cli-found = Found a counterexample in round { $round } after { $time }. Minimization reduced the number of script entries from { $before } to { $after }. The goal is reached at { $ms } ms.
search-cli-not-found = No counterexample found in { $rounds } rounds ({ $time }).
search-cli-goal-required = error: a built-in algorithm needs a goal, such as --for violation, or --example
search-cli-code-only = note: without --for, the search uses only the scenario's code and chooses its own cluster sizes, network and faults
search-cli-code-found = Found a counterexample in run { $runs }.
search-cli-code-not-found = No violation found in { $runs } runs with 3 and 5 nodes.
search-cli-code-out-of-time = No violation found in { $runs } runs with 3 and 5 nodes. The time limit ended the search early; use --budget to raise it.
search-cli-lines-omitted =
    { $count ->
        [one] ({ $count } earlier line omitted.)
       *[other] ({ $count } earlier lines omitted.)
    }
# Follows a file name.
search-cli-mismatch = this run does not match the search options; check the goal, the algorithm and the disabled rules
search-cli-shortest = { $found } of { $total } searches found a counterexample. This one is the shortest.
search-cli-none =
    { $total ->
        [one] The search found no counterexample.
       *[other] None of the { $total } searches found a counterexample.
    }

## Recorded figures

# The tag of this catalog's language, which a recording stores.
figure-language = en
figure-position = Position
# Follows the caption that belongs to the still image.
figure-pictured = (pictured)
figure-open = Open in the simulator
figure-too-long = the story plays for more than { $minutes } minutes; shorten the script, or end it sooner with "until"
figure-too-busy = the story has too many messages; shorten the script, use fewer nodes, or end it sooner with "until"
figure-too-large = the recording exceeds { $limit } KiB; shorten the script, show fewer layers, or end it sooner with "until"
figure-becomes-still = this figure can't be recorded, so a site without the live player shows a still with its captions: { $reason }
figure-becomes-live = this figure can't be recorded, so the page loads the much larger live figure: { $reason }. The option "live" hides this warning
figure-has-no-button = --press needs a figure with a button
figure-button-left-out = the export leaves out the button "{ $label }"; add --press to show what it does
notice-long-run = this run takes about { $millions } million simulation steps, so its report may take minutes; use --until to stop sooner
figure-button-no-effect = the button has no effect at { $ms } ms, where the figure waits for it ({ $reason }); use "until" to move that point
figure-live-choices = the live figure shows only the default option of "choices". To offer all options, remove the block options "live", "speed", "load" and "lang"
