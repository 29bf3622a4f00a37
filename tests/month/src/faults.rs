//! Faults that the month must catch. They exist only in a copy of the source, behind one environment variable.

use crate::report::Check;
use std::path::Path;
use syndic_sim::mutated_copy;
use syndic_sim::mutations::Mutation;
use syndic_tests::network::shell::checkout;

/// Each fault with the check that must fail.
pub(crate) const FAULTS: [(Mutation, Check); 5] = [
    (
        Mutation {
            name: "paid-twice",
            why: "each of a bank's gateways credits a deposit",
            changes: &[(
                "gateway/src/private/incoming.rs",
                "key_of(self.closing, self.index)",
                "let own = if self.closing.channel.lane == DEPOSIT_LANE { std::process::id() } else { 0 };
             key_of(self.closing, self.index) + own.to_string().trim_start_matches('0')",
            )],
        },
        Check::Balance,
    ),
    (
        Mutation {
            name: "wrong-party",
            why: "a refund from another bank goes to the guarantee account",
            changes: &[
                ("gateway/src/private/incoming.rs", "self.is_guaranteed(uetr, line.payee.account).await?", "true"),
                ("gateway/src/private/incoming.rs", "original.is_none_or(is_collection)", "true"),
            ],
        },
        Check::Balance,
    ),
    (
        Mutation {
            name: "stranded",
            why: "a core system never hears of a rejection",
            changes: &[(
                "gateway/src/core_banking/outcomes.rs",
                "report(write, closing, reported, &references, status, vec![Rejection::new(&code, text)])",
                "Ok(())",
            )],
        },
        Check::Balance,
    ),
    (
        Mutation {
            name: "false-statement",
            why: "a statement names a bank in place of its customer",
            changes: &[(
                "banking/back-office/src/statement/details.rs",
                "booking.counterparty = Some(line.counterparty);",
                "",
            )],
        },
        Check::Statement,
    ),
    (
        Mutation {
            name: "unlisted",
            why: "an unanswered deposit is no exception",
            changes: &[(
                "banking/rules/src/exceptions/payments.rs",
                "outgoing::open_deposits(self.source, is_own).await?",
                "outgoing::open_deposits(self.source, |_| false).await?",
            )],
        },
        Check::WorkList,
    ),
];

/// Writes the checkout's files that have faults to the same paths below `copy`.
pub(crate) fn plant(copy: &Path) {
    mutated_copy::plant(&FAULTS.map(|(mutation, _)| mutation), checkout(), copy).unwrap();
}
