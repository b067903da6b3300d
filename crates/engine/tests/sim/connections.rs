//! Connections deliver messages in order, and peers are notified when a connection resets.

use crate::*;

fn connected_world(nodes: u8, configure: impl FnOnce(&mut WorldConfig<Toy>)) -> World<Toy> {
    idle_world(nodes, |config| {
        config.settings.connected = true;
        config.settings.heartbeat = ms(5);
        config.network.latency = (ms(1), ms(50));
        configure(config);
    })
}

fn is_in_order(world: &World<Toy>, from: u8, to: u8) -> bool {
    let numbers: Vec<u32> = delivered(world, from, to).iter().map(|(_, message)| message.nth).collect();
    numbers.windows(2).all(|pair| pair[1] == pair[0] + 1)
}

#[test]
fn connection_preserves_order_and_turns_loss_into_delay() {
    let mut world = connected_world(2, |config| config.network.loss = 200_000);
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(20 * SECOND);
    assert!(delivered(&world, 1, 2).len() > 3_000 && is_in_order(&world, 1, 2));
    assert_eq!(loss_count(&world, LossReason::Random), 0);
    // On the same network, datagrams are reordered.
    let mut datagrams = connected_world(2, |config| config.settings.connected = false);
    inject(&mut datagrams, Fault::TimeoutNow(target(1)));
    datagrams.run_until(20 * SECOND);
    assert!(!is_in_order(&datagrams, 1, 2));
}

#[test]
fn delayed_messages_stay_in_order_and_are_delayed_only_once() {
    let mut world = connected_world(2, |_| ());
    inject(&mut world, Fault::TimeoutNow(target(1)));
    for second in 1..20 {
        world.run_until(second * SECOND);
        let sent = sent(&world, 1, 2).len();
        inject(&mut world, Fault::Delay(MessageSelector::All { kind: None, from: None, to: Some(target(2)) }, ms(30)));
        // In-flight messages, which would have taken at most 80 ms, arrive 30 ms later.
        world.run_until(second * SECOND + ms(111));
        assert!(delivered(&world, 1, 2).len() >= sent, "after {second} s");
    }
    assert!(is_in_order(&world, 1, 2));
}

#[test]
fn cut_connection_stalls_and_resumes_when_healed() {
    let mut world = connected_world(2, |_| ());
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(SECOND);
    inject(&mut world, Fault::CutLink { from: target(1), to: target(2), both: true });
    world.run_until(2 * SECOND);
    let arrived = delivered(&world, 1, 2).len();
    world.run_until(5 * SECOND);
    assert_eq!(delivered(&world, 1, 2).len(), arrived);
    assert!(world.process(n(2)).unwrap().links.is_empty(), "silence does not break a connection");
    inject(&mut world, Fault::HealLink { from: target(1), to: target(2), both: true });
    world.run_until(6 * SECOND);
    assert!(delivered(&world, 1, 2).len() > arrived + 700);
    assert!(is_in_order(&world, 1, 2));
    assert_eq!(loss_count(&world, LossReason::LinkCut), 0);
}

#[test]
fn crash_resets_connections_but_pause_does_not() {
    let mut world = connected_world(3, |_| ());
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(SECOND);
    inject(&mut world, Fault::Pause(target(1)));
    world.run_until(2 * SECOND);
    assert!(world.process(n(2)).unwrap().links.is_empty());
    inject(&mut world, Fault::Crash(target(1)));
    world.run_until(3 * SECOND);
    assert_eq!(world.process(n(2)).unwrap().links, [(n(1), LinkChange::Down)]);
    inject(&mut world, Fault::Restart(target(1)));
    world.run_until(4 * SECOND);
    assert_eq!(world.process(n(3)).unwrap().links, [(n(1), LinkChange::Down), (n(1), LinkChange::Up)]);
}
