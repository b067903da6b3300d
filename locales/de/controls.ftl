## Inspect menu

menu-events = Ereignisse
menu-safety-properties = Sicherheitseigenschaften
menu-messages = Nachrichten
menu-settings = Einstellungen
menu-toggle-panels = Details öffnen oder schließen
menu-node-table = Knotentabelle
menu-compare-logs = Logs ein- oder ausblenden
menu-links = Verbindungen
playback-step-by-step = Schritt für Schritt
menu-event-log = Alle Ereignisse

## Common buttons

controls-more = Mehr
controls-undo = Rückgängig
controls-redo = Wiederholen

## Suggestions for new users

controls-try-crash = Welcher Knoten übernimmt?
controls-try-region = Übersteht der Cluster das?
controls-try-partition = Kann es zwei Leader geben?
controls-try-split-vote = Welcher Knoten gewinnt, wenn alle Follower gleichzeitig einen Timeout haben?
controls-try-heal = Wer ist dann Leader?
controls-try-heal-links = Ein Teil des Netzwerks ist ausgefallen.
controls-try-store = Welchen Schaden können zwei Leader anrichten? Finde es in einem neuen Lauf heraus, in dem der Leader Konzertplätze verkauft.
controls-try-pause = Was wird aus seinem nächsten Schreibzugriff?
controls-try-resume-and-retry = Beim pausierten Leader steht kein Schreibzugriff aus, der einen Konflikt auslöst. Es braucht einen neuen Versuch.
controls-paused-before-write = { $node } wurde kurz vor dem nächsten Schreibzugriff pausiert.
controls-try-restart = Es laufen zu wenige Knoten.
controls-try-restart-region = Der Failover muss warten, bis wieder eine Mehrheit läuft.
controls-try-tiebreaker = Würde ein dritter Standort die Mehrheit retten? Finde es in einem neuen Lauf heraus.
hint-hide = Hinweise ausblenden
hint-introduction-title = Fünf Server müssen sich auf einen Leader einigen.
hint-introduction = { $click } auf den Leader und lass ihn abstürzen. Wer übernimmt?
hint-guide = Neu hier? Lies den Guide
hint-course = Oder mach den Kurs
hint-finished = Die Wahl hat den Leader bestimmt, aber den Store hat Fencing geschützt. Gilt das auch für andere Algorithmen?
hint-compare = Zwei Algorithmen vergleichen
hint-watch = Sieh zu, was passiert.
hint-heal-no-harm = In diesem Algorithmus tritt ein isolierter Leader rechtzeitig zurück.
hint-play = Der Lauf ist angehalten.
hint-explore = Du kannst auch über Verbindungen wischen, um sie zu trennen.
hint-click = Klicke
hint-tap = Tippe
hint-gesture-node = { $click } auf { $node } und wähle „{ $action }“.
hint-gesture-region = { $click } auf eine Region, um sie ausfallen zu lassen.
hint-gesture-drag = Zieh { $node } von den anderen weg.
hint-gesture-drag-back = Zieh die Knoten wieder zusammen.
hint-gesture-heal = { $click } auf die gestrichelte Linie, um die Partition zu beheben.
hint-gesture-heal-link = { $click } auf eine getrennte Verbindung, um sie zu reparieren.
hint-gesture-message = { $click } auf eine Nachricht, um sie zu lesen oder zu verwerfen.
hint-add-store = Leader Plätze verkaufen lassen
hint-continue = Weiter
hint-crash = Leader abstürzen lassen
hint-crash-region = Region des Leaders ausfallen lassen
hint-partition = Leader abtrennen
hint-split-vote = Split Vote auslösen
hint-heal = Netzwerk reparieren
hint-restart = Einen Knoten zurückholen
hint-restart-region = Eine Region zurückholen
hint-add-tiebreaker = Tiebreaker hinzufügen
hint-pause = Leader pausieren
hint-resume = Alten Leader fortsetzen
hint-replay = Mit Fencing lehnt der Store Schreibzugriffe eines abgelösten Leaders ab.
hint-replay-issued-tokens = Fencing braucht Tokens. Dieser Algorithmus hat keine, also muss der Store sie vergeben.
hint-replay-too-late = Fencing macht den Schaden nicht rückgängig. Es muss an sein, bevor der alte Leader schreibt.
hint-replay-faulty = Fencing ist an, aber hier nicht korrekt umgesetzt.
notice-workload-started = Ein neuer Lauf hat begonnen, in dem der Leader in einen Store schreibt.
notice-tokens-from-start = Jeder Leader braucht ein Token vom Store, daher gilt Fencing jetzt für den ganzen Lauf.

## Playback

playback-play = Start
playback-next = Vor
playback-previous-change = Vorherige Änderung
playback-next-change = Nächste Änderung
playback-pause = Pause
playback-speed = Tempo
playback-speed-tooltip = Simulationstempo im Verhältnis zur Echtzeit
playback-controls = Wiedergabesteuerung
playback-to-start = Zum Anfang
playback-step-back = Ein Ereignis zurück
playback-step-forward = Ein Ereignis vor
playback-previous-milestone = Vorheriger Meilenstein
playback-next-milestone = Nächster Meilenstein
playback-go-live = Zur Live-Ansicht
playback-simulated-time = Simulierte Zeit
playback-simulated-time-value = Simulierte Zeit: { $ms } ms
playback-ms-suffix = {" "}ms
playback-seek = Zu einem Zeitpunkt springen
playback-seek-input = Zielzeitpunkt in Millisekunden
playback-fast-forward = Leerlauf im Zeitraffer ({ $factor }×)
playback-slowed = Zeitlupe
playback-speed-auto = Auto
playback-speed-auto-tooltip = „Auto“ bremst während einer Wahl ab und hält bei wichtigen Momenten an. Alle anderen Werte sind ein festes Tempo im Verhältnis zur Echtzeit.

## Settings

settings-algorithm = Algorithmus
settings-algorithm-picker = Algorithmus: { $algorithm }
settings-cluster = Cluster
settings-node-count = { $count } Knoten
settings-region-count = { $count } Regionen
settings-write-your-own = Selbst schreiben
settings-nodes = Knoten
settings-timing = Timing
settings-cluster-summary = { $algorithm }, { $nodes } Knoten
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
settings-cluster-size-even =
    { $failures ->
        [one] Ein Cluster mit { $nodes } Knoten braucht ein Quorum von { $quorum } und toleriert daher nur { $failures } Ausfall.
       *[other] Ein Cluster mit { $nodes } Knoten braucht ein Quorum von { $quorum } und toleriert daher nur { $failures } Ausfälle.
    }

## Side panels

panel-side = Seitenleiste
tab-fencing = Fencing
tab-pseudocode = Pseudocode
tab-log = Log
tab-inspect = Details
tab-result = Ergebnis
tab-report = Bericht
tab-input = Eingabe
panel-links = Verbindungen
panel-links-healthy = Alle Verbindungen sind intakt.
panel-close = Bereich „{ $panel }“ schließen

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
panel-message-arrives-after-resume = sobald der Empfänger weiterläuft

## Screen reader announcements

announce-playing = Wiedergabe mit { $speed }.
announce-speed-multiple =
    { $factor ->
        [1] Echtzeittempo
       *[other] { $factor }-fachem Echtzeittempo
    }
announce-speed-fraction = { $numerator }/{ $denominator } des Echtzeittempos
announce-event = { $ms } ms: { $event }
# $action is in the past tense: "crashed N1".
announce-user-action = Du hast { $action }.
announce-live = Zurück beim aktuellen Stand des Laufs.
announce-undone = Aktion rückgängig gemacht.
announce-redone = Aktion wiederholt.
announce-new-run = Neuer Lauf gestartet.

## Notices

notice-no-milestone = Kein passender Meilenstein gefunden. Conclave sucht bis zu zwei Minuten voraus.
notice-no-effect = Die Aktion hatte keine Wirkung: { $reason }.
notice-run-branched = Du hast die Vergangenheit geändert, daher verzweigt der Lauf hier. Das Original bleibt als { $name } erhalten.
notice-full-screen-blocked = Der Browser hat den Vollbildmodus blockiert.
# Completes "using ..." after an invalid speed in a URL.
notice-default-speed = das Standardtempo
# Included in a crash report.
notice-crash-context = Algorithmus { $algorithm }, { $nodes } Knoten, Seed { $seed }, Preset { $preset }, bei { $ms } ms
notice-run-ends-early = Warnung: Der Lauf endet bei { $end }, das Skript enthält aber eine Aktion bei { $last }; verlängere ihn mit --until

## Faults and actions

faults-toolbar = Fehler und Aktionen
faults-partition = Partitionieren
faults-split-vote = Stimmen teilen
faults-no-candidates = Im Moment kann kein Knoten eine Wahl starten.
faults-select-node-first = Wähle zuerst einen Knoten aus.
faults-on-node = Knoten: { $verb }
faults-menu = Aktionen für { $target }
faults-links = Verbindungen …
faults-wipe-warning = Alle Algorithmen hier setzen stabilen Speicher voraus. Das Löschen einer Festplatte verletzt diese Annahme.
faults-transfer-leadership = Leadership an { $node } übergeben
faults-undo = Rückgängig: { $action }
faults-undo-links = Rückgängig: { $count } Änderungen an Verbindungen
faults-nothing-to-undo = Nichts rückgängig zu machen
faults-undo-text-edit = Textänderung rückgängig machen

## Import and export

files-heading = Szenariodatei
files-export = Exportieren
files-import = Importieren
files-hint = Die exportierte JSON-Datei enthält alle deine Aktionen und läuft auch in conclave-cli. Zum Importieren kannst du eine Datei auch einfach auf die Seite ziehen.
files-link-length = Auch die URL dieser Seite enthält den Lauf. Sie ist { $length } Zeichen lang.
files-link-too-long = Der Link zu diesem Lauf ist { $length } Zeichen lang. Manche Chat-Apps kürzen Links nach { $limit } Zeichen. Exportiere deshalb besser eine Datei.
files-history-heading = Bisheriger Ereignisverlauf
files-export-json-lines = Als JSON Lines exportieren
files-export-shiviz = Für ShiViz exportieren
files-history-hint = Der Verlauf enthält jedes Ereignis mit seiner Ursache und der angewandten Regel. ShiViz zeichnet daraus anhand von Vektoruhren ein Raum-Zeit-Diagramm.
files-history-truncated = Dieses Format ist auf { $limit } Ereignisse begrenzt. Spätere Ereignisse wurden nicht exportiert.
files-drop = Datei zum Importieren hier ablegen
files-saved = Als { $name } gespeichert.
files-imported = Importiert: { $name }.
# Takes the place of a file name.
files-pasted-text = eingefügter Text
files-save-blocked = Der Browser hat den Download blockiert.
files-too-large = { $name } ist zu groß für den Import. Erlaubt sind höchstens 4 MB.
files-unreadable = { $name } konnte nicht gelesen werden.
files-more-errors =
    { $count ->
        [one] Es gibt { $count } weiteres Problem.
       *[other] Es gibt { $count } weitere Probleme.
    }
files-dismiss = Schließen

## Runs in this session

files-runs-heading = Läufe in dieser Sitzung
files-runs-hint = Wenn du zurückspulst und eingreifst, zweigt ein neuer Lauf ab. Das Original bleibt in dieser Liste.
# $label is A, B, ... Z, A2, B2, ...
files-run-default-name = Lauf { $label }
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

embed-open-in-conclave = In Conclave öffnen
embed-full-screen = Vollbild
embed-replay = Wiederholen
embed-skipping-idle-time = Leerlauf wird übersprungen

## Timeline labels and markers

timeline-overview = Übersicht des Laufs
timeline-zoom = Zoom der Zeitleiste
timeline-zoom-out = Verkleinern
timeline-zoom-out-hint = Verkleinern (Minustaste oder Mausrad)
timeline-zoom-in = Vergrößern
timeline-zoom-in-hint = Vergrößern (Plustaste oder Mausrad)
timeline-position = Wiedergabeposition
timeline-position-long = Zeitleiste: Wiedergabeposition
timeline-position-value = { $milliseconds } Millisekunden. { $headline }
timeline-lane-service = Dienst
timeline-lane-store = Store
timeline-lane-clients = Clients
timeline-read = Lesen
timeline-read-value = liest { $value }
timeline-marker-action = Aktion
timeline-marker-your-action = Du hast { $action }
timeline-marker-elected = { $node } gewählt
timeline-marker-candidate = { $node } startet Wahl
timeline-marker-proposer = { $node } sendet Prepare
timeline-marker-decision = Wert gewählt
timeline-marker-steps-down = { $node } tritt zurück
timeline-marker-pauses = { $node } pausiert
timeline-marker-rejects = { $node } lehnt ab
timeline-marker-committed = Commit { $number }
timeline-marker-write-rejected = Abgelehnt
timeline-marker-corruption = Datenschaden
timeline-marker-write-lost = Datenverlust
timeline-marker-violation = Verletzung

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
