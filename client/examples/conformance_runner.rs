//! The Rust client's runner for the tasks of the conformance scenario. `sdk/conformance/README.md` describes its steps.

use serde_json::{Value, json};
use std::error::Error;
use std::str::FromStr;
use std::time::Duration;
use syndic_api_schema::review::{Finding, PlannedPayment, ReviewRequest};
use syndic_api_schema::text::{AccountText, AssetText};
use syndic_client::client::{Client, ClientError, ClientOptions};
use syndic_client::signer::Signer;
use syndic_client::tasks::{
    Call, Capture, Collect, Entry, GrantMandate, Hold, IssueVoucher, MandateName, OpenAccount, Pay, PayOut, PayoutLine,
    PresentVoucher, RedeemVoucher, Release, Request, ReturnPayment, Split, SplitPart, TaskError, TaskResult,
};
use syndic_types::account::AccountId;
use syndic_types::hash::parse_hex;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::SecretKey;

type Fallible<T> = Result<T, Box<dyn Error>>;

/// A JSON object of the setup.
#[derive(Clone, Copy)]
struct Fields<'a>(&'a Value);

impl<'a> Fields<'a> {
    fn object(self, name: &str) -> Fallible<Self> {
        Ok(Self(self.0.get(name).ok_or_else(|| format!("{name} is missing"))?))
    }

    fn optional(self, name: &str) -> Option<&'a str> {
        self.0.get(name)?.as_str()
    }

    fn text(self, name: &str) -> Fallible<&'a str> {
        Ok(self.optional(name).ok_or_else(|| format!("{name} is missing"))?)
    }

    fn maybe<T: FromStr<Err: std::fmt::Display>>(self, name: &str) -> Fallible<Option<T>> {
        Ok(self.optional(name).map(str::parse::<T>).transpose().map_err(|reason| format!("{name}: {reason}"))?)
    }

    fn parsed<T: FromStr<Err: std::fmt::Display>>(self, name: &str) -> Fallible<T> {
        Ok(self.maybe::<T>(name)?.ok_or_else(|| format!("{name} is missing"))?)
    }

    fn number(self, name: &str) -> Option<u64> {
        self.0.get(name)?.as_u64()
    }

    fn flag(self, name: &str) -> Option<bool> {
        self.0.get(name)?.as_bool()
    }

    fn duration(self, name: &str) -> Option<Duration> {
        self.number(name).map(Duration::from_millis)
    }

    fn list(self, name: &str) -> &'a [Value] {
        self.0.get(name).and_then(Value::as_array).map(Vec::as_slice).unwrap_or_default()
    }

    fn accounts(self, name: &str) -> Fallible<Vec<AccountId>> {
        Ok(self.texts(name).into_iter().map(str::parse::<AccountId>).collect::<Result<Vec<_>, _>>()?)
    }

    fn mandate(self) -> Fallible<MandateName<'a>> {
        Ok(MandateName::new(self.parsed("payer")?, self.parsed("creditor")?, self.text("reference")?))
    }

    fn texts(self, name: &str) -> Vec<&'a str> {
        self.list(name).iter().filter_map(Value::as_str).collect()
    }
}

#[tokio::main]
async fn main() -> Fallible<()> {
    let path = std::env::args().nth(1).ok_or("usage: conformance_runner SETUP.json")?;
    let setup: Value = serde_json::from_slice(&std::fs::read(path)?)?;
    for step in Fields(&setup).list("steps").iter().map(Fields) {
        let mut observation = observe(step).await.unwrap_or_else(|error| failure(error.as_ref()));
        if let Some(fields) = observation.as_object_mut() {
            fields.insert("name".to_owned(), step.text("name")?.into());
        }
        println!("{observation}");
    }
    Ok(())
}

fn failure(error: &(dyn Error + 'static)) -> Value {
    if let Some(TaskError::KeyOutsideWindow { code, message, .. }) = error.downcast_ref() {
        return json!({"error": message, "code": code});
    }
    match error.downcast_ref::<ClientError>().and_then(ClientError::problem) {
        Some(problem) => json!({"error": error.to_string(), "status": problem.status, "code": problem.code}),
        None => json!({"error": error.to_string()}),
    }
}

fn read_key(path: &str) -> Fallible<SecretKey> {
    let file = std::fs::read_to_string(path)?;
    let seed = file.lines().find_map(|line| parse_hex::<32>(line.strip_prefix("secret: ")?));
    Ok(SecretKey::from_seed(&seed.ok_or_else(|| format!("{path} is no unprotected key file"))?))
}

fn described(result: &TaskResult) -> Value {
    json!({
        "outcome": result.outcome.to_string(),
        "transaction": result.transaction.map(|id| id.to_string()),
        "code": result.code,
        "message": result.message,
        "details_known": result.details_known,
        "differs": result.differs,
        "findings": codes(&result.findings),
    })
}

fn codes(findings: &[Finding]) -> Vec<&str> {
    findings.iter().map(|finding| finding.code.as_str()).collect()
}

fn listed(entries: &[Entry]) -> Vec<Value> {
    let entry = |entry: &Entry| json!({"transaction": entry.transaction.to_string(), "amount": entry.amount, "balance": entry.balance});
    entries.iter().map(entry).collect()
}

fn connect(settings: Fields<'_>) -> Fallible<Client> {
    let nodes: Vec<String> = settings.texts("nodes").into_iter().map(str::to_owned).collect();
    let mut options = ClientOptions::default();
    if let Some(token) = settings.optional("token") {
        for node in &nodes {
            options = options.token(node, token)?;
        }
    }
    if let Some(path) = settings.optional("ca") {
        options = options.ca(std::fs::read(path)?);
    }
    Ok(Client::with_options(&nodes, options)?)
}

async fn observe(step: Fields<'_>) -> Fallible<Value> {
    let client = connect(step.object("client")?)?;
    let args = step.object("args")?;
    let keys = step.texts("key_files").into_iter().map(read_key).collect::<Fallible<Vec<SecretKey>>>()?;
    let signers: Vec<&dyn Signer> = keys.iter().map(|key| key as &dyn Signer).collect();
    let mut call = match args.optional("idempotency_key") {
        Some(key) => Call::new(key, &signers),
        None => Call::for_order(&signers),
    };
    call.key_date = args.maybe("key_date")?;
    call.timeout = args.duration("timeout").unwrap_or(call.timeout);
    match step.text("task")? {
        "statement" => {
            let since = args.maybe::<u64>("since")?.map(Timestamp::new);
            let until = args.maybe::<u64>("until")?.map(Timestamp::new);
            let found = client.statement(args.parsed("account")?, args.parsed("asset")?, since, until).await?;
            Ok(json!({"opening": found.opening, "closing": found.closing, "entries": listed(&found.entries)}))
        }
        "follow_account" => {
            let mut stream = client.follow_account(args.parsed("account")?, args.optional("after"));
            let mut events = Vec::new();
            for _ in 0..args.number("count").unwrap_or_default() {
                let event = stream.next().await?;
                let transaction = event.transaction.to_string();
                events.push(
                    json!({"cursor": event.cursor, "transaction": transaction, "entries": listed(&event.entries),
                        "actions": event.actions}),
                );
            }
            Ok(json!({ "events": events }))
        }
        "get_mandate" => {
            let Some(found) = client.get_mandate(args.mandate()?).await? else { return Ok(json!({"status": null})) };
            let payees: Vec<String> = found.payees.iter().map(ToString::to_string).collect();
            Ok(json!({"status": found.status, "asset": found.asset.to_string(), "max_amount": found.max_amount,
                "max_per_month": found.max_per_month, "payees": payees,
                "period": found.period.map(|period| period.to_string()), "left": found.left, "arrears": found.arrears}))
        }
        "get_order" => {
            let found = client.get_order(args.parsed("payee")?, args.text("order")?).await?;
            Ok(json!({"status": found.status, "request": found.request.map(|id| id.to_string()), "link": found.link,
                "amount": found.amount, "payer": found.payer.map(|payer| payer.to_string()), "payment": found.payment,
                "held": found.held, "paid": found.paid, "refunded": found.refunded, "refundable": found.refundable}))
        }
        "request_outcome" => {
            let found = client.request_outcome(args.parsed("request")?).await?;
            Ok(json!({"status": found.status, "kind": found.kind, "amount": found.amount, "reference": found.reference,
                "payer": found.payer.map(|payer| payer.to_string()), "payment": found.payment}))
        }
        task @ ("request_payment" | "request_hold" | "request_mandate") => ask(&client, task, args, call).await,
        "cancel_request" => {
            Ok(described(&client.cancel_request(args.parsed("payee")?, args.parsed("request")?, call).await?))
        }
        "revoke_mandate" => Ok(described(&client.revoke_mandate(args.mandate()?, call).await?)),
        "surrender_mandate" => Ok(described(&client.surrender_mandate(args.mandate()?, call).await?)),
        "review" => review(&client, args, &signers).await,
        "locate_payees" => locate_payees(&client, args).await,
        "split" => split(&client, args, call).await,
        "pay_out" => pay_out(&client, args, call).await,
        task => Ok(described(&change(&client, task, args, call).await?)),
    }
}

async fn review(client: &Client, args: Fields<'_>, signers: &[&dyn Signer]) -> Fallible<Value> {
    let mut request = ReviewRequest::default();
    for given in args.list("payments").iter().map(Fields) {
        let payer = AccountText(given.parsed("payer")?);
        let payee = AccountText(given.parsed("payee")?);
        request.payments.push(PlannedPayment::new(payer, payee, AssetText(given.parsed("asset")?)));
    }
    if let Some(account) = args.maybe("close")? {
        request.instructions.push((&Instruction::AccountClose { account }).into());
    }
    request.signers = signers.iter().map(|signer| signer.public().to_string()).collect();
    request.overrides = args.texts("overrides").into_iter().map(str::to_owned).collect();
    let review = client.review(&request).await?.ok_or("the node does not review")?;
    Ok(json!({"findings": codes(&review.findings), "stops": review.findings.iter().any(Finding::stops)}))
}

async fn locate_payees(client: &Client, args: Fields<'_>) -> Fallible<Value> {
    let payees: Vec<String> = args.texts("payees").into_iter().map(str::to_owned).collect();
    let located = client.locate_payees(args.parsed("asset")?, &payees).await?;
    let located = located.ok_or("the node does not locate payees")?;
    let routes: Vec<_> = located.iter().map(|location| location.route).collect();
    let accounts: Vec<_> = located.iter().map(|location| &location.account).collect();
    Ok(json!({"routes": routes, "accounts": accounts}))
}

async fn ask(client: &Client, task: &str, args: Fields<'_>, call: Call<'_>) -> Fallible<Value> {
    let mut request =
        Request::new(args.parsed("payee")?, args.text("reference")?, args.parsed("asset")?, args.text("amount")?);
    (request.note, request.return_url) = (args.optional("note"), args.optional("return_url"));
    request.valid_for = args.duration("valid_for");
    (request.order, request.time_zone) = (args.optional("order"), args.optional("time_zone"));
    request.arrears = args.number("arrears").map(u8::try_from).transpose()?;
    let asked = match task {
        "request_hold" => client.request_hold(request, args.duration("hold_for"), call).await?,
        "request_mandate" => client.request_mandate(request, args.maybe("period")?, call).await?,
        _ => client.request_payment(request, call).await?,
    };
    let mut result = described(&asked.result);
    if let Some(fields) = result.as_object_mut() {
        fields.insert("request".to_owned(), json!(asked.request.map(|id| id.to_string())));
        fields.insert("link".to_owned(), json!(asked.link));
        fields.insert("status".to_owned(), json!(asked.status));
    }
    Ok(result)
}

async fn split(client: &Client, args: Fields<'_>, call: Call<'_>) -> Fallible<Value> {
    let mut parts = Vec::new();
    for given in args.list("parts").iter().map(Fields) {
        parts.push(SplitPart::new(given.parsed("payee")?, given.text("amount")?));
    }
    let mut request = Split::new(args.parsed("payer")?, args.parsed("asset")?, &parts);
    (request.remittance, request.end_to_end_id) = (args.optional("remittance"), args.optional("end_to_end_id"));
    request.to_bank = args.flag("to_bank");
    Ok(described(&client.split(request, call).await?))
}

async fn pay_out(client: &Client, args: Fields<'_>, call: Call<'_>) -> Fallible<Value> {
    let mut lines = Vec::new();
    for given in args.list("lines").iter().map(Fields) {
        let mut line = PayoutLine::new(given.text("id")?, given.parsed("payee")?, given.text("amount")?);
        (line.remittance, line.end_to_end_id) = (given.optional("remittance"), given.optional("end_to_end_id"));
        lines.push(line);
    }
    let mut request = PayOut::new(args.parsed("payer")?, args.parsed("asset")?, &lines);
    request.to_bank = args.flag("to_bank");
    let payout = client.pay_out(request, call).await?;
    let mut results = Vec::new();
    for line in &payout.lines {
        let mut result = described(&line.result);
        if let Some(fields) = result.as_object_mut() {
            fields.insert("id".to_owned(), line.id.as_str().into());
        }
        results.push(result);
    }
    Ok(json!({"outcome": payout.outcome.to_string(), "lines": results}))
}

async fn change(client: &Client, task: &str, args: Fields<'_>, call: Call<'_>) -> Fallible<TaskResult> {
    let account = |name: &str| args.parsed::<AccountId>(name);
    let (remittance, end_to_end_id) = (args.optional("remittance"), args.optional("end_to_end_id"));
    let (reference, valid_for) = (args.optional("reference").unwrap_or_default(), args.duration("valid_for"));
    let result = match task {
        "open_account" => {
            let mut request = OpenAccount::new(account("account")?, args.parsed("public_key")?);
            request.label = args.optional("label");
            client.open_account(request, call).await
        }
        "pay" => {
            let mut request =
                Pay::new(account("payer")?, account("payee")?, args.parsed("asset")?, args.text("amount")?);
            (request.remittance, request.end_to_end_id) = (remittance, end_to_end_id);
            request.payee_name = args.optional("payee_name");
            request.payer_name = args.optional("payer_name");
            request.to_bank = args.flag("to_bank");
            (request.invoice, request.supplier) = (args.optional("invoice"), args.optional("supplier"));
            request.part = args.number("part").map(u16::try_from).transpose()?;
            request.allow_similar = args.flag("allow_similar");
            client.pay(request, call).await
        }
        "hold" => {
            let (payer, payee) = (account("payer")?, account("payee")?);
            let mut request = Hold::new(payer, payee, reference, args.parsed("asset")?, args.text("amount")?);
            (request.valid_for, request.remittance) = (valid_for, remittance);
            client.hold(request, call).await
        }
        "capture" => {
            client
                .capture(Capture::new(account("payer")?, account("payee")?, reference, args.text("amount")?), call)
                .await
        }
        "release" => client.release(Release::new(account("payer")?, account("payee")?, reference), call).await,
        "grant_mandate" => {
            let (payer, creditor) = (account("payer")?, account("creditor")?);
            let mut request =
                GrantMandate::new(payer, creditor, reference, args.parsed("asset")?, args.text("max_amount")?);
            (request.max_per_month, request.purpose) = (args.optional("max_per_month"), args.optional("purpose"));
            request.valid_for = valid_for;
            let payees = args.accounts("payees")?;
            client.grant_mandate(request.payees(&payees), call).await
        }
        "collect" => {
            let (payer, creditor) = (account("payer")?, account("creditor")?);
            let mut request = Collect::new(payer, creditor, reference, args.parsed("asset")?, args.text("amount")?);
            (request.remittance, request.end_to_end_id) = (remittance, end_to_end_id);
            request.payee = args.maybe("payee")?;
            client.collect(request, call).await
        }
        "return_payment" => {
            let mut request = ReturnPayment::new(account("payee")?, args.text("payment")?);
            (request.reason_code, request.reason) = (args.optional("reason_code"), args.optional("reason"));
            request.amount = args.optional("amount");
            client.return_payment(request, call).await
        }
        "issue_voucher" => {
            let merchants = args.accounts("merchants")?;
            let mut request = IssueVoucher::new(
                args.parsed("issuer")?,
                args.parsed("voucher")?,
                args.text("name")?,
                args.parsed("currency")?,
                args.text("value")?,
                account("fund")?,
                &merchants,
                args.number("count").unwrap_or_default(),
            );
            (request.holder, request.min_purchase) = (args.maybe("holder")?, args.optional("min_purchase"));
            request.valid_for = valid_for;
            client.issue_voucher(request, call).await
        }
        "present_voucher" => {
            let mut request = PresentVoucher::new(account("holder")?, args.parsed("voucher")?, args.text("code")?);
            request.valid_for = valid_for;
            client.present_voucher(request, call).await
        }
        "redeem_voucher" => {
            let mut request = RedeemVoucher::new(account("merchant")?, args.text("code")?, args.text("purchase")?);
            request.sale = args.optional("sale");
            client.redeem_voucher(request, call).await
        }
        other => return Err(format!("unknown task {other}").into()),
    };
    Ok(result?)
}
