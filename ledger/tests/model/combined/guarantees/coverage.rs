//! How often each instruction of protocol 4 was applied.

use super::*;
use std::fmt;
use syndic_types::instruction::GovernanceInstruction::Propose;

macro_rules! kinds {
    ($($name:literal: $pattern:pat $(if $guard:expr)?,)*) => {
        const KINDS: &[&str] = &[$($name),*];

        fn kinds_of(any: &Any) -> Vec<&'static str> {
            let all = [$(($name, matches!(any.family(), $pattern $(if $guard)?))),*];
            all.into_iter().filter(|(_, is_it)| *is_it).map(|(name, _)| name).collect()
        }
    };
}

kinds! {
    "agreement refund": Family::Agreement(agreement::Instruction::Refund { .. }),
    "authority suspend": Family::Authority(_),
    "distribution defer": Family::Distribution(distribution::Instruction::Defer { .. }),
    "distribution limit": Family::Distribution(distribution::Instruction::Limit { .. }),
    "entitlement claim": Family::Entitlement(_),
    "firm_quote expire": Family::FirmQuote(firm_quote::Instruction::Expire { .. }),
    "firm_quote publish": Family::FirmQuote(firm_quote::Instruction::Publish { .. }),
    "governance assign_bank_code": Family::Governance(Propose { changes, .. })
        if changes.iter().any(|change| matches!(change, Change::AssignBankCode { .. })),
    "governance succeed": Family::Governance(Propose { changes, .. })
        if changes.iter().any(|change| matches!(change, Change::Succeed { .. })),
    "hold defer": Family::Hold(hold::Instruction { action: hold::Action::Defer { .. }, .. }),
    "interbank accept": Family::Interbank(interbank::Instruction::Accept { .. }),
    "interbank accept in part": Family::Interbank(interbank::Instruction::Accept { rejected, .. }) if !rejected.is_empty(),
    "interbank expire": Family::Interbank(interbank::Instruction::Expire { .. }),
    "interbank reject": Family::Interbank(interbank::Instruction::Reject { .. }),
    "interbank send empty": Family::Interbank(interbank::Instruction::Send { note: None, .. }),
    "interbank send gross": Family::Interbank(interbank::Instruction::Send {
        note: Some(_), mode: interbank::Mode::Gross, ..
    }),
    "interbank send net": Family::Interbank(interbank::Instruction::Send {
        note: Some(_), mode: interbank::Mode::Net, ..
    }),
    "payment_return return_part": Family::PaymentReturn(payment_return::Instruction {
        action: payment_return::Action::ReturnPart { .. }, ..
    }),
    "policy abandon": Family::Policy(policy::Instruction::Abandon { .. }),
    "policy end_reservation": Family::Policy(policy::Instruction::EndReservation { .. }),
    "policy trust": Family::Policy(policy::Instruction::Trust { .. }),
    "settlement close_out": Family::Settlement(settlement::Instruction::CloseOut { .. }),
    "standing_order resume": Family::StandingOrder(standing_order::Instruction {
        action: standing_order::Action::Resume, ..
    }),
}

#[derive(Default)]
pub(super) struct Coverage(BTreeMap<&'static str, u64>);

impl Coverage {
    pub(super) fn count(&mut self, applied: &[Any]) {
        for any in applied.iter().filter(|any| any.since() >= 4) {
            let kinds = kinds_of(any);
            assert!(!kinds.is_empty(), "add this instruction to the list of kinds: {any:?}");
            for kind in kinds {
                *self.0.entry(kind).or_default() += 1;
            }
        }
    }

    pub(super) fn gaps(&self) -> Vec<&'static str> {
        KINDS.iter().copied().filter(|kind| !self.0.contains_key(kind)).collect()
    }
}

impl fmt::Display for Coverage {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|(kind, count)| writeln!(formatter, "{kind:32} {count:8}"))
    }
}
