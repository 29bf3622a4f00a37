//! How people carry out the plan's deeds, as the guides tell them to.

use crate::parties::{GH, Home, Party, Role, decimal};
use crate::plan::{Deed, Mishap, Payment, Use};
use crate::programs::until;
use crate::report::Outcome;
use crate::world::{UNKNOWN, World, get_json, list, unexpected};
use futures::future::join_all;
use syndic_tests::network::processes::{Said, text};

pub(crate) const LAYOUT: &str = r#"
payer = { account_column = "payer" }
payee = { account_column = "payee" }
amount = { column = "amount", asset_column = "currency" }
order = { column = "id" }
end_to_end_id = { column = "reference" }
"#;

pub(crate) const INVOICE_LAYOUT: &str = r#"
version = 2
payer = { account_column = "payer" }
payee = { account_column = "payee" }
amount = { column = "amount", asset_column = "currency" }
order = { column = "id" }
pays = { kind = "invoices", invoice = { column = "invoice" } }
"#;

pub(crate) const WAGES_LAYOUT: &str = r#"
version = 3
payer = { account_column = "payer" }
payee = { account_column = "payee" }
amount = { column = "amount", asset_column = "currency" }
end_to_end_id = { column = "reference" }
pays = { kind = "periods", source = "wages", employee = { column = "staff" } }
"#;

/// How many days before today a key can be dated.
const KEY_WINDOW: u64 = 7;
/// The exit status for a key with an earlier date.
const OUTSIDE_WINDOW: i32 = 6;

/// Only sealed payees need it, and it outlasts every change of keys.
const SECRET: &str = "--identity-secret the-secret-of-the-month";

pub(crate) async fn perform_all(world: &World, deeds: &[Deed]) {
    join_all(deeds.iter().map(async |deed| {
        let outcome = Actor { world, deed, payment: &deed.payments[0] }.perform().await;
        world
            .report
            .step(deed.kind, outcome.map_err(|error| format!("{:?}, {:?}: {error}", deed.payments[0], deed.mishap)));
    }))
    .await;
}

struct Actor<'a> {
    world: &'a World,
    deed: &'a Deed,
    /// The deed's first.
    payment: &'a Payment,
}

impl Actor<'_> {
    async fn perform(&self) -> Outcome {
        let Payment { payer, payee, cents, ref reference } = *self.payment;
        let (world, amount, day) = (self.world, decimal(cents), self.world.report.day.get());
        let run = if self.deed.kind == Use::Resent { "reminders" } else { "bills" };
        let order = format!("--run {run} --order {reference} --end-to-end-id {reference}");
        let transfer = format!("transfer {amount} EUR --from {payer} --to {payee} {order}");
        let mandate = format!("CLUB --payer {payer} --creditor {payee}");
        let once = format!("--idempotency-key {payer}/{reference}");
        match self.deed.kind {
            Use::Wages | Use::Invoice | Use::Mistyped if payer.home() == Home::Core => {
                self.with_mishap(async || world.core.pay(&self.deed.payments).await).await
            }
            Use::Wages => self.sign(payer, &self.export()).await,
            Use::ScheduledWages => self.schedule_wages(2).await,
            Use::UnapprovedWages => self.schedule_wages(1).await,
            Use::WagesWithNewOfficer => self.replace_officer().await,
            Use::Invoice | Use::Resent => self.sign(payer, &transfer).await,
            Use::DeclaredInvoice | Use::BlindedInvoice => {
                let invoice = format!("--invoice {reference} --end-to-end-id {reference} {SECRET}");
                let command =
                    format!("transfer {amount} EUR --from {payer} --to {payee} {invoice} {} --json", payer.keys());
                let said = self.attempt(payer, &command).await?;
                // A repeat is refused. The evening's balances show whether it was one.
                if said.status == 0 || said.out.contains("identity_paid") {
                    Ok(())
                } else {
                    Err(unexpected(&command, &said))
                }
            }
            Use::ExportedInvoice | Use::ExportedBlindedInvoice => {
                let rows =
                    format!("id,payer,payee,amount,currency,invoice\n{day},{payer},{payee},{amount},EUR,{reference}\n");
                world.programs.write(&format!("{reference}.csv"), &rows);
                self.sign(
                    payer,
                    &format!("pay-file {reference}.csv --layout invoices.toml --run export-{reference} {SECRET}"),
                )
                .await
            }
            Use::DatedInvoice | Use::DatedInvoiceAgain => {
                let key = format!("{once} --key-date {} {}", world.date(self.deed.day), payer.keys());
                let command =
                    format!("transfer {amount} EUR --from {payer} --to {payee} --end-to-end-id {reference} {key}");
                let said = self.attempt(payer, &command).await?;
                let status = if day > self.deed.day + KEY_WINDOW { OUTSIDE_WINDOW } else { 0 };
                if said.status == status { Ok(()) } else { Err(unexpected(&command, &said)) }
            }
            Use::DeclaredWages => self.sign(payer, &self.export_wages(&world.date(self.deed.day))).await,
            Use::WagesUnderAnotherPeriod => {
                self.questions(&self.export_wages(&world.date(self.deed.day)[..7])).await.map(drop)
            }
            Use::AdditionalWages => {
                let command = self.export_wages(&world.date(self.deed.day));
                let questions = self.questions(&command).await?;
                world.programs.write(&format!("{reference}.answers.csv"), &questions.replacen('\n', "\npay", 1));
                self.sign(payer, &format!("{command} --decisions {reference}.answers.csv")).await
            }
            Use::Mistyped => {
                let said = self.attempt(payer, &format!("{transfer} {}", payer.keys())).await?;
                if said.status == 1 && said.err.contains("AC01") { Ok(()) } else { Err(unexpected(&transfer, &said)) }
            }
            Use::Unanswered => {
                let line = world.line(payer, &format!("{transfer} {} --timeout 1 --json", payer.keys()));
                until(async || {
                    let said = world.programs.run(&line).await;
                    let is_pending = said.status == UNKNOWN && said.out.contains("\"outbound\"");
                    if is_pending { Ok(()) } else { Err(unexpected(&line, &said)) }
                })
                .await
            }
            Use::Sale => {
                self.sign(payer, &format!("request pay {} --by {payer} {once}", self.request("").await?)).await
            }
            Use::SaleWithPoints => {
                self.sign(payer, &format!("request pay {} --by {payer} {once}", self.request("").await?)).await?;
                self.award_points().await
            }
            Use::Auction => self.auction().await,
            Use::VoucherAndMoney => {
                let link = self.request("--accept-vouchers").await?;
                self.sign(payer, &format!("request pay {link} --by {payer} --voucher COFFEE {once}")).await
            }
            Use::Refund => {
                let (sale, part) = (self.find(payee).await?, decimal(self.payment.refund_cents()));
                self.sign(payee, &format!("return {sale} {part} --code MD06")).await
            }
            Use::OrderRefund => {
                let (link, part) =
                    (world.programs.read(&format!("{reference}.link")), decimal(self.payment.refund_cents()));
                self.sign(payee, &format!("request refund {link} {part} --name {reference}")).await
            }
            Use::Voucher => {
                let sale = format!("--from {payer} --by {payee} --spend {amount} --sale {reference}");
                self.sign(payee, &format!("voucher redeem COFFEE {sale} {once} {}", payer.keys())).await
            }
            Use::Mandate => {
                self.sign(payer, &format!("mandate grant {mandate} --asset EUR --max-each 200 {once}")).await
            }
            Use::Collection => {
                self.sign(payee, &format!("mandate collect {mandate} {amount} --asset EUR {order}")).await
            }
            Use::Dispute => {
                self.sign(payer, &format!("mandate refund {mandate} {} {once}", self.find(payer).await?)).await?;
                if self.payment.is_local() { Ok(()) } else { self.await_recall().await.map(drop) }
            }
            Use::Rent => {
                let terms = format!("--from {payer} --to {payee} --every week --first {}", world.date(day + 1));
                self.sign(payer, &format!("standing-order create {reference} {amount} EUR {terms} {once}")).await
            }
            Use::RecallGranted | Use::RecallIgnored => self.recall().await,
            Use::Obligation => {
                self.sign(
                    payer,
                    &format!("settlement owe {amount} EUR --from {} --to {} {once}", payer.bank, payee.bank),
                )
                .await
            }
            Use::Fees => {
                self.sign(payee, &format!("billing {} --bank {} --collect", world.date(day - 1), payee.bank)).await
            }
        }
    }

    async fn with_mishap<T>(&self, action: impl AsyncFn() -> Outcome<T>) -> Outcome<T> {
        let has_happened = match self.deed.mishap {
            Some(Mishap::Killed) => tokio::time::timeout(self.deed.lifetime, action()).await.is_err(),
            Some(Mishap::AnswerLost) => action().await.map(|_| true)?,
            _ => true,
        };
        if let Some(mishap) = self.deed.mishap.filter(|_| has_happened) {
            self.world.report.step(mishap, Ok(()));
        }
        action().await
    }

    async fn attempt(&self, party: Party, command: &str) -> Outcome<Said> {
        let line = self.world.line(party, command);
        self.with_mishap(async || self.world.conclude(&line).await).await
    }

    async fn sign(&self, party: Party, command: &str) -> Outcome {
        let said = self.attempt(party, &format!("{command} {}", party.keys())).await?;
        // The ledger refuses the repetition of an order. The evening's balances show whether it was one.
        let is_repeat = said.err.lines().any(|line| line.starts_with("error:") && line.contains("already"));
        if said.status == 0 || is_repeat { Ok(()) } else { Err(unexpected(command, &said)) }
    }

    /// The payment's id, from a party's statement.
    async fn find(&self, party: Party) -> Outcome<String> {
        let entries = list(&self.world.statement(party).await?, "entries");
        let entry = entries.iter().find(|entry| entry["end_to_end_id"] == self.payment.reference);
        entry.map(|entry| text(entry, "payment")).ok_or_else(|| format!("it is not on the statement of {party:?}"))
    }

    /// The link that the shop's till shows.
    async fn request(&self, options: &str) -> Outcome<String> {
        let Payment { payee, cents, ref reference, .. } = *self.payment;
        let (amount, pages) = (decimal(cents), self.world.public_url(payee));
        let command = format!(
            "request create EUR {amount} --to {payee} --invoice {reference} --pages {pages} {options} {}",
            payee.keys()
        );
        let said = self.world.succeed(&self.world.line(payee, &command)).await?;
        let link = said.err.split_whitespace().find(|word| word.starts_with("http") && word.contains('#'));
        let link = link.ok_or_else(|| unexpected(&command, &said))?;
        self.world.programs.write(&format!("{reference}.link"), link);
        Ok(link.to_owned())
    }

    /// Transfers what the node says is due for this sale, as a till does.
    async fn award_points(&self) -> Outcome {
        let Payment { payer: customer, payee: shop, ref reference, .. } = *self.payment;
        let url = format!("{}/v1/shop-points?account={shop}&customer={customer}", self.world.public_url(shop));
        let award = until(async || {
            let awards = list(&get_json(&url).await?, "awards");
            let own = awards.iter().find(|award| award["sale"] == *reference);
            own.cloned().ok_or_else(|| format!("no points are due for the sale: {awards:?}"))
        });
        let award = award.await?;
        let (due, order) = (text(&award, "due"), text(&award, "order"));
        self.sign(shop, &format!("transfer {due} STARS --from {shop} --to {customer} --run points --order {order}"))
            .await
    }

    async fn auction(&self) -> Outcome {
        let Payment { payer: winner, payee: seller, cents, ref reference } = *self.payment;
        let terms = format!("--from {seller} --lot '1 COFFEE' --least '1 EUR' --step 1 --for 12h --note {reference}");
        self.sign(seller, &format!("auction create {terms} --idempotency-key {seller}/{reference}")).await?;
        let id = until(async || {
            let auctions = list(&self.world.ask(winner, "auction list").await?, "auctions");
            let own = auctions.iter().find(|auction| auction["note"] == *reference);
            own.map(|auction| text(auction, "auction")).ok_or_else(|| format!("it is not listed: {auctions:?}"))
        });
        let id = id.await?;
        for (bidder, cents) in [(Role::Alice.at(GH), cents / 2), (winner, cents)] {
            let bid =
                format!("auction bid {id} {} --by {bidder} --idempotency-key {bidder}/{reference}", decimal(cents));
            self.sign(bidder, &bid).await?;
        }
        Ok(())
    }

    /// Writes the payroll, and returns the command that pays it.
    fn export(&self) -> String {
        let run = format!("wages-{}", self.payment.reference);
        let rows = self.deed.payments.iter().map(|Payment { payer, payee, cents, reference }| {
            format!("{reference},{payer},{payee},{},EUR,{reference}\n", decimal(*cents))
        });
        let rows = rows.collect::<Vec<_>>().concat();
        self.world.programs.write(&format!("{run}.csv"), &format!("id,payer,payee,amount,currency,reference\n{rows}"));
        format!("pay-file {run}.csv --layout layout.toml --run {run}")
    }

    /// The same for a payroll with staff numbers.
    fn export_wages(&self, period: &str) -> String {
        let file = format!("{}-{period}.csv", self.payment.reference);
        let rows = self.deed.payments.iter().map(|Payment { payer, payee, cents, reference }| {
            format!("{}{},{payer},{payee},{},EUR,{reference}\n", payee.bank, payee.role as u64, decimal(*cents))
        });
        self.world
            .programs
            .write(&file, &format!("staff,payer,payee,amount,currency,reference\n{}", String::from_iter(rows)));
        format!("pay-file {file} --layout wages.toml --period {period} {SECRET}")
    }

    /// Expects a file to stop with a question about each row, and returns the file of questions.
    async fn questions(&self, command: &str) -> Outcome<String> {
        let payer = self.payment.payer;
        let said = self.world.conclude(&self.world.line(payer, &format!("{command} {} --json", payer.keys()))).await?;
        let path = said.out.split([' ', '"', '`']).find(|word| word.contains(".questions.csv"));
        let questions = path.map(|path| self.world.programs.read(path.trim_end_matches([',', ';', ':', '.'])));
        questions
            .filter(|own| own.lines().count() == 1 + self.deed.payments.len())
            .ok_or_else(|| unexpected(command, &said))
    }

    async fn schedule_wages(&self, officers: usize) -> Outcome {
        let (world, firm, payments) = (self.world, self.payment.payer, &self.deed.payments);
        let payday = world.date(world.report.day.get() + 1);
        let command =
            format!("{} --date {payday} --schedule --for-approval --key {firm}-clerk.key --json", self.export());
        let said = self.attempt(firm, &command).await?;
        if said.status != 0 {
            return Err(unexpected(&command, &said));
        }
        let request = text(&said.json()["stored_files"][0], "approval_reference");
        let (count, total) = (payments.len(), decimal(payments.iter().map(|payment| payment.cents).sum()));
        for officer in &["", "-second"][..officers] {
            let control = format!("--count {count} --total '{total} EUR'");
            world
                .run(firm, &format!("approval approve {firm} {request} {control} --key {firm}{officer}.key --yes"))
                .await?;
        }
        Ok(())
    }

    async fn replace_officer(&self) -> Outcome {
        let (world, Payment { payer: firm, payee, .. }) = (self.world, self.payment.clone());
        self.schedule_wages(2).await?;
        let (stays, joins) =
            (world.programs.public_key(&format!("{firm}.key")), world.programs.new_key(&format!("{firm}-second.key")));
        let former = format!("--key {firm}.key --key {firm}-second.key.old --timeout 300");
        world
            .run(firm, &format!("account set-keys {firm} --holder {stays} --holder {joins} --threshold 2 {former}"))
            .await?;
        world.locked_out(firm, &format!("transfer 1 EUR --from {firm} --to {payee} {former}")).await?;
        if !world.exceptions(firm, &firm.to_string()).await?.iter().any(|item| item["kind"] == "file-void") {
            return Err("the void payroll is not among the exceptions".to_owned());
        }
        world.grant_clerk(firm).await?;
        self.schedule_wages(2).await
    }

    async fn recall(&self) -> Outcome {
        let (core, Payment { payer, payee, reference, .. }) = (&self.world.core, self.payment.clone());
        if payer.home() == Home::Core {
            self.with_mishap(async || core.recall(self.payment).await).await?;
        } else {
            let id = self.find(payer).await?;
            self.sign(payer, &format!("recall {id} --code CUST --idempotency-key {payer}/{reference}")).await?;
        }
        let id = self.await_recall().await?;
        match (self.deed.kind, payee.home()) {
            (Use::RecallIgnored, _) => Ok(()),
            (_, Home::Core) => self.with_mishap(async || core.give_back(&id, self.payment).await).await,
            _ => self.sign(payee, &format!("return {id} --code FOCR")).await,
        }
    }

    /// Waits until the payee's work list has the recall, and returns the payee's id of the payment.
    async fn await_recall(&self) -> Outcome<String> {
        let payee = self.payment.payee;
        if payee.home() == Home::Core {
            return until(async || self.world.core.recalled(self.payment).await).await;
        }
        let id = self.find(payee).await?;
        until(async || {
            let items = self.world.exceptions(payee, &payee.to_string()).await?;
            let is_listed = items.iter().any(|item| item["kind"] == "recalled" && item["payment"] == format!("{id}.0"));
            if is_listed { Ok(id.clone()) } else { Err(format!("{payee:?} does not see the recall of {id}")) }
        })
        .await
    }
}
