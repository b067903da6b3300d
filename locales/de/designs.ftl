### System design walkthroughs.

design-part-of = Teil { $number } von { $total }
design-how = Beantworte jede Frage laut und gegen die Uhr. Danach erhält die Zeichnung die Bausteine der Musterantwort, und du kannst jede Option am selben Fehler testen. Dein Stand wird gespeichert.
design-answer-aloud = Antworte laut und skizziere, was du der Zeichnung hinzufügen würdest.
design-draw = Zeichne:
design-fault = Test:
design-try = Ausprobieren
design-playing = Läuft …
design-skip = Zum Ergebnis springen
design-say = Sag es so
design-hide-drawing = Zeichnung ausblenden
design-show-drawing = Zeichnung einblenden
design-full-answer = Ganze Antwort
design-follow-ups = Mögliche Nachfragen
design-key-points = Hake die Punkte ab, die du genannt hast
design-simplified = Was dieses Modell vereinfacht
design-draw-from-memory = Zeichne das System aus dem Gedächtnis
design-narrate = Erzähle dann diesen Ausfall:
design-reveal = Zeichnung prüfen
design-points-to-cover = Wichtige Punkte
design-answers = Was du sagen kannst
design-controls = Steuerung des Entwurfs
design-start = Starten
design-show-answer = Antwort zeigen
design-next = Weiter
design-back = Zurück
design-finish = Ende
design-done = Fertig
design-restart = Von vorn beginnen
design-play = Start
design-pause = Pause
design-replay = Erneut
design-break = Selbst testen
design-gestures = { $click } auf einen Knoten, um ihn abstürzen zu lassen oder zu pausieren. Ziehe ihn weg, um ihn abzutrennen, oder wische über eine Verbindung, um sie zu trennen.
design-reset = Zurücksetzen
design-return = Zurück zum Entwurf

## Breaking a design

design-stop-before = Halte für einen gezielten Fehler an vor dem:
design-step =
    { $step ->
        [claim] Belegen
        [send] Senden
        [charge] Belasten
       *[record] Buchen
    }
design-safety =
    { $holds ->
        [true] Bisher korrekt.
       *[false] Schaden.
    }
design-progress =
    { $holds ->
        [true] Läuft.
       *[false] Stillstand.
    }
design-orders-safe = Keine bestätigte Bestellung fehlt oder ist doppelt.
design-orders-lost =
    { $count ->
        [one] Die Datenbank hat { $count } bestätigte Bestellung verloren.
       *[other] Die Datenbank hat { $count } bestätigte Bestellungen verloren.
    }
design-orders-duplicated =
    { $count ->
        [one] Eine Wiederholung ohne ID hat { $count } Bestellung verdoppelt.
       *[other] Wiederholungen ohne ID haben { $count } Bestellungen verdoppelt.
    }
design-orders-flowing = Die App hat keinen Ausfall bemerkt.
design-orders-resumed = Bestellungen liefen nach { $time } wieder.
design-orders-stalled =
    { $cause ->
        [primary] Kein Knoten nimmt Writes an.
        [commit] Der Primary kann keine Writes bestätigen.
       *[route] Die Bestellungen erreichen den Primary nicht.
    }
design-charges-safe = Kein Kunde wurde doppelt belastet.
design-repeat =
    { $verdict ->
        [unique] Der Unique Key hinderte { $node } daran, { $item } zu belegen.
        [keyed] { $node } wiederholte { $item }, was dank des Idempotenzschlüssels folgenlos blieb.
        [fenced] Das Hauptbuch lehnte das alte Token von { $node } für { $item } ab.
        [unkeyed] { $node } wiederholte { $item }, und kein Idempotenzschlüssel verhinderte das.
       *[unfenced] { $node } wiederholte { $item }, und kein Fencing-Token verhinderte das.
    }
design-run-skipped = Lauf { $number } wurde belegt, aber nicht gesendet, und dieser Entwurf wiederholt nichts.
design-charges-flowing =
    { $is_payment ->
        [true] Zahlungen gehen durch.
       *[false] Rechnungen gehen hinaus.
    }
design-stalled-store =
    { $blocks_others ->
        [true] { $node } kann nicht in den Store schreiben, und solange er erneuert, übernimmt kein anderer Knoten.
       *[false] Kein laufender Knoten kann in den Store schreiben.
    }
design-stalled-all = Kein Knoten läuft.
design-stalled-election =
    { $is_payment ->
        [true] Zahlungen warten, bis ein laufender Worker den Lock hält.
       *[false] Rechnungen warten, bis ein laufender Scheduler die Lease hält.
    }
