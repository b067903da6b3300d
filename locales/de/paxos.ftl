### Paxos vocabulary.

## Roles

paxos-term = Ballot
paxos-title-follower = Follower
paxos-title-asking = auf Leader-Suche
paxos-title-waiting = kurz vor der Kandidatur
paxos-title-acceptor = Acceptor
paxos-title-learner = Learner
paxos-title-preparing = in Phase 1
paxos-title-accepting = in Phase 2
paxos-title-leader = Leader

## What a quorum meter counts, as in "2 of 5 promises, 3 needed"

paxos-bench-promises = Promises
paxos-bench-accepts = Accepted-Antworten
paxos-bench-heard = Knoten erreichbar
paxos-bench-answers = Antworten

## Headlines and actions

# The timer is the lease that the node granted, if any, and otherwise its leader timeout.
paxos-headline-runs = Der Timeout von { $node } läuft in { $span } ab, falls keine Nachricht ihn zurücksetzt.
paxos-headline-before = Jeder Knoten wartet auf einen Leader. Der Knoten, dessen Timer zuerst abläuft, sendet Prepare.
paxos-action-remove = { $who } zum Learner herabgestuft

## The headline of single-decree Paxos. $value and $wanted are the user's text.

paxos-decree-none = Noch ist kein Wert gewählt
paxos-decree-none-details = Jeder Knoten kann einen Wert vorschlagen. Er ist gewählt, sobald ihn { $quorum } Acceptors im selben Ballot akzeptieren.
paxos-decree-no-quorum = Für einen Wert sind { $quorum } Acceptors nötig, aber ein Proposer erreicht höchstens { $count }.
paxos-decree-prepares = { $node } bittet um Promises
paxos-decree-proposes = { $node } schlägt „{ $value }“ vor
paxos-decree-adopts = { $node } muss „{ $value }“ übernehmen
paxos-decree-blocks = Der höhere Ballot von { $node } blockiert { $other }
paxos-decree-backs-off = { $node } wartet den Backoff ab
paxos-decree-preparing = { $node } will „{ $wanted }“ und hat { $count } der { $needed } nötigen Promises für Ballot { $ballot }.
paxos-decree-accepting = { $node } hat Accept mit „{ $value }“ in Ballot { $ballot } gesendet.
paxos-decree-adopting = Ein Promise hat „{ $value }“ gemeldet, also hat { $node } in Ballot { $ballot } Accept mit diesem Wert gesendet.
paxos-decree-waiting = { $node } will weiterhin „{ $wanted }“ und versucht es mit einem höheren Ballot erneut.
paxos-decree-no-value = { $node } hat Ballot { $ballot } begonnen, hat aber keinen eigenen Wert.
paxos-decree-chosen = „{ $value }“ ist gewählt
paxos-decree-chosen-details = Eine Mehrheit hat den Wert in Ballot { $ballot } akzeptiert.
paxos-decree-overruled = { $node } wollte „{ $wanted }“, aber jeder spätere Ballot muss „{ $value }“ enthalten.
paxos-decree-had-to-adopt = { $node } wollte „{ $wanted }“, musste aber „{ $value }“ übernehmen, weil ein Promise diesen Wert als akzeptiert gemeldet hat.
paxos-decree-unknown = Noch weiß das kein Knoten.
paxos-decree-unaware =
    { $count ->
        [one] { $nodes } kennt ihn noch nicht.
       *[other] { $nodes } kennen ihn noch nicht.
    }

## In single-decree Paxos, "paxos-single-ID" replaces "paxos-ID", "common-ID" or a label of the web app.

paxos-single-algorithm-paxos = Single-Decree-Paxos
paxos-single-button-request = Vorschlagen …
paxos-single-button-request-whom = Vorschlagen …
paxos-single-button-timeout_now = Jetzt Prepare senden
paxos-single-action-request = den Vorschlag „{ $value }“ an { $who } gesendet
paxos-single-event-asked_write = Ein Client bittet { $at }, „{ $value }“ vorzuschlagen.
paxos-single-event-written = { $at } meldet dem Client, dass sein Wert gewählt ist.
paxos-single-message-prepare-sent = { $from } sendet Prepare für Ballot { $ballot } an { $to }.
paxos-single-message-prepare-delivered = { $to } erhält Prepare für Ballot { $ballot }.
paxos-single-message-promise-sent =
    { $accepted_slots ->
        [0] { $from } sendet für Ballot { $ballot } ein Promise an { $to } und meldet keinen akzeptierten Wert.
       *[other] { $from } sendet für Ballot { $ballot } ein Promise an { $to } und meldet den in Ballot { $accepted_ballot } akzeptierten Wert.
    }
paxos-single-message-promise-delivered =
    { $accepted_slots ->
        [0] { $to } empfängt das Promise von { $from } für Ballot { $ballot }, das keinen akzeptierten Wert meldet.
       *[other] { $to } empfängt das Promise von { $from } für Ballot { $ballot }, das den in Ballot { $accepted_ballot } akzeptierten Wert meldet.
    }
paxos-single-message-accept-sent = { $from } sendet Accept mit „{ $value }“ in Ballot { $ballot } an { $to }.
paxos-single-message-accept-delivered = { $to } erhält von { $from } Accept mit „{ $value }“ in Ballot { $ballot }.
paxos-single-message-accepted-sent = { $from } sendet Accepted mit „{ $value }“ in Ballot { $ballot } an { $to }.
paxos-single-message-accepted-delivered = { $to } erhält von { $from } Accepted mit „{ $value }“ in Ballot { $ballot }.
paxos-single-report-chosen = { $at } erfährt den gewählten Wert, weil ihn eine Mehrheit im selben Ballot akzeptiert hat.
paxos-single-report-adopted = { $at } übernimmt den Wert, den ein Promise gemeldet hat.
paxos-single-headline-before = Sieh zu, welcher Proposer eine Mehrheit für seinen Wert bekommt.
paxos-single-setting-disk-hint = Promises und akzeptierte Werte gelten erst, wenn sie auf die Festplatte geschrieben sind.
paxos-single-hint-heal = Welcher Wert wird dann gewählt?
paxos-single-hint-duel = Was passiert, wenn zwei Knoten fast gleichzeitig verschiedene Werte vorschlagen?
paxos-single-hint-stage-duel = Duell starten …
paxos-single-menu-network = Netzwerk
paxos-single-filter-ballots = Ballots
paxos-single-row-chosen = Gewählter Wert

## Rule numbers that explanations cite. Do not translate.

paxos-rule_on-winning = P-8
paxos-rule_on-voting = P-2
paxos-rule_on-staying = P-11
paxos-rule_on-yielding = P-11
paxos-rule_on-committing = P-5
paxos-rule_on-running = P-12

## Messages. A ballot is written as its number and its proposer: 3·N2.

paxos-message-prepare = Prepare
paxos-message-prepare-sent = { $from } sendet Prepare für Ballot { $ballot } ab Slot { $slot } an { $to }.
paxos-message-prepare-delivered = { $to } empfängt Prepare für Ballot { $ballot } ab Slot { $slot }.
paxos-message-promise = Promise
paxos-message-promise-sent =
    { $accepted_slots ->
        [0] { $from } sendet Promise für Ballot { $ballot } an { $to } und meldet keine akzeptierten Werte.
        [one] { $from } sendet Promise für Ballot { $ballot } an { $to } und meldet { $accepted_slots } akzeptierten Slot.
       *[other] { $from } sendet Promise für Ballot { $ballot } an { $to } und meldet { $accepted_slots } akzeptierte Slots.
    }
paxos-message-promise-delivered =
    { $accepted_slots ->
        [0] { $to } empfängt das Promise von { $from } für Ballot { $ballot } ohne akzeptierte Werte.
        [one] { $to } empfängt das Promise von { $from } für Ballot { $ballot } mit { $accepted_slots } akzeptierten Slot.
       *[other] { $to } empfängt das Promise von { $from } für Ballot { $ballot } mit { $accepted_slots } akzeptierten Slots.
    }
paxos-message-accept = Accept
paxos-message-accept-sent = { $from } sendet Accept für Slot { $slot } mit Ballot { $ballot } an { $to }.
paxos-message-accept-delivered = { $to } empfängt Accept von { $from } für Slot { $slot } mit Ballot { $ballot }.
paxos-message-accepted = Accepted
paxos-message-accepted-sent = { $from } sendet Accepted für Slot { $slot } mit Ballot { $ballot } an { $to }.
paxos-message-accepted-delivered = { $to } empfängt Accepted von { $from } für Slot { $slot } mit Ballot { $ballot }.
paxos-message-nack = Nack
paxos-message-nack-sent = { $from } sendet Nack für Ballot { $ballot } an { $to }, weil er bereits Ballot { $promised } zugesagt hat.
paxos-message-nack-sent-leased = { $from } sendet Nack für Ballot { $ballot } an { $to }, weil er einem anderen Knoten eine Lease gewährt hat.
paxos-message-nack-delivered = { $to } empfängt Nack für Ballot { $ballot } von { $from }, der bereits Ballot { $promised } zugesagt hat.
paxos-message-nack-delivered-leased = { $to } empfängt Nack für Ballot { $ballot } von { $from }, der einem anderen Knoten eine Lease gewährt hat.
paxos-message-heartbeat = Heartbeat
paxos-message-heartbeat-sent = { $from } sendet einen Heartbeat für Ballot { $ballot } an { $to }.
paxos-message-heartbeat-delivered = { $to } empfängt einen Heartbeat von { $from } für Ballot { $ballot }.
paxos-message-heartbeat_reply = Heartbeat-Antwort
paxos-message-heartbeat_reply-sent =
    { $chosen ->
        [one] { $from } beantwortet den Heartbeat von { $to } und meldet, dass er { $chosen } Slot gelernt hat.
       *[other] { $from } beantwortet den Heartbeat von { $to } und meldet, dass er { $chosen } Slots gelernt hat.
    }
paxos-message-heartbeat_reply-delivered =
    { $chosen ->
        [one] { $to } empfängt eine Heartbeat-Antwort von { $from }, der { $chosen } Slot gelernt hat.
       *[other] { $to } empfängt eine Heartbeat-Antwort von { $from }, der { $chosen } Slots gelernt hat.
    }
paxos-message-chosen = Catch-up-Nachricht
paxos-message-chosen-short = Catch-up
paxos-message-chosen-sent =
    { $count ->
        [one] { $from } sendet { $count } gewählten Wert ab Slot { $slot } an { $to }.
       *[other] { $from } sendet { $count } gewählte Werte ab Slot { $slot } an { $to }.
    }
paxos-message-chosen-delivered =
    { $count ->
        [one] { $to } lernt { $count } gewählten Wert ab Slot { $slot }.
       *[other] { $to } lernt { $count } gewählte Werte ab Slot { $slot }.
    }
paxos-message-probe = Probe
paxos-message-probe-sent = { $from } fragt { $to } per Probe, ob dieser von einem Leader gehört hat.
paxos-message-probe-delivered = { $to } empfängt eine Probe von { $from } mit der Frage, ob er von einem Leader gehört hat.
paxos-message-probe_reply = Probe-Antwort
paxos-message-probe_reply-sent = { $from } beantwortet die Probe von { $to } mit seinem Wissensstand zum Leader.
paxos-message-probe_reply-delivered = { $to } empfängt die Probe-Antwort von { $from }.

## Timers

paxos-timer-heartbeat = Heartbeat-Timer
paxos-timer-heartbeat-fired = Der Heartbeat-Timer von { $at } läuft ab.
paxos-timer-window = Leader-Timeout
paxos-timer-window-fired = { $at } hat zu lange nichts von einem Leader gehört.
paxos-timer-round = Runden-Timeout
paxos-timer-round-fired = { $at } erhält nicht rechtzeitig Antworten von einer Mehrheit.
paxos-timer-back_off = Backoff-Timer
paxos-timer-back_off-fired = Der Backoff von { $at } endet, und er versucht es erneut.
paxos-timer-lease = Lease
paxos-timer-lease-fired = Die Lease von { $at } läuft ab.
paxos-timer-grant = gewährte Lease
paxos-timer-grant-fired = Jede Lease, die { $at } gewährt hat, ist jetzt abgelaufen.
paxos-timer-election = Election-Timeout
paxos-timer-election-fired = Der Election-Timeout von { $at } läuft ab, ohne dass ein anderer Knoten eine Wahl gestartet hat.

## Protocol events

paxos-report-chosen = { $at } sieht, dass eine Mehrheit Slot { $n0 } mit Ballot { $n1 } akzeptiert hat. Damit ist der Wert gewählt.
paxos-report-adopted = { $at } übernimmt den bereits akzeptierten Wert für Slot { $n0 }.
paxos-report-hole_filled = { $at } füllt die Lücke in Slot { $n0 } mit einem No-op.
paxos-report-lease_ended = Die Lease von { $at } ist abgelaufen, er darf Leseanfragen also nicht mehr lokal beantworten.
paxos-report-lease_from_answer = { $at } erneuert seine Lease aufgrund einer verspäteten Antwort und beantwortet Leseanfragen wieder lokal.
paxos-report-voters_change = { $at } schlägt eine neue Konfiguration mit einem Quorum von { $n1 } aus { $n0 } vor. Bis sie gewählt ist, muss auch die Mehrheit der alten Konfiguration zustimmen.

## Warnings about settings

paxos-doubt-late_heartbeat = "timeout" ist nicht länger als "heartbeat". Die Follower starten deshalb Wahlen, bevor der nächste Heartbeat ankommt, und kein Leader hält sich. Setze es auf ein Mehrfaches des Heartbeat-Intervalls.

## Reasons. These clauses follow a colon or stand alone as sentences; "it" is the node.

paxos-reason-promised_a_higher_ballot = er hat einen höheren Ballot zugesagt
paxos-reason-lease_granted = die Lease eines Leaders gilt möglicherweise noch
paxos-reason-not_preparing = er ist nicht in der Prepare-Phase
paxos-reason-promises_another_ballot = das Promise gilt für einen anderen Ballot
paxos-reason-counted_already = die Antwort dieses Knotens wurde bereits gezählt
paxos-reason-nothing_to_propose = er hat noch keinen Wert, den er vorschlagen könnte
paxos-reason-refuses_an_earlier_ballot = das Nack gilt für einen früheren Ballot
paxos-reason-already_promised = er hat bereits Promises von einer Mehrheit
paxos-reason-already_chosen = es wurde bereits ein Wert gewählt
paxos-reason-older_than_known = er kennt diese Accepted-Nachricht oder eine neuere bereits
paxos-reason-accepts_another_ballot = die Accepted-Nachricht gilt für einen anderen Ballot
paxos-reason-answers_another_ballot = die Antwort gilt für einen anderen Ballot
paxos-reason-asks_no_more = er sucht nicht mehr nach einem Leader
paxos-reason-no_majority_answered = sein letzter Heartbeat wurde von keiner Mehrheit bestätigt
paxos-reason-not_the_leader = er ist nicht der Leader
paxos-reason-already_leads = er ist bereits Leader
paxos-reason-already_proposes = er schlägt bereits einen anderen Wert vor
paxos-reason-another_value_chosen = ein anderer Wert wurde gewählt
paxos-reason-one_decision_no_reads = Single-Decree-Paxos kennt keine Leseanfragen, die Knoten lernen nur den gewählten Wert
paxos-reason-outcome_unknown = er hat die Leader-Rolle verloren, und ob der Schreibzugriff gewählt wird, ist offen
paxos-reason-follows_nobody = er folgt keinem Leader
paxos-reason-paxos_hands_nothing_over = Paxos kennt keine Übergabe, aber nach einem Rücktritt des Leaders übernimmt ein anderer Knoten
paxos-reason-clocks_are_apart = der Uhrendrift ist größer, als die Leases voraussetzen
paxos-reason-majority_decides = in Paxos kann nur eine Mehrheit ändern, wer stimmberechtigt ist
paxos-reason-one_decision_same_voters = Single-Decree-Paxos unterstützt keine Mitgliederwechsel
paxos-reason-change_not_chosen = der vorherige Mitgliederwechsel ist noch nicht gewählt
paxos-reason-same_voters = die Stimmberechtigten blieben dieselben
paxos-reason-nobody_left = der Cluster hätte keine stimmberechtigten Mitglieder mehr
paxos-reason-has_no_vote = er ist nicht stimmberechtigt

## Node state

paxos-row-members = Stimmberechtigte
paxos-row-members_before = Alte Stimmberechtigte (noch nötig)
paxos-row-learners = Learner
paxos-row-ballot = Aktueller Ballot
paxos-row-seen = Höchster gesehener Ballot
paxos-row-commit = Gewählt bis Slot
paxos-row-chosen = Gewählte Werte
paxos-row-wish = Vorzuschlagender Wert
paxos-row-next = Nächster freier Slot
paxos-row-open = Offene Slots
paxos-row-granted = Lease gewährt an
paxos-row-promised = Zugesagt
paxos-row-used = Zuletzt verwendeter Ballot
paxos-row-accepted = Akzeptiert

## Safety properties. The names stay in English; each "broken" message describes a violation.

paxos-property-one_value_chosen = Agreement
paxos-property-one_value_chosen-violated = Für Slot { $n0 } wurden zwei verschiedene Werte gewählt. Jeden hat eine Mehrheit akzeptiert.
paxos-property-promises_survive_crashes = Durable promises
paxos-property-promises_survive_crashes-violated = { $a } ist auf einen niedrigeren Ballot zurückgefallen, als er zugesagt hatte.
paxos-property-accepted_is_safe = Safe proposals
paxos-property-accepted_is_safe-violated = { $b } hat einen neuen Wert für Slot { $n0 } akzeptiert, obwohl der Wert von { $a } aus einem niedrigeren Ballot noch gewählt werden konnte.
paxos-property-one_value_per_ballot = One value per ballot
paxos-property-one_value_per_ballot-violated =
    { $nodes ->
        [one] { $a } hat mit Ballot { $n1 } zwei verschiedene Werte für Slot { $n0 } akzeptiert.
       *[other] { $a } und { $b } haben mit Ballot { $n1 } unterschiedliche Werte für Slot { $n0 } akzeptiert.
    }
paxos-property-chosen_was_asked_for = Validity
paxos-property-chosen_was_asked_for-violated = Slot { $n0 } enthält einen Wert, den kein Client vorgeschlagen hat.
paxos-property-learned_is_chosen = Learner safety
paxos-property-learned_is_chosen-violated = { $a } hat für Slot { $n0 } einen Wert gelernt, der nicht als erster gewählt wurde.
paxos-property-reads_are_fresh = Linearizable reads
paxos-property-reads_are_fresh-violated = { $a } hat veraltete Daten mit Stand von Slot { $n0 } geliefert, obwohl der Schreibzugriff in Slot { $n1 } schon abgeschlossen war.
paxos-property-progress_of_duels = Liveness with dueling proposers
paxos-property-progress_of_duels-violated = Paxos garantiert keinen Fortschritt, wenn Proposer konkurrieren.

## Settings

paxos-setting-mode = Paxos-Variante
paxos-setting-mode-hint = Single-Decree-Paxos wählt einen einzigen Wert, den jeder Knoten vorschlagen kann. Multi-Paxos wählt einen Leader und füllt ein Log mit Werten.
paxos-choice-single = Single-Decree-Paxos
paxos-choice-multi = Multi-Paxos
paxos-setting-heartbeat = Heartbeat-Intervall
paxos-setting-heartbeat-hint = Wie oft der Leader Heartbeats sendet.
paxos-setting-window = Leader-Timeout
paxos-setting-window-hint = Wie lange ein Follower auf den Leader wartet, bevor er eine Wahl startet.
paxos-setting-slack = Jitter
paxos-setting-slack-hint = Maximale zufällige Verlängerung des Leader-Timeouts, damit nicht alle Knoten gleichzeitig eine Wahl starten.
paxos-setting-deference = Wartezeit bei fremder Kandidatur
paxos-setting-deference-hint = Wie lange ein Knoten seine eigene Kandidatur aufschiebt, nachdem er das Prepare eines anderen gesehen hat.
paxos-setting-round = Runden-Timeout
paxos-setting-round-hint = Wie lange ein Proposer auf eine Mehrheit wartet, bevor er es erneut versucht.
paxos-setting-back_off = Backoff
paxos-setting-back_off-hint = Wie lange ein Proposer nach einem Fehlversuch wartet. Sind Minimum und Maximum gleich, können konkurrierende Proposer in einen Livelock geraten.
paxos-setting-growing = Exponentieller Backoff
paxos-setting-growing-hint = Der Backoff verdoppelt sich mit jedem weiteren Fehlversuch in Folge.
paxos-setting-leases = Leader-Leases
paxos-setting-leases-hint = Die Follower lehnen andere Proposer für die Dauer der Lease ab. So kann der Leader Leseanfragen lokal beantworten.
paxos-setting-lease = Lease-Dauer
paxos-setting-lease-hint = Wie lange eine gewährte Lease gilt.
paxos-setting-drift = Maximaler Uhrendrift
paxos-setting-drift-hint = Der Leader verkürzt seine Lease um diesen Anteil, falls seine Uhr zu langsam läuft.
paxos-setting-margin = Sicherheitsabstand der Lease
paxos-setting-margin-hint = Eine feste Zeitspanne, die der Leader zusätzlich von seiner Lease abzieht.
paxos-setting-election = Election-Timeout
paxos-setting-election-hint = Wie lange ein Knoten zwischen der Suche nach einem Leader und dem Start einer Wahl wartet. Bei 0 startet er die Wahl sofort.
paxos-setting-members = Stimmberechtigte beim Start
paxos-setting-members-hint = Anzahl der Knoten, die beim Start stimmberechtigt sind, gezählt ab N1. Die übrigen sind Learner. 0 steht für alle.
paxos-setting-steps_down = Rücktritt bei Quorumverlust
paxos-setting-steps_down-hint = Der Leader tritt zurück, wenn keine Mehrheit seinen Heartbeat bestätigt, bevor der nächste fällig ist.
paxos-setting-tolerate_nacks = Nacks einer Minderheit hinnehmen
paxos-setting-tolerate_nacks-hint = Ein abgelehnter Leader bleibt Leader, solange die übrigen Acceptors eine Mehrheit bilden könnten. Mit Leases hat das keine Wirkung.

## Presets

paxos-preset-lan = Lokales Netzwerk
paxos-preset-cocagne = cocagne/paxos
paxos-preset-riak_ensemble = riak_ensemble
paxos-preset-single_decree = Single-Decree

## Rules

rule-p1 = Ein Proposer wählt einen Ballot, der höher ist als alle, die er verwendet oder gesehen hat.
rule-p1-source = Paxos.tla, Phase1a
rule-p2 = Ein Acceptor sagt einen Ballot nur zu, wenn dieser höher ist als alle bisher zugesagten. Das Promise meldet die Werte, die er bereits akzeptiert hat.
rule-p2-source = Paxos.tla, Phase1b
rule-p3 = Mit Promises einer Mehrheit muss der Proposer den gemeldeten Wert mit dem höchsten Ballot vorschlagen. Einen eigenen Wert darf er nur vorschlagen, wenn keiner gemeldet wurde.
rule-p3-source = Paxos.tla, Phase2a
rule-p4 = Ein Acceptor akzeptiert einen Vorschlag, sofern er keinen höheren Ballot zugesagt hat. Er persistiert den Vorschlag, bevor er mit Accepted antwortet.
rule-p4-source = Paxos.tla, Phase2b
rule-p5 = Ein Wert ist gewählt, sobald eine Mehrheit der Acceptors ihn mit demselben Ballot akzeptiert hat.
rule-p5-source = Voting.tla, ChosenAt
rule-p6 = Ist ein Wert gewählt, muss jeder höhere Ballot ihn übernehmen. Daher kann kein anderer Wert mehr gewählt werden.
rule-p6-source = Voting.tla
rule-p7 = Ein gescheiterter Proposer versucht es nach einem zufälligen Backoff erneut, der mit jedem Versuch wächst.
rule-p7-source = cocagne/multi-paxos-example
rule-p8 = Ein Proposer wird Leader, indem er eine einzige Prepare-Phase für alle offenen Slots abschließt.
rule-p8-source = MultiPaxos-SMR.tla
rule-p9 = Ein neuer Leader schlägt die gemeldeten Werte mit seinem eigenen Ballot erneut vor und füllt Lücken mit No-ops.
rule-p9-source = Paxos Made Simple, §3
rule-p10 = Mit einem stabilen Leader braucht jeder Wert nur einen Roundtrip. Heartbeats teilen den Followern mit, bis wohin das Log gewählt ist.
rule-p10-source = Paxos Made Simple, §3 (ein Roundtrip); Conclave selbst (die Heartbeats)
rule-p11 = Ein Proposer, der einen höheren Ballot sieht, gibt seinen eigenen auf.
rule-p11-source = cocagne/paxos
rule-p12 = Ein Knoten startet eine Wahl, wenn er innerhalb des Leader-Timeouts nichts von einem Leader hört. Kandidiert schon ein anderer Knoten, wartet er ab.
rule-p12-source = cocagne/paxos
rule-p13 = Ein Acceptor, der eine Lease gewährt, gibt anderen Proposern bis zu deren Ablauf kein Promise. Der Leader misst die Lease ab dem Senden seiner Anfrage.
rule-p13-source = riak_ensemble; Chubby-Paper, §2.2
rule-p14 = Der Leader verwendet seinen Ballot als Fencing-Token.
rule-p14-source = Folgt aus P-2
rule-p15 = Ein Leader tritt zurück, wenn keine Mehrheit seinen Heartbeat bestätigt, bevor der nächste fällig ist.
rule-p15-source = riak_ensemble, leader_tick
rule-p16 = Vor einer Wahl fragt ein Knoten eine Mehrheit nach einem aktiven Leader. Findet er keinen, wartet er einen weiteren Timeout ab.
rule-p16-source = riak_ensemble, probe und election
rule-p17 = Die Menge der Stimmberechtigten steht im Log. Bis eine neue gewählt ist, braucht jede Entscheidung eine Mehrheit in der alten und in der neuen Menge.
rule-p17-source = riak_ensemble, views

## Rules that can be disabled. "without" describes the behavior with the rule disabled; "for" states what the rule ensures.

paxos-without-promises_forgotten = Acceptors persistieren ihre Promises nicht.
paxos-for-promises_forgotten = Ein überbotener Proposer wird auch nach einem Neustart der Acceptors abgelehnt.
paxos-without-accepted_forgotten = Acceptors persistieren akzeptierte Werte nicht.
paxos-for-accepted_forgotten = Ein gewählter Wert übersteht Neustarts der Acceptors.
paxos-without-nothing_adopted = Proposer ignorieren die akzeptierten Werte, die in Promises gemeldet werden.
paxos-for-nothing_adopted = Ist ein Wert gewählt, kann kein anderer mehr gewählt werden.
paxos-without-lowest_adopted = Proposer übernehmen den gemeldeten Wert mit dem niedrigsten Ballot.
paxos-for-lowest_adopted = Melden Acceptors verschiedene Werte, behält der Proposer den, der schon gewählt sein könnte.
paxos-without-any_ballot_accepted = Acceptors akzeptieren jeden Ballot, ungeachtet ihrer Promises.
paxos-for-any_ballot_accepted = Ein verspätetes Accept eines überbotenen Proposers führt nie zu einem gewählten Wert.
paxos-without-ballots_shared = Ballots enthalten keine Proposer-ID, und Acceptors sagen denselben Ballot mehreren Proposern zu.
paxos-for-ballots_shared = Zwei Proposer verwenden nie denselben Ballot für verschiedene Werte.
paxos-without-counted_by_value = Learner zählen Accepted-Nachrichten nach Wert und ignorieren den Ballot.
paxos-for-counted_by_value = Ein Learner lernt nie einen Wert, der nicht gewählt wurde.
paxos-without-ballots_forgotten = Proposer persistieren ihre verwendeten Ballots nicht.
paxos-for-ballots_forgotten = Ein neu gestarteter Proposer verwendet nie einen alten Ballot für einen anderen Wert.
paxos-without-reported_from_own_end = Acceptors lassen in ihren Promises die Slots weg, die sie als gewählt kennen.
paxos-for-reported_from_own_end = Ein zurückgefallener neuer Leader erfährt die bereits gewählten Werte.
paxos-without-holes_left = Ein neuer Leader füllt Lücken im Log nicht.
paxos-for-holes_left = Eine Lücke im Log blockiert die späteren Slots nicht.
paxos-without-lease_from_receipt = Der Leader misst seine Lease ab dem Eintreffen der Antwort.
paxos-for-lease_from_receipt = Ein Leader beendet lokale Reads, bevor ein anderer Knoten ihn ablösen kann.
paxos-without-lease_forgotten = Ein neu gestarteter Acceptor wartet den Ablauf einer eventuell gewährten Lease nicht ab.
paxos-for-lease_forgotten = Ein neu gestarteter Acceptor wählt keinen neuen Leader mit, solange eine frühere Lease noch gelten könnte.
paxos-without-no_back_off = Ein abgelehnter Proposer versucht es sofort erneut.
paxos-for-no_back_off = Konkurrierende Proposer überbieten sich nicht endlos.
paxos-without-new_voters_alone = Während eines Mitgliederwechsels genügt die Mehrheit der neuen Konfiguration.
paxos-for-new_voters_alone = Knoten mit der alten Konfiguration können keinen widersprüchlichen Wert wählen.
