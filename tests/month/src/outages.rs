//! Machines fail during the day's work, and operators restore them as the runbooks say.

use crate::consortium::{AB_MACHINES, Consortium, GH_NODE, REPLICAS};
use crate::parties::{CD, EF};
use crate::plan::Outage;
use crate::programs::until;
use crate::report::Outcome;
use crate::world::get_json;
use std::time::Duration;
use syndic_tests::network::processes::Node;
use syndic_tests::network::time;

/// The length of an outage that stops payments.
const DOWNTIME: Duration = Duration::from_secs(1);

impl Consortium {
    /// Adds a backup to the repository from which lost chains are restored.
    pub(crate) fn back_up(&self) {
        let repository = self.shared.argument("backup");
        self.shared.nodes[REPLICAS[1]].maintain(&["backup", "--incremental", &repository, "--chain-only"]).done();
    }

    /// `work` lets the day's work go on for a while, or with `None` until it is done.
    pub(crate) fn suffer(&mut self, outage: Outage, work: &mut dyn FnMut(Option<Duration>)) -> Outcome {
        self.world.programs.log(&format!("{outage:?}"));
        match outage {
            Outage::ValidatorFails => {
                let failed = self.ab_voter;
                self.ab_voter = AB_MACHINES[usize::from(failed == AB_MACHINES[0])];
                self.shared.nodes[failed].kill();
                work(None);
                let standby = &self.shared.nodes[self.ab_voter];
                time::block_on(until(async || {
                    let list = get_json(&format!("{}/v1/standbys", standby.url())).await?;
                    let has_taken_over = list["standbys"][0]["is_swapped"] == (failed == AB_MACHINES[0]);
                    if has_taken_over { Ok(()) } else { Err(format!("the standby did not take over: {list}")) }
                }))?;
                self.shared.nodes[failed].start();
            }
            Outage::ReplicaLosesChain | Outage::ValidatorLosesChain => {
                let backup = self.shared.argument("backup");
                let node =
                    &mut self.shared.nodes[if outage == Outage::ReplicaLosesChain { REPLICAS[0] } else { GH_NODE }];
                node.kill();
                for store in ["data/chain", "data/batches"] {
                    std::fs::remove_dir_all(node.directory.join(store)).unwrap();
                }
                work(None);
                node.maintain(&["restore", &backup]).done();
                node.start();
            }
            Outage::PrivateLedgerLosesPower => {
                Node::kill_all(&mut self.private.nodes);
                work(Some(DOWNTIME));
                self.private.nodes.iter_mut().for_each(Node::start);
            }
            Outage::GatewaysCrash => {
                self.kill_gateways(&[CD, EF]);
                work(Some(DOWNTIME));
                time::block_on(self.start_gateways())?;
            }
            Outage::DatabaseCrashes => {
                self.database.kill();
                work(Some(DOWNTIME));
                self.database.start();
            }
        }
        work(None);
        time::block_on(self.await_nodes())?;
        if outage == Outage::ValidatorFails { self.elect() } else { Ok(()) }
    }
}
