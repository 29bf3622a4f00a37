use super::*;
use crate::execution::listed;
use crate::state::StateRead;
use crate::testing::{COMBINED, Script, account, asset, check_recorded, option};
use syndic_types::families::directory::{Location, locate};
use syndic_types::instruction::Instruction as Any;

/// `profile YZ`, `gateway YZ` and `adopt YZ` take `numbers 1-9,20-29`, `version 2`, `bic`, `iban`, `url` and `final`.
/// `proxy E` opens a proxy account. D, D1 and D2 have the numbers 4, 104 and 204.
const SCRIPT: Script = Script { protocol: 5, verbs };
const POSITION: &str = "A99999999999999999";
const DERIVED: &str = "D1500000000000000";

fn profile_of(words: &[&str]) -> Profile {
    let list = |name| option(words, name).into_iter().flat_map(|text| text.split(','));
    Profile {
        private_numbers: listed(list("numbers").map(|range| range.parse().unwrap())),
        bic: option(words, "bic").map(|bic| bic.parse().unwrap()),
        ibans: listed(list("iban").map(|pattern| pattern.parse().unwrap())),
        public_url: option(words, "url").map(|url| url.parse().unwrap()),
        ..Profile::new(BooksKind::PrivateLedger, option(words, "version").map_or(1, |text| text.parse().unwrap()))
    }
}

fn verbs(words: &[&str]) -> Option<Any> {
    let instruction = match *words {
        ["profile", code, ..] => {
            Instruction::Publish { institution: code.parse().unwrap(), profile: profile_of(words) }
        }
        ["adopt", code, ..] => {
            let is_final = words.contains(&"final");
            Instruction::Adopt { institution: code.parse().unwrap(), profile: profile_of(words), is_final }
        }
        ["gateway", code, ..] => {
            let Profile { books, line_version, bic, ibans, .. } = profile_of(words);
            let (institution, iban) = (code.parse().unwrap(), ibans.first().cloned());
            Instruction::Announce { institution, currency: asset("CZK"), books, line_version, bic, iban }
        }
        ["proxy", name] => Instruction::OpenProxy { account: account(name), label: Label::default() },
        _ => return (COMBINED.verbs)(words),
    };
    Some(instruction.into())
}

#[test]
fn the_shared_ledger_opens_no_private_number_and_keeps_the_accounts_that_it_has() {
    SCRIPT.play(&format!(
        "by BK,A profile YZ numbers 1-104 => unauthorised | by YZ profile YZ numbers 1-104,300-99999999999999999999
         open D1 => number_is_private | open D2 | open E | open {POSITION} | open {DERIVED} | pay A B 1 CZK
         profile YZ numbers 1-103,105-99999999999999999999 => profile_numbers
         profile YZ numbers 51-99999999999999999999,0-50"
    ));
    Script { protocol: 4, ..SCRIPT }.play("profile YZ => protocol_not_active | proxy E => protocol_not_active");
}

#[test]
fn a_private_ledger_opens_only_private_numbers_and_makes_the_others_proxies() {
    SCRIPT.play(&format!(
        "open {POSITION} | by YZ adopt YZ numbers 1-9 => unauthorised | also {POSITION}
         adopt YZ final => profile_numbers | adopt YZ numbers 1-9 | open D1 => number_is_shared | open {DERIVED}
         proxy D1 => number_is_private | adopt YZ numbers 1-9 final | proxy D => number_is_private | open D
         by YZ proxy D1 => unauthorised | by {POSITION} proxy D1 | pay A D1 5 CZK
         by YZ,D1 pay D1 B 5 CZK => unauthorised | by {POSITION} pay D1 B 5 CZK
         adopt YZ numbers 1-999 | profile YZ numbers 1-999 | open D2 => number_is_shared"
    ));
}

#[test]
fn added_numbers_are_closed_to_proxies_before_they_open_to_customers() {
    let wider = "adopt YZ numbers 1-9,200-299";
    SCRIPT.play(&format!(
        "open {POSITION} | also {POSITION} | adopt YZ numbers 1-9 final | {wider} final => profile_numbers
         {wider} | proxy D2 => number_is_private | open D2 => number_is_shared
         {wider} final | open D2 | proxy D1 | adopt YZ numbers 1-9 final => profile_numbers"
    ));
}

#[test]
fn a_proxy_follows_the_keys_of_its_signer_and_takes_over_no_account() {
    SCRIPT.play(&format!(
        "profile BK numbers 1-9 | by YZ proxy E => unauthorised | by BK proxy E | proxy A => account_exists
         pay A E 9 CZK | by E,YZ pay E A 1 CZK => unauthorised | by BK pay E A 1 CZK
         open {POSITION} | also {POSITION} | adopt YZ numbers 1-9 final | proxy D1 | pay A D1 9 CZK
         permit D1 thief transfer 5CZK | by thief pay D1 B 1 CZK | keys {POSITION} new
         by thief,{POSITION} pay D1 B 1 CZK => unauthorised | by new pay D1 B 1 CZK"
    ));
}

#[test]
fn a_gateway_raises_the_line_version_and_replaces_nothing_of_the_operator() {
    let names = "numbers 50-59 url https://yz.example bic COBADEFF iban DEkk37040044nnnnnnnnnn";
    let world = SCRIPT.play(&format!(
        "clearing 100000 | join A | permit A till interbank 5CZK | profile YZ {names}
         by B,YZ gateway YZ version 2 => unauthorised | by till profile YZ {names} => unauthorised
         by till gateway YZ version 2 bic NWBKGB2L iban DEkk370400441nnnnnnnnn
         gateway YZ version 2 iban DEkk10000001nnnnnnnnnn
         gateway YZ => profile_line_version | profile YZ {names} => profile_line_version
         gateway YZ version 3 => profile_line_version"
    ));
    let expected = format!("version 2 {names},DEkk10000001nnnnnnnnnn");
    let state = State { version: Version, profile: profile_of(&Vec::from_iter(expected.split(' '))), home: None };
    let stored = world.get(&StateKey::Directory(Key(account("A").institution))).unwrap();
    assert_eq!(stored, Some(StateValue::Directory(Box::new(state))));
}

#[test]
fn a_bic_or_an_iban_names_one_bank_and_one_account() {
    SCRIPT.play(
        "alias BK 10000002 | profile YZ iban DEkk10000002nnnnnnnnnn => foreign_bank_code
         profile YZ bic COBADEFF370 iban DEkk37040044nnnnnnnnnn,ZZkk12nnnnnnnnnn
         profile BK bic COBADEFF => foreign_bank_code | profile BK iban DEkk370400449nnnnnnnnn => foreign_bank_code
         profile BK iban ZZkk123nnnnnnnnn => ibans_taken | alias BK 37040044 => foreign_bank_code
         alias A DE89370400440532013000 => alias_taken | profile BK iban PLkk37040044nnnnnnnnnnnnnnnn
         propose YZ assign:37040044:BK; vote BK 1 yes | profile BK iban DEkk37040044nnnnnnnnnn",
    );
}

#[test]
fn malformed_names_and_urls_are_refused() {
    for name in ["bic COBA", "iban DEkk3704nnnnnnnnnnnnnn", "iban DE89", "iban ZZkk1nnn,ZZkk12nn"] {
        SCRIPT.play(&format!("profile YZ {name} => profile_name_malformed"));
    }
    for url in ["http://a.example", "https://a.example@b.example", "https://", "http://127.0.0.1:1.example"] {
        SCRIPT.play(&format!("profile YZ url {url} => profile_url_malformed"));
    }
}

#[test]
fn a_shared_account_is_paid_only_if_the_banks_books_cannot_have_its_id() {
    use Location::{Ambiguous, Books, Shared, Unknown};
    let ranged = Some(profile_of(&["numbers", "1-9"]));
    for (profile, name, expected) in [
        (None, "A", [Ambiguous, Books]),
        (Some(Profile::new(BooksKind::None, 1)), "A", [Shared, Unknown]),
        (Some(Profile::new(BooksKind::Core, 2)), "A", [Ambiguous, Books]),
        (ranged.clone(), "A", [Ambiguous, Books]),
        (ranged.clone(), DERIVED, [Ambiguous, Books]),
        (ranged, "D1", [Shared, Books]),
    ] {
        assert_eq!([true, false].map(|exists| locate(profile.as_ref(), account(name), exists)), expected, "{name}");
    }
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    let program = "profile YZ numbers 1-9 bic COBADEFF | open D | proxy E | pay A E 5 CZK | by BK pay E B 5 CZK";
    check_recorded(SCRIPT, page, &[("bank directory", program)]);
}
