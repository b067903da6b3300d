## Stage and timeline controls

stage-label = Clusteransicht, { $count } Knoten
stage-store-label = Gemeinsamer Store
stage-store-label-right = Gemeinsamer Store, rechte Seite
stage-ensemble = ZooKeeper
stage-close = Schließen
stage-keys = Pfeiltasten wählen, Enter öffnet die Aktionen
timeline-title = Zeitleiste

## Legend and roles

legend-title = Legende
stage-role-follower = Follower
stage-role-candidate = Kandidat
stage-role-leader = Leader
stage-role-proposer = Proposer
stage-role-acceptor = Acceptor
stage-role-learner = Learner
stage-learner-observing = Observer
stage-learner-looking = Observer
stage-role-non-member = kein Mitglied
stage-node-crashed = abgestürzt
stage-node-powered-off = ausgeschaltet

## Message tooltips

stage-tooltip-message = { $name } von { $from } an { $to }
stage-tooltip-queued = { $message }, wartet, bis eine Neuübertragung durchkommt
stage-messages-control = Nachrichten unterwegs. Mit den Pfeiltasten gehst du sie durch.
stage-undelivered-link-down = Link getrennt
stage-undelivered-packet-loss = Paketverlust
stage-undelivered-dropped = von dir verworfen
stage-undelivered-connection-lost = Verbindung weg
stage-undelivered-receiver-down = { $node } ist ausgefallen

## Text inside a node

stage-line-term = Term { $value }
stage-line-term_asked = Term { $value }?
stage-line-epoch = Epoche { $value }
stage-line-controller_epoch = Controller-Epoche { $value }
stage-line-ballot = Ballot { $value }
stage-line-asked = fragt { $value }
stage-line-asking = fragt ab
stage-line-preparing = Prepare { $value }
stage-line-accepting = Accept { $value }
stage-line-promised = Promise { $value }
stage-line-unpromised = kein Promise
stage-line-learned = gelernt { $value }
stage-line-follows = folgt { $value }
stage-line-follows_nobody = kein Leader
stage-line-coordinates = Leader
stage-line-leads = Leader
stage-line-waits_for = wartet auf { $value }
stage-line-holder = Inhaber { $value }
stage-line-no_holder = kein Inhaber
stage-line-checking = prüft
stage-line-session_state = { $value }
stage-line-takes_part = nimmt teil
stage-line-czxid = Token { $value }
stage-line-zxid = zxid { $value }
stage-value-diff = DIFF
stage-value-trunc = TRUNC
stage-value-snap = SNAP
stage-value-waits = wartet
stage-value-in_jeopardy = Jeopardy
stage-value-no_session = keine Session
stage-value-connected = verbunden
stage-value-disconnected = getrennt
stage-yes = ja
stage-no = nein

## Text next to a node

stage-vote-for = für { $node }
stage-caption-round = LOOKING, Runde { $value }
stage-caption-settling = wartet auf bessere Stimmen
stage-caption-wants_followers = wartet auf Follower
stage-caption-asks = verbindet mit { $value }
stage-caption-takes = Sync per { $value }
stage-caption-new_epoch = neue Epoche { $value }
stage-node-isolated = isoliert
stage-node-no-followers = keine Follower
stage-node-followers = Follower: { $nodes }
stage-node-disk-wiped = Disk gelöscht
stage-node-token = Token { $token }
stage-node-id = ID { $id }
stage-node-clock-drift = Uhr { $sign }{ $drift }

## Node roles in each protocol's own words

stage-role-down = Down
stage-role-standby = Standby
stage-role-primary = Primary
stage-role-replica = Replikat
stage-candidate-pre_candidate = Vorkandidat
stage-candidate-looking = Looking
stage-candidate-preparing = Proposer
stage-candidate-accepting = Proposer
stage-leader-coordinator = Koordinator
stage-leader-coordinator-short = Koord.

## Node labels

stage-note-was-leader = war der Leader
stage-note-was-leader-short = Ex-Leader
stage-note-was-primary = war der Primary
stage-note-was-primary-short = Ex-Primary
stage-note-crashed-short = down
stage-note-paused = pausiert
stage-note-agent-frozen = Agent eingefroren
stage-note-lag = Lag { $lag }
stage-note-synchronous = Sync-Standby
stage-note-lost-writes = hat verlorene Writes
stage-note-lost-writes-short = Verlust
stage-note-diverged = divergiert
stage-legend-replication = Replikation
stage-countdown-lock = Der Lock läuft ab in{" "}
stage-note-synchronous-short = sync
stage-note-over-limit = über dem Limit
stage-note-priority = Priorität { $priority }
stage-note-queued =
    { $count } ungelesene { $count ->
        [one] Nachricht
       *[other] Nachrichten
    }
stage-note-stale = hält sich für den Leader
stage-note-stale-short = alter Leader
stage-note-stale-shortest = veraltet
stage-note-cannot-commit = kein Commit möglich
stage-note-cannot-commit-short = kein Commit
stage-note-has-quorum = hat ein Quorum
stage-note-heartbeats = sendet Heartbeats
stage-note-holds-lease = hält die Lease
stage-note-holds-lease-short = hat Lease
stage-note-holds-key = hält den Leader-Key
stage-note-holds-key-short = hat Key
stage-note-first-znode = vorn in der Queue
stage-note-first-znode-short = vorn
stage-note-appointed = ernannt
stage-note-in-sync = synchron
stage-note-eligible = wählbar (ELR)
stage-note-out-of-sync = nicht in der ISR
stage-note-out-of-sync-short = ohne ISR
stage-note-watches = beobachtet { $node }
stage-note-watches-short = nach { $node }
stage-note-waits-for = wartet auf { $node }
stage-note-voted-for = stimmte für { $node }
stage-note-votes-for = stimmt für { $node }
stage-note-votes-for-itself = stimmt für sich
stage-note-promised = Promise an { $node }
stage-note-no-vote = stimmt nicht ab
stage-note-asks-higher = fragt höhere IDs
stage-note-electing = startet eine Wahl
stage-note-electing-short = wählt
stage-note-tally = { $count } von { $needed } nötigen { $unit }
stage-note-tally-short = hat { $count }, braucht { $needed }
stage-note-accepted = Accepted { $ballot }
stage-note-late-write = schreibt verspätet
stage-note-late-write-short = verspätet

## The sides of a partition

stage-side-majority = Mehrheit
stage-side-minority = Minderheit
stage-side-no-majority = Keine Mehrheit
stage-side-old-majority = Nur Mehrheit der alten Wähler
stage-side-old-majority-short = Alte Mehrheit
stage-side-new-majority = Nur Mehrheit der neuen Wähler
stage-side-new-majority-short = Neue Mehrheit
stage-side-title-voters = { $side }: { $share } Wählern
stage-side-no-voters = Ohne Stimmrecht
stage-side-share = { $count } von { $total }
stage-side-running = { $count } aktiv
stage-side-title = { $side }: { $share }
stage-side-reaches-service = Erreicht den Dienst
stage-side-reaches-service-short = Verbunden
stage-side-cut-off = Erreicht den Dienst nicht
stage-side-cut-off-short = Getrennt
stage-side-no-clients = Kein Client erreicht den Dienst
stage-side-no-service-quorum = Dienst ohne Quorum
stage-region-down = { $region } ist ausgefallen
stage-region-down-below-name = ist ausgefallen
stage-region-down-short = ausgefallen
stage-region-cut-off = { $region } ist abgeschnitten
stage-region-cut-off-below-name = ist abgeschnitten
stage-region-cut-off-short = abgeschnitten
stage-one-way = einfach
stage-other-links = Andere Verbindungen: { $time }
stage-other-links-short = Sonst: { $time }
stage-all-links = Latenz: { $time }
stage-note-timeout = Timeout { $time }
stage-timeout-ticks = { $count } × tickTime
stage-timeouts = Timeouts: { $timeouts }
stage-timeouts-and-more = Timeouts: { $timeouts } und { $more } weitere

## The store, the service and the ranking on the stage

stage-store-title = Externer Store
stage-store-title-named = Externer Store: { $name }
stage-store-highest = höchstes Token: { $token }
stage-store-highest-label = höchstes Token
stage-store-fencing-off = Fencing ist aus
stage-store-no-tokens = keine Fencing-Tokens
stage-store-fencing-on = Fencing ist an
stage-store-seat = Platz { $number }
stage-store-job = Job { $number }
stage-store-run = Lauf { $number }
stage-store-payment = Zahlung { $number }
stage-store-offset = Offset { $number }
stage-store-sold = { $node } hat Platz { $number } verkauft
stage-store-started = { $node } hat Job { $number } gestartet
stage-store-finished = { $node } hat Job { $number } beendet
stage-store-appended = { $node } hat Offset { $number } geschrieben
stage-store-with-token = { $write } (Token { $token })
stage-store-interrupted = { $node } wurde bei der Arbeit an { $item } pausiert
stage-store-interrupted-short = Bei der Arbeit an { $item } pausiert
stage-store-not-started = { $node } wurde vor dem Schreiben von { $item } pausiert
stage-store-not-started-short = Bei { $item } pausiert
stage-store-rejected-sale = Verkauf von Platz { $number } durch { $node } abgelehnt
stage-store-rejected-item = Schreibvorgang von { $node } für { $item } abgelehnt
stage-store-rejected-write = Schreibvorgang von { $node } abgelehnt
stage-store-token-lower =
    { $is_equal ->
        [true] Token { $token } ist nicht größer als { $highest }
       *[false] Token { $token } ist kleiner als { $highest }
    }
stage-store-token-less =
    { $is_equal ->
        [true] Token { $token } = { $highest }
       *[false] Token { $token } < { $highest }
    }
stage-store-stale = Veralteter Schreibvorgang von { $node } für { $item } angenommen
stage-store-stale-short = Veralteter Schreibvorgang angenommen
stage-store-sold-again = { $first } hat Platz { $number } an { $first_customer } verkauft, { $node } noch einmal an { $customer }
stage-store-both-sold = { $first } und { $node } haben beide Platz { $number } verkauft
stage-store-sold-twice = Platz { $number } wurde doppelt verkauft
stage-store-both-ran = { $first } und { $node } haben beide Job { $number } ausgeführt
stage-store-ran-twice = Job { $number } lief doppelt
stage-store-both-wrote = { $first } und { $node } haben beide Offset { $number } geschrieben
stage-store-written-twice = Offset { $number } wurde doppelt geschrieben
stage-store-rejected = Abgelehnt
stage-hub-servers = Server
stage-hub-in-sync = Synchron (ISR)
stage-hub-lease = Lease-Dienst
stage-hub-members = { $count } von { $total } Mitgliedern
stage-hub-no-majority = Nicht verfügbar: keine Mehrheit
stage-site-members = { $service }: { $count } von { $total } Mitgliedern
stage-site-members-down = { $service }: { $count } von { $total } ausgefallen
stage-site-down = { $share } aus
stage-hub-no-quorum = Nicht verfügbar: kein Ensemble-Leader
stage-hub-queue = Queue
zab-ranking-title = Höchster Rang gewinnt
zab-ranking-epoch = Epoche
zab-ranking-zxid = zxid
zab-ranking-id = ID
stage-ranking-order = { $title }: { $order }
stage-ranking-reason = { $node } schlägt { $rival } per { $field }: { $value } > { $rival_value }

## The legend

stage-legend-heartbeat = Heartbeat
stage-legend-vote_request = Stimmanfrage
stage-legend-vote = Stimme
stage-legend-vote_refused = Ablehnung
stage-legend-reply = Antwort
stage-legend-entries = Log-Einträge
stage-legend-election = Election
stage-legend-ok = OK (höhere ID lebt)
stage-legend-coordinator = Coordinator
stage-legend-elected = Elected
stage-legend-ack = Bestätigung
stage-legend-ping = Ping
stage-legend-minor = Andere Nachricht
stage-legend-prepare = Prepare: bittet um ein Promise
stage-legend-promise = Promise
stage-legend-accept = Accept: ein Vorschlag
stage-legend-accepted = Accepted
stage-legend-nack = Nack: Ablehnung
stage-legend-nomination = Stimme für diesen Server
stage-legend-instruction = Anweisung
stage-legend-lease_read = Lease lesen
stage-legend-lease_write = Lease holen oder verlängern
stage-legend-lease_granted = Lease erteilt
stage-legend-key_read = Key lesen
stage-legend-key_write = Key holen oder verlängern
stage-legend-key_granted = Key erteilt
stage-legend-queue_read = Anfrage an ZooKeeper
stage-legend-watch_event = Watch-Meldung
stage-legend-appointment = Leader und ISR
stage-legend-fetch = Abruf beim Leader
stage-legend-cut_link = Getrennte Verbindung
stage-legend-partition = Netzwerkpartition
stage-legend-store_write = Schreibzugriff
stage-legend-election_timer = Wahl-Timer
stage-legend-takeover_timer = Übernahme-Timer
stage-legend-poll_timer = Nächste Prüfung
stage-legend-reconnect_timer = Verbindungs-Timer
stage-legend-heartbeat_timer = Heartbeat-Timer
stage-link-healthy = Verbindung zwischen { $a } und { $b }
stage-wall = Partition, die { $a } von { $b } trennt

## Vote counts

stage-unit-votes = Stimmen
stage-unit-same_votes = Stimmen
stage-unit-pre_votes = PreVotes
stage-unit-heard = Antworten
stage-unit-answers = Antworten
stage-unit-holds = Acks
stage-unit-promises = Promises
stage-unit-promised = Acks
stage-unit-accepts = Antworten
stage-unit-synced = Acks
stage-tally-old = alt
stage-tally-new = neu
stage-note-joint-votes = { $configuration }: hat { $count }, braucht { $needed }
stage-role-old-leader = Alter Leader
stage-role-old-leader-short = Veraltet
stage-note-fencing-token = Fencing-Token { $token }
stage-tally-no-quorum = kein Quorum
stage-tally-quorum = Quorum

## Partitions and links

stage-link-cut = Verbindung zwischen { $a } und { $b }, in beide Richtungen getrennt
stage-link-cut-one-way = Verbindung zwischen { $a } und { $b }, { $from } erreicht { $to } nicht
stage-link-slow = Verbindung zwischen { $a } und { $b }, hohe Latenz
stage-link-lossy = Verbindung zwischen { $a } und { $b }, Paketverlust
stage-link-stalled = Verbindung zwischen { $a } und { $b }, wartet auf die Wiederholung durch TCP

## Screen reader descriptions of nodes

stage-spoken-crashed-wiped = abgestürzt, Disk gelöscht
stage-spoken-paused = pausiert
stage-spoken-late-write = sendet noch einen Schreibvorgang aus seiner Zeit als Leader
stage-spoken-voted-for-itself = hat für sich selbst gestimmt
stage-spoken-voted-for = hat für { $node } gestimmt
stage-spoken-votes = { $count } von { $needed } Stimmen
stage-spoken-timeout = Timeout in { $milliseconds } Millisekunden

## ZooKeeper ensemble

stage-znodes-empty = Die Warteschlange ist leer.
stage-znodes-list = Warteschlange: { $znodes }.
stage-znode-owner = { $node } besitzt Znode { $number }{ $watch }
stage-znode-watch = {" "}und beobachtet den Znode von { $node }

## Lease service and Kafka controller

stage-lease = Lease
stage-lease-free = frei
stage-lease-held = gehört { $node }
stage-lease-history = Verlauf
stage-lease-counts = { $holders }× vergeben, { $writes }× geändert
stage-controller = Controller
stage-controller-leader = Leader { $node }, Epoche { $epoch }
stage-controller-no-leader = kein Leader, Epoche { $epoch }
stage-controller-isr = ISR
stage-controller-elr = ELR
stage-controller-empty = leer
stage-controller-brokers = { $count } Broker
stage-countdown-renew = Die Lease endet in{" "}
stage-countdown-key = Der Leader-Key endet in{" "}
stage-countdown-heartbeat = Session von { $node } endet in{" "}
stage-lease-expired = Die Lease von { $node } ist abgelaufen
stage-service-unavailable = Antwortet nicht

## Exported images and diagrams

picture-rule-disabled = {" "}(eine Regel deaktiviert: { $effect })
picture-rules-disabled =
    { $count ->
        [one] {" "}(eine Regel deaktiviert)
       *[other] {" "}({ $count } Regeln deaktiviert)
    }
picture-lowercase-embedded = no
picture-message-lost = { $message }, verloren: { $reason }
picture-no-writes = Noch keine Schreibvorgänge.
picture-store-empty = Der Store ist noch leer.
picture-store = Store

## Store panel

store-title = Gemeinsamer Store
store-all-writes = Alle Schreibvorgänge
store-hide-writes = Schreibvorgänge ausblenden
store-no-token = Noch kein Token gesehen
store-needs-workload = Fencing braucht einen Store, den es schützen kann. Füge zuerst einen Workload hinzu.

## Workloads

ledger-title-database = Platzbuchungen
ledger-title-scheduler = Job-Verlauf
ledger-title-partition = Partitions-Log
ledger-customers = Ada Ben Cleo Dirk Eva Finn Gina Hugo Ida
ledger-job-invoices = Rechnungen
ledger-job-reminders = Mahnungen
ledger-job-payroll = Gehälter
ledger-job-backup = Backup

## Writes to the store

ledger-token-lower = { $token } ist kleiner als { $highest }
ledger-token-not-higher = { $token } ist nicht größer als { $highest }

## Store corruption

ledger-damage-stale-job = { $node } hat an Job { $number } weitergearbeitet, obwohl der Store schon Token { $token } kannte.
ledger-damage-stale-write = { $node } hat noch geschrieben, obwohl der Store schon Token { $token } kannte.
ledger-damage-newer-data = { $node } hat neuere Daten überschrieben.
ledger-damage-overwrite = { $node } hat die Daten überschrieben, die { $first } bei { $time } ms geschrieben hat.
ledger-damage-seat = Platz { $number } wurde doppelt verkauft: { $first } hat ihn bei { $time } ms an { $first_customer } verkauft, dann hat { $node } die Buchung mit { $customer } überschrieben.
ledger-damage-job = Job { $number } ({ $job }) lief doppelt: { $first } hat ihn bei { $time } ms gestartet, dann { $node } noch einmal.
ledger-damage-offset = Offset { $number } hat zwei Records: { $first } hat bei { $time } ms { $first }-{ $number } geschrieben, dann { $node } { $node }-{ $number }.

## Fencing modes

ledger-fencing-no-tokens = Schreibvorgänge tragen kein Fencing-Token, also nimmt der Store alle an.
ledger-fencing-off = Fencing ist aus, also nimmt der Store jeden Schreibvorgang an.
ledger-fencing-store-tokens = Der Store vergibt die Tokens und bestimmt damit faktisch den Leader. Rivalisierende Leader blockieren sich gegenseitig, weil jeder abgewiesene ein neues Token bekommt.
ledger-fencing-on = Der Store lehnt Tokens ab, die kleiner sind als das bisher höchste.
ledger-fencing-in-memory = Absichtlicher Bug: Der Store vergisst bei einem Absturz das höchste Token.
ledger-fencing-strict = Absichtlicher Bug: Der Store lehnt auch das aktuelle Token ab.
ledger-fencing-not-atomic = Absichtlicher Bug: Token-Prüfung und Schreiben sind nicht atomar.
ledger-fencing-wrong-resource = Absichtlicher Bug: Das Fencing des neuen Leaders trifft eine andere Ressource.

## Actions

action-value-range = { $low } bis { $high }

## Events

event-line-unknown-action = Eine Aktion wurde ausgeführt.
event-line-message =
    { $vowel ->
        [true] die Nachricht { $name }
       *[false] die Nachricht { $name }
    }

## Screen reader announcements

spoken-milliseconds = Millisekunden
spoken-microseconds = Mikrosekunden
spoken-partition-separator = getrennt von
spoken-more-events = { $count } weitere Ereignisse. { $latest }

## Numbers and lists

number-decimal-point = {","}
number-group-separator = {"\u202F"}
number-percent = { $number } %
number-no-nodes = kein Knoten
number-list-and = { $first } und { $last }
number-word-0 = Kein
number-word-1 = Ein
number-word-2 = Zwei
number-word-3 = Drei
number-word-4 = Vier
number-word-5 = Fünf
number-word-6 = Sechs
number-word-7 = Sieben
number-word-8 = Acht
number-word-9 = Neun
action-refused = Die Aktion hatte keine Wirkung: { $reason }.
action-refused-by = Die Aktion hatte bei { $node } keine Wirkung: { $reason }.
stage-side-nodes = { $count } Knoten
stage-note-queued-short = { $count } ungelesen
stage-lease-partly-expired = Für { $count } von { $total } abgelaufen
stage-note-lease-left = wartet { $time }
stage-note-lease-over = darf übernehmen
stage-note-lease-over-short = bereit
