authoring-intro = Eine Abbildung ist eine kleine Animation für deine eigene Seite. Sie zeigt diesen Lauf samt deinen Fehlern und mit deinen Bildtexten.
authoring-needs-play = Eine Abbildung erstellst du auf der Seite „Spielen“. Öffne diesen Lauf dort und wähle dann Teilen > Abbildung.
authoring-open-in-play = In „Spielen“ öffnen
authoring-more = Knoten umbenennen oder Fehler ändern:
authoring-edit-as-text = Als Text bearbeiten

authoring-gallery = Mit einem Beispiel beginnen
authoring-gallery-hint = Ein Beispiel ersetzt den aktuellen Lauf. Mit „Zurück“ im Browser stellst du ihn wieder her.
authoring-gallery-failed = Die Beispiele konnten nicht geladen werden. Prüfe deine Verbindung und versuche es noch einmal.

authoring-time = { $ms } ms
authoring-moment = Zeitpunkt im Lauf
authoring-previous = Vorheriges Ereignis
authoring-next = Nächstes Ereignis
authoring-play = Von vorn abspielen

authoring-captions = Bildtexte
authoring-step-captions = Die Abbildung zeigt deine Schritte nacheinander, jeden mit eigenem Bildtext.
authoring-captions-hint = Wähle mit dem Regler einen Zeitpunkt und beschreibe, was passiert. Jeder Bildtext bleibt bis zum nächsten stehen.
authoring-caption-new = Neuer Bildtext bei { $time }
authoring-caption-placeholder = Was passiert hier?
authoring-caption-add = Hinzufügen
authoring-caption-added = Bildtext bei { $time } hinzugefügt.
authoring-caption-empty = Gib zuerst den Bildtext ein.
authoring-caption-exists = Bei { $time } gibt es schon einen Bildtext. Bearbeite ihn unten oder wähle einen anderen Zeitpunkt.
authoring-caption-at = Bildtext bei { $time }
authoring-caption-go = Zu { $time } springen
authoring-caption-delete = Bildtext bei { $time } löschen
authoring-caption-deleted = Bildtext gelöscht.
authoring-caption-cleared = Ab hier kein Bildtext
authoring-caption-never = Nie

authoring-layers = Ebenen
authoring-layer-roles = Rollen
authoring-layer-terms = Terms
authoring-layer-timers = Timer
authoring-layer-votes = Stimmen
authoring-layer-messages = Nachrichten
authoring-layer-store = Store
authoring-layer-tokens = Fencing-Tokens
authoring-layer-log = Logs
authoring-layer-service = Dienst

authoring-button = Button zum Ausprobieren
authoring-button-action = Aktion
authoring-button-target = Ziel
authoring-button-none = Kein Button
authoring-button-from-file = Wie in der Szenariodatei
authoring-button-label = Beschriftung
authoring-button-caption = Bildtext nach dem Klick
authoring-button-next-caption = Nächster Bildtext
authoring-button-default = { $action }: { $target }
authoring-action-crash = Crashen
authoring-action-restart = Neu starten
authoring-action-pause = Pausieren
authoring-action-resume = Fortsetzen
authoring-action-isolate = Isolieren
authoring-action-rejoin = Verbinden
authoring-action-heal = Netzwerk heilen
authoring-target-leader = Leader
authoring-target-follower = Follower

authoring-output = In deine Seite einbauen
authoring-format-code-block = Codeblock
authoring-format-html = HTML
authoring-code-block-hint = Füge das in Markdown ein, wenn deine Website das Conclave-Plugin nutzt, etwa mit Docusaurus, MkDocs oder mdBook.
authoring-html-hint = Füge das in eine HTML-Seite ein oder in Markdown, das HTML erlaubt. Ohne JavaScript erscheint ein Standbild.
