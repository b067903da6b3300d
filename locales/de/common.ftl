### Vocabulary shared by all algorithms. An algorithm overrides a "common-" message by defining it with its own prefix.

## Algorithms

common-algorithm-raft = Raft
common-algorithm-paxos = Paxos
common-algorithm-zab = Zab
common-algorithm-bully = Bully
common-algorithm-zookeeper = ZooKeeper-Rezept
common-algorithm-lease = Lease
common-algorithm-appointed = Kafka
common-algorithm-ring = Ring

## Captions next to the algorithm names

common-algorithm-ring-summary = Höchste ID, im Ring weitergereicht
common-algorithm-bully-summary = Höchste ID gewinnt
common-algorithm-appointed-summary = Vom Controller ernannt
common-algorithm-lease-summary = Befristete Sperre (Kubernetes, Consul)
common-algorithm-zookeeper-summary = Erster in der Warteschlange (Curator)
common-algorithm-zab-summary = Neueste Historie (ZooKeeper-Server)
common-algorithm-paxos-summary = Höchster Ballot (Chubby, Spanner)
common-algorithm-raft-summary = Mehrheitswahl (etcd, Consul)

## Leadership

# Fallback for algorithms that have no word of their own, such as "epoch" or "ballot".
common-term = Term
# Appended to a sentence. $term is a phrase such as "term 8".
tenure-in-term = {" "}in { $term }
# $preposition comes from the algorithm's catalog: "with" in "with token 8".
tenure-with-token = {" "}{ $preposition } { $token }
tenure-leader = { $leader } ist Leader
tenure-leader-in-term = { $leader } ist Leader in { $term }

## Headlines

common-headline-waits = Der Timeout von { $node } läuft als erster ab.
common-headline-runs = { $node } startet in { $span } eine Wahl, falls keine Nachricht seinen Timer zurücksetzt.
common-headline-before = Jeder Knoten startet mit einem Election-Timer. Der Knoten, dessen Timer zuerst abläuft, fordert Stimmen an.

## Default roles

common-title- = Follower
common-title-follower = Follower
common-title-candidate = Kandidat
common-title-leader = Leader

## Fencing rules

rule-f1 = Der Store akzeptiert einen Schreibzugriff, wenn dessen Fencing-Token mindestens so hoch ist wie alle bisherigen, und speichert dieses Token.
rule-f1-source = Kleppmann, How to do distributed locking
rule-f2 = Der Store lehnt einen Schreibzugriff mit niedrigerem Token ab und lässt seine Daten unverändert. Der Absender muss zurücktreten.
rule-f2-source = Kleppmann, How to do distributed locking
rule-f4 = Ein neuer Leader registriert sein Token beim Store, bevor er liest. So landet kein veralteter Schreibzugriff zwischen seinem Lesen und seinem ersten Schreiben.
rule-f4-source = Folgt aus F-1

## Warnings about settings

common-doubt-slow_wires = Die Latenz ist so hoch, dass Kandidaten in den Timeout laufen, bevor eine Antwort ankommt. So wird nie ein Leader gewählt. Verringere "network.latency" oder erhöhe die Timeouts des Algorithmus.

## Events. $at is the node where the event happens.

common-event-booted = { $at } startet.
common-event-booted_again = { $at } startet neu und lädt seinen Zustand von der Disk.
common-event-crashed = { $at } stürzt ab und verliert seinen flüchtigen Zustand. Die Disk bleibt intakt.
common-event-wiped = { $at } verliert alle Daten auf seiner Disk.
common-event-paused = { $at } wird pausiert.
common-event-paused_by_chance = Bei { $at } tritt eine zufällige Prozesspause auf.
common-event-resumed-timers_first = { $at } läuft weiter und verarbeitet zuerst seine abgelaufenen Timer.
common-event-resumed-inbox_first = { $at } läuft weiter und verarbeitet zuerst die wartenden Nachrichten.
# $message is a message name with its article; $name is the bare name.
common-event-sent = { $from } sendet { $message } an { $to }.
common-event-delivered = { $to } empfängt { $message } von { $from }.
common-event-waits = { $message } von { $from } wartet in der Queue, weil { $to } pausiert ist.
common-event-lost-dropped = Die Nachricht „{ $name }“ von { $from } an { $to } wird verworfen.
common-event-lost-receiver_down = Die Nachricht „{ $name }“ von { $from } geht verloren, weil { $to } ausgefallen ist.
common-event-lost-connection_broke = Die Nachricht „{ $name }“ von { $from } geht verloren, weil die Verbindung abgebrochen ist.
event-tcp =
    { $outcome ->
        [retransmitted] Die TCP-Neuübertragung von { $node } an { $peer } kommt durch, also folgen die wartenden Nachrichten.
        [retransmission_lost] Die TCP-Neuübertragung von { $node } an { $peer } bleibt unbestätigt.
       *[connection_timed_out] Die TCP-Verbindung von { $node } zu { $peer } läuft in den Timeout.
    }
common-event-timer = Bei { $at } läuft ein Timer ab: { $timer }.
common-event-saved = { $at } hat das Schreiben auf die Disk abgeschlossen.
common-event-link_up = { $at } ist jetzt mit { $peer } verbunden.
common-event-link_down = { $at } verliert die Verbindung zu { $peer }.
# $in_term is empty or a phrase with a leading space, such as " in term 8".
common-event-leader = { $at } wird Leader{ $in_term }.
common-event-still_leader = { $at } bleibt Leader{ $in_term }.
common-event-follows = { $at } wird Follower von { $leader }{ $in_term }.
# $title is a role from one of the "title" messages. English needs an article before the roles that are nouns.
common-event-became = { $at } ist jetzt { $title }{ $in_term }.
common-event-applies = { $at } führt den zuvor geprüften Schreibzugriff aus.
common-event-asked_write = Ein Client sendet eine Schreibanfrage für „{ $value }“ an { $at }.
common-event-asked_read = Ein Client sendet eine Leseanfrage für „{ $value }“ an { $at }.
common-event-asked_read_any = Ein Client fragt { $at } nach dem neuesten Wert.
common-event-written = { $at } meldet dem Client, dass sein Schreibzugriff an Index { $index } committet ist.
common-event-read = { $at } beantwortet die Leseanfrage auf dem Stand von Commit-Index { $index }.
common-event-found = { $at } beantwortet die Leseanfrage auf dem Stand von Commit-Index { $index }: { $found }.
# $why is one of the "reason" messages.
common-event-refused = { $at } lehnt die Anfrage des Clients ab: { $why }.
common-event-unknown = { $at } meldet dem Client, dass der Ausgang unbekannt ist: { $why }.
common-event-write_lost = Der Schreibzugriff „{ $value }“ ist verloren. Er wurde dem Client bestätigt, aber kein Knoten hat ihn mehr.
common-event-write_lost-led = Der Schreibzugriff „{ $value }“ ist verloren. Er wurde dem Client bestätigt, fehlt aber beim Leader { $at }.
common-event-write_discarded = Der Schreibzugriff „{ $value }“ wird verworfen. Die App hat keine Bestätigung dafür erhalten.
common-event-write_found = Der verlorene Schreibzugriff „{ $value }“ taucht wieder auf, weil { $at } ihn noch hat und jetzt Leader ist.

## The leader's workload

common-works-idle = { $at } beendet den Workload des Leaders.
common-works-raising_fence = { $at } fordert den Store auf, niedrigere Fencing-Token abzulehnen.
common-works-reading = { $at } liest den aktuellen Zustand aus dem Store.
common-works-ready = { $at } beginnt mit { $item }.
common-works-acting = { $at } beendet die Arbeit an { $item }.
common-works-waiting = { $at } hat noch keine Antwort auf den Schreibzugriff für { $item }.
common-works-refused = { $at } wird vom Store per Fencing ausgesperrt und beendet seinen Workload.

## Messages to and from the store

common-message-store_read = Leseanfrage
common-message-store_read-sent = { $from } sendet eine Leseanfrage an den Store.
common-message-store_read-delivered = Der Store empfängt eine Leseanfrage von { $from }.
common-message-raise_fence = Fencing-Anfrage
common-message-raise_fence-sent = { $from } fordert den Store auf, sein Fencing-Token zu registrieren.
common-message-raise_fence-delivered = Der Store empfängt die Anfrage von { $from }, dessen Fencing-Token zu registrieren.
common-message-store_write = Schreibanfrage
common-message-store_write-sent = { $from } sendet einen Schreibzugriff mit Token { $token } an den Store.
common-message-store_write-sent-without = { $from } sendet einen Schreibzugriff ohne Fencing-Token an den Store.
common-message-store_write-delivered = Der Store empfängt einen Schreibzugriff von { $from } mit Token { $token }.
common-message-store_write-delivered-without = Der Store empfängt einen Schreibzugriff von { $from } ohne Fencing-Token.
common-message-store_state = Leseantwort
common-message-store_state-sent = Der Store sendet seinen aktuellen Zustand an { $to }.
common-message-store_state-delivered = { $to } empfängt den aktuellen Zustand des Stores.
common-message-store_accepted = Bestätigung
common-message-store_accepted-delivered = { $to } erfährt, dass der Store seine Anfrage akzeptiert hat.
common-message-store_fenced = Ablehnung
common-message-store_fenced-sent = Der Store lehnt die Anfrage von { $to } ab, weil er bereits Token { $seen } gesehen hat.
common-message-store_fenced-delivered = { $to } erfährt, dass seine Anfrage abgelehnt wurde, weil der Store bereits Token { $seen } gesehen hat.

## The store's safety property

common-property-store_tokens_never_go_back = Monotonic fencing tokens
common-property-store_tokens_never_go_back-violated = { $a } hat mit Token { $n0 } geschrieben, nachdem der Store schon Token { $n1 } gesehen hatte.
common-risk-fencing_is_off = Fencing ist ausgeschaltet, daher akzeptiert der Store jedes Token

## Why a message was not delivered. These clauses follow a semicolon or a label.

common-loss-cut = die Verbindung ist unterbrochen
common-loss-chance = die Nachricht geht unterwegs verloren
common-loss-dropped = die Nachricht wird verworfen
common-loss-receiver_down = der Empfänger ist ausgefallen
common-loss-connection_broke = die Verbindung ist abgebrochen

## Why an action had no effect. These clauses follow a colon or stand alone as sentences.

common-reason-nobody_fits = derzeit passt kein Knoten zu diesem Ziel
common-reason-already_down = das Ziel ist bereits ausgefallen
common-reason-already_up = das Ziel läuft bereits
common-reason-not_running = der Knoten läuft nicht
common-reason-not_paused = der Knoten ist nicht pausiert
common-reason-members_stay = dieser Algorithmus unterstützt keine Mitgliederwechsel
common-reason-all_on_one_side = alle Knoten lägen auf derselben Seite der Partition
common-reason-no_such_message = keine solche Nachricht ist unterwegs
common-reason-not_a_process = diese Aktion gilt nur für einen Knoten oder einen Server
common-reason-not_a_node = das genannte Mitglied oder der genannte Nachfolger ist kein Knoten
common-reason-no_running_timer = auf dem Knoten läuft kein Timer
common-reason-no_such_traffic = über das simulierte Netzwerk laufen keine solchen Nachrichten
common-reason-client_down = der Client ist ausgefallen
common-reason-client_cut_off = der Client ist vom Knoten getrennt
common-reason-setting_is_fixed = diese Einstellung lässt sich während dieses Laufs nicht ändern
common-reason-setting_is_unused = das Ziel verwendet diese Einstellung nicht
common-reason-nothing_to_heal = es gibt keine unterbrochene Verbindung, die sich so wiederherstellen ließe
common-reason-already_cut = diese Verbindungen sind schon unterbrochen
common-reason-already_set = dieser Wert ist bereits eingestellt
common-reason-no_such_link = zwischen diesen beiden Enden gibt es keine Verbindung
common-reason-no_disk = die Festplatte dieses Knotens wird in diesem Algorithmus nicht simuliert
common-reason-no_pending_write = der Knoten hat keinen ausstehenden Schreibvorgang
common-reason-message_stalled = die Nachricht steckt in einer blockierten Verbindung fest
common-reason-discards_duplicates = eine TCP-Verbindung verwirft Duplikate
common-reason-too_many_messages = es sind zu viele Nachrichten unterwegs
common-reason-bad_value = der Wert liegt außerhalb des zulässigen Bereichs

## Actions. These complete a sentence that starts with "You" or "The scenario".

# $who is a node name or a phrase such as "the leader" (in German, in the accusative).
common-action-crash = { $who } abstürzen lassen
common-action-power_off = { $who } ausgeschaltet
common-action-restart = { $who } neu gestartet
common-action-wipe = { $who } abstürzen lassen und die Disk gelöscht
common-action-pause = { $who } pausiert
common-action-freeze_agent = den Agenten auf { $who } eingefroren
common-action-resume = { $who } weiterlaufen lassen
common-action-cut = { $ends } getrennt
common-action-mend = { $ends } wieder verbunden
common-action-isolate = { $who } isoliert
common-action-rejoin = { $who } wieder verbunden
common-action-partition = das Netzwerk partitioniert ({ $groups })
common-action-heal = alle Verbindungen wiederhergestellt
common-action-link = die Verbindung für { $ends } geändert ({ $wires })
common-action-drop = { $message } verworfen
common-action-duplicate = { $message } dupliziert
common-action-delay = { $message } um { $span } verzögert
common-action-deliver = { $message } sofort zugestellt
common-action-hold = { $span } gewartet
common-action-expire = den Timer von { $who } ablaufen lassen
common-action-flush = { $who } das Schreiben auf die Festplatte abschließen lassen
common-action-drift = für { $who } die Uhr verstellt ({ $drift })
common-action-slow_disk = für { $who } die Disk-Latenz geändert ({ $disk })
common-action-request = eine Schreibanfrage für „{ $value }“ an { $who } gesendet
common-action-requests =
    { $times ->
        [one] { $times } Schreibanfrage an { $who } gesendet
       *[other] { $times } Schreibanfragen an { $who } gesendet
    }
common-action-read = eine Leseanfrage für „{ $value }“ an { $who } gesendet
common-action-read_any = { $who } nach dem neuesten Wert gefragt
common-action-timeout_now = für { $who } einen Timeout ausgelöst
common-action-transfer = { $who } angewiesen, die Leader-Rolle an { $to } zu übergeben
common-action-resign = { $who } zum Rücktritt aufgefordert
common-action-forget_leader = { $who } seinen Leader vergessen lassen
# $how and $where are empty or start with a space.
common-action-add = { $who }{ $how } hinzugefügt
common-action-promote = { $who } zum stimmberechtigten Mitglied befördert
common-action-remove = { $who } aus dem Cluster entfernt
common-action-voters = { $nodes } als stimmberechtigte Mitglieder festgelegt{ $how }
common-action-tune = „{ $setting }“{ $where } auf { $value } gesetzt

## Parts of actions

common-link-both_ways = { $from } und { $to }
common-link-one_way = { $from } in Richtung { $to }
common-disk-own = Schreibzugriffe dauern { $time }
common-disk-as_everywhere = Schreibzugriffe haben die Standardlatenz
common-disk-stalls = , und { $chance } davon stocken
common-disk-stalls_for = , und { $chance } davon dauern { $stall }

## Action buttons. The "whom" variants name the target.

common-button-crash = Crashen
common-button-crash-whom = Crashen: { $who }
common-button-power_off = Maschine ausschalten
common-button-power_off-whom = Ausschalten: { $who }
common-button-restart = Neustart
common-button-restart-whom = Neustart: { $who }
common-button-pause = Pausieren
common-button-pause-whom = Pausieren: { $who }
common-button-freeze_agent = Nur den Agenten einfrieren
common-button-resume = Fortsetzen
common-button-resume-whom = Fortsetzen: { $who }
common-button-isolate = Isolieren
common-button-isolate-whom = Isolieren: { $who }
common-button-rejoin = Verbinden
common-button-rejoin-whom = Verbinden: { $who }
common-button-timeout_now = Timeout auslösen
common-button-request = Schreiben
common-button-request-whom = Schreiben: { $who }
common-button-heal = Heilen
common-button-heal-whom = Netzwerk heilen
common-button-read = Lesen
common-button-read-whom = Lesen: { $who }
common-button-transfer = Übergeben
common-button-transfer-whom = Übergeben: { $who }
common-button-resign = Zurücktreten
common-button-forget_leader = Leader vergessen
common-button-clock_fast = Uhr 20 % schneller
common-button-clock_slow = Uhr 20 % langsamer
common-button-clock_right = Uhr zurücksetzen
common-button-slow_disk = Langsame Disk (100 ms)
common-button-disk_right = Disk-Latenz zurücksetzen
common-button-wipe = Disk löschen
common-button-wipe-whom = Disk löschen: { $who }

## Network, disk and pause settings

common-setting-latency = Latenz pro Richtung
common-setting-latency-hint = Wie lange eine Nachricht bis zum Empfänger braucht.
common-setting-tail_chance = Langsame Nachrichten
common-setting-tail_chance-hint = Anteil der Nachrichten, die deutlich länger brauchen als üblich.
common-setting-tail_latency = Tail-Latenz
common-setting-loss = Paketverlust
common-setting-duplicate = Duplizierte Nachrichten
common-setting-disk = Schreiblatenz der Disk
common-setting-disk-hint = Stimmen und Log-Einträge zählen erst, wenn sie auf die Disk geschrieben sind.
common-setting-transport = Transport
common-setting-transport-hint = TCP sendet verlorene Pakete der Reihe nach erneut und braucht beide Richtungen einer Verbindung. Sein Backoff verzögert die Erholung nach einer Partition. Nur das Preset etcd verwendet es standardmäßig.
common-choice-preset = Wie im Preset
common-choice-datagram = Datagramme
common-choice-tcp = TCP
common-setting-every = Mittlerer Abstand der Pausen
common-setting-every-hint = Simuliert Prozesspausen, etwa durch Garbage Collection. 0 schaltet sie aus.
common-setting-length = Dauer einer Pause

## Workload and fencing settings

common-setting-job = Workload des Leaders
common-setting-pace = Arbeitsintervall
common-setting-takes = Schreibverzögerung
common-setting-takes-hint = Zeit zwischen der Entscheidung des Leaders und dem Senden des Schreibzugriffs. Eine Pause in diesem Fenster kann zu einem veralteten Schreibzugriff führen.
common-setting-raise_fence = Token vor dem Lesen registrieren
common-setting-raise_fence-hint = Andernfalls kann ein veralteter Schreibzugriff zwischen dem Lesen und dem ersten Schreiben eines neuen Leaders landen (F-4).
common-setting-clock_token = Zeitstempel als Token verwenden
common-setting-clock_token-hint = Absichtlich unsicher. Weil Uhren voneinander abweichen, kann ein veralteter Leader einen späteren Zeitstempel haben als sein Nachfolger.
common-setting-fencing = Fencing
common-setting-fencing-hint = Ob der Store veraltete Token ablehnt. „An“ gibt auch jedem Leader ein Token, „auto“ prüft nur die Token, die das System sendet.
common-setting-grants_tokens = Store vergibt Token
common-setting-grants_tokens-hint = Der Store vergibt ein Token an jeden Leader, der keines hat. Damit bestimmt faktisch der Store den Leader.
common-choice-off = aus (akzeptiert jedes Token)
common-choice-auto = auto (prüft vorhandene Token)
common-choice-on = an (lehnt veraltete Token ab)
common-choice-in_memory = fehlerhaft (Token nicht persistiert)
common-choice-strict = fehlerhaft (lehnt gleiche Token ab)
common-choice-check_then_apply = fehlerhaft (Prüfung nicht atomar)
common-choice-none = kein Workload
common-choice-database = Datenbank-Primary
common-choice-scheduler = Job-Scheduler
common-choice-partition = Log-Partition

## Values inserted into captions

common-value-on = an
common-value-off = aus
common-value-up = in Betrieb
common-value-paused = pausiert
common-value-down = ausgefallen
common-value-kept = erfüllt
common-value-broken = verletzt
common-value-withdrawn = nicht mehr garantiert
common-value-suspended = derzeit nicht garantiert

## Message fields. Each label is followed by a number.

# The labels for term, ballot and epoch must match the "reign" message of the algorithms that use them.
common-field-term = Term
common-field-ballot = Ballot
common-field-epoch = Epoche
common-field-accepted_ballot = akzeptierter Ballot
common-field-accepted_by = Proposer des akzeptierten Ballots
common-field-accepted_slots = akzeptierte Slots
common-field-alive = aktiv
common-field-attempt = Versuch
common-field-beat = Heartbeat-Nummer
common-field-by = Proposer
common-field-candidate = Kandidat
common-field-chosen = gewählt bis Slot
common-field-commit = Commit-Index
common-field-count = Anzahl
common-field-entries = Einträge
common-field-exists = existiert
common-field-finishes = markiert Abschluss
common-field-follows = folgt
common-field-granted = Stimme erteilt
common-field-hint_term = Term des Konflikts
common-field-hops = Hops
common-field-incarnation = Inkarnation
common-field-index = Index
common-field-last_index = letzter Log-Index
common-field-last_term = letzter Log-Term
common-field-leader = Leader
common-field-leased = Lease aktiv
common-field-newest = letzter Schreibzugriff
common-field-number = Nummer
common-field-offset = Offset
common-field-prev_index = vorheriger Log-Index
common-field-prev_term = vorheriger Log-Term
common-field-promised = zugesagter Ballot
common-field-promised_by = Proposer des zugesagten Ballots
common-field-request = Anfrage
common-field-seen = höchstes gesehenes Token
common-field-sequence = Sequenznummer
common-field-session = Session
common-field-sessions = Sessions
common-field-slot = Slot
common-field-success = Erfolg
common-field-token = Token
common-field-value = Wert
common-field-version = Version
common-field-zxid = zxid
common-field-zxid_counter = Zähler
common-field-zxid_epoch = Epoche

## Display names for ids that have no other name: message types, fields, settings and choices

name-accept = Accept
name-accepted = Accepted
name-ack = ACK
name-ack_epoch = ACKEPOCH
name-alive = Heartbeat
name-alter_isr = AlterPartition
name-append = AppendEntries
name-append_reply = AppendEntries-Antwort
name-beat = Heartbeat
name-beat_reply = Heartbeat-Antwort
name-bye = Verbindungsabbau
name-children = getChildren-Antwort
name-chosen = gewählte Werte
name-claim = Leader-Anspruch
name-clock_token = Zeitstempel als Token
name-close_session = closeSession
name-closed = Verbindungsende
name-commit = COMMIT
name-conflict = Konflikt
name-connect = Connect-Anfrage
name-connected = Connect-Antwort
name-coordinator = Coordinator
name-create = create-Anfrage
name-created = create-Antwort
name-delete = delete-Anfrage
name-deleted = delete-Antwort
name-diff = DIFF
name-disk = Schreiblatenz der Disk
name-diverged = abweichende Epoche
name-done = Update-Antwort
name-downwards = absteigend
name-duplicate = duplizierte Nachrichten
name-elected = Elected
name-election = Election
name-event = Watch-Event
name-every = Intervall
name-expired = Session-Ablauf
name-fenced = Fencing-Fehler
name-fetch = Fetch
name-follower_info = FOLLOWERINFO
name-following_vote = FOLLOWING-Notification
name-forward = weitergeleitetes Proposal
name-get = Get-Anfrage
name-get_children = getChildren
name-grant = Zusage
name-heartbeat = Heartbeat
name-heartbeat_reply = Heartbeat-Antwort
name-here = Heartbeat-Antwort
name-higher = jeder höhere Knoten
name-holder = Inhaber
name-idle = Antwort „kein Leader“
name-inform = INFORM
name-install = Snapshot
name-job = Art
name-join = Leader-Abfrage
name-latency = Latenz
name-leader_info = LEADERINFO
name-leading_vote = LEADING-Notification
name-length = Dauer
name-logged = ACK
name-looking_vote = LOOKING-Notification
name-loss = Paketverlust
name-multi = Multi-Paxos
name-nack = Nack
name-new_leader = NEWLEADER
name-not_below_present = aktueller Coordinator oder höher
name-ok = OK
name-pace = Intervall
name-pauses = Pausen
name-ping = PING
name-pong = PING-Antwort
name-pre_vote = PreVote-Antwort
name-pre_vote_request = PreVote
name-prepare = Prepare
name-probe = Probe
name-probe_reply = Probe-Antwort
name-promise = Promise
name-proposal = PROPOSAL
name-propose = PROPOSAL
name-put = Update-Anfrage
name-raise_fence = Token-Registrierung
name-read_index = ReadIndex
name-read_index_reply = ReadIndex-Antwort
name-record = Lease-Datensatz
name-records = Fetch-Antwort
name-refused = Ablehnung
name-request = Anfrage
name-single = Single-Decree-Paxos
name-snap = SNAP
name-snapshot = InstallSnapshot
name-state = Leader und ISR
name-submit = weitergeleitete Anfrage
name-sync = sync-Anfrage
name-synced = sync-Antwort
name-tail_chance = langsame Nachrichten
name-tail_latency = Tail-Latenz
name-takes = Schreibverzögerung
name-timeout_now = TimeoutNow
name-transitions = Lease-Wechsel
name-trunc = TRUNC
name-up_to_date = UPTODATE
name-upwards = aufsteigend
name-validate = Session-Prüfung
name-validated = Antwort auf Session-Prüfung
name-vote = RequestVote-Antwort
name-vote_request = RequestVote
name-voters = Liste der Stimmberechtigten
name-watch = Watch-Anfrage
name-watching = Watch-Antwort
name-wires = Netzwerk
name-work = Workload

## Descriptions of actions

action-by-user = Du hast { $action }.
action-by-scenario = Das Szenario hat { $action }.
action-unnamed = eine Aktion ausgeführt
action-enabled-all-rules = alle Regeln wieder aktiviert
action-disabled-rules =
    { $count ->
        [one] eine Regel deaktiviert
       *[other] { $count } Regeln deaktiviert
    }
action-disabled-rules-named =
    { $count ->
        [one] eine Regel deaktiviert ({ $effects })
       *[other] { $count } Regeln deaktiviert ({ $effects })
    }
action-target-leader = den Leader
action-target-old-leader = den alten Leader
action-target-candidate = den Kandidaten
action-target-follower = einen Follower
action-target-most-followed = den Knoten mit den meisten Followern
action-target-best-successor = den besten Nachfolger
action-target-others = alle anderen Knoten
action-as-learner = {" "}als Learner
action-forced = {" "}(erzwungen)
action-on-node = {" "}auf { $node }
action-link-defaults = Standardwerte
action-link-latency = { $latency } Latenz pro Richtung
action-link-loss = { $loss } Paketverlust
action-link-latency-and-loss = { $latency } Latenz pro Richtung, { $loss } Paketverlust
action-one-message = eine Nachricht von { $from } an { $to }
action-any-messages =
    { $every ->
        [true] jede Nachricht
       *[false] die nächste Nachricht
    }
action-named-messages =
    { $every ->
        [true] jede Nachricht vom Typ { $name }
       *[false] die nächste Nachricht vom Typ { $name }
    }
action-messages-from = { $messages } von { $node }
action-messages-to = { $messages } an { $node }
action-clock-normal = normal schnell
action-clock-drift =
    { $fast ->
        [true] { $percent } zu schnell
       *[false] { $percent } zu langsam
    }
action-value-on = an
action-value-off = aus
