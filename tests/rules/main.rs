//! Shows why each protocol rule is needed, and model-checks every event order in small clusters. The model checks take
//! over a minute; skip them with `-- --skip models`.

#[path = "../helpers/quiet.rs"]
mod quiet;
#[path = "../helpers/server.rs"]
mod server;
#[path = "../helpers/servers.rs"]
mod servers;
#[path = "../helpers/story.rs"]
mod story;

mod broken {
    mod bully;
    mod fencing;
    mod paxos;
    mod raft;
    mod raft_members;
    mod recipe;
    mod ring;
    mod small_engines;
    mod zab;
}

mod models {
    mod exploration;
    mod paxos;
    mod raft;
    mod recipe;
    mod zab;
}
