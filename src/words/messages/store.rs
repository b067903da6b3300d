//! Text for the store panel.

use crate::sim::reign::FencingToken;

pub fn spoken_token(token: FencingToken) -> String {
    t!("store-spoken-token", token)
}
