## Headline

headline-violation = { $property } verletzt
headline-violation-no-details = Diese Sicherheitseigenschaft gilt nicht mehr.
headline-acknowledged-writes-lost =
    { $count ->
        [one] Ein bestätigter Schreibvorgang ging verloren.
       *[other] { $count } bestätigte Schreibvorgänge gingen verloren.
    }
headline-all-down = Alle Knoten sind ausgefallen
headline-multiple-leaders = { $count } Leader: { $leaders }
headline-damage-seat = Platz { $number } wurde doppelt verkauft
headline-damage-job = Job { $number } lief doppelt
headline-damage-payment = Zahlung { $number } wurde doppelt gebucht
headline-rivals-payment = { $old } buchte Zahlung { $number }, ohne von { $new } zu wissen, der sie ebenfalls buchte.
headline-damage-offset = Offset { $number } wurde doppelt geschrieben
headline-damage-stale-write = { $node } hat als alter Leader geschrieben
headline-rivals-seat = { $old } beschloss, Platz { $number } zu verkaufen, ohne von { $new } zu wissen, der ihn auch verkaufte.
headline-rivals-job = { $old } beschloss, Job { $number } zu starten, ohne von { $new } zu wissen, der ihn auch startete.
headline-rivals-offset = { $old } beschloss, Offset { $number } zu schreiben, ohne von { $new } zu wissen, der ihn auch schrieb.
headline-damage-unchecked = Der Store prüft nicht, wer Leader ist.
headline-damage-no-token = Der Schreibzugriff trug kein Fencing-Token.
headline-fenced-seat = Fencing hat den Doppelverkauf verhindert
headline-fenced-job = Fencing hat den doppelten Job verhindert
headline-fenced-offset = Fencing hat den zweiten Record verhindert
headline-fenced-write = Fencing hat den alten Leader gestoppt
headline-token-is-term = Jeder Schreibvorgang trägt ein Token: { $term_word } des Leaders.
headline-token-grows = Jeder neue Leader schreibt mit einem höheren Token.
headline-token-from-store = Der Store vergibt die Tokens, also blockieren sich rivalisierende Leader abwechselnd.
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
headline-the-store = dem Store
headline-link-cut = Die Verbindung zwischen { $a } und { $b } ist getrennt.
headline-many-links-cut = { $count } Verbindungen sind getrennt.
headline-link-cut-one-way =
    Die Verbindung von { $from } zu { $to } ist { $tcp ->
        [true] getrennt, sodass TCP in beiden Richtungen stockt.
       *[false] nur in dieser Richtung getrennt.
    }
headline-links-backing-off =
    { $count ->
        [one] Die Verbindung zwischen { $a } und { $b } steht
       *[other] { $count } Verbindungen stehen
    } wieder, aber TCP hat noch nicht erneut gesendet.
headline-awaiting-tcp = Warten, bis TCP erneut sendet
headline-store-rejected = Der Store hat den Schreibvorgang von { $node } abgelehnt: Token { $comparison }.
headline-followers =
    { $count ->
        [one] { $nodes } folgt dem Leader.
       *[other] Die Follower sind { $nodes }.
    }
headline-not-running =
    { $names } { $count ->
        [one] läuft
       *[other] laufen
    } nicht.
headline-agent-of = der Agent auf { $node }
headline-isolated-candidate = { $node } hat{ $in_term } eine Wahl gestartet, erreicht aber kein Quorum.
headline-no-quorum = Kein Quorum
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
names-client = Client
names-service-phrases = der Dienst|den Dienst|dem Dienst|der Lease-Dienst|den Lease-Dienst|dem Lease-Dienst|der Lease-Dienst (S1)|den Lease-Dienst (S1)|der Controller|den Controller|dem Controller|der Controller (S1)|den Controller (S1)
headline-leader-crashed =
    { $database ->
        [true] Primary
       *[false] Leader
    } { $leader } ist abgestürzt
headline-no-leader =
    { $database ->
        [true] Kein Primary
       *[false] Kein Leader
    }
headline-no-leader-yet = { $count } Knoten, noch kein Leader
headline-no-timers = Kein Knoten handelt als Leader.
headline-scripted-timeout = Das Szenario löst bei einem Knoten einen Timeout aus.
headline-election = Wahl
headline-pre-vote = { $node } startet eine PreVote-Runde
headline-asking = { $node } bittet um { $unit }
headline-votes-to-lead = { $node } hat { $count } von { $needed } nötigen { $unit }, um{ $in_term } Leader zu werden.
headline-refused = { $voter } verweigerte { $node } die Stimme: { $reason }.
headline-cannot-win = { $node } kann diese Wahl nicht gewinnen
headline-without-quorum = Kein Quorum für { $nodes }
headline-awaiting = Warten auf { $node }
headline-joint-vote-count = { $node } hat { $counts }.
headline-split-vote = Split Vote{ $in_term }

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
announce-ballot = { $node } sendet Prepare{ $in_term }.
announce-paused = Angehalten bei { $ms } ms.
announce-warning = Warnung: { $title }. { $detail }
announce-held = Angehalten. { $title }. { $detail }
notice-load-failed = Ein Teil der App konnte nicht geladen werden. Prüfe deine Verbindung. Wenn sie funktioniert, lade die Seite neu, um die neueste Version zu erhalten.
notice-reload = Neu laden
notice-retry = Erneut versuchen
panel-badge-data-loss = Daten verloren

## The leader's standing, and a cluster at rest

headline-replaced = { $node } hat die Führung verloren
headline-demoting = { $node } wird herabgestuft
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
    } { $node } erreicht { $service } nicht
headline-leader-cut-off = Leader { $node } hat Follower verloren
headline-primary = { $node } ist der Primary
headline-synchronizing = { $node } sammelt seine Follower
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
headline-commits-wait =
    { $strict ->
        [true] Commits warten, bis ein anderes Replikat den synchronen Standby { $node } ersetzt.
       *[false] Commits warten, bis Patroni den synchronen Standby { $node } ersetzt oder austrägt.
    }
headline-standby = Nur der synchrone Standby { $node } kann übernehmen.
headline-no-standby = Gerade ist kein synchroner Standby eingetragen, also ist kein Failover möglich.

## Whether a write could commit

writes-status =
    { $can_commit ->
        [true] Commits sind möglich
       *[false] Commits sind blockiert
    }: { $margin }.
writes-status-one-side = Ein Commit gelingt nur bei { $leader }: { $margin }.
writes-status-unreachable = { $leader } könnte committen, ist aber von der App getrennt.
writes-status-rivals = Mehr als ein Leader bestätigt Writes: { $nodes }.
writes-status-slow = Commits sind möglich, warten aber auf eine gestörte Platte oder Verbindung bei { $nodes }.
writes-margin-leaderless =
    { $database ->
        [true] kein Knoten arbeitet als Primary
       *[false] kein Knoten arbeitet als Leader
    }
writes-margin-new-leader = { $leader } hat seine Follower noch nicht erreicht
writes-margin-group = höchstens { $has } von { $total } Stimmberechtigten erreichen einander, eine Mehrheit sind { $needs }
writes-margin-majority =
    { $past ->
        [true] { $leader } hatte { $has } von { $total } Stimmberechtigten und brauchte { $needs }
       *[false] { $leader } hat { $has } von { $total } Stimmberechtigten und braucht { $needs }
    }
writes-margin-handover =
    { $past ->
        [true] { $leader } übergab an { $node }
       *[false] { $leader } übergibt an { $node }
    }
writes-margin-replica =
    { $past ->
        [true] { $leader } wartete auf { $nodes } in der ISR
       *[false] { $leader } wartet auf { $nodes } in der ISR
    }
writes-margin-isr =
    { $has ->
        [one] ein Replikat ist in der ISR
        [2] jeder Write braucht beide Replikate der ISR
       *[other] jeder Write braucht alle { $has } Replikate der ISR
    }, das Minimum ist { $needs }
writes-margin-short-isr =
    die ISR { $past ->
        [true] hatte
       *[false] hat
    } { $has ->
        [one] ein Replikat
       *[other] { $has } Replikate
    }, weniger als das Minimum von { $needs }
writes-margin-no-standby =
    { $past ->
        [true] { $leader } wartete auf seinen Standby { $nodes }
       *[false] { $leader } wartet auf seinen Standby { $nodes }
    }
writes-margin-no-replica =
    { $past ->
        [true] { $leader } hatte kein Replikat mehr
       *[false] { $leader } hat kein Replikat mehr
    }
writes-margin-standby = der synchrone Standby { $nodes } ist verbunden
writes-margin-alone = { $leader } bestätigt sie, ohne auf ein Replikat zu warten
