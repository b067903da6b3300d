//! Text for the store panel.

use crate::t;
use conclave_engine::sim::cluster::term_and_role::FencingToken;

pub fn spoken_token(token: FencingToken) -> String {
    t!("store-spoken-token", token)
}
