## Grading a class: files that can't be read

gradebook-error-too-large = Die Datei ist größer als { $megabytes } MB. Entferne nicht benötigte Spalten oder teile die Datei auf.
gradebook-error-unpacked-too-large = Die Arbeitsmappe enthält mehr als { $megabytes } MB Daten. Speichere das Blatt mit den Antworten als CSV.
gradebook-error-too-many-rows = Die Datei hat mehr als { $thousands }.000 Zeilen. Teile sie in kleinere Dateien auf.
gradebook-error-too-many-columns = Die Datei hat mehr als { $thousands }.000 Spalten. Entferne nicht benötigte Spalten.
gradebook-error-too-many-cells = Die Datei hat mehr als { $millions } Mio. Zellen. Entferne nicht benötigte Spalten oder teile die Datei auf.
gradebook-error-not-a-table = Das ist keine Tabelle. Exportiere die Antworten als CSV, TSV oder xlsx.
gradebook-error-not-unicode = Die Datei ist weder Unicode-Text noch eine lesbare Arbeitsmappe. Speichere sie als "CSV UTF-8" oder ohne Passwort als xlsx.
gradebook-error-workbook = Diese Datei ist eine beschädigte Arbeitsmappe oder ein anderes Archiv wie .ods, .numbers oder .zip. Entpacke sie oder speichere sie als xlsx oder CSV.
gradebook-error-unclosed-quote = In Zeile { $row }, die mit "{ $start }" beginnt, wird ein Anführungszeichen nicht geschlossen. Entferne oder verdopple es.
gradebook-error-unknown-exercise = Es gibt keine mitgelieferte Aufgabe mit der ID „{ $id }“.
gradebook-error-not-an-exercise-link = Dieser Link öffnet keine Aufgabe. Verwende den Link, den du an deinen Kurs verteilt hast.
gradebook-error-invalid-exercise = Das ist keine gültige Aufgabe: { $reason }
gradebook-empty = Die Datei enthält keine Antworten.

## Columns, students and results

gradebook-column = { $letter } ({ $header })
gradebook-column-by-value = { $letter } (beginnt mit „{ $value }“)
gradebook-untitled = Aufgabe ohne Titel
gradebook-unnamed = Abgabe { $number }
gradebook-exercise-link-only = Dieser Link öffnet die Aufgabe, enthält aber keinen Lauf.
gradebook-no-linked-exercise = Der Link nennt weder eine mitgelieferte noch eine von dir hinzugefügte Aufgabe.
gradebook-note-other-exercise = Der Link gehört zu einer anderen Aufgabe: „{ $title }“. Bewertet wurde nach der ausgewählten Aufgabe.
gradebook-note-other-fencing = Die Aufgabe hat „fencing: on“, womit jeder Leader ein Token erhält. Dieser Lauf hat „auto“, wie Links aus früheren Versionen. Um ihn so zu bewerten, wie er lief, schreibe „fencing: auto“ in die Aufgabe.
gradebook-note-altered-exercise = Die Aufgabe im Link weicht von der ausgewählten ab. Bewertet wurde nach der ausgewählten Aufgabe.
gradebook-note-several-runs = Die Zelle enthält { $count } verschiedene Läufe. Bewertet wurde der erste.
gradebook-note-other-column = Spalte { $column } enthält einen Lauf, der nicht bewertet wurde.
gradebook-note-resubmission = Das ist die { $number }. Abgabe dieser Person.
gradebook-note-superseded = Von dieser Person gibt es eine spätere Abgabe.
gradebook-note-uncertain-order = Die Zeitstempel zeigen nicht, welche Abgabe dieser Person die letzte ist. Deshalb gilt die weiter unten in der Datei als die letzte.
gradebook-and-more = { $count } weitere
# The header of the sample CSV file. Keep the commas.
gradebook-sample-header = Zeitstempel,Name,Aufgabe 1,Aufgabe 2

## The command line. Each message follows a file name, and those that end in a colon are followed by a list.

gradebook-cli-sheet = verwendet wird das Blatt "{ $sheet }"
gradebook-cli-header = Überschriften in Zeile { $row }
gradebook-cli-no-header = keine Kopfzeile
gradebook-cli-title = Titel in Zeile { $row } ("{ $text }"); falls das eine Person ist, verwende --header-row 0
gradebook-cli-names =
    Namen aus { $count ->
        [one] Spalte
       *[other] den Spalten
    } { $columns }
gradebook-cli-no-names = keine Namensspalte; wähle eine mit --name-column
gradebook-cli-answers = Antworten aus Spalte { $column }
gradebook-cli-order = letzte Abgaben anhand von Spalte { $column } bestimmt
gradebook-cli-row-order = keine Zeitstempel gefunden; die unterste Zeile jeder Person gilt als ihre letzte Abgabe
gradebook-cli-warning = Warnung: { $message }
gradebook-cli-note = Warnung: { $student }: { $note }
gradebook-cli-which-sheet = mehrere Blätter könnten die Antworten zu dieser Aufgabe enthalten; wähle eines mit --sheet:
gradebook-cli-which-answers = mehrere Spalten könnten die Antworten zu dieser Aufgabe enthalten; wähle eine mit --answer-column:
gradebook-cli-no-answers = keine Zelle enthält einen Link zu einem Lauf; um trotzdem eine Spalte zu bewerten, wähle sie mit --answer-column:
gradebook-cli-which-names = es ist unklar, welche Spalte die Namen enthält; gib --name-column einmal an, zweimal für zwei Spalten oder mit "none":
gradebook-cli-unknown-sheet = es gibt kein Blatt "{ $sheet }"; vorhanden sind:
gradebook-cli-unknown-column = "{ $column }" bezeichnet nicht genau eine Spalte; verwende den Buchstaben einer dieser Spalten:
gradebook-cli-unknown-row = Zeile { $row } ist leer oder fehlt und kann deshalb nicht die Kopfzeile sein

## The page

gradebook-back = Für Lehrende
gradebook-title = Abgaben bewerten
gradebook-intro = Sammle die Antwortlinks deines Kurses mit einem beliebigen Formular und öffne den Export hier. Jeder Lauf wird abgespielt und am Ziel der Aufgabe gemessen. Die Ergebnisse kannst du als CSV herunterladen, mit der Punktzahl (1 oder 0) in der Spalte „score“.
gradebook-privacy = Die Bewertung läuft in deinem Browser. Nichts wird hochgeladen oder gespeichert.
gradebook-drop = Formularexport hier ablegen
gradebook-formats = CSV, TSV oder xlsx aus Google Forms, Microsoft Forms, Moodle, Canvas oder einer Tabellenkalkulation. Bis zu { $megabytes } MB und { $thousands }.000 Zeilen.
gradebook-choose-file = Datei auswählen
gradebook-try-sample = Beispiel ausprobieren
gradebook-paste-label = Oder füge Tabellenzellen oder eine Liste von Links ein
gradebook-grade-pasted = Eingefügten Text bewerten
gradebook-source-pasted = Eingefügter Text
gradebook-source-sample = Beispielkurs
gradebook-one-file = Lege immer nur eine Datei ab.
gradebook-file-error = { $name }: { $reason }
gradebook-unreadable-file = Die Datei konnte nicht gelesen werden.
gradebook-row-count =
    { $count ->
        [one] { $count } Abgabe
       *[other] { $count } Abgaben
    }
gradebook-start-over = Andere Datei bewerten
gradebook-reopen = Zurück zu „{ $name }“
gradebook-reading = Zeile { $done } von { $total } wird gelesen…
gradebook-grading = Abgabe { $done } von { $total } wird bewertet…

gradebook-exercise = Aufgabe
gradebook-detect = Aus den Antworten erkennen
gradebook-own-exercise = Eigene Aufgabe verwenden
gradebook-own-label = Link zur Aufgabe oder Inhalt einer Aufgabendatei
gradebook-own-add = Diese Aufgabe verwenden
gradebook-own-file = Aufgabendatei auswählen
gradebook-own-added = „{ $title }“ wurde hinzugefügt.
gradebook-group-matching = Passt zu den Antworten
gradebook-group-own = Deine Aufgaben
gradebook-group-builtin = Mitgelieferte Aufgaben
gradebook-per-link = Die im jeweiligen Link genannte Aufgabe

gradebook-columns = Spalten
gradebook-choose = Auswählen…
gradebook-none = Keine
gradebook-sheet = Blatt
gradebook-header-row = Kopfzeile
gradebook-title-only = Nur ein Titel: { $title }
gradebook-row-option = Zeile { $number }: { $preview }
gradebook-names = Namensspalte
gradebook-names-second = Zweite Namensspalte
gradebook-answers = Antwortspalte
gradebook-add-column = Antwortspalte hinzufügen
gradebook-remove-column = Entfernen
gradebook-remove-column-label = Spalte { $column } entfernen
gradebook-ask-sheet = Mehrere Blätter enthalten Antworten: { $sheets }. Wähle das Blatt, das bewertet werden soll.
gradebook-ask-names = Welche Spalte enthält die Namen? Infrage kommen: { $columns }.
gradebook-ask-column = Füge eine Antwortspalte hinzu, um die Ergebnisse zu sehen.
gradebook-no-runs = Keine Zelle enthält einen Link zu einem Lauf. Falls die Zellen verlinkten Text zeigen, lade die Tabelle als xlsx herunter. Dabei bleiben Hyperlinks erhalten.
gradebook-ask-among = Welche Aufgabe hast du gestellt? Diese Antworten passen zu: { $exercises }.
gradebook-ask-unknown = Diese Antworten passen zu keiner mitgelieferten Aufgabe. Wähle eine aus oder füge unten deine eigene hinzu.
gradebook-ask-mixed = Die Links in dieser Spalte gehören zu verschiedenen Aufgaben. Wähle eine davon oder „Die im jeweiligen Link genannte Aufgabe“.
gradebook-ask-contested = Mehrere Spalten könnten die Antworten zu { $exercise } enthalten. Wähle die Aufgabe dieser Spalte oder entferne die Spalte.
gradebook-quoted = „{ $title }“
gradebook-basis-header = An der Spaltenüberschrift erkannt.
gradebook-basis-links = An den Antwortlinks erkannt.
gradebook-basis-runs = Aus den Läufen abgeleitet. Prüfe, ob du diese Aufgabe gestellt hast.
gradebook-basis-students = Diese Aufgabe stammt aus den abgegebenen Links. Prüfe ihr Ziel oder füge unten dein eigenes Exemplar hinzu.
gradebook-goal = Ziel: { $goal }.
gradebook-trivial-goal = Dieses Ziel wird auch ohne Fehler erreicht. Ein leerer Lauf gilt deshalb als gelöst.
gradebook-open-exercise = Aufgabe öffnen

gradebook-results = Ergebnisse
gradebook-waiting = Beantworte die Fragen oben, um die Ergebnisse zu sehen.
gradebook-done =
    { $count ->
        [one] { $count } Antwort bewertet.
       *[other] { $count } Antworten bewertet.
    }
gradebook-no-exercise = Keine Aufgabe
gradebook-summary-solved = { $solved } von { $total } gelöst
gradebook-summary-rest = Der Rest: { $list }
gradebook-summary-not-solved = { $count } nicht gelöst
gradebook-summary-unreadable = { $count } nicht lesbar
gradebook-summary-missing = { $count } ohne Antwort
gradebook-summary-flagged = Oben mitgezählt, aber bitte prüfen: { $list }
gradebook-summary-identical = { $count } identisch mit der Antwort einer anderen Person
gradebook-summary-mismatched = { $count } mit Link zu einer anderen Aufgabe
gradebook-download = CSV herunterladen
gradebook-latest-only = Nur die letzte Abgabe jeder Person zählen
gradebook-order = Die letzte Abgabe wird anhand von Spalte { $column } bestimmt.
gradebook-row-order = Es wurden keine Zeitstempel gefunden. Deshalb gilt die unterste Zeile jeder Person als ihre letzte Abgabe.
gradebook-filter = Anzeigen
gradebook-filter-all = Alle Antworten
gradebook-filter-unsolved = Nicht gelöst
gradebook-filter-flagged = Identisch oder mit Hinweis
gradebook-filter-empty = Keine Antwort passt zu diesem Filter.
gradebook-show-more = Mehr anzeigen (noch { $count })
gradebook-heading-student = Name
gradebook-heading-result = Ergebnis
gradebook-heading-reason = Begründung
gradebook-solved = Gelöst
gradebook-not-solved = Nicht gelöst
gradebook-unreadable = Nicht lesbar
gradebook-missing = Keine Antwort
gradebook-reached =
    Ziel mit { $count ->
        [one] { $count } Fehler
       *[other] { $count } Fehlern
    } erreicht.
gradebook-reached-with-par =
    Ziel mit { $count ->
        [one] { $count } Fehler
       *[other] { $count } Fehlern
    } erreicht (Par { $par }).
gradebook-same-as =
    { $count ->
        [one] Gleiche Antwort wie eine weitere Person: { $names }
       *[other] Gleiche Antwort wie { $count } weitere Personen: { $names }
    }
gradebook-replay = Abspielen
gradebook-replay-label = Antwort von { $name } in einem neuen Tab abspielen
