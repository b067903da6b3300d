//! Replaying the user's faults with another timeout or packet loss.

use crate::open_run::paused_at;
use conclave_engine::accounts::failover::Problem;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Fault, MILLISECOND, MessageSelector, ResumeOrder, SECOND, Target};
use conclave_state::timeout_tuning::{Timeout, replay};

#[test]
fn each_fault_strikes_the_leader_again_and_the_wait_follows_the_timeout() {
    for route in ["raft", "paxos", "zab", "bully", "ring", "zookeeper", "lease", "appointed", "lease?timing=patroni"] {
        let mut run = paused_at(route, 3 * SECOND);
        let current = Timeout::of(run.sim()).unwrap();
        for _ in 0..2 {
            run.apply_action(Fault::Pause(Target::Process(run.sim().facts().last_elected().unwrap())));
            run.seek(run.now() + 4 * current.range.1);
        }
        let choices = current.choices(&run.recording().scenario);
        let position = choices.iter().position(|choice| *choice == current).unwrap();
        let waits = [position - 1, position + 2, position + 4].map(|index| {
            let replay = replay(run.recording(), None, &choices[index], 0).unwrap();
            let mut player = Player::without_timeline(replay.recording).unwrap();
            player.advance(replay.from + 4 * choices[index].range.1);
            let failovers = &player.sim().accounts().failovers()[1..];
            assert_eq!(
                failovers.iter().map(|it| it.cause.problem).collect::<Vec<_>>(),
                [Problem::Paused; 2],
                "{route}"
            );
            assert!((failovers[0].began.at..failovers[1].began.at).contains(&replay.from), "{route}");
            failovers.iter().map(|it| it.detection.unwrap().mark.at - it.began.at).sum::<u64>()
        });
        assert!(waits[0] < waits[1] && waits[1] < waits[2], "{route}: {waits:?}");
    }
}

#[test]
fn packet_loss_replaces_healthy_leaders_unless_the_timeout_is_long() {
    let run = paused_at("raft", SECOND);
    let choices = Timeout::of(run.sim()).unwrap().choices(&run.recording().scenario);
    let failovers = [2, 8].map(|index| {
        let mut player =
            Player::without_timeline(replay(run.recording(), None, &choices[index], 300_000).unwrap().recording)
                .unwrap();
        player.advance(20 * SECOND);
        player.sim().accounts().failovers().len() - 1
    });
    assert!(failovers[0] > 3 && failovers[1] == 0, "{failovers:?}");
}

#[test]
fn the_drop_of_one_message_is_counted_as_skipped() {
    let mut run = paused_at("raft", SECOND);
    while run.sim().messages_in_flight().next().is_none() {
        run.step();
    }
    let id = run.sim().messages_in_flight().next().unwrap().message.id();
    run.apply_action(Fault::Drop(MessageSelector::One(id)));
    let replay = replay(run.recording(), None, &Timeout::of(run.sim()).unwrap(), 10_000).unwrap();
    assert_eq!((replay.skipped, replay.recording.actions.len()), (1, 0));
}

#[test]
fn no_timeout_cures_a_pause_just_before_a_write() {
    let mut run = paused_at("raft?job=database&fencing=off", 900 * MILLISECOND);
    let leader = run.sim().leader().unwrap();
    run.pause_before_write(leader);
    run.seek(run.now() + 3 * SECOND);
    run.apply_action(Fault::Resume(Target::Process(leader), ResumeOrder::TimersFirst));
    let choices = Timeout::of(run.sim()).unwrap().choices(&run.recording().scenario);
    // With a shorter timeout, no leader lasts long enough to write.
    for timeout in choices.into_iter().filter(|it| it.range.0 > 100 * MILLISECOND) {
        let recording = replay(run.recording(), None, &timeout, 0).unwrap().recording;
        let end = recording.actions[1].at + SECOND;
        let mut player = Player::without_timeline(recording).unwrap();
        player.advance(end);
        assert!(player.sim().store().stats.corrupted > 0, "{:?}", timeout.range);
    }
}
