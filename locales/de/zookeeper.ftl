### The ZooKeeper leader election recipe. "Leader" is the elected client, and "ensemble leader" is the leading ZooKeeper server.

## Rules

rule-k1 = Ein Client nimmt an der Wahl teil, indem er einen ephemeren sequenziellen Znode anlegt. Geht die Antwort verloren, sucht er erst nach diesem Znode, bevor er einen neuen anlegt.
rule-k1-source = ZooKeeper-Rezepte, Leader Election
rule-k2 = Jeder Client listet die Znodes auf und sortiert sie nach Sequenznummer. Der Besitzer des niedrigsten Znodes ist Leader.
rule-k2-source = ZooKeeper-Rezepte, Leader Election
rule-k3 = Jeder andere Client setzt einen Watch nur auf den Znode direkt vor seinem eigenen. Existiert dieser nicht mehr, listet er die Znodes erneut auf.
rule-k3-source = ZooKeeper-Rezepte, Leader Election
rule-k4 = Wird der beobachtete Znode gelöscht, listet der Client die Znodes erneut auf, denn dessen Besitzer war nicht unbedingt der Leader.
rule-k4-source = ZooKeeper-Rezepte, Leader Election
rule-k5 = Stellt ein Client fest, dass sein Znode fehlt, tritt er zurück und reiht sich neu ein.
rule-k5-source = ZooKeeper-Rezepte, Leader Election
rule-k6 = Ohne Verbindung weiß ein Client nicht, ob seine Session noch besteht. Er tritt zurück und prüft seinen Znode, sobald er wieder verbunden ist.
rule-k6-source = Curator, LeaderLatch
rule-k7 = Um zurückzutreten, löscht ein Client seinen Znode und wiederholt die Anfrage, bis sie bestätigt wird.
rule-k7-source = ZooKeeper-Rezepte, Leader Election
rule-k8 = Nur das Ensemble entscheidet, dass eine Session abgelaufen ist. Es löscht dann ihre ephemeren Znodes.
rule-k8-source = ZooKeeper, SessionTrackerImpl
rule-k9 = Ein Watch löst nur einmal aus, und der Client erhält das Event, bevor er den neuen Zustand sieht.
rule-k9-source = ZooKeeper, Watches
rule-k10 = Ein Client kann sich nur mit einem Server verbinden, der mindestens die letzte zxid kennt, die der Client gesehen hat.
rule-k10-source = ZooKeeper, ZooKeeperServer

## Overview

# Rule numbers that the "Why?" panel cites. Do not translate.
zookeeper-rule_on-winning = K-2
zookeeper-rule_on-staying = K-6
zookeeper-rule_on-running = K-3
# The name of this algorithm's counterpart to a term, and the preposition before it: "with token 3".
zookeeper-term = Token
zookeeper-term-held = mit
zookeeper-algorithm-only_a_pause = Ein pausierter Leader kann nicht zurücktreten. Was wird aus seinem nächsten Schreibzugriff?
zookeeper-algorithm-assumes = Das ZooKeeper-Ensemble aus drei Servern wird mitsimuliert. Nur seine eigene Leader-Wahl ist zu einem Ausfall mit einstellbarer Dauer vereinfacht.
zookeeper-headline-waits = Der Client mit dem niedrigsten Znode wird Leader.
zookeeper-headline-before = Jeder Client legt einen ephemeren sequenziellen Znode an. Der Client mit der niedrigsten Nummer wird Leader.
zookeeper-action-timeout_now = die Session von { $who } beendet

## Client requests

zookeeper-message-connect = Connect-Anfrage
zookeeper-message-connect-sent = { $from } bittet { $to }, eine Session zu öffnen oder fortzusetzen.
zookeeper-message-connect-delivered = { $to } erhält eine Connect-Anfrage von { $from }.
zookeeper-message-ping = Ping
zookeeper-message-ping-sent = { $from } sendet einen Ping, um seine Session aufrechtzuerhalten.
zookeeper-message-ping-delivered = { $to } erhält einen Ping von { $from }.
zookeeper-message-create = create-Anfrage
zookeeper-message-create-sent = { $from } sendet eine create-Anfrage für einen ephemeren sequenziellen Znode.
zookeeper-message-create-delivered = { $to } erhält eine create-Anfrage von { $from }.
zookeeper-message-get_children = getChildren-Anfrage
zookeeper-message-get_children-sent = { $from } ruft getChildren auf, um die Znodes in der Warteschlange aufzulisten.
zookeeper-message-get_children-delivered = { $to } erhält eine getChildren-Anfrage von { $from }.
zookeeper-message-watch = exists-Anfrage
zookeeper-message-watch-sent = { $from } ruft exists auf, um einen Watch auf Znode { $sequence } zu setzen.
zookeeper-message-watch-delivered = { $to } erhält von { $from } die Anfrage für einen Watch auf Znode { $sequence }.
zookeeper-message-delete = delete-Anfrage
zookeeper-message-delete-sent = { $from } sendet eine delete-Anfrage für seinen Znode { $sequence }.
zookeeper-message-delete-delivered = { $to } erhält von { $from } die Anfrage, Znode { $sequence } zu löschen.
zookeeper-message-close_session = closeSession-Anfrage
zookeeper-message-close_session-sent = { $from } bittet darum, seine Session zu schließen.
zookeeper-message-close_session-delivered = { $to } erhält eine closeSession-Anfrage von { $from }.
zookeeper-message-bye = Verbindungsabbau (Client)
zookeeper-message-bye-sent = { $from } schließt seine Verbindung zu { $to }.
zookeeper-message-bye-delivered = { $to } bemerkt, dass { $from } die Verbindung geschlossen hat.
zookeeper-message-sync = sync-Anfrage
zookeeper-message-sync-sent = { $from } ruft sync auf, damit sein nächster Lesezugriff alle früheren Änderungen enthält.
zookeeper-message-sync-delivered = { $to } erhält eine sync-Anfrage von { $from }.

## Server replies

zookeeper-message-synced = sync-Antwort
zookeeper-message-synced-sent = { $from } bestätigt, dass er alle früheren Änderungen angewendet hat.
zookeeper-message-synced-delivered = { $to } erfährt, dass { $from } auf dem aktuellen Stand ist, und kann jetzt lesen.
zookeeper-message-connected = Connect-Antwort
zookeeper-message-connected-sent = { $from } nimmt die Verbindung von { $to } für Session { $session } an.
zookeeper-message-connected-delivered = { $to } ist jetzt mit Session { $session } verbunden.
zookeeper-message-expired = Meldung über Session-Ablauf
zookeeper-message-expired-sent = { $from } teilt { $to } mit, dass dessen Session abgelaufen ist.
zookeeper-message-expired-delivered = { $to } erfährt, dass seine Session abgelaufen ist.
zookeeper-message-refused = Verbindungsablehnung
zookeeper-message-refused-sent = { $from } lehnt die Verbindung von { $to } ab.
zookeeper-message-refused-delivered = { $to } wird abgewiesen und muss einen anderen Server versuchen.
zookeeper-message-created = create-Antwort
zookeeper-message-created-sent = { $from } teilt { $to } mit, dass dessen Znode die Sequenznummer { $sequence } hat.
zookeeper-message-created-delivered = { $to } erfährt, dass sein Znode { $sequence } mit zxid { $zxid } angelegt wurde.
zookeeper-message-children = getChildren-Antwort
zookeeper-message-children-sent =
    { $count ->
        [one] { $from } sendet eine Liste mit { $count } Znode an { $to }.
       *[other] { $from } sendet eine Liste mit { $count } Znodes an { $to }.
    }
zookeeper-message-children-delivered =
    { $count ->
        [one] { $to } sieht { $count } Znode in der Warteschlange.
       *[other] { $to } sieht { $count } Znodes in der Warteschlange.
    }
zookeeper-message-watching = exists-Antwort
zookeeper-message-watching-sent = { $from } beantwortet die Anfrage von { $to } für einen Watch auf Znode { $sequence }.
zookeeper-message-watching-delivered = { $to } erfährt, ob Znode { $sequence } noch existiert.
zookeeper-message-deleted = delete-Antwort
zookeeper-message-deleted-sent = { $from } bestätigt { $to }, dass Znode { $sequence } gelöscht wurde.
zookeeper-message-deleted-delivered = { $to } erhält die Bestätigung, dass Znode { $sequence } gelöscht wurde.
zookeeper-message-event = Watch-Event
zookeeper-message-event-sent = { $from } benachrichtigt { $to }, dass Znode { $sequence } gelöscht wurde.
zookeeper-message-event-delivered = { $to } erhält ein NodeDeleted-Event für Znode { $sequence }.
zookeeper-message-pong = Ping-Antwort
zookeeper-message-pong-sent = { $from } beantwortet den Ping von { $to }.
zookeeper-message-pong-delivered = { $to } erhält eine Antwort auf seinen Ping.
zookeeper-message-closed = Verbindungsabbau (Server)
zookeeper-message-closed-sent = { $from } schließt die Verbindung von { $to }.
zookeeper-message-closed-delivered = { $to } bemerkt, dass { $from } die Verbindung geschlossen hat.

## Messages between servers

zookeeper-message-join = Leader-Anfrage
zookeeper-message-join-sent = { $from } fragt { $to }, ob er der Ensemble-Leader ist.
zookeeper-message-join-delivered = { $to } erhält eine Leader-Anfrage von { $from }.
zookeeper-message-idle = Antwort „kein Leader“
zookeeper-message-idle-sent = { $from } antwortet, dass er auch keinen Ensemble-Leader kennt.
zookeeper-message-idle-delivered = { $to } erfährt, dass auch { $from } keinen Ensemble-Leader kennt.
zookeeper-message-claim = Epochenvorschlag
zookeeper-message-claim-sent = { $from } schlägt sich als Ensemble-Leader für Epoche { $epoch } vor.
zookeeper-message-claim-delivered = { $to } erhält den Vorschlag von { $from } für Epoche { $epoch }.
zookeeper-message-grant = Epochenbestätigung
zookeeper-message-grant-sent = { $from } nimmt den Vorschlag von { $to } für Epoche { $epoch } an.
zookeeper-message-grant-delivered = { $to } erfährt, dass { $from } Epoche { $epoch } angenommen hat.
zookeeper-message-install = Snapshot
zookeeper-message-install-sent = { $from } sendet einen Snapshot seines Zustands an { $to }.
zookeeper-message-install-delivered = { $to } erhält einen Snapshot von { $from }.
zookeeper-message-propose = PROPOSAL
zookeeper-message-propose-sent = { $from } sendet ein PROPOSAL für zxid { $zxid } an { $to }.
zookeeper-message-propose-delivered = { $to } erhält das PROPOSAL für zxid { $zxid }.
zookeeper-message-logged = ACK
zookeeper-message-logged-sent = { $from } hat zxid { $zxid } gespeichert und sendet ein ACK.
zookeeper-message-logged-delivered = { $to } erhält das ACK von { $from } für zxid { $zxid }.
zookeeper-message-commit = COMMIT
zookeeper-message-commit-sent = { $from } sendet ein COMMIT für zxid { $zxid } an { $to }.
zookeeper-message-commit-delivered = { $to } erfährt, dass zxid { $zxid } committet ist.
zookeeper-message-beat = PING
zookeeper-message-beat-sent = Ensemble-Leader { $from } sendet ein PING an { $to }.
zookeeper-message-beat-delivered = { $to } erhält ein PING vom Ensemble-Leader.
zookeeper-message-beat_reply = PING-Antwort
zookeeper-message-beat_reply-sent = { $from } meldet seine aktiven Sessions an { $to }.
zookeeper-message-beat_reply-delivered = { $to } erfährt, welche Sessions auf { $from } aktiv sind.
zookeeper-message-submit = weitergeleitete Anfrage
zookeeper-message-submit-sent = { $from } leitet eine Client-Anfrage an { $to } weiter.
zookeeper-message-submit-delivered = { $to } erhält eine von { $from } weitergeleitete Client-Anfrage.
zookeeper-message-validate = REVALIDATE-Anfrage
zookeeper-message-validate-sent = { $from } fragt { $to }, ob Session { $session } noch gültig ist.
zookeeper-message-validate-delivered = { $to } erhält die Anfrage, Session { $session } zu prüfen.
zookeeper-message-validated = REVALIDATE-Antwort
zookeeper-message-validated-sent = { $from } teilt { $to } mit, ob Session { $session } noch gültig ist.
zookeeper-message-validated-delivered = { $to } erfährt, ob Session { $session } noch gültig ist.

## Timers

zookeeper-timer-ping = Ping-Timer
zookeeper-timer-ping-fired = { $at } hat ein Drittel seines Session-Timeouts lang nichts gesendet, daher ist ein Ping fällig.
zookeeper-timer-read = Lese-Timeout
zookeeper-timer-read-fired = { $at } hat zwei Drittel seines Session-Timeouts lang nichts von seinem Server gehört.
zookeeper-timer-connect = Verbindungs-Timer
zookeeper-timer-connect-fired = { $at } versucht, sich mit dem nächsten Server zu verbinden.
zookeeper-timer-beat = Halbtick-Timer
zookeeper-timer-beat-fired = Ensemble-Leader { $at } muss jetzt seine Follower anpingen.
zookeeper-timer-expire = Tick-Timer
zookeeper-timer-expire-fired = { $at } sucht nach abgelaufenen Sessions.
zookeeper-timer-silence = syncLimit-Timeout
zookeeper-timer-silence-fired = { $at } hat bis zum Timeout nichts vom Ensemble-Leader gehört.
zookeeper-timer-takeover = Failover-Timer
zookeeper-timer-takeover-fired = Bei { $at } ist die eingestellte Failover-Dauer des Ensembles verstrichen.
zookeeper-timer-give_up = clientseitiger Session-Timeout
zookeeper-timer-give_up-fired = { $at } ist schon so lange ohne Verbindung, dass er seine Session für abgelaufen hält.

## Roles

zookeeper-step_down-no_connection = er verlor die Verbindung zu ZooKeeper
zookeeper-step_down-session_ended = seine Session war beendet, und ZooKeeper hatte die Verbindung geschlossen
zookeeper-step_down-session_over = er betrachtete seine Session als abgelaufen
zookeeper-event-booted_again = { $at } startet neu.
zookeeper-title-leader = Leader
zookeeper-title-waiting = wartet
zookeeper-title-entering = tritt bei
zookeeper-title-disconnected = getrennt
zookeeper-title-without_session = ohne Session
zookeeper-title-resigned = zurückgetreten
zookeeper-title-server_leading = Ensemble-Leader
zookeeper-title-server_following = Ensemble-Follower
zookeeper-title-server_claiming = übernimmt
zookeeper-title-server_out = außer Betrieb
zookeeper-value-server_leading = Ensemble-Leader
zookeeper-value-server_following = Ensemble-Follower
zookeeper-value-server_claiming = übernimmt
zookeeper-value-server_out = außer Betrieb

## Events

zookeeper-report-session_opened = { $at } öffnet Session { $n0 }.
zookeeper-report-reconnected = { $at } verbindet sich neu und setzt Session { $n0 } fort.
zookeeper-report-disconnected = { $at } verliert die Verbindung und weiß nicht, ob seine Session noch besteht.
zookeeper-report-lost_session = { $at } erfährt, dass seine Session { $n0 } abgelaufen ist.
zookeeper-report-gave_up_session = { $at } hält seine Session { $n0 } für abgelaufen und gibt sie auf.
zookeeper-report-session_expired = Session { $n0 } läuft auf { $at } ab.
zookeeper-report-service_established = { $at } wird Ensemble-Leader in Epoche { $n0 }.
zookeeper-report-service_lost = { $at } hat keinen Ensemble-Leader und bedient keine Clients mehr.
zookeeper-report-entered = { $at } reiht sich mit Znode { $n0 } in die Warteschlange ein.
zookeeper-report-found_own = { $at } findet seinen Znode. Die create-Anfrage war erfolgreich, nur die Antwort ging verloren.
zookeeper-report-watch_fired = Der Watch von { $at } löst aus, weil Znode { $n0 } gelöscht wurde.
zookeeper-report-leads = { $at } hält den ersten Znode, dessen zxid { $n0 } sein Fencing-Token ist.
zookeeper-report-leads_no_more = { $at } ist nicht mehr Leader.
zookeeper-report-resigned = { $at } hat die Warteschlange verlassen.

## Reasons
## Clauses without a final period that are embedded in other sentences. "It" is the node that acted.

zookeeper-reason-connection_closed_before = die Nachricht gehört zu einer geschlossenen Verbindung
zookeeper-reason-not_serving = der Server bedient gerade keine Clients
zookeeper-reason-behind_the_client = der Client hat eine neuere zxid gesehen als dieser Server
zookeeper-reason-not_asked_for = er hat diese Nachricht nicht erwartet
zookeeper-reason-waits_for_another = er beobachtet einen anderen Znode
zookeeper-reason-own_znode_gone = sein Znode wurde gelöscht
zookeeper-reason-znode_of_another_session = sein Znode gehört zu einer früheren Session
zookeeper-reason-not_the_lowest = sein Znode ist nicht der niedrigste
zookeeper-reason-no_connection = er hat keine Verbindung
zookeeper-reason-session_over = seine Session ist abgelaufen
zookeeper-reason-session_moved = die Session läuft inzwischen über eine andere Verbindung
zookeeper-reason-has_resigned = er hat die Warteschlange verlassen
zookeeper-reason-has_no_znode = er hat keinen Znode
zookeeper-reason-ordered_to = er wurde zum Rücktritt aufgefordert
zookeeper-reason-keeps_no_values = die Daten liegen im Store, nicht bei den ZooKeeper-Clients
zookeeper-reason-the_queue_decides = die Reihenfolge der Znodes bestimmt den nächsten Leader
zookeeper-reason-nothing_to_do = es gibt nichts zu tun
zookeeper-reason-newer_epoch = ein anderer Server hat eine neuere Epoche angenommen
zookeeper-reason-not_the_leading_server = dieser Server ist nicht der Ensemble-Leader
zookeeper-reason-has_a_leading_server = er hat bereits einen Ensemble-Leader
zookeeper-reason-promised_a_newer_epoch = er hat bereits eine neuere Epoche angenommen
zookeeper-reason-claimant_is_behind = der Zustand des anderen Servers ist weniger aktuell
zookeeper-reason-claims_nothing = er versucht nicht, Ensemble-Leader zu werden
zookeeper-reason-of_another_claim = die Nachricht gehört zu einer anderen Epoche
zookeeper-reason-gap_in_proposals = ihm fehlt ein früheres Proposal
zookeeper-reason-too_few_followers_in_sync = er hat kein Quorum von Followern mehr
zookeeper-reason-leading_server_gone = er hat die Verbindung zum Ensemble-Leader verloren
zookeeper-reason-leading_server_silent = der Ensemble-Leader antwortet nicht

## Node state

zookeeper-value-no_session = keine Session
zookeeper-value-connected = verbunden
zookeeper-value-disconnected = getrennt
zookeeper-value-waits = wartet
zookeeper-row-session_state = Session
zookeeper-row-session = Session-ID
zookeeper-row-session_ms = Session-Timeout (ms)
zookeeper-row-server = Server
zookeeper-row-znode = Znode
zookeeper-row-czxid = Erstellungs-zxid (czxid)
zookeeper-row-watches = Watches
zookeeper-row-leader = Zuletzt bekannter Leader
zookeeper-row-zxid = Zuletzt gesehene zxid
zookeeper-row-part = Rolle
zookeeper-row-leading_server = Ensemble-Leader
zookeeper-row-connections = Verbundene Clients
zookeeper-row-sessions = Sessions
zookeeper-row-znodes = Warteschlange (Sequenznummern)
zookeeper-row-queue = Warteschlange (Besitzer)
zookeeper-row-epoch = Epoche

## Safety properties

zookeeper-property-servers_agree = Alle Server durchlaufen dieselben Zustände
zookeeper-headline-servers_agree = Die Server weichen voneinander ab
zookeeper-property-servers_agree-violated = Nach zxid { $n0 } hatte { $a } einen anderen Zustand als ein anderer Server.
zookeeper-property-turns_in_order = Tokens steigen mit jedem Leader
zookeeper-headline-turns_in_order = Das Token ist nicht gestiegen
zookeeper-property-turns_in_order-violated = { $a } kam mit Token { $n0 } an die Spitze der Warteschlange, nach einem Client mit Token { $n1 }.
zookeeper-property-lowest_leads = Nur der Besitzer des niedrigsten Znodes wird Leader
zookeeper-headline-lowest_leads = Ein Client führte außer der Reihe
zookeeper-property-lowest_leads-violated = { $a } wurde mit Znode { $n0 } Leader, obwohl { $b } Znode { $n1 } hatte.
zookeeper-property-leads_by_its_own_session = Der Znode des Leaders gehört seiner Session
zookeeper-headline-leads_by_its_own_session = Ein Client führte mit fremdem Znode
zookeeper-property-leads_by_its_own_session-violated = { $a } wurde Leader mit einem Znode, der nicht zu seiner Session { $n0 } gehört.
zookeeper-property-one_znode_per_session = Keine verwaisten Znodes
zookeeper-headline-one_znode_per_session = Ein Znode ist verwaist
zookeeper-property-one_znode_per_session-violated = Session { $n0 } hat zwei Znodes, aber ihr Client kennt nur einen davon.
zookeeper-property-watches_fire = Kein Client wartet auf einen gelöschten Znode
zookeeper-headline-watches_fire = Ein Client wartete auf einen gelöschten Znode
zookeeper-property-watches_fire-violated = { $a } wartet seit { $n0 } ms auf einen Znode, der nicht mehr existiert.
zookeeper-property-one_believes_it_leads = Nur ein Client agiert als Leader
zookeeper-property-one_believes_it_leads-violated = Ein pausierter oder isolierter Client weiß womöglich noch nicht, dass er abgelöst wurde.

## Settings

zookeeper-setting-session_timeout = Session-Timeout
zookeeper-setting-session_timeout-hint = Der Timeout, den die Clients anfordern. Das Ensemble begrenzt ihn auf den minimalen und maximalen Session-Timeout.
zookeeper-setting-tick_time = Tick-Dauer
zookeeper-setting-tick_time-hint = Das Ensemble sucht einmal pro Tick nach abgelaufenen Sessions (tickTime).
zookeeper-setting-sync_limit = Sync-Limit (Ticks)
zookeeper-setting-sync_limit-hint = Wie lange ein Server bis zum Timeout auf Nachrichten eines anderen Servers wartet (syncLimit).
zookeeper-setting-outage = Failover-Dauer des Ensembles
zookeeper-setting-outage-hint = Wie lange das Ensemble braucht, um seinen eigenen Leader zu ersetzen.
zookeeper-setting-herd = Herdeneffekt
zookeeper-setting-herd-hint = Alle Clients beobachten den niedrigsten Znode und werden daher alle geweckt, wenn er gelöscht wird.
zookeeper-setting-lead_until_lost = Leader bis zum Session-Verlust
zookeeper-setting-lead_until_lost-hint = Der Leader arbeitet ohne Verbindung weiter. Das ist riskant, weil seine Session schon abgelaufen sein kann.
zookeeper-setting-requeue = Nach Rücktritt neu einreihen
zookeeper-setting-requeue-hint = Ein Client, der zurücktritt, reiht sich am Ende der Warteschlange wieder ein.
zookeeper-setting-give_up_alone = Clientseitiger Session-Ablauf
zookeeper-setting-give_up_alone-hint = Ohne Verbindung gibt ein Client seine Session nach 4/3 des Session-Timeouts auf.
zookeeper-setting-min_session_timeout = Minimaler Session-Timeout
zookeeper-setting-min_session_timeout-hint = Der kürzeste Timeout, den das Ensemble gewährt. 0 bedeutet 2 Ticks.
zookeeper-setting-max_session_timeout = Maximaler Session-Timeout
zookeeper-setting-max_session_timeout-hint = Der längste Timeout, den das Ensemble gewährt. 0 bedeutet 20 Ticks.
zookeeper-preset-quick = Schnell (Demo)
zookeeper-preset-zookeeper = Minimaler ZooKeeper-Timeout
zookeeper-preset-herd = Schnell, mit Herdeneffekt
zookeeper-preset-hbase = HBase-Master
zookeeper-preset-hdfs = HDFS-NameNode
zookeeper-preset-curator = Curator-LeaderLatch

## Rules that can be disabled
## "without" describes the behavior when the rule is disabled, and "for" describes what the rule ensures.

zookeeper-without-lead_on_event = Ein Client wird Leader, sobald der beobachtete Znode gelöscht wird.
zookeeper-for-lead_on_event = Ein Client wird nicht schon deshalb Leader, weil ein anderer wartender Client ausscheidet.
zookeeper-without-no_recheck = Ein Client prüft nicht, ob der zu beobachtende Znode noch existiert.
zookeeper-for-no_recheck = Ein Client wartet nie auf eine Löschung, die schon passiert ist.
zookeeper-without-ignore_disconnect = Ein Client ohne Verbindung arbeitet als Leader weiter.
zookeeper-for-ignore_disconnect = Ein Leader, dessen Session abgelaufen sein könnte, hört auf, bevor sein Nachfolger beginnt.
zookeeper-without-no_owner_test = Ein Client prüft nicht, welcher Session sein Znode gehört.
zookeeper-for-no_owner_test = Ein Client wird nie Leader mit dem Znode einer alten Session, der gleich gelöscht wird.
zookeeper-without-sort_by_name = Znodes werden nach dem ganzen Namen statt nach der Sequenznummer sortiert.
zookeeper-for-sort_by_name = Der Client, der sich zuerst eingereiht hat, wird Leader.
zookeeper-without-no_guid = Geht eine create-Antwort verloren, legt der Client einfach einen weiteren Znode an.
zookeeper-for-no_guid = Ein Client bleibt nie hinter seinem eigenen verwaisten Znode hängen.
zookeeper-without-no_rearm = Ein Client setzt seinen Watch nach dem Wiederverbinden nicht neu.
zookeeper-for-no_rearm = Der nächste Client erfährt vom Ausscheiden des Leaders, auch wenn er zu der Zeit keine Verbindung hatte.
zookeeper-without-suffix_token = Das Fencing-Token ist die Sequenznummer des Znodes, und der Eltern-Znode wird neu angelegt, wenn er leer ist.
zookeeper-for-suffix_token = Spätere Leader haben höhere Tokens, auch wenn der Eltern-Znode neu angelegt wird.
zookeeper-without-session_token = Das Fencing-Token ist die Session-ID.
zookeeper-for-session_token = Ein späterer Leader hat ein höheres Token, egal wie alt seine Session ist.
