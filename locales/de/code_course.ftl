### "Find my bug", and the guided path to writing an election.

## Bugs

bug-title-error = Laufzeitfehler
bug-title-two-leaders = Zwei Leader in einem Term
bug-title-no-leader = Es wird kein Leader gewählt
bug-error = Der Code ist auf { $node } fehlgeschlagen. { $error }
bug-two-leaders = { $first } und { $second } wurden beide in Term { $term } Leader. Election Safety erlaubt höchstens einen Leader pro Term.
bug-no-leader = { $running } der { $nodes } Knoten liefen in einem intakten Netzwerk, wählten aber in { $duration } keinen Leader.
bug-no-leader-stale = { $node } agiert noch als Leader eines alten Terms, dem kein Quorum folgen kann.
bug-no-leader-elections = Die Knoten starten immer neue Wahlen, und kein Kandidat gewinnt.
bug-no-leader-idle = Kein Timer läuft und keine Nachricht ist unterwegs, also wird nie wieder etwas geschehen.
bug-no-leader-waiting = Es laufen noch Timer ab, aber kein Knoten beginnt einen neuen Term.

## Searching

find-button = Fehler finden
find-button-hint = Durchsucht Läufe mit zufälligen Störungen nach Laufzeitfehlern, zwei Leadern in einem Term und ausbleibenden Wahlen
find-stop = Stopp
find-starting = Die Suche startet …
find-progress = Suche läuft … Bisherige Läufe: { $runs }
find-progress-label = Fortschritt der Suche
find-nothing = Keine Verletzung in { $runs } Läufen gefunden
find-nothing-detail = Die Läufe hatten 3 oder 5 Knoten sowie zufällige Abstürze, Partitionen und gestörte Nachrichten. Eine Suche kann seltene Fehler übersehen.
find-stopped = Gestoppt. Läufe ohne Verletzung: { $runs }
find-longer = Länger suchen
find-failed = Die Suche ist fehlgeschlagen. { $error }
find-no-workers = Ihre Web Worker konnten nicht laufen. Prüfe die Verbindung und versuche es erneut.
find-still-fails = Das letzte Gegenbeispiel schlägt weiterhin fehl.
find-now-passes = Das letzte Gegenbeispiel schlägt nicht mehr fehl.
find-found-in = In Lauf { $runs } gefunden und minimiert.
find-setup = Dieser Lauf hat { $nodes } Knoten und { $faults ->
        [0] keine Störung
        [one] eine Störung
       *[other] { $faults } Störungen
    }.
find-outdated = Du hast den Code seit diesem Lauf geändert. Suche erneut, um zu sehen, ob er noch fehlschlägt.
find-omitted = Nicht aufgeführte spätere Stimmen und Rollenwechsel: { $count }
find-replay = Erneut abspielen
find-replay-end = Die Wiedergabe endet hier.
find-close = Ergebnis schließen

## Unmet requirements

unmet-title = Eine Anforderung ist noch nicht erfüllt
unmet-not-loaded = Der Code konnte nicht geladen werden.
unmet-term = { $node } meldet keinen Term. status() muss den aktuellen Term des Knotens zurückgeben.
unmet-follower = { $node } ist nicht als Follower gestartet. Ein Knoten muss zuerst seinen Election-Timeout abwarten.
unmet-request = { $node } hat { $duration } lang von keinem Leader gehört, aber nicht jeden anderen Knoten um seine Stimme gebeten.
unmet-retry = { $node } hat Stimmen angefordert und keine Antwort erhalten, es aber innerhalb von { $duration } nicht erneut versucht.
unmet-candidate = In { $duration } hat kein Knoten die Rolle „candidate“ in einem höheren Term als beim Start gemeldet.
unmet-own-vote = { $node } wurde Kandidat, hat aber nicht für sich selbst gestimmt. Das votedFor aus status() muss seine eigene ID sein.
unmet-random = Bei allen drei Knoten lief der Timeout im selben Moment ab, was zu einem Split Vote führt. Wähle den Election-Timeout zufällig.
unmet-vote = In { $duration } wurde keine Stimme vergeben. Ein Wähler muss zweierlei tun: votedFor auf den Kandidaten setzen und ihm antworten.
unmet-double-vote = { $voter } hat in Term { $term } für { $first } und für { $second } gestimmt. Ein Knoten hat pro Term eine Stimme, auch nach einem Neustart.
unmet-new-vote = Nach seiner ersten Stimme hat kein Knoten je für einen anderen Kandidaten gestimmt. Ein Knoten muss in jedem neuen Term wieder abstimmen können.
unmet-leader = { $running } der { $nodes } Knoten liefen, also eine Mehrheit, aber in { $duration } wurde keiner Leader.
unmet-majority = { $node } wurde Leader, obwohl nur { $running } von { $nodes } Knoten liefen, also keine Mehrheit.
unmet-stable = { $count } Leader in Folge wurden in einem intakten Netzwerk abgelöst. Heartbeats müssen verhindern, dass der Timeout der Follower abläuft.
unmet-follows = { $leader } ist seit mehreren Election-Timeouts Leader, aber { $node } ist noch immer kein Follower.
unmet-failover = Leader { $leader } wurde isoliert, aber die anderen Knoten wählten in { $duration } keinen neuen Leader.
unmet-step-down = { $leader } wurde während einer Partition abgelöst, agierte aber { $duration } nach deren Ende noch als Leader.

## The guided path

path-title = Eine Wahl in JavaScript schreiben
path-about = Behebe die Fehler in fünf Versionen von Rafts Wahl und schreibe dann deine eigene. Dein Code läuft im Simulator, der nach einem Lauf sucht, in dem er versagt.
path-progress = { $finished } von { $total } Aufgaben gelöst
path-exercises = Finde den Fehler
path-steps = Schreibe sie selbst
path-editor = Code-Editor öffnen
path-exercise = Fehler { $number } von { $total }
path-step = Schritt { $number } von { $total }
path-solved = Gelöst
path-not-saved = Dieser Browser kann deine gelösten Aufgaben nicht speichern, weil sein Speicher voll oder gesperrt ist.
unreadable-work = Ein Teil deines gespeicherten Fortschritts oder Codes lässt sich nicht lesen. Die Rohdaten bleiben erhalten, und neue Arbeit wird wie gewohnt gespeichert.
unreadable-export = Rohdaten exportieren
unreadable-discard = Rohdaten löschen
path-check = Prüfen
path-hint = Hinweis zeigen
path-hint-text = Hinweis { $number }: { $hint }
path-passed = Prüfung bestanden
path-source = Zum Weiterlesen:
path-next = Weiter: { $title }
path-all = Alle Aufgaben
path-invitation = Baue eine Wahl Schritt für Schritt oder finde einen Fehler darin.
path-unknown = Dieser Link nennt eine Aufgabe, die es nicht gibt.

## Tasks. Each line of the instructions is one item in a list.

task-source-paper = Das Raft-Paper, Abschnitt 5.2
task-bug1-title = Der Cluster, der nie startet
task-bug1-instructions =
    Dieser Cluster wählt nie einen Leader, auch nicht in einem intakten Netzwerk.
    Lass dir mit „Prüfen“ einen fehlschlagenden Lauf zeigen. Korrigiere den Code und prüfe erneut.
task-bug1-hint1 = Beobachte die Timer-Ringe. Wann wird jeder Knoten Kandidat, und für wen stimmt er?
task-bug1-hint2 = Sieh dir resetElectionTimer an. node.setTimer akzeptiert auch eine minimale und eine maximale Dauer.
task-bug1-explanation = Bei gleichen Timeouts werden alle Knoten gleichzeitig Kandidaten und stimmen für sich selbst, sodass jeder Term mit einem Split Vote endet. Raft wählt den Timeout zufällig. So sammelt meist ein Knoten eine Mehrheit, bevor der Timeout des nächsten abläuft.
task-bug2-title = Der Cluster, der manchmal hängt
task-bug2-instructions =
    Dieser Cluster wählt meist einen Leader, bleibt aber manchmal für immer ohne.
    Lass dir mit „Prüfen“ einen fehlschlagenden Lauf zeigen. Korrigiere den Code und prüfe erneut.
task-bug2-hint1 = Gehe ans Ende des fehlschlagenden Laufs. Worauf wartet jeder Knoten?
task-bug2-hint2 = Ein Timer läuft nur einmal ab. Welche Timer laufen, nachdem startElection zurückgekehrt ist?
task-bug2-explanation = Eine Wahl kann ohne Sieger enden, weil sich die Stimmen verteilen oder Nachrichten verloren gehen. Ein Kandidat muss deshalb seinen Election-Timer neu starten und bei dessen Ablauf eine weitere Wahl in einem höheren Term beginnen.
task-bug3-title = Zwei Mehrheiten in einem Term
task-bug3-instructions =
    Zwei Kandidaten können im selben Term je eine Mehrheit gewinnen.
    Lass dir mit „Prüfen“ einen fehlschlagenden Lauf zeigen. Korrigiere den Code und prüfe erneut.
task-bug3-hint1 = Zwei Mehrheiten haben immer einen Knoten gemeinsam. Was geschieht mit ihm zwischen seinen beiden Stimmen?
task-bug3-hint2 = node.memory ist nach einem Neustart leer. Welcher Zustand gehört in node.disk?
task-bug3-explanation = Ein Knoten, der seine Stimme bei einem Absturz vergisst, kann im selben Term erneut abstimmen. Raft speichert deshalb Term und Stimme dauerhaft, bevor es eine Nachricht sendet. Ein Fehlerbericht zu raft-java beschreibt eine Wahl, die beides nicht speicherte.
task-bug4-title = Sicher mit drei Knoten, aber nicht mit fünf
task-bug4-instructions =
    Diese Wahl ist mit drei Knoten sicher. Mit fünf kann sie zwei Leader in einem Term wählen.
    Lass dir mit „Prüfen“ einen fehlschlagenden Lauf zeigen. Korrigiere den Code und prüfe erneut.
task-bug4-hint1 = Wähle jeden Leader aus und sieh dir memory.votes an. Welche Knoten haben für ihn gestimmt?
task-bug4-hint2 = Das Netzwerk kann eine Nachricht doppelt zustellen. Was macht onVote mit der zweiten Kopie?
task-bug4-explanation = Eine Mehrheit besteht aus verschiedenen Knoten, also muss ein Kandidat eine zweite Stimme desselben Knotens ignorieren. Mit drei Knoten bleibt der Fehler verborgen, weil schon die erste fremde Stimme die Wahl entscheidet. Derselbe Fehler wurde in akka-raft gemeldet.
task-bug5-title = Zwei Leader ohne Absturz
task-bug5-instructions =
    Jeder Knoten stimmt pro Term nur einmal ab, und trotzdem kann ein Term zwei Leader haben.
    Lass dir mit „Prüfen“ einen fehlschlagenden Lauf zeigen. Korrigiere den Code und prüfe erneut.
task-bug5-hint1 = Suche die Stimme, die den jeweiligen Kandidaten zum Leader macht. Wann wurde sie gesendet?
task-bug5-hint2 = Eine Antwort kann eintreffen, nachdem der Kandidat seine nächste Wahl begonnen hat. Vergleiche in onVote die Terms.
task-bug5-explanation = Eine Stimme gilt nur für einen Term. Zählt ein Kandidat eine verspätete Stimme aus einem früheren Term, kann deren Absender im aktuellen Term noch einen anderen Knoten wählen. Vergleiche den Term einer Antwort immer mit dem aktuellen, bevor du sie verarbeitest.
task-write1-title = Nach dem Timeout Stimmen anfordern
task-write1-instructions =
    Starte den Election-Timer mit einem zufälligen Timeout, etwa 150 bis 300 ms.
    Wenn er abläuft, erhöhe den Term, werde Kandidat und stimme für dich selbst.
    Sende RequestVote mit dem Term an alle anderen Knoten und starte den Timer neu.
task-write1-hint1 = node.setTimer("election", 150, 300) wählt eine zufällige Dauer. Rufe es in onStart und nach jedem Timeout auf.
task-write1-hint2 = Setze disk.term, disk.votedFor, memory.role und memory.votes. Übergib dann node.broadcast ein Objekt mit dem type "RequestVote" und dem term.
task-write1-explanation = Ein Follower kann einen abgestürzten Leader nicht von einem langsamen unterscheiden und vermutet deshalb nach einem Timeout einen Ausfall. Jede Wahl erhält einen neuen Term, der als logische Uhr dient.
task-write2-title = Stimmen vergeben
task-write2-instructions =
    Hat eine Nachricht einen höheren Term, übernimm ihn, lösche deine Stimme und werde Follower.
    Gewähre ein RequestVote des aktuellen Terms, sofern du nicht schon für einen anderen Knoten gestimmt hast. Speichere die Stimme und starte den Election-Timer neu.
    Antworte mit einem Vote mit den Feldern term und granted.
task-write2-hint1 = Vergleiche die Terms am Anfang von onMessage, bevor du den Typ der Nachricht ansiehst.
task-write2-hint2 = Gewähre die Stimme, wenn message.term gleich disk.term ist und disk.votedFor null oder bereits der Absender ist.
task-write2-explanation = Jeder Knoten hat pro Term eine Stimme und speichert sie dauerhaft. Zwei Mehrheiten haben immer einen Knoten gemeinsam, also kann höchstens ein Kandidat einen Term gewinnen.
task-write3-title = Stimmen zählen und Leader werden
task-write3-instructions =
    Zähle als Kandidat die gewährten Stimmen des aktuellen Terms, auch deine eigene.
    Hast du die Stimmen einer Mehrheit der Knoten, werde Leader und stoppe den Election-Timer.
task-write3-hint1 = Nachrichten können verspätet oder doppelt ankommen. Speichere die IDs der Wähler in memory.votes und setze die Liste für jede Wahl zurück.
task-write3-hint2 = Ignoriere ein Vote, wenn du kein Kandidat bist, es nicht gewährt ist, sein Term abweicht oder sein Absender schon gezählt ist. Eine Mehrheit ist mehr als node.size / 2.
task-write3-explanation = Dein Cluster wählt jetzt höchstens einen Leader pro Term. Noch bleibt kein Leader lange, weil die Follower nichts von ihm hören und ihr Timeout wieder abläuft.
task-write4-title = Heartbeats senden und zurücktreten
task-write4-instructions =
    Sende als Leader sofort und dann etwa alle 50 ms einen Heartbeat mit deinem Term an alle anderen Knoten.
    Folge bei einem Heartbeat des aktuellen Terms seinem Absender und starte den Election-Timer neu. Ignoriere ältere Terms.
    Ein Leader, der einen höheren Term sieht, stoppt seine Heartbeats und startet seinen Election-Timer neu.
task-write4-hint1 = Ein Timer läuft nur einmal ab. Setze den Heartbeat-Timer deshalb jedes Mal neu.
task-write4-hint2 = Schreibe eine Funktion für den Wechsel zum Follower, die auch den Heartbeat-Timer stoppt. Nutze sie für höhere Terms und für Heartbeats, aber lösche die Stimme nur in einem neuen Term.
task-write4-explanation = Das ist Rafts Wahl. Ein abgetrennter Leader kann sich weiter für den Leader halten, aber nur in einem älteren Term. Das vollständige Raft ergänzt eine Regel: Ein Knoten lehnt einen Kandidaten ab, dessen Log weniger aktuell ist als sein eigenes.
