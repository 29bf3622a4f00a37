//! The banks' machines, and their set-up under protocol 4.

use crate::books::TARIFF;
use crate::core_system::{CoreSystem, TOKEN};
use crate::parties::{AB, BANKS, CD, EF, GH, Home, LEDGER_BANKS, Party, Role, decimal};
use crate::plan::{POINTS, VOUCHER_CENTS, VOUCHERS};
use crate::programs::{Programs, Running, until};
use crate::report::{Outcome, Report};
use crate::uses::{INVOICE_LAYOUT, LAYOUT, WAGES_LAYOUT};
use crate::world::{World, get, get_json};
use futures::future::try_join_all;
use std::fmt::Write;
use std::process::Command;
use std::rc::Rc;
use std::time::Duration;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::{Network, Node, number, text};
use syndic_tests::network::shell::checkout;
use syndic_tests::network::{ports, time};
use syndic_types::calendar::DAY;

/// Indexes among the shared ledger's nodes, which begin with those of [`BANKS`].
pub(crate) const AB_MACHINES: [usize; 2] = [0, 4];
pub(crate) const REPLICAS: [usize; 2] = [5, 6];
pub(crate) const CD_NODE: usize = 1;
pub(crate) const EF_NODE: usize = 2;
pub(crate) const GH_NODE: usize = 3;
pub(crate) const PRIVATE_CODES: [&str; 4] = [CD, "CDA", "CDB", "CDC"];
const PARAMETERS: &str = "protocol = 4\nidle_interval = 2000\n";
const EPOCH_MILLISECONDS: u64 = 60_000;

pub(crate) struct Gateway {
    pub(crate) bank: &'static str,
    name: &'static str,
    api: u16,
    metrics: u16,
    pub(crate) process: Option<Running>,
}

pub(crate) struct Database {
    directory: tempfile::TempDir,
    port: u16,
}

impl Database {
    fn script(&self, action: &str) -> Command {
        let mut command = Command::new(checkout().join("scripts/services.sh"));
        command.arg(action).arg(self.directory.path());
        command
    }

    /// Returns the connection string.
    pub(crate) fn start(&self) -> String {
        let output = self.script("postgres-start").arg(self.port.to_string()).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).unwrap().trim().to_owned()
    }

    /// Runs one of PostgreSQL's client programs.
    pub(crate) fn client(program: &str, arguments: &[&str]) {
        let directory =
            Command::new(checkout().join("scripts/services.sh")).arg("postgres-install").output().unwrap().stdout;
        let program = format!("{}/{program}", String::from_utf8(directory).unwrap().trim());
        let output = Command::new(program).args(arguments).output().unwrap();
        assert!(output.status.success(), "{output:?}");
    }

    pub(crate) fn kill(&self) {
        assert!(self.script("postgres-kill").status().unwrap().success());
    }
}

impl Drop for Database {
    fn drop(&mut self) {
        let _ = self.script("postgres-stop").output();
    }
}

/// The fields are in the order in which they must end.
pub(crate) struct Consortium {
    pub(crate) gateways: [Gateway; 3],
    pub(crate) database: Database,
    pub(crate) private: Network,
    pub(crate) shared: Network,
    pub(crate) world: Rc<World>,
    pub(crate) connection: String,
    /// The one of [`AB_MACHINES`] that must vote on the next morning.
    pub(crate) ab_voter: usize,
    pub(crate) protocol: u64,
}

impl Drop for Consortium {
    fn drop(&mut self) {
        if self.world.programs.has_fault() || self.world.report.has_passed() && !std::thread::panicking() {
            return;
        }
        for (index, node) in self.shared.nodes.iter().chain(&self.private.nodes).enumerate() {
            self.world.programs.write(&format!("node-{index}-{}.log", node.code), &node.log());
        }
        let directory = self.world.programs.directory.path();
        if std::fs::rename(directory, directory.with_extension("failed")).is_ok() {
            eprintln!("the logs are in {}.failed; month.log lists the commands", directory.display());
        }
    }
}

/// The genesis settings of a ledger. Creates its customers' keys.
fn genesis(programs: &Programs, home: Home, issuer: &str) -> String {
    let mut text = format!(
        "{PARAMETERS}epoch_length = {EPOCH_MILLISECONDS}\n[[assets]]\n\
         asset = 'EUR'\nissuer = '{issuer}'\nkind = 'currency'\ndecimals = 2\nname = 'Euro'\n"
    );
    for party in Party::all().into_iter().filter(|party| party.home() == home && !is_opened_later(*party)) {
        let mut keys = vec![programs.new_key(&format!("{party}.key"))];
        keys.extend((party.role == Role::Firm).then(|| programs.new_key(&format!("{party}-second.key"))));
        writeln!(text, "[[accounts]]\naccount = '{party}'\nkeys = {keys:?}\nthreshold = {}", keys.len()).unwrap();
        if party.opening_cents() > 0 {
            writeln!(text, "holdings = {{ EUR = '{}' }}", decimal(party.opening_cents())).unwrap();
        }
    }
    if home == Home::Private {
        let key = programs.new_key("gateway.key");
        for bank in [AB, EF, GH] {
            writeln!(text, "[[institutions]]\ncode = '{bank}'\nname = '{bank}'\noperator_keys = ['{key}']").unwrap();
        }
    }
    text
}

/// These share an operator's key.
const fn is_opened_later(party: Party) -> bool {
    matches!(party.role, Role::Fees | Role::Position | Role::Suspense)
}

/// All four machines of AB then share one bank store.
fn add_standby_and_replicas(shared: &mut Network, database: &str) {
    shared.add_standby(AB_MACHINES[0]);
    let standby = &shared.nodes[AB_MACHINES[1]];
    let file: serde_json::Value =
        serde_json::from_slice(&std::fs::read(standby.directory.join("standby.json")).unwrap()).unwrap();
    let upstreams = [
        shared.as_upstream(AB_MACHINES[0]),
        format!("{}@127.0.0.1:{}", text(&file["standby"], "link_key"), standby.listen),
    ];
    shared.wait("the standby answers", || standby.status());
    let replicas = REPLICAS.map(|_| shared.add_replica(&upstreams));
    AB_MACHINES.into_iter().for_each(|index| shared.nodes[index].serve_replicas(&replicas.each_ref()));
    for index in AB_MACHINES.into_iter().chain(REPLICAS) {
        let node = &mut shared.nodes[index];
        node.configure(&format!("bank_database = '{database}'"));
        if AB_MACHINES.contains(&index) {
            assert!(node.stop().success());
        }
        node.start();
    }
}

impl Consortium {
    pub(crate) fn found(report: &Rc<Report>, fault: Option<&'static str>) -> Self {
        let programs = Programs::new(fault);
        let mut shared = Cluster::always_virtual(&BANKS, &genesis(&programs, Home::Shared, AB));
        let mut private = Cluster::found_another(&PRIVATE_CODES, &genesis(&programs, Home::Private, CD));
        for (name, network) in [("shared", &shared), ("private", &private)] {
            std::os::unix::fs::symlink(network.path(""), programs.path(name)).unwrap();
        }
        programs.write("token", TOKEN);
        programs.write("layout.toml", LAYOUT);
        programs.write("invoices.toml", INVOICE_LAYOUT);
        programs.write("wages.toml", WAGES_LAYOUT);
        let database = Database { directory: tempfile::tempdir().unwrap(), port: ports::lease() };
        let connection = database.start();
        shared.nodes.iter().for_each(|node| node.configure(&format!("advertise = '127.0.0.1:{}'", node.listen)));
        let gateways = [(CD, "CD"), (CD, "CD-second"), (EF, "EF")].map(|(bank, name)| Gateway {
            bank,
            name,
            api: ports::lease(),
            metrics: ports::lease(),
            process: None,
        });
        for node in &private.nodes {
            node.configure(&format!(
                "gateways = 'http://127.0.0.1:{},http://127.0.0.1:{}'",
                gateways[0].api, gateways[1].api
            ));
            node.configure(&format!("gateway_token = '{}'", programs.path("token").display()));
        }
        shared.start_all();
        add_standby_and_replicas(&mut shared, &connection);
        private.start_all();
        programs.pace_cluster();
        let entrances = [(AB, &REPLICAS[..]), (CD, &[CD_NODE]), (EF, &[EF_NODE]), (GH, &[GH_NODE, REPLICAS[1]])];
        let world = Rc::new(World {
            programs,
            core: CoreSystem::new(report.clone()),
            report: report.clone(),
            shared_urls: entrances
                .map(|(bank, own)| (bank, own.iter().map(|index| shared.nodes[*index].url()).collect()))
                .into(),
            private_urls: private.nodes.iter().map(Node::url).collect(),
            first_morning: (time::now().get() / DAY + 1) * DAY + DAY / 3,
        });
        Self { gateways, database, private, shared, world, connection, ab_voter: AB_MACHINES[0], protocol: 4 }
    }

    /// Lets the night pass.
    pub(crate) fn wake(&self, day: u64) -> Outcome {
        Cluster::skip(Duration::from_millis(self.world.first_morning + day * DAY - time::now().get()));
        self.world.report.day.set(day);
        time::block_on(async {
            self.await_nodes().await?;
            for node in [self.ab_voter, CD_NODE, EF_NODE, GH_NODE].map(|index| &self.shared.nodes[index]) {
                await_status(node, "vote", |status| status["voting"]["state"] == "voting").await?;
            }
            Ok(())
        })
    }

    /// Waits for the night's settlement cycle. It runs only once the clock has jumped, and would include the morning's obligations.
    pub(crate) async fn await_settlement(&self) -> Outcome {
        let url = format!("{}/v1/settlement?currency=EUR", self.world.shared_urls[GH][0]);
        until(async || {
            let clearing = get_json(&url).await?;
            let is_closed = number(&clearing, "cutoff") > Some(time::now().get());
            if is_closed { Ok(()) } else { Err(format!("the settlement cycle is overdue: {clearing}")) }
        })
        .await
    }

    /// Holds an election on both ledgers. A night has none, because it looks like an outage to the nodes.
    pub(crate) fn elect(&self) -> Outcome {
        let phase = || time::now().get() % EPOCH_MILLISECONDS;
        let skip_to = |target: u64| {
            Cluster::skip(Duration::from_millis(target.saturating_sub(phase())));
            time::block_on(self.await_nodes())
        };
        if phase() > EPOCH_MILLISECONDS / 2 {
            skip_to(EPOCH_MILLISECONDS)?;
        }
        skip_to(EPOCH_MILLISECONDS / 2)?;
        // The candidates declare their readiness.
        time::sleep(Duration::from_secs(1));
        skip_to(EPOCH_MILLISECONDS)
    }

    /// Waits until every node has a block from now or later.
    pub(crate) async fn await_nodes(&self) -> Outcome {
        let now = Some(time::now().get());
        let is_current =
            |status: &serde_json::Value| status["is_synced"] == true && number(status, "block_time") >= now;
        for nodes in [&self.shared.nodes, &self.private.nodes] {
            await_status(&nodes[0], "catch up", is_current).await?;
            try_join_all(nodes[1..].iter().map(|node| await_status(node, "catch up", is_current))).await?;
        }
        Ok(())
    }

    pub(crate) async fn open_for_business(&mut self) -> Outcome {
        let world = &*self.world.clone();
        let (issuer, creditor) = (Role::Settlement.at(AB), Role::Settlement.at(CD));
        world.programs.new_key("auditor.key");
        world.operate(issuer, "settlement open EUR --every 1d").await?;
        futures::try_join!(
            try_join_all(BANKS.map(|bank| join_clearing(world, bank))),
            try_join_all(LEDGER_BANKS.map(|bank| serve_shop(world, bank))),
            try_join_all([(AB, GH), (CD, CD)].map(|(bank, shop)| issue_vouchers(world, bank, Role::Shop.at(shop)))),
            issue_points(world, Role::Shop.at(GH)),
        )?;
        world.sign(issuer, "settlement voucher COFFEE EUR --by AB").await?;
        world
            .sign(Role::Settlement.at(GH), "settlement limit EUR --by GH --counterparty AB --credit-line 1000")
            .await?;
        world.sign(creditor, "settlement limit EUR --by CD --counterparty EF --credit-line 100000").await?;
        for firm in [AB, CD].map(|bank| Role::Firm.at(bank)) {
            world.programs.new_key(&format!("{firm}-clerk.key"));
            world.grant_clerk(firm).await?;
        }
        enrol_teller(world).await?;
        let auditor = world.programs.offline("syndic sealing-key show auditor.key");
        for bank in [CD, EF] {
            world.programs.new_key(&format!("{bank}-sealing.key"));
            publish_sealing_key(world, bank, &format!("--auditor {auditor}")).await?;
            world.programs.new_key(&format!("{bank}-settlement.key"));
            self.grant_gateway(bank).await?;
        }
        let (position, key) = (Role::Position.at(CD), world.programs.public_key("gateway.key"));
        for account in [position, Role::Suspense.at(CD)] {
            world.operate(account, &format!("account open {account} --holder {key}")).await?;
        }
        world
            .operate(position, &format!("asset mint EUR {} --to {position}", decimal(position.opening_cents())))
            .await?;
        self.configure(&self.gateways[0]);
        world.succeed("syndic-gateway setup --config CD.toml").await?;
        self.start_gateways().await?;
        world.core.report_accounts().await
    }

    pub(crate) async fn grant_gateway(&self, bank: &'static str) -> Outcome {
        let (account, direct) = (Role::Settlement.at(bank), if self.protocol > 4 { ",direct" } else { "" });
        let terms = format!("--allow interbank,record{direct} --daily-limit '50000 EUR'");
        self.world.sign(account, &format!("restricted-key grant {account} {bank}-settlement.key {terms}")).await
    }

    fn configure(&self, Gateway { bank, name, api, metrics, .. }: &Gateway) {
        let world = &self.world;
        let others: Vec<&str> = BANKS.into_iter().filter(|other| other != bank).collect();
        let mut sealing = vec![format!("{bank}-sealing.key"), format!("{bank}-sealing.key.old")];
        sealing.retain(|file| world.programs.path(file).exists());
        let (account, nodes, private) = (Role::Settlement.at(bank), &world.shared_urls[bank], &world.private_urls);
        let (port, suspense, connection) = (world.core.port, Role::Suspense.at(bank), &self.connection);
        let (mode, books) = match *bank {
            CD => (
                "gross",
                format!(
                    "api = {{ listen = '127.0.0.1:{api}', token_file = 'token' }}
                private = {{ nodes = {private:?}, key_file = 'gateway.key' }}"
                ),
            ),
            _ => (
                "net",
                format!(
                    "[core_banking]
                listen = '127.0.0.1:{port}'
                token_file = 'token'
                suspense_account = '{suspense}'
                database.url = '{connection}'"
                ),
            ),
        };
        // Bundles outlast every outage, so that the plan alone decides what is paid.
        let text = format!(
            "bank = '{bank}'
            other_banks = {others:?}
            currencies.EUR = 2
            metrics = '127.0.0.1:{metrics}'
            sending = {{ mode = '{mode}', expires_seconds = 3000, max_wait_seconds = 3000 }}
            {books}
            [shared]
            nodes = {nodes:?}
            settlement_account = '{account}'
            key_file = '{bank}-settlement.key'
            sealing_key_files = {sealing:?}"
        );
        world.programs.write(&format!("{name}.toml"), &text);
    }

    pub(crate) fn kill_gateways(&mut self, banks: &[&str]) {
        self.gateways
            .iter_mut()
            .filter(|gateway| banks.contains(&gateway.bank))
            .for_each(|gateway| gateway.process = None);
    }

    /// Starts those that do not run, and waits until all are ready.
    pub(crate) async fn start_gateways(&mut self) -> Outcome {
        self.gateways.iter().for_each(|gateway| self.configure(gateway));
        for Gateway { name, process, .. } in &mut self.gateways {
            process.get_or_insert_with(|| {
                self.world.programs.start(name, &format!("syndic-gateway run --config {name}.toml"))
            });
        }
        for Gateway { metrics, .. } in &self.gateways {
            until(async || get(&format!("http://127.0.0.1:{metrics}/health/ready")).await).await?;
        }
        Ok(())
    }
}

pub(crate) async fn await_status(node: &Node, what: &str, is_so: impl Fn(&serde_json::Value) -> bool) -> Outcome {
    until(async || {
        let status = get_json(&format!("{}/v1/status", node.url())).await?;
        let facts =
            ["is_synced", "block_time", "protocol", "voting"].map(|name| format!("{name} {}", status[name])).join(", ");
        if is_so(&status) { Ok(()) } else { Err(format!("{} did not {what}: {facts}", node.directory.display())) }
    })
    .await
}

pub(crate) async fn join_clearing(world: &World, bank: &'static str) -> Outcome {
    let account = Role::Settlement.at(bank);
    world.operate(account, &format!("settlement join EUR --account {account} {}", account.keys())).await
}

pub(crate) async fn publish_sealing_key(world: &World, bank: &'static str, options: &str) -> Outcome {
    let key = world.programs.offline(&format!("syndic sealing-key show {bank}-sealing.key"));
    world.operate(Role::Settlement.at(bank), &format!("sealing-key publish {key} --institution {bank} {options}")).await
}

pub(crate) async fn enrol_teller(world: &World) -> Outcome {
    let key = world.programs.new_key("teller.key");
    world.operate(Role::Settlement.at(AB), &format!("restricted-key grant AB {key} --allow teller")).await
}

async fn serve_shop(world: &World, bank: &'static str) -> Outcome {
    let (fees, shop) = (Role::Fees.at(bank), Role::Shop.at(bank));
    world
        .operate(fees, &format!("account open {fees} --holder {}", world.programs.public_key(&fees.operator())))
        .await?;
    world.operate(fees, &format!("billing offer EUR --account {fees} {TARIFF} --limit 1000 --timezone +00:00")).await?;
    world.sign(shop, &format!("billing accept EUR --shop {shop}")).await
}

async fn issue_vouchers(world: &World, bank: &'static str, shop: Party) -> Outcome {
    let (fund, worth) = (Role::Sponsor.at(bank), decimal(VOUCHER_CENTS));
    let terms = format!("--name Coffee --worth '{worth} EUR' --for 60d --redeemers {shop} --fund {fund}");
    world.operate(fund, &format!("voucher create COFFEE --issuer {bank} {terms} {}", fund.keys())).await?;
    world.operate(fund, &format!("asset mint COFFEE {VOUCHERS} --to {}", Role::Alice.at(bank))).await
}

async fn issue_points(world: &World, shop: Party) -> Outcome {
    let terms = format!("--issuer {} --name Stars --kind points --decimals 0", shop.bank);
    world.operate(shop, &format!("asset create STARS {terms}")).await?;
    world.operate(shop, &format!("asset mint STARS {POINTS} --to {shop}")).await?;
    let points = get_json(&format!("{}/v1/shop-points?account={shop}", world.public_url(shop))).await?;
    let rule = format!("--hash blake3:{} --topic 'earn 1 STARS per 100 EUR'", text(&points, "next_record"));
    world.sign(shop, &format!("notarise {rule} --by {shop}")).await
}
