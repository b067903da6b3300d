### The Bully algorithm.

## Rules

rule-b1 = Ein Knoten startet eine Wahl, wenn er hochfährt, nach einem Absturz neu startet oder einen Ausfall des Koordinators vermutet.
rule-b1-source = Bully-Algorithmus
rule-b2 = Zu Beginn einer Wahl sendet ein Knoten Election an alle Knoten mit höherer ID und wartet auf ein OK. Der höchste Knoten überspringt diesen Schritt.
rule-b2-source = Bully-Algorithmus
rule-b3 = Erhält ein Knoten Election von einem Knoten mit niedrigerer ID, antwortet er sofort mit OK und startet dann eine eigene Wahl.
rule-b3-source = Bully-Algorithmus
rule-b4 = Ein Knoten ignoriert Election-Nachrichten von Knoten mit höherer ID, denn diese haben keinen Grund, ihn zu fragen.
rule-b4-source = Bully-Algorithmus
rule-b5 = Antwortet bis zum Timeout kein höherer Knoten, wird der Knoten Koordinator und sendet Coordinator an alle niedrigeren Knoten.
rule-b5-source = Bully-Algorithmus
rule-b6 = Nach einem OK wartet ein Knoten darauf, dass ein höherer Knoten übernimmt. Kommt nicht rechtzeitig eine Coordinator-Nachricht, startet er die Wahl neu.
rule-b6-source = Bully-Algorithmus
rule-b7 = Ein Knoten akzeptiert einen Koordinator, dessen ID höher ist als die eigene. Ist sie niedriger, verdrängt er ihn durch eine neue Wahl.
rule-b7-source = Bully-Algorithmus
rule-b8 = Sobald der höchste Knoten wieder läuft, erklärt er sich zum Koordinator, auch wenn der aktuelle Koordinator einwandfrei arbeitet.
rule-b8-source = Bully-Algorithmus
rule-b9 = Ein Knoten führt immer nur eine Wahl durch und ignoriert Nachrichten aus früheren Versuchen.
rule-b9-source = Stollers Überarbeitung von Bully
rule-b10 = Ist ein Quorum eingestellt, darf ein Knoten nur Koordinator sein, solange mindestens so viele Knoten antworten, er selbst eingerechnet.
rule-b10-source = Elasticsearch, Zen Discovery
rule-b11 = Mit Zen Discovery fragt ein Knoten zuerst die anderen nach ihrem Koordinator und tritt diesem bei. Nur wenn es keinen gibt, tritt er dem höchsten Knoten bei, der geantwortet hat.
rule-b11-source = Elasticsearch, ZenDiscovery.java
rule-b12 = Ein Standby ernennt sich selbst zum Primary, wenn bis zum Timeout kein Heartbeat ankommt. Der erste Knoten startet als Primary, und es gibt keine Wahl.
rule-b12-source = Conclave selbst

## Overview

bully-doubt-late_heartbeat = "timeout" ist nicht länger als "heartbeat". Die Follower halten deshalb einen intakten Koordinator immer wieder für ausgefallen. Wähle ein Mehrfaches des Heartbeat-Intervalls.
# Rule numbers that the "Why?" panel cites. Do not translate.
bully-rule_on-winning = B-2
bully-rule_on-staying = B-7
bully-rule_on-running = B-1
bully-algorithm-assumes = Bully setzt voraus, dass Nachrichten nie verspätet ankommen oder verloren gehen und Knoten nie pausieren. Andernfalls garantiert der Algorithmus nichts.
bully-preset_title-standby = Primary und Standby
bully-headline-before = Der Knoten, dessen Timeout zuerst abläuft, sendet Election an alle Knoten mit höherer ID.
bully-case-introduction = Die als abgestürzt markierten Knoten fallen gleichzeitig aus. Die Knoten, die beginnen, bemerken das sofort und vor allen anderen. Jede Nachricht braucht gleich lang.
bully-case-heading = Nachrichten einer Wahl zählen
bully-case-best = Bester Fall: Der Koordinator stürzt ab, und die zweithöchste ID bemerkt es
bully-case-best-count = n − 1
bully-case-worst = Schlechtester Fall: Der Koordinator stürzt ab, und die niedrigste ID bemerkt es
bully-case-worst-count = n² − n − 1
bully-case-differences = Hier zählt n den abgestürzten Koordinator mit, und ein Knoten sendet Election an jede höhere ID, auch an die verdächtigte. Lehrbücher, die Nachrichten an den abgestürzten Koordinator weglassen, kommen im besten Fall auf n − 2 und im schlechtesten auf n² − 2n.

## Messages

bully-message-election = Election-Nachricht
bully-message-election-short = Election
bully-message-election-sent = { $from } sendet Election an { $to }.
bully-message-election-delivered = { $to } erhält Election von { $from }, dessen ID niedriger ist.
bully-message-ok = OK-Nachricht
bully-message-ok-short = OK
bully-message-ok-sent = { $from } antwortet { $to } mit OK, weil seine ID höher ist.
bully-message-ok-delivered = { $to } erhält OK von { $from }. Ein höherer Knoten läuft also noch.
bully-message-coordinator = Coordinator-Nachricht
bully-message-coordinator-short = Coordinator
bully-message-coordinator-sent = { $from } sendet Coordinator an { $to } und gibt so den Wahlsieg bekannt.
bully-message-coordinator-delivered = { $to } erhält Coordinator von { $from }.
bully-message-heartbeat = Heartbeat
bully-message-heartbeat-sent = { $from } sendet einen Heartbeat an { $to }.
bully-message-heartbeat-delivered = { $to } erhält einen Heartbeat von Koordinator { $from }.
bully-message-here = Bestätigung
bully-message-here-sent = { $from } bestätigt { $to }, dass er erreichbar ist.
bully-message-here-delivered = { $to } zählt { $from } zu seinem Quorum.
bully-message-ping = Ping
bully-message-ping-sent = { $from } fragt { $to } per Ping nach dessen Koordinator.
bully-message-ping-delivered = { $to } erhält einen Ping von { $from }, der einen Koordinator sucht.
bully-message-ping_reply = Ping-Antwort
bully-message-ping_reply-sent = { $from } teilt { $to } mit, dass sein Koordinator N{ $leader } ist.
bully-message-ping_reply-delivered = { $to } erfährt, dass N{ $leader } der Koordinator von { $from } ist.
bully-message-ping_reply-sent-without = { $from } teilt { $to } mit, dass er keinen Koordinator hat.
bully-message-ping_reply-delivered-without = { $to } erfährt, dass { $from } keinen Koordinator hat.
bully-message-join_request = Beitrittsanfrage
bully-message-join_request-sent = { $from } bittet { $to }, ihn als Follower aufzunehmen.
bully-message-join_request-delivered = { $to } erhält eine Beitrittsanfrage von { $from }.

## Events

bully-report-too_few = { $at } tritt zurück, weil er nur { $n0 } der { $n1 } Knoten erreicht, die für ein Quorum nötig sind (er selbst eingerechnet).
bully-report-found_rival = { $at } tritt zurück, weil auch N{ $n0 } Koordinator ist und dessen Cluster-Zustand Vorrang hat.

## Reasons
## Clauses without a final period that are embedded in other sentences. "It" is the node that acted.

bully-reason-too_few_answer = für ein Quorum haben zu wenige Knoten geantwortet, daher versucht er es erneut
bully-reason-election_runs = er führt bereits eine Wahl durch
bully-reason-still_starting = er hat seine neue Inkarnationsnummer noch nicht gespeichert
bully-reason-follows_nobody = er kennt keinen Koordinator, den er vergessen könnte
bully-reason-highest_id_cannot_yield = der laufende Knoten mit der höchsten ID ist immer Koordinator und kann weder zurücktreten noch die Führung übergeben
bully-reason-has_no_token = Bully hat kein Fencing-Token, daher kann der Knoten nicht erkennen, dass er veraltet ist
bully-reason-keeps_no_log = Bully wählt nur einen Koordinator und führt kein Log
bully-reason-asked_by_a_higher_node = der Absender hat eine höhere ID und braucht keine Antwort
bully-reason-answers_an_earlier_attempt = das OK gehört zu einer früheren Wahl
bully-reason-election_is_over = seine Wahl ist bereits beendet
bully-reason-announced_to_an_earlier_attempt = die Coordinator-Nachricht gehört zu einer früheren Wahl
bully-reason-below_the_present_coordinator = er folgt bereits einem Koordinator mit höherer ID
bully-reason-follows_a_higher_one = er folgt einem höheren Koordinator, dessen Nachrichten auch den Absender erreichen werden
bully-reason-announcement_under_way = er hat gerade selbst Coordinator gesendet, was den Konflikt auflösen wird
bully-reason-message_lost = eine Nachricht ging verloren
bully-reason-message_late = eine Nachricht brauchte länger, als die Timeouts zulassen
bully-reason-node_pauses = ein Knoten wurde pausiert
bully-reason-clock_drifts = eine Uhr läuft zu schnell oder zu langsam
bully-reason-timeouts_do_not_fit = einige Timeouts sind im Verhältnis zu den anderen zu kurz
bully-reason-chose_another = er hat schon einen anderen Knoten als Koordinator gewählt
bully-reason-older_cluster_state = sein eigener Cluster-Zustand hat Vorrang, sodass der Absender zurücktreten wird
bully-reason-elections_differ = nur ein Teil der Knoten nutzt Zen Discovery
bully-reason-no_elections = er ist Primary oder Standby und nimmt an keiner Wahl teil
bully-reason-nothing_to_do = es gibt nichts zu tun
bully-reason-listed_first = er steht vor dem Absender in der Liste, daher wird der Absender zurücktreten
bully-reason-standby_in_use = ein Standby ernennt sich ohne Wahl selbst

## Roles

bully-title-follower = Follower
bully-title-electing = wählt
bully-title-waiting = wartet
bully-title-coordinator = Koordinator
bully-title-standby = Standby
bully-title-primary = Primary

## Timers

bully-timer-answer = OK-Timeout
bully-timer-answer-fired = { $at } hat bis zum Timeout kein OK von einem höheren Knoten erhalten.
bully-timer-coordinator = Koordinator-Timeout
bully-timer-coordinator-fired = { $at } hat ein OK erhalten, aber bis zum Timeout keine Coordinator-Nachricht.
bully-timer-heartbeat = Heartbeat-Timer
bully-timer-heartbeat-fired = Bei { $at } ist der nächste Heartbeat fällig.
bully-timer-silence = Heartbeat-Timeout
bully-timer-silence-fired = { $at } hat bis zum Timeout keinen Heartbeat vom Koordinator erhalten.
bully-timer-settling = Bekanntgabe-Timer
bully-timer-settling-fired = { $at } geht davon aus, dass seine Coordinator-Nachricht angekommen ist.
bully-timer-quorum = Quorum-Timer
bully-timer-quorum-fired = { $at } prüft, ob er noch ein Quorum hat.

## Node state

bully-row-id = ID
bully-row-coordinator = Koordinator
bully-row-asked = Election gesendet an
bully-row-highest_answer = Höchste ID mit Antwort
bully-row-present = Erreichbare Knoten
bully-row-attempt = Wahlversuch
bully-row-incarnation = Inkarnation
bully-bench-none = Bully zählt keine Stimmen. Es gewinnt die höchste ID, die antwortet.

## Safety properties

bully-property-highest_live_wins = Höchste aktive ID gewinnt (ohne verspätete oder verlorene Nachrichten)
bully-headline-highest_live_wins = Die höchste laufende ID hat nicht gewonnen
bully-property-highest_live_wins-violated = { $a } und { $b } sind sich nicht einig, welcher Knoten der Koordinator ist.
bully-property-partition_or_pause = Sicherheit bei Partitionen oder Pausen
bully-property-partition_or_pause-violated = Bully garantiert das nicht.

## Settings

bully-setting-answer = OK-Timeout
bully-setting-answer-hint = Wartezeit auf ein OK von einem höheren Knoten. Rechne mit der doppelten maximalen Latenz plus Verarbeitungszeit.
bully-setting-coordinator = Koordinator-Timeout
bully-setting-coordinator-hint = Wartezeit auf die Coordinator-Nachricht nach einem OK. Wähle mindestens das Doppelte des OK-Timeouts.
bully-setting-heartbeat = Heartbeat-Intervall
bully-setting-heartbeat-hint = Wie oft der Koordinator Heartbeats sendet.
bully-setting-silence = Heartbeat-Timeout
bully-setting-silence-hint = Nach dieser Zeit ohne Heartbeat vermutet ein Follower, dass der Koordinator ausgefallen ist.
bully-setting-acceptance = Als Koordinator akzeptieren
bully-setting-acceptance-hint = Im Standardalgorithmus akzeptiert ein Knoten die Coordinator-Nachricht jeder höheren ID und fordert eine niedrigere heraus. In der Variante ignoriert er Absender, deren ID unter der seines Koordinators liegt.
bully-choice-higher = Jeden höheren Knoten
bully-choice-not_below_present = Aktuellen Koordinator oder höher (Variante)
bully-setting-quorum = Quorum
bully-setting-quorum-hint = Anzahl der Knoten, die ein Koordinator erreichen muss, er selbst eingerechnet. Der Bully aus dem Lehrbuch prüft das nicht, wie bei 0 oder 1.
bully-setting-zen_discovery = Zen Discovery
bully-setting-zen_discovery-hint = Ein Knoten tritt dem bestehenden Koordinator unabhängig von dessen ID bei und wählt nur, wenn kein anderer Knoten einen meldet. Ohne diese Option übernimmt immer der höhere Knoten.
bully-setting-standby = Naiver Standby
bully-setting-standby-hint = Es gibt keine Wahl. Der erste Knoten startet als Primary, und ein Standby ernennt sich selbst, wenn die Heartbeats ausbleiben.
bully-preset-lan = Lokales Netzwerk
bully-preset-wan = Weitverkehrsnetz (WAN)
bully-preset-elasticsearch = Elasticsearch vor 7.0
bully-preset-standby = Primary und Standby

## Rules that can be disabled
## "without" describes the behavior when the rule is disabled, and "for" describes what the rule ensures.

bully-without-no_answer = Höhere Knoten beantworten Election nicht mit OK.
bully-for-no_answer = Bemerken mehrere Knoten einen Ausfall, wird nur der höchste Koordinator.
bully-without-no_starting_over = Ein Knoten startet die Wahl nicht neu, wenn die Coordinator-Nachricht ausbleibt.
bully-for-no_starting_over = Ein Koordinator wird auch dann gewählt, wenn der Knoten abstürzt, der mit OK geantwortet hat.
bully-without-any_claim = Ein Knoten akzeptiert Coordinator auch von einem niedrigeren Knoten.
bully-for-any_claim = Eine verspätete Nachricht bringt den höchsten Knoten nicht dazu, einem niedrigeren zu folgen.
bully-without-short_answer_timeout = Der OK-Timeout deckt nur den Hinweg ab, nicht den ganzen Roundtrip.
bully-for-short_answer_timeout = Kein Knoten wird Koordinator, solange noch ein OK unterwegs ist.
bully-without-no_attempt_number = Ein Knoten akzeptiert Antworten auf frühere Wahlversuche.
bully-for-no_attempt_number = Ein verspätetes OK lässt keinen Knoten auf einen abgestürzten Knoten warten.
bully-without-no_incarnation = Ein Knoten akzeptiert Antworten auf Nachrichten, die er vor seinem Absturz gesendet hat.
bully-for-no_incarnation = Eine Antwort auf eine Wahl vor dem Absturz hält einen neu gestarteten Knoten nicht auf.
bully-failover-progress = Jeder Kandidat sendet Election an die höheren IDs, und wer kein OK bekommt, gewinnt.
bully-failover-highest_id = Er sendete Election an die höheren IDs und bekam nicht rechtzeitig ein OK.
