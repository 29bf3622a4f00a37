//! Customer checks as JSON.

use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, DigestText};
use syndic_api_schema_derive::json;
use syndic_types::families::kyc::{Check, Event, Instruction, Refusal};
use syndic_types::families::refusal::Money;
use syndic_types::time_text::utc;

/// Returns an account's customer check and consents ([`KycQuery`], [`Kyc`]).
pub const KYC: &str = "/v1/kyc";

mirror! {
    /// The instructions. They need protocol 3.
    enum InstructionJson = Instruction {
        /// Records a customer check. The account's institution signs.
        #[schema(examples(json!({
            "kind": "kyc-attest", "account": "AB11-1001", "level": 2, "expires": "1798761600000", "documents":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1"
        })))]
        "kyc-attest" Attest {
            /// The account.
            account: AccountText,
            /// How thorough the check was, from 1.
            level: u8,
            /// When it expires, in milliseconds since 1970.
            expires: Whole,
            /// The salted hash of the documents.
            documents: DigestText,
        }
        /// Adopts the check of the same customer's other account. The account's institution signs.
        #[schema(examples(json!({
            "kind": "kyc-rely", "account": "CD23-2002", "on": "AB11-1001", "documents":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1"
        })))]
        "kyc-rely" Rely {
            /// The account.
            account: AccountText,
            /// The account whose holder has consented.
            on: AccountText,
            /// The salted hash of the documents that the institution has received.
            documents: DigestText,
        }
        /// Revokes a check. The account's institution signs.
        #[schema(examples(json!({
            "kind": "kyc-revoke", "account": "AB11-1001"
        })))]
        "kyc-revoke" Revoke {
            /// The account.
            account: AccountText,
        }
        /// Lets the institution of the holder's other account have the documents and rely on the check.
        #[schema(examples(json!({
            "kind": "kyc-consent", "account": "AB11-1001", "to": "CD23-2002", "expires": "1798761600000"
        })))]
        "kyc-consent" Consent {
            /// The checked account, which signs.
            account: AccountText,
            /// The holder's other account.
            to: AccountText,
            /// When the consent expires, in milliseconds since 1970.
            expires: Whole,
        }
        /// Withdraws a consent.
        #[schema(examples(json!({
            "kind": "kyc-withdraw", "account": "AB11-1001", "to": "CD23-2002"
        })))]
        "kyc-withdraw" Withdraw {
            /// The checked account, which signs.
            account: AccountText,
            /// The holder's other account.
            to: AccountText,
        }
    }
}

mirror! { out
    /// The events.
    enum EventJson = Event {
        /// A customer check was recorded.
        "kyc-checked" Checked {
            /// The account.
            account: AccountText,
            /// The level of the check.
            level: u8,
            /// When it expires, in milliseconds since 1970.
            expires: Whole,
            /// The account whose check it adopts.
            relies_on: Option<AccountText>,
        }
        /// A customer check was revoked.
        "kyc-revoked" Revoked {
            /// The account.
            account: AccountText,
        }
        /// A consent was given, or withdrawn if `expires` is absent.
        "kyc-consented" Consented {
            /// The account.
            account: AccountText,
            /// The other account.
            to: AccountText,
            /// When it expires, in milliseconds since 1970.
            expires: Option<Whole>,
        }
    }
}

impl FamilyJson for InstructionJson {
    mirrored_family!();

    fn describe(instruction: &Instruction, _: &Money<'_>) -> String {
        match instruction {
            Instruction::Attest { account, level, expires, .. } => format!(
                "{} has checked the holder of {account} to level {level}, valid until {}",
                account.institution,
                utc(*expires)
            ),
            Instruction::Rely { account, on, .. } => {
                format!("{} relies for {account} on the customer check of {on}", account.institution)
            }
            Instruction::Revoke { account } => {
                format!("{} revokes the customer check of {account}", account.institution)
            }
            Instruction::Consent { account, to, expires } => format!(
                "the holder of {account} declares {to} to be its own account too, and lets {} receive its identity documents and rely on its customer check until {}",
                to.institution,
                utc(*expires)
            ),
            Instruction::Withdraw { account, to } => format!("the holder of {account} withdraws its consent for {to}"),
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// Whose check to return.
#[json(query)]
pub struct KycQuery {
    /// The account.
    pub account: AccountText,
}

mirror! { out
    /// A customer check.
    struct KycCheck = Check {
        /// Its level.
        level: u8,
        /// When it was recorded, in milliseconds since 1970.
        recorded: Whole,
        /// When it expires.
        expires: Whole,
        /// The salted hash of the documents.
        documents: DigestText,
        /// The account whose check it adopts.
        relies_on: Option<AccountText>,
    }
}

/// A consent that has not expired.
#[json]
pub struct KycConsent {
    /// The holder's other account.
    pub to: AccountText,
    /// When it expires, in milliseconds since 1970.
    pub expires: Whole,
}

/// An account's customer check.
#[json]
pub struct Kyc {
    /// The account.
    pub account: AccountText,
    /// The level that counts now; 0 if there is no check, or it or the one that it relies on has ended.
    pub level: u8,
    /// The check as it was recorded.
    pub check: Option<KycCheck>,
    /// The holder's consents.
    pub consents: Vec<KycConsent>,
}
