### The likely cause of an incident in the logs of a real cluster. $who and $peer are members, and $at is a timestamp.

## The first sentences of a diagnosis. $cause is one of the causes below.

diagnosis-leader-change = { $who } verlor um { $at } die Leader-Rolle.
diagnosis-unknown = Conclave fand keine Ursache.
diagnosis-successor =
    { $is_dated ->
        [true] { $to } übernahm um { $at }.
       *[false] { $to } hatte spätestens um { $at } übernommen.
    }
diagnosis-regained =
    { $is_dated ->
        [true] { $to } erhielt die Leader-Rolle um { $at } zurück.
       *[false] { $to } hatte die Leader-Rolle spätestens um { $at } zurück.
    }
diagnosis-rejoined = { $who } war spätestens um { $at } wieder als Follower dabei.
diagnosis-change-count = In diesen Logs hat ein Leader { $count }-mal seine Rolle verloren oder abgegeben.
diagnosis-earlier-change = Zuvor verlor { $who } um { $at } die Leader-Rolle.
diagnosis-explained-end = { $at }: { $who } verlor die Leader-Rolle. Wahrscheinliche Ursache: { $cause }.
diagnosis-takeover = { $to } übernahm um { $at } von { $who }. Wahrscheinliche Ursache: { $cause }.
diagnosis-silence =
    { $who } meldete { $has_resumed ->
        [true] von { $at } bis { $until }
       *[false] nach { $at }
    } { $is_total ->
        [true] nichts
       *[false] keine Verlängerung des Locks
    }, und nach { $duration } Stille { $is_dated ->
        [true] übernahm { $to }
       *[false] hatte { $to } übernommen
    }.
diagnosis-gap = { $who } protokollierte von { $at } bis { $until } nichts.
diagnosis-lock-vacant-by = { $at }: Der Leader-Lock, den { $who } gehalten hatte, war spätestens jetzt frei.
diagnosis-lock-moved-by = { $at }: { $who } hielt den Leader-Lock nicht mehr.
diagnosis-election = { $who } wurde um { $at } zum { $role } gewählt. Wahrscheinliche Ursache: { $cause }.
diagnosis-no-leader = Soweit diese Logs zeigen, konnte { $period } kein { $role } gewählt werden.
diagnosis-no-leader-seen =
    Soweit diese Logs zeigen, { $count ->
        [one] war
       *[other] waren
    } { $names } { $period } ohne { $role }.
diagnosis-no-leader-at-end = Ein Versuch, einen { $role } zu wählen, war bis { $at } ohne Erfolg, und die Logs enden weniger als eine Sekunde später.
diagnosis-minority-view =
    Falls nur { $names } betroffen { $count ->
        [one] war
       *[other] waren
    }, hatten die anderen Mitglieder womöglich weiterhin einen { $role }.
diagnosis-no-failover = Soweit diese Logs zeigen, gelang { $period } kein Failover.
diagnosis-no-failover-seen =
    Soweit diese Logs zeigen, { $count ->
        [one] sah der Sentinel
       *[other] sahen die Sentinels
    } { $names } { $period } keinen erfolgreichen Failover.
diagnosis-period = von { $at } bis { $until }
diagnosis-period-open = ab { $at }
diagnosis-store-failed = { $who } konnte die Lease um { $at } nicht lesen oder aktualisieren.
diagnosis-lease = Lease { $lease }: { $text }
diagnosis-contact-lost = { $witness } verlor um { $at } den Kontakt zum { $role } { $who }.
diagnosis-contact-lost-unconfirmed = Entweder ist { $who } ausgefallen, oder { $witness } war davon abgeschnitten.
diagnosis-shared-loss = { $names } verloren um { $at } innerhalb von { $duration } ihren Leader.
diagnosis-shared-loss-at-once = { $names } verloren um { $at } ihren Leader.
diagnosis-probable-successor = { $to } wurde wahrscheinlich um { $at } gewählt. Conclave fand aber keine Zeile, die ein Quorum von Followern bestätigt.
diagnosis-recovered = Um { $at } zeigen die Logs wieder einen { $role }.
diagnosis-serving-again = Um { $at } lief { $who } wieder als Primary.
diagnosis-candidate-cause = Möglicher Zusammenhang: { $text }
diagnosis-cut-off = Wahrscheinliche Ursache: { $who } war von den anderen Mitgliedern abgeschnitten.
diagnosis-contact-restored = { $who } hatte um { $until } wieder Kontakt zu { $leader }, und Conclave fand keinen Leader-Wechsel.
diagnosis-marked-down = Sentinel markierte den Master { $who } um { $at } als ausgefallen. Wahrscheinliche Ursache: { $cause }.
diagnosis-failover-aborted = Sentinel brach einen Failover ab.
diagnosis-failover-retried = Ein späterer Versuch gelang.
diagnosis-early-failover = { $who } startete um { $at } einen Failover, noch bevor diese Logs einen Ausfall des Masters { $master } erkennen lassen.
diagnosis-early-failover-unexplained = Conclave fand keine Ursache für den Failover.
diagnosis-failed-join = { $who } konnte sich um { $at } dem Leader nicht anschließen.
diagnosis-likely-cause = Wahrscheinliche Ursache: { $cause }.
diagnosis-warning = Die Logs deuten um { $at } auf ein Problem hin: { $cause }.
diagnosis-warning-outcome = Conclave fand keinen Leader-Wechsel, dieses Problem kann aber einen auslösen.
diagnosis-further-change =
    { $is_earlier ->
        [true] Zuvor
       *[false] Außerdem
    }: { $text }
diagnosis-circumstance = Außerdem gegen { $at }:

## Causes

diagnosis-cause-slow-disk = eine langsame Festplatte
diagnosis-cause-pause = eine Prozesspause
diagnosis-cause-overload = ein überlastetes oder pausiertes Mitglied
diagnosis-cause-out-of-memory = zu wenig Arbeitsspeicher auf dem Leader
diagnosis-cause-disk-full = eine volle Festplatte
diagnosis-cause-fatal-error = ein schwerer Fehler auf dem Leader
diagnosis-cause-leader-down = ein Ausfall des Leaders
diagnosis-cause-shutdown = Der Leader wurde heruntergefahren
diagnosis-cause-leader-removed = Der Leader wurde aus dem Cluster entfernt
diagnosis-cause-restart = ein Neustart
diagnosis-cause-membership-change = eine Änderung der Mitgliedschaft
diagnosis-cause-planned-transfer = eine geplante Übergabe der Leader-Rolle
diagnosis-cause-partition = eine Netzwerkpartition
diagnosis-cause-unresponsive-leader = der Leader antwortete nicht mehr
diagnosis-cause-cluster-mismatch = Mitglieder aus verschiedenen Clustern
diagnosis-cause-tls = TLS-Fehler zwischen den Mitgliedern
diagnosis-cause-dns = fehlgeschlagene DNS-Abfragen
diagnosis-cause-unreachable-peers = nicht erreichbare Mitglieder
diagnosis-cause-lost-quorum = Verlust des Quorums
diagnosis-cause-lease-renewal = eine fehlgeschlagene Lease-Verlängerung
diagnosis-cause-failsafe-check = eine fehlgeschlagene Failsafe-Prüfung
diagnosis-cause-store-unreachable = fehlgeschlagene Lease-Anfragen
diagnosis-cause-session-expired = eine abgelaufene ZooKeeper-Session
diagnosis-cause-session-timeout = ein Timeout der Verbindung zu ZooKeeper
diagnosis-cause-lock-vacant = ein abgelaufener oder freigegebener Leader-Lock
diagnosis-cause-disruptive-member = Ein zurückkehrendes Mitglied verdrängte den Leader
diagnosis-cause-higher-term = Ein anderes Mitglied startete eine Wahl
diagnosis-cause-isolated-follower = ein Follower, der den Kontakt zu einem funktionierenden Leader verlor
diagnosis-cause-no-eligible-replica = Kein Replikat kam als Nachfolger infrage
diagnosis-cause-ineligible-replica = ein Replikat, das nicht befördert werden durfte
diagnosis-cause-promotion-timeout = ein Timeout beim Hochstufen eines Replikats
diagnosis-cause-epoch-mismatch = abweichende Epochen
diagnosis-cause-not-a-voter = ein Mitglied ohne Stimmrecht
diagnosis-cause-bind-failed = ein Port, der sich nicht öffnen ließ
diagnosis-cause-local-error = ein lokaler Fehler
diagnosis-cause-damaged-data = ein Mitglied mit verlorenen oder beschädigten Daten
diagnosis-cause-member-leaving = ein Server, der den Cluster gerade verließ
diagnosis-cause-zxid-rollover = ein zxid-Überlauf

## Failed elections

diagnosis-attempt = { $who } startete in { $term } { $number } eine Wahl ohne erkennbaren Erfolg.
diagnosis-attempts = { $who } startete in den { $terms } { $first } bis { $last } Wahlen ohne erkennbaren Erfolg.
diagnosis-pre-votes = { $who } forderte ohne erkennbaren Erfolg PreVotes an.
diagnosis-no-majority = { $who } suchte ohne erkennbaren Erfolg eine Mehrheit.
diagnosis-witnessed = { $who } erfuhr in den { $terms } { $first } bis { $last } von keinem Leader.
diagnosis-rejected-candidates = Dieses Mitglied lehnte Stimmanfragen von { $names } ab.
diagnosis-votes-rejected =
    { $names } { $count ->
        [one] war erreichbar und lehnte
       *[other] waren erreichbar und lehnten
    } den Kandidaten ab. Entweder lag dessen Log zurück, oder die Stimme war schon vergeben.
diagnosis-last-log-term = Der letzte Logeintrag des Kandidaten stammt aus Term { $number }.
diagnosis-rival-leaders = { $names } wechselten jeweils in den Zustand LEADING, aber Conclave fand für keinen dieser Server ein Quorum von Followern.

## Evidence. $error is one of the errors below, and $store is the object of a verb or preposition.

diagnosis-slow-sync = Ein Festplatten-Sync auf { $who } dauerte { $duration }.
diagnosis-slow-disk = { $who } meldete, dass ein Festplatten-Sync zu lange dauerte.
diagnosis-paused-for = { $who } war { $duration } lang pausiert, etwa durch Garbage Collection.
diagnosis-paused = { $who } erkannte eine Pause oder einen Uhrensprung und wechselte in den TILT-Modus.
diagnosis-late-heartbeats = { $who } sendete Heartbeats bis zu { $duration } zu spät.
diagnosis-slow-processing = { $who } brauchte { $duration }, um eine Nachricht zu verarbeiten.
diagnosis-overloaded = { $who } meldete Überlastung.
diagnosis-cannot-connect = { $who } konnte keine Verbindung zu { $names } aufbauen ({ $error }).
diagnosis-connections-failed = Verbindungen von oder zu { $who } schlugen fehl ({ $error }).
diagnosis-local-error = Der zitierte Fehler ist lokal. Das Problem liegt also bei { $who } selbst.
diagnosis-restarted = { $who } war spätestens um { $at } neu gestartet.
diagnosis-started = { $who } startete um { $at }.
diagnosis-voter-added = { $who } wurde um { $at } als stimmberechtigtes Mitglied hinzugefügt.
diagnosis-quorum-raised = Dadurch stieg das Quorum auf { $quorum } von { $count } Stimmen.
diagnosis-voter-counts = Das Quorum ist die Mehrheit aller stimmberechtigten Mitglieder, auch der noch nicht gestarteten.
diagnosis-member-removed = { $who } wurde um { $at } aus dem Cluster entfernt.
diagnosis-reconfigured = { $who } meldete um { $at } eine Änderung der Mitgliedschaft.
diagnosis-peer-reached = Die Verbindung kam um { $at } zustande.
diagnosis-matched-by-timing = { $who } ist wahrscheinlich { $name }, denn das Mitglied führte, bis die anderen diesen { $role } verloren.
diagnosis-shutting-down = { $who } wurde gerade heruntergefahren.
diagnosis-manual-failover = Um { $at } wurde ein manueller Failover angefordert.
diagnosis-failover-completed = { $who } übernahm um { $at } in einer geplanten Übergabe als Master.
diagnosis-failover-incomplete = Conclave fand keine Zeile, die zeigt, dass diese geplante Übergabe abgeschlossen wurde.
diagnosis-quorum-silent = { $who } erhielt nicht rechtzeitig Antwort von einer Mehrheit der Mitglieder.
diagnosis-quorum-pause = Das passiert auch, wenn der Leader selbst pausiert.
diagnosis-members-down =
    { $names } { $count ->
        [one] war
       *[other] waren
    } nicht verfügbar.
diagnosis-members-down-partial = { $who } hörte nichts von { $names } und von mindestens einem weiteren Mitglied, das die Logs nicht nennen.
diagnosis-votes-unanswered = Eine frühere Wahl lief ab, weil { $who } keine Antwort von { $names } erhielt.
diagnosis-sentinel-not-elected = { $who } brach einen Failover wegen zu weniger Stimmen ab. Nötig sind sowohl das konfigurierte Quorum als auch eine Mehrheit aller bekannten Sentinels, einschließlich ausgefallener oder ersetzter.
diagnosis-sentinel-vote-count = Die Wahl ging trotz { $count } Stimmen verloren. Prüfe daher mit SENTINEL SENTINELS, ob veraltete Sentinels eingetragen sind.
diagnosis-sentinels-down =
    { $count } der { $total } bekannten Sentinels { $count ->
        [one] war
       *[other] waren
    } ausgefallen ({ $names }), und { $votes ->
        [one] 1 Stimme ist
       *[other] { $votes } Stimmen sind
    } keine Mehrheit.
diagnosis-renewal = { $who } konnte den Leader-Lock nicht aktualisieren.
diagnosis-store-error = Anfragen von { $who } an { $store } schlugen fehl ({ $error }).
diagnosis-store-slow-disk = Dahinter könnte eine langsame Festplatte stecken: Um { $at } meldete { $system } einen Sync, der { $duration } dauerte.
diagnosis-store-slow-request = Dahinter könnte ein langsamer Datenspeicher stecken: Eine Anfrage an ihn dauerte { $duration } und endete um { $at }.
diagnosis-store-no-leader = Um { $at } hatte ein Mitglied des Clusters ({ $system }) keinen Leader. Dadurch können solche Anfragen fehlschlagen.
diagnosis-session-expired = ZooKeeper erhielt innerhalb des Session-Timeouts keine Nachricht von { $who } und löschte deshalb die ephemeren Znodes dieses Brokers.
diagnosis-session-silent-for = { $who } erhielt { $duration } lang keine Nachricht von ZooKeeper.
diagnosis-session-silent = { $who } erhielt nicht rechtzeitig eine Nachricht von ZooKeeper.
diagnosis-session-at-risk = Verbindet sich ein Broker nicht innerhalb des Session-Timeouts neu, läuft seine Session ab, und ein Controller verliert seine Rolle. Conclave fand keine Zeile, die einen Ablauf zeigt.
diagnosis-lock-vacant = { $to } erwarb den Lock. Das ist nur möglich, solange ihn kein Mitglied hält.
diagnosis-probe-failed = Kurz zuvor war die REST-API von { $who } nicht erreichbar ({ $error }). Patroni auf { $who } war also wahrscheinlich ausgefallen oder vom Netzwerk getrennt.
diagnosis-failover-requested = Dabei wurde eine Anforderung für einen Switchover oder einen manuellen Failover gelöscht. Der Wechsel war also wahrscheinlich beabsichtigt.
diagnosis-saw-higher-term = { $who } sah eine höhere Nummer ({ $term }) und trat zurück. Das geschieht auch, nachdem ein Leader pausiert oder vom Netzwerk getrennt war.
diagnosis-higher-term =
    { $rejoined ->
        [true] { $peer } war nicht erreichbar gewesen und kam mit einer höheren Nummer ({ $term }) zurück, sodass { $who } zurücktreten musste.
       *[false] { $peer } hatte eine höhere Nummer ({ $term }), sodass { $who } zurücktreten musste.
    }
diagnosis-rejected-for-leader = { $who } erhielt von { $names } keine Stimme, weil es noch einen Leader gab, und { $leader } arbeitete danach als Leader weiter.
diagnosis-rejected-repeatedly = { $who } erhielt von { $names } in mehreren Runden keine Stimme, weil es noch einen Leader gab.
diagnosis-leader-no-contact = { $leader } meldete außerdem, { $who } nicht zu erreichen.
diagnosis-ineligible-lag = Der Replikationsrückstand von { $names } überstieg maximum_lag_on_failover.
diagnosis-ineligible-old-timeline = Die Timeline von { $names } lag hinter der des Clusters, was check_timeline nicht zulässt.
diagnosis-ineligible-unknown-timeline = Patroni konnte die Timeline von { $names } nicht ermitteln, was check_timeline aber verlangt.
diagnosis-ineligible-disconnected = Die Verbindung von { $names } zum Master war länger unterbrochen, als cluster-replica-validity-factor erlaubt.
diagnosis-ineligible-all = Die Suche von { $names } ergab kein geeignetes Replikat. Sentinel übergeht Replikate, die ausgefallen oder zu lange getrennt sind oder die Priorität 0 haben.
diagnosis-ineligible-tagged = Das Tag nofailover schließt { $names } vom Failover aus.
diagnosis-ineligible-watchdog = Der vorgeschriebene Watchdog auf { $names } war unbrauchbar.
diagnosis-ineligible-pre-promote = Das Skript pre_promote schlug auf { $names } fehl.
diagnosis-ineligible-primary-alive = PostgreSQL lief auf { $names } noch als Primary.
diagnosis-ineligible-peer-ahead = Die WAL-Position von { $names } war weiter.
diagnosis-ineligible-peer-preferred = Bei gleicher WAL-Position war die failover_priority von { $names } höher.
diagnosis-zxid-rollover = Der 32-Bit-Transaktionszähler lief über. ZooKeeper erzwang deshalb eine Wahl, um eine neue Epoche zu beginnen. Das ist so vorgesehen.
diagnosis-still-running = { $who } war nicht abgestürzt, sondern sendete um { $at } noch Nachrichten als Leader. Damit bleiben ein hängender Prozess oder ein Netzwerkproblem.
diagnosis-stale-message = { $who } war vermutlich nicht abgestürzt: Eine noch als Leader gesendete Nachricht traf um { $at } ein, als der nächste Term schon begonnen hatte.
diagnosis-missed-renewal =
    { $who } meldete nach { $at } für { $duration } keine Verlängerung des Locks, also länger als die voreingestellte ttl. { $is_lock_gone ->
        [true] Danach antwortete etcd, dass der Leader-Schlüssel fehlte. Der Lock war also abgelaufen.
       *[false] Der Lock lief in dieser Zeit vermutlich ab.
    } Falls keine Zeilen fehlen, hing Patroni oder sein Host.
diagnosis-sdown = Ein Sentinel erhielt von { $who } nicht rechtzeitig eine gültige Antwort und markierte den Server als subjektiv ausgefallen (+sdown). Conclave fand keine Zeile mit +odown, die zeigen würde, dass ein Quorum der Sentinels zustimmte.
diagnosis-odown = Ein Quorum der Sentinels erhielt von { $who } nicht rechtzeitig eine gültige Antwort. Der Server wurde deshalb als objektiv ausgefallen markiert (+odown).
diagnosis-odown-votes =
    { $count ->
        [one] 1 Sentinel erhielt
       *[other] { $count } Sentinels erhielten
    } von { $who } nicht rechtzeitig eine gültige Antwort. Damit war das Quorum von { $quorum } erreicht, und der Server wurde als objektiv ausgefallen markiert (+odown).
diagnosis-promotion-timeout = Das ausgewählte Replikat meldete sich nicht innerhalb des Failover-Timeouts als Master.
diagnosis-epochs = Die Epoche des Leaders ({ $leader }) war niedriger als die Epoche, die { $who } schon akzeptiert hatte ({ $own }). Ein Server folgt nie einem Leader aus einer früheren Epoche.
diagnosis-epoch-lower = Die Epoche des Leaders war niedriger als die Epoche, die dieser Server schon akzeptiert hatte. Ein Server folgt nie einem Leader aus einer früheren Epoche.
diagnosis-unresponsive = In Frage kommen ein Absturz, eine Pause und eine Netzwerkpartition.
diagnosis-unresponsive-resumed = { $who } lief später ohne Neustart weiter. Damit bleiben eine Pause oder eine Netzwerkpartition.
diagnosis-predecessor-silent = { $who } antwortete ab { $at } nicht mehr auf Gossip-Anfragen. Wahrscheinlich war es der vorherige Leader, auch wenn keine Zeile das sagt.
diagnosis-silence-ongoing = Falls keine Zeilen fehlen, ist { $who } eingefroren oder abgestürzt.
diagnosis-silence-ended = Falls keine Zeilen fehlen, war { $who } eingefroren.
diagnosis-database-unmanaged = War nur Patroni betroffen, hat sein PostgreSQL möglicherweise neben { $to } weiter Schreibzugriffe angenommen (Split Brain).
diagnosis-primaries-overlapped = { $who } stufte sich erst nach dieser Pause herab und war daher { $duration } lang zugleich mit { $to } Primary. War nur Patroni eingefroren, konnten beide Schreibzugriffe annehmen (Split Brain).
diagnosis-stall-start = Diese Verzögerung begann etwa um { $at }.
diagnosis-throttled = Die Anfragen scheiterten am Rate Limiter des Clients und wurden nie gesendet. Der Limiter scheitert auch, wenn ein langsamer API-Server die Frist aufgebraucht hat.
diagnosis-logged-error = { $who } meldete „{ $text }“.

diagnosis-error-cluster-mismatch = abweichende Cluster-ID oder abweichender Cluster-Name
diagnosis-error-certificate = ein Zertifikat ist abgelaufen oder noch nicht gültig
diagnosis-error-tls = TLS-Handshake fehlgeschlagen
diagnosis-error-denied = keine Berechtigung
diagnosis-error-dns = Hostname nicht auflösbar
diagnosis-error-no-route = keine Route zum Host
diagnosis-error-refused = Verbindung abgelehnt
diagnosis-error-etcd = etcd meldete einen Fehler
diagnosis-error-timeout = Timeout
diagnosis-error-throttled = vom Rate Limiter des Clients zurückgehalten
diagnosis-error-quoted = „{ $text }“
diagnosis-error-unspecified = Grund unbekannt

## Conditions that a member states. $when is one of the two phrases below.

diagnosis-when-once = um { $at }
diagnosis-when-repeatedly = zwischen { $at } und { $until }
diagnosis-when-twice = um { $at } und erneut um { $until }
diagnosis-when-episodes = { $count }-mal zwischen { $at } und { $until }
diagnosis-notice-no-leader = { $who } meldete { $when }, keinen Kontakt zu einem { $role } zu haben.
diagnosis-notice-no-holder = { $who } stellte { $when } fest, dass kein Mitglied den Leader-Lock hielt.
diagnosis-notice-not-serving = { $who } wies { $when } Clients ab. Das tut ein ZooKeeper-Server beim Start und immer dann, wenn er zu keinem Quorum mit einem Leader gehört.
diagnosis-notice-no-high-watermark = { $who } meldete { $when }, die High Watermark des Metadaten-Logs nicht zu kennen. Ein Knoten erfährt sie, sobald er Kontakt zu einem Leader mit Quorum hat.
diagnosis-notice-unregistered = { $who } fuhr um { $at } herunter, weil die Registrierung bei einem aktiven Controller nicht gelang.
diagnosis-notice-leader-unreachable = { $who } konnte sich { $when } nicht mit dem Quorum-Port des gewählten Leaders verbinden ({ $error }).
diagnosis-notice-lost-leader = { $who } folgte ab { $at } seinem Leader { $names } nicht mehr.
diagnosis-notice-stopped-following = { $who } war Follower und folgte ab { $at } seinem Leader nicht mehr.
diagnosis-notice-rejoining-unknown =
    { $is_at_end ->
        [true] Sein Log endet zu früh, um zu zeigen, ob dieses Mitglied danach wieder einem Leader folgte.
       *[false] Conclave fand keine Zeile, in der dieses Mitglied wieder einem Leader folgt. Die anderen hatten aber möglicherweise weiter einen Leader.
    }
diagnosis-notice-leader-timed-out = { $who } wartete { $when } vergeblich auf seinen Leader und folgte ihm danach nicht mehr. Möglich sind ein Ausfall des Hosts, eine Pause und eine Netzwerkpartition.
diagnosis-notice-join-timed-out = { $who } erreichte { $when } den Timeout, noch während des Beitritts zu einem neu gewählten Leader. Dieser darf höchstens tickTime × initLimit dauern.
diagnosis-notice-failsafe-unanswered = { $who } erreichte den Lock-Dienst nicht, und die Failsafe-Prüfung blieb { $when } ohne Antwort von { $names }. Im Failsafe-Modus behält ein Primary seine Rolle nur, wenn alle Mitglieder antworten.
diagnosis-notice-follower-lost = Der Leader { $who } wartete { $when } vergeblich auf einen Follower oder Observer. Deshalb allein tritt ein Leader nicht zurück.
diagnosis-notice-store-failed = Anfragen von { $who } an { $store } schlugen { $when } fehl ({ $error }). Ein Leader, der seinen Lock oder seine Lease nicht verlängern kann, muss zurücktreten.
diagnosis-notice-master-restarted = { $who } bemerkte { $when }, dass der Master { $names } neu gestartet war (+reboot). Ein schneller Neustart löst standardmäßig keinen Failover aus, und ein Master ohne Persistenz kommt leer zurück.
diagnosis-notice-behind = { $who } bestand { $when } den Health Check nicht, weil der Server hinter dem Meta-Leader zurücklag.
diagnosis-notice-group-stalled = { $who } meldete { $when }, dass ein Stream oder Consumer kein Quorum hatte. Diese haben eigene Raft-Gruppen, und Conclave verfolgt nur den Leader der Meta-Gruppe.
diagnosis-notice-slow-route = { $who } meldete { $when }, dass eine Route zu einem anderen Server überlastet war oder nicht antwortete. Raft-Heartbeats laufen über diese Routen, daher kann das eine Wahl auslösen.
diagnosis-notice-slow-request = { $who } meldete { $when } langsame Anfragen, die bis zu { $duration } dauerten. Mögliche Ursachen sind eine langsame Festplatte, Überlastung, eine große Antwort oder ein fehlender Leader.
diagnosis-notice-node-failed = { $who } führte { $names } { $when } als ausgefallen (FAIL). Conclave fand keine Zeile, die die Übernahme durch ein Replikat zeigt.
diagnosis-notice-fail-cleared = Die Markierung für { $who } von { $at } wurde nach { $duration } aufgehoben.
diagnosis-notice-fail-remains = Bis zum Ende des Logs wurde die letzte Markierung für { $names } nicht aufgehoben.
diagnosis-notice-sync-failed =
    Die vollständige Synchronisierung von { $who } mit dem Master { $is_timeout ->
        [true] lief { $when } in einen Timeout (repl-timeout)
       *[false] schlug { $when } fehl
    }. Ein nicht synchrones Replikat wird möglicherweise nicht hochgestuft{ $is_sharded ->
        [true] {" "}(cluster-replica-validity-factor).
       *[false] .
    }
diagnosis-notice-stuck-switchover =
    Ein Switchover{ $has_target ->
        [true] {" "}zu { $names }
       *[false] {""}
    } lief ab { $at } mindestens { $duration } lang, und keine Zeile zeigt seinen Abschluss.
diagnosis-notice-stuck-demotion = { $who } begann um { $at }, sich herabzustufen, und war { $duration } später noch nicht fertig.
diagnosis-notice-stuck-operation = { $who } war um { $at } mit „{ $text }“ beschäftigt und { $duration } später noch nicht fertig.
diagnosis-notice-lock-kept = { $who } verlängerte weiter den Leader-Lock, daher konnte kein Replikat übernehmen.
diagnosis-notice-demotion-reason = Die Herabstufung begann, nachdem eine Anfrage an { $store } fehlgeschlagen war.
diagnosis-notice-sentinel-down =
    { $who } markierte { $count ->
        [one] den Sentinel
       *[other] die Sentinels
    } unter { $names } als ausgefallen. Ein Failover braucht eine Mehrheit der Sentinels.
diagnosis-notice-partition-election = { $who } konnte { $when } keinen Leader für eine Partition wählen. Meist war dann kein In-Sync-Replikat verfügbar. Conclave verfolgt nur den Controller, nicht die Leader der Partitionen.
diagnosis-notice-renewal-failed = { $who } konnte den Leader-Lock { $when } nicht aktualisieren. Conclave fand keine Zeile, die zeigt, was darauf folgte.
diagnosis-notice-not-promoted = { $who } konnte den Leader-Lock { $when } nicht aktualisieren und wurde daher von Patroni nicht zum Primary befördert.
diagnosis-notice-not-voter = { $who } startete keine Wahl, weil seine Raft-Konfiguration leer ist oder ihn nicht als Voter führt. Das bleibt so, bis der Cluster initialisiert wird oder ein Leader den Server hinzufügt.
diagnosis-notice-removed =
    { $who } erfuhr um { $at }, dass es aus dem Cluster entfernt worden war{ $is_etcd ->
        [true] . Für eine Rückkehr muss das Mitglied mit leerem Datenverzeichnis neu hinzugefügt werden.
       *[false] .
    }
diagnosis-notice-bind-failed = { $who } konnte { $when } seinen Wahl-Port oder Quorum-Port nicht öffnen. Der Port ist womöglich belegt, oder die konfigurierte Adresse gehört nicht zu diesem Host.
diagnosis-notice-no-callback = { $who } erreichte { $names } wiederholt, erhielt aber keine Verbindung zurück. Bei einer Wahl in ZooKeeper muss der Server mit der höheren ID die Verbindung aufbauen.
diagnosis-notice-not-healthiest =
    { $count ->
        [one] { $names } verzichtete { $when } auf den freien Leader-Lock, weil es nicht der am besten geeignete Knoten war. Womöglich liegt es zurück, ist kein synchrones Standby, oder ein anderes Mitglied ist weiter.
       *[other] { $names } verzichteten { $when } auf den freien Leader-Lock, weil keines davon der am besten geeignete Knoten war. Womöglich liegen sie zurück, sind keine synchronen Standbys, oder ein anderes Mitglied ist weiter.
    }
diagnosis-notice-promotion-barred = { $who } meldete { $when }, nicht Primary werden zu können. { $reason }
diagnosis-notice-diverged = { $who } konnte dem Primary { $when } nicht folgen, weil ihre Timelines auseinandergelaufen waren. Es braucht pg_rewind oder eine Neuinitialisierung und verliert dabei die eigenen Schreibvorgänge seit der Abzweigung.
diagnosis-notice-promoted-diverged =
    Die Beförderung von { $who } um { $at } verwarf alle Schreibvorgänge, die { $is_named ->
        [true] { $names }
       *[false] der vorherige Primary
    } seit der Abzweigung der Timelines angenommen hatte. { $who } konnte die neuere Timeline nicht replizieren, und Conclave fand keinen Hinweis auf ein vorheriges pg_rewind.
diagnosis-notice-follower-unreachable =
    Der Leader { $who } erreichte { $count ->
        [one] seinen
       *[other] seine
    } Follower { $names } spätestens ab { $at } nicht ({ $error }). Conclave fand { $is_recovered ->
        [true] keinen Leader-Wechsel.
       *[false] weder eine Erholung noch einen Leader-Wechsel. Ein Leader behält seine Rolle, solange er ein Quorum erreicht.
    }
diagnosis-notice-lock-lost = { $who } stellte fest, dass es den Leader-Lock nicht mehr hielt, und stufte sich herab.
diagnosis-notice-database-failed = Patroni auf { $who } gab um { $at } den Leader-Lock auf, weil PostgreSQL abgestürzt war oder nicht rechtzeitig startete.
diagnosis-notice-renewal-canceled = { $who } brach die eigene Lease-Verlängerung ab (context canceled), wie es ein Prozess beim Beenden tut.
diagnosis-notice-send-buffer-full = { $who } verwarf { $when } Raft-Nachrichten an { $names }, weil der Sendepuffer voll war. Das passiert, wenn die Gegenseite ausgefallen oder langsam oder das Netzwerk überlastet ist.
diagnosis-notice-read-index = Linearisierbare Lesezugriffe auf { $who } verzögerten sich { $when }, weil kein Leader den Read-Index rechtzeitig bestätigte. Mögliche Ursachen sind eine langsame Festplatte, ein langsames Netzwerk oder ein fehlender Leader.
diagnosis-notice-log-lost = { $who } stürzte um { $at } ab, weil in seinem Raft-Log bereits bestätigte Einträge fehlten. Wahrscheinlich wurde das Datenverzeichnis gelöscht, wiederhergestellt oder beschädigt. Für eine Rückkehr muss das Mitglied entfernt und neu hinzugefügt werden.
diagnosis-notice-leaving = { $who } begann um { $at }, den Cluster geordnet zu verlassen. Ein ausscheidender Server erhält keine Heartbeats mehr und kann deshalb eine Wahl starten, obwohl die anderen einen Leader haben.
diagnosis-notice-setup-failed = { $who } wurde Leader, konnte aber { $when } den Betrieb nicht aufnehmen.
diagnosis-notice-lock-held = { $who } hielt um { $at } den Leader-Lock, also hatte { $names } ihn bis dahin verloren oder freigegeben. Conclave fand keine Zeile, die zeigt, dass { $who } Primary wurde.
diagnosis-notice-lock-unconfirmed = { $who } las um { $at }, selbst den Leader-Lock zu halten, konnte ihn dann aber nicht aktualisieren. Der gelesene Stand kann veraltet gewesen sein, etwa von einem zurückliegenden etcd-Mitglied, und belegt daher nicht, dass { $names } den Lock verlor. Conclave fand keine Zeile, die eine Beförderung zeigt.
diagnosis-notice-demoted = { $who } war herabgestuft worden und startete PostgreSQL { $when } als Replikat neu. Hält es danach noch den Leader-Lock, wird es wieder Primary.
diagnosis-notice-not-ready = { $who } konnte sich { $when } nicht um den freien Leader-Lock bewerben, weil noch eine andere Aufgabe lief, etwa der Start oder Neuaufbau von PostgreSQL.
diagnosis-notice-failsafe = { $who } erreichte { $when } den Lock-Dienst nicht. Es blieb Primary, weil der Failsafe-Modus aktiv ist und alle Mitglieder erreichbar waren.
diagnosis-notice-master-unreachable =
    Das Replikat { $who } erreichte { $when } seinen Master nicht ({ $error }){ $is_rejected ->
        [true] .
       *[false] . Entweder war der Master ausgefallen oder blockiert, oder das Replikat war von ihm abgeschnitten.
    }
diagnosis-notice-too-few-votes = { $who } brauchte die Stimmen von { $needed } Mastern, und der höchste protokollierte Stand war { $votes }. Nur Master mit Hash-Slots stimmen ab, und jeder nur einmal pro Epoche.
diagnosis-notice-slots-taken = { $who } erfuhr, dass { $names } seine Hash-Slots übernommen hatte, und wurde Replikat dieses Knotens. Das geschieht nach einem Failover oder einem Resharding.
diagnosis-notice-failover-timed-out = { $who } meldete { $when }, dass ein manueller Failover das Zeitlimit überschritten hatte. Das Replikat muss in dieser Zeit zu seinem Master aufschließen und eine Wahl gewinnen.
diagnosis-notice-broker-unreachable = { $who } konnte als Controller { $when } keine Anfragen an { $names } senden. Seine Rolle berührt das nicht, aber ein unerreichbarer Broker verpasst Wechsel der Partitions-Leader.
diagnosis-notice-lost-in-election =
    Anfragen an { $who } liefen { $when } in einen Timeout, weil sie während einer Wahl eintrafen{ $is_shown ->
        [true] .
       *[false] . Conclave fand keine Zeile zu dieser Wahl.
    }
diagnosis-notice-data-unreadable = { $who } konnte { $when } seine Snapshots und Transaktionslogs nicht laden und kann daher weder starten noch abstimmen. Die zitierte Zeile oder die Exception darunter nennt den Grund.
diagnosis-notice-database-restarted = Patroni stellte { $when } fest, dass PostgreSQL auf { $who } nicht lief, obwohl es den Leader-Lock hielt. Patroni startet die Datenbank dann im Lesemodus und macht sie wieder zum Primary, sofern es den Lock noch hält.
diagnosis-notice-primary-restarted = PostgreSQL fiel auf dem Primary { $who } aus, und Patroni startete es { $when } dort neu, statt einen Failover auszulösen.
diagnosis-notice-standby-dropped = Der Primary { $who } entzog { $names } { $when } die Rolle als synchrones Standby. Das tut Patroni zum Beispiel, wenn ein Standby ausgefallen oder abgeschnitten ist. Bis dahin warten Commits auf dieses Standby.
diagnosis-notice-log-ends = Das Log von { $who } endet um { $at }.
diagnosis-notice-no-standby-left = Kein anderes Standby war verfügbar, daher blockierte der strikte Modus die Commits weiter, mindestens bis { $at }.
diagnosis-notice-standby-assigned = { $who } wurde um { $at } das synchrone Standby.
diagnosis-notice-lock-released = { $who } gab { $when } den Leader-Lock frei. Das tut Patroni zum Beispiel bei einem Switchover und wenn PostgreSQL nicht als Primary laufen kann.
diagnosis-notice-step-down-requested = { $who } wurde { $when } zum Rücktritt aufgefordert.
diagnosis-notice-data-missing =
    Patroni auf { $who } gab um { $at } den Leader-Lock auf, weil das Datenverzeichnis { $is_empty ->
        [true] leer
       *[false] nicht zugänglich
    } war.
diagnosis-notice-foreign-data = Patroni auf { $who } beendete sich { $when }, weil die System-ID des Datenverzeichnisses von der im Lock-Dienst abweicht.
diagnosis-notice-switchover-refused = { $who } lehnte { $when } einen Switchover oder manuellen Failover ab, weil kein geeignetes Mitglied übernehmen konnte.
diagnosis-notice-already-bootstrapped = { $who } konnte { $when } nicht starten, weil es keine Daten hat, der Cluster es aber als bereits gestartetes Mitglied kennt. Für eine Rückkehr muss es entfernt und neu hinzugefügt werden.
diagnosis-notice-unlisted = { $who } konnte { $when } nicht starten, weil seine ID (myid) in der eigenen Serverliste fehlt.
diagnosis-notice-duplicate-id = { $who } erhielt { $when } eine Wahlverbindung von einem Server mit der eigenen ID. Womöglich haben zwei Server dieselbe myid, oder die Adresse eines anderen Servers führt zu diesem zurück.
diagnosis-notice-unknown-candidate = { $who } wies { $when } Wahlnachrichten von { $names } ab, weil seine Konfiguration den Absender nicht als Voter führt.
diagnosis-notice-stale-candidate = { $who } verweigerte { $names } { $when } wiederholt die Stimme, weil das Log des Kandidaten hinter dem eigenen zurücklag. Conclave fand keine spätere Zeile, die einen Leader zeigt.
diagnosis-notice-sealed = Vault auf { $who } war um { $at } versiegelt (sealed), und Conclave fand keine Zeile, die ein Entsiegeln zeigt. Ein versiegelter Knoten kann nicht aktiv werden. Vault versiegelt sich auf Anforderung, beim Herunterfahren und nach manchen Fehlern.
diagnosis-notice-uninitialized = Vault auf { $who } meldete { $when }, nicht initialisiert zu sein. Der Knoten kann erst aktiv werden, wenn er initialisiert oder einem Cluster beigetreten und entsiegelt ist.
diagnosis-notice-storage-failed = { $who } schaltete JetStream { $when } wegen eines Speicherfehlers ab, etwa einer vollen Festplatte oder einer beschädigten Datei.
diagnosis-notice-stale-isr = { $who } konnte { $when } die ISR einer Partition nicht aktualisieren, weil der zwischengespeicherte Zustand veraltet war. Oft hat der Controller dann den Leader der Partition gewechselt, etwa nach einer abgelaufenen Session.
diagnosis-notice-stale-controller = { $who } ignorierte { $when } Anfragen von { $names }, weil sie aus einer früheren Controller-Epoche stammten.
diagnosis-notice-broker-lost = { $who } markierte als Controller { $names } { $when } als offline. Die Partitionen, deren Leader ein solcher Broker war, brauchen neue Leader.
diagnosis-notice-not-active = { $who } wies { $when } Anfragen ab, weil er nicht der aktive Controller war, obwohl er sich selbst als Leader des Quorums nannte. Ein neuer Leader wird erst aktiv, wenn er das committete Metadaten-Log aufgeholt hat.
diagnosis-notice-voter-key = { $who } wies { $when } Raft-Anfragen ab, weil sie für eine andere Knoten-ID oder Verzeichnis-ID bestimmt waren. Womöglich wurde der Speicher neu formatiert, oder die Adresse eines Voters ist falsch.
diagnosis-notice-failover-started =
    Der Sentinel { $who } { $is_elected ->
        [true] startete einen Failover und wurde um { $at } gewählt, ihn auszuführen
       *[false] versuchte um { $at }, einen Failover zu starten
    }. Conclave fand keine Zeile, die einen neuen Master zeigt.
diagnosis-notice-votes-granted = { $who } stimmte { $when } für { $names } als Master.
diagnosis-notice-votes-outcome =
    Conclave fand keine Zeile, die einen Gewinner nennt{ $is_recovered ->
        [true] , aber der Cluster-Zustand war danach wieder ok.
       *[false] .
    }
diagnosis-notice-votes-denied = { $who } verweigerte { $names } { $when } die Stimme.
diagnosis-notice-shard-taken-over = { $who } erfuhr { $when }, dass { $names } die Hash-Slots eines anderen Masters übernommen hatte.
diagnosis-notice-cluster-down = { $who } meldete { $when } den Cluster-Zustand fail. Entweder hatte ein Hash-Slot keinen funktionierenden Master, oder dieser Knoten erreichte keine Mehrheit der Master.
diagnosis-notice-in-minority = { $who } meldete { $when }, in einer Minderheitspartition zu sein, und lehnte daher Anfragen ab. Entweder war der Knoten abgeschnitten, oder die Mehrheit der Master war ausgefallen.
diagnosis-notice-no-followers = { $who } gewann eine Wahl, gab aber { $when } auf, weil sich innerhalb von initLimit zu wenige Server anschlossen.
diagnosis-notice-store-failed-unattributed = Anfragen an { $store } schlugen { $when } fehl ({ $error }). Die Zeilen zeigen nicht, welches Mitglied sie sendete.
diagnosis-notice-at-startup = Jede Meldung kam direkt nach einem Start, wo das normal ist.

## The steps of a Redis Sentinel failover. $sentinel is a sentinel's address.

diagnosis-sentinel-down = { $at }: Sentinel markierte den Master { $who } als ausgefallen ({ $event }).
diagnosis-sentinel-unfinished =
    { $at }: { $who } startete einen Failover (+try-failover). { $is_at_end ->
        [true] Die Logs enden, bevor sein Ausgang feststeht.
       *[false] Conclave fand keine Zeile, die seinen Ausgang zeigt.
    }
diagnosis-sentinel-switched = { $at }: Sentinel stellte den Master von { $previous } auf { $who } um.
diagnosis-sentinel-led = Der Sentinel unter { $sentinel } führte den Failover in Epoche { $epoch } durch.
diagnosis-sentinel-announced = Der Sentinel unter { $sentinel } gab den Wechsel in Epoche { $epoch } bekannt.
diagnosis-sentinel-epoch = Die Sentinels waren in Epoche { $epoch }.
diagnosis-sentinel-other-master = Die Sentinels waren sich uneinig: Um { $at } hielt { $who } den Server { $master } für den Master.
diagnosis-sentinel-demoted = { $at }: Der frühere Master { $who } war erreichbar und verhielt sich noch als Master. Sentinel wies ihn deshalb an, Replikat zu werden.

## Which log would settle the cause

diagnosis-missing-members =
    Füge { $count ->
        [one] das Log
       *[other] die Logs
    } von { $names } aus demselben Zeitraum hinzu, um zu sehen, was auf der Gegenseite geschah.
diagnosis-missing-others = Füge die Logs der anderen Mitglieder aus demselben Zeitraum hinzu, um zu sehen, was dort geschah.
diagnosis-missing-hosts = Die System-Logs und Netzwerkmetriken der Hosts würden zeigen, ob eine Pause oder Paketverlust im Spiel war.
diagnosis-missing-network = Die System-Logs und Netzwerkmetriken der Hosts würden zeigen, warum { $who } nichts von den anderen Mitgliedern hörte.
diagnosis-missing-leader = Füge das Log von { $who } aus demselben Zeitraum hinzu, um zu sehen, ob der Prozess abstürzte, hing oder vom Netzwerk getrennt war.
diagnosis-missing-holder = Füge das Patroni-Log von { $who } für die Minute davor hinzu, um zu sehen, ob der Prozess abstürzte, hing, den Lock-Dienst nicht erreichte oder den Lock freigab.
diagnosis-missing-previous-holder = Füge das Patroni-Log des vorherigen Primary für die Minute davor hinzu, um zu sehen, ob der Prozess abstürzte, hing, den Lock-Dienst nicht erreichte oder den Lock freigab.
diagnosis-missing-stall = Füge das Log von { $who } aus demselben Zeitraum hinzu, um zu sehen, ob eine langsame Festplatte, Überlastung oder das Netzwerk die Heartbeats verzögerte.
diagnosis-missing-sentinels = Füge die Logs aller Sentinels für die Minute davor hinzu, um zu sehen, ob sie den Master für ausgefallen hielten oder ob jemand den Failover anforderte.
diagnosis-missing-votes = Füge die Logs der anderen Sentinels aus demselben Zeitraum hinzu, um zu sehen, welche davon liefen und abstimmen konnten.
diagnosis-missing-epoch = Füge die Logs aller Server seit ihrem letzten Neustart hinzu, um zu sehen, wo die Epochen auseinanderliefen, etwa beim Wiederherstellen oder Löschen eines Datenverzeichnisses.
diagnosis-missing-context = Falls das Log von { $who } unvollständig ist, füge den Rest der Minute davor hinzu, einschließlich Warnungen und Meldungen zum Herunterfahren.
diagnosis-missing-lines = Falls diese Logs unvollständig sind, füge die übrigen Zeilen von der vorigen Wahl bis eine Minute nach dem Vorfall hinzu.
diagnosis-missing-former-leader = Füge das Log des früheren Leaders aus demselben Zeitraum hinzu, um zu sehen, ob der Prozess abstürzte, hing oder vom Netzwerk getrennt war.
diagnosis-missing-unmatched =
    Conclave kann nicht erkennen, ob eines dieser Logs von { $names } stammt. { $count ->
        [one] Falls nicht, füge das Log aus demselben Zeitraum hinzu.
       *[other] Füge die fehlenden Logs aus demselben Zeitraum hinzu.
    }
diagnosis-missing-outcome = Füge die späteren Zeilen von { $who } hinzu, um zu sehen, ob ein Replikat zum Master wurde.
diagnosis-missing-exit = Das Kernel-Log oder das Log des Dienstmanagers für { $who } würde zeigen, warum der Prozess endete, etwa durch den OOM-Killer.
diagnosis-missing-database = Das PostgreSQL-Log und das Kernel-Log von { $who } würden zeigen, warum die Datenbank ausfiel.
diagnosis-missing-operation =
    Das PostgreSQL-Log von { $who } würde zeigen, was { $is_stopping ->
        [true] das Herunterfahren blockiert, etwa ein Checkpoint oder die WAL-Archivierung
       *[false] diesen Vorgang blockiert
    }.
diagnosis-missing-host = Das System-Log und die CPU-, Festplatten- und Netzwerkmetriken für { $who } würden zeigen, was den Prozess aufhielt.
diagnosis-missing-resources = Prüfe auf { $who } die Limits für offene Dateien, Ports und Speicher.
diagnosis-missing-host-or-network = Das System-Log und die CPU-, Festplatten- und Netzwerkmetriken für { $who } würden zeigen, ob der Fehler auf diesem Host oder im Netzwerk lag.
diagnosis-missing-rival = Füge das Log von { $peer } hinzu, um zu sehen, warum dieses Mitglied eine Wahl startete.
diagnosis-missing-store = Die serverseitigen Logs für { $store } würden zeigen, ob der Fehler dort oder im Netzwerk lag.
diagnosis-missing-etcd = Der Fehler kam von etcd, die Anfrage hat den Server also erreicht. Füge die etcd-Logs aus demselben Zeitraum hinzu, um zu sehen, ob etcd eine langsame Festplatte oder keinen Leader hatte.
diagnosis-missing-session = Das Garbage-Collection-Log von { $who } und die Logs der ZooKeeper-Server würden zeigen, welche Seite hing.
diagnosis-missing-pods = In Kubernetes lässt sich der Name eines Pods auch dann nicht auflösen, wenn der Pod nicht läuft.
diagnosis-missing-election = Füge die Logs aller Mitglieder von einer Minute vor bis eine Minute nach diesen Zeilen hinzu, um zu sehen, ob eine Wahl folgte.

## What to check. $names lists metrics, settings or commands.

diagnosis-check-disk =
    Prüfe die Festplattenlatenz mit { $count ->
        [one] dieser Metrik
       *[other] diesen Metriken
    }: { $names }.
diagnosis-check-load = Prüfe, ob CPU oder Arbeitsspeicher knapp sind oder die CPU gedrosselt wird: { $names }.
diagnosis-check-timeout = Prüfe, ob die Timeouts zu den gemessenen Verzögerungen passen: { $names }.
diagnosis-check-names = Prüfe, ob jedes Mitglied die konfigurierten Hostnamen auflösen kann: { $names }.
diagnosis-check-certificates = Prüfe auf { $names } die Uhr sowie Gültigkeit, Hostnamen und Aussteller jedes Zertifikats.
diagnosis-check-cluster-id = Prüfe, ob alle Mitglieder für denselben Cluster initialisiert wurden: { $names }.
diagnosis-check-network = Prüfe die Verbindungen zwischen den Mitgliedern: { $names }.
diagnosis-check-members = Prüfe, welche Mitglieder laufen und ob sie einen Leader haben: { $names }.
diagnosis-check-sentinel-quorum = Prüfe, ob genug Sentinels erreichbar sind, um einen Failover zu genehmigen: { $names }.
diagnosis-check-epochs = Vergleiche die Epochendateien aller Server: { $names }.
diagnosis-check-promotion = Prüfe, ob die Sentinels SLAVEOF (der ältere Name von REPLICAOF) auf den Replikaten ausführen dürfen und genug Zeit dafür haben: { $names }.
diagnosis-check-permissions = Prüfe, ob der Service Account gültige Zugangsdaten und diese Berechtigungen hat: { $names }.
diagnosis-check-credentials = Prüfe, ob die Zugangsdaten für den Dienst, der den Lock verwaltet, gültig sind und Schreibzugriffe erlauben: { $names }.
diagnosis-check-seal = Prüfe, ob jeder Knoten initialisiert und entsiegelt ist: { $names }.
diagnosis-check-partitions = Prüfe, ob noch Partitionen ohne Leader sind: { $names }.
diagnosis-check-addresses = Prüfe, ob alle Server dieselbe Adressliste haben, die eigene Adresse binden können und die anderen erreichen: { $names }.
diagnosis-check-store = Prüfe, wie schnell der Dienst antwortet, der die Lease oder Session verwaltet: { $names }.
diagnosis-check-rate-limit = Prüfe, ob die CPU gedrosselt wird, und prüfe das Rate Limit des Clients: { $names }.
diagnosis-check-eligibility = Prüfe den Replikationsrückstand und die Einstellungen, die Replikate vom Failover ausschließen: { $names }.
diagnosis-check-rewind = Prüfe die Einstellungen, die ein abgezweigtes Mitglied zurücksetzen oder seine Beförderung verhindern: { $names }.
diagnosis-check-diverged-writes = Prüfe, ob { $who } Schreibzugriffe enthält, die dem neuen Primary fehlen.

## What the names in a check mean. Each ID ends with the first of those names, with hyphens for punctuation and spaces.

diagnosis-hint-etcd_disk_wal_fsync_duration_seconds = Sie messen die Syncs des Write-Ahead-Logs und die Commits der Datenbank. Bei einem höheren p99 ist die Festplatte zu langsam.
diagnosis-hint-etcd_server_proposals_pending = Die Metrik zählt Schreibzugriffe, die auf ihren Commit warten. Sie steigt bei hoher Last oder wenn das Mitglied nichts committen kann.
diagnosis-hint-heartbeat-interval = Der Wahl-Timeout (standardmäßig 1000 ms) sollte mindestens das Zehnfache der Round-Trip-Zeit zwischen den Mitgliedern betragen.
diagnosis-hint-initial-cluster = Sie legen die Peer-URLs beim Anlegen des Clusters fest. Danach zeigt etcdctl member list die verwendeten URLs.
diagnosis-hint-initial-cluster-token = Die Cluster-ID entsteht beim ersten Start aus dem Token und der anfänglichen Mitgliederliste. Spätere Änderungen der Flags wirken nicht.
diagnosis-hint-etcd_network_peer_round_trip_time_seconds = Achte bei jedem Mitglied auf Sprünge in der Round-Trip-Zeit und in der Zahl fehlgeschlagener Sendeversuche.
diagnosis-hint-etcd_server_has_leader = etcd_server_has_leader ist 0, wenn ein Mitglied keinen Leader hat, und etcd_server_leader_changes_seen_total sollte selten steigen.
diagnosis-hint-fsynctime = Die Metrik misst die Syncs des Transaktionslogs. Der Beispielalarm greift ab 100 ms Sync-Zeit pro Sekunde.
diagnosis-hint-jvm_pause_time_ms = Die Metrik erfasst Pausen der JVM, etwa durch Garbage Collection, sofern in zoo.cfg jvm.pause.monitor=true steht.
diagnosis-hint-tickTime = Ein Follower hat tickTime × initLimit Zeit, sich zu verbinden und aufzuholen. Danach wird er getrennt, wenn er länger als tickTime × syncLimit nicht antwortet.
diagnosis-hint-zk_synced_followers = Auf dem Leader sollte der Wert der Zahl der übrigen stimmberechtigten Server entsprechen. Seit 3.5.3 muss 4lw.commands.whitelist den Befehl mntr erlauben.
diagnosis-hint-acceptedEpoch = Ein Server folgt keinem Leader, dessen Epoche kleiner ist als seine eigene acceptedEpoch.
diagnosis-hint-srvr = Genau ein Server sollte auf diesen Vier-Buchstaben-Befehl mit „Mode: leader“ antworten.
diagnosis-hint-raft_multiplier = Ein höherer Faktor toleriert längere Verzögerungen, verlangsamt aber den Failover.
diagnosis-hint-performance_multiplier = { diagnosis-hint-raft_multiplier }
diagnosis-hint-consul-raft-leader-lastContact = Die Metrik misst die Zeit seit dem letzten Kontakt zwischen Leader und Followern. Achte auf Spitzen.
diagnosis-hint-nomad-raft-leader-lastContact = { diagnosis-hint-consul-raft-leader-lastContact }
diagnosis-hint-vault-raft-leader-lastContact = { diagnosis-hint-consul-raft-leader-lastContact }
diagnosis-hint-consul-operator-raft-list-peers = Der Befehl listet die Server und ihre Rollen auf. Achte auf fehlende Server und auf Voter, die es nicht mehr gibt. Ergänze -stale, wenn es keinen Leader gibt.
diagnosis-hint-nomad-operator-raft-list-peers = { diagnosis-hint-consul-operator-raft-list-peers }
diagnosis-hint-vault-operator-raft-list-peers = Der Befehl listet die Server und ihre Rollen auf, braucht aber einen aktiven Knoten. Gibt es keinen, führe auf jedem Knoten vault status aus.
diagnosis-hint-vault-status = Der Befehl zeigt, ob ein Knoten initialisiert und versiegelt ist und ob er aktiv oder im Standby ist.
diagnosis-hint-leader_ca_cert_file = Sie gelten nur für den Beitritt eines Knotens. Für Raft verwendet Vault ein selbst erzeugtes Zertifikat.
diagnosis-hint-vault-consul-get = Sie messen Vaults Lese- und Schreibzugriffe auf Consul. Die meisten anderen Storage-Backends haben ähnliche Metriken.
diagnosis-hint-session_ttl = Der aktive Knoten hält seinen Lock über eine Consul-Session mit dieser TTL (standardmäßig 15 s).
diagnosis-hint-token = Dieses ACL-Token für Consul braucht Schreibzugriff auf Vaults Schlüsselpräfix und auf Sessions.
diagnosis-hint-HeartbeatTimeout = Ein Follower startet nach HeartbeatTimeout ohne Kontakt eine Wahl, und ein Leader tritt nach LeaderLeaseTimeout ohne Quorum zurück.
diagnosis-hint-last_contact = Der Wert gibt an, wie lange ein Follower nichts vom Leader gehört hat.
diagnosis-hint-StreamLayer = Die Bibliothek hat keine TLS-Einstellungen. Die Anwendung stellt TLS über dieses Interface bereit.
diagnosis-hint-state = state nennt die Rolle eines Servers und latest_configuration die ihm bekannten Mitglieder.
diagnosis-hint-cpu = Das Feld cpu zeigt die CPU-Last des Servers. Das Feld slow_consumers zählt die Verbindungen, die nicht Schritt hielten.
diagnosis-hint-routez = Der Endpunkt listet die Routen zu anderen Servern auf. Achte auf fehlende Routen und gestaute Bytes.
diagnosis-hint-jsz = Der Endpunkt nennt unter meta_cluster den Meta-Leader.
diagnosis-hint-aof_delayed_fsync = Der Wert zählt verzögerte Syncs der Append-only-Datei und sollte nicht steigen.
diagnosis-hint-down-after-milliseconds = Nach dieser Zeit ohne gültige Antwort markiert ein Sentinel einen Server als ausgefallen.
diagnosis-hint-SENTINEL-MASTER = Achte in den Flags jedes Servers auf s_down und o_down.
diagnosis-hint-SENTINEL-CKQUORUM = Der Befehl meldet einen Fehler, wenn den Sentinels das Quorum oder die Mehrheit fehlt.
diagnosis-hint-replica-priority = Ein Replikat mit Priorität 0 wird nie zum Master.
diagnosis-hint-cluster-node-timeout = Ein Knoten gilt als ausgefallen, wenn er so lange nicht erreichbar ist.
diagnosis-hint-CLUSTER-NODES = Das Flag „fail?“ bedeutet, dass dieser Knoten einen Ausfall vermutet, und „fail“, dass die Mehrheit der Master zustimmt.
diagnosis-hint-cluster-replica-validity-factor = Ein Replikat übernimmt nicht, wenn es länger als etwa dieses Vielfache des Node-Timeouts getrennt war. 0 hebt die Grenze auf.
diagnosis-hint-patroni_dcs_last_seen = Die Metrik nennt den Zeitpunkt des letzten erfolgreichen Kontakts zu diesem Dienst und sollte stetig steigen.
diagnosis-hint-ttl = Der Lock läuft nach ttl Sekunden ab. Das muss mindestens loop_wait + 2 × retry_timeout sein.
diagnosis-hint-GET-cluster = Die Antwort nennt Rolle, Zustand und Replikationsrückstand jedes Mitglieds.
diagnosis-hint-maximum_lag_on_failover = Ein Replikat, das mehr als so viele Bytes zurückliegt, wird nicht automatisch Primary.
diagnosis-hint-synchronous_mode = In diesem Modus wird nur das eingetragene synchrone Standby automatisch Primary.
diagnosis-hint-tags-nofailover = Ein Mitglied bleibt Replikat, wenn es dieses Tag hat oder wenn der Modus „required“ ist und sich sein Watchdog nicht aktivieren lässt.
diagnosis-hint-use_pg_rewind = Beide sind standardmäßig aus. Kopiere das Datenverzeichnis eines Mitglieds vor pg_rewind, wenn du seine Schreibvorgänge brauchst.
diagnosis-hint-patronictl-list = Der Tabellenkopf nennt die System-ID des Clusters. Vergleiche sie auf jedem Mitglied mit der Ausgabe von pg_controldata.
diagnosis-hint-etcd3-username = Liegt der Lock in Kubernetes, prüfe stattdessen die Rolle des Service Accounts, den der Pod verwendet.
diagnosis-hint-rest_client_request_duration_seconds = Die Metrik misst die Latenz der Anfragen des Clients an den API-Server.
diagnosis-hint-LeaseDuration = Ein Leader gibt auf, wenn er nicht innerhalb von RenewDeadline verlängern kann. Die anderen übernehmen erst nach LeaseDuration.
diagnosis-hint-holderIdentity = holderIdentity nennt den Inhaber, und renewTime sollte weniger als leaseDurationSeconds zurückliegen.
diagnosis-hint-QPS = Sie begrenzen die Anfragen des Clients pro Sekunde. Lease-Verlängerungen warten hinter anderen Anfragen desselben Limiters.
diagnosis-hint-ZooKeeperRequestLatencyMs = Die Metrik misst die Latenz der Anfragen des Brokers an ZooKeeper.
diagnosis-hint-zookeeper-session-timeout-ms = Die Session eines Brokers läuft ab, wenn ZooKeeper so lange nichts von ihm hört.
diagnosis-hint-ActiveControllerCount = Der Wert sollte auf genau einem Broker 1 sein.
diagnosis-hint-OfflinePartitionsCount = Der aktive Controller meldet den Wert, und er sollte 0 sein.
diagnosis-hint-controller-quorum-fetch-timeout-ms = Ein Voter startet eine Wahl, wenn er so lange nichts vom Leader abrufen konnte.
diagnosis-hint-meta-properties = Diese Datei muss auf jedem Knoten dieselbe cluster.id enthalten.
diagnosis-hint-kafka-metadata-quorum-sh-describe-replication = Der Befehl zeigt, wie weit jeder Knoten hinter dem Leader zurückliegt.
diagnosis-hint-kafka-metadata-quorum-sh-describe-status = Der Befehl zeigt den Leader, seine Epoche und die Voter. Ohne Leader schlägt er fehl.

## The plain-text report

diagnosis-text-next-steps = Nächste Schritte:
diagnosis-text-check = { $check } Siehe { $source }
diagnosis-text-simulation = Um einen ähnlichen Fehler in einem Beispielcluster zu simulieren, führe Folgendes aus: { $command } (oder öffne { $link } in der Web-App)
