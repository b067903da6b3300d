use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{DEFAULT_CAPACITY, Fault, Initiator, SECOND, Target};

/// Isolates a Raft leader, and prints what each node believes beside what is true of it.
#[allow(clippy::print_stdout)]
fn main() {
    let raft = Algorithm::by_id("raft").expect("a built-in algorithm");
    let mut sim = Scenario::new(raft).open_with_history(DEFAULT_CAPACITY).expect("a valid scenario");
    sim.run_until(2 * SECOND);
    sim.inject(Initiator::User, &Fault::Isolate(Target::Leader));
    sim.run_until(4 * SECOND);

    for node in sim.nodes() {
        println!("{}: role {:?}, standing {:?}", node.id(), node.role(), node.standing());
    }
    for tenure in sim.facts().tenures() {
        println!("{} became leader at {} µs", tenure.process, tenure.from);
    }
}
