## Der Bericht zu einer Aktion. Jede Zeile hat einen Titel und einen Satz.

answer-quoted = „{ $value }“
answer-many-values = { $count } Schreibvorgänge
answer-violation = Eine Safety-Eigenschaft wurde verletzt
answer-decree = Stand der Entscheidung
answer-no-leader = Es gab keinen Leader.
answer-tried =
    { $by_user ->
        [true] Du hast
       *[false] Das Szenario hat
    } „{ $id }“ versucht
answer-tried-on =
    { $by_user ->
        [true] Du hast
       *[false] Das Szenario hat
    } „{ $id }“ bei { $node } versucht
answer-refused = Nichts hat sich geändert
answer-refused-row = Das hatte keine Wirkung
answer-refused-result = Das wurde abgelehnt.

## Frühere Berichte in je einer Zeile

answer-earlier = Frühere Aktionen
answer-overlapping = Außerdem: { $action } { $result }
answer-show-all = Alle { $count }
answer-show-fewer = Weniger anzeigen
answer-omitted = Die { $count } davor stehen in der Zeitleiste.
answer-damage = Daten verloren oder beschädigt.
answer-result-data-lost = Daten gingen verloren.
answer-result-failover =
    { $node } { $result ->
        [first] gewann
        [kept] machte weiter
        [again] gewann erneut
       *[takeover] übernahm
    }
answer-result-no-takeover = Kein anderer Knoten hat übernommen
answer-result-survived = { $leader } machte weiter.
answer-result-blocked = Schreiben war blockiert.
answer-result-stall =
    { $has_resumed ->
        [true] Das Schreiben stockte vorübergehend.
       *[false] Das Schreiben stockte.
    }
answer-result-discarded =
    { $values } { $count ->
        [one] wurde
       *[other] wurden
    } verworfen.
answer-result-write =
    { $fate ->
        [committed] Committet.
        [unheard] Committet, aber dem Client nicht bestätigt.
        [confirmed] Bestätigt.
        [lost] Verloren.
        [refused] Abgelehnt.
        [discarded] Verworfen.
        [blocked] Kein Commit möglich.
        [unknown] Ausgang unbekannt.
       *[pending] Noch unbestätigt.
    }

## Ein Fehler, den der Leader überstanden hat

answer-still-leads =
    { $leader } { $past ->
        [true] führte
       *[false] führt
    } noch
answer-overtaken = { $leader } blieb vorerst Leader
answer-carries-on =
    { $leader } { $past ->
        [true] machte
       *[false] macht
    } weiter
answer-carries-on-with =
    { $leader } { $past ->
        [true] machte
       *[false] macht
    } mit { $has } von { $total } weiter
answer-blocked =
    Schreiben { $past ->
        [true] war
       *[false] ist
    } blockiert
answer-group =
    { $is_enough ->
        [true] Eine Mehrheit war noch verbunden
       *[false] Keine Mehrheit war verbunden
    }
answer-group-size = Die größte Gruppe hatte { $has } von { $total } Akzeptoren, und für eine Entscheidung braucht es { $needs }.
answer-voters =
    Stimmberechtigt { $past ->
        [true] waren danach
       *[false] sind
    }: { $nodes }.
answer-cut-from-service = Für { $nodes } war { $service } nicht mehr erreichbar.
answer-cut-from-leader = { $leader } konnte mit { $nodes } keine Nachrichten mehr austauschen.
answer-cut-from-store =
    { $has_app ->
        [true] Die App bekam von { $leader } keine Antwort mehr.
       *[false] { $leader } konnte den Store nicht mehr erreichen.
    }
answer-not-the-leader =
    { $count ->
        [one] { $nodes } war nicht der Leader.
       *[other] Keiner davon war der Leader.
    }
answer-spares-leader = Das traf keine Verbindung, die { $leader } braucht.
answer-challenged = Bei { $nodes } begann die Suche nach einem neuen Leader
answer-hopeless =
    { $count ->
        [one] Der Knoten erreichte kein Quorum und konnte deshalb nicht gewinnen.
       *[other] Die Knoten erreichten kein Quorum, also konnte keiner gewinnen.
    }
answer-vote-refused = { $voter } verweigerte die Stimme: { $reason }.
answer-returned =
    Danach { $count ->
        [one] folgte der Knoten
       *[other] folgten die Knoten
    } wieder { $leader }.
answer-awaits-timeout = Warten auf den Timeout von { $nodes }
answer-may-campaign =
    { $count ->
        [one] Der Knoten hört { $leader } nicht mehr und kann eine Wahl beginnen.
       *[other] Die Knoten hören { $leader } nicht mehr und können eine Wahl beginnen.
    }
answer-awaits-effect = Noch ist es offen
answer-may-depose =
    { $is_command ->
        [true] Der Befehl hat womöglich noch nicht seine volle Wirkung.
       *[false] Die nächsten Nachrichten und Timeouts werden zeigen, ob { $leader } Leader bleibt.
    }
answer-kept-majority = { $leader } behielt seine Mehrheit
answer-kept =
    { $service ->
        [lock] { $leader } behielt die Lease
        [database] { $leader } behielt den Leader-Key
        [queue] { $leader } blieb vorn in der Warteschlange
       *[other] { $leader } blieb Leader
    }
answer-in-time =
    { $service ->
        [lock] Er erneuerte die Lease rechtzeitig.
        [database] Er erneuerte den Key rechtzeitig.
        [none] Seine Heartbeats kamen weiter rechtzeitig an.
       *[other] Seine Heartbeats kamen an, bevor seine Session ablaufen konnte.
    }
answer-rule-majority = Er braucht nur { $needs } der { $total } Stimmen, die eigene mitgezählt.
answer-rule-isr = Ein Schreibvorgang wartet nur auf die In-Sync-Replikate (ISR): { $nodes }.
answer-rule-standby = Ein Schreibvorgang wartet nur auf den synchronen Standby, { $nodes }.
answer-rule-service =
    { $service ->
        [queue] Er braucht nur seine eigene Session und keinen anderen Client.
        [partition] Er braucht nur seine Session beim Controller und wartet auf kein Replikat.
        [database] Er braucht zum Erneuern nur den Dienst und wartet auf kein Replikat.
       *[lock] Er braucht zum Erneuern nur den Lease-Dienst und keinen anderen Knoten.
    }
answer-rule-highest-id = Er hat die höchste ID unter den Knoten, die er erreicht, und braucht keinen von ihnen.
answer-room =
    { $spare ->
        [0] Kein { $what ->
            [replica] In-Sync-Replikat
            [member] Mitglied des Dienstes
           *[follower] Follower
        } in Reserve
        [one] Ein { $what ->
            [replica] In-Sync-Replikat
            [member] Mitglied des Dienstes
           *[follower] Follower
        } in Reserve
       *[other] { $count } { $what ->
            [replica] In-Sync-Replikate
            [member] Mitglieder des Dienstes
           *[follower] Follower
        } in Reserve
    }
answer-margin-service =
    { $service } { $past ->
        [true] hatte
       *[false] hat
    } { $has } von { $total } Mitgliedern und braucht { $needs }.
answer-margin-majority =
    { $replicates ->
        [true] Mit weniger als { $needs } Stimmen könnte { $leader } nichts committen.
       *[false] Mit weniger als { $needs } Stimmen hätte { $leader } kein Quorum.
    }
answer-margin-isr = Unter min.insync.replicas ({ $minimum }) lehnt der Leader Schreibvorgänge ab.
answer-margin-standby = Nur ein synchroner Standby darf befördert werden.
answer-margin-highest-id = Seine ID ist die höchste unter den anderen laufenden Knoten.
answer-no-successor =
    Kein anderer Knoten { $past ->
        [true] hätte übernehmen können
       *[false] könnte übernehmen
    }
answer-successors =
    { $past ->
        [true] In Reserve damals: { $nodes }
       *[false] In Reserve: { $nodes }
    }
answer-next-in-line =
    { $nodes } { $past ->
        [true] war
       *[false] ist
    } als Nächster an der Reihe

## Eine Rückkehr

answer-rejoined = Wieder dabei: { $nodes }
answer-rejoined-and-discarded = Rückkehr von { $nodes }: { $values } verworfen
answer-not-back-yet =
    { $nodes } { $past ->
        [true] { $count ->
            [one] war
           *[other] waren
        }
       *[false] { $count ->
            [one] ist
           *[other] sind
        }
    } noch nicht wieder dabei
answer-interrupted = Der nächste Fehler kam vor der Rückkehr von { $nodes }
answer-came-back =
    { $node } kam zurück und { $again ->
        [true] gewann erneut
       *[false] übernahm
    }
answer-won = { $node } gewann { $after }
answer-follows-lower-id = { $node } wurde bei der Wahl von { $leader } übersprungen, die höhere ID zählt also erst bei der nächsten Wahl.
answer-stepped-down = { $node } trat { $after } zurück
answer-stepped-down-too-late = { $node } trat erst zurück, als sein Schreibzugriff schon lief
answer-found-leader =
    { $count ->
        [one] { $nodes }
       *[other] Der letzte von { $nodes }
    } { $service ->
        [queue] war { $after } mit ZooKeeper verbunden
        [lock] fand die Lease { $after } vergeben vor
        [database] fand den Leader-Key { $after } vergeben vor
       *[other] war { $after } wieder beim Leader
    }
answer-learned =
    { $service ->
        [queue] { $leader } stand in der Warteschlange weiter vorn.
        [lock] Laut dem Dienst hielt { $leader } die Lease.
        [database] Laut dem Dienst hielt { $leader } den Leader-Key.
       *[other] { $leader } führte{ $in_term }.
    }
answer-queued =
    { $count ->
        [one] Der Client wartete danach in der Warteschlange, weil sein Znode nicht der erste war.
       *[other] Die Clients warteten danach in der Warteschlange, weil ihre Znodes nicht vorn standen.
    }
answer-discarded = Auf { $nodes } verworfen: { $values }
answer-discarded-entries =
    { $node } verwarf { $count ->
        [one] einen Log-Eintrag
       *[other] { $count } Log-Einträge
    }
answer-discarded-confirmed = Ein Client hatte eine Bestätigung, aber { $leader } hat den Schreibvorgang nie erhalten.
answer-never-committed =
    { $count ->
        [one] Der Wert war
       *[other] Die Werte waren
    } nie committet, und es gilt die Historie von { $leader }.
answer-conflicted =
    In der Historie von { $leader } { $count ->
        [one] kam er
       *[other] kamen sie
    } nicht vor.
answer-fetched = Von { $nodes } nachgeholt: { $values }
answer-up-to-date =
    { $nodes } { $past ->
        [true] { $count ->
            [one] war dann
           *[other] waren dann
        }
       *[false] { $count ->
            [one] ist
           *[other] sind
        }
    } auf dem neuesten Stand
answer-has-data =
    { $service ->
        [partition] Der Controller { $past ->
            [true] zählte
           *[false] zählt
        } { $count ->
            [one] den Broker
           *[other] die Broker
        } zur ISR.
        [database] { $leader } { $past ->
            [true] streamte
           *[false] streamt
        } sein Write-Ahead-Log dorthin.
       *[none] Kein committeter Eintrag { $past ->
            [true] fehlte
           *[false] fehlt
        }.
    }
answer-left-over =
    { $nodes } { $count ->
        [one] hat
       *[other] haben
    } noch { $values }, ohne Commit
answer-until-overwritten = Ein späterer Schreibvorgang bei { $leader } ersetzt so einen Wert, indem er seinen Slot belegt.
answer-awaits-leader = Die Führung ist noch offen.
answer-awaits-nodes =
    { $has_found ->
        [true] Warten auf das Aufholen von { $nodes }
       *[false] Warten auf die Rückkehr von { $nodes }
    }
answer-awaits-tcp = Die Verbindungen stehen wieder, aber TCP hat noch nicht erneut gesendet.
answer-still-cut-off = Für { $nodes } ist { $peer } weiterhin nicht erreichbar.
answer-unaware = { $node } weiß noch nicht, dass { $leader } ihn abgelöst hat.
answer-cannot-rejoin =
    Für { $nodes } { $past ->
        [true] gab
       *[false] gibt
    } es kein Zurück
answer-diverged = Die Timeline von { $nodes } wich von { $leader } ab
answer-needs-rewind = Die Schreibvorgänge, die { $leader } fehlen, müssten verworfen werden, aber die Einstellung use_pg_rewind ist aus.

## Ein Schreibvorgang

answer-write =
    { $fate ->
        [committed] { $value } ist committet
        [confirmed] { $value } wurde bestätigt
        [lost] { $value } ging verloren
        [refused] { $node } lehnte { $value } ab
        [discarded] { $value } wurde verworfen
        [blocked] Kein Commit für { $value }
        [unknown] Der Ausgang von { $value } ist unbekannt
       *[pending] { $value } ist noch unbestätigt
    }
answer-sent =
    { $by_user ->
        [true] Du hast
       *[false] Das Szenario hat
    } { $value } an { $node } gesendet
answer-to-leader =
    { $node } war der { $database ->
        [true] Primary
       *[false] Leader
    }.
answer-to-old-leader = { $node } wusste nicht, dass { $successor } ihn abgelöst hatte.
answer-forwarded = { $node } war Follower und leitete den Wert an { $leader } weiter.
answer-to-follower =
    { $database ->
        [true] { $node } war ein Replikat von { $leader }.
       *[false] { $node } war Follower von { $leader }.
    }
answer-to-replica = { $node } war nicht der Primary.
answer-to-leaderless = { $node } kannte keinen Leader.
answer-stored =
    { $is_short ->
        [true] Eine Kopie nur auf { $nodes }
       *[false] Eine Kopie auf { $nodes }
    }
answer-adopted = { $node } schlug stattdessen { $value } vor
answer-promise-reported = Ein Promise meldete diesen Wert als akzeptiert, er konnte also schon gewählt sein.
answer-stored-by-all = Eine Kopie auf allen { $count } Knoten
answer-needs-majority = Für einen Commit müssen { $needs } der { $total } stimmberechtigten Knoten den Wert speichern.
answer-needs-isr = Mit acks=all braucht es eine Kopie auf jedem Replikat, das { $leader } zur ISR zählt: { $nodes }.
answer-needs-standby = Im synchronen Modus braucht es eine Kopie auf dem Standby, { $nodes }.
answer-needs-replica = Im strikten Modus braucht es eine Kopie auf einem Replikat.
answer-needs-nobody =
    { $service ->
        [partition] Mit acks=1 bestätigt der Leader, ohne auf einen Follower zu warten.
       *[other] Der Primary bestätigt, ohne auf ein Replikat zu warten.
    }
answer-client-waits = Der Client wartet noch
answer-wont-confirm = { $leader } bestätigt nichts, was noch verloren gehen kann.
answer-client-confirmed = Der Client erhielt { $after } eine Bestätigung
answer-waited-for-majority = { $node } antwortete, sobald eine Mehrheit den Empfang bestätigt hatte.
answer-waited-for-isr = { $node } antwortete, sobald jedes In-Sync-Replikat den Wert geholt hatte.
answer-waited-for-removal = { $node } musste auf das Entfernen von { $nodes } aus der ISR warten.
answer-waited-for-standby = { $node } antwortete, sobald der Standby den Empfang bestätigt hatte.
answer-only-copy = Bis dahin hatte nur { $node } eine Kopie.
answer-still-stored =
    { $nodes } { $count ->
        [one] hat
       *[other] haben
    } noch eine Kopie
answer-may-survive = Kein Leader hat den Wert committet.
answer-client-refused = Der Client erhielt von { $node } einen Fehler
answer-client-unsure = Der Client kennt den Ausgang nicht
answer-gave-up = { $node } konnte nicht bestätigen: { $reason }.
answer-crashed-first = { $node } stürzte vor der Antwort ab.
answer-lost = Ein bestätigter Schreibvorgang ging verloren
answer-leader-lacks = Dem neuen Leader, { $leader }, fehlte er.
answer-no-copy-left = Kein Knoten hat mehr eine Kopie.
answer-dropped-copies = Der Wert wurde auf { $nodes } verworfen
answer-no-promise = Der Client hatte nie eine Bestätigung, also ging nichts Bestätigtes verloren.
answer-committed-anyway = Der Wert wurde trotzdem committet
answer-batch = Schreibvorgänge: { $parts }
answer-batch-part =
    { $count } { $status ->
        [confirmed] bestätigt
        [lost] verloren
        [refused] abgelehnt
        [unknown] unbekannt
       *[waiting] ausstehend
    }

## Ein Lesevorgang

answer-watermark-stalled = Die High Watermark konnte nicht vorrücken
answer-short-isr = Bei einer ISR von { $count } und min.insync.replicas = { $minimum } sehen Consumer keine neuen Records.
answer-read-waits = Die Leseanfrage wartet auf { $node }
answer-read-failed = { $node } beantwortete die Leseanfrage nie
answer-read-refused = { $node } lehnte die Leseanfrage ab
answer-read-returned = { $node } lieferte { $value }
answer-read-answered = { $node } beantwortete die Leseanfrage
