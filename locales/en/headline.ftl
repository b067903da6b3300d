## Headline

# The headline above the stage has a short title and one or two lines of explanation.
# $in_term is empty or a phrase with a leading space, such as " in term 8". $term_word is "term", "epoch" or "ballot".
headline-violation = { $property } violated
headline-violation-no-details = This safety property no longer holds.
headline-acknowledged-writes-lost =
    { $count ->
        [one] An acknowledged write was lost.
       *[other] { $count } acknowledged writes were lost.
    }
headline-all-down = All nodes are down
headline-multiple-leaders = { $count } leaders: { $leaders }
headline-damage-seat = Seat { $number } was sold twice
headline-damage-job = Job { $number } ran twice
headline-damage-payment = Payment { $number } was recorded twice
headline-rivals-payment = { $old } recorded payment { $number } without knowing of { $new }, which recorded it too.
headline-damage-offset = Offset { $number } was written twice
headline-damage-stale-write = { $node } made a stale write
headline-rivals-seat = { $old } decided to sell seat { $number } without knowing of { $new }, which sold it too.
headline-rivals-job = { $old } decided to start job { $number } without knowing of { $new }, which started it too.
headline-rivals-offset = { $old } decided to write offset { $number } without knowing of { $new }, which wrote it too.
headline-damage-unchecked = The store doesn't check who leads.
headline-damage-no-token = The write carried no fencing token.
headline-fenced-seat = Fencing stopped the double sale
headline-fenced-job = Fencing stopped the duplicate job
headline-fenced-offset = Fencing stopped the conflicting record
headline-fenced-write = Fencing stopped the stale write
headline-token-is-term = Each write carries its leader's { $term_word } as a token.
headline-token-grows = Each new leader writes with a higher token.
headline-token-from-store = The store issues the tokens, so rival leaders block each other in turn.
# $reason is one of the causes below, or the algorithm's own reason.
headline-stepped-down = { $node } stepped down: { $reason }.
headline-steps-down = { $node } steps down: { $reason }.
headline-cause-higher-term = it learned of { $term } from { $from }
headline-cause-message = it received { $message } from { $from }
headline-cause-lost-quorum = it lost its quorum, with only { $heard } of the { $quorum } nodes needed
headline-cause-fenced = the store rejected its token
headline-cause-removed = it was removed from the voters
headline-cause-ordered = an operator told it to
headline-cause-replaced = the controller had appointed { $leader }
headline-cause-dismissed = the controller had taken the partition offline
headline-cause-unstated = the algorithm gave no reason
headline-the-store = the store
headline-link-cut = The link between { $a } and { $b } is cut.
headline-many-links-cut = { $count } links are cut.
headline-link-cut-one-way =
    The link from { $from } to { $to } is { $tcp ->
        [true] cut, which stalls TCP in both directions.
       *[false] cut in that direction only.
    }
headline-links-backing-off =
    { $count ->
        [one] The link between { $a } and { $b } has
       *[other] { $count } links have
    } healed, but TCP has yet to retransmit.
headline-awaiting-tcp = Waiting for TCP to retransmit
headline-store-rejected = The store rejected { $node }'s write: token { $comparison }.
headline-followers =
    { $count ->
        [one] { $nodes } follows the leader.
       *[other] The followers are { $nodes }.
    }
headline-not-running =
    { $names } { $count ->
        [one] isn't
       *[other] aren't
    } running.
headline-agent-of = the agent on { $node }
headline-isolated-candidate = { $node } has started an election{ $in_term } but can't reach a quorum.
headline-no-quorum = No quorum
headline-regions-down =
    { $count ->
        [one] { $regions } is down.
       *[other] { $regions } are down.
    }
headline-regions-cut-off =
    { $count ->
        [one] { $regions } is cut off.
       *[other] { $regions } are cut off.
    }
headline-quorum-remains = A quorum remains: { $count } of { $total } voters.
headline-write-latency = Write latency is now { $time }.
headline-quorum-lost = No quorum remains.
headline-service-majority =
    { $remains ->
        [true] The service keeps its majority: { $count } of { $total } members.
       *[false] The service has lost its majority ({ $count } of { $total } members), so there can be no failover.
    }
# If a scenario names its store or service, the name replaces these phrases, which are separated by "|". List every form
# that the catalogs use. Each phrase also matches with a capital first letter.
names-store-phrases = the store
names-client = the client
names-service-phrases = the service|the lease service|the lease service (S1)|the controller|the controller (S1)
headline-leader-crashed =
    { $database ->
        [true] Primary
       *[false] Leader
    } { $leader } crashed
headline-no-leader =
    { $database ->
        [true] No primary
       *[false] No leader
    }
headline-no-leader-yet = { $count } nodes, no leader yet
headline-no-timers = No node is acting as leader.
headline-scripted-timeout = The scenario will make a node time out.
headline-election = Election
headline-pre-vote = { $node } starts a PreVote round
headline-asking = { $node } is asking for { $unit }
headline-votes-to-lead = { $node } has { $count } of the { $needed } { $unit } needed to lead{ $in_term }.
headline-refused = { $voter } refused to vote for { $node }: { $reason }.
headline-cannot-win = { $node } can't win this election
headline-without-quorum = { $nodes } can't reach a quorum
headline-awaiting = Waiting for { $node } to lead
headline-joint-vote-count = { $node } has { $counts }.
headline-split-vote = Split vote{ $in_term }

## Headline: membership, disabled rules and reads

headline-joint-votes = { $old } of { $old_needed } votes in the old configuration and { $new } of { $new_needed } in the new one
headline-joint-consensus = Joint consensus requires { $old_quorum } of { $old_nodes }, plus { $new_quorum } of { $new_nodes }.
headline-non-voting =
    { $count ->
        [one] { $nodes } is a non-voting member.
       *[other] { $nodes } are non-voting members.
    }
headline-non-members =
    { $count ->
        [one] { $nodes } is not a cluster member.
       *[other] { $nodes } are not cluster members.
    }
headline-installing-snapshot =
    { $count ->
        [one] { $nodes } is installing a snapshot.
       *[other] { $nodes } are installing a snapshot.
    }
headline-rule-was-disabled = A rule was disabled earlier in this run.
# $effect is a sentence that says how nodes behave without the rule.
headline-rule-disabled = One rule is disabled. { $effect }
headline-rules-disabled = { $count } rules are disabled.
headline-read-returned = A read from { $node } returned { $value }.
headline-read-rejected = { $node } rejected a client's read: { $reason }.

## Stale reads

read-no-value = no value
read-stale-after-write = A read from { $node } returned { $value } at { $time }, but the write of { $other } had already been acknowledged at { $other_time }.
read-stale-after-read = A read from { $node } returned { $value } at { $time }, but another read had already returned { $other } at { $other_time }.
read-not-linearizable = A read from { $node } returned { $value } at { $time }. This is not linearizable: no ordering of the writes is consistent with both this result and the earlier results.

## Badges, announcements and notices

panel-badge-split-brain = Split brain
panel-badge-corruption = Data corrupted
panel-badge-violation = Safety violation
panel-why = Why?
announce-ballot = { $node } sends Prepare{ $in_term }.
announce-paused = Paused at { $ms } ms.
announce-warning = Warning: { $title }. { $detail }
announce-held = Paused. { $title }. { $detail }
notice-load-failed = Part of the app failed to load. Check your connection. If it's fine, reload the page to get the latest version.
notice-reload = Reload
notice-retry = Retry
panel-badge-data-loss = Data lost

## The leader's standing, and a cluster at rest

headline-replaced = { $node } has lost the leadership
headline-demoting = { $node } is being demoted
headline-suspended = { $node }'s session is in jeopardy
headline-paused =
    { $database ->
        [true] Primary
       *[false] Leader
    } { $node } is paused
headline-cannot-commit =
    { $database ->
        [true] Primary
       *[false] Leader
    } { $node } can't commit
headline-without-service =
    { $database ->
        [true] Primary
       *[false] Leader
    } { $node } can't reach { $service }
headline-leader-cut-off = Leader { $node } has lost followers
headline-primary = { $node } is the primary
headline-synchronizing = { $node } is gathering its followers
headline-healthy = Every node is running and connected.
headline-challenged = { $node } has started an election, although { $leader } is still running.
headline-cut-off =
    { $nodes } { $count ->
        [one] is
       *[other] are
    } cut off from { $has_service ->
        [true] the service
       *[false] the leader
    }.
headline-commits-wait =
    { $strict ->
        [true] Commits wait until another replica replaces the synchronous standby, { $node }.
       *[false] Commits wait until Patroni replaces or drops the synchronous standby, { $node }.
    }
headline-standby = Only the synchronous standby, { $node }, can take over.
headline-no-standby = No synchronous standby is on record at the moment, so no failover is possible.

## Whether a write could commit

writes-status =
    { $can_commit ->
        [true] Writes can commit
       *[false] Writes are blocked
    }: { $margin }.
writes-status-one-side = Only writes that reach { $leader } can commit: { $margin }.
writes-status-unreachable = { $leader } could commit writes, but it is cut off from the app.
writes-status-rivals = More than one leader confirms writes: { $nodes }.
writes-status-slow = Writes can commit, but are held up by a degraded disk or link at { $nodes }.
writes-margin-leaderless =
    { $database ->
        [true] no node is working as the primary
       *[false] no node is working as the leader
    }
writes-margin-new-leader = { $leader } has yet to reach its followers
writes-margin-group = at most { $has } of { $total } voters can reach each other, and a majority is { $needs }
writes-margin-majority =
    { $past ->
        [true] { $leader } had { $has } of { $total } voters and needed { $needs }
       *[false] { $leader } has { $has } of { $total } voters and needs { $needs }
    }
writes-margin-handover =
    { $past ->
        [true] { $leader } was handing over to { $node }
       *[false] { $leader } is handing over to { $node }
    }
writes-margin-replica =
    { $past ->
        [true] { $leader } waited for { $nodes } in the ISR
       *[false] { $leader } is waiting for { $nodes } in the ISR
    }
writes-margin-isr =
    { $has ->
        [one] one replica is in sync
        [2] each write needs both in-sync replicas
       *[other] each write needs all { $has } in-sync replicas
    }, and the minimum is { $needs }
writes-margin-short-isr =
    the ISR { $past ->
        [true] had
       *[false] has
    } { $has ->
        [one] one replica
       *[other] { $has } replicas
    }, below its minimum of { $needs }
writes-margin-no-standby =
    { $past ->
        [true] { $leader } waited for its standby, { $nodes }
       *[false] { $leader } is waiting for its standby, { $nodes }
    }
writes-margin-no-replica =
    { $past ->
        [true] { $leader } had no replica left
       *[false] { $leader } has no replica left
    }
writes-margin-standby = the synchronous standby, { $nodes }, is streaming
writes-margin-alone = { $leader } confirms them without waiting for a replica
