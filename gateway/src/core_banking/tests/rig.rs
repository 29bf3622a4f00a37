//! A PostgreSQL server, and gateways of the bank AB that serve it over HTTPS.

use crate::books::{Books, Closing, Membership, Outcome, Outgoing, Position, Queue};
use crate::core_banking::CoreBanking;
use crate::simulation::Simulation;
use reqwest::Method;
use serde_json::Value;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;
use syndic_client::api::addressing::Banks;
use syndic_client::interbank::{Line, LineKind, Party, Reason, Uetr};
use syndic_iso20022::interbank::{self as iso, Header, Original};
use syndic_types::account::AccountId;
use syndic_types::families::directory::{BooksKind, Directory, Profile};
use syndic_types::families::interbank::Channel;
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::transaction::TransactionId;
use tokio::task::JoinSet;

pub(super) const MARKUP: &str = "R&D <Nm>\"x\"</Nm> ]]> '); DROP TABLE inbox; -- 张三";
const TOKEN: &str = "0123456789abcdef";
const HEADER: Header<'static> = Header { id: "M1", created: "2026-01-05T09:30:00Z" };

pub(super) fn account(bank: &str, number: u64) -> AccountId {
    AccountId { institution: bank.parse().unwrap(), number: number.into() }
}

pub(super) fn uetr(number: u8) -> Uetr {
    Uetr::derive(ChainId(Digest::from_bytes([0; 32])), &[number])
}

pub(super) fn channel(from: &str, to: &str) -> Channel {
    Channel { currency: "EUR".parse().unwrap(), from: from.parse().unwrap(), to: to.parse().unwrap(), lane: 0 }
}

/// Two core banks, of which some have line version 3. CD has these IBAN patterns.
pub(super) fn banks(patterns: &[&str], version_3: &[&str]) -> Banks {
    let ibans = patterns.iter().map(|text| text.parse().unwrap()).collect::<Vec<_>>().try_into().unwrap();
    let core = Profile::new(BooksKind::Core, 2);
    let profiles = [("AB", core.clone()), ("CD", Profile { ibans, ..core })];
    let profiles: Directory = profiles.into_iter().map(|(code, own)| (code.parse().unwrap(), own)).collect();
    Banks { version_3: version_3.iter().map(|code| code.parse().unwrap()).collect(), ..profiles.into() }
}

pub(super) fn closing(from: &str, to: &str, sequence: u8) -> Closing {
    let (transaction, time) = (TransactionId(Digest::from_bytes([sequence; 32])), Timestamp::new(1_800_000_000_000));
    Closing { channel: channel(from, to), sequence: sequence.into(), transaction, time }
}

/// A payment of 7.00 EUR from a customer of CD to an account of AB.
pub(super) fn incoming(number: u8, payee: u64) -> Line {
    let (payer, payee) = (Party::new(account("CD", 2), MARKUP), Party::new(account("AB", payee), "Alice Novak"));
    Line::new(uetr(number), LineKind::Payment, Amount::new(700), payer, payee)
}

/// A payment of 12.50 EUR from a customer of AB to one of CD.
pub(super) fn order(number: u8) -> iso::Transaction {
    let party = |name: &str, account: AccountId| iso::Party {
        name: name.to_owned(),
        account: account.to_string(),
        ..iso::Party::default()
    };
    iso::Transaction {
        end_to_end_id: format!("E{number}"),
        uetr: uetr(number).to_string(),
        amount: "12.50".parse().unwrap(),
        currency: "EUR".to_owned(),
        debtor: party("Alice Novak", account("AB", number.into())),
        creditor: party(MARKUP, account("CD", 2)),
        remittance: MARKUP.to_owned(),
        ..iso::Transaction::default()
    }
}

pub(super) fn pacs_008(order: &iso::Transaction) -> String {
    let mut bytes = Vec::new();
    iso::write_transfer(&mut bytes, &HEADER, order).unwrap();
    String::from_utf8(bytes).unwrap()
}

pub(super) fn pacs_004(original: u8, amount: &str) -> String {
    pacs_004_with_id(original, amount, "")
}

pub(super) fn pacs_004_with_id(original: u8, amount: &str, id: &str) -> String {
    let (id, reason) = (id.to_owned(), "AC04".to_owned());
    let request = iso::Transaction { id, amount: amount.parse().unwrap(), reason, ..order(original) };
    let mut bytes = Vec::new();
    iso::write_return(&mut bytes, &HEADER, &Original::default(), &request).unwrap();
    String::from_utf8(bytes).unwrap()
}

pub(super) fn camt_056(original: u8, id: &str) -> String {
    let [id, reason, explanation] = [id, "FRAD", MARKUP].map(str::to_owned);
    let (recall, mut bytes) = (iso::Transaction { id, reason, explanation, ..order(original) }, Vec::new());
    iso::write_recall(&mut bytes, &HEADER, &Original::default(), &recall).unwrap();
    String::from_utf8(bytes).unwrap()
}

pub(super) fn camt_029(original: u8) -> String {
    let (refusal, mut bytes) = (iso::Transaction { reason: "LEGL".to_owned(), ..order(original) }, Vec::new());
    iso::write_resolution(&mut bytes, &HEADER, &Original::default(), &refusal).unwrap();
    String::from_utf8(bytes).unwrap()
}

pub(super) fn pacs_002(original: u8, status: &str) -> String {
    let (transaction, mut bytes) = (order(original), Vec::new());
    let statuses = [iso::TransactionStatus { transaction: &transaction, status, reasons: Vec::new() }];
    iso::write_statuses(&mut bytes, &HEADER, &Original::default(), &statuses).unwrap();
    String::from_utf8(bytes).unwrap()
}

/// One message with the transactions of several, which are the elements named `tag`.
pub(super) fn joined(tag: &str, messages: impl IntoIterator<Item = String>) -> String {
    let messages: Vec<String> = messages.into_iter().collect();
    let (open, close) = (format!("<{tag}>"), format!("</{tag}>"));
    let span = |text: &str| text.find(&open).unwrap()..text.find(&close).unwrap() + close.len();
    let transactions: String = messages.iter().map(|text| &text[span(text)]).collect();
    let mut message = messages[0].clone();
    message.replace_range(span(&messages[0]), &transactions);
    message.replace("<NbOfTxs>1<", &format!("<NbOfTxs>{}<", messages.len()))
}

/// The status codes and reason codes of a message, in order.
pub(super) fn codes(document: &str) -> String {
    let code =
        |piece: &str| ["TxSts>", "GrpSts>", "Cd>"].iter().find_map(|tag| piece.strip_prefix(tag)).map(str::to_owned);
    document.split('<').filter_map(code).collect::<Vec<_>>().join(" ")
}

pub(super) fn script(name: &str) -> Command {
    Command::new(std::env::current_dir().unwrap().join("../scripts").join(name))
}

pub(super) fn output_of(command: &mut Command) -> String {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

pub(super) struct Database {
    pub(super) directory: tempfile::TempDir,
    port: u16,
    pub(super) url: String,
}

impl Drop for Database {
    fn drop(&mut self) {
        let _ = script("services.sh").arg("postgres-stop").arg(self.directory.path()).output();
    }
}

impl Database {
    pub(super) fn new() -> Self {
        let directory = tempfile::tempdir().unwrap();
        // Under root, PostgreSQL runs as another user.
        std::fs::set_permissions(directory.path(), PermissionsExt::from_mode(0o755)).unwrap();
        let identity = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
        let (certificate, key) = (identity.cert.pem(), identity.signing_key.serialize_pem());
        for (name, text) in [("tls.crt", certificate.as_str()), ("tls.key", key.as_str()), ("token", TOKEN)] {
            std::fs::write(directory.path().join(name), text).unwrap();
        }
        // Above the ephemeral ports, which another test's connection could take before the server binds it.
        static NEXT: std::sync::atomic::AtomicU32 = std::sync::atomic::AtomicU32::new(0);
        let candidate = |_| {
            let step = NEXT.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
            u16::try_from(61_000 + (std::process::id() + step) % 4_500).unwrap()
        };
        let port =
            (0..4_500).map(candidate).find(|port| std::net::TcpListener::bind(("127.0.0.1", *port)).is_ok()).unwrap();
        let mut database = Self { directory, port, url: String::new() };
        database.start();
        database
    }

    pub(super) fn start(&mut self) {
        let mut start = script("services.sh");
        start.arg("postgres-start").arg(self.directory.path()).arg(self.port.to_string());
        output_of(&mut start).trim().clone_into(&mut self.url);
    }

    pub(super) fn kill(&self) {
        output_of(script("services.sh").arg("postgres-kill").arg(self.directory.path()));
    }

    /// A gateway with its tables in a schema, whose engine counts as started. `keys` are more keys of its configuration.
    pub(super) async fn gateway(&self, schema: &str, keys: &str) -> Gateway {
        let gateway = self.unstarted(schema, keys, "CD").await;
        gateway.books.note_start();
        gateway
    }

    /// A gateway that pays one other bank, and whose engine has made no call yet.
    pub(super) async fn unstarted(&self, schema: &str, keys: &str, other_bank: &str) -> Gateway {
        self.of_bank("AB", schema, keys, other_bank).await
    }

    /// Started gateways of AB and CD, which have both published line version 2. Account 2 of CD is open.
    pub(super) async fn pair(&self, name: &str, keys: &str) -> (Gateway, Gateway) {
        let sender = self.gateway(&format!("{name}_ab"), keys).await;
        let receiver = self.of_bank("CD", &format!("{name}_cd"), keys, "AB").await;
        receiver.books.note_start();
        tokio::join!(sender.upgrade(), receiver.upgrade());
        receiver.open(account("CD", 2)).await;
        (sender, receiver)
    }

    /// The same with line version 3. CD has these IBAN patterns.
    pub(super) async fn newest_pair(&self, name: &str, patterns: &[&str]) -> (Gateway, Gateway) {
        let (sender, receiver) = self.pair(name, "").await;
        for gateway in [&sender, &receiver] {
            gateway.books.note_directory(&banks(patterns, &["AB", "CD"])).await.unwrap();
        }
        (sender, receiver)
    }

    async fn of_bank(&self, bank: &str, schema: &str, keys: &str, other_bank: &str) -> Gateway {
        let config = format!(
            "listen = '127.0.0.1:0'\ntoken_file = 'token'\ncertificate = 'tls.crt'\ncertificate_key = 'tls.key'
             suspense_account = '{}'\ndatabase = {{ url = '{}', schema = '{schema}' }}\n{keys}",
            account(bank, 999),
            self.url
        );
        let membership = Membership {
            bank: bank.parse().unwrap(),
            other_banks: [other_bank.parse().unwrap()].into(),
            currencies: [("EUR".parse().unwrap(), 2)].into(),
        };
        let books = CoreBanking::new(&toml::from_str(&config).unwrap(), self.directory.path(), &membership).unwrap();
        // No engine reads these books, so rejections would wait for a bookmark in vain.
        books.note_bookmark(Position(u128::MAX));
        let socket = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let (url, server) = (format!("https://{}/v1/core", socket.local_addr().unwrap()), books.clone());
        let simulation = Simulation::new(1, 1, |_| {});
        let engine = simulation.first_engine();
        let _server = JoinSet::from_iter([async move { server.serve_on(engine, socket).await.unwrap() }]);
        syndic_client::tls::install_provider();
        let root = reqwest::Certificate::from_pem(&std::fs::read(self.directory.path().join("tls.crt")).unwrap());
        let http = reqwest::Client::builder().no_proxy().tls_certs_only([root.unwrap()]).build().unwrap();
        Gateway { books, http, url, simulation, _server }
    }
}

pub(super) struct Gateway {
    pub(super) books: CoreBanking,
    pub(super) http: reqwest::Client,
    pub(super) url: String,
    /// The two banks that payee enquiries travel between.
    pub(super) simulation: Simulation,
    _server: JoinSet<()>,
}

impl Gateway {
    pub(super) async fn request(&self, method: Method, path: &str, body: impl Into<reqwest::Body>) -> (u16, String) {
        let request = self.http.request(method, format!("{}/{path}", self.url)).bearer_auth(TOKEN).body(body);
        let response = request.send().await.unwrap();
        (response.status().as_u16(), response.text().await.unwrap())
    }

    /// The HTTP status and the codes of the answer to a message.
    pub(super) async fn submit(&self, message: impl Into<reqwest::Body>) -> String {
        let (status, document) = self.request(Method::POST, "inbox", message).await;
        format!("{status} {}", codes(&document))
    }

    pub(super) async fn page(&self, query: &str) -> Value {
        let (status, text) = self.request(Method::GET, &format!("outbox?{query}"), "").await;
        assert_eq!(status, 200, "{text}");
        serde_json::from_str(&text).unwrap()
    }

    /// Every message of the outbox.
    pub(super) async fn documents(&self) -> Vec<String> {
        let page = self.page("limit=1000").await;
        page["messages"]
            .as_array()
            .unwrap()
            .iter()
            .map(|entry| entry["document"].as_str().unwrap().to_owned())
            .collect()
    }

    /// The transaction in each message of the outbox.
    pub(super) async fn outbox(&self) -> Vec<(iso::Kind, iso::Transaction)> {
        let only = |document: &String| {
            let mut message = iso::read_whole(document.as_bytes()).unwrap();
            assert_eq!((message.transactions.len(), &message.transactions[0].fault), (1, &None));
            (message.kind, message.transactions.remove(0))
        };
        self.documents().await.iter().map(only).collect()
    }

    /// Everything that was queued for the other bank.
    pub(super) async fn queued(&self) -> Vec<Outgoing> {
        let queue = Queue { channel: self.channel(), lanes: 1 };
        self.books.outgoing(queue, Position(0), None, 1_000).await.unwrap().payments
    }

    /// Books the outcome of the last entry of the queue.
    pub(super) async fn conclude_last(&self, outcome: Outcome) -> Outgoing {
        let last = self.queued().await.pop().unwrap();
        self.books
            .conclude(&Closing { channel: self.channel(), ..closing("AB", "CD", 1) }, &[(last.clone(), outcome)])
            .await
            .unwrap();
        last
    }

    fn channel(&self) -> Channel {
        if self.books.0.translator.membership.bank.as_str() == "AB" { channel("AB", "CD") } else { channel("CD", "AB") }
    }

    pub(super) async fn upgrade(&self) {
        let directory = Directory::from_iter([(self.channel().from, Profile::new(BooksKind::Core, 2))]);
        self.books.note_directory(&directory.into()).await.unwrap();
    }

    pub(super) async fn open(&self, account: AccountId) {
        let accounts = serde_json::json!({ "accounts": [{ "account": account.to_string(), "status": "open" }] });
        assert_eq!(self.request(Method::PUT, "accounts", accounts.to_string()).await.0, 204);
    }

    /// Why an incoming line would be rejected.
    pub(super) async fn check(&self, line: &Line) -> Option<Reason> {
        let own = self.channel();
        self.books.check(Channel { from: own.to, to: own.from, ..own }, std::slice::from_ref(line)).await.unwrap()[0]
    }

    /// Settles the last entry of the queue with another bank's books, and gives their last message.
    pub(super) async fn send_last(&self, receiver: &Self) -> String {
        let line = self.conclude_last(Outcome::Settled).await.line;
        assert_eq!((line.check(self.channel()), receiver.check(&line).await), (Ok(()), None), "{line:?}");
        let sequence = self.queued().await.len().try_into().unwrap();
        let closing = Closing { channel: self.channel(), ..closing("AB", "CD", sequence) };
        // Every gateway of the bank books it.
        for _ in 0..2 {
            receiver.books.credit(&closing, &[(0, line.clone())]).await.unwrap();
        }
        receiver.documents().await.pop().unwrap()
    }

    pub(super) async fn sql(&self, statement: &'static str) {
        self.books.0.for_engine.query(statement, &[]).await.unwrap();
    }
}
