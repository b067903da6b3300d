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
share-base-url-local = Diese Seite ist eine lokale Datei, daher funktionieren Links darauf bei anderen nicht. Gib die URL an, unter der Conclave gehostet ist.

## Link tab

share-link-hint = Der Link enthält alle deine Aktionen und öffnet den Lauf angehalten am gewählten Zeitpunkt.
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
share-moment-key = Schlüsselmoment
share-moment-current = Aktueller Zeitpunkt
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

## Compare page

compare-title = Vergleichen
# These two are inserted as $side below.
compare-left = links
compare-right = rechts
compare-side = Lauf { $side }
compare-side-algorithm = Algorithmus { $side }
compare-side-fencing = Fencing { $side }
compare-fencing-on = Fencing an
compare-fencing-off = Fencing aus
# Names a side when the two runs differ in their disabled rules.
compare-rule-disabled = Regel deaktiviert
compare-rule-enabled = Regel aktiv
# Names a side when both sides run the same algorithm.
compare-side-name =
    { $fenced ->
        [true] { $algorithm } mit Fencing
       *[false] { $algorithm } ohne Fencing
    }
compare-timeline-left = Zeitleiste des linken Laufs
compare-timeline-right = Zeitleiste des rechten Laufs
compare-overview-left = Übersicht des linken Laufs
compare-overview-right = Übersicht des rechten Laufs

## Faults applied to both runs

compare-faults = Fehler für beide Läufe
compare-scenario = Szenario für beide Läufe
compare-scenario-from-link = Aus dem geteilten Link
compare-scenario-minority = Leader mit einem Follower abtrennen
compare-scenario-pause = Leader pausieren und später fortsetzen
compare-scenario-crash = Leader abstürzen lassen
compare-scenario-isolate = Leader isolieren
compare-scenario-none = Keine vorgegebenen Fehler
# $target is a node name or the text of compare-target-leader.
compare-crash = { $target } crashen
compare-pause = { $target } pausieren
compare-isolate = { $target } isolieren
compare-target-leader = Leader
compare-crash-candidate = Kandidat crashen
compare-resume = Fortsetzen
compare-restart = Neu starten
compare-heal = Heilen
compare-undo = Rückgängig
compare-no-such-node = In diesem Lauf gibt es diesen Knoten nicht, deshalb wurde die Aktion übersprungen.
compare-no-leader = In diesem Lauf gibt es keinen Leader, deshalb wurde die Aktion übersprungen.
compare-no-candidate = In diesem Lauf gibt es keinen Kandidaten, deshalb wurde die Aktion übersprungen.
compare-none-paused = In diesem Lauf ist kein Knoten pausiert, deshalb wurde die Aktion übersprungen.
compare-none-crashed = In diesem Lauf ist kein Knoten abgestürzt, deshalb wurde die Aktion übersprungen.
compare-nothing-to-heal = In diesem Lauf ist keine Verbindung getrennt, deshalb wurde die Aktion übersprungen.

## Results table

compare-results-heading = Bisherige Ergebnisse
compare-metric-leaderless = Zeit ohne arbeitsfähigen Leader
compare-metric-messages = Gesendete Wahlnachrichten
compare-metric-two-leaders = Zeit mit zwei Leadern
compare-metric-rejected = Vom Store abgelehnte veraltete Schreibzugriffe
compare-metric-conflicting = Angenommene widersprüchliche Schreibzugriffe
compare-value-messages =
    { $lost ->
        [0] { $sent }
       *[other] { $sent } ({ $lost } verloren)
    }
compare-value-duration =
    { $ongoing ->
        [true] bisher { $time }
       *[false] { $time }
    }
compare-value-rejected = { $rejected } von { $total }

## Summary

compare-verdict-seats =
    { $count ->
        [one] { $count } Platz wurde { $cause } doppelt verkauft.
       *[other] { $count } Plätze wurden { $cause } doppelt verkauft.
    }
compare-verdict-conflicting =
    { $count ->
        [one] Der Store hat { $cause } { $count } widersprüchlichen Schreibzugriff angenommen.
       *[other] Der Store hat { $cause } { $count } widersprüchliche Schreibzugriffe angenommen.
    }
compare-verdict-fenced =
    { $count ->
        [one] Fencing wies { $count } veralteten Schreibzugriff ab.
       *[other] Fencing wies { $count } veraltete Schreibzugriffe ab.
    }
compare-verdict-two-leaders = Der Cluster hatte { $time } lang zwei Leader.
compare-verdict-leaderless = Es gab { $time } lang keinen arbeitsfähigen Leader.
compare-verdict-healthy = Bisher ist nichts schiefgegangen.
compare-without-fencing = ohne Fencing
compare-despite-fencing = trotz Fencing
compare-cause-unfenced = Keine der beiden Wahlen schützt den Store, denn kein Store prüft Fencing-Tokens.
compare-cause-one-stale-leader = Kein Store prüft Fencing-Tokens. Bisher hat nur bei { $name } ein alter Leader Schaden angerichtet.
compare-cause-fenced = Die Token-Prüfung schützt den Store in beiden Läufen, beendet aber kein Split Brain. Das kann nur die Wahl.
compare-cause-fencing-differs = Nur bei { $name } prüft der Store Fencing-Tokens. Diese Prüfung schützt ihn, nicht die Wahl.
compare-fence-both = Fencing für beide an
compare-unfence-both = Fencing für beide aus
compare-summary = Zusammenfassung in einer Minute
compare-same-algorithm = Auf beiden Seiten läuft derselbe Algorithmus. Ändere auf einer Seite eine Einstellung, um einen Unterschied zu sehen.
compare-leaderless-never = Beide Cluster hatten durchgehend einen arbeitsfähigen Leader.
compare-leaderless-similar = Beide Cluster waren etwa gleich lange ohne arbeitsfähigen Leader: { $left_time } und { $right_time }.
compare-leaderless-different = { $left } hatte { $left_time } lang keinen arbeitsfähigen Leader, bei { $right } waren es { $right_time }.
compare-two-leaders-never = { $name } hatte nie zwei Leader gleichzeitig.
compare-two-leaders =
    { $ongoing ->
        [true] { $name } hatte bisher { $time } lang zwei Leader und hat sie immer noch.
       *[false] { $name } hatte { $time } lang zwei Leader.
    }
compare-store-empty = Bei { $name } hat noch kein Schreibzugriff den Store erreicht.
compare-store-intact = Bei { $name } gab es keine veralteten oder widersprüchlichen Schreibzugriffe. Die Daten im Store sind intakt.
compare-store-rejected =
    { $count ->
        [one] Bei { $name } kannte der Store schon ein neueres Fencing-Token und lehnte { $count } Schreibzugriff eines veralteten Leaders ab.
       *[other] Bei { $name } kannte der Store schon ein neueres Fencing-Token und lehnte { $count } Schreibzugriffe eines veralteten Leaders ab.
    }
compare-store-no-token =
    { $count ->
        [one] { $name } liefert kein Fencing-Token, daher nahm der Store { $count } widersprüchlichen Schreibzugriff an.
       *[other] { $name } liefert kein Fencing-Token, daher nahm der Store { $count } widersprüchliche Schreibzugriffe an.
    }
compare-store-unfenced =
    { $count ->
        [one] Bei { $name } prüfte der Store keine Fencing-Tokens und nahm { $count } widersprüchlichen Schreibzugriff an.
       *[other] Bei { $name } prüfte der Store keine Fencing-Tokens und nahm { $count } widersprüchliche Schreibzugriffe an.
    }
compare-store-fencing-failed =
    { $count ->
        [one] Bei { $name } nahm der Store trotz Fencing { $count } widersprüchlichen Schreibzugriff an.
       *[other] Bei { $name } nahm der Store trotz Fencing { $count } widersprüchliche Schreibzugriffe an.
    }

## Aufgezeichnete Abbildungen

figure-language = de
figure-position = Position
figure-open = Im Simulator öffnen
figure-too-long = dieser Ablauf ist zu lang für eine Aufzeichnung, deshalb lädt die Seite die viel größere Live-Abbildung. Kürze ihn mit "until" oder mit den Optionen "start" und "stop". Die Option "live" blendet diese Warnung aus
figure-button-no-effect = die Schaltfläche hat bei { $ms } ms, wo eine Aufzeichnung auf sie wartet, keine Wirkung ({ $reason }). Die Seite lädt stattdessen die viel größere Live-Abbildung. Verschiebe den Zeitpunkt mit "until". Die Option "live" blendet diese Warnung aus
figure-live-choices = die Live-Abbildung zeigt nur die Standardoption von "choices". Entferne die Blockoptionen "live", "speed", "load" und "lang", um alle Optionen anzubieten
