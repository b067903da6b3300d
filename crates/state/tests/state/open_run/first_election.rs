//! The words of the web app's first load must not change when the full narrator arrives.

use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{MILLISECOND, SECOND};
use conclave_formats::Setup;
use conclave_state::open_run::OpenRun;
use conclave_text::failover::RowKind;
use conclave_text::headline::Narrator;

#[test]
fn both_narrators_agree_about_the_default_run() {
    let mut run = OpenRun::new(Setup::default_for(Algorithm::first()), false);
    for at in (0..1_000).map(|ms| ms * MILLISECOND).chain((1..30).map(|seconds| seconds * SECOND)) {
        run.seek(at);
        let words = run.words();
        let sim = run.sim();
        assert_eq!(sim.now(), at);
        let narrate = |narrator: Narrator| {
            let rows = sim.facts().latest_failover().map(|failover| (narrator.rows)(&words, sim, failover));
            let win = rows.into_iter().flatten().find(|row| row.kind == RowKind::Win);
            ((narrator.headline)(&words, sim), win)
        };
        assert_eq!(narrate(Narrator::FIRST_ELECTION), narrate(Narrator::current()), "at {at} µs");
    }
}
