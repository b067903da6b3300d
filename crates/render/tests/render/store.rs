//! The store draws its work and gives one verdict, and a stale writer looks stale until its write has landed.

use super::picture::{laptop, picture, run, texts};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{
    Fault, Initiator, MILLISECOND, ProcessId, ResumeOrder, SECOND, Simulation, Target, WriteOutcome,
};
use conclave_render::picture::{Mark, Picture, StageOptions, render_marks};
use conclave_test_support::scenario_run::{ScenarioRun, builtin_scenario};
use conclave_test_support::sweep;

fn verdict(picture: &Picture) -> &str {
    texts(&picture.store).last().expect("a verdict")
}

/// The term that colors the item with `number`.
fn item_term(picture: &Picture, number: u64) -> Option<u64> {
    picture.store.iter().find_map(|mark| match mark {
        Mark::Colored(term, marks) if texts(marks) == [number.to_string()] => Some(term.as_ref()?.number),
        _ => None,
    })
}

fn step_until(run: &mut ScenarioRun, holds: impl Fn(&dyn Simulation) -> bool) {
    while !holds(run.sim.as_ref()) {
        assert!(run.sim.now() < 60 * SECOND, "the condition never held");
        run.run_until(run.sim.now() + MILLISECOND);
    }
}

#[test]
fn a_seat_that_is_sold_twice_turns_red_and_names_both_sellers() {
    let mut run = ScenarioRun::builtin("raft-minority-writes");
    step_until(&mut run, |sim| sim.store().stats.lost_updates > 0);
    let seat = run.sim.store().ledger.back().expect("a write").number + 1;
    let picture = picture(run.sim.as_ref(), &laptop());
    assert!(verdict(&picture).contains(&format!(" sold seat {seat} to ")), "{}", verdict(&picture));
    assert!(verdict(&picture).contains("N1") && verdict(&picture).contains("N5"));
    assert!(texts(&picture.store).contains(&"×2") && item_term(&picture, seat).is_none());
    assert_eq!(item_term(&picture, seat - 1), Some(1));
}

#[test]
fn a_rejection_appears_only_once_the_write_has_arrived() {
    let mut run = ScenarioRun::new(&builtin_scenario("raft-minority-writes").with_correct_fencing());
    let has_shield = |sim: &dyn Simulation| render_marks(&picture(sim, &laptop()).store).contains("st-shield");
    step_until(&mut run, has_shield);
    let write = *run.sim.store().ledger.back().expect("a write");
    assert!(write.outcome == WriteOutcome::Rejected && run.sim.now() - write.at < MILLISECOND, "{write:?}");
    let expected = format!("Rejected N1's sale of seat {}: token 1 is lower than 2", write.number + 1);
    let phone = picture(run.sim.as_ref(), &StageOptions { width: 375.0, height: 400.0, ..laptop() });
    for (index, token) in [(0, "token 1"), (4, "token 2")] {
        let lines = [texts(&phone.nodes[index].text), texts(&phone.nodes[index].note)].concat();
        assert!(lines.iter().any(|line| line.ends_with(token)), "{lines:?}");
    }
    let picture = picture(run.sim.as_ref(), &laptop());
    assert_eq!(render_marks(&picture.store).matches("st-protected").count(), 1, "the seat is marked");
    assert!(verdict(&picture) == expected && picture.describe_boxes().ends_with(&expected), "{}", verdict(&picture));
}

#[test]
fn a_woken_writer_looks_stale_until_its_write_lands_in_every_algorithm_and_workload() {
    let cases = Algorithm::all().flat_map(|one| ["database", "scheduler", "partition"].map(|job| (one.id(), job)));
    for (algorithm, job) in sweep::sample(cases, 7) {
        let mut run = run(&format!("{{algorithm: {algorithm}, work: {{job: {job}}}}}"), 5 * SECOND);
        let old = run.leaders()[0];
        step_until(&mut run, |sim| sim.node(old).work().task().is_some());
        run.sim.inject(Initiator::User, &Fault::Pause(Target::Process(old)));
        let paused = picture(run.sim.as_ref(), &laptop());
        assert!(verdict(&paused).starts_with(&format!("{old} was paused")), "{}", verdict(&paused));
        run.run_until(20 * SECOND);
        run.sim.inject(Initiator::User, &Fault::Resume(Target::Process(old), ResumeOrder::TimersFirst));
        let writes = |sim: &dyn Simulation| sim.store().ledger.back().filter(|write| write.writer == old).copied();
        let write = loop {
            let picture = picture(run.sim.as_ref(), &laptop());
            let node = &picture.nodes[usize::from(old.number()) - 1];
            assert!(texts(&node.text).contains(&"Old leader"), "{algorithm}, {job}: {:?}", texts(&node.text));
            assert!(picture.links.iter().any(|link| (link.model.a, link.model.b) == (old, ProcessId::Store)));
            match writes(run.sim.as_ref()) {
                Some(write) => break write,
                None => drop(run.sim.step()),
            }
        };
        // The row has long moved on, but still shows the item that the verdict is about.
        let number = (write.number + u64::from(job == "database")).to_string();
        let is_shown = texts(&picture(run.sim.as_ref(), &laptop()).store).contains(&number.as_str());
        assert!(is_shown || write.outcome == WriteOutcome::Accepted, "{algorithm}, {job}: {write:?}");
        let later = picture(run.run_until(25 * SECOND).sim.as_ref(), &laptop());
        assert!(later.nodes.iter().all(|node| !texts(&node.text).contains(&"Old leader")), "{algorithm}, {job}");
    }
}

#[test]
fn a_small_stage_keeps_the_verdict_and_a_small_compared_run_keeps_the_seats() {
    let mut run = ScenarioRun::builtin("raft-minority-writes");
    step_until(&mut run, |sim| sim.store().stats.lost_updates > 0);
    let [alone, compared] = [false, true].map(|is_compared| {
        picture(run.sim.as_ref(), &StageOptions { width: 375.0, height: 210.0, is_compared, ..laptop() })
    });
    assert!(texts(&alone.store).len() == 1 && verdict(&alone).contains("sold"), "{:?}", texts(&alone.store));
    assert_eq!(verdict(&compared), "×2");
}
