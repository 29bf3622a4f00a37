//! Reasons in words that would tell every member about a customer in a bank's own books.
//!
//! Clients learn from the finding whether to seal the words, and to which keys.

use super::{Findings, Plan, Subject};
use crate::findings;
use crate::source::{Result, Source, all_pages, visible};
use syndic_api_schema::families::direct::views::DepositAddressQuery;
use syndic_api_schema::families::idempotency::ActorText;
use syndic_api_schema::families::restricted_key::{KeyPermission, RestrictedKeysQuery};
use syndic_api_schema::text::{AssetText, InstitutionText};
use syndic_types::account::AccountId;
use syndic_types::families::direct;
use syndic_types::families::payment_return::{Action, Original};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::signature::PublicKey;

pub(super) async fn check(source: &dyn Source, plan: &Plan, findings: &mut Findings) -> Result<()> {
    for (index, instruction) in plan.instructions.iter().enumerate() {
        let Instruction::PaymentReturn(own) = instruction else { continue };
        let (original, is_recall) = (&own.original, own.action == Action::Recall);
        if !own.reason.as_str().is_empty()
            && let Some(readers) = readers_of_words(source, original, is_recall, &plan.signers).await?
        {
            let bank = if is_recall { original.payee } else { original.payer }.institution;
            findings.add(Subject::Instruction(index), findings::public_words(bank, &readers));
        }
    }
    Ok(())
}

/// The keys to which the reason of a return or a recall must be sealed. None if it may be public, and no keys if these signers
/// cannot seal it.
pub async fn readers_of_words(
    source: &dyn Source,
    original: &Original,
    is_recall: bool,
    signers: &[PublicKey],
) -> Result<Option<Vec<String>>> {
    // A private ledger has no other members, and its gateway seals what leaves it.
    if source.gateway().await?.is_some() {
        return Ok(None);
    }
    let (author, other) = if is_recall { (original.payer, original.payee) } else { (original.payee, original.payer) };
    let query = DepositAddressQuery::new(InstitutionText(other.institution), AssetText(original.asset));
    let address = visible(source.deposit_address(query).await)?;
    let is_settlement_account = address.as_ref().is_some_and(|address| address.account.0 == other);
    if !is_for_customer(source, original, is_recall).await?.unwrap_or(is_settlement_account) {
        return Ok(None);
    }
    let mut readers = Vec::new();
    if let Some(address) = address
        && can_attach(source, author, signers).await?
    {
        readers.extend(address.readers.iter().map(|key| key.0.to_string()));
    }
    Ok(Some(readers))
}

/// Whether a recalled payment is a deposit, or a returned one a direct credit. None if the node does not show it.
async fn is_for_customer(source: &dyn Source, original: &Original, is_recall: bool) -> Result<Option<bool>> {
    let Some(all) = visible(source.direct_instructions(original.id.transaction).await)? else { return Ok(None) };
    let has_line = |(index, own): &(u8, direct::Instruction)| match (own, index.checked_sub(original.id.instruction)) {
        (direct::Instruction::Credit { .. }, Some(0)) => !is_recall,
        // A deposit follows its transfer.
        (direct::Instruction::Claim { .. }, Some(0)) | (direct::Instruction::Deposit { .. }, Some(1)) => is_recall,
        _ => false,
    };
    Ok(Some(all.iter().any(has_line)))
}

/// Whether signers may attach a note, for which a restricted key needs the permission `transfer`.
async fn can_attach(source: &dyn Source, account: AccountId, signers: &[PublicKey]) -> Result<bool> {
    let query = RestrictedKeysQuery { owner: ActorText::from(Actor::Account(account)), after: None };
    let keys = visible(all_pages!(source.restricted_keys(query).keys))?.unwrap_or_default();
    let may_not = |signer: &PublicKey| {
        keys.iter().any(|key| key.key.0 == *signer && !key.terms.permissions.contains(&KeyPermission::Transfer))
    };
    Ok(signers.is_empty() || !signers.iter().all(may_not))
}
