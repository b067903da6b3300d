//! Golden tests for output that must be byte-identical natively and in WebAssembly. Run them with `cargo test --test
//! golden`, and again with `--target wasm32-wasip1`. To add a history, write a test here and generate its file with
//! `make golden`.

mod history_format;
mod raft;
#[cfg(not(target_arch = "wasm32"))]
mod readable_traces;
mod zookeeper;

use conclave_engine::sim::Pcg;

#[test]
fn rng_output_is_the_same_on_every_platform() {
    let mut rng = Pcg::new(42, 54);
    let timeouts: Vec<u64> = (0..6).map(|_| rng.between(150_000, 300_000)).collect();
    assert_eq!(timeouts, [244_547, 222_235, 259_051, 227_241, 262_291, 269_489]);
    let wide: Vec<u64> = (0..2).map(|_| rng.between(0, 1 << 40)).collect();
    assert_eq!(wide, [745_184_180_426, 390_713_191_520]);
}

/// Asserts that a formatted history matches its golden file.
macro_rules! same {
    ($name:literal, $history:expr) => {
        #[cfg(not(target_arch = "wasm32"))]
        conclave_test_support::golden::assert_golden(concat!("tests/golden/", $name, ".txt"), &$history);
        #[cfg(target_arch = "wasm32")]
        assert_eq!($history, include_str!(concat!("../../../../tests/golden/", $name, ".txt")));
    };
}

#[test]
fn raft_failover() {
    same!("raft_fail_over", raft::failover());
}

#[test]
fn raft_partition() {
    same!("raft_partition", raft::partition());
}

#[test]
fn raft_pause_and_resume() {
    same!("raft_pauses", raft::pauses());
}

#[test]
fn raft_message_loss() {
    same!("raft_loss", raft::loss());
}

#[test]
fn raft_membership_changes() {
    same!("raft_members", raft::membership_changes());
}

#[test]
fn zab_failover() {
    same!("zab_fail_over", zookeeper::zab_failover());
}

#[test]
fn zookeeper_failover() {
    same!("recipe_fail_over", zookeeper::recipe_failover());
}
