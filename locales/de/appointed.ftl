### Kafka: a controller appoints the partition leader from the in-sync replicas (ISR).

## Rules

rule-a1 = Broker senden Heartbeats an den Controller. Der Controller teilt ihnen den aktuellen Leader und die In-Sync-Replikas (ISR) mit.
rule-a1-source = Kafka, BrokerHeartbeatManager (Heartbeats); Conclave selbst (die Antwort)
rule-a2 = Ein Broker, der innerhalb des Session-Timeouts keinen Heartbeat sendet, gilt als ausgefallen und wird aus der ISR entfernt. Ohne Eligible Leader Replicas (ELR) bleibt das letzte Mitglied in der ISR.
rule-a2-source = Kafka, ReplicationControlManager
rule-a3 = Der Controller ernennt den ersten Broker der Replikaliste, der läuft und in der ISR ist, und erhöht die Leader-Epoche.
rule-a3-source = Kafka, PartitionChangeBuilder
rule-a4 = Läuft kein Mitglied der ISR oder ELR und ist Unclean Leader Election aktiviert, kann jeder laufende Broker Leader werden. Records, die ihm fehlen, gehen verloren.
rule-a4-source = Kafka, PartitionChangeBuilder
rule-a5 = Ist Unclean Leader Election deaktiviert, bleibt die Partition ohne Leader, bis ein Mitglied der ISR oder ELR zurückkehrt oder, wenn beide leer sind, der letzte bekannte Leader (A-13).
rule-a5-source = Kafka, PartitionChangeBuilder
rule-a6 = Nur der Controller ändert die ISR. Er akzeptiert AlterPartition nur von einem Leader, der den neuesten Zustand der Partition kennt.
rule-a6-source = Kafka, Partition
rule-a7 = Broker ignorieren veraltete Partitionszustände und Nachrichten eines früheren Controllers.
rule-a7-source = Kafka, ReplicaManager
rule-a8 = Ein Broker lehnt Fetch-Anfragen mit einer älteren Leader-Epoche ab. Das gilt auch für eine Anfrage, die am Ende der Epoche noch auf Records wartet.
rule-a8-source = Kafka, Partition; Kafka, DelayedFetch
rule-a9 = Follower holen Records per Fetch vom Leader. Ein Record ist committet, sobald alle ISR-Mitglieder ihn haben, sofern die ISR groß genug ist.
rule-a9-source = Kafka, Partition
rule-a10 = Weicht das Log eines Followers ab, kürzt er es dort, wo sich die Leader-Epochen unterscheiden, nie an der High Watermark.
rule-a10-source = Kafka, AbstractFetcherThread
rule-a11 = Bei einem kontrollierten Herunterfahren entzieht der Controller einem Broker die Führung und entfernt ihn aus der ISR, bevor der Broker stoppt.
rule-a11-source = Kafka, BrokerHeartbeatManager; Kafka, ReplicationControlManager
rule-a12 = Verlässt ein Broker die ISR und liegt sie danach unter ihrer Mindestgröße, zählt er zu den Eligible Leader Replicas (ELR). Ist die ISR leer, ernennt der Controller das erste laufende ELR-Mitglied.
rule-a12-source = Kafka, Eligible Leader Replicas
rule-a13 = Ein Broker, der nach einem Absturz neu startet, verlässt die ELR. Sind ISR und ELR leer, ernennt der Controller den letzten bekannten Leader.
rule-a13-source = Kafka, Eligible Leader Replicas; Kafka, ReplicationControlManager

## Overview

appointed-doubt-late_heartbeat = "session_timeout" ist nicht länger als "heartbeat". Der Controller erklärt deshalb intakte Broker für ausgefallen und wechselt ständig den Leader. Wähle ein Mehrfaches des Heartbeat-Intervalls.
# Rule numbers that the "Why?" panel cites. Do not translate.
appointed-rule_on-winning = A-3
appointed-rule_on-running = A-3
appointed-rule_on-staying = A-7
appointed-rule_on-committing = A-9
# The name of this algorithm's counterpart to a term.
appointed-term = Epoche
appointed-algorithm-shared_timeout = Der Controller verwendet für alle Broker denselben Session-Timeout.
appointed-algorithm-assumes = Ein Controller ernennt den Leader. Die Wahl des Controllers selbst wird nicht simuliert. Nach einem Neustart gilt er als neuer Controller.
appointed-headline-waits = Der Controller kann einen Broker ernennen, sobald er dessen Heartbeats erhält.
appointed-headline-before = Der Controller ernennt einen Leader aus den In-Sync-Replikas (ISR).

## Messages

appointed-message-beat = BrokerHeartbeat
appointed-message-beat-sent = { $from } sendet einen Heartbeat an den Controller.
appointed-message-beat-delivered = Der Controller erhält einen Heartbeat von { $from }.
appointed-message-state = Leader- und ISR-Update
appointed-message-state-sent = Der Controller ({ $from }) teilt { $to } mit, dass N{ $leader } Leader in Epoche { $epoch } ist.
appointed-message-state-delivered = { $to } erfährt vom Controller, dass N{ $leader } Leader in Epoche { $epoch } ist.
appointed-message-state-sent-without = Der Controller ({ $from }) teilt { $to } mit, dass die Partition keinen Leader hat.
appointed-message-state-delivered-without = { $to } erfährt, dass die Partition keinen Leader hat.
appointed-message-alter_isr = AlterPartition
appointed-message-alter_isr-sent = { $from } bittet den Controller per AlterPartition, die ISR zu ändern.
appointed-message-alter_isr-delivered = Der Controller erhält AlterPartition von { $from }.
appointed-message-fetch = Fetch-Anfrage
appointed-message-fetch-sent = { $from } sendet eine Fetch-Anfrage ab Offset { $offset } an { $to }.
appointed-message-fetch-delivered = { $to } erkennt an der Fetch-Anfrage, dass { $from } alle Records vor Offset { $offset } hat.
appointed-message-records = Fetch-Antwort
appointed-message-records-sent =
    { $count ->
        [one] { $from } sendet eine Fetch-Antwort mit { $count } Record an { $to }.
       *[other] { $from } sendet eine Fetch-Antwort mit { $count } Records an { $to }.
    }
appointed-message-records-delivered =
    { $count ->
        [one] { $to } erhält { $count } Record von { $from }.
       *[other] { $to } erhält { $count } Records von { $from }.
    }
appointed-message-diverged = Fetch-Antwort (abweichende Epoche)
appointed-message-diverged-sent = { $from } teilt { $to } mit, dass ihre Logs ab Offset { $offset } voneinander abweichen.
appointed-message-diverged-delivered = { $to } erfährt, dass er sein Log bei Offset { $offset } abschneiden muss.
appointed-message-fenced = Fetch-Antwort (veraltete Epoche)
appointed-message-fenced-sent = { $from } lehnt die Fetch-Anfrage von { $to } als veraltet ab, weil inzwischen Leader-Epoche { $epoch } gilt.
appointed-message-fenced-delivered = { $to } erfährt, dass inzwischen Leader-Epoche { $epoch } gilt.

## Timers

# Brokers use this timer to send heartbeats, and the controller uses it to expire sessions.
appointed-timer-beat = Heartbeat-Timer
appointed-timer-beat-fired =
    { $at ->
        [S1] Der Controller ({ $at }) prüft, ob Broker-Sessions abgelaufen sind.
       *[other] Der nächste Heartbeat von { $at } ist fällig.
    }
appointed-timer-fetch = Fetch-Timer
appointed-timer-fetch-fired = Bei { $at } läuft eine Fetch-Anfrage ohne neue Records ab.
appointed-timer-lag = Timer für die Lag-Prüfung
appointed-timer-lag-fired = { $at } prüft, ob ein Follower zurückliegt.
appointed-timer-balance = Rebalance-Timer
appointed-timer-balance-fired = Der Controller prüft, ob die bevorzugte Replika wieder Leader werden kann.

## Roles

appointed-title-leader = Leader
appointed-title-in_sync = synchron
appointed-title-eligible = wählbar (ELR)
appointed-title-out_of_sync = nicht synchron
appointed-title-controller = Controller

## Events

# Says nothing about durability, which depends on the settings.
appointed-event-written = { $at } bestätigt den Schreibzugriff (Record { $index }).
appointed-report-appointed = Der Controller ernennt N{ $n0 } zum Leader in Epoche { $n1 }.
appointed-report-appointed_nobody = Der Controller findet keinen geeigneten Broker, daher hat Epoche { $n0 } keinen Leader.
appointed-report-appointed_uncleanly = Kein ISR-Mitglied läuft. Per Unclean Leader Election wird N{ $n0 } Leader in Epoche { $n1 }, obwohl ihm committete Records fehlen können.
appointed-report-recognized_retry = { $at } hat diesen Datensatz schon bei Offset { $n0 } und hängt ihn nicht erneut an.
appointed-report-appointed_from_elr = Die ISR ist leer, daher wird N{ $n0 }, eine Eligible Leader Replica (ELR), Leader in Epoche { $n1 }.
appointed-report-appointed_last_known = ISR und ELR sind leer, daher wird N{ $n0 }, der letzte bekannte Leader, Leader in Epoche { $n1 }.
appointed-report-left_elr = Der Controller entfernt N{ $n0 } aus der ELR, weil ein Broker bei einem Absturz ungesicherte Records verlieren kann.
appointed-report-epoch_raised = { $at } wechselt in Epoche { $n0 }, weil ein ausgefallener Follower die ISR verlassen hat. Der Leader bleibt derselbe.
appointed-report-leads = { $at } erhält vom Controller die Ernennung für Epoche { $n0 }.
appointed-report-leads_no_more = { $at } ist nicht mehr Leader.
appointed-report-requested_shutdown = { $at } bittet den Controller um ein kontrolliertes Herunterfahren.
appointed-report-shut_down = { $at } schließt das kontrollierte Herunterfahren ab.
appointed-report-started_again = { $at } startet nach dem kontrollierten Herunterfahren wieder.
appointed-report-truncated =
    { $n0 ->
        [one] { $at } kürzt sein Log um { $n0 } Record.
       *[other] { $at } kürzt sein Log um { $n0 } Records.
    }

## Reasons
## Clauses without a final period that are embedded in other sentences. "It" is the node that acted.

appointed-reason-not_for_the_controller = der Controller verarbeitet diesen Nachrichtentyp nicht
appointed-reason-decided_otherwise_since = der Zustand der Partition hat sich seit der Anfrage geändert
appointed-reason-a_member_is_dead = die vorgeschlagene ISR enthält einen ausgefallenen Broker
appointed-reason-its_earlier_life_is_registered = die Session des Brokers von vor dem Absturz ist noch nicht abgelaufen
appointed-reason-meant_for_an_earlier_life = die Nachricht gehört zu seiner Session von vor dem Absturz
appointed-reason-leads_already = dieser Broker ist bereits Leader
appointed-reason-nobody_in_sync_lives = es ist keine In-Sync-Replika verfügbar
appointed-reason-not_asked_for = er hat diese Nachricht nicht erwartet
appointed-reason-epoch_is_over = die Leader-Epoche ist veraltet
appointed-reason-epoch_not_known_yet = er ist in dieser Epoche nicht Leader oder weiß es noch nicht
appointed-reason-not_the_controller = er ist nicht der Controller
appointed-reason-older_decision = er kennt bereits einen neueren Zustand der Partition
appointed-reason-outcome_unknown = er ist nicht mehr Leader, daher ist offen, ob der Schreibzugriff erhalten bleibt
appointed-reason-not_the_leader = er ist nicht der Leader
appointed-reason-too_few_in_sync = es gibt nicht genug In-Sync-Replikas
appointed-reason-only_the_controller_appoints = nur der Controller kann einen Leader ernennen
appointed-reason-unsupported_by_controller = der Controller unterstützt diesen Befehl nicht
appointed-reason-is_shutting_down = er hat das kontrollierte Herunterfahren schon begonnen
appointed-reason-has_shut_down = er ist heruntergefahren
appointed-reason-appointed_out_of_sync = eine nicht synchrone Replika wurde per Unclean Leader Election zum Leader
appointed-reason-answered_by_the_leader_alone = der Leader bestätigt Schreibzugriffe, ohne auf die Follower zu warten (acks=1)

## Node state

appointed-row-leader = Leader
appointed-row-epoch = Leader-Epoche
appointed-row-in_sync = ISR
appointed-row-elr = Eligible Leader Replicas (ELR)
appointed-row-min_insync = Minimale ISR-Größe
appointed-row-last_leader = Letzter bekannter Leader
appointed-row-version = Partitionsepoche
appointed-row-commit = High Watermark
appointed-row-log_in_memory = Log-End-Offset
appointed-row-log = Log (Epoche jedes Records)
appointed-row-controller_epoch = Controller-Epoche
appointed-row-unclean = Unclean Elections

## Safety properties

appointed-property-one_leader_per_epoch = Ein Leader pro Epoche
appointed-property-one_leader_per_epoch-violated = { $a } und { $b } waren beide Leader in Epoche { $n0 }.
appointed-property-nothing_committed_is_lost = Committete Records gehen nie verloren
appointed-headline-nothing_committed_is_lost = Ein committeter Record ging verloren
appointed-property-nothing_committed_is_lost-violated = { $a } wurde Leader in Epoche { $n1 }, ohne den committeten Record { $n0 } zu haben.
appointed-property-answered_writes_are_committed = Bestätigte Schreibzugriffe sind committet
appointed-headline-answered_writes_are_committed = Ein nicht committeter Record wurde bestätigt
appointed-property-answered_writes_are_committed-violated = { $a } hat einem Client Record { $n1 } bestätigt, bevor er committet war.
appointed-property-one_believes_it_leads = Nur ein Broker agiert als Leader
appointed-property-one_believes_it_leads-violated = Ein isolierter Broker erfährt nicht, dass er abgelöst wurde.

## Settings

appointed-setting-session_timeout = Session-Timeout
appointed-setting-session_timeout-hint = Nach dieser Zeit ohne Heartbeat hält der Controller einen Broker für ausgefallen.
appointed-setting-beat = Heartbeat-Intervall
appointed-setting-beat-hint = Wie oft die Broker Heartbeats senden.
appointed-setting-lag_time = Maximaler Replika-Lag
appointed-setting-lag_time-hint = Liegt ein Follower so lange zurück, wird er aus der ISR entfernt. Der Leader prüft das zweimal pro Zeitraum, daher kann es bis zu 50 % länger dauern.
appointed-setting-fetch_wait = Maximale Fetch-Wartezeit
appointed-setting-fetch_wait-hint = Der Leader beantwortet eine Fetch-Anfrage, sobald er neue Records hat, spätestens aber nach dieser Zeit.
appointed-setting-min_insync = Minimale ISR-Größe
appointed-setting-min_insync-hint = Ist die ISR kleiner, werden Schreibzugriffe mit acks=all abgelehnt (min.insync.replicas).
appointed-setting-acks_all = Auf die ISR warten (acks=all)
appointed-setting-acks_all-hint = Ohne diese Option bestätigt der Leader Schreibzugriffe, ohne auf die Follower zu warten. Bestätigte Daten können dann verloren gehen.
appointed-setting-unclean = Unclean Leader Election
appointed-setting-unclean-hint = Läuft kein ISR-Mitglied, ernennt der Controller eine nicht synchrone Replika. Die Partition bleibt verfügbar, verliert aber Records.
appointed-setting-preferred = Preferred Leader Election
appointed-setting-preferred-hint = Die bevorzugte Replika (der erste Broker) wird wieder Leader, sobald sie zurück in der ISR ist.
appointed-setting-balance_every = Rebalance-Intervall
appointed-setting-balance_every-hint = Wie oft der Controller prüft, ob er die bevorzugte Replika wieder zum Leader machen kann.
appointed-setting-through_zookeeper = ZooKeeper-Sessions
appointed-setting-through_zookeeper-hint = Die Broker senden ihre Heartbeats an ZooKeeper, das Sessions nur einmal pro Tick ablaufen lässt (alle 3 s).
appointed-setting-checkpoint_interval = Checkpoint-Intervall der High Watermark
appointed-setting-checkpoint_interval-hint = So oft speichert ein Broker seine High Watermark, damit committete Records nach einem Neustart lesbar bleiben. Bei 0 speichert er sie nie.
appointed-setting-controlled_shutdown = Kontrolliertes Herunterfahren
appointed-setting-controlled_shutdown-hint = Ein Broker, der zurücktreten soll, gibt die Führung ab und verlässt die ISR. Nach einem Session-Timeout kehrt er zurück.
appointed-setting-elr = Eligible Leader Replicas (ELR)
appointed-setting-elr-hint = Broker, nach deren Ausscheiden die ISR unter ihrer Mindestgröße liegt, haben weiterhin alle committeten Records und können bei leerer ISR Leader werden. Sinnvoll ab einer minimalen ISR-Größe von 2.
appointed-preset-quick = Schnell (Demo)
appointed-preset-kraft = Kafka 3.9 mit KRaft (ein Controller)
appointed-preset-kafka_zookeeper = Kafka mit ZooKeeper
appointed-preset-kafka_4 = Kafka 4.1 mit ELR (ein Controller)

## Rules that can be disabled
## "without" describes the behavior when the rule is disabled, and "for" describes what the rule ensures.

appointed-without-same_epoch = Ein neuer Leader behält die Epoche seines Vorgängers.
appointed-for-same_epoch = Broker können die Nachrichten des alten Leaders von denen des neuen unterscheiden.
appointed-without-commit_alone = Ein Record gilt als committet, sobald der Leader ihn hat.
appointed-for-commit_alone = Bestätigte Schreibzugriffe überstehen den Ausfall des Leaders.
appointed-without-no_truncation = Ein Follower mit abweichendem Log behält seine widersprüchlichen Records.
appointed-for-no_truncation = Alle ISR-Mitglieder haben dieselben committeten Records.
appointed-without-anybody_is_in_sync = Jeder laufende Broker gilt als synchron.
appointed-for-anybody_is_in_sync = Ein Broker, der die letzten Schreibzugriffe verpasst hat, kann nicht Leader werden.
