page-language-name = Deutsch
page-title = Conclave: Leader-Wahl als Simulation
page-description = Ein interaktiver Simulator für Leader-Wahlen. Lass Knoten abstürzen und partitioniere das Netzwerk, um Neuwahlen, Split Brain und Fencing in Raft, Paxos, Zab und fünf weiteren Algorithmen zu sehen.
page-loading = Der Simulator wird geladen
page-press-received = Einen Moment, der Simulator lädt noch.
page-press-skipped = Übersprungen, weil eine frühere Aktion die Seite geändert hat: { $buttons }
page-press-picture = deine Geste im Bild
page-noscript = Conclave läuft in deinem Browser und braucht JavaScript und WebAssembly.
page-noscript-guide = Den Guide zur Leader-Wahl kannst du auch ohne beides lesen.

## Startup errors

page-wasm-blocked = Der Simulator konnte nicht starten, weil dieser Browser WebAssembly blockiert.
page-start-crashed = Der Simulator konnte wegen eines internen Fehlers nicht starten. Lade die Seite neu, um es noch einmal zu versuchen.
page-download-failed = Der Simulator konnte nicht starten, weil ein Download fehlgeschlagen ist.
page-retry = Erneut versuchen

## Crash report

page-crash-title = Conclave wurde bei { $at } ms wegen eines internen Fehlers angehalten
page-crash-explanation = Der Bericht enthält einen Link zu deinem Lauf, es geht also nichts verloren. Beim Zurückspringen bleiben deine Aktionen erhalten. „Zurücksetzen“ startet den Lauf ohne sie neu.
page-crash-report = Bericht
page-crash-copy = Bericht kopieren
page-crash-copied = Kopiert
page-crash-selected = Markiert. Mit Strg+C kopieren.
page-crash-go-back = Zehn Sekunden zurück
page-crash-reset = Zurücksetzen

## The <leader-election> element

page-embed-show = Simulation anzeigen
page-embed-title = Simulation einer Leader-Wahl
page-embed-simulator = Simulator
page-embed-failed = Die Simulation konnte nicht geladen werden.
page-embed-no-scenario = Das Element hat kein Szenario. Setze das Attribut src, scenario, link oder algorithm, oder schreibe das Szenario in ein <pre> im Element. In Markdown muss das Element ohne Leerzeilen in einem <div> stehen, sonst landet das <pre> außerhalb.
page-embed-invalid-link = Das Attribut link ist nicht die URL eines Conclave-Laufs.
page-embed-invalid-site = Das Attribut site muss eine HTTP- oder HTTPS-URL sein: { $site }
page-embed-no-app = Unter { $site } wurde die Web-App nicht gefunden. Prüfe das Attribut site oder das Meta-Tag conclave-site, oder kopiere die App mit "conclave copy" dorthin.
page-embed-no-answer = Der Player unter { $site } ist noch nicht gestartet. Wenn die Verbindung funktioniert, prüfe, ob die Web-App unter dieser URL liegt.
page-embed-script-only = Dafür ist der Live-Player nötig, aber auf diese Website wurde nur embed.js kopiert. Kopiere die ganze Web-App mit "conclave copy", oder setze das Attribut site auf ihre URL.
page-embed-newer-recording = Die Aufzeichnung stammt aus einer neueren Version von Conclave, deshalb wird die Live-Abbildung geladen. Aktualisiere embed.js.
page-embed-damaged-recording = Das Attribut recording ist beschädigt, oder dieser Browser kann es nicht lesen. Deshalb wird die Live-Abbildung geladen.
page-embed-other-range = Das Attribut start oder stop weicht von der Aufzeichnung ab, deshalb wird die Live-Abbildung geladen. Erzeuge das HTML mit dieser Option neu.
page-embed-other-language = Die Aufzeichnung ist nicht in der Sprache der Seite, deshalb wird die Live-Abbildung geladen. Erzeuge das HTML mit der Option lang={ $language } neu.
page-embed-missing-file = Der Server hat { $file } mit dem Status { $status } beantwortet.
page-embed-html-file = Der Server hat { $file } mit einer HTML-Seite beantwortet. Prüfe den Pfad der Datei.
page-embed-encoding = Speichere { $file } mit der Kodierung UTF-8.
page-embed-unreachable = { $file } konnte nicht heruntergeladen werden. Prüfe die Verbindung, die connect-src-Richtlinie der Seite und bei einer Datei von einem anderen Origin die CORS-Header.
page-embed-invalid-height = ist ungültig. Verwende auto, eine Pixelzahl oder eine Länge in px, em, rem oder vh.
page-embed-invalid-load = ist ungültig. Verwende click oder entferne das Attribut.

## The static reference pages (scripts/pages)

page-reference-title = Leader-Wahl zum Nachschlagen
page-reference-about = Schlage einen Algorithmus, ein reales System, einen Vorfall, eine Interviewfrage oder einen Begriff nach.
page-algorithms-title = Algorithmen zur Leader-Wahl
page-algorithms-about = Wie Raft, Paxos, Zab, Bully, Leases und andere einen Leader bestimmen, Schritt für Schritt und Regel für Regel.
page-algorithm-steps = Schritt für Schritt
page-algorithm-play = Lass selbst Knoten abstürzen und partitioniere das Netzwerk
page-algorithm-rules = Regeln
page-algorithm-lessons = Weitere Lektionen
page-incidents-about = Geh vom Symptom aus und finde heraus, was du prüfen und welche Einstellungen du ändern solltest.
page-questions-title = Interviewfragen zur Leader-Wahl
page-questions-about = Zu jeder Frage gibt es eine Musterantwort, einen simulierten Lauf, Nachfragen und Quellen.
page-glossary-title = Glossar zur Leader-Wahl
page-cheat-sheet-about = Die Trade-offs der Algorithmen zur Leader-Wahl, die wichtigsten Zahlen und verbreitete Irrtümer.
page-cheat-sheet-open = Einseitige Druckfassung öffnen
page-open-simulation = Diesen Lauf im Simulator abspielen
