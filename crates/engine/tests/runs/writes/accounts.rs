//! Checks in random runs that the accounts divide the write outages among themselves.

use super::probes::CLUSTERS;
use crate::trials::{Trial, Verdict, assert_holds_on};
use conclave_test_support::sweep;

fn check_run(trial: &mut Trial) -> Vec<Verdict> {
    let script = trial.script.clone();
    let sim = trial.run(&script, usize::MAX / 2, 16);
    let accounts = sim.accounts();
    let failovers = accounts.failovers().iter().filter(|it| !it.is_stall).map(|it| accounts.failover_scope(it));
    let scopes = failovers.chain(accounts.stalls().map(|it| accounts.stall_scope(it)));
    let stated: Vec<_> = scopes.flat_map(|scope| accounts.write_cost(scope).outages).collect();
    let check = |period| match stated.iter().filter(|&&it| it == period).count() {
        1 => Ok(()),
        count => Err(format!("{count} accounts state {period:?}")),
    };
    sim.facts().write_outages().iter().map(|it| it.period).filter(|it| it.from >= script[0].0).map(check).collect()
}

#[test]
fn each_write_outage_is_stated_by_exactly_one_account() {
    assert_holds_on(&CLUSTERS, 100, sweep::size(80, 1_000), check_run);
}
