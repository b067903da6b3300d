//! Tests of users' scripts, run in the native sandbox.

mod api;
mod bug_search;
mod course;
mod failovers;
mod limits;
mod runs;
mod tcp;
mod variants;

use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::custom_code::CodeError;
use conclave_engine::sim::{Micros, Simulation};

fn load(code: &str) -> Result<Algorithm, CodeError> {
    conclave_custom::native::install();
    let algorithm = Algorithm::with_code(code);
    algorithm.load_code().map(|()| algorithm)
}

/// Runs `code` on three nodes.
fn run(code: &str, until: Micros) -> Box<dyn Simulation> {
    let scenario = Scenario { nodes: 3, ..Scenario::new(load(code).expect("valid code")) };
    let mut sim = scenario.open_with_history(100_000).expect("a valid scenario");
    sim.run_until(until);
    sim
}

/// A script with the given handler bodies on lines 3, 4 and 5.
fn script(on_start: &str, on_message: &str, on_timer: &str) -> String {
    format!(
        "const messages = {{ Ping: 'ask' }};
const timers = ['election', 'other'];
function onStart(node) {{ {on_start} }}
function onMessage(node, from, message) {{ {on_message} }}
function onTimer(node, name) {{ {on_timer} }}
function status(node) {{ return node.memory.status ?? {{ role: 'follower' }}; }}
"
    )
}

/// The log lines and errors of N1.
fn output(sim: &dyn Simulation) -> Vec<String> {
    let events = sim.history().events().filter(|event| event.process.number() == 1);
    events.filter_map(|event| sim.text(event.note()?.script_text()?)).collect()
}

/// The first error when `onStart` has this body.
#[track_caller]
fn start_error(body: &str) -> String {
    conclave_custom::first_failure(run(&script(body, "", ""), 0).as_ref())
        .map_or_else(String::new, |failure| failure.text)
}
