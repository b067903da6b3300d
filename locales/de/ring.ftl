### Ring election (Chang and Roberts).

## Rules

rule-c1 = Bemerkt ein Knoten, dass der Leader fehlt, wird er Teilnehmer und sendet eine Election-Nachricht mit seiner ID an seinen Nachbarn.
rule-c1-source = Algorithmus von Chang und Roberts
rule-c2 = Erhält ein Knoten eine höhere ID als die eigene, leitet er sie weiter und wird Teilnehmer.
rule-c2-source = Algorithmus von Chang und Roberts
rule-c3 = Ein Knoten, der noch kein Teilnehmer ist, ersetzt eine niedrigere ID durch die eigene.
rule-c3-source = Algorithmus von Chang und Roberts
rule-c4 = Ein Teilnehmer verwirft eine niedrigere ID, weil er bereits eine höhere gesendet hat.
rule-c4-source = Algorithmus von Chang und Roberts
rule-c5 = Erhält ein Knoten seine eigene ID zurück, wird er Leader, denn kein anderer Knoten im Ring hatte eine höhere.
rule-c5-source = Algorithmus von Chang und Roberts
rule-c6 = Der neue Leader schickt eine Elected-Nachricht um den Ring. Jeder Knoten merkt sich den Leader und leitet sie weiter.
rule-c6-source = Algorithmus von Chang und Roberts
rule-c7 = Bestätigt ein Nachbar eine Nachricht nicht, überspringt der Absender ihn und sendet sie an den nächsten Knoten.
rule-c7-source = Algorithmus von Chang und Roberts
rule-c8 = Der Leader schickt Heartbeats um den Ring. Auch übersprungene Knoten erhalten sie, falls sie wieder laufen.
rule-c8-source = Conclave selbst (der ursprüngliche Algorithmus sieht keine Ausfälle vor)
rule-c9 = Eine ID wird verworfen, wenn sie den Ring umrundet, ohne ihren Absender zu erreichen. Nach einem Timeout startet ein Teilnehmer die Wahl neu.
rule-c9-source = Conclave selbst (der ursprüngliche Algorithmus sieht keine Ausfälle vor)

## Overview

ring-doubt-late_heartbeat = "timeout" ist nicht länger als "heartbeat". Die Knoten starten deshalb schon zwischen zwei Heartbeats ständig neue Wahlen. Wähle ein Mehrfaches des Heartbeat-Intervalls.
# Rule numbers that the "Why?" panel cites. Do not translate.
ring-rule_on-winning = C-5
ring-rule_on-staying = C-8
ring-rule_on-running = C-1
ring-algorithm-assumes = Der Ringalgorithmus setzt voraus, dass Nachrichten nie verspätet ankommen oder verloren gehen und Knoten nie pausieren. Andernfalls garantiert er nichts.
ring-headline-before = Der Knoten, dessen Timeout zuerst abläuft, schickt seine ID um den Ring.
ring-case-introduction = Gib die IDs in der Reihenfolge des Rings ein. Die Knoten, die beginnen, senden ihre IDs im selben Augenblick. Jede Nachricht braucht gleich lang.
ring-case-heading = Nachrichten bei einem Initiator zählen
ring-case-best = Bester Fall: Die höchste ID beginnt
ring-case-best-count = 2n
ring-case-worst = Schlechtester Fall mit einem Initiator: Der Knoten nach der höchsten ID beginnt
ring-case-worst-count = 3n − 1
ring-case-all = Schlechtester Fall insgesamt: Alle beginnen, und die IDs fallen entlang des Rings
ring-case-all-count = n(n + 1)/2 + n
ring-case-differences = Hier ist n die Zahl der laufenden Knoten, und jede Zahl enthält die n Elected-Nachrichten. Der Ring im Lehrbuch kennt keine Ausfälle. Hier wird eine Nachricht an einen abgestürzten Knoten erneut an den nächsten gesendet. Ziehe diese ab, um die Zahl aus dem Lehrbuch zu erhalten.

## Messages

ring-message-election = Election-Nachricht
ring-message-election-short = Election
ring-message-election-sent = { $from } sendet Election mit ID { $candidate } an { $to }.
ring-message-election-delivered = { $to } erhält Election mit ID { $candidate } von { $from }.
ring-message-elected = Elected-Nachricht
ring-message-elected-short = Elected
ring-message-elected-sent = { $from } sendet Elected an { $to } und gibt N{ $leader } als Leader bekannt.
ring-message-elected-delivered = { $to } erhält von { $from } Elected mit N{ $leader } als Leader.
ring-message-alive = Heartbeat
ring-message-alive-sent = { $from } sendet den Heartbeat von Leader N{ $leader } an { $to }.
ring-message-alive-delivered = { $to } erhält von { $from } den Heartbeat von Leader N{ $leader }.
ring-message-ack = Bestätigung
ring-message-ack-sent = { $from } bestätigt die Nachricht von { $to }.
ring-message-ack-delivered = { $to } erhält eine Bestätigung von { $from }.

## Events

ring-report-skips = { $at } hält N{ $n0 } für ausgefallen und überspringt ihn.

## Reasons
## Clauses without a final period that are embedded in other sentences. "It" is the node that acted.

ring-reason-election_runs = er nimmt bereits an einer Wahl teil
ring-reason-takes_no_part = er ist nach dem Senden seiner ID abgestürzt und kein Teilnehmer mehr
ring-reason-higher_id_on_its_way = er hat bereits eine höhere ID gesendet
ring-reason-went_all_round = die Nachricht hat den Ring einmal umrundet
ring-reason-follows_a_higher_one = er folgt einem höheren Leader, dessen Heartbeats auch den anderen Leader erreichen werden
ring-reason-follows_nobody = er kennt keinen Leader, den er vergessen könnte
ring-reason-highest_id_cannot_yield = die höchste ID gewinnt immer, daher kann der Leader weder zurücktreten noch die Führung übergeben
ring-reason-has_no_token = der Ringalgorithmus hat kein Fencing-Token, daher kann der Knoten nicht erkennen, dass er veraltet ist
ring-reason-keeps_no_log = der Ringalgorithmus wählt nur einen Leader und führt kein Log
ring-reason-message_lost = eine Nachricht ging verloren
ring-reason-message_late = eine Nachricht brauchte länger, als die Timeouts zulassen
ring-reason-node_pauses = ein Knoten wurde pausiert
ring-reason-clock_drifts = eine Uhr läuft zu schnell oder zu langsam
ring-reason-timeouts_do_not_fit = die Timeouts sind für einen Ring dieser Größe zu kurz

## Roles

ring-event-booted_again = { $at } startet neu.
ring-title-follower = Follower
ring-title-participant = Teilnehmer
ring-title-leader = Leader

## Timers

ring-timer-patience = Heartbeat-Timeout
ring-timer-patience-fired = { $at } hat bis zum Timeout nichts von einem Leader gehört.
ring-timer-election = Election-Timeout
ring-timer-election-fired = { $at } hat bis zum Timeout kein Wahlergebnis erhalten.
ring-timer-answer = Bestätigungs-Timeout
ring-timer-answer-fired = { $at } hat bis zum Timeout keine Bestätigung von seinem Nachbarn erhalten.
ring-timer-heartbeat = Heartbeat-Timer
ring-timer-heartbeat-fired = Bei { $at } ist der nächste Heartbeat fällig.

## Node state

ring-row-id = ID
ring-row-leader = Leader
ring-row-neighbour = Nächster Nachbar
ring-row-skipped = Übersprungene Knoten
ring-bench-none = Der Ringalgorithmus zählt keine Stimmen. Es gewinnt die höchste ID, die den Ring umrundet.

## Safety properties

ring-property-one_leader = Alle Knoten folgen einem Leader (ohne verspätete oder verlorene Nachrichten)
ring-headline-one_leader = Die Knoten sind über den Leader uneins
ring-property-one_leader-violated = { $a } und { $b } sind sich nicht einig, welcher Knoten Leader ist.
ring-property-highest_wins = Höchste ID im Ring gewinnt (ohne verspätete oder verlorene Nachrichten)
ring-headline-highest_wins = Die höchste ID hat nicht gewonnen
ring-property-highest_wins-violated = { $a } hat gewonnen, obwohl { $b } mit einer höheren ID im Ring war.
ring-property-partition_or_pause = Sicherheit bei Partitionen oder Pausen
ring-property-partition_or_pause-violated = Der Ringalgorithmus garantiert das nicht.

## Settings

ring-setting-patience = Heartbeat-Timeout
ring-setting-patience-hint = Hört ein Knoten so lange nichts von einem Leader, startet er eine Wahl. Der Wert wird jedes Mal zufällig neu gewählt.
ring-setting-election = Election-Timeout
ring-setting-election-hint = Nach dieser Zeit ohne Ergebnis startet ein Teilnehmer die Wahl neu.
ring-setting-answer = Bestätigungs-Timeout
ring-setting-answer-hint = Nach dieser Zeit ohne Bestätigung überspringt ein Knoten seinen Nachbarn. Rechne mit der doppelten maximalen Latenz.
ring-setting-heartbeat = Heartbeat-Intervall
ring-setting-heartbeat-hint = Wie oft der Leader einen Heartbeat um den Ring schickt.
ring-setting-direction = Umlaufrichtung
ring-setting-direction-hint = Ob Nachrichten zu höheren oder niedrigeren Knotennummern laufen. Mit den Standard-IDs kostet die Richtung nach unten die meisten Nachrichten.
ring-choice-upwards = N1, N2, N3 …
ring-choice-downwards = … N3, N2, N1
ring-preset-lan = Lokales Netzwerk
ring-preset-wan = Weitverkehrsnetz (WAN)

## Rules that can be disabled
## "without" describes the behavior when the rule is disabled, and "for" describes what the rule ensures.

ring-without-no_replacing = Ein Knoten, der noch kein Teilnehmer ist, leitet eine niedrigere ID weiter statt der eigenen.
ring-for-no_replacing = Die höchste ID gewinnt, egal welcher Knoten die Wahl startet.
ring-without-no_stopping = Ein Teilnehmer leitet eine niedrigere ID weiter, obwohl er schon eine höhere gesendet hat.
ring-for-no_stopping = Eine ID, die nicht gewinnen kann, wird verworfen, bevor sie den Ring umrundet.
ring-without-no_skipping = Ein Knoten überspringt einen ausgefallenen Nachbarn nicht.
ring-for-no_skipping = Eine Wahl endet auch dann, wenn ein Knoten ausgefallen ist.
ring-without-no_returning = Ein übersprungener Knoten wird nie wieder kontaktiert.
ring-for-no_returning = Ein Knoten, der wieder läuft, wird wieder in den Ring aufgenommen.
ring-without-no_end = Die ID eines abgestürzten Knotens kreist endlos im Ring.
ring-for-no_end = Die ID eines abgestürzten Knotens wird nach einer Runde verworfen.
ring-without-no_starting_over = Die Teilnehmer starten eine ergebnislose Wahl nicht neu.
ring-for-no_starting_over = Eine ergebnislose Wahl wird wiederholt.
ring-failover-timeout = Sein Timer lief ab, und erst das startet eine Wahl: Ein stummer Nachbar wird nur übersprungen.
ring-failover-progress = Die höchste ID wird weitergereicht, bis sie zu ihrem Besitzer zurückkehrt.
ring-failover-highest_id = Seine ID war die höchste auf dem Teil des Rings, den er erreichte.
ring-headline-runs = Der Ring überspringt stumme Knoten, aber erst ein Timeout startet eine Wahl: der von { $node } in { $span }, falls kein Heartbeat kommt.
