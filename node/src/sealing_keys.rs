//! The bank's sealing keys, with which the API opens direct payments for the bank's own accounts. They are read at the
//! start.

use age::secrecy::SecretString;
use icu_normalizer::ComposingNormalizerBorrowed;
use std::path::Path;
use std::sync::Arc;
use syndic_api::access::Unsealer;
use syndic_client::interbank::unseal;
use syndic_client::sealing::Opener;
use syndic_node_core::config::Config;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_types::account::AccountId;
use syndic_types::families::direct::Instruction;
use syndic_types::genesis::ChainId;
use syndic_types::instruction::PaymentId;
use syndic_types::scheme::{AnySecretKey, FullKey, Scheme};
use syndic_types::signature::SecretKey;

const KEYS: &str = "sealing_keys";
const PASSPHRASE: &str = "sealing_passphrase";
/// The highest scrypt work factor that `syndic` accepts.
const WORK_FACTOR_MAX: u8 = 22;

/// What opens lines with the configured keys; none if there are none.
pub(crate) fn unsealer(config: &Config) -> Result<Option<Unsealer>, RunError> {
    let keys = read(config).map_err(|reason| said(config.bad_setting(KEYS, reason).to_string()))?;
    if keys.is_empty() {
        return Ok(None);
    }
    let unsealer: Unsealer = Arc::new(move |chain: ChainId, payment: (PaymentId, AccountId), direct: &Instruction| {
        unseal(chain, payment, direct, &keys, syndic_iso20022::report::attached)
    });
    Ok(Some(unsealer))
}

fn read(config: &Config) -> Result<Vec<Opener>, String> {
    let names: Vec<&str> = config.setting(KEYS).split(',').map(str::trim).filter(|name| !name.is_empty()).collect();
    if !names.is_empty() && !config.setting("gateways").is_empty() {
        return Err("a private ledger has no sealed lines; set it on the bank's nodes of the shared ledger".to_owned());
    }
    let directory = config.file.as_deref().and_then(Path::parent).unwrap_or(Path::new("."));
    let passphrase = || {
        let path = config.setting_path(PASSPHRASE);
        text_of(&path.ok_or_else(|| format!("it is protected: set `{PASSPHRASE}` to a file with its passphrase"))?)
    };
    let open = |name: &str| {
        let text = text_of(&directory.join(name))?;
        parse(&text, passphrase).map_err(|reason| format!("key file {name}: {reason}"))
    };
    names.into_iter().map(open).collect()
}

fn text_of(path: &Path) -> Result<String, String> {
    let text = std::fs::read_to_string(path).map_err(|error| format!("cannot read {}: {error}", path.display()))?;
    Ok(text.trim_start_matches('\u{feff}').trim_end_matches(['\r', '\n']).to_owned())
}

/// The sealing key of a file of `syndic keys new`, as `syndic sealing-key show` derives it.
fn parse(text: &str, passphrase: impl Fn() -> Result<String, String>) -> Result<Opener, String> {
    let field = |name: &str| {
        let value = text.lines().find_map(|line| line.strip_prefix(name));
        value.map(str::trim).ok_or_else(|| format!("not a key file: no line starts with {name:?}"))
    };
    field("syndic key 1")?;
    let public = field("public: ")?.parse::<FullKey>().map_err(|error| format!("invalid public key: {error}"))?;
    let protection = field("protection: ")?;
    if !protection.starts_with("none") && !protection.starts_with("passphrase") {
        return Err("the node needs a key that is kept in its file, not in a token or behind a command".to_owned());
    }
    let damaged = || "the secret key is damaged; restore the file from a backup".to_owned();
    let mut bytes = hex::decode(field("secret: ")?).map_err(|_| damaged())?;
    if protection.starts_with("passphrase") {
        let passphrase = ComposingNormalizerBorrowed::new_nfkc().normalize(&passphrase()?).into_owned();
        let mut identity = age::scrypt::Identity::new(SecretString::from(passphrase));
        identity.set_max_work_factor(WORK_FACTOR_MAX);
        bytes = age::decrypt(&identity, &bytes).map_err(|_| "wrong passphrase, or the file is damaged".to_owned())?;
    }
    let (secret, rest) = bytes.split_first_chunk::<32>().ok_or_else(damaged)?;
    let seed =
        if public.scheme() == Scheme::Ed25519 { *secret } else { <[u8; 32]>::try_from(rest).map_err(|_| damaged())? };
    let key = AnySecretKey::from_bytes(public.scheme(), secret).map_err(|_| damaged())?;
    if key.full_key() == public { Ok(Opener::of(&SecretKey::from_seed(&seed))) } else { Err(damaged()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sealing_key_opens_only_intact_with_its_passphrase_and_on_the_shared_ledger() {
        let (directory, key) = (tempfile::tempdir().unwrap(), SecretKey::from_seed(&[7; 32]));
        let mut recipient = age::scrypt::Recipient::new(SecretString::from("caf\u{e9}".to_owned()));
        recipient.set_work_factor(2);
        let write = |name: &str, text: &str| std::fs::write(directory.path().join(name), text).unwrap();
        for (name, protection, secret) in [
            ("plain", "none", vec![7; 32]),
            ("damaged", "none", vec![8; 32]),
            ("protected", "passphrase (age, scrypt)", age::encrypt(&recipient, &[7; 32]).unwrap()),
        ] {
            let (public, secret) = (key.public(), hex::encode(secret));
            write(name, &format!("syndic key 1\npublic: {public}\nprotection: {protection}\nsecret: {secret}\n"));
        }
        write("passphrase", "cafe\u{301}\n");
        let keys = |lines: &str| {
            write("node.toml", &format!("institution = 'AB'\n{lines}"));
            let config = Config::load(&directory.path().join("node.toml"), std::iter::empty(), &[]);
            read(&config.unwrap()).map(|keys| Vec::from_iter(keys.iter().map(Opener::public)))
        };
        assert_eq!(keys(""), Ok(vec![]));
        let both = keys("sealing_keys = 'plain, protected'\nsealing_passphrase = 'passphrase'");
        assert_eq!(both, Ok(vec![Opener::of(&key).public(); 2]));
        for (lines, expected) in [
            ("sealing_keys = 'protected'", "set `sealing_passphrase`"),
            ("sealing_keys = 'protected'\nsealing_passphrase = 'plain'", "wrong passphrase"),
            ("sealing_keys = 'damaged'", "is damaged"),
            ("sealing_keys = 'missing'", "cannot read"),
            ("sealing_keys = 'plain'\ngateways = 'http://127.0.0.1:1'\ngateway_token = 't'", "private ledger"),
        ] {
            let error = keys(lines).unwrap_err();
            assert!(error.contains(expected), "{error}");
        }
    }
}
