//! The form that sets up a cluster's names, regions, delays and timeouts.

use crate::names::{assert_round_trips, parse, run};
use conclave_engine::scenarios::Layout;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::ProcessId::{Node, Store};
use conclave_engine::sim::{Job, NodeSet};
use conclave_formats::FormInput::{
    DefaultDelay, DirectedLink, Link, LocalDelay, Name, NodeTimeout, RegionDelay, RegionName, RoundTrip, Timeout,
};
use conclave_formats::{ClusterForm, FormInput, Setup};

fn form_of(fields: &str) -> ClusterForm {
    ClusterForm::new(&Setup::from_scenario(parse(&format!("{{ algorithm: raft, {fields} }}")).scenario))
}

/// The one-way delays of some links in the run that `form` starts, in milliseconds.
fn delays<const N: usize>(form: &ClusterForm, links: [(u8, u8); N]) -> [u64; N] {
    let sim = form.build().expect("a valid form").scenario.open().expect("a valid scenario");
    links.map(|(from, to)| sim.network().latency(Node(from), Node(to)).1 / 1_000)
}

fn invalid_inputs(form: &ClusterForm) -> Vec<FormInput> {
    form.build().err().into_iter().flatten().map(|problem| problem.input).collect()
}

#[test]
fn an_untouched_form_keeps_the_setup() {
    for setup in BuiltinScenario::all().map(Setup::from_builtin).chain(Algorithm::all().map(Setup::default_for)) {
        assert_eq!(ClusterForm::new(&setup).build().as_ref(), Ok(&setup));
    }
}

#[test]
fn typed_timeouts_and_delays_decide_the_first_election() {
    let mut form = ClusterForm::new(&Setup::default_for(Algorithm::first()));
    for (number, timeout) in (1..).zip(["300", "150 ms", "0.16 s", "280", "290"]) {
        form.set(NodeTimeout(Node(number)), timeout);
    }
    form.set(DefaultDelay, "5");
    let winner = |setup: Setup| run(&setup.recording(), 400).facts().tenures()[0].process;
    assert_eq!(winner(form.build().expect("a valid form")), Node(2));
    [(1, 2), (2, 3), (2, 4), (2, 5)].into_iter().for_each(|(a, b)| form.set(Link(Node(a), Node(b)), "50"));
    let setup = form.build().expect("a valid form");
    assert_round_trips(&setup.recording());
    assert_eq!(ClusterForm::new(&setup).text(NodeTimeout(Node(3))), "160 ms");
    assert_eq!(winner(setup.clone()), Node(3));
    assert_eq!(setup.clone().with_job(Job::Database).with_nodes(3).scenario.initial, setup.scenario.initial[..3]);
}

#[test]
fn every_algorithm_has_a_timeout() {
    for algorithm in Algorithm::all() {
        let mut form = ClusterForm::new(&Setup::default_for(algorithm));
        let input = if form.shared_timeout_reason().is_some() { Timeout } else { NodeTimeout(Node(2)) };
        let key = form.field(input).expect("a timeout").key;
        let before = form.build().expect("a valid form").scenario.setting(key);
        form.set(input, "77");
        let sim = form.build().expect("a valid form").scenario.open().expect("a valid scenario");
        assert_ne!(Some(sim.setting(Node(2), key)), before, "{algorithm:?}");
    }
}

#[test]
fn a_node_takes_on_the_delays_of_its_region() {
    let mut form = form_of("nodes: 5");
    form.set_layout(Layout::ThreeRegions);
    form.set(RoundTrip(0, 1), "25");
    assert_eq!(form.text(RegionDelay(0, 1)), "12.5 ms");
    form.set(RegionDelay(0, 1), "44");
    assert_eq!((form.text(RoundTrip(0, 1)), form.placeholder(Link(Node(1), Node(3))).as_str()), ("88 ms", "44 ms"));
    form.set(Link(Node(1), Node(4)), "9");
    form.move_node(Node(2), Some(2));
    assert_eq!((form.layout(), delays(&form, [(1, 3), (4, 1), (2, 5), (2, 3)])), (None, [44, 9, 1, 70]));
    form.move_node(Node(1), None);
    assert_eq!(delays(&form, [(1, 3)]), [20]);
    assert_eq!(form.build().expect("a valid form").scenario.labels.regions.len(), 2);
}

#[test]
fn a_layout_keeps_its_proportions_and_delays_at_another_size() {
    for layout in Layout::ALL {
        let mut form = form_of("nodes: 2");
        form.set_layout(layout);
        for count in [5, 9, 3] {
            form.set_node_count(count);
            assert_eq!(ClusterForm::new(&form.build().expect("a valid form")).layout(), Some(layout));
        }
    }
    let mut form = form_of("nodes: 4, regions: { a: [1], b: [2, 3, 4] }, links: [{ from: a, to: b, latency: 80ms }]");
    form.set_node_count(5);
    assert_eq!((form.region_of(Node(5)), delays(&form, [(5, 2)])), (Some(0), [80]));
}

#[test]
fn links_from_a_file_keep_their_directions_and_loss() {
    let mut form = form_of(
        "regions: { a: [1, 2], b: [3, 4, 5] }, links: [{ from: a, to: b, latency: 30ms, loss: 1% },
         { from: 3, to: 1, latency: 90ms, one_way: true }]",
    );
    let texts = [RegionDelay(0, 1), LocalDelay, DirectedLink(Node(1), Node(3)), DirectedLink(Node(3), Node(1))];
    assert_eq!(texts.map(|input| form.text(input)), ["30 ms", "", "", "90 ms"]);
    assert_eq!(form.link_inputs().len(), 11);
    form.set(RegionDelay(0, 1), "31");
    assert_eq!(delays(&form, [(1, 3), (3, 1), (4, 2)]), [31, 90, 31]);
    assert_eq!(form.build().expect("a valid form").scenario.link(Node(2), Node(4)).loss, Some(10_000));
}

#[test]
fn mistakes_are_reported_at_their_fields() {
    let mut form = form_of("regions: { a: [1, 2], b: [3] }");
    let mistakes = [
        (NodeTimeout(Node(5)), "soon"),
        (RoundTrip(0, 1), "0"),
        (Name(Node(2)), "leader"),
        (Name(Store), "DB"),
        (RegionName(1), " "),
    ];
    form.set(Name(Node(1)), " db ");
    mistakes.into_iter().for_each(|(input, text)| form.set(input, text));
    assert_eq!(invalid_inputs(&form), mistakes.map(|(input, _)| input));
    mistakes[1..].iter().for_each(|&(input, _)| form.set(input, ""));
    form.set(RegionName(1), "東京");
    form.set_node_count(4);
    form.set(Name(Node(3)), "web");
    let setup = form.build().expect("the node with the invalid timeout is gone");
    assert_eq!(setup.scenario.labels.nodes, ["db", "N2", "web"]);
    assert_round_trips(&setup.recording());
}

#[test]
fn a_script_follows_its_region() {
    let script = "script: [{ at: 1s, crash: b }, { at: 2s, cut: { from: a, to: b } }]";
    let mut form = form_of(&format!("regions: {{ a: [1, 2], b: [3] }}, {script}"));
    form.move_node(Node(2), Some(1));
    let moved = parse(&format!("{{ algorithm: raft, regions: {{ a: [1], b: [2, 3] }}, {script} }}"));
    assert_eq!(form.build().expect("a valid form").scenario.script, moved.scenario.script);
    form.move_node(Node(1), None);
    assert_eq!(invalid_inputs(&form), [RegionName(0)]);
    form.set_layout(Layout::OneSite);
    assert_eq!(form.build().expect("a valid form").scenario.script, []);
}

#[test]
fn tcp_can_be_turned_on_and_off() {
    for (fields, was_tcp) in
        [("seed: 1", false), ("network: { transport: tcp }", true), ("settings: { preset: etcd }", true)]
    {
        let mut form = form_of(fields);
        assert_eq!(form.is_checked(FormInput::Tcp), was_tcp);
        form.set_checked(FormInput::Tcp, !was_tcp);
        let setup = form.build().expect("a valid form");
        assert_eq!(setup.scenario.resolved_network().is_tcp(), !was_tcp);
        assert_round_trips(&setup.recording());
    }
}

#[test]
fn a_saved_form_comes_back_only_for_the_run_that_it_was_typed_for() {
    let patroni = Setup::default_for(Algorithm::by_id("lease").unwrap()).with_preset("patroni");
    let marked = [NodeSet::up_to(2)];
    for setup in Algorithm::all().map(Setup::default_for).chain([patroni]) {
        let origin = ClusterForm::new(&setup);
        let mut form = origin.clone();
        form.set_node_count(7);
        form.set_layout(Layout::ALL[1]);
        form.add_region();
        form.set(Name(Node(2)), "Zürich \"2\"");
        form.set(Timeout, "not a time");
        form.set(RoundTrip(0, 1), "90 ms");
        form.set(FormInput::NodeSetting(Node(1), "lag"), "3");
        form.set_checked(FormInput::Tcp, !form.is_checked(FormInput::Tcp));
        let saved = form.save(&origin, &marked);
        assert_eq!(origin.restore(&saved), Some((form, marked.into())));
        assert_eq!(ClusterForm::new(&setup.with_seed(99)).restore(&saved), None);
    }
}
