//! Files that people give to the programs: genesis, recoveries, checkpoints, keys, configuration, proofs, files of
//! orders and their layout.

use super::targets::Target;
use crate::network::fixture;
use serde::Serialize;
use syndic_cli::decoders::{self, KeyFiles, OrderFiles};
use syndic_client::api::proof::ProofDocument;
use syndic_client::checkpoint::Checkpoint;
use syndic_client::genesis_file::{self, GenesisFile, GenesisFileError, InstitutionEntry};
use syndic_client::proof_file::{self, ProofFileError};
use syndic_client::recovery_file::RecoveryFile;
use syndic_client::transaction_file::TransactionFile;
use syndic_node::config::Config;
use syndic_node::node_key;
use syndic_types::codec::List;
use syndic_types::genesis::Genesis;
use syndic_types::validator_set::ValidatorSet;

/// An archive of one small file.
fn tar_archive() -> Vec<u8> {
    let padded = |text: &str, length: usize| text.bytes().chain(std::iter::repeat(0)).take(length).collect::<Vec<u8>>();
    // Name, mode, owner, group, size and time; then the checksum, which counts its own field as spaces; then the type.
    let fields = [("backup.json", 100), ("600", 8), ("0", 8), ("0", 8), ("2", 12), ("0", 12)];
    let (start, end) = (fields.map(|(text, length)| padded(text, length)).concat(), padded("0", 356));
    let sum: u32 = start.iter().chain(&[b' '; 8]).chain(&end).copied().map(u32::from).sum();
    [start, padded(&format!("{sum:06o}"), 8), end, padded("{}", 3 * 512)].concat()
}

const JSON_WORDS: &[&str] =
    &["{", "}", "[", "]", "\"", ":", ",", "null", "true", "1e309", "\"0\"", "\\u0000", "\\ud800", "[[[[[[[[[[[["];
const TOML_WORDS: &[&str] = &[
    "=",
    "[",
    "]",
    "[[",
    "\"",
    "'''",
    "\"\"\"",
    "\n",
    "#",
    "{",
    "}",
    "inf",
    "1979-05-27",
    "0x",
    ".",
    "payer",
    "payee",
    "account_column",
    "institution",
    "delimiter = ",
    "quote = ",
    "encoding = ",
    "decimal = ",
    "\\u{0}",
    "[a.b.c]",
];
const ENCODINGS: &[&str] = &[
    "utf-8",
    "utf-8-bom",
    "utf-16",
    "utf-16le",
    "utf-16be",
    "windows-1250",
    "iso-8859-2",
    "gbk",
    "shift_jis",
    "iso-2022-jp",
];
const LAYOUT: &str = "delimiter = \";\"\nquote = '\"'\nencoding = \"utf-8\"\ndecimal = \".\"\n[payer]\ninstitution = \"CB\"\n\
    account_column = \"payer\"\n[payee]\ninstitution_column = \"bank\"\naccount_column = \"payee\"\n[amount]\n\
    column = \"amount\"\nasset = \"CZK\"\n[order]\ncolumn = \"id\"\n[remittance]\ncolumn = \"text\"\n";
const ORDERS: &str =
    "id;payer;bank;payee;amount;text\n1;17;YZ;87144583;2452.00;SIPO\n\"2\";18;AB;1;0.01;\"a;\"\"b\"\"\nc\"\n";
const CSV_WORDS: &[&str] = &[";", "\"", "\"\"", "\n", "\r\n", "0", "-1", "1,5", "YZ", "\u{feff}", "\0", "   ", "=1+1"];
const XML_WORDS: &[&str] = &[
    "<",
    ">",
    "</",
    "/>",
    "&amp;",
    "&#0;",
    "&x;",
    "<![CDATA[",
    "]]>",
    "<!DOCTYPE a>",
    "<!--",
    "-1",
    "9999999999999999999",
    "<Ntry>",
];
const INITIATION: &str = "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.03\"><CstmrCdtTrfInitn><GrpHdr>\
    <MsgId>M</MsgId><NbOfTxs>1</NbOfTxs><CtrlSum>1.5</CtrlSum></GrpHdr><PmtInf><PmtInfId>B</PmtInfId><DbtrAcct><Id>\
    <IBAN>CH93</IBAN></Id></DbtrAcct><CdtTrfTxInf><PmtId><EndToEndId>E</EndToEndId></PmtId><Amt>\
    <InstdAmt Ccy=\"EUR\">1.5</InstdAmt></Amt></CdtTrfTxInf></PmtInf></CstmrCdtTrfInitn></Document>";
const STATEMENT: &str = "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:camt.053.001.08\"><BkToCstmrStmt><Stmt><Ntry>\
    <Amt Ccy=\"EUR\">1.5</Amt><CdtDbtInd>DBIT</CdtDbtInd><BookgDt><Dt>2026-12-01</Dt></BookgDt><NtryDtls><TxDtls><Refs>\
    <EndToEndId>E</EndToEndId></Refs></TxDtls></NtryDtls></Ntry></Stmt></BkToCstmrStmt></Document>";
const JOURNAL: &str = "{\"format\":\"syndic pay-file journal 1\",\"chain\":\"c\",\"run\":\"r\"}\n\
    {\"order\":\"1\",\"payer\":\"CB17-1\",\"row\":\"00\",\"transaction\":\"t\"}\n";
const CONFIG: &str = "institution = \"YZ\"\ngenesis = \"g.json\"\ndata = \"d\"\nnode_key = \"k\"\nlisten = \"0.0.0.0:7000\"\n\
    api = \"127.0.0.1:7100\"\npeers = [\"AB=node.example:7000\", \"CD=[::1]:7\"]\nlog_level = \"info\"\nlog_format = \"json\"\n";

pub(super) fn targets() -> Vec<Target> {
    let genesis = GenesisFile::from(&fixture::genesis());
    let institution = genesis.institutions.first().map(compact).unwrap_or_default();
    let proof = ProofDocument::of(&fixture::proof()).map(|document| compact(&document)).unwrap_or_default();
    let recovery = compact(&RecoveryFile::of(&fixture::recovery()));
    let trusted = fixture::set();
    let checkpoint = Checkpoint::of(&trusted).to_text();
    let order_files = OrderFiles::of(LAYOUT);
    let keys = KeyFiles::of("correct horse");
    let key_files = keys.examples([3; 32]);
    let node_key =
        format!("syndic node key v1 (secret: whoever has it can speak for this node)\n{}\n", "07".repeat(32));
    let chain = trusted.chain();
    let manifest = serde_json::json!({
        "format": syndic_storage::DATA_FORMAT, "chain": chain.to_string(), "height": "7", "block": "00", "state_root": "00", "made": "",
    });
    let known_nodes = format!("{chain} 500\nAB={}\nCD={}\n", fixture::key(1).public(), fixture::key(2).public());
    let wrapped_key =
        format!("syndic node key v1 (wrapped by a PKCS#11 key)\n{} {}\n", fixture::key(1).public(), "07".repeat(60));
    vec![
        Target::of_text("file_wrapped_node_key", &[&wrapped_key], &["\n", " ", "ed25519:"], |text| {
            node_key::parse_wrapped(text).is_some_and(|keys| !keys.is_empty())
        }),
        Target::new("file_backup_archive", vec![tar_archive()], |bytes| {
            let paths = syndic_node::decoders::backup_archive(bytes).unwrap_or_default();
            assert!(paths.iter().all(|path| path.is_relative()), "{paths:?}");
            !paths.is_empty()
        }),
        Target::of_text("file_backup_manifest", &[&compact(&manifest)], JSON_WORDS, move |text| {
            syndic_node::decoders::backup_manifest(text, chain)
        }),
        Target::of_text("file_known_nodes", &[&known_nodes], &["\n", "=", " ", "ed25519:"], move |text| {
            syndic_node::decoders::known_nodes(text, chain) > 0
        }),
        Target { words: JSON_WORDS, ..Target::new("file_genesis", vec![compact(&genesis).into_bytes()], read_genesis) },
        Target::of_text("file_institution", &[&institution], JSON_WORDS, |text| {
            serde_json::from_str::<InstitutionEntry>(text).is_ok()
        }),
        Target::of_text("file_genesis_description", &[&description()], TOML_WORDS, decoders::genesis_description),
        Target::of_text("file_recovery", &[&recovery], JSON_WORDS, read_recovery),
        Target::of_text("file_checkpoint", &[&checkpoint], JSON_WORDS, |text| Checkpoint::read(text).is_ok()),
        Target::of_text("file_proof", &[&proof], JSON_WORDS, move |text| read_proof(text, &trusted)),
        Target::of_text("file_transaction", &[&transaction_file()], JSON_WORDS, |text| {
            TransactionFile::parse(text.as_bytes()).is_ok()
        }),
        Target::of_text("file_node_config", &[CONFIG], TOML_WORDS, |text| {
            Config::parse(std::path::Path::new("/etc/syndic/node.toml"), text).is_ok()
        }),
        Target::of_text("file_node_key", &[&node_key], &["\n", "0", "g"], |text| node_key::parse(text).is_some()),
        Target::of_text(
            "file_key",
            &key_files.iter().map(String::as_str).collect::<Vec<_>>(),
            &["syndic key 1", "\n", "public: ", "protection: none", "protection: passphrase", "secret: ", "ed25519:"],
            move |text| read_key(text, &keys),
        ),
        Target::of_text("file_pay_layout", &[LAYOUT], TOML_WORDS, decoders::layout),
        Target::of_text("file_pay_cells", &[ORDERS, "\"\"\n;\n", "a\n\n\n  \nb"], CSV_WORDS, cells),
        Target::new("file_pay_text", encoded(), text_of_a_file),
        Target::of_text("file_pay_orders", &[ORDERS], CSV_WORDS, move |text| {
            let read = order_files.as_ref().and_then(|files| files.read(text.as_bytes()));
            read.is_some_and(|(orders, _)| orders > 0)
        }),
        Target::of_text("file_pay_layout_and_orders", &[&format!("{LAYOUT}\0{ORDERS}")], TOML_WORDS, |text| {
            let (layout, orders) = text.split_once('\0').unwrap_or((text, ORDERS));
            OrderFiles::of(layout).is_some_and(|files| files.read(orders.as_bytes()).is_some())
        }),
        Target::of_text("file_iso_20022", &[INITIATION, STATEMENT], XML_WORDS, |text| {
            decoders::iso_20022(text.as_bytes())
        }),
        Target::of_text("file_pay_journal", &[JOURNAL], JSON_WORDS, |text| {
            decoders::journal(text, "c", "r").is_some_and(|orders| orders > 0)
        }),
    ]
}

/// A file in JSON without blanks, changes of which would change nothing.
fn compact(file: &impl Serialize) -> String {
    serde_json::to_string(file).unwrap_or_default()
}

fn description() -> String {
    let key = fixture::key(1).public();
    format!(
        "name = \"Test\"\ncreated = 5\n[parameters]\nidle_interval = 1000\n[stakes]\nYZ = 5\n\
         [[institutions]]\ncode = \"YZ\"\nname = \"Bank YZ\"\noperator_keys = [\"{key}\"]\n\
         [[assets]]\nasset = \"CZK\"\nissuer = \"YZ\"\nkind = \"currency\"\ndecimals = 2\nname = \"Koruna\"\n\
         [[accounts]]\naccount = \"YZ-10\"\nkeys = [\"{key}\"]\nholdings = {{ CZK = \"12.50\" }}\n"
    )
}

/// Nodes read a genesis piece by piece and keep no accounts of it, everybody else reads it whole: both find the same
/// chain. What is read is written as a file of that chain, whose id covers everything.
fn read_genesis(bytes: &[u8]) -> bool {
    let whole = std::str::from_utf8(bytes).ok().map(genesis_file::parse);
    match (whole, genesis_file::read_founders(bytes)) {
        (Some(Ok(genesis)), Ok(found)) => {
            let text = genesis_file::to_text(&genesis);
            let expected = (Genesis { accounts: List::new(), ..genesis.clone() }, genesis.chain());
            assert!(found == expected, "a node reads another genesis than others");
            let again = genesis_file::read_founders(text.as_bytes());
            assert!(again.is_ok_and(|again| again == expected), "a genesis is not read as it was written");
            true
        }
        // Nodes check assets and accounts when they make their state.
        (Some(Err(GenesisFileError::Genesis(_))), Ok(_)) | (None | Some(Err(_)), Err(_)) => false,
        (whole, founders) => {
            panic!("read whole: {:?}, read by a node: {:?}", whole.map(|whole| whole.err()), founders.err())
        }
    }
}

/// What is read is written as a file that is read as the same recovery.
fn read_recovery(text: &str) -> bool {
    let Ok(recovery) = RecoveryFile::parse(text) else { return false };
    let again = RecoveryFile::parse(&compact(&RecoveryFile::of(&recovery)));
    assert!(again.is_ok_and(|again| again == recovery), "a recovery is not read as it was written");
    true
}

/// A proof that nobody attested proves nothing; all that has the form of a proof file is accepted here.
fn read_proof(text: &str, trusted: &ValidatorSet) -> bool {
    match proof_file::verify_from(text, trusted) {
        Ok(_) => panic!("a proof that nobody attested was accepted"),
        Err(error) => !matches!(error, ProofFileError::Json(_) | ProofFileError::TooLong { .. }),
    }
}

/// What is read is written as a file that is read as the same key. That takes a while, so no file is opened twice.
fn read_key(text: &str, keys: &KeyFiles) -> bool {
    let Some(again) = keys.read(text) else { return false };
    assert!(again == text || keys.read(&again).as_ref() == Some(&again), "a key file is not read as it was written");
    true
}

/// Cells that are all quoted are read as the same cells.
fn cells(text: &str) -> bool {
    let mut is_any = false;
    for (delimiter, quote) in [(';', Some('"')), (',', Some('\'')), ('\t', None)] {
        let Some(rows) = decoders::cells(text, delimiter, quote) else { continue };
        is_any |= !rows.is_empty();
        let Some(quote) = quote else { continue };
        let doubled = format!("{quote}{quote}");
        let cell = |cell: &String| format!("{quote}{}{quote}", cell.replace(quote, &doubled));
        let row = |cells: &Vec<String>| cells.iter().map(cell).collect::<Vec<_>>().join(&delimiter.to_string());
        let written: String = rows.iter().map(|cells| row(cells) + "\n").collect();
        assert_eq!(decoders::cells(&written, delimiter, Some(quote)), Some(rows), "{written:?}");
    }
    is_any
}

fn encoded() -> Vec<Vec<u8>> {
    let wide = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
    vec![
        ORDERS.as_bytes().to_vec(),
        [&[0xef, 0xbb, 0xbf], ORDERS.as_bytes()].concat(),
        [vec![0xff, 0xfe], wide(ORDERS)].concat(),
        wide("P\u{159}\u{ed}kaz\r\n"),
        b"P\xf8\xedkaz\r\n".to_vec(),
    ]
}

/// Whatever the encoding: a text has single newlines only, and what is good UTF-8 is read as itself.
fn text_of_a_file(bytes: &[u8]) -> bool {
    let read =
        |name: &&str| decoders::text(bytes, name).inspect(|text| assert!(!text.contains('\r'), "{name}: {text:?}"));
    let count = ENCODINGS.iter().filter_map(read).count();
    if let Ok(text) = std::str::from_utf8(bytes)
        && !bytes.starts_with(&[0xef, 0xbb, 0xbf])
    {
        let is_marked = bytes.starts_with(&[0xff, 0xfe]) || bytes.starts_with(&[0xfe, 0xff]);
        let expected = text.replace("\r\n", "\n").replace('\r', "\n");
        assert!(is_marked || decoders::text(bytes, "utf-8") == Some(expected), "UTF-8 is not read as itself");
    }
    count > 0
}

fn transaction_file() -> String {
    let key = syndic_types::signature::SecretKey::from_seed(&[1; 32]);
    let instruction = syndic_types::instruction::Instruction::Unjail { by: "AB".parse().unwrap() };
    let chain = syndic_types::genesis::ChainId(syndic_types::hash::Digest::ZERO);
    let content =
        syndic_client::submission::build(chain, vec![instruction], &[key.public()], [0; 16], Default::default());
    let mut file = TransactionFile::new(content.unwrap(), [("EUR".parse().unwrap(), 2)].into());
    file.sign(&key).unwrap();
    file.to_text()
}
