//! A run on a ledger in memory, as `agreement simulate` and `contract test` make it: what happened, and who gained what.

use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use syndic_back_office::failure::Failure;
use syndic_back_office::outcomes::told;
use syndic_back_office::terms::Names;
use syndic_client::api::families::ReceiptEvent;
use syndic_client::api::lookup::Lookup;
use syndic_client::api::payment::Movement;
use syndic_client::api::text::{AccountText, AssetText};
use syndic_client::time_text::utc;
use syndic_iso20022::Decimal;
use syndic_ledger::Sandbox;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::List;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Instruction, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{Outcome, Receipt, RefusalReason};
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};

/// Something that happened.
#[derive(Serialize)]
pub(crate) struct Step {
    pub(crate) time: String,
    pub(crate) what: String,
}

/// What an account has more than at the start, or less.
#[derive(Serialize)]
pub(crate) struct Gain {
    pub(crate) account: AccountText,
    pub(crate) asset: AssetText,
    pub(crate) amount: String,
}

pub(crate) struct Rehearsal<'a> {
    sandbox: Sandbox,
    names: &'a Names<'a>,
    funds: Amount,
    pub(crate) steps: Vec<Step>,
}

pub(crate) fn transfer((from, to): (AccountId, AccountId), (asset, amount): (AssetCode, Amount)) -> Transfer {
    Transfer {
        from,
        to,
        asset,
        amount: TransferAmount::Exact(amount),
        order: None,
        end_to_end_id: None,
        remittance: None,
        refundable_until: None,
    }
}

impl<'a> Rehearsal<'a> {
    /// Every account begins with ample funds of every asset.
    pub(crate) fn new(
        names: &'a Names<'a>,
        accounts: &BTreeSet<AccountId>,
        institutions: &[InstitutionCode],
        assets: &BTreeMap<AssetCode, u8>,
    ) -> Self {
        let funds = Amount::new(u64::MAX / (accounts.len() as u64 + 1));
        Self {
            sandbox: Sandbox::new(names.now, accounts, institutions, assets, funds),
            names,
            funds,
            steps: Vec::new(),
        }
    }

    pub(crate) fn now(&self) -> Timestamp {
        self.sandbox.now()
    }

    /// The keys of any party.
    pub(crate) fn keys<const MAX: usize>(&self) -> List<PublicKey, MAX> {
        List::try_from(vec![self.sandbox.key()]).unwrap_or_default()
    }

    pub(crate) fn explain(&self, reason: &RefusalReason) -> String {
        self.names.book.writing(|money| reason.message(money))
    }

    /// Runs an instruction, and then what nodes would do about it.
    pub(crate) fn act(
        &mut self,
        what: String,
        instruction: impl Into<Instruction>,
    ) -> Result<Result<(), RefusalReason>, Failure> {
        let receipt = self.sandbox.run(vec![instruction.into()]).map_err(Failure::usage)?;
        if let Outcome::Refused(refusal) = receipt.outcome {
            self.steps.push(Step {
                time: utc(self.now()),
                what: format!("{what}: refused: {}", self.explain(&refusal.reason)),
            });
            return Ok(Err(refusal.reason));
        }
        self.note(self.now(), Some(what), &receipt);
        self.wait_until(self.now()).map(Ok)
    }

    pub(crate) fn wait_until(&mut self, time: Timestamp) -> Result<(), Failure> {
        for (time, receipt) in self.sandbox.advance(time).map_err(Failure::usage)? {
            self.note(time, None, &receipt);
        }
        Ok(())
    }

    fn note(&mut self, time: Timestamp, what: Option<String>, receipt: &Receipt) {
        let Outcome::Applied { postings } = &receipt.outcome else { return };
        let label =
            |id: Option<String>| id.and_then(|id| id.parse().ok()).map(|id| self.names.label(id)).unwrap_or_default();
        let payments = Movement::all_of(postings, &[], None, Lookup(&|_| None)).into_iter();
        let payments = payments.map(|each| {
            format!(
                "{} pays {} to {}",
                label(each.from),
                self.names.book.text(each.amount.0, &each.asset),
                label(each.to)
            )
        });
        let parts: Vec<_> =
            what.into_iter().chain(payments).chain(told(&ReceiptEvent::all_of(receipt), self.names.book)).collect();
        self.steps.extend((!parts.is_empty()).then(|| Step { time: utc(time), what: parts.join("; ") }));
    }

    /// What an account has available now, less what it began with.
    pub(crate) fn gain(&self, account: AccountId, asset: AssetCode) -> i128 {
        let now = match self.sandbox.state().get(&StateKey::Holding(account, asset)) {
            Some(StateValue::Holding(holding)) => holding.available.get(),
            _ => 0,
        };
        i128::from(now) - i128::from(self.funds.get())
    }

    /// A gain or a loss as a decimal number with its sign.
    pub(crate) fn signed(&self, units: i128, asset: AssetCode) -> String {
        let decimals = self.names.book.known_decimals(asset.as_str()).unwrap_or_default();
        format!("{}{:.*}", if units > 0 { "+" } else { "" }, usize::from(decimals), Decimal::of_units(units, decimals))
    }

    pub(crate) fn gains(&self) -> Vec<Gain> {
        let holdings = self.sandbox.state().keys().filter_map(|key| {
            if let StateKey::Holding(account, asset) = key { Some((*account, *asset)) } else { None }
        });
        let changed = holdings
            .map(|(account, asset)| (account, asset, self.gain(account, asset)))
            .filter(|(.., units)| *units != 0);
        changed
            .map(|(account, asset, units)| Gain {
                account: AccountText(account),
                asset: AssetText(asset),
                amount: self.signed(units, asset),
            })
            .collect()
    }

    /// The steps, a line each.
    pub(crate) fn timeline(&self) -> String {
        self.steps.iter().map(|step| format!("  {}  {}\n", step.time, step.what)).collect()
    }
}
