//! Every finding, with its code, severity, values and English text. The pages translate them by code.

use crate::assets::Decimals;
use syndic_api_schema::catalogue::{VoucherCard, VoucherObstacle, VoucherStatus};
use syndic_api_schema::reason::{PAID_BEFORE, Reason};
use syndic_api_schema::review::FindingSeverity::{self, Note, Stop, Warning};
use syndic_api_schema::review::{ALLOW_UNPAID, Finding, TO_BANK};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::institution::InstitutionCode;

/// The code of a check that could not be made.
pub const NOT_CHECKED: &str = "not_checked";
/// The codes which say that one member could decide proposals alone.
pub const DECIDES_ALONE: [&str; 2] = ["passes_proposals_alone", "blocks_proposals_alone"];
const NO_ACCOUNT: &str = "no_account";

const OTHER_LEDGER: &str =
    "use an account on this ledger, or pay by a transfer, a payment file or a payment request that names no payer";
const MANDATE_BETWEEN_LEDGERS: &str = "between ledgers, only a payer on a private ledger can grant a mandate, at its own \
    bank's node, and never to a creditor in a core banking system; otherwise pay each bill with a transfer";
const CHECK_STAKES: &str = "check that all members intend these stakes";
const BEFORE_CLOSING: &str = "have it paid, or cancelled and set up for another account, before closing the account";

/// A finding while it is put together.
pub(crate) struct Draft(pub(crate) Finding);

impl Draft {
    fn new(code: &str, severity: FindingSeverity, message: String) -> Self {
        let mut finding = Finding::default();
        finding.code = code.to_owned();
        finding.severity = severity;
        finding.message = message;
        Self(finding)
    }

    pub(crate) fn value(mut self, name: &str, value: impl ToString) -> Self {
        self.0.values.insert(name.to_owned(), value.to_string());
        self
    }

    fn advice(mut self, advice: &str) -> Self {
        self.0.advice = Some(advice.to_owned());
        self
    }

    pub(crate) fn overridden_by(mut self, name: &str) -> Self {
        self.0.overridden_by = Some(name.to_owned());
        self
    }

    fn refused_as(mut self, code: &str) -> Self {
        self.0.refusal = Some(code.to_owned());
        self
    }
}

pub(crate) fn not_checked(
    severity: FindingSeverity,
    check: &str,
    subject: &str,
    reason: impl std::fmt::Display,
) -> Draft {
    Draft::new(NOT_CHECKED, severity, format!("cannot check {subject}: {reason}")).value("check", check)
}

pub(crate) fn key_used(transaction: &str) -> Draft {
    let message = format!("transaction {transaction} has used the idempotency key, so this one cannot be applied");
    Draft::new("key_used", Note, message).value("transaction", transaction)
}

pub(crate) fn stake_shares(shares: &str) -> Draft {
    Draft::new("stake_shares", Note, format!("shares of the stake, before and after: {shares}")).value("shares", shares)
}

pub(crate) fn passes_proposals_alone(bank: InstitutionCode, share: &str) -> Draft {
    let message = format!(
        "with {share} of the stake, {bank} could pass any proposal alone, including one that replaces another member's keys"
    );
    Draft::new("passes_proposals_alone", Warning, message)
        .value("bank", bank)
        .value("share", share)
        .advice(CHECK_STAKES)
}

pub(crate) fn blocks_proposals_alone(bank: InstitutionCode, share: &str) -> Draft {
    let message =
        format!("with {share} of the stake, {bank} could block any proposal alone, including its own suspension");
    Draft::new("blocks_proposals_alone", Warning, message)
        .value("bank", bank)
        .value("share", share)
        .advice(CHECK_STAKES)
}

pub(crate) fn refund_to_settlement_account(account: AccountId) -> Draft {
    let message = format!(
        "{account} is a bank's settlement account, so a transfer to it reaches none of the customers who paid through it"
    );
    Draft::new("refund_to_settlement_account", Stop, message)
        .value("account", account)
        .value("bank", account.institution)
        .advice("to refund a customer, return their payment")
        .overridden_by(TO_BANK)
}

pub(crate) fn payment_to_settlement_account(account: AccountId) -> Draft {
    let message =
        format!("{account} is a bank's settlement account: the money goes to the bank, not to any of its customers");
    Draft::new("payment_to_settlement_account", Warning, message)
        .value("account", account)
        .value("bank", account.institution)
        .advice("to pay a customer, return their payment or ask for their account number")
        .overridden_by(TO_BANK)
}

/// `readers` are the keys to which the words can be sealed, in hexadecimal; none if these signers cannot do that.
pub(crate) fn public_words(bank: InstitutionCode, readers: &[String]) -> Draft {
    let message = format!("the reason concerns a customer of {bank}, and is public: every member can read it");
    let draft = Draft::new("public_words", Warning, message).value("bank", bank);
    if readers.is_empty() {
        draft
            .advice("give only a reason code, or sign with a key that has the permission `transfer`, which can seal it")
    } else {
        draft.value("readers", readers.join(",")).advice("seal it to the bank, or give only a reason code")
    }
}

/// A return or a recall goes without its reason, which its signers cannot seal.
pub fn words_left_out(bank: InstitutionCode) -> Finding {
    let message = format!("the reason was left out: it concerns a customer of {bank}, and cannot be sealed");
    Draft::new("words_left_out", Warning, message)
        .value("bank", bank)
        .advice("give a reason code, or sign with a key that has the permission `transfer`, which can seal words")
        .0
}

pub(crate) fn condition_on_settlement_account(account: AccountId, protocol: u32) -> Draft {
    let bank = account.institution;
    let message = format!(
        "a `paid` condition names {account}, the settlement account of {bank}. Before protocol {protocol}, a payment to or \
         from a customer of {bank} meets that condition too, even if it is returned"
    );
    Draft::new("condition_on_settlement_account", Warning, message)
        .value("account", account)
        .value("bank", bank)
        .value("protocol", protocol)
        .advice("name another account")
}

/// Why a voucher cannot be used, as a clause.
pub const fn obstacle_text(obstacle: VoucherObstacle) -> &'static str {
    match obstacle {
        VoucherObstacle::NotYetValid => "its period has not begun",
        VoucherObstacle::FundCannotPay => "its funding account cannot pay",
        VoucherObstacle::ShopUnavailable => "the shop cannot be paid",
        VoucherObstacle::HolderRestricted => "the holder is frozen or closed",
        VoucherObstacle::Expired => "it has expired",
        VoucherObstacle::BudgetSpent => "the rest of its budget is too small",
        VoucherObstacle::HolderLimit => {
            "one account may redeem only a limited number, which the holder's vouchers exceed"
        }
        VoucherObstacle::ShopClosed => "the shop's account is closed",
        VoucherObstacle::FundClosed => "its funding account is closed",
        _ => "a redemption would be refused",
    }
}

pub(crate) fn voucher_has_obstacle(card: &VoucherCard, obstacle: VoucherObstacle) -> Draft {
    let (status, when) = match card.status {
        VoucherStatus::Now => ("now", "can be used only in part"),
        VoucherStatus::Later => ("later", "cannot be used now"),
        _ => ("never", "can never be used"),
    };
    let asset = card.asset.0;
    Draft::new("voucher_has_obstacle", Warning, format!("voucher {asset} {when}: {}", obstacle_text(obstacle)))
        .value("asset", asset)
        .value("status", status)
        .value("owed_by", &card.owed_by.account)
        .advice("see `syndic voucher check` before you pay for it")
}

pub(crate) fn account_out_of_reach(account: AccountId, is_mandate: bool) -> Draft {
    let message = format!("there is no account {account} on this ledger, and this cannot reach its bank's own books");
    Draft::new("account_out_of_reach", Stop, message)
        .value("account", account)
        .advice(if is_mandate { MANDATE_BETWEEN_LEDGERS } else { OTHER_LEDGER })
        .refused_as(NO_ACCOUNT)
}

/// `is_limited` says that an instruction cannot cross ledgers, as opposed to a misuse of the bank's internal accounts.
pub(crate) fn not_admitted(reason: String, is_limited: bool, is_mandate: bool) -> Draft {
    let draft = Draft::new("not_admitted", Stop, reason).refused_as("malformed");
    match (is_mandate, is_limited) {
        (true, _) => draft.advice(MANDATE_BETWEEN_LEDGERS),
        (false, true) => draft.advice(OTHER_LEDGER),
        (false, false) => draft,
    }
}

pub(crate) fn mandate_at_payers_bank(payer: AccountId) -> Draft {
    let message =
        format!("a mandate of {payer} is kept by that account's own bank, so this ledger cannot show or change it");
    Draft::new("mandate_at_payers_bank", Stop, message)
        .value("payer", payer)
        .advice("the payer can show or end it at that bank; a collection tells whether it is valid")
        .refused_as("no_mandate")
}

pub(crate) fn payee_needs_deposit(account: AccountId) -> Draft {
    let message = format!("there is no account {account} on this ledger; its bank may keep it in its own books");
    Draft::new("payee_needs_deposit", Warning, message)
        .value("account", account)
        .advice("check the number, and pay it by a deposit, as a single payment of any SDK or of the command line does")
        .refused_as(NO_ACCOUNT)
}

pub(crate) fn bank_not_upgraded(account: AccountId) -> Draft {
    let message =
        format!("there is no account {account} on this ledger, and the gateway of its bank takes no deposits yet");
    Draft::new("bank_not_upgraded", Warning, message)
        .value("account", account)
        .value("bank", account.institution)
        .advice("check the number, or ask the payee for another way to pay")
        .refused_as(NO_ACCOUNT)
}

pub(crate) fn asset_not_taken(account: AccountId, asset: AssetCode) -> Draft {
    let message = format!(
        "there is no account {account} on this ledger, and its bank takes no {asset} for customers in its own books"
    );
    Draft::new("asset_not_taken", Warning, message)
        .value("account", account)
        .value("bank", account.institution)
        .value("asset", asset)
        .advice("check the number, or pay in a currency that the bank clears")
        .refused_as(NO_ACCOUNT)
}

/// An alias that names `count` accounts, which is not one.
pub fn payee_unknown(payee: &str, count: usize) -> Finding {
    let message = match count {
        0 => format!("{payee:?} is no valid account id, and no bank has registered it as an alias"),
        _ => format!("{payee:?} names {count} accounts"),
    };
    let advice = if count == 0 && syndic_api_schema::addressing::iban(payee).is_some() {
        "check the IBAN with its holder. If it is right, either no bank has claimed its bank code, or that bank's \
         gateway is older and cannot tell its branches apart, or your own bank's gateway does not answer"
    } else {
        "ask the payee for its account id"
    };
    Draft::new("payee_unknown", Stop, message).value("payee", payee).advice(advice).refused_as(NO_ACCOUNT).0
}

pub(crate) fn return_of_pay_out(case: &str, status: &str) -> Draft {
    Draft::new("return_of_pay_out", Stop, format!("this is the debit of the pay-out {case}, which is {status}"))
        .value("case", case)
        .value("status", status)
        .advice("if it is still owed, give it back under Cases in the console")
}

pub(crate) fn earlier_return_failed(refund: &str) -> Draft {
    let message = format!("an earlier return of this payment failed, and its amount came back as the payment {refund}");
    Draft::new("earlier_return_failed", Warning, message).value("payment", refund).advice(&format!(
        "to send that return again, return the payment {refund}; if this return replaces it, do not send it again as well"
    ))
}

fn closure(code: &str, severity: FindingSeverity, account: AccountId, message: String) -> Draft {
    Draft::new(code, severity, message).value("account", account).overridden_by(ALLOW_UNPAID)
}

pub(crate) fn closure_strands_payment(account: AccountId, payments: &str) -> Draft {
    let message = format!("once {account} is closed, this can never be paid: {payments}");
    closure("closure_strands_payment", Stop, account, message).advice(BEFORE_CLOSING)
}

pub(crate) fn closure_has_payment(account: AccountId, payments: &str) -> Draft {
    closure("closure_has_payment", Note, account, format!("this is outstanding: {payments}"))
}

pub(crate) fn closure_ends_mandate(
    account: AccountId,
    reference: &str,
    payer: AccountId,
    creditor: AccountId,
) -> Draft {
    let message = format!("the mandate {reference} from {payer} to {creditor} cannot be used once {account} is closed");
    closure("closure_ends_mandate", Note, account, message)
        .value("reference", reference)
        .value("payer", payer)
        .value("creditor", creditor)
}

pub(crate) fn closure_has_refundable_debits(account: AccountId, count: usize) -> Draft {
    let message = format!(
        "the payers of {count} mandate(s) can still take back direct debits that {account} has collected, and a closed \
         account cannot refund them"
    );
    closure("closure_has_refundable_debits", Warning, account, message)
        .value("count", count)
        .advice("keep it open until eight weeks after its last collection, or have its bank guarantee the refunds")
}

pub(crate) fn closure_has_open_recalls(account: AccountId, count: usize) -> Draft {
    let message = format!(
        "{count} recalled payment(s) to {account} have not been returned, and a closed account cannot return them"
    );
    closure("closure_has_open_recalls", Warning, account, message)
        .value("count", count)
        .advice("return those that are owed first")
}

pub(crate) fn closure_ends_keys(account: AccountId, count: usize) -> Draft {
    let message = format!(
        "{count} restricted key(s) of {account}, such as those of tills or cards, stop working once it is closed"
    );
    closure("closure_ends_keys", Warning, account, message)
        .value("count", count)
        .advice("if they are still in use, grant them for the account that replaces this one")
}

pub(crate) fn closure_strands_vouchers(account: AccountId, units: u64, asset: &str, decimals: &Decimals) -> Draft {
    let message = format!("vouchers of {} cannot be redeemed once {account} is closed", decimals.text(units, asset));
    closure("closure_strands_vouchers", Stop, account, message)
        .value("amount", units)
        .value("asset", asset)
        .advice("wait until they are redeemed or have expired")
}

pub(crate) fn closure_blocks_obligation(
    account: AccountId,
    debtor: InstitutionCode,
    creditor: InstitutionCode,
    amount: &str,
) -> Draft {
    let message = format!(
        "{debtor} owes {creditor} {amount}, which waits until the bank joins the clearing with another account"
    );
    closure("closure_blocks_obligation", Stop, account, message)
        .value("debtor", debtor)
        .value("creditor", creditor)
        .advice("wait until it is settled")
}

pub(crate) fn closure_has_pending_payments(account: AccountId, count: usize, first: &str) -> Draft {
    let message = format!(
        "{account} has {count} pending payment(s) to other banks, such as {first}; a payment that is returned after the \
         account is closed goes to the bank's suspense account"
    );
    closure("closure_has_pending_payments", Warning, account, message).value("count", count).value("payment", first)
}

pub(crate) fn closure_strands_pay_out(account: AccountId, case: &str) -> Draft {
    let message = format!("the pay-out {case} is being given back to {account}, and a closed account cannot take it");
    closure("closure_strands_pay_out", Stop, account, message)
        .value("case", case)
        .advice("finish that under Cases in the console first")
}

/// What to do after another bank has returned a payment. A missing or invalid code counts as `MS03`, no reason given.
pub fn after_return(reason_code: Option<&str>) -> Finding {
    let reason = reason_code.and_then(|code| code.parse().ok()).unwrap_or(Reason::MS03);
    // A new key would pay the other lines of a list again.
    let (code, advice) = match reason {
        Reason::AM05 => ("returned_as_duplicate", PAID_BEFORE),
        _ => ("payment_returned", "to pay again, use a new key; in a list, keep the key and use a new line id"),
    };
    Draft::new(code, Warning, format!("the payment was returned with {reason} ({})", reason.meaning()))
        .value("reason_code", reason)
        .advice(advice)
        .0
}

/// The same if what came back was itself a return. A new key alone would make a further return, and leave this one open.
pub fn after_failed_return(reason_code: Option<&str>) -> Finding {
    let reason = reason_code.and_then(|code| code.parse().ok()).unwrap_or(Reason::MS03);
    if reason == Reason::AM05 {
        return after_return(reason_code);
    }
    Draft::new("return_failed", Warning, format!("the return came back with {reason} ({})", reason.meaning()))
        .value("reason_code", reason)
        .advice(
            "to send it again, return the payment that brought the amount back, and not the first payment; the work list \
             names it",
        )
        .0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn public_words_name_readers_only_if_they_can_be_sealed() {
        let found = |readers: &[String]| public_words("CD".parse().unwrap(), readers).0;
        let sealable = found(&["aa".to_owned(), "bb".to_owned()]);
        assert_eq!(sealable.code, syndic_api_schema::review::PUBLIC_WORDS);
        assert_eq!(sealable.values["readers"], "aa,bb");
        assert!(!found(&[]).values.contains_key("readers") && !found(&[]).stops());
    }

    #[test]
    fn only_a_duplicate_is_not_to_be_paid_again() {
        let advice = |code| after_return(code).advice.unwrap();
        assert_eq!(advice(Some("AM05")), PAID_BEFORE);
        assert!(advice(Some("AC04")).starts_with("to pay again"));
        assert_eq!(
            ["AM04", "AM05"].map(|code| after_failed_return(Some(code)).code),
            ["return_failed", "returned_as_duplicate"]
        );
        assert_eq!(after_return(Some("?")).values["reason_code"], "MS03");
    }
}
