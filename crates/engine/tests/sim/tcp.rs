//! TCP's retransmission schedule and backlog, and what closes a connection.

use crate::*;
use conclave_engine::sim::{MAX_TCP_BACKLOG, NetworkTransport, Note};

/// N1 sends heartbeats, and the link back to it is cut after one second.
fn stalled_world(heartbeat: Micros) -> World<Toy> {
    let mut world = idle_world(2, |config| {
        config.network.transport = NetworkTransport::Tcp;
        config.settings.connected = true;
        config.settings.heartbeat = heartbeat;
    });
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(SECOND);
    inject(&mut world, Fault::CutLink { from: target(2), to: target(1), both: false });
    world
}

#[test]
fn backoff_doubles_up_to_two_minutes_until_the_connection_times_out() {
    let mut world = stalled_world(2 * SECOND);
    world.run_until(1_000 * SECOND);
    let attempts = events(&world).filter(|event| event.note() == Some(Note::RetransmissionLost { peer: n(2) }));
    let times: Vec<Micros> = attempts.map(|event| event.at).collect();
    let waits: Vec<Micros> = times.windows(2).map(|pair| pair[1] - pair[0]).collect();
    assert_eq!(waits[..4], [220, 440, 880, 1_760].map(ms));
    assert_eq!(waits[9..12], [112_640, 120_000, 120_000].map(ms));
    let closed = events(&world).find(|event| matches!(event.kind, EventKind::Lost { .. })).unwrap();
    assert_eq!(closed.at / SECOND, 947);
}

#[test]
fn healed_link_delivers_everything_at_the_next_retransmission() {
    let mut world = stalled_world(ms(100));
    world.run_until(5 * SECOND);
    inject(&mut world, Fault::Heal);
    world.run_until(8 * SECOND);
    assert!(delivered(&world, 1, 2).last().unwrap().0 < ms(1_100) && world.sim().network().is_backing_off(n(1), n(2)));
    world.run_until(ms(8_190));
    assert_eq!(delivered(&world, 1, 2).len(), sent(&world, 1, 2).len());
}

#[test]
fn full_backlog_closes_the_connection_and_both_ends_find_out() {
    let mut world = stalled_world(ms(5));
    world.run_until(20 * SECOND);
    assert!((MAX_TCP_BACKLOG..MAX_TCP_BACKLOG + 10).contains(&world.sim().peak_undelivered()));
    assert!(world.process(n(1)).unwrap().links.is_empty(), "nothing crosses the cut");
    inject(&mut world, Fault::Heal);
    world.run_until(30 * SECOND);
    assert_eq!(world.process(n(1)).unwrap().links[0], (n(2), LinkChange::Down));
    assert_eq!(world.process(n(2)).unwrap().links[0], (n(1), LinkChange::Down));
}

#[test]
fn drop_and_restart_discard_the_backlog_and_its_backoff() {
    let drop = Fault::Drop(MessageSelector::Matching { kind: None, from: None, to: None });
    for fault in [drop, Fault::Restart(target(2))] {
        let mut world = stalled_world(ms(100));
        inject(&mut world, Fault::Crash(target(2)));
        world.run_until(5 * SECOND);
        inject(&mut world, Fault::Heal);
        let backlog = world.sim().undelivered_messages().count();
        inject(&mut world, fault);
        assert_eq!((backlog, world.sim().undelivered_messages().count()), (40, 0));
        assert!(world.sim().network().is_linked(n(1), n(2)));
    }
}

#[test]
fn message_delayed_to_the_arrival_of_the_next_stays_ahead_of_it() {
    let mut world = stalled_world(ms(5));
    let heartbeats = world.sim().messages_in_flight().map(|flight| flight.message).filter(|it| it.from == n(1));
    let first = heartbeats.min_by_key(|message| message.nth).unwrap();
    inject(&mut world, Fault::Delay(MessageSelector::One(first.id()), ms(5)));
    world.run_until(2 * SECOND);
    assert!(delivered(&world, 1, 2).is_sorted_by_key(|(_, message)| message.nth));
}
