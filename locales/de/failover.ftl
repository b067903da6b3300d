## A failover is told in rows, each with a title and at most two short sentences

# $service is "queue" (ZooKeeper), "partition" (Kafka), "lock" (a lease), "database" (Patroni) or "none".
failover-service =
    { $service ->
        [queue] ZooKeeper
        [partition] der Controller
        [lock] der Lease-Dienst
       *[other] der Dienst
    }
failover-service-object =
    { $service ->
        [queue] ZooKeeper
        [partition] den Controller
        [lock] den Lease-Dienst
       *[other] den Dienst
    }
failover-store-object = den Store
failover-details = Details
failover-at-once = sofort
failover-after = nach { $time }
failover-after-origin = { $time } nach { $origin }
failover-right-after = direkt nach { $origin }
failover-origin-fault = dem Fehler
failover-origin-failover = dem vorigen Failover
failover-origin-takeover = der Übernahme durch { $node }
failover-origin-wait = Beginn der Wartezeit ({ $node })
failover-origin-reunion = dem Kontakt der Leader
failover-origin-detection = der Erkennung ({ $node })
failover-origin-start = dem Beginn des Failovers
failover-origin-action =
    { $id ->
        [crash] dem Absturz
        [power_off] dem Stromausfall
        [pause] dem Anhalten
        [isolate] der Isolierung
        [partition] der Partition
        [cut] der Trennung
        [link] der Änderung der Verbindung
        [drop] dem Verwerfen
        [heal] der Reparatur
        [mend] der Reparatur
        [rejoin] der Reparatur
        [restart] dem Neustart
       *[other] der Aktion bei { $time } ms
    }
failover-origin-last =
    { $id ->
        [crash] dem letzten Absturz
        [power_off] dem letzten Stromausfall
        [pause] dem letzten Anhalten
        [isolate] der letzten Isolierung
        [cut] der letzten Trennung
       *[other] der letzten dieser Aktionen
    }
# $after is one of the three phrases above.
failover-outcome = { $node } übernahm { $after }
failover-outcome-first = { $node } stand { $after } als Leader fest
failover-outcome-again = { $node } führt { $after } wieder
failover-outcome-reunited = { $node } setzte sich { $after } durch

## What broke

# $did is a list of actions, such as "crashed N2 and paused N3".
failover-faults =
    { $by_user ->
        [true] { $is_first ->
            [true] Du hast { $did }
           *[false] und du hast { $did }
        }
       *[false] Das Szenario hat { $did }
    }
failover-many-faults = { $count } Fehler ausgelöst
failover-the-leader =
    { $service ->
        [database] Primary { $node }
       *[other] Leader { $node }
    }
failover-dropped-messages = { $count } Nachrichten verworfen
failover-cut-links = { $count } Verbindungen getrennt
failover-split-network = das Netzwerk in { $count } Gruppen geteilt
failover-cut-off = { $nodes } abgeschnitten
failover-cut-from-service = { $node } von { $service } getrennt
failover-started = Der Cluster startete
failover-random-pause = { $node } stand eine Weile still
failover-packet-loss = Das Netzwerk verlor Pakete
failover-false-alarm = Der Timeout war zu kurz
failover-lost-place = { $leader } verlor die Führung
failover-problem-startup = Er hatte noch keinen Leader.
failover-problem-stopped =
    { $service ->
        [lock] { $leader } erneuerte seine Lease nicht mehr.
        [database] { $leader } erneuerte den Leader-Key nicht mehr.
       *[other] Die Heartbeats von { $leader } blieben aus.
    }
failover-problem-paused =
    { $service ->
        [lock] Pausiert konnte { $leader } seine Lease nicht erneuern.
        [database] Pausiert konnte { $leader } den Leader-Key nicht erneuern.
       *[other] Pausiert konnte { $leader } keine Heartbeats senden.
    }
failover-problem-frozen = Der Agent konnte weder die Führung erneuern noch die Arbeit des Knotens stoppen.
failover-problem-no-quorum = { $leader } blieben { $reached } von { $total } Stimmberechtigten, zu wenige für neue Commits.
failover-problem-cut-off = Die Heartbeats von { $leader } konnten { $nodes } nicht mehr erreichen.
failover-problem-no-service =
    { $service ->
        [queue] { $leader } konnte ZooKeeper nicht mehr erreichen.
        [partition] { $leader } konnte den Controller nicht mehr erreichen.
        [database] { $leader } konnte den Leader-Key nicht mehr erneuern.
       *[lock] { $leader } konnte seine Lease nicht mehr erneuern.
    }
failover-problem-rival =
    { $is_repair ->
        [true] Die Leader { $leader } und { $rival } kamen in Kontakt.
       *[false] Die Leader { $leader } und { $rival } waren getrennt, bis eine Nachricht durchkam.
    }
failover-problem-former-rival = { $rival } führte nicht mehr, aber seine alten Nachrichten erreichten { $leader } noch.
failover-problem-handover =
    { $has_successor ->
        [true] Es war eine geplante Übergabe.
       *[false] Kein Nachfolger stand fest.
    }
failover-problem-reconfigured = Die neue Mitgliedschaft unterbrach die Führung von { $leader }.
failover-problem-forced = { $leader } lief noch, aber das löste eine Wahl aus.
failover-problem-joined = { $leader } lief noch, aber { $node } wollte gleich nach dem Start führen.
failover-problem-returned = { $node } hatte inzwischen einen Timeout und forderte { $leader } nach der Rückkehr heraus.
failover-problem-unheard =
    { $has_closed ->
        [true] { $node } verlor die Verbindung zu { $leader }
       *[false] { $node } hörte nicht rechtzeitig von { $leader }
    }
failover-problem-unanswered =
    { $service ->
        [queue] { $leader } verlor den Kontakt zu ZooKeeper
       *[other] { $leader } bekam nicht rechtzeitig Antwort
    }
failover-problem-not-preferred = { $leader } lief noch, war aber nicht der bevorzugte Leader.
failover-problem-unknown = { $leader } lief zu dieser Zeit und war verbunden.
failover-problem-outdated = { $node } reagierte auf eine alte Nachricht, die aufgehalten worden war.
failover-problem-unannounced = { $node } erhielt das Ergebnis der letzten Wahl nicht rechtzeitig
failover-problem-removed = { $node } erfuhr nie von seiner Entfernung und lief ohne Heartbeats in einen Timeout.
failover-problem-skipped = Die Wahl von { $leader } war ohne { $node } zu Ende gegangen
failover-meanwhile =
    Das war { $time } nach Beginn des { $is_first ->
        [true] Laufs
       *[false] Failovers
    }.
failover-later = { $time } später
failover-gave-up =
    { $service ->
        [database] { $problem }, und er begann { $after }, sich selbst herabzustufen.
       *[other] { $problem }, und er trat { $after } von selbst zurück.
    }
# $why is one of the silences below.
failover-because = { $clause }, denn { $why }.
failover-silence-cut = eine Verbindung war getrennt
failover-silence-stopped = { $node } lief nicht
failover-silence-lost =
    { $count ->
        [one] eine Nachricht ging verloren
       *[other] { $count } Nachrichten gingen verloren
    }
failover-silence-retransmitted = verlorene Pakete mussten neu gesendet werden
failover-silence-late = die nächste Nachricht kam zu spät
failover-silence-delayed = das Netzwerk verzögerte die Nachrichten
failover-silence-disk = { $node } wartete auf seine Festplatte
failover-silence-clock = die Uhr von { $node } ging falsch

## Who noticed

failover-noticed = { $node } bemerkte es { $after }
failover-stopped-leading = { $node } gab die Führung { $after } ab
failover-waited = Timeout bei { $node } nach { $time } Wartezeit
failover-went-first = { $node } begann nach { $time }
failover-gave-way = { $node } gab { $after } auf
failover-timed-out = Timeout bei { $node } { $after }
failover-timed-out-earlier = Timeout bei { $node } schon bei { $time } ms
failover-reacted = { $node } reagierte zuerst
failover-continued = Eine Wahl lief bereits
failover-acted = { $node } wartete auf keinen Timeout
failover-reached-service = { $node } erreichte den Dienst { $after }
failover-ordered = { $node } machte den Anfang
failover-ordered-together = { $count } Knoten begannen gleichzeitig
failover-others-timed-out =
    Auch { $nodes } { $count ->
        [one] begann nach einem Timeout eine eigene Wahl
       *[other] begannen nach einem Timeout eigene Wahlen
    }.
failover-means-shortest = Sein zufälliger Timeout war der kürzeste.
failover-timeout-length =
    { $service ->
        [lock] Die Lease
        [database] Der Leader-Key
       *[other] Die Session
    } gilt { $timeout }.
failover-means-first-timeout = Sein Timer lief ab, während er keinen Leader hatte.
failover-means-timeout =
    { $has_connection ->
        [true] Die Verbindung blieb offen, aber still, bis sein Timer ablief.
       *[false] Sein Timer lief ab, bevor ein weiterer Heartbeat ankam.
    }
failover-means-connection = Seine Verbindung zu { $peer } brach ab, also brauchte er keinen Timeout.
failover-means-message = Nach einer Nachricht von { $peer } gab er den alten Leader auf.
failover-means-yielded = Er erfuhr, dass auch { $rival } die Führung beansprucht.
failover-means-challenged = Er erfuhr, dass { $rival } mit niedrigerer ID führt, und startete eine Wahl.
failover-means-started = Er beginnt gleich nach dem Start eine Wahl.
failover-means-ordered = Dafür musste kein Timeout ablaufen.
failover-means-stepped-down = Er trat zurück: { $reason }.
failover-means-expired =
    { $service ->
        [database] Der Leader-Key lief ab.
        [lock] Die Lease lief ab.
        [queue] Die Session von { $leader } lief ab, und die nächste Prüfung löschte den Znode.
       *[partition] Die Session von { $leader } lief ab.
    }
failover-means-old-session =
    { $service ->
        [queue] { $leader } war neu gestartet, aber sein alter Znode blieb vorn, bis die alte Session ablief.
       *[other] { $leader } war neu gestartet, aber erst musste seine alte Session ablaufen.
    }
failover-means-lapsed = { $node } zählte die Lease auf seiner eigenen Uhr herunter und wartete dann auf seine nächste Abfrage.
failover-countdown =
    { $service ->
        [lock] Die letzte Änderung der Lease
        [database] Die letzte Erneuerung
        [none] Das letzte Lebenszeichen des Leaders
       *[other] Der letzte Heartbeat
    } erreichte { $node } { $time } { $is_earlier ->
        [true] vor
       *[false] nach
    } { $origin }.
failover-countdown-session =
    Die Session wurde zuletzt { $time } { $is_earlier ->
        [true] vor
       *[false] nach
    } { $origin } verlängert.
failover-already-looking = { $node } suchte schon einen neuen Leader
failover-missed-earlier = { $node } hatte schon vorher Nachrichten von { $leader } verpasst
failover-countdown-skewed =
    der Countdown endete { $is_fast ->
        [true] zu früh
       *[false] zu spät
    }
failover-countdown-restarted = die Frist begann nach { $time } neu
failover-means-vacant =
    { $service ->
        [queue] Der Znode von { $leader } wurde gelöscht, also musste keine Session ablaufen.
        [database] Er fand den Leader-Key frei vor.
       *[other] Er fand die Lease frei vor.
    }
failover-means-own-lease = Er sah, dass der Eintrag noch ihn nannte.
failover-means-rebalance = Er prüft regelmäßig, ob der bevorzugte Leader führt.
failover-means-electing = Sie hatte vor dem Verlust des Leaders begonnen.
failover-awaits-heartbeat = Mit ihren nächsten Nachrichten erfahren die Leader voneinander.
failover-awaits-expiry =
    { $service ->
        [lock] Erst muss die Lease von { $leader } ({ $timeout }) enden.
        [database] Erst muss der Leader-Key von { $leader } ({ $timeout }) frei werden.
        [queue] Erst muss die Session von { $leader } enden: { $timeout }, aufgerundet auf die nächste Prüfung.
       *[other] Erst muss die Session von { $leader } ({ $timeout }) enden.
    }
failover-awaits-lapse = Jeder Standby zählt { $timeout } ab der letzten Erneuerung, die er gesehen hat, und handelt bei seiner nächsten Abfrage.
failover-awaits-silence = Die letzten Heartbeats von { $leader } können die Follower noch erreichen.

## What failed, and what is missing

failover-attempts-failed = { $count } Versuche scheiterten
failover-failed-to-win = { $node } scheiterte in { $term }
failover-lost-turn =
    { $node } { $service ->
        [queue] war als Nächster an der Reihe
       *[other] wurde bestimmt
    }, verlor diese Chance aber
failover-led-briefly = Der Sieg von { $node } hielt nicht
failover-election-restarted = Die Wahl musste neu beginnen
failover-blocked = { $time } lang war keine Übernahme möglich
failover-blocked-until =
    { $time } lang war keine Übernahme möglich, { $is_prompt ->
        [true] bis
       *[false] bis kurz nachdem
    } { $by_user ->
        [true] du { $did } hast
       *[false] das Szenario { $did } hat
    }
failover-blocked-and-failed =
    { $count ->
        [0] { $blocked }
        [one] { $blocked }, und ein Versuch scheiterte
       *[other] { $blocked }, und { $count } Versuche scheiterten
    }
failover-stalled = Vorerst kann kein Knoten übernehmen
# $clause is a defeat or an obstacle. Without faults, it is a sentence of its own.
failover-result-of = { $faults }, und { $clause }.
failover-lost-messages =
    { $kind ->
        [messages] Wahlnachrichten für { $nodes }
        [promises] { $count ->
            [one] das Promise von { $nodes }
           *[other] die Promises von { $nodes }
        }
       *[votes] { $count ->
            [one] die Stimme von { $nodes }
           *[other] die Stimmen von { $nodes }
        }
    }
failover-defeat-lost =
    { $by ->
        [user] Du hast { $what } verworfen
        [script] Das Szenario hat { $what } verworfen
       *[network] Das Netzwerk verlor { $what }
    }, also { $needed ->
        [0] lief der Timeout von { $node } ab
       *[other] kam { $node } nicht auf { $needed } { $unit }
    }.
failover-defeat-unavailable =
    { $service ->
        [none] { $node } konnte seine Wahl nicht beenden
        [lock] auch die Lease von { $node } musste ablaufen
        [partition] { $node } blieb{ $in_term } ernannt, bis auch seine Session ablief
        [database] auch der Key von { $node } musste ablaufen
       *[other] auch die Session des nächsten Knotens { $node } musste ablaufen
    }
failover-defeat-old-session = Die Session von { $node } aus der Zeit vor dem Neustart war als nächste dran und musste auch ablaufen.
failover-defeat-stale-log =
    von { $voters } kam eine Absage, weil das Log von { $node } { $lag ->
        [term] in einem älteren Term endet
        [length] kürzer ist
       *[both] weniger aktuell ist
    }
failover-defeat-outvoted = für { $nodes } reichte es{ $in_term } nicht, weil zu viele Stimmen an Rivalen gingen
failover-defeat-split = { $rivals } teilten sich{ $in_term } die Stimmen, sodass niemand { $needed } bekam
failover-defeat-preempted = { $node } wurde überholt ({ $term_word } zu niedrig)
failover-defeat-all-preempted = { $nodes } wurden überholt ({ $term_word } zu niedrig)
failover-defeat-refused =
    { $node } fragte an, aber { $voters } { $count ->
        [one] lehnte ab
       *[other] lehnten jeweils ab
    }: { $reason }
failover-defeat-unfinished = { $node } gab die unentschiedene Wahl auf
failover-defeat-unseated =
    { $has_rival ->
        [true] { $node } gewann, wurde aber von einem Rivalen verdrängt ({ $term_word } zu niedrig)
       *[false] { $node } gewann, verlor aber die Führung, bevor sich der Cluster stabilisiert hatte
    }
failover-defeat-no-quorum =
    { $nodes } { $count ->
        [one] war
       *[other] waren je
    } nur mit { $reached } der { $needed } nötigen Stimmberechtigten verbunden
failover-obstacle-none-running =
    kein Knoten { $past ->
        [true] lief
       *[false] läuft
    }
failover-obstacle-no-quorum =
    die größte verbundene Gruppe { $past ->
        [true] hatte
       *[false] hat
    } { $reached } von { $total } Stimmen, ein Leader braucht aber { $needed }
failover-obstacle-no-valid-quorum =
    kein Knoten { $past ->
        [true] erreichte
       *[false] erreicht
    } die Stimmberechtigten, die seine Mitgliedschaft verlangt
failover-obstacle-service-down =
    { $members ->
        [1] jede Übernahme { $past ->
            [true] musste warten, bis { $service } wieder lief
           *[false] muss warten, bis { $service } wieder läuft
        }
       *[other] { $service } { $past ->
            [true] hatte
           *[false] hat
        } keine Mehrheit seiner { $members } Mitglieder
    }
failover-obstacle-service-unreachable =
    { $service } { $past ->
        [true] war
       *[false] ist
    } für keinen laufenden Knoten erreichbar
failover-obstacle-favorite =
    die Server { $past ->
        [true] stimmten
       *[false] stimmen
    } für { $node }, dem ein Quorum fehlt
failover-obstacle-unconfirmed =
    bei { $nodes } { $past ->
        [true] kamen
       *[false] kommen
    } zu wenige Stimmen an, um die Wahl von { $node } zu bestätigen
failover-obstacle-absent =
    die Knoten { $past ->
        [true] warteten
       *[false] warten
    } vergeblich auf ihren Favoriten { $node }
failover-obstacle-backoff =
    { $past ->
        [true] nach der Reparatur verzögerte der TCP-Backoff die Neuübertragung
       *[false] die Verbindungen stehen wieder, aber der TCP-Backoff verzögert die Neuübertragung
    }
failover-obstacle-lock-delay = der Dienst vergibt während des Lock-Delays von { $delay } keine Lease
failover-obstacle-failsafe = der Failsafe-Modus lässt { $node } weiterlaufen, solange ihm alle Mitglieder antworten
failover-obstacle-deferred = die Antwort auf die Failsafe-Prüfung von { $leader } schließt { $nodes } für eine weitere ttl von der Wahl aus
failover-obstacle-offline =
    die Partition { $past ->
        [true] musste
       *[false] muss
    } auf { $nodes } warten, weil anderen Brokern committete Records fehlen können
failover-obstacle-excluded =
    für { $nodes } { $past ->
        [true] war
       *[false] ist
    } die Übernahme ausgeschlossen ({ $reason ->
        [nofailover] nofailover
        [not_synchronous] nicht als synchroner Standby eingetragen
        [lagging] mehr Rückstand als maximum_lag_on_failover
        [no_data] keine Daten
       *[unlisted] nicht auf der Failsafe-Liste
    })
failover-obstacle-yields =
    { $past ->
        [true] { $node } ließ dem besseren Kandidaten { $rival } den Vortritt, der nicht übernehmen konnte
       *[false] { $node } lässt dem besseren Kandidaten { $rival } den Vortritt, der nicht übernehmen kann
    }
failover-obstacle-no-joint-quorum =
    kein Knoten { $past ->
        [true] erreichte
       *[false] erreicht
    } die Mehrheit der alten und der neuen Stimmberechtigten
failover-obstacle-bypassed =
    { $past ->
        [true] der Ring übersprang { $node } an einer getrennten Verbindung, und die höchste ID kam nie zurück
       *[false] der Ring überspringt { $node } an einer getrennten Verbindung, und die höchste ID kommt nie zurück
    }
failover-obstacle-circling =
    { $past ->
        [true] die ID von { $node } kreiste weiter im Ring: Nur { $node } konnte
       *[false] die ID von { $node } kreist weiter im Ring: Nur { $node } kann
    } ihre Runde beenden

## Who won

failover-won = { $node } gewann
failover-won-first = { $node } gewann zuerst
failover-won-term =
    { $service ->
        [queue] { $node } war als Nächster dran
        [partition] { $node } wurde für { $term } ernannt
        [lock] { $node } erhielt { $term }
        [database] { $node } wurde Primary
       *[none] { $node } gewann { $term }
    }
failover-kept = { $node } behielt die Führung
failover-resumed-leading = { $node } führte wieder
failover-chosen = { $node } wurde bestimmt
failover-undecided =
    { $is_reunion ->
        [true] Noch nicht geklärt
       *[false] Noch kein Gewinner
    }
failover-choice-repaired = { $faults }, bevor ein anderer Knoten übernahm.
failover-choice-recovered = Inzwischen übernahm kein anderer Knoten.
failover-choice-failsafe = Der Failsafe-Modus hielt den Knoten am Laufen, weil ihm alle Mitglieder antworteten.
failover-choice-remaining = Er führte bereits, also war keine Wahl nötig.
failover-head-first = Er fragte zuerst
failover-head-next = Er fragte in der entscheidenden Runde zuerst
failover-head-ordered = Er fragte auf Anweisung
failover-head-faster = Er erreichte die Wähler zuerst
failover-head-higher = Er lag höher ({ $term_word })
failover-head-only = Nur er erreichte genug Stimmberechtigte
failover-head-higher-id = Seine höhere ID entschied zwischen zwei gleichen Ballots
failover-choice-votes = { $head }, und er bekam die Mehrheit: { $count } von { $total } { $unit }.
failover-choice-epoch = Seine Historie war die neueste: Epoche { $own } gegenüber { $other } bei { $rival }.
failover-choice-zxid = Seine letzte Transaktion war die neueste: zxid { $own } gegenüber { $other } bei { $rival }.
failover-choice-server-id = Die Server stimmen für das neueste Log, und bei Gleichstand gewann seine höhere ID.
failover-choice-highest-id =
    { $higher ->
        [0] Er hat die höchste ID.
       *[other] Er hatte die höchste ID unter den Teilnehmern.
    }
failover-choice-discovered = Er hatte den höchsten Rang unter den Knoten, die auf eine Ping-Runde antworteten.
failover-choice-standby = Er war als Erster an der Reihe und ernannte sich selbst, ohne zu fragen.
failover-choice-queue =
    { $was_notified ->
        [true] Sein Watch auf den Vorgänger löste aus, und sein Znode (#{ $sequence }) war nun der niedrigste.
       *[false] Sein Znode hatte die niedrigste Sequenznummer ({ $sequence }).
    }
failover-choice-kept-session = Er verband sich neu, bevor seine Session ablief.
failover-choice-acquired =
    Seine Anfrage nach { $service ->
        [database] dem Leader-Key
       *[other] der Lease
    } erreichte den Dienst zuerst.
failover-choice-own-lease = Er war mit neuer Identität gestartet und musste warten, bis seine eigene alte Lease ablief.
failover-choice-appointed =
    { $rule ->
        [from_elr] Kein In-Sync-Replikat lief, aber als Eligible Leader Replica (ELR) hatte er alle committeten Records.
        [last_known] Kein anderer Broker kam infrage, und er war der letzte bekannte Leader.
        [unclean] Kein In-Sync-Replikat lief, also nahm eine Unclean Election den ersten laufenden Broker.
        [preferred] Er ist der bevorzugte Leader und war wieder synchron.
        [requested] Er war synchron, also folgte der Controller der Anfrage.
       *[first_in_sync] Von den In-Sync-Replikas (ISR) stand er in der Replikatliste der Partition vorn.
    }
failover-choice-synchronous = Er war der synchrone Standby.
failover-choice-kept-key =
    { $was_reset ->
        [true] Sein Leader-Key war nicht abgelaufen, weil der Dienst nach einem Neustart jeden Countdown neu beginnt.
       *[false] Sein Leader-Key war noch nicht abgelaufen, daher konnte kein Replikat antreten.
    }
failover-choice-kept-lease = Die Lease lautete noch auf ihn, und kein Standby hatte sie übernommen.
failover-choice-named = Der Switchover nannte diesen Knoten als Kandidaten.
failover-choice-only-replica = Kein anderes Replikat bewarb sich.
failover-choice-most-wal = Er hatte die meisten Daten: { $lead } mehr vom Write-Ahead-Log (WAL) als { $rival }.
failover-choice-priority = Er hatte so viele Daten wie { $rival } und eine höhere failover_priority.
failover-choice-first-of-equals = Er hatte so viele Daten wie { $rivals }, und seine Anfrage nach dem Leader-Key kam zuerst an die Reihe.
failover-choice-unstated = Er erklärte sich zum Leader.
failover-choice-first-to-notice = Er fragte die Lease als Erster nach Ablauf seines eigenen Countdowns ab.
failover-passed-over =
    { $reason ->
        [nofailover] { $node } hatte mehr Daten, trägt aber nofailover.
        [unregistered] { $node } wurde nicht gefragt, weil sein Member-Key abgelaufen war.
       *[unreachable] { $node } hatte mehr Daten, antwortete aber nicht.
    }
failover-absent-divided = kein anderer Knoten hätte gewinnen können
failover-absent-skipped = die Wahl lief ohne { $nodes } weiter
failover-slow-takeover = die Übernahme dauerte länger
failover-winner-returned =
    { $is_heal ->
        [true] die Nachrichten von { $node } kamen wieder durch
       *[false] { $node } konnte wieder teilnehmen
    }
failover-absent =
    { $choice ->
        [first_in_sync] Nicht mehr in der ISR: { $nodes }.
        [highest_id] Für ihn unerreichbar: { $nodes }.
       *[other] Ohne Chance: { $nodes }.
    }
failover-absence =
    { $nodes } ({ $state ->
        [down] ausgefallen
        [paused] pausiert
        [no_service] { $service } war unerreichbar
        [lagging] im Rückstand
        [skipped] keine rechtzeitige Antwort
        [out_of_sync] nicht synchron
       *[cut_off] abgeschnitten
    })
failover-progress-turn =
    { $is_available ->
        [true] { $node } weiß es noch nicht.
       *[false] { $node } ist nicht verfügbar und muss womöglich erst ausscheiden.
    }
failover-progress-persisting = { $node } hat genug Stimmen, aber seine eigene zählt erst, wenn sie auf der Festplatte steht.
failover-progress-synchronizing = { $node } ist gewählt und muss ein Quorum auf den neuesten Stand bringen, bevor er führen darf.
failover-progress-service =
    { $service ->
        [queue] Der erste Client in der Warteschlange muss sich neu verbinden, oder seine Session muss ablaufen.
        [partition] Der Controller sucht ein In-Sync-Replikat.
        [database] Die Replikate vergleichen ihre Daten, und das beste holt den Leader-Key.
       *[lock] Die erste Anfrage nach einer freien Lease bekommt sie.
    }

## What it cost. The first sentence that applies becomes the title

failover-cost-lost = Bestätigte Schreibvorgänge gingen verloren.
failover-cost-unreplicated = { $leader } bestätigte { $time } lang Schreibvorgänge der Hintergrundlast, die { $node } nie erreichten.
failover-cost-lag = { $node } lag { $lag } zurück.
failover-cost-patroni-demotion = PostgreSQL auf { $leader } bestätigte weiter Commits, bis Patroni es herabgestuft hatte.
failover-cost-patroni-diverged = { $node } konnte { $leader } nicht folgen, weil seine Timeline abgewichen war und kein Rewind stattgefunden hatte (use_pg_rewind).
failover-cost-patroni-earlier = { $node } fehlten außerdem { $time } an Schreibvorgängen früherer Primarys.
failover-cost-corrupted = Der Store wurde beschädigt.
failover-cost-fenced = Fencing verhinderte jeden Schaden.
failover-cost-split-brain = Mehr als ein Leader kann schreiben.
failover-cost-outage = { $time } lang arbeitete kein Leader.
failover-messages =
    { $count ->
        [one] Die Wahl kostete 1 Nachricht
       *[other] Die Wahl kostete { $count } Nachrichten
    }
failover-messages-so-far =
    { $count ->
        [one] Bisher 1 Nachricht
       *[other] Bisher { $count } Nachrichten
    }
failover-messages-kinds = { $sent }.
failover-messages-to-crashed =
    { $count ->
        [one] { $sent }, davon { $crashed } an einen abgestürzten Knoten.
       *[other] { $sent }, davon { $crashed } an abgestürzte Knoten.
    }
failover-messages-uncounted = Heartbeats und Bestätigungen zählen nicht mit.
failover-cost-writes =
    { $outages ->
        [earlier] Mit dem vorangegangenen Ausfall war { $time } lang kein neuer Commit möglich.
        [several] Insgesamt { $time } lang war kein neuer Commit möglich.
       *[one] { $time } lang war kein neuer Commit möglich.
    }
failover-cost-writes-continue = Als der nächste Failover begann, waren Commits noch blockiert.
failover-cost-stalled = Commits sind weiterhin blockiert.
failover-cost-stall = In den letzten { $time } führte { $leader } ohne Commits: { $margin }.
failover-cost-missed-runs =
    { $count ->
        [one] ein geplanter Lauf fiel aus
       *[other] { $count } geplante Läufe fielen aus
    }
failover-cost-outage-and-missed = { $outage }, und { $missed }.
failover-cost-no-outage = Es gab keinen Ausfall.
failover-cost-overwritten =
    { $count ->
        [1] Eintrag { $first } von { $node } wurde überschrieben.
        [2] Die Einträge { $first } und { $last } von { $node } wurden überschrieben.
       *[other] Die Einträge { $first } bis { $last } von { $node } wurden überschrieben.
    }
failover-cost-discarded =
    { $node } musste { $count ->
        [one] einen Log-Eintrag
       *[other] { $count } Log-Einträge
    } verwerfen.
failover-cost-nothing-lost =
    { $reason ->
        [synchronous] Kein bestätigter Schreibvorgang ging verloren.
        [shutdown] Kein bestätigter Schreibvorgang ging verloren, weil { $previous } sauber herunterfuhr und { $node } den Rest des Logs schickte.
       *[luck] Kein bestätigter Schreibvorgang ging verloren, aber nur, weil { $node } keinen Rückstand hatte.
    }
failover-cost-lingers =
    { $state ->
        [paused] { $leader } ist pausiert und weiß nichts von seiner Ablösung.
        [backoff] { $leader } hält sich noch für den Leader: Die Verbindungen stehen wieder, aber TCP hat noch nicht neu gesendet.
        [writing] { $leader } handelt weiter als Leader, und kein Fencing hält ihn auf.
        [fenced] { $leader } hält sich noch für den Leader, aber Fencing stoppt seine Schreibvorgänge.
        [unique] { $leader } hält sich noch für den Leader, aber der eindeutige Schlüssel verhindert doppelte Läufe.
        [idempotent] { $leader } hält sich noch für den Leader, aber der Idempotenzschlüssel verhindert eine zweite Belastung.
        [rejected] { $leader } wird von { $nodes } abgelehnt, tritt aber erst zurück, wenn eine Mehrheit ablehnt.
       *[powerless] { $leader } hält sich noch für den Leader, kann aber nichts committen.
    }
failover-cost-lingered = { $leader } trat { $time } später zurück: { $reason }.
failover-cost-overlap = { $time } lang beanspruchten zwei Knoten die Führung.
failover-cost-other-winners = { $nodes } beanspruchten jeweils den Sieg
failover-cost-late-outage = Der Cluster war die letzten { $time } ohne Leader.

## Where the time went

failover-phase-short =
    { $phase ->
        [tcp_backoff] TCP
        [announcement] Heartbeat
        [still_leading] Noch aktiv
        [unanswered] Stille
        [notification] Watch
        [blocked] Kein Wechsel
        [failed_attempt] Vergeblich
        [election] Wahl
        [synchronization] Abgleich
       *[other] Warten
    }
failover-phase =
    { $phase ->
        [tcp_backoff] TCP-Backoff
        [still_leading] Alter Leader noch aktiv
        [led] Ein Leader war aktiv
        [expiry] Warten auf Ablauf
        [timeout] Warten auf Timeout
        [rivalry] Zwei Leader
        [settling] Einigung
        [handover] Übergabe
        [lock] Warten auf die Lease
        [startup] Start
        [service] Warten auf den Dienst
        [tick] Prüfen und Löschen
        [poll] Bis zur nächsten Abfrage
        [failsafe] Warten nach der Failsafe-Prüfung
        [blocked] Übernahme blockiert
        [failed_attempt] Fehlversuch
        [retries] Fehlversuche und Wartezeit
        [retry] Warten auf eine Wahl
        [notification] Watch-Nachricht
        [unanswered] Warten auf { $nodes }
        [status] Keine Statusantwort von { $nodes }
        [finalization] Warten auf Stimmen
        [demotion] Herabstufen
        [synchronization] Log-Abgleich
        [announcement] Erster Heartbeat
        [takeover] Übernahme
        [election] Wahl
        [unnoticed] Unbemerkt
       *[detection] Noch keine Übernahme
    }
failover-lingering = { $node } hält sich noch für den Leader
failover-lingering-short = auch { $node }
failover-not-to-scale = ohne Maßstab
timeline-writes-blocked = Commits blockiert
timeline-writes-blocked-for = Commits blockiert: { $time }

## A stall: the leader stays, but no write can commit

stall-outcome = Commits nach { $time } wieder möglich
stall-leader-stayed =
    { $database ->
        [true] Danach konnte der Primary, { $leader }, nichts Neues committen.
       *[false] Danach konnte der Leader, { $leader }, nichts Neues committen.
    }
stall-rule =
    { $kind ->
        [majority] Ein Commit braucht eine Mehrheit, die den Eintrag gespeichert hat.
        [in_sync_replica] Mit acks=all braucht ein Commit jedes In-Sync-Replikat (ISR).
        [min_isr] Mit weniger In-Sync-Replikaten als min.insync.replicas lehnt der Leader Schreibvorgänge ab.
        [standby] Im synchronen Modus braucht ein Commit die Bestätigung des Standbys.
        [any_replica] Im strikten Modus braucht ein Commit die Bestätigung eines Replikats.
       *[leader] Während einer Übergabe lehnt ein Leader Schreibvorgänge ab.
    }
stall-outlook =
    { $kind ->
        [majority] Ein Leader muss wieder eine Mehrheit erreichen.
        [in_sync_replica] Entweder kommen wieder Fetches von { $nodes }, oder die ISR schrumpft.
        [last_replica] Ein Replikat muss wieder Fetches senden, denn ohne { $nodes } läge die ISR unter dem Minimum.
        [min_isr] Genug Replikate müssen aufholen und der ISR wieder beitreten.
        [standby] { $nodes } muss sich wieder verbinden, oder Patroni ersetzt oder streicht den Standby.
        [strict_standby] { $nodes } muss sich wieder verbinden, oder Patroni ersetzt den Standby durch ein anderes Replikat.
        [any_replica] Ein Replikat muss sich wieder verbinden.
       *[leader] { $nodes } muss übernehmen, oder die Übergabe läuft ab.
    }
stall-returned =
    { $kind ->
        [in_sync_replica] Von { $nodes } kamen wieder Fetches
        [min_isr] Die ISR enthielt wieder { $nodes }
        [standby] { $nodes } verband sich wieder
       *[majority] { $leader } konnte { $nodes } wieder erreichen
    }
stall-dropped =
    { $kind ->
        [in_sync_replica] Der Controller entfernte { $nodes } aus der ISR
        [standby] Patroni strich { $nodes } als Standby
        [leader] { $leader } gab die Übergabe auf
       *[other] { $leader } brauchte { $nodes } nicht mehr
    }
stall-left-isr =
    { $lagged ->
        [true] { $leader } beantragte das nach Ablauf von replica.lag.time.max.ms.
       *[false] Das tut er, wenn die Session eines Brokers endet.
    }
stall-after-repairs = { $repairs }. Erst dadurch war das möglich.
stall-new-standby = { $nodes } trat an seine Stelle.
stall-no-standby = { $leader } arbeitete ohne synchronen Standby weiter.
stall-leader-lost = Ein Failover begann, bevor Commits wieder möglich waren
stall-waiting = Warten auf neue Commits
