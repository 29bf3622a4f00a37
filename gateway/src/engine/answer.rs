//! The job that answers an incoming bundle. It books nothing: the answer may lose against another gateway's,
//! or against the expiry.

use super::review::Source;
use super::{Engine, VALIDITY_MILLISECONDS};
use crate::books::is_temporary;
use crate::fault::Fault;
use crate::shared::{OpenBundle, Submitted, reason_of_refusal};
use syndic_client::interbank::{Line, LineKind, OpenError, Opened, Reason, Sealed, Verdict};
use syndic_types::families::interbank::{Channel, Instruction};

impl Engine {
    pub(super) async fn answer(&self, channel: Channel, sequence: u64) -> Result<(), Fault> {
        let Some(bundle) = self.with(|state| state.open.get(&(channel, sequence)).copied()) else { return Ok(()) };
        if let Some((reason, explanation)) = self.try_to_accept(bundle).await? {
            tracing::warn!("rejecting bundle {sequence} of {channel} with {reason}: {explanation}");
            let code = reason.as_str().parse().map_err(|_| Fault::stopped("a reason code is not a valid text"))?;
            if let Some((_, message)) = self.submit_answer(Instruction::Reject { channel, sequence, code }).await? {
                return Err(Fault::unavailable(format!("the shared ledger refused the rejection: {message}")));
            }
        }
        self.with(|state| state.open.remove(&(channel, sequence)));
        Ok(())
    }

    /// Returns why the whole bundle must be rejected, unless it is now closed.
    async fn try_to_accept(&self, bundle: OpenBundle) -> Result<Option<(Reason, String)>, Fault> {
        let (OpenBundle { channel, sequence, sent }, membership) = (bundle, &self.settings.membership);
        if !membership.other_banks.contains(&channel.from) {
            return Ok(Some((Reason::RC01, "the sender is not among `other_banks`".to_owned())));
        }
        if !membership.currencies.contains_key(&channel.currency) {
            return Ok(Some((Reason::AM03, "the currency is not among `currencies`".to_owned())));
        }
        let Some(sealed) = Sealed::of(&self.parts.shared.instruction(sent).await?) else { return Ok(None) };
        let opened = match sealed.open(self.bundle_id(channel, sequence)?, &self.parts.keys) {
            Ok(opened) => opened,
            // The ledger has checked the readers, so another gateway of this bank may have the key.
            Err(OpenError::NoKey) => {
                return Err(Fault::unavailable("it is sealed to a key that is not among `sealing_key_files`"));
            }
            Err(error) => return Ok(Some((error.reason(), error.to_string()))),
        };
        let (verdicts, readers, verified) =
            futures::join!(self.judge(&opened), self.readers(channel.from), self.verify_witness());
        verified?;
        let (verdicts, (own, readers)) = (verdicts?, readers?);
        let answer = match opened.answer(&verdicts, &readers, own) {
            Ok(answer) => answer,
            Err(error) => return Ok(Some((Reason::DS0H, error.to_string()))),
        };
        let accept = Instruction::Accept { channel, sequence, rejected: answer.rejected, note: Some(answer.note) };
        self.submit_answer(accept).await
    }

    /// Returns the refusal, unless the bundle is now closed or has expired.
    async fn submit_answer(&self, answer: Instruction) -> Result<Option<(Reason, String)>, Fault> {
        let valid_until = self.now().saturating_add(VALIDITY_MILLISECONDS);
        let Submitted::Refused { code, message } = self.parts.shared.submit(answer.into(), valid_until).await? else {
            return Ok(None);
        };
        match code.as_str() {
            "interbank_bundle_closed" | "interbank_bundle_expired" => Ok(None),
            // The node lags, or a key was replaced a moment ago.
            "interbank_no_bundle" | "interbank_wrong_readers" => Err(Fault::Unavailable(message)),
            _ => Ok(Some((reason_of_refusal(&code), message))),
        }
    }

    /// The verdict on each line.
    async fn judge(&self, opened: &Opened) -> Result<Vec<Verdict>, Fault> {
        let channel = opened.id().channel;
        let (enquiries, payments): (Vec<Line>, Vec<Line>) =
            opened.lines().iter().cloned().partition(|line| line.kind == LineKind::Enquiry);
        let (payments, enquiries, ambiguous) = futures::join!(
            self.judge_payments(Source::Bundle(channel.from), channel, &payments),
            self.judge_enquiries(channel, &enquiries),
            self.ambiguous_payees(channel, opened.lines())
        );
        let (mut payments, mut enquiries) = (payments?.into_iter(), enquiries?.into_iter());
        let ambiguous = ambiguous?;
        let verdict = |line: &Line| {
            let verdict = if line.kind == LineKind::Enquiry { enquiries.next() } else { payments.next() }?;
            let is_ambiguous = line.kind.subject().is_none() && ambiguous.contains(&line.payee.account);
            Some(if is_ambiguous { Verdict::Rejected(Reason::AC01) } else { verdict })
        };
        let verdicts: Option<Vec<Verdict>> = opened.lines().iter().map(verdict).collect();
        verdicts.ok_or_else(|| Fault::unavailable("the books did not check every line"))
    }

    pub(super) async fn judge_payments(
        &self,
        source: Source<'_>,
        channel: Channel,
        lines: &[Line],
    ) -> Result<Vec<Verdict>, Fault> {
        if lines.is_empty() {
            return Ok(Vec::new());
        }
        let mut checked = self.parts.books.check(channel, lines).await?;
        let decimals = self.settings.membership.currencies.get(&channel.currency).copied().unwrap_or_default();
        for (line, reason) in lines.iter().zip(&mut checked) {
            let mut registered = None;
            if let Some(iban) = crate::attachment::opaque_payee_iban(line).filter(|_| reason.is_none()) {
                registered = self.resolve(&[iban]).await?.pop().flatten();
            }
            *reason =
                reason.or_else(|| crate::attachment::verified(line, (channel.currency, decimals), registered).err());
        }
        let screened = self.screen(source, channel.currency, lines, &checked).await?;
        // Everybody can read a deposit's payer and its reason code.
        let is_public = matches!(source, Source::Deposit(_));
        let shown = |reason| if is_public && !is_temporary(reason) { Reason::MS03 } else { reason };
        let reasons =
            checked.into_iter().zip(screened).map(|(checked, screened)| checked.or_else(|| screened.map(shown)));
        Ok(reasons.map(|reason| reason.map_or(Verdict::Accepted, Verdict::Rejected)).collect())
    }

    async fn judge_enquiries(&self, channel: Channel, lines: &[Line]) -> Result<Vec<Verdict>, Fault> {
        if lines.is_empty() {
            return Ok(Vec::new());
        }
        let results = self.parts.books.confirm(lines).await?;
        let (now, limit) = (self.now(), self.settings.enquiries_per_bank);
        let verdicts = results.into_iter().map(|(result, reason)| {
            let is_allowed = self.with(|state| state.enquiries.admit(channel.from, result, limit, now));
            if is_allowed { Verdict::Answered(result, reason) } else { Verdict::Rejected(Reason::AG01) }
        });
        Ok(verdicts.collect())
    }
}
