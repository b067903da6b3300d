## Main menu

menu-import-export = Import und Export
nav-steps-about = Wähle, welche Nachricht ankommt oder verloren geht
nav-steps = Schritt für Schritt
nav-exam = Wer kann gewählt werden?
nav-exam-about = Gib für eine Klausurfrage das Log jedes Knotens ein
nav-compare = Vergleichen
nav-compare-about = Zwei Algorithmen mit denselben Fehlern
nav-lab = Labor
nav-lab-about = Algorithmus oder Timeout wählen
nav-scorecard = Entwurf testen
nav-scorecard-about = Deine Entscheidungen an Ausfällen prüfen
nav-editor = Code-Editor
nav-editor-about = Eine eigene Wahl schreiben und testen
nav-incident = Vorfallanalyse
nav-incident-about = Abspielen, was ein echter Cluster aufgezeichnet hat
menu-edit-as-text = Als Text bearbeiten
menu-presentation-mode = Präsentationsmodus
menu-leave-presentation-mode = Präsentationsmodus beenden
menu-this-page = Diese Seite
menu-run = Dieser Lauf
menu-other-actions = Weitere Aktionen
menu-recover = Neu starten oder fortsetzen
menu-network = Netzwerk und Wahlen
menu-break-rules = Regeln brechen
search-disable-rule = Regel deaktivieren
menu-show-diagram = Nachrichtendiagramm anzeigen
menu-hide-diagram = Nachrichtendiagramm ausblenden
menu-keyboard-shortcuts = Tastenkürzel
menu-theme =
    { $name ->
        [light] Farbschema: hell
        [dark] Farbschema: dunkel
       *[other] Farbschema: automatisch
    }

## The tools above the stage

tools-add-node = Knoten hinzufügen
add-node-limit = Du kannst Knoten hinzufügen, bis der Cluster { $count } hat.
add-node-needs-leader = Nur der Leader kann einen Knoten hinzufügen. Warte, bis einer gewählt ist.
add-node-invalid-scenario = Dieses Szenario funktioniert nicht mit einem weiteren Knoten.
add-node-joining = Der Leader nimmt { $node } als Voter auf.
add-node-restarted = Dieser Algorithmus kennt in Conclave keine Mitgliedschaftsänderungen. Deshalb hat ein neuer Lauf mit { $count } Knoten begonnen.
store-dialog-about = Lass den Leader in einen externen Store schreiben und isoliere oder pausiere ihn dann. Ein veralteter Leader kann den Store beschädigen. Mit Fencing lehnt der Store Schreibzugriffe mit einem alten Token ab.
store-dialog-choose = Wähle einen Workload. Das startet einen neuen Lauf ohne Fencing.
store-dialog-remove = Store entfernen

## Milestone filter

playback-filter = Art der Meilensteine
playback-filter-tooltip = Legt fest, wo die Meilenstein-Buttons und Umschalt + Pfeiltasten anhalten
playback-filter-all = Alle
# Also a heading in the list of built-in scenarios.
playback-filter-elections = Wahlen
playback-filter-leader-changes = Leader-Wechsel
playback-filter-faults = Fehler
playback-filter-rejections = Ablehnungen
playback-filter-commits = Commits
playback-filter-corruption = Datenkorruption
playback-filter-violations = Sicherheitsverletzungen

## Descriptions of Raft's settings. Their names are in raft.ftl.

raft-setting-election_timeout-hint = Wie lange ein Follower auf den Leader wartet, bevor er eine Wahl startet. Der Wert wird jedes Mal zufällig aus diesem Bereich gewählt.
raft-setting-heartbeat-hint = Wie oft der Leader Heartbeats sendet. Das Intervall sollte höchstens halb so lang sein wie der minimale Election-Timeout.
raft-setting-tick-hint = Timeouts werden in ganzen Ticks gemessen. 0 schaltet Ticks aus.
raft-setting-tick_phase-hint = Versatz der Ticks dieses Servers innerhalb des Tick-Intervalls. Bei 0 zählen die Ticks ab dem Start des jeweiligen Timers.
raft-setting-pre_vote-hint = Ein Server prüft, ob er eine Wahl gewinnen könnte, bevor er seinen Term erhöht.
raft-setting-check_quorum-hint = Ein Leader tritt zurück, wenn er kein Quorum erreicht. Follower ignorieren RequestVote, solange sie Kontakt zu einem Leader haben.
raft-setting-reset_on_step_down-hint = Andernfalls wird der Timer nur zurückgesetzt, wenn ein Server seine Stimme vergibt oder vom Leader hört.
raft-setting-refused_by_quorum_steps_back-hint = Andernfalls wartet ein Kandidat, der nicht mehr gewinnen kann, auf seinen Election-Timeout.
raft-setting-write_before_asking-hint = Ein Kandidat schreibt seine eigene Stimme auf die Disk, bevor er RequestVote sendet.
raft-setting-tell_commits_at_once-hint = Andernfalls erfahren die Follower den neuen Commit-Index mit dem nächsten AppendEntries.
raft-setting-etcd_rules-hint = Veraltete Leader erhalten nur mit PreVote oder CheckQuorum eine Antwort, veraltete Kandidaten nie. Timeouts werden nur bei einem Rollen- oder Term-Wechsel neu gewählt.
raft-setting-etcd_server-hint = Eine langsame Disk verzögert auch die Heartbeats. Der erste Election-Timeout nach dem Start ist deutlich kürzer.
raft-setting-reads-hint = ReadIndex bestätigt die Leader-Rolle bei jeder Leseanfrage mit einem Quorum. Lease-Reads verzichten darauf, solange die Lease gilt. Lokale Reads prüfen nie.
raft-setting-follower_reads-hint = Ein Follower holt den Read-Index vom Leader und antwortet, sobald er aufgeholt hat. Andernfalls verweist er den Client an den Leader.
raft-setting-priority-hint = Ein Server stimmt nur dann für einen Kandidaten mit niedrigerer Priorität, wenn dessen Log länger ist als sein eigenes.
raft-setting-members-hint = Anzahl der Knoten, die beim Start stimmberechtigt sind, gezählt ab N1. Die übrigen lassen sich später hinzufügen. 0 steht für alle.
raft-setting-learners-hint = Anzahl der Knoten nach den Stimmberechtigten, die das Log replizieren, aber nicht abstimmen.
raft-setting-snapshot_every-hint = Anzahl committeter Einträge, nach der ein Server sein Log zu einem Snapshot kompaktiert. 0 schaltet Snapshots aus.
raft-setting-snapshot_time-hint = Wie lange ein zurückgefallener Server braucht, um einen Snapshot des Leaders zu installieren.
raft-setting-trailing_entries-hint = Wie viele Einträge ein Server im Log behält, obwohl ein Snapshot sie abdeckt. Ein Follower, der nicht weiter zurückliegt, holt ohne Snapshot auf.
raft-setting-wait_for_install-hint = Ein Server startet erst dann eine Wahl, wenn er den Snapshot fertig installiert hat.
raft-setting-heartbeat_timeout-hint = Wie in hashicorp/raft prüft ein Follower in zufälligen Abständen, ob der Leader so lange geschwiegen hat. Den Election-Timeout nutzen dann nur Kandidaten. 0 schaltet das ab.
raft-setting-leader_lease_timeout-hint = Ein Leader tritt zurück, sobald er so lange von keinem Quorum gehört hat, mit oder ohne CheckQuorum. 0 schaltet das ab.
raft-setting-learner_first-hint = Ein hinzugefügter Server tritt als Learner bei. Der Leader gibt ihm das Stimmrecht, sobald er aufgeholt hat.
raft-setting-max_entries-hint = So viele Einträge enthält ein AppendEntries höchstens.
raft-setting-pause_for_snapshot-hint = Nach einem Snapshot sendet der Leader dem Follower nur Heartbeats, bis dieser ihn bestätigt. Follower, die nicht antworten, erhalten keine Snapshots.
raft-setting-apply_changes_on_commit-hint = Eine Änderung gilt erst, wenn die bisherigen Stimmberechtigten sie committet haben. Andernfalls gilt sie, sobald sie im Log steht.
raft-setting-reconfig_check-hint = Der Leader lehnt Änderungen ab, die das gewählte System für riskant hält, etwa das Entfernen eines gesunden Mitglieds, während ein anderes ausgefallen ist.
raft-setting-forward_proposals-hint = Ein Follower leitet Schreibanfragen und Mitgliedschaftsänderungen an den Leader weiter. Andernfalls lehnt er sie ab.
raft-setting-hold_proposals-hint = Mit Proposal-Weiterleitung hält ein Server, der keinen Leader kennt, eine Schreibanfrage zurück, bis er von einem erfährt oder ihr Timeout abläuft.
raft-setting-piggyback_commit-hint = Server erfahren den Commit-Index auch aus Stimmanfragen, deren Ablehnungen und ReadIndex-Antworten.
raft-setting-delay_votes_after_restart-hint = Ein neu gestarteter Server ignoriert Stimmanfragen für die Dauer des minimalen Election-Timeouts, weil die Lease des Leaders noch auf ihm beruhen kann.
raft-setting-after_timeout_now-hint = TimeoutNow kann noch ankommen, nachdem die Übergabe abgebrochen wurde. Vertraut der Leader dann weiter seiner Lease, kann er veraltete Werte liefern.

## Cluster setup

cluster-layout = Aufteilung
cluster-layout-one-site = Ein Standort
cluster-layout-two-sites = Zwei Standorte
cluster-layout-tiebreaker = Zwei Standorte und Tiebreaker
cluster-layout-three-regions = Drei Regionen
cluster-layout-custom = Eigene
cluster-layout-tip = Die Latenzen änderst du im selben Menü unter „Cluster einrichten“.
cluster-open = Cluster einrichten …
election-cases-title = Nachrichten einer Wahl zählen
election-case-best = Bester Fall
election-case-worst = Schlechtester
election-cases-choose = Wer beginnt?
election-menu-item = Auswählen, wer eine Wahl beginnt …
election-dialog-title = Wer beginnt die Wahl?
election-crashed = Abgestürzt
election-starts = Beginnt
election-all-start = (alle)
election-formulas = Nachrichten bei n Knoten
election-run = Wahl starten
election-plan-no-starter = Wähle mindestens einen laufenden Knoten, der die Wahl beginnt.
cluster-open-summary = Namen, Logs, IDs, Timeouts und Latenzen
cluster-app =
    { $has_app ->
        [true] App entfernen
       *[false] App hinzufügen
    }
cluster-app-summary = Ein Client, der schreibt und nach Timeouts wiederholt
cluster-title = Cluster einrichten
cluster-region-delays = Latenzen zwischen Regionen
cluster-one-way = Eine Richtung
cluster-round-trip = Hin und zurück
cluster-name = Name
cluster-region = Region
cluster-no-region = Keine Region
# $setting is a name such as "Election timeout".
cluster-default-timeout = { $setting } (Standard)
cluster-link-delays = Latenzen der Verbindungen
cluster-link-delays-hint = Jede Latenz gilt für eine Richtung. Für ein leeres Feld gilt der graue Wert.
cluster-default-delay = Standardlatenz
cluster-tcp = Nachrichten über TCP senden, ohne neu zu verbinden
cluster-local-delay = Latenz innerhalb einer Region
cluster-regions = Regionen
cluster-regions-hint = Die Knoten einer Region können gemeinsam ausfallen. Eine leere Region wird entfernt.
cluster-region-number = Name von Region { $number }
cluster-add-region = Region hinzufügen
cluster-other-names = Weitere Namen
cluster-store = Store
cluster-service = Koordinationsdienst
cluster-cancel = Abbrechen
cluster-start = Lauf starten
cluster-invalid-range = Gib eine Zeit von { $low } bis { $high } ein, etwa 150 ms, oder einen Bereich wie 150-300 ms.
cluster-invalid-time = Gib eine Zeit von { $low } bis { $high } ein, etwa 500 ms.
cluster-invalid-count = Gib eine ganze Zahl von { $low } bis { $high } ein.
cluster-region-in-script = Das Szenario enthält eine Aktion für diese Region. Sie braucht deshalb mindestens einen Knoten.
cluster-too-many-members = Der Dienst kann insgesamt höchstens { $limit } Mitglieder haben.
cluster-patroni-tip = Regionen, Lag und den synchronen Modus findest du im Menü neben „Patroni“ unter „Cluster einrichten“.
settings-setup-hint = Der Lauf steht bei 0 ms. Änderungen gelten deshalb von Anfang an, auch für die erste Wahl.
settings-restart-with = Mit diesen Einstellungen neu starten

## Regions in Inspect

panel-region-survived = { $count } Knoten. Der Cluster übersteht den Ausfall dieser Region.
panel-region-needed = { $count } Knoten. Ohne diese Region kann kein Leader gewählt werden.
panel-commit = Commit
panel-commit-round-trip = { $time } von Leader { $leader } zu { $follower } und zurück. Diese Antwort vervollständigt das Quorum. Schreibzugriffe auf die Platte kommen hinzu.
panel-commit-no-quorum = Leader { $leader } erreicht kein Quorum.
panel-commit-no-leader = Es gibt keinen Leader.

## Timing check

# Follows the result if the nodes have different timeouts or links.
settings-timing-node = Das sind die Werte von { $node }, dem am stärksten gefährdeten Knoten.
settings-warning-prefix = Warnung:{" "}
settings-timing-heartbeat-too-slow = Der Election-Timeout ist zu kurz. Zwischen zwei Heartbeats liegen bis zu { $gap }, Follower warten aber nur { $timeout }. Sie setzen daher immer wieder intakte Leader ab, wenn du das Heartbeat-Intervall nicht verkürzt.
settings-timing-votes-too-slow = Der Election-Timeout ist zu kurz. Eine Wahlrunde dauert bis zu { $round_trip }, ein Kandidat wartet aber nur { $timeout }.
settings-timing-split-votes = Es drohen Split Votes. Eine Wahlrunde dauert bis zu { $round_trip } und damit einen großen Teil des Election-Timeouts von { $timeout }.
settings-timing-lost-heartbeat = Rechne mit unnötigen Wahlen. Schon ein verlorener Heartbeat kann den Election-Timeout von { $timeout } ablaufen lassen.
settings-timing-ok = Die Timing-Bedingung ist erfüllt. Eine Wahlrunde dauert bis zu { $round_trip }, deutlich weniger als der kürzeste Election-Timeout von { $timeout }.

## Events panel and event log

panel-events-empty = Noch keine Ereignisse. Klicke auf „Start“.
panel-events-only-heartbeats = Zuletzt gab es nur Heartbeats.
panel-events-no-recent = Zuletzt gab es keine Ereignisse.
panel-event-log = Alle Ereignisse
panel-event-number = Ereignis { $number }
panel-filter = Filter
panel-filter-actions = Aktionen
panel-filter-leadership = Leadership
panel-filter-clients = Clients
panel-filter-timers = Timer und Festplatten
panel-filter-routine = Heartbeats und Routineereignisse
panel-log-search = Ereignisse durchsuchen
panel-log-search-placeholder = Suchen (z. B. N3)
panel-log-only-routine = Die Liste enthält nur die jüngsten Ereignisse, und das waren nur Heartbeats und andere Routine. Frühere findest du in der Zeitleiste.
panel-log-no-matches = Keine Ereignisse passen zum Filter.
panel-log-one-event = 1 Ereignis. Wähle es aus, um dorthin zu springen.
panel-log-all-events = { $count } Ereignisse, die neuesten zuerst. Wähle eines aus, um dorthin zu springen.
panel-log-recent-events = Die letzten { $count } passenden Ereignisse, die neuesten zuerst. Wähle eines aus, um dorthin zu springen.
panel-log-show-older = Ältere Ereignisse anzeigen
panel-now = jetzt

## Node table

panel-column-node = Knoten
panel-column-state = Zustand
panel-column-follows = Folgt
panel-column-timer = Timer
# The votes or acknowledgments that a node has collected.
panel-column-tally = Zählstand
panel-column-on-disk = Persistent

## Explanations

panel-why-label = Warum? { $subject }
panel-why-leader = Warum ist er Leader?
panel-why-not-leader = Warum ist er nicht Leader?
panel-why-sent = Warum wurde diese Nachricht gesendet?
panel-explain-event = Erklären
panel-explain-message = Warum gesendet?
panel-why-close = Erklärung schließen
panel-why-related = Verwandte Fragen
panel-why-replay-all-rules = Mit allen Regeln erneut abspielen
panel-why-hint = Zeiten in ms. Wähle ein Ereignis aus, um dorthin zu springen.
panel-why-events = Ablauf
panel-why-rules = Regeln und Quellen
# For example: Raft paper, §5.2 · rule R-5
panel-rule-source = { $source } · Regel { $rule }

## Safety properties panel

panel-safety-holding =
    { $count ->
        [one] { $count } Eigenschaft erfüllt, nach jedem Ereignis geprüft
       *[other] { $count } Eigenschaften erfüllt, nach jedem Ereignis geprüft
    }
panel-safety-violated-count = { $count } verletzt
# The next three may be followed by a time, such as "at 500 ms".
panel-safety-violated = verletzt{" "}
panel-safety-suspended = derzeit nicht garantiert{" "}
panel-safety-disk-lost = nicht garantiert seit dem Datenverlust auf { $node }{" "}
panel-safety-not-guaranteed = nicht garantiert
panel-at-time = bei { $ms } ms
panel-safety-checks =
    { $count ->
        [one] { $count } Prüfung
       *[other] { $count } Prüfungen
    }
panel-safety-checks-thousands = { $count } Tsd. Prüfungen

## Membership changes

faults-add-voter = Als Voter hinzufügen
faults-add-learner = Als Learner hinzufügen
faults-promote = Zum Voter hochstufen
faults-remove-member = Aus dem Cluster entfernen
faults-sole-voter = Zum einzigen Voter machen
faults-demote = Stimmrecht entziehen
settings-single-decree = Single-Decree-Paxos
settings-single-decree-summary = Proposer ringen um einen Wert
propose-title = Einen Wert vorschlagen
propose-submit = Vorschlagen
propose-node = Proposer
propose-value = Wert
propose-limit = Ein Wert ist ein beliebiger Text mit bis zu 8 Zeichen. Umlaute und Emojis zählen doppelt oder mehr.
propose-too-late = Ein Wert ist schon gewählt, in diesem Lauf kann also kein anderer mehr gewinnen.
propose-error-empty = Gib einen Wert ein.
propose-error-too-long = Dieser Wert ist zu lang.
propose-error-unprintable = Ein Wert darf keine Steuerzeichen enthalten.
propose-first-example = Apfel
propose-second-example = Birne
duel-title = Duell starten
duel-own-values = Ein Duell mit eigenen Werten starten
duel-about = Startet einen neuen Lauf. Der zweite Proposer sendet Prepare, kurz bevor das Accept des ersten ankommt.
duel-simultaneous = Beide gleichzeitig starten (dann kann der andere Wert gewinnen)
duel-first = Erster Vorschlag
duel-second = Zweiter Vorschlag
duel-submit = Duell starten
duel-error-same-node = Ein Duell braucht zwei verschiedene Proposer.
faults-replace-member = { $node } durch diesen Knoten ersetzen
# An operator reconfigures a cluster that has lost its quorum.
faults-force-reconfigure = Entfernen ausgefallener Knoten erzwingen

## Partitions and gestures on the stage

faults-partition-title = Netzwerk partitionieren
faults-partition-empty = Alle Knoten liegen auf derselben Seite, daher entsteht keine Partition.
partition-choose = Wähle die Knoten zum Abtrennen.
partition-store = Store erreichbar von
partition-service = Dienst erreichbar von
partition-named = { $name } erreichbar von
partition-both-sides = beiden Seiten
partition-selected = den gewählten
partition-others = den anderen
partition-cut = Trennen
partition-cancel = Abbrechen
gesture-drop-cut-off = Loslassen trennt { $node } ab
gesture-drop-join = Auf diese Seite verschieben
gesture-drop-join-node = Loslassen verbindet mit { $node }
gesture-drop-heal = Loslassen behebt die Partition
gesture-swipe-hint = Zum Trennen über Verbindungen wischen
gesture-swipe-tip = Oder wische über Verbindungen.
gesture-release-cut =
    Loslassen trennt { $count ->
        [one] 1 Verbindung
       *[other] { $count } Verbindungen
    }
gesture-release-cut-off = Loslassen trennt { $nodes } ab
gesture-release-cut-off-many = Loslassen trennt { $count } Knoten ab
gesture-partition = Netzwerkpartition
gesture-move-to-side = Auf die Seite von { $node }
gesture-dropped = Verworfen: { $message }
gesture-one-run = Das betrifft nur diesen Lauf.

## Network links

faults-link-choice = Verbindung
faults-link-status = Status: { $state }
faults-no-links = Ein einzelner Knoten hat keine Verbindungen.
faults-link-name = Verbindung zwischen { $from } und { $to }
faults-link-cut-both = Beidseitig trennen
faults-link-cut-one-way = { $from } nach { $to } trennen
faults-link-slow = Langsam (120 ms)
faults-link-lossy = Paketverlust (30 %)
faults-link-restore = Wiederherstellen
faults-link-state-healthy = intakt
faults-link-state-cut = in beide Richtungen getrennt
faults-link-state-one-way = { $from } erreicht { $to } nicht
faults-link-state-latency = { $time } pro Richtung
faults-link-state-directed = { $time } von { $from } zu { $to }
faults-link-state-lossy = { $percent } Paketverlust

## Messages in flight

faults-message-drop = Verwerfen
faults-message-delay = 100 ms verzögern
faults-message-duplicate = Duplizieren
faults-message-deliver = Zustellen
faults-message-yes = ja
faults-message-no = nein

## Keyboard shortcuts: key names

keys-name-space = Leertaste
keys-name-arrows = Links, Rechts
keys-name-shift-arrows = Umschalt + Links, Umschalt + Rechts
keys-name-home-end = Pos1, Ende
keys-name-digits = 1 bis 9
keys-name-undo-redo = Strg + Z, Strg + Umschalt + Z

## Keyboard shortcuts: actions

keys-enable-letters = Kürzel aus einzelnen Buchstaben aktivieren
keys-play = Abspielen oder anhalten
keys-step = Ein Ereignis zurück oder vor
keys-milestone = Zum vorherigen oder nächsten Meilenstein der gewählten Art
keys-zoom = Zeitleiste vergrößern, verkleinern oder den ganzen Lauf zeigen
keys-start-end = Zum Anfang oder zum aktuellen Stand des Laufs
keys-speed = Langsamer oder schneller
keys-select = Knoten auswählen (Esc hebt die Auswahl auf)
keys-crash = Ausgewählten Knoten (sonst den Leader) abstürzen lassen oder neu starten
keys-pause = Knoten pausieren oder fortsetzen
keys-isolate = Knoten isolieren oder wieder verbinden
keys-timeout = Timeout des Knotens auslösen
keys-write = Schreibanfrage an den Leader senden
keys-read = Leseanfrage an den Leader senden
keys-fencing = Fencing im Store ein- oder ausschalten
keys-heal = Alle Verbindungen wiederherstellen
keys-split-vote = Split Vote erzwingen: Alle Follower starten gleichzeitig eine Wahl
keys-why = Aktuellen Zustand Schritt für Schritt erklären
keys-undo-redo = Rückgängig machen oder wiederholen
keys-theme = Farbschema wechseln (automatisch, hell, dunkel)
keys-search = Guide, Lektionen und Antworten durchsuchen
keys-help = Diese Liste anzeigen

## Text editor

editor-hint = Deine Aktionen stehen unter "interventions", und "title" legt die Beschriftung fest. Änderungen werden beim Tippen geprüft. Beim Übernehmen bleibt der aktuelle Zeitpunkt erhalten.
editor-current = Das ist die Datei des aktuellen Laufs.
editor-draft-of-other-run = Der Lauf hat sich seit deinem Entwurf geändert. Das ist seine aktuelle Datei.
editor-draft = Entwurf: noch nicht übernommen
editor-discard = Entwurf verwerfen
editor-earlier-draft = Früheren Entwurf zurückholen
editor-label = Szenariodatei dieses Laufs
editor-apply = Übernehmen
editor-copy = Kopieren
editor-no-errors = Keine Fehler gefunden.
editor-line = Zeile { $number }
editor-applied = Änderungen übernommen. Der Lauf steht bei { $ms } ms.
editor-undone = Vorheriger Lauf wiederhergestellt.
editor-redone = Bearbeiteter Lauf wiederhergestellt.

## Messages of Learn, Lab and Share that other pages use too

# The title of the browser tab.
learn-tab-title = { $heading } | Conclave
scenes-limit-reached = Du hast das Limit von 100 Szenen erreicht. Unter Lernen › Meine Szenen kannst du sie exportieren.
scenes-not-saved = Deine letzten Änderungen an „Meine Szenen“ gibt es nur in diesem Tab, weil der Browserspeicher voll oder gesperrt ist. Exportiere sie unter Lernen › Meine Szenen, bevor du ihn schließt.
scenes-added =
    Szene hinzugefügt. Du hast jetzt { $count ->
        [one] 1 Szene
       *[other] { $count } Szenen
    } unter Lernen › Meine Szenen.
scenes-storage-unreadable = Deine gespeicherten Szenen lassen sich nicht lesen. Details findest du unter Lernen › Meine Szenen.
scenes-add-moment = Moment zu „Meine Szenen“ hinzufügen
exercise-create-from-run = Aufgabe aus diesem Lauf erstellen
homework-create = Als Hausaufgabe drucken: Wer gewinnt wann?
share-copy-manually = Mit Strg+C kopieren
share-copied = Kopiert
share-copy-failed = Der Browser blockiert das Kopieren
lab-error-no-workers = Das Labor braucht Web Worker, die dieser Browser nicht erlaubt.
lab-error-no-module = Das Labor kann nicht starten, weil es sein WebAssembly-Modul nicht findet.

## Fencing tab

store-no-writes = {" "}Noch keine Schreibvorgänge.
store-writes-label = Schreibvorgänge, neueste zuerst
store-summary = { $accepted } angenommen, { $rejected } abgelehnt, { $damage }.{ $stale_leader }
store-no-corruption = kein Schaden
store-fencing-label = Fencing
store-spoken-token = , Token { $token }
store-spoken-no-token = , ohne Token
store-spoken-accepted = , angenommen
store-jump-to-write = Zu diesem Schreibvorgang springen
store-replay-issued-tokens = Mit Tokens vom Store wiederholen
store-replay-fencing-on = Mit Fencing wiederholen
store-replay-fence-first = Mit Fencing vor dem Lesen wiederholen
store-replay-correct-fencing = Mit korrektem Fencing wiederholen
store-replay-fencing-off = Ohne Fencing wiederholen
store-workload = Workload
store-fencing-about = Mit Fencing lehnt der Store einen Schreibzugriff ab, wenn er schon ein höheres Token gesehen hat.
store-workload-hint = Wähle, was der Leader in den Store schreibt (startet einen neuen Lauf)
ledger-workload-none = Kein Workload
ledger-workload-database = Platzverkauf (Datenbank)
ledger-workload-scheduler = Job-Scheduler
ledger-workload-invoices = Rechnungen
ledger-workload-payments = Zahlungen
ledger-total-payments = { $count } doppelt gezahlt
ledger-workload-partition = Log-Partition
ledger-about-database = Der Leader liest den zuletzt verkauften Platz und verkauft dann den nächsten.
ledger-about-scheduler = Jeder Job soll genau einmal starten und bis zum Ende laufen.
ledger-about-partition = Der Leader hängt an jedem Offset einen Record an.
ledger-writes = schreibt
ledger-sells = verkauft an { $customer }
ledger-starts = startet { $job }
ledger-finishes = beendet { $job }
ledger-appends = hängt { $node }-{ $offset } an
ledger-rejected = abgelehnt
ledger-rejected-because = abgelehnt: Token { $comparison }
ledger-stale = veraltet
ledger-stale-because = veraltet: Token { $token } kam nach { $highest }
ledger-conflict = Konflikt
ledger-token-unseen = Token { $token } noch unbekannt
ledger-retry = doppelter Retry
ledger-unfinished = nicht beendet
ledger-overwritten-by = von { $node } überschrieben
ledger-rerun-by = von { $node } wiederholt
ledger-diverges-from = widerspricht dem Record von { $node }
ledger-highest-token = Höchstes Token
ledger-highest-token-value = Höchstes Token: { $token }
ledger-total-seats =
    { $count ->
        [one] { $count } Platz doppelt verkauft
       *[other] { $count } Plätze doppelt verkauft
    }
ledger-total-offsets =
    { $count ->
        [one] { $count } Offset mit zwei Records
       *[other] { $count } Offsets mit zwei Records
    }
ledger-total-duplicate-jobs =
    { $count ->
        [one] { $count } Job lief doppelt
       *[other] { $count } Jobs liefen doppelt
    }
ledger-total-unfinished-jobs = { $count } nie beendet
ledger-stale-leader = { $node } hielt sich nach seiner Ablösung noch { $duration } lang für den Leader.

## Inspect menu

menu-safety-properties = Sicherheitseigenschaften
menu-messages = Nachrichten
menu-toggle-panels = Details öffnen oder schließen
menu-node-table = Knotentabelle
menu-compare-logs = Logs ein- oder ausblenden
menu-links = Verbindungen
menu-event-log = Alle Ereignisse

## Common buttons

controls-redo = Wiederholen

## Suggestions for new users

notice-workload-started = Ein neuer Lauf hat begonnen, in dem der Leader in einen Store schreibt.

## Playback

playback-to-start = Zum Anfang
playback-previous-milestone = Vorheriger Meilenstein
playback-next-milestone = Nächster Meilenstein
playback-go-live = Zur Live-Ansicht

## Settings

settings-write-your-own = Selbst schreiben
settings-nodes = Knoten
settings-timing = Timing
settings-scenario = Szenario
settings-no-scenario = Kein Szenario
settings-untitled-scenario = Unbenanntes Szenario
settings-more-scenarios = Mehr…
settings-scenarios-membership = Mitgliedschaft, Logs und Lesezugriffe
settings-scenarios-fencing = Split Brain und Fencing
settings-seed = Seed
settings-next-seed = Neuen Lauf mit dem aktuellen Seed +1 starten
settings-reset = Lauf neu starten
settings-advanced = Erweiterte Einstellungen
settings-changes-hint = Änderungen wirken sofort und lassen sich rückgängig machen.
# Followed by a list with "all nodes", N1, N2 and so on.
settings-scope = Einstellungen für
settings-scope-all = alle Knoten
# Appended to the description of a setting.
settings-per-node-hint = {" "}Diese Einstellung gilt pro Knoten. Wähle oben einen aus.
settings-group-protocol = Protokoll
settings-group-network = Netzwerk und Festplatten
settings-group-pauses = Zufällige Prozesspausen
settings-group-workload = Workload des Leaders
settings-group-store = Store
settings-group-changed = Abweichend vom Standard
settings-group-variant = Variante des Algorithmus
settings-group-detection = Timeouts und Ausfallerkennung
settings-group-election = Leader-Wahl
settings-group-leases = Leases und Sessions
settings-group-retries = Wiederholungen und Backoff
settings-group-replication = Log-Replikation
settings-group-clients = Client-Anfragen
settings-group-membership = Cluster-Mitgliedschaft
settings-group-compaction = Log-Kompaktierung und Snapshots
settings-group-implementation = Implementierungsdetails
settings-filter = Einstellungen filtern
settings-no-match = Keine Einstellung passt zu diesem Filter.
settings-default-value = Standard: { $value }
settings-range-minimum = { $setting } (Minimum)
settings-range-maximum = { $setting } (Maximum)
# The accessible name of the text field next to a slider.
settings-text-input = { $setting } (genauer Wert)
settings-invalid-value = Gib einen Wert im erlaubten Bereich ein, etwa 500 ms, 1.5 s, 150-300 ms, 5 % oder 1 MB.
settings-cluster-size =
    { $failures ->
        [0] Ein Cluster mit { $nodes } Knoten braucht ein Quorum von { $quorum } und toleriert keinen Ausfall.
        [one] Ein Cluster mit { $nodes } Knoten braucht ein Quorum von { $quorum } und toleriert { $failures } Ausfall.
       *[other] Ein Cluster mit { $nodes } Knoten braucht ein Quorum von { $quorum } und toleriert { $failures } Ausfälle.
    }
settings-cluster-size-service = Die Knoten brauchen kein eigenes Quorum, weil der Koordinationsdienst den Leader bestimmt.
settings-cluster-size-any = Ein laufender Knoten genügt als Leader, daher bekommt bei einer Partition jede Seite ihren eigenen.
settings-cluster-size-unreachable = Das eingestellte Quorum ist größer als dieser Cluster mit { $nodes } Knoten, daher kann kein Knoten führen.
settings-cluster-size-even =
    { $failures ->
        [one] Ein Cluster mit { $nodes } Knoten braucht ein Quorum von { $quorum } und toleriert daher nur { $failures } Ausfall.
       *[other] Ein Cluster mit { $nodes } Knoten braucht ein Quorum von { $quorum } und toleriert daher nur { $failures } Ausfälle.
    }

## Side panels

panel-links = Verbindungen
panel-links-healthy = Alle Verbindungen sind intakt.

## Selected node or message

panel-selection = Auswahl
panel-select-hint = Wähle einen Knoten aus, um seinen Zustand zu sehen.
panel-deselect = Abwählen
panel-on-disk = persistent
panel-crashed = abgestürzt
panel-paused = { $role }, pausiert
panel-clock = Uhr
panel-disk = Festplatte
# The value of the "Disk" row.
panel-disk-wiped = in diesem Lauf bereits gelöscht
panel-time-left = noch { $time }
panel-time-left-of = noch { $time } von { $total }
panel-message-delivered = Zugestellte Nachricht
panel-message-route = { $from } an { $to }
panel-message-sent = Gesendet
panel-message-arrived = Zugestellt
panel-message-lost = Verloren
panel-message-arrives = Ankunft
# The next three are values of the "Arrives" row.
panel-message-arrives-at = bei { $ms } ms (in { $time })
panel-message-arrives-after-heal = sobald die Verbindung wieder steht
panel-message-arrives-after-retransmission = nach einer TCP-Neuübertragung (die nächste bei { $time } ms)
panel-message-arrives-after-resume = sobald der Empfänger weiterläuft

## Screen reader announcements

announce-event = { $ms } ms: { $event }
announce-new-run = Neuer Lauf gestartet.

## Faults and actions

faults-menu = Aktionen für { $target }
faults-wipe-warning = Alle Algorithmen hier setzen stabilen Speicher voraus. Das Löschen einer Festplatte verletzt diese Annahme.
faults-transfer-leadership = Leadership an { $node } übergeben
faults-nothing-to-undo = Nichts rückgängig zu machen

## Import and export

files-heading = Szenariodatei
files-export = Exportieren
files-import = Importieren
files-hint = Die exportierte Datei enthält alle deine Aktionen und läuft auch mit conclave-cli. Zum Importieren ziehst du eine Datei an eine beliebige Stelle der Seite.
files-imported-with-warnings =
    { $name } wurde mit { $count ->
        [one] einer Warnung
       *[other] { $count } Warnungen
    } importiert.
files-fixed-seed = Nach deinen Änderungen ergibt "first_leader" nicht mehr diesen Lauf. Die Datei hat jetzt einen "seed" und behält das alte Feld als "x-first_leader".
files-fixed-waits = Nach deinen Änderungen ergibt ein "wait" nicht mehr diesen Lauf. Sein Eintrag hat jetzt eine feste Zeit und behält das alte Feld als "x-wait".
files-regenerated = Deine Änderungen passten nicht in deine Datei, deshalb wurde sie neu erzeugt. Kommentare und Felder wie "wait" können fehlen. Mach die Änderungen rückgängig, um das Original zurückzubekommen.
files-draft-left-out = Dieser Export enthält deinen Entwurf aus dem Texteditor nicht. Übernimm oder exportiere den Entwurf dort.
files-link-length = Auch die URL dieser Seite enthält den Lauf. Sie ist { $length } Zeichen lang.
files-link-too-long = Der Link zu diesem Lauf ist { $length } Zeichen lang. Manche Chat-Apps kürzen Links nach { $limit } Zeichen. Exportiere deshalb besser eine Datei.
files-history-heading = Bisheriger Ereignisverlauf
files-export-json-lines = Als JSON Lines exportieren
files-export-shiviz = Für ShiViz exportieren
files-history-hint = Der Verlauf enthält jedes Ereignis mit seiner Ursache und der angewandten Regel. ShiViz zeichnet daraus anhand von Vektoruhren ein Raum-Zeit-Diagramm.
files-history-truncated = Dieses Format ist auf { $limit } Ereignisse begrenzt. Spätere Ereignisse wurden nicht exportiert.
files-saved = Als { $name } gespeichert.
files-imported = Importiert: { $name }.
# Takes the place of a file name.
files-pasted-text = eingefügter Text
files-save-blocked = Der Browser hat den Download blockiert.
files-too-large = { $name } ist zu groß für den Import. Erlaubt sind höchstens 4 MB.
files-unreadable = { $name } konnte nicht gelesen werden.

## Runs in this session

files-runs-heading = Läufe in dieser Sitzung
files-runs-hint = Wenn du zurückspulst und eingreifst, zweigt ein neuer Lauf ab. Das Original bleibt in dieser Liste.
files-run-name = Name von { $run }
files-run-summary = gespielt bis { $ms } ms, { $actions }
files-run-summary-branched = verzweigt bei { $branch_ms } ms, gespielt bis { $ms } ms, { $actions }
files-run-actions =
    { $count ->
        [0] keine Aktionen
        [one] { $count } Aktion
       *[other] { $count } Aktionen
    }
files-run-switch = Wechseln
files-run-switch-to = Wechseln zu { $run }
files-run-current = aktueller Lauf

## Embedded player

embed-replay = Wiederholen
menu-back-to-run = Zurück zu { $run }
menu-saved-runs = Frühere Läufe

## What the chosen timeout costs

timeout-costs-failover = Typischer Failover
timeout-costs-false-alarms = Fehlalarme pro Minute
timeout-costs-no-failover = Kein neuer Leader
timeout-costs-no-leader = Kein Leader
timeout-costs-measuring = Ein Fehlalarm ist eine Wahl trotz intaktem Leader. Messung läuft…
timeout-costs-basis =
    Ein Fehlalarm ist eine Wahl trotz intaktem Leader. Aus je { $runs ->
        [one] einem Lauf
       *[other] { $runs } Läufen
    } mit und ohne Absturz.
timeout-costs-lab = Timeouts im Labor vergleichen

## The Timeout menu

timeout-detection = Timeout der Ausfallerkennung
timeout-loss = Paketverlust
timeout-note =
    { $has_faults ->
        [true] Jede Änderung wiederholt deine Fehler beim jeweiligen Leader.
       *[false] Jede Änderung startet den Lauf neu.
    }
timeout-skipped =
    { $count ->
        [one] Eine deiner Aktionen hat
       *[other] { $count } deiner Aktionen haben
    } in dieser Wiederholung kein Gegenstück. Gehe zurück, um den ursprünglichen Lauf zu sehen.
timeout-before = Vor dieser Änderung: { $outcome }.
timeout-now = Jetzt: { $outcome }.

## Exported images and diagrams

picture-heartbeats-omitted =
    { $count ->
        [one] 1 Heartbeat ist ausgeblendet.
       *[other] { $count } Heartbeats und Antworten darauf sind ausgeblendet.
    }
picture-sent-earlier = früher
picture-still-in-flight = , noch unterwegs
picture-alt-text = { $algorithm }, { $count } Knoten. { $title }. { $details }
picture-events-omitted =
    { $count ->
        [one] 1 Routineereignis ist ausgeblendet.
       *[other] { $count } Routineereignisse sind ausgeblendet.
    }
picture-signature = Conclave, { $algorithm }, Seed { $seed }{ $disabled }
picture-time = bei { $time } ms
picture-playback-speed = { $length } simulierte Zeit, abgespielt in { $seconds } s
picture-time-range = von { $from } bis { $to } ms
picture-recent-events = Letzte Ereignisse (in ms)
picture-open-link = In Conclave öffnen

## Values in the inspector

inspect-value-tally = { $count } von { $total } { $unit }, { $needed } nötig
inspect-value-none = keine
inspect-value-yes = ja
inspect-value-no = nein

## A violation in one line

headline-violation-line = { $property } verletzt: { $details }
headline-violation-line-quoted = „{ $property }“ wurde verletzt: { $details }

## Notices and the timeline

notice-actions-left = Dieser neue Lauf beginnt ohne deine Aktionen. Mit Zurück im Browser kommst du wieder zu ihnen.
timeline-heartbeats = Heartbeats
