### The likely cause of an incident in the logs of a real cluster. $who and $peer are members, and $at is a timestamp.

## The first sentences of a diagnosis. $cause is one of the causes below.

diagnosis-leader-change = { $who } lost leadership at { $at }.
diagnosis-unknown = Conclave found no cause.
diagnosis-successor =
    { $is_dated ->
        [true] { $to } took over at { $at }.
       *[false] { $to } had taken over by { $at }.
    }
diagnosis-regained =
    { $is_dated ->
        [true] { $to } regained leadership at { $at }.
       *[false] { $to } had regained leadership by { $at }.
    }
diagnosis-rejoined = { $who } had rejoined as a follower by { $at }.
diagnosis-change-count = In these logs, a leader lost or gave up its role { $count } times.
diagnosis-earlier-change = Earlier, { $who } lost leadership at { $at }.
diagnosis-explained-end = { $at }: { $who } lost leadership. Likely cause: { $cause }.
diagnosis-takeover = { $to } took over from { $who } at { $at }. Likely cause: { $cause }.
diagnosis-silence =
    { $is_total ->
        [true] { $who } logged nothing
       *[false] { $who } logged no lock renewal
    } { $has_resumed ->
        [true] from { $at } until { $until }
       *[false] after { $at }
    }, and { $to } { $is_dated ->
        [true] took over { $duration } into that silence
       *[false] had taken over { $duration } into that silence
    }.
diagnosis-gap = { $who } logged nothing from { $at } until { $until }.
diagnosis-lock-vacant-by = { $at }: The leader lock that { $who } had held was vacant by this time.
diagnosis-lock-moved-by = { $at }: { $who } no longer held the leader lock.
diagnosis-election = { $who } was elected { $role } at { $at }. Likely cause: { $cause }.
diagnosis-no-leader = As far as these logs show, no { $role } could be elected { $period }.
diagnosis-no-leader-seen =
    As far as these logs show, { $names } { $count ->
        [one] was
       *[other] were
    } without a { $role } { $period }.
diagnosis-no-leader-at-end = An attempt to elect a { $role } had not succeeded by { $at }, and the logs end less than a second later.
diagnosis-minority-view =
    If only { $names } { $count ->
        [one] was
       *[other] were
    } affected, the other members may still have had a { $role }.
diagnosis-no-failover = As far as these logs show, no failover succeeded { $period }.
diagnosis-no-failover-seen =
    As far as these logs show, the { $count ->
        [one] sentinel
       *[other] sentinels
    } { $names } saw no successful failover { $period }.
diagnosis-period = from { $at } to { $until }
diagnosis-period-open = from { $at } onward
diagnosis-store-failed = { $who } couldn't read or update the lease at { $at }.
diagnosis-lease = Lease { $lease }: { $text }
diagnosis-contact-lost = { $witness } lost contact with the { $role } { $who } at { $at }.
diagnosis-contact-lost-unconfirmed = Either { $who } failed, or { $witness } was cut off from it.
diagnosis-shared-loss = { $names } lost their leader at { $at }, within { $duration } of each other.
diagnosis-shared-loss-at-once = { $names } lost their leader at { $at }.
diagnosis-probable-successor = { $to } was probably elected at { $at }, but Conclave found no line that confirms that a quorum followed it.
diagnosis-recovered = The logs show a { $role } again at { $at }.
diagnosis-serving-again = { $who } was running as primary again at { $at }.
diagnosis-candidate-cause = Possibly related: { $text }
diagnosis-cut-off = Likely cause: { $who } was cut off from its peers.
diagnosis-contact-restored = { $who } was in contact with { $leader } again at { $until }, and Conclave found no change of leader.
diagnosis-marked-down = Sentinel marked the master { $who } as down at { $at }. Likely cause: { $cause }.
diagnosis-failover-aborted = Sentinel aborted a failover.
diagnosis-failover-retried = A later attempt succeeded.
diagnosis-early-failover = { $who } started a failover at { $at }, before the first sign in these logs that the master { $master } had failed.
diagnosis-early-failover-unexplained = Conclave found no cause for the failover.
diagnosis-failed-join = { $who } couldn't join the leader at { $at }.
diagnosis-likely-cause = Likely cause: { $cause }.
diagnosis-warning = The logs point to { $cause } at { $at }.
diagnosis-warning-outcome = Conclave found no leader change, but this problem can cause one.
diagnosis-further-change =
    { $is_earlier ->
        [true] Earlier
       *[false] Also
    }: { $text }
diagnosis-circumstance = Also around { $at }:

## Causes

diagnosis-cause-slow-disk = a slow disk
diagnosis-cause-pause = a process pause
diagnosis-cause-overload = an overloaded or paused member
diagnosis-cause-out-of-memory = the leader ran out of memory
diagnosis-cause-disk-full = a full disk
diagnosis-cause-fatal-error = a fatal error on the leader
diagnosis-cause-leader-down = the leader went down
diagnosis-cause-shutdown = the leader was shut down
diagnosis-cause-leader-removed = the leader was removed from the cluster
diagnosis-cause-restart = a restart
diagnosis-cause-membership-change = a membership change
diagnosis-cause-planned-transfer = a planned leadership transfer
diagnosis-cause-partition = a network partition
diagnosis-cause-unresponsive-leader = the leader stopped responding
diagnosis-cause-cluster-mismatch = members that belong to different clusters
diagnosis-cause-tls = TLS errors between members
diagnosis-cause-dns = failed DNS lookups
diagnosis-cause-unreachable-peers = unreachable peers
diagnosis-cause-lost-quorum = loss of quorum
diagnosis-cause-lease-renewal = a failed lease renewal
diagnosis-cause-failsafe-check = a failed failsafe check
diagnosis-cause-store-unreachable = failed requests for the lease
diagnosis-cause-session-expired = an expired ZooKeeper session
diagnosis-cause-session-timeout = a ZooKeeper connection timeout
diagnosis-cause-lock-vacant = the leader lock expired or was released
diagnosis-cause-disruptive-member = a rejoining member disrupted the leader
diagnosis-cause-higher-term = another member started an election
diagnosis-cause-isolated-follower = a follower that lost contact with a working leader
diagnosis-cause-no-eligible-replica = no replica was eligible for promotion
diagnosis-cause-ineligible-replica = a replica that wasn't eligible for promotion
diagnosis-cause-promotion-timeout = the promotion of a replica timed out
diagnosis-cause-epoch-mismatch = an epoch mismatch
diagnosis-cause-not-a-voter = a member that isn't a voter
diagnosis-cause-bind-failed = a port that couldn't be opened
diagnosis-cause-local-error = a local error
diagnosis-cause-damaged-data = a member with lost or damaged data
diagnosis-cause-member-leaving = a server that was leaving the cluster
diagnosis-cause-zxid-rollover = a zxid rollover

## Failed elections

diagnosis-attempt = { $who } started an election in { $term } { $number } without apparent success.
diagnosis-attempts = { $who } started elections in { $terms } { $first } to { $last } without apparent success.
diagnosis-pre-votes = { $who } requested PreVotes without apparent success.
diagnosis-no-majority = { $who } sought a majority without apparent success.
diagnosis-witnessed = { $who } went through { $terms } { $first } to { $last } without learning of a leader.
diagnosis-rejected-candidates = It rejected vote requests from { $names }.
diagnosis-votes-rejected =
    { $names } { $count ->
        [one] was
       *[other] were
    } reachable and rejected the candidate. Either the candidate's log was behind, or the voter had already voted.
diagnosis-last-log-term = The candidate's last log entry is from term { $number }.
diagnosis-rival-leaders = { $names } each entered the LEADING state, but Conclave found no quorum of followers for any of them.

## Evidence. $error is one of the errors below, and $store is the object of a verb or preposition.

diagnosis-slow-sync = A disk sync on { $who } took { $duration }.
diagnosis-slow-disk = { $who } reported that a disk sync was taking too long.
diagnosis-paused-for = { $who } was paused for { $duration }, for example by garbage collection.
diagnosis-paused = { $who } entered TILT mode because it detected a pause or a clock jump.
diagnosis-late-heartbeats = { $who } sent heartbeats up to { $duration } late.
diagnosis-slow-processing = { $who } took { $duration } to process a message.
diagnosis-overloaded = { $who } reported that it was overloaded.
diagnosis-cannot-connect = { $who } couldn't connect to { $names } ({ $error }).
diagnosis-connections-failed = Connections to or from { $who } failed ({ $error }).
diagnosis-local-error = The quoted error is local, so the problem is on { $who } itself.
diagnosis-restarted = { $who } had restarted by { $at }.
diagnosis-started = { $who } was starting up at { $at }.
diagnosis-voter-added = { $who } was added as a voter at { $at }.
diagnosis-quorum-raised = That raised the quorum to { $quorum } of { $count } voters.
diagnosis-voter-counts = The quorum is a majority of all voters, including any that haven't started yet.
diagnosis-member-removed = { $who } was removed from the cluster at { $at }.
diagnosis-reconfigured = { $who } logged a membership change at { $at }.
diagnosis-peer-reached = The connection was established at { $at }.
diagnosis-matched-by-timing = { $who } is probably { $name }, because it was leading until its peers lost that { $role }.
diagnosis-shutting-down = { $who } was shutting down.
diagnosis-manual-failover = A manual failover was requested at { $at }.
diagnosis-failover-completed = { $who } took over as master at { $at } in a planned leadership transfer.
diagnosis-failover-incomplete = Conclave found no line that shows that this planned leadership transfer completed.
diagnosis-quorum-silent = { $who } didn't hear from a majority of the members in time.
diagnosis-quorum-pause = That also happens if the leader itself is paused.
diagnosis-members-down =
    { $names } { $count ->
        [one] was
       *[other] were
    } unavailable.
diagnosis-members-down-partial = { $who } didn't hear from { $names } and at least one other member, which the logs don't identify.
diagnosis-votes-unanswered = An earlier election timed out because { $who } got no answer from { $names }.
diagnosis-sentinel-not-elected = { $who } aborted a failover because it got too few votes. It needs both the configured quorum and a majority of all the sentinels that it knows, including any that are down or have been replaced.
diagnosis-sentinel-vote-count = It lost despite { $count } votes, so check for stale sentinels with SENTINEL SENTINELS.
diagnosis-sentinels-down =
    { $count } of the { $total } known sentinels { $count ->
        [one] was
       *[other] were
    } down ({ $names }), and { $votes ->
        [one] 1 vote is
       *[other] { $votes } votes are
    } not a majority.
diagnosis-renewal = { $who } couldn't update the leader lock.
diagnosis-store-error = Requests from { $who } to { $store } failed ({ $error }).
diagnosis-store-slow-disk = A slow disk may be the underlying cause: at { $at }, { $system } logged a disk sync that took { $duration }.
diagnosis-store-slow-request = A slow datastore may be the underlying cause: a request to it took { $duration }, ending at { $at }.
diagnosis-store-no-leader = At { $at }, a member of the { $system } cluster had no leader, which can make such requests fail.
diagnosis-session-expired = ZooKeeper didn't hear from { $who } within the session timeout, so it deleted that broker's ephemeral znodes.
diagnosis-session-silent-for = { $who } heard nothing from ZooKeeper for { $duration }.
diagnosis-session-silent = { $who } didn't hear from ZooKeeper in time.
diagnosis-session-at-risk = If a broker doesn't reconnect within the session timeout, its session expires, and a controller loses its role. Conclave found no line that shows an expiry.
diagnosis-lock-vacant = { $to } acquired the lock, which is possible only while no member holds it.
diagnosis-probe-failed = Just before that, it couldn't reach the REST API of { $who } ({ $error }), so Patroni on { $who } was probably down or cut off.
diagnosis-failover-requested = It also cleared a request for a switchover or a manual failover, so the change was probably intended.
diagnosis-saw-higher-term = { $who } stepped down when it saw a higher { $term }. That also happens after a leader has been paused or partitioned.
diagnosis-higher-term =
    { $rejoined ->
        [true] { $peer } had been out of contact and came back with a higher { $term }, which forced { $who } to step down.
       *[false] { $peer } had a higher { $term }, which forced { $who } to step down.
    }
diagnosis-rejected-for-leader = { $names } refused to vote for { $who } because there was still a leader, and { $leader } kept acting as leader afterward.
diagnosis-rejected-repeatedly = { $names } refused to vote for { $who } in several rounds because there was still a leader.
diagnosis-leader-no-contact = { $leader } also logged that it couldn't contact { $who }.
diagnosis-ineligible-lag = The replication lag of { $names } exceeded maximum_lag_on_failover.
diagnosis-ineligible-old-timeline = The timeline of { $names } was behind the cluster's, which check_timeline doesn't allow.
diagnosis-ineligible-unknown-timeline = Patroni couldn't determine the timeline of { $names }, which check_timeline requires.
diagnosis-ineligible-disconnected = { $names } had been disconnected from the master for longer than cluster-replica-validity-factor allows.
diagnosis-ineligible-all = { $names } found no replica to promote. Sentinel skips replicas that are down, have been disconnected for too long or have priority 0.
diagnosis-ineligible-tagged = The nofailover tag excludes { $names } from failover.
diagnosis-ineligible-watchdog = The required watchdog on { $names } was unusable.
diagnosis-ineligible-pre-promote = The pre_promote script failed on { $names }.
diagnosis-ineligible-primary-alive = PostgreSQL on { $names } was still running as a primary.
diagnosis-ineligible-peer-ahead = { $names } had received more of the WAL.
diagnosis-ineligible-peer-preferred = { $names } had the same WAL position and a higher failover_priority.
diagnosis-zxid-rollover = The 32-bit transaction counter overflowed, so ZooKeeper forced an election to start a new epoch. This is expected behavior.
diagnosis-still-running = { $who } hadn't crashed: it was still sending messages as leader at { $at }. That leaves a stall or a network problem.
diagnosis-stale-message = { $who } probably hadn't crashed: a message that it had sent as leader arrived at { $at }, after the next term had begun.
diagnosis-missed-renewal =
    { $who } logged no lock renewal for { $duration } after { $at }, which is longer than the default ttl. { $is_lock_gone ->
        [true] etcd then answered that the leader key was gone, so the lock had expired.
       *[false] The lock probably expired in that time.
    } Unless lines are missing, Patroni or its host had stalled.
diagnosis-sdown = A sentinel got no valid reply from { $who } in time and marked it as subjectively down (+sdown). Conclave found no +odown line, which would show that a quorum of sentinels agreed.
diagnosis-odown = A quorum of sentinels got no valid reply from { $who } in time, so it was marked as objectively down (+odown).
diagnosis-odown-votes =
    { $count ->
        [one] 1 sentinel
       *[other] { $count } sentinels
    } got no valid reply from { $who } in time. That met the quorum of { $quorum }, so it was marked as objectively down (+odown).
diagnosis-promotion-timeout = The selected replica didn't report itself as master within the failover timeout.
diagnosis-epochs = The leader's epoch ({ $leader }) was lower than the epoch that { $who } had already accepted ({ $own }), and a server never follows a leader from an earlier epoch.
diagnosis-epoch-lower = The leader's epoch was lower than the epoch that this server had already accepted, and a server never follows a leader from an earlier epoch.
diagnosis-unresponsive = A crash, a pause and a network partition are all possible.
diagnosis-unresponsive-resumed = { $who } later resumed without restarting, which leaves a pause or a network partition.
diagnosis-predecessor-silent = { $who } stopped responding to gossip probes at { $at }. It was probably the previous leader, although no line says so.
diagnosis-silence-ongoing = Unless lines are missing, { $who } froze or crashed.
diagnosis-silence-ended = Unless lines are missing, { $who } was frozen.
diagnosis-database-unmanaged = If only Patroni was affected, its PostgreSQL may have kept accepting writes alongside { $to } (split brain).
diagnosis-primaries-overlapped = { $who } demoted itself only when it resumed, so it and { $to } were both primary for { $duration }. If only Patroni froze, both could accept writes (split brain).
diagnosis-stall-start = That delay began at about { $at }.
diagnosis-throttled = The requests failed in the client's own rate limiter and were never sent. The limiter also fails if a slow API server has used up the deadline.
# $text is quoted from a log line.
diagnosis-logged-error = { $who } logged “{ $text }”.

diagnosis-error-cluster-mismatch = cluster ID or name mismatch
diagnosis-error-certificate = a certificate has expired or is not yet valid
diagnosis-error-tls = TLS handshake failed
diagnosis-error-denied = permission denied
diagnosis-error-dns = the host name didn't resolve
diagnosis-error-no-route = no route to host
diagnosis-error-refused = connection refused
diagnosis-error-etcd = etcd returned an error
diagnosis-error-timeout = timed out
diagnosis-error-throttled = held back by the client's own rate limiter
diagnosis-error-quoted = “{ $text }”
diagnosis-error-unspecified = reason unknown

## Conditions that a member states. $when is one of the four phrases below.

diagnosis-when-once = at { $at }
diagnosis-when-repeatedly = between { $at } and { $until }
diagnosis-when-twice = at { $at } and again at { $until }
diagnosis-when-episodes = on { $count } occasions between { $at } and { $until }
diagnosis-notice-no-leader = { $who } reported { $when } that it had no contact with a { $role }.
diagnosis-notice-no-holder = { $who } found { $when } that no member held the leader lock.
diagnosis-notice-not-serving = { $who } turned clients away { $when }. A ZooKeeper server does that while it starts, and whenever it isn't part of a quorum with a leader.
diagnosis-notice-no-high-watermark = { $who } reported { $when } that it didn't know the high watermark of the metadata log. A node learns it once it's in contact with a leader that has a quorum.
diagnosis-notice-unregistered = { $who } shut down at { $at } because it couldn't register with an active controller.
diagnosis-notice-leader-unreachable = { $who } failed to connect to the elected leader's quorum port { $when } ({ $error }).
diagnosis-notice-lost-leader = { $who } stopped following its leader, { $names }, at { $at }.
diagnosis-notice-stopped-following = { $who } was a follower and stopped following its leader at { $at }.
diagnosis-notice-rejoining-unknown =
    { $is_at_end ->
        [true] Its log ends too soon to show whether it rejoined.
       *[false] Conclave found no line that shows it rejoining, but the other members may still have had a leader.
    }
diagnosis-notice-leader-timed-out = { $who } timed out waiting for its leader { $when } and stopped following it. The cause could be a host failure, a pause or a network partition.
diagnosis-notice-join-timed-out = { $who } timed out { $when } while it was still joining a newly elected leader, which may take at most tickTime × initLimit.
diagnosis-notice-failsafe-unanswered = { $who } couldn't reach the lock service, and its failsafe check got no answer from { $names } { $when }. A primary keeps its role in failsafe mode only if every member answers.
diagnosis-notice-follower-lost = The leader, { $who }, timed out waiting for a follower or an observer { $when }. That alone doesn't make a leader step down.
diagnosis-notice-store-failed = Requests from { $who } to { $store } failed { $when } ({ $error }). A leader that can't renew its lock or lease has to step down.
diagnosis-notice-master-restarted = { $who } noticed { $when } that the master { $names } had restarted (+reboot). By default, a quick restart triggers no failover, and a master without persistence comes back empty.
diagnosis-notice-behind = { $who } failed its health check { $when } because it hadn't caught up with the meta leader.
diagnosis-notice-group-stalled = { $who } reported { $when } that a stream or consumer had no quorum. Each of those has its own Raft group, and Conclave tracks only the leader of the meta group.
diagnosis-notice-slow-route = { $who } reported { $when } that a route to another server was congested or unresponsive. Raft heartbeats use those routes, so this can cause an election.
diagnosis-notice-slow-request = { $who } reported slow requests { $when }, which took up to { $duration }. A slow disk, overload, a large response and a missing leader can all cause that.
diagnosis-notice-node-failed = { $who }'s log shows { $names } flagged as failing (FAIL) { $when }. Conclave found no line that shows a promotion.
diagnosis-notice-fail-cleared = The flag on { $who } from { $at } was cleared after { $duration }.
diagnosis-notice-fail-remains = The log ends with { $names } still flagged.
diagnosis-notice-sync-failed =
    { $who } { $is_timeout ->
        [true] timed out (repl-timeout)
       *[false] failed
    } in a full sync with its master { $when }. A replica that is out of sync might not be promoted{ $is_sharded ->
        [true] {" "}(cluster-replica-validity-factor).
       *[false] .
    }
diagnosis-notice-stuck-switchover =
    A switchover{ $has_target ->
        [true] {" "}to { $names }
       *[false] {""}
    } was under way for at least { $duration } from { $at }, and no line shows that it completed.
diagnosis-notice-stuck-demotion = { $who } began demoting itself at { $at } and hadn't finished { $duration } later.
diagnosis-notice-stuck-operation = { $who } was busy with “{ $text }” at { $at } and hadn't finished { $duration } later.
diagnosis-notice-lock-kept = { $who } kept renewing the leader lock, so no replica could take over.
diagnosis-notice-demotion-reason = The demotion began after a request to { $store } failed.
diagnosis-notice-sentinel-down =
    { $who } marked { $count ->
        [one] the sentinel
       *[other] the sentinels
    } at { $names } as down. A failover needs a majority of the sentinels.
diagnosis-notice-partition-election = { $who } failed to elect a leader for a partition { $when }. That usually means that no in-sync replica was available. Conclave tracks only the controller, not partition leaders.
diagnosis-notice-renewal-failed = { $who } failed to update the leader lock { $when }. Conclave found no line that shows what followed.
diagnosis-notice-not-promoted = { $who } failed to update the leader lock { $when }, so Patroni didn't promote it to primary.
diagnosis-notice-not-voter = { $who } didn't start an election because its Raft configuration is empty or doesn't list it as a voter. That lasts until the cluster is bootstrapped or a leader adds the server.
diagnosis-notice-removed =
    { $who } learned at { $at } that it had been removed from the cluster{ $is_etcd ->
        [true] . To rejoin, it must be added again with an empty data directory.
       *[false] .
    }
diagnosis-notice-bind-failed = { $who } failed to listen on its election port or quorum port { $when }. The port may be in use, or the configured address may not belong to this host.
diagnosis-notice-no-callback = { $who } repeatedly reached { $names }, but got no connection in return. In a ZooKeeper election, the server with the higher ID must open the connection.
diagnosis-notice-not-healthiest =
    { $names } declined to take the vacant leader lock { $when } because { $count ->
        [one] it wasn't the healthiest node. It may be lagging or not a synchronous standby, or another member may be ahead of it.
       *[other] none of them was the healthiest node. They may be lagging or not synchronous standbys, or another member may be ahead of them.
    }
diagnosis-notice-promotion-barred = { $who } reported { $when } that it couldn't be promoted. { $reason }
diagnosis-notice-diverged = { $who } couldn't follow the primary { $when } because their timelines had diverged. It must be rewound or reinitialized, which discards its own writes since the fork.
diagnosis-notice-promoted-diverged =
    The promotion of { $who } at { $at } discarded any writes that { $is_named ->
        [true] { $names }
       *[false] the previous primary
    } had accepted since their timelines forked. { $who } couldn't replicate the newer timeline, and Conclave found no sign that it was rewound first.
diagnosis-notice-follower-unreachable =
    By { $at }, the leader { $who } couldn't reach its { $count ->
        [one] follower
       *[other] followers
    } { $names } ({ $error }). Conclave found { $is_recovered ->
        [true] no leader change.
       *[false] no recovery and no leader change. A leader keeps its role as long as it can reach a quorum.
    }
diagnosis-notice-lock-lost = { $who } found that it no longer held the leader lock, and demoted itself.
diagnosis-notice-database-failed = Patroni on { $who } gave up the leader lock at { $at } because PostgreSQL had crashed or didn't start in time.
diagnosis-notice-renewal-canceled = { $who } canceled its own lease renewal (context canceled), as a process does when it exits.
diagnosis-notice-send-buffer-full = { $who } dropped Raft messages to { $names } { $when } because its send buffer was full. That happens when the peer is down or slow, or the network is congested.
diagnosis-notice-read-index = Linearizable reads on { $who } were held up { $when } because no leader confirmed the read index in time. A slow disk, a slow network and a missing leader can all cause that.
diagnosis-notice-log-lost = { $who } panicked at { $at } because its Raft log lacked entries that it had acknowledged earlier. Its data directory was probably wiped, restored or damaged. To rejoin, the member must be removed and added again.
diagnosis-notice-leaving = { $who } began to leave the cluster gracefully at { $at }. A departing server stops receiving heartbeats, so it may start an election even though the others have a leader.
diagnosis-notice-setup-failed = { $who } won leadership but failed to start serving { $when }.
diagnosis-notice-lock-held = { $who } held the leader lock at { $at }, so { $names } had lost or released it by then. Conclave found no line that shows that { $who } was promoted to primary.
diagnosis-notice-lock-unconfirmed = { $who } read at { $at } that it held the leader lock, but then failed to update the lock. That read may have been stale, for example from a lagging etcd member, so it doesn't show that { $names } lost the lock. Conclave found no line that shows a promotion.
diagnosis-notice-demoted = { $who } had been demoted and was restarting PostgreSQL as a replica { $when }. If it still holds the leader lock afterward, it promotes itself again.
diagnosis-notice-not-ready = { $who } couldn't compete for the vacant leader lock { $when } because it was busy with another task, such as starting or rebuilding PostgreSQL.
diagnosis-notice-failsafe = { $who } couldn't reach the lock service { $when }. It remained primary because failsafe mode is enabled and it could reach all members.
diagnosis-notice-master-unreachable =
    The replica { $who } couldn't reach its master { $when } ({ $error }){ $is_rejected ->
        [true] .
       *[false] . Either the master was down or stalled, or the replica was cut off from it.
    }
diagnosis-notice-too-few-votes = { $who } needed the votes of { $needed } masters, and the highest count that it logged was { $votes }. Only masters that serve hash slots can vote, and each votes once per epoch.
diagnosis-notice-slots-taken = { $who } learned that { $names } had taken over its hash slots, and became a replica of that node. That follows a failover or a resharding.
diagnosis-notice-failover-timed-out = { $who } reported { $when } that a manual failover had timed out. The replica must catch up with its master and win an election within the time limit.
diagnosis-notice-broker-unreachable = { $who }, the controller, couldn't send requests to { $names } { $when }. That doesn't affect its role, but a broker that it can't reach misses changes of partition leaders.
diagnosis-notice-lost-in-election =
    Requests to { $who } timed out { $when } because they arrived during a leader election{ $is_shown ->
        [true] .
       *[false] . Conclave found no line about that election.
    }
diagnosis-notice-data-unreadable = { $who } couldn't load its snapshots and transaction logs { $when }, so it can't start or vote. The cited line or the exception below it gives the reason.
diagnosis-notice-database-restarted = Patroni found { $when } that PostgreSQL wasn't running on { $who }, which held the leader lock. It starts the database in read-only mode, and promotes it again if it still holds the lock.
diagnosis-notice-primary-restarted = PostgreSQL stopped on the primary { $who }, and Patroni restarted it in place { $when } instead of failing over.
diagnosis-notice-standby-dropped = The primary { $who } stopped using { $names } as a synchronous standby { $when }. Patroni does that, for example, when a standby has failed or is cut off. Until then, commits wait for that standby.
diagnosis-notice-log-ends = The log of { $who } ends at { $at }.
diagnosis-notice-no-standby-left = No other standby was available, so strict mode went on blocking commits until at least { $at }.
diagnosis-notice-standby-assigned = { $who } became the synchronous standby at { $at }.
diagnosis-notice-lock-released = { $who } released the leader lock { $when }. Patroni does that, for example, for a switchover and when PostgreSQL can't run as the primary.
diagnosis-notice-step-down-requested = { $who } received a request to step down { $when }.
diagnosis-notice-data-missing =
    Patroni on { $who } gave up the leader lock at { $at } because the data directory was { $is_empty ->
        [true] empty
       *[false] inaccessible
    }.
diagnosis-notice-foreign-data = Patroni on { $who } exited { $when } because the system ID of its data directory differs from the one in the lock service.
diagnosis-notice-switchover-refused = { $who } declined a switchover or a manual failover { $when } because no healthy member could take over.
diagnosis-notice-already-bootstrapped = { $who } couldn't start { $when } because it has no data, but the cluster knows it as a member that has run before. To rejoin, it must be removed and added again.
diagnosis-notice-unlisted = { $who } couldn't start { $when } because its ID (myid) isn't in its own server list.
diagnosis-notice-duplicate-id = { $who } got an election connection from a server with its own ID { $when }. Two servers may have the same myid, or a peer's address may lead back to this server.
diagnosis-notice-unknown-candidate = { $who } rejected election messages from { $names } { $when } because its configuration doesn't list the sender as a voter.
diagnosis-notice-stale-candidate = { $who } repeatedly denied its vote to { $names } { $when } because the candidate's log was behind its own. Conclave found no later line that shows a leader.
diagnosis-notice-sealed = Vault on { $who } was sealed at { $at }, and Conclave found no sign that it was unsealed. A sealed node can't become active. Vault seals itself on request, at shutdown and after some errors.
diagnosis-notice-uninitialized = Vault on { $who } reported { $when } that it wasn't initialized. It can't become active until it's initialized or has joined a cluster, and is unsealed.
diagnosis-notice-storage-failed = { $who } disabled JetStream { $when } because of a storage error, such as a full disk or a damaged file.
diagnosis-notice-stale-isr = { $who } couldn't update a partition's ISR { $when } because its cached state was out of date. That often means that the controller has moved the partition's leadership, for example after a session expired.
diagnosis-notice-stale-controller = { $who } ignored requests from { $names } { $when } because they came from an earlier controller epoch.
diagnosis-notice-broker-lost = { $who }, the controller, marked { $names } as offline { $when }. The partitions that an offline broker led need new leaders.
diagnosis-notice-not-active = { $who } rejected requests { $when } because it wasn't the active controller, although it named itself as the quorum's leader. A new leader becomes active only after it has caught up with the committed metadata log.
diagnosis-notice-voter-key = { $who } rejected Raft requests { $when } because they were meant for another node ID or directory ID. Its storage may have been reformatted, or a voter's address may be wrong.
diagnosis-notice-failover-started =
    The sentinel { $who } { $is_elected ->
        [true] started a failover and was elected to run it at { $at }
       *[false] tried to start a failover at { $at }
    }. Conclave found no line that shows a promotion.
diagnosis-notice-votes-granted = { $who } voted to promote { $names } { $when }.
diagnosis-notice-votes-outcome =
    Conclave found no line that names a winner{ $is_recovered ->
        [true] , but the cluster state then returned to ok.
       *[false] .
    }
diagnosis-notice-votes-denied = { $who } refused to vote for the promotion of { $names } { $when }.
diagnosis-notice-shard-taken-over = { $who } learned { $when } that { $names } had taken over the hash slots of another master.
diagnosis-notice-cluster-down = { $who } reported the cluster state as fail { $when }. Either a hash slot had no working master, or this node couldn't reach a majority of the masters.
diagnosis-notice-in-minority = { $who } reported { $when } that it was in a minority partition, so it rejected queries. Either it was cut off, or a majority of the masters were down.
diagnosis-notice-no-followers = { $who } won an election, but gave up { $when } because too few servers joined it within initLimit.
diagnosis-notice-store-failed-unattributed = Requests to { $store } failed { $when } ({ $error }). The lines don't show which member sent them.
diagnosis-notice-at-startup = Each report came right after a startup, when that is normal.

## The steps of a Redis Sentinel failover. $sentinel is a sentinel's address.

diagnosis-sentinel-down = { $at }: Sentinel marked the master { $who } as down ({ $event }).
diagnosis-sentinel-unfinished =
    { $at }: { $who } started a failover (+try-failover). { $is_at_end ->
        [true] The logs end before its outcome.
       *[false] Conclave found no line that shows its outcome.
    }
diagnosis-sentinel-switched = { $at }: Sentinel switched the master from { $previous } to { $who }.
diagnosis-sentinel-led = The sentinel at { $sentinel } ran the failover in epoch { $epoch }.
diagnosis-sentinel-announced = The sentinel at { $sentinel } announced the change in epoch { $epoch }.
diagnosis-sentinel-epoch = The sentinels were in epoch { $epoch }.
diagnosis-sentinel-other-master = The sentinels disagreed: at { $at }, { $who } regarded { $master } as the master.
diagnosis-sentinel-demoted = { $at }: The former master { $who } was reachable and still acting as a master, so Sentinel told it to become a replica.

## Which log would settle the cause

diagnosis-missing-members =
    Add the { $count ->
        [one] log
       *[other] logs
    } of { $names } from the same period to see what happened on the other side.
diagnosis-missing-others = Add the logs of the other members from the same period to see what happened on their side.
diagnosis-missing-hosts = The system logs and network metrics of the hosts would show whether a pause or packet loss was involved.
diagnosis-missing-network = The system logs and network metrics of the hosts would show why { $who } didn't hear from its peers.
diagnosis-missing-leader = Add the log of { $who } from the same period to see whether it crashed, stalled or was cut off.
diagnosis-missing-holder = Add the Patroni log of { $who } for the preceding minute to see whether it crashed, stalled, couldn't reach the lock service or released the lock.
diagnosis-missing-previous-holder = Add the Patroni log of the previous primary for the preceding minute to see whether it crashed, stalled, couldn't reach the lock service or released the lock.
diagnosis-missing-stall = Add the log of { $who } from the same period to see whether a slow disk, overload or the network delayed its heartbeats.
diagnosis-missing-sentinels = Add the logs of all sentinels for the preceding minute to see whether they found the master down or someone requested the failover.
diagnosis-missing-votes = Add the logs of the other sentinels from the same period to see which of them were running and could vote.
diagnosis-missing-epoch = Add the logs of all servers since their last restart to see where the epochs diverged, for example when a data directory was restored or wiped.
diagnosis-missing-context = If the log of { $who } is incomplete, add the rest of the preceding minute, including warnings and shutdown messages.
diagnosis-missing-lines = If these logs are incomplete, add the remaining lines from the previous election until a minute after the incident.
diagnosis-missing-former-leader = Add the log of the former leader from the same period to see whether it crashed, stalled or was cut off.
diagnosis-missing-unmatched =
    Conclave can't tell whether { $names } wrote any of these logs. { $count ->
        [one] If not, add its log from the same period.
       *[other] Add those that are missing, from the same period.
    }
diagnosis-missing-outcome = Add the later lines from { $who } to see whether a replica was promoted.
diagnosis-missing-exit = The kernel log or the service manager's log for { $who } would show why the process exited, for example after an out-of-memory kill.
diagnosis-missing-database = The PostgreSQL log and the kernel log of { $who } would show why the database failed.
diagnosis-missing-operation =
    The PostgreSQL log of { $who } would show what blocks { $is_stopping ->
        [true] its shutdown, such as a checkpoint or WAL archiving
       *[false] that operation
    }.
diagnosis-missing-host = The system log and the CPU, disk and network metrics for { $who } would show what held it up.
diagnosis-missing-resources = Check the limits on open files, ports and memory on { $who }.
diagnosis-missing-host-or-network = The system log and the CPU, disk and network metrics for { $who } would show whether the fault was on that host or in the network.
diagnosis-missing-rival = Add the log of { $peer } to see why it started an election.
diagnosis-missing-store = The server-side logs for { $store } would show whether the fault was there or in the network.
diagnosis-missing-etcd = The error came from etcd, so the request did reach the server. Add the etcd logs from the same period to see whether etcd had a slow disk or no leader.
diagnosis-missing-session = The garbage collection log of { $who } and the ZooKeeper servers' logs would show which side stalled.
diagnosis-missing-pods = On Kubernetes, a pod's name also stops resolving while the pod is down.
diagnosis-missing-election = Add the logs of all members from a minute before to a minute after these lines to see whether an election followed.

## What to check. $names lists metrics, settings or commands.

diagnosis-check-disk =
    Check disk latency with { $count ->
        [one] this metric
       *[other] these metrics
    }: { $names }.
diagnosis-check-load = Check for CPU starvation, throttling and memory pressure: { $names }.
diagnosis-check-timeout = Check that the timeouts are well above your normal network and disk delays: { $names }.
diagnosis-check-names = Check that every member can resolve the configured host names: { $names }.
diagnosis-check-certificates = On { $names }, check the clock and each certificate's dates, host names and issuer.
diagnosis-check-cluster-id = Check that all members were initialized for the same cluster: { $names }.
diagnosis-check-network = Check the connections between the members: { $names }.
diagnosis-check-members = Check which members are up and whether they have a leader: { $names }.
diagnosis-check-sentinel-quorum = Check that enough sentinels are reachable to authorize a failover: { $names }.
diagnosis-check-epochs = Compare the epoch files of all servers: { $names }.
diagnosis-check-promotion = Check that the sentinels can run SLAVEOF (the older name of REPLICAOF) on the replicas and have enough time for it: { $names }.
diagnosis-check-permissions = Check that the service account has valid credentials and these permissions: { $names }.
diagnosis-check-credentials = Check that the credentials for the service that holds the lock are valid and allow writes: { $names }.
diagnosis-check-seal = Check that every node is initialized and unsealed: { $names }.
diagnosis-check-partitions = Check whether any partitions still have no leader: { $names }.
diagnosis-check-addresses = Check that every server has the same list of addresses, can bind its own and can reach the others: { $names }.
diagnosis-check-store = Check how quickly the service that holds the lease or session responds: { $names }.
diagnosis-check-rate-limit = Check for CPU throttling, and check the client's rate limit: { $names }.
diagnosis-check-eligibility = Check the replication lag and the settings that exclude replicas from failover: { $names }.
diagnosis-check-rewind = Check the settings that rewind a diverged member or keep it from being promoted: { $names }.
diagnosis-check-diverged-writes = Check { $who } for diverged writes.

## What the names in a check mean. Each ID ends with the first of those names, with hyphens for punctuation and spaces.

diagnosis-hint-etcd_disk_wal_fsync_duration_seconds = These measure how long write-ahead log syncs and database commits take. A higher p99 means that the disk is too slow.
diagnosis-hint-etcd_server_proposals_pending = It counts the writes that are waiting to commit, and rises if the load is high or the member can't commit.
diagnosis-hint-heartbeat-interval = The election timeout (1,000 ms by default) should be at least 10 times the round-trip time between members.
diagnosis-hint-initial-cluster = These set the peer URLs when the cluster is created. After that, etcdctl member list shows the URLs in use.
diagnosis-hint-initial-cluster-token = The cluster ID is derived from the token and the initial member list at the first start. Changing the flags later has no effect.
diagnosis-hint-etcd_network_peer_round_trip_time_seconds = Look for a jump in the round-trip time or the number of failed sends for any peer.
diagnosis-hint-etcd_server_has_leader = etcd_server_has_leader is 0 on a member that has no leader, and etcd_server_leader_changes_seen_total should rarely rise.
diagnosis-hint-fsynctime = It measures how long transaction log syncs take. The documented example alert fires above 100 ms of syncing per second.
diagnosis-hint-jvm_pause_time_ms = It records pauses of the JVM, such as for garbage collection, if zoo.cfg sets jvm.pause.monitor=true.
diagnosis-hint-tickTime = A follower has tickTime × initLimit to connect and catch up, and is then dropped if it takes longer than tickTime × syncLimit to respond.
diagnosis-hint-zk_synced_followers = On the leader, it should equal the number of other voting servers. Since 3.5.3, mntr works only if 4lw.commands.whitelist allows it.
diagnosis-hint-acceptedEpoch = A server refuses to follow a leader whose epoch is lower than its own acceptedEpoch.
diagnosis-hint-srvr = Exactly one server should answer this four-letter command with "Mode: leader".
diagnosis-hint-raft_multiplier = A higher multiplier tolerates longer delays, but slows down failover.
diagnosis-hint-performance_multiplier = { diagnosis-hint-raft_multiplier }
diagnosis-hint-consul-raft-leader-lastContact = It measures the time since the leader was last in contact with its followers. Look for spikes.
diagnosis-hint-nomad-raft-leader-lastContact = { diagnosis-hint-consul-raft-leader-lastContact }
diagnosis-hint-vault-raft-leader-lastContact = { diagnosis-hint-consul-raft-leader-lastContact }
diagnosis-hint-consul-operator-raft-list-peers = It lists the servers and their roles. Look for a missing server, or a voter that no longer exists. Add -stale if there is no leader.
diagnosis-hint-nomad-operator-raft-list-peers = { diagnosis-hint-consul-operator-raft-list-peers }
diagnosis-hint-vault-operator-raft-list-peers = It lists the servers and their roles, but needs an active node. If there is none, run vault status on each node.
diagnosis-hint-vault-status = It shows whether a node is initialized and sealed, and whether it's active or on standby.
diagnosis-hint-leader_ca_cert_file = These apply only while a node joins. Raft traffic uses a certificate that Vault generates itself.
diagnosis-hint-vault-consul-get = These measure Vault's reads and writes in Consul. Most other storage backends have similar metrics.
diagnosis-hint-session_ttl = The active node holds its lock through a Consul session with this TTL (15 s by default).
diagnosis-hint-token = This Consul ACL token needs write access to Vault's key prefix and to sessions.
diagnosis-hint-HeartbeatTimeout = A follower starts an election after HeartbeatTimeout without contact, and a leader steps down after LeaderLeaseTimeout without a quorum.
diagnosis-hint-last_contact = It gives the time since a follower last heard from the leader.
diagnosis-hint-StreamLayer = The library has no TLS settings. The application provides TLS by implementing this interface.
diagnosis-hint-state = state gives a server's role, and latest_configuration lists the members that it knows.
diagnosis-hint-cpu = The cpu field shows the server's CPU usage. The slow_consumers field counts the connections that couldn't keep up.
diagnosis-hint-routez = This endpoint lists the routes to other servers. Look for a missing route or a backlog of pending bytes.
diagnosis-hint-jsz = This endpoint names the meta leader under meta_cluster.
diagnosis-hint-aof_delayed_fsync = It counts the delayed syncs of the append-only file and shouldn't rise.
diagnosis-hint-down-after-milliseconds = A sentinel marks a server as down after this long without a valid reply.
diagnosis-hint-SENTINEL-MASTER = Look for s_down or o_down in the flags of each server.
diagnosis-hint-SENTINEL-CKQUORUM = It returns an error if the sentinels lack a quorum or a majority.
diagnosis-hint-replica-priority = A replica with priority 0 is never promoted.
diagnosis-hint-cluster-node-timeout = A node counts as failing after it's been unreachable for this long.
diagnosis-hint-CLUSTER-NODES = The flag "fail?" means that this node suspects a peer, and "fail" that a majority of the masters agrees.
diagnosis-hint-cluster-replica-validity-factor = A replica doesn't take over if it's been disconnected for longer than roughly this many node timeouts. 0 removes the limit.
diagnosis-hint-patroni_dcs_last_seen = It gives the time of the last successful contact with that service, and should keep advancing.
diagnosis-hint-ttl = The lock expires after ttl seconds, which must be at least loop_wait + 2 × retry_timeout.
diagnosis-hint-GET-cluster = It lists each member's role, state and replication lag.
diagnosis-hint-maximum_lag_on_failover = A replica that is more than this many bytes behind isn't promoted automatically.
diagnosis-hint-synchronous_mode = In this mode, only the synchronous standby on record is promoted automatically.
diagnosis-hint-tags-nofailover = A member stays a replica if it has this tag, or if the mode is "required" and its watchdog can't be activated.
diagnosis-hint-use_pg_rewind = Both are off by default. Copy a member's data directory before it's rewound if you need its writes.
diagnosis-hint-patronictl-list = The table header shows the cluster's system identifier. Compare it with the output of pg_controldata on each member.
diagnosis-hint-etcd3-username = If the lock is kept in Kubernetes, check the role of the pod's service account instead.
diagnosis-hint-rest_client_request_duration_seconds = It measures the latency of the client's requests to the API server.
diagnosis-hint-LeaseDuration = A leader gives up if it can't renew within RenewDeadline, and the others wait for LeaseDuration before they take over.
diagnosis-hint-holderIdentity = holderIdentity names the current holder, and renewTime should be less than leaseDurationSeconds ago.
diagnosis-hint-QPS = These limit the client's requests per second. Lease renewals wait behind other requests that share the limiter.
diagnosis-hint-ZooKeeperRequestLatencyMs = It measures the latency of the broker's requests to ZooKeeper.
diagnosis-hint-zookeeper-session-timeout-ms = A broker's session expires if ZooKeeper doesn't hear from it for this long.
diagnosis-hint-ActiveControllerCount = It should be 1 on exactly one broker.
diagnosis-hint-OfflinePartitionsCount = The active controller reports it, and it should be 0.
diagnosis-hint-controller-quorum-fetch-timeout-ms = A voter starts an election after this long without a successful fetch from the leader.
diagnosis-hint-meta-properties = This file must have the same cluster.id on every node.
diagnosis-hint-kafka-metadata-quorum-sh-describe-replication = It shows how far each node lags behind the leader.
diagnosis-hint-kafka-metadata-quorum-sh-describe-status = It shows the leader, its epoch and the voters, and fails if there is no leader.

## The plain-text report

diagnosis-text-next-steps = Next steps:
diagnosis-text-check = { $check } See { $source }
diagnosis-text-simulation = To simulate a similar fault in an example cluster, run: { $command } (or open { $link } in the web app)
