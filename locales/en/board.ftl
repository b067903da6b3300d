## The board on the stage. Many texts have a short version for a narrow stage.

board-node-count = { $count } nodes
board-more-nodes = { $count } more nodes don't fit
board-entry-count = { $count } entries

## Logs

board-index = Index
board-slot = Slot
board-record = Record
board-lost = Acknowledged, then lost: { $values }
board-lost-count = Acknowledged writes lost: { $count }
board-key-empty = The logs are empty.
board-key-terms = The numbers are terms.
board-key-ballots = The numbers are ballots.
board-key-epochs = The numbers are epochs.
board-key-term-colors = Colors and bold numbers are terms.
board-key-ballot-colors = Colors and bold numbers are ballots.
board-key-epoch-colors = Colors and bold numbers are epochs.
board-key-committed = An entry is dashed until the node knows that it's committed.
board-key-committed-short = Dashed: not known to be committed.
board-key-chosen = A slot is dashed until the node knows that it's chosen.
board-key-chosen-short = Dashed: not known to be chosen.
board-key-no-op = A hyphen marks a no-op entry.
board-key-configuration = Round: membership change.

## The note after a node's log. $term is a phrase such as "term 8".

board-role-in-term = { $role } in { $term }
board-won-then-added = won term { $term }, then added index { $index }
board-old-leader = old leader
board-pre-candidate = pre-candidate
board-in-isr = in the ISR
board-knows-change = knows of the change
board-knows-change-short = has the change
board-would-vote-for = would vote for { $node }
board-promised-highest = promised { $node }: highest ballot
board-refuses = refuses
board-refused = refused to vote
board-refuses-because = refuses: { $reason }
board-no-because = no: { $reason }

## Reasons for a vote or a refusal. In Raft they describe the voter's log, and in Zab the candidate's.

board-same-log = same log
board-shorter-log = own log is shorter
board-earlier-last-term = own last term { $own } < { $other }
board-later-last-term = later last term ({ $own } > { $other })
board-later-last-term-short = term { $own } > { $other }
board-longer-log = longer log ({ $own } > { $other })
board-longer-log-short = longer log
board-already-voted = already voted
board-has-leader = has a leader
board-higher-term = higher term
board-granted-lease = granted a lease
board-promised-higher = promised a higher ballot
board-promised-higher-short = higher ballot
board-higher-epoch = higher epoch
board-higher-zxid = higher zxid
board-higher-id = higher ID

## What follows from Raft's logs

board-voting-rule = A node refuses if its own log is more up to date: a later last term, or the same last term and more entries.
board-voting-rule-short = A node refuses if its own log is more up to date.
board-can-win = can win: up to { $count } of { $total } votes
board-can-win-short = can win
board-cannot-win = can't win: at most { $count } of { $total } votes
board-cannot-win-short = can't win
board-could-win = could still win
board-could-win-with = could still win: last term { $term }
board-crashed-could-win = could restart and still win
board-unsafe = The entry at index { $index } is on { $count } of { $total } nodes, a majority, but isn't safe: it's from an earlier term ({ $term }).
board-unsafe-short = Index { $index } is on a majority but isn't safe: it's from an earlier term.
board-rival = { $node }'s log ends in term { $last_term }, so { $voters } could elect it in a later term, and it would overwrite the entry.
board-rival-short = { $node } could still win an election and overwrite it.
board-rival-won = { $node } won the election without it, and can overwrite it.
board-on-majority = The entry at index { $index } is on a majority, and no node without it can win an election.
board-committed =
    { $count ->
        [one] Entries up to index { $index } are committed. { $nodes } lacks some, so it can't win an election.
       *[other] Entries up to index { $index } are committed. { $nodes } lack some, so they can't win an election.
    }
board-committed-short = Entries up to { $index } are committed.

## Voter lists. $share is a phrase such as "2 of 3".

board-reach = Filled: the nodes that { $node } can reach
board-majorities = Circled: an old and a new majority, as far apart as possible
board-majorities-apart = They share no node, so a majority of one list isn't enough during the change.
board-majorities-overlap = Even these share { $nodes }, so they can't elect two leaders in one term.
board-voters = Voters
board-learners = Learners
board-old-voters = Old voters
board-new-voters = New voters
board-majority = { $share }: a majority
board-no-majority = { $share }: no majority
board-no-longer-counts = no longer in effect
board-not-yet-counted = not yet in effect
board-no-vote = no vote
board-joint-no-commit = { $node } can't commit: in joint consensus, it needs a majority of both lists.
board-joint-no-commit-short = { $node } can't commit without a majority of both lists.
board-no-commit = { $node } can't commit without a majority of the voters.
board-can-commit = { $node } can commit writes.
board-joint-rule = Joint consensus requires a majority of both lists.
board-all-know = Every running voter knows of the change.
board-who-knows =
    { $known ->
        [one] { $nodes } knows
       *[other] { $nodes } know
    } of the change. { $count ->
        [one] { $others } doesn't, and still needs only the old list.
       *[other] { $others } don't, and still need only the old list.
    }
board-who-doesnt-know =
    { $count ->
        [one] { $others } doesn't know of the change.
       *[other] { $others } don't know of the change.
    }

## Single-decree Paxos. $value and $wanted are values that a user has typed.

board-acceptor = Acceptor
board-has-promised = Has promised
board-has-promised-short = Promised
board-has-accepted = Has accepted
board-has-accepted-short = Accepted
board-status = Status
board-nothing = nothing
board-accepted = { $value }, in ballot { $ballot }
board-wants = wants { $value }
board-proposes = proposes { $value }
board-learned = learned { $value }
board-not-learned = hasn't learned it yet
board-not-learned-short = not yet learned
board-adopted = { $node } proposed { $value } instead of { $wanted }, because a promise reported it as already accepted.
board-adopted-short = { $node } adopted { $value }, which a promise reported.
board-adopts = wants { $wanted }, must propose { $value }
board-adopts-short = sends { $value }, not { $wanted }
board-chosen = “{ $value }” is chosen: a majority accepted it in ballot { $ballot }.
board-chosen-twice = “{ $value }” was chosen, but a majority has now accepted “{ $other }”.
board-chosen-short = “{ $value }” is chosen.
board-almost-chosen = “{ $value }” is chosen once a majority has it on disk.
board-not-chosen =
    { $count ->
        [one] No value is chosen yet. It takes one acceptance.
       *[other] No value is chosen yet. It takes { $count } acceptances in the same ballot.
    }
board-not-chosen-short = No value is chosen yet.
# The tag of a Promise for ballot $number that reports an accepted value.
board-tag-reports = { $number }, has { $value }

## For screen readers

board-spoken-log =
    { $count ->
        [0] empty log
        [one] 1 entry, { $committed } known to be committed
       *[other] { $count } entries, { $committed } known to be committed
    }
board-spoken-entry = entry { $index } from { $term }
board-spoken-entries = entries { $first } to { $last } from { $term }
board-spoken-voters = { $title }: { $nodes }. { $node } reaches { $tally }.
board-spoken-acceptor = promised { $promised }; accepted { $accepted }
