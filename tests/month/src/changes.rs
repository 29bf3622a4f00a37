//! Keys, staff and the protocol change in the evening, as the runbooks say.

use crate::checks::routine_audits;
use crate::consortium::{
    Consortium, EF_NODE, PRIVATE_CODES, await_status, enrol_teller, join_clearing, publish_sealing_key,
};
use crate::parties::Role::{Alice, Bob, Fees, Firm, Newcomer, Settlement};
use crate::parties::{AB, BANKS, CD, EF, GH};
use crate::plan::Change;
use crate::programs::{sleep, until};
use crate::report::Outcome;
use crate::world::{World, get_json, list, unexpected};
use futures::future::try_join_all;
use syndic_tests::network::members::{decide, replace_vote_key, vote_key_of};
use syndic_tests::network::time::block_on;

impl Consortium {
    pub(crate) fn change(&mut self, change: Change) -> Outcome {
        let world = &*self.world.clone();
        world.programs.log(&format!("{change:?}"));
        match change {
            Change::CustomerKeys => block_on(try_join_all([AB, CD].map(|bank| replace_phone(world, bank)))).map(drop),
            Change::Clerk => block_on(replace_clerk(world)),
            Change::Teller => block_on(replace_teller(world)),
            Change::SettlementKeys => block_on(self.replace_settlement_keys()),
            Change::SealingKeys => block_on(self.replace_sealing_keys()),
            Change::GatewayKey => self.replace_gateway_key(),
            Change::OperatorKey => {
                let (fees, file) = (Fees.at(GH), Fees.at(GH).operator());
                let key = world.programs.new_key(&file);
                decide(&self.shared, &["--operator-key", &format!("GH={key}")], &[CD, EF]);
                block_on(world.run(fees, &format!("account set-keys {fees} --holder {key} --key {file}.old")))
            }
            Change::VoteKey => {
                let node = &self.shared.nodes[EF_NODE];
                let former = vote_key_of(node, EF).unwrap();
                replace_vote_key(&self.shared, node, &["--while-running"]);
                self.elect()?;
                block_on(await_status(node, "use its new key", |status| status["voting"]["vote_key"] != former))
            }
            Change::Protocol5 => self.vote_for("protocol=5"),
            Change::Protocol6 => self.vote_for("protocol=6"),
            Change::Protocol7 => self.vote_for("protocol=7"),
            Change::IncrementalBackup => {
                self.back_up();
                Ok(())
            }
            Change::RoutineAudit => block_on(routine_audits(world)),
            Change::BankStoreRestored => self.restore_bank_store(),
        }
    }

    fn vote_for(&self, protocol: &str) -> Outcome {
        // Nodes report their versions with their readiness.
        self.elect()?;
        decide(&self.shared, &["--set", protocol], &[CD, EF]);
        decide(&self.private, &["--set", protocol], &PRIVATE_CODES[1..3]);
        self.elect()
    }

    pub(crate) async fn await_protocol(&mut self, version: u64) -> Outcome {
        for node in self.shared.nodes.iter().chain(&self.private.nodes) {
            await_status(node, "activate the protocol", |status| status["protocol"]["in_force"] == version).await?;
        }
        self.protocol = version;
        Ok(())
    }

    /// What the banks do on the morning after the vote.
    pub(crate) async fn adopt_protocol_5(&mut self) -> Outcome {
        self.await_protocol(5).await?;
        try_join_all(BANKS.map(|bank| self.publish_profile(bank))).await?;
        until(async || {
            let banks = list(&get_json(&format!("{}/v1/banks", self.world.private_urls[0])).await?, "banks");
            let has = |code: &&str| {
                banks.iter().any(|bank| bank["institution"] == *code && bank["profile"]["line_version"] == 2)
            };
            if [CD, EF].iter().all(has) { Ok(()) } else { Err(format!("the private ledger lacks profiles: {banks:?}")) }
        })
        .await?;
        // Each gateway reads the directory by itself.
        sleep(3000).await;
        Ok(())
    }

    async fn publish_profile(&self, bank: &'static str) -> Outcome {
        let (world, account) = (&self.world, Settlement.at(bank));
        let (own, shared) = (world.public_url(Alice.at(bank)), world.public_url(account));
        let books = match bank {
            CD => format!("private-ledger --private-numbers 1-3999 --shared-url {shared}"),
            EF => "core --private-numbers 1-3999".to_owned(),
            _ => "none".to_owned(),
        };
        join_clearing(world, bank).await?;
        world.operate(account, &format!("directory publish {bank} --public-url {own} --books {books}")).await?;
        if [CD, EF].contains(&bank) {
            self.grant_gateway(bank).await?;
            world.succeed(&format!("syndic-gateway upgrade --config {bank}.toml")).await?;
        }
        Ok(())
    }

    async fn replace_settlement_keys(&mut self) -> Outcome {
        for bank in [CD, EF] {
            self.world.programs.new_key(&format!("{bank}-settlement.key"));
            self.grant_gateway(bank).await?;
            self.kill_gateways(&[bank]);
            self.start_gateways().await?;
            let account = Settlement.at(bank);
            self.world.sign(account, &format!("restricted-key revoke {account} {bank}-settlement.key.old")).await?;
        }
        Ok(())
    }

    async fn replace_sealing_keys(&mut self) -> Outcome {
        for bank in [CD, EF] {
            self.world.programs.new_key(&format!("{bank}-sealing.key"));
            self.kill_gateways(&[bank]);
            self.start_gateways().await?;
            publish_sealing_key(&self.world, bank, "").await?;
        }
        Ok(())
    }

    fn replace_gateway_key(&mut self) -> Outcome {
        self.kill_gateways(&[CD]);
        self.world.programs.new_key("gateway.key");
        let line = "syndic-gateway replace-key --config CD.toml --old-key gateway.key.old";
        let said = block_on(self.world.programs.run(line));
        let proposal =
            said.out.lines().chain(said.err.lines()).find_map(|line| line.split_once("proposal create --by CD "));
        let changes: Vec<&str> = proposal.ok_or_else(|| unexpected(line, &said))?.1.split(' ').collect();
        decide(&self.private, &changes, &PRIVATE_CODES[1..3]);
        block_on(self.world.succeed(line))?;
        block_on(self.start_gateways())
    }
}

/// Bob's rent and subscriptions must go on.
async fn replace_phone(world: &World, bank: &'static str) -> Outcome {
    let bob = Bob.at(bank);
    let (key, former) = (world.programs.new_key(&format!("{bob}.key")), format!("--key {bob}.key.old --timeout 300"));
    world.run(bob, &format!("account set-keys {bob} --holder {key} {former}")).await?;
    world.locked_out(bob, &format!("transfer 1 EUR --from {bob} --to {} {former}", Alice.at(bank))).await
}

/// A payroll that the former clerk stored, and that is approved, must still be paid.
async fn replace_clerk(world: &World) -> Outcome {
    let (firm, payee) = (Firm.at(CD), Alice.at(CD));
    world.sign(firm, &format!("restricted-key revoke {firm} {firm}-clerk.key")).await?;
    let request = format!("transfer 1 EUR --from {firm} --to {payee} --for-approval farewell --key {firm}-clerk.key");
    world.locked_out(firm, &request).await?;
    world.programs.new_key(&format!("{firm}-clerk.key"));
    world.grant_clerk(firm).await
}

async fn replace_teller(world: &World) -> Outcome {
    let customer = Newcomer.at(AB);
    let open = format!(
        "account open {customer} --holder {} --key teller.key",
        world.programs.new_key(&format!("{customer}.key"))
    );
    world.operate(customer, "restricted-key revoke AB teller.key").await?;
    world.locked_out(customer, &open).await?;
    enrol_teller(world).await?;
    world.run(customer, &open).await
}
