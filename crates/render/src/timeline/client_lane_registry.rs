//! Holds the client lane's renderer, which the web app loads as a separate chunk on the first client request.

use super::display_list::DisplayList;
use super::draw::TimelineScene;
use super::hit_test::Hit;
use std::sync::OnceLock;

/// The functions that draw, hit-test and describe the timeline's row of client requests.
pub struct ClientLaneRenderer {
    pub draw: fn(&TimelineScene<'_>, f64, &mut DisplayList),
    pub hit_test: fn(&TimelineScene<'_>, f64) -> Option<Hit>,
    /// Describes the client request that a hit test found under the pointer.
    pub describe: fn(&TimelineScene<'_>, &Hit) -> Option<String>,
}

static RENDERER: OnceLock<ClientLaneRenderer> = OnceLock::new();

pub fn register_client_lane(renderer: ClientLaneRenderer) {
    RENDERER.get_or_init(|| renderer);
}

pub fn client_lane_renderer() -> Option<&'static ClientLaneRenderer> {
    RENDERER.get()
}
