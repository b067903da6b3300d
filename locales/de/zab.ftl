### Zab vocabulary.

## Server states and phases

zab-term = Epoche
zab-step_down-too_few_followers_in_sync = er verlor sein Quorum an Followern
zab-title-looking = LOOKING
zab-title-following = FOLLOWING
zab-title-leading = LEADING
zab-title-observing = OBSERVING
zab-value-looking = LOOKING
zab-value-discovery = Discovery
zab-value-synchronization = Synchronisation
zab-value-broadcast = Broadcast
zab-value-diff = DIFF
zab-value-trunc = TRUNC
zab-value-snap = SNAP

## What a quorum meter counts, as in "2 of 5 matching votes, 3 needed"

zab-bench-same_votes = übereinstimmenden Stimmen
zab-bench-promised = Bestätigungen der Epoche
zab-bench-synced = synchronen Servern

## Headlines, hints and actions

zab-algorithm-only_a_pause = Ein pausierter Leader kann nicht zurücktreten. Was wird aus seinem nächsten Schreibzugriff?
zab-algorithm-assumes = Zab setzt FIFO-Verbindungen voraus und dass eine Mehrheit der Server ihre Daten auf der Disk behält.
zab-headline-runs = { $node } beginnt eine Wahl, wenn seine Verbindung zum Leader scheitert oder nach weiteren { $span } Stille.
zab-headline-before = Die Server tauschen Stimmen aus, bis sich ein Quorum auf einen Leader einigt.
zab-action-remove = { $who } zum Observer herabgestuft

## Rule numbers that explanations cite. Do not translate.

zab-rule_on-winning = Z-19
zab-rule_on-ranking = Z-1
zab-rule_on-staying = Z-23
zab-rule_on-committing = Z-22
zab-rule_on-running = Z-2

## Messages. A zxid is written as (epoch,counter).

zab-message-looking_vote = LOOKING-Notification
zab-message-looking_vote-sent = { $from } ist LOOKING und teilt { $to } mit, dass er für N{ $leader } stimmt.
zab-message-looking_vote-delivered = { $to } empfängt eine Notification, dass { $from } in Runde { $round } für N{ $leader } stimmt.
zab-message-following_vote = FOLLOWING-Notification
zab-message-following_vote-sent = { $from } teilt { $to } mit, dass er N{ $leader } folgt (FOLLOWING).
zab-message-following_vote-delivered = { $to } empfängt eine Notification, dass { $from } dem Leader N{ $leader } folgt (FOLLOWING).
zab-message-leading_vote = LEADING-Notification
zab-message-leading_vote-sent = { $from } teilt { $to } mit, dass er LEADING ist.
zab-message-leading_vote-delivered = { $to } empfängt direkt von { $from } eine Notification, dass dieser LEADING ist.
zab-message-follower_info = FOLLOWERINFO
zab-message-follower_info-sent = { $from } verbindet sich mit { $to } und sendet FOLLOWERINFO mit der akzeptierten Epoche { $epoch }.
zab-message-follower_info-delivered = { $to } empfängt FOLLOWERINFO von { $from } mit der akzeptierten Epoche { $epoch }.
zab-message-refused = Verbindungsablehnung
zab-message-refused-sent = { $from } lehnt die Verbindung von { $to } ab, weil er nicht LEADING ist.
zab-message-refused-delivered = Die Verbindung von { $to } wird abgelehnt, weil { $from } noch nicht LEADING ist.
zab-message-leader_info = LEADERINFO
zab-message-leader_info-sent = { $from } sendet LEADERINFO an { $to } und schlägt Epoche { $epoch } vor.
zab-message-leader_info-delivered = { $to } empfängt LEADERINFO mit der vorgeschlagenen Epoche { $epoch }.
zab-message-ack_epoch = ACKEPOCH
zab-message-ack_epoch-sent = { $from } akzeptiert die neue Epoche und sendet ACKEPOCH mit seiner letzten zxid an { $to }.
zab-message-ack_epoch-delivered = { $to } empfängt ACKEPOCH von { $from }, dessen letzte zxid ({ $zxid_epoch },{ $zxid_counter }) ist.
zab-message-diff = DIFF
zab-message-diff-sent = { $from } sendet DIFF an { $to }, gefolgt von den Transaktionen, die { $to } fehlen.
zab-message-diff-delivered = { $to } empfängt DIFF und erhält nur die Transaktionen, die ihm fehlen.
zab-message-trunc = TRUNC
zab-message-trunc-sent = { $from } weist { $to } per TRUNC an, alle Transaktionen nach zxid ({ $zxid_epoch },{ $zxid_counter }) zu verwerfen.
zab-message-trunc-delivered = { $to } empfängt TRUNC und muss alle Transaktionen nach zxid ({ $zxid_epoch },{ $zxid_counter }) verwerfen.
zab-message-snap = SNAP
zab-message-snap-sent = { $from } sendet SNAP mit einem vollständigen Snapshot seines Zustands an { $to }.
zab-message-snap-delivered = { $to } empfängt SNAP und ersetzt seinen Zustand durch den Snapshot von { $from }.
zab-message-proposal = PROPOSAL
zab-message-proposal-sent = { $from } sendet PROPOSAL für zxid ({ $zxid_epoch },{ $zxid_counter }) an { $to }.
zab-message-proposal-delivered = { $to } empfängt PROPOSAL für zxid ({ $zxid_epoch },{ $zxid_counter }).
zab-message-commit = COMMIT
zab-message-commit-sent = { $from } sendet COMMIT für zxid ({ $zxid_epoch },{ $zxid_counter }) an { $to }.
zab-message-commit-delivered = { $to } empfängt COMMIT für zxid ({ $zxid_epoch },{ $zxid_counter }).
zab-message-inform = INFORM
zab-message-inform-sent = { $from } sendet INFORM mit der committeten Transaktion ({ $zxid_epoch },{ $zxid_counter }) an den Observer { $to }.
zab-message-inform-delivered = { $to } empfängt INFORM mit der committeten Transaktion ({ $zxid_epoch },{ $zxid_counter }).
zab-message-voters = Konfigurations-Update
zab-message-voters-sent =
    { $count ->
        [one] { $from } teilt { $to } mit, dass das Ensemble jetzt { $count } stimmberechtigtes Mitglied hat.
       *[other] { $from } teilt { $to } mit, dass das Ensemble jetzt { $count } stimmberechtigte Mitglieder hat.
    }
zab-message-voters-delivered =
    { $count ->
        [one] { $to } erfährt, dass das Ensemble jetzt { $count } stimmberechtigtes Mitglied hat.
       *[other] { $to } erfährt, dass das Ensemble jetzt { $count } stimmberechtigte Mitglieder hat.
    }
zab-message-new_leader = NEWLEADER
zab-message-new_leader-sent = { $from } hat seine Historie an { $to } übertragen und sendet NEWLEADER für Epoche { $epoch }.
zab-message-new_leader-delivered = { $to } empfängt NEWLEADER für Epoche { $epoch } und persistiert die Historie des Leaders.
zab-message-ack = ACK
zab-message-ack-sent = { $from } hat alles bis zxid ({ $zxid_epoch },{ $zxid_counter }) persistiert und sendet ACK.
zab-message-ack-delivered = { $to } empfängt ACK von { $from } für zxid ({ $zxid_epoch },{ $zxid_counter }).
zab-message-up_to_date = UPTODATE
zab-message-up_to_date-sent = { $from } sendet UPTODATE, damit { $to } Clients bedient.
zab-message-up_to_date-delivered = { $to } empfängt UPTODATE und bedient ab jetzt Clients.
zab-message-ping = PING
zab-message-ping-sent = { $from } sendet PING an { $to }.
zab-message-ping-delivered = { $to } empfängt PING von { $from }.
zab-message-pong = PING-Antwort
zab-message-pong-sent = { $from } beantwortet das PING von { $to }.
zab-message-pong-delivered = { $to } empfängt die PING-Antwort von { $from }.
zab-message-request = REQUEST
zab-message-request-sent = { $from } leitet die Schreibanfrage eines Clients an { $to } weiter.
zab-message-request-delivered = { $to } empfängt eine von { $from } weitergeleitete Schreibanfrage.
zab-message-closed = Verbindungsende
zab-message-closed-sent = { $from } schließt die Verbindung zu { $to }.
zab-message-closed-delivered = { $to } stellt fest, dass { $from } die Verbindung geschlossen hat.

## Timers

zab-timer-resend = Notification-Timeout
zab-timer-resend-fired = { $at } erhält keine Notifications und sendet seine Stimme erneut.
zab-timer-settle = Warten auf eine bessere Stimme
zab-timer-settle-fired = { $at } wartet nicht länger auf eine bessere Stimme, weil keine eingetroffen ist.
zab-timer-tick = Ping-Timer
zab-timer-tick-fired = { $at } pingt seine Follower an.
zab-timer-silence = Leader-Timeout
zab-timer-silence-fired = { $at } hat zu lange nichts von seinem Leader gehört.
zab-timer-limit = Timeout der Initialisierung (initLimit)
zab-timer-limit-fired = { $at } bringt innerhalb von initLimit kein Quorum an Followern zusammen.
zab-timer-open = Startverzögerung des Leaders
zab-timer-open-fired = { $at } öffnet seinen Quorum-Port, sodass sich Follower verbinden können.
zab-timer-retry = Timer für den nächsten Verbindungsversuch
zab-timer-retry-fired = { $at } versucht erneut, sich mit dem gewählten Leader zu verbinden.

## Protocol events

zab-event-elected = { $at } ist gewählt und wartet darauf, dass sich Follower verbinden.
zab-event-written = { $at } meldet dem Client, dass sein Schreibzugriff committet ist.
zab-report-settled = { $at } legt sich in Runde { $n1 } auf N{ $n0 } fest.
zab-report-epoch_proposed = { $at } schlägt Epoche { $n0 } vor.
zab-report-established =
    { $n1 ->
        [one] { $at } ist als Leader von Epoche { $n0 } etabliert. Seine Historie liegt auf { $n1 } Server.
       *[other] { $at } ist als Leader von Epoche { $n0 } etabliert. Seine Historie liegt auf { $n1 } Servern.
    }
zab-report-committed = { $at } committet Transaktion { $n0 } mit zxid ({ $n1 },{ $n2 }).
zab-report-truncated =
    { $n0 ->
        [one] { $at } verwirft { $n0 } Transaktion nach zxid ({ $n1 },{ $n2 }).
       *[other] { $at } verwirft { $n0 } Transaktionen nach zxid ({ $n1 },{ $n2 }).
    }
zab-report-snapshot_taken =
    { $n0 ->
        [one] { $at } erstellt einen Snapshot und entfernt { $n0 } alte Transaktion aus seinem Log.
       *[other] { $at } erstellt einen Snapshot und entfernt { $n0 } alte Transaktionen aus seinem Log.
    }
zab-report-closed_on = { $at } schließt die Verbindung zu N{ $n0 }, weil dieser zu lange nicht geantwortet hat.
zab-report-gave_up = { $at } tritt zurück und wechselt wieder zu LOOKING.
zab-report-lost_leader = { $at } verliert den Kontakt zum Leader N{ $n0 } und wechselt wieder zu LOOKING.
zab-report-voters_change = { $at } schlägt eine neue Konfiguration mit einem Quorum von { $n1 } aus { $n0 } vor. Bis sie committet ist, muss auch ein Quorum der alten Konfiguration zustimmen.

## Reasons. These clauses follow a colon or stand alone as sentences; "it" is the server.

zab-reason-observes = der Absender ist Observer, seine Stimme zählt also nicht
zab-reason-knows_the_voters = er kennt diese Konfiguration bereits oder nimmt gerade an keiner Wahl teil
zab-reason-majority_decides = in Zab kann nur ein Quorum ändern, wer stimmberechtigt ist
zab-reason-change_not_committed = die vorherige Rekonfiguration ist noch nicht committet
zab-reason-same_voters = die Stimmberechtigten blieben dieselben
zab-reason-new_voters_not_in_sync = kein Quorum der neuen Konfiguration ist mit ihm synchron
zab-reason-has_no_vote = er ist nicht mehr stimmberechtigt
zab-reason-not_a_voter = die Stimme gilt einem Server, der nicht stimmberechtigt ist
zab-reason-not_better_while_settling = die Stimme ist nicht besser als die, die bereits ein Quorum hat
zab-reason-only_lookers_are_answered = er antwortet nur Servern im Zustand LOOKING
zab-reason-older_round = die Stimme stammt aus einer früheren Runde
zab-reason-no_settled_quorum_yet = dieser Leader hat noch kein Quorum oder hat nicht selbst bestätigt, dass er LEADING ist
zab-reason-connection_closed_before = die Nachricht gehört zu einer geschlossenen Verbindung
zab-reason-not_the_leader = er ist nicht der Leader
zab-reason-not_a_follower_of_yours = er folgt dem Absender nicht
zab-reason-not_leading = er ist nicht LEADING
zab-reason-leader_not_leading_yet = der gewählte Server ist noch nicht LEADING, der Follower versucht es daher gleich erneut
zab-reason-too_few_followers_yet = es haben sich noch nicht genug Follower verbunden
zab-reason-promised_a_newer_epoch = er hat bereits eine höhere Epoche akzeptiert
zab-reason-a_follower_is_ahead = ein Follower hat eine neuere Historie
zab-reason-no_quorum_in_time = es kam nicht rechtzeitig ein Quorum zustande
zab-reason-too_few_followers_in_sync = für ein Quorum sind zu wenige Follower synchron
zab-reason-counter_used_up = der zxid-Zähler dieser Epoche ist erschöpft
zab-reason-logged_before = er hat dieses Proposal bereits ins Log geschrieben
zab-reason-gap_in_proposals = ein früheres Proposal fehlt
zab-reason-not_serving = er bedient derzeit keine Clients
zab-reason-outcome_unknown = er ist weder Leader noch Follower, und ob der Schreibzugriff committet wird, ist offen
zab-reason-ordered_to = ein Operator hat es angefordert
zab-reason-fenced = der Store hat ein höheres Fencing-Token gesehen
zab-reason-zab_hands_nothing_over = Zab kennt keine Übergabe, der Leader wechselt nur durch eine Wahl

## Node state

zab-row-phase = Phase
zab-row-round = Wahlrunde
zab-row-vote = Stimmt für
zab-row-vote_epoch = Epoche des Kandidaten
zab-row-vote_zxid = Letzte zxid des Kandidaten
zab-row-epoch = Aktuelle Epoche
zab-row-accepted_epoch = Akzeptierte Epoche
zab-row-zxid = Letzte zxid
zab-row-log = Historie (Epoche je Transaktion)
zab-row-in_snapshot = Transaktionen nur im Snapshot
zab-row-commit = Ausgelieferte Transaktionen
zab-row-settling = Wartet auf bessere Stimme
zab-row-votes = Stimmen dieser Runde
zab-row-settled_votes = Stimmen von Servern außerhalb der Wahl
zab-row-sync = Sync-Modus
zab-row-sync_by = Sync-Modus je Follower
zab-row-leader = Leader
zab-row-members = Stimmberechtigte
zab-row-members_before = Alte Stimmberechtigte (noch nötig)
zab-row-learners = Observer
zab-row-connected = Verbunden
zab-row-promised = Epoche bestätigt
zab-row-synced = Synchron

## Safety properties. The names stay in English; each "broken" message describes a violation.

zab-property-one_leader_per_epoch = One leader per epoch
zab-property-one_leader_per_epoch-violated = { $a } und { $b } waren beide als Leader von Epoche { $n0 } etabliert.
zab-property-epochs_never_fall = Monotonic epochs
zab-property-epochs_never_fall-violated = { $a } ist auf eine frühere Epoche zurückgefallen (akzeptierte Epoche { $n0 }, aktuelle Epoche { $n1 }).
zab-property-same_history = Total Order
zab-property-same_history-violated = { $a } hat zxid ({ $n0 },{ $n1 }) an einer Position ausgeliefert, an der ein anderer Server eine andere Transaktion ausgeliefert hat.
zab-property-nothing_committed_is_lost = Leader Completeness
zab-property-nothing_committed_is_lost-violated = { $a } wurde Leader von Epoche { $n2 }, obwohl ihm die bereits ausgelieferte zxid ({ $n0 },{ $n1 }) fehlt.
zab-property-one_transaction_per_zxid = Unique zxids
zab-property-one_transaction_per_zxid-violated = Zwei verschiedene Transaktionen haben die zxid ({ $n0 },{ $n1 }).
zab-property-order_of_the_leader = Primary Order
zab-property-order_of_the_leader-violated = { $a } hat zxid ({ $n0 },{ $n1 }) in falscher Reihenfolge ins Log geschrieben.
zab-property-committed_by_a_quorum = Quorum durability
zab-property-committed_by_a_quorum-violated = { $a } hat zxid ({ $n0 },{ $n1 }) ausgeliefert, bevor ein Quorum sie persistiert hatte.
zab-property-answered_writes_stay = Durability of acknowledged writes
zab-property-answered_writes_stay-violated = { $a } hat einem Client Schreibzugriff { $n0 } bestätigt, obwohl dieser nicht committet ist.
zab-property-primary_integrity = Primary Integrity
zab-property-primary_integrity-violated = { $a } hat zxid ({ $n0 },{ $n1 }) ausgeliefert, die dem Leader von Epoche { $n2 } zu deren Beginn fehlte.
zab-property-one_believes_it_leads = Only one server acts as leader
zab-property-one_believes_it_leads-violated = Ein veralteter Leader weiß unter Umständen noch nicht, dass er abgelöst wurde.
zab-property-reads_are_fresh = Linearizable reads
zab-property-reads_are_fresh-violated = Jeder Server beantwortet Leseanfragen aus seinem lokalen Zustand, der veraltet sein kann.

## Settings

zab-setting-tick_time = Tick-Dauer
zab-setting-tick_time-hint = Zeiteinheit für initLimit und syncLimit (tickTime). Der Leader pingt seine Follower zweimal pro Tick an.
zab-setting-init_limit = Init-Limit (Ticks)
zab-setting-init_limit-hint = Wie lange Discovery und Synchronisation jeweils dauern dürfen (initLimit).
zab-setting-sync_limit = Sync-Limit (Ticks)
zab-setting-sync_limit-hint = Wie lange Leader und Follower aufeinander warten, bevor sie die Verbindung trennen (syncLimit).
zab-setting-finalize_wait = Finalize-Wartezeit
zab-setting-finalize_wait-hint = Wie lange ein Server auf eine bessere Stimme wartet, nachdem er ein Quorum gesehen hat.
zab-setting-notification_interval = Minimales Notification-Intervall
zab-setting-notification_interval-hint = Ein Server sendet seine Stimme erneut, wenn er so lange keine Notification erhält. Das Intervall verdoppelt sich jedes Mal.
zab-setting-max_notification_interval = Maximales Notification-Intervall
zab-setting-max_notification_interval-hint = Obergrenze für den Abstand, in dem eine Stimme erneut gesendet wird.
zab-setting-connect_retry = Wartezeit zwischen Verbindungsversuchen
zab-setting-connect_retry-hint = Wie lange ein Follower bis zum nächsten Versuch wartet, wenn der gewählte Server noch nicht LEADING ist.
zab-setting-connect_tries = Verbindungsversuche
zab-setting-connect_tries-hint = Wie oft ein Follower sich zu verbinden versucht, bevor er wieder zu LOOKING wechselt.
zab-setting-weighted = Server mit Stimmgewicht
zab-setting-weighted-hint = Nur so viele Server, gezählt ab N1, zählen zum Quorum und sind wählbar. 0 steht für alle.
zab-setting-log_kept = Im Log aufbewahrte Transaktionen
zab-setting-log_kept-hint = Ein Follower, der weiter zurückliegt, erhält einen vollständigen Snapshot (SNAP) statt eines DIFF.
zab-setting-memory_kept = Transaktionen im Arbeitsspeicher
zab-setting-memory_kept-hint = Braucht ein Follower ältere Transaktionen, liest der Leader sie aus seinem Log auf der Disk.
zab-setting-members = Stimmberechtigte beim Start
zab-setting-members-hint = Anzahl der Server, die beim Start stimmberechtigt sind, gezählt ab N1. Die übrigen sind Observer. 0 steht für alle.
zab-setting-counter_limit = Maximale Transaktionen pro Epoche
zab-setting-counter_limit-hint = Wird diese Grenze überschritten, läuft der zxid-Zähler über und erzwingt eine neue Wahl.
zab-setting-opens_after = Startverzögerung des Leaders
zab-setting-opens_after-hint = Zeit, bis ein neuer Leader seinen Port öffnet. Follower, die sich früher verbinden, werden abgewiesen und versuchen es später erneut.
zab-setting-old_format = Altes Notification-Format
zab-setting-old_format-hint = Simuliert ein Rolling Upgrade. Bei gemischten Formaten werden Stimmen von Servern in FOLLOWING und LEADING nur anhand der Leader-ID verglichen.

## Presets

zab-preset-quick = Schnell (für Demos)
zab-preset-zookeeper = ZooKeeper-Beispielkonfiguration
zab-preset-zookeeper_fast = ZooKeeper mit 1/10 tickTime

## Rules

rule-z1 = Stimmen werden nach Epoche, dann nach letzter zxid, dann nach Server-ID verglichen. Der höhere Wert gewinnt.
rule-z1-source = ZooKeeper, Fast Leader Election
rule-z2 = Ein Server, der zu LOOKING wechselt, beginnt eine neue Wahlrunde, stimmt für sich selbst und benachrichtigt alle anderen Server.
rule-z2-source = ZooKeeper, Fast Leader Election
rule-z3 = Ein Server übernimmt jede Stimme, die besser ist als seine eigene, und sendet sie an alle. Er wechselt in neuere Runden und ignoriert Stimmen aus älteren.
rule-z3-source = ZooKeeper, Fast Leader Election
rule-z4 = Sobald sich ein Quorum auf eine Stimme einigt, wartet ein Server kurz auf eine bessere. Kommt keine, ist die Stimme endgültig.
rule-z4-source = ZooKeeper, Fast Leader Election
rule-z5 = Stimmen von Servern, die bereits FOLLOWING oder LEADING sind, zählen ebenfalls, auch wenn sie aus einer anderen Runde stammen.
rule-z5-source = ZooKeeper, Fast Leader Election
rule-z6 = Ein Server schließt sich einem bestehenden Leader nur an, wenn dieser selbst meldet, dass er LEADING ist.
rule-z6-source = ZooKeeper, Fast Leader Election
rule-z7 = Stimmen von Servern in FOLLOWING oder LEADING gelten als gleich, wenn Leader und Epoche übereinstimmen.
rule-z7-source = ZooKeeper, Fast Leader Election
rule-z8 = Ein Server in FOLLOWING oder LEADING antwortet Servern in LOOKING mit seiner Stimme. Ein Server in LOOKING sendet seine aktuelle Runde an Server in einer älteren Runde.
rule-z8-source = ZooKeeper, Fast Leader Election
rule-z9 = Nach einer Wahl aktualisieren die Server ihre endgültigen Stimmen auf die neue Epoche, damit später hinzukommende Server nur eine Epoche sehen.
rule-z9-source = ZooKeeper, Fast Leader Election
rule-z10 = Während der Finalize-Wartezeit verwirft ein Server jede Stimme, die nicht besser ist als seine eigene, und beginnt die Wartezeit von vorn.
rule-z10-source = ZooKeeper, Fast Leader Election
rule-z11 = Ein Follower verbindet sich mit dem gewählten Server und sendet FOLLOWERINFO mit der höchsten Epoche, die er akzeptiert hat.
rule-z11-source = Zab.tla, discovery; ZooKeeper, Leader
rule-z12 = Die neue Epoche ist um eins höher als die höchste akzeptierte Epoche, die ein Quorum meldet.
rule-z12-source = Zab.tla, discovery; ZooKeeper, Leader
rule-z13 = Ein Follower persistiert eine höhere Epoche, bevor er sie bestätigt, und kehrt nie zu einer niedrigeren zurück.
rule-z13-source = Zab.tla, discovery; ZooKeeper, Leader
rule-z14 = Ein noch nicht etablierter Leader akzeptiert keinen Follower, dessen Historie neuer ist als seine eigene.
rule-z14-source = Zab.tla, discovery; ZooKeeper, Leader
rule-z15 = Sobald ein Quorum mit ACKEPOCH geantwortet hat, macht der Leader die neue Epoche zu seiner aktuellen.
rule-z15-source = Zab.tla, discovery; ZooKeeper, Leader
rule-z16 = Der Leader synchronisiert jeden Follower: Er sendet fehlende Transaktionen (DIFF), lässt überzählige verwerfen (TRUNC) oder sendet einen vollständigen Snapshot (SNAP).
rule-z16-source = Zab.tla, synchronization; ZooKeeper, LearnerHandler
rule-z17 = Proposals, die während der Synchronisation eines Followers entstehen, werden hinter den ihm fehlenden Transaktionen eingereiht.
rule-z17-source = Zab.tla, synchronization; ZooKeeper, LearnerHandler
rule-z18 = Ein Follower persistiert erst die Historie des Leaders, dann seine aktuelle Epoche, und bestätigt erst danach NEWLEADER.
rule-z18-source = Zab.tla, synchronization; ZooKeeper, LearnerHandler
rule-z19 = Sobald ein Quorum die Historie des Leaders hat, ist diese vollständig committet und der Leader etabliert.
rule-z19-source = Zab.tla, synchronization; ZooKeeper, LearnerHandler
rule-z20 = Der Leader vergibt fortlaufende zxids an Transaktionen und schlägt sie allen Followern vor.
rule-z20-source = Zab.tla, broadcast; ZooKeeper, Leader
rule-z21 = Ein Follower schreibt Proposals der Reihe nach ins Log und bestätigt sie erst danach.
rule-z21-source = Zab.tla, broadcast; ZooKeeper, Leader
rule-z22 = Der Leader committet Proposals in zxid-Reihenfolge, jeweils sobald ein Quorum sie ins Log geschrieben hat.
rule-z22-source = Zab.tla, broadcast; ZooKeeper, Leader
rule-z23 = Ein Leader, der kein synchrones Quorum mehr hat, wechselt zu LOOKING, ebenso ein Follower, der seinen Leader verliert.
rule-z23-source = Zab.tla, broadcast; ZooKeeper, Leader
rule-z24 = Ist der zxid-Zähler einer Epoche erschöpft, erzwingt der Leader eine neue Wahl.
rule-z24-source = Zab.tla, broadcast; ZooKeeper, Leader
rule-z25 = Ein Observer stimmt nicht ab und zählt nicht zum Quorum. Er erhält nur committete Transaktionen.
rule-z25-source = ZooKeeper, Fast Leader Election; ZooKeeper, Leader
rule-z26 = Bis eine Rekonfiguration committet ist, braucht jede Entscheidung ein Quorum in der alten und in der neuen Konfiguration.
rule-z26-source = ZooKeeper, Leader

## Rules that can be disabled. "without" describes the behavior with the rule disabled; "for" states what the rule ensures.

zab-without-server_id_only = Stimmen werden nur nach Server-ID verglichen.
zab-for-server_id_only = Der Server mit der neuesten Historie wird gewählt.
zab-without-zxid_before_epoch = Stimmen werden zuerst nach zxid, dann nach Epoche verglichen.
zab-for-zxid_before_epoch = Ein neuer Leader hat alle committeten Transaktionen früherer Epochen ausgeliefert.
zab-without-no_finalize_wait = Server legen sich fest, ohne auf eine bessere Stimme zu warten.
zab-for-no_finalize_wait = Follower versuchen nicht, sich mit einem Server zu verbinden, der seine Stimme gerade geändert hat.
zab-without-epochs_not_durable = Server persistieren ihre Epochen nicht.
zab-for-epochs_not_durable = Jede Epoche hat höchstens einen Leader, auch wenn Server neu starten.
zab-without-epoch_before_history = Follower persistieren die aktuelle Epoche vor der Historie.
zab-for-epoch_before_history = Ein Server, der eine Epoche persistiert hat, besitzt auch die Historie ihres Leaders.
zab-without-no_leader_check = Server prüfen nicht, ob der gewählte Server LEADING ist.
zab-for-no_leader_check = Ein Server schließt sich keinem Leader an, der seit seiner Wahl abgestürzt ist.
zab-without-no_round_check = Ein Server wird Leader, wenn andere ihn benennen, egal in welcher Runde.
zab-for-no_round_check = Ein Server wird nie aufgrund einer veralteten Runde Leader.
zab-without-keep_old_vote = Server übernehmen ihre alte Stimme in eine neue Runde.
zab-for-keep_old_vote = Eine Stimme für einen abgestürzten Server gelangt nicht in die nächste Runde.
zab-without-epoch_alone = Der Leader bestimmt die neue Epoche, ohne ein Quorum zu fragen.
zab-for-epoch_alone = Keine Epoche wird zweimal verwendet.
zab-without-no_truncation = Follower behalten Transaktionen, die der Leader nicht hat.
zab-for-no_truncation = Ein zurückkehrender früherer Leader verwirft Transaktionen, die kein anderer Server hat.
zab-without-serve_before_quorum = Follower bedienen Clients, bevor ein Quorum die Historie des Leaders hat.
zab-for-serve_before_quorum = Clients sehen nie Transaktionen, die die nächste Wahl verwerfen könnte.
zab-without-zombie_leader = Ein Leader tritt nicht zurück, wenn er seine Follower verliert.
zab-for-zombie_leader = Ein isolierter Leader hört auf, veraltete Daten zu liefern.
zab-without-settled_by_every_field = Stimmen von Servern in FOLLOWING oder LEADING müssen in allen Feldern übereinstimmen.
zab-for-settled_by_every_field = Ein später gestarteter Server kann dem Ensemble noch beitreten.
zab-without-never_yields = Ein Leader akzeptiert Follower, deren Historie neuer ist als seine eigene.
zab-for-never_yields = Ein fälschlich gewählter Leader verwirft nie Transaktionen, die committet sein könnten.
zab-without-observers_count = Observer zählen zum Quorum.
zab-for-observers_count = Jede committete Transaktion liegt auf einer Mehrheit der Server, die den nächsten Leader wählen.
zab-failover-progress = Die Server stimmen für das neueste Log, dann für die höchste ID, und warten kurz auf späte Stimmen.
