//! Key files: one secret key each, encrypted with a passphrase (age, scrypt), or, for test networks, not. A key in a
//! PKCS#11 token or behind a signing command has a file too, which says where it is.
//!
//! - a file is written once, readable by its owner only, and never over another; it is on the disk before its public half is told;
//! - an unprotected one says so in itself, and the command says so when it uses it;
//! - a file whose key may sign differently each time has a random derivation secret, for gift links and sealing keys.

use crate::signing::command::{SigningCommand, directory_of};
use crate::signing::key_store::KeyStore;
use crate::signing::pkcs11::{TRIAL_MESSAGE, Token, Uri};
use crate::terminal::output;
use age::secrecy::{ExposeSecret, SecretString};
use icu_normalizer::{ComposingNormalizerBorrowed, DecomposingNormalizerBorrowed};
use std::fmt;
use std::fs;
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;
use syndic_back_office::failure::Failure;
use syndic_back_office::reading;
use syndic_back_office::signing_key::{Derivation, SigningKey, random};
use syndic_types::hash::parse_hex;
use syndic_types::scheme::{AnySecretKey, FullKey, Scheme, SchemeError};
use syndic_types::signature::{PublicKey, SecretKey};

const HEADER: &str = "syndic key 1";
const UNPROTECTED: &str = "none, for test networks only: whoever reads this file can sign with its key";
const PROTECTED: &str = "passphrase (age, scrypt)";
const IN_TOKEN: &str = "pkcs11 (the secret key stays in the token)";
const BY_COMMAND: &str = "command (syndic runs this program to sign)";
/// The first bytes of an age file, in hexadecimal digits: `age-encryption.org/`.
const AGE_PREFIX: &str = "6167652d656e6372797074696f6e2e6f72672f";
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
    /// By the system behind an external signing command.
    Command,
}

/// A key file, taken apart.
#[derive(Debug)]
pub(crate) struct KeyFile {
    /// The public half, readable without the passphrase.
    pub(crate) public: FullKey,
    /// How the secret half is protected.
    pub(crate) protection: Protection,
    secret: String,
    /// The derivation secret of a key that is kept elsewhere, in the same encoding as a secret key.
    derivation: Option<String>,
}

/// The secrets of a key that is kept in its file.
pub(crate) struct Secrets {
    key: AnySecretKey,
    /// Only P-256 and SM2 keys have one.
    derivation: Option<[u8; 32]>,
}

impl Secrets {
    fn generate(scheme: Scheme) -> Result<Self, Failure> {
        let derivation = (scheme != Scheme::Ed25519).then(random::<32>).transpose()?;
        loop {
            // One in 2^32 values is out of range.
            if let Ok(key) = AnySecretKey::from_bytes(scheme, &random()?) {
                return Ok(Self { key, derivation });
            }
        }
    }
}

impl From<SecretKey> for Secrets {
    fn from(key: SecretKey) -> Self {
        Self { key: key.into(), derivation: None }
    }
}

/// Why a text is no key file.
#[derive(Debug, thiserror::Error)]
pub(crate) enum KeyFileError {
    #[error("not a key file: line {line} should start with {expected:?}")]
    Shape { line: usize, expected: &'static str },
    #[error("invalid public key: {0}")]
    Public(#[from] SchemeError),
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
    pub(crate) fn seal(secrets: &Secrets, passphrase: Option<SecretString>, work_factor: u8) -> Result<Self, Failure> {
        let protection = if passphrase.is_some() { Protection::Passphrase } else { Protection::None };
        let bytes: Vec<u8> = std::iter::once(secrets.key.to_bytes()).chain(secrets.derivation).flatten().collect();
        let secret = encrypt(&bytes, passphrase, work_factor)?;
        Ok(Self { public: secrets.key.full_key(), protection, secret, derivation: None })
    }

    /// Reads the text of a key file.
    pub(crate) fn parse(text: &str) -> Result<Self, KeyFileError> {
        let mut lines = text.lines();
        let mut field = |line, expected| {
            let found = lines.next().and_then(|found| found.strip_prefix(expected));
            found.ok_or(KeyFileError::Shape { line, expected })
        };
        field(1, HEADER)?;
        let public: FullKey = field(2, "public: ")?.trim().parse()?;
        let protection = match field(3, "protection: ")? {
            text if text.starts_with("none") => Protection::None,
            text if text.starts_with("passphrase") => Protection::Passphrase,
            text if text.starts_with("pkcs11") => Protection::Token,
            text if text.starts_with("command") => Protection::Command,
            _ => return Err(KeyFileError::Shape { line: 3, expected: "protection: passphrase" }),
        };
        let secret = field(4, "secret: ")?.trim().to_owned();
        let derivation = needs_derivation_line(public, protection).then(|| field(5, "derivation: ")).transpose()?;
        Ok(Self { public, protection, secret, derivation: derivation.map(|text| text.trim().to_owned()) })
    }

    /// The secret key, by the identity that a passphrase gives, if it is protected.
    pub(crate) fn open(&self, identity: Option<&age::scrypt::Identity>) -> Result<Secrets, KeyFileError> {
        self.secrets(&decrypt(&self.secret, identity)?)
    }

    fn open_with(&self, passphrase: &SecretString) -> Result<Secrets, KeyFileError> {
        self.secrets(&decrypt_with(&self.secret, passphrase)?)
    }

    fn secrets(&self, bytes: &[u8]) -> Result<Secrets, KeyFileError> {
        let scheme = self.public.scheme();
        let (key, rest) = bytes.split_first_chunk::<32>().ok_or(KeyFileError::Damaged)?;
        let derivation = match scheme {
            Scheme::Ed25519 if rest.is_empty() => None,
            Scheme::Ed25519 => return Err(KeyFileError::Damaged),
            _ => Some(<[u8; 32]>::try_from(rest).map_err(|_| KeyFileError::Damaged)?),
        };
        let key = AnySecretKey::from_bytes(scheme, key).map_err(|_| KeyFileError::Damaged)?;
        if key.full_key() == self.public { Ok(Secrets { key, derivation }) } else { Err(KeyFileError::Mismatch) }
    }

    /// Whether the file has a derivation secret besides the address of its key.
    pub(crate) const fn has_derivation_line(&self) -> bool {
        self.derivation.is_some()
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
            Protection::Command => BY_COMMAND,
        };
        writeln!(formatter, "{HEADER}\npublic: {}\nprotection: {protection}\nsecret: {}", self.public, self.secret)?;
        self.derivation.as_ref().map_or(Ok(()), |derivation| writeln!(formatter, "derivation: {derivation}"))
    }
}

/// A service behind a command may randomize even Ed25519 signatures.
fn needs_derivation_line(public: FullKey, protection: Protection) -> bool {
    protection == Protection::Command || protection == Protection::Token && public.scheme() != Scheme::Ed25519
}

/// Secret bytes in hexadecimal digits: as an age file if there is a passphrase.
fn encrypt(bytes: &[u8], passphrase: Option<SecretString>, work_factor: u8) -> Result<String, Failure> {
    let Some(passphrase) = passphrase else { return Ok(hex::encode(bytes)) };
    let mut recipient = age::scrypt::Recipient::new(normalized(&passphrase));
    recipient.set_work_factor(work_factor);
    let sealed = age::encrypt(&recipient, bytes);
    sealed.map(hex::encode).map_err(|error| Failure::usage(format!("cannot encrypt the key: {error}")))
}

fn decrypt(digits: &str, identity: Option<&age::scrypt::Identity>) -> Result<Vec<u8>, KeyFileError> {
    let bytes = hex::decode(digits).map_err(|_| KeyFileError::Damaged)?;
    let Some(identity) = identity else { return Ok(bytes) };
    age::decrypt(identity, &bytes).map_err(|error| match error {
        age::DecryptError::ExcessiveWork { .. } => KeyFileError::Work,
        age::DecryptError::DecryptionFailed | age::DecryptError::NoMatchingKeys => KeyFileError::Passphrase,
        _ => KeyFileError::Damaged,
    })
}

/// Decrypts with a passphrase in any Unicode form. Release 0.1.0 encrypted with the form that was typed.
fn decrypt_with(digits: &str, passphrase: &SecretString) -> Result<Vec<u8>, KeyFileError> {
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
    let mut attempts = forms.into_iter().map(|form| decrypt(digits, Some(&identity_of(form, WORK_FACTOR_MAX))));
    attempts.find(|opened| !matches!(opened, Err(KeyFileError::Passphrase))).unwrap_or(Err(KeyFileError::Passphrase))
}

/// The secret in a `derivation` line. The passphrase is asked for only if the secret is encrypted.
fn derivation_secret(
    digits: &str,
    passphrase: impl FnOnce() -> Result<SecretString, Failure>,
) -> Result<[u8; 32], Failure> {
    let secret = if digits.starts_with(AGE_PREFIX) {
        let bytes = decrypt_with(digits, &passphrase()?)
            .map_err(|error| Failure::usage(format!("the key file's derivation secret: {error}")))?;
        <[u8; 32]>::try_from(bytes).ok()
    } else {
        parse_hex::<32>(digits)
    };
    secret.ok_or_else(|| {
        Failure::usage("the key file's derivation secret is damaged").hint("restore the file from a backup")
    })
}

/// Makes a new random key and writes its file.
pub(crate) fn create(path: &Path, scheme: Scheme, has_passphrase: bool) -> Result<KeyFile, Failure> {
    let passphrase = has_passphrase.then(|| new_passphrase(path, UNPROTECTED_HINT)).transpose()?;
    let file = KeyFile::seal(&Secrets::generate(scheme)?, passphrase, WORK_FACTOR)?;
    file.write(path)?;
    Ok(file)
}

/// Writes the file of a key in a token: a new key of a scheme, or else an existing one.
pub(crate) fn create_for_token(
    path: &Path,
    uri: &Uri,
    new: Option<Scheme>,
    encrypts_derivation: bool,
) -> Result<KeyFile, Failure> {
    create_external(path, (Protection::Token, uri.to_string()), encrypts_derivation, || {
        let token = open_token(uri)?;
        new.map_or_else(|| token.try_key(), |scheme| token.generate(scheme))
    })
}

/// Writes the file of a key behind a command, once the command has made a valid signature.
pub(crate) fn create_for_command(
    path: &Path,
    public: FullKey,
    command: &SigningCommand,
    encrypts_derivation: bool,
) -> Result<KeyFile, Failure> {
    let line = serde_json::to_string(command).map_err(Failure::usage)?;
    if line.len() as u64 > FILE_BYTES_MAX / 2 {
        return Err(Failure::usage(format!("the command has {} bytes, too many for a key file", line.len()))
            .hint("put it into a script, and name the script"));
    }
    create_external(path, (Protection::Command, line), encrypts_derivation, || {
        let directory = directory_of(path).map_err(|error| format!("key file {}: {error}", path.display()))?;
        KeyStore::Command(command.clone(), directory).sign(public, TRIAL_MESSAGE).map(|_| public)
    })
}

/// Asks for everything first, so that an answer that is missing leaves no new key in a token.
fn create_external(
    path: &Path,
    (protection, secret): (Protection, String),
    encrypts_derivation: bool,
    public_key: impl FnOnce() -> Result<FullKey, String>,
) -> Result<KeyFile, Failure> {
    if path.exists() {
        return Err(Failure::usage(format!("key file {} exists", path.display()))
            .hint("a key file is never overwritten: choose another name"));
    }
    let hint = "enter a passphrase, or omit --encrypt-derivation";
    let passphrase = encrypts_derivation.then(|| new_passphrase(path, hint)).transpose()?;
    let derivation = encrypt(&random::<32>()?, passphrase, WORK_FACTOR)?;
    let public = public_key().map_err(Failure::usage)?;
    let derivation = needs_derivation_line(public, protection).then_some(derivation);
    let file = KeyFile { public, protection, secret, derivation };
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
    load_with_secret(path, unprotected).map(|(key, _)| key)
}

/// The same, with the secret half if it is an Ed25519 key that is kept in its file.
pub(crate) fn load_with_secret(
    path: &Path,
    unprotected: &mut usize,
) -> Result<(SigningKey, Option<SecretKey>), Failure> {
    let file = KeyFile::read(path)?;
    let fault = |reason: &dyn fmt::Display| Failure::usage(format!("key file {}: {reason}", path.display()));
    let external = |store: KeyStore| {
        let derivation = file.derivation.clone().map(|digits| -> Derivation {
            let path = path.to_owned();
            Box::new(move || derivation_secret(&digits, || passphrase(&path)))
        });
        (store.into_key(file.public, derivation), None)
    };
    let opened = match file.protection {
        Protection::None => {
            *unprotected = unprotected.saturating_add(1);
            file.open(None)
        }
        Protection::Passphrase => file.open_with(&passphrase(path)?),
        Protection::Token => {
            let key = file.secret.parse().and_then(|uri| open_token(&uri)?.key()).map_err(|reason| fault(&reason))?;
            if key.public() != file.public {
                return Err(fault(&"the token holds another key under this label"));
            }
            return Ok(external(KeyStore::Token(key)));
        }
        Protection::Command => {
            let command: SigningCommand = serde_json::from_str(&file.secret)
                .map_err(|error| fault(&format!("the command after `secret:` is invalid: {error}")))?;
            let directory = directory_of(path).map_err(|error| fault(&error))?;
            return Ok(external(KeyStore::Command(command, directory)));
        }
    };
    let Secrets { key, derivation } = opened.map_err(|error| fault(&error))?;
    let derivation = derivation.map(|seed| -> Derivation { Box::new(move || Ok(seed)) });
    let secret = (file.public.scheme() == Scheme::Ed25519).then(|| SecretKey::from_seed(&key.to_bytes()));
    Ok((KeyStore::Memory(Box::new(key)).into_key(file.public, derivation), secret))
}

/// The text of an argument that is a public key instead of a file's name.
pub(crate) fn written_out(given: &Path) -> Option<&str> {
    given.to_str().filter(|text| text.split_once(':').is_some_and(|(name, _)| name.parse::<Scheme>().is_ok()))
}

/// A public key that is written out, or that of a key file, for which no passphrase is needed.
pub(crate) fn public_key(given: &Path) -> Result<PublicKey, Failure> {
    match written_out(given) {
        Some(text) => text.parse().map_err(|reason| Failure::usage(format!("key {text:?}: {reason}"))),
        None => KeyFile::read(given).map(|file| file.public.public()),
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

const UNPROTECTED_HINT: &str = "to create a key file without a passphrase (for test networks only), add --unprotected";

fn new_passphrase(path: &Path, if_empty: &str) -> Result<SecretString, Failure> {
    let passphrase = secret_from_file(PASSPHRASE_FILE).unwrap_or_else(|| prompt_twice(path))?;
    if passphrase.expose_secret().is_empty() {
        return Err(Failure::usage("the passphrase is empty; no file was written").hint(if_empty));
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
mod tests;
