### Text that is needed before the WebAssembly module runs, or without it. scripts/site.mjs writes these messages into
### index.html and the scripts in src/js/ and assets/, wherever {{id}} appears, and into the static pages.

# The language's name for itself, shown in the language menu.
page-language-name = English
page-title = Conclave: leader election, simulated
page-description = An interactive leader election simulator. Crash nodes and partition the network to see re-election, split brain and fencing in Raft, Paxos, Zab and five other algorithms.
page-loading = Loading the simulator
# Shown if the user presses something while the recorded opening plays.
page-press-received = One moment, the simulator is still loading.
# Shown once the simulator has loaded. $buttons lists their labels.
page-press-skipped = Skipped, because your earlier action changed the page: { $buttons }
page-press-picture = your gesture in the picture
page-noscript = Conclave runs in your browser and needs JavaScript and WebAssembly.
page-noscript-guide = You can read the guide to leader election without them.

## Startup errors

page-wasm-blocked = The simulator could not start because this browser blocks WebAssembly.
page-start-crashed = The simulator could not start because of an internal error. Reload the page to try again.
page-download-failed = The simulator could not start because a download failed.
page-retry = Retry

## Crash report

page-crash-title = Conclave stopped because of an internal error at { $at } ms
page-crash-explanation = The report includes a link to your run, so nothing is lost. If you go back, your actions are kept. If you reset, the run restarts without them.
page-crash-report = Report
page-crash-copy = Copy report
page-crash-copied = Copied
page-crash-selected = Selected. Press Ctrl+C to copy.
page-crash-go-back = Go back ten seconds
page-crash-reset = Reset

## The <leader-election> element

page-embed-show = Show the simulation
page-embed-title = Leader election simulation
page-embed-simulator = Simulator
page-embed-failed = The simulation could not be loaded.
page-embed-no-scenario = The element has no scenario. Set its src, scenario, link or algorithm attribute, or put a <pre> with the scenario inside it. In Markdown, wrap the element in a <div> without blank lines, or Markdown moves the <pre> out of it.
page-embed-invalid-link = The link attribute is not the URL of a Conclave run.
page-embed-invalid-site = The site attribute must be an HTTP or HTTPS URL: { $site }
page-embed-no-app = The web app was not found at { $site }. Check the site attribute or the conclave-site meta tag, or copy the app there with "conclave copy".
page-embed-no-answer = The player at { $site } has not started yet. If the connection is working, check that the web app is at this URL.
page-embed-script-only = This needs the live player, but only embed.js was copied to this site. Copy the whole web app with "conclave copy", or set the site attribute to its URL.
page-embed-newer-recording = The recording is from a newer release of Conclave, so the live figure is loaded. Update embed.js.
page-embed-damaged-recording = The recording attribute is damaged, or this browser can't read it, so the live figure is loaded.
page-embed-other-range = The start or stop attribute differs from the recording, so the live figure is loaded. Generate the HTML again with that option.
page-embed-other-language = The recording is not in the page's language, so the live figure is loaded. Generate the HTML again with the option lang={ $language }.
page-embed-missing-file = The request for { $file } failed with HTTP status { $status }.
page-embed-html-file = The server answered { $file } with an HTML page. Check the file's path.
page-embed-encoding = Save { $file } with UTF-8 encoding.
page-embed-unreachable = { $file } could not be downloaded. Check the connection, the page's connect-src policy and, for a file from another origin, its CORS headers.
# These two follow an attribute, as in: height="tall" is not valid.
page-embed-invalid-height = is not valid. Use auto, a number of pixels, or a length in px, em, rem or vh.
page-embed-invalid-load = is not valid. Use click, or remove the attribute.

## The static reference pages (scripts/pages)

page-reference-title = Leader election reference
page-reference-about = Look up an algorithm, a real system, an incident, an interview question or a term.
page-algorithms-title = Leader election algorithms
page-algorithms-about = How Raft, Paxos, Zab, Bully, leases and others choose a leader, step by step and rule by rule.
page-algorithm-steps = Step by step
page-algorithm-play = Crash nodes and partition the network yourself
page-algorithm-rules = Rules
page-algorithm-lessons = More lessons
page-incidents-about = Start from the symptom, and find out what to check and which settings to change.
page-questions-title = Interview questions on leader election
page-questions-about = Each question has a model answer, a simulated run, follow-up questions and sources.
page-glossary-title = Leader election glossary
page-cheat-sheet-about = The trade-offs between leader election algorithms, the numbers to know and the common misconceptions.
page-cheat-sheet-open = Open the one-page version for printing
page-open-simulation = Play this run in the simulator
