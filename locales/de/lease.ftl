### Leader election with a lease record that is updated by compare-and-set.

## Overview

lease-doubt-late_renewal = "retry_period" ist länger als "renew_deadline". Der Inhaber gibt seine Lease deshalb auf, bevor er sie zu verlängern versucht. Wähle einen Bruchteil der Deadline.
lease-doubt-late_deadline = "renew_deadline" ist nicht kürzer als "lease_duration". Der alte Inhaber kann deshalb noch Leader sein, wenn ein anderer Kandidat die Lease übernimmt. Verkürze die Deadline.
lease-doubt-short_deadline = "renew_deadline" ist nicht länger als das 1,2-Fache von "retry_period". client-go würde deshalb nicht starten. Verlängere die Deadline oder verkürze "retry_period".
lease-doubt-short_lease = Der Inhaber gibt seine Lease auf, bevor er sie verlängern kann. Verlängere "lease_duration" und "renew_deadline" oder verkürze "retry_period".
lease-doubt-needs_patroni = "ttl", "loop_wait" und "retry_timeout" sind Einstellungen von Patroni, aber dieser Lauf nutzt nicht dessen Retry-Strategie. Mit dem Preset "patroni" erhältst du das Verhalten von Patroni.
lease-doubt-needs_consul = "session_ttl" ist eine Einstellung von Consul, aber dieser Lauf nutzt nicht dessen Retry-Strategie. Mit dem Preset "consul" erhältst du das Verhalten von Consul.
lease-doubt-needs_compare_wal = "synchronous_mode", "failsafe_mode" und "failover_priority" wirken nur mit "compare_wal". Nutze das Preset "patroni".
lease-doubt-needs_synchronous_mode = "synchronous_mode_strict" wirkt nur mit "synchronous_mode" und dem Preset "patroni".
lease-doubt-patroni_adjusts = Patroni würde diese Timeouts anpassen, und die Simulation tut das auch. "ttl" muss mindestens 20 s betragen, "loop_wait" mindestens 1 s und "retry_timeout" mindestens 3 s. "loop_wait" plus das Doppelte von "retry_timeout" darf "ttl" nicht überschreiten.
# Rule numbers that the "Why?" panel cites. Do not translate.
lease-rule_on-winning = L-3
lease-rule_on-running = L-3
lease-rule_on-staying = L-5
# The name of this algorithm's counterpart to a term, and the preposition before it: "with lease 3".
lease-term = Lease
lease-term-held = mit
lease-event-follows = { $at } erfährt, dass { $leader } die Lease hält.
lease-algorithm-only_a_pause = Ein pausierter Leader kann nicht zurücktreten. Was wird aus seinem nächsten Schreibzugriff?
lease-algorithm-assumes = Leases setzen voraus, dass die Uhren etwa gleich schnell laufen und der Inhaber nie pausiert. Der Lease-Dienst wird als einzelner Server simuliert.
lease-headline-waits = { $node } prüft die Lease als Nächster, in { $span }.
lease-headline-before = Jeder Kandidat liest den Lease-Eintrag und versucht, die Lease zu übernehmen, wenn sie frei ist.

## Patroni's headline

lease-preset_title-patroni = Patroni
lease-property-leases_do_not_overlap-violated-database = { $a } und { $b } arbeiteten gleichzeitig als Primary.

## Messages

lease-message-get = Lease-Abfrage
lease-message-get-sent = { $from } fragt den Lease-Eintrag ab.
lease-message-get-delivered = Der Lease-Dienst ({ $to }) erhält die Lease-Abfrage von { $from }.
lease-message-put = Compare-and-Set
lease-message-put-sent = { $from } sendet ein Compare-and-Set, um Version { $version } des Lease-Eintrags zu schreiben.
lease-message-put-delivered = Der Lease-Dienst ({ $to }) erhält das Compare-and-Set von { $from } für Version { $version }.
lease-message-record = Lease-Eintrag
lease-message-record-sent = Der Lease-Dienst ({ $from }) sendet Version { $version } des Lease-Eintrags an { $to }.
lease-message-record-delivered = { $to } erhält Version { $version } des Lease-Eintrags.
lease-message-done = Compare-and-Set-Antwort
lease-message-done-sent = Der Lease-Dienst ({ $from }) bestätigt { $to }, dass Version { $version } geschrieben wurde.
lease-message-done-delivered = { $to } erfährt, dass er Version { $version } erfolgreich geschrieben hat.
lease-message-conflict = Konfliktmeldung
lease-message-conflict-sent = Der Lease-Dienst ({ $from }) lehnt den Schreibzugriff von { $to } ab, weil der Eintrag bei Version { $version } steht.
lease-message-conflict-delivered = { $to } erfährt, dass der Eintrag vor seinem Schreibzugriff geändert wurde.
lease-message-get_status = Statusanfrage
lease-message-get_status-sent = { $from } fragt { $to } nach seinem Status.
lease-message-get_status-delivered = { $to } erhält die Statusanfrage von { $from }.
lease-message-member_status = Status
lease-message-member_status-sent = { $from } meldet { $to } einen Lag von { $lag } Bytes.
lease-message-member_status-delivered = { $to } erfährt, dass der Lag von { $from } { $lag } Bytes beträgt.

## Timers

lease-timer-poll = Retry-Timer
lease-timer-poll-fired = { $at } muss die Lease jetzt prüfen oder verlängern.
lease-timer-deadline = Renew-Deadline
lease-timer-deadline-fired = { $at } konnte die Lease nicht vor der Deadline verlängern.
lease-timer-expiry = Lease-Timer
lease-timer-expiry-fired = Die Lease läuft ab, weil sie nicht rechtzeitig verlängert wurde.
lease-timer-status = Status-Timeout
lease-timer-status-fired = { $at } wartet nicht länger auf Statusantworten.
lease-timer-demotion = Timer für das Herabstufen
lease-timer-demotion-fired = PostgreSQL auf { $at } läuft nicht mehr als Primary.

## Roles

lease-value-waits = wartet
lease-event-booted_again = { $at } startet neu.
lease-title-holder = Inhaber
lease-title-in_jeopardy = gefährdeter Inhaber
lease-title-candidate = Kandidat
lease-title-service = Dienst
lease-button-transfer = Switchover
lease-button-transfer-whom = Switchover von { $who }

## Events

# Omits the lease number, because "a candidate with lease 1" would imply that the candidate holds the lease.
lease-event-became = { $at } ist jetzt { $title }.
lease-report-took_lease = { $at } übernimmt Lease { $n0 }.
lease-report-lost_lease = { $at } hält die Lease nicht mehr.
lease-report-in_jeopardy = { $at } weiß nicht, ob er die Lease noch hält, und wartet auf eine Antwort des Dienstes.
lease-report-ended_lease = Der Lease-Dienst ({ $at }) lässt die Lease von N{ $n0 } ablaufen.
lease-event-in_jeopardy = Die Session von { $at } ist gefährdet, deshalb unterbricht er seine Arbeit.
lease-report-chose_standby = { $at } trägt N{ $n0 } als synchronen Standby ein.
lease-report-has_no_standby = { $at } läuft ohne synchronen Standby weiter.
lease-report-has_no_replica = { $at } hat kein Replikat mehr, daher blockiert der strikte Modus die Commits.
lease-report-standby_acknowledged = Der synchrone Standby von { $at } bestätigt einen Schreibzugriff.
lease-report-in_failsafe = { $at } bleibt im Failsafe-Modus Primary, weil jedes Mitglied geantwortet hat.

## Reasons
## Clauses without a final period that are embedded in other sentences. "It" is the node that acted.

lease-reason-not_asked_for = er hat diese Nachricht nicht erwartet
lease-reason-version_has_moved = der Eintrag wurde geändert, seit der Absender ihn gelesen hat
lease-reason-lease_is_held = die Lease ist noch vergeben
lease-reason-lock_delay = die Lease ist abgelaufen, aber das Lock-Delay läuft noch
lease-reason-lags_too_far = seine Daten liegen zu weit hinter denen des letzten Inhabers zurück
lease-reason-has_nofailover = er trägt das Tag nofailover
lease-reason-not_in_failsafe_list = er steht nicht in der Failsafe-Liste
lease-reason-has_no_data = sein Datenverzeichnis ist leer
lease-reason-is_demoting = seine Datenbank fährt noch herunter
lease-reason-no_switchover_candidate = ein Switchover braucht ein erreichbares Replikat, das übernehmen kann
lease-reason-is_already_primary = er ist bereits der Primary
lease-reason-successor_is_not_standby = im synchronen Modus kann nur der synchrone Standby übernehmen
lease-reason-successor_is_unfit = der Kandidat ist nicht erreichbar oder darf nicht übernehmen
lease-reason-another_was_named = der Switchover nennt ein anderes Replikat
lease-reason-has_not_reached_service = er hat den Lease-Dienst seit seinem Start nicht erreicht
lease-reason-not_synchronous = er ist nicht der synchrone Standby
lease-reason-another_is_ahead = ein anderes Replikat hat mehr WAL
lease-reason-another_has_priority = ein anderes Replikat hat gleich viel WAL und eine höhere failover_priority
lease-reason-primary_is_alive = der Primary läuft noch
lease-reason-failsafe_failed = die Lease wurde nicht rechtzeitig verlängert, und nicht alle Replikate haben den Primary bestätigt
lease-reason-primary_is_in_failsafe = der Primary läuft im Failsafe-Modus ohne Lease
lease-reason-older_record = er kennt bereits eine neuere Version des Eintrags
lease-reason-old_answer = die Antwort gehört zu einer früheren Anfrage
lease-reason-answered_too_late = die Antwort kam so spät, dass die Lease abgelaufen sein könnte
lease-reason-another_holds_it = er hält die Lease nicht mehr
lease-reason-not_renewed_in_time = die Lease wurde nicht rechtzeitig verlängert
lease-reason-tries_until_its_deadline = er hält die Lease nicht mehr, versucht aber bis zu seiner Deadline weiter, sie zu verlängern
lease-reason-holds_no_lease = er hält die Lease nicht
lease-reason-ordered_to = er wurde zum Rücktritt aufgefordert
lease-reason-keeps_no_values = die Daten liegen im Store, nicht bei den Kandidaten
lease-reason-is_read_only = seine Datenbank ist schreibgeschützt
lease-reason-outcome_unknown = er verlor die Rolle als Primary, bevor sein Standby den Schreibzugriff bestätigt hatte
lease-reason-reads_not_simulated = Lesezugriffe auf die Datenbank werden nicht simuliert
lease-reason-nothing_to_do = es gibt nichts zu tun
lease-reason-somebody_is_paused = ein Knoten ist pausiert oder wurde gerade erst fortgesetzt
lease-reason-clocks_differ_too_much = die Uhrendrift übersteigt die Sicherheitsmarge der Lease
lease-reason-holders_give_up_too_late = mit diesen Einstellungen tritt der Inhaber erst nach Ablauf seiner Lease zurück
lease-reason-renewal_was_slow = die Antwort auf die letzte Verlängerung hat länger gedauert, als der Sicherheitsabstand der Lease erlaubt

## Node state

lease-row-holder = Inhaber
lease-row-transitions = Inhaberwechsel
lease-row-version = Version
lease-row-seen_at = Letzte beobachtete Änderung (ms, lokale Uhr)

## Safety properties

lease-property-leases_do_not_overlap = Mutual Exclusion
lease-property-leases_do_not_overlap-violated = { $a } und { $b } hielten sich gleichzeitig für den Leader.
lease-property-every_holder_has_its_number = Jeder neue Inhaber erhöht die Lease-Nummer
lease-headline-every_holder_has_its_number = Die Lease-Nummer ist nicht gestiegen
lease-property-every_holder_has_its_number-violated = Der Inhaber hat gewechselt, aber auf Lease-Nummer { $n1 } folgte { $n0 }.
lease-property-one_holder_even_if_paused = Mutual Exclusion bei Pausen
lease-property-one_holder_even_if_paused-violated = Ein pausierter Inhaber kann nicht bemerken, dass seine Lease abgelaufen ist.

## Settings

lease-setting-lease_duration = Lease-Dauer
lease-setting-renew_deadline = Renew-Deadline
lease-setting-retry_period = Retry-Intervall
lease-setting-jitter = Jitter (%)
lease-setting-lock_delay = Lock-Delay
lease-setting-release = Beim Rücktritt freigeben
lease-setting-sequencer = Sequencer
lease-setting-knows_itself = Identität bei Neustart behalten
lease-setting-renews_in_rounds = In Runden verlängern
lease-setting-service_ends_leases = Serverseitiger Ablauf
lease-setting-grace = Karenzzeit
lease-setting-lag = Replikations-Lag (Bytes)
lease-setting-maximum_lag = Maximaler Lag (Bytes)
lease-setting-retry_policy = Retry-Strategie
lease-choice-next_poll = Bei der nächsten Abfrage, ohne späte Antworten
lease-choice-client_go = Kubernetes (client-go)
lease-choice-patroni = Patroni
lease-choice-session = Session (Consul, Chubby)
lease-setting-ttl = Patroni: ttl
lease-setting-loop_wait = Patroni: loop_wait
lease-setting-retry_timeout = Patroni: retry_timeout
lease-setting-maximum_lag_on_failover = Patroni: maximum_lag_on_failover
lease-setting-session_ttl = Consul: Session-TTL
lease-setting-lock_retry_time = Wartezeit nach Lock-Delay-Ablehnung
lease-setting-compare_wal = WAL-Positionen vergleichen
lease-setting-synchronous_mode = Patroni: synchronous_mode
lease-setting-synchronous_mode_strict = Patroni: synchronous_mode_strict
lease-setting-failsafe_mode = Patroni: failsafe_mode
lease-setting-failover_priority = Patroni: failover_priority
lease-setting-nofailover = Patroni: nofailover
lease-setting-pause_in_jeopardy = Bei Jeopardy pausieren
lease-setting-wal_sender_timeout = PostgreSQL: wal_sender_timeout
lease-setting-wal_rate = WAL-Rate (Bytes/s)
lease-setting-use_pg_rewind = Patroni: use_pg_rewind
lease-preset-quick = Schnell (Demo)
lease-preset-kubernetes = Kubernetes (15, 10, 2 s)
lease-preset-patroni = Patroni (30, 10, 10 s)
lease-preset-consul = Consul-Lock
lease-preset-chubby = Chubby-Client

## Rules that can be disabled
## "without" describes the behavior when the rule is disabled, and "for" describes what the rule ensures.

lease-without-last_writer_wins = Der Dienst akzeptiert jeden Schreibzugriff, ohne die Version des Eintrags zu prüfen.
lease-for-last_writer_wins = Konkurrieren mehrere Kandidaten um eine freie Lease, bekommt sie nur einer.
lease-without-take_what_is_held = Ein Kandidat übernimmt die Lease, ohne ihren Ablauf abzuwarten.
lease-for-take_what_is_held = Eine gültige Lease kann ihrem Inhaber nicht weggenommen werden.
lease-without-count_from_the_answer = Die Renew-Deadline zählt ab der Antwort statt ab der Anfrage.
lease-for-count_from_the_answer = Der Inhaber tritt zurück, bevor ein anderer Kandidat übernehmen kann.
lease-without-never_give_up = Ein Inhaber, der seine Lease nicht verlängern kann, arbeitet als Leader weiter.
lease-for-never_give_up = Ein Inhaber, der seine Lease nicht verlängern kann, hört auf, bevor sein Nachfolger beginnt.
