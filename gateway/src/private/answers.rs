//! Incoming lines without an amount: the gateway runs a pull, and passes a recall or a refusal on, as the sender's proxy.
//!
//! - what the ledger refuses is answered with a refusal under the same idempotency key, so no line holds up its channel;
//! - a pull's payment names the shop's request, and enters the queue like any other. If the request has ended, it comes back;
//! - a payment code's transaction cannot claim that key, but its id and its code each serve once. It is
//!   [voided](super::voids) before it is refused.

use super::PrivateBooks;
use super::booking::{Entry, fitted};
use super::incoming::key_of;
use super::ledger::Verdict;
use super::notices::{refusal, subject_of};
use crate::books::{Closing, Mark};
use crate::fault::Fault;
use std::collections::BTreeSet;
use std::sync::OnceLock;
use syndic_client::api::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_client::api::payment_details::PaymentDetails;
use syndic_client::api::payment_record::PaymentRecord;
use syndic_client::api::text::AccountText;
use syndic_client::interbank::private_ledger::PositionEntry;
use syndic_client::interbank::{Line, LineKind, OBJECT_BYTES_MAX, Reason, Uetr};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec;
use syndic_types::families::mandate::{self, Collect, MandateId};
use syndic_types::families::{notice, payment_return};
use syndic_types::genesis::ChainId;
use syndic_types::instruction::{Instruction, Order, TransferAmount};
use syndic_types::transaction::SignedTransaction;

/// How far the clocks of the two ledgers may differ, in milliseconds.
const CLOCK_MARGIN: u64 = 3_600_000;

/// What a pull asks the ledger to run.
pub(super) enum Pull {
    Code(Box<SignedTransaction>),
    Collection(Vec<Instruction>),
}

impl Pull {
    /// Reads a line's content, which must pay the line's sender from its recipient, and do nothing else.
    pub(super) fn of(chain: ChainId, currency: AssetCode, line: &Line) -> Result<Self, Reason> {
        let pull: notice::Instruction = codec::decode(&line.details.object, OBJECT_BYTES_MAX).or(Err(Reason::FF01))?;
        let (shop, customer, asset) = pull.heading();
        if (shop, customer) != (line.payer.account, line.payee.account) {
            return Err(Reason::FF01);
        }
        if asset != currency {
            return Err(Reason::AM03);
        }
        let mut details = PaymentDetails::default();
        match pull {
            notice::Instruction::PullCode { amount, request, transfer, .. } => {
                let signed = SignedTransaction::decode(&transfer).or(Err(Reason::FF01))?;
                let [Instruction::Transfer(own), note] = &*signed.content.instructions else {
                    return Err(Reason::FF01);
                };
                let noted = PaymentDetails::of_instruction(note).and_then(Result::ok).ok_or(Reason::FF01)?;
                (details.request, details.payee_name) = (request.to_string(), noted.payee_name.clone());
                let stated = (customer, shop, asset, TransferAmount::Exact(amount), None);
                if (own.from, own.to, own.asset, own.amount, own.refundable_until) != stated || noted != details {
                    return Err(Reason::FF01);
                }
                signed.clone().verify(chain).or(Err(Reason::DS0H))?;
                Ok(Self::Code(Box::new(signed)))
            }
            notice::Instruction::PullMandate {
                amount,
                request,
                mandate,
                run,
                order,
                end_to_end_id,
                remittance,
                ..
            } => {
                let id = MandateId { payer: customer, creditor: shop, reference: mandate };
                let order = Order { run, id: order };
                let collect = Collect { payee: shop, asset, amount, order, end_to_end_id, remittance };
                (details.request, details.answers) = (request.to_string(), line.uetr.to_string());
                line.payer.name.as_str().clone_into(&mut details.payee_name);
                let mut instructions =
                    vec![mandate::Instruction::Mandate(id, mandate::Action::Collect(collect)).into()];
                instructions.extend(details.attach(customer, shop).or(Err(Reason::FF01))?);
                Ok(Self::Collection(instructions))
            }
            notice::Instruction::Refuse { .. } => Err(Reason::FF01),
        }
    }
}

/// Why a pull or a recall is declined, given the ledger's refusal.
fn reason_of(code: &str) -> Reason {
    match code {
        "short" => Reason::AM04,
        "payment_code_used" | "order_repeated" => Reason::AM05,
        "payment_code_limit"
        | "mandate_collection_limit"
        | "mandate_period_limit"
        | "mandate_count_limit"
        | "mandate_ceiling"
        | "collection_too_soon" => Reason::AM14,
        "mandate_other_asset" => Reason::AM03,
        "expired" | "key_expired" | "return_too_late" => Reason::TM01,
        "unauthorised" => Reason::DS0H,
        "already_returned" => Reason::ARDT,
        _ if code.contains("mandate") => Reason::MD01,
        _ => super::booking::reason_of(code),
    }
}

struct Answer<'a> {
    key: String,
    line: &'a Line,
    suspense: AccountId,
    currency: AssetCode,
    instructions: Vec<Instruction>,
    declined: OnceLock<Reason>,
}

impl Entry for Answer<'_> {
    fn key(&self) -> String {
        self.key.clone()
    }

    fn ways(&self, _: Reason) -> Vec<Vec<Instruction>> {
        let (line, heading) = (self.line, (self.suspense, self.line.payer.account, self.currency));
        let first = match self.declined.get() {
            None => self.instructions.clone(),
            // Two banks must not refuse each other's refusals for ever.
            Some(_) if matches!(line.kind, LineKind::Refusal { .. }) => Vec::new(),
            Some(reason) => vec![refusal(heading, subject_of(line), *reason, &line.payee.account.to_string())],
        };
        vec![first, Vec::new()]
    }

    fn amend(&self, code: &str) -> bool {
        self.declined.set(reason_of(code)).is_ok()
    }
}

impl PrivateBooks {
    /// Books incoming lines: first those with an amount, because a recall may be in the bundle of its payment.
    /// `moved` has those that named a customer's former account.
    pub(super) async fn credit_lines(
        &self,
        closing: &Closing,
        lines: &[(u8, Line)],
        moved: &BTreeSet<Uetr>,
    ) -> Result<Mark, Fault> {
        let mark = self.book_credits(closing, lines, false).await?;
        let (keys, notices): (Vec<String>, Vec<&Line>) = lines
            .iter()
            .filter(|(_, line)| !line.kind.moves_money() && line.kind != LineKind::Enquiry)
            .map(|(index, line)| (key_of(closing, *index), line))
            .unzip();
        if notices.is_empty() {
            return Ok(mark);
        }
        let (chain, claims) = (self.ledger.chain().await?, self.ledger.claims(self.position, &keys).await?);
        let mut answers = Vec::new();
        for ((key, line), claim) in keys.into_iter().zip(notices).zip(claims) {
            answers.push(async move {
                let currency = closing.channel.currency;
                let done = if claim.is_some() { Ok(Vec::new()) } else { self.act_on(chain, closing, line).await? };
                let done = done.map_err(|reason| {
                    // The shared account may have had the payment, so it must not be denied.
                    if reason == Reason::NOOR && moved.contains(&line.uetr) {
                        tracing::warn!(
                            "refusing the recall of payment {} to {} before its move",
                            subject_of(line),
                            line.payee.account
                        );
                        return Reason::AC04;
                    }
                    reason
                });
                let declined = done.as_ref().err().map_or_else(OnceLock::new, |reason| OnceLock::from(*reason));
                let instructions = done.unwrap_or_default();
                Ok::<_, Fault>(Answer { key, line, suspense: self.suspense, currency, instructions, declined })
            });
        }
        let answers = futures::future::join_all(answers).await;
        let answers = answers.into_iter().collect::<Result<Vec<_>, Fault>>()?;
        Ok(mark.max(self.book(&answers).await?.1))
    }

    /// Runs a code's transaction, or returns the instructions that book a line. A fault is no reason to decline the line,
    /// because the transaction may still be applied.
    async fn act_on(
        &self,
        chain: ChainId,
        closing: &Closing,
        line: &Line,
    ) -> Result<Result<Vec<Instruction>, Reason>, Fault> {
        let currency = closing.channel.currency;
        let (heading, text) = ((line.payer.account, line.payee.account, currency), line.remittance.as_str());
        if !self.is_customer(line.payee.account) {
            return Ok(Err(Reason::AC01));
        }
        Ok(match line.kind {
            LineKind::Refusal { original, reason } => Ok(vec![refusal(heading, original, reason, text)]),
            LineKind::Recall { original, reason } => {
                let mut credits = self.credits_with(original).await?.into_iter();
                let Some(original) = credits.find(|own| (own.payer, own.payee, own.asset) == heading) else {
                    return Ok(Err(Reason::NOOR));
                };
                let (action, code) = (payment_return::Action::Recall, fitted(reason.as_str()));
                Ok(vec![payment_return::Instruction { original, action, code, reason: fitted(text) }.into()])
            }
            _ => match Pull::of(chain, currency, line) {
                Err(reason) => Err(reason),
                Ok(Pull::Collection(instructions)) => Ok(instructions),
                Ok(Pull::Code(signed)) => {
                    let refused = match self.ledger.relay(&signed).await {
                        Ok(Verdict::Refused { code, .. }) => Some(reason_of(&code)),
                        Ok(_) => None,
                        // It expired before any gateway could run this line, and a pruned node may never say so.
                        Err(_) if signed.content.valid_until.saturating_add(CLOCK_MARGIN) < closing.time => {
                            Some(Reason::TM01)
                        }
                        Err(fault) => return Err(fault),
                    };
                    self.decide_code(signed.content.id(), refused).await?.map_or(Ok(Vec::new()), Err)
                }
            },
        })
    }

    /// The position account's payments for incoming lines with this UETR.
    pub(super) async fn receipts_of(&self, uetr: Uetr) -> Result<Vec<PaymentRecord>, Fault> {
        let query = BookingsQuery {
            account: Some(AccountText(self.position)),
            end_to_end_id: Some(uetr.to_string()),
            ..BookingsQuery::default()
        };
        let mut found = self.all_payments(query).await?;
        found.retain(|record| PositionEntry::of(self.membership.bank, record) == Some(PositionEntry::Received(uetr)));
        Ok(found)
    }

    /// The payments of the bookings of incoming lines with this UETR.
    async fn credits_with(&self, uetr: Uetr) -> Result<Vec<payment_return::Original>, Fault> {
        let found = self.receipts_of(uetr).await?;
        let bookings = found.iter().filter_map(|record| Some(record.record_id()?.instruction.transaction)).collect();
        Ok(self.payments_of(bookings).await?.values().filter_map(PaymentRecord::original).collect())
    }

    pub(super) async fn all_payments(&self, filter: BookingsQuery) -> Result<Vec<PaymentRecord>, Fault> {
        let (mut query, mut all) = (BookingsQuery { limit: Some(BOOKINGS_LIMIT_MAX), ..filter }, Vec::new());
        loop {
            let page = self.ledger.payments(&query).await?;
            all.extend(page.payments);
            if page.next.is_none() || page.next == query.after {
                return Ok(all);
            }
            query.after = page.next;
        }
    }
}
