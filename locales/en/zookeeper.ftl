### The ZooKeeper leader election recipe. "Leader" is the elected client, and "ensemble leader" is the leading ZooKeeper server.

## Rules

rule-k1 = A client joins the election by creating an ephemeral sequential znode. If the reply is lost, the client looks for that znode before creating another.
rule-k1-source = ZooKeeper recipes, leader election
rule-k2 = Each client lists the znodes and sorts them by sequence number. The owner of the lowest-numbered znode is the leader.
rule-k2-source = ZooKeeper recipes, leader election
rule-k3 = Each waiting client watches only the znode just before its own. If that znode is already gone, the client lists the znodes again.
rule-k3-source = ZooKeeper recipes, leader election
rule-k4 = When the watched znode is deleted, the client lists the znodes again, because the deleted znode's owner may not have been the leader.
rule-k4-source = ZooKeeper recipes, leader election
rule-k5 = A client that discovers that its znode is gone steps down and rejoins the queue.
rule-k5-source = ZooKeeper recipes, leader election
rule-k6 = A disconnected client cannot know whether its session is still alive. The client steps down, then checks its znode once it has reconnected.
rule-k6-source = Curator, LeaderLatch
rule-k7 = To resign, a client deletes its znode, retrying until the deletion is confirmed.
rule-k7-source = ZooKeeper recipes, leader election
rule-k8 = Only the ensemble can declare a session expired. The ensemble then deletes the session's ephemeral znodes.
rule-k8-source = ZooKeeper, SessionTrackerImpl
rule-k9 = A watch fires only once, and the client receives the event before it sees the new state.
rule-k9-source = ZooKeeper, watches
rule-k10 = A client can connect only to a server whose last zxid is at least as high as the last zxid that the client saw.
rule-k10-source = ZooKeeper, ZooKeeperServer

## Overview

# Rule numbers that the "Why?" panel cites. Do not translate.
zookeeper-rule_on-winning = K-2
zookeeper-rule_on-staying = K-6
zookeeper-rule_on-running = K-3
# The name of this algorithm's counterpart to a term, and the preposition before it: "with token 3".
zookeeper-term = token
zookeeper-term-held = with
zookeeper-algorithm-only_a_pause = A paused leader can't step down. What happens to its next write?
zookeeper-algorithm-assumes = The three-server ZooKeeper ensemble is also simulated. Its internal leader election is modeled as an outage of configurable length.
zookeeper-headline-waits = The client with the lowest-numbered znode becomes leader.
zookeeper-headline-before = Each client creates an ephemeral sequential znode. The client with the lowest sequence number becomes leader.
zookeeper-action-timeout_now = made { $who } close its session

## Client requests

zookeeper-message-connect = connect request
zookeeper-message-connect-sent = { $from } asks { $to } to open or resume a session.
zookeeper-message-connect-delivered = { $to } receives a connect request from { $from }.
zookeeper-message-ping = ping
zookeeper-message-ping-sent = { $from } sends a ping to keep its session alive.
zookeeper-message-ping-delivered = { $to } receives a ping from { $from }.
zookeeper-message-create = create request
zookeeper-message-create-sent = { $from } sends a create request for an ephemeral sequential znode.
zookeeper-message-create-delivered = { $to } receives a create request from { $from }.
zookeeper-message-get_children = getChildren request
zookeeper-message-get_children-sent = { $from } calls getChildren to list the znodes in the queue.
zookeeper-message-get_children-delivered = { $to } receives a getChildren request from { $from }.
zookeeper-message-watch = exists request
zookeeper-message-watch-sent = { $from } calls exists to set a watch on znode { $sequence }.
zookeeper-message-watch-delivered = { $to } receives { $from }'s request to watch znode { $sequence }.
zookeeper-message-delete = delete request
zookeeper-message-delete-sent = { $from } sends a request to delete its own znode (number { $sequence }).
zookeeper-message-delete-delivered = { $to } receives { $from }'s request to delete znode { $sequence }.
zookeeper-message-close_session = closeSession request
zookeeper-message-close_session-sent = { $from } asks to close its session.
zookeeper-message-close_session-delivered = { $to } receives { $from }'s request to close its session.
zookeeper-message-bye = client disconnect
zookeeper-message-bye-sent = { $from } closes its connection to { $to }.
zookeeper-message-bye-delivered = { $to } detects that { $from } has closed the connection.
zookeeper-message-sync = sync request
zookeeper-message-sync-sent = { $from } calls sync so that its next read includes all earlier changes.
zookeeper-message-sync-delivered = { $to } receives a sync request from { $from }.

## Server replies

zookeeper-message-synced = sync reply
zookeeper-message-synced-sent = { $from } confirms that it has applied all earlier changes.
zookeeper-message-synced-delivered = { $to } learns that { $from } has caught up and can serve up-to-date reads.
zookeeper-message-connected = connect reply
zookeeper-message-connected-sent = { $from } accepts { $to }'s connection for session { $session }.
zookeeper-message-connected-delivered = { $to } is now connected and is using session { $session }.
zookeeper-message-expired = session expiry notice
zookeeper-message-expired-sent = { $from } notifies { $to } that the client's session has expired.
zookeeper-message-expired-delivered = { $to } learns that its session has expired.
zookeeper-message-refused = connection refusal
zookeeper-message-refused-sent = { $from } refuses { $to }'s connection.
zookeeper-message-refused-delivered = { $to }'s connection is refused, so it must try another server.
zookeeper-message-created = create reply
zookeeper-message-created-sent = { $from } tells { $to } that the new znode has sequence number { $sequence }.
zookeeper-message-created-delivered = { $to } learns that its znode was created with sequence number { $sequence } at zxid { $zxid }.
zookeeper-message-children = getChildren reply
zookeeper-message-children-sent =
    { $count ->
        [one] { $from } sends { $to } a list of { $count } znode.
       *[other] { $from } sends { $to } a list of { $count } znodes.
    }
zookeeper-message-children-delivered =
    { $count ->
        [one] { $to } sees { $count } znode in the queue.
       *[other] { $to } sees { $count } znodes in the queue.
    }
zookeeper-message-watching = exists reply
zookeeper-message-watching-sent = { $from } replies to { $to }'s request to watch znode { $sequence }.
zookeeper-message-watching-delivered = { $to } learns whether znode { $sequence } still exists.
zookeeper-message-deleted = delete reply
zookeeper-message-deleted-sent = { $from } confirms to { $to } that znode { $sequence } was deleted.
zookeeper-message-deleted-delivered = { $to } receives confirmation that znode { $sequence } was deleted.
zookeeper-message-event = watch event
zookeeper-message-event-sent = { $from } notifies { $to } that znode { $sequence } was deleted.
zookeeper-message-event-delivered = { $to } receives a NodeDeleted event for znode { $sequence }.
zookeeper-message-pong = ping reply
zookeeper-message-pong-sent = { $from } replies to { $to }'s ping.
zookeeper-message-pong-delivered = { $to } receives a reply to its ping.
zookeeper-message-closed = server disconnect
zookeeper-message-closed-sent = { $from } closes { $to }'s connection.
zookeeper-message-closed-delivered = { $to } detects that { $from } has closed the connection.

## Messages between servers

zookeeper-message-join = leader query
zookeeper-message-join-sent = { $from } asks whether { $to } is the ensemble leader.
zookeeper-message-join-delivered = { $to } receives a leader query from { $from }.
zookeeper-message-idle = no-leader reply
zookeeper-message-idle-sent = { $from } replies that it doesn't know of an ensemble leader either.
zookeeper-message-idle-delivered = { $to } learns that { $from } doesn't know of an ensemble leader either.
zookeeper-message-claim = epoch proposal
zookeeper-message-claim-sent = { $from } proposes itself as ensemble leader for epoch { $epoch }.
zookeeper-message-claim-delivered = { $to } receives { $from }'s proposal for epoch { $epoch }.
zookeeper-message-grant = epoch acknowledgment
zookeeper-message-grant-sent = { $from } accepts { $to }'s proposal for epoch { $epoch }.
zookeeper-message-grant-delivered = { $to } learns that { $from } has accepted epoch { $epoch }.
zookeeper-message-install = snapshot
zookeeper-message-install-sent = { $from } sends a snapshot of its state to { $to }.
zookeeper-message-install-delivered = { $to } receives a snapshot from { $from }.
zookeeper-message-propose = PROPOSAL
zookeeper-message-propose-sent = { $from } sends a PROPOSAL for zxid { $zxid } to { $to }.
zookeeper-message-propose-delivered = { $to } receives the PROPOSAL for zxid { $zxid }.
zookeeper-message-logged = ACK
zookeeper-message-logged-sent = { $from } sends an ACK after writing zxid { $zxid } to disk.
zookeeper-message-logged-delivered = { $to } receives { $from }'s ACK for zxid { $zxid }.
zookeeper-message-commit = COMMIT
zookeeper-message-commit-sent = { $from } sends a COMMIT for zxid { $zxid } to { $to }.
zookeeper-message-commit-delivered = { $to } learns that zxid { $zxid } is committed.
zookeeper-message-beat = PING
zookeeper-message-beat-sent = Ensemble leader { $from } sends a PING to { $to }.
zookeeper-message-beat-delivered = { $to } receives a PING from the ensemble leader.
zookeeper-message-beat_reply = PING reply
zookeeper-message-beat_reply-sent = { $from } reports its active sessions to { $to }.
zookeeper-message-beat_reply-delivered = { $to } learns which sessions are active on { $from }.
zookeeper-message-submit = forwarded request
zookeeper-message-submit-sent = { $from } forwards a client request to { $to }.
zookeeper-message-submit-delivered = { $to } receives a client request forwarded by { $from }.
zookeeper-message-validate = REVALIDATE request
zookeeper-message-validate-sent = { $from } asks { $to } whether session { $session } is still valid.
zookeeper-message-validate-delivered = { $to } receives a request to revalidate session { $session }.
zookeeper-message-validated = REVALIDATE reply
zookeeper-message-validated-sent = { $from } tells { $to } whether session { $session } is still valid.
zookeeper-message-validated-delivered = { $to } learns whether session { $session } is still valid.

## Timers

zookeeper-timer-ping = ping timer
zookeeper-timer-ping-fired = { $at } has been idle for a third of its session timeout, so a ping is due.
zookeeper-timer-read = read timeout
zookeeper-timer-read-fired = { $at } has not heard from its server for two-thirds of its session timeout.
zookeeper-timer-connect = connect timer
zookeeper-timer-connect-fired = { $at } tries to connect to the next server.
zookeeper-timer-beat = half-tick timer
zookeeper-timer-beat-fired = It is time for ensemble leader { $at } to ping its followers.
zookeeper-timer-expire = tick timer
zookeeper-timer-expire-fired = { $at } checks for expired sessions.
zookeeper-timer-silence = syncLimit timeout
zookeeper-timer-silence-fired = { $at } times out waiting to hear from the ensemble leader.
zookeeper-timer-takeover = failover timer
zookeeper-timer-takeover-fired = The configured ensemble failover time has elapsed on { $at }.
zookeeper-timer-give_up = client-side session timeout
zookeeper-timer-give_up-fired = { $at } has been disconnected for so long that it assumes its session has expired.

## Roles

zookeeper-step_down-no_connection = it lost its connection to ZooKeeper
zookeeper-step_down-session_ended = its session had ended, and ZooKeeper had closed the connection
zookeeper-step_down-session_over = it considered its session expired
zookeeper-event-booted_again = { $at } restarts.
zookeeper-title-leader = leader
zookeeper-title-waiting = waiting
zookeeper-title-entering = joining
zookeeper-title-disconnected = disconnected
zookeeper-title-without_session = sessionless
zookeeper-title-resigned = resigned
zookeeper-title-server_leading = ensemble leader
zookeeper-title-server_following = ensemble follower
zookeeper-title-server_claiming = taking over
zookeeper-title-server_out = not serving
zookeeper-value-server_leading = ensemble leader
zookeeper-value-server_following = ensemble follower
zookeeper-value-server_claiming = taking over
zookeeper-value-server_out = not serving

## Events

zookeeper-report-session_opened = { $at } opens session { $n0 }.
zookeeper-report-reconnected = { $at } reconnects and resumes session { $n0 }.
zookeeper-report-disconnected = { $at } loses its connection and cannot tell whether its session is still alive.
zookeeper-report-lost_session = { $at } learns that its session (ID { $n0 }) has expired.
zookeeper-report-gave_up_session = { $at } abandons session { $n0 } on the assumption that it has expired.
zookeeper-report-session_expired = { $at } marks session { $n0 } as expired.
zookeeper-report-service_established = { $at } becomes ensemble leader in epoch { $n0 }.
zookeeper-report-service_lost = { $at } stops serving clients because it is not in contact with an ensemble leader.
zookeeper-report-entered = { $at } joins the queue with znode { $n0 }.
zookeeper-report-found_own = { $at } finds its znode. The create request succeeded, and only the reply was lost.
zookeeper-report-watch_fired = { $at }'s watch fires because znode { $n0 } was deleted.
zookeeper-report-leads = { $at } holds the first znode, whose zxid { $n0 } is its fencing token.
zookeeper-report-leads_no_more = { $at } is no longer the leader.
zookeeper-report-resigned = { $at } has left the queue.

## Reasons
## Clauses without a final period that are embedded in other sentences. "It" is the node that acted.

zookeeper-reason-connection_closed_before = the message belongs to a closed connection
zookeeper-reason-not_serving = the server is not currently serving clients
zookeeper-reason-behind_the_client = the client has seen a newer zxid than this server has
zookeeper-reason-not_asked_for = it was not expecting this message
zookeeper-reason-waits_for_another = it is watching a different znode
zookeeper-reason-own_znode_gone = its znode has been deleted
zookeeper-reason-znode_of_another_session = its znode belongs to an earlier session
zookeeper-reason-not_the_lowest = its znode does not have the lowest sequence number
zookeeper-reason-no_connection = it is disconnected
zookeeper-reason-session_over = its session has expired
zookeeper-reason-session_moved = the session has moved to another connection
zookeeper-reason-has_resigned = it has left the queue
zookeeper-reason-has_no_znode = it has no znode
zookeeper-reason-ordered_to = it was told to step down
zookeeper-reason-keeps_no_values = data is kept in the store, not on the ZooKeeper clients
zookeeper-reason-the_queue_decides = the order of the znodes determines the next leader
zookeeper-reason-nothing_to_do = there is nothing to do
zookeeper-reason-newer_epoch = another server has accepted a newer epoch
zookeeper-reason-not_the_leading_server = that server is not the ensemble leader
zookeeper-reason-has_a_leading_server = it already knows of an ensemble leader
zookeeper-reason-promised_a_newer_epoch = it has already accepted a newer epoch
zookeeper-reason-claimant_is_behind = the other server has older state
zookeeper-reason-claims_nothing = it is not trying to become ensemble leader
zookeeper-reason-of_another_claim = the message belongs to a different epoch
zookeeper-reason-gap_in_proposals = it missed an earlier proposal
zookeeper-reason-too_few_followers_in_sync = it no longer has a quorum of followers
zookeeper-reason-leading_server_gone = it lost its connection to the ensemble leader
zookeeper-reason-leading_server_silent = the ensemble leader is not responding

## Node state

zookeeper-value-no_session = no session
zookeeper-value-connected = connected
zookeeper-value-disconnected = disconnected
zookeeper-value-waits = waiting
zookeeper-row-session_state = Session
zookeeper-row-session = Session ID
zookeeper-row-session_ms = Session timeout (ms)
zookeeper-row-server = Server
zookeeper-row-znode = Znode
zookeeper-row-czxid = Creation zxid (czxid)
zookeeper-row-watches = Watches
zookeeper-row-leader = Last known leader
zookeeper-row-zxid = Last zxid seen
zookeeper-row-part = Role
zookeeper-row-leading_server = Ensemble leader
zookeeper-row-connections = Connected clients
zookeeper-row-sessions = Sessions
zookeeper-row-znodes = Queue (sequence numbers)
zookeeper-row-queue = Queue (owners)
zookeeper-row-epoch = Epoch

## Safety properties

zookeeper-property-servers_agree = All servers go through the same states
zookeeper-headline-servers_agree = The servers diverged
zookeeper-property-servers_agree-violated = After zxid { $n0 }, { $a }'s state differed from another server's.
zookeeper-property-turns_in_order = Each new leader has a higher token
zookeeper-headline-turns_in_order = The token didn't increase
zookeeper-property-turns_in_order-violated = { $a } reached the front of the queue with token { $n0 }, but an earlier leader had token { $n1 }.
zookeeper-property-lowest_leads = A new leader has the lowest-numbered znode
zookeeper-headline-lowest_leads = A client led out of turn
zookeeper-property-lowest_leads-violated = { $a } became leader with znode { $n0 } even though { $b } had znode { $n1 }.
zookeeper-property-leads_by_its_own_session = The leader's session owns its znode
zookeeper-headline-leads_by_its_own_session = A client led with another session's znode
zookeeper-property-leads_by_its_own_session-violated = { $a } became leader with a znode that does not belong to its current session (ID { $n0 }).
zookeeper-property-one_znode_per_session = No orphaned znodes
zookeeper-headline-one_znode_per_session = A znode was orphaned
zookeeper-property-one_znode_per_session-violated = Session { $n0 } has two znodes, and its client knows about only one of them.
zookeeper-property-watches_fire = No client waits on a deleted znode
zookeeper-headline-watches_fire = A client waited on a deleted znode
zookeeper-property-watches_fire-violated = { $a } has spent { $n0 } ms waiting on a znode that no longer exists.
zookeeper-property-one_believes_it_leads = Only one client acts as leader
zookeeper-property-one_believes_it_leads-violated = A paused or isolated client may not know yet that it has been replaced.

## Settings

zookeeper-setting-session_timeout = Session timeout
zookeeper-setting-session_timeout-hint = The timeout that clients request. The ensemble adjusts this value to fall between the minimum and maximum session timeouts.
zookeeper-setting-tick_time = Tick time
zookeeper-setting-tick_time-hint = The ensemble checks for expired sessions once per tick (tickTime).
zookeeper-setting-sync_limit = Sync limit (ticks)
zookeeper-setting-sync_limit-hint = How long a server waits to hear from another server before timing out (syncLimit).
zookeeper-setting-outage = Ensemble failover time
zookeeper-setting-outage-hint = How long the ensemble takes to replace its own leader.
zookeeper-setting-herd = Herd effect
zookeeper-setting-herd-hint = Every client watches the lowest-numbered znode, so all clients wake up when that znode is deleted.
zookeeper-setting-lead_until_lost = Lead until the session is lost
zookeeper-setting-lead_until_lost-hint = The leader keeps working while disconnected. This is risky, because its session may already have expired.
zookeeper-setting-requeue = Rejoin after resigning
zookeeper-setting-requeue-hint = A client that resigns goes to the back of the queue.
zookeeper-setting-give_up_alone = Client-side session expiry
zookeeper-setting-give_up_alone-hint = A disconnected client abandons its session once 4/3 of the session timeout has elapsed.
zookeeper-setting-min_session_timeout = Minimum session timeout
zookeeper-setting-min_session_timeout-hint = The shortest timeout that the ensemble grants. Set to 0 to use 2 ticks.
zookeeper-setting-max_session_timeout = Maximum session timeout
zookeeper-setting-max_session_timeout-hint = The longest timeout that the ensemble grants. Set to 0 to use 20 ticks.
zookeeper-preset-quick = Fast (demo)
zookeeper-preset-zookeeper = ZooKeeper's minimum timeout
zookeeper-preset-herd = Fast, with herd effect
zookeeper-preset-hbase = HBase master
zookeeper-preset-hdfs = HDFS NameNode
zookeeper-preset-curator = Curator LeaderLatch

## Rules that can be disabled
## "without" describes the behavior when the rule is disabled, and "for" describes what the rule ensures.

zookeeper-without-lead_on_event = A client becomes leader as soon as the znode it is watching is deleted.
zookeeper-for-lead_on_event = A client does not become leader just because another waiting client left the queue.
zookeeper-without-no_recheck = A client does not check whether the znode it wants to watch still exists.
zookeeper-for-no_recheck = A client never waits for a deletion that has already happened.
zookeeper-without-ignore_disconnect = A disconnected client keeps acting as leader.
zookeeper-for-ignore_disconnect = A leader whose session may have expired steps down before its successor takes over.
zookeeper-without-no_owner_test = A client does not check which session owns its znode.
zookeeper-for-no_owner_test = A client never becomes leader with a znode that belongs to an old session and is about to be deleted.
zookeeper-without-sort_by_name = Znodes are sorted by full name instead of by sequence number.
zookeeper-for-sort_by_name = The first client to join the queue becomes leader.
zookeeper-without-no_guid = If the reply to a create request is lost, the client creates another znode.
zookeeper-for-no_guid = A client never waits behind its own orphaned znode.
zookeeper-without-no_rearm = A client does not re-register its watch after reconnecting.
zookeeper-for-no_rearm = The next client in the queue learns that the leader is gone, even if that client was disconnected at the time.
zookeeper-without-suffix_token = The fencing token is the znode's sequence number, and the parent znode is recreated whenever it is empty.
zookeeper-for-suffix_token = Later leaders have higher tokens, even if the parent znode is recreated.
zookeeper-without-session_token = The fencing token is the session ID.
zookeeper-for-session_token = A later leader has a higher token, no matter how old its session is.
