//! Single-decree Paxos as an algorithm of its own: duels with the user's values, and a story without leaders.

use conclave_engine::playback::SeekTarget;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, MILLISECOND, ProcessId, SECOND, Simulation, Target};
use conclave_formats::Setup;
use conclave_formats::proposals::{ValueError, parse_value};
use conclave_learn::story::next_change;
use conclave_learn::suggestion::{Suggestion, suggest_next};
use conclave_text::headline::headline;
use conclave_text::why::{Question, explain, node_questions};
use conclave_text::{Words, describe_event};

fn paxos() -> Algorithm {
    Algorithm::by_id("paxos").expect("Paxos is built in")
}

fn duel(nodes: u8, seed: u64, values: [&str; 2]) -> Setup {
    let [first, second] = values.map(|value| parse_value(value).expect("a valid value"));
    let setup = Setup::default_for(Algorithm::first()).with_single_decree(paxos()).with_nodes(nodes).with_seed(seed);
    setup.with_duel([(ProcessId::Node(1), first), (ProcessId::Node(nodes), second)], false)
}

/// The titles that Next stops at.
fn story(setup: &Setup) -> Vec<String> {
    let (words, mut player) = (Words::for_scenario(&setup.scenario), Player::new(setup.recording()).expect("a run"));
    let mut titles = vec![headline(&words, player.sim()).title];
    while let Some(next) = next_change(headline, &words, &mut player) {
        assert!(player.seek_bounded(SeekTarget::Moment(next)));
        titles.push(headline(&words, player.sim()).title);
    }
    titles.dedup();
    titles
}

#[test]
fn a_duel_blocks_the_first_proposer_and_ends_on_the_chosen_value() {
    for (nodes, seed) in [(3, 1), (3, 2), (4, 3), (5, 4), (9, 5)] {
        let titles = story(&duel(nodes, seed, ["apple", "pear"]));
        assert_eq!(titles[..2], ["No value is chosen yet", "N1 asks for promises"]);
        assert!(titles.contains(&format!("N{nodes}'s higher ballot blocks N1")), "{titles:#?}");
        assert!(["“apple” is chosen", "“pear” is chosen"].contains(&titles[titles.len() - 1].as_str()), "{titles:#?}");
    }
}

#[test]
fn values_stay_text() {
    for value in ["<b>&\"'", "{$node}", "N1", "1000", "äö🙂"] {
        let mut setup = duel(3, 1, [value, value]);
        setup.scenario.labels.nodes = vec!["alice".into()];
        assert_eq!(story(&setup).pop(), Some(format!("“{value}” is chosen")));
    }
    let errors = [" ", "123456789", "äöüäö", "a\u{1b}b"].map(|text| parse_value(text).err());
    use ValueError::{Empty, TooLong, Unprintable};
    assert_eq!(errors, [Empty, TooLong, TooLong, Unprintable].map(Some));
}

/// Everything that the story, the event log and Why? say about the current moment and about the events from `since` on.
fn texts(words: &Words, sim: &dyn Simulation, since: u64) -> Vec<String> {
    let (story, events) = (headline(words, sim), || sim.history().events().filter(|event| event.id >= since));
    let mut texts = vec![story.title, story.details];
    texts.extend(events().map(|event| describe_event(words, sim, event).text));
    let about_nodes = sim.topology().nodes().flat_map(|node| node_questions(words, sim, node));
    for question in about_nodes.chain(events().map(|event| Question::Event(event.id))).chain([Question::Headline]) {
        let explanation = explain(words, sim, question);
        assert!(!explanation.steps.is_empty(), "{}", explanation.question);
        texts.push(explanation.question);
        for step in explanation.steps {
            texts.extend(step.rule.as_ref().map(|rule| rule.text.to_owned()).into_iter().chain([step.text()]));
        }
    }
    texts
}

#[test]
fn nothing_mentions_leaders_or_elections() {
    let node = |number| Target::Process(ProcessId::Node(number));
    let faults = [
        vec![],
        vec![Fault::Crash(node(3))],
        vec![Fault::Crash(node(1)), Fault::Crash(node(2))],
        vec![Fault::Pause(node(2)), Fault::Isolate(node(1))],
        vec![Fault::TimeoutNow(node(2))],
    ];
    for faults in faults {
        let setup = duel(3, 1, ["apple", "pear"]);
        let (words, mut player) =
            (Words::for_scenario(&setup.scenario), Player::new(setup.recording()).expect("a run"));
        let mut since = 0;
        for tick in 0..50 {
            if tick == 6 {
                for fault in &faults {
                    player.apply_action(fault.clone());
                }
            }
            for text in texts(&words, player.sim(), since) {
                let lower = text.to_lowercase();
                let is_foreign = |word: &str| {
                    ["lead", "follow", "term", "elect", "candida", "vot"].iter().any(|stem| word.starts_with(stem))
                };
                assert!(!lower.split(|c: char| !c.is_alphabetic()).any(is_foreign), "{faults:?}: {text}");
            }
            since = player.sim().event_count();
            player.advance(10 * MILLISECOND);
        }
    }
}

#[test]
fn the_hint_offers_a_duel_unless_one_is_under_way() {
    let setup = duel(3, 1, ["apple", "pear"]);
    let mut player = Player::new(setup.recording()).expect("a run");
    let suggestions = [0, 50 * MILLISECOND, 5 * SECOND].map(|time| {
        player.advance(time);
        suggest_next(player.sim())
    });
    assert_eq!(suggestions, [Suggestion::Duel, Suggestion::Watch, Suggestion::Duel]);
}

#[test]
fn the_picker_switches_between_both_kinds_of_paxos() {
    let single = Setup::default_for(paxos()).with_leader_writes().with_single_decree(paxos());
    assert!(single.scenario.is_single_decree() && single.scenario.script.is_empty());
    assert!(conclave_formats::url::fits_short_url(&single));
    let multi = single.with_algorithm(paxos());
    assert!(!multi.scenario.is_single_decree() && multi.scenario.script.is_empty());
}

#[test]
fn simultaneous_proposals_have_the_other_outcome() {
    let setup = duel(3, 1, ["apple", "pear"]);
    assert_eq!(story(&setup).pop().as_deref(), Some("“apple” is chosen"));
    let proposals =
        [(1, "apple"), (3, "pear")].map(|(node, text)| (ProcessId::Node(node), parse_value(text).expect(text)));
    assert_eq!(story(&setup.with_duel(proposals, true)).pop().as_deref(), Some("“pear” is chosen"));
}

#[test]
fn why_follows_an_adopted_value_back_to_its_client() {
    let setup = duel(3, 1, ["apple", "pear"]);
    let (words, mut player) = (Words::for_scenario(&setup.scenario), Player::new(setup.recording()).expect("a run"));
    player.advance(SECOND);
    let steps = explain(&words, player.sim(), Question::Headline).steps;
    let texts: Vec<String> = steps.iter().map(|step| step.text()).collect();
    assert!(texts.iter().any(|text| text.starts_with("N1 sends Accept with \"apple\"")), "{texts:#?}");
    assert_eq!(texts.last().unwrap(), "A client asks N1 to propose \"apple\".");
}

#[test]
fn later_algorithms_get_the_previous_cluster_size_back() {
    let setup = duel(3, 1, ["apple", "pear"]);
    let size = |setup: &Setup, previous| setup.clone().with_size_before_single_decree(previous).scenario.nodes;
    assert_eq!([None, Some(3), Some(7)].map(|previous| size(&setup, previous)), [5, 3, 7]);
    assert_eq!(size(&setup.clone().with_nodes(4), Some(7)), 4, "the user has chosen another size");
    assert_eq!(size(&Setup::default_for(setup.algorithm()).with_nodes(3), Some(7)), 3, "Multi-Paxos");
}
