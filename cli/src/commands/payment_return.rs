//! `syndic return` and `syndic recall`: give any payment back, or ask for that.

mod attempts;

use super::payments::records;
use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{SigningArguments, act_for_id};
use crate::submission::recalling::note_cancelled;
use crate::submission::words::with_sealed_reason;
use crate::terminal::output;
use clap::Args;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::coverage;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::sending::instructions_of;
use syndic_back_office::signing_key::SigningKey;
use syndic_back_office::statuses::{self, is_unknown_route};
use syndic_client::api::booking::{Booking, BookingKind, BookingsQuery};
use syndic_client::api::duplicates::LACKS_HISTORY_STATUS;
use syndic_client::api::gateway::OutboundId;
use syndic_client::api::number::Whole;
use syndic_client::api::payment_record::{PAYMENTS, PaymentPage, PaymentRecord};
use syndic_client::api::payment_status::PaymentStatus;
use syndic_client::api::tenders::{REFUND, RefundPlan, RefundQuery};
use syndic_client::api::text::{AccountText, DigestText};
use syndic_client::client::{Client, ClientError};
use syndic_client::outbound::Delivery;
use syndic_rules::returns::Exchanged;
use syndic_types::account::AccountId;
use syndic_types::families::payment_return::{Action, Instruction, Original};
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;
use syndic_types::payment_record::PaymentRecordId;

/// The help of `recall --code`. A recall has other reason codes than a return.
pub(crate) const RECALL_CODES: &str =
    "ISO 20022 reason code, such as DUPL (duplicate), TECH (technical problem) or FRAD (fraud)";

/// A payment, and why it should go back.
#[derive(Debug, Args)]
pub(crate) struct Reasoned {
    /// The payment, as TRANSACTION, TRANSACTION:INDEX or TRANSACTION:INDEX.PART. `syndic payments` finds it
    pub(crate) payment: String,
    /// Payee, if the instruction paid several
    #[arg(long, value_name = "ACCOUNT")]
    pub(crate) payee: Option<AccountId>,
    /// ISO 20022 reason code, such as AC04 (account closed), AM05 (duplicate) or FOCR (following a recall)
    #[arg(long, default_value = "", hide_default_value = true, value_parser = reason_code)]
    pub(crate) code: String,
    /// Reason in words. For a customer in a bank's own books, it is sealed to that bank, or left out if the key cannot seal
    #[arg(long, default_value = "", hide_default_value = true)]
    pub(crate) reason: String,
    #[command(flatten)]
    pub(crate) signing: SigningArguments,
}

/// Return a payment to its payer; the payee signs
#[derive(Debug, Args)]
pub(crate) struct Return {
    #[command(flatten)]
    pub(crate) reasoned: Reasoned,
    /// Amount to return [default: all that is left]
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    pub(crate) amount: Option<String>,
    /// Number of this return among the payment's returns and refunds; the ledger uses it to detect duplicates. With
    /// --idempotency-key, the default is the next number
    // With an idempotency key the default is 0, which stands for the next number.
    #[arg(
        long,
        value_name = "NUMBER",
        default_value_t = 1,
        default_value_if("idempotency_key", clap::builder::ArgPredicate::IsPresent, "0")
    )]
    pub(crate) sequence: u32,
}

fn reason_code(text: &str) -> Result<String, &'static str> {
    let is_code = text.is_empty() || text.len() == 4 && text.bytes().all(|byte| byte.is_ascii_alphanumeric());
    is_code.then(|| text.to_ascii_uppercase()).ok_or("expected four letters or digits, such as AC04 or DUPL")
}

/// A payment that can be returned.
#[derive(Clone)]
struct Candidate {
    original: Original,
    /// Its part; none if the node has no payment record of it.
    part: Option<u16>,
    is_repeat: bool,
}

impl Candidate {
    fn describe(&self, book: &AssetBook) -> String {
        let Original { id, payer, payee, asset, amount, .. } = &self.original;
        let part = self.part.map(|part| format!(".{part}")).unwrap_or_default();
        format!("{id}{part} ({} from {payer} to {payee})", book.text(amount.get(), asset.as_str()))
    }

    async fn exchanged(&self, client: &Client) -> Result<Exchanged, Failure> {
        let Original { payer, payee, time, .. } = self.original;
        let query = BookingsQuery {
            account: Some(AccountText(payee)),
            counterparty: Some(AccountText(payer)),
            from: Some(Whole(time.get())),
            ..BookingsQuery::default()
        };
        // This waits until the node has built its search index.
        syndic_back_office::search_index::each_booking(client, query.clone(), |_| false).await?;
        Ok(Exchanged(records(client, query).await?))
    }

    fn returns<'a>(&self, all: &'a Exchanged) -> Vec<&'a PaymentRecord> {
        let Original { id, payee, asset, .. } = self.original;
        let part = self.part.filter(|_| self.is_repeat).map(|part| format!(".{part}")).unwrap_or_default();
        all.returns_named(&format!("{id}{part}"), asset, Some(&AccountText(payee)))
    }

    fn query(&self, amount: Option<Amount>) -> RefundQuery {
        let mut query = RefundQuery::new(AccountText(self.original.payee));
        query.payment =
            Some(format!("{}{}", self.original.id, self.part.map(|part| format!(".{part}")).unwrap_or_default()));
        (query.only_payment, query.amount) = (Some(true), amount.map(|own| Whole(own.get())));
        query
    }

    /// The node's plan for a return with this amount and number; none if the node lacks the payment's content, or the route.
    async fn plan(
        &self,
        client: &Client,
        amount: Option<Amount>,
        sequence: u32,
    ) -> Result<Option<RefundPlan>, Failure> {
        let mut query = self.query(amount);
        query.sequence = Some(sequence);
        match client.fetch(REFUND, &query).await {
            Err(ClientError::Problem(problem)) if problem.status == LACKS_HISTORY_STATUS => Ok(None),
            Err(error) if is_unknown_route(&error) => Ok(None),
            plan => Ok(Some(plan?)),
        }
    }

    /// What its returns leave of it, and their number. The ledger checks both.
    async fn rest(&self, client: &Client) -> Result<(Amount, u32), Failure> {
        let planned = |plan: RefundPlan| Some((Amount::new(plan.parts.first()?.left.0), plan.returns?));
        if let Some(known) = self.plan(client, None, 0).await?.and_then(planned) {
            return Ok(known);
        }
        let all = self.exchanged(client).await?;
        let take = |(rest, count): (Amount, u32), own: &PaymentRecord| {
            (rest.saturating_sub(own.amount.0), count.saturating_add(1))
        };
        Ok(self.returns(&all).into_iter().fold((self.original.amount, 0), take))
    }

    /// The same payments as `exchanged` if it came from another bank, and otherwise none.
    async fn exchanged_with_other_bank(&self, client: &Client) -> Result<Exchanged, Failure> {
        let Original { payer, payee, .. } = self.original;
        let is_foreign = client.gateway_for(&[(payee, payer)]).await?.is_some_and(|gateway| gateway.is_proxy(payer));
        if is_foreign { self.exchanged(client).await } else { Ok(Exchanged(Vec::new())) }
    }

    /// The hint for a refused return, if an earlier one has not reached the other bank.
    async fn unsettled_hint(&self, client: &Client, book: &AssetBook) -> Result<Option<String>, Failure> {
        let all = self.exchanged_with_other_bank(client).await?;
        let last = |first| Some(all.attempts(first).pop()?.record_id()?.instruction);
        let ids: Vec<PaymentId> = self.returns(&all).into_iter().filter_map(last).collect();
        let sent = statuses::of(client, ids, false).await?.payments;
        Ok(sent.iter().find_map(|own| {
            let state = match own.status {
                PaymentStatus::Pending => "is still pending",
                PaymentStatus::Returned | PaymentStatus::InSuspense => "came back",
                _ => return None,
            };
            let (amount, payee) = (book.text(own.amount.0, own.asset.0.as_str()), self.original.payee);
            Some(format!("the return of {amount} {state}; `syndic exceptions {payee}` says what to do"))
        }))
    }
}

/// Of several payments that one instruction made between the same accounts in the same asset, the only one of exactly this
/// amount. Whichever was meant, the same account gets the same amount back.
fn only_one_of<'a>(found: &'a [Candidate], amount: &str, book: &AssetBook) -> Option<&'a Candidate> {
    let first = &found.first()?.original;
    let amount = book.amount(amount, first.asset.as_str()).ok()?;
    let mut whole = found.iter().filter(|each| each.original.amount == amount);
    let one = whole.next()?;
    (whole.next().is_none() && found.iter().all(|each| each.original.key() == first.key())).then_some(one)
}

/// The named payments at a node of release 0.2.0, which has bookings only. They tell who paid only for a direct payment:
/// the counterparty of a conversion, for example, is its provider.
fn from_bookings(
    payment: &str,
    booked: &[Booking],
    is_named: impl Fn(&Original) -> bool,
) -> Result<Vec<Candidate>, Failure> {
    const DIRECT: [BookingKind; 4] =
        [BookingKind::Transfer, BookingKind::Payout, BookingKind::StandingOrder, BookingKind::DirectDebit];
    let mut meant = Vec::new();
    for booking in booked {
        let Some(original) = booking.original().filter(&is_named) else { continue };
        if !DIRECT.contains(&booking.kind) {
            return Err(Failure::usage(format!("this node cannot tell who paid {}; nothing was sent", original.id))
                .hint("use --node to choose a node of release 0.3.0 or later"));
        }
        meant.push(Candidate { original, part: None, is_repeat: false });
    }
    if meant.is_empty() {
        return Err(Failure::usage(format!("this node knows no payment {payment}"))
            .hint("`syndic payments` finds a payment's id"));
    }
    Ok(meant)
}

impl Reasoned {
    /// The payments of the transaction that can be returned, and those of them that the arguments may mean.
    async fn candidates(&self, client: &Client) -> Result<(Vec<Candidate>, Vec<Candidate>), Failure> {
        let (id, part) = if self.payment.contains('.') {
            let id: PaymentRecordId = parse("payment", &self.payment)?;
            (id.instruction, Some(id.part))
        } else {
            (parse::<PaymentId>("payment", &self.payment)?, None)
        };
        let is_named = |instruction: PaymentId, own_part: Option<u16>, payee: Option<AccountId>| {
            (!self.payment.contains(':') || instruction == id)
                && (part.is_none() || part == own_part)
                && (self.payee.is_none() || self.payee == payee)
        };
        let query = BookingsQuery { transaction: Some(DigestText(id.transaction.0)), ..BookingsQuery::default() };
        // A page never ends within a transaction.
        let page: PaymentPage = match client.fetch(PAYMENTS, &query).await {
            Err(error) if is_unknown_route(&error) => {
                let mut booked = Vec::new();
                let take = |booking: Booking| {
                    booked.push(booking);
                    true
                };
                syndic_back_office::search_index::each_booking(client, query, take).await?;
                let meant = from_bookings(&self.payment, &booked, |each| is_named(each.id, None, Some(each.payee)))?;
                return Ok((meant.clone(), meant));
            }
            page => page?,
        };
        let (mut all, mut is_any_named) = (Vec::<Candidate>::new(), false);
        for record in &page.payments {
            let Some(own) = record.record_id() else { continue };
            is_any_named |= is_named(own.instruction, Some(own.part), record.beneficiary.as_ref().map(|payee| payee.0));
            let (part, is_repeat) = (Some(own.part), record.is_repeat);
            all.extend(record.original().map(|original| Candidate { original, part, is_repeat }));
        }
        if page.payments.is_empty() && !page.incomplete.is_empty() {
            // The node accepts the return of a booking only if its receipt leaves no doubt who paid whom.
            let take = |booking: Booking| {
                all.extend(booking.original().map(|original| Candidate { original, part: None, is_repeat: false }));
                true
            };
            syndic_back_office::search_index::each_booking(client, query, take).await?;
        }
        let mut meant = all.clone();
        meant.retain(|each| is_named(each.original.id, each.part, Some(each.original.payee)));
        if !meant.is_empty() {
            Ok((all, meant))
        } else if is_any_named {
            Err(Failure::usage(format!(
                "{} cannot be returned: it is issuance, a claw-back, net settlement or a payment to its own originator",
                self.payment
            ))
            .hint("make a new payment instead"))
        } else if let Some(height) =
            page.missing_through.filter(|_| page.payments.is_empty() && page.incomplete.is_empty())
        {
            let missing = coverage::missing_through(client, height.0);
            Err(coverage::not_in_history(&format!("payment {}", self.payment), missing))
        } else if page.incomplete.is_empty() {
            Err(Failure::usage(coverage::none_visible(client, &format!("this node knows no payment {}", self.payment)))
                .hint("`syndic payments` finds a payment's id"))
        } else {
            Err(Failure::usage(format!("this node lacks the content of {}", self.payment))
                .hint("use --node to choose a node that retains the full history"))
        }
    }

    /// The one payment that is meant. Among several, the keys may tell whose it is, and the amount which it is.
    async fn choose(
        &self,
        client: &Client,
        book: &AssetBook,
        mut found: Vec<Candidate>,
        returning: Option<&Return>,
    ) -> Result<Candidate, Failure> {
        if let [one] = found.as_slice() {
            return Ok(one.clone());
        }
        let count = found.len();
        let keys: Vec<String> =
            self.signing.keys()?.iter().map(SigningKey::public).map(|key| key.to_string()).collect();
        let mut own = Vec::new();
        for candidate in &found {
            let signer = if returning.is_some() { candidate.original.payee } else { candidate.original.payer };
            let signer = client.account(&signer.to_string()).await;
            if signer.is_ok_and(|signer| signer.keys.iter().any(|each| keys.contains(&each.key))) {
                own.push(candidate.clone());
            }
        }
        if !own.is_empty() {
            found = own;
        }
        let chosen = match found.as_slice() {
            [one] => Some(one),
            several => returning.and_then(|command| only_one_of(several, command.amount.as_deref()?, book)),
        };
        let Some(chosen) = chosen else {
            let list: Vec<String> = found.iter().map(|each| each.describe(book)).collect();
            return Err(Failure::usage(format!("{} made {count} payments: {}", self.payment, list.join(", ")))
                .hint("repeat the command with the id of the payment that you mean"));
        };
        output::note(format_args!(
            "note:  {} made {count} payments; this is about {}",
            self.payment,
            chosen.describe(book)
        ));
        Ok(chosen.clone())
    }

    /// Returns the payment, or recalls it if there is no command to return it.
    async fn act(&self, global: &GlobalArguments, returning: Option<&Return>) -> Result<(), Failure> {
        let client = global.client()?;
        let (book, (all, meant)) = (AssetBook::load(&client).await?, self.candidates(&client).await?);
        let chosen = self.choose(&client, &book, meant, returning).await?;
        let (original, action) = match returning {
            Some(command) => match command.repeated(&client, &book, &chosen).await? {
                Some(refund) => {
                    output::note(format_args!(
                        "note:  this return failed before; its refund {} is sent again",
                        refund.id
                    ));
                    let action = Action::Return { amount: refund.amount, sequence: 1 };
                    (refund, action)
                }
                None => (chosen.original.clone(), command.action(&client, &book, &chosen, &all).await?),
            },
            None => (chosen.original.clone(), Action::Recall),
        };
        // The instruction names a part only where the accounts do not tell the payments apart.
        if returning.is_some() && all.iter().filter(|each| each.original.id == chosen.original.id).count() > 1 {
            output::note(format_args!("note:  the payment to return is {}", chosen.describe(&book)));
        }
        let mut reason = self.reason.clone();
        // A recall has no field for the part, so only its reason can tell the payee which of several is meant.
        let has_twin = all.iter().filter(|each| each.original.key() == chosen.original.key()).count() > 1;
        if let Some(part) = chosen.part.filter(|_| has_twin && returning.is_none()) {
            let name = format!("payment {}.{part}", chosen.original.id);
            if reason.is_empty() {
                reason = name;
            } else {
                output::note(format_args!(
                    "note:  this recalls {name}; the payee sees the part only if --reason names it"
                ));
            }
        }
        let instruction =
            Instruction { original, action, code: parse("--code", &self.code)?, reason: parse("--reason", &reason)? };
        let signing = SigningArguments { is_idempotent: action != Action::Recall, ..self.signing.clone() };
        let instructions = match returning {
            Some(command) if let Some(first) = command.made_with_other_parts(&client, &book, &chosen).await? => first,
            _ => with_sealed_reason(global, &client, &signing, instruction).await?,
        };
        let failure = match act_for_id(global, &client, &signing, &book, instructions).await {
            Ok(sent) if returning.is_none() => {
                let payment = PaymentRecordId { instruction: chosen.original.id, part: chosen.part.unwrap_or(0) };
                let parties = (chosen.original.payer, chosen.original.payee);
                return await_notice(&client, &signing, &sent, parties, Some(OutboundId(payment))).await;
            }
            Ok(_) => return Ok(()),
            Err(failure) => failure,
        };
        if returning.is_some()
            && matches!(
                failure.code.as_deref(),
                Some("return_repeated" | "return_exceeds_payment" | "already_returned")
            )
            && let Some(hint) = chosen.unsettled_hint(&client, &book).await?
        {
            return Err(failure.hint(hint));
        }
        if failure.code.as_deref() == Some("return_repeated") {
            let text = |units: u64| book.text(units, chosen.original.asset.as_str());
            let so_far = chosen.rest(&client).await.ok().map(|(rest, count)| (rest.get(), count));
            return Err(failure.hint(repeat_hint(chosen.original.amount.get(), so_far, text)));
        }
        Err(failure
            .hint_for("return_exceeds_payment", "give the amount after the payment: `syndic return PAYMENT AMOUNT`"))
    }
}

/// Waits until a recall or a refusal that a private ledger has applied reaches the other bank, or cancels its payment.
pub(super) async fn await_notice(
    client: &Client,
    signing: &SigningArguments,
    sent: &str,
    (from, to): (AccountId, AccountId),
    recalled: Option<OutboundId>,
) -> Result<(), Failure> {
    use syndic_types::instruction::Instruction::{Notice, PaymentReturn};
    let Some(transaction) = sent.parse().ok().filter(|_| signing.unsigned.is_none()) else { return Ok(()) };
    if !client.gateway_for(&[(from, to)]).await?.is_some_and(|gateway| gateway.is_proxy(to)) {
        return Ok(());
    }
    let applied = instructions_of(client, transaction).await?;
    let notices = (0..=u8::MAX).zip(&applied).filter(|(_, each)| matches!(each, Notice(_) | PaymentReturn(_)));
    let id = |instruction| OutboundId(PaymentRecordId { instruction: PaymentId { transaction, instruction }, part: 0 });
    let mut deliveries: Vec<Delivery> = notices.map(|(index, _)| Delivery::new(id(index), to)).collect();
    client.await_deliveries(&mut deliveries, Duration::from_secs(signing.timeout)).await;
    if let Some(payment) = recalled
        && note_cancelled(client, payment, (from, to)).await
    {
        return Ok(());
    }
    let Some(delivery) = deliveries.first() else { return Ok(()) };
    if delivery.is_settled() {
        output::note(format_args!(
            "note:  delivered to {}; `syndic interbank recalls {from}` lists recalls and refusals",
            to.institution
        ));
        return Ok(());
    }
    let exit = if delivery.is_returned() { Exit::Refused } else { Exit::Unknown };
    output::note(format_args!("error: the message has not reached {to}: it is {delivery}"));
    if delivery.is_returned() {
        output::note(format_args!(
            "hint:  to send it again, repeat the command, with a new idempotency key if it had one"
        ));
    }
    Err(Failure::reported(exit))
}

/// The hint for a return whose number was used. `so_far` is the amount that is left and the number of returns, if known.
fn repeat_hint(whole: u64, so_far: Option<(u64, u32)>, text: impl Fn(u64) -> String) -> String {
    const RETRY: &str = "if this was a retry, nothing is left to do";
    match so_far {
        None | Some((_, 0)) => {
            format!("{RETRY}. Only to return a further amount, give the next number with --sequence")
        }
        Some((0, _)) => format!("all {} was returned; {RETRY}", text(whole)),
        Some((rest, count)) => format!(
            "{} was returned so far; {RETRY}. Only to return a further amount, at most {}, use --sequence {}",
            text(whole.saturating_sub(rest)),
            text(rest),
            count.saturating_add(1)
        ),
    }
}

pub(crate) async fn send(global: &GlobalArguments, command: &Return) -> Result<(), Failure> {
    command.reasoned.act(global, Some(command)).await
}

pub(crate) async fn recall(global: &GlobalArguments, command: &Reasoned) -> Result<(), Failure> {
    command.act(global, None).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_repeated_number_is_answered_with_the_amount_returned_and_the_next_number() {
        let hint = |so_far: Option<(u64, u32)>| repeat_hint(300, so_far, |units| units.to_string());
        let partial = hint(Some((190, 1)));
        assert!(
            partial.starts_with("110 was returned") && partial.ends_with("at most 190, use --sequence 2"),
            "{partial}"
        );
        assert!(!hint(Some((0, 2))).contains("--sequence"));
        assert!(hint(None).ends_with("the next number with --sequence"));
    }

    #[test]
    fn without_payment_records_only_a_direct_payment_is_returned() {
        let booked = [(0, "transfer"), (1, "fx")].map(|(index, kind): (u8, &str)| {
            let booking = serde_json::json!({
                "payment": format!("{}:{index}", "aa".repeat(32)), "height": "1", "time": "1", "account": "AB11-1001",
                "direction": "debit", "asset": "EUR", "amount": "5", "balance": "0", "kind": kind, "counterparty": "CD23-2002"
            });
            serde_json::from_value::<Booking>(booking).unwrap()
        });
        let payers = |indexes: &[u8]| -> Result<Vec<String>, Failure> {
            let meant = from_bookings("p", &booked, |each| indexes.contains(&each.id.instruction))?;
            Ok(meant.iter().map(|each| each.original.payer.to_string()).collect())
        };
        assert_eq!(payers(&[0]).unwrap(), ["AB11-1001"]);
        assert!(payers(&[1]).unwrap_err().error.contains("cannot tell who paid"));
        assert!(payers(&[0, 1]).unwrap_err().error.contains("cannot tell who paid"));
        assert!(payers(&[2]).unwrap_err().error.contains("knows no payment"));
    }
}
