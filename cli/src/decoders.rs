//! Every reader of the files and links that this program is given, for tests that feed them garbage. What a reader accepts it
//! gives back as it would be written, where it is ever written.

use crate::commands::{genesis, gift};
use crate::signing::key_file::{KeyFile, Protection, Secrets, identity_of};
use age::secrecy::SecretString;
use syndic_back_office::naming::Directory;
use syndic_back_office::pay_file::input::Reading;
use syndic_back_office::pay_file::journal::Noted;
use syndic_back_office::pay_file::layout::Layout;
use syndic_back_office::pay_file::orders::{self, Known};
use syndic_back_office::tables::decoding::decode;
use syndic_back_office::tables::rows;
use syndic_back_office::tables::source::readings;
use syndic_types::signature::SecretKey;

/// The most work that a sealed key file may ask of a test: 2^n steps.
const WORK_FACTOR_MAX: u8 = 4;

/// Whether a text is a layout.
pub fn layout(text: &str) -> bool {
    Layout::parse(text).is_ok()
}

/// The text of a file of orders in an encoding.
pub fn text(bytes: &[u8], encoding: &str) -> Option<String> {
    decode(bytes, encoding).ok()
}

/// The cells of a text, row by row.
pub fn cells(text: &str, delimiter: char, quote: Option<char>) -> Option<Vec<Vec<String>>> {
    let rows = rows::split(text, delimiter, quote).ok()?;
    Some(rows.into_iter().map(|row| row.cells).collect())
}

/// Reads files of orders.
pub struct OrderFiles {
    layout: Layout,
}

impl OrderFiles {
    /// Reads those of a layout, if the text is one.
    pub fn of(layout: &str) -> Option<Self> {
        Layout::parse(layout).ok().map(|layout| Self { layout })
    }

    /// How many orders and how many bad rows a file has.
    pub fn read(&self, bytes: &[u8]) -> Option<(usize, usize)> {
        let layout = &self.layout;
        let text = decode(bytes, layout.encoding.as_deref().unwrap_or("utf-8")).ok()?;
        let reading = Reading::by(layout.clone(), readings(&text, layout.delimiter(), layout.quote()).ok()?).ok()?;
        let directory =
            &Directory::of(["AB", "CB", "CD", "KA", "ST", "YZ"].into_iter().filter_map(|code| code.parse().ok()));
        let known =
            Known { decimals_of: &|asset| (asset != "NONE").then_some(2), directory, creditor: None, period: None };
        let file = orders::read(&reading, &known, || ()).ok()?;
        Some((file.orders.len(), file.faults.len()))
    }
}

/// Whether bytes are a payment initiation or a statement.
pub fn iso_20022(bytes: &[u8]) -> bool {
    syndic_iso20022::initiation::read(bytes, |_| true).is_ok()
        | syndic_iso20022::statement::read(bytes, |_| true).is_ok()
}

/// How many orders a journal of this chain and run has noted.
pub fn journal(text: &str, chain: &str, run: &str) -> Option<usize> {
    Noted::count(text, chain, run).ok()
}

/// Reads key files.
pub struct KeyFiles {
    passphrase: &'static str,
    /// Made once: to make one costs milliseconds.
    identity: age::scrypt::Identity,
}

impl KeyFiles {
    /// Reads those of a passphrase.
    pub fn of(passphrase: &'static str) -> Self {
        Self { passphrase, identity: identity_of(SecretString::from(passphrase), WORK_FACTOR_MAX) }
    }

    /// A key file as it would be written, if the passphrase opens it, or none is needed.
    pub fn read(&self, text: &str) -> Option<String> {
        let file = KeyFile::parse(text).ok()?;
        let identity = (file.protection == Protection::Passphrase).then_some(&self.identity);
        file.open(identity).ok()?;
        Some(file.to_string())
    }

    /// A key file that the passphrase opens, and one that needs none.
    pub fn examples(&self, seed: [u8; 32]) -> Vec<String> {
        let key = Secrets::from(SecretKey::from_seed(&seed));
        let passphrases = [None, Some(SecretString::from(self.passphrase))];
        let made = passphrases.into_iter().map(|passphrase| KeyFile::seal(&key, passphrase, 1));
        made.filter_map(|file| Some(file.ok()?.to_string())).collect()
    }
}

/// The secret in the link of a gift.
pub fn gift_link(text: &str) -> Option<[u8; 32]> {
    gift::secret_of(text).ok().map(|secret| secret.seed())
}

/// Whether a text describes a genesis that could be founded.
pub fn genesis_description(text: &str) -> bool {
    genesis::make(text, Vec::new()).is_ok()
}
