//! The genesis file, read and written with the client's test chain.

use crate::genesis_file::*;
use crate::test_chain::TestChain;
use syndic_types::account::{AccountId, AccountNumber};
use syndic_types::codec::List;
use syndic_types::genesis::{Genesis, GenesisAccount};
use syndic_types::numbers::Epoch;

#[test]
fn a_genesis_prints_and_parses_to_itself() {
    let genesis = TestChain::new().genesis;
    let text = to_text(&genesis);
    let read = parse(&text).unwrap();
    assert_eq!(read, genesis);
    assert_eq!(read.chain(), genesis.chain());
    let compact: serde_json::Value = serde_json::from_str(&text).unwrap();
    assert_eq!(parse(&compact.to_string()).unwrap().chain(), genesis.chain());
}

#[test]
fn a_file_that_names_no_epoch_for_a_new_protocol_still_reads() {
    let mut genesis = TestChain::new().genesis;
    genesis.parameters.protocol_from = Epoch::new(7);
    let text = to_text(&genesis);
    assert_eq!(parse(&text).unwrap(), genesis);
    let mut older: serde_json::Value = serde_json::from_str(&text).unwrap();
    let named = older["parameters"].as_object_mut().unwrap().remove("protocol_from");
    assert_eq!(named, Some("7".into()));
    genesis.parameters.protocol_from = Epoch::ZERO;
    assert_eq!(parse(&older.to_string()).unwrap(), genesis);
}

#[test]
fn without_its_accounts_a_genesis_has_the_same_chain() {
    let genesis = TestChain::new().genesis;
    // More accounts than a piece of their encodings has room for.
    let first = genesis.accounts[0].clone();
    let mut accounts = genesis.accounts.to_vec();
    let institution = accounts.last().unwrap().account.institution;
    let numbers = 1_000_000..1_020_000u64;
    accounts.extend(numbers.map(|number| GenesisAccount {
        account: AccountId { institution, number: AccountNumber::from(number) },
        ..first.clone()
    }));
    let genesis = Genesis { accounts: List::try_from(accounts).unwrap(), ..genesis };
    let (founders, chain) = read_founders(to_text(&genesis).as_bytes()).unwrap();
    assert_eq!((chain, founders.accounts.len()), (genesis.chain(), 0));
    assert_eq!(founders.institutions, genesis.institutions);
}

#[test]
fn faults_are_named_with_their_place() {
    let text = to_text(&TestChain::new().genesis);
    let check = |from: &str, to: &str, expected: &str| {
        assert!(text.contains(from), "{from} is not in the file");
        let error = parse(&text.replacen(from, to, 1)).unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
    };
    check("\"stake\":", "\"steak\":", "steak");
    check("\"stake\": \"100\"", "\"stake\": 100", "string of decimal digits");
    check("syndic genesis 1", "syndic genesis 2", "syndic genesis 2");
    check("ed25519:", "rsa:", "institutions.AA.operator.keys");
    check("\"code\": \"AA\"", "\"code\": \"aa\"", "institutions.aa.code");
    check("\"code\": \"AA\"", "\"code\": \"ZZ\"", "ascending");
    check("\"validators_min\": 4", "\"validators_min\": 3", "validators_min is 3");
    check("\"execution_lag_max\": \"64\"", "\"execution_lag_max\": \"513\"", "execution_lag_max is 513");
    check("\"execution_lag_max\": \"64\"", "\"execution_lag_max\": \"513\"", "2 to 512");
    check("\"label\": \"payer\",", "", "label");
    check("{", "[", "genesis file");
}
