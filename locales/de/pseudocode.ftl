# The pseudocode panel. The listings and their values are code, and stay in English.

pseudocode-title = Pseudocode: { $algorithm }
pseudocode-node = Angezeigter Knoten
pseudocode-follow = Der Wahl folgen
pseudocode-following = { $node } hat zuletzt entschieden, bei { $time } ms.
pseudocode-decided = Die letzte Entscheidung von { $node } fiel bei { $time } ms.
pseudocode-decided-down = { $node } ist ausgefallen. Letzte Entscheidung bei { $time } ms.
pseudocode-decided-paused = { $node } ist pausiert. Letzte Entscheidung bei { $time } ms.
pseudocode-undecided = { $node } hat in letzter Zeit nichts zur Wahl entschieden.
pseudocode-waiting = Kein Knoten hat in letzter Zeit etwas zur Wahl entschieden.
pseudocode-routine = Danach hat { $node } Zeile { $line } ausgeführt.
pseudocode-routine-values = Danach hat { $node } Zeile { $line } ausgeführt: { $values }
pseudocode-hint = Ein Klick auf eine Zeile springt zu ihrer nächsten Ausführung.
pseudocode-hint-switches = Ein Klick auf eine Zeile springt zu ihrer nächsten Ausführung. Der Schalter deaktiviert ihre Regel.
pseudocode-line-rules = Regeln: { $rules }
pseudocode-disabled = Deaktiviert. { $effect }
pseudocode-find-counterexample = Gegenbeispiel finden
pseudocode-before-rule-change = { $decision } Das war vor der Regeländerung.
pseudocode-switch = Regel in Zeile { $line }: { $purpose }
pseudocode-found = { $node } hat Zeile { $line } bei { $time } ms ausgeführt.
pseudocode-not-found = Kein Knoten führt Zeile { $line } in den nächsten { $duration } aus. Ein Fehler, etwa ein Absturz, kann das ändern.
pseudocode-not-found-node = { $node } führt Zeile { $line } in den nächsten { $duration } nicht aus. Ein anderer Knoten oder ein Fehler kann dazu führen.
pseudocode-not-found-disabled = Zeile { $line } wird nicht ausgeführt, weil ihre Regel deaktiviert ist.
