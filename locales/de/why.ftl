## Questions

why-question-event = Warum? { $event }
why-question-generic = Warum ist das passiert?
why-question-store-corrupted = Warum ist der Store beschädigt?
why-question-no-leader = Warum gibt es keinen Leader?
why-question-multiple-leaders = Warum gibt es mehrere Leader?
why-question-leader = Warum ist { $node } Leader?
why-question-stale-leader = Warum hält sich { $node } noch für den Leader?
why-question-not-leader = Warum ist { $node } nicht Leader?
why-question-not-leader-yet = Warum ist { $node } noch nicht Leader?
why-question-became-leader = Warum wurde { $node } Leader?
why-question-started-election = Warum hat { $node } eine Wahl gestartet?
why-question-last-rejection = Warum hat { $node } eine Anfrage abgelehnt?
why-question-rejection = Warum hat { $node } die Anfrage von { $sender } abgelehnt?
why-question-store-rejected = Warum hat der Store den Schreibvorgang von { $node } abgelehnt?
why-question-write-rejected = Warum wurde der Schreibvorgang von { $node } abgelehnt?
why-question-not-committed = Warum ist Eintrag { $index } nicht committet?
why-question-commit-unknown = Warum weiß { $node } nicht, dass Eintrag { $index } committet ist?
why-question-property-holds = Gilt „{ $property }“?
why-question-property-violated = Warum wurde „{ $property }“ verletzt?
why-question-property-not-guaranteed = Warum ist „{ $property }“ nicht garantiert?
why-question-unknown-property = Welche Sicherheitseigenschaft?

## Remarks on an event

why-timer-started = Das startet den Timer, der dann { $duration } lang nicht zurückgesetzt wird.
why-one-more-lost = Eine spätere Nachricht ging ebenfalls verloren.
why-more-lost = { $count } spätere Nachrichten gingen ebenfalls verloren.
why-arrives-in = Die Nachricht kommt in { $duration } an.
why-message-fields = Die Nachricht enthielt: { $fields }.
why-request-rejected = { $node } hat die Anfrage abgelehnt. { $reason }
why-disk-write-finished = Zuletzt musste er nur noch auf den eigenen Schreibvorgang auf die Disk warten.

## Missing history

why-history-truncated = Die Ursache liegt vor dem gespeicherten Ereignisverlauf. Spule den Lauf zurück und frag noch einmal.
why-history-no-election = Im gespeicherten Verlauf hat { $node } keine Wahl gestartet.
why-history-no-rejection = Im gespeicherten Verlauf hat { $node } keine Anfrage abgelehnt.
why-history-no-store-rejection = Im gespeicherten Verlauf hat der Store keinen Schreibvorgang von { $node } abgelehnt.
why-history-no-crash = { $node } war entweder von Anfang an aus oder ist vor Beginn des gespeicherten Verlaufs ausgefallen.

## Why a node is not the leader

why-down-cannot-lead = { $node } ist ausgefallen und kann deshalb nicht Leader sein.
why-paused-until-resumed = { $node } pausiert und kann nichts tun, bis er fortgesetzt wird.
why-follows-leader = { $node } folgt { $leader }{ $in_term }.
why-waits-for-predecessor = Er wartet auf { $node }, der vor ihm an der Reihe ist.
why-node-waits-for = { $node } wartet auf { $other }.
why-candidate-waits-for = Er wartet auf { $node }.
why-no-known-leader = { $node } kennt keinen Leader und ist gerade kein Kandidat.
why-timer-expires = Sein Timer ({ $timer }) läuft in { $duration } ab, wenn er nicht vorher zurückgesetzt wird.
why-vote-count = { $node } hat { $count } von { $needed } nötigen { $unit }.
why-phase = { $phase }: { $details }
why-votes-for = { $node } stimmt für { $candidate }.
why-election-in-progress = Die Wahl von { $node } läuft noch.
why-own-vote-not-persisted = Seine eigene Stimme ist noch nicht persistiert.
why-no-reply = { $node } wurde nicht gefragt oder hat nicht geantwortet.
why-node-down = { $node } ist ausgefallen.
why-node-paused = { $node } pausiert.

## Stale and multiple leaders

why-multiple-leaders = { $count } Knoten halten sich für den Leader: { $nodes }. { $details }
why-at-most-one-leader = Im Moment hält sich höchstens ein Knoten für den Leader.
why-unaware-of-new-leader = { $node } hat nicht erfahren, dass auch { $leader } Leader geworden ist.
why-paused-unaware = { $node } pausiert und verarbeitet deshalb weder Nachrichten noch Timeouts.
why-unreachable = Kein laufender Knoten erreicht { $node }.
why-still-reachable = { $node } kann noch Nachrichten von { $others } empfangen.
why-check-quorum-off = CheckQuorum ist aus, also prüft der Leader nie, ob noch eine Mehrheit antwortet.
why-check-quorum-on = CheckQuorum ist an, also tritt der Leader zurück, wenn er innerhalb eines Election-Timeouts nichts von einer Mehrheit hört.

## No leader

why-too-few-up =
    { $up ->
        [one] Nur { $up } von { $total } { $members } läuft, für ein Quorum sind { $quorum } nötig.
       *[other] Nur { $up } von { $total } { $members } laufen, für ein Quorum sind { $quorum } nötig.
    }
why-too-few-connected = Kein Knoten erreicht mehr als { $count } der { $total } stimmberechtigten Knoten, sich selbst eingeschlossen. Für ein Quorum sind { $quorum } nötig.
why-no-candidate-yet = Noch hat kein Knoten eine Wahl gestartet. { $next }
why-no-candidate-or-timer = Es läuft weder eine Wahl noch ein Timeout.
why-leader-paused = { $node } hält sich für den Leader, pausiert aber.
why-no-leader-so-far = In diesem Lauf wurde noch kein Leader gewählt.

## Uncommitted entries

why-entry-replicas = Eintrag { $index } aus { $term } liegt auf { $nodes } ({ $count } von { $total }). Für ein Quorum sind { $quorum } nötig.
why-entry-from-earlier-term = Der Eintrag ist älter ({ $term_word }). { $node } committet ihn zusammen mit seinem ersten Eintrag aus { $leader_term }.
why-entry-gone = { $node } hat Eintrag { $index } nicht mehr.
why-entry-committed = { $node } weiß, dass Eintrag { $index } committet ist.
why-commit-not-propagated = { $other } weiß schon, dass der Eintrag committet ist, aber { $node } hat es noch nicht erfahren.
why-follower-learns-commit = { $node } ist nicht Leader und erfährt nur vom Leader, welche Einträge committet sind.
why-too-few-acks = Noch haben zu wenige Knoten { $node } bestätigt, dass der Eintrag persistiert ist.
why-link-cut = Die Verbindung von { $from } zu { $to } ist getrennt.
why-entry-not-replicated = { $node } hat den Eintrag noch nicht.

## The store

why-store-intact = Der Store hat keine Daten verloren.
why-store-saw-token = Hier hat der Store Token { $token } zum ersten Mal gesehen.
why-writer-unaware = { $node } hatte nicht erfahren, dass er nicht mehr Leader war.

## Safety properties

why-property-unchecked = In diesem Lauf hat noch kein Ereignis eine Prüfung dieser Eigenschaft ausgelöst.
why-property-checked-once = Diese Eigenschaft wurde in diesem Lauf einmal geprüft und war erfüllt.
why-property-checked = Diese Eigenschaft wurde in diesem Lauf { $count }-mal geprüft und war jedes Mal erfüllt.
why-property-never-guaranteed = Dieser Algorithmus garantiert diese Eigenschaft nicht, auch wenn das oft angenommen wird.
why-property-needs-durability = Diese Eigenschaft setzt dauerhaften Speicher voraus, aber die Disk von { $node } wurde gelöscht.
why-property-suspended = Diese Eigenschaft ist derzeit nicht garantiert: { $reason }.
