//! Acting on the ledger: the options of a command that signs, and the transaction that follows from them.

pub(crate) use crate::submission::unsigned::Secret;

use crate::context::GlobalArguments;
use crate::signing::key_file;
use crate::submission::approving::RequestArguments;
use crate::submission::reference::{fits, fresh, is_tied};
use crate::submission::retrying::first_reference;
use crate::submission::sending::submit;
use crate::submission::similar;
use crate::submission::unsigned;
use crate::terminal::output;
use clap::Args;
use std::collections::BTreeSet;
use std::fmt;
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::clock::{now, valid_for};
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::outbound::Proxies;
use syndic_back_office::signing_key::{SigningKey, random};
use syndic_client::api::instruction::parse_actor;
use syndic_client::client::Client;
use syndic_client::signer::Signer;
use syndic_client::submission::{SubmitError, build, valid_until_of};
use syndic_client::tasks::keys::attach;
use syndic_types::dated_keys::KeyDate;
use syndic_types::families::idempotency;
use syndic_types::hash::{self, parse_hex};
use syndic_types::instruction::{Instruction, Transfer};
use syndic_types::intended::Intended;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use syndic_types::transaction::{TransactionError, VALIDITY_MILLISECONDS_MAX};

/// How a reference of this program can be told from any other bytes: its time is within the last year. An old one is
/// executed no more, and a node says what became of it.
const REFERENCE_AGE_MILLISECONDS_MAX: u64 = 366 * 24 * 60 * 60 * 1000;

/// Options of every command that signs.
#[derive(Debug, Clone, Default, Args)]
pub(crate) struct SigningArguments {
    /// Key file to sign with; repeat for several keys
    #[arg(long, env = "SYNDIC_KEY", value_name = "FILE", value_delimiter = ',', required = true)]
    pub(crate) key: Vec<PathBuf>,

    /// Send nothing, but write the transaction to this file for `syndic sign` and `syndic submit`. --key then names each
    /// signer by key file or public key, and the transaction is valid for an hour by default
    #[arg(long, value_name = "FILE")]
    pub(crate) unsigned: Option<PathBuf>,

    /// Execute nothing, but submit a request under this name for `syndic approval approve`. One key of the account or
    /// institution, or a restricted key of it, is enough. Needs protocol 4
    #[arg(long, value_name = "REFERENCE")]
    pub(crate) for_approval: Option<String>,

    #[command(flatten)]
    pub(crate) approval: RequestArguments,

    /// Retry reference printed by an earlier attempt. A retry with the same arguments and keys is idempotent. A node
    /// that has recently seen the first attempt refuses a retry with different arguments
    #[arg(long, value_name = "HEX")]
    pub(crate) reference: Option<String>,

    /// Idempotency key of an account or institution that signs, such as AB11-1001/invoice-17. The ledger applies at most
    /// one transaction with this key, from any machine and at any later time within its retention. Needs protocol 3
    #[arg(long, value_name = "OWNER/KEY", value_parser = idempotency_key)]
    pub(crate) idempotency_key: Option<idempotency::Instruction>,

    /// Date of the idempotency key, such as 2027-01-05. The ledger then remembers the key for a few days only, and refuses it
    /// afterwards. The date is part of the key: repeat it in every retry. Needs protocol 7
    #[arg(long, value_name = "DATE", requires = "idempotency_key")]
    pub(crate) key_date: Option<KeyDate>,

    /// Go on even if a payment looks like another one, or if the node cannot check that
    #[arg(long)]
    pub(crate) allow_similar: bool,

    /// A payment of the command that its instructions do not describe, for the duplicate check.
    #[arg(skip)]
    pub(crate) pays: Option<Intended>,

    /// The invoice that the command's payment pays.
    #[arg(skip)]
    pub(crate) invoice: super::invoice::InvoiceArguments,

    /// The payee that the command's deposit names under seal.
    #[arg(skip)]
    pub(crate) sealed_payee: Option<syndic_types::account::AccountId>,

    /// The URL of the page for paying the request that the command creates.
    #[arg(skip)]
    pub(crate) request_page: Option<String>,

    /// The override of the review that an option of the command has confirmed.
    #[arg(skip)]
    pub(crate) confirmed: Option<&'static str>,

    /// Whether this command made the reference, so that nobody has its transaction yet.
    #[arg(skip)]
    pub(crate) is_new: bool,

    /// Whether the ledger applies the command's instruction once, however often it is signed.
    #[arg(skip)]
    pub(crate) is_idempotent: bool,

    /// The reference of the transaction that has used the idempotency key. Times and secrets then follow from it.
    #[arg(skip)]
    pub(crate) first_reference: Option<[u8; 16]>,

    /// The keys, once they are read.
    #[arg(skip)]
    pub(crate) loaded: LoadedKeys,

    /// Seconds to wait for the outcome
    #[arg(long, value_name = "SECONDS", default_value_t = 30)]
    pub(crate) timeout: u64,

    /// Validity period of the transaction in seconds, at most 3600
    #[arg(long, value_name = "SECONDS", default_value_t = 300, default_value_if("unsigned", clap::builder::ArgPredicate::IsPresent, "3600"), value_parser = clap::value_parser!(u64).range(1..=3600))]
    pub(crate) valid_for: u64,
}

/// The keys of a command. They are read once, because a key file may be a pipe or need a passphrase.
#[derive(Clone, Default)]
pub(crate) struct LoadedKeys(Arc<OnceLock<Vec<SigningKey>>>);

impl fmt::Debug for LoadedKeys {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("LoadedKeys")
    }
}

/// Signs instructions with the given keys, submits them and says what happened.
pub(crate) async fn act(
    global: &GlobalArguments,
    client: &Client,
    signing: &SigningArguments,
    assets: &AssetBook,
    instructions: Vec<Instruction>,
) -> Result<(), Failure> {
    act_for_id(global, client, signing, assets, instructions).await.map(drop)
}

/// The same; gives the id of the transaction.
pub(crate) async fn act_for_id(
    global: &GlobalArguments,
    client: &Client,
    signing: &SigningArguments,
    assets: &AssetBook,
    instructions: Vec<Instruction>,
) -> Result<String, Failure> {
    let keys = signing.keys()?;
    act_signed(global, client, &Signed { signing, keys, secret: None }, assets, instructions).await
}

/// What is signed with, where that is not only the key files of the options.
pub(crate) struct Signed<'a> {
    /// The options.
    pub(crate) signing: &'a SigningArguments,
    /// The keys.
    pub(crate) keys: Vec<SigningKey>,
    /// What comes into being with the transaction.
    pub(crate) secret: Option<Secret<'a>>,
}

/// The same with keys that are at hand.
pub(crate) async fn act_signed(
    global: &GlobalArguments,
    client: &Client,
    signed: &Signed<'_>,
    assets: &AssetBook,
    mut instructions: Vec<Instruction>,
) -> Result<String, Failure> {
    let Signed { signing, keys, secret } = signed;
    super::review::check(global, client, signing, &instructions, keys.iter().map(SigningKey::public).collect()).await?;
    let identity = if signing.invoice.is_given() {
        super::invoice::check(global, client, assets, signing, &instructions).await?
    } else {
        similar::check(global, client, assets, signing, &instructions).await.map(|()| None)?
    };
    if let Some(key) = signing.claim() {
        attach(&mut instructions, key);
    }
    instructions.extend(identity);
    let reference = reference(signing)?;
    if !is_applied_once(signing, &instructions) && !fits(&reference, &signing.signers()?) {
        return Err(other_signers(&reference));
    }
    // A repeat may have reached a node that is further ahead, so only its outcome can tell.
    if !signing.is_repeat() {
        check_schemes(client, keys).await?;
    }
    let proxies = Proxies::of(client, &instructions).await?;
    proxies.open(client, Duration::from_secs(signing.timeout)).await?;
    let mut keys = keys.clone();
    if let Some(name) = &signing.for_approval {
        let request = signing.approval.request(client, (name.as_str(), signing.begun()), &keys, &instructions).await?;
        if signing.unsigned.is_none() {
            crate::submission::approving::submit_and_answer(
                &request,
                (global, client, assets),
                Duration::from_secs(signing.timeout),
                *secret,
            )
            .await?;
            return Err(Failure::reported(Exit::Deferred));
        }
        instructions = vec![request.instruction()];
        keys = vec![request.key];
    }
    if let Some(path) = &signing.unsigned {
        let public: Vec<_> = keys.iter().map(SigningKey::public).collect();
        let content = build(client.chain().await?, instructions, &public, reference, valid_until_of(&reference));
        unsigned::create(global, path, content.map_err(SubmitError::from)?, &keys, assets, *secret)?;
        return Err(Failure::reported(Exit::Deferred));
    }
    let signers: Vec<&dyn Signer> = keys.iter().map(|key| key as &dyn Signer).collect();
    let transaction = client.build_and_sign(instructions, &signers, reference, valid_until_of(&reference)).await?;
    let outcome = submit(global, client, (signing, *secret), assets, (&transaction, proxies)).await;
    // A refusal in the node's dry run has the status of wrong usage, and is in no block.
    let is_unrecorded = |failure: &Failure| {
        failure.exit == Exit::Usage && failure.code.is_some() && failure.payment_transaction.is_none()
    };
    if outcome.as_ref().is_err_and(is_unrecorded) {
        similar::record_refusal(client, &keys, &transaction.content.instructions, Duration::from_secs(signing.timeout))
            .await;
    }
    outcome
}

/// Whether the ledger applies the instructions at most once, regardless of signers and retries.
pub(super) fn is_applied_once(signing: &SigningArguments, instructions: &[Instruction]) -> bool {
    signing.idempotency_key.is_some()
        || signing.is_idempotent
        || signing.for_approval.is_some()
        || instructions.iter().find_map(ordered).is_some()
        || matches!(instructions, [Instruction::GiftClaim { .. }])
}

fn other_signers(reference: &[u8; 16]) -> Failure {
    Failure::usage(format!(
        "--reference {}: the first attempt had other keys, so this would be a second transaction; nothing was sent",
        hex::encode(reference)
    ))
    .hint(format!(
        "retry with the same keys. Without them, wait until the first attempt expires at {}, and omit --reference only \
         if `syndic history ACCOUNT` does not show it",
        syndic_client::time_text::utc(valid_until_of(reference))
    ))
    .code("reference_reused")
}

/// Refuses a key whose scheme is not active, before a person or a device signs. Nodes of release 0.2.0 would only call
/// its transaction malformed.
async fn check_schemes(client: &Client, keys: &[SigningKey]) -> Result<(), Failure> {
    let Some(key) = keys.iter().map(SigningKey::public).find(PublicKey::is_fingerprint) else { return Ok(()) };
    let (scheme, in_force) = (key.scheme(), client.status().await?.protocol.in_force);
    let needed = scheme.since();
    if needed <= in_force {
        return Ok(());
    }
    let error = TransactionError::SchemeNotActive { scheme, needed, in_force };
    Err(Failure::usage(format!("{error}; nothing was sent"))
        .hint(format!("use an Ed25519 key until the members activate protocol {needed}"))
        .code("protocol_not_active"))
}

/// Reads `OWNER/KEY`.
fn idempotency_key(text: &str) -> Result<idempotency::Instruction, String> {
    let parts = text.split_once('/').filter(|(_, key)| !key.is_empty());
    let (owner, key) =
        parts.ok_or("expected an account or institution, a slash and a key, such as AB11-1001/invoice-17")?;
    let by = parse_actor(owner).map_err(|reason| format!("{owner}: {reason}"))?;
    Ok(idempotency::Instruction::Claim { by, key: key.parse().map_err(|reason| format!("{reason}"))? })
}

/// The transfer that an instruction makes for an order.
pub(super) fn ordered(instruction: &Instruction) -> Option<&Transfer> {
    match instruction {
        Instruction::Transfer(transfer) if transfer.order.is_some() => Some(transfer),
        _ => None,
    }
}

/// Whether a command's transaction was executed or still can be, so that its secret is worth showing.
///
/// Under an idempotency key, a queued attempt with another secret may win, so the secret waits for the outcome.
pub(crate) fn may_take_effect(signing: &SigningArguments, outcome: &Result<String, Failure>) -> bool {
    outcome.as_ref().err().is_none_or(|failure| {
        failure.exit == Exit::Deferred || (failure.exit == Exit::Unknown && signing.idempotency_key.is_none())
    })
}

/// Said before anything is sent, also to programs: one that is killed while it waits has nothing else to repeat by.
pub(super) fn note_new(reference: &str) {
    output::note(format_args!("note:  to retry this command without executing it twice, add --reference {reference}"));
}

impl SigningArguments {
    /// The claim of the idempotency key, with its date.
    pub(crate) fn claim(&self) -> Option<idempotency::Instruction> {
        let undated = self.idempotency_key.as_ref()?;
        Some(idempotency::Instruction::new(undated.owner(), self.key_date, undated.text().clone()))
    }

    /// The same options, without the duplicate check if it is waived or the ledger itself tells a repeat.
    pub(crate) fn unchecked_if(&self, is_skipped: bool) -> Self {
        Self { allow_similar: self.allow_similar || is_skipped, ..self.clone() }
    }

    /// Whether an earlier command may have sent the same transaction.
    pub(crate) const fn is_repeat(&self) -> bool {
        self.reference.is_some() && !self.is_new
    }

    /// Whether the command ends with a transaction file or an approval request, and executes nothing.
    pub(crate) const fn is_deferred(&self) -> bool {
        self.unsigned.is_some() || self.for_approval.is_some()
    }

    /// The time in the reference that was given: a repeated command counts from it, so that it says the same.
    pub(crate) fn base_time(&self) -> Option<Timestamp> {
        self.origin().map(|reference| valid_until_of(&reference))
    }

    /// The reference from which times and secrets follow.
    fn origin(&self) -> Option<[u8; 16]> {
        self.first_reference.or_else(|| self.reference.as_deref().and_then(parse_hex::<16>))
    }

    /// The same options, with the times and secrets of the transaction that has used their idempotency key.
    pub(crate) async fn resumed(&self, client: &Client) -> Result<Self, Failure> {
        let first_reference = first_reference(client, self.claim().as_ref()).await?;
        Ok(Self { first_reference, ..self.clone() })
    }

    /// When the act began that the reference stands for: other times count from it, so that a repeated command says the same.
    pub(crate) fn begun(&self) -> Timestamp {
        let valid_for = self.valid_for.saturating_mul(1000);
        self.base_time().map_or_else(now, |until| until.saturating_sub(valid_for))
    }

    /// A secret for this act that only whoever has the key can work out, and does again when the command is repeated.
    /// For a transaction file no key is at hand, so the secret is random.
    pub(crate) fn secret(&self, keys: &[SigningKey]) -> Result<[u8; 32], Failure> {
        if self.unsigned.is_some() {
            return random();
        }
        let text = format!("syndic secret of {}", self.origin().map(hex::encode).unwrap_or_default());
        // The order of the keys must not matter, but a reference of an earlier release stands for the first key's secret.
        let key = if self.origin().is_some_and(|reference| is_tied(&reference)) {
            keys.iter().min_by_key(|key| (key.public().is_fingerprint(), key.public()))
        } else {
            keys.first()
        };
        let signed = key.map(|key| key.derive(text.as_bytes())).transpose()?;
        Ok(*hash::hash_of(hash::Context::Document, &signed).as_bytes())
    }

    /// The keys that sign: now, or later in a transaction file.
    pub(crate) fn keys(&self) -> Result<Vec<SigningKey>, Failure> {
        if let Some(keys) = self.loaded.0.get() {
            return Ok(keys.clone());
        }
        let keys = self.load()?;
        Ok(self.loaded.0.get_or_init(|| keys).clone())
    }

    /// Their public keys.
    pub(crate) fn signers(&self) -> Result<BTreeSet<PublicKey>, Failure> {
        Ok(self.keys()?.iter().map(SigningKey::public).collect())
    }

    fn load(&self) -> Result<Vec<SigningKey>, Failure> {
        if self.unsigned.is_some() {
            return self.key.iter().map(|given| key_file::public_key(given).map(SigningKey::Absent)).collect();
        }
        if self.key.iter().any(|given| key_file::written_out(given).is_some()) {
            return Err(Failure::usage("--key: a public key cannot sign")
                .hint("name a key file, or add --unsigned FILE to have the transaction signed elsewhere"));
        }
        key_file::load_all(&self.key)
    }
}

/// The options with the reference of this act, said now if it is new; for what follows from it.
pub(crate) async fn with_reference(client: &Client, signing: &SigningArguments) -> Result<SigningArguments, Failure> {
    fix_reference(&signing.resumed(client).await?)
}

fn fix_reference(signing: &SigningArguments) -> Result<SigningArguments, Failure> {
    let written = hex::encode(reference(signing)?);
    if signing.origin().is_none() && signing.unsigned.is_none() {
        note_new(&written);
    }
    Ok(SigningArguments { reference: Some(written), is_new: !signing.is_repeat(), ..signing.clone() })
}

/// The reference that was given, or a fresh one.
fn reference(signing: &SigningArguments) -> Result<[u8; 16], Failure> {
    let Some(text) = &signing.reference else {
        let signers = signing.signers()?;
        return Ok(fresh(valid_for(Duration::from_secs(signing.valid_for)), &signers));
    };
    let fault = || {
        Failure::usage(format!("--reference {text}: not a reference printed by syndic")).hint(
            "use the 32 hexadecimal digits printed by the earlier attempt, or omit --reference to send a new \
             transaction",
        )
    };
    let reference = parse_hex::<16>(text).ok_or_else(fault)?;
    let (time, present) = (valid_until_of(&reference), now());
    let age = present.since(time);
    if age > REFERENCE_AGE_MILLISECONDS_MAX || time.since(present) > VALIDITY_MILLISECONDS_MAX {
        return Err(fault());
    }
    Ok(reference)
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::submission::fresh_reference;

    fn signing(reference: Option<String>) -> SigningArguments {
        SigningArguments { reference, timeout: 1, valid_for: 300, ..SigningArguments::default() }
    }

    #[test]
    fn a_printed_reference_gives_the_same_transaction_again() {
        let first = reference(&signing(None)).unwrap();
        let again = reference(&signing(Some(hex::encode(first)))).unwrap();
        assert_eq!((first, valid_until_of(&first)), (again, valid_until_of(&again)));
        let of_last_month = fresh_reference(now().saturating_sub(30 * 24 * 60 * 60 * 1000));
        assert_eq!(reference(&signing(Some(hex::encode(of_last_month)))).unwrap(), of_last_month);
        let made = fix_reference(&signing(None)).unwrap();
        assert!(!made.is_repeat() && fix_reference(&signing(made.reference)).unwrap().is_repeat());
    }

    #[test]
    fn a_secret_under_an_idempotency_key_is_shown_only_with_its_outcome() {
        let keyed = SigningArguments { idempotency_key: idempotency_key("AB11-1001/k").ok(), ..signing(None) };
        let unknown = Err(Failure::reported(Exit::Unknown));
        assert!(may_take_effect(&signing(None), &unknown) && !may_take_effect(&keyed, &unknown));
        assert!(may_take_effect(&keyed, &Ok(String::new())));
    }

    #[test]
    fn bytes_that_are_no_reference_are_refused_before_anything_is_sent() {
        for text in ["", "00", "00000000000000000000000000000000", "ffffffffffffffffffffffffffffffff", "zz"] {
            let failure = reference(&signing(Some(text.to_owned()))).unwrap_err();
            assert_eq!(failure.exit, Exit::Usage, "{text}");
        }
    }
}
