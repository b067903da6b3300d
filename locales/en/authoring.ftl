## The Figure tab of the Share dialog

authoring-intro = A figure is a small animation for your own page. It replays this run, including the faults that you injected, with your captions.
authoring-needs-play = You can write a figure on the Play page. Open this run there, and then choose Share > Figure.
authoring-open-in-play = Open in Play
authoring-until = The figure ends at { $time }, because the file's "until" says so. It leaves out later captions and actions.
authoring-more = To rename nodes or change the faults:
authoring-edit-as-text = Edit as text

## Gallery

authoring-gallery = Start from an example
authoring-gallery-hint = An example replaces the current run. Your browser's Back button restores it.
authoring-gallery-failed = The examples failed to load. Check your connection and try again.

## Moving through the run

authoring-time = { $ms } ms
authoring-moment = Moment in the run
authoring-previous = Previous event
authoring-next = Next event
authoring-play = Play from start

## Captions

authoring-captions = Captions
authoring-step-captions = The figure shows your steps one by one, each with its own caption.
authoring-captions-hint = Move to a moment with the slider, and describe what happens. Each caption stays until the next one.
authoring-placeholders-hint = The run fills in { $placeholders }.
authoring-caption-new = New caption at { $time }
authoring-caption-placeholder = What happens here?
authoring-caption-add = Add
authoring-caption-added = Added a caption at { $time }.
authoring-caption-empty = Type the caption first.
authoring-caption-exists = There is already a caption at { $time }. Edit it below, or move to another moment.
authoring-caption-at = Caption at { $time }
authoring-caption-go = Go to { $time }
authoring-caption-delete = Delete the caption at { $time }
authoring-caption-restore = Restore the deleted caption
authoring-caption-deleted = Deleted the caption.
authoring-caption-cleared = No caption from here on
# Replaces the time of a caption that never appears in this run.
authoring-caption-never = Never

## Layers

authoring-layers = Layers
authoring-layer-roles = Roles
authoring-layer-terms = Terms
authoring-layer-timers = Timers
authoring-layer-votes = Votes
authoring-layer-messages = Messages
authoring-layer-store = Store
authoring-layer-tokens = Fencing tokens
authoring-layer-log = Logs
authoring-layer-service = Service
authoring-layer-values = Client and values

## The figure's button

authoring-button = Button for the reader
authoring-button-action = Action
authoring-button-target = Target
authoring-button-none = No button
authoring-button-from-file = As in the scenario file
authoring-button-label = Label
authoring-button-caption = Caption after a press
authoring-button-next-caption = Next caption
# The default label. $action is one of the actions below, and $target is a name or one of the targets below.
authoring-button-default = { $action } { $target }
authoring-action-crash = Crash
authoring-action-restart = Restart
authoring-action-pause = Pause
authoring-action-resume = Resume
authoring-action-isolate = Isolate
authoring-action-rejoin = Reconnect
authoring-action-heal = Heal the network
authoring-target-leader = the leader
authoring-target-follower = a follower

## Output

authoring-output = Put it on your page
authoring-format-code-block = Code block
authoring-format-html = HTML
authoring-code-block-hint = Paste this into Markdown on a site that uses Conclave's plugin, such as one built with Docusaurus, MkDocs or mdBook.
authoring-host-script = Host the script myself
authoring-download-script = Download embed.js
authoring-host-script-hint = Paste this into your page, and put embed.js in the same directory.
authoring-html-hint = Paste this into any HTML page, or into Markdown that allows HTML. It includes a still image for readers without JavaScript.
