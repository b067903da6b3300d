### The editor for custom algorithms.

## The code panel

code-title = Your algorithm
code-label = JavaScript code that every node runs
code-keys = Ctrl+Enter runs the code and Ctrl+F searches it (Cmd on a Mac). Tab indents while you edit. To leave the editor, press Escape and then Tab.
code-editor-failed = The editor failed to load.
code-editor-retry = Try again
code-run = Run
code-run-tooltip = Restart the run with this code (Ctrl+Enter)
code-open = Open file
code-open-tooltip = Open a .js file
code-download = Download
code-reset = Reset
code-reset-tooltip = Restore the code that this draft started with
code-replaced = Code replaced. Press Ctrl+Z in the editor to undo.
code-status-running = This code is running
code-status-edited = This code isn't running yet
code-restarted = Restarted the run with this code.
code-not-saved = This browser can't save your draft. Download it before you leave the page.
code-other-versions =
    { $count ->
        [one] There is another version of this code, from an earlier edit, another tab or an import.
       *[other] There are { $count } other versions of this code, from earlier edits, other tabs or imports.
    }
code-switch-version = Switch version
code-discard-version = Discard the version shown
code-opened = This code came from a link or file. You're editing a separate copy.
code-open-own = Open my draft
code-replace-own = Replace my draft with this code
code-go-to-line = Go to line { $line }
code-runtime-error = { $node } failed at { $time } ms. { $text }

## Handler calls

code-call = { $node }: { $handler }
code-call-timer = { $node }: { $handler }, { $timer }
code-call-message = { $node }: { $handler }, { $message } from { $sender }
code-call-lines = Lines that changed state or sent messages: { $lines }
code-call-no-effect = The handler changed nothing and sent nothing.
code-call-playing = Pause or step to see which lines had an effect.
code-call-edited = Run this code to see which lines have an effect.
code-call-none = No handler call to show.
code-call-previous = Previous handler call
code-call-next = Next handler call
code-call-not-found = No other handler call was found near this point in the run.

## Consent

code-consent-title = This simulation contains code
code-consent-text = Every node will run the JavaScript below. It runs in a sandbox with no access to the network, your files or this page, but it can slow down this tab.
code-consent-run = Run this code
code-consent-cancel = Cancel
code-consent-declined = The code was not run.

## API reference

code-api = API reference
code-api-messages = The message types, each drawn as "ask", "vote", "beat", "reply" or "order".
code-api-timers = The timer names. The stage draws "election" as a ring.
code-api-on-start = Called at startup and after every restart.
code-api-on-message = Called when a message arrives. Messages can be lost, duplicated or reordered.
code-api-on-timer = Called when a timer fires.
code-api-status = Returns an object with role ("follower", "candidate" or "leader") and optionally term, leader, votedFor and votes.
code-api-id = This node's ID, starting at 1.
code-api-size = The number of nodes.
code-api-peers = The IDs of the other nodes.
code-api-disk = State that survives a crash. It is written before the handler's messages are sent.
code-api-memory = State that a crash erases.
code-api-send = Sends a message to one peer. Its type must be a key of messages.
code-api-broadcast = Sends a message to all peers.
code-api-set-timer = Starts or restarts a timer that fires once. With maxMs, the delay is random between ms and maxMs.
code-api-clear-timer = Stops a timer if it is running.
code-api-log = Adds a line to the events in Inspect.
code-api-state = Keep all state in node.disk or node.memory. Top-level variables, Date and Math.random are not available.

## CodeMirror's search and completion

code-search-find = Find
code-search-replace = Replace
code-search-replace-all = Replace all
code-search-next = Next
code-search-previous = Previous
code-search-all = All
code-search-case = Match case
code-search-regexp = Regular expression
code-search-word = Whole word
code-search-close = Close
code-completions = Completions
