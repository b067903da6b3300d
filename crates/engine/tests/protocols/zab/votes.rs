//! Vote ordering and quorum agreement, using the votes from ZooKeeper's unit tests.

use conclave_engine::protocols::zab::{Ballot, Ballots, State, Vote, ZabSettings, Zxid, check_leader, quorum_agrees};
use conclave_engine::sim::NodeSet;

fn vote(leader: u8, zxid: (u32, u32), epoch: u32) -> Vote {
    Vote { leader, zxid: Zxid::new(zxid.0, zxid.1), epoch }
}

#[test]
fn votes_are_ordered_by_epoch_then_zxid_then_server_id() {
    // FLEPredicateTest.
    let settings = ZabSettings::zookeeper();
    let beats = |new: Vote, current: Vote| new.beats(&current, &settings);
    assert!(!beats(vote(4, (0, 0), 0), vote(3, (0, 0), 2)));
    assert!(beats(vote(1, (0, 0), 1), vote(2, (0, 0), 0)));
    assert!(beats(vote(1, (0, 1), 0), vote(2, (0, 0), 0)));
    assert!(beats(vote(2, (0, 1), 0), vote(1, (0, 1), 0)));
}

#[test]
fn looking_and_leading_servers_with_same_vote_agree() {
    // FLEOutOfElectionTest.testLookingNormal:
    // 0, 1 and 3 are LOOKING and 4 is LEADING, all voting for (4, (2,1), round 1, epoch 1). IDs start at 1 here.
    let ballot = |state| Ballot { vote: vote(5, (2, 1), 1), round: 1, state, old_format: false };
    let looking = ballot(State::Looking);
    let ballots = Ballots::from([(1, looking), (2, looking), (4, looking), (5, ballot(State::Leading))]);
    assert!(quorum_agrees(&ballots, &looking, &ZabSettings::zookeeper(), [NodeSet::up_to(5); 2]));
}

#[test]
fn decided_votes_agree_regardless_of_round() {
    // FLEOutOfElectionTest.testOutofElection (one format):
    // rounds 1 and 101 and different zxids, but the same leader and epoch.
    let ballot = |zxid, round, state| Ballot { vote: vote(5, (15, zxid), 0x18), round, state, old_format: false };
    let leading = ballot(0, 10, State::Leading);
    let ballots =
        Ballots::from([(2, ballot(3, 1, State::Following)), (4, ballot(0, 101, State::Following)), (5, leading)]);
    let settings = ZabSettings::zookeeper();
    assert!(quorum_agrees(&ballots, &leading, &settings, [NodeSet::up_to(5); 2]));
    assert!(check_leader(&ballots, 5, 10, 1, 1, &settings));
}

/// Builds votes for server 5 from rows of (server, state, vote epoch, old format).
fn ballots_for_server_5(rows: &[(u8, State, u32, bool)]) -> Ballots {
    let ballot = |state, epoch, old_format| Ballot { vote: vote(5, (15, 0), epoch), round: 10, state, old_format };
    rows.iter().map(|&(server, state, epoch, old)| (server, ballot(state, epoch, old))).collect()
}

#[test]
fn decided_votes_in_mixed_formats_agree_by_leader() {
    use State::{Following, Leading};
    let settings = ZabSettings::zookeeper();
    // FLEOutOfElectionTest.testElectionWIthDifferentVersion:
    // two new-format votes with epoch 1 and two old-format votes with epoch 2.
    let ballots = ballots_for_server_5(&[
        (1, Following, 1, false),
        (2, Following, 1, false),
        (4, Following, 2, true),
        (5, Leading, 2, true),
    ]);
    assert!(quorum_agrees(&ballots, &ballots[&5], &settings, [NodeSet::up_to(5); 2]));
    // FLEOutOfElectionTest.testOutofElection: the old-format votes have epoch 0x17 and the new-format votes 0x18.
    let ballots = ballots_for_server_5(&[
        (1, Following, 0x17, true),
        (2, Following, 0x17, true),
        (4, Following, 0x18, false),
        (5, Leading, 0x18, false),
    ]);
    assert!(quorum_agrees(&ballots, &ballots[&5], &settings, [NodeSet::up_to(5); 2]));
    assert!(check_leader(&ballots, 5, 10, 1, 1, &settings));
    // Within one format, votes with different epochs do not agree.
    let ballots = ballots_for_server_5(&[
        (1, Following, 0x17, false),
        (2, Following, 0x17, false),
        (4, Following, 0x18, false),
        (5, Leading, 0x18, false),
    ]);
    assert!(!quorum_agrees(&ballots, &ballots[&5], &settings, [NodeSet::up_to(5); 2]));
}
