### Analysis of logs from real clusters.

## What each system calls things. These fill $role, $term, $terms and $store below.

logs-role-leader = leader
logs-role-master = master
logs-role-meta-leader = meta leader
logs-role-primary = primary
logs-role-controller = controller
logs-term = term
logs-terms = terms
logs-epoch = epoch
logs-epochs = epochs
logs-timeline = timeline
logs-timelines = timelines
# The next two are always the object of a verb or preposition.
logs-store-lock-service = the lock service
logs-store-kubernetes = the Kubernetes API
logs-system-sentinel = Redis Sentinel
logs-system-kubernetes = Kubernetes lease

## Dates, durations and lists

logs-month-and-day =
    { $month ->
        [1] January
        [2] February
        [3] March
        [4] April
        [5] May
        [6] June
        [7] July
        [8] August
        [9] September
        [10] October
        [11] November
       *[12] December
    } { $day }
# $date is the month and day.
logs-date = { $date }, { $year }
# Follows a time range.
logs-on-date = {" "}on { $date }
# Follows a clause, as in "n1 becomes leader in term 3". It fills $in_term below.
logs-in-term = {" "}in { $term } { $number }
logs-seconds = { $whole }.{ $tenths } s
logs-list-and = { $rest } and { $last }
logs-list-and-others = { $names } and others

## Incident report: new leaders. $at is a timestamp.

report-opening =
    { $system } cluster with { $count ->
        [one] 1 member
       *[other] { $count } members
    }: { $names }.
report-opening-lease =
    Leader election for a Kubernetes lease, with { $count ->
        [one] 1 known candidate
       *[other] { $count } known candidates
    }: { $names }.
report-opening-named-lease =
    Leader election for the Kubernetes lease { $lease }, with { $count ->
        [one] 1 known candidate
       *[other] { $count } known candidates
    }: { $names }.
report-opening-sentinel = Redis Sentinel deployment. Known servers and sentinels: { $names }.
report-opening-aliases = { $system } logs. Some of these names may refer to the same member: { $names }.
report-opening-span = { $heading } The logs cover { $from } to { $until }{ $on_date }.
report-opening-partial-span = { $heading } The lines used in this report cover { $from } to { $until }{ $on_date }.
report-opening-instant = { $heading } The lines used in this report are all from { $from }{ $on_date }.
report-opening-cluster =
    { $system } cluster with { $count ->
        [one] 1 known member
       *[other] { $count } known members
    }: { $names }.
report-member-server = Server { $number }
report-member-broker = Broker { $number }
report-member-node = Node { $number }
report-member-unnamed = this server
report-member-id = ID { $id }
report-member-host = host { $host }
report-member-sentinel = sentinel
report-input-lines =
    { $count ->
        [one] line
       *[other] lines
    } { $numbers }
report-had-no-leader = { $at }: { $who } had no { $role }.
report-followed-unnamed = { $at }: { $who } was looking for a leader. At { $until }, { $duration } later, it began following a leader that these lines don't name.
report-time-no-zone = The timestamps have no time zone.
report-time-no-year =
    { $has_zone ->
        [true] The timestamps have no year.
       *[false] The timestamps have no year or time zone.
    }
report-time-no-date = The timestamps have no date or time zone.
report-time-converted =
    Times are UTC; { $is_mixed ->
        [true] some lines
       *[false] the logs
    } use { $zones }.
report-master-name = The master name is { $group }.
report-leader-at-start = { $who } was { $role }{ $in_term } at the start of the logs.
report-leader-earlier = { $at }: { $who } was already { $role }{ $in_term }.
report-leader-undated = { $who } was { $role }{ $in_term } (start time unknown).
report-leader-by-now = { $at }: { $who } had become { $role }{ $in_term } by this time.
report-became-leader = { $at }: { $who } became { $role }{ $in_term }.
report-leader-per-peers = { $at }: { $who } had become { $role }{ $in_term } by this time (reported by { $witness }).
report-empty-candidate = Its replication offset was 0, so it may lack any data that the former master held.
report-stale-leader = { $at }: { $who } had been replaced, but still considered itself { $role }.
report-stale-leader-until = { $at }: { $who } had been replaced, but continued to consider itself { $role } until { $until }.
report-configured-leader = { $at }: { $who } started as { $role }{ $in_term }, based on its own configuration.
report-configured-leader-until = { $at }: { $who } started as { $role }{ $in_term }, based on its own configuration, and kept that role until { $until }.
# The next seven follow a sentence about a new leader.
report-leaderless-before = Before that, there had been no leader for { $duration }.
report-leaderless-before-shown = Before that, the logs show no leader for { $duration }.
report-votes =
    It received { $count ->
        [one] a vote
       *[other] votes
    } from { $voters }.
report-other-candidates =
    { $count ->
        [one] { $rivals } was also a candidate.
       *[other] { $rivals } were also candidates.
    }
report-promoted = It was promoted by { $promoter }.
report-promoted-with-votes = It was promoted by { $promoter }, which won the election with support from { $voters }.
report-promoted-in-epoch = It was promoted by { $promoter }, which won the election for epoch { $epoch } with support from { $voters }.

## Incident report: why a leader was lost

report-handover = { $at }: { $from } handed leadership to { $to } on request. This was a planned handover, not a failure.
report-handover-requested = { $at }: { $to } took over as { $role } after a leadership change was requested. This was a planned handover, not a failure.
report-handover-shutdown = { $at }: { $from } handed leadership to { $to } while shutting down. This was a planned handover, not a failure.
report-crashed = { $at }: { $who } crashed.
report-paused = { $at }: { $who } was paused.
report-shut-down = { $at }: { $who } was shut down.
report-shut-down-restarted = { $at }: { $who } was shut down. It restarted at { $back }.
report-follower-restarted = { $who } was shut down at { $from } and restarted at { $until }.
report-shutdown-began = { $at }: { $who } began shutting down.
report-down-restarted = { $at }: { $who } went down. It restarted at { $back } (inferred from lost peer connections and a startup message in its log).
report-connections-lost = { $at }: Connections to { $who } dropped.
report-connections-restored = { $at }: Connections to { $who } dropped and were restored by { $back }.
# Follows either of the previous two.
report-connections-cause =
    That member probably went down or became unreachable{ $has_log ->
        [true] , and its own log has no later lines.
       *[false] {"."}
    }
report-log-gap = { $at }: The log for { $who } breaks off and resumes with a startup message at { $back }. That member stopped at some point in between.
report-stopped-undated = { $who } stopped at an unknown time and restarted at { $back }.
report-unresponsive = { $at }: { $who } had become unresponsive by this time. The likely cause is a crash, a pause or a network partition.
report-unresponsive-until = { $at }: { $who } had become unresponsive by this time. It resumed logging at { $back } without restarting, so the likely cause is a pause or a network partition.
report-unresponsive-until-excerpt = { $at }: { $who } had become unresponsive by this time. It logged again at { $back }. Unless the lines about a restart are missing, the likely cause is a pause or a network partition.
report-silent = { $at }: { $who } logged nothing after this time and lost leadership. Unless lines are missing, the likely cause is a crash or a pause.
report-silent-until = { $at }: { $who } logged nothing from this time until { $back } and lost leadership. Unless lines are missing, the likely cause is a pause or a network partition.
report-quorum-lost = { $at }: { $who } lost quorum and stepped down.
report-quorum-lost-inferred = { $at }: { $who } lost quorum and stepped down (inferred from which members were unreachable).
report-quorum-lost-members-down =
    { $names } { $count ->
        [one] was
       *[other] were
    } down at the time.
report-quorum-lost-members-disconnected = Connections to { $names } had dropped before that.
report-quorum-lost-none-down = No member is known to have stopped, so a brief partition or pause is likely.
report-isolated =
    { $stepped_down ->
        [true] { $at }: { $who } stepped down because it was partitioned from its peers.
       *[false] { $at }: { $who } had been partitioned from its peers by this time.
    }
report-isolated-until = The partition lasted until { $until }.
report-isolated-evidence-peer = { $peer } could still reach { $who }, which indicates a partition rather than a crash.
report-isolated-evidence-logs = Both sides kept logging, which indicates a partition rather than a crash.
report-disrupted = { $at }: { $by } started an election in a higher term, forcing { $who } to step down. { $who } isn't known to have failed.
report-disrupted-after-rejoin = { $at }: After rejoining at { $back }, { $by } started an election in a higher term, forcing { $who } to step down. { $who } isn't known to have failed.
report-missed-heartbeats = { $at }: { $by } timed out waiting for { $who } and started an election in a higher term, forcing { $who } to step down. The likely cause is a slow leader or network delay.
report-renewal-failed = { $at }: { $who } failed to renew its lease and lost leadership.
report-lease-lost = { $at }: { $who } failed to renew its lease and lost leadership.
report-lock-taken = { $at }: { $who } found that { $holder } held the lock, and stepped down.
report-demotion-began = { $at }: { $who } began to demote itself, but kept the leader lock.
report-release-failed = { $who } also failed to release the lease. An unreleased lease blocks other candidates until it expires.
report-uncertain-holder = { $at }: The lease was held by { $holder }. That may be { $who } under another name, so Conclave doesn't count it as a failover.
# The next two replace $at if no line gives the time: at the start of a timeline entry, and within a sentence.
report-time-estimated = { $at } (estimated)
report-time-about = about { $at }
report-store-failing = Requests to { $store } had been failing since { $from }.
report-fatal-error =
    { $at }: { $who } failed { $disk_full ->
        [true] because its disk was full
       *[false] with an internal error, according to its log
    }.
report-restarted = It restarted at { $back }.
report-leader-removed = { $at }: { $who } was removed from the cluster while it was { $role }.
report-unknown-cause = { $at }: { $who } lost leadership.
report-contact-lost = { $at }: { $witness } had lost contact with { $who } by this time.
report-lost-by-peers = { $at }: { $names } stopped treating { $who } as { $role }.
report-replaced-undated = { $who } was replaced as master. Conclave found no line that shows why, or when it gave up that role.
report-end-undated = { $who } lost leadership, but the logs don't show when.
report-lease-reacquired = { $who } acquired the lease again at { $at }, and Conclave found no line about losing it in between. Two candidates may share this log, or the process may have restarted.

## Incident report: time without a leader, and its causes

report-leaderless = There was no leader for { $duration }.
report-leaderless-shown = The logs show no leader for { $duration }.
report-leaderless-to-end = There is no known leader in the last { $duration } of the logs.
report-no-lines = However, the logs have no lines from any member for { $duration } of that time.
report-omitted-lines = However, { $duration } of that time falls where the input marks lines as omitted.
report-quorum-restored = Quorum wasn't restored until { $who } came back at { $at }.
report-no-quorum = Without { $names }, the known members can't form a quorum.
report-voter-returned = Failover couldn't proceed until { $who } came back at { $at }.
report-failed-election =
    { $names } { $count ->
        [one] started an election
       *[other] started elections
    }{ $in_term } without apparent success.
report-failed-elections = { $names } started elections in { $terms } { $first } to { $last } without apparent success.
report-failed-pre-votes = { $names } requested PreVotes{ $in_term } without apparent success.
report-failed-election-count = { $who } started { $count } elections without apparent success.
report-pending-election =
    { $names } { $is_pre_vote ->
        [true] requested PreVotes
       *[false] started an election
    }{ $in_term }, and the logs end before the outcome.
report-last-attempt-pending = The logs end before the outcome of the last attempt.
report-more-unconfirmed-wins =
    { $count ->
        [one] One more election
       *[other] { $count } more elections
    } had ended that way by { $at }.
report-unconfirmed-win =
    { $at }: { $names } { $count ->
        [one] considered itself elected, but Conclave found no sign that a quorum followed it
       *[other] each considered themselves elected, but Conclave found no quorum for any of them
    }.
report-lease-expiry = The previous leader's lease had to expire first.
report-lock-holder-failed = { $who } held the lock but was unable to serve requests.
report-not-promoted =
    { $again ->
        [true] { $who } held the lock again, but gave up at { $at } without serving as primary.
       *[false] { $who } held the lock, but gave up at { $at } without serving as primary.
    }
report-lock-not-updated = Patroni didn't promote { $who } because it couldn't update the leader lock.
report-store-unreachable = Requests from { $names } to { $store } failed.

## Incident report: other findings

report-two-leaders = From { $at }, { $names } both considered themselves { $role } for { $duration }.
report-writes-discarded = Any writes that { $who } accepted in that time were discarded when it became a replica.
report-no-change = Conclave found no later change of leader.
report-unplaced-change = A line at { $at } points to a change of leader that Conclave couldn't reconstruct: “{ $text }”.
# $text is quoted from a log line.
report-warning = { $at }: “{ $text }”
report-warning-by = { $at }, { $who }: “{ $text }”
report-snapshots-same-epoch = The metadata snapshots that { $who } wrote at { $from } and { $until } are both from epoch { $first }, so the controller didn't change between them.
report-snapshots-later-epoch = The metadata snapshots that { $who } wrote at { $from } and { $until } are from epochs { $first } and { $last }, so there was at least one controller election between them.
report-channel-closed = A “Node … disconnected” line on a channel to the controller doesn't show an election. Kafka also logs it when an idle connection is closed.
# The short report. Each entry of $leaders is a name, followed by its details in parentheses.
report-leaders = Leaders: { $leaders }.
report-leaders-from = from { $at }
report-leaders-seen = seen at { $at }
report-scope = { $system }, { $span }{ $on_date }.
report-member-down = { $who } had stopped by { $from }.
report-member-down-until = { $who } was down from { $from } to { $until }.
report-member-back-by = { $who } had stopped by { $from } and was back by { $until }.
report-member-restarted = { $who } restarted at { $at }.
report-member-disconnected = Connections to { $who } dropped at { $from }.
report-member-disconnected-once = { $peer } logged one failed connection to { $who } at { $from }.
report-member-disconnected-until = Connections to { $who } dropped at { $from } and were restored by { $until }.
report-leases-lost =
    The logs also show { $count ->
        [one] a lease
       *[other] leases
    } that couldn't be renewed: { $leases }.
report-lease-at = { $lease } at { $at }
report-membership = Membership changes: { $changes }.
report-membership-or-replay = Membership changes, unless etcd was replaying old ones at startup: { $changes }.
report-membership-voter = { $who } became a voting member at { $at }
report-membership-learner = { $who } joined as a non-voting member at { $at }
report-membership-left = { $who } left at { $at }
report-omitted =
    ({ $count ->
        [one] 1 more change
       *[other] { $count } more changes
    } not shown.)
report-violation = Safety property violated: { $property }. { $evidence }.
report-leader-unknown = Conclave found no line that names a leader.
report-outcome-leader =
    The logs end with { $who } as { $is_uncertain ->
        [true] the last known { $role }
       *[false] { $role }
    }.
report-outcome-masters =
    The logs end with { $names } as { $count ->
        [one] the only known master
       *[other] the known masters
    }.
report-outcome-doubtful = The logs end with signs that the last known { $role }, { $who }, may have been lost.
report-outcome-vacant =
    The logs end without a { $is_excerpt ->
        [true] known { $role }
       *[false] { $role }
    }.
report-outcome-last-leader = The last { $role }, { $who }, was lost at { $at }.
report-outcome-no-successor = The logs end without showing a { $role } after { $who }.
report-outcome-unknown = The logs don't show who was { $role } at the end.
report-outcome-no-contact = { $who } was still without a { $role } at { $at }.
report-outcome-store-failing = Requests from { $who } to { $store } were still failing at { $at }.
report-outcome-unreachable = { $who } still couldn't reach { $peer } at { $at }.

## Incident report: caveats

report-clock-skew =
    The clock on { $who } was { $offset } { $ahead ->
        [true] ahead
       *[false] behind
    } (inferred from message timing or clock drift warnings). Its timestamps have been corrected.
report-peer-clock-skew =
    According to clock drift warnings, the clock on { $who } was { $offset } { $ahead ->
        [true] ahead of
       *[false] behind
    } the time in these logs. Check time synchronization on all hosts.
report-time-zone =
    { $who } appears to use a time zone that is { $offset } { $ahead ->
        [true] ahead of
       *[false] behind
    } its peers. Conclave has corrected the timestamps, which otherwise agree.
report-clock-stepped-back = The clock on { $who } jumped back by { $offset }. Later timestamps from that member have been corrected.
report-clock-stepped-forward = The clock on { $who } appears to have jumped forward by { $offset } while the other clocks did not. That member's timestamps have been corrected.
report-duplicate-name = The logs { $first } and { $second } both claim to be from { $name }. Check whether two members share a name or ID.
report-by-elimination =
    { $names } { $count ->
        [one] is named after its log, in which Conclave found no member name
       *[other] are named after their logs, in which Conclave found no member names
    }.
report-named-after-file =
    { $count ->
        [one] The name { $names } is a guess, taken from a file
       *[other] The names { $names } are guesses, taken from files
    } with no usable lines.
report-ambiguous-leader = The leader shown as { $names } couldn't be identified. One log mixes lines from several members without naming them.
report-excerpt = Lines may be missing, and Conclave doesn't recognize every message.
report-assumed-timeout = The logs don't state the timeout, so the estimated times assume a typical value.
report-request-more = To identify the leader, add the logs of all members from their last election until a minute after these lines.
report-request-previous = If there was a previous { $role }, add its log for the preceding minute to see why it was replaced.
report-attribution =
    { $count ->
        [one] The report assumes that one member wrote all of these lines.
       *[other] Lines that don't name their writer were attributed by their position in the file.
    } For several members, provide a separate file for each.
report-skipped-changes =
    Conclave skipped { $count ->
        [one] a line that may show a change of leader, because it can't tell which member wrote that line.
       *[other] some lines that may show a change of leader, because it can't tell which member wrote them.
    }
report-absent-members =
    No { $count ->
        [one] log was
       *[other] logs were
    } identified for { $names }.
report-anonymous-logs =
    { $names } { $count ->
        [one] doesn't identify itself in its log
       *[other] don't identify themselves in their logs
    }, so a member may be listed under two names.
report-limits-process-exit = Conclave can't tell why a process exited or stalled. Check the system log on its host.
report-limits-kafka = Conclave can't tell exactly when a ZooKeeper session expired or why a broker exited.
report-limits-patroni = Conclave can't tell exactly when a lock expired.
report-limits-kubernetes = Conclave can't tell exactly when a lease expired or why a client exited.
report-limits-trace = This report covers only the events recorded in the trace.
report-limits-no-terms = It found no { $terms } in these logs.

## Logs that can't be analyzed

logs-error-unrecognized = No lines match a supported log format. Conclave reads traces, as well as logs from etcd, ZooKeeper, hashicorp/raft (Consul, Nomad, Vault), Redis Sentinel, Redis Cluster, NATS JetStream, Kafka, Patroni and Kubernetes leases.
logs-error-unsupported = These look like { $system } logs. Conclave doesn't support { $system }.
logs-error-no-timestamps = These look like { $system } logs, but none of the lines has a timestamp. Conclave needs the times to tell causes from effects. Copy the whole lines, or run kubectl logs or docker logs with --timestamps.
logs-error-no-leadership = These look like { $system } logs, but Conclave found no line about the cluster's leader. Add the logs of all members from their last election onward.
logs-error-no-meta-leader = These look like NATS JetStream logs, but Conclave follows the meta leader and found no line about it. Each stream and consumer has its own Raft group, so lines such as "new stream leader" and "new consumer leader" don't count. Include the lines that contain "metadata leader", from all servers if possible.
logs-error-no-usable-files = None of the files could be analyzed.
logs-error-invalid-trace = The trace has no valid leadership events.
logs-error-unknown-group = These logs have no group named "{ $group }". Choose one of these: { $groups }.
logs-error-read = Can't read { $file }: { $error }
logs-error-scratch = Can't write a temporary file to unpack { $file }: { $error }
logs-error-unpacked-too-large = Unpacking { $file } exceeds the limit of { $megabytes } MB for all decompressed and converted input. Extract the logs and select only those that cover the incident.
logs-error-too-many-lines = With { $file }, the input exceeds the limit of { $millions } million lines. Select only the part that covers the incident.
logs-error-too-many-files = The input exceeds the limit of { $thousands },000 files. Select only the logs of one cluster.

## Notes on the input. $reason is one of the messages that start with logs-unused.

logs-note-groups =
    This report covers { $group }. The logs also cover { $kind ->
        [one-lease] the lease { $others }
        [leases] the leases { $others }
        [one-master] the master { $others }
        [masters] the masters { $others }
       *[other] { $others }
    }.
logs-note-group =
    { $group } ({ $events ->
        [one] 1 event
       *[other] { $events } events
    })
logs-note-group-warnings = { $group } (warnings only)
logs-note-unused = Not used: { $files }. { $reason }
logs-note-long-lines =
    { $count ->
        [one] Line { $line } of { $file } exceeds the limit of { $megabytes } MB, so only its start was read.
       *[other] { $count } lines of { $file }, starting with line { $line }, exceed the limit of { $megabytes } MB, so only the start of each was read.
    }
logs-note-damaged = { $file } is truncated or corrupt, so part of its contents may be missing.
logs-note-invalid-value = Line { $line } of { $file } was skipped: "{ $field }" must be { $expected }, but is { $value }.
logs-note-missing-value = Line { $line } of { $file } was skipped: "{ $field }" is missing.
logs-note-invalid-json = Line { $line } of { $file } was skipped: it isn't a valid JSON object.
logs-note-more-invalid =
    { $count ->
        [one] 1 more invalid line was skipped.
       *[other] { $count } more invalid lines were skipped.
    }
logs-expected-time = a number of microseconds that isn't negative
logs-expected-integer = a whole number that isn't negative
logs-expected-name = a number or a name
logs-expected-kind = an event kind such as became or crashed
logs-expected-role = leader, candidate or follower
logs-expected-flag = true or false
logs-expected-text = a string
logs-expected-entry = a list such as [index, term, value]
logs-unused-empty = The file is empty.
logs-unused-unrecognized = No line matches a supported log format.
logs-unused-no-timestamps = No line has a timestamp.
logs-unused-other-system = The lines come from another system ({ $system }).
logs-unused-other-group = The lines belong to another group.
logs-unused-unknown-group = The lines don't show which group they belong to.
logs-unused-not-text = This isn't text. If it is a log, save it with UTF-8 encoding.
logs-unused-compression = The { $format } format isn't supported. Unpack the file first, for example with "{ $command }".
logs-unused-zip-method = The ZIP archive uses encryption or a compression method other than Deflate. Extract it first.
logs-unused-damaged = The archive is truncated or corrupt.
logs-unused-nested = Archives can be nested at most { $levels } levels deep. Extract the file first.
logs-unused-large-document = A JSON export that is a single document is limited to { $megabytes } MB. Export it as JSON Lines or CSV instead.
logs-unused-link = Links are followed only if they point to a file outside an archive.
logs-unused-special = This isn't a regular file.
logs-unused-unreadable = The file can't be read: { $error }.

## Status next to a member

logs-member-unnamed = unnamed
logs-status-unknown = state unknown
logs-status-running = running
logs-status-candidate = candidate
logs-status-down = down
logs-status-down-inferred = down (inferred)
logs-status-paused = paused
logs-status-unreachable = unreachable
logs-status-role-unknown = role unknown
logs-status-no-leader = no leader
logs-status-follows = following { $leader }
logs-status-monitors = monitoring { $leader }
logs-status-followers =
    { $count ->
        [0] no known followers
        [one] 1 follower
       *[other] { $count } followers
    }

## Headlines

logs-headline-leader = { $who } is the { $role }
logs-headline-leader-in-term = { $who } is { $role } in { $term } { $number }
# For systems that normally have several leaders, such as the masters of a Redis Cluster.
logs-headline-leaders =
    { $count } { $role ->
        [primary] primaries
       *[other] { $role }s
    }: { $names }
logs-headline-overlapping-leaders =
    { $count } { $role ->
        [primary] primaries
       *[other] { $role }s
    } at once: { $names }
logs-headline-leader-paused = Leader { $who } is paused
logs-headline-leader-unreachable = Leader { $who } is unreachable
logs-headline-no-leader = There is no { $role }
logs-headline-no-known-leader = These logs show no { $role } at this point
logs-headline-next-leader = { $who } becomes { $role } at { $at }.
logs-headline-leader-unknown = These logs don't name a { $role } up to this point

## Events. $in_term is empty or reads like " in term 3".

logs-event-inferred = {" "}(inferred)
logs-event-starts = { $who } starts
logs-event-down = { $who } goes down
logs-event-unresponsive = { $who } stops responding
logs-event-unreachable = { $who } becomes unreachable
logs-event-paused = { $who } is paused
logs-event-already-leader = { $who } is already { $role }{ $in_term }
logs-event-role-unknown = The logs don't show whether { $who } is still { $role }
logs-event-becomes-leader = { $who } becomes { $role }{ $in_term }
logs-event-follows = { $who } follows { $leader }{ $in_term }
logs-event-becomes-follower = { $who } becomes a follower{ $in_term }
logs-event-steps-down = { $who } steps down
logs-event-no-longer-leader = { $who } is no longer known to be { $role }
logs-event-pre-vote = { $who } starts a PreVote round{ $in_term }
logs-event-election = { $who } starts an election{ $in_term }
logs-event-votes = { $who } votes for { $peer }{ $in_term }
logs-event-votes-self = { $who } votes for itself{ $in_term }
logs-event-pre-votes = { $who } grants a PreVote to { $peer }{ $in_term }
logs-event-pre-votes-self = { $who } counts its own PreVote{ $in_term }
logs-event-denies-vote = { $who } declines to vote for { $peer }
logs-event-sees-leader = { $who } recognizes { $peer } as { $role }
logs-event-loses-named-leader = { $who } loses its leader, { $peer }
logs-event-loses-leader = { $who } loses its leader
logs-event-loses-peer = { $who } can't reach { $peer }
logs-event-finds-peer = { $who } connects to { $peer }
logs-event-commits = { $who } commits entry { $index }{ $in_term }
logs-event-transfer-to = { $who } starts a leadership transfer to { $peer }
logs-event-transfer = { $who } starts a leadership transfer
logs-event-shutdown = { $who } receives a shutdown request
logs-event-fatal-error = { $who } encounters a fatal error
logs-event-joins = { $who } becomes a voting member
logs-event-joins-learner = { $who } joins as a non-voting member
logs-event-leaves = { $who } leaves the cluster
logs-event-store-fails = { $who } gets no response from the lock service
# Joins an event and one of the reasons below.
logs-event-because = { $event } because { $reason }
logs-reason-quorum-lost = it lost quorum
logs-reason-higher-term = it saw a higher term
logs-reason-renewal-failed = it couldn't renew its lease
logs-reason-shutdown = it is shutting down
logs-reason-has-leader = it already has a leader
logs-reason-voted-or-ahead = it has already voted or has a more up-to-date log
logs-reason-disk-full = its disk is full

## Safety properties

logs-safety-scope = These properties are checked only against events in the logs.
logs-safety-at = at { $time }
logs-safety-one-leader = Election Safety (at most one leader per { $term })
logs-safety-one-vote = Each member votes at most once per { $term }
logs-safety-one-entry = State Machine Safety (all members commit the same entry at each index)
logs-safety-two-leaders = { $names } each became leader in { $term } { $number }
logs-safety-double-vote = { $who } voted for { $candidates } in { $term } { $number }
logs-safety-conflicting-commits = { $names } committed different entries at index { $index }
logs-safety-entry-term = { $who } (entry from { $term } { $number })

## Loading logs

logs-page-title = Incident analysis | Conclave
logs-heading = What happened to your cluster?
logs-intro = Drop log files, a folder or an archive here, or paste a few lines from one member. You'll get a timeline of leaders and votes, the likely cause and what to check next.
logs-privacy = Your logs are analyzed in this browser and never uploaded.
logs-open-files = Open log files
logs-open-folder = Open a folder
logs-show-example = Show an example
logs-example-failed = Couldn't load the example. Check your connection and try again.
logs-paste = Or paste log lines here
logs-analyze = Analyze
logs-drop = Drop log files or folders here
logs-reading = Reading { $input }
logs-files-and-size =
    { $files ->
        [one] { $size }
       *[other] { $files } files, { $size }
    }
logs-error-parser-stopped = The log parser stopped unexpectedly. Try fewer or smaller files.
logs-error-browser-read = The browser couldn't read “{ $name }”. If it is a folder, open it on the Incident analysis page.
logs-error-empty-folder = The folder contains no files.
logs-supported = Supported logs
# Each of the following is shown after the name of the system.
logs-supported-etcd = 2.0 to 3.6, in JSON or plain-text format
logs-supported-zookeeper = 3.4 to 3.9
logs-supported-hashicorp = and other systems built on hashicorp/raft
logs-supported-redis = Sentinel or Cluster
logs-supported-kafka = controller elections in KRaft or ZooKeeper mode (not tested on a live cluster)
logs-supported-kubernetes = leader election leases in controllers and the Python client
logs-supported-patroni = including its PostgreSQL logs
logs-supported-nats = meta group leader elections
logs-supported-custom-name = Your own program
logs-supported-custom = if it writes the documented trace format
logs-supported-formats = Conclave accepts JSON logs, Kibana and Datadog exports, and output from docker compose, kubectl and journalctl. It handles color codes, gzip compression, mixed time zones, out-of-order lines and unrelated lines.

## Viewing the analysis

logs-cluster =
    { $system }, { $members ->
        [one] 1 known member
       *[other] { $members } known members
    }, { $from } to { $until }{ $on_date }
logs-election-count =
    { $elections ->
        [one] 1 completed election
       *[other] { $elections } completed elections
    }
logs-totals = { $elections }; an estimated { $leaderless } without a leader
logs-add = Add more logs
logs-add-intro = Open or paste more logs, such as those of another member. Conclave analyzes them together with the logs in your current report.
logs-add-cancel = Back to the report
logs-open-other = Open other logs
logs-reopen-previous = Reopen previous report
logs-report-not-saved = Your browser couldn't store this report, so it will be lost if you reload or leave this page. To keep it, use Export trace.
logs-text-not-saved = Your browser couldn't store the pasted text, so it will be lost if you reload or leave this page.
logs-not-offline = This offline file doesn't include log analysis. Open the logs in the full web app.
logs-stage = Cluster state at the selected time
logs-legend-overlap = more than one leader
logs-legend-last-known = Each row shows the last known state.
logs-selected-time = Selected time
logs-zoom-in = Zoom in
logs-zoom-out = Zoom out
logs-cited-pasted =
    { $count ->
        [one] Line { $numbers }
       *[other] Lines { $numbers }
    }
logs-cited-file =
    { $file }, { $count ->
        [one] line { $numbers }
       *[other] lines { $numbers }
    }
logs-diagnosis-heading = Diagnosis
logs-nearby-warnings = Nearby warnings, which may be unrelated
logs-checks-heading = What to check
logs-simulate-cause = Simulate a similar incident
logs-simulate-cause-hint = Opens a generic example with the same effect on leadership in a new tab. Its nodes, timing and exact fault don't come from your logs.
logs-group = Report on
logs-group-option =
    { $name } ({ $count ->
        [one] 1 event
       *[other] { $count } events
    })
logs-group-hint = These logs cover several groups, each with its own leader.
logs-group-reopen = These logs cover several groups. To choose another, open the logs again on this page.
logs-why = Why?
logs-why-unknown = The logs don't show what caused this event.
logs-why-method = Causes are inferred from the order of events in the logs. Select a step to jump to it.
logs-filter-members = Members
logs-filter-votes = Votes
logs-filter-routine = Connections and other routine events
logs-events-all =
    { $count ->
        [one] 1 event. Select it to jump to that time.
       *[other] { $count } events in chronological order. Select one to jump to that time.
    }
logs-events-nearby = { $count } events in chronological order. Only those near the selected time are shown.
logs-all-lines-recognized = All lines are in a known format. The report uses only the messages that Conclave can relate to leadership.
logs-skipped-lines =
    Skipped { $count ->
        [one] 1 unrecognized line
       *[other] { $count } unrecognized lines
    }:
logs-and-more = and { $count } more
logs-members-shown = Only the first { $count } members are shown.

## Exporting

logs-copy-report = Copy report
logs-export-svg = Export SVG
logs-export-png = Export PNG
logs-export-animation = Export animated SVG
logs-export-sequence = Export sequence diagram
logs-copy-mermaid = Copy as Mermaid
logs-export-hint = Add a figure to your report. Still images show the selected time; animations and sequence diagrams cover the visible part of the timeline.
logs-time-range = { $from } to { $until }
logs-image-credit = Generated by Conclave from logs: { $cluster }
logs-export-trace = Export trace
logs-export-trace-hint = You can reopen the trace here or embed it in your own page.
logs-simulate = Continue in the simulator
logs-simulate-hint = Opens an editable scenario with the members, initial leader and faults from your logs. Idle periods are shortened.

## Simulating the incident with other settings

what-if-title = What if?
what-if-intro = After the first fault, the cluster spent { $duration } without a leader. The simulator can replay the same faults, changing one setting at a time.
what-if-start = Simulate 1,000 runs
what-if-observed = In your logs
what-if-actual-settings = With your settings
# Used when the logs don't reveal the settings.
what-if-typical-settings = With typical settings
what-if-with-pre-vote = With PreVote
what-if-without-pre-vote = Without PreVote
what-if-half-timeouts = With timeouts halved
what-if-members = With { $count } members
what-if-same = about the same
what-if-shorter = { $duration } shorter
what-if-longer = { $duration } longer
what-if-range = 95% of runs: { $low } to { $high }
what-if-baseline =
    With no changes, 95% of runs spend { $low } to { $high } without a leader. { $matches_logs ->
        [true] The leaderless period in your logs falls within that range.
       *[false] The leaderless period in your logs falls outside that range. Either your settings differ or the incident involved something that isn't simulated.
    }
what-if-limits = The simulation doesn't model your machines, disks or clients.
what-if-pause-assumed = {" "}Unresponsive members are simulated as paused, because the logs can't distinguish a pause from a partition.
