//! What a back office does by mistake: files that a spreadsheet saved again, reused references, and text that is no text.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::network::dev;
use syndic_tests::network::processes::{Network, Said};

const HEADINGS: &str = "id,payer,account,amount,text";
const LAYOUT: &str = "delimiter = \",\"\ndecimal = \".\"\n[payer]\ninstitution = \"AB\"\naccount_column = \"payer\"\n\
                      [payee]\ninstitution = \"CD\"\naccount_column = \"account\"\n[amount]\ncolumn = \"amount\"\n\
                      asset = \"EUR\"\n[order]\ncolumn = \"id\"\n[remittance]\ncolumn = \"text\"\n";

/// AB-1 has 100.00 EUR; CD-2 is paid.
pub(crate) struct Office {
    pub(crate) network: Network,
    holder: String,
    payer: String,
    payee: String,
}

impl Office {
    pub(crate) fn on(network: Network) -> Self {
        let holder = network.new_key("alice.key");
        let (payer, payee) = (network.open("AB", 1, &holder), network.open("CD", 2, &holder));
        let office = Self { network, holder, payer, payee };
        office.by("AB", &["asset", "create", "EUR", "--issuer", "AB", "--name", "Euro"]).done();
        office.by("AB", &["asset", "mint", "EUR", "100", "--to", &office.payer]).done();
        std::fs::write(office.network.path("layout.toml"), LAYOUT).unwrap();
        office
    }

    fn by(&self, key: &str, arguments: &[&str]) -> Said {
        self.network.syndic(&[arguments, &["--key", &self.network.argument(&format!("{key}.key"))]].concat())
    }

    /// Pays a file of its own, which has no journal yet: as from another machine.
    fn pay_file(&self, text: &str, run: &str, options: &[&str]) -> Said {
        let directory = tempfile::tempdir().unwrap();
        let file = directory.path().join("orders.csv");
        std::fs::write(&file, text).unwrap();
        let layout = self.network.argument("layout.toml");
        self.by("alice", &[&["pay-file", file.to_str().unwrap(), "--layout", &layout, "--run", run], options].concat())
    }

    fn pay(&self, rows: &str, run: &str, options: &[&str]) -> Said {
        self.pay_file(&format!("{HEADINGS}\n{rows}"), run, options)
    }

    pub(crate) fn transfer(&self, amount: &str, options: &[&str]) -> Said {
        self.by("alice", &[&["transfer", amount, "EUR", "--from", &self.payer, "--to", &self.payee], options].concat())
    }

    pub(crate) fn received(&self) -> u64 {
        self.network.wait_height(self.network.height());
        self.network.available(&self.network.nodes[0], &self.payee, "EUR")
    }
}

#[track_caller]
pub(crate) fn check(said: &Said, status: i32, parts: &[&str]) {
    let all = format!("{}{}", said.out, said.err);
    assert!(said.status == status && parts.iter().all(|part| all.contains(part)), "{said:?}");
}

#[test]
fn another_spelling_of_a_paid_order_stops_and_equal_rows_only_warn() {
    let office = Office::on(dev::network(&[]));
    let rows = "0001,1,2,1.00,a\nM\u{e4}rz,1,2,2.00,b\n";
    office.pay(rows, "Dec-2026", &[]).done();
    check(&office.pay(rows, "Dec-2026", &[]), 0, &["0 paid, 2 paid before"]);
    check(
        &office.pay("1,1,2,1.00,a\n", "Dec-2026", &[]),
        2,
        &["looks like order \"0001\"", "1.00 EUR", "--allow-similar"],
    );
    check(
        &office.pay(rows, "dec-2026", &["--json"]),
        2,
        &["\"code\":\"similar_order\"", "2 order(s) may already have been paid"],
    );
    check(&office.pay("Ma\u{308}rz,1,2,2.00,b\n", "Dec-2026", &["--dry-run"]), 2, &["looks like order"]);
    check(&office.pay("2.02612E+11,1,2,1.00,c\n", "other", &[]), 2, &["mangled by a spreadsheet"]);
    check(&office.transfer("1", &["--run", "Dec-2026", "--order", "0001 "]), 2, &["looks like order \"0001\""]);
    assert_eq!(office.received(), 300);
    check(&office.pay("1,1,2,1.00,a\n", "Dec-2026", &["--allow-similar"]), 0, &["1 paid"]);
    check(&office.pay(rows, "Jan-2027", &[]), 2, &["of run \"Dec-2026\"", "--only-new"]);
    check(&office.pay(rows, "Jan-2027", &["--only-new"]), 0, &["0 paid, 2 paid before"]);
    check(&office.pay(rows, "Jan-2027", &["--allow-similar"]), 0, &["0 paid, 2 paid before", "decided"]);
    check(&office.pay(rows, "Feb-2027", &["--allow-similar"]), 0, &["2 paid, 0 paid before"]);
    check(&office.pay("A,1,2,1.00,x\nB,1,2,1.00,x\n", "equal", &[]), 0, &["2 paid", "warning: line 3: the same payee"]);
    assert_eq!(office.received(), 900);

    // An invoice that was paid by hand is paid in no other way, but a retry is answered as before.
    let invoice = ["--end-to-end-id", "INV-77"];
    let first = office.transfer("7", &[&invoice[..], &["--json"]].concat()).done().json();
    check(&office.transfer("7", &invoice), 2, &["end-to-end id \"INV-77\"", "--allow-similar"]);
    office.transfer("7", &[&invoice[..], &["--reference", first["reference"].as_str().unwrap()]].concat()).done();
    check(&office.pay("INV-77,1,2,7.00,x\n", "invoices", &[]), 2, &["looks like the payment"]);
    for command in [["hold", "reserve"], ["standing-order", "create"]] {
        let terms = ["INV-77", "7", "EUR", "--from", &office.payer, "--to", &office.payee];
        check(&office.by("alice", &[&command[..], &terms[..]].concat()), 2, &["looks like the payment"]);
    }
    assert_eq!(office.received(), 1600);

    // A restricted key pays a file by single transfers, up to its daily limit.
    let clerk = office.network.new_key("clerk.key");
    let grant = ["restricted-key", "grant", &office.payer, &clerk, "--allow", "transfer", "--daily-limit", "4 EUR"];
    office.by("alice", &grant).done();
    let (file, layout) = (office.network.argument("clerk.csv"), office.network.argument("layout.toml"));
    let rows = [1, 2, 3, 4, 5].map(|id| format!("{id},1,2,1.00,fee {id}\n")).concat();
    std::fs::write(&file, format!("{HEADINGS}\n{rows}")).unwrap();
    let said = office.by("clerk", &["pay-file", &file, "--layout", &layout, "--run", "fees"]);
    check(&said, 1, &["may pay 4.00 EUR more today", "4 paid, 0 paid before, 1 refused"]);
}

#[test]
fn a_dry_run_predicts_the_real_one() {
    let office = Office::on(dev::network(&[]));
    let [frozen, closed] = [3, 4].map(|number| office.network.open("CD", number, &office.holder));
    office.by("CD", &["account", "freeze", &frozen, "--grade", "hold-all"]).done();
    office.by("CD", &["account", "close", &closed]).done();
    let rows = "1,1,2,60.00,a\n2,1,2,60.00,b\n3,1,2,30.00,c\n4,1,3,1.00,d\n5,1,4,1.00,e\n";
    let predicted = ["2 would be paid, 3 would be refused", "needs 50.00 EUR more", "is frozen", "is closed"];
    check(&office.pay(rows, "r", &["--dry-run"]), 1, &predicted);
    check(
        &office.pay(rows, "r", &[]),
        1,
        &["warning: insufficient funds", "require 152.00 EUR", "2 paid, 0 paid before, 3 refused"],
    );
    office.by("AB", &["account", "freeze", &office.payer]).done();
    check(&office.pay("6,1,2,1.00,f\n", "r", &["--dry-run"]), 1, &[&format!("the payer {} is frozen", office.payer)]);
}

#[test]
fn no_hint_leads_to_a_wrong_payment_and_text_stays_text() {
    let office = Office::on(dev::network(&[]));
    let typo = office.pay("1,1,20,1.00,a\n", "r", &[]);
    check(&typo, 2, &["check the number"]);
    assert!(!typo.err.contains("--open-accounts"), "{typo:?}");
    check(
        &office.pay("1,1,20,1.00,a\n", "r", &["--open-accounts", "--dry-run"]),
        2,
        &["no operator key was given to open it"],
    );
    let operator = format!("--operator-key=CD={}", office.network.argument("CD.key"));
    check(
        &office.pay("1,1,20,1.00,a\n", "r", &["--open-accounts", "--dry-run", &operator]),
        0,
        &["would be opened first: CD"],
    );
    check(&office.pay("1,1,6222021234567890000,1.00,a\n", "r", &["--open-accounts"]), 2, &["rounded its number"]);
    let mistyped = office.network.syndic(&["balance", "CD11-6010"]);
    let right =
        syndic_types::account::AccountId { institution: "CD".parse().unwrap(), number: 6010.into() }.to_string();
    assert!(mistyped.status == 2 && !mistyped.err.contains(&format!(" {}", &right[2..4])), "{mistyped:?}");
    check(
        &office.pay("1,1,2,1.00,\"Rent\n2,1,2,2.00,Fee\n3,1,2,3.00,Monitor 24\"\n", "r", &[]),
        2,
        &["joins lines 2 to 4"],
    );
    check(&office.pay("", "r", &[]), 0, &["has a header row but no orders"]);
    assert_eq!(office.received(), 0);

    let (bad, result) = (office.network.argument("bad.csv"), office.network.argument("result.csv"));
    let text = format!("{HEADINGS},\u{1b}[31m\n=1+1,1,2,1.00,pay \u{202e}001,\n@A,1,2,x,=HYPERLINK(1),\n");
    let said = office.pay_file(&text, "r", &["--skip-bad", &bad, "--result", &result]);
    let history = office.network.syndic(&["history", &office.payee]).done();
    assert!(!format!("{}{}", said.err, history.out).contains(['\u{1b}', '\u{202e}']), "{said:?} {history:?}");
    let [bad, result] = [bad, result].map(|file| std::fs::read_to_string(file).unwrap());
    assert!(result.contains("\n'=1+1,") && bad.contains(",'@A,1,2,x,'=HYPERLINK(1),"), "{result}{bad}");
    office.pay_file(&bad.replace(",x,", ",2.00,"), "r", &[]).done();
    check(&office.network.syndic(&["history", &office.payee]), 0, &["order @A of run r"]);

    let paid = office.transfer("5", &["--refundable-days", "1", "--json"]).done().json();
    let refund = ["refund", paid["transaction"].as_str().unwrap(), "1"];
    office.by("alice", &refund).done();
    let again = office.by("alice", &refund);
    assert!(again.status == 2 && again.err.contains("was used before") && !again.err.contains("number 2"), "{again:?}");
}

#[test]
fn each_answer_applies_to_its_row_and_is_remembered_on_every_protocol_that_can() {
    for protocol in ["3", "4", "5"] {
        let office = Office::on(dev::network(&["--protocol", protocol]));
        office.pay("a,1,2,1.00,\nb,1,2,2.00,\nc,1,2,3.00,\n", "Monday", &[]).done();
        let (rows, result) = ("x,1,2,1.00,\ny,1,2,2.00,\n", office.network.argument("out"));
        // Equal amounts alone are a guess, which no option for the whole file calls paid.
        check(&office.pay(rows, "Tuesday", &["--result", &result, "--only-new"]), 2, &["--decisions"]);
        let file = format!("{result}.Tuesday.questions.csv");
        let questions = std::fs::read_to_string(&file).unwrap();
        let answer = |first: &str, second: &str| {
            std::fs::write(
                &file,
                questions.replace("\n,2,", &format!("\n{first},2,")).replace("\n,3,", &format!("\n{second},3,")),
            )
            .unwrap();
            office.pay(rows, "Tuesday", &["--decisions", &file])
        };
        check(&answer("same", "yes"), 2, &["line 3", "not \"yes\""]);
        check(&answer("same", ""), 2, &["1 order(s)"]);
        check(&answer("Same", "pay"), 0, &["1 paid, 1 paid before"]);
        dev::advance(&office.network, "300d");
        check(&office.pay(rows, "Tuesday", &[]), 0, &["0 paid, 2 paid before"]);
        check(&office.transfer("1", &["--run", "Tuesday", "--order", "x"]), 2, &["decided to be order \"a\""]);
        assert_eq!(office.received(), 800, "protocol {protocol}");
    }
}

#[test]
fn a_file_of_several_requests_is_compared_as_a_whole() {
    let office = Office::on(dev::network(&[]));
    let rows = |ids: std::ops::Range<u32>| ids.map(|id| format!("r{id},1,2,0.01,\n")).collect::<Vec<_>>().concat();
    office.pay(&rows(0..10), "r", &[]).done();
    check(&office.pay(&rows(0..5_010), "r", &["--dry-run"]), 0, &["10 paid before, 5000 would be paid"]);
    // Each request finds the ten payments, which cannot settle twenty rows.
    check(&office.pay(&rows(10..5_020), "r", &["--dry-run", "--only-new"]), 2, &["10 paid before", "10 order(s)"]);
}

#[test]
fn a_refused_row_that_was_paid_by_hand_is_a_question_weeks_later() {
    let office = Office::on(dev::network(&[]));
    check(&office.pay("7,1,2,150.00,Salary\n", "May", &[]), 1, &["1 refused"]);
    let single = ["--end-to-end-id", "K1", "--run", "bills", "--order", "1"];
    check(&office.transfer("120", &single), 2, &["insufficient funds"]);
    office.by("AB", &["asset", "mint", "EUR", "400", "--to", &office.payer]).done();
    office.transfer("150", &[]).done();
    office.transfer("120", &single[..2]).done();
    dev::advance(&office.network, "20d");
    check(&office.transfer("120", &single), 2, &["looks like the payment"]);
    check(&office.pay("7,1,2,150.00,Salary\n", "May", &[]), 2, &["looks like a payment"]);
}
