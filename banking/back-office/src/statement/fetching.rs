//! Making a statement from a node's bookings, with its evidence if that is wanted.

use super::presenting::Background;
use super::{Anchor, BalanceEvidence, Evidence, FORMAT, Section, Statement};
use crate::assets::AssetBook;
use crate::bookings::{self, Period};
use crate::calendar::{self, ZONE_VARIABLE};
use crate::coverage;
use crate::failure::{Exit, Failure};
use crate::feedback;
use crate::feedback::Progress;
use crate::sealing::Details;
use crate::statuses;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::booking::{
    self, Booking, BookingKind, BookingsQuery, EVIDENCE_MAX, EvidenceRequest, PROOF_TRANSACTIONS, UnsealedBooking,
};
use syndic_client::api::coverage::MISSING_HISTORY_HINT;
use syndic_client::api::number::Whole;
use syndic_client::api::payment_details::{PaymentDetails, UnsealedLine};
use syndic_client::api::payment_record::PaymentRecordKind;
use syndic_client::api::text::{AccountText, AssetText, DigestText};
use syndic_client::api::transaction::Direction;
use syndic_client::client::Client;
use syndic_client::sealing::Opener;
use syndic_rules::period::Zone;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Timestamp;
use syndic_types::transaction::TransactionId;

/// What a statement is asked for.
pub struct Request<'a> {
    pub client: &'a Client,
    pub account: AccountId,
    /// With both of its days.
    pub period: Period,
    /// None for each asset that the account holds now, or that moved in the period.
    pub asset: Option<AssetCode>,
    pub with_evidence: bool,
    /// The keys that open sealed notes.
    pub openers: &'a [Opener],
}

/// The evidence and the background while they are gathered.
#[derive(Default)]
struct Wanted {
    transactions: BTreeSet<(u64, TransactionId)>,
    /// The proof of each section's balance, with its height.
    balances: Vec<(String, Whole)>,
    /// Why there is none.
    obstacle: Option<String>,
    background: Background,
    /// The lines that the node has opened.
    unsealed: BTreeMap<PaymentId, UnsealedLine>,
}

impl Request<'_> {
    pub async fn statement(&self) -> Result<(Statement, Background), Failure> {
        let client = self.client;
        let book = AssetBook::load(self.client).await?;
        // Read first: no booking before this block's time can be missing from the answers that follow.
        let status = client.status().await?;
        client.require_height(status.height.0);
        let query = BookingsQuery {
            account: Some(AccountText(self.account)),
            asset: self.asset.map(AssetText),
            ..self.period.query()?
        };
        let mut by_asset: BTreeMap<AssetCode, Vec<Booking>> =
            self.asset.iter().map(|asset| (*asset, Vec::new())).collect();
        let held = client.balances(&self.account.to_string()).await?.balances;
        by_asset.extend(
            held.iter()
                .filter(|_| self.asset.is_none())
                .filter_map(|each| Some((each.asset.parse().ok()?, Vec::new()))),
        );
        let mut wanted = Wanted::default();
        let add = |UnsealedBooking { booking, unsealed }| {
            wanted.unsealed.extend(unsealed.map(|line| (booking.payment.0, line)));
            by_asset.entry(booking.asset.0).or_default().push(booking);
            true
        };
        bookings::all_unsealed(client, query.clone(), add).await?;
        self.warn_of_zone(&query).await?;
        let mut assets = Vec::new();
        let others = by_asset.values().flatten().filter(|booking| booking.kind == BookingKind::Other);
        let others: Vec<PaymentId> = others.map(|booking| booking.payment.0).collect();
        let others = statuses::of(client, others, false).await?.by_instruction();
        let captures = others.into_iter().filter(|(_, payment)| matches!(payment.kind, PaymentRecordKind::Hold));
        wanted.background.captures = captures.map(|(id, _)| id.to_string()).collect();
        wanted.background.now = status.block_time.0;
        wanted.background.is_final = query.until.is_some_and(|until| status.block_time >= until);
        for (asset, entries) in by_asset {
            let anchor = self.anchor(asset, book.decimals(asset.as_str())?, &mut wanted).await?;
            assets.push(
                self.section(
                    anchor,
                    entries,
                    &BookingsQuery { asset: Some(AssetText(asset)), ..query.clone() },
                    &mut wanted,
                )
                .await?,
            );
        }
        let background = Background { book, ..std::mem::take(&mut wanted.background) };
        let evidence = if self.with_evidence { Some(self.evidence(wanted).await) } else { None };
        let evidence = evidence.and_then(|found| {
            found
                .inspect_err(|reason| {
                    feedback::note(format_args!("warning: the statement cannot be verified offline: {reason}"))
                })
                .ok()
        });
        let [from, to] = [self.period.from, self.period.to].map(|day| day.unwrap_or_default().to_string());
        let format = FORMAT.to_owned();
        let chain = client.chain().await?.to_string();
        let statement = Statement {
            format,
            chain,
            account: AccountText(self.account),
            from,
            to,
            timezone: self.period.timezone.name.clone(),
            assets,
            evidence,
        };
        Ok((statement, background))
    }

    /// Warns if the period would gain or lose an entry in the time zone that dates this machine's payment files.
    async fn warn_of_zone(&self, query: &BookingsQuery) -> Result<(), Failure> {
        let zone = calendar::paying_zone();
        let name = calendar::zone_name(&zone, Timestamp::new(query.from.unwrap_or_default().0));
        let other = Period { timezone: Zone { name: name.clone(), zone }, ..self.period.clone() }.query()?;
        for bounds in [query.from.zip(other.from), query.until.zip(other.until)] {
            let Some((Whole(own), Whole(other))) = bounds.filter(|(own, other)| own != other) else { continue };
            let from = Some(Whole(own.min(other)));
            let until = Some(Whole(own.max(other)));
            if let (Some(booking), _) = self.first(BookingsQuery { from, until, ..query.clone() }).await? {
                feedback::note(format_args!(
                    "warning: this statement uses the time zone {}. In {name}, which `pay-file` uses on this machine, the \
                     entry of {} belongs to another period; use --timezone {name}, or set {ZONE_VARIABLE} for all commands",
                    self.period.timezone.name,
                    self.period.timezone.text(booking.time.0)
                ));
            }
        }
        Ok(())
    }

    /// The present balance: an attested one where evidence is wanted.
    async fn anchor(&self, asset: AssetCode, decimals: u8, wanted: &mut Wanted) -> Result<Anchor, Failure> {
        let account = self.account.to_string();
        if self.with_evidence && wanted.obstacle.is_none() {
            match self.client.prove_balance(&account, asset.as_str(), None).await {
                Ok(proven) => {
                    let balance =
                        proven.available.unwrap_or_default().0.saturating_add(proven.held.unwrap_or_default().0);
                    wanted.balances.push((proven.proof, proven.height));
                    return Ok(Anchor { asset, decimals, height: proven.height.0, balance });
                }
                Err(error) => wanted.obstacle = Some(Failure::from(error).error),
            }
        }
        let all = self.client.balances(&account).await?;
        let found = all.balances.iter().find(|each| each.asset == asset.as_str());
        wanted.background.available.extend(found.map(|each| (asset, each.available.0)));
        Ok(Anchor {
            asset,
            decimals,
            height: all.height.0,
            balance: found.map_or(0, |each| each.available.0.saturating_add(each.held.0)),
        })
    }

    /// Completes the entries up to the anchor's block, and finds the bookings on both sides of the period.
    async fn section(
        &self,
        anchor: Anchor,
        mut entries: Vec<Booking>,
        query: &BookingsQuery,
        wanted: &mut Wanted,
    ) -> Result<Section, Failure> {
        self.client.require_height(anchor.height);
        let (from, seen) = entries.last().map_or((query.from, 0), |last| (Some(last.time), last.height.0));
        let add = |UnsealedBooking { booking, unsealed }| {
            wanted.unsealed.extend(unsealed.map(|line| (booking.payment.0, line)));
            entries.extend(Some(booking).filter(|booking| booking.height.0 > seen));
            true
        };
        bookings::all_unsealed(self.client, BookingsQuery { from, ..query.clone() }, add).await?;
        entries.retain(|booking| booking.height.0 <= anchor.height);
        wanted.background.now = wanted.background.now.max(entries.last().map_or(0, |last| last.time.0));
        let later = self.first(BookingsQuery { from: query.until, until: None, ..query.clone() }).await?.0;
        let later = later.filter(|booking| booking.height.0 <= anchor.height);
        if self.with_evidence {
            let (earlier, missing) = self
                .first(BookingsQuery { from: None, until: query.from, newest_first: Some(true), ..query.clone() })
                .await?;
            if let Some(height) = missing.filter(|_| earlier.is_none()) {
                let missing = coverage::missing_through(self.client, height);
                wanted.obstacle = Some(format!(
                    "it needs the account's last booking before the period, but {missing}; {MISSING_HISTORY_HINT}"
                ));
            }
            let all = earlier.iter().chain(&entries).chain(&later);
            wanted.transactions.extend(all.map(|booking| (booking.height.0, booking.payment.0.transaction)));
        }
        let chain = self.client.chain().await?;
        let details =
            super::details::read(self.client, &mut entries, &wanted.unsealed, self.openers, self.with_evidence).await?;
        wanted.background.details.extend(details);
        for booking in entries.iter_mut().filter(|_| !self.openers.is_empty()) {
            let note = booking.sealed.as_ref().filter(|note| PaymentDetails::of_sealed(note).is_none());
            let Some((note, payment)) = note.zip(booking.original()) else { continue };
            let opened = Details::open(note, (chain, payment.payer, payment.payee), self.openers);
            if let Ok(details) = &opened {
                let name =
                    if booking.direction == Direction::Debit { &details.payee_name } else { &details.payer_name };
                wanted.background.sealed_names.insert(booking.payment.0.to_string(), name.clone());
            }
            let parts = booking
                .remittance
                .take()
                .into_iter()
                .chain([opened.map_or_else(str::to_owned, |details| details.line())]);
            booking.remittance = Some(parts.collect::<Vec<_>>().join("; "));
        }
        let (section, _) = Section::of(anchor, entries, later.as_ref(), &self.period.timezone).map_err(|reason| {
            Failure::new(Exit::Unreachable, format!("the node's bookings do not add up: {reason}"))
                .hint("try another node")
        })?;
        Ok(section)
    }

    async fn first(&self, query: BookingsQuery) -> Result<(Option<Booking>, Option<u64>), Failure> {
        let mut first = None;
        let missing =
            crate::search_index::each_booking(self.client, BookingsQuery { limit: Some(1), ..query }, |booking| {
                first.replace(booking).is_some()
            })
            .await?;
        Ok((first, missing))
    }

    async fn evidence(&self, wanted: Wanted) -> Result<Evidence, String> {
        wanted.obstacle.map_or(Ok(()), Err)?;
        let ask = async |request: EvidenceRequest| {
            self.client
                .query::<booking::Evidence>(PROOF_TRANSACTIONS, &request)
                .await
                .map_err(|error| Failure::from(error).error)
        };
        let ids: Vec<DigestText> = wanted.transactions.into_iter().map(|(_, id)| DigestText(id.0)).collect();
        let progress = Progress::start(ids.len() as u64, "proofs");
        let mut since = None;
        let mut evidence = Evidence { transactions: Vec::new(), balances: Vec::new() };
        for some in ids.chunks(EVIDENCE_MAX) {
            let answer = ask(EvidenceRequest { transactions: some.to_vec(), heights: Vec::new(), since }).await?;
            since = Some(answer.epoch);
            evidence.transactions.extend(answer.transactions);
            progress.advance(some.len() as u64);
        }
        progress.finish();
        for (proof, height) in wanted.balances {
            let block = ask(EvidenceRequest { transactions: Vec::new(), heights: vec![height], since: None })
                .await?
                .blocks
                .concat();
            evidence.balances.push(BalanceEvidence { proof, block });
        }
        Ok(evidence)
    }
}
