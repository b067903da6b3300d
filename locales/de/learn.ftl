### The Learn pages: lessons, practice, interview prep, exercises, scenes and the cheat sheet.

## Overview

learn-title = Lernen
learn-guide = Guide lesen
learn-guide-about = In 15 Minuten von einem Server bis zu Fencing-Tokens. Danach kannst du die Grundlagen überspringen.
learn-intro = Lerne die Leader-Wahl in kurzen Lektionen. Jede spielt eine Simulation ab und lässt dich vorhersagen, was als Nächstes passiert.
learn-intro-new = Neu bei der Leader-Wahl? Beginne mit dem 15-minütigen Guide. Kurze Lektionen führen dich dann weiter.
learn-all-lessons = Alle Lektionen
learn-practice = Üben
learn-practice-about = Sage in zufälligen Szenarien vorher, was als Nächstes passiert. Falsch beantwortete Fragen kommen später wieder.
learn-interview-prep = Interviewtraining
learn-interview-prep-about = Morgen ist dein Interview? Folge einem Plan für 15 oder 60 Minuten mit Musterantworten.
learn-interview-prep-open = Aufs Interview vorbereiten
learn-for-teachers = Für Lehrende
learn-for-teachers-about = Eine fertige Vorlesung, Arbeitsblätter, Aufgaben und die Bewertung im Browser.
learn-for-teachers-open = Unterricht planen
learn-test-yourself = Teste dich selbst
learn-reference = Zum Nachschlagen
learn-start-with = Mit „{ $title }“ beginnen
learn-real-systems = Reale Systeme
learn-real-systems-about = Standardwerte, Fencing und bekannte Ausfälle bei etcd, Kafka, ZooKeeper, Kubernetes und anderen.
learn-glossary = Glossar
learn-glossary-about = Die Fachbegriffe rund um die Leader-Wahl und wie sie in anderen Systemen heißen.
learn-cheat-sheet = Spickzettel
learn-cheat-sheet-about = Die wichtigsten Trade-offs auf einer Seite zum Ausdrucken.
learn-prerequisites = Voraussetzungen: { $lessons }
learn-algorithm-and-minutes =
    { $algorithm }, { $minutes ->
        [one] 1 Minute
       *[other] { $minutes } Minuten
    }

## Course

course-title = Kurs
course-lessons = Lektionen des Kurses
course-guide = Der Guide
course-start = Kurs starten
course-continue = Fortsetzen
course-progress = { $finished } von { $total } Lektionen abgeschlossen
course-unit-progress = { $finished } von { $total } abgeschlossen · { $minutes } Min.
course-covered-by-guide = Optional: im Guide behandelt
course-resume-at = Weiter bei Schritt { $step }
course-finished = Abgeschlossen
course-complete = Du hast den Kurs abgeschlossen.
course-open-exercises = Zu den Aufgaben
course-next-lesson = Nächste Lektion
course-up-next = Als Nächstes: { $title }
course-practice = Übungsfragen

## Loading and errors

learn-loading = Wird geladen
learn-not-found = Seite nicht gefunden
learn-no-such-page = Diese Seite gibt es nicht.
learn-load-failed = Die Seite konnte nicht geladen werden. Prüfe deine Verbindung und versuche es erneut.
learn-no-algorithms = Dieser Build enthält keine Algorithmen.
# The next three are followed by a reason, such as the two after them.
learn-lesson-failed = Die Lektion lässt sich nicht abspielen:{" "}
learn-question-run-failed = Die Simulation zu dieser Frage lässt sich nicht abspielen:{" "}
learn-run-failed = Der Lauf lässt sich nicht abspielen:{" "}
learn-no-run = Es ist kein Lauf geladen
learn-no-such-step = Diesen Schritt gibt es nicht

## Lessons

learn-steps = Schritte
learn-lesson-steps = Schritte der Lektion
learn-step-name = Schritt { $number }: { $title }
learn-step-of = Schritt { $number } von { $total }
learn-step-without-rule = Regel aus · Schritt { $number } von { $total }
learn-back = Zurück
learn-next = Weiter
learn-skip = Überspringen
learn-skip-ahead = Vorspulen
learn-replay = Wiederholen
learn-step-position = Position in diesem Schritt
learn-step-playback = Wiedergabe dieses Schritts
learn-watch-step = Sieh zu, wie es dazu kommt.
learn-try-it-yourself = Selbst ausprobieren
learn-back-to-lesson = Zurück zur Lektion
learn-sources-label = Quellen:{" "}
learn-simulation = Simulation
learn-panels = Ansicht
learn-show-simulation = Simulation einblenden
learn-hide-simulation = Simulation ausblenden

## Predictions and practice

learn-correct-answer = Richtig
learn-your-answer = Deine Antwort
learn-correct = Richtig.
learn-incorrect = Leider falsch.
learn-deciding-event = Entscheidendes Ereignis:{" "}
learn-why = Warum?
learn-watch-for-answer = Die Simulation zeigt dir die Antwort.
learn-topic = Thema
learn-topic-basics = Grundlagen
learn-topic-studied = Bisher Gelerntes
learn-any = Beliebig
learn-difficulty = Schwierigkeit
learn-easy = Leicht
learn-medium = Mittel
learn-hard = Schwer
learn-next-question = Nächste Frage
learn-no-question-generated = Es ließ sich keine Frage dieser Art erzeugen. Versuche es mit „Nächste Frage“ erneut.
learn-no-answers-yet = Noch keine Antworten
learn-score = { $correct } von { $total } richtig
learn-reset-score = Punktestand zurücksetzen

## Interview prep

learn-mock-interviews = Systementwürfe
learn-questions = Fragen
learn-all-questions = Alle Fragen
learn-question-to-review = Zu wiederholen
# Followed by a number.
learn-hint = Tipp{" "}
learn-think-aloud = Antworte laut, so wie im Interview.
learn-start-timer = Timer starten
learn-show-answer = Antwort zeigen
answer-remember = Zum Merken
answer-spoken = So kannst du es sagen
answer-myth-and-tip = Irrtum und Tipp
answer-checklist = Antwort mit einer Checkliste bewerten
answer-watch = Schritt für Schritt
answer-end-free-play = Zurück zum Beispiel
learn-strong-answer = Eine starke Antwort{" "}
learn-related-lesson = Schritt für Schritt in einer Lektion ansehen
learn-follow-ups = Anschlussfragen
learn-time-left = Verbleibende Zeit
learn-time-up = Die Zeit ist um.
learn-mock-length = { $parts } Teile, { $minutes } Minuten Redezeit.
learn-mock-restart = Neu starten
learn-mock-resume-at = Weiter bei Teil { $number } von { $total }

## Study plans for an interview

plan-heading = Mein Interview ist morgen
plan-start = Plan starten
plan-see-steps = Schritte ansehen
plan-progress = { $finished } von { $total } Schritten erledigt, noch { $minutes } Min.
plan-all-steps-finished = Alle { $total } Schritte erledigt. Viel Erfolg!
plan-minutes = { $minutes } Min.
plan-step-of = Schritt { $number } von { $total }
plan-next = Weiter im Plan
plan-finish = Plan beenden
plan-next-plan = Als Nächstes: { $title }
plan-more-questions = Weitere Fragen üben
plan-activity-read = Musterantwort und Simulation
plan-activity-answer = Laut antworten, dann vergleichen
plan-activity-mock = Systementwurf zum Zeichnen und Testen
plan-activity-sheet = Zusammenfassung auf einer Seite lesen

## Teacher notes

learn-teacher-notes = Hinweise für Lehrende
learn-teacher-notes-label = Hinweise für Lehrende:{" "}
learn-open-lesson = Lektion öffnen
learn-print = Drucken
learn-duration-label = Dauer:{" "}
learn-duration = { $minutes } Minuten einschließlich Fragen.
learn-objectives = Lernziele
learn-misconceptions = Häufige Irrtümer
learn-questions-and-answers = Fragen und Antworten
learn-hands-on = Zum Ausprobieren
learn-model-limits = Grenzen des Modells
learn-step-links = Links zu den einzelnen Schritten
learn-link-read-only = Nur zum Ansehen
# Follows "Read-only view, " as a second link.
learn-link-no-controls = ohne Bedienelemente
learn-source-label = Quelle:{" "}

## Real systems

learn-systems-intro = So wählen produktive Systeme ihren Leader. Jede Seite nennt die Standardeinstellungen des Systems und zeigt einen Ausfall zum Nachspielen.
learn-all-systems = Alle Systeme
learn-system-failure = Einen Ausfall nachspielen
learn-scenarios = Szenarien
learn-system-defaults = Standardeinstellungen
learn-defaults-table = Standardwerte
learn-column-setting = Einstellung
learn-column-default = Standardwert
learn-column-note = Anmerkungen
learn-system-fencing = Fencing gegen veraltete Leader
learn-system-fencing-gaps = Was Fencing nicht abdeckt
learn-system-failover = Failover-Dauer
learn-system-simplifications = Was die Simulation vereinfacht
learn-other-systems = Wer in anderen Systemen führt
learn-other-systems-about = MongoDB, Spanner, Aurora, DynamoDB und Cassandra in je wenigen Sätzen. Conclave simuliert sie nicht.
learn-sources = Quellen

## Incidents

incident-heading = Störung untersuchen
incident-before-fix = Vor dem Fix
incident-after-fix = Nach dem Fix
incident-what-to-check = Was du prüfen solltest
incident-what-to-change = Was du ändern solltest
incident-column-setting = Einstellung
incident-column-default = Standardwert
incident-column-recommendation = Empfehlung
incident-compare-recovery = Recovery-Optionen im Labor vergleichen
incident-own-logs = Eigene Logs prüfen
# The next two form one sentence. The first is a link.
incident-own-logs-link = Analysiere die Logs deines Clusters
incident-own-logs-how = {" "}und sieh, wann und warum der Leader gewechselt hat. Das geht auch auf der Kommandozeile:
incident-more = Hintergrund und Quellen

## Cheat sheet

cheat-sheet-title = Spickzettel zur Leader-Wahl
cheat-sheet-table = Trade-offs
cheat-sheet-column-algorithm = Algorithmus
cheat-sheet-column-winner = Wer gewinnt
cheat-sheet-column-use = Wofür geeignet
cheat-sheet-question = Welchen Algorithmus soll ich nehmen?
cheat-sheet-summary = Eine Mehrheit verhindert, dass die Minderheit einen eigenen Leader wählt, aber nur Fencing schützt einen externen Store. Die Failover-Zeit hängt vor allem vom Timeout ab.
cheat-sheet-column-complexity = Aufwand
cheat-sheet-column-consistency = Konsistenz
cheat-sheet-column-failover = Failover bei 1 s Timeout
cheat-sheet-column-token = Fencing-Token
cheat-sheet-column-used-by = Im Einsatz bei
cheat-sheet-myth = Irrtum:
cheat-sheet-fact = Richtig:
cheat-sheet-more = Irrtümer und Abwägungen
cheat-sheet-fencing = Fencing
cheat-sheet-drawing = Während der alte Leader pausiert, wird ein neuer gewählt und schreibt mit Token 34. Danach lehnt der Store den Schreibzugriff des alten Leaders ab, weil dessen Token 33 kleiner ist.
cheat-sheet-old-leader = Alter Leader
cheat-sheet-new-leader = Neuer Leader
cheat-sheet-storage = Store
cheat-sheet-paused = pausiert
cheat-sheet-elected = gewählt
cheat-sheet-write = Token { $token }
cheat-sheet-accepted = höchstes Token: 34
cheat-sheet-rejected = abgelehnt: 33 < 34
cheat-sheet-method = Jede Zeit ist der Median aus 100 Läufen vom Rechnerausfall bis zum neuen Leader, mit fünf Knoten und 10 bis 20 ms Latenz, und verlinkt diesen Lauf. Der Timeout beginnt beim letzten Heartbeat. Die kleinen Unterschiede sind keine Rangfolge.
cheat-sheet-outliers = Nach einem Split Vote wartet Raft einen weiteren Timeout ab, manche Läufe dauern daher doppelt so lange. Mit seiner üblichen Streuung statt der 20 % hier ist das seltener. Bei Zab zählt die Synchronisation der Follower mit. Stirbt nur der Prozess, entfällt bei Zab der Timeout.
cheat-sheet-reproduce = Zahlen selbst nachmessen

## Review and progress

trainer-title = Wiederholung und Fortschritt
trainer-title-with-due = Wiederholung ({ $count } fällig)
trainer-tabs = Bereiche zum Üben
trainer-about = Wiederhole, was du nicht wusstest, und exportiere deinen Fortschritt.
trainer-intro = Fragen und Entwurfspunkte, die du nicht wusstest, kommen nach zehn Minuten wieder, dann nach einem, drei und sieben Tagen.
trainer-progress = Dein Fortschritt
trainer-column-category = Bereich
trainer-column-seen = Gesehen
trainer-column-correct = Richtige Versuche
trainer-column-missed = Falsche Versuche
trainer-row-interview = Interviewfragen
trainer-row-practice = Übungsfragen
trainer-row-exercises = Aufgaben
trainer-row-lessons = Lektionen
trainer-data = Deine Daten
trainer-privacy = Dein Fortschritt wird in diesem Browser gespeichert und nie hochgeladen. Exportiere ihn, um ihn auf ein anderes Gerät zu übertragen. Die Datei enthält auch deine Antworten auf Aufgaben, deine eigenen Aufgaben und deinen Code.
trainer-may-be-evicted = Dieser Browser kann deine gespeicherte Arbeit löschen, Safari etwa nach einer Woche ohne Besuch. Exportiere deshalb eine Kopie.
trainer-export = Exportieren
trainer-import = Importieren
trainer-delete = Fortschritt löschen
trainer-deleted = Fortschritt gelöscht.
trainer-deleted-kept = Dieser Browser hat deinen gelöschten Fortschritt noch. Wenn du ihn wiederherstellst, bleibt auch alles Neue erhalten.
trainer-undo-delete = Löschen rückgängig machen
trainer-undo-reset = Zurücksetzen rückgängig machen
trainer-undo-restart = Neustart rückgängig machen
trainer-restored = Fortschritt wiederhergestellt.
trainer-forget = Endgültig löschen
trainer-forgotten = Fortschritt endgültig gelöscht.
trainer-imported = Fortschritt importiert.
trainer-imported-partly = Ein Teil der Datei ist beschädigt. Der Rest wurde importiert.
trainer-imported-designs = Die Datei enthält eine andere Version eines Systementwurfs. Die neuere gilt jetzt, und die Scorecard führt die andere auf.
trainer-imported-code = Um einen importierten Code-Entwurf zu sehen, öffne seine Aufgabe oder den Code-Editor und wähle „Version wechseln“.
trainer-not-saved = Deine letzten Änderungen sind nicht gespeichert, weil der Browserspeicher voll oder gesperrt ist.
trainer-export-now = Fortschritt exportieren
trainer-import-failed = Diese Datei enthält keinen exportierten Fortschritt. Suche nach einer Datei namens conclave-trainer.json.
trainer-rate = Wie lief es?
trainer-rate-correct = Gewusst
trainer-rate-missed = Nicht gewusst
trainer-rate-reading = Könntest du diese Antwort frei geben?
trainer-rate-reading-correct = Ja
trainer-rate-reading-missed = Noch nicht
trainer-saved-correct = Gespeichert.
trainer-saved-missed = Zur Wiederholung vorgemerkt.
trainer-missed-points = Das hat gefehlt
trainer-read-more = Mehr dazu
review-title = Wiederholung
review-start = Jetzt wiederholen
review-due =
    { $count ->
        [one] 1 Karte ist fällig.
       *[other] { $count } Karten sind fällig.
    }
review-later =
    { $count ->
        [one] 1 Karte kommt { $wait } wieder.
       *[other] { $count } Karten kommen { $wait } wieder.
    }
review-in-minutes =
    { $minutes ->
        [one] in einer Minute
       *[other] in { $minutes } Minuten
    }
review-in-hours =
    { $hours ->
        [one] in einer Stunde
       *[other] in { $hours } Stunden
    }
review-in-days =
    { $days ->
        [one] in einem Tag
       *[other] in { $days } Tagen
    }
review-position = Karte { $number } von { $total }
review-recall-lines = Nenne laut die drei wichtigsten Punkte.
review-predict = Sag voraus, was passiert
review-open-part = Im Entwurf ansehen
review-finished = Wiederholung beendet
review-result = Du wusstest { $correct } von { $total }.

## Exercises

exercise-list-title = Aufgaben
exercise-list-about = Erreiche mit gezielten Fehlern im Cluster ein Ziel und erhalte sofort Feedback.
exercise-list-intro = Jede Aufgabe gibt dir einen Cluster, ein Ziel und eine Auswahl erlaubter Fehler. Dein Fortschritt wird geprüft, während die Simulation läuft.
exercise-level-beginner = Einstieg
exercise-level-intermediate = Mittel
exercise-level-advanced = Fortgeschritten
exercise-solved-badge = {" "}· gelöst
exercise-all = Alle Aufgaben
exercise-untitled = Aufgabe ohne Titel
# The next four give the status of one goal.
exercise-status-missed = nicht mehr erreichbar
exercise-status-open = noch offen
exercise-status-holds = bisher erfüllt
exercise-status-met = erfüllt
exercise-fault-count = { $count } Fehler
exercise-solved = Gelöst
# Par is the target number of faults, as in golf. $faults is exercise-fault-count.
exercise-at-par = Du hast { $faults } gebraucht. Das entspricht Par, der angestrebten Zahl an Fehlern.
exercise-under-par = Du hast { $faults } gebraucht und Par unterboten. Die angestrebte Zahl an Fehlern ist { $par }.
exercise-over-par = Du hast { $faults } gebraucht. Das zählt, aber schaffst du es auch mit { $par }?
exercise-without-par = Du hast { $faults } gebraucht.
exercise-will-fail = Das bleibt nicht bis zum Ende des Laufs so.
exercise-missed = Ein Ziel ist nicht mehr erreichbar. Mach die letzte Aktion rückgängig oder starte neu.
exercise-undo-hint = Mach diese Aktion rückgängig oder starte neu.
exercise-fault-rules = Ein Fehler zählt nur, wenn er einen funktionierenden Teil des Clusters trifft und nicht sofort behoben wird.
exercise-starts-paused = Dieser Lauf enthält geplante Ereignisse und beginnt deshalb angehalten. Starte ihn, wenn du bereit bist.
exercise-showing-solution = Das ist die Musterlösung.
exercise-find-own = Starte neu, um eine eigene zu finden.
exercise-own-run-kept = Dein eigener Lauf bleibt erhalten. Mit „Zu meinem Lauf“ kehrst du zu ihm und seinem Antwortlink zurück.
exercise-other-answers = Deine anderen Antworten
exercise-other-solved = Gelöst: { $faults }
exercise-other-unsolved = Unfertig: { $faults }
exercise-not-saved = Diese Arbeit ist nicht gespeichert, weil der Browserspeicher voll oder gesperrt ist. Kopiere ihren Link, bevor du den Tab schließt.
exercise-start-over = Neu starten
exercise-show-solution = Lösung zeigen
exercise-back-to-own-run = Zu meinem Lauf
exercise-next = Nächste Aufgabe
exercise-more = Weitere Aufgaben
exercise-after-last = Weiter zur Interview-Vorbereitung
exercise-hand-in = Antwort abgeben
exercise-hand-in-unsolved = Unfertige Antwort abgeben
exercise-hand-in-how = Wenn du die Aufgabe für einen Kurs löst, schicke diesen Link an deine Lehrkraft. Er spielt deinen Lauf ab und zeigt das Ergebnis.
exercise-answer-link = Antwortlink
exercise-for-teachers = Für Lehrende
exercise-hand-out-how = Gib diesen Link an deinen Kurs weiter. Alle Teilnehmenden geben einen Antwortlink ab. Sie können die Hinweise und die Lösung sehen.
exercise-hand-out-seed = Seed (optional). Ein anderer Seed ergibt einen anderen Lauf.
exercise-hand-out-bad-seed = Der Seed muss eine ganze Zahl sein, zum Beispiel 17.

## A student's answer, opened from an answer link

exercise-answer-heading = Abgegebene Antwort
exercise-answer-not-solved = Nicht gelöst
exercise-answer-not-met = nicht erfüllt
exercise-answer-summary = Die Antwort verwendet { $faults } und Seed { $seed }.
exercise-answer-other-seed = Zugewiesen war Seed { $seed }.
exercise-answer-actions = Aktionen
exercise-answer-more-actions = Die Wiedergabe enthält noch { $count } weitere.
exercise-answer-replay = Erneut abspielen
exercise-answer-try = Aufgabe selbst lösen
exercise-answer-damaged = Diese Antwort lässt sich nicht öffnen
exercise-answer-damaged-help = Bitte darum, den vollständigen Antwortlink noch einmal zu kopieren und zu schicken.

## Exercises: allowed actions. The label is followed by a list of the phrases below.

exercise-allowed-label = Erlaubte Aktionen:{" "}
exercise-allowed-all = beliebige Fehler auslösen.
exercise-allowed-none = nur reparieren und schreiben.
exercise-repairs-allowed = Einen Fehler darfst du immer beheben, etwa durch den Neustart eines Knotens.
exercise-refused = Diese Aufgabe erlaubt die Aktion „{ $action }“ nicht.
exercise-refused-in-steps = Diese Aufgabe geht Schritt für Schritt vor. Löse die Timeouts also einzeln aus.
exercise-refused-over-limit = Diese Aufgabe erlaubt die Aktion „{ $action }“ nur { $limit }-mal, daher wurde nichts geändert.
exercise-allowed-list = { $rest } und { $last }.
exercise-allowed-limit =
    { $action } ({ $limit ->
        [one] einmal
       *[other] bis zu { $limit }-mal
    })
exercise-action-setting = „{ $setting }“ ändern
exercise-action-crash = Knoten abstürzen lassen
exercise-action-restart = Knoten neu starten
exercise-action-wipe = Festplatten löschen
exercise-action-power-off = Maschinen ausschalten
exercise-action-pause = Knoten pausieren
exercise-action-resume = Knoten fortsetzen
exercise-action-cut = einzelne Verbindungen trennen
exercise-action-restore-link = einzelne Verbindungen wiederherstellen
exercise-action-isolate = Knoten isolieren
exercise-action-reconnect = Knoten wieder verbinden
exercise-action-partition = das Netzwerk partitionieren
exercise-action-heal = das Netzwerk wiederherstellen
exercise-action-degrade-link = Latenz oder Paketverlust hinzufügen
exercise-action-drop = Nachrichten verwerfen
exercise-action-duplicate = Nachrichten duplizieren
exercise-action-delay = Nachrichten verzögern
exercise-action-deliver = Nachrichten sofort zustellen
exercise-action-drift = Uhren driften lassen
exercise-action-slow-disk = Festplatten verlangsamen
exercise-action-write = Schreibanfragen senden
exercise-action-read = Leseanfragen senden
exercise-action-timeout = Timeouts auslösen
exercise-action-transfer = die Leader-Rolle übergeben
exercise-action-step-down = Leader zurücktreten lassen
exercise-action-write-batch = mehrere Schreibanfragen auf einmal senden
exercise-action-add-member = Mitglieder hinzufügen
exercise-action-promote-learner = Learner zu Votern machen
exercise-action-remove-member = Mitglieder entfernen
exercise-action-change-voters = die Menge der Voter ändern
exercise-action-disable-rules = Regeln deaktivieren
exercise-action-forget-leader = Knoten ihren Leader vergessen lassen
exercise-action-freeze-agent = Agenten einfrieren
exercise-action-hold = auf das nächste Ereignis warten
exercise-action-expire = Timer ablaufen lassen
exercise-action-flush = Schreibvorgänge auf Platten abschließen

## Creating an exercise

exercise-create-heading = Aufgabe für deinen Kurs erstellen
exercise-create-how = Spiele die Lösung im Simulator durch. Wähle dann „Teilen“ oder füge hier den Link zu deinem Lauf ein.
exercise-create-link = Link zu einem Lauf
exercise-create = Aufgabe erstellen
exercise-own-list = Deine Aufgaben in diesem Browser
exercise-new = Neue Aufgabe
exercise-new-how = Die Aktionen in diesem Lauf werden zur Musterlösung. Wähle die Ziele und schreibe die Aufgabenstellung.
exercise-new-no-goals = Kein Fehler ändert den Ausgang dieses Laufs, daher eignet er sich als Aufgabe auf Papier: Die Studierenden rechnen die erste Wahl von Hand durch, und du bekommst die Lösung. Für eine automatisch bewertete Aufgabe löst du zuerst im Simulator einen Fehler aus.
exercise-new-title = Titel
exercise-new-instructions = Aufgabenstellung
exercise-new-goals = Ziele
exercise-new-limit = Höchstzahl der Fehler
exercise-new-no-limit = Unbegrenzt
exercise-new-limit-hint = Deine Lösung braucht { $faults }. Eine Antwort über der Höchstzahl gilt als nicht gelöst.
exercise-new-limit-invalid = Gib eine ganze Zahl ab { $count } ein, denn so viele braucht deine Lösung, oder lass das Feld leer.
exercise-other-versions = Andere Versionen
exercise-share = Mit dem Kurs teilen
exercise-share-link = Link für die Teilnehmenden
exercise-share-how = Alle Teilnehmenden lösen die Aufgabe und geben einen Antwortlink ab. Der folgende Link enthält deine Lösung nicht.
exercise-grade = Antworten bewerten
exercise-grade-how = Sammle die Antwortlinks in einem Formular oder einer Tabelle und bewerte dann alle auf einmal im Browser. Bewahre diesen Link auf, denn nur dieser Browser hat eine Kopie der Aufgabe.
exercise-grade-link = Link zum Bewerten
exercise-grade-open = Bewertung in neuem Tab öffnen
exercise-export = Aufgabe exportieren

## Worksheets

worksheet-title = Arbeitsblatt
worksheet-include-answers = Lösungen auf einer eigenen Seite anhängen
worksheet-name-and-date = Name und Datum
worksheet-answer-key = Lösungen: { $lesson }
worksheet-instructions = Jedes Bild zeigt einen eigenen Lauf. Kreuze pro Bild eine Antwort an.
worksheet-legend = Ein Leader hat einen gewellten Rand, ein Bogen zeigt die Restzeit eines Timers, und die Kreise eines Kandidaten füllen sich mit seinen Stimmen. Eine Linie mit Lücke ist getrennt, eine Wellenlinie langsam. Graue Flächen sind Partitionsseiten oder Regionen.
worksheet-figure-label = { $algorithm }, { $nodes } Knoten
worksheet-column-node = Knoten
worksheet-column-state = Zustand
worksheet-column-timeout = Timeout in
worksheet-state-crashed = abgestürzt
worksheet-state-paused = { $role }, pausiert
worksheet-watch = Lauf ansehen
worksheet-missing = Zu dieser Lektion gibt es kein Arbeitsblatt.
worksheet-question-failed = Die Frage „{ $id }“ ließ sich nicht erzeugen.
homework-title = Wer gewinnt wann?
homework-back = Zurück zum Lauf
homework-intro = Die Knoten starten bei 0 ms im gezeigten Zustand. Die Latenz ist die Laufzeit einer Nachricht in eine Richtung. Wenn nichts anderes angegeben ist, ist sie in beide Richtungen gleich, keine Nachricht geht verloren, und Verarbeiten und Speichern kosten keine Zeit.
homework-question = Welcher Knoten wird der erste Leader, und wann? Nenne die Ereignisse, die dazu führen.
homework-answer = { $node } wird bei { $time } Leader{ $in_term }.
homework-column-link = Verbindung
homework-column-delay = Einfache Latenz
homework-link = { $from } – { $to }
homework-link-one-way = nur { $from } nach { $to }
homework-link-within = Innerhalb von { $region }
homework-all-links = Alle Verbindungen
homework-other-links = Alle anderen Verbindungen
homework-fact-disk = Auf { $node } dauert das Speichern { $time }.
homework-fact-action = Bei { $time } hat ein Operator { $action }.
homework-steps-omitted = { $count } Schritte sind ausgelassen.
homework-reason = Grund: { $reason }.
homework-tally = Stand ({ $unit }): { $count } von { $needed } nötigen.
homework-no-leader = Dieser Lauf wählt keinen Leader oder hat zu viele Schritte, um ihn von Hand durchzurechnen.
homework-random-winner = Diese Aufgabe lässt sich nicht von Hand lösen, weil der Zufall entscheidet, welcher Knoten gewinnt. Die Lösung zeigt nur einen möglichen Lauf.
homework-random-time = Der genaue Zeitpunkt lässt sich nicht von Hand ausrechnen, weil er vom Zufall abhängt. Die Lösung zeigt nur einen möglichen Lauf.
homework-random-settings = Diese Einstellungen sind zufällig: { $settings }. Geh zurück zum Lauf und gib ihnen unter „Cluster einrichten“ oder „Erweiterte Einstellungen“ feste Werte.
homework-tie = Bei { $time } erreichen zwei Ereignisse { $node } gleichzeitig, und die Antwort kann von ihrer Reihenfolge abhängen. Ändere einen Timeout oder eine Latenz, um das zu vermeiden.
log-question-title = Wer kann gewählt werden?
log-question-needs-logs = Diese Aufgabe braucht einen Raft-Cluster, der mit Logs startet und keine abgeschalteten Regeln hat. Gehe zurück zum Lauf und gib die Logs unter „Cluster einrichten“ ein.
log-question-intro = Ein Raft-Cluster mit { $total } stimmberechtigten Knoten hat keinen Leader. Jedes Kästchen ist ein Log-Eintrag und zeigt den Term, in dem er entstand.
log-question-task = Betrachte jeden Knoten der Reihe nach als einzigen Kandidaten in einem neuen Term. Keine Nachricht geht verloren. Welche Knoten stimmen für ihn, und kann er gewählt werden?
log-question-logs = Logs
log-question-crashed = abgestürzt
log-question-not-a-voter = ohne Stimme
log-question-column-candidate = Kandidat
log-question-column-voters = Wer stimmt für ihn, und warum?
log-question-column-verdict = Kann er gewinnen?
log-question-answer =
    { $count ->
        [one] Nur { $nodes } kann gewählt werden.
       *[other] { $nodes } können gewählt werden.
    }
log-question-no-winner = Kein Knoten kann gewählt werden.
log-question-quorum = Ein Kandidat braucht eine Mehrheit ({ $quorum } von { $total }) und stimmt für sich selbst.
log-question-rule = Ein Knoten lehnt ab, wenn sein Log aktueller ist als das des Kandidaten: Sein letzter Eintrag hat einen späteren Term oder denselben Term und einen höheren Index (Raft-Paper, Abschnitt 5.4.1).
log-question-can-win = { $node } kann gewinnen, mit { $count } von { $total } Stimmen
log-question-cannot-win = { $node } kann nicht gewinnen, mit { $count } von { $total } Stimmen
log-question-yes-empty = { $voter } stimmt zu: Sein Log ist leer.
log-question-yes-term = { $voter } stimmt zu: Sein letzter Term ist früher ({ $own } < { $other }).
log-question-yes-length = { $voter } stimmt zu: gleicher letzter Term, kürzeres Log ({ $own } < { $other }).
log-question-yes-same = { $voter } stimmt zu: Die Logs sind gleich aktuell.
log-question-no-empty = { $voter } lehnt ab: Das Log des Kandidaten ist leer.
log-question-no-term = { $voter } lehnt ab: Sein letzter Term ist später ({ $own } > { $other }).
log-question-no-length = { $voter } lehnt ab: gleicher letzter Term, längeres Log ({ $own } > { $other }).

## The page for teachers

teachers-title = Für Lehrende
teachers-intro = Erkläre die Leader-Wahl an einem laufenden Cluster, verteile Übungen und bewerte sie. Ihr braucht nur einen Browser, ohne Konten und ohne Uploads.
teachers-lecture = Eine fertige Vorlesung halten
teachers-lecture-about = { $minutes } Minuten und { $scenes } Szenen, von der ersten Wahl bis zu Fencing-Tokens. Dazu gehören ein Zeitplan, Vortragsnotizen, Fragen an den Kurs und ein Handout.
teachers-lecture-plan = Zeitplan und Vortragsnotizen
teachers-offline-hint = Kein Netz im Hörsaal? Speichere eine einzelne Datei mit dem Simulator, der Vorlesung und dem ganzen Lernbereich.
teachers-scenes = Eigene Szenen erstellen
teachers-scenes-about = Eine Szene ist eine Folie mit einer angehaltenen Simulation. Stelle im Simulator einen Moment her und wähle im Menü „Moment zu ‚Meine Szenen‘ hinzufügen“. Du kannst deine Szenen präsentieren, drucken oder teilen.
teachers-exercises = Übungen verteilen
teachers-exercises-about = Die Studierenden lösen Fehler aus, um ein Ziel zu erreichen, und bekommen sofort Rückmeldung. Schick ihnen den Link zu einer Übung und sammle ihre Antwortlinks mit einem beliebigen Formular. Für eine eigene Übung spielst du die Lösung im Simulator durch und wählst „Teilen“.
teachers-exercises-choose = Übung auswählen
teachers-exercises-create = Aus einem Lauf erstellen
teachers-homework = Eine Hausaufgabe stellen
teachers-homework-about = Die Studierenden rechnen von Hand aus, welcher Knoten eine Wahl gewinnt und wann. Gib im Simulator unter „Cluster einrichten“ die Timeouts und Latenzen ein. Wähle dann im Menü „Als Hausaufgabe drucken“. Zum Handout gehört eine Lösung.
teachers-steps = Eine Wahl gemeinsam durchgehen
teachers-steps-about = Wähle, wessen Timeout abläuft und welche Nachricht als Nächstes ankommt. Ein Diagramm hält jeden Schritt fest. Zeige so einen Split Vote in Raft, ein Paxos-Duell oder einen Ring mit eigenen IDs.
teachers-log-question = Eine Klausurfrage stellen
teachers-log-question-about = Gib das Log jedes Raft-Knotens ein und frage, welche Knoten Leader werden können. Zeige die Stimmen im Kurs oder wähle „Handout drucken“ für ein Blatt mit Lösung.
teachers-worksheets = Arbeitsblätter und Hinweise drucken
teachers-worksheets-about = Zu jeder Lektion gibt es ein schwarz-weißes Arbeitsblatt, auf Wunsch mit Lösungen. Die Hinweise für Lehrende nennen Lernziele und häufige Missverständnisse.
teachers-worksheets-all = Alle { $count } Lektionen
teachers-worksheet-for = Arbeitsblatt: { $lesson }
teachers-notes-for = Hinweise für Lehrende: { $lesson }
teachers-grade = Antworten bewerten
teachers-grade-about = Öffne den Export deines Formulars. Du siehst für jede Person das Ergebnis, den Grund und einen Link, der die Antwort abspielt.
teachers-grade-open = Kurs bewerten

## The built-in lecture

lecture-present = Vorlesung präsentieren
lecture-copy = In „Meine Szenen“ kopieren
lecture-copied = { $count } Szenen wurden am Ende deiner Liste eingefügt.
lecture-edit-copy = In „Meine Szenen“ bearbeiten
lecture-print = Notizen drucken
lecture-plan = Zeitplan ({ $minutes } Minuten)
lecture-column-minutes = Minuten
lecture-column-topic = Thema
lecture-column-scenes = Szenen
lecture-part = { $title } (Minute { $from } bis { $to })
lecture-scene = Szene { $number }: { $title }
lecture-on-screen = Auf der Folie
lecture-notes = Vortragsnotizen
lecture-answer = Erwartete Antwort
lecture-follow-up = Übungen im Anschluss
lecture-worksheets = Arbeitsblätter zur Wiederholung
presenter-title = Referentenansicht
presenter-blocked = Der Browser hat die Referentenansicht blockiert. Erlaube Pop-ups für diese Seite und versuche es erneut.
presenter-closed = Das Neuladen hat die Referentenansicht geschlossen. Wähle „Referentenansicht“, um sie wieder zu öffnen.
presenter-disconnected = Die Präsentation wurde geschlossen oder lädt neu. Wenn sie nicht zurückkehrt, kannst du dieses Fenster schließen.
presenter-fields = Notizen für die Referentenansicht
presenter-minutes = Geplante Minuten (gelten auch für folgende Szenen ohne eigene Angabe)
presenter-no-notes = Diese Szene hat keine Notizen. Du kannst sie in „Meine Szenen“ ergänzen.
presenter-untitled = Szene ohne Titel
presenter-next = Nächste Szene
presenter-last = Das ist die letzte Szene.
presenter-elapsed = { $time } vergangen
presenter-planned = Geplant: Minute { $from }–{ $until } von { $total }
presenter-behind = { $minutes } min im Verzug
presenter-restart-clock = Uhr neu starten

## Exercise goals. Each is a clause that is capitalized and given a period, or used inside a sentence.

goal-elected = nach dem letzten Fehler wird ein Leader gewählt
goal-leader = der Cluster hat einen Leader
goal-leaderless = der Cluster hat keinen Leader
goal-two-leaders = zwei Knoten agieren gleichzeitig als Leader
goal-followed = eine Mehrheit folgt einem Leader
goal-split-vote = eine Wahl endet mit einem Split Vote
goal-violation = eine Sicherheitseigenschaft wird verletzt
goal-write-rejected = der Speicher hat einen Schreibzugriff abgelehnt
goal-writing =
    { $writes ->
        [0] der Leader schreibt gerade
        [one] der Leader schreibt gerade und hat schon 1 Schreibvorgang abgeschlossen
       *[other] der Leader schreibt gerade und hat schon { $writes } Schreibvorgänge abgeschlossen
    }
goal-stable = es ändert sich { $duration } lang nichts
goal-never-elected = nach dem letzten Fehler wird kein Leader gewählt
goal-never-leader = der Cluster hat nie einen Leader
goal-never-leaderless = der Cluster ist nie ohne Leader
goal-never-two-leaders = nie agieren zwei Knoten gleichzeitig als Leader
goal-never-followed = keinem Leader folgt je eine Mehrheit
goal-never-split-vote = keine Wahl endet mit einem Split Vote
goal-never-violation = keine Sicherheitseigenschaft wird verletzt
goal-never = die Bedingung „{ $goal }“ ist nie erfüllt
goal-for-duration = { $goal } (mindestens { $duration } lang)
goal-at-end = { $goal } (am Ende des Laufs)
goal-lost-writes =
    { $count ->
        [one] ein bestätigter Schreibvorgang geht verloren
       *[other] { $count } bestätigte Schreibvorgänge gehen verloren
    }
goal-stale-read = ein Client liest einen veralteten Wert
goal-recovers =
    { $faults ->
        [one] nach einem Fehler hat wieder ein Leader die Mehrheit
       *[other] nach jedem von { $faults } Fehlern hat wieder ein Leader die Mehrheit
    }
goal-failovers =
    { $count ->
        [one] ein Leader fällt aus und ein anderer Knoten übernimmt
        [2] zweimal fällt ein Leader aus und ein anderer Knoten übernimmt
       *[other] { $count }-mal fällt ein Leader aus und ein anderer Knoten übernimmt
    }
goal-leader-changes =
    { $count ->
        [one] ein anderer Knoten wird Leader
       *[other] die Leader-Rolle wechselt { $count }-mal zu einem anderen Knoten
    }
goal-unavailable = der Cluster hat keinen Leader, der ein Quorum erreicht
goal-crashed-nodes =
    { $count ->
        [one] ein Knoten stürzt ab
       *[other] { $count } verschiedene Knoten stürzen ab
    }
goal-one-leader = am Ende des Laufs gibt es genau einen Leader, dem eine Mehrheit folgt
goal-at-most-faults =
    { $count ->
        [0] der Lauf kommt ohne Fehler aus
        [one] der Lauf kommt mit einem Fehler aus
       *[other] der Lauf kommt mit höchstens { $count } Fehlern aus
    }
goal-no-faults-after = nach { $time } wird keine Einstellung geändert und kein Fehler ausgelöst
goal-store-corrupted = ein Schreibzugriff eines veralteten Leaders beschädigt die Daten im Speicher
goal-run-claimed = ein Scheduler hat einen Lauf reserviert
goal-invoice-sent = ein Scheduler hat eine Rechnung gesendet
goal-leaderless-under = die Zeit ohne Leader beträgt insgesamt weniger als { $limit }
goal-failover = der Failover dauert weniger als { $limit }
goal-deposed = ein intakter Leader wird zum Rücktritt gezwungen
goal-never-deposed = kein intakter Leader wird zum Rücktritt gezwungen
goal-either = { $first } oder { $second }

## Why an answer is rejected

grade-no-answer = Es wurde keine Antwort abgegeben.
grade-not-a-link = Die Antwort ist kein Link zu einem Lauf.
grade-unchanged = Die Antwort ist die unveränderte Aufgabe ohne eigene Aktionen.
grade-too-large = Dieser Lauf ist zu lang oder hat zu viele Ereignisse, um bewertet zu werden.
grade-different-initial-state = Der Anfangszustand der Knoten oder Verbindungen passt nicht zur Aufgabe.
grade-different-script = Die Ereignisse im Skript passen nicht zur Aufgabe.
grade-different-algorithm = Die Antwort verwendet { $actual }, die Aufgabe aber { $expected }.
grade-different-size = Die Antwort hat { $actual } Knoten, die Aufgabe aber { $expected }.
grade-setting-not-allowed = Die Antwort ändert die Einstellung „{ $setting }“, was nicht erlaubt ist.
grade-setting-over-limit = Die Antwort ändert die Einstellung „{ $setting }“ { $count }-mal, das Limit ist aber { $limit }.
grade-action-not-allowed = Die Antwort verwendet die Aktion „{ $action }“, die nicht erlaubt ist.
grade-action-over-limit = Die Antwort verwendet die Aktion „{ $action }“ { $count }-mal, das Limit ist aber { $limit }.
grade-goal-not-met = Der Lauf verfehlt das Ziel „{ $goal }“.
grade-trivial-seed = Mit Seed { $seed } wird das Ziel ohne jede Aktion erreicht, daher zählt die Antwort nicht.

## Scenes

scenes-title = Meine Szenen
scenes-intro = Eine Szene ist ein gespeicherter Moment eines Laufs mit deiner eigenen Beschriftung. Ordne deine Szenen und präsentiere oder drucke sie.
scenes-first = Erstelle deine erste Szene
scenes-first-run = Starte einen Lauf und löse die Fehler aus, die du zeigen willst.
scenes-first-pause = Halte an dem Moment an, den du festhalten willst.
scenes-first-add = Öffne das Menü und wähle „Moment zu ‚Meine Szenen‘ hinzufügen“.
scenes-go-to-play = Zum Simulator
scenes-add-more-hint = Für eine weitere Szene öffnest du im Simulator oder in einer Lektion das Menü und wählst „Moment zu ‚Meine Szenen‘ hinzufügen“.
scenes-lesson-title = Titel der Lektion
scenes-caption = Beschriftung (eine kurze erste Zeile wird zum Folientitel)
scenes-question = Frage an den Kurs
scenes-unlock-controls = Teilnehmende dürfen selbst steuern
scenes-present = Präsentieren
scenes-present-hint = Bild ab oder ein Presenter spielt bis zur nächsten Szene. Ein zweiter Druck spult vor, die Leertaste wiederholt die Szene. Die „Referentenansicht“ zeigt deine Notizen auf einem zweiten Bildschirm.
scenes-handout = Handout zum Drucken
scenes-open-in-play = Im Simulator öffnen
scenes-number = Szene { $number }
scenes-position = Szene { $number } von { $total }
scenes-finish = Beenden
scenes-move-up = Szene { $number } nach oben verschieben
scenes-move-down = Szene { $number } nach unten verschieben
scenes-remove = Entfernen
scenes-removed = Szene entfernt.
scenes-undo = Rückgängig
scenes-import = Szenen importieren
scenes-import-link = Link zu einem Lauf oder zu geteilten Szenen
scenes-import-add = Hinzufügen
scenes-import-file = Datei öffnen
scenes-import-hint = Du kannst auch eine Datei auf diese Seite ziehen oder einen Link einfügen.
scenes-imported =
    { $count ->
        [one] 1 Szene hinzugefügt.
       *[other] { $count } Szenen hinzugefügt.
    }
scenes-share = Teilen
scenes-share-link = Link zu diesen Szenen
scenes-link-too-long = Ein Link zu diesen Szenen wäre { $length } Zeichen lang. Links mit mehr als { $limit } Zeichen werden manchmal abgeschnitten, teile also besser eine Datei.
scenes-export = Exportieren
scenes-offline-hint = Die Offline-Seite ist eine einzelne Datei mit dem Simulator, diesen Szenen und dem ganzen Lernbereich. Sie funktioniert ohne Internetverbindung.
scenes-bundled = Szenen in dieser Datei
scenes-privacy = Deine Szenen werden in diesem Browser gespeichert und nie hochgeladen.
scenes-unreadable-label = Deine gespeicherten Szenen lassen sich nicht lesen:{" "}
scenes-export-raw = Rohdaten exportieren
scenes-delete = Gespeicherte Szenen löschen
scenes-start-empty = Mit leerer Liste fortfahren
scenes-untitled = Szenen
scenes-back-to-scene = Zurück zur Szene
scenes-all = Alle Szenen
scenes-keep = Zu „Meine Szenen“ hinzufügen
scenes-no-room = Die Szenen wurden nicht hinzugefügt, weil „Meine Szenen“ höchstens { $limit } fasst. Entferne zuerst einige Szenen.
scenes-empty = Es gibt noch keine Szenen.
scenes-wrong-type = Experimente und Aufgaben lassen sich nicht als Szenen hinzufügen. Verwende stattdessen einen Lauf.

## Prediction questions

predict-ask-winner = Welcher Knoten wird der nächste Leader?
predict-ask-first = Bei welchem Knoten läuft der Timeout zuerst ab?
predict-ask-write = Was erfährt der Client über den Schreibvorgang „{ $value }“?
predict-ask-read = Ein Client liest von { $who }. Welche Antwort bekommt er?
predict-ask-votes = Wie viele Stimmen bekommt { $who } in dieser Wahl, die eigene mitgezählt?
predict-ask-next = Welche dieser Nachrichten kommt zuerst an?
predict-ask-leaders = Wie viele Knoten halten sich in { $span } für den Leader?
predict-ask-store = Der nächste Schreibzugriff auf den Store kommt von { $who } und trägt kein Fencing-Token. Was tut der Store?
predict-ask-store-token = Der nächste Schreibzugriff auf den Store kommt von { $who } und trägt Token { $token }. Was tut der Store?
predict-ask-how_long = Wie lange dauert es, bis ein neuer Leader gewählt ist?

## Prediction choices. An id ending in "small" is the detail line under a choice.

predict-choice-winner-none = Keiner
predict-choice-winner-none-small = Innerhalb von { $span } wird kein neuer Leader gewählt.
predict-choice-first-none = Bei keinem
predict-choice-first-none-small = Kein Knoten startet eine Wahl, auch nicht nach { $span } simulierter Zeit.
predict-choice-write-written = Er ist committet
predict-choice-write-refused = Er wird abgelehnt
predict-choice-write-unknown = Der Ausgang ist unklar
predict-choice-write-unknown-small = Es kommt keine oder keine eindeutige Antwort.
predict-choice-read-earlier = Ein früher geschriebener Wert.
predict-choice-read-latest = Der zuletzt geschriebene Wert.
predict-choice-read-refused = Das Lesen scheitert
predict-choice-read-refused-small = Es endet mit einer Ablehnung oder einem Timeout.
predict-choice-votes-few = { $count }
predict-choice-votes-few-small = Zum Sieg sind { $needed } nötig.
predict-choice-votes-enough = { $count } oder mehr
predict-choice-votes-enough-small = Das reicht zum Sieg.
predict-choice-store-accepted = Nimmt ihn ohne Schaden an
predict-choice-store-refused = Lehnt ihn ab
predict-choice-store-damage = Nimmt ihn an und beschädigt Daten
predict-choice-how_long-between = { $low } bis unter { $high }
predict-choice-how_long-under = Weniger als { $high }
predict-choice-node-down = Er ist ausgefallen.
predict-choice-node-paused = Er ist pausiert.
predict-choice-node-timer = Sein Timeout läuft in { $span } ab.
predict-choice-node-log =
    Sein Log hat { $count ->
        [one] 1 Eintrag
       *[other] { $count } Einträge
    }.
predict-choice-node-leads = Er hält sich für den Leader.
predict-choice-message-route = { $message } von { $from } an { $to }
predict-choice-message-delay = Restliche Laufzeit im Netz: { $span }.

## Facts that are listed with a prediction question

predict-facts = Was du weißt
predict-fact-value = { $name }: { $value }.
predict-fact-rule-disabled = Eine Regel ist abgeschaltet. { $effect }
predict-fact-first-timeout = Der erste Timeout läuft in { $span } ab.
predict-fact-node-timeout = Bei { $who } läuft der Timeout in { $span } ab.
predict-fact-node-state = { $who } läuft ebenfalls. { $detail }
predict-fact-lease-expiry = Die Lease des Leaders läuft frühestens in { $span } ab.
predict-fact-session-expiry = Die Session des Leaders läuft in { $span } ab.
predict-fact-fencing-on = Der Store prüft Fencing-Tokens.
predict-fact-fencing-off = Der Store prüft keine Fencing-Tokens.
predict-fact-token = Das höchste Token, das der Store gesehen hat, ist { $token }.
predict-fact-no-token = Der Store hat noch kein Fencing-Token gesehen.
predict-fact-writes = Bisherige Schreibzugriffe auf den Store: { $accepted } angenommen, { $rejected } abgelehnt. Zugriffe mit Datenschaden: { $corrupted }.
predict-fact-upcoming-restart = In { $span } startet { $who } neu.
predict-fact-upcoming-rejoin = In { $span } wird { $who } wieder verbunden.
predict-fact-upcoming-crash = In { $span } stürzt { $who } ab.
predict-fact-upcoming = In { $span } hat das Szenario { $action }.

## Prediction explanations, shown after answering

predict-why-no_leader = In den folgenden { $span } wurde kein Knoten Leader.
predict-why-first = { $who } startete bei { $at } ms als Erster eine Wahl.
predict-why-no_election = In den folgenden { $span } startete kein Knoten eine Wahl.
predict-why-down = { $who } war die ganze Zeit ausgefallen.
predict-why-refused = { $who } startete eine Wahl, aber { $by } lehnte die Anfrage ab ({ $reason }).
predict-why-not_candidate = { $who } hatte bis dahin keine Wahl gestartet.
predict-why-lost = { $who } startete bei { $at } ms eine Wahl, gewann sie aber nicht.
predict-why-written = Bei { $at } ms bestätigte { $who } dem Client den Commit.
predict-why-read = Bei { $at } ms lieferte { $who } als Ergebnis { $value }.
predict-why-client_refused = Bei { $at } ms lehnte { $who } die Anfrage ab ({ $reason }).
predict-why-unknown = Bei { $at } ms meldete { $who }, dass der Ausgang unklar ist ({ $reason }).
predict-why-silence = In den folgenden { $span } kam keine Antwort.
predict-why-not-written = Ein Client kann sich erst nach einer Bestätigung auf einen Schreibvorgang verlassen, und es kam keine.
predict-why-not-refused = Eine Ablehnung garantiert, dass der Schreibvorgang nie wirksam wird, und das hat kein Knoten zugesichert.
predict-why-not-unknown = Der Ausgang ist nur unklar, wenn der Client keine eindeutige Antwort bekommt, und er bekam eine.
predict-why-votes =
    Als die Wahl bei { $at } ms endete, hatte der Kandidat { $count ->
        [one] 1 Stimme
       *[other] { $count } Stimmen
    }.
predict-why-delivered = Bei { $at } ms kam { $message } von { $from } bei { $to } an.
predict-why-leaders =
    Nach { $span } { $count ->
        [0] hielt sich kein Knoten
        [one] hielt sich nur { $who }
       *[other] hielten sich { $who }
    } für den Leader.
predict-why-store-accepted = Bei { $at } ms nahm der Store den Schreibzugriff von { $who } an.
predict-why-store-refused = Bei { $at } ms lehnte der Store den Schreibzugriff von { $who } ab, weil sein Fencing-Token kleiner als { $token } war.
predict-why-store-damage = Bei { $at } ms nahm der Store den veralteten Schreibzugriff von { $who } an, der neuere Daten überschrieb.
predict-why-how_long = { $who } wurde { $span } später Leader.

## Why a prediction question can't be asked. Each follows "Can't play this lesson:".

predict-error-unknown-kind = "{ $kind }" ist kein bekannter Fragetyp
predict-error-one-choice = Die Frage hat nur eine mögliche Antwort
predict-error-election-running = Es läuft bereits eine Wahl
predict-error-no-write = Kein Client sendet eine Schreibanfrage
predict-error-no-read = Kein Client sendet eine Leseanfrage
predict-error-no-candidate = Es gibt keinen Kandidaten
predict-error-no-votes = Es werden keine Stimmen gezählt
predict-error-few-messages = Es sind weniger als zwei Nachrichten unterwegs
predict-error-no-delivery = Keine der Nachrichten wird zugestellt
predict-error-no-store-write = Kein Schreibzugriff erreicht den Store
predict-error-store-empty = Der Store hat keine Schreibzugriffe aufgezeichnet
predict-error-no-leader = Es wird kein Leader gewählt
