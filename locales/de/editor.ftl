### The editor for custom algorithms.

## The code panel

code-title = Dein Algorithmus
code-label = JavaScript-Code, den jeder Knoten ausführt
code-keys = Strg+Eingabe führt den Code aus, Strg+F durchsucht ihn (Cmd auf dem Mac). Beim Bearbeiten rückt Tab ein. Escape und dann Tab verlässt den Editor.
code-editor-failed = Der Editor konnte nicht geladen werden.
code-editor-retry = Erneut versuchen
code-run = Ausführen
code-run-tooltip = Den Lauf mit diesem Code neu starten (Strg+Eingabe)
code-open = Datei öffnen
code-open-tooltip = Eine .js-Datei öffnen
code-download = Herunterladen
code-reset = Zurücksetzen
code-reset-tooltip = Den Code wiederherstellen, mit dem dieser Entwurf begann
code-replaced = Code ersetzt. Strg+Z im Editor macht das rückgängig.
code-status-running = Die Knoten führen diesen Code aus
code-status-edited = Dieser Code läuft noch nicht
code-restarted = Der Lauf wurde mit diesem Code neu gestartet.
code-not-saved = Dieser Browser kann deinen Entwurf nicht speichern. Lade ihn herunter, bevor du die Seite verlässt.
code-other-versions =
    { $count ->
        [one] Es gibt eine weitere Version dieses Codes aus einer früheren Bearbeitung, einem anderen Tab oder einem Import.
       *[other] Es gibt { $count } weitere Versionen dieses Codes aus früheren Bearbeitungen, anderen Tabs oder Importen.
    }
code-switch-version = Version wechseln
code-discard-version = Angezeigte Version verwerfen
code-opened = Dieser Code stammt aus einem Link oder einer Datei. Du bearbeitest eine eigene Kopie.
code-open-own = Meinen Entwurf öffnen
code-replace-own = Meinen Entwurf durch diesen Code ersetzen
code-go-to-line = Zu Zeile { $line }
code-runtime-error = Fehler auf { $node } bei { $time } ms. { $text }

## Handler calls

code-call = { $node }: { $handler }
code-call-timer = { $node }: { $handler }, { $timer }
code-call-message = { $node }: { $handler }, { $message } von { $sender }
code-call-lines = Zeilen, die Zustand geändert oder gesendet haben: { $lines }
code-call-no-effect = Der Handler hat nichts geändert und nichts gesendet.
code-call-playing = Pausiere oder gehe schrittweise vor, um die wirksamen Zeilen zu sehen.
code-call-edited = Führe diesen Code aus, um die wirksamen Zeilen zu sehen.
code-call-none = Es gibt keinen Handler-Aufruf zum Anzeigen.
code-call-previous = Vorheriger Handler-Aufruf
code-call-next = Nächster Handler-Aufruf
code-call-not-found = In der Nähe dieses Zeitpunkts wurde kein weiterer Handler-Aufruf gefunden.

## Consent

code-consent-title = Diese Simulation enthält Code
code-consent-text = Jeder Knoten führt das folgende JavaScript aus. Es läuft in einer Sandbox ohne Zugriff auf das Netzwerk, deine Dateien oder diese Seite, kann diesen Tab aber verlangsamen.
code-consent-run = Diesen Code ausführen
code-consent-cancel = Abbrechen
code-consent-declined = Der Code wurde nicht ausgeführt.

## API reference

code-api = API-Referenz
code-api-messages = Die Nachrichtentypen, jeweils gezeichnet als "ask", "vote", "beat", "reply" oder "order".
code-api-timers = Die Namen der Timer. "election" erscheint als Ring.
code-api-on-start = Wird beim Start und nach jedem Neustart aufgerufen.
code-api-on-message = Wird aufgerufen, wenn eine Nachricht ankommt. Nachrichten können verloren gehen, doppelt oder in anderer Reihenfolge ankommen.
code-api-on-timer = Wird aufgerufen, wenn ein Timer abläuft.
code-api-status = Gibt ein Objekt mit role ("follower", "candidate" oder "leader") und optional term, leader, votedFor und votes zurück.
code-api-id = Die ID dieses Knotens, beginnend bei 1.
code-api-size = Die Anzahl der Knoten.
code-api-peers = Die IDs der anderen Knoten.
code-api-disk = Zustand, der einen Absturz übersteht. Er wird geschrieben, bevor die Nachrichten des Handlers gesendet werden.
code-api-memory = Zustand, den ein Absturz löscht.
code-api-send = Sendet eine Nachricht an einen anderen Knoten. Ihr type muss ein Schlüssel von messages sein.
code-api-broadcast = Sendet eine Nachricht an alle anderen Knoten.
code-api-set-timer = Startet einen Timer (neu), der einmal abläuft. Mit maxMs liegt die Dauer zufällig zwischen ms und maxMs.
code-api-clear-timer = Stoppt einen Timer, falls er läuft.
code-api-log = Fügt den Ereignissen eine Zeile hinzu.
code-api-state = Halte den gesamten Zustand in node.disk oder node.memory. Globale Variablen, Date und Math.random sind nicht verfügbar.

## CodeMirror's search and completion

code-search-find = Suchen
code-search-replace = Ersetzen
code-search-replace-all = Alle ersetzen
code-search-next = Weiter
code-search-previous = Zurück
code-search-all = Alle
code-search-case = Groß-/Kleinschreibung
code-search-regexp = Regulärer Ausdruck
code-search-word = Ganzes Wort
code-search-close = Schließen
code-completions = Vorschläge
