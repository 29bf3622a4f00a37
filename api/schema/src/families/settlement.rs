//! Clearing and settlement as JSON.

use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, IdText, InstitutionText};
use syndic_types::families::refusal::Money;
use syndic_types::time_text::utc;
pub mod views;

use syndic_types::families::settlement::{Event, Instruction, Obligation, Place, Position, Refusal, Tariff};
use syndic_types::numbers::Amount;

mirror! {
    /// What an institution owes another.
    struct SettlementObligation = Obligation {
        /// The institution that is owed.
        creditor: InstitutionText,
        /// The amount, in minor units.
        amount: Whole,
        /// Lower numbers settle first. The usual priority is 5.
        priority: u8,
        /// The debtor's reference; empty for none.
        reference: IdText,
    }
}

mirror! {
    /// The terms on which two issuers convert points.
    struct SettlementTariff = Tariff {
        /// Points are converted in blocks of so many minor units.
        takes: Whole,
        /// One block gives so many minor units of the other points.
        gives: Whole,
        /// For each block the first issuer owes the second so many minor units of the currency.
        price: Whole,
    }
}

mirror! { out
    /// A place in a queue.
    struct QueuePlace = Place {
        /// The priority.
        priority: u8,
        /// The number of the obligation among its debtor's, from 1.
        number: Whole,
    }
}

mirror! { out
    /// What a cycle does for one member. Amounts are in minor units.
    struct SettlementPosition = Position {
        /// Its settlement account.
        account: AccountText,
        /// Whether it takes no part, because it is suspended or its account cannot both pay and receive.
        is_excluded: bool,
        /// The sum of its obligations that are settled.
        paid: Whole,
        /// The sum of the settled obligations to it.
        received: Whole,
        /// How many of its obligations are settled.
        settled: u32,
        /// How many stay queued.
        queued: u32,
        /// The number of its last obligation at the cut-off.
        last_number: Whole,
        /// Its queue is settled up to and including this place, except for obligations to excluded members.
        settled_through: Option<QueuePlace>,
    }
}

mirror! {
    /// The instructions. They need protocol 3, except where noted.
    enum InstructionJson = Instruction {
        /// Opens the clearing of a currency, or changes its cut-offs. The issuer signs.
        #[schema(examples(json!({
            "kind": "settlement-open", "currency": "EUR", "anchor": "0", "interval": "3600000"
        })))]
        "settlement-open" Open {
            /// The currency.
            currency: AssetText,
            /// One of the cut-offs, in milliseconds since 1970.
            anchor: Whole,
            /// How far apart they are, in milliseconds.
            interval: Whole,
        }
        /// Joins a clearing, or changes the settlement account. The institution and the account sign.
        #[schema(examples(json!({
            "kind": "settlement-join", "currency": "EUR", "account": "AB11-1001"
        })))]
        "settlement-join" Join {
            /// The currency.
            currency: AssetText,
            /// The settlement account.
            account: AccountText,
        }
        /// Leaves a clearing. The institution signs.
        #[schema(examples(json!({
            "kind": "settlement-leave", "currency": "EUR", "institution": "AB"
        })))]
        "settlement-leave" Leave {
            /// The currency.
            currency: AssetText,
            /// The institution.
            institution: InstitutionText,
        }
        /// Queues obligations. The debtor's settlement account signs.
        #[schema(examples(json!({
            "kind": "settlement-owe", "currency": "EUR", "debtor": "AB", "obligations": [{"creditor": "CD", "amount":
            "50000", "priority": 5, "reference": "batch-7"}]
        })))]
        "settlement-owe" Owe {
            /// The currency.
            currency: AssetText,
            /// The institution that owes.
            debtor: InstitutionText,
            /// At most 1,000 obligations.
            obligations: Vec<SettlementObligation>,
        }
        /// Changes the priority of a queued obligation. The debtor's settlement account signs.
        #[schema(examples(json!({
            "kind": "settlement-reprioritise", "currency": "EUR", "debtor": "AB", "number": "1", "priority": 9
        })))]
        "settlement-reprioritise" Reprioritise {
            /// The currency.
            currency: AssetText,
            /// The institution that owes.
            debtor: InstitutionText,
            /// The number of the obligation among its debtor's, from 1.
            number: Whole,
            /// Lower numbers settle first.
            priority: u8,
        }
        /// Gives up a queued obligation. The creditor's settlement account signs.
        #[schema(examples(json!({
            "kind": "settlement-waive", "currency": "EUR", "debtor": "AB", "number": "1", "creditor": "CD"
        })))]
        "settlement-waive" Waive {
            /// The currency.
            currency: AssetText,
            /// The institution that owes.
            debtor: InstitutionText,
            /// The number of the obligation among its debtor's, from 1.
            number: Whole,
            /// The institution that is owed.
            creditor: InstitutionText,
        }
        /// Sets a member's limits towards another. Its settlement account signs.
        #[schema(examples(json!({
            "kind": "settlement-limit", "currency": "EUR", "by": "AB", "counterparty": "CD", "credit_line": "100000"
        })))]
        "settlement-limit" Limit {
            /// The currency.
            currency: AssetText,
            /// The member.
            by: InstitutionText,
            /// The other member.
            counterparty: InstitutionText,
            /// The most that one cycle pays to it, net; absent for no limit.
            net_debit: Option<Whole>,
            /// Up to what debt of it voucher redemptions and point conversions are cleared.
            credit_line: Whole,
        }
        /// Closes a cycle whose cut-off has come. Any key may sign; nodes send it by themselves.
        #[schema(examples(json!({
            "kind": "settlement-close", "currency": "EUR", "cycle": "1"
        })))]
        "settlement-close" Close {
            /// The currency.
            currency: AssetText,
            /// The number of the cycle, from 1.
            cycle: Whole,
        }
        /// Has a voucher's redemptions at other institutions cleared. The settlement account of its fund's institution signs.
        #[schema(examples(json!({
            "kind": "settlement-voucher", "currency": "EUR", "by": "AB", "voucher": "COFFEE", "is_cleared": true
        })))]
        "settlement-voucher" Voucher {
            /// The currency.
            currency: AssetText,
            /// The institution of the voucher's fund.
            by: InstitutionText,
            /// The voucher.
            voucher: AssetText,
            /// Whether its redemptions are cleared from now on.
            is_cleared: bool,
        }
        /// Sets the tariff from one kind of points to another. Both issuers sign.
        #[schema(examples(json!({
            "kind": "settlement-tariff", "currency": "EUR", "from_asset": "STARS", "to_asset": "MILES", "tariff":
            {"takes": "100", "gives": "50", "price": "40"}
        })))]
        "settlement-tariff" Tariff {
            /// The currency.
            currency: AssetText,
            /// The asset that is given.
            from_asset: AssetText,
            /// The asset that is received.
            to_asset: AssetText,
            /// The terms.
            tariff: SettlementTariff,
        }
        /// Ends a tariff.
        #[schema(examples(json!({
            "kind": "settlement-end-tariff", "by": "AB", "from_asset": "STARS", "to_asset": "MILES"
        })))]
        "settlement-end-tariff" EndTariff {
            /// One of the two issuers, which signs.
            by: InstitutionText,
            /// The asset that is given.
            from_asset: AssetText,
            /// The asset that is received.
            to_asset: AssetText,
        }
        /// Converts points at a tariff. The holder signs.
        #[schema(examples(json!({
            "kind": "settlement-convert", "account": "AB11-1001", "from_asset": "STARS", "to_asset": "MILES",
            "amount": "200", "receive": "100"
        })))]
        "settlement-convert" Convert {
            /// The account.
            account: AccountText,
            /// The asset that is given.
            from_asset: AssetText,
            /// The asset that is received.
            to_asset: AssetText,
            /// The amount, in minor units.
            amount: Whole,
            /// The least that the holder accepts, in minor units.
            receive: Whole,
        }
        /// Sets off a member's obligations with a removed one. The member pays its net debt, and all net creditors share the
        /// defaulter's available funds. The rest stays owed. The member's settlement account signs. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "settlement-close-out", "currency": "EUR", "by": "AB", "defaulter": "CD"
        })))]
        "settlement-close-out" CloseOut {
            /// The currency.
            currency: AssetText,
            /// The member.
            by: InstitutionText,
            /// The removed member.
            defaulter: InstitutionText,
        }
        /// Proposes a tariff to the other issuer. Without `tariff`, it withdraws or declines the proposal. Needs protocol 6.
        #[schema(examples(json!({
            "kind": "settlement-propose-tariff", "currency": "EUR", "by": "AB", "from_asset": "STARS", "to_asset": "MILES",
            "tariff": {"takes": "100", "gives": "50", "price": "40"}
        })))]
        "settlement-propose-tariff" ProposeTariff {
            /// The currency.
            currency: AssetText,
            /// One of the two issuers, which signs.
            by: InstitutionText,
            /// The asset that is given.
            from_asset: AssetText,
            /// The asset that is received.
            to_asset: AssetText,
            /// The terms.
            tariff: Option<SettlementTariff>,
        }
        /// Accepts the tariff that the other issuer has proposed. Needs protocol 6.
        #[schema(examples(json!({
            "kind": "settlement-accept-tariff", "currency": "EUR", "by": "CD", "from_asset": "STARS", "to_asset": "MILES",
            "tariff": {"takes": "100", "gives": "50", "price": "40"}
        })))]
        "settlement-accept-tariff" AcceptTariff {
            /// The currency.
            currency: AssetText,
            /// The issuer that did not propose it, which signs.
            by: InstitutionText,
            /// The asset that is given.
            from_asset: AssetText,
            /// The asset that is received.
            to_asset: AssetText,
            /// The proposed terms.
            tariff: SettlementTariff,
        }
        /// Sets the credit line that a member grants another, and keeps its other limit. Needs protocol 6.
        #[schema(examples(json!({
            "kind": "settlement-credit-line", "currency": "EUR", "by": "AB", "counterparty": "CD", "amount": "100000"
        })))]
        "settlement-credit-line" CreditLine {
            /// The currency.
            currency: AssetText,
            /// The member, which signs as an institution.
            by: InstitutionText,
            /// The other member.
            counterparty: InstitutionText,
            /// Up to what debt of it voucher redemptions and point conversions are cleared.
            amount: Whole,
        }
    }
}

mirror! { out
    /// The events.
    enum EventJson = Event {
        /// An institution joined or left a clearing.
        "settlement-membership" Membership {
            /// The currency.
            currency: AssetText,
            /// The institution.
            institution: InstitutionText,
            /// Whether it is a member now.
            is_member: bool,
        }
        /// Obligations were queued, with the numbers from `number` on.
        "settlement-queued" Queued {
            /// The currency.
            currency: AssetText,
            /// The institution that owes.
            debtor: InstitutionText,
            /// The number of the obligation among its debtor's, from 1.
            number: Whole,
            /// How many.
            count: u32,
            /// The amount, in minor units.
            amount: Whole,
        }
        /// An obligation got a new priority, or was waived if `priority` is absent.
        "settlement-amended" Amended {
            /// The currency.
            currency: AssetText,
            /// The institution that owes.
            debtor: InstitutionText,
            /// The institution that is owed.
            creditor: InstitutionText,
            /// The number of the obligation among its debtor's, from 1.
            number: Whole,
            /// Its priority from now on.
            priority: Option<u8>,
        }
        /// A cycle closed.
        "settlement-closed" Closed {
            /// The currency.
            currency: AssetText,
            /// The number of the cycle, from 1.
            cycle: Whole,
            /// What the cycle did for each member.
            positions: Vec<SettlementPosition>,
        }
    }
}

impl FamilyJson for InstructionJson {
    mirrored_family!();

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        match instruction {
            Instruction::Open { currency, anchor, interval } => {
                let whole = [(86_400_000, "d"), (3_600_000, "h"), (60_000, "min"), (1000, "s")];
                let (length, unit) =
                    whole.into_iter().find(|(length, _)| interval.is_multiple_of(*length)).unwrap_or((1, "ms"));
                let is_daily = anchor.get() == 0 && 86_400_000_u64.is_multiple_of(*interval);
                let anchor = if is_daily { "midnight UTC".to_owned() } else { utc(*anchor) };
                format!("the cycles of {currency} close every {} {unit}, counted from {anchor}", interval / length)
            }
            Instruction::Join { currency, account } => {
                format!("{} settles {currency} through account {account}", account.institution)
            }
            Instruction::Leave { currency, institution } => format!("{institution} leaves the clearing of {currency}"),
            Instruction::Owe { currency, debtor, obligations } => {
                let mut sums = std::collections::BTreeMap::<_, Amount>::new();
                for each in obligations {
                    let sum = sums.entry(each.creditor).or_default();
                    *sum = sum.saturating_add(each.amount.get());
                }
                let sums: Vec<_> = sums
                    .into_iter()
                    .map(|(creditor, sum)| format!("{} to {creditor}", money.of(sum, *currency)))
                    .collect();
                format!("{debtor} owes {}, in {} obligation(s)", sums.join(", "), obligations.len())
            }
            Instruction::Reprioritise { currency, debtor, number, priority } => {
                format!("{currency} obligation {number} of {debtor} gets priority {priority}")
            }
            Instruction::Waive { currency, debtor, number, creditor } => {
                format!("{creditor} waives {currency} obligation {number} of {debtor}")
            }
            Instruction::Limit { currency, by, counterparty, net_debit, credit_line } => {
                let limit = net_debit
                    .map_or_else(|| "any amount".to_owned(), |limit| format!("at most {}", money.of(limit, *currency)));
                format!(
                    "{by} pays {counterparty} {limit} net in a cycle, and grants it a credit line of {}",
                    money.of(*credit_line, *currency)
                )
            }
            Instruction::Close { currency, cycle } => format!("close settlement cycle {cycle} of {currency}"),
            Instruction::Voucher { by, voucher, is_cleared, .. } => format!(
                "{by} {} redemptions of {voucher} at other institutions through the clearing",
                if *is_cleared { "settles" } else { "no longer settles" }
            ),
            Instruction::Tariff { currency, from_asset, to_asset, tariff } => format!(
                "{} convert to {}, for which the first issuer owes the second {}",
                money.of(tariff.takes, *from_asset),
                money.of(tariff.gives, *to_asset),
                money.of(tariff.price, *currency)
            ),
            Instruction::ProposeTariff { by, from_asset, to_asset, tariff: None, .. } => {
                format!("{by} ends the proposal of a tariff from {from_asset} to {to_asset}")
            }
            Instruction::ProposeTariff { currency, by, from_asset, to_asset, tariff: Some(tariff) }
            | Instruction::AcceptTariff { currency, by, from_asset, to_asset, tariff } => format!(
                "{by} {} that {} convert to {}, for which the first issuer owes the second {}",
                if matches!(instruction, Instruction::AcceptTariff { .. }) { "accepts" } else { "proposes" },
                money.of(tariff.takes, *from_asset),
                money.of(tariff.gives, *to_asset),
                money.of(tariff.price, *currency)
            ),
            Instruction::CreditLine { currency, by, counterparty, amount } => {
                format!("{by} grants {counterparty} a credit line of {}", money.of(*amount, *currency))
            }
            Instruction::EndTariff { by, from_asset, to_asset } => {
                format!("{by} ends the tariff from {from_asset} to {to_asset}")
            }
            Instruction::Convert { account, from_asset, to_asset, amount, receive } => format!(
                "{account} converts {} to at least {}",
                money.of(*amount, *from_asset),
                money.of(*receive, *to_asset)
            ),
            Instruction::CloseOut { currency, by, defaulter } => format!(
                "{by} sets off its {currency} obligations with the removed {defaulter} and pays any net debt; all net \
                 creditors share the available funds of {defaulter}, and the rest stays owed"
            ),
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}
