## Headline

headline-violation = { $property } verletzt
headline-violation-no-details = Diese Sicherheitseigenschaft gilt nicht mehr.
headline-violation-line = { $property } verletzt: { $details }
headline-violation-line-quoted = „{ $property }“ wurde verletzt: { $details }
headline-store-still-corrupted = Der Store ist weiterhin beschädigt.
headline-acknowledged-writes-lost =
    { $count ->
        [one] Ein bestätigter Schreibvorgang ging verloren.
       *[other] { $count } bestätigte Schreibvorgänge gingen verloren.
    }
headline-all-down = Alle Knoten sind ausgefallen
headline-all-down-hint = Starte einen Knoten neu, um fortzufahren.
headline-multiple-leaders = { $count } Leader: { $leaders }
headline-same-term =
    { $two ->
        [true] Beide beanspruchen { $term_word } { $term }.
       *[false] Alle beanspruchen { $term_word } { $term }.
    }
headline-no-quorum-required = Jeder von ihnen hält sich für den Leader (Split Brain).
headline-rival-paused = { $node } ist pausiert und kann weder als Leader handeln noch zurücktreten.
headline-neither-has-quorum = Keiner der beiden erreicht ein Quorum.
headline-none-has-quorum = Keiner von ihnen erreicht ein Quorum.
headline-only-one-has-quorum = Nur { $node } erreicht ein Quorum.
headline-highest-term-wins = { $node } ist der neueste Leader (laut { $term_word }). Ein veralteter Leader tritt zurück, sobald er das erfährt.
headline-both-writing = Beide schreiben in den Store.
headline-several-writing = Mehrere schreiben in den Store.
headline-damage-seat = Platz { $number } wurde doppelt verkauft
headline-damage-job = Job { $number } lief doppelt
headline-damage-offset = Offset { $number } wurde doppelt geschrieben
headline-damage-stale-write = { $node } hat als alter Leader geschrieben
headline-rivals-seat = { $old } beschloss, Platz { $number } zu verkaufen, ohne von { $new } zu wissen, der ihn auch verkaufte.
headline-rivals-job = { $old } beschloss, Job { $number } zu starten, ohne von { $new } zu wissen, der ihn auch startete.
headline-rivals-offset = { $old } beschloss, Offset { $number } zu schreiben, ohne von { $new } zu wissen, der ihn auch schrieb.
headline-rivals-equal = { $old } und { $new } handelten beide als Leader.
headline-matching-votes = { $node } hat { $count } der { $needed } Stimmen gesehen, die denselben Server nennen müssen.
headline-damage-unchecked = Der Store prüft nicht, wer Leader ist.
headline-damage-without-quorum = { $node } kann im Log des Clusters nichts committen, aber weiter in den Store schreiben. Der prüft nicht, wer Leader ist.
headline-fenced-seat = Fencing hat den Doppelverkauf verhindert
headline-fenced-job = Fencing hat den doppelten Job verhindert
headline-fenced-offset = Fencing hat den zweiten Record verhindert
headline-fenced-write = Fencing hat den alten Leader gestoppt
headline-seat-was-sold = { $node } hatte Platz { $number } schon verkauft.
headline-seat-was-free = Platz { $number } war noch frei, aber { $node } durfte ihn nicht mehr verkaufen.
headline-token-is-term = Jeder Schreibvorgang trägt ein Token: { $term_word } des Leaders.
headline-token-grows = Jeder neue Leader schreibt mit einem höheren Token.
headline-token-from-store = Der Store vergibt die Tokens, also kann nur der Leader schreiben, der zuletzt gefragt hat.
headline-token-registered = { $node } hat Token { $token } schon angemeldet, also darf jetzt nur { $node } schreiben.
headline-failover = Der Failover dauerte { $time }.
headline-leaderless-gap = { $time } lang führte kein Knoten.
headline-stepped-down = { $node } ist zurückgetreten: { $reason }.
headline-steps-down = { $node } tritt zurück: { $reason }.
headline-cause-higher-term = er erfuhr durch { $from } von { $term }
headline-cause-message = er erhielt { $message } von { $from }
headline-cause-lost-quorum = er verlor sein Quorum und hatte nur { $heard } von { $quorum } nötigen Knoten
headline-cause-fenced = der Store lehnte sein Token ab
headline-cause-removed = er verlor sein Stimmrecht
headline-cause-ordered = ein Operator hat es angeordnet
headline-cause-replaced = der Controller hatte { $leader } ernannt
headline-cause-dismissed = der Controller hatte die Partition offline genommen
headline-cause-unstated = der Algorithmus nannte keinen Grund
headline-motive-started = { $node } hatte beim Start eine Wahl begonnen.
headline-motive-ordered = Ein Operator hatte { $node } eine Wahl beginnen lassen.
headline-motive-prompted = { $from } hatte { $node } zu einer Wahl veranlasst.
headline-motive-cut = { $node } hatte einen Timeout, weil die Verbindung von { $leader } getrennt war.
headline-motive-silence = { $node } hatte vergeblich auf { $leader } gewartet.
headline-motive-timeout = { $node } hatte bis zum Timeout von keinem Leader gehört.
headline-restarted = { $node } wurde neu gestartet.
headline-the-store = dem Store
headline-link-cut = Die Verbindung zwischen { $a } und { $b } ist getrennt.
headline-links-cut = Die Verbindungen { $links } sind getrennt.
headline-many-links-cut = { $count } Verbindungen sind getrennt.
headline-direction = von { $from } zu { $to }
headline-link-cut-one-way = Die Verbindung von { $from } zu { $to } ist nur in dieser Richtung getrennt.
headline-many-links-cut-one-way = { $count } Verbindungen sind nur in einer Richtung getrennt.
headline-service-stopped =
    { $count ->
        [one] Kein Knoten kann übernehmen, solange { $servers } nicht läuft.
       *[other] Kein Knoten kann übernehmen, solange { $servers } nicht laufen.
    }
headline-service-unreachable =
    { $count ->
        [one] { $nodes } erreicht den Dienst nicht.
       *[other] { $nodes } erreichen den Dienst nicht.
    }
headline-followers-unreached =
    { $count ->
        [one] { $nodes } hört nichts mehr vom Leader, daher droht ein Timeout.
       *[other] { $nodes } hören nichts mehr vom Leader, daher droht ein Timeout.
    }
headline-followers-cut-off =
    { $count ->
        [one] { $nodes } folgt dem Leader noch, ist aber von ihm getrennt.
       *[other] { $nodes } folgen dem Leader noch, sind aber von ihm getrennt.
    }
headline-store-rejected = Der Store hat den Schreibvorgang von { $node } abgelehnt: Token { $comparison }.
headline-store-rejected-earlier =
    { $count ->
        [one] Der Store hat einen veralteten Schreibzugriff abgelehnt.
       *[other] Der Store hat { $count } veraltete Schreibzugriffe abgelehnt.
    }
headline-leader-paused = Der Leader pausiert, ohne es zu merken. { $next }
headline-no-followers = Der Leader hat keine Follower.
headline-followers =
    { $count ->
        [one] { $nodes } folgt dem Leader.
       *[other] Die Follower sind { $nodes }.
    }
headline-late-write = Ein Schreibvorgang des alten Leaders { $node } ist unterwegs zum Store.
headline-not-running =
    { $names } { $count ->
        [one] läuft
       *[other] laufen
    } nicht.
headline-not-following = Noch ohne diesen Leader: { $nodes }.
headline-uninformed =
    { $count ->
        [one] { $nodes } weiß noch nichts vom neuen Leader.
       *[other] { $nodes } wissen noch nichts vom neuen Leader.
    }
headline-isolated-candidate = { $node } hat{ $in_term } eine Wahl gestartet, erreicht aber kein Quorum.
headline-leader-unreachable =
    { $all_vote ->
        [true] Kein Knoten hört von { $leader }
       *[false] Kein Stimmberechtigter hört von { $leader }
    }
headline-leader-receives-nothing = { $leader } hört keinen Stimmberechtigten
headline-leader-lacks-quorum =
    { $inbound ->
        [true] Der Leader hört { $count } von { $total } { $members }, sich selbst eingeschlossen. Das Quorum ist { $quorum }, also kann er nichts committen.
       *[false] Der Leader erreicht { $count } von { $total } { $members }, sich selbst eingeschlossen. Das Quorum ist { $quorum }, also kann er nichts committen.
    }
headline-nodes = Knoten
headline-voters = stimmberechtigten Knoten
headline-no-quorum = Kein Quorum
headline-too-few-up =
    { $up ->
        [one] Nur { $up } von { $total } { $members } läuft. Für eine Wahl sind { $quorum } nötig.
       *[other] Nur { $up } von { $total } { $members } laufen. Für eine Wahl sind { $quorum } nötig.
    }
headline-too-few-connected = Kein Knoten erreicht mehr als { $count } von { $total } { $members }, sich selbst eingeschlossen. Für eine Wahl sind { $quorum } nötig.
headline-regions-down =
    { $count ->
        [one] { $regions } ist ausgefallen.
       *[other] { $regions } sind ausgefallen.
    }
headline-regions-cut-off =
    { $count ->
        [one] { $regions } ist abgeschnitten.
       *[other] { $regions } sind abgeschnitten.
    }
headline-quorum-remains = Ein Quorum bleibt: { $count } von { $total } Stimmen.
headline-write-latency = Die Schreiblatenz beträgt jetzt { $time }.
headline-quorum-lost = Es bleibt kein Quorum.
headline-service-majority =
    { $remains ->
        [true] Der Dienst behält seine Mehrheit: { $count } von { $total } Mitgliedern.
       *[false] Der Dienst hat seine Mehrheit verloren ({ $count } von { $total } Mitgliedern), deshalb ist kein Failover möglich.
    }
names-store-phrases = der Store|den Store|dem Store
names-service-phrases = der Dienst|den Dienst|dem Dienst|der Lease-Dienst|den Lease-Dienst|dem Lease-Dienst|der Lease-Dienst (S1)|den Lease-Dienst (S1)|der Controller|den Controller|dem Controller|der Controller (S1)|den Controller (S1)
headline-leader-crashed =
    { $database ->
        [true] Primary
       *[false] Leader
    } { $leader } ist abgestürzt
headline-crash-undetected = Die anderen Knoten haben es noch nicht bemerkt. { $next }
headline-no-leader =
    { $database ->
        [true] Kein Primary
       *[false] Kein Leader
    }
headline-no-leader-yet = { $count } Knoten, noch kein Leader
headline-no-timers = Kein Knoten handelt als Leader.
headline-scripted-timeout = Das Szenario löst bei einem Knoten einen Timeout aus.
headline-election = Wahl
headline-election-in-term = Wahl{ $in_term }
headline-pre-vote = { $node } startet eine PreVote-Runde
headline-candidates =
    { $count ->
        [one] { $nodes } ist Kandidat.
       *[other] { $nodes } sind Kandidaten.
    }
headline-vote-count = { $node } hat { $count } von { $needed } nötigen { $unit }.
headline-asking = { $node } bittet um { $unit }
headline-votes-to-lead = { $node } hat { $count } von { $needed } nötigen { $unit }, um{ $in_term } Leader zu werden.
headline-refused = { $voter } verweigerte { $node } die Stimme: { $reason }.
headline-refused-for-log =
    { $count ->
        [one] Sein Log ist aktueller.
       *[other] Ihre Logs sind aktueller.
    }
headline-pre-vote-pending = { $node } bittet nach einem Timeout um Pre-Votes.
headline-election-lost = { $node } hat die Wahl verloren
headline-election-lost-details = { $refusals } { $node } kann keine { $needed } { $unit } mehr bekommen.
headline-joint-vote-count = { $node } hat { $counts }.
headline-reply-in-flight =
    { $count ->
        [one] Die Antwort von { $nodes } ist unterwegs.
       *[other] Die Antworten von { $nodes } sind unterwegs.
    }
headline-split-vote = Split Vote{ $in_term }
headline-split-vote-tied =
    { $count ->
        [one] { $nodes } haben je { $count } Stimme
       *[other] { $nodes } haben je { $count } Stimmen
    }
headline-split-vote-share =
    { $count ->
        [one] { $node } hat { $count } Stimme
       *[other] { $node } hat { $count } Stimmen
    }
headline-split-vote-details = { $counts }. Kein Kandidat kommt auf { $needed }, also startet der nächste Timeout eine neue Wahl.

## Headline: membership, disabled rules and reads

headline-joint-votes = { $old } von { $old_needed } Stimmen in der alten Konfiguration und { $new } von { $new_needed } in der neuen
headline-joint-consensus = Joint Consensus verlangt { $old_quorum } aus { $old_nodes } sowie { $new_quorum } aus { $new_nodes }.
headline-non-voting =
    { $count ->
        [one] { $nodes } hat kein Stimmrecht.
       *[other] { $nodes } haben kein Stimmrecht.
    }
headline-non-members =
    { $count ->
        [one] { $nodes } gehört nicht zum Cluster.
       *[other] { $nodes } gehören nicht zum Cluster.
    }
headline-installing-snapshot =
    { $count ->
        [one] { $nodes } installiert einen Snapshot.
       *[other] { $nodes } installieren einen Snapshot.
    }
headline-rule-was-disabled = Früher in diesem Lauf war eine Regel deaktiviert.
headline-rule-disabled = Eine Regel ist deaktiviert. { $effect }
headline-rules-disabled = { $count } Regeln sind deaktiviert.
headline-read-returned = Ein Lesezugriff auf { $node } lieferte { $value }.
headline-read-rejected = { $node } hat einen Lesezugriff abgelehnt: { $reason }.

## Stale reads

read-no-value = keinen Wert
read-stale-after-write = Ein Lesezugriff auf { $node } lieferte bei { $time } { $value }, obwohl das Schreiben von { $other } schon bei { $other_time } bestätigt war.
read-stale-after-read = Ein Lesezugriff auf { $node } lieferte bei { $time } { $value }, obwohl ein anderer schon bei { $other_time } { $other } geliefert hatte.
read-not-linearizable = Ein Lesezugriff auf { $node } lieferte bei { $time } { $value }. Das ist nicht linearisierbar: Keine Reihenfolge der Schreibvorgänge erklärt dieses Ergebnis und die früheren zugleich.

## Badges, announcements and notices

panel-badge-split-brain = Split Brain
panel-badge-corruption = Daten beschädigt
panel-badge-violation = Sicherheitsverletzung
panel-why = Warum?
# $in_term is empty or a phrase such as " in term 3" or " with lease 3".
announce-leader = { $node } ist Leader{ $in_term }.
announce-election = { $node } startet{ $in_term } eine Wahl.
announce-ballot = { $node } sendet Prepare{ $in_term }.
announce-paused = Angehalten bei { $ms } ms.
announce-warning = Warnung: { $title }. { $detail }
announce-held = Angehalten. { $title }. { $detail }
notice-load-failed = Ein Teil der App konnte nicht geladen werden. Prüfe deine Verbindung. Wenn sie funktioniert, lade die Seite neu, um die neueste Version zu erhalten.
notice-reload = Neu laden
notice-retry = Erneut versuchen
panel-badge-data-loss = Daten verloren

## The leader's standing, and a cluster at rest

headline-replaced = { $node } wurde abgelöst
headline-suspended = Die Session von { $node } ist gefährdet (Jeopardy)
headline-paused =
    { $database ->
        [true] Primary
       *[false] Leader
    } { $node } ist pausiert
headline-cannot-commit =
    { $database ->
        [true] Primary
       *[false] Leader
    } { $node } kann nicht committen
headline-without-service =
    { $database ->
        [true] Primary
       *[false] Leader
    } { $node } erreicht den Dienst nicht
headline-leader-cut-off = Leader { $node } hat Follower verloren
headline-primary = { $node } ist der Primary
headline-synchronizing = Die Logs werden abgeglichen
headline-healthy = Alle Knoten laufen und sind verbunden.
headline-challenged = { $node } hat eine Wahl begonnen, obwohl { $leader } noch läuft.
headline-cut-off =
    { $nodes } { $count ->
        [one] erreicht
       *[other] erreichen
    } { $has_service ->
        [true] den Dienst
       *[false] den Leader
    } nicht.
headline-commits-wait = Commits warten, bis Patroni den synchronen Standby { $node } ersetzt oder austrägt.
headline-standby = Nur der synchrone Standby { $node } kann übernehmen.
headline-no-standby = Es gibt gerade keinen synchronen Standby, also ist kein Failover möglich.
