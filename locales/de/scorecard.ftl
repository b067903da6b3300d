### The scorecard of a system design.

scorecard-title = Scorecard
scorecard-design = Andere Entwürfe
scorecard-your-design = Dein Entwurf
scorecard-results = Ergebnisse
scorecard-running = Die Ausfälle laufen …
scorecard-verdict = Er besteht { $passed } von { $total } Ausfällen
scorecard-misses = Verfehlte Ziele: { $targets }
scorecard-misses-nothing = Er erreicht jedes Ziel.
scorecard-misses-trade-offs = Er erreicht jedes Ziel, abgesehen von den Zielkonflikten.
scorecard-failure = Was schiefgeht
scorecard-was = vorher { $value }
scorecard-met = Erreicht
scorecard-missed = Verfehlt
scorecard-waived = Zielkonflikt
scorecard-trade-off = Ein Zielkonflikt:
scorecard-method = Jede Zelle zeigt den schlechtesten von { $count } simulierten Zeitpunkten. Das ist ein Test, kein Beweis.
scorecard-watch = Ansehen
scorecard-worst-run = Das ist für dieses Ziel der schlechteste von { $count } Zeitpunkten. Andere Zellen können von anderen stammen.
scorecard-which-fix = Welche Wahl behebt das?
scorecard-searching = Die anderen Optionen werden geprüft …
scorecard-no-single-fix = Keine einzelne Änderung behebt das.
scorecard-apply = Nimm { $changes }
scorecard-quoted = „{ $label }“
scorecard-fix-side-effect = Dafür verfehlt er an anderer Stelle { $targets }.
scorecard-to-walkthrough = Anleitung
scorecard-return = Zurück zur Scorecard
scorecard-price = Der Preis:
scorecard-restarts = Ein Schalter startet die Simulation neu.
scorecard-unavailable =
    { $switch }: { $values } { $count ->
        [one] ist
       *[other] sind
    } gesperrt. { $reason }
scorecard-no-time = Keine
scorecard-until-repaired = Bis zur Reparatur
scorecard-so-far = bisher { $time }
scorecard-rising = { $count }, steigend
scorecard-target =
    { $is_time ->
        [true] Ziel: { $bound }
       *[false] Ziel: höchstens { $bound }
    }
scorecard-target-none =
    { $is_time ->
        [true] Ziel: nie
       *[false] Ziel: 0
    }
scorecard-price-latency = Ein Write dauert { $time }.
scorecard-price-needs =
    { $count ->
        [0] Er braucht keine weitere Infrastruktur.
       *[other] Er braucht { $needs }.
    }
scorecard-price-changed =
    Ein Write dauert { $is_up ->
        [true] jetzt
       *[false] nur noch
    } { $time } statt { $was }.
scorecard-takeover =
    { $is_again ->
        [true] { $node } { $kind ->
            [order] ist wieder der Primary.
            [payment] hält den Lock wieder.
           *[other] ist wieder der Leader.
        }
       *[false] { $node } { $kind ->
            [order] wird zum Primary.
            [payment] erhält den Lock.
           *[other] wird zum Leader.
        }
    }

## Links and saved choices

scorecard-unknown-switch = Dieser Entwurf hat keinen Schalter „{ $name }“. Seine Schalter sind { $known }.
scorecard-unknown-value = „{ $value }“ ist kein Wert von „{ $name }“. Die Werte sind { $known }. { $fallback }
scorecard-unknown-cell = Dieser Link nennt einen Ausfall oder ein Ziel, das die Scorecard nicht hat.
scorecard-fallback = „{ $switch }“ steht stattdessen auf „{ $value }“.
scorecard-detached = Das ist nicht dein gespeicherter Entwurf. Änderungen hier werden deshalb nicht gespeichert.
scorecard-adopt = Als meinen Entwurf speichern
scorecard-open-saved = Meinen Entwurf öffnen
scorecard-versions = Andere Versionen deines Entwurfs ({ $count })

## Why a run got its score

scorecard-items =
    { $count } { $kind ->
        [order] { $count ->
            [one] Bestellung
           *[other] Bestellungen
        }
       *[message] { $count ->
            [one] Nachricht
           *[other] Nachrichten
        }
    }
scorecard-item =
    { $kind ->
        [order] Bestellung
        [message] Nachricht
        [invoice] Rechnung
       *[payment] Zahlung
    } { $number }
scorecard-why-took-over =
    { $is_same ->
        [true] { $successor } verlor seine Platte und wurde dann wieder Leader.
       *[false] { $successor } übernahm.
    }
scorecard-why-lost =
    { $is_same ->
        [true] Die Partition verlor { $items }, die { $node } zuvor bestätigt hatte, auch schon kopierte.
       *[false] Ihm fehlt jedoch, was { $node } bestätigt hat: { $items }.
    }
scorecard-why-lost-only-copy = Bei einer Mindest-ISR von 1 kann ein Leader Nachrichten bestätigen, die kein Follower hat.
scorecard-why-lost-late = { $count } davon bestätigte { $node }, als er schon abgelöst war.
scorecard-why-out-of-reach =
    Noch ist keine bestätigte Bestellung verloren, aber { $count ->
        [one] { $count } liegt
       *[other] { $count } liegen
    } nur auf ausgefallenen Maschinen.
scorecard-why-lost-uncommitted = Mit acks=1 bestätigt ein Leader eine Nachricht, bevor sie committet ist.
scorecard-why-lost-with-disk = { $node } bestätigte { $items } und verlor dann seine Platte. Kein anderer Knoten hat eine Kopie.
scorecard-why-nothing-lost =
    { $kind ->
        [order] Keine bestätigte Bestellung geht verloren.
       *[message] Keine bestätigte Nachricht geht verloren.
    }
scorecard-why-saved-twice =
    { $kind ->
        [order] Die Datenbank speicherte { $item }, aber die App erhielt nicht rechtzeitig eine Antwort. Sie sendete die Bestellung ohne ID erneut, sodass sie noch einmal gespeichert wurde.
       *[message] Der Leader hängte { $item } an, aber der Producer erhielt nicht rechtzeitig eine Bestätigung. Ohne Idempotenz wurde auch sein Retry angehängt.
    }
scorecard-why-retry-recognized =
    { $kind ->
        [order] Die App sendete { $item } erneut, und die Datenbank erkannte die ID.
       *[message] Der Producer sendete { $item } erneut, und der Leader erkannte die Sequenznummer.
    }
scorecard-why-nothing-twice =
    { $kind ->
        [order] Keine Bestellung wird doppelt gespeichert.
        [message] Keine Nachricht wird doppelt geschrieben.
        [invoice] Keine Rechnung wird doppelt gesendet.
       *[payment] Keine Karte wird doppelt belastet.
    }
scorecard-why-failed =
    { $kind ->
        [order] Die App
       *[message] Der Producer
    } gab { $items } auf, { $retries ->
        [true] weil der Ausfall länger dauerte als die Retries.
       *[false] weil es keine Retries gibt.
    }
scorecard-why-failed-unknown = Bei { $count } davon ist unklar, ob der Write wirksam wurde.
scorecard-why-stranded =
    { $items } { $count ->
        [one] wartet noch und scheitert
       *[other] warten noch und scheitern
    } ohne Reparatur.
scorecard-why-nothing-failed =
    { $kind ->
        [order] Die App gab keine Bestellung auf.
       *[message] Der Producer gab keine Nachricht auf.
    }
scorecard-why-no-outage = Writes werden ohne Unterbrechung bestätigt.
scorecard-why-outage = { $time } lang wurde kein Write bestätigt: { $phases }.
scorecard-why-blocked =
    { $missing ->
        [in_sync_replica] Mit acks=all warten Writes auf jedes Mitglied der ISR, auch auf eines, das nichts mehr abruft.
        [min_isr] Der Leader wies Writes ab, solange die ISR unter ihrem Minimum lag.
       *[standby] Commits warteten auf einen synchronen Standby.
    }
scorecard-why-down =
    { $cause ->
        [nodes] Kein Knoten läuft.
        [leader] { $is_kafka ->
            [true] Die Partition hat noch keinen arbeitenden Leader.
           *[false] Es gibt noch keinen Primary.
        }
        [in_sync_replica] Writes warten auf ein Mitglied der ISR, das nichts mehr abruft.
        [min_isr] Die ISR liegt unter ihrem Minimum, daher weist der Leader Writes mit acks=all ab.
        [standby] Der Primary hat keinen synchronen Standby und bestätigt daher nichts.
       *[route] Writes erreichen nicht den Knoten, der sie bestätigen könnte.
    }
scorecard-why-one-leader = Zu keiner Zeit nehmen zwei Datenbanken Writes an.
scorecard-why-two-leaders = Nachdem { $new } übernommen hatte, nahm auch { $old } noch { $time } lang Writes an.
scorecard-why-two-leaders-still = { $new } hat übernommen, aber auch { $old } nimmt noch Writes an.
scorecard-why-charged-twice =
    { $kind ->
        [invoice] { $first } sendete { $item }, und { $node } sendete sie erneut. Ohne Idempotenzschlüssel nahm die Abrechnung beide an.
       *[payment] { $first } belastete die Karte für { $item }, und { $node } belastete sie erneut. Ohne Idempotenzschlüssel nahm der Anbieter beides an.
    }
scorecard-why-repeat-ignored = { $node } wiederholte { $item }, und der Idempotenzschlüssel machte das harmlos.
scorecard-why-claim-rejected = Der Unique Key wies die Belegung von { $item } durch { $node } ab.
scorecard-why-missed = { $node } belegte den Lauf für { $item } und sendete sie nie. Dieser Entwurf überspringt unfertige Läufe.
scorecard-why-nothing-missed = Keine Rechnung wird übersprungen.
scorecard-why-one-call = Die Abrechnung erhält einen Aufruf pro Rechnung.
scorecard-why-all-call = Ohne Unique Key gelingt jede Belegung. Jede laufende Maschine führt jeden Lauf aus und ruft dafür die Abrechnung auf.
scorecard-why-repeated-call = { $node } rief die Abrechnung für { $item } auf und konnte nicht wissen, dass sie schon gesendet war.
scorecard-why-overwritten =
    { $node } überschrieb den Eintrag von { $other } für { $item } mit zuvor gelesenen Daten. { $cause ->
        [same] Der Lock-Dienst hatte seinen Zähler vergessen und beiden dasselbe Token gegeben, daher nahm das Hauptbuch beide Writes an.
        [higher] Das Hauptbuch nahm den Write an, weil es kein höheres Token gesehen hatte.
       *[unfenced] Ohne Fencing-Token nimmt das Hauptbuch von jedem Worker einen Write an.
    }
scorecard-why-fenced = Das Hauptbuch wies das alte Token von { $node } für { $item } ab.
scorecard-why-nothing-overwritten = Kein Worker überschreibt den Eintrag eines anderen.
scorecard-why-delay =
    { $is_ongoing ->
        [true] { $item } wartet nach { $time } noch immer.
       *[false] { $item } wartete mit { $time } am längsten.
    }
scorecard-why-delay-leaderless =
    { $kind ->
        [invoice] Davon arbeitete { $time } lang kein Scheduler unter der Lease.
       *[payment] Davon arbeitete { $time } lang kein Worker unter dem Lock.
    }
scorecard-why-delay-expiry =
    { $new } konnte erst übernehmen, als { $kind ->
        [invoice] die Lease
       *[payment] der Lock
    } von { $old } abgelaufen war.
scorecard-why-delay-held = { $node } hatte sie belegt, und keine andere Maschine hat sie übernommen.
scorecard-why-delay-alone = Keine andere Maschine kann übernehmen.
scorecard-why-delay-claim = { $node } übernahm sie, nachdem die erste Belegung abgelaufen war.
