### Built-in scenarios. Keep titles under 60 characters and summaries under 160.

## Raft elections

scenario-raft-clean-failover-title = Leader-Absturz und Failover
scenario-raft-clean-failover-summary = Der Leader stürzt ab und ein anderer Knoten übernimmt. Der Cluster ist etwa einen Election-Timeout lang ohne Leader.
scenario-raft-split-vote-title = Split Votes bei gleichen Timeouts
scenario-raft-split-vote-summary = Alle Timeouts laufen gleichzeitig ab, daher stimmt jeder Knoten für sich selbst. Nach 3 s werden die Timeouts zufällig gewählt.
scenario-raft-disruptive-server-title = Ein störender Server
scenario-raft-disruptive-server-summary = Ein isolierter Follower startet ständig Wahlen, sein Term steigt. Bei seiner Rückkehr muss der Leader deshalb zurücktreten. PreVote verhindert das.
scenario-raft-deaf-follower-title = Ein Follower sendet, empfängt aber nichts
scenario-raft-deaf-follower-summary = Von 1 s bis 6 s empfängt N5 nichts, seine eigenen Nachrichten kommen aber an. Er fordert ständig Stimmen an und treibt so den Term hoch.
scenario-raft-half-deaf-leader-title = Ein Leader sendet, empfängt aber nichts
scenario-raft-half-deaf-leader-summary = Ab 1 s empfängt N1 nichts mehr. Seine Heartbeats verhindern eine Wahl, aber er kann nichts committen. Mit CheckQuorum würde er zurücktreten.
scenario-raft-stale-leader-title = Ein veralteter Leader in der Minderheit
scenario-raft-stale-leader-summary = N1 und N2 sind vom Rest getrennt. Beide Seiten haben einen Leader, aber nur die Mehrheit kann committen. Der Schreibzugriff des alten Leaders wird verworfen.
scenario-raft-log-check-title = Die Log-Prüfung schützt committete Einträge
scenario-raft-log-check-summary = N5 hat einen hohen Term und kandidiert zuerst, aber sein Log ist veraltet. Knoten mit aktuellerem Log lehnen ihn ab, und einer von ihnen gewinnt.
scenario-raft-old-term-entry-title = Auf einer Mehrheit repliziert, aber nicht committet
scenario-raft-old-term-entry-summary = N1 und N2 (zwei von drei) haben einen Eintrag aus Term 1. N3 hat einen neueren, gewinnt die Wahl und überschreibt ihn. Replikas zu zählen reicht nicht.
scenario-raft-figure-7-title = Raft-Paper, Figure 7: Wer kann gewinnen?
scenario-raft-figure-7-summary = Figure 7: Wer kann Term 8 gewinnen? Wähle einen Kandidaten und sieh, wie die anderen abstimmen.
scenario-raft-figure-8-title = Raft-Paper, Figure 8: (a) bis (d), überschrieben
scenario-raft-figure-8-summary = Figure 8: Ein Eintrag aus einem früheren Term erreicht eine Mehrheit und wird trotzdem überschrieben. Der Lauf zeigt (a) bis (d).
scenario-raft-figure-8-first = Figure 8(a): S1 gewinnt Term 2 und repliziert seinen Eintrag an Index 2 nur auf S2.
scenario-raft-figure-8-second = Figure 8(b): S1 stürzt ab. S5 gewinnt Term 3 mit den Stimmen von S3 und S4 und hängt an Index 2 einen anderen Eintrag an.
scenario-raft-figure-8-third = Figure 8(c): S5 stürzt ab. S1 startet neu, gewinnt im zweiten Anlauf Term 4 und kopiert den Eintrag aus Term 2 auf S3. Er liegt auf einer Mehrheit, ist aber nicht committet.
scenario-raft-figure-8-fourth = Figure 8(d): S1 stürzt ab. S5 startet neu und gewinnt Term 5, weil sein letzter Eintrag neuer ist als der von S2, S3 und S4. Er überschreibt den Eintrag aus Term 2. Die 5 ist sein No-op-Eintrag, den das Paper weglässt.
scenario-raft-figure-8-fifth = Figure 8(d): S1 startet neu und verliert auch seine Kopie. Der Eintrag aus Term 2 lag auf einer Mehrheit, ist aber in jedem Log überschrieben.
scenario-raft-figure-8-e-title = Raft-Paper, Figure 8: Ausgang (e), committet
scenario-raft-figure-8-e-summary = Figure 8: Der Leader repliziert auch einen Eintrag aus dem eigenen Term und committet so den früheren. Der Lauf zeigt (a), (b), (c) und (e).
scenario-raft-figure-8-e-first = Figure 8(a): S1 gewinnt Term 2 und repliziert seinen Eintrag an Index 2 nur auf S2.
scenario-raft-figure-8-e-second = Figure 8(b): S1 stürzt ab. S5 gewinnt Term 3 mit den Stimmen von S3 und S4 und hängt an Index 2 einen anderen Eintrag an.
scenario-raft-figure-8-e-third = Figure 8(c): S5 stürzt ab. S1 startet neu, gewinnt im zweiten Anlauf Term 4 und kopiert den Eintrag aus Term 2 auf S3. Er liegt auf einer Mehrheit, ist aber nicht committet.
scenario-raft-figure-8-e-fourth = Figure 8(e): S1 repliziert seinen Eintrag aus Term 4 auf eine Mehrheit. Damit sind er und der Eintrag aus Term 2 committet.
scenario-raft-figure-8-e-fifth = Figure 8(e): S1 stürzt ab, aber S5 kann nicht mehr gewinnen: S2 und S3 haben neuere Logs. Der Eintrag aus Term 2 bleibt erhalten.
scenario-raft-remembered-vote-title = Eine Stimme übersteht den Neustart
scenario-raft-remembered-vote-summary = N2 stimmt in Term 1 für N1, stürzt ab und startet neu. N3 bittet im selben Term um die Stimme, doch N2 hat sie gespeichert und lehnt ab.
scenario-raft-stuck-candidate-title = Ein festgefahrener Kandidat kehrt zurück
scenario-raft-stuck-candidate-summary = Follower mit aktivem Leader ignorieren den zurückgekehrten Kandidaten. Er beantwortet einen Heartbeat mit seinem höheren Term und löst so eine Neuwahl aus.
scenario-raft-transfer-title = Übergabe der Leader-Rolle
scenario-raft-transfer-summary = Die Follower würden das RequestVote von N3 ignorieren, doch es ist als Übergabe markiert. Sie stimmen zu, und N3 übernimmt fast ohne Unterbrechung.
scenario-raft-even-cluster-title = Vier Knoten tolerieren nicht mehr Ausfälle als drei
scenario-raft-even-cluster-summary = Die Mehrheit von vier ist drei. Bei einer 2:2-Partition kann keine Seite wählen oder committen. Auch zwei Abstürze legen den Cluster lahm.

## Bully with a quorum

scenario-bully-one-is-enough-title = Split Brain ohne Quorum
scenario-bully-one-is-enough-summary = N1 ist isoliert, hört von keinem höheren Knoten und ernennt sich selbst. So verhielt sich Elasticsearch, wenn minimum_master_nodes nicht gesetzt war.
scenario-bully-two-are-needed-title = Dieselbe Partition mit einem Quorum von zwei
scenario-bully-two-are-needed-summary = Mit einem Quorum von zwei versucht es der isolierte N1 immer wieder, wird aber nie Koordinator. N3 bleibt die ganze Zeit Koordinator.

## Raft membership changes, reads and snapshots

scenario-raft-members-join-title = Von drei auf fünf Server wachsen
scenario-raft-members-join-summary = N4 und N5 starten als Learner, damit kein Commit auf sie warten muss. Sobald sie stimmberechtigt sind, toleriert der Cluster zwei Ausfälle.
scenario-raft-members-replaced-title = Einen ausgefallenen Server ersetzen
scenario-raft-members-replaced-summary = N3 fällt dauerhaft aus, N4 ersetzt ihn. Bis die Änderung committet ist, braucht jede Entscheidung eine Mehrheit der alten und der neuen Konfiguration.
scenario-raft-two-majorities-title = Joint Consensus braucht beide Mehrheiten
scenario-raft-two-majorities-summary = Während N3, N4 und N5 übernehmen, teilt sich das Netz. Jede Seite hat nur eine der zwei Mehrheiten: N1 kann nicht committen, und jede Neuwahl scheitert.
scenario-raft-stale-read-title = Veraltete Daten ohne Quorum-Prüfung
scenario-raft-stale-read-summary = N1 ist in der Minderheit und liefert lokal x=1, obwohl x=2 committet ist. Vor dem zweiten Lesezugriff muss er erst eine Mehrheit erreichen.
scenario-raft-slow-lease-title = Lease-Read mit zu langsamer Uhr
scenario-raft-slow-lease-summary = Solange seine Lease gilt, darf N1 lokal lesen. Weil seine Uhr zu langsam läuft, tut er das noch, als N2 schon Leader ist und x=2 geschrieben hat.
scenario-raft-members-2015-title = Der Membership-Bug von 2015
scenario-raft-members-2015-summary = N1 fügt N5 hinzu, während N2 N1 entfernt. Ein Commit von N2 wird überschrieben. Öffne „Details“ und wiederhole den Lauf mit der Regel von 2015.
scenario-raft-members-lost-title = Notbetrieb nach Verlust von drei der fünf Knoten
scenario-raft-members-lost-summary = Zwei Knoten können nicht committen. Bei 4 s erzwingt ein Admin eine neue Konfiguration. Später kehren die drei ausgefallenen Knoten zurück und überstimmen die beiden.
scenario-raft-empty-disks-title = Ersatz-Hosts mit leeren Platten übernehmen
scenario-raft-empty-disks-summary = Drei von fünf Knoten kehren als neue Maschinen mit alten IDs zurück. Sie bilden eine Mehrheit mit leeren Logs, und committete Einträge gehen verloren.
scenario-raft-slow-snapshot-title = Ein Snapshot dauert länger als der Timeout
scenario-raft-slow-snapshot-summary = N5 verpasst beim Laden eines Snapshots die Heartbeats, startet eine Wahl und muss von vorn beginnen. Ab 10 s verarbeitet er sie auch beim Laden.

## Stale leaders and fencing

scenario-raft-paused-leader-title = Ein pausierter Leader schreibt zu spät
scenario-raft-paused-leader-summary = Der Leader pausiert kurz vor dem Schreiben. Ein neuer wird gewählt und schreibt. Dann läuft der alte weiter und verkauft denselben Sitzplatz noch einmal.
scenario-raft-minority-writes-title = Ein Leader in der Minderheit schreibt weiter
scenario-raft-minority-writes-summary = N1 und N2 sind vom Rest getrennt, der einen neuen Leader wählt. Nur der neue kann committen, aber beide Leader erreichen den Store.
scenario-raft-one-way-cut-title = Einseitige Partition und ein höherer Term
scenario-raft-one-way-cut-summary = N1 kann empfangen, aber nicht senden. Beim ersten RequestVote mit höherem Term tritt er zurück. So schreiben nie zwei Leader gleichzeitig in den Store.
scenario-raft-read-then-write-title = Lesen und schreiben, ohne vorher zu fencen
scenario-raft-read-then-write-summary = Der neue Leader liest, dann schreibt der alte, dann schreibt der neue auf Basis veralteter Daten. Trotz Fencing wird ein Sitzplatz doppelt verkauft.
scenario-raft-late-but-legal-title = Ein später, aber gültiger Schreibzugriff
scenario-raft-late-but-legal-summary = Der Schreibzugriff des alten Leaders kommt an, bevor der Store das neue Token gesehen hat. Der Store akzeptiert ihn also zu Recht.
scenario-raft-store-forgets-title = Ein Store verliert sein Token beim Absturz
scenario-raft-store-forgets-summary = Der Store hält das höchste Token nur im Speicher. Er startet neu, während der alte Leader pausiert, und akzeptiert dann dessen veralteten Schreibzugriff.
scenario-raft-store-too-strict-title = Ein Store lehnt gleiche Tokens ab
scenario-raft-store-too-strict-summary = Der Store prüft auf „größer“ statt „größer oder gleich“. Der aktuelle Leader meldet sein Token an und scheitert dann beim ersten Schreibzugriff.
scenario-raft-store-checks-first-title = Ein Store ohne atomare Token-Prüfung
scenario-raft-store-checks-first-summary = Der Store prüft und schreibt in zwei Schritten. Dazwischen schreibt der neue Leader, und der veraltete Schreibzugriff wird danach angewendet.
scenario-raft-clock-token-title = Zeitstempel als Fencing-Token
scenario-raft-clock-token-summary = Die Leader nutzen ihre Uhrzeit als Token. Die Uhr des alten Leaders geht vor, daher wirkt sein Token neuer und der Store lehnt den aktuellen Leader ab.
scenario-paxos-paused-leader-title = Ein pausierter Leader schreibt zu spät
scenario-paxos-paused-leader-summary = Während der Leader pausiert, übernimmt ein Proposer mit höherem Ballot. Danach schreibt der alte Leader noch. Ballots werden als Paare verglichen.
scenario-paxos-minority-writes-title = Ein Leader in der Minderheit schreibt weiter
scenario-paxos-minority-writes-summary = Der alte Leader erreicht keine Mehrheit der Acceptors und bringt keinen Wert mehr durch. In den Store schreibt er trotzdem, parallel zum neuen Leader.
scenario-paxos-one-way-cut-title = Einseitige Partition und ein höherer Ballot
scenario-paxos-one-way-cut-summary = Der Leader kann empfangen, aber nicht senden. Er tritt zurück, sobald er ein Prepare mit höherem Ballot erhält.
scenario-paxos-read-then-write-title = Lesen und schreiben, ohne vorher zu fencen
scenario-paxos-read-then-write-summary = Der neue Leader liest, dann schreibt der alte, dann schreibt der neue auf Basis veralteter Daten. Trotz Fencing wird ein Sitzplatz doppelt verkauft.
scenario-zab-paused-leader-title = Ein pausierter Leader schreibt zu spät
scenario-zab-paused-leader-summary = Der Leader der vorigen Epoche läuft mitten in einem Schreibzugriff weiter. Das Ensemble ignoriert ihn, der externe Store aber nicht.
scenario-zab-minority-writes-title = Ein Minderheits-Leader schreibt bis zum nächsten Tick
scenario-zab-minority-writes-summary = Nach 10 s ohne Nachricht von N5 wählen die anderen sofort neu. N5 prüft sein Quorum erst beim nächsten vollen Tick. Bis dahin schreiben beide Leader.
scenario-zab-one-way-cut-title = Einseitige Partition und geschlossene Verbindungen
scenario-zab-one-way-cut-summary = N5 kann nicht senden. Die anderen trennen die Verbindung und wählen neu. N5 reagiert erst beim nächsten vollen Tick. Bis dahin schreiben beide Leader.
scenario-zab-read-then-write-title = Lesen und schreiben, ohne vorher zu fencen
scenario-zab-read-then-write-summary = Der neue Leader liest, dann schreibt der alte, dann schreibt der neue auf Basis veralteter Daten. Trotz Fencing wird ein Sitzplatz doppelt verkauft.
scenario-bully-two-coordinators-title = Eine 2:3-Partition mit zwei Koordinatoren
scenario-bully-two-coordinators-summary = N2 koordiniert die eine Seite, N5 die andere. Das Split Brain endet erst mit der Partition, und kein Token zeigt, welcher Schreibzugriff veraltet ist.
scenario-bully-paused-coordinator-title = Ein pausierter Koordinator schreibt zu spät
scenario-bully-paused-coordinator-summary = Der höchste Knoten pausiert, der zweithöchste übernimmt, dann läuft der erste weiter. Ohne Fencing-Token erkennt der Store nicht, wer der neuere ist.
scenario-bully-one-way-cut-title = Einseitige Partition mit zwei Schedulern
scenario-bully-one-way-cut-summary = N5 kann nicht senden, also übernimmt N4. N5 erhält jede Election-Nachricht, aber seine Antworten gehen verloren, und er führt weiter Jobs aus.
scenario-bully-store-grants-title = Eine 2:3-Partition mit Tokens vom Store
scenario-bully-store-grants-summary = Der Store vergibt Tokens. Schreiben darf, wer zuletzt gefragt hat. Der andere wird abgelehnt und fragt erneut. Faktisch wählt der Store den Leader.
scenario-recipe-paused-scheduler-title = Ein pausierter Scheduler führt einen Job doppelt aus
scenario-recipe-paused-scheduler-summary = Die Session des Leaders läuft während einer Pause ab. Der nächste Client führt den Job aus, dann läuft der alte Leader weiter und wiederholt ihn.
scenario-recipe-zombie-title = Ein Leader ohne Verbindung wird zum Zombie
scenario-recipe-zombie-summary = Der Leader verliert die Verbindung, arbeitet aber weiter. Seine Session läuft ab, der nächste Client übernimmt. Beide führen Jobs aus, bis der alte Leader es bemerkt.
scenario-recipe-read-then-write-title = Lesen und schreiben, ohne vorher zu fencen
scenario-recipe-read-then-write-summary = Der neue Leader liest, dann schreibt der alte, dann schreibt der neue auf Basis veralteter Daten. Trotz Fencing wird ein Sitzplatz doppelt verkauft.
scenario-lease-paused-scheduler-title = Ein pausierter Scheduler führt einen Job doppelt aus
scenario-lease-paused-scheduler-summary = Die Lease läuft während einer Pause ab, doch der Inhaber schreibt danach trotzdem. Eine Lease allein liefert dem Store kein Token, das er prüfen könnte.
scenario-lease-slow-clock-title = Eine langsame Uhr verdeckt den Ablauf der Lease
scenario-lease-slow-clock-summary = Die Uhr des Inhabers läuft halb so schnell, seine Verlängerungen gehen verloren. Er hält die Lease noch für gültig, als ein anderer sie übernimmt.
scenario-lease-store-grants-title = Ein pausierter Scheduler mit Tokens vom Store
scenario-lease-store-grants-summary = Der Inhaber pausiert und verliert seine Lease, doch diesmal vergibt der Store Tokens. Der späte Schreibzugriff des alten Inhabers wird abgelehnt.
scenario-appointed-paused-leader-title = Ein pausierter Partition-Leader schreibt zu spät
scenario-appointed-paused-leader-summary = Der Controller ernennt einen neuen Partition-Leader. Der alte läuft weiter und schreibt an einen Offset, der schon belegt ist.
scenario-appointed-lost-leader-title = Ein Partition-Leader verliert den Kontakt zum Controller
scenario-appointed-lost-leader-summary = Der Controller erhält keine Heartbeats mehr vom Leader und ernennt einen neuen. Der alte weiß nichts davon, und beide schreiben an dieselben Offsets.
scenario-appointed-read-then-write-title = Lesen und schreiben, ohne vorher zu fencen
scenario-appointed-read-then-write-summary = Der neue Leader liest, dann schreibt der alte, dann schreibt der neue auf Basis veralteter Daten. Trotz Fencing wird ein Sitzplatz doppelt verkauft.

## Ring

scenario-ring-dead-neighbour-title = Einen abgestürzten Nachbarn überspringen
scenario-ring-dead-neighbour-summary = N5 stürzt ab. N4 erhält keine Bestätigung, sendet stattdessen an N1 und gewinnt die Wahl. Nach dem Neustart folgt N5 dem neuen Leader.
scenario-ring-against-the-numbers-title = Worst Case: gleichzeitige Wahlen, absteigende IDs
scenario-ring-against-the-numbers-summary = Alle Timeouts laufen gleichzeitig ab. Absteigend passiert jede ID alle niedrigeren Knoten, das kostet 15 Election-Nachrichten. Aufsteigend sind es 9.
scenario-ring-two-rings-title = Eine Partition teilt den Ring
scenario-ring-two-rings-summary = N2 erreicht seine Nachfolger nicht und bildet mit N1 einen eigenen Ring. Nun sind N2 und N5 Leader. Nach dem Ende der Partition tritt N2 zurück.

## The faults of a custom experiment

lab-custom-fault-crash = Leader stürzt ab
lab-custom-fault-pause = Leader pausiert 5 s
lab-custom-fault-isolate = Leader ist 5 s isoliert
lab-custom-fault-none = Kein Fehler
