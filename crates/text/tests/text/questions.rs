//! Compare's questions are fair, and their answers agree with their runs for every pair of algorithms.

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{Condition, FaultSchedule, Question, Scenario, comparison_scenario};
use conclave_engine::sim::{FencingMode, MILLISECOND, Micros, SECOND};
use conclave_text::comparison::{ComparisonStats, Elector, ResultRow, Side, answer, conclusion, side_title, verdict};

const CUT: Question = Question::LeaderCut { is_fenced: false };

fn play(scenario: &Scenario, until: Micros) -> Player {
    let mut player = Player::new(Recording::new(scenario.clone())).expect("a valid scenario");
    player.advance(until);
    player
}

fn result(question: Question, id: &str) -> Side {
    let scenario = question.scenario(Algorithm::by_id(id).expect("an algorithm"));
    Side {
        name: id.into(),
        stats: ComparisonStats::new(play(&scenario, question.end()).sim(), &scenario, Some(question)),
    }
}

fn results(question: Question) -> Vec<Side> {
    Algorithm::all().map(|algorithm| result(question, algorithm.id())).collect()
}

#[test]
fn every_algorithm_meets_the_fault_in_the_same_state() {
    for (question, algorithm) in Question::all().flat_map(|question| Algorithm::all().map(move |it| (question, it))) {
        let (scenario, name) = (question.scenario(algorithm), (question.id(), algorithm.id()));
        let player = play(&scenario, Question::FAULT - 1);
        let stats = ComparisonStats::new(player.sim(), &scenario, Some(question));
        assert_eq!((stats.leaders, stats.timeout), (Question::FIRST_LEADER.into(), Some(SECOND)), "{name:?}");
        assert_eq!((stats.unavailable, stats.two_leaders, stats.election_messages), (0, 0, 0), "{name:?}");
        assert_eq!((stats.is_fenced, player.sim().store().stats.accepted), (question.is_fenced(), 1), "{name:?}");
        assert!(Condition::Working(1).holds(player.sim(), 0), "{name:?} is between its check and its write");
        assert_eq!(scenario.config_warning(), None, "{name:?}");
    }
}

#[test]
fn raft_beside_bully_shows_each_trade_off() {
    let expected = [
        ("The minority can't elect a leader", "Each side has a leader", "Only bully elects a second leader"),
        ("The last 2 nodes can't elect a leader", "N3 leads with 2 of 5 nodes left", "only bully continues"),
        ("N5 can't commit, but sold 5 seats twice", "Two leaders sold 5 seats twice", "Both sell a seat twice"),
        ("N5 was fenced and stepped down", "Two leaders keep fencing each other", "Neither sells a seat twice"),
    ];
    for (index, (question, (raft, bully, verdict))) in Question::MAIN.into_iter().zip(expected).enumerate() {
        let sides = ["raft", "bully"].map(|id| result(question, id));
        assert_eq!(sides.each_ref().map(|side| side_title(question, &side.stats)), [raft, bully]);
        let answer = answer(question, &sides);
        assert!(answer.verdict.contains(verdict), "{}", answer.verdict);
        assert_eq!(answer.next, Question::MAIN.get(index + 1).copied());
    }
}

#[test]
fn the_reasons_in_the_verdicts_hold_for_every_algorithm() {
    for Side { name, stats } in results(Question::FollowersCut) {
        let splits = stats.elector == Elector::Neighbors;
        assert_eq!((stats.two_leaders > 0, stats.seats_sold_twice > 1), (splits, splits), "{name}");
    }
    for Side { name, stats } in results(Question::LeaderCrashes) {
        assert!(stats.failover.expect("a failover").abs_diff(SECOND) < 300 * MILLISECOND, "{name}");
        assert_eq!(stats.leaders.is_empty(), stats.elector == Elector::Majority, "{name}");
    }
    for Side { name, stats } in results(CUT) {
        assert_eq!(stats.seats_sold_twice > 0, stats.leaders.contains(Question::FIRST_LEADER), "{name}");
    }
    for Side { name, stats } in results(Question::LeaderCut { is_fenced: true }) {
        assert_eq!((stats.seats_sold_twice, stats.rejected > 0), (0, stats.two_leaders > 0), "{name}");
    }
    for question in Question::PAUSES {
        for Side { name, stats } in results(question) {
            let is_fenced = question.is_fenced();
            assert_eq!((stats.seats_sold_twice == 0, stats.rejected > 0), (is_fenced, is_fenced), "{name}");
        }
    }
}

#[test]
fn every_pair_gets_one_sentence_whichever_side_each_is_on() {
    for question in Question::all() {
        let sides = results(question);
        for (left, right) in sides.iter().flat_map(|left| sides.iter().map(move |right| (left, right))) {
            let verdict = answer(question, &[left.clone(), right.clone()]).verdict;
            assert_eq!(verdict, answer(question, &[right.clone(), left.clone()]).verdict);
            assert_eq!(verdict.find('.'), Some(verdict.len() - 1), "{verdict}");
        }
    }
}

#[test]
fn a_leader_that_steps_down_in_time_leads_to_the_paused_leader() {
    let answer = answer(CUT, &["lease", "raft"].map(|id| result(CUT, id)));
    assert_eq!(
        answer.verdict,
        "Only raft sells a seat twice in this run, because a timer makes the lease leader step down in time."
    );
    assert_eq!(answer.next, Some(Question::LeaderPaused { is_fenced: false }));
}

#[test]
fn outages_are_compared_only_under_one_definition() {
    let sides = results(CUT);
    for (left, right) in sides.iter().flat_map(|left| sides.iter().map(move |right| (left, right))) {
        let pair = [left.clone(), right.clone()];
        // An outage that starts at the fault, as in Raft, lasts at least until the failover.
        let counts_from_fault = |side: &Side| side.stats.unavailable + 100 * MILLISECOND > side.stats.failover.unwrap();
        let has_row = ResultRow::comparable(&pair).contains(&ResultRow::Unavailable);
        assert_eq!(has_row, pair.iter().all(counts_from_fault), "{} and {}", left.name, right.name);
    }
}

#[test]
fn other_faults_are_summed_up_with_their_timeout_and_real_fencing() {
    let side = |id: &str, schedule: &str| {
        let (algorithm, schedule) = (Algorithm::by_id(id).unwrap(), FaultSchedule::by_id(schedule).unwrap());
        let scenario = comparison_scenario(algorithm, FencingMode::Auto, schedule);
        Side { name: id.into(), stats: ComparisonStats::new(play(&scenario, 5 * SECOND).sim(), &scenario, None) }
    };
    assert_eq!(side("raft", "none").stats.unavailable, 0, "startup doesn't count");
    assert!(verdict(&side("bully", "crash").stats).ends_with("with a 310 ms timeout."));
    let sides = ["raft", "bully"].map(|id| side(id, "minority"));
    assert!(verdict(&sides[1].stats).ends_with("sold twice without fencing."));
    assert!(conclusion(&sides).starts_with("In bully, the writes carry no fencing token"));
}

#[test]
fn a_pause_that_costs_more_than_one_seat_is_explained() {
    let question = Question::LeaderPaused { is_fenced: false };
    let raft = result(question, "raft");
    for side in results(question) {
        let notes = answer(question, &[raft.clone(), side.clone()]).notes.join(" ");
        let is_explained = notes.contains(&format!("In {}, it ", side.name));
        assert_eq!(is_explained, side.stats.seats_sold_twice > 1, "{}: {notes}", side.name);
        assert_eq!(notes.contains("highest ID"), side.name == "bully", "{}: {notes}", side.name);
    }
}

#[test]
fn fencing_is_not_said_to_end_a_split_brain() {
    let question = Question::LeaderCut { is_fenced: true };
    for side in results(question) {
        let notes = answer(question, &[side.clone(), side.clone()]).notes.join(" ");
        assert_eq!(notes.contains("split brain goes on"), side.stats.elector == Elector::Neighbors, "{}", side.name);
    }
}

#[test]
fn a_gap_in_the_time_with_two_leaders_is_put_down_to_its_cause() {
    let side = |id: &str, fencing, schedule: &str| {
        let (algorithm, schedule) = (Algorithm::by_id(id).unwrap(), FaultSchedule::by_id(schedule).unwrap());
        let scenario = comparison_scenario(algorithm, fencing, schedule);
        Side { name: id.into(), stats: ComparisonStats::new(play(&scenario, 12 * SECOND).sim(), &scenario, None) }
    };
    for id in ["zab", "lease", "zookeeper"] {
        let sides = ["raft", id].map(|id| side(id, FencingMode::Off, "alone"));
        let expected = format!("Only the leader in {id} steps down on a timer. Real raft systems often add one");
        assert!(conclusion(&sides).contains(&expected), "{}", conclusion(&sides));
        assert_eq!(sides.each_ref().map(|side| ResultRow::StepDown.value(&side.stats)), ["when told", "on a timer"]);
    }
    let sides = [FencingMode::On, FencingMode::Off].map(|fencing| side("raft", fencing, "minority"));
    assert!(conclusion(&sides).contains("the store's rejection makes the old leader step down"));
    let sides = ["raft", "bully"].map(|id| side(id, FencingMode::Off, "pause"));
    assert!(conclusion(&sides).contains("In bully, the resumed leader doesn't step down"), "{sides:?}");
    let sides = ["raft", "lease"].map(|id| side(id, FencingMode::Off, "pause"));
    assert!(!conclusion(&sides).contains("timer"), "no timer helps a paused leader: {}", conclusion(&sides));
}

#[test]
fn fencing_gets_credit_only_where_it_rejected_a_write() {
    let side = |id: &str, fencing| {
        let scenario =
            comparison_scenario(Algorithm::by_id(id).unwrap(), fencing, FaultSchedule::by_id("alone").unwrap());
        Side { name: id.into(), stats: ComparisonStats::new(play(&scenario, 12 * SECOND).sim(), &scenario, None) }
    };
    let unused = conclusion(&[side("zab", FencingMode::On), side("raft", FencingMode::Off)]);
    assert!(unused.starts_with("Only the store in zab checks fencing tokens, but it hasn't had to"), "{unused}");
    let safe = conclusion(&[side("raft", FencingMode::On), side("zab", FencingMode::Off)]);
    assert!(safe.contains("In zab, no seat was sold twice even without it") && !safe.contains("difference"), "{safe}");
    let one = conclusion(&[side("zab", FencingMode::On), side("raft", FencingMode::On)]);
    assert!(one.starts_with("The token check protects the store in raft. In zab, it hasn't had to"), "{one}");
}

#[test]
fn a_store_that_gets_no_tokens_is_not_said_to_skip_the_check() {
    let side = |id: &str, fencing| {
        let scenario =
            comparison_scenario(Algorithm::by_id(id).unwrap(), fencing, FaultSchedule::by_id("pause").unwrap());
        Side { name: id.into(), stats: ComparisonStats::new(play(&scenario, 12 * SECOND).sim(), &scenario, None) }
    };
    for other in ["raft", "bully"] {
        let text = conclusion(&[side("lease", FencingMode::Auto), side(other, FencingMode::Auto)]);
        assert!(text.contains("carry no fencing token") && !text.contains("check"), "{text}");
    }
    let text = conclusion(&[side("lease", FencingMode::On), side("ring", FencingMode::On)]);
    assert!(text.contains("the store issues") && text.contains("block each other"), "{text}");
}
