//! Holds as JSON: their instructions, their events, and the answers of their routes.

use super::FamilyJson;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, Format, RemittanceText, texts};
use syndic_api_schema_derive::json;
use syndic_types::codec::Text;
use syndic_types::families::hold::{
    self, Action, Change, Event, HOLD_REFERENCE_BYTES_MAX, HoldId, Instruction, Party, Refusal, State, Status, Terms,
};
use syndic_types::families::refusal::Money;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::time_text::utc;
use syndic_types::transaction::TransactionId;

/// Lists holds ([`HoldsQuery`], [`HoldPage`]).
pub const HOLDS: &str = "/v1/holds";
/// One hold ([`HoldQuery`], [`Hold`]).
pub const HOLD: &str = "/v1/holds/lookup";

texts! {
    /// The reference of a hold, such as an order number.
    HoldReference(Text<HOLD_REFERENCE_BYTES_MAX>) as Format::Text(HOLD_REFERENCE_BYTES_MAX);
}

/// A party to a hold.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum HoldParty {
    /// The payer.
    Payer,
    /// The payee.
    Payee,
}

/// The instructions.
#[json]
#[serde(tag = "kind", deny_unknown_fields)]
pub enum InstructionJson {
    /// Reserves an amount for a payee (try). The payer signs. Needs protocol 3.
    #[serde(rename = "hold-reserve")]
    #[schema(examples(json!({
        "kind": "hold-reserve", "payer": "AB11-1001", "payee": "CD23-2002", "reference": "order-117",
        "asset": "EUR", "amount": "2500", "expires": "1798761600000"
    })))]
    Reserve {
        /// The account whose funds are reserved.
        payer: AccountText,
        /// The account that can capture them.
        payee: AccountText,
        /// The reference that names the hold between these two.
        reference: HoldReference,
        /// The asset.
        asset: AssetText,
        /// The amount, in minor units.
        amount: Whole,
        /// When the hold expires, in milliseconds since 1970.
        expires: Whole,
        /// Whether it can be captured more than once.
        #[serde(default)]
        multiple_captures: bool,
        /// Whether the payer can raise the amount.
        #[serde(default)]
        allow_increase: bool,
        /// Whether the payer can release it before it expires.
        #[serde(default)]
        payer_may_release: bool,
        /// What it is for.
        remittance: Option<RemittanceText>,
    },
    /// Raises the amount of a hold. The payer signs.
    #[serde(rename = "hold-increase")]
    #[schema(examples(json!({
        "kind": "hold-increase", "payer": "AB11-1001", "payee": "CD23-2002", "reference": "order-117",
        "total": "4000"
    })))]
    Increase {
        /// The account whose funds are reserved.
        payer: AccountText,
        /// The account that can capture them.
        payee: AccountText,
        /// The reference that names the hold between these two.
        reference: HoldReference,
        /// The new total, including what was captured, in minor units.
        total: Whole,
    },
    /// Pays some or all of a hold to its payee (confirm). The payee signs.
    #[serde(rename = "hold-capture")]
    #[schema(examples(json!({
        "kind": "hold-capture", "payer": "AB11-1001", "payee": "CD23-2002", "reference": "order-117",
        "sequence": 1, "amount": "2500"
    })))]
    Capture {
        /// The account whose funds are reserved.
        payer: AccountText,
        /// The account that can capture them.
        payee: AccountText,
        /// The reference that names the hold between these two.
        reference: HoldReference,
        /// The number of this capture, from 1.
        #[schema(minimum = 1)]
        sequence: u32,
        /// The amount, in minor units.
        amount: Whole,
        /// Whether the rest returns to the payer. It always does if the hold allows one capture.
        #[serde(default)]
        is_final: bool,
    },
    /// Returns the rest of a hold to its payer (cancel). For an unknown hold it leaves a fence that refuses a late reserve.
    #[serde(rename = "hold-release")]
    #[schema(examples(json!({
        "kind": "hold-release", "payer": "AB11-1001", "payee": "CD23-2002", "reference": "order-117",
        "by": "payee"
    })))]
    Release {
        /// The account whose funds are reserved.
        payer: AccountText,
        /// The account that can capture them.
        payee: AccountText,
        /// The reference that names the hold between these two.
        reference: HoldReference,
        /// The party that signs.
        by: HoldParty,
    },
    /// Makes a deferred capture, or returns the rest of an expired hold to its payer. Any key may sign; nodes send it by
    /// themselves.
    #[serde(rename = "hold-expire")]
    #[schema(examples(json!({
        "kind": "hold-expire", "payer": "AB11-1001", "payee": "CD23-2002", "reference": "order-117"
    })))]
    Expire {
        /// The account whose funds are reserved.
        payer: AccountText,
        /// The account that can capture them.
        payee: AccountText,
        /// The reference that names the hold between these two.
        reference: HoldReference,
    },
    /// Asks for a final capture while the asset is paused. Nodes make it when the pause ends, even after the hold has expired.
    /// The payee signs. Needs protocol 4.
    #[serde(rename = "hold-defer")]
    #[schema(examples(json!({
        "kind": "hold-defer", "payer": "AB11-1001", "payee": "CD23-2002", "reference": "order-117",
        "sequence": 1, "amount": "2500"
    })))]
    Defer {
        /// The account whose funds are reserved.
        payer: AccountText,
        /// The account that can capture them.
        payee: AccountText,
        /// The reference that names the hold between these two.
        reference: HoldReference,
        /// The number of this capture, from 1. Each number is paid once.
        sequence: u32,
        /// The amount, in minor units.
        amount: Whole,
    },
}

/// What an event of a hold says.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum HoldChange {
    /// `amount` was reserved until `expires`.
    Reserved,
    /// `amount` was added.
    Increased,
    /// Capture `sequence` paid `amount`.
    Captured,
    /// `amount` returned to the payer.
    Released,
    /// `amount` returned to the payer at expiry.
    Expired,
    /// A release came before any reserve.
    Fenced,
}

/// The events.
#[json]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum EventJson {
    /// A hold changed.
    Hold {
        /// How.
        change: HoldChange,
        /// The account whose funds are reserved.
        payer: AccountText,
        /// The account that can capture them.
        payee: AccountText,
        /// The reference that names the hold between these two.
        reference: HoldReference,
        /// The asset.
        asset: Option<AssetText>,
        /// The amount, in minor units.
        amount: Option<Whole>,
        /// The number of the capture.
        sequence: Option<u32>,
        /// When the hold expires, in milliseconds since 1970.
        expires: Option<Whole>,
    },
}

fn parts(id: &HoldId) -> (AccountText, AccountText, HoldReference) {
    (AccountText(id.payer), AccountText(id.payee), HoldReference(id.reference.clone()))
}

impl FamilyJson for InstructionJson {
    type Instruction = Instruction;
    type Refusal = Refusal;
    type Event = Event;
    type EventJson = EventJson;

    fn read(&self) -> Result<Instruction, FieldError> {
        let (Self::Reserve { payer, payee, reference, .. }
        | Self::Increase { payer, payee, reference, .. }
        | Self::Capture { payer, payee, reference, .. }
        | Self::Release { payer, payee, reference, .. }
        | Self::Defer { payer, payee, reference, .. }
        | Self::Expire { payer, payee, reference }) = self;
        let action = match self.clone() {
            Self::Reserve {
                asset,
                amount,
                expires,
                multiple_captures,
                allow_increase,
                payer_may_release,
                remittance,
                ..
            } => {
                let (asset, expires, remittance) =
                    (asset.0, Timestamp::new(expires.0), remittance.map(|text| text.0).unwrap_or_default());
                let terms = Terms { asset, expires, multiple_captures, allow_increase, payer_may_release, remittance };
                Action::Reserve { amount: Amount::new(amount.0), terms }
            }
            Self::Increase { total, .. } => Action::Increase { total: Amount::new(total.0) },
            Self::Capture { sequence, amount, is_final, .. } => {
                Action::Capture { sequence, amount: Amount::new(amount.0), is_final }
            }
            Self::Release { by: HoldParty::Payer, .. } => Action::Release { by: Party::Payer },
            Self::Release { by: HoldParty::Payee, .. } => Action::Release { by: Party::Payee },
            Self::Expire { .. } => Action::Expire,
            Self::Defer { sequence, amount, .. } => Action::Defer { sequence, amount: Amount::new(amount.0) },
        };
        Ok(Instruction { hold: HoldId { payer: payer.0, payee: payee.0, reference: reference.0.clone() }, action })
    }

    fn write(instruction: &Instruction) -> Self {
        let (payer, payee, reference) = parts(&instruction.hold);
        match instruction.action.clone() {
            Action::Reserve { amount, terms } => Self::Reserve {
                payer,
                payee,
                reference,
                asset: AssetText(terms.asset),
                amount: Whole(amount.get()),
                expires: Whole(terms.expires.get()),
                multiple_captures: terms.multiple_captures,
                allow_increase: terms.allow_increase,
                payer_may_release: terms.payer_may_release,
                remittance: remittance_of(&terms),
            },
            Action::Increase { total } => Self::Increase { payer, payee, reference, total: Whole(total.get()) },
            Action::Capture { sequence, amount, is_final } => {
                Self::Capture { payer, payee, reference, sequence, amount: Whole(amount.get()), is_final }
            }
            Action::Release { by: Party::Payer } => Self::Release { payer, payee, reference, by: HoldParty::Payer },
            Action::Release { by: Party::Payee } => Self::Release { payer, payee, reference, by: HoldParty::Payee },
            Action::Expire => Self::Expire { payer, payee, reference },
            Action::Defer { sequence, amount } => {
                Self::Defer { payer, payee, reference, sequence, amount: Whole(amount.get()) }
            }
        }
    }

    fn event(event: &Event) -> Option<EventJson> {
        let (change, moved, sequence, expires) = match event.change {
            Change::Reserved(asset, amount, expires) => {
                (HoldChange::Reserved, Some((asset, amount)), None, Some(Whole(expires.get())))
            }
            Change::Increased(asset, amount) => (HoldChange::Increased, Some((asset, amount)), None, None),
            Change::Captured(asset, amount, sequence) => {
                (HoldChange::Captured, Some((asset, amount)), Some(sequence), None)
            }
            Change::Released(asset, amount) => (HoldChange::Released, Some((asset, amount)), None, None),
            Change::Expired(asset, amount) => (HoldChange::Expired, Some((asset, amount)), None, None),
            Change::Fenced => (HoldChange::Fenced, None, None, None),
        };
        let (payer, payee, reference) = parts(&event.hold);
        let (asset, amount) = moved.map(|(asset, amount)| (AssetText(asset), Whole(amount.get()))).unzip();
        Some(EventJson::Hold { change, payer, payee, reference, asset, amount, sequence, expires })
    }

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        let HoldId { payer, payee, reference } = &instruction.hold;
        let hold = format!("hold {reference:?} from {payer} to {payee}");
        match &instruction.action {
            Action::Reserve { amount, terms } => {
                let options = [
                    (terms.multiple_captures, ", several captures allowed"),
                    (terms.allow_increase, ", increases allowed"),
                    (terms.payer_may_release, ", the payer may release it"),
                ];
                let options: String = options.into_iter().filter(|(is_set, _)| *is_set).map(|(_, text)| text).collect();
                let purpose = remittance_of(terms).map(|text| format!(": {}", text.0)).unwrap_or_default();
                format!(
                    "reserve {} as {hold} until {}{options}{purpose}",
                    money.of(*amount, terms.asset),
                    utc(terms.expires)
                )
            }
            Action::Increase { total } => format!("increase {hold} to {}", money.paid(*total)),
            Action::Capture { sequence, amount, is_final } => {
                format!(
                    "capture {} of {hold} (capture {sequence}{})",
                    money.paid(*amount),
                    if *is_final { ", final" } else { "" }
                )
            }
            Action::Release { by: Party::Payer } => format!("the payer releases {hold}"),
            Action::Release { by: Party::Payee } => format!("the payee releases {hold}"),
            Action::Expire => format!("release the expired {hold}, or make its deferred capture if it has one"),
            Action::Defer { sequence, amount } => {
                format!(
                    "capture {} of {hold} (capture {sequence}) when the pause of its asset ends, and release the rest",
                    money.paid(*amount)
                )
            }
        }
    }

    fn details(instruction: &Instruction, state: Lookup<'_>) -> Details {
        let Some(StateValue::Hold(stored)) = state.0(&StateKey::Hold(instruction.hold.key())) else {
            return Details::default();
        };
        let pays_in = if let State::Hold(hold) = *stored { Some(hold.terms.asset) } else { None };
        Details { pays_in, ..Details::default() }
    }

    fn first_transaction(refusal: &Refusal) -> Option<TransactionId> {
        if let Refusal::Exists(first) = refusal { Some(*first) } else { None }
    }
}

fn remittance_of(terms: &Terms) -> Option<RemittanceText> {
    (!terms.remittance.as_str().is_empty()).then(|| RemittanceText(terms.remittance.clone()))
}

/// Which hold.
#[json(query)]
pub struct HoldQuery {
    /// The payer's account.
    pub payer: AccountText,
    /// The payee's account.
    pub payee: AccountText,
    /// The reference.
    pub reference: HoldReference,
}

impl From<&HoldId> for HoldQuery {
    fn from(id: &HoldId) -> Self {
        let (payer, payee, reference) = parts(id);
        Self { payer, payee, reference }
    }
}

/// Which holds.
#[json(query)]
#[derive(Default)]
pub struct HoldsQuery {
    /// Only holds of this payer.
    pub payer: Option<AccountText>,
    /// Only holds in favour of this payee.
    pub payee: Option<AccountText>,
    /// Whether to list closed holds and fences too; false if missing.
    pub closed: Option<bool>,
    /// The `next` of the previous page.
    pub after: Option<String>,
    /// The page size.
    pub limit: Option<u32>,
}

/// A page of holds.
#[json]
pub struct HoldPage {
    /// The holds, grouped by payer. A page can be empty although more follow.
    pub holds: Vec<Hold>,
    /// Pass it as `after` for the next page; missing on the last one.
    pub next: Option<String>,
}

/// The status of a hold.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum HoldStatus {
    /// It reserves `remaining`. From `expires` on it can no longer be captured, and is released within seconds.
    Open,
    /// Its final capture was made.
    Captured,
    /// A party released it.
    Released,
    /// It was released at expiry.
    Expired,
    /// It was released before any reserve, so it never reserved anything.
    Fenced,
}

/// A hold, or the fence that a release left in its place.
#[json]
pub struct Hold {
    /// The account whose funds are reserved.
    pub payer: AccountText,
    /// The account that can capture them.
    pub payee: AccountText,
    /// The reference that names the hold between these two.
    pub reference: HoldReference,
    /// Its status.
    pub status: HoldStatus,
    /// When it was reserved or fenced, in milliseconds since 1970.
    pub created: Whole,
    /// How much was reserved in all, in minor units.
    pub total: Whole,
    /// How much was captured, in minor units.
    pub captured: Whole,
    /// How much is still reserved, in minor units.
    pub remaining: Whole,
    /// The number of captures made.
    pub captures: u32,
    /// Whether it can be captured more than once.
    pub multiple_captures: bool,
    /// Whether the payer can raise the amount.
    pub allow_increase: bool,
    /// Whether the payer can release it before it expires.
    pub payer_may_release: bool,
    /// The asset; missing for a fence.
    pub asset: Option<AssetText>,
    /// When it expires, in milliseconds since 1970; missing for a fence.
    pub expires: Option<Whole>,
    /// What it is for.
    pub remittance: Option<RemittanceText>,
    /// The transaction that reserved it.
    pub transaction: Option<String>,
    /// The transaction that made the last capture.
    pub last_capture_transaction: Option<String>,
    /// The amount of the last capture, in minor units.
    pub last_capture_amount: Option<Whole>,
}

/// The answer of [`HOLD`]: a hold, and its deferred capture. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct HoldDetails {
    /// The hold.
    #[serde(flatten)]
    pub hold: Hold,
    /// The amount of the final capture that waits for the end of a pause, in minor units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deferred_capture: Option<Whole>,
}

impl Hold {
    /// The hold or fence of a state entry.
    pub fn of(state: &State) -> Option<Self> {
        let (id, created, hold): (_, _, Option<&hold::Hold>) = match state {
            State::Hold(hold) => (&hold.id, hold.created, Some(hold)),
            State::Fence(fence) => (&fence.id, fence.created, None),
            State::Incoming(_) | State::Deferred(..) => return None,
        };
        let ((payer, payee, reference), terms) = (parts(id), hold.map(|hold| &hold.terms));
        let amount = |read: fn(&hold::Hold) -> Amount| Whole(hold.map(read).unwrap_or_default().get());
        let last_capture = hold.and_then(|hold| hold.last_capture);
        Some(Self {
            payer,
            payee,
            reference,
            status: match hold.map(|hold| hold.status) {
                Some(Status::Open) => HoldStatus::Open,
                Some(Status::Captured) => HoldStatus::Captured,
                Some(Status::Released) => HoldStatus::Released,
                Some(Status::Expired) => HoldStatus::Expired,
                None => HoldStatus::Fenced,
            },
            created: Whole(created.get()),
            total: amount(|hold| hold.total),
            captured: amount(|hold| hold.captured),
            remaining: amount(hold::Hold::left),
            captures: hold.map_or(0, |hold| hold.captures),
            multiple_captures: terms.is_some_and(|terms| terms.multiple_captures),
            allow_increase: terms.is_some_and(|terms| terms.allow_increase),
            payer_may_release: terms.is_some_and(|terms| terms.payer_may_release),
            asset: terms.map(|terms| AssetText(terms.asset)),
            expires: terms.map(|terms| Whole(terms.expires.get())),
            remittance: terms.and_then(remittance_of),
            transaction: hold.map(|hold| hold.transaction.to_string()),
            last_capture_transaction: last_capture.map(|(transaction, _)| transaction.to_string()),
            last_capture_amount: last_capture.map(|(_, amount)| Whole(amount.get())),
        })
    }
}
