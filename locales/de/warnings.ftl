error-no-leader-elected = in den ersten { $time } wird kein Leader gewählt; prüfe die Timeouts, die Netzwerklatenz und welche Knoten ausgefallen sind
error-text-ends-at-hash = dieser Text endet nach "{ $kept }", weil # in YAML einen Kommentar einleitet; setze den ganzen Text in Anführungszeichen
error-action-never-runs = "{ $action }" und alle Einträge, die darauf warten, laufen nie, weil "{ $condition }" nie eintritt: { $cause }
error-action-no-effect = "{ $action }" hat bei { $time } keine Wirkung: { $cause }
error-action-before-caption = diese Aktion läuft bei { $time }, bevor die Bildunterschrift "{ $other }" bei { $caption_time } erscheint: { $cause }
error-after-until = dieser Eintrag kommt bei { $time }, aber "until" beendet den Ablauf bei { $until }; entferne "until" oder erhöhe es auf { $last }
error-caption-never-appears = diese Bildunterschrift erscheint nie, weil "{ $condition }" nie eintritt: { $cause }
error-caption-replaced = diese Bildunterschrift erscheint nie, weil "{ $other }" sie im selben Moment ({ $time }) ersetzt; fasse beide zusammen oder verzögere jenen Eintrag mit "after"
error-caption-wrong-first-leader = diese Bildunterschrift nennt { $named }, aber { $leader } gewinnt die erste Wahl; ergänze first_leader: { $named }
error-caption-wrong-leader = diese Bildunterschrift nennt { $named }, aber bei { $time } wird { $leader } gewählt; schreibe { $placeholder } für den Gewinner
error-caption-wrong-node = diese Bildunterschrift nennt { $named }, aber "{ $trigger }" bezieht sich hier auf { $node }; schreibe { $placeholder } für diesen Knoten
error-caption-wrong-term = diese Bildunterschrift nennt "{ $noun } { $named }", aber der neue Leader hat die Nummer { $actual }; schreibe { $placeholder } für die Nummer
error-caption-not-shown = diese Bildunterschrift sagt "{ $claim }", aber der Lauf zeigt das nicht, solange sie zu sehen ist ({ $from } bis { $to }); "check --captions" listet auf, was er zeigt
error-caption-too-early = diese Bildunterschrift sagt bei { $time } "{ $claim }", aber "{ $trigger }" tritt erst bei { $actual } ein; schreibe when: { $trigger }
error-values-without-writes = die Ebene "values" zeigt hier nichts; sie braucht einen "request" in raft, paxos (nicht Single-Decree), zab, kafka oder lease mit dem Preset patroni
error-values-with-app = die Schreibzugriffe einer "app" haben keine Werte; entferne "app" und sende jeden Wert mit einem "request" (names.app benennt dann den Client), oder entferne die Ebene "values"
error-name-needs-app = das Szenario hat keine App, die so heißen könnte; ergänze "app": true oder zeige mit der Ebene "values" einen Client
error-caption-overtakes = diese Bildunterschrift erscheint bei { $time }, also vor "{ $other }" darüber ({ $other_time }); verwende "after" oder vertausche beide
error-placeholder-unfilled = { $placeholder } hat bei { $time } keinen Wert: { $cause }
error-placeholder-misspelled = { $written } ist kein Platzhalter und bleibt Text; meintest du { $placeholder }?
error-placeholder-in-label = { $placeholder } bleibt hier Text, weil nur Bildunterschriften Platzhalter haben
error-cause-nobody-leads = zu dieser Zeit ist kein Leader bekannt; zeige die Bildunterschrift mit when: elected
error-cause-no-old-leader = bisher wurde kein Leader abgelöst, und keiner hat aufgehört zu führen; schreibe { $other } für den aktuellen
error-cause-no-terms = dieser Cluster hat keine Terms, Epochen oder Fencing-Tokens
error-caption-wrong-returner = { $target } führt sofort nach dem Neustart, also ist der alte Leader hier { $named }; schreibe stattdessen den Namen
error-caption-wrong-target = diese Bildunterschrift nennt { $named }, aber die Aktion trifft { $target }; nenne den Knoten in der Aktion oder setze "first_leader"
error-caption-wrong-paused-item = diese Bildunterschrift nennt "{ $item } { $named }", aber der Leader pausiert vor dem Schreibzugriff für Nummer { $actual }; nenne diese Nummer oder keine
error-caption-wrong-written-item = diese Bildunterschrift nennt "{ $item } { $named }", aber der veraltete Schreibzugriff betrifft Nummer { $actual }; nenne diese Nummer oder keine
# The error-cause-* messages are inserted as $cause above.
error-cause-never-true = die Bedingung ist von { $from } bis zum Ende der Prüfung bei { $to } falsch
error-cause-no-node = nur diese Auslöser beziehen sich auf einen Knoten: { $triggers }
error-cause-not-a-node = hier bezieht sich der Auslöser auf den Dienst oder den Speicher, nicht auf einen Knoten
error-cause-transition-passed = es geschieht zuletzt bei { $time } ({ $node }), aber dieser Eintrag wartet erst ab { $from }
error-cause-transition-elsewhere = nach { $from } geschieht es nur bei { $nodes }; wähle mit "node" den Knoten, auf den der Eintrag wartet
error-cause-no-work = die Leader schreiben nichts in den Speicher; ergänze work: { "{" } job: scheduler { "}" }
error-cause-no-invoices = kein Scheduler sendet Rechnungen; ergänze work: { "{" } job: invoices { "}" }
error-cause-fencing-off = der Speicher nimmt jeden Schreibzugriff an; setze store: { "{" } fencing: on { "}" } oder warte auf "store corrupted"
error-cause-fencing-on = der Speicher lehnt den veralteten Schreibzugriff ab; setze store: { "{" } fencing: off { "}" } oder warte auf "write rejected"
error-cause-no-tokens = die Schreibzugriffe tragen kein Fencing-Token; setze store: { "{" } fencing: on { "}" }
error-cause-still-paused = der alte Leader { $node } bleibt pausiert und sendet seinen Schreibzugriff nie; ergänze ein "resume"
error-cause-cut-from-store = der alte Leader { $node } ist auch vom Speicher getrennt; nimm "cut" oder "partition", die den Speicher aussparen
error-cause-only-one-leader = { $node } ist der einzige Leader in diesem Lauf, daher ist kein Schreibzugriff veraltet
error-cause-no-stale-write = kein Schreibzugriff eines alten Leaders kommt nach dem seines Nachfolgers an; pausiere den Leader mit "when": "at work" und setze ihn fort, nachdem der neue Leader geschrieben hat
error-cause-already-happened = das ist bis { $time } schon geschehen, und nur Schreibzugriffe nach dem vorigen Eintrag mit "at" oder "when" zählen; verschiebe diesen Eintrag nach oben
error-cause-never-a-leader = es wird nie ein Leader gewählt
error-cause-still-leader = die Bedingung wartet auf eine neue Wahl, und { $node } bleibt ab { $time } Leader
error-cause-elected-at-once = { $node } führt, sobald der Knoten startet; warte auf "followed" oder "steps down"
error-cause-diverged = { $node } ist vom Primary abgewichen und kann ihm ohne die Einstellung use_pg_rewind: true nicht folgen
error-cause-no-new-leader = nach { $time } wird kein neuer Leader gewählt; prüfe, ob genug Knoten laufen und verbunden sind
error-cause-action-too-soon = die nächste Aktion, "{ $action }", läuft vorher, bei { $time }, und verhindert das; { $advice }
error-cause-at-skips-captions = "at" beachtet die Einträge darüber nicht; nimm "wait" oder vertausche beide
error-cause-move-action = ohne diese Aktion erscheint die Bildunterschrift bei { $time }
error-cause-after-counts-from-action = das "after" einer Aktion zählt ab der vorigen Aktion ("{ $action }"), nicht ab einer Bildunterschrift; schreibe wait: { $value }
error-cause-after-counts-from-start = das "after" der ersten Aktion zählt ab dem Start, nicht ab einer Bildunterschrift; schreibe wait: { $value }
error-cause-when-skips-captions = das "when" einer Aktion beachtet die Bildunterschriften darüber nicht, und ihre Bedingung ist schon erfüllt; nimm stattdessen "wait"
error-cause-no-leader = dann gibt es keinen Leader; nimm "when": "elected" oder einen späteren Zeitpunkt, oder nenne einen Knoten
error-cause-unsupported = dieser Algorithmus unterstützt das nicht, oder das Ziel hat nichts zu tun
error-cause-crashed = { $node } ist abgestürzt, und nur ein pausierter Knoten lässt sich fortsetzen; nimm "restart"
error-cause-paused = { $node } ist pausiert, und nur ein abgestürzter Knoten lässt sich neu starten; nimm "resume"
error-cause-needs-action = "{ $condition }" tritt ohne diese oder eine spätere Aktion nicht ein, daher hilft keine Verzögerung; setze die Bildunterschrift unter die auslösende Aktion
error-cause-cut-from-service = { $cause }. { $service } ist für { $nodes } nicht erreichbar: Bei einer Partition gehört der Dienst zur ersten Gruppe, sofern er in keiner anderen steht
error-names-are-not-ids = die Zahlen in den Namen sind keine IDs, daher hat der letzte Knoten der Liste den höchsten Rang; ergänze ids: [{ $ids }], um sie als IDs zu verwenden
error-partition-leader-not-alone = nicht genannte Knoten gehören zur ersten Gruppe und bleiben daher mit dem Leader verbunden; um den Leader von allen anderen Knoten zu trennen, verwende "isolate": "leader"
error-partition-no-effect = hat keine Wirkung, weil nicht genannte Knoten zur ersten Gruppe gehören; um den Leader von allen anderen Knoten zu trennen, verwende "isolate": "leader"

## Wrong type or value

error-expected-pair = muss eine Liste mit zwei Werten sein
error-listed-twice = ist mehrfach aufgeführt
error-missing-field = das Feld "{ $field }" fehlt

## Unknown names

error-kind-stop-condition = Endbedingung
error-kind-formula = Formel
error-kind-choice = Option
error-kind-metric = Metrik
error-kind-goal = Ziel
error-kind-option = Option

## The options of a Markdown code block

error-option-invalid = ungültiger Wert "{ $value }"; möglich ist zum Beispiel: { $examples }
error-option-needs-value = braucht einen Wert, zum Beispiel: { $examples }
error-option-too-long = überschreitet die Grenze von { $limit } Zeichen
error-option-unclosed-quote = das schließende Anführungszeichen fehlt
error-option-start-after-stop = muss vor "stop" oder dem "until" des Szenarios liegen
error-option-needs-stop = braucht die Option "stop" oder das Feld "until" des Szenarios

## Algorithms, settings and rules

error-code-needs-cli = das npm-Paket kann keinen eigenen Code ausführen; verwende conclave-cli oder setze die Option "command" des Plugins auf "conclave-cli"

## Nodes, links and messages

error-no-choices = dieses Szenario hat keine "choices"
error-first-leader-in-experiment = ein Experiment probiert viele Seeds und kann daher den ersten Leader nicht festlegen
error-detection-timeout-range = dieser Timeout ist für { $algorithm } zu kurz oder zu lang
error-detection-timeout-conflict = die Einstellungen oder das Preset von { $algorithm } legen schon einen anderen Timeout fest; entferne eins von beiden
error-log-matching = { $first } und { $second } haben an Index { $index } beide einen Eintrag aus Term { $term }, unterscheiden sich aber an Index { $earlier } (Terms { $first_term } und { $second_term }); das verletzt Log Matching, daher kann Raft diese Logs nicht erzeugen
error-log-term-start = Term { $term } beginnt im Log von { $first } an Index { $first_index }, im Log von { $second } aber an Index { $second_index }; ein Term hat nur einen Leader, daher kann Raft diese Logs nicht erzeugen

## Scripts

error-split-vote-count = erwartet wird eine Anzahl wie in "split vote twice" oder "split vote 3 times"

## Experiments and exercises

error-missing-base = das Feld "base" (das auszuführende Szenario) fehlt
error-base-has-interventions = darf keine "interventions" enthalten; verschiebe Aktionen, die für jeden Lauf gelten, nach "script"
error-no-metrics = muss mindestens eine Metrik nennen
error-too-many-cases = überschreitet die Grenze von { $limit } Fällen
error-points-and-vary = gib entweder "points" oder "vary" an, nicht beides
error-expected-vary = muss ein Objekt wie {"{"} "nodes": [3, 5, 7] {"}"} sein
error-vary-single-parameter = kann nur einen Parameter variieren; verwende "points" für mehrere zugleich
error-since-without-script = muss "start" sein, weil das Szenario kein Skript hat
error-reference-missing = erfordert "points", "formula" oder "measured"
error-measurement-file-missing = erfordert "file", den Namen einer Datei mit gemessenen Zeiten

## Field paths

error-path-invalid = "{ $path }" ist kein gültiger Feldpfad; verwende einen Pfad wie "settings.heartbeat" oder "script[0].at"
error-path-not-object = "{ $name }" in "{ $path }" lässt sich nicht setzen, weil der übergeordnete Wert { $found } ist und kein Objekt
error-path-index-range = der Index in "{ $path }" liegt außerhalb einer Liste der Länge { $count }
error-path-not-list = "{ $path }" greift per Index auf einen Wert zu, der keine Liste ist
error-path-unclosed = in "{ $path }" fehlt eine schließende ]
error-path-index-invalid = der Index "{ $index }" in "{ $path }" ist keine Zahl
error-path-trailing = "{ $path }" enthält unerwartete Zeichen nach ]

## Shared links

url-over-limit = Der Link hätte { $length } Zeichen, die Grenze liegt aber bei { $limit }. Teile stattdessen eine Datei.
url-partition-too-large = In einem Link ist eine Netzwerkpartition auf { $limit } Gruppen mit je { $limit } Mitgliedern begrenzt. Teile stattdessen eine Datei.
error-replay-too-far = der Lauf erreicht die gewünschte Stelle nicht innerhalb der Grenze von 1.000.000 Simulationsschritten (bei einem langen Skript weniger); wähle eine frühere Stelle
error-replay-overloaded = der Lauf überschreitet die Grenze von 200.000 ausstehenden Nachrichten oder Timern; wähle eine frühere Stelle
picture-range-too-long = dieser Zeitraum enthält mehr als { $limit } { $items } und überschreitet damit die Grenze für diesen Export; wähle einen kürzeren Zeitraum, etwa von { $from } bis { $to }
picture-range-too-dense = schon die erste Millisekunde dieses Zeitraums enthält mehr als { $limit } { $items } und überschreitet damit die Grenze für diesen Export; wähle einen späteren Anfang
picture-limit-messages = Nachrichten
picture-limit-events = Ereignisse
picture-limit-rows = Zeilen
picture-caption = Bildunterschrift: { $caption }
picture-listed-partition = Partition: { $sides }
picture-listed-cut = Getrennte Verbindung zwischen { $ends }
picture-listed-cut-not-drawn = Getrennter Link zwischen { $ends } (nicht gezeichnet)
picture-listed-cut-off = Getrennte Links von { $name } zu { $nodes }
picture-repeats-omitted =
    { $count ->
        [one] 1 wiederholte Routinenachricht ist ausgeblendet.
       *[other] { $count } wiederholte Schreibzugriffe und andere Routinenachrichten sind ausgeblendet.
    }
picture-range-empty = das Ende des Zeitraums muss nach seinem Anfang liegen
url-web-app-only = Diese URL verweist auf keinen Lauf, der sich außerhalb der Web-App abspielen lässt.
url-copy-blocked = Der Browser hat den Zugriff auf die Zwischenablage blockiert. Kopiere den Link aus der Adressleiste.
url-page-copied = Der Link zu dieser Seite wurde kopiert.
url-page-copied-without-report = Der Link wurde kopiert, ohne deine Logs und den Bericht. Den Bericht teilst du mit „Bericht kopieren“.
url-page-copied-without-scenes = Der Link wurde kopiert, ohne deine Szenen. Die teilst du unter „Meine Szenen“.
url-page-copied-without-work = Der Link zu dieser Seite wurde kopiert, ohne deinen Fortschritt, deine Antworten und Änderungen.
url-comparison-copied = Der Link zu beiden Läufen samt ihren Fehlern wurde kopiert.
url-comparison-too-long = Der Link ist { $length } Zeichen lang, und manche Chat-Apps kürzen Links nach { $limit } Zeichen. Verschicke ihn in einer Textdatei, die Conclave ebenfalls importieren kann.
url-switched-run = Zu { $run } gewechselt.

## Exercise and scene files

grade-file-trivial-goal = Warnung: { $file }: Das Ziel wird ohne jeden Fehler erreicht, also erreicht es jede Antwort
# Fills the gap in an "unknown ..." error.
grade-file-fault-or-setting = Fehler oder Einstellung
grade-file-missing-goal = braucht ein "goal", zum Beispiel "two leaders"
grade-file-quiet-goal = "quiet" ist nur in Skripten erlaubt; ein Ziel muss ein Ergebnis sein, zum Beispiel "two leaders"
grade-file-mixed-operators = darf "and" und "or" nicht mischen; schreibe eine Liste von Zielen und verwende "or" innerhalb der einzelnen Ziele
grade-file-bad-comparison = muss ein Feld der Zusammenfassung mit einem Wert vergleichen, zum Beispiel "lost_writes >= 1"
grade-file-unknown-goal = { $error }; in Aufgaben sind außerdem diese Ziele möglich: { $goals }
grade-file-unknown-field = "{ $field }" bezieht sich auf kein Feld der Zusammenfassung des Laufs
grade-file-until-too-long = darf höchstens eine Stunde betragen
scenes-file-newer = wurde mit einer neueren Version von Conclave gespeichert; lade die Seite neu oder aktualisiere die CLI und versuche es erneut
scenes-file-missing-scenes = braucht eine Liste "scenes"
scenes-file-missing-run = braucht ein Feld "run" mit einem Link oder einem Szenario
scenes-file-too-many = hat mehr als { $limit } Szenen; verteile sie auf mehrere Dateien
scenes-file-text-too-long = ist länger als { $limit } Zeichen
grade-two-runs = Dieser Link vergleicht zwei Läufe, eine Antwort muss aber ein einzelner Lauf sein.
scenes-two-runs = Dieser Link vergleicht zwei Läufe, eine Szene kann aber nur einen zeigen.

## Importing the wrong kind of file

files-not-unicode = ist kein Unicode-Text; speichere die Datei mit der Kodierung UTF-8

## Errors of an embed. Command and parameter names are not translated.

embed-speed-in-trace = setSpeed ist für Traces nicht verfügbar. Leerlaufphasen werden dort automatisch vorgespult.
embed-traces-only = Dieser Frame zeigt einen Trace und kann nur andere Traces laden.

## Experiment results (CSV)

error-results-empty = die Datei enthält keine Zeilen
error-results-not-unicode = dies ist kein Unicode-Text; speichere die Zeilen als "CSV UTF-8"
error-results-columns = die Zeile passt nicht zu diesem Experiment; erwartet werden die Spalten { $header }
error-results-order = erwartet wird die Zeile für Seed { $seed }, { $case }
error-results-value = "{ $value }" ist kein gültiger Seed oder Messwert; erwartet wird eine ganze Zahl ohne Tausendertrennzeichen
error-results-incomplete = für den letzten Seed fehlen Zeilen
