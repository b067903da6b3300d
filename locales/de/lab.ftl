### The Lab: experiments that repeat a simulation with many seeds.

## Metrics: a column heading and its tooltip

lab-metric-detected = Erkennungszeit
lab-metric-detected-hint = Zeit, bis ein Knoten eine Wahl startet oder ohne Wahl Leader wird.
lab-metric-new-leader = Zeit bis zum neuen Leader
lab-metric-new-leader-hint = Zeit, bis ein anderer laufender Knoten Leader wird.
lab-metric-followed = Zeit bis zum Quorum
lab-metric-followed-hint = Zeit, bis eine Mehrheit einem neu gewählten Leader folgt.
lab-metric-first-write = Zeit bis zum ersten Schreibzugriff
lab-metric-first-write-hint = Zeit, bis der Store einen Schreibzugriff eines neu gewählten Leaders annimmt.
lab-metric-terms = Begonnene Terms
lab-metric-terms-hint = Anzahl der begonnenen Terms, Ballots oder Epochen.
lab-metric-split = Split Votes
lab-metric-split-hint = Ob die Wahl mehr als einen Term, ein Ballot oder eine Epoche gebraucht hat.
lab-metric-messages = Nachrichten
lab-metric-messages-hint = Anzahl gesendeter Nachrichten, ohne den Verkehr mit dem Store.
lab-metric-unavailable = Ausfallzeit
lab-metric-unavailable-hint = Bei Raft, Paxos und Zab die Zeit, in der kein Leader ein Quorum seiner Follower erreichte. Sonst die Zeit, in der kein Knoten als Leader handelte.
lab-metric-leaderless = Zeit ohne Leader
lab-metric-leaderless-hint = Gesamtzeit, in der keinem laufenden, nicht pausierten Leader eine Mehrheit folgte.
lab-metric-two-leaders-time = Zeit mit zwei Leadern
lab-metric-two-leaders-time-hint = Gesamtzeit, in der sich mindestens zwei laufende Knoten für den Leader hielten.
lab-metric-two-leaders = Läufe mit zwei Leadern
lab-metric-two-leaders-hint = Läufe, in denen sich zwei laufende Knoten gleichzeitig für den Leader hielten.
lab-metric-leaders = Gewählte Leader
lab-metric-leaders-hint = Wie oft ein Knoten Leader wurde.
lab-metric-elections = Wahlen
lab-metric-elections-hint = Anzahl der Wahlen, auch wenn der Leader erneut gewann.
lab-metric-accepted = Vom Store angenommen
lab-metric-accepted-hint = Schreibzugriffe, die der Store angenommen hat.
lab-metric-fenced = Durch Fencing abgelehnt
lab-metric-fenced-hint = Schreibzugriffe, die der Store abgelehnt hat, weil er ein höheres Fencing-Token kannte.
lab-metric-corrupting = Schädliche Schreibzugriffe
lab-metric-corrupting-hint = Schreibzugriffe, die Daten eines anderen Leaders überschrieben oder nach denen eines neueren Leaders ankamen.
lab-metric-duplicated = Doppelte Arbeit
lab-metric-duplicated-hint = Läufe, in denen zwei Leader im Store dieselbe Arbeit erledigten, etwa denselben Platz verkauften.
lab-metric-commit-stall = Zeit ohne Commit
lab-metric-commit-stall-hint = Gesamtzeit, in der eine Schreibanfrage wartete und nichts committet wurde.
lab-metric-acknowledged = Bestätigte Anfragen
lab-metric-acknowledged-hint = Schreibanfragen von Clients, die als erfolgreich bestätigt wurden.
lab-metric-rejected = Abgelehnte Anfragen
lab-metric-rejected-hint = Schreibanfragen von Clients, die abgelehnt wurden.
lab-metric-indeterminate = Anfragen mit unklarem Ausgang
lab-metric-indeterminate-hint = Schreibanfragen von Clients, deren Ausgang als unklar gemeldet wurde.
lab-metric-unanswered = Unbeantwortete Anfragen
lab-metric-unanswered-hint = Schreibanfragen von Clients, die keine Antwort erhielten.
lab-metric-lost = Verlorene Schreibvorgänge
lab-metric-lost-hint = Schreibanfragen von Clients, die bestätigt wurden und später verloren gingen.
lab-metric-stale-reads = Veraltete Lesezugriffe
lab-metric-stale-reads-hint = Lesezugriffe, die die Linearisierbarkeit verletzen: Keine Reihenfolge der vorherigen Operationen erklärt das Ergebnis.

## Values and summaries

lab-value-over-limit = über dem Zeitlimit
lab-value-not-started = nie begonnen
lab-value-yes = ja
lab-value-no = nein
lab-value-unknown = unbekannt
lab-range = { $low } bis { $high }
# Puts the name of a case before one of the summaries below.
lab-summary-named = { $name }: { $summary }
lab-summary-no-runs = keine Läufe.
lab-summary-share = { $share } von { $runs } Läufen.
lab-summary-median = Median { $median }.
lab-summary-median-p99 = Median { $median }, p99 { $tail }.
lab-summary-no-median = Der Median ist unbekannt.
lab-summary-with-interval = { $median } (95-%-KI: { $low } bis { $high })
lab-summary-over-limit =
    { $count } von { $runs } Läufen { $count ->
        [one] wurde
       *[other] wurden
    } nicht innerhalb von { $limit } fertig.
lab-summary-distance =
    Der Kolmogorow-Smirnow-Abstand beträgt { $distance }. Am größten ist er bei { $at }, wo { $simulation_ahead ->
        [true] die Simulation
       *[false] der echte Cluster
    } mehr Läufe abgeschlossen hat.
lab-summary-significance =
    Der Unterschied ist auf dem 5-%-Niveau { $significant ->
        [true] signifikant
       *[false] nicht signifikant
    } (kritischer Wert { $critical }).
lab-disabled-rules-all =
    { $count ->
        [one] In allen Läufen ist eine Regel deaktiviert: { $effects }.
       *[other] In allen Läufen sind { $count } Regeln deaktiviert: { $effects }.
    }
lab-disabled-rules-some =
    { $count ->
        [one] Für { $cases } ist eine Regel deaktiviert: { $effects }.
       *[other] Für { $cases } sind { $count } Regeln deaktiviert: { $effects }.
    }

## Choosing and running an experiment

lab-experiment = Experiment
lab-picker = Experiment
lab-picker-placeholder = Mehr
lab-group-published = Veröffentlichte Ergebnisse reproduzieren
lab-pick-randomized-timeouts = Raft-Abb. 16: Zufalls-Timeouts
lab-pick-short-timeouts = Raft-Abb. 16: kurze Timeouts
lab-pick-wide-area = Wahlen im Weitverkehrsnetz
lab-pick-split-votes = Häufigkeit von Split Votes
lab-group-trade-offs = Trade-offs
lab-pick-timeout-trade-off = Welcher Timeout?
lab-pick-messages = Nachrichten pro Failover
lab-pick-algorithms = Welcher Algorithmus?
lab-pick-faults = Welche Fehler beschädigen den Store?
lab-pick-failover = Wie schnell ist ein Failover?
lab-pick-quorum-loss = Recovery nach Quorumverlust
lab-group-real-clusters = Mit echten Clustern vergleichen
lab-pick-etcd-fast = etcd mit kurzen Timeouts
lab-pick-recipe = ZooKeeper-Rezept
lab-group-custom = Eigene
lab-settings = Einstellungen
lab-reset = Auf Ausgangswerte zurücksetzen
lab-runs-per-case = Läufe pro Fall
lab-first-seed = Erster Seed
lab-slider = Schieberegler für { $setting }
lab-slider-minimum = { $setting }, Minimum
lab-slider-maximum = { $setting }, Maximum
lab-run-count =
    { $cases ->
        [one] 1 Fall
       *[other] { $cases } Fälle
    } × { $trials ->
        [one] 1 Lauf
       *[other] { $trials } Läufe
    } = { $total }
lab-start =
    { $count ->
        [one] { $runs } Lauf starten
       *[other] { $runs } Läufe starten
    }
lab-stop = Stopp
lab-loading = Wird geladen
lab-nothing-to-run = Nichts auszuführen
lab-start-when-valid = Erst Einstellung korrigieren
lab-progress = Abgeschlossene Läufe
lab-progress-idle = Noch keine Läufe.
lab-progress-count = { $done } von { $total }
lab-progress-seconds-left = { $progress }, noch etwa { $seconds } s
lab-progress-nearly-done = { $progress }, noch weniger als eine Sekunde
lab-progress-stopped = Nach { $progress } Läufen gestoppt.
lab-progress-done =
    { $runs ->
        [one] 1 Lauf
       *[other] { $runs } Läufe
    } in { $milliseconds } ms abgeschlossen.

## Custom experiments

lab-custom = Eigenes Experiment
lab-custom-about = Jede Kombination deiner Auswahl läuft mit denselben Seeds. Exportiere das Experiment, um es auf der Kommandozeile auszuführen.
lab-custom-algorithm = Algorithmus
lab-custom-compare = Vergleichen mit
lab-custom-none = Keine Auswahl
lab-custom-nodes = Knoten
lab-custom-fault = Fehler
lab-custom-fault-time = Zeitpunkt des Fehlers
lab-custom-parameter = Variierter Parameter
lab-custom-metric = Metrik
lab-custom-from = Von
lab-custom-to = Bis
lab-custom-steps = Schritte
lab-custom-range-hint = Diese Werte legen die Untergrenze des Bereichs fest. Die Obergrenze wächst mit.

## Results

lab-results = Ergebnisse
lab-empty-plot =
    Starte das Experiment, um das Diagramm zu füllen ({ $cases ->
        [one] { $runs } Läufe
       *[other] { $cases } Fälle mit je { $runs } Läufen
    }).
lab-show-plot = Diagramm zeigen
lab-show-table = Alle Zahlen zeigen
lab-copy-link = Link kopieren
lab-export-csv = CSV exportieren
lab-export-csv-running = Stoppe zuerst das Experiment oder warte, bis es fertig ist
lab-export-png = PNG exportieren
lab-export-experiment = Experiment exportieren
lab-export-experiment-hint = Eine Datei exportieren, die du mit conclave-cli lab ausführen kannst
lab-findings = Zusammenfassung
lab-notes = So wurde gemessen
lab-reference-label = Referenzdaten:{" "}
lab-method = Jeder Fall verwendet dieselben Seeds. Solange das Experiment läuft, zeigt das Diagramm die ersten 2.000 Läufe jedes Falls. Läufe, die das Zeitlimit erreichen, zählen mit; liegt der Median unter ihnen, gilt er als unbekannt. Alle Intervalle sind 95-%-Konfidenzintervalle. Dieselben Experimente kannst du mit conclave-cli lab auf der Kommandozeile ausführen.

## Results table

lab-table = Ergebnistabelle
lab-column-case = Fall
lab-column-runs = Läufe
lab-column-interval = 95-%-KI
lab-column-wilson-hint = Wilson-Konfidenzintervall
lab-column-median = Median
lab-column-median-interval-hint = Konfidenzintervall des Medians, aus Ordnungsstatistiken berechnet
lab-column-max = Max.
lab-column-mean = Mittelwert
lab-column-over-limit = Über dem Zeitlimit
lab-column-over-limit-hint = Läufe, die nicht innerhalb des Zeitlimits fertig wurden
lab-column-distance = KS-Abstand
lab-column-distance-hint = Kolmogorow-Smirnow-Abstand: die größte Differenz zwischen den beiden Verteilungsfunktionen
lab-column-measured = Gemessener Median
lab-column-measured-hint = An einem echten Cluster gemessen
lab-column-formula = Formel
lab-column-published = Veröffentlichter Median
lab-column-failover = Median der Zeit bis zum neuen Leader
lab-column-two-leaders = Zweiter Leader gewählt
lab-column-followers-cut = Zwei Follower abgetrennt
lab-column-sold-twice = Platz doppelt verkauft
lab-column-timeout = Timeout
lab-column-false-elections = Unnötige Wahlen pro Stunde

## Plots

# Marks the timeout that lab-answer-timeout names.
lab-plot-recommended = empfohlen
lab-cluster-timeouts-about = Dieses Diagramm verwendet Einstellungen und Netzwerk deines Laufs ({ $algorithm }, Clustergröße { $nodes }). Ein kurzer Timeout kann einen abgestürzten Leader schneller ersetzen, ersetzt aber auch öfter einen intakten.
lab-cluster-timeouts-note = Als unnötig zählt jede Wahl in einem Lauf, in dem kein Knoten abstürzt, auch wenn der Leader sie erneut gewinnt. Das sind die Fehlalarme aus dem Timeout-Menü, pro Stunde statt pro Minute. Zab bemerkt einen Absturz an den geschlossenen Verbindungen des Leaders, sein Failover hängt also nicht vom Timeout ab.
lab-timeouts-title = Was jeder Timeout kostet
lab-limit-label = Dein Limit für unnötige Wahlen pro Stunde
lab-plot-time = Zeit
lab-plot-share-finished = Anteil fertiger Läufe
lab-plot-legend-formula = Punkte: simuliert, gepunktete Linien: Formel
lab-plot-legend-published = Kreise: veröffentlichte Werte
lab-plot-legend-measured = gepunktete Stufen: gemessen
lab-plot-legend = { $references }; Linien: simuliert
lab-plot-median = Median { $median }
lab-plot-named-median = { $name }: Median { $median }
# $name is empty or ends in a colon and a space.
lab-plot-within = { $name }{ $share } innerhalb von { $time }
lab-plot-over-limit = { $share } brauchten über { $time }
lab-plot-click-to-open = { $point }. Klicke, um Lauf { $run } im Simulator zu öffnen.
lab-open-run = Lauf { $run } im Simulator öffnen
lab-run-title = { $title } ({ $case }), Lauf { $run }
lab-run-measured = { $title }. Das Labor zählt die { $time } bis zur Wahl eines neuen Leaders. Der Ausfall kann länger dauern, bis dieser Leader arbeiten kann.

## The answer to the timeout question

lab-answer-question = Welchen Election-Timeout soll ich wählen?
lab-answer = Antwort
lab-answer-timeout = Wähle { $name }
lab-answer-details = Das ist der kürzeste Timeout innerhalb deines Limits, mit { $rate } unnötigen Wahlen pro Stunde und einem Failover von { $failover } im Median.
lab-answer-assumption = Die Antwort hängt von deinem Netzwerk ab und davon, wie lange ein Knoten einfrieren kann, etwa bei einer Garbage-Collection-Pause. Hier sind es bis zu { $pause }.
lab-answer-few-runs = Unnötige Wahlen sind selten. Bei so wenigen Läufen sind ihre Raten daher nur grob.
lab-answer-basis =
    Grundlage: { $runs ->
        [one] 1 Lauf
       *[other] { $runs } Läufe
    }
lab-answer-rough-basis = Grobe Antwort nach { $done } von { $total } Läufen
lab-answer-rough-timeout = Etwa { $name }
lab-answer-rough-range = Zwischen { $shortest } und { $longest }
lab-answer-rough-minimum = Mindestens { $name }
lab-answer-rough-details = Das ist eine Schätzung des kürzesten Timeouts innerhalb deines Limits. Mit mehr Läufen wird sie genauer.
lab-no-stable-leader = Kein stabiler Leader
lab-answer-none = Keiner dieser Timeouts
lab-answer-none-details = In diesen Läufen lag selbst der längste über deinem Limit. Nimm einen längeren Timeout: mindestens das Zehnfache der Latenz und länger als jede Pause.
lab-answer-pending = Noch keine Antwort
lab-answer-pending-details = Eine grobe Antwort erscheint, sobald jeder Fall einmal gelaufen ist.
lab-answer-rejected = Eine Einstellung ist ungültig. Das Experiment läuft, sobald du sie korrigierst.
lab-open-trade-offs = Wann welcher Algorithmus passt
lab-open-fair-comparison = Alle Algorithmen unter gleichen Bedingungen ansehen
lab-bars-hint = Wähle einen Balken, um einen seiner Läufe anzusehen.
lab-elector-majority = Eine Mehrheit wählt den Leader
lab-elector-service = Ein eigener Dienst bestimmt den Leader
lab-elector-neighbors = Die höchste erreichbare ID führt (der Store vergibt die Fencing-Tokens)
lab-reading-share = { $metric } (Anteil der Läufe)
lab-reading-median = { $metric } (Median)
lab-reading-over = über { $limit }
lab-reading-worst = { $share }, bis zu { $count } pro Lauf
lab-caveat-timeout = Timeout { $timeout }
lab-caveat-no-tokens = keine Tokens, also kein Fencing
lab-caveat-store-tokens = Tokens vom Store
lab-verdict-algorithms = Wähle per Mehrheit oder über einen Dienst wie ZooKeeper, und nutze Fencing
lab-verdict-safety-details =
    Ohne Mehrheit oder Dienst wählen abgetrennte Follower einen zweiten Leader. Mit Fencing geht der Verkauf ohne Doppelverkäufe weiter, aber beide bleiben Leader, und manche ihrer Schreibzugriffe werden abgewiesen.
    Eine Mehrheit hält keinen alten Leader auf, der pausiert oder abgetrennt ist. Bei jedem Algorithmus kann ein pausierter Leader aufwachen und einen Platz doppelt verkaufen.
    Fencing verhindert das: Der Store lehnt Schreibzugriffe eines abgelösten Leaders ab.
lab-verdict-faults = Ohne Fencing kann jeder Algorithmus einen Platz doppelt verkaufen
lab-verdict-algorithms-details =
    Follower abgetrennt: Nur Bully und Ring wählen einen zweiten Leader.
    Leader abgetrennt: Er verkauft weiter, außer ein Timer lässt ihn rechtzeitig zurücktreten. Ein langsamer Verkauf kann den Timer überdauern.
    Der Rücktritts-Timer von Raft kommt oft zu spät, verkürzt aber die Zeit mit zwei Leadern von { $without } auf { $with }.
    Leader pausiert: Kein Timer hilft, nur Fencing.
lab-advice = Nimm für einen Job-Scheduler eine Lease (ein Lock, das abläuft) mit Fencing.
lab-advice-reason = Lies „Platz“ als „Job“. Eine Lease ist hier so sicher wie Raft und viel weniger Code, braucht aber einen funktionierenden Dienst wie etcd und einen Store, der Tokens prüft. Halte Jobs idempotent, denn ein Nachfolger kann einen unfertigen wiederholen.
lab-verdict-failover = Der Timeout zählt weit mehr als der Algorithmus
lab-verdict-about-timeout = Ein Failover dauert etwa so lange wie der Timeout
lab-verdict-unsuited = Diese Einstellungen ergeben keinen fairen Vergleich
lab-verdict-unsuited-details = Wähle einen Timeout von mindestens { $timeout } und eine Latenz von höchstens { $latency }. Sonst müssten Zufallsanteil und Wiederholungen für jeden Algorithmus eigens abgestimmt werden.
lab-verdict-too-slow-details = Jeder Lauf wird ab dem Fehler { $limit } lang gemessen. Ein Failover und ein Verkauf passen nicht mehr in diese Zeit, daher fehlt in den Zahlen späterer Schaden. Wähle einen kürzeren Verkauf.
lab-verdict-failover-details = Bei { $short_timeout } Timeout brauchen alle Algorithmen im Median { $short }, bei { $long_timeout } sind es { $long }. Das meiste davon ist Warten auf den Timeout, und die kleinen Unterschiede sind keine Rangfolge.
lab-verdict-failover-tail = Manche Läufe sind viel langsamer. Bei { $timeout } dauern { $share } der Läufe von { $name } mindestens 50 % länger als der Median, der langsamste { $slowest }.
lab-verdict-failover-jitter = Das liegt vor allem daran, dass seine Timeouts hier nur um 20 % streuen. Üblich sind 100 %. Dann sind Split Votes seltener, und der Median ist etwas länger.
lab-verdict-equal = Bei gleichen Timeouts sind die Failover-Zeiten ähnlich
lab-verdict-equal-details = Die Mediane nach einem Absturz betragen { $others }. Zab braucht { $zab }, weil der Absturz die Verbindungen schließt und der Timeout entfällt.
lab-verdict-random = Wähle den Election-Timeout zufällig
lab-verdict-random-details = Im Median dauert der Failover { $fixed } bei festen 150 ms, { $narrow } bei 150–151 ms und { $wide } bei 150–300 ms.
lab-verdict-short = In diesem Netzwerk beschleunigen selbst 12–24 ms den Failover
lab-verdict-short-details = Der Median beträgt { $long } bei einem Timeout von 150–300 ms, { $medium } bei 50–100 ms und { $short } bei 12–24 ms. Der Preis sind mehr unnötige Wahlen, die dieses Experiment nicht misst.
lab-verdict-wide-area = Jeder ausgefallene Server verlangsamt die Wahl
lab-verdict-wide-area-details = Der Median beträgt { $none } mit allen fünf Servern, { $one } bei einem Ausfall und { $two } bei zwei Ausfällen.
lab-verdict-split = Latenz und ausgefallene Server machen Split Votes wahrscheinlicher
lab-verdict-split-details = Mit 4 von 5 Servern steigt die Rate von { $fast } auf { $slow }, wenn die Latenz von 1 % auf 20 % der Timeout-Spanne wächst. Mit nur 3 Servern erreicht sie { $degraded }.
lab-verdict-messages = Bully kann weniger Nachrichten brauchen als Raft, oder viel mehr
lab-verdict-messages-details = Bei 11 Knoten liegt der Median von Raft bei { $raft }. Bully braucht bestenfalls { $best } und schlimmstenfalls { $worst }. Beim ZooKeeper-Rezept fehlen die internen Nachrichten des Ensembles, und Zab wird beim Kaltstart gemessen. Die Zeiten sind nicht vergleichbar, weil Bully sofort vom Absturz erfährt.
lab-verdict-count = In einem großen Cluster braucht Raft weniger Nachrichten als Bully
lab-verdict-count-details = Der Median von Raft wächst von { $small } bei 3 Knoten auf { $raft } bei 11, wo Bully { $bully } und Zab { $zab } braucht, auch weil ihre Timeouts alle zugleich ablaufen. Failover sind selten, deshalb entscheidet das kaum die Wahl.
lab-table-since-fault = Alle Spalten zählen ab dem Fehler, aber ein verlorener Schreibzugriff kann schon vorher bestätigt worden sein.
lab-caveat-worst = bis zu { $count } pro Lauf
lab-verdict-recovery = Hol wenn möglich einen ausgefallenen Knoten samt Festplatte zurück
lab-verdict-recovery-details =
    Dabei ging kein bestätigter Schreibzugriff verloren. Ein erzwungener neuer Cluster verlor welche in { $forced } der Läufe, ein Backup in { $backup }. Nichtstun verliert keine Daten, aber der Cluster steht still. Das ist der ungünstigste Fall: Der Leader steht am ausfallenden Standort und committet bis zuletzt.
    Lösche nach einem erzwungenen neuen Cluster die ausgefallenen Knoten. Kehren sie mit ihren Daten zurück, geht auch alles seither Geschriebene verloren.
    Die Zahlen pro Lauf sind keine Rangfolge: Um den Ausfall herum schreiben die Clients 20-mal pro Sekunde, danach nur alle 2 s.
lab-verdict-real = Die simulierten Mediane weichen höchstens { $gap } von den echten ab
lab-verdict-unlike-real = Mit diesen Einstellungen liegt die Simulation weit neben dem echten Cluster
lab-verdict-real-details = Am größten ist der Abstand bei „{ $name }“: { $simulated } simuliert und { $real } gemessen. Die langsamsten Läufe können viel stärker abweichen.
lab-verdict-extremes = Am niedrigsten ist das Ergebnis bei „{ $lowest }“, am höchsten bei „{ $highest }“.
lab-verdict-unequal = Die Timeouts sind verschieden, also ergibt sich daraus keine Rangfolge der Algorithmen
lab-unlike = Diese Zahlen beschreiben die Presets, ergeben aber keine Rangfolge der Algorithmen
lab-unlike-no-reads = Ein eigenes Experiment sendet keine Lesezugriffe und findet daher keine veralteten
lab-unlike-clients = Ein Algorithmus, der nur einen Leader wählt, bedient keine Schreibzugriffe, bestätigt also keine und verliert keine.
lab-unlike-outages = Wie lange ein isolierter Leader noch als Leader zählt, hängt vom Algorithmus ab.
lab-unlike-counts = Nicht jeder Algorithmus hat Terms, und Heartbeats, Abfragen und der Verkehr eines Dienstes zählen als Nachrichten.
lab-unlike-faults = Hier trifft ein Absturz nur den Prozess, was Zab ohne Timeout bemerkt.
lab-condition-isolated = Auch den Store erreicht der isolierte Leader nicht. Könnte er es, könnte der Schaden größer sein.
lab-condition-fenced = Fencing ist an, also lehnt der Store Schreibzugriffe eines veralteten Leaders ab. Ohne Fencing würden sie Schaden anrichten.
lab-condition-fenced-if-tokens = Der Store lehnt Schreibzugriffe eines veralteten Leaders nur ab, wenn sie ein Fencing-Token tragen, und nicht jedes Preset sendet eines.
lab-condition-store-tokens = Hat ein Algorithmus keine Tokens, vergibt sie der Store, und rivalisierende Leader blockieren sich gegenseitig.
lab-condition-unfenced = Fencing ist aus.
lab-condition-short-fault = Der Fehler dauert { $duration }. Bei einem längeren Timeout wird der Leader nie abgelöst.
lab-condition-no-stale-leader = Weder ein Absturz noch ein Lauf ohne Fehler prüft, was ein veralteter Leader beschädigen kann. Pausiere dafür den Leader.
lab-verdict-timeouts = Die Timeouts der Ausfallerkennung betragen { $timeouts }.
lab-verdict-unmeasured = Kein Lauf hat den Beginn der Messung erreicht

## Errors

lab-error-not-found = Experiment nicht gefunden
lab-error-no-case = Dieser Fall gehört nicht zum Experiment.
lab-error-timeout = Gib einen Timeout mit Einheit ein, von 500ms bis 4s.
lab-error-count = { $field }: muss eine ganze Zahl von { $min } bis { $max } sein
lab-error-range = schreibe den Bereich als "{ $example }"
lab-error-run-failed = Ein Lauf ist fehlgeschlagen: { $error }
lab-error-not-json = { $field }: "{ $value }" ist kein gültiges JSON
lab-error-file-not-found = Die Datei { $url } gibt es nicht. Wähle ein anderes Experiment.
lab-error-load-failed = { $url } konnte nicht geladen werden. Prüfe deine Verbindung und lade die Seite neu.
