//! `syndic bench`: signed transfers per second, final on all nodes, and how long they take to be final.
//!
//! A transfer counts as final when the last of the given nodes has executed its block. Which transfers a block
//! holds is read from the first node; when each node executed it, from that node's events.

mod measuring;

use crate::context::GlobalArguments;
use crate::signing::key_file;
use clap::{Args, ValueEnum};
use futures::StreamExt;
use serde::Serialize;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Mutex;
use std::time::{Duration, Instant};
use syndic_back_office::clock::valid_for;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::feedback::Progress;
use syndic_back_office::signing_key::SigningKey;
use syndic_client::api::event::EventsQuery;
use syndic_client::api::problem::ProblemKind;
use syndic_client::client::{Client, ClientError};
use syndic_client::signer::{Signer, sign};
use syndic_client::submission::{build, fresh_reference};
use syndic_types::account::{AccountId, KeySet, Label};
use syndic_types::asset::{AssetCode, AssetKind, AssetName, Power, Powers};
use syndic_types::codec;
use syndic_types::dated_keys::KeyDate;
use syndic_types::families::idempotency;
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction, Transfer, TransferAmount};
use syndic_types::numbers::Amount;
use syndic_types::signature::SecretKey;

/// How long a transfer of the measurement is valid: it must not expire while it waits to be sent.
const VALIDITY: Duration = Duration::from_secs(30 * 60);
/// How many instructions a transaction of the preparation has.
const PREPARED_AT_ONCE: usize = 64;
/// How long a step of the preparation may take.
const PATIENCE: Duration = Duration::from_secs(60);
/// How long to wait for a node that is busy.
const PAUSE: Duration = Duration::from_millis(50);
/// What each account gets, more than it can ever send.
const FUNDS: u64 = 1_000_000_000;

/// Measure throughput and time to finality with signed transfers
#[derive(Debug, Args)]
pub(crate) struct Bench {
    /// Institution at which the benchmark accounts are opened
    #[arg(long, value_name = "CODE")]
    institution: String,
    /// Key file with the institution's operator key
    #[arg(long, value_name = "FILE")]
    operator_key: PathBuf,
    /// Number of accounts to open
    #[arg(long, default_value_t = 200, value_parser = clap::value_parser!(u32).range(2..=1_000_000))]
    accounts: u32,
    /// Number of transfers to send
    #[arg(long, default_value_t = 10_000, value_parser = clap::value_parser!(u32).range(1..=10_000_000))]
    transfers: u32,
    /// Idempotency key of each transfer, as long as a UUID. Real payments have one. Dated keys need protocol 7
    #[arg(long, value_enum, default_value_t = Keys::None)]
    keys: Keys,
    /// Transfers per HTTP request
    #[arg(long, default_value_t = 250, value_parser = clap::value_parser!(u32).range(1..=1000))]
    batch: u32,
    /// Number of concurrent HTTP requests
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u32).range(1..=1024))]
    requests: u32,
    /// Target rate in transfers per second; unlimited by default
    #[arg(long, value_name = "PER-SECOND")]
    rate: Option<u32>,
    /// Seconds to wait for the last outcomes
    #[arg(long, value_name = "SECONDS", default_value_t = 60)]
    timeout: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum, Serialize)]
#[serde(rename_all = "kebab-case")]
enum Keys {
    /// No key
    None,
    /// Keys without a date, which stay on every node for the network's order_retention
    Plain,
    /// Keys with today's date, which stay for the key window
    Dated,
}

/// What was measured.
#[derive(Debug, Serialize)]
struct Report {
    nodes: usize,
    transfers: u64,
    keys: Keys,
    /// Taken by a node.
    accepted: u64,
    /// Applied.
    #[serde(rename = "final")]
    applied: u64,
    /// Refused by the ledger.
    refused: u64,
    expired: u64,
    /// Neither, when the time was over.
    unknown: u64,
    /// Not taken by a node.
    rejected: u64,
    /// Whether accepted = final + refused + expired.
    is_balanced: bool,
    /// Final on all nodes.
    transfers_per_second: u64,
    milliseconds: u64,
    latency_p50_milliseconds: u64,
    latency_p99_milliseconds: u64,
    latency_max_milliseconds: u64,
}

/// When each transfer was sent, of those that a node took or may have taken.
#[derive(Debug, Default)]
struct Sendings {
    sent: BTreeMap<String, Instant>,
    rejected: u64,
    is_all_sent: bool,
}

pub(crate) async fn run(global: &GlobalArguments, bench: &Bench) -> Result<(), Failure> {
    let client = global.client()?;
    let chain = client.chain().await?;
    let operator = key_file::load_all(&[&bench.operator_key])?.into_iter().next();
    let operator = operator.ok_or_else(|| Failure::usage("--operator-key contains no key"))?;
    let institution: InstitutionCode = syndic_back_office::failure::parse("--institution", &bench.institution)?;
    let date = match bench.keys {
        // The ledger's own day, so that the measurement does not depend on this machine's clock.
        Keys::Dated => Some(KeyDate::new(client.key_window().await?.newest.0.get().saturating_sub(1))),
        Keys::None | Keys::Plain => None,
    };
    let asset = prepare_asset(&client, institution, &operator).await?;
    let accounts = bench.prepare_accounts(&client, institution, asset, &operator).await?;
    let transfers = bench.sign_transfers(chain, asset, &accounts, date)?;
    let report = bench.measure(&client, &transfers).await?;
    global.answer(&report, || measuring::text(&report));
    if report.is_balanced {
        return Ok(());
    }
    Err(Failure::new(Exit::Unknown, format!("the outcome of {} transfers is unknown", report.unknown)).answered())
}

/// Acts as an institution and waits for the outcome.
async fn act(client: &Client, operator: &SigningKey, instructions: Vec<Instruction>) -> Result<(), Failure> {
    let valid_until = valid_for(PATIENCE);
    let signers: [&dyn Signer; 1] = [operator];
    let signed = client.build_and_sign(instructions, &signers, fresh_reference(valid_until), valid_until).await?;
    client.submit(&signed, PATIENCE).await?;
    Ok(())
}

async fn prepare_asset(client: &Client, issuer: InstitutionCode, operator: &SigningKey) -> Result<AssetCode, Failure> {
    let asset: AssetCode = syndic_back_office::failure::parse("asset", &format!("BN{issuer}"))?;
    match client.asset(asset.as_str()).await {
        Ok(_) => return Ok(asset),
        Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => {}
        Err(error) => return Err(error.into()),
    }
    let instruction = Instruction::AssetCreate {
        asset,
        issuer,
        kind: AssetKind::Points,
        decimals: 0,
        name: AssetName::try_from("Measurement".to_owned()).unwrap_or_default(),
        supply_max: None,
        powers: Powers { freeze: Power::Never },
    };
    match act(client, operator, vec![instruction]).await {
        // Another measurement has created it since it was looked up.
        Err(failure) if failure.has_code("asset_exists") => Ok(asset),
        outcome => outcome.map(|()| asset),
    }
}

impl Bench {
    /// Opens and funds fresh accounts, each with a key of its own.
    async fn prepare_accounts(
        &self,
        client: &Client,
        institution: InstitutionCode,
        asset: AssetCode,
        operator: &SigningKey,
    ) -> Result<Vec<(AccountId, SecretKey)>, Failure> {
        let mut random = [0; 32];
        getrandom::fill(&mut random)
            .map_err(|error| Failure::usage(format!("cannot get random bytes from the operating system: {error}")))?;
        let base = random.iter().take(6).fold(1u64, |base, byte| base << 8 | u64::from(*byte));
        let account = |place: u32| {
            let mut seed = random;
            seed.iter_mut().zip(place.to_le_bytes()).for_each(|(byte, other)| *byte ^= other);
            let number = base.saturating_add(u64::from(place)).into();
            (AccountId { institution, number }, SecretKey::from_seed(&seed))
        };
        let accounts: Vec<(AccountId, SecretKey)> = (0..self.accounts).map(account).collect();
        let progress = Progress::start(u64::from(self.accounts), "accounts opened");
        let open = async |some: &[(AccountId, SecretKey)]| {
            let instructions = some.iter().flat_map(|(account, key)| {
                let keys = KeySet::single(key.public());
                let open = Instruction::AccountOpen { account: *account, keys, label: Label::default() };
                [open, Instruction::AssetMint { asset, to: *account, amount: Amount::new(FUNDS) }]
            });
            let result = act(client, operator, instructions.collect()).await;
            progress.advance(u64::try_from(some.len()).unwrap_or_default());
            result
        };
        let mut openings = futures::stream::iter(accounts.chunks(PREPARED_AT_ONCE / 2)).map(open).buffer_unordered(8);
        while let Some(result) = openings.next().await {
            result?;
        }
        drop(openings);
        progress.finish();
        Ok(accounts)
    }

    /// Signs all transfers beforehand, so that the measurement is not about signing.
    fn sign_transfers(
        &self,
        chain: ChainId,
        asset: AssetCode,
        accounts: &[(AccountId, SecretKey)],
        date: Option<KeyDate>,
    ) -> Result<Vec<(String, Vec<u8>)>, Failure> {
        let progress = Progress::start(u64::from(self.transfers), "transfers signed");
        let valid_until = valid_for(VALIDITY);
        let pairs = accounts.iter().cycle().zip(accounts.iter().cycle().skip(1));
        let mut transfers = Vec::new();
        for (((from, key), (to, _)), number) in pairs.zip(0..self.transfers) {
            let transfer = Instruction::Transfer(Transfer {
                from: *from,
                to: *to,
                asset,
                amount: TransferAmount::Exact(Amount::new(1)),
                order: None,
                end_to_end_id: None,
                remittance: None,
                refundable_until: None,
            });
            // The accounts are new, so no earlier measurement has used their keys.
            let text = format!("{number:036}").parse().map_err(Failure::usage)?;
            let claim =
                (self.keys != Keys::None).then(|| idempotency::Instruction::new(Actor::Account(*from), date, text));
            let instructions = claim.map(Instruction::from).into_iter().chain([transfer]).collect();
            let content = build(chain, instructions, &[key.public()], fresh_reference(valid_until), valid_until);
            let signed = sign(content.map_err(Failure::usage)?, &[key]).map_err(Failure::usage)?;
            transfers.push((signed.content.id().to_string(), codec::encode(&signed)));
            progress.advance(1);
        }
        progress.finish();
        Ok(transfers)
    }

    async fn measure(&self, client: &Client, transfers: &[(String, Vec<u8>)]) -> Result<Report, Failure> {
        let sendings = Mutex::new(Sendings::default());
        let progress = Progress::start(u64::try_from(transfers.len()).unwrap_or(u64::MAX), "transfers finalized");
        let mut watches = Vec::new();
        for node in client.nodes() {
            let mut events = client.events_of(node, &EventsQuery::default());
            events.connect().await?;
            watches.push(events);
        }
        let started = Instant::now();
        let sending = async {
            self.send(client, transfers, &sendings).await;
            if let Ok(mut sendings) = sendings.lock() {
                sendings.is_all_sent = true;
            }
        };
        let watching = self.watch(client, watches, &sendings, &progress);
        let ((), seen) = futures::future::join(sending, watching).await;
        progress.finish();
        let seen = seen?;
        let sendings =
            sendings.into_inner().map_err(|_| Failure::usage("the benchmark failed with an internal error"))?;
        self.report(client, started, transfers, &sendings, &seen).await
    }

    /// Hands all transfers in, to the nodes in turn.
    async fn send(&self, client: &Client, transfers: &[(String, Vec<u8>)], sendings: &Mutex<Sendings>) {
        let size = usize::try_from(self.batch).unwrap_or(1).max(1);
        let started = Instant::now();
        let nodes = client.nodes();
        let send = async |(number, chunk): (usize, &[(String, Vec<u8>)])| {
            if let Some(rate) = self.rate {
                let due = Duration::from_millis(
                    u64::try_from(number.saturating_mul(size)).unwrap_or_default().saturating_mul(1000)
                        / u64::from(rate.max(1)),
                );
                tokio::time::sleep(due.saturating_sub(started.elapsed())).await;
            }
            let node = nodes.get(number.checked_rem(nodes.len()).unwrap_or_default()).map_or("", String::as_str);
            self.send_chunk(client, node, chunk, sendings).await;
        };
        let chunks = futures::stream::iter(transfers.chunks(size).enumerate());
        let mut sendings = chunks.map(send).buffer_unordered(usize::try_from(self.requests).unwrap_or(1));
        while sendings.next().await.is_some() {}
    }

    /// Hands some transfers in, again as long as the node is too busy for some.
    async fn send_chunk(&self, client: &Client, node: &str, chunk: &[(String, Vec<u8>)], sendings: &Mutex<Sendings>) {
        let mut left: Vec<&(String, Vec<u8>)> = chunk.iter().collect();
        let deadline = Instant::now().checked_add(Duration::from_secs(self.timeout));
        while !left.is_empty() && deadline.is_none_or(|deadline| Instant::now() < deadline) {
            let bodies: Vec<Vec<u8>> = left.iter().map(|(_, bytes)| bytes.clone()).collect();
            let now = Instant::now();
            if let Ok(mut sendings) = sendings.lock() {
                left.iter().for_each(|(id, _)| {
                    sendings.sent.entry(id.clone()).or_insert(now);
                });
            }
            let problems: Vec<Option<ProblemKind>> = match client.send_batch_to(node, &bodies).await {
                Ok(answer) => answer.items.into_iter().map(|item| item.problem.map(|problem| problem.code)).collect(),
                Err(ClientError::Problem(problem)) if is_busy(problem.code) => vec![Some(problem.code); left.len()],
                Err(_) => {
                    tokio::time::sleep(PAUSE).await;
                    continue;
                }
            };
            let (mut again, mut rejected) = (Vec::new(), Vec::new());
            for (transfer, problem) in left.iter().zip(problems) {
                match problem {
                    None | Some(ProblemKind::Duplicate) => {}
                    Some(kind) if is_busy(kind) => again.push(*transfer),
                    Some(_) => rejected.push(transfer.0.clone()),
                }
            }
            if let Ok(mut sendings) = sendings.lock() {
                rejected.iter().chain(again.iter().map(|(id, _)| id)).for_each(|id| {
                    sendings.sent.remove(id);
                });
                sendings.rejected = sendings.rejected.saturating_add(u64::try_from(rejected.len()).unwrap_or_default());
            }
            if !again.is_empty() {
                tokio::time::sleep(PAUSE).await;
            }
            left = again;
        }
        if let Ok(mut sendings) = sendings.lock() {
            // The others got no answer, so the node may have taken them.
            let not_taken = left.iter().filter(|(id, _)| !sendings.sent.contains_key(id)).count();
            sendings.rejected = sendings.rejected.saturating_add(u64::try_from(not_taken).unwrap_or_default());
        }
    }
}

const fn is_busy(kind: ProblemKind) -> bool {
    matches!(kind, ProblemKind::TryLater | ProblemKind::NotReady)
}
