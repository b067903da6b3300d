### Most messages in this file follow a file name, line number or field path, as in "nodes: must be from 1 to 9".

## JSON and YAML syntax

error-input-empty = die Eingabe ist leer
error-input-too-large = ist zu groß; erlaubt sind höchstens { $megabytes } MB
error-nested-too-deep = Werte sind mehr als { $limit } Ebenen tief verschachtelt
error-trailing-content = unerwarteter Inhalt nach dem Ende des Dokuments; eine Datei darf nur ein Dokument enthalten
error-missing-braces = kommagetrennte Felder gehören in geschweifte Klammern, etwa {"{"} "algorithm": "raft" {"}"}
error-expected-value = Wert erwartet; gefunden: { $found }
error-expected-list-separator = ',' oder ']' in einer Liste erwartet; gefunden: { $found }
error-expected-field-name = Feldname erwartet; gefunden: { $found }
error-expected-colon = ':' nach dem Feldnamen erwartet; gefunden: { $found }
error-expected-field-value = ':' und ein Wert nach "{ $name }" erwartet
error-missing-comma = Komma erwartet; gefunden: { $found }; falls das zu einem String gehört, setze ihn in Anführungszeichen
# These two are inserted as $found above.
error-found-end = das Ende der Eingabe
error-found-control-character = ein Steuerzeichen (U+{ $code })
error-unclosed-bracket = das hier geöffnete { $bracket } wird nie geschlossen
error-unclosed-bracket-or-comma = vor dieser Stelle fehlt eine schließende Klammer oder ein Komma
error-unterminated-string = dem String fehlt das schließende Anführungszeichen
error-incomplete-escape = unvollständige Escape-Sequenz; schreibe \\ für einen Backslash
error-invalid-escape = \{ $character } ist keine gültige Escape-Sequenz
error-short-unicode-escape = auf \u müssen vier Hexadezimalziffern folgen
error-unpaired-surrogate = der \u-Sequenz fehlt die andere Hälfte des Surrogatpaars
error-duplicate-field = das Feld "{ $name }" kommt doppelt vor
error-yaml-comment = YAML-Kommentare beginnen mit #; falls // zu einem String gehört, setze ihn in Anführungszeichen
error-yaml-merge-key = der Merge-Key << erwartet ein Objekt oder eine Liste von Objekten, etwa <<: *name
error-yaml-alias-size = die Aliasse ergeben mehr als { $megabytes } MB Text
error-yaml-trailing-comma = ein Komma am Zeilenende ist nur in Klammern erlaubt; entferne es oder setze den String in Anführungszeichen
error-yaml-tabs = rücke mit Leerzeichen statt mit Tabs ein
error-yaml-colon-space = setze ein Leerzeichen hinter den Doppelpunkt, etwa "nodes: 5"
error-yaml-colon-in-string = unerwarteter Doppelpunkt; setze Strings mit ": " in Anführungszeichen und jedes Feld in eine eigene, passend eingerückte Zeile
error-yaml-field-name = Feldnamen müssen Strings sein
error-yaml-special-characters = der String enthält Sonderzeichen; setze ihn vollständig in Anführungszeichen
error-yaml-indentation = die Einrückung passt nicht zu den umgebenden Zeilen
error-yaml-unknown-anchor = unbekannter Alias; definiere den Anker &name, bevor du *name verwendest
error-yaml-recursive-alias = ein Alias darf nicht auf den Wert verweisen, der ihn enthält
error-yaml-alias-limit = die Aliasse (*name) ergeben mehr als { $limit } Werte
error-yaml-invalid = ist kein gültiges YAML; prüfe Anführungszeichen und Einrückung

## Value types, inserted as $found below

error-type-boolean = ein Boolean
error-type-number = eine Zahl
error-type-string = ein String
error-type-list = eine Liste
error-type-object = ein Objekt

## Wrong type or value

error-must-be = muss { $expected } sein
error-expected-object = muss ein Objekt sein
error-expected-object-found = muss ein Objekt sein, nicht { $found }
error-expected-object-example = muss ein Objekt wie {"{"} { $example } {"}"} sein, nicht { $found }
error-expected-list-found = muss eine Liste sein, nicht { $found }
error-expected-string-found = muss ein String sein, nicht { $found }
error-quote-number = muss ein String sein, keine Zahl; schreibe "{ $number }" in Anführungszeichen
error-expected-boolean-found = muss true oder false sein, nicht { $found }
error-boolean-spelling = muss true oder false sein; schreibe { $expected } statt "{ $written }"
error-value-spelling = schreibe "{ $expected }" statt "{ $written }"
error-expected-integer = muss eine ganze Zahl { $range } sein
# These two are inserted as $range above.
error-range-minimum = ab { $min }
error-range-between = von { $min } bis { $max }
error-nonzero-too-short = muss 0s oder mindestens { $min } betragen
error-out-of-bounds = muss zwischen { $min } und { $max } liegen
error-out-of-range = liegt außerhalb des gültigen Bereichs
error-empty = darf nicht leer sein
error-specified-twice = ist mehrfach angegeben
error-conflicting-fields = gib entweder { $fields } an, nicht beides
error-or = oder

## Durations, probabilities and rates

error-expected-duration = muss eine Dauer wie "150ms" sein; gültige Einheiten sind us, ms, s, min und h
error-expected-duration-found = muss eine Dauer wie "150ms" sein, nicht { $found }
error-duration-precision = muss eine Dauer in ganzen Mikrosekunden sein, etwa "150ms" oder "1.075s"
error-duration-unit = die Dauer braucht eine Einheit, etwa "{ $number }ms"
error-duration-unit-choice = die Dauer braucht eine Einheit, etwa "{ $number }ms" oder "{ $number }s"
error-duration-too-long = überschreitet die maximale Dauer eines Laufs ({ $limit })
error-expected-duration-range = muss eine Dauer oder ein Bereich wie ["150ms", "300ms"] sein
error-range-syntax = schreibe einen Bereich als Liste: ["{ $min }", "{ $max }"]
error-range-reversed = die zweite Dauer darf nicht kürzer sein als die erste
error-expected-probability = muss eine Wahrscheinlichkeit von "0%" bis "100%" sein, in Schritten von 0.0001%
error-expected-probability-found = muss eine Wahrscheinlichkeit wie "0.1%" sein, nicht { $found }
error-expected-drift-rate = muss eine Driftrate von "-90%" bis "900%" sein; ppm geht auch, etwa "-300ppm"

## Unknown names

error-unknown-name = { $kind } "{ $name }" ist unbekannt; möglich sind: { $known }
error-unknown-name-suggestion = { $kind } "{ $name }" ist unbekannt; meintest du "{ $suggestion }"?
# The error-kind-* messages are inserted as $kind above.
error-kind-action = Aktion
error-kind-trigger = Auslöser
error-kind-value = Wert
error-kind-field = Feld
error-kind-layer = Ebene
error-kind-setting = Einstellung
error-kind-rule = Regelname
error-kind-message-type = Nachrichtentyp
error-kind-algorithm = Algorithmus
error-kind-preset = Preset
error-kind-node-or-role = Knoten oder Rolle
error-field-renamed = das Feld "{ $name }" ist unbekannt; verwende stattdessen "{ $field }"
error-field-outside-settings = "{ $name }" ist keine Einstellung; verwende "{ $field }" auf derselben Ebene wie "settings"
error-setting-of-other-algorithm = "{ $name }" gibt es bei diesem Algorithmus nicht; die Einstellung "{ $setting }" erfordert "algorithm": "{ $algorithm }"

## Algorithms, settings and rules

error-missing-algorithm = das Feld "algorithm" fehlt; möglich sind: { $algorithms }
error-code-missing = ein eigener Algorithmus braucht sein JavaScript entweder in "code" oder in "code_file"
error-code-twice = verwende entweder "code" oder "code_file", nicht beides
error-code-with-builtin = dieses Feld erfordert "algorithm": "custom"
error-code-settings = ein eigener Algorithmus hat keine Einstellungen; lege Timeouts in seinem Code fest
error-code-file-unavailable = nur die CLI-Befehle run, check, link, search und export lesen "code_file"; schreibe das JavaScript stattdessen in "code"
error-code-too-long = der Code überschreitet die Grenze von { $kilobytes } KB
error-code-at-line = Zeile { $line } des Codes: { $message }
error-code-not-allowed = Dieser Lauf enthält eigenen Code, der hier nicht aktiviert ist.
error-code-needs-feature = Eigener Code erfordert das Cargo-Feature "custom" der Crate conclave.
error-code-unsupported = Eigener Code wird in Vergleichen, Experimenten, Übungen und Szenen nicht unterstützt.
error-algorithm-as-field = ist kein Feld; schreibe "algorithm": "{ $algorithm }"
error-system-not-simulated = Conclave simuliert die Leader-Wahl von { $system } nicht, aber "conclave-cli log FILE" kann die Logs analysieren
error-system-is-preset = um "{ $name }" zu simulieren, schreibe "algorithm": "{ $algorithm }", "settings": {"{"} "preset": "{ $preset }" {"}"}
error-system-without-preset = Conclave hat kein Preset für "{ $name }" und bildet dessen Timeouts und Erweiterungen nicht nach; am nächsten kommt der Algorithmus "{ $algorithm }"
error-system-consul = schreibe "settings": {"{"} "preset": "consul" {"}"} mit "algorithm": "raft" für die Server von Consul oder mit "algorithm": "lease" für ein Consul-Lock
error-system-kraft = das Controller-Quorum von KRaft wird nicht simuliert; für eine Kafka-Partition unter einem festen Controller schreibe "algorithm": "{ $algorithm }", "settings": {"{"} "preset": "{ $preset }" {"}"}
error-system-elasticsearch = die Wahlen ab Elasticsearch 7 werden nicht simuliert; für die frühere Zen Discovery schreibe "algorithm": "{ $algorithm }", "settings": {"{"} "preset": "{ $preset }" {"}"}
error-system-patroni = um PostgreSQL unter Patroni zu simulieren, schreibe "algorithm": "{ $algorithm }", "settings": {"{"} "preset": "{ $preset }" {"}"}
error-raft-multiplier = "{ $name }" ist keine Einstellung; das Raft-Preset "hashicorp_raft" hat den Faktor 1 und "consul" den Faktor 5. Skaliere für andere Werte "election_timeout", "heartbeat_timeout" und "leader_lease_timeout"
error-preset-needs-object = muss ein Objekt sein; für ein Preset schreibe {"{"} "preset": "{ $preset }" {"}"}
error-expected-settings = muss ein Objekt wie {"{"} "pre_vote": true {"}"} sein
error-no-settings = muss mindestens eine Einstellung enthalten
error-setting-not-per-node = lässt sich nicht pro Knoten einstellen; entferne "of"
error-run-length = die Dauer des Laufs legst du mit dem Feld until fest, etwa until: 20s, oder mit --until auf der Kommandozeile
error-rules-cannot-be-disabled = auf dieser Seite lassen sich keine Regeln deaktivieren; nutze für dieses Szenario "conclave-cli run"
error-rule-of-other-algorithm = die Regel "{ $name }" erfordert "algorithm": "{ $algorithm }"
error-stall-probability-missing = erfordert auch "{ $field }", den Anteil der Schreibzugriffe, die so lange dauern

## Nodes, links and messages

error-target-unavailable = { $target } gibt es in diesem Szenario nicht
# These three are inserted as $target above.
error-target-node = Knoten { $number }
error-target-server = Server { $number }
error-target-store = einen Store
error-no-such-node = Knoten { $number } existiert nicht
error-expected-node-number = "{ $name }" ist kein Knoten; verwende eine Knotennummer wie "1"
error-expected-node-or-role = muss eine Knotennummer oder eine Rolle wie "leader" sein, nicht { $found }
error-role-not-allowed = muss ein bestimmter Knoten sein, keine Rolle; schreibe eine Knotennummer wie 2
error-role-before-start = muss bestimmte Knoten nennen, weil es vor dem Start des Laufs noch keine Rollen gibt
error-single-target = muss ein einzelner Knoten oder eine Rolle sein; lege für mehrere je einen Eintrag an und gib den weiteren "wait": "0s"
error-too-many-links = die Einträge ergeben zusammen mehr als { $limit } Verbindungen
error-node-name-count = muss 1 bis { $max } Namen nennen
error-node-names-misplaced = erlaubt nur "store" und "service"; um die Knoten zu benennen, liste ihre Namen unter "nodes" auf
error-name-empty = ein Name darf nicht leer sein
error-name-too-long = ein Name darf höchstens { $limit } Zeichen haben
error-name-unprintable = ein Name darf keine Steuerzeichen oder Zeilenumbrüche enthalten und nicht mit einem Leerzeichen beginnen oder enden
error-name-reserved = "{ $name }" hat in Szenariodateien schon eine Bedeutung; wähle einen anderen Namen
error-name-duplicate = der Name "{ $name }" ist schon vergeben; Namen, die sich nur in Groß- und Kleinschreibung, Leerzeichen, _ oder - unterscheiden, gelten als gleich
error-too-many-captions = überschreitet die Grenze von { $limit } Bildunterschriften
error-caption-too-long = eine Bildunterschrift darf höchstens { $limit } Zeichen haben, diese hat aber { $length }; teile sie auf
error-label-too-long = eine Beschriftung darf höchstens { $limit } Zeichen haben, diese hat aber { $length }
error-text-unprintable = Bildunterschriften und Beschriftungen dürfen keine Steuerzeichen enthalten
error-text-needs-quotes = endet am ersten Komma; setze den ganzen Text in Anführungszeichen
error-caption-misplaced = Bildunterschriften sind Einträge in "script", etwa "at": "1s", "caption": "Der Leader stürzt ab."
error-expected-caption = braucht einen Auslöser und eine Bildunterschrift, etwa "after": "1s", "caption": "Der Leader ist ausgefallen."
error-expected-figure = muss ein Objekt mit den optionalen Feldern "show", "button" und "choices" sein; schreibe { "{}" } für die Standardwerte
error-one-button = eine Abbildung darf nur einen "button" haben
error-button-label-missing = ein Button braucht ein "label", etwa "Leader abstürzen lassen"
error-button-action = ein Button braucht genau eine Aktion, etwa "crash": "leader"
error-button-trigger = ein Button wirkt, sobald er gedrückt wird, und darf daher kein "at", "after" oder "when" haben
error-button-both-captions = ein Button darf "caption" oder "captions" haben, aber nicht beides
error-button-and-choices = eine Abbildung darf "button" oder "choices" haben, aber nicht beides
error-expected-choices = "choices" braucht eine Liste "options", jede mit einem "label" und den Feldern, die sie überschreibt
error-option-count = die Auswahl einer Abbildung braucht { $min } bis { $max } Optionen, hat aber { $count }
error-option-label-missing = eine Option braucht ein "label", gefolgt von den Feldern, die sie überschreibt
error-option-label-repeated = zwei Optionen haben die Beschriftung "{ $label }"
error-option-two-defaults = nur eine Option kann die Voreinstellung sein
error-option-shared-field = eine Option kann dieses Feld nicht überschreiben; verschiebe es auf die oberste Ebene
error-option-figure = eine Option kann in "figure" nur "show" überschreiben
error-in-option = in der Option "{ $label }": { $message }
error-first-leader-not-a-node = muss ein Knoten des Clusters sein
error-first-leader-seed = mit Seed { $seed } gewinnt { $winner } die erste Wahl, nicht { $node }; entferne "seed", dann wählt "first_leader" einen aus
error-first-leader-no-election = { $node } kann nicht gewinnen, weil dieses Szenario nie einen Leader wählt
error-first-leader-down = { $node } kann die erste Wahl nicht gewinnen, weil der Knoten zu Beginn ausgefallen ist
error-first-leader-loses = { $node } kann die erste Wahl nicht gewinnen: { $seeds } Seeds wählten nur { $winners }; { $advice }
error-first-leader-swap = vertausche { $node } und { $winner } in "nodes"
error-first-leader-use = nimm stattdessen { $winner }
error-first-leader-check-start = prüfe, ob "initial", "links" oder die Reihenfolge in "nodes" einen anderen Knoten bevorzugt
error-first-leader-options = mit keinem einzelnen Seed gewinnt dieser Knoten in jeder Option; gib den Optionen einen eigenen "seed"
error-expected-regions = muss die Knoten jeder Region nennen, etwa "us-east": [1, 2]
error-region-empty = eine Region braucht mindestens einen Knoten
error-region-member = eine Region darf nur Knoten dieses Clusters und Mitglieder seines Dienstes enthalten
error-region-without-nodes = nur eine Region darf Mitglieder des Dienstes, aber keine Knoten enthalten
error-service-members = der Dienst kann höchstens { $limit } Mitglieder haben
error-ids-algorithm = nur ring und bully wählen die höchste ID; entferne dieses Feld oder ändere den Algorithmus
error-ids-count = erwartet wird eine ID pro Knoten ({ $nodes }), gefunden: { $count }
error-ids-duplicate = zwei Knoten haben die ID { $id }; jeder Knoten braucht eine eigene
error-region-overlap = dieser Knoten gehört schon zur Region "{ $region }"
error-region-not-allowed = "{ $name }" ist eine Region, aber dieses Feld erwartet einen einzelnen Knoten
error-no-such-region = eine Aktion betrifft eine Region, die es im Szenario nicht gibt
error-expected-distinct-nodes = muss eine Liste verschiedener Knoten sein, etwa [1, 4, 5]
error-expected-initial-state = muss ein Objekt wie {"{"} "1": {"{"} "down": true {"}"} {"}"} sein
error-link-missing-field = der Verbindung fehlt "{ $field }"
error-link-same-ends = eine Verbindung muss zwei verschiedene Knoten verbinden
error-nth-missing-field = die Auswahl einer Nachricht mit "nth" erfordert auch "{ $field }"
error-nth-extra-field = "nth" lässt sich nur mit "from" und "to" kombinieren

## Scripts

error-expected-script = muss eine Liste wie [{"{"} "at": "2s", "crash": "leader" {"}"}] sein, nicht { $found }
error-script-too-long = überschreitet die Grenze von { $limit } Einträgen
error-until-nested = ist nur auf der obersten Ebene einer Datei gültig; verschiebe das Feld dorthin oder entferne es
error-until-zero = muss größer als null sein
error-entry-missing-time = erfordert "at", "after", "wait" oder "when"
error-entry-multiple-times = ein Eintrag darf nur eines der Felder "at", "after", "wait" und "when" haben
error-entry-missing-at = das Feld "at" fehlt
error-entry-out-of-order = liegt vor dem vorherigen Eintrag; ordne die Einträge chronologisch
error-entry-missing-action = hat einen Auslöser, aber dann geschieht nichts; ergänze eine "caption" oder eine Aktion wie "crash": "leader"
error-entry-multiple-actions = ein Eintrag darf nur eine Aktion haben; verteile "{ $first }" und "{ $second }" auf zwei Einträge
error-action-as-value = verwende die Aktion als Feldnamen, etwa "{ $action }": 1
error-action-takes-true = muss als "{ $action }": true geschrieben werden
error-option-not-for-action = ist keine Option von "{ $action }"
error-action-duration = diese Aktion hat keine Dauer; beende sie mit einem späteren Eintrag, etwa {"{"} "after": "5s", "{ $action }": ... {"}"}
error-stray-value = ist ein Wert ohne Feldnamen; setze Listen in [ ] und lege für jeden betroffenen Knoten einen eigenen Eintrag an
error-no-repetition = Skripte unterstützen keine Wiederholungen; lege für jedes Mal einen Eintrag an
error-comment-field = ist kein gültiges Feld; beginne einen Kommentar mit #
error-trigger-as-time = ist ein Auslöser und keine Zeit; schreibe "when": "{ $trigger }"
error-trigger-has-no-node = gilt nur für diese Auslöser: { $triggers }
error-trigger-needs-nodes = erwartet einen Knoten, eine Region oder eine Liste von Knoten
error-trigger-needs-kind = ergänze mit "kind" die Nachricht, auf die der Eintrag wartet: { $kinds }
error-trigger-needs-leader = "{ $trigger }" braucht einen Leader, und Single-Decree-Paxos hat keinen
error-trigger-needs-votes = "{ $trigger }" braucht einen Algorithmus, dessen Knoten abstimmen: raft, paxos oder zab; nimm "elected"
error-trigger-needs-replicas = "{ $trigger }" braucht Follower, die Daten replizieren: raft, paxos (nicht Single-Decree), zab, kafka oder lease mit dem Preset patroni
error-trigger-needs-isr = "{ $trigger }" braucht In-Sync-Replikate, die nur kafka hat
error-trigger-needs-app = "{ $trigger }" braucht eine App; ergänze im Szenario "app": true
error-trigger-needs-log = "{ $trigger }" braucht einen Cluster, der einen "request" annimmt: raft, paxos, zab, kafka oder lease mit dem Preset patroni
error-wait-too-late = die Zeiten der "wait"-Einträge zu bestimmen dauert mehr als { $limit } Simulationsschritte; nimm ab hier "after" oder "at"
error-wait-in-experiment = ein Experiment kann nicht auf Bildunterschriften warten; entferne sie oder nimm "after"
error-at-work-syntax = erwartet wird "at work" oder eine Anzahl wie in "at work after 3 writes"
error-quiet-duration-missing = erwartet wird eine Dauer wie in "quiet for 500ms"
error-quiet-duration-invalid = ungültige Dauer nach "quiet for": { $reason }
error-delay-missing = erfordert "by", die Dauer der Verzögerung
error-drift-rate-missing = "drift" erfordert mit "rate" eine Driftrate, etwa "+20%" oder "-300ppm"
error-expected-resume-order = muss "inbox first", "timers first" oder "either" sein
error-value-too-long = darf höchstens 8 Bytes (8 ASCII-Zeichen) lang sein
error-partition-groups = erfordert mindestens zwei Gruppen, etwa [[1, 2], [3, 4, 5]]; um den Leader von allen anderen Knoten zu trennen, verwende "isolate": "leader"
error-partition-member = muss ein einzelner Knoten oder eine Rolle sein; nenne jeden Knoten einzeln oder verwende "isolate": "leader", um den Leader von allen anderen Knoten zu trennen
error-partition-duplicate = kommt in der Partition mehrfach vor
error-membership-unsupported = "{ $algorithm }" unterstützt keine Änderungen der Mitgliedschaft; möglich sind sie bei: { $supported }

## Experiments and exercises

error-expected-overrides = muss ein Objekt wie {"{"} "settings.heartbeat": "75ms" {"}"} sein
error-expected-axis-value = muss eine ganze Zahl, eine Dauer wie "150ms" oder eine Wahrscheinlichkeit wie "1%" sein

## Scenarios that cannot be run

error-above-maximum = darf höchstens { $max } sein
error-not-below-limit = muss kleiner als { $limit } sein
error-expected-non-negative = muss eine nichtnegative ganze Zahl sein
error-expected-list = muss eine Liste sein
error-node-out-of-range = muss ein Knoten von 1 bis { $max } sein
error-node-count = muss zwischen 1 und { $max } liegen
error-link-endpoints = muss zwei verschiedene Knoten dieses Szenarios verbinden
error-no-such-server = Server { $number } existiert nicht
error-no-store = dieses Szenario hat keinen Store
error-no-app = eine App braucht einen Cluster, der Writes annimmt: raft, paxos (nicht Single-Decree), zab, kafka oder lease mit dem Preset patroni
error-app-or-work = ein Szenario kann "app" oder "work" haben, aber nicht beides
error-name-app-or-work = ein Szenario mit "work" hat einen Store statt einer App; verwende "store"
error-name-app-or-store = ein Szenario mit App hat keinen Store; entferne diesen Namen
error-needs-proxy = nur das Preset patroni hat einen Proxy mit Health Checks
error-needs-kafka = nur Kafka hat einen Producer mit "idempotence" und "metadata_max_age". Andere Algorithmen deduplizieren mit "request_ids"
error-idempotence-needs-acks = Idempotenz braucht acks=all. Schalte "acks_all" in "settings" ein oder entferne "idempotence"
error-too-many-attempts = mit diesen Retries könnte die App { $rate } Versuche pro Sekunde machen, die Grenze ist { $max }; erhöhe pace oder backoff, oder verringere die Retries
error-needs-invoices = diese Einstellung braucht "job: invoices"
error-needs-payments = diese Einstellung braucht "job: payments" oder "job: invoices"
error-needs-billing = diese Einstellung braucht "job: invoices" oder "provider: true"
error-no-such-preset = das Preset "{ $name }" ist unbekannt
error-no-such-setting = der Einstellungsschlüssel { $key } ist unbekannt
error-script-changes-membership = enthält eine Änderung der Mitgliedschaft, die dieser Algorithmus nicht unterstützt
error-unknown-disabled-rules = deaktiviert Regeln, die diese Version von Conclave nicht kennt
error-algorithm-not-loaded = "{ $algorithm }" wurde noch nicht geladen

## Initial state of a node

error-initial-terms = muss Terms ab 1 enthalten, die nie kleiner werden
error-initial-epochs = muss Epochen ab 1 enthalten, die nie kleiner werden
error-initial-raft-field = unbekanntes Feld; ein Raft-Knoten speichert "term", "vote", "log" und "snapshot"
error-initial-snapshot = muss [Index, Term] des letzten Eintrags im Snapshot sein, mit einem Index bis { $max }; das Log schließt daran an
error-initial-controller-field = unbekanntes Feld; der Controller startet mit leerer Festplatte
error-initial-broker-field = unbekanntes Feld; ein Broker kennt nur "log"
error-initial-bully-field = unbekanntes Feld "{ $name }"; ein Bully-Knoten speichert nur "incarnation"
error-initial-lease-candidate-field = unbekanntes Feld; nur der Lease-Dienst (S1) hat persistenten Zustand
error-initial-lease-field = unbekanntes Feld; der Lease-Dienst kennt nur "transitions"
error-initial-script-field = unbekanntes Feld "{ $name }"; bei eigenem Code legt onStart den Anfangszustand fest
error-initial-ring-field = unbekanntes Feld "{ $name }"; Ring-Knoten haben keinen persistenten Zustand
error-initial-paxos-field = unbekanntes Feld "{ $name }"; ein Paxos-Knoten speichert "promised", "accepted" und "used"
error-initial-slot-range = Slot-Nummern müssen zwischen 1 und { $max } liegen
error-initial-slot-number = "{ $name }" ist keine Slot-Nummer
error-initial-accepted-pair = ein akzeptierter Vorschlag muss die Form [Ballot, Wert] haben
error-initial-accepted-entry = jeder Eintrag muss die Form [Slot, Ballot, Wert] haben
error-initial-ballot = ein Ballot muss die Form [Zähler, Knotennummer] haben
error-initial-ballot-node = das zweite Element eines Ballots muss eine Knotennummer sein
error-initial-value-too-long = ein Wert darf höchstens 8 Bytes lang sein
error-initial-zab-field = unbekanntes Feld; ein Zab-Knoten kennt "accepted_epoch", "current_epoch", "zxid", "log" und "in_snapshot"
error-initial-zxid-and-log = legt die Historie ein zweites Mal fest; gib entweder "zxid" oder "log" an, nicht beides
error-initial-zxid = muss die Form [Epoche, Zähler] haben, mit einem Zähler bis { $max }
error-initial-beyond-history = darf höchstens { $max } sein, die Zahl der Transaktionen in der Historie des Knotens
error-initial-too-many-entries = darf höchstens { $max } Einträge haben
error-initial-transaction-order = muss die Transaktionen in aufsteigender Reihenfolge enthalten
error-initial-zab-log = muss Epochen oder Paare der Form [Epoche, Zähler] enthalten
error-initial-zookeeper-client-field = unbekanntes Feld; Clients haben keinen persistenten Zustand, nur Einstellungen wie "session_timeout". Server (S1, S2, S3) kennen "created", "zxid" und "epoch"
error-initial-zookeeper-server-field = unbekanntes Feld; ein Server kennt "created", "zxid" und "epoch"

## Shared links

url-checksum-mismatch = Die Prüfsumme dieses Links stimmt nicht. Vielleicht wurde er beim Kopieren abgeschnitten.
url-too-long = Dieser Link ist zu lang. Ein Conclave-Link fasst höchstens { $limit } Zeichen.
url-invalid-run = Der Link ist vollständig, aber sein Lauf lässt sich nicht öffnen: { $reason }.
# Inserted as $reason above.
url-undecodable = die Daten beschreiben keinen gültigen Lauf
url-invalid-code = Der eigene Code in diesem Link lässt sich nicht laden: { $reason }
url-missing-code = Diese URL enthält keinen Code. Verwende einen geteilten Link oder eine Szenariodatei mit "code" oder "code_file".
url-newer-format = Dieser Link stammt aus einer neueren Version von Conclave (Format { $format }). Diese Version unterstützt Format { $supported }.
# Follows an error about a link.
url-showing-default = Stattdessen wird das Standardszenario angezeigt.
url-seek-too-far = Bis zu diesem Zeitpunkt zu rechnen würde zu lange dauern. Die Simulation hat deshalb vorher angehalten. Die Grenze liegt bei etwa einer Million Schritten, bei einem langen Skript darunter.
url-older-engine = Dieser Link wurde mit einer älteren Simulations-Engine erstellt (Revision { $created }; hier läuft Revision { $current }).
url-newer-engine = Dieser Link wurde mit einer neueren Simulations-Engine erstellt (Revision { $created }; hier läuft Revision { $current }).
url-history-mismatch = Die Wiedergabe stimmt nicht mit dem im Link gespeicherten Verlauf überein.
url-diverges-at-start = Der Lauf weicht von Anfang an vom Original ab.
url-diverges-at = Der Lauf weicht ab { $ms } ms vom Original ab.
url-retired-settings =
    { $count ->
        [one] Die Einstellung { $names } gibt es nicht mehr. Sie wurde ignoriert.
       *[other] Die Einstellungen { $names } gibt es nicht mehr. Sie wurden ignoriert.
    }
url-first-of-two = Dieser Link vergleicht zwei Läufe. Hier siehst du nur den ersten, auf der Seite „Vergleichen“ beide.
url-not-a-comparison = Dieser Link enthält nur einen Lauf, ein Vergleich braucht aber zwei. Öffne ihn auf der Seite „Spielen“.

## URL parameters

url-unknown-page = Es gibt keine Seite namens „{ $name }“. Stattdessen wird „Spielen“ angezeigt.
url-invalid-parameter = { $key }={ $value } ist ungültig
url-invalid-parameter-fallback = { $key }={ $value } ist ungültig; stattdessen gilt: { $fallback }.
# These three are inserted as $fallback above.
url-fallback-none = kein Wert
url-fallback-question = die Einstellung der Frage
url-fallback-start = der Anfang des Laufs
url-fallback-remaining = der Rest der Liste
url-loop-needs-stop = loop=1 erfordert den Parameter stop. Er legt fest, wann der Lauf von vorn beginnt.
url-invalid-seed-range = seeds={ $value } ist kein gültiger Seed-Bereich. Verwende einen Bereich wie 1..1000.
url-no-trial = Die URL bezeichnet keinen Lauf dieses Experiments.

## Importing the wrong kind of file

# The messages in this section follow a file name.
files-not-a-scenario = ist keine Conclave-Datei; ein minimales Szenario ist {"{"} "algorithm": "raft" {"}"}
files-is-experiment = ist ein Laborexperiment und kein Szenario; führe es mit "conclave-cli lab" aus
files-is-exercise = ist eine Übung; bewerte Antworten mit "conclave-cli grade" oder führe das Szenario im Feld "base" aus
files-is-scene-list = ist eine Szenenliste für den Unterricht; öffne sie in der Web-App unter Lernen > Meine Szenen
files-is-scenario = ist ein Szenario; führe es mit "conclave-cli run" aus oder importiere es auf der Seite „Spielen“
files-scenario-not-exercise = ist ein Szenario und keine Übung; für eine Übung setze es unter "base" und ergänze ein "goal" wie "two leaders"
files-scenario-not-experiment = ist ein Szenario und kein Experiment; führe es mit "conclave-cli run" aus oder verwende es als "base" eines Experiments
files-is-trainer-progress = enthält gespeicherten Trainer-Fortschritt und kein Szenario; importiere ihn in der Web-App unter Lernen > Trainer
files-is-lesson = ist eine eingebaute Lektion und kein Szenario; führe ihren Abschnitt "run" oder "base" aus oder prüfe die Datei mit "cargo test --test learn"

## Errors of an embed. Command and parameter names are not translated.

embed-command-not-string = Der Befehl muss ein String sein.
embed-unknown-command = Unbekannter Befehl "{ $name }".
embed-seek-invalid = seek erwartet "ms" (eine Zahl von 0 bis 3600000) oder "event" (eine Ereignisnummer).
embed-speed-missing = setSpeed erwartet "speed", etwa 1/50.
embed-speed-unsupported = setSpeed: Dieses Tempo wird nicht unterstützt.
embed-theme-invalid = setTheme erwartet für "theme" den Wert auto, light oder dark.
embed-load-missing = load erwartet "scenario" (den Namen eines eingebauten Szenarios), "link" (eine URL) oder "document" (den Text einer Szenariodatei).
embed-load-invalid-link = load: Die URL ist kein Conclave-Link.
embed-cannot-load = Die Simulation konnte nicht geladen werden
embed-unknown-scenario = Es gibt kein eingebautes Szenario namens "{ $name }".
embed-no-run = Es ist kein Lauf geladen.
embed-figure-too-long = Diese Abbildung ist zu lang für das automatische Tempo und läuft deshalb mit konstantem Tempo. Kürze sie mit start und stop.
embed-style-invalid = setStyle erwartet Farben in der Form #rrggbb und für "font" eine Liste von Schriftfamilien mit höchstens { $limit } Bytes.
embed-load-invalid-document = load: "document" muss ein String mit höchstens { $limit } Bytes sein.
embed-load-needs-trace-element = load: Nur ein Element mit dem Attribut "trace" kann einen Trace anzeigen.
embed-load-failed = load: { $reason }
# The next two are inserted as $reason above.
embed-link-not-a-run = Der Link verweist nicht auf einen einzelnen Lauf.
