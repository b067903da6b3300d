## Share dialog

share-title = Teilen oder einbetten
share-tab-link = Link
share-tab-embed = Einbetten
share-tab-figure = Abbildung
share-tab-image = Bild
share-copy = Kopieren
share-preview = Vorschau
share-base-url = Conclave-URL
share-base-url-invalid = Gib eine gültige URL ein, etwa https://docs.example/conclave/. Bis dahin gilt die vorherige URL.
share-snippet-local = Dieser Code verweist auf { $url }, eine lokale Adresse, die deine Leser nicht erreichen. Gib oben eine öffentliche Conclave-URL ein.
share-base-url-local = Diese Seite ist eine lokale Datei, daher funktionieren Links darauf bei anderen nicht. Gib die URL an, unter der Conclave gehostet ist.

## Link tab

share-link-hint = Der Link enthält alle deine Aktionen und öffnet den Lauf angehalten am gewählten Zeitpunkt.
share-link-file-hint = Der Link enthält den Lauf, aber nicht den Text deiner Szenariodatei. Um ihn samt Kommentaren weiterzugeben, exportiere die Datei.
share-link-code-hint = Der Link enthält den laufenden Code, aber keine Änderungen, die du noch nicht ausgeführt hast.
share-start-at = Start
share-start-now = Aktueller Zeitpunkt
share-start-beginning = Anfang
share-start-event = Ereignis
share-event-number = Ereignisnummer
share-link-length = { $count } Zeichen
share-link-too-long = Manche Chat-Apps kürzen Links mit mehr als 2.000 Zeichen. Teile so lange Läufe besser über Menü > Import und Export.
share-offline-save = Zur Offline-Nutzung speichern
share-offline-hint = Speichert den Simulator und diesen Lauf als einzelne HTML-Datei, die ohne Netzwerkverbindung funktioniert. Eine Datei mit den Lektionen gibt es unter Lernen > Unterricht planen.
share-offline-preparing = Datei wird erstellt …
share-offline-saved = Gespeichert
share-offline-failed = Ein Teil der App konnte nicht geladen werden

## Embed tab

share-stop-at = Ende (ms)
share-stop-invalid = Gib eine Endzeit ein, etwa 1400 oder 2.5s.
share-stop-too-early = Die Endzeit muss nach dem Start ({ $ms } ms) liegen und fehlt deshalb im Code. Gib eine spätere Zeit ein oder wähle einen früheren Start.
share-loop-needs-stop = Für eine Schleife brauchst du eine Endzeit.
share-caption = Beschriftung
share-size = Größe
share-size-custom = Benutzerdefiniert
share-width = Breite in Pixeln
share-height = Höhe in Pixeln
share-controls = Bedienelemente
share-controls-full = Alle
share-controls-minimal = Minimal
share-controls-none = Keine
share-theme = Farbschema
share-theme-auto = Automatisch
share-theme-light = Hell
share-theme-dark = Dunkel
share-lock-faults = Fehlerinjektion sperren
share-autoplay = Autoplay
share-loop = Schleife
share-show-store = Store anzeigen
share-show-status = Statuszeile anzeigen
share-show-pseudocode = Pseudocode anzeigen
share-format = Format
share-format-custom-element = Custom Element
share-markdown-hint = Für Websites, die Skripte entfernen: Eingebettet wird ein Bild, das auf den Lauf verlinkt. Speichere es im Tab „Bild“ neben deiner Markdown-Datei.
share-no-preview = Die Vorschau ist nicht verfügbar, weil Browser Frames in lokalen Dateien blockieren. Der Einbettungscode funktioniert, sobald Conclave gehostet ist.

## Image tab

share-image-type = Exportart
share-image-still = Standbild
share-image-animation = Animation
share-image-gif = GIF
share-image-sequence = Sequenzdiagramm
share-image-space-time = Raum-Zeit-Diagramm
share-image-transcript = Transkript
share-animation-hint = Die Animation braucht kein JavaScript und läuft daher auch in einer README. Bei der Einstellung „Bewegung reduzieren“ erscheint ein Standbild.
share-moment = Zeitpunkt
share-press-button = Klick auf „{ $label }“ einbeziehen
share-moment-key = Schlüsselmoment
share-moment-current = Aktueller Zeitpunkt
share-moment-latest = Letzte Ereignisse
share-moment-typed = Eigener Zeitraum
share-moment-failover = Failover zu { $node } bei { $ms } ms
share-moment-election = Wahl von { $node } bei { $ms } ms
share-moment-undecided = Wahl ohne Gewinner bei { $ms } ms
share-moment-write = Schreibzugriff „{ $value }“ bei { $ms } ms
share-moment-store-write = Schreibzugriff von { $node } auf den Store bei { $ms } ms
share-range = Zeitraum (ms)
share-range-start = Startzeit in Millisekunden
share-range-end = Endzeit in Millisekunden
share-range-invalid = Gib Start- und Endzeit in ganzen Millisekunden ein.
share-image-desktop = Desktop
share-image-phone = Smartphone
share-save-svg = SVG speichern
share-save-png = PNG speichern
share-save-transcript = Transkript speichern
share-copy-mermaid = Als Mermaid kopieren
share-image-failed = Das Bild konnte nicht erstellt werden: { $reason }.

## GIF export

share-gif-width = Breite
share-gif-pixels = { $count } px
share-gif-hint = Das GIF dauert { $seconds } s. Es zeigt Wahlen in Zeitlupe und hält an, damit jede Überschrift lesbar bleibt.
share-gif-shortened = Der Lauf ist zu lang für ein GIF. Der vorgeschlagene Zeitraum deckt daher nur einen Teil ab.
share-gif-save = GIF speichern
share-gif-cancel = Abbrechen
share-gif-progress = GIF wird erstellt…
share-gif-saved = GIF gespeichert ({ $kilobytes } kB).
share-gif-canceled = Export abgebrochen.
share-gif-too-long = dieser Zeitraum würde länger als { $seconds } Sekunden laufen, die Obergrenze für ein GIF. Wähle einen kürzeren Zeitraum
share-gif-too-many-events = dieser Zeitraum enthält mehr als { $limit } Ereignisse, die Obergrenze für ein GIF. Wähle einen kürzeren Zeitraum
share-gif-browser-failed = der Browser hat den Zugriff auf das Canvas blockiert oder hat zu wenig Speicher
share-gif-slow-motion = Zeitlupe
share-gif-fast-forward = Zeitraffer

## Disabling rules

search-rules-intro = { $algorithm } stützt sich auf die folgenden Regeln. Deaktiviere eine und sieh dir an, was ohne sie schiefgeht.
# $effect is a sentence that describes the behavior without the rule.
search-rule-disabled = Deaktiviert. { $effect }
search-disabled-count =
    { $count ->
        [0] Alle Regeln sind aktiv.
        [one] { $count } Regel ist deaktiviert. Der Lauf wird überall als verändert gekennzeichnet.
       *[other] { $count } Regeln sind deaktiviert. Der Lauf wird überall als verändert gekennzeichnet.
    }

## Counterexample search

search-title = Gegenbeispiel finden
# $cluster is "Raft, 5 nodes". $modified is empty or describes the disabled rules.
search-intro = { $cluster }{ $modified }. Die Suche probiert viele Läufe durch, jeden mit anderen Fehlern und einem anderen Seed.
search-goal = Suchen nach
search-goal-violation = Sicherheitsverletzung
search-goal-two-writers = Zwei schreibende Leader
search-goal-lost-write = Verlust eines bestätigten Schreibzugriffs
search-goal-split-votes = Zwei Split Votes
search-goal-leaderless = 5 Sekunden ohne Leader
search-goal-custom = Eigenes Ziel …
# The examples are input syntax and are not translated.
search-goal-custom-hint = Gib ein Ziel ein, etwa "leaderless for 8s", "split vote 3 times" oder "two leaders"
search-faults-all = Injizierte Fehler: alle
search-faults-some = Injizierte Fehler: Auswahl
search-fault-crashes = Abstürze und Neustarts
search-fault-partitions = Netzwerkpartitionen
search-fault-messages = Verzögerte, verlorene oder duplizierte Nachrichten
search-fault-timeouts = Vorzeitige Timeouts
search-fault-pauses = Prozesspausen
search-fault-disks = Langsame Festplatten
search-fault-drift = Uhrendrift
search-fault-transfers = Leadership-Übergaben
search-start = Suchen
search-continue = Weitersuchen
search-stop = Abbrechen
search-searching = Suche läuft …
search-progress = { $runs } Läufe in { $seconds } s ausprobiert
search-minimizing = Gegenbeispiel gefunden. Es wird minimiert …
search-not-found = Kein Gegenbeispiel in { $runs } Läufen ({ $seconds } s). Manche Regeln schützen die Verfügbarkeit statt der Sicherheit. Was eine solche Regel verhindert, siehst du, wenn du unter "Regel deaktivieren" nur sie ausschaltest.
search-impossible = Das kann bei diesem Algorithmus nicht passieren: { $reason }.
search-no-workers = Die Suche ist nicht verfügbar, weil der Browser keinen Web Worker starten konnte. Nutze stattdessen "conclave-cli search".

## Counterexample walkthrough

# $goal is a search goal. $effects has one sentence for each disabled rule, describing the behavior without it.
search-result-title =
    { $count ->
        [one] { $goal } bei einer deaktivierten Regel. { $effects }
       *[other] { $goal } bei { $count } deaktivierten Regeln. { $effects }
    }
search-close-result = Gegenbeispiel schließen
search-next-step = Nächster Schritt
search-replay = Erneut abspielen
search-curve-legend = Die Kurve zeigt für jeden Zeitpunkt, wie wahrscheinlich der Lauf ohne weitere Fehler so endet.
search-avoidable-until = Bis { $ms } ms war dieser Ausgang noch vermeidbar.
search-unavoidable = Dieser Ausgang war von Anfang an unvermeidbar.
search-similar-events =
    { $count ->
        [one] { $event } ({ $count } ähnliches Ereignis ausgelassen.)
       *[other] { $event } ({ $count } ähnliche Ereignisse ausgelassen.)
    }

## Search on the command line

search-cli-progress = Suche läuft: { $rounds } Runden in { $time }.
search-cli-found = Gegenbeispiel in Runde { $round } nach { $time } gefunden und sein Skript minimiert (Einträge: vorher { $before }, nachher { $after }). Das Ziel wird bei { $ms } ms erreicht.
search-cli-not-found = Kein Gegenbeispiel in { $rounds } Runden ({ $time }).
search-cli-goal-required = Fehler: Ein eingebauter Algorithmus braucht ein Ziel wie --for violation oder die Option --example
search-cli-code-only = Hinweis: Ohne --for verwendet die Suche nur den Code des Szenarios und wählt Clustergrößen, Netzwerk und Fehler selbst
search-cli-code-found = Gegenbeispiel in Lauf { $runs } gefunden.
search-cli-code-not-found = Keine Verletzung in { $runs } Läufen mit 3 und 5 Knoten gefunden.
search-cli-code-out-of-time = Keine Verletzung in { $runs } Läufen mit 3 und 5 Knoten gefunden. Das Zeitlimit hat die Suche vorzeitig beendet; erhöhe es mit --budget.
search-cli-lines-omitted =
    { $count ->
        [one] ({ $count } frühere Zeile ausgelassen.)
       *[other] ({ $count } frühere Zeilen ausgelassen.)
    }
# Follows a file name.
search-cli-mismatch = Dieser Lauf erreicht das Suchziel nicht, oder er verwendet einen anderen Algorithmus oder andere deaktivierte Regeln
search-cli-shortest = Gegenbeispiele in { $found } von { $total } Suchen. Dies ist das kürzeste.
search-cli-none =
    { $total ->
        [one] Die Suche hat kein Gegenbeispiel gefunden.
       *[other] Keine der { $total } Suchen hat ein Gegenbeispiel gefunden.
    }

## Aufgezeichnete Abbildungen

figure-language = de
figure-position = Position
figure-pictured = (im Bild)
figure-open = Im Simulator öffnen
figure-too-long = der Ablauf dauert länger als { $minutes } Minuten; kürze das Skript oder beende es mit "until" früher
figure-too-busy = der Ablauf hat zu viele Nachrichten; kürze das Skript, nimm weniger Knoten oder beende es mit "until" früher
figure-too-large = die Aufzeichnung ist größer als { $limit } KiB; kürze das Skript, zeige weniger Ebenen oder beende es mit "until" früher
figure-becomes-still = diese Abbildung lässt sich nicht aufzeichnen, deshalb zeigt eine Website ohne Live-Player ein Standbild mit den Bildunterschriften: { $reason }
figure-becomes-live = diese Abbildung lässt sich nicht aufzeichnen, deshalb lädt die Seite die viel größere Live-Abbildung: { $reason }. Die Option "live" blendet diese Warnung aus
figure-has-no-button = --press braucht eine Abbildung mit einer Schaltfläche
figure-button-left-out = der Export lässt die Schaltfläche "{ $label }" aus; ergänze --press, um ihre Wirkung zu zeigen
notice-long-run = dieser Lauf umfasst etwa { $millions } Millionen Simulationsschritte, sein Bericht kann also Minuten dauern; beende ihn mit --until früher
figure-button-no-effect = die Schaltfläche hat bei { $ms } ms, wo die Abbildung auf sie wartet, keine Wirkung ({ $reason }); verschiebe den Zeitpunkt mit "until"
figure-live-choices = die Live-Abbildung zeigt nur die Standardoption von "choices". Entferne die Blockoptionen "live", "speed", "load" und "lang", um alle Optionen anzubieten
