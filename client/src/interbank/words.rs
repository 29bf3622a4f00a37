//! The words with which a shared account returns, recalls or keeps a payment of a customer in a bank's own books.
//!
//! They are sealed to that bank, in a note from the account to itself that follows the instruction. The review decides
//! whether an instruction needs such a note, and names its readers.

use super::envelopes::{self, LENGTH_BYTES};
use super::{SealError, Text140, clean_text};
use crate::client::{Client, ClientError};
use crate::sealing::Opener;
use std::time::Duration;
use syndic_api_schema::review::{Finding, PUBLIC_WORDS};
use syndic_api_schema::transaction::TransactionState;
use syndic_types::account::AccountId;
use syndic_types::codec::{self, Text};
use syndic_types::families::payment::REASON_BYTES_MAX;
use syndic_types::families::sealed::SealingKey;
use syndic_types::families::{direct, payment_return, sealed};
use syndic_types::genesis::ChainId;
use syndic_types::hash::parse_hex;
use syndic_types::instruction::{Instruction, PaymentId};

/// The reason for a return, a recall or a refusal.
pub type Words = Text<REASON_BYTES_MAX>;

/// What to have reviewed in place of a return or a recall, so that the node does not see its words, if it has any.
pub fn probe(instruction: &payment_return::Instruction) -> Option<Instruction> {
    let reason: Words = "-".parse().ok().filter(|_| !instruction.reason.as_str().is_empty())?;
    Some(payment_return::Instruction { reason, ..instruction.clone() }.into())
}

/// The keys to which a review says that words must be sealed. None if they concern no bank's books, or the signers
/// cannot attach a note.
pub fn readers(findings: &[Finding]) -> Option<Vec<SealingKey>> {
    let listed = findings.iter().find(|finding| finding.code == PUBLIC_WORDS)?.values.get("readers")?;
    listed.split(',').map(parse_hex::<32>).collect()
}

/// A secret for a client that need not build the same note twice.
///
/// # Errors
/// The operating system gives no random bytes.
pub fn random_secret() -> Result<[u8; 32], String> {
    let mut secret = [0; 32];
    getrandom::fill(&mut secret).map_err(|error| error.to_string())?;
    Ok(secret)
}

/// The note that follows the instruction `about`. Equal arguments give equal bytes; only the signer may know `secret`.
///
/// # Errors
/// The instruction takes no words, or a reader's key is unusable.
pub fn note(
    chain: ChainId,
    about: &Instruction,
    words: &Words,
    readers: &[SealingKey],
    secret: &[u8; 32],
) -> Result<Instruction, SealError> {
    let account = author(about).ok_or(SealError::NoCredit)?;
    let context = context(chain, account);
    let padded = envelopes::pad(words.as_str().as_bytes(), LENGTH_BYTES + REASON_BYTES_MAX);
    let padded = padded.ok_or(SealError::TooLarge)?;
    // The readers learn the note's own secret, which must not tell them that of the signer.
    let material = [context.as_slice(), padded.as_slice(), codec::encode(about).as_slice()].concat();
    let own = *blake3::keyed_hash(secret, &material).as_bytes();
    let note = envelopes::seal_note(&context, &own, &padded, &readers.iter().copied().collect())?;
    Ok(sealed::Instruction::Attach { payer: account, payee: account, note }.into())
}

/// The words of the instruction at a place: those of its note, or else its public reason.
pub fn open(chain: ChainId, instruction: &Instruction, next: Option<&Instruction>, keys: &[Opener]) -> Option<Text140> {
    let public = if let Instruction::PaymentReturn(own) = instruction { own.reason.as_str() } else { "" };
    let unsealed = next.and_then(|next| unseal(chain, author(instruction)?, next, keys));
    let words = unsealed.as_deref().unwrap_or(public);
    (!words.is_empty()).then(|| clean_text(words))
}

fn unseal(chain: ChainId, account: AccountId, next: &Instruction, keys: &[Opener]) -> Option<String> {
    let Instruction::Sealed(own) = next else { return None };
    let sealed::Instruction::Attach { payer, payee, note } = &**own else { return None };
    if (*payer, *payee) != (account, account) {
        return None;
    }
    let (_, padded) = envelopes::open_note(&context(chain, account), note, keys).ok()?;
    String::from_utf8(envelopes::unpad(&padded)?.to_vec()).ok()
}

/// The account that signs a return, a recall or a refusal.
fn author(instruction: &Instruction) -> Option<AccountId> {
    match instruction {
        Instruction::PaymentReturn(own) if own.action == payment_return::Action::Recall => Some(own.original.payer),
        Instruction::PaymentReturn(own) => Some(own.original.payee),
        Instruction::Direct(own) => match **own {
            direct::Instruction::Refuse { by, .. } => Some(by),
            _ => None,
        },
        _ => None,
    }
}

fn context(chain: ChainId, account: AccountId) -> Vec<u8> {
    codec::encode(&("direct words", chain, account))
}

#[doc(hidden)]
impl Client {
    /// The words of the return, recall or refusal that caused a delivery. None if it has none, or they do not open.
    /// Internal to Syndic's crates.
    ///
    /// # Errors
    /// No answer, or the node does not show the transaction.
    pub async fn sealed_words(&self, at: PaymentId, keys: &[Opener]) -> Result<Option<Text140>, ClientError> {
        let status = self.transaction(at.transaction, None, Duration::ZERO).await?;
        let Some(content) = status.content.filter(|_| status.state == TransactionState::Applied) else {
            return Err(ClientError::Answer {
                url: self.node().to_owned(),
                reason: format!(
                    "it does not show transaction {}; use a node with that history, and a credential of scope `all`",
                    at.transaction
                ),
            });
        };
        let chain = self.chain().await?;
        let read = |place: usize| Instruction::try_from(content.instructions.get(place)?).ok();
        let place = usize::from(at.instruction);
        Ok(read(place).and_then(|own| open(chain, &own, read(place + 1).as_ref(), keys)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::interbank::samples::{id, key};
    use syndic_types::families::payment_return::{Action, Original};
    use syndic_types::hash::Digest;
    use syndic_types::numbers::{Amount, Timestamp};
    use syndic_types::transaction::TransactionId;

    fn instruction(action: Action, reason: &str) -> payment_return::Instruction {
        let original = Original {
            id: PaymentId { transaction: TransactionId(Digest::ZERO), instruction: 1 },
            payer: "CD11-6001".parse().unwrap(),
            payee: "AB11-1001".parse().unwrap(),
            asset: "EUR".parse().unwrap(),
            amount: Amount::new(5),
            time: Timestamp::new(1),
            end_to_end_id: None,
        };
        payment_return::Instruction { original, action, code: Text::default(), reason: reason.parse().unwrap() }
    }

    fn returned(reason: &str) -> Instruction {
        instruction(Action::Return { amount: Amount::new(5), sequence: 1 }, reason).into()
    }

    fn sealed(about: &Instruction, words: &str) -> Instruction {
        let readers = [key("bank").public(), key("auditor").public()];
        note(id().chain, about, &words.parse().unwrap(), &readers, &[3; 32]).unwrap()
    }

    fn read(about: &Instruction, next: Option<&Instruction>, reader: &str) -> Option<String> {
        open(id().chain, about, next, &[key(reader)]).map(|words| words.to_string())
    }

    #[test]
    fn only_the_bank_and_its_auditor_read_the_words_and_their_length_is_hidden() {
        let (about, long) = (returned(""), "w".repeat(REASON_BYTES_MAX));
        let next = sealed(&about, "rent for März");
        assert_eq!(read(&about, Some(&next), "bank").as_deref(), Some("rent for März"));
        assert_eq!(read(&about, Some(&next), "auditor").as_deref(), Some("rent for März"));
        assert_eq!(read(&about, Some(&next), "stranger"), None);
        assert_eq!(read(&about, Some(&sealed(&about, &long)), "bank"), Some(long.clone()));
        assert_eq!(codec::encode(&next).len(), codec::encode(&sealed(&about, &long)).len());
        assert_eq!(next, sealed(&about, "rent for März"));
    }

    #[test]
    fn the_note_of_another_account_is_ignored_and_a_public_reason_is_passed_on() {
        let recall: Instruction = instruction(Action::Recall, "").into();
        let of_payer = sealed(&recall, "paid twice");
        assert_eq!(read(&recall, Some(&of_payer), "bank").as_deref(), Some("paid twice"));
        assert_eq!(read(&returned(""), Some(&of_payer), "bank"), None);
        assert_eq!(read(&returned("too much"), None, "bank").as_deref(), Some("too much"));
    }

    #[test]
    fn a_note_has_the_bytes_of_the_vector_that_the_sdks_share() {
        let mut reader = [0; 32];
        reader[0] = 9;
        let padded = envelopes::pad("rent for März".as_bytes(), LENGTH_BYTES + REASON_BYTES_MAX).unwrap();
        let context = context(id().chain, "AB11-1001".parse().unwrap());
        let note = envelopes::seal_note(&context, &[3; 32], &padded, &[reader].into()).unwrap();
        assert!(hex::encode(codec::encode(&note)).ends_with("cdcdb5bf4c6884a2cdc1bf50970dc56e"));
    }

    #[test]
    fn the_node_reviews_a_return_without_its_words() {
        let action = Action::Return { amount: Amount::new(5), sequence: 1 };
        assert_eq!(probe(&instruction(action, "secret")), Some(returned("-")));
        assert_eq!(probe(&instruction(action, "")), None);
    }
}
