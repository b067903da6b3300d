### Built-in scenarios. Keep titles under 60 characters and summaries under 160.

## Raft elections

scenario-raft-clean-failover-title = Leader crash and failover
scenario-raft-clean-failover-summary = The leader crashes and another node takes over. The cluster has no leader for about one election timeout.
scenario-raft-split-vote-title = Split votes with identical timeouts
scenario-raft-split-vote-summary = All nodes time out at the same moment, so each votes for itself. Randomized timeouts take effect after 3 s.
scenario-raft-disruptive-server-title = A disruptive server
scenario-raft-disruptive-server-summary = An isolated follower keeps starting elections, so its term grows. When it rejoins, its higher term forces the leader to step down. PreVote prevents this.
scenario-raft-deaf-follower-title = A follower that can send but not receive
scenario-raft-deaf-follower-summary = From 1 s to 6 s, N5 receives nothing, but its own messages get through. It keeps requesting votes, which drives up the term.
scenario-raft-half-deaf-leader-title = A leader that can send but not receive
scenario-raft-half-deaf-leader-summary = At 1 s, N1 stops receiving messages. N1 cannot commit any writes, but its heartbeats prevent an election. CheckQuorum would make N1 step down.
scenario-raft-stale-leader-title = A stale leader in the minority
scenario-raft-stale-leader-summary = N1 and N2 are partitioned from the others. Each side has a leader, but only the majority side can commit. The stale leader's write is discarded.
scenario-raft-log-check-title = The election restriction protects committed entries
scenario-raft-log-check-summary = N5 has a high term and requests votes first, but its log is behind. Nodes with more up-to-date logs refuse to vote for N5, and one of them wins.
scenario-raft-old-term-entry-title = Replicated on a majority but not committed
scenario-raft-old-term-entry-summary = N1 and N2 (a majority) hold an entry from term 1. N3, whose entry is newer, is elected and overwrites the old entry. Counting replicas is not enough.
scenario-raft-figure-7-title = Raft paper, Figure 7: who can win?
scenario-raft-figure-7-summary = Figure 7: which nodes can win term 8? Choose a candidate to see how the others vote.
scenario-raft-figure-8-title = Raft paper, Figure 8: (a) to (d), overwritten
scenario-raft-figure-8-summary = Figure 8: an entry from an earlier term reaches a majority, and is still overwritten. Press Play to go through panels (a) to (d).
scenario-raft-figure-8-first = Figure 8(a): S1 wins term 2. Its new entry reaches only S2.
scenario-raft-figure-8-second = Figure 8(b): S1 crashes. S5 wins term 3 and appends a different entry.
scenario-raft-figure-8-third = Figure 8(c): S5 crashes. S1 wins term 4. Its term 2 entry reaches a majority, but isn't committed.
scenario-raft-figure-8-fourth = Figure 8(d): S1 crashes. S5 wins term 5 and overwrites the term 2 entry. The 5 is the new leader's no-op entry, which the paper omits.
scenario-raft-figure-8-fifth = Figure 8(d): S1 restarts. The term 2 entry is overwritten in every log.
scenario-raft-figure-8-e-title = Raft paper, Figure 8: outcome (e), committed
scenario-raft-figure-8-e-summary = Figure 8: the leader also replicates an entry from its own term, which commits the earlier one. Press Play to go through panels (a), (b), (c) and (e).
scenario-raft-figure-8-e-first = Figure 8(a): S1 wins term 2. Its new entry reaches only S2.
scenario-raft-figure-8-e-second = Figure 8(b): S1 crashes. S5 wins term 3 and appends a different entry.
scenario-raft-figure-8-e-third = Figure 8(c): S5 crashes. S1 wins term 4. Its term 2 entry reaches a majority, but isn't committed.
scenario-raft-figure-8-e-fourth = Figure 8(e): S1's term 4 entry reaches a majority, which commits both entries.
scenario-raft-figure-8-e-fifth = Figure 8(e): S1 crashes, but S5 can't win: S2 and S3 have newer logs.
scenario-raft-remembered-vote-title = A vote survives a restart
scenario-raft-remembered-vote-summary = N2 votes for N1 in term 1, then crashes and restarts. When N3 requests a vote in the same term, N2 refuses because it saved its first vote to disk.
scenario-raft-stuck-candidate-title = A stuck candidate rejoins the cluster
scenario-raft-stuck-candidate-summary = Followers with a live leader ignore a rejoining candidate. However, the candidate answers a heartbeat with its higher term, which triggers a new election.
scenario-raft-transfer-title = Leadership transfer
scenario-raft-transfer-summary = N3's RequestVote is marked as a leadership transfer, so the followers don't ignore it as they normally would. They elect N3 almost immediately.
scenario-raft-even-cluster-title = Four nodes tolerate no more failures than three
scenario-raft-even-cluster-summary = A four-node cluster needs three nodes for a majority. In a 2–2 partition, neither side can elect a leader or commit. Two crashes also stall the cluster.

## Bully with a quorum

scenario-bully-one-is-enough-title = Split brain without a quorum
scenario-bully-one-is-enough-summary = N1 is isolated, gets no reply from a node with a higher ID and elects itself. Elasticsearch did the same when minimum_master_nodes was not set.
scenario-bully-two-are-needed-title = The same partition with a quorum of two
scenario-bully-two-are-needed-summary = With a quorum of two, the isolated N1 keeps retrying but never becomes coordinator. N3 remains coordinator throughout.

## Raft membership changes, reads and snapshots

scenario-raft-members-join-title = Growing from three servers to five
scenario-raft-members-join-summary = N4 and N5 join as learners, so commits do not wait for them to catch up. Once they become voters, the cluster tolerates two failures.
scenario-raft-members-replaced-title = Replacing a failed server
scenario-raft-members-replaced-summary = N3 fails permanently and N4 replaces it. Until the change commits, every decision needs a majority of both the old and the new configuration.
scenario-raft-two-majorities-title = Joint consensus needs both majorities
scenario-raft-two-majorities-summary = A partition interrupts a membership change. Neither side has a majority of both configurations, so N1 cannot commit and no new leader is elected.
scenario-raft-stale-read-title = A stale read without a quorum check
scenario-raft-stale-read-summary = N1 is in the minority and returns x=1 from local state, although x=2 has been committed. N1 can't answer a second read until it hears from a majority.
scenario-raft-slow-lease-title = A lease read with a slow clock
scenario-raft-slow-lease-summary = N1 may serve reads locally while its lease is valid. Its clock runs slow, so N1 still trusts the lease after N2 has become leader and written x=2.
scenario-raft-members-2015-title = The 2015 membership change bug
scenario-raft-members-2015-summary = N1 adds N5 while N2 removes N1, and an entry that N2 committed is overwritten. Select “Details” to see the cause, then replay with the 2015 fix enabled.
scenario-raft-members-lost-title = Forced recovery after losing three of five nodes
scenario-raft-members-lost-summary = The two survivors cannot commit until an operator forces a new configuration at 4 s. Later, the three lost nodes rejoin and outvote the survivors.
scenario-raft-empty-disks-title = Replacement hosts with empty disks take over
scenario-raft-empty-disks-summary = Three of five nodes come back as new machines with their old IDs. They form a majority with empty logs, and committed entries are lost.
scenario-raft-slow-snapshot-title = A slow snapshot triggers an election
scenario-raft-slow-snapshot-summary = N5 misses heartbeats while installing a snapshot, so it starts an election and the transfer restarts. At 10 s, a fix lets N5 keep handling heartbeats.

## Stale leaders and fencing

scenario-raft-paused-leader-title = A paused leader writes late
scenario-raft-paused-leader-summary = The leader pauses just before a write, and a new leader takes over and sells a seat. When the old leader resumes, its late write sells the same seat again.
scenario-raft-minority-writes-title = A leader in the minority keeps writing
scenario-raft-minority-writes-summary = N1 and N2 are partitioned from the others, which elect a new leader. Only the new leader can commit, but both leaders can reach the store.
scenario-raft-one-way-cut-title = A one-way partition and a higher term
scenario-raft-one-way-cut-summary = N1 can receive messages but not send them. It steps down when it receives a RequestVote with a higher term, so two leaders never write to the store at once.
scenario-raft-read-then-write-title = Reading before registering the fencing token
scenario-raft-read-then-write-summary = The old leader's write arrives just after the new leader reads, so the new leader writes based on stale data. A seat is sold twice despite fencing.
scenario-raft-late-but-legal-title = A late write that is still valid
scenario-raft-late-but-legal-summary = The old leader's write arrives before the store has seen the new token, so the store correctly accepts the write.
scenario-raft-store-forgets-title = A store that loses its token in a crash
scenario-raft-store-forgets-summary = The store keeps the highest token only in memory. It restarts while the old leader is paused. Later, it accepts that leader's stale write.
scenario-raft-store-too-strict-title = A store that rejects the current token
scenario-raft-store-too-strict-summary = The store accepts only strictly higher tokens. After the current leader registers its token, the store rejects that leader's first write.
scenario-raft-store-checks-first-title = A store with a non-atomic token check
scenario-raft-store-checks-first-summary = The store checks the token and applies the write in separate steps. The new leader's write arrives between the steps, so the stale write is applied last.
scenario-raft-clock-token-title = Using timestamps as fencing tokens
scenario-raft-clock-token-summary = Leaders use their local time as the token. The old leader's clock runs fast, so its token looks newer and the store rejects the current leader's writes.
scenario-paxos-paused-leader-title = A paused leader writes late
scenario-paxos-paused-leader-summary = A proposer with a higher ballot takes over while the leader is paused. The old leader resumes and sends its write. Each ballot is a (counter, node) pair.
scenario-paxos-minority-writes-title = A leader in the minority keeps writing
scenario-paxos-minority-writes-summary = The old leader cannot reach a majority of the acceptors, so it cannot get a value chosen. Both the old and the new leader still write to the store.
scenario-paxos-one-way-cut-title = A one-way partition and a higher ballot
scenario-paxos-one-way-cut-summary = The leader can receive messages but cannot send any. It steps down as soon as it receives a Prepare with a higher ballot.
scenario-paxos-read-then-write-title = Reading before registering the fencing token
scenario-paxos-read-then-write-summary = The old leader's write arrives just after the new leader reads, so the new leader writes based on stale data. A seat is sold twice despite fencing.
scenario-zab-paused-leader-title = A paused leader writes late
scenario-zab-paused-leader-summary = The leader of the previous epoch resumes in the middle of a write. The ensemble ignores the stale leader, but the external store does not.
scenario-zab-minority-writes-title = A leader in the minority writes until its next tick
scenario-zab-minority-writes-summary = After 10 s without hearing from N5, the others quickly elect a new leader. N5 checks its quorum only on its next full tick. Until then, both leaders write.
scenario-zab-one-way-cut-title = A one-way partition and closed connections
scenario-zab-one-way-cut-summary = N5 cannot send, so the others close their connections to it and elect a new leader. N5 reacts only on its next full tick. Until then, both leaders write.
scenario-zab-read-then-write-title = Reading before registering the fencing token
scenario-zab-read-then-write-summary = The old leader's write arrives just after the new leader reads, so the new leader writes based on stale data. A seat is sold twice despite fencing.
scenario-bully-two-coordinators-title = A 2–3 partition with two coordinators
scenario-bully-two-coordinators-summary = N2 is coordinator on one side and N5 on the other. The split brain lasts until the partition heals, and there is no token to show which write is stale.
scenario-bully-paused-coordinator-title = A paused coordinator writes late
scenario-bully-paused-coordinator-summary = The coordinator pauses and resumes only after the next-highest node has taken over. Without a fencing token, the store cannot tell which write is stale.
scenario-bully-one-way-cut-title = A one-way partition with two schedulers
scenario-bully-one-way-cut-summary = N5 cannot send, so N4 takes over. N5 receives every Election message, but its replies are lost. Meanwhile, N5 keeps running jobs.
scenario-bully-store-grants-title = A 2–3 partition with store-issued tokens
scenario-bully-store-grants-summary = Only the coordinator with the latest token can write. A coordinator whose write is rejected requests a new token. In effect, the store elects the leader.
scenario-recipe-paused-scheduler-title = A paused scheduler runs a job twice
scenario-recipe-paused-scheduler-summary = While the leader is paused, its session expires. The next client in the queue runs the job, and then the old leader resumes and runs it again.
scenario-recipe-zombie-title = A disconnected leader becomes a zombie
scenario-recipe-zombie-summary = The leader keeps working while disconnected from ZooKeeper. Its session expires and the next client takes over. Both run jobs until the old leader notices.
scenario-recipe-read-then-write-title = Reading before registering the fencing token
scenario-recipe-read-then-write-summary = The old leader's write arrives just after the new leader reads, so the new leader writes based on stale data. A seat is sold twice despite fencing.
scenario-lease-paused-scheduler-title = A paused scheduler runs a job twice
scenario-lease-paused-scheduler-summary = The lease expires during a pause, but the holder resumes and sends its write anyway. A lease alone gives the store no token to check.
scenario-lease-slow-clock-title = A holder with a slow clock misses its lease expiry
scenario-lease-slow-clock-summary = The holder's clock runs at half speed and its renewals are lost. When another node acquires the lease, the old holder thinks the lease hasn't expired yet.
scenario-lease-store-grants-title = A paused scheduler with store-issued tokens
scenario-lease-store-grants-summary = The holder pauses and loses its lease, but this time the store issues tokens. When the old holder resumes, its write is rejected.
scenario-appointed-paused-leader-title = A paused partition leader resumes and appends
scenario-appointed-paused-leader-summary = The controller appoints a new partition leader. The old leader resumes and appends at an offset that is already in use.
scenario-appointed-lost-leader-title = A partition leader loses contact with the controller
scenario-appointed-lost-leader-summary = The controller stops receiving the leader's heartbeats and appoints a new leader. The old leader is unaware, so both leaders append at the same offsets.
scenario-appointed-read-then-write-title = Reading before registering the fencing token
scenario-appointed-read-then-write-summary = The old leader's write arrives just after the new leader reads, so the new leader writes based on stale data. A seat is sold twice despite fencing.

## Ring

scenario-ring-dead-neighbour-title = Skipping a crashed neighbor
scenario-ring-dead-neighbour-summary = N5 crashes. N4 gets no acknowledgment from N5, so it sends to N1 instead. N4 wins the election. When N5 restarts, it follows N4.
scenario-ring-against-the-numbers-title = Worst case: simultaneous elections, IDs in descending order
scenario-ring-against-the-numbers-summary = All nodes time out at once. Each Election message passes through every node with a lower ID. This descending ring needs 15 messages; an ascending ring needs 9.
scenario-ring-two-rings-title = A partition splits the ring in two
scenario-ring-two-rings-summary = N2 cannot reach N3, N4 or N5, so it forms a ring with N1. N2 and N5 now each lead a ring. When the partition heals, N2 steps down.

## The faults of a custom experiment

lab-custom-fault-crash = Leader crashes
lab-custom-fault-pause = Leader pauses for 5 s
lab-custom-fault-isolate = Leader is isolated for 5 s
lab-custom-fault-none = No fault
