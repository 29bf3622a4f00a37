//! The options and commands of `syndic asset` that concern an asset's policy.

use super::Kind;
use super::claw_back::ClawBack;
use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act};
use clap::{Args, Subcommand, ValueEnum};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::terms::money_parts;
use syndic_client::api::families::policy::{HOLDERS, Holder, HolderQuery};
use syndic_client::api::text::{AccountText, AssetText};
use syndic_client::client::Client;
use syndic_client::time_text;
use syndic_client::time_text::utc;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::Period;
use syndic_types::codec::List;
use syndic_types::families::policy::{Instruction, PERIODS_MAX, Power, Redemption, Terms, Validity};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;

/// The rules of a new asset. They need protocol 3.
#[derive(Debug, Args)]
pub(crate) struct Rules {
    /// Only accounts that the issuer allows can receive it
    #[arg(long)]
    allow_list: bool,
    /// Allow the issuer to pause all transfers
    #[arg(long)]
    can_pause: bool,
    /// Allow the issuer to take units from a holder
    #[arg(long)]
    can_claw_back: bool,
    /// Only accounts with a customer check of this level can receive it
    #[arg(long, value_name = "LEVEL", value_parser = clap::value_parser!(u8).range(1..))]
    kyc_level: Option<u8>,
    /// Only customer checks that these institutions made count. Needs protocol 4 [default: those of any institution]
    #[arg(long, value_name = "CODE", value_delimiter = ',', requires = "kyc_level")]
    trust: Vec<InstitutionCode>,
    /// For points: expire so many whole periods after the one in which they are minted, in UTC
    #[arg(long, value_name = "PERIODS", value_parser = clap::value_parser!(u8).range(..=i64::from(PERIODS_MAX)))]
    expire_after: Option<u8>,
    /// The period: day, week, fortnight, month, quarter, half-year or year
    #[arg(long, value_name = "PERIOD", default_value = "month", requires = "expire_after")]
    expiry_period: Period,
    /// For a security: allow the issuer to redeem all units for at least this price each, such as "100.00 EUR"
    #[arg(long, value_name = "MONEY")]
    redeemable_at: Option<String>,
    /// The earliest date of a redemption [default: any time]
    #[arg(long, value_name = "DATE", value_parser = time_text::time, requires = "redeemable_at")]
    redeemable_from: Option<Timestamp>,
}

impl Rules {
    /// The instructions that declare them.
    pub(super) fn declare(&self, asset: AssetCode, kind: Kind, book: &AssetBook) -> Result<Vec<Instruction>, Failure> {
        let is_security = matches!(kind, Kind::Security);
        if self.expire_after.is_some() && !matches!(kind, Kind::Points) {
            return Err(Failure::usage("--expire-after needs --kind points"));
        }
        if self.redeemable_at.is_some() && !is_security {
            return Err(Failure::usage("--redeemable-at needs --kind security"));
        }
        let redemption = |given: &String| -> Result<Redemption, Failure> {
            let (number, currency) = money_parts(given).ok_or_else(|| {
                Failure::usage("--redeemable-at: expected an amount and its currency, such as \"100.00 EUR\"")
            })?;
            Ok(Redemption {
                currency,
                price: book.amount(number, currency.as_str())?,
                from: self.redeemable_from.unwrap_or_default(),
            })
        };
        let terms = Terms {
            is_security,
            has_allow_list: self.allow_list,
            can_pause: self.can_pause,
            can_claw_back: self.can_claw_back,
            kyc_level: self.kyc_level.unwrap_or(0),
            validity: self.expire_after.map(|periods| Validity { period: self.expiry_period, periods, utc_offset: 0 }),
            redemption: self.redeemable_at.as_ref().map(redemption).transpose()?,
        };
        let mut instructions =
            Vec::from_iter((terms != Terms::default()).then_some(Instruction::Declare { asset, terms }));
        if !self.trust.is_empty() {
            instructions.push(trust(asset, &self.trust)?);
        }
        Ok(instructions)
    }
}

fn trust(asset: AssetCode, given: &[InstitutionCode]) -> Result<Instruction, Failure> {
    let mut codes = given.to_vec();
    codes.sort_unstable();
    codes.dedup();
    let attesters =
        List::try_from(codes).map_err(|reason| Failure::usage(format!("trusted institutions: {reason}")))?;
    Ok(Instruction::Trust { asset, attesters })
}

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum PolicyCommand {
    /// Add accounts to an asset's allow-list, or remove them; the issuer's operator key signs
    Allow {
        /// Asset code
        asset: AssetCode,
        /// Up to 64 accounts
        #[arg(required = true, num_args = 1..=64)]
        accounts: Vec<AccountId>,
        /// Remove them. They keep what they hold
        #[arg(long)]
        remove: bool,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Stop all transfers of an asset; the issuer's operator key signs
    Pause {
        /// Asset code
        asset: AssetCode,
        /// Let transfers go on
        #[arg(long)]
        lift: bool,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Move a holder's units to another account; the issuer's operator key signs. From protocol 4 on, it ends reservations
    /// if the available units do not suffice
    ClawBack(Box<ClawBack>),
    /// Set the institutions whose customer checks count for an asset; the issuer's operator key signs. Needs protocol 4
    Trust {
        /// Asset code
        asset: AssetCode,
        /// Up to 64 institutions, in place of the earlier ones
        #[arg(required = true, value_name = "CODE", value_delimiter = ',')]
        institutions: Vec<InstitutionCode>,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Give up a power for good; the issuer's operator key signs
    Renounce {
        /// Asset code
        asset: AssetCode,
        /// The power
        power: PowerName,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Show whether an account is on an asset's allow-list, and when its points expire
    Holder {
        /// Asset code
        asset: AssetCode,
        /// The account
        account: AccountId,
    },
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum PowerName {
    AllowList,
    Pause,
    ClawBack,
}

pub(super) async fn run(global: &GlobalArguments, client: &Client, command: &PolicyCommand) -> Result<(), Failure> {
    let book = AssetBook::load(client).await?;
    let (signing, instructions) = match *command {
        PolicyCommand::Holder { asset, account } => {
            let found: Holder =
                client.fetch(HOLDERS, &HolderQuery { account: AccountText(account), asset: AssetText(asset) }).await?;
            let has_list = client.asset(asset.as_str()).await?.policy.is_some_and(|policy| policy.terms.has_allow_list);
            let listed = has_list.then(|| {
                format!("{account} is {}on the allow-list of {asset}", if found.is_allowed { "" } else { "not " })
            });
            let lots = found.lots.iter().map(|lot| {
                format!("{} expire at {}", book.text(lot.amount.0, asset.as_str()), utc(Timestamp::new(lot.expires.0)))
            });
            let lines: Vec<_> = listed.into_iter().chain(lots).collect();
            global.answer(&found, || {
                if lines.is_empty() {
                    format!("{asset} has no allow-list, and {account} has no {asset} that expire")
                } else {
                    lines.join("\n")
                }
            });
            return Ok(());
        }
        PolicyCommand::Allow { asset, ref accounts, remove, ref signing } => (
            signing,
            accounts
                .iter()
                .map(|account| Instruction::Allow { asset, account: *account, is_allowed: !remove })
                .collect(),
        ),
        PolicyCommand::Pause { asset, lift, ref signing } => {
            (signing, vec![Instruction::Pause { asset, is_paused: !lift }])
        }
        PolicyCommand::ClawBack(ref own) => return own.run(global, client, &book).await,
        PolicyCommand::Trust { asset, ref institutions, ref signing } => (signing, vec![trust(asset, institutions)?]),
        PolicyCommand::Renounce { asset, power, ref signing } => {
            let power = match power {
                PowerName::AllowList => Power::AllowList,
                PowerName::Pause => Power::Pause,
                PowerName::ClawBack => Power::ClawBack,
            };
            (signing, vec![Instruction::Renounce { asset, power }])
        }
    };
    act(global, client, signing, &book, instructions.into_iter().map(Into::into).collect()).await
}
