//! The terms of a contract, as JSON and in sentences.

use super::NameText;
use crate::families::approval::joined;
use crate::mirror::mirror;
use crate::number::Whole;
use crate::text::{AccountText, AssetText, DigestText, IdText, InstitutionText, ReasonText, TopicText, given};
use syndic_types::account::AccountId;
use syndic_types::families::contract::{Cap, Input, Parameter, Terms};
use syndic_types::families::refusal::Money;
use syndic_types::time_text::utc;

mirror! {
    /// A value that the parties fix for the code.
    enum ContractParameter = Parameter {
        /// A whole number.
        "number" Number {
            /// Its name.
            name: NameText,
            /// The number.
            value: Whole,
        }
        /// An amount.
        "money" Money {
            /// Its name.
            name: NameText,
            /// The asset.
            asset: AssetText,
            /// The amount, in minor units.
            amount: Whole,
        }
        /// An account.
        "account" Account {
            /// Its name.
            name: NameText,
            /// The account.
            account: AccountText,
        }
        /// A time.
        "time" Time {
            /// Its name.
            name: NameText,
            /// The time, in milliseconds since 1970.
            time: Whole,
        }
    }
}

mirror! {
    /// The most that the code can pay from a party's account.
    struct ContractCap = Cap {
        /// The party's account.
        party: AccountText,
        /// The asset.
        asset: AssetText,
        /// The most in all, in minor units.
        total: Whole,
        /// The most in one UTC day.
        per_day: Whole,
        /// To whom, at most 8; empty for anybody.
        payees: Vec<AccountText>,
        /// Whether the total is reserved at the last signature.
        is_reserved: bool,
    }
}

mirror! {
    /// A value of the ledger that the code reads. The contract runs when it changes.
    enum ContractInput = Input {
        /// A party's balance, including what is reserved.
        "balance" Balance {
            /// The account.
            account: AccountText,
            /// The asset.
            asset: AssetText,
        }
        /// The value of an attestation.
        "attestation" Attestation {
            /// The institution.
            institution: InstitutionText,
            /// What the attestation is about.
            topic: TopicText,
        }
    }
}

mirror! {
    /// What the parties of a contract sign.
    struct ContractTerms = Terms {
        /// What it is about.
        title: ReasonText,
        /// The parties' reference, which its payments carry as their end-to-end id.
        reference: IdText,
        /// The hash of the module.
        code: DigestText,
        /// The accounts that must sign, at most 8.
        parties: Vec<AccountText>,
        /// Until when they can sign (exclusive), in milliseconds since 1970.
        sign_by: Whole,
        /// When it ends, and all that it reserves is released.
        until: Whole,
        /// The values for the code, at most 16.
        parameters: Vec<ContractParameter>,
        /// What the code can pay, at most 16.
        caps: Vec<ContractCap>,
        /// What it reads, at most 8.
        inputs: Vec<ContractInput>,
        /// Whether any account can call it, rather than only the parties.
        is_public: bool,
        /// The fuel of each run, at most 1,000,000.
        fuel: u32,
        /// About how many accounts it can keep a record.
        records_max: u32,
    }
}

/// All terms in sentences, a paragraph each.
pub fn sentences(terms: &Terms, money: &Money<'_>, name: &dyn Fn(AccountId) -> String) -> Vec<String> {
    let reference = given(&terms.reference).map(|text| format!(" (reference {text:?})")).unwrap_or_default();
    let (parties, sign_by, until) =
        (joined(terms.parties.iter().copied().map(name), "and"), utc(terms.sign_by), utc(terms.until));
    let mut all = vec![format!(
        "Contract {:?}{reference}. {parties} must sign before {sign_by}. It ends at {until} at the latest, and releases all that it still reserves.",
        terms.title
    )];
    all.push(format!(
        "It runs the module {} with {} units of fuel, keeps records of at most {} accounts, and can be called by {}.",
        terms.code,
        terms.fuel,
        terms.records_max,
        if terms.is_public { "any account" } else { "the parties only" }
    ));
    let parameters = terms.parameters.iter().map(|parameter| match parameter {
        Parameter::Number { name, value } => format!("{name:?} is {value}"),
        Parameter::Money { name, asset, amount } => format!("{name:?} is {}", money.of(*amount, *asset)),
        Parameter::Account { name: own, account } => format!("{own:?} is {}", name(*account)),
        Parameter::Time { name, time } => format!("{name:?} is {}", utc(*time)),
    });
    all.extend((!terms.parameters.is_empty()).then(|| format!("Its parameters: {}.", joined(parameters, "and"))));
    let inputs = terms.inputs.iter().map(|input| match input {
        Input::Balance { account, asset } => format!("the {asset} balance of {}", name(*account)),
        Input::Attestation { institution, topic } => format!("the attestation {topic:?} of {institution}"),
    });
    all.extend(
        (!terms.inputs.is_empty())
            .then(|| format!("It reads, and runs on every change of, {}.", joined(inputs, "and"))),
    );
    for Cap { party, asset, total, per_day, payees, is_reserved } in &terms.caps {
        let payees =
            if payees.is_empty() { "anybody".to_owned() } else { joined(payees.iter().copied().map(name), "or") };
        let daily = if per_day < total {
            format!(", and at most {} a day,", money.of(*per_day, *asset))
        } else {
            String::new()
        };
        let reserved = if *is_reserved { " The last signature reserves that amount." } else { "" };
        all.push(format!(
            "The code can pay at most {} in all{daily} from {} to {payees}.{reserved}",
            money.of(*total, *asset),
            name(*party)
        ));
    }
    let subject = if terms.caps.is_empty() { "The code" } else { "Beyond that, the code" };
    all.push(format!("{subject} can only pay a caller's deposit to a party, or release it."));
    all
}
