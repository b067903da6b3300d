## Inspect menu

menu-events = Ereignisse
menu-settings = Einstellungen
playback-step-by-step = Schritt für Schritt

## Common buttons

controls-undo = Rückgängig
controls-more = Mehr

## Suggestions outside the Play page

controls-paused-before-write = { $node } wurde kurz vor dem nächsten Schreibzugriff pausiert.
hint-click = Klicke
hint-tap = Tippe

## Playback

playback-play = Start
playback-next = Vor
playback-previous-change = Vorherige Änderung
playback-next-change = Nächste Änderung
playback-working = Simulation läuft …
playback-working-cancel = Abbrechen
playback-pause = Pause
playback-speed = Tempo
playback-speed-tooltip = Simulationstempo im Verhältnis zur Echtzeit
playback-controls = Wiedergabesteuerung
playback-step-back = Ein Ereignis zurück
playback-step-forward = Ein Ereignis vor
playback-simulated-time = Simulierte Zeit
playback-simulated-time-value = Simulierte Zeit: { $ms } ms
playback-ms-suffix = {" "}ms
playback-seek = Zu einem Zeitpunkt springen
playback-seek-input = Zielzeitpunkt in Millisekunden
playback-fast-forward = Leerlauf im Zeitraffer ({ $factor }×)
playback-slowed = Zeitlupe
playback-speed-auto = Auto
playback-speed-auto-tooltip = „Auto“ bremst bei Wahlen und eigenen Schreibzugriffen ab und hält bei wichtigen Momenten an. Alle anderen Werte sind ein festes Tempo im Verhältnis zur Echtzeit.

## Settings

settings-algorithm = Algorithmus
settings-cluster = Cluster
settings-cluster-summary = { $algorithm }, { $nodes } Knoten

## Side panels

panel-side = Seitenleiste
tab-fencing = Fencing
tab-pseudocode = Pseudocode
tab-log = Log
tab-inspect = Details
tab-result = Ergebnis
tab-report = Bericht
tab-input = Eingabe
panel-close = Bereich „{ $panel }“ schließen

## Screen reader announcements

announce-playing = Wiedergabe mit { $speed }.
announce-speed-multiple =
    { $factor ->
        [1] Echtzeittempo
       *[other] { $factor }-fachem Echtzeittempo
    }
announce-speed-fraction = { $numerator }/{ $denominator } des Echtzeittempos
# $action is in the past tense: "crashed N1".
announce-user-action = Du hast { $action }.
announce-live = Zurück beim aktuellen Stand des Laufs.
announce-undone = Aktion rückgängig gemacht.
announce-redone = Aktion wiederholt.

## Notices

notice-run-branched = Deine Aktion nach dem Zurückspulen hat einen neuen Lauf begonnen. Das Original steht unter „Mehr“ als { $name }.
notice-full-screen-blocked = Der Browser hat den Vollbildmodus blockiert.
# Completes "using ..." after an invalid speed in a URL.
notice-default-speed = das Standardtempo
# Included in a crash report.
notice-crash-context = Algorithmus { $algorithm }, { $nodes } Knoten, Seed { $seed }, Preset { $preset }, bei { $ms } ms
notice-run-ends-early = Warnung: Der Lauf endet bei { $end }, das Skript enthält aber eine Aktion bei { $last }; verlängere ihn mit --until

## Faults and actions

faults-toolbar = Fehler und Aktionen
faults-partition = Partition
faults-split-vote = Stimmen teilen
faults-no-candidates = Im Moment kann kein Knoten eine Wahl starten.
faults-select-node-first = Wähle zuerst einen Knoten aus.
faults-on-node = Knoten: { $verb }
faults-links = Verbindungen …
faults-undo = Rückgängig: { $action }
faults-undo-several = Rückgängig: die letzten { $count } Aktionen
faults-undo-text-edit = Textänderung rückgängig machen
gesture-no-effect = In diesem Lauf ändert das keine Verbindung.

## Import and export

files-drop = Datei zum Importieren hier ablegen
files-more-errors =
    { $count ->
        [one] Es gibt { $count } weiteres Problem.
       *[other] Es gibt { $count } weitere Probleme.
    }
files-source-left =
    { $actions ->
        [0] Dieser neue Lauf beginnt ohne deine Szenariodatei. Mit Zurück im Browser kommst du wieder zu ihr.
       *[other] Dieser neue Lauf beginnt ohne deine Szenariodatei und deine Aktionen. Mit Zurück im Browser kommst du wieder zu ihnen.
    }
files-dismiss = Schließen

## Runs in this session

# $label is A, B, ... Z, A2, B2, ...
files-run-default-name = Lauf { $label }

## Embedded player

embed-open-in-conclave = In Conclave öffnen
embed-full-screen = Vollbild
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
timeline-marker-more = { $label } (und { $count } weitere)
timeline-marker-candidate = { $node } startet Wahl
timeline-marker-proposer = { $node } sendet Prepare
timeline-marker-decision = Wert gewählt
timeline-marker-steps-down = { $node } tritt zurück
timeline-marker-pauses = { $node } pausiert
timeline-marker-rejects = { $node } lehnt ab
timeline-marker-committed = Commit { $number }
timeline-marker-write-rejected = Abgelehnt
timeline-marker-outcome-unknown = Ausgang unbekannt
timeline-marker-corruption = Datenschaden
timeline-marker-write-lost = Datenverlust
timeline-marker-violation = Verletzung
