# The pseudocode panel. The listings and their values are code, and stay in English.

pseudocode-title = { $algorithm } pseudocode
pseudocode-node = Node to show
pseudocode-follow = Follow the election
pseudocode-following = { $node } made the latest decision, at { $time } ms.
pseudocode-decided = { $node } made its last decision at { $time } ms.
pseudocode-decided-down = { $node } is down. It made its last decision at { $time } ms.
pseudocode-decided-paused = { $node } is paused. It made its last decision at { $time } ms.
pseudocode-undecided = { $node } has made no recent election decision.
pseudocode-waiting = No node has made a recent election decision.
pseudocode-routine = { $node } then ran line { $line }.
pseudocode-routine-values = { $node } then ran line { $line }: { $values }
pseudocode-hint = Click a line to run to it.
pseudocode-hint-switches = Click a line to run to it. Use its switch to disable the rule.
pseudocode-line-rules = Rules: { $rules }
pseudocode-disabled = Disabled. { $effect }
pseudocode-find-counterexample = Find a counterexample
pseudocode-before-rule-change = { $decision } That was before the rules changed.
pseudocode-switch = Rule on line { $line }: { $purpose }
pseudocode-found = { $node } ran line { $line } at { $time } ms.
pseudocode-not-found = No node runs line { $line } in the next { $duration }. A fault, such as a crash, may change that.
pseudocode-not-found-node = { $node } doesn't run line { $line } in the next { $duration }. Try another node, or inject a fault.
pseudocode-not-found-disabled = Line { $line } doesn't run, because its rule is disabled.
