//! What the account on the shared ledger is shown of a direct payment's line, whether its own key or its bank's opens
//! it.

use super::Uetr;
use super::direct::{open_credit, unseal_deposit};
use crate::sealing::Opener;
use syndic_api_schema::addressing::is_iban_id_of;
use syndic_api_schema::payment_details::UnsealedLine;
use syndic_types::account::AccountId;
use syndic_types::families::direct::{Instruction, uetr_of};
use syndic_types::genesis::ChainId;
use syndic_types::instruction::PaymentId;

/// The line of a payment of `account`, from its credit, deposit or claim; none if no key opens it. `attached` reads an
/// attachment: the payer's and the payee's IBAN, the structured remittance information and the further elements.
pub fn unseal(
    chain: ChainId,
    (payment, account): (PaymentId, AccountId),
    direct: &Instruction,
    keys: &[Opener],
    attached: fn(&str) -> Option<[String; 4]>,
) -> Option<UnsealedLine> {
    let (line, settlement, is_credit) = match direct {
        Instruction::Credit { payer, .. } => (open_credit(chain, direct, keys).ok()?, payer, true),
        Instruction::Deposit { payee, .. } | Instruction::Claim { payee, .. } => {
            (unseal_deposit(chain, direct, keys).ok()?, payee, false)
        }
        _ => return None,
    };
    let party = if is_credit { &line.payer } else { &line.payee };
    if party.account.institution != settlement.institution {
        return None;
    }
    let mut details = line.payment_details();
    if let Some([payer_iban, payee_iban, structured, further]) = attached(&line.details.attachment) {
        (details.payer_iban, details.payee_iban) = (payer_iban, payee_iban);
        (details.structured_remittance, details.further_elements) = (structured, further);
    }
    for (iban, id) in [(&mut details.payer_iban, line.payer.account), (&mut details.payee_iban, line.payee.account)] {
        if !is_iban_id_of(id, iban) {
            iban.clear();
        }
    }
    if !is_credit {
        details.uetr = Uetr(uetr_of(payment)).to_string();
    }
    let given = |text: &str| (!text.is_empty()).then(|| text.to_owned());
    let mut unsealed = UnsealedLine::new(payment, line.kind.name(), account, party.account);
    unsealed.iban = given(if is_credit { details.payer_iban.as_str() } else { details.payee_iban.as_str() });
    unsealed.name = given(party.name.as_str());
    unsealed.end_to_end_id = given(line.end_to_end_id.as_str());
    unsealed.remittance = given(line.remittance.as_str());
    unsealed.details = details;
    Some(unsealed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::interbank::direct::credit;
    use crate::interbank::{Line, LineKind, Party};
    use syndic_api_schema::addressing::{iban, iban_id};
    use syndic_types::hash::Digest;
    use syndic_types::numbers::Amount;
    use syndic_types::transaction::TransactionId;

    const IBAN: &str = "DE89370400440532013000";

    #[test]
    fn an_attached_iban_is_shown_only_for_the_id_that_is_derived_from_it() {
        let (chain, keys) = (ChainId(Digest::ZERO), [Opener::derive(b"bank")]);
        let [settlement, firm]: [AccountId; 2] = ["AB11-1001", "CD23-2002"].map(|id| id.parse().unwrap());
        let id = PaymentId { transaction: TransactionId(Digest::ZERO), instruction: 1 };
        let shown = |payer: AccountId| {
            let (payer, payee) = (Party::new(payer, "Ann"), Party::new(firm, "Firm"));
            let line = Line::new(Uetr::derive(chain, b"line"), LineKind::Payment, Amount::new(5), payer, payee);
            let sealed = credit(chain, settlement, "EUR".parse().unwrap(), &line, &[keys[0].public()], &keys[0]);
            let attached = |_: &str| Some([IBAN, IBAN, "", ""].map(str::to_owned));
            let found = unseal(chain, (id, firm), &sealed.unwrap(), &keys, attached).unwrap();
            assert_eq!((found.name.as_deref(), found.details.payee_iban.as_str()), (Some("Ann"), ""));
            found.iban
        };
        assert_eq!(shown(iban_id(settlement.institution, &iban(IBAN).unwrap())).as_deref(), Some(IBAN));
        assert_eq!(shown(AccountId { number: 7.into(), ..settlement }), None);
    }
}
