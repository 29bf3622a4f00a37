use super::*;
use std::os::unix::fs::PermissionsExt;
use syndic_client::signer::sign_message;
use syndic_types::hash::Digest;

const SEED: [u8; 32] = [3; 32];

fn key() -> Secrets {
    SecretKey::from_seed(&SEED).into()
}

fn secret(text: &str) -> SecretString {
    SecretString::from(text.to_owned())
}

#[test]
fn a_protected_key_opens_with_its_passphrase_only() {
    let sealed = KeyFile::seal(&key(), Some(secret("correct horse")), 4).unwrap().to_string();
    assert!(!sealed.contains(&hex::encode(SEED)));
    let file = KeyFile::parse(&sealed).unwrap();
    assert_eq!(file.protection, Protection::Passphrase);
    let open = |text, work| file.open(Some(&identity_of(secret(text), work)));
    assert_eq!(open("correct horse", WORK_FACTOR_MAX).unwrap().key.to_bytes(), SEED);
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
    assert_eq!(KeyFile::parse(&text).unwrap().open(None).unwrap().key.to_bytes(), SEED);
}

#[test]
fn a_damaged_file_is_refused_and_never_shows_its_secret() {
    let text = KeyFile::seal(&key(), None, WORK_FACTOR).unwrap().to_string();
    let check = |changed: String| {
        let result = KeyFile::parse(&changed).and_then(|file| file.open(None));
        let error = result.err().map(|error| error.to_string());
        let error = error.unwrap_or_else(|| panic!("accepted: {changed}"));
        assert!(!error.contains(&hex::encode(SEED)), "{error}");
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
    create(&path, Scheme::Ed25519, false).unwrap();
    assert_eq!(fs::metadata(&path).unwrap().permissions().mode() & 0o777, 0o600);
    assert!(create(&path, Scheme::Ed25519, false).unwrap_err().hint.unwrap().contains("never overwritten"));
    assert_eq!(load(&path, &mut 0).unwrap().public(), KeyFile::read(&path).unwrap().public.public());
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
        let sealed = hex::encode(age::encrypt(&recipient, &SEED).unwrap());
        let old =
            KeyFile { protection: Protection::Passphrase, secret: sealed, ..KeyFile::seal(&key(), None, 4).unwrap() };
        let new = KeyFile::seal(&key(), Some(secret(made)), 4).unwrap();
        for (file, typed) in [&old, &new].into_iter().flat_map(|file| forms.map(|typed| (file, typed))) {
            assert_eq!(file.open_with(&secret(typed)).unwrap().key.to_bytes(), SEED, "{made:?} {typed:?}");
        }
        assert!(new.open_with(&secret("K\u{e4}se 1")).is_ok());
        assert!(matches!(new.open_with(&secret("Kase 1")), Err(KeyFileError::Passphrase)));
    }
}

#[test]
fn a_p256_or_sm2_file_holds_the_full_key_and_a_derivation_secret() {
    for scheme in [Scheme::P256, Scheme::Sm2] {
        let secrets = Secrets::generate(scheme).unwrap();
        let (scalar, derivation) = (hex::encode(secrets.key.to_bytes()), hex::encode(secrets.derivation.unwrap()));
        let plain = KeyFile::seal(&secrets, None, 4).unwrap().to_string();
        assert!(plain.contains(&format!("public: {scheme}:")), "{plain}");
        assert!(plain.ends_with(&format!("secret: {scalar}{derivation}\n")), "{plain}");
        let cut = KeyFile::parse(&plain.replace(&derivation, "")).unwrap();
        assert!(matches!(cut.open(None), Err(KeyFileError::Damaged)));

        let sealed = KeyFile::seal(&secrets, Some(secret("horse")), 4).unwrap().to_string();
        assert!(!sealed.contains(&scalar) && !sealed.contains(&derivation));
        let opened = KeyFile::parse(&sealed).unwrap().open_with(&secret("horse")).unwrap();
        assert_eq!((opened.key.to_bytes(), opened.derivation), (secrets.key.to_bytes(), secrets.derivation));
    }
}

#[test]
fn secrets_are_derived_from_an_ed25519_key_itself_and_otherwise_from_the_derivation_secret() {
    let directory = tempfile::tempdir().unwrap();
    for scheme in Scheme::ALL.iter().copied() {
        let path = directory.path().join(scheme.name());
        let file = create(&path, scheme, false).unwrap();
        let seed = parse_hex::<32>(&file.secret[file.secret.len() - 64..]).unwrap();
        let key = load(&path, &mut 0).unwrap();
        assert_eq!(key.derive(b"text").unwrap(), SecretKey::from_seed(&seed).sign(b"text"));
        assert_eq!(sign_message(&key, |_| Digest::ZERO).unwrap().key(), file.public);
        assert_eq!(public_key(Path::new(&file.public.to_string())).unwrap(), key.public());
    }
}

#[test]
fn a_command_is_tried_before_its_file_is_written_and_verified_at_every_use() {
    let directory = tempfile::tempdir().unwrap();
    let (path, key) = (directory.path().join("a.key"), AnySecretKey::from_bytes(Scheme::Sm2, &SEED).unwrap());
    let answer = |message: &[u8]| {
        fs::write(directory.path().join("answer"), key.sign(message).signature().as_bytes()).unwrap();
    };
    let command = SigningCommand { command: vec!["cat".to_owned(), "answer".to_owned()], timeout_seconds: 60 };
    answer(b"another message");
    let failure = create_for_command(&path, key.full_key(), &command, false).unwrap_err();
    assert!(failure.error.contains("the user id 1234567812345678") && !path.exists(), "{failure:?}");

    answer(TRIAL_MESSAGE);
    let file = create_for_command(&path, key.full_key(), &command, false).unwrap();
    let loaded = load(&path, &mut 0).unwrap();
    assert!(sign_message(&loaded, |_| Digest::ZERO).unwrap_err().to_string().contains("not valid for sm2:"));
    answer(Digest::ZERO.as_bytes());
    sign_message(&loaded, |_| Digest::ZERO).unwrap();

    let text = file.to_string();
    let (without, seed) = text.trim_end().split_once("derivation: ").unwrap();
    assert_eq!(loaded.derive(b"text").unwrap(), SecretKey::from_seed(&parse_hex(seed).unwrap()).sign(b"text"));
    assert!(matches!(KeyFile::parse(without), Err(KeyFileError::Shape { line: 5, .. })));
}

#[test]
fn a_derivation_secret_can_be_encrypted() {
    let sealed = encrypt(&SEED, Some(secret("horse")), 4).unwrap();
    assert_eq!(derivation_secret(&sealed, || Ok(secret("horse"))).unwrap(), SEED);
    assert!(derivation_secret(&sealed, || Ok(secret("wrong"))).unwrap_err().error.contains("wrong passphrase"));
    assert_eq!(derivation_secret(&hex::encode(SEED), || Err(Failure::usage("asked"))).unwrap(), SEED);
    assert!(derivation_secret("0303", || Err(Failure::usage("asked"))).unwrap_err().error.contains("damaged"));
}
