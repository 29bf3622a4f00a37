//! The arguments of each task. `new` takes the required ones, and each optional one has a method of its name.
//!
//! An amount is an exact decimal in the asset's unit, such as `"12.50"`.

use std::time::Duration;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::institution::InstitutionCode;
use syndic_types::signature::PublicKey;

macro_rules! requests {
    ($(
        $(#[$attribute:meta])*
        $Name:ident<$life:lifetime> { $(#[$doc:meta] $field:ident: $Type:ty,)* }
        optional { $(#[$option_doc:meta] $option:ident: $Optional:ty,)* }
    )*) => {$(
        $(#[$attribute])*
        #[derive(Clone, Copy)]
        #[non_exhaustive]
        pub struct $Name<$life> {
            $(#[$doc] pub $field: $Type,)*
            $(#[$option_doc] pub $option: Option<$Optional>,)*
        }

        impl<$life> $Name<$life> {
            /// A request without its optional arguments.
            #[allow(clippy::too_many_arguments, reason = "a voucher has eight required terms")]
            pub const fn new($($field: $Type),*) -> Self {
                Self { $($field,)* $($option: None,)* }
            }

            $(
                #[$option_doc]
                #[must_use]
                pub const fn $option(mut self, $option: $Optional) -> Self {
                    self.$option = Some($option);
                    self
                }
            )*
        }
    )*};
}

requests! {
    /// Opens an account. Its institution's operator signs.
    #[derive(Debug)]
    OpenAccount<'a> {
        /// The new account.
        account: AccountId,
        /// The one key that controls it.
        public_key: PublicKey,
    } optional {
        /// A label, such as the holder's name.
        label: &'a str,
    }

    /// Pays an amount. The payer signs.
    #[derive(Debug)]
    Pay<'a> {
        /// The account that pays.
        payer: AccountId,
        /// The account that is paid.
        payee: AccountId,
        /// The asset.
        asset: AssetCode,
        /// The amount.
        amount: &'a str,
    } optional {
        /// A text for the payee.
        remittance: &'a str,
        /// The payer's reference, which reaches the payee unchanged.
        end_to_end_id: &'a str,
        /// The payee's name. It is sent only if the payment leaves this ledger.
        payee_name: &'a str,
        /// The payer's name. It is sent only if the payment leaves the shared ledger.
        payer_name: &'a str,
        /// Confirms that a payment to a settlement account is meant for the bank itself, and refunds none of its customers.
        to_bank: bool,
        /// The number of the invoice. From protocol 6 the ledger pays it once, under any key. It is also the default `remittance`.
        invoice: &'a str,
        /// With `invoice`: the supplier's number, if the payer's files declare one.
        supplier: &'a str,
        /// With `invoice`: the number of the instalment; 1 by default.
        part: u16,
        /// With `invoice`: a person's answer that it is to be paid after the refusal `similar_order` or `invoice_returned`.
        allow_similar: bool,
    }

    /// One payment of a list.
    #[derive(Debug)]
    PayoutLine<'a> {
        /// Names the line within its list, such as an employee number: 1 to 36 bytes.
        id: &'a str,
        /// The account that is paid.
        payee: AccountId,
        /// The amount.
        amount: &'a str,
    } optional {
        /// A text for the payee.
        remittance: &'a str,
        /// The payer's reference, which reaches the payee unchanged.
        end_to_end_id: &'a str,
    }

    /// Pays a list, each line once. The payer signs.
    #[derive(Debug)]
    PayOut<'a> {
        /// The account that pays.
        payer: AccountId,
        /// The asset.
        asset: AssetCode,
        /// 1 to 10,000 lines.
        lines: &'a [PayoutLine<'a>],
    } optional {
        /// Confirms that a payment to a settlement account is meant for the bank itself, and refunds none of its customers.
        to_bank: bool,
    }

    /// Reserves an amount for a payee. The payer signs.
    #[derive(Debug)]
    Hold<'a> {
        /// The account whose funds are reserved.
        payer: AccountId,
        /// The account that can capture them.
        payee: AccountId,
        /// Names the hold between these two accounts.
        reference: &'a str,
        /// The asset.
        asset: AssetCode,
        /// The amount.
        amount: &'a str,
    } optional {
        /// How long it can be captured; 7 days by default.
        valid_for: Duration,
        /// What it is for.
        remittance: &'a str,
    }

    /// Takes some or all of a hold, and returns the rest to the payer. The payee signs.
    #[derive(Debug)]
    Capture<'a> {
        /// The payer of the hold.
        payer: AccountId,
        /// Its payee.
        payee: AccountId,
        /// Its reference.
        reference: &'a str,
        /// The amount to take.
        amount: &'a str,
    } optional {}

    /// Returns a hold to its payer. The payee signs.
    #[derive(Debug)]
    Release<'a> {
        /// The payer of the hold.
        payer: AccountId,
        /// Its payee.
        payee: AccountId,
        /// Its reference.
        reference: &'a str,
    } optional {}

    /// Lets a creditor collect direct debits. The payer signs.
    #[derive(Debug)]
    GrantMandate<'a> {
        /// The account that is debited.
        payer: AccountId,
        /// The account that collects.
        creditor: AccountId,
        /// Names the mandate between these two accounts.
        reference: &'a str,
        /// The asset.
        asset: AssetCode,
        /// The largest single collection.
        max_amount: &'a str,
    } optional {
        /// The most in one calendar month (UTC).
        max_per_month: &'a str,
        /// How long it is valid; until it is revoked by default.
        valid_for: Duration,
        /// What it is for.
        purpose: &'a str,
        /// Up to 32 sub-merchants. If there are any, collections can pay only them.
        payees: &'a [AccountId],
    }

    /// Collects a direct debit. The creditor signs.
    #[derive(Debug)]
    Collect<'a> {
        /// The payer of the mandate.
        payer: AccountId,
        /// Its creditor.
        creditor: AccountId,
        /// Its reference.
        reference: &'a str,
        /// The asset.
        asset: AssetCode,
        /// The amount.
        amount: &'a str,
    } optional {
        /// A text for the payer.
        remittance: &'a str,
        /// The creditor's reference.
        end_to_end_id: &'a str,
        /// The sub-merchant that is paid; the creditor by default.
        payee: AccountId,
    }

    /// Names a mandate.
    #[derive(Debug)]
    MandateName<'a> {
        /// The payer of the mandate.
        payer: AccountId,
        /// Its creditor.
        creditor: AccountId,
        /// Its reference.
        reference: &'a str,
    } optional {}

    /// One payee's part of a split.
    #[derive(Debug)]
    SplitPart<'a> {
        /// The account that is paid.
        payee: AccountId,
        /// The amount.
        amount: &'a str,
    } optional {}

    /// Pays several payees at once. The payer signs.
    #[derive(Debug)]
    Split<'a> {
        /// The account that pays.
        payer: AccountId,
        /// The asset.
        asset: AssetCode,
        /// 1 to 32 parts, with different payees.
        parts: &'a [SplitPart<'a>],
    } optional {
        /// A text for the payees.
        remittance: &'a str,
        /// The order number, which every part carries.
        end_to_end_id: &'a str,
        /// Confirms that a payment to a settlement account is meant for the bank itself, and refunds none of its customers.
        to_bank: bool,
    }

    /// Asks a customer for a payment, a hold or a mandate. The payee signs.
    #[derive(Debug)]
    Request<'a> {
        /// The shop's account.
        payee: AccountId,
        /// The order number, which also names the hold or the mandate.
        reference: &'a str,
        /// The asset.
        asset: AssetCode,
        /// The amount; for a mandate, the most in one period.
        amount: &'a str,
    } optional {
        /// A text for the customer.
        note: &'a str,
        /// The page to which the customer goes back. Every member can read it.
        return_url: &'a str,
        /// How long the customer has; 30 minutes by default.
        valid_for: Duration,
        /// The shop's order, which has at most one payable link. It needs no idempotency key: see `Call::for_order`.
        order: &'a str,
        /// For a mandate: the IANA time zone whose days begin its periods. Needs protocol 6.
        time_zone: &'a str,
        /// With `time_zone`: for how many later periods an amount that was not collected can still be; at most 12.
        arrears: u8,
        /// For a payment: the customer's vouchers and gift cards may pay any part of it. Needs protocol 6.
        accept_vouchers: bool,
    }

    /// Refunds an order to the gift cards, money and vouchers that paid it. The shop signs.
    #[derive(Debug)]
    RefundOrder<'a> {
        /// The shop's account.
        payee: AccountId,
        /// The shop's order.
        order: &'a str,
    } optional {
        /// The amount; all that is left by default.
        amount: &'a str,
        /// An ISO 20022 reason code, such as `CUST`.
        reason_code: &'a str,
        /// The reason in words.
        reason: &'a str,
    }

    /// Gives some or all of a payment back. Its payee signs.
    #[derive(Debug)]
    ReturnPayment<'a> {
        /// The account that was paid.
        payee: AccountId,
        /// `TRANSACTION`, `TRANSACTION:INSTRUCTION` or `TRANSACTION:INSTRUCTION.PART`.
        payment: &'a str,
    } optional {
        /// The amount; by default, all that has not been returned yet.
        amount: &'a str,
        /// An ISO 20022 reason code, such as `AC04`.
        reason_code: &'a str,
        /// The reason in words.
        reason: &'a str,
    }

    /// Creates a kind of voucher, and issues some. The issuer's operator and the fund sign.
    #[derive(Debug)]
    IssueVoucher<'a> {
        /// The institution that issues it.
        issuer: InstitutionCode,
        /// The code of the new asset.
        voucher: AssetCode,
        /// Its name.
        name: &'a str,
        /// The asset in which merchants are paid.
        currency: AssetCode,
        /// What one voucher is worth.
        value: &'a str,
        /// The account that pays the merchants.
        fund: AccountId,
        /// The accounts that accept it.
        merchants: &'a [AccountId],
        /// How many to issue.
        count: u64,
    } optional {
        /// The account that gets them; the fund by default.
        holder: AccountId,
        /// How long they can be redeemed; 365 days by default.
        valid_for: Duration,
        /// The smallest purchase for which one counts.
        min_purchase: &'a str,
    }

    /// Reserves one voucher for the merchant that learns the code. The holder signs.
    PresentVoucher<'a> {
        /// The account that holds it.
        holder: AccountId,
        /// The voucher's asset.
        voucher: AssetCode,
        /// A secret from [`super::new_voucher_code`]. Store it before this call.
        code: &'a str,
    } optional {
        /// How long the code is valid; 10 minutes by default, and at most 15.
        valid_for: Duration,
    }

    /// Redeems a presented voucher. The merchant signs.
    RedeemVoucher<'a> {
        /// The account that is paid.
        merchant: AccountId,
        /// The holder's code.
        code: &'a str,
        /// The amount of the purchase.
        purchase: &'a str,
    } optional {
        /// The merchant's number of the sale.
        sale: &'a str,
    }
}
