//! Registers a script with the engine as a runnable algorithm.

use crate::protocol::CustomNode;
use crate::script;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::custom_code::CodeError;

/// Evaluates the top level of `algorithm`'s script and makes the algorithm runnable. Does nothing if it already is.
///
/// # Errors
/// Fails if the script has a mistake, or if no sandbox is installed.
pub fn load(algorithm: Algorithm) -> Result<(), CodeError> {
    let Some(code) = algorithm.code().filter(|_| !algorithm.is_loaded()) else { return Ok(()) };
    algorithm.register_script::<CustomNode>(script::evaluate(code)?.message_kinds);
    Ok(())
}
