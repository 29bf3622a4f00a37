//! `syndic sign`: show and sign a transaction file. It needs no network.

use super::verify::read_genesis;
use crate::context::GlobalArguments;
use crate::signing::key_file;
use crate::submission::unsigned::{self, Summary};
use crate::terminal::output;
use clap::Args;
use std::path::PathBuf;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_client::transaction_file::TransactionFile;
use syndic_types::asset::{AssetCode, DECIMALS_MAX};

/// Show a transaction file and sign it; needs no network
#[derive(Debug, Args)]
pub(crate) struct Sign {
    /// Transaction file, written by a command with --unsigned
    file: PathBuf,
    /// Key file to sign with; repeat for several keys. Without it, the transaction is only shown
    #[arg(long, value_name = "FILE", value_delimiter = ',')]
    key: Vec<PathBuf>,
    /// Write the signed transaction to this new file, and leave the original unchanged
    #[arg(long, value_name = "FILE", requires = "key")]
    out: Option<PathBuf>,
    /// Check the transaction's chain and its assets' decimals against this genesis file
    #[arg(long, value_name = "FILE")]
    genesis: Option<PathBuf>,
    /// The decimals of an asset that is not in the genesis, such as EUR=2. Amounts of other assets are shown in minor units
    #[arg(long, value_name = "ASSET=NUMBER", value_delimiter = ',', value_parser = asset_decimals)]
    decimals: Vec<(AssetCode, u8)>,
    /// Sign without asking for confirmation
    #[arg(long, short)]
    yes: bool,
}

fn asset_decimals(text: &str) -> Result<(AssetCode, u8), &'static str> {
    let read = text.split_once('=').and_then(|(asset, decimals)| Some((asset.parse().ok()?, decimals.parse().ok()?)));
    read.filter(|(_, decimals)| *decimals <= DECIMALS_MAX).ok_or("expected an asset and its decimals, such as EUR=2")
}

pub(crate) fn run(global: &GlobalArguments, sign: &Sign) -> Result<(), Failure> {
    let mut file = unsigned::read(&sign.file, &[] as &[PathBuf])?;
    let known = sign.check(&file)?;
    let has_expired = file.content().valid_until < syndic_back_office::clock::now();
    let notes = if has_expired { "warning: by this machine's clock, the transaction has expired\n" } else { "" };
    let shown = Summary::of(&sign.file, &file, &known);
    if sign.key.is_empty() {
        global.answer(&shown, || format!("{}\n\n{notes}{}", shown.text(), shown.next_step()));
        return Ok(());
    }
    for path in &sign.key {
        if !file.content().signers.contains(&key_file::public_key(path)?) {
            return Err(Failure::usage(format!(
                "the transaction does not list the key in {} as a signer",
                path.display()
            ))
            .hint("the signers are fixed when the file is written: create it again with a --key for each of them"));
        }
    }
    output::note(format_args!("{}\n\n{notes}", shown.text()).to_string().trim_end());
    if !sign.yes {
        crate::terms::signed_terms::confirm("Sign this transaction? Type yes:")?;
    }
    for key in key_file::load_all(&sign.key)? {
        file.sign(&key).map_err(Failure::usage)?;
    }
    let target = sign.out.as_ref().unwrap_or(&sign.file);
    let written = match &sign.out {
        Some(out) => unsigned::write_new(out, &file),
        None => {
            let next = target.with_extension(format!("signing-{}", std::process::id()));
            unsigned::write_new(&next, &file).and_then(|()| std::fs::rename(&next, target))
        }
    };
    written.map_err(|error| Failure::usage(format!("{}: {error}", target.display())))?;
    let signed = Summary::of(target, &file, &known);
    global.answer(&signed, || format!("signed {}; {}", target.display(), signed.next_step()));
    Ok(())
}

impl Sign {
    /// Refuses what contradicts the genesis; returns the decimals that the signer knows.
    fn check(&self, file: &TransactionFile) -> Result<AssetBook, Failure> {
        let mut known = AssetBook::default();
        if let Some(path) = &self.genesis {
            let genesis = read_genesis(path)?;
            if genesis.chain() != file.content().chain {
                return Err(Failure::usage(format!("the transaction is for another chain than {}", path.display())));
            }
            known = AssetBook::of(&genesis);
        }
        self.decimals.iter().for_each(|(asset, decimals)| known.add(*asset, *decimals));
        unsigned::check_decimals(file, &known).map(|()| known)
    }
}
