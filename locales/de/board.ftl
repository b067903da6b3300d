## The board on the stage. Many texts have a short version for a narrow stage.

board-node-count = { $count } Knoten
board-more-nodes = { $count } weitere Knoten passen nicht
board-entry-count = { $count } Einträge

## Logs

board-index = Index
board-slot = Slot
board-record = Record
board-lost = Bestätigt, dann verloren: { $values }
board-lost-count = Verlorene Schreibzugriffe: { $count }
board-key-empty = Die Logs sind leer.
board-key-terms = Die Zahlen sind Terms.
board-key-ballots = Die Zahlen sind Ballots.
board-key-epochs = Die Zahlen sind Epochen.
board-key-term-colors = Farben und fette Zahlen sind Terms.
board-key-ballot-colors = Farben und fette Zahlen sind Ballots.
board-key-epoch-colors = Farben und fette Zahlen sind Epochen.
board-key-committed = Ein Eintrag ist gestrichelt, bis der Knoten ihn als committet kennt.
board-key-committed-short = Gestrichelt: Commit unbekannt.
board-key-chosen = Ein Slot ist gestrichelt, bis der Knoten ihn als gewählt kennt.
board-key-chosen-short = Gestrichelt: Wahl unbekannt.
board-key-no-op = Ein Strich steht für einen No-op-Eintrag.
board-key-configuration = Rund: Mitglieder geändert.

## The note after a node's log. $term is a phrase such as "term 8".

board-role-in-term = { $role } in { $term }
board-won-then-added = gewann Term { $term }, ergänzte Index { $index }
board-old-leader = alter Leader
board-pre-candidate = Pre-Kandidat
board-in-isr = in der ISR
board-knows-change = kennt die Änderung
board-knows-change-short = informiert
board-would-vote-for = würde für { $node } stimmen
board-promised-highest = Promise an { $node }: höchster Ballot
board-refuses = lehnt ab
board-refused = hat abgelehnt
board-refuses-because = lehnt ab: { $reason }
board-no-because = nein: { $reason }

## Reasons for a vote or a refusal. In Raft they describe the voter's log, and in Zab the candidate's.

board-same-log = gleiches Log
board-shorter-log = eigenes Log kürzer
board-earlier-last-term = letzter Term { $own } < { $other }
board-later-last-term = letzter Term { $own } > { $other }
board-later-last-term-short = Term { $own } > { $other }
board-longer-log = längeres Log ({ $own } > { $other })
board-longer-log-short = längeres Log
board-already-voted = schon gestimmt
board-has-leader = hat Leader
board-higher-term = höherer Term
board-granted-lease = Lease vergeben
board-promised-higher = Promise für höheren Ballot
board-promised-higher-short = höherer Ballot
board-higher-epoch = höhere Epoche
board-higher-zxid = höhere zxid
board-higher-id = höhere ID

## What follows from Raft's logs

board-voting-rule = Ein Knoten lehnt ab, wenn sein Log aktueller ist: ein neuerer letzter Term, oder derselbe und mehr Einträge.
board-voting-rule-short = Ein Knoten lehnt ab, wenn sein Log aktueller ist.
board-can-win = kann gewinnen: bis zu { $count } von { $total }
board-can-win-short = kann gewinnen
board-cannot-win = chancenlos: höchstens { $count } von { $total }
board-cannot-win-short = chancenlos
board-could-win = kann gewinnen
board-could-win-with = kann gewinnen: letzter Term { $term }
board-crashed-could-win = kann nach Neustart gewinnen
board-unsafe = Eintrag { $index } liegt auf einer Mehrheit ({ $count } von { $total }), ist aber unsicher: Er stammt aus dem früheren Term { $term }.
board-unsafe-short = Eintrag { $index } liegt auf einer Mehrheit, stammt aber aus einem früheren Term.
board-rival = Das Log von { $node } endet in Term { $last_term }. Mit den Stimmen von { $voters } kann es gewinnen und ihn überschreiben.
board-rival-short = { $node } kann noch gewinnen und ihn überschreiben.
board-rival-won = { $node } hat ohne ihn gewonnen und kann ihn überschreiben.
board-on-majority = Eintrag { $index } liegt auf einer Mehrheit, und ohne ihn kann kein Knoten eine Wahl gewinnen.
board-committed =
    { $count ->
        [one] Die Einträge bis Index { $index } sind committet. { $nodes } hat nicht alle und kann keine Wahl gewinnen.
       *[other] Die Einträge bis Index { $index } sind committet. { $nodes } haben nicht alle und können keine Wahl gewinnen.
    }
board-committed-short = Die Einträge bis { $index } sind committet.

## Voter lists. $share is a phrase such as "2 of 3".

board-reach = Ausgefüllt: Knoten, die { $node } erreicht
board-majorities = Umrandet: zwei möglichst verschiedene Mehrheiten
board-majorities-apart = Sie teilen keinen Knoten. Während der Änderung reicht die Mehrheit einer Liste daher nicht.
board-majorities-overlap = Selbst diese teilen sich { $nodes } und können in einem Term keine zwei Leader wählen.
board-voters = Wähler
board-learners = Learner
board-old-voters = Alte Wähler
board-new-voters = Neue Wähler
board-majority = { $share }: Mehrheit
board-no-majority = { $share }: keine Mehrheit
board-no-longer-counts = gilt nicht mehr
board-not-yet-counted = gilt noch nicht
board-no-vote = ohne Stimme
board-joint-no-commit = { $node } kann nicht committen: Joint Consensus verlangt eine Mehrheit beider Listen.
board-joint-no-commit-short = { $node } braucht zum Committen beide Mehrheiten.
board-no-commit = Ohne Mehrheit kann { $node } nicht committen.
board-can-commit = { $node } kann Schreibzugriffe committen.
board-joint-rule = Joint Consensus verlangt eine Mehrheit beider Listen.
board-all-know = Alle laufenden Wähler kennen die Änderung.
board-who-knows =
    { $known ->
        [one] { $nodes } kennt
       *[other] { $nodes } kennen
    } die Änderung. { $count ->
        [one] { $others } nutzt noch die alte Liste.
       *[other] { $others } nutzen noch die alte Liste.
    }
board-who-doesnt-know =
    { $count ->
        [one] { $others } kennt die Änderung nicht.
       *[other] { $others } kennen die Änderung nicht.
    }

## Single-decree Paxos. $value and $wanted are values that a user has typed.

board-acceptor = Acceptor
board-has-promised = Promise für
board-has-promised-short = Promise
board-has-accepted = Hat akzeptiert
board-has-accepted-short = Akzeptiert
board-status = Status
board-nothing = nichts
board-accepted = { $value }, in Ballot { $ballot }
board-wants = will { $value }
board-proposes = schlägt { $value } vor
board-learned = lernte { $value }
board-not-learned = hat ihn noch nicht gelernt
board-not-learned-short = nicht gelernt
board-adopted = { $node } schlug { $value } statt { $wanted } vor, weil ein Promise den Wert als akzeptiert meldete.
board-adopted-short = { $node } übernahm { $value } aus einem Promise.
board-adopts = will { $wanted }, muss { $value } vorschlagen
board-adopts-short = sendet { $value } statt { $wanted }
board-chosen = „{ $value }“ ist gewählt: Eine Mehrheit hat den Wert in Ballot { $ballot } akzeptiert.
board-chosen-twice = „{ $value }“ war gewählt, doch nun hat eine Mehrheit „{ $other }“ akzeptiert.
board-chosen-short = „{ $value }“ ist gewählt.
board-almost-chosen = „{ $value }“ ist gewählt, sobald eine Mehrheit es gespeichert hat.
board-not-chosen =
    { $count ->
        [one] Noch ist kein Wert gewählt. Dazu braucht es eine Zusage.
       *[other] Noch ist kein Wert gewählt. Dazu braucht es { $count } Zusagen im selben Ballot.
    }
board-not-chosen-short = Noch ist kein Wert gewählt.
# The tag of a Promise for ballot $number that reports an accepted value.
board-tag-reports = { $number }, hat { $value }

## For screen readers

board-spoken-log =
    { $count ->
        [0] leeres Log
        [one] 1 Eintrag, { $committed } als committet bekannt
       *[other] { $count } Einträge, { $committed } als committet bekannt
    }
board-spoken-entry = Eintrag { $index } aus { $term }
board-spoken-entries = Einträge { $first } bis { $last } aus { $term }
board-spoken-voters = { $title }: { $nodes }. { $node } erreicht { $tally }.
board-spoken-acceptor = Promise: { $promised }; akzeptiert: { $accepted }
