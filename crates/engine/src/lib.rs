//! The deterministic core: the simulator, the election algorithms, and everything that runs them without a UI.
//!
//! Each module depends only on those before it: `sim`, `protocols`, `scenarios`, `playback`, then `lab` and `search`.

#[doc(hidden)]
pub mod lab;
#[doc(hidden)]
pub mod playback;
#[doc(hidden)]
pub mod protocols;
#[doc(hidden)]
pub mod scenarios;
pub mod search;
#[doc(hidden)]
pub mod sim;
