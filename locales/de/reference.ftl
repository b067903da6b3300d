### Text that only dialogs, panels and reports show. Embeds don't load it.

## What each Raft rule that can be disabled ensures

raft-for-forget_vote = Ein neu gestarteter Server stimmt nie zweimal im selben Term ab.
raft-for-vote_before_writing = Eine gezählte Stimme übersteht einen Absturz des abstimmenden Servers.
raft-for-no_log_check = Ein Server, dem committete Einträge fehlen, kann nicht gewählt werden.
raft-for-compare_length_only = Ein langes Log aus einem alten Term gewinnt nie gegen ein Log mit neuerem Term.
raft-for-count_old_terms = Ein späterer Leader überschreibt nie einen committeten Eintrag.
raft-for-plurality = Nur eine Seite einer Netzwerkpartition kann einen Leader wählen.
raft-for-accept_stale_append = Eine verspätete Nachricht eines veralteten Leaders entfernt nie committete Einträge.
raft-for-truncate_always = Ein verspätetes AppendEntries entfernt nie übereinstimmende Einträge.
raft-for-commit_to_own_end = Ein Follower wendet nie einen nicht committeten Eintrag an.
raft-for-count_stale_votes = Eine verspätete Stimme aus einem früheren Term führt nie zu einem zweiten Leader.
raft-for-count_duplicates = Eine duplizierte Stimme führt nie zu einem zweiten Leader.
raft-for-cling_to_office = Ein veralteter Leader tritt zurück, sobald er einen höheren Term sieht.
raft-for-no_noop = Ein neuer Leader kennt alle committeten Einträge, bevor er eine Leseanfrage beantwortet.
raft-for-restart_timer_anyway = Aussichtslose Kandidaten halten die aussichtsreichen nicht auf.
raft-for-silent_to_stale_leader = Ein Server mit höherem Term kann in den Cluster zurückkehren.
raft-for-no_force = Die Follower eines intakten Leaders stimmen trotzdem für dessen gewünschten Nachfolger.
raft-for-silent_to_low_pre_vote = Der Server mit dem aktuellsten Log erfährt den Term, den er zum Gewinnen braucht.
raft-for-lead_before_writing = Ein Server kann denselben Term nach einem Absturz nicht noch einmal gewinnen.
raft-for-changes_overlap = Zwei Quoren überschneiden sich immer, auch während eines Mitgliederwechsels.
raft-for-change_in_old_term = Ein unvollendeter Mitgliederwechsel eines früheren Leaders führt nie zu Datenverlust.
raft-for-count_the_removed = Ein ausscheidender Leader braucht für einen Commit die Mehrheit der verbleibenden Mitglieder.
raft-for-new_majority_alone = Server mit der alten Konfiguration können keinen eigenen Leader wählen.
raft-for-deaf_while_loading = Die Installation eines Snapshots darf länger dauern als ein Election-Timeout.
raft-for-members_once_committed = Ein neu gestarteter Server fordert Stimmen von den aktuellen Mitgliedern an statt von einer veralteten Konfiguration.
raft-for-cut_uncommitted = Ein Snapshot enthält nie Einträge, die noch überschrieben werden könnten.
raft-for-answer_before_applied = Ein Follower-Read sieht jeden zuvor abgeschlossenen Schreibzugriff.

## The setup dialog

cluster-patroni = Patroni
cluster-patroni-summary = PostgreSQL-Failover mit etcd
cluster-patroni-open-summary = Regionen, etcd-Mitglieder, Lag und synchroner Modus
cluster-members = Mitglieder des Koordinationsdienstes
cluster-members-named = Mitglieder von { $service }
cluster-members-in = Mitglieder in { $region }
cluster-lag = Lag (Bytes)
cluster-patroni-hint = Ohne synchronous_mode übernimmt das Replikat mit dem geringsten Lag, bei Gleichstand entscheidet failover_priority. Mit synchronous_mode wählt Patroni das Replikat mit dem geringsten Lag als Standby, der dann aufholt.
cluster-region-failures = Wenn eine Region ausfällt
cluster-id = ID
cluster-ids-hint = Die höchste ID gewinnt. Die Reihenfolge der IDs ist beliebig, etwa 7, 90, 3 und 25.
cluster-id-taken = { $node } hat diese ID schon. Zwei Knoten mit derselben ID könnten beide gewinnen.
cluster-names-are-not-ids = Die Zahlen in den Namen sind keine IDs, daher hat der letzte Knoten den höchsten Rang. Trage { $ids } in die Spalte „ID“ ein, um sie als IDs zu verwenden.
cluster-log = Log
cluster-log-empty = leer
cluster-logs-hint = Gib für jeden Raft-Knoten den Term jedes Log-Eintrags ein, etwa 1 1 2 4. Conclave prüft Log Matching, aber nicht, ob jeder frühere Leader hätte gewinnen können.
exam-down = Ausgefallen
exam-ask = Frage zeigen
exam-no-entries = Gib mindestens einen Log-Eintrag ein.
exam-all-down = Mindestens ein Knoten muss laufen.
cluster-log-invalid = Gib Terms von 1 bis { $max } ein, getrennt durch Leerzeichen oder Kommas, etwa 1 1 2 4.
cluster-log-decreases = Terms werden in einem Log nie kleiner, aber Eintrag { $index } hat Term { $term } nach Term { $previous }.
cluster-log-too-long = Gib höchstens { $max } Einträge ein.
cluster-log-removes-script = Ein Start mit anderen Logs entfernt das Skript und die Untertitel dieses Szenarios.

## What the loss of a region means

region-loss-service =
    { $total ->
        [one] Der Dienst fiele aus, weil sein einziges Mitglied hier läuft.
       *[other] Der Dienst verlöre seine Mehrheit, weil diese Region { $count } von { $total } Mitgliedern hat.
    }
region-loss-failsafe = Der Dienst verlöre seine Mehrheit. Der Primary läuft im Failsafe-Modus weiter, aber ein Failover ist nicht möglich.
region-loss-once-healthy = Das setzt voraus, dass die anderen Regionen intakt sind.
region-loss-min-isr = Ohne diese Region bleiben weniger als { $minimum } Replikate (min.insync.replicas), und Schreibzugriffe schlagen fehl.
region-loss-standby = Nur der synchrone Standby { $node } kann übernehmen, und auch er läuft hier.
region-loss-no-candidate = Kein Replikat in einer anderen Region darf übernehmen.
region-loss-primary-stays = { $node } bleibt Primary.
region-loss-commits-wait = { $node } bleibt Primary, aber Commits warten, bis Patroni den synchronen Standby { $standby } ersetzt oder austrägt.
region-loss-standby-takes-over = Der synchrone Standby { $node } übernimmt und hat jeden bestätigten Schreibzugriff.
region-loss-takeover =
    { $count ->
        [one] { $nodes } übernimmt.
       *[other] { $nodes } sind gleich gute Kandidaten. Wer den Leader-Key zuerst schreibt, übernimmt.
    }
region-loss-asynchronous = Noch nicht replizierte Schreibzugriffe gehen verloren.
region-loss-lag = Er liegt { $lag } zurück, deshalb gehen bestätigte Schreibzugriffe verloren.
region-service-unplaced = Der Dienst gehört zu keiner Region und gilt als ausfallsicher.
region-service-placed =
    { $total ->
        [one] Der Dienst hat ein einziges Mitglied: { $shares }.
       *[other] Der Dienst braucht die Mehrheit von { $total } Mitgliedern: { $shares }.
    }
region-service-share = { $count } in { $region }
region-service-elsewhere = { $count } anderswo, als ausfallsicher angenommen

## Lease rules

rule-l1 = Jeder Kandidat fragt den Lease-Eintrag regelmäßig ab, und der Inhaber verlängert ihn.
rule-l1-source = Leader Election in Kubernetes
rule-l2 = Ein Kandidat misst den Ablauf mit der eigenen Uhr, ab der letzten beobachteten Änderung des Eintrags. Den Zeitstempel im Eintrag ignoriert er.
rule-l2-source = Leader Election in Kubernetes
rule-l3 = Wurde eine Lease während ihrer gesamten Dauer nicht verlängert, darf jeder Kandidat sie übernehmen. Das erste Compare-and-Set gewinnt.
rule-l3-source = Leader Election in Kubernetes
rule-l4 = Der Inhaber verlängert die Lease, indem er die nächste Version des Eintrags schreibt.
rule-l4-source = Leader Election in Kubernetes (Verlängerung); Conclave selbst (die Frist)
rule-l5 = Verpasst der Inhaber die Renew-Deadline, tritt er zurück, bevor ein anderer Kandidat die Lease übernehmen kann.
rule-l5-source = Leader Election in Kubernetes
rule-l6 = Tritt der Inhaber zurück, leert er den Eintrag, damit die anderen Kandidaten nicht auf den Ablauf der Lease warten müssen.
rule-l6-source = Leader Election in Kubernetes
rule-l7 = Eine abgelaufene Lease kann erst nach dem Lock-Delay übernommen werden.
rule-l7-source = Chubby-Paper, §2.4; Consul-Sessions
rule-l8 = Ist die Lease möglicherweise abgelaufen, bleibt der Inhaber noch für eine Karenzzeit Leader, falls nur der Dienst kurz ausgefallen war.
rule-l8-source = Chubby-Paper, §2.8
rule-l9 = Lässt der Dienst Leases selbst ablaufen, benachrichtigt er sofort die wartenden Kandidaten.
rule-l9-source = Consul-Sessions; Patroni mit etcd; Chubby-Paper, §2.8
rule-l10 = Ist ein maximaler Lag eingestellt, übernimmt ein Kandidat mit größerem Replikations-Lag die Lease nicht.
rule-l10-source = Patroni, ha.py
rule-l11 = Ein Patroni-Replikat lässt jedem Replikat den Vortritt, das antwortet und mehr WAL hat, oder gleich viel WAL und eine höhere Priorität.
rule-l11-source = Patroni, ha.py
rule-l12 = Im synchronen Modus darf von den Replikaten nur der eingetragene synchrone Standby die Lease übernehmen.
rule-l12-source = Patroni, ha.py
rule-l13 = Im Failsafe-Modus läuft ein Primary, der seine Lease nicht verlängern kann, weiter, solange alle anderen Mitglieder antworten.
rule-l13-source = Patroni, ha.py
rule-l14 = Jeder Patroni-Agent hält im Dienst einen Member-Key am Leben. Ein Knoten mit abgelaufenem Key wird nicht als Standby gewählt. Vor einer Übernahme fragt ein Replikat die Mitglieder, die es zuletzt unter einem Leader gesehen hat, auch wenn deren Keys inzwischen abgelaufen sind.
rule-l14-source = Patroni, ha.py
rule-l15 = Ein Replikat erhält nur WAL, solange es vom Primary streamt. Ein Knoten ohne Daten gibt die Lease frei und muss geklont werden, bevor er befördert werden kann.
rule-l15-source = Patroni, ha.py
rule-l16 = Ein Knoten mit WAL, das dem Primary fehlt, kann diesem erst nach einem Rewind folgen. Übernehmen kann er trotzdem.
rule-l16-source = Patroni, ha.py
rule-l17 = Das Herabstufen braucht Zeit. Ein Primary, der seine Lease verliert, nimmt Schreibvorgänge an, bis er gestoppt ist. Ein Switchover stoppt ihn dagegen vor der Freigabe der Lease.
rule-l17-source = Patroni, ha.py
rule-l18 = Ein Patroni-Agent beantwortet nach seinem Start erst dann Anfragen, wenn er den Dienst einmal erreicht hat.
rule-l18-source = Patronis Startvorgang

## Lease settings

lease-setting-lease_duration-hint = So lange gilt die Lease ohne Verlängerung, bevor ein anderer Kandidat sie übernehmen darf.
lease-setting-renew_deadline-hint = Gelingt die Verlängerung nicht in dieser Zeit, tritt der Inhaber zurück. Die Deadline muss kürzer sein als die Lease-Dauer.
lease-setting-retry_period-hint = Wie oft der Inhaber die Lease verlängert und die anderen Kandidaten sie prüfen.
lease-setting-jitter-hint = Kandidaten warten zwischen zwei Abfragen um bis zu diesen Anteil länger, damit nicht alle Anfragen gleichzeitig eintreffen.
lease-setting-lock_delay-hint = So lange bleibt eine abgelaufene Lease gesperrt, damit die letzten Schreibzugriffe des alten Inhabers noch ankommen können.
lease-setting-release-hint = Tritt der Inhaber zurück, leert er den Lease-Eintrag.
lease-setting-sequencer-hint = Der Inhaber sendet seine Lease-Nummer bei jedem Schreibzugriff als Fencing-Token mit. Fencing einzuschalten hat dieselbe Wirkung.
lease-setting-knows_itself-hint = Ohne diese Option erhält ein neu gestarteter Prozess eine neue Identität und muss warten, bis seine frühere Lease abläuft.
lease-setting-renews_in_rounds-hint = Für jede Runde von Verlängerungsversuchen gilt die volle Renew-Deadline. Der Inhaber tritt erst zurück, wenn eine ganze Runde scheitert.
lease-setting-service_ends_leases-hint = Der Dienst lässt Leases ablaufen und benachrichtigt die wartenden Kandidaten. Ohne diese Option verlässt sich jeder Kandidat auf die eigene Uhr.
lease-setting-grace-hint = So lange bleibt ein Inhaber Leader, dessen Lease abgelaufen sein könnte, falls nur der Dienst kurz ausgefallen war.
lease-setting-lag-hint = Wie weit die Daten eines Knotens hinter denen des letzten Inhabers zurückliegen.
lease-setting-maximum_lag-hint = Ein Knoten mit größerem Lag übernimmt die Lease nicht. 0 bedeutet kein Limit.
lease-setting-retry_policy-hint = Wann der Inhaber eine unbeantwortete Verlängerung wiederholt und wie lange eine späte Antwort noch zählt. Patroni und Session-Clients wiederholen sie jede Sekunde.
lease-setting-ttl-hint = So lange gilt der Leader-Key ohne Verlängerung. Bei 0 gilt die Lease-Dauer.
lease-setting-loop_wait-hint = So oft verlängert der Primary den Leader-Key. Bei 0 gilt das Retry-Intervall.
lease-setting-retry_timeout-hint = So lange wiederholt der Primary eine Verlängerung, bevor er zurücktritt. Bei 0 gilt die Renew-Deadline abzüglich des Retry-Intervalls.
lease-setting-maximum_lag_on_failover-hint = Ein Replikat, das mehr als so viele Bytes zurückliegt, wird nicht Primary; 0 erlaubt gar keinen Lag. Solange hier Patronis Standardwert 1048576 steht, gilt stattdessen maximum_lag.
lease-setting-session_ttl-hint = Der Inhaber verlängert nach der Hälfte dieser Zeit und gibt nach der ganzen auf. Der Dienst wartet doppelt so lange. Bei 0 gelten Lease-Dauer, Renew-Deadline und Retry-Intervall.
lease-setting-lock_retry_time-hint = Nach dieser Zeit versucht es ein Kandidat erneut, den das Lock-Delay blockiert hat. Bei 0 wartet er bis zur nächsten Abfrage.
lease-setting-compare_wal-hint = Jeder Knoten ist ein Patroni-Agent mit einer Datenbank. Bevor ein Replikat die Lease übernimmt, fragt es die anderen nach ihrer WAL-Position und lässt einem weiter fortgeschrittenen den Vortritt.
lease-setting-synchronous_mode-hint = Commits warten auf einen synchronen Standby, und kein anderes Replikat kann übernehmen.
lease-setting-synchronous_mode_strict-hint = Im synchronen Modus blockieren Commits, solange kein Replikat verbunden ist. Andernfalls läuft der Primary allein weiter.
lease-setting-failsafe_mode-hint = Ein Primary, der den Dienst nicht erreicht, läuft weiter, solange alle Mitglieder antworten.
lease-setting-failover_priority-hint = Von zwei Replikaten mit gleichem Lag übernimmt das mit der höheren Priorität. Eines mit Priorität 0 übernimmt nie.
lease-setting-nofailover-hint = Der Knoten übernimmt nie.
lease-setting-pause_in_jeopardy-hint = Während der Karenzzeit beginnt der Inhaber keine Arbeit. Nach einer erfolgreichen Verlängerung macht er weiter.
lease-setting-wal_sender_timeout-hint = Wie lange der Primary eine stumme Replikationsverbindung offen hält. 0 bedeutet unbegrenzt.
lease-setting-wal_rate-hint = Wie schnell der Primary WAL schreibt und damit ein Replikat zurückfällt, das nicht streamt.
lease-setting-use_pg_rewind-hint = Ein Knoten mit abgewichener Timeline verwirft sein überzähliges WAL, damit er dem neuen Primary folgen kann.

## Who can be elected, and the outcomes of Figure 8

hint-who-can-win = Wer kann gewählt werden? Wähle einen Kandidaten und sieh, wie die anderen abstimmen.
hint-candidates = Kandidaten
hint-show-answers = Lösung zeigen
hint-hide-answers = Lösung verbergen
hint-print-handout = Handout drucken
hint-edit-logs = Logs ändern
hint-outcomes = Weiter ab (c) mit
hint-outcome-d = (d) überschrieben
hint-outcome-e = (e) committet
log-question-create = Handout drucken: Wer kann gewählt werden?
