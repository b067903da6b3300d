### Analysis of logs from real clusters.

## What each system calls things. These fill $role, $term, $terms and $store below.

logs-role-leader = Leader
logs-role-master = Master
logs-role-meta-leader = Meta-Leader
logs-role-primary = Primary
logs-role-controller = Controller
logs-term = Term
logs-terms = Terms
logs-epoch = Epoche
logs-epochs = Epochen
logs-timeline = Timeline
logs-timelines = Timelines
# The next two are always the object of a verb or preposition.
logs-store-lock-service = den Lock-Dienst
logs-store-kubernetes = die Kubernetes-API
logs-system-sentinel = Redis Sentinel
logs-system-kubernetes = Kubernetes-Lease

## Dates, durations and lists

logs-month-and-day =
    { $day }. { $month ->
        [1] Januar
        [2] Februar
        [3] März
        [4] April
        [5] Mai
        [6] Juni
        [7] Juli
        [8] August
        [9] September
        [10] Oktober
        [11] November
       *[12] Dezember
    }
# $date is the month and day.
logs-date = { $date } { $year }
# Follows a time range.
logs-on-date = {" "}am { $date }
# Follows a clause, as in "n1 becomes leader in term 3". It fills $in_term below.
logs-in-term = {" "}in { $term } { $number }
logs-seconds = { $whole },{ $tenths } s
logs-list-and = { $rest } und { $last }
logs-list-and-others = { $names } und weitere

## Incident report: new leaders. $at is a timestamp.

report-opening =
    Cluster ({ $system }) mit { $count ->
        [one] 1 Mitglied
       *[other] { $count } Mitgliedern
    }: { $names }.
report-opening-lease =
    Leader-Wahl um eine Kubernetes-Lease mit { $count ->
        [one] 1 bekannten Kandidaten
       *[other] { $count } bekannten Kandidaten
    }: { $names }.
report-opening-named-lease =
    Leader-Wahl um die Kubernetes-Lease { $lease } mit { $count ->
        [one] 1 bekannten Kandidaten
       *[other] { $count } bekannten Kandidaten
    }: { $names }.
report-opening-sentinel = Redis mit Sentinel. Bekannte Server und Sentinels: { $names }.
report-opening-aliases = Logs von { $system }. Einige dieser Namen können dasselbe Mitglied bezeichnen: { $names }.
report-opening-span = { $heading } Die Logs reichen von { $from } bis { $until }{ $on_date }.
report-opening-partial-span = { $heading } Die für diesen Bericht verwendeten Zeilen reichen von { $from } bis { $until }{ $on_date }.
report-opening-instant = { $heading } Die für diesen Bericht verwendeten Zeilen stammen alle von { $from }{ $on_date }.
report-opening-cluster =
    { $system }-Cluster mit { $count ->
        [one] 1 bekannten Mitglied
       *[other] { $count } bekannten Mitgliedern
    }: { $names }.
report-member-server = Server { $number }
report-member-broker = Broker { $number }
report-member-node = Knoten { $number }
report-member-unnamed = (unbenanntes Mitglied)
report-member-id = ID { $id }
report-member-host = Host { $host }
report-member-sentinel = Sentinel
report-input-lines =
    { $count ->
        [one] Zeile
       *[other] Zeilen
    } { $numbers }
report-had-no-leader = { $at }: { $who } hatte keinen { $role }.
report-followed-unnamed = { $at }: { $who } suchte einen Leader. Ab { $until }, { $duration } später, folgte der Server einem Leader, den diese Zeilen nicht nennen.
report-time-no-zone = Die Zeitstempel enthalten keine Zeitzone.
report-time-no-year =
    { $has_zone ->
        [true] Die Zeitstempel enthalten kein Jahr.
       *[false] Die Zeitstempel enthalten weder Jahr noch Zeitzone.
    }
report-time-no-date = Die Zeitstempel enthalten weder Datum noch Zeitzone.
report-time-converted =
    Die Zeiten sind in UTC angegeben. { $is_mixed ->
        [true] Einige Zeilen
       *[false] Die Logs
    } verwenden { $zones }.
report-master-name = Der Master-Name ist { $group }.
report-leader-at-start = Zu Beginn der Logs war { $who } { $role }{ $in_term }.
report-leader-earlier = { $at }: { $who } war bereits { $role }{ $in_term }.
report-leader-undated = { $who } war { $role }{ $in_term } (Beginn unbekannt).
report-leader-by-now = { $at }: Spätestens jetzt war { $who } { $role }{ $in_term }.
report-became-leader = { $at }: { $who } wurde { $role }{ $in_term }.
report-leader-per-peers = { $at }: Spätestens jetzt war { $who } { $role }{ $in_term } (laut { $witness }).
report-empty-candidate = Sein Replikations-Offset war 0. Daten des früheren Masters können ihm also fehlen.
report-stale-leader = { $at }: { $who } war abgelöst worden, hielt sich aber weiterhin für den { $role }.
report-stale-leader-until = { $at }: { $who } war abgelöst worden, hielt sich aber noch bis { $until } für den { $role }.
report-configured-leader = { $at }: { $who } startete aufgrund der eigenen Konfiguration als { $role }{ $in_term }.
report-configured-leader-until = { $at }: { $who } startete aufgrund der eigenen Konfiguration als { $role }{ $in_term } und behielt die Rolle bis { $until }.
# The next seven follow a sentence about a new leader.
report-leaderless-before = Davor gab es { $duration } lang keinen Leader.
report-leaderless-before-shown = Davor zeigen die Logs { $duration } lang keinen Leader.
report-votes =
    { $count ->
        [one] Eine Stimme kam
       *[other] Die Stimmen kamen
    } von { $voters }.
report-other-candidates =
    Auch { $rivals } { $count ->
        [one] kandidierte
       *[other] kandidierten
    }.
report-promoted = Die Beförderung erfolgte durch { $promoter }.
report-promoted-with-votes = Die Beförderung erfolgte durch { $promoter }, der die Wahl mit Unterstützung von { $voters } gewann.
report-promoted-in-epoch = Die Beförderung erfolgte durch { $promoter }, der die Wahl für Epoche { $epoch } mit Unterstützung von { $voters } gewann.

## Incident report: why a leader was lost

report-handover = { $at }: { $from } übergab die Leader-Rolle auf Anforderung an { $to }. Das war eine geplante Übergabe, kein Ausfall.
report-handover-requested = { $at }: { $to } übernahm nach einem angeforderten Wechsel als { $role }. Das war eine geplante Übergabe, kein Ausfall.
report-handover-shutdown = { $at }: { $from } übergab die Leader-Rolle beim Herunterfahren an { $to }. Das war eine geplante Übergabe, kein Ausfall.
report-crashed = { $at }: { $who } stürzte ab.
report-paused = { $at }: { $who } wurde pausiert.
report-shut-down = { $at }: { $who } wurde heruntergefahren.
report-shut-down-restarted = { $at }: { $who } wurde heruntergefahren und startete um { $back } neu.
report-follower-restarted = { $who } wurde um { $from } heruntergefahren und um { $until } neu gestartet.
report-shutdown-began = { $at }: { $who } begann herunterzufahren.
report-down-restarted = { $at }: { $who } fiel aus. Der Neustart erfolgte um { $back } (abgeleitet aus verlorenen Verbindungen und einer Startmeldung in seinem Log).
report-connections-lost = { $at }: Die Verbindungen zu { $who } brachen ab.
report-connections-restored = { $at }: Die Verbindungen zu { $who } brachen ab und standen spätestens um { $back } wieder.
# Follows either of the previous two.
report-connections-cause =
    Vermutlich fiel der Knoten aus oder war nicht mehr erreichbar{ $has_log ->
        [true] , und sein eigenes Log enthält keine späteren Zeilen.
       *[false] {"."}
    }
report-log-gap = { $at }: Das Log von { $who } bricht ab und geht um { $back } mit einer Startmeldung weiter. Irgendwann dazwischen wurde der Prozess beendet.
report-stopped-undated = { $who } wurde zu einem unbekannten Zeitpunkt beendet und startete um { $back } neu.
report-unresponsive = { $at }: Spätestens jetzt reagierte { $who } nicht mehr. Wahrscheinlich ist ein Absturz, eine Pause oder eine Netzwerkpartition.
report-unresponsive-until = { $at }: Spätestens jetzt reagierte { $who } nicht mehr. Ab { $back } lief sein Log ohne Neustart weiter, daher ist eine Pause oder eine Netzwerkpartition wahrscheinlich.
report-unresponsive-until-excerpt = { $at }: Spätestens jetzt reagierte { $who } nicht mehr. Um { $back } lief sein Log weiter. Sofern keine Zeilen über einen Neustart fehlen, ist eine Pause oder eine Netzwerkpartition wahrscheinlich.
report-silent = { $at }: { $who } schrieb danach nichts mehr ins Log und verlor die Leader-Rolle. Sofern keine Zeilen fehlen, ist ein Absturz oder eine Pause wahrscheinlich.
report-silent-until = { $at }: { $who } schrieb bis { $back } nichts ins Log und verlor die Leader-Rolle. Sofern keine Zeilen fehlen, ist eine Pause oder eine Netzwerkpartition wahrscheinlich.
report-quorum-lost = { $at }: { $who } verlor das Quorum und trat zurück.
report-quorum-lost-inferred = { $at }: { $who } verlor das Quorum und trat zurück (abgeleitet aus den nicht erreichbaren Mitgliedern).
report-quorum-lost-members-down =
    { $names } { $count ->
        [one] war
       *[other] waren
    } zu dem Zeitpunkt ausgefallen.
report-quorum-lost-members-disconnected = Zuvor waren die Verbindungen zu { $names } abgebrochen.
report-quorum-lost-none-down = Es ist kein Ausfall eines Mitglieds bekannt, daher ist eine kurze Partition oder Pause wahrscheinlich.
report-isolated =
    { $stepped_down ->
        [true] { $at }: { $who } trat wegen einer Netzwerkpartition zurück.
       *[false] { $at }: Spätestens jetzt war { $who } durch eine Netzwerkpartition abgetrennt.
    }
report-isolated-until = Die Partition dauerte bis { $until }.
report-isolated-evidence-peer = Für eine Partition spricht, dass { $peer } { $who } weiterhin erreichte.
report-isolated-evidence-logs = Für eine Partition spricht, dass beide Seiten weiter Logs schrieben.
report-disrupted = { $at }: { $by } startete eine Wahl in einem höheren Term und zwang { $who } zum Rücktritt. Ein Ausfall von { $who } ist nicht bekannt.
report-disrupted-after-rejoin = { $at }: { $by } war seit { $back } zurück, startete eine Wahl in einem höheren Term und zwang { $who } zum Rücktritt. Ein Ausfall von { $who } ist nicht bekannt.
report-missed-heartbeats = { $at }: { $by } hörte nicht rechtzeitig von { $who }, startete eine Wahl in einem höheren Term und zwang { $who } zum Rücktritt. Wahrscheinlich war der Leader oder das Netzwerk langsam.
report-renewal-failed = { $at }: { $who } konnte seine Lease nicht verlängern und verlor die Leader-Rolle.
report-lease-lost = { $at }: { $who } konnte seine Lease nicht verlängern und verlor die Leader-Rolle.
report-lock-taken = { $at }: { $who } stellte fest, dass { $holder } den Lock hielt, und trat zurück.
report-demotion-began = { $at }: { $who } begann, sich herabzustufen, behielt aber den Leader-Lock.
report-release-failed = { $who } konnte die Lease auch nicht freigeben. Eine nicht freigegebene Lease blockiert andere Kandidaten bis zu ihrem Ablauf.
report-uncertain-holder = { $at }: Die Lease gehörte { $holder }. Das kann { $who } unter anderem Namen sein, daher zählt Conclave es nicht als Failover.
report-time-estimated = { $at } (geschätzt)
report-time-about = ca. { $at }
report-store-failing = Anfragen an { $store } schlugen seit { $from } fehl.
report-fatal-error =
    { $at }: { $who } fiel { $disk_full ->
        [true] wegen einer vollen Festplatte
       *[false] laut seinem Log mit einem internen Fehler
    } aus.
report-restarted = Der Neustart erfolgte um { $back }.
report-leader-removed = { $at }: { $who } wurde als amtierender { $role } aus dem Cluster entfernt.
report-unknown-cause = { $at }: { $who } verlor die Leader-Rolle.
report-contact-lost = { $at }: { $witness } hatte spätestens jetzt den Kontakt zu { $who } verloren.
report-lost-by-peers = { $at }: Für { $names } war { $who } nicht mehr der { $role }.
report-replaced-undated = { $who } wurde als Master abgelöst. Conclave fand keine Zeile, die zeigt, warum das geschah oder wann der Server die Rolle aufgab.
report-end-undated = { $who } verlor die Leader-Rolle, aber die Logs zeigen nicht, wann.
report-lease-reacquired = { $who } erwarb die Lease um { $at } erneut, und Conclave fand keine Zeile über einen Verlust dazwischen. Möglicherweise teilen sich zwei Kandidaten dieses Log, oder der Prozess wurde neu gestartet.

## Incident report: time without a leader, and its causes

report-leaderless = Es gab { $duration } lang keinen Leader.
report-leaderless-shown = Die Logs zeigen { $duration } lang keinen Leader.
report-leaderless-to-end = In den letzten { $duration } der Logs ist kein Leader bekannt.
report-no-lines = Für { $duration } dieser Zeit gibt es allerdings von keinem Mitglied Zeilen.
report-omitted-lines = Allerdings sind für { $duration } dieser Zeit Zeilen in der Eingabe als ausgelassen markiert.
report-quorum-restored = Ein Quorum gab es erst wieder, als { $who } um { $at } zurückkam.
report-no-quorum = Ohne { $names } können die bekannten Mitglieder kein Quorum bilden.
report-voter-returned = Der Failover war erst möglich, als { $who } um { $at } zurückkam.
report-failed-election =
    { $names } { $count ->
        [one] kandidierte
       *[other] kandidierten
    }{ $in_term } ohne erkennbaren Erfolg.
report-failed-elections = Die Kandidaturen von { $names } in den { $terms } { $first } bis { $last } blieben ohne erkennbaren Erfolg.
report-failed-pre-votes = Die PreVote-Anfragen von { $names }{ $in_term } blieben ohne erkennbaren Erfolg.
report-failed-election-count = { $who } kandidierte { $count }-mal ohne erkennbaren Erfolg.
report-pending-election =
    Die Logs enden, bevor der Ausgang der { $is_pre_vote ->
        [true] PreVote-Anfragen
       *[false] Kandidatur
    } von { $names }{ $in_term } feststeht.
report-last-attempt-pending = Die Logs enden, bevor der Ausgang des letzten Versuchs feststeht.
report-more-unconfirmed-wins =
    Bis { $at } { $count ->
        [one] endete eine weitere Wahl
       *[other] endeten { $count } weitere Wahlen
    } ebenso.
report-unconfirmed-win =
    { $at }: { $names } { $count ->
        [one] hielt sich für gewählt, Conclave fand aber kein Quorum dafür
       *[other] hielten sich jeweils für gewählt, Conclave fand aber für keinen von ihnen ein Quorum
    }.
report-lease-expiry = Zuerst musste die Lease des vorherigen Leaders ablaufen.
report-lock-holder-failed = { $who } hielt den Lock, war aber nicht arbeitsfähig.
report-not-promoted =
    { $again ->
        [true] { $who } hielt den Lock erneut, gab aber um { $at } auf, ohne als Primary gearbeitet zu haben.
       *[false] { $who } hielt den Lock, gab aber um { $at } auf, ohne als Primary gearbeitet zu haben.
    }
report-lock-not-updated = Patroni beförderte { $who } nicht, weil es den Leader-Lock nicht aktualisieren konnte.
report-store-unreachable = Anfragen von { $names } an { $store } schlugen fehl.

## Incident report: other findings

report-two-leaders = Ab { $at } hielten sich { $names } { $duration } lang beide für den { $role }.
report-writes-discarded = Falls { $who } in dieser Zeit Schreibzugriffe annahm, wurden sie beim Wechsel zum Replikat verworfen.
report-no-change = Conclave fand keinen späteren Leader-Wechsel.
report-unplaced-change = Eine Zeile von { $at } deutet auf einen Leader-Wechsel hin, den Conclave nicht rekonstruieren konnte: „{ $text }“.
# $text ist ein Zitat aus einer Logzeile.
report-warning = { $at }: „{ $text }“
report-warning-by = { $at }, { $who }: „{ $text }“
report-snapshots-same-epoch = Die Metadaten-Snapshots, die { $who } um { $from } und um { $until } schrieb, stammen beide aus Epoche { $first }. Der Controller hat dazwischen also nicht gewechselt.
report-snapshots-later-epoch = Die Metadaten-Snapshots, die { $who } um { $from } und um { $until } schrieb, stammen aus den Epochen { $first } und { $last }. Dazwischen gab es also mindestens eine Controller-Wahl.
report-channel-closed = Eine Zeile „Node … disconnected“ auf einem Kanal zum Controller zeigt keine Wahl an. Kafka schreibt sie auch, wenn eine ungenutzte Verbindung geschlossen wird.
report-leaders = Leader: { $leaders }.
report-leaders-from = ab { $at }
report-leaders-seen = gesehen um { $at }
report-scope = { $system }, { $span }{ $on_date }.
report-member-down = { $who } war spätestens um { $from } beendet.
report-member-down-until = { $who } war von { $from } bis { $until } ausgefallen.
report-member-back-by = { $who } war spätestens um { $from } beendet und lief spätestens um { $until } wieder.
report-member-restarted = { $who } startete um { $at } neu.
report-member-disconnected = Die Verbindungen zu { $who } brachen um { $from } ab.
report-member-disconnected-once = { $peer } meldete um { $from } eine fehlgeschlagene Verbindung zu { $who }.
report-member-disconnected-until = Die Verbindungen zu { $who } brachen um { $from } ab und standen spätestens um { $until } wieder.
report-leases-lost =
    Die Logs zeigen außerdem { $count ->
        [one] eine Lease, die nicht verlängert werden konnte
       *[other] Leases, die nicht verlängert werden konnten
    }: { $leases }.
report-lease-at = { $lease } um { $at }
report-membership = Änderungen der Mitglieder: { $changes }.
report-membership-or-replay = Änderungen der Mitglieder, sofern etcd beim Start nicht frühere wiederholt hat: { $changes }.
report-membership-voter = { $who } wurde um { $at } stimmberechtigt
report-membership-learner = { $who } trat um { $at } ohne Stimmrecht bei
report-membership-left = { $who } schied um { $at } aus
report-omitted =
    ({ $count ->
        [one] 1 weitere Änderung
       *[other] { $count } weitere Änderungen
    } ausgelassen.)
report-violation = Sicherheitseigenschaft verletzt: { $property }. { $evidence }.
report-leader-unknown = Conclave fand keine Zeile, die einen Leader nennt.
report-outcome-leader =
    Die Logs enden mit { $who } als { $is_uncertain ->
        [true] letztem bekannten { $role }
       *[false] { $role }
    }.
report-outcome-masters =
    Die Logs enden mit { $names } als { $count ->
        [one] einzigem bekannten Master
       *[other] bekannten Mastern
    }.
report-outcome-doubtful = Die Logs enden mit Anzeichen dafür, dass der letzte bekannte { $role }, { $who }, ausgefallen sein könnte.
report-outcome-vacant =
    Die Logs enden ohne { $is_excerpt ->
        [true] bekannten { $role }
       *[false] { $role }
    }.
report-outcome-last-leader = Der letzte { $role }, { $who }, fiel um { $at } weg.
report-outcome-no-successor = Die Logs enden, ohne einen { $role } nach { $who } zu zeigen.
report-outcome-unknown = Die Logs zeigen nicht, wer am Ende { $role } war.
report-outcome-no-contact = { $who } war um { $at } noch immer ohne { $role }.
report-outcome-store-failing = Anfragen von { $who } an { $store } schlugen um { $at } noch immer fehl.
report-outcome-unreachable = { $who } konnte { $peer } um { $at } noch immer nicht erreichen.

## Incident report: caveats

report-clock-skew =
    Die Uhr von { $who } ging { $offset } { $ahead ->
        [true] vor
       *[false] nach
    } (abgeleitet aus Nachrichtenlaufzeiten oder Warnungen zur Uhrabweichung). Die Zeitstempel wurden korrigiert.
report-peer-clock-skew =
    Laut Warnungen zur Uhrabweichung ging die Uhr von { $who } gegenüber diesen Logs { $offset } { $ahead ->
        [true] vor
       *[false] nach
    }. Die Zeitsynchronisation sollte auf allen Hosts geprüft werden.
report-time-zone =
    { $who } loggt offenbar in einer Zeitzone, die { $offset } { $ahead ->
        [true] voraus ist
       *[false] zurückliegt
    }, denn sonst stimmt seine Uhr mit den anderen überein. Die Zeitstempel wurden korrigiert.
report-clock-stepped-back = Die Uhr von { $who } sprang um { $offset } zurück. Spätere Zeitstempel wurden um den Sprung bereinigt.
report-clock-stepped-forward = Die Uhr von { $who } sprang offenbar um { $offset } vor, die anderen Uhren dagegen nicht. Die Zeitstempel wurden korrigiert.
report-duplicate-name = Die Logs { $first } und { $second } stammen beide angeblich von { $name }. Prüfe, ob zwei Mitglieder denselben Namen oder dieselbe ID haben.
report-by-elimination =
    { $names } { $count ->
        [one] ist nach seinem Log benannt, in dem Conclave keinen Mitgliedsnamen fand
       *[other] sind nach ihren Logs benannt, in denen Conclave keine Mitgliedsnamen fand
    }.
report-named-after-file =
    { $count ->
        [one] Der Name { $names } ist eine Vermutung und stammt von einer Datei
       *[other] Die Namen { $names } sind Vermutungen und stammen von Dateien
    } ohne verwertbare Zeilen.
report-ambiguous-leader = Der als { $names } angezeigte Leader ließ sich nicht zuordnen. Ein Log mischt Zeilen mehrerer Mitglieder, ohne sie zu nennen.
report-excerpt = Es können Zeilen fehlen, und Conclave erkennt nicht jede Meldung.
report-assumed-timeout = Die Logs nennen den Timeout nicht. Die geschätzten Zeiten gehen daher von einem üblichen Wert aus.
report-request-more = Um herauszufinden, wer führte, füge die Logs aller Mitglieder von der letzten Wahl bis eine Minute nach diesen Zeilen hinzu.
report-request-previous = Falls es einen vorherigen { $role } gab, füge sein Log für die Minute davor hinzu, um zu sehen, warum er abgelöst wurde.
report-attribution =
    { $count ->
        [one] Conclave nimmt an, dass alle diese Zeilen von einem Mitglied stammen.
       *[other] Zeilen, die ihren Urheber nicht nennen, wurden nach ihrer Position in der Datei zugeordnet.
    } Für die Logs mehrerer Mitglieder sind getrennte Dateien zuverlässiger.
report-skipped-changes =
    Conclave hat { $count ->
        [one] eine Zeile übersprungen, die einen Leader-Wechsel zeigen könnte, weil unklar ist, von welchem Mitglied sie stammt.
       *[other] einige Zeilen übersprungen, die einen Leader-Wechsel zeigen könnten, weil unklar ist, von welchem Mitglied sie stammen.
    }
report-absent-members =
    { $count ->
        [one] Kein Log ließ
       *[other] Keine Logs ließen
    } sich { $names } zuordnen.
report-anonymous-logs =
    { $names } { $count ->
        [one] nennt im eigenen Log
       *[other] nennen in den eigenen Logs
    } keinen Namen, daher kann ein Mitglied unter zwei Namen aufgeführt sein.
report-limits-process-exit = Conclave erkennt nicht, warum ein Prozess endete oder hing. Prüfe das Systemlog seines Hosts.
report-limits-kafka = Conclave erkennt nicht, wann genau eine ZooKeeper-Session ablief oder warum ein Broker endete.
report-limits-patroni = Conclave erkennt nicht, wann genau ein Lock ablief.
report-limits-kubernetes = Conclave erkennt nicht, wann genau eine Lease ablief und warum ein Client endete.
report-limits-trace = Dieser Bericht umfasst nur die Ereignisse, die im Trace stehen.
report-limits-no-terms = Es fand in diesen Logs keine { $terms }.

## Logs that can't be analyzed

logs-error-unrecognized = Keine Zeile passt zu einem unterstützten Logformat. Conclave liest Logs von etcd, ZooKeeper, hashicorp/raft (Consul, Nomad, Vault), Redis Sentinel, Redis Cluster, NATS JetStream, Kafka, Patroni und Kubernetes-Leases sowie Traces.
logs-error-unsupported = Das sieht nach Logs von { $system } aus. Conclave unterstützt { $system } nicht.
logs-error-no-timestamps = Das sieht nach Logs von { $system } aus, aber keine Zeile hat einen Zeitstempel. Conclave braucht die Zeiten, um Ursachen von Folgen zu unterscheiden. Kopiere die ganzen Zeilen oder rufe kubectl logs oder docker logs mit --timestamps auf.
logs-error-no-leadership = Das sieht nach Logs von { $system } aus, aber Conclave fand keine Zeile zum Leader des Clusters. Füge die Logs aller Mitglieder ab ihrer letzten Wahl hinzu.
logs-error-no-meta-leader = Das sieht nach Logs von NATS JetStream aus, aber Conclave verfolgt den Meta-Leader und fand keine Zeile dazu. Jeder Stream und jeder Consumer hat eine eigene Raft-Gruppe, daher zählen Zeilen wie „new stream leader“ und „new consumer leader“ nicht. Nötig sind die Zeilen mit „metadata leader“, möglichst von allen Servern.
logs-error-no-usable-files = Keine der Dateien ließ sich analysieren.
logs-error-invalid-trace = Der Trace enthält keine gültigen Ereignisse zur Leader-Wahl.
logs-error-unknown-group = In diesen Logs gibt es keine Gruppe „{ $group }“. Wähle eine von diesen: { $groups }.
logs-error-read = { $file } lässt sich nicht lesen: { $error }
logs-error-scratch = Die temporäre Datei zum Entpacken von { $file } lässt sich nicht schreiben: { $error }
logs-error-unpacked-too-large = Beim Entpacken von { $file } wird die Grenze von { $megabytes } MB für alle entpackten und umgewandelten Daten überschritten. Entpacke die Logs und wähle nur die aus, die den Vorfall abdecken.
logs-error-too-many-lines = Mit { $file } überschreitet die Eingabe die Grenze von { $millions } Millionen Zeilen. Wähle nur den Teil aus, der den Vorfall abdeckt.
logs-error-too-many-files = Die Eingabe überschreitet die Grenze von { $thousands }.000 Dateien. Wähle nur die Logs eines Clusters aus.

## Notes on the input. $reason is one of the messages that start with logs-unused.

logs-note-groups =
    Dieser Bericht behandelt { $group }. Die Logs enthalten außerdem { $kind ->
        [one-lease] die Lease { $others }
        [leases] die Leases { $others }
        [one-master] den Master { $others }
        [masters] die Master { $others }
       *[other] { $others }
    }.
logs-note-group =
    { $group } ({ $events ->
        [one] 1 Ereignis
       *[other] { $events } Ereignisse
    })
logs-note-group-warnings = { $group } (nur Warnungen)
logs-note-unused = Nicht verwendet: { $files }. { $reason }
logs-note-long-lines =
    { $count ->
        [one] Zeile { $line } von { $file } überschreitet die Grenze von { $megabytes } MB. Nur ihr Anfang wurde gelesen.
       *[other] { $count } Zeilen von { $file }, zuerst Zeile { $line }, überschreiten die Grenze von { $megabytes } MB. Nur ihr Anfang wurde gelesen.
    }
logs-note-damaged = { $file } ist abgeschnitten oder beschädigt. Ein Teil des Inhalts kann fehlen.
logs-note-invalid-value = Zeile { $line } von { $file } wurde übersprungen: „{ $field }“ muss { $expected } sein, ist aber { $value }.
logs-note-missing-value = Zeile { $line } von { $file } wurde übersprungen: „{ $field }“ fehlt.
logs-note-invalid-json = Zeile { $line } von { $file } wurde übersprungen: Sie ist kein gültiges JSON-Objekt.
logs-note-more-invalid =
    { $count ->
        [one] 1 weitere ungültige Zeile wurde übersprungen.
       *[other] { $count } weitere ungültige Zeilen wurden übersprungen.
    }
logs-expected-time = eine nicht negative Zahl von Mikrosekunden
logs-expected-integer = eine nicht negative ganze Zahl
logs-expected-name = eine Zahl oder ein Name
logs-expected-kind = eine Ereignisart wie became oder crashed
logs-expected-role = leader, candidate oder follower
logs-expected-flag = true oder false
logs-expected-text = ein String
logs-expected-entry = eine Liste wie [Index, Term, Wert]
logs-unused-empty = Die Datei ist leer.
logs-unused-unrecognized = Keine Zeile passt zu einem unterstützten Logformat.
logs-unused-no-timestamps = Keine Zeile hat einen Zeitstempel.
logs-unused-other-system = Die Zeilen stammen von einem anderen System ({ $system }).
logs-unused-other-group = Die Zeilen gehören zu einer anderen Gruppe.
logs-unused-unknown-group = Die Zeilen lassen nicht erkennen, zu welcher Gruppe sie gehören.
logs-unused-not-text = Das ist kein Text. Falls es ein Log ist, speichere es mit der Kodierung UTF-8.
logs-unused-compression = Das Format { $format } wird nicht unterstützt. Entpacke die Datei zuerst, zum Beispiel mit „{ $command }“.
logs-unused-zip-method = Das ZIP-Archiv ist verschlüsselt oder nicht mit Deflate komprimiert. Entpacke es zuerst.
logs-unused-damaged = Das Archiv ist abgeschnitten oder beschädigt.
logs-unused-nested = Archive dürfen höchstens { $levels } Ebenen tief verschachtelt sein. Entpacke die Datei zuerst.
logs-unused-large-document = Ein JSON-Export aus einem einzigen Dokument darf höchstens { $megabytes } MB groß sein. Exportiere stattdessen JSON Lines oder CSV.
logs-unused-link = Verknüpfungen werden nur verfolgt, wenn sie auf eine Datei außerhalb eines Archivs zeigen.
logs-unused-special = Das ist keine reguläre Datei.
logs-unused-unreadable = Die Datei lässt sich nicht lesen: { $error }.

## Status next to a member

logs-member-unnamed = unbenannt
logs-status-unknown = Zustand unbekannt
logs-status-running = läuft
logs-status-candidate = Kandidat
logs-status-down = ausgefallen
logs-status-down-inferred = ausgefallen (abgeleitet)
logs-status-paused = pausiert
logs-status-unreachable = nicht erreichbar
logs-status-role-unknown = Rolle unbekannt
logs-status-no-leader = kein Leader
logs-status-follows = folgt { $leader }
logs-status-monitors = überwacht { $leader }
logs-status-followers =
    { $count ->
        [0] keine Follower bekannt
       *[other] { $count } Follower
    }

## Headlines

logs-headline-leader = { $who } ist { $role }
logs-headline-leader-in-term = { $who } ist { $role } in { $term } { $number }
# For systems that normally have several leaders, such as the masters of a Redis Cluster.
logs-headline-leaders = { $count } { $role }: { $names }
logs-headline-overlapping-leaders = { $count } { $role } gleichzeitig: { $names }
logs-headline-leader-paused = Leader { $who } ist pausiert
logs-headline-leader-unreachable = Leader { $who } ist nicht erreichbar
logs-headline-no-leader = Es gibt keinen { $role }
logs-headline-no-known-leader = Diese Logs zeigen hier keinen { $role }
logs-headline-next-leader = { $who } wird um { $at } { $role }.
logs-headline-leader-unknown = Diese Logs nennen bis zu diesem Zeitpunkt keinen { $role }

## Events. $in_term is empty or reads like " in term 3".

logs-event-inferred = {" "}(abgeleitet)
logs-event-starts = { $who } startet
logs-event-down = { $who } fällt aus
logs-event-unresponsive = { $who } reagiert nicht mehr
logs-event-unreachable = { $who } ist nicht mehr erreichbar
logs-event-paused = { $who } wird pausiert
logs-event-already-leader = { $who } ist bereits { $role }{ $in_term }
logs-event-role-unknown = Die Logs zeigen nicht, ob { $who } noch { $role } ist
logs-event-becomes-leader = { $who } wird { $role }{ $in_term }
logs-event-follows = { $who } folgt { $leader }{ $in_term }
logs-event-becomes-follower = { $who } wird Follower{ $in_term }
logs-event-steps-down = { $who } tritt zurück
logs-event-no-longer-leader = { $who } ist nicht mehr als { $role } belegt
logs-event-pre-vote = { $who } startet eine PreVote-Runde{ $in_term }
logs-event-election = { $who } startet eine Wahl{ $in_term }
logs-event-votes = { $who } stimmt für { $peer }{ $in_term }
logs-event-votes-self = { $who } stimmt für sich selbst{ $in_term }
logs-event-pre-votes = { $who } gibt { $peer } ein PreVote{ $in_term }
logs-event-pre-votes-self = { $who } zählt sein eigenes PreVote{ $in_term }
logs-event-denies-vote = { $who } verweigert { $peer } die Stimme
logs-event-sees-leader = { $who } erkennt { $peer } als { $role } an
logs-event-loses-named-leader = { $who } verliert seinen Leader { $peer }
logs-event-loses-leader = { $who } verliert seinen Leader
logs-event-loses-peer = { $who } erreicht { $peer } nicht
logs-event-finds-peer = { $who } verbindet sich mit { $peer }
logs-event-commits = { $who } committet Eintrag { $index }{ $in_term }
logs-event-transfer-to = { $who } beginnt die Übergabe der Leader-Rolle an { $peer }
logs-event-transfer = { $who } beginnt die Übergabe der Leader-Rolle
logs-event-shutdown = { $who } wird zum Herunterfahren aufgefordert
logs-event-fatal-error = { $who } hat einen fatalen Fehler
logs-event-joins = { $who } wird stimmberechtigtes Mitglied
logs-event-joins-learner = { $who } tritt ohne Stimmrecht bei
logs-event-leaves = { $who } verlässt den Cluster
logs-event-store-fails = { $who } erhält keine Antwort vom Lock-Dienst
# Joins an event and one of the reasons below.
logs-event-because = { $event }, weil { $reason }
logs-reason-quorum-lost = er das Quorum verloren hat
logs-reason-higher-term = er einen höheren Term gesehen hat
logs-reason-renewal-failed = er seine Lease nicht verlängern konnte
logs-reason-shutdown = er heruntergefahren wird
logs-reason-has-leader = er bereits einen Leader hat
logs-reason-voted-or-ahead = er schon abgestimmt hat oder ein aktuelleres Log besitzt
logs-reason-disk-full = seine Festplatte voll ist

## Safety properties

logs-safety-scope = Nur anhand der Ereignisse in den Logs geprüft.
logs-safety-at = um { $time }
logs-safety-one-leader = Election Safety (höchstens ein Leader pro { $term })
logs-safety-one-vote = Jedes Mitglied stimmt höchstens einmal pro { $term } ab
logs-safety-one-entry = State Machine Safety (alle Mitglieder committen an jedem Index denselben Eintrag)
logs-safety-two-leaders = { $names } waren jeweils Leader in { $term } { $number }
logs-safety-double-vote = { $who } stimmte in { $term } { $number } für { $candidates }
logs-safety-conflicting-commits = { $names } haben an Index { $index } unterschiedliche Einträge committet
logs-safety-entry-term = { $who } (Eintrag aus { $term } { $number })

## Loading logs

logs-page-title = Vorfallanalyse | Conclave
logs-heading = Was ist in deinem Cluster passiert?
logs-intro = Zieh Logdateien, einen Ordner oder ein Archiv hierher, oder füge ein paar Zeilen eines Mitglieds ein. Du erhältst eine Zeitleiste der Leader und Stimmen, die wahrscheinliche Ursache und die nächsten Prüfschritte.
logs-privacy = Deine Logs werden in diesem Browser analysiert und nie hochgeladen.
logs-open-files = Logdateien öffnen
logs-open-folder = Ordner öffnen
logs-show-example = Beispiel zeigen
logs-example-failed = Das Beispiel konnte nicht geladen werden. Prüfe deine Verbindung und versuche es erneut.
logs-paste = Oder füge hier Logzeilen ein
logs-analyze = Analysieren
logs-drop = Logdateien oder Ordner hier ablegen
logs-reading = Lese { $input }
logs-files-and-size =
    { $files ->
        [one] { $size }
       *[other] { $files } Dateien, { $size }
    }
logs-error-parser-stopped = Der Log-Parser wurde unerwartet beendet. Versuche es mit weniger oder kleineren Dateien.
logs-error-browser-read = Der Browser konnte „{ $name }“ nicht lesen. Wenn es ein Ordner ist, öffne ihn auf der Seite Vorfallanalyse.
logs-error-empty-folder = Der Ordner enthält keine Dateien.
logs-supported = Unterstützte Logs
# Each of the following is shown after the name of the system.
logs-supported-etcd = 2.0 bis 3.6, als JSON oder im Textformat
logs-supported-zookeeper = 3.4 bis 3.9
logs-supported-hashicorp = und andere Systeme auf Basis von hashicorp/raft
logs-supported-redis = Sentinel oder Cluster
logs-supported-kafka = Controller-Wahlen im KRaft- oder ZooKeeper-Modus (nicht an einem echten Cluster getestet)
logs-supported-kubernetes = Leases zur Leader-Wahl in Controllern und im Python-Client
logs-supported-patroni = einschließlich der PostgreSQL-Logs
logs-supported-nats = Leader-Wahlen der Meta-Gruppe
logs-supported-custom-name = Dein eigenes Programm
logs-supported-custom = wenn es das dokumentierte Trace-Format schreibt
logs-supported-formats = Die Logs dürfen JSON, Exporte aus Kibana oder Datadog oder Ausgaben von docker compose, kubectl oder journalctl sein. Farbcodes, gzip, verschiedene Zeitzonen, unsortierte und fremde Zeilen sind kein Problem.

## Viewing the analysis

logs-cluster =
    { $system }, { $members ->
        [one] 1 bekanntes Mitglied
       *[other] { $members } bekannte Mitglieder
    }, { $from } bis { $until }{ $on_date }
logs-election-count =
    { $elections ->
        [one] 1 abgeschlossene Wahl
       *[other] { $elections } abgeschlossene Wahlen
    }
logs-totals = { $elections }; geschätzt { $leaderless } ohne Leader
logs-add = Weitere Logs hinzufügen
logs-add-intro = Öffne weitere Logs oder füge sie ein, etwa die eines anderen Mitglieds. Conclave analysiert sie zusammen mit den Logs des aktuellen Berichts.
logs-add-cancel = Zurück zum Bericht
logs-open-other = Andere Logs öffnen
logs-reopen-previous = Vorherigen Bericht öffnen
logs-report-not-saved = Dein Browser konnte diesen Bericht nicht speichern. Er geht verloren, wenn du die Seite neu lädst oder verlässt. Mit „Trace exportieren“ behältst du ihn.
logs-text-not-saved = Dein Browser konnte den eingefügten Text nicht speichern. Er geht verloren, wenn du die Seite neu lädst oder verlässt.
logs-not-offline = Diese Offline-Datei enthält keine Log-Analyse. Öffne die Logs in der vollständigen Web-App.
logs-stage = Clusterzustand zum gewählten Zeitpunkt
logs-legend-overlap = mehrere Leader
logs-legend-last-known = Jede Zeile zeigt den letzten bekannten Zustand.
logs-selected-time = Gewählter Zeitpunkt
logs-zoom-in = Vergrößern
logs-zoom-out = Verkleinern
logs-cited-pasted =
    { $count ->
        [one] Zeile { $numbers }
       *[other] Zeilen { $numbers }
    }
logs-cited-file =
    { $file }, { $count ->
        [one] Zeile { $numbers }
       *[other] Zeilen { $numbers }
    }
logs-diagnosis-heading = Diagnose
logs-nearby-warnings = Warnungen aus derselben Zeit, möglicherweise ohne Zusammenhang
logs-checks-heading = Was du prüfen solltest
logs-simulate-cause = Ähnlichen Vorfall simulieren
logs-simulate-cause-hint = Öffnet in einem neuen Tab ein allgemeines Beispiel mit derselben Auswirkung auf den Leader. Knoten, Zeiten und der genaue Fehler stammen nicht aus deinen Logs.
logs-group = Bericht für
logs-group-option =
    { $name } ({ $count ->
        [one] 1 Ereignis
       *[other] { $count } Ereignisse
    })
logs-group-hint = Diese Logs enthalten mehrere Gruppen mit jeweils eigenem Leader.
logs-group-reopen = Diese Logs enthalten mehrere Gruppen. Um eine andere zu wählen, öffne die Logs auf dieser Seite erneut.
logs-why = Warum?
logs-why-unknown = Die Logs zeigen nicht, was das ausgelöst hat.
logs-why-method = Die Ursachen sind aus der Reihenfolge der Ereignisse in den Logs abgeleitet. Wähle einen Schritt, um dorthin zu springen.
logs-filter-members = Mitglieder
logs-filter-votes = Stimmen
logs-filter-routine = Verbindungen und andere Routineereignisse
logs-events-all =
    { $count ->
        [one] 1 Ereignis. Wähle es, um dorthin zu springen.
       *[other] { $count } Ereignisse in zeitlicher Reihenfolge. Wähle eines, um dorthin zu springen.
    }
logs-events-nearby = { $count } Ereignisse in zeitlicher Reihenfolge. Angezeigt werden nur die um den gewählten Zeitpunkt.
logs-all-lines-recognized = Alle Zeilen haben ein bekanntes Format. Der Bericht verwendet nur Meldungen, die Conclave der Leader-Rolle zuordnen kann.
logs-skipped-lines =
    { $count ->
        [one] 1 nicht erkannte Zeile
       *[other] { $count } nicht erkannte Zeilen
    } übersprungen:
logs-and-more = und { $count } weitere
logs-members-shown = Nur die ersten { $count } Mitglieder werden angezeigt.

## Exporting

logs-copy-report = Bericht kopieren
logs-export-svg = SVG exportieren
logs-export-png = PNG exportieren
logs-export-animation = Animiertes SVG exportieren
logs-export-sequence = Sequenzdiagramm exportieren
logs-copy-mermaid = Als Mermaid kopieren
logs-export-hint = Ergänze deinen Bericht um eine Abbildung. Standbilder zeigen den gewählten Zeitpunkt, Animationen und Sequenzdiagramme den sichtbaren Teil der Zeitleiste.
logs-time-range = { $from } bis { $until }
logs-image-credit = Von Conclave aus Logs erzeugt: { $cluster }
logs-export-trace = Trace exportieren
logs-export-trace-hint = Du kannst den Trace hier wieder öffnen oder in deine eigene Seite einbetten.
logs-simulate = Im Simulator fortsetzen
logs-simulate-hint = Öffnet ein bearbeitbares Szenario mit denselben Mitgliedern, demselben ersten Leader und denselben Fehlern. Ruhige Phasen werden verkürzt.

## Simulating the incident with other settings

what-if-title = Was wäre, wenn?
what-if-intro = Nach dem ersten Fehler war der Cluster { $duration } ohne Leader. Der Simulator kann dieselben Fehler nachspielen und dabei jeweils eine Einstellung ändern.
what-if-start = 1.000 Läufe simulieren
what-if-observed = In deinen Logs
what-if-actual-settings = Mit deinen Einstellungen
# Used when the logs don't reveal the settings.
what-if-typical-settings = Mit üblichen Einstellungen
what-if-with-pre-vote = Mit PreVote
what-if-without-pre-vote = Ohne PreVote
what-if-half-timeouts = Mit halbierten Timeouts
what-if-members = Mit { $count } Mitgliedern
what-if-same = etwa gleich
what-if-shorter = { $duration } kürzer
what-if-longer = { $duration } länger
what-if-range = 95 % der Läufe: { $low } bis { $high }
what-if-baseline =
    Ohne Änderung sind 95 % der Läufe { $low } bis { $high } ohne Leader. { $matches_logs ->
        [true] Deine Logs liegen in diesem Bereich.
       *[false] Deine Logs liegen außerhalb, also weichen entweder deine Einstellungen ab oder es war etwas beteiligt, das nicht simuliert wird.
    }
what-if-limits = Die Simulation bildet deine Maschinen, Festplatten und Clients nicht ab.
what-if-pause-assumed = {" "}Mitglieder, die nicht mehr reagierten, werden als pausiert simuliert, weil sich Pause und Partition in den Logs nicht unterscheiden lassen.
