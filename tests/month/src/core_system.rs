//! EF's core banking system, as `docs/integrate/core-banking.md` describes one. It books every message of the outbox, so
//! one that came twice would show.

use crate::books::{Item, Line};
use crate::parties::{Home, Party, cents_of, decimal};
use crate::plan::Payment;
use crate::programs::until;
use crate::report::{Outcome, Report};
use reqwest::Method;
use serde_json::{Value, json};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use syndic_tests::network::http::CLIENT;
use syndic_tests::network::processes::text;
use syndic_tests::network::{ports, time};
use syndic_types::time_text::utc;

pub(crate) const TOKEN: &str = "0123456789abcdef0123";

fn xml(path: &str, content: &str) -> String {
    path.rsplit('/').fold(content.to_owned(), |inner, name| format!("<{name}>{inner}</{name}>"))
}

/// The text of the first element on a path, which may skip levels.
fn field<'a>(message: &'a str, path: &str) -> &'a str {
    let inside = |rest: &'a str, name: &str| {
        let start = rest.find(&format!("<{name}>")).or_else(|| rest.find(&format!("<{name} ")))?;
        Some(rest[start..].split_once('>')?.1)
    };
    path.split('/').try_fold(message, inside).and_then(|rest| rest.split('<').next()).unwrap_or_default()
}

fn uetr_of(payment: &Payment) -> String {
    format!("00000000-0000-4000-8000-{:0>12}", payment.reference.trim_start_matches("INV-"))
}

fn header(id: &str, count: usize) -> String {
    let parts = [xml("MsgId", id), xml("CreDtTm", &utc(time::now())), xml("NbOfTxs", &count.to_string())];
    xml("GrpHdr", &(parts.concat() + &xml("SttlmInf/SttlmMtd", "CLRG")))
}

#[derive(Default)]
struct Records {
    cursor: Option<String>,
    /// By account.
    lines: Vec<(String, Line)>,
    /// Its own payments and returns, by UETR.
    sent: BTreeMap<String, Payment>,
    /// The index in `lines` of each credit, by UETR.
    credits: BTreeMap<String, usize>,
    /// The account and the item, by UETR.
    open: BTreeMap<String, (String, Item)>,
}

impl Records {
    fn post(&mut self, day: u64, payment: &Payment, cents: i64) {
        let line = Line { day, cents, counterparty: payment.payee.to_string(), reference: payment.reference.clone() };
        self.lines.push((payment.payer.to_string(), line));
    }

    fn list(&mut self, uetr: &str, kind: &str, payment: &Payment) {
        self.open.insert(uetr.to_owned(), (payment.payer.to_string(), (kind.to_owned(), payment.cents)));
    }

    fn debit(&mut self, day: u64, uetr: &str, payment: &Payment) {
        if self.sent.insert(uetr.to_owned(), payment.clone()).is_none() {
            self.post(day, payment, -payment.cents);
            self.list(uetr, "pending", payment);
        }
    }

    /// None if the message makes no sense.
    fn book(&mut self, day: u64, name: &str, message: &str) -> Option<()> {
        let (get, original) = (|path| field(message, path).to_owned(), field(message, "OrgnlUETR"));
        match (&name[..8], field(message, "TxSts")) {
            ("pacs.008", _) => {
                let cents = cents_of(&get("IntrBkSttlmAmt"));
                let line = Line { day, cents, counterparty: get("DbtrAcct/Othr/Id"), reference: get("EndToEndId") };
                self.credits.insert(get("UETR"), self.lines.len());
                self.lines.push((get("CdtrAcct/Othr/Id"), line));
            }
            ("pacs.002", "ACSC") => drop(self.open.remove(original)?),
            ("pacs.002", "RJCT") | ("pacs.004", _) => {
                let (payment, part) = (self.sent.get(original)?.clone(), get("RtrdIntrBkSttlmAmt"));
                self.post(day, &payment, if part.is_empty() { payment.cents } else { cents_of(&part) });
                self.list(original, "returned", &payment);
            }
            ("camt.056", _) => {
                let (account, line) = &self.lines[*self.credits.get(original)?];
                self.open.insert(original.to_owned(), (account.clone(), ("recalled".to_owned(), line.cents)));
            }
            _ => return None,
        }
        Some(())
    }
}

pub(crate) struct CoreSystem {
    pub(crate) port: u16,
    report: Rc<Report>,
    records: RefCell<Records>,
    reading: tokio::sync::Mutex<()>,
}

impl CoreSystem {
    pub(crate) fn new(report: Rc<Report>) -> Self {
        Self { port: ports::lease(), report, records: RefCell::default(), reading: tokio::sync::Mutex::default() }
    }

    async fn request(&self, method: Method, route: &str, body: &str) -> Outcome<String> {
        until(async || {
            let kind = if method == Method::PUT { "application/json" } else { "application/xml" };
            let request = CLIENT.request(method.clone(), format!("http://127.0.0.1:{}/v1/core/{route}", self.port));
            let request = request.bearer_auth(TOKEN).header("content-type", kind).body(body.to_owned());
            let response = request.send().await.map_err(|error| error.to_string())?;
            let (status, answer) = (response.status(), response.text().await.map_err(|error| error.to_string())?);
            if status.is_success() { Ok(answer) } else { Err(format!("{route}: {status} {answer}")) }
        })
        .await
    }

    async fn submit(&self, name: &str, content: &str) -> Outcome<String> {
        let document = format!("<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:{name}\">{content}</Document>");
        let answer = self.request(Method::POST, "inbox", &document).await?;
        // A repetition reports the first outcome, which the outbox has too.
        if answer.contains(">RJCT<") && !answer.contains(">AM05<") { Err(answer) } else { Ok(answer) }
    }

    pub(crate) async fn report_accounts(&self) -> Outcome {
        let own = Party::all().into_iter().filter(|party| party.home() == Home::Core);
        let record =
            |party: Party| json!({ "account": party.to_string(), "status": "open", "names": [format!("{party:?}")] });
        let body = json!({ "accounts": own.map(record).collect::<Vec<_>>() });
        self.request(Method::PUT, "accounts", &body.to_string()).await.map(drop)
    }

    pub(crate) async fn pay(&self, payments: &[Payment]) -> Outcome {
        let mut content = header(&payments[0].reference, payments.len());
        for payment in payments {
            self.records.borrow_mut().debit(self.report.day.get(), &uetr_of(payment), payment);
            let ids = xml("PmtId", &(xml("EndToEndId", &payment.reference) + &xml("UETR", &uetr_of(payment))));
            let parties = [("Dbtr", payment.payer), ("Cdtr", payment.payee)].map(|(role, party)| {
                xml(&format!("{role}/Nm"), &format!("{party:?}"))
                    + &xml(&format!("{role}Acct/Id/Othr/Id"), &party.to_string())
            });
            let amount = format!("<IntrBkSttlmAmt Ccy=\"EUR\">{}</IntrBkSttlmAmt>", decimal(payment.cents));
            content += &xml("CdtTrfTxInf", &[ids, amount, parties.concat()].concat());
        }
        self.submit("pacs.008.001.08", &xml("FIToFICstmrCdtTrf", &content)).await.map(drop)
    }

    pub(crate) async fn recall(&self, payment: &Payment) -> Outcome {
        self.records.borrow_mut().list(&uetr_of(payment), "recalled", payment);
        let subject = xml("OrgnlUETR", &uetr_of(payment)) + &xml("CxlRsnInf/Rsn/Cd", "CUST");
        let content = xml("Assgnmt/Id", &payment.reference) + &xml("Undrlyg/TxInf", &subject);
        self.submit("camt.056.001.08", &xml("FIToFIPmtCxlReq", &content)).await.map(drop)
    }

    /// The UETR of a credit whose recall has arrived.
    pub(crate) async fn recalled(&self, payment: &Payment) -> Outcome<String> {
        self.read_outbox().await?;
        let records = self.records.borrow();
        let is_it = |uetr: &&String| {
            records.credits.get(*uetr).is_some_and(|index| records.lines[*index].1.reference == payment.reference)
        };
        records.open.keys().find(is_it).cloned().ok_or_else(|| "no camt.056 has arrived".to_owned())
    }

    pub(crate) async fn give_back(&self, uetr: &str, original: &Payment) -> Outcome {
        let back = Payment { payer: original.payee, payee: original.payer, ..original.clone() };
        self.records.borrow_mut().debit(self.report.day.get(), uetr, &back);
        let amount = format!("<RtrdIntrBkSttlmAmt Ccy=\"EUR\">{}</RtrdIntrBkSttlmAmt>", decimal(back.cents));
        let parts = [xml("RtrId", &back.reference), xml("OrgnlUETR", uetr), amount, xml("RtrRsnInf/Rsn/Cd", "FOCR")];
        let content = header(&back.reference, 1) + &xml("TxInf", &parts.concat());
        self.submit("pacs.004.001.09", &xml("PmtRtr", &content)).await.map(drop)
    }

    pub(crate) async fn read_outbox(&self) -> Outcome {
        let _turn = self.reading.lock().await;
        let after = self.records.borrow().cursor.as_ref().map(|cursor| format!("&after={cursor}")).unwrap_or_default();
        let page = self.request(Method::GET, &format!("outbox?limit=1000{after}"), "").await?;
        let (page, mut records) = (serde_json::from_str::<Value>(&page).unwrap(), self.records.borrow_mut());
        for message in page["messages"].as_array().unwrap() {
            records.cursor = Some(text(message, "cursor"));
            if records.book(self.report.day.get(), &text(message, "message_name"), &text(message, "document")).is_none()
            {
                self.report.fail(crate::report::Check::Work, &format!("the core system did not expect {message}"));
            }
        }
        Ok(())
    }

    pub(crate) fn has_pending(&self) -> bool {
        self.records.borrow().open.values().any(|(_, (kind, _))| kind == "pending")
    }

    pub(crate) fn statement(&self, party: Party) -> Vec<Line> {
        of_account(party, self.records.borrow().lines.iter())
    }

    pub(crate) fn work_list(&self, party: Party) -> Vec<Item> {
        of_account(party, self.records.borrow().open.values())
    }
}

fn of_account<'a, T: Clone + 'a>(party: Party, all: impl Iterator<Item = &'a (String, T)>) -> Vec<T> {
    let id = party.to_string();
    all.filter(|(account, _)| *account == id).map(|(_, own)| own.clone()).collect()
}
