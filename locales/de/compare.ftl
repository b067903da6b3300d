### Compare page

compare-title = Vergleichen
# These two are inserted as $side below.
compare-left = links
compare-right = rechts
compare-side = Lauf { $side }
compare-side-algorithm = Algorithmus { $side }
compare-side-fencing = Fencing { $side }
compare-fencing-on = Fencing an
compare-fencing-off = Fencing aus
compare-fencing-no-tokens = Keine Tokens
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

compare-results-heading = Seit dem Fehler
compare-metric-leaderless = Zeit ohne Leader, der committen kann
compare-metric-leaders = Knoten, die jetzt als Leader auftreten
compare-metric-messages = Gesendete Wahlnachrichten
compare-metric-two-leaders = Zeit mit zwei Leadern, auch pausierten
compare-metric-step-down = Alter Leader trat zurück
compare-metric-rejected = Vom Store abgelehnte veraltete Schreibzugriffe
compare-metric-timeout = Timeout der Ausfallerkennung
compare-metric-failover = Zeit, bis ein anderer Knoten führte
compare-metric-seats = Doppelt verkaufte Plätze
compare-value-none = –
compare-value-timer = nach Timer
compare-value-fenced = durch Fencing
compare-value-told = nach Mitteilung
compare-one-run = Diese Zahlen stammen aus einem Lauf pro Seite.
compare-open-lab = Viele Läufe im Labor ansehen
compare-value-duration =
    { $ongoing ->
        [true] bisher { $time }
       *[false] { $time }
    }

## Summary

compare-verdict-seats =
    { $count ->
        [one] { $count } Platz wurde { $cause } doppelt verkauft.
       *[other] { $count } Plätze wurden { $cause } doppelt verkauft.
    }
compare-verdict-fenced =
    { $count ->
        [one] Fencing wies { $count } veralteten Schreibzugriff ab.
       *[other] Fencing wies { $count } veraltete Schreibzugriffe ab.
    }
compare-verdict-two-leaders = Der Cluster hat mehr als einen Leader.
compare-verdict-leaderless = Der Cluster hat keinen Leader.
compare-verdict-healthy = Kein Platz wurde doppelt verkauft.
compare-verdict-failover = Der Failover dauerte { $time } bei { $timeout } Timeout.
compare-timeouts-differ = Die Timeouts sind verschieden ({ $left } und { $right }), Zeiten und Anzahlen also nicht vergleichbar.
compare-fencing-differs = Nur ein Store hat Fencing, der Schaden ist also nicht vergleichbar.
compare-skips-timeout = { $algorithm } hat seinen Timeout nicht abgewartet: Nur der Prozess des Leaders ist gestorben, seine Verbindungen wurden daher sofort geschlossen.
compare-without-fencing = ohne Fencing
compare-despite-fencing = trotz Fencing
compare-cause-unfenced = Keine der beiden Wahlen schützt den Store, denn kein Store prüft Fencing-Tokens.
compare-cause-no-tokens = In beiden Läufen tragen die Schreibzugriffe kein Fencing-Token, also erkennen die Stores veraltete nicht.
compare-cause-one-without-tokens = Bei { $name } tragen die Schreibzugriffe kein Fencing-Token, also erkennt der Store veraltete nicht.
compare-cause-one-stale-leader = Kein Store prüft Fencing-Tokens. Bisher hat nur bei { $name } ein alter Leader Schaden angerichtet.
compare-cause-fenced = Die Token-Prüfung schützt den Store in beiden Läufen.
compare-cause-fencing-differs = Nur bei { $name } prüft der Store Fencing-Tokens. Den Unterschied macht die Prüfung, nicht der Algorithmus.
compare-cause-one-fenced-safe = Bei { $name } wies die Token-Prüfung einen Schreibzugriff ab. Bei { $other } wurde auch ohne sie kein Platz doppelt verkauft.
compare-cause-one-fenced = Bei { $name } schützt die Token-Prüfung den Store. Bei { $other } musste sie noch nichts abweisen.
compare-cause-fence-unused = Nur bei { $name } prüft der Store Fencing-Tokens, musste aber noch nichts abweisen.
compare-cause-new-tokens = Bei { $name } vergibt der Store die Tokens. Ein abgewiesener Leader bekommt ein neues, also blockieren sich die Leader gegenseitig und das Split Brain bleibt.
compare-cause-rejection = Bei { $name } tritt der alte Leader zurück, weil der Store ihn abweist. Das verkürzt die Zeit mit zwei Leadern.
compare-cause-keeps-leading = Bei { $name } tritt der fortgesetzte Leader nicht zurück und verkauft daher mehr Plätze doppelt.
compare-cause-timer =
    { $can_add_timer ->
        [true] Nur bei { $name } tritt der Leader nach einem Timer zurück. Echte { $other }-Systeme ergänzen oft einen, etwa CheckQuorum.
       *[false] Nur bei { $name } tritt der Leader nach einem Timer zurück. Das verkürzt die Zeit mit zwei Leadern.
    }
compare-fence-both = Fencing für beide an
compare-unfence-both = Fencing für beide aus

## Questions

compare-what-if = Was, wenn
compare-if-followers-cut = zwei Follower abgetrennt sind
compare-if-crash = drei Knoten abstürzen
compare-if-leader-cut = der Leader abgetrennt ist
compare-if-paused = der Leader pausiert
compare-if-fenced = … mit Fencing
compare-more-pause = Was, wenn der Leader pausiert?
compare-more-cut = Was, wenn der Leader abgetrennt ist?
compare-more-own = Andere Szenarien, mit Standard-Timeouts
compare-more-table = Welchen soll ich nehmen?
compare-more-timeouts = Timeouts im Labor vergleichen
compare-restarted = Beide Läufe haben neu begonnen. Mit „Zurück“ im Browser kommst du zu den vorherigen Fehlern.
compare-ask-followers-cut = N1 und N2 verlieren den Kontakt zu den anderen. Wählen sie einen eigenen Leader?
compare-ask-crash = Der Leader stürzt ab, danach zwei weitere Knoten. Welcher Cluster macht weiter?
compare-ask-leader-cut = Der Leader ist von den anderen abgetrennt, erreicht aber den Store. Hört er auf zu verkaufen?
compare-ask-paused = Der Leader friert kurz vor einem Verkauf ein und wacht erst nach seiner Ablösung auf.
compare-ask-fenced = Jetzt erhält jeder neue Leader eine höhere Nummer, sein Fencing-Token, und der Store lehnt niedrigere ab.
compare-setup = Ein Leader verkauft Plätze in einem externen Store. Beide Seiten haben dasselbe Netzwerk und { $timeout } Timeout.
compare-changed = Du hast die Fehler in beiden Läufen geändert.
compare-start-over = Frage neu starten
compare-skip = Zum Ergebnis
compare-replay = Wiederholen
compare-numbers = Zahlen ansehen
compare-hide-numbers = Zahlen ausblenden
compare-position = Zeit in beiden Läufen
compare-before-fault = vor dem Fehler
compare-after-fault = { $time } nach dem Fehler
compare-next-crash = Weiter: drei Abstürze
compare-next-cut = Weiter: Leader abtrennen
compare-next-pause = Weiter: Leader pausieren
compare-next-fence = Weiter: Fencing einschalten
compare-state-leads = { $node } ist Leader
compare-state-followers-cut = N1 und N2 sind abgetrennt
compare-state-split-brain = Jede Seite hat einen Leader
compare-state-minority-stuck = Die Minderheit kann keinen Leader wählen
compare-state-service-decides = N1 und N2 können nicht übernehmen
compare-state-crashed = Leader { $node } ist abgestürzt
compare-state-took-over = { $node } übernahm nach { $time }
compare-state-more-crashed = Zwei weitere Knoten sind abgestürzt
compare-state-no-majority = Die letzten 2 Knoten können keinen Leader wählen
compare-state-survivor-leads = { $node } führt mit nur 2 von 5 Knoten
compare-state-leader-cut = Leader { $node } ist abgetrennt
compare-state-cannot-commit =
    { $count ->
        [one] { $node } kann nicht committen, verkaufte aber einen Platz doppelt
       *[other] { $node } kann nicht committen, verkaufte aber { $count } Plätze doppelt
    }
compare-state-paused = { $node } pausiert vor dem Schreiben
compare-state-resumed = { $node } läuft weiter
compare-state-stepped-down = { $node } trat rechtzeitig zurück
compare-state-rejected = Der Store lehnte das alte Token von { $node } ab
compare-state-fenced = { $node } wurde abgewiesen und trat zurück
compare-state-fencing-each-other = Beide Leader werden abwechselnd abgewiesen
compare-state-sold-twice =
    { $count ->
        [one] Zwei Leader verkauften denselben Platz
       *[other] Zwei Leader verkauften { $count } Plätze doppelt
    }
compare-answer-majority-prevents = Nur { $split } wählt einen zweiten Leader, denn { $safe } verlangt eine Mehrheit und { $split } nicht.
compare-answer-service-prevents = Nur { $split } wählt einen zweiten Leader, denn bei { $safe } entscheidet ein einziger Koordinationsdienst.
compare-answer-both-split = Beide wählen einen zweiten Leader, denn keiner verlangt eine Mehrheit.
compare-answer-majorities-prevent = Keiner wählt einen zweiten Leader, denn beide verlangen eine Mehrheit: 3 der 5 Knoten.
compare-answer-services-prevent = Keiner wählt einen zweiten Leader, denn bei beiden entscheidet ein einziger Koordinationsdienst.
compare-answer-each-prevents = Keiner wählt einen zweiten Leader: { $other } verlangt eine Mehrheit und { $service } einen Koordinationsdienst.
compare-answer-one-continues = Beide ersetzen den Leader, aber nach zwei weiteren Abstürzen macht nur { $name } ohne Mehrheit weiter.
compare-answer-service-continues = Beide überstehen einen Absturz, { $name } sogar drei, weil der Dienst auf anderen Rechnern läuft.
compare-answer-both-continue = Beide überstehen drei Abstürze, denn keiner braucht eine Mehrheit dieser fünf Knoten.
compare-answer-both-stop = Beide überstehen einen Absturz, und beide stehen still, sobald die Mehrheit fehlt.
compare-answer-both-sell-twice = Beide verkaufen doppelt, denn keine Wahl hält einen alten Leader von einem externen Store fern.
compare-answer-one-sells-twice = In diesem Lauf verkauft nur { $name } einen Platz doppelt.
compare-answer-one-steps-down = In diesem Lauf verkauft nur { $other } doppelt, denn bei { $safe } lässt ein Timer den Leader rechtzeitig zurücktreten.
compare-answer-one-is-fenced = Keiner verkauft doppelt: Bei { $other } greift das Fencing, und bei { $safe } tritt der Leader rechtzeitig zurück.
compare-answer-both-step-down = In diesem Lauf verkauft keiner doppelt, denn beide Leader treten rechtzeitig zurück.
compare-answer-fencing-protects = Keiner verkauft doppelt, denn der Store lehnt Schreibzugriffe mit altem Fencing-Token ab.
compare-note-split-brain = Bei { $name } hat dieses Split Brain { $count } Plätze doppelt verkauft.
compare-note-failover = Der erste Failover dauerte bei { $left } { $left_time } und bei { $right } { $right_time }, vor allem wegen des Timeouts von { $timeout }.
compare-note-service = Ein echter Dienst braucht eine Mehrheit seiner eigenen Server.
compare-note-own-log = { $name } braucht eine Mehrheit, um eigene Daten zu ändern (Commit), aber nicht zum Verkaufen.
compare-note-step-down-timer = Dieser { $name }-Leader hat keinen Rücktritts-Timer. Echte haben oft einen wie CheckQuorum, was den Schaden begrenzt.
compare-note-service-log = Das eigene Log von { $name } bleibt sicher.
compare-note-timing = Ein langsamer oder pausierter Leader kann zu spät zurücktreten.
compare-note-pause = N5 pausierte kurz vor einem Schreibzugriff, deshalb half kein Timer.
compare-note-keeps-leading = Bei { $name } hat er die höchste ID und tritt nie zurück, verkauft also weitere Plätze erneut.
compare-note-learns-late = Bei { $name } beginnt er einen weiteren Verkauf, bevor er den neuen Leader bemerkt.
compare-note-store-tokens = { $name } hat keine Terms, also vergibt der Store die Tokens, und rivalisierende Leader blockieren sich.
compare-note-split-brain-goes-on = Das Split Brain von { $name } geht weiter, weil jeder abgewiesene Leader vom Store ein neues Token bekommt.
compare-note-own-token =
    { $algorithm ->
        [paxos] Paxos nutzt das Ballot als Token.
        [zab] Zab nutzt die Epoche als Token.
        [zookeeper] Das ZooKeeper-Rezept nutzt die zxid des znodes als Token.
        [lease] Lease nutzt die Lease-Nummer als Token.
        [appointed] Kafka nutzt die Leader-Epoche als Token.
       *[raft] Raft nutzt den Term als Token.
    }
