### Counterexamples, and the titles of the rules that can be disabled.

## The result

counterexample-property = Verletzte Eigenschaft: { $property }
counterexample-disabled = Deaktiviert: { $rule }
counterexample-rule-applies =
    { $count ->
        [one] Hier hätte die deaktivierte Regel gegriffen: { $rules }.
       *[other] Hier hätten die deaktivierten Regeln gegriffen: { $rules }.
    }
# $events is one or two sentences.
counterexample-without-rule = Ohne die Regel: { $events }
counterexample-with-rule = Mit der Regel: { $events }
counterexample-event-because = { $event } Grund: { $reason }.
counterexample-nothing-because = Es passiert nichts. Grund: { $reason }.
counterexample-prevented = Mit der Regel führen dieselben Fehler nicht dazu.
counterexample-not-prevented = Das passiert auch, wenn alle Regeln aktiv sind.
counterexample-builtin = Dieses mitgelieferte Beispiel hat einen eigenen Cluster und eigene Einstellungen.
counterexample-compare = Mit aktiver Regel vergleichen
counterexample-first-step = Erster Schritt
counterexample-step-time = { $ms } ms
counterexample-scenario = Gegenbeispiel
counterexample-runs-diverge = Ab { $ms } ms unterscheiden sich die Läufe: { $events }
counterexample-no-violation = In diesem Lauf tritt die Verletzung nicht auf.
counterexample-view-values = Akzeptierte Werte
counterexample-column-accepted = Slot: Ballot und Wert
counterexample-view-store = Fencing-Tokens im Store
counterexample-column-token = Token
counterexample-column-store = Store
counterexample-token-accepted = nimmt Schreibzugriffe an
counterexample-token-rejected = lehnt das Token ab
counterexample-needs-one-rule = Für ein mitgeliefertes Beispiel muss genau eine Regel deaktiviert sein.
counterexample-none-exists = Für diese Regel gibt es hier kein Gegenbeispiel, weil der simulierte Leader fehlende Einträge immer zusammen mit dem Commit-Index sendet. Wichtig ist die Regel in Implementierungen, die das nicht tun.
counterexample-cli-advice = Das mitgelieferte Gegenbeispiel für diese Regel erhältst du mit --example statt --for.
counterexample-vote-forgotten = { $node } startet neu und hat seine Stimme für { $candidate } vergessen.

## The rules to disable first

counterexample-starters = Gute Regeln für den Einstieg
counterexample-play = Zeigen, was schiefgeht
counterexample-other-rules = Weitere Regeln ({ $count })

## The visible damage that follows a violation

consequence-lost-write = Datenverlust: Einem Client wurde der Schreibzugriff „{ $value }“ bestätigt, und dieser Schreibzugriff ist jetzt verloren.
consequence-conflicting-writes = Einem Client wurde „{ $first }“ an Index { $index } bestätigt, einem anderen am selben Index „{ $second }“.
consequence-conflicting-decisions = { $first } hat sich in Slot { $slot } für „{ $first_value }“ entschieden, { $second } aber für „{ $second_value }“. Clients erhalten von ihnen jetzt unterschiedliche Antworten.
consequence-diverged = { $first } und { $second } haben an Index { $index } unterschiedliche Einträge angewendet. Ihre Daten weichen deshalb voneinander ab.
consequence-leaders-in-one-term = Split Brain: { $nodes } agieren in { $term_word } { $term } gleichzeitig als Leader.
consequence-two-leaders = Split Brain: { $nodes } agieren gleichzeitig als Leader.
consequence-wrong-leader = { $leader } agiert als Leader, obwohl { $node } läuft und eine höhere ID hat.
consequence-outage = Ausfall: Der Cluster hat seit { $duration } keinen Leader.

## Harm that no safety property covers. Each has a title, the property that the run lacks, and a description.

symptom-no-leader = Ein verlängerter Ausfall
symptom-no-leader-property = Verfügbarkeit (ein Leader wird zügig gewählt)
symptom-no-leader-details = Der Cluster hat noch immer keinen Leader.
symptom-two-leaders = Ein veralteter Leader, der nicht zurücktritt
symptom-two-leaders-property = Liveness (ein abgelöster Leader tritt zurück)
symptom-two-leaders-details = { $nodes } agieren noch immer beide als Leader.
symptom-left-out = Ein aus dem Cluster ausgesperrter Knoten
symptom-left-out-property = Liveness (jeder laufende Knoten folgt dem Leader)
symptom-left-out-details = { $node } folgt dem Leader { $leader } noch immer nicht.
symptom-wrong-leader = Ein Follower, der auf den falschen Leader wartet
symptom-wrong-leader-details = { $node } versucht noch immer, { $other } zu folgen, obwohl dieser Knoten nicht führt.
symptom-deposed = Eine unnötige Wahl
symptom-deposed-property = Verfügbarkeit (ein intakter Leader bleibt Leader)
symptom-deposed-details = { $leader } war intakt, musste aber bei { $ms } ms zurücktreten.
symptom-stalled = Blockierte Schreibzugriffe
symptom-stalled-property = Liveness (Schreibzugriffe werden abgeschlossen)
symptom-stalled-details = Es ist noch kein Schreibzugriff abgeschlossen.
symptom-fenced = Ein rechtmäßiger Leader ohne Zugriff auf den Store
symptom-fenced-property = Jeder neue Leader hat ein höheres Token
symptom-fenced-details = { $leader } ist der aktuelle Leader, aber der Store lehnt sein Token ab, weil ein früherer Leader ein höheres hatte.

## Titles of counterexamples, by the ID of the violated property. Each is a noun phrase that says what goes wrong.

common-harm-one_leader_per_term = Zwei Leader-Wahlen im selben Term
common-harm-leader_append_only = Ein Leader, der sein eigenes Log überschreibt
common-harm-logs_agree = Abweichende Logs
common-harm-committed_survive = Verlust eines committeten Eintrags
common-harm-same_applied = Verschiedene angewendete Einträge am selben Index
common-harm-one_vote_per_term = Zwei Stimmen eines Servers im selben Term
common-harm-terms_never_fall = Ein vergessener Term
common-harm-commit_never_falls = Ein sinkender Commit-Index
common-harm-commit_has_quorum = Ein Commit ohne Quorum
common-harm-fresh_reads = Ein veralteter Lesezugriff
common-harm-reads_are_fresh = Ein veralteter Lesezugriff
common-harm-one_value_chosen = Zwei gewählte Werte für einen Slot
common-harm-promises_survive_crashes = Ein vergessenes Promise
common-harm-accepted_is_safe = Ein unsicherer Vorschlag
common-harm-one_value_per_ballot = Zwei Werte in einem Ballot
common-harm-chosen_was_asked_for = Ein Wert, den kein Client vorgeschlagen hat
common-harm-learned_is_chosen = Ein gelernter, aber nie gewählter Wert
common-harm-one_leader_per_epoch = Zwei Leader in einer Epoche
common-harm-epochs_never_fall = Eine vergessene Epoche
common-harm-same_history = Abweichende Historien
common-harm-nothing_committed_is_lost = Verlust committeter Daten
common-harm-one_transaction_per_zxid = Zwei Transaktionen mit derselben zxid
common-harm-order_of_the_leader = Transaktionen in falscher Reihenfolge
common-harm-committed_by_a_quorum = Ein Commit ohne Quorum
common-harm-answered_writes_stay = Ein bestätigter, aber nicht committeter Schreibzugriff
common-harm-answered_writes_are_committed = Ein bestätigter, aber nicht committeter Schreibzugriff
common-harm-primary_integrity = Auslieferung einer Transaktion, die dem Leader fehlte
common-harm-highest_live_wins = Der falsche Koordinator
common-harm-one_leader = Uneinigkeit über den Leader
common-harm-highest_wins = Der falsche Leader
common-harm-leases_do_not_overlap = Zwei Lease-Inhaber zugleich
common-harm-every_holder_has_its_number = Eine wiederverwendete Lease-Nummer
common-harm-servers_agree = Abweichende Server
common-harm-turns_in_order = Ein neuer Leader mit niedrigerem Token
common-harm-lowest_leads = Ein Leader, der die Warteschlange überspringt
common-harm-leads_by_its_own_session = Ein Leader mit dem Znode einer alten Session
common-harm-one_znode_per_session = Ein verwaister Znode
common-harm-watches_fire = Ein Watch, der nie auslöst
common-harm-store_tokens_never_go_back = Ein veralteter Schreibzugriff im Store

## Titles of the rule switches. Each says what the rule requires. The ID describes the behavior without the rule.

raft-switch-forget_vote = Jede Stimme dauerhaft speichern
raft-switch-vote_before_writing = Stimme vor dem Senden speichern
raft-switch-no_log_check = Nur für ein aktuelles Log stimmen
raft-switch-compare_length_only = Erst den letzten Term, dann die Log-Länge vergleichen
raft-switch-count_old_terms = Nur Einträge des aktuellen Terms durch Zählen committen
raft-switch-plurality = Stimmen der Mehrheit aller Server verlangen
raft-switch-accept_stale_append = AppendEntries eines veralteten Leaders ablehnen
raft-switch-truncate_always = Log nur bei einem Konflikt kürzen
raft-switch-commit_to_own_end = Nur mit dem Leader abgeglichene Einträge committen
raft-switch-count_stale_votes = Stimmen aus früheren Terms ignorieren
raft-switch-count_duplicates = Die Stimme jedes Servers nur einmal zählen
raft-switch-cling_to_office = Bei einem höheren Term zurücktreten
raft-switch-no_noop = Vor Lesezugriffen einen No-op-Eintrag committen
raft-switch-restart_timer_anyway = Wahl-Timer nach verweigerter Stimme weiterlaufen lassen
raft-switch-silent_to_stale_leader = Einem veralteten Leader den aktuellen Term mitteilen
raft-switch-no_force = RequestVote bei einer Leadership-Übergabe kennzeichnen
raft-switch-silent_to_low_pre_vote = Auf ein PreVote aus einem niedrigeren Term antworten
raft-switch-lead_before_writing = Term und Stimme speichern, bevor ein Server Leader wird
raft-switch-changes_overlap = Nur eine Mitgliedschaftsänderung zugleich erlauben
raft-switch-change_in_old_term = Vor einer Mitgliedschaftsänderung im aktuellen Term committen
raft-switch-count_the_removed = Entfernten Leader nicht zum Quorum zählen
raft-switch-new_majority_alone = Im Joint Consensus beide Mehrheiten verlangen
raft-switch-deaf_while_loading = Heartbeats während der Snapshot-Installation verarbeiten
raft-switch-members_once_committed = Konfiguration verwenden, sobald sie im Log steht
raft-switch-cut_uncommitted = Nur committete Einträge in Snapshots aufnehmen
raft-switch-answer_before_applied = Vor einem Follower-Read bis zum Read-Index aufholen

paxos-switch-promises_forgotten = Jedes Promise dauerhaft speichern
paxos-switch-accepted_forgotten = Akzeptierte Werte dauerhaft speichern
paxos-switch-nothing_adopted = Einen zuvor akzeptierten Wert übernehmen
paxos-switch-lowest_adopted = Den Wert mit dem höchsten Ballot übernehmen
paxos-switch-any_ballot_accepted = Ballots unter dem zugesagten ablehnen
paxos-switch-ballots_shared = Ballots je Proposer eindeutig machen
paxos-switch-counted_by_value = Accepted-Nachrichten je Ballot zählen
paxos-switch-ballots_forgotten = Das zuletzt verwendete Ballot speichern
paxos-switch-reported_from_own_end = Gewählte Slots im Promise melden
paxos-switch-holes_left = Lücken im Log mit No-ops füllen
paxos-switch-lease_from_receipt = Lease ab dem Senden der Anfrage zählen
paxos-switch-lease_forgotten = Nach einem Neustart gewährte Leases abwarten
paxos-switch-no_back_off = Vor einem neuen Versuch warten (Backoff)
paxos-switch-new_voters_alone = Bei einer Mitgliedschaftsänderung beide Mehrheiten verlangen

zab-switch-server_id_only = Epoche und zxid vor der Server-ID vergleichen
zab-switch-zxid_before_epoch = Epoche vor der zxid vergleichen
zab-switch-no_finalize_wait = Vor dem Festlegen auf eine bessere Stimme warten
zab-switch-epochs_not_durable = Epochen dauerhaft speichern
zab-switch-epoch_before_history = Historie vor der Epoche speichern
zab-switch-no_leader_check = Nur einem Server folgen, der LEADING meldet
zab-switch-no_round_check = Nur mit Stimmen der aktuellen Runde Leader werden
zab-switch-keep_old_vote = Übernommene Stimmen in einer neuen Runde verwerfen
zab-switch-epoch_alone = Vor der Wahl der Epoche ein Quorum befragen
zab-switch-no_truncation = Transaktionen verwerfen, die dem Leader fehlen
zab-switch-serve_before_quorum = Ein Quorum synchronisieren, bevor Clients bedient werden
zab-switch-zombie_leader = Bei Verlust des Quorums zurücktreten
zab-switch-settled_by_every_field = Endgültige Stimmen nur nach Leader und Epoche abgleichen
zab-switch-never_yields = Follower mit neuerer Historie ablehnen
zab-switch-observers_count = Observer nicht zum Quorum zählen

bully-switch-no_answer = Auf eine Election-Nachricht mit OK antworten
bully-switch-no_starting_over = Wahl neu starten, wenn keine Coordinator-Nachricht kommt
bully-switch-any_claim = Koordinator mit niedrigerer ID ablehnen
bully-switch-short_answer_timeout = Einen ganzen Roundtrip auf ein OK warten
bully-switch-no_attempt_number = Antworten auf frühere Versuche ignorieren
bully-switch-no_incarnation = Antworten von vor einem Neustart ignorieren

zookeeper-switch-lead_on_event = Warteschlange erneut prüfen, wenn ein Watch auslöst
zookeeper-switch-no_recheck = Prüfen, ob der beobachtete Znode existiert
zookeeper-switch-ignore_disconnect = Bei Verbindungsverlust zurücktreten
zookeeper-switch-no_owner_test = Prüfen, ob der Znode der aktuellen Session gehört
zookeeper-switch-sort_by_name = Znodes nach Sequenznummer sortieren
zookeeper-switch-no_guid = Vor einem erneuten create den eigenen Znode suchen
zookeeper-switch-no_rearm = Watch nach dem Wiederverbinden erneuern
zookeeper-switch-suffix_token = Die zxid statt der Sequenznummer als Token verwenden
zookeeper-switch-session_token = Die zxid statt der Session-ID als Token verwenden

lease-switch-last_writer_wins = Bei jedem Schreibzugriff die Version prüfen
lease-switch-take_what_is_held = Den Ablauf der aktuellen Lease abwarten
lease-switch-count_from_the_answer = Erneuerungsfrist ab dem Senden der Anfrage zählen
lease-switch-never_give_up = Mit Ablauf der Erneuerungsfrist zurücktreten

appointed-switch-same_epoch = Leader-Epoche für jeden neuen Leader erhöhen
appointed-switch-commit_alone = Datensatz erst committen, wenn die ganze ISR ihn hat
appointed-switch-no_truncation = Abweichendes Log kürzen
appointed-switch-anybody_is_in_sync = Leader nur aus der ISR ernennen

ring-switch-no_replacing = Niedrigere ID durch die eigene ersetzen
ring-switch-no_stopping = Niedrigere ID nach dem Senden einer höheren verwerfen
ring-switch-no_skipping = Ausgefallenen Nachbarn überspringen
ring-switch-no_returning = Übersprungene Knoten weiter kontaktieren
ring-switch-no_end = ID nach einer Runde im Ring verwerfen
ring-switch-no_starting_over = Wahl ohne Ergebnis neu starten
