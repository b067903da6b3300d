### The system around an election: the app, its proxy, invoices and payments.

## Boxes

system-app = App
system-app-job = bestellt
system-producer = Producer
system-producer-job = sendet Records
system-producer-job-messages = sendet Nachrichten
system-proxy = Proxy
system-service-consensus = Konsensspeicher
system-service-lock = Lock-Dienst
system-service-lease = Lease
system-service-primary = Primary
system-service-replica = Replikat
system-service-masters = Master
system-service-simulated = als ein Dienst simuliert
system-proxy-routes =
    { $count ->
        [0] findet keinen Primary
        [1] Health Checks: { $nodes }
       *[other] leitet an { $nodes }
    }
system-proxy-checks =
    { $passes ->
        [true] { $node }: { $count } von { $needed } Checks bestanden
       *[false] { $node }: { $count } von { $needed } Checks gescheitert
    }
system-proxy-checks-short =
    { $passes ->
        [true] { $node }: { $count }/{ $needed } OK
       *[false] { $node }: { $count }/{ $needed } Fehler
    }
system-table = Tabelle der Läufe
system-table-job =
    { $is_unique ->
        [true] Unique Key pro Lauf
       *[false] kein Unique Key
    }
system-table-row =
    { $state ->
        [done] Lauf { $number }: fertig
        [stuck] Lauf { $number }: belegt, hängt
       *[claimed] Lauf { $number }: belegt
    }
system-billing = Abrechnungsdienst
system-billing-job =
    { $has_key ->
        [true] prüft Idempotenzschlüssel
       *[false] kein Idempotenzschlüssel
    }
system-billing-sent = Rechnung { $number } gesendet
system-provider = Zahlungsanbieter
system-provider-charged = Zahlung { $number } belastet
system-ledger = Hauptbuch
system-ledger-job =
    { $is_fenced ->
        [true] lehnt Tokens unter { $token } ab
       *[false] nimmt jede Buchung an
    }
system-ledger-paid = Zahlung { $number } gebucht
system-ledger-overwritten = Zahlung { $number } ersetzt
system-ledger-claims =
    { $is_unique ->
        [true] ein Besitzer pro Zahlung
       *[false] nimmt jede Belegung an
    }
system-ledger-row =
    { $state ->
        [done] Zahlung { $number }: bezahlt
        [stuck] Zahlung { $number }: hängt
       *[claimed] Zahlung { $number }: in Arbeit
    }
system-api = API
system-api-job = legt Jobs an
system-jobs = Tabelle der Jobs
system-jobs-job = Index: nächster Termin
system-jobs-job-short = Zeitpläne
system-repeat =
    { $verdict ->
        [unique] Lauf { $number }: Duplikat abgelehnt
        [idempotent] Rechnung { $number }: nicht erneut
        [claimed] 2. Belegung abgelehnt
        [ignored] Zahlung { $number }: nicht erneut
        [fenced] altes Token abgelehnt
        [invoice] Rechnung { $number } doppelt
       *[payment] Zahlung { $number } doppelt
    }
system-repeat-rejected = Duplikat abgelehnt
system-repeat-ignored = nicht erneut
system-site = { $site }: { $count } von { $total } { $service }-Mitgliedern
system-site-short = { $site }: { $service } ×{ $count }

## Arrows

system-flow-writes = schreibt
system-flow-forwards = leitet weiter
system-flow-replicates = repliziert
system-flow-replicates-short = Log
system-flow-key = erneuert den Key
system-flow-lease = erneuert die Lease
system-flow-lock = erneuert den Lock
system-flow-renews = erneuert
system-flow-heartbeats = Heartbeats
system-flow-payment = Zahlung
system-flow-payment-token = Zahlung + Token
system-flow-claim = belegen
system-flow-register = anmelden + lesen
system-flow-register-short = anmelden
system-flow-due = fällige Jobs
system-flow-record = buchen
system-flow-record-token = buchen + Token
system-flow-charge = belasten
system-flow-charge-key = belasten + Schlüssel
system-flow-invoice = Rechnung
system-flow-invoice-key = Rechnung + Schlüssel

## Nodes

system-role-active = Aktiv
system-role-holder = Inhaber
system-role-worker = Wartet
system-note-lost =
    { $count ->
        [one] hat { $count } verlorenen Write
       *[other] hat { $count } verlorene Writes
    }
system-note-lost-short = { $count } verloren
system-note-unreplicated =
    { $count ->
        [one] { $count } Write nur hier
       *[other] { $count } Writes nur hier
    }
system-note-unreplicated-short = { $count } nur hier
system-note-database =
    { $state ->
        [crashed] abgestürzt
        [powered_off] ausgeschaltet
        [frozen] Agent hängt
        [paused] pausiert
        [confirming] bestätigt Writes
        [blocked] kein Commit möglich
        [diverged] divergiert
        [demoted] schreibgeschützt
        [synchronous] synchron
       *[asynchronous] asynchron
    }
system-note-database-short =
    { $state ->
        [crashed] aus
        [powered_off] aus
        [frozen] hängt
        [paused] pausiert
        [confirming] aktiv
        [blocked] blockiert
        [diverged] divergiert
        [demoted] liest nur
        [synchronous] synchron
       *[asynchronous] async
    }
system-note-behind =
    { $count ->
        [0] aktuell
        [one] { $count } Write zurück
       *[other] { $count } Writes zurück
    }
system-note-step =
    { $step ->
        [pay] bei Zahlung { $number }
        [reserve] belegt Nr. { $number }
        [idle] wartet auf Arbeit
        [charge] belastet Nr. { $number }
        [book] bucht Nr. { $number }
        [claim] belegt Lauf { $number }
        [bill] sendet Rechnung { $number }
        [record] bucht Lauf { $number }
        [late] schreibt zu spät
        [lock] wartet auf Lock
        [hold] hält den Lock
        [stale] glaubt, den Lock zu halten
        [standby] in Bereitschaft
       *[wait] wartet auf Lauf
    }
system-note-paused-token = pausiert, Token { $token }

## Kafka's brokers

system-broker-confirms = bestätigt Nachrichten
system-broker-confirms-short = bestätigt
system-broker-refuses = lehnt Nachrichten ab
system-broker-refuses-short = lehnt Writes ab
system-broker-waits =
    { $count ->
        [one] wartet auf { $node }
       *[other] wartet auf { $count } Follower
    }
system-broker-waits-short = wartet auf ISR
system-broker-acks-one = allein (acks=1)
system-broker-minimum = { $size } in ISR, Minimum { $minimum }
system-broker-minimum-short = { $size } in ISR, Min. { $minimum }
system-broker-below-minimum = ISR { $size } < Minimum { $minimum }
system-broker-below-minimum-short = ISR { $size } < Min. { $minimum }
system-broker-isr =
    { $is_in_isr ->
        [true] in der ISR
       *[false] nicht in der ISR
    }
system-broker-isr-short =
    { $is_in_isr ->
        [true] in ISR
       *[false] nicht in ISR
    }
system-broker-behind =
    { $count ->
        [0] aktuell
        [one] { $count } Nachricht zurück
       *[other] { $count } Nachrichten zurück
    }
system-broker-behind-short = { $count } zurück
system-broker-lost =
    { $count ->
        [one] { $count } verlorene Nachricht
       *[other] { $count } verlorene Nachrichten
    }
system-broker-unreplicated =
    { $count ->
        [one] { $count } Nachricht nur hier
       *[other] { $count } Nachrichten nur hier
    }
system-broker-unreplicated-short = { $count } nur hier

## Results

system-results-app = Was die App sah
system-results-producer = Was der Producer sah
system-results-invoices = Rechnungen
system-results-payments = Zahlungen
system-results-empty = noch keine
system-results-in-flight = { $count } unterwegs
system-outage =
    { $kind ->
        [open] Ausfall bisher: { $time }
        [longest] längster Ausfall: { $time }
       *[only] Ausfall: { $time }
    }
system-delay =
    { $is_payment ->
        [true] längster Stillstand: { $time }
       *[false] bis zu { $time } verspätet
    }
system-share =
    { $is_again ->
        [true] { $count } erneut von { $node }
       *[false] { $count } von { $node }
    }
system-sent = gesendet
system-paid = gezahlt
system-requests =
    { $fate ->
        [confirmed] { $count } bestätigt
        [lost] { $count } bestätigt, dann verloren
        [duplicated] { $count } mehrfach ausgeführt{ $abandoned ->
            [0] { "" }
           *[other] { " " }({ $abandoned } nie bestätigt)
        }
        [unknown] { $count } ungewiss
        [failed] { $count } gescheitert
       *[pending] { $count } offen{ $retried ->
            [0] { "" }
           *[other] { " " }({ $retried } wiederholt)
        }
    }
system-requests-short =
    { $fate ->
        [confirmed] { $count } OK
        [lost] { $count } verloren
        [duplicated] { $count } mehrfach
        [unknown] { $count } ungewiss
        [failed] { $count } Fehler
       *[pending] { $count } offen
    }
system-charges =
    { $fate ->
        [once] { $count } einmal { $verb }
        [repeated] { $count } mehrfach { $verb }
        [never] { $count } nie { $verb }
       *[pending] { $count } fällig
    }
system-phase =
    { $phase ->
        [stalled] { $time } mit blockiertem oder unerreichbarem Leader
        [slow] { $time } Warten auf eine gestörte Platte oder Verbindung
        [primary] { $time } ohne Primary
        [leader] { $time } ohne arbeitenden Leader
        [majority] { $time } ohne Mehrheit
        [rest] { $time } für weitere Versuche
        [checks] { $time }, um die App umzuleiten
        [metadata] { $time } für neue Metadaten
        [search] { $time } für die Leader-Suche
       *[retry] { $time } zwischen Versuchen
    }
system-phase-short =
    { $phase ->
        [stalled] { $time } Stau
        [slow] { $time } zu langsam
        [primary] { $time } ohne Primary
        [leader] { $time } ohne Leader
        [majority] { $time } ohne Mehrheit
        [checks] { $time } Proxy
        [metadata] { $time } Metadaten
        [search] { $time } Suche
        [rest] { $time } Rest
       *[retry] { $time } Pause
    }
system-cost-charges =
    { $is_invoice ->
        [true] { $count ->
            [one] Eine Rechnung wurde
           *[other] { $count } Rechnungen wurden
        }
       *[false] { $count ->
            [one] Eine Zahlung wurde
           *[other] { $count } Zahlungen wurden
        }
    } mehrfach ausgeführt{ $is_listed ->
        [true] { " " }(Nr. { $list }).
       *[false] .
    }
system-cost-late =
    { $count ->
        [one] Eine Rechnung war verspätet.
       *[other] { $count } Rechnungen waren verspätet.
    }
system-cost-duplicates =
    { $count ->
        [one] Ein Retry hat { $count } Write mehrfach ausgeführt.
       *[other] Retries haben { $count } Writes mehrfach ausgeführt.
    }
system-cost-outage =
    { $count ->
        [0] Die App erhielt { $time } lang keine Bestätigung.
        [one] Die App erhielt { $time } lang keine Bestätigung und gab eine Anfrage auf.
       *[other] Die App erhielt { $time } lang keine Bestätigung und gab { $count } Anfragen auf.
    }

## Events

common-names-app = die App
common-names-app_phrases = die App|der App|der Producer|den Producer|dem Producer
common-names-invoices = die Tabelle
common-names-payments = das Hauptbuch
common-works-billing = { $at } macht den externen Aufruf für { $item }.
common-report-app_sent = Die App sendet Anfrage { $n0 } an N{ $n1 } (Versuch { $n2 }).
common-report-app_unrouted = Die App hat keinen Knoten für Anfrage { $n0 }.
common-report-app_arrived = N{ $n1 } erhält Anfrage { $n0 } von der App.
common-report-app_ignored = Die Antwort von N{ $n1 } auf Anfrage { $n0 } wird verworfen, weil die App nicht mehr darauf wartet.
common-report-app_commit_due = Der Commit von Anfrage { $n0 } auf N{ $n1 } ist fällig.
common-report-app_confirmed = Die App erhält von N{ $n1 } die Bestätigung für Anfrage { $n0 }.
common-report-app_failed =
    { $n2 ->
        [1] Anfrage { $n0 } scheitert bei N{ $n1 } und bleibt ohne Wirkung.
       *[other] Anfrage { $n0 } scheitert bei N{ $n1 }, ihr Ergebnis ist ungewiss.
    }
common-report-app_timed_out = Anfrage { $n0 } an N{ $n1 } läuft in den Timeout, ihr Ergebnis ist ungewiss.
common-report-proxy_checked = Der Proxy fragt jeden Knoten, ob er der Primary ist.
common-report-proxy_added = Der Proxy leitet jetzt an N{ $n0 }.
common-report-proxy_removed = Der Proxy leitet nicht mehr an N{ $n0 }.
common-report-claim_rejected = Der Unique Key verhindert, dass N{ $n1 } Lauf { $n0 } belegt.
common-report-charged =
    { $n1 ->
        [1] Der Aufruf von { $at } belastet Kunde { $n0 }.
       *[other] Der Aufruf von { $at } belastet Kunde { $n0 } erneut.
    }
common-report-charge_deduplicated = Der Idempotenzschlüssel verhindert, dass { $at } Kunde { $n0 } erneut belastet.

## Settings

common-choice-invoices = Rechnungen
common-choice-payments = Zahlungen
common-setting-on_every_node = Rechnungen von jedem Knoten senden
common-setting-unique_key = Unique Key für jeden Lauf
common-setting-idempotency_key = Idempotenzschlüssel für jeden Aufruf
common-setting-retry_unfinished = Offene Läufe wiederholen
common-setting-provider = Über einen Zahlungsanbieter belasten
