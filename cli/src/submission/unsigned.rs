//! Transaction files: writing one instead of sending, reading one, and showing what it would do.

use crate::context::GlobalArguments;
use serde::Serialize;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{Read, Write};
use std::path::Path;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::signing_key::SigningKey;
use syndic_client::api::instruction::{InstructionFields, describe};
use syndic_client::api::number::Whole;
use syndic_client::time_text::utc;
use syndic_client::transaction_file::{TRANSACTION_FILE_BYTES_MAX, TransactionFile};
use syndic_rules::quoting;
use syndic_types::asset::AssetCode;
use syndic_types::families::refusal::Money;
use syndic_types::numbers::Timestamp;
use syndic_types::scheme::Scheme;
use syndic_types::signature::PublicKey;
use syndic_types::transaction::{SIGNERS_MAX, Transaction, TransactionError};

/// What is to be handed on, to whom it is for.
#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Secret<'a> {
    /// Whoever has it can claim a gift.
    Link(&'a str),
    /// A merchant who has it can redeem a voucher.
    VoucherCode(&'a str),
    /// Whoever has it can reveal a sealed bid.
    Salt(&'a str),
}

/// What a transaction file says, decoded on this machine.
#[derive(Serialize)]
pub(crate) struct Summary<'a> {
    file: &'a Path,
    transaction: String,
    chain: String,
    valid_until: Whole,
    meaning: Vec<String>,
    /// The assets whose decimals in `meaning` are only what the file says.
    unverified_decimals: BTreeMap<String, u8>,
    /// The sentences with those assets in minor units.
    #[serde(skip)]
    certain: Vec<String>,
    instructions: Vec<InstructionFields>,
    signers: Vec<String>,
    /// The signers that have not signed yet.
    missing: Vec<String>,
    #[serde(flatten)]
    secret: Option<Secret<'a>>,
}

impl<'a> Summary<'a> {
    /// With the decimals that this machine knows by itself.
    pub(crate) fn of(path: &'a Path, file: &TransactionFile, known: &AssetBook) -> Self {
        let unverified = file.decimals.iter().filter(|(asset, _)| known.known_decimals(asset.as_str()).is_none());
        let (content, decimals_of) = (file.content(), |asset| file.decimals.get(&asset).copied());
        Self {
            file: path,
            transaction: content.id().to_string(),
            chain: content.chain.to_string(),
            valid_until: Whole(content.valid_until.get()),
            meaning: content.instructions.iter().map(|each| describe(each, &Money::new(&decimals_of))).collect(),
            unverified_decimals: unverified.map(|(asset, decimals)| (asset.to_string(), *decimals)).collect(),
            certain: content.instructions.iter().map(|each| known.describe(each)).collect(),
            instructions: content.instructions.iter().map(InstructionFields::from).collect(),
            signers: content.signers.iter().map(ToString::to_string).collect(),
            missing: file.missing().iter().map(ToString::to_string).collect(),
            secret: None,
        }
    }

    /// Each instruction as a sentence and with all its fields, so that nothing is signed unseen.
    pub(crate) fn text(&self) -> String {
        let mut lines = vec![
            format!("transaction  {}", self.transaction),
            format!("chain        {}", self.chain),
            format!("valid until  {}", utc(Timestamp::new(self.valid_until.0))),
        ];
        for key in &self.signers {
            let scheme = key.parse::<PublicKey>().map_or(Scheme::Ed25519, |key| key.scheme());
            let kind = if scheme == Scheme::Ed25519 { String::new() } else { format!("{} key, ", scheme.title()) };
            lines.push(format!(
                "signer       {key} ({kind}{})",
                if self.missing.contains(key) { "not signed" } else { "signed" }
            ));
        }
        let claims: Vec<String> = self
            .unverified_decimals
            .iter()
            .map(|(asset, decimals)| format!("{asset} has {decimals} decimals"))
            .collect();
        for (number, ((certain, claimed), fields)) in
            (1..).zip(self.certain.iter().zip(&self.meaning).zip(&self.instructions))
        {
            lines.push(format!("\n{number:>2}. {certain}"));
            if certain != claimed && !claims.is_empty() {
                lines.push(format!("    only if {}, as the file claims: {claimed}", claims.join(" and ")));
            }
            lines.push(format!(
                "    exact fields, amounts in minor units: {}",
                serde_json::to_string(fields).unwrap_or_default()
            ));
        }
        lines.join("\n")
    }

    /// What to do next.
    pub(crate) fn next_step(&self) -> String {
        match (self.missing.len(), quoting::path(self.file)) {
            (0, file) => format!("all signatures are present; send it with: syndic submit {file}"),
            (count, file) => format!(
                "{count} signature(s) missing; each signer runs `syndic sign {file} --key FILE`, and `syndic submit` combines signed copies"
            ),
        }
    }
}

/// Writes a new file. Keys that the command made itself, such as a redemption code's, sign at once.
pub(crate) fn create(
    global: &GlobalArguments,
    path: &Path,
    content: Transaction,
    keys: &[SigningKey],
    assets: &AssetBook,
    secret: Option<Secret<'_>>,
) -> Result<(), Failure> {
    let entries = content.signature_entries();
    if entries > SIGNERS_MAX {
        return Err(Failure::usage(TransactionError::TooManyEntries { entries }));
    }
    let decimals: RefCell<BTreeMap<AssetCode, u8>> = RefCell::default();
    let note = |asset: AssetCode| {
        assets.known_decimals(asset.as_str()).inspect(|known| decimals.borrow_mut().extend([(asset, *known)]))
    };
    content.instructions.iter().for_each(|each| drop(describe(each, &Money::new(&note))));
    let mut file = TransactionFile::new(content, decimals.into_inner());
    for key in keys.iter().filter(|key| !matches!(key, SigningKey::Absent(_))) {
        file.sign(key).map_err(Failure::usage)?;
    }
    write_new(path, &file).map_err(|error| {
        Failure::usage(format!("{}: {error}", path.display())).hint("a transaction file is never overwritten")
    })?;
    let summary = Summary { secret, ..Summary::of(path, &file, assets) };
    global.answer(&summary, || {
        let code =
            if let Some(Secret::VoucherCode(code)) = secret { format!("code:  {code}\n") } else { String::new() };
        format!("{}\n\n{code}wrote {}; nothing was sent\n{}", summary.text(), path.display(), summary.next_step())
    });
    global.check_answered()
}

pub(crate) fn write_new(path: &Path, file: &TransactionFile) -> std::io::Result<()> {
    let mut written = File::create_new(path)?;
    written.write_all(file.to_text().as_bytes()).and_then(|()| written.sync_all())
}

/// Reads some copies of one file, and combines their signatures.
pub(crate) fn read(first: &Path, others: &[impl AsRef<Path>]) -> Result<TransactionFile, Failure> {
    let fault = |path: &Path, error: &dyn std::fmt::Display| Failure::usage(format!("{}: {error}", path.display()));
    let one = |path: &Path| {
        let mut bytes = Vec::new();
        let limited = File::open(path).map(|file| file.take(TRANSACTION_FILE_BYTES_MAX as u64 + 1));
        limited.and_then(|mut file| file.read_to_end(&mut bytes)).map_err(|error| fault(path, &error))?;
        TransactionFile::parse(&bytes).map_err(|error| fault(path, &error))
    };
    let mut file = one(first)?;
    for path in others.iter().map(AsRef::as_ref) {
        file.combine(one(path)?).map_err(|error| fault(path, &error))?;
    }
    Ok(file)
}

/// Refuses a file whose amounts were shown with other decimals than the assets have.
pub(crate) fn check_decimals(file: &TransactionFile, assets: &AssetBook) -> Result<(), Failure> {
    for (asset, stated) in &file.decimals {
        if let Some(real) = assets.known_decimals(asset.as_str()).filter(|real| real != stated) {
            return Err(Failure::usage(format!("the file says that {asset} has {stated} decimals, but it has {real}"))
                .hint("the file was changed, and shows wrong amounts to its signers: do not use it"));
        }
    }
    Ok(())
}
