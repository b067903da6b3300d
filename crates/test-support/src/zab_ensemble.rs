//! Builds Zab test clusters with preloaded disks.

use crate::cluster::{TestCluster, n};
use conclave_engine::protocols::zab::{Disk, Zab, ZabSettings};
use conclave_engine::sim::protocol::Disk as _;
use conclave_engine::sim::{DataValue, Topology, WorldConfig};

pub type ZabEnsemble = TestCluster<Zab>;

/// A Zab server's disk with `current_epoch` and a single-epoch history that ends at `zxid` (epoch, counter).
pub(crate) fn disk(current_epoch: u64, zxid: [u64; 2]) -> Disk {
    let mut disk = Disk::default();
    let topology = Topology { nodes: 3, servers: 0 };
    let numbers = |numbers: &[u64]| DataValue::List(numbers.iter().map(|&number| DataValue::Number(number)).collect());
    disk.set_initial_field(topology, n(1), "zxid", &numbers(&zxid)).expect("valid zxid");
    disk.set_initial_field(topology, n(1), "current_epoch", &DataValue::Number(current_epoch)).expect("valid epoch");
    disk
}

/// A Zab cluster with one server for each (current epoch, last zxid) in `disks`, where a zxid is `[epoch, counter]`.
/// `configure` can adjust the `WorldConfig`.
pub fn ensemble_with(
    disks: &[(u64, [u64; 2])],
    settings: ZabSettings,
    configure: impl FnOnce(&mut WorldConfig<Zab>),
) -> ZabEnsemble {
    TestCluster::with_config(disks.len() as u8, settings, |config: &mut WorldConfig<Zab>| {
        for (index, &(epoch, zxid)) in disks.iter().enumerate() {
            config.disks.push((n(index as u8 + 1), disk(epoch, zxid)));
        }
        configure(config);
    })
}
