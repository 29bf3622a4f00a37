//! Key files: one secret key each, encrypted with a passphrase (age, scrypt), or, for test networks, not. A key in a
//! PKCS#11 token has a file too, which only says where it is.
//!
//! - a file is written once, readable by its owner only, and never over another; it is on the disk before its public half is told;
//! - an unprotected one says so in itself, and the command says so when it uses it.

use crate::signing::pkcs11::{Token, TokenKey, Uri};
use crate::signing::signing_key::{SigningKey, random};
use crate::terminal::failure::Failure;
use crate::terminal::output;
use crate::terminal::reading;
use age::secrecy::{ExposeSecret, SecretString};
use icu_normalizer::{ComposingNormalizerBorrowed, DecomposingNormalizerBorrowed};
use std::fmt;
use std::fs;
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;
use syndic_types::hash::parse_hex;
use syndic_types::signature::{PublicKey, SecretKey};

const HEADER: &str = "syndic key 1";
const UNPROTECTED: &str = "none, for test networks only: whoever reads this file can sign with its key";
const PROTECTED: &str = "passphrase (age, scrypt)";
const IN_TOKEN: &str = "pkcs11 (the secret key stays in the token)";
/// The work to open a key file: 2^18 steps, 256 MiB, about a second. It is fixed, and not measured on the machine that
/// makes the file: a busy or slower one must open it too.
const WORK_FACTOR: u8 = 18;
/// The most work that a file may ask for, since older ones have what their machine could do in a second.
const WORK_FACTOR_MAX: u8 = 22;
/// The longest key file, in bytes.
const FILE_BYTES_MAX: u64 = 16 * 1024;
/// Names a file that holds the passphrase.
pub(crate) const PASSPHRASE_FILE: &str = "SYNDIC_PASSPHRASE_FILE";
/// Names a file that holds the PIN of a PKCS#11 token.
const PIN_FILE: &str = "SYNDIC_PIN_FILE";

/// How a key file is protected.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Protection {
    /// Not at all.
    None,
    /// By a passphrase.
    Passphrase,
    /// By a PKCS#11 token and its PIN.
    Token,
}

/// A key file, taken apart.
#[derive(Debug)]
pub(crate) struct KeyFile {
    /// The public half, readable without the passphrase.
    pub(crate) public: PublicKey,
    /// How the secret half is protected.
    pub(crate) protection: Protection,
    secret: String,
}

/// Why a text is no key file.
#[derive(Debug, thiserror::Error)]
pub(crate) enum KeyFileError {
    #[error("not a key file: line {line} should start with {expected:?}")]
    Shape { line: usize, expected: &'static str },
    #[error("invalid public key: {0}")]
    Public(#[from] syndic_types::signature::KeyTextError),
    #[error("the secret key is damaged")]
    Damaged,
    #[error("wrong passphrase, or the file is damaged")]
    Passphrase,
    #[error("the scrypt work factor is too high: the file is damaged or was not written by syndic")]
    Work,
    #[error("the secret key does not match the public key")]
    Mismatch,
}

impl KeyFile {
    /// Makes a key file of a secret key; without a passphrase it is unprotected.
    pub(crate) fn seal(key: &SecretKey, passphrase: Option<SecretString>, work_factor: u8) -> Result<Self, Failure> {
        let seed = key.seed();
        let (protection, secret) = match passphrase {
            None => (Protection::None, hex::encode(seed)),
            Some(passphrase) => {
                let mut recipient = age::scrypt::Recipient::new(normalized(&passphrase));
                recipient.set_work_factor(work_factor);
                let sealed = age::encrypt(&recipient, &seed)
                    .map_err(|error| Failure::usage(format!("cannot encrypt the key: {error}")))?;
                (Protection::Passphrase, hex::encode(sealed))
            }
        };
        Ok(Self { public: key.public(), protection, secret })
    }

    /// Reads the text of a key file.
    pub(crate) fn parse(text: &str) -> Result<Self, KeyFileError> {
        let mut lines = text.lines();
        let mut field = |line, expected| {
            let found = lines.next().and_then(|found| found.strip_prefix(expected));
            found.ok_or(KeyFileError::Shape { line, expected })
        };
        field(1, HEADER)?;
        let public = field(2, "public: ")?.trim().parse()?;
        let protection = match field(3, "protection: ")? {
            text if text.starts_with("none") => Protection::None,
            text if text.starts_with("passphrase") => Protection::Passphrase,
            text if text.starts_with("pkcs11") => Protection::Token,
            _ => return Err(KeyFileError::Shape { line: 3, expected: "protection: passphrase" }),
        };
        let secret = field(4, "secret: ")?.trim().to_owned();
        Ok(Self { public, protection, secret })
    }

    /// The secret key, by the identity that a passphrase gives, if it is protected.
    pub(crate) fn open(&self, identity: Option<&age::scrypt::Identity>) -> Result<SecretKey, KeyFileError> {
        let secret = hex::decode(&self.secret).map_err(|_| KeyFileError::Damaged)?;
        let bytes = match identity {
            None => secret,
            Some(identity) => age::decrypt(identity, &secret).map_err(|error| match error {
                age::DecryptError::ExcessiveWork { .. } => KeyFileError::Work,
                age::DecryptError::DecryptionFailed | age::DecryptError::NoMatchingKeys => KeyFileError::Passphrase,
                _ => KeyFileError::Damaged,
            })?,
        };
        let seed = parse_hex::<32>(&hex::encode(bytes)).ok_or(KeyFileError::Damaged)?;
        let key = SecretKey::from_seed(&seed);
        if key.public() == self.public { Ok(key) } else { Err(KeyFileError::Mismatch) }
    }

    /// Opens it with a passphrase in any Unicode form. Release 0.1.0 encrypted with the form that was typed.
    fn open_with(&self, passphrase: &SecretString) -> Result<SecretKey, KeyFileError> {
        let typed = passphrase.expose_secret();
        let others = [
            typed.into(),
            ComposingNormalizerBorrowed::new_nfc().normalize(typed),
            DecomposingNormalizerBorrowed::new_nfd().normalize(typed),
            DecomposingNormalizerBorrowed::new_nfkd().normalize(typed),
        ];
        let mut forms = vec![normalized(passphrase)];
        for form in others.map(|form| SecretString::from(form.into_owned())) {
            if forms.iter().all(|known| known.expose_secret() != form.expose_secret()) {
                forms.push(form);
            }
        }
        let mut attempts = forms.into_iter().map(|form| self.open(Some(&identity_of(form, WORK_FACTOR_MAX))));
        attempts
            .find(|opened| !matches!(opened, Err(KeyFileError::Passphrase)))
            .unwrap_or(Err(KeyFileError::Passphrase))
    }

    /// Reads a key file's public part.
    pub(crate) fn read(path: &Path) -> Result<Self, Failure> {
        let fault = |reason: &dyn fmt::Display| Failure::usage(format!("key file {}: {reason}", path.display()));
        let text = reading::text(path, FILE_BYTES_MAX).map_err(|error| fault(&error))?;
        let hint = if text.starts_with(HEADER) || HEADER.starts_with(&text) {
            "the file is damaged: restore it from a backup, because a new key cannot sign in place of the old one"
        } else {
            "create a key file with `syndic keys new --out FILE`"
        };
        Self::parse(&text).map_err(|error| fault(&error).hint(hint))
    }

    fn write(&self, path: &Path) -> Result<(), Failure> {
        let fault = |error: std::io::Error| {
            let failure = Failure::usage(format!("key file {}: {error}", path.display()));
            match error.kind() {
                std::io::ErrorKind::AlreadyExists => {
                    failure.hint("a key file is never overwritten: choose another name")
                }
                _ => failure,
            }
        };
        let mut file = fs::OpenOptions::new().write(true).create_new(true).mode(0o600).open(path).map_err(fault)?;
        let directory = path.parent().filter(|directory| !directory.as_os_str().is_empty()).unwrap_or(Path::new("."));
        let written = file.write_all(self.to_string().as_bytes()).and_then(|()| file.sync_all());
        written.and_then(|()| fs::File::open(directory)?.sync_all()).map_err(|error| {
            // Nobody was told its public half, and it would be in the way of the next attempt.
            let _ = fs::remove_file(path);
            fault(error)
        })
    }
}

impl fmt::Display for KeyFile {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let protection = match self.protection {
            Protection::None => UNPROTECTED,
            Protection::Passphrase => PROTECTED,
            Protection::Token => IN_TOKEN,
        };
        writeln!(formatter, "{HEADER}\npublic: {}\nprotection: {protection}\nsecret: {}", self.public, self.secret)
    }
}

/// Makes a new random key and writes its file.
pub(crate) fn create(path: &Path, has_passphrase: bool) -> Result<KeyFile, Failure> {
    let passphrase = has_passphrase.then(|| new_passphrase(path)).transpose()?;
    let file = KeyFile::seal(&SecretKey::from_seed(&random()?), passphrase, WORK_FACTOR)?;
    file.write(path)?;
    Ok(file)
}

/// Writes the file of a key that is found or generated in a token.
pub(crate) fn create_for_token(
    path: &Path,
    uri: &Uri,
    key_of: fn(Token) -> Result<TokenKey, String>,
) -> Result<KeyFile, Failure> {
    if path.exists() {
        return Err(Failure::usage(format!("key file {} exists", path.display()))
            .hint("a key file is never overwritten: choose another name"));
    }
    let key = open_token(uri).and_then(key_of).map_err(Failure::usage)?;
    let file = KeyFile { public: key.public, protection: Protection::Token, secret: uri.to_string() };
    file.write(path)?;
    Ok(file)
}

fn open_token(uri: &Uri) -> Result<Token, String> {
    let ask = || prompt(&format!("PIN of the token {}: ", uri.token), ("PIN", PIN_FILE));
    Token::open(uri, || {
        secret_from_file(PIN_FILE)
            .unwrap_or_else(ask)
            .map_err(|failure| failure.error + &failure.hint.map(|hint| format!("; {hint}")).unwrap_or_default())
    })
}

/// Opens a key, asking for its passphrase or PIN. Unprotected ones are counted in `unprotected`.
pub(crate) fn load(path: &Path, unprotected: &mut usize) -> Result<SigningKey, Failure> {
    let file = KeyFile::read(path)?;
    let fault = |reason: &dyn fmt::Display| Failure::usage(format!("key file {}: {reason}", path.display()));
    let opened = match file.protection {
        Protection::None => {
            *unprotected = unprotected.saturating_add(1);
            file.open(None)
        }
        Protection::Passphrase => file.open_with(&passphrase(path)?),
        Protection::Token => {
            let key = file.secret.parse().and_then(|uri| open_token(&uri)?.key()).map_err(|reason| fault(&reason))?;
            if key.public != file.public {
                return Err(fault(&"the token holds another key under this label"));
            }
            return Ok(SigningKey::Token(key.into()));
        }
    };
    opened.map(SigningKey::from).map_err(|error| fault(&error))
}

/// A public key that is written out, or that of a key file, for which no passphrase is needed.
pub(crate) fn public_key(given: &Path) -> Result<PublicKey, Failure> {
    match given.to_str().filter(|text| text.starts_with("ed25519:")) {
        Some(text) => text.parse().map_err(|reason| Failure::usage(format!("key {text:?}: {reason}"))),
        None => KeyFile::read(given).map(|file| file.public),
    }
}

/// A passphrase in the form NFKC, so that it does not depend on the keyboard or system that typed it.
fn normalized(passphrase: &SecretString) -> SecretString {
    SecretString::from(ComposingNormalizerBorrowed::new_nfkc().normalize(passphrase.expose_secret()).into_owned())
}

/// What opens key files with a passphrase that ask for at most so much work.
pub(crate) fn identity_of(passphrase: SecretString, work_factor_max: u8) -> age::scrypt::Identity {
    let mut identity = age::scrypt::Identity::new(passphrase);
    identity.set_max_work_factor(work_factor_max);
    identity
}

/// Reads several secret keys, and says once if some are unprotected.
pub(crate) fn load_all(paths: &[impl AsRef<Path>]) -> Result<Vec<SigningKey>, Failure> {
    let mut unprotected = 0;
    let keys = paths.iter().map(|path| load(path.as_ref(), &mut unprotected)).collect::<Result<Vec<_>, _>>()?;
    note_unprotected(unprotected);
    Ok(keys)
}

/// Says that keys are unprotected, if some are.
pub(crate) fn note_unprotected(count: usize) {
    if count > 0 {
        output::note(format_args!("note:  {count} key file(s) without a passphrase: for test networks only"));
    }
}

fn secret_from_file(variable: &str) -> Option<Result<SecretString, Failure>> {
    let path = std::env::var_os(variable)?;
    let read = reading::text(Path::new(&path), FILE_BYTES_MAX)
        .map(|text| SecretString::from(text.trim_end_matches(['\r', '\n']).to_owned()));
    Some(read.map_err(|error| Failure::usage(format!("{variable} {}: {error}", path.display()))))
}

fn passphrase(path: &Path) -> Result<SecretString, Failure> {
    if let Some(passphrase) = secret_from_file(PASSPHRASE_FILE) {
        return passphrase;
    }
    prompt(&format!("Passphrase for {}: ", path.display()), PASSPHRASE)
}

fn new_passphrase(path: &Path) -> Result<SecretString, Failure> {
    let passphrase = secret_from_file(PASSPHRASE_FILE).unwrap_or_else(|| prompt_twice(path))?;
    if passphrase.expose_secret().is_empty() {
        return Err(Failure::usage("the passphrase is empty; no file was written")
            .hint("to create a key file without a passphrase (for test networks only), add --unprotected"));
    }
    Ok(passphrase)
}

fn prompt_twice(path: &Path) -> Result<SecretString, Failure> {
    let first = prompt(&format!("New passphrase for {}: ", path.display()), PASSPHRASE)?;
    if first.expose_secret() != prompt("Repeat the passphrase: ", PASSPHRASE)?.expose_secret() {
        return Err(Failure::usage("the passphrases do not match; no file was written"));
    }
    Ok(first)
}

const PASSPHRASE: (&str, &str) = ("passphrase", PASSPHRASE_FILE);

/// Asks for a secret, which has a name and a variable for its file.
fn prompt(text: &str, (name, variable): (&str, &str)) -> Result<SecretString, Failure> {
    rpassword::prompt_password(text).map(SecretString::from).map_err(|error| {
        Failure::usage(format!("cannot prompt for the {name}: {error}"))
            .hint(format!("without a terminal, set {variable} to the path of a file that contains the {name}"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::os::unix::fs::PermissionsExt;

    fn key() -> SecretKey {
        SecretKey::from_seed(&[3; 32])
    }

    fn secret(text: &str) -> SecretString {
        SecretString::from(text.to_owned())
    }

    #[test]
    fn a_protected_key_opens_with_its_passphrase_only() {
        let sealed = KeyFile::seal(&key(), Some(secret("correct horse")), 4).unwrap().to_string();
        assert!(!sealed.contains(&hex::encode(key().seed())));
        let file = KeyFile::parse(&sealed).unwrap();
        assert_eq!(file.protection, Protection::Passphrase);
        let open = |text, work| file.open(Some(&identity_of(secret(text), work)));
        assert_eq!(open("correct horse", WORK_FACTOR_MAX).unwrap().seed(), key().seed());
        assert!(matches!(open("wrong", WORK_FACTOR_MAX), Err(KeyFileError::Passphrase)));
        assert!(matches!(open("correct horse", 3), Err(KeyFileError::Work)));
        assert!(file.open(None).is_err());
        let cut = KeyFile::parse(&sealed[..sealed.len() - 9]).unwrap();
        assert!(matches!(cut.open(Some(&identity_of(secret("correct horse"), 4))), Err(KeyFileError::Damaged)));
    }

    #[test]
    fn an_unprotected_key_says_so_in_its_file() {
        let text = KeyFile::seal(&key(), None, WORK_FACTOR).unwrap().to_string();
        assert!(text.contains("protection: none, for test networks only"), "{text}");
        assert_eq!(KeyFile::parse(&text).unwrap().open(None).unwrap().seed(), key().seed());
    }

    #[test]
    fn a_damaged_file_is_refused_and_never_shows_its_secret() {
        let text = KeyFile::seal(&key(), None, WORK_FACTOR).unwrap().to_string();
        let check = |changed: String| {
            let result = KeyFile::parse(&changed).and_then(|file| file.open(None));
            let error = result.err().map(|error| error.to_string());
            let error = error.unwrap_or_else(|| panic!("accepted: {changed}"));
            assert!(!error.contains(&hex::encode(key().seed())), "{error}");
        };
        check(String::new());
        check(text.replace("syndic key 1", "syndic key 2"));
        check(text.replace("public: ed25519", "public: rsa"));
        check(text.replace("protection: none", "protection: hope"));
        check(text.replace("secret: ", "secret: 00"));
        check(text.replace("secret: 03", "secret: 04"));
    }

    #[test]
    fn a_key_file_belongs_to_its_owner_and_is_never_overwritten() {
        let directory = std::env::temp_dir().join(format!("syndic-key-file-{}", std::process::id()));
        fs::create_dir_all(&directory).unwrap();
        let path = directory.join("a.key");
        let _ = fs::remove_file(&path);
        create(&path, false).unwrap();
        assert_eq!(fs::metadata(&path).unwrap().permissions().mode() & 0o777, 0o600);
        assert!(create(&path, false).unwrap_err().hint.unwrap().contains("never overwritten"));
        assert_eq!(load(&path, &mut 0).unwrap().public(), KeyFile::read(&path).unwrap().public);
        let text = fs::read_to_string(&path).unwrap();
        for (content, hint) in [("", "from a backup"), (&text[..40], "from a backup"), ("a letter", "keys new")] {
            fs::write(&path, content).unwrap();
            assert!(KeyFile::read(&path).unwrap_err().hint.unwrap().contains(hint), "{content}");
        }
        fs::remove_dir_all(&directory).unwrap();
    }

    #[test]
    fn a_passphrase_opens_its_key_in_any_unicode_form() {
        let forms = ["K\u{e4}se \u{ff11}", "Ka\u{308}se \u{ff11}"];
        for made in forms {
            // Release 0.1.0 did not normalize.
            let mut recipient = age::scrypt::Recipient::new(secret(made));
            recipient.set_work_factor(4);
            let sealed = hex::encode(age::encrypt(&recipient, &key().seed()).unwrap());
            let old = KeyFile { public: key().public(), protection: Protection::Passphrase, secret: sealed };
            let new = KeyFile::seal(&key(), Some(secret(made)), 4).unwrap();
            for (file, typed) in [&old, &new].into_iter().flat_map(|file| forms.map(|typed| (file, typed))) {
                assert_eq!(file.open_with(&secret(typed)).unwrap().seed(), key().seed(), "{made:?} {typed:?}");
            }
            assert!(new.open_with(&secret("K\u{e4}se 1")).is_ok());
            assert!(matches!(new.open_with(&secret("Kase 1")), Err(KeyFileError::Passphrase)));
        }
    }
}
