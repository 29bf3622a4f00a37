//! The kinds of instructions that this model covers, and how often each was applied and refused.

use super::*;
use families::{
    agreement, alias, attestation, contract, distribution, fx, idempotency, key_recovery, kyc, mandate, payment_return,
    payout, policy, restricted_key, sealed, settlement, standing_order,
};
use std::fmt;
use syndic_types::instruction::FamilyInstruction as Family;

/// Declares the list of kinds together with an exhaustive `match`, so that a new kind or family fails to compile.
macro_rules! kinds {
    ($($name:literal: $pattern:pat,)*) => {
        const KINDS: &[&str] = &[$($name),*];

        fn kind_of(any: &Any) -> Option<&'static str> {
            match any.family() {
                $($pattern => Some($name),)*
                // Only unit tests cover this one.
                Family::Campaign(_) => None,
                // It has a model of its own.
                Family::Standby(_) => None,
                // The checkers of the guarantees, scenario tests and the combinations cover these.
                Family::Approvals(_) | Family::PaymentOrder(_)
                | Family::Idempotency(idempotency::Instruction::ClaimDated { .. })
                | Family::Payout(
                    payout::Instruction::Prepare { .. }
                    | payout::Instruction::Store(_)
                    | payout::Instruction::IdentifiedChunk { .. }
                    | payout::Instruction::IdentifiedStore { .. }
                    | payout::Instruction::StoreDebits { .. }
                    | payout::Instruction::Debit(_)
                    | payout::Instruction::Release { .. }
                ) => None,
                // The checkers of the guarantees cover what protocols 4 and 5 add.
                Family::Authority(_) | Family::Entitlement(_) | Family::FirmQuote(_) | Family::Interbank(_)
                | Family::Rights(_) | Family::Card(_) | Family::Direct(_)
                | Family::Agreement(agreement::Instruction::Refund { .. })
                | Family::Distribution(distribution::Instruction::Limit { .. })
                | Family::Checkout(_) | Family::Directory(_) | Family::Notice(_)
                | Family::Distribution(distribution::Instruction::Defer { .. })
                | Family::PaymentReturn(payment_return::Instruction {
                    action: payment_return::Action::ReturnPart { .. }, ..
                })
                | Family::Policy(
                    policy::Instruction::EndReservation { .. }
                    | policy::Instruction::Abandon { .. }
                    | policy::Instruction::Trust { .. }
                )
                | Family::Settlement(
                    settlement::Instruction::CloseOut { .. }
                    | settlement::Instruction::ProposeTariff { .. }
                    | settlement::Instruction::AcceptTariff { .. }
                    | settlement::Instruction::CreditLine { .. }
                )
                | Family::StandingOrder(standing_order::Instruction {
                    action: standing_order::Action::Resume, ..
                }) => None,
                // The models beside this one cover these.
                Family::Account(_) | Family::Asset(_) | Family::Auction(_) | Family::Gift(_) | Family::Governance(_)
                | Family::Hold(_) | Family::Offer(_) | Family::Payment(_) | Family::Record(_) | Family::Request(_)
                | Family::Validator(_) | Family::Voucher(_) => None,
            }
        }
    };
}

kinds! {
    "agreement sign": Family::Agreement(agreement::Instruction::Sign { .. }),
    "agreement withdraw": Family::Agreement(agreement::Instruction::Withdraw { .. }),
    "agreement approve": Family::Agreement(agreement::Instruction::Approve { .. }),
    "agreement reveal": Family::Agreement(agreement::Instruction::Reveal { .. }),
    "agreement divide": Family::Agreement(agreement::Instruction::Divide { .. }),
    "agreement cancel": Family::Agreement(agreement::Instruction::Cancel { .. }),
    "agreement run": Family::Agreement(agreement::Instruction::Run { .. }),
    "alias add": Family::Alias(alias::Instruction { action: alias::Action::Add, .. }),
    "alias remove": Family::Alias(alias::Instruction { action: alias::Action::Remove, .. }),
    "attestation publish": Family::Attestation(attestation::Instruction::Publish { .. }),
    "contract upload": Family::Contract(contract::Instruction::Upload { .. }),
    "contract sign": Family::Contract(contract::Instruction::Sign { .. }),
    "contract withdraw": Family::Contract(contract::Instruction::Withdraw { .. }),
    "contract call": Family::Contract(contract::Instruction::Call { .. }),
    "contract cancel": Family::Contract(contract::Instruction::Cancel { .. }),
    "contract stop": Family::Contract(contract::Instruction::Stop { .. }),
    "contract run": Family::Contract(contract::Instruction::Run { .. }),
    "distribution announce": Family::Distribution(distribution::Instruction::Announce { .. }),
    "distribution cancel": Family::Distribution(distribution::Instruction::Cancel { .. }),
    "distribution pay": Family::Distribution(distribution::Instruction::Pay { .. }),
    "fx quote": Family::Fx(fx::Instruction::Quote { .. }),
    "fx withdraw": Family::Fx(fx::Instruction::Withdraw { .. }),
    "fx pay": Family::Fx(fx::Instruction::Pay { .. }),
    "idempotency claim": Family::Idempotency(idempotency::Instruction::Claim { .. }),
    "key_recovery start": Family::KeyRecovery(key_recovery::Instruction {
        action: key_recovery::Action::Start { .. }, ..
    }),
    "key_recovery object": Family::KeyRecovery(key_recovery::Instruction {
        action: key_recovery::Action::Object, ..
    }),
    "key_recovery withdraw": Family::KeyRecovery(key_recovery::Instruction {
        action: key_recovery::Action::Withdraw, ..
    }),
    "key_recovery complete": Family::KeyRecovery(key_recovery::Instruction {
        action: key_recovery::Action::Complete, ..
    }),
    "kyc attest": Family::Kyc(kyc::Instruction::Attest { .. }),
    "kyc rely": Family::Kyc(kyc::Instruction::Rely { .. }),
    "kyc revoke": Family::Kyc(kyc::Instruction::Revoke { .. }),
    "kyc consent": Family::Kyc(kyc::Instruction::Consent { .. }),
    "kyc withdraw": Family::Kyc(kyc::Instruction::Withdraw { .. }),
    "mandate grant": Family::Mandate(mandate::Instruction::Mandate(_, mandate::Action::Grant(..))),
    "mandate amend": Family::Mandate(mandate::Instruction::Mandate(_, mandate::Action::Amend(..))),
    "mandate announce": Family::Mandate(mandate::Instruction::Mandate(_, mandate::Action::Announce(..))),
    "mandate refuse": Family::Mandate(mandate::Instruction::Mandate(_, mandate::Action::Refuse(..))),
    "mandate collect": Family::Mandate(mandate::Instruction::Mandate(_, mandate::Action::Collect(..))),
    "mandate pause": Family::Mandate(mandate::Instruction::Mandate(_, mandate::Action::Pause)),
    "mandate resume": Family::Mandate(mandate::Instruction::Mandate(_, mandate::Action::Resume)),
    "mandate revoke": Family::Mandate(mandate::Instruction::Mandate(_, mandate::Action::Revoke)),
    "mandate surrender": Family::Mandate(mandate::Instruction::Mandate(_, mandate::Action::Surrender)),
    "mandate refund": Family::Mandate(mandate::Instruction::Mandate(_, mandate::Action::Refund(..))),
    "mandate ceiling": Family::Mandate(mandate::Instruction::Ceiling { .. }),
    "mandate guarantee": Family::Mandate(mandate::Instruction::Guarantee { .. }),
    "payment_return return": Family::PaymentReturn(payment_return::Instruction {
        action: payment_return::Action::Return { .. }, ..
    }),
    "payment_return recall": Family::PaymentReturn(payment_return::Instruction {
        action: payment_return::Action::Recall, ..
    }),
    "payout open": Family::Payout(payout::Instruction::Open { .. }),
    "payout line": Family::Payout(payout::Instruction::Line { .. }),
    "payout cancel": Family::Payout(payout::Instruction::Cancel { .. }),
    "payout pay": Family::Payout(payout::Instruction::Chunk(payout::Chunk { step: payout::Step::Pay, .. })),
    "payout stage": Family::Payout(payout::Instruction::Chunk(payout::Chunk { step: payout::Step::Stage, .. })),
    "payout settle": Family::Payout(payout::Instruction::Chunk(payout::Chunk { step: payout::Step::Settle, .. })),
    "policy declare": Family::Policy(policy::Instruction::Declare { .. }),
    "policy allow": Family::Policy(policy::Instruction::Allow { .. }),
    "policy pause": Family::Policy(policy::Instruction::Pause { .. }),
    "policy claw_back": Family::Policy(policy::Instruction::ClawBack { .. }),
    "policy renounce": Family::Policy(policy::Instruction::Renounce { .. }),
    "policy expire": Family::Policy(policy::Instruction::Expire { .. }),
    "restricted_key grant": Family::RestrictedKey(restricted_key::Instruction::Grant { .. }),
    "restricted_key revoke": Family::RestrictedKey(restricted_key::Instruction::Revoke { .. }),
    "sealed register": Family::Sealed(sealed::Instruction::Register { .. }),
    "sealed attach": Family::Sealed(sealed::Instruction::Attach { .. }),
    "settlement open": Family::Settlement(settlement::Instruction::Open { .. }),
    "settlement join": Family::Settlement(settlement::Instruction::Join { .. }),
    "settlement leave": Family::Settlement(settlement::Instruction::Leave { .. }),
    "settlement owe": Family::Settlement(settlement::Instruction::Owe { .. }),
    "settlement reprioritise": Family::Settlement(settlement::Instruction::Reprioritise { .. }),
    "settlement waive": Family::Settlement(settlement::Instruction::Waive { .. }),
    "settlement limit": Family::Settlement(settlement::Instruction::Limit { .. }),
    "settlement close": Family::Settlement(settlement::Instruction::Close { .. }),
    "settlement voucher": Family::Settlement(settlement::Instruction::Voucher { .. }),
    "settlement tariff": Family::Settlement(settlement::Instruction::Tariff { .. }),
    "settlement end_tariff": Family::Settlement(settlement::Instruction::EndTariff { .. }),
    "settlement convert": Family::Settlement(settlement::Instruction::Convert { .. }),
    "standing_order create": Family::StandingOrder(standing_order::Instruction {
        action: standing_order::Action::Create { .. }, ..
    }),
    "standing_order cancel": Family::StandingOrder(standing_order::Instruction {
        action: standing_order::Action::Cancel, ..
    }),
    "standing_order run": Family::StandingOrder(standing_order::Instruction {
        action: standing_order::Action::Run { .. }, ..
    }),
}

#[derive(Default)]
pub(super) struct Tally {
    /// How often a kind was applied, and how often it was the cause of a refusal.
    kinds: BTreeMap<&'static str, [u64; 2]>,
    codes: BTreeMap<&'static str, u64>,
}

impl Tally {
    /// Counts a transaction. A refusal has the place of its instruction and its code.
    pub(super) fn count(&mut self, all: &[Any], refusal: Option<(usize, &'static str)>) {
        let counted = refusal.map_or(all, |(place, _)| &all[place..=place]);
        for kind in counted.iter().filter_map(kind_of) {
            self.kinds.entry(kind).or_default()[usize::from(refusal.is_some())] += 1;
        }
        if let Some((_, code)) = refusal {
            *self.codes.entry(code).or_default() += 1;
        }
    }

    /// What never happened.
    pub(super) fn gaps(&self) -> Vec<String> {
        let gaps = |kind: &&'static str| {
            let (kind, counts) = (*kind, self.kinds.get(kind).copied().unwrap_or_default());
            let missing = ["applied", "refused"].into_iter().zip(counts).filter(|(_, count)| *count == 0);
            missing.map(move |(outcome, _)| format!("{kind} was never {outcome}"))
        };
        KINDS.iter().flat_map(gaps).collect()
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (code, count) in &self.codes {
            writeln!(formatter, "{code:32} {count:8} refusals")?;
        }
        for (kind, [applied, refused]) in &self.kinds {
            writeln!(formatter, "{kind:32} {applied:8} applied {refused:8} refused")?;
        }
        let both = self.kinds.values().filter(|counts| !counts.contains(&0)).count();
        write!(
            formatter,
            "{both} of {} kinds were both applied and refused, with {} codes",
            KINDS.len(),
            self.codes.len()
        )
    }
}
