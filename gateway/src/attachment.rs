//! The ISO 20022 transaction that travels with a core system's line, and how the fields of its line follow from it.
//!
//! The ledger settles the line, but the receiving core system books the attachment. So the receiver derives the line again,
//! and rejects a payment whose two forms differ.

use syndic_client::api::addressing::{digest_start, stands_for};
use syndic_client::api::booked::ReturnText;
use syndic_client::interbank::{
    Address, Details, Line, LineDocument, LineKind, Party, Reason, Text140, Uetr, clean_text,
};
use syndic_iso20022::interbank::{self as iso, Attachment, FurtherElements, Kind};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::numbers::Amount;

/// The line of a credit transfer, given its accounts: the payer's and the payee's.
pub(crate) fn line_of(transfer: &iso::Transaction, uetr: Uetr, amount: Amount, [payer, payee]: [AccountId; 2]) -> Line {
    let (payer, payee) = (party_of(payer, &transfer.debtor), party_of(payee, &transfer.creditor));
    Line {
        end_to_end_id: clean_text(&transfer.end_to_end_id),
        remittance: ReturnText::escape(abridged(&transfer.remittance)),
        details: Details {
            attachment: transfer.attachment.as_ref().map(Attachment::to_xml).unwrap_or_default(),
            ultimate_payer: clean_text(&transfer.ultimate_debtor),
            ultimate_payee: clean_text(&transfer.ultimate_creditor),
            ..Details::default()
        },
        ..Line::new(uetr, LineKind::Payment, amount, payer, payee)
    }
}

fn party_of(account: AccountId, party: &iso::Party) -> Party {
    let address = Address {
        street: clean_text(&party.address.street),
        building: clean_text(&party.address.building),
        post_code: clean_text(&party.address.post_code),
        town: clean_text(&party.address.town),
        country: clean_text(&party.address.country),
        other: abridged(&party.address.other),
    };
    Party { address, ..Party::new(account, &party.name) }
}

/// A text that is joined from several elements, or its first words and an ellipsis. The attachment has the rest.
fn abridged(text: &str) -> Text140 {
    let start: Text140 = clean_text(text);
    match start.as_str().rsplit_once(' ') {
        Some((words, _)) if start.as_str() != text => clean_text(&format!("{words}\u{2026}")),
        _ => start,
    }
}

/// The credit transfer that a payment carries. It has not been compared with the line.
pub(crate) fn attached(line: &Line) -> Option<iso::Transaction> {
    let is_attached = line.kind == LineKind::Payment && !line.details.attachment.is_empty();
    is_attached.then(|| iso::read_attachment(&line.details.attachment)).flatten()
}

/// The same for a return, a recall or its answer.
pub(crate) fn r_transaction(line: &Line) -> Option<iso::Transaction> {
    let kind = match line.kind {
        _ if line.details.attachment.is_empty() => return None,
        LineKind::Return { .. } => Kind::Return,
        LineKind::Recall { .. } => Kind::Recall,
        LineKind::Refusal { .. } => Kind::Resolution,
        LineKind::Payment | LineKind::Enquiry | LineKind::Pull => return None,
    };
    iso::read_r_transaction(kind, &line.details.attachment)
}

/// Whether a payment has the local instrument `INST`.
pub(crate) fn is_instant(line: &Line) -> bool {
    line.details.attachment.contains(">INST<") && attached(line).is_some_and(|transfer| transfer.is_instant)
}

/// Whether a payment has instructions that only a core system can follow.
pub(crate) fn instructs_creditor_agent(line: &Line) -> bool {
    line.details.attachment.contains("<InstrForCdtrAgt>")
        && attached(line).and_then(|transfer| transfer.attachment).is_some_and(|own| own.instructs_creditor_agent())
}

/// The IBANs that a payment gives for its payer and its payee. One that it does not give is empty.
pub(crate) fn ibans(line: &Line) -> [String; 2] {
    let without_attachment = || [String::new(), line.details.payee_iban.to_string()];
    attached(line).map_or_else(without_attachment, |transfer| [transfer.debtor, transfer.creditor].map(iban_of))
}

/// Some core systems write an IBAN as `Othr/Id`.
fn iban_of(party: iso::Party) -> String {
    let is_iban = syndic_client::api::addressing::iban(&party.account).is_some();
    if is_iban { party.account } else { party.iban }
}

/// Whether a gateway of line version 2 finds that a party can have this account.
fn has_number(party: &iso::Party, account: AccountId) -> bool {
    let text = if party.iban.is_empty() { &party.account } else { &party.iban };
    text.parse::<AccountId>().map_or_else(|_| text.ends_with(&account.number.to_string()), |named| named == account)
}

/// Whether a party can have this account. Which bank an IBAN belongs to is left to the books that show it.
fn can_name(party: &iso::Party, account: AccountId) -> bool {
    has_number(party, account) || stands_for(&format!("{}{}", party.iban, party.account), account)
}

/// The IBAN that a payment gives for its payee, if that does not show the payee's id. A customer who has moved to the bank's
/// own books keeps such an IBAN only as an alias on the shared ledger.
pub(crate) fn opaque_payee_iban(line: &Line) -> Option<String> {
    let creditor = attached(line)?.creditor;
    (!can_name(&creditor, line.payee.account)).then(|| iban_of(creditor)).filter(|iban| !iban.is_empty())
}

/// The transaction that an incoming line carries, if it has one. `registered` is the account that the shared ledger gives for its
/// [`opaque_payee_iban`].
///
/// # Errors
/// The line has invalid XML, or its attachment says anything else than its fields.
pub(crate) fn verified(
    line: &Line,
    (currency, decimals): (AssetCode, u8),
    registered: Option<AccountId>,
) -> Result<Option<iso::Transaction>, Reason> {
    if line.details.attachment.is_empty() {
        if !FurtherElements::read(&line.details.further_elements).is_ok_and(|own| own.are_for_customers()) {
            return Err(Reason::FF01);
        }
        return iso::structured_remittance(&line.details.structured_remittance).map(|_| None).map_err(|_| Reason::FF01);
    }
    if let Some((original, _)) = line.kind.subject() {
        let own = r_transaction(line).ok_or(Reason::FF01)?;
        let has_amount =
            own.currency == currency.as_str() && own.amount.to_units(decimals) == Some(i128::from(line.amount.get()));
        let agrees = (own.uetr.is_empty() || own.uetr == original.to_string()) && has_amount == line.kind.moves_money();
        return if agrees { Ok(Some(own)) } else { Err(Reason::FF01) };
    }
    let (transfer, payer, payee) = (attached(line).ok_or(Reason::FF01)?, line.payer.account, line.payee.account);
    let agrees = (transfer.uetr.is_empty() || transfer.uetr == line.uetr.to_string())
        && transfer.currency == currency.as_str()
        && transfer.amount.to_units(decimals) == Some(i128::from(line.amount.get()))
        && can_name(&transfer.debtor, payer)
        && (can_name(&transfer.creditor, payee) || registered == Some(payee))
        && line_of(&transfer, line.uetr, line.amount, [payer, payee]) == *line;
    if agrees { Ok(Some(transfer)) } else { Err(Reason::FF01) }
}

/// Checks a line for a bank that does not read version 3.
///
/// # Errors
/// That bank would miss a part of it, or could not read it.
pub(crate) fn check_version_2(line: &Line) -> Result<(), Reason> {
    let has_iban_id = |line: &Line| {
        let payer = line.payer.account;
        digest_start(payer).is_some() && attached(line).is_some_and(|transfer| !has_number(&transfer.debtor, payer))
    };
    if instructs_creditor_agent(line) || (line.kind != LineKind::Payment && !line.details.attachment.is_empty()) {
        Err(Reason::CH17)
    } else if !line.details.payee_iban.as_str().is_empty() {
        Err(Reason::AC03)
    } else if has_iban_id(line) {
        Err(Reason::AC02)
    } else {
        Ok(())
    }
}

/// The line for a bank that reads only version 1.
///
/// # Errors
/// The payee would miss a part of it.
pub(crate) fn for_version_1(line: &Line) -> Result<Line, Reason> {
    let plain = Line { details: Details { attachment: String::new(), ..line.details.clone() }, ..line.clone() };
    let is_complete = |transfer: iso::Transaction| {
        // Release 0.3.0 would split a longer text into address lines wherever its 70th character is.
        let fits = |party: &iso::Party| party.address.other.chars().count() <= 70;
        fits(&transfer.debtor) && fits(&transfer.creditor) && transfer.attachment.is_some_and(|own| own.is_plain())
    };
    if !structured_remittance(line).is_empty() {
        Err(Reason::ERIN)
    } else if !line.details.further_elements.is_empty()
        || further_elements(line) != FurtherElements::default()
        || (!line.details.attachment.is_empty() && !attached(line).is_some_and(is_complete))
    {
        Err(Reason::CH17)
    } else if plain.needs_v2() {
        Err(Reason::AG03)
    } else {
        Ok(plain)
    }
}

/// A line's `Strd` elements, valid against the schema; empty if it has none.
pub(crate) fn structured_remittance(line: &Line) -> String {
    match attached(line).and_then(|transfer| transfer.attachment) {
        Some(attachment) => attachment.structured_remittance(),
        None => iso::structured_remittance(&line.details.structured_remittance).unwrap_or_default(),
    }
}

/// A line's purpose, tax data and the like.
pub(crate) fn further_elements(line: &Line) -> FurtherElements {
    match attached(line).and_then(|transfer| transfer.attachment) {
        Some(attachment) => attachment.further_elements(),
        None => FurtherElements::read(&line.details.further_elements).unwrap_or_default(),
    }
}

/// A line as screening sees it, with no text abridged.
pub(crate) fn document(line: &Line, currency: AssetCode) -> LineDocument {
    let mut document = LineDocument::of(line, currency);
    if let Some(transfer) = attached(line) {
        let present = |text: String| Some(text).filter(|text| !text.is_empty());
        document.payer.other = present(transfer.debtor.address.other);
        document.payee.other = present(transfer.creditor.address.other);
        document.remittance = present(transfer.remittance);
    }
    document
}
