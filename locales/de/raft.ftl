### Raft vocabulary.

## Roles

raft-term = Term
raft-title-follower = Follower
raft-title-pre_candidate = Pre-Kandidat
raft-title-candidate = Kandidat
raft-title-leader = Leader
raft-title-learner = Learner
raft-title-outside = kein Mitglied

## What a quorum meter counts, as in "2 of 5 votes, 3 needed"

raft-bench-votes = Stimmen
raft-bench-pre_votes = Pre-Votes
raft-bench-heard = Knoten erreichbar
raft-bench-holds = Knoten mit der neuen Konfiguration

## Rule numbers that explanations cite. Do not translate.

raft-rule_on-winning = R-7
raft-rule_on-staying = R-21
raft-rule_on-yielding = R-1
raft-rule_on-committing = R-14
raft-rule_on-running = R-4
raft-rule_on-voting = R-5

## Warum der Leader gewonnen hat


## Messages

raft-message-vote_request = RequestVote
raft-message-vote_request-sent = { $from } sendet RequestVote für Term { $term } an { $to }.
raft-message-vote_request-delivered = { $to } empfängt RequestVote von { $from } für Term { $term }.
raft-message-vote = RequestVote-Antwort
raft-message-vote-granted = Stimme erteilt
raft-message-vote-denied = Stimme verweigert
raft-message-vote-sent =
    { $granted ->
        [1] { $from } gibt { $to } seine Stimme in Term { $term }.
       *[0] { $from } lehnt das RequestVote von { $to } in Term { $term } ab.
    }
raft-message-vote-delivered =
    { $granted ->
        [1] { $to } erhält die Stimme von { $from } für Term { $term }.
       *[0] { $to } erfährt, dass { $from } sein RequestVote abgelehnt hat (Term { $term }).
    }
raft-message-pre_vote_request = PreVote
raft-message-pre_vote_request-sent = { $from } sendet PreVote an { $to }, um zu prüfen, ob er Term { $term } gewinnen könnte.
raft-message-pre_vote_request-delivered = { $to } empfängt PreVote von { $from } für Term { $term }.
raft-message-pre_vote = PreVote-Antwort
raft-message-pre_vote-granted = PreVote erteilt
raft-message-pre_vote-denied = PreVote verweigert
raft-message-pre_vote-sent =
    { $granted ->
        [1] { $from } stimmt dem PreVote von { $to } zu (Term { $term }).
       *[0] { $from } lehnt das PreVote von { $to } ab (Term { $term }).
    }
raft-message-pre_vote-delivered =
    { $granted ->
        [1] { $to } erfährt, dass { $from } seinem PreVote zugestimmt hat (Term { $term }).
       *[0] { $to } erfährt, dass { $from } sein PreVote abgelehnt hat (Term { $term }).
    }
raft-message-append = AppendEntries
raft-message-append-sent =
    { $entries ->
        [one] { $from } sendet in Term { $term } AppendEntries mit { $entries } Eintrag nach Index { $prev_index } an { $to }.
       *[other] { $from } sendet in Term { $term } AppendEntries mit { $entries } Einträgen nach Index { $prev_index } an { $to }.
    }
raft-message-append-delivered =
    { $entries ->
        [one] { $to } empfängt AppendEntries von { $from } mit { $entries } Eintrag nach Index { $prev_index }.
       *[other] { $to } empfängt AppendEntries von { $from } mit { $entries } Einträgen nach Index { $prev_index }.
    }
raft-message-heartbeat = Heartbeat
raft-message-heartbeat-sent = { $from } sendet in Term { $term } einen Heartbeat an { $to }.
raft-message-heartbeat-delivered = { $to } empfängt einen Heartbeat von { $from } für Term { $term }.
raft-message-append_reply = AppendEntries-Antwort
raft-message-append_reply-sent = { $from } beantwortet das AppendEntries von { $to } in Term { $term } und meldet, dass die Logs bis Index { $index } übereinstimmen können.
raft-message-append_reply-delivered = { $to } empfängt die AppendEntries-Antwort von { $from } (Term { $term }, Index { $index }).
raft-message-timeout_now = TimeoutNow
raft-message-timeout_now-sent = { $from } sendet TimeoutNow an { $to }, damit dieser sofort eine Wahl startet.
raft-message-timeout_now-delivered = { $to } empfängt TimeoutNow von { $from } und soll sofort eine Wahl starten.
raft-message-snapshot = InstallSnapshot
raft-message-snapshot-sent = { $from } sendet InstallSnapshot mit dem Stand bis Index { $last_index } (Term { $last_term }) an { $to }.
raft-message-snapshot-delivered = { $to } empfängt InstallSnapshot von { $from } mit dem Stand bis Index { $last_index } (Term { $last_term }).
raft-message-read_index = ReadIndex
raft-message-read_index-sent = { $from } fragt { $to } per ReadIndex nach dem Commit-Index für Leseanfrage { $request }.
raft-message-read_index-delivered = { $to } empfängt ReadIndex von { $from } für Leseanfrage { $request }.
raft-message-read_index_reply = ReadIndex-Antwort
raft-message-read_index_reply-sent = { $from } hat seine Leader-Rolle bestätigt und meldet { $to }, dass Leseanfrage { $request } ab Commit-Index { $index } beantwortet werden darf.
raft-message-read_index_reply-delivered = { $to } empfängt die ReadIndex-Antwort von { $from } und darf Leseanfrage { $request } beantworten, sobald sein Commit-Index { $index } erreicht.
raft-message-forward = weitergeleitetes Proposal
raft-message-forward-sent = { $from } leitet ein Proposal an { $to } weiter, den zuletzt bekannten Leader.
raft-message-forward-delivered = { $to } empfängt ein Proposal, das { $from } weitergeleitet hat.

## Timers

raft-timer-election = Election-Timeout
raft-timer-election-fired = Der Election-Timeout von { $at } läuft ab.
raft-timer-heartbeat = Heartbeat-Timer
raft-timer-heartbeat-fired = Der Heartbeat-Timer von { $at } läuft ab.
raft-timer-heard = Leader-Stickiness-Timer
raft-timer-heard-fired = { $at } hat für die Dauer des minimalen Election-Timeouts nichts von seinem Leader gehört.
raft-timer-quorum_check = CheckQuorum-Timer
raft-timer-quorum_check-fired = { $at } prüft, ob noch ein Quorum antwortet.
raft-timer-transfer = Übergabe-Timeout
raft-timer-transfer-fired = Der Übergabe-Timeout von { $at } läuft ab.
raft-timer-snapshot = Timer der Snapshot-Installation
raft-timer-snapshot-fired = { $at } hat den Snapshot installiert.
raft-timer-read_index = ReadIndex-Retry-Timer
raft-timer-read_index-fired = { $at } erhält die ReadIndex-Antwort des Leaders nicht rechtzeitig.
raft-timer-proposal = Anfrage-Timeout
raft-timer-proposal-fired = { $at } prüft, ob eine weitergeleitete Schreibanfrage ihren Timeout überschritten hat.

## Protocol events

raft-report-committed = { $at } erhöht seinen Commit-Index auf { $n0 } (Term { $n1 }).
raft-report-truncated = { $at } löscht die Einträge { $n0 } bis { $n1 }, weil sie dem Log des Leaders widersprechen.
raft-report-leader_is = { $at } verweist den Client an N{ $n0 }, den letzten ihm bekannten Leader.
raft-report-holds_write = { $at } hält die Schreibanfrage zurück, bis ein Leader bekannt ist.
raft-report-handing_over = { $at } beginnt die Übergabe der Leader-Rolle an N{ $n0 } und nimmt solange keine Schreibanfragen an.
raft-report-handover_failed = Die Übergabe an N{ $n0 } hat zu lange gedauert, daher bleibt { $at } Leader.
raft-report-quorum_lost = { $at } hat das Quorum verloren und tritt zurück. Er erreicht { $n0 } von { $n1 } nötigen Servern, sich selbst eingerechnet.
raft-report-resigned = { $at } tritt als Leader von Term { $n0 } zurück.
raft-report-fenced = { $at } erfährt vom Store, dass Term { $n0 } einen Leader hat, und tritt zurück.
raft-report-change_proposed = { $at } schlägt bei Index { $n0 } eine Mitgliedschaftsänderung vor. Sie gilt erst, wenn die bisherigen Stimmberechtigten sie committet haben.
raft-report-member_joins = { $at } nimmt N{ $n0 } als stimmberechtigtes Mitglied auf. Das Quorum liegt jetzt bei { $n2 } von { $n1 }.
raft-report-learner_joins = { $at } nimmt N{ $n0 } als Learner auf, der das Log repliziert, aber nicht abstimmt.
raft-report-learner_votes = { $at } befördert N{ $n0 } zum stimmberechtigten Mitglied. Das Quorum liegt jetzt bei { $n2 } von { $n1 }.
raft-report-member_leaves = { $at } entfernt N{ $n0 } aus dem Cluster. Das Quorum liegt jetzt bei { $n2 } von { $n1 }.
raft-report-member_listens = { $at } stuft N{ $n0 } zum Learner herab, der das Log weiter repliziert. Das Quorum liegt jetzt bei { $n2 } von { $n1 }.
raft-report-two_majorities = { $at } wechselt in den Joint Consensus. Bis die Änderung abgeschlossen ist, braucht jede Entscheidung eine Mehrheit in der alten und in der neuen Konfiguration.
raft-report-one_majority = { $at } beendet den Joint Consensus. Das Quorum liegt jetzt bei { $n2 } von { $n1 }.
raft-report-members_forced =
    { $n1 ->
        [one] Auf { $at } wird eine neue Konfiguration mit { $n1 } stimmberechtigten Mitglied erzwungen. Einträge, die andere Server committet haben, können verloren gehen.
       *[other] Auf { $at } wird eine neue Konfiguration mit { $n1 } stimmberechtigten Mitgliedern erzwungen. Einträge, die andere Server committet haben, können verloren gehen.
    }
raft-report-removed_itself = { $at } ist nicht mehr stimmberechtigt und tritt als Leader von Term { $n0 } zurück.
raft-report-log_cut =
    { $n2 ->
        [0] { $at } kompaktiert sein Log und ersetzt die Einträge bis Index { $n0 } (Term { $n1 }) durch einen Snapshot.
       *[other] { $at } erstellt einen Snapshot bis Index { $n0 } (Term { $n1 }) und behält { $n2 } dieser Einträge für zurückgefallene Follower.
    }
raft-report-loads_snapshot = { $at } beginnt, einen Snapshot mit dem Stand bis Index { $n0 } (Term { $n1 }) zu installieren.

## Warnings about settings

raft-doubt-no_spread = Alle Knoten haben denselben "election_timeout". Sie kandidieren deshalb gleichzeitig, und Split Votes können sich endlos wiederholen. Gib einen Bereich an, etwa ["1000ms", "1900ms"].
raft-doubt-expires_between_heartbeats = "heartbeat_timeout" oder "leader_lease_timeout" ist nicht länger als "heartbeat". Ein gesunder Leader kann deshalb zwischen zwei Heartbeats abgelöst werden.
raft-doubt-leader_lease_too_long = "leader_lease_timeout" ist länger als "heartbeat_timeout". Ein isolierter Leader kann sich deshalb mit seinem Nachfolger überschneiden. hashicorp/raft lehnt diese Kombination ab.
raft-doubt-timeout_below_heartbeat = "election_timeout" ist nicht länger als "heartbeat". Die Follower starten deshalb Wahlen, bevor der nächste Heartbeat ankommt. Setze ihn auf ein Mehrfaches des Heartbeat-Intervalls.
raft-doubt-lease_without_loyalty = Lease-Reads setzen "check_quorum" voraus. Sonst kann ein neuer Leader gewählt werden, während der alte noch seine Lease hält und veraltete Daten liefert.

## Reasons. These clauses follow a colon or stand alone as sentences; "it" is the node.

raft-reason-old_term = die Nachricht stammt aus einem früheren Term
raft-reason-old_reply = die Antwort gehört zu einer veralteten Anfrage
raft-reason-not_a_candidate_any_more = er ist kein Kandidat mehr
raft-reason-not_leading_any_more = er ist nicht mehr Leader
raft-reason-counted_already = diese Stimme wurde bereits gezählt
raft-reason-needs_more_votes = er hat noch keine Mehrheit
raft-reason-own_vote_not_durable = er hat seine eigene Stimme noch nicht persistiert
raft-reason-refused = die Stimme wurde verweigert
raft-reason-voted_already = er hat in diesem Term bereits abgestimmt
raft-reason-log_not_up_to_date = das Log des Kandidaten ist weniger aktuell als sein eigenes
raft-reason-has_higher_priority = er hat eine höhere Priorität als der Kandidat, und dessen Log ist nicht länger als sein eigenes
raft-reason-hears_a_leader = er hat seinen Leader noch nicht aufgegeben oder ist selbst Leader
raft-reason-leads_already = er ist bereits Leader
raft-reason-term_not_higher = der vorgeschlagene Term ist nicht höher als sein eigener, und er hat sich darin bereits auf einen anderen Server festgelegt
raft-reason-previous_entry_differs = die Konsistenzprüfung ist fehlgeschlagen, weil der vorherige Eintrag fehlt oder einen anderen Term hat
raft-reason-quorum_heard = ein Quorum hat geantwortet
raft-reason-own_term_not_committed = er hat noch keinen Eintrag aus seinem aktuellen Term committet
raft-reason-nothing_to_do = es gibt nichts zu tun
raft-reason-handing_over = die Leader-Rolle wird gerade übergeben
raft-reason-handing_over_already = er übergibt die Leader-Rolle bereits an diesen Server
raft-reason-not_a_voter = dieser Server ist nicht stimmberechtigt
raft-reason-not_the_leader = er ist nicht der Leader
raft-reason-no_leader_known = er kennt keinen Leader
raft-reason-lost_leadership = er hat die Leader-Rolle verloren, bevor die Anfrage abgeschlossen war
raft-reason-not_following = er folgt keinem Leader
raft-reason-disk_is_busy = sein letzter Heartbeat wartet noch auf die Disk
raft-reason-no_longer_heard = er darf jetzt für einen anderen Kandidaten stimmen
raft-reason-reads_ask_nobody = die Server lesen aus ihrem lokalen Zustand, ohne ein Quorum zu fragen
raft-reason-reads_trust_clocks = Lease-Reads setzen voraus, dass der Uhrendrift begrenzt ist, kein TimeoutNow verspätet ankommt und die Follower den letzten Kontakt zum Leader nicht vergessen
raft-reason-change_not_committed = der vorherige Mitgliederwechsel ist noch nicht committet
raft-reason-a_member_already = dieser Server ist bereits Mitglied
raft-reason-not_a_member = dieser Server ist kein Mitglied
raft-reason-not_a_learner = dieser Server ist kein Learner
raft-reason-majority_overruled = ein Operator hat einen Mitgliederwechsel ohne Quorum erzwungen
raft-risk-majority_overruled = ein Operator hat einen Mitgliederwechsel ohne Quorum erzwungen
raft-reason-nobody_left = der Cluster hätte keine stimmberechtigten Mitglieder mehr
raft-reason-loading = er installiert noch einen Snapshot
raft-reason-loyalty_is_needed = Lease-Reads sind nur sicher, wenn die Follower ihren Leader nicht vergessen und für keinen anderen Kandidaten stimmen
raft-reason-leader_changed = der Leader hat seit der ReadIndex-Anfrage gewechselt
raft-reason-asked_already = er hat diese Anfrage bereits erhalten und wartet auf ein Quorum
raft-reason-not_yet_applied = er hat den Read-Index noch nicht erreicht
raft-reason-unhealthy_cluster = zu wenige Stimmberechtigte sind seit 5 s verbunden, um nach der Änderung ein Quorum zu bilden
raft-reason-too_many_learners = der Cluster hat schon einen Learner, und etcd erlaubt nur einen
raft-reason-learner_not_ready = der Learner hat weniger als 90 % des Logs des Leaders
raft-reason-removes_leader = der Leader muss seine Rolle übergeben, bevor er entfernt oder herabgestuft werden kann
raft-reason-too_many_slow_voters = nach der Änderung wären zu wenige Stimmberechtigte erreichbar
raft-reason-request_timed_out = die weitergeleitete Schreibanfrage hat ihren Timeout überschritten, kann aber noch committet werden
raft-reason-no_leader_in_time = die Schreibanfrage hat beim Warten auf einen Leader ihren Timeout überschritten
raft-reason-just_restarted = sein Neustart liegt weniger als einen Election-Timeout zurück
raft-reason-snapshot_pending = der gesendete Snapshot ist möglicherweise noch unterwegs

## Node state

raft-row-members = Stimmberechtigte
raft-row-members_before = Alte Stimmberechtigte (Joint Consensus)
raft-row-learners = Learner
raft-row-snapshot = Snapshot-Index
raft-row-loading = Installiert Snapshot bis Index
raft-row-term = Term
raft-row-vote = Gestimmt für
raft-row-log = Log (Term je Eintrag)
raft-row-commit = Commit-Index
raft-row-last_index = Letzter Log-Index
raft-row-leader = Bekannter Leader
raft-row-term_in_memory = Term (noch nicht persistiert)
raft-row-vote_in_memory = Stimme (noch nicht persistiert)
raft-row-log_in_memory = Log (noch nicht persistiert)
raft-row-votes = Erhaltene Stimmen
raft-row-pre_votes = Erhaltene Pre-Votes
raft-row-refused = Abgelehnt von
raft-row-next = nextIndex je Server
raft-row-match = matchIndex je Server
raft-row-transfer = Übergabe an
raft-row-writes_pending = Nicht committete Schreibzugriffe
raft-row-reads_pending = Offene Leseanfragen

## Safety properties. The names stay in English; each "broken" message describes a violation.

raft-property-one_leader_per_term = Election Safety
raft-property-one_leader_per_term-violated =
    { $nodes ->
        [one] { $a } wurde in Term { $n0 } zweimal zum Leader gewählt.
       *[other] { $a } und { $b } wurden beide in Term { $n0 } zum Leader gewählt.
    }
raft-property-leader_append_only = Leader Append-Only
raft-property-leader_append_only-violated = { $a } hat als Leader von Term { $n0 } Eintrag { $n1 } im eigenen Log überschrieben oder gelöscht.
raft-property-logs_agree = Log Matching
raft-property-logs_agree-violated = { $a } und { $b } haben beide einen Eintrag mit Index { $n0 } und Term { $n1 }, aber ihre Logs sind bis dorthin nicht identisch.
raft-property-committed_survive = Leader Completeness
raft-property-committed_survive-violated = { $a } hat Term { $n1 } ohne den committeten Eintrag { $n0 } gewonnen.
raft-property-same_applied = State Machine Safety
raft-property-same_applied-violated = { $a } und { $b } haben an Index { $n0 } unterschiedliche Einträge angewendet.
raft-property-one_vote_per_term = One vote per term
raft-property-one_vote_per_term-violated = { $a } hat in Term { $n0 } sowohl für { $b } als auch für N{ $n1 } gestimmt.
raft-property-terms_never_fall = Monotonic terms
raft-property-terms_never_fall-violated = Der Term von { $a } ist von { $n0 } auf { $n1 } gesunken.
raft-property-commit_never_falls = Monotonic commit index
raft-property-commit_never_falls-violated =
    { $n2 ->
        [one] Der Commit-Index von { $a } ist von { $n0 } auf { $n1 } gesprungen, bei { $n2 } Eintrag im Log.
       *[other] Der Commit-Index von { $a } ist von { $n0 } auf { $n1 } gesprungen, bei { $n2 } Einträgen im Log.
    }
raft-property-commit_has_quorum = Quorum durability
raft-property-commit_has_quorum-violated = { $a } hat Eintrag { $n0 } committet, obwohl er erst auf { $n1 } von { $n2 } nötigen Servern persistiert war.
raft-property-fresh_reads = Linearizable reads
raft-property-fresh_reads-violated = { $a } hat veraltete Daten mit Stand von Index { $n0 } geliefert, obwohl der Schreibzugriff an Index { $n1 } schon bestätigt war.
raft-property-one_believes = Only one node acts as leader

## Settings. Their descriptions are in controls.ftl, which keeps them out of the first load.

raft-setting-election_timeout = Election-Timeout
raft-setting-heartbeat = Heartbeat-Intervall
raft-setting-tick = Tick-Intervall
raft-setting-tick_phase = Tick-Offset
raft-setting-pre_vote = PreVote
raft-setting-check_quorum = CheckQuorum
raft-setting-reset_on_step_down = Election-Timer beim Rücktritt zurücksetzen
raft-setting-refused_by_quorum_steps_back = Verlorene Wahlen aufgeben
raft-setting-write_before_asking = Stimme vor RequestVote persistieren
raft-setting-tell_commits_at_once = Commits sofort melden
raft-setting-etcd_rules = Verhalten von etcd/raft
raft-setting-heartbeat_timeout = Heartbeat-Timeout
raft-setting-leader_lease_timeout = Leader-Lease-Timeout
raft-setting-learner_first = Neue Mitglieder zuerst als Learner
raft-setting-max_entries = Einträge pro Nachricht
raft-setting-etcd_server = Event-Loop des etcd-Servers
raft-setting-reads = Lesemodus
raft-choice-read_index = ReadIndex
raft-choice-lease = Lease-Reads
raft-choice-local = lokale Reads
raft-setting-follower_reads = Follower-Reads
raft-setting-priority = Wahlpriorität
raft-setting-members = Stimmberechtigte beim Start
raft-setting-learners = Learner beim Start
raft-setting-snapshot_every = Snapshot-Schwelle
raft-setting-snapshot_time = Dauer der Snapshot-Installation
raft-setting-trailing_entries = Log-Einträge nach dem Snapshot behalten
raft-setting-wait_for_install = Keine Wahl während der Snapshot-Installation
raft-setting-pause_for_snapshot = Replikation während eines Snapshots pausieren
raft-setting-apply_changes_on_commit = Mitgliedschaftsänderungen beim Commit anwenden
raft-setting-reconfig_check = Prüfung von Mitgliedschaftsänderungen
raft-choice-none = keine
raft-choice-etcd = etcd
raft-choice-tikv = TiKV
raft-setting-forward_proposals = Proposals weiterleiten
raft-setting-hold_proposals = Schreibanfragen ohne Leader zurückhalten
raft-setting-piggyback_commit = Commit-Index mitsenden
raft-setting-delay_votes_after_restart = Nach einem Neustart verzögert abstimmen
raft-setting-after_timeout_now = Nach dem Senden von TimeoutNow
raft-choice-keep_lease = Lease behalten
raft-choice-suspect_lease = der Lease misstrauen
raft-choice-step_down = zurücktreten

## Presets

raft-preset-paper = Raft-Paper
raft-preset-etcd = etcd
raft-preset-wide = WAN
raft-preset-raft_rs = raft-rs
raft-preset-tikv = TiKV
raft-preset-cockroachdb = CockroachDB
raft-preset-hashicorp_raft = hashicorp/raft
raft-preset-consul = Consul-Server
raft-preset-vault = Vault
raft-preset-nomad = Nomad

## Rules that can be disabled. Each message describes the behavior with the rule disabled.

raft-without-forget_vote = Server persistieren ihre Stimmen nicht.
raft-without-vote_before_writing = Server senden ihre Stimme, bevor sie persistiert ist.
raft-without-no_log_check = Server stimmen ab, ohne das Log des Kandidaten zu prüfen.
raft-without-compare_length_only = Logs werden nur nach Länge verglichen, die Terms spielen keine Rolle.
raft-without-count_old_terms = Der Leader committet Einträge aus früheren Terms, indem er Replikate zählt.
raft-without-plurality = Ein Kandidat gewinnt schon mit der Mehrheit der bisher erhaltenen Antworten.
raft-without-accept_stale_append = Follower akzeptieren AppendEntries von einem veralteten Leader.
raft-without-truncate_always = Follower verwerfen bei jedem AppendEntries alles, was auf dessen Einträge folgt.
raft-without-commit_to_own_end = Follower committen bis zum Ende ihres eigenen Logs.
raft-without-count_stale_votes = Kandidaten zählen auch Stimmen aus früheren Terms.
raft-without-count_duplicates = Kandidaten zählen doppelte Stimmen desselben Servers mit.
raft-without-cling_to_office = Ein Leader tritt nicht zurück, wenn er einen höheren Term sieht.
raft-without-no_noop = Ein neuer Leader lässt den No-op-Eintrag weg und beantwortet Leseanfragen, ohne darauf zu warten.
raft-without-restart_timer_anyway = Auch eine verweigerte Stimme oder ein höherer Term setzt den Election-Timer zurück.
raft-without-silent_to_stale_leader = Server antworten einem Leader aus einem früheren Term nicht.
raft-without-no_force = RequestVote zeigt nicht an, dass die Wahl zu einer Übergabe gehört.
raft-without-silent_to_low_pre_vote = Server antworten nicht auf ein PreVote aus einem niedrigeren Term.
raft-without-lead_before_writing = Ein Kandidat wird Leader, bevor er Term und Stimme persistiert hat.
raft-without-changes_overlap = Ein Mitgliederwechsel kann beginnen, bevor der vorherige committet ist.
raft-without-change_in_old_term = Ein Leader ändert die Mitglieder, bevor er einen Eintrag aus seinem eigenen Term committet hat.
raft-without-count_the_removed = Ein Leader, der sich selbst entfernt hat, zählt sich weiter zur Mehrheit.
raft-without-new_majority_alone = Im Joint Consensus genügt die Mehrheit der neuen Konfiguration.
raft-without-deaf_while_loading = Ein Server ignoriert alle Nachrichten, während er einen Snapshot installiert.
raft-without-members_once_committed = Ein Server verwendet eine neue Konfiguration erst, wenn er weiß, dass sie committet ist.
raft-without-cut_uncommitted = Snapshots enthalten auch nicht committete Einträge.
raft-without-answer_before_applied = Ein Follower beantwortet eine Leseanfrage, ohne bis zum Read-Index aufzuholen.
