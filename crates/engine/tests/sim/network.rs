//! Latency, loss, duplication, partitions and faults on individual messages.

use crate::*;

#[test]
fn equal_latency_bounds_give_a_fixed_latency() {
    let mut world = idle_world(3, |_| ());
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(SECOND);
    let (sent, arrived) = (sent(&world, 1, 2), delivered(&world, 1, 2));
    assert!(arrived.len() > 10);
    for (&(at, message), &(arrives, same)) in sent.iter().zip(&arrived) {
        assert_eq!((arrives, same), (at + ms(10), message));
    }
}

#[test]
fn latency_is_within_bounds_and_averages_the_midpoint() {
    let mut world = idle_world(2, |config| {
        config.network.latency = (ms(10), ms(20));
        config.settings.heartbeat = ms(1);
    });
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(5 * SECOND);
    let sends = sent(&world, 1, 2);
    let latency = |&(at, message): &(Micros, MessageRef)| at - sends[message.nth as usize - 1].0;
    let latencies: Vec<Micros> = delivered(&world, 1, 2).iter().map(latency).take(1_000).collect();
    assert!(latencies.iter().all(|latency| (ms(10)..=ms(20)).contains(latency)));
    let mean = latencies.iter().sum::<Micros>() / latencies.len() as u64;
    assert!((14_700..15_300).contains(&mean), "{mean}");
}

#[test]
fn tail_latency_occurs_at_the_configured_rate() {
    let mut world = idle_world(2, |config| {
        config.settings.heartbeat = ms(1);
        config.network.tail_probability = 100_000;
        config.network.tail_latency = (ms(200), ms(300));
    });
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(10 * SECOND);
    let sends = sent(&world, 1, 2);
    let slow = delivered(&world, 1, 2).iter().filter(|(at, m)| at - sends[m.nth as usize - 1].0 >= ms(200)).count();
    assert!((850..1_150).contains(&slow), "{slow} of {}", sends.len());
}

#[test]
fn loss_and_duplication_occur_at_the_configured_rates() {
    let run = |loss, duplicate| {
        let mut world = idle_world(2, |config| {
            config.settings.heartbeat = ms(1);
            (config.network.loss, config.network.duplicate) = (loss, duplicate);
        });
        inject(&mut world, Fault::TimeoutNow(target(1)));
        world.run_until(10 * SECOND);
        (sent(&world, 1, 2).len(), delivered(&world, 1, 2).len(), loss_count(&world, LossReason::Random))
    };
    let (total, arrived, lost) = run(1_000_000, 0);
    assert_eq!((arrived, lost), (0, total));
    let (total, arrived, lost) = run(300_000, 0);
    assert!((2_850..3_150).contains(&lost), "{lost} of {total}");
    assert!(arrived + lost <= total && arrived + lost >= total - 11);
    let (total, arrived, _) = run(0, 1_000_000);
    assert!(arrived >= 2 * (total - 11) && arrived <= 2 * total);
    let (total, arrived, _) = run(0, 200_000);
    assert!((1_850..2_150).contains(&(arrived + 11 - total)), "{arrived} of {total}");
}

#[test]
fn link_can_be_cut_in_one_or_both_directions() {
    let mut world = idle_world(3, |_| ());
    inject(&mut world, Fault::TimeoutNow(target(1)));
    inject(&mut world, Fault::CutLink { from: target(1), to: target(2), both: false });
    inject(&mut world, Fault::TimeoutNow(target(2)));
    world.run_until(ms(50));
    // Messages sent before the cut still arrive.
    assert_eq!(delivered(&world, 1, 2).len(), 1 + 1);
    assert!(!delivered(&world, 2, 1).is_empty());
    inject(&mut world, Fault::CutLink { from: target(3), to: target(2), both: true });
    assert!(world.sim().network().is_cut(n(2), n(3)) && world.sim().network().is_cut(n(3), n(2)));
    assert!(!world.sim().network().is_cut(n(2), n(1)));
    inject(&mut world, Fault::HealLink { from: target(2), to: target(3), both: false });
    assert!(!world.sim().network().is_cut(n(2), n(3)) && world.sim().network().is_cut(n(3), n(2)));
}

#[test]
fn partition_cuts_links_between_groups_until_healed() {
    let mut world = idle_world(5, |_| ());
    inject(&mut world, Fault::Partition(vec![vec![target(1)], vec![target(4), target(5)]]));
    let cut = |world: &World<Toy>, a, b| world.sim().network().is_cut(n(a), n(b));
    // N2 and N3 are not listed, so they join the first group with N1.
    for (a, b, is_cut) in [(1, 2, false), (2, 3, false), (4, 5, false), (1, 4, true), (5, 3, true), (2, 4, true)] {
        assert_eq!((cut(&world, a, b), cut(&world, b, a)), (is_cut, is_cut), "{a} {b}");
    }
    assert_eq!(world.sim().network().groups.len(), 2);
    inject(&mut world, Fault::Heal);
    world.inject(Initiator::User, &Fault::Partition(vec![vec![target(1)], vec![]]));
    assert_eq!(last_rejection(&world), Some(Reason("all_on_one_side")));
    assert_eq!(world.sim().network().cut_count, 0);
    assert!(world.sim().network().groups.is_empty());
    inject(&mut world, Fault::Isolate(target(2)));
    assert!(cut(&world, 2, 5) && cut(&world, 5, 2) && !cut(&world, 1, 5));
    inject(&mut world, Fault::Rejoin(target(2)));
    assert_eq!(world.sim().network().cut_count, 0);
}

#[test]
fn per_link_config_applies_until_reset() {
    let mut world = idle_world(3, |_| ());
    let configure = |config| Fault::ConfigureLink { from: target(1), to: target(2), both: false, config };
    let custom = LinkConfig { latency: Some((ms(70), ms(70))), loss: None };
    inject(&mut world, configure(custom));
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(ms(200));
    assert_eq!((delivered(&world, 1, 2)[0].0, delivered(&world, 1, 3)[0].0), (ms(70), ms(10)));
    inject(&mut world, configure(LinkConfig::default()));
    let before = sent(&world, 1, 2).len();
    world.run_until(ms(400));
    let (at, message) = sent(&world, 1, 2)[before];
    assert!(delivered(&world, 1, 2).contains(&(at + ms(10), message)));
}

#[test]
fn cutting_one_link_does_not_change_timing_on_other_links() {
    let arrivals = |cut: bool| {
        let mut world = idle_world(4, |config| {
            config.network.latency = (ms(5), ms(50));
            config.network.loss = 100_000;
            config.network.duplicate = 100_000;
        });
        if cut {
            inject(&mut world, Fault::CutLink { from: target(1), to: target(2), both: false });
        }
        inject(&mut world, Fault::TimeoutNow(target(1)));
        world.run_until(20 * SECOND);
        let times =
            |to| delivered(&world, 1, to).into_iter().map(|(at, message)| (at, message.nth)).collect::<Vec<_>>();
        (times(2), times(3), times(4))
    };
    let (intact, with_cut) = (arrivals(false), arrivals(true));
    assert!(with_cut.0.is_empty() && intact.0.len() > 100);
    assert_eq!((intact.1, intact.2), (with_cut.1, with_cut.2));
}

#[test]
fn message_can_be_dropped_delayed_delivered_early_or_duplicated() {
    let mut world = idle_world(3, |_| ());
    inject(&mut world, Fault::TimeoutNow(target(1)));
    let first = |to| MessageSelector::One(MessageId { from: n(1), to: n(to), nth: 1 });
    inject(&mut world, Fault::Drop(first(2)));
    inject(&mut world, Fault::Delay(first(3), ms(5)));
    inject(&mut world, Fault::Duplicate(MessageSelector::Matching { kind: Some(1), from: None, to: Some(target(2)) }));
    world.run_until(ms(30));
    assert_eq!(delivered(&world, 1, 2).iter().map(|&(_, message)| message.nth).collect::<Vec<_>>(), [2, 2]);
    let arrivals = delivered(&world, 1, 3).iter().map(|&(at, message)| (at, message.nth)).collect::<Vec<_>>();
    assert_eq!(arrivals, [(ms(10), 2), (ms(15), 1)]);
    world.inject(Initiator::User, &Fault::Drop(first(2)));
    assert_eq!(last_rejection(&world), Some(Reason("no_such_message")));
    world.run_until(ms(76));
    let to_n3 = MessageSelector::Matching { kind: None, from: Some(target(1)), to: Some(target(3)) };
    inject(&mut world, Fault::Deliver(to_n3));
    world.run_until(ms(77));
    assert_eq!(delivered(&world, 1, 3).last().unwrap().0, ms(76));
}

#[test]
fn single_drop_applies_once_and_drop_all_applies_until_healed() {
    let mut world = idle_world(2, |_| ());
    let selector = MessageSelector::Matching { kind: Some(1), from: None, to: None };
    inject(&mut world, Fault::Drop(selector));
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(ms(200));
    assert_eq!(loss_count(&world, LossReason::Dropped), 1, "only the next one");
    inject(&mut world, Fault::Drop(MessageSelector::All { kind: Some(1), from: Some(Target::Leader), to: None }));
    world.run_until(SECOND);
    let arrived = delivered(&world, 1, 2).len();
    world.run_until(2 * SECOND);
    assert_eq!(delivered(&world, 1, 2).len(), arrived);
    inject(&mut world, Fault::Heal);
    world.run_until(3 * SECOND);
    assert!(delivered(&world, 1, 2).len() > arrived);
}

#[test]
fn delay_filter_applies_until_healed() {
    let mut world = idle_world(2, |_| ());
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(ms(200));
    let latencies_since = |world: &World<Toy>, since: Micros| {
        let sent = sent(world, 1, 2).into_iter().filter(|&(at, _)| at >= since);
        let arrived = delivered(world, 1, 2);
        let latency = |(at, message): (Micros, MessageRef)| {
            arrived.iter().find(|(_, other)| other.nth == message.nth).map(|(arrives, _)| arrives - at)
        };
        sent.filter_map(latency).collect::<Vec<Micros>>()
    };
    inject(&mut world, Fault::Delay(MessageSelector::All { kind: None, from: None, to: Some(target(2)) }, ms(300)));
    world.run_until(2 * SECOND);
    let late = latencies_since(&world, ms(200));
    assert!(late.len() > 3 && late.iter().all(|&time| time == ms(310)), "{late:?}");
    inject(&mut world, Fault::Heal);
    world.run_until(4 * SECOND);
    let after = latencies_since(&world, 2 * SECOND + 1);
    assert!(after.len() > 3 && after.iter().all(|&time| time == ms(10)), "{after:?}");
}
