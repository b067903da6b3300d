### Text that only the full app shows, and no embed

## Suggestions for new users

controls-try-crash = Welcher Knoten übernimmt?
controls-try-region = Übersteht der Cluster das?
controls-try-partition = Kann es zwei Leader geben?
controls-try-split-vote = Welcher Knoten gewinnt, wenn alle Follower gleichzeitig einen Timeout haben?
controls-try-heal = Wer ist dann Leader?
controls-try-heal-writes = Welcher Wert bleibt?
controls-try-heal-links = Ein Teil des Netzwerks ist ausgefallen.
controls-try-store = Welchen Schaden können zwei Leader anrichten? Finde es in einem neuen Lauf heraus, in dem der Leader Konzertplätze verkauft.
controls-try-restart = Der Cluster braucht einen Knoten, der nicht läuft.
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
hint-watch-fencing = Fencing ist an. Achte auf den Store.
hint-play = Der Lauf ist angehalten.
hint-explore = Du kannst auch über Verbindungen wischen, um sie zu trennen.
hint-gesture-node = { $click } auf { $node } und wähle „{ $action }“.
hint-gesture-region = { $click } auf eine Region, um sie ausfallen zu lassen.
hint-gesture-drag = Zieh { $node } von den anderen weg.
hint-gesture-drag-back = Zieh die Knoten wieder zusammen.
hint-gesture-heal = { $click } auf die gestrichelte Linie, um die Partition zu beheben.
hint-gesture-heal-link = { $click } auf eine getrennte Verbindung und dann auf „Heilen“.
hint-gesture-message = { $click } auf eine Nachricht, um sie zu lesen oder zu verwerfen.
hint-add-store = Leader Plätze verkaufen lassen
hint-add-app = App hinzufügen
controls-try-app = Wie erlebt eine App, die laufend schreibt, einen Failover?
hint-continue = Weiter
hint-crash = Leader abstürzen lassen
hint-crash-region = Region des Leaders ausfallen lassen
hint-partition = Leader abtrennen
hint-split-vote = Split Vote auslösen
hint-write-both = Beidseitig schreiben
hint-write-other = Andere Seite: schreiben
hint-heal = Netzwerk reparieren
hint-restart = Einen Knoten zurückholen
hint-restart-region = Eine Region zurückholen
hint-add-tiebreaker = Tiebreaker hinzufügen
hint-pause = Leader pausieren
hint-resume = Alten Leader fortsetzen
controls-try-pause = Was wird aus seinem nächsten Schreibzugriff?
controls-try-resume-and-retry = Beim pausierten Leader steht kein Schreibzugriff aus, der einen Konflikt auslöst. Es braucht einen neuen Versuch.
hint-replay = Mit Fencing lehnt der Store Schreibzugriffe eines abgelösten Leaders ab.
hint-replay-issued-tokens = Fencing braucht Tokens. Dieser Algorithmus hat keine, also muss der Store sie vergeben.
hint-replay-too-late = Fencing macht den Schaden nicht rückgängig. Es muss an sein, bevor der alte Leader schreibt.
hint-replay-faulty = Fencing ist an, aber hier nicht korrekt umgesetzt.

## Notices and pickers

notice-no-milestone = Kein passender Meilenstein gefunden. Conclave sucht bis zu zwei Minuten voraus.
settings-node-count = { $count } Knoten
settings-region-count = { $count } Regionen
timeout-picker = Timeout
store-hint-resume = Was wird aus dem Schreibzugriff, den er gerade senden wollte?

## The labels and controls of an account's rows

failover-label-cause = Was ausfiel
failover-label-meanwhile = Inzwischen
failover-label-detection = Wer es bemerkte
failover-label-setbacks = Was scheiterte
failover-label-win = Wer gewann
failover-label-missing = Was fehlt
failover-label-cost = Was es kostete
failover-label-impact = Weitere Kosten
failover-label-phases = Wo die Zeit blieb
account-label-action = Was getan wurde
account-label-result = Das Ergebnis
account-label-margin = Die Reserve
account-label-learned = Was er erfuhr
account-label-data = Die Daten
account-label-stored = Wer eine Kopie bekam
account-label-client = Was der Client erfuhr
account-label-pending = Was noch offen ist
stall-label-lack = Was fehlte
stall-label-outlook = Was es beenden würde
stall-label-end = Was es beendete
account-rows = Die Aktion, Schritt für Schritt
failover-rows = Der Failover, Schritt für Schritt
stall-rows = Die Blockade, Schritt für Schritt
failover-rewind = Hierher zurückspulen
failover-show-all = Alle Schritte
failover-show-less = Weniger
