//! Refuses a customer's instruction that would wait forever, or strand money, in an account of a private ledger's gateway.
//!
//! - A proxy account can be paid, and be sent what `retail` admits. Nobody reads its other events.
//! - This protects customers from mistakes, and is no ledger rule: the gateway does not rely on it.
//! - Instructions that continue or end an existing object pass, unless they choose the account that is credited.
//! - An instruction that is not listed here must not name the position or suspense account, so a new kind is covered too.
//! - A distribution names no payee: it pays the holders of a security. So no security may go to an account of the gateway.
//! - A payment within an institution reads no state unless its payee has the number of the position or suspense account. One
//!   between institutions reads its asset's policy.

use crate::Service;
use crate::failure::Failure;
use crate::statuses::other_banks::{POSITION_NUMBER, other_banks};
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::gateway::{GatewayInfo, PROXY_RECORD};
use syndic_api_schema::payment_details::PaymentDetails;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::{
    agreement, approvals, contract, directory, distribution, fx, hold, mandate, payment_order, payment_return, payout,
    policy, sealed, standing_order,
};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::parties::NamesParties;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::Transaction;

/// The numbers of the position and suspense accounts.
const INTERNAL_NUMBERS: [u64; 2] = [POSITION_NUMBER, 9_999_999_999_999_999_902];
/// The run label of a transfer that repays the position account after the books were restored.
const RESTORE_RUN: &str = "restore";

/// How an instruction uses accounts that may be the gateway's.
enum Use {
    /// It can credit an account that has an internal number; from this payer, if it names one.
    Payment(Option<AccountId>, AccountId),
    /// It is a transfer from this payer to a position account after a restore. Only the bank knows whether one is due, so
    /// its operator must sign too.
    Repayment(AccountId, AccountId),
    /// It creates this kind of object, whose parties must act or be told.
    Object(&'static str, Vec<AccountId>),
    /// It delivers this asset to accounts that may be the gateway's, which matters only for a security.
    Delivery(AssetCode, BTreeSet<AccountId>),
    /// It announces a distribution to the holders of this security.
    Distribution(AssetCode),
    /// It can reach another bank under some conditions.
    Retail(Box<Instruction>),
}

fn has_internal_number(account: AccountId) -> bool {
    INTERNAL_NUMBERS.into_iter().any(|number| account == AccountId { number: number.into(), ..account })
}

fn payment(payer: AccountId, payee: AccountId) -> Option<Use> {
    // Only the gateway pays these accounts from each other.
    let is_by_gateway = payer.institution == payee.institution && has_internal_number(payer);
    (has_internal_number(payee) && !is_by_gateway).then_some(Use::Payment(Some(payer), payee))
}

/// The first account with an internal number that an instruction names.
fn named(instruction: &Instruction) -> Option<Use> {
    let mut found = None;
    instruction.each_party(&mut |actor| {
        if let Actor::Account(account) = actor
            && has_internal_number(account)
        {
            found.get_or_insert(account);
        }
    });
    found.map(|account| Use::Payment(None, account))
}

/// Whether an instruction is the bank's administration of an account, or credits only accounts that were checked when
/// its object was created.
fn credits_nothing(instruction: &Instruction) -> bool {
    matches!(
        instruction,
        Instruction::AccountOpen { .. }
            | Instruction::AccountSetKeys { .. }
            | Instruction::AccountFreeze { .. }
            | Instruction::AccountUnfreeze { .. }
            | Instruction::AccountClose { .. }
            | Instruction::AccountLabel { .. }
            | Instruction::AssetMint { .. }
            | Instruction::AssetBurn { .. }
            | Instruction::AssetFreezeHolder { .. }
            | Instruction::Require(_)
            | Instruction::RecordPut { .. }
            | Instruction::RecordBatch { .. }
            | Instruction::Idempotency(_)
            | Instruction::RestrictedKey(_)
            | Instruction::KeyRecovery(_)
            | Instruction::Authority(_)
            | Instruction::Rights(_)
            | Instruction::Kyc(_)
            | Instruction::Directory(_)
            | Instruction::Checkout(_)
            | Instruction::Hold(_)
            | Instruction::Agreement(_)
    )
}

fn accounts_of(instruction: &Instruction) -> Vec<AccountId> {
    let account = |actor| if let Actor::Account(account) = actor { Some(account) } else { None };
    instruction.named_parties().into_iter().filter_map(account).collect()
}

/// The lines that an instruction of a payout pays, collects or stores.
fn lines_of(own: &payout::Instruction) -> impl Iterator<Item = &payout::Line> {
    own.line().into_iter().chain(own.stored().into_iter().flat_map(|(chunk, _)| &chunk.lines))
}

fn use_of(instruction: &Instruction) -> Option<Use> {
    let object = |kind: &'static str| Some(Use::Object(kind, accounts_of(instruction)));
    let retail = || named(instruction).or_else(|| Some(Use::Retail(Box::new(instruction.clone()))));
    match instruction {
        Instruction::Transfer(own) => payment(own.from, own.to).map(|ordinary| {
            let is_repayment = own.to == AccountId { number: POSITION_NUMBER.into(), ..own.to }
                && own.order.as_ref().is_some_and(|order| order.run.as_str() == RESTORE_RUN);
            if is_repayment { Use::Repayment(own.from, own.to) } else { ordinary }
        }),
        Instruction::Payout(own) => lines_of(own).find_map(|line| payment(line.payer, line.payee)),
        Instruction::Policy(own) => match &**own {
            policy::Instruction::ClawBack { from, to, .. } => payment(*from, *to),
            _ => None,
        },
        Instruction::Split { from, parts, .. } => parts.iter().find_map(|part| payment(*from, part.to)),
        Instruction::Fx(own) => match &**own {
            fx::Instruction::Pay { from, to, .. } => payment(*from, *to),
            _ => None,
        },
        Instruction::StandingOrder(own) => match &own.action {
            standing_order::Action::Create(terms) => payment(own.order.payer, terms.payee),
            _ => None,
        },
        Instruction::PaymentOrder(own) => {
            let payment_order::Instruction::CreateDated { order, terms, .. } = &**own;
            payment(order.payer, terms.payee)
        }
        Instruction::Mandate(own) => match &**own {
            mandate::Instruction::Mandate(_, mandate::Action::Grant(..)) => retail(),
            mandate::Instruction::Mandate(id, mandate::Action::Collect(collect)) => payment(id.payer, collect.payee),
            _ => None,
        },
        Instruction::Hold(own) if matches!(own.action, hold::Action::Reserve { .. }) => {
            Some(Use::Object("a hold", vec![own.hold.payer, own.hold.payee]))
        }
        Instruction::PaymentReturn(own) if matches!(own.action, payment_return::Action::Recall) => retail(),
        Instruction::Notice(_) | Instruction::GiftClaim { .. } => retail(),
        Instruction::VoucherTerms { .. } => object("a voucher"),
        Instruction::PaymentReturn(own) => payment(own.original.payee, own.original.payer),
        Instruction::RequestCreate(_) => object("a payment request"),
        Instruction::OfferCreate(_) => object("an offer"),
        Instruction::AuctionCreate(_) => object("an auction"),
        Instruction::Agreement(own) if matches!(**own, agreement::Instruction::Sign { .. }) => {
            object("an agreement or escrow")
        }
        Instruction::Contract(own) if matches!(**own, contract::Instruction::Sign { .. }) => object("a contract"),
        Instruction::Sealed(_) if PaymentDetails::of_instruction(instruction).is_some() => None,
        Instruction::Sealed(own) if matches!(**own, sealed::Instruction::Attach { .. }) => object("a sealed note"),
        _ if credits_nothing(instruction) => None,
        _ => named(instruction),
    }
}

/// The uses by which a distribution could come to pay an account of the gateway.
fn holdings_of(instruction: &Instruction) -> Vec<Use> {
    let mut deliveries: BTreeMap<AssetCode, BTreeSet<AccountId>> = BTreeMap::new();
    let mut add = |asset: AssetCode, from: Option<AccountId>, to: AccountId| {
        if has_internal_number(to) || from.is_none_or(|from| from.institution != to.institution) {
            deliveries.entry(asset).or_default().insert(to);
        }
    };
    match instruction {
        Instruction::Transfer(own) => add(own.asset, Some(own.from), own.to),
        Instruction::AssetMint { asset, to, .. } => add(*asset, None, *to),
        Instruction::Split { from, asset, parts, .. } => {
            for part in parts {
                add(*asset, Some(*from), part.to);
            }
        }
        Instruction::Payout(own) => lines_of(own).for_each(|line| add(line.asset, Some(line.payer), line.payee)),
        Instruction::Policy(own) => {
            if let policy::Instruction::ClawBack { asset, from, to, .. } = &**own {
                add(*asset, Some(*from), *to);
            }
        }
        Instruction::StandingOrder(own) => {
            if let standing_order::Action::Create(terms) = &own.action {
                add(terms.asset, Some(own.order.payer), terms.payee);
            }
        }
        Instruction::PaymentOrder(own) => {
            let payment_order::Instruction::CreateDated { order, terms, .. } = &**own;
            add(terms.asset, Some(order.payer), terms.payee);
        }
        Instruction::Mandate(own) => {
            if let mandate::Instruction::Mandate(id, mandate::Action::Collect(collect)) = &**own {
                add(collect.asset, Some(id.payer), collect.payee);
            }
        }
        Instruction::Distribution(own) => {
            if let distribution::Instruction::Announce { asset, .. } = &**own {
                return vec![Use::Distribution(*asset)];
            }
        }
        _ => {}
    }
    deliveries.into_iter().map(|(asset, accounts)| Use::Delivery(asset, accounts)).collect()
}

fn all_uses_of(instruction: &Instruction) -> Vec<Use> {
    use_of(instruction).into_iter().chain(holdings_of(instruction)).collect()
}

/// A request for approval is checked when it is submitted, and not again when it is executed.
fn uses_of(instructions: &[Instruction]) -> Vec<Use> {
    let mut uses = Vec::new();
    for instruction in instructions {
        let Instruction::Approvals(own) = instruction else {
            uses.extend(all_uses_of(instruction));
            continue;
        };
        match &**own {
            approvals::Instruction::Submit { terms, .. } => {
                uses.extend(terms.decoded().unwrap_or_default().iter().flat_map(all_uses_of));
            }
            approvals::Instruction::Execute { .. } => break,
            _ => {}
        }
    }
    uses
}

impl Use {
    fn refusal(&self, gateway: &GatewayInfo) -> Option<String> {
        let is_internal = |account: AccountId| account.institution == gateway.bank.0 && has_internal_number(account);
        let internal = |account: AccountId| {
            format!("{account} is the bank's own position or suspense account, which customers cannot use")
        };
        match self {
            Self::Payment(payer, payee) => {
                (is_internal(*payee) && !payer.is_some_and(|payer| gateway.is_proxy(payer))).then(|| internal(*payee))
            }
            Self::Repayment(payer, payee) => Self::Payment(Some(*payer), *payee).refusal(gateway).map(|reason| {
                format!("{reason}: a repayment after a restore also needs the signature of the bank's operator")
            }),
            Self::Object(kind, parties) => parties.iter().find_map(|&party| {
                if gateway.is_proxy(party) {
                    Some(format!(
                        "{party} is at another bank, which {kind} cannot reach: it works only between accounts on this ledger"
                    ))
                } else {
                    is_internal(party).then(|| internal(party))
                }
            }),
            Self::Delivery(asset, accounts) => {
                let account = accounts.iter().find(|&&account| gateway.is_proxy(account) || is_internal(account))?;
                Some(format!(
                    "{asset} is a security, and {account} is an account of the gateway to other banks, which must not \
                     receive its distributions: choose a customer's account at this bank"
                ))
            }
            Self::Retail(_) => None,
            Self::Distribution(asset) => Some(format!(
                "the bank's position account holds {asset}, and a distribution to it would be stranded: have the \
                 issuer burn those units, then announce the distribution again"
            )),
        }
    }
}

impl Service {
    /// Fails if [`Self::gateway_refusal`] gives a reason.
    pub fn check_gateway_accounts(&self, content: &Transaction) -> Result<(), Failure> {
        self.check_details(content)?;
        self.gateway_refusal(content)?
            .map_or(Ok(()), |reason| Err(Failure::malformed(reason).with_instance(content.id())))
    }

    /// Why a transaction must not be queued on this ledger, if it misuses an account of the gateway.
    fn gateway_refusal(&self, content: &Transaction) -> Result<Option<String>, Failure> {
        let mut uses = Vec::new();
        for each in uses_of(&content.instructions) {
            if self.applies(&each, content)? {
                uses.push(each);
            }
        }
        if !self.may_name_gateway_account(&uses)? {
            return Ok(None);
        }
        let Some(gateway) = other_banks(self)? else { return Ok(None) };
        let refusal = |each: &Use| match each {
            Use::Retail(instruction) => self.retail_refusal(&gateway, instruction).transpose(),
            _ => each.refusal(&gateway).map(Ok),
        };
        let Some(reason) = uses.iter().find_map(refusal).transpose()? else { return Ok(None) };
        // The gateway's key is the other banks' operator key.
        for bank in &gateway.other_banks {
            if self.is_signed_by_operator(bank.0, content)? {
                return Ok(None);
            }
        }
        // A resubmission gets its original outcome.
        Ok(self.shared.store.transaction_location(&content.id())?.is_none().then_some(reason))
    }

    /// Whether the signers include an institution's operator. The mempool verifies the signatures.
    fn is_signed_by_operator(&self, code: InstitutionCode, content: &Transaction) -> Result<bool, Failure> {
        let state = self.shared.store.state(&StateKey::Institution(code))?;
        Ok(matches!(state, Some(StateValue::Institution(own)) if own.operator.is_met_by(&content.signers)))
    }

    /// Whether the state and the signers meet the condition of a use, if it has one.
    fn applies(&self, each: &Use, content: &Transaction) -> Result<bool, Failure> {
        match each {
            Use::Payment(..) | Use::Object(..) | Use::Retail(_) => Ok(true),
            Use::Repayment(_, position) => Ok(!self.is_signed_by_operator(position.institution, content)?),
            Use::Delivery(asset, _) => {
                let key = StateKey::Policy(policy::Key::Policy(*asset));
                let Some(StateValue::Policy(state)) = self.shared.store.state(&key)? else { return Ok(false) };
                Ok(matches!(&*state, policy::State::Policy(own) if own.terms.is_security))
            }
            // Units in suspense are a customer's, and what they earn is released with them.
            Use::Distribution(asset) => {
                let Some(gateway) = other_banks(self)? else { return Ok(false) };
                let position = AccountId { institution: gateway.bank.0, number: POSITION_NUMBER.into() };
                let holding = self.shared.store.state(&StateKey::Holding(position, *asset))?;
                Ok(matches!(holding, Some(StateValue::Holding(own)) if !own.available.is_zero() || !own.held.is_zero()))
            }
        }
    }

    fn is_other_bank(&self, code: InstitutionCode) -> Result<bool, Failure> {
        Ok(self.shared.store.state(&StateKey::Record(Actor::Institution(code), PROXY_RECORD))?.is_some())
    }

    /// Whether an institution can have proxy accounts here: another bank, or the bank whose private ledger this is.
    fn has_proxies(&self, code: InstitutionCode) -> Result<bool, Failure> {
        let entry = self.shared.store.state(&StateKey::Directory(directory::Key(code)))?;
        Ok(matches!(entry, Some(StateValue::Directory(own)) if own.home.is_some()) || self.is_other_bank(code)?)
    }

    /// Avoids listing the institutions on the shared ledger: it reads two keys for each institution that is named.
    fn may_name_gateway_account(&self, uses: &[Use]) -> Result<bool, Failure> {
        let mut accounts = BTreeSet::<AccountId>::new();
        for each in uses {
            match each {
                Use::Object(_, parties) => accounts.extend(parties),
                Use::Delivery(_, parties) => accounts.extend(parties),
                Use::Retail(instruction) => accounts.extend(accounts_of(instruction)),
                // The gateway books each settled payment this way.
                Use::Payment(Some(payer), _) if self.is_other_bank(payer.institution)? => {}
                _ => return Ok(true),
            }
        }
        for code in accounts.iter().map(|account| account.institution).collect::<BTreeSet<_>>() {
            if self.has_proxies(code)? {
                return Ok(true);
            }
        }
        Ok(accounts.into_iter().any(has_internal_number))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::interbank::private_ledger::{position_account, suspense_account};
    use syndic_types::instruction::{Order, Transfer, TransferAmount};
    use syndic_types::numbers::{Amount, Timestamp};

    fn account(code: &str) -> AccountId {
        AccountId { institution: code.parse().unwrap(), number: 1.into() }
    }

    /// The refusal on AB's ledger, where CD is another bank; empty for none.
    fn refusal(instruction: Instruction) -> String {
        let gateway = GatewayInfo::new(account("AB").institution, [account("CD").institution]);
        // EUR is no security.
        let mut uses = uses_of(&[instruction]).into_iter().filter(|each| !matches!(each, Use::Delivery(..)));
        uses.find_map(|each| each.refusal(&gateway)).unwrap_or_default()
    }

    fn transfer(from: AccountId, to: AccountId, run: &str) -> Instruction {
        Instruction::Transfer(Transfer {
            from,
            to,
            asset: "EUR".parse().unwrap(),
            amount: TransferAmount::Exact(Amount::new(1)),
            order: Some(Order { run: run.parse().unwrap(), id: "1".parse().unwrap() }),
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        })
    }

    #[test]
    fn a_customer_alone_cannot_pay_the_position_or_suspense_account() {
        let customer = account("AB");
        let proxy = account("CD");
        let position = position_account(customer.institution);
        let suspense = suspense_account(customer.institution);
        for internal in [position, suspense] {
            assert!(refusal(transfer(customer, internal, "r")).contains("position or suspense"));
        }
        assert!(refusal(transfer(customer, position, RESTORE_RUN)).contains("the bank's operator"));
        for (from, to) in [(customer, proxy), (proxy, position), (position, suspense), (suspense, customer)] {
            assert_eq!(refusal(transfer(from, to, "r")), "", "{from} to {to}");
        }
        assert_ne!(refusal(transfer(customer, suspense, RESTORE_RUN)), "");
        assert_ne!(refusal(transfer(account("EF"), position, "r")), "");
    }

    #[test]
    fn no_other_instruction_credits_the_position_or_suspense_account() {
        let payer = account("AB");
        let asset = "EUR".parse().unwrap();
        let amount = Amount::new(1);
        let crediting = |payee: AccountId| -> [Instruction; 3] {
            let order = Order { run: "r".parse().unwrap(), id: "1".parse().unwrap() };
            let line = payout::Line { payer, payee, asset, amount, order, end_to_end_id: None, remittance: None };
            let reason = "x".parse().unwrap();
            [
                payout::Instruction::Line(line).into(),
                policy::Instruction::ClawBack { asset, from: payer, to: payee, amount, reason }.into(),
                Instruction::OfferTake {
                    offer: format!("{}:0", "11".repeat(32)).parse().unwrap(),
                    by: payee,
                    pay: None,
                },
            ]
        };
        for internal in [position_account(payer.institution), suspense_account(payer.institution)] {
            assert!(crediting(internal).map(refusal).iter().all(|reason| reason.contains("position or suspense")));
            assert_eq!(refusal(Instruction::AssetMint { asset, to: internal, amount }), "");
        }
        assert_eq!(crediting(account("CD")).map(refusal), ["", "", ""]);
    }

    #[test]
    fn a_hold_for_another_bank_cannot_be_made_but_can_be_ended() {
        let of = |payee: &str, action: hold::Action| {
            let id = hold::HoldId { payer: account("AB"), payee: account(payee), reference: "h".parse().unwrap() };
            refusal(hold::Instruction { hold: id, action }.into())
        };
        let reserve = || hold::Action::Reserve {
            amount: Amount::new(1),
            terms: hold::Terms {
                asset: "EUR".parse().unwrap(),
                expires: Timestamp::new(1),
                multiple_captures: false,
                allow_increase: false,
                payer_may_release: false,
                remittance: "x".parse().unwrap(),
            },
        };
        assert!(of("CD", reserve()).contains("another bank, which a hold cannot reach"));
        assert_eq!([of("AB", reserve()), of("EF", reserve()), of("CD", hold::Action::Expire)], ["", "", ""]);
    }

    #[test]
    fn a_payment_from_another_bank_can_be_returned() {
        let of = |payer: &str, payee: &str, action: payment_return::Action| {
            let original = payment_return::Original {
                id: format!("{}:0", "11".repeat(32)).parse().unwrap(),
                payer: account(payer),
                payee: account(payee),
                asset: "EUR".parse().unwrap(),
                amount: Amount::new(1),
                time: Timestamp::new(1),
                end_to_end_id: None,
            };
            let code = "DUPL".parse().unwrap();
            let reason = "x".parse().unwrap();
            refusal(payment_return::Instruction { original, action, code, reason }.into())
        };
        assert_eq!(of("CD", "AB", payment_return::Action::Return { amount: Amount::new(1), sequence: 1 }), "");
    }
}
