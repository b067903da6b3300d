//! The settled start of Bully and Ring, and the message counts of their elections.

use super::steps::{diagram, from_file};
use super::{crash, paused_at, setup};
use conclave_engine::sim::{EventKind, Fault, NodeSet, Pcg, ProcessId, SECOND, Target};
use conclave_formats::Setup;
use conclave_state::election_plan::{Case, ElectionPlan, decreasing_ids};
use conclave_state::open_run::OpenRun;
use conclave_state::step_choices::NextStep;
use conclave_text::Words;
use conclave_text::steps::MessageCount;
use std::collections::BTreeMap;

fn on_play_page(setup: Setup) -> OpenRun {
    let mut run = paused_at("raft", 0);
    run.prefer_settled_start();
    run.offer_steps();
    run.answer_actions();
    run.change_setup(setup);
    run
}

fn cluster(algorithm: &str, nodes: u8, seed: u64) -> Setup {
    setup(algorithm).with_nodes(nodes).with_seed(seed)
}

fn with_ids(mut setup: Setup, ids: &[u32]) -> Setup {
    setup.scenario.labels.ids.0 = ids.to_vec();
    setup
}

fn staged(setup: &Setup, plan: ElectionPlan) -> OpenRun {
    let mut run = on_play_page(setup.clone());
    run.stage_election(setup.clone(), plan, false);
    run
}

/// The title and the text of the story's last row.
fn last_row(run: &OpenRun) -> (String, String) {
    let row = run.headline().account.as_ref().unwrap().rows.last().unwrap();
    (row.title.clone(), row.text.clone())
}

#[track_caller]
fn assert_took(run: &OpenRun, count: u64) {
    let noun = if count == 1 { "message" } else { "messages" };
    assert_eq!(last_row(run).0, format!("The election took {count} {noun}"), "{:?}", run.recording());
}

/// The messages in the history since the first action, without heartbeats and acknowledgments.
fn sent_since_first_action(run: &OpenRun) -> u64 {
    let sim = run.sim();
    let events = sim.history().events().skip_while(|event| !matches!(event.kind, EventKind::Action { .. }));
    let kinds = events.filter_map(|event| match event.kind {
        EventKind::Sent { message, .. } => Some(sim.message_kinds()[usize::from(message.kind)].id),
        _ => None,
    });
    kinds.filter(|id| !["heartbeat", "alive", "ack"].contains(id)).count() as u64
}

#[test]
fn bully_and_ring_start_settled_with_the_first_election_a_rewind_away() {
    for path in ["bully", "ring", "bully?n=9", "ring?n=25", "bully?timing=wan", "ring?timing=wan"] {
        let mut run = on_play_page(setup(path));
        let leader = run.leader().unwrap();
        assert!(run.sim().nodes().all(|node| node.known_leader() == Some(leader)), "{path}");
        run.set_stepping(true);
        assert_eq!(run.step_choices().messages_in(None).count(), 0, "{path}");
        let start = run.now();
        run.reset();
        assert_eq!(run.now(), start, "{path}");
        run.seek(0);
        assert!(run.sim().nodes().any(|node| node.known_leader().is_none()), "{path}");
    }
}

#[test]
fn other_runs_start_at_their_beginning() {
    let paths = ["raft", "bully?timing=standby", "bully?timing=elasticsearch", "bully?scenario=bully-two-coordinators"];
    for path in paths {
        assert_eq!(on_play_page(setup(path)).now(), 0, "{path}");
    }
    let mut embedded = paused_at("bully", SECOND);
    embedded.reset();
    assert_eq!(embedded.now(), 0);
}

/// The formula that the dialog prints for `case`, and its value for `n` nodes.
fn formula(algorithm: &str, case: &str, n: u64) -> u64 {
    match Words::for_algorithm(algorithm).find(&format!("case.{case}.count")).unwrap() {
        "n − 1" => n - 1,
        "n² − n − 1" => n * n - n - 1,
        "2n" => 2 * n,
        "3n − 1" => 3 * n - 1,
        "n(n + 1)/2 + n" => n * (n + 1) / 2 + n,
        other => panic!("{other} is not a known formula"),
    }
}

const CASES: [(Case, &str); 2] = [(Case::Best, "best"), (Case::Worst, "worst")];

#[test]
fn the_best_and_the_worst_case_match_their_formulas_for_3_to_9_nodes() {
    for (algorithm, nodes, seed) in
        ["bully", "ring"].into_iter().flat_map(|id| (3..=9).map(move |n| (id, n, u64::from(n))))
    {
        let shuffled: Vec<u32> = (0..u32::from(nodes)).map(|index| (index * 7 + 3) % 11).collect();
        for setup in [cluster(algorithm, nodes, 1), with_ids(cluster(algorithm, nodes, seed), &shuffled)] {
            for (case, name) in CASES {
                let run = staged(&setup, ElectionPlan::for_case(&setup, case));
                assert_took(&run, formula(algorithm, name, nodes.into()));
            }
        }
    }
}

#[test]
fn a_ring_is_worst_if_all_start_and_the_ids_decrease() {
    for (nodes, direction) in (3..=9).flat_map(|nodes| [(nodes, "upwards"), (nodes, "downwards")]) {
        let ring = from_file(&format!("algorithm: ring\nnodes: {nodes}\nsettings: {{ direction: {direction} }}"));
        let ids: BTreeMap<ProcessId, u8> = decreasing_ids(ring.setup()).into_iter().collect();
        let setup = with_ids(ring.setup().clone(), &ids.into_values().map(u32::from).collect::<Vec<_>>());
        assert_took(&staged(&setup, ElectionPlan::for_case(&setup, Case::AllStart)), formula("ring", "all", nodes));
    }
}

/// Chang and Roberts with synchronous rounds, in which node `i` sends to node `i + 1`.
fn textbook_ring_count(ids: &[u32], starters: NodeSet) -> u64 {
    let mut takes_part: Vec<bool> = (1..=ids.len()).map(|n| starters.contains(ProcessId::Node(n as u8))).collect();
    let mut round: Vec<(usize, u32)> = (0..ids.len()).filter(|&i| takes_part[i]).map(|i| (i, ids[i])).collect();
    let mut count = ids.len();
    while !round.is_empty() {
        count += round.len();
        let receive = |(sender, id): (usize, u32)| {
            let node = (sender + 1) % ids.len();
            let is_new = !std::mem::replace(&mut takes_part[node], true);
            (id > ids[node] || id < ids[node] && is_new).then_some((node, id.max(ids[node])))
        };
        round = round.into_iter().filter_map(receive).collect();
    }
    count as u64
}

#[test]
fn a_ring_with_any_ids_and_starters_counts_as_the_textbook_does() {
    let mut rng = Pcg::new(2, 0);
    for seed in 0..80 {
        let nodes = rng.between(3, 12) as u8;
        let ids: Vec<u32> = (0..nodes).map(|node| rng.between(0, 50) as u32 * 16 + u32::from(node)).collect();
        let starters = NodeSet::up_to(nodes).nodes().filter(|_| rng.between(0, 1) == 1).collect();
        let Ok(plan) = (ElectionPlan { crashed: NodeSet::default(), starters }).for_nodes(nodes) else { continue };
        assert_took(&staged(&with_ids(cluster("ring", nodes, seed), &ids), plan), textbook_ring_count(&ids, starters));
    }
}

#[test]
fn leaving_out_the_crashed_coordinator_gives_the_textbook_counts() {
    for n in 3..=9_u64 {
        let setup = cluster("bully", n as u8, 1);
        for (case, expected) in [(Case::Best, n - 2), (Case::Worst, n * n - 2 * n)] {
            let run = staged(&setup, ElectionPlan::for_case(&setup, case));
            let accounts = run.sim().accounts();
            let cost = accounts.failover_messages(accounts.latest_failover().unwrap()).unwrap();
            assert_eq!(cost.sent.total() - cost.to_crashed.total(), expected);
        }
    }
}

#[test]
fn the_account_counts_by_kind_and_names_the_messages_to_crashed_nodes() {
    let bully = cluster("bully", 5, 1);
    let run = staged(&bully, ElectionPlan::for_case(&bully, Case::Worst));
    assert_eq!(last_row(&run).1, "10 Election, 6 OK and 3 Coordinator, including 4 Election sent to crashed nodes.");
    let ring = cluster("ring", 5, 1);
    assert_eq!(last_row(&staged(&ring, ElectionPlan::for_case(&ring, Case::Worst))).1, "9 Election and 5 Elected.");
}

#[test]
fn one_account_names_every_node_that_started() {
    let starters = NodeSet::up_to(3);
    for algorithm in ["bully", "ring"] {
        let run = staged(&cluster(algorithm, 5, 1), ElectionPlan { crashed: ProcessId::Node(5).into(), starters });
        assert_eq!(run.sim().accounts().entries().len(), 1, "{algorithm}");
        assert_eq!(run.headline().account.as_ref().unwrap().rows[1].text, "You forced N1, N2 and N3 to time out.");
    }
}

#[test]
fn a_node_that_is_still_booting_has_not_crashed() {
    for (file, expected) in [("algorithm: bully", false), ("algorithm: bully\ninitial: { 5: { down: true } }", true)] {
        let run = from_file(file);
        assert_eq!(run.sim().facts().elections().all().any(|it| !it.to_crashed.is_empty()), expected, "{file}");
    }
}

#[test]
fn each_election_of_a_run_has_its_own_count() {
    let mut run = on_play_page(cluster("bully", 5, 1));
    let restart = |node| Fault::Restart(Target::Process(ProcessId::Node(node)));
    let mut before = 0;
    for (action, count) in [(crash(5), Some(19)), (restart(5), Some(4)), (crash(2), None), (restart(2), None)] {
        let is_silent = action == crash(2);
        run.apply_action(action);
        run.seek(run.now() + 2 * SECOND);
        let sent = sent_since_first_action(&run) - std::mem::replace(&mut before, sent_since_first_action(&run));
        if is_silent {
            assert!(sent == 0 && !last_row(&run).0.contains("message"));
        } else {
            assert_took(&run, sent);
            assert!(count.is_none_or(|count| count == sent), "{sent}");
        }
    }
}

#[test]
fn any_staged_election_is_charged_every_message_that_it_sent() {
    let mut rng = Pcg::new(1, 0);
    for round in 0..120 {
        let nodes = rng.between(2, 9) as u8;
        let mut subset =
            |odds| NodeSet::up_to(nodes).nodes().filter(|_| rng.between(1, odds) == 1).collect::<NodeSet>();
        let Ok(plan) = (ElectionPlan { crashed: subset(3), starters: subset(2) }).for_nodes(nodes) else { continue };
        let mut run = staged(&cluster(["bully", "ring"][round % 2], nodes, round as u64), plan);
        run.seek(run.now() + 5 * SECOND);
        assert_took(&run, sent_since_first_action(&run));
    }
}

fn step_through(setup: &Setup, plan: ElectionPlan) -> OpenRun {
    let mut run = on_play_page(setup.clone());
    run.set_stepping(true);
    run.stage_election(setup.clone(), plan, true);
    for _ in 0..200 {
        let is_agreed = run.sim().nodes().all(|node| node.is_down() || node.known_leader() == run.leader());
        if run.leader().is_some() && is_agreed && run.step_choices().next == NextStep::Wait {
            return run;
        }
        run.next_step();
    }
    panic!("{}", diagram(&run).describe())
}

#[test]
fn the_main_button_of_step_by_step_gives_the_same_counts() {
    for (algorithm, nodes) in ["bully", "ring"].into_iter().flat_map(|id| [3, 5, 8].map(|nodes| (id, nodes))) {
        let setup = cluster(algorithm, nodes, 1);
        for (case, name) in CASES {
            let run = step_through(&setup, ElectionPlan::for_case(&setup, case));
            let count = MessageCount::new(&run.words(), run.sim(), &run.player().played_steps());
            let expected = formula(algorithm, name, nodes.into());
            let expected = format!("The election is over, after {expected} messages");
            assert_eq!(count.total(), expected, "{algorithm} {nodes} {name}");
        }
    }
}

#[test]
fn choosing_a_speed_skips_the_recorded_steps_and_tells_one_election() {
    for algorithm in ["bully", "ring"] {
        let setup = cluster(algorithm, 5, 1);
        let mut run = step_through(&setup, ElectionPlan::for_case(&setup, Case::Worst));
        run.replay_steps();
        run.leave_steps();
        assert!(!run.is_stepping() && !run.player().has_pending_actions(), "{algorithm}");
        let entries = run.sim().accounts().entries();
        assert_eq!(entries.len(), 1, "{entries:?}");
    }
}

#[test]
fn a_ring_without_a_crashed_leader_elects_its_first() {
    let setup = cluster("ring", 5, 1);
    for (crashed, tenures) in [(2, 1), (5, 2)] {
        let run =
            staged(&setup, ElectionPlan { crashed: ProcessId::Node(crashed).into(), starters: NodeSet::up_to(1) });
        assert_eq!(run.sim().facts().tenures().len(), tenures);
    }
}

#[test]
fn nodes_are_named_after_the_ids_of_a_question() {
    let setup = with_ids(cluster("bully", 4, 1), &[0, 1, 2, 3]);
    let run = staged(&setup, ElectionPlan::for_case(&setup, Case::Best));
    assert!(run.headline().title.starts_with("P2 "), "{}", run.headline().title);
    assert_eq!(run.setup().clone().with_nodes(5).scenario.labels.nodes, ["P0", "P1", "P2", "P3", "P4"]);
    assert_eq!(run.setup().clone().without_id_names().scenario.labels, setup.scenario.labels);
    let mut named = setup;
    named.scenario.labels.nodes = vec!["a".into()];
    assert_eq!(named.as_in_textbooks().scenario.labels.nodes, ["a"]);
}

#[test]
fn the_account_names_the_other_nodes_that_started() {
    let mut run = on_play_page(cluster("bully", 5, 1));
    run.apply_action(crash(5));
    run.seek(run.now() + 2 * SECOND);
    let noticed = |run: &OpenRun| run.headline().account.as_ref().unwrap().rows[1].in_full();
    assert!(noticed(&run).contains("timed out too, and started their own elections"), "{}", noticed(&run));
    let ring = cluster("ring", 5, 1);
    assert!(
        noticed(&staged(&ring, ElectionPlan::for_case(&ring, Case::AllStart))).starts_with("5 nodes started together")
    );
}

#[test]
fn a_plan_follows_the_cluster_where_the_user_has_not_chosen() {
    let [before, after] = [5, 8].map(|nodes| cluster("bully", nodes, 1));
    let starters = ProcessId::Node(3).into();
    let plan = ElectionPlan { starters, ..ElectionPlan::for_case(&before, Case::Worst) };
    assert_eq!(plan.follow_change(&before, &after), ElectionPlan { crashed: ProcessId::Node(8).into(), starters });
    let own = ElectionPlan { crashed: NodeSet::up_to(2), starters };
    assert_eq!(own.follow_change(&before, &after), own);
}

#[test]
fn messages_to_a_crashed_node_share_a_row_and_each_kind_has_its_own_arrow() {
    let setup = cluster("bully", 5, 1);
    let run = step_through(&setup, ElectionPlan::for_case(&setup, Case::Worst));
    let text = diagram(&run).describe();
    assert!(text.contains("15–18. 4 messages to crashed N5 are lost. 19. N4 becomes"), "{text}");
    assert!(text.contains("3. N2 answers N1 with OK. Election. Sends Election."), "{text}");
    let key = diagram(&run).draw(conclave_render::export::Room::Export).key.markup;
    let icon = |name: &str| {
        let entry = key.split("<g transform").find(|entry| entry.contains(&format!(">{name}<"))).unwrap();
        entry.split_once('>').unwrap().1.split("<text").next().unwrap()
    };
    let [election, ok, coordinator] = ["Election", "OK", "Coordinator"].map(icon);
    assert!(election != ok && ok != coordinator && election != coordinator, "{key}");
}

#[test]
fn the_cluster_menu_gives_the_quorum_that_the_algorithm_needs() {
    let note = |file: &str| conclave_text::describe_fault_tolerance(from_file(file).sim());
    for file in ["algorithm: bully", "algorithm: ring\nnodes: 4", "algorithm: standby"] {
        assert!(note(file).starts_with("One running node is enough"), "{file}: {}", note(file));
    }
    for (file, expected) in [
        ("algorithm: raft", "A 5-node cluster needs a quorum of 3 and tolerates 2 failures."),
        ("algorithm: zab\nnodes: 4", "A 4-node cluster needs a quorum of 3, so it tolerates only 1 failure."),
        ("algorithm: raft\nsettings: { members: 3 }", "A 3-node cluster needs a quorum of 2 and tolerates 1 failure."),
        ("algorithm: bully\nsettings: { quorum: 4 }", "A 5-node cluster needs a quorum of 4 and tolerates 1 failure."),
    ] {
        assert_eq!(note(file), expected);
    }
    assert!(note("algorithm: lease").contains("coordination service"));
}
