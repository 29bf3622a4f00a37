//! Measures networks of real processes on this machine: see `scripts/bench`. Progress goes to standard error, the
//! result to standard output. The programs are those beside this one, or in `SYNDIC_BIN`.

use clap::{Parser, ValueEnum};
use std::path::PathBuf;
use std::process::ExitCode;
use syndic_bench::cases;
use syndic_bench::cases::Extent;
use syndic_bench::goals;
use syndic_bench::report::Report;
use syndic_bench::{
    bulk, contracts, file, grpc, interbank, join, lean, links, members, mirror, replica, scale, sustained,
};

/// The node's allocator, because `scale` measures the memory of a store in this program.
#[cfg(feature = "jemalloc")]
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

/// What can be measured.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Case {
    /// Transfers with and without idempotency keys, a file and single payments, briefly
    Headline,
    /// Rate, latency at half of it, lone payments
    Plain,
    /// Latency at seven steady rates, for single payments and for full requests
    Curve,
    /// Without indexes, beside the default configuration
    Lean,
    /// Over TLS with tokens, beside the plain rate
    Tls,
    /// Over gRPC, beside the rate over HTTP
    Grpc,
    /// The PostgreSQL mirror catching up, beside the ledger's rate
    Mirror,
    /// Many who pay one by one
    Singles,
    /// One node killed
    Dead,
    /// Everybody pays one merchant
    Merchant,
    /// A thousand to a million accounts
    Accounts,
    /// Claims of gifts and redemptions of vouchers
    Members,
    /// The catalogue with 100,000 offers and 10,000 campaigns, beside a tenth of them
    Market,
    /// Calls of a contract
    Contracts,
    /// Payments during a settlement cycle and during a dividend
    Bulk,
    /// Payments in bundles, and a lone payment between two private ledgers
    Interbank,
    /// The rate between two private ledgers' gateways; only if it is named
    Private,
    /// The rate between two core systems' gateways, beside that between private ledgers
    Core,
    /// 4, 7 and 10 nodes
    Nodes,
    /// A file of orders
    File,
    /// A file of invoices that declares them, beside the same file undeclared
    Declared,
    /// One validator slow or cut off, and nobody with a quorum
    Links,
    /// A stalled replica, beside no replica
    Replica,
    /// Four nodes with 50 and 150 ms between them
    Distant,
    /// The answer to a payer over long links: alone, under load, with a dead or a distant validator, and in three regions
    Distance,
    /// A node without a chain: by the genesis, and by a snapshot
    Join,
    /// Memory and look-ups after millions of transfers
    Sustained,
    /// One store with 20 million accounts, and with 20 million order ids; only if it is named
    Scale,
}

/// Measures signed transfers on networks of real nodes.
#[derive(Debug, Parser)]
struct Arguments {
    /// One object of JSON instead of text
    #[arg(long)]
    json: bool,
    /// Everything, but little of it: less than two minutes
    #[arg(long)]
    quick: bool,
    /// Say of each goal whether it is reached, and fail if one is not
    #[arg(long, conflicts_with = "quick")]
    check: bool,
    /// Only this; may be given several times
    #[arg(long, value_name = "NAME")]
    only: Vec<Case>,
    /// The numbers of accounts to measure, separated by commas
    #[arg(long, value_name = "COUNTS", value_delimiter = ',', value_parser = clap::value_parser!(u32).range(2..=4_000_000))]
    accounts: Vec<u32>,
    /// Transfers of each measurement under full load
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u32).range(1000..))]
    transfers: Option<u32>,
    /// The sizes of `scale`
    #[arg(long, value_name = "ACCOUNTS,TRANSFERS,ORDERS", value_parser = parse_scale)]
    scale: Option<scale::Scale>,
    /// Be the process that `scale` measures
    #[arg(long, hide = true)]
    scale_in: Option<PathBuf>,
}

fn parse_scale(text: &str) -> Result<scale::Scale, String> {
    match text.split(',').map(str::parse).collect::<Result<Vec<u32>, _>>().as_deref() {
        Ok(&[accounts, transfers, orders]) if accounts.min(transfers) >= 1000 && orders >= 10_000 => {
            Ok(scale::Scale { accounts, transfers, orders })
        }
        _ => Err("expected three numbers, at least 1000,1000,10000".to_owned()),
    }
}

impl Arguments {
    fn extent(&self) -> Extent {
        let mut extent = if self.quick {
            Extent {
                transfers: 5_000,
                steady_seconds: 3,
                rounds: 3,
                pairs: 3,
                lone: 30,
                accounts: vec![1_000, 10_000],
                nodes: vec![7],
                orders: 3_000,
                joined: (1_000, 10_000),
                sustained: 5_000,
                scale: scale::Scale { accounts: 10_000, transfers: 5_000, orders: 10_000 },
            }
        } else {
            Extent {
                transfers: 30_000,
                steady_seconds: 10,
                rounds: 3,
                pairs: 15,
                lone: 200,
                accounts: vec![1_000, 10_000, 100_000, 1_000_000],
                nodes: vec![4, 7, 10, 16],
                orders: 100_000,
                joined: (100_000, 1_000_000),
                sustained: 4_000_000,
                scale: scale::Scale { accounts: 20_000_000, transfers: 500_000, orders: 20_000_000 },
            }
        };
        if !self.accounts.is_empty() {
            extent.accounts.clone_from(&self.accounts);
        }
        extent.joined.0 = self.accounts.first().copied().unwrap_or(extent.joined.0);
        extent.joined.1 = self.transfers.unwrap_or(extent.joined.1);
        extent.sustained = self.transfers.unwrap_or(extent.sustained);
        extent.transfers = self.transfers.unwrap_or(extent.transfers);
        extent.scale = self.scale.unwrap_or(extent.scale);
        extent
    }
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let extent = arguments.extent();
    if let Some(directory) = &arguments.scale_in {
        println!("{}", scale::measure(directory, extent.scale));
        return ExitCode::SUCCESS;
    }
    let mut report = Report::default();
    for case in Case::value_variants() {
        // A short chain is not worth a snapshot, long links take long whatever the extent, and short files compare nothing.
        let is_slow = matches!(case, Case::Curve | Case::Join | Case::Distance | Case::Declared | Case::Market);
        let must_be_named = matches!(case, Case::Scale | Case::Private);
        let is_left_out = arguments.only.is_empty() && (must_be_named || arguments.quick && is_slow);
        if is_left_out || !arguments.only.is_empty() && !arguments.only.contains(case) {
            continue;
        }
        eprintln!("{case:?}");
        // A disk that still writes what a build or the case before left holds up the votes' own writes.
        rustix::fs::sync();
        match case {
            Case::Headline => syndic_bench::headline::headline(&extent, &mut report),
            Case::Plain => cases::plain(&extent, &mut report),
            Case::Curve => syndic_bench::curve::curve(&extent, &mut report),
            Case::Lean => lean::lean(&extent, &mut report),
            Case::Tls => syndic_bench::tls::tls(&extent, &mut report),
            Case::Grpc => grpc::grpc(&extent, &mut report),
            Case::Mirror => mirror::mirror(&extent, &mut report),
            Case::Singles => cases::singles(&extent, &mut report),
            Case::Dead => cases::one_dead(&extent, &mut report),
            Case::Merchant => cases::merchant(&extent, &mut report),
            Case::Accounts => cases::accounts(&extent, &mut report),
            Case::Members => members::members(&extent, &mut report),
            Case::Market => syndic_bench::market::market(&extent, &mut report),
            Case::Contracts => contracts::contracts(&extent, &mut report),
            Case::Bulk => bulk::bulk(&extent, &mut report),
            Case::Interbank => interbank::interbank(&extent, &mut report),
            Case::Private => _ = interbank::private_gateways(&extent, &mut report),
            Case::Core => interbank::core_gateways(&extent, &mut report),
            Case::Nodes => cases::nodes(&extent, &mut report),
            Case::File => file::pay(&extent, &mut report),
            Case::Declared => file::declared(&extent, &mut report),
            Case::Distant => links::distant(&extent, &mut report),
            Case::Distance => syndic_bench::distance::distance(&extent, &mut report),
            Case::Links => links::links(&extent, &mut report),
            Case::Replica => replica::stalled(&extent, &mut report),
            Case::Join => join::join(&extent, &mut report),
            Case::Scale => scale::scale(&extent, &mut report),
            Case::Sustained => sustained::sustained(&extent, &mut report),
        }
    }
    let json = report.json();
    if arguments.json {
        println!("{json}");
    } else {
        println!("{json:#}");
    }
    let judged = if arguments.check { goals::judge(&json) } else { Vec::new() };
    judged.iter().for_each(|(line, _)| eprintln!("{line}"));
    if judged.iter().all(|(_, is_reached)| *is_reached) { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
