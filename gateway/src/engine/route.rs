//! Whether an outgoing line travels in a bundle, or as a direct credit to an account of the shared ledger.
//!
//! The route only decides what is proposed. Both routes take the channel's next sequence number, so gateways that disagree
//! cannot both pay.

use super::Engine;
use crate::attachment::{check_version_2, for_version_1, instructs_creditor_agent};
use crate::books::{Outgoing, Route};
use crate::fault::Fault;
use crate::shared::Existing;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use syndic_client::api::addressing::Banks;
use syndic_client::api::booked::ReturnText;
use syndic_client::api::name::NameMatch;
use syndic_client::interbank::{Line, LineKind, Reason};
use syndic_types::account::AccountId;
use syndic_types::families::directory::Location;
use syndic_types::families::interbank::Channel;
use syndic_types::families::sealed::SealingKey;
use syndic_types::institution::InstitutionCode;

/// How often the directory is read, in milliseconds.
const DIRECTORY_MILLISECONDS: u64 = 1000;

/// Where the payees of some lines are.
pub(super) struct Payees {
    sender: InstitutionCode,
    directory: Arc<Banks>,
    /// Those that exist on the shared ledger.
    shared: BTreeMap<AccountId, Existing>,
    /// Those whose IBAN is the alias of another account there.
    contested: BTreeSet<AccountId>,
}

impl Payees {
    /// The keys of a shared account's holders.
    pub(super) fn readers(&self, payee: AccountId) -> &[SealingKey] {
        self.shared.get(&payee).map_or(&[], |found| &found.readers)
    }

    /// With line version 1, a bank knows only other banks' books.
    fn locate(&self, payee: AccountId) -> Location {
        if !self.directory.reads_v2(self.sender) {
            return Location::Books;
        }
        match self.directory.locate(payee, self.shared.get(&payee).map(|found| found.facts)) {
            Location::Books if payee.institution == self.sender => Location::Unknown,
            location => location,
        }
    }
}

impl Engine {
    /// Tells the books about a changed directory, and follows the bank to line version 2.
    pub(super) async fn read_directory(&self) -> Result<(), Fault> {
        let directory = self.parts.shared.directory().await?;
        if self.with(|state| state.directory.as_ref() != Some(&directory)) {
            self.parts.books.note_directory(&directory).await?;
        }
        let next = self.now().saturating_add(DIRECTORY_MILLISECONDS);
        self.with(|state| {
            if directory.reads_v2(self.bank()) {
                state.upgrade();
            }
            (state.directory, state.directory_at) = (Some(directory), next);
        });
        Ok(())
    }

    pub(super) async fn find_payees(&self, payments: &[Outgoing], enquiries: &[Line]) -> Result<Payees, Fault> {
        let lines = payments.iter().map(|payment| &payment.line).chain(enquiries);
        let accounts: BTreeSet<AccountId> = lines.map(|line| line.payee.account).collect();
        let mut payees = Payees {
            sender: self.bank(),
            directory: Arc::default(),
            shared: BTreeMap::new(),
            contested: BTreeSet::new(),
        };
        if accounts.is_empty() {
            return Ok(payees);
        }
        payees.directory = self.parts.shared.directory().await?;
        if payees.directory.reads_v2(self.bank()) {
            self.with(super::State::upgrade);
            payees.shared = self.parts.shared.existing(&accounts).await?;
        } else if self.with(|state| state.is_version_2) {
            return Err(Fault::unavailable("the shared ledger's node has an outdated bank directory"));
        }
        let ibans = crate::ibans::of(&payees.directory.profiles, &accounts);
        if !ibans.is_empty() {
            payees.contested = self.parts.shared.contested(&ibans).await?;
        }
        Ok(payees)
    }

    /// A line's route, or the reason to return it. A line for a bank with version 1 is converted.
    pub(super) async fn route(&self, line: &mut Line, payees: &Payees) -> Result<Result<Route, Reason>, Fault> {
        let (from, to) = (self.bank(), line.payee.account.institution);
        if payees.contested.contains(&line.payee.account) && crate::ibans::may_name_iban(line) {
            return Ok(Err(Reason::AC01));
        }
        let route = match payees.locate(line.payee.account) {
            Location::Books => Some(Route::Bundle),
            Location::Shared => self.route_to_shared_id(line, Some(Route::Direct)).await?,
            Location::Ambiguous => self.route_to_shared_id(line, None).await?,
            _ => None,
        };
        let Some(route) = route else { return Ok(Err(Reason::AC01)) };
        Ok(match route {
            Route::Direct if line.kind == LineKind::Pull => Err(Reason::AG03),
            Route::Direct if instructs_creditor_agent(line) => Err(Reason::CH17),
            Route::Bundle if !(payees.directory.reads_v2(from) && payees.directory.reads_v2(to)) => for_version_1(line)
                .map(|converted| {
                    *line = converted;
                    route
                }),
            Route::Bundle if !payees.directory.reads_v3(to) => check_version_2(line).map(|()| route),
            _ => Ok(route),
        })
    }

    /// The route to an id that exists on the shared ledger, given that of a new payment. Whatever its bank has published,
    /// the id may have a second holder in that bank's books. So money goes back the way it came, or not at all.
    async fn route_to_shared_id(&self, line: &Line, usual: Option<Route>) -> Result<Option<Route>, Fault> {
        let (payee, shared) = (line.payee.account, &self.parts.shared);
        let in_text = || ReturnText::read(line.remittance.as_str()).map(|text| text.original);
        let Some(original) = line.kind.subject().map(|(original, _)| original).or_else(in_text) else {
            return Ok(match line.details.answers {
                Some(pull) if !shared.is_deposit(pull, payee).await? => None,
                _ => usual,
            });
        };
        if payee.institution == self.bank() || shared.is_deposit(original, payee).await? {
            return Ok(Some(Route::Direct));
        }
        Ok(match line.kind {
            LineKind::Recall { .. } => usual.or(Some(Route::Bundle)),
            LineKind::Refusal { .. } => Some(Route::Bundle),
            // The shared ledger forgets a deposit after `order_retention`.
            _ => {
                let routes = self.parts.books.arrivals(original, payee).await?;
                routes.first().copied().filter(|first| routes.iter().all(|route| route == first))
            }
        })
    }

    /// Answers the enquiries that no other gateway can answer, and returns the rest.
    pub(super) async fn answer_locally(&self, enquiries: Vec<Line>, payees: &Payees) -> Result<Vec<Line>, Fault> {
        let mut rest = Vec::new();
        for line in enquiries {
            let answer = match payees.locate(line.payee.account) {
                Location::Books => {
                    rest.push(line);
                    continue;
                }
                Location::Shared => self.parts.shared.confirm(&line.payee).await?,
                _ => (NameMatch::NotAvailable, Some(Reason::AC01)),
            };
            let now = self.now();
            self.with(|state| state.enquiries.answer(line.uetr, answer, now));
            self.booked.send_replace(());
        }
        Ok(rest)
    }

    /// The payees of an incoming bundle whose id also exists on the shared ledger, if its sender does not check that itself.
    pub(super) async fn ambiguous_payees(
        &self,
        channel: Channel,
        lines: &[Line],
    ) -> Result<BTreeSet<AccountId>, Fault> {
        let directory = self.with(|state| state.directory.clone()).unwrap_or_default();
        if !directory.reads_v2(channel.to) || directory.reads_v2(channel.from) {
            return Ok(BTreeSet::new());
        }
        let payees = lines.iter().map(|line| line.payee.account).collect();
        Ok(self.parts.shared.existing(&payees).await?.into_keys().collect())
    }
}
